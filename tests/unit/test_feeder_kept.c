/* SPDX-License-Identifier: Apache-2.0 */
/* Kept hashes give the answers of a scan, whatever happens to either file.
 *
 *   OVNHA_FUZZ_ROUNDS=N, OVNHA_FUZZ_SEED=N   as for test_fuzz */
#include "row_text.h"

#include <fcntl.h>
#include <sys/statvfs.h>

#include "feeder/answer.h"
#include "feeder/kept.h"
#include "tests/lib/db_text.h"

#define N_ROWS    300
#define N_TARGETS 8 /* row N_TARGETS + i refers weakly to row i */
#define N_STEPS   40
#define N_KEYS    2

#define UUID "'%08x-0000-0000-0000-000000000000'"

struct database {
    char text[1 << 16];
    unsigned value[N_ROWS]; /* one digit; 0 if the row is absent */
    bool refers[N_ROWS];
    bool is_ephemeral; /* the column of the values */
};

static struct database db, earlier;
static char body[1 << 16], directory[] = "/tmp/ovnha-kept.XXXXXX";
static const char *const paths[N_KEYS] = {"hashes.0", "hashes.1"};
static const uint8_t keys[N_KEYS][FEEDER_KEY_SIZE] = {{1}, {2}};
static unsigned seed, random_state, free_mb = 1000, n_behind, n_scanned, n_refused;

#define ADD(...) snprintf(body + strlen(body), sizeof body - strlen(body), __VA_ARGS__)

#define CHECK(condition) check(condition, #condition)

static void check(bool condition, const char *text)
{
    if (!condition) {
        fail_msg("OVNHA_FUZZ_SEED=%u: %s", seed, text);
    }
}

int fstatvfs(int fd, struct statvfs *status)
{
    (void)fd;
    *status = (struct statvfs){.f_bavail = free_mb, .f_frsize = 1024UL * 1024};
    return 0;
}

static unsigned below(size_t n)
{
    return (unsigned)((size_t)rand_r(&random_state) % n);
}

/*
 * The files.
 */

static void save(const char *path, size_t length)
{
    const int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

    assert_int_equal(write(fd, db.text, length), length);
    assert_int_equal(ftruncate(fd, (off_t)length), 0);
    close(fd);
}

static void commit(void)
{
    ADD("}}\n");
    db_text_append(db.text, sizeof db.text, quoted(body));
    body[0] = '\0';
    save("db", strlen(db.text));
}

static void add_row(unsigned i)
{
    const char *before = body[0] ? "," : "{'T':{";

    ADD("%s" UUID ":", before, i);
    if (!db.value[i]) {
        ADD("null");
    } else if (db.refers[i]) {
        ADD("{'v':%u,'w':['uuid'," UUID "]}", db.value[i], i - N_TARGETS);
    } else {
        ADD("{'v':%u,'w':['set',[]]}", db.value[i]);
    }
}

static void compact(void)
{
    db.text[0] = '\0';
    ADD("{'name':'D','version':'1.0.0','tables':{'T':{'columns':{"
        "'v':{'type':'integer','ephemeral':%s},'w':{'type':{'min':0,"
        "'key':{'type':'uuid','refTable':'T','refType':'weak'}}}}}",
        db.is_ephemeral ? "true " : "false");
    commit();
    for (unsigned i = 0; i < N_ROWS; i++) {
        if (db.value[i]) {
            add_row(i);
        }
    }
    commit();
    earlier = db;
}

static void create(void)
{
    for (unsigned i = 0; i < N_ROWS; i++) {
        db.value[i] = 1;
        db.refers[i] = i / N_TARGETS == 1;
    }
    db.is_ephemeral = false;
    compact();
    unlink(paths[0]);
    unlink(paths[1]);
}

static void set(unsigned i, unsigned value)
{
    db.value[i] = value;
    add_row(i);
    commit();
}

