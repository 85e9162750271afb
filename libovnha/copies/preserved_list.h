/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_COPIES_PRESERVED_LIST_H
#define OVNHA_COPIES_PRESERVED_LIST_H

#include <ovnha/aside_store.h>

/* Starts as all zeros. */
struct ovnha_preserved_list {
    size_t n;
    struct ovnha_aside_entry *entry; /* free(), whatever the result */
};

/* Lists all marks and copies, oldest first. */
[[nodiscard]] enum ovnha_result
ovnha_preserved_read(const struct ovnha_aside_store *store,
                     struct ovnha_preserved_list *list, struct ovnha_err *err);

/* The directory for the marks of the file at `path`.  It follows a symbolic link, because
 * a hard link must be on the file system of the file itself. */
void ovnha_mark_directory(const char *path, char directory[OVNHA_ASIDE_DIR_SIZE]);

#endif
