"""What one server tells of its cluster: enough for a first inventory."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from bdops.core.model import Instance

WILDCARD_ADDRESSES = frozenset({"0.0.0.0", "::", "0:0:0:0:0:0:0:0"})
"""Where a server listens, and nobody can be reached."""
LOOPBACK_ADDRESSES = frozenset(
    {"localhost", "localhost.localdomain", "127.0.0.1", "127.0.1.1", "::1", "0:0:0:0:0:0:0:1"}
)
"""What each machine calls itself; Debian's /etc/hosts has its name at 127.0.1.1."""


def reachable_address(told: Iterable[str], asked: str) -> str:
    """The address by which a server is reached from here: the first one told that leads there from other machines.

    Who tells none is on the host that was `asked`. Pure.
    """
    return next((t for t in told if t and t not in WILDCARD_ADDRESSES | LOOPBACK_ADDRESSES), asked)


@dataclass(frozen=True, slots=True, kw_only=True)
class DiscoveredServer:
    """One server: where it is, which roles it plays, and its own settings, in the words of the inventory."""

    address: str
    roles: Sequence[str]
    settings: Mapping[str, Any] = field(default_factory=dict)
    rack: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Discovery:
    """All servers of a cluster, as one of them tells. `notes` say what it did not."""

    servers: Sequence[DiscoveredServer]
    settings: Mapping[str, Any] = field(default_factory=dict)
    notes: Sequence[str] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Discoverer:
    """How a cluster is found by one of its servers.

    ask: with that server as an instance, and so many seconds. Raises BdopsError when it does not tell.
    port: the setting that has the port to ask at; role: whose port that is, where roles have their own.
    """

    ask: Callable[[Instance, float], Discovery]
    port: str
    role: str | None = None
