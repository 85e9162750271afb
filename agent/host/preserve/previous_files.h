/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_PREVIOUS_FILES_H
#define OVNHA_AGENT_HOST_PREVIOUS_FILES_H

#include <ovnha/continuity.h>

#include "agent/base/context.h"

/* Keeps what each database held before a resync.
 *
 * ovsdb-server also resyncs on its own, so the source is the database file itself
 * (libovnha/copies/resync.h).  Because the server can compact the file at any time, a
 * hard link beside it, ovnha-previous.DB.INODE, pins the file until it has been scanned.
 * The link takes no space until a compaction and is replaced by the next update,
 * which also passes the compacted file to the undo history (undo_store.h).
 *
 * Nothing here fails or delays replication: errors are only logged. */

/* Pins the file of database 'i', unless the disk is nearly full.  Does not wait for the
 * disk. */
void ovnha_previous_files_pin(const struct ovnha_context *context, size_t i);

/* Call before a resume, which leaves no reset in the file, while the replica is at rest.
 * A hard link, ovnha-resumed.DB.TIME.SIZE.ROWS, marks the file's present end until an
 * update has copied it.  A failed copy is retried for a day, unless the disk is nearly
 * full; the name then ends with the time of the next attempt.
 *
 * Does nothing if the disk is nearly full.  Returns false if it fails. */
bool ovnha_previous_files_mark(const struct ovnha_context *context, size_t i,
                               uint64_t rows);

/* Releases 'file', a former file of database 'i' that the caller preserves whole. */
void ovnha_previous_files_unpin(const struct ovnha_context *context, size_t i,
                                const char *file);

/* After the file of database 'i' was replaced or deleted while no server ran: quarantines
 * the former file, if only its pin is left of it.  Blocks on the disk. */
void ovnha_previous_files_rescue(const struct ovnha_context *context, size_t i,
                                 const struct ovnha_file_note *note);

/* Whether an update is due.  Read-only and cheap, for monitors without a daemon. */
bool ovnha_previous_files_are_pending(const struct ovnha_context *context);

/* Copies the contents before each new resync, releases compacted files and enforces the
 * limits.  May block on the disk.  Does nothing while another update runs. */
void ovnha_previous_files_update(const struct ovnha_context *context);

/* Gives up the disk space that exceeds the limits now, without copying anything. */
void ovnha_previous_files_make_room(const struct ovnha_context *context);

#endif
