/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_PROXY_REMOTE_EVENTS_H
#define OVNHA_AGENT_PROXY_REMOTE_EVENTS_H

#include "agent/cluster/provider.h"
#include "wire.h"

/* The container's side of the proxy's event streams (subscription.h).  The functions
 * implement the operations of provider.h with the same names.  The provider's state must
 * begin with a struct ovnha_remote_events.
 *
 * If one stream breaks, all are shut down: the daemon has missed events, and must leave
 * its groups. */

struct remote_group;

struct ovnha_remote_events {
    const struct ovnha_context *context;
    struct remote_group *groups;

    struct ovnha_wire quorum;
    ovnha_quorum_callback *quorum_changed;
    void *quorum_aux;
    bool quorate;

    int ring_fd; /* an eventfd, or -1 */
    bool ring_lacks_quorum;
    bool reloaded; /* since the last dispatch of the ring */

    bool is_broken;
    ovnha_msec grace_ends; /* see outage.h */
    bool has_published;
    bool corosync_is_lost; /* according to the proxy */
};

void ovnha_remote_events_init(struct ovnha_remote_events *events,
                              const struct ovnha_context *context);
void ovnha_remote_events_destroy(struct ovnha_remote_events *events);

[[nodiscard]] enum ovnha_result
ovnha_remote_group_join(const struct ovnha_provider *p, const char *name,
                        const struct ovnha_group_callbacks *callbacks, void *aux,
                        struct ovnha_group **group, struct ovnha_err *err);
void ovnha_remote_group_leave(struct ovnha_group *base);
[[nodiscard]] enum ovnha_result ovnha_remote_group_dispatch(struct ovnha_group *base);
[[nodiscard]] enum ovnha_result
ovnha_remote_group_send(struct ovnha_group *base, json_t *message, struct ovnha_err *err);
void ovnha_remote_group_try_send(struct ovnha_group *base, json_t *message);
void ovnha_remote_group_set_will(struct ovnha_group *base, json_t *message);

[[nodiscard]] enum ovnha_result ovnha_remote_quorum_track(const struct ovnha_provider *p,
                                                          ovnha_quorum_callback *changed,
                                                          void *aux, bool *quorate,
                                                          int *fd, struct ovnha_err *err);
[[nodiscard]] enum ovnha_result
ovnha_remote_quorum_dispatch(const struct ovnha_provider *p, struct ovnha_err *err);
enum ovnha_outage ovnha_remote_check_outage(struct ovnha_remote_events *events);

#endif
