/* SPDX-License-Identifier: Apache-2.0 */
/* Moves a replica's files away before a start, when `ovnha reinit` has asked for it. */
#include "reinit.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/source.h>
#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/base/log.h"
#include "agent/cluster/publish.h"
#include "agent/state/record_file.h"
#include "agent/host/database/file_notes.h"
#include "agent/host/preserve/overwrite.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/protocol/history_text.h"
#include "libovnha/rules/reinit_rule.h"

/* The share of the start's remaining time for each call of one of Pacemaker's tools. */
#define TOOL_PERCENT 20

#define NAME_SIZE   (OVNHA_NODE_SIZE + 32)
#define VALUE_LIMIT (1024 * (size_t)1024)

static ovnha_msec tool_deadline(const struct ovnha_context *context)
{
    return ovnha_deadline_part(context->deadline, ovnha_now(), TOOL_PERCENT);
}

/* Runs crm_attribute on ovnha-RESOURCE-`what`: this node's attribute if `of_node`,
 * otherwise a cluster property.  Returns its output, or NULL; free(). */
static char *crm_attribute(const struct ovnha_context *context, const char *action,
                           const char *what, bool of_node, struct ovnha_err *err)
{
    char name[NAME_SIZE], *output;
    const char *const argv[] = {"crm_attribute",
                                action,
                                "--quiet",
                                "--name",
                                name,
                                "--type",
                                of_node ? "nodes" : "crm_config",
                                of_node ? "--node" : NULL,
                                context->invocation->attribute_node,
                                NULL};
    /* With these it would take the attribute for the calling resource's. */
    const char *const drop[] = {"OCF_RESOURCE_INSTANCE", NULL};

    snprintf(name, sizeof name, "ovnha-%s-%s", context->invocation->resource, what);
    return ovnha_spawn_capture(&(struct ovnha_spawn){.argv = argv, .env_drop = drop},
                               &output, VALUE_LIMIT, tool_deadline(context),
                               err) == OVNHA_OK
               ? output
               : NULL;
}

static bool read_request(const struct ovnha_context *context, char id[OVNHA_UUID_SIZE])
{
    OVNHA_AUTO_FREE char *value =
        crm_attribute(context, "--query", OVNHA_REINIT_REQUEST, true, NULL);

    return value && sscanf(value, "%36[0-9a-f-]", id) == 1 &&
           strlen(id) == OVNHA_UUID_SIZE - 1;
}

static bool has_other_history(const struct ovnha_context *context,
                              struct ovnha_repl_state *shared)
{
    OVNHA_AUTO_FREE char *identity =
        crm_attribute(context, "--query", "history", false, NULL);
    struct ovnha_repl_state own;

    ovnha_history_parse_property(identity, shared);
    return ovnha_record_file_read(context->paths.record, &own, NULL) == OVNHA_OK &&
           ovnha_reinit_discards_state(&own, shared);
}

void ovnha_reinit_gather(const struct ovnha_context *context, struct ovnha_facts *facts)
{
    struct ovnha_reinit_facts *reinit = &facts->reinit;
    struct ovnha_repl_state record;
    char id[OVNHA_UUID_SIZE];

    if (!ovnha_reinit_is_possible(facts) || !read_request(context, id)) {
        return;
    }
    char *text = crm_attribute(context, "--query", "record", false, NULL);
    const bool is_known = text && ovnha_repl_parse(text, &record, NULL) == OVNHA_OK;

    free(text);
    ovnha_text_copy(reinit->request, sizeof reinit->request, id);
    reinit->has_local_state = access(context->paths.record, F_OK) == 0;
    reinit->has_other_history = is_known && has_other_history(context, &record);
    reinit->state = ovnha_reinit_summarize(facts->self, ovnha_source_node(facts),
                                           is_known ? &record : NULL);
}

static void append(char result[OVNHA_REINIT_PATHS_SIZE], const char *text)
{
    const size_t used = strlen(result);

    snprintf(result + used, OVNHA_REINIT_PATHS_SIZE - used, " %s", text);
}

