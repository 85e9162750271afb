# SPDX-License-Identifier: Apache-2.0
# Texts, times, processes.

libovnha_libcore_la_SOURCES += \
	libovnha/base/atomic_file.c \
	libovnha/base/atomic_file.h \
	libovnha/base/cleanup.h \
	libovnha/base/close.h \
	libovnha/base/cpu_clock.c \
	libovnha/base/deadline.c \
	libovnha/base/disk_error.h \
	libovnha/base/disk_spare.h \
	libovnha/base/disk_wait.c \
	libovnha/base/disk_wait.h \
	libovnha/base/earlier.h \
	libovnha/base/env_file.c \
	libovnha/base/env_file.h \
	libovnha/base/err.c \
	libovnha/base/glob_prefix.c \
	libovnha/base/glob_prefix.h \
	libovnha/base/digest.h \
	libovnha/base/hash.h \
	libovnha/base/json_member.h \
	libovnha/base/pem_file.c \
	libovnha/base/pem_file.h \
	libovnha/base/printable.c \
	libovnha/base/printable.h \
	libovnha/base/proc.h \
	libovnha/base/process_handle.c \
	libovnha/base/process_stat.c \
	libovnha/base/patience.c \
	libovnha/base/patience.h \
	libovnha/base/progress_sample.c \
	libovnha/base/role.c \
	libovnha/base/server_progress.c \
	libovnha/base/server_progress.h \
	libovnha/base/shell_word.c \
	libovnha/base/shell_word.h \
	libovnha/base/socket_diag.c \
	libovnha/base/socket_diag.h \
	libovnha/base/spawn.c \
	libovnha/base/file_access.c \
	libovnha/base/file_access.h \
	libovnha/base/flush_state.c \
	libovnha/base/flush_state.h \
	libovnha/base/no_memory.h \
	libovnha/base/owned_file.c \
	libovnha/base/owned_file.h \
	libovnha/base/spool.c \
	libovnha/base/spool.h \
	libovnha/base/subprocess.c \
	libovnha/base/subprocess.h \
	libovnha/base/text.c \
	libovnha/base/text_match.h \
	libovnha/base/wait.c \
	libovnha/base/wait.h \
	libovnha/base/wall_clock.h
