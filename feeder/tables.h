/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_TABLES_H
#define OVNHA_FEEDER_TABLES_H

#include "rows.h"

/* Steps through {TABLE: {UUID: VALUE, ...}, ...}, the form of both a record in a database
 * file and a monitor's updates.  All zeros is the start. */
struct feeder_tables {
    size_t n_tables, n_rows;
    uint64_t seen; /* the tables so far: see feeder_require_new() */
    struct feeder_row_id id;
    bool is_diff; /* the record has "_is_diff": true; only final at its end */
};

/* Steps up to the next VALUE, which the caller must read.  Returns false at the end. */
bool feeder_tables_next(struct feeder_tables *tables, struct json_pull *reader,
                        const struct feeder_schema *schema);

#endif
