/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_FORECAST_H
#define OVNHA_AGENT_CLUSTER_FORECAST_H

#include <ovnha/err.h>
#include <ovnha/facts.h>

/* What Pacemaker would do if the active node gave up its role in favor of another. */
struct ovnha_forecast {
    char promoted[OVNHA_NODE_SIZE]; /* the host that would have the role, or "" */
    /* "" if the address would be with the role.  Otherwise a phrase for the status, such
     * as "the virtual IP vip would stay on node1". */
    char stranded[OVNHA_ERR_SIZE];
};

/* Simulates a move of the primitive `resource` between two hosts, on a copy of the live
 * CIB.  Writes no file, and blocks for four seconds at most.  OVNHA_ERR_UNAVAILABLE if
 * one of Pacemaker's tools fails. */
enum ovnha_result ovnha_forecast_ask(const char *resource, const char *from,
                                     const char *to, struct ovnha_forecast *forecast,
                                     struct ovnha_err *err) OVNHA_MUST_USE;

#endif
