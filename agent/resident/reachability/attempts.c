/* SPDX-License-Identifier: Apache-2.0 */
/* Schedules this node's attempts to use a client port, and learns from their results. */
#include "private.h"

#include <qb/qblog.h>

#include "agent/host/listeners/client_wake.h"
#include "agent/host/listeners/readiness_check.h"
#include "agent/resident/peers.h"

#define EVERY_MS 3000

/* After a success over TLS, which costs a process.  This is six turns of a calm loop, the
 * most with which an outage is still confirmed within 15 s. */
#define TLS_EVERY_MS 5500

/* A generation is announced before its listeners open.  An attempt at once would fail,
 * and delay the replication state, for which the clients are waiting. */
#define FIRST_MS 250

/* A node whose attempts prove nothing makes fewer: each can cost a log line or a process.
 */
#define RARELY_MS 30000

/* An overdue attempt counts as failed, but continues, so that a slow answer is seen. */
#define OVERDUE_MS 2000
#define LIMIT_MS   10000

/* Longer than all nodes need to notice an outage, and the active node to judge it. */
#define REFUTED_MS 15000

static enum ovnha_result try_port(const struct ovnha_task_call *call)
{
    struct ovnha_client_probe probe = *(const struct ovnha_client_probe *)call->aux;
    const uint64_t tls_stamp = ovnha_readiness_tls_stamp(probe.params);
    struct ovnha_probe_result *result = call->data;

    probe.stop_fd = call->fd;
    ovnha_client_probe(&probe, ovnha_deadline_after(ovnha_now(), LIMIT_MS), result);
    result->tls_stamp = tls_stamp;
    return OVNHA_OK;
}

static const struct ovnha_task_class attempt_task = {
    .name = "ovnha-client",
    .run = try_port,
    .data_size = sizeof(struct ovnha_probe_result)};

/* A replica does that once in each period, and again while it fails. */
static bool tries_large_packets(const struct resident *r,
                                const struct resident_port *port)
{
    return !ovnha_port_is_tls(port) && !ovnha_resident_may_acknowledge(r) &&
           (port->attempts.lossy_since ||
            port->attempts.started_at / RARELY_MS != ovnha_now() / RARELY_MS);
}

static void start(struct resident *r, struct resident_port *port)
{
    struct ovnha_client_probe probe = {.params = &r->context->params,
                                       .db = port->db,
                                       .method = port->method,
                                       .port = port->number,
                                       .is_relay = port->is_relay,
                                       .tries_large_packets =
                                           tries_large_packets(r, port),
                                       .generation = r->reachability->generation};

    for (size_t i = 0; i < probe.params->settings.n_dbs; i++) {
        probe.local[i] = ovnha_context_socket(r->context, i);
    }
    port->attempts.started_at = ovnha_now();
    if (ovnha_task_start(&port->attempts.task, &attempt_task, &probe, NULL) != OVNHA_OK) {
        port->attempts.last.attempt = OVNHA_ATTEMPT_NONE;
    }
}

/* The verdict then does not depend on the active node's own attempts. */
static bool serves_a_replica(const struct resident *r, const struct resident_port *port)
{
    struct ovnha_witness witness;
    const char *error;

    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        if (ovnha_reports_witness(r, p, port, &witness, &error) &&
            witness.attempt == OVNHA_ATTEMPT_SERVED) {
            return ovnha_resident_may_acknowledge(r);
        }
    }
    return false;
}

static ovnha_msec interval(const struct resident *r, const struct resident_port *port)
{
    const struct resident_attempts *attempts = &port->attempts;
    const bool is_useless =
        port->reach == OVNHA_REACH_NEVER || port->reach == OVNHA_REACH_LOST;
    const ovnha_msec failing_ms =
        attempts->failing_since ? attempts->started_at - attempts->failing_since : 0;

    if (attempts->last.attempt == OVNHA_ATTEMPT_SERVED && ovnha_port_is_tls(port)) {
        return serves_a_replica(r, port) ? RARELY_MS : TLS_EVERY_MS;
    }
    if (r->reachability->path == OVNHA_PATH_LOST) {
        return EVERY_MS; /* a success ends a warning */
    }
    if (!is_useless || port->rows.lacks_files || failing_ms < EVERY_MS) {
        return EVERY_MS;
    }
    return failing_ms < RARELY_MS ? failing_ms : RARELY_MS;
}

