/* SPDX-License-Identifier: Apache-2.0 */
/* Ranks this node for a tie between the two halves of a cluster.
 *
 * The question comes when the other node has just become unreachable, so Corosync cannot
 * tell whether that node serves.  The replication connection can: an active node that
 * stops serving closes it, whereas a failed link leaves it open. */
#include "tie_rank.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include <jansson.h>

#include <ovnha/facts.h>

#include "agent/state/files.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/socket_diag.h"
#include "libovnha/rules/connections.h"

/* When a connection has timed out, its socket still awaits the silent peer, and so does
 * the next attempt. */
#define AWAITS_SOURCE                                                                    \
    (1U << OVNHA_TCP_ESTABLISHED | 1U << OVNHA_TCP_FIN_WAIT1 | 1U << OVNHA_TCP_SYN_SENT)

static bool note_socket(const struct ovnha_socket *socket, void *aux)
{
    enum ovnha_tristate *found = aux;

    (void)socket;
    *found = OVNHA_YES;
    return false;
}

/* A port of 0 matches every socket. */
static enum ovnha_tristate has_socket(unsigned states, uint16_t local_port,
                                      uint16_t remote_port)
{
    static const unsigned char families[] = {AF_INET, AF_INET6};
    enum ovnha_tristate found = OVNHA_NO;
    int fd;

    if (ovnha_diag_open(&fd, NULL) != OVNHA_OK) {
        return OVNHA_UNKNOWN;
    }
    for (size_t i = 0; i < sizeof families && found == OVNHA_NO; i++) {
        struct ovnha_diag_question question;

        ovnha_diag_ask_for(&question, families[i], 0, NLM_F_DUMP);
        question.request.idiag_states = states;
        question.request.id.idiag_sport = htons(local_port);
        question.request.id.idiag_dport = htons(remote_port);
        if (ovnha_diag_put(fd, &question, note_socket, &found) != 0) {
            found = OVNHA_UNKNOWN;
        }
    }
    close(fd);
    return found;
}

static bool is_listening(const char *remote)
{
    struct ovnha_connection listener;

    ovnha_connection_parse_target(remote, &listener);
    if (!listener.port) {
        return false;
    }
    return has_socket(1U << OVNHA_TCP_LISTEN, listener.port, 0) == OVNHA_YES;
}

/* A replica without a source has a Unix socket in its place. */
static bool may_be_connected(const char *remote)
{
    const bool is_tcp =
        strncmp(remote, "tcp:", 4) == 0 || strncmp(remote, "ssl:", 4) == 0;

    if (!is_tcp) {
        return false;
    }
    const uint16_t port = (uint16_t)strtoul(strrchr(remote, ':') + 1, NULL, 10);

    return has_socket(AWAITS_SOURCE, 0, port) != OVNHA_NO;
}

/* The active node has its replication listeners there, and a replica its sources. */
static bool has_remote(json_t *memory, bool (*matches)(const char *remote))
{
    const char *database;
    json_t *remote;

    json_object_foreach(json_object_get(memory, "remotes"), database, remote)
    {
        if (json_is_string(remote) && matches(json_string_value(remote))) {
            return true;
        }
    }
    return false;
}

static bool has_role(const json_t *memory, enum ovnha_role role)
{
    return strcmp(ovnha_json_string_or_empty(memory, "role"), ovnha_role_to_str(role)) ==
           0;
}

/* Returns NULL unless the file has the format of this version. */
static json_t *load(const char *directory, enum ovnha_state_file file)
{
    char path[OVNHA_PATH_SIZE];
    json_t *json = json_load_file(ovnha_state_path(directory, file, NULL, path), 0, NULL);

    if (json_integer_value(json_object_get(json, "format")) != OVNHA_STATE_FORMAT(file)) {
        json_decref(json);
        return NULL;
    }
    return json;
}

/* Only such a node can be promoted without hearing from the others. */
static bool is_current(const char *directory)
{
    json_auto_t *standing = load(directory, OVNHA_STATE_STANDING);

    return standing && !json_object_get(standing, "behind");
}

static enum ovnha_tie_rank rank(const char *directory, json_t *memory)
{
    const bool is_active = has_role(memory, OVNHA_ROLE_ACTIVE);
    const bool has_instance = is_active || has_role(memory, OVNHA_ROLE_BACKUP);

    if (!has_instance) {
        return OVNHA_TIE_CANNOT_SERVE;
    }
    if (is_active && has_remote(memory, is_listening)) {
        return OVNHA_TIE_SERVES;
    }
    if (!is_current(directory)) {
        return OVNHA_TIE_CANNOT_SERVE;
    }
    return has_remote(memory, may_be_connected) ? OVNHA_TIE_REPLICATES
                                                : OVNHA_TIE_PROMOTABLE;
}

static void add_resource(const char *root, const char *resource, const char *peer,
                         struct ovnha_tie_state *state)
{
    char directory[OVNHA_PATH_SIZE];
    json_auto_t *memory =
        load(ovnha_state_directory(root, resource, directory), OVNHA_STATE_MEMORY);
    const enum ovnha_tie_rank result = rank(directory, memory);

    state->has_rank[result] = true;
    state->has_idle_instance |= memory && result != OVNHA_TIE_SERVES;
    if (peer && result != OVNHA_TIE_CANNOT_SERVE) {
        state->follows_peer |=
            strcasecmp(ovnha_json_string_or_empty(memory, "promoted"), peer) == 0;
    }
}

struct ovnha_tie_state ovnha_tie_state(const char *root, const char *resource,
                                       const char *peer)
{
    struct ovnha_tie_state state = {0};

    if (resource) {
        add_resource(root, resource, peer, &state);
        return state;
    }
    DIR *resources = opendir(root);

    if (!resources) {
        return state;
    }
    for (const struct dirent *entry; (entry = readdir(resources));) {
        if (entry->d_name[0] != '.') {
            add_resource(root, entry->d_name, peer, &state);
        }
    }
    closedir(resources);
    return state;
}
