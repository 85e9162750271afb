/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_BASE_STAMP_H
#define OVNHA_CLI_BASE_STAMP_H

#include <stdbool.h>
#include <stdint.h>
#include <time.h>

#include <ovnha/err.h>

/* Points in time, as logs, Pacemaker's rules and people write them, and as we do.  Here
 * they are milliseconds since the epoch; what has no zone is local. */

struct ovnha_stamp {
    int64_t at;
    bool coarse; /* it has whole seconds only */
};

/* The one that the text begins with: "2026-11-21T16:58:40.123+01:00", with a blank for
 * the T, or less of it behind the seconds; or "Nov 21 16:58:40.123", which is of the last
 * year in which it is not after `now` by more than a day.  What follows it; NULL: there
 * is none. */
const char *ovnha_stamp_read(const char *text, time_t now, struct ovnha_stamp *stamp);

/* Parses all of `text` as a time that a user has typed:
 *
 *   - a duration before `now`: "2h", "20 min ago", "1h 30min"; or "now";
 *   - a time of day: "09:30", "yesterday 09:30:15".  Without a day it is today's, unless
 *     that is more than 12 hours ahead;
 *   - ISO 8601: "2026-01-31", "2026-01-31 09:30", "2026-01-31T09:30:15.250+01:00";
 *   - as in the journal: "Jan 31 09:30:15", the last such day up to tomorrow;
 *   - the text of ovnha_stamp_zoned().
 *
 * A zone may follow a date or a time of day.  Without one, a time that a change of the
 * clocks skips or repeats is refused.  Only that failure and an impossible date or time
 * of day set `err`. */
bool ovnha_stamp_read_since(const char *text, time_t now, int64_t *at,
                            struct ovnha_err *err);

/* "2026-11-21 16:58:40Z", as Pacemaker's rules have it, and the same in local time. */
#define OVNHA_STAMP_SIZE 32

void ovnha_stamp_utc(int64_t at, char text[OVNHA_STAMP_SIZE]);
void ovnha_stamp_local(int64_t at, char text[OVNHA_STAMP_SIZE]);

/* Local time with its zone, and with milliseconds unless they are 0:
 * "2026-11-21 17:58:40 CET (+01:00)" and "2026-11-21T17:58:40.120+01:00".  Both return
 * `text`. */
#define OVNHA_STAMP_ZONED_SIZE 96

const char *ovnha_stamp_zoned(int64_t at, char text[OVNHA_STAMP_ZONED_SIZE]);
const char *ovnha_stamp_iso(int64_t at, char text[OVNHA_STAMP_ZONED_SIZE]);

#endif
