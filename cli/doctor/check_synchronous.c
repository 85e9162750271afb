/* SPDX-License-Identifier: Apache-2.0 */
/* Checks that the cluster suits synchronous mode. */
#include "doctor.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/progress.h>

#include "cli/view/judge_listeners.h"
#include "cli/view/judge_synchronous.h"
#include "cli/view/pending_restart.h"
#include "cli/view/quorum_promotion.h"
#include "cli/view/vip.h"

#define DEFAULT_TOKEN_MS   3000
#define DEFAULT_FENCING_MS 60000

static bool is_synchronous(const struct ovnha_doctor_facts *facts)
{
    return ovnha_cli_synchronous_databases(facts->cluster->db) != 0;
}

/* Each of two nodes has quorum alone, so only fencing shows that the other one is off. */
static bool depends_on_fencing(const struct ovnha_doctor_facts *facts)
{
    return ovnha_doctor_count_nodes(facts) == 2 && facts->host.qdevice != OVNHA_YES;
}

void ovnha_check_synchronous_durable(const struct ovnha_doctor_facts *facts,
                                     struct ovnha_findings *findings)
{
    if (is_synchronous(facts) &&
        !ovnha_cli_params_of(facts->cluster->db).synchronous_durable) {
        ovnha_say(findings, OVNHA_FINE,
                  "synchronous_durable is off: a power loss of all hosts can lose the "
                  "last second of acknowledged writes");
        ovnha_advise(findings,
                     "at the cost of a switchover and of one flush for each write");
        ovnha_by_parameter(findings, facts->cluster->db->id, "synchronous_durable",
                           "yes");
    }
}

void ovnha_check_synchronous_maintenance(const struct ovnha_doctor_facts *facts,
                                         struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;

    if (is_synchronous(facts) && (cluster->maintenance_mode || !cluster->db->managed)) {
        ovnha_say(findings, OVNHA_WARNING,
                  "%s is synchronous and unmanaged: stopping the cluster on the active "
                  "node leaves the gate without the ovnha daemon, and a replica that "
                  "fails then blocks all clients",
                  cluster->db->id);
        ovnha_advise(findings,
                     "keep the cluster running on all nodes; to stop it on one, "
                     "manage the resource and put that node in standby");
    }
}

static long long fencing_timeout_ms(const struct ovnha_cli_cluster *cluster)
{
    const char *name =
        ovnha_cli_name_in_force(cluster, "fencing-timeout", "stonith-timeout");
    const long long ms = ovnha_cli_msec(ovnha_cli_cluster_property(cluster, name, ""));

    return ms > 0 ? ms : DEFAULT_FENCING_MS;
}

/* A CIB cannot show the witness that requires=quorum needs; another check says so. */
static bool presumes_witness(const struct ovnha_doctor_facts *facts)
{
    return !facts->host.knows_quorum && ovnha_cli_requires_quorum(facts->cluster->db);
}

/* Corosync forms a new membership after the token timeout and the consensus timeout,
 * which is 1.2 times as long. */
static long long longest_pause_ms(const struct ovnha_doctor_facts *facts)
{
    const long long token =
        facts->host.token_ms > 0 ? facts->host.token_ms : DEFAULT_TOKEN_MS;
    const long long membership = token * 22 / 10;
    const long long detection =
        membership > OVNHA_PROGRESS_LIMIT_MS ? membership : OVNHA_PROGRESS_LIMIT_MS;

    if (!depends_on_fencing(facts) || presumes_witness(facts)) {
        return detection;
    }
    return detection + fencing_timeout_ms(facts->cluster);
}

/* Names only the clients of the synchronous databases, because no others are paused. */
static void advise_client_probes(struct ovnha_findings *findings, unsigned databases,
                                 const char *interval)
{
    char names[64] = "";
    bool has_nb = false, has_sb = false;

    for (size_t i = 0; i < ovnha_n_databases; i++) {
        const char *name = ovnha_databases[i].name;
        const size_t used = strlen(names);

        if (databases & 1U << i) {
            snprintf(names + used, sizeof names - used, "%s%s", used ? " and " : "",
                     name);
            has_nb |= ovnha_is(name, "nb");
            has_sb |= ovnha_is(name, "sb");
        }
    }
    ovnha_advise(findings,
                 "set the probe intervals for the clients of %s to at least %s ms: "
                 "%s%sinactivity_probe in any Connection row of your own",
                 names, interval,
                 has_nb || has_sb ? "ovsdb_probe_interval for Neutron, " : "",
                 has_sb ? "ovn-remote-probe-interval for ovn-controller, " : "");
}

static int synchronous_probe_ms(const struct ovnha_cli_resource *db)
{
    const struct ovnha_params params = ovnha_cli_params_of(db);

    for (size_t i = 0; i < params.settings.n_dbs; i++) {
        if (ovnha_params_is_synchronous(&params, i)) {
            return ovnha_params_client_probe_ms(&params, i);
        }
    }
    return 0;
}

/* The gate holds probes like all other output, and an unanswered one ends the session. */
void ovnha_check_synchronous_probes(const struct ovnha_doctor_facts *facts,
                                    struct ovnha_findings *findings)
{
    const char *name = "inactive_probe_interval";
    const int probe = synchronous_probe_ms(facts->cluster->db);

    if (!is_synchronous(facts)) {
        return;
    }
    const long long pause = longest_pause_ms(facts), seconds = (pause + 999) / 1000;
    char proposed[32];

    /* The next full minute leaves a margin for the flushes that follow the pause. */
    snprintf(proposed, sizeof proposed, "%lld", (pause / 60000 + 1) * 60000);
    if (probe > 0 && probe < pause) {
        ovnha_say(findings, OVNHA_WARNING,
                  "%s is %d ms, but a lost replica can pause the clients of a "
                  "synchronous database for %lld s: they would be disconnected, and "
                  "reload the database",
                  name, probe, seconds);
        ovnha_by_parameter(findings, facts->cluster->db->id, name, proposed);
    }
    ovnha_say(findings, OVNHA_FINE,
              "a lost replica can pause the clients of a synchronous database for %lld "
              "s, including their own inactivity probes",
              seconds);
    advise_client_probes(findings, ovnha_cli_synchronous_databases(facts->cluster->db),
                         proposed);
}

void ovnha_check_synchronous(const struct ovnha_doctor_facts *facts,
                             struct ovnha_findings *findings)
{
    ovnha_find_synchronous_mistakes(findings, facts->all);
    ovnha_find_pending_restarts(findings, facts->all);
}

static void report_if_requested(const struct ovnha_cli_resource *db, const char *name,
                                struct ovnha_findings *findings)
{
    const char *value = ovnha_cli_pairs_get(&db->params, name);

    if (value && ovnha_cli_is_true(value)) {
        ovnha_say(findings, OVNHA_WARNING,
                  "%s has no effect, because no database is synchronous", name);
        ovnha_advise(findings, "turn synchronous mode on, or remove %s", name);
    }
}

void ovnha_check_synchronous_guard(const struct ovnha_doctor_facts *facts,
                                   struct ovnha_findings *findings)
{
    if (!is_synchronous(facts)) {
        report_if_requested(facts->cluster->db, "synchronous_strict", findings);
        report_if_requested(facts->cluster->db, "synchronous_durable", findings);
    }
}
