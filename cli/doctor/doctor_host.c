/* SPDX-License-Identifier: Apache-2.0 */
/* What only this node knows: looked at, never changed, and never waited for long. */

#include "agent/cluster/corosync.h"
#include "agent/cluster/corosync_addresses.h"
#include "cli/base/common.h"
#include "doctor.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/time.h>
#include <sys/timex.h>
#include <sys/wait.h>
#include <netdb.h>
#include <unistd.h>

#include <ovnha/spawn.h>
#include <ovnha/text.h>
#include <ovnha/unixctl.h>

#include "agent/base/params.h"
#include "agent/host/checks/option_check.h"
#include "agent/host/checks/tls_check.h"
#include "agent/host/checks/units.h"
#include "cli/base/container_exec.h"
#include "cli/view/bundle.h"
#include "cli/view/cluster_parts.h"
#include "cli/view/relay.h"
#include "cli/view/vip.h"
#include "libovnha/base/close.h"
#include "libovnha/base/env_file.h"
#include "libovnha/base/subprocess.h"
#include "cli/view/kept_list.h"
#include "witness_probe.h"

#define PROGRAM_MS 3000
#define CONNECT_S  1

static ovnha_msec within(int ms)
{
    return ovnha_deadline_after(ovnha_now(), ms);
}

/* What a program prints; "" when it fails. */
static enum ovnha_result ask(const char *const *argv, char *text, size_t size)
{
    const struct ovnha_spawn spawn = {.argv = argv};
    char *output = NULL;
    const enum ovnha_result result =
        ovnha_spawn_capture(&spawn, &output, 256 * 1024, within(PROGRAM_MS), NULL);

    text[0] = '\0';
    if (result == OVNHA_OK) {
        ovnha_text_copy(text, size, output);
        free(output);
    }
    return result;
}

/* The shell's words: OVN_CTL_OPTS="--ovn-northd-n-threads=4". */
static void look_at_old_settings(struct ovnha_doctor_host *host)
{
    static const char *const files[] = {"/etc/default/ovn-central", "/etc/sysconfig/ovn",
                                        "/etc/sysconfig/ovn-northd"};

    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
        if (ovnha_env_file_get(files[i], "OVN_CTL_OPTS", host->old_options,
                               sizeof host->old_options)) {
            ovnha_text_copy(host->old_file, sizeof host->old_file, files[i]);
            return;
        }
    }
}

static void look_at_files(const struct ovnha_params *params,
                          struct ovnha_doctor_host *host)
{
    struct ovnha_err err;

    if (ovnha_params_check_host(params, &err) != OVNHA_OCF_SUCCESS) {
        ovnha_text_copy(host->host_trouble, sizeof host->host_trouble, err.text);
    } else {
        const struct ovnha_tls_end end = ovnha_tls_first_end(params);

        if (ovnha_tls_check(params, &err) != OVNHA_OCF_SUCCESS) {
            ovnha_text_copy(host->host_trouble, sizeof host->host_trouble, err.text);
        } else {
            ovnha_tls_check_peers(params, &err);
            ovnha_text_copy(host->tls_trouble, sizeof host->tls_trouble, err.text);
        }
        ovnha_text_copy(host->certificate, sizeof host->certificate,
                        end.file ? end.file : "");
        host->certificate_from = end.from;
        host->certificate_until = end.until;
    }
}

static void look_at_units(const struct ovnha_params *params,
                          struct ovnha_doctor_host *host)
{
    struct ovnha_err err;

    if (ovnha_units_check(&params->settings, within(PROGRAM_MS), &err) !=
        OVNHA_OCF_SUCCESS) {
        ovnha_text_copy(host->unit_trouble, sizeof host->unit_trouble, err.text);
    }
}

/* A missing TLS file is reported once, by look_at_files(). */
static void look_at_user(const struct ovnha_params *params, const char *dbdir,
                         struct ovnha_doctor_host *host)
{
    struct ovnha_err err;

