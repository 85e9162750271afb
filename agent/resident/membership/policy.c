/* SPDX-License-Identifier: Apache-2.0 */
/* What the cluster's configuration says, read ahead. */
#include "private.h"

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/text.h>

#include "agent/resident/core.h"
#include "agent/resident/instance.h"
#include "agent/resident/sync.h"

/* How late the active learns that it is not managed any more. */
#define POLICY_MS 5000

/* Maintenance mode is typically set just before the cluster is stopped.  The file lacks
 * transient attributes, so it shows the end only of maintenance that it has shown before.
 * A date rule ends maintenance without a change of the file. */
void ovnha_resident_read_saved_policy(struct resident *r)
{
    struct resident_policy *policy = &r->membership->policy;
    const uint64_t version = r->cluster->ops->saved_version(r->cluster);

    if (version && policy->saved_version &&
        (version != policy->saved_version || policy->unmanaged_in_file)) {
        const bool in_file =
            r->cluster->ops->saved_is_unmanaged(r->cluster, ovnha_instance_node(r));

        policy->unmanaged = in_file || (policy->unmanaged && !policy->unmanaged_in_file);
        policy->unmanaged_in_file = in_file;
        policy->saved_version = version;
    }
}

bool ovnha_resident_is_managed(struct resident *r)
{
    bool managed = !r->membership->policy.unmanaged;
    struct ovnha_err err;

    if (r->cluster->ops->is_managed(r->cluster, ovnha_instance_node(r), &managed, &err) !=
        OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
        ovnha_resident_read_saved_policy(r);
        managed = !r->membership->policy.unmanaged;
    }
    return managed;
}

/* Read ahead: the loss of quorum is no time to find the CIB slow. */
void ovnha_resident_read_policy(struct resident *r)
{
    struct ovnha_err err;
    char policy[sizeof r->membership->policy.no_quorum];
    const uint64_t version =
        r->cluster->ops->saved_version(r->cluster); /* before the queries */
    const struct ovnha_members *in_sync = &ovnha_sync_record(r)->in_sync;
    bool has_rival = false;

    r->membership->policy.unmanaged = !ovnha_resident_is_managed(r);
    for (size_t i = 0; r->membership->policy.unmanaged && !has_rival && i < in_sync->n;
         i++) {
        if (r->cluster->ops->is_managed(r->cluster, in_sync->member[i].node, &has_rival,
                                        NULL) != OVNHA_OK) {
            has_rival = r->membership->policy.has_rival;
            break;
        }
    }
    r->membership->policy.has_rival = has_rival;
    if (r->cluster->ops->get_property(r->cluster, "no-quorum-policy", policy,
                                      sizeof policy, &err) == OVNHA_OK) {
        ovnha_text_copy(r->membership->policy.no_quorum,
                        sizeof r->membership->policy.no_quorum, policy);
        r->membership->policy.saved_version = version;
        r->membership->policy.unmanaged_in_file =
            r->membership->policy.unmanaged && version &&
            r->cluster->ops->saved_is_unmanaged(r->cluster, ovnha_instance_node(r));
    } else {
        qb_log(LOG_WARNING, "%s", err.text);
    }
    r->membership->policy.tried_version = version;
    r->membership->policy.due = ovnha_deadline_after(ovnha_now(), POLICY_MS);
}

/* Only the active node becomes read-only because of the policy.  Other nodes need to see
 * the end of maintenance. */
void ovnha_resident_keep_policy(struct resident *r)
{
    const struct resident_policy *policy = &r->membership->policy;
    const ovnha_msec now = ovnha_now();

    if (r->membership->quorate != OVNHA_YES ||
        (ovnha_resident_is_serving(r) &&
         (ovnha_deadline_passed(policy->due, now) ||
          r->cluster->ops->saved_version(r->cluster) != policy->tried_version)) ||
        (policy->unmanaged && ovnha_deadline_passed(policy->due + POLICY_MS, now))) {
        ovnha_resident_read_policy(r);
    }
}

/* The instance was promoted unguarded, and has kept serving since the proxy appeared. */
static bool was_guarded_while_active(const struct resident *r)
{
    return r->context->invocation->proxied &&
           ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_ACTIVE &&
           ovnha_instance_condition(r) == OVNHA_COPY_ACTIVE;
}

/* The agent that comes with OVN notes whom it promoted last, with Northbound and
 * Southbound; only a first start asks. */
void ovnha_resident_read_former_active(struct resident *r)
{
    struct ovnha_err err;

    if (ovnha_repl_exists(ovnha_sync_record(r))) {
        return;
    }
    ovnha_text_copy(r->membership->policy.former_active,
                    sizeof r->membership->policy.former_active,
                    was_guarded_while_active(r) ? ovnha_instance_node(r) : "");
    if (r->membership->policy.former_active[0] ||
        !(ovnha_settings_have(ovnha_instance_settings(r), "nb") ||
          ovnha_settings_have(ovnha_instance_settings(r), "sb"))) {
        return;
    }
    if (r->cluster->ops->get_property(
            r->cluster, "OVN_REPL_INFO", r->membership->policy.former_active,
            sizeof r->membership->policy.former_active, &err) != OVNHA_OK) {
        r->membership->policy.former_active[0] = '\0';
        qb_log(LOG_WARNING, "%s", err.text);
    }
}
