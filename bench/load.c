/* SPDX-License-Identifier: Apache-2.0 */
/* load - many clients of an OVN database, in one process that uses little CPU.
 *
 *   load [OPTION...] write CLIENTS ADDRESS PORT SECONDS
 *   load [OPTION...] idle|watch CLIENTS ADDRESS PORT
 *
 *   -s        use Controller_Event in Southbound, instead of DHCP_Options in Northbound
 *   -t NAME   use TLS, with NAME.key and NAME.pem
 *   -m        the writers also monitor the table, as an IDL does
 *   -r ROWS   insert this many rows in each transaction, instead of one
 *   -k KEYS   insert one row with this many keys, and then replace one key in each
 *             transaction; only for one client
 *
 * Each client connects, sends a request, and from then on answers probes.
 *
 * With "write", each client then sends transactions, each when it has the reply to the
 * previous one.  The output is lines "METRIC VALUE".  Only committed transactions count
 * for the rate and the latency.
 *
 * With "idle", it prints "connected" and keeps the connections open until SIGTERM.  With
 * "watch", the clients also monitor the table.  At the end, it prints the latency from a
 * writer's request to the update, as the first and the last client have seen it.
 *
 * It exits with 1 if a connection ends, a reply takes more than a minute or no
 * transaction commits, and with 2 for invalid arguments. */

#include <arpa/inet.h>
#include <errno.h>
#include <limits.h>
#include <netinet/tcp.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include <jansson.h>
#include <openssl/ssl.h>

#include <ovnha/json_stream.h>

#include "libovnha/base/cleanup.h"

#define US_PER_S       1000000
#define REPLY_LIMIT_US (60LL * US_PER_S)
#define WAKE_MS        1000
#define EVENTS         64
#define MAX_NUMBER     65535

/* A writer puts this and the time into each transaction, for the watchers. */
#define STAMP "sent@"

#define PROBE_REPLY "{\"id\":\"echo\",\"result\":[],\"error\":null}"

/* ovn-northd leaves the rows of these tables alone. */
struct table {
    const char *database, *name, *map;
    const char *column, *value; /* of each new row */
};

static const struct table northbound = {"OVN_Northbound", "DHCP_Options", "external_ids",
                                        "cidr", "10.0.0.0/24"};
static const struct table southbound = {"OVN_Southbound", "Controller_Event",
                                        "event_info", "event_type", "empty_lb_backends"};

struct client {
    int fd;
    SSL *tls; /* or nullptr */
    struct ovnha_json_stream *stream;
    int64_t sent_us;
    bool is_watching, is_timed;
};

static struct {
    const struct table *table;
    SSL_CTX *tls;
    long rows, keys;
    bool writers_monitor;
    struct client *clients;
    int epoll;
    long pending; /* requests without a reply */
    int64_t last_reply_us;
    int64_t end_us; /* of the writes; 0 before they start */
    int64_t *latencies_us;
    size_t n_latencies, capacity, failed;
} load = {.table = &northbound, .rows = 1};

static volatile sig_atomic_t stopped;

static void stop(int signum)
{
    (void)signum;
    stopped = 1;
}

static _Noreturn void fail(const char *what, const char *cause)
{
    fprintf(stderr, "load: %s: %s\n", what, cause);
    exit(1);
}

static int64_t clock_us(clockid_t clock)
{
    struct timespec now;

    clock_gettime(clock, &now);
    return (int64_t)now.tv_sec * US_PER_S + now.tv_nsec / 1000;
}

static void send_text(const struct client *client, const char *text)
{
    const size_t size = strlen(text);
    const ssize_t sent = client->tls ? SSL_write(client->tls, text, (int)size)
                                     : send(client->fd, text, size, 0);

    if (sent != (ssize_t)size) {
        fail("cannot send", strerror(errno));
    }
}

/* Takes over `params`. */
static void request(struct client *client, const char *method, json_t *params)
{
    json_auto_t *message =
        json_pack("{s:i, s:s, s:o}", "id", 1, "method", method, "params", params);
    OVNHA_AUTO_FREE char *text = json_dumps(message, JSON_COMPACT);

    if (!text) {
        fail("cannot create a request", strerror(errno));
    }
    client->sent_us = clock_us(CLOCK_MONOTONIC);
    load.pending++;
    send_text(client, text);
}

