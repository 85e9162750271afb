/* SPDX-License-Identifier: Apache-2.0 */
/* ovn-northd on each host: what it says, and when it works. */
#include "stories.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>

#include <ovnha/cpu_clock.h>
#include <ovnha/unix_connect.h>

#include "agent/host/service/run_northd.h"
#include "agent/loop/control_link.h"
#include "disks.h"
#include "libovnha/ovsdb/private_socket.h"

/* No descriptor of ours has such a number. */
#define QUESTION_FD 99999999

#define ANSWER_MS 1

/* Who connects while these wait for an answer is told to try again. */
#define BACKLOG 10

/* For one that does not work to be put right: it has to hang for 10 s to be known for it,
 * and a helper that was killed is replaced by the next monitor. */
#define WITHOUT_NORTHD_MS 26000

static ovnha_msec works_at[HOSTS_MAX];

/*
 * Its life.
 */

void end_northd(struct host *host)
{
    const pid_t pid = host->northd.pid;

    memset(&host->northd, 0, sizeof host->northd);
    host->world.northd = OVNHA_NORTHD_ABSENT;
    make_readable(host, pid);
}

static void answer(void *aux)
{
    (void)aux;
    if (here->world.northd >= OVNHA_NORTHD_ACTIVE) {
        make_readable(here, QUESTION_FD);
    }
}

static void end_silence(void *aux)
{
    struct host *host = aux;

    if (host->world.northd == OVNHA_NORTHD_SILENT) {
        host->world.northd = host->northd.before;
        later(host, ANSWER_MS, answer, NULL); /* a request may have waited */
    }
}

void silence_northd(struct host *host, bool is_busy, int ms)
{
    if (host->northd.pid && host->world.northd != OVNHA_NORTHD_SILENT) {
        host->northd.before = host->world.northd;
        host->northd.is_busy = is_busy;
        host->world.northd = OVNHA_NORTHD_SILENT;
        later(NULL, ms, end_silence, host);
    }
}

/* After a step of a plan: one that was silent is started anew. */
void begin_northd(struct host *host, enum ovnha_northd_status before)
{
    const enum ovnha_northd_status status = host->world.northd;

    if (status == before) {
        return;
    }
    if (status == OVNHA_NORTHD_ABSENT || before == OVNHA_NORTHD_SILENT) {
        end_northd(host);
        host->world.northd = status;
    }
    if (status != OVNHA_NORTHD_ABSENT && !host->northd.pid) {
        host->northd.pid = new_pid();
        host->northd.loaded_at = ovnha_now() + host->download_ms;
        if (host->download_ms) {
            silence_server(host, 1, true, host->download_ms);
        }
    }
}

/* It has lost its lock with the session.  A server that is read-only refuses it, and then
 * it never asks again. */
void keep_northd_lock(struct host *host)
{
    if (host->world.northd == OVNHA_NORTHD_ACTIVE && !host->world.server[1].active) {
        host->world.northd = OVNHA_NORTHD_STANDBY;
    }
}

/*
 * What the helper sees of it.
 */

MOCK(enum ovnha_northd_status, ovnha_run_northd_look, const struct ovnha_context *context,
     ovnha_msec deadline, pid_t *pid)
{
    (void)context;
    (void)deadline;
    (void)pid;
    return here->world.northd;
}

MOCK(bool, ovnha_cpu_clock_used, pid_t pid, uint64_t *used_ms)
{
    const struct modelled_northd *northd = &here->northd;
    const bool is_silent = here->world.northd == OVNHA_NORTHD_SILENT;

    for (size_t i = 0; i < DATABASES; i++) {
        if (pid > 0 && pid == here->pid[i]) {
            *used_ms = here->is_busy && here->world.server[i].process == HUNG
                           ? (uint64_t)ovnha_now()
                           : 0;
            return true;
        }
    }
    *used_ms = is_silent && northd->is_busy ? (uint64_t)ovnha_now() : 0;
    return pid > 0 && pid == northd->pid;
}

/* The simulated replicas grant no lock, so the daemon resumes it only if active. */
MOCK(enum ovnha_result, ovnha_run_northd_send, const struct ovnha_context *context,
     pid_t pid, const char *method)
{
    (void)context;
    const bool resumes = strcmp(method, "resume") == 0;

    assert_true(resumes ? here->world.server[1].active : strcmp(method, "pause") == 0);
    if (pid != here->northd.pid) {
        return OVNHA_ERR_UNAVAILABLE;
    }
    *(here->world.northd == OVNHA_NORTHD_SILENT ? &here->northd.before
                                                : &here->world.northd) =
        resumes ? OVNHA_NORTHD_ACTIVE : OVNHA_NORTHD_PAUSED;
    return OVNHA_OK;
}

