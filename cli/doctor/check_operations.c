/* SPDX-License-Identifier: Apache-2.0 */
/* Checks of the operations: monitors, timeouts, what a failure leads to. */
#include "doctor.h"

#include <stdio.h>

#include <glib.h>

#include <ovnha/role.h>

#include "libovnha/base/shell_word.h"

static const struct ovnha_cli_op *find_monitor(const struct ovnha_cli_resource *resource,
                                               bool promoted)
{
    for (size_t i = 0; i < resource->n_ops; i++) {
        const struct ovnha_cli_op *op = &resource->op[i];

        if (ovnha_is(op->name, "monitor") && op->interval_ms > 0 &&
            (!op->enabled[0] || ovnha_cli_is_true(op->enabled)) &&
            ovnha_is(op->role, OVNHA_WORD_PROMOTED) == promoted) {
            return op;
        }
    }
    return NULL;
}

static void add_monitor(const char *id, const char *role, const char *interval,
                        struct ovnha_findings *findings)
{
    ovnha_by_pcs(findings,
                 "pcs resource op add %s monitor interval=%s timeout=20s role=%s", id,
                 interval, role);
    ovnha_by_crm(findings, "crm configure monitor %s:%s %s:20s", id, role, interval);
}

void ovnha_check_monitors(const struct ovnha_doctor_facts *facts,
                          struct ovnha_findings *findings)
{
    const struct ovnha_cli_resource *db = facts->cluster->db;

    if (!find_monitor(db, true)) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "there is no monitor operation with role=Promoted: Pacemaker cannot "
                  "detect a crashed or hung active server");
        add_monitor(db->id, OVNHA_WORD_PROMOTED, "10s", findings);
    }
    if (!find_monitor(db, false)) {
        ovnha_say(findings, OVNHA_WARNING,
                  "there is no monitor operation with role=Unpromoted: Pacemaker "
                  "cannot detect a failed replica, so a failover may find no node to "
                  "promote");
        add_monitor(db->id, OVNHA_WORD_UNPROMOTED, "30s", findings);
    }
}

void ovnha_check_monitor_intervals(const struct ovnha_doctor_facts *facts,
                                   struct ovnha_findings *findings)
{
    const struct ovnha_cli_resource *db = facts->cluster->db;
    const struct ovnha_cli_op *promoted = find_monitor(db, true);
    const struct ovnha_cli_op *other = find_monitor(db, false);

    if (!promoted || !other || promoted->interval_ms != other->interval_ms) {
        return;
    }
    ovnha_say(findings, OVNHA_CRITICAL,
              "the monitor operations of both roles have the interval %s: Pacemaker "
              "identifies a monitor by its interval, and runs only one of them",
              promoted->interval);
    ovnha_by_pcs(findings,
                 "pcs resource op delete %s; pcs resource op add %s monitor "
                 "interval=%llds timeout=20s role=%s",
                 other->id, db->id, 3 * other->interval_ms / 1000 + 1,
                 other->role[0] ? other->role : OVNHA_WORD_UNPROMOTED);
    ovnha_by_crm(findings,
                 "crm configure edit %s (in the monitor of role %s, set interval=%llds)",
                 db->id, other->role[0] ? other->role : OVNHA_WORD_UNPROMOTED,
                 3 * other->interval_ms / 1000 + 1);
}

void ovnha_check_on_fail(const struct ovnha_doctor_facts *facts,
                         struct ovnha_findings *findings)
{
    const struct ovnha_cli_resource *db = facts->cluster->db;

    for (size_t i = 0; i < db->n_ops; i++) {
        const struct ovnha_cli_op *op = &db->op[i];

        if (ovnha_is(op->on_fail, "ignore") || ovnha_is(op->on_fail, "block")) {
            ovnha_say(findings, OVNHA_CRITICAL,
                      "the %s operation has on-fail=%s: Pacemaker does not recover the "
                      "resource when this operation fails",
                      op->name, op->on_fail);
            ovnha_by_pcs(
                findings, "pcs resource update %s op %s interval=%s%-s%s%-s%s on-fail=%s",
                db->id, op->name, op->interval[0] ? op->interval : "0s",
                op->role[0] ? " role=" : "", op->role, op->timeout[0] ? " timeout=" : "",
                op->timeout, ovnha_is(op->name, "stop") ? "fence" : "restart");
            ovnha_by_crm(findings, "crm configure edit %s (remove on-fail=%s)", db->id,
                         op->on_fail);
        }
    }
}

