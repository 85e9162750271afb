/* SPDX-License-Identifier: Apache-2.0 */
/* Loads the module that examines TLS files, and explains its verdict. */
#include "tls_verify.h"

#include <dlfcn.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* It lies beside the other module.  It stays loaded, as OpenSSL requires. */
static const struct ovnha_tls_module *load(void)
{
    const char *other = getenv("OVNHA_MODULE");
    char path[PATH_MAX];

    other = other && strchr(other, '/') ? other : OVNHA_MODULE_PATH;
    snprintf(path, sizeof path, "%.*s/ovnha_tls.so", (int)(strrchr(other, '/') - other),
             other);
    // NOLINTNEXTLINE(clang-analyzer-optin.taint.GenericTaint): set by the administrator
    void *handle = dlopen(path, RTLD_NOW | RTLD_LOCAL);

    return handle ? dlsym(handle, "ovnha_tls_module") : NULL;
}

struct ovnha_tls_verdict ovnha_tls_verify(const struct ovnha_tls_files *tls)
{
    const struct ovnha_tls_module *module = load();
    struct ovnha_tls_verdict verdict = {.key_matches = OVNHA_UNKNOWN};

    if (module && strcmp(module->version, PACKAGE_VERSION) == 0) {
        module->examine(tls, &verdict);
    }
    return verdict;
}

void ovnha_tls_explain(const struct ovnha_tls_verdict *verdict, unsigned wanted,
                       const struct ovnha_tls_files *tls, struct ovnha_err *err)
{
    const unsigned defects = verdict->defects & wanted;

    err->text[0] = '\0';
    if (defects & OVNHA_TLS_UNLOADABLE) {
        ovnha_fail(err, OVNHA_ERR_INVALID,
                   "%s, %s and %s are no matching set of readable PEM files: complete it",
                   tls->privkey, tls->cert, tls->cacert);
    } else if (defects & OVNHA_TLS_OUT_OF_DATE) {
        ovnha_fail(
            err, OVNHA_ERR_INVALID,
            "%s or its CA in %s is not valid now (%s): check the dates and the clock",
            tls->cert, tls->cacert, verdict->date_error);
    } else if (defects & OVNHA_TLS_NO_SERVER) {
        ovnha_fail(
            err, OVNHA_ERR_INVALID,
            "%s is not valid for a server: issue it with serverAuth and clientAuth",
            tls->cert);
    } else if (defects & OVNHA_TLS_LACKS_CHAIN) {
        ovnha_fail(err, OVNHA_ERR_INVALID,
                   "Open vSwitch sends only the first certificate of %s: append the "
                   "intermediate CA to %s",
                   tls->cert, tls->cacert);
    } else if (defects & OVNHA_TLS_UNTRUSTED) {
        ovnha_fail(
            err, OVNHA_ERR_INVALID,
            "a peer with the CA file %s rejects %s (%s): add the whole chain of its "
            "CA to that file, or issue another certificate",
            tls->cacert, tls->cert, verdict->trust_error);
    } else if (defects & OVNHA_TLS_NO_CLIENT) {
        ovnha_fail(
            err, OVNHA_ERR_INVALID,
            "%s is not valid for a client, so a replica or relay cannot connect with "
            "it: issue it with serverAuth and clientAuth",
            tls->cert);
    }
}
