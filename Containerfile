# SPDX-License-Identifier: Apache-2.0
#
# The image for a Pacemaker bundle (doc/bundles.md).  The build context is the directory that contains
# the Debian packages of ovnha, and BASE_IMAGE must be the release that they were built on:
#     podman build --file Containerfile --tag ovn-dbs --build-arg BASE_IMAGE=debian:12-slim ..

ARG BASE_IMAGE=docker.io/library/debian:12-slim
FROM ${BASE_IMAGE}

COPY ovnha_*.deb resource-agents-ovnha_*.deb /tmp/packages/

# policy-rc.d keeps ovn-central from starting its servers, which would leave databases in the image.
RUN printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d && chmod 755 /usr/sbin/policy-rc.d && \
    apt-get update && \
    DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
        pacemaker-remote ovn-central iproute2 procps /tmp/packages/*.deb && \
    apt-get clean && rm -rf /tmp/packages /var/lib/apt/lists/*

# In the host's network namespace, the host's Pacemaker already has the abstract socket names that
# Pacemaker Remote would use.
RUN mkdir -p /etc/libqb && touch /etc/libqb/force-filesystem-sockets

CMD ["/usr/sbin/pacemaker-remoted"]
