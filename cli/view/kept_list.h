/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_KEPT_LIST_H
#define OVNHA_CLI_VIEW_KEPT_LIST_H

#include <ovnha/facts.h>

#include "agent/state/kept_list.h"

/* ovnha_kept_list_all() for `resource`. */
[[nodiscard]] enum ovnha_result ovnha_cli_list_kept(const char *resource,
                                                    const struct ovnha_aside_store *aside,
                                                    struct ovnha_kept_list *list,
                                                    struct ovnha_err *err);

/* The number of database resources that have files on this node, and one of them.  Relays
 * and separate ovn-northd resources also have a directory, but do not count. */
size_t ovnha_cli_find_database_resources(char name[OVNHA_NODE_SIZE]);

#endif
