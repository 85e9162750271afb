/* SPDX-License-Identifier: Apache-2.0 */
/* Which clients are connected to the virtual address, and how many new ones its servers
 * let wait. */
#include "client_sessions.h"

#include <errno.h>
#include <linux/filter.h>
#include <linux/sock_diag.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/base/log.h"
#include "libovnha/base/socket_diag.h"
#include "client_wake.h"
#include "relay_mute.h"
#include "relay_ports.h"

static unsigned char family_of(const char *address)
{
    return strchr(address, ':') ? AF_INET6 : AF_INET;
}

/*
 * Sessions.
 */

struct search {
    const struct ovnha_params *params;
    struct ovnha_client *client;
    size_t n, max;
    int fd;    /* to end what is found */
    size_t db; /* whose clients are counted */
    struct ovnha_relay_ports relays;
    json_t *lists;
    const char *address; /* whose sessions are ended */
};

static bool is_served_port(const struct search *search, uint16_t port)
{
    const struct ovnha_params *params = search->params;

    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        if (params->settings.db[i].port == port ||
            ovnha_params_of_db(params, i)->privileged_port == port) {
            return true;
        }
    }
    return ovnha_relay_ports_have(&search->relays, port);
}

static bool take_client(const struct ovnha_socket *socket, void *aux)
{
    struct search *search = aux;
    const char *address = search->params->settings.master_ip;

    if (strcmp(socket->local, address) == 0 && strcmp(socket->remote, address) != 0 &&
        is_served_port(search, socket->local_port)) {
        struct ovnha_client *client = &search->client[search->n++];

        *client = (struct ovnha_client){.port = socket->remote_port,
                                        .server_port = socket->local_port};
        ovnha_text_copy(client->addr, sizeof client->addr, socket->remote);
    }
    return search->n < search->max;
}

static void end_session(struct search *search, const struct ovnha_socket *socket)
{
    static bool has_logged;
    struct ovnha_diag_question question;

    ovnha_diag_ask_for(&question, socket->message->idiag_family, OVNHA_TCP_ESTABLISHED,
                       NLM_F_ACK);
    question.header.nlmsg_type = SOCK_DESTROY;
    question.request.id = socket->message->id;
    const int errnum = ovnha_diag_put(search->fd, &question, NULL, NULL);

    search->n += errnum == 0;
    if ((errnum == EOPNOTSUPP || errnum == EPERM) && !has_logged) {
        has_logged = true;
        ovnha_log(LOG_NOTICE,
                  "local clients of %s wait for their inactivity probe, because "
                  "SOCK_DESTROY needs %s",
                  socket->local,
                  errnum == EPERM ? "CAP_NET_ADMIN"
                                  : "a kernel with CONFIG_INET_DIAG_DESTROY");
    }
}

static bool end_stranded(const struct ovnha_socket *socket, void *aux)
{
    struct search *search = aux;
    const char *address = search->params->settings.master_ip;

    if (strcmp(socket->local, address) == 0 && !ovnha_relay_is_muted(socket) &&
        ((strcmp(socket->remote, address) == 0 &&
          is_served_port(search, socket->remote_port)) ||
         ovnha_relay_ports_have(&search->relays, socket->local_port))) {
        end_session(search, socket);
    }
    return true;
}

static bool end_at_relay_address(const struct ovnha_socket *socket, void *aux)
{
    struct search *search = aux;

    if (ovnha_relay_ports_have(&search->relays, socket->local_port) &&
        strcmp(socket->local, search->address) == 0) {
        end_session(search, socket);
    }
    return true;
}

static bool list_at_relay_address(const struct ovnha_socket *socket, void *aux)
{
    struct search *search = aux;

    if (strcmp(socket->local, search->params->settings.master_ip) == 0) {
        return true;
    }
    if (strcmp(socket->local, socket->remote) == 0) {
        if (ovnha_relay_ports_have(&search->relays, socket->remote_port) &&
            !ovnha_client_address_is_here(socket->local)) {
            end_session(search, socket);
        }
    } else if (ovnha_relay_ports_have(&search->relays, socket->local_port)) {
        if (!json_object_get(search->lists, socket->local)) {
            json_object_set_new(search->lists, socket->local, json_array());
        }
        json_array_append_new(json_object_get(search->lists, socket->local),
                              json_pack("[s,i,i]", socket->remote, socket->remote_port,
                                        socket->local_port));
        search->n++;
    }
    return search->n < OVNHA_CLIENTS_MAX;
}

