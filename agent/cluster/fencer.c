/* SPDX-License-Identifier: Apache-2.0 */
/* Asks Pacemaker's fencer which nodes it has fenced. */
#include "fencer.h"

#include <stdlib.h>

#include <ovnha/spawn.h>

#include "agent/cib/node_status.h"

/* The fencer keeps 500 events. */
#define OUTPUT_MAX ((size_t)1024 * 1024)

/* Pacemaker 3 deprecates the fencer's client library, but its tools' XML is stable. */
json_t *ovnha_fencer_results(struct ovnha_err *err)
{
    static const char *const argv[] = {"stonith_admin", "--history=*", "--verbose",
                                       "--output-as=xml", NULL};
    const struct ovnha_spawn spawn = {.argv = argv};
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), OVNHA_FENCER_MAX_MS);
    json_t *fencings = NULL;
    char *output;

    if (ovnha_spawn_capture(&spawn, &output, OUTPUT_MAX, deadline, err) == OVNHA_OK) {
        fencings = ovnha_fencings_read(output);
        if (!fencings) {
            (void)ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                             "the output of stonith_admin --history is not valid XML");
        }
    }
    free(output);
    return fencings;
}
