/* SPDX-License-Identifier: Apache-2.0 */
/* Where this resource keeps its databases: distributions differ. */
#include "database_directory.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/marks.h>
#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/state/writer.h"
#include "container.h"
#include "log.h"
#include "libovnha/copies/content.h"

#define QUERY_PERCENT 15
#define OUTPUT_MAX    ((size_t)64 * 1024)

/* A larger file has had rows, and loading it would take a time that grows with it. */
#define UNUSED_BYTES_MAX ((off_t)4 * 1024 * 1024)

static const char *const usual[] = {"/var/lib/ovn", "/etc/ovn"};

/*
 * The note: a symbolic link, which a person can follow.
 */

static void read_note(const struct ovnha_context *context,
                      char directory[OVNHA_PATH_SIZE])
{
    char path[OVNHA_PATH_SIZE];

    ovnha_state_path(context->paths.durable_dir, OVNHA_STATE_DATABASES, NULL, path);
    const ssize_t n = readlink(path, directory, OVNHA_PATH_SIZE - 1);

    directory[n > 0 ? n : 0] = '\0';
}

void ovnha_database_directory_note(const struct ovnha_context *context)
{
    char noted[OVNHA_PATH_SIZE], path[OVNHA_PATH_SIZE];

    read_note(context, noted);
    if (strcmp(noted, context->database_dir) == 0) {
        return;
    }
    ovnha_state_path(context->paths.durable_dir, OVNHA_STATE_DATABASES, NULL, path);
    if (ovnha_state_write(OVNHA_STATE_DATABASES, path, context->database_dir, NULL) !=
        OVNHA_OK) {
        ovnha_log(LOG_WARNING, "cannot store the location of the databases in %s: %s",
                  path, strerror(errno));
    }
}

/*
 * What is in a directory.
 */

static void name_database(const struct ovnha_context *context, size_t i,
                          const char *directory, char path[PATH_MAX])
{
    snprintf(path, PATH_MAX, "%s/%s.db", directory,
             context->params.settings.db[i].database->basename);
}

static bool has_databases(const struct ovnha_context *context, const char *directory)
{
    char path[PATH_MAX];

    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        name_database(context, i, directory, path);
        if (access(path, F_OK) == 0) {
            return true;
        }
    }
    return false;
}

static bool is_served(const struct ovnha_context *context, const char *directory)
{
    char path[PATH_MAX];

    if (context->params.settings.n_dbs == 0) {
        return false;
    }
    name_database(context, 0, directory, path);
    return ovnha_daemon_has_database(path);
}

/* What cannot be read may well have some. */
static bool file_has_rows(const char *path, const struct ovnha_database *database,
                          ovnha_msec deadline)
{
    json_t *operations = ovnha_content_query_any(database, path);
    struct stat status;

    if (!operations) { /* nothing in it is not somewhere else, too */
        return false;
    }
    if (stat(path, &status) == 0 && status.st_size > UNUSED_BYTES_MAX) {
        json_decref(operations);
        return true;
    }
    json_array_insert_new(operations, 0, json_string(database->schema));
    char *query = json_dumps(operations, JSON_COMPACT), *output = NULL;
    const char *const argv[] = {"ovsdb-tool", "query", path, query, NULL};
    const struct ovnha_spawn spawn = {.argv = argv};
    char content[OVNHA_CONTENT_SIZE];
    bool populated = true;

    if (query &&
        ovnha_spawn_capture(&spawn, &output, OUTPUT_MAX, deadline, NULL) == OVNHA_OK) {
        json_t *results = json_loads(output, 0, NULL);

        if (ovnha_content_read(results, content, &populated, NULL) != OVNHA_OK) {
            populated = true;
        }
        json_decref(results);
    }
    free(output);
    free(query);
    json_decref(operations);
    return populated;
}

/* Each file has a part of the operation's time, since there are several to ask. */
static bool has_rows(const struct ovnha_context *context, const char *directory)
{
    char path[PATH_MAX];

    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        name_database(context, i, directory, path);
        if (access(path, F_OK) == 0 &&
            file_has_rows(
                path, context->params.settings.db[i].database,
                ovnha_deadline_part(context->deadline, ovnha_now(), QUERY_PERCENT))) {
            return true;
        }
    }
    return false;
}

