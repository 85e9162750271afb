/* SPDX-License-Identifier: Apache-2.0 */
/* The surroundings of one daemon, under the control of a test. */
#include "lone_daemon.h"

#include <errno.h>
#include <ftw.h>
#include <stdio.h>
#include <unistd.h>

#include <glib.h>

#include "agent/state/record_file.h"
#include "agent/state/writer.h"
#include "tests/unit/fake_cluster.h"

struct resident *r;
struct ovnha_repl_state site;
struct lone_host host;
struct lone_cib cib;
struct ovnha_provider_class provider;
json_t *sent;
unsigned claims_when_sent;

static char directory[64];

/*
 * The clock and the loop.
 */

MOCK(ovnha_msec, ovnha_now, void)
{
    return host.now;
}

MOCK(void, ovnha_loop_timer_set, struct ovnha_loop_timer *timer, int ms)
{
    (void)timer;
    (void)ms;
}

int32_t qb_loop_poll_add(qb_loop_t *l, enum qb_loop_priority p, int32_t fd,
                         int32_t events, void *data, qb_loop_poll_dispatch_fn dispatch_fn)
{
    (void)l;
    (void)p;
    (void)fd;
    (void)events;
    (void)data;
    (void)dispatch_fn;
    return 0;
}

/*
 * Files.
 */

int ovnha_bounded_io(ovnha_io_function *function, const void *aux, int limit_ms)
{
    (void)limit_ms;
    if (host.disk == DISK_STALLS) {
        return ETIMEDOUT;
    }
    return host.disk == DISK_FAILS ? EIO : function(aux);
}

int ovnha_io_job_run(struct ovnha_io_job *job, ovnha_io_function *function,
                     const void *aux, int wait_ms, int limit_ms)
{
    (void)wait_ms;
    job->pid = host.disk == DISK_STALLS;
    return job->pid ? EINPROGRESS : ovnha_bounded_io(function, aux, limit_ms);
}

void ovnha_bounded_io_reap(void)
{
}

MOCK(enum ovnha_result, ovnha_state_write_json, enum ovnha_state_file file,
     const char *path, const json_t *json, size_t flags, struct ovnha_err *err)
{
    if (host.has_full_runtime_directory && !ovnha_state_kinds[file].is_persistent) {
        return ovnha_state_result(ENOSPC, path, err);
    }
    return real_ovnha_state_write_json(file, path, json, flags, err);
}

MOCK(struct ovnha_file_synced, ovnha_storage_synced_now, const struct resident *resident,
     size_t i)
{
    (void)resident;
    (void)i;
    return (struct ovnha_file_synced){.written = host.written_ms};
}

const char *path_of(enum ovnha_state_file file)
{
    static char path[OVNHA_PATH_SIZE];

    return ovnha_context_path(r->context, file, path);
}

static unsigned claim_if_stored(enum ovnha_state_file file, unsigned claim)
{
    return access(path_of(file), F_OK) == 0 ? claim : 0;
}

unsigned stored_claims(void)
{
    return claim_if_stored(OVNHA_STATE_KEPT_POWER, OVNHA_CLAIM_POWER) |
           claim_if_stored(OVNHA_STATE_UNBROKEN, OVNHA_CLAIM_FILES) |
           claim_if_stored(OVNHA_STATE_STANDING, OVNHA_CLAIM_LISTING);
}

static int remove_entry(const char *path, const struct stat *status, int type,
                        struct FTW *place)
{
    (void)status;
    (void)type;
    (void)place;
    return remove(path);
}

static int remove_tree(const char *path)
{
    return nftw(path, remove_entry, 4, FTW_DEPTH | FTW_PHYS);
}

/*
 * Corosync.
 */

static struct ovnha_group group = {.self = 2, .fd = -1};
static ovnha_quorum_callback *quorum_changed;

static enum ovnha_result track_quorum(const struct ovnha_provider *p,
                                      ovnha_quorum_callback *callback, void *aux,
                                      bool *quorate, int *fd, struct ovnha_err *err)
{
    (void)p;
    (void)aux;
    (void)err;
    quorum_changed = callback;
    *quorate = !host.starts_without_quorum;
    *fd = -1;
    return OVNHA_OK;
}

static enum ovnha_result track_ring(const struct ovnha_provider *p, int *fd,
                                    struct ovnha_err *err)
{
    (void)p;
    (void)err;
    *fd = -1;
    return OVNHA_OK;
}

