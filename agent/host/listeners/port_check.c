/* SPDX-License-Identifier: Apache-2.0 */
/* Looks whether the ports of databases are free on this node. */
#include "port_check.h"

#include <errno.h>
#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "agent/base/env.h"
#include "agent/host/service/gate_process.h"

/* What is left of a server that has just ended lets go of its port within that. */
#define LET_GO_MS     1000
#define LOOK_AGAIN_MS 50

int ovnha_port_try(const char *address, uint16_t port, bool moving)
{
    const struct addrinfo hints = {.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV,
                                   .ai_socktype = SOCK_STREAM};
    const int yes = 1;
    struct addrinfo *place;
    char service[8];

    snprintf(service, sizeof service, "%d", port);
    if (getaddrinfo(address, service, &hints, &place) != 0) {
        return 0; /* the server may know more */
    }
    const bool ipv6 = place->ai_family == AF_INET6;
    const int fd = socket(place->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    /* As the server does it, which does not wait for old connections to be forgotten. */
    const bool bound = fd >= 0 &&
                       setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes) == 0 &&
                       (!moving || setsockopt(fd, ipv6 ? IPPROTO_IPV6 : IPPROTO_IP,
                                              ipv6 ? IPV6_FREEBIND : IP_FREEBIND, &yes,
                                              sizeof yes) == 0) &&
                       bind(fd, place->ai_addr, place->ai_addrlen) == 0;
    const int errnum = bound ? 0 : errno;

    if (fd >= 0) {
        close(fd);
    }
    freeaddrinfo(place);
    return errnum;
}

enum ovnha_result ovnha_port_check_one(const struct ovnha_settings *settings,
                                       const struct ovnha_db_settings *db,
                                       const char *address, uint16_t port,
                                       const char *suffix, struct ovnha_err *err)
{
    /* Nobody's (RFC 5737, RFC 3849): only who listens at all addresses has them. */
    const char *nowhere = strchr(settings->master_ip, ':') ? "2001:db8::1" : "192.0.2.1";
    const ovnha_msec patience = ovnha_deadline_after(ovnha_now(), LET_GO_MS);
    char name[OVNHA_PARAM_NAME_SIZE];

    while (ovnha_port_try(address[0] ? address : nowhere, port, true) == EADDRINUSE) {
        if (ovnha_deadline_passed(patience, ovnha_now())) {
            ovnha_param_name("", db->database, suffix, name);
            return ovnha_fail(err, OVNHA_ERR_CONFLICT,
                              "%s: '%d' is already in use on this node: find the "
                              "process with 'ss -ltnp sport = :%d'",
                              name, port, port);
        }
        poll(NULL, 0, LOOK_AGAIN_MS);
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_port_check(const struct ovnha_context *context, bool all,
                                   struct ovnha_err *err)
{
    const struct ovnha_settings *settings = &context->params.settings;
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < settings->n_dbs && result == OVNHA_OK; i++) {
        const struct ovnha_db_settings *db = &settings->db[i];
        const uint16_t privileged =
            ovnha_params_of_db(&context->params, i)->privileged_port;
        const bool is_ours = ovnha_daemon_has_database(context->paths.file[i]) ||
                             ovnha_gate_is_wanted(context, i);

        if (privileged && !is_ours) {
            result = ovnha_port_check_one(settings, db, "", privileged,
                                          "_privileged_port", err);
        }
        /* Who has run the usual ones beside another listener goes on doing so. */
        if ((!all && db->database <= &ovnha_databases[1] &&
             !ovnha_params_is_synchronous(&context->params, i)) ||
            is_ours) {
            continue;
        }
        result = ovnha_port_check_one(settings, db, "", db->port, "_master_port", err);
        if (result == OVNHA_OK) {
            result = ovnha_port_check_one(settings, db, "", db->replication_port,
                                          "_replication_port", err);
        }
    }
    return result;
}
