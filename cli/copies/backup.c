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
#include "cli/base/stamp.h"
#include "cli/view/judge.h"
#include "expiry.h"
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

static int back_up(const struct ovnha_cli *cli, time_t expiry)
{
    static struct ovnha_cli_site site;
    char path[OVNHA_CLI_PATH_SIZE];
    struct ovnha_err err;

    memset(&site, 0, sizeof site);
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
    if (cli->expire && ovnha_expire_backups(site.backups, expiry, &err) != OVNHA_OK) {
        fprintf(stderr, "ovnha: the backup is complete, but old ones remain: %s\n", err.text);
        return EXIT_WARNING;
    }
    return EXIT_OK;
}

static bool read_expiry(const struct ovnha_cli *cli, time_t *expiry)
{
    struct ovnha_err err = {"expected an age such as 14d, or a date"};
    int64_t at_ms;

    if (cli->to) {
        fprintf(stderr, "ovnha: --expire cannot be combined with --to: it applies only to "
                        "the resource's own directory\n");
        return false;
    }
    if (!ovnha_stamp_read_since(cli->expire, time(NULL), &at_ms, &err)) {
        fprintf(stderr, "ovnha: invalid --expire '%s': %s\n", cli->expire, err.text);
        return false;
    }
    *expiry = (time_t)(at_ms / 1000);
    if (*expiry > time(NULL)) {
        fprintf(stderr, "ovnha: invalid --expire '%s': it is in the future\n", cli->expire);
        return false;
    }
    return true;
}

int ovnha_cli_backup(const struct ovnha_cli *cli)
{
    json_auto_t *resources = ovnha_cli_list_resources(OVNHA_STATE_CONTROL);
    const bool is_for_all = !cli->resource && !cli->to && json_array_size(resources) > 1;
    time_t expiry = 0;
    int worst = EXIT_OK;

    if (cli->expire && !read_expiry(cli, &expiry)) {
        return EXIT_UNKNOWN;
    }
    ovnha_activity_begin(cli);
    if (!is_for_all) {
        return back_up(cli, expiry);
    }
    /* A failure of one resource must not leave the others without a backup. */
    for (size_t i = 0; i < json_array_size(resources); i++) {
        struct ovnha_cli one = *cli;

        one.resource = json_string_value(json_array_get(resources, i));
        const int code = back_up(&one, expiry);

        if (code > EXIT_WARNING) {
            fprintf(stderr, "ovnha: %s was not backed up\n", one.resource);
        }
        worst = code > worst ? code : worst;
    }
    return worst;
}
