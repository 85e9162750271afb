/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_OVSDB_PATIENT_CLIENT_H
#define OVNHA_OVSDB_PATIENT_CLIENT_H

#include <ovnha/ovsdb.h>
#include <ovnha/unixctl.h>

#include "../base/patience.h"
#include "jsonrpc_socket.h"

/* Connections to a local server on which a deadline is only a minimum: connecting and
 * every later request wait for as long as the server makes progress (base/patience.h).
 * `patience` is copied.  Otherwise these are like the functions without the suffix. */

[[nodiscard]] enum ovnha_result
ovnha_ovsdb_open_patiently(const char *method, const struct ovnha_patience *patience,
                           ovnha_msec deadline, struct ovnha_ovsdb **db,
                           struct ovnha_err *err);

[[nodiscard]] enum ovnha_result
ovnha_unixctl_open_patiently(const char *path, const struct ovnha_patience *patience,
                             ovnha_msec deadline, struct ovnha_unixctl **ctl,
                             struct ovnha_err *err);

#endif
