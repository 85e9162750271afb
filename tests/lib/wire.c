/* SPDX-License-Identifier: Apache-2.0 */
/* JSON-RPC sessions for tests that play a program's peers. */
#include "wire.h"

#include <linux/sockios.h>
#include <netinet/in.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/unixctl.h>

#include "libovnha/base/json_member.h"
#include "libovnha/base/subprocess.h"
#include "wait_until.h"

#define MAX_SOCKETS 512
#define MAX_WORDS   32
#define TEXT_SIZE   1024

struct command_line {
    int (*program)(int argc, char **argv);
    char text[TEXT_SIZE];
};

static int sockets[MAX_SOCKETS];
static size_t n_sockets;
static struct ovnha_unixctl *control_session;
static json_t *last_result;

static ovnha_msec deadline(void)
{
    return ovnha_deadline_after(ovnha_now(), WAIT_LIMIT_MS);
}

/*
 * The program.
 */

static int run_program(int fd, void *aux)
{
    struct command_line *line = aux;
    char name[] = "test", *argv[MAX_WORDS + 1] = {name}, *rest = line->text;
    int argc = 1;

    (void)fd;
    for (char *word; argc < MAX_WORDS && (word = strtok_r(rest, " ", &rest));) {
        argv[argc++] = word;
    }
    return line->program(argc, argv);
}

static bool is_listening(pid_t pid, const char *control)
{
    assert_int_equal(waitpid(pid, NULL, WNOHANG), 0);
    return ovnha_unixctl_open(control, deadline(), &control_session, NULL) == OVNHA_OK;
}

pid_t wire_start(int (*program)(int argc, char **argv), const char *control,
                 const char *format, ...)
{
    static const struct ovnha_subprocess_options options = {.close_fds = true,
                                                            .die_with_parent = true};
    struct command_line line = {.program = program};
    struct ovnha_subprocess child;
    va_list args;

    va_start(args, format);
    vsnprintf(line.text, sizeof line.text, format, args);
    va_end(args);
    ovnha_unixctl_close(control_session);
    control_session = NULL;
    assert_int_equal(ovnha_subprocess_call(&options, run_program, &line, &child),
                     OVNHA_SUBPROCESS_STARTED);
    WAIT_UNTIL(is_listening(child.pid, control));
    return child.pid;
}

json_t *wire_command(const char *method, const char *argument)
{
    const struct ovnha_unixctl_command command = {method, {argument}};
    char *text = NULL;
    const enum ovnha_result result =
        ovnha_unixctl_run(control_session, &command, 1, &text, deadline(), NULL);

    json_decref(last_result);
    last_result = result == OVNHA_OK ? json_loads(text, 0, NULL) : NULL;
    free(text);
    if (!last_result) {
        assert_int_equal(result, OVNHA_ERR_REFUSED);
    }
    return last_result;
}

/*
 * Sockets.
 */

static int keep(int fd)
{
    const struct timeval limit = {.tv_sec = WAIT_LIMIT_MS / 1000};

    assert_true(fd >= 0);
    assert_true(n_sockets < MAX_SOCKETS);
    assert_int_equal(setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit), 0);
    return sockets[n_sockets++] = fd;
}

static struct sockaddr_un unix_address(const char *path)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};

    snprintf(address.sun_path, sizeof address.sun_path, "%s", path);
    return address;
}

static struct sockaddr_in loopback_address(int port)
{
    return (struct sockaddr_in){.sin_family = AF_INET,
                                .sin_port = htons((uint16_t)port),
                                .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
}

int wire_listen(const char *path)
{
    const struct sockaddr_un address = unix_address(path);
    const int fd = keep(socket(AF_UNIX, SOCK_STREAM, 0));

    assert_int_equal(bind(fd, (const struct sockaddr *)&address, sizeof address), 0);
    assert_int_equal(listen(fd, 8), 0);
    return fd;
}

int wire_accept(int listener)
{
    return keep(accept(listener, NULL, NULL));
}

int wire_connect(const char *path)
{
    const struct sockaddr_un address = unix_address(path);
    const int fd = keep(socket(AF_UNIX, SOCK_STREAM, 0));

    assert_int_equal(connect(fd, (const struct sockaddr *)&address, sizeof address), 0);
    return fd;
}

int wire_reserve_port(void)
{
    struct sockaddr_in address = loopback_address(0);
    socklen_t size = sizeof address;
    const int fd = keep(socket(AF_INET, SOCK_STREAM, 0)), on = 1;

    assert_int_equal(setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on), 0);
    assert_int_equal(bind(fd, (const struct sockaddr *)&address, size), 0);
    assert_int_equal(getsockname(fd, (struct sockaddr *)&address, &size), 0);
    return ntohs(address.sin_port);
}

int wire_connect_port(int port)
{
    const struct sockaddr_in address = loopback_address(port);
    const int fd = keep(socket(AF_INET, SOCK_STREAM, 0));

    assert_int_equal(connect(fd, (const struct sockaddr *)&address, sizeof address), 0);
    return fd;
}

void wire_close_all(void)
{
    while (n_sockets > 0) {
        close(sockets[--n_sockets]);
    }
    ovnha_unixctl_close(control_session);
    control_session = NULL;
    json_decref(last_result);
    last_result = NULL;
}

/*
 * Messages.
 */

static bool is_read(int fd)
{
    int domain = 0, n = 0;
    socklen_t size = sizeof domain;

    assert_int_equal(getsockopt(fd, SOL_SOCKET, SO_DOMAIN, &domain, &size), 0);
    assert_int_equal(ioctl(fd, SIOCOUTQ, &n), 0);
    return domain != AF_UNIX || n == 0;
}

void wire_send(int fd, const char *format, ...)
{
    char text[TEXT_SIZE];
    va_list args;

    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    for (char *quote = text; (quote = strchr(quote, '\''));) {
        *quote = '"';
    }
    assert_int_equal(send(fd, text, strlen(text), MSG_NOSIGNAL), strlen(text));
    WAIT_UNTIL(is_read(fd));
}

const char *wire_expect(int fd, const char *key, const char *value)
{
    static char id[TEXT_SIZE];
    bool is_expected = false;

    while (!is_expected) {
        json_t *message = json_loadfd(fd, JSON_DISABLE_EOF_CHECK, NULL);

        if (!message) {
            fail_msg("no message whose %s is %s", key, value);
        }
        is_expected = strcmp(ovnha_json_string_or_empty(message, key), value) == 0;
        snprintf(id, sizeof id, "%s", ovnha_json_string_or_empty(message, "id"));
        json_decref(message);
    }
    return id;
}

bool wire_has_input(int fd)
{
    char byte;

    return recv(fd, &byte, 1, MSG_PEEK | MSG_DONTWAIT) == 1;
}
