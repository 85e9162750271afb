# SPDX-License-Identifier: Apache-2.0

unit_tests += tests/unit/test_gate
tests_unit_test_gate_CFLAGS = $(gate_libgate_la_CFLAGS)
tests_unit_test_gate_LDADD = $(gate_libs) $(CMOCKA_LIBS)

fuzz_tests += tests/fuzz/test_fuzz_gate
tests_fuzz_test_fuzz_gate_CFLAGS = $(gate_libgate_la_CFLAGS)
tests_fuzz_test_fuzz_gate_LDADD = $(gate_libs) $(CMOCKA_LIBS)

script_tests += \
	tests/integration/test_gate.sh \
	tests/integration/test_gate_limits.sh \
	tests/integration/test_gate_ovs.sh \
	tests/integration/test_gate_tls.sh
EXTRA_DIST += \
	tests/integration/gate_cases.py \
	tests/integration/gate_lab.py \
	tests/integration/gate_limit_cases.py \
	tests/integration/gate_ovs_cases.py \
	tests/integration/gate_tls_cases.py
