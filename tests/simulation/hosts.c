/* SPDX-License-Identifier: Apache-2.0 */
/* The clock, the event loop, power and network. */
#include "hosts.h"

#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>
#include <qb/qblog.h>
#include <uuid/uuid.h>

#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/base/log.h"
#include "agent/base/log_qb.h"
#include "agent/loop/loop_timer.h"
#include "disks.h"
#include "images.h"
#include "witness.h"

#define NEVER INT64_MAX

/* The wall clock of all hosts when the simulated clock is 0. */
#define EPOCH_S 1800000000

/* For a command to be answered. */
#define ANSWER_MS 20000

struct host hosts[HOSTS_MAX];
size_t n_hosts;
struct host *here;

static ovnha_msec now;
static unsigned random_state;
static void (*watch_all)(void);
static char directory[32];     /* "" between scenarios */
static bool is_loop_destroyed; /* of the helper that is being freed */

/*
 * The clock.
 */

struct ovnha_loop_timer {
    struct host *host;
    unsigned life; /* of its helper; a single one is dropped after that */
    bool is_single;
    const struct host *awaited; /* it does not run while that host is blocked */
    ovnha_msec at;
    void (*run)(void *aux);
    void *aux;
    struct ovnha_loop_timer *next;
};

static struct ovnha_loop_timer *timers;

MOCK(ovnha_msec, ovnha_now, void)
{
    return now;
}

MOCK(int, clock_gettime, clockid_t clock, struct timespec *time)
{
    if (clock != CLOCK_REALTIME) {
        return real_clock_gettime(clock, time);
    }
    time->tv_sec = EPOCH_S + now / 1000;
    time->tv_nsec = now % 1000 * 1000000;
    return 0;
}

/* Timers for the same moment run in the order of their creation. */
static struct ovnha_loop_timer *add_timer(void (*run)(void *aux), void *aux)
{
    struct ovnha_loop_timer **last = &timers, *timer = calloc(1, sizeof *timer);

    while (*last) {
        last = &(*last)->next;
    }
    *last = timer;
    *timer = (struct ovnha_loop_timer){.host = here,
                                       .life = here ? here->life : 0,
                                       .awaited = here,
                                       .at = NEVER,
                                       .run = run,
                                       .aux = aux};
    return timer;
}

enum ovnha_result ovnha_loop_timer_open(qb_loop_t *loop, void (*expired)(void *aux),
                                        void *aux, struct ovnha_loop_timer **timer,
                                        struct ovnha_err *err)
{
    (void)loop;
    (void)err;
    *timer = add_timer(expired, aux);
    return OVNHA_OK;
}

void ovnha_loop_timer_set(struct ovnha_loop_timer *timer, int ms)
{
    timer->at = now + ms;
}

void ovnha_loop_timer_close(struct ovnha_loop_timer *timer)
{
    struct ovnha_loop_timer **link = &timers;

    while (timer && *link != timer) {
        link = &(*link)->next;
    }
    if (timer) {
        *link = timer->next;
        free(timer);
    }
}

static struct ovnha_loop_timer *add_single(struct host *host, int ms,
                                           void (*run)(void *aux), void *aux)
{
    struct host *const before = here;

    here = host;
    struct ovnha_loop_timer *timer = add_timer(run, aux);

    timer->is_single = true;
    timer->at = now + ms;
    here = before;
    return timer;
}

void later(struct host *host, int ms, void (*run)(void *aux), void *aux)
{
    (void)add_single(host, ms, run, aux);
}

void later_on(struct host *host, int ms, void (*run)(void *aux), void *aux)
{
    add_single(NULL, ms, run, aux)->awaited = host;
}

int any_of(int n)
{
    random_state = random_state * 1103515245 + 12345;
    return (int)(random_state >> 16) % n;
}

static struct ovnha_loop_timer *find_next(void)
{
    struct ovnha_loop_timer *next = NULL;

    for (struct ovnha_loop_timer *timer = timers; timer; timer = timer->next) {
        if (next && timer->at >= next->at) {
            continue;
        }
        if (!timer->awaited || !is_blocked(timer->awaited)) {
            next = timer;
        }
    }
    return next;
}

/* The OCF program loses its connection, and asks another one. */
static void hang_up(struct host *host)
{
    if (host->managed.request) {
        host->is_mute = true;
        ovnha_request_refuse(host->managed.request, "the helper has ended");
        retry_call(host);
    }
}

static void forget_helper(struct host *host)
{
    is_loop_destroyed = false;
    host->life++;
    memset(host->poll, 0, sizeof host->poll);
}

static void end_helper(struct host *host)
{
    struct resident *helper = host->helper;

    here = host;
    host->helper = NULL;
    ovnha_resident_refuse(&helper->core->exit.request, "the helper has ended");
    ovnha_resident_free(helper);
    forget_helper(host);
    hang_up(host);
    host->is_over = host->is_mute = host->has_lost_socket = false;
    here = NULL;
}

