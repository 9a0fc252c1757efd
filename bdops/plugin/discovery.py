"""What one server reports about its cluster, for a first inventory."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from bdops.core.model import Instance

WILDCARD_ADDRESSES = frozenset({"0.0.0.0", "::", "0:0:0:0:0:0:0:0"})
"""A server can listen on these addresses, but clients cannot connect to them."""
LOOPBACK_ADDRESSES = frozenset(
    {"localhost", "localhost.localdomain", "127.0.0.1", "127.0.1.1", "::1", "0:0:0:0:0:0:0:1"}
)
"""Debian's /etc/hosts maps the host's own name to 127.0.1.1."""


def reachable_address(reported: Iterable[str], queried: str) -> str:
    """Return the first reported address that other machines can use, or else the host that was queried."""
    unusable = WILDCARD_ADDRESSES | LOOPBACK_ADDRESSES
    return next((address for address in reported if address and address not in unusable), queried)


@dataclass(frozen=True, slots=True, kw_only=True)
class DiscoveredServer:
    """One server, with its roles and settings as the inventory names them."""

    address: str
    roles: Sequence[str]
    settings: Mapping[str, Any] = field(default_factory=dict)
    rack: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Discovery:
    """The servers of a cluster. `notes` say what could not be discovered."""

    servers: Sequence[DiscoveredServer]
    settings: Mapping[str, Any] = field(default_factory=dict)
    notes: Sequence[str] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Discoverer:
    """Finds a cluster from one of its servers.

    `ask` takes that server as an instance, and a timeout. It raises BdopsError. `port` is the inventory key of the port
    to query, and `role` is the role that the port belongs to, if roles have different ports.
    """

    ask: Callable[[Instance, float], Discovery]
    port: str
    role: str | None = None
