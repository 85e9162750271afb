/* SPDX-License-Identifier: Apache-2.0 */
/* Slow and hung disks: the rules, and I/O that does not complete. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <semaphore.h>
#include <sys/mman.h>
#include <unistd.h>

#include "agent/state/bounded_io.h"
#include "libovnha/base/disk_wait.h"
#include "libovnha/base/server_progress.h"
#include "libovnha/rules/disk_rule.h"

#define PID 7

static enum ovnha_stall_verdict observe(struct ovnha_stall *stall, uint64_t progress,
                                        ovnha_msec now)
{
    if (stall->pid != PID || stall->cpu != progress) {
        stall->pid = PID;
        stall->cpu = progress;
        stall->moved_at = now;
    }
    return ovnha_disk_judge(stall, OVNHA_HUNG_MS, now);
}

static void test_disk_is_hung_without_progress(void **state)
{
    struct ovnha_stall stall = {0};

    (void)state;
    assert_int_equal(observe(&stall, 1, 1000), OVNHA_BUSY);
    assert_int_equal(observe(&stall, 1, 999 + OVNHA_HUNG_MS), OVNHA_BUSY);
    assert_int_equal(observe(&stall, 1, 1000 + OVNHA_HUNG_MS), OVNHA_HUNG);
    assert_int_equal(observe(&stall, 2, 2000 + OVNHA_HUNG_MS), OVNHA_BUSY);
}

/* Also at a moment when the server is not blocked, long after the limit for a busy one.
 */
static void test_slow_disk_is_never_hung(void **state)
{
    struct ovnha_stall stall = {0};
    ovnha_msec now = 1000;

    (void)state;
    for (; now < (ovnha_msec)3 * OVNHA_BUSY_MAX_MS; now += 1000) {
        assert_int_equal(observe(&stall, (uint64_t)now / 9000, now), OVNHA_BUSY);
    }
    const struct ovnha_progress_sample computing = {.progress = stall.cpu & 0xff,
                                                    .activity = 1};
    struct ovnha_stall later = ovnha_silence_begin(PID, computing, now);

    assert_int_equal(ovnha_silence_continue(&later, &stall, now), OVNHA_BUSY);
}

static void test_age_of_unflushed_data(void **state)
{
    struct ovnha_flush_facts facts = {.flushed_at = 1000, .flushed_size = 9, .size = 9};

    (void)state;
    assert_int_equal(ovnha_unflushed_ms(&facts, 31000), 0);
    facts.is_pending = true; /* as after a compaction to the same size */
    assert_int_equal(ovnha_unflushed_ms(&facts, 31000), 30000);
    facts.is_pending = false;
    facts.size = 10; /* while the flush of another file stalls */
    assert_int_equal(ovnha_unflushed_ms(&facts, 31000), 30000);
    facts.flushed_at = 0;
    assert_int_equal(ovnha_unflushed_ms(&facts, 31000), 0);
}

static void test_completed_writes_are_progress(void **state)
{
    const int fd = open("/dev/null", O_WRONLY | O_CLOEXEC);
    const struct ovnha_disk_wait before = ovnha_disk_wait_read(getpid());

    (void)state;
    assert_int_equal(write(fd, "", 1), 1);
    assert_true(ovnha_disk_wait_read(getpid()).progress > before.progress);
    assert_false(before.is_blocked);
    close(fd);
}

static int fail_with_enospc(const void *aux)
{
    (void)aux;
    return ENOSPC;
}

static int block(const void *semaphore)
{
    return sem_wait((sem_t *)semaphore);
}

static void test_blocked_io_times_out_and_keeps_order(void **state)
{
    sem_t *disk = mmap(NULL, sizeof *disk, PROT_READ | PROT_WRITE,
                       MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    int errnum = ETIMEDOUT;

    (void)state;
    assert_int_equal(sem_init(disk, 1, 0), 0);
    assert_int_equal(ovnha_bounded_io(fail_with_enospc, NULL, 60000), ENOSPC);
    assert_int_equal(ovnha_bounded_io(block, disk, 1), ETIMEDOUT);
    assert_int_equal(ovnha_bounded_io(fail_with_enospc, NULL, 60000), ETIMEDOUT);
    sem_post(disk);
    for (int i = 0; i < 6000 && errnum == ETIMEDOUT; i++) {
        poll(NULL, 0, 10);
        errnum = ovnha_bounded_io(fail_with_enospc, NULL, 60000);
    }
    assert_int_equal(errnum, ENOSPC);
    munmap(disk, sizeof *disk);
}

static void test_slow_io_continues_in_the_background(void **state)
{
    sem_t *disk = mmap(NULL, sizeof *disk, PROT_READ | PROT_WRITE,
                       MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    struct ovnha_io_job job = {0};

    (void)state;
    assert_int_equal(sem_init(disk, 1, 0), 0);
    assert_int_equal(ovnha_io_job_run(&job, block, disk, 0, 60000), EINPROGRESS);
    assert_int_equal(ovnha_io_job_run(&job, fail_with_enospc, NULL, 60000, 1), ETIMEDOUT);
    assert_true(ovnha_io_job_runs(&job));
    sem_post(disk);
    assert_int_equal(ovnha_io_job_run(&job, fail_with_enospc, NULL, 60000, 60000), 0);
    assert_false(ovnha_io_job_runs(&job));
    munmap(disk, sizeof *disk);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_disk_is_hung_without_progress),
        cmocka_unit_test(test_slow_disk_is_never_hung),
        cmocka_unit_test(test_age_of_unflushed_data),
        cmocka_unit_test(test_completed_writes_are_progress),
        cmocka_unit_test(test_blocked_io_times_out_and_keeps_order),
        cmocka_unit_test(test_slow_io_continues_in_the_background),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
