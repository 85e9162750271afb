/* SPDX-License-Identifier: Apache-2.0 */
/* Notes the last record on disk of each database file. */
#include "file_notes.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include <jansson.h>

#include <ovnha/facts.h>
#include <ovnha/text.h>

#include "agent/state/writer.h"

#define LOCK_TRIES    100
#define LOCK_AGAIN_MS 10

/* NULL when it cannot be understood; an empty object when there is no such file. */
static json_t *load(const char *path)
{
    json_t *json = access(path, F_OK) != 0 && errno == ENOENT
                       ? json_object()
                       : json_load_file(path, 0, NULL);

    if (!json_is_object(json)) {
        json_decref(json);
        return NULL;
    }
    return json;
}

enum ovnha_result ovnha_file_notes_read(const char *path, const char *const *names,
                                        struct ovnha_file_note *notes,
                                        struct ovnha_file_identity *identities, size_t n,
                                        struct ovnha_err *err)
{
    json_t *json = load(path);
    bool ok = json;

    memset(notes, 0, n * sizeof *notes);
    for (size_t i = 0; i < n && ok; i++) {
        json_t *noted = json_object_get(json, names[i]);
        const char *first, *last;
        const char *chain = json_string_value(json_object_get(noted, "chain"));
        json_int_t date;

        if (identities) {
            identities[i].chain = chain ? strtoull(chain, NULL, 16) : 0;
            identities[i].inode =
                (uint64_t)json_integer_value(json_object_get(noted, "inode"));
            identities[i].written = json_integer_value(json_object_get(noted, "written"));
        }
        if (noted) {
            ok = json_unpack(noted, "{s:s,s:s,s:I}", "first", &first, "last", &last,
                             "date", &date) == 0 &&
                 ovnha_text_copy(notes[i].first, sizeof notes[i].first, first) &&
                 ovnha_text_copy(notes[i].last, sizeof notes[i].last, last);
            notes[i].date = ok ? date : 0;
        }
    }
    json_decref(json);
    return ok ? OVNHA_OK : ovnha_fail(err, OVNHA_ERR_PROTOCOL, "cannot parse %s", path);
}

/* On the directory: the file itself is another one after each write.  -1: somebody else
 * holds it, or it cannot be made. */
static int lock_directory(const char *path)
{
    const int fd = ovnha_state_open_parent(path);

    for (int i = 0; fd >= 0 && i < LOCK_TRIES; i++) {
        if (flock(fd, LOCK_EX | LOCK_NB) == 0) {
            return fd;
        }
        poll(NULL, 0, LOCK_AGAIN_MS);
    }
    if (fd >= 0) {
        close(fd);
        errno = EBUSY;
    }
    return -1;
}

/* Adds the notes to 'json', writes it and releases it.  The caller holds the lock. */
static enum ovnha_result store(const char *path, json_t *json, const char *const *names,
                               const struct ovnha_file_note *notes,
                               const struct ovnha_file_identity *identities, size_t n,
                               struct ovnha_err *err)
{
    for (size_t i = 0; i < n && json; i++) {
        if (notes[i].last[0]) {
            json_object_set_new(json, names[i],
                                json_pack("{s:s,s:s,s:I}", "first", notes[i].first,
                                          "last", notes[i].last, "date",
                                          (json_int_t)notes[i].date));
        }
        if (notes[i].last[0] && identities) {
            json_object_set_new(json_object_get(json, names[i]), "chain",
                                json_sprintf("%016" PRIx64, identities[i].chain));
            json_object_set_new(json_object_get(json, names[i]), "inode",
                                json_integer((json_int_t)identities[i].inode));
            json_object_set_new(json_object_get(json, names[i]), "written",
                                json_integer(identities[i].written));
        }
    }
    char *text = json ? json_dumps(json, JSON_INDENT(1) | JSON_SORT_KEYS) : NULL;
    const enum ovnha_result result =
        text    ? ovnha_state_write(OVNHA_STATE_FILE_NOTES, path, text, err)
        : !json ? ovnha_fail(err, OVNHA_ERR_PROTOCOL, "cannot parse %s", path)
                : ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");

    free(text);
    json_decref(json);
    return result;
}

enum ovnha_result ovnha_file_notes_write(const char *path, const char *const *names,
                                         const struct ovnha_file_note *notes,
                                         const struct ovnha_file_identity *identities,
                                         size_t n, struct ovnha_err *err)
{
    const int lock = lock_directory(path);

    if (lock < 0) {
        return ovnha_fail_errno(err, errno, "cannot write %s", path);
    }
    const enum ovnha_result result =
        store(path, load(path), names, notes, identities, n, err);

    close(lock);
    return result;
}

enum ovnha_result ovnha_file_notes_repair(const char *path, const char *const *names,
                                          const struct ovnha_file_note *notes,
                                          const struct ovnha_file_identity *identities,
                                          size_t n, struct ovnha_err *err)
{
    const int lock = lock_directory(path);
    struct ovnha_file_note stored[OVNHA_DB_MAX];

    if (lock < 0) {
        return ovnha_fail_errno(err, errno, "cannot write %s", path);
    }
    const enum ovnha_result result =
        ovnha_file_notes_read(path, names, stored, NULL, n, NULL) == OVNHA_OK
            ? OVNHA_OK
            : store(path, json_object(), names, notes, identities, n, err);

    close(lock);
    return result;
}

enum ovnha_result ovnha_file_notes_forget(const char *path, struct ovnha_err *err)
{
    const int lock = lock_directory(path);
    const bool ok =
        lock >= 0 && (unlink(path) == 0 || errno == ENOENT) && fsync(lock) == 0;
    const int errnum = errno;

    if (lock >= 0) {
        close(lock);
    }
    return ok ? OVNHA_OK : ovnha_fail_errno(err, errnum, "cannot remove %s", path);
}
