/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha salvage DIR|FILE: recovers rows from a backup, and keeps the later changes. */
#include "salvage_backup.h"

#include <errno.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/saved_copy.h>
#include <ovnha/text.h>

#include "backup_source.h"
#include "cli/base/progress.h"
#include "libovnha/base/json_member.h"
#include "restore_file.h"
#include "salvage_show.h"
#include "saved.h"

static int fail(const struct ovnha_err *err)
{
    ovnha_activity_hide();
    fprintf(stderr, "ovnha: %s\n", err->text);
    return EXIT_CRITICAL;
}

static enum ovnha_result find_place(const struct ovnha_cli_site *site, const char *file,
                                    struct ovnha_aside_place *place,
                                    struct ovnha_err *err)
{
    json_auto_t *schema = NULL;
    enum ovnha_result result = ovnha_saved_copy_schema(file, &schema, err);
    const char *name = ovnha_json_string_or_empty(schema, "name");
    const struct ovnha_cli_server *server = ovnha_cli_site_server(site, name);

    if (server) {
        ovnha_cli_site_place(site, server, place);
    } else if (result == OVNHA_OK) {
        result =
            ovnha_fail(err, OVNHA_ERR_INVALID,
                       "%s contains the database %s, which resource %s does not manage",
                       file, name, site->view.resource);
    }
    return result;
}

static int salvage_file(const struct ovnha_cli *cli, const struct ovnha_cli_site *site,
                        const char *file)
{
    struct ovnha_aside_store store = {.n_places = 1};
    struct ovnha_aside_entry entry = {.copied = true, .mark.kind = OVNHA_ASIDE_ACTIVE};
    struct ovnha_err err;

    if (!ovnha_text_copy(entry.path, sizeof entry.path, file)) {
        fprintf(stderr, "ovnha: the path is too long: %s; use a relative one\n", file);
        return EXIT_CRITICAL;
    }
    if (ovnha_cli_restore_file_check(file, &err) != OVNHA_OK ||
        find_place(site, file, &store.place[0], &err) != OVNHA_OK) {
        return fail(&err);
    }
    (void)ovnha_text_copy_utf8(entry.name, sizeof entry.name, file);
    entry.name[strcspn(entry.name, "\n")] = '\0'; /* it goes into a script's comment */
    ovnha_text_copy(entry.mark.db, sizeof entry.mark.db, store.place[0].db);
    return ovnha_cli_salvage_show(cli, site->view.resource, &store, &entry, true);
}

/* Daemons rebuild the Southbound databases, so their files count only if they are named.
 */
static int salvage_directory(const struct ovnha_cli *cli,
                             const struct ovnha_cli_site *site, const char *directory)
{
    char file[OVNHA_CLI_PATH_SIZE + NAME_MAX + 2];
    json_t *manifest, *entry;
    struct ovnha_err err;
    int code = EXIT_OK;
    size_t i, n = 0;

    if (ovnha_cli_saved_read(directory, &manifest, &err) != OVNHA_OK) {
        return fail(&err);
    }
    json_array_foreach(json_object_get(manifest, "databases"), i, entry)
    {
        const struct ovnha_database *database =
            ovnha_database_find(ovnha_json_string_or_empty(entry, "name"));

        if (database && !database->client_tables[0] && code <= EXIT_WARNING) {
            snprintf(file, sizeof file, "%s/%s", directory,
                     ovnha_json_string_or_empty(entry, "file"));
            const int own = salvage_file(cli, site, file);

            code = own > code ? own : code;
            n++;
        }
    }
    json_decref(manifest);
    if (n == 0) {
        (void)ovnha_fail(&err, OVNHA_ERR_INVALID,
                         "%s has no Northbound database: name one of its files",
                         directory);
        return fail(&err);
    }
    return code;
}

/* Deletes the report, which causes the warning, and keeps the file.  `path` is the report
 * itself if the file could not be kept. */
static int review_quarantined(const char *path)
{
    char report[PATH_MAX + 8];
    struct ovnha_err err;

    if (fnmatch("*/quarantine/ovn*_db.*", path, 0) != 0 ||
        fnmatch("*/quarantine/*/*", path, 0) == 0 || access(path, F_OK) != 0) {
        fprintf(stderr,
                "ovnha: --done requires a name that 'ovnha salvage' lists, or the path "
                "of a quarantined file on this node, not %s\n",
                path);
        return EXIT_UNKNOWN;
    }
    snprintf(report, sizeof report, fnmatch("*.json", path, 0) ? "%s.json" : "%s", path);
    if (unlink(report) != 0 && errno != ENOENT) {
        (void)ovnha_fail_errno(&err, errno, "cannot remove %s", report);
        return fail(&err);
    }
    return EXIT_OK;
}

int ovnha_cli_salvage_backup(const struct ovnha_cli *cli, const char *path)
{
    struct ovnha_backup_source source;
    struct ovnha_err err;

    if (cli->done) {
        return review_quarantined(path);
    }
    if (ovnha_backup_source_find(path, "salvage", &source, &err) != OVNHA_OK) {
        return fail(&err);
    }
    struct ovnha_cli_site *site = calloc(1, sizeof *site);
    const int code = !site || !ovnha_cli_look(cli, site) ? EXIT_UNKNOWN
                     : source.is_directory ? salvage_directory(cli, site, source.path)
                                           : salvage_file(cli, site, source.path);

    free(site);
    return code;
}
