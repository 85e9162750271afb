/* SPDX-License-Identifier: Apache-2.0 */
/* Verifies the chain of a certificate with openssl(1). */
#include "tls_verify.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <ovnha/spawn.h>

/* Enough for the text of a distribution's whole CA bundle. */
#define LISTING_MAX (8 << 20)

/* OpenSSL's X509_V_ERR_* values. */
enum { NOT_YET_VALID = 9, HAS_EXPIRED = 10, INVALID_PURPOSE = 26 };

/* `option` and `value` are any two further arguments.  Unlike -CAfile, -trusted excludes
 * the CAs of the system.  Level 2 is the default of the distributions' libssl. */
static enum ovnha_result run_verify(const char *cert, const char *trusted,
                                    const char *option, const char *value,
                                    struct ovnha_spawn_result *ran, ovnha_msec deadline)
{
    const char *argv[] = {"openssl", "verify", "-auth_level", "2",  "-trusted", trusted,
                          option,    value,    cert,          NULL, NULL};

    if (trusted == cert) {
        argv[8] = "-partial_chain";
        argv[9] = cert;
    }
    return ovnha_spawn_run(&(struct ovnha_spawn){.argv = argv}, ran, deadline, NULL);
}

/* Finds the next "error 10 at 0 depth lookup: certificate has expired". */
static const char *next_error(const char *output, long *code)
{
    static const char mark[] = " depth lookup: ";
    const char *found = strstr(output, mark), *line = found;

    while (found && line > output && line[-1] != '\n') {
        line--;
    }
    *code = found ? strtol(line + strcspn(line, "0123456789"), NULL, 10) : 0;
    return found ? found + strlen(mark) : NULL;
}

static void add_error(struct ovnha_tls_verdict *verdict, long code, const char *text,
                      unsigned misuse)
{
    const int length = (int)strcspn(text, "\n");

    if (code == INVALID_PURPOSE) {
        verdict->defects |= misuse;
    } else if (code == NOT_YET_VALID || code == HAS_EXPIRED) {
        verdict->defects |= OVNHA_TLS_OUT_OF_DATE;
        snprintf(verdict->date_error, sizeof verdict->date_error, "%.*s", length, text);
    } else if (!(verdict->defects & OVNHA_TLS_UNTRUSTED)) {
        verdict->defects |= OVNHA_TLS_UNTRUSTED;
        snprintf(verdict->trust_error, sizeof verdict->trust_error, "%.*s", length, text);
    }
}

static void try_purpose(const char *cert, const char *trusted, unsigned misuse,
                        struct ovnha_tls_verdict *verdict, ovnha_msec deadline)
{
    const char *purpose = misuse == OVNHA_TLS_NO_SERVER ? "sslserver" : "sslclient";
    struct ovnha_spawn_result ran;
    const enum ovnha_result result =
        run_verify(cert, trusted, "-purpose", purpose, &ran, deadline);
    long code;

    if (result != OVNHA_ERR_REFUSED) {
        verdict->is_known = verdict->is_known && result == OVNHA_OK;
    } else if (!next_error(ran.output, &code)) {
        verdict->defects |= OVNHA_TLS_UNLOADABLE;
    } else {
        for (const char *at = ran.output; (at = next_error(at, &code));) {
            add_error(verdict, code, at, misuse);
        }
    }
}

