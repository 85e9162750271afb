/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_PEERS_CLIENT_STAMP_H
#define OVNHA_AGENT_RESIDENT_PEERS_CLIENT_STAMP_H

#include <stdint.h>
#include <sys/types.h>

#include <ovnha/database.h>

/* How far a database file has been examined.  It starts as zeros. */
struct ovnha_client_stamp {
    uint64_t value;
    uint64_t file_stamp;
    ino_t inode;
    off_t size;
};

/* A number that changes whenever the file at `path` gets a transaction that changes more
 * than the markers and tokens of `resource`.  It also changes if that is unknown, as
 * after a compaction or an error.  It is never 0. */
uint64_t ovnha_client_stamp(struct ovnha_client_stamp *stamp, const char *path,
                            const struct ovnha_database *database, const char *resource);

#endif
