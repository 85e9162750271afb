/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_ADAPTER_LINK_H
#define OVNHA_FEEDER_ADAPTER_LINK_H

#include "options.h"

/* With --relay: the connections and the deadline of the one adapter. */

/* `changed` is called after the relay's condition has changed.  `options` must remain
 * valid. */
void feeder_adapter_link_open(const struct feeder_options *options,
                              void (*changed)(void));

/* "loading", "cut-off", "busy" or "ready"; NULL without --client-resume. */
const char *feeder_adapter_link_condition(void);

/* Takes the connection of a relay, in place of any other. */
void feeder_adapter_link_accept(int fd);
void feeder_adapter_link_close(void);

/* The member "canceled" of the status. */
uint64_t feeder_adapter_link_canceled(void);

#endif
