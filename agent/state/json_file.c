/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a JSON file without parsing the same text again. */
#include "json_file.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

json_t *ovnha_json_file_load(const char *path, struct ovnha_json_file *cache)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    char text[sizeof cache->text];

    if (fd < 0) {
        return NULL;
    }
    const ssize_t n = read(fd, text, sizeof text);

    close(fd);
    if (n < 0 || (size_t)n == sizeof text) {
        return json_load_file(path, 0, NULL);
    }
    if (!cache->json || (size_t)n != cache->length ||
        memcmp(text, cache->text, cache->length) != 0) {
        json_decref(cache->json);
        cache->length = (size_t)n;
        memcpy(cache->text, text, cache->length);
        cache->json = json_loadb(text, cache->length, 0, NULL);
    }
    return json_incref(cache->json);
}