/*
 * Its control socket.
 */

static int32_t deliver(int32_t fd, int32_t events, void *aux)
{
    const struct ovnha_control_link *link = aux;
    const bool has_loaded = ovnha_now() >= here->northd.loaded_at;
    const char *memory = has_loaded ? "idl-cells-OVN_Southbound:9" : "";
    char reply[32];

    (void)fd;
    (void)events;
    snprintf(reply, sizeof reply, "Status: %s\n",
             ovnha_northd_status_to_str(here->world.northd));
    link->callback(OVNHA_OK, strcmp(link->sent.method, "status") == 0 ? reply : memory,
                   link->aux);
    return 0;
}

enum ovnha_result ovnha_control_link_open(struct ovnha_control_link *link,
                                          const char *path)
{
    struct modelled_northd *northd = &here->northd;
    char name[32];

    if (strstr(path, "-feeder.ctl")) {
        return open_feeder_link(link, strstr(path, "/sb-feeder.ctl") != NULL);
    }
    snprintf(name, sizeof name, "/ovn-northd.%d.ctl", (int)northd->pid);
    if (!northd->pid || !strstr(path, name)) {
        return OVNHA_ERR_UNAVAILABLE;
    }
    if (here->world.northd != OVNHA_NORTHD_SILENT) {
        northd->n_waiting = 0;
    } else if (northd->n_waiting++ >= BACKLOG) {
        return OVNHA_ERR_TIMEOUT;
    }
    link->ctl = (struct ovnha_unixctl *)link; /* only compared with NULL */
    qb_loop_poll_add(link->loop, link->priority, QUESTION_FD, POLLIN, link, deliver);
    return OVNHA_OK;
}

void ovnha_control_link_close(struct ovnha_control_link *link)
{
    if (link->ctl && is_feeder_link(link)) {
        close_feeder_link(link);
    } else if (link->ctl) {
        qb_loop_poll_del(link->loop, QUESTION_FD);
        link->ctl = NULL;
    }
}

bool ovnha_control_link_send(struct ovnha_control_link *link,
                             const struct ovnha_unixctl_command *command,
                             struct ovnha_err *err)
{
    (void)err;
    if (is_feeder_link(link)) {
        send_to_feeder(link, command);
        return true;
    }
    assert_true(strcmp(command->method, "status") == 0 ||
                strcmp(command->method, "memory/show") == 0);
    link->sent.method = command->method;
    if (here->world.northd != OVNHA_NORTHD_SILENT) {
        later(here, ANSWER_MS, answer, NULL);
    }
    return true;
}

/* A simulated host has no real sockets. */
MOCK(bool, ovnha_socket_is_bound, const char *method)
{
    (void)method;
    return false;
}

MOCK(int, ovnha_unix_connect, int fd, const char *path)
{
    (void)fd;
    (void)path;
    errno = ENOENT;
    return -1;
}

/*
 * What is promised of it.
 */

/* A switchover pauses it, and may then wait for the replicas. */
void watch_northd(const struct host *host)
{
    ovnha_msec *at = &works_at[host - hosts];

    if (host->world.northd == OVNHA_NORTHD_ACTIVE || !accepts_writes(host) ||
        !host->helper || is_blocked(host) || is_in_maintenance || !is_quorate(host) ||
        host->northd.is_busy || host->helper->roles->handover.at_barrier) {
        *at = ovnha_now();
    } else if (ovnha_now() > *at + WITHOUT_NORTHD_MS) {
        fail_msg("%s serves, and ovn-northd does not work", host->name);
    }
}

void assert_northd_is_right(const struct host *host)
{
    const char *standby = getenv("OCF_RESKEY_northd_standby");
    const enum ovnha_northd_status waits = standby && strcmp(standby, "cold") == 0
                                               ? OVNHA_NORTHD_ABSENT
                                               : OVNHA_NORTHD_PAUSED;

    assert_int_equal(host->world.northd,
                     host->managed.role == ROLE_PROMOTED ? OVNHA_NORTHD_ACTIVE : waits);
}
