/* SPDX-License-Identifier: Apache-2.0 */
/* Decides when the new ovn-northd of a replica downloads the databases. */
#include "private.h"

#include "libovnha/rules/restart_limits.h"

/* From the end of a resume until the replica is in sync, with a margin. */
#define POSTPONED_MS 10000

/* The download of less blocks the server for at most a quarter of a second. */
#define LARGE_BYTES 5'000'000

/* The download of ovn-northd blocks the server.  A replica gets it over with before the
 * gates await it, unless their clients wait for the replica in any case. */
static bool loads_before_joining(const struct resident *r)
{
    if (!ovnha_synchronous_is_on(r) || r->context->params.synchronous_strict) {
        return false;
    }
    return ovnha_instance_attachment(r)[0] && !ovnha_sync_own_entry(r) &&
           ovnha_instance_database_bytes(r) >= LARGE_BYTES;
}

/* After that time, it is left to the monitors. */
bool ovnha_instance_northd_is_due(const struct resident *r)
{
    bool has_resumed = false;

    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        has_resumed = has_resumed || ovnha_feeders_has_resumed(r, i);
    }
    const bool has_joined = has_resumed && ovnha_repl_is_current(ovnha_sync_record(r),
                                                                 r->instance->facts.self);

    return (has_joined || loads_before_joining(r)) && !r->instance->facts.memory.northd &&
           ovnha_facts_northd_waits_hot(&r->instance->facts) &&
           !ovnha_deadline_passed(ovnha_instance_attached_at(r) + POSTPONED_MS,
                                  ovnha_now());
}

bool ovnha_instance_is_loading(const struct resident *r)
{
    if (r->instance->northd.has_loaded || !loads_before_joining(r)) {
        return false;
    }
    const int limit_ms = ovnha_restart_timeout_ms(ovnha_instance_database_bytes(r));

    if (ovnha_deadline_passed(ovnha_instance_attached_at(r) + limit_ms, ovnha_now())) {
        return false;
    }
    return r->instance->facts.memory.northd || ovnha_instance_northd_is_due(r);
}
