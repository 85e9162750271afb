/* SPDX-License-Identifier: Apache-2.0 */
/* What the cluster's configuration says, read ahead. */
#include "resident.h"

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/cluster/saved_cib.h"

/* How late the active learns that it is not managed any more. */
#define POLICY_MS 5000

/* Maintenance mode is typically set just before the cluster is stopped.  The file lacks
 * transient attributes, so it cannot show that maintenance has ended. */
void ovnha_resident_read_saved_policy(struct resident *r)
{
    const uint64_t version = ovnha_saved_cib_version();

    if (version != r->policy.saved_version && r->policy.saved_version) {
        r->policy.saved_version = version;
        r->policy.unmanaged =
            r->policy.unmanaged ||
            ovnha_saved_cib_is_unmanaged(r->facts.settings.resource, r->facts.self);
    }
}

bool ovnha_resident_is_managed(struct resident *r)
{
    bool managed = !r->policy.unmanaged;
    struct ovnha_err err;

    if (ovnha_cib_is_managed(r->cib, r->facts.self, &managed, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
        ovnha_resident_read_saved_policy(r);
        managed = !r->policy.unmanaged;
    }
    return managed;
}

/* Read ahead: the loss of quorum is no time to find the CIB slow. */
void ovnha_resident_read_policy(struct resident *r)
{
    struct ovnha_err err;
    char policy[sizeof r->policy.no_quorum];
    const uint64_t version = ovnha_saved_cib_version(); /* before the queries */

    r->policy.unmanaged = !ovnha_resident_is_managed(r);
    if (ovnha_cib_property(r->cib, "no-quorum-policy", policy, sizeof policy, &err) ==
        OVNHA_OK) {
        ovnha_text_copy(r->policy.no_quorum, sizeof r->policy.no_quorum, policy);
        r->policy.saved_version = version;
    } else {
        qb_log(LOG_WARNING, "%s", err.text);
    }
    r->policy.due = ovnha_deadline_after(ovnha_now(), POLICY_MS);
}

/* Only the active turns read-only by it. */
void ovnha_resident_keep_policy(struct resident *r)
{
    if (r->quorate != OVNHA_YES || (ovnha_resident_is_serving(r) &&
                                    ovnha_deadline_passed(r->policy.due, ovnha_now()))) {
        ovnha_resident_read_policy(r);
    }
}

/* The agent that comes with OVN notes whom it promoted last, with Northbound and
 * Southbound; only a first start asks. */
void ovnha_resident_read_former_active(struct resident *r)
{
    struct ovnha_err err;

    if (ovnha_record_exists(&r->record) ||
        !(ovnha_settings_have(&r->facts.settings, "nb") ||
          ovnha_settings_have(&r->facts.settings, "sb"))) {
        return;
    }
    if (ovnha_cib_property(r->cib, "OVN_REPL_INFO", r->policy.former_active,
                           sizeof r->policy.former_active, &err) != OVNHA_OK) {
        r->policy.former_active[0] = '\0';
        qb_log(LOG_WARNING, "%s", err.text);
    }
}
