/* SPDX-License-Identifier: Apache-2.0 */
/* Identifies this host's TCP connection to the witness. */
#include "witness_session.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "agent/state/record_file.h"
#include "libovnha/base/socket_diag.h"

#define DEVICE_PIDFILE "/run/corosync-qdevice/corosync-qdevice.pid"
#define DEVICE_COMM    "corosync-qdevic" /* the kernel keeps 15 characters */

struct search {
    pid_t device; /* 0: unknown */
    uint16_t port;
    struct ovnha_witness_session session;
};

/* Returns 0 if corosync-qdevice is not running, or has another lock file. */
static pid_t find_device(void)
{
    char text[32], path[32];

    if (ovnha_text_file_read(DEVICE_PIDFILE, text, sizeof text, NULL) != OVNHA_OK) {
        return 0;
    }
    const pid_t pid = (pid_t)strtol(text, NULL, 10);

    snprintf(path, sizeof path, "/proc/%d/comm", (int)pid);
    if (ovnha_text_file_read(path, text, sizeof text, NULL) != OVNHA_OK) {
        return 0;
    }
    return strncmp(text, DEVICE_COMM, strlen(DEVICE_COMM)) == 0 ? pid : 0;
}

/* The kernel counts its cookies up from 1.  While the device's process is unknown,
 * another program's connection to that port changes the sum, which can only add doubt. */
static bool add_socket(const struct ovnha_socket *socket, void *aux)
{
    struct search *search = aux;
    const uint32_t *cookie = socket->message->id.idiag_cookie;

    if (socket->remote_port != search->port) {
        return true;
    }
    if (!search->device || ovnha_diag_may_own(search->device, socket)) {
        search->session.id += (uint64_t)cookie[1] << 32U | cookie[0];
        memcpy(search->session.address, socket->remote, sizeof socket->remote);
    }
    return true;
}

struct ovnha_witness_session ovnha_witness_session(uint16_t port)
{
    static const unsigned char families[] = {AF_INET, AF_INET6};
    struct search search = {.device = find_device(), .port = port};

    for (size_t i = 0; i < sizeof families; i++) {
        struct ovnha_diag_question question;

        ovnha_diag_ask_for(&question, families[i], OVNHA_TCP_ESTABLISHED, NLM_F_DUMP);
        question.request.id.idiag_dport = htons(port);
        ovnha_diag_query(&question, add_socket, &search);
    }
    return search.session;
}
