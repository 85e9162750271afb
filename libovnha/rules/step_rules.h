/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_STEP_RULES_H
#define OVNHA_RULES_STEP_RULES_H

#include "substeps.h"

/* Appends the substeps of one kind of step. */
typedef void ovnha_step_rule(const struct ovnha_step_input *in,
                             struct ovnha_substeps *list);

/* server_rules.c */
ovnha_step_rule ovnha_rule_start_server, ovnha_rule_stop_server;

/* resync_rules.c */
ovnha_step_rule ovnha_rule_follow;

/* listener_rules.c */
ovnha_step_rule ovnha_rule_make_writable, ovnha_rule_write_rows, ovnha_rule_open_replicas,
    ovnha_rule_open_clients, ovnha_rule_close_clients;

#endif