static void look_through(struct search *search, ovnha_diag_take *take)
{
    struct ovnha_diag_question question;
    const char *address = search->params->settings.master_ip;

    if (address[0]) {
        ovnha_diag_ask_for(&question, family_of(address), OVNHA_TCP_ESTABLISHED,
                           NLM_F_DUMP);
        ovnha_diag_query(&question, take, search);
    }
}

size_t ovnha_client_sessions(const struct ovnha_params *params,
                             struct ovnha_client *client, size_t max)
{
    struct search search = {.params = params,
                            .client = client,
                            .max = max,
                            .relays = ovnha_relay_ports_find_all(params->ovn_rundir)};

    look_through(&search, take_client);
    return search.n;
}

static bool count_client(const struct ovnha_socket *socket, void *aux)
{
    struct search *search = aux;

    search->n += socket->local_port == search->params->settings.db[search->db].port ||
                 socket->local_port ==
                     ovnha_params_of_db(search->params, search->db)->privileged_port;
    return true;
}

size_t ovnha_client_count(const struct ovnha_params *params, size_t i)
{
    struct search search = {.params = params, .db = i};

    look_through(&search, count_client);
    return search.n;
}

static size_t end_sessions(struct search *search, ovnha_diag_take *end)
{
    if (ovnha_diag_open(&search->fd, NULL) != OVNHA_OK) {
        return 0;
    }
    look_through(search, end);
    close(search->fd);
    return search->n;
}

size_t ovnha_client_end_stranded(const struct ovnha_params *params)
{
    struct search search = {.params = params,
                            .relays = ovnha_relay_ports_find_all(params->ovn_rundir)};

    return end_sessions(&search, end_stranded);
}

json_t *ovnha_relay_sessions(const struct ovnha_params *params)
{
    struct search search = {.params = params,
                            .lists = json_object(),
                            .relays = ovnha_relay_ports_find_all(params->ovn_rundir)};

    if (search.relays.n > 0) {
        (void)end_sessions(&search, list_at_relay_address);
    }
    return search.lists;
}

size_t ovnha_relay_end_sessions(const struct ovnha_params *params, const char *address)
{
    struct search search = {.params = params,
                            .address = address,
                            .relays = ovnha_relay_ports_find(params->ovn_rundir)};

    return end_sessions(&search, end_at_relay_address);
}

json_t *ovnha_client_to_json(const struct ovnha_client *client)
{
    return json_pack("[s,i,i]", client->addr, client->port, client->server_port);
}

bool ovnha_client_from_json(json_t *json, struct ovnha_client *client)
{
    const char *addr;
    int port, server_port;

    if (json_unpack(json, "[s,i,i]", &addr, &port, &server_port) != 0 || port < 1 ||
        port > UINT16_MAX || server_port < 1 || server_port > UINT16_MAX) {
        return false;
    }
    *client = (struct ovnha_client){.port = (uint16_t)port,
                                    .server_port = (uint16_t)server_port};
    ovnha_text_copy(client->addr, sizeof client->addr, addr);
    return true;
}

/* Two lines begin with "Tcp:", names and values; the sixth value is PassiveOpens. */
uint64_t ovnha_client_accepted(void)
{
    FILE *file = fopen("/proc/net/snmp", "re");
    char line[512];
    uint64_t accepted = 0;

    while (file && fgets(line, sizeof line, file)) {
        const char *value = strncmp(line, "Tcp: ", 5) == 0 ? line : NULL;

        for (int i = 0; i < 6 && value; i++) {
            value = strchr(value + 1, ' ');
        }
        accepted = value ? strtoull(value, NULL, 10) : accepted;
    }
    if (file) {
        fclose(file);
    }
    return accepted;
}

/*
 * New ones.
 */

struct listener {
    const char *address;
    struct ovnha_client_queue queue;
};

/* The kernel calls the length of a listener's queue its write queue. */
static bool take_listener(const struct ovnha_socket *socket, void *aux)
{
    struct listener *listener = aux;
    uint32_t memory[SK_MEMINFO_VARS] = {0};

    if (strcmp(socket->local, listener->address) != 0 &&
        strcmp(socket->local, "0.0.0.0") != 0 && strcmp(socket->local, "::") != 0) {
        return true;
    }
    ovnha_diag_copy_attribute(socket, INET_DIAG_SKMEMINFO, memory, sizeof memory);
    listener->queue = (struct ovnha_client_queue){.inode = socket->message->idiag_inode,
                                                  .length = socket->message->idiag_wqueue,
                                                  .drops = memory[SK_MEMINFO_DROPS]};
    return false;
}

