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

enum { AWARE_ID, STEAL_ID };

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
 * database, such as OVNHA_Listeners. */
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

static void notified(void *aux, const char *method, const json_t *params)
{
    struct ovnha_northd_lock *lock = aux;

    (void)params;
    if (strcmp(method, "stolen") == 0) {
        lock->state = OVNHA_LOCK_LOST;
    }
}

void ovnha_northd_lock_read(struct ovnha_northd_lock *lock)
{
    const struct jsonrpc_handler handler = {notified, lock};
    enum ovnha_result result;
    json_t *message;

    while ((result = jsonrpc_receive(&lock->sock, &message, at_once(), NULL)) ==
           OVNHA_OK) {
        if (!jsonrpc_is_reply(message)) {
            (void)!jsonrpc_dispatch(&lock->sock, message, &handler, at_once(), NULL);
        } else if (json_integer_value(json_object_get(message, "id")) == STEAL_ID) {
            lock->state = json_is_true(json_object_get(json_object_get(message, "result"),
                                                       "locked"))
                              ? OVNHA_LOCK_HELD
                              : OVNHA_LOCK_REFUSED;
        }
        json_decref(message);
    }
    if (result != OVNHA_ERR_TIMEOUT) {
        lock->state = OVNHA_LOCK_LOST;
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
