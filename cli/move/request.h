/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_REQUEST_H
#define OVNHA_CLI_MOVE_REQUEST_H

#include "constraint.h"

/* The constraint by which a switchover requests the promotion of its target. */
struct ovnha_cli_request {
    const struct ovnha_cli_cluster *cluster;
    const struct ovnha_cli_move_ids *ids;
    const char *to;
    bool is_held;        /* during further work, which does not renew it */
    ovnha_msec renew_at; /* for a lease */
};

/* Fails if the constraint of another switchover exists. */
enum ovnha_result ovnha_cli_request_add(struct ovnha_cli_work *work,
                                        struct ovnha_cli_request *request,
                                        struct ovnha_err *err) OVNHA_MUST_USE;

/* Renews the lease, if there is one and that is due. */
void ovnha_cli_request_renew(struct ovnha_cli_work *work,
                             struct ovnha_cli_request *request);

#endif
