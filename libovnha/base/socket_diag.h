/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_SOCKET_DIAG_H
#define OVNHA_BASE_SOCKET_DIAG_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include <arpa/inet.h>
#include <dirent.h>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/unix_diag.h>

#include <ovnha/err.h>

/* TCP and Unix sockets of this host, as the kernel lists them: sock_diag(7). */

/* These values are from the kernel's net/tcp_states.h.  Unix sockets use them too. */
#define OVNHA_TCP_ESTABLISHED 1
#define OVNHA_TCP_SYN_SENT    2
#define OVNHA_TCP_FIN_WAIT1   4
#define OVNHA_TCP_CLOSE_WAIT  8
#define OVNHA_TCP_LAST_ACK    9
#define OVNHA_TCP_LISTEN      10

struct ovnha_diag_question {
    struct nlmsghdr header;
    union {
        struct inet_diag_req_v2 request;
        struct unix_diag_req unix_request;
    };
};

/* For sockets in `tcp_state`; the caller adds ports, addresses or attributes.  `flags`:
 * NLM_F_DUMP for all that fit, 0 for one. */
void ovnha_diag_ask_for(struct ovnha_diag_question *question, unsigned char family,
                        int tcp_state, unsigned flags);
/* For all Unix sockets in the bit mask `states`, with the UDIAG_SHOW_* attributes. */
void ovnha_diag_ask_for_unix(struct ovnha_diag_question *question, unsigned states,
                             unsigned show);

[[nodiscard]] enum ovnha_result ovnha_diag_open(int *fd, struct ovnha_err *err);

/* A Unix socket has only `unix_message` and `size`. */
struct ovnha_socket {
    const struct inet_diag_msg *message;
    const struct unix_diag_msg *unix_message;
    size_t size; /* of that, with its attributes */
    char local[INET6_ADDRSTRLEN], remote[INET6_ADDRSTRLEN];
    uint16_t local_port, remote_port;
};

/* Called for each socket; true to go on. */
typedef bool ovnha_diag_take(const struct ovnha_socket *socket, void *aux);

/* errno, 0 when all was answered.  `take` may be NULL for what is only acknowledged. */
int ovnha_diag_put(int fd, const struct ovnha_diag_question *question,
                   ovnha_diag_take *take, void *aux);
/* The same on a socket of its own.  A failure looks like the end of the answer. */
void ovnha_diag_query(const struct ovnha_diag_question *question, ovnha_diag_take *take,
                      void *aux);

/* Subscribes to the TCP sockets that are closed from now on.  Returns -1 on failure. */
int ovnha_diag_subscribe(void);
/* Calls `take` for each that was closed since the last call.  Does not block. */
void ovnha_diag_take_closed(int fd, ovnha_diag_take *take, void *aux);

/* The attribute `type`, such as INET_DIAG_INFO, if it has at least `size` bytes. */
const void *ovnha_diag_attribute(const struct ovnha_socket *socket, unsigned short type,
                                 size_t size);
/* Copies at most `size` bytes of the attribute, if the socket has it. */
void ovnha_diag_copy_attribute(const struct ovnha_socket *socket, unsigned short type,
                               void *value, size_t size);

/* The number by which process `pid` knows the socket `inode`; -1: it does not have it. */
int ovnha_diag_descriptor(pid_t pid, uint32_t inode);

/* The descriptors of another user's process can be read only with CAP_SYS_PTRACE. */
bool ovnha_diag_can_inspect(pid_t pid);

/* Whether process `pid` has that TCP socket.  If it cannot be inspected: whether its user
 * has. */
bool ovnha_diag_may_own(pid_t pid, const struct ovnha_socket *socket);

/* The sockets of another process. */
struct ovnha_socket_walk {
    DIR *dir;
    int pidfd;
    int errnum; /* why a socket was inaccessible, or 0 */
};

#define OVNHA_ANY_SOCKET UINT32_MAX

struct ovnha_socket_walk ovnha_socket_walk_begin(pid_t pid);
/* Duplicates the next socket with `inode`, or returns -1.  The caller closes it. */
int ovnha_socket_walk_borrow(struct ovnha_socket_walk *walk, uint32_t inode);
void ovnha_socket_walk_end(struct ovnha_socket_walk *walk);

/* Has the kernel test that TCP connection whenever it is idle for a second, and returns
 * true, if this process may trace `pid`.  A peer that has rebooted then resets it. */
bool ovnha_socket_keep_alive(pid_t pid, uint32_t inode);

#endif
