"""Reads a Trino cluster: each server's own status, and the coordinator's nodes, queries and catalogs."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from fnmatch import fnmatchcase
from functools import partial
from typing import Any
from urllib.parse import quote

from bdops.collect.parallel import addresses_of, describe_error, read_all
from bdops.components.trino.client import CANCEL_TIMEOUT_S, Trino
from bdops.components.trino.collect import parse
from bdops.components.trino.log_lines import LOG_RULES
from bdops.components.trino.state import (
    NO_COORDINATOR,
    UNFINISHED,
    Catalog,
    Ended,
    ExpectedServer,
    Group,
    Memory,
    Node,
    Server,
    TrinoState,
)
from bdops.core.model import Deployment, Instance, is_ip
from bdops.errors import BdopsError, StateUnknown
from bdops.transport.http_errors import NoConnection, TimedOut

ALL = frozenset({"servers", "nodes", "queries", "ended", "memory", "catalogs", "logs"})
NAMES_ONLY = "catalog names"
"""The reading for `catalogs` without probes."""
HISTORY, HISTORY_S = "history", 86400
"""The reading for `ended` as far back as the coordinator remembers, with more messages, including user errors."""
COORDINATOR_FIELDS = ("nodes", "queries", "ended", "memory", "catalogs")
SERVERS_AT_ONCE, PROBES_AT_ONCE = 128, 8
SERVERS_SHARE = 0.6
"""The servers' share of the timeout. The rest is for the logs of those that hang."""
GROUPS_SHARE = 0.3
"""The resource groups' share of the timeout. Their limits only add detail to a finding."""
MESSAGES_READ, MORE_MESSAGES_READ = 3, 12
"""Messages are fetched for this many errors, since each is a large response."""
FULL_COLLECTOR = "java.lang:type=GarbageCollector,name=G1%20Old%20Generation"
LOG_LINES = 2000
NO_TIME = "too little time was left to probe it. Raise --timeout"


def read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> TrinoState:
    """Read the fields in `readings`, or all of them. A server that does not respond causes no exception."""
    wanted, s = ALL if readings is None else readings, deployment.settings
    until = time.monotonic() + timeout_s
    state = TrinoState(
        cluster=deployment.cluster,
        taken_at=datetime.now(UTC),
        expected=tuple(map(_expected, deployment.instances)),
        workers=s.workers,
        grace_period_s=s.grace_period_s,
        keep_percent=s.restart.keep_percent,
    )
    named = [i for i in deployment.instances if "coordinator" in i.roles]
    others = [i for i in deployment.instances if "coordinator" not in i.roles]
    with ThreadPoolExecutor(2) as beside:
        workers = beside.submit(read_servers, others, timeout_s * SERVERS_SHARE)
        coordinators = read_servers(named, timeout_s * SERVERS_SHARE)
        coordinator_fields = beside.submit(_read_coordinator, find_coordinator(named, coordinators), wanted, until)
        by_name = {server.name: server for server in (*coordinators, *workers.result())}
        state = replace(state, servers=tuple(by_name[i.name] for i in deployment.instances))
        if "logs" in wanted:
            state = _with_logs(state, deployment, max(0.1, until - time.monotonic()))
        return replace(state, **coordinator_fields.result())


def _expected(instance: Instance) -> ExpectedServer:
    return ExpectedServer(
        name=instance.name,
        host=instance.host.name,
        address=instance.host.address,
        port=instance.settings.port,
        coordinator="coordinator" in instance.roles,
        worker="worker" in instance.roles,
        rack=instance.host.rack,
    )


def read_servers(instances: Sequence[Instance], timeout_s: float) -> list[Server]:
    """Query the servers in parallel, and keep their order."""
    tasks = {i.name: partial(read_server, i, timeout_s * 0.9) for i in instances}
    results = read_all(tasks, timeout_s=timeout_s, at_once=SERVERS_AT_ONCE)
    return [results.values.get(n) or Server(name=n, failure="unreachable", error=results.unread[n]) for n in tasks]


def read_server(instance: Instance, timeout_s: float) -> Server:
    """Return a server's own report, or its error."""
    server = Server(name=instance.name)
    if not is_ip(instance.host.address):
        with suppress(OSError):
            server = replace(server, addresses=tuple(sorted(addresses_of(instance.host.address))))
    try:
        with Trino(instance, timeout_s) as trino:
            info = trino.ask("/v1/info")
            offset_s = parse.clock_offset_s(info.headers.get("Date"), datetime.now(UTC))
            server = replace(server, **parse.info_fields(trino.json_of(info)), clock_offset_s=offset_s)
            server = replace(server, state=str(trino.get("/v1/info/state")))
            with suppress(BdopsError, KeyError):  # The server is serving regardless.
                server = replace(server, **parse.status_fields(trino.get("/v1/status")))
            if server.heap_is_full:
                with suppress(
                    BdopsError, KeyError, TypeError
                ):  # Another garbage collector, or no permission to read it.
                    server = replace(server, **parse.full_gc_fields(trino.bean(FULL_COLLECTOR)))
            return server
    except (BdopsError, KeyError, TypeError) as e:
        if isinstance(e, NoConnection) and isinstance(e.cause, ConnectionRefusedError):
            return replace(server, failure="refused", error=describe_error(e))
        return replace(server, failure="silent" if isinstance(e, TimedOut) else "unreachable", error=describe_error(e))


