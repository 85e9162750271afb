/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the processes that need a restart: their program was replaced, or they lack a
 * parameter. */
#include "program_check.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "agent/base/helper_lock.h"
#include "agent/base/helper_supervisor.h"
#include "agent/host/database/ask.h"
#include "agent/host/service/start_settings.h"
#include "agent/state/record_file.h"
#include "condition.h"

#define LIBRARY_SIZE 40

/* Stores " (NAME)" for another package's mapped library that was deleted, or "". */
static void find_library(pid_t pid, char library[LIBRARY_SIZE])
{
    char path[32], line[512];

    library[0] = '\0';
    snprintf(path, sizeof path, "/proc/%d/maps", (int)pid);
    FILE *maps = fopen(path, "re");

    while (maps && !library[0] && fgets(line, sizeof line, maps)) {
        const char *name = strstr(line, " (deleted)\n") ? strrchr(line, '/') : NULL;

        if (name && strstr(line, " r-xp ") && strstr(name, ".so") &&
            !strstr(name, "ovnha")) {
            snprintf(library, LIBRARY_SIZE, " (%.*s)", (int)strcspn(name + 1, " "),
                     name + 1);
        }
    }
    if (maps) {
        fclose(maps);
    }
}

static void check_pid(struct ovnha_replaced *replaced, const char *name, pid_t pid)
{
    const size_t length = strlen(replaced->names);
    char library[LIBRARY_SIZE];

    if (strstr(replaced->names, name)) {
        return;
    }
    find_library(pid, library);
    if (library[0] || ovnha_executable_is_replaced(pid)) {
        snprintf(replaced->names + length, sizeof replaced->names - length, "%s%s%s",
                 length ? ", " : "", name, library);
    }
}

void ovnha_replaced_check(struct ovnha_replaced *replaced, const char *name,
                          const char *pidfile)
{
    const struct ovnha_daemon process = ovnha_pidfile_look(pidfile);

    if (process.presence == OVNHA_PRESENCE_RUNNING) {
        check_pid(replaced, name, process.pid);
    }
}

void ovnha_replaced_search(struct ovnha_replaced *replaced, const char *name)
{
    DIR *processes = opendir("/proc");
    char path[64], text[64];

    if (!processes) {
        return;
    }
    for (const struct dirent *entry; (entry = readdir(processes));) {
        const pid_t pid = (pid_t)strtol(entry->d_name, NULL, 10);

        snprintf(path, sizeof path, "/proc/%d/comm", (int)pid);
        if (ovnha_text_file_read(path, text, sizeof text, NULL) == OVNHA_OK &&
            strncmp(text, name, strlen(name)) == 0) {
            check_pid(replaced, name, pid);
        }
    }
    closedir(processes);
}

void ovnha_replaced_report(const struct ovnha_replaced *replaced,
                           const struct ovnha_invocation *invocation, const char *prefix,
                           ovnha_msec deadline)
{
    ovnha_condition_report(invocation, prefix, "replaced", replaced->names, deadline);
}

static void report_unapplied(const struct ovnha_context *context, ovnha_msec deadline)
{
    const struct ovnha_params *params = &context->params;
    const char *name = NULL;

    for (size_t i = 0; i < params->settings.n_dbs && !name; i++) {
        name = ovnha_start_settings_unapplied(context, params->settings.db[i].database);
    }
    ovnha_condition_report(context->invocation, context->paths.state_dir, "unapplied",
                           name ? name : "", deadline);
}

/* The supervisor and the daemon's children have the daemon's executable. */
void ovnha_replaced_report_databases(const struct ovnha_invocation *invocation,
                                     ovnha_msec deadline)
{
    struct ovnha_replaced replaced = {""};
    struct ovnha_context context;
    const struct ovnha_params *params = &context.params;
    char server[OVNHA_PATH_SIZE] = "", path[OVNHA_PATH_SIZE];
    pid_t pid;

    /* A complete context would read from a disk, which may be hung. */
    ovnha_context_init_for_helper(&context, invocation);
    ovnha_params_parse_leniently(ovnha_env_parameter, NULL, &context.params);
    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        snprintf(server, sizeof server, "%s/%s.pid", params->ovn_rundir,
                 params->settings.db[i].database->basename);
        ovnha_replaced_check(&replaced, "ovsdb-server", server);
        ovnha_context_db_path(&context, OVNHA_STATE_GATE_PID, i, path);
        ovnha_replaced_check(&replaced, "ovnha-gate", path);
        ovnha_context_db_path(&context, OVNHA_STATE_FORWARDER_PID, i, path);
        ovnha_replaced_check(&replaced, "ovnha-gate", path);
        ovnha_context_db_path(&context, OVNHA_STATE_FEEDER_PID, i, path);
        ovnha_replaced_check(&replaced, "ovnha-feeder", path);
    }
    if (params->settings.manage_northd) {
        snprintf(path, sizeof path, "%s/ovn-northd.pid", params->ovn_rundir);
        ovnha_replaced_check(&replaced, "ovn-northd", path);
    }
    const int pidfd = ovnha_helper_lock_pin(&context, &pid);

    if (pidfd >= 0) {
        check_pid(&replaced, "the ovnha daemon and its supervisor", pid);
        close(pidfd);
    }
    ovnha_replaced_report(&replaced, invocation, server, deadline);
    report_unapplied(&context, deadline);
}