    if (!host->host_trouble[0] &&
        ovnha_option_check_account(params, dbdir, &err) != OVNHA_OCF_SUCCESS) {
        ovnha_text_copy(host->user_trouble, sizeof host->user_trouble, err.text);
    }
}

/* The files and the account that the servers need; in a bundle, the container's. */
struct inspection {
    pid_t container;
    const struct ovnha_params *params;
    const char *dbdir;
    struct ovnha_doctor_host *host;
};

static int inspect(int fd, void *aux)
{
    const struct inspection *inspection = aux;

    (void)fd;
    look_at_files(inspection->params, inspection->host);
    look_at_user(inspection->params, inspection->dbdir, inspection->host);
    return EXIT_SUCCESS;
}

static int inspect_container(int fd, void *aux)
{
    const struct inspection *inspection = aux;

    (void)fd;
    return ovnha_cli_container_call(inspection->container, inspect, aux);
}

#define TAKE_TEXT(to, from) snprintf(to, sizeof(to), "%.*s", (int)sizeof(to) - 1, from)

/* The child may have loaded the container's libraries, so its texts need not end. */
static void take_results(struct ovnha_doctor_host *host,
                         const struct ovnha_doctor_host *found)
{
    TAKE_TEXT(host->host_trouble, found->host_trouble);
    TAKE_TEXT(host->user_trouble, found->user_trouble);
    TAKE_TEXT(host->tls_trouble, found->tls_trouble);
    TAKE_TEXT(host->certificate, found->certificate);
    host->certificate_from = found->certificate_from;
    host->certificate_until = found->certificate_until;
}

/* Returns false if the container could not be entered. */
static bool inspect_in_child(struct inspection inspection)
{
    const struct ovnha_subprocess_options options = {.die_with_parent = true};
    struct ovnha_doctor_host *host = inspection.host;
    struct ovnha_subprocess child;
    int status = -1;

    inspection.host = mmap(NULL, sizeof *host, PROT_READ | PROT_WRITE,
                           MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (inspection.host == MAP_FAILED) {
        return false;
    }
    if (ovnha_subprocess_call(&options, inspect_container, &inspection, &child) ==
            OVNHA_SUBPROCESS_STARTED &&
        waitpid(child.pid, &status, 0) == child.pid && status == 0) {
        take_results(host, inspection.host);
    }
    munmap(inspection.host, sizeof *host);
    return status == 0;
}

static long long free_on(const char *path)
{
    struct statvfs disk;

    return statvfs(path, &disk) == 0 ? (long long)disk.f_bavail * (long long)disk.f_frsize
                                     : -1;
}

static long long bytes_kept(const char *resource)
{
    char directory[OVNHA_ASIDE_DIR_SIZE];
    struct ovnha_kept_list list = {0};
    struct ovnha_aside_store store;

    ovnha_cli_state_path(resource, OVNHA_STATE_PRESERVED, directory);
    (void)!ovnha_aside_store_load(directory, &store, NULL);
    (void)!ovnha_cli_list_kept(resource, &store, &list, NULL);
    const long long bytes = (long long)ovnha_kept_bytes(&list);

    free(list.file);
    return bytes;
}

/* The directory that the agent has noted, otherwise the parameter. */
static const char *find_dbdir(const struct ovnha_cli_cluster *cluster,
                              const struct ovnha_params *params, char noted[512])
{
    char path[600];

    ovnha_cli_state_path(cluster->db->id, OVNHA_STATE_DATABASES, path);
    const ssize_t n = readlink(path, noted, 511);

    noted[n > 0 ? n : 0] = '\0';
    if (*noted) {
        return noted;
    }
    return ovnha_cli_in_bundle(cluster) ? ovnha_cli_database_directory(cluster)
                                        : params->ovn_dbdir;
}

static void look_at_disk(const struct ovnha_params *params, const char *dbdir,
                         struct ovnha_doctor_host *host)
{
    char path[PATH_MAX + 64];

    host->free_bytes = free_on(dbdir);
    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        struct stat file;

        snprintf(path, sizeof path, "%s/%s.db", dbdir,
                 params->settings.db[i].database->basename);
        host->database_bytes += stat(path, &file) == 0 ? file.st_size : 0;
    }
}

