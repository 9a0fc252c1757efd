"""Reads a Doris cluster: first each server by itself, then the master for all that only it knows."""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime, tzinfo
from functools import partial
from ipaddress import ip_address
from typing import Any

from bdops.collect.parallel import Collected, addresses_of, describe_error, read_all
from bdops.components.doris.client.sql import SqlSession, TooManyConnections, session
from bdops.components.doris.collect import master, parse, resources
from bdops.components.doris.collect.servers import ServerResponse, fetch_page, probe_backend, probe_frontend
from bdops.components.doris.state import DorisState, ExpectedServer, Server, short_name
from bdops.core.model import Deployment, Instance, is_ip

SERVERS_SHARE = 0.4
"""Of the time, what the servers' own answers may take: one that hangs must leave time to ask the master."""
GRACE_S = 0.2
"""A server's own error says more than that it was late."""
DNS_TIMEOUT_S = 1.0
MAX_PARALLEL = 128
MASTER_FIELDS = (
    "disks",
    "recycled",
    "databases",
    "views",
    "repairs",
    "moves",
    "spreads",
    "colocations",
    "repositories",
    "commits",
    "routine_loads",
    "quotas",
    "loads",
    "jobs",
)
SERVER_FIELDS = {"queries": ("fe", resources.read_queries), "memory": ("be", resources.read_memory)}
"""What each server of a role is asked. One that does not tell it is left out."""
EXAMPLES = "examples"
"""Asked for like a reading: the ids of tablets, in `databases`."""
PORTS = {"fe": ("edit_log_port", "EditLogPort"), "be": ("heartbeat_port", "HeartbeatPort")}
"""By which port the cluster knows a server: in the inventory, and in its own lists."""
PREREQUISITES = {
    "disks": "backends",
    **dict.fromkeys(("repairs", "moves", "repositories", "commits", "loads", "jobs"), "frontends"),
}
"""What a reading cannot do without: the ids of the BEs, the zone of the cluster's times."""
NO_FRONTEND = "the inventory has no FE"

Route = Instance | str
"""The FE through which the master is asked, or why there is none."""
MasterQuery = Callable[[SqlSession], Any]


def read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> DorisState:
    """Never raises for a server that does not answer; back by `timeout_s`. Servers and members are always read."""
    now, until = datetime.now(UTC), time.monotonic() + timeout_s
    wanted = frozenset((*MASTER_FIELDS, *SERVER_FIELDS, "figures", EXAMPLES)) if readings is None else readings
    instances = sorted(deployment.instances, key=lambda i: "fe" not in i.roles)
    heard, pages, busy = _probe_servers(instances, wanted, timeout_s * SERVERS_SHARE)
    judged = _mark_hung(heard)
    way = _route_to_master([i for i in instances if "fe" in i.roles], judged)
    way, lists = _read_member_lists(way, judged, (time.monotonic() + until) / 2)
    # A master that lists its BEs does not hang. SHOW FRONTENDS alone is slow then, and tells nothing of any FE.
    if "frontends" in lists.values or "backends" not in lists.values:
        heard = judged
    state = DorisState(
        cluster=deployment.cluster,
        taken_at=now,
        unread={f"settings/{name}": one.settings_error for name, one in heard.items() if one.settings_error},
        expected=tuple(
            ExpectedServer(name=i.name, role="fe" if "fe" in i.roles else "be", host=i.host.name, rack=i.host.rack)
            for i in instances
        ),
        servers=tuple(one.server for one in heard.values()),
        **busy,
    )
    state, zone = _add_members(state, instances, lists, until, is_fresh=not isinstance(way, str))
    if "figures" in wanted:
        listed = [be.address for be in state.backends or ()]
        state = _add_metrics(state, pages, _instance_finder(instances, "be", listed, until))
    return _add_master_fields(state, way, _master_queries(deployment, state, wanted, zone), until)


def _probe_servers(
    instances: Sequence[Instance], wanted: Collection[str], timeout_s: float
) -> tuple[dict[str, ServerResponse], Collected, dict[str, Any]]:
    """Each server's word, the page of metrics of each FE, and the readings of IN_USE."""
    until = time.monotonic() + timeout_s
    tasks: dict[str, Callable[[], Any]] = {}
    for i in instances:
        tasks[i.name] = partial(probe_frontend if "fe" in i.roles else probe_backend, i, until)
        if "figures" in wanted and "fe" in i.roles:
            tasks[f"figures/{i.name}"] = partial(fetch_page, i, "/metrics", until)
    # These come last: with many servers, they must not keep one from being heard.
    for reading, (role, read) in SERVER_FIELDS.items():
        if reading in wanted:
            tasks |= {f"{reading}/{i.name}": partial(read, i, until) for i in instances if role in i.roles}
    found = read_all(tasks, timeout_s=timeout_s + GRACE_S, at_once=MAX_PARALLEL)
    heard = {
        i.name: found.values.get(i.name) or ServerResponse(Server(name=i.name, error=found.unread[i.name]))
        for i in instances
    }

    def pages(of: Mapping[str, Any]) -> dict[str, Any]:
        return {
            key.removeprefix("figures/"): value
            for key, value in of.items()
            if key.startswith("figures/") and key not in heard
        }

    busy = {
        reading: tuple(told for i in instances if (told := found.values.get(f"{reading}/{i.name}"))) or None
        for reading in SERVER_FIELDS
    }
    return heard, Collected(pages(found.values), pages(found.unread)), busy