static void collect(struct resident_attempts *attempts)
{
    struct ovnha_task_outcome outcome;

    if (!ovnha_task_take(&attempts->task, &outcome, &attempts->last) &&
        ovnha_task_is_pending(&attempts->task) &&
        !ovnha_attempt_has_failed(attempts->last.attempt) &&
        ovnha_deadline_passed(attempts->started_at + OVERDUE_MS, ovnha_now())) {
        attempts->last = (struct ovnha_probe_result){.attempt = OVNHA_ATTEMPT_FAILED,
                                                     .err = {"no response"}};
    }
    (void)ovnha_resident_lasts(&attempts->failing_since,
                               ovnha_attempt_has_failed(attempts->last.attempt), 0);
    (void)ovnha_resident_lasts(&attempts->lossy_since, attempts->last.loses_large_packets,
                               0);
}

static void set_reach(struct resident *r, struct resident_port *port,
                      enum ovnha_reach reach)
{
    if (reach == port->reach) {
        return;
    }
    if (reach == OVNHA_REACH_LOST) {
        qb_log(LOG_NOTICE, "this node cannot use %s, although it is served: %s",
               port->method, port->attempts.last.err.text);
    }
    port->is_newly_lost = port->reach == OVNHA_REACH_REMOTE && reach == OVNHA_REACH_LOST;
    port->lost_at = port->is_newly_lost ? ovnha_now() : 0;
    port->reach = reach;
    r->reachability->is_unsaved = true;
}

/* After a failed handshake.  If the port is served, this node does not wait until it is
 * refuted: a fault of another port could move the role here in the meantime, and the
 * former active node could then neither replicate nor get the role back. */
static bool is_to_blame_for_tls(const struct resident_port *port)
{
    const struct ovnha_probe_result *last = &port->attempts.last;

    if (port->reach == OVNHA_REACH_NEVER) {
        return false;
    }
    if (last->distrusts_itself || last->is_own_fault) {
        return true;
    }
    return port->reach == OVNHA_REACH_LOST || port->attempts.refuted_since;
}

static void learn(struct resident *r, struct resident_port *port)
{
    const struct ovnha_probe_result *last = &port->attempts.last;
    const struct ovnha_witness own = ovnha_reports_own_witness(r, port);
    /* The active node ignores the failures of a node without a carrier, so its verdict
     * does not refute them. */
    const bool has_failed =
        ovnha_attempt_has_failed(own.attempt) && !r->reachability->lacks_carrier;
    const bool is_refuted = ovnha_resident_lasts(
        &port->attempts.refuted_since,
        has_failed && ovnha_reports_state(r, port) == OVNHA_PORT_SERVED, REFUTED_MS);

    set_reach(r, port,
              ovnha_reach_after(&own, ovnha_resident_may_acknowledge(r), is_refuted));
    if (last->attempt == OVNHA_ATTEMPT_SERVED) {
        r->reachability->is_unsaved |= port->has_new_protocol;
        port->is_rejected = port->has_new_protocol = port->has_inherited_reach = false;
    } else if (last->rows.lacks_files) {
        port->is_rejected = true;
        port->rejection = last->err;
        port->rejected_stamp = last->tls_stamp;
    } else if (last->attempt == OVNHA_ATTEMPT_TLS_FAILED && port->has_inherited_reach) {
        set_reach(r, port, OVNHA_REACH_NEVER); /* the clients may have another CA */
    } else if (last->attempt == OVNHA_ATTEMPT_TLS_FAILED && !port->is_relay) {
        port->is_rejected = is_to_blame_for_tls(port);
        ovnha_fail(&port->rejection, OVNHA_ERR_REFUSED, "%s, on %s: %.200s",
                   last->distrusts_itself ? "its own CA file rejects its certificate"
                   : last->is_own_fault
                       ? "its TLS files are unfit for a client"
                       : "its TLS files and those of the active node do not fit",
                   port->method, last->err.text);
        port->rejected_stamp = last->tls_stamp;
    }
    /* The active node may not be there to accept the new files. */
    port->is_rejected =
        port->is_rejected &&
        port->rejected_stamp == ovnha_readiness_tls_stamp(&r->context->params);
}

