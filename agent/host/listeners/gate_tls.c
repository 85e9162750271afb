/* SPDX-License-Identifier: Apache-2.0 */
/* Derives the TLS options of a gate from the parameters and the SSL table. */
#include "gate_tls.h"

#include <string.h>

#include "agent/host/service/tls_versions.h"
#include "libovnha/base/json_member.h"
#include "served_rows.h"

json_t *ovnha_gate_tables_query(void)
{
    return json_pack("[{s:s,s:s,s:[]},{s:s,s:s,s:[]}]", "op", "select", "table",
                     "Connection", "where", "op", "select", "table", "SSL", "where");
}

/* Any other value has a meaning only for the server, such as "none" for the CA. */
static const char *table_file(const json_t *ssl, const char *column)
{
    const char *path = ovnha_json_string_or_empty(ssl, column);

    return path[0] == '/' ? path : nullptr;
}

bool ovnha_gate_tls_files(const struct ovnha_params *params, size_t i, const json_t *ssl,
                          struct ovnha_tls_files *files)
{
    if (params->settings.db[i].protocol == OVNHA_SSL) {
        *files = params->tls[i];
        return true;
    }
    *files = (struct ovnha_tls_files){.privkey = table_file(ssl, "private_key"),
                                      .cert = table_file(ssl, "certificate"),
                                      .cacert = table_file(ssl, "ca_cert")};
    return files->privkey && files->cert && files->cacert;
}

static void add_option(json_t *arguments, const char *name, const char *value)
{
    if (value[0]) {
        json_array_append_new(arguments, json_sprintf("--%s=%s", name, value));
    }
}

/* `words` are server_args, in which an option may be abbreviated. */
static void add_peer_cas(json_t *arguments, const char *words)
{
    for (words += strspn(words, " "); *words; words += strspn(words, " ")) {
        const size_t length = strcspn(words, " "), name = strcspn(words, "= ");

        if (name < length && strncmp(words, "--peer-ca-cert", name) == 0) {
            json_array_append_new(
                arguments,
                json_sprintf("--peer-ca-cert%.*s", (int)(length - name), words + name));
        }
        words += length;
    }
}

void ovnha_gate_tls_add_options(json_t *arguments, const struct ovnha_params *params,
                                size_t i, const json_t *ssl)
{
    const struct ovnha_server_options *options = &params->options;
    const char *const settings[][3] = {
        {"ssl-protocols", ovnha_tls_versions_in_force(options),
         ovnha_json_string_or_empty(ssl, "ssl_protocols")},
        {"ssl-ciphers", options->ssl_ciphers,
         ovnha_json_string_or_empty(ssl, "ssl_ciphers")},
        {"ssl-ciphersuites", options->ssl_ciphersuites,
         ovnha_json_string_or_empty(ssl, "ssl_ciphersuites")},
    };
    struct ovnha_tls_files files;

    if (!ovnha_gate_tls_files(params, i, ssl, &files)) {
        return;
    }
    add_option(arguments, "private-key", files.privkey);
    add_option(arguments, "certificate", files.cert);
    add_option(arguments, "ca-cert", files.cacert);
    for (size_t k = 0; k < sizeof settings / sizeof settings[0]; k++) {
        add_option(arguments, settings[k][0], settings[k][settings[k][1][0] ? 1 : 2]);
    }
    add_peer_cas(arguments, options->server.args);
    const char *control_ca = ovnha_control_plane_ca(params, i);

    add_option(arguments, "control-ca-cert", control_ca ? control_ca : "");
    /* A mistake in the table can be corrected only while the gate runs. */
    if (params->settings.db[i].protocol != OVNHA_SSL) {
        json_array_append_new(arguments, json_string("--lenient-tls"));
    }
}
