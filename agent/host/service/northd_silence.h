/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_SERVICE_NORTHD_SILENCE_H
#define OVNHA_AGENT_HOST_SERVICE_NORTHD_SILENCE_H

#include <ovnha/stall.h>

#include "run_northd.h"

/* As ovnha_silence_observe(), but the CPU time of all threads is activity, because the
 * main thread waits while the others compute flows. */
enum ovnha_stall_verdict ovnha_northd_silence_observe(struct ovnha_stall *stall,
                                                      pid_t pid);

/* As ovnha_run_northd_look(), for a monitor without a daemon.  `verdict` is that of
 * ovnha_hang_check_end(). */
enum ovnha_northd_status ovnha_northd_monitor(const struct ovnha_context *context,
                                              pid_t *pid,
                                              enum ovnha_stall_verdict *verdict);

#endif
