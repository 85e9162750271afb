/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_DATABASE_NAME_H
#define OVNHA_GATE_DATABASE_NAME_H

/* Returns the name in the schema of the file at `path`, in static memory, or exits. */
const char *gate_database_name(const char *path);

#endif
