/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_RESIDENT_H
#define OVNHA_AGENT_RESIDENT_RESIDENT_H

#include <jansson.h>
#include <qb/qbloop.h>

#include <ovnha/condition.h>

#include "agent/base/context.h"
#include "agent/loop/control_server.h"
#include "agent/cluster/provider.h"

/* The daemon, which runs on each node between the resource's start and stop.
 *
 * Each module has a header in this directory, and keeps its code and the definition of
 * its state in a subdirectory of the same name.  Only core/allocate.c and tests also
 * include its private.h.  Other modules read that state through const accessors, and
 * change it only by calling the module.  A pointer that an accessor returns is valid as
 * long as the daemon, and shows later changes.
 *
 * doc/development/architecture.md describes the modules. */
struct resident {
    const struct ovnha_context *const context;
    qb_loop_t *const loop;
    const struct ovnha_provider *const cluster;

    struct resident_base *const base;
    struct resident_core *const core;
    struct resident_membership *const membership;
    struct resident_viewer *const viewer;
    struct resident_peers *const peers;
    struct resident_instance *const instance;
    struct resident_storage *const storage;
    struct resident_sync *const sync;
    struct resident_synchronous *const synchronous;
    struct resident_roles *const roles;
    struct resident_pacemaker *const pacemaker;
    struct resident_reachability *const reachability;
    struct resident_takeover *const takeover;
    struct resident_decision *const decision;
    struct resident_reporting *const reporting;
};

#endif
