/* SPDX-License-Identifier: Apache-2.0 */
/* Moves the role, and leaves no constraint behind. */
#include "mover.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/eligibility.h>
#include <ovnha/ovsdb.h>

#include "cli/base/progress.h"
#include "cli/base/verification.h"
#include "cli/view/bundle.h"
#include "cli/view/histories.h"
#include "cli/view/judge.h"
#include "cli/view/takeover.h"
#include "cli/view/own_constraint.h"
#include "cli/view/vip.h"
#include "constraint.h"
#include "libovnha/base/json_member.h"
#include "move.h"
#include "not_ready.h"
#include "outage.h"
#include "served_wait.h"

#define LOOK_MS       400 /* a look costs a tenth of a second of a processor */
#define LAST_WRITE_MS 10000
#define NORTHD_MS     5000
#define LOAD_MS       60000
#define ASK_MS        5000
#define REPEAT_MS     250
#define NORTHD_LOCK   "ovn_northd"

struct move {
    const struct ovnha_cli_cluster *cluster; /* before it */
    const char *to, *leaving;
    /* Unless NULL, it runs before the constraint is removed, and does not renew it. */
    const struct ovnha_cli_sequel *held;
    struct ovnha_cli_constraint guard;
    ovnha_msec renew_at; /* for a lease */
    bool expects_service;
};

/*
 * The constraint that requests the promotion.
 */

/* The time beyond the command's deadline.  It allows for clocks that differ, but is short
 * if no other node may serve until then. */
#define MARGIN_MS (120L * 1000)
#define BARRED_MS 5000

/* Elsewhere, the rule applies only while the target has a promotion score.  A rule for a
 * container cannot see that score, which is an attribute of the host.  The return of a
 * lost target would therefore demote the active node. */
static bool has_lease(const struct move *m)
{
    return ovnha_cli_in_bundle(m->cluster) && !m->held;
}

static ovnha_msec lifetime(const struct ovnha_cli_work *work, const struct move *m)
{
    if (has_lease(m)) {
        return OVNHA_CLI_LEASE_MS;
    }
    return ovnha_deadline_left(work->deadline, ovnha_now()) +
           (ovnha_cli_move_bars_others(m->cluster, m->to) ? BARRED_MS : MARGIN_MS);
}

static bool format_request(struct ovnha_cli_work *work, struct move *m,
                           char xml[OVNHA_CLI_MOVE_XML_SIZE])
{
    char until[OVNHA_STAMP_SIZE];

    ovnha_cli_expiry(work, m->cluster, lifetime(work, m), until);
    m->renew_at = ovnha_deadline_after(ovnha_now(), OVNHA_CLI_RENEW_MS);
    return ovnha_cli_move_xml(m->cluster, &m->guard.ids, m->to, until, xml);
}

/*
 * Watching it.
 */

/* Until it is over, one way or another; a view that cannot be had is no view.  `why` says
 * what is missing unless it is MOVED. */
static enum ovnha_cli_move_state watch_move(struct ovnha_cli_work *work, struct move *m,
                                            char why[300])
{
    const struct ovnha_cli_cluster *before = m->cluster;
    const char *to = m->to;
    char xml[OVNHA_CLI_MOVE_XML_SIZE];
    enum ovnha_cli_move_state state = OVNHA_CLI_MOVING;
    struct ovnha_cli_cluster earlier = {0}, now = {0};

    snprintf(why, 300, "the cluster status has not been read yet");
    ovnha_activity_step("Switching over to %s", to);
    while (state == OVNHA_CLI_MOVING && ovnha_cli_pause(work, LOOK_MS)) {
        if (has_lease(m) && ovnha_deadline_passed(m->renew_at, ovnha_now()) &&
            format_request(work, m, xml)) {
            ovnha_cli_constraint_renew(work, xml);
        }
        if (ovnha_cli_glance(work, &now)) {
            ovnha_cli_move_events(earlier.documents ? &earlier : before, &now,
                                  ovnha_cli_tell, work);
            state = ovnha_cli_move_judge(before, &now, to, why);
            ovnha_activity_step("Switching over to %s%s%s", to, why[0] ? ": " : "", why);
            ovnha_cli_cluster_free(&earlier);
            earlier = now;
        } else {
            ovnha_cli_cluster_free(&now);
        }
    }
    ovnha_cli_cluster_free(&earlier);
    return state;
}

/*
 * Clients.
 */

