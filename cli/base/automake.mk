# SPDX-License-Identifier: Apache-2.0
# What every command uses.

cli_libcli_a_SOURCES += \
	cli/base/common.c \
	cli/base/common.h \
	cli/base/container.c \
	cli/base/container.h \
	cli/base/container_exec.c \
	cli/base/container_exec.h \
	cli/base/program.c \
	cli/base/program.h \
	cli/base/program_wait.c \
	cli/base/program_wait.h \
	cli/base/progress.c \
	cli/base/progress.h \
	cli/base/stamp.c \
	cli/base/stamp.h \
	cli/base/temporary.c \
	cli/base/temporary.h \
	cli/base/terminal.c \
	cli/base/terminal.h \
	cli/base/text_codes.c \
	cli/base/text_codes.h

cli_ovnha_SOURCES += \
	cli/base/spelling.c \
	cli/base/spelling.h \
	cli/base/verification.c \
	cli/base/verification.h \
	cli/base/verify_session.c \
	cli/base/verify_session.h
