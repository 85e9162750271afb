/* SPDX-License-Identifier: Apache-2.0 */
/* Every kind of damage at every offset of a file, before and after the last sync. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/host/database/file_integrity.h"
#include "tests/lib/db_text.h"

#define N_RECORDS 7
#define N_SYNCED  4 /* including the schema */
#define TEXT_SIZE 2048

static char original[TEXT_SIZE], bytes[2 * TEXT_SIZE];
static size_t offsets[N_RECORDS + 1], length;
static struct ovnha_file_note note;
static struct ovnha_file_identity noted;
static uint64_t inode;

static struct ovnha_database_file scan(void)
{
    struct ovnha_db_log log = {.fd = memfd_create("db", MFD_CLOEXEC),
                               .size = (off_t)length};
    struct ovnha_database_file file;

    assert_int_equal(write(log.fd, bytes, length), length);
    ovnha_database_file_scan(&log, note.last, noted.chain, &file);
    close(log.fd);
    return file;
}

static struct ovnha_integrity_verdict judge(void)
{
    const struct ovnha_database_file file = scan();

    return ovnha_integrity_judge(&file, inode, &note, &noted);
}

static void restore(void)
{
    length = offsets[N_RECORDS];
    memcpy(bytes, original, length);
}

static int without_notes(void **state)
{
    (void)state;
    original[0] = '\0';
    for (size_t i = 0; i < N_RECORDS; i++) {
        char body[64];

        snprintf(body, sizeof body, "{\"_date\":%zu}\n", 1000 + i);
        offsets[i] = db_text_append(original, sizeof original, body);
    }
    offsets[N_RECORDS] = strlen(original);
    note = (struct ovnha_file_note){.date = 0};
    noted = (struct ovnha_file_identity){0};
    inode = 7;
    restore();
    return 0;
}

static int with_notes(void **state)
{
    without_notes(state);
    length = offsets[N_SYNCED];
    const struct ovnha_database_file file = scan();

    note = ovnha_database_file_note(&file);
    noted = (struct ovnha_file_identity){.chain = file.chain, .inode = inode};
    restore();
    return 0;
}

static size_t record_at(size_t offset)
{
    size_t i = 0;

    while (offsets[i + 1] <= offset) {
        i++;
    }
    return i;
}

static void expect(enum ovnha_integrity integrity, size_t offset)
{
    const struct ovnha_integrity_verdict verdict = judge();

    assert_int_equal(verdict.integrity, integrity);
    assert_int_equal(verdict.offset, offsets[record_at(offset)]);
}

static void an_intact_file(void **state)
{
    (void)state;
    assert_int_equal(judge().integrity, OVNHA_INTEGRITY_INTACT);
    assert_int_equal(judge().offset, length);
}

/* In the last record, which was never synced, it may be a stale block. */
static void a_changed_byte(void **state)
{
    (void)state;
    for (size_t at = 0; at < offsets[N_RECORDS]; at++) {
        restore();
        bytes[at] = '#';
        expect(record_at(at) == N_RECORDS - 1 ? OVNHA_INTEGRITY_TORN
                                              : OVNHA_INTEGRITY_DAMAGED,
               at);
        assert_true(judge().tail_has_data || record_at(at) == N_RECORDS - 1);
    }
}

static void a_changed_byte_in_the_last_synced_record(void **state)
{
    (void)state;
    for (size_t at = offsets[N_SYNCED - 1]; at < offsets[N_SYNCED]; at++) {
        restore();
        length = offsets[N_SYNCED];
        bytes[at] = '#';
        expect(OVNHA_INTEGRITY_DAMAGED, at);
    }
}

/* At a record boundary the file is readable; ovnha_continuity() rejects it if it lacks
 * the noted record. */
static void a_truncation(void **state)
{
    (void)state;
    for (size_t at = 1; at < offsets[N_RECORDS]; at++) {
        const bool synced = at < offsets[N_SYNCED];

        length = at;
        if (at == offsets[record_at(at)]) {
            const struct ovnha_database_file file = scan();

            expect(OVNHA_INTEGRITY_INTACT, at);
            assert_int_equal(judge().is_outdated, synced);
            assert_int_equal(ovnha_continuity(&note, &file.look),
                             synced ? OVNHA_FILE_REPLACED : OVNHA_FILE_CONTINUES);
        } else {
            expect(synced ? OVNHA_INTEGRITY_DAMAGED : OVNHA_INTEGRITY_TORN, at);
            assert_false(judge().tail_has_data);
        }
    }
}

