/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_STATUS_VALUES_H
#define OVNHA_CLI_STATUS_VALUES_H

#include <jansson.h>

#include "cli/view/overview.h"

/* What programs are told, one value a row: `ovnha status --json` has it under its key,
 * `ovnha metrics` under its metric's name.  Both have the order of the rows. */

struct ovnha_datum {
    json_type type;   /* JSON_NULL: not known */
    const char *text; /* of an array the first of its names, or NULL: others fill it */
    size_t n, apart;  /* so many names, and how many bytes from one to the next */
    double number;    /* of a truth, 0 or 1; of an array, how long it is */
    bool sampled;     /* the number is known, and the metric's */
};

struct ovnha_value {
    const char *key; /* "vip.node": in the object vip; NULL: not in JSON */
    struct ovnha_datum datum;
    const char *metric; /* NULL: none.  A counter's ends in _total */
    const char *help;
};

#define OVNHA_VALUES_MAX 128

/* How many there are. */
size_t ovnha_values_of_all(const struct ovnha_overview *o,
                           const struct ovnha_findings *findings,
                           struct ovnha_value values[OVNHA_VALUES_MAX]);
size_t ovnha_values_of_node(const struct ovnha_overview *o,
                            const struct ovnha_overview_node *node,
                            struct ovnha_value values[OVNHA_VALUES_MAX]);
size_t ovnha_values_of_db(const struct ovnha_overview_db *db,
                          struct ovnha_value values[OVNHA_VALUES_MAX]);

#endif
