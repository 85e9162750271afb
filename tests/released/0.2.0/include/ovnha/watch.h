/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_WATCH_H
#define OVNHA_WATCH_H

#include <ovnha/err.h>

#ifdef __cplusplus
extern "C" {
#endif

/* Who is the active, and where clients reach the databases, for programs that monitor a
 * cluster or embed it; they need no other header.  It asks the resident helper of this
 * node, which takes root, and changes nothing. */

struct ovnha_watch;

/* `resource` is its name, or the path of its helper's socket, or NULL for the only one of
 * this node.  OVNHA_ERR_UNAVAILABLE when it has no helper here.  On failure *watch is
 * NULL, which may be closed, too. */
enum ovnha_result ovnha_watch_open(const char *resource, struct ovnha_watch **watch,
                                   struct ovnha_err *err) OVNHA_MUST_USE;
void ovnha_watch_close(struct ovnha_watch *watch);

/* Wait for a change, for `timeout_ms` at most; 0: only look, -1: for ever.
 * OVNHA_ERR_TIMEOUT when there was none.  After any other failure close it, and open it
 * again a second later: the helper is replaced, or the resource has stopped here. */
enum ovnha_result ovnha_watch_wait(struct ovnha_watch *watch, int timeout_ms,
                                   struct ovnha_err *err) OVNHA_MUST_USE;
/* For your own loop: when it is readable, call ovnha_watch_wait(watch, 0, err). */
int ovnha_watch_fd(const struct ovnha_watch *watch);

/* As of the last change; texts last until the next wait.  The active's node, or NULL when
 * nobody serves. */
const char *ovnha_watch_active(const struct ovnha_watch *watch);
/* Of "nb" or "sb", as clients take it: "tcp:192.0.2.10:6641"; NULL when nobody serves. */
const char *ovnha_watch_address(const struct ovnha_watch *watch, const char *database);
/* {"schema": 1, "resource": "ovndb", "node": "node2", "active": "node1",
 *  "addresses": {"nb": "tcp:192.0.2.10:6641", "sb": "tcp:192.0.2.10:6642"}} */
const char *ovnha_watch_json(const struct ovnha_watch *watch);

#ifdef __cplusplus
}
#endif

#endif
