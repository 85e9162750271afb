/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_LIB_RESIDENT_STATE_H
#define OVNHA_TESTS_LIB_RESIDENT_STATE_H

/* The private state of the daemon's modules, for tests that set it up or inspect it. */
#include "agent/resident/core/private.h"
#include "agent/resident/decision/private.h"
#include "agent/resident/instance/private.h"
#include "agent/resident/membership/private.h"
#include "agent/resident/messages.h"
#include "agent/resident/pacemaker/private.h"
#include "agent/resident/peers/private.h"
#include "agent/resident/reachability/private.h"
#include "agent/resident/reporting/private.h"
#include "agent/resident/roles/private.h"
#include "agent/resident/storage/private.h"
#include "agent/resident/sync/private.h"
#include "agent/resident/synchronous/private.h"
#include "agent/resident/takeover/private.h"
#include "agent/resident/view/private.h"

#endif
