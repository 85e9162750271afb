/* SPDX-License-Identifier: Apache-2.0 */
/* Points in time, as logs, rules and people write them. */
#include "stamp.h"

#include <ctype.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <glib.h>

#define DAY (24 * 60 * 60)

/* A time without a zone counts as UTC.  The callers apply the local zone with the C
 * library, which also prints the times. */
static bool parse_iso(const char *text, time_t *seconds, int *ms)
{
    g_autoptr(GTimeZone) utc = g_time_zone_new_utc();
    g_autoptr(GDateTime) parsed = g_date_time_new_from_iso8601(text, utc);

    if (!parsed) {
        return false;
    }
    *seconds = (time_t)g_date_time_to_unix(parsed);
    *ms = g_date_time_get_microsecond(parsed) / 1000;
    return true;
}

/*
 * Of logs and rules.
 */

/* GLib needs the time without the rest of its line. */
static const char *read_iso(const char *text, struct ovnha_stamp *stamp)
{
    static const char digits[] = "0123456789:";
    const size_t date_length = strnlen(text, strlen("2026-11-21T"));
    const char *end = text + date_length + strspn(text + date_length, digits);
    char iso[64];
    time_t seconds;
    int ms;

    stamp->coarse = *end != '.';
    end += stamp->coarse ? 0 : 1 + strspn(end + 1, digits);
    /* crm_resource puts a blank before an offset. */
    const char *zone = end + (*end == ' ');
    const bool has_offset = (*zone == '+' || *zone == '-') && g_ascii_isdigit(zone[1]);
    const size_t zone_length = has_offset ? 1 + strspn(zone + 1, digits) : *end == 'Z';

    snprintf(iso, sizeof iso, "%.*s%.*s", (int)(end - text), text, (int)zone_length, zone);
    if (!parse_iso(iso, &seconds, &ms)) {
        return nullptr;
    }
    if (zone_length == 0) {
        struct tm local;

        gmtime_r(&seconds, &local);
        local.tm_isdst = -1;
        seconds = mktime(&local);
    }
    stamp->at = (int64_t)seconds * 1000 + ms;
    return zone_length ? zone + zone_length : end;
}

/* ".123456" in milliseconds, and where it ends. */
static const char *read_fraction(const char *text, struct ovnha_stamp *stamp)
{
    int scale = 100;

    stamp->coarse = *text != '.';
    if (stamp->coarse) {
        return text;
    }
    for (text++; isdigit((unsigned char)*text); text++, scale /= 10) {
        stamp->at += (*text - '0') * scale;
    }
    return text;
}

static const char *read_classic(const char *text, time_t now, struct ovnha_stamp *stamp)
{
    struct tm broken = {0}, today;
    const char *end;

    localtime_r(&now, &today);
    end = strptime(text, "%b %d %H:%M:%S", &broken);
    if (!end) {
        return NULL;
    }
    broken.tm_year = today.tm_year;
    broken.tm_isdst = -1;
    time_t at = mktime(&broken);
    if (at > now + DAY) {
        broken.tm_year--;
        broken.tm_isdst = -1;
        at = mktime(&broken);
    }
    end = read_fraction(end, stamp);
    stamp->at += (int64_t)at * 1000;
    return end;
}

const char *ovnha_stamp_read(const char *text, time_t now, struct ovnha_stamp *stamp)
{
    memset(stamp, 0, sizeof *stamp);
    return isdigit((unsigned char)*text) ? read_iso(text, stamp)
                                         : read_classic(text, now, stamp);
}

/*
 * Of people.
 */

static const char *skip_spaces(const char *text)
{
    return text + strspn(text, " ");
}

/* The seconds in the unit that `*text` begins with, which is skipped; 0 if there is none.
 */
static int64_t read_unit(const char **text)
{
    static const struct {
        const char *names;
        int64_t seconds;
    } units[] = {{" s sec secs second seconds ", 1},
                 {" m min mins minute minutes ", 60},
                 {" h hr hrs hour hours ", 3600},
                 {" d day days ", 86400}};
    char word[16];
    size_t length = 0;

    while (isalpha((unsigned char)(*text)[length]) && length < 10) {
        length++;
    }
    snprintf(word, sizeof word, " %.*s ", (int)length, *text);
    *text += length;
    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
        if (strcasestr(units[i].names, word)) {
            return units[i].seconds;
        }
    }
    return 0;
}

