/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_SCHEMA_CHANGE_H
#define LIBOVNHA_SCHEMA_CHANGE_H

#include <jansson.h>

/* Internal: how one schema (RFC 7047, 3.2) differs from another.  Either may be in the
 * form of an .ovsschema file or in the normalized form that a server writes. */

enum ovnha_schema_change {
    OVNHA_SCHEMA_UNCHANGED,
    OVNHA_SCHEMA_UPGRADED,
    OVNHA_SCHEMA_DOWNGRADED,
    OVNHA_SCHEMA_MODIFIED, /* the versions are equal, or one is invalid */
};

/* A change of nothing but a constraint, with the same version and checksum, counts as
 * OVNHA_SCHEMA_UNCHANGED. */
enum ovnha_schema_change ovnha_schema_change(json_t *from, json_t *to);

/* The tables ("TABLE") and columns ("TABLE.COLUMN") of `from` that `to` lacks, separated
 * by commas and truncated to `size`.  Returns whether there are any. */
bool ovnha_schema_removed(json_t *from, json_t *to, char *names, size_t size);

/* Whether rows of `table` exist without being referred to. */
bool ovnha_schema_is_root(json_t *schema, const char *table);

#endif
