/* SPDX-License-Identifier: Apache-2.0 */
/* Converts the status of a node for the connection between a container and its proxy. */
#include "node_status_json.h"

#include <string.h>

#define STATUS_LAYOUT "{s:s,s:I,s:I,s:b,s:b,s:b,s:b}"

static const char *const entry_names[] = {[OVNHA_NODE_UNSEEN] = "unseen",
                                          [OVNHA_NODE_EXPECTED] = "expected",
                                          [OVNHA_NODE_SHUT_DOWN] = "shut-down",
                                          [OVNHA_NODE_RESET] = "reset"};

json_t *ovnha_node_status_to_json(const struct ovnha_node_status *status)
{
    json_t *details = json_pack(
        STATUS_LAYOUT, "entry", entry_names[status->entry], "stop",
        (json_int_t)status->stop, "time", (json_int_t)status->result_time, "started",
        status->is_started, "offline", status->is_offline, "no-fencing",
        status->lacks_fencing, "no-boot-fencing", status->lacks_boot_fencing);

    if (status->has_watchdog) {
        json_object_set_new(details, "watchdog", json_true());
    }
    return json_pack("{s:o}", "status", details);
}

bool ovnha_node_status_from_json(json_t *reply, struct ovnha_node_status *status)
{
    json_t *details = json_object_get(reply, "status");
    int is_started, is_offline, lacks_fencing, lacks_boot_fencing;
    const char *entry;
    json_int_t stop, time;

    *status = (struct ovnha_node_status){.entry = OVNHA_NODE_UNSEEN};
    if (json_unpack(details, STATUS_LAYOUT, "entry", &entry, "stop", &stop, "time", &time,
                    "started", &is_started, "offline", &is_offline, "no-fencing",
                    &lacks_fencing, "no-boot-fencing", &lacks_boot_fencing) != 0) {
        return false;
    }
    for (size_t i = 0; i < sizeof entry_names / sizeof entry_names[0]; i++) {
        if (strcmp(entry, entry_names[i]) == 0) {
            *status =
                (struct ovnha_node_status){.entry = (enum ovnha_node_entry)i,
                                           .stop = (uint32_t)stop,
                                           .is_started = is_started,
                                           .result_time = time,
                                           .is_offline = is_offline,
                                           .lacks_fencing = lacks_fencing,
                                           .lacks_boot_fencing = lacks_boot_fencing};
            status->has_watchdog = json_is_true(json_object_get(details, "watchdog"));
            return true;
        }
    }
    return false;
}
