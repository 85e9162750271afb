/* SPDX-License-Identifier: Apache-2.0 */
/* Holds, examines and frees the lock of ovn-northd (RFC 7047, section 4.1.8). */
#include "northd_lock.h"

#include <string.h>
#include <sys/socket.h>

#include <ovnha/ovsdb.h>

#include "libovnha/ovsdb/jsonrpc_reply.h"

#define LOCK          "ovn_northd"
#define LOCKED_SCHEMA "OVN_Southbound"

/* For an operation on a local socket that does not depend on the server. */
#define AT_ONCE_MS 1

enum { AWARE_ID, STEAL_ID, SCHEMA_ID, MONITOR_ID, UNLOCK_ID, ECHO_ID, CANCEL_ID };

/* Chassis and administrators write these tables, so an ovn-northd with the lock expects
 * changes in them.  It ignores many changes to the others, including Port_Binding. */
static const char *const foreign_tables[] = {
    "Chassis",    "Chassis_Private", "Connection", "Controller_Event", "Encap", "FDB",
    "IGMP_Group", "MAC_Binding",     "SSL"};

size_t ovnha_northd_lock_database(const struct ovnha_context *context)
{
    const struct ovnha_settings *settings = &context->params.settings;
    size_t i = 0;

    while (i + 1 < settings->n_dbs &&
           strcmp(settings->db[i].database->schema, LOCKED_SCHEMA) != 0) {
        i++;
    }
    return i;
}

static const char *server(const struct ovnha_context *context)
{
    return ovnha_context_socket(context, ovnha_northd_lock_database(context));
}

static ovnha_msec at_once(void)
{
    return ovnha_deadline_after(ovnha_now(), AT_ONCE_MS);
}

/* Takes over `params`. */
static bool request(struct jsonrpc_socket *sock, int id, const char *method,
                    json_t *params)
{
    return jsonrpc_send_value(
               sock,
               json_pack("{s:i,s:s,s:o}", "id", id, "method", method, "params", params),
               at_once(), NULL) == OVNHA_OK;
}

/* Without set_db_change_aware, the server ends the session when it adds or removes a
 * database, such as ovnha_gate. */
void ovnha_northd_lock_steal(const struct ovnha_context *context,
                             struct ovnha_northd_lock *lock)
{
    if (jsonrpc_connect(server(context), at_once(), &lock->sock, NULL) != OVNHA_OK) {
        return;
    }
    lock->state = OVNHA_LOCK_REQUESTED;
    if (!request(&lock->sock, AWARE_ID, "set_db_change_aware", json_pack("[b]", true)) ||
        !request(&lock->sock, STEAL_ID, "steal", json_pack("[s]", LOCK))) {
        ovnha_northd_lock_close(lock);
    }
}

/*
 * Lending.
 */

void ovnha_northd_lock_lend(struct ovnha_northd_lock *lock)
{
    if (request(&lock->sock, SCHEMA_ID, "get_schema", json_pack("[s]", LOCKED_SCHEMA))) {
        lock->state = OVNHA_LOCK_LENDING;
    }
}

/* Every change of a row changes its version.  SB_Global also has ovnha's markers. */
static json_t *watched_tables(json_t *schema)
{
    json_t *tables = json_object(), *unused;
    const char *name;

    json_object_foreach(json_object_get(schema, "tables"), name, unused)
    {
        json_t *columns = strcmp(name, "SB_Global") == 0
                              ? json_pack("[s,s,s]", "ipsec", "nb_cfg", "options")
                              : json_pack("[s]", "_version");

        json_object_set_new(
            tables, name,
            json_pack("{s:o,s:{s:b}}", "columns", columns, "select", "initial", false));
    }
    for (size_t i = 0; i < sizeof foreign_tables / sizeof foreign_tables[0]; i++) {
        json_object_del(tables, foreign_tables[i]);
    }
    return tables;
}

