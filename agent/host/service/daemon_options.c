/* SPDX-License-Identifier: Apache-2.0 */
/* Turns parameters into options of ovsdb-server and ovn-northd. */
#include "daemon_options.h"

#include <string.h>

void ovnha_daemon_options_add_words(struct ovnha_words *args, const char *words)
{
    while (*words) {
        const size_t length = strcspn(words, " ");

        ovnha_words_add(args, "%.*s", (int)length, words);
        words += length + (words[length] == ' ');
    }
}

void ovnha_daemon_options_add_tls(struct ovnha_words *args,
                                  const struct ovnha_server_options *options)
{
    if (options->ssl_protocols[0]) {
        ovnha_words_add(args, "--ssl-protocols=%s", options->ssl_protocols);
    }
    if (options->ssl_ciphers[0]) {
        ovnha_words_add(args, "--ssl-ciphers=%s", options->ssl_ciphers);
    }
    if (options->ssl_ciphersuites[0]) {
        ovnha_words_add(args, "--ssl-ciphersuites=%s", options->ssl_ciphersuites);
    }
}

void ovnha_daemon_options_add_server(struct ovnha_words *args,
                                     const struct ovnha_server_options *options)
{
    ovnha_daemon_options_add_words(args, options->server.log_levels);
    /* file_recovery.c finds records that the server has skipped by this module's errors.
     */
    if (ovnha_option_levels_hide_errors(options->server.log_levels, "ovsdb_server")) {
        ovnha_words_add(args, "-vovsdb_server:file:err");
    }
    ovnha_daemon_options_add_tls(args, options);
    ovnha_daemon_options_add_words(args, options->server.args);
}