/* "ovsdb-server (Open vSwitch) 3.1.0": its last word. */
static void read_version(const char *text, char version[OVNHA_OVERVIEW_WORD])
{
    char line[256];

    snprintf(line, sizeof line, "%.*s", (int)strcspn(text, "\n"), text);
    const char *word = strrchr(line, ' ');

    ovnha_text_copy(version, OVNHA_OVERVIEW_WORD, word ? word + 1 : "");
}

/* Without a helper (guard=no) only the server itself says which one runs. */
static void ask_server(const struct ovnha_cli_cluster *cluster,
                       const struct ovnha_params *params, struct ovnha_doctor_host *host)
{
    const struct ovnha_unixctl_command command = {.method = "version"};
    const struct ovnha_settings *settings = &params->settings;
    struct ovnha_unixctl *ctl;
    char rundir[PATH_MAX], path[PATH_MAX + 64], *reply = NULL;

    ovnha_cli_local_path(cluster, params->ovn_rundir, rundir);
    snprintf(path, sizeof path, "%s/%s.ctl", rundir,
             settings->n_dbs > 0 ? settings->db[0].database->basename : "");
    if (ovnha_unixctl_open(path, within(PROGRAM_MS), &ctl, NULL) == OVNHA_OK) {
        if (ovnha_unixctl_run(ctl, &command, 1, &reply, within(PROGRAM_MS), NULL) ==
            OVNHA_OK) {
            read_version(reply, host->running);
            free(reply);
        }
        ovnha_unixctl_close(ctl);
    }
}

static enum ovnha_tristate flag_of(const char *map, const char *key)
{
    return ovnha_cmap_number(map, key) > 0 ? OVNHA_YES : OVNHA_NO;
}

static void look_at_corosync(struct ovnha_doctor_host *host)
{
    static const char *const argv[] = {"corosync-cmapctl", NULL};
    static char map[256 * 1024] = "\n";

    host->corosync_is_silent = ask(argv, map + 1, sizeof map - 1) == OVNHA_ERR_TIMEOUT;
    host->token_ms = ovnha_cmap_number(map, "runtime.config.totem.token");
    host->ping_timeout_ms =
        ovnha_cmap_number(map, "runtime.config.totem.interface.0.knet_ping_timeout");
    if (!map[1]) {
        return;
    }
    host->two_node = flag_of(map, "runtime.votequorum.two_node");
    host->wait_for_all = flag_of(map, "runtime.votequorum.wait_for_all_status");
    if (host->wait_for_all == OVNHA_NO) {
        host->wait_for_all = flag_of(map, "quorum.wait_for_all");
    }
    if (ovnha_cmap_number(map, "quorum.wait_for_all") < 0 && host->two_node == OVNHA_YES) {
        host->wait_for_all = OVNHA_YES; /* two_node switches it on */
    }
    host->qdevice = strstr(map, "quorum.device.model") ? OVNHA_YES : OVNHA_NO;
    host->consensus_ms = ovnha_cmap_number(map, "runtime.config.totem.consensus");
    host->join_ms = ovnha_cmap_number(map, "runtime.config.totem.join");
    host->knows_quorum = true;
    host->quorum = ovnha_cmap_quorum_settings(map);
    host->device = ovnha_device_facts_read(map);
    host->n_nodes = ovnha_cmap_count_nodes(map);
    host->lacks_heuristic =
        host->device.heuristic[0] && access(host->device.heuristic, X_OK) != 0;
}

