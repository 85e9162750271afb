# SPDX-License-Identifier: Apache-2.0
# One view of the cluster, from Pacemaker and from the helpers.

cli_libcli_a_SOURCES += \
	cli/view/address_probe.c \
	cli/view/address_probe.h \
	cli/view/bundle.c \
	cli/view/bundle.h \
	cli/view/cib_archive.c \
	cli/view/cib_archive.h \
	cli/view/cluster.c \
	cli/view/cluster.h \
	cli/view/cluster_bundle.c \
	cli/view/cluster_cib.c \
	cli/view/cluster_mon.c \
	cli/view/cluster_parameters.c \
	cli/view/cluster_parts.h \
	cli/view/cluster_read.c \
	cli/view/durability.c \
	cli/view/durability.h \
	cli/view/best_copy.c \
	cli/view/best_copy.h \
	cli/view/fencing.c \
	cli/view/fencing.h \
	cli/view/survival.c \
	cli/view/survival.h \
	cli/view/waiting.c \
	cli/view/waiting.h \
	cli/view/finding.c \
	cli/view/finding.h \
	cli/view/finding_kinds.h \
	cli/view/histories.c \
	cli/view/histories.h \
	cli/view/hold_search.c \
	cli/view/hold_search.h \
	cli/view/holders.c \
	cli/view/holders.h \
	cli/view/judge.c \
	cli/view/judge.h \
	cli/view/judge_address.c \
	cli/view/judge_address.h \
	cli/view/judge_bundle.c \
	cli/view/judge_bundle.h \
	cli/view/judge_listeners.c \
	cli/view/judge_listeners.h \
	cli/view/judge_preference.c \
	cli/view/judge_preference.h \
	cli/view/judge_readiness.c \
	cli/view/judge_readiness.h \
	cli/view/judge_synchronous.c \
	cli/view/judge_synchronous.h \
	cli/view/kept_list.c \
	cli/view/kept_list.h \
	cli/view/listeners.c \
	cli/view/listeners.h \
	cli/view/lockout.c \
	cli/view/lockout.h \
	cli/view/move_constraint.c \
	cli/view/move_constraint.h \
	cli/view/overview.h \
	cli/view/overview_read.c \
	cli/view/own_constraint.c \
	cli/view/own_constraint.h \
	cli/view/pending.c \
	cli/view/pending.h \
	cli/view/quorum_device.c \
	cli/view/quorum_device.h \
	cli/view/quorum_promotion.c \
	cli/view/quorum_promotion.h \
	cli/view/reinit_check.c \
	cli/view/reinit_check.h \
	cli/view/relay.c \
	cli/view/relay.h \
	cli/view/restore_mark.c \
	cli/view/restore_mark.h \
	cli/view/rollout.c \
	cli/view/rollout.h \
	cli/view/takeover.c \
	cli/view/takeover.h \
	cli/view/vip.c \
	cli/view/vip.h

cli_ovnha_SOURCES += \
	cli/view/votes.c \
	cli/view/overview_gather.c
