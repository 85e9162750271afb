# SPDX-License-Identifier: Apache-2.0
# ovnha verify and ovnha reinit.

agent_libagent_la_SOURCES += \
	agent/host/content_digest.c \
	agent/host/content_digest.h \
	agent/host/reinit.c \
	agent/host/reinit.h

agent_libhelper_la_SOURCES += \
	agent/host/content_monitor.c \
	agent/host/content_monitor.h \
	agent/host/verify_steps.c \
	agent/host/verify_steps.h \
	agent/resident/divergence.c \
	agent/resident/divergence.h \
	agent/resident/verify.c \
	agent/resident/verify.h

cli_libcli_la_SOURCES += \
	cli/move/reinit_check.c \
	cli/move/reinit_check.h

verification_sources = \
	cli/base/verify_session.c \
	cli/base/verify_session.h \
	cli/copies/verification.c \
	cli/copies/verification.h

cli_ovnha_SOURCES += \
	$(verification_sources) \
	cli/copies/verify.c \
	cli/move/reinit.c
cli_ovnha_CFLAGS += $(UUID_CFLAGS)
cli_ovnha_LDADD += $(UUID_LIBS)

dist_examples_DATA += \
	cli/examples/ovnha-verify.service \
	cli/examples/ovnha-verify.timer

unit_tests += \
	tests/unit/test_content_digest \
	tests/unit/test_reinit
tests_unit_test_reinit_LDADD = cli/libcli.la $(LDADD)

integration_tests += tests/integration/test_verify_real
tests_integration_test_verify_real_SOURCES = \
	$(verification_sources) \
	cli/base/common.c \
	tests/integration/test_verify_real.c
tests_integration_test_verify_real_CFLAGS = $(AM_CFLAGS) $(UUID_CFLAGS)
