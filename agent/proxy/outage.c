/* SPDX-License-Identifier: Apache-2.0 */
/* Limits how long an instance serves without the proxy, and reports when it stops. */
#include "outage.h"

#include <string.h>
#include <unistd.h>

#include <ovnha/condition.h>
#include <ovnha/eligibility.h>

#include "agent/base/log.h"
#include "agent/cluster/provider.h"
#include "agent/cluster/publish.h"
#include "agent/host/operation/gather.h"
#include "agent/state/record_file.h"

#define FORMAT     OVNHA_STATE_FORMAT(OVNHA_STATE_PROXY_OUTAGE)
#define PUBLISH_MS 3000

ovnha_msec ovnha_outage_begin(const struct ovnha_context *context)
{
    json_auto_t *noted = ovnha_context_load(context, OVNHA_STATE_PROXY_OUTAGE);
    json_int_t since = ovnha_now();
    struct ovnha_err err;

    if (json_unpack(noted, "{s:I}", "since", &since) != 0 &&
        ovnha_context_store(context, OVNHA_STATE_PROXY_OUTAGE,
                            json_pack("{s:i,s:I}", "format", FORMAT, "since", since),
                            JSON_INDENT(1), &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s", err.text);
        since = 0; /* a grace that cannot be noted would never end */
    }
    return ovnha_deadline_after(since, OVNHA_OUTAGE_GRACE_MS);
}

void ovnha_outage_end(const struct ovnha_context *context)
{
    char path[OVNHA_PATH_SIZE];

    (void)unlink(ovnha_context_path(context, OVNHA_STATE_PROXY_OUTAGE, path));
}

static bool accepts_no_writes(const struct ovnha_context *context)
{
    static struct ovnha_facts facts;

    ovnha_gather_local(context, OVNHA_MONITOR, &facts);
    return ovnha_condition(&facts) == OVNHA_COPY_BACKUP ||
           ovnha_condition(&facts) == OVNHA_COPY_STOPPED;
}

/* Servers become writable again only in a new generation, so the value stays true. */
static void publish_end(const struct ovnha_context *context)
{
    static struct ovnha_repl_state record;
    struct ovnha_err err;

    if (ovnha_record_file_read(context->paths.record, &record, NULL) == OVNHA_OK &&
        strcmp(record.active, context->invocation->node) == 0 &&
        ovnha_publish_attribute(context, OVNHA_ATTRIBUTE_ENDED, record.generation.uuid,
                                context->deadline, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "cannot tell the replicas that this node has stopped: %s",
                  err.text);
    }
}

void ovnha_outage_publish(const struct ovnha_context *context)
{
    struct ovnha_context own = *context;
    char path[OVNHA_PATH_SIZE];
    struct ovnha_err err;

    own.deadline = ovnha_deadline_after(ovnha_now(), PUBLISH_MS);
    if (access(ovnha_context_path(context, OVNHA_STATE_PROXY_OUTAGE, path), F_OK) != 0 ||
        !accepts_no_writes(&own)) {
        return;
    }
    publish_end(&own);
    if (ovnha_publish_score(&own, OVNHA_SCORE_NEVER, own.deadline, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "cannot withdraw the promotion score: %s", err.text);
    }
}
