/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CLIENT_WAKE_H
#define OVNHA_AGENT_HOST_CLIENT_WAKE_H

#include <ovnha/err.h>

#include "client_sessions.h"

/* Clients whose server has moved hear nothing of it: the address left before the old
 * server could hang up.  A segment without data in the address's name makes them answer;
 * the host that has the address now does not know the connection and resets it. */

/* Whether `address` is one of this host, and may be used. */
bool ovnha_client_address_is_here(const char *address);

/* Once for each of them; a connection that is in order stays so. */
[[nodiscard]] enum ovnha_result ovnha_client_wake(const char *address,
                                                  const struct ovnha_client *client,
                                                  size_t n, struct ovnha_err *err);

/* Wakes each client five times, in batches of `at_once`.  Call it every 100 ms with the
 * next `step`, from 1, until it returns false. */
bool ovnha_client_wake_step(const char *address, const struct ovnha_client *client,
                            size_t n, size_t at_once, int step);

#endif
