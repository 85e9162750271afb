/* SPDX-License-Identifier: Apache-2.0 */
/* Moves processes from Pacemaker's systemd unit to a scope of their own. */
#include "scope.h"

#include <ctype.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "libovnha/base/proc.h"
#include "log.h"

/* systemd needs milliseconds, but postpones the move while Pacemaker is stopping. */
#define MOVE_MS      2000
#define MOVE_PERCENT 20
#define POLL_MS      2

#define NAME_SIZE 192
#define WORDS_MAX (40 + OVNHA_SCOPE_PIDS_MAX)

struct request {
    char name[NAME_SIZE];
    char pacemaker[OVNHA_SCOPE_UNIT_SIZE];
    size_t n;
    pid_t pid[OVNHA_SCOPE_PIDS_MAX];
};

bool ovnha_scope_parse_cgroup(const char *line, char unit[OVNHA_SCOPE_UNIT_SIZE])
{
    static const char *const units[] = {"pacemaker.service", "pacemaker_remote.service",
                                        "pacemaker-remote.service"};
    const char *leaf = strrchr(line, '/');

    if (!leaf || (strncmp(line, "0::", 3) != 0 && !strstr(line, ":name=systemd:"))) {
        return false;
    }
    const size_t length = strcspn(++leaf, "\n");

    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
        if (length == strlen(units[i]) && strncmp(leaf, units[i], length) == 0) {
            ovnha_text_copy(unit, OVNHA_SCOPE_UNIT_SIZE, units[i]);
            return true;
        }
    }
    return false;
}

static bool is_in_pacemaker(pid_t pid, char unit[OVNHA_SCOPE_UNIT_SIZE])
{
    char text[OVNHA_PROC_TEXT_SIZE], *rest = text;
    bool found = false;

    ovnha_proc_read(pid, "cgroup", text);
    while (!found && rest) {
        found = ovnha_scope_parse_cgroup(strsep(&rest, "\n"), unit);
    }
    return found;
}

/* A scope outlives the process that creates it, so a pid alone is not unique. */
static void make_name(const char *resource, char name[NAME_SIZE])
{
    snprintf(name, NAME_SIZE, "ovnha-%.128s-%d-%llx.scope", resource, (int)getpid(),
             (unsigned long long)ovnha_now());
    for (char *c = name; *c; c++) {
        if (!isalnum((unsigned char)*c) && !strchr(".-", *c)) {
            *c = '_';
        }
    }
}

static void append(const char *argv[WORDS_MAX], size_t *n, const char *const *words)
{
    while (*words) {
        argv[(*n)++] = *words++;
    }
}

#define WORDS(...) ((const char *const[]){__VA_ARGS__, NULL})

/* "Before" reverses at shutdown: Pacemaker stops the resource, with a switchover, before
 * systemd signals what is left in the scope. */
static enum ovnha_result start_unit(const struct request *request, bool oom_policy,
                                    ovnha_msec deadline, struct ovnha_err *err)
{
    const char *argv[WORDS_MAX] = {NULL};
    char count[24], pid[OVNHA_SCOPE_PIDS_MAX][16];
    struct ovnha_spawn_result output;
    size_t n = 0;

    snprintf(count, sizeof count, "%zu", request->n);
    append(argv, &n,
           WORDS("busctl", "call", "--quiet", "org.freedesktop.systemd1",
                 "/org/freedesktop/systemd1", "org.freedesktop.systemd1.Manager",
                 "StartTransientUnit", "ssa(sv)a(sa(sv))", request->name, "fail",
                 oom_policy ? "5" : "4"));
    append(argv, &n, WORDS("Description", "s", "OVN daemons managed by Pacemaker"));
    append(argv, &n, WORDS("Before", "as", "1", request->pacemaker));
    append(argv, &n, WORDS("CollectMode", "s", "inactive-or-failed"));
    if (oom_policy) {
        append(argv, &n, WORDS("OOMPolicy", "s", "continue"));
    }
    append(argv, &n, WORDS("PIDs", "au", count));
    for (size_t i = 0; i < request->n; i++) {
        snprintf(pid[i], sizeof pid[i], "%d", (int)request->pid[i]);
        argv[n++] = pid[i];
    }
    argv[n] = "0"; /* auxiliary units */
    return ovnha_spawn_run(&(struct ovnha_spawn){.argv = argv}, &output, deadline, err);
}

static enum ovnha_result await_move(const struct request *request, ovnha_msec deadline,
                                    struct ovnha_err *err)
{
    char unit[OVNHA_SCOPE_UNIT_SIZE];

    for (size_t i = 0; i < request->n; i++) {
        while (is_in_pacemaker(request->pid[i], unit)) {
            if (ovnha_deadline_passed(deadline, ovnha_now())) {
                return ovnha_fail(err, OVNHA_ERR_TIMEOUT,
                                  "systemd did not start the scope in time");
            }
            poll(NULL, 0, POLL_MS);
        }
    }
    return OVNHA_OK;
}

void ovnha_scope_create(const char *resource, const pid_t *pids, size_t n,
                        ovnha_msec deadline)
{
    const ovnha_msec now = ovnha_now(), limit = ovnha_deadline_after(now, MOVE_MS);
    const ovnha_msec part = ovnha_deadline_part(deadline, now, MOVE_PERCENT);
    const ovnha_msec until = part < limit ? part : limit;
    struct request request = {.n = 0};
    struct ovnha_err err;

    for (size_t i = 0; i < n && request.n < OVNHA_SCOPE_PIDS_MAX; i++) {
        if (is_in_pacemaker(pids[i], request.pacemaker)) {
            request.pid[request.n++] = pids[i];
        }
    }
    /* A container may see the cgroup of a host whose systemd it cannot reach. */
    if (request.n == 0 || access("/run/systemd/system", F_OK) != 0) {
        return;
    }
    make_name(resource, request.name);
    enum ovnha_result result = start_unit(&request, true, until, &err);

    /* Older versions of systemd reject OOMPolicy for a scope, and apply none. */
    if (result == OVNHA_ERR_REFUSED) {
        result = start_unit(&request, false, until, &err);
    }
    if (result == OVNHA_OK) {
        result = await_move(&request, until, &err);
    }
    if (result != OVNHA_OK) {
        ovnha_log(LOG_WARNING,
                  "cannot create %s: %s; the OVN daemons stay in %s, which systemd stops "
                  "if one of them runs out of memory",
                  request.name, err.text, request.pacemaker);
    }
}
