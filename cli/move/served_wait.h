/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_SERVED_WAIT_H
#define OVNHA_CLI_MOVE_SERVED_WAIT_H

#include "work.h"

/* Call before a move to `to`: whether ovnha_cli_await_service() applies afterwards. */
bool ovnha_cli_expects_service(const struct ovnha_cli_cluster *before, const char *to);

/* Waits until `to` serves its clients, or the role has returned from it.  Returns false
 * after reporting that they are not served there.  If its path was lost `before` the
 * move, the lack of a verdict is a failure too, unless --force is given. */
bool ovnha_cli_await_service(struct ovnha_cli_work *work,
                             const struct ovnha_cli_cluster *before, const char *to);

#endif
