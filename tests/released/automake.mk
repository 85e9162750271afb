# SPDX-License-Identifier: Apache-2.0
#
# What is released stays usable: tests/released/README.md.
#

# Programs of others: compiled with the released headers alone, linked with the present library.
released_programs = tests/released/plans tests/released/plans-0.2.0 tests/released/program
script_tools += $(released_programs)
tests_released_plans_SOURCES = \
	tests/released/policy/facts_text.c \
	tests/released/policy/facts_text.h \
	tests/released/policy/plans.c
tests_released_plans_CPPFLAGS = $(released_headers)
tests_released_plans_LDFLAGS = $(AM_LDFLAGS)
tests_released_plans_LDADD = libovnha/libovnha.la $(JANSSON_LIBS)
tests_released_plans_0_2_0_SOURCES = \
	tests/released/0.2.0/policy/facts_text.c \
	tests/released/policy/plans.c
tests_released_plans_0_2_0_CPPFLAGS = -I$(srcdir)/tests/released/0.2.0/include \
	-I$(srcdir)/tests/released/policy $(released_headers)
tests_released_plans_0_2_0_LDFLAGS = $(AM_LDFLAGS)
tests_released_plans_0_2_0_LDADD = $(tests_released_plans_LDADD)
tests_released_program_CPPFLAGS = $(released_headers)
tests_released_program_LDFLAGS = $(AM_LDFLAGS)
tests_released_program_LDADD = libovnha/libovnha.la $(JANSSON_LIBS)
released_headers = -D_GNU_SOURCE -I$(srcdir)/tests/released/include $(JANSSON_CFLAGS)

# What the command says where there is a cluster.
script_tools += tests/released/overview
tests_released_overview_LDADD = $(cli_libs) agent/libagent.a $(core_libs) \
	$(LIBXML_LIBS) $(JANSSON_LIBS) $(COROSYNC_LIBS)

# The present JSON output has a schema.
TESTS += tests/unit/test_json_schema.sh
EXTRA_DIST += tests/lib/json_schema.py tests/unit/test_json_schema.sh

released_scripts = \
	tests/released/test_released_host.sh \
	tests/released/test_released_interface.sh \
	tests/released/test_released_library.sh \
	tests/released/test_released_policy.sh
TESTS += $(released_scripts)
EXTRA_DIST += $(released_scripts) \
	tests/released/0.2.0/daemon-messages \
	tests/released/0.2.0/host \
	tests/released/0.2.0/include \
	tests/released/0.2.0/interface \
	tests/released/0.2.0/policy/follow.case \
	tests/released/0.2.0/policy/load-later.case \
	tests/released/0.2.0/policy/loss-of-the-active.case \
	tests/released/0.2.0/policy/node-list-unreadable.case \
	tests/released/0.2.0/policy/planned-move.case \
	tests/released/0.2.0/policy/quorum-returns.case \
	tests/released/0.2.0/policy/raft-member.case \
	tests/released/0.2.0/policy/two-databases-astray-separately.case \
	tests/released/0.2.0/symbols \
	tests/released/0.3.0/daemon-messages \
	tests/released/0.3.0/host \
	tests/released/0.3.0/interface \
	tests/released/0.3.0/policy/gate-outlives-its-server.case \
	tests/released/0.3.0/policy/unguarded-beside-guarded.case \
	tests/released/0.3.0/wire \
	tests/released/0.4.0/daemon-messages \
	tests/released/0.4.0/feeder-messages \
	tests/released/0.4.0/host \
	tests/released/0.4.0/interface \
	tests/released/0.4.0/policy/copy-busy.case \
	tests/released/0.4.0/policy/load-later.case \
	tests/released/0.4.0/policy/northd-in-trouble.case \
	tests/released/0.4.0/policy/restart-in-place.case \
	tests/released/0.4.0/policy/restart-replica.case \
	tests/released/0.5.0/daemon-messages \
	tests/released/0.5.0/host \
	tests/released/0.5.0/interface \
	tests/released/0.5.0/policy/forgotten-source.case \
	tests/released/1.0.0/daemon-messages \
	tests/released/1.0.0/host \
	tests/released/1.0.0/interface \
	tests/released/1.0.0/policy/reload-broken.case \
	tests/released/1.0.0/symbols \
	tests/released/1.0.0/wire \
	tests/released/1.1.0/daemon-messages \
	tests/released/1.1.0/feeder-messages \
	tests/released/1.1.0/host \
	tests/released/1.1.0/interface \
	tests/released/1.1.0/wire \
	tests/released/1.2.0/daemon-messages \
	tests/released/1.2.0/host \
	tests/released/1.2.0/interface \
	tests/released/1.2.0/wire \
	tests/released/1.3.0/daemon-messages \
	tests/released/1.3.0/host \
	tests/released/1.3.0/interface \
	tests/released/1.3.0/policy/restart-replica.case \
	tests/released/1.3.0/wire \
	tests/released/README.md \
	tests/released/daemon-messages \
	tests/released/host \
	tests/released/include \
	tests/released/interface \
	tests/released/interface.py \
	tests/released/layout.py \
	tests/released/reworded \
	tests/released/symbols \
	tests/released/versions

if HAVE_CMOCKA
released_tests = tests/released/test_released_feeder tests/released/test_released_files \
	tests/released/test_released_messages
check_PROGRAMS += $(released_tests)
TESTS += $(released_tests)
tests_released_test_released_feeder_LDADD = $(feeder_libs) $(CMOCKA_LIBS)
tests_released_test_released_messages_SOURCES = tests/released/test_released_messages.c $(neighbours)
endif
