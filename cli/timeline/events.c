/* SPDX-License-Identifier: Apache-2.0 */
/* What happened, in order of time: the list, and operations of Pacemaker. */
#include "events.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <ovnha/role.h>
#include <ovnha/text.h>

#include "agent/cib/xml.h"
#include "libovnha/base/printable.h"

/* Two reports are of the same operation when they begin within so long of each other. */
#define SAME_MS 1500

/* A log can end during an operation.  Lines this far from its start are of another one.
 */
#define OPERATION_MS 3600000

/* The membership without a lost node follows the report of a missing token within this
 * time, plus this multiple of the time for which the token was missing. */
#define MEMBERSHIP_MS     5000
#define MEMBERSHIP_FACTOR 4

static struct ovnha_event *add(struct ovnha_events *events, const char *kind,
                               const char *host, int64_t at)
{
    if (events->n == events->size) {
        events->size = events->size ? 2 * events->size : 256;
        events->event = realloc(events->event, events->size * sizeof events->event[0]);
        if (!events->event) {
            abort();
        }
    }
    struct ovnha_event *event = &events->event[events->n++];

    memset(event, 0, sizeof *event);
    event->kind = kind;
    event->sequence = events->n;
    event->earliest = event->from = event->to = at;
    ovnha_text_copy_utf8(event->host, sizeof event->host, host);
    return event;
}

struct ovnha_event *ovnha_events_add_text(struct ovnha_events *events, const char *kind,
                                          const struct ovnha_log_entry *entry)
{
    struct ovnha_event *event = add(events, kind, entry->host, entry->stamp.at);

    ovnha_text_copy_utf8(event->text, sizeof event->text, entry->text);
    return event;
}

void ovnha_events_add_address(struct ovnha_events *events, const char *resource)
{
    if (events->n_addresses < sizeof events->address / sizeof events->address[0]) {
        ovnha_text_copy(events->address[events->n_addresses++], OVNHA_LOG_WORD, resource);
    }
}

bool ovnha_events_has_address(const struct ovnha_events *events, const char *resource)
{
    for (size_t i = 0; i < events->n_addresses; i++) {
        if (strcmp(events->address[i], resource) == 0) {
            return true;
        }
    }
    return false;
}

bool ovnha_event_is(const struct ovnha_events *events, const struct ovnha_event *event,
                    const char *action)
{
    return !event->failed && !event->open &&
           strcmp(event->resource, events->resource) == 0 &&
           strcmp(event->action, action) == 0;
}

void ovnha_events_add_node(struct ovnha_events *events, const char *id, const char *name)
{
    size_t i = 0;

    while (i < events->n_nodes && strcmp(events->node[i].id, id) != 0) {
        i++;
    }
    if (i == events->n_nodes && i < OVNHA_NODES_MAX) {
        ovnha_text_copy(events->node[i].id, sizeof events->node[i].id, id);
        ovnha_text_copy(events->node[i].name, sizeof events->node[i].name, name);
        events->n_nodes++;
    }
}

/* Among words with blanks between them. */
static bool has_word(const char *words, const char *word)
{
    while (*words) {
        const size_t length = strcspn(words, " ");

        if (length == strlen(word) && strncmp(words, word, length) == 0) {
            return true;
        }
        words += length + strspn(words + length, " ");
    }
    return false;
}

bool ovnha_event_starts_address(const struct ovnha_events *events,
                                const struct ovnha_event *event)
{
    return ovnha_events_has_address(events, event->resource) &&
           strcmp(event->action, "start") == 0;
}

bool ovnha_event_is_loss_of(const struct ovnha_events *events,
                            const struct ovnha_event *event, const char *node)
{
    bool is = has_word(event->lost, node);

    for (size_t i = 0; i < events->n_nodes && !is; i++) {
        is = strcmp(events->node[i].name, node) == 0 &&
             has_word(event->lost, events->node[i].id);
    }
    return is;
}

/*
 * Operations of Pacemaker, as logs tell of them.
 */

static bool is_ours(const struct ovnha_events *events, const char *resource)
{
    return strcmp(resource, events->resource) == 0 ||
           ovnha_events_has_address(events, resource);
}

static bool takes_away(const char *action)
{
    return strcmp(action, "demote") == 0 || strcmp(action, "stop") == 0;
}

static bool tells_something(const char *action)
{
    return takes_away(action) || strcmp(action, "start") == 0 ||
           strcmp(action, "promote") == 0 || strcmp(action, "notify") == 0;
}

static void describe(const struct ovnha_events *events, struct ovnha_event *event)
{
    snprintf(event->text, sizeof event->text, "%s %s%s", event->action, event->resource,
             event->failed   ? " FAILED"
             : !event->open  ? ""
             : event->of_cib ? " (pending)"
                             : " (end time unknown)");
    event->cause = takes_away(event->action);
    event->detail = strcmp(event->action, "notify") == 0 && !event->failed;
    event->ends_service =
        event->cause && ovnha_events_has_address(events, event->resource);
}

