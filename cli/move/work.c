/* SPDX-License-Identifier: Apache-2.0 */
/* What commands that change something share: progress, questions, signals. */
#include "work.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <time.h>
#include <unistd.h>

#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "cli/base/progress.h"
#include "move.h"
#include "cli/view/hold_search.h"
#include "cli/view/own_constraint.h"
#include "cli/view/relay.h"
#include "cli/view/survival.h"
#include "cli/view/takeover.h"
#include "not_ready.h"
#include "removal.h"

#define WORK_MS (180 * 1000)
#define TOOL_MS (30 * 1000)
#define LAST_MS (10 * 1000)
#define LOOK_MS 300
#define IDLE_MS (10 * 1000) /* what is under way by chance is over by then */

#define READ(work)                                                                       \
    ((work)->takes_services ? ovnha_cli_cluster_read_any : ovnha_cli_cluster_read)

#define COROSYNC_PIDFILE "/run/corosync.pid"

static volatile sig_atomic_t interrupted;
static int stop_fd; /* can be read when it is so; 0: there is none */

static void interrupt(int signum)
{
    const uint64_t one = 1;
    const int errnum = errno;

    (void)signum;
    interrupted = 1;
    (void)!write(stop_fd, &one, sizeof one);
    errno = errnum;
}

static void catch_signals(void)
{
    struct sigaction action = {.sa_handler = interrupt};
    static const int signals[] = {SIGINT, SIGTERM, SIGHUP};
    const int fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);

    stop_fd = fd > 0 ? fd : 0;
    for (size_t i = 0; i < sizeof signals / sizeof signals[0]; i++) {
        sigaction(signals[i], &action, NULL);
    }
    action.sa_handler = SIG_IGN;
    sigaction(SIGPIPE, &action, NULL); /* a pager that is left must not end a move */
}

bool ovnha_cli_interrupted(void)
{
    return interrupted;
}

bool ovnha_cli_pause(const struct ovnha_cli_work *work, int msec)
{
    struct pollfd stop = {.fd = stop_fd > 0 ? stop_fd : -1, .events = POLLIN};

    if (!interrupted && !ovnha_deadline_passed(work->deadline, ovnha_now())) {
        poll(&stop, 1, msec);
    }
    return !interrupted && !ovnha_deadline_passed(work->deadline, ovnha_now());
}

struct ovnha_cli_limit ovnha_cli_work_limit(const struct ovnha_cli_work *work)
{
    const ovnha_msec soon = ovnha_deadline_after(ovnha_now(), TOOL_MS);

    return (struct ovnha_cli_limit){soon < work->deadline ? soon : work->deadline,
                                    stop_fd};
}

void ovnha_cli_renew_deadline(struct ovnha_cli_work *work)
{
    const long timeout_ms = work->cli->timeout_ms;

    work->deadline =
        ovnha_deadline_after(ovnha_now(), timeout_ms > 0 ? timeout_ms : WORK_MS);
}

/* Until the node has joined the cluster, it has its own CIB, whose changes are lost. */
static bool is_booting(const struct ovnha_cli_work *work)
{
    struct ovnha_cli_cluster cluster;
    const enum ovnha_result result = ovnha_cli_cluster_read(
        work->cli->resource, ovnha_cli_work_limit(work), &cluster, NULL);
    const bool has_dc = result == OVNHA_OK && cluster.dc[0];

    ovnha_cli_cluster_free(&cluster);
    return !has_dc && result != OVNHA_ERR_MISSING;
}

static bool await_boot(struct ovnha_cli_work *work)
{
    ovnha_activity_step("Waiting for this node to join the cluster");
    while (geteuid() == 0 && access(COROSYNC_PIDFILE, F_OK) == 0 && is_booting(work)) {
        if (!ovnha_cli_pause(work, LOOK_MS)) {
            ovnha_cli_complain(work, "not done: this node has not joined the cluster: "
                                     "check 'crm_mon -1', or use another node");
            return false;
        }
    }
    return true;
}

