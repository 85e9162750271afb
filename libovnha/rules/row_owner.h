/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_ROW_OWNER_H
#define LIBOVNHA_ROW_OWNER_H

#include <ovnha/rows.h>

/* The value of OVNHA_ROWS_OWNER_KEY in the row's external_ids, or NULL. */
const char *ovnha_rows_owner(json_t *row);

#endif
