/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_WATCH_H
#define OVNHA_WATCH_H

#include <ovnha/err.h>

#ifdef __cplusplus
extern "C" {
#endif

/* Reports the active node and the client addresses, and waits for them to change.  The
 * functions query the local daemon, which requires root.  See libovnha(3). */

struct ovnha_watch;

/* `resource` is a resource name, the path of its daemon's socket, or NULL if the node has
 * only one.  Returns OVNHA_ERR_UNAVAILABLE if no daemon is running.  On failure, *watch
 * is NULL, which ovnha_watch_close() accepts. */
enum ovnha_result ovnha_watch_open(const char *resource, struct ovnha_watch **watch,
                                   struct ovnha_err *err) OVNHA_MUST_USE;
void ovnha_watch_close(struct ovnha_watch *watch);

/* Waits at most `timeout_ms` for a change (0: do not block, -1: no limit).  Returns
 * OVNHA_ERR_TIMEOUT if there was none.  After any other failure, close the watch and open
 * it again a second later: the daemon was replaced, or the resource has stopped. */
enum ovnha_result ovnha_watch_wait(struct ovnha_watch *watch, int timeout_ms,
                                   struct ovnha_err *err) OVNHA_MUST_USE;
/* For an event loop: when it is readable, call ovnha_watch_wait(watch, 0, err). */
int ovnha_watch_fd(const struct ovnha_watch *watch);

/* The state after the last change.  Strings are valid until the next wait.  Returns NULL
 * if no node is active. */
const char *ovnha_watch_active(const struct ovnha_watch *watch);
/* For "nb" or "sb", such as "tcp:192.0.2.10:6641"; NULL if no node is active. */
const char *ovnha_watch_address(const struct ovnha_watch *watch, const char *database);
/* {"schema": 1, "resource": "ovndb", "node": "node2", "active": "node1",
 *  "addresses": {"nb": "tcp:192.0.2.10:6641", "sb": "tcp:192.0.2.10:6642"}} */
const char *ovnha_watch_json(const struct ovnha_watch *watch);

#ifdef __cplusplus
}
#endif

#endif
