/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_SERVER_OPTIONS_H
#define OVNHA_AGENT_BASE_SERVER_OPTIONS_H

#include <stddef.h>

/* The parameters that become options of ovsdb-server and ovn-northd, for all agents.
 *
 * ovn-ctl splits its options into words and expands patterns in them, so the values are
 * limited to characters that no shell treats specially in an expanded variable. */

#define OVNHA_OPTION_USER_SIZE 128
#define OVNHA_OPTION_SIZE      1024
#define OVNHA_OPTION_WORDS_MAX 16

/* Words are separated by single spaces. */
struct ovnha_program_options {
    char log_levels[OVNHA_OPTION_SIZE]; /* "-vfile:dbg -vjsonrpc:info" */
    char args[OVNHA_OPTION_SIZE];
};

/* "" where a parameter is not set. */
struct ovnha_server_options {
    char user[OVNHA_OPTION_USER_SIZE];
    char ssl_protocols[OVNHA_OPTION_SIZE];
    char ssl_ciphers[OVNHA_OPTION_SIZE];
    char ssl_ciphersuites[OVNHA_OPTION_SIZE];
    struct ovnha_program_options server, northd;
};

/* Each parser returns what is wrong with 'text', or NULL. */
const char *ovnha_option_parse_user(const char *text, char user[OVNHA_OPTION_USER_SIZE]);
const char *ovnha_option_parse_log_levels(const char *text,
                                          char levels[OVNHA_OPTION_SIZE]);
const char *ovnha_option_parse_protocols(const char *text,
                                         char protocols[OVNHA_OPTION_SIZE]);
const char *ovnha_option_parse_ciphers(const char *text, char ciphers[OVNHA_OPTION_SIZE]);
const char *ovnha_option_parse_args(const char *text, char args[OVNHA_OPTION_SIZE]);

/* Whether parsed log levels keep errors of 'module' out of the log file. */
bool ovnha_option_levels_hide_errors(const char *levels, const char *module);

/*
 * Rows for a table of parameters (params.h).  BASE is the offset of the struct
 * ovnha_server_options in the table's struct.
 */

/* clang-format off */
#define OVNHA_OPTION_ROW(BASE, NAME, TYPE, FIELD, RELOADABLE, SHORT, LONG)               \
    {                                                                                    \
        .name = (NAME),                                                                  \
        .type = OVNHA_PARAM_##TYPE,                                                      \
        .fallback = "",                                                                  \
        .reloadable = (RELOADABLE),                                                      \
        .offset = (BASE) + offsetof(struct ovnha_server_options, FIELD),                 \
        .shortdesc = (SHORT),                                                            \
        .longdesc = (LONG),                                                              \
    }

/* DEFAULT describes the user that the daemons run as without the parameter. */
#define OVNHA_OPTION_ROWS_COMMON(BASE, DEFAULT)                                          \
    OVNHA_OPTION_ROW(BASE, "ovn_user", USER, user, false,                                \
        "User and group of the OVN processes",                                           \
        "The account that the OVN processes run as: USER or USER:GROUP, for example "    \
        "openvswitch:openvswitch. The account becomes the owner of their directories, "  \
        "and must be able to read the TLS files without supplementary groups. "          \
        "Resources that share a directory need the same value. Default: " DEFAULT),      \
    OVNHA_OPTION_ROW(BASE, "ssl_protocols", SSL_PROTOCOLS, ssl_protocols, false,         \
        "TLS protocol versions",                                                         \
        "The TLS versions to allow, separated by commas, for example TLSv1.2. TLSv1.3 "  \
        "and ranges (TLSv1.2+, TLSv1.2-TLSv1.3) need Open vSwitch 3.5. Overrides the "   \
        "database's SSL table. For ovn-northd, the ssl_ parameters need OVN 24.03."),    \
    OVNHA_OPTION_ROW(BASE, "ssl_ciphers", SSL_CIPHERS, ssl_ciphers, false,               \
        "Ciphers for TLS 1.2 and earlier",                                               \
        "An OpenSSL cipher list for TLS 1.2 and earlier, for example HIGH:!aNULL:!MD5. " \
        "Overrides the database's SSL table."),                                          \
    OVNHA_OPTION_ROW(BASE, "ssl_ciphersuites", SSL_CIPHERS, ssl_ciphersuites, false,     \
        "Cipher suites for TLS 1.3",                                                     \
        "The TLS 1.3 cipher suites, separated by colons, for example "                   \
        "TLS_AES_256_GCM_SHA384. Needs Open vSwitch 3.5. Overrides the database's SSL "  \
        "table.")

#define OVNHA_OPTION_ROWS_SERVER(BASE)                                                   \
    OVNHA_OPTION_ROW(BASE, "server_log_levels", LOG_LEVELS, server.log_levels, true,     \
        "Log levels of ovsdb-server",                                                    \
        "Log levels of ovsdb-server, applied after the defaults: "                       \
        "[MODULE:][DESTINATION:]LEVEL with or without -v, separated by spaces, for "     \
        "example 'file:warn jsonrpc:file:dbg'."),                                        \
    OVNHA_OPTION_ROW(BASE, "server_args", ARGUMENTS, server.args, false,                 \
        "Extra arguments of ovsdb-server",                                               \
        "Extra options of ovsdb-server, as --NAME or --NAME=VALUE, separated by "        \
        "spaces, for example --syslog-method=null. Options that the agent controls, "    \
        "such as --remote, are refused.")

#define OVNHA_OPTION_ROWS_NORTHD(BASE)                                                   \
    OVNHA_OPTION_ROW(BASE, "northd_log_levels", LOG_LEVELS, northd.log_levels, true,     \
        "Log levels of ovn-northd",                                                      \
        "Log levels of ovn-northd, applied after the defaults: "                         \
        "[MODULE:][DESTINATION:]LEVEL with or without -v, separated by spaces. A "       \
        "change takes effect at the next start of ovn-northd."),                         \
    OVNHA_OPTION_ROW(BASE, "northd_args", ARGUMENTS, northd.args, true,                  \
        "Extra arguments of ovn-northd",                                                 \
        "Extra options of ovn-northd, as --NAME or --NAME=VALUE, separated by spaces. "  \
        "Options that the agent controls, such as --dry-run, are refused. A change "     \
        "takes effect at the next start of ovn-northd.")
/* clang-format on */

#endif
