/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_REPLACE_STREAM_H
#define LIBOVNHA_REPLACE_STREAM_H

#include <ovnha/database.h>

#include "../ovsdb/row_store.h"

/* Internal: replaces the contents of a server's database as ovnha/replace.h describes,
 * without keeping the server's rows or the transaction in memory. */

struct ovnha_replacement {
    const struct ovnha_database *database;
    const char *resource;
    const char *method;                  /* of the server */
    const struct ovnha_row_store *saved; /* has the server's schema */

    /* The rest is optional. */
    json_t *trailer; /* operations that end the transaction */
    /* Called after the comparison, immediately before the transaction is sent. */
    void (*sending)(void *aux);
    void *aux;
    /* Receives every row as the transaction finds it.  After a failure, discard them. */
    struct ovnha_row_visitor replaced;
};

struct ovnha_replacement_outcome {
    size_t n_operations; /* without the trailer */
    bool complete;       /* false if a client deleted a row that was to be updated */
};

/* Compares the server's rows with `saved`, and sends one transaction.  Errors are those
 * of ovnha_ovsdb_transact(); a concurrent write can cause OVNHA_ERR_REFUSED. */
[[nodiscard]] enum ovnha_result
ovnha_replace_stream(const struct ovnha_replacement *replacement,
                     struct ovnha_replacement_outcome *outcome, ovnha_msec deadline,
                     struct ovnha_err *err);

#endif
