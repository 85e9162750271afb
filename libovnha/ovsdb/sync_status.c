/* SPDX-License-Identifier: Apache-2.0 */
/* What a server says of its replication, in every version's words. */
#include <ovnha/sync_status.h>

#include <stdbool.h>
#include <stdio.h>
#include <string.h>

/* The name of a feeder's socket ends with this and the feeder's own source, as in
 * "unix:/run/ovnha/ovndb/sb-feeder@tcp:192.0.2.1:6644".  The parsed status has that
 * source, so that the rules need not know whether a replica has a feeder. */
#define FEEDER_MARK "-feeder@"

/* Where lines stand differs by version, what they say does not: so every line
 * is looked at by itself and counted.  `database:` and `exclude:` lines, and
 * whatever a later version adds, say nothing about the role and are passed over.
 *
 * A backup without a `replicating:` line counts as connecting.  That covers
 * `not connected to ADDR` and `Replication to (ADDR) failed`, too, which
 * ovsdb/replication.c has words for. */

struct tally {
    unsigned int active;
    unsigned int backup;
    unsigned int replicating;
    bool sources_differ;
    bool excludes;
};

/* What follows `key` in a line of `length` bytes, and its length; or NULL. */
static const char *value_of(const char *line, size_t length, const char *key,
                            size_t *value_length)
{
    size_t skip = strlen(key);

    if (length < skip || strncmp(line, key, skip) != 0) {
        return NULL;
    }
    while (skip < length && line[skip] == ' ') {
        skip++;
    }
    *value_length = length - skip;
    return line + skip;
}

static bool is_word(const char *value, size_t length, const char *word)
{
    return length == strlen(word) && strncmp(value, word, length) == 0;
}

static enum ovnha_result take_line(const char *line, size_t line_length,
                                   struct tally *tally, char source[OVNHA_METHOD_SIZE],
                                   struct ovnha_err *err)
{
    static const char *const keys[] = {
        "replicating:", "connecting:", "not connected to "};
    size_t length = 0;
    const char *value = value_of(line, line_length, "state:", &length);

    if (value) {
        const bool active = is_word(value, length, "active");

        tally->active += active;
        tally->backup += !active;
        return active || is_word(value, length, "backup")
                   ? OVNHA_OK
                   : ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                                "sync-status reported an unknown state: \"%.*s\"",
                                (int)(length > 64 ? 64 : length), value);
    }
    if (value_of(line, line_length, "exclude:", &length)) {
        tally->excludes = tally->excludes || length > 0;
        return OVNHA_OK;
    }
    for (size_t i = 0; !value && i < sizeof keys / sizeof keys[0]; i++) {
        value = value_of(line, line_length, keys[i], &length);
        tally->replicating += value && i == 0;
    }
    if (length >= OVNHA_METHOD_SIZE) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                          "sync-status reported a source that is too long (%zu bytes)",
                          length);
    }
    if (value && source[0] == '\0') {
        snprintf(source, OVNHA_METHOD_SIZE, "%.*s", (int)length, value);
    } else if (value && !is_word(value, length, source)) {
        tally->sources_differ = true;
    }
    return OVNHA_OK;
}

static void conclude(const struct tally *tally, struct ovnha_sync_status *status)
{
    status->state = tally->backup == 0   ? OVNHA_SYNC_ACTIVE
                    : tally->active == 0 ? OVNHA_SYNC_BACKUP
                                         : OVNHA_SYNC_MIXED;
    status->link = tally->backup == 0                    ? OVNHA_LINK_NONE
                   : tally->replicating == tally->backup ? OVNHA_LINK_REPLICATING
                                                         : OVNHA_LINK_CONNECTING;
    /* Two sources have no common name; either would look like the right one. */
    if (tally->sources_differ || tally->backup == 0) {
        status->source[0] = '\0';
    }
}

static bool skip_feeder(char *source)
{
    const char *name = strncmp(source, "unix:", 5) == 0 ? strrchr(source, '/') : NULL;
    const char *mark = name ? strstr(name, FEEDER_MARK) : NULL;

    if (mark) {
        mark += strlen(FEEDER_MARK);
        memmove(source, mark, strlen(mark) + 1);
    }
    return mark != NULL;
}

enum ovnha_result ovnha_sync_status_parse(const char *text,
                                          struct ovnha_sync_status *status,
                                          struct ovnha_err *err)
{
    struct tally tally = {0};
    struct ovnha_sync_status found = {0};

    memset(status, 0, sizeof *status);
    for (const char *line = text; *line;) {
        const size_t length = strcspn(line, "\n");
        const enum ovnha_result result =
            take_line(line, length, &tally, found.source, err);

        if (result) {
            return result;
        }
        line += length + (line[length] == '\n');
    }
    if (tally.active + tally.backup == 0) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                          "sync-status reported no state: \"%.64s\"", text);
    }
    conclude(&tally, &found);
    found.is_fed = skip_feeder(found.source);
    found.has_exclusions = tally.excludes;
    *status = found;
    return OVNHA_OK;
}
