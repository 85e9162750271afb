/* SPDX-License-Identifier: Apache-2.0 */
/* Gathers the facts of a job, as far as the rules want them. */
#include "gather_job.h"

#include <string.h>

#include <ovnha/source.h>
#include <ovnha/text.h>

#include "agent/base/memory.h"
#include "agent/host/checks/guard_check.h"
#include "agent/host/database/open_file.h"
#include "agent/host/listeners/gate_check.h"
#include "agent/host/listeners/listener_probe.h"
#include "agent/host/listeners/port_check.h"
#include "agent/host/service/feeder_notes.h"
#include "agent/state/record_file.h"
#include "gather.h"
#include "hung_disk.h"
#include "libovnha/base/earlier.h"
#include "libovnha/base/server_progress.h"
#include "libovnha/rules/forced_promotion.h"
#include "libovnha/rules/hung_disk_plan.h"
#include "libovnha/rules/job_plan.h"
#include "reinit.h"

/* The share of the remaining time for asking Pacemaker. */
#define CLUSTER_PERCENT 25

/* A failover may be waiting for this probe. */
#define QUICK_CONNECT_MS 100

/* Only an administrator waits for these.  One lost SYN is repeated after a second. */
#define CONNECT_MS 1500
#define HOLD_MS    500

/* Where this replica connects to `node`, or would; "" if that is unknown. */
static void find_method(const struct ovnha_facts *facts, size_t db, const char *node,
                        char method[OVNHA_METHOD_SIZE])
{
    const char *source = facts->server[db].sync.source;

    method[0] = '\0';
    if (strcmp(node, facts->memory.promoted) == 0 && source[0] &&
        strcmp(source, facts->settings.hold) != 0) {
        ovnha_text_copy(method, OVNHA_METHOD_SIZE, source);
    } else if (ovnha_source_addr(facts, node)) {
        ovnha_source_method(facts, db, node, method);
    }
}

/* One database may still accept writes after the server of another has died. */
static enum ovnha_listener probe_node(const struct ovnha_facts *facts, const char *node,
                                      int connect_ms, int hold_ms)
{
    enum ovnha_listener state = OVNHA_LISTENER_CLOSED;
    char method[OVNHA_METHOD_SIZE];

    for (size_t i = 0; i < facts->settings.n_dbs && state == OVNHA_LISTENER_CLOSED; i++) {
        find_method(facts, i, node, method);
        state = ovnha_listener_probe(method, connect_ms, hold_ms);
    }
    return state;
}

static enum ovnha_peer_port to_port(enum ovnha_listener state)
{
    return state == OVNHA_LISTENER_OPEN     ? OVNHA_PEER_OPEN
           : state == OVNHA_LISTENER_CLOSED ? OVNHA_PEER_CLOSED
                                            : OVNHA_PEER_UNREACHABLE;
}

/* Completes facts->promotion, as far as libovnha/rules/forced_promotion.h wants it.  A
 * promotion that Pacemaker did not order may block for about a second per node. */
static void gather_promotion(const struct ovnha_context *context,
                             struct ovnha_facts *facts)
{
    struct ovnha_forced_facts *promotion = &facts->promotion;

    if (ovnha_forced_promotion_wants_cluster(facts) &&
        probe_node(facts, facts->recorded_active, QUICK_CONNECT_MS, 0) ==
            OVNHA_LISTENER_OPEN) {
        ovnha_gather_cluster(
            context, ovnha_deadline_part(context->deadline, ovnha_now(), CLUSTER_PERCENT),
            &promotion->cluster);
    }
    /* No node is wanted twice, so the probes fit. */
    for (const char *node = ovnha_forced_promotion_wants_probe(facts); node;
         node = ovnha_forced_promotion_wants_probe(facts)) {
        struct ovnha_peer_probe *probe = &promotion->probe[promotion->n_probes++];

        ovnha_text_copy(probe->node, sizeof probe->node, node);
        probe->port = to_port(probe_node(facts, node, CONNECT_MS, HOLD_MS));
    }
}

