/* SPDX-License-Identifier: Apache-2.0 */
/* Applies renewed TLS files, and finds when the certificates in use expire. */
#include "private.h"

#include <string.h>
#include <time.h>

#include <qb/qblog.h>

#include "agent/host/checks/tls_check.h"
#include "agent/host/checks/tls_renewal.h"
#include "agent/host/database/table_tls.h"
#include "agent/host/service/gate_requests.h"
#include "libovnha/base/earlier.h"

#define EVERY_S 3600 /* the clock may have been set */
#define RETRY_S 30

struct checked {
    struct ovnha_tls_report report;
    struct ovnha_tls_end end;
};

static enum ovnha_result check(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;
    struct checked *checked = call->data;

    checked->report = ovnha_tls_renew_databases(r->context);
    checked->end = ovnha_tls_first_end(&r->context->params);
    return OVNHA_OK;
}

static const struct ovnha_task_class check_task = {
    .name = "ovnha-certificate", .run = check, .data_size = sizeof(struct checked)};

static void check_within(struct resident_certificate *self, int64_t seconds)
{
    if (seconds < EVERY_S) {
        self->due = ovnha_deadline_earlier(
            self->due,
            ovnha_deadline_after(ovnha_now(), seconds > 1 ? seconds * 1000 : 1000));
    }
}

static void take_end(struct resident_certificate *self, const struct ovnha_tls_end *end)
{
    const time_t now = time(NULL), until = (time_t)end->until;
    struct tm utc;

    self->known = true;
    self->until = end->until;
    self->ends[0] = '\0';
    if (ovnha_tls_ends_soon(end->from, end->until, now)) {
        strftime(self->ends, sizeof self->ends, "%Y-%m-%d %H:%M:%SZ",
                 gmtime_r(&until, &utc));
    } else {
        check_within(self, ovnha_tls_warning_starts(end->from, end->until) - now);
    }
}

static void take_result(struct resident_certificate *self)
{
    struct ovnha_task_outcome outcome;
    struct checked checked;

    if (!ovnha_task_take(&self->task, &outcome, &checked)) {
        return;
    }
    if (checked.end.file) {
        take_end(self, &checked.end);
    } else {
        check_within(self, RETRY_S);
    }
    if (checked.report.due) {
        check_within(self, checked.report.due - time(NULL));
    }
    if (checked.report.trouble.text[0] &&
        strcmp(checked.report.trouble.text, self->report.trouble.text) != 0) {
        qb_log(LOG_WARNING, "TLS: %s", checked.report.trouble.text);
    }
    self->report = checked.report;
}

/* Changes with the files and with each start of a server.  0 without TLS. */
static uint64_t make_stamp(const struct resident *r)
{
    const struct ovnha_settings *settings = ovnha_instance_settings(r);
    uint64_t servers = 0;

    for (size_t i = 0; i < settings->n_dbs; i++) {
        if (settings->db[i].protocol == OVNHA_SSL) {
            json_auto_t *table_files = ovnha_table_tls_load(r->context, i);

            servers = servers * 31 + 1 + (uint64_t)ovnha_instance_facts(r)->server[i].pid;
            servers += ovnha_gate_tls_stamp(table_files);
        }
    }
    return servers ? servers + ovnha_readiness_tls_stamp(&r->context->params) : 0;
}

void ovnha_resident_watch_certificate(struct resident *r)
{
    struct resident_certificate *self = &r->instance->certificate;
    const uint64_t stamp = make_stamp(r);
    struct ovnha_err err;

    take_result(self);
    if (!stamp || ovnha_task_is_pending(&self->task) ||
        (stamp == self->stamp && !ovnha_deadline_passed(self->due, ovnha_now()))) {
        return;
    }
    self->stamp = stamp;
    self->due = ovnha_deadline_after(ovnha_now(), (ovnha_msec)EVERY_S * 1000);
    if (ovnha_task_start(&self->task, &check_task, r, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
        check_within(self, RETRY_S);
    }
}

const char *ovnha_instance_certificate_hindrance(const struct resident *r)
{
    const struct ovnha_tls_report *report = &r->instance->certificate.report;

    if (ovnha_instance_may_hold_expired(r)) {
        return "its certificate has expired, or that of its CA";
    }
    return report->defects & (OVNHA_TLS_OUT_OF_DATE | OVNHA_TLS_NO_SERVER)
               ? report->trouble.text
               : "";
}

/* The readiness checks report the graver defects. */
json_t *ovnha_instance_describe_tls(const struct resident *r)
{
    const struct resident_certificate *self = &r->instance->certificate;
    const struct ovnha_tls_report *report = &self->report;
    const bool is_grave = report->defects & (OVNHA_TLS_UNLOADABLE |
                                             OVNHA_TLS_OUT_OF_DATE | OVNHA_TLS_NO_SERVER);
    const char *trouble = is_grave ? "" : report->trouble.text;

    if (!self->known && !trouble[0]) {
        return json_null();
    }
    return json_pack("{s:s,s:b,s:o?}", "trouble", trouble, "unfit",
                     trouble[0] && report->defects != 0, "until",
                     self->known ? json_integer(self->until) : nullptr);
}

const char *ovnha_instance_certificate_end(const struct resident *r)
{
    return r->instance->certificate.known ? r->instance->certificate.ends : NULL;
}

bool ovnha_instance_may_hold_expired(const struct resident *r)
{
    const int64_t until = r->instance->certificate.until;

    return until && until <= time(NULL);
}
