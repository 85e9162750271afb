/* SPDX-License-Identifier: Apache-2.0 */
/* The simulated cluster, as a provider of the cluster interface. */
#include "clients.h"

#include <setjmp.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "agent/loop/child.h"
#include "agent/state/record_file.h"
#include "tests/lib/resident_state.h"
#include "bookkeeping.h"
#include "lineages.h"
#include "witness.h"

/* A node has to know from its own file what it has told others: it waits for them. */
static void assert_is_on_disk(const struct ovnha_repl_state *full)
{
    struct ovnha_repl_state kept;
    struct ovnha_err err;
    char path[96];

    if (here->mounted_at && ovnha_now() < here->mounted_at + 1000) {
        return; /* the mount hides that file, and the daemon has yet to notice */
    }
    snprintf(path, sizeof path, "%s/lib/ovndb/record.json", here->directory);
    if (ovnha_record_file_read(path, &kept, &err) != OVNHA_OK ||
        !ovnha_repl_same(&kept, full)) {
        fail_msg("%s has another record in its file", here->name);
    }
}

/* From one host to another. */
#define MESSAGE_MS 1

#define QUORUM_FD 3
#define RING_FD   (-1) /* never readable */

struct simulated_group {
    struct ovnha_group base;
    const struct ovnha_group_callbacks *callbacks;
    void *aux;
    unsigned serial;            /* distinguishes a daemon from its predecessor */
    unsigned member[HOSTS_MAX]; /* the serial of each member, or 0 */
    bool was_apart[HOSTS_MAX];  /* since the last report, while this host was away */
};

struct message {
    struct host *from, *to;
    json_t *json;
};

/*
 * The group.
 */

/* Corosync reports the end of a daemon, and its own clean stop, to the hosts that it
 * reaches. */
static bool has_exited(const struct host *host)
{
    return is_reached(here, host) || (host->is_on && host->is_outside);
}

