/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_SERVED_WAIT_H
#define OVNHA_CLI_MOVE_SERVED_WAIT_H

#include "work.h"

/* Call before a move to `to`: whether ovnha_cli_await_service() applies afterwards. */
bool ovnha_cli_expects_service(const char *resource, const char *to);

/* Waits until `to` serves its clients, or the role has returned from it.  Returns false
 * after reporting that they are not served there. */
bool ovnha_cli_await_service(struct ovnha_cli_work *work, const char *resource,
                             const char *to);

#endif
