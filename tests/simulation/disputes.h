/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_SIMULATION_DISPUTES_H
#define OVNHA_TESTS_SIMULATION_DISPUTES_H

#include "commands.h"
#include "images.h"
#include "lineages.h"
#include "stories.h"

/* The events that bring different histories together, for stories and random sequences.
 * They let time pass. */

/* For a start, a failover or a resync, and for the daemons to agree on it. */
#define STEP_MS ((ovnha_msec)15000)

/* Each restart opens a generation. */
void restart_in_place(int times);

/* A node that has outlived its replicas needs no other node to be promoted again. */
enum cluster_end { ALL_AT_ONCE, REPLICAS_FIRST };

/* Runs a test cluster on the present disks of the hosts, which must be off, and cuts its
 * power.  Returns the image of its active node.  The hosts get their disks back. */
const struct image *run_test_cluster(int n_restarts, enum cluster_end end);

enum cib_on_disk { NO_CIB, NEWER_CIB };

/* Switches the host off, and replaces its disk. */
void install_image(struct host *host, const struct image *image, enum cib_on_disk cib);
/* The host boots while the others are off, and an administrator gives it quorum. */
void boot_alone(struct host *host);
/* The host boots, and the active node must serve without a pause. */
void join_without_pause(struct host *host);

/* Whether `ovnha status` has this reason code for the host. */
bool has_reason(struct host *host, const char *code);

#endif
