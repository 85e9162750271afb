/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_FORECAST_H
#define OVNHA_AGENT_CLUSTER_FORECAST_H

#include <ovnha/deadline.h>
#include <ovnha/err.h>
#include <ovnha/facts.h>

/* What Pacemaker would do if the active node gave up its role in favor of another. */
struct ovnha_forecast {
    char promoted[OVNHA_NODE_SIZE]; /* the host that would have the role, or "" */
    /* "" if the address would be with the role.  Otherwise a phrase for the status, such
     * as "the virtual IP vip would stay on node1". */
    char stranded[OVNHA_ERR_SIZE];
};

#define OVNHA_FORECAST_MAX_MS 60000

/* Reads like a cluster property: "ADMIN_EPOCH.EPOCH NUM_UPDATES" of the live CIB.  It is
 * "" if a rule has a date, because the version then does not determine the forecast. */
#define OVNHA_CIB_VERSION "#cib-version"

/* Simulates a move of the primitive `resource` between two hosts, on a copy of the live
 * CIB.  Writes no file, and blocks for some seconds, or with a large CIB for up to
 * OVNHA_FORECAST_MAX_MS.  Fails if one of Pacemaker's tools fails. */
[[nodiscard]] enum ovnha_result ovnha_forecast_ask(const char *resource, const char *from,
                                                   const char *to,
                                                   struct ovnha_forecast *forecast,
                                                   struct ovnha_err *err);

struct ovnha_forecast_question {
    const char *resource, *from, *to;
    const char *constraint; /* the XML of the switchover's; NULL: nothing is changed */
    ovnha_msec deadline;
};

// NOLINTNEXTLINE(bugprone-reserved-identifier): most users lack the headers of libxml2
struct _xmlDoc;

/* Simulates a switchover on a copy of `cib`: `during` is the state with its constraint,
 * and `after` the state once that is removed. */
[[nodiscard]] enum ovnha_result ovnha_forecast_switchover(
    struct _xmlDoc *cib, const struct ovnha_forecast_question *question,
    struct ovnha_forecast *during, struct ovnha_forecast *after, struct ovnha_err *err);

#endif
