# SPDX-License-Identifier: Apache-2.0
# Copies of the data: backups, what was set aside, which one is to serve.

cli_libcli_a_SOURCES += \
	cli/copies/better_kept.c \
	cli/copies/better_kept.h \
	cli/copies/stakes.c \
	cli/copies/stakes.h \
	cli/copies/scratch.c \
	cli/copies/scratch.h

cli_ovnha_SOURCES += \
	cli/copies/accept_loss.c \
	cli/copies/active_writer.c \
	cli/copies/active_writer.h \
	cli/copies/backup.c \
	cli/copies/backup_source.c \
	cli/copies/backup_source.h \
	cli/copies/expiry.c \
	cli/copies/expiry.h \
	cli/copies/kept.c \
	cli/copies/restore.c \
	cli/copies/restore_convert.c \
	cli/copies/restore_convert.h \
	cli/copies/restore_file.c \
	cli/copies/restore_file.h \
	cli/copies/restore_listeners.c \
	cli/copies/restore_listeners.h \
	cli/copies/restore_progress.c \
	cli/copies/restore_progress.h \
	cli/copies/restore_transaction.c \
	cli/copies/restore_transaction.h \
	cli/copies/salvage.c \
	cli/copies/salvage_backup.c \
	cli/copies/salvage_backup.h \
	cli/copies/salvage_places.c \
	cli/copies/salvage_places.h \
	cli/copies/salvage_show.c \
	cli/copies/salvage_show.h \
	cli/copies/saved.c \
	cli/copies/saved.h \
	cli/copies/saved_update.c \
	cli/copies/saved_update.h \
	cli/copies/site.c \
	cli/copies/site.h \
	cli/copies/site_wait.c \
	cli/copies/undo.c \
	cli/copies/undo_show.c \
	cli/copies/undo_show.h \
	cli/copies/upgrade_check.c \
	cli/copies/verify.c
