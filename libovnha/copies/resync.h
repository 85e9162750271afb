/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_COPIES_RESYNC_H
#define OVNHA_COPIES_RESYNC_H

#include <stdint.h>
#include <time.h>

#include <ovnha/record.h>

#include "libovnha/ovsdb/db_log.h"

/* Finds resyncs in a database file.
 *
 * Whenever a replica connects to an active server, ovsdb-server appends one record that
 * deletes every row (the reset) and one that inserts the active's rows.  The records
 * before a reset are therefore the database as it was before that resync, no matter what
 * caused the resync or whether it finished. */

struct ovnha_resync {
    off_t offset;  /* of the reset; the size of the previous database */
    uint64_t rows; /* in the previous database */
    time_t time;
};

/* Finds the next reset after the record '*last', which is all zeros at the start of the
 * file, and advances '*last'.  A reset is a record that only deletes rows, including a
 * row of 'root_table'.  Damaged records are skipped.  Returns false at the end. */
bool ovnha_resync_next(struct ovnha_db_log *log, const char *root_table,
                       struct ovnha_db_record *last, struct ovnha_resync *resync);

/* Finds the bytes before 'resync' that its previous database does not need: those from
 * the end of the schema to the end of the preceding reset.  Stores zeros if there are
 * none. */
void ovnha_resync_find_obsolete(struct ovnha_db_log *log, const char *root_table,
                                const struct ovnha_resync *resync, off_t *begin,
                                off_t *end);

/* The last generation marker of 'resource' before 'resync', or "". */
void ovnha_resync_generation(struct ovnha_db_log *log, const struct ovnha_resync *resync,
                             const char *resource, char generation[OVNHA_UUID_SIZE]);

#endif
