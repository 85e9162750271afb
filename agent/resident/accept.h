/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_ACCEPT_H
#define OVNHA_AGENT_RESIDENT_ACCEPT_H

/* The one objection to "ovnha/accept-loss" that ends by itself.  The daemon has changed
 * nothing when it gives it, so the command asks again.  The daemon of 1.4.0 uses the same
 * text. */
#define OVNHA_ACCEPT_BUSY "an operation is under way on this node: try again"

#endif
