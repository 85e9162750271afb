/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_FEEDER_NOTES_H
#define OVNHA_AGENT_HOST_FEEDER_NOTES_H

#include "agent/base/context.h"

/* What this host knows against resuming database `i`.  The notes are files, which the
 * daemon shares with its workers and its successors. */

/* Stores the result of the probe for process `server`.  `problem` is "" if it passed. */
void ovnha_feeder_note_probe(const struct ovnha_context *context, size_t i, pid_t server,
                             const char *problem);

/* Returns false if that process has not been probed. */
bool ovnha_feeder_read_probe(const struct ovnha_context *context, size_t i, pid_t server,
                             char problem[OVNHA_ERR_SIZE]);

/* Makes the database suspect (resync_rules.h) for ten minutes, and logs `problem`. */
void ovnha_feeder_note_failure(const struct ovnha_context *context, size_t i,
                               const char *problem);

/* The same when nothing has failed.  The note has no problem, so status does not warn. */
void ovnha_feeder_note_reload(const struct ovnha_context *context, size_t i,
                              const char *reason);

/* Removes the problem from that note, if there is one.  The database stays suspect. */
void ovnha_feeder_excuse_failure(const struct ovnha_context *context, size_t i);

/* Returns false if there was no failure within that time. */
bool ovnha_feeder_read_failure(const struct ovnha_context *context, size_t i,
                               char problem[OVNHA_ERR_SIZE]);

/* Gathers all facts but `is_wider`. */
struct ovnha_resync_facts ovnha_feeder_gather(const struct ovnha_context *context,
                                              const struct ovnha_facts *facts, size_t i);

#endif
