/* SPDX-License-Identifier: Apache-2.0 */
/* The command line: the tables of commands and options.  Help, warnings and the
 * completion of bash come from these. */

#include <getopt.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "cli/base/common.h"
#include "cli/view/cluster.h"

static const struct {
    const char *name;
    int (*run)(const struct ovnha_cli *cli);
    const char *operands;
    const char *help;
    bool changes; /* something: then --dry-run is not passed over */
} commands[] = {
    {"status", ovnha_cli_status, "", "how all nodes are, what is wrong, and what to do",
     false},
    {"metrics", ovnha_cli_metrics, "", "the same for Prometheus", false},
    {"accept-loss", ovnha_cli_accept_loss, "",
     "let this node's copy serve, where no rule can choose one", true},
    {"salvage", ovnha_cli_salvage, "[COPY...]",
     "copies that were overwritten, and the rows that only they had", true},
    {"backup", ovnha_cli_backup, "", "save the databases into a new directory", true},
    {"restore", ovnha_cli_restore, "DIR|FILE",
     "replace the content of the databases by a backup", true},
    {"verify", ovnha_cli_verify, "",
     "check all nodes' database files and compare their contents", true},
    {"reinit", ovnha_cli_reinit, "NODE", "rebuild a replica from the active server", true},
    {"doctor", ovnha_cli_doctor, "", "known mistakes in the configuration", false},
    {"timeline", ovnha_cli_timeline, "[LOG...]",
     "what happened in the last failover, and when", false},
    {"switchover", ovnha_cli_switchover, "[NODE]",
     "move the role to another node, or to NODE", true},
    {"maintenance", ovnha_cli_maintenance, "on|off NODE",
     "take NODE out of service, or back", true},
    {"promote", ovnha_cli_promote, "[NODE]", "let a node be promoted again", true},
    {"demote", ovnha_cli_demote, "[NODE]", "take the role away, and keep it away", true},
};

#define N_COMMANDS (sizeof commands / sizeof commands[0])

static struct ovnha_cli cli;
static const char *timeout;
static bool version;

#define MOVES "reinit, switchover, maintenance, promote, demote"

static const struct {
    const char *name;
    char letter;
    const char *argument; /* NULL: none */
    const char *commands; /* "A, B": that use it; NULL: all do */
    const char *help;
    void *sets; /* a bool; with an argument, a const char * */
} options[] = {
    {"resource", 'r', "NAME", NULL, "which resource; needed where several run here",
     &cli.resource},
    {"json", 'j', NULL, "status, salvage, verify, doctor, timeline, " MOVES,
     "print JSON, for programs", &cli.json},
    {"yes", 'y', NULL, "accept-loss, salvage, restore, " MOVES,
     "do it; without this the command explains, or asks", &cli.yes},
    {"timeout", 'T', "S", "accept-loss, verify, " MOVES,
     "how long to wait, in seconds; 180 by default", &timeout},
    {"dry-run", 'n', NULL, "reinit, switchover, maintenance",
     "only look whether it can be done", &cli.dry_run},
    {"force", 'f', NULL, "salvage, maintenance, demote",
     "salvage: include conflicting changes; others: even if no node can serve then",
     &cli.force},
    {"to", 't', "DIR", "backup", "where it goes; DIR must not be there yet", &cli.to},
    {"all", 'a', NULL, "salvage, timeline", 
     "timeline: more details; salvage: also daemons' rows and rows deleted since", &cli.all},
    {"done", 'd', NULL, "salvage", "mark the preserved databases as reviewed", &cli.done},
    {"apply", 'A', NULL, "salvage",
     "send the lost changes to the active server; preview without --yes", &cli.apply},
    {"list", 'l', NULL, "doctor", "name its checks", &cli.list},
    {"since", 's', "TIME", "timeline", "all since then ('2026-01-31 09:30', 2h)",
     &cli.since},
    {"log", 'L', "FILE", "timeline", "another node's log, too; may be repeated", cli.log},
    {"svg", 'g', "FILE", "timeline", "draw the last one into FILE", &cli.svg},
    {"cib", 'c', "FILE", "doctor, timeline", "look at this CIB, not at this node",
     &cli.cib},
    {"watch", 'w', NULL, "status", "again and again; q ends it", &cli.watch},
    {"listen", 'N', "WHERE", "metrics", "answer GET /metrics at [ADDRESS:]PORT",
     &cli.listen},
    {"public", 'p', NULL, "metrics", "also where other hosts reach it", &cli.is_public},
    {"help", 'h', NULL, NULL, "this; behind a command, that command's", &cli.help},
    {"version", 'V', NULL, NULL, "print the version", &version},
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

/* Of more than two, each command's own help tells. */
static bool is_of_few(size_t option)
{
    const char *names = options[option].commands;
    const char *comma = names ? strchr(names, ',') : NULL;

    return names && !(comma && strchr(comma + 1, ','));
}

static void print_option(FILE *out, size_t i, bool of_whom)
{
    char name[32];

    snprintf(name, sizeof name, "--%s %s", options[i].name,
             options[i].argument ? options[i].argument : "");
    fprintf(out, "  %-16s %s%s%s%s (-%c)\n", name, of_whom ? "of " : "",
            of_whom ? options[i].commands : "", of_whom ? ": " : "", options[i].help,
            options[i].letter);
}

static int usage(FILE *out)
{
    fprintf(out, "usage: ovnha [OPTIONS] COMMAND [OPERAND]\n\n");
    for (size_t i = 0; i < N_COMMANDS; i++) {
        fprintf(out, "  %-11s %-11s  %s\n", commands[i].name, commands[i].operands,
                commands[i].help);
    }
    fputc('\n', out);
    for (size_t i = 0; i < N_OPTIONS; i++) {
        print_option(out, i, is_of_few(i));
    }
    fprintf(out, "\nExit codes: 0 all is well, or done; 1 look at it; 2 not done, or not "
                 "served; 3 not known.\n");
    return out == stdout ? EXIT_OK : EXIT_UNKNOWN;
}

static int usage_of(size_t command)
{
    printf("usage: ovnha %s [OPTIONS] %s\n\n%s\n\n", commands[command].name,
           commands[command].operands, commands[command].help);
    for (size_t i = 0; i < N_OPTIONS; i++) {
        if (is_used_by(i, commands[command].name)) {
            print_option(stdout, i, false);
        }
    }
    printf("\novnha(8) says more.\n");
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
            "ovnha: --timeout takes seconds, a day at most; that is none of it: '%s'\n",
            timeout);
    return false;
}

static bool take_option(size_t i)
{
    if (options[i].sets == cli.log && cli.n_logs == OVNHA_CLI_LOGS_MAX) {
        fprintf(stderr, "ovnha: more than %d logs are too many\n", OVNHA_CLI_LOGS_MAX);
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
        fprintf(stderr, "ovnha: %s takes no '%s' (ovnha %s --help)\n", name,
                cli.operand[n_operands], name);
        return EXIT_UNKNOWN;
    }
    for (size_t i = 0; i < N_OPTIONS; i++) {
        if (!given[i] || is_used_by(i, name)) {
            continue;
        }
        /* Whoever only wants to look must not have it done. */
        if (options[i].sets == &cli.dry_run && commands[command].changes) {
            fprintf(stderr, "ovnha: %s takes no --dry-run\n", name);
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
        fprintf(stderr, "ovnha: there is no command '%s'\n\n", argv[optind]);
    }
    return usage(stderr);
}
