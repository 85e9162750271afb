/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a server that does not respond is busy or hung. */
#include "server_progress.h"

#include <string.h>

/* Ten times what a load or a reply of that size takes on an idle host. */
#define COMPUTATION_MS_PER_GIB 60000

_Static_assert(sizeof(struct ovnha_progress_sample) == sizeof(uint64_t),
               "a sample must fit into struct ovnha_stall");

static struct ovnha_progress_sample sample_of(const struct ovnha_stall *stall)
{
    struct ovnha_progress_sample sample;

    memcpy(&sample, &stall->cpu, sizeof sample);
    return sample;
}

struct ovnha_stall ovnha_silence_begin(pid_t pid, struct ovnha_progress_sample sample,
                                       ovnha_msec now)
{
    struct ovnha_stall stall = {.pid = pid, .silent_since = now, .moved_at = now};

    memcpy(&stall.cpu, &sample, sizeof sample);
    return stall;
}

static ovnha_msec computation_limit(const struct ovnha_stall *stall)
{
    const ovnha_msec ms =
        (ovnha_msec)sample_of(stall).memory_gib * COMPUTATION_MS_PER_GIB;

    return ms > OVNHA_BUSY_MAX_MS ? ms : OVNHA_BUSY_MAX_MS;
}

/* A connection that a client resets takes its bytes out of the checksum.  Progress is
 * dated just before the activity, which is how a stall shows that the server is busy. */
static void join(struct ovnha_stall *stall, const struct ovnha_stall *before,
                 ovnha_msec now)
{
    const struct ovnha_progress_sample earlier = sample_of(before);
    const struct ovnha_progress_sample later = sample_of(stall);
    const bool was_active = later.activity != earlier.activity;
    const bool has_served = later.progress != earlier.progress ||
                            later.queued < earlier.queued ||
                            (later.sent != earlier.sent && later.n_tcp == earlier.n_tcp);

    stall->moved_at = was_active ? now : before->moved_at;
    stall->silent_since = was_active && has_served ? now - 1 : before->silent_since;
}

enum ovnha_stall_verdict ovnha_silence_continue(struct ovnha_stall *stall,
                                                const struct ovnha_stall *before,
                                                ovnha_msec now)
{
    if (stall->pid <= 0) {
        return OVNHA_NOT_STALLED;
    }
    if (stall->pid == before->pid) {
        join(stall, before, now);
    }
    if (stall->moved_at <= now - OVNHA_HUNG_MS ||
        stall->silent_since <= now - computation_limit(stall)) {
        return OVNHA_HUNG;
    }
    return stall->moved_at > stall->silent_since ? OVNHA_BUSY : OVNHA_STILL;
}

enum ovnha_stall_verdict ovnha_silence_observe(struct ovnha_stall *stall, pid_t pid)
{
    const struct ovnha_stall before = *stall;
    const struct ovnha_progress_sample sample = ovnha_server_progress_read(pid);
    const ovnha_msec now = ovnha_now();

    *stall = ovnha_silence_begin(pid, sample, now);
    return ovnha_silence_continue(stall, &before, now);
}
