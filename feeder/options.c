/* SPDX-License-Identifier: Apache-2.0 */
/* Parses the command line. */
#include "options.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gate/command_line.h"
#include "gate/control.h"
#include "gate/log.h"

#define DEFAULT_ANSWER_TIMEOUT_MS 30000
#define DEFAULT_TIMEOUT_MS        120000
#define MAX_TIMEOUT_MS            86400000

static const char usage[] =
    "Usage: ovnha-feeder --database FILE --listen SOCKET --active SOURCE\n"
    "         --control SOCKET --pidfile FILE [--user USER[:GROUP]] [--detach]\n"
    "         [--hold] [--full] [--answer-timeout MS] [--timeout MS]\n"
    "         [--replica SOCKET]\n"
    "         [--private-key FILE --certificate FILE --ca-cert FILE]\n"
    "         [--ssl-protocols LIST] [--ssl-ciphers LIST] [--ssl-ciphersuites LIST]\n"
    "       ovnha-feeder --relay DATABASE [--client-resume] --listen SOCKET ...\n"
    "       ovnha-feeder --answer QUESTION --database FILE --server SOCKET\n"
    "       ovnha-feeder --keep KEY --database FILE\n"
    "       ovnha-feeder --probe PROGRAM\n"
    "\n"
    "Lets a replica or a relay of ovsdb-server resume instead of reloading.\n"
    "SOURCE is tcp:ADDR:PORT, ssl:ADDR:PORT or unix:PATH.  ovnha starts this\n"
    "program according to the parameter 'resync'.\n";

static const struct option long_options[] = {
    {"database", required_argument, NULL, 'd'},
    {"listen", required_argument, NULL, 'l'},
    {"active", required_argument, NULL, 'a'},
    {"control", required_argument, NULL, 'c'},
    {"pidfile", required_argument, NULL, 'p'},
    {"user", required_argument, NULL, 'u'},
    {"replica", required_argument, NULL, 'r'},
    {"relay", required_argument, NULL, 'R'},
    {"client-resume", no_argument, NULL, 'i'},
    {"detach", no_argument, NULL, 'D'},
    {"hold", no_argument, NULL, 'H'},
    {"full", no_argument, NULL, 'F'},
    {"answer-timeout", required_argument, NULL, 'T'},
    {"timeout", required_argument, NULL, 't'},
    {"private-key", required_argument, NULL, 'K'},
    {"certificate", required_argument, NULL, 'C'},
    {"ca-cert", required_argument, NULL, 'A'},
    {"ssl-protocols", required_argument, NULL, 'P'},
    {"ssl-ciphers", required_argument, NULL, 'I'},
    {"ssl-ciphersuites", required_argument, NULL, 'S'},
    {"answer", required_argument, NULL, 'q'},
    {"server", required_argument, NULL, 's'},
    {"keep", required_argument, NULL, 'k'},
    {"probe", required_argument, NULL, 'b'},
    {"help", no_argument, NULL, 'h'},
    {"version", no_argument, NULL, 'V'},
    {NULL, 0, NULL, 0},
};

static ovnha_msec parse_timeout(const char *text)
{
    int64_t ms;

    if (!gate_parse_number(text, MAX_TIMEOUT_MS, &ms) || ms == 0) {
        gate_fatal("invalid timeout '%s': expected milliseconds from 1 to %d", text,
                   MAX_TIMEOUT_MS);
    }
    return ms;
}

static void store_text(struct feeder_options *options, int option, const char *value)
{
    const char **const fields[] = {
        ['d'] = &options->database,
        ['l'] = &options->listen,
        ['a'] = &options->active,
        ['c'] = &options->control,
        ['p'] = &options->pidfile,
        ['u'] = &options->user,
        ['r'] = &options->replica,
        ['R'] = &options->relay,
        ['K'] = &options->tls_files.key,
        ['C'] = &options->tls_files.certificate,
        ['A'] = &options->tls_files.ca,
        ['P'] = &options->tls_policy.protocols,
        ['I'] = &options->tls_policy.ciphers,
        ['S'] = &options->tls_policy.ciphersuites,
        ['q'] = &options->question,
        ['s'] = &options->server,
        ['k'] = &options->keep,
        ['b'] = &options->probe,
    };

    *fields[option] = value;
}

