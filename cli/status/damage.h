/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_STATUS_DAMAGE_H
#define OVNHA_CLI_STATUS_DAMAGE_H

#include "cli/view/overview.h"

/* Whether `failure` is the failed monitor after which the restart of that node's
 * instance found the file of `db` damaged.  False if that cannot be established. */
bool ovnha_damage_explains(const struct ovnha_overview *overview,
                           const struct ovnha_overview_node *node,
                           const struct ovnha_overview_db *db,
                           const struct ovnha_cli_failure *failure);

#endif