/* The server sends pending updates before any reply. */
bool ovnha_northd_lock_give(struct ovnha_northd_lock *lock, ovnha_msec deadline)
{
    json_t *message = NULL;
    const bool is_unchanged =
        lock->state == OVNHA_LOCK_LENT &&
        request(&lock->sock, ECHO_ID, "echo", json_array()) &&
        jsonrpc_receive(&lock->sock, &message, deadline, NULL) == OVNHA_OK &&
        jsonrpc_is_reply(message) &&
        request(&lock->sock, CANCEL_ID, "monitor_cancel", json_pack("[i]", MONITOR_ID));

    json_decref(message);
    if (is_unchanged) {
        lock->state = OVNHA_LOCK_GIVEN;
    }
    return is_unchanged;
}

/*
 * Messages from the server.
 */

/* Returns the next state. */
static enum ovnha_northd_lock_state take_reply(struct ovnha_northd_lock *lock,
                                               const json_t *reply)
{
    json_t *result = json_object_get(reply, "result");
    bool goes_on = json_is_object(result);

    switch (json_integer_value(json_object_get(reply, "id"))) {
    case STEAL_ID:
        return json_is_true(json_object_get(result, "locked")) ? OVNHA_LOCK_HELD
                                                               : OVNHA_LOCK_REFUSED;
    case SCHEMA_ID:
        goes_on = goes_on && request(&lock->sock, MONITOR_ID, "monitor",
                                     json_pack("[s,i,o]", LOCKED_SCHEMA, MONITOR_ID,
                                               watched_tables(result)));
        break;
    case MONITOR_ID:
        goes_on =
            goes_on && request(&lock->sock, UNLOCK_ID, "unlock", json_pack("[s]", LOCK));
        break;
    case UNLOCK_ID:
        return goes_on ? OVNHA_LOCK_LENT : OVNHA_LOCK_LOST;
    default:
        return lock->state;
    }
    return goes_on ? lock->state : OVNHA_LOCK_LOST;
}

/* The server probes no local session, so any other message is "stolen" or an update.  An
 * update can be large, and is not read if that can be avoided. */
void ovnha_northd_lock_read(struct ovnha_northd_lock *lock)
{
    if (lock->state == OVNHA_LOCK_LENT) {
        lock->state = OVNHA_LOCK_LOST;
    }
    while (lock->state != OVNHA_LOCK_LOST) {
        json_t *message = NULL;
        const enum ovnha_result result =
            jsonrpc_receive(&lock->sock, &message, at_once(), NULL);

        if (result == OVNHA_ERR_TIMEOUT) {
            return;
        }
        lock->state = result == OVNHA_OK && jsonrpc_is_reply(message)
                          ? take_reply(lock, message)
                          : OVNHA_LOCK_LOST;
        json_decref(message);
    }
}

/* The shutdown also ends the session for a child that has inherited the descriptor. */
void ovnha_northd_lock_close(struct ovnha_northd_lock *lock)
{
    if (lock->state != OVNHA_LOCK_CLOSED) {
        (void)shutdown(lock->sock.fd, SHUT_RDWR);
        jsonrpc_close(&lock->sock);
        lock->state = OVNHA_LOCK_CLOSED;
    }
}

enum ovnha_result ovnha_northd_lock_is_free(const struct ovnha_context *context,
                                            bool *is_free, ovnha_msec deadline,
                                            struct ovnha_err *err)
{
    struct ovnha_ovsdb *db = NULL;
    enum ovnha_result result = ovnha_ovsdb_open(server(context), deadline, &db, err);

    if (result == OVNHA_OK) {
        result = ovnha_ovsdb_lock_is_free(db, LOCK, is_free, deadline, err);
    }
    ovnha_ovsdb_close(db);
    return result;
}

/* A session that loses a stolen lock does not get it back, unlike one that has waited. */
enum ovnha_result ovnha_northd_lock_evict(const struct ovnha_context *context,
                                          ovnha_msec deadline, struct ovnha_err *err)
{
    struct jsonrpc_socket sock;
    json_t *reply = NULL;
    enum ovnha_result result = jsonrpc_connect(server(context), deadline, &sock, err);

    if (result == OVNHA_OK) {
        result = jsonrpc_call(&sock, STEAL_ID, "steal", json_pack("[s]", LOCK), NULL,
                              &reply, deadline, err);
        json_decref(reply);
        jsonrpc_close(&sock);
    }
    return result;
}
