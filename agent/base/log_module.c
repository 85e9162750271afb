/* SPDX-License-Identifier: Apache-2.0 */
/* Loads the module that writes the log, when there is something to write. */
#include "log_qb.h"

#include <dlfcn.h>
#include <stddef.h>
#include <string.h>

static const struct ovnha_invocation *invocation;
static const struct ovnha_cluster_module *module; /* NULL: not loaded */

/* Unless nothing is to go there, as for Pacemaker itself. */
static void to_syslog(int priority, const char *text)
{
    if (strcmp(invocation->log_facility, "none") != 0) {
        syslog(LOG_DAEMON | priority, "%s(%s): %s", invocation->agent,
               invocation->resource, text);
    }
}

/* Once, whether that works or not.  It stays loaded: the process is about to end. */
static const struct ovnha_cluster_module *load(void)
{
    static bool tried;
    void *handle;

    if (tried) {
        return module;
    }
    tried = true;
    handle = dlopen(invocation->module, RTLD_NOW | RTLD_LOCAL);
    const struct ovnha_cluster_module *found =
        handle ? dlsym(handle, "ovnha_cluster_module") : NULL;

    /* Another one may have been installed since this program began. */
    if (found && strcmp(found->version, PACKAGE_VERSION) == 0) {
        module = found;
        module->log_init(invocation);
        return module;
    }
    struct ovnha_err trouble;

    (void)ovnha_fail(&trouble, OVNHA_ERR_SYSTEM, "cannot load %s: %s", invocation->module,
                     found ? "its version differs from that of the "
                             "resource agent" : dlerror());
    to_syslog(LOG_ERR, trouble.text);
    return NULL;
}

static void write_line(int priority, const char *function, const char *file,
                       unsigned line, const char *text)
{
    if (load()) {
        module->log_write(priority, function, file, line, text);
    } else {
        to_syslog(priority, text);
    }
}

void ovnha_cluster_module_use(const struct ovnha_invocation *of)
{
    invocation = of;
    ovnha_log_begin(of, write_line);
    if (of->traced) {
        (void)load(); /* a trace is there even when nothing was said */
    }
}

void ovnha_cluster_module_end(void)
{
    ovnha_log_begin(invocation, NULL);
    if (module) {
        module->log_fini();
    }
}
