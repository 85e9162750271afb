/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_SERVICE_HANG_CHECK_H
#define OVNHA_AGENT_HOST_SERVICE_HANG_CHECK_H

#include <ovnha/stall.h>

#include "service.h"

/* Tells a busy service from a hung one (base/server_progress.h) where no daemon does so.
 * A file carries the silence from one monitor to the next. */

/* The share of an operation's remaining time for which an agent waits for a response. */
#define OVNHA_RESPONSE_PERCENT 50

struct ovnha_hang_check {
    const char *path;
    enum ovnha_stall_verdict (*observe)(struct ovnha_stall *stall, pid_t pid);
    struct ovnha_stall stall;
};

/* Call this before a request, with `path` and `observe` set. */
void ovnha_hang_check_begin(struct ovnha_hang_check *check,
                            const struct ovnha_service *service);

/* Call this after the request, with the silent process, or 0 if the service has
 * responded.  Returns OVNHA_STILL if it has had no activity during the request. */
enum ovnha_stall_verdict ovnha_hang_check_end(struct ovnha_hang_check *check,
                                              pid_t silent);

#endif
