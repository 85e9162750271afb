/* SPDX-License-Identifier: Apache-2.0 */
/* Describes the feeder's state. */
#include "status.h"

#include <unistd.h>

#include "adapter_link.h"
#include "gate/flusher.h"
#include "gate/log.h"
#include "session_link.h"

static const char *state_name(const struct feeder_session *session)
{
    static const char *const names[] = {
        [FEEDER_STATE_CONNECTING] = "connecting",
        [FEEDER_STATE_COMPARING] = "comparing",
        [FEEDER_STATE_READY] = "ready",
        [FEEDER_STATE_APPLYING] = "applying",
        [FEEDER_STATE_REPLICATING] = "replicating",
        [FEEDER_STATE_FAILED] = "idle",
    };

    return names[session ? session->state : FEEDER_STATE_FAILED];
}

static const char *question_of(const struct feeder_session *session)
{
    return session ? feeder_session_question(session) : NULL;
}

static const char *failure_name(enum feeder_failure failure)
{
    static const char *const names[] = {
        [FEEDER_TRANSIENT] = NULL,        [FEEDER_DAMAGED] = "damaged",
        [FEEDER_MISMATCH] = "mismatch",   [FEEDER_UNUSABLE] = "unusable",
        [FEEDER_NEEDS_RELOAD] = "reload",
    };

    return names[failure];
}

uint64_t feeder_status_serial(void)
{
    static struct {
        const char *state, *relay;
        uint64_t id;
        json_int_t question, announced;
        enum feeder_failure failure;
    } last;
    static uint64_t serial;
    const struct feeder_view view = feeder_session_link_view();
    const char *state = state_name(view.session);
    const char *relay = feeder_adapter_link_condition();
    const json_int_t question =
        question_of(view.session) ? view.session->resume->compare.question.id : 0;
    const json_int_t announced =
        view.session ? feeder_announcements_number(&view.session->announcements) : 0;

    serial += announced != last.announced;
    serial += state != last.state || view.id != last.id || question != last.question ||
              view.failure != last.failure || relay != last.relay;
    last.announced = announced;
    last.relay = relay;
    last.state = state;
    last.id = view.id;
    last.question = question;
    last.failure = view.failure;
    return serial;
}

static json_t *summary_to_json(const struct feeder_summary *summary, ovnha_msec ms)
{
    static const char *const methods[] = {
        [FEEDER_BY_COMPARING] = "compare",
        [FEEDER_BY_FETCHING] = "fetch",
        [FEEDER_BY_SENDING_ALL] = "full",
    };
    const struct feeder_changes *changes = &summary->changes;

    /* clang-format off */
    return json_pack("{s:s, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:b, s:I, s:b, s:I}",
                     "method", methods[summary->method],
                     "device", (json_int_t)summary->device,
                     "inode", (json_int_t)summary->inode,
                     "offset", (json_int_t)summary->offset,
                     "rows", (json_int_t)summary->rows,
                     "inserted", (json_int_t)changes->inserted,
                     "updated", (json_int_t)changes->updated,
                     "deleted", (json_int_t)changes->deleted,
                     "discards", changes->updated + changes->deleted > 0,
                     "fetched", (json_int_t)summary->fetched,
                     "kept", summary->is_kept,
                     "ms", (json_int_t)ms);
    /* clang-format on */
}

static json_t *key_to_json(const struct feeder_session *session)
{
    return session && session->config.ledger && session->config.ledger->has_digest
               ? feeder_bytes_to_json(session->config.ledger->key, FEEDER_KEY_SIZE)
               : NULL;
}

char *feeder_status_text(const char *database, const char *active)
{
    const uint64_t serial = feeder_status_serial();
    const struct feeder_view view = feeder_session_link_view();
    const struct feeder_session *session = view.session;

    /* clang-format off */
    return feeder_json_to_line(json_pack(
        "{s:I, s:s, s:o?, s:I, s:s, s:I, s:s?, s:s, s:I, s:o?, s:b, s:I, s:s?, s:s?, s:I, "
        "s:o*, s:O*, s:b, s:s}",
        "pid", (json_int_t)getpid(),
        "database", database,
        "active", json_string(active),
        "serial", (json_int_t)serial,
        "state", state_name(session),
        "session", (json_int_t)view.id,
        "question", question_of(session),
        "stream", view.stream,
        "read", (json_int_t)view.read,
        "resume", session && session->has_summary
                      ? summary_to_json(&session->summary, view.resume_ms) : NULL,
        "widened", session && session->is_widened,
        "resumes", (json_int_t)view.n_resumes,
        "failure", failure_name(view.failure),
        "relay", feeder_adapter_link_condition(),
        "canceled", (json_int_t)feeder_adapter_link_canceled(),
        "key", key_to_json(session),
        "announcement", session ? session->announcements.open : NULL,
        "durable", gate_flusher_is_open(),
        "last_error", gate_last_warning()));
    /* clang-format on */
}
