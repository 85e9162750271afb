/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha-feeder: lets a replica or a relay resume instead of reloading. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "adapter_link.h"
#include "agent/loop/detach.h"
#include "answer_command.h"
#include "commands.h"
#include "gate/database_name.h"
#include "gate/log.h"
#include "gate/loop.h"
#include "gate/process.h"
#include "gate/socket_file.h"
#include "gate/tls.h"
#include "probe.h"
#include "session_link.h"

static struct feeder_options options;

static void after_batch(void)
{
}

static void accept_connection(struct gate_socket *listener, uint32_t events)
{
    const int fd = accept4(listener->fd, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);

    (void)events;
    if (fd >= 0 && options.relay) {
        feeder_adapter_link_accept(fd);
    } else if (fd >= 0) {
        feeder_session_link_attach(fd, NULL);
    }
}

static void open_listener(void)
{
    static struct gate_socket listener = {.ready = accept_connection};

    listener.fd = gate_socket_file_listen(options.listen, NULL);
    if (listener.fd < 0) {
        gate_fatal("cannot listen on %s: %s", options.listen, strerror(errno));
    }
    gate_socket_watch(&listener, EPOLLIN);
}

static void change_user(void)
{
    const struct gate_user user = gate_user_find(options.user);
    const int socket = gate_socket_file_give(options.listen, user.uid, user.gid);

    if (socket >= 0) {
        close(socket);
    }
    gate_drop_privileges(&user);
}

/* Nothing is read from the network until this has dropped the privileges. */
static void start(void)
{
    gate_lock_pidfile(options.pidfile);
    const char *database =
        options.relay ? options.relay : gate_database_name(options.database);

    if (options.uses_tls) {
        gate_tls_open(&options.tls_files, &options.tls_policy);
    }
    gate_loop_open(after_batch);
    feeder_session_link_open(&options, database, feeder_commands_notify);
    feeder_adapter_link_open(&options, feeder_commands_notify);
    open_listener();
    feeder_commands_open(&options, database);
    if (options.user) {
        change_user();
    }
}

int main(int argc, char **argv)
{
    int code;

    gate_log_open("feeder");
    feeder_options_parse(argc, argv, &options);
    if (options.question) {
        return feeder_answer_command(&options);
    }
    if (options.keep) {
        return feeder_keep_command(&options);
    }
    if (options.probe) {
        return feeder_probe(options.probe);
    }
    if (options.detach && !ovnha_detach(-1, &code)) {
        return code;
    }
    start();
    if (options.detach && !ovnha_detach_ready(EXIT_SUCCESS)) {
        gate_fatal("the process that started the feeder has stopped waiting for it");
    }
    qb_loop_run(gate_loop());
    feeder_adapter_link_close();
    feeder_session_link_detach();
    return EXIT_SUCCESS;
}
