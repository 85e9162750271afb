/* SPDX-License-Identifier: Apache-2.0 */
/* Keys and certificates, as openssl has them. */
#include "tls_check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/spawn.h>

#include "libovnha/base/shell_word.h"
#include "tls_note.h"

#define OUTPUT_MAX 65536

/* NULL when it says no, or cannot be run. */
static char *openssl(const char *const argv[], ovnha_msec deadline)
{
    const struct ovnha_spawn spawn = {.argv = argv};
    char *output = NULL;

    return ovnha_spawn_capture(&spawn, &output, OUTPUT_MAX, deadline, NULL) == OVNHA_OK
               ? output
               : NULL;
}

static bool has_text(const char *path, const char *text)
{
    FILE *file = fopen(path, "re");
    char line[256];
    bool found = false;

    while (file && !found && fgets(line, sizeof line, file)) {
        found = strstr(line, text) != NULL;
    }
    if (file) {
        fclose(file);
    }
    return found;
}

static enum ovnha_tristate compare_keys(const struct ovnha_tls_files *tls,
                                        ovnha_msec deadline)
{
    const char *const key[] = {"openssl", "pkey", "-pubout",    "-passin",
                               "pass:",   "-in",  tls->privkey, NULL};
    const char *const cert[] = {"openssl", "x509",    "-pubkey", "-noout",
                                "-in",     tls->cert, NULL};
    char *of_key = openssl(key, deadline), *of_cert = openssl(cert, deadline);
    const enum ovnha_tristate are_equal = !of_key || !of_cert            ? OVNHA_UNKNOWN
                                          : strcmp(of_key, of_cert) == 0 ? OVNHA_YES
                                                                         : OVNHA_NO;

    free(of_key);
    free(of_cert);
    return are_equal;
}

bool ovnha_tls_key_matches(const struct ovnha_tls_files *tls, ovnha_msec deadline)
{
    return has_text(tls->privkey, "PRIVATE KEY-----") &&
           compare_keys(tls, deadline) == OVNHA_YES;
}

enum ovnha_ocf ovnha_tls_check_files(const struct ovnha_tls_files *tls,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    if (has_text(tls->privkey, "ENCRYPTED")) {
        const char *word = OVNHA_SHELL(tls->privkey);

        ovnha_fail(
            err, OVNHA_ERR_INVALID,
            "the key '%s' has a passphrase; remove it: openssl pkey -in %s -out %s.new "
            "&& mv %s.new %s",
            tls->privkey, word, word, word, word);
        return OVNHA_OCF_ERR_ARGS;
    }
    /* What cannot be read by openssl is not judged: OVS may know more. */
    if (compare_keys(tls, deadline) == OVNHA_NO) {
        ovnha_fail(
            err, OVNHA_ERR_INVALID,
            "the key '%s' does not match the certificate '%s': install the matching key",
            tls->privkey, tls->cert);
        return OVNHA_OCF_ERR_ARGS;
    }
    return OVNHA_OCF_SUCCESS;
}

enum ovnha_ocf ovnha_tls_check(const struct ovnha_params *params, ovnha_msec deadline,
                               struct ovnha_err *err)
{
    enum ovnha_ocf code = OVNHA_OCF_SUCCESS;

    for (size_t i = 0; i < params->settings.n_dbs && code == OVNHA_OCF_SUCCESS; i++) {
        if (params->settings.db[i].protocol == OVNHA_SSL) {
            code = ovnha_tls_check_files(&params->tls[i], deadline, err);
        }
    }
    return code;
}

void ovnha_tls_check_peers(const struct ovnha_params *params, ovnha_msec deadline,
                           struct ovnha_err *err)
{
    err->text[0] = '\0';
    for (size_t i = 0; i < params->settings.n_dbs && !err->text[0]; i++) {
        const struct ovnha_tls_files *tls = &params->tls[i];

        if (params->settings.db[i].protocol == OVNHA_SSL) {
            const struct ovnha_tls_verdict verdict =
                ovnha_tls_verify(tls->cert, tls->cacert, deadline);

            ovnha_tls_explain(&verdict, OVNHA_TLS_ANY_DEFECT, tls, err);
        }
    }
}

static struct ovnha_tls_end find_end(const struct ovnha_params *params, size_t i,
                                     ovnha_msec deadline)
{
    const struct ovnha_tls_files *tls = &params->tls[i];
    char pidfile[OVNHA_TLS_NOTE_PATH_SIZE], path[OVNHA_TLS_NOTE_PATH_SIZE];
    struct ovnha_tls_note note;

    snprintf(pidfile, sizeof pidfile, "%s/%s.pid", params->ovn_rundir,
             params->settings.db[i].database->basename);
    ovnha_tls_note_locate(pidfile, path);
    const bool is_held = ovnha_tls_note_read(pidfile, &note) && note.held[0];
    struct ovnha_tls_end end =
        ovnha_tls_chain_end(is_held ? path : tls->cert, tls->cacert, deadline);

    if (end.file == path) {
        end.file = tls->cert;
    }
    return end;
}

struct ovnha_tls_end ovnha_tls_first_end(const struct ovnha_params *params,
                                         ovnha_msec deadline)
{
    struct ovnha_tls_end first = {.file = NULL};

    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        if (params->settings.db[i].protocol == OVNHA_SSL) {
            const struct ovnha_tls_end end = find_end(params, i, deadline);

            first = end.file && (!first.file || end.until < first.until) ? end : first;
        }
    }
    return first;
}