bool ovnha_cli_remove_earlier(struct ovnha_cli_work *work,
                           const struct ovnha_cli_location *own)
{
    const bool has_expired = own->state == OVNHA_OWN_EXPIRED;
    const char *adjective = has_expired ? "expired" : "abandoned";
    struct ovnha_err err = {""};

    work->changed = true;
    if (!ovnha_cli_remove_constraint(own->id, own->rule, ovnha_cli_work_limit(work).deadline,
                           &err)) {
        ovnha_cli_tell(work, "cannot remove the %s constraint %s: %s", adjective, own->id,
                       err.text);
        return false;
    }
    ovnha_cli_tell(work, "removed the %s constraint %s of an earlier %s", adjective,
                   own->id, own->command);
    return true;
}

/* Returns true if `cluster` is outdated now. */
static bool remove_leftovers(struct ovnha_cli_work *work,
                             const struct ovnha_cli_cluster *cluster)
{
    bool has_removed = false;

    for (size_t i = 0; i < cluster->n_own_locations && cluster->quorate; i++) {
        const struct ovnha_cli_location *own = &cluster->own_location[i];

        if (!ovnha_cli_is_leftover(own)) {
            continue;
        }
        if (work->cli->dry_run) {
            ovnha_cli_tell(work, "would remove the constraint %s of an earlier %s",
                           own->id, own->command);
        } else {
            has_removed |= ovnha_cli_remove_earlier(work, own);
        }
    }
    return has_removed;
}

static bool look_without_leftovers(struct ovnha_cli_work *work,
                                   struct ovnha_cli_cluster *cluster)
{
    if (!ovnha_cli_look_when_idle(work, cluster)) {
        return false;
    }
    if (!remove_leftovers(work, cluster)) {
        return true;
    }
    ovnha_cli_cluster_free(cluster);
    return ovnha_cli_look_when_idle(work, cluster);
}

static int work_on(const struct ovnha_cli *cli, ovnha_cli_change *change, bool awaits_boot)
{
    static const char *const results[] = {[EXIT_OK] = "done",
                                          [EXIT_WARNING] = "done, look at it",
                                          [EXIT_CRITICAL] = "not done",
                                          [EXIT_UNKNOWN] = "not known"};
    struct ovnha_cli_work work = {.cli = cli, .began = ovnha_now()};
    struct ovnha_cli_cluster cluster = {0};
    int code = EXIT_UNKNOWN;

    work.takes_services = strcmp(cli->command, "restart") == 0;
    ovnha_cli_renew_deadline(&work);
    if (cli->json) {
        work.json = ovnha_cli_json_begin(OVNHA_SCHEMA_WORK);
        json_object_set_new(work.json, "command", json_string(cli->command));
        json_object_set_new(work.json, "findings", json_array());
        json_object_set_new(work.json, "events", json_array());
    }
    setvbuf(stdout, NULL, _IOLBF, 0);
    catch_signals();
    ovnha_activity_begin(cli);
    const bool has_joined = !awaits_boot || await_boot(&work);

    ovnha_activity_step("Waiting for Pacemaker to become idle");
    if (has_joined && look_without_leftovers(&work, &cluster)) {
        code = change(&work, &cluster, cli->n_operands ? cli->operand[0] : NULL);
    }
    ovnha_cli_cluster_free(&cluster);
    ovnha_activity_hide();
    if (code != EXIT_OK && work.dc_clock.dc[0] && !work.dc_clock.is_known &&
        ovnha_deadline_passed(work.deadline, ovnha_now())) {
        ovnha_cli_tell(&work,
                       "if Pacemaker did not react, compare 'date -u' here and on %s: a DC "
                       "whose clock is ahead takes a temporary constraint for expired",
                       work.dc_clock.dc);
    }
    if (work.json) {
        json_object_set_new(work.json, "result", json_string(results[code]));
        ovnha_cli_json_print(stdout, work.json);
    }
    return code;
}

int ovnha_cli_work_on(const struct ovnha_cli *cli, ovnha_cli_change *change)
{
    return work_on(cli, change, false);
}

int ovnha_cli_work_after_boot(const struct ovnha_cli *cli, ovnha_cli_change *change)
{
    return work_on(cli, change, true);
}