static void tell_group(void *aux)
{
    struct simulated_group *group = here->group;
    bool has_joined = false;

    (void)aux;
    for (size_t i = 0; i < n_hosts && group; i++) {
        const bool is_member = hosts[i].group && is_reached(here, &hosts[i]);
        const unsigned serial = is_member ? hosts[i].group->serial : 0;
        const unsigned previous = group->member[i];
        const bool was_apart = group->was_apart[i];

        /* A host that returns sees its peers leave, and then join. */
        if (is_away(here)) {
            group->was_apart[i] |= &hosts[i] != here && !is_reached(here, &hosts[i]);
            continue;
        }
        if (serial == previous && !was_apart) {
            continue;
        }
        group->member[i] = serial;
        group->was_apart[i] = false;
        has_joined |= is_member;
        if (previous) {
            group->callbacks->left(hosts[i].id, !was_apart && has_exited(&hosts[i]),
                                   group->aux);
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

static enum ovnha_result group_join(const struct ovnha_provider *p, const char *name,
                                    const struct ovnha_group_callbacks *callbacks,
                                    void *aux, struct ovnha_group **group,
                                    struct ovnha_err *err)
{
    static unsigned n_joins;

    (void)p;
    (void)err;
    (void)name;
    here->group = malloc(sizeof *here->group);
    *here->group = (struct simulated_group){
        .base = {.self = here->id, .fd = GROUP_FD}, .callbacks = callbacks, .aux = aux};
    here->group->serial = ++n_joins;
    *group = &here->group->base;
    regroup_helpers();
    return OVNHA_OK;
}

static void group_leave(struct ovnha_group *group)
{
    if (group) {
        here->group = NULL;
        free(group);
        regroup_helpers();
    }
}

/* It is called only when there is no corosync any more. */
static enum ovnha_result group_dispatch(struct ovnha_group *group)
{
    (void)group;
    return OVNHA_ERR_LOST;
}

static void deliver(void *aux)
{
    struct message *message = aux;
    const struct simulated_group *group = message->to->group;

    if (group && is_reached(message->from, message->to) && !is_away(message->to)) {
        here = message->to;
        group->callbacks->message(message->from->id, message->json, group->aux);
    }
    json_decref(message->json);
    free(message);
}

static enum ovnha_result group_send(struct ovnha_group *group, json_t *json,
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
    if (record && here->version) {
        json_object_set_new(json, "version", json_string(here->version));
    }
    if (here->ignores_witness) {
        json_object_del(json_object_get(json, "beat"), "witness");
    }
    if (record && here->protocol) {
        json_object_set_new(json, "protocol", json_integer(here->protocol));
    }
    for (size_t i = 0; i < n_hosts && !here->is_mute; i++) {
        struct message *message = malloc(sizeof *message);

        *message = (struct message){here, &hosts[i], json_incref(json)};
        later_on(&hosts[i], corosync_silence_ms() + MESSAGE_MS, deliver, message);
    }
    json_decref(json);
    return OVNHA_OK;
}

static void group_try_send(struct ovnha_group *group, json_t *json)
{
    (void)!group_send(group, json, NULL);
}

/*
 * Quorum: more than half of three hosts; of two, any that has seen the other since it
 * booted (two_node, and with that wait_for_all).  Two that remain of three need each
 * other.
 */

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

static size_t count_configured(void)
{
    size_t n = 0;

    for (size_t i = 0; i < n_hosts; i++) {
        n += !hosts[i].is_removed;
    }
    return n;
}

bool is_quorate(const struct host *host)
{
    uint32_t members[HOSTS_MAX];

    if (has_witness) {
        return has_witness_quorum(host);
    }
    if (n_hosts == 2) {
        return host->has_met_all;
    }
    if (host->has_forced_quorum) {
        return true;
    }
    return 2 * (size_t)list_members(host, members) > count_configured();
}

void force_quorum(struct host *host)
{
    host->has_met_all = true;
    host->has_forced_quorum = n_hosts > 2;
    regroup();
}

bool has_two_quorums(void)
{
    bool is_forced = false, is_regular = false;

    for (size_t i = 0; i < n_hosts; i++) {
        is_forced |= hosts[i].has_forced_quorum;
    }
    for (size_t i = 0; i < n_hosts && is_forced; i++) {
        is_regular |= !hosts[i].has_forced_quorum && is_quorate(&hosts[i]);
    }
    return is_regular;
}

static void tell_quorum(void *aux)
{
    uint32_t members[HOSTS_MAX];
    const uint32_t n = list_members(here, members);

    (void)aux;
    if (is_away(here) || here->has_unsettled_ring) {
        return;
    }
    here->quorum_changed(is_quorate(here), here->ring, members, n, here->quorum_aux);
}

static enum ovnha_result quorum_track(const struct ovnha_provider *p,
                                      ovnha_quorum_callback *changed, void *aux,
                                      bool *quorate, int *fd, struct ovnha_err *err)
{
    (void)p;
    (void)err;
    here->quorum_changed = changed;
    here->quorum_aux = aux;
    later(here, MESSAGE_MS, tell_quorum, NULL);
    *quorate = is_quorate(here) || is_away(here);
    *fd = QUORUM_FD;
    return OVNHA_OK;
}

static enum ovnha_result quorum_dispatch(const struct ovnha_provider *p,
                                         struct ovnha_err *err)
{
    (void)p;
    (void)err;
    return OVNHA_OK;
}

static enum ovnha_result ring_track(const struct ovnha_provider *p, int *fd,
                                    struct ovnha_err *err)
{
    (void)p;
    (void)err;
    *fd = RING_FD;
    return OVNHA_OK;
}

static void ring_untrack(const struct ovnha_provider *p)
{
    (void)p;
}

static bool ring_dispatch(const struct ovnha_provider *p, bool *reloaded)
{
    (void)p;
    *reloaded = false;
    return true;
}

static bool ring_lacks_quorum(const struct ovnha_provider *p)
{
    (void)p;
    return here->has_unsettled_ring && !is_quorate(here);
}

static uint64_t witness_session(const struct ovnha_provider *p, uint16_t port)
{
    (void)p;
    (void)port;
    return witness_session_of(here);
}

static bool witness_is_awaited(const struct ovnha_provider *)
{
    return here->has_unsettled_ring;
}

static bool witness_has_voted(const struct ovnha_provider *p)
{
    (void)p;
    return witness_session_of(here) && is_quorate(here);
}

/*
 * The CIB: each host has a copy, and the one that was changed more often wins.
 */

/* Pacemaker keeps only one of two different CIBs, even if their epochs are equal. */
static bool gives_way(const struct host *host, const struct host *from)
{
    if (host->epoch != from->epoch) {
        return host->epoch < from->epoch;
    }
    return lineage_of_state(&host->shared) != lineage_of_state(&from->shared);
}

static void share(const struct host *from)
{
    for (size_t i = 0; i < n_hosts && !from->lacks_pacemaker; i++) {
        if (hosts[i].lacks_pacemaker) {
            continue;
        }
        if (is_reached(from, &hosts[i]) && gives_way(&hosts[i], from)) {
            hosts[i].shared = from->shared;
            hosts[i].before = from->before;
            hosts[i].is_set_back = from->is_set_back;
            hosts[i].epoch = from->epoch;
        }
    }
}

#define SPELL_MS     20000
#define LOST_ANSWERS 5 /* one in so many, to what was done all the same */

/* Nothing is answered for a spell, then some of it is, and so on: it may fall silent
 * between any two questions. */
static bool is_unanswered(void)
{
    if (here->has_hung_cib) {
        return true;
    }
    return here->has_silent_cib && (ovnha_now() / SPELL_MS % 2 || any_of(2));
}

static enum ovnha_result read_record(const struct ovnha_provider *p,
                                     struct ovnha_repl_state *full, struct ovnha_err *err)
{
    (void)p;
    if (is_unanswered()) {
        return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "the CIB does not answer");
    }
    *full = here->shared;
    return OVNHA_OK;
}

static struct ovnha_repl_state foreign;

/* A newer record names a promise that its maker and others have given.  Without quorum
 * others may have gone on, and their records are the newer ones. */
static void assert_may_replace(const struct ovnha_repl_state *fresh)
{
    if (lineage_of_state(&here->shared) != lineage_of(here)) {
        return; /* numbers order states only within a history */
    }
    if (ovnha_repl_exists(&here->shared) && !ovnha_repl_same(&here->shared, &foreign) &&
        ovnha_repl_compare(fresh, &here->shared) <= 0) {
        fail_msg("%s replaces a newer record in the CIB", here->name);
    }
}

void assert_may_swap(const struct ovnha_repl_state *fresh)
{
    assert_is_on_disk(fresh);
    if (!is_quorate(here) && !is_away(here) && ovnha_now() > regrouped_at + MESSAGE_MS) {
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

void push_foreign_cib(struct host *host, const struct ovnha_repl_state *record)
{
    foreign = *record;
    put_in_cib(host, record, false);
}

static enum ovnha_result swap_record(const struct ovnha_provider *p,
                                     const struct ovnha_repl_state *old,
                                     const struct ovnha_repl_state *fresh,
                                     struct ovnha_err *err)
{
    const bool is_as_known = ovnha_repl_exists(old) ? ovnha_repl_same(old, &here->shared)
                                                    : !ovnha_repl_exists(&here->shared);

    (void)p;
    if (here->lacks_pacemaker) {
        return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "cannot reach the CIB");
    }
    if (here->is_mute || !is_as_known) {
        return ovnha_fail(err, OVNHA_ERR_CONFLICT, "the CIB has another record");
    }
    if (!here->view.owes_swap) {
        assert_may_swap(fresh); /* a slow one was checked when it was sent */
    }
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

static enum ovnha_result is_managed(const struct ovnha_provider *p, const char *node,
                                    bool *managed, struct ovnha_err *err)
{
    (void)p;
    (void)err;
    *managed = !is_in_maintenance;
    for (size_t i = 0; i < n_hosts; i++) {
        *managed &= !hosts[i].is_in_maintenance || strcmp(hosts[i].name, node) != 0;
    }
    return OVNHA_OK;
}

static enum ovnha_result take_snapshot(const struct ovnha_provider *p,
                                       struct ovnha_err *err)
{
    (void)p;
    here->view.n_reads++;
    return here->view.fails || here->lacks_pacemaker
               ? ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "cannot reach the CIB")
               : OVNHA_OK;
}

static json_t *get_bans(const struct ovnha_provider *p)
{
    json_t *bans = json_object();

    (void)p;
    for (size_t i = 0; i < n_hosts; i++) {
        if (hosts[i].managed.is_banned) {
            json_object_set_new(bans, hosts[i].name, json_string("ban"));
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

static enum ovnha_result get_node(const struct ovnha_provider *p, const char *node,
                                  struct ovnha_node_status *status, struct ovnha_err *err)
{
    (void)p;
    (void)err;
    *status = read_node_status(find_host(node));
    return OVNHA_OK;
}

static json_t *get_fencings(const struct ovnha_provider *p, struct ovnha_err *err)
{
    (void)p;
    if (here->lacks_pacemaker) {
        (void)ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "cannot reach the fencer");
        return NULL;
    }
    return read_fencing_history();
}

/* Only a child does, and none is started here. */
static enum ovnha_result get_placement(const struct ovnha_provider *p, bool live,
                                       struct ovnha_placement *placement,
                                       struct ovnha_err *err)
{
    (void)p;
    (void)live;
    (void)placement;
    return ovnha_fail(err, OVNHA_ERR_SYSTEM, "the scheduler is not simulated");
}

static enum ovnha_result forecast_move(const struct ovnha_provider *p, const char *target,
                                       struct ovnha_forecast *forecast,
                                       struct ovnha_err *err)
{
    const struct host *next = forecast_promotion(here, find_host(target));

    (void)p;
    (void)err;
    *forecast = (struct ovnha_forecast){.promoted = ""};
    ovnha_text_copy(forecast->promoted, sizeof forecast->promoted,
                    next ? next->name : "");
    if (clients.is_address_unmanaged && address_holder() != next) {
        ovnha_text_copy(forecast->stranded, sizeof forecast->stranded,
                        "the virtual IP is unmanaged");
    }
    return OVNHA_OK;
}

static uint64_t saved_version(const struct ovnha_provider *p)
{
    uint64_t version = here->epoch + 1;

    (void)p;
    if (here->lacks_pacemaker) {
        return here->frozen_version;
    }
    for (size_t i = 0; i < n_hosts; i++) {
        version = 2 * version + hosts[i].managed.is_banned;
        version =
            2 * version + (hosts[i].is_in_maintenance && !hosts[i].has_maintenance_rule);
    }
    return 2 * version + is_in_maintenance;
}

const char *former_active;

/* What holds the address has not reached the CIB's file. */
const char *address_owner;

static enum ovnha_result get_property(const struct ovnha_provider *p, const char *name,
                                      char *value, size_t size, struct ovnha_err *err)
{
    const bool is_held = clients.is_address_unmanaged;

    (void)err;
    ovnha_text_copy(value, size, strcmp(name, "OVN_REPL_INFO") == 0 ? former_active : "");
    if (strcmp(name, OVNHA_CIB_SCORE) == 0 && here->world.score) {
        snprintf(value, size, "%d", here->world.score);
    }
    if (strcmp(name, OVNHA_CIB_PROMOTED_MAX) == 0) {
        snprintf(value, size, "%d", promoted_max);
    }
    if (strcmp(name, OVNHA_CIB_ADDRESS) == 0 && address_owner[0]) {
        const bool is_unmanaged = is_held || is_in_maintenance || here->is_in_maintenance;

        ovnha_text_copy(value, size, is_unmanaged ? "unmanaged" : address_owner);
    }
    if (strcmp(name, OVNHA_CIB_REQUIRES) == 0 && requires_quorum) {
        ovnha_text_copy(value, size, "quorum");
    }
    if (strcmp(name, OVNHA_CIB_VERSION) == 0 && clients.held_by != BY_DATE) {
        snprintf(value, size, "%d.%llu %lld",
                 is_held && clients.held_by == BY_CONFIGURATION,
                 (unsigned long long)saved_version(p),
                 clients.is_status_busy ? (long long)ovnha_now() : is_held);
    }
    return OVNHA_OK;
}

static bool saved_is_unmanaged(const struct ovnha_provider *p, const char *node)
{
    bool managed;

    if (here->lacks_pacemaker) {
        return here->is_frozen_unmanaged;
    }
    return is_managed(p, node, &managed, NULL) == OVNHA_OK && !managed;
}

void freeze_saved_cib(struct host *host)
{
    struct host *const before = here;

    here = host;
    host->frozen_version = saved_version(NULL);
    host->is_frozen_unmanaged = saved_is_unmanaged(NULL, host->name);
    host->are_all_frozen_unmanaged = is_in_maintenance;
    here = before;
}

void report_quorum(void)
{
    regrouped_at = ovnha_now();
    for (size_t i = 0; i < n_hosts; i++) {
        if (hosts[i].helper) {
            later(&hosts[i], MESSAGE_MS, tell_quorum, NULL);
        }
    }
}

void regroup(void)
{
    update_witness();
    for (size_t i = 0; i < n_hosts; i++) {
        uint32_t members[HOSTS_MAX];

        share(&hosts[i]);
        hosts[i].ring++;
        hosts[i].has_met_all |= list_members(&hosts[i], members) == count_configured();
        hosts[i].has_forced_quorum &= list_members(&hosts[i], members) == 1;
    }
    update_bookkeeping();
    regroup_helpers();
    report_quorum();
}

/*
 * The nodes, and scores.
 */

/* Operations read the nodes without the daemon, too (agent/host). */
MOCK(enum ovnha_result, ovnha_nodes_read, const struct ovnha_context *context,
     struct ovnha_cluster_nodes *nodes, struct ovnha_err *err)
{
    (void)context;
    (void)err;
    memset(nodes, 0, sizeof *nodes);
    nodes->quorum.has_device = has_witness;
    for (size_t i = 0; i < n_hosts; i++) {
        if (hosts[i].is_removed) {
            continue;
        }
        struct ovnha_cluster_node *node = &nodes->node[nodes->n++];

        node->id = hosts[i].id;
        node->n_links = 1;
        ovnha_text_copy(node->name, sizeof node->name, hosts[i].name);
        ovnha_text_copy(node->link[0].addr, OVNHA_ADDR_SIZE, hosts[i].addr);
    }
    return OVNHA_OK;
}

MOCK(enum ovnha_result, ovnha_nodes_run_lookup, const struct ovnha_context *context,
     int ms, struct ovnha_err *err)
{
    (void)context;
    (void)ms;
    (void)err;
    return OVNHA_OK;
}

static enum ovnha_result look_up_nodes(const struct ovnha_provider *p, int ms,
                                       struct ovnha_err *err)
{
    return ovnha_nodes_run_lookup(p->context, ms, err);
}

static void refresh_nodes(const struct ovnha_provider *p)
{
    (void)p;
}

#define PUBLISH_MS 10

/* Each attribute has Pacemaker begin its transition anew, and clients wait for that. */
static bool is_moving(const struct host *host)
{
    const char *action = host->managed.calling;

    return action && host->managed.request &&
           (strcmp(action, "promote") == 0 || strcmp(action, "demote") == 0);
}

/* Children that write attributes, and ask for certificates: they have ended before
 * anybody looks. */
static void end_child(void *aux)
{
    make_readable(here, (int)(intptr_t)aux);
}

MOCK(enum ovnha_result, ovnha_child_start, struct ovnha_child *child, const char *name,
     void (*work)(int fd, void *aux), void *aux, struct ovnha_err *err)
{
    const bool is_attribute = strcmp(name, "ovnha-attribute") == 0;
    const bool is_score = strcmp(name, "ovnha-publish") == 0;
    const bool is_watched =
        is_score || strcmp(name, "ovnha-readiness") == 0 ||
        strcmp(name, "ovnha-schemas") == 0 || strcmp(name, "ovnha-holder") == 0 ||
        strcmp(name, "ovnha-fencings") == 0 || strcmp(name, "ovnha-nodes") == 0 ||
        strcmp(name, "ovnha-forecast") == 0;
    int fds[2];

    if (is_attribute && is_moving(here)) {
        fail_msg("%s writes an attribute in the midst of a move", here->name);
    }
    *child = OVNHA_CHILD_NONE;
    if (!is_attribute && !is_watched && strcmp(name, "ovnha-certificate") != 0 &&
        strcmp(name, "ovnha-client") != 0 && strcmp(name, "ovnha-reached") != 0 &&
        strcmp(name, "ovnha-history") != 0 && strcmp(name, "ovnha-rows") != 0) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "there is no %s here", name);
    }
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, fds) != 0) {
        abort();
    }
    const unsigned before = n_unanswered_probes;

    probe_held_ms = 0;
    work(fds[1], aux);
    const int ms =
        is_score ? PUBLISH_MS
                 : probe_held_ms + (n_unanswered_probes > before ? PROBE_TIMEOUT_MS : 1);

    n_unanswered_probes = before;
    alarm(0); /* the time limit of a task */
    close(fds[1]);
    child->fd =
        fcntl(fds[0], F_DUPFD_CLOEXEC, QUORUM_FD + 2); /* above the simulated ones */
    close(fds[0]);
    if (is_watched) {
        later(here, ms + (strcmp(name, "ovnha-forecast") == 0 ? clients.forecast_ms : 0),
              end_child, (void *)(intptr_t)child->fd);
    }
    return OVNHA_OK;
}

static void publish(void *aux)
{
    here->world.score = (int)(intptr_t)aux;
}

/* Like attrd before Pacemaker 3.0.2, it ignores the value that it has. */
static enum ovnha_result set_score(const struct ovnha_context *context, int score,
                                   ovnha_msec deadline, struct ovnha_err *err)
{
    (void)context;
    (void)deadline;
    if (here->lacks_pacemaker) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED, "Pacemaker is stopped");
    }
    if (score != here->dropped_score) {
        here->dropped_score = 0;
        later(here, PUBLISH_MS, publish, (void *)(intptr_t)score);
    }
    if (here->n_scores_to_refuse > 0) {
        here->n_scores_to_refuse--;
        return ovnha_fail(err, OVNHA_ERR_REFUSED, "Pacemaker is stopped");
    }
    return OVNHA_OK;
}

