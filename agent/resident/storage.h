/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_STORAGE_H
#define OVNHA_AGENT_RESIDENT_STORAGE_H

#include "agent/host/database/file_sync.h"
#include "agent/resident/base.h"
#include "agent/resident/storage/final_state.h"

/* The local database files: flushing, compaction, repair, detection of replaced files,
 * and preserved databases. */

void ovnha_storage_destroy(struct resident_storage *storage);
void ovnha_storage_stop(struct resident *r);

/* State. */

/* Whether a database file is not the one that this node held. */
bool ovnha_storage_is_replaced(const struct resident *r);
/* 1 + the index of the database that ovsdb-tool rewrote, or 0. */
size_t ovnha_storage_compacted_offline(const struct resident *r);
/* The damage that a server was started on, or "". */
const char *ovnha_storage_damage_ban(const struct resident *r);
/* Why the disk of database `i` cannot be written, or "". */
const char *ovnha_storage_write_trouble(const struct resident *r, size_t i);
/* How the file system of the replication state has failed, or "". */
const char *ovnha_storage_state_failure(const struct resident *r);
/* That the disk of the replication state is hung, or "". */
const char *ovnha_storage_state_hang(const struct resident *r);
/* The same for any disk. */
const char *ovnha_storage_hung_disk(const struct resident *r);
/* Whether a proof is requested, and a write and a flush in the state directory that began
 * after the request have succeeded. */
bool ovnha_storage_has_proof(const struct resident *r);
/* The flush state of database `i` as of the last turn. */
const struct ovnha_file_synced *ovnha_storage_synced(const struct resident *r, size_t i);
/* The same, as the flushing child reports it now. */
struct ovnha_file_synced ovnha_storage_synced_now(const struct resident *r, size_t i);
/* An upper bound for the age of the oldest data of database `i` that a power loss would
 * destroy, or 0. */
ovnha_msec ovnha_storage_unflushed_ms(const struct resident *r, size_t i);
/* Whether that exceeded OVNHA_UNFLUSHED_MAX_MS for any database at the last turn. */
bool ovnha_storage_is_flush_overdue(const struct resident *r);
/* Whether the flusher of a durable database is blocked on a hung disk. */
bool ovnha_storage_has_hung_flusher(const struct resident *r);

/* Whether all that has been written to the durable databases is on disk. */
bool ovnha_storage_is_flushed(const struct resident *r);

/* What one flush may take on this node's disk, judging by the recent ones.  A limit for a
 * wait that includes flushes must allow for it. */
int ovnha_storage_flush_allowance_ms(const struct resident *r);
/* How long the write of a state file may go without progress. */
int ovnha_storage_write_limit_ms(const struct resident *r);
/* The path from which the file that server `i` writes to can be read. */
const char *ovnha_storage_file(const struct resident *r, size_t i);
/* Whether a mount or a directory has changed since the servers were started. */
bool ovnha_storage_has_moved(const struct resident *r);
/* If server `i` does not serve the file at its path: why, as a continuation of "the
 * server".  Otherwise "". */
const char *ovnha_storage_file_problem(const struct resident *r, size_t i);
/* The same, but only if it takes a restart of the instance to resolve that. */
const char *ovnha_storage_mismatch(const struct resident *r, size_t i);

/* Events. */

/* Call on every turn; `is_asked` while a proof is requested.  It never waits. */
void ovnha_storage_watch_state_disk(struct resident *r, bool is_asked);
/* If the state directory is hung, makes a stop fail until it responds again. */
void ovnha_storage_request_fencing(struct resident *r);

/* Compares the servers' open files with the files at their paths. */
void ovnha_storage_check_open_files(struct resident *r);

/* Whether the file of database `i` is known to differ from its server's memory. */
bool ovnha_storage_needs_repair(const struct resident *r, size_t i);

/* Has the file of database `i` verified soon. */
void ovnha_storage_damage_suspected(struct resident *r, size_t i);

/* Flushing, compaction and repair.  None of these waits for the disk. */

/* Has the file rewritten from the server's memory soon, whatever its size. */
void ovnha_storage_request_compaction(struct resident *r, size_t i);
/* Whether that request is pending, or any compaction is running. */
bool ovnha_storage_awaits_compaction(const struct resident *r, size_t i);

/* Starts the child that flushes the files. */
[[nodiscard]] enum ovnha_result ovnha_resident_keep_files(struct resident *r,
                                                          struct ovnha_err *err);
void ovnha_resident_watch_files(struct resident *r);
json_t *ovnha_resident_files_to_json(const struct resident *r);
/* At startup: checks that the files are the ones that this node held. */
void ovnha_resident_check_replaced_files(struct resident *r);
void ovnha_resident_load_damage_ban(struct resident *r);
/* Trusts the current files: the instance was confirmed, or chosen by an administrator. */
void ovnha_resident_accept_files(struct resident *r);
/* The same for the active node, whose servers rewrite the files first. */
void ovnha_resident_accept_served_files(struct resident *r);

/* Preserved databases, which `ovnha-helper set-aside` processes. */

/* Tells the other nodes what this one had when it wrote the marker of `generation`.
 * `has_all_confirmed` refers to the writes that a gate of the last one acknowledged. */
void ovnha_storage_publish_inheritance(struct resident *r, const char *generation,
                                       bool has_all_confirmed);
/* Keeps that current while this node serves.  Call on every turn. */
void ovnha_storage_update_inheritance(struct resident *r, bool awaits_replica,
                                      bool may_leak);
void ovnha_resident_settle_aside(struct resident *r);
void ovnha_resident_leave_aside(struct resident *r);

#endif
