# SPDX-License-Identifier: Apache-2.0
# What is to be done: facts in, a plan out.

libovnha_libcore_la_SOURCES += \
	libovnha/rules/compaction.c \
	libovnha/rules/condition.c \
	libovnha/rules/connections.c \
	libovnha/rules/connections.h \
	libovnha/rules/continuity.c \
	libovnha/rules/decide.c \
	libovnha/rules/decide_monitor.c \
	libovnha/rules/decide_steps.h \
	libovnha/rules/decisions.c \
	libovnha/rules/decisions.h \
	libovnha/rules/eligibility.c \
	libovnha/rules/facts.c \
	libovnha/rules/facts_wanted.c \
	libovnha/rules/forced_promotion.c \
	libovnha/rules/forced_promotion.h \
	libovnha/rules/gate_tasks.c \
	libovnha/rules/gate_tasks.h \
	libovnha/rules/gated_rows.c \
	libovnha/rules/gated_rows.h \
	libovnha/rules/job_facts.h \
	libovnha/rules/job_plan.c \
	libovnha/rules/job_plan.h \
	libovnha/rules/listener_rules.c \
	libovnha/rules/mixed_guard_rule.c \
	libovnha/rules/mixed_guard_rule.h \
	libovnha/rules/names.c \
	libovnha/rules/northd.c \
	libovnha/rules/northd_watch.c \
	libovnha/rules/plan.c \
	libovnha/rules/plan_run.c \
	libovnha/rules/progress.c \
	libovnha/rules/publication.c \
	libovnha/rules/reinit_rule.c \
	libovnha/rules/reinit_rule.h \
	libovnha/rules/replace.c \
	libovnha/rules/replace_stream.c \
	libovnha/rules/replace_stream.h \
	libovnha/rules/replica_port.c \
	libovnha/rules/replica_port.h \
	libovnha/rules/restart_limits.h \
	libovnha/rules/restart_or_move.c \
	libovnha/rules/restart_rate.c \
	libovnha/rules/restart_rate.h \
	libovnha/rules/role_steps.c \
	libovnha/rules/row_owner.c \
	libovnha/rules/row_owner.h \
	libovnha/rules/server_rules.c \
	libovnha/rules/source.c \
	libovnha/rules/step_facts.h \
	libovnha/rules/step_plan.c \
	libovnha/rules/step_plan.h \
	libovnha/rules/step_rules.h \
	libovnha/rules/substeps.c \
	libovnha/rules/substeps.h
