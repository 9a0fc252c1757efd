"""Collect the state of a Doris cluster: first from each server, then from the master."""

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
"""The share of the timeout for probing servers. One that hangs must leave time to query the master."""
GRACE_S = 0.2
"""Extra time for a probe to fail with its own error, which says more than a timeout."""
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
"""The fields that come from each server of a role. A server that does not report one is omitted."""
EXAMPLES = "examples"
"""A pseudo-field that adds tablet IDs to `databases`."""
PORTS = {"fe": ("edit_log_port", "EditLogPort"), "be": ("heartbeat_port", "HeartbeatPort")}
"""The port that identifies a server: its inventory key, and its column in the cluster's lists."""
PREREQUISITES = {
    "disks": "backends",
    **dict.fromkeys(("repairs", "moves", "repositories", "commits", "loads", "jobs"), "frontends"),
}
"""The field that another one needs, for the BE IDs or for the cluster's time zone."""
NO_FRONTEND = "the inventory has no FE"

Route = Instance | str
"""The FE through which the master is queried, or the reason why there is none."""
MasterQuery = Callable[[SqlSession], Any]


def read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> DorisState:
    """Collect the state within `timeout_s`. Never raises for a server that does not respond."""
    now, until = datetime.now(UTC), time.monotonic() + timeout_s
    wanted = frozenset((*MASTER_FIELDS, *SERVER_FIELDS, "figures", EXAMPLES)) if readings is None else readings
    instances = sorted(deployment.instances, key=lambda i: "fe" not in i.roles)
    responses, pages, server_fields = _probe_servers(instances, wanted, timeout_s * SERVERS_SHARE)
    with_hung = _mark_hung(responses)
    route = _route_to_master([i for i in instances if "fe" in i.roles], with_hung)
    route, lists = _read_member_lists(route, with_hung, (time.monotonic() + until) / 2)
    # If only SHOW FRONTENDS timed out, the master does not hang, and the timeout says nothing about any FE.
    if "frontends" in lists.values or "backends" not in lists.values:
        responses = with_hung
    state = DorisState(
        cluster=deployment.cluster,
        taken_at=now,
        unread={
            f"settings/{name}": response.settings_error
            for name, response in responses.items()
            if response.settings_error
        },
        expected=tuple(
            ExpectedServer(name=i.name, role="fe" if "fe" in i.roles else "be", host=i.host.name, rack=i.host.rack)
            for i in instances
        ),
        servers=tuple(response.server for response in responses.values()),
        **server_fields,
    )
    state, zone = _add_members(state, instances, lists, until, is_fresh=not isinstance(route, str))
    if "figures" in wanted:
        listed = [be.address for be in state.backends or ()]
        state = _add_metrics(state, pages, _instance_finder(instances, "be", listed, until))
    return _add_master_fields(state, route, _master_queries(deployment, state, wanted, zone), until)


def _probe_servers(
    instances: Sequence[Instance], wanted: Collection[str], timeout_s: float
) -> tuple[dict[str, ServerResponse], Collected, dict[str, Any]]:
    """Return each server's response, each FE's metrics page, and the SERVER_FIELDS."""
    until = time.monotonic() + timeout_s
    tasks: dict[str, Callable[[], Any]] = {}
    for i in instances:
        tasks[i.name] = partial(probe_frontend if "fe" in i.roles else probe_backend, i, until)
        if "figures" in wanted and "fe" in i.roles:
            tasks[f"figures/{i.name}"] = partial(fetch_page, i, "/metrics", until)
    # These come last, so that they do not delay the probes in a large cluster.
    for reading, (role, read) in SERVER_FIELDS.items():
        if reading in wanted:
            tasks |= {f"{reading}/{i.name}": partial(read, i, until) for i in instances if role in i.roles}
    collected = read_all(tasks, timeout_s=timeout_s + GRACE_S, at_once=MAX_PARALLEL)
    responses = {
        i.name: collected.values.get(i.name) or ServerResponse(Server(name=i.name, error=collected.unread[i.name]))
        for i in instances
    }

    def pages(of: Mapping[str, Any]) -> dict[str, Any]:
        return {
            key.removeprefix("figures/"): value
            for key, value in of.items()
            if key.startswith("figures/") and key not in responses
        }

    server_fields = {
        reading: tuple(value for i in instances if (value := collected.values.get(f"{reading}/{i.name}"))) or None
        for reading in SERVER_FIELDS
    }
    return responses, Collected(pages(collected.values), pages(collected.unread)), server_fields


