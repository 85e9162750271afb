/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_PROC_H
#define OVNHA_BASE_PROC_H

#include <stdint.h>
#include <sys/stat.h>
#include <sys/types.h>

/* Reads /proc and other small files (process_stat.c). */

/* Returns the length of `text`, or -1 with errno set and `text` empty. */
ssize_t ovnha_read_beginning(const char *path, char *text, size_t size);

#define OVNHA_PROC_TEXT_SIZE 8192

/* Reads the file `name` in the main thread's directory.  Leaves "" if it is unreadable.
 */
void ovnha_proc_read(pid_t pid, const char *name, char text[OVNHA_PROC_TEXT_SIZE]);

/* The number after `label`, or 0. */
uint64_t ovnha_proc_field(const char *text, const char *label, int base);

/* Stores the rest of the last entry of /proc/PID/`name` that begins with `key`.  Leaves
 * `value` unchanged if there is none. */
void ovnha_proc_entry(pid_t pid, const char *name, int separator, const char *key,
                      char *value, size_t size);

#define OVNHA_FD_NOT_FOUND   (-1)
#define OVNHA_FD_UNAVAILABLE (-2)

typedef bool ovnha_file_test(const char *path, const struct stat *found, const void *aux);
ovnha_file_test ovnha_is_inode; /* `aux` is a struct stat */

/* Returns a descriptor of `pid` that passes `test`, or one of the values above.  A
 * positive `hint` is tried first. */
int ovnha_proc_find_fd(pid_t pid, int hint, ovnha_file_test *test, const void *aux);

#endif
