/* SPDX-License-Identifier: Apache-2.0 */
/* Clients that hold a session hear of a failover. */
#include "private.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <qb/qblog.h>

#include "agent/host/listeners/client_wake.h"
#include "agent/host/listeners/relay_mute.h"
#include "agent/host/listeners/relay_ports.h"
#include "agent/host/service/gate_process.h"
#include "agent/resident/peers.h"
#include "agent/resident/reachability.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/json_member.h"

#define WOKEN_AT_ONCE 1000

/* Longer than the replicas need to notice that a port fails. */
#define DROPPED_MS 10000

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
    clients->step = 0;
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
    struct ovnha_client *client = malloc(OVNHA_CLIENTS_MAX * sizeof *client);
    const size_t n =
        client ? ovnha_client_sessions(&r->context->params, client, OVNHA_CLIENTS_MAX)
               : 0;
    json_t *list = json_array();

    for (size_t i = 0; i < n; i++) {
        json_array_append_new(list, ovnha_client_to_json(&client[i]));
    }
    ovnha_relay_clients_add_waiting(r, list);
    free(client);
    return list;
}

static bool has_key(json_t *set, const json_t *client)
{
    OVNHA_AUTO_FREE char *key = json_dumps(client, JSON_COMPACT);
    const bool is_known = !key || json_object_get(set, key);

    json_object_set_new(set, key, json_true());
    return is_known;
}

/* A server drops a client that it cannot reach, and that client may never notice.  So a
 * client stays on the list until the ports have worked for some time without it. */
static void add_dropped(struct resident *r, json_t *list)
{
    struct resident_clients *clients = &r->reporting->clients;
    const size_t n_told = json_array_size(clients->told), n = json_array_size(list);
    const bool has_worked = ovnha_resident_lasts(
        &clients->worked_since, !ovnha_reachability_is_in_doubt(r), DROPPED_MS);
    const size_t n_expired =
        has_worked && clients->n_dropped <= n_told ? clients->n_dropped : 0;
    json_auto_t *set = json_object();

    for (size_t i = 0; i < n; i++) {
        (void)has_key(set, json_array_get(list, i));
    }
    for (size_t i = 0;
         i < n_told - n_expired && json_array_size(list) < OVNHA_CLIENTS_MAX; i++) {
        json_t *told = json_array_get(clients->told, i);
        struct ovnha_client client;

        if (!has_key(set, told) && ovnha_client_from_json(told, &client) &&
            !ovnha_reachability_is_unused(r, client.server_port)) {
            json_array_append(list, told);
        }
    }
    if (has_worked || n_told == 0) {
        clients->n_dropped = json_array_size(list) - n;
        clients->worked_since = 0;
    }
}

static void tell_clients(struct resident *r)
{
    struct resident_clients *clients = &r->reporting->clients;
    const uint64_t accepted = ovnha_client_accepted();
    /* If nobody came, a client that has disconnected since may stay on the list. */
    bool is_same = clients->told && accepted && accepted == clients->accepted;
    struct ovnha_err err;

    if (!is_same) {
        json_t *list = list_clients(r);

        add_dropped(r, list);
        is_same = json_equal(list, clients->told);
        json_decref(clients->told);
        clients->told = list;
    }
    clients->listed_at = ovnha_now();
    /* While many come, the kernel may have counted one that it does not list yet: a list
     * holds when it came out the same twice. */
    clients->accepted = is_same ? accepted : 0;
    if (is_same) {
        /* Corosync may have been too busy for the last one. */
        if (r->cluster->ops->group_dispatch(clients->group) != OVNHA_OK) {
            forget_told(clients);
        }
    } else if (ovnha_reporting_send_clients(r, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "cannot send the client list to the other nodes: %s",
               err.text);
    }
}

/*
 * What the others hear.
 */

static bool has_relay(const struct resident *r)
{
    return ovnha_relay_ports_find_all(r->context->params.ovn_rundir).n > 0;
}

static void set_muted(struct resident *r, enum ovnha_tristate muted)
{
    const struct ovnha_params *params = &r->context->params;

    if (r->reporting->clients.muted != muted && has_relay(r)) {
        struct ovnha_client *client =
            muted == OVNHA_YES ? malloc(OVNHA_CLIENTS_MAX * sizeof *client) : NULL;
        const size_t n =
            client ? ovnha_client_sessions(params, client, OVNHA_CLIENTS_MAX) : 0;

        ovnha_relay_mute(params, client, n);
        free(client);
    }
    r->reporting->clients.muted = muted;
}

/* A client may not notice the end of such a session, so this node wakes it if the role
 * returns.  A later list of another node replaces this one. */
static void track_stranded(struct resident *r)
{
    struct resident_clients *clients = &r->reporting->clients;
    const char *active = ovnha_sync_record(r)->active;
    const bool has_successor = active[0] && strcmp(active, ovnha_instance_node(r)) != 0;
    const bool is_stranded = clients->group && !ovnha_resident_may_acknowledge(r) &&
                             !ovnha_client_address_is_here(address_of(r));

    if (is_stranded && !clients->is_stranded && has_relay(r)) {
        json_t *list = list_clients(r);

        ovnha_relay_clients_hear(r, FORMER_ACTIVE, address_of(r), list);
        json_decref(list);
    }
    clients->is_stranded = is_stranded;
    /* Without a successor, the relay gets no updates, and no node wakes its clients. */
    set_muted(r, is_stranded && has_successor ? OVNHA_YES : OVNHA_NO);
}

