/* SPDX-License-Identifier: Apache-2.0 */
/* Builds the command line of a service from parameters. */
#include "words.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "service.h"
#include "tls_versions.h"

void ovnha_words_add(struct ovnha_words *words, const char *format, ...)
{
    va_list list;

    if (words->n == OVNHA_WORDS_MAX) {
        words->is_incomplete = true;
        return;
    }
    va_start(list, format);
    const int length =
        vsnprintf(words->text[words->n], sizeof words->text[0], format, list);

    va_end(list);
    words->is_incomplete |= (size_t)length >= sizeof words->text[0];
    words->argv[words->n] = words->text[words->n];
    words->n++;
}

enum ovnha_result ovnha_words_check(const struct ovnha_words *words,
                                    struct ovnha_err *err)
{
    return words->is_incomplete
               ? ovnha_fail(
                     err, OVNHA_ERR_INVALID,
                     "the command line '%.100s ...' exceeds %d words of %zu bytes: "
                     "shorten the options in the parameters",
                     words->argv[0], OVNHA_WORDS_MAX, sizeof words->text[0] - 1)
               : OVNHA_OK;
}

enum ovnha_result ovnha_words_run(const struct ovnha_words *args,
                                  const struct ovnha_words *env,
                                  struct ovnha_spawn_result *output, ovnha_msec deadline,
                                  struct ovnha_err *err)
{
    if (ovnha_words_check(args, err) != OVNHA_OK ||
        (env && ovnha_words_check(env, err) != OVNHA_OK)) {
        *output = (struct ovnha_spawn_result){.output = ""};
        return OVNHA_ERR_INVALID;
    }
    return ovnha_service_run_command(args->argv, env ? env->argv : NULL, output, deadline,
                                     err);
}

void ovnha_words_add_list(struct ovnha_words *words, const char *list)
{
    while (*list) {
        const size_t length = strcspn(list, " ");

        ovnha_words_add(words, "%.*s", (int)length, list);
        list += length + (list[length] == ' ');
    }
}

void ovnha_words_add_tls_files(struct ovnha_words *words,
                               const struct ovnha_tls_files *tls)
{
    ovnha_words_add(words, "--private-key=%s", tls->privkey);
    ovnha_words_add(words, "--certificate=%s", tls->cert);
    ovnha_words_add(words, "--ca-cert=%s", tls->cacert);
}

void ovnha_words_add_tls_settings(struct ovnha_words *words,
                                  const struct ovnha_server_options *options)
{
    if (options->ssl_protocols[0]) {
        ovnha_words_add(words, "--ssl-protocols=%s",
                        ovnha_tls_versions_in_force(options));
    }
    if (options->ssl_ciphers[0]) {
        ovnha_words_add(words, "--ssl-ciphers=%s", options->ssl_ciphers);
    }
    if (options->ssl_ciphersuites[0]) {
        ovnha_words_add(words, "--ssl-ciphersuites=%s", options->ssl_ciphersuites);
    }
}

void ovnha_words_add_server_options(struct ovnha_words *words,
                                    const struct ovnha_server_options *options)
{
    ovnha_words_add_list(words, options->server.log_levels);
    /* file_repair.c finds the records that the server has skipped by these errors. */
    if (ovnha_option_levels_hide_errors(options->server.log_levels, "ovsdb_server")) {
        ovnha_words_add(words, "-vovsdb_server:file:err");
    }
    /* server_log.c finds consistency violations by these. */
    if (ovnha_option_levels_hide_errors(options->server.log_levels, "ovsdb_error")) {
        ovnha_words_add(words, "-vovsdb_error:file:err");
    }
    ovnha_words_add_tls_settings(words, options);
    ovnha_words_add_list(words, options->server.args);
}