void ovnha_cli_tell(struct ovnha_cli_work *work, const char *format, ...)
{
    const double at = (double)(ovnha_now() - work->began) / 1000;
    char line[700];
    va_list args;

    va_start(args, format);
    vsnprintf(line, sizeof line, format, args);
    va_end(args);
    if (work->json) {
        json_array_append_new(json_object_get(work->json, "events"),
                              json_pack("{s:f,s:s}", "at", at, "text", line));
    } else {
        ovnha_activity_hide();
        printf("%6.1f s  %s\n", at, line);
        ovnha_activity_resume();
    }
}

int ovnha_cli_complain(struct ovnha_cli_work *work, const char *format, ...)
{
    char line[900];
    va_list args;

    va_start(args, format);
    vsnprintf(line, sizeof line, format, args);
    va_end(args);
    ovnha_activity_hide();
    fprintf(stderr, "ovnha: %s\n", line);
    ovnha_activity_resume();
    if (work->json) {
        json_object_set_new(work->json, "error", json_string(line));
    }
    return EXIT_CRITICAL;
}

/*
 * Findings and questions.
 */

bool ovnha_cli_tell_findings(struct ovnha_cli_work *work,
                             const struct ovnha_findings *findings)
{
    /* JSON keeps the values of ovnha_severities[]. */
    static const char *const labels[] = {[OVNHA_FINE] = "ok",
                                         [OVNHA_WARNING] = "warning",
                                         [OVNHA_CRITICAL] = "error",
                                         [OVNHA_NOT_KNOWN] = "unknown"};

    ovnha_activity_hide();
    for (size_t i = 0; i < findings->n; i++) {
        const struct ovnha_finding explained =
            ovnha_explain_not_ready(work->cli->resource, &findings->finding[i]);
        const struct ovnha_finding *one = &explained;
        const char *level = ovnha_severities[one->severity].move;
        const struct ovnha_next next = ovnha_finding_next(one);

        if (work->json) {
            json_array_append_new(json_object_get(work->json, "findings"),
                                  json_pack("{s:s,s:s,s:s}", "level", level, "text",
                                            one->text, "next", next.text));
            continue;
        }
        printf("  %-8s %s\n", labels[one->severity], one->text);
        if (next.text[0]) {
            printf("           next: %s\n", next.text);
        }
    }
    return findings->worst != OVNHA_CRITICAL;
}

bool ovnha_cli_confirm(struct ovnha_cli_work *work, const char *statement)
{
    char answer[16] = "";

    if (work->cli->yes) {
        return true;
    }
    if (work->json || !isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO)) {
        ovnha_cli_complain(work, "not done: %s; to continue, use --yes", statement);
        return false;
    }
    ovnha_activity_hide();
    printf("%s; continue? [y/N] ", statement);
    fflush(stdout);
    if (fgets(answer, sizeof answer, stdin) && (*answer == 'y' || *answer == 'Y')) {
        return true;
    }
    ovnha_cli_complain(work, "not done: not confirmed");
    return false;
}

bool ovnha_cli_accepts(struct ovnha_cli_work *work,
                       const struct ovnha_findings *findings)
{
    if (findings->worst == OVNHA_CRITICAL) {
        ovnha_cli_complain(work, "not done: the preliminary checks failed");
        return false;
    }
    return findings->worst == OVNHA_FINE ||
           ovnha_cli_confirm(work, "the preliminary checks reported warnings");
}

/*
 * Pacemaker.
 */

enum ovnha_result ovnha_cli_pacemaker(struct ovnha_cli_work *work,
                                      const char *const *argv, struct ovnha_err *err)
{
    const struct ovnha_cli_limit limit = ovnha_cli_work_limit(work);
    const struct ovnha_spawn spawn = {.argv = argv, .stop_fd = limit.stop_fd};
    struct ovnha_spawn_result result;

    ovnha_activity_step("Running %s", argv[0]);
    work->changed = true;
    return ovnha_spawn_run(&spawn, &result, limit.deadline, err);
}

