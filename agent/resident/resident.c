/* SPDX-License-Identifier: Apache-2.0 */
/* The resident helper's beginning and end. */
#include "resident.h"
#include "role_history.h"

#include <stdlib.h>
#include <unistd.h>

#include <qb/qblog.h>

#include <ovnha/eligibility.h>

#include "agent/base/helper_lock.h"
#include "agent/host/gather.h"
#include "divergence.h"
#include "final_state.h"
#include "scrub.h"
#include "verify.h"

static void turn(void *aux)
{
    ovnha_resident_turn(aux);
}

static enum ovnha_result set_up(struct resident *r, struct ovnha_err *err)
{
    char machine[OVNHA_MACHINE_SIZE];
    enum ovnha_result result = ovnha_helper_lock_take(&r->context, &r->lock, err);

    if (result == OVNHA_OK) {
        result = ovnha_loop_timer_open(r->loop, turn, r, &r->timer, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_resident_know_nodes(r, err);
    }
    /* Without the lock nothing is written: this node's id is the other helper's, too. */
    if (result == OVNHA_OK) {
        ovnha_gather_local(&r->context, OVNHA_MONITOR, &r->facts);
        ovnha_machine(machine);
        ovnha_resident_load_id(r, machine);
        result = ovnha_resident_watch_quorum(r, err);
    }
    /* First of what may stand still: the next one to start finds us by the socket. */
    if (result == OVNHA_OK) {
        result = ovnha_control_server_open(r->context.paths.helper, r->loop,
                                           ovnha_resident_command, r, &r->server, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_resident_join(r, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_resident_watch_addresses(r, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_resident_share_job_memory(r, err);
    }
    if (result == OVNHA_OK) {
        ovnha_resident_join_clients(r);
        ovnha_resident_load_record(r);
        ovnha_resident_load_unbroken(r);
        ovnha_resident_check_replaced_files(r);
        ovnha_resident_load_withdrawal(r);
        ovnha_divergence_load(r);
        ovnha_resident_load_change(r);
        r->role_history = ovnha_role_history_create();
        ovnha_resident_read_policy(r);
        ovnha_resident_read_former_active(r);
        result = ovnha_resident_keep_files(r, err);
    }
    return result;
}

static void tear_down(struct resident *r)
{
    ovnha_role_history_destroy(r);
    ovnha_resident_leave_aside(r);
    ovnha_child_release(&r->attributes.child);
    ovnha_child_release(&r->certificate.child);
    ovnha_resident_release_job(r);
    ovnha_resident_refuse(&r->promoting, "the daemon is stopping");
    ovnha_resident_refuse(&r->handover.at_barrier, "the daemon is stopping");
    ovnha_resident_refuse(&r->handover.handing_over, "the daemon is stopping");
    ovnha_resident_release_northd(r);
    ovnha_resident_end_where(r);
    ovnha_verify_free(r);
    ovnha_divergence_free(r);
    ovnha_control_server_close(r->server);
    ovnha_resident_forget_inquiry(r);
    json_decref(r->change);
    ovnha_resident_leave_clients(r);
    ovnha_group_leave(r->group);
    ovnha_resident_leave_quorum(r);
    ovnha_resident_watch_end(r);
    ovnha_resident_forget_nodes(r);
    ovnha_child_release(&r->placement.child);
    ovnha_cib_free(r->cib);
    ovnha_file_sync_stop(r->files.sync);
    ovnha_scrub_destroy(r->files.scrub);
    ovnha_final_state_destroy(r->final_state);
    ovnha_child_release(&r->files.compactor.child);
    ovnha_loop_timer_close(r->timer);
    if (r->lock >= 0) {
        close(r->lock);
    }
}

/* What is not there yet is nothing that tear_down() could release. */
static struct resident *allocate(const struct ovnha_invocation *invocation)
{
    struct resident *r = calloc(1, sizeof *r);

    if (!r) {
        return NULL;
    }
    r->loop = qb_loop_create();
    r->cib = ovnha_cib_new(invocation->resource);
    r->files.compactor.child = OVNHA_CHILD_NONE;
    r->final_state = ovnha_final_state_create();
    r->files.scrub = ovnha_scrub_create(&r->context);
    r->score.publisher.child = OVNHA_CHILD_NONE;
    r->attributes.child = OVNHA_CHILD_NONE;
    r->nodes.child = OVNHA_CHILD_NONE;
    r->placement.child = OVNHA_CHILD_NONE;
    r->certificate.child = OVNHA_CHILD_NONE;
    r->score.published = OVNHA_SCORE_NEVER;
    r->watch.netlink = -1;
    r->lock = -1;
    return r;
}

enum ovnha_result ovnha_resident_new(const struct ovnha_invocation *invocation,
                                     struct resident **opened, struct ovnha_err *err)
{
    struct resident *r = allocate(invocation);

    *opened = NULL;
    if (!r || !r->loop || !r->cib || !r->files.scrub) {
        free(r); /* this process ends */
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    ovnha_context_init_leniently(&r->context, invocation);
    const enum ovnha_result result = set_up(r, err);

    if (result != OVNHA_OK) {
        ovnha_resident_free(r);
        return result;
    }
    qb_log(LOG_NOTICE, "daemon %s started", PACKAGE_VERSION);
    ovnha_resident_wake(r);
    *opened = r;
    return OVNHA_OK;
}

void ovnha_resident_free(struct resident *r)
{
    tear_down(r);
    qb_loop_destroy(r->loop);
    free(r);
}

int ovnha_resident_run(const struct ovnha_invocation *invocation,
                       ovnha_resident_ready *ready)
{
    struct ovnha_err err = {""};
    struct resident *r;
    const enum ovnha_result result = ovnha_resident_new(invocation, &r, &err);

    ready(result, &err);
    if (result != OVNHA_OK) {
        return EXIT_FAILURE;
    }
    qb_loop_run(r->loop);
    ovnha_resident_free(r);
    return EXIT_SUCCESS;
}
