/* SPDX-License-Identifier: Apache-2.0 */
/* The types of parameters: what each expects, and how its text is read. */
#include "param_types.h"

#include <errno.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "scalar.h"

static const struct ovnha_choices protocols = {
    .word = {[OVNHA_TCP] = "tcp", [OVNHA_SSL] = "ssl"}};

static const char *const expects[] = {
    [OVNHA_PARAM_PATH] = "an absolute path",
    [OVNHA_PARAM_ROLE] = "up to 63 letters, digits, '-', '_' and '.', such as "
                         "ovn-controller",
    [OVNHA_PARAM_ADDRESS] = "the numeric IPv4 or IPv6 address of a single "
                            "host",
    [OVNHA_PARAM_PORT] = "an integer from 1 to 65535",
    [OVNHA_PARAM_PROTOCOL] = "tcp or ssl",
    [OVNHA_PARAM_BOOLEAN] = "yes or no",
    [OVNHA_PARAM_PROBE] =
        "an integer from 1000 to 2147483647 (milliseconds), or 0 to disable probes",
    [OVNHA_PARAM_CHOICE] = "one of its choices",
    [OVNHA_PARAM_NODES] =
        "NODE:ADDRESS pairs with numeric addresses, separated by ';' or "
        "spaces",
    [OVNHA_PARAM_THREADS] = "an integer from 1 to 256",
    [OVNHA_PARAM_DATABASES] =
        "one or more of nb, sb, ic-nb and ic-sb, separated by spaces",
    [OVNHA_PARAM_SUBSET] = "any of nb, sb, ic-nb and ic-sb, separated by spaces, or none",
    [OVNHA_PARAM_DURATION] =
        "an integer with the unit ms, s (the default), min or h, from 0 to "
        "1h, such as 5s",
    [OVNHA_PARAM_PERIOD] =
        "an integer with the unit s (the default), min, h or d, from 0 to 7d, "
        "such as 24h",
    [OVNHA_PARAM_REMOTES] =
        "tcp:ADDRESS:PORT or ssl:ADDRESS:PORT, separated by commas, with IPv6 addresses in brackets",
    [OVNHA_PARAM_ANY_REMOTES] =
        "tcp:ADDRESS:PORT, ssl:ADDRESS:PORT or unix:PATH, separated by commas",
    [OVNHA_PARAM_USER] = "USER or USER:GROUP, as names",
    [OVNHA_PARAM_LOG_LEVELS] =
        "[MODULE:][DESTINATION:]LEVEL, separated by spaces, with the level "
        "off, emer, err, warn, info or dbg",
    [OVNHA_PARAM_SSL_PROTOCOLS] =
        "TLSv1, TLSv1.1, TLSv1.2 or TLSv1.3, separated by commas, or a range "
        "such as TLSv1.2+",
    [OVNHA_PARAM_SSL_CIPHERS] = "OpenSSL cipher names, separated by colons",
    [OVNHA_PARAM_ARGUMENTS] =
        "other options, as --NAME or --NAME=VALUE, separated by spaces",
};

const char *ovnha_param_option(const struct ovnha_param *param, int i)
{
    const struct ovnha_choices *choices =
        param->type == OVNHA_PARAM_PROTOCOL ? &protocols : param->choices;

    return choices && !choices->is_string ? choices->word[i] : NULL;
}

const char *ovnha_param_type_expects(enum ovnha_param_type type)
{
    return expects[type];
}

/*
 * One parser for each type.  Each returns what is wrong, or NULL.
 */

/* The whole of `text` as a decimal number from `min` to `max`: no sign, no
 * blanks, no octal. */
static bool parse_number(const char *text, long min, long max, long *number)
{
    char *end;

    if (!*text || text[strspn(text, "0123456789")]) {
        return false;
    }
    errno = 0;
    *number = strtol(text, &end, 10);
    return !errno && !*end && *number >= min && *number <= max;
}

