/* SPDX-License-Identifier: Apache-2.0 */
/* Stores and reads the reasons why a replica must reload instead of resuming. */
#include "feeder_notes.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/base/log.h"
#include "agent/host/database/database_file.h"
#include "agent/host/database/durable.h"
#include "agent/state/record_file.h"
#include "agent/state/writer.h"
#include "feeder_process.h"

#define FAILURE_MS 600000 /* ten minutes */

/* A note is a number, a space and a text. */
#define NOTE_SIZE (32 + OVNHA_ERR_SIZE)

static void write_note(const struct ovnha_context *context, enum ovnha_state_file file,
                       size_t i, long long number, const char *text)
{
    char path[OVNHA_PATH_SIZE], note[NOTE_SIZE];
    struct ovnha_err err;

    ovnha_context_db_path(context, file, i, path);
    snprintf(note, sizeof note, "%lld %.*s", number, OVNHA_ERR_SIZE - 1, text);
    if (ovnha_state_write(file, path, note, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s", err.text);
    }
}

/* Returns 0 if there is no note. */
static long long read_note(const struct ovnha_context *context,
                           enum ovnha_state_file file, size_t i,
                           char text[OVNHA_ERR_SIZE])
{
    char path[OVNHA_PATH_SIZE], note[NOTE_SIZE], *rest;

    text[0] = '\0';
    ovnha_context_db_path(context, file, i, path);
    if (ovnha_text_file_read(path, note, sizeof note, NULL) != OVNHA_OK) {
        return 0;
    }
    const long long number = strtoll(note, &rest, 10);

    ovnha_text_copy(text, OVNHA_ERR_SIZE, rest + (*rest == ' '));
    return number;
}

void ovnha_feeder_note_probe(const struct ovnha_context *context, size_t i, pid_t server,
                             const char *problem)
{
    write_note(context, OVNHA_STATE_FEEDER_PROBE, i, server, problem);
}

bool ovnha_feeder_read_probe(const struct ovnha_context *context, size_t i, pid_t server,
                             char problem[OVNHA_ERR_SIZE])
{
    if (server > 0 &&
        read_note(context, OVNHA_STATE_FEEDER_PROBE, i, problem) == server) {
        return true;
    }
    problem[0] = '\0';
    return false;
}

void ovnha_feeder_note_failure(const struct ovnha_context *context, size_t i,
                               const char *problem)
{
    ovnha_log(LOG_WARNING, "%s: this replica will not resume for %d minutes: %s",
              context->params.settings.db[i].database->name, FAILURE_MS / 60000, problem);
    write_note(context, OVNHA_STATE_FEEDER_FAILURE, i,
               ovnha_deadline_after(ovnha_now(), FAILURE_MS), problem);
}

void ovnha_feeder_note_reload(const struct ovnha_context *context, size_t i,
                              const char *reason)
{
    ovnha_log(LOG_NOTICE, "%s: reloading instead of resuming: %s",
              context->params.settings.db[i].database->name, reason);
    write_note(context, OVNHA_STATE_FEEDER_FAILURE, i,
               ovnha_deadline_after(ovnha_now(), FAILURE_MS), "");
}

void ovnha_feeder_excuse_failure(const struct ovnha_context *context, size_t i)
{
    char problem[OVNHA_ERR_SIZE];
    const long long until = read_note(context, OVNHA_STATE_FEEDER_FAILURE, i, problem);

    if (problem[0]) {
        write_note(context, OVNHA_STATE_FEEDER_FAILURE, i, until, "");
    }
}

bool ovnha_feeder_read_failure(const struct ovnha_context *context, size_t i,
                               char problem[OVNHA_ERR_SIZE])
{
    if (read_note(context, OVNHA_STATE_FEEDER_FAILURE, i, problem) > ovnha_now()) {
        return true;
    }
    problem[0] = '\0';
    return false;
}

static bool exists(const struct ovnha_context *context, enum ovnha_state_file file)
{
    char path[OVNHA_PATH_SIZE];

    return access(ovnha_context_path(context, file, path), F_OK) == 0;
}

/* Hashes of a file show nothing about a server whose memory may differ from it. */
struct ovnha_resync_facts ovnha_feeder_gather(const struct ovnha_context *context,
                                              const struct ovnha_facts *facts, size_t i)
{
    char problem[OVNHA_ERR_SIZE];

    return (struct ovnha_resync_facts){
        .mode = context->params.resync,
        .is_guarded = ovnha_facts_guarded(facts),
        .is_durable = ovnha_is_durable(context, i),
        .uses_table_tls =
            facts->settings.db[i].protocol != context->params.settings.db[i].protocol,
        .bytes = ovnha_database_file_size(context->paths.file[i]),
        .has_feeder = ovnha_feeder_is_wanted(context, i),
        .is_suspect = exists(context, OVNHA_STATE_DIVERGED) ||
                      exists(context, OVNHA_STATE_DAMAGED) ||
                      ovnha_feeder_read_failure(context, i, problem),
        .probe_failed =
            ovnha_feeder_read_probe(context, i, facts->server[i].pid, problem) &&
            problem[0],
    };
}
