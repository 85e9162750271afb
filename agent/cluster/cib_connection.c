/* SPDX-License-Identifier: Apache-2.0 */
/* Connects to the CIB manager, and makes queries. */
#include "cib_connection.h"

#include <assert.h>
#include <errno.h>

#include <crm/common/results.h>
#include <crm/common/xml.h>

void ovnha_cib_disconnect(struct ovnha_cib_connection *connection)
{
    if (connection->client) {
        connection->client->cmds->signoff(connection->client);
        cib_delete(connection->client);
    }
    connection->client = NULL;
    connection->is_doubtful = false;
}

enum ovnha_result ovnha_cib_connect(struct ovnha_cib_connection *connection,
                                    struct ovnha_err *err)
{
    if (connection->client && !connection->is_doubtful) {
        return OVNHA_OK;
    }
    ovnha_cib_disconnect(connection);
    cib_t *client = cib_new();
    const int rc = client ? client->cmds->signon(client, "ovnha", cib_command) : -ENOMEM;

    connection->client = client;
    connection->number++;
    if (rc != pcmk_ok) {
        ovnha_cib_disconnect(connection);
        return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "cannot reach the CIB: %s",
                          pcmk_strerror(rc));
    }
    client->call_timeout = connection->limit_ms / 1000; /* signon has overwritten it */
    return OVNHA_OK;
}

/* libcib also returns -ECOMM for a call that was not answered in time. */
static bool is_lost(const struct ovnha_cib_connection *connection, int rc)
{
    if (connection->client->state == cib_disconnected) {
        return true;
    }
    return rc == -ENOTCONN || rc == -ECOMM || rc == -ENOMSG;
}

static enum ovnha_result classify(const struct ovnha_cib_connection *connection, int rc)
{
    if (rc == -ENXIO || rc == -EEXIST) {
        return OVNHA_ERR_CONFLICT;
    }
    if (connection->is_doubtful) {
        return OVNHA_ERR_LOST;
    }
    return rc == -ETIME ? OVNHA_ERR_TIMEOUT : OVNHA_ERR_REFUSED;
}

enum ovnha_result ovnha_cib_result(struct ovnha_cib_connection *connection, int rc,
                                   const char *verb, const char *what,
                                   struct ovnha_err *err)
{
    if (rc == pcmk_ok) {
        return OVNHA_OK;
    }
    connection->is_doubtful = is_lost(connection, rc);
    return ovnha_fail(err, classify(connection, rc), "cannot %s %s in the CIB: %s", verb,
                      what, pcmk_strerror(rc));
}

/* A query without a host is answered locally. */
enum ovnha_result ovnha_cib_query(struct ovnha_cib_connection *connection,
                                  const char *what, const char *path, int options,
                                  xmlNode **found, struct ovnha_err *err)
{
    const enum ovnha_result result = ovnha_cib_connect(connection, err);

    *found = NULL;
    if (result != OVNHA_OK) {
        return result;
    }
    assert(connection->client);
    const int rc = connection->client->cmds->query(connection->client, path, found,
                                                   cib_sync_call | cib_xpath | options);

    if (rc != pcmk_ok) {
        ovnha_cib_free_result(*found);
        *found = NULL;
    }
    return rc == -ENXIO ? OVNHA_OK : ovnha_cib_result(connection, rc, "read", what, err);
}

/* Pacemaker 3 deprecates free_xml() with no successor, but xmlFreeDoc() alone would leak
 * the data that it attaches to each node. */
void ovnha_cib_free_result(xmlNode *result)
{
#if HAVE_DECL_FREE_XML
    free_xml(result);
#else
    xmlFreeDoc(result ? result->doc : NULL);
#endif
}
