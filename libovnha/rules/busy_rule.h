/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_BUSY_RULE_H
#define OVNHA_RULES_BUSY_RULE_H

#include <ovnha/facts.h>

/* Judges each silent server again, together with `before`, the stalls of an earlier
 * check (base/server_progress.h). */
void ovnha_facts_continue_silences(struct ovnha_facts *facts,
                                   const struct ovnha_stall *before, ovnha_msec now);

/* The role that an instance keeps if its only fault is a busy server; otherwise
 * OVNHA_ROLE_UNKNOWN.  Servers that another agent has started have no remembered role, so
 * theirs is the one that Pacemaker expects, or that of the other server. */
enum ovnha_role ovnha_busy_role(const struct ovnha_facts *facts);

/* Whether the score must stay as it is, because the instance may be active and busy. */
bool ovnha_busy_keeps_score(const struct ovnha_facts *facts, bool is_recorded_active);

/* Whether all servers run, and the only ones that do not respond may be busy. */
bool ovnha_busy_hides_roles(const struct ovnha_facts *facts);

/* Whether the server runs and has not responded, be it busy or hung. */
bool ovnha_busy_is_silent(const struct ovnha_server_facts *server);

/* Whether a server is dead while another is silent.  ovnha_condition() reports only the
 * silent one, because that may still acknowledge writes. */
bool ovnha_busy_hides_crash(const struct ovnha_facts *facts);

/* Whether a server is dead, and each of the others is dead or belongs to the instance. */
bool ovnha_has_dead_server(const struct ovnha_facts *facts);

/* Whether a server of an active instance responds as active, and another may be busy. */
bool ovnha_busy_beside_active(const struct ovnha_facts *facts);

#endif
