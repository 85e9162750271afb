/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_COMPAT_RECORD_CONVERT_H
#define OVNHA_COMPAT_RECORD_CONVERT_H

#include <ovnha/record.h>

#include "libovnha/protocol/repl_state.h"

/* A released record is a replication state without voters.  Importing returns `state`. */
struct ovnha_repl_state *ovnha_compat_import(struct ovnha_repl_state *state,
                                             const struct ovnha_record *record);
void ovnha_compat_export(struct ovnha_record *record,
                         const struct ovnha_repl_state *state);

#endif
