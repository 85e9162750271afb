/* SPDX-License-Identifier: Apache-2.0 */
/* What lines of logs tell: those of Pacemaker, of corosync and of the agent. */
#include "events.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/log_line.h>
#include <ovnha/text.h>

#include "agent/state/role_change.h"
#include "libovnha/base/text_match.h"
#include "libovnha/protocol/repl_state.h"

/*
 * One line of any log: when, where, which program, what.
 */

static const char *blanks(const char *text)
{
    return text + strspn(text, " \t");
}

static const char *word(const char *text, const char *ends, char to[OVNHA_LOG_WORD])
{
    const size_t length = strcspn(text, ends);

    snprintf(to, OVNHA_LOG_WORD, "%.*s", (int)length, text);
    return text + length;
}

/* "[123]", "(function)", if there is one. */
static const char *skip_enclosed(const char *text, char open, char close)
{
    const char *end = *text == open ? strchr(text, close) : NULL;

    return end ? blanks(end + 1) : text;
}

/* "notice: " of Pacemaker, "notice  [TOTEM ] " of corosync. */
static const char *skip_priority(const char *text)
{
    static const char *const names[] = {"trace", "debug", "info",  "notice", "warning",
                                        "error", "crit",  "emerg", "alert"};

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        const size_t length = strlen(names[i]);

        if (strncmp(text, names[i], length) == 0) {
            if (text[length] == ':') {
                return blanks(text + length + 1);
            }
            if (blanks(text + length)[0] == '[') {
                return skip_enclosed(blanks(text + length), '[', ']');
            }
        }
    }
    return skip_enclosed(text, '[', ']');
}

bool ovnha_log_entry_parse(const char *line, time_t now, struct ovnha_log_entry *entry)
{
    const char *rest;

    memset(entry, 0, sizeof *entry);
    rest = ovnha_stamp_read(line, now, &entry->stamp);
    if (!rest || (*rest != ' ' && *rest != '\t')) {
        return false;
    }
    rest = skip_enclosed(blanks(rest), '[', ']'); /* corosync's pid comes first */
    rest = blanks(word(rest, " \t", entry->host));
    rest = blanks(word(rest, " \t[:", entry->program));
    rest = skip_enclosed(rest, '[', ']');
    rest = blanks(*rest == ':' ? rest + 1 : rest);
    if (strcmp(entry->program, "corosync") != 0) {
        rest = skip_enclosed(rest, '(', ')');
    }
    entry->text = skip_priority(rest);
    return entry->host[0] && entry->program[0];
}

/*
 * Lines of Pacemaker and corosync.  Their words are not ours: what other versions say
 * differently is missed, not misread.
 */

enum foreign {
    TOKEN = OVNHA_LOSS_TOKEN,
    LINK = OVNHA_LOSS_LINK,
    LEFT = OVNHA_LOSS_LEFT,
    QUORUM = OVNHA_LOSS_QUORUM,
    FENCED,
    JOINED,
    GRAPH,
    BEGUN,
    ENDED,
    RESULT,
    SCORE,
};

static const struct foreign_line {
    const char *program;
    const char *format;
    enum foreign what;
    int subject; /* which value names the nodes or the resource; the other one the action
                  */
} foreign[] = {
    {"pacemaker-execd", "executing - rsc:%s action:%s call_id:%d", BEGUN, 0},
    {"pacemaker-execd", "%s %s (call %d, PID %d) exited with status %d %s", ENDED, 0},
    {"pacemaker-controld", "Requesting local execution of %s operation for %s on %s | %s",
     BEGUN, 1},
    {"pacemaker-controld", "Requesting local execution of %s operation for %s on %s",
     BEGUN, 1},
    {"pacemaker-controld", "Result of %s operation for %s on %s: %s", RESULT, 1},
    {"pacemaker-controld", "Our peer on the DC (%s) is dead%s", LEFT, 0},
    {"pacemaker-controld", "Node %s state is now lost%s", LEFT, 0},
    {"pacemaker-controld", "Node %s state is now member%s", JOINED, 0},
    {"pacemaker-fenced", "Operation '%s' targeting %s by %s: OK%s", FENCED, 1},
    {"pacemaker-fenced", "Operation '%s' targeting %s by %s", LINK, 1},
    {"pacemaker-fenced", "Operation '%s' targeting %s using %s returned 0%s", FENCED, 1},
    {"pacemaker-fenced", "Operation '%s' targeting %s using %s", LINK, 1},
    {"pacemaker-controld", "Peer %s was terminated (%s) by %s", FENCED, 0},
    {"pacemaker-controld", "Quorum lost%s", QUORUM, 0},
    {"pacemaker-attrd", "Setting master-%s[%s]%s: %s -> %s", SCORE, 0},
    {"pacemaker-schedulerd", "Calculated transition %d%s, saving inputs in %s", GRAPH, 0},
    {"corosync",
     "A processor failed, forming new configuration: token timed out (%dms)%s", TOKEN, 0},
    {"corosync", "Token has not been received in %d ms%s", TOKEN, 0},
    {"corosync", "link: host: %d link: %d is down%s", LINK, 0},
    {"corosync", "Sync left[%d]: %s", LEFT, 1},
    {"corosync", "A new membership (%s) was formed. Members left: %s", LEFT, 1},
};