static void run_timer(struct ovnha_loop_timer *timer)
{
    const struct ovnha_loop_timer due = *timer;

    now = due.at > now ? due.at : now;
    timer->at = NEVER;
    if (due.is_single) {
        ovnha_loop_timer_close(timer);
    }
    if (due.host && due.life != due.host->life) {
        return;
    }
    here = due.host;
    due.run(due.aux);
    here = NULL;
    for (size_t i = 0; i < n_hosts; i++) {
        if (hosts[i].helper && hosts[i].is_over) {
            end_helper(&hosts[i]);
        }
    }
    replicate();
    watch_all();
}

void pass(ovnha_msec ms)
{
    const ovnha_msec until = now + ms;

    for (struct ovnha_loop_timer *next = find_next(); next && next->at <= until;
         next = find_next()) {
        run_timer(next);
    }
    now = until;
}

/*
 * The event loop of a helper.
 */

qb_loop_t *qb_loop_create(void)
{
    return (qb_loop_t *)here;
}

void qb_loop_destroy(qb_loop_t *loop)
{
    (void)loop;
    is_loop_destroyed = true;
}

void qb_loop_stop(qb_loop_t *loop)
{
    (void)loop;
    here->is_over = true;
}

/* What runs after it was deleted finds nothing to do. */
int32_t qb_loop_timer_add(qb_loop_t *loop, enum qb_loop_priority priority, uint64_t ns,
                          void *data, qb_loop_timer_dispatch_fn expired,
                          qb_loop_timer_handle *handle)
{
    (void)loop;
    (void)priority;
    *handle = 1;
    later(here, (int)(ns / QB_TIME_NS_IN_MSEC), expired, data);
    return 0;
}

int32_t qb_loop_timer_del(qb_loop_t *loop, qb_loop_timer_handle handle)
{
    (void)loop;
    (void)handle;
    return 0;
}

int32_t qb_loop_poll_add(qb_loop_t *loop, enum qb_loop_priority priority, int32_t fd,
                         int32_t events, void *data, qb_loop_poll_dispatch_fn readable)
{
    (void)loop;
    (void)priority;
    (void)events;
    for (size_t i = 0; i < POLLS_MAX; i++) {
        if (!here->poll[i].fd) {
            here->poll[i] = (struct polled){fd, data, readable};
            return 0;
        }
    }
    abort();
}

int32_t qb_loop_poll_del(qb_loop_t *loop, int32_t fd)
{
    (void)loop;
    assert_false(is_loop_destroyed);
    for (size_t i = 0; i < POLLS_MAX; i++) {
        if (here->poll[i].fd == fd) {
            here->poll[i].fd = 0;
        }
    }
    return 0;
}

static void make_readable_now(void *aux)
{
    make_readable(here, (int)(intptr_t)aux);
}

void make_readable(struct host *host, int fd)
{
    struct host *const before = here;

    if (is_blocked(host)) {
        // NOLINTNEXTLINE(performance-no-int-to-ptr): it is only a number
        later(host, 0, make_readable_now, (void *)(intptr_t)fd);
        return;
    }
    for (size_t i = 0; i < POLLS_MAX && host->helper; i++) {
        if (host->poll[i].fd == fd) {
            here = host;
            host->poll[i].readable(fd, POLLIN, host->poll[i].aux);
            break;
        }
    }
    here = before;
}

/*
 * Power and network.
 */

static void clear(const char *path)
{
    const char *const argv[] = {"rm", "-rf", path, NULL};
    const struct ovnha_spawn spawn = {.argv = argv};
    struct ovnha_spawn_result result;

    (void)!ovnha_spawn_run(&spawn, &result, NEVER, NULL);
}

static const char *place(const struct host *host, const char *name)
{
    static char path[96];

    snprintf(path, sizeof path, "%s/%s", host->directory, name);
    return path;
}

void begin_helper(struct host *host)
{
    struct host *const before = here;
    struct ovnha_err err;

    here = host;
    const enum ovnha_result result =
        ovnha_resident_new(&host->invocation, &simulated_provider, &host->helper, &err);

    if (result != OVNHA_OK && has_directory_fault(host)) {
        ovnha_log(LOG_ERR, "%s", err.text);
        host->helper = NULL;
        forget_helper(host);
    } else if (result != OVNHA_OK) {
        fprintf(stderr, "%s: %s\n", host->name, err.text);
        abort();
    }
    here = before;
}

void kill_helper(struct host *host)
{
    if (host->helper) {
        host->is_mute = true;
        end_helper(host);
        retry_call(host);
    }
}

struct heard {
    bool is_over;
    json_t *answer;
};

