/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_OPTIONS_H
#define OVNHA_FEEDER_OPTIONS_H

#include <ovnha/deadline.h>

#include "gate/address.h"
#include "gate/tls_context.h"

/* Refers to argv. */
struct feeder_options {
    const char *database, *listen, *active, *control, *pidfile, *user;
    const char *durable;           /* the path of the flush state, or NULL */
    const char *question, *server; /* for --answer */
    const char *keep;              /* the key of --keep */
    const char *hashes;            /* how the paths of the kept hashes begin, or NULL */
    const char *probe;
    const char *relay; /* the name of its database, in place of `database`; or NULL */
    bool detach, hold, full, client_resume;
    ovnha_msec answer_timeout, timeout;

    const char *active_path; /* of a Unix socket, or NULL for `active_address` */
    struct gate_address active_address;
    bool uses_tls;
    struct gate_credentials tls_files;
    struct gate_tls_policy tls_policy;
};

/* Exits on an error, and after --help or --version. */
void feeder_options_parse(int argc, char **argv, struct feeder_options *options);

#endif
