/* SPDX-License-Identifier: Apache-2.0 */
/* Clients that hold a session hear of a failover. */
#include "private.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/host/listeners/client_wake.h"
#include "agent/host/listeners/relay_ports.h"
#include "agent/host/service/gate_process.h"
#include "agent/resident/core.h"
#include "agent/resident/instance.h"
#include "agent/resident/sync.h"
#include "libovnha/base/json_member.h"

/* Further clients detect a failover by their own probes. */
#define CLIENTS_MAX 4000

/* Listing the clients takes the kernel some milliseconds.  The interval is shorter after
 * a failover, because all clients reconnect and another failover may follow. */
#define LIST_MS         5000
#define LIST_STIRRED_MS 1000

/* Clients are woken in steps: as many in each as the server can take. */
#define STEP_MS        100
#define WOKEN_AT_ONCE  1000
#define WOKEN_CROWDED  10
#define WOKEN_RESUMING 50

/* A relay's clients may have other addresses to try, so they do not wait longer for it.
 */
#define RELAY_STEPS_MAX 150

/* Each client is woken at these steps.  Switches and hosts may learn late where the
 * address is, a client may be unreachable for a moment, and it answers at most twice a
 * second. */
static const int wake_at[] = {1, 7, 15, 40, 100};

#define N_WAKE_AT (sizeof wake_at / sizeof wake_at[0])

/* A server retries its listener within this time.  The periodic checks find any listener
 * that opens later. */
#define LISTENS_SOON_MS 3000

static const char *address_of(const struct resident *r)
{
    return ovnha_instance_settings(r)->master_ip;
}

static void forget_heard(struct resident_clients *clients)
{
    free(clients->heard);
    clients->heard = NULL;
    clients->n_heard = 0;
    clients->step = clients->relay_step = 0;
}

static void forget_told(struct resident_clients *clients)
{
    json_decref(clients->told);
    clients->told = NULL;
}

/*
 * What the active tells.
 */

static json_t *list_clients(const struct resident *r)
{
    const struct resident_clients *clients = &r->reporting->clients;
    struct ovnha_client *client = malloc(CLIENTS_MAX * sizeof *client);
    size_t n =
        client ? ovnha_client_sessions(&r->context->params, client, CLIENTS_MAX) : 0;
    json_t *list = json_array();

    /* The role may move again before the relay's clients are woken. */
    for (size_t k = clients->n_direct;
         client && !clients->relay_step && k < clients->n_heard && n < CLIENTS_MAX; k++) {
        client[n++] = clients->heard[k];
    }
    for (size_t i = 0; i < n; i++) {
        json_array_append_new(list, json_pack("[s,i,i]", client[i].addr, client[i].port,
                                              client[i].server_port));
    }
    free(client);
    return list;
}

static void tell_clients(struct resident *r)
{
    const uint64_t accepted = ovnha_client_accepted();
    /* A client that has disconnected since may stay on the list. */
    const bool nobody_came = r->reporting->clients.told && accepted &&
                             accepted == r->reporting->clients.accepted;
    json_t *list =
        nobody_came ? json_incref(r->reporting->clients.told) : list_clients(r);
    const bool is_same =
        r->reporting->clients.told && json_equal(list, r->reporting->clients.told);
    struct ovnha_err err;

    r->reporting->clients.listed_at = ovnha_now();
    /* While many come, the kernel may have counted one that it does not list yet: a list
     * holds when it came out the same twice. */
    r->reporting->clients.accepted = is_same ? accepted : 0;
    if (is_same) {
        json_decref(list);
        /* Corosync may have been too busy for the last one. */
        if (r->cluster->ops->group_dispatch(r->reporting->clients.group) != OVNHA_OK) {
            forget_told(&r->reporting->clients);
        }
        return;
    }
    json_decref(r->reporting->clients.told);
    r->reporting->clients.told = list;
    if (r->cluster->ops->group_send(r->reporting->clients.group,
                                    json_pack("{s:O}", "clients", list),
                                    &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "cannot send the client list to the other nodes: %s",
               err.text);
    }
}

/*
 * What the others hear.
 */

static bool read_client(json_t *json, struct ovnha_client *client)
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

