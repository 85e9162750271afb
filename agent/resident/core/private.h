/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_CORE_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_CORE_PRIVATE_H

#include "agent/resident/base.h"
#include "agent/resident/core.h"

struct resident_core {
    struct ovnha_context context;
    struct ovnha_provider cluster;
    int lock; /* helper_lock.h; -1: not held */
    struct ovnha_control_server *server;
    enum resident_phase phase; /* as last logged */
    struct resident_exit exit;
};

/* Allocates the state of all modules and starts nothing.  Returns NULL if out of memory.
 * The caller keeps ownership of `loop`. */
struct resident *ovnha_resident_allocate(qb_loop_t *loop);
void ovnha_resident_deallocate(struct resident *r);

/* Ends the children that have a database file open.  It can be repeated. */
void ovnha_core_release_databases(struct resident *r);

/* `patience_ms` is 0 if the caller has no time limit. */
void ovnha_resident_begin_exit(struct resident *r, struct ovnha_request *request,
                               long patience_ms);
/* Stops the loop when the time has come. */
void ovnha_resident_check_exit(struct resident *r);
void ovnha_resident_turn(struct resident *r);
/* `aux` is the struct resident. */
void ovnha_resident_command(struct ovnha_request *request, const char *method,
                            const char *argument, void *aux);

#endif
