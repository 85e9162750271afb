/* SPDX-License-Identifier: Apache-2.0 */
/* Decides how listeners open and close, with and without a gate. */
#include "step_rules.h"

void ovnha_rule_make_writable(const struct ovnha_step_input *in,
                              struct ovnha_substeps *list)
{
    ovnha_substeps_add(list, OVNHA_SUB_CHECK_OPEN_FILE);
    if (in->found->synchronous) {
        /* A session that is open now would become writable with the server. */
        ovnha_substeps_add(list, OVNHA_SUB_CLOSE_BYPASSES);
    }
    ovnha_substeps_add(list, OVNHA_SUB_ALLOW_WRITES);
}

/* A gate starts when the client listeners open, and must restart for new listeners. */
void ovnha_rule_open_replicas(const struct ovnha_step_input *in,
                              struct ovnha_substeps *list)
{
    ovnha_substeps_add(list, OVNHA_SUB_ATTACH_REPLICAS);
    if (in->found->synchronous && in->found->has_gate) {
        ovnha_substeps_add(list, OVNHA_SUB_OPEN_BACKENDS);
        ovnha_substeps_add(list, OVNHA_SUB_RESTART_GATE);
    }
}

static void admit_clients(const struct ovnha_step_facts *found,
                          struct ovnha_substeps *list)
{
    if (found->synchronous) {
        ovnha_substeps_add(list, OVNHA_SUB_OPEN_BACKENDS);
        ovnha_substeps_add(list, OVNHA_SUB_START_GATE);
    } else {
        ovnha_substeps_add(list, OVNHA_SUB_OPEN_PORT);
    }
}

/* The rows are checked here too, because a plan may skip or tolerate the step that writes
 * them, and the first connection must already be restricted. */
void ovnha_rule_open_clients(const struct ovnha_step_input *in,
                             struct ovnha_substeps *list)
{
    ovnha_substeps_add(list, OVNHA_SUB_REPAIR_ROWS);
    admit_clients(in->found, list);
}

void ovnha_rule_close_clients(const struct ovnha_step_input *in,
                              struct ovnha_substeps *list)
{
    const struct ovnha_server_facts *server = &in->facts->server[in->step->db];

    if (server->clients_open && (server->presence == OVNHA_PRESENCE_ABSENT ||
                                 server->presence == OVNHA_PRESENCE_FOREIGN)) {
        ovnha_substeps_add(list, OVNHA_SUB_STOP_GATE); /* it has outlived its server */
        return;
    }
    if (in->found->synchronous || in->found->has_gate) {
        /* After a failure or a loss of quorum, no replica would confirm what it holds. */
        if (in->facts->action == OVNHA_DEMOTE) {
            ovnha_substeps_add(list, OVNHA_SUB_DRAIN_GATE);
        }
        ovnha_substeps_add(list, OVNHA_SUB_STOP_GATE);
    }
    ovnha_substeps_add(list, OVNHA_SUB_CLOSE_PORT);
}

/* Open vSwitch 3.1 applies an RBAC role only when it opens a listener. */
static void reopen_port(const struct ovnha_step_facts *found, struct ovnha_substeps *list)
{
    ovnha_substeps_add(list, OVNHA_SUB_CHECK_CLIENTS);
    if (found->clients_open != OVNHA_NO) {
        ovnha_substeps_add(list, OVNHA_SUB_CLOSE_PORT);
    }
    if (found->clients_open == OVNHA_YES) {
        ovnha_substeps_add(list, OVNHA_SUB_OPEN_PORT);
    }
}

void ovnha_rule_write_rows(const struct ovnha_step_input *in, struct ovnha_substeps *list)
{
    const struct ovnha_step_facts *found = in->found;

    ovnha_substeps_add(list, OVNHA_SUB_WRITE_ROWS);
    if (found->synchronous) {
        ovnha_substeps_add(list, OVNHA_SUB_CHECK_CLIENTS);
    } else if (found->role_changed) {
        reopen_port(found, list);
    }
    ovnha_substeps_add(list, OVNHA_SUB_UPDATE_REPLICAS);
    if (found->synchronous && found->clients_open == OVNHA_YES) {
        admit_clients(found, list);
    }
}