struct ovnha_tls_verdict ovnha_tls_verify(const char *cert, const char *cacert,
                                          ovnha_msec deadline)
{
    struct ovnha_tls_verdict verdict = {.is_known = true};
    struct ovnha_spawn_result ran;

    try_purpose(cert, cacert, OVNHA_TLS_NO_SERVER, &verdict, deadline);
    if (!(verdict.defects & OVNHA_TLS_UNTRUSTED)) {
        try_purpose(cert, cacert, OVNHA_TLS_NO_CLIENT, &verdict, deadline);
        return verdict;
    }
    if (run_verify(cert, cacert, "-untrusted", cert, &ran, deadline) == OVNHA_OK) {
        verdict.defects |= OVNHA_TLS_LACKS_CHAIN;
    }
    /* Without a chain, OpenSSL has checked neither the dates nor the purposes. */
    try_purpose(cert, cert, OVNHA_TLS_NO_SERVER, &verdict, deadline);
    try_purpose(cert, cert, OVNHA_TLS_NO_CLIENT, &verdict, deadline);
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

/*
 * Dates.
 */

/* NULL after a failure. */
static char *list(const char *const argv[], ovnha_msec deadline)
{
    char *output = NULL;

    (void)!ovnha_spawn_capture(&(struct ovnha_spawn){.argv = argv}, &output, LISTING_MAX,
                               deadline, NULL);
    return output;
}

/* Reads "Not After : Jan  1 00:00:00 2030 GMT", and returns the text after it, or NULL.
 */
static const char *read_date(const char *text, const char *label, int64_t *seconds)
{
    const char *line = text ? strstr(text, label) : NULL;
    struct tm date = {0};

    text = line ? strptime(line + strlen(label), "%b %d %H:%M:%S %Y", &date) : NULL;
    *seconds = text ? (int64_t)timegm(&date) : 0;
    return text;
}

static const char *read_validity(const char *text, struct ovnha_tls_end *end)
{
    return read_date(read_date(text, "Not Before: ", &end->from),
                     "Not After : ", &end->until);
}

struct ovnha_tls_leaf ovnha_tls_read_leaf(const char *cert, ovnha_msec deadline)
{
    static const char label[] = "Public Key Algorithm: ";
    const char *const argv[] = {"openssl", "x509", "-noout", "-text", "-in", cert, NULL};
    struct ovnha_tls_leaf leaf = {.end.file = NULL};
    char *text = list(argv, deadline);
    const char *rest = read_validity(text, &leaf.end);

    if (rest && (rest = strstr(rest, label))) {
        leaf.end.file = cert;
        (void)sscanf(rest + strlen(label), "%31s", leaf.algorithm);
    }
    free(text);
    return leaf;
}

static bool has_expired_before(const char *cert, const char *cacert, int64_t until,
                               ovnha_msec deadline)
{
    struct ovnha_spawn_result ran;
    char time[24];
    long code = 0;

    snprintf(time, sizeof time, "%lld", (long long)until - 1);
    if (run_verify(cert, cacert, "-attime", time, &ran, deadline) == OVNHA_ERR_REFUSED) {
        for (const char *at = ran.output; at && code != HAS_EXPIRED;) {
            at = next_error(at, &code);
        }
    }
    return code == HAS_EXPIRED;
}

/* Replaces `end` with the last one before it in `listing`, if there is one. */
static bool step_back(const char *listing, const char *cacert, struct ovnha_tls_end *end)
{
    struct ovnha_tls_end one = {.file = cacert}, last = {.file = NULL};

    while ((listing = read_validity(listing, &one))) {
        if (one.until < end->until && (!last.file || one.until > last.until)) {
            last = one;
        }
    }
    *end = last.file ? last : *end;
    return last.file != NULL;
}

/* OpenSSL's choice of a chain depends on the time, so each possible end is verified. */
struct ovnha_tls_end ovnha_tls_chain_end(const char *cert, const char *cacert,
                                         ovnha_msec deadline)
{
    const char *const argv[] = {"openssl", "storeutl", "-certs", "-noout",
                                "-text",   cacert,     NULL};
    struct ovnha_tls_end end = ovnha_tls_read_leaf(cert, deadline).end;
    char *listing = NULL;

    while (end.file && has_expired_before(cert, cacert, end.until, deadline)) {
        listing = listing ? listing : list(argv, deadline);
        if (!step_back(listing, cacert, &end)) {
            break;
        }
    }
    free(listing);
    return ovnha_deadline_passed(deadline, ovnha_now()) ? (struct ovnha_tls_end){0} : end;
}
