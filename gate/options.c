/* SPDX-License-Identifier: Apache-2.0 */
#include "options.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "client.h"
#include "command_line.h"
#include "control.h"
#include "forward.h"
#include "libovnha/base/pem_file.h"
#include "libovnha/base/text_match.h"
#include "log.h"
#include "replica.h"
#include "tcp.h"

#define UNIX_PREFIX       "unix:"
#define TLS_PREFIX        "ssl:"
#define PRIVILEGED_PREFIX "privileged:"

static const char usage[] =
    "Usage: ovnha-gate {--database FILE | --replicas-only} --control SOCKET --pidfile FILE\n"
    "         [--user USER[:GROUP]] [--detach] [--no-watch] [--durable STATE]\n"
    "         [--keep-silent-clients]\n"
    "         [--require-only ADDR:] [--dscp N] --client [ssl:]ADDR:PORT=BACKEND ...\n"
    "         [--access-like FILE] --client unix:PATH=unix:PATH ...\n"
    "         [--optional-client LISTENER=BACKEND ...]\n"
    "         [--dscp N] --replica ADDR:PORT ... --replica-backend BACKEND [--probe MS]\n"
    "         [--admit FILE]\n"
    "         [--private-key FILE --certificate FILE --ca-cert FILE]\n"
    "         [--peer-ca-cert FILE ...] [--lenient-tls] [--plain-replicas]\n"
    "         [--control-ca-cert FILE] [--client privileged:ADDR:PORT=BACKEND ...]\n"
    "         [--ssl-protocols LIST] [--ssl-ciphers LIST] [--ssl-ciphersuites LIST]\n"
    "       ovnha-gate --control SOCKET --pidfile FILE [--user USER[:GROUP]]\n"
    "         [--detach] [--access-like FILE] --forward unix:PATH=unix:PATH\n"
    "       ovnha-gate --check-tls --private-key FILE --certificate FILE --ca-cert FILE\n"
    "\n"
    "Gives replicas read-only access to ovsdb-server, and holds its output for\n"
    "clients until the replicas have confirmed it.\n"
    "BACKEND is unix:PATH or a loopback ADDR:PORT.  ovnha starts this program for\n"
    "each database on the active node.\n";

static void parse_backend(const char *text, struct gate_backend *backend)
{
    backend->name = text;
    if (strncmp(text, UNIX_PREFIX, strlen(UNIX_PREFIX)) == 0) {
        backend->path = text + strlen(UNIX_PREFIX);
    }
    if (!gate_address_parse_backend(text, &backend->address)) {
        gate_fatal(
            "invalid backend '%s': expected unix:PATH, or a loopback address and port",
            text);
    }
}

static bool is_unix(const char *text)
{
    return strncmp(text, UNIX_PREFIX "/", strlen(UNIX_PREFIX "/")) == 0;
}

static struct gate_listener_config *add_listener(struct gate_options *options,
                                                 const char *text,
                                                 const struct gate_service *service)
{
    struct gate_listener_config *listener = &options->listeners[options->n_listeners++];

    *listener = (struct gate_listener_config){
        .name = text, .dscp = options->dscp, .service = service};
    if (service != &gate_replica_service && is_unix(text)) {
        listener->path = text + strlen(UNIX_PREFIX);
        listener->model = options->model;
    } else if (!gate_address_parse(text, &listener->address)) {
        gate_fatal("invalid address '%s': expected IPV4:PORT or [IPV6]:PORT, or "
                   "unix:/PATH for clients",
                   text);
    }
    return listener;
}

