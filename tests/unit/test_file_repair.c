/* SPDX-License-Identifier: Apache-2.0 */
/* Tests what keeps a node with a damaged file from being promoted, and when a record that
 * crashes the server counts as never acknowledged. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/host/repair/fatal_record.h"
#include "agent/host/repair/file_repair.h"
#include "agent/host/repair/promotion_ban.h"

static bool is_last;

bool ovnha_fatal_record_find(const char *path, off_t size, const char *database,
                             ovnha_msec deadline, struct ovnha_fatal_record *fatal)
{
    (void)path;
    (void)size;
    (void)database;
    (void)deadline;
    *fatal = (struct ovnha_fatal_record){.offset = 100, .is_last = is_last};
    return true;
}

static bool counts_as_acknowledged(enum ovnha_file_state file, bool is_in_checkpoint)
{
    static const struct ovnha_context context = {.params.settings.db[0].database =
                                                     &ovnha_databases[0]};
    struct ovnha_step_facts found = {.path = "ovnnb_db.db", .file = file};
    struct ovnha_file_repair repair = {
        .context = &context, .found = &found, .verdict.ends_as_noted = is_in_checkpoint};

    assert_int_equal(ovnha_file_repair_run(OVNHA_SUB_FIND_FATAL_RECORD, &repair, NULL),
                     OVNHA_OK);
    assert_int_equal(found.fatal, strstr(found.damage.text, "never acknowledged")
                                      ? OVNHA_FATAL_UNSERVED
                                      : OVNHA_FATAL_SERVED);
    return found.fatal == OVNHA_FATAL_SERVED;
}

static void the_last_record_is_acknowledged_if_the_checkpoint_covers_it(void **state)
{
    (void)state;
    is_last = true;
    assert_true(counts_as_acknowledged(OVNHA_STORED_INTACT, true));
    assert_false(counts_as_acknowledged(OVNHA_STORED_INTACT, false));
}

static void the_last_record_of_a_torn_or_replaced_file_is_acknowledged(void **state)
{
    (void)state;
    is_last = true;
    assert_true(counts_as_acknowledged(OVNHA_STORED_TORN, false));
    assert_true(counts_as_acknowledged(OVNHA_STORED_REPLACED, false));
}

static void an_earlier_record_is_acknowledged(void **state)
{
    (void)state;
    is_last = false;
    assert_true(counts_as_acknowledged(OVNHA_STORED_INTACT, false));
}

static enum ovnha_result run(enum ovnha_substep substep,
                             const struct ovnha_context *context)
{
    struct ovnha_step_facts found = {.path = "ovnnb_db.db", .damage = {"bad checksum"}};
    struct ovnha_file_repair repair = {
        .context = context, .found = &found, .verdict.problem = "torn"};
    struct ovnha_err err;

    return ovnha_file_repair_run(substep, &repair, &err);
}

static void damage_bans_the_node_or_fails_the_start(void **state)
{
    static struct ovnha_context context = {.paths.durable_dir = "/tmp/ovnha-ban-XXXXXX"};
    char *directory = context.paths.durable_dir;
    char reason[OVNHA_ERR_SIZE];

    (void)state;
    assert_non_null(mkdtemp(directory));
    assert_int_equal(run(OVNHA_SUB_BAN, &context), OVNHA_OK);
    ovnha_promotion_ban_read(&context, reason, sizeof reason);
    assert_int_equal(ovnha_promotion_ban_lift(&context, NULL), OVNHA_OK);
    assert_int_equal(rmdir(directory), 0);
    assert_string_equal(reason, "bad checksum");

    fclose(fopen(directory, "w")); /* no file can be created below it */
    const enum ovnha_result result = run(OVNHA_SUB_BAN, &context);

    assert_int_equal(unlink(directory), 0);
    assert_int_not_equal(result, OVNHA_OK);
}

static void a_torn_file_ends_the_claim_to_have_every_write(void **state)
{
    static struct ovnha_context context = {.paths.unbroken = "/tmp/ovnha-claim-XXXXXX"};

    (void)state;
    assert_int_equal(close(mkstemp(context.paths.unbroken)), 0);
    assert_int_equal(run(OVNHA_SUB_NOTE_TORN, &context), OVNHA_OK);
    assert_int_equal(unlink(context.paths.unbroken), -1);
    assert_int_equal(run(OVNHA_SUB_NOTE_TORN, &context), OVNHA_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_last_record_is_acknowledged_if_the_checkpoint_covers_it),
        cmocka_unit_test(the_last_record_of_a_torn_or_replaced_file_is_acknowledged),
        cmocka_unit_test(an_earlier_record_is_acknowledged),
        cmocka_unit_test(damage_bans_the_node_or_fails_the_start),
        cmocka_unit_test(a_torn_file_ends_the_claim_to_have_every_write),
    };

    return cmocka_run_group_tests_name("file repair", tests, NULL, NULL);
}
