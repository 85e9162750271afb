# SPDX-License-Identifier: Apache-2.0
# The role moves: by a switchover, for maintenance, by hand.

cli_libcli_a_SOURCES += \
	cli/move/move.c \
	cli/move/move.h \
	cli/move/outage.c \
	cli/move/outage.h \
	cli/move/preflight.c \
	cli/move/preflight.h \
	cli/move/preflight_target.c \
	cli/move/restart_check.c \
	cli/move/restart_check.h \
	cli/move/served.c \
	cli/move/served.h

cli_ovnha_SOURCES += \
	cli/move/by_hand.c \
	cli/move/cleanup.c \
	cli/move/cleanup.h \
	cli/move/constraint.c \
	cli/move/constraint.h \
	cli/move/maintenance.c \
	cli/move/manual.c \
	cli/move/mover.c \
	cli/move/mover.h \
	cli/move/not_ready.c \
	cli/move/not_ready.h \
	cli/move/reinit.c \
	cli/move/removal.c \
	cli/move/removal.h \
	cli/move/restart.c \
	cli/move/restart_turn.c \
	cli/move/restart_turn.h \
	cli/move/restart_values.c \
	cli/move/restart_values.h \
	cli/move/served_wait.c \
	cli/move/served_wait.h \
	cli/move/switchover.c \
	cli/move/work.c \
	cli/move/work.h
