/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_FILE_REPAIR_H
#define OVNHA_AGENT_HOST_FILE_REPAIR_H

#include "agent/host/database/file_integrity.h"
#include "libovnha/rules/substeps.h"

/* The state of one step's repair substeps.  The caller sets the first four members, and
 * zeroes the others.  libovnha/rules/server_rules.c chooses the substeps. */
struct ovnha_file_repair {
    const struct ovnha_context *context;
    size_t db;
    const struct ovnha_facts *facts;
    struct ovnha_step_facts *found;

    struct ovnha_integrity_verdict verdict;
    off_t log_size;      /* of the server's log before the start */
    ovnha_msec deadline; /* of a repair before a stop */
    bool has_cut_fatal_record;
};

/* Performs a repair substep.  Any other substep succeeds without an effect. */
[[nodiscard]] enum ovnha_result ovnha_file_repair_run(enum ovnha_substep substep,
                                                      struct ovnha_file_repair *repair,
                                                      struct ovnha_err *err);

#endif