static void look_at_sbd(struct ovnha_doctor_host *host)
{
    static const char *const paths[] = {"/etc/default/sbd", "/etc/sysconfig/sbd"};

    for (size_t i = 0; i < sizeof paths / sizeof paths[0] && !host->sbd.file; i++) {
        FILE *file = fopen(paths[i], "re");

        if (file) {
            host->sbd = ovnha_sbd_facts_read(file, paths[i]);
            fclose(file);
        }
    }
}

static void look_at_clock(struct ovnha_doctor_host *host)
{
    struct timex clock = {.modes = 0};

    if (adjtimex(&clock) >= 0) {
        host->clock_synced = clock.status & STA_UNSYNC ? OVNHA_NO : OVNHA_YES;
    }
}

static bool can_connect(const char *address, const char *service, char why[160])
{
    const struct addrinfo hints = {.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV,
                                   .ai_socktype = SOCK_STREAM};
    const struct timeval limit = {.tv_sec = CONNECT_S};
    struct addrinfo *info;

    if (getaddrinfo(address, service, &hints, &info) != 0) {
        snprintf(why, 160, "not a numeric IP address");
        return false;
    }
    const int fd = socket(info->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const bool ok = fd >= 0 &&
                    setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit) == 0 &&
                    connect(fd, info->ai_addr, info->ai_addrlen) == 0;

    /* socket(7): what connect() says when the limit has passed */
    snprintf(why, 160, "%s",
             ok ? "" : strerror(errno == EINPROGRESS ? ETIMEDOUT : errno));
    ovnha_close(fd);
    freeaddrinfo(info);
    return ok;
}

/* `address` may stand in brackets. */
static void try_ports(const struct ovnha_settings *settings, const char *address,
                      bool replicas, struct ovnha_doctor_host *host)
{
    char plain[64], service[8];

    address += address[0] == '[';
    snprintf(plain, sizeof plain, "%.*s", (int)strcspn(address, "]"), address);
    for (size_t i = 0; i < settings->n_dbs && plain[0]; i++) {
        const struct ovnha_db_settings *db = &settings->db[i];
        struct ovnha_doctor_port *port = &host->port[host->n_ports++];

        snprintf(service, sizeof service, "%u",
                 replicas ? db->replication_port : db->port);
        snprintf(port->url, sizeof port->url,
                 strchr(plain, ':') ? "tcp:[%s]:%s" : "tcp:%s:%s", plain, service);
        port->replicas = replicas;
        port->reached = can_connect(plain, service, port->why);
    }
}

/* corosync's nodes, as Pacemaker calls them. */
static void read_nodes(const struct ovnha_cli_cluster *cluster, const char *self,
                       struct ovnha_cluster_nodes *nodes)
{
    struct ovnha_listed_nodes listed;
    json_t *names = json_object();

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        json_object_set_new(names, cluster->node[i].id,
                            json_string(cluster->node[i].name));
    }
    if (ovnha_corosync_nodes(&listed, NULL) != OVNHA_OK) {
        listed.n = 0;
    }
    ovnha_nodes_name(&listed, names, self, nodes);
    json_decref(names);
}

/* Those of the active, if there is one.  Replicas find it where node_addresses says, else
 * where corosync does. */
static void look_at_ports(const struct ovnha_cli_cluster *cluster, const char *self,
                          const struct ovnha_params *params,
                          struct ovnha_doctor_host *host)
{
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(cluster);
    const struct ovnha_node_list *given = &params->node_addresses;
    struct ovnha_cluster_nodes nodes;
    char address[OVNHA_ADDR_SIZE] = "";

    if (!active) {
        return;
    }
    read_nodes(cluster, self, &nodes);
    const struct ovnha_cluster_node *node = ovnha_nodes_find(&nodes, active->name);

