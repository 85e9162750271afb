/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the cluster view up to date. */
#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/resident/membership.h"

#define READ_EVERY_MS 2000

/* The view is slow while a request takes longer than OVERDUE_MS, and the loop never waits
 * longer for one.  A child that is not stopped is replaced only after LIMIT_MS, because
 * its successor would have to fetch the whole configuration. */
#define OVERDUE_MS 2000
#define LIMIT_MS   OVNHA_CIB_CALL_MS
#define START_MS   5000

/* The pause doubles with each failure. */
#define RETRY_FIRST_MS 125
#define RETRY_MAX_MS   4000

#define SILENT "the CIB is not responding: check that pacemaker-based is running"
#define SLOW   "the CIB is slow to respond: check the load of pacemaker-based"

/*
 * Results.
 */

static void become_unknown(struct resident *r, bool is_slow, const char *why)
{
    struct resident_view *view = &r->viewer->view;
    const bool has_failed = view->error.text[0] && !view->is_slow;

    if (has_failed && is_slow) {
        return; /* only an answer ends a failure */
    }
    if (!view->error.text[0] || view->is_slow != is_slow) {
        qb_log(LOG_WARNING, "%s", why);
    }
    ovnha_text_copy(view->error.text, sizeof view->error.text, why);
    view->is_known = false;
    view->is_slow = is_slow;
}

static void back_off(struct resident *r, const char *why)
{
    struct resident_viewer *self = r->viewer;

    become_unknown(r, false, why);
    self->retry_ms = !self->retry_ms                 ? RETRY_FIRST_MS
                     : self->retry_ms < RETRY_MAX_MS ? 2 * self->retry_ms
                                                     : RETRY_MAX_MS;
    self->due = ovnha_deadline_after(ovnha_now(), self->retry_ms);
}

static void abandon(struct resident *r, const char *why)
{
    ovnha_view_stop(r);
    r->viewer->sent_at = 0;
    back_off(r, why);
}

static bool statuses_differ(const struct ovnha_node_status *a,
                            const struct ovnha_node_status *b)
{
    const bool result_differs = a->stop != b->stop || a->is_started != b->is_started ||
                                a->result_time != b->result_time;
    const bool presence_differs = a->entry != b->entry || a->is_offline != b->is_offline;
    const bool fencing_differs = a->lacks_fencing != b->lacks_fencing ||
                                 a->has_watchdog != b->has_watchdog ||
                                 a->lacks_boot_fencing != b->lacks_boot_fencing;

    return result_differs || presence_differs || fencing_differs;
}

static bool nodes_differ(const struct resident_view *a, const struct resident_view *b)
{
    for (size_t i = 0; i < OVNHA_NODES_MAX; i++) {
        const struct resident_view_node *old = &a->node[i], *fresh = &b->node[i];

        if (statuses_differ(&old->status, &fresh->status)) {
            return true;
        }
        if (old->is_unmanaged != fresh->is_unmanaged) {
            return true;
        }
        if (strcmp(old->name, fresh->name) != 0 || strcmp(old->ban, fresh->ban) != 0 ||
            strcmp(old->ended, fresh->ended) != 0) {
            return true;
        }
    }
    return false;
}

static bool differs(const struct resident_view *a, const struct resident_view *b)
{
    return a->is_known != b->is_known || a->score != b->score ||
           a->maintenance.is_on != b->maintenance.is_on ||
           a->is_unmanaged != b->is_unmanaged ||
           a->promotes_several != b->promotes_several ||
           a->requires_quorum != b->requires_quorum || a->address != b->address ||
           strcmp(a->no_quorum_policy, b->no_quorum_policy) != 0 || nodes_differ(a, b);
}

