"""Who takes work, who drains and who is gone: one answer for checks, lists, gates and jobs. Pure.

A server's own word and the coordinator's differ for up to half a minute after a change. The worse one counts.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from enum import Enum
from urllib.parse import urlsplit

from bdops.components.trino.state import ExpectedServer, Memory, Node, Server, TrinoState
from bdops.core.indexes import per_state
from bdops.core.model import is_ip
from bdops.core.units import format_duration

DRAINS = ("shutting_down", "draining", "drained")
TOKEN_LIFE_S = 300
"""Servers refuse each other's tokens after about so long (InternalAuthenticationManager), each by its own clock."""
CLOCK = "its clock is"
SAME_ID = "its node.id is also that of"


class Standing(Enum):
    ACTIVE = "active"
    DRAINING = "draining"
    """It finishes what it has, and gets nothing new."""
    STARTING = "starting"
    OUTSIDE = "outside"
    """It runs, and the coordinator gives it no work."""
    SILENT = "silent"
    DOWN = "down"
    UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True, kw_only=True)
class Member:
    """A server of the inventory, or a worker that only the coordinator knows: that has no `expected`, and its `name`
    is its address. `why` says why it is not ACTIVE."""

    name: str
    standing: Standing
    why: str = ""
    coordinator: bool = False
    expected: ExpectedServer | None = None
    server: Server | None = None
    node: Node | None = None

    @property
    def short(self) -> str:
        """`node3` of `prod/trino/node3`."""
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
        """Whether the coordinator sends it work, whatever it says itself."""
        return self.node is not None and self.node.state == "active"

    @property
    def serves(self) -> bool | None:
        """Whether its process answers; None: not known."""
        if self.standing in (Standing.DOWN, Standing.SILENT, Standing.STARTING):
            return False
        return True if (self.server and not self.server.failure) or self.standing is not Standing.UNKNOWN else None


@per_state
def members(state: TrinoState) -> tuple[Member, ...]:
    """The servers of the inventory in its order, then the workers that it does not have."""
    servers = {s.name: s for s in state.servers or ()}
    expected = state.expected or tuple(_as_expected(s) for s in servers.values())
    matched = _matched(expected, servers, state.nodes or ())
    taken = set(matched.values())
    strangers = [n for n in state.nodes or () if n not in taken and not n.coordinator]
    lead = next((s for s in servers.values() if s.coordinator and not s.failure and not s.starting), None)
    twins = _twins(servers.values(), matched)
    found = []
    for one in expected:
        server, node = servers.get(one.name), matched.get(one.name)
        is_coordinator = one.coordinator or bool(server and server.coordinator)
        standing, why = _by_own_word(server, node) or (
            _of_coordinator(server) if is_coordinator else _of_worker(state, server, node, lead, bool(strangers))
        )
        if one.name in twins and standing is Standing.ACTIVE and not is_coordinator:
            standing, why = Standing.OUTSIDE, f"{SAME_ID} {twins[one.name].rpartition('/')[2]}"
        found.append(
            Member(
                name=one.name,
                standing=standing,
                why=why,
                coordinator=is_coordinator,
                expected=one,
                server=server,
                node=node,
            )
        )
    for node in strangers:
        standing, why = _by_node(node, lead)
        found.append(Member(name=urlsplit(node.uri).netloc or node.id, standing=standing, why=why, node=node))
    return tuple(found)


def workers(everybody: Iterable[Member]) -> list[Member]:
    """Without the coordinator, even where that works too: it cannot be drained."""
    return [m for m in everybody if not m.coordinator]


def coordinator(everybody: Iterable[Member]) -> Member | None:
    """The coordinator that serves."""
    return next((m for m in everybody if m.coordinator and m.standing is Standing.ACTIVE), None)


def wanted_workers(state: TrinoState, everybody: Iterable[Member]) -> int:
    """How many workers there should be. One that the inventory does not list may leave: clusters shrink."""
    return max(
        state.workers or 0, sum(bool(m.expected) or m.standing is not Standing.DRAINING for m in workers(everybody))
    )


def serving(state: TrinoState) -> dict[str, bool | None]:
    """Whether each server of the inventory answers; None where bdops could not tell."""
    return {m.name: m.serves for m in members(state) if m.expected}


def _as_expected(server: Server) -> ExpectedServer:
    host = server.name.rpartition("/")[2]
    return ExpectedServer(name=server.name, host=host, address=host, coordinator=bool(server.coordinator))


