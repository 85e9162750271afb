/* SPDX-License-Identifier: Apache-2.0 */
/* Short texts and journals: no parser may read beyond its input, hang, or
 * fail without a message.  README.md describes OVNHA_FUZZ_ROUNDS and OVNHA_FUZZ_SEED. */
#include "fuzz.h"

#include <ovnha/json_stream.h>
#include <ovnha/sync_status.h>

#include "agent/base/params.h"
#include "agent/base/relay_params.h"
#include "agent/cib/bans.h"
#include "agent/cib/managed.h"
#include "agent/cib/node_status.h"
#include "agent/cib/xml.h"
#include "cli/report/filter.h"
#include "cli/timeline/timeline_print.h"
#include "cli/view/cluster.h"
#include "tests/unit/pacemaker_data.h"

#define NOW 1795280320

/* What comes out of a stream does not depend on the pieces in which it comes in. */
static size_t read_stream(const char *bytes, size_t length, bool in_pieces,
                          enum ovnha_result *result)
{
    struct ovnha_json_stream *stream = ovnha_json_stream_new();
    struct ovnha_err err = {""};
    size_t n = 0;

    *result = OVNHA_OK;
    for (size_t at = 0; at < length && *result == OVNHA_OK;) {
        const size_t rest = length - at;
        const size_t piece = in_pieces ? 1 + fuzz_below(rest < 40 ? rest : 40) : rest;
        json_t *value;

        *result = ovnha_json_stream_feed(stream, bytes + at, piece, &err);
        at += piece;
        while (*result == OVNHA_OK &&
               (*result = ovnha_json_stream_get(stream, &value, &err)) == OVNHA_OK &&
               value) {
            json_decref(value);
            n++;
        }
    }
    assert_true(*result == OVNHA_OK || err.text[0]);
    ovnha_json_stream_free(stream);
    return n;
}

static bool check_stream(const char *bytes, size_t length)
{
    enum ovnha_result at_once, in_pieces;
    const size_t n = read_stream(bytes, length, false, &at_once);

    assert_int_equal(read_stream(bytes, length, true, &in_pieces), n);
    assert_int_equal(in_pieces, at_once);
    return at_once == OVNHA_OK;
}

static void seed_stream(void)
{
    fuzz_seed(
        "{\"id\":0,\"result\":[{\"rows\":[{\"name\":\"a \\\"b\\\" \\u00fc\"}]}],\"error\":null}\n"
        "{\"method\":\"echo\",\"params\":[],\"id\":\"echo\"} {\"id\":1,\"result\":\"x\"}");
}

static bool check_status(const char *bytes, size_t length)
{
    struct ovnha_sync_status status;
    struct ovnha_err err = {""};
    const bool ok = fuzz_is_ok(ovnha_sync_status_parse(bytes, &status, &err), &err);

    (void)length;
    assert_true(ok || status.state == OVNHA_SYNC_UNKNOWN);
    return ok;
}

static void seed_status(void)
{
    fuzz_seed(
        "state: backup\nreplicating: tcp:[2001:db8::1]:6643\ndatabase: OVN_Northbound\n");
}

static const char *get_fuzzed(const char *name, void *aux)
{
    return strcmp(name, "node_addresses") == 0             ? aux
           : strcmp(name, "listen_on_master_ip_only") == 0 ? "no"
                                                           : NULL;
}

static bool check_addresses(const char *bytes, size_t length)
{
    struct ovnha_params params;
    struct ovnha_err err = {""};

    (void)length;
    return fuzz_is_ok(
        ovnha_params_parse(get_fuzzed, (void *)(uintptr_t)bytes, &params, &err), &err);
}

static void seed_addresses(void)
{
    fuzz_seed("node1:192.0.2.1;node2:[2001:db8::2], node3:10.0.0.3");
}

static const char *get_source(const char *name, void *aux)
{
    return strcmp(name, "sb_db") == 0 ? aux : NULL;
}

static bool check_source(const char *bytes, size_t length)
{
    struct ovnha_relay_params params;
    struct ovnha_err err = {""};
    const bool ok = fuzz_is_ok(
        ovnha_relay_params_parse(get_source, (void *)(uintptr_t)bytes, &params, &err),
        &err);

    assert_true(!ok || (params.source[0] && strlen(params.source) <= length));
    return ok;
}