static void apply(struct feeder_options *options, int option, const char *value)
{
    switch (option) {
    case 'D':
        options->detach = true;
        break;
    case 'H':
        options->hold = true;
        break;
    case 'F':
        options->full = true;
        break;
    case 'i':
        options->client_resume = true;
        break;
    case 'T':
        options->answer_timeout = parse_timeout(value);
        break;
    case 't':
        options->timeout = parse_timeout(value);
        break;
    case 'h':
        fputs(usage, stdout);
        exit(EXIT_SUCCESS);
    case 'V':
        puts("ovnha-feeder " PACKAGE_VERSION);
        exit(EXIT_SUCCESS);
    default:
        store_text(options, option, value);
    }
}

/* Returns what follows `prefix`, or NULL. */
static const char *after(const char *text, const char *prefix)
{
    // NOLINTNEXTLINE(clang-analyzer-core.NonNullParamChecker): gate_require() exits
    return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

static void parse_active(struct feeder_options *options)
{
    const char *ssl = after(options->active, "ssl:");
    const char *address = ssl ? ssl : after(options->active, "tcp:");

    options->uses_tls = ssl != NULL;
    options->active_path = after(options->active, "unix:");
    if (address ? !gate_address_parse(address, &options->active_address)
                : !options->active_path || !options->active_path[0]) {
        gate_fatal(
            "invalid --active '%s': expected tcp:ADDR:PORT or ssl:ADDR:PORT with a "
            "numeric address, or unix:PATH",
            options->active);
    }
}

static void check_paths(const struct feeder_options *options)
{
    gate_require_absolute(options->database);
    gate_require_absolute(options->active_path);
    gate_require_absolute(options->control);
    gate_require_absolute(options->pidfile);
    gate_require_absolute(options->replica);
    gate_require_absolute(options->tls_files.key);
    gate_require_absolute(options->tls_files.certificate);
    gate_require_absolute(options->tls_files.ca);
}

static void check_feeder(struct feeder_options *options)
{
    gate_require(options->database || options->relay, "--database or --relay");
    gate_require(options->listen && options->listen[0] == '/',
                 "--listen with an absolute path");
    gate_require(options->active, "--active");
    gate_require(options->control, "--control");
    gate_require(options->pidfile, "--pidfile");
    if (options->relay &&
        (options->database || options->replica || options->hold || options->full)) {
        gate_fatal(
            "--relay excludes --database, --replica, --hold and --full; see --help");
    }
    gate_require(options->relay || !options->client_resume, "--relay");
    parse_active(options);
    if (options->uses_tls) {
        gate_require(options->tls_files.key, "--private-key");
        gate_require(options->tls_files.certificate, "--certificate");
        gate_require(options->tls_files.ca, "--ca-cert");
    }
    if (options->detach) {
        check_paths(options);
    }
}

/* Other users can read the command line, but not the environment. */
static const char *read_secret(const char *argument)
{
    const char *input = getenv("OVNHA_FEEDER_INPUT");

    return argument && input && strcmp(argument, "-") == 0 ? input : argument;
}

void feeder_options_parse(int argc, char **argv, struct feeder_options *options)
{
    *options = (struct feeder_options){.answer_timeout = DEFAULT_ANSWER_TIMEOUT_MS,
                                       .timeout = DEFAULT_TIMEOUT_MS};
    while (optind < argc) {
        const int option = gate_next_option(argc, argv, long_options);

        apply(options, option, optarg);
    }
    options->question = read_secret(options->question);
    options->keep = read_secret(options->keep);
    options->hashes = getenv("OVNHA_FEEDER_HASHES");
    if (options->question) {
        gate_require(options->database, "--database");
        gate_require(options->server, "--server");
    } else if (options->keep) {
        gate_require(options->database, "--database");
        gate_require(options->hashes && options->hashes[0], "OVNHA_FEEDER_HASHES");
    } else if (!options->probe) {
        check_feeder(options);
    }
}
