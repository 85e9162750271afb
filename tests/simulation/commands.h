/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_SIMULATION_COMMANDS_H
#define OVNHA_TESTS_SIMULATION_COMMANDS_H

#include "hosts.h"

/* Commands of an administrator that rewrite Pacemaker's bookkeeping.  Each runs on a host
 * that has Pacemaker and quorum, and has no effect if there is none.  They let time pass.
 */

void await_operation(const struct host *host);

/* For an absent node, both erase the operation results, but not the entry.  For a present
 * one, a cleanup does so only after a failure. */
void refresh_node(struct host *host);
void clean_up_node(struct host *host);
/* Without a node, they affect only those that are present. */
void refresh_all(void);
void clean_up_all(void);
void clean_up_fencing_history(void);

/* Pacemaker and Corosync stop, and leave the instance as it is. */
void leave_cluster(struct host *host);
/* The same after the stop of a managed instance, unless another host has left. */
void stop_cluster(struct host *host);
/* Pacemaker probes the instance. */
void boot(struct host *host);
/* Unlike power_off(), it leaves the fencing to Pacemaker. */
void lose_host(struct host *host);
void reboot_host(struct host *host);
/* A host outside the cluster loses its network for 10 s. */
void unplug(struct host *host);

/* Pacemaker first stops a managed instance.  Corosync continues to run. */
void stop_pacemaker(struct host *host);
void start_pacemaker(struct host *host);

/* Switches the host off and removes it from the cluster.  Returns false, like a careful
 * administrator, unless another host serves and all remaining hosts have their data. */
bool remove_node(struct host *host);
/* Adds a host with an empty disk: in the place of a removed one, or else as the third.
 * Returns NULL if there is no place, or if a configured host is absent. */
struct host *add_node(bool has_new_name);

/* reinit.c: runs `ovnha reinit`, and returns whether the start has moved the files. */
bool reinit_node(struct host *host);

/* Runs one of these commands, drawn at random, and prints it. */
void rewrite_any_bookkeeping(struct host *host);
/* Starts Pacemaker where it was stopped, and adds a host for one that was removed. */
void complete_cluster(void);
/* assert_all_is_well(), for a sequence that may have removed nodes. */
void assert_all_is_well_after_removals(void);

#endif
