/* SPDX-License-Identifier: Apache-2.0 */
/* The two drivers of the fuzz targets: a seeded test, and libFuzzer. */
#include "fuzz.h"

#include <dirent.h>
#include <glob.h>
#include <limits.h>
#include <unistd.h>

#include "libovnha/base/hash.h"

#define INPUT_SIZE  65536
#define SEEDS_MAX   128
#define TARGETS_MAX 16

static const struct fuzz_target *target;

/*
 * Damage.
 */

static uint64_t random_state;

/* xorshift64*, which is the same on every platform. */
size_t fuzz_below(size_t limit)
{
    random_state ^= random_state >> 12;
    random_state ^= random_state << 25;
    random_state ^= random_state >> 27;
    return (size_t)((random_state * 2685821657736338717U) >> 32) % limit;
}

static void seed_random(uint64_t seed)
{
    random_state = seed * 0x9E3779B97F4A7C15U + 1;
}

static size_t insert(char *text, size_t length, size_t size, const char *bytes, size_t n)
{
    const size_t at = fuzz_below(length);

    if (length + n >= size) {
        return length;
    }
    memmove(text + at + n, text + at, length - at);
    memcpy(text + at, bytes, n);
    return length + n;
}

static size_t damage_once(char *text, size_t length, size_t size)
{
    /* These have broken parsers before. */
    static const char syntax[] = "\"\\{}[],:;<%+-. 019abtn\n\xc3\xff";
    static const char *const words[] = {"\"",
                                        "\\",
                                        "&#0;",
                                        "\r\n",
                                        "%s",
                                        "-1",
                                        "1e999",
                                        "4294967296",
                                        "18446744073709551616",
                                        "null",
                                        "OVSDB JSON 99999999999999999999 "};
    const char *word = words[fuzz_below(sizeof words / sizeof words[0])];
    char piece[64];
    const size_t at = fuzz_below(length), rest = length - at;
    const size_t most = fuzz_below(2) ? 8 : sizeof piece;
    const size_t n = 1 + fuzz_below(rest < most ? rest : most);

    switch (fuzz_below(7)) {
    case 0:
        text[at] = (char)((unsigned char)text[at] ^ (1U << fuzz_below(8)));
        return length;
    case 1:
        text[at] = (char)fuzz_below(256);
        return length;
    case 2:
        text[at] = syntax[fuzz_below(sizeof syntax)];
        return length;
    case 3:
        memmove(text + at, text + at + n, rest - n);
        return length - n;
    case 4:
        return insert(text, length, size, memcpy(piece, text + at, n), n);
    case 5:
        return insert(text, length, size, word, strlen(word));
    default:
        return at; /* as after a crash */
    }
}

size_t fuzz_damage(char *text, size_t length, size_t size)
{
    for (size_t n = fuzz_below(2) ? 1 : 2 + fuzz_below(3); n > 0 && length > 0; n--) {
        length = damage_once(text, length, size);
    }
    text[length] = '\0';
    return length;
}

/*
 * Files.
 */

static char directory[128];

static void empty_directory(void)
{
    DIR *dir = directory[0] ? opendir(directory) : NULL;

    if (dir) {
        for (const struct dirent *entry; (entry = readdir(dir));) {
            (void)unlinkat(dirfd(dir), entry->d_name, 0);
        }
        closedir(dir);
    }
}

static void remove_directory(void)
{
    empty_directory();
    rmdir(directory);
}

const char *fuzz_directory(void)
{
    if (!directory[0]) {
        const char *parent = getenv("TMPDIR");

        snprintf(directory, sizeof directory, "%s/ovnha-fuzz-XXXXXX",
                 parent ? parent : "/tmp");
        assert_non_null(mkdtemp(directory));
        atexit(remove_directory);
    }
    return directory;
}

static void write_file(const char *path, const char *bytes, size_t length)
{
    FILE *file = fopen(path, "we");

    assert_non_null(file);
    assert_int_equal(fwrite(bytes, 1, length, file), length);
    assert_int_equal(fclose(file), 0);
}

const char *fuzz_file(const char *name, const char *bytes, size_t length)
{
    static char path[PATH_MAX];

    snprintf(path, sizeof path, "%s/%s", fuzz_directory(), name);
    write_file(path, bytes, length);
    return path;
}

static char input[INPUT_SIZE];

/* Reads a file into `input`, and returns its length. */
static size_t read_input(const char *path)
{
    FILE *file = fopen(path, "re");

    assert_non_null(file);
    const size_t length = fread(input, 1, sizeof input - 1, file);

    assert_true(feof(file));
    fclose(file);
    input[length] = '\0';
    return length;
}

static glob_t find_files(const char *pattern)
{
    const char *source = getenv("OVNHA_SRCDIR");
    char path[PATH_MAX];
    glob_t found = {0};

    snprintf(path, sizeof path, "%s/tests/%s", source ? source : ".", pattern);
    (void)glob(path, GLOB_BRACE, NULL, &found);
    return found;
}

/*
 * Inputs.
 */

static char *seeds[SEEDS_MAX];
static size_t n_seeds;

