/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the connection over which a local server replicates. */
#include "private.h"

#include <stdlib.h>
#include <string.h>

#include "agent/host/listeners/stream_silence.h"
#include "agent/resident/instance.h"

static uint16_t source_port(const struct ovnha_server_facts *server)
{
    const char *colon = strrchr(server->sync.source, ':');
    const long port = colon ? strtol(colon + 1, NULL, 10) : 0;

    return port > 0 && port <= UINT16_MAX ? (uint16_t)port : 0;
}

enum ovnha_result ovnha_peers_search_stream(const struct resident *r, size_t i,
                                            struct resident_stream *stream,
                                            struct ovnha_err *err)
{
    const struct ovnha_daemon_paths paths = ovnha_context_server(r->context, i);
    const uint16_t port = source_port(&ovnha_instance_facts(r)->server[i]);
    struct ovnha_daemon daemon;

    stream->name[0] = '\0';
    stream->is_fed = ovnha_feeders_stream(r, i, stream->name, &stream->read);
    if (stream->is_fed) {
        return OVNHA_OK;
    }
    const enum ovnha_result result = ovnha_daemon_look(&paths, &daemon, err);

    if (result != OVNHA_OK || daemon.pid <= 0 || port == 0) {
        return result;
    }
    const enum ovnha_result found =
        ovnha_stream_find(daemon.pid, port, stream->name, err);

    if (found == OVNHA_OK && stream->name[0]) {
        ovnha_stream_limit_silence(daemon.pid, stream->name);
    }
    return found;
}

struct resident_stream ovnha_peers_find_own_stream(const struct resident *r, size_t i)
{
    struct resident_stream stream = {0};
    struct ovnha_err err;

    if (ovnha_peers_search_stream(r, i, &stream, &err) != OVNHA_OK) {
        stream.name[0] = '\0';
    }
    return stream;
}
