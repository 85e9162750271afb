/* SPDX-License-Identifier: Apache-2.0 */
/* The program ovnha-helper and its commands. */

/* ovnha-helper: what needs Pacemaker's or libxml2's weight, in a program of its
 * own.  The agent runs it for the few questions that a healthy monitor never asks.
 *
 *   ovnha-helper cluster-facts RESOURCE NODE MS
 *       prints {"managed": BOOL, "promoted": NODE or ""}, after MS milliseconds at most
 *   ovnha-helper guard-setting RESOURCE MS
 *       prints how the CIB sets the parameter guard (guard_setting.h)
 *   ovnha-helper look-up-nodes MS | look-up-nodes-again MS
 *       writes down the nodes of the cluster (node_lookup.h), for the resource that the
 *       environment describes; ends after MS milliseconds, whatever it waits for
 *   ovnha-helper set-aside MS
 *       settles what becomes of copies that were overwritten (set_aside.h), of the
 *       resource that the environment describes; MS does not limit a comparison
 *   ovnha-helper run
 *       starts the daemon (resident.h) of the resource that the environment describes,
 *       under a supervisor (helper_supervisor.h); returns when it answers commands
 *   ovnha-helper proxy
 *       becomes the cluster proxy (agent/proxy/server.h) of that resource; returns when
 *       the proxy listens */

#include <limits.h>
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <unistd.h>

#include <jansson.h>
#include <qb/qblog.h>

#include <ovnha/spawn.h>

#include "agent/loop/detach.h"
#include "agent/base/helper_client.h"
#include "agent/base/helper_lock.h"
#include "agent/base/helper_supervisor.h"
#include "agent/base/log_qb.h"
#include "agent/base/scope.h"
#include "agent/cluster/crm_mon.h"
#include "agent/cluster/guard_setting.h"
#include "agent/cluster/local_provider.h"
#include "agent/cluster/node_lookup.h"
#include "agent/host/service/ovn_services.h"
#include "agent/host/preserve/set_aside.h"
#include "agent/proxy/outage.h"
#include "agent/proxy/proxy_provider.h"
#include "agent/proxy/server.h"
#include "agent/resident/core.h"

#define CRM_MON_OUTPUT_MAX (32u * 1024 * 1024)

/* corosync answers nobody while a quorum device votes.  A start does not wait for that:
 * the copy is held until the helper knows who the others are. */
#define READY_MS 5000

/* For the lookup with which the cluster proxy starts. */
#define LOOK_UP_MS 2000

static void open_log(const struct ovnha_invocation *invocation)
{
    ovnha_log_qb_init(invocation);
    ovnha_log_begin(invocation, ovnha_log_qb_write);
}

/* Whoever ends this program does not reach crm_mon, which has a process group of its own:
 * it is ended here, in time. */
static enum ovnha_result ask_crm_mon(const char *resource, const char *node,
                                     ovnha_msec deadline,
                                     struct ovnha_cluster_facts *cluster,
                                     struct ovnha_err *err)
{
    static const char *const argv[] = {"crm_mon", "--one-shot", "--inactive",
                                       "--output-as=xml", NULL};
    const struct ovnha_spawn spawn = {.argv = argv};
    char *xml = NULL;
    enum ovnha_result result =
        ovnha_spawn_capture(&spawn, &xml, CRM_MON_OUTPUT_MAX, deadline, err);

    if (result == OVNHA_OK) {
        result = ovnha_crm_mon_parse(xml, resource, node, cluster, err);
    }
    free(xml);
    return result;
}

/* False, and said, for what is no number of milliseconds. */
static bool read_deadline(const char *text, ovnha_msec *deadline)
{
    char *end;

    errno = 0;
    const long ms = strtol(text, &end, 10);

    if (errno != 0 || end == text || *end || ms <= 0 || ms > INT_MAX) {
        fprintf(stderr,
                "invalid timeout '%s': expected a positive number of "
                "milliseconds\n",
                text);
        return false;
    }
    *deadline = ovnha_deadline_after(ovnha_now(), (int)ms);
    return true;
}

static int cluster_facts(const char *resource, const char *node, const char *ms)
{
    ovnha_msec deadline;
    struct ovnha_cluster_facts cluster;
    struct ovnha_err err;
    json_t *json;

    if (!read_deadline(ms, &deadline)) {
        return EXIT_FAILURE;
    }
    if (ask_crm_mon(resource, node, deadline, &cluster, &err) != OVNHA_OK) {
        fprintf(stderr, "%s\n", err.text);
        return EXIT_FAILURE;
    }
    json = json_pack("{s:b,s:s}", "managed", cluster.managed == OVNHA_YES, "promoted",
                     cluster.promoted);
    json_dumpf(json, stdout, 0);
    putchar('\n');
    json_decref(json);
    return EXIT_SUCCESS;
}

