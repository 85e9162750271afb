/* SPDX-License-Identifier: Apache-2.0 */
/* Validates and executes a container's requests for the CIB and the node list. */
#include "requests.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node_status_json.h"
#include "placement_json.h"
#include "wire.h"

struct call {
    const struct ovnha_provider *cluster;
    json_t *request;
    const char *node; /* validated, if the method takes one */
    json_t *values;   /* for the reply */
    struct ovnha_err err;
};

static enum ovnha_result invalid(struct call *call, const char *argument)
{
    return ovnha_fail(&call->err, OVNHA_ERR_INVALID,
                      "the cluster proxy received an invalid or missing '%s'", argument);
}

static const char *get_text(const struct call *call, const char *argument)
{
    return json_string_value(json_object_get(call->request, argument));
}

/* A node name becomes a quoted string in an XPath. */
static bool read_node(struct call *call)
{
    call->node = get_text(call, "node");
    return call->node && strlen(call->node) < OVNHA_NODE_SIZE &&
           !strchr(call->node, '\'');
}

/* The empty string stands for no record. */
static bool get_record(const struct call *call, const char *argument,
                       struct ovnha_repl_state *record)
{
    const char *text = get_text(call, argument);

    memset(record, 0, sizeof *record);
    return text && (!text[0] || ovnha_repl_parse(text, record, NULL) == OVNHA_OK);
}

static enum ovnha_result ping(struct call *call)
{
    call->values = json_pack("{s:s}", "ovnha", PACKAGE_VERSION);
    return OVNHA_OK;
}

/* The result is the node list in the state directory, which the container shares. */
static enum ovnha_result look_up_nodes(struct call *call)
{
    const json_int_t ms = json_integer_value(json_object_get(call->request, "ms"));
    const bool again = json_is_true(json_object_get(call->request, "again"));

    if (ms <= 0 || ms > OVNHA_PROXY_LOOKUP_MAX_MS) {
        return invalid(call, "ms");
    }
    return again ? ovnha_nodes_run_refresh(call->cluster->context, (int)ms, &call->err)
                 : call->cluster->ops->look_up_nodes(call->cluster, (int)ms, &call->err);
}

static enum ovnha_result read_record(struct call *call)
{
    struct ovnha_repl_state record;
    const enum ovnha_result result =
        call->cluster->ops->read_record(call->cluster, &record, &call->err);

    if (result == OVNHA_OK) {
        char *text = ovnha_repl_exists(&record) ? ovnha_repl_format(&record) : strdup("");

        call->values = json_pack("{s:s}", "record", text);
        free(text);
    }
    return result;
}

static enum ovnha_result swap_record(struct call *call)
{
    struct ovnha_repl_state old, fresh;

    if (!get_record(call, "old", &old) || !get_record(call, "new", &fresh) ||
        !ovnha_repl_exists(&fresh)) {
        return ovnha_fail(&call->err, OVNHA_ERR_INVALID,
                          "the cluster proxy cannot parse the replication state: upgrade "
                          "ovnha on the host to the version in the image");
    }
    return call->cluster->ops->swap_record(call->cluster, &old, &fresh, &call->err);
}

static enum ovnha_result take_snapshot(struct call *call)
{
    return call->cluster->ops->take_snapshot(call->cluster, &call->err);
}

static enum ovnha_result get_property(struct call *call)
{
    const char *name = get_text(call, "name");
    char value[OVNHA_NODE_SIZE] = "";

    if (!name ||
        (strcmp(name, "no-quorum-policy") != 0 && strcmp(name, "OVN_REPL_INFO") != 0 &&
         strcmp(name, OVNHA_CIB_VERSION) != 0 && strcmp(name, OVNHA_CIB_SCORE) != 0 &&
         strcmp(name, OVNHA_CIB_PROMOTED_MAX) != 0 &&
         strcmp(name, OVNHA_CIB_ADDRESS) != 0)) {
        return invalid(call, "name");
    }
    const enum ovnha_result result = call->cluster->ops->get_property(
        call->cluster, name, value, sizeof value, &call->err);

    call->values = json_pack("{s:s}", "value", value);
    return result;
}

static enum ovnha_result is_managed(struct call *call)
{
    bool managed = true;
    const enum ovnha_result result =
        call->cluster->ops->is_managed(call->cluster, call->node, &managed, &call->err);

    call->values = json_pack("{s:b}", "managed", managed);
    return result;
}

static enum ovnha_result get_bans(struct call *call)
{
    call->values =
        json_pack("{s:o}", "bans", call->cluster->ops->get_bans(call->cluster));
    return call->values ? OVNHA_OK
                        : ovnha_fail(&call->err, OVNHA_ERR_LOST,
                                     "cannot read the constraints in the CIB");
}

