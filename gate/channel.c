/* SPDX-License-Identifier: Apache-2.0 */
#include "channel.h"

#include <errno.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include <openssl/err.h>

#include "tcp.h"
#include "tls.h"

static ssize_t tls_read_failed(struct gate_channel *channel, int error)
{
    channel->read_needs_write = error == SSL_ERROR_WANT_WRITE;
    channel->eof = error == SSL_ERROR_ZERO_RETURN;
    if (error == SSL_ERROR_WANT_READ || channel->read_needs_write || channel->eof) {
        return 0;
    }
    gate_tls_log_failure(channel->tls);
    return -1;
}

static ssize_t tls_read(struct gate_channel *channel, char *bytes, size_t size)
{
    ERR_clear_error();
    const int n = SSL_read(channel->tls, bytes, (int)size);

    channel->read_needs_write = false;
    return n > 0 ? n : tls_read_failed(channel, SSL_get_error(channel->tls, n));
}

static ssize_t plain_read(struct gate_channel *channel, char *bytes, size_t size)
{
    const ssize_t n = recv(channel->socket.fd, bytes, size, 0);

    channel->eof = n == 0;
    return n < 0 && (errno == EAGAIN || errno == EINTR) ? 0 : n;
}

ssize_t gate_channel_read(struct gate_channel *channel, char *bytes, size_t size)
{
    const ssize_t n =
        channel->tls ? tls_read(channel, bytes, size) : plain_read(channel, bytes, size);

    if (n > 0) {
        channel->received += (size_t)n;
    }
    return n;
}

size_t gate_channel_unread(const struct gate_channel *channel)
{
    int n;

    return ioctl(channel->socket.fd, FIONREAD, &n) == 0 ? (size_t)n : 0;
}

bool gate_channel_is_delivered(const struct gate_channel *channel)
{
    int n;

    return ioctl(channel->socket.fd, TIOCOUTQ, &n) == 0 && n == 0;
}

bool gate_channel_has_input(const struct gate_channel *channel)
{
    return channel->tls && SSL_has_pending(channel->tls);
}

bool gate_channel_in_handshake(const struct gate_channel *channel)
{
    return channel->tls && !SSL_is_init_finished(channel->tls);
}

/* Returns 0 if the socket is full. */
static ssize_t write_some(struct gate_channel *channel, size_t size)
{
    const char *bytes = gate_buffer_data(&channel->output);

    if (channel->tls) {
        ERR_clear_error();
        const int n = SSL_write(channel->tls, bytes, (int)size);

        if (n > 0) {
            return n;
        }
        return SSL_get_error(channel->tls, n) == SSL_ERROR_WANT_WRITE ? 0 : -1;
    }
    const ssize_t n = send(channel->socket.fd, bytes, size, MSG_NOSIGNAL);

    return n < 0 && (errno == EAGAIN || errno == EINTR) ? 0 : n;
}

bool gate_channel_flush(struct gate_channel *channel)
{
    while (!channel->blocked && channel->output.length > channel->held &&
           !gate_channel_in_handshake(channel)) {
        const ssize_t n = write_some(channel, channel->output.length - channel->held);

        if (n < 0) {
            return false;
        }
        channel->blocked = n == 0;
        channel->sent += (size_t)n;
        gate_buffer_consume(&channel->output, (size_t)n);
    }
    return true;
}

void gate_channel_shut_down(struct gate_channel *channel)
{
    if (channel->tls && !gate_channel_in_handshake(channel)) {
        SSL_shutdown(channel->tls);
    }
    shutdown(channel->socket.fd, SHUT_WR);
    channel->shut_down = true;
}

void gate_channel_watch(struct gate_channel *channel, bool input)
{
    const bool output = channel->blocked || (input && channel->read_needs_write);

    gate_socket_watch(&channel->socket,
                      (input && !channel->read_needs_write ? EPOLLIN : 0) |
                          (output ? EPOLLOUT : 0));
}

void gate_channel_close(struct gate_channel *channel, bool reset)
{
    if (reset) {
        gate_tcp_reset_on_close(channel->socket.fd);
    }
    SSL_free(channel->tls);
    gate_socket_close(&channel->socket);
    gate_buffer_consume(&channel->output, channel->output.length);
}