/* The deletion of a target may leave its reference dangling. */
static void append(void)
{
    const unsigned i = below(below(2) ? N_TARGETS : N_ROWS);
    const bool deletes = db.value[i] && below(2);

    if (deletes && i < N_TARGETS && db.value[i + N_TARGETS] && below(2)) {
        db.refers[i + N_TARGETS] = false;
        add_row(i + N_TARGETS);
    }
    set(i, deletes ? 0 : 1 + below(9));
}

static void damage(const char *path)
{
    const int fd = open(path, O_RDWR | O_CLOEXEC);
    char byte = 0;

    if (fd >= 0) {
        const off_t at = below(below(4) ? (size_t)lseek(fd, 0, SEEK_END) + 1 : 128);

        assert_true(pread(fd, &byte, 1, at) >= 0);
        byte ^= 1;
        assert_true(below(4) ? pwrite(fd, &byte, 1, at) == 1 : ftruncate(fd, at) == 0);
        close(fd);
    }
}

static bool keep(unsigned k)
{
    static struct feeder_file file;
    bool ok = feeder_file_open(&file, "db", NULL, keys[k]);

    file.kept = paths[k];
    ok = ok && feeder_keep_hashes(&file, keys[k]) == OVNHA_OK;
    feeder_file_close(&file);
    return ok;
}

static void change_something(void)
{
    switch (below(12)) {
    case 0:
        compact();
        break;
    case 1: /* a repair, and another history */
        db = earlier;
        append();
        break;
    case 2: /* another file of the same size */
    case 3:
        compact();
        keep(below(N_KEYS));
        db.is_ephemeral ^= below(2);
        db.value[N_ROWS - 1] = below(2) ? 1 + below(9) : db.value[N_ROWS - 1];
        compact();
        break;
    case 4:
        damage(paths[below(N_KEYS)]);
        break;
    case 5:
        earlier = db;
        break;
    default:
        append();
    }
}

/*
 * The answers.
 */

static json_t *ask(const struct feeder_question *question, const char *path,
                   const char *kept)
{
    static struct feeder_file file;

    feeder_file_open(&file, path, NULL, question->key);
    file.kept = kept;
    json_t *answer = feeder_answer(question, &file);

    feeder_file_close(&file);
    return answer;
}

static struct feeder_question sums_question(unsigned k)
{
    struct feeder_question question = {.buckets.n = CHAR_BIT, .wants_changes = true};

    memcpy(question.key, keys[k], FEEDER_KEY_SIZE);
    return question;
}

static void check_against_scan(const struct feeder_question *question,
                               const json_t *answer, const char *path)
{
    json_t *scanned = ask(question, path, NULL);

    CHECK(json_equal(answer, scanned));
    json_decref(scanned);
}

/* Stores the last bytes of each entry, which are the hash if it has one, plus 1. */
static void read_list(const json_t *tables, size_t entry, uint64_t values[N_ROWS])
{
    size_t size;
    uint8_t *list = feeder_bytes_from_json(json_object_get(tables, "T"), &size);

    for (size_t at = 0; list && at < size; at += entry) {
        uint64_t *value = &values[list[at + 2] << CHAR_BIT | list[at + 3]];

        memcpy(value, list + at + entry - sizeof *value, sizeof *value);
        ++*value;
    }
    free(list);
}

static void list_all(unsigned k, const char *kept, uint64_t *hashes, uint64_t *changes)
{
    struct feeder_question question = sums_question(k);
    json_t *answer = ask(&question, "db", kept);

    CHECK(feeder_prefix_from_json(json_object_get(answer, "prefix"), &question.prefix));
    json_decref(answer);
    question.topic = FEEDER_HASHES;
    question.buckets.bits[0] = UINT8_MAX;
    answer = ask(&question, "db", kept);
    read_list(json_object_get(answer, "hashes"), FEEDER_HASH_ENTRY_SIZE, hashes);
    read_list(json_object_get(answer, "changes"), DATUM_UUID_SIZE, changes);
    json_decref(answer);
}

