/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_LISTENERS_STREAM_SILENCE_H
#define OVNHA_AGENT_HOST_LISTENERS_STREAM_SILENCE_H

#include <sys/types.h>

/* Makes the connection `stream` (stream.h) of process `pid` fail once the other host has
 * been silent for 10 s, as a feeder's does.  The host of a busy server still answers.
 * Without CAP_SYS_PTRACE, only the server's inactivity probe remains. */
void ovnha_stream_limit_silence(pid_t pid, const char *stream);

#endif
