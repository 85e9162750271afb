/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_RESYNC_RULES_H
#define OVNHA_RULES_RESYNC_RULES_H

#include <stdint.h>

#include <ovnha/facts.h>

/* Whether a replica resumes through a feeder or reloads, and how its feeder is
 * supervised.  doc/development/protocol.md has the reasons. */

/* A smaller file is reloaded about as fast as a feeder starts and compares. */
#define OVNHA_RESUME_MIN_BYTES 2000000

/* Whether resuming through a feeder is permitted and can work. */
bool ovnha_resync_may_feed(const struct ovnha_resync_facts *facts);

/* Whether the next connection goes through a feeder.  A database that cannot resume
 * reloads through it. */
bool ovnha_resync_uses_feeder(const struct ovnha_resync_facts *facts);

/* Whether a replica is connected after its schema was compared with the source's.
 * Otherwise it is held, and nothing is kept for a resync that cannot happen. */
bool ovnha_resync_is_possible(const struct ovnha_resync_facts *facts,
                              bool schema_conflicts);

/* Whether replica `i` was told to replicate, but has no source now: its feeder has died,
 * it excludes tables without one, or the daemon has disconnected it. */
bool ovnha_resync_has_lost_source(const struct ovnha_facts *facts, size_t i);

/* As in feeder/README.md. */
enum ovnha_feeder_state {
    OVNHA_FEEDER_NONE,
    OVNHA_FEEDER_IDLE,
    OVNHA_FEEDER_CONNECTING,
    OVNHA_FEEDER_COMPARING,
    OVNHA_FEEDER_READY,
    OVNHA_FEEDER_APPLYING,
    OVNHA_FEEDER_REPLICATING,
};

/* The sessions that may fail in a row while the active node serves. */
#define OVNHA_FEEDER_RETRIES_MAX 10

struct ovnha_feeder_facts {
    struct ovnha_resync_facts resync;
    enum ovnha_feeder_state state;
    bool has_failed;  /* it says so, or is hung */
    unsigned retries; /* since it last replicated */
    bool active_serves;
    bool lacks_flusher;    /* the database is durable, but its connection is not */
    bool lacks_connection; /* without a feeder: the server's own connection has ended */
};

enum ovnha_feeder_duty {
    OVNHA_FEEDER_LEAVE,
    OVNHA_FEEDER_APPLY,      /* keep the previous file, and let the feeder go on */
    OVNHA_FEEDER_RETRY,      /* make the server connect to it without its backoff */
    OVNHA_FEEDER_DISCONNECT, /* a plan then connects the server in the right way */
    OVNHA_FEEDER_GIVE_UP,    /* the same, and the database becomes suspect */
};

enum ovnha_feeder_duty ovnha_feeder_duty(const struct ovnha_feeder_facts *facts);

#endif
