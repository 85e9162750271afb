/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_TLS_H
#define OVNHA_GATE_TLS_H

#include "tls_context.h"

/* The current TLS credentials, and their renewal. */

/* Turns TLS on, or exits unless the policy is lenient.  `files` holds file names.  Both
 * arguments must remain valid. */
void gate_tls_open(const struct gate_credentials *files,
                   const struct gate_tls_policy *policy);

/* Replaces the credentials with PEM text.  On failure, the previous ones stay in use. */
[[nodiscard]] enum ovnha_result gate_tls_load(const struct gate_credentials *pem,
                                              struct ovnha_err *err);

/* These return the server or client side of a new TLS session, or NULL if TLS is off.
 * `target` names the server in the log, and must remain valid. */
SSL *gate_tls_accept(int fd);
SSL *gate_tls_accept_control_plane(int fd); /* see control_plane.h */
SSL *gate_tls_connect(int fd, const char *target);

/* Logs why an operation on `tls` failed, unless the peer just disconnected. */
void gate_tls_log_failure(const SSL *tls);

/* Where renewed credentials come from: "off", "files" or "control". */
const char *gate_tls_source(void);

#endif