struct clients {
    struct ovnha_cli_outage outage[OVNHA_DB_MAX];
    size_t n;
};

static void begin_clients(struct ovnha_cli_work *work,
                          const struct ovnha_cli_cluster *cluster,
                          struct clients *clients)
{
    const unsigned served = ovnha_cli_databases(cluster->db);

    ovnha_activity_step("Starting the outage measurement");
    clients->n = 0;
    if (!ovnha_cli_cluster_promoted(cluster)) {
        return; /* nobody can write before: what lasts is no outage of this move */
    }
    for (size_t i = 0; i < ovnha_n_databases; i++) {
        const struct ovnha_database *database = &ovnha_databases[i];
        struct ovnha_err err = {""};

        if (!(served & 1U << i)) {
            continue;
        }
        if (ovnha_cli_outage_begin(cluster, database, &clients->outage[clients->n],
                                   &err)) {
            clients->n++;
        } else {
            ovnha_cli_tell(work, "cannot measure the outage of %s: %s", database->schema,
                           err.text);
        }
    }
}

/* True unless a client that could write cannot any more. */
static bool report_client(struct ovnha_cli_work *work,
                          const struct ovnha_cli_outage *outage,
                          const struct ovnha_cli_outage_result *result)
{
    const char *schema = outage->database->schema;

    if (result->longest_ms < 0 ||
        (!result->at_last &&
         ovnha_serves_other_clients(work->cli->resource, outage->database->name))) {
        ovnha_cli_tell(work, "cannot measure the outage of %s: test writes to %s fail",
                       schema, outage->method);
        return true;
    }
    if (work->json) {
        json_t *all = json_object_get(work->json, "outage_ms");

        if (!all) {
            all = json_object();
            json_object_set_new(work->json, "outage_ms", all);
        }
        json_object_set_new(all, outage->database->name,
                            result->at_last ? json_integer(result->longest_ms)
                                            : json_null());
    }
    if (!result->at_last) {
        ovnha_cli_complain(work,
                           "%s does not accept writes at %s yet, so the role may move "
                           "again; for the cause: ovnha status",
                           schema, outage->method);
        return false;
    }
    ovnha_cli_tell(work, "outage of %s: %ld ms between successful writes to %s", schema,
                   result->longest_ms, outage->method);
    return true;
}

static bool end_clients(struct ovnha_cli_work *work, struct clients *clients,
                        int patience_ms)
{
    const int stop_fd = ovnha_cli_work_limit(work).stop_fd;
    bool fine = true;

    ovnha_activity_step("Finishing the outage measurement");
    for (size_t i = 0; i < clients->n; i++) {
        struct ovnha_cli_outage_result result;

        ovnha_cli_outage_end(&clients->outage[i], patience_ms, stop_fd, &result);
        if (result.stopped) {
            ovnha_cli_tell(work, "cannot measure the outage of %s: interrupted",
                           clients->outage[i].database->schema);
        } else {
            fine = report_client(work, &clients->outage[i], &result) && fine;
        }
    }
    return fine;
}

/*
 * Whether all is as it should be.
 */

static bool is_in_sync(const struct ovnha_cli_cluster *cluster, const char *active,
                       const char *const *nodes, size_t n, char why[300])
{
    const struct ovnha_repl_state *record = &cluster->record;
    const bool is_guarded = ovnha_repl_exists(record);

    if (is_guarded && active && strcmp(record->active, active) != 0) {
        snprintf(why, 300,
                 "ovnha has not recorded %s as the active node yet", active);
        return false;
    }
    for (size_t i = 0; i < n; i++) {
        const struct ovnha_cli_node *node = ovnha_cli_cluster_node(cluster, nodes[i]);

        /* The record may still name one that was stopped; its own score says that its
         * copy counts now.  Without a record, the score shows that it replicates. */
        if (!node || node->pending_op[0] || !ovnha_cli_role_runs(node->role) ||
            (is_guarded ? !ovnha_repl_is_listed(record, nodes[i]) ||
                              !node->score[0] || node->score[0] == '-'
                        : ovnha_cli_score(node->score) <= OVNHA_SCORE_HELD)) {
            snprintf(why, 300, "%s is not in sync yet", nodes[i]);
            return false;
        }
    }
    return true;
}

static bool is_hopeless(const struct ovnha_cli_cluster *before,
                        const struct ovnha_cli_cluster *now, const char *const *nodes,
                        size_t n, char why[300])
{
    for (size_t i = 0; i < n; i++) {
        if (ovnha_cli_cannot_sync(before, now, nodes[i], why)) {
            return true;
        }
    }
    return false;
}