def _matched(expected: Iterable[ExpectedServer], servers: dict[str, Server], nodes: Iterable[Node]) -> dict[str, Node]:
    """The coordinator's row of each server: by the id that it tells, else by host and port, else by the host alone."""
    by_host: dict[str, list[Node]] = {}
    by_id = {node.id: node for node in nodes}
    for node in nodes:
        host = (urlsplit(node.uri).hostname or "").lower()
        for name in {host, host if is_ip(host) else host.partition(".")[0]}:
            by_host.setdefault(name, []).append(node)
    found = {name: by_id[s.node_id] for name, s in servers.items() if s.node_id in by_id}
    known = set(found.values())
    for one in expected:
        server = servers.get(one.name)
        if server and server.node_id:
            continue
        names = (one.address.lower(), one.host.lower(), *(server.addresses if server else ()))
        there = [node for name in names for node in by_host.get(name, ()) if node not in known]
        # After a restart without a fixed node.id the old row stays for a while.
        there.sort(key=lambda node: (urlsplit(node.uri).port != one.port, node.state != "active"))
        if there:
            found[one.name] = there[0]
            known.add(there[0])
    return found


def _twins(servers: Iterable[Server], matched: dict[str, Node]) -> dict[str, str]:
    """The servers that have the `node.id` of another one, each with the one that the coordinator knows by it."""

    def is_listed(server: Server) -> bool:
        return server.name in matched and urlsplit(matched[server.name].uri).hostname in server.addresses

    by_id: dict[str, list[Server]] = {}
    for server in servers:
        if server.node_id:
            by_id.setdefault(server.node_id, []).append(server)
    found: dict[str, str] = {}
    for alike in (those for those in by_id.values() if len(those) > 1):
        first, *rest = sorted(alike, key=lambda s: (not s.coordinator, not is_listed(s)))
        found |= {server.name: first.name for server in rest}
    return found


def _by_own_word(server: Server | None, node: Node | None) -> tuple[Standing, str] | None:
    if server is None:
        return None
    if server.failure in ("refused", "silent"):
        still = f"; the coordinator still sends work to {node.uri}" if node and node.state == "active" else ""
        return Standing.DOWN if server.failure == "refused" else Standing.SILENT, f"{server.error or 'down'}{still}"
    if server.starting:
        return Standing.STARTING, "it is starting"
    if (server.state or "").lower() in DRAINS:
        return Standing.DRAINING, f"it is {server.state}"
    return None


def _of_coordinator(server: Server | None) -> tuple[Standing, str]:
    if server is None or server.failure:
        return Standing.UNKNOWN, (server and server.error) or "it was not asked"
    if server.coordinator is False:
        return Standing.OUTSIDE, "it runs as a worker: its config.properties has `coordinator=false`"
    return Standing.ACTIVE, ""


def _of_worker(
    state: TrinoState, server: Server | None, node: Node | None, lead: Server | None, may_be_a_stranger: bool
) -> tuple[Standing, str]:
    answers = server is not None and not server.failure
    if server and lead and answers:
        for what, own, wanted in (
            ("version", server.version, lead.version),
            ("node.environment", server.environment, lead.environment),
        ):
            if own and wanted and own != wanted and not (node and node.state == "active" and what == "version"):
                return Standing.OUTSIDE, f"its {what} is {own}, and the coordinator's is {wanted}"
        if (apart := _clocks_apart(server, lead)) and not (node and node.state == "active"):
            return Standing.OUTSIDE, apart
    if node:
        return _by_node(node, lead)
    error = (server and server.error) or "it was not asked"
    if state.nodes is None:
        untold = f"the coordinator's list is not known: {state.unread.get('nodes', 'not read')}"
        return Standing.UNKNOWN, f"it runs, and {untold}" if answers else f"{error}; {untold}"
    if may_be_a_stranger and not (server and server.node_id):
        return Standing.UNKNOWN, f"the coordinator may know it by another name{'' if answers else f'; {error}'}"
    if answers:
        return Standing.OUTSIDE, "it runs, and the coordinator does not list it"
    return Standing.DOWN, f"the coordinator does not list it; {error}"


def _clocks_apart(server: Server, lead: Server) -> str | None:
    if server.clock_offset_s is None or lead.clock_offset_s is None:
        return None
    ahead_s = server.clock_offset_s - lead.clock_offset_s
    words = f"{CLOCK} {format_duration(abs(ahead_s))} {'ahead of' if ahead_s > 0 else 'behind'} the coordinator's"
    return words if abs(ahead_s) > TOKEN_LIFE_S else None


def _by_node(node: Node, lead: Server | None) -> tuple[Standing, str]:
    if node.state == "active":
        return Standing.ACTIVE, ""
    if node.state in DRAINS:
        return Standing.DRAINING, f"the coordinator lists it as {node.state}"
    other = lead and lead.version and node.version and node.version != lead.version
    return Standing.OUTSIDE, f"the coordinator lists it as {node.state}" + (
        f", of version {node.version}" if other else ""
    )
