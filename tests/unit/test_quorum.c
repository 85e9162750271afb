/* SPDX-License-Identifier: Apache-2.0 */
/* Tracking of quorum, with a replacement for libquorum. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>
#include <corosync/quorum.h>

#include "agent/cluster/quorum.h"

#define HANDLE 7
#define FD     42

static struct {
    uint32_t type;
    int n_busy; /* calls of quorum_trackstart() that have to be repeated */
    cs_error_t connecting, dispatching;
    quorum_callbacks_t callbacks;
    const void *context;
    bool is_connected, is_tracked;
} corosync;

struct report {
    bool quorate;
    size_t n;
    uint32_t members[2];
};

static struct report report;
static struct ovnha_quorum *quorum;
static struct ovnha_err err;
static bool is_quorate;
static int quorum_fd;

cs_error_t quorum_initialize(quorum_handle_t *handle, quorum_callbacks_t *callbacks,
                             uint32_t *type)
{
    *handle = HANDLE;
    *type = corosync.type;
    corosync.callbacks = *callbacks;
    corosync.is_connected = corosync.connecting == CS_OK;
    return corosync.connecting;
}

cs_error_t quorum_finalize(quorum_handle_t handle)
{
    assert_int_equal(handle, HANDLE);
    assert_true(corosync.is_connected);
    corosync.is_connected = false;
    return CS_OK;
}

cs_error_t quorum_context_set(quorum_handle_t handle, const void *context)
{
    (void)handle;
    corosync.context = context;
    return CS_OK;
}

cs_error_t quorum_context_get(quorum_handle_t handle, const void **context)
{
    (void)handle;
    *context = corosync.context;
    return CS_OK;
}

cs_error_t quorum_trackstart(quorum_handle_t handle, unsigned flags)
{
    (void)handle;
    assert_int_equal(flags, CS_TRACK_CURRENT | CS_TRACK_CHANGES);
    corosync.is_tracked = corosync.n_busy-- <= 0;
    return corosync.is_tracked ? CS_OK : CS_ERR_TRY_AGAIN;
}

/* A change between this call and the start of tracking would be lost. */
cs_error_t quorum_getquorate(quorum_handle_t handle, int *quorate)
{
    (void)handle;
    assert_true(corosync.is_tracked);
    *quorate = 1;
    return CS_OK;
}

cs_error_t quorum_fd_get(quorum_handle_t handle, int *fd)
{
    (void)handle;
    *fd = FD;
    return CS_OK;
}

cs_error_t quorum_dispatch(quorum_handle_t handle, cs_dispatch_flags_t types)
{
    uint32_t members[] = {2, 5};

    (void)types;
    if (corosync.dispatching == CS_OK) {
        corosync.callbacks.quorum_notify_fn(handle, 0, 1, 2, members);
    }
    return corosync.dispatching;
}

static void changed(bool quorate, uint64_t ring, const uint32_t *members, size_t n,
                    void *aux)
{
    assert_int_equal(ring, 1);
    assert_int_equal(n, 2);
    *(struct report *)aux = (struct report){quorate, n, {members[0], members[1]}};
}

static enum ovnha_result open_quorum(void)
{
    return ovnha_quorum_open(changed, &report, &quorum, &is_quorate, &quorum_fd, &err);
}

static int set_up(void **state)
{
    (void)state;
    memset(&corosync, 0, sizeof corosync);
    corosync.type = QUORUM_SET;
    corosync.connecting = corosync.dispatching = CS_OK;
    report = (struct report){.quorate = true};
    is_quorate = false;
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    ovnha_quorum_close(quorum);
    return corosync.is_connected ? -1 : 0;
}

static void quorum_and_its_changes_are_reported(void **state)
{
    (void)state;
    corosync.n_busy = 2;
    assert_int_equal(open_quorum(), OVNHA_OK);
    assert_true(is_quorate);
    assert_int_equal(quorum_fd, FD);
    assert_int_equal(ovnha_quorum_dispatch(quorum, &err), OVNHA_OK);
    assert_false(report.quorate);
    assert_int_equal(report.members[0], 2);
    assert_int_equal(report.members[1], 5);
}

static void a_busy_corosync_is_not_a_lost_one(void **state)
{
    (void)state;
    assert_int_equal(open_quorum(), OVNHA_OK);
    corosync.dispatching = CS_ERR_TRY_AGAIN;
    assert_int_equal(ovnha_quorum_dispatch(quorum, &err), OVNHA_OK);
    corosync.dispatching = CS_ERR_LIBRARY;
    assert_int_equal(ovnha_quorum_dispatch(quorum, &err), OVNHA_ERR_LOST);
    assert_string_equal(err.text, "CS_ERR_LIBRARY");
}

static void a_missing_quorum_provider_is_rejected(void **state)
{
    (void)state;
    corosync.type = QUORUM_FREE;
    assert_int_equal(open_quorum(), OVNHA_ERR_INVALID);
    assert_non_null(strstr(err.text, "corosync_votequorum"));
    assert_null(quorum);
}

static void a_missing_corosync_is_unavailable(void **state)
{
    (void)state;
    corosync.connecting = CS_ERR_LIBRARY;
    assert_int_equal(open_quorum(), OVNHA_ERR_UNAVAILABLE);
    assert_null(quorum);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(quorum_and_its_changes_are_reported),
        TEST(a_busy_corosync_is_not_a_lost_one),
        TEST(a_missing_quorum_provider_is_rejected),
        TEST(a_missing_corosync_is_unavailable),
    };

    return cmocka_run_group_tests_name("quorum", tests, NULL, NULL);
}