static void take_view(struct resident *r, ovnha_msec began_at)
{
    struct resident_viewer *self = r->viewer;
    const struct view_request *request = self->request;

    if (request->result != OVNHA_OK) {
        self->view.maintenance = request->view.maintenance;
        back_off(r, request->err.text);
        return;
    }
    if (self->view.error.text[0]) {
        qb_log(LOG_NOTICE, "the CIB is responding again");
    }
    if (differs(&self->view, &request->view)) {
        ovnha_resident_wake(r);
    }
    self->view = request->view;
    self->view.read_at = began_at;
    ovnha_membership_take_settings(r, self->view.requires_quorum,
                                   self->view.no_quorum_policy);
    /* Slow reads that followed each other would leave no time for a swap. */
    self->retry_ms = ovnha_now() - began_at > OVERDUE_MS ? 4 * RETRY_FIRST_MS : 0;
    self->due = self->retry_ms ? ovnha_now() + self->retry_ms : began_at + READ_EVERY_MS;
}

static void take_swap(struct resident *r)
{
    struct resident_viewer *self = r->viewer;
    const enum ovnha_result result = self->request->result;

    self->view.record = self->request->view.record;
    if (result == OVNHA_ERR_LOST || result == OVNHA_ERR_TIMEOUT ||
        result == OVNHA_ERR_UNAVAILABLE) {
        back_off(r, self->request->err.text);
    }
}

/* Waits up to `ms` for the pending request, and returns whether it has a result. */
static bool finish_request(struct resident *r, int ms)
{
    struct resident_viewer *self = r->viewer;
    const enum ovnha_tristate has_result = ovnha_view_reader_receive(r, ms);
    const ovnha_msec began_at = self->sent_at;

    if (has_result == OVNHA_UNKNOWN) {
        if (ms > 0) {
            become_unknown(r, true, SLOW);
        }
        return false;
    }
    if (self->view.is_known && self->awaited_at > self->view.read_at) {
        ovnha_resident_hasten(r);
    }
    if (has_result == OVNHA_NO) {
        abandon(r, "the process that reads the CIB (ovnha-view) has exited");
        return false;
    }
    self->sent_at = 0;
    if (ovnha_repl_exists(&self->request->fresh)) {
        take_swap(r);
    } else {
        take_view(r, began_at);
    }
    return true;
}

static int32_t readable(int32_t fd, int32_t events, void *aux)
{
    (void)fd;
    (void)events;
    (void)finish_request(aux, 0);
    return 0;
}

/*
 * Requests.
 */

static bool send_request(struct resident *r, const struct ovnha_repl_state *fresh)
{
    struct resident_viewer *self = r->viewer;
    struct ovnha_err err;

    self->request->fresh = *fresh;
    self->request->view = self->view;
    if (ovnha_view_reader_send(r, readable, &err) != OVNHA_OK) {
        abandon(r, err.text);
        return false;
    }
    self->sent_at = ovnha_now();
    return true;
}

static void add_node(struct ovnha_voters *nodes, const char *name)
{
    if (nodes->n < OVNHA_NODES_MAX && !ovnha_voters_find(nodes, name)) {
        ovnha_voters_put(nodes, name, "");
    }
}

/* A voter may have been removed from the cluster. */
static void list_nodes(const struct resident *r)
{
    struct ovnha_voters *nodes = &r->viewer->request->nodes;

    nodes->n = 0;
    add_node(nodes, ovnha_instance_node(r));
    for (size_t i = 0; i < ovnha_membership_nodes(r)->n; i++) {
        add_node(nodes, ovnha_membership_nodes(r)->node[i].name);
    }
    for (size_t i = 0; i < ovnha_sync_record(r)->voters.n; i++) {
        add_node(nodes, ovnha_sync_record(r)->voters.voter[i].node);
    }
}

void ovnha_view_refresh(struct resident *r)
{
    static const struct ovnha_repl_state none;
    struct resident_viewer *self = r->viewer;

    if (!self->sent_at &&
        (!self->retry_ms || ovnha_deadline_passed(self->due, ovnha_now()))) {
        list_nodes(r);
        (void)send_request(r, &none);
    }
}

