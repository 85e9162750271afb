/* SPDX-License-Identifier: Apache-2.0 */
/* Executes a step as the substeps that the rules choose for it. */
#include "execute_substeps.h"

#include "agent/host/service/feeder_process.h"
#include "agent/host/service/gate_process.h"
#include "libovnha/rules/step_plan.h"

static enum ovnha_result allow_writes(struct step_run *s, struct ovnha_err *err)
{
    return ovnha_execute_allow_writes(s->x, err);
}

static enum ovnha_result check_conversion(struct step_run *s, struct ovnha_err *err)
{
    (void)err;
    ovnha_conversion_check_run(s->substep, &s->conversion);
    return OVNHA_OK;
}

static enum ovnha_result repair(struct step_run *s, struct ovnha_err *err)
{
    return ovnha_file_repair_run(s->substep, &s->repair, err);
}

static enum ovnha_result compact_sets(struct step_run *s, struct ovnha_err *err)
{
    const enum ovnha_result result = repair(s, err);

    return result ? result : ovnha_substep_give_file(s, err);
}

static substep_function *const functions[OVNHA_SUBSTEPS_N] = {
    [OVNHA_SUB_WRITE_ROWS] = ovnha_substep_write_rows,
    [OVNHA_SUB_REPAIR_ROWS] = ovnha_substep_repair_rows,
    [OVNHA_SUB_CHECK_CLIENTS] = ovnha_substep_check_clients,
    [OVNHA_SUB_OPEN_PORT] = ovnha_substep_open_port,
    [OVNHA_SUB_CLOSE_PORT] = ovnha_substep_close_port,
    [OVNHA_SUB_ATTACH_REPLICAS] = ovnha_substep_attach_replicas,
    [OVNHA_SUB_UPDATE_REPLICAS] = ovnha_substep_update_replicas,
    [OVNHA_SUB_CLOSE_BYPASSES] = ovnha_substep_close_bypasses,
    [OVNHA_SUB_CHECK_OPEN_FILE] = ovnha_substep_check_open_file,
    [OVNHA_SUB_ALLOW_WRITES] = allow_writes,
    [OVNHA_SUB_OPEN_BACKENDS] = ovnha_substep_open_backends,
    [OVNHA_SUB_START_GATE] = ovnha_substep_start_gate,
    [OVNHA_SUB_RESTART_GATE] = ovnha_substep_restart_gate,
    [OVNHA_SUB_DRAIN_GATE] = ovnha_substep_drain_gate,
    [OVNHA_SUB_STOP_GATE] = ovnha_substep_stop_gate,
    [OVNHA_SUB_STOP_GATE_FIRST] = ovnha_substep_stop_gate_first,
    [OVNHA_SUB_PROBE_SERVER] = ovnha_substep_probe_server,
    [OVNHA_SUB_START_FEEDER] = ovnha_substep_start_feeder,
    [OVNHA_SUB_RELOAD_BY_FEEDER] = ovnha_substep_reload_by_feeder,
    [OVNHA_SUB_CONNECT_FEEDER] = ovnha_substep_connect_feeder,
    [OVNHA_SUB_CONNECT_SOURCE] = ovnha_substep_connect_source,
    [OVNHA_SUB_STOP_FEEDER] = ovnha_substep_stop_feeder,
    [OVNHA_SUB_FIND_SERVER] = ovnha_substep_find_server,
    [OVNHA_SUB_GIVE_FILE] = ovnha_substep_give_file,
    [OVNHA_SUB_CHECK_FORMAT] = ovnha_substep_check_format,
    [OVNHA_SUB_LAUNCH] = ovnha_substep_launch,
    [OVNHA_SUB_CONFIRM_START] = ovnha_substep_confirm_start,
    [OVNHA_SUB_KEEP_OPEN_FILE] = ovnha_substep_keep_open_file,
    [OVNHA_SUB_END_SERVER] = ovnha_substep_end_server,
    [OVNHA_SUB_CHECK_LEFTOVER] = check_conversion,
    [OVNHA_SUB_REPORT_LEFTOVER] = check_conversion,
    [OVNHA_SUB_CHECK_INSTALLED_SCHEMA] = check_conversion,
    [OVNHA_SUB_KEEP_ORIGINAL] = ovnha_substep_keep_original,
    [OVNHA_SUB_CHECK_CONVERSION] = check_conversion,
    [OVNHA_SUB_MEASURE_LOSS] = check_conversion,
    [OVNHA_SUB_REPORT_UPGRADE] = check_conversion,
    [OVNHA_SUB_UNDO_CONVERSION] = ovnha_substep_undo_conversion,
    [OVNHA_SUB_END_CONVERSION] = ovnha_substep_end_conversion,
    [OVNHA_SUB_VERIFY_FILE] = repair,
    [OVNHA_SUB_NOTE_TORN] = repair,
    [OVNHA_SUB_TRIM_TAIL] = repair,
    [OVNHA_SUB_CUT_TAIL] = repair,
    [OVNHA_SUB_RESTATE_SETS] = repair,
    [OVNHA_SUB_COMPACT_SETS] = compact_sets,
    [OVNHA_SUB_REPORT_DAMAGE] = repair,
    [OVNHA_SUB_BAN] = repair,
    [OVNHA_SUB_CUT_DAMAGE] = repair,
    [OVNHA_SUB_FIND_FATAL_RECORD] = repair,
    [OVNHA_SUB_CUT_FATAL_RECORD] = repair,
    [OVNHA_SUB_CHECK_LOG] = repair,
    [OVNHA_SUB_PRESERVE_FILE] = repair,
    [OVNHA_SUB_CHECK_ONLY_COPY] = repair,
    [OVNHA_SUB_VERIFY_OPEN_FILE] = repair,
    [OVNHA_SUB_REWRITE_FILE] = repair,
};

