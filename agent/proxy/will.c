/* SPDX-License-Identifier: Apache-2.0 */
/* Reports the death of a container on behalf of the daemon that ran in it. */
#include "will.h"

#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/eligibility.h>
#include <ovnha/process_handle.h>
#include <ovnha/process_stat.h>

#include "agent/base/log.h"
#include "libovnha/base/proc.h"
#include "watchdog.h"

/* If only the daemon has died, a monitor has started another one by then. */
#define WATCH_MS 60000
#define SCORE_MS 5000
#define LIMIT_MS (2 * WATCH_MS)

static ino_t pid_namespace(pid_t pid)
{
    char path[64];
    struct stat status;

    snprintf(path, sizeof path, "/proc/%d/ns/pid", (int)pid);
    return stat(path, &status) == 0 ? status.st_ino : 0;
}

/* The line NSpid ends with a process's ID in its own namespace. */
static bool is_init(pid_t pid)
{
    char ids[256] = "";

    ovnha_proc_entry(pid, "status", '\n', "NSpid:", ids, sizeof ids);
    return strstr(ids, "\t1\n") != NULL;
}

/* Returns a pidfd of PID 1 in the namespace of `pid`, or -1. */
static int pin_init(pid_t pid)
{
    const ino_t namespace = pid_namespace(pid);
    struct ovnha_process_stat stat;

    if (!namespace || namespace == pid_namespace(getpid())) {
        return -1;
    }
    while (!is_init(pid) && ovnha_process_stat_read(pid, &stat, NULL) == OVNHA_OK) {
        pid = stat.parent;
    }
    const int pidfd = ovnha_process_pin(pid);

    if (pidfd >= 0 && (!is_init(pid) || pid_namespace(pid) != namespace)) {
        close(pidfd);
        return -1;
    }
    return pidfd;
}

void ovnha_will_set(struct ovnha_will *will, int socket, json_t *message)
{
    struct ucred peer = {.pid = 0};
    socklen_t size = sizeof peer;

    ovnha_will_clear(will);
    if (getsockopt(socket, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0) {
        will->init = pin_init(peer.pid);
        will->message = json_incref(message);
    }
}

void ovnha_will_clear(struct ovnha_will *will)
{
    if (will->init >= 0) {
        close(will->init);
    }
    json_decref(will->message);
    *will = OVNHA_WILL_NONE;
}

/* The group is never dispatched, so it needs no callbacks. */
static enum ovnha_result send_message(const struct ovnha_provider *cluster,
                                      const char *name, json_t *message,
                                      struct ovnha_err *err)
{
    static const struct ovnha_group_callbacks none;
    struct ovnha_group *group;
    enum ovnha_result result =
        cluster->ops->group_join(cluster, name, &none, NULL, &group, err);

    if (result == OVNHA_OK) {
        result = cluster->ops->group_send(group, json_incref(message), err);
        cluster->ops->group_leave(group);
    }
    return result;
}

/* The score comes first: should a new daemon run already, the join makes it repeat its
 * own score. */
void ovnha_will_execute(const struct ovnha_will *will,
                        const struct ovnha_provider *cluster, const char *name)
{
    struct ovnha_err err;

    ovnha_watchdog_set(LIMIT_MS);
    if (will->init < 0 ||
        ovnha_process_wait(will->init, ovnha_deadline_after(ovnha_now(), WATCH_MS)) <=
            0) {
        return;
    }
    ovnha_log(LOG_WARNING,
              "the container has exited without a stop operation: withdrawing "
              "the promotion score and notifying the other nodes");
    if (cluster->ops->set_score(cluster->context, OVNHA_SCORE_NEVER,
                                ovnha_deadline_after(ovnha_now(), SCORE_MS),
                                &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "cannot withdraw the promotion score: %s", err.text);
    }
    if (send_message(cluster, name, will->message, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "cannot notify the other nodes: %s", err.text);
    }
}
