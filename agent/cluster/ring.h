/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_RING_H
#define OVNHA_AGENT_CLUSTER_RING_H

#include <stddef.h>
#include <stdint.h>

#include <ovnha/err.h>

/* The members of Corosync's current ring.
 *
 * Corosync reports quorum only after its services have synchronized on a new ring.  In a
 * partial partition, an isolated node can form one ring after another without finishing,
 * while the majority has long promoted another node.  The ring's members are published in
 * cmap before the synchronization starts, so they show the loss of quorum in time. */

struct ovnha_ring;

/* *fd becomes readable when the members change, or Corosync reloads its configuration. */
[[nodiscard]] enum ovnha_result ovnha_ring_open(struct ovnha_ring **ring, int *fd,
                                                struct ovnha_err *err);
void ovnha_ring_close(struct ovnha_ring *ring);

/* Reads the changes, and stores whether a reload was among them.  Returns false if the
 * connection to Corosync is lost. */
bool ovnha_ring_dispatch(struct ovnha_ring *ring, bool *reloaded);

/* Notes the members for which Corosync has reported quorum or its loss. */
void ovnha_ring_set_reported(struct ovnha_ring *ring, const uint32_t *members, size_t n);

/* Whether one of those members is missing from the current ring. */
bool ovnha_ring_has_unreported_loss(const struct ovnha_ring *ring);

/* True only if Corosync has not reported on the current members yet, and they cannot have
 * quorum, even with the vote of a quorum device.  False if that is unknown, or depends on
 * votequorum's last_man_standing, auto_tie_breaker, allow_downscale or master_wins.
 *
 * Does not block: a child process asks for the votes, and a later call has the result. */
bool ovnha_ring_lacks_quorum(struct ovnha_ring *ring);

/* All are 0 if they are unknown, or if the quorum does not depend on them alone. */
struct ovnha_votes {
    unsigned remaining, needed; /* `remaining` counts only nodes */
    unsigned of_device;         /* as configured; 0 without a quorum device */
    bool has_device_vote;       /* that node has it now */
};

/* The votes after the loss of the node `id`.  Needs root, and blocks for up to 1 s. */
struct ovnha_votes ovnha_ring_votes_without(const char *id);

#endif
