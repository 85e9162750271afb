/* SPDX-License-Identifier: Apache-2.0 */
/* Keys and certificates, as openssl has them. */
#include "tls_check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <ovnha/spawn.h>

#include "libovnha/base/shell_word.h"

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

static bool has_passphrase(const char *path)
{
    FILE *file = fopen(path, "re");
    char line[256];
    bool found = false;

    while (file && !found && fgets(line, sizeof line, file)) {
        found = strstr(line, "ENCRYPTED") != NULL;
    }
    if (file) {
        fclose(file);
    }
    return found;
}

enum ovnha_ocf ovnha_tls_check_files(const struct ovnha_tls_files *tls,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    const char *const key[] = {"openssl", "pkey", "-pubout", "-in", tls->privkey, NULL};
    const char *const cert[] = {"openssl", "x509",    "-pubkey", "-noout",
                                "-in",     tls->cert, NULL};

    if (has_passphrase(tls->privkey)) {
        const char *word = OVNHA_SHELL(tls->privkey);

        ovnha_fail(
            err, OVNHA_ERR_INVALID,
            "the key '%s' has a passphrase; remove it: openssl pkey -in %s -out %s.new "
            "&& mv %s.new %s",
            tls->privkey, word, word, word, word);
        return OVNHA_OCF_ERR_ARGS;
    }
    char *of_key = openssl(key, deadline), *of_cert = openssl(cert, deadline);
    /* What cannot be read by openssl is not judged: OVS may know more. */
    const bool differ = of_key && of_cert && strcmp(of_key, of_cert) != 0;

    free(of_key);
    free(of_cert);
    if (differ) {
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

/* "notAfter=Jan  1 00:00:00 2030 GMT" */
static int64_t read_date(const char *output, const char *name)
{
    const char *line = output ? strstr(output, name) : NULL;
    struct tm date = {0};

    return line && strptime(line + strlen(name), "=%b %d %H:%M:%S %Y", &date)
               ? (int64_t)timegm(&date)
               : 0;
}

struct ovnha_tls_end ovnha_tls_first_end(const struct ovnha_params *params,
                                         ovnha_msec deadline)
{
    struct ovnha_tls_end first = {.file = NULL};

    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        const char *file = params->tls[i].cert;
        const char *const argv[] = {"openssl", "x509", "-noout", "-dates",
                                    "-in",     file,   NULL};

        if (params->settings.db[i].protocol != OVNHA_SSL) {
            continue;
        }
        char *output = openssl(argv, deadline);
        const int64_t until = read_date(output, "notAfter");

        if (until && (!first.file || until < first.until)) {
            first = (struct ovnha_tls_end){
                .file = file, .from = read_date(output, "notBefore"), .until = until};
        }
        free(output);
    }
    return first;
}
