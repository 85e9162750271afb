/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_OCF_HANG_CHECK_H
#define OVNHA_AGENT_OCF_HANG_CHECK_H

#include <stdint.h>

#include "agent/host/service/service.h"
#include "program.h"

/* Tells a busy service from a hung one during a monitor operation.  Neither responds,
 * but a busy one uses CPU time. */

/* The share of an operation's remaining time for which an agent waits for a response. */
#define OVNHA_RESPONSE_PERCENT 50

struct ovnha_hang_check {
    const char *name;
    pid_t pid; /* 0: none was found */
    uint64_t used_ms;
};

/* Call this before sending a request to the service. */
struct ovnha_hang_check ovnha_hang_check_begin(const struct ovnha_service *service);

/* The monitor's result if process `pid` has not responded.  Reports a failure unless the
 * process has used CPU time, or has replaced the one that was found first. */
enum ovnha_ocf ovnha_hang_check_conclude(const struct ovnha_hang_check *check, pid_t pid,
                                         const struct ovnha_invocation *invocation);

#endif
