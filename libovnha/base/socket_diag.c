/* SPDX-License-Identifier: Apache-2.0 */
/* Questions to the kernel about TCP and Unix sockets. */
#include "socket_diag.h"

#include <errno.h>
#include <linux/rtnetlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

#include <ovnha/process_handle.h>

#include "close.h"

/* The kernel answers at once; this only bounds what must not happen. */
#define ANSWER_MS 500

/* Several messages of a dump come in one datagram. */
#define ANSWER_SIZE 32768

/* A busy host can close sockets as fast as they are read. */
#define EVENTS_MAX 4096

void ovnha_diag_ask_for(struct ovnha_diag_question *question, unsigned char family,
                        int tcp_state, unsigned flags)
{
    memset(question, 0, sizeof *question);
    question->header.nlmsg_len = sizeof *question;
    question->header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
    question->header.nlmsg_flags = (unsigned short)(NLM_F_REQUEST | flags);
    question->request.sdiag_family = family;
    question->request.sdiag_protocol = IPPROTO_TCP;
    question->request.idiag_states = 1u << tcp_state;
    question->request.id.idiag_cookie[0] = INET_DIAG_NOCOOKIE;
    question->request.id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;
}

void ovnha_diag_ask_for_unix(struct ovnha_diag_question *question, unsigned states,
                             unsigned show)
{
    *question = (struct ovnha_diag_question){
        .header = {.nlmsg_len = NLMSG_LENGTH(sizeof question->unix_request),
                   .nlmsg_type = SOCK_DIAG_BY_FAMILY,
                   .nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP},
        .unix_request = {
            .sdiag_family = AF_UNIX, .udiag_states = states, .udiag_show = show}};
}

enum ovnha_result ovnha_diag_open(int *fd, struct ovnha_err *err)
{
    const struct timeval limit = {.tv_usec = ANSWER_MS * 1000L};

    *fd = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
    if (*fd < 0) {
        return ovnha_fail_errno(err, errno, "cannot query the kernel for connections");
    }
    setsockopt(*fd, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    return OVNHA_OK;
}

static bool read_addresses(struct ovnha_socket *socket)
{
    const struct inet_diag_msg *message = socket->message;

    socket->local_port = ntohs(message->id.idiag_sport);
    socket->remote_port = ntohs(message->id.idiag_dport);
    return inet_ntop(message->idiag_family, message->id.idiag_src, socket->local,
                     sizeof socket->local) &&
           inet_ntop(message->idiag_family, message->id.idiag_dst, socket->remote,
                     sizeof socket->remote);
}

/* Both kinds of message begin with the address family. */
static bool read_socket(struct nlmsghdr *header, struct ovnha_socket *socket)
{
    *socket = (struct ovnha_socket){.size = NLMSG_PAYLOAD(header, 0)};
    if (header->nlmsg_type != SOCK_DIAG_BY_FAMILY || socket->size == 0) {
        return false;
    }
    if (*(const uint8_t *)NLMSG_DATA(header) == AF_UNIX) {
        socket->unix_message = NLMSG_DATA(header);
        return socket->size >= sizeof *socket->unix_message;
    }
    socket->message = NLMSG_DATA(header);
    return socket->size >= sizeof *socket->message && read_addresses(socket);
}

/* One datagram.  *more says whether another one is to come. */
static int take_datagram(struct nlmsghdr *header, int size, ovnha_diag_take *take,
                         void *aux, bool *more)
{
    for (; NLMSG_OK(header, (unsigned)size); header = NLMSG_NEXT(header, size)) {
        if (header->nlmsg_type == NLMSG_ERROR) {
            *more = false;
            return -((const struct nlmsgerr *)NLMSG_DATA(header))->error;
        }
        *more = (header->nlmsg_flags & NLM_F_MULTI) && header->nlmsg_type != NLMSG_DONE;
        struct ovnha_socket socket;

        if (take && read_socket(header, &socket) && !take(&socket, aux)) {
            *more = false;
            return 0;
        }
    }
    return 0;
}

int ovnha_diag_put(int fd, const struct ovnha_diag_question *question,
                   ovnha_diag_take *take, void *aux)
{
    bool more = true;
    int errnum = 0;
    _Alignas(struct nlmsghdr) char answer[ANSWER_SIZE];

    if (send(fd, question, question->header.nlmsg_len, 0) < 0) {
        return errno;
    }
    while (more && !errnum) {
        const ssize_t size = recv(fd, answer, ANSWER_SIZE, 0);

        if (size < 0) {
            errnum = errno;
        } else {
            errnum = take_datagram((void *)answer, (int)size, take, aux, &more);
        }
    }
    return errnum;
}

void ovnha_diag_query(const struct ovnha_diag_question *question, ovnha_diag_take *take,
                      void *aux)
{
    int fd;

    if (ovnha_diag_open(&fd, NULL) == OVNHA_OK) {
        (void)ovnha_diag_put(fd, question, take, aux);
        close(fd);
    }
}

int ovnha_diag_subscribe(void)
{
    const struct sockaddr_nl groups = {.nl_family = AF_NETLINK,
                                       .nl_groups =
                                           1U << (SKNLGRP_INET_TCP_DESTROY - 1) |
                                           1U << (SKNLGRP_INET6_TCP_DESTROY - 1)};
    const int fd = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);

