/* SPDX-License-Identifier: Apache-2.0 */
/* Implements the cluster interface with this host's Corosync and Pacemaker. */
#include "local_provider.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cib.h"
#include "fencer.h"
#include "group.h"
#include "publish.h"
#include "quorum.h"
#include "ring.h"
#include "saved_cib.h"
#include "witness_session.h"
#include "witness_vote.h"

/* Long enough for a resolver to try several unresponsive servers, several times. */
#define REFRESH_MS "120000"

struct local {
    struct ovnha_cib *cib;
    struct ovnha_quorum *quorum; /* NULL: not tracked */
    ovnha_quorum_callback *quorum_changed;
    void *quorum_aux;
    struct ovnha_ring *ring; /* NULL: not tracked */
};

static struct local *local_of(const struct ovnha_provider *p)
{
    return p->state;
}

static const char *resource_of(const struct ovnha_provider *p)
{
    return p->context->invocation->resource;
}

static bool local_open(struct ovnha_provider *p)
{
    struct local *local = calloc(1, sizeof *local);

    if (!local) {
        return false;
    }
    local->cib = ovnha_cib_new(resource_of(p));
    if (!local->cib) {
        free(local);
        return false;
    }
    p->state = local;
    return true;
}

static void local_close(struct ovnha_provider *p)
{
    struct local *local = local_of(p);

    ovnha_ring_close(local->ring);
    ovnha_quorum_close(local->quorum);
    ovnha_cib_free(local->cib);
    free(local);
    p->state = NULL;
}

/*
 * Group messages.
 */

static enum ovnha_result local_group_join(const struct ovnha_provider *p,
                                          const char *name,
                                          const struct ovnha_group_callbacks *callbacks,
                                          void *aux, struct ovnha_group **group,
                                          struct ovnha_err *err)
{
    (void)p;
    return ovnha_group_join(name, callbacks, aux, group, err);
}

/*
 * Membership and quorum.
 */

static void report_quorum(bool quorate, uint64_t ring, const uint32_t *members, size_t n,
                          void *aux)
{
    const struct local *local = aux;

    if (local->ring) {
        ovnha_ring_set_reported(local->ring, members, n);
    }
    local->quorum_changed(quorate, ring, members, n, local->quorum_aux);
}

static enum ovnha_result local_quorum_track(const struct ovnha_provider *p,
                                            ovnha_quorum_callback *changed, void *aux,
                                            bool *quorate, int *fd, struct ovnha_err *err)
{
    struct local *local = local_of(p);

    local->quorum_changed = changed;
    local->quorum_aux = aux;
    return ovnha_quorum_open(report_quorum, local, &local->quorum, quorate, fd, err);
}

static enum ovnha_result local_quorum_dispatch(const struct ovnha_provider *p,
                                               struct ovnha_err *err)
{
    return ovnha_quorum_dispatch(local_of(p)->quorum, err);
}

static enum ovnha_result local_ring_track(const struct ovnha_provider *p, int *fd,
                                          struct ovnha_err *err)
{
    return ovnha_ring_open(&local_of(p)->ring, fd, err);
}

static void local_ring_untrack(const struct ovnha_provider *p)
{
    ovnha_ring_close(local_of(p)->ring);
    local_of(p)->ring = NULL;
}

static bool local_ring_dispatch(const struct ovnha_provider *p, bool *reloaded)
{
    return ovnha_ring_dispatch(local_of(p)->ring, reloaded);
}

static bool local_witness_is_awaited(const struct ovnha_provider *p)
{
    return local_of(p)->ring && ovnha_ring_has_unreported_loss(local_of(p)->ring);
}

static bool local_ring_lacks_quorum(const struct ovnha_provider *p)
{
    return local_of(p)->ring && ovnha_ring_lacks_quorum(local_of(p)->ring);
}

static uint64_t local_witness_session(const struct ovnha_provider *p, uint16_t port)
{
    (void)p;
    return ovnha_witness_session(port).id;
}

static bool local_witness_has_voted(const struct ovnha_provider *p)
{
    (void)p;
    return ovnha_witness_has_voted();
}

static enum ovnha_result local_look_up_nodes(const struct ovnha_provider *p, int ms,
                                             struct ovnha_err *err)
{
    return ovnha_nodes_run_lookup(p->context, ms, err);
}

static void local_refresh_nodes(const struct ovnha_provider *p)
{
    const char *program = p->context->invocation->helper;

    execl(program, program, "look-up-nodes-again", REFRESH_MS, (char *)NULL);
}

/*
 * The CIB.
 */

static enum ovnha_result local_read_record(const struct ovnha_provider *p,
                                           struct ovnha_repl_state *record,
                                           struct ovnha_err *err)
{
    return ovnha_cib_read(local_of(p)->cib, record, err);
}

static enum ovnha_result local_swap_record(const struct ovnha_provider *p,
                                           const struct ovnha_repl_state *old,
                                           const struct ovnha_repl_state *fresh,
                                           struct ovnha_err *err)
{
    return ovnha_cib_swap(local_of(p)->cib, old, fresh, err);
}

