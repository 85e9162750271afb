/* SPDX-License-Identifier: Apache-2.0 */
/* Makes a running process load renewed TLS files, and tracks which ones it has.
 *
 * Open vSwitch compares modification times in each iteration of its loop.  It reads the
 * certificate and the key only when the key's time has changed, and the certificate's has
 * too by then.  It makes one attempt for each change, and cannot be asked what it holds.
 * New times for the certificate and then the key therefore always make it load both. */
#include "tls_renewal.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <ovnha/daemon.h>
#include <ovnha/text.h>

#include "agent/base/server_user.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/service/gate_requests.h"
#include "libovnha/base/hash.h"
#include "tls_check.h"

#define RECHECK_S 3600 /* the clock may have been set */
#define TROUBLE_S 30   /* the cause may lie outside the three files */
#define RETRY_S   5

struct renewal {
    const struct ovnha_tls_process *process;
    struct ovnha_tls_note note;
    char path[OVNHA_TLS_NOTE_PATH_SIZE]; /* of the stored note */

    /* The files. */
    int64_t stamp, key_modified, cert_modified, ca_hash;
    bool is_key_last; /* it has changed no earlier than the certificate */
    char pem[OVNHA_TLS_PEM_SIZE];
    struct ovnha_tls_verdict verdict;

    /* The certificate that the process had at the last check. */
    bool is_shadowing; /* it would still be presented after a reload */
    unsigned held_defects;

    struct ovnha_err objection; /* why a reload would do harm, or "" */
};

/*
 * The facts.
 */

/* In ns.  A renewal may replace a symbolic link or its target. */
static int64_t changed_at(const char *path)
{
    struct stat link, file;

    if (lstat(path, &link) != 0 || stat(path, &file) != 0) {
        return 0;
    }
    const int64_t a = link.st_ctim.tv_sec * (int64_t)1000000000 + link.st_ctim.tv_nsec;
    const int64_t b = file.st_ctim.tv_sec * (int64_t)1000000000 + file.st_ctim.tv_nsec;

    return a > b ? a : b;
}

static int64_t stamp_files(const struct ovnha_tls_files *tls)
{
    return (int64_t)((uint64_t)changed_at(tls->privkey) +
                     3 * (uint64_t)changed_at(tls->cert) +
                     5 * (uint64_t)changed_at(tls->cacert));
}

static bool are_files_unchanged(const struct renewal *self)
{
    return self->stamp == stamp_files(self->process->tls);
}

/* Examines a certificate without its key. */
static struct ovnha_tls_verdict verify(const char *cert, const char *cacert)
{
    return ovnha_tls_verify(&(struct ovnha_tls_files){NULL, cert, cacert});
}

static int64_t hash_file(const char *path)
{
    FILE *file = fopen(path, "re");
    uint64_t hash = HASH_EMPTY;
    char line[256];

    while (file && fgets(line, sizeof line, file)) {
        hash = hash_text(hash, line);
    }
    if (file) {
        fclose(file);
    }
    return (int64_t)hash;
}

static enum ovnha_result try_files(const void *aux, struct ovnha_err *err)
{
    const struct ovnha_tls_files *tls = aux;

    (void)err;
    return access(tls->privkey, R_OK) == 0 && access(tls->cert, R_OK) == 0 &&
                   access(tls->cacert, R_OK) == 0
               ? OVNHA_OK
               : OVNHA_ERR_REFUSED;
}

static void judge_files(struct renewal *self, pid_t pid)
{
    const struct ovnha_tls_files *tls = self->process->tls;
    struct ovnha_server_user user;

    self->key_modified = ovnha_tls_modified_at(tls->privkey);
    self->cert_modified = ovnha_tls_modified_at(tls->cert);
    self->is_key_last = changed_at(tls->privkey) >= changed_at(tls->cert);
    self->ca_hash = hash_file(tls->cacert);
    ovnha_tls_read_pem(tls->cert, self->pem);
    self->verdict = ovnha_tls_verify(tls);
    if (!self->pem[0] || self->verdict.key_matches != OVNHA_YES ||
        (ovnha_server_user_of_process(pid, &user, NULL) == OVNHA_OK &&
         ovnha_server_user_run(&user, try_files, tls, NULL) == OVNHA_ERR_REFUSED)) {
        self->verdict.defects |= OVNHA_TLS_UNLOADABLE;
    }
}

