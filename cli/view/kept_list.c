/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the resources and the database files that this node keeps. */
#include "kept_list.h"

#include "agent/state/kept_directory.h"
#include "cli/base/common.h"

enum ovnha_result ovnha_cli_list_kept(const char *resource,
                                      const struct ovnha_aside_store *aside,
                                      struct ovnha_kept_list *list, struct ovnha_err *err)
{
    char directory[OVNHA_ASIDE_DIR_SIZE];

    ovnha_state_directory(ovnha_cli_durable_dir(), resource, directory);
    return ovnha_kept_list_all(directory, aside, list, err);
}

size_t ovnha_cli_find_database_resources(char name[OVNHA_NODE_SIZE])
{
    size_t n = ovnha_cli_find_resources(OVNHA_STATE_DATABASES, name);

    n = n ? n : ovnha_cli_find_resources(OVNHA_STATE_RECORD, name);
    for (enum ovnha_kept_store store = 0; store < OVNHA_KEPT_N_STORES && n == 0;
         store++) {
        n = ovnha_cli_find_resources(ovnha_kept_directory(store), name);
    }
    return n;
}
