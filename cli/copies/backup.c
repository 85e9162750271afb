/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha backup: copy the databases, of this node's copy. */

#include "cli/base/common.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include <ovnha/candidacy.h>
#include <ovnha/text.h>

#include "agent/state/last_backup.h"
#include "cli/base/progress.h"
#include "cli/view/judge.h"
#include "saved.h"
#include "libovnha/base/shell_word.h"

static bool may_copy(const struct ovnha_cli_site *site)
{
    if (strcmp(site->view.candidacy, ovnha_candidacy_to_str(OVNHA_MAY)) == 0) {
        return true;
    }
    fprintf(stderr, "ovnha: not done: %s is out of sync: %s%s\n", site->view.self,
            ovnha_reason_lacks_subject(site->view.reason_code) ? "it " : "",
            site->view.reason);
    for (size_t i = 0; i < site->view.cluster.record.in_sync.n; i++) {
        fprintf(stderr, "ovnha: %s is in sync: run the backup there\n",
                site->view.cluster.record.in_sync.member[i].node);
    }
    return false;
}

int ovnha_cli_backup(const struct ovnha_cli *cli)
{
    static struct ovnha_cli_site site;
    char path[OVNHA_CLI_PATH_SIZE];
    struct ovnha_err err;

    ovnha_activity_begin(cli);
    if (!ovnha_cli_look(cli, &site)) {
        return EXIT_UNKNOWN;
    }
    if (!may_copy(&site)) {
        return EXIT_CRITICAL;
    }
    umask(077);
    const enum ovnha_result result = cli->to ? ovnha_cli_save_at(&site, cli->to, path, &err)
                                             : ovnha_cli_save(&site, "", path, &err);

    ovnha_activity_hide();
    if (result != OVNHA_OK) {
        fprintf(stderr, "ovnha: no backup was made: %s\n", err.text);
        return EXIT_CRITICAL;
    }
    if (ovnha_last_backup_write(site.backups, time(NULL), &err) != OVNHA_OK) {
        fprintf(stderr, "ovnha: the backup is complete, but status will not show it: %s\n",
                err.text);
    }
    printf("%s\n"
           "Each database is a consistent snapshot; they are taken one at a time.\n"
           "Copy the backup to another host. To restore it, run on the active node:\n"
           "    ovnha restore %s\n",
           path, OVNHA_SHELL(path));
    return EXIT_OK;
}
