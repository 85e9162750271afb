/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_TLS_NOTE_H
#define OVNHA_AGENT_HOST_TLS_NOTE_H

#include <stdint.h>

#include <jansson.h>

#include <ovnha/err.h>

/* The file PIDFILE.tls records which certificate the process of that pidfile has loaded.
 * It has one line of JSON and then the certificate, so openssl can read it. */

#define OVNHA_TLS_NOTE_PATH_SIZE 520
#define OVNHA_TLS_PEM_SIZE       32768

struct ovnha_tls_report {
    struct ovnha_err trouble; /* what an operator has to correct, or "" */
    json_int_t defects;       /* of the files: a set of enum ovnha_tls_defect */
    json_int_t due; /* when it may change by itself, in s since 1970; 0: no process */
};

enum ovnha_tls_doubt {
    OVNHA_TLS_NO_DOUBT,
    OVNHA_TLS_MAY_BE_REPLACED, /* by a certificate that arrived just after its key */
    OVNHA_TLS_LACKS_KEY,
};

/* Times of files are in ns. */
struct ovnha_tls_note {
    json_int_t started;    /* the modification time of the pidfile */
    json_int_t key_seen;   /* that of the key at the last check */
    json_int_t cert_seen;  /* that of the certificate when the process last read it */
    json_int_t ca_hash;    /* of the CA file that the process has loaded, or 0 */
    json_int_t doubt;      /* an enum ovnha_tls_doubt about `held` */
    json_int_t stamp;      /* of the files that `report` is about */
    json_int_t checked_at; /* in s since 1970 */
    struct ovnha_tls_report report;
    json_int_t concerns; /* the defects that the process would suffer from */
    char privkey[OVNHA_TLS_NOTE_PATH_SIZE]; /* its files */
    char cert[OVNHA_TLS_NOTE_PATH_SIZE], cacert[OVNHA_TLS_NOTE_PATH_SIZE];
    char held[OVNHA_TLS_PEM_SIZE]; /* "" if it is not known */
};

void ovnha_tls_note_locate(const char *pidfile, char path[OVNHA_TLS_NOTE_PATH_SIZE]);

/* The modification time of a file, or 0. */
int64_t ovnha_tls_modified_at(const char *path);

/* Returns false, with an empty note, unless there is one about the present process. */
bool ovnha_tls_note_read(const char *pidfile, struct ovnha_tls_note *note);
bool ovnha_tls_note_write(const char *pidfile, const struct ovnha_tls_note *note);

/* Copies the first certificate of a PEM file, or "" if it has none. */
void ovnha_tls_read_pem(const char *path, char pem[OVNHA_TLS_PEM_SIZE]);

#endif
