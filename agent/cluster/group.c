/* SPDX-License-Identifier: Apache-2.0 */
/* A corosync process group: the helpers of one resource on all nodes. */
#include "group.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>

#include <corosync/cpg.h>

#include "corosync.h"

struct cpg_group {
    struct ovnha_group base; /* first, so that a cast converts between the two */
    cpg_handle_t cpg;
    struct cpg_name name;
    struct ovnha_group_callbacks callbacks;
    void *aux;
    char *untold; /* what corosync has not taken yet; NULL: nothing */
};

static struct cpg_group *group_of(cpg_handle_t cpg)
{
    void *context = NULL;

    return cpg_context_get(cpg, &context) == CS_OK ? context : NULL;
}

static void deliver(cpg_handle_t cpg, const struct cpg_name *name, uint32_t nodeid,
                    uint32_t pid, void *bytes, size_t size)
{
    struct cpg_group *group = group_of(cpg);
    json_t *message = json_loadb(bytes, size, 0, NULL);

    (void)name;
    (void)pid;
    if (group && json_is_object(message)) {
        group->callbacks.message(nodeid, message, group->aux);
    }
    json_decref(message);
}

static bool is_among(const struct cpg_address *members, size_t n, uint32_t nodeid)
{
    for (size_t i = 0; i < n; i++) {
        if (members[i].nodeid == nodeid) {
            return true;
        }
    }
    return false;
}

/* Members are processes: a node whose old helper leaves after its new one has joined
 * is not lost. */
static void change(cpg_handle_t cpg, const struct cpg_name *name,
                   const struct cpg_address *members, size_t n_members,
                   const struct cpg_address *left, size_t n_left,
                   const struct cpg_address *joined, size_t n_joined)
{
    struct cpg_group *group = group_of(cpg);

    (void)name;
    (void)joined;
    for (size_t i = 0; group && i < n_left; i++) {
        if (!is_among(members, n_members, left[i].nodeid)) {
            const bool has_exited = left[i].reason == CPG_REASON_LEAVE ||
                                    left[i].reason == CPG_REASON_PROCDOWN;

            group->callbacks.left(left[i].nodeid, has_exited, group->aux);
        }
    }
    if (group && n_joined > 0) {
        group->callbacks.joined(group->aux);
    }
}

enum ovnha_result ovnha_group_join(const char *resource,
                                   const struct ovnha_group_callbacks *callbacks,
                                   void *aux, struct ovnha_group **group,
                                   struct ovnha_err *err)
{
    static cpg_callbacks_t calls = {.cpg_deliver_fn = deliver, .cpg_confchg_fn = change};
    struct cpg_group *fresh = calloc(1, sizeof *fresh);
    cs_error_t error;
    int tries = 0;

    *group = NULL;
    if (!fresh) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    fresh->callbacks = *callbacks;
    fresh->aux = aux;
    snprintf(fresh->name.value, sizeof fresh->name.value, "ovnha/%s", resource);
    fresh->name.length = (uint32_t)strlen(fresh->name.value);
    do {
        error = cpg_initialize(&fresh->cpg, &calls);
    } while (ovnha_corosync_again(error, &tries));
    if (error != CS_OK) {
        free(fresh);
        return ovnha_corosync_fail(err, error, "reach corosync");
    }
    cpg_context_set(fresh->cpg, fresh);
    do {
        error = cpg_local_get(fresh->cpg, &fresh->base.self);
        error = error == CS_OK ? cpg_join(fresh->cpg, &fresh->name) : error;
    } while (ovnha_corosync_again(error, &tries));
    if (error != CS_OK) {
        cpg_finalize(fresh->cpg);
        free(fresh);
        return ovnha_corosync_fail(
            err, error, "join the corosync process group of the ovnha daemons");
    }
    if (cpg_fd_get(fresh->cpg, &fresh->base.fd) != CS_OK) {
        fresh->base.fd = -1;
    }
    *group = &fresh->base;
    return OVNHA_OK;
}

static cs_error_t send_text(struct cpg_group *group, char *text)
{
    const struct iovec iov = {.iov_base = text, .iov_len = strlen(text)};

    return cpg_mcast_joined(group->cpg, CPG_TYPE_AGREED, &iov, 1);
}

/* What it is too busy for stays for the next time. */
static cs_error_t tell_untold(struct cpg_group *group)
{
    const cs_error_t error = group->untold ? send_text(group, group->untold) : CS_OK;

    if (!ovnha_corosync_is_busy(error)) {
        free(group->untold);
        group->untold = NULL;
    }
    return error;
}

enum ovnha_result ovnha_group_dispatch(struct ovnha_group *base)
{
    struct cpg_group *group = (struct cpg_group *)base;
    const cs_error_t error = cpg_dispatch(group->cpg, CS_DISPATCH_ALL);

    (void)tell_untold(group);
    return error == CS_OK || error == CS_ERR_TRY_AGAIN ? OVNHA_OK : OVNHA_ERR_LOST;
}

/* In order: only then has corosync taken what was told last. */
void ovnha_group_leave(struct ovnha_group *base)
{
    struct cpg_group *group = (struct cpg_group *)base;
    int tries = 0;

    if (!group) {
        return;
    }
    while (ovnha_corosync_again(tell_untold(group), &tries)) {
    }
    cpg_leave(group->cpg, &group->name);
    cpg_finalize(group->cpg);
    free(group->untold);
    free(group);
}

void ovnha_group_try_tell(struct ovnha_group *base, json_t *message)
{
    struct cpg_group *group = (struct cpg_group *)base;
    char *text = json_dumps(message, JSON_COMPACT);

    if (text && tell_untold(group) == CS_OK) {
        (void)send_text(group, text);
    }
    free(text);
    json_decref(message);
}

enum ovnha_result ovnha_group_tell(struct ovnha_group *base, json_t *message,
                                   struct ovnha_err *err)
{
    struct cpg_group *group = (struct cpg_group *)base;
    char *text = json_dumps(message, JSON_COMPACT);

    json_decref(message);
    if (!text) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    free(group->untold);
    group->untold = text;

    const cs_error_t error = tell_untold(group);

    return error == CS_OK || ovnha_corosync_is_busy(error)
               ? OVNHA_OK
               : ovnha_fail(err, OVNHA_ERR_LOST,
                            "cannot send a message to the other nodes: %s",
                            cs_strerror(error));
}
