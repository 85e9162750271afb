/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_CONTENT_H
#define LIBOVNHA_CONTENT_H

#include <ovnha/marks.h>

/* Internal.  As ovnha_content_query(), but for every root table in the schema of the
 * database file at `path`.  Falls back to that function if the schema is unreadable. */
json_t *ovnha_content_query_all(const struct ovnha_database *database, const char *path);

#endif