    if (fd >= 0 && bind(fd, (const struct sockaddr *)&groups, sizeof groups) != 0) {
        close(fd);
        return -1;
    }
    return fd;
}

/* ENOBUFS reports lost events, and those in the queue can still be read. */
void ovnha_diag_take_closed(int fd, ovnha_diag_take *take, void *aux)
{
    _Alignas(struct nlmsghdr) char event[ANSWER_SIZE];
    bool more;

    for (int n = 0; n < EVENTS_MAX; n++) {
        const ssize_t size = recv(fd, event, sizeof event, MSG_DONTWAIT);

        if (size >= 0) {
            (void)take_datagram((void *)event, (int)size, take, aux, &more);
        } else if (errno != ENOBUFS) {
            return;
        }
    }
}

static const struct rtattr *find_attribute(const struct ovnha_socket *socket,
                                           unsigned short type)
{
    const char *message = socket->message ? (const char *)socket->message
                                          : (const char *)socket->unix_message;
    const size_t offset = NLMSG_ALIGN(socket->message ? sizeof *socket->message
                                                      : sizeof *socket->unix_message);
    const struct rtattr *one = (const void *)(message + offset);

    for (int left = (int)(socket->size - offset); RTA_OK(one, left);
         one = RTA_NEXT(one, left)) {
        if (one->rta_type == type) {
            return one;
        }
    }
    return NULL;
}

const void *ovnha_diag_attribute(const struct ovnha_socket *socket, unsigned short type,
                                 size_t size)
{
    const struct rtattr *found = find_attribute(socket, type);

    return found && RTA_PAYLOAD(found) >= size ? RTA_DATA(found) : NULL;
}

void ovnha_diag_copy_attribute(const struct ovnha_socket *socket, unsigned short type,
                               void *value, size_t size)
{
    const struct rtattr *found = find_attribute(socket, type);

    if (found) {
        const size_t length = RTA_PAYLOAD(found);

        memcpy(value, RTA_DATA(found), length < size ? length : size);
    }
}

struct ovnha_socket_walk ovnha_socket_walk_begin(pid_t pid)
{
    /* First, so that the number cannot pass to another process. */
    struct ovnha_socket_walk walk = {.pidfd = ovnha_process_pin(pid)};
    char path[32];

    snprintf(path, sizeof path, "/proc/%d/fd", (int)pid);
    walk.dir = opendir(path);
    walk.errnum = walk.dir || walk.pidfd < 0 ? 0 : errno;
    return walk;
}

/* Skips files, because closing a duplicate would flush them, which can block. */
static int next_descriptor(struct ovnha_socket_walk *walk, uint32_t inode)
{
    static const char prefix[] = "socket:[";

    for (const struct dirent *entry; walk->dir && (entry = readdir(walk->dir));) {
        char target[32] = "";

        if (readlinkat(dirfd(walk->dir), entry->d_name, target, sizeof target - 1) < 0 &&
            errno == EACCES) {
            walk->errnum = errno;
        }
        if (strncmp(target, prefix, strlen(prefix)) == 0 &&
            (inode == OVNHA_ANY_SOCKET ||
             strtoul(target + strlen(prefix), NULL, 10) == inode)) {
            return (int)strtol(entry->d_name, NULL, 10);
        }
    }
    return -1;
}

int ovnha_socket_walk_borrow(struct ovnha_socket_walk *walk, uint32_t inode)
{
    int fd = -1, descriptor;

    while (fd < 0 && (descriptor = next_descriptor(walk, inode)) >= 0) {
        fd = (int)syscall(SYS_pidfd_getfd, walk->pidfd, descriptor, 0);
        walk->errnum = fd < 0 && errno != EBADF ? errno : walk->errnum;
    }
    return fd;
}

void ovnha_socket_walk_end(struct ovnha_socket_walk *walk)
{
    if (walk->dir) {
        closedir(walk->dir);
    }
    ovnha_close(walk->pidfd);
}

bool ovnha_socket_keep_alive(pid_t pid, uint32_t inode)
{
    struct ovnha_socket_walk walk = ovnha_socket_walk_begin(pid);
    const int fd = ovnha_socket_walk_borrow(&walk, inode), one = 1;

    ovnha_socket_walk_end(&walk);
    if (fd >= 0) {
        (void)setsockopt(fd, IPPROTO_TCP, TCP_KEEPIDLE, &one, sizeof one);
        (void)setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &one, sizeof one);
        close(fd);
    }
    return fd >= 0;
}

int ovnha_diag_descriptor(pid_t pid, uint32_t inode)
{
    struct ovnha_socket_walk walk = ovnha_socket_walk_begin(pid);
    const int descriptor = next_descriptor(&walk, inode);

    ovnha_socket_walk_end(&walk);
    return descriptor;
}

bool ovnha_diag_can_inspect(pid_t pid)
{
    char path[32], first;

    snprintf(path, sizeof path, "/proc/%d/exe", (int)pid);
    return readlink(path, &first, sizeof first) > 0;
}

bool ovnha_diag_may_own(pid_t pid, const struct ovnha_socket *socket)
{
    struct stat process;
    char path[32];

    if (ovnha_diag_can_inspect(pid)) {
        return ovnha_diag_descriptor(pid, socket->message->idiag_inode) >= 0;
    }
    snprintf(path, sizeof path, "/proc/%d", (int)pid);
    return stat(path, &process) == 0 && process.st_uid == socket->message->idiag_uid;
}
