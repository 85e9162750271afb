/* SPDX-License-Identifier: Apache-2.0 */
/* What a host of a released version has on its disk is read whole: written again by
 * this version, each file has all that was in it, as the released version wrote it.  So
 * that one reads it, too, while a cluster is upgraded, or if a host goes back. */

#include <dirent.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>
#include <jansson.h>

#include <ovnha/text.h>

#include "agent/host/database_file.h"
#include "agent/host/file_notes.h"
#include "agent/base/memory.h"
#include "agent/cluster/nodes.h"
#include "agent/host/served.h"
#include "agent/record/record_file.h"
#include "tests/lib/resident_state.h"

#define DURABLE "var/lib/ovnha/ovndb"

static const char *const names[] = {"nb", "sb"};
static const char *host;   /* below tests/released */
static char directory[64]; /* where this version writes */

static char *path_of(const char *file)
{
    static char path[4096];
    const char *srcdir = getenv("OVNHA_SRCDIR");

    snprintf(path, sizeof path, "%s/tests/released/%s/%s", srcdir ? srcdir : ".", host,
             file);
    return path;
}

static char *new_path(void)
{
    static char path[128];

    snprintf(path, sizeof path, "%s/written", directory);
    return path;
}

static int set_up(void **state)
{
    host = *state;
    snprintf(directory, sizeof directory, "/tmp/ovnha-released-XXXXXX");
    return mkdtemp(directory) ? 0 : -1;
}

static int tear_down(void **state)
{
    (void)state;
    DIR *dir = opendir(directory);

    if (!dir) {
        return -1;
    }
    for (const struct dirent *entry = readdir(dir); entry; entry = readdir(dir)) {
        (void)unlinkat(dirfd(dir), entry->d_name, 0);
    }
    closedir(dir);
    return rmdir(directory);
}

/* Each key of the released one is there and says the same; there may be more. */
static void assert_has_all(json_t *released, json_t *written, const char *key)
{
    const char *inner;
    json_t *value;

    if (json_is_object(released)) {
        json_object_foreach(released, inner, value)
        {
            assert_has_all(value, json_object_get(written, inner), inner);
        }
    } else if (!json_equal(released, written)) {
        fail_msg("%s is lost, or has changed", key);
    }
}

static void assert_written_whole(const char *file)
{
    json_t *released = json_load_file(path_of(file), 0, NULL);
    json_t *written = json_load_file(new_path(), 0, NULL);

    assert_true(json_object_size(released) > 0);
    assert_has_all(released, written, file);
    json_decref(released);
    json_decref(written);
}

static void test_record(void **state)
{
    struct ovnha_repl_state record;
    struct ovnha_err err;

    (void)state;
    assert_int_equal(
        ovnha_record_file_read(path_of(DURABLE "/record.json"), &record, &err), OVNHA_OK);
    assert_int_equal(ovnha_record_file_write(new_path(), &record, &err), OVNHA_OK);
    assert_written_whole(DURABLE "/record.json");
}

static void test_memory(void **state)
{
    struct ovnha_invocation invocation = {.state_dir = directory};
    struct ovnha_context context = {.invocation = &invocation};
    struct ovnha_memory memory;
    struct ovnha_err err;

    (void)state;
    context.params.settings.n_dbs = 2;
    for (size_t i = 0; i < 2; i++) {
        context.params.settings.db[i].database = ovnha_database_find(names[i]);
    }
    snprintf(context.paths.state_dir, OVNHA_PATH_SIZE, "%s", directory);
    assert_true(ovnha_text_copy(context.paths.memory, OVNHA_PATH_SIZE,
                                path_of("run/ovnha/ovndb/memory.json")));
    ovnha_memory_load(&context, &memory);
    snprintf(context.paths.memory, OVNHA_PATH_SIZE, "%s", new_path());
    assert_int_equal(ovnha_memory_save(&context, &memory, &err), OVNHA_OK);
    assert_written_whole("run/ovnha/ovndb/memory.json");
}

static void test_notes_of_the_databases(void **state)
{
    struct ovnha_file_note notes[2];
    struct ovnha_err err;

    (void)state;
    assert_int_equal(
        ovnha_file_notes_read(path_of(DURABLE "/files.json"), names, notes, 2, &err),
        OVNHA_OK);
    assert_int_equal(ovnha_file_notes_write(new_path(), names, notes, 2, &err), OVNHA_OK);
    assert_written_whole(DURABLE "/files.json");
    assert_false(
        ovnha_database_file_was_replaced(path_of("var/lib/ovn/ovnnb_db.db"), &notes[0]));
    assert_false(
        ovnha_database_file_was_replaced(path_of("var/lib/ovn/ovnsb_db.db"), &notes[1]));
}

