/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_PEM_FILE_H
#define OVNHA_BASE_PEM_FILE_H

#include <ovnha/err.h>

/* Reads a PEM file of at most 4 MB as a UTF-8 string, in which OpenSSL finds the objects
 * that it finds in the file.  Returns NULL after a failure. */
[[nodiscard]] char *ovnha_pem_file_read(const char *path, struct ovnha_err *err);

/* Erases the text, which may be a key, and frees it.  Accepts NULL. */
void ovnha_pem_file_free(char *text);

#endif
