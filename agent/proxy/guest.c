/* SPDX-License-Identifier: Apache-2.0 */
/* Prepares the agent's operations in the container of a guarded bundle. */
#include "guest.h"

#include <poll.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/process_stat.h>
#include <ovnha/text.h>

#include "agent/base/container.h"
#include "agent/base/helper_lock.h"
#include "agent/base/log.h"
#include "agent/base/memory.h"
#include "agent/state/writer.h"
#include "control.h"
#include "outage.h"

#define FORMAT OVNHA_STATE_FORMAT(OVNHA_STATE_CONTAINER)

/* The share of an operation's timeout for which it waits for the proxy. */
#define AWAIT_PERCENT 40
#define RETRY_MS      250

/* The start time of PID 1 identifies a container until the host reboots, which also
 * removes the file. */
static json_t *identify_container(void)
{
    struct ovnha_process_stat init;

    return ovnha_process_stat_read(1, &init, NULL) == OVNHA_OK
               ? json_pack("{s:i,s:I}", "format", FORMAT, "started",
                           (json_int_t)init.started)
               : NULL;
}

static bool is_absent(struct ovnha_daemon_paths paths)
{
    struct ovnha_daemon daemon;

    return ovnha_daemon_look(&paths, &daemon, NULL) == OVNHA_OK &&
           daemon.presence == OVNHA_PRESENCE_ABSENT;
}

static bool nothing_runs(const struct ovnha_context *context)
{
    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        if (!is_absent(ovnha_context_server(context, i))) {
            return false;
        }
    }
    return is_absent(ovnha_context_northd(context)) &&
           !ovnha_helper_lock_is_held(context);
}

/* The file `unbroken` stays: the host has kept its power, and so its page cache.  The
 * standing names servers by their pids, which the new container uses again. */
static void forget_processes(const struct ovnha_context *context)
{
    char path[OVNHA_PATH_SIZE];

    (void)unlink(ovnha_context_path(context, OVNHA_STATE_STANDING, path));
    if (unlink(context->paths.memory) == 0) {
        ovnha_log(LOG_INFO, "removed the runtime state of the previous container");
    }
    ovnha_outage_end(context);
    (void)unlink(context->paths.northd_pidfile);
    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        (void)unlink(context->paths.pidfile[i]);
    }
}

/* The proxy has appeared beside an instance that ovnha 1.4.0 started unguarded.  The next
 * monitor starts the daemon, and looks up the active node again by the name of its host.
 */
static void become_guarded(const struct ovnha_context *context)
{
    struct ovnha_memory memory;
    struct ovnha_err err;

    ovnha_memory_load(context, &memory);
    if (memory.guarded != OVNHA_NO) {
        return;
    }
    ovnha_log(LOG_NOTICE, "found the cluster proxy: this instance becomes guarded");
    memory.guarded = OVNHA_UNKNOWN;
    ovnha_text_copy(memory.promoted, sizeof memory.promoted,
                    memory.role == OVNHA_ROLE_ACTIVE ? context->invocation->node : "");
    if (ovnha_memory_save(context, &memory, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s", err.text);
    }
}

static void enter_container(const struct ovnha_invocation *invocation, const char *path,
                            const json_t *container)
{
    struct ovnha_context context;
    struct ovnha_err err;

    ovnha_context_init_leniently(&context, invocation);
    if (nothing_runs(&context)) {
        forget_processes(&context);
    } else {
        become_guarded(&context);
    }
    if (ovnha_state_write_json(OVNHA_STATE_CONTAINER, path, container, JSON_INDENT(1),
                               &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s", err.text);
    }
}

static void check_container(const struct ovnha_invocation *invocation)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_state_locate(invocation->state_dir, invocation->resource, OVNHA_STATE_CONTAINER,
                       path);
    json_t *known = json_load_file(path, 0, NULL), *container = identify_container();

    if (container && !json_equal(known, container)) {
        enter_container(invocation, path, container);
    }
    json_decref(known);
    json_decref(container);
}

static ovnha_msec end_of_patience(const struct ovnha_context *context)
{
    const ovnha_msec grace_ends = ovnha_outage_begin(context);
    const ovnha_msec timeout = context->invocation->timeout_ms;
    const ovnha_msec limit = context->deadline - timeout * (100 - AWAIT_PERCENT) / 100;

    return grace_ends < limit ? grace_ends : limit;
}

static enum ovnha_ocf check_start(const struct ovnha_invocation *invocation,
                                  struct ovnha_err *err)
{
    struct ovnha_context context;

    ovnha_context_init_leniently(&context, invocation);
    const enum ovnha_ocf code = ovnha_container_check(&context, err);

    if (code != OVNHA_OCF_SUCCESS) {
        return code;
    }
    if (ovnha_proxy_await(&context, end_of_patience(&context), err) == OVNHA_OK) {
        ovnha_outage_end(&context);
        return code;
    }
    /* Pacemaker truncates an exit reason to 128 characters. */
    ovnha_log(LOG_ERR, "%s", err->text);
    ovnha_fail(err, OVNHA_ERR_UNAVAILABLE,
               "this guarded bundle needs ocf:ovnha:cluster-proxy on its host: run "
               "'ovnha doctor', or see the agent's log");
    return OVNHA_OCF_ERR_GENERIC;
}

enum ovnha_ocf ovnha_guest_prepare(const struct ovnha_invocation *invocation,
                                   struct ovnha_err *err)
{
    check_container(invocation);
    return strcmp(invocation->action, "start") == 0 ? check_start(invocation, err)
                                                    : OVNHA_OCF_SUCCESS;
}

bool ovnha_guest_awaits_daemon(const struct ovnha_context *context)
{
    if (ovnha_deadline_passed(end_of_patience(context), ovnha_now())) {
        return false;
    }
    poll(NULL, 0, RETRY_MS);
    return true;
}

/* Begins an outage unless the proxy responds. */
static bool is_past_grace(const struct ovnha_context *context, struct ovnha_err *err)
{
    if (ovnha_proxy_await(context, ovnha_now(), err) == OVNHA_OK) {
        return false;
    }
    return ovnha_deadline_passed(ovnha_outage_begin(context), ovnha_now());
}

void ovnha_guest_conclude(const struct ovnha_invocation *invocation,
                          struct ovnha_answer *answer)
{
    const bool is_monitor = strcmp(invocation->action, "monitor") == 0;
    const bool is_promoted = answer->code == OVNHA_OCF_RUNNING_PROMOTED ||
                             answer->code == OVNHA_OCF_DEGRADED_PROMOTED;
    struct ovnha_context context;
    struct ovnha_err err;

    if (invocation->is_probe) {
        return;
    }
    ovnha_context_init_leniently(&context, invocation);
    if (is_monitor && is_past_grace(&context, &err) && is_promoted) {
        answer->code = OVNHA_OCF_FAILED_PROMOTED;
        ovnha_err_wrap(&err,
                       "cannot track the replicas: start ocf:ovnha:cluster-proxy on %s",
                       invocation->node);
        ovnha_text_copy(answer->reason, sizeof answer->reason, err.text);
    }
    ovnha_outage_publish(&context);
}
