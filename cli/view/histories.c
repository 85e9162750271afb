/* SPDX-License-Identifier: Apache-2.0 */
/* Groups the nodes by their histories. */
#include "histories.h"

#include <string.h>

#include <ovnha/text.h>

#include "libovnha/base/json_member.h"
#include "libovnha/base/printable.h"
#include "overview.h"

/*
 * The daemons' reports.
 */

static void take_text(char *text, size_t size, const json_t *from, const char *key)
{
    ovnha_text_copy(text, size, ovnha_json_string_or_empty(from, key));
    ovnha_make_printable(text);
}

static int64_t take_count(const json_t *from, const char *key)
{
    const json_t *count = json_object_get(from, key);

    return json_is_integer(count) ? json_integer_value(count) : -1;
}

static int64_t take_time(const json_t *from, const char *key)
{
    const int64_t ms = take_count(from, key);

    return ms > 0 ? ms / 1000 : -1;
}

/* A relation that only a later version knows needs an administrator too. */
static enum ovnha_relation take_relation(const json_t *from, const char *key)
{
    const char *name = ovnha_json_string(from, key);

    if (!name) {
        return OVNHA_RELATION_SAME;
    }
    for (int i = OVNHA_RELATION_SAME; i <= OVNHA_RELATION_FOREIGN; i++) {
        if (strcmp(name, ovnha_relation_name((enum ovnha_relation)i)) == 0) {
            return (enum ovnha_relation)i;
        }
    }
    return OVNHA_RELATION_CONFLICT;
}

static void take_identity(struct ovnha_history_identity *identity, const json_t *from)
{
    take_text(identity->id, sizeof identity->id, from, "id");
    take_text(identity->origin, sizeof identity->origin, from, "origin");
    identity->chosen_at = take_time(from, "chosen-at");
}

void ovnha_take_history(struct ovnha_overview *o, struct ovnha_overview_node *node,
                        const json_t *history)
{
    struct ovnha_node_history *own = &node->history;
    struct ovnha_cib_history *cib = &o->histories.cib;
    const json_t *of_cib = json_object_get(history, "cib");

    take_identity(&own->identity, history);
    own->written_at = take_time(history, "written-at");
    own->n_switches = take_count(history, "switches");
    own->n_routers = take_count(history, "routers");
    own->is_in_sync = json_is_true(json_object_get(history, "in-sync"));
    own->was_active = json_is_true(json_object_get(history, "was-active"));
    for (size_t i = 0; i < o->n_nodes; i++) {
        own->relation[i] =
            take_relation(json_object_get(history, "peers"), o->node[i].name);
    }
    if (of_cib) {
        take_identity(&cib->identity, of_cib);
        take_text(cib->awaited, sizeof cib->awaited, of_cib, "awaited");
        cib->relation = take_relation(of_cib, "relation");
    }
}

const char *ovnha_find_held_node(const json_t *verdict, const char *const *nodes,
                                 size_t n)
{
    const json_t *held = json_object_get(verdict, "held");

    for (size_t i = 0; i < n; i++) {
        if (json_object_get(held, nodes[i])) {
            return nodes[i];
        }
    }
    return NULL;
}

/*
 * Groups.
 */

/* One of the two may not have heard the other yet. */
static enum ovnha_relation relate(const struct ovnha_overview *o, size_t a, size_t b)
{
    const enum ovnha_relation by_a = o->node[a].history.relation[b];
    const enum ovnha_relation by_b = o->node[b].history.relation[a];

    if (ovnha_relation_needs_choice(by_a)) {
        return by_a;
    }
    return ovnha_relation_needs_choice(by_b) ? by_b : OVNHA_RELATION_SAME;
}

/* A superseded node takes the chosen history by itself. */
static bool has_history(const struct ovnha_overview *o, size_t i)
{
    bool has_rival = false;

    for (size_t k = 0; k < o->n_nodes; k++) {
        if (o->node[k].history.relation[i] == OVNHA_RELATION_SUPERSEDED) {
            return false;
        }
        has_rival |= ovnha_relation_needs_choice(relate(o, i, k));
    }
    return has_rival || o->node[i].history.identity.id[0];
}

static size_t find_group(struct ovnha_overview *o, size_t i)
{
    for (size_t group = 1; group <= o->histories.n_groups; group++) {
        bool has_rival = false;

        for (size_t k = 0; k < i; k++) {
            has_rival |= o->node[k].history.group == group &&
                         ovnha_relation_needs_choice(relate(o, i, k));
        }
        if (!has_rival) {
            return group;
        }
    }
    return ++o->histories.n_groups;
}

/* The daemons give a score only to the nodes of a history that may continue. */
static bool is_about_to_serve(const struct ovnha_overview_node *node)
{
    const struct ovnha_cli_node *seen = node->seen;
    const bool is_barred = node->banned[0] || seen->standby;

    if (!seen->online) {
        return false;
    }
    if (ovnha_reason_has_remedy(node->reason_code)) {
        return false;
    }
    if (seen->role == OVNHA_CLI_PROMOTED) {
        return true;
    }
    return !is_barred && ovnha_cli_score(seen->score) > 0;
}

static size_t find_site(const struct ovnha_overview *o)
{
    size_t site = 0;

    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        if (!node->history.group) {
            continue;
        }
        if (node->serving) {
            return node->history.group;
        }
        if (is_about_to_serve(node)) {
            site = node->history.group;
        }
    }
    return site;
}

static enum ovnha_history_state find_state(const struct ovnha_histories *histories,
                                           size_t group)
{
    if (!histories->differ) {
        return OVNHA_HISTORY_OF_SITE;
    }
    if (group == 0 || group == histories->site) {
        return OVNHA_HISTORY_OF_SITE;
    }
    return histories->site ? OVNHA_HISTORY_HELD : OVNHA_HISTORY_UNDECIDED;
}

static bool is_foreign(const struct ovnha_overview *o, size_t node)
{
    const size_t site = o->histories.site;

    if (o->histories.n_groups == 1) {
        return o->histories.cib.relation == OVNHA_RELATION_FOREIGN;
    }
    for (size_t i = 0; i < o->n_nodes; i++) {
        const bool counts = !site || o->node[i].history.group == site;

        if (counts && relate(o, node, i) == OVNHA_RELATION_CONFLICT) {
            return false;
        }
    }
    return true;
}

void ovnha_group_histories(struct ovnha_overview *o)
{
    struct ovnha_histories *histories = &o->histories;

    histories->n_groups = 0;
    for (size_t i = 0; i < o->n_nodes; i++) {
        o->node[i].history.group = has_history(o, i) ? find_group(o, i) : 0;
    }
    histories->site = find_site(o);

    const bool cib_differs = histories->cib.identity.id[0] && !histories->site;

    histories->differ = histories->n_groups > 1 || cib_differs;
    for (size_t i = 0; i < o->n_nodes; i++) {
        struct ovnha_overview_node *node = &o->node[i];

        node->history.state = find_state(histories, node->history.group);
        if (node->history.state != OVNHA_HISTORY_OF_SITE) {
            node->history.is_foreign = is_foreign(o, i);
            node->in_sync = false;
        }
    }
}

bool ovnha_histories_are_undecided(const struct ovnha_overview *o)
{
    return o->histories.differ && !o->histories.site;
}

const char *ovnha_history_state_name(enum ovnha_history_state state)
{
    static const char *const names[] = {
        [OVNHA_HISTORY_OF_SITE] = "site",
        [OVNHA_HISTORY_HELD] = "held",
        [OVNHA_HISTORY_UNDECIDED] = "undecided",
    };

    return names[state];
}
