/* SPDX-License-Identifier: Apache-2.0 */
#include "tls.h"

#include <string.h>
#include <unistd.h>

#include <openssl/err.h>
#include <openssl/sha.h>
#include <openssl/x509v3.h>

#include "address.h"
#include "control_plane.h"
#include "libovnha/base/pem_file.h"
#include "log.h"

struct fingerprint {
    unsigned char key[SHA256_DIGEST_LENGTH];
    unsigned char certificate[SHA256_DIGEST_LENGTH];
    unsigned char ca[SHA256_DIGEST_LENGTH];
    unsigned char control_ca[SHA256_DIGEST_LENGTH];
};

static const struct gate_credentials *paths; /* NULL: TLS is off */
static const struct gate_tls_policy *tls_policy;
static SSL_CTX *context;
static struct fingerprint loaded;
static int purpose = X509_PURPOSE_SSL_SERVER; /* a feeder is a client */
static const char *server_name; /* of a feeder; a reset socket no longer has a peer */

static struct fingerprint fingerprint_of(const struct gate_credentials *pem)
{
    struct fingerprint result = {0};

    SHA256((const unsigned char *)pem->key, strlen(pem->key), result.key);
    SHA256((const unsigned char *)pem->certificate, strlen(pem->certificate),
           result.certificate);
    SHA256((const unsigned char *)pem->ca, strlen(pem->ca), result.ca);
    if (pem->control_ca) {
        SHA256((const unsigned char *)pem->control_ca, strlen(pem->control_ca),
               result.control_ca);
    }
    return result;
}

enum ovnha_result gate_tls_load(const struct gate_credentials *pem, struct ovnha_err *err)
{
    if (!paths) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "TLS is off; start the gate with --private-key");
    }
    if (paths->control_ca && !pem->control_ca) {
        return ovnha_fail(err, OVNHA_ERR_INVALID, "the control plane's CA is missing");
    }
    const struct fingerprint fingerprint = fingerprint_of(pem);

    if (context && memcmp(&fingerprint, &loaded, sizeof loaded) == 0) {
        return OVNHA_OK;
    }
    SSL_CTX *fresh = gate_tls_context_new(pem, tls_policy, err);

    if (!fresh) {
        return OVNHA_ERR_INVALID;
    }
    const char *objection = gate_tls_context_objection(fresh, fresh, purpose);

    /* Both are judged by the new CA file, which thus applies unless it comes with a worse
     * certificate. */
    if (objection && context && !gate_tls_context_objection(context, fresh, purpose)) {
        SSL_CTX_free(fresh);
        return ovnha_fail(err, OVNHA_ERR_INVALID, "cannot use the certificate: %s",
                          objection);
    }
    SSL_CTX_free(context); /* sessions keep their own reference */
    context = fresh;
    loaded = fingerprint;
    return OVNHA_OK;
}

static bool load_files(struct ovnha_err *err)
{
    char *key = ovnha_pem_file_read(paths->key, err);
    char *certificate = key ? ovnha_pem_file_read(paths->certificate, err) : NULL;
    char *ca = certificate ? ovnha_pem_file_read(paths->ca, err) : NULL;
    const bool needs_control_ca = ca && paths->control_ca;
    char *control_ca =
        needs_control_ca ? ovnha_pem_file_read(paths->control_ca, err) : NULL;
    const struct gate_credentials pem = {key, certificate, ca, control_ca};
    const bool is_read = needs_control_ca ? control_ca != NULL : ca != NULL;
    const bool ok = is_read && gate_tls_load(&pem, err) == OVNHA_OK;

    if (is_read && !ok) {
        const struct ovnha_err cause = *err;

        ovnha_fail(err, OVNHA_ERR_INVALID, "%s; check %s, %s and %s", cause.text,
                   paths->key, paths->certificate, paths->ca);
    }
    ovnha_pem_file_free(key);
    ovnha_pem_file_free(certificate);
    ovnha_pem_file_free(ca);
    ovnha_pem_file_free(control_ca);
    return ok;
}

void gate_tls_open(const struct gate_credentials *files,
                   const struct gate_tls_policy *policy)
{
    struct ovnha_err err;

    paths = files;
    tls_policy = policy;
    if (load_files(&err)) {
        return;
    }
    if (!policy->is_lenient) {
        gate_fatal("%s", err.text);
    }
    gate_warn("%s; TLS sessions are refused until then", err.text);
    context = gate_check_memory(SSL_CTX_new(TLS_method())); /* has no certificate */
}

static bool is_readable(const char *path)
{
    return !path || access(path, R_OK) == 0;
}

static bool files_are_readable(void)
{
    return is_readable(paths->key) && is_readable(paths->certificate) &&
           is_readable(paths->ca) && is_readable(paths->control_ca);
}

static SSL *new_session(int fd, void (*set_role)(SSL *))
{
    struct ovnha_err err;

    if (!paths) {
        return NULL;
    }
    if (files_are_readable() && !load_files(&err)) {
        gate_warn("%s; the previous credentials stay in use", err.text);
    }
    SSL *tls = SSL_new(context);

    if (!tls || !SSL_set_fd(tls, fd)) {
        gate_fatal("cannot create a TLS session: %s", gate_tls_reason());
    }
    set_role(tls);
    return tls;
}

SSL *gate_tls_accept(int fd)
{
    return new_session(fd, SSL_set_accept_state);
}

SSL *gate_tls_accept_control_plane(int fd)
{
    SSL *tls = gate_tls_accept(fd);

    if (tls) {
        gate_control_plane_require(tls);
    }
    return tls;
}

SSL *gate_tls_connect(int fd, const char *target)
{
    server_name = target;
    purpose = X509_PURPOSE_SSL_CLIENT;
    return new_session(fd, SSL_set_connect_state);
}

static bool peer_disconnected(void)
{
#ifdef SSL_R_UNEXPECTED_EOF_WHILE_READING
    if (ERR_GET_REASON(ERR_peek_error()) == SSL_R_UNEXPECTED_EOF_WHILE_READING) {
        return true;
    }
#endif
    return ERR_peek_error() == 0;
}

void gate_tls_log_failure(const SSL *tls)
{
    const long verified = SSL_get_verify_result(tls);

    if (!peer_disconnected()) {
        gate_warn("TLS with %s failed: %s; check the certificates "
                  "and TLS settings of both sides",
                  server_name ? server_name : gate_address_peer(SSL_get_fd(tls)).host,
                  verified == X509_V_OK ? gate_tls_reason()
                                        : X509_verify_cert_error_string(verified));
    }
}

const char *gate_tls_source(void)
{
    if (!paths) {
        return "off";
    }
    return files_are_readable() ? "files" : "control";
}