/* `text` is LISTENER=BACKEND. */
static struct gate_listener_config *add_pair(struct gate_options *options,
                                             const char *text,
                                             const struct gate_service *service)
{
    const char *separator = strstr(text, is_unix(text) ? "=" UNIX_PREFIX : "=");

    if (!separator) {
        gate_fatal("invalid --client '%s': expected ADDR:PORT=BACKEND or "
                   "unix:PATH=unix:PATH",
                   text);
    }
    const size_t length = (size_t)(separator - text);
    struct gate_listener_config *listener =
        add_listener(options, memcpy(gate_alloc(length + 1), text, length), service);

    listener->backend = gate_alloc(sizeof *listener->backend);
    parse_backend(text + length + 1, listener->backend);
    return listener;
}

static struct gate_listener_config *add_clients(struct gate_options *options,
                                                const char *text)
{
    const char *privileged = ovnha_skip_prefix(text, PRIVILEGED_PREFIX);
    const char *rest = ovnha_skip_prefix(text, TLS_PREFIX);

    if (privileged) {
        return add_pair(options, privileged, &gate_privileged_service);
    }
    return rest ? add_pair(options, rest, &gate_tls_client_service)
                : add_pair(options, text, &gate_client_service);
}

static void add_client_listener(void *aux, const char *text)
{
    struct gate_options *options = aux;
    struct gate_listener_config *listener = add_clients(options, text);

    listener->is_optional = !listener->path && options->required &&
                            !ovnha_starts_with(listener->name, options->required);
}

static void add_optional_listener(void *options, const char *text)
{
    add_clients(options, text)->is_optional = true;
}

static void add_forward_listener(void *aux, const char *text)
{
    struct gate_options *options = aux;

    options->forwards = true;
    add_pair(options, text, &gate_forward_service);
}

static void add_replica_listener(void *aux, const char *text)
{
    struct gate_options *options = aux;
    struct gate_listener_config *listener =
        add_listener(options, text, &gate_replica_service);

    listener->backend = &options->replica_backend;
    listener->is_for_nodes = true;
}

static void set_replica_backend(void *options, const char *text)
{
    parse_backend(text, &((struct gate_options *)options)->replica_backend);
}

static void set_dscp(void *options, const char *text)
{
    int64_t value;

    if (!gate_parse_number(text, 63, &value)) {
        gate_fatal("invalid --dscp '%s': expected a number from 0 to 63", text);
    }
    ((struct gate_options *)options)->dscp = (int)value;
}

static void set_probe(void *options, const char *text)
{
    int64_t value;

    if (!gate_parse_number(text, INT_MAX, &value)) {
        gate_fatal("invalid --probe '%s': expected milliseconds, or 0 for none", text);
    }
    ((struct gate_options *)options)->probe_ms = (int)value;
}

/* Like ovsdb-server, this reads the file once, and goes on without it. */
static void add_peer_ca(void *options, const char *path)
{
    struct gate_tls_policy *policy = &((struct gate_options *)options)->tls_policy;
    struct ovnha_err err;
    char *pem = ovnha_pem_file_read(path, &err), *all;

    if (!pem) {
        gate_warn("ignoring --peer-ca-cert: %s", err.text);
        return;
    }
    const int length =
        asprintf(&all, "%s\n%s", policy->peer_ca ? policy->peer_ca : "", pem);

    ovnha_pem_file_free(policy->peer_ca);
    policy->peer_ca = gate_check_memory(length < 0 ? nullptr : all);
    ovnha_pem_file_free(pem);
}

/* No promotion waits for such a gate, so it can wait for a port, as ovsdb-server does. */
static void apply_replicas_only(struct gate_options *options)
{
    options->no_watch = true;
    if (options->durable) {
        gate_fatal("--durable cannot be combined with --replicas-only; remove one");
    }
    for (size_t i = 0; i < options->n_listeners; i++) {
        const struct gate_service *service = options->listeners[i].service;

        if (service != &gate_replica_service && service != &gate_privileged_service) {
            gate_fatal("--client cannot be combined with --replicas-only; remove one");
        }
        options->listeners[i].is_optional = true;
    }
    gate_require(options->replica_backend.path, "--replica-backend unix:PATH");
}

