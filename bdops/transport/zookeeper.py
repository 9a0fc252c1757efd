"""Creates ZooKeeper clients, for ZooKeeper itself and for systems that store data in it."""

from __future__ import annotations

import logging
import socket
import warnings
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    import ssl

    from kazoo.client import KazooClient

SHORTEST_SESSION_S = 4.0
"""The minimum session timeout with the usual `tickTime`."""


def zookeeper_client(
    hosts: str, *, timeout_s: float, tls: ssl.SSLContext | None = None, auth_data: list[tuple[str, str]] | None = None
) -> KazooClient:
    """Return a silent client that is not started yet. Raises ValueError unless `hosts` is `host:port,...`.

    Each host gets a share of the connect timeout, as in ZooKeeper's own client (ClientCnxn). kazoo would spend all of
    it on the first host, which may be powered off.
    """
    from kazoo.client import KazooClient
    from kazoo.handlers.threading import SequentialThreadingHandler

    from bdops.transport.zookeeper_connection import limit_connection

    # Callers report the missing path themselves.
    warnings.filterwarnings("ignore", "No chroot path exists")

    class Handler(SequentialThreadingHandler):
        def create_connection(
            self, address: tuple[str, int], timeout: float, hostname: str | None = None, **_: object
        ) -> socket.socket:
            # One name may resolve to several hosts, as in Kubernetes.
            plain = socket.create_connection(address, timeout=min(timeout, timeout_s) / max(2, len(client.hosts)))
            try:
                plain.settimeout(timeout / len(client.hosts))
                plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                # kazoo's own TLS accepts only PEM files, and also trusts the system's CAs.
                return tls.wrap_socket(plain, server_hostname=hostname) if tls else plain
            except BaseException:
                plain.close()
                raise

    client = KazooClient(
        hosts=hosts,
        timeout=max(SHORTEST_SESSION_S, timeout_s),
        auth_data=auth_data,
        logger=logging.Logger(__name__, logging.CRITICAL + 1),
        handler=Handler(),
    )
    limit_connection(client, timeout_s=timeout_s)
    return client
