/* SPDX-License-Identifier: Apache-2.0 */
/* Starts, finds and stops a replica's feeder, and runs the program's other modes. */
#include "feeder_process.h"

#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/host/database/ask.h"
#include "agent/host/database/durable.h"
#include "agent/host/database/table_tls.h"
#include "libovnha/base/glob_prefix.h"
#include "libovnha/base/patience.h"

#define PROGRAM "ovnha-feeder"
#define HASHES  "OVNHA_FEEDER_HASHES="
#define INPUT   "OVNHA_FEEDER_INPUT="

/* A feeder that is not hung exits at once on SIGTERM. */
#define TERM_MS 100

#define PROBE_DIFFERS 2 /* the exit code */

struct ovnha_service ovnha_feeder_service(const char *pidfile)
{
    return (struct ovnha_service){
        .name = "the feeder",
        .program = PROGRAM,
        .paths.pidfile = pidfile,
        .launcher = OVNHA_LAUNCH_DIRECT,
        .orphans = OVNHA_ORPHANS_IF_NO_PIDFILE,
        .term_ms = TERM_MS,
    };
}

void ovnha_feeder_add_program(const struct ovnha_invocation *invocation,
                              struct ovnha_words *args)
{
    const char *given = ovnha_env_variable("OVNHA_FEEDER", NULL);
    const char *helper = invocation->helper, *slash = strrchr(helper, '/');

    if (given && given[0]) {
        ovnha_words_add(args, "%s", given);
    } else {
        ovnha_words_add(args, "%.*s" PROGRAM, slash ? (int)(slash - helper) + 1 : 0,
                        helper);
    }
}

static void add_path(const struct ovnha_context *context, size_t i, const char *option,
                     enum ovnha_state_file file, struct ovnha_words *args)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_words_add(args, "--%s=%s", option,
                    ovnha_context_db_path(context, file, i, path));
}

/* The name in the table of state files ends with an asterisk. */
static const char *prefix_of(const struct ovnha_context *context,
                             enum ovnha_state_file file, size_t i,
                             char prefix[OVNHA_PATH_SIZE])
{
    ovnha_context_db_path(context, file, i, prefix);
    char *asterisk = strrchr(prefix, '*');

    if (asterisk) {
        *asterisk = '\0';
    }
    return prefix;
}

void ovnha_feeder_method(const struct ovnha_context *context, size_t i,
                         const char *source, char method[OVNHA_PATH_SIZE])
{
    char prefix[OVNHA_PATH_SIZE];

    if (snprintf(method, OVNHA_PATH_SIZE, "unix:%s%s",
                 prefix_of(context, OVNHA_STATE_FEEDER_SOCKET, i, prefix),
                 source) >= OVNHA_PATH_SIZE) {
        ovnha_text_copy(method, OVNHA_PATH_SIZE, "unix:"); /* which the feeder rejects */
    }
}

bool ovnha_feeder_is_wanted(const struct ovnha_context *context, size_t i)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_db_path(context, OVNHA_STATE_FEEDER_PID, i, path);
    return access(path, F_OK) == 0;
}

bool ovnha_feeder_runs(const struct ovnha_context *context, size_t i)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_db_path(context, OVNHA_STATE_FEEDER_PID, i, path);
    return ovnha_pidfile_look(path).presence == OVNHA_PRESENCE_RUNNING;
}

void ovnha_feeder_find_relays(const struct ovnha_context *context, size_t i,
                              glob_t *found)
{
    char pattern[64];

    snprintf(pattern, sizeof pattern, "/relay-*." OVNHA_RELAY_FEEDER_CONTROL,
             context->params.settings.db[i].database->name);
    ovnha_glob_prefix(context->params.ovn_rundir, pattern, 0, found);
}

static void remove_matches(const struct ovnha_context *context,
                           enum ovnha_state_file file, size_t i, const char *pattern)
{
    char path[OVNHA_PATH_SIZE];
    glob_t found = {0};

    if (prefix_of(context, file, i, path)[0] &&
        ovnha_glob_prefix(path, pattern, 0, &found)) {
        for (size_t k = 0; k < found.gl_pathc; k++) {
            (void)unlink(found.gl_pathv[k]);
        }
    }
    globfree(&found);
}

/* An unprivileged feeder cannot remove its own files. */
static void remove_files(const struct ovnha_context *context, size_t i)
{
    char path[OVNHA_PATH_SIZE];

    remove_matches(context, OVNHA_STATE_FEEDER_SOCKET, i, "*");
    (void)unlink(ovnha_context_db_path(context, OVNHA_STATE_FEEDER_CONTROL, i, path));
    (void)unlink(ovnha_context_db_path(context, OVNHA_STATE_FEEDER_PID, i, path));
}

/* If the pidfile is missing, the runtime directory may have been cleared under a feeder.
 */
enum ovnha_result ovnha_feeder_stop(const struct ovnha_context *context, size_t i,
                                    ovnha_msec deadline, struct ovnha_err *err)
{
    char pidfile[OVNHA_PATH_SIZE];
    const struct ovnha_service feeder = ovnha_feeder_service(
        ovnha_context_db_path(context, OVNHA_STATE_FEEDER_PID, i, pidfile));
    const enum ovnha_result result = ovnha_service_stop(&feeder, deadline, err);

    if (result == OVNHA_OK) {
        remove_files(context, i);
    }
    return result;
}

