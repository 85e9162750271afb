# SPDX-License-Identifier: Apache-2.0
# The resident helper: its loop, and what it sees to.

agent_libhelper_la_SOURCES += \
	agent/resident/accept.c \
	agent/resident/accept.h \
	agent/resident/answer.c \
	agent/resident/aside.c \
	agent/resident/attributes.c \
	agent/resident/beat.c \
	agent/resident/clients.c \
	agent/resident/commands.c \
	agent/resident/divergence.c \
	agent/resident/divergence.h \
	agent/resident/exit.c \
	agent/resident/files.c \
	agent/resident/final_state.c \
	agent/resident/final_state.h \
	agent/resident/follow.c \
	agent/resident/handover.c \
	agent/resident/hear.c \
	agent/resident/identity.c \
	agent/resident/inquiry.c \
	agent/resident/job.c \
	agent/resident/lag.c \
	agent/resident/look.c \
	agent/resident/loop.c \
	agent/resident/manual.c \
	agent/resident/manual.h \
	agent/resident/marks.c \
	agent/resident/members.c \
	agent/resident/nodes.c \
	agent/resident/northd.c \
	agent/resident/calls.c \
	agent/resident/peer.c \
	agent/resident/phase.c \
	agent/resident/placement.c \
	agent/resident/policy.c \
	agent/resident/previous_job.c \
	agent/resident/previous_job.h \
	agent/resident/promote.c \
	agent/resident/corosync.c \
	agent/resident/read_only.c \
	agent/resident/record.c \
	agent/resident/renew.c \
	agent/resident/resident.c \
	agent/resident/resident.h \
	agent/resident/restart.c \
	agent/resident/role_history.c \
	agent/resident/role_history.h \
	agent/resident/score.c \
	agent/resident/scrub.c \
	agent/resident/scrub.h \
	agent/resident/stale_attempt.c \
	agent/resident/state.h \
	agent/resident/judge.c \
	agent/resident/tails.c \
	agent/resident/tell.c \
	agent/resident/unbroken.c \
	agent/resident/upkeep.c \
	agent/resident/verify.c \
	agent/resident/verify.h \
	agent/resident/wake.c \
	agent/resident/watch.c \
	agent/resident/where.c

pkglibexec_PROGRAMS = agent/ovnha-helper
agent_ovnha_helper_SOURCES = agent/resident/helper_main.c
agent_ovnha_helper_CFLAGS = $(AM_CFLAGS) $(GROUP_CFLAGS)
agent_ovnha_helper_LDADD = agent/libhelper.la agent/libcluster.la agent/libagent.la \
	libovnha/libcore.la $(COROSYNC_LIBS) $(LIBXML_LIBS) $(CIB_LIBS) $(GROUP_LIBS) \
	$(UUID_LIBS) $(JANSSON_LIBS) $(LIBQB_LIBS)
