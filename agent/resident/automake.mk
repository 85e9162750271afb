# SPDX-License-Identifier: Apache-2.0
# The resident helper: its loop, and what it sees to.

agent_libhelper_la_SOURCES += \
	agent/resident/accept.h \
	agent/resident/core.h \
	agent/resident/core/allocate.c \
	agent/resident/core/commands.c \
	agent/resident/core/core.c \
	agent/resident/core/exit.c \
	agent/resident/core/loop.c \
	agent/resident/core/phase.c \
	agent/resident/core/private.h \
	agent/resident/core/resident.c \
	agent/resident/core/wake.c \
	agent/resident/instance.h \
	agent/resident/instance/attachment.c \
	agent/resident/instance/divergence.c \
	agent/resident/instance/divergence.h \
	agent/resident/instance/follow.c \
	agent/resident/instance/instance.c \
	agent/resident/instance/look.c \
	agent/resident/instance/marks.c \
	agent/resident/instance/northd.c \
	agent/resident/instance/private.h \
	agent/resident/instance/replica_restart.c \
	agent/resident/instance/watch.c \
	agent/resident/membership.h \
	agent/resident/membership/corosync.c \
	agent/resident/membership/identity.c \
	agent/resident/membership/membership.c \
	agent/resident/membership/nodes.c \
	agent/resident/membership/placement.c \
	agent/resident/membership/policy.c \
	agent/resident/membership/private.h \
	agent/resident/pacemaker.h \
	agent/resident/pacemaker/attributes.c \
	agent/resident/pacemaker/calls.c \
	agent/resident/pacemaker/carrier.c \
	agent/resident/pacemaker/job.c \
	agent/resident/pacemaker/pacemaker.c \
	agent/resident/pacemaker/private.h \
	agent/resident/pacemaker/score.c \
	agent/resident/peers.h \
	agent/resident/peers/beat.c \
	agent/resident/peers/client_stamp.c \
	agent/resident/peers/client_stamp.h \
	agent/resident/peers/own_stream.c \
	agent/resident/peers/group.c \
	agent/resident/peers/hear.c \
	agent/resident/peers/lag.c \
	agent/resident/peers/members.c \
	agent/resident/peers/peer.c \
	agent/resident/peers/peers.c \
	agent/resident/peers/private.h \
	agent/resident/peers/tell.c \
	agent/resident/reporting.h \
	agent/resident/reporting/answer.c \
	agent/resident/reporting/clients.c \
	agent/resident/reporting/inquiry.c \
	agent/resident/reporting/private.h \
	agent/resident/reporting/reporting.c \
	agent/resident/reporting/role_history.c \
	agent/resident/reporting/role_history.h \
	agent/resident/reporting/verify.c \
	agent/resident/reporting/verify.h \
	agent/resident/reporting/where.c \
	agent/resident/resident.h \
	agent/resident/roles.h \
	agent/resident/roles/accept.c \
	agent/resident/roles/handover.c \
	agent/resident/roles/manual.c \
	agent/resident/roles/manual.h \
	agent/resident/roles/private.h \
	agent/resident/roles/promote.c \
	agent/resident/roles/read_only.c \
	agent/resident/roles/renew.c \
	agent/resident/roles/restart.c \
	agent/resident/roles/roles.c \
	agent/resident/roles/stale_attempt.c \
	agent/resident/roles/tails.c \
	agent/resident/storage.h \
	agent/resident/storage/aside.c \
	agent/resident/storage/files.c \
	agent/resident/storage/final_state.c \
	agent/resident/storage/final_state.h \
	agent/resident/storage/open_files.c \
	agent/resident/storage/previous_job.c \
	agent/resident/storage/previous_job.h \
	agent/resident/storage/private.h \
	agent/resident/storage/scrub.c \
	agent/resident/storage/scrub.h \
	agent/resident/storage/storage.c \
	agent/resident/sync.h \
	agent/resident/sync/failed_promotion.c \
	agent/resident/sync/judge.c \
	agent/resident/sync/power_wait.c \
	agent/resident/sync/private.h \
	agent/resident/sync/record.c \
	agent/resident/sync/sync.c \
	agent/resident/sync/takeover.c \
	agent/resident/sync/unbroken.c \
	agent/resident/sync/upkeep.c \
	agent/resident/synchronous.h \
	agent/resident/synchronous/audit.c \
	agent/resident/synchronous/control.c \
	agent/resident/synchronous/credentials.c \
	agent/resident/synchronous/flush.c \
	agent/resident/synchronous/gate_link.c \
	agent/resident/synchronous/gate_link.h \
	agent/resident/synchronous/gate_status.c \
	agent/resident/synchronous/gate_status.h \
	agent/resident/synchronous/gate_task.c \
	agent/resident/synchronous/gate_task.h \
	agent/resident/synchronous/private.h \
	agent/resident/synchronous/probe.c \
	agent/resident/synchronous/readiness.c \
	agent/resident/synchronous/replicas.c \
	agent/resident/synchronous/report.c \
	agent/resident/synchronous/supervise.c \
	agent/resident/synchronous/synchronous.c

pkglibexec_PROGRAMS = agent/ovnha-helper
agent_ovnha_helper_SOURCES = agent/resident/helper_main.c
agent_ovnha_helper_CFLAGS = $(AM_CFLAGS) $(GROUP_CFLAGS)
agent_ovnha_helper_LDADD = agent/libhelper.la agent/libcluster.la agent/libagent.la \
	libovnha/libcore.la $(COROSYNC_LIBS) $(LIBXML_LIBS) $(CIB_LIBS) $(GROUP_LIBS) \
	$(UUID_LIBS) $(JANSSON_LIBS) $(LIBQB_LIBS)
