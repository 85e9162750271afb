/* SPDX-License-Identifier: Apache-2.0 */
#include "admission.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "address.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/close.h"
#include "libovnha/base/text_match.h"
#include "log.h"

static int directory = -1; /* the gate's user may be unable to search the path to it */
static const char *name;
static json_t *sources; /* of the last file that could be read */

static void reload(void)
{
    const int fd = openat(directory, name, O_RDONLY | O_CLOEXEC);
    FILE *file = fd >= 0 ? fdopen(fd, "r") : nullptr;
    json_auto_t *stored = file ? json_loadf(file, 0, nullptr) : nullptr;
    json_t *fresh = json_object_get(stored, "sources");

    if (file) {
        fclose(file);
    } else {
        ovnha_close(fd);
    }
    if (json_is_object(fresh)) {
        json_decref(sources);
        sources = json_incref(fresh);
    }
}

void gate_admission_open(const char *path)
{
    name = strrchr(path, '/') + 1;
    OVNHA_AUTO_FREE char *parent =
        gate_check_memory(strndup(path, (size_t)(name - path)));

    directory = open(parent, O_PATH | O_DIRECTORY | O_CLOEXEC);
    if (directory < 0) {
        gate_fatal("cannot open %s: %s", parent, strerror(errno));
    }
    reload();
}

static bool is_listed(const char *host)
{
    const char *origin;
    json_t *addresses;

    json_object_foreach(sources, origin, addresses)
    {
        if (json_is_null(addresses)) {
            return true;
        }
        for (size_t i = 0; i < json_array_size(addresses); i++) {
            const char *address = json_string_value(json_array_get(addresses, i));

            if (address && strcmp(address, host) == 0) {
                return true;
            }
        }
    }
    return false;
}

static bool is_this_host(int peer, const char *host)
{
    return ovnha_starts_with(host, "127.") || strcmp(host, "::1") == 0 ||
           strcmp(host, gate_address_local(peer).host) == 0;
}

bool gate_admits(int peer)
{
    if (directory < 0) {
        return true;
    }
    const struct gate_host_port from = gate_address_peer(peer);

    reload();
    if (is_this_host(peer, from.host) || is_listed(from.host)) {
        return true;
    }
    gate_warn("refused %s on the replication port: it is no address of a node; if it is "
              "one, add it to node_addresses",
              from.host);
    return false;
}
