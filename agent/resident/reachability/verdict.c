/* SPDX-License-Identifier: Apache-2.0 */
/* On the active node: gathers the facts about a client port, and reports the verdict. */
#include "private.h"

#include <stdio.h>
#include <string.h>

#include <qb/qblog.h>

#include "agent/base/file_limit.h"
#include "agent/host/listeners/client_wake.h"
#include "agent/host/listeners/relay_mute.h"
#include "agent/host/service/gate_process.h"
#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/reporting.h"
#include "agent/resident/synchronous.h"
#include "libovnha/base/socket_diag.h"

/* Longer than a virtual IP needs to follow a promotion. */
#define CONFIRM_MS 5000

/* The same for a cloud's route, or a load balancer with slow health checks. */
#define SLOW_NETWORK_MS 120000

/* A node that had lost its path gets less: enough for clients, which wait up to 8 s
 * between their attempts, to show that only a firewall kept it from the ports. */
#define CUT_OFF_MS 30000

/* However busy a server is, some new client must get through within this time. */
#define STARVED_MS 60000

/* A failing port's sessions are listed for each judgement. */
#define JUDGE_MS 400

/* Otherwise they are listed rarely, because that takes the kernel some milliseconds. */
#define CALM_MS 5000

/* A gate that holds replies for longer is waiting for a replica. */
#define HELD_MS 1000

#define CUT_OFF_CAUSE "as a replica, it had ceased to reach the virtual IP"

/*
 * The facts.
 */

/* A hung server counts too: it has its own finding and recovery. */
static bool is_busy(const struct resident *r, const struct resident_port *port)
{
    const char *relay = ovnha_feeders_relay_state(r);

    return !ovnha_instance_facts(r)->server[port->db].answered ||
           ovnha_resident_withholds_clients(r, port->db) ||
           (port->is_relay &&
            (strcmp(relay, "loading") == 0 || strcmp(relay, "busy") == 0));
}

/* That has its own finding too. */
static bool is_held(const struct resident *r, const struct resident_port *port)
{
    const char *mode = ovnha_synchronous_attribute(r);

    return ovnha_params_is_synchronous(&r->context->params, port->db) &&
           (ovnha_synchronous_held_ms(r) >= HELD_MS ||
            (mode && strcmp(mode, "blocked") == 0));
}

static bool is_exhausted(const struct resident *r, const struct resident_port *port)
{
    int64_t used, limit;

    return !port->is_relay &&
           ovnha_file_limit_usage(ovnha_instance_facts(r)->server[port->db].pid, &used,
                                  &limit) &&
           limit > 0 && used >= limit;
}

static bool is_stale(const struct resident *r, const struct resident_port *port)
{
    const char *relay = ovnha_feeders_relay_state(r);

    return port->is_relay &&
           (strcmp(relay, "cut-off") == 0 || strcmp(relay, "stale") == 0);
}

bool ovnha_reachability_lacks_address(const struct resident *r)
{
    const struct ovnha_settings *settings = ovnha_instance_settings(r);

    return settings->listen_on_master_ip_only && settings->master_ip[0] &&
           !ovnha_client_address_is_here(settings->master_ip);
}

/* The process that accepts the port's clients, or -1 if that is unknown. */
static pid_t find_owner(const struct resident *r, const struct resident_port *port)
{
    struct ovnha_daemon owner = {.pid = ovnha_instance_facts(r)->server[port->db].pid};

    return !ovnha_params_is_synchronous(&r->context->params, port->db) ||
                   ovnha_gate_look(r->context, port->db, &owner, NULL) == OVNHA_OK
               ? owner.pid
               : -1;
}

static bool lacks_listener(const struct resident *r, const struct resident_port *port)
{
    const struct ovnha_settings *settings = ovnha_instance_settings(r);
    const pid_t owner = port->is_relay ? -1 : find_owner(r, port);

    return owner >= 0 &&
           ovnha_port_lacks_listener(settings->master_ip, port->number,
                                     settings->listen_on_master_ip_only, owner);
}

/* A client without inactivity probes shows that it is served only if it is asked.  One
 * that cannot be asked, as without CAP_SYS_PTRACE, keeps the benefit of the doubt. */