enum ovnha_result ovnha_feeder_start(const struct ovnha_context *context, size_t i,
                                     const char *source,
                                     const struct ovnha_server_user *user,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    const enum ovnha_result result = ovnha_feeder_stop(context, i, deadline, err);
    struct ovnha_words args = {0}, env = {0};
    struct ovnha_spawn_result ran;
    char method[OVNHA_PATH_SIZE], stem[OVNHA_PATH_SIZE];

    if (result != OVNHA_OK) {
        return result;
    }
    ovnha_feeder_method(context, i, source, method);
    ovnha_feeder_add_program(context->invocation, &args);
    ovnha_words_add(&args, "--database=%s", context->paths.file[i]);
    ovnha_words_add(&args, "--listen=%s", method + strlen("unix:"));
    ovnha_words_add(&args, "--active=%s", source);
    add_path(context, i, "control", OVNHA_STATE_FEEDER_CONTROL, &args);
    add_path(context, i, "pidfile", OVNHA_STATE_FEEDER_PID, &args);
    ovnha_words_add_list(&args, "--detach --hold");
    if (ovnha_is_durable(context, i)) {
        add_path(context, i, "durable", OVNHA_STATE_FLUSH, &args);
    }
    if (ovnha_server_user_is_unprivileged(user)) {
        ovnha_words_add(&args, "--user=%s", user->name);
    }
    if (strncmp(source, "ssl:", 4) == 0) {
        json_auto_t *paths = ovnha_table_tls_load(context, i);
        const struct ovnha_tls_files tls = ovnha_table_tls_files(context, i, paths);

        ovnha_words_add_tls_files(&args, &tls);
        ovnha_words_add_tls_settings(&args, &context->params.options);
    }
    ovnha_words_add(&env, HASHES "%s", prefix_of(context, OVNHA_STATE_HASHES, i, stem));
    ovnha_service_prepare_start(context->invocation->resource, deadline);
    return ovnha_words_run(&args, &env, &ran, deadline, err);
}

/* A package upgrade may have replaced the installed executable.  But root must not run
 * what an unprivileged server has executed, and in a container may be unable to. */
enum ovnha_result ovnha_feeder_probe(const struct ovnha_context *context, pid_t server,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    struct ovnha_spawn_result ran = {.status = 0};
    struct ovnha_words args = {0};
    struct ovnha_server_user user;
    char exe[64];

    snprintf(exe, sizeof exe, "/proc/%d/exe", (int)server);
    const bool is_trusted =
        ovnha_server_user_of_process(server, &user, NULL) == OVNHA_OK &&
        user.uid == geteuid() && access(exe, X_OK) == 0;

    ovnha_feeder_add_program(context->invocation, &args);
    ovnha_words_add(&args, "--probe=%s", is_trusted ? exe : "ovsdb-server");
    const enum ovnha_result result = ovnha_words_run(&args, NULL, &ran, deadline, err);
    const bool differs =
        WIFEXITED(ran.status) && WEXITSTATUS(ran.status) == PROBE_DIFFERS;

    return result == OVNHA_ERR_REFUSED && !differs ? OVNHA_ERR_UNAVAILABLE : result;
}

enum ovnha_result ovnha_feeder_answer(const struct ovnha_context *context, size_t i,
                                      const char *question, char **answer,
                                      ovnha_msec deadline, struct ovnha_err *err)
{
    struct ovnha_words program = {0};
    char stem[OVNHA_PATH_SIZE], hashes[sizeof HASHES + OVNHA_PATH_SIZE];
    char input[sizeof INPUT + OVNHA_FEEDER_QUESTION_SIZE];
    const char *const env[] = {hashes, input, NULL};

    snprintf(hashes, sizeof hashes, HASHES "%s",
             prefix_of(context, OVNHA_STATE_HASHES, i, stem));
    snprintf(input, sizeof input, INPUT "%s", question);
    ovnha_feeder_add_program(context->invocation, &program);
    const char *const argv[] = {program.argv[0],
                                "--answer",
                                "-",
                                "--database",
                                context->paths.file[i],
                                "--server",
                                ovnha_context_socket(context, i) + strlen("unix:"),
                                NULL};

    return ovnha_spawn_capture(&(struct ovnha_spawn){.argv = argv, .env_add = env},
                               answer, OVNHA_FEEDER_ANSWER_MAX - 1, deadline, err);
}

enum ovnha_result ovnha_feeder_keep_hashes(const struct ovnha_context *context, size_t i,
                                           size_t slot, const char *key, int stop_fd,
                                           struct ovnha_err *err)
{
    struct ovnha_words args = {0}, env = {0};
    const struct ovnha_spawn spawn = {
        .argv = args.argv, .env_add = env.argv, .stop_fd = stop_fd};
    struct ovnha_spawn_result ran;
    char stem[OVNHA_PATH_SIZE];

    ovnha_feeder_add_program(context->invocation, &args);
    ovnha_words_add(&args, "--keep=-");
    ovnha_words_add(&args, "--database=%s", context->paths.file[i]);
    ovnha_words_add(&env, INPUT "%s", key);
    if (prefix_of(context, OVNHA_STATE_HASHES, i, stem)[0]) {
        ovnha_words_add(&env, HASHES "%s%zu", stem, slot);
    }
    const enum ovnha_result result = ovnha_words_check(&args, err);

    return result ? result
                  : ovnha_spawn_run(&spawn, &ran, ovnha_wait_deadline(OVNHA_NO_DEADLINE),
                                    err);
}

void ovnha_feeder_remove_hashes(const struct ovnha_context *context, size_t i,
                                size_t slot)
{
    const char pattern[] = {(char)('0' + slot), '*', '\0'};

    remove_matches(context, OVNHA_STATE_HASHES, i, pattern);
}