/* The share of the operation's time for which it waits for the disk.  A monitor with the
 * default timeout must reach a verdict. */
#define DISK_PERCENT 70

#define MONITOR_DISK_MS 100

/* Stands in for the operation's time while the servers are asked, if one is hung or its
 * reply is not needed. */
#define LAST_CHANCE_MS 4000

static void gather_mounts(const struct ovnha_context *context, struct ovnha_facts *facts)
{
    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        struct ovnha_open_file file = {0};

        ovnha_open_file_check(context, i, &file);
        if (file.relation == OVNHA_FILE_MOVED) {
            facts->db[i].is_detached = file.detached[0] != '\0';
            ovnha_text_copy(facts->moved_directory, sizeof facts->moved_directory,
                            context->database_dir);
        }
    }
}

static void gather_ports(const struct ovnha_context *context, struct ovnha_facts *facts)
{
    const bool is_wanted = ovnha_job_wants_ports(facts);

    for (size_t i = 0; is_wanted && i < facts->settings.n_dbs; i++) {
        facts->db[i].has_reassigned_port = ovnha_port_is_reassigned(context, facts, i);
    }
}

/* One obstacle is enough for a refusal. */
static void gather_gates(const struct ovnha_context *context, struct ovnha_facts *facts)
{
    const unsigned wanted = ovnha_job_wants_gate_checks(facts);

    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        struct ovnha_err err;
        bool is_complete;

        if (wanted & 1U << i && ovnha_gate_check(context, facts, i, &is_complete,
                                                 context->deadline, &err) != OVNHA_OK) {
            facts->db[i].gate_obstacle = err;
            return;
        }
    }
}

/* The facts that need neither a server nor a disk. */
static void gather_basics(const struct ovnha_context *context, enum ovnha_action action,
                          const struct ovnha_helper_facts *daemon,
                          struct ovnha_facts *facts)
{
    memset(facts, 0, sizeof *facts);
    facts->action = action;
    facts->probe = context->invocation->is_probe;
    facts->expected = context->invocation->expected;
    facts->settings = context->params.settings;
    facts->helper_runs = daemon->runs ? OVNHA_YES : OVNHA_NO;
    ovnha_memory_load(context, &facts->memory);
}

/* Pacemaker runs one operation at a time on a node, so a monitor that waits delays every
 * role change in the cluster.  Only an active node without a daemon depends on the
 * verdict of its monitor. */
static ovnha_msec disk_deadline(const struct ovnha_context *context,
                                const struct ovnha_facts *facts)
{
    const bool can_wait =
        facts->action != OVNHA_MONITOR ||
        (facts->helper_runs != OVNHA_YES && facts->memory.role == OVNHA_ROLE_ACTIVE);

    return can_wait ? ovnha_deadline_part(context->deadline, ovnha_now(), DISK_PERCENT)
                    : ovnha_deadline_after(ovnha_now(), MONITOR_DISK_MS);
}

/* By the daemon's last check, or else by that of a monitor. */
static bool has_hung_server(const struct ovnha_helper_facts *daemon,
                            const struct ovnha_facts *facts)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        struct ovnha_stall stall =
            daemon->runs ? daemon->stall[i] : facts->memory.stall[i];

        if (stall.pid > 0 && ovnha_silence_observe(&stall, stall.pid) == OVNHA_HUNG) {
            return true;
        }
    }
    return false;
}

static bool awaits_silent_servers(const struct ovnha_helper_facts *daemon,
                                  const struct ovnha_facts *facts)
{
    if (facts->action == OVNHA_RESTART) {
        return facts->memory.role != OVNHA_ROLE_BACKUP;
    }
    return !ovnha_job_kills_hung(facts->action) || !has_hung_server(daemon, facts);
}

