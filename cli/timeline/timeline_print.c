/* SPDX-License-Identifier: Apache-2.0 */
/* A failover as text, as JSON and as a picture. */
#include "failover.h"

#include <string.h>

#include <ovnha/log_line.h>
#include <ovnha/text.h>

#include "sentence.h"

/* Long texts, the record for one, are cut in a table. */
#define TEXT_WIDTH 140

static const char *clock_of(int64_t at, bool whole, char text[40])
{
    char day[OVNHA_STAMP_SIZE];

    ovnha_stamp_local(at, day);
    snprintf(text, 40, "%s.%03d", whole ? day : strchr(day, ' ') + 1, (int)(at % 1000));
    return text;
}

static const char *former_of(const struct ovnha_failover *failover)
{
    return failover->former[0] ? failover->former : "none";
}

static void print_head(FILE *out, const struct ovnha_failover *failover)
{
    char at[40];

    fprintf(out, "%s  ", clock_of(failover->zero, true, at));
    if (failover->in_place) {
        fprintf(out, "restarted in place on %s\n", failover->now);
    } else if (!failover->knows_former) {
        fprintf(out,
                "the active role moved to %s (the logs do not show the former "
                "active node)\n",
                failover->now);
    } else if (!failover->former[0]) {
        fprintf(out, "%s became the first active node\n", failover->now);
    } else if (strcmp(failover->former, failover->now) == 0) {
        fprintf(out, "%s was promoted again\n", failover->now);
    } else {
        fprintf(out, "the active role moved from %s to %s\n", failover->former,
                failover->now);
    }
}

static void print_outage(FILE *out, const struct ovnha_failover *failover)
{
    char from[40], to[40];

    if (failover->outage < 0) {
        fprintf(out, "outage    unknown: no log shows when %s\n",
                failover->lost ? "clients were served again"
                               : "the former active node stopped serving");
        return;
    }
    fprintf(out, "outage    %s%lld ms: from %s (%s: %.70s) to %s (%s: %.70s)\n",
            failover->coarse ? "about " : "", (long long)failover->outage,
            clock_of(failover->zero, false, from), failover->lost->host,
            ovnha_event_sentence(failover->lost).text, clock_of(failover->served->to, false, to),
            failover->served->host, ovnha_event_sentence(failover->served).text);
    fprintf(out, "          estimated from the logs; clients may have seen a different "
                 "outage\n");
}

/* JSON keeps the released names of the kinds. */
static const char *kind_of(const struct ovnha_event *event)
{
    return strcmp(event->kind, OVNHA_EVENT_SIGN) == 0    ? "detected"
           : strcmp(event->kind, OVNHA_EVENT_GRAPH) == 0 ? "scheduler"
           : strcmp(event->kind, ovnha_line_kind_to_str(OVNHA_LINE_IS_RECORD)) == 0
               ? "state"
               : event->kind;
}

static void print_event(FILE *out, const struct ovnha_event *event, int64_t zero)
{
    const struct ovnha_sentence sentence = ovnha_event_sentence(event);
    char at[40];

    fprintf(out, "%s %+8lld  %-10s %-9s ", clock_of(event->from, false, at),
            (long long)(event->from - zero), event->host, kind_of(event));
    if (event->action[0] && !event->open) {
        fprintf(out, "%s: %lld ms%s\n", event->text, (long long)(event->to - event->from),
                event->of_cib ? " (from the CIB: start time accurate to 1 s)" : "");
    } else {
        fprintf(out, "%.*s%s\n", (int)ovnha_text_cut(sentence.text, TEXT_WIDTH),
                sentence.text, strlen(sentence.text) > TEXT_WIDTH ? "..." : "");
    }
}

/* Of a node that takes part, and of which there are only operations by the CIB. */
static void print_missing(FILE *out, const struct ovnha_events *events, const char *host,
                          const char *what)
{
    size_t link = events->latest;

    while (link && strcmp(events->event[link - 1].host, host) != 0) {
        link = events->event[link - 1].next_latest;
    }
    if (host[0] && !link) {
        fprintf(out, "missing   the log of %s, which shows %s (--log FILE)\n", host,
                what);
    }
}

void ovnha_timeline_text(FILE *out, const struct ovnha_events *events,
                         const struct ovnha_failover *failover, bool all)
{
    print_head(out, failover);
    print_outage(out, failover);
    for (size_t i = failover->first; i < failover->last; i++) {
        if (all || !ovnha_failover_is_detail(events, failover, &events->event[i])) {
            print_event(out, &events->event[i], failover->zero);
        }
    }
    print_missing(out, events, failover->former, "when and why the node stopped serving");
    if (strcmp(failover->former, failover->now) != 0) {
        print_missing(out, events, failover->now,
                      "the steps of the promotion and when clients were accepted");
    }
}

static json_t *event_json(const struct ovnha_event *event, int64_t zero)
{
    if (!event->action[0]) {
        return json_pack("{s:s,s:s,s:s,s:I}", "host", event->host, "kind", event->kind,
                         "what", event->text, "at", (json_int_t)(event->from - zero));
    }
    return json_pack("{s:s,s:s,s:s,s:I,s:o,s:s,s:s,s:b,s:b}", "host", event->host, "kind",
                     event->kind, "what", event->text, "from",
                     (json_int_t)(event->from - zero), "to",
                     event->open ? json_null() : json_integer(event->to - zero), "action",
                     event->action, "resource", event->resource, "failed", event->failed,
                     "whole_seconds", event->of_cib);
}

