/* SPDX-License-Identifier: Apache-2.0 */
/* Creates the constraint of a switchover, and decides when it expires. */
#include "request.h"

#include "cli/view/bundle.h"

/* The time beyond the command's deadline.  It allows for clocks that differ, but is short
 * if no other node may serve until then. */
#define MARGIN_MS (120L * 1000)
#define BARRED_MS 5000

/* Elsewhere, the rule applies only while the target has a promotion score.  A rule for a
 * container cannot see that score, which is an attribute of the host.  The return of a
 * lost target would therefore demote the active node. */
static bool has_lease(const struct ovnha_cli_request *request)
{
    return ovnha_cli_in_bundle(request->cluster) && !request->is_held;
}

static ovnha_msec lifetime(const struct ovnha_cli_work *work,
                           const struct ovnha_cli_request *request)
{
    if (has_lease(request)) {
        return OVNHA_CLI_LEASE_MS;
    }
    return ovnha_deadline_left(work->deadline, ovnha_now()) +
           (ovnha_cli_move_bars_others(request->cluster, request->to) ? BARRED_MS
                                                                      : MARGIN_MS);
}

static bool format(struct ovnha_cli_work *work, struct ovnha_cli_request *request,
                   char xml[OVNHA_CLI_MOVE_XML_SIZE])
{
    char until[OVNHA_STAMP_SIZE];

    ovnha_cli_expiry(work, request->cluster, lifetime(work, request), until);
    request->renew_at = ovnha_deadline_after(ovnha_now(), OVNHA_CLI_RENEW_MS);
    return ovnha_cli_move_xml(request->cluster, request->ids, request->to, until, xml);
}

enum ovnha_result ovnha_cli_request_add(struct ovnha_cli_work *work,
                                        struct ovnha_cli_request *request,
                                        struct ovnha_err *err)
{
    char xml[OVNHA_CLI_MOVE_XML_SIZE];

    if (!format(work, request, xml)) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "cannot build a location constraint for node '%s'",
                          request->to);
    }
    return ovnha_cli_constraint_add(work, xml, err);
}

void ovnha_cli_request_renew(struct ovnha_cli_work *work,
                             struct ovnha_cli_request *request)
{
    char xml[OVNHA_CLI_MOVE_XML_SIZE];

    if (has_lease(request) && ovnha_deadline_passed(request->renew_at, ovnha_now()) &&
        format(work, request, xml)) {
        ovnha_cli_constraint_renew(work, xml);
    }
}
