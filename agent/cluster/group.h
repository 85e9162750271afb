/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_GROUP_H
#define OVNHA_AGENT_CLUSTER_GROUP_H

#include "provider.h"

/* The helpers of one resource on all nodes, as a corosync process group: messages
 * reach every member in the same order, and a member's loss is an event in that
 * order.  Messages are JSON objects; nodes are known here by corosync's numbers. */

/* `resource` is known to every node under the same name.  OVNHA_ERR_UNAVAILABLE when
 * there is no corosync here; other failures as of ovnha_corosync_fail(). */
enum ovnha_result ovnha_group_join(const char *resource,
                                   const struct ovnha_group_callbacks *callbacks,
                                   void *aux, struct ovnha_group **group,
                                   struct ovnha_err *err) OVNHA_MUST_USE;
void ovnha_group_leave(struct ovnha_group *group);

/* Deliver what has come; anything but OVNHA_OK means that corosync is gone. */
enum ovnha_result ovnha_group_dispatch(struct ovnha_group *group) OVNHA_MUST_USE;

/* To all, ourselves too.  Takes the message's reference.  It never blocks: what corosync
 * is too busy for is told with what is tried next, unless something newer is told by then:
 * a message has to say all that there is to say. */
enum ovnha_result ovnha_group_tell(struct ovnha_group *group, json_t *message,
                                   struct ovnha_err *err) OVNHA_MUST_USE;

/* The same for what is told again soon: it is left out while corosync takes nothing. */
void ovnha_group_try_tell(struct ovnha_group *group, json_t *message);

#endif
