/* SPDX-License-Identifier: Apache-2.0 */
/* Tests the daemon's own flushes: the one of every second, and the one before the last
 * replica leaves. */
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "agent/host/database/open_file.h"
#include "libovnha/base/atomic_file.h"
#include "tests/lib/fake_disk.h"
#include "tests/lib/neighbours.h"
#include "tests/lib/wait_until.h"

enum { NB, SB, N_DBS };

/* The pauses of the child that flushes every second, which last as long as the test
 * wants. */
static struct pauses {
    _Atomic unsigned n_begun, n_ended;
    _Atomic int ms;
    _Atomic pid_t child;
} *pauses;

static struct resident *r;
static pid_t test_pid;
static const char *nb, *sb;

MOCK(int, poll, struct pollfd *fds, nfds_t n, int ms)
{
    if (getpid() == test_pid) {
        return real_poll(fds, n, ms);
    }
    pauses->ms = ms;
    pauses->child = getpid();
    const unsigned number = ++pauses->n_begun;
    int n_ready = 0;

    while (pauses->n_ended < number && n_ready == 0) {
        n_ready = real_poll(fds, n, 1);
    }
    return n_ready;
}

static void begin_next_second(void)
{
    pauses->n_ended++;
}

static void wait_for_pause(void)
{
    WAIT_UNTIL(pauses->n_begun > pauses->n_ended);
}

static void pass_a_second(void)
{
    assert_in_range(pauses->ms, 1, 1000);
    begin_next_second();
    wait_for_pause();
}

/* As ovsdb-server does it. */
static void compact(const char *path)
{
    fake_disk_write_database(path);
    assert_int_equal(ovnha_sync_directory(fake_disk_path("")), 0);
}

static void set_path(char path[OVNHA_PATH_SIZE], const char *name)
{
    ovnha_text_copy(path, OVNHA_PATH_SIZE, fake_disk_path(name));
}

