/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_DB_JSON_H
#define LIBOVNHA_DB_JSON_H

#include <jansson.h>

/* Internal: a part of a record.  The value is the number of objects around it. */
enum ovnha_db_part { OVNHA_DB_RECORD, OVNHA_DB_ANNOTATION, OVNHA_DB_ROW };

/* Like json_loadb(), for JSON as ovsdb-server reads it.  A number is an integer if its
 * value is one of 64 bits, however it is written, and otherwise a real.  Only the strings
 * of an OVNHA_DB_ROW must be Unicode; elsewhere, '?' replaces what is not. */
json_t *ovnha_db_json_parse(const char *bytes, size_t n, enum ovnha_db_part part,
                            json_error_t *error);

#endif
