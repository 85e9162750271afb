# SPDX-License-Identifier: Apache-2.0
# What copies of a database hold, and what a saved one has that another lacks.

libovnha_libcore_la_SOURCES += \
	libovnha/copies/aside.c \
	libovnha/copies/aside_store.c \
	libovnha/copies/content.h \
	libovnha/copies/content_digest.c \
	libovnha/copies/content_digest.h \
	libovnha/copies/conversion_loss.c \
	libovnha/copies/conversion_loss.h \
	libovnha/copies/file_schema.c \
	libovnha/copies/inheritance.c \
	libovnha/copies/inheritance.h \
	libovnha/copies/inheritance_publish.c \
	libovnha/copies/kept_copy.c \
	libovnha/copies/kept_copy.h \
	libovnha/copies/kept_files.c \
	libovnha/copies/kept_files.h \
	libovnha/copies/marks.c \
	libovnha/copies/preserved_list.c \
	libovnha/copies/preserved_list.h \
	libovnha/copies/previous.c \
	libovnha/copies/previous.h \
	libovnha/copies/resync.c \
	libovnha/copies/resync.h \
	libovnha/copies/row_index.c \
	libovnha/copies/row_index.h \
	libovnha/copies/salvage_applied.c \
	libovnha/copies/salvage_apply.c \
	libovnha/copies/salvage_cells.c \
	libovnha/copies/salvage_changes.c \
	libovnha/copies/salvage_claims.c \
	libovnha/copies/salvage_conflicts.c \
	libovnha/copies/salvage_history.c \
	libovnha/copies/salvage_model.h \
	libovnha/copies/salvage_plan.c \
	libovnha/copies/salvage_plan.h \
	libovnha/copies/salvage_read.c \
	libovnha/copies/salvage_report.c \
	libovnha/copies/salvage_schema.c \
	libovnha/copies/salvage_script.c \
	libovnha/copies/salvage_states.c \
	libovnha/copies/salvage_stored.c \
	libovnha/copies/salvage_twins.c \
	libovnha/copies/salvage_weak_refs.c \
	libovnha/copies/tail.c \
	libovnha/copies/undo_allocations.c \
	libovnha/copies/undo_changes.c \
	libovnha/copies/undo_log.c \
	libovnha/copies/undo_model.h \
	libovnha/copies/undo_periods.c \
	libovnha/copies/undo_periods.h \
	libovnha/copies/undo_plan.c \
	libovnha/copies/undo_plan.h \
	libovnha/copies/undo_select.c \
	libovnha/copies/undo_sources.c \
	libovnha/copies/undo_times.c
