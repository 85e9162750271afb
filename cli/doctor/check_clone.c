/* SPDX-License-Identifier: Apache-2.0 */
/* Checks of the clone: what it needs to have one active. */
#include "doctor.h"

#include "cli/view/bundle.h"

/* Pacemaker takes a clone's options from the clone and from rsc_defaults, never from the
 * primitive or group in it. */
static const char *get_option(const struct ovnha_doctor_facts *facts, const char *name)
{
    return ovnha_cli_pairs_get(&facts->cluster->db->top_all_meta, name);
}

void ovnha_check_promotable(const struct ovnha_doctor_facts *facts,
                            struct ovnha_findings *findings)
{
    const struct ovnha_cli_resource *db = facts->cluster->db;

    if (ovnha_is(db->top_kind, "master") || ovnha_is(db->top_kind, "bundle") ||
        (ovnha_is(db->top_kind, "clone") &&
         ovnha_cli_is_true(get_option(facts, "promotable")))) {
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
    const struct ovnha_cli_resource *db = facts->cluster->db;
    const bool on_primitive = ovnha_cli_is_true(ovnha_cli_meta(db, "notify"));
    /* Only a bundle takes this option from its primitive too. */
    const bool is_on = ovnha_cli_is_true(get_option(facts, "notify")) ||
                       (on_primitive && ovnha_is(db->top_kind, "bundle"));
    const bool follows_quorum = ovnha_doctor_follows_quorum(facts);

    if (is_on && follows_quorum) {
        ovnha_say(findings, OVNHA_WARNING,
                  "notify is enabled on the clone, so Pacemaker waits for fencing before "
                  "a promotion, despite requires=quorum");
        ovnha_by_meta(findings, facts, "notify", "false");
        return;
    }
    const bool suits_quorum = follows_quorum || ovnha_doctor_could_follow_quorum(facts);

    if (is_on || (suits_quorum && ovnha_cli_is_guarded(facts->cluster))) {
        return;
    }
    ovnha_say(
        findings, OVNHA_WARNING,
        "notify is not enabled on the clone%s: after a promotion, replicas find the "
        "new active node later, and unguarded ones only at their next monitor "
        "operation",
        on_primitive ? ", and has no effect on the primitive" : "");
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
    const struct ovnha_cli_resource *db = facts->cluster->db;
    const char *unique = "globally-unique";
    /* A bundle derives these options from its container's settings. */
    const bool is_clone = !ovnha_is(db->top_kind, "bundle");
    const bool is_unique = is_clone && ovnha_cli_is_true(get_option(facts, unique));

    if (is_clone) {
        expect_number(facts, "promoted-max", "master-max",
                      "the number of promoted instances must be 1, because only one node "
                      "may accept writes",
                      findings);
        expect_number(
            facts, "clone-node-max", NULL,
            "the number of instances per node must be 1, because instances on one "
            "node would share sockets and files",
            findings);
    }
    /* Pacemaker reads this option for the clone, and again for each instance. */
    if (is_unique || ovnha_cli_is_true(ovnha_cli_pairs_get(&db->meta, unique))) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "globally-unique is true: Pacemaker treats the instances as distinct, "
                  "and can start two of them on one node");
        (is_unique ? ovnha_by_meta : ovnha_by_instance_meta)(findings, facts, unique,
                                                             "false");
    }
}
