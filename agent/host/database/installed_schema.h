/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_INSTALLED_SCHEMA_H
#define OVNHA_AGENT_HOST_INSTALLED_SCHEMA_H

#include "agent/base/context.h"
#include "libovnha/ovsdb/schema_change.h"

/* Predicts whether ovn-ctl would convert a database file at the next start.
 *
 * ovn-ctl cannot report which schema file it uses, and a wrapper can choose any.  The
 * prediction therefore only gives early notice; conversion_check.h protects the data. */

struct ovnha_schema_mismatch {
    enum ovnha_schema_change change; /* from the file's schema to the installed one */
    char installed[32], in_use[32];  /* the versions */
};

/* Returns false if the schema of database `i` is the installed one, or if that is
 * unknown.  Reads three small files and starts no process. */
bool ovnha_installed_schema_differs(const struct ovnha_context *context, size_t i,
                                    struct ovnha_schema_mismatch *mismatch);

/* Call this after ovn-ctl has started the server, when the file has the installed schema.
 * If the prediction disagrees, it has found the wrong schema file, and is disabled until
 * the next start of the instance. */
void ovnha_installed_schema_calibrate(const struct ovnha_context *context, size_t i);

#endif