json_t *ovnha_timeline_json(const struct ovnha_events *events,
                            const struct ovnha_failover *failover)
{
    json_t *spans = json_array(), *points = json_array();

    for (size_t i = failover->first; i < failover->last; i++) {
        const struct ovnha_event *event = &events->event[i];

        json_array_append_new(event->action[0] ? spans : points,
                              event_json(event, failover->zero));
    }
    return json_pack("{s:s,s:s,s:b,s:s,s:I,s:o,s:b,s:o,s:o}", "event",
                     failover->in_place ? "restart" : "move", "former", failover->former,
                     "former_known", failover->knows_former, "now", failover->now,
                     "begin", (json_int_t)failover->zero, "outage_ms",
                     failover->outage < 0 ? json_null() : json_integer(failover->outage),
                     "whole_seconds", failover->coarse, "points", points, "spans", spans);
}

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

static const char *colour_of(const char *action)
{
    static const struct {
        const char *action, *colour;
    } colours[] = {{"demote", "#e36209"},
                   {"promote", "#1f6feb"},
                   {"start", "#22863a"},
                   {"stop", "#d73a49"},
                   {"notify", "#b0b7bf"}};

    for (size_t i = 0; i < sizeof colours / sizeof colours[0]; i++) {
        if (strcmp(colours[i].action, action) == 0) {
            return colours[i].colour;
        }
    }
    return "#6a737d";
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

/* Steps are left out of the picture, which has a row for everything else. */
static bool is_drawn(const struct ovnha_events *events,
                     const struct ovnha_failover *failover,
                     const struct ovnha_event *event)
{
    return !ovnha_failover_is_detail(events, failover, event) &&
           (strcmp(event->kind, ovnha_line_kind_to_str(OVNHA_LINE_IS_STEP)) != 0 ||
            event->serves);
}

static void draw_event(FILE *out, const struct ovnha_event *event,
                       const struct scale *scale, int64_t zero, double y)
{
    const struct ovnha_sentence sentence = ovnha_event_sentence(event);
    char label[OVNHA_LOG_WORD + OVNHA_EVENT_TEXT + 4], figure[32];
    const double x = place(scale, event->from);

    snprintf(label, sizeof label, "%s: %.*s", event->host,
             (int)ovnha_text_cut(sentence.text, 44), sentence.text);
    draw_text(out, 12, y + 9, 11, "#24292e", label);
    if (event->action[0]) {
        const double width = (double)(event->to - event->from) * scale->factor;

        fprintf(out,
                "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"10\" rx=\"2\" "
                "fill=\"%s\"/>\n",
                x, y, width < 1 ? 1 : width, colour_of(event->action));
        snprintf(figure, sizeof figure, "%lld", (long long)(event->to - event->from));
        draw_text(out, x + (width < 1 ? 1 : width) + 4, y + 9, 10, "#586069", figure);
        return;
    }
    fprintf(out, "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"3\" fill=\"%s\"/>\n", x, y + 5,
            strcmp(event->kind, OVNHA_EVENT_GRAPH) == 0 ? "#6f42c1" : "#24292e");
    snprintf(figure, sizeof figure, "%+lld", (long long)(event->from - zero));
    draw_text(out, x + 6, y + 9, 10, "#586069", figure);
}

static void draw_head(FILE *out, const struct ovnha_failover *failover)
{
    char title[2 * OVNHA_LOG_WORD + 64], at[40];

    snprintf(title, sizeof title, "%s: %s to %s", clock_of(failover->zero, true, at),
             failover->knows_former ? former_of(failover) : "unknown", failover->now);
    draw_text(out, 12, 22, 14, "#24292e", title);
    if (failover->outage >= 0) {
        snprintf(title, sizeof title, "outage (from the logs): %lld ms",
                 (long long)failover->outage);
        draw_text(out, LEFT + 200, 22, 14, "#24292e", title);
    }
}

void ovnha_timeline_svg(FILE *out, const struct ovnha_events *events,
                        const struct ovnha_failover *failover)
{
    const int64_t length =
        failover->to > failover->from ? failover->to - failover->from : 1;
    const struct scale scale = {failover->from, (double)(RIGHT - LEFT) / (double)length};
    size_t rows = 0;
    double y = TOP;

    for (size_t i = failover->first; i < failover->last; i++) {
        rows += is_drawn(events, failover, &events->event[i]);
    }
    const double bottom = TOP + 16 * (double)rows;

    fprintf(out,
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 900 %.0f\" "
            "width=\"900\" height=\"%.0f\" font-family=\"sans-serif\">\n"
            "<rect width=\"900\" height=\"%.0f\" fill=\"#ffffff\"/>\n",
            bottom + 30, bottom + 30, bottom + 30);
    draw_head(out, failover);
    draw_scale(out, &scale, failover->zero, failover->to, bottom);
    if (failover->outage >= 0) {
        draw_line(out, place(&scale, failover->zero), TOP - 8, bottom, "#d73a49",
                  "3 3");
        draw_line(out, place(&scale, failover->served->to), TOP - 8, bottom, "#22863a",
                  "3 3");
    }
    for (size_t i = failover->first; i < failover->last; i++) {
        if (is_drawn(events, failover, &events->event[i])) {
            draw_event(out, &events->event[i], &scale, failover->zero, y);
            y += 16;
        }
    }
    fputs("</svg>\n", out);
}
