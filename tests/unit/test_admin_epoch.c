/* SPDX-License-Identifier: Apache-2.0 */
/* When admin_epoch is raised.  tests/field/test-histories has the effect on Pacemaker. */
#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <crm/common/results.h>

#include <ovnha/text.h>

#include "agent/cib/xml.h"
#include "agent/cluster/admin_epoch.h"

static char admin_epoch[32];
static int refusal;

static int query(cib_t *client, const char *path, xmlNode **found, int options)
{
    xmlDoc *doc = xmlNewDoc(BAD_CAST "1.0");

    (void)client;
    (void)options;
    assert_string_equal(path, "/cib");
    *found = xmlNewNode(NULL, BAD_CAST "cib");
    xmlDocSetRootElement(doc, *found);
    xmlSetProp(*found, BAD_CAST "admin_epoch", BAD_CAST admin_epoch);
    return pcmk_ok;
}

static int modify(cib_t *client, const char *section, xmlNode *data, int options)
{
    (void)client;
    (void)options;
    assert_null(section);
    if (refusal == pcmk_ok) {
        ovnha_text_copy(admin_epoch, sizeof admin_epoch,
                        ovnha_xml_get(data, "admin_epoch"));
    }
    return refusal;
}

static int set_up(void **state)
{
    (void)state;
    ovnha_text_copy(admin_epoch, sizeof admin_epoch, "9");
    refusal = pcmk_ok;
    return 0;
}

static enum ovnha_result replace(const char *old_id, const char *id,
                                 enum ovnha_history_origin origin)
{
    cib_api_operations_t operations = {.query = query, .modify = modify};
    cib_t client = {.state = cib_connected_command, .cmds = &operations};
    struct ovnha_cib_connection connection = {.client = &client};
    struct ovnha_repl_state old = {.revision = 0};
    struct ovnha_repl_state fresh = {.history.origin = origin};

    ovnha_text_copy(old.history.id, OVNHA_UUID_SIZE, old_id);
    ovnha_text_copy(fresh.history.id, OVNHA_UUID_SIZE, id);
    return ovnha_admin_epoch_follow_choice(&connection, &old, &fresh, NULL);
}

static void a_choice_raises_it(void **state)
{
    (void)state;
    assert_int_equal(replace("site", "chosen", OVNHA_ORIGIN_ACCEPT_LOSS), OVNHA_OK);
    assert_string_equal(admin_epoch, "10");
    assert_int_equal(replace("", "chosen", OVNHA_ORIGIN_ACCEPT_LOSS), OVNHA_OK);
    assert_string_equal(admin_epoch, "11");
}

static void other_states_leave_it_unchanged(void **state)
{
    (void)state;
    assert_int_equal(replace("chosen", "chosen", OVNHA_ORIGIN_ACCEPT_LOSS), OVNHA_OK);
    assert_int_equal(replace("", "site", OVNHA_ORIGIN_FIRST_START), OVNHA_OK);
    assert_int_equal(replace("", "site", OVNHA_ORIGIN_UPGRADE), OVNHA_OK);
    assert_string_equal(admin_epoch, "9");
}

static void it_does_not_overflow(void **state)
{
    (void)state;
    ovnha_text_copy(admin_epoch, sizeof admin_epoch, "2147483647");
    assert_int_equal(replace("site", "chosen", OVNHA_ORIGIN_ACCEPT_LOSS), OVNHA_OK);
    assert_string_equal(admin_epoch, "2147483647");
}

static void a_refusal_is_an_error(void **state)
{
    (void)state;
    refusal = -EACCES;
    assert_int_equal(replace("site", "chosen", OVNHA_ORIGIN_ACCEPT_LOSS),
                     OVNHA_ERR_REFUSED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(a_choice_raises_it, set_up),
        cmocka_unit_test_setup(other_states_leave_it_unchanged, set_up),
        cmocka_unit_test_setup(it_does_not_overflow, set_up),
        cmocka_unit_test_setup(a_refusal_is_an_error, set_up),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
