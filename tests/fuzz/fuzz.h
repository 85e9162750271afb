/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_FUZZ_FUZZ_H
#define OVNHA_TESTS_FUZZ_FUZZ_H

/* Runs the targets of a program as a seeded test, or under libFuzzer: see README.md. */

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include <ovnha/err.h>

struct fuzz_target {
    const char *name;
    /* Asserts the parser's invariants, and returns whether it has accepted the input.  A
     * null byte follows the input. */
    bool (*check)(const char *bytes, size_t length);
    /* Adds inputs that `check` accepts. */
    void (*add_seeds)(void);
    long rounds; /* of the seeded test */
};

/* Each program defines this, and ends it with an entry without a name. */
extern const struct fuzz_target fuzz_targets[];

void fuzz_seed(const char *format, ...) OVNHA_PRINTF(1, 2);

/* Adds `prefix` and the text of each file that matches `pattern` below tests/. */
void fuzz_seed_files(const char *prefix, const char *pattern);

/* A random number.  In a check, the sequence depends only on the input. */
size_t fuzz_below(size_t limit);

/* Damages a text in a buffer of `size` bytes, and returns its new length. */
size_t fuzz_damage(char *text, size_t length, size_t size);

/* A temporary directory, which is empty at the start of each check. */
const char *fuzz_directory(void);

/* Writes a file there.  The returned path is valid until the next call. */
const char *fuzz_file(const char *name, const char *bytes, size_t length);

/* Asserts that a failure has a message. */
static inline bool fuzz_is_ok(enum ovnha_result result, const struct ovnha_err *err)
{
    assert_true(result == OVNHA_OK || err->text[0]);
    return result == OVNHA_OK;
}

#endif
