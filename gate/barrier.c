/* SPDX-License-Identifier: Apache-2.0 */
#include "barrier.h"

#include "client.h"
#include "epoch.h"
#include "flusher.h"
#include "loop.h"
#include "replica.h"

static struct gate_ids awaited;
static bool hold_all = true;
static uint64_t exempt; /* the last epoch that needs no confirmation */
static struct ovnha_loop_timer *timer;
static ovnha_msec postponed_until; /* 0: no round is waiting for its batch */

static void on_timer(void *aux)
{
    (void)aux;
    postponed_until = postponed_until ? ovnha_now() : 0;
    gate_barrier_run();
}

void gate_barrier_init(void)
{
    timer = gate_timer_new(on_timer, NULL);
}

/* A round waits for one batch only, however quickly the next one opens. */
static void run_rounds(uint64_t epoch)
{
    const ovnha_msec now = ovnha_now();
    const int delay = gate_clients_batch_delay();
    const bool postpone = delay > 0 && (!postponed_until || now < postponed_until);

    if (!gate_replicas_run(epoch, postpone)) {
        postponed_until = 0;
    } else if (!postponed_until) {
        postponed_until = now + delay;
        ovnha_loop_timer_set(timer, delay);
    }
}

/* A flush starts together with a round, so that the disks work in parallel.  An earlier
 * one would release nothing, and would keep the disk busy when the round starts. */
static void run_flush(uint64_t epoch)
{
    const uint64_t asked = gate_replicas_asked(epoch);
    const uint64_t needed = asked > exempt ? asked : exempt;

    if (needed > gate_flusher_done()) {
        gate_flusher_request(epoch);
    }
}

static void release_flushed(uint64_t epoch)
{
    const uint64_t flushed = gate_flusher_done();

    gate_clients_release(epoch < flushed ? epoch : flushed);
}

void gate_barrier_run(void)
{
    gate_clients_stamp();
    uint64_t safe = gate_epoch();

    run_rounds(safe);
    run_flush(safe);
    if (exempt) {
        release_flushed(exempt);
    }
    if (!hold_all && gate_replicas_confirmed(&safe) == awaited.n) {
        release_flushed(safe);
    } else {
        /* No confirmation is coming, so let these clients reconnect without delay. */
        gate_clients_reset_orphans();
    }
}

void gate_barrier_await(const struct gate_ids *ids, bool hold)
{
    awaited = *ids;
    hold_all = hold;
    gate_replicas_await(ids);
}

void gate_barrier_release(uint64_t epoch)
{
    exempt = epoch > exempt ? epoch : exempt;
}

uint64_t gate_barrier_exempt(void)
{
    return exempt;
}

const struct gate_ids *gate_barrier_awaited(void)
{
    return &awaited;
}

bool gate_barrier_holds_all(void)
{
    return hold_all;
}
