/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_ACTIVE_WRITER_H
#define OVNHA_CLI_COPIES_ACTIVE_WRITER_H

#include <ovnha/aside_store.h>
#include <ovnha/sync_status.h>

#include "libovnha/copies/salvage_plan.h"

/* Sends a transaction to the active server from any database node. */

/* Reads the `status` of the local server at `place`.  Fails unless that server is active
 * or replicating. */
[[nodiscard]] enum ovnha_result
ovnha_active_writer_check(const struct ovnha_aside_place *place,
                          struct ovnha_sync_status *status, struct ovnha_err *err);

/* Runs ovnha_salvage_apply() on the active server. */
[[nodiscard]] enum ovnha_result
ovnha_active_writer_apply(const char *resource, const struct ovnha_aside_place *place,
                          const struct ovnha_sync_status *status, struct salvage *changes,
                          const char *comment, struct ovnha_err *err);

/* Runs ovnha_weak_refs_query() on the active server.  A replica may lack its references.
 */
[[nodiscard]] enum ovnha_result
ovnha_active_writer_find_dangling(const char *resource,
                                  const struct ovnha_aside_place *place,
                                  const struct ovnha_sync_status *status, json_t *schema,
                                  json_t **dangling, struct ovnha_err *err);

#endif
