/* SPDX-License-Identifier: Apache-2.0 */
/* overview [CHANGES]: what `ovnha status --json` says of three nodes, and on the lines
 * after it what `ovnha metrics` does.  CHANGES are those of overview_text.h. */

#include <stdio.h>
#include <stdlib.h>

#include <jansson.h>

/* A header of cmocka tests: it may call this. */
#define fail_msg(...) abort()
#include "tests/unit/overview_text.h"

int main(int argc, char **argv)
{
    static struct ovnha_overview overview;
    static struct ovnha_findings findings;

    all_is_well(&overview);
    change(&overview, argc > 1 ? argv[1] : "failure node2; node1 banned; node3 offline");
    ovnha_overview_judge(&overview, &findings);
    json_t *json = ovnha_overview_to_json(&overview, &findings);

    json_dumpf(json, stdout, JSON_COMPACT);
    putchar('\n');
    json_decref(json);
    ovnha_overview_print_metrics(stdout, &overview, &findings, true);
    return 0;
}
