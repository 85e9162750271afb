/* SPDX-License-Identifier: Apache-2.0 */
/* An incident as text, as JSON and as a picture. */
#include "timeline_print.h"

#include <string.h>

#include <ovnha/text.h>

#include "cli/base/stamp.h"
#include "kinds.h"

/* Two nodes report the same within this time. */
#define REPEATED_MS 3000

const char *ovnha_duration_text(int64_t ms, char text[OVNHA_DURATION_SIZE])
{
    const size_t size = OVNHA_DURATION_SIZE;
    const long long seconds = ms / 1000;

    if (ms < 0) {
        snprintf(text, size, "-");
    } else if (seconds < 60) {
        snprintf(text, size, "%lld.%03d s", seconds, (int)(ms % 1000));
    } else if (seconds < 3600) {
        snprintf(text, size, "%lld min %d s", seconds / 60, (int)(seconds % 60));
    } else {
        snprintf(text, size, "%lld h %d min", seconds / 3600, (int)(seconds / 60 % 60));
    }
    return text;
}

static const char *const outage_states[] = {[OVNHA_OUTAGE_IS_NONE] = "none",
                                            [OVNHA_OUTAGE_IS_MEASURED] = "measured",
                                            [OVNHA_OUTAGE_IS_UNKNOWN] = "unknown",
                                            [OVNHA_OUTAGE_IS_OPEN] = "open"};

const char *ovnha_outage_text(const struct ovnha_incident *incident,
                              char text[OVNHA_DURATION_SIZE])
{
    if (incident->outage == OVNHA_OUTAGE_IS_MEASURED) {
        return ovnha_duration_text(ovnha_incident_outage_ms(incident), text);
    }
    ovnha_text_copy(text, OVNHA_DURATION_SIZE, outage_states[incident->outage]);
    return text;
}

static const char *clock_of(int64_t at, bool whole, char text[40])
{
    char day[OVNHA_STAMP_SIZE];

    ovnha_stamp_local(at, day);
    snprintf(text, 40, "%s.%03d", whole ? day : strchr(day, ' ') + 1, (int)(at % 1000));
    return text;
}

static bool is_span(const struct ovnha_event *event)
{
    return event->kind == OVNHA_EVENT_OPERATION;
}

static int64_t start_of(const struct ovnha_event *event)
{
    return is_span(event) ? ovnha_event_began(event) : event->at;
}

static bool is_detail(const GPtrArray *events, size_t i)
{
    const struct ovnha_event *event = events->pdata[i];

    for (size_t k = i; k > 0; k--) {
        const struct ovnha_event *earlier = events->pdata[k - 1];

        if (event->at - earlier->at > REPEATED_MS) {
            break;
        }
        if (!g_str_equal(earlier->node, event->node) && event->subject[0] &&
            !is_span(event) && ovnha_events_are_alike(earlier, event)) {
            return true;
        }
    }
    return ovnha_event_meaning(event)->rank == OVNHA_RANK_DETAIL;
}

static int by_start(const void *a, const void *b)
{
    const int64_t x = start_of(*(void *const *)a), y = start_of(*(void *const *)b);

    return (x > y) - (x < y);
}

static GPtrArray *choose_rows(const struct ovnha_incident *incident, bool all)
{
    GPtrArray *rows = g_ptr_array_new();

    for (size_t i = 0; i < incident->events->len; i++) {
        if (all || !is_detail(incident->events, i)) {
            g_ptr_array_add(rows, incident->events->pdata[i]);
        }
    }
    g_ptr_array_sort(rows, by_start);
    return rows;
}

/*
 * Text.
 */

static void print_outage(FILE *out, const struct ovnha_incident *incident)
{
    char text[OVNHA_DURATION_SIZE], from[40], to[40];

    fprintf(out, "outage    %s: ", ovnha_outage_text(incident, text));
    switch (incident->outage) {
    case OVNHA_OUTAGE_IS_NONE:
        fprintf(out, "no client waited for a second or more on %s\n", incident->now);
        break;
    case OVNHA_OUTAGE_IS_MEASURED:
        fprintf(out, "clients could not write from %s%s to %s\n",
                incident->is_coarse ? "about " : "",
                clock_of(incident->begin, false, from),
                clock_of(incident->end, false, to));
        break;
    case OVNHA_OUTAGE_IS_UNKNOWN:
        fputs("no daemon has recorded when the service ended or returned\n", out);
        break;
    case OVNHA_OUTAGE_IS_OPEN:
        fputs("no node is known to have served since\n", out);
        break;
    }
}

static void print_change(FILE *out, const struct ovnha_role_change *change)
{
    const bool has_moved = change->from[0] && !g_str_equal(change->from, change->to);

    fprintf(out, "role      %s%s%s %s, generation %llu: %s\n",
            has_moved ? "moved from " : "", has_moved ? change->from : "",
            has_moved ? " to" : "on", change->to,
            (unsigned long long)change->generation.counter,
            ovnha_role_cause_describe(change->cause));
}