def find_coordinator(coordinators: Sequence[Instance], servers: Sequence[Server]) -> Instance | str:
    """Return the first serving coordinator, or the reason why there is none."""
    for instance, server in zip(coordinators, servers, strict=True):
        if not server.failure and server.coordinator and not server.starting:
            return instance
    return NO_COORDINATOR if coordinators else "the inventory gives no host the role coordinator"


def _read_coordinator(coordinator: Instance | str, wanted: Collection[str], until: float) -> dict[str, Any]:
    """Return the state fields that the coordinator reports, including `unread`."""
    requested = [name for name in COORDINATOR_FIELDS if name in wanted or (name == "catalogs" and NAMES_ONLY in wanted)]
    if isinstance(coordinator, str):
        return {"unread": dict.fromkeys(requested, coordinator)}

    def connect(share: float = 1.0) -> Trino:
        return Trino(coordinator, max(0.1, (until - time.monotonic() - 2 * CANCEL_TIMEOUT_S) * share))

    fields: dict[str, Any] = {}
    unread: dict[str, str] = {}
    if lists := [name for name in requested if name in ("queries", "ended")]:
        # Before our own queries, which Trino would count.
        try:
            with connect(0.5) as trino:
                fields = _queries(trino, coordinator, window_s=_window_s(coordinator, wanted))
        except (BdopsError, KeyError, TypeError, ValueError) as e:
            unread = dict.fromkeys(lists, describe_error(e))
    tasks: dict[str, Callable[[], Any]] = {
        "nodes": partial(_nodes, connect),
        "memory": partial(_memory, connect),
        "catalogs": partial(_catalogs, connect, coordinator.settings.skip_catalogs, until, probe="catalogs" in wanted),
    }
    if fields.get("ended"):
        tasks["ended"] = partial(_with_messages, connect, fields["ended"], wanted)
    if paths := fields.pop("groups_to_read", ()):
        tasks["groups"] = partial(_groups, partial(connect, GROUPS_SHARE), paths)
        requested.append("groups")
    results = read_all({n: task for n, task in tasks.items() if n in requested}, timeout_s=until - time.monotonic())
    unread |= {name: why for name, why in results.unread.items() if name not in (*fields, "groups")}
    return {**fields, **results.values, "unread": unread}


def _window_s(coordinator: Instance, wanted: Collection[str]) -> float | None:
    """Return how far back ended queries count, or None if they are not requested."""
    if "ended" not in wanted:
        return None
    window_s: float = coordinator.settings.failure_window_s
    return max(window_s, HISTORY_S) if HISTORY in wanted else window_s


def _queries(trino: Trino, coordinator: Instance, *, window_s: float | None) -> dict[str, Any]:
    fields: dict[str, Any] = {}
    if window_s is not None:
        answer = trino.ask("/v1/query")
        listed, date = trino.json_of(answer), answer.headers.get("Date")
        now = parsedate_to_datetime(date) if date else datetime.now(UTC)
        fields["ended"] = parse.ended(listed, now, window_s)
    else:
        listed = _unfinished(trino)
    user = trino.user
    if not parse.shows_others(listed, user) and (hidden := parse.why_hidden(listed, user, _counted(trino))):
        # A query may have started between the two requests, so check a second time.
        counted = _counted(trino)
        if hidden := parse.why_hidden(again := _unfinished(trino), user, counted):
            hidden = parse.why_hidden(again, user, _counted(trino))
        fields["hidden"], listed = hidden, again
    return {**fields, "queries": parse.queries(listed), "groups_to_read": parse.groups_to_read(listed)}


def _groups(connect: Callable[[], Trino], paths: Sequence[Sequence[str]]) -> tuple[Group, ...] | None:
    """Return the groups that can be read, which needs `read` under `system_information`."""
    groups = []
    with suppress(BdopsError, KeyError, TypeError), connect() as trino:
        for path in paths:
            page = trino.get("/v1/resourceGroupState/" + "/".join(quote(part, safe="") for part in path))
            groups.append(parse.group(page))
    return tuple(groups) or None