static void ask_silent_client(const struct resident *r, struct resident_port *port)
{
    struct ovnha_clients_seen *seen = &port->verdict.watch.seen;

    if (!seen->has_live && seen->silent) {
        seen->has_live =
            port->is_relay ? !ovnha_relay_keep_alive(&r->context->params, seen->silent)
                           : !ovnha_socket_keep_alive(find_owner(r, port), seen->silent);
    }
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

        /* Without a carrier, a replica fails whatever the active node does. */
        if (!ovnha_reports_witness(r, p, port, replica, &error) ||
            (ovnha_peers_at(r, p)->impediments & OVNHA_LACKS_CARRIER &&
             replica->attempt != OVNHA_ATTEMPT_SERVED)) {
            continue;
        }
        facts->n_replicas++;
        port->verdict.follows_trial |= replica->gave_way;
        replica->gave_way = port->verdict.follows_trial;
        facts->was_served = facts->was_served || replica->attempt == OVNHA_ATTEMPT_SERVED;
        if (ovnha_attempt_has_failed(replica->attempt) &&
            replica->reach != OVNHA_REACH_LOST &&
            (facts->is_unused || replica->reach != OVNHA_REACH_NEVER)) {
            add_cause(&port->verdict.cause, error);
            port->verdict.has_tls_failure |= replica->attempt == OVNHA_ATTEMPT_TLS_FAILED;
        }
    }
}

static bool is_harmless(const struct resident_verdict *verdict)
{
    return verdict->is_confirmed && verdict->is_spare;
}

static bool has_failing_port(const struct resident *r, bool with_spare)
{
    for (size_t k = 0; k < r->reachability->n_ports; k++) {
        const struct resident_verdict *verdict = &r->reachability->port[k].verdict;

        if (verdict->state == OVNHA_PORT_NOT_SERVED &&
            (with_spare || !is_harmless(verdict))) {
            return true;
        }
    }
    return false;
}

void ovnha_verdict_check_clients(const struct resident *r, struct resident_port *port)
{
    struct resident_client_watch *watch = &port->verdict.watch;

    if (watch->arrivals) {
        watch->seen = ovnha_arrivals_check(watch->arrivals);
        watch->arrived_at = watch->seen.has_new ? ovnha_now() : watch->arrived_at;
        watch->due = ovnha_deadline_after(ovnha_now(), CALM_MS);
        ovnha_port_note_use(r, port, watch->seen.has_any);
    }
}

static void stop_watch(struct resident_client_watch *watch)
{
    ovnha_arrivals_close(watch->arrivals);
    watch->arrivals = NULL;
}

/* A port is watched until its first client, and while any port fails. */
static void run_watch(const struct resident *r, struct resident_port *port)
{
    struct resident_client_watch *watch = &port->verdict.watch;
    const bool awaits_client = port->verdict.is_in_doubt && !watch->seen.has_new;

    if (port->was_used && !awaits_client && !has_failing_port(r, true)) {
        stop_watch(watch);
        return;
    }
    if (!watch->arrivals) {
        watch->arrivals = ovnha_arrivals_open(ovnha_instance_settings(r)->master_ip,
                                              port->number, ovnha_port_is_tls(port));
    }
    if ((awaits_client && !is_harmless(&port->verdict)) || has_failing_port(r, false) ||
        ovnha_deadline_passed(watch->due, ovnha_now())) {
        ovnha_verdict_check_clients(r, port);
    }
}

/* A new client refutes the failures until they end, or until this node's own attempts
 * begin to fail.  A busy server has to serve one again and again. */
static void add_clients(const struct resident *r, struct resident_port *port,
                        struct ovnha_service_facts *facts)
{
    struct resident_verdict *verdict = &port->verdict;
    const enum ovnha_attempt own = facts->own.attempt;
    const bool is_in_doubt = ovnha_port_judge(facts) != OVNHA_PORT_SERVED;

    if (is_in_doubt != verdict->is_in_doubt ||
        (ovnha_attempt_has_failed(own) && verdict->own == OVNHA_ATTEMPT_SERVED) ||
        (facts->is_busy && verdict->watch.seen.has_new)) {
        ovnha_verdict_check_clients(r, port);
        stop_watch(&verdict->watch);
        verdict->watch.seen = (struct ovnha_clients_seen){.has_new = false};
    }
    verdict->is_in_doubt = is_in_doubt;
    verdict->own = own;
    run_watch(r, port);
    facts->has_new_client = verdict->watch.seen.has_new;
    facts->is_starved =
        ovnha_resident_lasts(&verdict->busy_since, facts->is_busy && !is_held(r, port),
                             STARVED_MS) &&
        ovnha_deadline_passed(verdict->watch.arrived_at + STARVED_MS, ovnha_now());
}

