/* SPDX-License-Identifier: Apache-2.0 */
/* Describes a bundle's host to its container. */
#include "bundle_host.h"

#include <string.h>
#include <sys/stat.h>

#include <ovnha/text.h>

#include "agent/state/files.h"
#include "agent/state/record_file.h"

#define FORMAT OVNHA_STATE_FORMAT(OVNHA_STATE_BUNDLE_HOST)

void ovnha_machine(char machine[OVNHA_MACHINE_SIZE])
{
    (void)ovnha_text_file_read("/sys/class/dmi/id/product_uuid", machine,
                               OVNHA_MACHINE_SIZE, NULL);
    machine[strcspn(machine, " \n")] = '\0';
}

static json_int_t pid_namespace(void)
{
    struct stat status;

    return stat("/proc/self/ns/pid", &status) == 0 ? (json_int_t)status.st_ino : 0;
}

json_t *ovnha_bundle_host_describe(const char *node)
{
    char machine[OVNHA_MACHINE_SIZE];

    ovnha_machine(machine);
    return json_pack("{s:i,s:s,s:s,s:I}", "format", FORMAT, "node", node, "machine",
                     machine, "pid-namespace", pid_namespace());
}

bool ovnha_bundle_host_read(const char *state_dir, const char *resource,
                            struct ovnha_bundle_host *host)
{
    char path[OVNHA_PATH_SIZE];
    const char *node, *machine;
    json_int_t namespace;
    int format;

    ovnha_state_locate(state_dir, resource, OVNHA_STATE_BUNDLE_HOST, path);
    json_auto_t *json = json_load_file(path, 0, NULL);
    const bool valid =
        json_unpack(json, "{s:i,s:s,s:s,s:I}", "format", &format, "node", &node,
                    "machine", &machine, "pid-namespace", &namespace) == 0 &&
        format == FORMAT && node[0] &&
        ovnha_text_copy(host->node, sizeof host->node, node) &&
        ovnha_text_copy(host->machine, sizeof host->machine, machine);

    host->is_here = valid && namespace == pid_namespace();
    return valid;
}