/* Corosync's timers are far shorter; this only keeps a damaged line from overflowing. */
#define TOKEN_MAX_MS 600000

/* What a time stamp with whole seconds lacks on average. */
#define HALF_SECOND_MS 500

static int64_t parse_missing_ms(const char *text)
{
    const long long ms = strtoll(text, NULL, 10);

    return ms >= 0 && ms <= TOKEN_MAX_MS ? ms : 0;
}

static void add_foreign(struct ovnha_events *events, const struct ovnha_log_entry *entry,
                        const struct foreign_line *line,
                        const struct ovnha_line_values *is)
{
    const char *subject = is->value[line->subject], *action = is->value[!line->subject];
    struct ovnha_event *event;

    switch (line->what) {
    case TOKEN:
    case LINK:
    case LEFT:
    case QUORUM:
    case FENCED:
        event = ovnha_events_add_text(events, OVNHA_EVENT_SIGN, entry);
        event->cause = true;
        event->fences = line->what == FENCED;
        event->loss = event->fences ? OVNHA_LOSS_LEFT : (enum ovnha_event_loss)line->what;
        ovnha_text_copy(event->lost, sizeof event->lost,
                        line->what == TOKEN    ? ""
                        : line->what == QUORUM ? entry->host
                                               : subject);
        if (line->what == TOKEN) {
            event->earliest -= parse_missing_ms(subject);
            event->earliest += entry->stamp.coarse ? HALF_SECOND_MS : 0;
        }
        return;
    case JOINED:
        event = ovnha_events_add_text(events, OVNHA_EVENT_SIGN, entry);
        ovnha_text_copy(event->joined, sizeof event->joined, subject);
        return;
    case GRAPH:
        ovnha_events_add_text(events, OVNHA_EVENT_GRAPH, entry);
        return;
    case BEGUN:
        ovnha_events_begin(events, entry, subject, action);
        return;
    case ENDED:
        ovnha_events_end(events, entry, subject, action, strcmp(is->value[4], "0") != 0);
        return;
    case RESULT:
        ovnha_events_note_result(events, entry, subject, action, is->value[3]);
        return;
    case SCORE:
        if (strcmp(subject, events->resource) == 0 &&
            strcmp(is->value[1], entry->host) == 0) {
            ovnha_events_add_text(events, OVNHA_EVENT_SIGN, entry)->detail = true;
        }
        return;
    }
}

static void read_foreign(struct ovnha_events *events, const struct ovnha_log_entry *entry)
{
    struct ovnha_line_values values;

    /* Pacemaker's detail log has both; the journal leaves out what is behind the bar. */
    if (ovnha_log_line_match("Node %s state is now %s | nodeid=%d %s", entry->text,
                             &values)) {
        ovnha_events_add_node(events, values.value[2], values.value[0]);
    }
    for (size_t i = 0; i < sizeof foreign / sizeof foreign[0]; i++) {
        if (strcmp(foreign[i].program, entry->program) == 0 &&
            ovnha_log_line_match(foreign[i].format, entry->text, &values)) {
            add_foreign(events, entry, &foreign[i], &values);
            return;
        }
    }
}

/*
 * Lines of the agent.
 */

static bool is(const struct ovnha_log_line *line, const char *format)
{
    return strcmp(line->format, format) == 0;
}

static void weigh(struct ovnha_event *event, const struct ovnha_log_line *line,
                  const struct ovnha_line_values *values)
{
    const bool step = is(line, OVNHA_LINE_STEP_DONE);

    event->serves = step && ovnha_starts_with(values->value[0], "promote") &&
                    ovnha_starts_with(values->value[1], "open-clients");
    event->restarted = is(line, OVNHA_LINE_RESTART_OVER) &&
                       ovnha_starts_with(values->value[0], "is done");
    event->ends_service = is(line, OVNHA_LINE_PROCESS_ENDED) ||
                          is(line, OVNHA_LINE_READ_ONLY) ||
                          (step && ovnha_starts_with(values->value[0], "demote") &&
                           (strstr(values->value[1], "follow ") ||
                            strstr(values->value[1], "close-clients ")));
    event->cause =
        event->ends_service || is(line, OVNHA_LINE_RECOVERY) ||
        is(line, OVNHA_LINE_STALL) || is(line, OVNHA_LINE_COROSYNC_GONE) ||
        (is(line, OVNHA_LINE_QUORUM) && ovnha_starts_with(values->value[0], "no")) ||
        (is(line, OVNHA_LINE_SCORE) && ovnha_starts_with(values->value[0], "-"));
}