static void print_event(FILE *out, const struct ovnha_event *event, int64_t zero)
{
    g_autofree char *sentence = ovnha_event_sentence(event);
    char at[40], text[OVNHA_DURATION_SIZE];

    fprintf(out, "%s %+8lld  %-10s %s", clock_of(start_of(event), false, at),
            (long long)(start_of(event) - zero), event->node, sentence);
    if (event->ms > 0 && !ovnha_event_ends_outage(event)) {
        fprintf(out, " (%s%s)", event->kind == OVNHA_EVENT_NODE_LOST ? "silent for " : "",
                ovnha_duration_text(event->ms, text));
    }
    fputc('\n', out);
}

void ovnha_timeline_text(FILE *out, const struct ovnha_incident *incident, bool all)
{
    g_autoptr(GPtrArray) rows = choose_rows(incident, all);
    char at[40];

    fprintf(out, "%s  %s\n", clock_of(incident->begin, true, at), incident->cause);
    print_outage(out, incident);
    for (size_t i = 0; i < incident->changes->len; i++) {
        print_change(out, incident->changes->pdata[i]);
    }
    for (size_t i = 0; i < incident->earlier->len; i++) {
        const struct ovnha_event *event = incident->earlier->pdata[i];
        g_autofree char *sentence = ovnha_event_sentence(event);

        fprintf(out, "earlier   %s  %s\n", clock_of(event->at, true, at), sentence);
    }
    for (size_t i = 0; i < rows->len; i++) {
        print_event(out, rows->pdata[i], incident->begin);
    }
}

/*
 * JSON.
 */

json_t *ovnha_incident_json(const struct ovnha_incident *incident)
{
    const int64_t ms = ovnha_incident_outage_ms(incident);
    const struct ovnha_role_change *first =
        incident->changes->len ? incident->changes->pdata[0] : nullptr;
    const bool is_first_start = first && first->cause == OVNHA_CAUSE_FIRST_START;
    const char *event = !first                                ? "fault"
                        : first->cause == OVNHA_CAUSE_RESTART ? "restart"
                                                              : "move";

    return json_pack("{s:s,s:s,s:o,s:I,s:s,s:s,s:b,s:s,s:b}", "cause", incident->cause,
                     "outage", outage_states[incident->outage], "outage_ms",
                     ms < 0 ? json_null() : json_integer(ms), "begin",
                     (json_int_t)incident->begin, "event", event, "former",
                     incident->former, "former_known",
                     incident->former[0] || is_first_start, "now", incident->now,
                     "whole_seconds", incident->is_coarse);
}

static json_t *event_json(const struct ovnha_event *event, int64_t zero)
{
    g_autofree char *sentence = ovnha_event_sentence(event);
    json_t *json = json_pack("{s:s,s:s,s:s,s:s,s:s}", "host", event->node, "kind",
                             ovnha_event_meaning(event)->category, "code",
                             ovnha_event_name(event->kind), "subject", event->subject,
                             "what", sentence);

    json_object_set_new(json, is_span(event) ? "from" : "at",
                        json_integer(start_of(event) - zero));
    return json;
}

json_t *ovnha_timeline_json(const struct ovnha_incident *incident, const char *resource)
{
    g_autoptr(GPtrArray) rows = choose_rows(incident, true);
    json_t *json = ovnha_incident_json(incident);
    json_t *spans = json_array(), *points = json_array();

    for (size_t i = 0; i < incident->earlier->len; i++) {
        json_array_append_new(points,
                              event_json(incident->earlier->pdata[i], incident->begin));
    }
    for (size_t i = 0; i < rows->len; i++) {
        const struct ovnha_event *event = rows->pdata[i];
        json_t *row = event_json(event, incident->begin);

        if (is_span(event)) {
            json_object_update_new(
                row, json_pack("{s:I,s:s,s:s,s:b,s:b}", "to",
                               (json_int_t)(event->at - incident->begin), "action",
                               event->subject, "resource", resource, "failed",
                               event->detail[0] != '\0', "whole_seconds", false));
        }
        json_array_append_new(is_span(event) ? spans : points, row);
    }
    json_object_set_new(json, "points", points);
    json_object_set_new(json, "spans", spans);
    return json;
}

/*
 * The picture.
 */

#define TITLE_WIDTH 70

#define LEFT  330
#define RIGHT 860
#define TOP   44

static void draw_text(FILE *out, double x, double y, int size, const char *colour,
                      const char *text)
{
    fprintf(out, "<text x=\"%.1f\" y=\"%.1f\" font-size=\"%d\" fill=\"%s\">", x, y, size,
            colour);
    ovnha_text_print_xml(out, text, TITLE_WIDTH);
    fputs("</text>\n", out);
}

