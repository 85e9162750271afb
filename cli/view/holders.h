/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_HOLDERS_H
#define OVNHA_CLI_VIEW_HOLDERS_H

#include <libxml/tree.h>

#include "cluster.h"

/* What in the CIB might keep the virtual IP, or another resource that follows the active
 * role, from the node `to`.  Only the scheduler can tell whether it does.  Returns a list
 * to free(), and its length in *n. */
struct ovnha_cli_holder *ovnha_cli_find_holders(const struct ovnha_cli_cluster *cluster,
                                                const char *to, size_t *n);

/* Changes a copy of the CIB as the holder's remedy would. */
void ovnha_cli_lift_holder(xmlDoc *cib, const struct ovnha_cli_holder *holder);

#endif
