/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_MOVE_CONSTRAINT_H
#define OVNHA_CLI_VIEW_MOVE_CONSTRAINT_H

#include "cluster.h"

/* A constraint's ID comes from the clone, so only one of each kind can exist.  The ID of
 * its rule includes `who`, so a command removes only its own constraint. */
#define OVNHA_CLI_MOVE_ID_SIZE    300
#define OVNHA_CLI_MOVE_RULE_SIZE  600
#define OVNHA_CLI_MOVE_XML_SIZE   3000
#define OVNHA_CLI_MOVE_XPATH_SIZE 1000

struct ovnha_cli_move_ids {
    char constraint[OVNHA_CLI_MOVE_ID_SIZE];
    char rule[OVNHA_CLI_MOVE_RULE_SIZE];
};

/* The kinds of temporary constraint. */
#define OVNHA_CLI_TO_MOVE    "move"
#define OVNHA_CLI_TO_RESTART "restart"

/* Both return false if a name is not valid in an ID. */
bool ovnha_cli_constraint_id(const struct ovnha_cli_resource *primitive, const char *kind,
                             char id[OVNHA_CLI_MOVE_ID_SIZE]);
bool ovnha_cli_constraint_ids(const struct ovnha_cli_cluster *cluster, const char *kind,
                              const char *who, struct ovnha_cli_move_ids *ids);

/* Formats the constraint of a move.  It expires at `until` ("2026-11-21 16:58:40Z"), in
 * case the command cannot remove it. */
bool ovnha_cli_move_xml(const struct ovnha_cli_cluster *cluster,
                        const struct ovnha_cli_move_ids *ids, const char *node,
                        const char *until, char xml[OVNHA_CLI_MOVE_XML_SIZE]);

/* Whether the move must ban all other nodes, because one of them is preferred with
 * INFINITY, by a constraint or by the stickiness of the virtual IP.  No node is then
 * promoted if `to` fails. */
bool ovnha_cli_move_bars_others(const struct ovnha_cli_cluster *cluster, const char *to);

/* Formats an XPath that matches only the constraint with this rule. */
void ovnha_cli_move_xpath(const char *constraint, const char *rule,
                          char xpath[OVNHA_CLI_MOVE_XPATH_SIZE]);

/* The constraint that stops the instance on `node`, or its container, until `until`.
 * Returns false if a name is not usable. */
bool ovnha_cli_stop_xml(const struct ovnha_cli_cluster *cluster, const char *id,
                        const char *rule, const char *node, const char *until,
                        char xml[OVNHA_CLI_MOVE_XML_SIZE]);

/* Returns NULL unless ovnha has created the constraint with this ID. */
const struct ovnha_cli_location *
ovnha_cli_own_location(const struct ovnha_cli_cluster *cluster, const char *id);

/* The constraint of `kind`, which may have expired, or NULL. */
const struct ovnha_cli_location *
ovnha_cli_constraint_of(const struct ovnha_cli_cluster *cluster, const char *kind);

/* The constraint of a move, which may have expired, or NULL. */
const struct ovnha_cli_location *
ovnha_cli_move_of(const struct ovnha_cli_cluster *cluster);

/* The constraint that bans the container on `node` from promotion; false if a name is
 * not usable.  Pacemaker applies such a constraint to a bundle only if it names the
 * guest node.  Its ID names the host, so that `crm_resource --clear` finds it. */
bool ovnha_cli_guest_ban_xml(const struct ovnha_cli_cluster *cluster, const char *node,
                             char xml[OVNHA_CLI_MOVE_XML_SIZE]);

#endif
