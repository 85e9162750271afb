/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_SUBSTEPS_H
#define OVNHA_RULES_SUBSTEPS_H

#include <ovnha/plan.h>

#include "step_facts.h"

/* The substeps of a step that starts, stops or connects a server, or changes its
 * listeners.  The step is what the log shows, and what has a deadline and can be
 * tolerated. */

enum ovnha_substep {
    /* Listeners. */
    OVNHA_SUB_WRITE_ROWS,
    OVNHA_SUB_REPAIR_ROWS, /* the same, within the step's own deadline */
    OVNHA_SUB_CHECK_CLIENTS,
    OVNHA_SUB_OPEN_PORT, /* the server's own client listeners */
    OVNHA_SUB_CLOSE_PORT,
    OVNHA_SUB_ATTACH_REPLICAS,
    OVNHA_SUB_UPDATE_REPLICAS,
    OVNHA_SUB_CLOSE_BYPASSES,
    OVNHA_SUB_CHECK_OPEN_FILE,
    OVNHA_SUB_ALLOW_WRITES,
    /* The gate. */
    OVNHA_SUB_OPEN_BACKENDS,
    OVNHA_SUB_START_GATE, /* unless it runs with the same arguments */
    OVNHA_SUB_RESTART_GATE,
    OVNHA_SUB_DRAIN_GATE,
    OVNHA_SUB_STOP_GATE,
    OVNHA_SUB_STOP_GATE_FIRST, /* leaves most of the time to the server */
    /* A replica's connection. */
    OVNHA_SUB_PROBE_SERVER, /* once for each server process */
    OVNHA_SUB_START_FEEDER,
    OVNHA_SUB_RELOAD_BY_FEEDER, /* connects to it without exclusions */
    OVNHA_SUB_CONNECT_FEEDER,
    OVNHA_SUB_CONNECT_SOURCE,
    OVNHA_SUB_STOP_FEEDER,
    /* The server. */
    OVNHA_SUB_FIND_SERVER,
    OVNHA_SUB_GIVE_FILE, /* to the server's user */
    OVNHA_SUB_CHECK_FORMAT,
    OVNHA_SUB_LAUNCH,
    OVNHA_SUB_CONFIRM_START,
    OVNHA_SUB_KEEP_OPEN_FILE,
    OVNHA_SUB_END_SERVER,
    /* Schema conversion. */
    OVNHA_SUB_CHECK_LEFTOVER,
    OVNHA_SUB_REPORT_LEFTOVER,
    OVNHA_SUB_CHECK_INSTALLED_SCHEMA,
    OVNHA_SUB_KEEP_ORIGINAL,
    OVNHA_SUB_CHECK_CONVERSION,
    OVNHA_SUB_MEASURE_LOSS,
    OVNHA_SUB_REPORT_UPGRADE,
    OVNHA_SUB_UNDO_CONVERSION,
    OVNHA_SUB_END_CONVERSION,
    /* Repair. */
    OVNHA_SUB_VERIFY_FILE,
    OVNHA_SUB_NOTE_TORN, /* the node ranks like one that lost power */
    OVNHA_SUB_TRIM_TAIL,
    OVNHA_SUB_CUT_TAIL, /* preserves the file first */
    OVNHA_SUB_RESTATE_SETS,
    OVNHA_SUB_COMPACT_SETS, /* preserves the file first */
    OVNHA_SUB_REPORT_DAMAGE,
    OVNHA_SUB_BAN, /* from promotion, until the node has resynchronized */
    OVNHA_SUB_CUT_DAMAGE,
    OVNHA_SUB_FIND_FATAL_RECORD,
    OVNHA_SUB_CUT_FATAL_RECORD, /* preserves the file first; the step is then repeated */
    OVNHA_SUB_CHECK_LOG,
    OVNHA_SUB_PRESERVE_FILE,
    OVNHA_SUB_CHECK_ONLY_COPY,
    OVNHA_SUB_VERIFY_OPEN_FILE,
    OVNHA_SUB_REWRITE_FILE, /* from the server's memory */
    OVNHA_SUBSTEPS_N,
};

#define OVNHA_SUBSTEPS_MAX 32

struct ovnha_substeps {
    size_t n;
    struct ovnha_substep_item {
        enum ovnha_substep kind;
        bool continues; /* its failure fails the step, but only after the rest */
    } item[OVNHA_SUBSTEPS_MAX];
    struct ovnha_err refusal; /* unless "", the step then fails for this reason */
};

/* The input of the rules for one step. */
struct ovnha_step_input {
    const struct ovnha_facts *facts;
    const struct ovnha_step *step;
    const struct ovnha_step_facts *found;
};

void ovnha_substeps_add(struct ovnha_substeps *list, enum ovnha_substep kind);
void ovnha_substeps_add_continuing(struct ovnha_substeps *list, enum ovnha_substep kind);
void ovnha_substeps_refuse(struct ovnha_substeps *list, const char *format, ...)
    OVNHA_PRINTF(2, 3);

#endif