/* "90s", "20 min ago", "1h 30min". */
static bool read_ago(const char *text, time_t now, int64_t *at)
{
    int64_t seconds = 0;

    do {
        char *end;
        const long long number = strtoll(text, &end, 10);
        const bool is_number = isdigit((unsigned char)*text) && number <= INT_MAX;

        text = skip_spaces(end);
        const int64_t unit = read_unit(&text);

        if (!is_number || unit == 0 || seconds > INT_MAX) {
            return false;
        }
        seconds += number * unit;
        text = skip_spaces(text);
    } while (*text && strcasecmp(text, "ago") != 0);
    *at = ((int64_t)now - seconds) * 1000;
    return true;
}

struct zone {
    bool is_given;
    long offset; /* seconds east of UTC; unless given, the current local one */
};

/* All of `text`: nothing, "Z", "UTC", "+01:00", "CET (+01:00)", or the local zone's
 * current name. */
static bool read_zone(const char *text, time_t now, struct zone *zone)
{
    struct tm broken;

    localtime_r(&now, &broken);
    *zone = (struct zone){.is_given = *text != '\0', .offset = *text ? 0 : broken.tm_gmtoff};
    if (!*text || strcasecmp(text, "Z") == 0 || strcasecmp(text, "UTC") == 0) {
        return true;
    }
    const char *offset = strstr(text, " (");
    const char *end = strcasecmp(text, broken.tm_zone) == 0 ? ""
                      : offset              ? strptime(offset, " (%z)", &broken)
                      : strchr("+-", *text) ? strptime(text, "%z", &broken)
                                            : NULL;

    zone->offset = broken.tm_gmtoff;
    return end && !*end;
}

/* The ISO date of `day`, which is one already, "Jan 31", "yesterday", "today" or empty.
 * `wall_now` is the current time of the zone, counted as if that were UTC. */
static char *name_date(const char *day, time_t wall_now)
{
    struct tm given = {}, date;

    if (g_ascii_isdigit(*day)) {
        return g_strdup(day);
    }
    if (strptime(day, "%b %d", &given)) {
        gmtime_r(&(time_t){wall_now + DAY}, &date);
        date.tm_year -= given.tm_mon * 32 + given.tm_mday > date.tm_mon * 32 + date.tm_mday;
        date.tm_mon = given.tm_mon;
        date.tm_mday = given.tm_mday;
    } else if (!*day || strcasecmp(day, "today") == 0) {
        gmtime_r(&wall_now, &date);
    } else if (strcasecmp(day, "yesterday") == 0) {
        gmtime_r(&(time_t){wall_now - DAY}, &date);
    } else {
        return g_strdup(day); /* GLib refuses it */
    }
    return g_strdup_printf("%04d-%02d-%02d", date.tm_year + 1900, date.tm_mon + 1,
                           date.tm_mday);
}

enum occurrence { ONCE, SKIPPED, REPEATED };

/* Stores the time by the zone's offsets before and after a change of the clocks.  Both are
 * the same unless that change skips or repeats it. */
static enum occurrence to_epoch(time_t wall, const struct zone *zone, time_t at[2])
{
    struct tm local;
    bool fits[2] = {true, true};

    at[0] = at[1] = wall - zone->offset;
    for (int i = 0; i < 2 && !zone->is_given; i++) {
        const time_t nearby = wall + (i ? DAY : -DAY);

        localtime_r(&nearby, &local);
        at[i] = wall - local.tm_gmtoff;
        localtime_r(&at[i], &local);
        fits[i] = at[i] + local.tm_gmtoff == wall;
    }
    if (fits[0] != fits[1]) {
        at[0] = at[1] = fits[0] ? at[0] : at[1];
    }
    return at[0] == at[1] ? ONCE : fits[0] ? REPEATED : SKIPPED;
}

/* Splits what people type into a day, a time of day and a zone. */
static const char typed_pattern[] =
    "^(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]* +)?"
    "(?<day>\\d{4}-\\d\\d-\\d\\d|\\d{8}(?=T)|today|yesterday|[a-z]+ +\\d\\d?(?= )|)"
    "(?:(?:^|T| +)(?<clock>\\d\\d?:\\d\\d(?::\\d\\d)?|(?<=T)\\d{6})(?<fraction>[.,]\\d+)?)?"
    " *(?<zone>(?:[a-z]*|[+-][\\d:]+)(?: \\(.*)?)$";

enum group { GROUP_DAY = 1, GROUP_CLOCK, GROUP_FRACTION, GROUP_ZONE };

/* GLib requires seconds, and two digits for the hour. */
static char *complete_iso(const char *date, const char *clock, const char *fraction)
{
    const char *colon = strchr(clock, ':');
    const bool lacks_seconds = colon && colon == strrchr(clock, ':');

    return g_strconcat(date, colon == clock + 1 ? "T0" : "T", *clock ? clock : "00:00:00",
                       fraction, lacks_seconds ? ":00" : "", nullptr);
}

