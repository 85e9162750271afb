/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_STATUS_HTTP_H
#define OVNHA_CLI_STATUS_HTTP_H

#include <stdint.h>
#include <stdio.h>

#include <ovnha/endpoint.h>
#include <ovnha/err.h>

/* Parses "[ADDRESS:]PORT"; the default address is 127.0.0.1.  Fails for an address that
 * other hosts can reach, unless that is `wanted`. */
[[nodiscard]] enum ovnha_result ovnha_http_address(const char *text, bool wanted,
                                                   char address[OVNHA_ADDR_SIZE],
                                                   uint16_t *port, struct ovnha_err *err);

/* Prints the metrics.  It runs in a child process, and may block. */
struct ovnha_cli;
typedef void ovnha_http_page(FILE *out, const struct ovnha_cli *cli);

/* Serves /metrics until a signal ends the program, and returns only if it cannot listen.
 * Port 0 is any free port.  The address is printed on standard error. */
void ovnha_http_serve(const char *address, uint16_t port, ovnha_http_page *print,
                      const struct ovnha_cli *cli, struct ovnha_err *err);

#endif
