/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_LIB_WIRE_H
#define OVNHA_TESTS_LIB_WIRE_H

#include <sys/types.h>

#include <jansson.h>

#include <ovnha/err.h>

/* Plays the servers and the clients around a gate or a feeder, one message at a time.
 * A failure, or a wait that does not end, fails the cmocka test. */

/* Runs the main function of a program in a child, which therefore has the test's mocks.
 * Returns once it listens on `control`.  The arguments are separated by spaces. */
pid_t wire_start(int (*program)(int argc, char **argv), const char *control,
                 const char *format, ...) OVNHA_PRINTF(3, 4);

/* Runs a command with at most one argument on that control socket, and returns its result
 * as JSON.  That is valid until the next call, and is NULL if the command was refused. */
json_t *wire_command(const char *method, const char *argument);

/* These return sockets that stay open until wire_close_all(). */
int wire_listen(const char *path);
int wire_accept(int listener);
int wire_connect(const char *path);

/* A loopback port that only a listener with SO_REUSEADDR can take. */
int wire_reserve_port(void);
int wire_connect_port(int port);

void wire_close_all(void);

/* Sends JSON in which ' stands for ".  For a Unix socket, waits until it was read. */
void wire_send(int fd, const char *format, ...) OVNHA_PRINTF(2, 3);

/* Skips messages up to the one whose member `key` is the string `value`.  Returns its ID,
 * which is valid until the next call. */
const char *wire_expect(int fd, const char *key, const char *value);

/* Whether there is something to read.  The end of the session is nothing. */
bool wire_has_input(int fd);

#endif