    if (node) {
        struct ovnha_cluster_node found = *node;

        (void)!ovnha_corosync_addresses(&found, NULL);
        ovnha_text_copy(address, sizeof address, found.link[0].addr);
    }
    for (size_t i = 0; i < given->n; i++) {
        if (strcmp(given->node[i].name, active->name) == 0) {
            ovnha_text_copy(address, sizeof address, given->node[i].addr);
        }
    }
    try_ports(&params->settings, address, true, host);
    try_ports(&params->settings, ovnha_cli_vip_address(cluster), false, host);
}

static void look_at_installation(const struct ovnha_overview *all,
                                 const struct ovnha_params *params, const char *dbdir,
                                 struct ovnha_doctor_host *host)
{
    const pid_t container = ovnha_cli_local_container(&all->cluster);
    struct inspection inspection = {container, params, dbdir, host};

    if (all->in_bundle) {
        host->lacks_container = !container || !inspect_in_child(inspection);
    } else if (all->may_ask) {
        (void)inspect(-1, &inspection);
    }
}

static void look_at_versions(const struct ovnha_doctor_facts *facts,
                             const struct ovnha_params *params,
                             struct ovnha_doctor_host *host)
{
    static const char *const server[] = {"ovsdb-server", "--version", NULL};
    const pid_t container = ovnha_cli_local_container(facts->cluster);
    struct ovnha_cli_command command;
    char text[1024];

    if (host->lacks_container) {
        return;
    }
    (void)ask(ovnha_cli_container_command(container, server, &command), text,
              sizeof text);
    read_version(text, host->installed);
    if (!facts->self->db[0].version[0]) {
        ask_server(facts->cluster, params, host);
    }
}

/* A node that only votes needs no OVN. */
static bool is_excluded(const struct ovnha_overview *all)
{
    const struct ovnha_config_node *node =
        ovnha_config_node(&all->cluster.documents->config, all->self);

    if (!node || ovnha_cli_runs_on(all->cluster.db, node->name)) {
        return false;
    }
    return !ovnha_cli_is_placeable(&all->cluster, node);
}

struct ovnha_doctor_facts ovnha_doctor_look(const struct ovnha_overview *all)
{
    static const struct ovnha_overview_node unknown;
    const struct ovnha_overview_node *self = ovnha_overview_node(all, all->self);
    struct ovnha_doctor_facts facts = {
        all, &all->cluster, self ? self : &unknown,
        {.looked = true, .free_bytes = -1, .aside_free_bytes = -1}};
    struct ovnha_doctor_host *host = &facts.host;
    struct ovnha_params params;
    char noted[512], local_dbdir[PATH_MAX];

    look_at_corosync(host);
    look_at_sbd(host);
    host->is_excluded = is_excluded(all);
    if (host->is_excluded) {
        return facts;
    }
    ovnha_cli_params(&all->cluster, &params);
    const char *dbdir = find_dbdir(&all->cluster, &params, noted);

    look_at_installation(all, &params, dbdir, host);
    look_at_units(&params, host);
    ovnha_cli_local_path(&all->cluster, dbdir, local_dbdir);
    look_at_disk(&params, local_dbdir, host);
    return facts;
}

void ovnha_doctor_look_further(struct ovnha_doctor_facts *facts)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;
    struct ovnha_doctor_host *host = &facts->host;
    struct ovnha_params params;
    char noted[512];

    ovnha_cli_params(cluster, &params);
    ovnha_doctor_look_at_security(facts->all, find_dbdir(cluster, &params, noted),
                                  &host->security);
    ovnha_doctor_look_at_address_agent(host);
    look_at_old_settings(host);
    look_at_versions(facts, &params, host);
    look_at_clock(host);
    host->aside_free_bytes = free_on(ovnha_cli_durable_dir());
    host->aside_bytes = bytes_kept(cluster->db->id);
    host->witness_is_open = ovnha_witness_is_open(&host->device);
    if (!host->is_excluded) {
        look_at_ports(cluster, facts->self->name, &params, host);
        host->has_tried_ports = true;
    }
}