static void check_paths(const struct gate_options *options)
{
    gate_require_absolute(options->database);
    gate_require_absolute(options->control);
    gate_require_absolute(options->pidfile);
    gate_require_absolute(options->durable);
    gate_require_absolute(options->tls_files.key);
    gate_require_absolute(options->tls_files.certificate);
    gate_require_absolute(options->tls_files.ca);
    gate_require_absolute(options->tls_files.control_ca);
    for (size_t i = 0; i < options->n_listeners; i++) {
        gate_require_absolute(options->listeners[i].backend->path);
    }
}

static void check(const struct gate_options *options)
{
    const struct gate_credentials *tls = &options->tls_files;

    if (options->forwards) {
        gate_require(options->control, "--control");
        gate_require(options->pidfile, "--pidfile");
        if (options->n_listeners > 1) {
            gate_fatal("--forward cannot be combined with another listener; remove one");
        }
    } else if (!options->check_tls) {
        gate_require(options->database || options->replicas_only, "--database");
        gate_require(options->control, "--control");
        gate_require(options->pidfile, "--pidfile");
        gate_require(options->n_listeners > 0, "--client or --replica");
    }
    for (size_t i = 0; i < options->n_listeners; i++) {
        const struct gate_service *service = options->listeners[i].service;

        gate_require(options->listeners[i].backend->name, "--replica-backend");
        if (service == &gate_tls_client_service || service == &gate_privileged_service) {
            gate_require(tls->key, "--private-key");
        }
    }
    gate_require_absolute(options->admit);
    if (options->check_tls || tls->key || tls->certificate || tls->ca) {
        gate_require(tls->key, "--private-key");
        gate_require(tls->certificate, "--certificate");
        gate_require(tls->ca, "--ca-cert");
    }
}

void gate_options_parse(int argc, char **argv, struct gate_options *options)
{
    const struct gate_option table[] = {
        {"database", .text = &options->database},
        {"control", .text = &options->control},
        {"pidfile", .text = &options->pidfile},
        {"user", .text = &options->user},
        {"admit", .text = &options->admit},
        {"durable", .text = &options->durable},
        {"detach", .flag = &options->detach},
        {"no-watch", .flag = &options->no_watch},
        {"check-tls", .flag = &options->check_tls},
        {"keep-silent-clients", .flag = &options->keeps_silent_clients},
        {"replicas-only", .flag = &options->replicas_only},
        {"probe", .parse = set_probe},
        {"dscp", .parse = set_dscp},
        {"access-like", .text = &options->model},
        {"require-only", .text = &options->required},
        {"client", .parse = add_client_listener},
        {"optional-client", .parse = add_optional_listener},
        {"forward", .parse = add_forward_listener},
        {"replica", .parse = add_replica_listener},
        {"replica-backend", .parse = set_replica_backend},
        {"private-key", .text = &options->tls_files.key},
        {"certificate", .text = &options->tls_files.certificate},
        {"ca-cert", .text = &options->tls_files.ca},
        {"control-ca-cert", .text = &options->tls_files.control_ca},
        {"peer-ca-cert", .parse = add_peer_ca},
        {"lenient-tls", .flag = &options->tls_policy.is_lenient},
        {"plain-replicas", .flag = &options->plain_replicas},
        {"ssl-protocols", .text = &options->tls_policy.protocols},
        {"ssl-ciphers", .text = &options->tls_policy.ciphers},
        {"ssl-ciphersuites", .text = &options->tls_policy.ciphersuites},
    };

    *options = (struct gate_options){
        .listeners = gate_alloc((size_t)argc * sizeof *options->listeners),
        .dscp = GATE_DEFAULT_DSCP};
    gate_parse_command_line(argc, argv, table, sizeof table / sizeof table[0], options,
                            usage);
    check(options);
    if (options->replicas_only) {
        apply_replicas_only(options);
    }
    if (options->detach) {
        check_paths(options);
    }
}
