/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_JSON_FILE_H
#define OVNHA_AGENT_BASE_JSON_FILE_H

#include <jansson.h>

/* The text that was parsed last, and its value.  Initialize with zeros. */
struct ovnha_json_file {
    char text[8192];
    size_t length;
    json_t *json;
};

/* Like json_load_file(), for a small file that is read often.  The file is always read,
 * but parsed only if its bytes differ from those in 'cache'.  Returns a new reference to
 * a value that must not be modified, or NULL. */
json_t *ovnha_json_file_load(const char *path, struct ovnha_json_file *cache);

#endif
