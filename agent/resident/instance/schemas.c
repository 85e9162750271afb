/* SPDX-License-Identifier: Apache-2.0 */
/* The versions of the schemas that this node's servers use. */
#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include <ovnha/schema.h>
#include <ovnha/text.h>

#include "agent/host/database/ask.h"

#define ANSWER_MS 10000
#define RETRY_MS  1000

static enum ovnha_result read_versions(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;
    const struct ovnha_settings *settings = &r->instance->facts.settings;
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), ANSWER_MS);
    char (*versions)[sizeof r->instance->schema[0]] = call->data;
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < settings->n_dbs && result == OVNHA_OK; i++) {
        json_t *schema;

        result =
            ovnha_ask_schema(ovnha_context_socket(r->context, i),
                             settings->db[i].database->schema, &schema, deadline, NULL);
        if (result == OVNHA_OK) {
            ovnha_text_copy(versions[i], sizeof versions[i],
                            ovnha_schema_version(schema));
        }
        json_decref(schema);
    }
    return result;
}

static void take_versions(void *aux)
{
    struct resident *r = aux;
    struct ovnha_task_outcome outcome;
    char versions[sizeof r->instance->schema];

    if (!ovnha_task_take(&r->instance->schema_reader, &outcome, versions) ||
        outcome.result != OVNHA_OK) {
        return;
    }
    memcpy(r->instance->schema, versions, sizeof versions);
    r->instance->schema_due = OVNHA_NO_DEADLINE;
    ovnha_resident_tell(r);
    ovnha_resident_wake(r);
}

/* Only the start of an instance converts a file, and that also starts a new daemon. */
void ovnha_instance_read_schemas(struct resident *r)
{
    static const struct ovnha_task_class reader = {.name = "ovnha-schemas",
                                                   .run = read_versions,
                                                   .data_size =
                                                       sizeof r->instance->schema};
    struct ovnha_task *task = &r->instance->schema_reader;

    if (!r->instance->marks_known || ovnha_task_is_pending(task) ||
        !ovnha_deadline_passed(r->instance->schema_due, ovnha_now())) {
        return;
    }
    r->instance->schema_due = ovnha_deadline_after(ovnha_now(), RETRY_MS);
    if (ovnha_task_start_watched(task, &reader, r, r->loop, QB_LOOP_HIGH, take_versions,
                                 NULL) != OVNHA_OK) {
        qb_log(LOG_DEBUG, "cannot start to read the schema versions");
    }
}
