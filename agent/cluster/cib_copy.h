/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_CIB_COPY_H
#define OVNHA_AGENT_CLUSTER_CIB_COPY_H

#include "agent/cib/config.h"
#include "cib_connection.h"

/* A copy of the parts of the CIB that the daemon needs: the configuration, the node
 * attributes, and the matches of ovnha_node_status_xpath().  An update fetches only the
 * root element unless that shows a change, so an idle node's cost does not grow with the
 * CIB.  All zero is an empty copy. */
struct ovnha_cib_copy {
    struct ovnha_config config; /* evaluated at the time of the last update */
    bool has_dates;             /* a rule depends on the time */
    /* Private. */
    xmlDoc *doc;
    unsigned connection; /* the number of the one that it came from */
};

/* After a failure, the copy is empty. */
[[nodiscard]] enum ovnha_result
ovnha_cib_copy_update(struct ovnha_cib_copy *copy,
                      struct ovnha_cib_connection *connection, const char *resource,
                      const char *what, struct ovnha_err *err);
void ovnha_cib_copy_clear(struct ovnha_cib_copy *copy);

#endif