static bool is_unused(const struct resident *r)
{
    for (size_t k = 0; k < r->reachability->n_ports; k++) {
        if (r->reachability->port[k].was_used) {
            return false;
        }
    }
    return true;
}

static void gather(const struct resident *r, struct resident_port *port,
                   struct ovnha_service_facts *facts)
{
    struct resident_verdict *verdict = &port->verdict;

    *facts = (struct ovnha_service_facts){.own = ovnha_reports_own_witness(r, port),
                                          .is_busy = is_busy(r, port) || is_held(r, port),
                                          .is_stale = is_stale(r, port),
                                          .was_served = verdict->was_served,
                                          .is_unused = is_unused(r)};
    const bool has_failed = ovnha_attempt_has_failed(facts->own.attempt);

    facts->lacks_carrier = r->reachability->lacks_carrier;
    facts->doubts_path = r->reachability->path != OVNHA_PATH_PRESUMED;
    if (port->rows.lacks_files && facts->own.reach == OVNHA_REACH_NEVER) {
        facts->own.reach = OVNHA_REACH_LOCAL; /* no earlier success is needed as proof */
    }
    facts->is_exhausted = (has_failed || facts->is_busy) && is_exhausted(r, port);
    facts->lacks_listener = has_failed && lacks_listener(r, port);
    verdict->has_tls_failure = facts->own.attempt == OVNHA_ATTEMPT_TLS_FAILED;
    verdict->cause.text[0] = '\0';
    add_cause(&verdict->cause, facts->is_exhausted
                                   ? "the server has no file descriptor left"
                               : facts->is_busy  ? "it has been too busy for a minute"
                               : facts->is_stale ? ovnha_reachability_relay_hindrance(r)
                               : facts->lacks_listener ? "the server cannot listen there"
                                                       : "");
    add_cause(&verdict->cause, has_failed ? port->attempts.last.err.text : "");
    add_cause(&verdict->cause, facts->doubts_path ? CUT_OFF_CAUSE : "");
    add_replicas(r, port, facts);
    verdict->was_served = facts->was_served;
    verdict->had_clients = facts->had_clients =
        verdict->had_clients || ovnha_resident_expected_clients(r, port->number) > 0;
    add_clients(r, port, facts);
}

/*
 * The verdicts.
 */

/* A gate follows a change of the rows only at the next monitor. */
static bool may_be_due_to_rows(const struct resident_port *port,
                               const struct ovnha_service_facts *facts)
{
    const bool fails_here =
        ovnha_attempt_has_failed(port->attempts.last.attempt) && !facts->lacks_listener;

    return port->rows.is_faulty || (port->has_new_protocol && fails_here) ||
           (port->rows.uses_ssl_row && (fails_here || port->verdict.has_tls_failure));
}

static enum ovnha_fault find_fault(const struct resident *r,
                                   const struct resident_port *port,
                                   const struct ovnha_service_facts *facts)
{
    if (ovnha_reachability_lacks_address(r)) {
        return OVNHA_FAULT_ADDRESS;
    }
    if (facts->is_exhausted || facts->is_busy) {
        return OVNHA_FAULT_LOAD;
    }
    if (may_be_due_to_rows(port, facts)) {
        return OVNHA_FAULT_ROWS;
    }
    /* No node can see what its peers' servers hold, and certificates expire together. */
    const bool may_have_expired = ovnha_instance_may_hold_expired(r);

    if (facts->is_stale || facts->lacks_listener ||
        (facts->own.attempt == OVNHA_ATTEMPT_TLS_FAILED &&
         port->attempts.last.distrusts_itself && !may_have_expired)) {
        return OVNHA_FAULT_DIAGNOSED;
    }
    return port->verdict.has_tls_failure && !may_have_expired &&
                   facts->own.attempt != OVNHA_ATTEMPT_SERVED
               ? OVNHA_FAULT_TLS
               : OVNHA_FAULT_PATH;
}

