/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a diverged replica out of the in-sync set until it has been resynchronized. */
#include "private.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <qb/qblog.h>

#include "agent/host/database/ask.h"
#include "agent/resident/peers.h"
#include "agent/resident/storage.h"
#include "libovnha/base/shell_word.h"

#define FORMAT OVNHA_STATE_FORMAT(OVNHA_STATE_DIVERGED)

#define CHECK_LOG_MS 2000
#define PAUSE_MAX_MS 60000
#define QUIET_MS     120000 /* without a reload, after which there is no pause */

static json_t *finding_of(const struct resident *r, size_t i)
{
    return json_object_get(ovnha_divergence_to_json(r), db_name(r, i));
}

static void save(const struct resident *r)
{
    json_t *json = json_pack("{s:i,s:O?}", "format", FORMAT, "databases",
                             ovnha_divergence_to_json(r));
    struct ovnha_err err;

    if (ovnha_context_store(r->context, OVNHA_STATE_DIVERGED, json, JSON_COMPACT, &err) !=
        OVNHA_OK) {
        qb_log(LOG_ERR,
               "cannot save the fact that this replica's data differs from the active "
               "server's: %s",
               err.text);
    }
}

/* Without a session to compare with, the one that is found first counts as diverged. */
static json_t *unknown_findings(const struct resident *r)
{
    json_t *databases = json_object();

    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        json_object_set_new(databases, db_name(r, i),
                            json_pack("{s:[s],s:i,s:s}", "tables", "unknown", "pid",
                                      (int)r->instance->facts.server[i].pid, "stream",
                                      ""));
    }
    return databases;
}

void ovnha_divergence_load(struct resident *r)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_path(r->context, OVNHA_STATE_DIVERGED, path);
    if (access(path, F_OK) != 0) {
        return;
    }
    json_auto_t *json = json_load_file(path, 0, NULL);
    json_t *databases = json_object_get(json, "databases");

    if (json_is_object(databases)) {
        r->instance->divergence.databases = json_incref(databases);
    } else {
        qb_log(LOG_ERR,
               "%s is invalid: assuming that all databases have diverged from the active "
               "server",
               path);
        r->instance->divergence.databases = unknown_findings(r);
        save(r);
    }
}

void ovnha_divergence_free(struct resident *r)
{
    json_decref(r->instance->divergence.databases);
    r->instance->divergence = (struct ovnha_divergence){.databases = NULL};
}

/* Takes `tables`. */
static void add_finding(struct resident *r, size_t i, json_t *tables, bool logged)
{
    /* The last sample can be of the session before the one that was compared. */
    const struct resident_stream stream = ovnha_peers_find_own_stream(r, i);
    char why[OVNHA_REASON_SIZE];

    if (!ovnha_instance_has_diverged(r)) {
        r->instance->divergence.databases = json_object();
    }
    json_object_set_new(ovnha_divergence_to_json(r), db_name(r, i),
                        json_pack("{s:o,s:i,s:s,s:o*}", "tables", tables, "pid",
                                  (int)r->instance->facts.server[i].pid, "stream",
                                  stream.name, "logged", logged ? json_true() : NULL));
    save(r);
    r->instance->divergence.reloaded[i] = false;
    r->instance->divergence.compaction_requested[i] = false;
    ovnha_divergence_explain(r, why);
    qb_log(LOG_ERR, "this replica %s", why);
}

void ovnha_divergence_note(struct resident *r, const json_t *tables)
{
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        json_t *differing = json_object_get(tables, db_name(r, i));

        if (differing) {
            add_finding(r, i, json_incref(differing), false);
        }
    }
}

static bool is_logged(const struct resident *r, size_t i)
{
    return json_is_true(json_object_get(finding_of(r, i), "logged"));
}

