/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_STATUS_RELAYS_H
#define OVNHA_CLI_STATUS_RELAYS_H

#include "cli/view/overview.h"

/* The instances of ocf:ovnha:ovn-relay, by the results of their last monitors. */

struct ovnha_relay_count {
    size_t n_running, n_cut_off;
};

struct ovnha_relay_count ovnha_count_relays(const struct ovnha_overview *overview);

/* Prints the nodes of each enabled relay, and of its floating addresses. */
void ovnha_print_relays(FILE *out, const struct ovnha_overview *overview);

void ovnha_find_lost_relays(struct ovnha_findings *findings,
                            const struct ovnha_overview *overview);

#endif
