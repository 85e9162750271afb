/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_ENV_FILE_H
#define OVNHA_BASE_ENV_FILE_H

#include <stddef.h>
#include <stdio.h>

/* Reads the files in /etc/default and /etc/sysconfig by the rules for EnvironmentFile= in
 * systemd.exec(5). */

/* Copies the last value that the file assigns to `name`, cut to `size`.  The value is ""
 * if there is none, or if the file is unreadable.  Returns whether it is not empty. */
bool ovnha_env_file_get(const char *path, const char *name, char *value, size_t size);

/* The same for an open file, which it rewinds first. */
bool ovnha_env_stream_get(FILE *file, const char *name, char *value, size_t size);

#endif
