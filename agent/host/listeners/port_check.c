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

#include <ovnha/source.h>

#include "agent/cluster/links.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/service/start_settings.h"
#include "client_wake.h"
#include "libovnha/base/close.h"
#include "libovnha/base/socket_diag.h"
#include "libovnha/rules/connections.h"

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

    ovnha_close(fd);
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
                             ovnha_any_gate_is_wanted(context, i);

        if (privileged && !is_ours) {
            result = ovnha_port_check_one(settings, db, "", privileged,
                                          "_privileged_port", err);
        }
        /* Who has run the usual ones beside another listener goes on doing so. */
        if ((!all && db->database <= &ovnha_databases[1] &&
             !ovnha_params_is_synchronous(&context->params, i)) ||
            is_ours || result != OVNHA_OK) {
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

struct search {
    pid_t pid; /* 0: any process */
    uint16_t port;
    bool found;
};

static bool take_socket(const struct ovnha_socket *socket, void *aux)
{
    struct search *search = aux;

    search->found |=
        socket->local_port == search->port &&
        (!search->pid ||
         ovnha_diag_descriptor(search->pid, socket->message->idiag_inode) >= 0);
    return true;
}

static bool has_socket(pid_t pid, uint16_t port, int state)
{
    static const unsigned char families[] = {AF_INET, AF_INET6};
    struct search search = {pid, port, false};
    struct ovnha_diag_question question;

    for (size_t i = 0; i < sizeof families; i++) {
        ovnha_diag_ask_for(&question, families[i], state, NLM_F_DUMP);
        ovnha_diag_query(&question, take_socket, &search);
    }
    return search.found;
}

static bool listens_on(pid_t pid, uint16_t port)
{
    return pid > 0 && has_socket(pid, port, OVNHA_TCP_LISTEN);
}

bool ovnha_port_has_connection(uint16_t port)
{
    return has_socket(0, port, OVNHA_TCP_ESTABLISHED);
}

/* Whether the server or the gate of database `i` listens on `port`. */
static bool holds_port(const struct ovnha_context *context, size_t i, uint16_t port)
{
    struct ovnha_daemon gate;

    return listens_on(ovnha_start_settings_pid(context, i), port) ||
           (ovnha_gate_look(context, i, &gate, NULL) == OVNHA_OK &&
            listens_on(gate.pid, port));
}

bool ovnha_port_is_reassigned(const struct ovnha_context *context,
                              const struct ovnha_facts *facts, size_t i)
{
    struct ovnha_connection replicas;

    ovnha_connection_parse_target(facts->server[i].replica_address, &replicas);
    for (size_t k = 0; k < facts->settings.n_dbs; k++) {
        const struct ovnha_db_params *db = ovnha_params_of_db(&context->params, k);
        const uint16_t ports[] = {db->port, db->privileged_port, db->replication_port};

        for (size_t p = 0; p < sizeof ports / sizeof ports[0]; p++) {
            const bool keeps_purpose = k == i && (ports[p] == db->replication_port) ==
                                                     (ports[p] == replicas.port);

            if (ports[p] && !keeps_purpose && holds_port(context, i, ports[p])) {
                return true;
            }
        }
    }
    return false;
}

static bool has_port(const struct ovnha_params *params, uint16_t port)
{
    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        const struct ovnha_db_params *db = ovnha_params_of_db(params, i);

        if (port == db->port || port == db->privileged_port ||
            port == db->replication_port) {
            return true;
        }
    }
    return false;
}

static enum ovnha_result check_new_address(const struct ovnha_context *context,
                                           const struct ovnha_params *last,
                                           struct ovnha_err *err)
{
    const char *node = context->invocation->node;
    const char *addr = ovnha_links_given(&context->params, node);

    /* An address with a scope cannot be looked up. */
    if (addr[0] && strcmp(addr, ovnha_links_given(last, node)) != 0 &&
        !strchr(addr, '%') && !ovnha_client_address_is_here(addr)) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "node_addresses: '%s' is not an address of %s: correct the "
                          "parameter, or add the address and run 'ovnha restart'",
                          addr, node);
    }
    return OVNHA_OK;
}

/* A server may already listen there for an administrator's Connection row.  `last` may be
 * NULL. */
static enum ovnha_result check_port(const struct ovnha_context *context,
                                    const struct ovnha_params *last, size_t i,
                                    const char *address, uint16_t port,
                                    const char *suffix, struct ovnha_err *err)
{
    const struct ovnha_settings *settings = &context->params.settings;

    if (!port || (last && has_port(last, port)) ||
        (address[0] && ovnha_port_try(address, port, true) != EADDRINUSE) ||
        holds_port(context, i, port)) {
        return OVNHA_OK;
    }
    return ovnha_port_check_one(settings, &settings->db[i], address, port, suffix, err);
}

/* All ports of database `i`, except those that `last` has. */
static enum ovnha_result check_ports(const struct ovnha_context *context,
                                     const struct ovnha_params *last, size_t i,
                                     const char *client_address, struct ovnha_err *err)
{
    const struct ovnha_db_params *db = ovnha_params_of_db(&context->params, i);
    enum ovnha_result result =
        check_port(context, last, i, client_address, db->port, "_master_port", err);
    struct ovnha_cluster_node self;

    if (result == OVNHA_OK) {
        result = check_port(context, last, i, client_address, db->privileged_port,
                            "_privileged_port", err);
    }
    ovnha_links_find(context, context->invocation->node, &self);
    /* Without links, the first address is "". */
    for (size_t k = 0; (k == 0 || k < self.n_links) && result == OVNHA_OK; k++) {
        result = check_port(context, last, i, self.link[k].addr, db->replication_port,
                            "_replication_port", err);
    }
    return result;
}

enum ovnha_result ovnha_port_check_new(const struct ovnha_context *context,
                                       const struct ovnha_params *last,
                                       struct ovnha_err *err)
{
    enum ovnha_result result = check_new_address(context, last, err);

    for (size_t i = 0; i < context->params.settings.n_dbs && result == OVNHA_OK; i++) {
        result = check_ports(context, last, i, context->params.settings.master_ip, err);
    }
    return result;
}

enum ovnha_result ovnha_port_check_closed(const struct ovnha_context *context,
                                          const struct ovnha_facts *facts,
                                          struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < facts->settings.n_dbs && result == OVNHA_OK; i++) {
        char target[OVNHA_METHOD_SIZE];
        struct ovnha_connection own;

        if (!facts->server[i].clients_open &&
            !ovnha_params_is_synchronous(&context->params, i)) {
            ovnha_source_clients_listener(facts, i, target);
            ovnha_connection_parse_target(target, &own);
            result = check_ports(context, NULL, i, own.addr, err);
        }
    }
    return result;
}