static void hear(bool refused, const char *text, void *aux)
{
    struct heard *heard = aux;

    heard->is_over = true;
    heard->answer = refused ? NULL : json_loads(text, JSON_DECODE_ANY, NULL);
    if (!refused && !heard->answer) {
        heard->answer = json_string(text);
    }
}

json_t *ask_helper(struct host *host, const char *method, const char *argument)
{
    struct heard heard = {.is_over = false};
    struct ovnha_request *request = ovnha_request_new(hear, &heard);

    here = host;
    host->command(request, method, argument, host->helper);
    here = NULL;
    for (int i = 0; i < ANSWER_MS && !heard.is_over; i++) {
        pass(1);
    }
    if (!heard.is_over) {
        ovnha_request_abandon(request);
        fail_msg("%s does not answer %s", host->name, method);
    }
    return heard.answer;
}

/* What runs, and what /run has. */
static void clear_memory(struct host *host)
{
    memset(&host->world, 0, sizeof host->world);
    end_northd(host);
    kill_gates(host);
    for (size_t i = 0; i < DATABASES; i++) {
        host->gate[i].is_wanted = host->feeder[i].is_wanted = false;
    }
    host->awaits_runtime_directory = false;
}

void power_on(struct host *host)
{
    if (host->is_removed) {
        return;
    }
    host->is_on = true;
    host->lacks_pacemaker = host->has_left_running = false;
    host->has_met_all = host->has_forced_quorum = false;
    host->side = 0;
    flush_host(host);
    clear_memory(host);
    (void)mkdir(place(host, "run"), 0700);
    (void)mkdir(place(host, "run/ovndb"), 0700);
    regroup();
}

void power_off(struct host *host)
{
    const bool was_on = host->is_on;

    host->is_on = false;
    reset_witness_link(host);
    forget_host(host);
    kill_helper(host);
    clear_memory(host);
    if (was_on) {
        drop_unflushed(host);
    }
    clear(place(host, "run"));
    regroup();
}

void clear_copy(struct copy *copy)
{
    json_decref(copy->keys);
    memset(copy, 0, sizeof *copy);
    copy->keys = json_object();
}

static void clear_copies(struct host *host)
{
    for (size_t i = 0; i < DATABASES; i++) {
        clear_copy(&host->copy[i]);
    }
}

void replace_disk(struct host *host)
{
    clear(place(host, "lib"));
    clear_copies(host);
    memset(&host->shared, 0, sizeof host->shared);
    host->epoch = 0;
}

void rename_host(struct host *host, const char *name)
{
    char *argv[] = {NULL, NULL, NULL};

    ovnha_text_copy(host->name, sizeof host->name, name);
    json_object_set_new(host->environment, "OCF_RESKEY_CRM_meta_on_node",
                        json_string(name));
    ovnha_invocation_clear(&host->invocation);
    ovnha_invocation_read(1, argv, agent_variable, host->environment, &host->invocation);
}

void forget_record(struct host *host)
{
    kill_helper(host);
    clear(place(host, "lib/ovndb"));
    memset(&host->shared, 0, sizeof host->shared);
    for (size_t i = 0; i < DATABASES; i++) {
        json_object_clear(host->copy[i].keys);
    }
}

void damage_record(struct host *host)
{
    FILE *file = fopen(place(host, "lib/ovndb/record.json"), "w");

    kill_helper(host);
    if (!file || fputs("{}", file) == EOF || fclose(file) != 0) {
        abort();
    }
}

void cut_off(struct host *host)
{
    host->side = 1;
    regroup();
}

void heal(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].side = 0;
    }
    reconnect_hosts();
    regroup();
}

void end_corosync(struct host *host)
{
    host->side = 2;
    make_readable(host, GROUP_FD);
    regroup();
}

bool is_reached(const struct host *from, const struct host *to)
{
    return from->is_on && to->is_on && from->side == to->side;
}

bool is_routed(const struct host *from, const struct host *to)
{
    return is_reached(from, to) ||
           (from->is_on && to->is_on && (from->is_outside || to->is_outside) &&
            !from->is_unplugged && !to->is_unplugged);
}

/*
 * Chance is the test's own, too.
 */

void uuid_generate(uuid_t uuid)
{
    for (size_t i = 0; i < sizeof(uuid_t); i++) {
        uuid[i] = (unsigned char)any_of(256);
    }
}

ssize_t getrandom(void *bytes, size_t n, unsigned flags)
{
    (void)flags;
    for (size_t i = 0; i < n; i++) {
        ((unsigned char *)bytes)[i] = (unsigned char)any_of(256);
    }
    return (ssize_t)n;
}

/*
 * All of it.
 */

/* With OVNHA_TEST_LOG the log is on stderr, with the test's time. */
static void write_line(int priority, const char *function, const char *file,
                       unsigned line, const char *text)
{
    (void)function;
    (void)file;
    (void)line;
    if (priority <= LOG_INFO) {
        fprintf(stderr, "%8.3f %s: %s\n", (double)now / 1000, here ? here->name : "-",
                text);
    }
}

