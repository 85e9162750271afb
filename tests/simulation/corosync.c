/* SPDX-License-Identifier: Apache-2.0 */
/* Who sees whom, what helpers tell each other, and the CIB. */
#include "hosts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>
#include <corosync/quorum.h>

#include <ovnha/text.h>

#include "agent/base/child.h"
#include "agent/cluster/cib.h"
#include "agent/cluster/nodes.h"
#include "agent/cluster/publisher.h"
#include "agent/cluster/ring.h"
#include "agent/record/record_file.h"
#include "tests/lib/resident_state.h"

/* A node has to know from its own file what it has told others: it waits for them. */
static void assert_is_on_disk(const struct ovnha_repl_state *full)
{
    struct ovnha_repl_state kept;
    struct ovnha_err err;
    char path[96];

    snprintf(path, sizeof path, "%s/lib/ovndb/record.json", here->directory);
    if (ovnha_record_file_read(path, &kept, &err) != OVNHA_OK ||
        !ovnha_repl_same(&kept, full)) {
        fail_msg("%s has another record in its file", here->name);
    }
}

/* From one host to another. */
#define MESSAGE_MS 1

#define QUORUM_FD 3

struct ovnha_group {
    const struct ovnha_group_callbacks *callbacks;
    void *aux;
    bool member[HOSTS_MAX];
};

struct message {
    struct host *from, *to;
    json_t *json;
};

/*
 * The group.
 */

static void tell_group(void *aux)
{
    struct ovnha_group *group = here->group;
    bool has_joined = false;

    (void)aux;
    for (size_t i = 0; i < n_hosts && group; i++) {
        const bool is_member = hosts[i].group && is_reached(here, &hosts[i]);
        const bool was_member = group->member[i];

        group->member[i] = is_member;
        has_joined = has_joined || (is_member && !was_member);
        if (was_member && !is_member) {
            group->callbacks->left(hosts[i].id, group->aux);
        }
    }
    if (has_joined) {
        group->callbacks->joined(group->aux);
    }
}

static void regroup_helpers(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (hosts[i].group) {
            later(&hosts[i], MESSAGE_MS, tell_group, NULL);
        }
    }
}

enum ovnha_result ovnha_group_join(const char *resource,
                                   const struct ovnha_group_callbacks *callbacks,
                                   void *aux, struct ovnha_group **group,
                                   struct ovnha_err *err)
{
    (void)resource;
    (void)err;
    *group = here->group = calloc(1, sizeof **group);
    **group = (struct ovnha_group){.callbacks = callbacks, .aux = aux};
    regroup_helpers();
    return OVNHA_OK;
}

void ovnha_group_leave(struct ovnha_group *group)
{
    if (group) {
        here->group = NULL;
        free(group);
        regroup_helpers();
    }
}

uint32_t ovnha_group_self(const struct ovnha_group *group)
{
    (void)group;
    return here->id;
}

int ovnha_group_fd(const struct ovnha_group *group)
{
    (void)group;
    return GROUP_FD;
}

/* It is called only when there is no corosync any more. */
enum ovnha_result ovnha_group_dispatch(struct ovnha_group *group)
{
    (void)group;
    return OVNHA_ERR_LOST;
}

static void deliver(void *aux)
{
    struct message *message = aux;
    const struct ovnha_group *group = message->to->group;

    if (group && is_reached(message->from, message->to)) {
        here = message->to;
        group->callbacks->message(message->from->id, message->json, group->aux);
    }
    json_decref(message->json);
    free(message);
}

/* What version 0.1.0 does not know, it does not say. */
static void leave_out_news(json_t *json)
{
    static const char *const news[] = {"candidate", "version", "unreadable", "member",
                                       "leaving",   "offered", "unwritable"};

    for (size_t i = 0; i < sizeof news / sizeof news[0]; i++) {
        json_object_del(json, news[i]);
    }
}

enum ovnha_result ovnha_group_tell(struct ovnha_group *group, json_t *json,
                                   struct ovnha_err *err)
{
    const char *record = json_string_value(json_object_get(json, "record"));
    struct ovnha_repl_state full;

