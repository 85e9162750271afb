/* SPDX-License-Identifier: Apache-2.0 */
/* Property test: in a randomly damaged file, our reader, ovsdb-tool and ovsdb-server
 * read the same number of records.  OVNHA_TEST_SEED and OVNHA_TEST_ROUNDS choose other
 * cases. */
#include "real_server.h"

#include <ctype.h>
#include <sys/stat.h>

#include "libovnha/ovsdb/db_log.h"

#define N_ROWS   12
#define FILE_MAX 262144
#define SCHEMA                                                                           \
    "{\"name\":\"t\",\"tables\":{\"T\":{\"columns\":{\"s\":{\"type\":\"string\"}}}}}"

struct image {
    char bytes[FILE_MAX];
    size_t length;
};

static struct image original, damaged;
static size_t offsets[N_ROWS + 1], n_offsets;
static unsigned seed;

static size_t below(size_t n)
{
    return (size_t)rand_r(&seed) % n;
}

static unsigned setting(const char *name, unsigned fallback)
{
    const char *value = getenv(name);

    return value ? (unsigned)strtoul(value, NULL, 10) : fallback;
}

static void write_bytes(const char *path, const char *bytes, size_t n)
{
    FILE *file = fopen(path, "we");

    assert_non_null(file);
    assert_int_equal(fwrite(bytes, 1, n, file), n);
    assert_int_equal(fclose(file), 0);
}

static void remember_offset(struct ovnha_db_log *log,
                            const struct ovnha_db_record *record, void *aux)
{
    (void)log;
    (void)aux;
    assert_true(n_offsets <= N_ROWS);
    offsets[n_offsets++] = (size_t)record->offset;
}

/* One row in each record; one of them is larger than the reader's buffer. */
static void create(const struct place *place, const char *path)
{
    static char transaction[FILE_MAX / 2];
    char schema[96];

    snprintf(schema, sizeof schema, "%s/schema", place->dir);
    write_bytes(schema, SCHEMA, strlen(SCHEMA));
    run_program((const char *const[]){"ovsdb-tool", "create", path, schema, NULL});
    for (int i = 0; i < N_ROWS; i++) {
        snprintf(transaction, sizeof transaction,
                 "[\"t\",{\"op\":\"insert\",\"table\":\"T\",\"row\":{\"s\":\"OVSDB JSON "
                 "%*d\"}}]",
                 i == N_ROWS / 2 ? 70000 : 1, i);
        run_program(
            (const char *const[]){"ovsdb-tool", "transact", path, transaction, NULL});
    }
    struct ovnha_db_log log = {.fd = open(path, O_RDONLY | O_CLOEXEC)};
    struct ovnha_db_log_report report;

    log.size = read(log.fd, original.bytes, sizeof original.bytes);
    original.length = (size_t)log.size;
    ovnha_db_log_scan(&log, remember_offset, NULL, &report);
    close(log.fd);
    assert_int_equal(report.status, OVNHA_DB_LOG_END);
    assert_int_equal(n_offsets, N_ROWS + 1);
}

static void insert(size_t at, const char *bytes, size_t n)
{
    memmove(damaged.bytes + at + n, damaged.bytes + at, damaged.length - at);
    memcpy(damaged.bytes + at, bytes, n);
    damaged.length += n;
}

/* Header spellings, of which ovsdb-server accepts some. */
static void respell_header(size_t record)
{
    static const char *const prefixes[] = {" ", "+", "-", "0", "\t", "0x", "\n"};
    const size_t length_at = record + strlen("OVSDB JSON ");
    const char *prefix = prefixes[below(sizeof prefixes / sizeof prefixes[0])];

    switch (below(3)) {
    case 0:
        insert(length_at, prefix, strlen(prefix));
        break;
    case 1: /* up to and beyond the longest header */
        for (size_t n = 65 + below(12); n > 0; n--) {
            insert(length_at, "0", 1);
        }
        break;
    default:
        for (char *c = damaged.bytes + length_at; *c != '\n'; c++) {
            *c = (char)toupper((unsigned char)*c);
        }
    }
}

static void damage(void)
{
    const size_t record = offsets[below(n_offsets)];
    const size_t near = record + below(below(2) ? 60 : 140);
    const size_t at = below(8) && near < original.length ? near : below(original.length);
    const size_t left = original.length - at;
    const size_t span = 1 + below(left < 4096 ? left : 4096);

    damaged = original;
    switch (below(8)) {
    case 0:
        damaged.bytes[at] = (char)(damaged.bytes[at] ^ 1 << below(8));
        break;
    case 1:
        damaged.bytes[at] = (char)below(256);
        break;
    case 2:
        damaged.length = at;
        break;
    case 3:
        memset(damaged.bytes + at, 0, below(2) ? span : left);
        break;
    case 4:
        insert(at, &"\r\n 0"[below(4)], 1);
        break;
    case 5:
        memmove(damaged.bytes + at, damaged.bytes + at + 1, left - 1);
        damaged.length--;
        break;
    default:
        respell_header(record);
    }
}

/* Runs a shell script that prints a number, with the file as $1. */
static size_t count_by(const char *script, const char *path)
{
    const char *const argv[] = {"sh", "-c", script, "sh", path, NULL};
    const struct ovnha_spawn spawn = {.argv = argv};
    char *output = NULL;

    assert_int_equal(ovnha_spawn_capture(&spawn, &output, 64, generous(), NULL),
                     OVNHA_OK);
    const size_t n = strtoul(output, NULL, 10);

    free(output);
    return n;
}

#define BY_TOOL "ovsdb-tool show-log \"$1\" 2>/dev/null | grep '^record ' | wc -l"
/* One line for the table, which stands for the schema, and one for each row. */
#define BY_SERVER                                                                        \
    "ovsdb-server --unixctl=\"$1.ctl\" --remote=\"punix:$1.sock\" \"$1\" --run="         \
    "\"ovsdb-client -f csv --no-headings dump unix:$1.sock t T _uuid\" 2>/dev/null | "   \
    "wc -l"

static void compare(const char *program, const char *script, const char *path,
                    size_t ours, unsigned round)
{
    const size_t theirs = count_by(script, path);

    if (ours != theirs) {
        fail_msg("seed %u: we read %zu records, %s reads %zu", round, ours, program,
                 theirs);
    }
}

static void reads_what_open_vswitch_reads(void **state)
{
    SKIP_WITHOUT_SERVERS();
    const struct place *place = *state;
    const char *path = place->servers[0].database;
    const unsigned first = setting("OVNHA_TEST_SEED", 1);
    const unsigned rounds = setting("OVNHA_TEST_ROUNDS", 400);
    unsigned n_complete = 0;

    create(place, path);
    for (unsigned round = first; round < first + rounds; round++) {
        struct ovnha_db_log_report report;

        seed = round * 2654435761u;
        damage();
        write_bytes(path, damaged.bytes, damaged.length);
        (void)ovnha_db_log_check(path, &report, NULL);
        compare("ovsdb-tool", BY_TOOL, path, report.n_records, round);
        if (round % 4 == 0) {
            compare("ovsdb-server", BY_SERVER, path, report.n_records, round);
        }
        n_complete += report.n_records == N_ROWS + 1;
    }
    assert_true(rounds < 100 || (n_complete > 0 && n_complete < rounds / 2));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(reads_what_open_vswitch_reads, setup, teardown),
    };

    return cmocka_run_group_tests_name("db_log_real", tests, NULL, NULL);
}
