/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CONVERSION_CHECK_H
#define OVNHA_AGENT_HOST_CONVERSION_CHECK_H

#include "agent/base/context.h"

/* Decides whether the schema conversion that ovn-ctl performs at a start may stand.
 *
 *   - A restart in place never converts: another node takes over instead.
 *   - An upgrade (a higher schema version) may drop what the new schema has removed.
 *   - Any other conversion must keep every row and every value.
 *
 * Only ovn-ctl knows the target schema for certain, so the check compares its result with
 * the original that conversion.h has kept.  The server is still read-only and has no
 * listener at that point.  If the check fails, the caller must undo the conversion. */

/* Begins each refusal.  'ovnha status' recognizes it in Pacemaker's exit reasons. */
#define OVNHA_PACKAGE_MISMATCH "OVN package mismatch"

/* Before a restart in place: fails if a conversion is predictable, to save its time. */
enum ovnha_result ovnha_conversion_check_restart(const struct ovnha_context *context,
                                                 size_t i,
                                                 struct ovnha_err *err) OVNHA_MUST_USE;

/* Between ovnha_conversion_begin() and ovnha_conversion_end(), after ovn-ctl has run.
 * Also fails if the files cannot be compared by `deadline`. */
enum ovnha_result ovnha_conversion_check(const struct ovnha_context *context, size_t i,
                                         bool in_place, ovnha_msec deadline,
                                         struct ovnha_err *err) OVNHA_MUST_USE;

/* Whether an earlier start was interrupted after a conversion that must be undone. */
bool ovnha_conversion_check_rejects_leftover(const struct ovnha_context *context,
                                             size_t i, ovnha_msec deadline);

#endif
