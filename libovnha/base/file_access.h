/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_FILE_ACCESS_H
#define OVNHA_BASE_FILE_ACCESS_H

/* Gives the file 'fd' the owner, group and permissions of the file that 'original' leads
 * to, which it replaces.  Follows links as owned_file.h describes.  Does nothing if there
 * is no such file.  Returns 0, or an errno value that is also left in errno. */
int ovnha_file_access_inherit(int fd, const char *original);

/* Creates the missing directories above 'path'.  Returns 0, or an errno value that is
 * also left in errno. */
int ovnha_make_parents(const char *path);

/* Whether both paths lead to one existing file. */
bool ovnha_is_same_file(const char *a, const char *b);

#endif
