/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_EXECUTE_SUBSTEPS_H
#define OVNHA_AGENT_HOST_EXECUTE_SUBSTEPS_H

#include "agent/base/server_user.h"
#include "agent/host/listeners/gate_config.h"
#include "agent/host/preserve/conversion_check.h"
#include "agent/host/repair/file_repair.h"
#include "execute_steps.h"

/* One step that consists of substeps, and what these pass on to each other. */
struct step_run {
    struct execution *x;
    const struct ovnha_context *context;
    size_t db;
    enum ovnha_substep substep;
    struct ovnha_step_facts found;
    struct ovnha_gate_config gate; /* from open-backends */
    bool was_absent;               /* from find-server */
    struct ovnha_server_user user; /* from give-file */
    struct ovnha_conversion_check conversion;
    struct ovnha_file_repair repair;
};

typedef enum ovnha_result substep_function(struct step_run *s, struct ovnha_err *err);

/* Runs the substeps of the current step. */
[[nodiscard]] enum ovnha_result
ovnha_execute_substeps(struct execution *x, const struct ovnha_resync_facts *resync,
                       struct ovnha_err *err);

/* execute_feeder.c */
substep_function ovnha_substep_probe_server, ovnha_substep_start_feeder,
    ovnha_substep_connect_feeder, ovnha_substep_reload_by_feeder,
    ovnha_substep_connect_source, ovnha_substep_stop_feeder;

/* execute_listeners.c */
substep_function ovnha_substep_write_rows, ovnha_substep_repair_rows,
    ovnha_substep_check_clients, ovnha_substep_open_port, ovnha_substep_close_port,
    ovnha_substep_attach_replicas, ovnha_substep_update_replicas,
    ovnha_substep_close_bypasses;

/* execute_gate.c */
substep_function ovnha_substep_open_backends, ovnha_substep_start_gate,
    ovnha_substep_restart_gate, ovnha_substep_drain_gate, ovnha_substep_stop_gate,
    ovnha_substep_stop_gate_first;

/* execute_server.c */
substep_function ovnha_substep_find_server, ovnha_substep_give_file,
    ovnha_substep_check_format, ovnha_substep_keep_original, ovnha_substep_launch,
    ovnha_substep_undo_conversion, ovnha_substep_end_conversion,
    ovnha_substep_confirm_start, ovnha_substep_check_open_file,
    ovnha_substep_keep_open_file, ovnha_substep_end_server;

#endif