#define IN_WORDS(NUMBER)  IN_WORDS_(NUMBER)
#define IN_WORDS_(NUMBER) #NUMBER

static const char *parse_path(const char *text, const char **path)
{
    if (*text && *text != '/') {
        return "is not an absolute path";
    }
    if (strlen(text) > OVNHA_PARAM_PATH_MAX) {
        return "is longer than " IN_WORDS(OVNHA_PARAM_PATH_MAX) " bytes";
    }
    *path = text;
    return NULL;
}

static const char *parse_role(const char *text, char role[OVNHA_ROLE_NAME_SIZE])
{
    const size_t length = strspn(text, "abcdefghijklmnopqrstuvwxyz"
                                       "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.");

    if (text[length] || length >= OVNHA_ROLE_NAME_SIZE) {
        return "is not a valid role name";
    }
    memcpy(role, text, length + 1);
    return NULL;
}

static const char *parse_address(const char *text, char addr[OVNHA_ADDR_SIZE])
{
    enum ovnha_family family;

    if (!*text) {
        *addr = '\0';
        return NULL;
    }
    if (ovnha_addr_parse(text, addr, &family, NULL) != OVNHA_OK) {
        return "is not a valid IP address";
    }
    if (!strcmp(addr, "0.0.0.0") || !strcmp(addr, "::")) {
        return "is the wildcard address";
    }
    return NULL;
}

/* To the compiler an enum without negative values is an `unsigned`. */
static bool find_choice(const struct ovnha_choices *choices, const char *text,
                        unsigned *choice)
{
    for (unsigned i = 0; choices->word[i]; i++) {
        if (strcmp(text, choices->word[i]) == 0) {
            *choice = i;
            return true;
        }
    }
    return false;
}

/* One NODE:ADDRESS of `length` bytes.  Node names hold no colon, IPv6 addresses
 * do: the first one separates. */
static const char *parse_node(const char *text, size_t length,
                              const struct ovnha_node_list *list, struct ovnha_node *node)
{
    const char *colon = memchr(text, ':', length);
    char addr[OVNHA_ADDR_SIZE + 2]; /* brackets */
    size_t name_length, addr_length;

    if (!colon) {
        return "has a node without an address";
    }
    name_length = (size_t)(colon - text);
    addr_length = length - name_length - 1;
    if (!name_length || name_length >= sizeof node->name) {
        return "has an address without a node";
    }
    if (!addr_length || addr_length >= sizeof addr) {
        return "has a node without an address";
    }
    snprintf(node->name, sizeof node->name, "%.*s", (int)name_length, text);
    snprintf(addr, sizeof addr, "%.*s", (int)addr_length, colon + 1);
    if (parse_address(addr, node->addr)) {
        return "has an invalid address";
    }
    for (size_t i = 0; i < list->n; i++) {
        if (!strcmp(list->node[i].name, node->name)) {
            return "has a duplicate node";
        }
        if (!strcmp(list->node[i].addr, node->addr)) {
            return "has a duplicate address";
        }
    }
    return NULL;
}

static const char separators[] = ";, \t\r\n";

static const char *parse_nodes(const char *text, struct ovnha_node_list *list)
{
    const char *wrong = NULL;

    list->n = 0;
    for (text += strspn(text, separators); *text && !wrong;
         text += strspn(text, separators)) {
        size_t length = strcspn(text, separators);

        if (list->n == OVNHA_NODES_MAX) {
            return "has too many nodes";
        }
        wrong = parse_node(text, length, list, &list->node[list->n]);
        list->n++;
        text += length;
    }
    return wrong;
}

/* Those that are known are taken in any case. */
static const char *parse_databases(const char *text, unsigned *databases)
{
    const char *wrong = NULL;

    *databases = 0;
    for (text += strspn(text, separators); *text; text += strspn(text, separators)) {
        const size_t length = strcspn(text, separators);
        unsigned found = 0;

        for (size_t i = 0; i < ovnha_n_databases; i++) {
            const char *name = ovnha_databases[i].name;

            found |=
                strlen(name) == length && !strncasecmp(name, text, length) ? 1U << i : 0;
        }
        wrong = found ? wrong : "has an unknown database";
        *databases |= found;
        text += length;
    }
    return wrong || *databases ? wrong : "names no database";
}

