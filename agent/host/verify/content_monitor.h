/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CONTENT_MONITOR_H
#define OVNHA_AGENT_HOST_CONTENT_MONITOR_H

#include <jansson.h>

#include <ovnha/database.h>
#include <ovnha/deadline.h>
#include <ovnha/err.h>

/* Keeps the digests (content_digest.h) of one database on a local server up to date, and
 * reports them at barriers.  Every function blocks, so this is for a child process.
 * After a failure the monitor can only be closed. */

struct ovnha_content_monitor;

struct ovnha_content_source {
    const char *method; /* "unix:PATH" */
    const struct ovnha_database *database;
    const char *resource;
    const char *session; /* unique; barrier values start with it */
    json_t *columns;     /* {TABLE: [COLUMN...]} to be compared */
};

/* {"version": VERSION, "columns": {TABLE: [COLUMN...]}} of the schema that the server
 * uses, without ephemeral columns: each server writes those for itself. */
[[nodiscard]] enum ovnha_result
ovnha_content_schema(const char *method, const char *database, json_t **summary,
                     ovnha_msec deadline, struct ovnha_err *err);

/* Reads all rows, in batches between which the server serves other clients. */
[[nodiscard]] enum ovnha_result
ovnha_content_monitor_open(const struct ovnha_content_source *source,
                           struct ovnha_content_monitor **monitor, ovnha_msec deadline,
                           struct ovnha_err *err);
void ovnha_content_monitor_close(struct ovnha_content_monitor *monitor);

/* Applies updates until `fd` is readable or the next barrier has arrived. */
[[nodiscard]] enum ovnha_result
ovnha_content_monitor_idle(struct ovnha_content_monitor *monitor, int fd,
                           ovnha_msec deadline, struct ovnha_err *err);

/* Writes barrier `number` if `writes`, and applies updates up to the one that has it. */
[[nodiscard]] enum ovnha_result
ovnha_content_monitor_reach(struct ovnha_content_monitor *monitor, long long number,
                            bool writes, ovnha_msec deadline, struct ovnha_err *err);

/* Returns {"rows": N, "tables": {TABLE: DIGEST}} and begins a new window.  Digests are
 * detailed for the tables that are keys of `detailed`. */
json_t *ovnha_content_monitor_report(struct ovnha_content_monitor *monitor,
                                     const json_t *detailed);

#endif
