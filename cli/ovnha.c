/* SPDX-License-Identifier: Apache-2.0 */
/* The command line: the tables of commands and options.  Help, warnings and the
 * completion of bash come from these. */

#include <getopt.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/base/common.h"
#include "cli/base/container_exec.h"
#include "cli/base/program.h"
#include "cli/base/spelling.h"
#include "cli/base/terminal.h"
#include "cli/view/cluster.h"

static const struct {
    const char *name;
    int (*run)(const struct ovnha_cli *cli);
    const char *operands;
    const char *help;
    const char *example; /* what follows the name */
    bool changes;        /* always; see also MAKES_CHANGE */
} commands[] = {
    {"status", ovnha_cli_status, "", "Show cluster status, problems and suggested actions",
     "--watch", false},
    {"metrics", ovnha_cli_metrics, "", "Print or serve Prometheus metrics",
     "--listen 9176", false},
    {"accept-loss", ovnha_cli_accept_loss, "",
     "Use this node's databases when no node can be promoted", "--yes", true},
    {"undo", ovnha_cli_undo, "[ID...]", "Revert the Northbound changes of a time window",
     "--since 14:03 --until 14:05", true},
    {"salvage", ovnha_cli_salvage, "[NAME|DIR...]",
     "Recover writes that a failover lost, or rows from a backup", "--apply NAME", false},
    {"kept", ovnha_cli_kept, "", "List the old database files that this node keeps",
     "--json", false},
    {"backup", ovnha_cli_backup, "", "Back up the databases to a new directory",
     "--to /srv/backup/ovn", true},
    {"restore", ovnha_cli_restore, "DIR|FILE", "Replace the databases' contents with a backup",
     "--yes /srv/backup/ovn", true},
    {"verify", ovnha_cli_verify, "", "Check and compare the databases of all nodes", "--json",
     true},
    {"reinit", ovnha_cli_reinit, "NODE", "Rebuild a replica from the active server",
     "--yes node2", true},
    {"upgrade-check", ovnha_cli_upgrade_check, "DIR",
     "Try the schemas of a new OVN version on the data", "/root/new-ovn", false},
    {"doctor", ovnha_cli_doctor, "", "Check the configuration for known mistakes",
     "--cib cib.xml", false},
    {"history", ovnha_cli_history, "", "List past incidents with their causes and outages",
     "--json", false},
    {"timeline", ovnha_cli_timeline, "[REPORT...]", "Show the steps of the last incident",
     "--since 2h", false},
    {"report", ovnha_cli_report, "[FILE]", "Write an archive for a support ticket",
     "/tmp/report.tar.gz", true},
    {"switchover", ovnha_cli_switchover, "[NODE]", "Move the active role to another node",
     "--yes node2", true},
    {"standby", ovnha_cli_standby, "NODE", "Stop all resources on a node, after a switchover",
     "node2", true},
    {"unstandby", ovnha_cli_unstandby, "NODE", "Return a node to service", "node2", true},
    {"restart", ovnha_cli_restart, "", "Restart the instances one at a time",
     "--set ovn_user=openvswitch", true},
    {"ban", ovnha_cli_ban, "[NODE]", "Demote the active node and ban it from promotion",
     "--yes", true},
    {"clear", ovnha_cli_clear, "[NODE]", "Clear bans and failures, and enable the resource",
     "node2", true},
    {"manual", ovnha_cli_manual, "promote|demote",
     "Change this node's role while the resource is unmanaged", "demote", true},
    {"maintenance", ovnha_cli_maintenance, "on|off NODE", "Alias of standby and unstandby",
     "on node2", true},
    {"promote", ovnha_cli_clear, "[NODE]", "Alias of clear", "node2", true},
    {"demote", ovnha_cli_ban, "[NODE]", "Alias of ban", "--yes", true},
};

#define N_COMMANDS (sizeof commands / sizeof commands[0])

static struct ovnha_cli cli;
static const char *timeout;
static bool version;

#define STANDBY "standby, unstandby, maintenance"
#define MOVES   "reinit, restart, switchover, ban, clear, promote, demote, " STANDBY

/* A command that changes something never ignores an option, unless it is HARMLESS. */
enum effect {
    DECISIVE,     /* selects what is done, or to what */
    MAKES_CHANGE, /* the same, and a command that uses it changes something */
    HARMLESS,     /* affects only the output or the waiting time, or grants a permission */
};

