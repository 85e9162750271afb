/* SPDX-License-Identifier: Apache-2.0 */
/* Commands of an administrator that rewrite Pacemaker's bookkeeping. */
#include "commands.h"

#include <stdio.h>

#include "agent/state/record_file.h"
#include "bookkeeping.h"
#include "disks.h"
#include "disputes.h"
#include "stories.h"

/* For a demote and a stop. */
#define SHUTDOWN_MS (2 * CALL_MS)

/* The host on which a command runs, or NULL. */
static const struct host *find_console(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (runs_pacemaker(&hosts[i]) && is_quorate(&hosts[i])) {
            return &hosts[i];
        }
    }
    return NULL;
}

static bool is_present(const struct host *host)
{
    const struct host *console = find_console();

    return console && runs_pacemaker(host) && is_reached(console, host);
}

void await_operation(const struct host *host)
{
    while (host->managed.calling) {
        pass(1);
    }
}

/*
 * Refresh and cleanup.
 */

void refresh_node(struct host *host)
{
    await_operation(host);
    const struct host *console = find_console();

    if (!console) {
        return;
    }
    if (is_present(host)) {
        host->managed.role = ROLE_STOPPED;
        host->managed.is_unknown = true;
        host->managed.is_to_recover = false;
        host->managed.start_at = 0;
        host->managed.last_result = (struct operation_result){0};
    }
    /* Pacemaker no longer knows of an instance that it would have to fence. */
    host->has_left_running = false;
    erase_results(console, host);
}

void clean_up_node(struct host *host)
{
    if (host->managed.is_to_recover || !is_present(host)) {
        refresh_node(host);
    }
}

static void for_each_present_node(void (*run)(struct host *host))
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (is_present(&hosts[i])) {
            run(&hosts[i]);
        }
    }
}

void refresh_all(void)
{
    for_each_present_node(refresh_node);
}

void clean_up_all(void)
{
    for_each_present_node(clean_up_node);
}

void clean_up_fencing_history(void)
{
    const struct host *console = find_console();

    if (console) {
        erase_fencing_history(console);
    }
}

/*
 * The whole cluster stack, and the host.
 */

void leave_cluster(struct host *host)
{
    await_operation(host);
    record_shutdown(host);
    host->is_outside = true;
    host->has_left_running |=
        host->managed.role != ROLE_STOPPED || host->managed.is_unknown;
    forget_host(host);
    host->world.score = 0;
    end_corosync(host);
    pass(100);
}

/* Pacemaker stops a managed instance first.  The others keep their quorum. */
void stop_cluster(struct host *host)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (hosts[i].is_outside || hosts[i].is_removed) {
            return;
        }
    }
    if (!is_in_maintenance && !host->is_in_maintenance) {
        host->managed.is_standby = true;
        while (host->managed.role != ROLE_STOPPED || host->managed.is_unknown) {
            pass(10);
        }
    }
    leave_cluster(host);
}

void boot(struct host *host)
{
    if (host->is_removed) {
        return;
    }
    host->is_outside = host->has_left_running = host->awaits_fencing = false;
    host->managed.is_unknown = true;
    power_on(host);
}

/* The host keeps its place in the configuration. */
void lose_host(struct host *host)
{
    const struct managed before = host->managed;

    host->awaits_fencing = runs_pacemaker(host);
    power_off(host);
    host->managed.is_banned = before.is_banned;
    host->managed.is_standby = before.is_standby;
}

void reboot_host(struct host *host)
{
    stop_cluster(host);
    clients_rest = true;
    pass(100);
    flush_host(host);
    lose_host(host);
    clients_rest = false;
    pass(10000);
    boot(host);
}

/* Corosync does not notice it, because the host is outside the cluster. */
void unplug(struct host *host)
{
    host->is_unplugged = true;
    pass(10000);
    host->is_unplugged = false;
}

/*
 * Pacemaker alone.
 */

static bool may_run_instance(const struct host *host)
{
    return host->managed.role != ROLE_STOPPED || host->managed.is_unknown;
}

