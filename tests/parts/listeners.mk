# SPDX-License-Identifier: Apache-2.0

unit_tests += tests/unit/test_gated_rows
script_tests += tests/integration/test_agent_synchronous.sh
script_tools += tests/lib/run_plan