static void judge_held(struct renewal *self)
{
    if (strcmp(self->note.held, self->pem) == 0) {
        self->held_defects = self->verdict.defects & ~OVNHA_TLS_UNLOADABLE;
        return;
    }
    if (!self->note.held[0]) {
        return;
    }
    const struct ovnha_tls_verdict held = verify(self->path, self->process->tls->cacert);

    self->held_defects = held.defects;
    /* OpenSSL keeps one certificate for each algorithm, and prefers an elliptic curve. */
    self->is_shadowing = held.leaf.file && self->verdict.leaf.file &&
                         held.algorithm != self->verdict.algorithm &&
                         !self->verdict.is_elliptic;
}

static bool gather(struct renewal *self, pid_t pid)
{
    judge_files(self, pid);
    judge_held(self);
    return self->verdict.is_known && are_files_unchanged(self);
}

/*
 * What the process has loaded.
 */

static void note_loading(struct renewal *self)
{
    struct ovnha_tls_note *note = &self->note;
    const bool is_complete = !(self->verdict.defects & OVNHA_TLS_UNLOADABLE);

    note->cert_seen = self->cert_modified;
    if (!self->pem[0] || self->is_shadowing) {
        return;
    }
    if (is_complete) {
        note->doubt = OVNHA_TLS_NO_DOUBT;
    } else if (strcmp(note->held, self->pem) != 0) {
        note->doubt = OVNHA_TLS_LACKS_KEY;
    }
    memcpy(note->held, self->pem, sizeof note->held);
}

/* If the key came first, the outcome depends on whether the process looked in between. */
static void note_own_loading(struct renewal *self)
{
    struct ovnha_tls_note *note = &self->note;

    if (self->key_modified == note->key_seen || self->cert_modified == note->cert_seen) {
        return;
    }
    if (self->is_key_last) {
        note_loading(self);
    } else if (!note->doubt && strcmp(note->held, self->pem) != 0) {
        note->doubt = OVNHA_TLS_MAY_BE_REPLACED;
    }
}

/* A new process has the files that are older than it is. */
static void note_start(struct renewal *self)
{
    const struct ovnha_tls_files *tls = self->process->tls;
    struct ovnha_tls_note *note = &self->note;

    if (changed_at(tls->cacert) <= note->started) {
        note->ca_hash = self->ca_hash;
    }
    if (changed_at(tls->cert) <= note->started) {
        memcpy(note->held, self->pem, sizeof note->held);
        note->cert_seen = self->cert_modified;
    }
    note->concerns = self->process->concerns;
    ovnha_text_copy(note->privkey, sizeof note->privkey, tls->privkey);
    ovnha_text_copy(note->cert, sizeof note->cert, tls->cert);
    ovnha_text_copy(note->cacert, sizeof note->cacert, tls->cacert);
    note->key_seen = changed_at(tls->privkey) <= note->started ? self->key_modified : 0;
}

static bool is_outdated(const struct renewal *self)
{
    return self->note.doubt || strcmp(self->note.held, self->pem) != 0;
}

/* Nothing that can be loaded is worse than having no valid certificate.  `user` is the
 * note of the process that would load the files. */
static void compare(struct renewal *self, const struct ovnha_tls_verdict *verdict,
                    unsigned held, const struct ovnha_tls_note *user)
{
    const unsigned unused =
        (OVNHA_TLS_NO_SERVER | OVNHA_TLS_NO_CLIENT) & ~(unsigned)user->concerns;
    struct ovnha_tls_files tls = *self->process->tls;

    if (self->note.doubt == OVNHA_TLS_LACKS_KEY || held & OVNHA_TLS_OUT_OF_DATE) {
        held = OVNHA_TLS_ANY_DEFECT;
    } else if (held & OVNHA_TLS_UNTRUSTED) {
        held |= OVNHA_TLS_LACKS_CHAIN;
    }
    tls.cert = user->cert;
    tls.cacert = user->cacert;
    ovnha_tls_explain(verdict, ~(held | unused) | OVNHA_TLS_UNLOADABLE, &tls,
                      &self->objection);
}

/* A reload also reaches the other processes that use the certificate or the key.  They
 * may have other files besides, and other purposes. */
