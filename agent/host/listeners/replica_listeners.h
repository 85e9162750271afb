/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_REPLICA_LISTENERS_H
#define OVNHA_AGENT_HOST_REPLICA_LISTENERS_H

#include "agent/base/context.h"
#include "listener_db.h"

/* The read-only listeners for replicas of database `i`, one for each corosync link.  They
 * are in a listener database that is attached only while they are open: from Open vSwitch
 * 3.3 on, a replica makes itself active if its source lacks one of its databases.
 *
 * The server of a synchronous database has one Unix socket instead, and its gate listens
 * on the links.
 *
 * `first` is the passive method on the first link. */

#define OVNHA_REPLICA_LISTENERS_DB "OVNHA_Listeners"
#define OVNHA_REPLICA_LISTENERS_REMOTE                                                   \
    OVNHA_LISTENER_DB_REMOTE(OVNHA_REPLICA_LISTENERS_DB)

/* The passive methods on all links, as a new array. */
json_t *ovnha_replica_listeners_methods(const struct ovnha_context *context,
                                        const struct ovnha_facts *facts, size_t i,
                                        const char *first);

/* Writes the database file for the running server to attach, and returns its path. */
enum ovnha_result ovnha_replica_listeners_create(const struct ovnha_context *context,
                                                 const struct ovnha_facts *facts,
                                                 size_t i, const char *first,
                                                 char path[OVNHA_PATH_SIZE],
                                                 struct ovnha_err *err) OVNHA_MUST_USE;

/* The `first` that the file was last written with, or "" if unknown.  It does not query
 * the server. */
void ovnha_replica_listeners_first(const struct ovnha_context *context, size_t i,
                                   char first[OVNHA_METHOD_SIZE]);

/* These two compare or update the attached database.  If none is attached, or `first` is
 * "", there is nothing to update. */
enum ovnha_result ovnha_replica_listeners_check(const struct ovnha_context *context,
                                                const struct ovnha_facts *facts, size_t i,
                                                const char *first, bool *up_to_date,
                                                ovnha_msec deadline,
                                                struct ovnha_err *err) OVNHA_MUST_USE;
enum ovnha_result ovnha_replica_listeners_update(const struct ovnha_context *context,
                                                 const struct ovnha_facts *facts,
                                                 size_t i, const char *first,
                                                 ovnha_msec deadline,
                                                 struct ovnha_err *err) OVNHA_MUST_USE;

#endif
