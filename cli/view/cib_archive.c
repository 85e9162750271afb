/* SPDX-License-Identifier: Apache-2.0 */
/* Dates a part of the configuration by Pacemaker's earlier versions of the CIB. */
#include "cib_archive.h"

#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "agent/cib/xml.h"

#define NS_PER_S INT64_C(1000000000)

struct version {
    const char *path;
    int64_t written_ns;
};

static int newest_first(const void *a, const void *b)
{
    const int64_t left = ((const struct version *)a)->written_ns;
    const int64_t right = ((const struct version *)b)->written_ns;

    return (left < right) - (left > right);
}

/* The numbers in the names wrap around, so only the times give the order. */
static size_t list_versions(const glob_t *files, struct version *versions)
{
    struct stat status;
    size_t n = 0;

    for (size_t i = 0; i < files->gl_pathc; i++) {
        if (stat(files->gl_pathv[i], &status) == 0) {
            versions[n++] = (struct version){
                .path = files->gl_pathv[i],
                .written_ns = status.st_mtim.tv_sec * NS_PER_S + status.st_mtim.tv_nsec};
        }
    }
    qsort(versions, n, sizeof *versions, newest_first);
    return n;
}

static bool read_aspect(const struct version *version, ovnha_cib_aspect *aspect,
                        const void *aux, char value[OVNHA_CIB_ASPECT_SIZE])
{
    xmlDoc *cib = ovnha_xml_read(version->path, nullptr);
    struct ovnha_config config;

    if (!cib) {
        return false;
    }
    ovnha_config_open(&config, xmlDocGetRootElement(cib),
                      (time_t)(version->written_ns / NS_PER_S));
    aspect(&config, aux, value);
    ovnha_config_close(&config);
    xmlFreeDoc(cib);
    return true;
}

int64_t ovnha_cib_unchanged_since(const char *directory, int64_t horizon,
                                  ovnha_cib_aspect *aspect, const void *aux)
{
    char pattern[PATH_MAX], present[OVNHA_CIB_ASPECT_SIZE] = "";
    int64_t since = 0;
    glob_t files;

    snprintf(pattern, sizeof pattern, "%s/cib{.xml,-*.raw}", directory);
    if (glob(pattern, GLOB_BRACE | GLOB_NOSORT, NULL, &files) != 0) {
        return 0;
    }
    struct version *versions = calloc(files.gl_pathc, sizeof *versions);
    const size_t n = versions ? list_versions(&files, versions) : 0;

    for (size_t i = 0; i < n; i++) {
        char value[OVNHA_CIB_ASPECT_SIZE] = "";

        if (!read_aspect(&versions[i], aspect, aux, value)) {
            continue;
        }
        if (since == 0) {
            memcpy(present, value, sizeof present);
        } else if (strcmp(value, present) != 0) {
            break;
        }
        since = versions[i].written_ns / NS_PER_S;
        if (since < horizon) {
            break;
        }
    }
    free(versions);
    globfree(&files);
    return since;
}
