/* SPDX-License-Identifier: Apache-2.0 */
/* Finds problems of durable mode in the daemons' reports. */
#include "durability.h"

#include <string.h>

#include "judge.h"

/* A flush normally takes milliseconds. */
#define STALLED_MS 1500

bool ovnha_overview_is_durable(const struct ovnha_overview *o)
{
    bool is_reported = false;

    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];
        const bool must_report =
            node->heard == OVNHA_HEARD_ALL || ovnha_overview_is_active(o, node);

        if (must_report && !node->synchronous.durable) {
            return false;
        }
        is_reported |= must_report;
    }
    return o->synchronous_durable && is_reported;
}

static bool is_awaited(const struct ovnha_overview *o,
                       const struct ovnha_overview_node *node)
{
    for (size_t i = 0; i < o->n_confirming; i++) {
        if (strcmp(o->confirming[i], node->name) == 0) {
            return true;
        }
    }
    return node->serving;
}

static bool is_stuck(const struct ovnha_overview_db *db)
{
    const bool is_durable = db && db->flushes >= 0;

    return is_durable && (db->flush_stalled_ms >= STALLED_MS || db->unwritable);
}

static void find_disk(struct ovnha_findings *f, const struct ovnha_overview_node *node,
                      const struct ovnha_overview_db *held)
{
    ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_SYNCHRONOUS_WAITING, node->name,
                       "clients of %s have been waiting %lld s for the disk of %s",
                       held->name, (long long)held->gate.held_ms / 1000, node->name);
    f->finding[f->n - 1].db = held->name;
    ovnha_advise(f, "check the disk of %s with dmesg and iostat -x; %s", node->name,
                 OVNHA_SEE("Hung or slow disk"));
}

bool ovnha_find_awaited_disks(struct ovnha_findings *f, const struct ovnha_overview *o,
                              const struct ovnha_overview_node *active)
{
    bool has_found = false;

    for (size_t d = 0; d < active->n_dbs; d++) {
        const struct ovnha_overview_db *held = &active->db[d];

        if (held->gate.held_ms < STALLED_MS) {
            continue;
        }
        for (size_t i = 0; i < o->n_nodes; i++) {
            const struct ovnha_overview_node *node = &o->node[i];

            if (is_awaited(o, node) && is_stuck(ovnha_overview_db(node, held->name))) {
                find_disk(f, node, held);
                has_found = true;
            }
        }
    }
    return has_found;
}
