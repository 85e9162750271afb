/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_LIB_FAKE_DISK_H
#define OVNHA_TESTS_LIB_FAKE_DISK_H

/* A directory of real files that knows what a power loss would leave of them.
 *
 * It replaces fsync() and fdatasync(), also in the test's children, and keeps only what
 * POSIX promises: the contents that a file had when its flush began, and the names that a
 * directory had when its own flush began. */

/* For cmocka.  The second one also kills all descendants of the test. */
int fake_disk_set_up(void **state);
int fake_disk_tear_down(void **state);

/* The path of `name` in the directory, which is valid until the test ends. */
const char *fake_disk_path(const char *name);

/* Creates a database, or compacts it: flushes a new file with the same contents, and
 * renames it to `path`.  The directory is not flushed.  As in ovsdb-server, the file
 * stays open for writing, and its predecessor is closed. */
void fake_disk_write_database(const char *path);

/* Appends a transaction that contains `word` to the file that was last written for
 * `path`, whatever name that has now. */
void fake_disk_commit(const char *path, const char *word);

/* Replaces `path` with a copy that no process has open. */
void fake_disk_replace_with_copy(const char *path);

/* The contents of `path` after a power loss, or NULL if that name would not exist. */
const char *fake_disk_after_power_loss(const char *path);
bool fake_disk_keeps(const char *path, const char *word);

/* The following apply to the file or directory that has the name `path` now. */

/* How many of its flushes have begun. */
unsigned fake_disk_flushes(const char *path);

/* Makes its next flush fail.  As in Linux, later ones succeed, but save nothing. */
void fake_disk_fail(const char *path);

/* From now on, each of its flushes needs one call of fake_disk_finish_flush() to end. */
void fake_disk_stall(const char *path);
void fake_disk_finish_flush(const char *path);

/* Whether a flush is waiting for that call. */
bool fake_disk_is_stalled(const char *path);

#endif
