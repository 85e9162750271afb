/* SPDX-License-Identifier: Apache-2.0 */
/* Selects the lines of corosync.conf that a report includes. */
#include "filter.h"

#include <string.h>

static const char sections[] =
    "totem interface logging logger_subsys quorum device net heuristics nodelist node "
    "system resources nozzle";

static const char keys[] =
    "version config_version cluster_name cluster_uuid transport ip_version link_mode "
    "netmtu crypto_cipher crypto_hash crypto_model secauth keyfile token "
    "token_coefficient token_retransmit token_retransmits_before_loss_const "
    "token_warning hold join send_join consensus merge downcheck fail_recv_const "
    "seqno_unchanged_const heartbeat_failures_allowed max_network_delay window_size "
    "max_messages miss_count_const block_unlisted_ips knet_* linknumber ringnumber "
    "bindnetaddr mcastaddr mcastport ttl "
    "name nodeid ring[0-7]_addr quorum_votes "
    "provider expected_votes two_node wait_for_all last_man_standing "
    "last_man_standing_window auto_tie_breaker auto_tie_breaker_node allow_downscale "
    "model votes timeout sync_timeout host port algorithm tie_breaker tls "
    "connect_timeout force_ip_version keep_active_partition_tie_breaker mode interval "
    "to_stderr to_logfile to_syslog logfile logfile_priority syslog_facility "
    "syslog_priority debug timestamp fileline function_name blackbox subsys "
    "sched_rr priority move_to_root_cgroup allow_knet_handle_fallback qb_ipc_type "
    "watchdog_device";

#define NAME  "%63[a-zA-Z0-9_]"
#define VALUE "%255[-a-zA-Z0-9_.:/%]"

/* Of a value, only the first word is included. */
static size_t measure_setting(const char *line)
{
    char key[64], value[256];
    int key_end = 0, value_end = 0;

    sscanf(line, " " NAME " :%n " VALUE "%n", key, &key_end, value, &value_end);
    if (!value_end) {
        return 0;
    }
    if (ovnha_filter_lists("exec_*", key)) {
        return ovnha_filter_lists("/*/ovnha-heuristic", value) ? value_end : key_end;
    }
    return ovnha_filter_lists(keys, key) ? value_end : 0;
}

static size_t measure_brace(const char *line)
{
    char name[64];
    int end = 0;

    sscanf(line, " }%n", &end);
    if (end) {
        return end;
    }
    sscanf(line, " " NAME " {%n", name, &end);
    return end && ovnha_filter_lists(sections, name) ? end : 0;
}

void ovnha_filter_corosync_line(FILE *out, const char *line)
{
    const size_t indent = strspn(line, " \t\r");

    if (!line[indent] || line[indent] == '#') {
        return;
    }
    const size_t brace = measure_brace(line);

    ovnha_filter_write(out, line, brace ? brace : measure_setting(line));
}