static void take_list(struct resident *r, json_t *list)
{
    struct resident_clients *clients = &r->reporting->clients;
    const size_t n = json_array_size(list);

    forget_heard(clients);
    clients->heard = n > 0 ? calloc(n, sizeof *clients->heard) : NULL;
    for (size_t i = 0; clients->heard && i < n; i++) {
        clients->n_heard += ovnha_client_from_json(json_array_get(list, i),
                                                   &clients->heard[clients->n_heard]);
    }
    /* Another node serves at the address by now, and wakes the clients that it lists.
     * With IPv6, the end of their sessions resets the others. */
    if (!ovnha_client_address_is_here(address_of(r))) {
        ovnha_relay_mute(&r->context->params, clients->heard, clients->n_heard);
        clients->muted = OVNHA_YES;
        (void)ovnha_client_end_stranded(&r->context->params);
    }
}

static void heard(uint32_t nodeid, json_t *message, void *aux)
{
    struct resident *r = aux;
    json_t *list = json_object_get(message, "clients");
    const char *address;

    if (nodeid == r->reporting->clients.group->self) {
        return;
    }
    if (json_is_array(list)) {
        take_list(r, list);
    }
    json_object_foreach(json_object_get(message, "relay-clients"), address, list)
    {
        ovnha_relay_clients_hear(r, nodeid, address, list);
    }
}

static void lost(uint32_t nodeid, bool has_exited, void *aux)
{
    (void)nodeid;
    (void)has_exited;
    (void)aux;
}

static void joined(void *aux)
{
    struct resident *r = aux;

    forget_told(&r->reporting->clients);
    ovnha_relay_clients_tell_again(r);
}

/*
 * Waking.
 */

static void wake(void *aux)
{
    struct resident *r = aux;
    struct resident_clients *clients = &r->reporting->clients;
    const int step = clients->step++;
    bool more = false;

    if (clients->n_heard && ovnha_resident_may_acknowledge(r) &&
        ovnha_client_address_is_here(address_of(r))) {
        more = ovnha_client_wake_step(address_of(r), clients->heard, clients->n_prompt,
                                      WOKEN_AT_ONCE, step);
        more |= ovnha_client_wake_step(address_of(r), clients->heard + clients->n_prompt,
                                       clients->n_heard - clients->n_prompt,
                                       WOKEN_CROWDED, step);
    }
    if (more) {
        ovnha_loop_timer_set(clients->timer, WAKE_STEP_MS);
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

static void pass_on_relay_clients(struct resident *r)
{
    struct resident_clients *clients = &r->reporting->clients;
    const struct ovnha_relay_ports relays =
        ovnha_relay_ports_find_all(r->context->params.ovn_rundir);
    json_auto_t *list = json_array();

    for (size_t k = clients->n_heard; k-- > 0;) {
        if (ovnha_relay_ports_have(&relays, clients->heard[k].server_port)) {
            json_array_append_new(list, ovnha_client_to_json(&clients->heard[k]));
            clients->heard[k] = clients->heard[--clients->n_heard];
        }
    }
    ovnha_relay_clients_hear(r, FORMER_ACTIVE, address_of(r), list);
}

static void begin_waking(struct resident *r)
{
    struct resident_clients *clients = &r->reporting->clients;

    pass_on_relay_clients(r);
    qb_log(LOG_NOTICE, "notifying %zu client%s that the virtual IP %s has moved",
           clients->n_heard, clients->n_heard == 1 ? "" : "s", address_of(r));
    clients->step = 1;
    clients->n_prompt = 0;
    for (size_t k = 0; k < clients->n_heard; k++) {
        const struct ovnha_client client = clients->heard[k];

        if (!is_crowded(r, client.server_port)) {
            clients->heard[k] = clients->heard[clients->n_prompt];
            clients->heard[clients->n_prompt++] = client;
        }
    }
    ovnha_loop_timer_set(clients->timer, WAKE_STEP_MS);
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
    json_auto_t *gate = ovnha_gate_load(r->context, i);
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

    track_stranded(r);
    if (!ovnha_resident_may_acknowledge(r)) {
        /* A relay keeps the clients that have come since the last list.  Those of a
         * server have seen their sessions end, if the address is still here. */
        if (clients->told && !ovnha_resident_serving_peer(r) &&
            ovnha_client_address_is_here(address_of(r)) && has_relay(r)) {
            tell_clients(r);
        }
        ovnha_admit_all(r);
        forget_told(clients);
        memset(clients->queue, 0, sizeof clients->queue);
        memset(clients->crowded, 0, sizeof clients->crowded);
        memset(clients->is_unstalled, 0, sizeof clients->is_unstalled);
        clients->awaited = 0;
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
    if (r->reporting->clients.muted == OVNHA_YES) {
        set_muted(r, OVNHA_NO);
    }
    ovnha_admit_all(r);
    forget_heard(&r->reporting->clients);
    forget_told(&r->reporting->clients);
    ovnha_relay_clients_close(r);
    r->cluster->ops->group_leave(r->reporting->clients.group);
    r->reporting->clients.group = NULL;
    ovnha_loop_timer_close(r->reporting->clients.timer);
    r->reporting->clients.timer = NULL;
}
