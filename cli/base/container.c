/* SPDX-License-Identifier: Apache-2.0 */
/* Reaches the files and sockets of a bundle's container from its host. */
#include "container.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/text.h>
#include <ovnha/unixctl.h>

#include "agent/base/env.h"
#include "common.h"

#define ROOT_SIZE 32
#define LINKS_MAX 40 /* as in path_resolution(7) */
#define UNIX      "unix:"

static void name_root(pid_t pid, char root[ROOT_SIZE])
{
    snprintf(root, ROOT_SIZE, "/proc/%d/root", (int)pid);
}

static bool is_same_file(const struct stat *a, const struct stat *b)
{
    return a->st_dev == b->st_dev && a->st_ino == b->st_ino;
}

/*
 * Finding the container.
 */

pid_t ovnha_cli_listener_pid(const char *path)
{
    struct ovnha_unixctl *ctl;

    if (ovnha_unixctl_open(path, ovnha_now(), &ctl, NULL) != OVNHA_OK) {
        return 0;
    }
    const pid_t pid = ovnha_unixctl_peer(ctl);

    ovnha_unixctl_close(ctl);
    return pid;
}

pid_t ovnha_cli_daemon_pid(const char *resource)
{
    char path[PATH_MAX];

    ovnha_cli_state_path(resource, OVNHA_STATE_CONTROL, path);
    return ovnha_cli_listener_pid(path);
}

/* Comparing mount namespaces would take a sandboxed systemd unit for a container. */
static pid_t if_in_container(pid_t pid)
{
    struct stat own, other;
    char root[ROOT_SIZE];

    name_root(pid, root);
    return pid > 0 && stat(root, &other) == 0 && stat("/", &own) == 0 &&
                   !is_same_file(&own, &other)
               ? pid
               : 0;
}

pid_t ovnha_cli_container_at(const char *path)
{
    return if_in_container(ovnha_cli_listener_pid(path));
}

pid_t ovnha_cli_container_of(const char *resource)
{
    return if_in_container(ovnha_cli_daemon_pid(resource));
}

/*
 * Files.
 */

/* A path that is being resolved, one component at a time. */
struct walk {
    char *done; /* the container's root and the components so far */
    size_t root_length;
    char rest[PATH_MAX];
    int n_links;
};

static void go_up(struct walk *walk)
{
    char *slash = strrchr(walk->done + walk->root_length, '/');

    if (slash) {
        *slash = '\0';
    }
}

/* If the last component is a symbolic link, replaces it with its target. */
static void follow_link(struct walk *walk)
{
    char target[PATH_MAX];
    const ssize_t n = readlink(walk->done, target, sizeof target - 1);

    if (n <= 0 || ++walk->n_links > LINKS_MAX) {
        return;
    }
    go_up(walk);
    if (target[0] == '/') {
        walk->done[walk->root_length] = '\0';
    }
    ovnha_text_copy(target + n, sizeof target - (size_t)n, walk->rest);
    ovnha_text_copy(walk->rest, sizeof walk->rest, target);
}

/* Returns false if no component is left. */
static bool take_component(struct walk *walk)
{
    const char *start = walk->rest + strspn(walk->rest, "/");
    const size_t length = strcspn(start, "/"), used = strlen(walk->done);
    char name[NAME_MAX + 1];

    snprintf(name, sizeof name, "%.*s", (int)length, start);
    memmove(walk->rest, start + length, strlen(start + length) + 1);
    if (strcmp(name, "..") == 0) {
        go_up(walk);
    } else if (name[0] && strcmp(name, ".") != 0) {
        snprintf(walk->done + used, PATH_MAX - used, "/%s", name);
        follow_link(walk);
    }
    return length > 0;
}

/* The kernel would resolve an absolute link, such as /var/run, against the host's root.
 * openat2(2) can prevent that, but yields no path, and fails for a missing file. */
void ovnha_cli_container_path(pid_t container, const char *path, char local[PATH_MAX])
{
    struct walk walk = {.done = local};

    if (!container) {
        ovnha_text_copy(local, PATH_MAX, path);
        return;
    }
    ovnha_text_copy(walk.rest, sizeof walk.rest, path);
    name_root(container, local);
    walk.root_length = strlen(local);
    while (take_component(&walk)) {
    }
}

void ovnha_cli_container_method(pid_t container, const char *method, char local[PATH_MAX])
{
    char path[PATH_MAX];

    if (strncmp(method, UNIX, strlen(UNIX)) != 0) {
        ovnha_text_copy(local, PATH_MAX, method);
        return;
    }
    ovnha_cli_container_path(container, method + strlen(UNIX), path);
    snprintf(local, PATH_MAX, UNIX "%.*s", (int)(PATH_MAX - sizeof UNIX), path);
}

bool ovnha_cli_container_shares(pid_t container, const char *path)
{
    struct stat outside, inside;
    char local[PATH_MAX];

    if (!container) {
        return true;
    }
    ovnha_cli_container_path(container, path, local);
    return path[0] == '/' && stat(path, &outside) == 0 && stat(local, &inside) == 0 &&
           is_same_file(&outside, &inside);
}
