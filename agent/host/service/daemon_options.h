/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_DAEMON_OPTIONS_H
#define OVNHA_AGENT_HOST_DAEMON_OPTIONS_H

#include "daemons.h"

/* Appends the parameters of server_options.h to a command line. */

/* Each word of a parsed list. */
void ovnha_daemon_options_add_words(struct ovnha_words *args, const char *words);

/* TLS protocols and ciphers. */
void ovnha_daemon_options_add_tls(struct ovnha_words *args,
                                  const struct ovnha_server_options *options);

/* Log levels, extra arguments and the TLS settings, for ovsdb-server. */
void ovnha_daemon_options_add_server(struct ovnha_words *args,
                                     const struct ovnha_server_options *options);

#endif
