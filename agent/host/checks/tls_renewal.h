/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_TLS_RENEWAL_H
#define OVNHA_AGENT_HOST_TLS_RENEWAL_H

#include "agent/base/context.h"
#include "tls_note.h"
#include "tls_verify.h"

/* An ovsdb-server or ovn-northd. */
struct ovnha_tls_process {
    const char *pidfile;
    const struct ovnha_tls_files *tls;
    unsigned concerns;   /* the defects that it would suffer from */
    bool reports_expiry; /* as a trouble */
};

/* Makes the process load changed files, unless they are worse than those that it has.
 * This loads no library while the files are unchanged and the report is not due. */
struct ovnha_tls_report ovnha_tls_renew(const struct ovnha_tls_process *process);

/* The same for each database server and its gate.  The report is that of the worst
 * defect. */
struct ovnha_tls_report ovnha_tls_renew_databases(const struct ovnha_context *context);

#endif
