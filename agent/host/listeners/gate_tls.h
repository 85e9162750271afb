/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_GATE_TLS_H
#define OVNHA_AGENT_HOST_GATE_TLS_H

#include <jansson.h>

#include "agent/base/params.h"

/* The TLS files and settings of the gate of database `i`.  They are those of its server:
 * the parameters override the row `ssl` of the SSL table, which may be NULL. */

/* Operations that select the Connection rows, then the SSL table.  A new reference. */
json_t *ovnha_gate_tables_query(void);

/* Returns false if there are no files.  They point into the arguments. */
bool ovnha_gate_tls_files(const struct ovnha_params *params, size_t i, const json_t *ssl,
                          struct ovnha_tls_files *files);

/* Appends the gate's options, if there are files. */
void ovnha_gate_tls_add_options(json_t *arguments, const struct ovnha_params *params,
                                size_t i, const json_t *ssl);

#endif
