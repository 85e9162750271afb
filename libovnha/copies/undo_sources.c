/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the files that hold a node's history.
 *
 * A file that a compaction replaces is first a pin beside the database, and is then
 * copied into the store.  The files are opened in that order, so that one that is on its
 * way is found twice rather than not at all. */

#include "undo_model.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "kept_files.h"
#include "libovnha/base/glob_prefix.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/owned_file.h"

#define READ_FLAGS (O_RDONLY | O_NONBLOCK | O_NOFOLLOW | O_CLOEXEC)

/* Collects the sources from the newest to the oldest. */
struct search {
    const struct ovnha_undo_request *request;
    json_t *schema;
    struct undo_sources *sources;
    bool is_done;
};

static bool is_same_member(json_t *a, json_t *b, const char *key)
{
    return strcmp(ovnha_json_string_or_empty(a, key),
                  ovnha_json_string_or_empty(b, key)) == 0;
}

/* OVNHA_ERR_REFUSED for a file of another schema. */
static enum ovnha_result read_head(const struct search *search,
                                   struct undo_source *source)
{
    const ovnha_msec deadline = search->request->deadline;
    struct ovnha_db_log log = {.fd = source->fd, .size = source->size};
    struct ovnha_db_record first, second;
    struct ovnha_record_info info;
    json_t *schema = NULL;

    if (ovnha_db_log_read(&log, 0, &first) != OVNHA_DB_LOG_OK ||
        ovnha_db_log_read(&log, first.end, &second) != OVNHA_DB_LOG_OK) {
        return OVNHA_ERR_PROTOCOL;
    }
    enum ovnha_result result =
        ovnha_row_stream_record_json(&first.json, &schema, deadline, NULL);

    if (result == OVNHA_OK && (!is_same_member(schema, search->schema, "version") ||
                               !is_same_member(schema, search->schema, "cksum"))) {
        result = OVNHA_ERR_REFUSED;
    }
    json_decref(schema);
    result = result ? result
                    : ovnha_row_stream_record(&second.json, &info, NULL, deadline, NULL);
    if (result == OVNHA_OK) {
        source->begins = info.date;
        memcpy(source->sha1, second.sha1, sizeof source->sha1);
    }
    return result;
}

static bool is_known(const struct undo_sources *sources, const struct undo_source *source)
{
    for (size_t i = 0; i < sources->n; i++) {
        if (strcmp(sources->source[i].sha1, source->sha1) == 0) {
            return true;
        }
    }
    return false;
}

static bool prepend(struct undo_sources *sources, const struct undo_source *source)
{
    struct undo_source *all = reallocarray(sources->source, sources->n + 1, sizeof *all);

    if (all) {
        memmove(all + 1, all, sources->n++ * sizeof *all);
        all[0] = *source;
        sources->source = all;
    }
    return all != NULL;
}

/* Takes over `fd`, which may be -1.  An unreadable file is left out: the difference
 * between its neighbors becomes one merged transaction. */
static void add(struct search *search, int fd)
{
    struct undo_source source = {.fd = fd};
    struct stat status;

    if (fd < 0) {
        return;
    }
    if (!search->is_done && fstat(fd, &status) == 0 && S_ISREG(status.st_mode)) {
        source.size = status.st_size;
        const enum ovnha_result result = read_head(search, &source);

        search->is_done = result == OVNHA_ERR_REFUSED;
        if (result == OVNHA_OK && !is_known(search->sources, &source) &&
            prepend(search->sources, &source)) {
            search->is_done = source.begins < search->request->since;
            return;
        }
    }
    close(fd);
}

static double modified(const char *path)
{
    struct stat status;

    return lstat(path, &status) == 0
               ? (double)status.st_mtim.tv_sec + (double)status.st_mtim.tv_nsec / 1e9
               : 0;
}

static int newest_first(const void *a, const void *b)
{
    const double left = modified(*(char *const *)a), right = modified(*(char *const *)b);

    return (left < right) - (left > right);
}

static void add_pins(struct search *search)
{
    const char *file = search->request->file;
    char target[PATH_MAX], prefix[PATH_MAX + 64];
    struct stat status;
    glob_t pins;

    if (lstat(file, &status) != 0 || !S_ISLNK(status.st_mode) ||
        !realpath(file, target)) {
        ovnha_text_copy(target, sizeof target, file);
    }
    const char *slash = strrchr(target, '/');

    snprintf(prefix, sizeof prefix, "%.*s" OVNHA_KEPT_PIN_PREFIX,
             slash ? (int)(slash - target) + 1 : 0, target,
             search->request->database->name);
    if (ovnha_glob_prefix(prefix, "*", GLOB_NOSORT, &pins)) {
        qsort((void *)pins.gl_pathv, pins.gl_pathc, sizeof *pins.gl_pathv, newest_first);
        for (size_t i = 0; i < pins.gl_pathc; i++) {
            add(search, open(pins.gl_pathv[i], READ_FLAGS));
        }
    }
    globfree(&pins);
}

static enum ovnha_result add_stored(struct search *search, struct ovnha_err *err)
{
    struct ovnha_kept_list list = {0};
    const enum ovnha_result result = ovnha_kept_list_store(
        OVNHA_KEPT_UNDO, search->request->directory, NULL, &list, err);

    for (size_t i = list.n; i-- > 0 && !search->is_done;) {
        add(search, open(list.file[i].path, READ_FLAGS));
    }
    free(list.file);
    return result;
}

enum ovnha_result undo_sources_open(const struct ovnha_undo_request *request,
                                    json_t *schema, struct undo_sources *sources,
                                    struct ovnha_err *err)
{
    struct search search = {.request = request, .schema = schema, .sources = sources};
    const int fd = ovnha_owned_file_open(request->file, O_RDONLY | O_NONBLOCK);

    *sources = (struct undo_sources){.n = 0};
    if (fd < 0) {
        return ovnha_fail_errno(err, errno, "cannot read %s", request->file);
    }
    add(&search, fd);
    if (sources->n == 0) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                          "%s is empty, damaged or not the running server's file: run "
                          "this command on another node",
                          request->file);
    }
    add_pins(&search);
    return add_stored(&search, err);
}

void undo_sources_close(struct undo_sources *sources)
{
    for (size_t i = 0; i < sources->n; i++) {
        close(sources->source[i].fd);
    }
    free(sources->source);
}
