/* SPDX-License-Identifier: Apache-2.0 */
/* Tests when a record that crashes the server counts as never acknowledged. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "agent/host/repair/fatal_record.h"
#include "agent/host/repair/file_repair.h"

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

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_last_record_is_acknowledged_if_the_checkpoint_covers_it),
        cmocka_unit_test(the_last_record_of_a_torn_or_replaced_file_is_acknowledged),
        cmocka_unit_test(an_earlier_record_is_acknowledged),
    };

    return cmocka_run_group_tests_name("file repair", tests, NULL, NULL);
}