/*
 * Files that 0.2.0 added.
 */

static void test_nodes(void **state)
{
    static struct ovnha_cluster_nodes nodes;
    struct ovnha_invocation invocation = {.state_dir = directory};
    struct ovnha_context context = {.invocation = &invocation};
    struct ovnha_err err;

    (void)state;
    snprintf(context.paths.state_dir, OVNHA_PATH_SIZE, "%s", directory);
    assert_true(ovnha_text_copy(context.paths.nodes, OVNHA_PATH_SIZE,
                                path_of("run/ovnha/ovndb/nodes.json")));
    assert_int_equal(ovnha_nodes_read(&context, &nodes, &err), OVNHA_OK);
    snprintf(context.paths.nodes, OVNHA_PATH_SIZE, "%s", new_path());
    assert_int_equal(ovnha_nodes_write(&context, &nodes, &err), OVNHA_OK);
    assert_written_whole("run/ovnha/ovndb/nodes.json");
}

/* The daemon may write to these files, so it gets a copy. */
static void copy_text(const char *file, char path[OVNHA_PATH_SIZE])
{
    char text[256];

    snprintf(path, OVNHA_PATH_SIZE, "%s/%s", directory, strrchr(file, '/') + 1);
    assert_int_equal(ovnha_text_file_read(path_of(file), text, sizeof text, NULL),
                     OVNHA_OK);
    assert_true(text[0]);
    assert_int_equal(ovnha_durable_write(path, text, NULL), OVNHA_OK);
}

static void test_identity_and_withdrawal(void **state)
{
    struct resident *r = ovnha_resident_allocate(NULL);
    struct ovnha_paths *paths = &r->core->context.paths;

    (void)state;
    copy_text(DURABLE "/member", paths->member);
    copy_text(DURABLE "/machine", paths->machine);
    copy_text(DURABLE "/withdrawn", paths->withdrawn);
    ovnha_resident_load_withdrawal(r);
    assert_string_equal(r->peers->beat.withdrawn, "ff4c955f-39df-4cb8-a30a-626d762484c7");

    r->membership->configured.n = 1;
    strcpy(r->membership->configured.node[0].name, "node3");
    strcpy(r->instance->facts.self, "node3");
    ovnha_resident_load_id(r, "4c4c4544-0042-3510-8052-b4c04f563233");
    assert_string_equal(r->membership->id, "3a7ab225bca145c7");

    /* The same disk in another machine, under another name, is a clone. */
    copy_text(DURABLE "/machine", paths->machine);
    strcpy(r->instance->facts.self, "node4");
    ovnha_resident_load_id(r, "00000000-0000-0000-0000-000000000004");
    assert_string_not_equal(r->membership->id, "3a7ab225bca145c7");
    ovnha_resident_deallocate(r);
}

static void test_served_databases(void **state)
{
    struct ovnha_invocation invocation = {.durable_dir = directory, .resource = "."};
    struct ovnha_context context = {.invocation = &invocation};
    struct ovnha_settings *settings = &context.params.settings;
    char served[OVNHA_PATH_SIZE];
    struct ovnha_err err;

    (void)state;
    copy_text("var/lib/ovnha/ovnic/served", served);
    assert_true(ovnha_text_copy(context.paths.record, OVNHA_PATH_SIZE,
                                path_of(DURABLE "/record.json")));
    settings->guard = true;
    settings->n_dbs = 2;
    settings->db[0].database = ovnha_database_find("ic-nb");
    settings->db[1].database = ovnha_database_find("ic-sb");
    assert_int_equal(ovnha_served_note(&context, &err), OVNHA_OK);
    settings->n_dbs = 1;
    assert_int_equal(ovnha_served_note(&context, &err), OVNHA_ERR_INVALID);
}

#define TEST(version, path, name)                                                        \
    {                                                                                    \
        version ": " #name, name, set_up, tear_down, (void *)(path)                      \
    }

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST("0.1.0", "host", test_record),
        TEST("0.1.0", "host", test_memory),
        TEST("0.1.0", "host", test_notes_of_the_databases),
        TEST("0.2.0", "0.2.0/host", test_record),
        TEST("0.2.0", "0.2.0/host", test_notes_of_the_databases),
        TEST("0.2.0", "0.2.0/host", test_nodes),
        TEST("0.2.0", "0.2.0/host", test_identity_and_withdrawal),
        TEST("0.2.0", "0.2.0/host", test_served_databases),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