/* Of what asks those who have no time limit, in case that nobody is left to end it. */
static void end_after(ovnha_msec deadline)
{
    const int ms = ovnha_deadline_left(deadline, ovnha_now());
    const struct itimerval timer = {
        .it_value = {.tv_sec = ms / 1000, .tv_usec = ms % 1000 * 1000}};

    (void)signal(SIGALRM, SIG_DFL);
    setitimer(ITIMER_REAL, &timer, NULL);
}

/*
 * The resident helper: it outlives the operation that starts it.
 */

static int exit_code(enum ovnha_result result)
{
    if (result == OVNHA_ERR_UNAVAILABLE) {
        return OVNHA_HELPER_NO_COROSYNC;
    }
    return result == OVNHA_OK ? EXIT_SUCCESS : EXIT_FAILURE;
}

static void ready(enum ovnha_result result, const struct ovnha_err *err)
{
    if (result != OVNHA_OK) {
        fprintf(stderr, "%s\n", err->text);
    }
    if (!ovnha_detach_ready((unsigned char)exit_code(result))) {
        qb_log(LOG_WARNING,
               "the operation that started this daemon is no longer waiting for "
               "it");
    }
}

static void adopt_servers(const struct ovnha_invocation *invocation)
{
    struct ovnha_context context;

    ovnha_context_init_leniently(&context, invocation);
    ovnha_ovn_services_adopt(&context);
}

static void publish_outage(const struct ovnha_invocation *invocation)
{
    struct ovnha_context context;

    ovnha_context_init_leniently(&context, invocation);
    ovnha_outage_publish(&context);
}

static struct {
    char **argv;
    struct ovnha_invocation invocation;
    struct ovnha_context context; /* only the runtime files */
    unsigned attempt;
} resident;

static void daemon_ready(enum ovnha_result result, const struct ovnha_err *err)
{
    if (resident.attempt == 0) {
        if (result == OVNHA_OK && !ovnha_helper_lock_enter_supervisor(&resident.context)) {
            qb_perror(LOG_WARNING,
                      "only a monitor will restart this daemon: cannot write its lock "
                      "file in %s",
                      resident.context.paths.state_dir);
        }
        ready(result, err);
    } else if (result != OVNHA_OK && resident.attempt == 1) {
        qb_log(LOG_ERR, "cannot restart the ovnha daemon, and will keep trying: %s",
               err->text);
    }
}

static int run_daemon(unsigned attempt)
{
    const struct ovnha_invocation *invocation = &resident.invocation;

    resident.attempt = attempt;
    resident.invocation.replaces_daemon &= attempt == 0;
    unsetenv(OVNHA_REPLACES_VARIABLE);
    const int code = ovnha_resident_run(
        invocation, invocation->proxied ? &ovnha_proxy_provider : &ovnha_local_provider,
        daemon_ready);

    if (ovnha_proxy_provider_needs_restart()) {
        qb_log(LOG_NOTICE, "restarting the daemon: the cluster proxy is available again");
        execv(invocation->helper, resident.argv);
        qb_perror(LOG_ERR, "cannot run %s", invocation->helper);
    }
    if (invocation->proxied && code == EXIT_SUCCESS) {
        publish_outage(invocation);
    }
    ovnha_log_qb_fini();
    return code;
}

static int run_resident(int argc, char *argv[])
{
    int code;

    if (!ovnha_detach(READY_MS, &code)) {
        return code;
    }
    resident.argv = argv;
    ovnha_invocation_read(argc, argv, ovnha_env_variable, NULL, &resident.invocation);
    open_log(&resident.invocation);
    adopt_servers(&resident.invocation);
    ovnha_context_init_for_helper(&resident.context, &resident.invocation);
    ovnha_helper_supervise(&resident.context, run_daemon, ovnha_detach_release);
    ovnha_log_qb_fini();
    ovnha_invocation_clear(&resident.invocation);
    return EXIT_SUCCESS;
}

/*
 * The cluster proxy.
 */

/* A slow Corosync does not prevent the start, but a missing one does. */
static enum ovnha_result start_proxy(const struct ovnha_context *context, int *fd,
                                     struct ovnha_err *err)
{
    const pid_t self = getpid();