/* Renames `file` to FILE.REASON.ID, if it exists. */
static enum ovnha_result move_state_file(const struct ovnha_context *context,
                                         enum ovnha_state_file file, const char *reason,
                                         const char *id,
                                         char result[OVNHA_REINIT_PATHS_SIZE],
                                         struct ovnha_err *err)
{
    char path[OVNHA_PATH_SIZE];
    char preserved[OVNHA_QUARANTINE_PATH_SIZE];

    ovnha_context_path(context, file, path);
    snprintf(preserved, sizeof preserved, "%s.%s.%.8s", path, reason, id);
    if (rename(path, preserved) == 0) {
        append(result, preserved);
    } else if (errno != ENOENT) {
        return ovnha_fail_errno(err, errno, "cannot rename %s", path);
    }
    return OVNHA_OK;
}

/* A valid state of the site's history stays, because it holds this node's vote.  A node
 * that leaves another history becomes a new voter, so that no state relates the two. */
static enum ovnha_result move_state(const struct ovnha_context *context,
                                    const struct ovnha_reinit_facts *reinit,
                                    char paths[OVNHA_REINIT_PATHS_SIZE],
                                    struct ovnha_err *err)
{
    static const enum ovnha_state_file of_history[] = {
        OVNHA_STATE_HISTORY, OVNHA_STATE_VOTER_ID, OVNHA_STATE_RECORD};
    struct ovnha_repl_state record;

    if (ovnha_record_file_read(context->paths.record, &record, NULL) != OVNHA_OK) {
        return move_state_file(context, OVNHA_STATE_RECORD, "invalid", reinit->request,
                               paths, err);
    }
    if (!reinit->has_other_history) {
        return OVNHA_OK;
    }
    for (size_t i = 0; i < sizeof of_history / sizeof of_history[0]; i++) {
        const enum ovnha_result result = move_state_file(
            context, of_history[i], "discarded", reinit->request, paths, err);

        if (result != OVNHA_OK) {
            return result;
        }
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_reinit_move_files(const struct ovnha_context *context,
                                          const struct ovnha_reinit_facts *reinit,
                                          char paths[OVNHA_REINIT_PATHS_SIZE],
                                          struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < context->params.settings.n_dbs && result == OVNHA_OK; i++) {
        struct ovnha_overwrite removal = {.reason = OVNHA_QUARANTINE_REINIT};

        result = ovnha_overwrite_remove(context, i, &removal, err);
        if (result == OVNHA_OK) {
            append(paths, removal.quarantined);
        } else if (result == OVNHA_ERR_MISSING) {
            result = OVNHA_OK;
        }
    }
    result = result ? result : ovnha_file_notes_forget(context->paths.files, err);
    result = result ? result : move_state(context, reinit, paths, err);
    if (result != OVNHA_OK) {
        ovnha_err_wrap(err, "reinit");
    }
    return result;
}

/* The result comes first: when the command sees the request gone, it reads the result. */
enum ovnha_result ovnha_reinit_finish(const struct ovnha_context *context, const char *id,
                                      const char *outcome, const char *details,
                                      struct ovnha_err *err)
{
    char result[OVNHA_REINIT_PATHS_SIZE + 64];

    snprintf(result, sizeof result, "%s %s%s", id, outcome, details);
    ovnha_log(LOG_NOTICE, "reinit %s", result);
    if (ovnha_publish_attribute(context, OVNHA_REINIT_RESULT, result,
                                tool_deadline(context), err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING,
                  "cannot report the result to the 'ovnha reinit' command: %s",
                  err->text);
    }
    char *output = crm_attribute(context, "--delete", OVNHA_REINIT_REQUEST, true, err);

    if (!output) {
        ovnha_err_wrap(err, "reinit");
        return OVNHA_ERR_LOST;
    }
    free(output);
    return OVNHA_OK;
}
