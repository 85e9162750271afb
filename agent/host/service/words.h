/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_WORDS_H
#define OVNHA_AGENT_HOST_WORDS_H

#include <ovnha/spawn.h>

#include "agent/base/param_types.h"

/* The command line or the environment of a service.  It starts as zeros. */

#define OVNHA_WORDS_MAX (24 + 2 * OVNHA_OPTION_WORDS_MAX)

struct ovnha_words {
    size_t n;
    char text[OVNHA_WORDS_MAX][OVNHA_REMOTES_SIZE + 64];
    const char *argv[OVNHA_WORDS_MAX + 1];
    bool is_incomplete; /* a word did not fit */
};

void ovnha_words_add(struct ovnha_words *words, const char *format, ...)
    OVNHA_PRINTF(2, 3);

/* Fails if a word did not fit.  Call this before the words are used. */
[[nodiscard]] enum ovnha_result ovnha_words_check(const struct ovnha_words *words,
                                                  struct ovnha_err *err);

/* Checks the words, and runs them with ovnha_service_run_command().  `env` may be NULL.
 */
[[nodiscard]] enum ovnha_result ovnha_words_run(const struct ovnha_words *args,
                                                const struct ovnha_words *env,
                                                struct ovnha_spawn_result *output,
                                                ovnha_msec deadline,
                                                struct ovnha_err *err);

/* Adds each word of `list`, in which single spaces separate them. */
void ovnha_words_add_list(struct ovnha_words *words, const char *list);

/* Adds the TLS files, as options of an Open vSwitch program. */
void ovnha_words_add_tls_files(struct ovnha_words *words,
                               const struct ovnha_tls_files *tls);

/* Adds the TLS protocols and ciphers. */
void ovnha_words_add_tls_settings(struct ovnha_words *words,
                                  const struct ovnha_server_options *options);

/* Adds the log levels, TLS settings and extra arguments of an ovsdb-server. */
void ovnha_words_add_server_options(struct ovnha_words *words,
                                    const struct ovnha_server_options *options);

#endif