static void heard(uint32_t nodeid, json_t *message, void *aux)
{
    struct resident *r = aux;
    struct resident_clients *clients = &r->reporting->clients;
    const json_t *list = json_object_get(message, "clients");
    const size_t n = json_array_size(list);

    if (nodeid == clients->group->self || !json_is_array(list)) {
        return;
    }
    forget_heard(clients);
    clients->heard = n > 0 ? calloc(n, sizeof *clients->heard) : NULL;
    for (size_t i = 0; clients->heard && i < n; i++) {
        clients->n_heard +=
            read_client(json_array_get(list, i), &clients->heard[clients->n_heard]);
    }
    /* Another node serves at the address by now. */
    if (!ovnha_client_address_is_here(address_of(r))) {
        (void)ovnha_client_end_stranded(&r->context->params);
    }
}

static void lost(uint32_t nodeid, void *aux)
{
    (void)nodeid;
    (void)aux;
}

static void joined(void *aux)
{
    struct resident *r = aux;

    forget_told(&r->reporting->clients);
}

/*
 * Waking.
 */

/* Wakes those batches of the clients from `begin` to `end` that are due at `step`.
 * Returns whether any later step has one. */
static bool wake_range(struct resident *r, size_t begin, size_t end, size_t at_once,
                       int step)
{
    struct resident_clients *clients = &r->reporting->clients;
    struct ovnha_err err;
    size_t first = begin;

    for (size_t i = 0; i < N_WAKE_AT && clients->heard; i++) {
        if (step < wake_at[i]) {
            return begin < end;
        }
        first = begin + (size_t)(step - wake_at[i]) * at_once;
        if (first < end &&
            ovnha_client_wake(address_of(r), &clients->heard[first],
                              end - first < at_once ? end - first : at_once,
                              &err) != OVNHA_OK) {
            qb_log(LOG_WARNING,
                   "%s; clients will reconnect when their inactivity probes time out",
                   err.text);
            forget_heard(clients);
        }
    }
    return first + at_once < end;
}

/* A relay drops new connections while it is behind, and a client then doubles its delay.
 */
static bool wake_relay_clients(struct resident *r, int step)
{
    struct resident_clients *clients = &r->reporting->clients;

    if (!clients->relay_step && clients->n_direct < clients->n_heard) {
        const enum ovnha_tristate resumed =
            ovnha_feeders_relay_resumed(r, clients->inactive_at);

        if (resumed == OVNHA_NO && step < RELAY_STEPS_MAX) {
            return true;
        }
        clients->relay_batch = resumed == OVNHA_YES ? WOKEN_RESUMING : WOKEN_CROWDED;
        qb_log(LOG_INFO, "waking the clients of the relay");
    }
    return wake_range(r, clients->n_direct, clients->n_heard, clients->relay_batch,
                      ++clients->relay_step);
}

static void wake(void *aux)
{
    struct resident *r = aux;
    struct resident_clients *clients = &r->reporting->clients;
    const int step = clients->step++;

    /* The service may return, as after a restart in place. */
    if (!ovnha_resident_may_acknowledge(r) ||
        !ovnha_client_address_is_here(address_of(r))) {
        clients->step = clients->relay_step = 0;
        return;
    }
    bool more = wake_range(r, 0, clients->n_prompt, WOKEN_AT_ONCE, step);

    more |= wake_range(r, clients->n_prompt, clients->n_direct, WOKEN_CROWDED, step);
    more |= wake_relay_clients(r, step);
    if (more && clients->heard) {
        ovnha_loop_timer_set(clients->timer, STEP_MS);
    } else {
        forget_heard(clients);
    }
}

static bool is_crowded(const struct resident *r, uint16_t port)
{
    const struct ovnha_params *params = &r->context->params;

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (port == ovnha_instance_settings(r)->db[i].port ||
            (port == ovnha_params_of_db(params, i)->privileged_port &&
             !params->long_client_queue)) {
            return r->reporting->clients.crowded[i];
        }
    }
    return false;
}

static void sort_by_port(struct resident *r)
{
    struct resident_clients *clients = &r->reporting->clients;
    const struct ovnha_relay_ports relays =
        ovnha_relay_ports_find_all(r->context->params.ovn_rundir);

    clients->n_prompt = clients->n_direct = 0;
    for (size_t k = 0; k < clients->n_heard; k++) {
        const struct ovnha_client client = clients->heard[k];

        if (!ovnha_relay_ports_have(&relays, client.server_port)) {
            const size_t to = is_crowded(r, client.server_port) ? clients->n_direct
                                                                : clients->n_prompt++;

            clients->heard[k] = clients->heard[clients->n_direct];
            clients->heard[clients->n_direct++] = clients->heard[to];
            clients->heard[to] = client;
        }
    }
}

