/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the agent's log lines into plain sentences. */
#include "sentence.h"

#include <string.h>

#include <ovnha/log_line.h>
#include <ovnha/text.h>

#include "libovnha/base/text_match.h"

/* The first rule that matches counts.  In a sentence, "$N" stands for value N of the
 * format, and "@N" for the same with a subject if it lacks one. */
static const struct {
    const char *format, *sentence;
} lines[] = {
    {"quorum: yes", "this partition has quorum"},
    {"quorum: no", "this partition has no quorum"},
    {OVNHA_LINE_QUORUM, "it is unknown whether this partition has quorum"},
    {"server %s not stalled", "the $0 server no longer counts as stalled"},
    {"server %s still", "the $0 server is not responding"},
    {OVNHA_LINE_STALL, "the $0 server is $1"},
    {OVNHA_LINE_COROSYNC_GONE, "the connection to Corosync is lost: $0"},
    {OVNHA_LINE_DETACHED, "the replication session has ended: $1"},
    {"ovn-northd (pid 0, %s) is put right: %s", "recovering ovn-northd: $1"},
    {OVNHA_LINE_NORTHD, "recovering ovn-northd (process $0, status $1): $2"},
    {"score -INFINITY: %s", "this node must not be promoted (score -INFINITY): @0"},
    {OVNHA_LINE_SCORE, "the promotion score is now $0: @1"},
    {OVNHA_LINE_RECOVERY, "an active server has crashed, and $0: @1"},
    {OVNHA_LINE_READ_ONLY, "the databases become read-only: @0"},
    {OVNHA_LINE_WITHDRAWS, "this replica can no longer be promoted: @0"},
    {OVNHA_LINE_MAY, "this node may be promoted: @0"},
    {OVNHA_LINE_MAY_NOT, "this node may not be promoted: @0"},
    {OVNHA_LINE_LEFT_OUT, "$0 lacks some writes, so it cannot take over"},
    {OVNHA_LINE_ACCEPTED, "an administrator chose this node's databases (accept-loss)"},
    {OVNHA_LINE_RENEWED,
     "an administrator restored a backup, which starts generation $0"},
    {OVNHA_LINE_ADOPTED, "adopted the running servers, which starts generation $0"},
    {"attached to nobody as%s", "this node is not replicating from any node"},
    {OVNHA_LINE_ATTACHED, "this node now replicates from $0"},

    /* The replication state, as events_log.c has shortened it. */
    {"records %s attempts generation %s", "recorded that $0 attempts generation $1"},
    {"obeys %s attempts generation %s", "learned that $0 attempts generation $1"},
    {"records generation %s of %s, in sync:%s",
     "recorded that $1 is active in generation $0; in sync:$2"},
    {"obeys generation %s of %s, in sync:%s",
     "learned that $1 is active in generation $0; in sync:$2"},
    {OVNHA_LINE_RECORDS, "recorded a new replication state: $0"},
    {OVNHA_LINE_OBEYS, "learned a new replication state: $0"},
    {OVNHA_LINE_RECORDS_ALONE, "recorded, while the CIB was not responding: $0"},
};

struct deed {
    const char *format;
    const char *past, *infinitive, *object;
};

/* "upkeep: DUTY: RESULT"; libovnha/protocol/duty.h has the duties. */
static const struct deed duties[] = {
    {"stop-serving %s", "stopped", "stop", "serving without quorum"}, /* before 1.4.0 */
    {"leave %s", "marked", "mark", "$0 as out of sync"},
    {"write-token %s", "began", "begin", "to test whether $0 has all the data"},
    {"join %s", "marked", "mark", "$0 as in sync"},
    {"settle %s", "completed", "complete",
     "the pending changes of the replication state"},
    {"admit %s", "added", "add", "$0 to the voters"},
    {"dismiss %s", "removed", "remove", "$0 from the voters"},
    {"name-members %s", "began", "begin", "to list the voters in the replication state"},
    {"forget-members %s", "returned", "return", "to the state format of an older daemon"},
    {"lag %s", "marked", "mark", "$0 as a lagging replica"},
};