def _mark_hung(responses: Mapping[str, ServerResponse]) -> dict[str, ServerResponse]:
    """See `ServerResponse.if_hung`."""
    has_master = any(response.server.follows for response in responses.values())
    return {
        name: ServerResponse(response.if_hung) if response.if_hung and has_master else response
        for name, response in responses.items()
    }


def _route_to_master(frontends: Sequence[Instance], responses: Mapping[str, ServerResponse]) -> Route:
    """Choose the master that most FEs follow, or else an FE that forwards statements to it."""
    if not frontends:
        return NO_FRONTEND
    reachable = sorted(
        (i for i in frontends if responses[i.name].accepts_login), key=lambda i: bool(responses[i.name].if_hung)
    )
    if not reachable:
        first = min(frontends, key=lambda i: not responses[i.name].server.answers)
        return f"no FE can be queried: {short_name(first.name)}: {responses[first.name].server.error}"
    named = Counter(name for i in reachable if (name := responses[i.name].server.follows))
    if not named:
        # An FE that refused to list the FEs may still have a master.
        return next((i for i in reachable if responses[i.name].frontends is None), DorisState.NO_LEADER)
    followers = [i for i in reachable if responses[i.name].server.follows == named.most_common(1)[0][0]]
    return max(followers, key=lambda i: responses[i.name].is_master)


def _query_master(route: Route, queries: Mapping[str, MasterQuery], until: float) -> Collected:
    """Run each query in its own session, so that a slow one delays no other.

    Queries that exceed the user's `max_user_connections` are repeated one at a time.
    """
    if isinstance(route, str):
        return Collected({}, dict.fromkeys(queries, route))

    refused = []

    def ask(name: str) -> Any:
        try:
            with session(route, until=until, forward_to_master=True) as sql:
                return queries[name](sql)
        except TooManyConnections:
            refused.append(name)
            raise

    def answers(names: Iterable[str], at_once: int | None) -> Collected:
        tasks = {name: partial(ask, name) for name in names}
        return read_all(tasks, timeout_s=max(0.0, until - time.monotonic()), at_once=at_once)

    first = answers(queries, None)
    values = {**first.values, **answers(refused.copy(), 1).values}
    return Collected(values, {name: why for name, why in first.unread.items() if name not in values})


def _read_member_lists(route: Route, responses: Mapping[str, ServerResponse], until: float) -> tuple[Route, Collected]:
    """Return the route that worked, and the rows of `frontends` and `backends` with the `zone`."""
    queries: dict[str, MasterQuery] = {
        "backends": lambda sql: sql.rows("SHOW BACKENDS"),
        "zone": lambda sql: parse.configured_zone(sql.rows("SHOW VARIABLES LIKE 'time_zone'")),
    }
    if not isinstance(route, str) and responses[route.name].is_master:
        collected = _query_master(route, queries, until)
        return route, Collected({**collected.values, "frontends": responses[route.name].frontends}, collected.unread)
    collected = _query_master(route, {**queries, "frontends": lambda sql: sql.rows("SHOW FRONTENDS")}, until)
    remembered = next((response.frontends for response in responses.values() if response.frontends), None)
    if collected.values.keys() - {"zone"} or not remembered:
        return route, collected
    reason = route if isinstance(route, str) else f"{DorisState.NO_LEADER}: {collected.unread['frontends']}"
    return reason, Collected({"frontends": [{**row, "IsMaster": "false"} for row in remembered]}, {"backends": reason})


