/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/deadline.h>
#include <ovnha/text.h>

#include "tests/lib/neighbours.h"

/* Node a is up, w has not been heard; Pacemaker runs no copy on w. */
static struct resident *r;
static char folder[] = "/tmp/ovnha-placement.XXXXXX";
static char go_on[64];

/* crm_simulate, which says nothing before the file `go_on` is there. */
static void write_crm_simulate(void)
{
    char program[64];

    snprintf(program, sizeof program, "%s/crm_simulate", folder);
    FILE *file = fopen(program, "w");

    assert_non_null(file);
    fprintf(file,
            "#!/bin/sh\nuntil [ -e %s ]; do sleep 0.01; done\n"
            "exec cat \"$OVNHA_SRCDIR/tests/data/placement/barred.xml\"\n",
            go_on);
    assert_int_equal(fclose(file), 0);
    assert_int_equal(chmod(program, 0755), 0);
}

static enum ovnha_result get_placement(const struct ovnha_provider *p, bool live,
                                       struct ovnha_placement *placement,
                                       struct ovnha_err *err)
{
    (void)p;
    return live ? ovnha_placement_ask("ovndb", NULL, placement, err)
                : ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "there is no CIB");
}

static int set_up(void **state)
{
    char path[4096];

    (void)state;
    r = new_resident("node2");
    if (!mkdtemp(folder)) {
        return -1;
    }
    snprintf(go_on, sizeof go_on, "%s/go-on", folder);
    snprintf(path, sizeof path, "%s:%s", folder, getenv("PATH"));
    setenv("PATH", path, 1);
    write_crm_simulate();
    r->pacemaker->score.published.is_known = true;
    r->pacemaker->score.published.score = 0;
    ovnha_text_copy(r->instance->facts.settings.resource,
                    sizeof r->instance->facts.settings.resource, "ovndb");
    return 0;
}

static int tear_down(void **state)
{
    char program[64];

    (void)state;
    snprintf(program, sizeof program, "%s/crm_simulate", folder);
    unlink(program);
    unlink(go_on);
    ovnha_resident_deallocate(r);
    return rmdir(folder);
}

static void wait_for_answer(void)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), 60000);

    while (ovnha_task_is_pending(&r->peers->placement.task) &&
           !ovnha_deadline_passed(deadline, ovnha_now())) {
        r->peers->placement.due = deadline;
        ovnha_resident_keep_placement(r);
        usleep(10000);
    }
    assert_false(ovnha_task_is_pending(&r->peers->placement.task));
}

/* Nobody serves for a moment then, and clients wait. */
static void the_scheduler_is_not_asked_in_a_move(void **state)
{
    (void)state;
    r->peers->n_peers = 1;
    r->peers->peer[0].state.present = r->peers->peer[0].beat.serves = true;
    r->peers->placement.due = 1;
    ovnha_resident_keep_placement(r);
    r->peers->peer[0].beat.serves = false;
    ovnha_resident_keep_placement(r);
    assert_false(ovnha_task_is_pending(&r->peers->placement.task));
    r->peers->n_peers = 0;
}

/* That this returns at all shows it: Pacemaker's scheduler goes on only afterwards. */
static void the_helper_goes_on_meanwhile(void **state)
{
    (void)state;
    r->peers->placement.due = 1;
    ovnha_resident_keep_placement(r);
    assert_true(ovnha_task_is_pending(&r->peers->placement.task));
    assert_false(r->peers->placement.barred);
    FILE *file = fopen(go_on, "w");

    assert_non_null(file);
    assert_int_equal(fclose(file), 0);
    wait_for_answer();
    assert_true(r->peers->placement.barred);
}

/* There is no CIB here to ask about. */
static void what_is_not_known_stays_as_it_was(void **state)
{
    (void)state;
    r->peers->placement.possible.known = true;
    r->peers->placement.possible.copies = 2;
    r->membership->configured.n = 1;
    ovnha_text_copy(r->membership->configured.node[0].name, OVNHA_NODE_SIZE, "w");
    r->peers->placement.due = 1;
    ovnha_resident_keep_placement(r);
    assert_true(ovnha_task_is_pending(&r->peers->placement.task));
    wait_for_answer();
    assert_true(r->peers->placement.possible.known);
    assert_int_equal(r->peers->placement.possible.copies, 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_scheduler_is_not_asked_in_a_move),
        cmocka_unit_test(the_helper_goes_on_meanwhile),
        cmocka_unit_test(what_is_not_known_stays_as_it_was),
    };

    fake_provider.get_placement = get_placement;
    return cmocka_run_group_tests_name("resident_placement", tests, set_up, tear_down);
}
