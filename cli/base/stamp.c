/* SPDX-License-Identifier: Apache-2.0 */
/* Points in time, as logs, rules and people write them. */
#include "stamp.h"

#include <ctype.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define DAY (24 * 60 * 60)

/*
 * Of logs and rules.
 */

/* ".123456" in milliseconds, and where it ends. */
static const char *read_fraction(const char *text, const char *marks,
                                 struct ovnha_stamp *stamp)
{
    int scale = 100;

    stamp->coarse = !*text || !strchr(marks, *text);
    if (stamp->coarse) {
        return text;
    }
    for (text++; isdigit((unsigned char)*text); text++, scale /= 10) {
        stamp->at += (*text - '0') * scale;
    }
    return text;
}

static const char *read_iso(const char *text, struct ovnha_stamp *stamp)
{
    struct tm broken = {0};
    const char *end = strptime(text, "%Y-%m-%dT%H:%M:%S", &broken);

    if (!end) {
        end = strptime(text, "%Y-%m-%d %H:%M:%S", &broken);
    }
    if (!end) {
        return NULL;
    }
    end = read_fraction(end, ".", stamp);
    /* "Z", "+01:00", "+0100", or nothing; crm_resource puts a blank before it. */
    const char *zone = end + (end[0] == ' ' && end[1] && strchr("+-", end[1]));
    const char *behind =
        *zone && strchr("Z+-", *zone) ? strptime(zone, "%z", &broken) : NULL;
    const long offset = broken.tm_gmtoff;

    broken.tm_isdst = -1;
    stamp->at += (behind ? timegm(&broken) - offset : mktime(&broken)) * (int64_t)1000;
    return behind ? behind : end;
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
    end = read_fraction(end, ".", stamp);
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
    long offset; /* seconds east of UTC */
};

/* All of `text`: nothing, "Z", "UTC", "+01:00", "CET (+01:00)", or the local zone's
 * current name. */
static bool read_zone(const char *text, time_t now, struct zone *zone)
{
    struct tm broken;

    localtime_r(&now, &broken);
    *zone = (struct zone){.is_given = *text != '\0'};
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

/* The date `days` after the current one. */
static void set_day(time_t now, const struct zone *zone, int days, struct tm *broken)
{
    struct tm today;
    time_t shifted = now + zone->offset;

    if (zone->is_given) {
        gmtime_r(&shifted, &today);
    } else {
        localtime_r(&now, &today);
    }
    today.tm_mday += days;
    (void)timegm(&today);
    broken->tm_year = today.tm_year;
    broken->tm_mon = today.tm_mon;
    broken->tm_mday = today.tm_mday;
}

enum occurrence { NO_SUCH_DAY, ONCE, SKIPPED, REPEATED };

/* Stores the time by the zone's offsets before and after a change of the clocks.  Both are
 * the same unless that change skips or repeats it. */
static enum occurrence to_epoch(const struct tm *given, const struct zone *zone,
                                time_t at[2])
{
    struct tm broken = *given, local;
    const time_t wall = timegm(&broken);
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
    if (broken.tm_mday != given->tm_mday) {
        return NO_SUCH_DAY;
    }
    return at[0] == at[1] ? ONCE : fits[0] ? REPEATED : SKIPPED;
}

static const struct time_format {
    const char *format;
    enum { DATED, TODAY, YESTERDAY, NEAREST, YEARLESS } day;
} time_formats[] = {
    {"%Y-%m-%d %H:%M:%S", DATED},
    {"%Y-%m-%dT%H:%M:%S", DATED},
    {"%Y-%m-%d %H:%M", DATED},
    {"%Y-%m-%dT%H:%M", DATED},
    {"%Y-%m-%d", DATED},
    {"%Y%m%dT%H%M%S", DATED},
    {"%a %Y-%m-%d %H:%M:%S", DATED},
    {"%b %d %H:%M:%S", YEARLESS},
    {"%b %d %H:%M", YEARLESS},
    {"%H:%M:%S", NEAREST},
    {"%H:%M", NEAREST},
    {"today %H:%M:%S", TODAY},
    {"today %H:%M", TODAY},
    {"yesterday %H:%M:%S", YESTERDAY},
    {"yesterday %H:%M", YESTERDAY},
};

static bool read_as(const struct time_format *format, const char *text, time_t now,
                    int64_t *at, struct ovnha_err *err)
{
    struct tm broken = {0};
    struct ovnha_stamp fraction = {0};
    struct zone zone;
    time_t seconds[2];
    char first[OVNHA_STAMP_ZONED_SIZE], second[OVNHA_STAMP_ZONED_SIZE];
    const char *end = strptime(text, format->format, &broken);

    if (end && strchr(format->format, 'S')) {
        end = read_fraction(end, ".,", &fraction);
    }
    if (!end || !read_zone(skip_spaces(end), now, &zone)) {
        return false;
    }
    if (format->day == YEARLESS) {
        struct tm tomorrow;

        set_day(now, &zone, 1, &tomorrow);
        broken.tm_year = tomorrow.tm_year - (broken.tm_mon * 32 + broken.tm_mday >
                                             tomorrow.tm_mon * 32 + tomorrow.tm_mday);
    } else if (format->day != DATED) {
        set_day(now, &zone, format->day == YESTERDAY ? -1 : 0, &broken);
    }
    enum occurrence occurs = to_epoch(&broken, &zone, seconds);

    if (format->day == NEAREST && seconds[0] > now + DAY / 2) {
        set_day(now, &zone, -1, &broken);
        occurs = to_epoch(&broken, &zone, seconds);
    }
    *at = (int64_t)seconds[0] * 1000 + fraction.at;
    /* A date alone means the start of that day. */
    if (occurs == NO_SUCH_DAY || occurs == ONCE || !strchr(format->format, 'H')) {
        return occurs != NO_SUCH_DAY;
    }
    ovnha_fail(err, OVNHA_ERR_REFUSED,
               "this local time %s because the clocks change; use %s or %s",
               occurs == REPEATED ? "occurs twice" : "does not exist",
               ovnha_stamp_iso(*at, first),
               ovnha_stamp_iso((int64_t)seconds[1] * 1000 + fraction.at, second));
    return false;
}

bool ovnha_stamp_read_since(const char *text, time_t now, int64_t *at,
                            struct ovnha_err *err)
{
    if (strcasecmp(text, "now") == 0) {
        *at = (int64_t)now * 1000 + 999;
        return true;
    }
    for (size_t i = 0; i < sizeof time_formats / sizeof time_formats[0]; i++) {
        if (read_as(&time_formats[i], text, now, at, err)) {
            return true;
        }
    }
    return read_ago(text, now, at);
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
