# SPDX-License-Identifier: Apache-2.0
#
# What is released stays usable: tests/released/README.md.
#

# What the command says where there is a cluster.
script_tools += tests/released/overview
tests_released_overview_LDADD = $(cli_libs) agent/libagent.a $(core_libs) \
	$(LIBXML_LIBS) $(JANSSON_LIBS) $(COROSYNC_LIBS)

# The present JSON output has a schema.
TESTS += tests/unit/test_json_schema.sh
EXTRA_DIST += tests/lib/json_schema.py tests/unit/test_json_schema.sh

released_scripts = \
	tests/released/test_released_host.sh \
	tests/released/test_released_interface.sh
TESTS += $(released_scripts)
EXTRA_DIST += $(released_scripts) \
	tests/data/unsupported-messages \
	tests/released/0.2.0 \
	tests/released/0.3.0 \
	tests/released/0.4.0 \
	tests/released/0.5.0 \
	tests/released/1.0.0 \
	tests/released/1.1.0 \
	tests/released/1.2.0 \
	tests/released/1.3.0 \
	tests/released/1.4.0 \
	tests/released/README.md \
	tests/released/host \
	tests/released/interface.py \
	tests/released/versions

if HAVE_CMOCKA
released_tests = tests/released/test_released_feeder tests/released/test_released_files \
	tests/released/test_released_messages
check_PROGRAMS += $(released_tests)
TESTS += $(released_tests)
tests_released_test_released_feeder_LDADD = $(feeder_libs) $(CMOCKA_LIBS)
tests_released_test_released_messages_SOURCES = tests/released/test_released_messages.c $(neighbours)
endif