static enum ovnha_result restore_attributes(ovnha_msec deadline, struct ovnha_err *err)
{
    (void)deadline;
    (void)err;
    if (here->dropped_score) {
        later(here, PUBLISH_MS, publish, (void *)(intptr_t)here->dropped_score);
    }
    here->dropped_score = 0;
    return OVNHA_OK;
}

static enum ovnha_result set_attribute(const struct ovnha_context *context,
                                       const char *name, const char *value,
                                       ovnha_msec deadline, struct ovnha_err *err)
{
    (void)context;
    (void)deadline;
    (void)err;
    store_attribute(here, name, value);
    return OVNHA_OK;
}

/* All state is in `here`. */
static bool open_provider(struct ovnha_provider *p)
{
    (void)p;
    return true;
}

static void close_provider(struct ovnha_provider *p)
{
    (void)p;
}

const struct ovnha_provider_class simulated_provider = {
    .open = open_provider,
    .close = close_provider,

    .group_join = group_join,
    .group_leave = group_leave,
    .group_dispatch = group_dispatch,
    .group_send = group_send,
    .group_try_send = group_try_send,

    .quorum_track = quorum_track,
    .quorum_dispatch = quorum_dispatch,
    .ring_track = ring_track,
    .ring_untrack = ring_untrack,
    .ring_dispatch = ring_dispatch,
    .ring_lacks_quorum = ring_lacks_quorum,
    .witness_session = witness_session,
    .witness_is_awaited = witness_is_awaited,
    .witness_has_voted = witness_has_voted,
    .read_nodes = ovnha_nodes_read,
    .look_up_nodes = look_up_nodes,
    .refresh_nodes = refresh_nodes,

    .read_record = read_record,
    .swap_record = swap_record,
    .take_snapshot = take_snapshot,
    .get_property = get_property,
    .is_managed = is_managed,
    .get_bans = get_bans,
    .get_node = get_node,
    .get_fencings = get_fencings,
    .saved_version = saved_version,
    .saved_is_unmanaged = saved_is_unmanaged,
    .get_placement = get_placement,
    .forecast_move = forecast_move,

    .set_attribute = set_attribute,
    .set_score = set_score,
    .restore_attributes = restore_attributes,
};