/*
 * The choice.
 */

/* Which directory in `usual` is used.  UNDECIDED: both have rows, so a start is
 * refused. */
enum choice { FIRST, SECOND, UNDECIDED };

/* As in TripleO's containers, which have the second of the host, and not the first. */
static bool only_second_lasts(void)
{
    return ovnha_container_holds(usual[0]) && !ovnha_container_holds(usual[1]);
}

static enum choice choose(const struct ovnha_context *context)
{
    if (only_second_lasts() && !is_served(context, usual[0]) &&
        !has_rows(context, usual[0])) {
        return SECOND;
    }
    if (!has_databases(context, usual[1]) || is_served(context, usual[0])) {
        return FIRST;
    }
    if (!has_databases(context, usual[0]) || is_served(context, usual[1])) {
        return SECOND;
    }
    if (!has_rows(context, usual[1])) {
        return FIRST;
    }
    return has_rows(context, usual[0]) ? UNDECIDED : SECOND;
}

/* 0.1.0 noted no directory, and the files of the first one only. */
static bool was_served_by_0_1(const struct ovnha_context *context)
{
    return access(context->paths.files, F_OK) == 0 && !is_served(context, usual[1]);
}

/* The second directory may only lack its volume.  The first one is the default anyway. */
static bool may_be_unmounted(const struct ovnha_context *context, const char *directory)
{
    return strcmp(directory, usual[1]) == 0 && !has_databases(context, usual[0]);
}

/* What needs no choice: a person's word, or this node's own. */
static bool is_told(const struct ovnha_context *context, char directory[OVNHA_PATH_SIZE])
{
    const char *given = ovnha_env_parameter("ovn_dbdir", NULL);

    if (given && *given) {
        ovnha_text_copy(directory, OVNHA_PATH_SIZE, context->params.ovn_dbdir);
        return true;
    }
    read_note(context, directory);
    if (!*directory && was_served_by_0_1(context)) {
        ovnha_text_copy(directory, OVNHA_PATH_SIZE, usual[0]);
    }
    return *directory &&
           (has_databases(context, directory) || may_be_unmounted(context, directory));
}

bool ovnha_database_directory_is_abandoned(const struct ovnha_context *context,
                                           char last[OVNHA_PATH_SIZE])
{
    read_note(context, last);
    return *last && has_databases(context, last) &&
           !has_databases(context, context->database_dir);
}

void ovnha_database_directory_find(struct ovnha_context *context)
{
    if (!is_told(context, context->database_dir)) {
        ovnha_text_copy(context->database_dir, sizeof context->database_dir,
                        usual[choose(context) == SECOND]);
    }
}

/* All copies would be lost when all containers are made anew.  Whoever has run it that
 * way keeps what there is: it is served, and replicas load it. */
static enum ovnha_result check_container(const struct ovnha_context *context,
                                         struct ovnha_err *err)
{
    const bool begins = context->invocation->notify.promoted.n == 0 &&
                        !has_databases(context, context->database_dir);

    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        const char *file = context->paths.file[i];

        if (ovnha_container_holds(file) && begins) {
            return ovnha_fail(
                err, OVNHA_ERR_REFUSED,
                "%s would be lost with the container: mount a host directory at %s", file,
                context->database_dir);
        }
        if (ovnha_container_holds(file)) {
            ovnha_log(LOG_WARNING, "%s is inside the container and will be lost with it",
                      file);
        }
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_database_directory_check(const struct ovnha_context *context,
                                                 struct ovnha_err *err)
{
    char directory[OVNHA_PATH_SIZE];

    if (check_container(context, err) != OVNHA_OK) {
        return OVNHA_ERR_REFUSED;
    }
    if (is_told(context, directory) || choose(context) != UNDECIDED) {
        return OVNHA_OK;
    }
    return ovnha_fail(
        err, OVNHA_ERR_REFUSED,
        "both %s and %s contain databases with data: set ovn_dbdir to the directory to "
        "use, or move the databases out of the other one",
        usual[0], usual[1]);
}
