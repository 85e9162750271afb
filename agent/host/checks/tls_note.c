/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes the note about the certificate that a process has loaded. */
#include "tls_note.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include <ovnha/text.h>

#include "libovnha/base/atomic_file.h"

#define FORMAT 1
#define LAYOUT "[i,I,I,I,I,I,I,I,I,I,I,s,s,s,s]"

void ovnha_tls_note_locate(const char *pidfile, char path[OVNHA_TLS_NOTE_PATH_SIZE])
{
    snprintf(path, OVNHA_TLS_NOTE_PATH_SIZE, "%s.tls", pidfile);
}

int64_t ovnha_tls_modified_at(const char *path)
{
    struct stat file;

    return stat(path, &file) == 0 ? (int64_t)((uint64_t)file.st_mtim.tv_sec * 1000000000 +
                                              (uint64_t)file.st_mtim.tv_nsec)
                                  : 0;
}

void ovnha_tls_read_pem(const char *path, char pem[OVNHA_TLS_PEM_SIZE])
{
    FILE *file = fopen(path, "re");
    bool is_complete = false;
    size_t length = 0;

    while (file && !is_complete && length < OVNHA_TLS_PEM_SIZE - 1 &&
           fgets(pem + length, (int)(OVNHA_TLS_PEM_SIZE - length), file)) {
        const char *line = pem + length;
        const bool is_boundary = strstr(line, "CERTIFICATE-----") != NULL;

        is_complete = length > 0 && is_boundary;
        length += length > 0 || is_boundary ? strlen(line) : 0;
    }
    pem[is_complete ? length : 0] = '\0';
    if (file) {
        fclose(file);
    }
}

bool ovnha_tls_note_read(const char *pidfile, struct ovnha_tls_note *note)
{
    char path[OVNHA_TLS_NOTE_PATH_SIZE];
    const int64_t started = ovnha_tls_modified_at(pidfile);
    const char *trouble, *privkey, *cert, *cacert;
    int format;

    ovnha_tls_note_locate(pidfile, path);
    json_auto_t *json = json_load_file(path, JSON_DISABLE_EOF_CHECK, NULL);
    const bool is_current =
        json_unpack(json, LAYOUT, &format, &note->started, &note->key_seen,
                    &note->cert_seen, &note->ca_hash, &note->doubt, &note->stamp,
                    &note->checked_at, &note->report.defects, &note->report.due,
                    &note->concerns, &trouble, &privkey, &cert, &cacert) == 0 &&
        format == FORMAT && note->started == started;

    if (is_current) {
        ovnha_text_copy(note->report.trouble.text, OVNHA_ERR_SIZE, trouble);
        ovnha_text_copy(note->privkey, sizeof note->privkey, privkey);
        ovnha_text_copy(note->cert, sizeof note->cert, cert);
        ovnha_text_copy(note->cacert, sizeof note->cacert, cacert);
        ovnha_tls_read_pem(path, note->held);
    } else {
        *note = (struct ovnha_tls_note){.started = started};
    }
    return is_current;
}

static bool write_note(int fd, const void *aux)
{
    const struct ovnha_tls_note *note = aux;
    json_auto_t *json =
        json_pack(LAYOUT, FORMAT, note->started, note->key_seen, note->cert_seen,
                  note->ca_hash, note->doubt, note->stamp, note->checked_at,
                  note->report.defects, note->report.due, note->concerns,
                  note->report.trouble.text, note->privkey, note->cert, note->cacert);

    return json_dumpfd(json, fd, JSON_COMPACT) == 0 &&
           dprintf(fd, "\n%s", note->held) > 0;
}

bool ovnha_tls_note_write(const char *pidfile, const struct ovnha_tls_note *note)
{
    char path[OVNHA_TLS_NOTE_PATH_SIZE];
    const struct ovnha_atomic_file file = {.path = path, .durability = OVNHA_SYNC_NONE};

    ovnha_tls_note_locate(pidfile, path);
    return ovnha_atomic_file_replace(&file, write_note, note) == 0;
}