static const struct {
    const char *name;
    char letter;
    const char *argument; /* NULL: none */
    const char *commands; /* "A, B": that use it; NULL: all do */
    const char *help;
    void *sets; /* a bool; with an argument, a const char * */
    enum effect effect;
} options[] = {
    {"resource", 'r', "RESOURCE", NULL,
     "Select the resource, if several run on this node", &cli.resource, DECISIVE},
    {"json", 'j', NULL, "status, undo, salvage, kept, verify, doctor, history, timeline, " MOVES,
     "Print JSON", &cli.json, HARMLESS},
    {"yes", 'y', NULL, "accept-loss, undo, salvage, restore, " MOVES,
     "Proceed without a preview or confirmation", &cli.yes, HARMLESS},
    {"timeout", 'T', "S", "accept-loss, verify, report, manual, " MOVES,
     "Wait at most S seconds, by default 180",
     &timeout, HARMLESS},
    {"dry-run", 'n', NULL, "reinit, restart, switchover, " STANDBY,
     "Run only the preliminary checks", &cli.dry_run, DECISIVE},
    {"force", 'f', NULL, "undo, salvage, switchover, standby, restart, ban, manual, maintenance, demote",
     "Proceed even if no node can serve clients afterwards", &cli.force, HARMLESS},
    {"set", 'S', "SETTING", "restart", "Change a parameter, as NAME=VALUE; can be repeated",
     cli.set, DECISIVE},
    {"to", 't', "DIR", "backup", "Write the backup to a new DIR, or into an existing DIR/",
     &cli.to, DECISIVE},
    {"expire", 'e', "TIME", "backup", "Then delete backups from before TIME, such as 14d, but keep seven",
     &cli.expire, DECISIVE},
    {"all", 'a', NULL, "status, salvage, timeline", "Show more details",
     &cli.all, HARMLESS},
    {"done", 'd', NULL, "salvage", "Mark NAME, or a quarantined file, as reviewed",
     &cli.done, MAKES_CHANGE},
    {"apply", 'A', NULL, "salvage", "Send the lost changes to the active server",
     &cli.apply, MAKES_CHANGE},
    {"convert", 'C', NULL, "restore", "Convert files of another OVN version to the running schema",
     &cli.convert, DECISIVE},
    {"list", 'l', NULL, "doctor", "List the checks", &cli.list, DECISIVE},
    {"since", 's', "TIME", "undo, timeline",
     "Show all incidents since TIME: '2026-01-31 09:30', 2h", &cli.since, DECISIVE},
    {"until", 'u', "TIME", "undo", "End the window at TIME instead of now", &cli.until,
     DECISIVE},
    {"table", 'b', "TABLES", "undo", "Select transactions that change one of these: NAT,ACL",
     &cli.table, DECISIVE},
    {"action", 'k', "ACTIONS", "undo", "Select by kind of change: inserted, updated, deleted",
     &cli.action, DECISIVE},
    {"log", 'L', "FILE", "timeline", "Read this report, like an operand; can be repeated",
     cli.log, DECISIVE},
    {"svg", 'g', "FILE", "timeline", "Draw the last incident as an SVG file",
     &cli.svg, DECISIVE},
    {"cib", 'c', "FILE", "doctor, timeline", "Read this CIB file instead of the cluster's",
     &cli.cib, DECISIVE},
    {"preflight", 'P', "FILE", "doctor", "Check that the cluster has what this new CIB relies on",
     &cli.preflight, DECISIVE},
    {"watch", 'w', NULL, "status", "Refresh continuously; press q to quit",
     &cli.watch, HARMLESS},
    {"listen", 'N', "WHERE", "metrics", "Serve GET /metrics at [ADDRESS:]PORT",
     &cli.listen, DECISIVE},
    {"public", 'p', NULL, "metrics", "Allow listening on a non-loopback address",
     &cli.is_public, HARMLESS},
    {"help", 'h', NULL, NULL, "Show general or command-specific help",
     &cli.help, HARMLESS},
    {"version", 'V', NULL, NULL, "Print the version", &version, HARMLESS},
};

#define N_OPTIONS (sizeof options / sizeof options[0])

/*
 * Help.
 */

static bool is_used_by(size_t option, const char *command)
{
    const char *names = options[option].commands;
    const size_t length = strlen(command);

    for (const char *at = names ? strstr(names, command) : NULL; at;
         at = strstr(at + 1, command)) {
        if ((at == names || at[-1] == ' ') && (!at[length] || at[length] == ',')) {
            return true;
        }
    }
    return !names;
}

