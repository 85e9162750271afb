/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_STEP_FACTS_H
#define OVNHA_RULES_STEP_FACTS_H

#include <ovnha/facts.h>

#include "../ovsdb/default_sets.h"
#include "resync_rules.h"

/* The facts about one database that only a running step can know, because earlier steps
 * change them or because they exist only after ovn-ctl has run.  The first four are
 * gathered when the step begins.  Each of the others is zero until the substep named
 * beside it has run, and never changes afterwards. */

/* Begins each refusal.  'ovnha status' recognizes it in Pacemaker's exit reasons. */
#define OVNHA_PACKAGE_MISMATCH "OVN package mismatch"

enum ovnha_conversion {
    OVNHA_CONVERSION_NONE,
    OVNHA_CONVERSION_EMPTIED,    /* it failed, and ovn-ctl created an empty database */
    OVNHA_CONVERSION_UNREADABLE, /* a schema cannot be read */
    OVNHA_CONVERSION_UPGRADE,    /* to a higher schema version */
    OVNHA_CONVERSION_OTHER,
};

#define OVNHA_SCHEMA_VERSION_TEXT_SIZE 64

struct ovnha_conversion_facts {
    enum ovnha_conversion kind;
    char from[OVNHA_SCHEMA_VERSION_TEXT_SIZE], to[OVNHA_SCHEMA_VERSION_TEXT_SIZE];
    /* What is unreadable, or what measure-loss has found; otherwise "". */
    struct ovnha_err problem;
};

enum ovnha_file_state {
    OVNHA_STORED_INTACT,
    OVNHA_STORED_REPLACED,   /* intact, but it does not continue the noted file */
    OVNHA_STORED_TORN,       /* it may lack its last writes */
    OVNHA_STORED_DAMAGED,    /* at or after its second record */
    OVNHA_STORED_NO_SCHEMA,  /* damaged from its first byte */
    OVNHA_STORED_UNREADABLE, /* the storage reports an error */
};

/* What follows the last complete record of a torn file. */
enum ovnha_file_tail {
    OVNHA_STORED_TAIL_NONE,
    OVNHA_STORED_TAIL_EMPTY,
    OVNHA_STORED_TAIL_DATA
};

/* A record that crashes every server that loads it. */
enum ovnha_fatal {
    OVNHA_FATAL_NONE,
    OVNHA_FATAL_UNSERVED, /* the last one; its server is not known to have survived it */
    OVNHA_FATAL_SERVED,   /* any other: a client may have been told of it */
};

struct ovnha_step_facts {
    bool synchronous;
    bool has_gate; /* for clients; the parameters may have changed since it started */
    bool has_replica_gate;
    const char *path;
    struct ovnha_resync_facts resync; /* probe-server updates `probe_failed` */

    bool feeder_failed;               /* start-feeder */
    bool role_changed;                /* write-rows */
    enum ovnha_tristate clients_open; /* check-clients */

    struct ovnha_conversion_facts leftover;  /* check-leftover: an interrupted start's */
    struct ovnha_conversion_facts predicted; /* check-installed-schema */
    struct ovnha_conversion_facts converted; /* check-conversion */

    enum ovnha_file_state file; /* verify-file */
    enum ovnha_file_tail tail;
    enum ovnha_misreading misreading;
    bool has_history;       /* a generation exists, so the daemon enforces a ban */
    bool skipped_record;    /* check-log: the server could not apply a record */
    enum ovnha_fatal fatal; /* find-fatal-record, which also sets `has_history` */
    int64_t fatal_offset;
    struct ovnha_err damage; /* the description of any of these findings */

    bool is_only_copy; /* check-only-copy: no other node is in sync */
    bool lacks_data;   /* verify-open-file: the file lacks what the server has */

    bool has_failed; /* a substep has failed, and the step has continued */
};

#endif
