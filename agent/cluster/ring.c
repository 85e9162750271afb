/* SPDX-License-Identifier: Apache-2.0 */
/* Tracks the members of Corosync's ring and its reloads, and counts the members' votes.
 */
#include "ring.h"

#include <stdlib.h>
#include <string.h>

#include <corosync/cmap.h>
#include <corosync/votequorum.h>

#include "agent/loop/task.h"
#include "corosync.h"

/* The keys are runtime.members.NODEID.status, with the value "joined" or "left". */
#define MEMBERS "runtime.members."

/* Changes when Corosync begins to reload its configuration, and when it has finished. */
#define RELOAD "config.reload_in_progress"

/* Ends the child if Corosync does not answer. */
#define COUNT_LIMIT_S 5
#define BLOCKING_MS   1000

struct ovnha_ring {
    cmap_handle_t cmap;
    uint32_t members[OVNHA_NODES_MAX];
    size_t n_members;
    bool incomplete; /* a member did not fit into `members` */
    uint32_t reported[OVNHA_NODES_MAX];
    size_t n_reported;
    struct ovnha_task counter; /* counts the votes of `members` */
    bool counted;              /* `members` may have quorum: no need to ask again */
    bool reloaded;             /* during this dispatch */
};

static void set_member(struct ovnha_ring *ring, uint32_t nodeid, bool joined)
{
    for (size_t i = 0; i < ring->n_members; i++) {
        if (ring->members[i] == nodeid) {
            if (!joined) {
                ring->members[i] = ring->members[--ring->n_members];
            }
            return;
        }
    }
    if (joined && ring->n_members < OVNHA_NODES_MAX) {
        ring->members[ring->n_members++] = nodeid;
    } else if (joined) {
        ring->incomplete = true;
    }
}

static void discard_count(struct ovnha_ring *ring)
{
    ovnha_task_abandon(&ring->counter);
    ring->counted = false;
}

static bool parse_status_key(const char *key, uint32_t *nodeid)
{
    char *end;

    *nodeid = (uint32_t)strtoul(key + strlen(MEMBERS), &end, 10);
    return strcmp(end, ".status") == 0;
}

static void key_changed(cmap_handle_t cmap, cmap_track_handle_t track, int32_t event,
                        const char *key, struct cmap_notify_value value,
                        struct cmap_notify_value old_value, void *aux)
{
    static const char left[] = "left";
    struct ovnha_ring *ring = aux;
    uint32_t nodeid;

    (void)cmap;
    (void)track;
    (void)event;
    (void)old_value;
    if (strcmp(key, RELOAD) == 0) {
        ring->reloaded = true;
    } else if (parse_status_key(key, &nodeid)) {
        discard_count(ring);
        set_member(ring, nodeid,
                   value.len != sizeof left ||
                       memcmp(value.data, left, sizeof left) != 0);
    }
}

static cs_error_t read_members(struct ovnha_ring *ring)
{
    char key[CMAP_KEYNAME_MAXLEN + 1];
    cmap_iter_handle_t iter;
    cs_error_t error = cmap_iter_init(ring->cmap, MEMBERS, &iter);

    if (error != CS_OK) {
        return error;
    }
    while ((error = cmap_iter_next(ring->cmap, iter, key, NULL, NULL)) == CS_OK) {
        char *status = NULL;
        uint32_t nodeid;

        if (!parse_status_key(key, &nodeid)) {
            continue;
        }
        error = cmap_get_string(ring->cmap, key, &status);
        if (error != CS_OK) {
            break;
        }
        set_member(ring, nodeid, strcmp(status, "left") != 0);
        free(status);
    }
    cmap_iter_finalize(ring->cmap, iter);
    return error == CS_ERR_NO_SECTIONS ? CS_OK : error;
}

static cs_error_t track_keys(struct ovnha_ring *ring, const char *prefix)
{
    cmap_track_handle_t track;
    cs_error_t error;
    int tries = 0;

    do {
        error = cmap_track_add(ring->cmap, prefix,
                               CMAP_TRACK_ADD | CMAP_TRACK_MODIFY | CMAP_TRACK_PREFIX,
                               key_changed, ring, &track);
    } while (ovnha_corosync_again(error, &tries));
    return error;
}

/* Tracking starts before the members are read, so that no change is missed. */
static cs_error_t connect_ring(struct ovnha_ring *ring)
{
    cs_error_t error;
    int tries = 0;

    do {
        error = cmap_initialize(&ring->cmap);
    } while (ovnha_corosync_again(error, &tries));
    if (error != CS_OK) {
        ring->cmap = 0;
        return error;
    }
    error = track_keys(ring, MEMBERS);
    if (error == CS_OK) {
        error = track_keys(ring, RELOAD);
    }
    if (error != CS_OK) {
        return error;
    }
    do {
        error = read_members(ring);
    } while (ovnha_corosync_again(error, &tries));
    return error;
}

