/* SPDX-License-Identifier: Apache-2.0 */
/* Creates a temporary location constraint, and removes it however the command ends. */
#include "constraint.h"

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "cli/base/progress.h"
#include "cli/view/own_constraint.h"
#include "libovnha/base/subprocess.h"
#include "libovnha/base/wall_clock.h"
#include "removal.h"

#define LAST_MS  (10L * 1000)
#define GUARD_MS (150L * 1000)

/* More than the time that the daemons take to answer. */
#define NOTABLE_MS 5000

static void read_clock(struct ovnha_cli_work *work,
                       const struct ovnha_cli_cluster *cluster)
{
    struct ovnha_cli_dc_clock *clock = &work->dc_clock;
    const ovnha_msec asked_at = ovnha_now();
    json_auto_t *reply =
        ovnha_cli_try_ask(cluster->db->id, "ovnha/status", NULL, NOTABLE_MS);
    const int64_t there = json_integer_value(json_object_get(
        json_object_get(json_object_get(reply, "nodes"), cluster->dc), "time"));
    const int64_t ahead = there - ovnha_wall_clock_ms();

    ovnha_text_copy(clock->dc, sizeof clock->dc, cluster->dc);
    clock->is_known = there > 0;
    clock->offset_ms = there - asked_at;
    if (ahead >= NOTABLE_MS) {
        ovnha_cli_tell(work,
                       "the clock of %s, the DC, is %lld s ahead of this node's: "
                       "constraints allow for that, but synchronize the clocks",
                       cluster->dc, (long long)(ahead + 500) / 1000);
    }
}

void ovnha_cli_expiry(struct ovnha_cli_work *work,
                      const struct ovnha_cli_cluster *cluster, ovnha_msec lifetime,
                      char until[OVNHA_STAMP_SIZE])
{
    const struct ovnha_cli_dc_clock *clock = &work->dc_clock;

    if (!clock->dc[0]) {
        read_clock(work, cluster);
    }
    const int64_t here = ovnha_wall_clock_ms();
    const int64_t there = clock->is_known ? ovnha_now() + clock->offset_ms : here;

    ovnha_stamp_utc((there > here ? there : here) + lifetime, until);
}

/* The guard outlives the command, its terminal and the reader of its output. */
static int guard(int fd, void *aux)
{
    const struct ovnha_cli_constraint *constraint = aux;
    char removed;

    setsid();
    signal(SIGINT, SIG_IGN);
    signal(SIGTERM, SIG_IGN);
    signal(SIGHUP, SIG_IGN);
    if (read(fd, &removed, 1) == 1 && removed) {
        return 0;
    }
    /* The cibadmin of a command that was killed may create the constraint only now. */
    const ovnha_msec created_by = ovnha_deadline_after(ovnha_now(), OVNHA_CLI_REMOVAL_MS);
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), GUARD_MS);

    while (ovnha_cli_remove_constraint(constraint->ids.constraint, constraint->ids.rule,
                                       deadline, NULL)) {
        if (ovnha_deadline_passed(created_by, ovnha_now())) {
            return 0;
        }
        poll(NULL, 0, OVNHA_CLI_REMOVAL_PAUSE_MS);
    }
    return 1;
}

static bool start_guard(struct ovnha_cli_constraint *constraint)
{
    const struct ovnha_subprocess_options options = {.channel = OVNHA_CHANNEL_TO_CHILD,
                                                     .close_fds = true};
    struct ovnha_subprocess child;

    fflush(NULL);
    if (ovnha_subprocess_call(&options, guard, constraint, &child) !=
        OVNHA_SUBPROCESS_STARTED) {
        return false;
    }
    constraint->pid = child.pid;
    constraint->fd = child.fd;
    return true;
}

/* Closing the pipe is not enough, because later child processes keep it open. */
static void end_guard(const struct ovnha_cli_constraint *constraint, bool removed)
{
    const char word = removed ? 1 : 0;

    if (write(constraint->fd, &word, 1) == 1 && removed) {
        waitpid(constraint->pid, NULL, 0);
    }
    close(constraint->fd);
}

bool ovnha_cli_constraint_begin(struct ovnha_cli_work *work,
                                const struct ovnha_cli_cluster *cluster, const char *kind,
                                struct ovnha_cli_constraint *constraint)
{
    char who[OVNHA_CLI_OWNER_SIZE];

    ovnha_cli_format_owner(who);
    if (!ovnha_cli_constraint_ids(cluster, kind, who, &constraint->ids)) {
        ovnha_cli_complain(work, "not done: the resource name or host name cannot be "
                                 "used in a constraint ID");
        return false;
    }
    /* The constraint of a switchover is also inactive while its target has no score. */
    const struct ovnha_cli_location *earlier = ovnha_cli_constraint_of(cluster, kind);

    if (earlier && earlier->inactive && !ovnha_cli_remove_earlier(work, earlier)) {
        ovnha_cli_complain(work, "not done: constraint %s is in the way", earlier->id);
        return false;
    }
    if (!start_guard(constraint)) {
        ovnha_cli_complain(
            work, "not done: cannot start the process that removes the constraint");
        return false;
    }
    return true;
}

enum ovnha_result ovnha_cli_constraint_add(struct ovnha_cli_work *work, const char *xml,
                                           struct ovnha_err *err)
{
    const char *const argv[] = {"cibadmin",   "--create", "--scope", "constraints",
                                "--xml-text", xml,        NULL};

    return ovnha_cli_pacemaker(work, argv, err);
}

void ovnha_cli_constraint_renew(struct ovnha_cli_work *work, const char *xml)
{
    const char *const argv[] = {"cibadmin",   "--modify", "--scope", "constraints",
                                "--xml-text", xml,        NULL};
    struct ovnha_err err;

    (void)!ovnha_cli_pacemaker(work, argv, &err);
}

/* A removal that timed out may have succeeded. */
static bool is_gone(const struct ovnha_cli_work *work,
                    const struct ovnha_cli_move_ids *ids)
{
    struct ovnha_cli_cluster now = {0};
    bool gone = ovnha_cli_glance_at_last(work, &now);

    for (size_t i = 0; gone && i < now.n_own_locations; i++) {
        gone = strcmp(now.own_location[i].rule, ids->rule) != 0;
    }
    ovnha_cli_cluster_free(&now);
    return gone;
}

bool ovnha_cli_constraint_end(struct ovnha_cli_work *work,
                              struct ovnha_cli_constraint *constraint)
{
    const struct ovnha_cli_move_ids *ids = &constraint->ids;
    struct ovnha_err err = {""};

    ovnha_activity_step("Removing constraint %s", ids->constraint);
    const bool removed =
        ovnha_cli_remove_constraint(ids->constraint, ids->rule,
                                    ovnha_deadline_after(ovnha_now(), LAST_MS), &err) ||
        is_gone(work, ids);

    if (!removed) {
        ovnha_cli_complain(work,
                           "cannot remove the temporary constraint %s; process %d keeps "
                           "trying, and the constraint also expires automatically: %s",
                           ids->constraint, (int)constraint->pid, err.text);
    }
    end_guard(constraint, removed);
    return removed;
}

int ovnha_cli_put_ban(struct ovnha_cli_work *work, const char *node, const char *xml)
{
    const char *const argv[] = {"cibadmin", "--modify",    "--allow-create",
                                "--scope",  "constraints", "--xml-text",
                                xml,        NULL};

    return xml ? ovnha_cli_tell_pacemaker(work, argv)
               : ovnha_cli_complain(
                     work,
                     "not done: invalid node name '%s': rename the node without spaces, quotes, <, > and &",
                     node);
}