/* The record as people read it; a line that was cut stays as it is. */
static void shorten_record(struct ovnha_event *event, const struct ovnha_log_line *line,
                           const char *text)
{
    const char *json = strchr(text, '{');
    struct ovnha_repl_state record;
    size_t used;

    if (!json || ovnha_repl_parse_brief(json, &record, NULL) != OVNHA_OK) {
        return;
    }
    used = (size_t)snprintf(event->text, sizeof event->text, "%.*s", (int)(json - text),
                            text);
    ovnha_text_copy(event->active, sizeof event->active, record.active);
    ovnha_text_copy(event->attempt, sizeof event->attempt, record.attempt_node);
    if (record.attempt_node[0]) {
        snprintf(event->text + used, sizeof event->text - used,
                 "%s attempts generation %.8s", record.attempt_node, record.attempt.uuid);
    } else {
        used += (size_t)snprintf(
            event->text + used, sizeof event->text - used,
            "generation %.8s of %s, in sync:", record.generation.uuid, record.active);
        for (size_t i = 0; i < record.in_sync.n && used < sizeof event->text; i++) {
            used += (size_t)snprintf(event->text + used, sizeof event->text - used, " %s",
                                     record.in_sync.member[i].node);
        }
    }
    event->detail = is(line, OVNHA_LINE_OBEYS);
}

/* A line whose last value is empty ends with a blank, which was trimmed. */
static const struct ovnha_log_line *find_line(const char *text,
                                              struct ovnha_line_values *values)
{
    const struct ovnha_log_line *line = ovnha_log_line_find(text, values);
    char padded[OVNHA_LOG_LINE_MAX + 2];

    if (line) {
        return line;
    }
    snprintf(padded, sizeof padded, "%s ", text);
    return ovnha_log_line_find(padded, values);
}

static bool begins_wait(const char *text)
{
    struct ovnha_line_values values;

    return ovnha_log_line_match(OVNHA_LINE_CLIENTS_WAIT, text, &values) ||
           ovnha_log_line_match(OVNHA_LINE_PROMOTION_SKIPPED, text, &values) ||
           strcmp(text, OVNHA_LINE_PROMOTION_ABANDONED) == 0;
}

/* These lines are not in ovnha_log_lines, whose length is part of the library's ABI. */
static void read_wait(struct ovnha_events *events, const struct ovnha_log_entry *entry)
{
    if (begins_wait(entry->text)) {
        ovnha_events_add_text(events, OVNHA_EVENT_SIGN, entry)->wait = OVNHA_WAIT_BEGINS;
    } else if (strcmp(entry->text, OVNHA_LINE_CLIENTS_SERVED) == 0) {
        ovnha_events_add_text(events, OVNHA_EVENT_SIGN, entry)->wait = OVNHA_WAIT_ENDS;
    }
}

static void read_own(struct ovnha_events *events, const struct ovnha_log_entry *entry)
{
    struct ovnha_line_values values;
    const struct ovnha_log_line *line = find_line(entry->text, &values);

    if (line) {
        struct ovnha_event *event =
            ovnha_events_add_text(events, ovnha_line_kind_to_str(line->kind), entry);

        weigh(event, line, &values);
        if (is(line, OVNHA_LINE_ATTACHED) && values.value[1][0]) {
            ovnha_text_copy(event->active, sizeof event->active, values.value[0]);
        }
        if (line->kind == OVNHA_LINE_IS_RECORD) {
            shorten_record(event, line, entry->text);
        }
    } else {
        read_wait(events, entry);
    }
}

/* agent/base/log_qb.c writes at most 128 bytes of the resource's name. */
#define TAG_COMPARED (strlen("ovndb-servers(") + 128)

void ovnha_events_add_line(struct ovnha_events *events, const char *line, time_t now)
{
    struct ovnha_log_entry entry;
    char own[2 * OVNHA_LOG_WORD];

    if (strnlen(line, OVNHA_LOG_LINE_MAX + 1) > OVNHA_LOG_LINE_MAX ||
        !ovnha_log_entry_parse(line, now, &entry)) {
        return;
    }
    snprintf(own, sizeof own, "ovndb-servers(%s)", events->resource);
    if (strncmp(entry.program, own, TAG_COMPARED) == 0) {
        read_own(events, &entry);
    } else {
        read_foreign(events, &entry);
    }
}
