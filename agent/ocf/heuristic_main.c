/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha-heuristic, which tells Corosync's quorum device whether this node should win a
 * tie.
 *
 * The device knows only success and failure.  A replica must therefore fail while another
 * node may be serving, or the lowest node ID would decide between the two. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sysexits.h>

#include "agent/base/env.h"
#include "agent/host/checks/tie_rank.h"

static const char usage[] =
    "usage: ovnha-heuristic [RESOURCE]\n"
    "Exits with 0 if this node serves, or if it can be promoted and no node serves.\n"
    "Without RESOURCE, every ovndb-servers resource of this node counts.\n";

static int answer(int code, const char *reason)
{
    puts(reason);
    return code;
}

/* A resource that is served, here or elsewhere, outweighs one that is not. */
static int judge(const char *root, const char *resource)
{
    const struct ovnha_tie_state state = ovnha_tie_state(root, resource, NULL);

    if (state.has_rank[OVNHA_TIE_SERVES]) {
        return answer(EXIT_SUCCESS, "pass: this node serves");
    }
    if (state.has_rank[OVNHA_TIE_REPLICATES]) {
        return answer(EXIT_FAILURE, "fail: another node may be serving");
    }
    if (state.has_rank[OVNHA_TIE_PROMOTABLE]) {
        return answer(EXIT_SUCCESS, "pass: this node can be promoted");
    }
    return answer(EXIT_FAILURE,
                  "fail: this node has no running instance that is in sync");
}

int main(int argc, char *argv[])
{
    const char *root = ovnha_env_state_dir(ovnha_env_variable, NULL);

    if (argc == 1) {
        return judge(root, NULL);
    }
    if (strcmp(argv[1], "--help") == 0) {
        fputs(usage, stdout);
        return EXIT_SUCCESS;
    }
    const char *invalid = argv[1][0] == '-' ? argv[1] : argv[2];

    if (invalid) {
        fprintf(stderr, "ovnha-heuristic: invalid argument '%s'\n%s", invalid, usage);
        return EX_USAGE;
    }
    return judge(root, argv[1]);
}
