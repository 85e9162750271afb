/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "cli/status/http.h"

/* NULL: refused, whatever is wanted. */
static const struct {
    const char *text, *address;
    int port;
    bool only_if_wanted;
} addresses[] = {
    {"9176", "127.0.0.1", 9176, false},
    {"0", "127.0.0.1", 0, false},
    {"127.0.0.1:1", "127.0.0.1", 1, false},
    {"127.1.2.3:65535", "127.1.2.3", 65535, false},
    {"[::1]:9176", "::1", 9176, false},
    {"0.0.0.0:9176", "0.0.0.0", 9176, true},
    {"[::]:9176", "::", 9176, true},
    {"192.0.2.1:9176", "192.0.2.1", 9176, true},
    {"[fd00::1]:9176", "fd00::1", 9176, true},
    {"", NULL, 0, false},
    {":9176", NULL, 0, false},
    {"localhost:9176", NULL, 0, false},
    {"127.0.0.1", NULL, 0, false},
    {"127.0.0.1:", NULL, 0, false},
    {"65536", NULL, 0, false},
    {"-1", NULL, 0, false},
    {"9176x", NULL, 0, false},
    {"[::1:9176", NULL, 0, false},
};

static void test_addresses(void **state)
{
    char address[OVNHA_ADDR_SIZE];
    struct ovnha_err err;
    uint16_t port;

    (void)state;
    for (size_t i = 0; i < sizeof addresses / sizeof addresses[0]; i++) {
        const bool good = addresses[i].address != NULL;
        const enum ovnha_result unasked =
            ovnha_http_address(addresses[i].text, false, address, &port, &err);
        const enum ovnha_result wanted =
            ovnha_http_address(addresses[i].text, true, address, &port, &err);

        if ((unasked == OVNHA_OK) != (good && !addresses[i].only_if_wanted) ||
            (wanted == OVNHA_OK) != good) {
            fail_msg("%s", addresses[i].text);
        }
        if (good) {
            assert_string_equal(address, addresses[i].address);
            assert_int_equal(port, addresses[i].port);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_addresses),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
