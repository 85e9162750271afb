/* SPDX-License-Identifier: Apache-2.0 */
/* inherit FILE SOCKET PARENT GENERATION: does for a Northbound server what the daemon
 * does after a promotion. */
#include <stdio.h>
#include <stdlib.h>

#include "libovnha/copies/inheritance.h"

int main(int argc, char **argv)
{
    struct ovnha_err err = {"usage: inherit FILE SOCKET PARENT GENERATION"};

    if (argc == 5) {
        const struct ovnha_inheritance_request request = {
            .database = ovnha_database_find("nb"),
            .resource = "ovndb",
            .file = argv[1],
            .socket = argv[2],
            .parent = argv[3],
            .generation = argv[4],
            .deadline = ovnha_deadline_after(ovnha_now(), 120000)};

        if (ovnha_inheritance_publish(&request, &err) == OVNHA_OK) {
            return EXIT_SUCCESS;
        }
    }
    fprintf(stderr, "%s\n", err.text);
    return EXIT_FAILURE;
}
