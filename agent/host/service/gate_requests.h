/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_SERVICE_GATE_REQUESTS_H
#define OVNHA_AGENT_HOST_SERVICE_GATE_REQUESTS_H

#include <jansson.h>

#include <ovnha/unixctl.h>

#include "agent/base/context.h"

/* Blocking requests to the gate of database `i` (gate/README.md). */

/* A gate answers within milliseconds, also under load.  The first limit is for a
 * request that can be repeated later. */
#define OVNHA_GATE_ANSWER_MS 250
#define OVNHA_GATE_HUNG_MS   3000

/* *status is a new reference, or NULL after a failure, which is logged once. */
[[nodiscard]] enum ovnha_result ovnha_gate_ask_status(const struct ovnha_context *context,
                                                      size_t i, json_t **status,
                                                      ovnha_msec deadline);

/* Sets the inactivity probe for replicas to that of the parameters. */
[[nodiscard]] enum ovnha_result ovnha_gate_set_probe(const struct ovnha_context *context,
                                                     size_t i, ovnha_msec deadline,
                                                     struct ovnha_err *err);

/* Gives clients a moment to receive the replies that the server has already sent. */
void ovnha_gate_drain(const struct ovnha_context *context, size_t i, ovnha_msec deadline);

/* Passes the TLS files to the gate, which may lack the permission to read them.  It
 * ignores a set that it has already, or that is worse than that one. */
[[nodiscard]] enum ovnha_result
ovnha_gate_offer_credentials(const struct ovnha_context *context, size_t i,
                             struct ovnha_err *err);

/* The key, the certificate, the CA, and the control plane's CA if there is one. */
#define OVNHA_GATE_PEM_FILES 4

/* The paths of those files in the gate's stored arguments, as a new array that is empty
 * without TLS. */
json_t *ovnha_gate_tls_paths(const struct ovnha_context *context, size_t i);

/* Changes when one of the files does. */
uint64_t ovnha_gate_tls_stamp(const json_t *paths);

/* The command for that, and the texts that it refers to. */
struct ovnha_gate_credentials {
    struct ovnha_unixctl_command command;
    char *text[OVNHA_GATE_PEM_FILES];
};

/* After a failure, there is nothing to free. */
[[nodiscard]] enum ovnha_result
ovnha_gate_credentials_read(const json_t *paths, struct ovnha_gate_credentials *pem,
                            struct ovnha_err *err);
void ovnha_gate_credentials_free(struct ovnha_gate_credentials *pem);

#endif