bool ovnha_cli_await_sync(struct ovnha_cli_work *work,
                          const struct ovnha_cli_cluster *before, const char *active,
                          const char *const *nodes, size_t n, char why[300])
{
    struct ovnha_cli_cluster now = {0};
    bool done = false, hopeless = false;

    snprintf(why, 300, "%s",
             ovnha_cli_pause(work, 0) ? "Pacemaker is not responding"
                                      : "ovnha has not checked yet which nodes are in "
                                        "sync");
    ovnha_activity_step("Waiting for replication");
    do {
        if (ovnha_cli_glance(work, &now)) {
            const struct ovnha_cli_node *promoted = ovnha_cli_cluster_promoted(&now);
            json_t *judged = ovnha_cli_try_judge(now.db->id);
            const char *held = ovnha_find_held_node(judged, nodes, n);

            /* The CIB gets a new generation's state seconds after the daemons. */
            (void)ovnha_cli_take_daemon_record(&now, judged);
            /* A node that has given way is in sync, although it withholds its score. */
            ovnha_cli_anticipate_scores(&now, judged);
            json_decref(judged);
            if (held) {
                snprintf(why, 300,
                         "%s cannot replicate, because the nodes have different histories",
                         held);
                hopeless = true;
            } else if (active && (!promoted || strcmp(promoted->name, active) != 0)) {
                snprintf(why, 300, "%s is not promoted", active);
                hopeless = true; /* a constraint may keep every other node from the role */
            } else if (strcmp(ovnha_cli_cluster_state(now.dc, ovnha_cli_work_limit(work),
                                                      now.state),
                              "S_IDLE") != 0) {
                snprintf(why, 300, "a Pacemaker transition is in progress");
            } else {
                done = is_in_sync(&now, active, nodes, n, why);
                hopeless = !done && is_hopeless(before, &now, nodes, n, why);
            }
            if (!done) {
                ovnha_activity_step("Waiting for replication: %s", why);
            }
        }
        ovnha_cli_cluster_free(&now);
    } while (!done && !hopeless && ovnha_cli_pause(work, LOOK_MS));
    return done;
}

/* Why nobody waits any longer. */
static const char *cause(enum ovnha_cli_move_state state)
{
    if (ovnha_cli_interrupted()) {
        return "was interrupted";
    }
    return state == OVNHA_CLI_STRAYED ? "failed" : "timed out (--timeout)";
}

/* Who was in sync and up before is to be so again, except `leaving`, which may be "": it is
 * about to stop, and after an upgrade of the other nodes it cannot replicate. */
static bool await_others(struct ovnha_cli_work *work,
                         const struct ovnha_cli_cluster *cluster, const char *to,
                         const char *leaving)
{
    const char *nodes[OVNHA_NODES_MAX];
    char why[300];
    size_t n = 0;

    for (size_t i = 0; i < cluster->n_nodes && n < OVNHA_NODES_MAX; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        if (ovnha_cli_role_runs(node->role) && strcmp(node->name, leaving) != 0 &&
            ovnha_repl_is_listed(&cluster->record, node->name)) {
            nodes[n++] = node->name;
        }
    }
    if (!ovnha_cli_await_sync(work, cluster, to, nodes, n, why)) {
        ovnha_cli_complain(
            work, "%s was promoted, but the final check %s: %s; run 'ovnha status'", to,
            cause(ovnha_cli_pause(work, 0) ? OVNHA_CLI_STRAYED : OVNHA_CLI_MOVING), why);
        return false;
    }
    ovnha_cli_tell(work,
                   "%s is the active node, the %snodes that were in sync are in sync "
                   "again, and Pacemaker is idle",
                   to, leaving[0] ? "remaining " : "");
    return true;
}

