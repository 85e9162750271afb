/* SPDX-License-Identifier: Apache-2.0 */
/* What crm_mon and ovnha-alert show: attributes of a node, ovnha-RESOURCE-*. */
#include "person_stories.h"

#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include <ovnha/text.h>

#include "agent/host/checks/tls_check.h"

#define DAY (int64_t)86400

static char attributes[HOSTS_MAX][RESIDENT_N_ATTRIBUTES][64];

static char *find_attribute(const struct host *host, const char *what)
{
    static const char *const names[] = {
        [RESIDENT_IN_SYNC] = "in-sync",       [RESIDENT_AWAITS] = "awaits",
        [RESIDENT_SET_ASIDE] = "set-aside",   [RESIDENT_CERTIFICATE] = "certificate-ends",
        [RESIDENT_HELD_SINCE] = "held-since", [RESIDENT_SYNCHRONOUS] = "synchronous",
        [RESIDENT_DISK] = "disk-trouble",     [RESIDENT_NOT_SERVED] = "not-served"};

    for (size_t i = 0; i < RESIDENT_N_ATTRIBUTES; i++) {
        if (strcmp(names[i], what) == 0) {
            return attributes[host - hosts][i];
        }
    }
    fail_msg("nobody knows the attribute %s", what);
    return NULL;
}

/* The order of the in-sync nodes is that in which they happened to join. */
void store_attribute(const struct host *host, const char *name, const char *value)
{
    char sorted[64] = "";

    for (size_t i = 0; i < n_hosts && strcmp(name, "in-sync") == 0; i++) {
        if (strstr(value, hosts[i].name)) {
            snprintf(sorted + strlen(sorted), sizeof sorted - strlen(sorted), " %.15s",
                     hosts[i].name);
        }
    }
    value = sorted[0] ? sorted + 1 : value;
    ovnha_text_copy(find_attribute(host, name), sizeof attributes[0][0], value);
}

static int64_t certificate_from, certificate_until;

MOCK(struct ovnha_tls_end, ovnha_tls_first_end, const struct ovnha_params *params)
{
    (void)params;
    return (struct ovnha_tls_end){"a", certificate_from, certificate_until};
}

void assert_shows(const struct host *host, const char *what, const char *expected)
{
    assert_string_equal(find_attribute(host, what), expected);
}

/*
 * Stories.
 */

void people_see_who_is_in_sync(void **state)
{
    struct host *others[2], *active;

    (void)state;
    memset(attributes, 0, sizeof attributes);
    active = start(others);
    assert_shows(active, "certificate-ends", ""); /* nobody uses one */
    assert_shows(active, "synchronous", "");
    assert_shows(active, "in-sync", "node1 node2 node3");
    assert_shows(active, "awaits", "none");
    assert_shows(active, "set-aside", "0");
    assert_shows(others[0], "in-sync", "none");
    others[0]->is_stuck = others[1]->is_stuck = true;
    pass(WRITTEN_MS);
    assert_shows(active, "in-sync", "node1");
    assert_shows(others[0], "awaits", "none"); /* somebody serves */
    others[0]->is_stuck = others[1]->is_stuck = false;
    pass(5000);
    active->managed.is_banned = true;
    pass(WRITTEN_MS);
    assert_shows(active, "in-sync", "none");
    assert_shows(others[0], "in-sync", "node1 node2 node3");
}

/* The certificate is `age` days old and lasts `life` days.  A new daemon reads it. */
static const char *end_of_certificate(int age, int life)
{
    certificate_from = time(NULL) - age * DAY;
    certificate_until = certificate_from + life * DAY;
    kill_helper(&hosts[0]);
    begin_helper(&hosts[0]);
    pass(WRITTEN_MS);
    return find_attribute(&hosts[0], "certificate-ends");
}

void people_see_when_a_certificate_ends(void **state)
{
    (void)state;
    setenv("OCF_RESKEY_nb_master_protocol", "ssl", 1);
    power_on(&hosts[0]);
    assert_string_equal(end_of_certificate(1, 3650), "none");
    assert_int_equal(strlen(end_of_certificate(3630, 3650)),
                     strlen("2026-12-31 23:59:59Z"));
    assert_string_equal(end_of_certificate(10, 30), "none");
    assert_string_not_equal(end_of_certificate(25, 30), "none");

    /* The warning is due in two minutes.  The daemon reads the real clock, so the
     * certificate ages instead. */
    char file[128];

    snprintf(file, sizeof file, "%s/certificate", hosts[0].directory);
    setenv("OCF_RESKEY_ovn_nb_db_cert", file, 1);
    certificate_from = time(NULL);
    certificate_until = certificate_from + 180;
    kill_helper(&hosts[0]);
    begin_helper(&hosts[0]);
    pass(WRITTEN_MS);
    assert_shows(&hosts[0], "certificate-ends", "none");
    certificate_from -= 120;
    certificate_until -= 120;
    pass(120000 + WRITTEN_MS);
    assert_string_not_equal(find_attribute(&hosts[0], "certificate-ends"), "none");

    /* A renewed certificate ends the warning. */
    certificate_until += 365 * DAY;
    assert_int_equal(fclose(fopen(file, "w")), 0);
    pass(WRITTEN_MS);
    assert_shows(&hosts[0], "certificate-ends", "none");
    unsetenv("OCF_RESKEY_ovn_nb_db_cert");
    unsetenv("OCF_RESKEY_nb_master_protocol");
}
