/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_OVSDB_SYNC_DETAILS_H
#define OVNHA_OVSDB_SYNC_DETAILS_H

#include <stdbool.h>

#include <ovnha/sync_status.h>

/* The name of a feeder's socket ends with this and the feeder's own source, as in
 * "unix:/run/ovnha/ovndb/sb-feeder@tcp:192.0.2.1:6644".  The parsed status has that
 * source, so that the rules need not know whether a replica has a feeder. */
#define OVNHA_FEEDER_MARK "-feeder@"

/* What the installed struct ovnha_sync_status has no room for. */
struct ovnha_sync_details {
    bool is_fed;         /* the server's source is a feeder's socket */
    bool has_exclusions; /* reported only while it replicates */
};

/* As ovnha_sync_status_parse(). */
enum ovnha_result ovnha_sync_details_parse(const char *text,
                                           struct ovnha_sync_status *status,
                                           struct ovnha_sync_details *details,
                                           struct ovnha_err *err) OVNHA_MUST_USE;

#endif
