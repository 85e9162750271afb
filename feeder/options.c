/* SPDX-License-Identifier: Apache-2.0 */
/* Parses the command line. */
#include "options.h"

#include <stdlib.h>
#include <string.h>

#include "gate/command_line.h"
#include "gate/control.h"
#include "gate/log.h"
#include "libovnha/base/text_match.h"

#define DEFAULT_ANSWER_TIMEOUT_MS 30000
#define DEFAULT_TIMEOUT_MS        120000
#define MAX_TIMEOUT_MS            86400000

static const char usage[] =
    "Usage: ovnha-feeder --database FILE --listen SOCKET --active SOURCE\n"
    "         --control SOCKET --pidfile FILE [--user USER[:GROUP]] [--detach]\n"
    "         [--hold] [--full] [--answer-timeout MS] [--timeout MS]\n"
    "         [--durable STATE]\n"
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

static ovnha_msec parse_timeout(const char *text)
{
    int64_t ms;

    if (!gate_parse_number(text, MAX_TIMEOUT_MS, &ms) || ms == 0) {
        gate_fatal("invalid timeout '%s': expected milliseconds from 1 to %d", text,
                   MAX_TIMEOUT_MS);
    }
    return ms;
}

static void set_answer_timeout(void *options, const char *text)
{
    ((struct feeder_options *)options)->answer_timeout = parse_timeout(text);
}

static void set_timeout(void *options, const char *text)
{
    ((struct feeder_options *)options)->timeout = parse_timeout(text);
}

static void parse_active(struct feeder_options *options)
{
    const char *ssl = ovnha_skip_prefix(options->active, "ssl:");
    const char *address = ssl ? ssl : ovnha_skip_prefix(options->active, "tcp:");

    options->uses_tls = ssl != NULL;
    options->active_path = ovnha_skip_prefix(options->active, "unix:");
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
    gate_require_absolute(options->durable);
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
    if (options->relay && (options->database || options->hold || options->full)) {
        gate_fatal("--relay excludes --database, --hold and --full; see --help");
    }
    gate_require(options->relay || !options->client_resume, "--relay");
    gate_require(options->database || !options->durable, "--database");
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
    const char *ignored;
    const struct gate_option table[] = {
        {"database", .text = &options->database},
        {"listen", .text = &options->listen},
        {"active", .text = &options->active},
        {"control", .text = &options->control},
        {"pidfile", .text = &options->pidfile},
        {"user", .text = &options->user},
        {"durable", .text = &options->durable},
        {"relay", .text = &options->relay},
        {"client-resume", .flag = &options->client_resume},
        {"detach", .flag = &options->detach},
        {"hold", .flag = &options->hold},
        {"full", .flag = &options->full},
        {"answer-timeout", .parse = set_answer_timeout},
        {"timeout", .parse = set_timeout},
        {"private-key", .text = &options->tls_files.key},
        {"certificate", .text = &options->tls_files.certificate},
        {"ca-cert", .text = &options->tls_files.ca},
        {"ssl-protocols", .text = &options->tls_policy.protocols},
        {"ssl-ciphers", .text = &options->tls_policy.ciphers},
        {"ssl-ciphersuites", .text = &options->tls_policy.ciphersuites},
        {"answer", .text = &options->question},
        {"server", .text = &options->server},
        {"keep", .text = &options->keep},
        {"probe", .text = &options->probe},
        /* A daemon of 1.4.0 passes this, and can outlive its package. */
        {"replica", .text = &ignored},
    };

    *options = (struct feeder_options){.answer_timeout = DEFAULT_ANSWER_TIMEOUT_MS,
                                       .timeout = DEFAULT_TIMEOUT_MS};
    gate_parse_command_line(argc, argv, table, sizeof table / sizeof table[0], options,
                            usage);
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
