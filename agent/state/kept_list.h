/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_STATE_KEPT_LIST_H
#define OVNHA_AGENT_STATE_KEPT_LIST_H

#include "libovnha/copies/kept_files.h"

/* Adds the files of all stores in a resource's `durable_dir` to `list`, and sorts it by
 * time.  `aside` names the database files.  After a failure, `list` has the files of the
 * stores that could be read. */
[[nodiscard]] enum ovnha_result ovnha_kept_list_all(const char *durable_dir,
                                                    const struct ovnha_aside_store *aside,
                                                    struct ovnha_kept_list *list,
                                                    struct ovnha_err *err);

/* Whether the reason for keeping `file` may have been damage. */
bool ovnha_kept_may_be_damaged(const struct ovnha_kept_file *file);

#endif
