/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_KEPT_H
#define OVNHA_FEEDER_KEPT_H

#include "scan.h"

/* Kept hashes: the result of a scan, stored in a file.  README.md has the rules. */

/* Initialize `rows.schema` and leave the rest zero. */
struct feeder_kept {
    struct feeder_prefix prefix; /* that was scanned */
    pid_t server;                /* that had the file then, or 0 */
    struct feeder_rows rows;     /* after a load, only feeder_rows_get() finds them */
    struct feeder_references references;
};

/* Returns 0 or an errno value. */
int feeder_kept_store(const struct feeder_kept *kept, const char *path,
                      const uint8_t key[FEEDER_KEY_SIZE]);

/* These try the files whose paths begin with `stem`, which may be NULL.  The caller must
 * check `prefix` against the database file. */
bool feeder_kept_load(struct feeder_kept *kept, const char *stem,
                      const uint8_t key[FEEDER_KEY_SIZE]);
bool feeder_kept_find_key(const char *stem, uint8_t key[FEEDER_KEY_SIZE]);

void feeder_kept_free(struct feeder_kept *kept);

#endif
