/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_WORK_H
#define OVNHA_CLI_MOVE_WORK_H

#include <stdbool.h>

#include <jansson.h>
#include <ovnha/deadline.h>

#include "cli/base/common.h"
#include "preflight.h"

/* The DC evaluates the end of a temporary constraint by its own clock.  The other nodes
 * must not take the constraint for expired either, so the end counts from the later of
 * the DC's clock and this node's. */
struct ovnha_cli_dc_clock {
    char dc[OVNHA_NODE_SIZE]; /* "" until the first constraint */
    bool is_known;            /* only a daemon on the DC can report it */
    int64_t offset_ms;        /* from the monotonic clock */
};

/* A command that changes something, while it works: its deadline, what it says, what it
 * sees, and how it is interrupted. */

struct ovnha_cli_work {
    const struct ovnha_cli *cli;
    ovnha_msec began, deadline;
    bool changed; /* Pacemaker was told to change something */
    bool takes_services; /* the resource can be a relay or ovn-northd */
    json_t *json; /* what --json prints at the end; NULL without it */
    struct ovnha_cli_dc_clock dc_clock;
};

/* Looks at the cluster, has `change` do the work, and prints what --json wants; an exit
 * code.  `node`: the operand, or NULL.  SIGINT, SIGTERM and SIGHUP interrupt it in order.
 */
typedef int ovnha_cli_change(struct ovnha_cli_work *work,
                             const struct ovnha_cli_cluster *cluster, const char *node);
int ovnha_cli_work_on(const struct ovnha_cli *cli, ovnha_cli_change *change);

/* The same, but on a node whose cluster services are starting, waits for them first. */
int ovnha_cli_work_after_boot(const struct ovnha_cli *cli, ovnha_cli_change *change);

/* Gives the next part of the work the whole --timeout again. */
void ovnha_cli_renew_deadline(struct ovnha_cli_work *work);

/* A line of progress, with the time since the work began. */
void ovnha_cli_tell(struct ovnha_cli_work *work, const char *format, ...)
    OVNHA_PRINTF(2, 3);

/* What is wrong, on stderr; --json has it as "error".  EXIT_CRITICAL, to be returned. */
int ovnha_cli_complain(struct ovnha_cli_work *work, const char *format, ...)
    OVNHA_PRINTF(2, 3);

/* The findings, one a line and the next step below; true when one may go on: nothing is
 * refused, and whatever is in doubt somebody says yes to (--yes, or on a terminal). */
bool ovnha_cli_tell_findings(struct ovnha_cli_work *work,
                             const struct ovnha_findings *findings);
bool ovnha_cli_accepts(struct ovnha_cli_work *work,
                       const struct ovnha_findings *findings);

/* Asks on a terminal, for what --yes would say; false, and said how, where nobody can. */
bool ovnha_cli_confirm(struct ovnha_cli_work *work, const char *statement);

bool ovnha_cli_interrupted(void);

/* False when that is no use: the deadline has passed, or somebody has interrupted. */
bool ovnha_cli_pause(const struct ovnha_cli_work *work, int msec);

/* How long a look or a change may take: as long as the work, and not forever; it ends
 * when somebody interrupts. */
struct ovnha_cli_limit ovnha_cli_work_limit(const struct ovnha_cli_work *work);

/* Looks, at an idle cluster if it is so within a moment; false, and said why, when
 * Pacemaker does not answer.  Then and otherwise free the cluster. */
bool ovnha_cli_look_when_idle(struct ovnha_cli_work *work,
                              struct ovnha_cli_cluster *cluster);

/* The cluster alone; without a word, since somebody will look again. */
bool ovnha_cli_glance(const struct ovnha_cli_work *work,
                      struct ovnha_cli_cluster *cluster);

/* The same after the deadline or an interruption, for a few seconds. */
bool ovnha_cli_glance_at_last(const struct ovnha_cli_work *work,
                              struct ovnha_cli_cluster *cluster);

/* Runs one of Pacemaker's tools, which changes something, to its end; the second says
 * what went wrong, and returns an exit code. */
enum ovnha_result ovnha_cli_pacemaker(struct ovnha_cli_work *work,
                                      const char *const *argv,
                                      struct ovnha_err *err) OVNHA_MUST_USE;
int ovnha_cli_tell_pacemaker(struct ovnha_cli_work *work, const char *const *argv);

/* Removes the constraint of an earlier command, and reports the result.  Each command
 * begins with that for the leftovers (cli/view/own_constraint.h). */
bool ovnha_cli_remove_earlier(struct ovnha_cli_work *work,
                              const struct ovnha_cli_location *own);

#endif