/* Returns false if a managed instance has not stopped in time. */
static bool prepare_shutdown(struct host *host)
{
    const bool was_standby = host->managed.is_standby;

    await_operation(host);
    if (is_in_maintenance || host->is_in_maintenance) {
        return true;
    }
    if (host->managed.is_left_alone) {
        return false;
    }
    host->managed.is_standby = true;
    for (int ms = 0; ms < SHUTDOWN_MS && may_run_instance(host); ms += 10) {
        pass(10);
    }
    host->managed.is_standby = was_standby;
    return !may_run_instance(host);
}

void stop_pacemaker(struct host *host)
{
    if (!runs_pacemaker(host) || !prepare_shutdown(host)) {
        return;
    }
    if (!runs_pacemaker(host)) {
        return; /* it was fenced meanwhile */
    }
    const struct managed before = host->managed;

    record_shutdown(host);
    freeze_saved_cib(host);
    host->has_left_running = may_run_instance(host);
    host->lacks_pacemaker = true;
    host->world.score = 0;
    forget_host(host);
    host->managed.is_banned = before.is_banned;
    host->managed.is_standby = before.is_standby;
}

void start_pacemaker(struct host *host)
{
    if (host->is_on && host->lacks_pacemaker) {
        host->lacks_pacemaker = host->has_left_running = false;
        host->managed.is_unknown = true;
        regroup();
    }
}

/*
 * The list of nodes.
 */

static struct host *find_removed(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (hosts[i].is_removed) {
            return &hosts[i];
        }
    }
    return NULL;
}

static bool has_record(const struct host *host)
{
    return host->helper && ovnha_repl_exists(&host->helper->sync->record);
}

/* Whether the cluster would lose neither data nor its majority with this host's disk. */
static bool is_dispensable(const struct host *host)
{
    const struct host *active = promoted_host();

    if (!active || active == host) {
        return false;
    }
    if (!accepts_writes(active) || accepts_writes(host)) {
        return false;
    }
    for (size_t i = 0; i < n_hosts; i++) {
        if (&hosts[i] == host) {
            continue;
        }
        if (!is_present(&hosts[i]) || !has_record(&hosts[i])) {
            return false;
        }
    }
    return true;
}

static void note_removed_id(struct host *host)
{
    const size_t used = strlen(host->removed_ids);
    char path[96];

    snprintf(path, sizeof path, "%s/lib/ovndb/member", host->directory);
    (void)ovnha_text_file_read(path, host->removed_ids + used,
                               sizeof host->removed_ids - used, NULL);
}

bool remove_node(struct host *host)
{
    if (find_removed()) {
        return false;
    }
    if (is_present(host) && !prepare_shutdown(host)) {
        return false;
    }
    if (!is_dispensable(host)) {
        return false;
    }
    note_removed_id(host);
    host->is_removed = true;
    host->is_outside = host->has_left_running = host->awaits_fencing = false;
    host->lacks_pacemaker = host->is_in_maintenance = false;
    power_off(host);
    erase_node_entry(promoted_host(), host);
    return true;
}

static bool are_all_present(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (!hosts[i].is_removed && !is_present(&hosts[i])) {
            return false;
        }
    }
    return true;
}

static void reinstall(struct host *host, bool has_new_name)
{
    char name[OVNHA_NODE_SIZE];

    replace_disk(host);
    allow_older_record(host);
    if (has_new_name) {
        snprintf(name, sizeof name, "node%u-%u", host->id, ++host->n_renames);
        rename_host(host, name);
    }
    host->is_removed = false;
}

struct host *add_node(bool has_new_name)
{
    struct host *host = find_removed();

    if (!are_all_present()) {
        return NULL;
    }
    if (host) {
        reinstall(host, has_new_name);
    } else if (n_hosts < HOSTS_MAX) {
        host = add_host();
    } else {
        return NULL;
    }
    boot(host);
    return host;
}

/*
 * Random sequences.
 */

static void refresh_any(struct host *host)
{
    (void)host;
    refresh_all();
}

