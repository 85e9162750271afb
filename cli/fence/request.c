/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and describes the options of fence_ovnha_delay. */
#include "request.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "agent/base/scalar.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/rules/fencing_turn.h"

#define MIN_STEP_MS 1000
#define MAX_STEP_MS 600000

#define QUOTED(TEXT)  #TEXT
#define TEXT_OF(NAME) QUOTED(NAME)

/* The agent has no "reboot", so the fencer always applies the options for "off". */
const char ovnha_fence_metadata[] =
    "<?xml version='1.0' ?>\n"
    "<resource-agent name='" OVNHA_DELAY_AGENT "' shortdesc='Decides the race of two "
    "ovnha nodes to fence each other'>\n"
    "<longdesc>Waits for the turn of this node, and then fails, so that the next fencing "
    "level follows. The node that serves goes first, and one that cannot serve goes "
    "last.</longdesc>\n"
    "<parameters>\n"
    " <parameter name='action' unique='0' required='0'>\n"
    "  <getopt mixed='-o, --action=[action]'/>\n"
    "  <content type='string' default='off'/>\n"
    "  <shortdesc lang='en'>Fencing action</shortdesc>\n"
    " </parameter>\n"
    " <parameter name='neighbors' unique='0' required='1'>\n"
    "  <getopt mixed='--neighbors=[addresses]'/>\n"
    "  <content type='string'/>\n"
    "  <shortdesc lang='en'>IP addresses of other machines in the subnet of the virtual "
    "IP, separated by commas. A node has its network if one of them answers.</shortdesc>\n"
    " </parameter>\n"
    " <parameter name='step' unique='0' required='0'>\n"
    "  <getopt mixed='--step=[seconds]'/>\n"
    "  <content type='second' default='" TEXT_OF(
        OVNHA_DELAY_DEFAULT_STEP_S) "'/>\n"
                                    "  <shortdesc lang='en'>The time between two turns. It must be longer than a device "
                                    "takes to cut the power.</shortdesc>\n"
                                    " </parameter>\n"
                                    "</parameters>\n"
                                    "<actions>\n"
                                    " <action name='off'/>\n"
                                    " <action name='monitor'/>\n"
                                    " <action name='metadata'/>\n"
                                    " <action name='validate-all'/>\n"
                                    "</actions>\n"
                                    "</resource-agent>\n";

static enum ovnha_result set_step(struct ovnha_fence_request *request, const char *value,
                                  struct ovnha_err *err)
{
    const long long ms = ovnha_parse_duration(value);

    if (ms < MIN_STEP_MS || ms > MAX_STEP_MS) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "invalid step '%s'; use %d to %d seconds", value,
                          MIN_STEP_MS / 1000, MAX_STEP_MS / 1000);
    }
    request->step_ms = ms;
    return OVNHA_OK;
}

static enum ovnha_result add_neighbor(struct ovnha_fence_request *request,
                                      const char *address, struct ovnha_err *err)
{
    enum ovnha_family family;

    if (request->n_neighbors == OVNHA_NEIGHBORS_MAX) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "too many neighbors at '%s'; give at most %d", address,
                          OVNHA_NEIGHBORS_MAX);
    }
    if (ovnha_addr_parse(address, request->neighbor[request->n_neighbors], &family,
                         NULL) != OVNHA_OK) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "the neighbor '%s' is not an IP address; use that of the "
                          "router in the subnet of the virtual IP",
                          address);
    }
    request->n_neighbors++;
    return OVNHA_OK;
}

static enum ovnha_result set_neighbors(struct ovnha_fence_request *request, char *list,
                                       struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;
    char *rest;

    for (const char *address = strtok_r(list, ", ", &rest); address;
         address = strtok_r(NULL, ", ", &rest)) {
        if (add_neighbor(request, address, err) != OVNHA_OK) {
            result = OVNHA_ERR_INVALID;
        }
    }
    return result;
}

/* Takes "NAME=VALUE", and changes that text.  Returns OVNHA_ERR_MISSING, and leaves `err`
 * alone, if the name is unknown. */
static enum ovnha_result set_option(struct ovnha_fence_request *request, char *option,
                                    struct ovnha_err *err)
{
    char *value = strchr(option, '=');

    if (!value) {
        return OVNHA_ERR_MISSING;
    }
    *value++ = '\0';
    if (strcmp(option, "step") == 0) {
        return set_step(request, value, err);
    }
    if (strcmp(option, "neighbors") == 0) {
        return set_neighbors(request, value, err);
    }
    if (strcmp(option, "action") == 0) {
        ovnha_text_copy(request->action, sizeof request->action, value);
        return OVNHA_OK;
    }
    if (strcmp(option, "nodename") == 0) {
        ovnha_text_copy(request->target, sizeof request->target, value);
        return OVNHA_OK;
    }
    return OVNHA_ERR_MISSING;
}

/* The fencer also sends options of its own. */
static enum ovnha_result read_input(struct ovnha_fence_request *request,
                                    struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;
    OVNHA_AUTO_FREE char *line = NULL;
    size_t size = 0;

    while (getline(&line, &size, stdin) > 0) {
        line[strcspn(line, "\n")] = '\0';
        if (set_option(request, line, err) == OVNHA_ERR_INVALID) {
            result = OVNHA_ERR_INVALID;
        }
    }
    // NOLINTNEXTLINE(clang-analyzer-unix.Malloc): freed by scope
    return result;
}

static enum ovnha_result read_arguments(char *const *arguments,
                                        struct ovnha_fence_request *request,
                                        struct ovnha_err *err)
{
    for (; *arguments; arguments++) {
        enum ovnha_result result = OVNHA_ERR_MISSING;

        if (strcmp(*arguments, "-o") == 0 && arguments[1]) {
            ovnha_text_copy(request->action, sizeof request->action, *++arguments);
            continue;
        }
        if (strncmp(*arguments, "--", 2) == 0) {
            result = set_option(request, *arguments + 2, err);
        }
        if (result == OVNHA_ERR_MISSING) {
            return ovnha_fail(err, OVNHA_ERR_MISSING,
                              "invalid argument '%s'; see " OVNHA_DELAY_AGENT "(8)",
                              *arguments);
        }
        if (result != OVNHA_OK) {
            return result;
        }
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_fence_request_read(char *const *arguments,
                                           struct ovnha_fence_request *request,
                                           struct ovnha_err *err)
{
    *request = (struct ovnha_fence_request){
        .action = "off", .step_ms = OVNHA_DELAY_DEFAULT_STEP_S * 1000LL};
    const enum ovnha_result result =
        *arguments ? read_arguments(arguments, request, err) : read_input(request, err);

    if (result == OVNHA_OK && request->n_neighbors == 0) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "neighbors is not set; use the address of the router in the "
                          "subnet of the virtual IP");
    }
    return result;
}
