/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_REPORTING_CLIENT_WAIT_H
#define OVNHA_AGENT_RESIDENT_REPORTING_CLIENT_WAIT_H

#include "agent/resident/resident.h"

/* What clients wait for although this node serves.  It is only reported. */
struct ovnha_client_wait {
    const char *awaited; /* a constant; NULL if they can write */
    ovnha_msec since;    /* an estimate, which is best when the wait is new */
    bool needs_polling;  /* its end does not wake the loop */
};

struct ovnha_client_wait ovnha_clients_wait(const struct resident *r);

#endif