def _mark_hung(heard: Mapping[str, ServerResponse]) -> dict[str, ServerResponse]:
    """See `Heard.if_hung`."""
    has_master = any(one.server.follows for one in heard.values())
    return {name: ServerResponse(one.if_hung) if one.if_hung and has_master else one for name, one in heard.items()}


def _route_to_master(frontends: Sequence[Instance], heard: Mapping[str, ServerResponse]) -> Route:
    """The master that most FEs name, else an FE that passes questions on to it."""
    if not frontends:
        return NO_FRONTEND
    open_ones = sorted((i for i in frontends if heard[i.name].accepts_login), key=lambda i: bool(heard[i.name].if_hung))
    if not open_ones:
        first = min(frontends, key=lambda i: not heard[i.name].server.answers)
        return f"no FE can be asked: {short_name(first.name)}: {heard[first.name].server.error}"
    named = Counter(name for i in open_ones if (name := heard[i.name].server.follows))
    if not named:
        # One that may not list the FEs cannot tell that there is no master.
        return next((i for i in open_ones if heard[i.name].frontends is None), DorisState.NO_LEADER)
    followers = [i for i in open_ones if heard[i.name].server.follows == named.most_common(1)[0][0]]
    return max(followers, key=lambda i: heard[i.name].is_master)


def _query_master(way: Route, questions: Mapping[str, MasterQuery], until: float) -> Collected:
    """Each question in a session of its own, so that a slow one costs no other.

    A user may have fewer connections (`max_user_connections`). What is turned away is then asked one after the other.
    """
    if isinstance(way, str):
        return Collected({}, dict.fromkeys(questions, way))

    turned_away = []

    def ask(name: str) -> Any:
        try:
            with session(way, until=until, forward_to_master=True) as sql:
                return questions[name](sql)
        except TooManyConnections:
            turned_away.append(name)
            raise

    def answers(names: Iterable[str], at_once: int | None) -> Collected:
        tasks = {name: partial(ask, name) for name in names}
        return read_all(tasks, timeout_s=max(0.0, until - time.monotonic()), at_once=at_once)

    first = answers(questions, None)
    values = {**first.values, **answers(turned_away.copy(), 1).values}
    return Collected(values, {name: why for name, why in first.unread.items() if name not in values})


def _read_member_lists(way: Route, heard: Mapping[str, ServerResponse], until: float) -> tuple[Route, Collected]:
    """The rows of `frontends` and `backends`, the `zone`, and the way to the master as it has turned out."""
    questions: dict[str, MasterQuery] = {
        "backends": lambda sql: sql.rows("SHOW BACKENDS"),
        "zone": lambda sql: parse.configured_zone(sql.rows("SHOW VARIABLES LIKE 'time_zone'")),
    }
    if not isinstance(way, str) and heard[way.name].is_master:
        found = _query_master(way, questions, until)
        return way, Collected({**found.values, "frontends": heard[way.name].frontends}, found.unread)
    found = _query_master(way, {**questions, "frontends": lambda sql: sql.rows("SHOW FRONTENDS")}, until)
    remembered = next((one.frontends for one in heard.values() if one.frontends), None)
    if found.values.keys() - {"zone"} or not remembered:
        return way, found
    why = way if isinstance(way, str) else f"{DorisState.NO_LEADER}: {found.unread['frontends']}"
    return why, Collected({"frontends": [{**row, "IsMaster": "false"} for row in remembered]}, {"backends": why})


def _add_members(
    state: DorisState, instances: Sequence[Instance], lists: Collected, until: float, *, is_fresh: bool
) -> tuple[DorisState, tzinfo | None]:
    """With the zone of the cluster's times, which only fresh heartbeats tell."""
    zone, unread = None, {**state.unread, **lists.unread}
    unread.pop("zone", None)  # the heartbeats tell it too
    members: dict[str, Any] = {}
    for role, reading, member in (("fe", "frontends", parse.frontend), ("be", "backends", parse.backend)):
        if (rows := lists.values.get(reading)) is None:
            continue
        try:
            find = _instance_finder(instances, role, [parse.row_address(row, PORTS[role][1]) for row in rows], until)
            zone = zone or (parse.infer_zone(rows, state.taken_at, lists.values.get("zone")) if is_fresh else None)
            members[reading] = tuple(member(row, find, zone) for row in rows)
        except (KeyError, ValueError) as e:
            unread[reading] = describe_error(e)
    return replace(state, **members, unread=unread), zone


