/* SPDX-License-Identifier: Apache-2.0 */
/* Counts the rows and values that a schema conversion has dropped. */
#include "conversion_loss.h"

struct comparison {
    const struct ovnha_row_store *original, *converted;
    struct ovnha_conversion_loss *loss;
    ovnha_msec deadline;
};

static void count(struct ovnha_dropped *dropped, const char *table, const char *column)
{
    if (dropped->n++ == 0) {
        snprintf(dropped->first, sizeof dropped->first, "%s%s%s", table,
                 column ? "." : "", column ? column : "");
    }
}

static void compare_values(struct ovnha_conversion_loss *loss, const char *table,
                           json_t *values, json_t *converted)
{
    const char *column;
    json_t *value;

    json_object_foreach(values, column, value)
    {
        if (!json_equal(value, json_object_get(converted, column))) {
            count(&loss->values, table, column);
        }
    }
}

/* `defaults` is an empty row. */
static enum ovnha_result compare_row(void *aux, const char *table, const char *uuid,
                                     json_t *defaults, struct ovnha_err *err)
{
    const struct comparison *c = aux;
    json_t *values = NULL, *converted;

    if (ovnha_deadline_passed(c->deadline, ovnha_now())) {
        return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "timed out comparing table %s", table);
    }
    enum ovnha_result result =
        ovnha_row_store_get(c->converted, table, uuid, &converted, err);

    if (result == OVNHA_OK && !converted) {
        count(&c->loss->rows, table, NULL);
    } else if (result == OVNHA_OK) {
        result =
            ovnha_row_store_differences(c->original, table, uuid, defaults, &values, err);
        compare_values(c->loss, table, values, converted);
    }
    json_decref(values);
    json_decref(converted);
    return result;
}

enum ovnha_result ovnha_conversion_loss(const struct ovnha_row_store *original,
                                        const struct ovnha_row_store *converted,
                                        struct ovnha_conversion_loss *loss,
                                        ovnha_msec deadline, struct ovnha_err *err)
{
    struct comparison comparison = {original, converted, loss, deadline};
    const struct ovnha_row_visitor visitor = {
        .row = compare_row, .aux = &comparison, .skip_columns = true};

    *loss = (struct ovnha_conversion_loss){0};
    return ovnha_row_store_visit(original, NULL, &visitor, err);
}
