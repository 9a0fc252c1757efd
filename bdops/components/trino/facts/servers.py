"""The status of each server, shared by checks, lists, safety checks and jobs.

A server's own status and the coordinator's view differ for up to half a minute after a change. The worse one counts.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from enum import Enum
from statistics import median
from typing import NamedTuple
from urllib.parse import urlsplit

from bdops.components.trino.state import ExpectedServer, Memory, Node, Server, TrinoState
from bdops.core.indexes import per_state
from bdops.core.model import is_ip
from bdops.core.units import format_duration

DRAIN_STATES = ("shutting_down", "draining", "drained")
TOKEN_LIFE_S = 300
"""Servers reject each other's tokens after about this long (InternalAuthenticationManager), each by its own clock."""
BUSY_PERCENT = 85
"""Of all cores."""


class ServerStatus(Enum):
    ACTIVE = "active"
    DRAINING = "draining"
    """It finishes its tasks, and gets no new ones."""
    STARTING = "starting"
    OUTSIDE = "outside"
    """It is running, but the coordinator gives it no work."""
    SILENT = "silent"
    DOWN = "down"
    UNKNOWN = "unknown"


class Rejection(Enum):
    """Known reasons for the status OUTSIDE that need their own handling."""

    CLOCK_SKEW = "clock_skew"
    DUPLICATE_ID = "duplicate_id"


class _Assessment(NamedTuple):
    status: ServerStatus
    reason: str = ""
    rejection: Rejection | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Member:
    """A server of the inventory, or a worker that only the coordinator lists.

    The latter has no `expected`, and its `name` is its address. `reason` explains a status other than ACTIVE.
    """

    name: str
    status: ServerStatus
    reason: str = ""
    rejection: Rejection | None = None
    coordinator: bool = False
    expected: ExpectedServer | None = None
    server: Server | None = None
    node: Node | None = None

    @property
    def short_name(self) -> str:
        """Return `node3` for `prod/trino/node3`."""
        return self.name.rpartition("/")[2]

    @property
    def blames(self) -> tuple[str, ...]:
        return (self.name,) if self.expected else ()

    @property
    def version(self) -> str | None:
        return (self.server and self.server.version) or (self.node and self.node.version) or None

    @property
    def memory(self) -> Memory | None:
        return self.server.memory if self.server else None

    @property
    def gets_work(self) -> bool:
        """Whether the coordinator sends it work, regardless of its own status."""
        return self.node is not None and self.node.state == "active"

    @property
    def serves(self) -> bool | None:
        """Whether its process responds, or None if that is unknown."""
        if self.status in (ServerStatus.DOWN, ServerStatus.SILENT, ServerStatus.STARTING):
            return False
        return True if (self.server and not self.server.failure) or self.status is not ServerStatus.UNKNOWN else None


@per_state
def members(state: TrinoState) -> tuple[Member, ...]:
    """Return the inventory's servers in order, then the workers that only the coordinator lists."""
    servers = {server.name: server for server in state.servers or ()}
    expected = state.expected or tuple(_as_expected(server) for server in servers.values())
    matched = _match_nodes(expected, servers, state.nodes or ())
    taken = set(matched.values())
    unmatched = [node for node in state.nodes or () if node not in taken and not node.coordinator]
    leader = _serving_coordinator(servers.values())
    duplicates = _duplicate_ids(servers.values(), matched)

    def from_inventory(entry: ExpectedServer) -> Member:
        server, node = servers.get(entry.name), matched.get(entry.name)
        is_coordinator = entry.coordinator or bool(server and server.coordinator)
        assessment = _assess_own_status(server, node) or (
            _assess_coordinator(server)
            if is_coordinator
            else _assess_worker(state, server, node, leader, bool(unmatched))
        )
        if entry.name in duplicates and assessment.status is ServerStatus.ACTIVE and not is_coordinator:
            reason = f"it has the same node.id as {duplicates[entry.name].rpartition('/')[2]}"
            assessment = _Assessment(ServerStatus.OUTSIDE, reason, Rejection.DUPLICATE_ID)
        return Member(
            name=entry.name,
            coordinator=is_coordinator,
            expected=entry,
            server=server,
            node=node,
            **assessment._asdict(),
        )

    others = (
        Member(name=urlsplit(node.uri).netloc or node.id, node=node, **_assess_node(node, leader)._asdict())
        for node in unmatched
    )
    return (*map(from_inventory, expected), *others)