/* By northd's own lock in the Southbound database; TLS is left to others. */
static bool check_northd(struct ovnha_cli_work *work,
                         const struct ovnha_cli_cluster *cluster)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), NORTHD_MS);
    const char *manages = ovnha_cli_pairs_get(&cluster->db->params, "manage_northd");
    struct ovnha_ovsdb *sb = NULL;
    struct ovnha_err err = {""};
    char method[300];
    bool is_free = true;

    if (!ovnha_cli_is_true(manages) || ovnha_cli_interrupted() ||
        !ovnha_cli_client_method(cluster, ovnha_database_find("sb"), method) ||
        strncmp(method, "tcp:", 4) != 0) {
        return true;
    }
    ovnha_activity_step("Checking that ovn-northd is active");
    enum ovnha_result result = ovnha_ovsdb_open(method, deadline, &sb, &err);

    while (result == OVNHA_OK && is_free) {
        result = ovnha_ovsdb_lock_is_free(sb, NORTHD_LOCK, &is_free, deadline, &err);
        if (ovnha_deadline_passed(deadline, ovnha_now()) || !is_free ||
            !ovnha_cli_pause(work, LOOK_MS)) {
            break;
        }
    }
    ovnha_ovsdb_close(sb);
    if (result == OVNHA_OK && is_free) {
        ovnha_cli_complain(work, "no ovn-northd is active (the Southbound lock is free): "
                                 "check 'crm_mon -1' and the ovn-northd log");
        return false;
    }
    ovnha_cli_tell(work, result == OVNHA_OK
                             ? "ovn-northd is active"
                             : "cannot determine whether ovn-northd is active");
    return true;
}

/*
 * The move.
 */

/* Where the role is, when it is not where it was to be: a person has to know. */
static int report_failure(struct ovnha_cli_work *work, enum ovnha_cli_move_state state,
                          const char *to, const char *why)
{
    struct ovnha_cli_cluster now = {0};
    const bool known = ovnha_cli_glance_at_last(work, &now);
    const struct ovnha_cli_node *promoted =
        known ? ovnha_cli_cluster_promoted(&now) : NULL;

    ovnha_cli_complain(
        work,
        "the switchover to %s %s: %s; active node: %s; a Pacemaker transition may still "
        "be in progress (crm_mon -1; crm_resource --wait)",
        to, cause(state), why[0] ? why : "no details are available",
        promoted ? promoted->name
        : known  ? "none"
                 : "unknown");
    ovnha_cli_cluster_free(&now);
    return ovnha_cli_interrupted() ? EXIT_UNKNOWN : EXIT_CRITICAL;
}

static void refuse_for(struct ovnha_cli_work *work, const struct ovnha_cli_location *move)
{
    struct ovnha_findings found = {0};

    ovnha_find_own_constraint(&found, OVNHA_CRITICAL, move);
    ovnha_cli_complain(work, "not done: %s", found.finding[0].text);
}

/* Of a constraint that was not made: another's may be there. */
static int report_refusal(struct ovnha_cli_work *work,
                          const struct ovnha_cli_constraint *guard,
                          enum ovnha_result result, const struct ovnha_err *err)
{
    struct ovnha_cli_cluster now = {0};
    const struct ovnha_cli_location *other =
        ovnha_cli_glance_at_last(work, &now) ? ovnha_cli_move_of(&now) : NULL;

    if (other && strcmp(other->rule, guard->ids.rule) != 0) {
        refuse_for(work, other);
    } else {
        ovnha_cli_complain(work, "not done: cannot create the location constraint: %s",
                           err->text);
    }
    ovnha_cli_cluster_free(&now);
    return result == OVNHA_ERR_TIMEOUT ? EXIT_UNKNOWN : EXIT_CRITICAL;
}

static bool is_promoted(struct ovnha_cli_work *work, const char *node)
{
    struct ovnha_cli_cluster now = {0};
    const struct ovnha_cli_node *promoted =
        ovnha_cli_glance_at_last(work, &now) ? ovnha_cli_cluster_promoted(&now) : NULL;
    const bool is = promoted && strcmp(promoted->name, node) == 0;

    ovnha_cli_cluster_free(&now);
    return is;
}

/* An exit code. */
static int check_result(struct ovnha_cli_work *work, const struct move *m,
                        struct clients *clients)
{
    bool fine = await_others(work, m->cluster, m->to, m->leaving);

    if (m->expects_service && !ovnha_cli_await_service(work, m->cluster, m->to)) {
        end_clients(work, clients, 0);
        return ovnha_cli_interrupted() ? EXIT_UNKNOWN : EXIT_CRITICAL;
    }
    fine = end_clients(work, clients, LAST_WRITE_MS) && fine;
    fine = check_northd(work, m->cluster) && fine;
    if (ovnha_cli_interrupted()) {
        return EXIT_UNKNOWN;
    }
    /* The caller may stop the former active node next, and the role may be back there. */
    if (!is_promoted(work, m->to)) {
        ovnha_cli_complain(work,
                           "the switchover failed: %s is not known to be active any "
                           "more; for the cause: ovnha status",
                           m->to);
        return ovnha_cli_interrupted() ? EXIT_UNKNOWN : EXIT_CRITICAL;
    }
    return fine ? EXIT_OK : EXIT_WARNING;
}

