/* SPDX-License-Identifier: Apache-2.0 */
/* Starts, checks and stops the cluster proxy. */
#include "control.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "agent/base/helper_client.h"
#include "agent/base/log.h"
#include "agent/host/service/service.h"
#include "libovnha/base/earlier.h"

/* A restart of the proxy costs nothing, and has to be complete before a daemon that has
 * lost its sessions gives up (proxy_provider.c). */
#define PING_MS  3000
#define TERM_MS  200
#define RETRY_MS 100

void ovnha_proxy_directory(const struct ovnha_context *context,
                           char path[OVNHA_PATH_SIZE])
{
    snprintf(path, OVNHA_PATH_SIZE, "%.100s-proxy.%.140s", context->invocation->state_dir,
             context->invocation->resource);
}

void ovnha_proxy_pidfile(const struct ovnha_context *context,
                         char path[OVNHA_WIRE_PATH_SIZE])
{
    char directory[OVNHA_PATH_SIZE];

    ovnha_proxy_directory(context, directory);
    snprintf(path, OVNHA_WIRE_PATH_SIZE, "%s/proxy.pid", directory);
}

/* Fills `pidfile`, which the description borrows. */
static struct ovnha_service describe(const struct ovnha_context *context,
                                     char pidfile[OVNHA_WIRE_PATH_SIZE])
{
    ovnha_proxy_pidfile(context, pidfile);
    return (struct ovnha_service){
        .name = "the cluster proxy",
        .program = "ovnha-helper",
        .paths.pidfile = pidfile,
        .launcher = OVNHA_LAUNCH_DIRECT,
        .orphans = OVNHA_ORPHANS_NEVER,
        .term_ms = TERM_MS,
    };
}

static enum ovnha_result ping(const struct ovnha_context *context, struct ovnha_err *err)
{
    const ovnha_msec limit = ovnha_deadline_after(ovnha_now(), PING_MS);

    return ovnha_wire_ask(context, "ping", NULL,
                          ovnha_deadline_earlier(limit, context->deadline), err);
}

enum ovnha_result ovnha_proxy_check(const struct ovnha_context *context,
                                    struct ovnha_err *err)
{
    char pidfile[OVNHA_WIRE_PATH_SIZE];
    const struct ovnha_service proxy = describe(context, pidfile);
    struct ovnha_daemon process;

    if (ovnha_daemon_look(&proxy.paths, &process, err) != OVNHA_OK) {
        return OVNHA_ERR_SYSTEM;
    }
    if (process.presence == OVNHA_PRESENCE_ABSENT) {
        return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "%s is not running", proxy.name);
    }
    return ping(context, err) == OVNHA_OK ? OVNHA_OK : OVNHA_ERR_SYSTEM;
}

enum ovnha_result ovnha_proxy_stop(const struct ovnha_context *context,
                                   struct ovnha_err *err)
{
    char pidfile[OVNHA_WIRE_PATH_SIZE];
    const struct ovnha_service proxy = describe(context, pidfile);

    return ovnha_service_stop(&proxy, context->deadline, err);
}

/* Podman refuses to map a directory that does not exist, and a reboot empties /run. */
static void create_directories(const struct ovnha_invocation *invocation)
{
    char ovn_rundir[OVNHA_WIRE_PATH_SIZE];
    const char *const paths[] = {invocation->state_dir, invocation->durable_dir,
                                 ovn_rundir};

    snprintf(ovn_rundir, sizeof ovn_rundir, "%s/../ovn", invocation->state_dir);
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        if (mkdir(paths[i], 0755) != 0 && errno != EEXIST) {
            ovnha_log(LOG_WARNING, "cannot create %s: %s", paths[i], strerror(errno));
        }
    }
}

/* The proxy runs in the environment of the resource that it serves. */
enum ovnha_result ovnha_proxy_start(const struct ovnha_context *context,
                                    struct ovnha_err *err)
{
    char instance[OVNHA_NODE_SIZE + 32];
    const char *const argv[] = {context->invocation->helper, "proxy", NULL};
    const char *const environment[] = {instance, NULL};
    const struct ovnha_spawn spawn = {.argv = argv, .env_add = environment};

    create_directories(context->invocation);
    if (ovnha_proxy_check(context, err) == OVNHA_OK) {
        return OVNHA_OK;
    }
    snprintf(instance, sizeof instance, "OCF_RESOURCE_INSTANCE=%s",
             context->invocation->resource);
    enum ovnha_result result = ovnha_proxy_stop(context, err);

    if (result == OVNHA_OK) {
        result = ovnha_helper_run(&spawn, context->deadline, err);
    }
    return result == OVNHA_OK ? ovnha_proxy_await(context, context->deadline, err)
                              : result;
}

enum ovnha_result ovnha_proxy_await(const struct ovnha_context *context,
                                    ovnha_msec deadline, struct ovnha_err *err)
{
    enum ovnha_result result;

    while ((result = ping(context, err)) != OVNHA_OK && result != OVNHA_ERR_REFUSED) {
        if (ovnha_deadline_passed(deadline, ovnha_now())) {
            return OVNHA_ERR_TIMEOUT;
        }
        poll(NULL, 0, RETRY_MS);
    }
    return result;
}
