/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_CONTROL_PLANE_H
#define OVNHA_GATE_CONTROL_PLANE_H

#include <openssl/ssl.h>

/* A second condition for the certificates on some listeners: they must be from the
 * control plane's CA, or from the CA that issued the gate's own certificate. */

/* Gives `context` the CA certificates in `pem`.  False if they are unusable. */
bool gate_control_plane_trust(SSL_CTX *context, const char *pem);

/* Applies the condition to a new session, if its context has such certificates. */
void gate_control_plane_require(SSL *tls);

#endif
