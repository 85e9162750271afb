/* SPDX-License-Identifier: Apache-2.0 */
/* Removes a temporary location constraint from the CIB. */
#include "removal.h"

#include <poll.h>

#include <ovnha/spawn.h>

#include "cli/view/move_constraint.h"
#include "libovnha/base/earlier.h"

bool ovnha_cli_remove_constraint(const char *id, const char *rule, ovnha_msec deadline,
                                 struct ovnha_err *err)
{
    char xpath[OVNHA_CLI_MOVE_XPATH_SIZE];
    const char *const argv[] = {"cibadmin", "--delete", "--xpath", xpath, NULL};
    const struct ovnha_spawn spawn = {.argv = argv};
    struct ovnha_spawn_result result;

    ovnha_cli_move_xpath(id, rule, xpath);
    for (;;) {
        const ovnha_msec soon = ovnha_deadline_after(ovnha_now(), OVNHA_CLI_REMOVAL_MS);

        if (ovnha_spawn_run(&spawn, &result, ovnha_deadline_earlier(soon, deadline),
                            err) == OVNHA_OK) {
            return true;
        }
        if (ovnha_now() + OVNHA_CLI_REMOVAL_PAUSE_MS >= deadline) {
            return false;
        }
        poll(NULL, 0, OVNHA_CLI_REMOVAL_PAUSE_MS);
    }
}