static enum ovnha_result local_take_snapshot(const struct ovnha_provider *p,
                                             struct ovnha_err *err)
{
    return ovnha_cib_take_snapshot(local_of(p)->cib, err);
}

static enum ovnha_result local_get_property(const struct ovnha_provider *p,
                                            const char *name, char *value, size_t size,
                                            struct ovnha_err *err)
{
    char score[OVNHA_NODE_SIZE + 16];

    if (strcmp(name, OVNHA_CIB_ADDRESS) == 0) {
        return ovnha_cib_address(local_of(p)->cib, p->context->invocation->node, value,
                                 size, err);
    }
    snprintf(score, sizeof score, OVNHA_SCORE_ATTRIBUTE, resource_of(p));
    return strcmp(name, OVNHA_CIB_SCORE) == 0
               ? ovnha_cib_attribute(local_of(p)->cib, p->context->invocation->node,
                                     score, value, size, err)
               : ovnha_cib_property(local_of(p)->cib, name, value, size, err);
}

static enum ovnha_result local_is_managed(const struct ovnha_provider *p,
                                          const char *node, bool *managed,
                                          struct ovnha_err *err)
{
    return ovnha_cib_is_managed(local_of(p)->cib, node, managed, err);
}

static json_t *local_get_bans(const struct ovnha_provider *p)
{
    return ovnha_cib_bans(local_of(p)->cib);
}

static enum ovnha_result local_get_node(const struct ovnha_provider *p, const char *node,
                                        struct ovnha_node_status *status,
                                        struct ovnha_err *err)
{
    return ovnha_cib_node_state(local_of(p)->cib, node, status, err);
}

static json_t *local_get_fencings(const struct ovnha_provider *p, struct ovnha_err *err)
{
    (void)p;
    return ovnha_fencer_results(err);
}

static enum ovnha_result local_get_ended(const struct ovnha_provider *p, const char *node,
                                         char generation[OVNHA_UUID_SIZE],
                                         struct ovnha_err *err)
{
    char name[OVNHA_NODE_SIZE + 16];

    snprintf(name, sizeof name, "ovnha-%s-" OVNHA_ATTRIBUTE_ENDED, resource_of(p));
    return ovnha_cib_attribute(local_of(p)->cib, node, name, generation, OVNHA_UUID_SIZE,
                               err);
}

static uint64_t local_saved_version(const struct ovnha_provider *p)
{
    (void)p;
    return ovnha_saved_cib_version();
}

static bool local_saved_is_unmanaged(const struct ovnha_provider *p, const char *node)
{
    return ovnha_saved_cib_is_unmanaged(resource_of(p), node);
}

static enum ovnha_result local_get_placement(const struct ovnha_provider *p, bool live,
                                             struct ovnha_placement *placement,
                                             struct ovnha_err *err)
{
    char file[OVNHA_PATH_SIZE];

    if (live) {
        return ovnha_placement_ask(resource_of(p), NULL, placement, err);
    }
    ovnha_context_path(p->context, OVNHA_STATE_CONFIGURATION, file);
    enum ovnha_result result = ovnha_cib_save_configuration(local_of(p)->cib, file, err);

    if (result == OVNHA_OK) {
        result = ovnha_placement_ask(resource_of(p), file, placement, err);
    }
    unlink(file);
    return result;
}

static enum ovnha_result local_forecast_move(const struct ovnha_provider *p,
                                             const char *target,
                                             struct ovnha_forecast *forecast,
                                             struct ovnha_err *err)
{
    return ovnha_forecast_ask(resource_of(p), p->context->invocation->node, target,
                              forecast, err);
}

const struct ovnha_provider_class ovnha_local_provider = {
    .open = local_open,
    .close = local_close,

    .group_join = local_group_join,
    .group_leave = ovnha_group_leave,
    .group_dispatch = ovnha_group_dispatch,
    .group_send = ovnha_group_tell,
    .group_try_send = ovnha_group_try_tell,

    .quorum_track = local_quorum_track,
    .quorum_dispatch = local_quorum_dispatch,
    .ring_track = local_ring_track,
    .ring_untrack = local_ring_untrack,
    .ring_dispatch = local_ring_dispatch,
    .ring_lacks_quorum = local_ring_lacks_quorum,
    .witness_session = local_witness_session,
    .witness_is_awaited = local_witness_is_awaited,
    .witness_has_voted = local_witness_has_voted,
    .read_nodes = ovnha_nodes_read,
    .look_up_nodes = local_look_up_nodes,
    .refresh_nodes = local_refresh_nodes,

    .read_record = local_read_record,
    .swap_record = local_swap_record,
    .take_snapshot = local_take_snapshot,
    .get_property = local_get_property,
    .is_managed = local_is_managed,
    .get_bans = local_get_bans,
    .get_node = local_get_node,
    .get_ended = local_get_ended,
    .get_fencings = local_get_fencings,
    .saved_version = local_saved_version,
    .saved_is_unmanaged = local_saved_is_unmanaged,
    .get_placement = local_get_placement,
    .forecast_move = local_forecast_move,

    .set_attribute = ovnha_publish_attribute,
    .set_score = ovnha_publish_score,
    .restore_attributes = ovnha_publish_again,
};
