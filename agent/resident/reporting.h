/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_REPORTING_H
#define OVNHA_AGENT_RESIDENT_REPORTING_H

#include "agent/resident/reporting/role_history.h"
#include "agent/resident/reporting/verify.h"
#include "agent/resident/base.h"

/* Information for administrators and clients: status, history, verification, and
 * notification of a failover. */

void ovnha_reporting_destroy(struct resident_reporting *reporting);

/* `ovnha status`. */

/* Saves when and why this node was promoted. */
void ovnha_resident_note_change(struct resident *r);
void ovnha_resident_load_change(struct resident *r);
/* Queues a request for the decision, and with `of_all` for all nodes' reports. */
void ovnha_reporting_ask(struct resident *r, struct ovnha_request *request, bool of_all);
bool ovnha_reporting_is_asked(const struct resident *r);
/* Call on every turn. */
void ovnha_reporting_time_waits(struct resident *r);
/* Call one of these at the end of each turn. */
void ovnha_reporting_answer(struct resident *r);
void ovnha_reporting_refuse(struct resident *r);
/* Returns false if the message is about neither status, history nor `ovnha verify`. */
bool ovnha_resident_hear_inquiry(struct resident *r, uint32_t nodeid, json_t *message);
void ovnha_resident_forget_inquiry(struct resident *r);

/* The active node shares its client list, and its successor makes those clients
 * reconnect. */

void ovnha_resident_join_clients(struct resident *r);
void ovnha_resident_leave_clients(struct resident *r);
void ovnha_resident_keep_clients(struct resident *r);
/* The same for the clients of relays, on every node. */
void ovnha_relay_clients_run(struct resident *r);
/* Whether the virtual IP is here but the servers do not listen on it yet. */
bool ovnha_resident_awaits_clients(const struct resident *r);
/* The clients that the former active node had on `port`, until they have been woken. */
unsigned ovnha_resident_expected_clients(const struct resident *r, uint16_t port);
/* Whether attempts to connect to the client port of database `i` are being dropped. */
bool ovnha_resident_withholds_clients(const struct resident *r, size_t i);

/* Programs that wait for a role change (ovnha/watch.h). */

/* Replies as soon as the answer differs from `known`. */
void ovnha_resident_say_where(struct resident *r, struct ovnha_request *request,
                              const char *known);
void ovnha_resident_tell_where(struct resident *r);
void ovnha_resident_end_where(struct resident *r);

/* Call on every turn.  Finds out in a task whether ovn-northd applies the changes. */
void ovnha_reporting_watch_northd(struct resident *r);

#endif