/* The plans know only a paused ovn-northd on a replica.  One that is active there without
 * the daemon has ignored the flows of the active node, and must be restarted. */
static enum ovnha_northd_status northd_for_plan(bool is_controlled,
                                                const struct ovnha_facts *facts)
{
    const enum ovnha_northd_status status = facts->northd;
    const bool waits = facts->memory.northd_paused;

    if (status == OVNHA_NORTHD_UNKNOWN || status == OVNHA_NORTHD_ABSENT ||
        (status == OVNHA_NORTHD_SILENT && facts->action == OVNHA_MONITOR)) {
        return status;
    }
    if (!is_controlled) {
        return facts->action == OVNHA_PROMOTE && waits && status == OVNHA_NORTHD_ACTIVE
                   ? OVNHA_NORTHD_STANDBY
                   : status;
    }
    return waits && facts->action != OVNHA_PROMOTE ? OVNHA_NORTHD_PAUSED
                                                   : OVNHA_NORTHD_ACTIVE;
}

/* A start leaves the connection to the daemon, which it starts last. */
static void gather_barred(const struct ovnha_context *context,
                          const struct ovnha_helper_facts *daemon,
                          struct ovnha_facts *facts)
{
    const bool is_guarded_start =
        facts->action == OVNHA_START && ovnha_facts_guarded(facts);
    struct ovnha_repl_state record;

    facts->barred = daemon->barred;
    if (!is_guarded_start) {
        return;
    }
    if (ovnha_record_file_read(context->paths.record, &record, NULL) == OVNHA_OK) {
        facts->barred.all = record.generation.uuid[0] != '\0';
    }
}

void ovnha_gather_job(const struct ovnha_context *context, enum ovnha_action action,
                      const struct ovnha_helper_facts *daemon, bool is_manual,
                      struct ovnha_facts *facts)
{
    const ovnha_msec deadline =
        ovnha_deadline_part(context->deadline, ovnha_now(), OVNHA_GATHER_PERCENT);

    if (action == OVNHA_KEEP_NORTHD) {
        ovnha_gather_local(context, action, facts);
        ovnha_gather_northd(context, context->deadline, facts);
        return;
    }
    gather_basics(context, action, daemon, facts);
    ovnha_hung_disk_gather(context, daemon, disk_deadline(context, facts), facts);
    if (ovnha_hung_disk_decides(facts)) {
        if (action == OVNHA_STOP) {
            ovnha_gather_northd(context, deadline, facts);
        }
        return;
    }
    if (ovnha_job_wants_mounts(action, context->invocation->is_probe)) {
        gather_mounts(context, facts);
    }
    if (facts->moved_directory[0]) {
        /* Nothing else matters, and the files must be protected without delay. */
        return;
    }
    struct ovnha_context asking = *context;

    if (!awaits_silent_servers(daemon, facts)) {
        asking.deadline = ovnha_deadline_earlier(
            context->deadline, ovnha_deadline_after(ovnha_now(), LAST_CHANCE_MS));
    }
    ovnha_gather(&asking, action, daemon, facts);
    facts->synchronous = context->params.synchronous && !context->misconfigured;
    facts->has_recovered = daemon->has_recovered;
    facts->promotion.is_manual = is_manual;
    facts->promotion.active_state = daemon->active_state;
    facts->northd = northd_for_plan(daemon->controls_northd, facts);
    /* A server may have blocked while it was asked. */
    ovnha_hung_disk_gather(context, daemon, disk_deadline(context, facts), facts);
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        facts->db[i].resync = ovnha_feeder_gather(context, facts, i);
    }
    ovnha_gather_schemas(context, deadline, facts);
    facts->has_guarded_peers =
        ovnha_job_wants_guarded_peers(facts) && ovnha_guard_check_finds_guarded(context);
    gather_barred(context, daemon, facts);
    gather_promotion(context, facts);
    ovnha_reinit_gather(context, facts);
    gather_ports(context, facts);
    gather_gates(context, facts);
}
