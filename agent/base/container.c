/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the mounts and capabilities of the container that this process runs in. */
#include "container.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/syscall.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <linux/capability.h>
#include <linux/magic.h>

#include <ovnha/text.h>

#include "agent/state/record_file.h"
#include "log.h"
#include "libovnha/base/shell_word.h"

#define ATTRIBUTE_TARGET "CRM_meta_container_attribute_target"

/*
 * Mounts.
 */

/* Podman and CRI-O create the first file, and the kubelet the second.  Docker's file also
 * remains in machines that were built from its images, but their root is a disk. */
static bool is_container(void)
{
    struct statfs root;

    return access("/run/.containerenv", F_OK) == 0 ||
           access("/dev/termination-log", F_OK) == 0 ||
           (access("/.dockerenv", F_OK) == 0 && statfs("/", &root) == 0 &&
            root.f_type == OVERLAYFS_SUPER_MAGIC);
}

/* The ID of the mount that contains the open file, or -1. */
static long read_mount(int fd)
{
    static const char key[] = "mnt_id:";
    char name[64], text[256];

    snprintf(name, sizeof name, "/proc/self/fdinfo/%d", fd);
    (void)ovnha_text_file_read(name, text, sizeof text, NULL);
    const char *line = strstr(text, key);

    return line ? strtol(line + strlen(key), NULL, 10) : -1;
}

static long mount_of(const char *path)
{
    char nearest[PATH_MAX];
    int fd;

    ovnha_text_copy(nearest, sizeof nearest, path);
    while ((fd = open(nearest, O_PATH | O_CLOEXEC)) < 0) {
        char *slash = strrchr(nearest, '/');

        if (!slash) {
            return -1;
        }
        *slash = '\0';
    }
    const long mount = read_mount(fd);

    close(fd);
    return mount;
}

bool ovnha_container_holds(const char *path)
{
    const long mount = is_container() ? mount_of(path) : -1;

    return mount >= 0 && mount == mount_of("/");
}

/*
 * Capabilities.
 */

static const struct capability {
    const char *name;
    int number;
    size_t parameter; /* offset of the Boolean that enables the feature */
    const char *effect;
} capabilities[] = {
    {"NET_RAW", CAP_NET_RAW, offsetof(struct ovnha_params, wake_clients),
     "clients are not notified of a failover"},
    {"NET_ADMIN", CAP_NET_ADMIN, offsetof(struct ovnha_params, wake_clients),
     "clients on this host are not notified of a failover"},
    {"SYS_PTRACE", CAP_SYS_PTRACE, offsetof(struct ovnha_params, long_client_queue),
     "many clients reconnect more slowly"},
};
#define N_CAPABILITIES (sizeof capabilities / sizeof capabilities[0])

static bool is_missing(const struct ovnha_params *params,
                       const struct capability *capability)
{
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct data[_LINUX_CAPABILITY_U32S_3] = {{0}};
    const bool *needed = (const bool *)((const char *)params + capability->parameter);

    return *needed && syscall(SYS_capget, &header, data) == 0 &&
           !(data[CAP_TO_INDEX(capability->number)].effective &
             CAP_TO_MASK(capability->number));
}

/*
 * The bundle.
 */

/* Pacemaker names a bundle's guest nodes BUNDLE-NUMBER.  Returns false for other names.
 */
static bool find_bundle(char bundle[OVNHA_NODE_SIZE])
{
    const char *guest = ovnha_env_parameter("CRM_meta_on_node", NULL);
    const char *dash = guest ? strrchr(guest, '-') : NULL;

    if (!dash || !dash[1] || dash[1 + strspn(dash + 1, "0123456789")]) {
        ovnha_text_copy(bundle, OVNHA_NODE_SIZE, "BUNDLE");
        return false;
    }
    snprintf(bundle, OVNHA_NODE_SIZE, "%.*s", (int)(dash - guest), guest);
    return true;
}

bool ovnha_container_is_guest(void)
{
    char bundle[OVNHA_NODE_SIZE];

    return find_bundle(bundle) && is_container();
}

