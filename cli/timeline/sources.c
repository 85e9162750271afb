/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the journal of this node, or of a report. */
#include "sources.h"

#include <errno.h>
#include <unistd.h>

#include <glib.h>

#include <ovnha/spawn.h>

#include "agent/state/role_change.h"
#include "cli/base/common.h"
#include "cli/view/kept_list.h"
#include "libovnha/base/cleanup.h"

#define TAR_MS 60000

/* Above the largest journal. */
#define EXTRACTED_MAX ((size_t)16 * 1024 * 1024)

static enum ovnha_result choose_resource(char name[OVNHA_NODE_SIZE],
                                         struct ovnha_err *err)
{
    const char *root = ovnha_cli_durable_dir();
    size_t n = name[0] ? 1 : ovnha_cli_find_resources(OVNHA_STATE_HISTORY, name);

    n = n ? n : ovnha_cli_find_database_resources(name);
    n = n ? n : ovnha_cli_find_resources(OVNHA_STATE_DIRECTORY, name);
    g_autofree char *path = g_strdup_printf("%s/%s", root, n == 1 ? name : "");

    if (access(path, R_OK | X_OK) != 0 && errno == EACCES) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "cannot read %s: run this command as root", path);
    }
    if (n > 1) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "%zu resources have state in %s: name one with --resource", n,
                          root);
    }
    if (n == 0) {
        return ovnha_fail(err, OVNHA_ERR_MISSING,
                          "no resource has state in %s: run this command on a node that "
                          "has run the databases",
                          root);
    }
    if (access(path, F_OK) != 0) {
        return ovnha_fail(
            err, OVNHA_ERR_MISSING,
            "resource '%s' has no state in %s: check the name, which is that "
            "of the primitive and not of the clone",
            name, root);
    }
    return OVNHA_OK;
}

/* An entry has only the second of its promotion, and must follow the events that led to
 * that.  Its number tells it from another one of the same second. */
static void add_role_history(struct ovnha_journal *journal,
                             const struct ovnha_role_changes *list)
{
    for (size_t i = 0; i < list->n; i++) {
        const struct ovnha_role_change *change = &list->change[i];
        const int64_t at = change->at * 1000 + 999, ms = change->ms[OVNHA_TIME_DURATION];
        json_auto_t *entry = ovnha_role_change_to_json(change);
        json_auto_t *event = ovnha_event_to_json(&(struct ovnha_event){
            .kind = OVNHA_EVENT_ROLE_HISTORY,
            .number = (int64_t)(change->generation.counter % INT32_MAX),
            .at = at,
            .node = change->to,
            .ms = ms == 0 ? 1 : MIN(ms, at),
            .change = entry});

        journal->n_damaged += !ovnha_journal_add(journal, event);
    }
}

enum ovnha_result ovnha_journal_add_local(struct ovnha_journal *journal,
                                          struct ovnha_err *err)
{
    char history[OVNHA_PATH_SIZE], path[OVNHA_PATH_SIZE];
    struct ovnha_role_changes list;
    size_t n_damaged;
    enum ovnha_result result = choose_resource(journal->resource, err);

    if (result != OVNHA_OK) {
        return result;
    }
    ovnha_cli_state_path(journal->resource, OVNHA_STATE_HISTORY, history);
    ovnha_journal_beside(history, path);
    if (access(history, R_OK) != 0 && errno == EACCES) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "cannot read %s: run this command as root", history);
    }
    result = ovnha_role_changes_read(history, &list, &n_damaged, err);
    if (result != OVNHA_OK) {
        return result;
    }
    journal->n_damaged += n_damaged;
    add_role_history(journal, &list);
    return ovnha_journal_read(journal, path, err);
}

static enum ovnha_result add_file(struct ovnha_journal *journal, const char *path,
                                  struct ovnha_err *err)
{
    OVNHA_AUTO_FCLOSE FILE *file = fopen(path, "re");

    return file ? ovnha_journal_parse(journal, file, path, err)
                : ovnha_fail_errno(err, errno, "cannot read %s", path);
}

/* tar recognizes the compression, and extracts nothing to the disk. */
static enum ovnha_result add_archive(struct ovnha_journal *journal, const char *path,
                                     struct ovnha_err *err)
{
    static const char *const drop[] = {"TAR_OPTIONS", nullptr};
    static const char member[] = "*/" OVNHA_JOURNAL_FILE;
    g_autofree char *absolute = g_canonicalize_filename(path, nullptr);
    const char *const argv[] = {"tar", "-xOf", absolute, "--wildcards", member, nullptr};
    OVNHA_AUTO_FREE char *text = nullptr;
    struct ovnha_err cause;

    if (ovnha_spawn_capture(&(struct ovnha_spawn){.argv = argv, .env_drop = drop}, &text,
                            EXTRACTED_MAX, ovnha_deadline_after(ovnha_now(), TAR_MS),
                            &cause) != OVNHA_OK) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "%s has no journal: name an archive of 'ovnha report' from a "
                          "version after 1.4.0; logs are not read (%s)",
                          path, cause.text);
    }
    OVNHA_AUTO_FCLOSE FILE *file = fmemopen(text, strlen(text) + !text[0], "r");

    return file ? ovnha_journal_parse(journal, file, path, err)
                : ovnha_fail_errno(err, errno, "cannot read %s", path);
}

enum ovnha_result ovnha_journal_add_report(struct ovnha_journal *journal,
                                           const char *path, struct ovnha_err *err)
{
    if (g_file_test(path, G_FILE_TEST_IS_DIR)) {
        g_autofree char *file = g_build_filename(path, OVNHA_JOURNAL_FILE, nullptr);

        return add_file(journal, file, err);
    }
    const enum ovnha_result result = add_file(journal, path, err);
    const bool may_be_archive =
        result == OVNHA_ERR_PROTOCOL && g_file_test(path, G_FILE_TEST_IS_REGULAR);

    return may_be_archive ? add_archive(journal, path, err) : result;
}

int ovnha_journal_warn(const struct ovnha_journal *journal)
{
    if (journal->n_damaged == 0) {
        return EXIT_OK;
    }
    fflush(stdout);
    fprintf(
        stderr,
        "ovnha: skipped %zu damaged line%s of the journal; the ovnha daemon repairs it "
        "at the next event, and other nodes may have the missing entries\n",
        journal->n_damaged, journal->n_damaged == 1 ? "" : "s");
    return EXIT_WARNING;
}