/* For options that mean something else with one command. */
static const struct {
    const char *command, *option, *help;
} special_help[] = {
    {"switchover", "force", "Wait at most a minute for a relay; accept an unverified node"},
    {"salvage", "force", "Also apply changes that conflict with later ones"},
    {"undo", "force", "Also revert values that later transactions have changed"},
    {"timeline", "cib", "Select the resource of this CIB file"},
    {"undo", "since", "Begin the window at TIME: 14:03, '20 min ago', ISO 8601"},
    {"manual", "force", "Proceed even if Pacemaker manages the resource"},
    {"restart", "force", "Proceed even if clients lose the service"},
    {"restart", "timeout", "Wait at most S seconds for each node, by default 180"},
    {"salvage", "all", "Include rows that OVN's daemons write, and rows deleted later"},
};

static void print_option(FILE *out, size_t i, const char *command)
{
    const char *help = options[i].help;
    char name[32];

    for (size_t k = 0; k < sizeof special_help / sizeof special_help[0]; k++) {
        if (strcmp(special_help[k].command, command) == 0 &&
            strcmp(special_help[k].option, options[i].name) == 0) {
            help = special_help[k].help;
        }
    }
    snprintf(name, sizeof name, "--%s %s", options[i].name,
             options[i].argument ? options[i].argument : "");
    fprintf(out, "  %-19s %s (-%c)\n", name, help, options[i].letter);
}

static int usage(FILE *out)
{
    fprintf(out, "usage: ovnha [OPTIONS] COMMAND [OPERAND]\n\nCommands:\n");
    for (size_t i = 0; i < N_COMMANDS; i++) {
        fprintf(out, "  %-13s %-14s  %s\n", commands[i].name, commands[i].operands,
                commands[i].help);
    }
    fprintf(out, "\nGlobal options:\n");
    for (size_t i = 0; i < N_OPTIONS; i++) {
        if (!options[i].commands) {
            print_option(out, i, "");
        }
    }
    fprintf(out, "\n'ovnha COMMAND --help' shows a command's options and an example.\n");
    fprintf(out, "\nExit status: 0 success, 1 warning, 2 critical or failed, 3 unknown.\n");
    return out == stdout ? EXIT_OK : EXIT_UNKNOWN;
}

static int usage_of(size_t command)
{
    const char *name = commands[command].name;

    printf("usage: ovnha %s [OPTIONS] %s\n\n%s.\n\nOptions:\n", name,
           commands[command].operands, commands[command].help);
    for (size_t i = 0; i < N_OPTIONS; i++) {
        if (is_used_by(i, name)) {
            print_option(stdout, i, name);
        }
    }
    printf("\nExample:\n  ovnha %s %s\n\nSee ovnha(8) for details.\n", name,
           commands[command].example);
    return EXIT_OK;
}

/*
 * What was typed.
 */

/* More than that is a slip of the hand. */
#define TIMEOUT_MAX_MS (24 * 60 * 60 * 1000L)

/* Seconds, or what Pacemaker takes for a time: "2min". */
static bool read_timeout(void)
{
    const long long given = ovnha_cli_msec(timeout);

    if (given > 0 && given <= TIMEOUT_MAX_MS) {
        cli.timeout_ms = (long)given;
        return true;
    }
    fprintf(stderr,
            "ovnha: invalid --timeout '%s': expected a positive duration of at most 24h\n",
            timeout);
    return false;
}

/* One option on the command line. */
struct given {
    bool is_given;
    const char *value; /* the first one */
    const char *other; /* a later value that differs, or NULL */
};

static bool take_option(size_t i, struct given *given)
{
    if (!given->is_given) {
        *given = (struct given){true, options[i].argument ? optarg : NULL, NULL};
    } else if (given->value && strcmp(given->value, optarg) != 0 &&
               options[i].sets != cli.set) {
        given->other = optarg;
    }
    if (options[i].sets == cli.set && cli.n_sets == OVNHA_CLI_SETS_MAX) {
        fprintf(stderr, "ovnha: too many --set options: at most %d are supported\n",
                OVNHA_CLI_SETS_MAX);
        return false;
    }
    if (options[i].sets == cli.log && cli.n_logs == OVNHA_CLI_LOGS_MAX) {
        fprintf(stderr, "ovnha: too many --log options: at most %d are supported\n", OVNHA_CLI_LOGS_MAX);
        return false;
    }
    if (options[i].sets == cli.log) {
        cli.log[cli.n_logs++] = optarg;
    } else if (options[i].sets == cli.set) {
        cli.set[cli.n_sets++] = optarg;
    } else if (options[i].argument) {
        *(const char **)options[i].sets = optarg;
    } else {
        *(bool *)options[i].sets = true;
    }
    return true;
}

