# SPDX-License-Identifier: Apache-2.0
# Salvage: the three-way comparison of a preserved database, and its command.

libovnha_libcore_la_SOURCES += \
	libovnha/copies/content.h \
	libovnha/copies/salvage_apply.c \
	libovnha/copies/salvage_cells.c \
	libovnha/copies/salvage_changes.c \
	libovnha/copies/salvage_conflicts.c \
	libovnha/copies/salvage_history.c \
	libovnha/copies/salvage_model.h \
	libovnha/copies/salvage_plan.c \
	libovnha/copies/salvage_plan.h \
	libovnha/copies/salvage_read.c \
	libovnha/copies/salvage_report.c \
	libovnha/copies/salvage_schema.c \
	libovnha/copies/salvage_script.c \
	libovnha/copies/salvage_stored.c \
	libovnha/copies/salvage_twins.c \
	libovnha/ovsdb/ownership.c \
	libovnha/ovsdb/ownership.h

cli_ovnha_SOURCES += \
	cli/copies/active_writer.c \
	cli/copies/active_writer.h \
	cli/copies/salvage_show.c \
	cli/copies/salvage_show.h

script_tests += \
	tests/integration/test_agent_salvage.sh \
	tests/integration/test_salvage_cases.sh \
	tests/integration/test_salvage_round_trip.sh
EXTRA_DIST += \
	tests/integration/salvage_cases.py \
	tests/integration/salvage_lab.py \
	tests/integration/salvage_round_trip.py
