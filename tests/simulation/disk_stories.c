/* SPDX-License-Identifier: Apache-2.0 */
/* Disks that are copied or move to another machine, and what grows on them. */
#include "person_stories.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

#include <ovnha/compaction.h>
#include <ovnha/text.h>

#include "agent/host/database/damage_report.h"
#include "agent/state/writer.h"
#include "agent/host/repair/compactor.h"
#include "agent/state/record_file.h"
#include "disks.h"
#include "images.h"

/*
 * Machines.
 */

static int machine[HOSTS_MAX] = {1, 2, 3}; /* 0: its firmware does not say which it is */

MOCK(void, ovnha_machine, char text[OVNHA_MACHINE_SIZE])
{
    const int number = machine[here - hosts];

    text[0] = '\0';
    if (number) {
        snprintf(text, OVNHA_MACHINE_SIZE, "machine-%d", number);
    }
}

static void copy_disk(const struct host *from, struct host *to)
{
    restore_image(to, take_image(from));
}

/* The others wait for it, and it does not wait for itself. */
void a_renamed_host_is_still_the_one_that_has_everything(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    power_off(others[0]);
    pass(5000);
    power_off(active);
    power_off(others[1]);
    rename_host(others[1], "node3-new");
    power_on(others[0]);
    power_on(others[1]);
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), others[1]);
    power_on(active);
    assert_all_is_well();
}

/* As a virtual machine that is cloned: two nodes would be one member. */
void a_copied_disk_is_another_member(void **state)
{
    struct host *others[2], *active = start(others);
    char id[OVNHA_UUID_SIZE];

    (void)state;
    ovnha_text_copy(id, sizeof id, others[1]->helper->membership->id);
    power_off(others[0]);
    power_off(others[1]);
    copy_disk(others[1], others[0]);
    power_on(others[0]);
    pass(5000);
    power_on(others[1]);
    assert_all_is_well();
    assert_int_equal(active->helper->sync->record.voters.n, n_hosts);
    assert_string_equal(others[1]->helper->membership->id, id);
}

void a_copied_disk_that_was_full_gets_only_one_new_id(void **state)
{
    struct host *others[2];
    char id[OVNHA_UUID_SIZE];

    (void)state;
    (void)start(others);
    power_off(others[0]);
    copy_disk(others[1], others[0]);
    others[0]->state_directory = (struct directory_fault){.errnum = ENOSPC};
    power_on(others[0]);
    pass(5000);
    restore_directories(others[0]);
    assert_all_is_well();
    ovnha_text_copy(id, sizeof id, others[0]->helper->membership->id);
    power_off(others[0]);
    power_on(others[0]);
    assert_all_is_well();
    assert_string_equal(others[0]->helper->membership->id, id);
}

/* They find out when they hear each other, and the active stays what it is. */
void also_where_machines_do_not_say_which_they_are(void **state)
{
    struct host *others[2], *active;
    char id[OVNHA_UUID_SIZE];

    (void)state;
    memset(machine, 0, sizeof machine);
    write_before_the_start(&hosts[2]);
    active = start(others);
    ovnha_text_copy(id, sizeof id, active->helper->membership->id);
    for (size_t i = 0; i < 2; i++) {
        power_off(others[0]);
        copy_disk(i ? others[1] : active, others[0]);
        power_on(others[0]);
        assert_all_is_well();
        assert_int_equal(active->helper->sync->record.voters.n, n_hosts);
        assert_string_equal(active->helper->membership->id, id);
    }
    memcpy(machine, (int[]){1, 2, 3}, sizeof machine);
}

/* Nobody serves, and nobody else has everything. */
void of_two_alike_the_original_stays_what_it_is(void **state)
{
    struct host *others[2], *active;

    (void)state;
    memset(machine, 0, sizeof machine);
    write_before_the_start(&hosts[2]);
    active = start(others);
    power_off(others[0]);
    copy_disk(active, others[0]);
    others[1]->managed.is_standby = true;
    pass(5000);
    power_off(active);
    others[1]->managed.is_standby = false;
    power_on(active);
    power_on(others[0]);
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
    memcpy(machine, (int[]){1, 2, 3}, sizeof machine);
}

