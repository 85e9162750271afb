/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_BASE_VERIFICATION_H
#define OVNHA_CLI_BASE_VERIFICATION_H

#include "cli/base/verify_session.h"

/* The decisions of `ovnha verify`.  All I/O goes through the session. */

/* What a default time limit gains with the size of each database. */
#define OVNHA_VERIFY_MS_PER_MB 2000

/* Checks the files, compares each replica with the active server, and removes diverged
 * replicas from the in-sync set.  *results is the array "results" of the JSON output,
 * a new reference; NULL after a failure, which means that nothing was checked. */
[[nodiscard]] enum ovnha_result
ovnha_verification_run(struct ovnha_verify_session *session, json_t **results,
                       ovnha_msec deadline, struct ovnha_err *err);

/* The exit code for `results`. */
int ovnha_verification_exit_code(const json_t *results);

#endif
