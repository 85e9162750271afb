/* SPDX-License-Identifier: Apache-2.0 */
/* The resident helper's beginning and end. */
#include "private.h"

#include <stdlib.h>
#include <unistd.h>

#include <qb/qblog.h>

#include "agent/base/helper_lock.h"
#include "agent/host/operation/sentry.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/messages.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/reachability.h"
#include "agent/resident/reporting.h"
#include "agent/resident/reporting/journal.h"
#include "agent/resident/roles.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/synchronous.h"
#include "agent/resident/view.h"

static void turn(void *aux)
{
    ovnha_resident_turn(aux);
}

static enum ovnha_result set_up(struct resident *r, struct ovnha_err *err)
{
    char machine[OVNHA_MACHINE_SIZE];
    enum ovnha_result result = ovnha_helper_lock_take(r->context, &r->core->lock, err);

    if (result == OVNHA_OK) {
        result = ovnha_loop_timer_open(r->loop, turn, r, &r->base->timer, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_resident_know_nodes(r, err);
    }
    /* Without the lock nothing is written: this node's id is the other helper's, too. */
    if (result == OVNHA_OK) {
        ovnha_instance_start(r);
        ovnha_machine(machine);
        const struct ovnha_invocation *invocation = r->context->invocation;

        ovnha_resident_load_id(r, invocation->proxied ? invocation->machine : machine);
        result = ovnha_messages_watch_cluster(r, err);
    }
    /* First of what may stand still: the next one to start finds us by the socket. */
    if (result == OVNHA_OK) {
        result =
            ovnha_control_server_open(r->context->paths.helper, r->loop,
                                      ovnha_resident_command, r, &r->core->server, err);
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
        result = ovnha_synchronous_start(r, err);
    }
    if (result == OVNHA_OK) {
        ovnha_resident_join_clients(r);
        ovnha_sync_load_standing(r);
        ovnha_resident_load_record(r);
        ovnha_peers_recall_evidence(r);
        ovnha_resident_check_replaced_files(r);
        ovnha_peers_load_lags(r);
        ovnha_divergence_load(r);
        ovnha_ports_load(r);
        ovnha_resident_load_change(r);
        ovnha_journal_open(r);
        ovnha_role_history_create(r);
        ovnha_view_start(r);
        ovnha_sync_obey_shared(r);
        result = ovnha_resident_keep_files(r, err);
    }
    return result;
}

static void tear_down(struct resident *r)
{
    ovnha_sync_save_withdrawal(r, OVNHA_BUSY_MAX_MS);
    ovnha_role_history_destroy(r);
    ovnha_journal_close(r);
    ovnha_pacemaker_stop_attributes(r);
    ovnha_resident_release_job(r);
    ovnha_roles_stop(r);
    ovnha_synchronous_stop(r);
    ovnha_resident_release_northd(r);
    ovnha_resident_end_where(r);
    ovnha_core_release_databases(r);
    ovnha_divergence_free(r);
    ovnha_reporting_refuse(r);
    ovnha_control_server_close(r->core->server);
    ovnha_resident_forget_inquiry(r);
    ovnha_resident_leave_clients(r);
    ovnha_peers_leave(r);
    ovnha_resident_watch_end(r);
    ovnha_resident_forget_nodes(r);
    ovnha_view_stop(r);
    r->cluster->ops->close(&r->core->cluster);
    ovnha_pacemaker_forget_calls(r);
    ovnha_loop_timer_close(r->base->timer);
    if (r->core->lock >= 0) {
        close(r->core->lock);
    }
}

enum ovnha_result ovnha_resident_new(const struct ovnha_invocation *invocation,
                                     const struct ovnha_provider_class *provider,
                                     struct resident **opened, struct ovnha_err *err)
{
    qb_loop_t *loop = qb_loop_create();
    struct resident *r = loop ? ovnha_resident_allocate(loop) : NULL;

    *opened = NULL;
    if (r) {
        ovnha_context_init_leniently(&r->core->context, invocation);
        r->core->cluster =
            (struct ovnha_provider){.ops = provider, .context = r->context};
    }
    if (!r || !provider->open(&r->core->cluster)) {
        /* The process exits, so nothing needs to be released. */
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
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
    qb_loop_t *loop = r->loop; /* pending tasks still use it */

    tear_down(r);
    ovnha_resident_deallocate(r);
    qb_loop_destroy(loop);
}

int ovnha_resident_run(const struct ovnha_invocation *invocation,
                       const struct ovnha_provider_class *provider,
                       ovnha_resident_ready *ready)
{
    struct ovnha_err err = {""};
    struct resident *r;
    const enum ovnha_result result = ovnha_resident_new(invocation, provider, &r, &err);

    ready(result, &err);
    if (result != OVNHA_OK) {
        return EXIT_FAILURE;
    }
    qb_loop_run(r->loop);
    const bool needs_sentry = ovnha_roles_needs_sentry(r);
    const bool has_address = ovnha_view(r)->address != RESIDENT_ADDRESS_EXTERNAL;

    ovnha_resident_free(r);
    if (needs_sentry) {
        ovnha_sentry_start(invocation, has_address);
    }
    return EXIT_SUCCESS;
}
