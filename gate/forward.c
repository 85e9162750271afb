/* SPDX-License-Identifier: Apache-2.0 */
#include "forward.h"

#include <stdlib.h>

#include "control.h"
#include "log.h"
#include "session.h"

static bool from_client(struct gate_session *session, const char *bytes, size_t size)
{
    gate_buffer_append(&session->server.output, bytes, size);
    return true;
}

static bool from_backend(struct gate_session *session, const char *bytes, size_t size)
{
    gate_buffer_append(&session->peer.output, bytes, size);
    return true;
}

static void destroy(struct gate_session *session)
{
    free(session);
}

/* The backend limits the number of sessions. */
static bool make_room(void)
{
    return true;
}

static void open_session(int peer, int server)
{
    static const struct gate_session_class class = {from_client, from_backend, destroy};

    gate_session_open(gate_alloc(sizeof(struct gate_session)), &class, peer, server,
                      nullptr);
}

const struct gate_service gate_forward_service = {make_room, open_session};

static void run_ping(struct ovnha_request *request, const json_t *)
{
    ovnha_request_reply(request, "");
}

void gate_forward_open_control(const char *path)
{
    static const struct gate_command ping = {"ping", "usage: ping", 0, 0, run_ping};
    static const struct gate_command_table table = {&ping, 1,
                                                    "unknown command: use ping"};

    gate_control_open(path, &table);
}