    if (ovnha_nodes_run_lookup(context, LOOK_UP_MS, err) == OVNHA_ERR_UNAVAILABLE) {
        return OVNHA_ERR_UNAVAILABLE;
    }
    ovnha_scope_create(context->invocation->resource, &self, 1, context->deadline);
    return ovnha_proxy_listen(context, fd, err);
}

static int run_proxy(int argc, char *argv[])
{
    struct ovnha_invocation invocation;
    struct ovnha_context context;
    struct ovnha_err err = {""};
    int code, fd = -1;

    if (!ovnha_detach(READY_MS, &code)) {
        return code;
    }
    ovnha_invocation_read(argc, argv, ovnha_env_variable, NULL, &invocation);
    invocation.agent = "cluster-proxy";
    open_log(&invocation);
    ovnha_context_init_for_helper(&context, &invocation);
    const enum ovnha_result result = start_proxy(&context, &fd, &err);

    ready(result, &err);
    if (result == OVNHA_OK) {
        ovnha_proxy_run(&context, &ovnha_local_provider, fd);
    }
    ovnha_log_qb_fini();
    ovnha_invocation_clear(&invocation);
    return exit_code(result);
}

/*
 * What is done once, for the resource that the environment describes.
 */

static enum ovnha_result look_up_nodes(const struct ovnha_context *context, bool again,
                                       struct ovnha_err *err)
{
    const int ms = ovnha_deadline_left(context->deadline, ovnha_now());

    return context->invocation->proxied ? ovnha_proxy_look_up_nodes(context, again, ms, err)
                                        : ovnha_node_lookup(context, err);
}

static int do_once(int argc, char *argv[])
{
    const bool settles = strcmp(argv[1], "set-aside") == 0;
    const bool again = strcmp(argv[1], "look-up-nodes-again") == 0;
    struct ovnha_invocation invocation;
    struct ovnha_context context;
    struct ovnha_err err = {""};
    ovnha_msec deadline;

    if (!read_deadline(argv[2], &deadline)) {
        return EXIT_FAILURE;
    }
    if (!settles) {
        end_after(deadline);
    }
    ovnha_invocation_read(argc, argv, ovnha_env_variable, NULL, &invocation);
    open_log(&invocation);
    /* The cluster proxy looks up the nodes without the resource's parameters. */
    if (settles) {
        ovnha_context_init_leniently(&context, &invocation);
    } else {
        ovnha_context_init_for_helper(&context, &invocation);
    }
    context.deadline = deadline;
    const enum ovnha_result result = settles ? ovnha_set_aside_settle(&context, &err)
                                             : look_up_nodes(&context, again, &err);

    if (result != OVNHA_OK) {
        fprintf(stderr, "%s\n", err.text);
    }
    if (result != OVNHA_OK && settles) {
        qb_log(LOG_ERR,
               "cannot check the old database files kept before a resync for lost "
               "writes: %s", err.text);
    }
    ovnha_log_qb_fini();
    ovnha_invocation_clear(&invocation);
    return settles && result != OVNHA_OK ? EXIT_FAILURE : exit_code(result);
}

int main(int argc, char *argv[])
{
    if (argc == 5 && strcmp(argv[1], "cluster-facts") == 0) {
        return cluster_facts(argv[2], argv[3], argv[4]);
    }
    if (argc == 4 && strcmp(argv[1], "guard-setting") == 0) {
        ovnha_msec deadline;

        return read_deadline(argv[3], &deadline)
                   ? ovnha_guard_setting_print(argv[2], deadline)
                   : EXIT_FAILURE;
    }
    if (argc == 3 && (strcmp(argv[1], "look-up-nodes") == 0 ||
                      strcmp(argv[1], "look-up-nodes-again") == 0 ||
                      strcmp(argv[1], "set-aside") == 0)) {
        return do_once(argc, argv);
    }
    if (argc == 2 && strcmp(argv[1], "run") == 0) {
        return run_resident(argc, argv);
    }
    if (argc == 2 && strcmp(argv[1], "proxy") == 0) {
        return run_proxy(argc, argv);
    }
    fprintf(stderr,
            "usage: %s cluster-facts RESOURCE NODE MS | look-up-nodes MS | "
            "look-up-nodes-again MS | guard-setting RESOURCE MS | set-aside MS | "
            "run | proxy\n",
            argv[0]);
    return EXIT_FAILURE;
}
