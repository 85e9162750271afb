/* SPDX-License-Identifier: Apache-2.0 */
/* Ends the --monitor process of an ovsdb-server. */
#include "ovs_monitor.h"

#include <signal.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/process_handle.h>
#include <ovnha/process_stat.h>

#include "libovnha/base/proc.h"

static bool proc_file_contains(pid_t pid, const char *name, const char *wanted)
{
    char text[OVNHA_PROC_TEXT_SIZE];

    ovnha_proc_read(pid, name, text);
    return strstr(text, wanted) != NULL;
}

/* The monitor sets its title only after it has reported the start to ovn-ctl.  While a
 * restarted server loads its file, the title still names the one that has crashed.
 * SIGKILL is the only signal that the monitor does not handle by cleaning up. */
bool ovnha_ovs_monitor_end(pid_t server)
{
    struct ovnha_process_stat stat;

    if (ovnha_process_stat_read(server, &stat, NULL) != OVNHA_OK || stat.parent <= 1) {
        return true;
    }
    const int pidfd = ovnha_process_pin(stat.parent);
    bool done = false;

    if (pidfd < 0) {
        return false;
    }
    if (proc_file_contains(stat.parent, "cmdline", ": monitoring pid ")) {
        done = ovnha_process_signal(pidfd, SIGKILL) == 0;
    } else {
        done = !proc_file_contains(stat.parent, "comm", "monitor") &&
               !proc_file_contains(stat.parent, "comm", "ovsdb-server");
    }
    close(pidfd);
    return done;
}
