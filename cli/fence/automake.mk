# SPDX-License-Identifier: Apache-2.0
# The fence agent that decides the race of two nodes.

cli_libcli_a_SOURCES += \
	cli/fence/turn.c \
	cli/fence/turn.h

sbin_PROGRAMS += cli/fence_ovnha_delay
cli_fence_ovnha_delay_SOURCES = \
	cli/fence/main.c \
	cli/fence/request.c \
	cli/fence/request.h
cli_fence_ovnha_delay_LDADD = cli/libcli.a agent/libagent.a $(core_libs) $(JANSSON_LIBS)
