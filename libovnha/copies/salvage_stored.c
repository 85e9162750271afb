/* SPDX-License-Identifier: Apache-2.0 */
/* The result of the first comparison, which is stored beside a preserved database.
 *
 * Evidence decays: rows are deleted and values change, and applying a lost insert makes
 * its record look replicated.  Later comparisons therefore reuse the first one's bounds,
 * and report only the rows and columns that it reported. */

#include "salvage_model.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "../ovsdb/json_pull.h"
#include "libovnha/base/atomic_file.h"
#include "libovnha/base/cleanup.h"
#include "../base/json_member.h"

#define PATH_SIZE (OVNHA_ASIDE_PATH_SIZE + 32)

constexpr size_t READ_AHEAD = 32768;

static void stored_path(const struct ovnha_aside_store *store,
                        const struct ovnha_aside_entry *entry, char path[PATH_SIZE])
{
    snprintf(path, PATH_SIZE, "%s/%s" OVNHA_ASIDE_LOST, store->directory, entry->name);
}

static void read_list(struct salvage *s, struct json_pull *pull)
{
    for (size_t n = 0; json_pull_element(pull, &n);) {
        json_t *entry = json_pull_value(pull);
        const struct salvage_table *table =
            salvage_table(s, ovnha_json_string_or_empty(entry, "table"));
        struct salvage_row *row = salvage_row(s, table, ovnha_json_string(entry, "uuid"));
        const char *name = ovnha_json_string(entry, "column");
        const struct salvage_column *column =
            row ? salvage_column(row->table, name) : NULL;

        if (row) {
            row->listed |= column ? UINT64_C(1) << (column->index % 64) : UINT64_MAX;
        }
        json_decref(entry);
    }
}

/* False if the result is of another file or format. */
static bool take_bounds(struct salvage *s, json_t *head)
{
    json_int_t format, size, base, visible, lost;

    if (json_unpack(head, "{s:I,s:I,s:{s:I,s:I,s:I}}", "format", &format, "size", &size,
                    "bounds", "base", &base, "visible", &visible, "lost", &lost) != 0 ||
        format != SALVAGE_LOST_FORMAT || (uint64_t)size != s->file_size || base < 0 ||
        base > visible || visible > s->n_records || lost <= visible) {
        return false;
    }
    s->bounds = (struct salvage_bounds){
        .base = (uint32_t)base, .visible = (uint32_t)visible, .lost = (uint32_t)lost};
    s->summary.in_doubt = json_is_true(json_object_get(head, "in_doubt"));
    s->summary.is_unacknowledged = json_is_true(json_object_get(head, "unacknowledged"));
    return true;
}

/* An unreadable result is ignored, which can only make more changes appear. */
void salvage_read_stored(struct salvage *s)
{
    char path[PATH_SIZE], key[JSON_PULL_KEY_SIZE];
    struct stat status;

    stored_path(s->request->store, s->request->entry, path);
    OVNHA_AUTO_CLOSE const int fd = open(path, O_RDONLY | O_CLOEXEC);

    if (fd < 0 || fstat(fd, &status) != 0) {
        return;
    }
    JSON_PULL_AUTO_FREE struct json_pull pull =
        json_pull_of_file(fd, status.st_size, READ_AHEAD);
    json_auto_t *head = json_object();

    for (size_t n = 0; json_pull_member(&pull, &n, key);) {
        if (json_pull_peek(&pull) == '[') {
            read_list(s, &pull);
        } else {
            json_object_set_new(head, key, json_pull_value(&pull));
        }
    }
    if (pull.result == OVNHA_OK) {
        s->stored_format = !json_object_get(head, "format") ? 1
                           : take_bounds(s, head)           ? SALVAGE_LOST_FORMAT
                                                            : 0;
    }
}

/* Reads only the first members, which a stored result can lack. */
static bool has_flag(const struct ovnha_aside_store *store,
                     const struct ovnha_aside_entry *entry, const char *name)
{
    char path[PATH_SIZE], key[32], value[sizeof "false"];
    bool has = false;

    stored_path(store, entry, path);
    FILE *file = fopen(path, "re");

    if (!file) {
        return false;
    }
    while (!has && fscanf(file, "%*1[{,] \"%31[a-z_]\": %5[a-z]", key, value) == 2) {
        has = strcmp(key, name) == 0 && strcmp(value, "true") == 0;
    }
    fclose(file);
    return has;
}

bool ovnha_salvage_is_in_doubt(const struct ovnha_aside_store *store,
                               const struct ovnha_aside_entry *entry)
{
    return entry->rows > 0 ? has_flag(store, entry, "in_doubt") : entry->rows < 0;
}

bool ovnha_salvage_is_unacknowledged(const struct ovnha_aside_store *store,
                                     const struct ovnha_aside_entry *entry)
{
    return has_flag(store, entry, "unacknowledged");
}

static bool print_result(struct salvage *s, FILE *file)
{
    json_t *head = json_pack(
        "{s:b,s:b,s:i,s:I,s:{s:I,s:I,s:I}}", "in_doubt", s->summary.in_doubt,
        "unacknowledged", s->summary.is_unacknowledged, "format", SALVAGE_LOST_FORMAT,
        "size", (json_int_t)s->file_size, "bounds", "base", (json_int_t)s->bounds.base,
        "visible", (json_int_t)s->bounds.visible, "lost", (json_int_t)s->bounds.lost);

    ovnha_salvage_print_json(s, head, file);
    json_decref(head);
    return head && !s->out_of_memory && fflush(file) == 0 && !ferror(file);
}

static bool write_result(int fd, const void *aux)
{
    struct salvage *const *s = (struct salvage *const *)aux;
    const int copy = fcntl(fd, F_DUPFD_CLOEXEC, 0);
    FILE *file = copy >= 0 ? fdopen(copy, "w") : NULL;
    const bool ok = file && print_result(*s, file);
    const int errnum = errno;

    if (file) {
        fclose(file);
    } else if (copy >= 0) {
        close(copy);
    }
    errno = errnum;
    return ok;
}

enum ovnha_result ovnha_salvage_remember(struct salvage *s, struct ovnha_err *err)
{
    char path[PATH_SIZE], fresh[PATH_SIZE + 32];

    if (s->stored_format == SALVAGE_LOST_FORMAT || s->request->all) {
        return OVNHA_OK;
    }
    stored_path(s->request->store, s->request->entry, path);
    snprintf(fresh, sizeof fresh, "%s.%d.new", path, (int)getpid());
    const struct ovnha_atomic_file file = {
        .path = path, .temporary = fresh, .durability = OVNHA_SYNC_CONTENTS};
    const int errnum = ovnha_atomic_file_replace(&file, write_result, (const void *)&s);

    return errnum == 0 ? OVNHA_OK
                       : ovnha_fail_errno(err, errnum, "cannot write %s", path);
}