static enum ovnha_result send_state(struct ovnha_group *to, json_t *message,
                                    struct ovnha_err *err)
{
    (void)to;
    (void)err;
    json_decref(sent);
    sent = message;
    claims_when_sent = stored_claims();
    return OVNHA_OK;
}

uint32_t id_of(const char *node)
{
    return (uint32_t)(node[0] - 'a' + 1);
}

void report_members(const char *nodes, bool is_quorate, uint64_t ring)
{
    uint32_t ids[OVNHA_NODES_MAX] = {0};
    size_t n = 0;

    for (; nodes[n]; n++) {
        ids[n] = id_of(&nodes[n]);
    }
    host.now++;
    quorum_changed(is_quorate, ring, ids, n, r);
}

static void add_members(json_t *object, const char *members)
{
    char *text = g_strdelimit(g_strdup(members), "'", '"');

    assert_int_equal(json_object_update_new(object, json_loads(text, 0, NULL)), 0);
    g_free(text);
}

void hear_state(const char *node, const struct ovnha_repl_state *record,
                const char *members)
{
    char *text = ovnha_repl_format(record);
    json_t *message =
        json_pack("{s:i,s:s,s:s,s:s+,s:s}", "protocol", RESIDENT_PROTOCOL, "version",
                  PACKAGE_VERSION, "node", node, "member", "id-", node, "record", text);

    add_members(message, "{'serving':false,'stopped':false,'unbroken':false,"
                         "'looked':true,'populated':false,'content':'','attachment':'',"
                         "'confirmed':'','barrier':'','barrier-seen':'','tails':null,"
                         "'completed':'','votes':true}");
    add_members(message, members);
    host.now++;
    ovnha_resident_hear(r, id_of(node), message);
    json_decref(message);
    free(text);
}

void hear_heartbeat(const char *node, const char *members)
{
    json_t *message = json_pack("{s:{s:I,s:b,s:[],s:{}}}", "beat", "at",
                                (json_int_t)host.now, "serves", false, "streams", "late");

    add_members(json_object_get(message, "beat"), members);
    assert_true(ovnha_resident_hear_beat(r, id_of(node), message));
    json_decref(message);
}

void lose_daemon(const char *node, bool has_exited)
{
    host.now++;
    ovnha_resident_lose(r, id_of(node), has_exited);
}

/*
 * The CIB.
 */

static bool has_result;

static enum ovnha_result take_snapshot(const struct ovnha_provider *p,
                                       struct ovnha_err *err)
{
    (void)p;
    return cib.fails ? ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "no CIB") : OVNHA_OK;
}

static enum ovnha_result get_node(const struct ovnha_provider *p, const char *node,
                                  struct ovnha_node_status *status, struct ovnha_err *err)
{
    (void)p;
    (void)err;
    *status = strcmp(node, "a") == 0 ? cib.a : cib.c;
    return OVNHA_OK;
}

enum ovnha_result ovnha_view_reader_send(struct resident *resident,
                                         qb_loop_poll_dispatch_fn readable,
                                         struct ovnha_err *err)
{
    (void)readable;
    (void)err;
    fake_record = cib.record;
    has_result = false;
    ovnha_view_execute(resident->cluster, resident->viewer->request);
    return OVNHA_OK;
}

enum ovnha_tristate ovnha_view_reader_receive(struct resident *resident, int ms)
{
    (void)resident;
    (void)ms;
    return has_result ? OVNHA_YES : OVNHA_UNKNOWN;
}

bool ovnha_view_reader_is_stopped(const struct resident *resident)
{
    (void)resident;
    return false;
}

void ovnha_view_stop(struct resident *resident)
{
    (void)resident;
}

void begin_read(void)
{
    host.now++;
    r->viewer->sent_at = 0;
    r->viewer->retry_ms = 0;
    ovnha_view_refresh(r);
}

void end_read(void)
{
    host.now++;
    has_result = true;
    ovnha_view_keep(r);
}

void read_cib(void)
{
    begin_read();
    end_read();
}

/*
 * The daemon.
 */

