/* SPDX-License-Identifier: Apache-2.0 */
/* Checks of the clone: what it needs to have one active. */
#include "doctor.h"

#include <string.h>

/* Of all instances together: Pacemaker goes by the clone, whatever the primitive says. */
static const char *get_option(const struct ovnha_doctor_facts *facts, const char *name)
{
    const struct ovnha_cli_resource *db = facts->cluster->db;
    const char *of_clone = ovnha_cli_pairs_get(&db->top_meta, name);

    return of_clone ? of_clone : ovnha_cli_pairs_get(&db->meta, name);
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
              "%s is not promotable: no copy is ever made active, and nobody can write",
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
              "notify is off: replicas learn of a promotion from their next monitor "
              "only, and a move does not know the next active beforehand");
    ovnha_by_meta(findings, facts, "notify", "true");
}

static void expect_number(const struct ovnha_doctor_facts *facts, const char *name,
                          const char *older, const char *why,
                          struct ovnha_findings *findings)
{
    const char *set = get_option(facts, name) ? name : older;
    const char *value = set ? get_option(facts, set) : NULL;

    if (value && strcmp(value, "1") != 0) {
        ovnha_say(findings, OVNHA_CRITICAL, "%s is %s: %s", set, value, why);
        ovnha_by_meta(findings, facts, set, "1");
    }
}

void ovnha_check_instances(const struct ovnha_doctor_facts *facts,
                           struct ovnha_findings *findings)
{
    expect_number(facts, "promoted-max", "master-max", "two copies would take writes",
                  findings);
    expect_number(facts, "clone-node-max", NULL,
                  "two instances on a node would share its sockets and files", findings);
    if (ovnha_cli_is_true(get_option(facts, "globally-unique"))) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "globally-unique is true: instances on different nodes are not alike "
                  "for Pacemaker, and it may start two of them on one");
        ovnha_by_meta(findings, facts, "globally-unique", "false");
    }
}
