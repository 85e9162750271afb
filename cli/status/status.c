/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha status: how all nodes are, what is wrong, and what to do about it; with --watch
 * again and again, in place. */

#include "cli/base/common.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

#include <glib.h>

#include "cli/base/terminal.h"
#include "cli/view/lockout.h"
#include "cli/view/overview.h"
#include "examination.h"

static bool uses_colour(void)
{
    const char *no_colour = getenv("NO_COLOR"), *terminal = getenv("TERM");

    return isatty(STDOUT_FILENO) && !(no_colour && *no_colour) &&
           !(terminal && strcmp(terminal, "dumb") == 0);
}

/* In an outage, nothing may delay the status or distract from its cause. */
void ovnha_status_find(const struct ovnha_overview *overview,
                       struct ovnha_findings *findings)
{
    ovnha_overview_judge(overview, findings);
    if (overview->cluster_known && findings->worst != OVNHA_CRITICAL) {
        const struct ovnha_doctor_facts facts = ovnha_doctor_look(overview);

        ovnha_add_examination(&facts, findings);
    }
}

int ovnha_cli_show(FILE *out, const struct ovnha_cli *cli,
                   const struct ovnha_overview *overview)
{
    struct ovnha_findings findings;

    ovnha_status_find(overview, &findings);
    if (cli->json) {
        ovnha_cli_json_print(out, ovnha_overview_to_json(overview, &findings));
    } else if (overview->cluster_known || overview->helper_known) {
        ovnha_overview_print(out, overview, &findings, uses_colour(), cli->all);
    } else {
        fprintf(out == stdout ? stderr : out, "ovnha: %s\novnha: %s\n",
                overview->helper_trouble, overview->cluster_trouble);
        ovnha_print_lockout(out == stdout ? stderr : out, overview);
    }
    return ovnha_severities[findings.worst].code;
}

static int print(FILE *out, const struct ovnha_cli *cli)
{
    struct ovnha_overview *overview = ovnha_overview_gather(cli->resource, NULL);
    const int code = ovnha_cli_show(out, cli, overview);

    ovnha_overview_free(overview);
    return code;
}

/*
 * Again and again.
 */

#define EVERY_MS 2000

/* The other screen, no cursor, long lines cut; and back.  xterm's and ECMA-48's. */
#define BEGIN "\033[?1049h\033[?25l\033[?7l"
#define END   "\033[?7h\033[?25h\033[?1049l"

#define HOME       "\033[H"
#define CLEAR_LINE "\033[K"
#define CLEAR_REST "\033[J"

static volatile sig_atomic_t ended;

static void end(int signal)
{
    (void)signal;
    ended = 1;
}

/* All at once, or it would flicker.  The exit code. */
static int show(const struct ovnha_cli *cli)
{
    char *page = NULL;
    size_t size;
    FILE *memory = open_memstream(&page, &size);

    if (!memory) {
        return EXIT_UNKNOWN;
    }
    FILE *out = ovnha_terminal_filter(memory);
    const int code = print(out, cli);

    fclose(out);
    g_autoptr(GString) frame = g_string_new(HOME);

    g_string_append(frame, page);
    g_string_replace(frame, "\n", CLEAR_LINE "\n", 0);
    g_string_append(frame, CLEAR_REST);
    ovnha_terminal_control(stdout, frame->str);
    free(page);
    return code;
}

/* Whether it was the end. */
static bool wait_for_a_key(void)
{
    struct pollfd in = {.fd = STDIN_FILENO, .events = POLLIN};
    const int n = poll(&in, 1, EVERY_MS);
    char key = '\0';

    if (n < 0) {
        return errno != EINTR;
    }
    return n > 0 && (read(STDIN_FILENO, &key, 1) != 1 || key == 'q' || key == 'Q');
}

/* Until a person presses q or ends it with a signal; then the terminal is as it was. */
static int watch(const struct ovnha_cli *cli)
{
    static const int signals[] = {SIGINT, SIGTERM, SIGHUP, SIGQUIT};
    const struct sigaction action = {.sa_handler = end}; /* poll is interrupted */
    struct termios before, raw;
    int code;

    if (!isatty(STDOUT_FILENO) || tcgetattr(STDIN_FILENO, &before) != 0) {
        fprintf(stderr, "ovnha: --watch requires a terminal; in a script, run ovnha "
                        "status in a loop\n");
        return EXIT_UNKNOWN;
    }
    for (size_t i = 0; i < sizeof signals / sizeof signals[0]; i++) {
        sigaction(signals[i], &action, NULL);
    }
    signal(SIGTSTP, SIG_IGN); /* a stop would leave the terminal as it is now */
    raw = before;
    raw.c_lflag &= ~(tcflag_t)(ICANON | ECHO);
    tcsetattr(STDIN_FILENO, TCSANOW, &raw);
    ovnha_terminal_control(stdout, BEGIN);
    do {
        code = show(cli);
    } while (!ended && !wait_for_a_key() && !ended);
    ovnha_terminal_control(stdout, END);
    tcsetattr(STDIN_FILENO, TCSADRAIN, &before);
    return code;
}

int ovnha_cli_status(const struct ovnha_cli *cli)
{
    return cli->watch ? watch(cli) : print(stdout, cli);
}
