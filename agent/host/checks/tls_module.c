/* SPDX-License-Identifier: Apache-2.0 */
/* Examines keys and certificates with libcrypto. */
#include "tls_verify.h"

#include <stdio.h>
#include <time.h>

#include <openssl/pem.h>
#include <openssl/x509v3.h>

/* The default of the distributions' libssl. */
#define SECURITY_LEVEL 2

/* One verification of the first certificate in `own`. */
struct trial {
    STACK_OF(X509) * own, *trusted;
    unsigned misuse; /* the defect of a wrong purpose, or 0 for any purpose */
    bool sends_chain;
    time_t at; /* 0: now */

    struct ovnha_tls_verdict *verdict;
    struct ovnha_tls_end expired; /* a certificate that has ended by then */
};

static int refuse_passphrase(char *buffer, int size, int is_writing, void *is_encrypted)
{
    (void)buffer;
    (void)size;
    (void)is_writing;
    *(bool *)is_encrypted = true;
    return -1;
}

static STACK_OF(X509) * read_certificates(const char *path)
{
    STACK_OF(X509) *list = sk_X509_new_null();
    FILE *file = fopen(path, "re");
    bool is_encrypted;
    X509 *one;

    while (file &&
           (one = PEM_read_X509_AUX(file, NULL, refuse_passphrase, &is_encrypted))) {
        sk_X509_push(list, one);
    }
    if (file) {
        fclose(file);
    }
    return list;
}

static int64_t to_seconds(const ASN1_TIME *time)
{
    struct tm utc;

    return ASN1_TIME_to_tm(time, &utc) ? timegm(&utc) : 0;
}

static struct ovnha_tls_end end_of(const X509 *certificate, const char *path)
{
    return (struct ovnha_tls_end){path, to_seconds(X509_get0_notBefore(certificate)),
                                  to_seconds(X509_get0_notAfter(certificate))};
}

/* Lets the verification continue, so that it finds every defect. */
static int note_error(int is_ok, X509_STORE_CTX *context)
{
    struct trial *trial = X509_STORE_CTX_get_app_data(context);
    struct ovnha_tls_verdict *verdict = trial->verdict;
    const int error = X509_STORE_CTX_get_error(context);
    const char *text = X509_verify_cert_error_string(error);

    if (is_ok) {
        return 1;
    }
    if (error == X509_V_ERR_CERT_HAS_EXPIRED) {
        trial->expired = end_of(X509_STORE_CTX_get_current_cert(context), "");
    }
    if (error == X509_V_ERR_INVALID_PURPOSE) {
        verdict->defects |= trial->misuse;
    } else if (error == X509_V_ERR_CERT_NOT_YET_VALID ||
               error == X509_V_ERR_CERT_HAS_EXPIRED) {
        verdict->defects |= OVNHA_TLS_OUT_OF_DATE;
        snprintf(verdict->date_error, sizeof verdict->date_error, "%s", text);
    } else if (!(verdict->defects & OVNHA_TLS_UNTRUSTED)) {
        verdict->defects |= OVNHA_TLS_UNTRUSTED;
        snprintf(verdict->trust_error, sizeof verdict->trust_error, "%s", text);
    }
    return 1;
}

/* Returns false if OpenSSL could not finish. */
static bool verify(struct trial *trial)
{
    X509_STORE_CTX *context = X509_STORE_CTX_new();
    bool is_done =
        context && X509_STORE_CTX_init(context, NULL, sk_X509_value(trial->own, 0),
                                       trial->sends_chain ? trial->own : NULL);

    if (is_done) {
        X509_STORE_CTX_set0_trusted_stack(context, trial->trusted);
        X509_STORE_CTX_set_app_data(context, trial);
        X509_STORE_CTX_set_verify_cb(context, note_error);
        X509_VERIFY_PARAM_set_auth_level(X509_STORE_CTX_get0_param(context),
                                         SECURITY_LEVEL);
        X509_STORE_CTX_set_time(context, 0, trial->at ? trial->at : time(NULL));
        if (trial->misuse) {
            X509_STORE_CTX_set_purpose(context, trial->misuse == OVNHA_TLS_NO_SERVER
                                                    ? X509_PURPOSE_SSL_SERVER
                                                    : X509_PURPOSE_SSL_CLIENT);
        }
        is_done = X509_verify_cert(context) > 0 || trial->verdict->defects;
    }
    X509_STORE_CTX_free(context);
    return is_done;
}

static void judge_chain(struct trial trial, const char *cacert)
{
    struct ovnha_tls_verdict *verdict = trial.verdict, other = {.defects = 0};

    trial.misuse = OVNHA_TLS_NO_SERVER;
    verdict->is_known = verify(&trial);
    trial.misuse = OVNHA_TLS_NO_CLIENT;
    verdict->is_known = verify(&trial) && verdict->is_known;

    trial = (struct trial){trial.own, trial.trusted, .verdict = &other};
    trial.sends_chain = verdict->defects & OVNHA_TLS_UNTRUSTED;
    if (trial.sends_chain && verify(&trial) && !(other.defects & OVNHA_TLS_UNTRUSTED)) {
        verdict->defects |= OVNHA_TLS_LACKS_CHAIN;
    }
    /* OpenSSL's choice of a chain depends on the time, so each end is verified. */
    trial.sends_chain = false;
    for (;;) {
        trial.at = (time_t)verdict->chain.until - 1;
        trial.expired.file = NULL;
        if (!verify(&trial) || !trial.expired.file ||
            trial.expired.until >= verdict->chain.until) {
            return;
        }
        verdict->chain = trial.expired;
        verdict->chain.file = cacert;
    }
}

static void judge_key(const char *path, X509 *leaf, struct ovnha_tls_verdict *verdict)
{
    FILE *file = path ? fopen(path, "re") : NULL;

    if (file) {
        EVP_PKEY *key =
            PEM_read_PrivateKey(file, NULL, refuse_passphrase, &verdict->has_passphrase);

        if (key && leaf) {
            verdict->key_matches =
                X509_check_private_key(leaf, key) ? OVNHA_YES : OVNHA_NO;
        }
        EVP_PKEY_free(key);
        fclose(file);
    }
}

static void examine(const struct ovnha_tls_files *tls, struct ovnha_tls_verdict *verdict)
{
    const struct trial trial = {read_certificates(tls->cert),
                                read_certificates(tls->cacert), .verdict = verdict};
    X509 *leaf = sk_X509_value(trial.own, 0);
    const EVP_PKEY *key = leaf ? X509_get0_pubkey(leaf) : NULL;

    judge_key(tls->privkey, leaf, verdict);
    if (key) {
        verdict->leaf = verdict->chain = end_of(leaf, tls->cert);
        verdict->algorithm = EVP_PKEY_base_id(key);
        verdict->is_elliptic = verdict->algorithm == EVP_PKEY_EC;
    }
    if (key && sk_X509_num(trial.trusted) > 0) {
        judge_chain(trial, tls->cacert);
    } else {
        verdict->is_known = true;
        verdict->defects = OVNHA_TLS_UNLOADABLE;
    }
    sk_X509_pop_free(trial.own, X509_free);
    sk_X509_pop_free(trial.trusted, X509_free);
}

const struct ovnha_tls_module ovnha_tls_module = {PACKAGE_VERSION, examine};
