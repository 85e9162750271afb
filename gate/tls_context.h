/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_TLS_CONTEXT_H
#define OVNHA_GATE_TLS_CONTEXT_H

#include <stdint.h>

#include <openssl/ssl.h>

#include <ovnha/err.h>

/* Builds a context for either side.  As in ovsdb-server, the other side's certificate
 * must be from the CA, and its name is not checked. */

struct gate_credentials {
    const char *key, *certificate, *ca;
    const char *control_ca; /* see control_plane.h; or NULL */
};

/* NULL or an invalid value selects the default. */
struct gate_tls_policy {
    const char *protocols, *ciphers, *ciphersuites;
    char *peer_ca;   /* PEM text that is sent after the own certificate, or NULL */
    bool is_lenient; /* unusable files fail the handshakes instead of the start */
};

/* Turns a value of ovsdb-server's --ssl-protocols into the SSL_OP_NO_* options of the
 * protocols that it leaves out. */
bool gate_tls_parse_protocols(const char *text, uint64_t *disabled);

/* `pem` holds PEM text.  Returns NULL on failure. */
SSL_CTX *gate_tls_context_new(const struct gate_credentials *pem,
                              const struct gate_tls_policy *policy,
                              struct ovnha_err *err);

/* The reason for OpenSSL's oldest queued error. */
const char *gate_tls_reason(void);

/* Why a peer with the CA certificates of `trusting` would reject the certificate of `own`
 * for an X509_PURPOSE; or NULL. */
const char *gate_tls_context_objection(SSL_CTX *own, SSL_CTX *trusting, int purpose);

#endif
