/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_SERVER_USER_H
#define OVNHA_AGENT_BASE_SERVER_USER_H

#include <sys/types.h>

#include <ovnha/err.h>

/* The account that ovsdb-server and ovn-northd run as. */

#define OVNHA_SERVER_USER_SIZE 256

struct ovnha_server_user {
    uid_t uid;
    gid_t gid;
    char name[OVNHA_SERVER_USER_SIZE]; /* "USER:GROUP"; "": the caller's own account */
};

/* Looks up "USER[:GROUP]", the value of ovn_user.  Without a value, the user is a system
 * account that owns a database in 'directory' or, unless root owns one, the directory.
 * 'directory' may be NULL or missing.  Fails only for a configured name. */
[[nodiscard]] enum ovnha_result ovnha_server_user_find(const char *configured,
                                                       const char *directory,
                                                       struct ovnha_server_user *user,
                                                       struct ovnha_err *err);

/* The same for the database servers.  On a node without databases, the last resort is
 * OVN_USER_ID in /etc/sysconfig/ovn, where the RPM packages name the user of OVN's own
 * units.  ovn-ctl would otherwise give OVN's shared directories to root. */
[[nodiscard]] enum ovnha_result
ovnha_server_user_for_databases(const char *configured, const char *directory,
                                struct ovnha_server_user *user, struct ovnha_err *err);

/* The account of a running server, whoever has started it. */
[[nodiscard]] enum ovnha_result
ovnha_server_user_of_process(pid_t pid, struct ovnha_server_user *user,
                             struct ovnha_err *err);

/* Whether root has to switch to it. */
bool ovnha_server_user_is_unprivileged(const struct ovnha_server_user *user);

/* Makes 'user' the owner of a regular file or a directory, not recursively.  Refuses a
 * symbolic link in the last component; the caller must be able to trust the others.
 * OVNHA_ERR_MISSING if there is no such file.
 *
 * ovsdb-server creates a lock file beside each database, so it needs the directory of a
 * database as well. */
[[nodiscard]] enum ovnha_result
ovnha_server_user_give(const struct ovnha_server_user *user, const char *path,
                       struct ovnha_err *err);

/* Calls 'work' with the rights that a server has: in a child process, and without
 * supplementary groups.  Only the result and 'err' come back, and 'work' must not log. */
typedef enum ovnha_result ovnha_server_user_work(const void *aux, struct ovnha_err *err);

[[nodiscard]] enum ovnha_result
ovnha_server_user_run(const struct ovnha_server_user *user, ovnha_server_user_work *work,
                      const void *aux, struct ovnha_err *err);

#endif