/* Anyone can change the levels, so they are checked again before a switchover. */
static bool has_been_silent(struct resident *r, size_t i)
{
    struct resident_log_check *check = &r->instance->log_check[i];

    if (!r->instance->facts.server[i].answered ||
        (!ovnha_deadline_passed(check->due, ovnha_now()) &&
         strcmp(r->instance->marks[i].barrier, r->instance->barrier_seen) == 0)) {
        return false;
    }
    const enum ovnha_tristate was_on =
        ovnha_server_log_enable(r->context, i, "ovsdb_error", "%m");

    check->due = ovnha_deadline_after(ovnha_now(), CHECK_LOG_MS);
    check->has_failed = was_on == OVNHA_UNKNOWN;
    return was_on == OVNHA_NO;
}

/* No barrier counts until the next turn has seen the result. */
static void reopen_log(struct resident *r, size_t i)
{
    static const struct ovnha_unixctl_command reopen = {.method = "vlog/reopen"};

    (void)ovnha_ask_daemon(r->context->paths.control[i], &reopen, 1, NULL,
                           r->context->deadline, NULL);
    r->instance->log_check[i].has_failed = true;
}

/* Each reload costs the active server, so the pause before it grows if that recurs. */
static void delay_reload(struct resident_log_check *check)
{
    const ovnha_msec longer = 2 * check->pause_ms + 1000;

    check->pause_ms = !check->reload_at || ovnha_deadline_passed(
                                               check->reload_at + QUIET_MS, ovnha_now())
                          ? 0
                      : longer < PAUSE_MAX_MS ? longer
                                              : PAUSE_MAX_MS;
    check->reload_at = ovnha_deadline_after(ovnha_now(), check->pause_ms);
}

void ovnha_divergence_read_logs(struct resident *r)
{
    const struct ovnha_facts *facts = &r->instance->facts;
    char table[OVNHA_LOGGED_TABLE_SIZE];

    for (size_t i = 0; i < facts->settings.n_dbs && !r->instance->waits_for_disk; i++) {
        const bool is_replica = !ovnha_resident_is_serving(r);
        struct ovnha_server_log *log = &r->instance->log[i];
        const bool was_off = is_replica && has_been_silent(r, i);
        const bool was_missing = log->is_missing && log->server == facts->server[i].pid;
        const bool has_violation =
            ovnha_server_log_read(r->context, i, facts->server[i].pid, log, table);
        const bool was_silent = (was_off || (was_missing && !log->is_missing)) &&
                                facts->server[i].sync.link == OVNHA_LINK_REPLICATING;

        if (log->is_missing && !was_missing && facts->server[i].answered) {
            reopen_log(r, i);
        }
        r->instance->log_check[i].has_failed &= is_replica;
        if (is_replica && (has_violation || was_silent)) {
            ovnha_resident_withdraw(r, has_violation ? OVNHA_WITHDRAWN_VIOLATION
                                                     : OVNHA_WITHDRAWN_LOG_GAP);
            if (!is_logged(r, i) || r->instance->divergence.reloaded[i]) {
                delay_reload(&r->instance->log_check[i]);
            }
            add_finding(r, i, json_pack("[s]", has_violation ? table : "unknown"), true);
        }
    }
}

bool ovnha_divergence_needs_reload(const struct resident *r, size_t i)
{
    return is_logged(r, i) && !r->instance->divergence.reloaded[i] &&
           !ovnha_instance_attachment(r)[0] &&
           ovnha_deadline_passed(r->instance->log_check[i].reload_at, ovnha_now());
}

void ovnha_divergence_session_ended(struct resident *r, size_t i)
{
    if (ovnha_divergence_needs_reload(r, i)) {
        r->instance->divergence.reloaded[i] = true;
    }
}

void ovnha_divergence_note_preserved(struct resident *r, const json_t *preserved)
{
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        json_t *path = json_object_get(preserved, db_name(r, i));

        if (json_is_string(path) && finding_of(r, i)) {
            json_object_set(finding_of(r, i), "preserved", path);
            qb_log(LOG_NOTICE, "%s: the diverged database is preserved as %s",
                   db_name(r, i), json_string_value(path));
            save(r);
        }
    }
}

