# SPDX-License-Identifier: Apache-2.0
# The replication protocol: pure functions with private headers.

libovnha_libcore_la_SOURCES += \
	libovnha/protocol/announcement.c \
	libovnha/protocol/announcement.h \
	libovnha/protocol/awaited.c \
	libovnha/protocol/awaited.h \
	libovnha/protocol/dispute.c \
	libovnha/protocol/dispute.h \
	libovnha/protocol/drain.c \
	libovnha/protocol/drain.h \
	libovnha/protocol/duty.c \
	libovnha/protocol/duty.h \
	libovnha/protocol/gate_coverage.c \
	libovnha/protocol/gate_coverage.h \
	libovnha/protocol/history.c \
	libovnha/protocol/history.h \
	libovnha/protocol/history_text.c \
	libovnha/protocol/history_text.h \
	libovnha/protocol/lag.c \
	libovnha/protocol/lag.h \
	libovnha/protocol/liveness.c \
	libovnha/protocol/liveness.h \
	libovnha/protocol/majority.h \
	libovnha/protocol/outdated.c \
	libovnha/protocol/outdated.h \
	libovnha/protocol/promotion.c \
	libovnha/protocol/promotion.h \
	libovnha/protocol/quorum_site.c \
	libovnha/protocol/quorum_site.h \
	libovnha/protocol/reason.c \
	libovnha/protocol/reason.h \
	libovnha/protocol/reinit_request.c \
	libovnha/protocol/reinit_request.h \
	libovnha/protocol/repl_state.c \
	libovnha/protocol/repl_state.h \
	libovnha/protocol/repl_text.c \
	libovnha/protocol/role_decision.c \
	libovnha/protocol/role_decision.h \
	libovnha/protocol/standing.c \
	libovnha/protocol/standing.h \
	libovnha/protocol/voters.c \
	libovnha/protocol/voters.h \
	libovnha/protocol/withdrawal.c \
	libovnha/protocol/withdrawal.h \
	libovnha/protocol/tie.c \
	libovnha/protocol/tie.h \
	libovnha/protocol/witness.c \
	libovnha/protocol/witness.h
