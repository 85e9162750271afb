/* SPDX-License-Identifier: Apache-2.0 */
/* Converts an event of the journal to and from JSON. */
#include "event.h"

#include <string.h>

#include <ovnha/text.h>

#include "libovnha/base/json_member.h"

#define YEAR_10000_MS 253402300800000LL

/* The size of a node's name. */
#define TEXT_SIZE 256

#define NAME(KIND, TEXT, ...) TEXT,

static const char *const names[] = {OVNHA_EVENT_KINDS(NAME)};

const char *ovnha_event_name(enum ovnha_event_kind kind)
{
    return names[kind];
}

static json_t *text_to_json(const char *text)
{
    char valid[TEXT_SIZE];

    ovnha_text_copy_utf8(valid, sizeof valid, text ? text : "");
    return valid[0] ? json_string(valid) : nullptr;
}

json_t *ovnha_event_to_json(const struct ovnha_event *event)
{
    return ovnha_json_object((const struct ovnha_json_member[]){
        {"number", json_integer(event->number)},
        {"at", json_integer(event->at)},
        {"node", text_to_json(event->node)},
        {"kind", json_string(names[event->kind])},
        {"subject", text_to_json(event->subject)},
        {"detail", text_to_json(event->detail)},
        {"ms", event->ms > 0 ? json_integer(event->ms) : nullptr},
        {"change", json_incref(event->change)},
        {nullptr, nullptr}});
}

static enum ovnha_event_kind parse_kind(const char *name)
{
    for (int i = 0; i < OVNHA_N_EVENT_KINDS; i++) {
        if (strcmp(names[i], name) == 0) {
            return (enum ovnha_event_kind)i;
        }
    }
    return OVNHA_EVENT_UNKNOWN;
}

static bool is_in_range(json_int_t value)
{
    return value >= 0 && value < YEAR_10000_MS;
}

bool ovnha_event_parse(json_t *json, struct ovnha_event *event)
{
    json_int_t number, at, ms = 0;
    const char *kind;

    *event = (struct ovnha_event){.subject = "", .detail = ""};
    if (json_unpack(json, "{s:I,s:I,s:s,s:s,s?s,s?s,s?I,s?o}", "number", &number, "at",
                    &at, "node", &event->node, "kind", &kind, "subject", &event->subject,
                    "detail", &event->detail, "ms", &ms, "change", &event->change) != 0) {
        return false;
    }
    event->kind = parse_kind(kind);
    event->number = number;
    event->at = at;
    event->ms = ms;
    return is_in_range(number) && is_in_range(at) && ms >= 0 && ms <= at;
}
