/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_PARAM_TYPES_H
#define OVNHA_AGENT_BASE_PARAM_TYPES_H

#include "params.h"

#define OVNHA_REMOTES_SIZE 1024

/* Parses `text` as the value of `param`, into `value`.  OVNHA_ERR_INVALID names the
 * parameter, the invalid text and what is expected. */
[[nodiscard]] enum ovnha_result ovnha_param_parse(const struct ovnha_param *param,
                                                  const char *text, void *value,
                                                  struct ovnha_err *err);

/* The value that `text` stands for, written to `value`, which points to the member of
 * struct ovnha_params that a parameter of this type has.  Returns what is wrong with the
 * text ("is not a port"), or NULL.  A path is not copied, and a
 * boolean that makes no sense stays as it was.  Choices and remotes need
 * ovnha_param_parse(). */
const char *ovnha_param_parse_value(enum ovnha_param_type type, const char *text,
                                    void *value);

/* The characters at which ovn-ctl splits a path, and those at which OVN splits a list of
 * database addresses. */
#define OVNHA_SPLITS_PATH    " \t\n"
#define OVNHA_SPLITS_ADDRESS OVNHA_SPLITS_PATH ","

/* Fails if the parameter `name` has one of `splitters`. */
[[nodiscard]] enum ovnha_result ovnha_param_check_unsplit(const char *name,
                                                          const char *path,
                                                          const char *splitters,
                                                          struct ovnha_err *err);

/* The path in `param` if that is a TLS file in use, and otherwise "". */
const char *ovnha_params_tls_file(const struct ovnha_params *params,
                                  const struct ovnha_param *param);

#endif
