/* SPDX-License-Identifier: Apache-2.0 */
/* Derives, formats and reads the periods in which the age of a node's records is known.
 */
#include "undo_periods.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "libovnha/ovsdb/db_log.h"

/* A line is "FORMAT BEGINS ENDS OLDEST COMPLETE GENERATION", with "-" for a replica. */
#define FORMAT "1"

void ovnha_undo_period_format(const struct ovnha_undo_period *period,
                              char line[OVNHA_UNDO_PERIOD_SIZE])
{
    snprintf(line, OVNHA_UNDO_PERIOD_SIZE,
             FORMAT " %" PRId64 " %" PRId64 " %" PRId64 " %" PRId64 " %s\n",
             period->begins, period->ends, period->oldest, period->complete,
             period->generation[0] ? period->generation : "-");
}

bool ovnha_undo_period_parse(const char *line, struct ovnha_undo_period *period)
{
    int64_t *const times[] = {&period->begins, &period->ends, &period->oldest,
                              &period->complete};

    *period = (struct ovnha_undo_period){.begins = 0};
    if (strncmp(line, FORMAT, strlen(FORMAT)) != 0) {
        return false;
    }
    line += strlen(FORMAT);
    for (size_t i = 0; i < sizeof times / sizeof times[0]; i++) {
        char *end;

        if (line[0] != ' ' || !isdigit((unsigned char)line[1])) {
            return false;
        }
        *times[i] = strtoll(line, &end, 10);
        line = end;
    }
    if (line[0] == ' ' && strspn(line + 1, "0123456789abcdef-") == OVNHA_UUID_SIZE - 1) {
        memcpy(period->generation, line + 1, OVNHA_UUID_SIZE - 1);
        return strcmp(line + OVNHA_UUID_SIZE, "\n") == 0;
    }
    return strcmp(line, " -\n") == 0;
}

static bool append(struct ovnha_undo_periods *periods,
                   const struct ovnha_undo_period *period)
{
    if ((periods->n & (periods->n - 1)) == 0) {
        void *all = reallocarray(periods->period, 2 * periods->n + 1, sizeof *period);

        if (!all) {
            return false;
        }
        periods->period = all;
    }
    periods->period[periods->n++] = *period;
    return true;
}

static enum ovnha_result read_file(const char *directory, const char *name,
                                   struct ovnha_undo_periods *periods,
                                   struct ovnha_err *err)
{
    char path[PATH_MAX], line[OVNHA_UNDO_PERIOD_SIZE];
    struct ovnha_undo_period period;
    bool ok = true;

    snprintf(path, sizeof path, "%s/%s", directory, name);
    FILE *file = fopen(path, "re");

    if (!file) {
        return errno == ENOENT ? OVNHA_OK
                               : ovnha_fail_errno(err, errno, "cannot read %s", path);
    }
    while (ok && fgets(line, sizeof line, file)) {
        ok = !ovnha_undo_period_parse(line, &period) || append(periods, &period);
    }
    const int errnum = ok && !ferror(file) ? 0 : errno;

    fclose(file);
    return errnum ? ovnha_fail_errno(err, errnum, "cannot read %s", path) : OVNHA_OK;
}

enum ovnha_result ovnha_undo_periods_read(const char *directory,
                                          struct ovnha_undo_periods *periods,
                                          struct ovnha_err *err)
{
    *periods = (struct ovnha_undo_periods){.n = 0};
    const enum ovnha_result result =
        read_file(directory, OVNHA_UNDO_PERIODS_OLD, periods, err);

    return result ? result : read_file(directory, OVNHA_UNDO_PERIODS, periods, err);
}

/* Idle time needs no period.  It only raises the age limit of the next one. */
bool ovnha_undo_tracker_hear(struct ovnha_undo_tracker *tracker, const char *session,
                             const struct ovnha_undo_writes *report)
{
    const bool continues = tracker->is_idle && tracker->complete == report->previous &&
                           strcmp(tracker->session, session) == 0;

    if (continues) {
        tracker->complete = report->first;
    }
    tracker->is_idle = continues && report->first == report->at;
    return !tracker->is_idle;
}

struct ovnha_undo_period ovnha_undo_tracker_idle(const struct ovnha_undo_tracker *tracker)
{
    return (struct ovnha_undo_period){
        .begins = tracker->ends, .ends = tracker->ends, .complete = tracker->complete};
}

/* Empty periods mark the end of one session and the start of the next. */
size_t ovnha_undo_tracker_close(struct ovnha_undo_tracker *tracker, const char *session,
                                bool is_local, int64_t complete, int64_t now,
                                struct ovnha_undo_period periods[2])
{
    struct ovnha_undo_period period = {.begins = tracker->ends,
                                       .ends = now,
                                       .oldest = tracker->complete,
                                       .complete = complete};
    size_t n = 0;

    if (strcmp(tracker->session, session) != 0) {
        if (tracker->session[0]) {
            periods[n++] = ovnha_undo_tracker_idle(tracker);
        }
        period.begins = now;
    }
    ovnha_text_copy(period.generation, sizeof period.generation, is_local ? session : "");
    periods[n++] = period;
    *tracker =
        (struct ovnha_undo_tracker){.ends = now, .complete = complete, .is_idle = true};
    ovnha_text_copy(tracker->session, sizeof tracker->session, session);
    return n;
}

/* Quotes within a string are escaped, so only the record's own member matches. */
int64_t ovnha_undo_first_date(const char *bytes, size_t n)
{
    static const char member[] = "\"_date\":";
    struct ovnha_db_header header;
    char digits[24] = "";

    if (ovnha_db_log_parse_header(bytes, n, &header) != OVNHA_DB_LOG_OK) {
        return 0;
    }
    n = header.length < n - header.size ? header.size + header.length : n;
    const char *found = memmem(bytes, n, member, strlen(member));
    const size_t left = found ? n - (size_t)(found - bytes) - strlen(member) : 0;
    char *end;

    if (found) {
        memcpy(digits, found + strlen(member), left < 20 ? left : 20);
    }
    const int64_t date = strtoll(digits, &end, 10);

    return *end == ',' || *end == '}' ? date : 0;
}