static void zeros(void **state)
{
    (void)state;
    for (size_t at = 0; at < offsets[N_RECORDS]; at++) {
        const enum ovnha_integrity wanted =
            at < offsets[N_SYNCED] ? OVNHA_INTEGRITY_DAMAGED : OVNHA_INTEGRITY_TORN;

        restore();
        bytes[at] = '\0';
        expect(record_at(at) == N_RECORDS - 1 ? OVNHA_INTEGRITY_TORN
                                              : OVNHA_INTEGRITY_DAMAGED,
               at);
        memset(bytes + at, 0, length - at);
        expect(wanted, at);
    }
}

static void whole_records_removed_or_repeated(void **state)
{
    (void)state;
    for (size_t i = 1; i < N_SYNCED - 1; i++) {
        const size_t size = offsets[i + 1] - offsets[i];

        restore();
        memmove(bytes + offsets[i], bytes + offsets[i + 1], length - offsets[i + 1]);
        length -= size;
        assert_int_equal(judge().integrity, OVNHA_INTEGRITY_DAMAGED);

        restore();
        memmove(bytes + offsets[i + 1], bytes + offsets[i], length - offsets[i]);
        length += size;
        assert_int_equal(judge().integrity, OVNHA_INTEGRITY_DAMAGED);
    }
}

/* The server may have gone on writing to the original. */
static void a_duplicate_may_lack_the_last_writes(void **state)
{
    (void)state;
    inode++;
    assert_int_equal(judge().integrity, OVNHA_INTEGRITY_TORN);
    assert_false(judge().tail_has_data);
}

/* As versions before 0.3.0 write them. */
static void notes_without_a_chain(void **state)
{
    (void)state;
    noted = (struct ovnha_file_identity){0};
    assert_int_equal(judge().integrity, OVNHA_INTEGRITY_INTACT);
    bytes[offsets[2] - 2] = '#';
    expect(OVNHA_INTEGRITY_DAMAGED, offsets[1]);
}

/* The first record after the schema may be the whole, compacted database. */
static void only_a_short_end_is_torn_without_notes(void **state)
{
    (void)state;
    for (size_t at = 1; at < offsets[N_RECORDS]; at++) {
        const size_t record = record_at(at);

        restore();
        bytes[at] = '\0';
        expect(record == N_RECORDS - 1 ? OVNHA_INTEGRITY_TORN : OVNHA_INTEGRITY_DAMAGED,
               at);
        length = at;
        expect(at == offsets[record] ? OVNHA_INTEGRITY_INTACT
               : record < 2          ? OVNHA_INTEGRITY_DAMAGED
                                     : OVNHA_INTEGRITY_TORN,
               at);
    }
    restore();
    bytes[length - 3] = '#';
    expect(OVNHA_INTEGRITY_DAMAGED, length - 3);
}

static void a_read_error_is_damage(void **state)
{
    struct ovnha_db_log log = {.fd = -1, .size = 100};
    struct ovnha_database_file file;

    (void)state;
    ovnha_database_file_scan(&log, note.last, noted.chain, &file);
    assert_int_equal(file.report.status, OVNHA_DB_LOG_IO_ERROR);
    assert_int_equal(ovnha_integrity_judge(&file, inode, &note, &noted).integrity,
                     OVNHA_INTEGRITY_DAMAGED);
}

static void the_checkpoint_covers_only_a_synced_last_record(void **state)
{
    (void)state;
    assert_false(judge().ends_as_noted);
    length = offsets[N_SYNCED];
    assert_true(judge().ends_as_noted);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(an_intact_file, with_notes),
        cmocka_unit_test_setup(a_changed_byte, with_notes),
        cmocka_unit_test_setup(a_changed_byte_in_the_last_synced_record, with_notes),
        cmocka_unit_test_setup(a_truncation, with_notes),
        cmocka_unit_test_setup(zeros, with_notes),
        cmocka_unit_test_setup(whole_records_removed_or_repeated, with_notes),
        cmocka_unit_test_setup(a_duplicate_may_lack_the_last_writes, with_notes),
        cmocka_unit_test_setup(notes_without_a_chain, with_notes),
        cmocka_unit_test_setup(only_a_short_end_is_torn_without_notes, without_notes),
        cmocka_unit_test_setup(a_read_error_is_damage, with_notes),
        cmocka_unit_test_setup(the_checkpoint_covers_only_a_synced_last_record,
                               with_notes),
    };

    return cmocka_run_group_tests_name("file_integrity", tests, NULL, NULL);
}