/* Such a replica has only tried itself, and may be drawing the clients too. */
static void explain_stray_address(const struct resident *r, struct resident_port *port)
{
    const struct ovnha_settings *settings = ovnha_instance_settings(r);

    if (port->attempts.last.attempt == OVNHA_ATTEMPT_FAILED &&
        settings->listen_on_master_ip_only && !ovnha_resident_may_acknowledge(r) &&
        ovnha_client_address_is_here(settings->master_ip)) {
        ovnha_fail(&port->attempts.last.err, OVNHA_ERR_CONFLICT,
                   "the virtual IP is configured on the replica %s: remove it there",
                   ovnha_instance_node(r));
    }
}

void ovnha_attempts_run(struct resident *r, struct resident_port *port)
{
    struct resident_attempts *attempts = &port->attempts;

    collect(attempts);
    explain_stray_address(r, port);
    learn(r, port);
    if (!ovnha_task_is_pending(&attempts->task) &&
        ovnha_reports_state(r, port) != OVNHA_PORT_BUSY &&
        ovnha_deadline_passed(attempts->started_at
                                  ? attempts->started_at + interval(r, port)
                                  : attempts->reset_at + FIRST_MS,
                              ovnha_now())) {
        start(r, port);
    }
}

void ovnha_reachability_note_carrier(struct resident *r, bool is_lacking)
{
    r->reachability->lacks_carrier = is_lacking;
}

/* An abandoned attempt over TLS ends its ovsdb-client, which a killed one could not. */
void ovnha_attempts_reset(struct resident_port *port)
{
    if (ovnha_port_is_tls(port)) {
        ovnha_task_abandon(&port->attempts.task);
    } else {
        ovnha_task_kill(&port->attempts.task);
    }
    port->attempts = (struct resident_attempts){.reset_at = ovnha_now()};
}

const char *ovnha_resident_rejected_by_tls(const struct resident *r)
{
    for (size_t i = 0; i < r->reachability->n_ports; i++) {
        if (r->reachability->port[i].is_rejected) {
            return r->reachability->port[i].rejection.text;
        }
    }
    return NULL;
}

json_t *ovnha_reachability_describe_loss(const struct resident *r)
{
    if (r->reachability->path == OVNHA_PATH_LOST) {
        const struct resident_port *first = &r->reachability->port[0];

        return first->attempts.failing_since
                   ? json_sprintf("%s: %s", first->method, first->attempts.last.err.text)
                   : json_string(first->method);
    }
    for (size_t i = 0; i < r->reachability->n_ports; i++) {
        const struct resident_port *port = &r->reachability->port[i];

        if (port->attempts.lossy_since &&
            ovnha_deadline_passed(port->attempts.lossy_since + REFUTED_MS, ovnha_now())) {
            return json_sprintf("%s: large packets are lost, so check the MTU",
                                port->method);
        }
        if (port->lost_at && !port->is_rejected && port->attempts.failing_since &&
            !ovnha_deadline_passed(port->lost_at + RESIDENT_WARN_MS, ovnha_now())) {
            return json_sprintf("%s: %s", port->method, port->attempts.last.err.text);
        }
    }
    return NULL;
}