static enum ovnha_result node_is_off(struct call *call)
{
    struct ovnha_node_status status = {0};
    const enum ovnha_result result =
        call->cluster->ops->get_node(call->cluster, call->node, &status, &call->err);

    call->values = ovnha_node_status_to_json(&status);
    return result;
}

static enum ovnha_result get_fencings(struct call *call)
{
    call->values = json_pack("{s:o}", "fencings",
                             call->cluster->ops->get_fencings(call->cluster, &call->err));
    return call->values ? OVNHA_OK : OVNHA_ERR_UNAVAILABLE;
}

static enum ovnha_result get_ended(struct call *call)
{
    char generation[OVNHA_UUID_SIZE] = "";
    const enum ovnha_result result =
        call->cluster->ops->get_ended(call->cluster, call->node, generation, &call->err);

    call->values = json_pack("{s:s}", "generation", generation);
    return result;
}

/* A string, because JSON's integers are signed. */
static enum ovnha_result saved_version(struct call *call)
{
    char text[24];

    snprintf(text, sizeof text, "%" PRIu64,
             call->cluster->ops->saved_version(call->cluster));
    call->values = json_pack("{s:s}", "saved-version", text);
    return OVNHA_OK;
}

static enum ovnha_result saved_is_unmanaged(struct call *call)
{
    call->values =
        json_pack("{s:b}", "unmanaged",
                  call->cluster->ops->saved_is_unmanaged(call->cluster, call->node));
    return OVNHA_OK;
}

static enum ovnha_result get_placement(struct call *call)
{
    const json_t *live = json_object_get(call->request, "live");
    struct ovnha_placement placement = {.known = false};

    if (!json_is_boolean(live)) {
        return invalid(call, "live");
    }
    const enum ovnha_result result = call->cluster->ops->get_placement(
        call->cluster, json_is_true(live), &placement, &call->err);

    call->values = result == OVNHA_OK ? ovnha_placement_to_json(&placement) : NULL;
    return result;
}

static enum ovnha_result forecast_move(struct call *call)
{
    struct ovnha_forecast forecast = {"", ""};
    const enum ovnha_result result = call->cluster->ops->forecast_move(
        call->cluster, call->node, &forecast, &call->err);

    call->values = json_pack("{s:s,s:s}", "promoted", forecast.promoted, "stranded",
                             forecast.stranded);
    return result;
}

static const struct {
    const char *name;
    enum ovnha_result (*run)(struct call *call);
    bool takes_node;
} methods[] = {
    {"ping", ping, false},
    {"look-up-nodes", look_up_nodes, false},
    {"read-record", read_record, false},
    {"swap-record", swap_record, false},
    {"take-snapshot", take_snapshot, false},
    {"get-property", get_property, false},
    {"is-managed", is_managed, true},
    {"get-bans", get_bans, false},
    {"node-is-off", node_is_off, true},
    {"get-ended", get_ended, true},
    {"get-fencings", get_fencings, false},
    {"saved-version", saved_version, false},
    {"saved-is-unmanaged", saved_is_unmanaged, true},
    {"get-placement", get_placement, false},
    {"forecast-move", forecast_move, true},
};

const char *ovnha_proxy_method(json_t *request, struct ovnha_err *err)
{
    const char *method;
    json_int_t version;

    if (json_unpack(request, "{s:I,s:s}", "version", &version, "method", &method) != 0) {
        ovnha_fail(
            err, OVNHA_ERR_REFUSED,
            "invalid request to the cluster proxy: expected a version and a method");
        return NULL;
    }
    if (version != OVNHA_WIRE_VERSION) {
        ovnha_fail(
            err, OVNHA_ERR_REFUSED,
            "the cluster proxy of ovnha %s supports protocol version %d, not %lld: "
            "install the same version of ovnha on the host and in the image",
            PACKAGE_VERSION, OVNHA_WIRE_VERSION, (long long)version);
        return NULL;
    }
    return method;
}

static enum ovnha_result run(struct call *call)
{
    const char *method = ovnha_proxy_method(call->request, &call->err);

    if (!method) {
        return OVNHA_ERR_REFUSED;
    }
    for (size_t i = 0; i < sizeof methods / sizeof methods[0]; i++) {
        if (strcmp(method, methods[i].name) == 0) {
            return methods[i].takes_node && !read_node(call) ? invalid(call, "node")
                                                             : methods[i].run(call);
        }
    }
    return ovnha_fail(
        &call->err, OVNHA_ERR_REFUSED,
        "the cluster proxy of ovnha %s has no method '%.64s': upgrade ovnha "
        "on the host",
        PACKAGE_VERSION, method);
}

json_t *ovnha_proxy_execute(const struct ovnha_provider *cluster, json_t *request)
{
    struct call call = {.cluster = cluster, .request = request};
    const enum ovnha_result result = run(&call);

    return ovnha_wire_reply(result, &call.err, call.values);
}