int ovnha_cli_tell_pacemaker(struct ovnha_cli_work *work, const char *const *argv)
{
    for (size_t i = 1; argv[i]; i++) {
        if (strcmp(argv[i - 1], "--node") == 0 && argv[i][0] == '-') {
            return ovnha_cli_complain(
                work, "not done: %s takes the node name '%s' for options; rename the node",
                argv[0], argv[i]);
        }
    }
    struct ovnha_err err = {""};
    const enum ovnha_result result = ovnha_cli_pacemaker(work, argv, &err);

    if (result == OVNHA_ERR_TIMEOUT) {
        ovnha_cli_complain(
            work, "the change may or may not have been made; check 'crm_mon -1': %s",
            err.text);
        return EXIT_UNKNOWN;
    }
    return result == OVNHA_OK ? EXIT_OK
                              : ovnha_cli_complain(work, "not done: %s", err.text);
}

bool ovnha_cli_glance(const struct ovnha_cli_work *work,
                      struct ovnha_cli_cluster *cluster)
{
    return READ(work)(work->cli->resource, ovnha_cli_work_limit(work), cluster, NULL) ==
           OVNHA_OK;
}

bool ovnha_cli_glance_at_last(const struct ovnha_cli_work *work,
                              struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_cli_limit limit = {ovnha_deadline_after(ovnha_now(), LAST_MS), 0};

    return READ(work)(work->cli->resource, limit, cluster, NULL) == OVNHA_OK;
}

static bool look(struct ovnha_cli_work *work, struct ovnha_cli_cluster *cluster)
{
    struct ovnha_err err = {""};

    if (READ(work)(work->cli->resource, ovnha_cli_work_limit(work), cluster, &err) ==
        OVNHA_OK) {
        return true;
    }
    if (interrupted) {
        ovnha_cli_complain(work, "interrupted%s: %s",
                           work->changed ? "" : " before any change was made", err.text);
    } else {
        ovnha_cli_complain(work, "%s", err.text);
    }
    return false;
}

/* Like `ovnha status`, prefers the local daemon's replication state to the CIB's. */
static void ask_daemon(struct ovnha_cli_cluster *cluster)
{
    json_t *reply = ovnha_cli_try_judge(cluster->db->id);

    (void)ovnha_cli_take_daemon_record(cluster, reply);
    ovnha_cli_anticipate_scores(cluster, reply);
    ovnha_cli_take_paths(cluster, reply);
    json_decref(reply);
}

/* The active node stores its generation in the CIB up to 3 s after opening it.  Until
 * then, the CIB has the in-sync set of the previous generation. */
static bool has_outdated_record(const struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(cluster);

    return active && strcmp(cluster->record.attempt_node, active->name) == 0;
}

static bool may_wait(const struct ovnha_cli_work *work, ovnha_msec until)
{
    return !ovnha_deadline_passed(until, ovnha_now()) && ovnha_cli_pause(work, LOOK_MS);
}

bool ovnha_cli_look_when_idle(struct ovnha_cli_work *work,
                              struct ovnha_cli_cluster *cluster)
{
    char state[OVNHA_CLI_STATE_SIZE];
    bool known;

    if (!look(work, cluster)) {
        return false;
    }
    /* The end of another move is nothing to wait for: whoever comes second is told so at
     * once. */
    const struct ovnha_cli_location *other = ovnha_cli_move_of(cluster);
    const bool waits = !other || other->inactive;
    const ovnha_msec until = ovnha_deadline_after(ovnha_now(), waits ? IDLE_MS : 0);

    do {
        do {
            (void)ovnha_cli_cluster_state(cluster->dc, ovnha_cli_work_limit(work), state);
        } while (state[0] && strcmp(state, "S_IDLE") != 0 && may_wait(work, until));
        ovnha_cli_cluster_free(cluster);
        known = look(work, cluster);
        if (known) {
            ask_daemon(cluster);
        }
    } while (known && has_outdated_record(cluster) && may_wait(work, until));
    ovnha_text_copy(cluster->state, sizeof cluster->state, state);
    if (known) {
        ovnha_cli_search_holds(cluster, ovnha_cli_work_limit(work).deadline);
        ovnha_cli_count_votes(cluster);
    }
    return known;
}