static void connect_cluster(void)
{
    static const struct ovnha_cluster_nodes nodes = {
        .n = 3,
        .node = {{.id = 1, .name = "a"}, {.id = 2, .name = "b"}, {.id = 3, .name = "c"}}};

    provider =
        (struct ovnha_provider_class){FAKE_CLUSTER_CIB, .quorum_track = track_quorum,
                                      .ring_track = track_ring, .group_send = send_state};
    provider.take_snapshot = take_snapshot;
    provider.get_node = get_node;
    r->core->cluster = (struct ovnha_provider){.ops = &provider, .context = r->context};
    r->peers->group = &group;
    r->membership->configured = nodes;
    assert_int_equal(ovnha_messages_watch_cluster(r, NULL), OVNHA_OK);
}

static void configure(struct ovnha_context *context)
{
    struct ovnha_paths *paths = &context->paths;

    context->invocation = &host.invocation;
    context->params.max_lag_ms = MAX_LAG_MS;
    context->params.settings.n_dbs = 1;
    context->params.settings.db[0].database = &ovnha_databases[0];
    snprintf(paths->state_dir, sizeof paths->state_dir, "%s/run", directory);
    snprintf(paths->durable_dir, sizeof paths->durable_dir, "%s/lib", directory);
    snprintf(paths->file[0], sizeof paths->file[0], "%s/nb.db", directory);
    ovnha_context_path(context, OVNHA_STATE_RECORD, paths->record);
    ovnha_context_path(context, OVNHA_STATE_FILE_NOTES, paths->files);
}

static void allocate_daemon(void)
{
    r = ovnha_resident_allocate(NULL);
    assert_non_null(r);
    struct ovnha_facts *facts = &r->instance->facts;

    configure(&r->core->context);
    ovnha_text_copy(facts->self, sizeof facts->self, "b");
    ovnha_text_copy(r->membership->id, sizeof r->membership->id, "id-b");
    facts->settings = r->context->params.settings;
    facts->server[0].presence = OVNHA_PRESENCE_RUNNING;
    facts->server[0].pid = SERVER_PID;
    facts->server[0].answered = true;
    facts->server[0].sync.state = OVNHA_SYNC_BACKUP;
    connect_cluster();
}

/* In the order of core/resident.c. */
void restart_daemon(void)
{
    ovnha_resident_deallocate(r);
    host.now++;
    allocate_daemon();
    ovnha_sync_load_standing(r);
    ovnha_resident_load_record(r);
    ovnha_peers_recall_evidence(r);
    ovnha_peers_load_lags(r);
}

void reboot_host(void)
{
    assert_int_equal(remove_tree(r->context->paths.state_dir), 0);
    restart_daemon();
}

void restart_with(const struct ovnha_repl_state *record)
{
    assert_int_equal(ovnha_record_file_write(r->context->paths.record, record, NULL),
                     OVNHA_OK);
    restart_daemon();
}

void become_current(void)
{
    hear_state("a", &site, "{'serving':true}");
    ovnha_instance_attachment_began(r, "tb", "a");
    ovnha_instance_attachment_confirmed(r);
    ovnha_sync_update_standing(r);
    assert_int_equal(ovnha_sync_standing(r), OVNHA_STANDING_CURRENT);
}

void make_server_active(void)
{
    r->instance->facts.server[0].sync.state = OVNHA_SYNC_ACTIVE;
    r->instance->facts.memory.role = OVNHA_ROLE_ACTIVE;
    assert_true(ovnha_resident_is_serving(r));
}

int set_up_daemon(void **state)
{
    (void)state;
    snprintf(directory, sizeof directory, "/tmp/ovnha-daemon-XXXXXX");
    assert_non_null(mkdtemp(directory));
    memset(&site, 0, sizeof site);
    ovnha_voters_put(&site.voters, "a", "id-a");
    ovnha_voters_put(&site.voters, "b", "id-b");
    ovnha_voters_put(&site.voters, "c", "id-c");
    ovnha_repl_attempt(&site, "a", "g1");
    ovnha_repl_open(&site);
    ovnha_repl_join(&site, "b", "tb");
    ovnha_repl_join(&site, "c", "tc");
    host = (struct lone_host){.now = 1000000};
    cib = (struct lone_cib){.record = site};
    allocate_daemon();
    restart_with(&site);
    report_members("abc", true, 1);
    return 0;
}

int tear_down_daemon(void **state)
{
    (void)state;
    ovnha_resident_deallocate(r);
    json_decref(sent);
    sent = NULL;
    return remove_tree(directory);
}