static bool has_new_session(const struct resident *r, size_t i)
{
    const char *now = ovnha_peers_own_stream(r, i)->name, *then = "";
    const pid_t pid_now = r->instance->facts.server[i].pid;
    int pid_then = 0;

    (void)json_unpack(finding_of(r, i), "{s?i,s?s}", "pid", &pid_then, "stream", &then);
    if (pid_now > 0 && pid_now != pid_then) {
        return true;
    }
    if (!now[0] || !then[0] || strcmp(now, then) == 0) {
        return false;
    }

    /* The sample can be older than the finding. */
    const struct resident_stream stream = ovnha_peers_find_own_stream(r, i);

    return stream.name[0] && strcmp(stream.name, then) != 0;
}

/* A reload appends the differences from the server's memory.  If that memory was wrong,
 * they do not fit the file's rows, and the file could not be loaded again.  Returns true
 * once the files are compacted. */
static bool rewrite_files(struct resident *r)
{
    struct ovnha_divergence *d = &r->instance->divergence;

    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        if (ovnha_storage_awaits_compaction(r, i)) {
            return false;
        }
        if (finding_of(r, i) && d->reloaded[i] && !d->compaction_requested[i]) {
            d->compaction_requested[i] = true;
            ovnha_storage_request_compaction(r, i);
            return false;
        }
    }
    return true;
}

void ovnha_divergence_update(struct resident *r, bool is_loaded)
{
    char path[OVNHA_PATH_SIZE];

    if (!ovnha_instance_has_diverged(r)) {
        return;
    }
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        r->instance->divergence.reloaded[i] =
            r->instance->divergence.reloaded[i] || has_new_session(r, i);
    }
    const bool has_reloaded = is_loaded && !ovnha_divergence_excludes(r);

    if (!(has_reloaded || ovnha_resident_is_serving(r)) || !rewrite_files(r)) {
        return;
    }
    ovnha_context_path(r->context, OVNHA_STATE_DIVERGED, path);
    if (unlink(path) != 0 && errno != ENOENT) {
        qb_log(LOG_WARNING, "cannot remove %s: %s", path, strerror(errno));
    }
    qb_log(LOG_NOTICE, "this node's databases are no longer marked as diverged");
    ovnha_divergence_free(r);
}

bool ovnha_divergence_excludes(const struct resident *r)
{
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        if (finding_of(r, i) && !r->instance->divergence.reloaded[i]) {
            return true;
        }
    }
    return false;
}

json_t *ovnha_divergence_to_json(const struct resident *r)
{
    return r->instance->divergence.databases;
}

void ovnha_divergence_explain(const struct resident *r, char text[OVNHA_REASON_SIZE])
{
    enum { TABLES_MAX = 3 }; /* of each database; `ovnha verify` names all */
    enum { WORDS_SIZE = 96 };
    char tables[OVNHA_REASON_SIZE] = "";
    bool reloads = true;

    text[0] = '\0';
    if (!ovnha_instance_has_diverged(r)) {
        return;
    }
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        const json_t *names = json_object_get(finding_of(r, i), "tables");

        reloads = reloads && (!names || is_logged(r, i));
        for (size_t t = 0; t < json_array_size(names) && t <= TABLES_MAX; t++) {
            const char *name = json_string_value(json_array_get(names, t));
            const size_t used = strlen(tables);

            snprintf(tables + used, sizeof tables - used, "%s%s%s%s",
                     used == 0 ? ""
                     : t == 0  ? "; "
                               : ", ",
                     t == 0 ? db_name(r, i) : "", t == 0 ? ": " : "",
                     name && t < TABLES_MAX ? name : "...");
        }
    }
    /* The tables are cut, so that the command remains. */
    const char *self = r->instance->facts.self;
    const int room = (int)(OVNHA_REASON_SIZE - WORDS_SIZE - strnlen(self, 100));

    snprintf(text, OVNHA_REASON_SIZE,
             "has diverged from the active server (%.*s): %srun 'ovnha reinit %.100s'",
             room, tables, reloads ? "if it does not reload by itself, " : "",
             OVNHA_SHELL(self));
}
