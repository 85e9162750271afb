/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_CIB_CONNECTION_H
#define OVNHA_AGENT_CLUSTER_CIB_CONNECTION_H

#include <crm/cib.h>
#include <libxml/tree.h>

#include <ovnha/err.h>

/* A connection to this node's CIB manager.  It is made when it is first needed, and again
 * after it was lost.
 *
 * OVNHA_ERR_UNAVAILABLE means that a call had no effect, and OVNHA_ERR_LOST that its
 * outcome is unknown.  `what` names the subject of a call in error messages. */
struct ovnha_cib_connection {
    int limit_ms;     /* for each call; set it before the first one */
    cib_t *client;    /* NULL: not signed on */
    unsigned number;  /* counts the connections so far */
    bool is_doubtful; /* a call has failed, or was not answered in time */
};

[[nodiscard]] enum ovnha_result ovnha_cib_connect(struct ovnha_cib_connection *connection,
                                                  struct ovnha_err *err);
void ovnha_cib_disconnect(struct ovnha_cib_connection *connection);

/* Converts libcib's result of a call, which was to `verb` `what`. */
[[nodiscard]] enum ovnha_result ovnha_cib_result(struct ovnha_cib_connection *connection,
                                                 int rc, const char *verb,
                                                 const char *what, struct ovnha_err *err);

/* *found is the match of the XPath `path`, an <xpath-query> with several, or NULL.
 * `options` is 0 or cib_no_children. */
[[nodiscard]] enum ovnha_result ovnha_cib_query(struct ovnha_cib_connection *connection,
                                                const char *what, const char *path,
                                                int options, xmlNode **found,
                                                struct ovnha_err *err);
void ovnha_cib_free_result(xmlNode *result);

#endif
