/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the CIBs of absent nodes obsolete when an administrator chooses a history. */
#include "admin_epoch.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "agent/cib/xml.h"

#define ADMIN_EPOCH "admin_epoch"

static bool brings_choice(const struct ovnha_repl_state *old,
                          const struct ovnha_repl_state *fresh)
{
    return fresh->history.origin == OVNHA_ORIGIN_ACCEPT_LOSS &&
           strcmp(fresh->history.id, old->history.id) != 0;
}

static enum ovnha_result write_epoch(struct ovnha_cib_connection *connection, long epoch,
                                     struct ovnha_err *err)
{
    xmlDoc *doc = xmlNewDoc(BAD_CAST "1.0");
    xmlNode *root = xmlNewNode(NULL, BAD_CAST "cib");
    cib_t *client = connection->client;
    char text[sizeof "-9223372036854775808"];

    snprintf(text, sizeof text, "%ld", epoch);
    xmlDocSetRootElement(doc, root);
    xmlSetProp(root, BAD_CAST ADMIN_EPOCH, BAD_CAST text);
    const int rc = client->cmds->modify(client, NULL, root, cib_sync_call);

    xmlFreeDoc(doc);
    return ovnha_cib_result(connection, rc, "raise", ADMIN_EPOCH, err);
}

enum ovnha_result ovnha_admin_epoch_follow_choice(struct ovnha_cib_connection *connection,
                                                  const struct ovnha_repl_state *old,
                                                  const struct ovnha_repl_state *fresh,
                                                  struct ovnha_err *err)
{
    static const int decimal = 10;
    xmlNode *root = NULL;

    if (!brings_choice(old, fresh)) {
        return OVNHA_OK;
    }
    const enum ovnha_result result =
        ovnha_cib_query(connection, ADMIN_EPOCH, "/cib", cib_no_children, &root, err);

    if (result != OVNHA_OK) {
        return result;
    }
    const long epoch = strtol(ovnha_xml_get(root, ADMIN_EPOCH), NULL, decimal);

    ovnha_cib_free_result(root);

    /* Pacemaker reads it as an int. */
    return epoch < INT_MAX ? write_epoch(connection, epoch + 1, err) : OVNHA_OK;
}
