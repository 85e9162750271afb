/* SPDX-License-Identifier: Apache-2.0 */
/* Deletes old backups. */
#include "expiry.h"

#include <errno.h>
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <glib.h>

#include "cli/base/progress.h"
#include "libovnha/base/json_member.h"
#include "saved.h"

/* A host that was off for weeks, or a clock that has jumped, makes every backup old. */
static constexpr size_t MIN_BACKUPS = 7;

/* The copies from before a restore or an undo have a prefix. */
static constexpr char ROUTINE_NAME[] =
    "+([0-9])T+([0-9])Z-generation-+([0-9])?(-+([0-9]))";

struct retention {
    time_t now, limit;

    /* What the backups that are newer than the present one preserve. */
    size_t n_backups;
    json_t *contents; /* {"HISTORY DATABASE VERSION": true} */
};

/* A link may lead into a backup that expires. */
static bool has_only_files(const char *backup, size_t n_expected)
{
    g_autoptr(GDir) directory = g_dir_open(backup, 0, nullptr);
    size_t n = 0;

    for (const char *name; directory && (name = g_dir_read_name(directory)); n++) {
        g_autofree char *path = g_build_filename(backup, name, nullptr);

        if (g_file_test(path, G_FILE_TEST_IS_SYMLINK)) {
            return false;
        }
    }
    return n == n_expected;
}

/* Returns NULL unless the directory has the intact files of its manifest and nothing
 * else. An administrator may have put anything there, and a damaged backup replaces no
 * other. */
static json_t *load_manifest(const char *backup)
{
    json_auto_t *manifest = nullptr;

    if (g_file_test(backup, G_FILE_TEST_IS_SYMLINK)) {
        return nullptr;
    }
    const enum ovnha_result result = ovnha_cli_saved_read(backup, &manifest, nullptr);

    ovnha_activity_hide();
    if (result != OVNHA_OK) {
        return nullptr;
    }
    const size_t n_databases = json_array_size(json_object_get(manifest, "databases"));

    return has_only_files(backup, n_databases + 1) ? json_incref(manifest) : nullptr;
}

/* A manifest from before 2.0.0 names no history, but a generation belongs to only one. */
static const char *history_of(const json_t *manifest)
{
    const char *history = ovnha_json_string_or_empty(manifest, "history");

    return history[0] ? history : ovnha_json_string_or_empty(manifest, "generation");
}

/* Returns true if no newer backup has one of these databases in that history and schema
 * version, as after `ovnha accept-loss` or an upgrade of OVN. */
static bool add_contents(struct retention *retention, const json_t *manifest)
{
    const json_t *databases = json_object_get(manifest, "databases");
    const size_t before = json_object_size(retention->contents);

    for (size_t i = 0; i < json_array_size(databases); i++) {
        const json_t *database = json_array_get(databases, i);
        g_autofree char *key =
            g_strdup_printf("%s %s %s", history_of(manifest),
                            ovnha_json_string_or_empty(database, "schema"),
                            ovnha_json_string_or_empty(database, "version"));

        json_object_set_new(retention->contents, key, json_true());
    }
    return json_object_size(retention->contents) > before;
}

/* Call it for the newest backup first. */
static bool has_expired(struct retention *retention, const json_t *manifest)
{
    const json_int_t taken = json_integer_value(json_object_get(manifest, "taken"));

    /* Its real age is unknown, so it neither expires nor stands in for a newer backup. */
    if (taken > retention->now) {
        return false;
    }
    const bool is_only_copy = add_contents(retention, manifest);

    retention->n_backups++;
    return taken < retention->limit && retention->n_backups > MIN_BACKUPS &&
           !is_only_copy;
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
    json_auto_t *contents = json_object();
    struct retention retention = {
        .now = time(nullptr), .limit = limit, .contents = contents};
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

        if (manifest && has_expired(&retention, manifest)) {
            result = delete_backup(backups->pdata[i], manifest, err);
        }
    }
    return result;
}
