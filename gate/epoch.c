/* SPDX-License-Identifier: Apache-2.0 */
#include "epoch.h"

#include <errno.h>
#include <libgen.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/inotify.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "log.h"
#include "loop.h"

#define IDLE_REFRESH_MS 100

static void on_timer(void *aux);
static void on_event(struct gate_socket *socket, uint32_t events);

/* The directory watch follows the name across compactions.  The file watch covers writes
 * that do not go through this directory, as with a bind-mounted file. */
static int directory_watch, file_watch;
static struct gate_socket inotify = {.ready = on_event};
static struct ovnha_loop_timer *timer;
static char name[NAME_MAX + 1];
static uint64_t epoch = 1;
static bool watching;

static int add_watch(const char *path, uint32_t mask)
{
    const int watch = inotify_add_watch(inotify.fd, path, mask);

    if (watch < 0) {
        gate_fatal("cannot watch %s: %s", path,
                   errno == ENOSPC ? "raise fs.inotify.max_user_watches"
                                   : strerror(errno));
    }
    return watch;
}

void gate_epoch_open(const char *path)
{
    char real[PATH_MAX];

    /* ovsdb-server also resolves symbolic links before it replaces the file. */
    if (!realpath(path, real)) {
        gate_fatal("cannot find %s: %s", path, strerror(errno));
    }
    inotify.fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
    if (inotify.fd < 0) {
        gate_fatal("cannot watch %s: %s; check fs.inotify.max_user_instances", path,
                   strerror(errno));
    }
    file_watch = add_watch(real, IN_MODIFY);
    ovnha_text_copy(name, sizeof name, strrchr(real, '/') + 1);
    directory_watch =
        add_watch(dirname(real), IN_MODIFY | IN_MOVE | IN_CREATE | IN_DELETE |
                                     IN_MOVE_SELF | IN_DELETE_SELF);
    watching = true;
    timer = gate_timer_new(on_timer, NULL);
    gate_socket_watch(&inotify, EPOLLIN);
}

static void stop_watching(const char *reason)
{
    gate_warn("cannot watch %s any longer (%s), so reads also wait for the replicas; "
              "restart the resource",
              name, reason);
    watching = false;
}

static bool is_change(const struct inotify_event *event)
{
    if (event->wd == file_watch) {
        return true;
    }
    if (event->wd == directory_watch && event->len == 0 &&
        event->mask & (IN_IGNORED | IN_UNMOUNT | IN_MOVE_SELF | IN_DELETE_SELF)) {
        stop_watching("its directory was moved or removed");
        return true;
    }
    if (event->mask & IN_Q_OVERFLOW) {
        stop_watching("the event queue overflowed");
        return true;
    }
    if (event->len == 0 || strcmp(event->name, name) != 0) {
        return false;
    }
    if (event->mask & (IN_MOVED_FROM | IN_DELETE)) {
        stop_watching("it was moved or removed");
    }
    return true;
}

static bool has_change(const char *events, size_t size)
{
    bool changed = false;

    for (size_t at = 0; at < size && watching;) {
        const struct inotify_event *event = (const void *)(events + at);

        changed |= is_change(event);
        at += sizeof *event + event->len;
    }
    return changed;
}

static bool read_events(void)
{
    _Alignas(struct inotify_event) char events[16384];
    const size_t largest = sizeof(struct inotify_event) + NAME_MAX + 1;
    bool changed = false;
    ssize_t n;

    /* A read that leaves room for any event has emptied the queue. */
    do {
        n = read(inotify.fd, events, sizeof events);
        changed |= n > 0 && has_change(events, (size_t)n);
    } while (n > (ssize_t)(sizeof events - largest) && watching);
    return changed || (n < 0 && errno != EAGAIN);
}

uint64_t gate_epoch_refresh(void)
{
    if (!watching || read_events()) {
        epoch++;
    }
    return epoch;
}

/* Other files in the directory fill the queue too, so an idle gate has to empty it. */
static void on_timer(void *aux)
{
    (void)aux;
    if (watching) {
        gate_epoch_refresh();
        gate_socket_watch(&inotify, EPOLLIN);
    }
}

/* Waking up for every event would double the wakeups of a busy gate. */
static void on_event(struct gate_socket *socket, uint32_t events)
{
    (void)events;
    gate_socket_watch(socket, 0);
    ovnha_loop_timer_set(timer, IDLE_REFRESH_MS);
}

uint64_t gate_epoch(void)
{
    return epoch;
}

bool gate_epoch_is_watching(void)
{
    return watching;
}
