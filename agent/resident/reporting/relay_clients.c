/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the relays' clients reconnect when their address has moved or their relay is
 * behind. */
#include "private.h"

#include <stdlib.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/host/listeners/client_wake.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/reachability.h"

/* About as many as a relay that shares its CPU can resume in one step. */
#define WOKEN_RESUMING 20

/* Clients may have other remotes to try, so they do not wait longer for a relay. */
#define WAIT_MS 15000

/* Relays catch up at different times after a role change. */
#define BEHIND_MS 2000

/* The clients that another node had at one address.  The entry outlasts that node, and
 * further moves of the address before anyone has woken them. */
struct relay_address {
    struct relay_address *next;
    uint32_t nodeid;
    char address[OVNHA_ADDR_SIZE];
    ovnha_msec here_since;
    int step;
    size_t at_once, n;
    struct ovnha_client client[];
};

static void remove_entry(struct relay_address **link)
{
    struct relay_address *entry = *link;

    *link = entry->next;
    free(entry);
}

void ovnha_relay_clients_hear(struct resident *r, uint32_t nodeid, const char *address,
                              json_t *list)
{
    struct relay_address **link = &r->reporting->relay_clients.heard;
    const size_t n = json_array_size(list);

    while (*link &&
           ((*link)->nodeid != nodeid || strcmp((*link)->address, address) != 0)) {
        link = &(*link)->next;
    }
    if (*link && (*link)->here_since && nodeid != FORMER_ACTIVE) {
        return; /* that node is only losing sessions which have yet to be woken */
    }
    if (*link) {
        remove_entry(link);
    }
    struct relay_address *entry =
        n > 0 ? calloc(1, sizeof *entry + n * sizeof *entry->client) : NULL;

    if (entry) {
        entry->nodeid = nodeid;
        ovnha_text_copy(entry->address, sizeof entry->address, address);
        for (size_t i = 0; i < n; i++) {
            entry->n +=
                ovnha_client_from_json(json_array_get(list, i), &entry->client[entry->n]);
        }
        entry->next = *link;
        *link = entry;
    }
}

void ovnha_relay_clients_add_waiting(const struct resident *r, json_t *list)
{
    for (const struct relay_address *entry = r->reporting->relay_clients.heard; entry;
         entry = entry->next) {
        const size_t n = entry->nodeid == FORMER_ACTIVE ? entry->n : 0;

        for (size_t i = (size_t)entry->step * entry->at_once; i < n; i++) {
            json_array_append_new(list, ovnha_client_to_json(&entry->client[i]));
        }
    }
}

/* A relay drops new connections while it is behind, and a client then doubles its delay.
 * A client of the virtual IP returns to this node, and any other tries its next remote.
 */
static bool begin_waking(struct resident *r, struct relay_address *entry, bool is_overdue)
{
    const enum ovnha_tristate resumed =
        ovnha_feeders_relay_resumed(r, r->reporting->relay_clients.inactive_at);
    const bool is_admitted =
        entry->nodeid == FORMER_ACTIVE
            ? ovnha_resident_may_acknowledge(r) && resumed != OVNHA_NO
            : resumed == OVNHA_UNKNOWN ||
                  strcmp(ovnha_feeders_relay_state(r), "ready") == 0 ||
                  ovnha_reachability_peer_has_relay(r);

    if (!is_admitted && !is_overdue) {
        return false;
    }
    qb_log(LOG_NOTICE, "notifying %zu relay client%s that %s has moved", entry->n,
           entry->n == 1 ? "" : "s", entry->address);
    entry->at_once = resumed == OVNHA_UNKNOWN ? WOKEN_CROWDED : WOKEN_RESUMING;
    return true;
}

/* Returns false when the entry is done. */
static bool take_step(struct resident *r, struct relay_address *entry)
{
    const bool is_here = ovnha_client_address_is_here(entry->address);
    const bool is_overdue = ovnha_resident_lasts(&entry->here_since, is_here, WAIT_MS);

    if (!is_here || (!entry->step && !begin_waking(r, entry, is_overdue))) {
        entry->step = 0;
        return true;
    }
    return ovnha_client_wake_step(entry->address, entry->client, entry->n, entry->at_once,
                                  ++entry->step);
}