static struct ovnha_event *add_operation(struct ovnha_events *events, const char *host,
                                         const char *resource, const char *action,
                                         int64_t from)
{
    struct ovnha_event *event = add(events, OVNHA_EVENT_OPERATION, host, from);

    ovnha_text_copy(event->resource, sizeof event->resource, resource);
    ovnha_text_copy(event->action, sizeof event->action, action);
    return event;
}

/* Returns the link to the latest such event, or the one at the end of the list. */
static size_t *find_latest(struct ovnha_events *events, const char *host,
                           const char *resource, const char *action)
{
    size_t *link = &events->latest;

    for (; *link; link = &events->event[*link - 1].next_latest) {
        const struct ovnha_event *event = &events->event[*link - 1];

        if (strcmp(event->host, host) == 0 && strcmp(event->resource, resource) == 0 &&
            strcmp(event->action, action) == 0) {
            break;
        }
    }
    return link;
}

static void make_latest(struct ovnha_events *events, struct ovnha_event *event)
{
    size_t *link = find_latest(events, event->host, event->resource, event->action);

    event->next_latest = *link ? events->event[*link - 1].next_latest : 0;
    *link = (size_t)(event - events->event) + 1;
}

/* Returns the host's last such operation if `entry` can continue it, or NULL. */
static struct ovnha_event *find_open(struct ovnha_events *events,
                                     const struct ovnha_log_entry *entry,
                                     const char *resource, const char *action)
{
    const size_t link = *find_latest(events, entry->host, resource, action);
    struct ovnha_event *event = link ? &events->event[link - 1] : NULL;

    return event && event->open && llabs(entry->stamp.at - event->from) < OPERATION_MS
               ? event
               : NULL;
}

/* The controller logs its request, and then the executor logs the start. */
void ovnha_events_begin(struct ovnha_events *events, const struct ovnha_log_entry *entry,
                        const char *resource, const char *action)
{
    if (!is_ours(events, resource) || !tells_something(action)) {
        return;
    }
    const bool executes = strcmp(entry->program, "pacemaker-execd") == 0;
    struct ovnha_event *event = find_open(events, entry, resource, action);

    if (!event || ((event->executed || !executes) &&
                   llabs(entry->stamp.at - event->from) >= SAME_MS)) {
        event = add_operation(events, entry->host, resource, action, entry->stamp.at);
        event->open = true;
        describe(events, event);
        make_latest(events, event);
    }
    event->executed = event->executed || executes;
}

void ovnha_events_end(struct ovnha_events *events, const struct ovnha_log_entry *entry,
                      const char *resource, const char *action, bool failed)
{
    struct ovnha_event *event = find_open(events, entry, resource, action);

    if (event) {
        event->open = false;
        event->failed = failed;
        event->to = entry->stamp.at;
        describe(events, event);
    }
}

/* "ok" (Pacemaker 3: "OK"), or what a monitor says of the active; behind that are doubts
 * and remarks, as in "promoted (failed) | call=12". */
static bool is_good(const char *result)
{
    static const char failed[] = " (failed";
    const char *rest = result + strcspn(result, " |");
    char word[OVNHA_LOG_WORD];

    snprintf(word, sizeof word, "%.*s", (int)(rest - result), result);
    return strncmp(rest, failed, strlen(failed)) != 0 &&
           (strcasecmp(word, "ok") == 0 || ovnha_role_parse(word) == OVNHA_ROLE_ACTIVE);
}

void ovnha_events_note_result(struct ovnha_events *events,
                              const struct ovnha_log_entry *entry, const char *resource,
                              const char *action, const char *result)
{
    const bool good = is_good(result);

    ovnha_events_end(events, entry, resource, action, !good);
    if (strcmp(action, "monitor") == 0 && is_ours(events, resource) && !good &&
        strncmp(result, "Cancelled", 9) != 0) {
        ovnha_events_add_text(events, OVNHA_EVENT_SIGN, entry)->cause = true;
    }
}

/*
 * The same, as the CIB does.
 */

/* last-rc-change is when it began, in seconds.  Within that second, what takes a service
 * away counts as early as it may have been, and what brings one up as late: so they keep
 * their order, and an outage is not longer than it seems. */
#define LAST_OF_SECOND 999

static void add_history(struct ovnha_events *events, const char *host,
                        const char *resource, const xmlNode *operation)
{
    const char *action = ovnha_xml_get(operation, "operation");
    const char *began = ovnha_xml_get(operation, "last-rc-change");
    const int64_t second = strtoll(began, NULL, 10) * 1000;

    if (!is_ours(events, resource) || !tells_something(action) || !began[0]) {
        return;
    }
    struct ovnha_event *event =
        add_operation(events, host, resource, action,
                      second + (takes_away(action) ? 0 : LAST_OF_SECOND));

    event->earliest = second;
    event->to = event->from + strtoll(ovnha_xml_get(operation, "exec-time"), NULL, 10);
    event->open = ovnha_xml_attribute_is(operation, "op-status", "-1");
    event->failed = !event->open && !ovnha_xml_attribute_is(operation, "rc-code", "0");
    event->of_cib = true;
    describe(events, event);
}

