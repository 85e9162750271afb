# SPDX-License-Identifier: Apache-2.0

unit_tests += tests/unit/test_bundle tests/unit/test_proxy
tests_unit_test_bundle_CFLAGS = $(AM_CFLAGS) $(LIBXML_CFLAGS)
tests_unit_test_proxy_SOURCES = tests/unit/test_proxy.c tests/unit/fake_cluster.h
fuzz_tests += tests/fuzz/test_fuzz_proxy
script_tests += tests/integration/test_agent_proxy.sh
