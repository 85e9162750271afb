/* SPDX-License-Identifier: Apache-2.0 */
#include "tls_context.h"

#include <string.h>
#include <strings.h>

#include <openssl/err.h>
#include <openssl/pem.h>

#include "control_plane.h"
#include "log.h"

/* The defaults of ovsdb-server 3.6 and later. */
#define DEFAULT_PROTOCOLS "TLSv1.2+"
#define DEFAULT_CIPHERS   "DEFAULT:@SECLEVEL=2"

#define SEPARATORS  ", \t"
#define N_PROTOCOLS 4

static const struct {
    const char *name;
    uint64_t option;
} protocols[N_PROTOCOLS] = {
    {"TLSv1", SSL_OP_NO_TLSv1},
    {"TLSv1.1", SSL_OP_NO_TLSv1_1},
    {"TLSv1.2", SSL_OP_NO_TLSv1_2},
    {"TLSv1.3", SSL_OP_NO_TLSv1_3},
};

static int find_protocol(const char *name, size_t length)
{
    for (int i = 0; i < N_PROTOCOLS; i++) {
        if (strlen(protocols[i].name) == length &&
            strncasecmp(protocols[i].name, name, length) == 0) {
            return i;
        }
    }
    return -1;
}

/* NAME, NAME+ or NAME-NAME. */
static bool enable_range(const char *word, size_t length, uint64_t *disabled)
{
    const size_t n = strcspn(word, "+-" SEPARATORS);
    const int first = find_protocol(word, n);
    int last = first;

    if (word[n] == '-') {
        last = find_protocol(word + n + 1, length - n - 1);
    } else if (word[n] == '+') {
        last = n + 1 == length ? N_PROTOCOLS - 1 : -1;
    }
    for (int i = first; first >= 0 && i <= last; i++) {
        *disabled &= ~protocols[i].option;
    }
    return first >= 0 && last >= first;
}

bool gate_tls_parse_protocols(const char *text, uint64_t *disabled)
{
    *disabled = SSL_OP_NO_SSL_MASK;
    for (text += strspn(text, SEPARATORS); *text; text += strspn(text, SEPARATORS)) {
        const size_t length = strcspn(text, SEPARATORS);

        if (!enable_range(text, length, disabled)) {
            return false;
        }
        text += length;
    }
    return *disabled != SSL_OP_NO_SSL_MASK;
}

const char *gate_tls_reason(void)
{
    const char *reason = ERR_reason_error_string(ERR_peek_error());

    return reason ? reason : "no usable data";
}

static bool check(bool ok, const char *what, struct ovnha_err *err)
{
    if (!ok) {
        ovnha_fail(err, OVNHA_ERR_INVALID, "cannot use the %s: %s", what,
                   gate_tls_reason());
    }
    return ok;
}

static int set_protocols(SSL_CTX *context, const char *text)
{
    uint64_t disabled;
    const bool valid = gate_tls_parse_protocols(text, &disabled);

    if (valid) {
        SSL_CTX_set_options(context, disabled);
    }
    return valid;
}

/* Like ovsdb-server, this ignores an invalid value: it may come from the SSL table, where
 * one mistake would otherwise keep the gate from starting on every node. */
static bool apply(SSL_CTX *context, int (*set)(SSL_CTX *, const char *),
                  const char *option, const char *value)
{
    const bool ok = value && set(context, value);

    if (value && !ok) {
        gate_warn("invalid --%s '%s': using the default; see ovsdb-server(1)", option,
                  value);
        ERR_clear_error();
    }
    return ok;
}

static bool apply_policy(SSL_CTX *context, const struct gate_tls_policy *policy)
{
    apply(context, SSL_CTX_set_ciphersuites, "ssl-ciphersuites", policy->ciphersuites);
    return (apply(context, set_protocols, "ssl-protocols", policy->protocols) ||
            set_protocols(context, DEFAULT_PROTOCOLS)) &&
           (apply(context, SSL_CTX_set_cipher_list, "ssl-ciphers", policy->ciphers) ||
            SSL_CTX_set_cipher_list(context, DEFAULT_CIPHERS));
}

/* An empty passphrase keeps OpenSSL from prompting for one. */
static char no_passphrase[] = "";

