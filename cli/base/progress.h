/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_BASE_PROGRESS_H
#define OVNHA_CLI_BASE_PROGRESS_H

#include <ovnha/err.h>

#include "common.h"

/* One self-overwriting line on standard error: "[12 s] Comparing nb".
 *
 * A thread redraws it, so the time advances while the command blocks.  It appears only
 * after half a second without other output.  It is erased at exit, and before a signal
 * from the terminal or SIGTERM ends the process.  All other output must be preceded by
 * ovnha_activity_hide(). */

/* Starts the clock.  Call it once, after installing any signal handlers.  Without it, and
 * with --json, TERM=dumb or no terminal, the other functions do nothing. */
void ovnha_activity_begin(const struct ovnha_cli *cli);

/* Sets the current step and shows the line. */
void ovnha_activity_step(const char *format, ...) OVNHA_PRINTF(1, 2);

/* Erases the line until the next step or ovnha_activity_resume(). */
void ovnha_activity_hide(void);

/* Shows the last step again. */
void ovnha_activity_resume(void);

#endif