/* The old one is broken: the copy comes back under the name of its new machine. */
void a_disk_in_another_machine_is_the_same_member(void **state)
{
    struct host *others[2], *active = start(others);
    char id[OVNHA_UUID_SIZE];

    (void)state;
    ovnha_text_copy(id, sizeof id, active->helper->membership->id);
    power_off(active);
    machine[active - hosts] += HOSTS_MAX;
    power_on(active);
    assert_all_is_well();
    assert_string_equal(active->helper->membership->id, id);
    power_off(active);
    machine[active - hosts] += HOSTS_MAX;
    rename_host(active, "node1-new");
    power_on(active);
    assert_all_is_well();
    assert_string_equal(active->helper->membership->id, id);
}

/*
 * Compaction.
 */

#define COMPACTION_MS 2000

static struct compaction {
    unsigned life; /* of the helper */
    ovnha_msec until;
} compaction[HOSTS_MAX];

static bool is_refused;

enum ovnha_result ovnha_compactor_start(struct ovnha_compactor *compactor,
                                        const struct ovnha_context *context, size_t db,
                                        bool is_repair, struct ovnha_err *err)
{
    (void)context;
    (void)is_repair;
    (void)err;
    if (has_unloaded_files(here)) {
        fail_msg("%s overwrites files that its servers have not loaded", here->name);
    }
    for (size_t i = 0; i < n_hosts; i++) {
        if (hosts[i].helper && hosts[i].helper->roles->handover.barrier[0]) {
            fail_msg("%s moves, and would wait for %s", hosts[i].name, here->name);
        }
    }
    compactor->db = db;
    compaction[here - hosts] =
        (struct compaction){here->life, ovnha_now() + COMPACTION_MS};
    return OVNHA_OK;
}

static struct compaction *find_compaction(void)
{
    struct compaction *own = &compaction[here - hosts];

    return own->until && own->life == here->life ? own : NULL;
}

bool ovnha_compactor_runs(const struct ovnha_compactor *compactor)
{
    (void)compactor;
    return find_compaction() && ovnha_now() < find_compaction()->until;
}

bool ovnha_compactor_take(struct ovnha_compactor *compactor,
                          struct ovnha_task_outcome *outcome)
{
    if (!find_compaction() || ovnha_compactor_runs(compactor)) {
        return false;
    }
    find_compaction()->until = 0;
    if (!is_refused) {
        here->appended[compactor->db] = 0;
    }
    outcome->result =
        is_refused ? ovnha_fail(&outcome->err, OVNHA_ERR_REFUSED, "no room") : OVNHA_OK;
    return true;
}

static void assert_compacted(struct host *host, int n)
{
    json_t *judged = ask_helper(host, "ovnha/judge", "");
    json_t *files = json_object_get(judged, "files");

    for (size_t i = 0; i < DATABASES; i++) {
        const char *name = host->helper->instance->facts.settings.db[i].database->name;
        json_t *file = json_object_get(files, name);

        assert_int_equal(json_integer_value(json_object_get(file, "compactions")), n);
    }
    json_decref(judged);
}

static struct host *start_with_large_files(struct host *others[2])
{
    memset(compaction, 0, sizeof compaction);
    database_bytes = reload_bytes = OVNHA_COMPACTION_MIN_SIZE;
    return start(others);
}

/* It holds all twice then.  Meanwhile a server does nothing else, and one move may follow
 * the other. */
void a_file_that_was_loaded_is_compacted_when_all_is_calm(void **state)
{
    struct host *others[2], *active = start_with_large_files(others);

    (void)state;
    assert_compacted(others[0], 0);
    pass(10000);
    assert_compacted(others[0], 1);
    assert_compacted(active, 0);
    others[1]->managed.is_banned = active->managed.is_banned = true;
    pass(30000);
    assert_compacted(active, 0);
    assert_compacted(others[1], 1);
    pass(50000);
    assert_compacted(active, 1);
    assert_compacted(others[1], 2);
}

