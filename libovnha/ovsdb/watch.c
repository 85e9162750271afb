/* SPDX-License-Identifier: Apache-2.0 */
/* Who is the active, as the resident helper of this node tells it. */
#include <ovnha/watch.h>

#include <errno.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <jansson.h>

#include "unixctl_reply.h"
#include "../base/json_member.h"

/* Each resource with a helper on this node has a folder of its own in it. */
#define STATE_DIR "/run/ovnha"

/* For what the helper says at once. */
#define ANSWER_MS 10000

/* There is always a request under way: the helper answers it when there is something else
 * to say than `text`. */
struct ovnha_watch {
    struct ovnha_unixctl *ctl;
    char *text;    /* what it said last ... */
    json_t *where; /* ... and that as JSON */
};

/* Where there is none `path` becomes the folder: that it is closed, or lacks one, is said
 * by whoever connects to it. */
static enum ovnha_result find_socket(const char *resource, char path[PATH_MAX],
                                     struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;
    glob_t found;

    if (resource) {
        snprintf(path, PATH_MAX,
                 strchr(resource, '/') ? "%s" : STATE_DIR "/%s/helper.ctl", resource);
        return OVNHA_OK;
    }
    if (glob(STATE_DIR "/*/helper.ctl", 0, NULL, &found) != 0) {
        snprintf(path, PATH_MAX, STATE_DIR);
        return OVNHA_OK;
    }
    if (found.gl_pathc > 1) {
        result = ovnha_fail(err, OVNHA_ERR_INVALID,
                            "%zu resources have an ovnha daemon on this node: specify "
                            "one (%s, %s)",
                            found.gl_pathc, found.gl_pathv[0], found.gl_pathv[1]);
    }
    snprintf(path, PATH_MAX, "%s", found.gl_pathv[0]);
    globfree(&found);
    return result;
}

/* What to do about it, in front of what was wrong. */
static void add_next_step(enum ovnha_result result, const char *path,
                          struct ovnha_err *err)
{
    if (access(path, W_OK) != 0 && errno == EACCES) {
        ovnha_err_wrap(err, "root privileges are required");
    } else if (result == OVNHA_ERR_UNAVAILABLE) {
        ovnha_err_wrap(err, "the ovnha daemon is not running on this node; start the "
                            "resource here, or use a node where it runs (crm_mon -1)");
    } else if (result == OVNHA_ERR_REFUSED) {
        ovnha_err_wrap(err, "the local ovnha daemon refused the request");
    }
}

static struct ovnha_unixctl_command request(const struct ovnha_watch *watch)
{
    return (struct ovnha_unixctl_command){"ovnha/where",
                                          {watch->text ? watch->text : ""}};
}

static enum ovnha_result ask(struct ovnha_watch *watch, struct ovnha_err *err)
{
    const struct ovnha_unixctl_command command = request(watch);

    return ovnha_unixctl_send(watch->ctl, &command, 1,
                              ovnha_deadline_after(ovnha_now(), ANSWER_MS), err);
}

static enum ovnha_result hear(struct ovnha_watch *watch, ovnha_msec deadline,
                              struct ovnha_err *err)
{
    const struct ovnha_unixctl_command command = request(watch);
    char *text = NULL;
    enum ovnha_result result =
        unixctl_receive(watch->ctl, &command, &text, deadline, err);

    if (result != OVNHA_OK) {
        return result;
    }
    json_t *where = json_loads(text, 0, NULL);

    if (!json_is_object(json_object_get(where, "addresses"))) {
        (void)ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                         "invalid reply from the ovnha daemon: %s", text);
        json_decref(where);
        free(text);
        return OVNHA_ERR_PROTOCOL;
    }
    free(watch->text);
    json_decref(watch->where);
    watch->text = text;
    watch->where = where;
    return ask(watch, err);
}

enum ovnha_result ovnha_watch_open(const char *resource, struct ovnha_watch **watch,
                                   struct ovnha_err *err)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), ANSWER_MS);
    char path[PATH_MAX];
    enum ovnha_result result = find_socket(resource, path, err);

    *watch = NULL;
    if (result != OVNHA_OK) {
        return result;
    }
    *watch = calloc(1, sizeof **watch);
    if (!*watch) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    result = ovnha_unixctl_open(path, deadline, &(*watch)->ctl, err);
    if (result == OVNHA_OK) {
        result = ask(*watch, err);
    }
    if (result == OVNHA_OK) {
        result = hear(*watch, deadline, err);
    }
    if (result != OVNHA_OK) {
        add_next_step(result, path, err);
        ovnha_watch_close(*watch);
        *watch = NULL;
    }
    return result;
}

void ovnha_watch_close(struct ovnha_watch *watch)
{
    if (watch) {
        ovnha_unixctl_close(watch->ctl);
        json_decref(watch->where);
        free(watch->text);
        free(watch);
    }
}

enum ovnha_result ovnha_watch_wait(struct ovnha_watch *watch, int timeout_ms,
                                   struct ovnha_err *err)
{
    const ovnha_msec deadline =
        timeout_ms < 0 ? INT64_MAX : ovnha_deadline_after(ovnha_now(), timeout_ms);
    const enum ovnha_result result = hear(watch, deadline, err);

    if (result == OVNHA_ERR_TIMEOUT) {
        return ovnha_fail(err, result, "no change within %d ms", timeout_ms);
    }
    if (result == OVNHA_ERR_LOST || result == OVNHA_ERR_REFUSED) {
        ovnha_err_wrap(err, "the local ovnha daemon has exited; try again in a second");
    }
    return result;
}

int ovnha_watch_fd(const struct ovnha_watch *watch)
{
    return unixctl_fd(watch->ctl);
}

const char *ovnha_watch_active(const struct ovnha_watch *watch)
{
    return ovnha_json_string(watch->where, "active");
}

const char *ovnha_watch_address(const struct ovnha_watch *watch, const char *database)
{
    return ovnha_json_string(json_object_get(watch->where, "addresses"), database);
}

const char *ovnha_watch_json(const struct ovnha_watch *watch)
{
    return watch->text;
}