static void begin_waking(struct resident *r)
{
    qb_log(LOG_NOTICE, "notifying %zu client%s that the virtual IP %s has moved",
           r->reporting->clients.n_heard, r->reporting->clients.n_heard == 1 ? "" : "s",
           address_of(r));
    r->reporting->clients.step = 1;
    sort_by_port(r);
    ovnha_loop_timer_set(r->reporting->clients.timer, STEP_MS);
}

/*
 * The queue of new connections.
 */

static void resize(struct resident *r, size_t i, const char *address, uint16_t port,
                   int length, struct ovnha_client_queue *queue)
{
    const struct ovnha_db_settings *db = &ovnha_instance_settings(r)->db[i];
    const pid_t server = ovnha_instance_facts(r)->server[i].pid;
    struct ovnha_err err;

    if (ovnha_client_queue_lengthen(queue, server, length, &err) != OVNHA_OK) {
        qb_log(LOG_NOTICE, "%s: %s", db->database->name, err.text);
    }
    *queue = ovnha_client_queue_find(address, port); /* the kernel has a limit */
}

/* The port on which the gate receives the clients of backend `k`, or 0. */
static uint16_t port_of_gate(const json_t *gate, size_t k)
{
    const json_t *client = json_array_get(json_object_get(gate, "clients"), k);
    const char *colon = strrchr(ovnha_json_string_or_empty(client, "listen"), ':');

    return colon ? (uint16_t)strtoul(colon + 1, NULL, 10) : 0;
}

/* A gate has a long queue, and waits for room in that of a Unix socket.  Its TLS clients
 * queue again on the server's loopback ports, so `queue` becomes the shortest of all. */
static void see_to_backends(struct resident *r, size_t i,
                            struct ovnha_client_queue *queue)
{
    json_t *gate = ovnha_gate_load(r->context, i);
    const json_t *ports = json_object_get(gate, "ports");

    for (size_t k = 0; k < json_array_size(ports); k++) {
        const uint16_t port = (uint16_t)json_integer_value(json_array_get(ports, k));
        struct ovnha_client_queue backend = {.inode = 0};

        if (port) {
            backend = ovnha_client_queue_find(OVNHA_GATE_LOOPBACK, port);
        }
        if (backend.inode && r->context->params.long_client_queue) {
            resize(r, i, OVNHA_GATE_LOOPBACK, port,
                   ovnha_admit_backlog(r, i, port_of_gate(gate, k)), &backend);
        }
        if (backend.inode && backend.length < queue->length) {
            queue->length = backend.length;
        }
    }
    json_decref(gate);
}

/* Once for each socket, and again when the server has doubled in size.  A server opens
 * another socket when its remotes change. */
static void see_to_queue(struct resident *r, size_t i, struct ovnha_client_queue queue)
{
    const uint16_t port = ovnha_instance_settings(r)->db[i].port;
    const int length = ovnha_admit_backlog(r, i, port);

    if (r->reporting->clients.queue[i] == queue.inode &&
        2 * length > r->reporting->clients.length[i]) {
        return;
    }
    r->reporting->clients.queue[i] = queue.inode;
    r->reporting->clients.length[i] = length;
    if (ovnha_params_is_synchronous(&r->context->params, i)) {
        see_to_backends(r, i, &queue);
    } else if (r->context->params.long_client_queue) {
        resize(r, i, address_of(r), port, length, &queue);
    }
    if (queue.length < WOKEN_AT_ONCE && !r->reporting->clients.crowded[i]) {
        r->reporting->clients.crowded[i] = true;
        qb_log(LOG_INFO,
               "%s: the listen backlog is only %u: clients will be notified in small "
               "batches",
               ovnha_instance_settings(r)->db[i].database->name, queue.length);
    }
}

static void see_to_privileged_queue(struct resident *r, size_t i)
{
    const uint16_t port = ovnha_params_of_db(&r->context->params, i)->privileged_port;

    if (port && r->context->params.long_client_queue &&
        !ovnha_params_is_synchronous(&r->context->params, i)) {
        struct ovnha_client_queue queue = ovnha_client_queue_find(address_of(r), port);

        if (queue.inode && queue.inode != r->reporting->clients.privileged_queue[i]) {
            r->reporting->clients.privileged_queue[i] = queue.inode;
            resize(r, i, address_of(r), port, OVNHA_BACKLOG_LONG, &queue);
        }
    }
}

