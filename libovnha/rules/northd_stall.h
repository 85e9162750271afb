/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_NORTHD_STALL_H
#define OVNHA_RULES_NORTHD_STALL_H

#include <stdint.h>
#include <sys/types.h>

#include <ovnha/deadline.h>

/* Recognizes an ovn-northd that runs, but applies no change.  sb_cfg shows that for any
 * ovn-northd, but only after a client has raised nb_cfg.  The commit counters show it for
 * every change, but only of a local process. */

struct ovnha_northd_sample {
    ovnha_msec at;
    bool has_cfg, has_commits;
    int64_t nb_cfg, sb_cfg;
    pid_t pid;                   /* of the local ovn-northd, or 0 */
    uint64_t failed, successful; /* its commits */
};

/* Initialize with zeros. */
struct ovnha_northd_stall {
    struct ovnha_northd_sample last; /* with the last known value of each part */
    ovnha_msec behind_since;         /* sb_cfg has stood behind nb_cfg since then; or 0 */
    ovnha_msec failing_since;        /* most commits have failed since then; or 0 */
    ovnha_msec usual_ms;             /* how long slow changes have recently taken */
};

void ovnha_northd_stall_observe(struct ovnha_northd_stall *stall,
                                const struct ovnha_northd_sample *sample);

/* For how long no change has been applied, if that is much longer than usual; otherwise
 * 0. *is_failing tells whether failed commits are the cause. */
ovnha_msec ovnha_northd_stall_ms(const struct ovnha_northd_stall *stall,
                                 bool *is_failing);

#endif