static int move_now(struct ovnha_cli_work *work, struct move *m)
{
    struct ovnha_err err = {""};
    struct clients clients;
    char why[300] = "", xml[OVNHA_CLI_MOVE_XML_SIZE];
    enum ovnha_cli_move_state state = OVNHA_CLI_MOVING;
    int code = EXIT_OK;

    if (!ovnha_cli_constraint_begin(work, m->cluster, OVNHA_CLI_TO_MOVE, &m->guard)) {
        return EXIT_CRITICAL;
    }
    m->expects_service = ovnha_cli_expects_service(m->cluster, m->to);
    begin_clients(work, m->cluster, &clients);
    ovnha_cli_tell(work, "requesting the promotion of %s (constraint %s)", m->to,
                   m->guard.ids.constraint);
    const enum ovnha_result result =
        format_request(work, m, xml)
            ? ovnha_cli_constraint_add(work, xml, &err)
            : ovnha_fail(&err, OVNHA_ERR_INVALID,
                         "cannot build a location constraint for node '%s'", m->to);

    if (result == OVNHA_OK) {
        state = watch_move(work, m, why);
    }
    if (state == OVNHA_CLI_MOVED && m->held) {
        code = check_result(work, m, &clients);
        code = m->held->run(work, code, m->held->aux);
    }
    const bool removed = ovnha_cli_constraint_end(work, &m->guard);

    if (removed && result == OVNHA_OK) {
        ovnha_cli_tell(work, "removed constraint %s", m->guard.ids.constraint);
    }
    if (state != OVNHA_CLI_MOVED) {
        end_clients(work, &clients, 0);
        return result == OVNHA_OK ? report_failure(work, state, m->to, why)
                                  : report_refusal(work, &m->guard, result, &err);
    }
    if (!m->held) {
        code = check_result(work, m, &clients);
    }
    return code == EXIT_OK && !removed ? EXIT_WARNING : code;
}

/* The checks of `m.cluster` are out of date. */
static int move_after_wait(struct ovnha_cli_work *work, struct move m)
{
    struct ovnha_cli_cluster now = {0};
    struct ovnha_findings findings = {0};
    int code = EXIT_UNKNOWN;

    ovnha_cli_renew_deadline(work);
    ovnha_activity_step("Repeating the checks");
    if (ovnha_cli_look_when_idle(work, &now)) {
        ovnha_cli_preflight_again(m.cluster, &now, m.to, m.leaving, &findings);
        if (findings.n > 0) {
            ovnha_cli_tell(work, "the cluster changed while %s was loading", m.to);
        }
        (void)ovnha_cli_tell_findings(work, &findings);
        m.cluster = &now;
        code = ovnha_cli_accepts(work, &findings) ? move_now(work, &m) : EXIT_CRITICAL;
    }
    ovnha_cli_cluster_free(&now);
    return code;
}

static const char relay[] = "the relay", score[] = "the promotion score";

/* Returns what is loading, or NULL.  An unguarded instance has no daemon. */
static const char *find_loading(const char *resource, const char *node)
{
    json_t *json = ovnha_cli_try_ask(resource, "ovnha/prepare", node, ASK_MS);
    const bool loads = json_is_false(json_object_get(json, "ready"));
    const bool is_relay = json_is_true(json_object_get(json, "relay"));
    const bool is_score = json_is_true(json_object_get(json, "score"));

    json_decref(json);
    return !loads ? NULL : is_relay ? relay : is_score ? score : "ovn-northd";
}

/* Waits up to a minute until ovn-northd on `node` has loaded the databases.  After the
 * promotion, its download would block the clients.  Likewise for a relay that takes over
 * the chassis, which is then required unless --force is given.  Sets `awaited` to the
 * name of the last that was loading, or to NULL.  Returns false if the command must end.
 */
