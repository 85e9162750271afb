/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the keys and certificates of the databases. */
#include "tls_check.h"

#include <stdio.h>

#include "libovnha/base/shell_word.h"
#include "tls_note.h"

enum ovnha_ocf ovnha_tls_check_files(const struct ovnha_tls_files *tls,
                                     struct ovnha_err *err)
{
    const struct ovnha_tls_verdict verdict = ovnha_tls_verify(tls);

    if (verdict.has_passphrase) {
        const char *word = OVNHA_SHELL(tls->privkey);

        ovnha_fail(
            err, OVNHA_ERR_INVALID,
            "the key '%s' has a passphrase; remove it: openssl pkey -in %s -out %s.new "
            "&& mv %s.new %s",
            tls->privkey, word, word, word, word);
        return OVNHA_OCF_ERR_ARGS;
    }
    /* What cannot be read by OpenSSL is not judged: OVS may know more. */
    if (verdict.key_matches == OVNHA_NO) {
        ovnha_fail(
            err, OVNHA_ERR_INVALID,
            "the key '%s' does not match the certificate '%s': install the matching key",
            tls->privkey, tls->cert);
        return OVNHA_OCF_ERR_ARGS;
    }
    return OVNHA_OCF_SUCCESS;
}

enum ovnha_ocf ovnha_tls_check(const struct ovnha_params *params, struct ovnha_err *err)
{
    enum ovnha_ocf code = OVNHA_OCF_SUCCESS;

    for (size_t i = 0; i < params->settings.n_dbs && code == OVNHA_OCF_SUCCESS; i++) {
        if (params->settings.db[i].protocol == OVNHA_SSL) {
            code = ovnha_tls_check_files(&params->tls[i], err);
        }
    }
    return code;
}

void ovnha_tls_check_peers(const struct ovnha_params *params, struct ovnha_err *err)
{
    err->text[0] = '\0';
    for (size_t i = 0; i < params->settings.n_dbs && !err->text[0]; i++) {
        const struct ovnha_tls_files *tls = &params->tls[i];

        if (params->settings.db[i].protocol == OVNHA_SSL) {
            const struct ovnha_tls_verdict verdict = ovnha_tls_verify(tls);

            ovnha_tls_explain(&verdict, OVNHA_TLS_ANY_DEFECT, tls, err);
        }
    }
}

static struct ovnha_tls_end find_end(const struct ovnha_params *params, size_t i)
{
    const struct ovnha_tls_files *tls = &params->tls[i];
    char pidfile[OVNHA_TLS_NOTE_PATH_SIZE], path[OVNHA_TLS_NOTE_PATH_SIZE];
    struct ovnha_tls_note note;

    snprintf(pidfile, sizeof pidfile, "%s/%s.pid", params->ovn_rundir,
             params->settings.db[i].database->basename);
    ovnha_tls_note_locate(pidfile, path);
    const bool is_held = ovnha_tls_note_read(pidfile, &note) && note.held[0];
    const struct ovnha_tls_files used = {NULL, is_held ? path : tls->cert, tls->cacert};
    struct ovnha_tls_end end = ovnha_tls_verify(&used).chain;

    if (end.file == path) {
        end.file = tls->cert;
    }
    return end;
}

struct ovnha_tls_end ovnha_tls_first_end(const struct ovnha_params *params)
{
    struct ovnha_tls_end first = {.file = NULL};

    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        if (params->settings.db[i].protocol == OVNHA_SSL) {
            const struct ovnha_tls_end end = find_end(params, i);

            first = end.file && (!first.file || end.until < first.until) ? end : first;
        }
    }
    return first;
}