static int set_up(void **state)
{
    assert_int_equal(fake_disk_set_up(state), 0);
    pauses = mmap(NULL, sizeof *pauses, PROT_READ | PROT_WRITE,
                  MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    assert_ptr_not_equal(pauses, MAP_FAILED);
    test_pid = getpid();
    r = ovnha_resident_allocate(qb_loop_create());
    assert_non_null(r);
    struct ovnha_context *context = &r->core->context;

    context->params.settings.n_dbs = N_DBS;
    context->params.settings.db[NB].database = &ovnha_databases[NB];
    context->params.settings.db[SB].database = &ovnha_databases[SB];
    r->instance->facts.settings = context->params.settings;
    set_path(context->paths.state_dir, "");
    set_path(context->paths.durable_dir, "");
    set_path(context->paths.files, "notes/files.json");
    set_path(context->paths.file[NB], "nb.db");
    set_path(context->paths.file[SB], "sb.db");
    compact(nb = context->paths.file[NB]);
    compact(sb = context->paths.file[SB]);
    return 0;
}

static int tear_down(void **state)
{
    qb_loop_t *loop = r->loop;

    ovnha_storage_stop(r);
    ovnha_resident_deallocate(r);
    qb_loop_destroy(loop);
    munmap(pauses, sizeof *pauses);
    return fake_disk_tear_down(state);
}

static void start_flushing(void)
{
    assert_int_equal(ovnha_resident_keep_files(r, NULL), OVNHA_OK);
    wait_for_pause();
    pass_a_second();
}

static void start_durable(void)
{
    r->core->context.params.synchronous = 1U << NB | 1U << SB;
    r->core->context.params.synchronous_durable = true;
    start_flushing();
    assert_true(ovnha_storage_is_flushed(r));
}

/* What the flusher of a gate or a feeder would find, or note. */
static int shared_failure(size_t i, int noted)
{
    char path[OVNHA_PATH_SIZE];
    struct ovnha_flush_state *state = ovnha_flush_state_open(
        ovnha_context_db_path(r->context, OVNHA_STATE_FLUSH, i, path));
    const int fd = open(r->context->paths.file[i], O_RDONLY | O_CLOEXEC);

    assert_non_null(state);
    assert_true(fd >= 0);
    if (noted) {
        ovnha_flush_state_note_failure(state, fd, noted);
    }
    const int errnum = ovnha_flush_state_find_failure(state, fd);

    ovnha_flush_state_close(state);
    close(fd);
    return errnum;
}

/*
 * Every second.
 */

static void assert_saved_in_a_second(const char *word)
{
    fake_disk_commit(nb, word);
    fake_disk_commit(sb, word);
    assert_false(fake_disk_keeps(nb, word));
    pass_a_second();
    assert_true(fake_disk_keeps(nb, word));
    assert_true(fake_disk_keeps(sb, word));
}

static void every_database_is_flushed_every_second(void **state)
{
    (void)state;
    start_flushing();
    assert_saved_in_a_second("first");
    assert_saved_in_a_second("second");
    compact(nb);
    assert_saved_in_a_second("third");
    assert_saved_in_a_second("fourth");
    assert_false(ovnha_storage_is_flushed(r));
}

/* File times are coarse, and can also be set. */
static void a_write_that_keeps_the_time_of_the_file_is_flushed(void **state)
{
    static const struct timespec times[] = {{.tv_sec = 1}, {.tv_sec = 1}};

    (void)state;
    assert_int_equal(utimensat(AT_FDCWD, nb, times, 0), 0);
    start_flushing();
    fake_disk_commit(nb, "row");
    assert_int_equal(utimensat(AT_FDCWD, nb, times, 0), 0);
    pass_a_second();
    assert_true(fake_disk_keeps(nb, "row"));
}

static void a_running_flush_covers_no_later_write(void **state)
{
    (void)state;
    start_durable();
    fake_disk_commit(sb, "first");
    assert_false(ovnha_storage_is_flushed(r));
    fake_disk_stall(sb);
    begin_next_second();
    WAIT_UNTIL(fake_disk_is_stalled(sb) || pauses->n_begun > pauses->n_ended);
    assert_true(ovnha_storage_synced_now(r, SB).is_pending);
    assert_false(ovnha_storage_is_flushed(r));
    const ovnha_msec written_at = ovnha_now();

    fake_disk_commit(sb, "second");
    WAIT_UNTIL(ovnha_now() > written_at);
    fake_disk_finish_flush(sb);
    wait_for_pause();
    assert_true(ovnha_storage_synced_now(r, SB).flushed_at <= written_at);
    assert_false(ovnha_storage_is_flushed(r));
    fake_disk_finish_flush(sb);
    pass_a_second();
    assert_true(fake_disk_keeps(sb, "second"));
    assert_true(ovnha_storage_is_flushed(r));
}

static void a_new_file_of_the_same_size_is_flushed_too(void **state)
{
    (void)state;
    start_durable();
    compact(nb);
    fake_disk_stall(nb);
    begin_next_second();
    WAIT_UNTIL(fake_disk_is_stalled(nb) || pauses->n_begun > pauses->n_ended);
    assert_false(ovnha_storage_is_flushed(r));
}

static void assert_only_a_rewrite_helps(void)
{
    const struct ovnha_file_synced before = ovnha_storage_synced_now(r, NB);

    for (int i = 0; i < 3; i++) {
        pass_a_second();
        const struct ovnha_file_synced synced = ovnha_storage_synced_now(r, NB);

        assert_true(synced.needs_rewrite);
        assert_int_equal(synced.errnum, EIO);
        assert_int_equal(synced.unwritable, EIO);
        assert_int_equal(synced.flushed_size, before.flushed_size);
        assert_int_equal(synced.length, before.length);
        assert_false(ovnha_storage_is_flushed(r));
        fake_disk_commit(nb, "in doubt");
    }
    compact(nb);
    assert_saved_in_a_second("afterwards");
    assert_false(ovnha_storage_synced_now(r, NB).needs_rewrite);
}

static void a_failed_flush_lasts_until_the_file_is_rewritten(void **state)
{
    (void)state;
    start_flushing();
    fake_disk_commit(nb, "row");
    fake_disk_fail(nb);
    assert_only_a_rewrite_helps();
}

static void the_flusher_learns_of_a_failed_flush(void **state)
{
    (void)state;
    start_durable();
    fake_disk_commit(sb, "row");
    fake_disk_fail(sb);
    pass_a_second();
    assert_int_equal(shared_failure(SB, 0), EIO);
    assert_int_equal(shared_failure(NB, 0), 0);
}

static void a_failure_of_the_flusher_counts(void **state)
{
    (void)state;
    start_durable();
    shared_failure(NB, EIO);
    assert_only_a_rewrite_helps();
    assert_true(ovnha_storage_is_flushed(r));
}

static void a_deleted_file_is_not_flushed(void **state)
{
    (void)state;
    start_durable();
    assert_int_equal(unlink(nb), 0);
    pass_a_second();
    assert_true(ovnha_storage_synced_now(r, NB).is_pending);
    assert_false(ovnha_storage_is_flushed(r));
}

/* Linux reports no error through a descriptor that was opened after another process had
 * seen it.  A new descriptor would have the offset 0. */
static void a_file_stays_open_between_flushes(void **state)
{
    struct stat status;
    int fd = -1;

    (void)state;
    assert_int_equal(ovnha_file_hold(nb, &fd, &status), 0);
    assert_int_equal(lseek(fd, 1, SEEK_SET), 1);
    assert_int_equal(ovnha_file_hold(nb, &fd, &status), 0);
    assert_int_equal(lseek(fd, 0, SEEK_CUR), 1);
    close(fd);
}

static bool has_restarted_child(pid_t former)
{
    ovnha_resident_watch_files(r);
    return pauses->child != former;
}

static void flushing_continues_after_its_child_is_killed(void **state)
{
    (void)state;
    start_flushing();
    const pid_t child = pauses->child;

    assert_int_equal(kill(child, SIGKILL), 0);
    WAIT_UNTIL(has_restarted_child(child));
    pauses->n_ended++;
    wait_for_pause();
    assert_saved_in_a_second("row");
}

static void the_last_writes_are_flushed_after_a_stop(void **state)
{
    (void)state;
    start_flushing();
    fake_disk_commit(sb, "row");
    ovnha_storage_stop(r);
    WAIT_UNTIL(waitpid(pauses->child, NULL, WNOHANG) != 0);
    assert_true(fake_disk_keeps(sb, "row"));
}

/*
 * Before the last replica leaves.
 */

static void stop_after_task(void *aux)
{
    (void)aux;
    if (r->synchronous->flush.task) {
        qb_loop_job_add(r->loop, QB_LOOP_LOW, NULL, stop_after_task);
    } else {
        qb_loop_stop(r->loop);
    }
}

static void finish_task(void)
{
    assert_non_null(r->synchronous->flush.task);
    qb_loop_job_add(r->loop, QB_LOOP_LOW, NULL, stop_after_task);
    qb_loop_run(r->loop);
}

static void flush_for_removal(void)
{
    r->core->context.params.synchronous = 1U << NB | 1U << SB;
    r->synchronous->n_gates = N_DBS;
    assert_true(ovnha_synchronous_delays_removal(r, true));
    assert_true(ovnha_synchronous_delays_removal(r, true));
    finish_task();
}

static void each_removal_waits_for_a_flush_of_its_own(void **state)
{
    static const char *const words[] = {"first", "second"};

    (void)state;
    for (size_t i = 0; i < 2; i++) {
        fake_disk_commit(nb, words[i]);
        fake_disk_commit(sb, words[i]);
        flush_for_removal();
        assert_false(r->synchronous->flush.has_failed);
        assert_false(ovnha_synchronous_delays_removal(r, true));
        assert_true(fake_disk_keeps(nb, words[i]));
        assert_true(fake_disk_keeps(sb, words[i]));
        assert_false(ovnha_synchronous_delays_removal(r, false));
    }
}

/* The orders may be newer than the status, and the status newer than the orders. */
static void the_flush_waits_until_every_gate_holds(void **state)
{
    struct gate_connection *connection = &r->synchronous->gate[SB].connection;

    (void)state;
    r->synchronous->n_gates = N_DBS;
    connection->link = (struct gate_link *)connection;
    for (int is_ordered = 0; is_ordered < 2; is_ordered++) {
        connection->sent.hold = is_ordered;
        connection->status = json_pack("{s:b}", "hold", !is_ordered);
        assert_true(ovnha_synchronous_delays_removal(r, true));
        assert_null(r->synchronous->flush.task);
        json_decref(connection->status);
    }
    *connection = (struct gate_connection){.link = NULL};
}

static void assert_flush_for_removal_fails(void)
{
    flush_for_removal();
    assert_true(r->synchronous->flush.has_failed);
    assert_false(r->synchronous->flush.is_done);
}

static void a_failed_flush_for_a_removal_does_not_count(void **state)
{
    (void)state;
    r->core->context.params.synchronous_durable = true;
    fake_disk_fail(nb);
    assert_flush_for_removal_fails();
    assert_int_equal(shared_failure(NB, 0), EIO);
}

static void a_flush_after_an_earlier_failure_does_not_count(void **state)
{
    (void)state;
    r->storage->files.synced[SB].needs_rewrite = true;
    r->storage->files.synced[SB].errnum = EIO;
    assert_flush_for_removal_fails();
}

static void a_missing_file_does_not_count(void **state)
{
    (void)state;
    assert_int_equal(unlink(sb), 0);
    assert_flush_for_removal_fails();
}

static void the_servers_own_file_is_flushed_for_a_removal(void **state)
{
    const char *moved = fake_disk_path("moved.db");
    struct ovnha_open_file *file = &r->storage->files.open[NB];

    (void)state;
    assert_int_equal(link(nb, moved), 0);
    fake_disk_replace_with_copy(nb);
    compact(sb);
    ovnha_text_copy(file->detached, sizeof file->detached, moved);
    fake_disk_commit(nb, "row");
    flush_for_removal();
    assert_true(fake_disk_keeps(moved, "row"));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(every_database_is_flushed_every_second),
        TEST(a_write_that_keeps_the_time_of_the_file_is_flushed),
        TEST(a_running_flush_covers_no_later_write),
        TEST(a_new_file_of_the_same_size_is_flushed_too),
        TEST(a_failed_flush_lasts_until_the_file_is_rewritten),
        TEST(the_flusher_learns_of_a_failed_flush),
        TEST(a_failure_of_the_flusher_counts),
        TEST(a_deleted_file_is_not_flushed),
        TEST(a_file_stays_open_between_flushes),
        TEST(flushing_continues_after_its_child_is_killed),
        TEST(the_last_writes_are_flushed_after_a_stop),
        TEST(each_removal_waits_for_a_flush_of_its_own),
        TEST(the_flush_waits_until_every_gate_holds),
        TEST(a_failed_flush_for_a_removal_does_not_count),
        TEST(a_flush_after_an_earlier_failure_does_not_count),
        TEST(a_missing_file_does_not_count),
        TEST(the_servers_own_file_is_flushed_for_a_removal),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
