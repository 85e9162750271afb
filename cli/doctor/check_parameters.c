/* SPDX-License-Identifier: Apache-2.0 */
/* What the configuration says, and checks of the parameters. */
#include "doctor.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "agent/base/params.h"
#include "cli/view/bundle.h"
#include "cli/view/judge_listeners.h"
#include "cli/view/vip.h"

const char *ovnha_doctor_parameter(const struct ovnha_cli_resource *resource,
                                   const char *name)
{
    const char *value = ovnha_cli_pairs_get(&resource->params, name);

    return value && *value ? value : ovnha_params_fallback(name);
}

void ovnha_by_meta(struct ovnha_findings *findings,
                   const struct ovnha_doctor_facts *facts, const char *name,
                   const char *value)
{
    ovnha_by(findings,
             ovnha_cli_in_bundle(facts->cluster) ? OVNHA_SET_BUNDLE_META : OVNHA_SET_META,
             ovnha_cli_top_of(facts->cluster->db), name, value);
}

void ovnha_by_instance_meta(struct ovnha_findings *findings,
                            const struct ovnha_doctor_facts *facts, const char *name,
                            const char *value)
{
    const struct ovnha_cli_resource *db = facts->cluster->db;

    if (ovnha_cli_pairs_get(&db->meta, name)) {
        ovnha_by(findings, OVNHA_SET_META, db->id, name, value);
    } else {
        ovnha_by_meta(findings, facts, name, value);
    }
}

bool ovnha_is(const char *text, const char *word)
{
    return text && strcasecmp(text, word) == 0;
}

/* Questions a duration from `min` to `max` that has no unit, and was probably meant in
 * `unit`. */
static void question_seconds(const struct ovnha_cli_resource *db, const char *name,
                             double min, double max, const char *unit,
                             struct ovnha_findings *findings)
{
    char *end;
    const double number = strtod(ovnha_doctor_parameter(db, name), &end);

    if (end[strspn(end, " \t\r\n")] || number < min || number > max) {
        return;
    }
    ovnha_say(findings, OVNHA_WARNING, "%s=%g has no unit, so it means %g seconds", name,
              number, number);
    ovnha_advise(findings, "add the unit that you mean, for example");
    ovnha_by_pcs(findings, "pcs resource update %s %s=%g%s", db->id, name, number, unit);
    ovnha_by_crm(findings, "crm resource param %s set %s %g%s", db->id, name, number,
                 unit);
}

void ovnha_check_parameters(const struct ovnha_doctor_facts *facts,
                            struct ovnha_findings *findings)
{
    const struct ovnha_cli_resource *db = facts->cluster->db;
    struct ovnha_err err;

    question_seconds(db, "undo_history", 0.1, 168, "h", findings);
    question_seconds(db, "undo_history", 169, 3599, "min", findings);
    question_seconds(db, "max_lag", 500, 3600, "ms", findings);
    if (ovnha_cli_params_check(db, &err) != OVNHA_OK) {
        ovnha_say(
            findings, OVNHA_CRITICAL,
            "%s; an instance cannot be started or promoted unless it has an earlier "
            "value to keep",
            err.text);
        ovnha_by_parameter(findings, db->id, "NAME", "VALUE");
    }
}

/* A replica gets everything in one piece: a probe that is shorter than that takes begins
 * it anew, for ever. */
#define LEAST_REPLICATION_PROBE 10000
#define LEAST_CLIENT_PROBE      5000

/* Twice what Open vSwitch's Python library takes on an idle machine.  Such a client
 * answers nothing meanwhile, and is cut off after two intervals. */
#define PYTHON_MS_PER_MB 500

static void judge_probe(const struct ovnha_doctor_facts *facts, const char *name, int ms,
                        long least, const char *too_short, const char *proposed,
                        struct ovnha_findings *findings)
{
    if (ms == 0) {
        ovnha_say(findings, OVNHA_WARNING,
                  "%s is 0, which disables probes: connections to a failed peer are "
                  "never closed, and their locks are never released",
                  name);
    } else if (ms < least) {
        ovnha_say(findings, OVNHA_WARNING, "%s is %d ms: %s", name, ms, too_short);
    } else {
        return;
    }
    ovnha_by_parameter(findings, facts->cluster->db->id, name, proposed);
}

static int shortest_client_probe_ms(const struct ovnha_params *params)
{
    int shortest = INT_MAX;

    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        const int ms = ovnha_params_client_probe_ms(params, i);

        shortest = ms < shortest ? ms : shortest;
    }
    return shortest;
}

void ovnha_check_probes(const struct ovnha_doctor_facts *facts,
                        struct ovnha_findings *findings)
{
    const long reads = PYTHON_MS_PER_MB * (long)(facts->host.database_bytes / MB) / 2;
    const struct ovnha_params params = ovnha_cli_params_of(facts->cluster->db);

    judge_probe(facts, "inactive_probe_interval", shortest_client_probe_ms(&params),
                reads > LEAST_CLIENT_PROBE ? reads : LEAST_CLIENT_PROBE,
                reads > LEAST_CLIENT_PROBE
                    ? "Python clients such as Neutron are disconnected while they load "
                      "databases of this size, and must start again"
                    : "clients can be disconnected under load",
                reads > 60000 ? "180000" : "60000", findings);
    judge_probe(facts, "inactive_probe_interval_to_master",
                params.settings.replica_probe_ms, LEAST_REPLICATION_PROBE,
                "a replica can be disconnected during a resync, and must start again",
                "60000", findings);
}

/* The other's parameter that has what one of ours has, too, or "".  With other databases,
 * they may share directories. */
static const char *shared_with(const struct ovnha_cli_resource *ours,
                               const struct ovnha_cli_resource *other,
                               char name[OVNHA_PARAM_NAME_SIZE])
{
    static const char *const directories[] = {"ovn_rundir", "ovn_dbdir"};
    const unsigned own = ovnha_cli_databases(ours), its = ovnha_cli_databases(other);

    for (size_t i = 0; own & its && i < 2; i++) {
        if (ovnha_is(ovnha_doctor_parameter(ours, directories[i]),
                     ovnha_doctor_parameter(other, directories[i]))) {
            return directories[i];
        }
    }
    for (size_t i = 0; i < ovnha_n_databases; i++) {
        ovnha_param_name("", &ovnha_databases[i], "_replication_port", name);
        const char *port = ovnha_doctor_parameter(ours, name);

        for (size_t k = 0; own & 1U << i && k < ovnha_n_databases; k++) {
            ovnha_param_name("", &ovnha_databases[k], "_replication_port", name);
            if (its & 1U << k && ovnha_is(ovnha_doctor_parameter(other, name), port)) {
                return name;
            }
        }
    }
    return "";
}

void ovnha_check_clashes(const struct ovnha_doctor_facts *facts,
                         struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;

    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *other = &cluster->resource[i];
        char name[OVNHA_PARAM_NAME_SIZE];
        const char *shared =
            other != cluster->db && ovnha_is(other->type, "ovndb-servers")
                ? shared_with(cluster->db, other, name)
                : "";

        if (shared[0]) {
            ovnha_say(findings, OVNHA_CRITICAL,
                      "resources %s and %s have the same %s: they interfere with each "
                      "other's servers and files",
                      cluster->db->id, other->id, shared);
            ovnha_by_pcs(findings,
                         "pcs resource delete %s, or pcs resource update %s %s=...",
                         ovnha_cli_top_of(other), other->id, shared);
            ovnha_by_crm(findings,
                         "crm configure delete %s, or crm resource param %s set %s ...",
                         ovnha_cli_top_of(other), other->id, shared);
        }
    }
}