static int confirm_ms(const struct resident *r, const struct resident_port *port)
{
    const int usual = port->is_relay ? RESIDENT_RELAY_MS : CONFIRM_MS;
    const bool awaits_balancer = !ovnha_instance_settings(r)->listen_on_master_ip_only &&
                                 !port->verdict.was_served &&
                                 port->attempts.last.attempt == OVNHA_ATTEMPT_FAILED &&
                                 port->verdict.fault == OVNHA_FAULT_PATH;

    return awaits_balancer ? SLOW_NETWORK_MS : usual;
}

static void judge_port(const struct resident *r, struct resident_port *port)
{
    struct resident_verdict *verdict = &port->verdict;
    const bool was_confirmed = verdict->is_confirmed;
    const enum ovnha_fault before = verdict->fault;
    struct ovnha_service_facts facts;

    gather(r, port, &facts);
    verdict->state = ovnha_port_judge(&facts);
    const bool fails = verdict->state == OVNHA_PORT_NOT_SERVED;

    facts.is_unused = false;
    verdict->is_unproven = fails && ovnha_port_judge(&facts) != OVNHA_PORT_NOT_SERVED;
    if (fails) {
        ask_silent_client(r, port);
    }
    verdict->fault = fails ? find_fault(r, port, &facts) : OVNHA_FAULT_NONE;
    /* Attempts that failed without the virtual IP, or with other rows, say nothing now.
     */
    if ((before == OVNHA_FAULT_ADDRESS || before == OVNHA_FAULT_ROWS) &&
        verdict->fault != before) {
        verdict->failed_since = 0;
    }
    verdict->is_confirmed =
        ovnha_resident_lasts(&verdict->failed_since, fails, confirm_ms(r, port));
    if (verdict->is_confirmed && !was_confirmed) {
        qb_log(verdict->is_spare ? LOG_WARNING : LOG_CRIT,
               "clients are not served on %s: %s", port->method, verdict->cause.text);
    } else if (was_confirmed && verdict->state == OVNHA_PORT_SERVED) {
        qb_log(LOG_NOTICE, "clients are served on %s again", port->method);
    }
}

static void judge_outage(struct resident_reachability *self)
{
    struct ovnha_port_use use[RESIDENT_PORTS_MAX];
    struct ovnha_outage_facts facts = {
        .n_ports = self->n_ports,
        .port = use,
        .is_new = !ovnha_deadline_passed(self->began_at + SLOW_NETWORK_MS, ovnha_now()),
        .is_cut_off = self->path == OVNHA_PATH_LOST &&
                      ovnha_deadline_passed(self->began_at + CUT_OFF_MS, ovnha_now())};

    for (size_t k = 0; k < self->n_ports; k++) {
        const struct resident_verdict *verdict = &self->port[k].verdict;
        const struct ovnha_clients_seen *seen = &verdict->watch.seen;

        use[k] = (struct ovnha_port_use){.fault = verdict->fault,
                                         .is_confirmed = verdict->is_confirmed,
                                         .was_used = self->port[k].was_used ||
                                                     verdict->had_clients,
                                         .has_clients = seen->has_any || seen->has_live,
                                         .has_live = seen->has_live,
                                         .is_unproven = verdict->is_unproven};
        facts.was_reached =
            facts.was_reached || verdict->was_served || verdict->watch.arrived_at;
    }
    for (size_t k = 0; k < self->n_ports; k++) {
        self->port[k].verdict.is_spare = ovnha_port_is_spare(&facts, k);
    }
    self->outage = ovnha_outage_judge(&facts);
    self->awaits_network =
        self->outage == OVNHA_STAY_NEW && ovnha_outage_awaits_network(&facts);
}

void ovnha_verdicts_update(struct resident *r)
{
    struct resident_reachability *self = r->reachability;

    if (ovnha_deadline_passed(self->judge_due, ovnha_now())) {
        self->judge_due = ovnha_deadline_after(ovnha_now(), JUDGE_MS);
        for (size_t k = 0; k < self->n_ports; k++) {
            judge_port(r, &self->port[k]);
        }
        judge_outage(self);
    }
}

bool ovnha_reachability_is_in_doubt(const struct resident *r)
{
    return has_failing_port(r, false) ||
           ovnha_reachability_crosses_network(r) == OVNHA_NO;
}