/* Not an exit code. */
enum { GO_ON = -1 };

static void print_synopsis(size_t command)
{
    const char *name = commands[command].name, *operands = commands[command].operands;

    fprintf(stderr, "usage: ovnha %s", name);
    for (size_t i = 0; i < N_OPTIONS; i++) {
        const char *argument = options[i].argument;

        if (is_used_by(i, name) && options[i].sets != &version) {
            fprintf(stderr, " [--%s%s%s]", options[i].name, argument ? " " : "",
                    argument ? argument : "");
        }
    }
    fprintf(stderr, "%s%s\n", operands[0] ? " " : "", operands);
}

/* It is unknown whether the option takes a value, so any word may be the command. */
static int refuse_invalid_option(int argc, char *argv[], const struct option *longs)
{
    ovnha_cli_report_option(argv, longs);
    for (int word = 1; word < argc; word++) {
        for (size_t i = 0; i < N_COMMANDS; i++) {
            if (strcmp(argv[word], commands[i].name) == 0) {
                print_synopsis(i);
                return EXIT_UNKNOWN;
            }
        }
    }
    return EXIT_UNKNOWN;
}

static int refuse_unknown_command(const char *typed)
{
    const char *names[N_COMMANDS];

    for (size_t i = 0; i < N_COMMANDS; i++) {
        names[i] = commands[i].name;
    }
    ovnha_cli_report_command(typed, names, N_COMMANDS);
    return EXIT_UNKNOWN;
}

static int read_options(int argc, char *argv[], struct given given[N_OPTIONS])
{
    struct option longs[N_OPTIONS + 1] = {{NULL, 0, NULL, 0}};
    char letters[2 * N_OPTIONS + 1] = "", *end = letters;

    for (size_t i = 0; i < N_OPTIONS; i++) {
        const bool takes_one = options[i].argument;

        longs[i] = (struct option){options[i].name, takes_one, NULL, options[i].letter};
        *end++ = options[i].letter;
        if (takes_one) {
            *end++ = ':';
        }
    }
    opterr = 0;
    while (!version) {
        const int letter = getopt_long(argc, argv, letters, longs, NULL);
        size_t i = 0;

        while (i < N_OPTIONS && options[i].letter != letter) {
            i++;
        }
        if (i == N_OPTIONS) {
            return letter == -1 ? GO_ON : refuse_invalid_option(argc, argv, longs);
        }
        if (!take_option(i, &given[i])) {
            return EXIT_UNKNOWN;
        }
    }
    printf("ovnha %s\n", PACKAGE_VERSION);
    return EXIT_OK;
}

/* As many as its usage has words; "...": any number. */
static size_t count_operands(const char *operands)
{
    size_t n = operands[0] != '\0';

    for (const char *c = strchr(operands, ' '); c; c = strchr(c + 1, ' ')) {
        n++;
    }
    return strstr(operands, "...") ? SIZE_MAX : n;
}

static bool makes_change(size_t command, const struct given given[N_OPTIONS])
{
    for (size_t i = 0; i < N_OPTIONS; i++) {
        if (given[i].is_given && options[i].effect == MAKES_CHANGE &&
            is_used_by(i, commands[command].name)) {
            return true;
        }
    }
    return commands[command].changes;
}

static void report_unsupported(size_t command, size_t i, const char *value)
{
    const char *name = commands[command].name;

    fprintf(stderr, "ovnha: %s does not support --%s%s%s, so nothing was changed; ", name,
            options[i].name, value ? " " : "", value ? value : "");
    if (value && strstr(commands[command].operands, "NODE")) {
        fprintf(stderr, "to select a node, run 'ovnha %s %s'\n", name,
                commands[command].operands);
    } else {
        fprintf(stderr, "'ovnha %s --help' describes what it can do\n", name);
    }
}

