/* SPDX-License-Identifier: Apache-2.0 */
/* Provides a temporary directory for the files that a restore passes to ovsdb-tool. */
#include "scratch.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "cli/base/container.h"
#include "cli/base/program.h"

enum ovnha_result ovnha_cli_scratch_open(struct ovnha_cli_scratch *scratch,
                                         const struct ovnha_cli_site *site,
                                         struct ovnha_err *err)
{
    char directory[OVNHA_CLI_PATH_SIZE] = "/var/tmp/ovnha-restore-XXXXXX";

    if (scratch->directory[0]) {
        return OVNHA_OK;
    }
    if (site->container) {
        snprintf(directory, sizeof directory, "%s/%s/restore-XXXXXX",
                 ovnha_cli_durable_dir(), site->view.resource);
    }
    if (!mkdtemp(directory)) {
        return ovnha_fail_errno(err, errno, "cannot create the temporary directory %s",
                                directory);
    }
    ovnha_text_copy(scratch->directory, sizeof scratch->directory, directory);
    return ovnha_cli_container_shares(site->container, directory)
               ? OVNHA_OK
               : ovnha_fail(err, OVNHA_ERR_MISSING,
                            "the container does not have the host's %s: run 'ovnha "
                            "doctor' for the command that mounts it",
                            ovnha_cli_durable_dir());
}

void ovnha_cli_scratch_path(const struct ovnha_cli_scratch *scratch, const char *name,
                            char path[OVNHA_CLI_PATH_SIZE])
{
    snprintf(path, OVNHA_CLI_PATH_SIZE, "%.*s/%s", OVNHA_CLI_PATH_SIZE / 2,
             scratch->directory, name);
}

enum ovnha_result ovnha_cli_scratch_copy(const struct ovnha_cli_scratch *scratch,
                                         const char *file, char path[OVNHA_CLI_PATH_SIZE],
                                         struct ovnha_err *err)
{
    const char *const argv[] = {"cp", "--", file, path, NULL};
    char *output = NULL;

    ovnha_cli_scratch_path(scratch, "copy.db", path);
    const enum ovnha_result result = ovnha_cli_capture(0, argv, &output, err);

    free(output);
    return result;
}

void ovnha_cli_scratch_close(struct ovnha_cli_scratch *scratch)
{
    DIR *dir = scratch->directory[0] ? opendir(scratch->directory) : NULL;

    if (!dir) {
        return;
    }
    for (const struct dirent *entry = readdir(dir); entry; entry = readdir(dir)) {
        (void)unlinkat(dirfd(dir), entry->d_name, 0);
    }
    closedir(dir);
    (void)rmdir(scratch->directory);
    scratch->directory[0] = '\0';
}
