/* SPDX-License-Identifier: Apache-2.0 */
/* Admits a crowd of chassis to a large Southbound server (rules/admission.h). */
#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include "agent/host/service/gate_process.h"
#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/sync.h"
#include "libovnha/base/disk_wait.h"

/* Only chassis come in crowds that download a whole database. */
static bool is_for_chassis(const struct resident *r, size_t i, uint16_t client_port)
{
    const struct ovnha_db_settings *db = &ovnha_instance_settings(r)->db[i];

    return strcmp(db->database->name, "sb") == 0 && client_port == db->port;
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

static bool replica_is_joining(const struct resident *r)
{
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const struct ovnha_partner *peer = &ovnha_peers_at(r, p)->state;

        if (peer->present && !ovnha_repl_is_current(ovnha_sync_record(r), peer->node)) {
            return true;
        }
    }
    return false;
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
        return "new clients wait until the replicas are in sync";
    }
    return dropped ? "admitting new clients a few at a time"
                   : "admitting all new clients";
}

/* After a failure, the next turn tries again, unless the socket is gone. */
static void drop(struct resident *r, unsigned dropped)
{
    struct resident_admission *admission = &r->reporting->admission;
    const enum ovnha_result result =
        ovnha_client_queue_drop(&admission->queue, admission->listener, dropped, NULL);

    if (result == OVNHA_OK && describe(dropped) != describe(admission->dropped)) {
        qb_log(LOG_NOTICE, "sb: %s", describe(dropped));
    }
    if (result == OVNHA_OK || result == OVNHA_ERR_UNAVAILABLE) {
        admission->dropped = result == OVNHA_OK ? dropped : 0;
    }
}

void ovnha_admit_clients(struct resident *r, size_t i,
                         const struct ovnha_client_queue *queue)
{
    struct resident_admission *admission = &r->reporting->admission;
    const uint16_t port = ovnha_instance_settings(r)->db[i].port;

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
            .queue = *queue,
            .listener = find_listener(r, i)};
    }
    const unsigned dropped = r->context->params.long_client_queue
                                 ? ovnha_admission_step(&admission->rule, &facts)
                                 : 0;

    /* A daemon that was killed may have left its filter. */
    if (is_new || dropped != admission->dropped) {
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
