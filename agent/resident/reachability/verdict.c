/* SPDX-License-Identifier: Apache-2.0 */
/* On the active node: gathers the facts about a client port, and reports the verdict. */
#include "private.h"

#include <stdio.h>
#include <string.h>

#include <qb/qblog.h>

#include "agent/host/listeners/client_wake.h"
#include "agent/host/service/gate_process.h"
#include "agent/resident/core.h"
#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/reporting.h"
#include "agent/resident/synchronous.h"

/* Longer than a virtual IP needs to follow a promotion. */
#define CONFIRM_MS 5000

/* The same for a load balancer with slow health checks. */
#define BALANCER_MS 120000

/* Pacemaker needs less to restart a relay. */
#define RELAY_CONFIRM_MS 15000

/* A failing port's sessions are listed for each judgement. */
#define JUDGE_MS 400

/* A gate that holds replies for longer is waiting for a replica. */
#define HELD_MS 1000

/* A hung server counts too: it has its own finding and recovery. */
static bool is_busy(const struct resident *r, const struct resident_port *port)
{
    const char *mode = ovnha_synchronous_attribute(r);
    const char *relay = ovnha_feeders_relay_state(r);

    return !ovnha_instance_facts(r)->server[port->db].answered ||
           ovnha_resident_withholds_clients(r, port->db) ||
           (port->is_relay &&
            (strcmp(relay, "loading") == 0 || strcmp(relay, "busy") == 0)) ||
           (ovnha_params_is_synchronous(&r->context->params, port->db) &&
            (ovnha_synchronous_held_ms(r) >= HELD_MS ||
             (mode && strcmp(mode, "blocked") == 0)));
}

static bool lacks_listener(const struct resident *r, const struct resident_port *port)
{
    const struct ovnha_settings *settings = ovnha_instance_settings(r);
    struct ovnha_daemon owner = {.pid = ovnha_instance_facts(r)->server[port->db].pid};

    return !port->is_relay &&
           (!ovnha_params_is_synchronous(&r->context->params, port->db) ||
            ovnha_gate_look(r->context, port->db, &owner, NULL) == OVNHA_OK) &&
           ovnha_port_lacks_listener(settings->master_ip, port->number,
                                     settings->listen_on_master_ip_only, owner.pid);
}

static void add_cause(struct ovnha_err *cause, const char *error)
{
    const size_t length = strlen(cause->text);

    if (!strstr(cause->text, error)) {
        snprintf(cause->text + length, sizeof cause->text - length, "%s%s",
                 length ? "; " : "", error);
    }
}

static void add_replicas(const struct resident *r, struct resident_port *port,
                         struct ovnha_service_facts *facts)
{
    const char *error;

    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        struct ovnha_witness *replica = &facts->replica[facts->n_replicas];

        if (!ovnha_reports_witness(r, p, port, replica, &error)) {
            continue;
        }
        facts->n_replicas++;
        facts->was_served = facts->was_served || replica->attempt == OVNHA_ATTEMPT_SERVED;
        if (ovnha_attempt_has_failed(replica->attempt) &&
            replica->reach != OVNHA_REACH_NEVER && replica->reach != OVNHA_REACH_LOST) {
            add_cause(&port->verdict.cause, error);
        }
    }
}

static void stop_watching(struct resident_verdict *verdict)
{
    ovnha_arrivals_close(verdict->arrivals);
    verdict->arrivals = NULL;
}

/* Clients are watched from the start of a generation until the port is served, and again
 * when it fails.  A new one refutes the failures until they end, or until this node's own
 * attempts begin to fail. */
static void watch_clients(const struct resident *r, struct resident_port *port,
                          bool is_in_doubt)
{
    struct resident_verdict *verdict = &port->verdict;
    const enum ovnha_attempt own = port->attempts.last.attempt;

    if (!is_in_doubt ||
        (ovnha_attempt_has_failed(own) && verdict->own == OVNHA_ATTEMPT_SERVED)) {
        stop_watching(verdict);
        verdict->clients = (struct ovnha_clients_seen){.has_new = false};
    }
    verdict->own = own;
    if (is_in_doubt && !verdict->clients.has_new && !verdict->arrivals) {
        verdict->arrivals = ovnha_arrivals_open(ovnha_instance_settings(r)->master_ip,
                                                port->number, ovnha_port_is_tls(port));
    }
    if (verdict->arrivals) {
        verdict->clients = ovnha_arrivals_check(verdict->arrivals);
    }
    if (verdict->clients.has_new) {
        stop_watching(verdict);
    }
}

static enum ovnha_port_state judge(const struct resident *r, struct resident_port *port)
{
    struct resident_verdict *verdict = &port->verdict;
    struct ovnha_service_facts facts = {.own = ovnha_reports_own_witness(r, port),
                                        .was_served = verdict->was_served};
    const bool has_failed = ovnha_attempt_has_failed(facts.own.attempt);

