/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_PRESERVE_OVERWRITE_H
#define OVNHA_AGENT_HOST_PRESERVE_OVERWRITE_H

#include "quarantine.h"
#include "overwrite_rule.h"

/* Code that replaces, truncates, converts, repairs or deletes a database file, or tells a
 * server to do so, calls ovnha_overwrite_prepare() first and acts only if it succeeds.
 * tests/unit/test_overwrites.sh enforces this. */

struct ovnha_overwrite {
    enum ovnha_overwrite_action action;
    enum ovnha_quarantine_reason reason; /* for TRUNCATE and REMOVE */

    /* For RESYNC, STOP and START. */
    const struct ovnha_facts *facts;

    /* For RESYNC. */
    enum ovnha_tristate populated; /* from ovnha_set_aside_populated() */
    const char *source;

    char quarantined[OVNHA_QUARANTINE_PATH_SIZE]; /* the result, or "" */
};

/* Keeps the file of database 'i' as overwrite_rule.h requires.  Returns
 * OVNHA_ERR_CONFLICT if the file is not the server's, or the error of the copy.  Blocks
 * on the disk, except for RECONNECT. */
[[nodiscard]] enum ovnha_result
ovnha_overwrite_prepare(const struct ovnha_context *context, size_t i,
                        struct ovnha_overwrite *overwrite, struct ovnha_err *err);

/* The reason for quarantining a bad file under a running server. */
enum ovnha_quarantine_reason ovnha_overwrite_reason(enum ovnha_file_relation relation);

/* Moves the file of database 'i' into the quarantine.  If the path is a symbolic link,
 * its target is moved.  Returns OVNHA_ERR_MISSING if there is no file. */
[[nodiscard]] enum ovnha_result
ovnha_overwrite_remove(const struct ovnha_context *context, size_t i,
                       struct ovnha_overwrite *overwrite, struct ovnha_err *err);

#endif