static void ask_neighbors(struct renewal *self)
{
    const struct ovnha_tls_files *tls = self->process->tls;
    char pattern[OVNHA_TLS_NOTE_PATH_SIZE + 8], path[OVNHA_TLS_NOTE_PATH_SIZE];
    struct ovnha_tls_note other;
    glob_t found = {0};

    snprintf(pattern, sizeof pattern, "%.*s/*.pid",
             (int)(strrchr(self->path, '/') - self->path), self->path);
    (void)glob(pattern, 0, NULL, &found);
    for (size_t i = 0; i < found.gl_pathc && !self->objection.text[0]; i++) {
        ovnha_tls_note_locate(found.gl_pathv[i], path);
        if (strcmp(path, self->path) != 0 &&
            ovnha_tls_note_read(found.gl_pathv[i], &other) &&
            (strcmp(other.cert, tls->cert) == 0 ||
             strcmp(other.privkey, tls->privkey) == 0)) {
            const struct ovnha_tls_verdict verdict = verify(other.cert, other.cacert);

            compare(self, &verdict, verify(path, other.cacert).defects, &other);
        }
    }
    globfree(&found);
}

/* Returns whether a reload can do no harm. */
static bool may_reload(struct renewal *self)
{
    if (is_outdated(self)) {
        compare(self, &self->verdict, self->held_defects, &self->note);
        ask_neighbors(self);
    }
    return !self->objection.text[0] && !self->is_shadowing &&
           !(self->verdict.defects & OVNHA_TLS_UNLOADABLE) && are_files_unchanged(self);
}

static int touch(const char *path)
{
    return utimensat(AT_FDCWD, path, NULL, 0) == 0 ? 0 : errno;
}

/* Returns 0 or an errno value. */
static int reload(struct renewal *self)
{
    const struct ovnha_tls_files *tls = self->process->tls;
    int errnum = touch(tls->cert);

    errnum = errnum ? errnum : touch(tls->privkey);
    if (errnum == 0) {
        self->key_modified = ovnha_tls_modified_at(tls->privkey);
        self->cert_modified = ovnha_tls_modified_at(tls->cert);
        note_loading(self);
    }
    return errnum;
}

/* Even a process that has noticed the change may have read an incomplete or unreadable
 * file, so it is always asked again.  Returns 0 or an errno value. */
static int update_process(struct renewal *self)
{
    struct ovnha_tls_note *note = &self->note;
    const bool was_outdated = is_outdated(self);
    int errnum = 0;

    note_own_loading(self);
    if (was_outdated && may_reload(self)) {
        errnum = reload(self);
    }
    if (self->ca_hash != note->ca_hash &&
        !(self->verdict.defects & OVNHA_TLS_UNLOADABLE)) {
        (void)touch(self->process->tls->cacert);
        note->ca_hash = self->ca_hash;
    }
    note->key_seen = self->key_modified;
    return errnum;
}

/*
 * The report.
 */

static const char *format_time(int64_t seconds, char text[32])
{
    const time_t time = (time_t)seconds;
    struct tm utc;

    strftime(text, 32, "%Y-%m-%d %H:%M:%SZ", gmtime_r(&time, &utc));
    return text;
}

static void explain_outdated(const struct renewal *self, int errnum,
                             struct ovnha_err *trouble)
{
    const struct ovnha_tls_files *tls = self->process->tls;

    if (self->objection.text[0]) {
        *trouble = self->objection;
    } else if (self->is_shadowing) {
        ovnha_fail(trouble, OVNHA_ERR_REFUSED,
                   "the key of %s has another algorithm, which Open vSwitch adopts only "
                   "at a start: restart the resource on this node",
                   tls->cert);
    } else if (errnum == 0) {
        ovnha_fail(trouble, OVNHA_ERR_TIMEOUT, "the files are still being checked");
    } else {
        ovnha_fail(
            trouble, OVNHA_ERR_SYSTEM,
            "the modification times cannot be set (%s): touch %s and then %s where "
            "they are writable",
            strerror(errnum), tls->cert, tls->privkey);
    }
    ovnha_err_wrap(trouble, "the new certificate %s loaded",
                   self->note.doubt ? "may not be" : "is not");
}

static void recheck_at(struct ovnha_tls_note *note, int64_t time)
{
    if (time > note->checked_at && time < note->report.due) {
        note->report.due = time;
    }
}

/* The text may have been cut within a character, which JSON and XML do not allow. */
static void make_ascii(struct ovnha_err *trouble)
{
    for (char *c = trouble->text; *c; c++) {
        if (*c < ' ' || *c > '~') {
            *c = '?';
        }
    }
}

