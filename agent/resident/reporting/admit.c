/* SPDX-License-Identifier: Apache-2.0 */
/* Admits a crowd of chassis to a large Southbound server (rules/admission.h). */
#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include "agent/host/listeners/client_stall.h"
#include "agent/host/service/gate_process.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "libovnha/base/proc.h"

/* Only chassis come in crowds that download a whole database.  A load balancer would take
 * a dropped health check for a failure, and close all sessions. */
static bool is_for_chassis(const struct resident *r, size_t i, uint16_t client_port)
{
    const struct ovnha_db_settings *db = &ovnha_instance_settings(r)->db[i];

    return strcmp(db->database->name, "sb") == 0 && client_port == db->port &&
           ovnha_instance_settings(r)->listen_on_master_ip_only;
}

static uint64_t memory_kib(const struct resident *r, size_t i)
{
    char status[OVNHA_PROC_TEXT_SIZE];

    ovnha_proc_read(ovnha_instance_facts(r)->server[i].pid, "status", status);
    return ovnha_proc_field(status, "\nVmRSS:", 10);
}

int ovnha_admit_backlog(const struct resident *r, size_t i, uint16_t client_port)
{
    return is_for_chassis(r, i, client_port) ? ovnha_admission_backlog(memory_kib(r, i))
                                             : OVNHA_BACKLOG_LONG;
}

/* One replica is enough for a failover, and the others may never join. */
static bool replica_is_joining(const struct resident *r)
{
    bool is_joining = false;

    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const struct resident_peer *peer = ovnha_peers_at(r, p);

        if (peer->state.present &&
            ovnha_repl_is_current(ovnha_sync_record(r), peer->state.node)) {
            return false;
        }
        is_joining = is_joining ||
                     (peer->state.present && !(peer->impediments & OVNHA_IS_UNWRITABLE));
    }
    return is_joining;
}

unsigned ovnha_resident_expected_clients(const struct resident *r, uint16_t port)
{
    unsigned n = 0;

    for (size_t k = 0; k < r->reporting->clients.n_heard; k++) {
        n += r->reporting->clients.heard[k].server_port == port;
    }
    return n;
}

static pid_t find_listener(const struct resident *r, size_t i)
{
    struct ovnha_daemon gate;

    return ovnha_params_is_synchronous(&r->context->params, i) &&
                   ovnha_gate_look(r->context, i, &gate, NULL) == OVNHA_OK && gate.pid > 0
               ? gate.pid
               : ovnha_instance_facts(r)->server[i].pid;
}

static const char *describe(unsigned dropped)
{
    if (dropped == OVNHA_ADMISSION_ALL) {
        return "new clients wait until a replica is in sync";
    }
    return dropped ? "admitting new clients a few at a time"
                   : "admitting all new clients";
}

/* The relays connect from the cluster's own addresses, and have clients of their own. */
static void exempt_nodes(const struct resident *r, struct ovnha_client_filter *filter)
{
    const struct ovnha_cluster_nodes *nodes = ovnha_membership_nodes(r);

    filter->exempt[filter->n_exempt++] = ovnha_instance_settings(r)->master_ip;
    for (size_t n = 0; n < nodes->n; n++) {
        for (size_t k = 0;
             k < nodes->node[n].n_links && filter->n_exempt < OVNHA_EXEMPT_MAX; k++) {
            filter->exempt[filter->n_exempt++] = nodes->node[n].link[k].addr;
        }
    }
}

static bool is_closed(const struct resident *r)
{
    const struct resident_admission *admission = &r->reporting->admission;
    const struct ovnha_settings *settings = ovnha_instance_settings(r);

    return ovnha_client_queue_find(settings->master_ip, settings->db[admission->i].port)
               .inode != admission->queue.inode;
}

/* The listeners' filters then belong to the demote (client_stall.h). */
static bool is_demoting(const struct resident *r)
{
    return ovnha_pacemaker_job(r) == RESIDENT_OPERATION &&
           ovnha_pacemaker_operation(r)->action == OVNHA_DEMOTE;
}

/* A demote that was interrupted, even under an earlier daemon, leaves an active server
 * that hears no client. */
static void end_stall(struct resident *r, size_t i)
{
    bool *is_unstalled = &r->reporting->clients.is_unstalled[i];

    *is_unstalled =
        !is_demoting(r) && (*is_unstalled || ovnha_client_stall_end(r->context, i));
}

/* After a failure, later turns try again until the socket is closed. */
static void drop(struct resident *r, unsigned dropped)
{
    struct resident_admission *admission = &r->reporting->admission;
    struct ovnha_client_filter filter = {.permille = dropped};
    struct ovnha_err err;

    if (is_demoting(r)) {
        return;
    }
    exempt_nodes(r, &filter);
    if (ovnha_client_queue_drop(&admission->queue, find_listener(r, admission->i),
                                &filter, &err) == OVNHA_OK) {
        if (describe(dropped) != describe(admission->dropped)) {
            qb_log(LOG_NOTICE, "sb: %s", describe(dropped));
        }
        admission->dropped = dropped;
        admission->is_unknown = false;
    } else if (is_closed(r)) {
        *admission = (struct resident_admission){.dropped = 0};
    } else if (!admission->is_unknown) {
        qb_log(admission->dropped ? LOG_WARNING : LOG_INFO, "sb: %s", err.text);
        admission->is_unknown = true;
    }
}

void ovnha_admit_clients(struct resident *r, size_t i,
                         const struct ovnha_client_queue *queue)
{
    struct resident_admission *admission = &r->reporting->admission;
    const uint16_t port = ovnha_instance_settings(r)->db[i].port;

    end_stall(r, i);
    if (!is_for_chassis(r, i, port)) {
        return;
    }
    if (!queue->inode) {
        ovnha_admit_all(r);
        return;
    }
    const struct ovnha_admission_facts facts = {
        .memory_kib = memory_kib(r, i),
        .drops = queue->drops,
        .is_busy = !ovnha_instance_facts(r)->server[i].answered,
        .replica_is_joining = replica_is_joining(r),
        .now = ovnha_now()};
    const bool is_new = queue->inode != admission->queue.inode;

    if (is_new) {
        *admission = (struct resident_admission){
            .rule =
                ovnha_admission_begin(&facts, ovnha_resident_expected_clients(r, port)),
            .i = i,
            .queue = *queue};
    }
    const unsigned dropped = r->context->params.long_client_queue
                                 ? ovnha_admission_step(&admission->rule, &facts)
                                 : 0;

    /* A daemon that was killed may have left its filter. */
    if (is_new || admission->is_unknown || dropped != admission->dropped) {
        drop(r, dropped);
    }
}

void ovnha_admit_all(struct resident *r)
{
    if (r->reporting->admission.dropped) {
        drop(r, 0);
    }
}

bool ovnha_resident_withholds_clients(const struct resident *r, size_t i)
{
    return r->reporting->admission.dropped && r->reporting->admission.i == i;
}
