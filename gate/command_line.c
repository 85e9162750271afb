/* SPDX-License-Identifier: Apache-2.0 */
#include "command_line.h"

#include "log.h"

int gate_next_option(int argc, char **argv, const struct option *options)
{
    const char *word = argv[optind];

    opterr = 0;
    const int option = getopt_long(argc, argv, "+", options, NULL);

    if (option == -1 || option == '?') {
        gate_fatal("unknown or incomplete option '%s'; see --help", word);
    }
    return option;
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
