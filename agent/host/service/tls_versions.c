/* SPDX-License-Identifier: Apache-2.0 */
/* Adapts the parameter ssl_protocols to the installed Open vSwitch and OVN. */
#include "tls_versions.h"

#include <string.h>

#include <ovnha/spawn.h>

#define TRIAL_MS 5000

/* Bit N stands for TLS 1.N. */
enum { TLS_1_0 = 1, TLS_1_1 = 2, TLS_1_2 = 4, TLS_1_3 = 8 };

static unsigned parse_versions(const char *text)
{
    unsigned versions = 0, previous = 0;

    for (const char *word = text; (word = strstr(word, "TLSv1")); word++) {
        const char *end = word + strlen("TLSv1");
        const unsigned version = *end == '.' ? 1U << ((end[1] - '0') & 3) : TLS_1_0;

        versions |= word > text && word[-1] == '-' && previous < version
                        ? 2 * version - previous
                        : version;
        previous = version;
    }
    return versions;
}

const char *ovnha_tls_versions_without_obsolete(const char *protocols)
{
    const unsigned versions = parse_versions(protocols);

    if (!(versions & (TLS_1_0 | TLS_1_1))) {
        return NULL;
    }
    if (versions & TLS_1_3) {
        return versions & TLS_1_2 ? "TLSv1.2,TLSv1.3" : "TLSv1.3";
    }
    return versions & TLS_1_2 ? "TLSv1.2" : "TLSv1.2+";
}

/* The programs only log an invalid setting, and exit at --version. */
static bool rejects_obsolete(const char *program)
{
    const char *const argv[] = {program, "--ssl-protocols=TLSv1,TLSv1.1,TLSv1.2",
                                "--version", NULL};
    struct ovnha_spawn_result ran;

    return ovnha_spawn_run(&(struct ovnha_spawn){.argv = argv}, &ran,
                           ovnha_deadline_after(ovnha_now(), TRIAL_MS),
                           NULL) == OVNHA_OK &&
           strstr(ran.output, "|ERR|");
}

/* ovn-northd is linked with its own copy of Open vSwitch's library. */
const char *ovnha_tls_versions_in_force(const struct ovnha_server_options *options)
{
    const char *reduced = ovnha_tls_versions_without_obsolete(options->ssl_protocols);

    return reduced && (rejects_obsolete("ovsdb-client") || rejects_obsolete("ovn-northd"))
               ? reduced
               : options->ssl_protocols;
}