/* A bundle's operations are recorded for the guest node BUNDLE-N, together with the host
 * that was connected to it. */
static const char *host_of(const struct ovnha_events *events, const char *node,
                           const xmlNode *operation)
{
    const char *host = ovnha_xml_get(operation, "on_node");
    const size_t length = strlen(events->bundle);

    return length > 0 && host[0] && strncmp(node, events->bundle, length) == 0 &&
                   node[length] == '-'
               ? host
               : node;
}

static void walk(struct ovnha_events *events, const xmlNode *from, const char *host,
                 const char *resource)
{
    for (const xmlNode *node = from; node; node = node->next) {
        if (ovnha_xml_is(node, "node")) {
            ovnha_events_add_node(events, ovnha_xml_get(node, "id"),
                                  ovnha_xml_get(node, "uname"));
        } else if (ovnha_xml_is(node, "node_state")) {
            walk(events, node->children, ovnha_xml_get(node, "uname"), "");
        } else if (ovnha_xml_is(node, "lrm_resource")) {
            walk(events, node->children, host, ovnha_xml_get(node, "id"));
        } else if (ovnha_xml_is(node, "lrm_rsc_op")) {
            add_history(events, host_of(events, host, node), resource, node);
        } else {
            walk(events, node->children, host, resource);
        }
    }
}

void ovnha_events_add_cib(struct ovnha_events *events, const xmlDoc *cib)
{
    if (cib) {
        walk(events, xmlDocGetRootElement(cib), "", "");
    }
}

/*
 * Order.
 */

static int compare(const void *a, const void *b)
{
    const struct ovnha_event *x = a, *y = b;

    if (x->from != y->from) {
        return x->from < y->from ? -1 : 1;
    }
    if (x->to != y->to) {
        return x->to < y->to ? -1 : 1;
    }
    /* The result must not depend on how the logs are split into files. */
    const int host = strcmp(x->host, y->host);

    return host ? host : (x->sequence > y->sequence) - (x->sequence < y->sequence);
}

/* The same line of two logs, or an operation of which a log tells more than the CIB. */
static bool is_told_by(const struct ovnha_event *event, const struct ovnha_event *other)
{
    if (strcmp(event->host, other->host) != 0 ||
        strcmp(event->resource, other->resource) != 0 ||
        strcmp(event->action, other->action) != 0) {
        return false;
    }
    return event->of_cib
               ? !other->of_cib
               : event->from == other->from && strcmp(event->kind, other->kind) == 0 &&
                     strcmp(event->text, other->text) == 0;
}

/* Events are in order already; of the same lines the first one stays. */
static bool is_repeated(const struct ovnha_events *events, size_t index)
{
    const struct ovnha_event *event = &events->event[index];
    const int64_t within = event->of_cib ? SAME_MS : 1;
    size_t i = index;

    while (event->of_cib && i < events->n &&
           events->event[i].from - event->from < within) {
        i++;
    }
    for (; i > 0 && event->from - events->event[i - 1].from < within; i--) {
        if (is_told_by(event, &events->event[i - 1])) {
            return true;
        }
    }
    return false;
}

/* Whom the token was missing of, by the membership that the same host told of next.
 * Events are in order already. */
static void name_lost(struct ovnha_events *events, struct ovnha_event *token)
{
    const struct ovnha_event *end = events->event + events->n;
    const int64_t missing_ms = token->from - token->earliest;
    const int64_t until = token->from + MEMBERSHIP_MS + MEMBERSHIP_FACTOR * missing_ms;

    for (const struct ovnha_event *next = token + 1; next < end && next->from <= until;
         next++) {
        if (next->loss == OVNHA_LOSS_LEFT && strcmp(next->host, token->host) == 0) {
            ovnha_text_copy(token->lost, sizeof token->lost, next->lost);
            return;
        }
    }
}

void ovnha_events_settle(struct ovnha_events *events)
{
    const size_t n = events->n;

    if (n > 0) {
        qsort(events->event, n, sizeof events->event[0], compare);
    }
    for (size_t i = 0; i < n; i++) {
        events->event[i].repeated = is_repeated(events, i);
    }
    events->n = events->latest = 0;
    for (size_t i = 0; i < n; i++) {
        if (!events->event[i].repeated) {
            events->event[events->n++] = events->event[i];
        }
    }
    for (size_t i = 0; i < events->n; i++) {
        struct ovnha_event *event = &events->event[i];

        ovnha_make_printable(event->host);
        ovnha_make_printable(event->text);
        ovnha_make_printable(event->active);
        ovnha_make_printable(event->attempt);
        if (!event->of_cib) {
            make_latest(events, event);
        }
        if (event->loss == OVNHA_LOSS_TOKEN) {
            name_lost(events, event);
        }
    }
}
