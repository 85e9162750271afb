/* SPDX-License-Identifier: Apache-2.0 */
/* Classifies role changes, and keeps them in a file. */
#include "role_change.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>

#include <ovnha/text.h>

#include "writer.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/close.h"

/* The file has one JSON object per line, so that damage costs only the lines that it
 * hits: first {"format":1}, then the entries.  Readers ignore members that they
 * do not know, so optional members can be added within this format. */
#define FORMAT OVNHA_STATE_FORMAT(OVNHA_STATE_HISTORY)

/* Several times the size of a full file with the longest node names. */
#define FILE_MAX ((size_t)256 * 1024)

#define YEAR_10000 253402300800LL

static const struct {
    const char *name, *description;
} causes[OVNHA_N_CAUSES] = {
    [OVNHA_CAUSE_UNKNOWN] = {"unknown", "unknown"},
    [OVNHA_CAUSE_FIRST_START] = {"first-start", "first start"},
    [OVNHA_CAUSE_SWITCHOVER] = {"switchover", "switchover"},
    [OVNHA_CAUSE_HOST_LOSS] = {"host-loss", "failover after host loss"},
    [OVNHA_CAUSE_SERVER_FAILURE] = {"server-failure", "failover after a server failure"},
    [OVNHA_CAUSE_RESTART] = {"restart-in-place", "restart in place"},
    [OVNHA_CAUSE_REPROMOTION] = {"repromotion", "same node promoted again"},
    [OVNHA_CAUSE_NO_ACTIVE] = {"no-active-node", "promotion while no node was active"},
    [OVNHA_CAUSE_FULL_RESTART] = {"full-restart", "full restart"},
    [OVNHA_CAUSE_QUORUM] = {"quorum-regained", "quorum regained"},
    [OVNHA_CAUSE_MANUAL] = {"manual-promotion", "manual promotion"},
    [OVNHA_CAUSE_ACCEPT_LOSS] = {"accept-loss", "accept-loss"},
    [OVNHA_CAUSE_RESTORE] = {"restore", "restore"},
    [OVNHA_CAUSE_ABANDONED_ATTEMPT] = {"abandoned-promotion",
                                       "abandoned promotion cleared"},
};

static const char *const time_keys[OVNHA_N_TIMES] = {[OVNHA_TIME_DURATION] =
                                                         "duration_ms",
                                                     [OVNHA_TIME_NORTHD] = "northd_ms",
                                                     [OVNHA_TIME_IN_SYNC] = "in_sync_ms"};

const char *ovnha_role_cause_describe(enum ovnha_role_cause cause)
{
    return causes[cause].description;
}

enum ovnha_role_cause ovnha_role_cause_classify(const char *from, const char *to,
                                                enum ovnha_former_state former)
{
    const bool moved = strcmp(from, to) != 0;

    if (!from[0]) {
        return OVNHA_CAUSE_FIRST_START;
    }
    switch (former) {
    case OVNHA_FORMER_NOT_SERVING:
        return OVNHA_CAUSE_NO_ACTIVE;
    case OVNHA_FORMER_RESTARTING:
        return moved ? OVNHA_CAUSE_SERVER_FAILURE : OVNHA_CAUSE_RESTART;
    case OVNHA_FORMER_STOPPED:
        return moved ? OVNHA_CAUSE_SERVER_FAILURE : OVNHA_CAUSE_REPROMOTION;
    case OVNHA_FORMER_HANDED_OVER:
        return moved ? OVNHA_CAUSE_SWITCHOVER : OVNHA_CAUSE_REPROMOTION;
    case OVNHA_FORMER_LOST:
        return moved ? OVNHA_CAUSE_HOST_LOSS : OVNHA_CAUSE_REPROMOTION;
    case OVNHA_FORMER_UNOBSERVED:
    case OVNHA_FORMER_SERVING:
        break;
    }
    return OVNHA_CAUSE_UNKNOWN;
}

bool ovnha_role_change_update(struct ovnha_role_change *change,
                              const struct ovnha_role_change *news)
{
    bool changed = false;

    if (news->cause != OVNHA_CAUSE_UNKNOWN && news->cause != change->cause) {
        change->cause = news->cause;
        changed = true;
    }
    if (news->from[0] && !change->from[0]) {
        ovnha_text_copy(change->from, sizeof change->from, news->from);
        changed = true;
    }
    if (news->stopped_at_ms && !change->stopped_at_ms) {
        change->stopped_at_ms = news->stopped_at_ms;
        changed = true;
    }
    for (size_t i = 0; i < OVNHA_N_TIMES; i++) {
        if (news->ms[i] >= 0 && news->ms[i] != change->ms[i]) {
            change->ms[i] = news->ms[i];
            changed = true;
        }
    }
    return changed;
}

