/* SPDX-License-Identifier: Apache-2.0 */
/* Pacemaker's records of each node: its entry, its last result, and its fencings. */
#include "bookkeeping.h"

#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

#include "witness.h"

/* When two copies meet, the higher version wins. */
struct node_state {
    unsigned version;
    enum ovnha_node_entry entry;
    struct operation_result result;
};

struct fencings {
    unsigned version;
    uint32_t id; /* 0: none */
    bool is_confirmed;
    char target[OVNHA_NODE_SIZE];
};

static struct books {
    struct node_state state[HOSTS_MAX];
    struct fencings fencings[HOSTS_MAX];
} books[HOSTS_MAX];

/* The source of all versions and IDs. */
static unsigned counter;

bool has_watchdogs;

bool runs_pacemaker(const struct host *host)
{
    return host->is_on && !host->is_outside && !host->lacks_pacemaker && !is_away(host);
}

static struct node_state *state_of(const struct host *at, const struct host *node)
{
    return &books[at - hosts].state[node - hosts];
}

/*
 * Sharing.
 */

static void merge(struct books *into, const struct books *from)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (into->state[i].version < from->state[i].version) {
            into->state[i] = from->state[i];
        }
        if (into->fencings[i].version < from->fencings[i].version) {
            into->fencings[i] = from->fencings[i];
        }
    }
}

static void share_from(const struct host *from)
{
    if (!runs_pacemaker(from)) {
        return;
    }
    for (size_t i = 0; i < n_hosts; i++) {
        if (runs_pacemaker(&hosts[i]) && is_reached(from, &hosts[i])) {
            merge(&books[i], &books[from - hosts]);
        }
    }
}

static void write_state(const struct host *at, const struct host *node,
                        enum ovnha_node_entry entry, struct operation_result result)
{
    *state_of(at, node) = (struct node_state){++counter, entry, result};
    share_from(at);
}

/*
 * Events.
 */

/* A node that joins replaces its entry with what its own executor remembers. */
static void report_own_state(const struct host *host)
{
    const struct node_state *state = state_of(host, host);
    const struct operation_result *result = &host->managed.last_result;

    if (state->entry != OVNHA_NODE_EXPECTED || state->result.id != result->id) {
        write_state(host, host, OVNHA_NODE_EXPECTED, *result);
    }
}

void record_result(struct host *host, bool shows_stopped)
{
    host->managed.last_result = (struct operation_result){++counter, shows_stopped};
    if (runs_pacemaker(host)) {
        report_own_state(host);
    }
}

void record_shutdown(const struct host *host)
{
    if (runs_pacemaker(host)) {
        write_state(host, host, OVNHA_NODE_SHUT_DOWN, host->managed.last_result);
    }
}

static bool can_fence(const struct host *host)
{
    return runs_pacemaker(host) && is_quorate(host);
}

static void write_fencing(const struct host *at, const struct host *target,
                          bool is_confirmed)
{
    struct fencings *fencings = &books[at - hosts].fencings[target - hosts];

    fencings->id = fencings->version = ++counter;
    fencings->is_confirmed = is_confirmed;
    ovnha_text_copy(fencings->target, sizeof fencings->target, target->name);
    write_state(at, target, OVNHA_NODE_RESET, (struct operation_result){0});
}

static void record_success(const struct host *target, bool is_confirmed)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (&hosts[i] != target && can_fence(&hosts[i])) {
            write_fencing(&hosts[i], target, is_confirmed);
            return;
        }
    }
}

void record_fencing(const struct host *target)
{
    record_success(target, false);
}

void record_confirmation(const struct host *target)
{
    record_success(target, true);
}

bool is_expected_by(const struct host *at, const struct host *target)
{
    const enum ovnha_node_entry entry = state_of(at, target)->entry;

    return entry == OVNHA_NODE_EXPECTED || entry == OVNHA_NODE_UNSEEN;
}

/* Pacemaker fences an absent node that it expects or has never seen.  Unless a scenario
 * sets `awaits_fencing`, that takes no time for a host that has no power. */
static bool is_fenced_at_once(const struct host *at, const struct host *target)
{
    if (!has_fencing || has_witness || is_in_maintenance) {
        return false;
    }
    if (target->is_on || target->awaits_fencing || target->is_removed) {
        return false;
    }
    return is_expected_by(at, target);
}

void update_bookkeeping(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        share_from(&hosts[i]);
    }
    for (size_t i = 0; i < n_hosts; i++) {
        if (runs_pacemaker(&hosts[i])) {
            report_own_state(&hosts[i]);
        }
    }
    for (size_t i = 0; i < n_hosts; i++) {
        for (size_t j = 0; j < n_hosts && can_fence(&hosts[i]); j++) {
            if (is_fenced_at_once(&hosts[i], &hosts[j])) {
                write_fencing(&hosts[i], &hosts[j], false);
            }
        }
    }
}

/*
 * Commands.
 */

void erase_results(const struct host *at, const struct host *node)
{
    write_state(at, node, state_of(at, node)->entry, (struct operation_result){0});
}

void erase_node_entry(const struct host *at, const struct host *node)
{
    write_state(at, node, OVNHA_NODE_UNSEEN, (struct operation_result){0});
}

void erase_fencing_history(const struct host *at)
{
    for (size_t i = 0; i < n_hosts; i++) {
        books[at - hosts].fencings[i] = (struct fencings){.version = ++counter};
    }
    share_from(at);
}

void drop_bookkeeping(const struct host *host)
{
    memset(&books[host - hosts], 0, sizeof books[0]);
}

/*
 * Reading.
 */

struct ovnha_node_status read_node_status(const struct host *node)
{
    struct ovnha_node_status status = {.entry = OVNHA_NODE_UNSEEN,
                                       .is_offline = true,
                                       .lacks_fencing = !has_fencing,
                                       .has_watchdog = has_watchdogs || has_witness};

    if (!node) {
        return status;
    }
    const struct node_state *state = state_of(here, node);

    status.entry = state->entry;
    status.is_offline = !is_reached(here, node);
    if (state->result.shows_stopped) {
        status.stop = state->result.id;
    } else {
        status.is_started = state->result.id != 0;
    }
    return status;
}

json_t *read_fencing_history(void)
{
    json_t *history = json_object();

    for (size_t i = 0; i < n_hosts; i++) {
        const struct fencings *fencings = &books[here - hosts].fencings[i];

        if (fencings->id) {
            json_object_set_new(history, fencings->target, json_integer(fencings->id));
        }
        if (fencings->is_confirmed) {
            char key[OVNHA_NODE_SIZE + sizeof OVNHA_CONFIRMED_SUFFIX];

            snprintf(key, sizeof key, "%s" OVNHA_CONFIRMED_SUFFIX, fencings->target);
            json_object_set_new(history, key, json_true());
        }
    }
    return history;
}
