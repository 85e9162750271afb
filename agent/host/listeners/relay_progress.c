/* SPDX-License-Identifier: Apache-2.0 */
/* Follows the progress of a relay from one monitor to the next. */
#include "relay_progress.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <jansson.h>

#include "agent/host/database/ask.h"
#include "agent/host/service/service.h"
#include "stream.h"

/* Between two monitors; more than inactivity probes amount to. */
#define PROGRESS_BYTES 4096

/* `source` is a list of connection methods. */
static bool find_connection(pid_t pid, const char *source,
                            struct ovnha_stream_position *position)
{
    for (const char *at = source; (at = strchr(at, ':')); at++) {
        char stream[OVNHA_STREAM_SIZE], *end;
        const long port = strtol(at + 1, &end, 10);

        if (port > 0 && port <= UINT16_MAX && (*end == ',' || *end == '\0') &&
            ovnha_stream_find(pid, (uint16_t)port, stream, NULL) == OVNHA_OK &&
            stream[0] && ovnha_stream_look(stream, false, position, NULL) == OVNHA_OK &&
            position->found) {
            return true;
        }
    }
    return false;
}

/* A relay pauses between two attempts when a busy server lets its probe expire.  An
 * attempt is progress only once it has received more than those before it. */
bool ovnha_relay_is_loading(const struct ovnha_relay *relay, pid_t pid)
{
    const pid_t feeder = ovnha_pidfile_look(relay->feeder.pidfile).pid;
    const pid_t client = feeder > 0 ? feeder : pid;
    const ovnha_msec now = ovnha_now();
    json_t *stored = json_load_file(relay->loading, 0, NULL);
    json_int_t most = 0, progress_at = now, connected_at = 0;
    struct ovnha_stream_position position;

    (void)json_unpack(stored, "[I,I,I]", &most, &progress_at, &connected_at);
    json_decref(stored);
    if (find_connection(client, relay->params.source, &position)) {
        const json_int_t received = (json_int_t)position.read;

        progress_at = received - most >= PROGRESS_BYTES ? now : progress_at;
        ovnha_service_store(relay->loading,
                            json_pack("[I,I,I]", received > most ? received : most,
                                      progress_at, (json_int_t)now));
    } else if (!connected_at || (now - connected_at) / 1000 >= OVNHA_RELAY_NEW_S) {
        (void)unlink(relay->loading);
        return false;
    }
    return now - progress_at < OVNHA_BUSY_MAX_MS;
}

void ovnha_relay_forget_progress(const struct ovnha_relay *relay)
{
    (void)unlink(relay->silence);
    (void)unlink(relay->loading);
}
