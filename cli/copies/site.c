/* SPDX-License-Identifier: Apache-2.0 */
/* What this node's helper says of its servers. */
#include "site.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/candidacy.h>
#include <ovnha/text.h>

#include "cli/base/container.h"
#include "cli/base/progress.h"
#include "libovnha/ovsdb/private_socket.h"
#include "libovnha/base/json_member.h"

static void find_sockets(pid_t container, struct ovnha_cli_server *server)
{
    ovnha_cli_container_method(container, server->default_socket,
                               server->local_default_socket);
    ovnha_direct_socket(server->local_default_socket, server->local_socket,
                        sizeof server->local_socket);
    if (strcmp(server->local_socket, server->local_default_socket) == 0) {
        memcpy(server->socket, server->default_socket, sizeof server->socket);
    } else {
        ovnha_private_socket(server->default_socket, server->socket,
                             sizeof server->socket);
    }
}

static bool read_servers(json_t *list, struct ovnha_cli_site *site)
{
    json_t *one;
    size_t i;

    json_array_foreach(list, i, one)
    {
        const char *name, *socket;

        if (i == OVNHA_DB_MAX ||
            json_unpack(one, "{s:s,s:s}", "name", &name, "socket", &socket) != 0) {
            return false;
        }
        struct ovnha_cli_server *server = &site->server[site->n_servers++];

        server->database = ovnha_database_find(name);
        if (!server->database ||
            !ovnha_text_copy(server->default_socket, sizeof server->default_socket,
                             socket)) {
            return false;
        }
        find_sockets(site->container, server);
    }
    return site->n_servers > 0;
}

/* Backups are beside the record, whose directory is there and is root's. */
static bool read_site(json_t *status, struct ovnha_cli_site *site)
{
    const char *file = ovnha_json_string(status, "record-file");

    return file && *ovnha_state_sibling(file, OVNHA_STATE_BACKUPS, site->backups) &&
           read_servers(json_object_get(status, "databases"), site);
}

bool ovnha_cli_look(const struct ovnha_cli *cli, struct ovnha_cli_site *site)
{
    struct ovnha_err err;
    char *reply = NULL;

    if (!ovnha_cli_choose_resource(cli, site->view.resource)) {
        return false;
    }
    ovnha_activity_step("Waiting for the ovnha daemon");
    const enum ovnha_result result =
        ovnha_cli_await_servers(site->view.resource, &reply, &err);

    ovnha_activity_hide();
    if (result != OVNHA_OK) {
        fprintf(stderr, "ovnha: %s\n", err.text);
        return false;
    }
    site->container = ovnha_cli_container_of(site->view.resource);
    json_auto_t *status = json_loads(reply, 0, NULL);
    const bool ok = ovnha_overview_take_report(&site->view, reply, &err) == OVNHA_OK &&
                    read_site(status, site);

    if (!ok) {
        fprintf(stderr, "ovnha: cannot parse the ovnha daemon's reply: check that the "
                        "daemon and this command have the same version\n");
    }
    free(reply);
    return ok;
}

const struct ovnha_cli_server *ovnha_cli_site_server(const struct ovnha_cli_site *site,
                                                     const char *schema)
{
    for (size_t i = 0; i < site->n_servers; i++) {
        if (strcmp(site->server[i].database->schema, schema) == 0) {
            return &site->server[i];
        }
    }
    return NULL;
}

/* The agent links to the database directory, as the container sees it. */
static void find_file(const struct ovnha_cli_site *site, const char *basename,
                      char file[OVNHA_ASIDE_DIR_SIZE])
{
    char link[OVNHA_PATH_SIZE], directory[OVNHA_PATH_SIZE] = "";
    char path[OVNHA_PATH_SIZE + NAME_MAX], local[PATH_MAX] = "";

    ovnha_state_sibling(site->backups, OVNHA_STATE_DATABASES, link);
    if (readlink(link, directory, sizeof directory - 1) > 0) {
        snprintf(path, sizeof path, "%s/%s.db", directory, basename);
        ovnha_cli_container_path(site->container, path, local);
    }
    ovnha_text_copy(file, OVNHA_ASIDE_DIR_SIZE, local);
}

/* The control socket is beside the default socket. */
void ovnha_cli_site_place(const struct ovnha_cli_site *site,
                          const struct ovnha_cli_server *server,
                          struct ovnha_aside_place *place)
{
    const char *method = server->local_default_socket;
    const char *socket = method + strcspn(method, "/"), *suffix = strrchr(socket, '.');
    char control[OVNHA_CLI_PATH_SIZE + 8];

    ovnha_text_copy(place->db, sizeof place->db, server->database->name);
    ovnha_text_copy(place->socket, sizeof place->socket, method);
    snprintf(control, sizeof control, "%.*s.ctl", suffix ? (int)(suffix - socket) : 0,
             socket);
    ovnha_text_copy(place->control, sizeof place->control, control);
    find_file(site, server->database->basename, place->file);
}

enum ovnha_result ovnha_cli_check_still_in_sync(const struct ovnha_cli_site *site,
                                                struct ovnha_err *err)
{
    struct ovnha_overview *now = calloc(1, sizeof *now);
    char *reply = NULL;

    if (!now) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    enum ovnha_result result = ovnha_cli_await_servers(site->view.resource, &reply, err);

    if (result == OVNHA_OK) {
        result = ovnha_overview_take_report(now, reply, err);
    }
    if (result == OVNHA_OK && !now->serving &&
        strcmp(now->candidacy, ovnha_candidacy_to_str(OVNHA_MAY)) != 0) {
        result = ovnha_fail(err, OVNHA_ERR_CONFLICT,
                            "%s went out of sync while its databases were read (%s); try "
                            "again on a node that is in sync",
                            site->view.self, now->reason);
    }
    free(reply);
    free(now);
    return result;
}