static void seed_source(void)
{
    fuzz_seed("tcp:192.0.2.10:6642, ssl:[2001:db8::2]:6642,tcp:ovn.example:16642");
}

static bool check_cib(const char *bytes, size_t length)
{
    char *mon = pacemaker_text("plain", "crm_mon");
    struct ovnha_cli_cluster cluster;
    struct ovnha_err err = {""};
    const bool ok =
        fuzz_is_ok(ovnha_cli_cluster_parse(mon, bytes, NULL, &cluster, &err), &err);

    (void)length;
    ovnha_cli_cluster_free(&cluster);
    free(mon);
    return ok;
}

static void seed_cib(void)
{
    fuzz_seed_files("", "data/pacemaker/plain.cib.xml");
}

static bool is_banned(const struct ovnha_config *config, const char *node)
{
    json_t *bans = ovnha_bans_read(config, "ovndb");
    const bool found = json_object_get(bans, node) != NULL;

    assert_non_null(bans);
    assert_true(!found || ovnha_xml_find(config->root, "rsc_location"));
    json_decref(bans);
    return found;
}

/* Asks what the daemon asks about a node. */
static bool may_promote(const struct ovnha_config *config, const char *node)
{
    const bool is_managed = ovnha_managed_in_cib(config, "ovndb", node);

    assert_true(is_managed || ovnha_xml_find(config->root, "nvpair"));
    (void)ovnha_promoted_max(config, "ovndb");
    (void)ovnha_node_status_read(config, "ovndb", node);
    return !is_banned(config, node) && is_managed;
}

static bool may_promote_at(xmlDoc *doc, time_t now)
{
    struct ovnha_config config;

    ovnha_config_open(&config, xmlDocGetRootElement(doc), now);
    const bool may = may_promote(&config, "node1");

    ovnha_config_close(&config);
    return may;
}

/* Accepts a CIB that keeps the role from node1 now, but did not in 2001.  Every seed must
 * be accepted, which proves that its rule is evaluated. */
static bool check_cib_rules(const char *bytes, size_t length)
{
    xmlDoc *doc = ovnha_xml_parse(bytes);
    const bool before = may_promote_at(doc, 1000000000), now = may_promote_at(doc, NOW);

    (void)length;
    xmlFreeDoc(doc);
    return before && !now;
}

struct cib_parts {
    char properties[512], node[512], clone[512], constraints[1024], defaults[512];
};

static void seed_parts(const struct cib_parts *parts)
{
    fuzz_seed("<cib><configuration><crm_config>%s</crm_config><nodes>"
              "<node id='1' uname='node1'>%s</node></nodes><resources><clone id='c'>%s"
              "<primitive id='ovndb'/></clone></resources><constraints>%s</constraints>"
              "<rsc_defaults>%s</rsc_defaults></configuration></cib>",
              parts->properties, parts->node, parts->clone, parts->constraints,
              parts->defaults);
}

#define SINCE                                                                            \
    "<date_expression id='d' operation='gt' start='2020-01-31 09:30:00 +01:00'/>"
#define DURING                                                                           \
    "<date_expression id='d' operation='in_range' start='2026-W01-1'>"                   \
    "<duration id='u' years='2' hours='3'/></date_expression>"
#define IN_YEARS                                                                         \
    "<date_expression id='d' operation='date_spec'>"                                     \
    "<date_spec id='s' years='2020-2030' weekdays='1-7'/></date_expression>"
#define ON_NODE "<expression id='e' attribute='#uname' operation='eq' value='node1'/>"
#define WITH_ID                                                                          \
    "<rule id='n' boolean-op='or'><expression id='e' attribute='#id' "                   \
    "operation='lt' type='version' value='2.1'/></rule>"
#define SET(ELEMENT, TESTS, NAME, VALUE)                                                 \
    "<" ELEMENT " id='a' score='5'><rule id='r' score='0'>" TESTS "</rule>"              \
    "<nvpair id='v' name='" NAME "' value='" VALUE "'/></" ELEMENT ">"
#define BAN(TESTS) "<rule id='b' role='Promoted' score='-INFINITY'>" TESTS "</rule>"
#define LOCATION(ATTRIBUTES, CONTENT)                                                    \
    "<rsc_location id='l' " ATTRIBUTES ">" CONTENT "</rsc_location>"

