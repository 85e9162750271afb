/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_FENCE_REQUEST_H
#define OVNHA_CLI_FENCE_REQUEST_H

#include <stddef.h>

#include <ovnha/deadline.h>
#include <ovnha/endpoint.h>
#include <ovnha/err.h>
#include <ovnha/facts.h>

/* What the fencer or an administrator asks of fence_ovnha_delay. */

#define OVNHA_NEIGHBORS_MAX 4

struct ovnha_fence_request {
    char action[32];
    char target[OVNHA_NODE_SIZE];
    ovnha_msec step_ms;
    size_t n_neighbors;
    char neighbor[OVNHA_NEIGHBORS_MAX][OVNHA_ADDR_SIZE];
};

/* Reads the arguments or, without any, the NAME=VALUE lines of standard input.  After an
 * error, the request still has all valid options, so that a race can use them. */
[[nodiscard]] enum ovnha_result
ovnha_fence_request_read(char *const *arguments, struct ovnha_fence_request *request,
                         struct ovnha_err *err);

/* The agent's description, in XML. */
extern const char ovnha_fence_metadata[];

#endif
