/* SPDX-License-Identifier: Apache-2.0 */
/* load - many clients of a Northbound database, in one process that uses little CPU.
 *
 *   load write CLIENTS ADDRESS PORT SECONDS
 *   load idle CLIENTS ADDRESS PORT
 *
 * Each client connects, requests the schema, and from then on answers probes.
 *
 * With "write", each client then inserts one DHCP_Options row per transaction, and starts
 * the next transaction when it has the reply.  The output is lines "METRIC VALUE".  Only
 * committed transactions count for the rate and the latency.
 *
 * With "idle", it prints "connected" and keeps the connections open until SIGTERM.
 *
 * It exits with 1 if a connection ends, a reply takes more than a minute or no
 * transaction commits, and with 2 for invalid arguments. */

#include <arpa/inet.h>
#include <errno.h>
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

#include <ovnha/json_stream.h>

#define US_PER_S       1000000
#define REPLY_LIMIT_US (60LL * US_PER_S)
#define WAKE_MS        1000
#define EVENTS         64
#define MAX_NUMBER     65535

static const char schema_request[] =
    "{\"id\":1,\"method\":\"get_schema\",\"params\":[\"OVN_Northbound\"]}";
static const char insert_request[] =
    "{\"id\":2,\"method\":\"transact\",\"params\":[\"OVN_Northbound\",{\"op\":\"insert\","
    "\"table\":\"DHCP_Options\",\"row\":{\"cidr\":\"10.0.0.0/24\"}}]}";

struct client {
    int fd;
    struct ovnha_json_stream *stream;
    int64_t sent_us;
};

static struct {
    struct client *clients;
    int epoll;
    long pending; /* requests without a reply */
    int64_t last_reply_us;
    int64_t end_us; /* of the writes; 0 before they start */
    int64_t *latencies_us;
    size_t committed, capacity, failed;
} load;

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

    if (send(client->fd, text, size, MSG_NOSIGNAL) != (ssize_t)size) {
        fail("cannot send", strerror(errno));
    }
}

static void request(struct client *client, const char *text)
{
    client->sent_us = clock_us(CLOCK_MONOTONIC);
    load.pending++;
    send_text(client, text);
}

static void add_latency(int64_t us)
{
    if (load.committed == load.capacity) {
        const size_t capacity = 2 * load.capacity + 1024;
        int64_t *larger = realloc(load.latencies_us, capacity * sizeof *larger);

        if (!larger) {
            fail("cannot store a latency", strerror(errno));
        }
        load.latencies_us = larger;
        load.capacity = capacity;
    }
    load.latencies_us[load.committed++] = us;
}

/* A commit that fails appends its error to the results of the operations. */
static bool is_committed(const json_t *reply)
{
    const json_t *results = json_object_get(reply, "result");

    return json_array_size(results) == 1 &&
           json_object_get(json_array_get(results, 0), "uuid");
}

static void handle_reply(struct client *client, const json_t *reply)
{
    load.pending--;
    load.last_reply_us = clock_us(CLOCK_MONOTONIC);
    if (!load.end_us) {
        return;
    }
    if (is_committed(reply)) {
        add_latency(load.last_reply_us - client->sent_us);
    } else {
        load.failed++;
    }
    if (load.last_reply_us < load.end_us) {
        request(client, insert_request);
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

static void receive(struct client *client)
{
    static char bytes[65536];
    const ssize_t size = recv(client->fd, bytes, sizeof bytes, 0);
    struct ovnha_err err;
    json_t *message;

    if (size <= 0) {
        fail("connection lost", size ? strerror(errno) : "closed by the server");
    }
    if (ovnha_json_stream_feed(client->stream, bytes, (size_t)size, &err) != OVNHA_OK) {
        fail("invalid message", err.text);
    }
    while ((message = next_message(client))) {
        if (json_object_get(message, "method")) {
            send_text(client, "{\"id\":\"echo\",\"result\":[],\"error\":null}");
        } else {
            handle_reply(client, message);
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
static void connect_clients(long n, const struct sockaddr_in *server)
{
    raise_file_limit();
    load.epoll = epoll_create1(EPOLL_CLOEXEC);
    load.clients = calloc((size_t)n, sizeof *load.clients);
    if (load.epoll < 0 || !load.clients) {
        fail("cannot create the clients", strerror(errno));
    }
    for (long i = 0; i < n; i++) {
        connect_client(&load.clients[i], server);
        request(&load.clients[i], schema_request);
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

static void print_results(int64_t elapsed_us, int64_t cpu_us)
{
    if (!load.committed) {
        fail("no transaction was committed", "the server returned only errors");
    }
    qsort(load.latencies_us, load.committed, sizeof *load.latencies_us,
          compare_latencies);
    print_metric("committed", (int64_t)load.committed);
    print_metric("errors", (int64_t)load.failed);
    print_metric("rate_tps", (int64_t)load.committed * US_PER_S / elapsed_us);
    print_metric("median_us", load.latencies_us[load.committed / 2]);
    print_metric("p99_us", load.latencies_us[load.committed * 99 / 100]);
    print_metric("client_core_ppm", cpu_us * 1000000 / elapsed_us);
}

static void write_rows(long n, long seconds)
{
    const int64_t start_us = clock_us(CLOCK_MONOTONIC);
    const int64_t cpu_us = clock_us(CLOCK_PROCESS_CPUTIME_ID);

    load.end_us = start_us + seconds * US_PER_S;
    for (long i = 0; i < n; i++) {
        request(&load.clients[i], insert_request);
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

/* Returns 0 unless `text` is a number from 1 to MAX_NUMBER. */
static long parse_number(const char *text)
{
    char *end;
    const long number = strtol(text, &end, 10);

    return *end || number < 1 || number > MAX_NUMBER ? 0 : number;
}

int main(int argc, char *argv[])
{
    const bool writes = argc == 6 && !strcmp(argv[1], "write") && parse_number(argv[5]);
    const bool idles = argc == 5 && !strcmp(argv[1], "idle");
    const long clients = writes || idles ? parse_number(argv[2]) : 0;
    struct sockaddr_in server = {.sin_family = AF_INET};

    if (!clients || inet_pton(AF_INET, argv[3], &server.sin_addr) != 1 ||
        !parse_number(argv[4])) {
        fputs("usage: load write CLIENTS ADDRESS PORT SECONDS\n"
              "       load idle CLIENTS ADDRESS PORT\n",
              stderr);
        return 2;
    }
    server.sin_port = htons((uint16_t)parse_number(argv[4]));
    connect_clients(clients, &server);
    if (writes) {
        write_rows(clients, parse_number(argv[5]));
    } else {
        stay_idle();
    }
    return 0;
}
