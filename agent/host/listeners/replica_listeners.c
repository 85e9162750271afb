/* SPDX-License-Identifier: Apache-2.0 */
/* Maintains the replication port of the active server. */
#include "replica_listeners.h"

#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "agent/base/server_user.h"
#include "agent/cluster/links.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/service/start_settings.h"
#include "agent/state/writer.h"
#include "libovnha/base/socket_diag.h"
#include "libovnha/ovsdb/private_socket.h"
#include "served_rows.h"

/* The kernel doubles it, which gives the default maximum of net.ipv4.tcp_wmem. */
#define SEND_BUFFER_SIZE (2 * 1024 * 1024)

void ovnha_replica_listeners_remote(const struct ovnha_context *context, size_t i,
                                    char remote[OVNHA_BACKEND_REMOTE_SIZE])
{
    char path[OVNHA_PATH_SIZE];

    ovnha_gate_path(context, i, OVNHA_GATE_REPLICA_SOCKET, path);
    snprintf(remote, OVNHA_BACKEND_REMOTE_SIZE, "punix:%s", path);
}

bool ovnha_replica_listeners_use(const struct ovnha_context *context, size_t i,
                                 const char *remote)
{
    char backend[OVNHA_BACKEND_REMOTE_SIZE];

    ovnha_replica_listeners_remote(context, i, backend);
    return strcmp(remote, backend) == 0;
}

bool ovnha_replica_gate_has_privileged_port(const struct ovnha_context *context, size_t i)
{
    const struct ovnha_params *params = &context->params;
    const struct ovnha_db_params *db = ovnha_params_of_db(params, i);
    struct ovnha_cluster_node self;

    if (ovnha_params_is_synchronous(params, i) || db->protocol != OVNHA_SSL) {
        return false;
    }
    if (!db->privileged_port || !ovnha_control_plane_ca(params, i)) {
        return false;
    }
    ovnha_links_find(context, context->invocation->node, &self);
    return self.link[0].addr[0]; /* otherwise there is no such gate */
}

json_t *ovnha_replica_listeners_methods(const struct ovnha_context *context,
                                        const struct ovnha_facts *facts, size_t i,
                                        const char *first)
{
    char further[OVNHA_LINKS_MAX][OVNHA_METHOD_SIZE];
    const size_t n = ovnha_links_further_listeners(context, facts, i, further);
    json_t *methods = json_pack("[s]", first);

    for (size_t k = 0; k < n; k++) {
        if (strcmp(further[k], first) != 0) {
            json_array_append_new(methods, json_string(further[k]));
        }
    }
    return methods;
}

/* A symbolic link holds the first method, so that one system call reads it. */
enum ovnha_result ovnha_replica_listeners_prepare(const struct ovnha_context *context,
                                                  size_t i, const char *first,
                                                  struct ovnha_err *err)
{
    char note[OVNHA_PATH_SIZE];
    struct ovnha_server_user user;
    enum ovnha_result result = ovnha_listener_db_user(context, i, &user, err);

    if (result == OVNHA_OK) {
        result = ovnha_gate_make_directory(context, i, &user, err);
    }
    ovnha_context_db_path(context, OVNHA_STATE_LISTENER, i, note);
    return result == OVNHA_OK ? ovnha_state_write(OVNHA_STATE_LISTENER, note, first, err)
                              : result;
}

void ovnha_replica_listeners_first(const struct ovnha_context *context, size_t i,
                                   char first[OVNHA_METHOD_SIZE])
{
    char note[OVNHA_PATH_SIZE];

    ovnha_context_db_path(context, OVNHA_STATE_LISTENER, i, note);
    const ssize_t n = readlink(note, first, OVNHA_METHOD_SIZE - 1);

    first[n > 0 ? n : 0] = '\0';
}

bool ovnha_replica_listeners_have_backend(const struct ovnha_context *context, size_t i)
{
    char remote[OVNHA_BACKEND_REMOTE_SIZE];

    ovnha_replica_listeners_remote(context, i, remote);
    return ovnha_socket_is_bound(remote + strlen("p"));
}

/* Only the last component is compared, because the server shortens a long path. */
static bool belongs_to_backend(int fd)
{
    struct sockaddr_un address = {0};
    socklen_t size = sizeof address - 1;

    (void)getsockname(fd, (struct sockaddr *)&address, &size);
    const char *name =
        address.sun_family == AF_UNIX ? strrchr(address.sun_path, '/') : NULL;

    return name && strcmp(name, OVNHA_GATE_REPLICA_SOCKET) == 0;
}

static void enlarge_buffers(pid_t server)
{
    struct ovnha_socket_walk walk = ovnha_socket_walk_begin(server);
    const int size = SEND_BUFFER_SIZE;

    for (int fd; (fd = ovnha_socket_walk_borrow(&walk, OVNHA_ANY_SOCKET)) >= 0;
         close(fd)) {
        if (belongs_to_backend(fd)) {
            (void)setsockopt(fd, SOL_SOCKET, SO_SNDBUFFORCE, &size, sizeof size);
        }
    }
    ovnha_socket_walk_end(&walk);
}

void ovnha_replica_listeners_enlarge_buffers(const struct ovnha_context *context)
{
    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        if (ovnha_replica_gate_is_wanted(context, i)) {
            enlarge_buffers(ovnha_start_settings_pid(context, i));
        }
    }
}