#define HOUR_MS 3600000
#define WEEK_MS (168 * HOUR_MS)

#define BLANKS  " \t\r\n"
#define DIGITS  "0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

/* Pacemaker's units, days and weeks, in ms.  Not positive for any other word. */
static long long parse_unit(const char *word, size_t length)
{
    char one[16];

    snprintf(one, sizeof one, "1%.*s", (int)length, word);
    if (fnmatch("1@(d|day|days)", one, FNM_EXTMATCH | FNM_CASEFOLD) == 0) {
        return 24LL * HOUR_MS;
    }
    return fnmatch("1@(w|week|weeks)", one, FNM_EXTMATCH | FNM_CASEFOLD) == 0
               ? 7LL * 24 * HOUR_MS
               : ovnha_parse_duration(one);
}

/* "90", "1.5 h" or "1h 30min", in ms.  Negative if it is invalid. */
static double add_terms(const char *text)
{
    double sum = *text ? 0 : -1;

    for (const char *at = text; *at; at += strspn(at, BLANKS)) {
        const size_t whole = strspn(at, DIGITS);
        const size_t digits =
            whole + (at[whole] == '.' ? 1 + strspn(at + whole + 1, DIGITS) : 0);
        const char *word = at + digits + strspn(at + digits, BLANKS);
        const size_t length = strspn(word, LETTERS);
        const long long unit = parse_unit(word, length);

        /* The last number of "1h30" has no obvious unit. */
        if (whole == 0 || unit <= 0 || (length == 0 && at != text)) {
            return -1;
        }
        sum += strtod(at, NULL) * (double)unit;
        at = word + length;
    }
    return sum;
}

static const char *parse_duration(const char *text, int max_ms, int *ms)
{
    const double duration =
        text[0] == 'P' ? (double)ovnha_parse_duration(text) : add_terms(text);

    if (duration < 0) {
        return "is not a valid duration";
    }
    if (duration > max_ms) {
        return max_ms == HOUR_MS ? "is longer than an hour" : "is longer than a week";
    }
    *ms = (int)(duration + 0.5);
    return NULL;
}

static bool means_off(const char *text)
{
    return !ovnha_boolean_or(text, true) || strcasecmp(text, "none") == 0;
}

