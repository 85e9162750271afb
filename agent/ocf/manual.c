/* SPDX-License-Identifier: Apache-2.0 */
/* Generates the manual page of a resource agent during the build.
 *
 * "manual AGENT" copies standard input to standard output, and replaces the lines
 * @PARAMETERS@ and @OPERATIONS@ with the parameters and actions of that agent. */

#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "agent/base/params.h"
#include "metadata.h"

#define LINE_SIZE 1024

/* As roff takes it literally. */
static void print_text(const char *text)
{
    for (; *text; text++) {
        if (*text == '\\') {
            fputs("\\e", stdout);
        } else if (*text == '-') {
            fputs("\\-", stdout);
        } else {
            putchar(*text);
        }
    }
}

/* Without this action, Pacemaker restarts the resource after every parameter change. */
static bool can_reload(const struct ovnha_metadata *agent)
{
    const struct ovnha_ocf_action *action;

    for (action = agent->actions; action->name; action++) {
        if (strcmp(action->name, "reload-agent") == 0) {
            return true;
        }
    }
    return false;
}

static void print_param(const struct ovnha_metadata *agent,
                        const struct ovnha_param *param)
{
    fputs(".TP\n.B ", stdout);
    print_text(param->name);
    putchar('\n');
    if (param->reloadable && can_reload(agent)) {
        fputs(".I (reloadable)\n", stdout);
    }
    print_text(param->longdesc);
    if (*param->fallback) {
        fputs("\n.br\nDefault: \\fB", stdout);
        print_text(param->fallback);
        fputs("\\fR", stdout);
    }
    putchar('\n');
}

static void print_action(const struct ovnha_ocf_action *action)
{
    fputs(".TP\n.B ", stdout);
    print_text(action->name);
    printf("\ntimeout %s", action->timeout);
    if (action->interval) {
        printf(", interval %s", action->interval);
    }
    if (action->role) {
        printf(", role %s", action->role);
    }
    putchar('\n');
}

static void print_line(const struct ovnha_metadata *agent, const char *line)
{
    const struct ovnha_param *param;
    const struct ovnha_ocf_action *action;

    if (strcmp(line, "@PARAMETERS@\n") == 0) {
        for (size_t i = 0; (param = ovnha_metadata_param(agent, i)); i++) {
            print_param(agent, param);
        }
    } else if (strcmp(line, "@OPERATIONS@\n") == 0) {
        for (action = agent->actions; action->name; action++) {
            print_action(action);
        }
    } else {
        fputs(line, stdout);
    }
}

int main(int argc, char *argv[])
{
    const struct ovnha_metadata agents[] = {
        ovnha_databases_metadata(),
        ovnha_northd_metadata,
        ovnha_relay_metadata(),
        ovnha_proxy_metadata,
    };
    char line[LINE_SIZE];

    for (size_t i = 0; argc == 2 && i < sizeof agents / sizeof agents[0]; i++) {
        if (strcmp(agents[i].name, argv[1]) == 0) {
            while (fgets(line, sizeof line, stdin)) {
                print_line(&agents[i], line);
            }
            return ferror(stdin) || fflush(stdout) != 0;
        }
    }
    fputs("usage: manual AGENT <TEMPLATE >PAGE\n", stderr);
    return 2;
}
