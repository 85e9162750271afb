/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_LIB_JOINED_DAEMON_H
#define OVNHA_TESTS_LIB_JOINED_DAEMON_H

/* A daemon that has joined the group, and gets its messages from the test.  Link with
 * $(wrap_joined_daemon) of tests/mocks.mk. */

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/resident/reporting/verify.h"
#include "tests/lib/neighbours.h"

#define SELF "node3"

static struct resident *r;
static const struct ovnha_group_callbacks *callbacks;
static json_t *sent; /* the daemon's last heartbeat */
static unsigned n_obeyed;

static enum ovnha_result group_join(const struct ovnha_provider *p, const char *name,
                                    const struct ovnha_group_callbacks *given, void *aux,
                                    struct ovnha_group **group, struct ovnha_err *err)
{
    static struct ovnha_group own = {.self = 3, .fd = -1};

    (void)p;
    (void)name;
    (void)aux;
    (void)err;
    callbacks = given;
    *group = &own;
    return OVNHA_OK;
}

static void group_try_send(struct ovnha_group *group, json_t *message)
{
    (void)group;
    json_decref(sent);
    sent = message;
}

int32_t qb_loop_poll_add(qb_loop_t *l, enum qb_loop_priority p, int32_t fd,
                         int32_t events, void *data, qb_loop_poll_dispatch_fn dispatch_fn)
{
    (void)l;
    (void)p;
    (void)fd;
    (void)events;
    (void)data;
    (void)dispatch_fn;
    return 0;
}

int32_t qb_loop_poll_del(qb_loop_t *l, int32_t fd)
{
    (void)l;
    (void)fd;
    return 0;
}

MOCK(ovnha_msec, ovnha_now, void)
{
    return 1000;
}

MOCK(json_t *, ovnha_resident_answer_to_json, const struct resident *resident)
{
    (void)resident;
    return json_null();
}

MOCK(void, ovnha_resident_learn_name, struct resident *resident, uint32_t nodeid,
     const char *name)
{
    (void)resident;
    (void)nodeid;
    (void)name;
}

MOCK(void, ovnha_resident_obey_record, struct resident *resident,
     const struct ovnha_repl_state *record, bool served)
{
    (void)resident;
    (void)record;
    (void)served;
    n_obeyed++;
}

static int set_up(void **state)
{
    r = *state = new_resident(SELF);
    r->core->context.params.settings = r->instance->facts.settings;
    fake_provider.group_join = group_join;
    fake_provider.group_try_send = group_try_send;
    assert_int_equal(ovnha_resident_join(r, NULL), OVNHA_OK);
    return 0;
}

static int tear_down(void **state)
{
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        callbacks->left(ovnha_peers_at(r, p)->nodeid, false, r);
    }
    ovnha_feeder_answers_free(r);
    ovnha_verify_free(r);
    json_decref(sent);
    sent = NULL;
    return free_resident(state);
}

#endif