void ovnha_view_start(struct resident *r)
{
    ovnha_view_refresh(r);
    if (r->viewer->sent_at) {
        (void)finish_request(r, START_MS);
    }
}

void ovnha_view_keep(struct resident *r)
{
    struct resident_viewer *self = r->viewer;
    const ovnha_msec now = ovnha_now();

    if (self->sent_at) {
        (void)finish_request(r, 0);
    }
    self->asked_at = self->is_current ? 0 : self->asked_at;
    self->is_current = self->asked_at && self->view.read_at >= self->asked_at;
    if (self->sent_at && ovnha_deadline_passed(self->sent_at + LIMIT_MS, now)) {
        abandon(r, SILENT);
    } else if (self->sent_at && ovnha_deadline_passed(self->sent_at + OVERDUE_MS, now)) {
        become_unknown(r, true, SLOW);
        if (ovnha_view_reader_is_stopped(r)) {
            qb_log(LOG_WARNING, "the process that reads the CIB (ovnha-view) is stopped: "
                                "replacing it");
            ovnha_view_stop(r);
            self->sent_at = 0;
            ovnha_view_refresh(r);
        }
    } else if (ovnha_deadline_passed(self->due, now)) {
        ovnha_view_refresh(r);
    }
}

enum ovnha_tristate ovnha_view_await_since(struct resident *r, ovnha_msec since)
{
    struct resident_viewer *self = r->viewer;

    if (self->view.read_at < since) {
        self->awaited_at = since > self->awaited_at ? since : self->awaited_at;
        ovnha_view_refresh(r);
    }
    return !self->view.is_known         ? OVNHA_NO
           : self->view.read_at < since ? OVNHA_UNKNOWN
                                        : OVNHA_YES;
}

enum ovnha_tristate ovnha_view_await(struct resident *r)
{
    struct resident_viewer *self = r->viewer;

    self->asked_at = self->asked_at ? self->asked_at : ovnha_now();
    return ovnha_view_await_since(r, self->asked_at);
}

bool ovnha_resident_is_managed(struct resident *r)
{
    return !ovnha_view_is_unmanaged(r) && ovnha_view_await(r) != OVNHA_UNKNOWN;
}

void ovnha_view_read_saved(struct resident *r)
{
    ovnha_view_consult_file(r->cluster, &r->viewer->view);
}

enum ovnha_result ovnha_view_begin_swap(struct resident *r,
                                        const struct ovnha_repl_state *fresh,
                                        struct ovnha_err *err)
{
    struct resident_viewer *self = r->viewer;
    const struct ovnha_repl_state old = self->view.record;

    if (self->sent_at && self->view.is_known) {
        (void)finish_request(r, OVERDUE_MS); /* the child serves one at a time */
    }
    if (self->view.is_slow) {
        return ovnha_fail(err, OVNHA_ERR_TIMEOUT, SLOW);
    }
    if (self->view.is_known && !ovnha_repl_same(&old, &self->view.record)) {
        return ovnha_fail(err, OVNHA_ERR_CONFLICT,
                          "the replication state in the CIB has changed");
    }
    if (!self->view.is_known || !send_request(r, fresh)) {
        return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "%s", self->view.error.text);
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_view_swap_record(struct resident *r,
                                         const struct ovnha_repl_state *fresh,
                                         struct ovnha_err *err)
{
    const struct resident_viewer *self = r->viewer;
    const enum ovnha_result begun = ovnha_view_begin_swap(r, fresh, err);

    if (begun != OVNHA_OK) {
        return begun;
    }
    if (!finish_request(r, OVERDUE_MS)) {
        return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "%s", self->view.error.text);
    }
    const enum ovnha_result result = self->request->result;

    return result ? ovnha_fail(err, result, "%s", self->request->err.text) : OVNHA_OK;
}
