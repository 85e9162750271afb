/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_DOCTOR_QUORUM_FACTS_H
#define OVNHA_CLI_DOCTOR_QUORUM_FACTS_H

#include <stdio.h>

#include "libovnha/protocol/quorum_site.h"

/* The settings of Corosync's quorum device and of sbd, with their defaults.  Pure. */

#define OVNHA_HEURISTIC_NAME "ovnha-heuristic"

/* All members are zero without a device. */
struct ovnha_device_facts {
    char algorithm[16];
    long long timeout_ms, sync_timeout_ms;

    char witness[256]; /* its host name or address */
    long long port;
    bool requires_tls;

    char heuristics_mode[8]; /* "on", "sync" or "off" */
    long long heuristics_interval_ms;
    char heuristic[256]; /* the path of ovnha's, or "" if it is not configured */
};

/* All members are zero if the file of sbd is unknown. */
struct ovnha_sbd_facts {
    const char *file;
    long long timeout_s;
    char watchdog[64]; /* the device, or "" if sbd uses none */
    bool has_disk;
    bool ignores_pacemaker; /* and so the quorum */
};

/* `map` is the output of corosync-cmapctl after a line break.  -1 if `key` is absent. */
long long ovnha_cmap_number(const char *map, const char *key);

int ovnha_cmap_count_nodes(const char *map);
struct ovnha_quorum_settings ovnha_cmap_quorum_settings(const char *map);
struct ovnha_device_facts ovnha_device_facts_read(const char *map);

/* `path` names `file`, and must remain valid. */
struct ovnha_sbd_facts ovnha_sbd_facts_read(FILE *file, const char *path);

#endif
