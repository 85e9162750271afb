/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_UNIXCTL_REPLY_H
#define LIBOVNHA_UNIXCTL_REPLY_H

#include <ovnha/unixctl.h>

/* Internal: a reply that may take its time, with other things to do meanwhile. */
#pragma GCC visibility push(hidden)

/* Readable when there is some of it. */
int unixctl_fd(const struct ovnha_unixctl *ctl);

/* What is answered to `command`, the last one that ovnha_unixctl_send() sent;
 * free(*reply). After OVNHA_ERR_TIMEOUT it may be waited for again. */
[[nodiscard]] enum ovnha_result
unixctl_receive(struct ovnha_unixctl *ctl, const struct ovnha_unixctl_command *command,
                char **reply, ovnha_msec deadline, struct ovnha_err *err);

#pragma GCC visibility pop
#endif
