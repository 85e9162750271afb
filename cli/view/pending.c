/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the operation that is in progress on an instance. */
#include "pending.h"

#include <string.h>
#include <strings.h>

const char *ovnha_cli_pending_operation(const xmlNode *instance)
{
    /* Pacemaker prints these in place of the role. */
    static const char *const changes[] = {"Starting", "Stopping", "Promoting",
                                          "Demoting"};
    const char *role = ovnha_xml_get(instance, "role");
    const char *pending = ovnha_xml_get(instance, "pending");

    for (size_t i = 0; i < sizeof changes / sizeof changes[0]; i++) {
        if (strcmp(role, changes[i]) == 0) {
            return role;
        }
    }
    /* A monitor changes nothing, and may be called pending for as long as the CIB has
     * missed its result. */
    return strcasecmp(pending, "Monitoring") == 0 ? "" : pending;
}
