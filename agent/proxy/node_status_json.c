/* SPDX-License-Identifier: Apache-2.0 */
/* Converts the status of a node for the connection between a container and its proxy. */
#include "node_status_json.h"

#include <string.h>

#define STATUS_LAYOUT "{s:s,s:I,s:I,s:b,s:b,s:b,s:b}"

static const char *const entry_names[] = {[OVNHA_NODE_UNSEEN] = "unseen",
                                          [OVNHA_NODE_EXPECTED] = "expected",
                                          [OVNHA_NODE_SHUT_DOWN] = "shut-down",
                                          [OVNHA_NODE_RESET] = "reset"};

/* The daemon of an earlier image keeps no knowledge, so it gets what one read shows.  To
 * that daemon, a node that has shut down casts no vote, but may still hold the role. */
json_t *ovnha_node_status_to_json(const struct ovnha_node_status *status)
{
    const bool has_ended = status->stop || status->entry == OVNHA_NODE_RESET;
    const bool is_down =
        status->entry == OVNHA_NODE_SHUT_DOWN || status->entry == OVNHA_NODE_RESET;
    const bool is_stopped = status->stop && status->entry == OVNHA_NODE_EXPECTED;
    const bool went = status->is_offline ? is_down : is_stopped;
    const bool is_assumed_off = status->is_offline && status->lacks_fencing;
    const bool may_run = !has_ended && status->entry != OVNHA_NODE_UNSEEN;
    json_t *details = json_pack(
        STATUS_LAYOUT, "entry", entry_names[status->entry], "stop",
        (json_int_t)status->stop, "time", (json_int_t)status->result_time, "started",
        status->is_started, "offline", status->is_offline, "no-fencing",
        status->lacks_fencing, "no-boot-fencing", status->lacks_boot_fencing);

    return json_pack("{s:b,s:b,s:b,s:o}", "off", went || is_assumed_off, "went", went,
                     "unfenced", may_run && !status->lacks_fencing, "status", details);
}

static bool read_details(json_t *details, struct ovnha_node_status *status)
{
    int is_started, is_offline, lacks_fencing, lacks_boot_fencing;
    const char *entry;
    json_int_t stop, time;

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
            return true;
        }
    }
    return false;
}

/* An earlier proxy does not tell a fenced node from a stopped one, and has no IDs.  Its
 * host must be upgraded first, but a container that is upgraded too early still fails
 * over. */
static bool read_conclusions(const json_t *reply, struct ovnha_node_status *status)
{
    const json_t *off = json_object_get(reply, "off");
    const bool went = json_is_true(json_object_get(reply, "went"));
    const bool has_ended = went && !json_is_true(json_object_get(reply, "unfenced"));

    if (!json_is_boolean(off)) {
        return false;
    }
    status->entry = OVNHA_NODE_EXPECTED;
    if (went) {
        status->entry = has_ended ? OVNHA_NODE_RESET : OVNHA_NODE_SHUT_DOWN;
    }
    status->stop = has_ended;
    status->is_started = !has_ended;
    status->lacks_fencing = json_is_true(off) && !went;
    return true;
}

bool ovnha_node_status_from_json(json_t *reply, struct ovnha_node_status *status)
{
    json_t *details = json_object_get(reply, "status");

    *status = (struct ovnha_node_status){.entry = OVNHA_NODE_UNSEEN};
    return details ? read_details(details, status) : read_conclusions(reply, status);
}
