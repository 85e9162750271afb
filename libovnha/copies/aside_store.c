/* SPDX-License-Identifier: Apache-2.0 */
/* What is set aside on this node, on disk: marks, and the copies that come of them. */
#include <ovnha/aside_store.h>

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <jansson.h>

#include <ovnha/text.h>

#include "kept_copy.h"
#include "preserved_list.h"
#include "salvage_plan.h"
#include "libovnha/base/close.h"
#include "libovnha/base/file_access.h"
#include "libovnha/base/atomic_file.h"
#include "libovnha/base/owned_file.h"
#include "libovnha/ovsdb/db_log.h"

#define PLACES_FILE "places.json"

/*
 * Files and directories, on disk when a function returns.
 */

/* With those above it.  Only root may look into it. */
static enum ovnha_result make_directory(const char *path, struct ovnha_err *err)
{
    return ovnha_make_parents(path) == 0 && (mkdir(path, 0700) == 0 || errno == EEXIST)
               ? OVNHA_OK
               : ovnha_fail_errno(err, errno, "cannot create directory %s", path);
}

static bool dump_json(int fd, const void *json)
{
    return json_dumpfd(json, fd, JSON_INDENT(1)) == 0;
}

/* The file `name` in the store's directory; the reference `json` is taken over.  Others
 * may be writing the same: marks of several databases are made at once. */
static enum ovnha_result write_json(const struct ovnha_aside_store *store,
                                    const char *name, json_t *json, struct ovnha_err *err)
{
    char path[PATH_MAX], fresh[PATH_MAX + 32];
    enum ovnha_result result = make_directory(store->directory, err);

    if (result == OVNHA_OK) {
        snprintf(path, sizeof path, "%s/%s", store->directory, name);
        snprintf(fresh, sizeof fresh, "%s.%d.new", path, (int)getpid());
        const struct ovnha_atomic_file file = {
            .path = path, .temporary = fresh, .durability = OVNHA_SYNC_ALL};
        const int errnum = ovnha_atomic_file_replace(&file, dump_json, json);

        if (errnum != 0) {
            result = ovnha_fail_errno(err, errnum, "cannot write %s", path);
        }
    }
    json_decref(json);
    return result;
}

/*
 * What is kept of each database: where it is, and whether its copy is in doubt.
 */

enum ovnha_result ovnha_aside_store_save(const struct ovnha_aside_store *store,
                                         struct ovnha_err *err)
{
    char path[PATH_MAX];
    json_t *places = json_array(), *there;

    for (size_t i = 0; i < store->n_places; i++) {
        const struct ovnha_aside_place *place = &store->place[i];

        json_array_append_new(
            places, json_pack("{s:s,s:s,s:s,s:s}", "db", place->db, "file", place->file,
                              "socket", place->socket, "control", place->control));
    }
    snprintf(path, sizeof path, "%s/%s", store->directory, PLACES_FILE);
    there = json_load_file(path, 0, NULL);
    const bool same = json_equal(there, places);

    json_decref(there);
    if (same) {
        json_decref(places);
        return OVNHA_OK;
    }
    return write_json(store, PLACES_FILE, places, err);
}

enum ovnha_result ovnha_aside_store_load(const char *directory,
                                         struct ovnha_aside_store *store,
                                         struct ovnha_err *err)
{
    char path[PATH_MAX];
    json_t *places, *one;
    size_t i;

    memset(store, 0, sizeof *store);
    ovnha_text_copy(store->directory, sizeof store->directory, directory);
    snprintf(path, sizeof path, "%s/%s", directory, PLACES_FILE);
    places = json_load_file(path, 0, NULL);
    if (!places && access(path, F_OK) == 0) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL, "%s is not valid JSON", path);
    }
    json_array_foreach(places, i, one)
    {
        struct ovnha_aside_place *place = &store->place[store->n_places];
        const char *db, *file, *socket, *control;

        if (store->n_places < OVNHA_DB_MAX &&
            json_unpack(one, "{s:s,s:s,s:s,s:s}", "db", &db, "file", &file, "socket",
                        &socket, "control", &control) == 0) {
            ovnha_text_copy(place->db, sizeof place->db, db);
            ovnha_text_copy(place->file, sizeof place->file, file);
            ovnha_text_copy(place->socket, sizeof place->socket, socket);
            ovnha_text_copy(place->control, sizeof place->control, control);
            store->n_places++;
        }
    }
    json_decref(places);
    return OVNHA_OK;
}

static void doubt_path(const struct ovnha_aside_store *store, const char *db,
                       char path[PATH_MAX])
{
    snprintf(path, PATH_MAX, "%s/%s.doubted", store->directory, db);
}

