/* SPDX-License-Identifier: Apache-2.0 */
/* `ovnha reinit`, and what a start reads and changes for it. */
#include "commands.h"

#include <ovnha/text.h>

#include "agent/cluster/publish.h"
#include "agent/host/preserve/overwrite.h"
#include "disks.h"
#include "libovnha/protocol/history_text.h"
#include "libovnha/protocol/reinit_request.h"
#include "stories.h"

#define REQUEST_ID "00000000-0000-4000-8000-000000000001"

static const struct host *requested; /* the host with the request, or NULL */
static bool is_done;

char *run_crm_attribute(const char *action, const char *name)
{
    if (strcmp(name, "ovnha-ovndb-record") == 0) {
        return ovnha_repl_format_shared(&here->shared);
    }
    if (strcmp(name, "ovnha-ovndb-history") == 0) {
        return ovnha_history_format_property(&here->shared);
    }
    assert_string_equal(name, "ovnha-ovndb-" OVNHA_REINIT_REQUEST);
    if (here != requested) {
        return NULL;
    }
    if (strcmp(action, "--delete") == 0) {
        requested = NULL;
    }
    return strdup(REQUEST_ID);
}

MOCK(enum ovnha_result, ovnha_publish_attribute, const struct ovnha_context *context,
     const char *what, const char *value, ovnha_msec deadline, struct ovnha_err *err)
{
    (void)context, (void)deadline, (void)err;
    assert_string_equal(what, OVNHA_REINIT_RESULT);
    is_done = strstr(value, OVNHA_REINIT_DONE) != NULL;
    return OVNHA_OK;
}

MOCK(enum ovnha_result, ovnha_overwrite_remove, const struct ovnha_context *context,
     size_t i, struct ovnha_overwrite *overwrite, struct ovnha_err *err)
{
    (void)context, (void)err;
    assert_ptr_equal(here, requested);
    ovnha_text_copy(overwrite->quarantined, sizeof overwrite->quarantined, "quarantine");
    clear_copy(&here->copy[i]);
    flush_database(here, i);
    allow_older_record(here);
    return OVNHA_OK;
}

bool reinit_node(struct host *host)
{
    is_done = false;
    host->managed.is_standby = true;
    for (int ms = 0; ms < CALL_MS && host->managed.role != ROLE_STOPPED; ms += 10) {
        pass(10);
    }
    requested = host;
    host->managed.is_standby = false;
    for (int ms = 0; ms < CALL_MS && requested; ms += 10) {
        pass(10);
    }
    requested = NULL;
    return is_done;
}
