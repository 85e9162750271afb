/* SPDX-License-Identifier: Apache-2.0 */
/* Questions to the kernel about TCP sockets. */
#include "socket_diag.h"

#include <dirent.h>
#include <errno.h>
#include <linux/rtnetlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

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
        const struct inet_diag_msg *message = NLMSG_DATA(header);
        struct ovnha_socket socket = {.message = message,
                                      .size = NLMSG_PAYLOAD(header, 0)};

        if (header->nlmsg_type != SOCK_DIAG_BY_FAMILY || socket.size < sizeof *message ||
            !inet_ntop(message->idiag_family, message->id.idiag_src, socket.local,
                       sizeof socket.local) ||
            !inet_ntop(message->idiag_family, message->id.idiag_dst, socket.remote,
                       sizeof socket.remote)) {
            continue;
        }
        socket.local_port = ntohs(message->id.idiag_sport);
        socket.remote_port = ntohs(message->id.idiag_dport);
        if (take && !take(&socket, aux)) {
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

    if (send(fd, question, sizeof *question, 0) < 0) {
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

const void *ovnha_diag_attribute(const struct ovnha_socket *socket, unsigned short type,
                                 size_t size)
{
    const size_t offset = NLMSG_ALIGN(sizeof *socket->message);
    const struct rtattr *one = (const void *)((const char *)socket->message + offset);

    for (int left = (int)(socket->size - offset); RTA_OK(one, left);
         one = RTA_NEXT(one, left)) {
        if (one->rta_type == type && RTA_PAYLOAD(one) >= size) {
            return RTA_DATA(one);
        }
    }
    return NULL;
}

int ovnha_diag_descriptor(pid_t pid, uint32_t inode)
{
    char path[64], wanted[64], found[64];
    int descriptor = -1;

    snprintf(wanted, sizeof wanted, "socket:[%u]", inode);
    snprintf(path, sizeof path, "/proc/%d/fd", (int)pid);
    DIR *dir = opendir(path);

    for (struct dirent *entry = dir ? readdir(dir) : NULL; entry && descriptor < 0;
         entry = readdir(dir)) {
        const ssize_t size =
            readlinkat(dirfd(dir), entry->d_name, found, sizeof found - 1);

        found[size > 0 ? size : 0] = '\0';
        if (strcmp(found, wanted) == 0) {
            descriptor = (int)strtol(entry->d_name, NULL, 10);
        }
    }
    if (dir) {
        closedir(dir);
    }
    return descriptor;
}
