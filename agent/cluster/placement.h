/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_PLACEMENT_H
#define OVNHA_AGENT_CLUSTER_PLACEMENT_H

#include <stddef.h>

#include <ovnha/err.h>
#include <ovnha/facts.h>

/* Where Pacemaker may run and promote copies, by its own scheduler: constraints of every
 * kind, rules and attributes too, mean here what they mean there. */

struct ovnha_placement {
    bool known;
    size_t copies; /* how many run at most (clone-max) */
    size_t n_never;
    char never[OVNHA_NODES_MAX][OVNHA_NODE_SIZE]; /* no guarded copy ever runs there */
    size_t n_allowed; /* in an opt-in cluster a node may be in neither list */
    char allowed[OVNHA_NODES_MAX][OVNHA_NODE_SIZE];
    size_t n_barred;
    char barred[OVNHA_NODES_MAX][OVNHA_NODE_SIZE]; /* one runs, and is not promoted */
    size_t clone_max; /* unlike `copies`, without orphans from the operation history */
    size_t n_placed;
    char placed[OVNHA_NODES_MAX][OVNHA_NODE_SIZE]; /* has an instance, or will get one */
    size_t n_spare;
    char spare[OVNHA_NODES_MAX][OVNHA_NODE_SIZE]; /* has none, but could run one now */
};

bool ovnha_placement_never(const struct ovnha_placement *placement, const char *node);
/* True also when nothing is known. */
bool ovnha_placement_allows(const struct ovnha_placement *placement, const char *node);
bool ovnha_placement_barred(const struct ovnha_placement *placement, const char *node);

/* What crm_simulate(8) prints with --show-scores and --output-as=xml. */
bool ovnha_placement_read(const char *xml, const char *resource,
                          struct ovnha_placement *placement);

/* Ask it about the cluster as it is, or about the configuration in `file`: 0.1 s of a
 * processor, and two seconds at most. */
[[nodiscard]] enum ovnha_result ovnha_placement_ask(const char *resource,
                                                    const char *file,
                                                    struct ovnha_placement *placement,
                                                    struct ovnha_err *err);

#endif