void ovnha_role_change_count_from_outage(struct ovnha_role_change *change,
                                         int64_t duration_ms)
{
    if (change->ms[OVNHA_TIME_DURATION] >= 0 || duration_ms < 0) {
        return;
    }
    for (size_t i = 0; i < OVNHA_N_TIMES; i++) {
        change->ms[i] += change->ms[i] >= 0 ? duration_ms : 0;
    }
    change->ms[OVNHA_TIME_DURATION] = duration_ms;
}

bool ovnha_role_changes_add(struct ovnha_role_changes *list,
                            const struct ovnha_role_change *change)
{
    for (size_t i = 0; i < list->n; i++) {
        struct ovnha_role_change *known = &list->change[i];

        if (strcmp(known->generation.uuid, change->generation.uuid) == 0) {
            return ovnha_role_change_update(known, change);
        }
    }
    if (list->n == OVNHA_ROLE_CHANGES_MAX) {
        list->n--;
        memmove(list->change, list->change + 1, list->n * sizeof list->change[0]);
    }
    list->change[list->n++] = *change;
    return true;
}

json_t *ovnha_role_change_to_json(const struct ovnha_role_change *change)
{
    json_t *json = json_pack("{s:I,s:s?,s:s,s:s,s:I,s:s}", "at", (json_int_t)change->at,
                             "from", change->from[0] ? change->from : NULL, "to",
                             change->to, "generation", change->generation.uuid, "number",
                             (json_int_t)change->generation.counter, "cause",
                             causes[change->cause].name);

    for (size_t i = 0; i < OVNHA_N_TIMES; i++) {
        json_object_set_new(json, time_keys[i],
                            change->ms[i] < 0 ? json_null()
                                              : json_integer(change->ms[i]));
    }
    return json;
}

/* The file has the optional members only if they are known. */
static json_t *to_line(const struct ovnha_role_change *change)
{
    json_t *json = ovnha_role_change_to_json(change);

    for (size_t i = OVNHA_TIME_DURATION + 1; i < OVNHA_N_TIMES; i++) {
        if (change->ms[i] < 0) {
            json_object_del(json, time_keys[i]);
        }
    }
    if (change->stopped_at_ms) {
        json_object_set_new(json, "stopped_at_ms", json_integer(change->stopped_at_ms));
    }
    return json;
}

/* A cause that a later version has added is unknown to this one. */
static enum ovnha_role_cause parse_cause(const char *name)
{
    for (int i = 0; i < OVNHA_N_CAUSES; i++) {
        if (strcmp(causes[i].name, name) == 0) {
            return (enum ovnha_role_cause)i;
        }
    }
    return OVNHA_CAUSE_UNKNOWN;
}

/* Returns -1 unless the member is a number of milliseconds below the year 10000. */
static int64_t parse_ms(const json_t *json, const char *key)
{
    const json_t *member = json_object_get(json, key);
    const json_int_t ms = json_is_integer(member) ? json_integer_value(member) : -1;

    return ms >= 0 && ms / 1000 < YEAR_10000 ? ms : -1;
}

bool ovnha_role_change_parse(json_t *json, struct ovnha_role_change *change)
{
    const char *to, *generation, *cause;
    json_t *from, *duration;
    json_int_t at, number;
    const int64_t stopped_at_ms = parse_ms(json, "stopped_at_ms");

    if (json_unpack(json, "{s:I,s:o,s:s,s:s,s:I,s:s,s:o}", "at", &at, "from", &from, "to",
                    &to, "generation", &generation, "number", &number, "cause", &cause,
                    "duration_ms", &duration) != 0 ||
        at < 0 || at >= YEAR_10000 || number < 0 || !to[0] || !generation[0] ||
        !(json_is_null(from) || json_is_string(from)) ||
        !(json_is_null(duration) || json_is_integer(duration))) {
        return false;
    }
    *change = (struct ovnha_role_change){.at = at,
                                         .generation.counter = (uint64_t)number,
                                         .cause = parse_cause(cause),
                                         .stopped_at_ms =
                                             stopped_at_ms < 0 ? 0 : stopped_at_ms};
    for (size_t i = 0; i < OVNHA_N_TIMES; i++) {
        change->ms[i] = parse_ms(json, time_keys[i]);
    }
    return ovnha_text_copy(change->from, sizeof change->from,
                           json_is_null(from) ? "" : json_string_value(from)) &&
           ovnha_text_copy(change->to, sizeof change->to, to) &&
           ovnha_text_copy(change->generation.uuid, OVNHA_UUID_SIZE, generation);
}