    (void)group;
    (void)err;
    if (record && ovnha_repl_parse(record, &full, NULL) == OVNHA_OK &&
        ovnha_repl_exists(&full)) {
        assert_is_on_disk(&full);
    }
    if (here->is_old) {
        leave_out_news(json);
    }
    if (record && here->protocol) {
        json_object_set_new(json, "protocol", json_integer(here->protocol));
    }
    for (size_t i = 0; i < n_hosts && !here->is_mute; i++) {
        struct message *message = malloc(sizeof *message);

        *message = (struct message){here, &hosts[i], json_incref(json)};
        later(NULL, MESSAGE_MS, deliver, message);
    }
    json_decref(json);
    return OVNHA_OK;
}

void ovnha_group_try_tell(struct ovnha_group *group, json_t *json)
{
    (void)!ovnha_group_tell(group, json, NULL);
}

/*
 * Quorum: more than half of three hosts; of two, any that has seen the other since it
 * booted (two_node, and with that wait_for_all).
 */

static quorum_callbacks_t quorum_callbacks;
static ovnha_msec regrouped_at;

static uint32_t list_members(const struct host *host, uint32_t members[HOSTS_MAX])
{
    uint32_t n = 0;

    for (size_t i = 0; i < n_hosts; i++) {
        if (is_reached(host, &hosts[i])) {
            members[n++] = hosts[i].id;
        }
    }
    return n;
}

bool is_quorate(const struct host *host)
{
    uint32_t members[HOSTS_MAX];

    return n_hosts == 2 ? host->has_met_all
                        : 2 * (size_t)list_members(host, members) > n_hosts;
}

static void tell_quorum(void *aux)
{
    uint32_t members[HOSTS_MAX];
    const uint32_t n = list_members(here, members);

    (void)aux;
    quorum_callbacks.quorum_notify_fn(here->id, is_quorate(here), 0, n, members);
}

cs_error_t quorum_initialize(quorum_handle_t *handle, quorum_callbacks_t *callbacks,
                             uint32_t *type)
{
    quorum_callbacks = *callbacks;
    *handle = here->id;
    *type = QUORUM_SET;
    return CS_OK;
}

cs_error_t quorum_finalize(quorum_handle_t handle)
{
    (void)handle;
    return CS_OK;
}

cs_error_t quorum_fd_get(quorum_handle_t handle, int *fd)
{
    (void)handle;
    *fd = QUORUM_FD;
    return CS_OK;
}

cs_error_t quorum_dispatch(quorum_handle_t handle, cs_dispatch_flags_t types)
{
    (void)handle;
    (void)types;
    return CS_OK;
}

cs_error_t quorum_getquorate(quorum_handle_t handle, int *quorate)
{
    *quorate = is_quorate(&hosts[handle - 1]);
    return CS_OK;
}

cs_error_t quorum_trackstart(quorum_handle_t handle, unsigned flags)
{
    (void)flags;
    later(&hosts[handle - 1], MESSAGE_MS, tell_quorum, NULL);
    return CS_OK;
}

/* The simulated Corosync reports quorum together with each new ring. */
enum ovnha_result ovnha_ring_open(struct ovnha_ring **ring, struct ovnha_err *err)
{
    (void)err;
    *ring = NULL;
    return OVNHA_OK;
}

void ovnha_ring_close(struct ovnha_ring *ring)
{
    assert_null(ring);
}

bool ovnha_ring_dispatch(struct ovnha_ring *ring)
{
    (void)ring;
    return true;
}

void ovnha_ring_set_reported(struct ovnha_ring *ring, const uint32_t *members, size_t n)
{
    (void)ring;
    (void)members;
    (void)n;
}

bool ovnha_ring_lacks_quorum(struct ovnha_ring *ring)
{
    (void)ring;
    return false;
}

int ovnha_ring_fd(const struct ovnha_ring *ring)
{
    (void)ring;
    return -1;
}

cs_error_t quorum_context_set(quorum_handle_t handle, const void *context)
{
    hosts[handle - 1].quorum_aux = context;
    return CS_OK;
}

cs_error_t quorum_context_get(quorum_handle_t handle, const void **context)
{
    *context = hosts[handle - 1].quorum_aux;
    return CS_OK;
}

/*
 * The CIB: each host has a copy, and the one that was changed more often wins.
 */

static void share(const struct host *from)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (is_reached(from, &hosts[i]) && hosts[i].epoch < from->epoch) {
            hosts[i].shared = from->shared;
            hosts[i].before = from->before;
            hosts[i].is_set_back = from->is_set_back;
            hosts[i].epoch = from->epoch;
        }
    }
}

struct ovnha_cib *ovnha_cib_new(const char *resource)
{
    (void)resource;
    return (struct ovnha_cib *)here;
}

