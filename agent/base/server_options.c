/* SPDX-License-Identifier: Apache-2.0 */
/* Parses the parameters that become options of ovsdb-server and ovn-northd. */
#include "server_options.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include <ovnha/text.h>

#define ALNUM  "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
#define PLAIN  ALNUM "_.,:=+@/!-"
#define BLANKS " \t\r\n"

#define TOO_LONG  "is too long"
#define NOT_PLAIN "has a character other than letters, digits and _.,:=+@/!-"

static bool consists_of(const char *text, const char *characters)
{
    return text[strspn(text, characters)] == '\0';
}

static bool is_one_of(const char *word, const char *const *list)
{
    while (*list && strcasecmp(word, *list) != 0) {
        list++;
    }
    return *list != NULL;
}

/* Checks each word, and stores it behind 'prefix' unless it begins with that. */
static const char *parse_words(const char *text, const char *(*check)(const char *word),
                               const char *prefix, char words[OVNHA_OPTION_SIZE])
{
    char copy[OVNHA_OPTION_SIZE], *rest;
    size_t n = 0, length = 0;

    words[0] = '\0';
    if (!ovnha_text_copy(copy, sizeof copy, text)) {
        return TOO_LONG;
    }
    for (const char *word = strtok_r(copy, BLANKS, &rest); word;
         word = strtok_r(NULL, BLANKS, &rest)) {
        word += strncmp(word, prefix, strlen(prefix)) == 0 ? strlen(prefix) : 0;
        const char *wrong = consists_of(word, PLAIN) ? check(word) : NOT_PLAIN;

        if (wrong) {
            return wrong;
        }
        length += (size_t)snprintf(words + length, OVNHA_OPTION_SIZE - length, "%s%s%s",
                                   n ? " " : "", prefix, word);
        if (++n > OVNHA_OPTION_WORDS_MAX || length >= OVNHA_OPTION_SIZE) {
            return n > OVNHA_OPTION_WORDS_MAX ? "has more than 16 items" : TOO_LONG;
        }
    }
    return NULL;
}

/*
 * The user.
 */

/* chown(1) would accept a number, ovsdb-server would not. */
static bool is_account_name(const char *name, size_t length)
{
    return length > 0 && name[0] != '-' && strspn(name, ALNUM "_.@-") == length &&
           strspn(name, "0123456789") < length;
}

const char *ovnha_option_parse_user(const char *text, char user[OVNHA_OPTION_USER_SIZE])
{
    const char *colon = strchr(text, ':');

    if (text[0] && (!is_account_name(text, strcspn(text, ":")) ||
                    (colon && !is_account_name(colon + 1, strlen(colon + 1))))) {
        return "is not a valid account name";
    }
    return ovnha_text_copy(user, OVNHA_OPTION_USER_SIZE, text) ? NULL : TOO_LONG;
}

/*
 * Log levels, as in vlog/set of ovs-appctl(8).
 */

struct log_spec {
    char text[OVNHA_OPTION_SIZE];
    const char *module, *destination, *level; /* NULL: any */
};

static bool split_spec(const char *word, struct log_spec *spec)
{
    static const char *const levels[] = {"off",  "emer", "err", "warn",
                                         "info", "dbg",  NULL};
    static const char *const destinations[] = {"console", "syslog", "file", NULL};
    char *rest = spec->text;

    spec->module = spec->destination = spec->level = NULL;
    ovnha_text_copy(spec->text, sizeof spec->text, word);
    for (const char *part = strsep(&rest, ":"); part; part = strsep(&rest, ":")) {
        const char **slot = is_one_of(part, levels)         ? &spec->level
                            : is_one_of(part, destinations) ? &spec->destination
                                                            : &spec->module;

        if (strcasecmp(part, "any") == 0) {
            continue;
        }
        if (*slot || !part[0] || !consists_of(part, ALNUM "_")) {
            return false;
        }
        *slot = part;
    }
    return spec->level != NULL;
}

static const char *check_spec(const char *word)
{
    struct log_spec spec;

    return split_spec(word, &spec) ? NULL : "has an invalid log level";
}

const char *ovnha_option_parse_log_levels(const char *text,
                                          char levels[OVNHA_OPTION_SIZE])
{
    return parse_words(text, check_spec, "-v", levels);
}

bool ovnha_option_levels_hide_errors(const char *levels, const char *module)
{
    static const char *const silent[] = {"off", "emer", NULL};
    char copy[OVNHA_OPTION_SIZE], *rest;
    struct log_spec spec;
    bool hidden = false;

    ovnha_text_copy(copy, sizeof copy, levels);
    for (const char *word = strtok_r(copy, " ", &rest); word;
         word = strtok_r(NULL, " ", &rest)) {
        if (split_spec(word + strlen("-v"), &spec) &&
            (!spec.module || strcasecmp(spec.module, module) == 0) &&
            (!spec.destination || strcasecmp(spec.destination, "file") == 0)) {
            hidden = is_one_of(spec.level, silent);
        }
    }
    return hidden;
}

/*
 * TLS.
 */

static bool is_tls_version(const char *word)
{
    static const char *const versions[] = {"TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3",
                                           NULL};

    return is_one_of(word, versions);
}

