/* SPDX-License-Identifier: Apache-2.0 */
/* Serves one connection of the cluster proxy. */
#include "session.h"

#include <string.h>

#include "requests.h"
#include "subscription.h"
#include "watchdog.h"

/* The client has given up long before.  Its timeouts are the ones that matter. */
#define REQUEST_LIMIT_MS (OVNHA_PROXY_LOOKUP_MAX_MS + 10000)
#define REPLY_MS         5000

/* Returns NULL when the connection has ended. */
static json_t *await_request(struct ovnha_wire *wire)
{
    enum ovnha_result result;
    json_t *request;

    do {
        ovnha_watchdog_set(OVNHA_WATCHDOG_MS);
        result = ovnha_wire_receive(
            wire, &request, ovnha_deadline_after(ovnha_now(), OVNHA_WATCHDOG_RENEW_MS),
            NULL);
    } while (result == OVNHA_ERR_TIMEOUT);
    return request;
}

/* Returns false if the connection takes no further requests. */
static bool serve(const struct ovnha_provider *cluster, struct ovnha_wire *wire,
                  json_t *request)
{
    const char *method = ovnha_proxy_method(request, NULL);

    /* A request that waited in the backlog of a hung proxy must not take effect late. */
    if (ovnha_wire_is_hung_up(wire)) {
        return false;
    }
    if (method && strcmp(method, "track-quorum") == 0) {
        ovnha_proxy_serve_quorum(cluster, wire);
        return false;
    }
    if (method && strcmp(method, "join-group") == 0) {
        ovnha_proxy_serve_group(cluster, wire, request);
        return false;
    }
    ovnha_watchdog_set(REQUEST_LIMIT_MS);
    return ovnha_wire_queue(wire, ovnha_proxy_execute(cluster, request)) &&
           ovnha_wire_flush(wire, ovnha_deadline_after(ovnha_now(), REPLY_MS), NULL) ==
               OVNHA_OK;
}

void ovnha_proxy_session(const struct ovnha_context *context,
                         const struct ovnha_provider_class *ops, int fd)
{
    struct ovnha_provider cluster = {.ops = ops, .context = context};
    struct ovnha_wire wire;

    if (ovnha_wire_init(&wire, fd) && ops->open(&cluster)) {
        for (bool more = true; more;) {
            json_t *request = await_request(&wire);

            more = request && serve(&cluster, &wire, request);
            json_decref(request);
        }
        ops->close(&cluster);
    }
    ovnha_wire_close(&wire);
}
