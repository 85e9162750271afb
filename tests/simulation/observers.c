/* SPDX-License-Identifier: Apache-2.0 */
/* What a daemon can find out about its clients, and about their path to its host. */
#include "clients.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "agent/base/file_limit.h"
#include "agent/host/listeners/client_stall.h"
#include "agent/host/listeners/client_wake.h"
#include "agent/host/listeners/interface.h"
#include "agent/host/listeners/readiness_check.h"
#include "agent/resident/pacemaker.h"

bool is_address_here = true;

static unsigned port_of(unsigned long number)
{
    switch (number) {
    case 6641:
        return NB;
    case PRIVILEGED_PORT:
        return PRIVILEGED;
    case RELAY_PORT:
        return RELAY;
    default:
        return SB;
    }
}

/* A client presents its certificate only after it has accepted the server's. */
static bool has_own_tls_fault(const struct host *host)
{
    const struct path *own = path_of(host);

    return host->has_unusable_key ||
           ((own->is_server_only || own->has_expired) && trusts(host, address_holder()));
}

void ovnha_client_probe(const struct ovnha_client_probe *probe, ovnha_msec deadline,
                        struct ovnha_probe_result *result)
{
    const struct model_server *source = find_listener(probe->method);

    if (source) {
        result->attempt =
            source->process == UP ? OVNHA_ATTEMPT_SERVED : OVNHA_ATTEMPT_FAILED;
        return;
    }
    const unsigned port = port_of(strtoul(strrchr(probe->method, ':') + 1, NULL, 10));

    (void)deadline;
    clients.n_attempts[here - hosts]++;
    *result =
        (struct ovnha_probe_result){.attempt = try_port(here, port), .err = {"it fails"}};
    result->rows = (struct ovnha_port_rows){
        .is_known = clients.ports && port != RELAY,
        .protocol = clients.encrypted & port ? OVNHA_SSL : OVNHA_TCP,
        .is_faulty = clients.unlisted & port,
        .uses_ssl_row = clients.encrypted & port};
    if (result->rows.is_known &&
        result->rows.uses_ssl_row != (strncmp(probe->method, "ssl:", 4) == 0)) {
        result->attempt = OVNHA_ATTEMPT_NONE;
    }
    if (result->attempt == OVNHA_ATTEMPT_TLS_FAILED) {
        result->distrusts_itself = path_of(here)->has_expired;
        result->is_own_fault = has_own_tls_fault(here);
    }
}

struct ovnha_arrivals {
    unsigned port;
    ovnha_msec opened_at;
    bool has_any;
};

struct ovnha_arrivals *ovnha_arrivals_open(const char *address, uint16_t port,
                                           bool is_tls)
{
    struct ovnha_arrivals *arrivals = malloc(sizeof *arrivals);

    (void)address;
    (void)is_tls;
    *arrivals = (struct ovnha_arrivals){.port = port_of(port), .opened_at = ovnha_now()};
    return arrivals;
}

void ovnha_arrivals_close(struct ovnha_arrivals *arrivals)
{
    free(arrivals);
}

struct ovnha_clients_seen ovnha_arrivals_check(struct ovnha_arrivals *arrivals)
{
    const bool has_new = has_accepted(here, arrivals->port, arrivals->opened_at);
    const bool has_live = connected_ports(here) & arrivals->port;

    arrivals->has_any = arrivals->has_any || has_new || has_live;
    return (struct ovnha_clients_seen){
        .has_new = has_new, .has_live = has_live, .has_any = arrivals->has_any};
}

bool ovnha_port_lacks_listener(const char *address, uint16_t port, bool is_bound,
                               pid_t pid)
{
    (void)address;
    (void)is_bound;
    (void)pid;
    return (path_of(here)->taken | clients.unlisted) & port_of(port);
}

/* The ports are not configured for TLS, so the daemon reads no certificate itself. */
MOCK(bool, ovnha_instance_may_hold_expired, const struct resident *r)
{
    (void)r;
    return path_of(here)->has_expired || path_of(here)->holds_expired;
}

/* The real one calls the function above in its own file, where no mock replaces it. */
MOCK(const char *, ovnha_instance_certificate_hindrance, const struct resident *r)
{
    return ovnha_instance_may_hold_expired(r) ? "its certificate has expired" : "";
}

MOCK(uint64_t, ovnha_readiness_tls_stamp, const struct ovnha_params *params)
{
    const struct path *own = path_of(here);

    return real_ovnha_readiness_tls_stamp(params) + own->has_other_ca +
           2UL * own->has_expired + 4UL * own->is_server_only +
           8UL * here->has_unusable_key;
}

/* The simulated servers have no sockets. */
void ovnha_client_stall_begin(const struct ovnha_context *context, size_t i,
                              ovnha_msec deadline)
{
    (void)context;
    (void)i;
    (void)deadline;
}

bool ovnha_client_stall_end(const struct ovnha_context *context, size_t i)
{
    (void)context;
    (void)i;
    return true;
}

MOCK(bool, ovnha_client_address_is_here, const char *address)
{
    (void)address;
    return is_address_here && (!clients.ports || address_holder() == here);
}

MOCK(void, ovnha_interface_find, const char *address, struct ovnha_interface *interface)
{
    (void)address;
    if (clients.ports) {
        ovnha_text_copy(interface->name, sizeof interface->name, "eth1");
        interface->had_address = interface->had_address || address_holder() == here;
    }
}

MOCK(bool, ovnha_interface_is_down, const struct ovnha_interface *interface)
{
    (void)interface;
    return path_of(here)->lacks_carrier;
}

MOCK(struct ovnha_relay_ports, ovnha_relay_ports_find, const char *ovn_rundir)
{
    (void)ovn_rundir;
    return (struct ovnha_relay_ports){.n = clients.ports & RELAY &&
                                           path_of(here)->relay != RELAY_STOPPED,
                                      .port = {{OVNHA_TCP, RELAY_PORT}}};
}

MOCK(const char *, ovnha_feeders_relay_state, const struct resident *r)
{
    (void)r;
    return relay_state(here);
}

MOCK(bool, ovnha_file_limit_usage, pid_t pid, int64_t *used, int64_t *limit)
{
    *limit = OVNHA_FILE_LIMIT;
    *used = path_of(here)->lacks_descriptors && pid == here->pid[1] ? *limit : 20;
    return clients.ports != 0;
}