def _master_queries(
    deployment: Deployment, state: DorisState, wanted: Collection[str], zone: tzinfo | None
) -> dict[str, MasterQuery | None]:
    """How each reading that is wanted is had of the master. None: it is empty, and needs no question."""
    names = deployment.settings.backup_repositories
    leaving = [be.id for be in state.backends or () if be.draining and be.tablets]
    if leaving and "repairs" in wanted and "jobs" in wanted:
        # Only the check of decommissions wants both. Spreads cost a question for each table, so it has them only now.
        wanted = {*wanted, "spreads"}
    questions: dict[str, MasterQuery | None] = {
        "disks": partial(master.read_disks, backends=state.backends or ()),
        "recycled": master.read_recycle_bin,
        "databases": partial(master.read_databases, with_examples=EXAMPLES in wanted),
        "views": None if state.shares_storage else master.read_views,
        "repairs": partial(master.read_repairs, zone=zone, now=state.taken_at),
        "moves": partial(master.read_moves, zone=zone, now=state.taken_at),
        "spreads": partial(master.read_table_replicas, leaving=leaving),
        "colocations": master.read_colocations,
        "repositories": partial(master.read_repositories, names=names, zone=zone) if names else None,
        "commits": partial(master.read_commits, zone=zone),
        "routine_loads": partial(master.read_routine_loads, zone=zone),
        "quotas": master.read_quotas,
        "loads": partial(master.read_loads, zone=zone, now=state.taken_at),
        "jobs": partial(master.read_jobs, zone=zone, now=state.taken_at, at_most=deployment.settings.job_databases),
    }
    return {name: question for name, question in questions.items() if name in wanted and name not in state.kept_back}


def _add_master_fields(
    state: DorisState, way: Route, questions: Mapping[str, MasterQuery | None], until: float
) -> DorisState:
    empty: dict[str, Any] = {name: () for name, question in questions.items() if question is None}
    asked = {name: question for name, question in questions.items() if question}
    lacking = {name: state.unread[PREREQUISITES[name]] for name in asked if PREREQUISITES.get(name) in state.unread}
    found = _query_master(way, {name: asked[name] for name in asked if name not in lacking}, until)
    return replace(state, **empty, **found.values, unread={**state.unread, **lacking, **found.unread})


def _add_metrics(state: DorisState, pages: Collected, find: parse.Finder) -> DorisState:
    found, failed = [], dict(pages.unread)
    for name, body in sorted(pages.values.items()):
        try:
            found.append(parse.frontend_metrics(name, body.decode(errors="replace"), find))
        except (KeyError, ValueError):
            failed[name] = "/metrics is not that of an FE: see `http_port` in the inventory"
    unread = {f"figures/{name}": why for name, why in sorted(failed.items())}
    if not found:
        unread["figures"] = next(iter(unread.values()), NO_FRONTEND)
    return replace(state, figures=tuple(found) or None, unread={**state.unread, **unread})


def _instance_finder(instances: Sequence[Instance], role: str, addresses: Sequence[str], until: float) -> parse.Finder:
    """Tells which instance one of the listed `addresses` is: by its host, and by its port where a host has several."""
    key = PORTS[role][0]
    mine = [i for i in instances if role in i.roles]
    hosts = {i.name: i.settings.known_as or i.host.address for i in mine}
    neighbours = Counter(address.rpartition(":")[0].strip("[]") for address in addresses)
    # Where both sides use the same names, DNS need not answer.
    names = {name for name in {*hosts.values()} ^ {*neighbours} if not is_ip(name)}
    timeout_s = max(0.0, min(DNS_TIMEOUT_S, until - time.monotonic()))
    leads_to = read_all({n: partial(addresses_of, n) for n in names}, timeout_s=timeout_s, at_once=MAX_PARALLEL).values

    def places(host: str) -> set[str]:
        bare = (name.strip("[]") for name in (host, *leads_to.get(host, ())))
        return {str(ip_address(name)) if is_ip(name) else name.lower().rstrip(".") for name in bare}

    at: dict[str, list[Instance]] = {}
    for instance in mine:
        for place in places(hosts[instance.name]):
            at.setdefault(place, []).append(instance)

    def find(host: str, port: str) -> str | None:
        there = {i.name: i for place in places(host) for i in at.get(place, ())}
        exact = [name for name, i in there.items() if str(getattr(i.settings, key)) == port]
        return next(iter(exact or (there if len(there) == 1 and neighbours[host.strip("[]")] == 1 else ())), None)

    return find