const char *ovnha_param_parse_value(enum ovnha_param_type type, const char *text,
                                    void *value)
{
    long number;

    switch (type) {
    case OVNHA_PARAM_PATH:
        return parse_path(text, value);
    case OVNHA_PARAM_ADDRESS:
        return parse_address(text, value);
    case OVNHA_PARAM_ROLE:
        return parse_role(text, value);
    case OVNHA_PARAM_PORT:
        if (!*text) { /* an optional port */
            number = 0;
        } else if (!parse_number(text, 1, UINT16_MAX, &number)) {
            return "is not a valid port";
        }
        *(uint16_t *)value = (uint16_t)number;
        return NULL;
    case OVNHA_PARAM_PROTOCOL:
        if (!*text) {
            return NULL; /* the default depends on another parameter */
        }
        return find_choice(&protocols, text, value) ? NULL : "is not a valid protocol";
    case OVNHA_PARAM_BOOLEAN:
        return ovnha_parse_boolean(text, value) ? NULL : "is not a valid boolean";
    case OVNHA_PARAM_PROBE:
        if (!*text) {
            *(int *)value = OVNHA_PROBE_UNSET;
            return NULL;
        }
        /* OVSDB raises 1..999 to 1000 without a word (MIN_PROBE in reconnect.c); who
         * writes so small a number most likely thought of seconds. */
        if (!parse_number(text, 0, INT_MAX, &number) || (number > 0 && number < 1000)) {
            return "is not a valid probe interval";
        }
        *(int *)value = (int)number;
        return NULL;
    case OVNHA_PARAM_NODES:
        return parse_nodes(text, value);
    case OVNHA_PARAM_THREADS:
        if (!parse_number(text, 1, 256, &number)) {
            return "is not a valid thread count";
        }
        *(int *)value = (int)number;
        return NULL;
    case OVNHA_PARAM_DATABASES:
        return parse_databases(text, value);
    case OVNHA_PARAM_SUBSET:
        *(unsigned *)value = *text ? 0 : OVNHA_SUBSET_UNSET;
        return *text && !means_off(text) ? parse_databases(text, value) : NULL;
    case OVNHA_PARAM_DURATION:
        return parse_duration(text, HOUR_MS, value);
    case OVNHA_PARAM_PERIOD:
        return parse_duration(means_off(text) ? "0" : text, WEEK_MS, value);
    case OVNHA_PARAM_USER:
        return ovnha_option_parse_user(text, value);
    case OVNHA_PARAM_LOG_LEVELS:
        return ovnha_option_parse_log_levels(text, value);
    case OVNHA_PARAM_SSL_PROTOCOLS:
        return ovnha_option_parse_protocols(text, value);
    case OVNHA_PARAM_SSL_CIPHERS:
        return ovnha_option_parse_ciphers(text, value);
    case OVNHA_PARAM_ARGUMENTS:
        return ovnha_option_parse_args(text, value);
    case OVNHA_PARAM_CHOICE:
    case OVNHA_PARAM_REMOTES:
    case OVNHA_PARAM_ANY_REMOTES:
        break;
    }
    return "has an unknown type";
}

/*
 * The types whose errors depend on the row, or quote only a part of the text.
 */

#define NOT_A_REMOTE "is not a database address"

static enum ovnha_result reject(const struct ovnha_param *param, const char *text,
                                const char *wrong, const char *expected,
                                struct ovnha_err *err)
{
    return ovnha_fail(err, OVNHA_ERR_INVALID, "%s: '%s' %s: expected %s", param->name,
                      text, wrong, expected);
}

/* Copies the next word of `text`, and advances past it.  Returns false at the end. */
static bool next_word(const char **text, char word[OVNHA_REMOTES_SIZE])
{
    static const char delimiters[] = ", \t\r\n";

    *text += strspn(*text, delimiters);
    const size_t length = strcspn(*text, delimiters);

    snprintf(word, OVNHA_REMOTES_SIZE, "%.*s", (int)length, *text);
    *text += length;
    return length > 0;
}

static enum ovnha_result parse_choice(const struct ovnha_param *param, const char *text,
                                      unsigned *choice, struct ovnha_err *err)
{
    const struct ovnha_choices *choices = param->choices;
    char first[OVNHA_REMOTES_SIZE], expected[OVNHA_ERR_SIZE] = "";
    const char *word = text, *rest = text;

    if (choices->is_string) {
        word = next_word(&rest, first) ? first : param->fallback;
    }
    if (find_choice(choices, word, choice)) {
        return OVNHA_OK;
    }
    for (size_t i = 0; choices->word[i]; i++) {
        const char *separator = choices->word[i + 1] ? ", " : " or ";
        const size_t length = strlen(expected);

        snprintf(expected + length, sizeof expected - length, "%s%s", i ? separator : "",
                 choices->word[i]);
    }
    return reject(param, text, choices->wrong ? choices->wrong : "is not a valid choice",
                  expected, err);
}

/* An IPv6 address needs its brackets; text with letters may be a host name. */
static bool is_host(const char *text)
{
    char addr[OVNHA_ADDR_SIZE];
    enum ovnha_family family;

    if (ovnha_addr_parse(text, addr, &family, NULL) == OVNHA_OK) {
        return (family == OVNHA_IPV6) == (text[0] == '[');
    }
    return !strpbrk(text, "[]:") && text[strspn(text, "0123456789.")];
}

