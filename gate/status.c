/* SPDX-License-Identifier: Apache-2.0 */
#include "status.h"

#include <unistd.h>

#include "barrier.h"
#include "client.h"
#include "epoch.h"
#include "flusher.h"
#include "log.h"
#include "replica.h"
#include "tls.h"

static json_t *ids_to_json(const struct gate_ids *set)
{
    json_t *array = json_array();

    for (size_t i = 0; i < set->n; i++) {
        json_array_append_new(array, json_integer((json_int_t)set->ids[i]));
    }
    return array;
}

char *gate_status_text(const char *database)
{
    const struct gate_client_totals clients = gate_clients_totals();
    const uint64_t exempt = gate_barrier_exempt();
    const uint64_t released = exempt > clients.released ? exempt : clients.released;
    /* clang-format off */
    json_auto_t *status = json_pack(
        "{s:i, s:s, s:I, s:I, s:b, s:b, s:I, s:I, s:I, s:I, s:I, s:b, s:b, s:o, s:s, s:s,"
        " s:o, s:b, s:b, s:i, s:o}",
        "pid", (int)getpid(),
        "database", database,
        "epoch", (json_int_t)gate_epoch(),
        "released", (json_int_t)released,
        "hold", gate_barrier_holds_all(),
        "holding", clients.held_bytes > 0,
        "held_ms", (json_int_t)clients.held_ms,
        "held_bytes", (json_int_t)clients.held_bytes,
        "clients", (json_int_t)clients.n,
        "max_clients", (json_int_t)clients.limit,
        "refused", (json_int_t)gate_listeners_refused(),
        "watching", gate_epoch_is_watching(),
        "releases", gate_epoch_is_watching(),
        "awaited", ids_to_json(gate_barrier_awaited()),
        "tls", gate_tls_source(),
        "last_error", gate_last_warning(),
        "unbound", gate_listeners_unbound(),
        "durable", gate_flusher_is_open(),
        "announces", true,
        "probe_ms", gate_replicas_probe_ms(),
        "replicas", gate_replicas_to_json(released));
    /* clang-format on */
    char *text = gate_check_memory(json_dumps(status, JSON_COMPACT));

    return text;
}
