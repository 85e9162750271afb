/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_PARAMS_H
#define OVNHA_AGENT_BASE_PARAMS_H

#include <stdbool.h>
#include <stddef.h>

#include <ovnha/err.h>
#include <ovnha/facts.h>

#include "libovnha/rules/connections.h"
#include "libovnha/rules/resync_rules.h"
#include "ocf.h"
#include "server_options.h"

/* The resource's parameters: one table, from which come the parsed values and the
 * metadata.  The sixteen that ocf:ovn:ovndb-servers has, too, have its names and
 * meanings, so that a deployer changes one word. */

/* Longer ones would not fit with a file's name behind them (OVNHA_PATH_SIZE). */
#define OVNHA_PARAM_PATH_MAX 200

/* The values of parameters that are not set, and whose default depends on others. */
#define OVNHA_PROBE_UNSET  (-1)
#define OVNHA_SUBSET_UNSET (~0U)

enum ovnha_param_type {
    OVNHA_PARAM_PATH,      /* absolute, up to OVNHA_PARAM_PATH_MAX bytes */
    OVNHA_PARAM_ROLE,      /* the name of an RBAC role */
    OVNHA_PARAM_ADDRESS,   /* numeric IPv4 or IPv6, brackets optional */
    OVNHA_PARAM_PORT,      /* 1 to 65535 */
    OVNHA_PARAM_PROTOCOL,  /* tcp or ssl */
    OVNHA_PARAM_BOOLEAN,   /* yes or no, and Pacemaker's other words for them */
    OVNHA_PARAM_PROBE,     /* milliseconds: 0, or at least 1000 */
    OVNHA_PARAM_CHOICE,    /* one of the row's `choices`; stored as an enum */
    OVNHA_PARAM_NODES,     /* NODE:ADDRESS, separated by ';' or blanks */
    OVNHA_PARAM_THREADS,   /* 1 to 256, as ovn-northd has it */
    OVNHA_PARAM_DATABASES, /* names of ovnha_databases, separated by blanks */
    OVNHA_PARAM_SUBSET,    /* the same, or none */
    OVNHA_PARAM_DURATION,  /* up to an hour, in Pacemaker's units; stored in ms */
    OVNHA_PARAM_PERIOD,    /* the same, up to a week */

    /* Lists of database addresses, shorter than OVNHA_REMOTES_SIZE. */
    OVNHA_PARAM_REMOTES,     /* tcp: and ssl: only; stored with commas between them */
    OVNHA_PARAM_ANY_REMOTES, /* whatever ovn-ctl can pass on safely; not copied */

    /* server_options.h */
    OVNHA_PARAM_USER,
    OVNHA_PARAM_LOG_LEVELS,
    OVNHA_PARAM_SSL_PROTOCOLS,
    OVNHA_PARAM_SSL_CIPHERS,
    OVNHA_PARAM_ARGUMENTS,
};

#define OVNHA_CHOICES_MAX 7

struct ovnha_choices {
    const char *word[OVNHA_CHOICES_MAX + 1]; /* indexed by the enum; NULL ends them */
    const char *wrong; /* describes any other value; NULL: "is not a valid choice" */

    /* For a parameter whose type in the metadata is string: the metadata does not list the
     * choices, and only the value's first word counts. */
    bool is_string;
};

struct ovnha_param {
    const char *name;
    enum ovnha_param_type type;
    const struct ovnha_choices *choices; /* for OVNHA_PARAM_CHOICE */
    const char *fallback;     /* the default; "" for none */
    const char *unique_group; /* NULL for none */
    bool reloadable;          /* takes effect without a restart */
    bool protects; /* its zero value, or a remote without TLS, turns a protection off */
    size_t database; /* a row of ovnha_databases, from 1 on; 0: of none alone */
    size_t offset;   /* of its value in struct ovnha_params */
    const char *shortdesc;
    const char *longdesc;
};

extern const struct ovnha_param ovnha_params_table[];
extern const size_t ovnha_n_params;

struct ovnha_tls_files {
    const char *privkey;
    const char *cert;
    const char *cacert;
};

struct ovnha_node_list {
    size_t n;
    struct ovnha_node node[OVNHA_NODES_MAX];
};

/* What is configured for one database. */
struct ovnha_db_params {
    enum ovnha_protocol protocol;
    uint16_t port, replication_port;
    uint16_t privileged_port;             /* 0: none */
    char rbac_role[OVNHA_ROLE_NAME_SIZE]; /* "": none */
    struct ovnha_tls_files tls;
};

