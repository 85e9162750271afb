/* SPDX-License-Identifier: Apache-2.0 */
/* Removes secrets and rows from free text. */
#include "redact.h"

#include <ctype.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "libovnha/base/cleanup.h"
#include "libovnha/base/printable.h"

#define LENGTH(rows) (sizeof(rows) / sizeof(rows)[0])

/* A shorter password is removed only where it is a whole word. */
#define DISTINCT_LENGTH 6

/* Pacemaker's digests of parameters are unsalted MD5 sums, and so reveal a weak password.
 */
#define DIGEST_LENGTH 32

bool ovnha_is_secret_name(const char *name, size_t length)
{
    static const char *const patterns[] = {
        "*passw*",     "*passphrase*", "*pwd*",      "*secret*",  "*credential*",
        "*community*", "*apikey*",     "pass",       "*[-_]pass", "key",
        "*[-_]key",    "token",        "*[-_]token", "auth",      "*[-_]auth",
        "*authkey",    "authorization"};
    char word[128];

    snprintf(word, sizeof word, "%.*s", (int)length, name);
    if (fnmatch("transition[-_]key", word, 0) == 0 ||
        strcmp(word, "operation_key") == 0) {
        return false; /* Pacemaker's IDs of actions */
    }
    for (size_t i = 0; i < LENGTH(patterns); i++) {
        if (fnmatch(patterns[i], word, FNM_CASEFOLD) == 0) {
            return true;
        }
    }
    return false;
}

/*
 * The end of the harmless part of a line.  Quoting varies, so all the rest is removed.
 */

static const char *const introductions[] = {
    /* Changes of the CIB, which include earlier passwords. */
    "value=", "options=", "run-command=", "description=",
    /* The output of other agents, and their command lines. */
    "output [", "stdout [", "stderr [", "stdout:", "stderr:", "list output", " -P ",
    "PRIVATE KEY", " alert via ",
    /* Errors of OVSDB, whose details quote rows, and ovnha's messages that pass them on.
     */
    "constraint violation", "integrity violation", "syntax error", "syntax \"",
    "domain error", "range error", "permission error", "ovsdb error", "\"details\"",
    "refused the transaction", "refused the request",
    /* A line that is quoted from the log of an OVN daemon. */
    "|EMER|", "|ERR|", "|WARN|", "|INFO|", "|DBG|"};

static size_t name_length(const char *text)
{
    size_t n = 0;

    while (isalnum((unsigned char)text[n]) || text[n] == '_' || text[n] == '-') {
        n++;
    }
    return n;
}

/* Returns the start of VALUE in "NAME=VALUE", "NAME: VALUE" or "--NAME VALUE", or NULL.
 */
static const char *find_secret_value(const char *name, size_t length)
{
    const char *sign = name + length + strspn(name + length, "\"' \t");

    if (*sign != '=' && *sign != ':') {
        return *name == '-' && ovnha_is_secret_name(name, length) ? sign : NULL;
    }
    const char *value = sign + 1 + strspn(sign + 1, " \t");
    const size_t digits = strspn(value, "0123456789");
    const bool is_timeout = length == strlen("token") && /* of Corosync */
                            strncmp(name, "token", length) == 0 && digits > 0 &&
                            digits < 8 && digits == name_length(value);

    return !is_timeout && ovnha_is_secret_name(name, length) ? value : NULL;
}

static const char *find_cut(const char *line, const char *cut)
{
    for (size_t i = 0; i < LENGTH(introductions); i++) {
        const char *found = strstr(line, introductions[i]);

        if (found && found + strlen(introductions[i]) < cut) {
            cut = found + strlen(introductions[i]);
        }
    }
    for (const char *at = line; at < cut;) {
        const size_t length = name_length(at);
        const char *value = length ? find_secret_value(at, length) : NULL;

        cut = value && value < cut ? value : cut;
        at += length ? length : 1;
    }
    return cut;
}

/*
 * Secrets within that part.  Each function returns the length of the one at `at`, or 0.
 */

static size_t match_password(const json_t *secrets, const char *at, bool starts_word)
{
    size_t longest = 0;

    for (size_t i = 0; i < json_array_size(secrets); i++) {
        const char *secret = json_string_value(json_array_get(secrets, i));
        const size_t length = *secret == *at ? strlen(secret) : 0;

        if (length > longest && strncmp(at, secret, length) == 0 &&
            (length >= DISTINCT_LENGTH ||
             (starts_word && !isalnum((unsigned char)at[length])))) {
            longest = length;
        }
    }
    return longest;
}

/* Returns the first place where match_password() can succeed, or the end of `text`. */
static const char *find_password(const json_t *secrets, const char *text)
{
    const char *first = text + strlen(text);

    for (size_t i = 0; i < json_array_size(secrets); i++) {
        const char *found = strstr(text, json_string_value(json_array_get(secrets, i)));

        first = found && found < first ? found : first;
    }
    return first;
}

static size_t match_digest(const char *at)
{
    return strspn(at, "0123456789abcdef") == DIGEST_LENGTH ? DIGEST_LENGTH : 0;
}

/* "USER:PASSWORD" in a URL. */
static size_t match_user(const char *line, const char *at)
{
    if (at - line < 3 || strncmp(at - 3, "://", 3) != 0) {
        return 0;
    }
    const char *host = memrchr(at, '@', strcspn(at, " \t"));

    return host ? (size_t)(host - at) : 0;
}

static void redact(FILE *out, const json_t *secrets, const char *line, size_t limit)
{
    const char *cut = find_cut(line, line + strnlen(line, limit)), *at = line;
    const char *password = find_password(secrets, line);

    while (at < cut) {
        const bool starts_word = at == line || !isalnum((unsigned char)at[-1]);
        size_t length = match_user(line, at);

        password = password < at ? find_password(secrets, at) : password;
        length =
            length || at < password ? length : match_password(secrets, at, starts_word);
        length = length || !starts_word ? length : match_digest(at);
        if (length) {
            fputs(OVNHA_REDACTED, out);
            at += length;
        } else {
            fputc(*at++, out);
        }
    }
    if (*at) {
        fputs(at > line && at[-1] != ' ' && at[-1] != '=' ? " " : "", out);
        fputs(OVNHA_REDACTED, out);
    }
}

char *ovnha_redact_string(const json_t *secrets, const char *line, size_t length)
{
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);

    if (!out) {
        abort();
    }
    redact(out, secrets, line, length);
    if (fclose(out) != 0) {
        abort();
    }
    return text;
}

void ovnha_redact_line(FILE *out, const json_t *secrets, const char *line, size_t length)
{
    OVNHA_AUTO_FREE char *text = ovnha_redact_string(secrets, line, length);

    ovnha_make_printable(text);
    fprintf(out, "%s\n", text);
}

void ovnha_redact_json(const json_t *secrets, json_t *json)
{
    const char *key;
    json_t *member;
    size_t i;

    if (json_is_string(json)) {
        char *text = ovnha_redact_string(secrets, json_string_value(json), SIZE_MAX);

        if (json_string_set(json, text) != 0) {
            json_string_set(json, OVNHA_REDACTED);
        }
        free(text);
    }
    json_object_foreach(json, key, member)
    {
        ovnha_redact_json(secrets, member);
    }
    json_array_foreach(json, i, member)
    {
        ovnha_redact_json(secrets, member);
    }
}
