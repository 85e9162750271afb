/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha metrics: what `ovnha status` shows, for Prometheus. */

#include "cli/base/common.h"

#include <stdio.h>
#include <stdlib.h>

#include "cli/view/overview.h"
#include "examination.h"
#include "http.h"

static void print(FILE *out, const struct ovnha_cli *cli)
{
    struct ovnha_overview *overview = ovnha_overview_gather(cli->resource, NULL);
    struct ovnha_findings findings;

    ovnha_status_find(overview, &findings);
    ovnha_overview_print_metrics(out, overview, &findings, cli->listen != NULL);
    ovnha_overview_free(overview);
}

int ovnha_cli_metrics(const struct ovnha_cli *cli)
{
    char address[OVNHA_ADDR_SIZE];
    struct ovnha_err err;
    uint16_t port = 0;

    if (!cli->listen) {
        print(stdout, cli);
        return EXIT_OK;
    }
    if (ovnha_http_address(cli->listen, cli->is_public, address, &port, &err) ==
        OVNHA_OK) {
        ovnha_http_serve(address, port, print, cli, &err);
    }
    fprintf(stderr, "ovnha: %s\n", err.text);
    return EXIT_UNKNOWN;
}