/* Takes over `pairs`. */
static json_t *new_insertion(json_t *pairs)
{
    const struct table *table = load.table;

    return json_pack("{s:s, s:s, s:{s:s, s:[s,o]}}", "op", "insert", "table", table->name,
                     "row", table->column, table->value, table->map, "map", pairs);
}

static json_t *new_replacement(json_t *pairs)
{
    const struct table *table = load.table;

    return json_pack("{s:s, s:s, s:[[s,s,[s,[[s,s]]]]], s:[[s,s,s], [s,s,[s,o]]]}", "op",
                     "mutate", "table", table->name, "where", table->map, "includes",
                     "map", "key0", "", "mutations", table->map, "delete", "time",
                     table->map, "insert", "map", pairs);
}

static void insert_large_row(struct client *client)
{
    json_t *pairs = json_array();

    for (long i = 0; i < load.keys; i++) {
        json_array_append_new(pairs, json_pack("[o,s]", json_sprintf("key%ld", i), ""));
    }
    request(client, "transact",
            json_pack("[s,o]", load.table->database, new_insertion(pairs)));
}

static void start_transaction(struct client *client)
{
    const long long now = clock_us(CLOCK_MONOTONIC);
    json_t *stamp = json_pack("[[s,o]]", "time", json_sprintf(STAMP "%lld", now));
    json_t *params = json_pack("[s,o]", load.table->database,
                               load.keys ? new_replacement(stamp) : new_insertion(stamp));

    for (long i = 1; i < load.rows; i++) {
        json_array_append_new(params, new_insertion(json_array()));
    }
    request(client, "transact", params);
}

static void add_latency(int64_t us)
{
    if (load.n_latencies == load.capacity) {
        const size_t capacity = 2 * load.capacity + 1024;
        int64_t *larger = realloc(load.latencies_us, capacity * sizeof *larger);

        if (!larger) {
            fail("cannot store a latency", strerror(errno));
        }
        load.latencies_us = larger;
        load.capacity = capacity;
    }
    load.latencies_us[load.n_latencies++] = us;
}

/* A commit that fails appends its error to the results of the operations. */
static bool is_committed(const json_t *reply)
{
    const json_t *results = json_object_get(reply, "result");

    return json_array_size(results) == (size_t)load.rows &&
           !json_object_get(json_array_get(results, 0), "error");
}

static void handle_reply(struct client *client, const json_t *reply)
{
    load.pending--;
    load.last_reply_us = clock_us(CLOCK_MONOTONIC);
    if (!json_is_null(json_object_get(reply, "error"))) {
        fail("a request was refused", "is this the right database?");
    }
    if (!load.end_us) {
        return;
    }
    if (is_committed(reply)) {
        add_latency(load.last_reply_us - client->sent_us);
    } else {
        load.failed++;
    }
    if (load.last_reply_us < load.end_us) {
        start_transaction(client);
    }
}

static json_t *next_message(struct client *client)
{
    struct ovnha_err err;
    json_t *message;

    if (ovnha_json_stream_get(client->stream, &message, &err) != OVNHA_OK) {
        fail("invalid message", err.text);
    }
    return message;
}

/* Parsing the updates would take more CPU time than the server needs to send them.  A
 * probe comes only after seconds of silence, so it is never split between two reads. */
static void skim_updates(const struct client *client, const char *text)
{
    if (strstr(text, "\"echo\"")) {
        send_text(client, PROBE_REPLY);
    }
    while (client->is_timed && (text = strstr(text, STAMP))) {
        char *end;
        const int64_t sent_us = strtoll(text + strlen(STAMP), &end, 10);

        if (*end == '"') {
            add_latency(clock_us(CLOCK_MONOTONIC) - sent_us);
        }
        text = end;
    }
}

