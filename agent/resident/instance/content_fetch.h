/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_INSTANCE_CONTENT_FETCH_H
#define OVNHA_AGENT_RESIDENT_INSTANCE_CONTENT_FETCH_H

#include <ovnha/deadline.h>
#include <ovnha/marks.h>

/* Like ovnha_content_read() for any number of rows, from the server at `method`.  Never
 * clears *populated, and leaves `content` alone if all of the database is derived. */
[[nodiscard]] enum ovnha_result
ovnha_content_fetch(const char *method, const struct ovnha_database *database,
                    const char *path, char content[OVNHA_CONTENT_SIZE], bool *populated,
                    ovnha_msec deadline, struct ovnha_err *err);

#endif
