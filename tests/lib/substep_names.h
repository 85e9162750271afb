/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_LIB_SUBSTEP_NAMES_H
#define OVNHA_TESTS_LIB_SUBSTEP_NAMES_H

#include "libovnha/rules/substeps.h"

static inline const char *ovnha_substep_to_str(enum ovnha_substep kind)
{
    static const char *const names[OVNHA_SUBSTEPS_N] = {
        [OVNHA_SUB_WRITE_ROWS] = "write-rows",
        [OVNHA_SUB_REPAIR_ROWS] = "repair-rows",
        [OVNHA_SUB_CHECK_CLIENTS] = "check-clients",
        [OVNHA_SUB_OPEN_PORT] = "open-port",
        [OVNHA_SUB_CLOSE_PORT] = "close-port",
        [OVNHA_SUB_ATTACH_REPLICAS] = "attach-replicas",
        [OVNHA_SUB_UPDATE_REPLICAS] = "update-replicas",
        [OVNHA_SUB_CLOSE_BYPASSES] = "close-bypasses",
        [OVNHA_SUB_CHECK_OPEN_FILE] = "check-open-file",
        [OVNHA_SUB_ALLOW_WRITES] = "allow-writes",
        [OVNHA_SUB_OPEN_BACKENDS] = "open-backends",
        [OVNHA_SUB_START_GATE] = "start-gate",
        [OVNHA_SUB_RESTART_GATE] = "restart-gate",
        [OVNHA_SUB_DRAIN_GATE] = "drain-gate",
        [OVNHA_SUB_STOP_GATE] = "stop-gate",
        [OVNHA_SUB_STOP_GATE_FIRST] = "stop-gate-first",
        [OVNHA_SUB_PROBE_SERVER] = "probe-server",
        [OVNHA_SUB_START_FEEDER] = "start-feeder",
        [OVNHA_SUB_RELOAD_BY_FEEDER] = "reload-by-feeder",
        [OVNHA_SUB_CONNECT_FEEDER] = "connect-feeder",
        [OVNHA_SUB_CONNECT_SOURCE] = "connect-source",
        [OVNHA_SUB_STOP_FEEDER] = "stop-feeder",
        [OVNHA_SUB_FIND_SERVER] = "find-server",
        [OVNHA_SUB_GIVE_FILE] = "give-file",
        [OVNHA_SUB_CHECK_FORMAT] = "check-format",
        [OVNHA_SUB_LAUNCH] = "launch",
        [OVNHA_SUB_CONFIRM_START] = "confirm-start",
        [OVNHA_SUB_KEEP_OPEN_FILE] = "keep-open-file",
        [OVNHA_SUB_END_SERVER] = "end-server",
        [OVNHA_SUB_CHECK_LEFTOVER] = "check-leftover",
        [OVNHA_SUB_REPORT_LEFTOVER] = "report-leftover",
        [OVNHA_SUB_CHECK_INSTALLED_SCHEMA] = "check-installed-schema",
        [OVNHA_SUB_KEEP_ORIGINAL] = "keep-original",
        [OVNHA_SUB_CHECK_CONVERSION] = "check-conversion",
        [OVNHA_SUB_MEASURE_LOSS] = "measure-loss",
        [OVNHA_SUB_REPORT_UPGRADE] = "report-upgrade",
        [OVNHA_SUB_UNDO_CONVERSION] = "undo-conversion",
        [OVNHA_SUB_END_CONVERSION] = "end-conversion",
        [OVNHA_SUB_VERIFY_FILE] = "verify-file",
        [OVNHA_SUB_NOTE_TORN] = "note-torn",
        [OVNHA_SUB_TRIM_TAIL] = "trim-tail",
        [OVNHA_SUB_CUT_TAIL] = "cut-tail",
        [OVNHA_SUB_RESTATE_SETS] = "restate-sets",
        [OVNHA_SUB_COMPACT_SETS] = "compact-sets",
        [OVNHA_SUB_REPORT_DAMAGE] = "report-damage",
        [OVNHA_SUB_BAN] = "ban",
        [OVNHA_SUB_CUT_DAMAGE] = "cut-damage",
        [OVNHA_SUB_FIND_FATAL_RECORD] = "find-fatal-record",
        [OVNHA_SUB_CUT_FATAL_RECORD] = "cut-fatal-record",
        [OVNHA_SUB_CHECK_LOG] = "check-log",
        [OVNHA_SUB_PRESERVE_FILE] = "preserve-file",
        [OVNHA_SUB_CHECK_ONLY_COPY] = "check-only-copy",
        [OVNHA_SUB_VERIFY_OPEN_FILE] = "verify-open-file",
        [OVNHA_SUB_REWRITE_FILE] = "rewrite-file",
    };

    return names[kind];
}

#endif
