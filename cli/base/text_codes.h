/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_BASE_TEXT_CODES_H
#define OVNHA_CLI_BASE_TEXT_CODES_H

/* Maps texts that arrive without a code to codes: stored damage reports, the refusals of
 * the control protocol, and the exit reasons in Pacemaker's history.  No other code may
 * search the wording of a message.  Pure. */

/* Whether the problem in a damage report without "replaced" is a replacement. */
bool ovnha_problem_is_replacement(const char *problem);

/* Whether it says that a record crashes the server, which is no fault of the disk. */
bool ovnha_problem_is_fatal_record(const char *problem);

enum ovnha_exit_cause {
    OVNHA_EXIT_OTHER,
    OVNHA_EXIT_CRASH, /* a server is gone, possibly because its file is damaged */
    OVNHA_EXIT_PACKAGE_MISMATCH,
    OVNHA_EXIT_FAILED_DISK,
};

enum ovnha_exit_cause ovnha_exit_cause(const char *exit_reason);
/* Whether a replica's schema does not fit that of the active server. */
bool ovnha_exit_is_schema_conflict(const char *exit_reason);
bool ovnha_exit_concerns_path(const char *exit_reason, const char *path);

/* Whether nothing was changed, and a later request can succeed. */
bool ovnha_refusal_is_busy(const char *text);

/* The daemon's own words in the error `text` of a refused request, or NULL. */
const char *ovnha_refusal_detail(const char *text);

#endif