/* "ACTION: STEP: RESULT"; libovnha/ovnha/plan.h has the steps. */
static const struct deed steps[] = {
    {"note-doubt %s", "noted", "note", "that $0 may have changes that others lack"},
    {"start-server %s", "started", "start", "the $0 server"},
    {"stop-server %s", "stopped", "stop", "the $0 server"},
    {"start-northd", "started", "start", "ovn-northd"},
    {"stop-northd", "stopped", "stop", "ovn-northd"},
    {"start-northd-paused", "started", "start", "a paused ovn-northd"},
    {"pause-northd", "paused", "pause", "ovn-northd"},
    {"resume-northd", "resumed", "resume", "ovn-northd"},
    {"await-northd", "confirmed", "confirm", "that ovn-northd is active"},
    {"make-writable %s", "made", "make", "$0 writable"},
    {"follow%s %s unix:%s/nobody:0", "made", "make", "$1 read-only, without a source"},
    {"follow%s %s %s", "set", "set", "$1 to replicate from $2"},
    {"set-probe %s %d", "set", "set", "the replication probe of $0 to $1 ms"},
    {"write-rows %s %s", "wrote", "write", "the Connection rows of $0"},
    {"write-rows %s", "wrote", "write", "the Connection rows of $0"},
    {"open-replicas %s %s", "opened", "open", "$0 to replicas at $1"},
    {"close-replicas %s", "closed", "close", "$0 to replicas"},
    {"open-clients %s", "opened", "open", "$0 to clients"},
    {"close-clients %s", "closed", "close", "$0 to clients"},
    {"start-helper", "started", "start", "the ovnha daemon"},
    {"stop-helper", "stopped", "stop", "the ovnha daemon"},
    {"tell-helper", "notified", "notify", "the ovnha daemon"},
    {"await-recovery", "waited", "wait", "for the recovery from the crash"},
    {"record-attempt", "recorded", "record", "the promotion attempt"},
    {"write-marker %s", "wrote", "write", "the new generation ID to $0"},
    {"await-barrier", "waited", "wait", "for the replicas to catch up"},
    {"record-handover", "recorded", "record", "which replicas have every write"},
    {"record-open", "recorded", "record", "the new generation"},
    {"adopt", "adopted", "adopt", "the running servers"},
    {"settle-copies", "checked", "check", "the preserved databases for lost changes"},
    {"publish-score %s", "set", "set", "the promotion score to $0"},
    {"forget-northd-cost", "reset", "reset", "the CPU check of a paused ovn-northd"},
    {"note-stall", "noted", "note", "which servers are not responding"},
    {"remember active%s", "noted", "note", "that this node is active"},
    {"remember backup %s", "noted", "note", "that this node is a replica of $0"},
    {"remember backup", "noted", "note", "that this node is a replica"},
    {"remember %s", "noted", "note", "that this node's role is $0"},
};

#define LENGTH(rows) (sizeof(rows) / sizeof(rows)[0])

/* The daemon's reasons are often about the node, as in "is active". */
static bool lacks_subject(const char *reason)
{
    static const char *const verbs[] = {"is ",         "has ",   "was ",   "cannot ",
                                        "became ",     "waits ", "lacks ", "replicates ",
                                        "replicated ", NULL};

    return ovnha_starts_with_any(reason, verbs);
}

static void append(struct ovnha_sentence *sentence, const char *text)
{
    const size_t used = strlen(sentence->text);

    ovnha_text_copy_utf8(sentence->text + used, sizeof sentence->text - used, text);
}

static void expand(struct ovnha_sentence *sentence, const char *pattern,
                   const struct ovnha_line_values *values)
{
    for (const char *c = pattern; *c; c++) {
        if (*c != '$' && *c != '@') {
            append(sentence, (const char[]){*c, '\0'});
            continue;
        }
        const char *value = values->value[c[1] - '0'];

        append(sentence, *c == '@' && lacks_subject(value) ? "it " : "");
        append(sentence, value);
        c++;
    }
}

/* `error` is NULL if `what` succeeded.  Returns false if no deed matches. */
static bool append_deed(struct ovnha_sentence *sentence, const struct deed *deeds,
                        size_t n, const char *what, const char *error)
{
    struct ovnha_line_values values;

    for (size_t i = 0; i < n; i++) {
        if (ovnha_log_line_match(deeds[i].format, what, &values)) {
            append(sentence, error ? "could not " : "");
            append(sentence, error ? deeds[i].infinitive : deeds[i].past);
            append(sentence, " ");
            expand(sentence, deeds[i].object, &values);
            append(sentence, error ? ": " : "");
            append(sentence, error ? error : "");
            return true;
        }
    }
    return false;
}

static bool describe_step(struct ovnha_sentence *sentence, const char *text)
{
    static const char optional[] = "try ";
    struct ovnha_line_values values;
    const bool has_failed = ovnha_log_line_match(OVNHA_LINE_STEP_FAILED, text, &values);

    if (!has_failed && !ovnha_log_line_match(OVNHA_LINE_STEP_DONE, text, &values)) {
        return false;
    }
    const char *step = values.value[1];

    expand(sentence, "$0: ", &values);
    return append_deed(sentence, steps, LENGTH(steps),
                       step + (ovnha_starts_with(step, optional) ? strlen(optional) : 0),
                       has_failed ? values.value[3] : NULL);
}

static bool describe_line(struct ovnha_sentence *sentence, const char *text)
{
    struct ovnha_line_values values;

    if (ovnha_log_line_match("upkeep: %s: %s", text, &values)) {
        return append_deed(sentence, duties, LENGTH(duties), values.value[0],
                           strcmp(values.value[1], "done") == 0 ? NULL : values.value[1]);
    }
    for (size_t i = 0; i < LENGTH(lines); i++) {
        if (ovnha_log_line_match(lines[i].format, text, &values)) {
            expand(sentence, lines[i].sentence, &values);
            return true;
        }
    }
    return false;
}

struct ovnha_sentence ovnha_event_sentence(const struct ovnha_event *event)
{
    const bool is_step =
        strcmp(event->kind, ovnha_line_kind_to_str(OVNHA_LINE_IS_STEP)) == 0;
    struct ovnha_sentence sentence = {""};

    if (!(is_step ? describe_step : describe_line)(&sentence, event->text)) {
        ovnha_text_copy(sentence.text, sizeof sentence.text, event->text);
    }
    return sentence;
}
