/* SPDX-License-Identifier: Apache-2.0 */
/* How far a replica has read its connection to the active. */
#include "stream.h"

#include <arpa/inet.h>
#include <errno.h>
#include <linux/rtnetlink.h>
#include <linux/sock_diag.h>
#include <linux/tcp.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "libovnha/base/socket_diag.h"

/*
 * Which connection it is.
 */

struct search {
    pid_t pid;
    char *stream;
};

static bool take_own(const struct ovnha_socket *socket, void *aux)
{
    const struct search *search = aux;

    if (!ovnha_diag_may_own(search->pid, socket)) {
        return true;
    }
    if (search->stream[0]) {
        search->stream[0] = '\0'; /* either could be another process's */
        return false;
    }
    snprintf(search->stream, OVNHA_STREAM_SIZE, "%s %u %s %u", socket->local,
             socket->local_port, socket->remote, socket->remote_port);
    return !ovnha_diag_can_inspect(search->pid);
}

enum ovnha_result ovnha_stream_find(pid_t pid, uint16_t remote_port,
                                    char stream[OVNHA_STREAM_SIZE], struct ovnha_err *err)
{
    static const unsigned char families[] = {AF_INET, AF_INET6};
    struct search search = {pid, stream};
    int fd, errnum = 0;
    enum ovnha_result result = ovnha_diag_open(&fd, err);

    stream[0] = '\0';
    if (result != OVNHA_OK) {
        return result;
    }
    for (size_t i = 0; i < 2 && !errnum && !stream[0]; i++) {
        struct ovnha_diag_question question;

        ovnha_diag_ask_for(&question, families[i], OVNHA_TCP_ESTABLISHED, NLM_F_DUMP);
        question.request.id.idiag_dport = htons(remote_port);
        errnum = ovnha_diag_put(fd, &question, take_own, &search);
    }
    close(fd);
    return errnum ? ovnha_fail_errno(err, errnum, "cannot list connections to port %u",
                                     remote_port)
                  : OVNHA_OK;
}

/*
 * How far it is.
 */

/* A program that could not write is told to go on at two thirds of the buffer
 * (sk_stream_is_writeable() in the kernel's net/sock.h): below half of it, nothing waits
 * in the program. */
static bool take_position(const struct ovnha_socket *socket, void *aux)
{
    const struct inet_diag_msg *message = socket->message;
    struct ovnha_stream_position *position = aux;
    const struct tcp_info *tcp = ovnha_diag_attribute(
        socket, INET_DIAG_INFO, offsetof(struct tcp_info, tcpi_segs_out));
    const uint32_t *memory = ovnha_diag_attribute(
        socket, INET_DIAG_SKMEMINFO, (SK_MEMINFO_WMEM_QUEUED + 1) * sizeof *memory);

    if (message->idiag_state == OVNHA_TCP_ESTABLISHED && tcp && memory) {
        position->found = true;
        position->inode = message->idiag_inode;
        position->sent = tcp->tcpi_bytes_acked + message->idiag_wqueue;
        position->read = tcp->tcpi_bytes_received - message->idiag_rqueue;
        position->backlogged =
            memory[SK_MEMINFO_WMEM_QUEUED] >= memory[SK_MEMINFO_SNDBUF] / 2;
    }
    return true;
}

/* One connection is asked for several times a second, and has one answer: nothing is left
 * in the socket, unless that failed. */
static int kept = -1;

enum ovnha_result ovnha_stream_look(const char *stream, bool other_end,
                                    struct ovnha_stream_position *position,
                                    struct ovnha_err *err)
{
    struct ovnha_diag_question question;
    struct inet_diag_sockid *id = &question.request.id;
    char addr[2][64];
    unsigned port[2];
    const int src = other_end, dst = !other_end;
    enum ovnha_result result;

    memset(position, 0, sizeof *position);
    const bool is_read =
        sscanf(stream, "%63s %u %63s %u", addr[0], &port[0], addr[1], &port[1]) == 4 &&
        port[0] <= UINT16_MAX && port[1] <= UINT16_MAX;
    const unsigned char family = is_read && strchr(addr[src], ':') ? AF_INET6 : AF_INET;

    ovnha_diag_ask_for(&question, family, OVNHA_TCP_ESTABLISHED, 0);
    question.request.idiag_ext =
        1u << (INET_DIAG_INFO - 1) | 1u << (INET_DIAG_SKMEMINFO - 1);
    if (!is_read || inet_pton(family, addr[src], id->idiag_src) != 1 ||
        inet_pton(family, addr[dst], id->idiag_dst) != 1) {
        return ovnha_fail(err, OVNHA_ERR_INVALID, "\"%s\" is not a valid connection name",
                          stream);
    }
    id->idiag_sport = htons((uint16_t)port[src]);
    id->idiag_dport = htons((uint16_t)port[dst]);
    result = kept >= 0 ? OVNHA_OK : ovnha_diag_open(&kept, err);
    if (result != OVNHA_OK) {
        return result;
    }
    const int errnum = ovnha_diag_put(kept, &question, take_position, position);

    if (errnum != 0 && errnum != ENOENT) {
        close(kept);
        kept = -1;
    }
    /* Nobody has such a connection. */
    return errnum == 0 || errnum == ENOENT
               ? OVNHA_OK
               : ovnha_fail_errno(err, errnum, "cannot query connection %s", stream);
}