static bool warm_target(struct ovnha_cli_work *work, const char *resource,
                        const char *node, const char **awaited)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), LOAD_MS);

    *awaited = NULL;
    for (const char *loading; (loading = find_loading(resource, node));) {
        *awaited = loading;
        if (ovnha_deadline_passed(deadline, ovnha_now()) &&
            (loading != relay || work->cli->force)) {
            ovnha_cli_tell(work, "%s on %s has not %s within %d s; continuing", loading,
                           node, loading == score ? "returned" : "loaded",
                           LOAD_MS / 1000);
            return true;
        }
        ovnha_activity_step("Waiting for %s on %s%s", loading, node,
                            loading == score ? "" : " to load the databases");
        if (!ovnha_cli_pause(work, REPEAT_MS)) {
            if (loading == relay) {
                ovnha_cli_tell(
                    work,
                    "the relay on %s is behind: check its log there, or add --force",
                    node);
            }
            return false;
        }
    }
    return true;
}

int ovnha_cli_verify_target(struct ovnha_cli_work *work, const char *resource,
                            const char *node)
{
    struct ovnha_verify_session session;
    struct ovnha_err err = {"inconclusive; --force accepts that"};
    json_t *results;

    ovnha_cli_tell(work, "%s cannot log the changes that it skips: verifying it", node);
    ovnha_verify_session_init(&session, resource);
    session.ms_per_mb = work->cli->timeout_ms > 0 ? 0 : OVNHA_VERIFY_MS_PER_MB;
    (void)!ovnha_verification_run(&session, &results, work->deadline, &err);
    for (size_t i = json_array_size(results); i-- > 0;) {
        if (strcmp(ovnha_json_string(json_array_get(results, i), "node"), node) != 0) {
            json_array_remove(results, i);
        }
    }
    const int code = ovnha_verification_exit_code(results);

    json_decref(results);
    ovnha_cli_renew_deadline(work);
    if (code == EXIT_OK || (code != EXIT_CRITICAL && work->cli->force)) {
        ovnha_cli_tell(work, "%s is %s", node, code == EXIT_OK ? "equal" : "unverified");
        return EXIT_OK;
    }
    return ovnha_cli_complain(
        work, "not done: %s may lack changes (%s): run 'ovnha verify'", node,
        code == EXIT_CRITICAL ? "diverged or damaged" : err.text);
}

static int move(struct ovnha_cli_work *work, const struct ovnha_cli_cluster *cluster,
                const char *to, const char *leaving, const struct ovnha_cli_sequel *held)
{
    const struct ovnha_cli_location *other = ovnha_cli_move_of(cluster);
    struct move m = {.cluster = cluster, .to = to, .leaving = leaving, .held = held};
    const char *awaited;

    if (other && !other->inactive) {
        refuse_for(work, other);
        return EXIT_CRITICAL;
    }
    if (!warm_target(work, cluster->db->id, to, &awaited)) {
        ovnha_cli_complain(work, "not done: the wait for %s on %s %s", awaited, to,
                           cause(OVNHA_CLI_MOVING));
        return ovnha_cli_interrupted() ? EXIT_UNKNOWN : EXIT_CRITICAL;
    }
    /* Without an active node, a refusal would only prolong the outage. */
    const bool lacks_log =
        ovnha_cli_cluster_promoted(cluster) && ovnha_lacks_log(cluster->db->id, to);

    if (lacks_log && ovnha_cli_verify_target(work, cluster->db->id, to) != EXIT_OK) {
        return ovnha_cli_interrupted() ? EXIT_UNKNOWN : EXIT_CRITICAL;
    }
    return awaited || lacks_log ? move_after_wait(work, m) : move_now(work, &m);
}

int ovnha_cli_move(struct ovnha_cli_work *work, const struct ovnha_cli_cluster *cluster,
                   const char *to)
{
    return move(work, cluster, to, "", NULL);
}

int ovnha_cli_move_away(struct ovnha_cli_work *work,
                        const struct ovnha_cli_cluster *cluster, const char *from,
                        const struct ovnha_cli_sequel *sequel)
{
    const char *to = ovnha_cli_preflight_successor(cluster, from);
    /* In strict mode, writes resume only when the one replica is in sync. */
    const char *leaving =
        ovnha_cli_is_strict(cluster->db) && cluster->record.in_sync.n <= 2 ? "" : from;

    if (!to[0]) {
        ovnha_cli_tell(
            work, "no node can take over the active role; continuing because of --force");
        return sequel->run(work, EXIT_WARNING, sequel->aux);
    }
    return ovnha_cli_role_returns(cluster, from, to)
               ? move(work, cluster, to, leaving, sequel)
               : sequel->run(work, move(work, cluster, to, leaving, NULL), sequel->aux);
}
