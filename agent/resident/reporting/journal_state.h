/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_REPORTING_JOURNAL_STATE_H
#define OVNHA_AGENT_RESIDENT_REPORTING_JOURNAL_STATE_H

#include "agent/state/journal.h"
#include "journal.h"
#include "private.h"

/* Written in journal.c. */
struct journal_writer {
    struct ovnha_role_changes changes; /* that are unwritten */
    ovnha_msec unwritten_since;        /* 0 if the last child had everything */
    ovnha_msec write_at;
    int retry_ms; /* 0: the last write succeeded */
    struct ovnha_task task;
};

/* Written in journal_sharing.c. */
struct journal_sharing {
    json_t *news; /* this node's events since its last heartbeat */
    ovnha_msec differs_since, differed_at; /* from the digest of another node */
    ovnha_msec page_at;
    size_t n_repeated; /* of the newest events */
};

/* What journal_watch.c saw last. */
struct journal_peer {
    enum ovnha_tristate is_member;
    enum ovnha_evidence evidence;
    bool is_removed, is_in_sync, is_listed;
    bool lacks_daemon;   /* as recorded */
    bool awaits_fencing; /* none was recorded since it left */
    bool knew_fencing;   /* the next member had been read by then */
    uint32_t fencing;
};

struct journal_watch {
    struct journal_peer peer[OVNHA_NODES_MAX];
    bool lacks_quorum, lacks_carrier, lacks_witness, lacks_corosync;
    bool is_hung[OVNHA_DB_MAX];
    uint64_t witness_session;
    ovnha_msec witness_due;
    uint64_t generation;
    char attempt[OVNHA_UUID_SIZE];
    enum ovnha_candidacy candidacy;
    size_t n_awaited;
};

struct resident_journal {
    struct ovnha_journal events;
    struct journal_writer writer;
    struct journal_sharing sharing;
    struct journal_watch watch;
};

/* Adds the event of any node, and schedules a write if it is new. */
void ovnha_journal_take(struct resident_journal *journal, json_t *event);

#endif
