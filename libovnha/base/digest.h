/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_DIGEST_H
#define OVNHA_BASE_DIGEST_H

#include <nettle/sha1.h>
#include <nettle/sha2.h>
#include <nettle/version.h>

/* Calls a function such as sha1_digest(), which takes no size from Nettle 4 on. */
#if NETTLE_VERSION_MAJOR >= 4
#define OVNHA_DIGEST(function, context, size, digest) function(context, digest)
#else
#define OVNHA_DIGEST(function, context, size, digest) function(context, size, digest)
#endif

#endif
