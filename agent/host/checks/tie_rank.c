/* SPDX-License-Identifier: Apache-2.0 */
/* Reads what this node could do for the clients if it lost contact with the others. */
#include "tie_rank.h"

#include <dirent.h>
#include <string.h>
#include <strings.h>

#include <jansson.h>

#include <ovnha/facts.h>
#include <ovnha/text.h>

#include "agent/state/files.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/socket_diag.h"
#include "libovnha/rules/connections.h"

static bool note_socket(const struct ovnha_socket *, void *found)
{
    *(bool *)found = true;
    return false;
}

static bool is_listening(const char *remote)
{
    static const unsigned char families[] = {AF_INET, AF_INET6};
    struct ovnha_connection listener;
    bool found = false;

    ovnha_connection_parse_target(remote, &listener);
    for (size_t i = 0; i < sizeof families && listener.port; i++) {
        struct ovnha_diag_question question;

        ovnha_diag_ask_for(&question, families[i], OVNHA_TCP_LISTEN, NLM_F_DUMP);
        question.request.id.idiag_sport = htons(listener.port);
        ovnha_diag_query(&question, note_socket, &found);
    }
    return found;
}

/* The remotes of the active node are its replication listeners. */
static bool has_listener(json_t *memory)
{
    const char *database;
    json_t *remote;

    json_object_foreach(json_object_get(memory, "remotes"), database, remote)
    {
        if (json_is_string(remote) && is_listening(json_string_value(remote))) {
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

static enum ovnha_tie_rank rank(json_t *memory, const json_t *standing)
{
    const bool is_active = has_role(memory, OVNHA_ROLE_ACTIVE);
    const bool has_instance = is_active || has_role(memory, OVNHA_ROLE_BACKUP);

    if (!has_instance) {
        return OVNHA_TIE_CANNOT_SERVE;
    }
    if (is_active && has_listener(memory)) {
        return OVNHA_TIE_SERVES;
    }
    /* Only such a node can be promoted without hearing from the others. */
    const bool is_current = standing && !json_object_get(standing, "behind");

    return is_current ? OVNHA_TIE_PROMOTABLE : OVNHA_TIE_CANNOT_SERVE;
}

static void add_witness(const json_t *witness, struct ovnha_tie_witness *sum)
{
    const json_int_t port = json_integer_value(json_object_get(witness, "port"));
    const json_int_t shared = json_integer_value(json_object_get(witness, "shared"));

    if (port) {
        sum->port = (uint16_t)port;
    }
    if (shared) {
        sum->shared = (uint64_t)shared;
    }
    sum->wins_ties |= json_is_true(json_object_get(witness, "wins-ties"));
    sum->has_no_successor |= json_is_true(json_object_get(witness, "no-successor"));
}

static void take_client_side(const json_t *witness, struct ovnha_client_side *side)
{
    const json_t *peer = json_object_get(witness, "peer");

    ovnha_text_copy(side->virtual_ip, sizeof side->virtual_ip,
                    ovnha_json_string_or_empty(witness, "virtual-ip"));
    for (size_t i = 0; i < OVNHA_LINKS_MAX; i++) {
        const char *address = json_string_value(json_array_get(peer, i));

        ovnha_text_copy(side->peer[i], sizeof side->peer[i], address ? address : "");
    }
}

static void add_resource(const char *root, const char *resource, const char *peer,
                         struct ovnha_tie_state *state)
{
    char directory[OVNHA_PATH_SIZE];
    json_auto_t *memory =
        load(ovnha_state_directory(root, resource, directory), OVNHA_STATE_MEMORY);
    json_auto_t *standing = load(directory, OVNHA_STATE_STANDING);
    const enum ovnha_tie_rank result = rank(memory, standing);

    state->has_rank[result] = true;
    state->has_idle_instance |= memory && result != OVNHA_TIE_SERVES;
    if (result == OVNHA_TIE_CANNOT_SERVE) {
        state->has_outdated_replica |= has_role(memory, OVNHA_ROLE_BACKUP);
        return;
    }
    const json_t *witness = json_object_get(standing, "witness");

    add_witness(witness, &state->witness);
    if (result == OVNHA_TIE_SERVES) {
        take_client_side(witness, &state->clients);
    }
    if (peer) {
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
