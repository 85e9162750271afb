/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the evidence of a server's progress from the kernel. */
#include "server_progress.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "disk_wait.h"
#include "proc.h"
#include "socket_diag.h"

struct evidence {
    pid_t pid;
    const struct ovnha_disk_wait *wait;
    uint64_t sum, sent;
    uint32_t queued, n_tcp;
    uint32_t *sockets; /* inode numbers */
    size_t n_sockets;
};

/* The order of the items does not matter, and an item whose value is 0 adds nothing. */
static void add(uint64_t *sum, uint64_t item, uint64_t value)
{
    *sum += value * ((item << 1 | 1) * UINT64_C(0x9e3779b97f4a7c15));
}

/* A database file is open for reading and writing, and a log only for appending.  The
 * position does not move while a slow disk completes a flush. */
static void add_file(struct evidence *evidence, long fd, const char *path)
{
    char name[32], text[OVNHA_PROC_TEXT_SIZE];

    snprintf(name, sizeof name, "fdinfo/%ld", fd);
    ovnha_proc_read(evidence->pid, name, text);
    if (fd <= STDERR_FILENO ||
        (ovnha_proc_field(text, "\nflags:", 8) & (O_ACCMODE | O_APPEND)) != O_RDWR) {
        return;
    }
    add(&evidence->sum, (uint64_t)fd, ovnha_proc_field(text, "pos:", 10));
    if (strncmp(path, evidence->wait->path, sizeof evidence->wait->path - 1) == 0) {
        add(&evidence->sum, 0, evidence->wait->progress);
    }
}

/* Only the server itself can accept or close a connection. */
static void add_socket(struct evidence *evidence, uint32_t inode)
{
    uint32_t *more =
        reallocarray(evidence->sockets, evidence->n_sockets + 1, sizeof *more);

    if (more) {
        evidence->sockets = more;
        more[evidence->n_sockets++] = inode;
    }
    add(&evidence->sum, inode, 1);
}

static void add_descriptors(struct evidence *evidence)
{
    static const char prefix[] = "socket:[";
    char path[PATH_MAX];

    snprintf(path, sizeof path, "/proc/%d/fd", (int)evidence->pid);
    DIR *dir = opendir(path);

    if (!dir) {
        return;
    }
    for (const struct dirent *entry; (entry = readdir(dir));) {
        const ssize_t n = readlinkat(dirfd(dir), entry->d_name, path, sizeof path - 1);

        path[n > 0 ? n : 0] = '\0';
        if (path[0] == '/') {
            add_file(evidence, strtol(entry->d_name, NULL, 10), path);
        } else if (strncmp(path, prefix, strlen(prefix)) == 0) {
            add_socket(evidence, (uint32_t)strtoul(path + strlen(prefix), NULL, 10));
        }
    }
    closedir(dir);
}

static int compare_inodes(const void *a, const void *b)
{
    const uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;

    return (x > y) - (x < y);
}

static bool owns(const struct evidence *evidence, uint32_t inode)
{
    return bsearch(&inode, evidence->sockets, evidence->n_sockets, sizeof inode,
                   compare_inodes) != NULL;
}

/* The sum changes only when the server sends, not when the kernel empties the queue. */
static bool add_tcp(const struct ovnha_socket *socket, void *aux)
{
    struct evidence *evidence = aux;
    const struct inet_diag_msg *message = socket->message;
    struct tcp_info info = {0};

    if (owns(evidence, message->idiag_inode)) {
        ovnha_diag_copy_attribute(socket, INET_DIAG_INFO, &info, sizeof info);
        add(&evidence->sent, message->idiag_inode,
            info.tcpi_bytes_acked + message->idiag_wqueue);
        evidence->n_tcp++;
    }
    return true;
}

/* A gate sets the modification time of the server's socket when it receives output. */
static void add_unix_listener(struct evidence *evidence,
                              const struct ovnha_socket *socket)
{
    char name[128] = "", path[sizeof name + 32];
    struct stat status;

    ovnha_diag_copy_attribute(socket, UNIX_DIAG_NAME, name, sizeof name - 1);
    snprintf(path, sizeof path, "/proc/%d/root%s", (int)evidence->pid, name);
    if (name[0] == '/' && stat(path, &status) == 0) {
        add(&evidence->sum, status.st_ino, (uint64_t)status.st_mtime);
    }
}

/* The kernel does not count the bytes of a Unix socket, but it shows the connections and
 * requests that are waiting.  Only the server can make them fewer. */
static bool add_unix(const struct ovnha_socket *socket, void *aux)
{
    struct evidence *evidence = aux;
    const struct unix_diag_msg *message = socket->unix_message;
    struct unix_diag_rqlen queues = {0};

    if (!owns(evidence, message->udiag_ino)) {
        return true;
    }
    ovnha_diag_copy_attribute(socket, UNIX_DIAG_RQLEN, &queues, sizeof queues);
    if (message->udiag_state == OVNHA_TCP_LISTEN) {
        add_unix_listener(evidence, socket);
        evidence->queued += queues.udiag_rqueue;
    } else {
        evidence->queued += queues.udiag_rqueue > 0;
    }
    return true;
}

static void add_connections(struct evidence *evidence)
{
    struct ovnha_diag_question question;

    qsort(evidence->sockets, evidence->n_sockets, sizeof *evidence->sockets,
          compare_inodes);
    ovnha_diag_ask_for_unix(&question,
                            1U << OVNHA_TCP_ESTABLISHED | 1U << OVNHA_TCP_LISTEN,
                            UDIAG_SHOW_NAME | UDIAG_SHOW_RQLEN);
    ovnha_diag_query(&question, add_unix, evidence);
    ovnha_diag_ask_for(&question, AF_INET, OVNHA_TCP_ESTABLISHED, NLM_F_DUMP);
    question.request.idiag_states |= 1U << OVNHA_TCP_CLOSE_WAIT;
    question.request.idiag_ext = 1U << (INET_DIAG_INFO - 1);
    ovnha_diag_query(&question, add_tcp, evidence);
    question.request.sdiag_family = AF_INET6;
    ovnha_diag_query(&question, add_tcp, evidence);
}

/* The peak, so that the limit does not shrink while a computation frees its memory. */
static uint64_t memory_gib(pid_t pid)
{
    char text[OVNHA_PROC_TEXT_SIZE];

    ovnha_proc_read(pid, "status", text);
    const uint64_t gib = ovnha_proc_field(text, "\nVmHWM:", 10) >> 20;

    return gib < 63 ? gib : 63;
}

struct ovnha_progress_sample ovnha_server_progress_read(pid_t pid)
{
    const struct ovnha_disk_wait wait = ovnha_disk_wait_read(pid);
    struct evidence evidence = {.pid = pid, .wait = &wait};

    add_descriptors(&evidence);
    if (evidence.sockets) {
        add_connections(&evidence);
        free(evidence.sockets);
    }
    return (struct ovnha_progress_sample){.progress = evidence.sum >> 53 & 0x7ff,
                                          .sent = evidence.sent >> 53 & 0x7ff,
                                          .n_tcp = evidence.n_tcp & 0x3ff,
                                          .activity = wait.progress & 0xffff,
                                          .queued = evidence.queued & 0x3ff,
                                          .memory_gib = memory_gib(pid) & 63};
}
