# SPDX-License-Identifier: Apache-2.0
unit_tests += tests/unit/test_cli_bundle tests/unit/test_cli_synchronous
tests_unit_test_cli_bundle_LDADD = cli/libcli.la $(LDADD)
tests_unit_test_cli_synchronous_LDADD = cli/libcli.la $(LDADD)
