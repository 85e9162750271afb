# SPDX-License-Identifier: Apache-2.0

script_tests += tests/integration/test_gate.sh
EXTRA_DIST += tests/integration/gate_cases.py tests/integration/gate_lab.py