static void receive(struct client *client)
{
    static char bytes[65536];
    const ssize_t size = client->tls ? SSL_read(client->tls, bytes, sizeof bytes - 1)
                                     : recv(client->fd, bytes, sizeof bytes - 1, 0);
    struct ovnha_err err;
    json_t *message;

    if (size <= 0) {
        fail("connection lost", size ? strerror(errno) : "closed by the server");
    }
    if (client->is_watching) {
        bytes[size] = '\0';
        skim_updates(client, bytes);
        return;
    }
    if (ovnha_json_stream_feed(client->stream, bytes, (size_t)size, &err) != OVNHA_OK) {
        fail("invalid message", err.text);
    }
    while ((message = next_message(client))) {
        if (!json_object_get(message, "method")) {
            handle_reply(client, message);
        } else if (!json_is_null(json_object_get(message, "id"))) {
            send_text(client, PROBE_REPLY);
        }
        json_decref(message);
    }
}

static void poll_clients(void)
{
    struct epoll_event events[EVENTS];
    const int n = epoll_wait(load.epoll, events, EVENTS, WAKE_MS);

    for (int i = 0; i < n; i++) {
        receive(events[i].data.ptr);
    }
}

static void await_replies(void)
{
    load.last_reply_us = clock_us(CLOCK_MONOTONIC);
    while (load.pending) {
        poll_clients();
        if (clock_us(CLOCK_MONOTONIC) - load.last_reply_us > REPLY_LIMIT_US) {
            fail("no reply", "timed out");
        }
    }
}

static void connect_client(struct client *client, const struct sockaddr_in *server)
{
    struct epoll_event event = {.events = EPOLLIN, .data.ptr = client};
    const int on = 1;

    client->stream = ovnha_json_stream_new();
    client->fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (!client->stream || client->fd < 0 ||
        setsockopt(client->fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) != 0 ||
        connect(client->fd, (const struct sockaddr *)server, sizeof *server) != 0 ||
        epoll_ctl(load.epoll, EPOLL_CTL_ADD, client->fd, &event) != 0) {
        fail("cannot connect", strerror(errno));
    }
    if (load.tls) {
        client->tls = SSL_new(load.tls);
        SSL_set_fd(client->tls, client->fd);
        if (SSL_connect(client->tls) != 1) {
            fail("cannot connect", "the TLS handshake failed");
        }
    }
}

static void raise_file_limit(void)
{
    struct rlimit limit;

    if (getrlimit(RLIMIT_NOFILE, &limit) == 0) {
        limit.rlim_cur = limit.rlim_max;
        setrlimit(RLIMIT_NOFILE, &limit);
    }
}

/* One at a time, so that the server's queue of new connections cannot overflow. */
static void connect_clients(long n, const struct sockaddr_in *server, const char *method)
{
    raise_file_limit();
    load.epoll = epoll_create1(EPOLL_CLOEXEC);
    load.clients = calloc((size_t)n, sizeof *load.clients);
    if (load.epoll < 0 || !load.clients) {
        fail("cannot create the clients", strerror(errno));
    }
    for (long i = 0; i < n; i++) {
        connect_client(&load.clients[i], server);
        request(&load.clients[i], method, json_pack("[s]", load.table->database));
        await_replies();
    }
}

static int compare_latencies(const void *a, const void *b)
{
    const int64_t x = *(const int64_t *)a, y = *(const int64_t *)b;

    return (x > y) - (x < y);
}

static void print_metric(const char *name, int64_t value)
{
    printf("%s %lld\n", name, (long long)value);
}

static void print_latencies(void)
{
    if (!load.n_latencies) {
        fail("no transaction was committed", "the server returned only errors");
    }
    qsort(load.latencies_us, load.n_latencies, sizeof *load.latencies_us,
          compare_latencies);
    print_metric("median_us", load.latencies_us[load.n_latencies / 2]);
    print_metric("p99_us", load.latencies_us[load.n_latencies * 99 / 100]);
}

static void print_results(int64_t elapsed_us, int64_t cpu_us)
{
    print_latencies();
    print_metric("committed", (int64_t)load.n_latencies);
    print_metric("errors", (int64_t)load.failed);
    print_metric("rate_tps", (int64_t)load.n_latencies * US_PER_S / elapsed_us);
    print_metric("client_core_ppm", cpu_us * 1000000 / elapsed_us);
}

static void monitor_table(struct client *client)
{
    request(client, "monitor_cond_since",
            json_pack("[s, n, {s:[{s:{s:b}}]}, s]", load.table->database,
                      load.table->name, "select", "initial", false,
                      "00000000-0000-0000-0000-000000000000"));
    await_replies();
}