void ovnha_cib_free(struct ovnha_cib *cib)
{
    (void)cib;
}

#define SPELL_MS     20000
#define LOST_ANSWERS 5 /* one in so many, to what was done all the same */

/* Nothing is answered for a spell, then some of it is, and so on: it may fall silent
 * between any two questions. */
static bool is_unanswered(void)
{
    return here->has_silent_cib && (ovnha_now() / SPELL_MS % 2 || any_of(2));
}

enum ovnha_result ovnha_cib_read(struct ovnha_cib *cib, struct ovnha_repl_state *full,
                                 struct ovnha_err *err)
{
    (void)cib;
    if (is_unanswered()) {
        return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "the CIB does not answer");
    }
    *full = here->shared;
    return OVNHA_OK;
}

/* A newer record names a promise that its maker and others have given.  Without quorum
 * others may have gone on, and their records are the newer ones. */
static void assert_may_replace(const struct ovnha_repl_state *fresh)
{
    if (ovnha_repl_exists(&here->shared) &&
        ovnha_repl_compare(fresh, &here->shared) <= 0) {
        fail_msg("%s replaces a newer record in the CIB", here->name);
    }
    if (!is_quorate(here) && ovnha_now() > regrouped_at + MESSAGE_MS) {
        fail_msg("%s makes a record without quorum", here->name);
    }
}

/* Whoever has put a record there knows it ever after, though nobody may have said that it
 * is there: by his own file alone he knows whom to wait for. */
static struct ovnha_repl_state made[HOSTS_MAX];

static void assert_is_known(void *aux)
{
    (void)aux;
    if (ovnha_repl_compare(&here->helper->sync->record, &made[here->id - 1]) < 0) {
        fail_msg("%s has forgotten what it has put into the CIB", here->name);
    }
}

static void put_in_cib(struct host *host, const struct ovnha_repl_state *fresh,
                       bool is_set_back)
{
    host->before = host->shared;
    host->shared = *fresh;
    host->epoch++;
    host->is_set_back = is_set_back;
    share(host);
}

void set_back_cib(struct host *host)
{
    const struct ovnha_repl_state before = host->before;

    put_in_cib(host, &before, true);
}

enum ovnha_result ovnha_cib_swap(struct ovnha_cib *cib,
                                 const struct ovnha_repl_state *old,
                                 const struct ovnha_repl_state *fresh,
                                 struct ovnha_err *err)
{
    const bool is_as_known = ovnha_repl_exists(old) ? ovnha_repl_same(old, &here->shared)
                                                    : !ovnha_repl_exists(&here->shared);

    (void)cib;
    if (here->is_mute || !is_as_known) {
        return ovnha_fail(err, OVNHA_ERR_CONFLICT, "the CIB has another record");
    }
    assert_is_on_disk(fresh);
    assert_may_replace(fresh);
    const bool is_lost = is_unanswered();

    if (!is_lost || any_of(2)) {
        put_in_cib(here, fresh, false);
        made[here->id - 1] = *fresh;
        later(here, 0, assert_is_known, NULL);
    }
    if (is_lost) {
        return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "the CIB does not answer");
    }
    return here->epoch % LOST_ANSWERS == 0
               ? ovnha_fail(err, OVNHA_ERR_LOST, "the connection to the CIB was lost")
               : OVNHA_OK;
}

enum ovnha_result ovnha_cib_property(struct ovnha_cib *cib, const char *name, char *value,
                                     size_t size, struct ovnha_err *err)
{
    (void)cib;
    (void)name;
    (void)size;
    (void)err;
    value[0] = '\0';
    return OVNHA_OK;
}

enum ovnha_result ovnha_cib_is_managed(struct ovnha_cib *cib, const char *node,
                                       bool *managed, struct ovnha_err *err)
{
    (void)cib;
    (void)node;
    (void)err;
    *managed = !is_in_maintenance;
    return OVNHA_OK;
}

json_t *ovnha_cib_bans(struct ovnha_cib *cib)
{
    json_t *bans = json_object();

    (void)cib;
    for (size_t i = 0; i < n_hosts; i++) {
        if (hosts[i].managed.is_banned) {
            json_object_set_new(bans, hosts[i].name, json_true());
        }
    }
    return bans;
}

static const struct host *find_host(const char *node)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (strcmp(hosts[i].name, node) == 0) {
            return &hosts[i];
        }
    }
    return NULL;
}

