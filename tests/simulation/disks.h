/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_SIMULATION_DISKS_H
#define OVNHA_TESTS_SIMULATION_DISKS_H

#include "agent/host/database/file_sync.h"
#include "hosts.h"

/* What has reached the disks of a host, and how they fail.
 *
 * In durable mode, power_off() drops all that was not flushed, from the databases and
 * from the state directory.  In the other modes it drops nothing, and lose_power() drops
 * the last second of the databases. */

/* Linux writes a dirty page after this time, even if nobody flushes it. */
#define WRITEBACK_MS 30000

/*
 * flushes.c: the database files.
 */

/* A process that passes on each version of a database only after a flush that began
 * later.  Returns the newest such version, or 0. */
unsigned follow_flushes(struct host *host, size_t i, struct flush_wait *wait,
                        unsigned version);
void run_flushes(struct host *host);
/* A flush that takes no time. */
void flush_database(struct host *host, size_t i);
/* Everything, as at a clean shutdown. */
void flush_host(struct host *host);
void drop_unflushed(struct host *host);
bool is_on_disk(const struct host *host, size_t i, int write);
/* Corrects what the daemon's flushing child reports. */
void report_flushes(const struct host *host, size_t i, struct ovnha_file_synced *synced);
/* Makes the host's flushes fast or slow, at random. */
void disturb_flushes(struct host *host);
void free_flushes(void);

/*
 * state_files.c: the files in the state directory.
 */

void flush_state_files(struct host *host);
void drop_unflushed_state_files(struct host *host);
void free_state_files(void);

/*
 * directories.c: faults of the state directory and of the runtime directory.
 */

/* A write to a stalled runtime directory has no time limit, so it blocks the daemon and
 * the agent.  The event that made the write still ends; later ones wait. */
bool is_blocked(const struct host *host);
/* Begins or ends a fault of one of the directories, at random. */
void disturb_directory(struct host *host);
void restore_directories(struct host *host);
bool has_directory_fault(const struct host *host);
bool can_store_state(const struct host *host);

/* Pacemaker's timeouts are not simulated, so a blocked operation must end before them. */
#define RUNTIME_STALL_MAX_S 25

/*
 * feeders.c: in durable mode, each replica of a synchronous database has a feeder.
 */

struct ovnha_control_link;
struct ovnha_unixctl_command;

bool has_feeder(const struct host *host, size_t i);
void run_feeder(struct host *host, size_t i);
void execute_feeder_step(const struct ovnha_step *step);
/* The daemon's connection to a feeder of `here`. */
bool is_feeder_link(const struct ovnha_control_link *link);
enum ovnha_result open_feeder_link(struct ovnha_control_link *link, size_t i);
void close_feeder_link(struct ovnha_control_link *link);
void send_to_feeder(const struct ovnha_control_link *link,
                    const struct ovnha_unixctl_command *command);

#endif
