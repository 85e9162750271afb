/* SPDX-License-Identifier: Apache-2.0 */
/* What lies in a database's place, before a server is started on it. */
#include "database_check.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <jansson.h>

#include <ovnha/saved_copy.h>

#include "agent/base/log.h"
#include "libovnha/ovsdb/db_log.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/shell_word.h"

/* The last that a server writes when it leaves the cluster, which goes on without it. */
static bool has_left_cluster(const char *path)
{
    static const char note[] = "\"note\":\"left\"}\n";
    char end[sizeof note] = "";
    FILE *file = fopen(path, "re");

    if (file) {
        if (fseek(file, -(long)(sizeof note - 1), SEEK_END) == 0) {
            (void)!fread(end, 1, sizeof note - 1, file);
        }
        fclose(file);
    }
    return strcmp(end, note) == 0;
}

enum ovnha_result ovnha_stored_database_prepare(const char *path,
                                                const struct ovnha_database *database,
                                                struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;
    struct stat found;
    json_t *schema;

    if (access(path, F_OK) != 0) {
        return OVNHA_OK;
    }
    if (lstat(path, &found) == 0 && S_ISREG(found.st_mode) && found.st_size == 0) {
        ovnha_log(LOG_NOTICE, "%s is empty: creating a new database", path);
        return unlink(path) == 0 ? OVNHA_OK
                                 : ovnha_fail_errno(err, errno, "cannot remove %s", path);
    }
    if (ovnha_db_log_is_clustered(path)) {
        const char *word = OVNHA_SHELL(path);

        /* Pacemaker shows 128 characters: the command comes first. */
        return has_left_cluster(path)
                   ? ovnha_fail(err, OVNHA_ERR_REFUSED,
                                "%s is from a server that left its Raft cluster, and "
                                "may be outdated: see 'ovnha reinit'",
                                path)
                   : ovnha_fail(
                         err, OVNHA_ERR_REFUSED,
                         "%s is a Raft database; convert it: (umask 027; ovsdb-tool "
                         "cluster-to-standalone %s.new %s) && mv %s %s.raft && "
                         "mv %s.new %s",
                         path, word, word, word, word, word, word);
    }
    (void)!ovnha_saved_copy_schema(path, &schema, NULL);
    const char *name = ovnha_json_string(schema, "name");

    if (!name) {
        result = ovnha_fail(err, OVNHA_ERR_REFUSED,
                            "%s is not a readable database: rebuild this node with "
                            "'ovnha reinit', or replace the file with a backup",
                            path);
    } else if (strcmp(name, database->schema) != 0) {
        result =
            ovnha_fail(err, OVNHA_ERR_REFUSED,
                       "%s contains the database %s instead of %s: see 'ovnha reinit'",
                       path, name, database->schema);
    }
    json_decref(schema);
    return result;
}
