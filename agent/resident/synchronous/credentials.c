/* SPDX-License-Identifier: Apache-2.0 */
/* Reads renewed TLS files for a gate that has no permission to read them itself. */
#include "private.h"

#include <stdlib.h>
#include <string.h>

#include "agent/host/database/file_stamp.h"
#include "agent/state/record_file.h"

/* The gate rejects the empty text of an unreadable file, and the reply is logged. */
static void read_pem(const char *path, char text[GATE_PEM_SIZE])
{
    text[0] = '\0';
    (void)!ovnha_text_file_read(path, text, GATE_PEM_SIZE, NULL);
}

struct gate_credentials *ovnha_gate_credentials_read(struct resident_gate *gate)
{
    const struct ovnha_tls_files *tls = &gate->r->context->params.tls[gate->i];
    const char *mode = json_string_value(json_object_get(gate->connection.status, "tls"));

    if (!mode || strcmp(mode, "control") != 0 || !tls->privkey || !tls->cert ||
        !tls->cacert) {
        return NULL;
    }
    const uint64_t stamp = ovnha_file_stamp(tls->privkey) +
                           3 * ovnha_file_stamp(tls->cert) +
                           5 * ovnha_file_stamp(tls->cacert);
    struct gate_credentials *pem =
        stamp == gate->connection.tls_stamp ? NULL : malloc(sizeof *pem);

    if (pem) {
        gate->connection.tls_stamp = stamp;
        read_pem(tls->privkey, pem->key);
        read_pem(tls->cert, pem->certificate);
        read_pem(tls->cacert, pem->ca);
    }
    return pem;
}

void ovnha_gate_credentials_free(struct gate_credentials *credentials)
{
    explicit_bzero(credentials->key, strlen(credentials->key));
    free(credentials);
}
