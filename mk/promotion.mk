# SPDX-License-Identifier: Apache-2.0
# Checks before a promotion: forced promotes, and unguarded instances beside guarded ones.

agent_libagent_la_SOURCES += \
	agent/host/forced_promote.c \
	agent/host/forced_promote.h \
	agent/host/listener_probe.c \
	agent/host/listener_probe.h \
	agent/host/mixed_guard.c \
	agent/host/mixed_guard.h

agent_libhelper_la_SOURCES += \
	agent/cluster/guarded_peer.c \
	agent/cluster/guarded_peer.h \
	agent/resident/manual.c \
	agent/resident/manual.h

agent_libxml_la_SOURCES += \
	agent/cluster/guard_config.c \
	agent/cluster/guard_config.h

cli_libcli_la_SOURCES += cli/doctor/check_guard.c

unit_tests += tests/unit/test_guard_config
tests_unit_test_guard_config_CFLAGS = $(AM_CFLAGS) $(LIBXML_CFLAGS)
tests_helpers_test_helpers_SOURCES += tests/helpers/manual_stories.c
script_tests += tests/integration/test_guarded_peer.sh
