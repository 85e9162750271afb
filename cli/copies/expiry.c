/* SPDX-License-Identifier: Apache-2.0 */
/* Deletes old backups. */
#include "expiry.h"

#include <errno.h>
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <glib.h>

#include "libovnha/base/json_member.h"
#include "saved.h"

/* A host that was off for weeks, or a clock that has jumped, makes every backup old. */
static constexpr size_t MIN_BACKUPS = 7;

/* The copies from before a restore or an undo have a prefix. */
static constexpr char ROUTINE_NAME[] =
    "+([0-9])T+([0-9])Z-generation-+([0-9])?(-+([0-9]))";

/* What the backups that are newer than the present one preserve. */
struct kept {
    size_t n;
    json_t *schemas; /* {"DATABASE VERSION": true} */
};

static bool has_file(const char *backup, const json_t *database)
{
    const char *name = ovnha_json_string_or_empty(database, "file");
    g_autofree char *path = g_build_filename(backup, name, nullptr);
    struct stat file;

    if (strchr(name, '/')) {
        return false;
    }
    if (lstat(path, &file) != 0) {
        return false;
    }
    return S_ISREG(file.st_mode) &&
           file.st_size == json_integer_value(json_object_get(database, "size"));
}

static size_t count_entries(const char *path)
{
    g_autoptr(GDir) directory = g_dir_open(path, 0, nullptr);
    size_t n = 0;

    while (directory && g_dir_read_name(directory)) {
        n++;
    }
    return n;
}

/* Returns NULL unless the directory has the files of its manifest and nothing else.  An
 * administrator may have put anything there, and a damaged backup replaces no other. */
static json_t *load_manifest(const char *backup)
{
    g_autofree char *path = g_build_filename(backup, OVNHA_CLI_MANIFEST, nullptr);
    json_auto_t *manifest = json_load_file(path, JSON_REJECT_DUPLICATES, nullptr);
    const json_t *databases = json_object_get(manifest, "databases");

    if (g_file_test(backup, G_FILE_TEST_IS_SYMLINK)) {
        return nullptr;
    }
    if (!json_is_integer(json_object_get(manifest, "taken"))) {
        return nullptr;
    }
    if (count_entries(backup) != json_array_size(databases) + 1) {
        return nullptr;
    }
    for (size_t i = 0; i < json_array_size(databases); i++) {
        if (!has_file(backup, json_array_get(databases, i))) {
            return nullptr;
        }
    }
    return json_incref(manifest);
}

/* Returns true if no newer backup has one of these schemas, as after an upgrade of OVN or
 * after a database was removed from the resource. */
static bool add_schemas(struct kept *kept, const json_t *databases)
{
    const size_t before = json_object_size(kept->schemas);

    for (size_t i = 0; i < json_array_size(databases); i++) {
        const json_t *database = json_array_get(databases, i);
        g_autofree char *key =
            g_strdup_printf("%s %s", ovnha_json_string_or_empty(database, "schema"),
                            ovnha_json_string_or_empty(database, "version"));

        json_object_set_new(kept->schemas, key, json_true());
    }
    return json_object_size(kept->schemas) > before;
}

/* Call it for the newest backup first. */
static bool has_expired(struct kept *kept, const json_t *manifest, time_t limit)
{
    const json_int_t taken = json_integer_value(json_object_get(manifest, "taken"));

    /* Its real age is unknown, so it neither expires nor stands in for a newer backup. */
    if (taken > time(nullptr)) {
        return false;
    }
    const bool is_only_copy = add_schemas(kept, json_object_get(manifest, "databases"));

    kept->n++;
    return taken < limit && kept->n > MIN_BACKUPS && !is_only_copy;
}

static enum ovnha_result delete_file(const char *backup, const char *name,
                                     struct ovnha_err *err)
{
    g_autofree char *path = g_build_filename(backup, name, nullptr);

    return unlink(path) == 0 ? OVNHA_OK
                             : ovnha_fail_errno(err, errno, "cannot delete %s", path);
}

static enum ovnha_result delete_backup(const char *backup, const json_t *manifest,
                                       struct ovnha_err *err)
{
    const json_t *databases = json_object_get(manifest, "databases");
    enum ovnha_result result = delete_file(backup, OVNHA_CLI_MANIFEST, err);

    for (size_t i = 0; i < json_array_size(databases) && result == OVNHA_OK; i++) {
        result = delete_file(
            backup, ovnha_json_string(json_array_get(databases, i), "file"), err);
    }
    if (result != OVNHA_OK) {
        return result;
    }
    if (rmdir(backup) != 0) {
        return ovnha_fail_errno(err, errno, "cannot delete %s", backup);
    }
    printf("Deleted the old backup %s\n", backup);
    return OVNHA_OK;
}

static int newest_first(const void *a, const void *b)
{
    return strverscmp(*(char *const *)b, *(char *const *)a);
}

enum ovnha_result ovnha_expire_backups(const char *directory, time_t limit,
                                       struct ovnha_err *err)
{
    g_autoptr(GError) error = nullptr;
    g_autoptr(GDir) entries = g_dir_open(directory, 0, &error);
    g_autoptr(GPtrArray) backups = g_ptr_array_new_with_free_func(g_free);
    json_auto_t *schemas = json_object();
    struct kept kept = {.schemas = schemas};
    enum ovnha_result result = OVNHA_OK;

    if (!entries) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "%s", error->message);
    }
    for (const char *name; (name = g_dir_read_name(entries));) {
        if (fnmatch(ROUTINE_NAME, name, FNM_EXTMATCH) == 0) {
            g_ptr_array_add(backups, g_build_filename(directory, name, nullptr));
        }
    }
    g_ptr_array_sort(backups, newest_first);
    for (size_t i = 0; i < backups->len && result == OVNHA_OK; i++) {
        json_auto_t *manifest = load_manifest(backups->pdata[i]);

        if (manifest && has_expired(&kept, manifest, limit)) {
            result = delete_backup(backups->pdata[i], manifest, err);
        }
    }
    return result;
}