/* How many servers listen to clients. */
static size_t see_to_queues(struct resident *r)
{
    size_t n = 0;

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        const struct ovnha_client_queue queue = ovnha_client_queue_find(
            address_of(r), ovnha_instance_settings(r)->db[i].port);

        ovnha_admit_clients(r, i, &queue);
        if (queue.inode) {
            see_to_queue(r, i, queue);
            see_to_privileged_queue(r, i);
            n++;
        }
    }
    return n;
}

/*
 * All together.
 */

bool ovnha_resident_awaits_clients(const struct resident *r)
{
    return r->reporting->clients.awaited &&
           !ovnha_deadline_passed(r->reporting->clients.awaited + LISTENS_SOON_MS,
                                  ovnha_now());
}

static ovnha_msec next_list(const struct resident *r)
{
    return r->reporting->clients.listed_at +
           (ovnha_resident_is_stirred(r) ? LIST_STIRRED_MS : LIST_MS);
}

/* To look for listeners costs more than all the rest of a turn. */
static bool is_calm(const struct resident *r)
{
    return r->reporting->clients.told && !r->reporting->clients.n_heard &&
           !r->reporting->admission.dropped && !ovnha_resident_is_stirred(r) &&
           !ovnha_deadline_passed(next_list(r), ovnha_now());
}

/* A busy server says nothing, and its clients are there all the same. */
void ovnha_resident_keep_clients(struct resident *r)
{
    struct resident_clients *clients = &r->reporting->clients;

    if (!ovnha_resident_may_acknowledge(r)) {
        ovnha_admit_all(r);
        forget_told(clients);
        memset(clients->queue, 0, sizeof clients->queue);
        memset(clients->crowded, 0, sizeof clients->crowded);
        memset(clients->is_unstalled, 0, sizeof clients->is_unstalled);
        clients->awaited = 0;
        if (strcmp(ovnha_sync_record(r)->active, ovnha_instance_node(r)) != 0) {
            clients->inactive_at = ovnha_now();
        }
        return;
    }
    if (is_calm(r)) {
        return;
    }
    const size_t listening = see_to_queues(r);
    const bool is_here = ovnha_client_address_is_here(address_of(r));

    (void)ovnha_resident_lasts(
        &clients->awaited, is_here && listening < ovnha_instance_settings(r)->n_dbs, 0);
    if (!listening || !is_here || !clients->group || ovnha_resident_awaits_clients(r)) {
        return;
    }
    if (clients->n_heard && !clients->step) {
        begin_waking(r);
    }
    if (!clients->told || ovnha_deadline_passed(next_list(r), ovnha_now())) {
        tell_clients(r);
    }
}

static int32_t group_readable(int32_t fd, int32_t events, void *aux)
{
    const struct resident *r = aux;

    (void)events;
    /* To return -1 is not enough: libqb would sleep whenever epoll names it. */
    if (r->cluster->ops->group_dispatch(r->reporting->clients.group) != OVNHA_OK) {
        qb_loop_poll_del(r->loop, fd);
    }
    return 0;
}

/* A failure disables only the client wake-up. */
void ovnha_resident_join_clients(struct resident *r)
{
    static const struct ovnha_group_callbacks callbacks = {
        .message = heard, .left = lost, .joined = joined};
    char name[OVNHA_NODE_SIZE + sizeof "clients/"];
    struct ovnha_err err = {"cannot add the Corosync group to the event loop"};

    if (!r->context->params.wake_clients || !address_of(r)[0]) {
        return;
    }
    /* The prefix keeps even a truncated name distinct from that of the daemons' group. */
    snprintf(name, sizeof name, "clients/%s", ovnha_instance_settings(r)->resource);
    if (ovnha_loop_timer_open(r->loop, wake, r, &r->reporting->clients.timer, &err) !=
            OVNHA_OK ||
        r->cluster->ops->group_join(r->cluster, name, &callbacks, r,
                                    &r->reporting->clients.group, &err) != OVNHA_OK ||
        qb_loop_poll_add(r->loop, QB_LOOP_LOW, r->reporting->clients.group->fd, POLLIN, r,
                         group_readable) != 0) {
        qb_log(LOG_WARNING, "clients will not be notified of a failover: %s", err.text);
        ovnha_resident_leave_clients(r);
    }
}

void ovnha_resident_leave_clients(struct resident *r)
{
    ovnha_admit_all(r);
    forget_heard(&r->reporting->clients);
    forget_told(&r->reporting->clients);
    r->cluster->ops->group_leave(r->reporting->clients.group);
    r->reporting->clients.group = NULL;
    ovnha_loop_timer_close(r->reporting->clients.timer);
    r->reporting->clients.timer = NULL;
}
