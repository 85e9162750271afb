/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_JUDGE_BUNDLE_H
#define OVNHA_CLI_VIEW_JUDGE_BUNDLE_H

#include "overview.h"

/* Findings about a bundle that both `ovnha status` and `ovnha doctor` report. */

/* Hosts that run a guarded instance without the proxy. */
void ovnha_find_stopped_proxies(struct ovnha_findings *findings,
                                const struct ovnha_cli_cluster *cluster);

/* The capabilities and mounts that the daemons miss in their containers. */
void ovnha_find_container_defects(struct ovnha_findings *findings,
                                  const struct ovnha_overview *overview);

/* The capabilities that the daemon uses, up to a NULL name. */
extern const struct ovnha_capability {
    const char *name;
    const char *effect; /* of its absence */
} ovnha_capabilities[];

/* Reports the capabilities in 'missing' for 'node', or for the bundle if that is "". */
void ovnha_find_missing_capabilities(struct ovnha_findings *findings,
                                     const struct ovnha_cli_cluster *cluster,
                                     const char *node,
                                     const struct ovnha_overview_list *missing);

/*
 * The commands that fix the last finding.
 */

/* 'option' is "NAME=VALUE". */
void ovnha_by_container_option(struct ovnha_findings *findings,
                               const struct ovnha_cli_cluster *cluster,
                               const char *option);

/* 'added' is one or more options of the container runtime. */
void ovnha_by_run_options(struct ovnha_findings *findings,
                          const struct ovnha_cli_cluster *cluster, const char *added);

/* Mounts the host's 'source' at 'target', instead of any other mapping of 'target'. */
void ovnha_by_mount(struct ovnha_findings *findings,
                    const struct ovnha_cli_cluster *cluster, const char *source,
                    const char *target);

#endif