static void draw_line(FILE *out, double x, double y1, double y2, const char *colour,
                      const char *dashes)
{
    fprintf(out,
            "<line x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\" stroke=\"%s\" "
            "stroke-dasharray=\"%s\"/>\n",
            x, y1, x, y2, colour, dashes);
}

struct scale {
    int64_t from;
    double factor;
};

static double place(const struct scale *scale, int64_t at)
{
    return LEFT + (double)(at - scale->from) * scale->factor;
}

static void draw_scale(FILE *out, const struct scale *scale, int64_t zero, int64_t to,
                       double bottom)
{
    static const int steps[] = {10, 20, 50, 100, 200, 250, 500, 1000, 2000, 5000, 10000};
    int64_t step = 20000;
    char text[32];

    for (size_t i = 0; i < sizeof steps / sizeof steps[0] && step == 20000; i++) {
        if ((to - scale->from) / steps[i] <= 8) {
            step = steps[i];
        }
    }
    while ((to - scale->from) / step > 8) {
        step *= 2;
    }
    for (int64_t mark = zero - (zero - scale->from) / step * step; mark <= to;
         mark += step) {
        draw_line(out, place(scale, mark), TOP - 8, bottom, "#d1d5da", "none");
        snprintf(text, sizeof text, "%lld ms", (long long)(mark - zero));
        draw_text(out, place(scale, mark) - 14, bottom + 14, 11, "#586069", text);
    }
}

static void draw_event(FILE *out, const struct ovnha_event *event,
                       const struct scale *scale, int64_t zero, double y)
{
    g_autofree char *sentence = ovnha_event_sentence(event);
    g_autofree char *label = g_strdup_printf("%s: %.*s", event->node,
                                             (int)ovnha_text_cut(sentence, 44), sentence);
    const double x = place(scale, start_of(event));
    char figure[32];

    draw_text(out, 12, y + 9, 11, "#24292e", label);
    if (is_span(event)) {
        const double width = MAX((double)event->ms * scale->factor, 1);

        fprintf(out,
                "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"10\" rx=\"2\" "
                "fill=\"%s\"/>\n",
                x, y, width,
                g_str_equal(event->subject, "demote") ? "#e36209" : "#1f6feb");
        snprintf(figure, sizeof figure, "%lld", (long long)event->ms);
        draw_text(out, x + width + 4, y + 9, 10, "#586069", figure);
        return;
    }
    fprintf(out, "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"3\" fill=\"#24292e\"/>\n", x,
            y + 5);
    snprintf(figure, sizeof figure, "%+lld", (long long)(event->at - zero));
    draw_text(out, x + 6, y + 9, 10, "#586069", figure);
}

static void draw_head(FILE *out, const struct ovnha_incident *incident)
{
    char at[40], text[OVNHA_DURATION_SIZE];
    g_autofree char *title =
        g_strdup_printf("%s: %s", clock_of(incident->begin, true, at), incident->cause);
    g_autofree char *outage =
        g_strconcat("outage: ", ovnha_outage_text(incident, text), NULL);

    draw_text(out, 12, 22, 14, "#24292e", title);
    draw_text(out, RIGHT - 120, 22, 14, "#24292e", outage);
}

void ovnha_timeline_svg(FILE *out, const struct ovnha_incident *incident)
{
    g_autoptr(GPtrArray) rows = choose_rows(incident, false);
    const double bottom = TOP + 16 * (double)rows->len;
    int64_t from = incident->begin, to = incident->begin + 1;

    for (size_t i = 0; i < rows->len; i++) {
        const struct ovnha_event *event = rows->pdata[i];

        from = MIN(from, start_of(event));
        to = MAX(to, event->at);
    }
    const struct scale scale = {from, (double)(RIGHT - LEFT) / (double)(to - from)};

    fprintf(out,
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 900 %.0f\" "
            "width=\"900\" height=\"%.0f\" font-family=\"sans-serif\">\n"
            "<rect width=\"900\" height=\"%.0f\" fill=\"#ffffff\"/>\n",
            bottom + 30, bottom + 30, bottom + 30);
    draw_head(out, incident);
    draw_scale(out, &scale, incident->begin, to, bottom);
    if (incident->outage == OVNHA_OUTAGE_IS_MEASURED) {
        draw_line(out, place(&scale, incident->begin), TOP - 8, bottom, "#d73a49", "3 3");
        draw_line(out, place(&scale, incident->end), TOP - 8, bottom, "#22863a", "3 3");
    }
    for (size_t i = 0; i < rows->len; i++) {
        draw_event(out, rows->pdata[i], &scale, incident->begin, TOP + 16 * (double)i);
    }
    fputs("</svg>\n", out);
}
