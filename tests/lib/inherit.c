/* SPDX-License-Identifier: Apache-2.0 */
/* inherit FILE SOCKET GENERATION FLAGS: does for a Northbound server what the active
 * node's daemon does.  FLAGS may contain "killed" to skip the hashing, "awaits" if a
 * replica confirms each write, and "intact" if the node has all that was confirmed
 * before. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "libovnha/copies/inheritance.h"

int main(int argc, char **argv)
{
    struct ovnha_err err = {"usage: inherit FILE SOCKET GENERATION FLAGS"};
    bool is_pending = false;

    if (argc == 5) {
        const struct ovnha_inheritance_request request = {
            .database = ovnha_database_find("nb"),
            .resource = "ovndb",
            .node = "node1",
            .file = argv[1],
            .socket = argv[2],
            .generation = argv[3],
            .position = (uint64_t)ovnha_now(),
            .is_confirmed = strstr(argv[4], "awaits") != NULL,
            .has_all_confirmed = strstr(argv[4], "intact") != NULL,
            .deadline = ovnha_deadline_after(ovnha_now(), 120000)};

        if (ovnha_inheritance_publish(&request, &is_pending, &err) == OVNHA_OK &&
            (!is_pending || strstr(argv[4], "killed") ||
             ovnha_inheritance_hash(&request, &err) == OVNHA_OK)) {
            return EXIT_SUCCESS;
        }
    }
    fprintf(stderr, "%s\n", err.text);
    return EXIT_FAILURE;
}
