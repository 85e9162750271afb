/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the settings with which Pacemaker promotes before a lost node is fenced. */
#include "doctor.h"

#include <stdlib.h>

#include "agent/cib/config.h"
#include "cli/view/quorum_promotion.h"
#include "cli/view/vip.h"

#define TRANSITION_DELAY_MS     400
#define TRANSITION_DELAY_MAX_MS 1000

/* In percent of the CPUs.  Pacemaker throttles from twice that load. */
#define LOAD_THRESHOLD     10000
#define LOAD_THRESHOLD_MIN 1000

/* A CIB file has no status, but it lists the nodes. */
size_t ovnha_doctor_count_nodes(const struct ovnha_doctor_facts *facts)
{
    if (facts->host.n_nodes > 0) {
        return (size_t)facts->host.n_nodes;
    }
    return ovnha_cli_count_cluster_nodes(facts->cluster);
}

/* Without Corosync's settings, as for a file, only the other obstacles are found. */
static struct ovnha_quorum_site read_site(const struct ovnha_doctor_facts *facts)
{
    struct ovnha_quorum_site site = ovnha_cli_quorum_site(facts->cluster);

    if (facts->host.n_nodes > 0) {
        site.n_nodes = (size_t)facts->host.n_nodes;
    }
    if (facts->host.knows_quorum) {
        site.quorum = facts->host.quorum;
    }
    return site;
}

bool ovnha_doctor_follows_quorum(const struct ovnha_doctor_facts *facts)
{
    const struct ovnha_quorum_site site = read_site(facts);

    return ovnha_quorum_obstacle(&site) == OVNHA_FOLLOWS_QUORUM;
}

static bool has_witness_and_watchdog(const struct ovnha_doctor_facts *facts)
{
    const struct ovnha_quorum_site site = read_site(facts);

    return facts->host.knows_quorum && ovnha_quorum_has_witness(&site) &&
           ovnha_doctor_has_watchdog_fencing(facts);
}

bool ovnha_doctor_could_follow_quorum(const struct ovnha_doctor_facts *facts)
{
    return has_witness_and_watchdog(facts) && read_site(facts).is_synchronous;
}

static bool is_fencing_on(const struct ovnha_doctor_facts *facts)
{
    return ovnha_cli_cluster_fencing(facts->cluster) != OVNHA_CLI_FENCING_OFF;
}

/*
 * requires.
 */

static void reject(const struct ovnha_doctor_facts *facts,
                   enum ovnha_quorum_obstacle obstacle, struct ovnha_findings *f)
{
    const struct ovnha_cli_resource *db = facts->cluster->db;

    ovnha_say(f, OVNHA_CRITICAL,
              "requires=quorum lets Pacemaker recover %s before a lost node is fenced, "
              "which is not safe on this site: %s",
              db->id, ovnha_quorum_obstacle_text(obstacle));
    ovnha_advise(f,
                 "correct that (doc/tutorial.md), or configure the resource for a site "
                 "that waits for fencing (doc/without-witness.md)");
    ovnha_by(f, OVNHA_SET_META, db->id, "requires", "fencing");
}

void ovnha_check_witness(const struct ovnha_doctor_facts *facts, struct ovnha_findings *f)
{
    const struct ovnha_quorum_site site = read_site(facts);
    const enum ovnha_quorum_obstacle obstacle = ovnha_quorum_obstacle(&site);

    if (site.requires_quorum && obstacle != OVNHA_FOLLOWS_QUORUM) {
        reject(facts, obstacle, f);
    }
}

static void explain_other_size(const struct ovnha_doctor_facts *facts,
                               struct ovnha_findings *f)
{
    const struct ovnha_cli_resource *db = facts->cluster->db;

    ovnha_say(f, OVNHA_FINE,
              "requires=quorum is meant for two nodes and a quorum device: Pacemaker can "
              "recover %s while a lost node is not fenced, and still serves clients",
              db->id);
    ovnha_by(f, OVNHA_SET_META, db->id, "requires", "fencing");
}

static void explain_unknown_device(struct ovnha_findings *f)
{
    ovnha_say(f, OVNHA_FINE,
              "requires=quorum is safe only with a quorum device, which the CIB cannot "
              "show: the findings about fencing assume that there is none");
    ovnha_advise(f, "run ovnha doctor as root on a node, without --cib");
}

static void check_address(const struct ovnha_doctor_facts *facts, bool follows_quorum,
                          struct ovnha_findings *f)
{
    const struct ovnha_cli_resource *vip = ovnha_cli_vip(facts->cluster);

    if (!vip || ovnha_cli_requires_quorum(vip) == follows_quorum) {
        return;
    }
    if (follows_quorum) {
        ovnha_say(f, OVNHA_WARNING,
                  "%s lacks requires=quorum: after a failover, clients are not served "
                  "until the lost node is fenced",
                  vip->id);
        ovnha_by(f, OVNHA_SET_META, vip->id, "requires", "quorum");
    } else {
        ovnha_say(
            f, OVNHA_WARNING,
            "%s has requires=quorum, but the promotion waits for fencing: two nodes "
            "can have the virtual IP until then",
            vip->id);
        ovnha_by(f, OVNHA_SET_META, vip->id, "requires", "fencing");
    }
}

