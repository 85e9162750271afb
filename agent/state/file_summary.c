/* SPDX-License-Identifier: Apache-2.0 */
/* Summarizes and compares database files without loading them. */
#include "file_summary.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "libovnha/base/close.h"
#include "libovnha/base/json_member.h"
#include "libovnha/ovsdb/db_log.h"

/* In a value of the data, the quotes would have a backslash. */
#define DATE        "\"_date\":"
#define DATE_LENGTH ((off_t)sizeof DATE - 1)
#define SEARCH_STEP 32768

/* A file grows between compactions, so only a large difference in size counts. */
#define LARGER_FACTOR  10
#define SMALLER_FACTOR 4

/* A replica writes the same transaction a moment later, and by another clock. */
#define LATER_S 2

static off_t find_last_date(struct ovnha_db_log *log, off_t begin, off_t end)
{
    off_t last = -1;

    for (off_t at = begin; (at = ovnha_db_log_find(log, at, end, DATE, DATE_LENGTH)) >= 0;
         at += DATE_LENGTH) {
        last = at;
    }
    return last;
}

static int64_t read_last_date(struct ovnha_db_log *log, off_t lowest)
{
    char digits[24] = "";
    off_t at = -1;

    for (off_t end = log->size; end > lowest && at < 0; end -= SEARCH_STEP) {
        at = find_last_date(log, MAX(end - SEARCH_STEP, lowest),
                            MIN(end + DATE_LENGTH, log->size));
    }
    if (at < 0 || pread(log->fd, digits, sizeof digits - 1, at + DATE_LENGTH) <= 0) {
        return 0;
    }
    return strtoll(digits, NULL, 10) / 1000;
}

void ovnha_file_summarize(const char *path, int64_t size, int64_t search_max,
                          struct ovnha_file_summary *summary)
{
    struct ovnha_db_log log = {.fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC)};
    struct ovnha_db_record schema;
    struct stat status;

    memset(summary, 0, sizeof *summary);
    ovnha_text_copy(summary->path, sizeof summary->path, path);
    if (log.fd >= 0 && fstat(log.fd, &status) == 0) {
        summary->is_prefix = size > 0 && size < status.st_size;
        summary->size = summary->is_prefix ? size : status.st_size;
        log.size = summary->size;
    }
    if (log.size > 0 && ovnha_db_log_read_header(&log, 0, &schema) == OVNHA_DB_LOG_OK) {
        summary->data = MAX(log.size - schema.end, 0);
        summary->written_at =
            read_last_date(&log, MAX(schema.end, log.size - search_max));
    }
    ovnha_close(log.fd);
}

bool ovnha_file_summary_is_better(const struct ovnha_file_summary *a,
                                  const struct ovnha_file_summary *b)
{
    const bool is_larger = a->data > 0 && a->data / LARGER_FACTOR >= b->data;
    const bool is_later = b->written_at > 0 && a->written_at - LATER_S >= b->written_at;
    const bool is_much_smaller = a->data < b->data / SMALLER_FACTOR;

    return is_larger || (is_later && !is_much_smaller);
}

json_t *ovnha_file_summary_to_json(const struct ovnha_file_summary *summary)
{
    return json_pack("{s:s,s:I,s:b,s:I,s:I}", "path", summary->path, "size",
                     (json_int_t)summary->size, "prefix", summary->is_prefix, "data",
                     (json_int_t)summary->data, "written",
                     (json_int_t)summary->written_at);
}

static int64_t amount(const json_t *json, const char *name)
{
    const json_int_t value = json_integer_value(json_object_get(json, name));

    return MAX(value, 0);
}

void ovnha_file_summary_from_json(const json_t *json, struct ovnha_file_summary *summary)
{
    *summary = (struct ovnha_file_summary){
        .size = amount(json, "size"),
        .is_prefix = json_is_true(json_object_get(json, "prefix")),
        .data = amount(json, "data"),
        .written_at = amount(json, "written"),
    };
    ovnha_text_copy(summary->path, sizeof summary->path,
                    ovnha_json_string_or_empty(json, "path"));
}
