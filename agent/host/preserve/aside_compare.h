/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_ASIDE_COMPARE_H
#define OVNHA_AGENT_HOST_ASIDE_COMPARE_H

#include <ovnha/aside_store.h>
#include <ovnha/database.h>
#include <ovnha/deadline.h>

/* Compares the preserved database 'entry' with the running server, stores the number of
 * rows with a lost change in '*n_changes', and saves these changes beside the file
 * for "ovnha salvage".  With 'may_wait', it stores OVNHA_ASIDE_NOT_COMPARED instead
 * of a loss while the promoted node is still computing what it inherited.
 *
 * OVNHA_ERR_TIMEOUT, OVNHA_ERR_UNAVAILABLE and OVNHA_ERR_LOST mean that a later attempt
 * may succeed.  After any other error the file must be kept: it is damaged, or a lost
 * change can be neither found nor ruled out. */
enum ovnha_result ovnha_aside_compare(const struct ovnha_database *database,
                                      const struct ovnha_aside_store *store,
                                      const struct ovnha_aside_entry *entry,
                                      bool may_wait, ovnha_msec deadline, long *n_changes,
                                      struct ovnha_err *err) OVNHA_MUST_USE;

#endif