/* Returns the format number of the file. */
static json_int_t parse(const char *text, size_t size, struct ovnha_role_changes *list,
                        size_t *n_damaged)
{
    json_int_t format = FORMAT;

    for (size_t at = 0; at < size && format == FORMAT;) {
        const char *end = memchr(text + at, '\n', size - at);
        const size_t length = end ? (size_t)(end - text) - at : size - at;
        json_t *line = json_loadb(text + at, length, 0, NULL);
        const json_int_t declared = json_integer_value(json_object_get(line, "format"));
        struct ovnha_role_change change;

        if (at == 0 && declared > 0) {
            format = declared;
        } else if (ovnha_role_change_parse(line, &change)) {
            (void)ovnha_role_changes_add(list, &change);
        } else {
            ++*n_damaged;
        }
        json_decref(line);
        at += length + 1;
    }
    return format;
}

enum ovnha_result ovnha_role_changes_read(const char *path,
                                          struct ovnha_role_changes *list,
                                          size_t *n_damaged, struct ovnha_err *err)
{
    FILE *file = fopen(path, "re");

    list->n = *n_damaged = 0;
    if (!file) {
        return errno == ENOENT ? OVNHA_OK
                               : ovnha_fail_errno(err, errno, "cannot read %s", path);
    }
    char *text = malloc(FILE_MAX);
    const size_t size = text ? fread(text, 1, FILE_MAX, file) : 0;
    enum ovnha_result result = OVNHA_OK;

    if (!text || ferror(file)) {
        result = ovnha_fail_errno(err, errno, "cannot read %s", path);
    } else {
        const json_int_t format = parse(text, size, list, n_damaged);

        if (format != FORMAT) {
            result = ovnha_fail(err, OVNHA_ERR_INVALID,
                                "%s has format %lld, but this version supports only "
                                "format %d: upgrade ovnha, or remove the file",
                                path, (long long)format, FORMAT);
        }
    }
    free(text);
    fclose(file);
    return result;
}

static enum ovnha_result
write_all(const char *path, const struct ovnha_role_changes *list, struct ovnha_err *err)
{
    OVNHA_AUTO_FREE char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    bool ok = out && fprintf(out, "{\"format\":%d}\n", FORMAT) > 0;

    for (size_t i = 0; ok && i < list->n; i++) {
        json_t *json = to_line(&list->change[i]);

        ok = json_dumpf(json, out, JSON_COMPACT) == 0 && fputc('\n', out) != EOF;
        json_decref(json);
    }
    ok = out && fclose(out) == 0 && ok;
    return ok ? ovnha_state_write(OVNHA_STATE_HISTORY, path, text, err)
              : ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
}

static enum ovnha_result merge(const char *path, const struct ovnha_role_changes *fresh,
                               size_t *n_damaged, struct ovnha_err *err)
{
    struct ovnha_role_changes list;
    const enum ovnha_result result = ovnha_role_changes_read(path, &list, n_damaged, err);
    bool changed = *n_damaged > 0;

    if (result != OVNHA_OK) {
        return result;
    }
    for (size_t i = 0; i < fresh->n; i++) {
        changed = ovnha_role_changes_add(&list, &fresh->change[i]) || changed;
    }
    return changed ? write_all(path, &list, err) : OVNHA_OK;
}

int ovnha_history_lock(const char *path, struct ovnha_err *err)
{
    char lock[OVNHA_PATH_SIZE];

    ovnha_state_sibling(path, OVNHA_STATE_HISTORY_LOCK, lock);
    const int fd = ovnha_state_open(OVNHA_STATE_HISTORY_LOCK, lock, O_WRONLY | O_CREAT);

    if (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) == 0) {
        return fd;
    }
    (void)ovnha_fail_errno(err, errno, "cannot lock %s", lock);
    ovnha_close(fd);
    return -1;
}

enum ovnha_result ovnha_role_changes_merge(const char *path,
                                           const struct ovnha_role_changes *fresh,
                                           size_t *n_damaged, struct ovnha_err *err)
{
    OVNHA_AUTO_CLOSE const int lock = ovnha_history_lock(path, err);

    *n_damaged = 0;
    return lock >= 0 ? merge(path, fresh, n_damaged, err) : OVNHA_ERR_SYSTEM;
}
