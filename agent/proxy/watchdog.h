/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_PROXY_WATCHDOG_H
#define OVNHA_AGENT_PROXY_WATCHDOG_H

/* A hung session would hide the loss of quorum from its daemon, and stay in the Corosync
 * group after that daemon has gone.  The kernel therefore kills it, which works even for
 * a stopped process, and both sides see the connection close. */

/* The limit for a session that is not waiting for Corosync or Pacemaker... */
#define OVNHA_WATCHDOG_MS 3000
/* ...and how often an idle session renews it. */
#define OVNHA_WATCHDOG_RENEW_MS 1000

/* Creates the timer of this process.  Returns false and sets errno on failure. */
bool ovnha_watchdog_init(void);

/* Kills this process after `ms`, unless it is called again.  Does nothing before
 * ovnha_watchdog_init(). */
void ovnha_watchdog_set(int ms);

#endif