static bool use_key(SSL_CTX *context, const char *pem, struct ovnha_err *err)
{
    BIO *bio = BIO_new_mem_buf(pem, -1);
    EVP_PKEY *key = bio ? PEM_read_bio_PrivateKey(bio, NULL, NULL, no_passphrase) : NULL;
    bool ok = check(key != NULL, "private key", err);

    if (ok && !X509_check_private_key(SSL_CTX_get0_certificate(context), key)) {
        ovnha_fail(err, OVNHA_ERR_INVALID,
                   "the private key does not match the certificate");
        ok = false;
    }
    ok = ok && check(SSL_CTX_use_PrivateKey(context, key), "private key", err);
    EVP_PKEY_free(key);
    BIO_free(bio);
    return ok;
}

typedef bool certificate_user(SSL_CTX *context, X509 *certificate, bool is_first);

static bool use_own(SSL_CTX *context, X509 *certificate, bool is_first)
{
    return is_first ? SSL_CTX_use_certificate(context, certificate)
                    : SSL_CTX_add1_chain_cert(context, certificate);
}

static bool use_peer_ca(SSL_CTX *context, X509 *certificate, bool is_first)
{
    (void)is_first;
    return SSL_CTX_add1_chain_cert(context, certificate);
}

static bool use_ca(SSL_CTX *context, X509 *certificate, bool is_first)
{
    (void)is_first;
    return X509_STORE_add_cert(SSL_CTX_get_cert_store(context), certificate) &&
           SSL_CTX_add_client_CA(context, certificate);
}

static bool use_certificates(SSL_CTX *context, const char *pem, certificate_user *use)
{
    BIO *bio = BIO_new_mem_buf(pem, -1);
    X509 *certificate;
    bool ok = bio != NULL;
    size_t n = 0;

    while (ok && (certificate = PEM_read_bio_X509_AUX(bio, NULL, NULL, no_passphrase))) {
        ok = use(context, certificate, n++ == 0);
        X509_free(certificate);
    }
    BIO_free(bio);
    /* Any other error means a damaged or partly written file. */
    if (!ok || n == 0 || ERR_GET_REASON(ERR_peek_last_error()) != PEM_R_NO_START_LINE) {
        return false;
    }
    ERR_clear_error();
    return true;
}

static bool use_control_ca(SSL_CTX *context, const char *pem, struct ovnha_err *err)
{
    return !pem ||
           check(gate_control_plane_trust(context, pem), "control plane's CA", err);
}

/* ovsdb-server also goes on without these certificates. */
static void add_peer_ca(SSL_CTX *context, const char *pem)
{
    if (pem && !use_certificates(context, pem, use_peer_ca)) {
        gate_warn("cannot use --peer-ca-cert: %s", gate_tls_reason());
        ERR_clear_error();
    }
}

/* Without resumption, every session is verified against the current CA. */
static void set_defaults(SSL_CTX *context)
{
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, NULL);
    SSL_CTX_set_options(context, SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
    SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_num_tickets(context, 0);
    SSL_CTX_set_mode(context, SSL_MODE_ENABLE_PARTIAL_WRITE |
                                  SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER |
                                  SSL_MODE_RELEASE_BUFFERS);
    SSL_CTX_set_read_ahead(context, 1);
    SSL_CTX_set_dh_auto(context, 1);
}

const char *gate_tls_context_objection(SSL_CTX *own, SSL_CTX *trusting, int purpose)
{
    X509_STORE_CTX *check = X509_STORE_CTX_new();
    STACK_OF(X509) *chain = NULL;
    int error = X509_V_ERR_OUT_OF_MEM;

    if (check && SSL_CTX_get0_chain_certs(own, &chain) &&
        X509_STORE_CTX_init(check, SSL_CTX_get_cert_store(trusting),
                            SSL_CTX_get0_certificate(own), chain) &&
        X509_STORE_CTX_set_purpose(check, purpose)) {
        error = X509_verify_cert(check) > 0 ? X509_V_OK : X509_STORE_CTX_get_error(check);
    }
    X509_STORE_CTX_free(check);
    ERR_clear_error();
    return error == X509_V_OK ? NULL : X509_verify_cert_error_string(error);
}

SSL_CTX *gate_tls_context_new(const struct gate_credentials *pem,
                              const struct gate_tls_policy *policy, struct ovnha_err *err)
{
    ERR_clear_error();
    SSL_CTX *context = SSL_CTX_new(TLS_method());

    if (check(context && apply_policy(context, policy), "TLS library", err) &&
        check(use_certificates(context, pem->certificate, use_own), "certificate", err) &&
        use_key(context, pem->key, err) &&
        check(use_certificates(context, pem->ca, use_ca), "CA certificate", err) &&
        use_control_ca(context, pem->control_ca, err)) {
        add_peer_ca(context, policy->peer_ca);
        set_defaults(context);
        return context;
    }
    SSL_CTX_free(context);
    return NULL;
}