/* Of a name that no node has any more the CIB says nothing. */
enum ovnha_result ovnha_cib_node_is_off(struct ovnha_cib *cib, const char *node,
                                        bool *off, bool *went, struct ovnha_err *err)
{
    const struct host *host = find_host(node);

    (void)cib;
    (void)err;
    *went = host && !host->is_on && has_fencing;
    *off = *went || (!has_fencing && !(host && is_reached(here, host)));
    return OVNHA_OK;
}

/* Only a child does, and none is started here. */
enum ovnha_result ovnha_cib_save_configuration(struct ovnha_cib *cib, const char *file,
                                               struct ovnha_err *err)
{
    (void)cib;
    return ovnha_fail(err, OVNHA_ERR_SYSTEM, "%s is not written here", file);
}

void regroup(void)
{
    regrouped_at = ovnha_now();
    for (size_t i = 0; i < n_hosts; i++) {
        uint32_t members[HOSTS_MAX];

        share(&hosts[i]);
        hosts[i].has_met_all |= list_members(&hosts[i], members) == n_hosts;
    }
    regroup_helpers();
    for (size_t i = 0; i < n_hosts; i++) {
        if (hosts[i].helper) {
            later(&hosts[i], MESSAGE_MS, tell_quorum, NULL);
        }
    }
}

/*
 * The nodes, and scores.
 */

enum ovnha_result ovnha_nodes_read(const struct ovnha_context *context,
                                   struct ovnha_cluster_nodes *nodes,
                                   struct ovnha_err *err)
{
    (void)context;
    (void)err;
    memset(nodes, 0, sizeof *nodes);
    for (nodes->n = 0; nodes->n < n_hosts; nodes->n++) {
        struct ovnha_cluster_node *node = &nodes->node[nodes->n];

        node->id = hosts[nodes->n].id;
        node->n_links = 1;
        ovnha_text_copy(node->name, sizeof node->name, hosts[nodes->n].name);
        ovnha_text_copy(node->link[0].addr, OVNHA_ADDR_SIZE, hosts[nodes->n].addr);
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_nodes_run_lookup(const struct ovnha_context *context, int ms,
                                         struct ovnha_err *err)
{
    (void)context;
    (void)ms;
    (void)err;
    return OVNHA_OK;
}

/* Each attribute has Pacemaker begin its transition anew, and clients wait for that. */
static bool is_moving(const struct host *host)
{
    const char *action = host->managed.calling;

    return action && (strcmp(action, "promote") == 0 || strcmp(action, "demote") == 0);
}

/* Children that write attributes, and ask for certificates: they have ended before
 * anybody looks. */
enum ovnha_result ovnha_child_start(struct ovnha_child *child, const char *name,
                                    void (*work)(int fd, void *aux), void *aux,
                                    struct ovnha_err *err)
{
    const bool is_attribute = strcmp(name, "ovnha-attribute") == 0;
    int fds[2];

    if (is_attribute && is_moving(here)) {
        fail_msg("%s writes an attribute in the midst of a move", here->name);
    }
    *child = OVNHA_CHILD_NONE;
    if (!is_attribute && strcmp(name, "ovnha-certificate") != 0 &&
        strcmp(name, "ovnha-history") != 0) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "there is no %s here", name);
    }
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, fds) != 0) {
        abort();
    }
    work(fds[1], aux);
    close(fds[1]);
    child->fd = fds[0];
    return OVNHA_OK;
}

#define PUBLISHER_FD 2
#define PUBLISH_MS   10

static void publish(void *aux)
{
    here->world.score = (int)(intptr_t)aux;
    make_readable(here, PUBLISHER_FD);
}

enum ovnha_result ovnha_publisher_start(struct ovnha_publisher *publisher,
                                        const struct ovnha_context *context, int score,
                                        struct ovnha_err *err)
{
    (void)context;
    (void)err;
    publisher->score = score;
    publisher->child = (struct ovnha_child){.pid = 1, .fd = PUBLISHER_FD};
    later(here, PUBLISH_MS, publish, (void *)(intptr_t)score);
    return OVNHA_OK;
}

enum ovnha_result ovnha_publisher_take(struct ovnha_publisher *publisher,
                                       struct ovnha_err *err)
{
    (void)err;
    publisher->child = OVNHA_CHILD_NONE;
    return OVNHA_OK;
}
