/* SPDX-License-Identifier: Apache-2.0 */
/* What makes the helper look at once instead of at its next turn.
 *
 * A server that dies: every millisecond until the score says so is one of an outage.
 * An address that appears: ovsdb-server tries again to listen on it when it wakes up,
 * by itself up to 2.5 s later; to be looked at wakes it up. */

#include "private.h"

#include <errno.h>
#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <qb/qblog.h>

#include <ovnha/log_line.h>
#include <ovnha/process_handle.h>

#include "agent/host/service/exit_status.h"
#include "agent/host/service/ovs_monitor.h"
#include "agent/resident/reporting/journal.h"

/* From a process's letting go of its locks, which a look sees, to its end. */
#define END_MS 100

/*
 * Deaths.
 */

static void unpin(struct resident *r, struct resident_pin *pin)
{
    if (pin->pid) {
        qb_loop_poll_del(r->loop, pin->pidfd);
        close(pin->pidfd);
        pin->pid = 0;
    }
}

/* Any job but a monitor may ask a process to exit. */
static bool was_asked_to_exit(const struct resident *r, bool has_signal)
{
    const bool has_job = ovnha_pacemaker_job(r) != RESIDENT_IDLE &&
                         ovnha_pacemaker_operation(r)->action != OVNHA_MONITOR;

    return ovnha_pacemaker_is_stopping(r) || (has_job && !has_signal);
}

static bool keeps_serving(const struct resident *r)
{
    return ovnha_resident_may_acknowledge(r) &&
           ovnha_decision(r)->service == OVNHA_SERVING_CONTINUES;
}

static void note_death(struct resident *r, size_t i, int status)
{
    const bool has_signal = status > 0 && WIFSIGNALED(status);
    char process[32] = "ovn-northd", cause[64] = "cause unknown";

    if (was_asked_to_exit(r, has_signal)) {
        return;
    }
    if (i == OVNHA_DB_MAX && !keeps_serving(r)) {
        return; /* the daemon ends ovn-northd when the databases become read-only */
    }
    if (i < OVNHA_DB_MAX) {
        snprintf(process, sizeof process, "the %.16s server",
                 ovnha_instance_settings(r)->db[i].database->name);
    }
    if (has_signal) {
        snprintf(cause, sizeof cause, "signal %d, %.40s", WTERMSIG(status),
                 strsignal(WTERMSIG(status)));
    } else if (status >= 0) {
        snprintf(cause, sizeof cause, "exit status %d", WEXITSTATUS(status));
    }
    ovnha_journal_note(r, (struct ovnha_event){.kind = OVNHA_EVENT_PROCESS_DIED,
                                               .subject = process,
                                               .detail = cause});
}

static void log_end(struct resident *r, const struct resident_pin *pin)
{
    const int status = ovnha_exit_status(pin->pid, pin->pidfd);

    qb_log(LOG_NOTICE, OVNHA_LINE_PROCESS_ENDED, (int)pin->pid);
    note_death(r, (size_t)(pin - r->instance->watch.pin), status);
}

static int32_t has_ended(int32_t fd, int32_t events, void *aux)
{
    struct resident *r = aux;

    (void)events;
    for (size_t i = 0;
         i < sizeof r->instance->watch.pin / sizeof r->instance->watch.pin[0]; i++) {
        if (r->instance->watch.pin[i].pid && r->instance->watch.pin[i].pidfd == fd) {
            log_end(r, &r->instance->watch.pin[i]);
            unpin(r, &r->instance->watch.pin[i]);
        }
    }
    ovnha_resident_wake(r);
    return 0;
}

/* One that has ended since it was looked at: what was seen is not so any more.  A killed
 * server's --monitor ends in this way, right after the server. */
static void miss(struct resident *r, struct resident_pin *pin, pid_t pid)
{
    if (pin->missed != pid) {
        pin->missed = pid;
        ovnha_resident_wake(r);
    }
}

/* The look that does not find it any more may be quicker than the kernel's word of its
 * end, which nobody would hear then. */
static void let_go(struct resident *r, struct resident_pin *pin)
{
    if (pin->pid &&
        ovnha_process_wait(pin->pidfd, ovnha_deadline_after(ovnha_now(), END_MS)) > 0) {
        log_end(r, pin);
    }
    unpin(r, pin);
}

/* A process that cannot be pinned otherwise is missed at the next turn. */
static void pin(struct resident *r, struct resident_pin *pin, pid_t pid)
{
    if (pin->pid == pid) {
        return;
    }
    let_go(r, pin);
    if (pid <= 0) {
        return;
    }
    pin->pidfd = ovnha_process_pin(pid);
    if (pin->pidfd < 0) {
        if (errno == ESRCH) {
            miss(r, pin, pid);
        }
        return;
    }
    if (qb_loop_poll_add(r->loop, QB_LOOP_HIGH, pin->pidfd, POLLIN, r, has_ended) == 0) {
        pin->pid = pid;
    } else {
        close(pin->pidfd);
    }
}

void ovnha_resident_watch_servers(struct resident *r)
{
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        const struct ovnha_server_facts *server = &r->instance->facts.server[i];

        pin(r, &r->instance->watch.pin[i], server->pid);
        if (server->answered && server->presence == OVNHA_PRESENCE_RUNNING &&
            r->instance->watch.unmonitored[i] != server->pid &&
            ovnha_ovs_monitor_end(server->pid)) {
            r->instance->watch.unmonitored[i] = server->pid;
        }
    }
}

void ovnha_resident_watch_northd(struct resident *r, pid_t pid)
{
    pin(r, &r->instance->watch.pin[OVNHA_DB_MAX], pid);
}

/*
 * Addresses.
 */

static int32_t address_changed(int32_t fd, int32_t events, void *aux)
{
    char message[4096];

    (void)events;
    while (recv(fd, message, sizeof message, MSG_DONTWAIT) > 0 || errno == ENOBUFS) {
    }
    ovnha_resident_wake(aux);
    return 0;
}

enum ovnha_result ovnha_resident_watch_addresses(struct resident *r,
                                                 struct ovnha_err *err)
{
    const struct sockaddr_nl address = {
        .nl_family = AF_NETLINK, .nl_groups = RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR};
    int rc;

    r->instance->watch.netlink =
        socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE);
    if (r->instance->watch.netlink < 0 ||
        bind(r->instance->watch.netlink, (const struct sockaddr *)&address,
             sizeof address) != 0) {
        return ovnha_fail_errno(err, errno, "cannot watch the host's addresses");
    }
    rc = qb_loop_poll_add(r->loop, QB_LOOP_HIGH, r->instance->watch.netlink, POLLIN, r,
                          address_changed);
    return rc == 0 ? OVNHA_OK
                   : ovnha_fail_errno(err, -rc, "cannot watch the host's addresses");
}

void ovnha_resident_watch_end(struct resident *r)
{
    for (size_t i = 0;
         i < sizeof r->instance->watch.pin / sizeof r->instance->watch.pin[0]; i++) {
        unpin(r, &r->instance->watch.pin[i]);
    }
    if (r->instance->watch.netlink >= 0) {
        close(r->instance->watch.netlink);
    }
}