static void report(struct renewal *self, int errnum)
{
    const struct ovnha_tls_process *process = self->process;
    struct ovnha_tls_note *note = &self->note;
    struct ovnha_err *trouble = &note->report.trouble;
    const bool is_old = is_outdated(self) && note->held[0];
    const struct ovnha_tls_end end =
        is_old ? verify(self->path, process->tls->cacert).chain : self->verdict.chain;
    char time[32];

    note->report.defects = self->verdict.defects & process->concerns;
    if (is_outdated(self)) {
        explain_outdated(self, errnum, trouble);
    } else {
        ovnha_tls_explain(&self->verdict, process->concerns, process->tls, trouble);
    }
    if (process->reports_expiry && end.file &&
        ovnha_tls_ends_soon(end.from, end.until, note->checked_at)) {
        const struct ovnha_err rest = *trouble;

        ovnha_fail(trouble, OVNHA_ERR_INVALID,
                   "a certificate from %s is valid only until %s%s%s",
                   end.file == self->path ? process->tls->cert : end.file,
                   format_time(end.until, time), rest.text[0] ? "; " : ": renew it",
                   rest.text);
    }
    make_ascii(trouble);
    note->report.due =
        note->checked_at +
        (is_outdated(self) || self->verdict.defects & OVNHA_TLS_UNLOADABLE ? TROUBLE_S
                                                                           : RECHECK_S);
    recheck_at(note, self->verdict.leaf.from + 1);
    recheck_at(note, self->verdict.leaf.until + 1);
    recheck_at(note, ovnha_tls_warning_starts(end.from, end.until));
    recheck_at(note, end.until + 1);
}

struct ovnha_tls_report ovnha_tls_renew(const struct ovnha_tls_process *process)
{
    const struct ovnha_daemon_paths paths = {.pidfile = process->pidfile};
    struct renewal self = {.process = process, .stamp = stamp_files(process->tls)};
    struct ovnha_tls_note *note = &self.note;
    const bool has_note = ovnha_tls_note_read(process->pidfile, note);
    const int64_t now = time(NULL);
    struct ovnha_daemon found;

    if (!note->started || (has_note && note->stamp == self.stamp &&
                           now >= note->checked_at && now < note->report.due)) {
        return note->report;
    }
    ovnha_tls_note_locate(process->pidfile, self.path);
    if (ovnha_daemon_look(&paths, &found, NULL) != OVNHA_OK || found.pid <= 0 ||
        !gather(&self, found.pid)) {
        note->report.due = now + RETRY_S;
        return note->report;
    }
    if (!has_note) {
        note_start(&self);
    }
    const int errnum = update_process(&self);

    note->checked_at = now;
    note->stamp = self.stamp; /* after a reload, the next call confirms the result */
    report(&self, errnum);
    (void)ovnha_tls_note_write(process->pidfile, note);
    return note->report;
}

static int64_t rank(const struct ovnha_tls_report *report)
{
    return report->defects           ? report->defects & -report->defects
           : report->trouble.text[0] ? OVNHA_TLS_ANY_DEFECT
                                     : INT64_MAX;
}

/* Adds a failure to the server's report, and makes that due for another attempt. */
static void renew_gate(const struct ovnha_context *context, size_t i,
                       struct ovnha_tls_report *report)
{
    const struct ovnha_err before = report->trouble;
    struct ovnha_err cause;
    const enum ovnha_result result = ovnha_gate_offer_credentials(context, i, &cause);

    if (result == OVNHA_OK) {
        return;
    }
    const int64_t due = time(NULL) + (result == OVNHA_ERR_REFUSED ? TROUBLE_S : RETRY_S);

    ovnha_fail(&report->trouble, result,
               "%s%sthe gate of %s keeps its previous TLS credentials: %s", before.text,
               before.text[0] ? "; " : "", context->params.settings.db[i].database->name,
               cause.text);
    make_ascii(&report->trouble);
    report->due = report->due && report->due < due ? report->due : due;
}

struct ovnha_tls_report ovnha_tls_renew_databases(const struct ovnha_context *context)
{
    const struct ovnha_params *params = &context->params;
    struct ovnha_tls_report worst = {.due = 0};
    int64_t due = 0;

    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        const struct ovnha_tls_process server = {.pidfile = context->paths.pidfile[i],
                                                 .tls = &params->tls[i],
                                                 .concerns = OVNHA_TLS_ANY_DEFECT};
        struct ovnha_tls_report one = {.due = 0};

        if (params->settings.db[i].protocol == OVNHA_SSL) {
            one = ovnha_tls_renew(&server);
        }
        if (ovnha_replica_gate_is_wanted(context, i)) {
            renew_gate(context, i, &one);
        }
        due = one.due && (!due || one.due < due) ? one.due : due;
        worst = rank(&one) < rank(&worst) ? one : worst;
    }
    worst.due = due;
    return worst;
}
