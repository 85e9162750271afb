/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_SERVER_FILES_H
#define OVNHA_AGENT_HOST_SERVER_FILES_H

#include "agent/base/server_user.h"

/* Prepares the files of a daemon that is about to start as an unprivileged user.  These
 * functions do nothing for any other user.
 *
 * The user owns the daemon's directories, and can create symbolic links there.  A link is
 * therefore accepted only if it leads to something that the user already owns. */

/* Creates a directory that the administrator has named, and gives it to the user. */
[[nodiscard]] enum ovnha_result
ovnha_server_files_give_directory(const struct ovnha_server_user *user,
                                  const char *directory, struct ovnha_err *err);

/* Gives a database to the user, with its directory and its lock files, and checks that
 * the user can replace it. */
[[nodiscard]] enum ovnha_result
ovnha_server_files_give_database(const struct ovnha_server_user *user,
                                 const char *directory, const char *file,
                                 struct ovnha_err *err);

/* A daemon opens its log file as root, and then makes the user its owner. */
[[nodiscard]] enum ovnha_result
ovnha_server_files_check_log(const struct ovnha_server_user *user, const char *log,
                             struct ovnha_err *err);

#endif
