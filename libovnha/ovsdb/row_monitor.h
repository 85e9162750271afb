/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_ROW_MONITOR_H
#define LIBOVNHA_ROW_MONITOR_H

#include "row_store.h"

/* Internal: reads all rows of a database on a local server, and follows their changes,
 * without blocking the server for long.  Every function blocks its caller, and accepts
 * OVNHA_NO_DEADLINE.  After a failure the monitor can only be closed. */

struct ovnha_row_monitor;

struct ovnha_row_source {
    const char *method; /* "unix:PATH" */
    const char *database;
    json_t *schema;  /* the server's; it is only used to open the monitor */
    json_t *columns; /* {TABLE: [COLUMN...]}; it must outlast the monitor */

    /* Gets each row once with `old` NULL, and then each of its changes.  `row` has all
     * columns, or is NULL for a deletion.  The arguments are borrowed. */
    void (*change)(void *aux, const char *table, const char *uuid, json_t *old,
                   json_t *row);
    void *aux;
};

/* A new object {TABLE: [COLUMN...]} with the sorted columns that are not ephemeral. */
json_t *ovnha_persistent_columns(json_t *schema);

/* When this returns, the changes add up to a state that the server had. */
[[nodiscard]] enum ovnha_result
ovnha_row_monitor_open(const struct ovnha_row_source *source,
                       struct ovnha_row_monitor **monitor, ovnha_msec deadline,
                       struct ovnha_err *err);
void ovnha_row_monitor_close(struct ovnha_row_monitor *monitor);

/* Further messages may be buffered while this descriptor is not readable. */
int ovnha_row_monitor_fd(const struct ovnha_row_monitor *monitor);

/* Handles one message of the server. */
[[nodiscard]] enum ovnha_result
ovnha_row_monitor_receive(struct ovnha_row_monitor *monitor, ovnha_msec deadline,
                          struct ovnha_err *err);

/* Runs a transaction on the monitor's connection, and takes over `operation`. */
[[nodiscard]] enum ovnha_result
ovnha_row_monitor_transact(struct ovnha_row_monitor *monitor, json_t *operation,
                           ovnha_msec deadline, struct ovnha_err *err);

/* Fills an empty store, which has the server's schema, with a consistent snapshot. */
[[nodiscard]] enum ovnha_result ovnha_row_monitor_copy(const char *method,
                                                       struct ovnha_row_store *rows,
                                                       struct ovnha_err *err);

#endif
