/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha-feeder: lets a replica resume replication instead of reloading. */
#include <stdlib.h>
#include <unistd.h>

#include "agent/loop/detach.h"
#include "answer_command.h"
#include "commands.h"
#include "gate/database_name.h"
#include "gate/log.h"
#include "gate/loop.h"
#include "gate/process.h"
#include "gate/socket_file.h"
#include "gate/tls.h"
#include "orphan.h"
#include "probe.h"
#include "relay.h"

static struct feeder_options options;

static void after_batch(void)
{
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
    const char *database = gate_database_name(options.database);

    if (options.uses_tls) {
        gate_tls_open(&options.tls_files, &options.tls_policy);
    }
    gate_loop_open(after_batch);
    feeder_relay_open(&options, database, feeder_commands_notify);
    feeder_commands_open(&options, database);
    if (options.replica) {
        feeder_orphan_watch(options.replica);
    }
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
        return feeder_answer_command(options.question, options.database, options.server);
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
    feeder_relay_close();
    return EXIT_SUCCESS;
}