def _add_members(
    state: DorisState, instances: Sequence[Instance], lists: Collected, until: float, *, is_fresh: bool
) -> tuple[DorisState, tzinfo | None]:
    """Add the FEs and BEs. Also return the cluster's time zone, which only fresh heartbeats reveal."""
    zone, unread = None, {**state.unread, **lists.unread}
    unread.pop("zone", None)  # The heartbeats reveal it too.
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
    """Return the query for each requested field. None means that the field is empty without a query."""
    names = deployment.settings.backup_repositories
    leaving = [be.id for be in state.backends or () if be.draining and be.tablets]
    if leaving and "repairs" in wanted and "jobs" in wanted:
        # Only DORIS_DRAIN_STUCK requests both. It needs the replicas, which cost queries for each table.
        wanted = {*wanted, "spreads"}
    queries: dict[str, MasterQuery | None] = {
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
    return {name: query for name, query in queries.items() if name in wanted and name not in state.kept_back}


def _add_master_fields(
    state: DorisState, route: Route, queries: Mapping[str, MasterQuery | None], until: float
) -> DorisState:
    empty: dict[str, Any] = {name: () for name, query in queries.items() if query is None}
    needed = {name: query for name, query in queries.items() if query}
    lacking = {name: state.unread[PREREQUISITES[name]] for name in needed if PREREQUISITES.get(name) in state.unread}
    collected = _query_master(route, {name: needed[name] for name in needed if name not in lacking}, until)
    return replace(state, **empty, **collected.values, unread={**state.unread, **lacking, **collected.unread})


def _add_metrics(state: DorisState, pages: Collected, find: parse.Finder) -> DorisState:
    metrics, failed = [], dict(pages.unread)
    for name, body in sorted(pages.values.items()):
        try:
            metrics.append(parse.frontend_metrics(name, body.decode(errors="replace"), find))
        except (KeyError, ValueError):
            failed[name] = "/metrics is not from an FE. Check `http_port` in the inventory"
    unread = {f"figures/{name}": why for name, why in sorted(failed.items())}
    if not metrics:
        unread["figures"] = next(iter(unread.values()), NO_FRONTEND)
    return replace(state, figures=tuple(metrics) or None, unread={**state.unread, **unread})


def _resolver(hosts: set[str], until: float) -> Callable[[str], set[str]]:
    """Resolve these hosts, and return a function that gives a host's normalized name and addresses."""
    tasks = {host: partial(addresses_of, host) for host in hosts if not is_ip(host)}
    timeout_s = max(0.0, min(DNS_TIMEOUT_S, until - time.monotonic()))
    resolved = read_all(tasks, timeout_s=timeout_s, at_once=MAX_PARALLEL).values

    def places(host: str) -> set[str]:
        bare = (name.strip("[]") for name in (host, *resolved.get(host, ())))
        return {str(ip_address(name)) if is_ip(name) else name.lower().rstrip(".") for name in bare}

    return places


def _instance_finder(instances: Sequence[Instance], role: str, addresses: Sequence[str], until: float) -> parse.Finder:
    """Return a function that maps a listed address to its instance: by host, and by port if a host has several."""
    key = PORTS[role][0]
    candidates = [i for i in instances if role in i.roles]
    hosts = {i.name: i.settings.known_as or i.host.address for i in candidates}
    neighbours = Counter(address.rpartition(":")[0].strip("[]") for address in addresses)
    # Names that both sides use need no DNS lookup.
    places = _resolver({*hosts.values()} ^ {*neighbours}, until)
    at: dict[str, list[Instance]] = {}
    for instance in candidates:
        for place in places(hosts[instance.name]):
            at.setdefault(place, []).append(instance)

    def find(host: str, port: str) -> str | None:
        matches = {i.name: i for place in places(host) for i in at.get(place, ())}
        exact = [name for name, i in matches.items() if str(getattr(i.settings, key)) == port]
        return next(iter(exact or (matches if len(matches) == 1 and neighbours[host.strip("[]")] == 1 else ())), None)

    return find