    verdict->lacks_listener = facts.lacks_listener =
        has_failed && lacks_listener(r, port);
    verdict->cause.text[0] = '\0';
    add_cause(&verdict->cause,
              facts.lacks_listener ? "the server cannot listen there" : "");
    if (port->is_relay && !r->reachability->relay.number) {
        add_cause(&verdict->cause, "its relay is not running");
    }
    add_cause(&verdict->cause, has_failed ? port->attempts.last.err.text : "");
    add_replicas(r, port, &facts);
    verdict->was_served = facts.was_served;
    verdict->had_clients = facts.had_clients =
        verdict->had_clients || ovnha_resident_expected_clients(r, port->number) > 0;
    verdict->has_one_witness = ovnha_port_has_one_witness(&facts);
    watch_clients(r, port, ovnha_port_judge(&facts) != OVNHA_PORT_SERVED);
    facts.has_new_client = verdict->clients.has_new;
    facts.is_busy = is_busy(r, port);
    return ovnha_port_judge(&facts);
}

static int confirm_ms(const struct resident *r, const struct resident_port *port)
{
    const int usual = port->is_relay ? RELAY_CONFIRM_MS : CONFIRM_MS;
    const struct ovnha_settings *settings = ovnha_instance_settings(r);
    const bool awaits_balancer = !settings->listen_on_master_ip_only &&
                                 !port->verdict.was_served &&
                                 port->attempts.last.attempt == OVNHA_ATTEMPT_FAILED &&
                                 !port->verdict.lacks_listener;

    return awaits_balancer ? BALANCER_MS : usual;
}

/* The attempts that failed without the virtual IP say nothing once it is back. */
static void watch_address(const struct resident *r, struct resident_verdict *verdict)
{
    const struct ovnha_settings *settings = ovnha_instance_settings(r);
    const bool lacks_address = verdict->state == OVNHA_PORT_NOT_SERVED &&
                               settings->listen_on_master_ip_only &&
                               !ovnha_client_address_is_here(settings->master_ip);

    if (verdict->lacks_address && !lacks_address) {
        verdict->failed_since = 0;
    }
    verdict->lacks_address = lacks_address;
}

void ovnha_verdict_update(struct resident *r, struct resident_port *port)
{
    struct resident_verdict *verdict = &port->verdict;
    const bool was_confirmed = verdict->is_confirmed;

    if (!ovnha_deadline_passed(verdict->due, ovnha_now())) {
        return;
    }
    verdict->due = ovnha_deadline_after(ovnha_now(), JUDGE_MS);
    verdict->state = judge(r, port);
    watch_address(r, verdict);
    verdict->is_confirmed = ovnha_resident_lasts(&verdict->failed_since,
                                                 verdict->state == OVNHA_PORT_NOT_SERVED,
                                                 confirm_ms(r, port));
    if (verdict->is_confirmed && !was_confirmed) {
        qb_log(LOG_CRIT, "clients are not served on %s: %s", port->method,
               verdict->cause.text);
    } else if (was_confirmed && verdict->state == OVNHA_PORT_SERVED) {
        qb_log(LOG_NOTICE, "clients are served on %s again", port->method);
    }
}

void ovnha_verdict_reset(struct resident_port *port)
{
    stop_watching(&port->verdict);
    port->verdict = (struct resident_verdict){.state = OVNHA_PORT_UNKNOWN};
}

bool ovnha_verdict_is_doubtful(const struct resident *r)
{
    bool has_live_client = false;

    for (size_t k = 0; k < r->reachability->n_ports; k++) {
        const struct resident_verdict *verdict = &r->reachability->port[k].verdict;

        if (!verdict->has_one_witness) {
            return false;
        }
        has_live_client = has_live_client || verdict->clients.has_live;
    }
    return has_live_client;
}

static enum ovnha_port_state reported_state(const struct resident_port *port)
{
    return port->verdict.state == OVNHA_PORT_NOT_SERVED && !port->verdict.is_confirmed
               ? OVNHA_PORT_UNKNOWN
               : port->verdict.state;
}

json_t *ovnha_reachability_describe(const struct resident *r, size_t i)
{
    const struct resident_port *worst = NULL;

    for (size_t k = 0; k < r->reachability->n_ports; k++) {
        const struct resident_port *port = &r->reachability->port[k];

        if (port->db == i && (!worst || reported_state(port) > reported_state(worst))) {
            worst = port;
        }
    }
    if (!worst || !ovnha_resident_may_acknowledge(r)) {
        return NULL;
    }
    return json_pack(
        "{s:b,s:s,s:s,s:o*}", "doubtful", ovnha_verdict_is_doubtful(r), "state",
        ovnha_port_state_name(reported_state(worst)), "address", worst->method, "error",
        worst->verdict.is_confirmed ? json_string(worst->verdict.cause.text) : NULL);
}

void ovnha_reachability_list_failed(struct resident *r,
                                    char text[OVNHA_ANNOUNCEMENT_SIZE])
{
    for (size_t k = 0; k < r->reachability->n_ports; k++) {
        const struct resident_port *port = &r->reachability->port[k];
        const size_t length = strlen(text);

        if (port->verdict.is_confirmed) {
            snprintf(text + length, OVNHA_ANNOUNCEMENT_SIZE - length, "%s%s",
                     length ? " " : "", port->method);
        }
    }
}
