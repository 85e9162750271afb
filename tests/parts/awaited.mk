# SPDX-License-Identifier: Apache-2.0
tests_model_test_model_SOURCES += tests/model/gate.c
tests_simulation_test_simulation_SOURCES += \
	tests/simulation/gates.c \
	tests/simulation/synchronous_stories.c
tests_simulation_test_simulation_LDFLAGS += \
	-Wl,--wrap=ovnha_gate_check_installed \
	-Wl,--wrap=ovnha_gate_is_wanted