static enum ovnha_result run_substep(enum ovnha_substep kind, void *aux,
                                     struct ovnha_err *err)
{
    struct step_run *s = aux;

    s->substep = kind;
    return functions[kind](s, err);
}

static enum ovnha_result run_step(struct execution *x,
                                  const struct ovnha_resync_facts *resync, bool *again,
                                  struct ovnha_err *err)
{
    const struct ovnha_context *context = x->context;
    const size_t db = x->step->db;
    struct step_run s = {
        .x = x,
        .context = context,
        .db = db,
        .found = {.synchronous = ovnha_params_is_synchronous(&context->params, db),
                  .has_gate = ovnha_client_gate_is_wanted(context, db),
                  .has_replica_gate = ovnha_replica_gate_is_wanted(context, db),
                  .path = context->paths.file[db],
                  .resync = *resync},
        .conversion = {.context = context, .db = db, .found = &s.found},
        .repair = {.context = context, .db = db, .facts = x->facts, .found = &s.found},
    };
    const enum ovnha_result result =
        ovnha_step_run(x->facts, x->step, &s.found, run_substep, &s, err);

    ovnha_gate_config_clear(&s.gate);
    *again = s.repair.has_cut_fatal_record;
    return result;
}

/* The facts of a step never change, so a start on a repaired file is a new step. */
enum ovnha_result ovnha_execute_substeps(struct execution *x,
                                         const struct ovnha_resync_facts *resync,
                                         struct ovnha_err *err)
{
    bool again;
    const enum ovnha_result result = run_step(x, resync, &again, err);

    return again ? run_step(x, resync, &again, err) : result;
}

/* A stop does not rely on the runtime directory, which may have been cleared. */
enum ovnha_result ovnha_step_by_substeps(struct execution *x, struct ovnha_err *err)
{
    const struct ovnha_facts *facts = x->facts;
    const bool may_have_orphan = facts->action == OVNHA_STOP && facts->settings.guard &&
                                 facts->memory.role == OVNHA_ROLE_UNKNOWN;
    const struct ovnha_resync_facts resync = {
        .has_feeder = may_have_orphan || ovnha_feeder_is_wanted(x->context, x->step->db)};

    return ovnha_execute_substeps(x, &resync, err);
}