bool ovnha_reachability_is_unused(const struct resident *r, uint16_t number)
{
    for (size_t k = 0; k < r->reachability->n_ports; k++) {
        if (r->reachability->port[k].number == number) {
            return !r->reachability->port[k].was_used;
        }
    }
    return false;
}

void ovnha_verdict_reset(struct resident_port *port)
{
    stop_watch(&port->verdict.watch);
    port->verdict = (struct resident_verdict){.state = OVNHA_PORT_UNKNOWN};
}

/*
 * Reports.
 */

bool ovnha_port_is_outage(const struct resident_port *port)
{
    return port->verdict.is_confirmed && !port->verdict.is_spare;
}

ovnha_msec ovnha_reachability_failed_since(const struct resident *r)
{
    for (size_t k = 0; k < r->reachability->n_ports; k++) {
        const struct resident_port *port = &r->reachability->port[k];

        if (ovnha_port_is_outage(port) && !port->is_relay) {
            return port->verdict.failed_since;
        }
    }
    return 0;
}

static enum ovnha_port_state reported_state(const struct resident_port *port)
{
    return port->verdict.state == OVNHA_PORT_NOT_SERVED && !ovnha_port_is_outage(port)
               ? OVNHA_PORT_UNKNOWN
               : port->verdict.state;
}

json_t *ovnha_reachability_describe_spare(const struct resident *r)
{
    if (r->reachability->outage != OVNHA_NO_OUTAGE) {
        return NULL; /* it would distract from the ports that matter */
    }
    for (size_t k = 0; k < r->reachability->n_ports; k++) {
        const struct resident_port *port = &r->reachability->port[k];

        if (is_harmless(&port->verdict) &&
            !ovnha_deadline_passed(port->verdict.failed_since + RESIDENT_WARN_MS,
                                   ovnha_now())) {
            return json_sprintf("%s: %s", port->method, port->verdict.cause.text);
        }
    }
    return NULL;
}

/* A served port must not hide one that has clients and awaits its verdict. */
static unsigned concern(const struct resident_port *port)
{
    const enum ovnha_port_state state = reported_state(port);

    return state == OVNHA_PORT_UNKNOWN && port->was_used ? 2 * OVNHA_PORT_SERVED + 1
                                                         : 2 * state;
}

json_t *ovnha_reachability_describe(const struct resident *r, size_t i)
{
    const struct resident_port *worst = NULL;
    bool is_failing = false; /* even if that is not confirmed yet */

    for (size_t k = 0; k < r->reachability->n_ports; k++) {
        const struct resident_port *port = &r->reachability->port[k];

        is_failing |=
            port->db == i && ovnha_port_public_state(port) == OVNHA_PORT_NOT_SERVED;
        if (port->db == i && (!worst || concern(port) > concern(worst))) {
            worst = port;
        }
    }
    if (!worst || !ovnha_resident_may_acknowledge(r)) {
        return NULL;
    }
    return json_pack(
        "{s:b,s:b,s:b,s:b,s:b,s:b,s:s,s:s,s:o*}", "failing", is_failing, "awaits-network",
        r->reachability->awaits_network, "no-address",
        worst->verdict.fault == OVNHA_FAULT_ADDRESS, "overloaded",
        worst->verdict.fault == OVNHA_FAULT_LOAD, "relay",
        worst->is_relay && worst->verdict.fault == OVNHA_FAULT_DIAGNOSED, "doubtful",
        r->reachability->outage == OVNHA_STAY_CLIENTS, "state",
        ovnha_port_state_names[reported_state(worst)], "address", worst->method, "error",
        ovnha_port_is_outage(worst) ? json_string(worst->verdict.cause.text) : NULL);
}

void ovnha_reachability_list_failed(struct resident *r,
                                    char text[OVNHA_ANNOUNCEMENT_SIZE])
{
    for (size_t k = 0; k < r->reachability->n_ports; k++) {
        const struct resident_port *port = &r->reachability->port[k];
        const size_t length = strlen(text);

        if (ovnha_port_is_outage(port)) {
            snprintf(text + length, OVNHA_ANNOUNCEMENT_SIZE - length, "%s%s",
                     length ? " " : "", port->method);
        }
    }
}
