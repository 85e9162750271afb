/* SPDX-License-Identifier: Apache-2.0 */
/* Decides how many chassis may connect to a Southbound server. */
#include "admission.h"

#define KIB_PER_GIB (UINT64_C(1024) * 1024)

/* A smaller server serves several hundred clients before the first gives up, and sooner
 * than they would repeat their attempts. */
#define LARGE_SERVER_KIB (UINT64_C(128) * 1024)

/* A download takes about 1.3 s for each GiB, so a full backlog is 10 s of work.  That
 * outlasts a client's pause between two attempts. */
#define BACKLOG_AT_ONE_GIB 8
#define BACKLOG_MIN        2

/* A client of Open vSwitch tries to connect for 8 s, in which it sends at least four
 * packets, and then waits for 8 s. */
#define CYCLE_MS           16000
#define ATTEMPTS_PER_CYCLE 4

/* Several times what the downloads in the backlog and a resume take. */
#define HOLD_MS_PER_GIB 40000

int ovnha_admission_backlog(uint64_t memory_kib)
{
    if (memory_kib < LARGE_SERVER_KIB) {
        return OVNHA_BACKLOG_LONG;
    }
    const int length = (int)(BACKLOG_AT_ONE_GIB * KIB_PER_GIB / memory_kib);

    return length > BACKLOG_MIN ? length : BACKLOG_MIN;
}

struct ovnha_admission ovnha_admission_begin(const struct ovnha_admission_facts *facts,
                                             unsigned n_expected)
{
    return (struct ovnha_admission){.demand = (double)n_expected * ATTEMPTS_PER_CYCLE,
                                    .drops = facts->drops,
                                    .at = facts->now};
}

unsigned ovnha_admission_step(struct ovnha_admission *admission,
                              const struct ovnha_admission_facts *facts)
{
    const ovnha_msec passed = facts->now - admission->at;
    const double kept = passed < CYCLE_MS ? 1 - (double)passed / CYCLE_MS : 0;
    const double room = ovnha_admission_backlog(facts->memory_kib) * ATTEMPTS_PER_CYCLE;
    const uint64_t hold_ms = HOLD_MS_PER_GIB * facts->memory_kib / KIB_PER_GIB;

    admission->demand = admission->demand * kept + (facts->drops - admission->drops);
    admission->drops = facts->drops;
    admission->at = facts->now;
    if (admission->demand <= room) {
        admission->held_ms = 0;
        admission->holds = false;
        return 0;
    }
    admission->held_ms += admission->holds ? passed : 0;
    /* A hold makes the server idle, so that does not end it. */
    admission->holds = (facts->is_busy || admission->holds) &&
                       facts->replica_is_joining &&
                       admission->held_ms < (ovnha_msec)hold_ms;
    if (admission->holds) {
        return OVNHA_ADMISSION_ALL;
    }
    return facts->is_busy
               ? (unsigned)(OVNHA_ADMISSION_ALL * (1 - room / admission->demand))
               : 0;
}