/* The compaction of the first load becomes due right after the second one. */
void a_replica_is_not_compacted_right_after_a_reload(void **state)
{
    struct host *others[2], *active = start_with_large_files(others);

    (void)state;
    kill_server(active, 0);
    pass(15000);
    assert_compacted(others[0], 0);
    pass(30000);
    assert_compacted(others[0], 1);
}

void a_compaction_by_the_server_is_enough(void **state)
{
    struct host *others[2];

    (void)state;
    (void)start_with_large_files(others);
    memset(others[0]->appended, 0, sizeof others[0]->appended);
    pass(100000);
    assert_compacted(others[0], 0);
    assert_compacted(others[1], 1);
}

/* A requested compaction would block both replicas at once. */
void only_a_reload_leads_to_a_compaction(void **state)
{
    struct host *others[2];

    (void)state;
    memset(compaction, 0, sizeof compaction);
    database_bytes = 1;
    reload_bytes = 80 * OVNHA_COMPACTION_MIN_SIZE;
    (void)start(others);
    for (int i = 0; i < 10; i++) {
        database_bytes += reload_bytes / 4;
        pass(10000);
    }
    others[0]->is_stuck = true;
    pass(30000);
    others[0]->is_stuck = false;
    pass(100000);
    assert_all_is_well();
    assert_compacted(others[0], 0);
    assert_compacted(others[1], 0);
}

/* One replica does not answer, so that the move takes long. */
void a_move_does_not_wait_for_that(void **state)
{
    struct host *others[2], *active = start_with_large_files(others);

    (void)state;
    others[1]->is_stuck = true;
    active->managed.is_banned = true;
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), others[0]);
}

void if_that_fails_it_is_done_later(void **state)
{
    struct host *others[2];

    (void)state;
    is_refused = true;
    (void)start_with_large_files(others);
    pass(5000);
    is_refused = false;
    pass(30000);
    assert_compacted(others[0], 0);
    pass(40000);
    assert_compacted(others[0], 1);
}

static void assert_repair(struct host *host, bool repaired, const char *error)
{
    json_t *judged = ask_helper(host, "ovnha/judge", "");
    const json_t *file = json_object_get(json_object_get(judged, "files"), "nb");
    const json_t *damage = json_object_get(file, "damage");

    assert_true(json_is_true(json_object_get(damage, "replaced")));
    assert_int_equal(json_is_true(json_object_get(damage, "repaired")), repaired);
    assert_string_equal(json_string_value(json_object_get(damage, "repair-error")),
                        error);
    json_decref(judged);
}

void a_repair_that_fails_is_reported(void **state)
{
    struct host *others[2], *active = start(others);
    const struct ovnha_context *context = active->helper->context;
    char *detached = active->helper->storage->files.open[0].detached;
    char preserved[2 * OVNHA_PATH_SIZE];

    (void)state;
    pass(SETTLE_MS);
    snprintf(preserved, sizeof preserved, "%s/ovnnb_db.1.db", context->paths.quarantine);
    assert_int_equal(ovnha_state_write(OVNHA_STATE_DAMAGE_REPORT, preserved, "", NULL),
                     OVNHA_OK);
    assert_int_equal(ovnha_damage_report_replaced(context, 0, preserved, NULL), OVNHA_OK);
    detached[0] = '/';
    is_refused = true;
    pass(SETTLE_MS);
    is_refused = false;
    assert_repair(active, false, "no room");
    detached[0] = '\0';
    assert_repair(active, true, "");
}

void a_file_is_rewritten_after_a_failed_sync(void **state)
{
    struct host *others[2], *active = start(others);
    const struct resident_files *files = &active->helper->storage->files;

    (void)state;
    pass(SETTLE_MS);
    active->has_failed_sync = true;
    for (int ms = 0; ms < SETTLE_MS && !files->n_compacted[0]; ms += 100) {
        pass(100);
    }
    active->has_failed_sync = false;
    assert_all_is_well();
    assert_int_equal(files->n_compacted[0], 1);
    assert_int_equal(files->n_compacted[1], 0);
}