static void wake(void *aux)
{
    struct resident *r = aux;
    struct resident_relay_clients *self = &r->reporting->relay_clients;

    self->is_waking = false;
    for (struct relay_address **link = &self->heard; *link;) {
        if (take_step(r, *link)) {
            self->is_waking |= (*link)->here_since != 0;
            link = &(*link)->next;
        } else {
            remove_entry(link);
        }
    }
    if (self->is_waking) {
        ovnha_loop_timer_set(self->timer, WAKE_STEP_MS);
    }
}

enum ovnha_result ovnha_reporting_send_clients(struct resident *r, struct ovnha_err *err)
{
    const struct resident_reporting *self = r->reporting;

    return r->cluster->ops->group_send(self->clients.group,
                                       json_pack("{s:O*,s:O*}", "clients",
                                                 self->clients.told, "relay-clients",
                                                 self->relay_clients.told),
                                       err);
}

void ovnha_relay_clients_tell_again(struct resident *r)
{
    json_decref(r->reporting->relay_clients.told);
    r->reporting->relay_clients.told = NULL;
    r->reporting->relay_clients.listed_at = 0;
}

/* The kernel keeps listing the sessions at an address that has left, so a node that has
 * it before its daemon runs learns of them too. */
static void tell(struct resident *r)
{
    struct resident_relay_clients *self = &r->reporting->relay_clients;
    struct ovnha_group *group = r->reporting->clients.group;
    json_t *lists = ovnha_relay_sessions(&r->context->params);
    const bool is_same = json_equal(lists, self->told);

    json_decref(self->told);
    self->told = lists;
    self->listed_at = ovnha_now();
    /* A dispatch sends a message for which Corosync was too busy. */
    if (json_object_size(lists) > 0 &&
        (is_same ? r->cluster->ops->group_dispatch(group)
                 : ovnha_reporting_send_clients(r, NULL)) != OVNHA_OK) {
        ovnha_relay_clients_tell_again(r);
    }
}

/* A client of the node's own address may have no other remote. */
static size_t send_away(struct resident *r)
{
    const struct ovnha_cluster_node *node =
        ovnha_nodes_find(ovnha_membership_nodes(r), ovnha_instance_node(r));
    const char *address;
    json_t *list;
    size_t n = 0;

    json_object_foreach(r->reporting->relay_clients.told, address, list)
    {
        bool is_own = false;

        for (size_t i = 0; node && i < node->n_links; i++) {
            is_own |= strcmp(node->link[i].addr, address) == 0;
        }
        n += is_own ? 0 : ovnha_relay_end_sessions(&r->context->params, address);
    }
    return n;
}

/* A busy relay keeps its clients, which would only make the next one busy. */
static void send_away_if_behind(struct resident *r)
{
    const char *state = ovnha_feeders_relay_state(r);
    const bool is_behind =
        (strcmp(state, "stale") == 0 || strcmp(state, "cut-off") == 0) &&
        ovnha_reachability_peer_has_relay(r);

    if (ovnha_resident_lasts(&r->reporting->relay_clients.behind_since, is_behind,
                             BEHIND_MS)) {
        const size_t n = send_away(r);

        r->reporting->relay_clients.behind_since = 0;
        if (n > 0) {
            qb_log(LOG_NOTICE,
                   "the relay receives no changes: sent %zu client%s to another", n,
                   n == 1 ? "" : "s");
        }
    }
}

void ovnha_relay_clients_run(struct resident *r)
{
    struct resident_relay_clients *self = &r->reporting->relay_clients;
    const int interval = ovnha_resident_is_stirred(r) ? LIST_STIRRED_MS : LIST_MS;

    if (!r->reporting->clients.group) {
        return;
    }
    if (!ovnha_resident_is_recorded(r)) {
        self->inactive_at = ovnha_now();
    }
    if (self->heard && !self->is_waking &&
        (self->timer ||
         ovnha_loop_timer_open(r->loop, wake, r, &self->timer, NULL) == OVNHA_OK)) {
        wake(r);
    }
    send_away_if_behind(r);
    if (ovnha_deadline_passed(self->listed_at + interval, ovnha_now())) {
        tell(r);
    }
}

void ovnha_relay_clients_close(struct resident *r)
{
    struct resident_relay_clients *self = &r->reporting->relay_clients;

    while (self->heard) {
        remove_entry(&self->heard);
    }
    json_decref(self->told);
    ovnha_loop_timer_close(self->timer);
    *self = (struct resident_relay_clients){0};
}