def _serving_coordinator(servers: Iterable[Server]) -> Server | None:
    return next(
        (server for server in servers if server.coordinator and not server.failure and not server.starting), None
    )


def cpu_is_full(state: TrinoState) -> bool:
    """Whether Trino uses nearly all the CPU on most workers."""
    active = (server for server in state.servers or () if not server.coordinator and server.state == "ACTIVE")
    percents = [server.cpu_percent for server in active if server.cpu_percent is not None]
    return bool(percents) and median(percents) >= BUSY_PERCENT


def workers(all_members: Iterable[Member]) -> list[Member]:
    """Return the workers. A coordinator that also runs tasks does not count, since it cannot be drained."""
    return [member for member in all_members if not member.coordinator]


def coordinator(all_members: Iterable[Member]) -> Member | None:
    """Return the active coordinator."""
    return next((member for member in all_members if member.coordinator and member.status is ServerStatus.ACTIVE), None)


def wanted_workers(state: TrinoState, all_members: Iterable[Member]) -> int:
    """Return the expected number of workers. A draining worker outside the inventory is an intended scale-down."""
    return max(
        state.workers or 0,
        sum(bool(member.expected) or member.status is not ServerStatus.DRAINING for member in workers(all_members)),
    )


def serving(state: TrinoState) -> dict[str, bool | None]:
    """Return whether each server of the inventory responds, or None if that is unknown."""
    return {member.name: member.serves for member in members(state) if member.expected}


def _as_expected(server: Server) -> ExpectedServer:
    host = server.name.rpartition("/")[2]
    return ExpectedServer(name=server.name, host=host, address=host, coordinator=bool(server.coordinator))


def _match_nodes(
    expected: Iterable[ExpectedServer], servers: dict[str, Server], nodes: Iterable[Node]
) -> dict[str, Node]:
    """Match each server to a node: by its node ID, or else by host and port, or else by host."""
    by_host: dict[str, list[Node]] = {}
    by_id = {node.id: node for node in nodes}
    for node in nodes:
        host = (urlsplit(node.uri).hostname or "").lower()
        for name in {host, host if is_ip(host) else host.partition(".")[0]}:
            by_host.setdefault(name, []).append(node)
    matched = {name: by_id[s.node_id] for name, s in servers.items() if s.node_id in by_id}
    known = set(matched.values())
    for entry in expected:
        server = servers.get(entry.name)
        if server and server.node_id:
            continue
        names = (entry.address.lower(), entry.host.lower(), *(server.addresses if server else ()))
        candidates = [node for name in names for node in by_host.get(name, ()) if node not in known]
        # After a restart without a fixed node.id the old row stays for a while.
        candidates.sort(key=lambda node: (urlsplit(node.uri).port != entry.port, node.state != "active"))
        if candidates:
            matched[entry.name] = candidates[0]
            known.add(candidates[0])
    return matched


def _duplicate_ids(servers: Iterable[Server], matched: dict[str, Node]) -> dict[str, str]:
    """Map each server with a duplicate `node.id` to the server that the coordinator lists under that ID."""

    def is_listed(server: Server) -> bool:
        return server.name in matched and urlsplit(matched[server.name].uri).hostname in server.addresses

    by_id: dict[str, list[Server]] = {}
    for server in servers:
        if server.node_id:
            by_id.setdefault(server.node_id, []).append(server)
    duplicates: dict[str, str] = {}
    for alike in (group for group in by_id.values() if len(group) > 1):
        first, *rest = sorted(alike, key=lambda s: (not s.coordinator, not is_listed(s)))
        duplicates |= {server.name: first.name for server in rest}
    return duplicates


