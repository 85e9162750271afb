/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the synchronous module, and access to it. */
#include "private.h"

#include <fcntl.h>
#include <unistd.h>

#include "agent/host/database/durable.h"
#include "agent/host/service/gate_requests.h"
#include "agent/state/writer.h"

/* Enough for all restarts if each fails at once. */
#define RECOVERY_MS 5000

enum ovnha_gate_coverage ovnha_synchronous_coverage(const struct resident *r, size_t p)
{
    return r->synchronous->replica[p].coverage;
}

bool ovnha_synchronous_is_busy(const struct resident *r)
{
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        if (r->synchronous->gate[g].task) {
            return true;
        }
    }
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        if (r->synchronous->replica_gate[i].task ||
            r->synchronous->local_clients[i].task) {
            return true;
        }
    }
    /* A monitor that began before the servers are read-only could start the gate again.
     */
    return r->synchronous->lost_gate.text[0] != '\0';
}

void ovnha_synchronous_add_service_facts(const struct resident *r,
                                         struct ovnha_serving_facts *facts)
{
    const char *lost_gate = r->synchronous->lost_gate.text;

    facts->failed_gate = lost_gate[0] ? lost_gate : NULL;
    facts->has_failed_flush = r->synchronous->flush.keeps_replica;
}

bool ovnha_synchronous_is_recovering(const struct resident *r)
{
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        const ovnha_msec failed_at = r->synchronous->gate[g].failed_at;

        if (failed_at && !ovnha_deadline_passed(failed_at + RECOVERY_MS, ovnha_now())) {
            return true;
        }
    }
    return false;
}

bool ovnha_synchronous_lacks_gate(const struct resident *r)
{
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        if (!r->synchronous->gate[g].connection.link) {
            return true;
        }
    }
    return false;
}

bool ovnha_synchronous_has_failed(const struct resident *r)
{
    return r->synchronous->has_failed;
}

const char *ovnha_replica_gate_trouble(const struct resident *r, size_t i)
{
    return r->synchronous->replica_gate[i].trouble.text;
}

void ovnha_synchronous_yield(struct resident *r)
{
    r->synchronous->lost_gate.text[0] = '\0';
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        ovnha_gate_task_abandon(r->synchronous->gate[g].task);
        r->synchronous->gate[g].task = NULL;
    }
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        ovnha_gate_task_abandon(r->synchronous->replica_gate[i].task);
        r->synchronous->replica_gate[i].task = NULL;
        ovnha_gate_task_abandon(r->synchronous->local_clients[i].task);
        r->synchronous->local_clients[i].task = NULL;
    }
}

bool ovnha_synchronous_get_flag(const struct resident *r, enum ovnha_state_file flag)
{
    char path[OVNHA_PATH_SIZE];

    return access(ovnha_context_path(r->context, flag, path), F_OK) == 0;
}

/* Safety depends on no flag, so a failure is ignored. */
void ovnha_synchronous_set_flag(const struct resident *r, enum ovnha_state_file flag,
                                bool value)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_path(r->context, flag, path);
    (void)ovnha_state_set_flag(flag, path, value, NULL);
}

const char *ovnha_gate_name(const struct resident_gate *gate)
{
    return gate->r->context->params.settings.db[gate->i].database->name;
}

bool ovnha_gate_hangs(const struct resident_gate *gate)
{
    return gate->connection.silent_ms >= OVNHA_GATE_HUNG_MS;
}

bool ovnha_gate_has_wrong_mode(const struct resident_gate *gate)
{
    const json_t *status = gate->connection.status;

    return status && ovnha_gate_status_flag(status, "durable") !=
                         ovnha_is_durable(gate->r->context, gate->i);
}

void ovnha_gate_disconnect(struct resident_gate *gate)
{
    ovnha_gate_link_close(gate->connection.link);
    json_decref(gate->connection.status);
    gate->connection = (struct gate_connection){.link = NULL};
}