void fuzz_seed(const char *format, ...)
{
    va_list args;

    assert_true(n_seeds < SEEDS_MAX);
    va_start(args, format);
    const int length = vasprintf(&seeds[n_seeds++], format, args);

    va_end(args);
    assert_true(length > 0 && length < INPUT_SIZE);
}

void fuzz_seed_files(const char *prefix, const char *pattern)
{
    glob_t found = find_files(pattern);

    assert_true(found.gl_pathc > 0);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        read_input(found.gl_pathv[i]);
        fuzz_seed("%s%s", prefix, input);
    }
    globfree(&found);
}

/* The copy is no longer than the input, so ASan detects a read beyond it. */
static bool check(const void *bytes, size_t length)
{
    // NOLINTNEXTLINE(clang-analyzer-optin.taint.TaintedAlloc): read_input() limits it
    char *copy = calloc(1, length + 1);

    assert_non_null(copy);
    memcpy(copy, bytes, length);
    seed_random(hash_text(HASH_EMPTY, copy));
    const bool is_accepted = target->check(copy, length);

    free(copy);
    empty_directory();
    return is_accepted;
}

/*
 * The seeded test.
 */

static char current[PATH_MAX]; /* names the input that is being checked */

static long number(const char *name, long fallback)
{
    const char *text = getenv(name);

    return text && *text ? strtol(text, NULL, 10) : fallback;
}

static void check_seeds(void)
{
    for (size_t i = 0; i < n_seeds; i++) {
        snprintf(current, sizeof current, "seed input %zu", i);
        assert_true(check(seeds[i], strlen(seeds[i])));
    }
}

static void check_findings(void)
{
    snprintf(current, sizeof current, "fuzz/findings/%s/*", target->name);
    glob_t found = find_files(current);

    for (size_t i = 0; i < found.gl_pathc; i++) {
        snprintf(current, sizeof current, "%s", found.gl_pathv[i]);
        check(input, read_input(current));
    }
    globfree(&found);
}

static void check_damaged_seeds(void)
{
    const long first = number("OVNHA_FUZZ_SEED", 1);
    const long rounds = number("OVNHA_FUZZ_ROUNDS", target->rounds);
    long n_accepted = 0;

    for (long seed = first; seed < first + rounds; seed++) {
        snprintf(current, sizeof current, "OVNHA_FUZZ_SEED=%ld", seed);
        seed_random((uint64_t)seed);
        const int length =
            snprintf(input, sizeof input, "%s", seeds[fuzz_below(n_seeds)]);

        n_accepted += check(input, fuzz_damage(input, (size_t)length, sizeof input));
    }
    current[0] = '\0';
    assert_true(rounds < 1000 || (n_accepted > 0 && n_accepted < rounds));
}

static void test_target(void **state)
{
    target = *state;
    target->add_seeds();
    check_seeds();
    check_findings();
    check_damaged_seeds();
}

static int tear_down(void **state)
{
    (void)state;
    if (current[0]) {
        printf("# %s fails with %s\n", target->name, current);
    }
    while (n_seeds > 0) {
        free(seeds[--n_seeds]);
    }
    return 0;
}

/* libFuzzer's main() replaces this one in a link with -fsanitize=fuzzer. */
__attribute__((weak)) int main(void)
{
    struct CMUnitTest tests[TARGETS_MAX];
    size_t n = 0;

    for (const struct fuzz_target *t = fuzz_targets; t->name; t++) {
        assert_true(n < TARGETS_MAX);
        tests[n++] = (struct CMUnitTest){t->name, test_target, NULL, tear_down,
                                         (void *)(uintptr_t)t};
    }
    return _cmocka_run_group_tests("fuzz", tests, n, NULL, NULL);
}

/*
 * libFuzzer.
 */

int LLVMFuzzerInitialize(int *argc, char ***argv);
int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t length);

static void write_seeds(const char *corpus)
{
    char path[PATH_MAX];

    for (size_t i = 0; i < n_seeds; i++) {
        snprintf(path, sizeof path, "%s/seed-%zu", corpus, i);
        write_file(path, seeds[i], strlen(seeds[i]));
    }
}

/* Selects OVNHA_FUZZ_TARGET, or lists the targets if that names none.  Writes the seed
 * inputs to the directory OVNHA_FUZZ_CORPUS, if that is set. */
int LLVMFuzzerInitialize(int *argc, char ***argv)
{
    (void)argc;
    (void)argv;
    setenv("CMOCKA_TEST_ABORT", "1", 1);
    const char *name = getenv("OVNHA_FUZZ_TARGET"), *corpus = getenv("OVNHA_FUZZ_CORPUS");

    for (target = fuzz_targets; name && target->name; target++) {
        if (strcmp(target->name, name) == 0) {
            target->add_seeds();
            if (corpus) {
                write_seeds(corpus);
            }
            return 0;
        }
    }
    for (target = fuzz_targets; target->name; target++) {
        puts(target->name);
    }
    exit(name ? 2 : 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t length)
{
    check(bytes, length);
    return 0;
}