static void write_rows(long n, long seconds)
{
    for (long i = 0; i < n && load.writers_monitor; i++) {
        monitor_table(&load.clients[i]);
    }
    if (load.keys) {
        insert_large_row(&load.clients[0]);
        await_replies();
    }
    const int64_t start_us = clock_us(CLOCK_MONOTONIC);
    const int64_t cpu_us = clock_us(CLOCK_PROCESS_CPUTIME_ID);

    load.end_us = start_us + seconds * US_PER_S;
    for (long i = 0; i < n; i++) {
        start_transaction(&load.clients[i]);
    }
    await_replies();
    print_results(load.last_reply_us - start_us,
                  clock_us(CLOCK_PROCESS_CPUTIME_ID) - cpu_us);
}

static void stay_idle(void)
{
    const struct sigaction action = {.sa_handler = stop};

    sigaction(SIGTERM, &action, NULL);
    puts("connected");
    fflush(stdout);
    while (!stopped) {
        poll_clients();
    }
}

static void watch_rows(long n)
{
    for (long i = 0; i < n; i++) {
        monitor_table(&load.clients[i]);
        load.clients[i].is_watching = true;
    }
    load.clients[0].is_timed = load.clients[n - 1].is_timed = true;
    stay_idle();
    print_latencies();
}

static void load_certificate(const char *name)
{
    char key[PATH_MAX], certificate[PATH_MAX];

    snprintf(key, sizeof key, "%s.key", name);
    snprintf(certificate, sizeof certificate, "%s.pem", name);
    load.tls = SSL_CTX_new(TLS_client_method());
    if (SSL_CTX_use_PrivateKey_file(load.tls, key, SSL_FILETYPE_PEM) != 1) {
        fail("cannot load", key);
    }
    if (SSL_CTX_use_certificate_chain_file(load.tls, certificate) != 1) {
        fail("cannot load", certificate);
    }
}

static _Noreturn void exit_with_usage(void)
{
    fputs(
        "usage: load [-ms] [-t NAME] [-r ROWS | -k KEYS] write CLIENTS ADDRESS PORT SECONDS\n"
        "       load [-s] [-t NAME] idle|watch CLIENTS ADDRESS PORT\n",
        stderr);
    exit(2);
}

static long parse_number(const char *text)
{
    char *end;
    const long number = strtol(text, &end, 10);

    if (*end || number < 1 || number > MAX_NUMBER) {
        exit_with_usage();
    }
    return number;
}

static void parse_options(int argc, char *argv[])
{
    for (int option; (option = getopt(argc, argv, "smt:r:k:")) != -1;) {
        switch (option) {
        case 's':
            load.table = &southbound;
            break;
        case 'm':
            load.writers_monitor = true;
            break;
        case 't':
            load_certificate(optarg);
            break;
        case 'r':
            load.rows = parse_number(optarg);
            break;
        case 'k':
            load.keys = parse_number(optarg);
            break;
        default:
            exit_with_usage();
        }
    }
}

int main(int argc, char *argv[])
{
    parse_options(argc, argv);
    char **words = argv + optind;
    const int n_words = argc - optind;
    const bool writes = n_words == 5 && !strcmp(words[0], "write");
    const bool watches = n_words == 4 && !strcmp(words[0], "watch");
    const bool idles = n_words == 4 && !strcmp(words[0], "idle");
    struct sockaddr_in server = {.sin_family = AF_INET};

    if (!writes && !watches && !idles) {
        exit_with_usage();
    }
    if (inet_pton(AF_INET, words[2], &server.sin_addr) != 1) {
        exit_with_usage();
    }
    const long clients = parse_number(words[1]);
    const long seconds = writes ? parse_number(words[4]) : 0;

    server.sin_port = htons((uint16_t)parse_number(words[3]));
    signal(SIGPIPE, SIG_IGN);
    connect_clients(clients, &server, watches ? "echo" : "get_schema");
    if (writes) {
        write_rows(clients, seconds);
    } else if (watches) {
        watch_rows(clients);
    } else {
        stay_idle();
    }
    return 0;
}
