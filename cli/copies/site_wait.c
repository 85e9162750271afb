/* SPDX-License-Identifier: Apache-2.0 */
/* Waits until the servers of this node respond. */
#include "site.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include "cli/base/progress.h"
#include "libovnha/base/json_member.h"

/* Each request makes the daemon check the servers, which blocks it meanwhile. */
#define RETRY_MS 1000

/* Returns the name of a database whose server has that verdict, or NULL. */
static const char *find_stalled(const json_t *judgement, const char *verdict)
{
    const json_t *databases = json_object_get(judgement, "databases");

    for (size_t i = 0; i < json_array_size(databases); i++) {
        const json_t *database = json_array_get(databases, i);

        if (strcmp(ovnha_json_string_or_empty(database, "stalled"), verdict) == 0) {
            return ovnha_json_string(database, "name");
        }
    }
    return NULL;
}

static void announce(const json_t *judgement, const char *db, bool is_first)
{
    if (is_first) {
        ovnha_activity_hide();
        fprintf(stderr, "ovnha: waiting for the %s server on %s, which is busy\n", db,
                ovnha_json_string_or_empty(judgement, "node"));
    }
    ovnha_activity_step("Waiting for the %s server", db);
}

/* Fails for a hung server.  Otherwise, *is_busy tells whether to ask again. */
static enum ovnha_result examine(const char *reply, bool is_first, bool *is_busy,
                                 struct ovnha_err *err)
{
    json_auto_t *judgement = json_loads(reply, 0, NULL);
    const char *hung = find_stalled(judgement, "hung");
    const char *busy = find_stalled(judgement, "busy");
    enum ovnha_result result = OVNHA_OK;

    busy = busy ? busy : find_stalled(judgement, "still");
    *is_busy = busy != NULL;
    if (hung) {
        result = ovnha_fail(err, OVNHA_ERR_TIMEOUT,
                            "the %s server on %s is hung: see 'ovnha status'", hung,
                            ovnha_json_string_or_empty(judgement, "node"));
    } else if (busy) {
        announce(judgement, busy, is_first);
    }
    return result;
}

enum ovnha_result ovnha_cli_await_servers(const char *resource, char **reply,
                                          struct ovnha_err *err)
{
    for (bool is_first = true;; is_first = false) {
        char *text = NULL;
        bool is_busy = false;
        enum ovnha_result result = ovnha_cli_ask(resource, "ovnha/judge", &text, err);

        if (result == OVNHA_OK) {
            result = examine(text, is_first, &is_busy, err);
        }
        if (result == OVNHA_OK && !is_busy && reply) {
            *reply = text;
            return OVNHA_OK;
        }
        free(text);
        if (result != OVNHA_OK || !is_busy) {
            return result;
        }
        poll(NULL, 0, RETRY_MS);
    }
}