static bool is_remote(const char *word)
{
    char host[OVNHA_REMOTES_SIZE];
    const char *port = strrchr(word, ':');
    long number;

    if ((strncmp(word, "tcp:", 4) != 0 && strncmp(word, "ssl:", 4) != 0) ||
        port < word + 4) {
        return false;
    }
    snprintf(host, sizeof host, "%.*s", (int)(port - word) - 4, word + 4);
    return is_host(host) && (!port[1] || parse_number(port + 1, 1, UINT16_MAX, &number));
}

static enum ovnha_result parse_remotes(const struct ovnha_param *param, const char *text,
                                       char list[OVNHA_REMOTES_SIZE],
                                       struct ovnha_err *err)
{
    char word[OVNHA_REMOTES_SIZE];
    size_t length = 0;

    list[0] = '\0';
    if (strlen(text) >= OVNHA_REMOTES_SIZE) {
        return ovnha_fail(err, OVNHA_ERR_INVALID, "%s is longer than %d bytes",
                          param->name, OVNHA_REMOTES_SIZE - 1);
    }
    while (next_word(&text, word)) {
        if (!is_remote(word)) {
            return reject(param, word, NOT_A_REMOTE, expects[param->type], err);
        }
        length += (size_t)snprintf(list + length, OVNHA_REMOTES_SIZE - length, "%s%s",
                                   length ? "," : "", word);
    }
    return OVNHA_OK;
}

/* ovn-ctl splits the value into words, which must not become options. */
static enum ovnha_result parse_any_remotes(const struct ovnha_param *param,
                                           const char *text, const char **list,
                                           struct ovnha_err *err)
{
    char quoted[OVNHA_PARAM_PATH_MAX + 1];
    bool valid =
        strlen(text) < OVNHA_REMOTES_SIZE && text[0] != '-' && !strpbrk(text, "*?");

    for (const char *at = text; valid && *at; at++) {
        valid = !strchr(" \t\n", at[0]) || at[1] != '-';
    }
    if (valid) {
        *list = text;
        return OVNHA_OK;
    }
    snprintf(quoted, sizeof quoted, "%.*s", OVNHA_PARAM_PATH_MAX, text);
    return reject(param, quoted, NOT_A_REMOTE, expects[param->type], err);
}

enum ovnha_result ovnha_param_parse(const struct ovnha_param *param, const char *text,
                                    void *value, struct ovnha_err *err)
{
    if (param->type == OVNHA_PARAM_CHOICE) {
        return parse_choice(param, text, value, err);
    }
    if (param->type == OVNHA_PARAM_REMOTES) {
        return parse_remotes(param, text, value, err);
    }
    if (param->type == OVNHA_PARAM_ANY_REMOTES) {
        return parse_any_remotes(param, text, value, err);
    }
    const char *wrong = ovnha_param_parse_value(param->type, text, value);

    return wrong ? reject(param, text, wrong, expects[param->type], err) : OVNHA_OK;
}

enum ovnha_result ovnha_param_check_unsplit(const char *name, const char *path,
                                            const char *splitters, struct ovnha_err *err)
{
    const char *found = strpbrk(path, splitters);

    return found ? ovnha_fail(err, OVNHA_ERR_INVALID,
                              "%s: '%s' has %s, at which OVN would split it: choose a "
                              "path without one",
                              name, path,
                              *found == ',' ? "a comma" : "a space, tab or newline")
                 : OVNHA_OK;
}

/* All paths that are about one database are of its TLS. */
const char *ovnha_params_tls_file(const struct ovnha_params *params,
                                  const struct ovnha_param *param)
{
    const size_t row = param->database - 1;
    const char *path;

    if (!param->database || param->type != OVNHA_PARAM_PATH ||
        !(params->databases & 1U << row) || params->given[row].protocol != OVNHA_SSL) {
        return "";
    }
    memcpy(&path, (const char *)params + param->offset, sizeof path);
    return path;
}
