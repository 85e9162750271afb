/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_PENDING_H
#define OVNHA_CLI_VIEW_PENDING_H

#include "agent/cib/xml.h"

/* The operation that changes an instance in the output of crm_mon, such as "Promoting";
 * or "".  The text belongs to the document. */
const char *ovnha_cli_pending_operation(const xmlNode *instance);

#endif
