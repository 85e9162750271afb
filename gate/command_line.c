/* SPDX-License-Identifier: Apache-2.0 */
#include "command_line.h"

#include <assert.h>
#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>

#include "log.h"

/* getopt_long() returns an index into the program's table, or one of the last two. */
enum { MAX_OPTIONS = 32, OPTION_HELP, OPTION_VERSION };

void gate_parse_command_line(int argc, char **argv, const struct gate_option *options,
                             size_t n, void *aux, const char *usage)
{
    struct option known[MAX_OPTIONS + 3] = {
        {"help", no_argument, NULL, OPTION_HELP},
        {"version", no_argument, NULL, OPTION_VERSION}};

    assert(n <= MAX_OPTIONS);
    for (size_t i = 0; i < n; i++) {
        known[i + 2] = (struct option){options[i].name,
                                       options[i].flag ? no_argument : required_argument,
                                       NULL, (int)i};
    }
    opterr = 0;
    while (optind < argc) {
        const char *word = argv[optind];
        const int i = getopt_long(argc, argv, "+", known, NULL);

        if (i == -1 || i == '?') {
            gate_fatal("unknown or incomplete option '%s'; see --help", word);
        } else if (i == OPTION_HELP) {
            fputs(usage, stdout);
            exit(EXIT_SUCCESS);
        } else if (i == OPTION_VERSION) {
            printf("ovnha-%s " PACKAGE_VERSION "\n", gate_program());
            exit(EXIT_SUCCESS);
        } else if (options[i].flag) {
            *options[i].flag = true;
        } else if (options[i].text) {
            *options[i].text = optarg;
        } else {
            options[i].parse(aux, optarg);
        }
    }
}

void gate_require(bool given, const char *what)
{
    if (!given) {
        gate_fatal("missing %s; see --help", what);
    }
}

void gate_require_absolute(const char *path)
{
    if (path && path[0] != '/') {
        gate_fatal("invalid path '%s': --detach requires absolute paths", path);
    }
}