static bool read_point(const char *text, time_t now, int64_t *at, struct ovnha_err *err)
{
    g_auto(GStrv) group =
        g_regex_split_simple(typed_pattern, text, G_REGEX_CASELESS | G_REGEX_RAW, 0);
    char first[OVNHA_STAMP_ZONED_SIZE], second[OVNHA_STAMP_ZONED_SIZE];
    struct zone zone;
    time_t wall, seconds[2];
    int ms;

    if (g_strv_length(group) <= GROUP_ZONE || !read_zone(group[GROUP_ZONE], now, &zone)) {
        return false;
    }
    const char *day = group[GROUP_DAY], *clock = group[GROUP_CLOCK];

    if (!*clock && !g_ascii_isdigit(*day)) {
        return false;
    }
    g_autofree char *date = name_date(day, now + zone.offset);
    g_autofree char *iso = complete_iso(date, clock, group[GROUP_FRACTION]);

    if (!parse_iso(iso, &wall, &ms)) {
        ovnha_fail(err, OVNHA_ERR_INVALID, "there is no such date or time of day");
        return false;
    }
    enum occurrence occurs = to_epoch(wall, &zone, seconds);

    if (!*day && seconds[0] > now + DAY / 2) {
        occurs = to_epoch(wall - DAY, &zone, seconds);
    }
    *at = (int64_t)seconds[0] * 1000 + ms;
    /* A date alone means the start of that day. */
    if (occurs == ONCE || !*clock) {
        return true;
    }
    ovnha_fail(err, OVNHA_ERR_REFUSED,
               "this local time %s because the clocks change; use %s or %s",
               occurs == REPEATED ? "occurs twice" : "does not exist",
               ovnha_stamp_iso(*at, first),
               ovnha_stamp_iso((int64_t)seconds[1] * 1000 + ms, second));
    return false;
}

bool ovnha_stamp_read_since(const char *text, time_t now, int64_t *at,
                            struct ovnha_err *err)
{
    if (strcasecmp(text, "now") == 0) {
        *at = (int64_t)now * 1000 + 999;
        return true;
    }
    return read_ago(text, now, at) || read_point(text, now, at, err);
}

/*
 * Ours.
 */

void ovnha_stamp_utc(int64_t at, char text[OVNHA_STAMP_SIZE])
{
    const time_t seconds = (time_t)(at / 1000);
    struct tm broken;

    gmtime_r(&seconds, &broken);
    strftime(text, OVNHA_STAMP_SIZE, "%Y-%m-%d %H:%M:%SZ", &broken);
}

void ovnha_stamp_local(int64_t at, char text[OVNHA_STAMP_SIZE])
{
    const time_t seconds = (time_t)(at / 1000);
    struct tm broken;

    localtime_r(&seconds, &broken);
    strftime(text, OVNHA_STAMP_SIZE, "%Y-%m-%d %H:%M:%S", &broken);
}

/* The parts of a local time. */
struct parts {
    char date[16], clock[16], fraction[8], offset[32], zone[16];
};

static struct parts split(int64_t at)
{
    const time_t seconds = (time_t)(at / 1000);
    struct parts parts = {.fraction = ""};
    struct tm broken;

    localtime_r(&seconds, &broken);
    const int minutes = abs((int)broken.tm_gmtoff / 60);

    strftime(parts.date, sizeof parts.date, "%Y-%m-%d", &broken);
    strftime(parts.clock, sizeof parts.clock, "%H:%M:%S", &broken);
    strftime(parts.zone, sizeof parts.zone, "%Z", &broken);
    if (at % 1000 > 0) {
        snprintf(parts.fraction, sizeof parts.fraction, ".%03d", (int)(at % 1000));
    }
    snprintf(parts.offset, sizeof parts.offset, "%c%02d:%02d",
             broken.tm_gmtoff < 0 ? '-' : '+', minutes / 60, minutes % 60);
    return parts;
}

const char *ovnha_stamp_zoned(int64_t at, char text[OVNHA_STAMP_ZONED_SIZE])
{
    const struct parts p = split(at);

    snprintf(text, OVNHA_STAMP_ZONED_SIZE, "%s %s%s %s (%s)", p.date, p.clock, p.fraction,
             p.zone, p.offset);
    return text;
}

const char *ovnha_stamp_iso(int64_t at, char text[OVNHA_STAMP_ZONED_SIZE])
{
    const struct parts p = split(at);

    snprintf(text, OVNHA_STAMP_ZONED_SIZE, "%sT%s%s%s", p.date, p.clock, p.fraction,
             p.offset);
    return text;
}
