"""Fetch the certificates of a broker's TLS listeners, by a handshake with each."""

from __future__ import annotations

import time
from contextlib import suppress
from functools import partial
from ipaddress import ip_address

from bdops.checks.expiry import ListenerCertificate
from bdops.collect.parallel import read_all
from bdops.components.kafka.client.configs import describe_node
from bdops.components.kafka.client.connection import Connection
from bdops.components.kafka.client.properties import effective_security
from bdops.components.kafka.facts.configs import LISTENER_KEYS, Listener, listeners
from bdops.core.model import Instance
from bdops.core.timeouts import request_timeout

HANDSHAKE_S = 1.5
"""A listener behind a firewall must not hold up every check."""


def listener_address(listener: Listener, inventory_address: str) -> str:
    """Return the address that a listener binds, or the inventory's if that has no meaning on another machine."""
    with suppress(ValueError):
        if (address := ip_address(listener.host)).is_unspecified or address.is_loopback:
            return inventory_address
    return inventory_address if listener.host in ("", "localhost") else listener.host


def handshake(instance: Instance, listener: Listener, timeout_s: float) -> ListenerCertificate:
    """Return a listener's certificate. Raises Unreachable or ConfigError."""
    from bdops.transport.port_probe import listener_certificate

    settings = instance.settings
    security = (settings.controller_security if listener.is_controller else None) or settings.security
    address = listener_address(listener, instance.host.address)
    return listener_certificate(
        instance.name, listener.name, address, listener.port, effective_security(security), timeout_s=timeout_s
    )


def other_certificates(
    instance: Instance, connection: Connection, broker: int, deadline: float
) -> tuple[list[ListenerCertificate], dict[str, str]]:
    """Return the certificates that the connection itself does not show, and the error for each other listener."""
    seen_port = connection.endpoint.port if connection.certificate[1] else None
    configured = listeners(describe_node(connection, broker, deadline, LISTENER_KEYS))
    timeout_s = min(request_timeout(HANDSHAKE_S), (deadline - time.monotonic()) / 2)
    tasks = {
        x.name: partial(handshake, instance, x, timeout_s) for x in configured if x.uses_tls and x.port != seen_port
    }
    results = read_all(tasks, timeout_s=timeout_s * 1.5)
    return [results.values[name] for name in tasks if name in results.values], dict(results.unread)