static void suggest_quorum(const struct ovnha_doctor_facts *facts,
                           struct ovnha_findings *f)
{
    const struct ovnha_cli_resource *db = facts->cluster->db;
    const struct ovnha_cli_resource *vip = ovnha_cli_vip(facts->cluster);

    ovnha_say(f, OVNHA_FINE,
              "%s lacks requires=quorum, so a failover waits for the watchdog, and a "
              "paused node that wakes alone may not notice that it is outdated",
              db->id);
    ovnha_by(f, OVNHA_SET_META, db->id, "requires", "quorum");
    if (vip) {
        ovnha_and_by(f, OVNHA_SET_META, vip->id, "requires", "quorum");
    }
}

static void suggest_synchronous(struct ovnha_findings *f)
{
    ovnha_say(f, OVNHA_FINE,
              "Northbound is not synchronous, so a failover must wait for the watchdog, "
              "and can lose writes");
    ovnha_advise(f, "see doc/synchronous.md, and then run ovnha doctor again");
}

/* Without fencing, Pacemaker's default is quorum. */
void ovnha_check_requires(const struct ovnha_doctor_facts *facts,
                          struct ovnha_findings *f)
{
    const struct ovnha_cli_resource *db = facts->cluster->db;
    const struct ovnha_quorum_site site = read_site(facts);
    const enum ovnha_quorum_obstacle obstacle = ovnha_quorum_obstacle(&site);
    const bool is_candidate = has_witness_and_watchdog(facts);

    if (obstacle == OVNHA_FOLLOWS_QUORUM && !facts->host.knows_quorum) {
        explain_unknown_device(f);
    }
    if (!is_fencing_on(facts)) {
        return;
    }
    if (ovnha_is(ovnha_cli_meta(db, "requires"), "nothing")) {
        ovnha_say(f, OVNHA_CRITICAL,
                  "requires=nothing lets Pacemaker run %s without quorum, and recover it "
                  "before a lost node is fenced",
                  db->id);
        ovnha_by(f, OVNHA_SET_META, db->id, "requires", "fencing");
    } else if (site.requires_quorum && site.n_nodes != 2) {
        explain_other_size(facts, f);
    } else if (site.requires_quorum && obstacle != OVNHA_FOLLOWS_QUORUM) {
        reject(facts, obstacle, f);
    } else if (is_candidate && obstacle == OVNHA_QUORUM_NOT_REQUIRED) {
        suggest_quorum(facts, f);
    } else if (is_candidate && obstacle == OVNHA_QUORUM_ASYNCHRONOUS) {
        suggest_synchronous(f);
    } else {
        check_address(facts, site.requires_quorum, f);
    }
}

/*
 * transition-delay.
 */

/* Version 3.0.2 also renamed the properties of fencing. */
static bool sleeps_before_scheduling(const struct ovnha_cli_cluster *cluster)
{
    return !ovnha_config_knows_fencing_names(
        ovnha_cli_cluster_property(cluster, "dc-version", NULL));
}

void ovnha_check_transition_delay(const struct ovnha_doctor_facts *facts,
                                  struct ovnha_findings *f)
{
    const char *delay =
        ovnha_cli_cluster_property(facts->cluster, "transition-delay", "0");
    const long long delay_ms = ovnha_cli_msec(delay);

    if (!ovnha_doctor_follows_quorum(facts)) {
        return;
    }
    if (delay_ms > TRANSITION_DELAY_MAX_MS) {
        ovnha_say(f, OVNHA_FINE,
                  "transition-delay=%s delays every failover: that is sound, but slow",
                  delay);
    } else if (delay_ms <= 0 && sleeps_before_scheduling(facts->cluster)) {
        ovnha_say(f, OVNHA_FINE,
                  "without transition-delay, this version of Pacemaker can sleep for 2 s "
                  "in a failover: that is sound, but slow");
    } else {
        return;
    }
    /* pcs refuses milliseconds. */
    ovnha_by_command(f, "crm_attribute --name transition-delay --update %dms",
                     TRANSITION_DELAY_MS);
}

/*
 * Throttling.
 */

/* A survivor that runs one action at a time begins with the fencing. */
void ovnha_check_throttling(const struct ovnha_doctor_facts *facts,
                            struct ovnha_findings *f)
{
    const char *threshold =
        ovnha_cli_cluster_property(facts->cluster, "load-threshold", "80%");
    const char *limit = ovnha_cli_cluster_property(facts->cluster, "batch-limit", "0");
    const long percent = strtol(threshold, NULL, 10);

    if (!ovnha_doctor_follows_quorum(facts)) {
        return;
    }
    if (percent > 0 && percent < LOAD_THRESHOLD_MIN) {
        ovnha_say(f, OVNHA_FINE,
                  "with load-threshold=%s, a busy node waits for fencing before it takes "
                  "over: that is sound, but slow",
                  threshold);
        ovnha_by_command(f, "crm_attribute --name load-threshold --update %d%%",
                         LOAD_THRESHOLD);
    }
    if (ovnha_is(limit, "1")) {
        ovnha_say(f, OVNHA_FINE,
                  "with batch-limit=1, a node waits for fencing before it takes over: "
                  "that is sound, but slow");
        ovnha_by_command(f, "crm_attribute --name batch-limit --delete");
    }
}
