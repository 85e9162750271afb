/* SPDX-License-Identifier: Apache-2.0 */
/* Parses Pacemaker's Booleans, scores and durations. */
#include "scalar.h"

#include <errno.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

bool ovnha_parse_boolean(const char *text, bool *value)
{
    static const char *const words[][2] = {
        {"no", "yes"}, {"false", "true"}, {"off", "on"}, {"n", "y"}, {"0", "1"},
    };

    for (size_t i = 0; text && i < sizeof words / sizeof words[0]; i++) {
        for (int truth = 0; truth < 2; truth++) {
            if (strcasecmp(text, words[i][truth]) == 0) {
                *value = truth;
                return true;
            }
        }
    }
    return false;
}

bool ovnha_boolean_or(const char *text, bool otherwise)
{
    (void)ovnha_parse_boolean(text, &otherwise);
    return otherwise;
}

long ovnha_parse_score(const char *text)
{
    if (!text) {
        return 0;
    }
    if (strcmp(text + (*text == '+' || *text == '-'), "INFINITY") == 0) {
        return *text == '-' ? -OVNHA_SCORE_INFINITY : OVNHA_SCORE_INFINITY;
    }
    const long score = strtol(text, NULL, 10);

    return score > OVNHA_SCORE_INFINITY    ? OVNHA_SCORE_INFINITY
           : score < -OVNHA_SCORE_INFINITY ? -OVNHA_SCORE_INFINITY
                                           : score;
}

/* Returns -1 if the number is missing, negative or too large. */
static long long read_number(const char *text, char **end)
{
    errno = 0;
    const long long n = strtoll(text, end, 10);

    return *end == text || n < 0 || errno == ERANGE ? -1 : n;
}

/* Returns -1 if `n` is negative or the product is too large. */
static long long multiply(long long n, long long factor)
{
    long long product;

    return n < 0 || ckd_mul(&product, n, factor) ? -1 : product;
}

/* Seconds, or 0.  Months and years have no fixed length. */
static long long iso_unit(char letter, bool in_time)
{
    if (in_time) {
        return letter == 'H' ? 3600 : letter == 'M' ? 60 : letter == 'S';
    }
    return letter == 'W' ? 7 * 86400 : letter == 'D' ? 86400 : 0;
}

/* `text` follows the "P" of an ISO 8601 duration. */
static long long parse_iso_duration(const char *text)
{
    bool in_time = false;
    long long sum = 0;
    char *end;

    for (const char *at = text; *at; at++) {
        if (*at == 'T' && !in_time) {
            in_time = true;
            continue;
        }
        const long long n = read_number(at, &end);
        const long long unit = iso_unit(*end, in_time);
        const long long part = multiply(n, unit * 1000);

        if (unit == 0 || part < 0 || ckd_add(&sum, sum, part)) {
            return -1;
        }
        at = end;
    }
    return *text ? sum : -1;
}

long long ovnha_parse_duration(const char *text)
{
    static const struct {
        long long ms; /* 0: microseconds */
        const char *names[7];
    } units[] = {
        {0, {"us", "usec"}},
        {1, {"ms", "msec"}},
        {1000, {"", "s", "sec", "secs", "second", "seconds"}},
        {60000, {"m", "min", "mins", "minute", "minutes"}},
        {3600000, {"h", "hr", "hrs", "hour", "hours"}},
    };
    char *end;

    if (!text || *text == 'P') {
        return text ? parse_iso_duration(text + 1) : -1;
    }
    const long long n = read_number(text, &end);

    end += strspn(end, " \t\r\n");
    for (size_t i = 0; n >= 0 && i < sizeof units / sizeof units[0]; i++) {
        for (const char *const *name = units[i].names; *name; name++) {
            if (strcasecmp(end, *name) == 0) {
                return units[i].ms ? multiply(n, units[i].ms) : n / 1000;
            }
        }
    }
    return -1;
}
