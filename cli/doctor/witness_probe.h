/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_DOCTOR_WITNESS_PROBE_H
#define OVNHA_CLI_DOCTOR_WITNESS_PROBE_H

#include "quorum_facts.h"

/* Whether the witness answers, and does not require both TLS and a certificate.  The
 * question joins no cluster, and changes no vote. */
bool ovnha_witness_is_open(const struct ovnha_device_facts *device);

#endif
