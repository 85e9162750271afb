/* SPDX-License-Identifier: Apache-2.0 */
/* Tracks the membership and quorum that Corosync reports. */
#include "quorum.h"

#include <stdlib.h>

#include <corosync/quorum.h>

#include "corosync.h"

struct ovnha_quorum {
    quorum_handle_t handle; /* 0: not connected */
    ovnha_quorum_callback *changed;
    void *aux;
};

static void notify(quorum_handle_t handle, uint32_t quorate, uint64_t ring, uint32_t n,
                   uint32_t *members)
{
    const void *context = NULL;

    if (quorum_context_get(handle, &context) == CS_OK && context) {
        const struct ovnha_quorum *quorum = context;

        quorum->changed(quorate != 0, ring, members, n, quorum->aux);
    }
}

/* Tracking starts before quorum is read, so that no change is missed. */
static cs_error_t track(struct ovnha_quorum *quorum, int *quorate)
{
    static quorum_callbacks_t callbacks = {.quorum_notify_fn = notify};
    cs_error_t error;
    uint32_t type;
    int tries = 0;

    do {
        error = quorum_initialize(&quorum->handle, &callbacks, &type);
    } while (ovnha_corosync_again(error, &tries));
    if (error != CS_OK) {
        quorum->handle = 0;
        return error;
    }
    if (type != QUORUM_SET) {
        return CS_ERR_NOT_SUPPORTED;
    }
    quorum_context_set(quorum->handle, quorum);
    do {
        error = quorum_trackstart(quorum->handle, CS_TRACK_CURRENT | CS_TRACK_CHANGES);
    } while (ovnha_corosync_again(error, &tries));
    if (error != CS_OK) {
        return error;
    }
    do {
        error = quorum_getquorate(quorum->handle, quorate);
    } while (ovnha_corosync_again(error, &tries));
    return error;
}

enum ovnha_result ovnha_quorum_open(ovnha_quorum_callback *changed, void *aux,
                                    struct ovnha_quorum **quorum, bool *quorate, int *fd,
                                    struct ovnha_err *err)
{
    struct ovnha_quorum *fresh = malloc(sizeof *fresh);
    int is_quorate = 0;

    *quorum = NULL;
    if (!fresh) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    *fresh = (struct ovnha_quorum){.changed = changed, .aux = aux};

    cs_error_t error = track(fresh, &is_quorate);

    if (error == CS_OK) {
        error = quorum_fd_get(fresh->handle, fd);
    }
    if (error == CS_OK) {
        *quorum = fresh;
        *quorate = is_quorate != 0;
        return OVNHA_OK;
    }
    ovnha_quorum_close(fresh);
    if (error == CS_ERR_NOT_SUPPORTED) {
        return ovnha_fail(
            err, OVNHA_ERR_INVALID,
            "corosync has no quorum provider, so each partition would count as "
            "quorate: set provider: corosync_votequorum in section quorum of "
            "corosync.conf");
    }
    return ovnha_corosync_fail(err, error, "watch quorum");
}

void ovnha_quorum_close(struct ovnha_quorum *quorum)
{
    if (quorum && quorum->handle) {
        quorum_finalize(quorum->handle);
    }
    free(quorum);
}

enum ovnha_result ovnha_quorum_dispatch(struct ovnha_quorum *quorum,
                                        struct ovnha_err *err)
{
    const cs_error_t error = quorum_dispatch(quorum->handle, CS_DISPATCH_ALL);

    return error == CS_OK || error == CS_ERR_TRY_AGAIN
               ? OVNHA_OK
               : ovnha_fail(err, OVNHA_ERR_LOST, "%s", cs_strerror(error));
}
