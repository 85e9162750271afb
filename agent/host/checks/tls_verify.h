/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_TLS_VERIFY_H
#define OVNHA_AGENT_HOST_TLS_VERIFY_H

#include <stdint.h>

#include "agent/base/params.h"

/* Judges a certificate as a peer with the same CA file would.  Open vSwitch sends only
 * the first certificate of its file, and trusts nothing but the CA file. */

/* In the order of their harm. */
enum ovnha_tls_defect {
    OVNHA_TLS_UNLOADABLE = 1 << 0,
    OVNHA_TLS_OUT_OF_DATE = 1 << 1, /* the chain has expired, or is not valid yet */
    OVNHA_TLS_NO_SERVER = 1 << 2,
    OVNHA_TLS_LACKS_CHAIN = 1 << 3, /* it needs the other certificates of its file */
    OVNHA_TLS_UNTRUSTED = 1 << 4,
    OVNHA_TLS_NO_CLIENT = 1 << 5,
    OVNHA_TLS_ANY_DEFECT = (1 << 6) - 1,
};

struct ovnha_tls_end {
    const char *file; /* has the certificate that ends first; NULL: there is none */
    int64_t from;     /* in s since 1970 */
    int64_t until;
};

struct ovnha_tls_verdict {
    bool is_known;    /* false if the module is missing or has another version */
    unsigned defects; /* apart from the key */
    char date_error[48], trust_error[80]; /* in the words of OpenSSL */

    /* Other certificates in the CA file do not count for the end of the chain, nor does a
     * CA certificate whose renewal is there too. */
    struct ovnha_tls_end leaf, chain;
    int algorithm; /* of the certificate's key, as OpenSSL numbers them */
    bool is_elliptic;

    enum ovnha_tristate key_matches; /* unknown unless both are readable PEM files */
    bool has_passphrase;
};

/* tls->privkey may be NULL. */
struct ovnha_tls_verdict ovnha_tls_verify(const struct ovnha_tls_files *tls);

/* Describes the worst of the verdict's defects that is in `wanted`, with its remedy. */
void ovnha_tls_explain(const struct ovnha_tls_verdict *verdict, unsigned wanted,
                       const struct ovnha_tls_files *tls, struct ovnha_err *err);

/* The only symbol of ovnha_tls.so.  Linking with libcrypto would slow down every monitor.
 */
struct ovnha_tls_module {
    const char *version; /* the package's */
    void (*examine)(const struct ovnha_tls_files *tls, struct ovnha_tls_verdict *verdict);
};

extern const struct ovnha_tls_module ovnha_tls_module;

#endif
