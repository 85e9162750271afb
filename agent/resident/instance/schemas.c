/* SPDX-License-Identifier: Apache-2.0 */
/* The versions of the schemas that this node's servers use. */
#include "private.h"

#include <ovnha/ovsdb.h>
#include <ovnha/schema.h>
#include <ovnha/text.h>

#include "agent/resident/peers.h"

/* The event loop blocks for this long at most. */
#define ANSWER_MS 500

static bool read_version(struct resident *r, size_t i)
{
    const char *name = r->instance->facts.settings.db[i].database->schema;
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), ANSWER_MS);
    struct ovnha_ovsdb *db = NULL;
    json_t *schema = NULL;
    const bool is_read =
        ovnha_ovsdb_open(ovnha_context_socket(r->context, i), deadline, &db, NULL) ==
            OVNHA_OK &&
        ovnha_ovsdb_get_schema(db, name, &schema, deadline, NULL) == OVNHA_OK;

    if (is_read) {
        ovnha_text_copy(r->instance->schema[i], sizeof r->instance->schema[i],
                        ovnha_schema_version(schema));
    }
    json_decref(schema);
    ovnha_ovsdb_close(db);
    return is_read;
}

/* Only the start of an instance converts a file, and that also starts a new daemon. */
void ovnha_instance_read_schemas(struct resident *r)
{
    bool has_read = false;

    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        if (r->instance->marks_known && !r->instance->schema[i][0]) {
            has_read |= read_version(r, i);
        }
    }
    if (has_read) {
        ovnha_resident_tell(r);
    }
}