struct ovnha_client_queue ovnha_client_queue_find(const char *address, uint16_t port)
{
    struct listener listener = {.address = address};
    struct ovnha_diag_question question;

    /* As for a new connection: a list of all sockets takes the kernel a hundred times
     * as long. */
    ovnha_diag_ask_for(&question, family_of(address), OVNHA_TCP_LISTEN, 0);
    (void)inet_pton(family_of(address), address, question.request.id.idiag_src);
    question.request.id.idiag_sport = htons(port);
    question.request.idiag_ext = 1U << (INET_DIAG_SKMEMINFO - 1);
    ovnha_diag_query(&question, take_listener, &listener);
    return listener.queue;
}

#define ACCEPT BPF_STMT(BPF_RET | BPF_K, UINT32_MAX)

/* Appends the code that accepts the exempt sources, and returns its end. */
static struct sock_filter *accept_exempt(const struct ovnha_client_filter *filter,
                                         struct sock_filter *code)
{
    const bool is_ipv6 = filter->n_exempt && family_of(filter->exempt[0]) == AF_INET6;

    *code++ = (struct sock_filter)BPF_STMT(BPF_LD | BPF_W | BPF_ABS,
                                           (uint32_t)(SKF_NET_OFF + (is_ipv6 ? 20 : 12)));
    for (size_t k = 0; k < filter->n_exempt; k++) {
        uint32_t words[4];

        if (inet_pton(is_ipv6 ? AF_INET6 : AF_INET, filter->exempt[k], words) == 1) {
            *code++ = (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K,
                                                   ntohl(words[is_ipv6 ? 3 : 0]), 0, 1);
            *code++ = (struct sock_filter)ACCEPT;
        }
    }
    return code;
}

/* Accepted connections inherit the filter, so it drops only packets with SYN.  Its
 * offsets count from the TCP header. */
static int set_filter(int fd, const struct ovnha_client_filter *filter)
{
    enum { FLAGS_OFFSET = 13, SYN = 0x02 };
    const struct sock_filter rest[] = {
        BPF_STMT(BPF_LD | BPF_B | BPF_ABS, FLAGS_OFFSET),
        BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, SYN, 0, 4),
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, (uint32_t)(SKF_AD_OFF + SKF_AD_RANDOM)),
        BPF_STMT(BPF_ALU | BPF_MOD | BPF_K, 1000),
        BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, filter->permille, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, 0),
        ACCEPT,
    };
    enum { N_REST = sizeof rest / sizeof rest[0] };
    struct sock_filter code[1 + 2 * OVNHA_EXEMPT_MAX + N_REST];
    struct sock_filter *end = accept_exempt(filter, code);
    const struct sock_fprog program = {.len = (unsigned short)(end - code + N_REST),
                                       .filter = code};

    memcpy(end, rest, sizeof rest);
    return setsockopt(fd, SOL_SOCKET,
                      filter->permille ? SO_ATTACH_FILTER : SO_DETACH_FILTER, &program,
                      sizeof program);
}

/* Sets the listener's `filter`, or its backlog if that is NULL. */
static enum ovnha_result change(const struct ovnha_client_queue *queue, pid_t pid,
                                const struct ovnha_client_filter *filter, int backlog,
                                struct ovnha_err *err)
{
    struct ovnha_socket_walk walk = ovnha_socket_walk_begin(pid);
    const int fd = ovnha_socket_walk_borrow(&walk, queue->inode);
    int errnum = walk.errnum;

    ovnha_socket_walk_end(&walk);
    if (fd >= 0) {
        errnum = (filter ? set_filter(fd, filter) : listen(fd, backlog)) ? errno : 0;
        close(fd);
    } else if (!errnum || errnum == ENOENT || errnum == EACCES) {
        return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE,
                          "process %d is not listening for clients", (int)pid);
    }
    if (!errnum || errnum == ENOENT) { /* there was no filter to remove */
        return OVNHA_OK;
    }
    return filter
               ? ovnha_fail_errno(err, errnum, "cannot limit the admission of clients")
               : ovnha_fail_errno(err, errnum, "cannot change the listen backlog from %u",
                                  queue->length);
}

enum ovnha_result ovnha_client_queue_lengthen(const struct ovnha_client_queue *queue,
                                              pid_t pid, int length,
                                              struct ovnha_err *err)
{
    return change(queue, pid, NULL, length, err);
}

enum ovnha_result ovnha_client_queue_drop(const struct ovnha_client_queue *queue,
                                          pid_t pid,
                                          const struct ovnha_client_filter *filter,
                                          struct ovnha_err *err)
{
    return change(queue, pid, filter, 0, err);
}
