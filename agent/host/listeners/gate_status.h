/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_GATE_STATUS_H
#define OVNHA_AGENT_HOST_GATE_STATUS_H

#include <jansson.h>

/* Reads the status of a gate (gate/README.md).  A NULL status has no sessions. */

struct gate_session {
    json_int_t id; /* 0: there is no such session */
    bool awaited, caught_up, backlogged, owes_flush, has_receipt;
    json_int_t confirmed, late_ms;
    json_int_t owed_bytes; /* 0 also from a gate of 1.4.0 */
    json_int_t rounds, waited_ms, lost_packets;
};

struct gate_session ovnha_gate_status_session(const json_t *status, json_int_t id);

/* The ID of the session whose other end is a replica's `stream`
 * (agent/host/listeners/stream.h), or 0. */
json_int_t ovnha_gate_status_find(const json_t *status, const char *stream);

static inline json_int_t ovnha_gate_status_number(const json_t *status, const char *key)
{
    return json_integer_value(json_object_get(status, key));
}

static inline bool ovnha_gate_status_flag(const json_t *status, const char *key)
{
    return json_is_true(json_object_get(status, key));
}

#endif
