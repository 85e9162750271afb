# SPDX-License-Identifier: Apache-2.0
# The lag rule.

agent_libhelper_la_SOURCES += \
	agent/host/file_stamp.c \
	agent/host/file_stamp.h \
	agent/record/lag.c \
	agent/record/lag.h \
	agent/resident/lag.c

model_tests += tests/model/test_lag
tests_helpers_test_helpers_SOURCES += tests/helpers/lag_stories.c
