/* SPDX-License-Identifier: Apache-2.0 */
/* Locates the cluster's logs on this host. */
#include "local_logs.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "libovnha/base/cleanup.h"
#include "libovnha/base/env_file.h"

static bool read_pacemaker_logfile(const char *settings, char path[512])
{
    return ovnha_env_file_get(settings, "PCMK_logfile", path, 512);
}

/* Pacemaker's daemons have these files as their environment.  "none" disables the log. */
void ovnha_add_pacemaker_log(struct ovnha_log_set *logs)
{
    const char *set = getenv("PCMK_logfile");
    char path[512];

    if (set && set[0]) {
        snprintf(path, sizeof path, "%s", set);
    } else if (!read_pacemaker_logfile("/etc/default/pacemaker", path) &&
               !read_pacemaker_logfile("/etc/sysconfig/pacemaker", path)) {
        snprintf(path, sizeof path, "/var/log/pacemaker/pacemaker.log");
    }
    if (path[0] == '/') {
        ovnha_log_set_add_rotated(logs, path);
    }
}

void ovnha_add_corosync_log(struct ovnha_log_set *logs)
{
    OVNHA_AUTO_FCLOSE FILE *file = fopen(OVNHA_COROSYNC_CONF, "re");
    char line[1024], path[512] = "";

    while (file && fgets(line, sizeof line, file)) {
        (void)sscanf(line, " logfile : %511s", path);
    }
    if (path[0] == '/') {
        ovnha_log_set_add_rotated(logs, path);
    }
}

/* Pacemaker mounts a directory for each replica at the container's /var/log.  A host
 * keeps those of all replicas that have run on it. */
void ovnha_add_container_logs(struct ovnha_log_set *logs, const char *bundle)
{
    char pattern[512];
    glob_t found = {0};

    snprintf(pattern, sizeof pattern,
             OVNHA_BUNDLE_LOGS "/%s-[0-9]*/"
                               "{pcmk-init.log,pacemaker/pacemaker.log}",
             bundle);
    if (glob(pattern, GLOB_BRACE, NULL, &found) == 0) {
        for (size_t i = 0; i < found.gl_pathc; i++) {
            ovnha_log_set_add_rotated(logs, found.gl_pathv[i]);
        }
    }
    globfree(&found);
}