/* The values.  Paths point into the texts that the getter returned, or into the
 * table. */
struct ovnha_params {
    struct ovnha_settings settings;           /* what decisions look at; all but `hold` */
    struct ovnha_tls_files tls[OVNHA_DB_MAX]; /* in the order of settings.db */
    unsigned databases; /* which of ovnha_databases are served, a bit each ... */
    struct ovnha_db_params given[OVNHA_DB_MAX]; /* ... and what each has, served or not */
    bool wants_northd; /* settings.manage_northd: and it has its databases here */
    struct ovnha_node_list node_addresses;    /* n == 0: ask corosync */
    unsigned synchronous; /* databases in synchronous mode, with the bits of `databases` */
    bool synchronous_strict;
    bool synchronous_durable;
    int client_probe_ms; /* see ovnha_params_client_probe_ms() */
    int northd_threads;
    int max_lag_ms;
    int undo_history_ms;
    enum ovnha_resync_mode resync;
    bool move_if_not_served;
    bool wake_clients;
    bool long_client_queue;
    const char *ovn_ctl;
    const char *ovn_rundir;
    const char *ovn_dbdir;
    const char *ovn_logdir; /* "": ovn-ctl's own */
    struct ovnha_server_options options;
};

/* The raw text of parameter `name`, or NULL.  An empty one counts as absent, as
 * it did in the stock agent. */
typedef const char *ovnha_params_get(const char *name, void *aux);

/* Parse and check everything that can be known without a look at the host.
 * OVNHA_ERR_INVALID names the parameter, its value and what is expected. */
enum ovnha_result ovnha_params_parse(ovnha_params_get *get, void *aux,
                                     struct ovnha_params *params,
                                     struct ovnha_err *err) OVNHA_MUST_USE;

/* For what looks or takes down, which must run whatever was configured: a wrong value
 * counts as absent; of `databases`, those that are known are left, which may be none. */
void ovnha_params_parse_leniently(ovnha_params_get *get, void *aux,
                                  struct ovnha_params *params);

bool ovnha_settings_have(const struct ovnha_settings *settings, const char *database);

/* The parameters of params->settings.db[i]. */
const struct ovnha_db_params *ovnha_params_of_db(const struct ovnha_params *params,
                                                 size_t i);

/* Whether params->settings.db[i] is in synchronous mode. */
bool ovnha_params_is_synchronous(const struct ovnha_params *params, size_t i);

/* The inactivity probe interval for the clients of params->settings.db[i]; 0 is off. */
int ovnha_params_client_probe_ms(const struct ovnha_params *params, size_t i);

/* Serve these databases, a bit each, whatever the parameter says. */
void ovnha_params_serve(struct ovnha_params *params, unsigned databases);

/* All rows of a table, each into its member of `params`: the struct that `offset` is of.
 * `leniently` as above: it does not fail then. */
enum ovnha_result ovnha_params_read(const struct ovnha_param *table, size_t n,
                                    bool leniently, ovnha_params_get *get, void *aux,
                                    void *params, struct ovnha_err *err) OVNHA_MUST_USE;

/* What differs from the defaults, as it was given: a line "NAME=TEXT" each.  What does
 * not fit is cut.  Whoever keeps running compares it with what others were given since.
 */
#define OVNHA_PARAMS_TEXT_SIZE 4096

void ovnha_params_format(ovnha_params_get *get, void *aux,
                         char text[OVNHA_PARAMS_TEXT_SIZE]);

/* One of a database's own: "", that of nb and "_master_port" are nb_master_port. */
#define OVNHA_PARAM_NAME_SIZE 64

void ovnha_param_name(const char *prefix, const struct ovnha_database *database,
                      const char *suffix, char name[OVNHA_PARAM_NAME_SIZE]);

/* The default of a parameter; "" for one that has none. */
const char *ovnha_params_fallback(const char *name);

/* Look at this host: ovn-ctl must be executable, and the TLS files readable
 * where the protocol is ssl.  Read-only. */
enum ovnha_ocf ovnha_params_check_host(const struct ovnha_params *params,
                                       struct ovnha_err *err) OVNHA_MUST_USE;

/* The words of a parameter of choice, from 0 on; NULL after the last, and for the other
 * types. */
const char *ovnha_param_option(const struct ovnha_param *param, int i);

/* What the type expects, as texts for people say it ("a port from 1 to ..."). */
const char *ovnha_param_type_expects(enum ovnha_param_type type);

#endif