static const char *mount_command(const char *path, char command[OVNHA_ERR_SIZE])
{
    char bundle[OVNHA_NODE_SIZE];

    (void)find_bundle(bundle);
    snprintf(command, OVNHA_ERR_SIZE,
             "pcs resource bundle update %.64s storage-map add source-dir=%.180s "
             "target-dir=%.180s options=rw",
             OVNHA_SHELL(bundle), OVNHA_SHELL(path), OVNHA_SHELL(path));
    return command;
}

void ovnha_container_warn_unguarded(const struct ovnha_context *context)
{
    const char *resource = context->invocation->resource;
    char command[OVNHA_ERR_SIZE];

    if (ovnha_container_is_guest()) {
        ovnha_log(LOG_WARNING,
                  "this bundle has no cluster proxy: to add it, run 'pcs resource create "
                  "%s-proxy ocf:ovnha:cluster-proxy resource=%s clone' and '%s'; see "
                  "ovnha_cluster-proxy(7)",
                  OVNHA_SHELL(resource), OVNHA_SHELL(resource),
                  mount_command(context->invocation->state_dir, command));
    }
}

static void warn_of_missing(const struct ovnha_context *context)
{
    const char *rundir = context->params.ovn_rundir;
    char bundle[OVNHA_NODE_SIZE], command[OVNHA_ERR_SIZE];

    (void)find_bundle(bundle);
    for (size_t i = 0; i < N_CAPABILITIES; i++) {
        if (is_missing(&context->params, &capabilities[i])) {
            ovnha_log(LOG_WARNING,
                      "the container lacks the capability %s, so %s: run 'pcs resource "
                      "bundle update %s container options=\"OPTIONS --cap-add=%s\"', "
                      "with its current OPTIONS",
                      capabilities[i].name, capabilities[i].effect, OVNHA_SHELL(bundle),
                      capabilities[i].name);
        }
    }
    if (ovnha_container_holds(rundir)) {
        ovnha_log(LOG_WARNING,
                  "%s is not mounted from the host, so the servers' sockets are not "
                  "available there: run '%s'",
                  rundir, mount_command(rundir, command));
    }
}

enum ovnha_ocf ovnha_container_check(const struct ovnha_context *context,
                                     struct ovnha_err *err)
{
    const struct ovnha_invocation *invocation = context->invocation;
    const char *target = ovnha_env_parameter(ATTRIBUTE_TARGET, NULL);
    const char *const required[][2] = {
        {context->paths.state_dir, invocation->state_dir},
        {context->paths.record, invocation->durable_dir},
    };
    char command[OVNHA_ERR_SIZE];

    if (invocation->guest[0] && (!target || strcasecmp(target, "host") != 0)) {
        ovnha_fail(err, OVNHA_ERR_INVALID,
                   "a guarded bundle keeps its scores on the hosts: run 'pcs resource "
                   "meta %s container-attribute-target=host'",
                   OVNHA_SHELL(invocation->resource));
        return OVNHA_OCF_ERR_CONFIGURED;
    }
    for (size_t i = 0; i < sizeof required / sizeof required[0]; i++) {
        if (ovnha_container_holds(required[i][0])) {
            /* Pacemaker truncates an exit reason to 128 characters. */
            ovnha_log(LOG_ERR, "%s is not mounted from the host: run '%s'",
                      required[i][1], mount_command(required[i][1], command));
            ovnha_fail(err, OVNHA_ERR_MISSING,
                       "a guarded bundle needs the host's %s: 'ovnha doctor' prints the "
                       "command that mounts it",
                       required[i][1]);
            return OVNHA_OCF_ERR_INSTALLED;
        }
    }
    warn_of_missing(context);
    return OVNHA_OCF_SUCCESS;
}

json_t *ovnha_container_to_json(const struct ovnha_context *context)
{
    const char *const directories[] = {context->database_dir, context->params.ovn_rundir};
    json_t *names = json_array(), *mounts = json_array();

    for (size_t i = 0; i < N_CAPABILITIES; i++) {
        if (is_missing(&context->params, &capabilities[i])) {
            json_array_append_new(names, json_string(capabilities[i].name));
        }
    }
    for (size_t i = 0; i < sizeof directories / sizeof directories[0]; i++) {
        if (ovnha_container_holds(directories[i])) {
            json_array_append_new(mounts, json_string(directories[i]));
        }
    }
    return json_pack("{s:o,s:o}", "missing-capabilities", names, "missing-mounts",
                     mounts);
}