static void clean_up_any(struct host *host)
{
    (void)host;
    clean_up_all();
}

static void clean_up_history(struct host *host)
{
    (void)host;
    clean_up_fencing_history();
}

static void remove_any(struct host *host)
{
    (void)remove_node(host);
}

static void add_any(struct host *host)
{
    (void)host;
    (void)add_node(any_of(2));
}

/* The daemons may or may not have noticed the removal when the new host joins. */
static void replace(struct host *host, bool has_new_name)
{
    if (remove_node(host)) {
        pass(any_of(2) ? any_of(2000) : 40000);
        (void)add_node(has_new_name);
    }
}

static void replace_with_same_name(struct host *host)
{
    replace(host, false);
}

static void replace_with_new_name(struct host *host)
{
    replace(host, true);
}

void rewrite_any_bookkeeping(struct host *host)
{
    static const struct {
        const char *name;
        void (*run)(struct host *host);
    } commands[] = {
        {"refresh", refresh_node},
        {"refresh of all, from", refresh_any},
        {"cleanup", clean_up_node},
        {"cleanup of all, from", clean_up_any},
        {"cleanup of the fencing history, from", clean_up_history},
        {"Pacemaker stop", stop_pacemaker},
        {"Pacemaker stop", stop_pacemaker},
        {"Pacemaker start", start_pacemaker},
        {"node removal", remove_any},
        {"node addition, from", add_any},
        {"replacement under the same name", replace_with_same_name},
        {"replacement under a new name", replace_with_new_name},
    };
    const int command = any_of(sizeof commands / sizeof commands[0]);

    print_message("#   %s %s\n", commands[command].name, host->name);
    commands[command].run(host);
}

void complete_cluster(void)
{
    struct host *removed = find_removed();

    for (size_t i = 0; i < n_hosts; i++) {
        start_pacemaker(&hosts[i]);
    }
    if (removed) {
        reinstall(removed, any_of(2));
        boot(removed);
    }
}

static bool was_removed(const struct ovnha_voter *voter)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (voter->id[0] && strstr(hosts[i].removed_ids, voter->id)) {
            return true;
        }
    }
    return false;
}

static bool lacks_majority_after_removals(const struct ovnha_voters *voters)
{
    size_t n_removed = 0;

    for (size_t i = 0; i < voters->n; i++) {
        n_removed += was_removed(&voters->voter[i]);
    }
    return n_removed > 0 && 2 * n_removed >= voters->n;
}

/* A node was removed, but no active node has settled that, and the voters that remain
 * are no majority.  For all that they know, it was promoted before its removal. */
static bool awaits_removed_voter(struct host *host)
{
    if (!has_record(host)) {
        return false;
    }
    const struct ovnha_repl_state *record = &host->helper->sync->record;
    const bool lacks_majority = lacks_majority_after_removals(&record->voters) ||
                                lacks_majority_after_removals(&record->before);

    return lacks_majority && has_reason(host, "awaits-nodes");
}

/* An administrator prefers a node that is in sync. */
static struct host *choose_waiting_host(void)
{
    struct host *chosen = NULL;

    for (size_t i = 0; i < n_hosts; i++) {
        if (!awaits_removed_voter(&hosts[i])) {
            continue;
        }
        if (is_in_sync(&hosts[i], &hosts[i])) {
            return &hosts[i];
        }
        chosen = chosen ? chosen : &hosts[i];
    }
    return chosen;
}

/* The administrator ends such a wait with accept-loss, which must lose nothing here. */
void assert_all_is_well_after_removals(void)
{
    pass(SETTLE_MS);
    struct host *chosen = somebody_serves() ? NULL : choose_waiting_host();

    if (chosen) {
        print_message("#   %s awaits a removed node: accept-loss\n", chosen->name);
        forgive_dropped_writes(chosen);
        assert_keeps_all(chosen);
        assert_true(accept_loss(chosen));
        pass(SETTLE_MS);
    }
    assert_all_is_well_now();
}
