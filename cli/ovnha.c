/* SPDX-License-Identifier: Apache-2.0 */
/* The command line: the tables of commands and options.  Help, warnings and the
 * completion of bash come from these. */

#include <getopt.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "cli/base/common.h"
#include "cli/base/container_exec.h"
#include "cli/view/cluster.h"

static const struct {
    const char *name;
    int (*run)(const struct ovnha_cli *cli);
    const char *operands;
    const char *help;
    const char *example; /* what follows the name */
    bool changes;        /* something: then --dry-run is not passed over */
} commands[] = {
    {"status", ovnha_cli_status, "", "Show cluster status, problems and suggested actions",
     "--watch", false},
    {"metrics", ovnha_cli_metrics, "", "Print or serve Prometheus metrics",
     "--listen 9176", false},
    {"accept-loss", ovnha_cli_accept_loss, "",
     "Use this node's databases when no node can be promoted", "--yes", true},
    {"salvage", ovnha_cli_salvage, "[NAME...]",
     "List and recover writes that were lost in a failover", "--apply NAME", true},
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
    {"doctor", ovnha_cli_doctor, "", "Check the configuration for known mistakes",
     "--cib cib.xml", false},
    {"history", ovnha_cli_history, "", "List past role changes with cause and duration",
     "--json", false},
    {"timeline", ovnha_cli_timeline, "[LOG...]", "Show the steps of the last failover",
     "--since 2h", false},
    {"switchover", ovnha_cli_switchover, "[NODE]", "Move the active role to another node",
     "--yes node2", true},
    {"standby", ovnha_cli_standby, "NODE", "Stop all resources on a node, after a switchover",
     "node2", true},
    {"unstandby", ovnha_cli_unstandby, "NODE", "Return a node to service", "node2", true},
    {"ban", ovnha_cli_ban, "[NODE]", "Demote the active node and ban it from promotion",
     "--yes", true},
    {"clear", ovnha_cli_clear, "[NODE]", "Clear promotion bans and recorded failures", "node2",
     true},
    {"manual", ovnha_cli_manual, "promote|demote",
     "Change this node's role while the resource is unmanaged", "demote", true},
    {"maintenance", ovnha_cli_maintenance, "on|off NODE", "Former name of standby and unstandby",
     "on node2", true},
    {"promote", ovnha_cli_promote, "[NODE]", "Former name of clear", "node2", true},
    {"demote", ovnha_cli_demote, "[NODE]", "Former name of ban", "--yes", true},
};

#define N_COMMANDS (sizeof commands / sizeof commands[0])

static struct ovnha_cli cli;
static const char *timeout;
static bool version;

#define STANDBY "standby, unstandby, maintenance"
#define MOVES   "reinit, switchover, ban, clear, promote, demote, " STANDBY

