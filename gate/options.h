/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_OPTIONS_H
#define OVNHA_GATE_OPTIONS_H

#include "listener.h"
#include "tls_context.h"

/* Refers to itself and to argv, so it must not be copied. */
struct gate_options {
    const char *database, *control, *pidfile, *user;
    const char *durable; /* the path of the flush state, or NULL */
    const char *admit;   /* the path of the nodes' addresses, or NULL */
    bool detach;
    bool no_watch;
    bool check_tls;
    bool replicas_only;
    bool plain_replicas; /* the TLS files are only for clients */
    bool keeps_silent_clients;
    bool forwards;
    int probe_ms;
    struct gate_credentials tls_files;
    struct gate_tls_policy tls_policy;
    size_t n_listeners;
    struct gate_listener_config *listeners;
    struct gate_backend replica_backend;
    int dscp;             /* for the next listener */
    const char *model;    /* likewise */
    const char *required; /* likewise: "ADDR:", or NULL */
};

/* Exits on an error, and after --help or --version. */
void gate_options_parse(int argc, char **argv, struct gate_options *options);

#endif