enum ovnha_result ovnha_aside_doubt(const struct ovnha_aside_store *store, const char *db,
                                    struct ovnha_err *err)
{
    char path[PATH_MAX];

    doubt_path(store, db, path);
    if (access(path, F_OK) == 0) {
        return OVNHA_OK;
    }
    const enum ovnha_result result = make_directory(store->directory, err);

    if (result != OVNHA_OK) {
        return result;
    }
    const int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

    return fd >= 0 && close(fd) == 0 && ovnha_sync_directory(store->directory) == 0
               ? OVNHA_OK
               : ovnha_fail_errno(err, errno, "cannot write %s", path);
}

bool ovnha_aside_is_doubted(const struct ovnha_aside_store *store, const char *db)
{
    char path[PATH_MAX];

    doubt_path(store, db, path);
    return access(path, F_OK) == 0 || errno != ENOENT;
}

enum ovnha_result ovnha_aside_trust(const struct ovnha_aside_store *store, const char *db,
                                    struct ovnha_err *err)
{
    char path[PATH_MAX];

    doubt_path(store, db, path);
    /* On a frozen file system, unlink() blocks even if there is no such file. */
    return (access(path, F_OK) == 0 && unlink(path) == 0) || errno == ENOENT
               ? OVNHA_OK
               : ovnha_fail_errno(err, errno, "cannot remove %s", path);
}

/*
 * The marks and copies that there are, each with its note.
 */

size_t ovnha_aside_unsalvaged(const char *directory)
{
    struct ovnha_preserved_list list = {0};
    struct ovnha_aside_store store;
    size_t n = 0;

    if (ovnha_aside_store_load(directory, &store, NULL) == OVNHA_OK &&
        ovnha_preserved_read(&store, &list, NULL) == OVNHA_OK) {
        for (size_t i = 0; i < list.n; i++) {
            n += list.entry[i].copied && !list.entry[i].salvaged;
        }
    }
    free(list.entry);
    return n;
}

enum ovnha_result ovnha_aside_note(const struct ovnha_aside_store *store,
                                   const struct ovnha_aside_entry *entry,
                                   struct ovnha_err *err)
{
    char file[OVNHA_ASIDE_NAME_SIZE + 8], mark[OVNHA_ASIDE_NAME_SIZE];

    snprintf(file, sizeof file, "%s.json", entry->name);
    ovnha_aside_mark_format(&entry->mark, mark);
    return write_json(store, file,
                      json_pack("{s:s,s:I,s:b}", "mark", mark, "rows",
                                (json_int_t)entry->rows, "salvaged", entry->salvaged),
                      err);
}

enum ovnha_result ovnha_aside_drop(const struct ovnha_aside_store *store,
                                   const struct ovnha_aside_entry *entry,
                                   struct ovnha_err *err)
{
    char note[PATH_MAX];

    if (unlink(entry->path) != 0 && errno != ENOENT) {
        return ovnha_fail_errno(err, errno, "cannot remove %s", entry->path);
    }
    snprintf(note, sizeof note, "%s/%s.json", store->directory, entry->name);
    unlink(note);
    snprintf(note, sizeof note, "%s/%s" OVNHA_ASIDE_LOST, store->directory, entry->name);
    unlink(note);
    snprintf(note, sizeof note, "%s/%s" OVNHA_SALVAGE_APPLIED, store->directory,
             entry->name);
    unlink(note);
    return OVNHA_OK;
}

/*
 * Marking a file as it is now.
 */

/* A name of its own, also within one second. */
static void stamp(const struct ovnha_preserved_list *list, struct ovnha_aside_mark *mark)
{
    struct tm utc;
    bool taken = true;

    for (time_t now = time(NULL); taken; now++) {
        strftime(mark->time, sizeof mark->time, "%Y%m%dT%H%M%SZ", gmtime_r(&now, &utc));
        taken = false;
        for (size_t i = 0; i < list->n; i++) {
            taken = taken || (strcmp(list->entry[i].mark.db, mark->db) == 0 &&
                              strcmp(list->entry[i].mark.time, mark->time) == 0);
        }
    }
}

/* A server that is told again, because nobody answered there, holds what it held. */
static bool is_marked(const struct ovnha_preserved_list *list,
                      const struct ovnha_aside_place *place)
{
    struct stat file;
    bool marked = false;

    for (size_t i = 0; i < list->n && !marked; i++) {
        const struct ovnha_aside_entry *entry = &list->entry[i];

        marked = !entry->copied && strcmp(entry->mark.db, place->db) == 0 &&
                 ovnha_is_same_file(entry->path, place->file) &&
                 stat(entry->path, &file) == 0 && (uint64_t)file.st_size == entry->mark.size;
    }
    return marked;
}