def _unfinished(trino: Trino) -> list[Any]:
    """List queries state by state, in lifecycle order, so that none is missed. The full list can be very large."""
    return [query for state in UNFINISHED for query in trino.get(f"/v1/query?state={state}")]


def _counted(trino: Trino) -> int | None:
    try:
        bean = trino.bean("trino.execution:name=QueryManager")
        return int(bean["RunningQueries"] + bean["QueuedQueries"] + bean.get("FinishingQueries", 0))
    except (BdopsError, KeyError, TypeError):
        return None


def _with_messages(connect: Callable[[], Trino], ended: Ended, wanted: Collection[str]) -> Ended:
    """Add the messages, which only a query's own endpoint has. The check works without them."""
    failures = list(ended.failures)
    places = [n for n, failure in enumerate(failures) if failure.type != "USER_ERROR"]
    if HISTORY in wanted:
        places += [n for n in range(len(failures)) if n not in places]
    with connect() as trino:
        for n in places[: MORE_MESSAGES_READ if HISTORY in wanted else MESSAGES_READ]:
            if trino.is_overloaded:
                break
            with suppress(BdopsError, KeyError):
                page = trino.get(f"/v1/query/{failures[n].query}?pruned=true")
                failure_info = page["failureInfo"]
                failures[n] = replace(failures[n], message=parse.message(failure_info), calls=parse.calls(failure_info))
    return replace(ended, failures=tuple(failures))


def _rows(connect: Callable[[], Trino], sql: str) -> Sequence[Any]:
    with connect() as trino:
        result = trino.run(sql)
    if why := parse.describe_system_error(result):
        raise StateUnknown(why)
    return result.rows


def _nodes(connect: Callable[[], Trino]) -> tuple[Node, ...]:
    # No endpoint reports this in all versions, and /v1/node lists dead workers for minutes.
    return parse.nodes(_rows(connect, "SELECT * FROM system.runtime.nodes"))


def _memory(connect: Callable[[], Trino]) -> Memory:
    with connect() as trino:
        return parse.cluster_memory(trino.bean("trino.memory:type=ClusterMemoryPool,name=general"))


def _catalogs(
    connect: Callable[[], Trino], skipped: Sequence[str], until: float, *, probe: bool
) -> tuple[Catalog, ...]:
    rows = _rows(connect, "SELECT * FROM system.metadata.catalogs")
    catalogs = [Catalog(name=r["catalog_name"], connector=r.get("connector_name")) for r in rows]
    catalogs = sorted((c for c in catalogs if c.name != "system"), key=lambda c: c.name)
    if not probe:
        return tuple(catalogs)
    began = time.monotonic()

    def probed(catalog: Catalog) -> Catalog:
        if any(fnmatchcase(catalog.name, pattern) for pattern in skipped):
            return replace(catalog, probe="skipped")
        if time.monotonic() > until - 3 * CANCEL_TIMEOUT_S:
            return replace(catalog, probe="unknown", error=NO_TIME)
        waited_s, quoted = time.monotonic() - began, parse.identifier(catalog.name)
        try:
            with connect() as trino:
                # Not SHOW SCHEMAS: that sorts on a worker, and one that hangs would look like the catalog's fault.
                result = trino.run(f"SELECT schema_name FROM {quoted}.information_schema.schemata")
        except BdopsError as e:
            return replace(catalog, probe="unknown", error=describe_error(e))
        if result.unfinished is not None and result.seconds < waited_s:
            return replace(catalog, probe="unknown", error=NO_TIME)
        return parse.probed(catalog, result)

    with ThreadPoolExecutor(PROBES_AT_ONCE) as threads:
        return tuple(threads.map(probed, catalogs))


def _with_logs(state: TrinoState, deployment: Deployment, timeout_s: float) -> TrinoState:
    """Add what only logs show: why a server exited, and when a drain began."""
    servers = state.servers or ()
    down = {s.name for s in servers if s.failure == "refused"}
    draining = {s.name for s in servers if s.state not in (None, "ACTIVE")}
    if not down and not draining:
        return replace(state, logs=())
    from bdops.collect.server_logs import read_logs
    from bdops.transport.services.actions import log_tail
    from bdops.transport.ssh.pool import SshPool

    instances = [i for i in deployment.instances if i.name in draining and not i.host.ssh.none]
    with SshPool([i.host for i in deployment.instances]) as pool, ThreadPoolExecutor(1) as beside:
        logs = beside.submit(read_logs, deployment, down, LOG_RULES, timeout_s=timeout_s)
        tails = read_all({i.name: partial(log_tail, pool, i, LOG_LINES) for i in instances}, timeout_s=timeout_s).values
    now = datetime.now(UTC)
    aged = (replace(s, draining_s=parse.draining_s(tails[s.name], now)) if s.name in tails else s for s in servers)
    return replace(state, servers=tuple(aged), logs=logs.result())
