# SPDX-License-Identifier: Apache-2.0
# Running under systemd: scopes, file limits, rotated logs, and tests on booted hosts.

agent_libagent_la_SOURCES += \
	agent/base/file_limit.c \
	agent/base/file_limit.h \
	agent/base/scope.c \
	agent/base/scope.h
cli_ovnha_SOURCES += cli/timeline/log_set.c cli/timeline/log_set.h

unit_tests += tests/unit/test_scope
script_tests += tests/integration/test_agent_file_limit.sh
EXTRA_DIST += tests/packaging/booted_hosts.sh tests/packaging/test-systemd