/* A list, "FIRST-LAST" or "FIRST+".  The result has no blanks, which ovn-ctl would split
 * at, and the spelling that Open vSwitch 3.5 requires. */
const char *ovnha_option_parse_protocols(const char *text,
                                         char protocols[OVNHA_OPTION_SIZE])
{
    const size_t length = strlen(text);
    const bool is_open = length > 0 && text[length - 1] == '+';
    const char *dash = strchr(text, '-');
    const char *separators = dash ? "-" BLANKS : "," BLANKS;
    char copy[OVNHA_OPTION_SIZE], *rest;
    size_t n = 0, used = 0;

    if (length >= sizeof copy - 1) {
        return TOO_LONG;
    }
    snprintf(copy, sizeof copy, "%.*s", (int)length - is_open, text);
    protocols[0] = '\0';
    for (const char *word = strtok_r(copy, separators, &rest); word;
         word = strtok_r(NULL, separators, &rest)) {
        if (!is_tls_version(word)) {
            return "has an unknown TLS version";
        }
        used += (size_t)snprintf(protocols + used, OVNHA_OPTION_SIZE - used,
                                 "%.*sTLSv%s%s", n++ > 0, separators,
                                 word + strlen("TLSv"), is_open && used == 0 ? "+" : "");
    }
    if (n == 0 && length > 0) {
        return "has an unknown TLS version";
    }
    return (is_open && n != 1) || (dash && n != 2) ? "is not a valid range" : NULL;
}

const char *ovnha_option_parse_ciphers(const char *text, char ciphers[OVNHA_OPTION_SIZE])
{
    if (!consists_of(text, PLAIN)) {
        return NOT_PLAIN;
    }
    if (strncmp(text, "db:", strlen("db:")) == 0) {
        return "refers to a database column";
    }
    return ovnha_text_copy(ciphers, OVNHA_OPTION_SIZE, text) ? NULL : TOO_LONG;
}

/*
 * Extra arguments.
 */

#define RESERVED(NAME, WHY) {NAME, "has --" NAME ", which is not allowed (" WHY ")"}
#define LISTENERS           "the agent controls the listeners"
#define ROLE                "the agent controls the role"
#define PROCESS             "the agent controls the process"
#define NO_SERVICE          "the process would not run normally"
#define TLS_FILES           "use the parameters for TLS files"

static const struct {
    const char *name, *refusal;
} reserved[] = {
    RESERVED("remote", LISTENERS),
    RESERVED("config-file", LISTENERS),
    RESERVED("sync-from", ROLE),
    RESERVED("active", ROLE),
    RESERVED("dry-run", ROLE),
    RESERVED("sync-exclude-tables", "replicas would lack data"),
    RESERVED("no-dbs", "the agent selects the databases"),
    RESERVED("ovnnb-db", "the agent selects the databases"),
    RESERVED("ovnsb-db", "the agent selects the databases"),
    RESERVED("pidfile", PROCESS),
    RESERVED("overwrite-pidfile", PROCESS),
    RESERVED("unixctl", PROCESS),
    RESERVED("detach", PROCESS),
    RESERVED("monitor", PROCESS),
    RESERVED("run", NO_SERVICE),
    RESERVED("record", NO_SERVICE),
    RESERVED("replay", NO_SERVICE),
    RESERVED("help", NO_SERVICE),
    RESERVED("version", NO_SERVICE),
    RESERVED("options", NO_SERVICE),
    RESERVED("user", "use ovn_user"),
    RESERVED("log-file", "use ovn_logdir"),
    RESERVED("verbose", "use server_log_levels or northd_log_levels"),
    RESERVED("n-threads", "use northd_threads"),
    RESERVED("private-key", TLS_FILES),
    RESERVED("certificate", TLS_FILES),
    RESERVED("ca-cert", TLS_FILES),
    RESERVED("bootstrap-ca-cert", TLS_FILES),
    RESERVED("ssl-protocols", "use ssl_protocols"),
    RESERVED("ssl-ciphers", "use ssl_ciphers"),
    RESERVED("ssl-ciphersuites", "use ssl_ciphersuites"),
};

/* getopt_long() accepts abbreviations. */
static bool may_mean(const char *name, size_t length, const char *option)
{
    return strncmp(name, option, length) == 0;
}

/* Without "=", such an option would consume the next word: the database file. */
static bool needs_value(const char *name)
{
    static const char *const options[] = {"syslog-method", "syslog-target",
                                          "peer-ca-cert"};

    for (size_t i = 0; i < sizeof options / sizeof options[0]; i++) {
        if (may_mean(name, strlen(name), options[i])) {
            return true;
        }
    }
    return false;
}

/* Short options can be combined, and any other word would be a database. */
static const char *check_argument(const char *word)
{
    if (strncmp(word, "--", 2) != 0 || word[2] < 'a' || word[2] > 'z') {
        return "has an argument that is not a long option";
    }
    const char *name = word + 2;

    for (size_t i = 0; i < sizeof reserved / sizeof reserved[0]; i++) {
        if (may_mean(name, strcspn(name, "="), reserved[i].name)) {
            return reserved[i].refusal;
        }
    }
    return needs_value(name) ? "has an option without its value" : NULL;
}

const char *ovnha_option_parse_args(const char *text, char args[OVNHA_OPTION_SIZE])
{
    return parse_words(text, check_argument, "", args);
}