/* Loading costs 60 ms of CPU for each MB; on a busy machine three times that in time. */
#define LOAD_MS_PER_MB 180

/* Pacemaker's default, and below it a busy machine fails healthy operations. */
#define LEAST_TIMEOUT_MS 20000

/* crmsh finds a monitor by the name that it gives to those that it makes. */
static void set_timeout_by_crm(const char *id, const struct ovnha_cli_op *op,
                               const char *name, long long seconds,
                               struct ovnha_findings *findings)
{
    char own[300];

    snprintf(own, sizeof own, "%s-%s-%s", id, name, op ? op->interval : "");
    if (!op) {
        ovnha_by_crm(findings, "crm configure op_defaults timeout=%llds", seconds);
    } else if (!ovnha_is(name, "monitor")) {
        ovnha_by_crm(findings, "crm configure set %s.%s.timeout %llds", id, name,
                     seconds);
    } else if (ovnha_is(op->id, own)) {
        ovnha_by_crm(findings, "crm configure set %s.monitor.%s.timeout %llds", id,
                     op->interval, seconds);
    } else {
        g_autofree char *path = g_markup_printf_escaped("//op[@id=\"%s\"]", op->id);
        g_autofree char *xml =
            g_markup_printf_escaped("<op id=\"%s\" timeout=\"%llds\"/>", op->id, seconds);

        ovnha_by_crm(findings, "cibadmin -M -A %s -X %s", path, xml);
    }
}

static void judge_timeout(const struct ovnha_doctor_facts *facts, const char *name,
                          const struct ovnha_cli_op *op, struct ovnha_findings *findings)
{
    const char *id = facts->cluster->db->id;
    const char *timeout =
        op ? op->timeout : ovnha_cli_default_timeout(facts->cluster, name);
    const long long has = timeout[0] ? ovnha_cli_msec(timeout) : LEAST_TIMEOUT_MS;
    /* These may have to wait for a server that loads its database. */
    const bool loads = ovnha_is(name, "start") || ovnha_is(name, "promote");
    const long long load =
        loads ? facts->host.database_bytes / 1000000 * LOAD_MS_PER_MB : 0;
    const long long needed = LEAST_TIMEOUT_MS + load;
    char interval[OVNHA_NODE_SIZE] = "";

    if (has < 0 || has >= needed) {
        return;
    }
    if (op && ovnha_is(name, "monitor")) {
        ovnha_shell_format(interval, sizeof interval, " interval=%s", op->interval);
    }
    ovnha_say(
        findings, load > 0 ? OVNHA_CRITICAL : OVNHA_WARNING,
        "the %s timeout is %lld s, but %lld s may be needed%s: the operation can time "
        "out on a healthy but busy node",
        name, has / 1000, (needed + 999) / 1000,
        load > 0 ? " to load databases of this size" : "");
    ovnha_by_pcs(findings, "pcs resource update %s op %s%-s%-s%s timeout=%llds", id, name,
                 interval, op && op->role[0] ? " role=" : "",
                 op && op->role[0] ? op->role : "", (needed + 9999) / 10000 * 10);
    set_timeout_by_crm(id, op, name, (needed + 9999) / 10000 * 10, findings);
}

void ovnha_check_timeouts(const struct ovnha_doctor_facts *facts,
                          struct ovnha_findings *findings)
{
    static const char *const names[] = {"start", "stop", "promote", "demote", "monitor"};
    const struct ovnha_cli_resource *db = facts->cluster->db;

    for (size_t t = 0; t < sizeof names / sizeof names[0]; t++) {
        bool configured = ovnha_is(names[t], "monitor");

        for (size_t i = 0; i < db->n_ops; i++) {
            if (ovnha_is(db->op[i].name, names[t])) {
                configured = true;
                judge_timeout(facts, names[t], &db->op[i], findings);
            }
        }
        if (!configured) {
            judge_timeout(facts, names[t], NULL, findings);
        }
    }
}
