# SPDX-License-Identifier: Apache-2.0
# The fence agent that decides the race of two nodes.

sbin_PROGRAMS += cli/fence_ovnha_delay
cli_fence_ovnha_delay_SOURCES = \
	cli/fence/main.c \
	cli/fence/request.c \
	cli/fence/request.h
cli_fence_ovnha_delay_LDADD = cli/libcli.a agent/libcluster.a agent/libagent.a $(core_libs) \
	$(COROSYNC_LIBS) $(JANSSON_LIBS)