static const struct {
    const char *name;
    char letter;
    const char *argument; /* NULL: none */
    const char *commands; /* "A, B": that use it; NULL: all do */
    const char *help;
    void *sets; /* a bool; with an argument, a const char * */
} options[] = {
    {"resource", 'r', "RESOURCE", NULL,
     "Select the resource, if several run on this node", &cli.resource},
    {"json", 'j', NULL, "status, salvage, kept, verify, doctor, history, timeline, " MOVES,
     "Print JSON", &cli.json},
    {"yes", 'y', NULL, "accept-loss, salvage, restore, " MOVES,
     "Proceed without a preview or confirmation", &cli.yes},
    {"timeout", 'T', "S", "accept-loss, verify, manual, " MOVES,
     "Wait at most S seconds, by default 180",
     &timeout},
    {"dry-run", 'n', NULL, "reinit, switchover, " STANDBY, "Run only the preliminary checks",
     &cli.dry_run},
    {"force", 'f', NULL, "salvage, standby, ban, manual, maintenance, demote",
     "Proceed even if no node can serve clients afterwards", &cli.force},
    {"to", 't', "DIR", "backup", "Write the backup to DIR, which must not exist", &cli.to},
    {"all", 'a', NULL, "status, salvage, timeline", "Show more details", &cli.all},
    {"done", 'd', NULL, "salvage", "Mark the lost writes in NAME as reviewed", &cli.done},
    {"apply", 'A', NULL, "salvage", "Send the lost changes to the active server", &cli.apply},
    {"list", 'l', NULL, "doctor", "List the checks", &cli.list},
    {"since", 's', "TIME", "timeline",
     "Show all failovers since TIME: '2026-01-31 09:30', 2h", &cli.since},
    {"log", 'L', "FILE", "timeline", "Also read another node's log; can be repeated", cli.log},
    {"svg", 'g', "FILE", "timeline", "Draw the last failover as an SVG file", &cli.svg},
    {"cib", 'c', "FILE", "doctor, timeline", "Read this CIB file instead of the cluster's",
     &cli.cib},
    {"watch", 'w', NULL, "status", "Refresh continuously; press q to quit", &cli.watch},
    {"listen", 'N', "WHERE", "metrics", "Serve GET /metrics at [ADDRESS:]PORT", &cli.listen},
    {"public", 'p', NULL, "metrics", "Allow listening on a non-loopback address",
     &cli.is_public},
    {"help", 'h', NULL, NULL, "Show general or command-specific help", &cli.help},
    {"version", 'V', NULL, NULL, "Print the version", &version},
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
    {"salvage", "force", "Also apply changes that conflict with later ones"},
    {"manual", "force", "Proceed even if Pacemaker manages the resource"},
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
        fprintf(out, "  %-11s %-14s  %s\n", commands[i].name, commands[i].operands,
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

static bool take_option(size_t i)
{
    if (options[i].sets == cli.log && cli.n_logs == OVNHA_CLI_LOGS_MAX) {
        fprintf(stderr, "ovnha: too many logs: at most %d are supported\n", OVNHA_CLI_LOGS_MAX);
        return false;
    }
    if (options[i].sets == cli.log) {
        cli.log[cli.n_logs++] = optarg;
    } else if (options[i].argument) {
        *(const char **)options[i].sets = optarg;
    } else {
        *(bool *)options[i].sets = true;
    }
    return true;
}

/* Not an exit code. */
enum { GO_ON = -1 };

static int read_options(int argc, char *argv[], bool given[N_OPTIONS])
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
    while (!version) {
        const int letter = getopt_long(argc, argv, letters, longs, NULL);
        size_t i = 0;

        while (i < N_OPTIONS && options[i].letter != letter) {
            i++;
        }
        if (i == N_OPTIONS) {
            return letter == -1 ? GO_ON : usage(stderr);
        }
        if (!take_option(i)) {
            return EXIT_UNKNOWN;
        }
        given[i] = true;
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

static int run(size_t command, const bool given[N_OPTIONS])
{
    const char *name = commands[command].name;
    const size_t n_operands = count_operands(commands[command].operands);

    if (cli.help) {
        return usage_of(command);
    }
    if (cli.n_operands > n_operands) {
        fprintf(stderr, "ovnha: %s: unexpected operand '%s'; see 'ovnha %s --help'\n",
                name, cli.operand[n_operands], name);
        return EXIT_UNKNOWN;
    }
    for (size_t i = 0; i < N_OPTIONS; i++) {
        if (!given[i] || is_used_by(i, name)) {
            continue;
        }
        /* Whoever only wants to look must not have it done. */
        if (options[i].sets == &cli.dry_run && commands[command].changes) {
            fprintf(stderr, "ovnha: %s does not support --dry-run\n", name);
            return EXIT_UNKNOWN;
        }
        fprintf(stderr, "ovnha: %s does not use --%s\n", name, options[i].name);
        if (!options[i].argument) {
            *(bool *)options[i].sets = false;
        }
    }
    return commands[command].run(&cli);
}

int main(int argc, char *argv[])
{
    bool given[N_OPTIONS] = {false};

    if (argc > 3 && strcmp(argv[1], OVNHA_CLI_LAUNCHER_OPTION) == 0) {
        return ovnha_cli_container_launch(argv + 2);
    }
    const int code = read_options(argc, argv, given);

    if (code != GO_ON) {
        return code;
    }
    if (timeout && !read_timeout()) {
        return EXIT_UNKNOWN;
    }
    for (size_t i = 0; i < N_COMMANDS && optind < argc; i++) {
        if (strcmp(argv[optind], commands[i].name) == 0) {
            cli.operand = argv + optind + 1;
            cli.n_operands = (size_t)(argc - optind - 1);
            return run(i, given);
        }
    }
    if (cli.help) {
        return usage(stdout);
    }
    if (optind < argc) {
        fprintf(stderr, "ovnha: unknown command '%s'\n\n", argv[optind]);
    }
    return usage(stderr);
}
