/* SPDX-License-Identifier: Apache-2.0 */
/* Checks of the clone: what it needs to have one active. */
#include "doctor.h"

#include <string.h>

/* For an option that applies to all instances, Pacemaker uses the clone's value, not the
 * primitive's. */
static const char *get_option(const struct ovnha_doctor_facts *facts, const char *name)
{
    const struct ovnha_cli_resource *db = facts->cluster->db;
    const char *of_clone = ovnha_cli_pairs_get(&db->top_meta, name);

    return of_clone ? of_clone : ovnha_cli_meta(db, name);
}

void ovnha_check_promotable(const struct ovnha_doctor_facts *facts,
                            struct ovnha_findings *findings)
{
    const struct ovnha_cli_resource *db = facts->cluster->db;

    if (ovnha_is(db->top_kind, "master") || ovnha_is(db->top_kind, "bundle") ||
        ovnha_cli_is_true(get_option(facts, "promotable"))) {
        return;
    }
    ovnha_say(findings, OVNHA_CRITICAL,
              "%s is not a promotable clone: no node becomes active, so clients cannot "
              "write",
              db->id);
    if (ovnha_is(db->top_kind, "clone")) {
        ovnha_by_meta(findings, facts, "promotable", "true");
    } else {
        ovnha_by_pcs(
            findings,
            "pcs resource promotable %s && pcs resource meta %s-clone notify=true",
            db->id, db->id);
        ovnha_by_crm(findings,
                     "crm configure clone %s-clone %s meta promotable=true notify=true",
                     db->id, db->id);
    }
}

void ovnha_check_notify(const struct ovnha_doctor_facts *facts,
                        struct ovnha_findings *findings)
{
    if (ovnha_cli_is_true(get_option(facts, "notify"))) {
        return;
    }
    ovnha_say(findings, OVNHA_WARNING,
              "notify is not enabled on the clone: after a promotion, replicas find the "
              "new active node later, and unguarded ones only at their next monitor "
              "operation");
    ovnha_by_meta(findings, facts, "notify", "true");
}

static void expect_number(const struct ovnha_doctor_facts *facts, const char *name,
                          const char *older, const char *why,
                          struct ovnha_findings *findings)
{
    const char *set = get_option(facts, name) ? name : older;
    const char *value = set ? get_option(facts, set) : NULL;

    if (value && ovnha_cli_score(value) != 1) {
        ovnha_say(findings, OVNHA_CRITICAL, "%s is %s: %s", set, value, why);
        ovnha_by_meta(findings, facts, set, "1");
    }
}

void ovnha_check_instances(const struct ovnha_doctor_facts *facts,
                           struct ovnha_findings *findings)
{
    expect_number(facts, "promoted-max", "master-max",
                  "the number of promoted instances "
                  "must be 1, because only one node "
                  "may accept writes",
                  findings);
    expect_number(facts, "clone-node-max", NULL,
                  "the number of instances per node must be 1, because instances on one "
                  "node would share sockets and files",
                  findings);
    if (ovnha_cli_is_true(get_option(facts, "globally-unique"))) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "globally-unique is true: Pacemaker treats the instances as distinct, "
                  "and can start two of them on one node");
        ovnha_by_meta(findings, facts, "globally-unique", "false");
    }
}
