/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_FENCING_TIMES_H
#define OVNHA_CLI_VIEW_FENCING_TIMES_H

#include "fencing.h"

/* How long a device would take to fence a node, by the duration of its monitor on the
 * node that would use it.  Pure.  All times are in ms. */

struct ovnha_fencing_times {
    long long monitor;
    long long cut;   /* until the power has fallen; 0 for a device that acts at once */
    long long whole; /* all that counts against the limit */
    long long limit;
    const char *limit_name; /* the device's parameter that sets it */
};

/* `user` is NULL if no other node monitors the device. */
struct ovnha_fencing_times ovnha_fencing_times(const struct ovnha_cli_cluster *cluster,
                                               const struct ovnha_fencing_level *level,
                                               const struct ovnha_cli_resource *device,
                                               const char *target, const char *user);

/* A node other than `target` on which the device is started, or NULL. */
const char *ovnha_device_user(const struct ovnha_cli_cluster *cluster,
                              const struct ovnha_cli_resource *device,
                              const char *target);

/* The longest time that the device's own parameters delay the fencing of `target`. */
long long ovnha_device_delay_ms(const struct ovnha_cli_resource *device,
                                const char *target);

/* The part of that which pcmk_delay_base guarantees. */
long long ovnha_base_delay_ms(const struct ovnha_cli_resource *device,
                              const char *target);

/* The limit that the parameter `name`, such as pcmk_off_timeout, or its default sets. */
long long ovnha_device_limit_ms(const struct ovnha_cli_cluster *cluster,
                                const struct ovnha_cli_resource *device,
                                const char *name);

/* The step of a device with ovnha_is_delay(). */
long long ovnha_delay_step_ms(const struct ovnha_cli_resource *device);

/* Whether its agent calls ipmitool for each step. */
bool ovnha_uses_ipmitool(const struct ovnha_cli_resource *device);

#endif
