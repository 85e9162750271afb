/* SPDX-License-Identifier: Apache-2.0 */
#include "control_plane.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

static void free_store(void *, void *store, CRYPTO_EX_DATA *, int, long, void *)
{
    X509_STORE_free(store);
}

/* Where a context keeps the store, which thus lasts as long as its sessions. */
static int store_index(void)
{
    static int index = -1;

    if (index < 0) {
        index = SSL_CTX_get_ex_new_index(0, nullptr, nullptr, nullptr, free_store);
    }
    return index;
}

bool gate_control_plane_trust(SSL_CTX *context, const char *pem)
{
    X509_STORE *store = X509_STORE_new();

    if (!store || !SSL_CTX_set_ex_data(context, store_index(), store)) {
        X509_STORE_free(store);
        return false;
    }
    BIO *bio = BIO_new_mem_buf(pem, -1);
    STACK_OF(X509_INFO) *objects =
        bio ? PEM_X509_INFO_read_bio(bio, nullptr, nullptr, (char[]){""}) : nullptr;
    bool has_certificate = false;

    for (int i = 0; i < sk_X509_INFO_num(objects); i++) {
        X509 *certificate = sk_X509_INFO_value(objects, i)->x509;

        if (certificate && X509_STORE_add_cert(store, certificate)) {
            has_certificate = true;
        }
    }
    sk_X509_INFO_pop_free(objects, X509_INFO_free);
    BIO_free(bio);
    return has_certificate;
}

static bool is_trusted_by(X509_STORE *store, X509_STORE_CTX *peer)
{
    X509_STORE_CTX *check = X509_STORE_CTX_new();
    const bool is_trusted =
        check &&
        X509_STORE_CTX_init(check, store, X509_STORE_CTX_get0_cert(peer),
                            X509_STORE_CTX_get0_untrusted(peer)) &&
        X509_STORE_CTX_set_purpose(check, X509_PURPOSE_SSL_CLIENT) &&
        X509_verify_cert(check) > 0;

    X509_STORE_CTX_free(check);
    return is_trusted;
}

/* Otherwise nodes with a certificate of another CA would lock each other out. */
static bool has_own_issuer(const SSL *tls, X509_STORE_CTX *peer)
{
    STACK_OF(X509) *chain = X509_STORE_CTX_get0_chain(peer);
    const X509 *issuer = sk_X509_value(chain, sk_X509_num(chain) > 1 ? 1 : 0);

    return X509_verify(SSL_get_certificate(tls), X509_get0_pubkey(issuer)) > 0;
}

/* OpenSSL calls this last for the peer's own certificate, when the chain is verified. */
static int verify(int is_valid, X509_STORE_CTX *peer)
{
    if (!is_valid || X509_STORE_CTX_get_error_depth(peer) > 0) {
        return is_valid;
    }
    const SSL *tls =
        X509_STORE_CTX_get_ex_data(peer, SSL_get_ex_data_X509_STORE_CTX_idx());
    X509_STORE *store = SSL_CTX_get_ex_data(SSL_get_SSL_CTX(tls), store_index());

    ERR_set_mark();
    const bool is_admitted = is_trusted_by(store, peer) || has_own_issuer(tls, peer);

    ERR_pop_to_mark();
    if (!is_admitted) {
        X509_STORE_CTX_set_error(peer, X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY);
    }
    return is_admitted;
}

void gate_control_plane_require(SSL *tls)
{
    if (SSL_CTX_get_ex_data(SSL_get_SSL_CTX(tls), store_index())) {
        SSL_set_verify(tls, SSL_get_verify_mode(tls), verify);
    }
}