def _assess_own_status(server: Server | None, node: Node | None) -> _Assessment | None:
    if server is None:
        return None
    if server.failure in ("refused", "silent"):
        still_used = f"; the coordinator still sends work to {node.uri}" if node and node.state == "active" else ""
        status = ServerStatus.DOWN if server.failure == "refused" else ServerStatus.SILENT
        return _Assessment(status, f"{server.error or 'down'}{still_used}")
    if server.starting:
        return _Assessment(ServerStatus.STARTING, "it is starting")
    if (server.state or "").lower() in DRAIN_STATES:
        return _Assessment(ServerStatus.DRAINING, f"it is {server.state}")
    return None


def _assess_coordinator(server: Server | None) -> _Assessment:
    if server is None or server.failure:
        return _Assessment(ServerStatus.UNKNOWN, query_error(server))
    if server.coordinator is False:
        return _Assessment(ServerStatus.OUTSIDE, "it runs as a worker: its config.properties has `coordinator=false`")
    return _Assessment(ServerStatus.ACTIVE)


def query_error(server: Server | None) -> str:
    return (server.error if server else None) or "it was not queried"


def _assess_worker(
    state: TrinoState, server: Server | None, node: Node | None, leader: Server | None, has_unmatched_nodes: bool
) -> _Assessment:
    responding = server if server and not server.failure else None
    if responding and leader and (mismatch := _find_mismatch(responding, leader, node)):
        return mismatch
    if node:
        return _assess_node(node, leader)
    own_status = "it is running" if responding else query_error(server)
    if state.nodes is None:
        error = state.unread.get("nodes", "not read")
        return _Assessment(ServerStatus.UNKNOWN, f"{own_status}; the coordinator's node list is unknown: {error}")
    if has_unmatched_nodes and not (server and server.node_id):
        return _Assessment(ServerStatus.UNKNOWN, f"the coordinator may list it under another name; {own_status}")
    status = ServerStatus.OUTSIDE if responding else ServerStatus.DOWN
    return _Assessment(status, f"the coordinator does not list it; {own_status}")


def _find_mismatch(server: Server, leader: Server, node: Node | None) -> _Assessment | None:
    """Find a difference from the coordinator that keeps a worker out of the cluster."""
    is_active = node is not None and node.state == "active"
    settings = [] if is_active else [("version", server.version, leader.version)]
    for name, own, wanted in (*settings, ("node.environment", server.environment, leader.environment)):
        if own and wanted and own != wanted:
            return _Assessment(ServerStatus.OUTSIDE, f"its {name} is {own}, and the coordinator's is {wanted}")
    if is_active or server.clock_offset_s is None or leader.clock_offset_s is None:
        return None
    ahead_s = server.clock_offset_s - leader.clock_offset_s
    if abs(ahead_s) <= TOKEN_LIFE_S:
        return None
    reason = f"its clock is {format_duration(abs(ahead_s))} {'ahead of' if ahead_s > 0 else 'behind'} the coordinator's"
    return _Assessment(ServerStatus.OUTSIDE, reason, Rejection.CLOCK_SKEW)


def _assess_node(node: Node, leader: Server | None) -> _Assessment:
    if node.state == "active":
        return _Assessment(ServerStatus.ACTIVE)
    reason = f"the coordinator lists it as {node.state}"
    if node.state in DRAIN_STATES:
        return _Assessment(ServerStatus.DRAINING, reason)
    if leader and leader.version and node.version and node.version != leader.version:
        reason += f", with version {node.version}"
    return _Assessment(ServerStatus.OUTSIDE, reason)
