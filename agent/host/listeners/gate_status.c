/* SPDX-License-Identifier: Apache-2.0 */
/* Finds replica sessions in the status of a gate. */
#include "gate_status.h"

#include <stdio.h>
#include <string.h>

#include "stream.h"

struct gate_session ovnha_gate_status_session(const json_t *status, json_int_t id)
{
    const json_t *sessions = json_object_get(status, "replicas");

    for (size_t i = 0; id && i < json_array_size(sessions); i++) {
        const json_t *session = json_array_get(sessions, i);

        if (ovnha_gate_status_number(session, "id") == id) {
            return (struct gate_session){
                .id = id,
                .awaited = ovnha_gate_status_flag(session, "awaited"),
                .caught_up = ovnha_gate_status_flag(session, "caught_up"),
                .backlogged = ovnha_gate_status_flag(session, "backlogged"),
                .owes_flush = ovnha_gate_status_flag(session, "owes_flush"),
                .has_receipt = ovnha_gate_status_flag(session, "has_receipt"),
                .confirmed = ovnha_gate_status_number(session, "confirmed"),
                .late_ms = ovnha_gate_status_number(session, "late_ms"),
                .owed_bytes = ovnha_gate_status_number(session, "owed_bytes"),
                .rounds = ovnha_gate_status_number(session, "rounds"),
                .waited_ms = ovnha_gate_status_number(session, "waited_ms"),
                .lost_packets = ovnha_gate_status_number(session, "lost_packets"),
            };
        }
    }
    return (struct gate_session){.id = 0};
}

static bool has_stream(json_t *session, const char *stream)
{
    const char *peer, *local;
    int peer_port, local_port;
    char name[OVNHA_STREAM_SIZE];

    if (json_unpack(session, "{s:s,s:i,s:s,s:i}", "peer_address", &peer, "peer_port",
                    &peer_port, "local_address", &local, "local_port",
                    &local_port) != 0) {
        return false;
    }
    snprintf(name, sizeof name, "%s %d %s %d", peer, peer_port, local, local_port);
    return strcmp(name, stream) == 0;
}

json_int_t ovnha_gate_status_find(const json_t *status, const char *stream)
{
    const json_t *sessions = json_object_get(status, "replicas");

    for (size_t i = 0; stream[0] && i < json_array_size(sessions); i++) {
        if (has_stream(json_array_get(sessions, i), stream)) {
            return ovnha_gate_status_number(json_array_get(sessions, i), "id");
        }
    }
    return 0;
}
