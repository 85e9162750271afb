/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha-heuristic, which tells Corosync's quorum device whether this node should win a
 * tie. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sysexits.h>

#include "agent/base/env.h"
#include "agent/cluster/witness_session.h"
#include "agent/host/checks/tie_rank.h"
#include "agent/host/witness/own_path.h"
#include "libovnha/protocol/quorum_site.h"
#include "libovnha/protocol/tie.h"

static const char usage[] =
    "usage: ovnha-heuristic [RESOURCE]\n"
    "Exits with 0 if this node needs the quorum device's vote, and could use it.\n"
    "Without RESOURCE, every ovndb-servers resource of this node counts.\n";

static int judge(const char *root, const char *resource)
{
    const struct ovnha_tie_state state = ovnha_tie_state(root, resource, nullptr);
    const struct ovnha_tie_witness *witness = &state.witness;
    const struct ovnha_witness_session session =
        ovnha_witness_session(witness->port ? witness->port : OVNHA_WITNESS_PORT);
    const struct ovnha_tie_facts facts = {
        .serves = state.has_rank[OVNHA_TIE_SERVES],
        .is_promotable =
            state.has_rank[OVNHA_TIE_PROMOTABLE] && !state.has_outdated_replica,
        .has_no_successor = witness->has_no_successor,
        .has_new_session = witness->shared && witness->shared != session.id,
        .has_faulty_path =
            !ovnha_own_path_is_sound(root, session.address, &state.clients),
        .wins_ties = witness->wins_ties};
    const struct ovnha_tie_answer answer = ovnha_tie_answer(&facts);

    /* Only with a shared session does the vote decide at once which node is reset. */
    if (witness->shared) {
        ovnha_own_path_keep_sampling(root, session.address, &state.clients);
    }
    printf("%s: %s\n", answer.passes ? "pass" : "fail", answer.reason);
    return answer.passes ? EXIT_SUCCESS : EXIT_FAILURE;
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