static void seed_cib_rules(void)
{
    static const struct cib_parts seeds[] = {
        {.properties = SET("cluster_property_set", SINCE, "maintenance-mode", "true")},
        {.node = SET("instance_attributes", DURING, "maintenance", "on")},
        {.clone = SET("meta_attributes", IN_YEARS, "is-managed", "false")},
        {.defaults = SET("meta_attributes", SINCE, "maintenance", "yes")},
        {.constraints = LOCATION("rsc='c'", BAN(ON_NODE DURING))},
        {.constraints = LOCATION("rsc-pattern='^(c|d)[0-9]*$'", BAN(WITH_ID SINCE))},
        {.constraints = LOCATION(
             "",
             "<resource_set id='t'><resource_ref id='c'/></resource_set>" BAN(IN_YEARS))},
        {.clone = SET("meta_attributes", SINCE, "promoted-max", "1"),
         .constraints = LOCATION("rsc='c'", BAN("<rule id-ref='r'/>"))},
    };

    for (size_t i = 0; i < sizeof seeds / sizeof seeds[0]; i++) {
        seed_parts(&seeds[i]);
    }
}

static bool check_fencings(const char *bytes, size_t length)
{
    json_t *fencings = ovnha_fencings_read(bytes);
    const bool ok = fencings != NULL;

    assert_true(json_object_size(fencings) == 0 || memmem(bytes, length, "status", 6));
    json_decref(fencings);
    return ok;
}

static void seed_fencings(void)
{
    fuzz_seed("<pacemaker-result><list><fence_event action='off' target='node1' "
              "client='stonith_admin.591' origin='node2' status='success' "
              "completed='2027-01-03 08:52:46Z'/></list></pacemaker-result>");
}

static bool check_log_line(const char *bytes, size_t length)
{
    g_autofree char *line = g_strndup(bytes, MIN(length, OVNHA_LOG_LINE_MAX));
    g_autofree char *included = nullptr;
    size_t size;
    FILE *out = open_memstream(&included, &size);

    ovnha_filter_log_line(out, line);
    fclose(out);
    return size > 0;
}

static void seed_log_line(void)
{
    fuzz_seed(
        "Nov 21 16:58:40.123 node1 pacemaker-execd     [118] (log_finished) \tnotice: ovndb "
        "monitor (call 12) exited with status 0");
    fuzz_seed(
        "2026-11-21T16:58:40.123456+01:00 node1 ovndb-servers(ovndb)[416]: promote: done");
}

static void print_incidents(const GPtrArray *incidents)
{
    FILE *out = fopen("/dev/null", "we");

    assert_non_null(out);
    for (size_t i = 0; i < incidents->len; i++) {
        json_auto_t *json = ovnha_timeline_json(incidents->pdata[i], "ovndb");

        assert_non_null(json);
        ovnha_timeline_text(out, incidents->pdata[i], true);
        ovnha_timeline_svg(out, incidents->pdata[i]);
    }
    fclose(out);
}

static bool check_journal(const char *bytes, size_t length)
{
    [[gnu::cleanup(ovnha_journal_clear)]] struct ovnha_journal journal = {};
    const char *path = fuzz_file(OVNHA_JOURNAL_FILE, bytes, length);
    struct ovnha_chronicle chronicle;
    struct ovnha_err err = {""};

    if (!fuzz_is_ok(ovnha_journal_read(&journal, path, &err), &err)) {
        return false;
    }
    ovnha_chronicle_init(&chronicle, &journal);
    print_incidents(chronicle.incidents);
    ovnha_chronicle_clear(&chronicle);
    return journal.n_damaged == 0;
}

static void seed_journal(void)
{
    fuzz_seed_files("", "data/journal/*");
}

const struct fuzz_target fuzz_targets[] = {
    {"json_stream", check_stream, seed_stream, 2000},
    {"sync_status", check_status, seed_status, 2000},
    {"node_addresses", check_addresses, seed_addresses, 2000},
    {"relay_source", check_source, seed_source, 2000},
    {"cib", check_cib, seed_cib, 2000},
    {"cib_rules", check_cib_rules, seed_cib_rules, 10000},
    {"fencings", check_fencings, seed_fencings, 500},
    {"log_line", check_log_line, seed_log_line, 4000},
    {"journal", check_journal, seed_journal, 1000},
    {0},
};
