/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_DEFAULT_SETS_H
#define LIBOVNHA_DEFAULT_SETS_H

#include <jansson.h>

#include "db_log.h"

/* Internal: records that Open vSwitch up to 3.1.2 writes correctly, but loads wrongly.
 *
 * A set that must not be empty has a default value of one element, such as [""].  These
 * versions take a difference from that value for the whole new value. */

enum ovnha_misreading {
    OVNHA_MISREADS_NOTHING,
    OVNHA_MISREADS_VALUES, /* it loads the file, but some sets differ */
    OVNHA_MISREADS_RECORD, /* such a set becomes empty, so it skips the rest of the file
                            */
};

/* Finds out how such a server would load `log`, a verified file with `schema`.  Unless
 * `correction` is NULL, it receives NULL or, for OVNHA_MISREADS_VALUES, a new record that
 * restates the misread sets.  That record changes nothing for any other reader. */
[[nodiscard]] enum ovnha_result ovnha_default_sets_find(struct ovnha_db_log *log,
                                                        json_t *schema,
                                                        enum ovnha_misreading *misreading,
                                                        json_t **correction,
                                                        struct ovnha_err *err);

#endif
