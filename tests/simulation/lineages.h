/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_SIMULATION_LINEAGES_H
#define OVNHA_TESTS_SIMULATION_LINEAGES_H

#include "hosts.h"

/* A lineage is the simulator's own account of a history, against which promises.c judges
 * the daemons.  It does not depend on the identities that they store.
 *
 * Each copy of a database belongs to a lineage, and replication passes that on.  The
 * site's first start is lineage 0.  A test cluster begins another one, and so does
 * accept_loss(). */

void begin_lineages(void);
/* Call it after each event. */
void note_generations(void);
void note_write(const struct host *host, int n);

int lineage_of(const struct host *host);
/* That of the host that opened the generation, or 0. */
int lineage_of_state(const struct ovnha_repl_state *state);
/* Whether write `n` was made in the lineage, or was there when the lineage began. */
bool includes_write(int lineage, int n);
/* Whether an administrator has chosen `chosen` instead of `other`. */
bool discards(int chosen, int other);
/* Whether the lineage is that of a test cluster, and the hosts are the site's. */
bool is_foreign(int lineage);

/* Between these calls, the hosts are a test cluster.  They must be off for both. */
void enter_test_cluster(void);
void leave_test_cluster(void);

/* Runs `ovnha accept-loss --yes`, and returns whether it has taken effect. */
bool accept_loss(struct host *host);

#endif