enum ovnha_result ovnha_ring_open(struct ovnha_ring **ring, int *fd,
                                  struct ovnha_err *err)
{
    *ring = calloc(1, sizeof **ring);
    if (!*ring) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }

    const cs_error_t error = connect_ring(*ring);

    if (error != CS_OK) {
        ovnha_ring_close(*ring);
        *ring = NULL;
        return ovnha_corosync_fail(err, error, "track the members of Corosync's ring");
    }
    if (cmap_fd_get((*ring)->cmap, fd) != CS_OK) {
        *fd = -1;
    }
    return OVNHA_OK;
}

void ovnha_ring_close(struct ovnha_ring *ring)
{
    if (!ring) {
        return;
    }
    if (ring->cmap) {
        cmap_finalize(ring->cmap);
    }
    discard_count(ring);
    free(ring);
}

bool ovnha_ring_dispatch(struct ovnha_ring *ring, bool *reloaded)
{
    const cs_error_t error = cmap_dispatch(ring->cmap, CS_DISPATCH_ALL);

    *reloaded = ring->reloaded;
    ring->reloaded = false;
    return error == CS_OK || error == CS_ERR_TRY_AGAIN;
}

void ovnha_ring_set_reported(struct ovnha_ring *ring, const uint32_t *members, size_t n)
{
    ring->n_reported = n < OVNHA_NODES_MAX ? n : OVNHA_NODES_MAX;
    memcpy(ring->reported, members, ring->n_reported * sizeof *members);
    discard_count(ring);
}

bool ovnha_ring_has_unreported_loss(const struct ovnha_ring *ring)
{
    size_t remaining = 0;

    for (size_t i = 0; i < ring->n_reported; i++) {
        for (size_t m = 0; m < ring->n_members; m++) {
            remaining += ring->members[m] == ring->reported[i];
        }
    }
    return !ring->incomplete && remaining < ring->n_reported;
}

struct count {
    bool lacks_quorum;
    struct ovnha_votes without; /* all the members */
};

/* The total includes the device's votes only if the node of `info` has them. */
static struct ovnha_votes subtract_votes(const struct votequorum_info *info,
                                         unsigned votes)
{
    const bool has_device_vote = info->flags & VOTEQUORUM_INFO_QDEVICE_CAST_VOTE;
    const unsigned of_nodes =
        info->total_votes - (has_device_vote ? info->qdevice_votes : 0);

    return (struct ovnha_votes){.remaining = of_nodes - votes,
                                .needed = info->quorum,
                                .of_device = info->qdevice_votes,
                                .has_device_vote = has_device_vote};
}

/* Unlike Corosync's other services, votequorum normally answers during a
 * synchronization. */
static enum ovnha_result count_votes(const struct ovnha_task_call *call)
{
    const struct ovnha_ring *ring = call->aux;
    struct count *count = call->data;
    struct votequorum_info info = {0};
    votequorum_handle_t votequorum;
    unsigned votes = 0;
    bool are_present = true;

    if (votequorum_initialize(&votequorum, NULL) != CS_OK) {
        return OVNHA_ERR_UNAVAILABLE;
    }
    for (size_t i = 0; i < ring->n_members; i++) {
        if (votequorum_getinfo(votequorum, ring->members[i], &info) != CS_OK) {
            return OVNHA_ERR_UNAVAILABLE;
        }
        votes += info.node_votes;
        are_present &= info.node_state == VOTEQUORUM_NODESTATE_MEMBER;
    }
    if (!(info.flags & OVNHA_VARIABLE_QUORUM)) {
        count->lacks_quorum = votes + info.qdevice_votes < info.quorum;
        if (are_present) {
            count->without = subtract_votes(&info, votes);
        }
    }
    votequorum_finalize(votequorum);
    return OVNHA_OK;
}

static const struct ovnha_task_class count_task = {.name = "ovnha-votes",
                                                   .run = count_votes,
                                                   .data_size = sizeof(struct count),
                                                   .limit_s = COUNT_LIMIT_S};

bool ovnha_ring_lacks_quorum(struct ovnha_ring *ring)
{
    struct ovnha_task_outcome outcome;
    struct count count = {0};

    if (ring->counted || !ovnha_ring_has_unreported_loss(ring)) {
        return false;
    }
    /* After a failure, the next call tries again. */
    if (ovnha_task_take(&ring->counter, &outcome, &count)) {
        ring->counted = outcome.result == OVNHA_OK && !count.lacks_quorum;
    } else if (!ovnha_task_is_pending(&ring->counter)) {
        (void)ovnha_task_start(&ring->counter, &count_task, ring, NULL);
    }
    return count.lacks_quorum;
}

struct ovnha_votes ovnha_ring_votes_without(const char *id)
{
    char *end;
    struct ovnha_ring ring = {.members = {(uint32_t)strtoul(id, &end, 10)},
                              .n_members = 1};
    struct ovnha_task_outcome outcome;
    struct count count = {0};

    /* The ID of a Pacemaker Remote node is its name. */
    if (ring.members[0] && !*end &&
        ovnha_task_start(&ring.counter, &count_task, &ring, NULL) == OVNHA_OK &&
        (!ovnha_task_wait(&ring.counter, BLOCKING_MS) ||
         !ovnha_task_take(&ring.counter, &outcome, &count))) {
        ovnha_task_kill(&ring.counter);
    }
    return count.without;
}
