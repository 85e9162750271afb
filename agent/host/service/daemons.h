/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_DAEMONS_H
#define OVNHA_AGENT_HOST_DAEMONS_H

#include <ovnha/spawn.h>

#include "agent/base/context.h"
#include "agent/base/relay_params.h"

/* What daemons of ovn-ctl and relays have in common. */

/* A command line, or an environment. */
#define OVNHA_WORDS_MAX (24 + 2 * OVNHA_OPTION_WORDS_MAX)

struct ovnha_words {
    size_t n;
    char text[OVNHA_WORDS_MAX][OVNHA_RELAY_SOURCE_SIZE + 64];
    const char *argv[OVNHA_WORDS_MAX + 1];
};

void ovnha_words_add(struct ovnha_words *words, const char *format, ...)
    OVNHA_PRINTF(2, 3);

/* Call before starting a daemon, which inherits from this process: raises the file limit
 * (file_limit.h), and leaves Pacemaker's systemd unit (scope.h). */
void ovnha_daemons_prepare_start(const char *resource, ovnha_msec deadline);

/* The same for the calling daemon and for the servers that are running already, which
 * another agent or an older version may have started. */
void ovnha_daemons_adopt(const struct ovnha_context *context);

/* Run what starts or stops a daemon: that lives longer than this operation, and what
 * Pacemaker tells the operation is not for it.  `env` is added; NULL: nothing. */
enum ovnha_result ovnha_daemons_run(const struct ovnha_words *args,
                                    const struct ovnha_words *env,
                                    struct ovnha_spawn_result *output, ovnha_msec deadline,
                                    struct ovnha_err *err) OVNHA_MUST_USE;

/* As ovnha_daemon_look(), but ovn-ctl is spared a pidfile that nobody holds, and whoever
 * is about to start the dead one again is ended. */
enum ovnha_result ovnha_daemons_look_past_pidfile(const struct ovnha_context *context,
                                                  const struct ovnha_daemon_paths *paths,
                                                  struct ovnha_daemon *daemon,
                                                  struct ovnha_err *err) OVNHA_MUST_USE;

/* Ask it to exit, which it mostly does within milliseconds: ovn-ctl asks the same, but
 * then sleeps before it looks, a tenth of a second and more for each daemon.  It is for
 * those that do not. */
void ovnha_daemons_ask_to_exit(const char *control, const char *what,
                               ovnha_msec deadline);

#endif
