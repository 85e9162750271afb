/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_SBD_CHECK_H
#define OVNHA_AGENT_HOST_SBD_CHECK_H

/* The pidfile of sbd.service, which Pacemaker reads too. */
#define OVNHA_SBD_PIDFILE "/run/sbd.pid"

/* Whether sbd is known not to run.  It disarms the watchdog when it is terminated, and
 * Pacemaker does not notice that.  Meaningless in a container. */
bool ovnha_sbd_is_absent(const char *pidfile);

#endif