/* A row that is not listed as changed is what a scan of the whole file finds. */
static void check_rows(unsigned k)
{
    uint64_t kept[N_ROWS] = {0}, scanned[N_ROWS] = {0}, changed[N_ROWS] = {0};

    list_all(k, "hashes.", kept, changed);
    list_all(k, NULL, scanned, changed);
    for (size_t i = 0; i < N_ROWS; i++) {
        CHECK(changed[i] || kept[i] == scanned[i]);
    }
}

/* The files also change between the two questions. */
static void check_resume(unsigned k)
{
    struct feeder_question question = sums_question(k);
    json_t *answer = ask(&question, "db", "hashes.");
    const bool has_prefix =
        feeder_prefix_from_json(json_object_get(answer, "prefix"), &question.prefix);

    if (json_object_del(answer, "kept") == 0) {
        save("prefix", (size_t)question.prefix.offset);
        check_against_scan(&question, answer, "prefix");
        check_rows(k);
        n_behind += (size_t)question.prefix.offset < strlen(db.text);
    } else {
        check_against_scan(&question, answer, "db");
        n_scanned += has_prefix;
        n_refused += !has_prefix;
    }
    json_decref(answer);
    if (below(2)) {
        keep(k);
    }
    save("db", strlen(db.text));
    change_something();
    question.topic = FEEDER_HASHES;
    question.buckets.bits[0] = (uint8_t)below(UINT8_MAX);
    answer = ask(&question, "db", "hashes.");
    check_against_scan(&question, answer, "db");
    json_decref(answer);
}

static unsigned number_from(const char *variable, unsigned otherwise)
{
    const char *text = getenv(variable);

    return text ? (unsigned)strtoul(text, NULL, 10) : otherwise;
}

static void answers_are_those_of_a_scan(void **state)
{
    const unsigned first = number_from("OVNHA_FUZZ_SEED", 1);
    const unsigned rounds = number_from("OVNHA_FUZZ_ROUNDS", 30);

    (void)state;
    for (seed = first; seed - first < rounds; seed++) {
        random_state = seed;
        create();
        for (unsigned step = 0; step < N_STEPS; step++) {
            if (below(8) == 0) {
                damage("db");
            }
            check_resume(below(N_KEYS));
        }
    }
    assert_true(rounds < 10 ||
                (n_behind > rounds && n_scanned > rounds && n_refused > rounds));
}

static bool is_used(unsigned k)
{
    const struct feeder_question question = sums_question(k);
    json_t *answer = ask(&question, "db", "hashes.");
    const bool used = json_is_true(json_object_get(answer, "kept"));

    json_decref(answer);
    return used;
}

static void hashes_are_renewed_before_too_many_rows_have_changed(void **state)
{
    (void)state;
    create();
    assert_true(keep(0) && keep(1));
    free_mb = 64;
    for (unsigned n = 1; n <= 5; n++) {
        set(n, 2);
        assert_int_equal(keep(1), n == 1); /* a renewal fails for lack of room */
        assert_int_equal(is_used(1), n < 5);
    }
    free_mb = 1000;
    assert_true(keep(1) && is_used(1) && !is_used(0));
}

static void only_a_private_file_gives_hashes_and_a_key(void **state)
{
    uint8_t key[FEEDER_KEY_SIZE];

    (void)state;
    create();
    assert_true(keep(1) && feeder_kept_find_key("hashes.", key));
    assert_memory_equal(key, keys[1], sizeof key);
    assert_int_equal(chmod(paths[1], 0640), 0);
    assert_false(is_used(1) || feeder_kept_find_key("hashes.", key));
}

static int enter_directory(void **state)
{
    (void)state;
    return mkdtemp(directory) ? chdir(directory) : -1;
}

static int remove_directory(void **state)
{
    (void)state;
    unlink(paths[0]);
    unlink(paths[1]);
    unlink("db");
    unlink("prefix");
    return rmdir(directory);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(answers_are_those_of_a_scan),
        cmocka_unit_test(hashes_are_renewed_before_too_many_rows_have_changed),
        cmocka_unit_test(only_a_private_file_gives_hashes_and_a_key),
    };

    return cmocka_run_group_tests_name("feeder_kept", tests, enter_directory,
                                       remove_directory);
}