/* Whether the command will act on the option as it was typed.  If not, reports why. */
static bool honors(size_t command, size_t i, const struct given *given)
{
    const char *name = commands[command].name, *option = options[i].name;

    if (!is_used_by(i, name)) {
        report_unsupported(command, i, given->value);
    } else if (given->other) {
        fprintf(stderr,
                "ovnha: %s got both --%s '%s' and --%s '%s', so nothing was changed; "
                "give only one of them\n",
                name, option, given->value, option, given->other);
    } else if (given->value && (!given->value[0] || given->value[0] == '-')) {
        /* An empty shell variable leaves no value, or takes the next option as one. */
        fprintf(stderr,
                "ovnha: %s got --%s '%s', so nothing was changed; give a %s that is not "
                "empty and does not start with '-'\n",
                name, option, given->value, options[i].argument);
    } else {
        return true;
    }
    return false;
}

static bool accepts_options(size_t command, const struct given given[N_OPTIONS])
{
    const bool is_strict = makes_change(command, given);

    for (size_t i = 0; is_strict && i < N_OPTIONS; i++) {
        if (given[i].is_given && options[i].effect != HARMLESS &&
            !honors(command, i, &given[i])) {
            return false;
        }
    }
    return true;
}

static bool accepts_operands(size_t command)
{
    const char *name = commands[command].name;
    const size_t n_operands = count_operands(commands[command].operands);

    if (cli.n_operands > n_operands) {
        fprintf(stderr, "ovnha: %s: unexpected operand '%s'; see 'ovnha %s --help'\n",
                name, cli.operand[n_operands], name);
    }
    return cli.n_operands <= n_operands;
}

static void ignore_unused_options(const char *name, const struct given given[N_OPTIONS])
{
    for (size_t i = 0; i < N_OPTIONS; i++) {
        if (!given[i].is_given || is_used_by(i, name)) {
            continue;
        }
        fprintf(stderr, "ovnha: %s does not use --%s, and %s; see 'ovnha %s --help'\n", name,
                options[i].name,
                options[i].sets == &cli.json ? "prints text instead" : "continues without it",
                name);
        if (!options[i].argument) {
            *(bool *)options[i].sets = false;
        }
    }
}

/* Operands without brackets are required. */
static bool has_operands(size_t command)
{
    const char *operands = commands[command].operands;

    if (operands[0] == '[' || cli.n_operands == count_operands(operands)) {
        return true;
    }
    if (commands[command].run == ovnha_cli_restore) {
        fprintf(stderr, "ovnha: restore requires one operand: a backup directory or a "
                        "database file\n");
    } else {
        fprintf(stderr, "usage: ovnha %s %s\n", commands[command].name, operands);
    }
    return false;
}

static int run(size_t command, const struct given given[N_OPTIONS])
{
    if (cli.help) {
        return usage_of(command);
    }
    if (!accepts_options(command, given) || !accepts_operands(command)) {
        print_synopsis(command);
        return EXIT_UNKNOWN;
    }
    ignore_unused_options(commands[command].name, given);
    return has_operands(command) ? commands[command].run(&cli) : EXIT_UNKNOWN;
}

/* The PATH of cron, or of su without a login, lacks Pacemaker's tools.  The caller's
 * directories still come first. */
static void complete_path(void)
{
    const char *given = getenv("PATH");
    char *path;

    if (asprintf(&path, "%s%s" OVNHA_CLI_USUAL_PATH, given ? given : "",
                 given && given[0] ? ":" : "") >= 0) {
        setenv("PATH", path, 1);
        free(path);
    }
}

int main(int argc, char *argv[])
{
    struct given given[N_OPTIONS] = {{false, NULL, NULL}};

    if (argc > 3 && strcmp(argv[1], OVNHA_CLI_LAUNCHER_OPTION) == 0) {
        return ovnha_cli_container_launch(argv + 2);
    }
    ovnha_terminal_protect();
    complete_path();
    const int code = read_options(argc, argv, given);

    if (code != GO_ON) {
        return code;
    }
    if (timeout && !read_timeout()) {
        return EXIT_UNKNOWN;
    }
    for (size_t i = 0; i < N_COMMANDS && optind < argc; i++) {
        if (strcmp(argv[optind], commands[i].name) == 0) {
            cli.command = commands[i].name;
            cli.operand = argv + optind + 1;
            cli.n_operands = (size_t)(argc - optind - 1);
            return run(i, given);
        }
    }
    if (cli.help) {
        return usage(stdout);
    }
    return optind < argc ? refuse_unknown_command(argv[optind]) : usage(stderr);
}