/* The size of what a fresh link names, once it is on disk. */
static bool measure(const char *path, uint64_t *size)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    struct stat found;
    const bool ok = fd >= 0 && fstat(fd, &found) == 0 && fdatasync(fd) == 0;

    *size = ok ? (uint64_t)found.st_size : 0;
    ovnha_close(fd);
    return ok;
}

/* The size is part of the name, so the link is made under another one first: one that is
 * found there is of somebody who has not overwritten anything yet. */
static enum ovnha_result link_file(const struct ovnha_preserved_list *list, const char *file,
                                   struct ovnha_aside_mark *mark, struct ovnha_err *err)
{
    char directory[OVNHA_ASIDE_DIR_SIZE], name[OVNHA_ASIDE_NAME_SIZE];
    char path[PATH_MAX], fresh[PATH_MAX];
    bool ok;

    ovnha_mark_directory(file, directory);
    snprintf(fresh, sizeof fresh, "%s/ovnha-aside.%s.new", directory, mark->db);
    unlink(fresh);
    ok = ovnha_owned_file_link(file, fresh) == 0 &&
         measure(fresh, &mark->size);
    if (ok) {
        stamp(list, mark);
        ovnha_aside_mark_format(mark, name);
        snprintf(path, sizeof path, "%s/%s", directory, name);
        ok = rename(fresh, path) == 0 && ovnha_sync_directory(directory) == 0;
    }
    return ok ? OVNHA_OK : ovnha_fail_errno(err, errno, "cannot preserve %s", file);
}

enum ovnha_result ovnha_aside_take(const struct ovnha_aside_store *store,
                                   const struct ovnha_aside_place *place,
                                   struct ovnha_aside_mark *mark, struct ovnha_err *err)
{
    struct ovnha_preserved_list list = {0};
    enum ovnha_result result = ovnha_aside_store_save(store, err);

    if (result == OVNHA_OK) {
        result = ovnha_preserved_read(store, &list, err);
    }
    if (result == OVNHA_OK && !is_marked(&list, place)) {
        result = link_file(&list, place->file, mark, err);
    }
    free(list.entry);
    return result;
}

/*
 * Copying what is marked, up to its last whole record.
 */

uint64_t ovnha_aside_whole_records(int fd, uint64_t size)
{
    struct ovnha_db_log log = {.fd = fd,
                               .size = size < INT64_MAX ? (off_t)size : INT64_MAX};
    struct ovnha_db_record record;
    off_t end = 0;

    while (ovnha_db_log_read_header(&log, end, &record) == OVNHA_DB_LOG_OK) {
        end = record.end;
    }
    return (uint64_t)end;
}

/* Returns 0 or an errno value. */
static int copy_records(const struct ovnha_aside_entry *entry,
                        const struct ovnha_atomic_file *target)
{
    struct ovnha_kept_source source = {.fd = open(entry->path, O_RDONLY | O_CLOEXEC)};

    if (source.fd < 0) {
        return errno;
    }
    source.size = (off_t)ovnha_aside_whole_records(source.fd, entry->mark.size);
    const int errnum = ovnha_kept_copy(&source, target);

    close(source.fd);
    return errnum;
}

enum ovnha_result ovnha_aside_copy(const struct ovnha_aside_store *store,
                                   struct ovnha_aside_entry *entry, struct ovnha_err *err)
{
    char path[OVNHA_ASIDE_PATH_SIZE], fresh[PATH_MAX], directory[OVNHA_ASIDE_DIR_SIZE];
    enum ovnha_result result = ovnha_aside_note(store, entry, err);

    if (result != OVNHA_OK) {
        return result;
    }
    snprintf(path, sizeof path, "%s/%s.db", store->directory, entry->name);
    snprintf(fresh, sizeof fresh, "%s/%s.new", store->directory, entry->name);
    const struct ovnha_atomic_file file = {
        .path = path, .temporary = fresh, .durability = OVNHA_SYNC_ALL};
    const int errnum = copy_records(entry, &file);

    if (errnum != 0) {
        return ovnha_fail_errno(err, errnum, "cannot copy %s to %s", entry->path, path);
    }
    ovnha_mark_directory(entry->path, directory);
    if (unlink(entry->path) != 0 || ovnha_sync_directory(directory) != 0) {
        return ovnha_fail_errno(err, errno, "cannot remove %s", entry->path);
    }
    ovnha_text_copy(entry->path, sizeof entry->path, path);
    entry->copied = true;
    return OVNHA_OK;
}