static void log_line(int32_t target, struct qb_log_callsite *site, struct timespec *time,
                     const char *text)
{
    (void)target;
    (void)time;
    write_line(site->priority, site->function, site->filename, site->lineno, text);
}

static void begin_log(void)
{
    static bool has_begun;

    if (getenv("OVNHA_TEST_LOG") && !has_begun) {
        has_begun = true;
        qb_log_init("test", LOG_USER, LOG_EMERG);
        const int target = qb_log_custom_open(log_line, NULL, NULL, NULL);

        qb_log_filter_ctl(target, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*", LOG_INFO);
        qb_log_ctl(target, QB_LOG_CONF_ENABLED, QB_TRUE);
        qb_log_ctl(QB_LOG_SYSLOG, QB_LOG_CONF_ENABLED, QB_FALSE);
    }
}

static void begin_host(struct host *host, uint32_t id)
{
    char *argv[] = {NULL, NULL, NULL};

    memset(host, 0, sizeof *host);
    host->id = id;
    snprintf(host->name, sizeof host->name, "node%u", id);
    snprintf(host->addr, sizeof host->addr, "10.77.0.%u", id);
    snprintf(host->directory, sizeof host->directory, "%s/node%u", directory, id);
    (void)mkdir(host->directory, 0700);
    host->environment = json_pack(
        "{s:s,s:s,s:s+,s:s+,s:s}", "OCF_RESOURCE_INSTANCE", "ovndb",
        "OCF_RESKEY_CRM_meta_on_node", host->name, "OVNHA_STATE_DIR", host->directory,
        "/run", "OVNHA_DURABLE_DIR", host->directory, "/lib", "OVNHA_HELPER", "/none");
    ovnha_invocation_read(1, argv, agent_variable, host->environment, &host->invocation);
    if (getenv("OVNHA_TEST_LOG")) {
        ovnha_log_begin(&host->invocation, write_line);
    }
    clear_copies(host);
}

struct host *add_host(void)
{
    struct host *host = &hosts[n_hosts];

    assert_true(n_hosts < HOSTS_MAX);
    begin_host(host, (uint32_t)++n_hosts);
    return host;
}

static void remove_directory(void)
{
    if (directory[0]) {
        clear(directory);
        directory[0] = '\0';
    }
}

/* A random test that fails does not reach end_hosts(). */
__attribute__((destructor)) static void leave_nothing_behind(void)
{
    remove_directory();
}

static bool make_directory_in(const char *parent)
{
    snprintf(directory, sizeof directory, "%s/ovnha-helpers-XXXXXX", parent);
    return mkdtemp(directory) != NULL;
}

/* The daemons replace files all the time, which is faster in memory. */
static void make_directory(void)
{
    remove_directory();
    if (!make_directory_in("/dev/shm") && !make_directory_in("/tmp")) {
        abort();
    }
}

void begin_hosts(size_t n, unsigned seed, void (*watch)(void))
{
    static const char *const parameters[][2] = {{"listen_on_master_ip_only", "no"},
                                                {"manage_northd", "yes"},
                                                {"northd_standby", "auto"},
                                                {"resync", "full"}, /* see feeders.c */
                                                {"ovn_rundir", "/none"},
                                                {"ovn_dbdir", "/none"}};

    for (size_t i = 0; i < sizeof parameters / sizeof parameters[0]; i++) {
        char name[64];

        snprintf(name, sizeof name, "OCF_RESKEY_%s", parameters[i][0]);
        setenv(name, parameters[i][1], 1);
    }
    memset(is_acknowledged, 0, sizeof is_acknowledged);
    begin_log();
    make_directory();
    random_state = seed;
    n_hosts = n;
    now = 1000000;
    watch_all = watch;
    has_fencing = true;
    former_active = "";
    is_in_maintenance = has_lost_link = has_watchdogs = false;
    address_owner = "managed";
    database_bytes = reload_bytes = 0;
    for (uint32_t i = 0; i < n_hosts; i++) {
        begin_host(&hosts[i], i + 1);
    }
    begin_witness();
    begin_pacemaker();
}

void end_hosts(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        power_off(&hosts[i]);
    }
    pass(10); /* what they were telling each other */
    for (size_t i = 0; i < n_hosts; i++) {
        for (size_t j = 0; j < DATABASES; j++) {
            json_decref(hosts[i].copy[j].keys);
        }
        json_decref(hosts[i].environment);
        ovnha_invocation_clear(&hosts[i].invocation);
    }
    while (timers) {
        ovnha_loop_timer_close(timers);
    }
    free_images();
    free_flushes();
    free_state_files();
    remove_directory();
}
