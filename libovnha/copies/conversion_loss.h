/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_CONVERSION_LOSS_H
#define LIBOVNHA_CONVERSION_LOSS_H

#include "../ovsdb/row_store.h"

/* Internal: what a schema conversion has dropped.  It compares the data, so the cause
 * does not matter: a removed table or column, a column that became ephemeral, a changed
 * type, or rows that became garbage. */

struct ovnha_dropped {
    size_t n;
    char first[128]; /* "TABLE" of a row or "TABLE.COLUMN" of a value; "" if none */
};

struct ovnha_conversion_loss {
    struct ovnha_dropped rows;
    struct ovnha_dropped values; /* of the remaining rows; defaults do not count */
};

[[nodiscard]] enum ovnha_result ovnha_conversion_loss(
    const struct ovnha_row_store *original, const struct ovnha_row_store *converted,
    struct ovnha_conversion_loss *loss, ovnha_msec deadline, struct ovnha_err *err);

#endif
