"""Collects a YARN state: all servers in parallel, and the cluster-wide data from the active ResourceManager."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from functools import partial
from itertools import takewhile
from typing import Any, TypeVar

from bdops.collect.parallel import describe_error, read_all
from bdops.components.yarn import client, facts
from bdops.components.yarn.client import CLUSTER, request_json
from bdops.components.yarn.collect import parse
from bdops.components.yarn.facts import LOGS_LOST
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.settings import MANAGER, NODE
from bdops.components.yarn.state import (
    App,
    EndedApps,
    ErrorKind,
    ExpectedServer,
    Manager,
    NodeManager,
    Server,
    Totals,
    YarnState,
)
from bdops.core.model import Deployment, Instance, is_ip
from bdops.core.timeouts import request_timeout
from bdops.errors import BdopsError, NotAuthorised
from bdops.transport.dns import resolve_addresses
from bdops.transport.hadoop import connections
from bdops.transport.hadoop.http import HttpServer
from bdops.transport.http_errors import NO_NAME, NoConnection, TimedOut

S = TypeVar("S", bound=Server)

CLUSTER_FIELDS = ("totals", "nodes", "queues", "apps", "ended")
SETTINGS, FIGURES = "settings", "figures"
"""These are requested like state fields, but stored with each server: its settings and its JMX metrics."""
ALL = frozenset({*CLUSTER_FIELDS, "managers", "nodemanagers", SETTINGS, FIGURES, "excluded", "included", "logs"})
AT_ONCE = 64
MARGIN = 0.9
"""The servers get this share of the timeout, so that a slow one still returns its partial results."""
UNFINISHED = "NEW,NEW_SAVING,SUBMITTED,ACCEPTED,RUNNING"
MAX_ENDED = 2000
FILTER = "yarn.webapp.filter-entity-list-by-user"
MAX_ATTEMPT_LOOKUPS = 20
"""The attempts are fetched for this many of the oldest waiting applications, with one request each."""
MAX_RESTART_LOOKUPS = 10
"""They are also fetched for this many running applications with the most attempts."""
MAX_MASTER_LOOKUPS = 20
"""Resource requests are fetched for this many of the youngest applications that run only a master."""
MAX_REQUEST_LOOKUPS = 10
"""They are also fetched for this many of the oldest waiting, and of the oldest busy, applications."""
MAX_KILLED = 50
INCLUDE_S = 5.0
RESPONSE_ERRORS = (BdopsError, ValueError, KeyError, TypeError, AttributeError, IndexError)


@dataclass(frozen=True, slots=True)
class _Response:
    """The responses of one server: its own status and, if it is active, the cluster-wide fields."""

    server: Server
    readings: dict[str, Any] = field(default_factory=dict)
    unread: dict[str, str] = field(default_factory=dict)


def read_state(
    deployment: Deployment,
    *,
    timeout_s: float,
    readings: frozenset[str] | None = None,
    known: Collection[NodeManager] | None = None,
) -> YarnState:
    """Collect a state within `timeout_s`.

    A job passes the NodeManagers' previous responses as `known`. They are then always queried, but not for their
    settings.
    """
    until = time.monotonic() + timeout_s
    wanted = ALL if readings is None else readings | ({SETTINGS} if readings & {"excluded", "included"} else set())
    asks_nodes = "nodemanagers" in wanted and (deployment.settings.ask_nodes or known is not None)
    managers = [i for i in deployment.instances if MANAGER in i.roles]
    nodes = [i for i in deployment.instances if NODE in i.roles and asks_nodes]
    before = {node.instance: node for node in known or ()}
    web = partial(connections.web, timeout_s=timeout_s * MARGIN, until=time.monotonic() + timeout_s * MARGIN)
    tasks: dict[str, Callable[[], _Response]] = {i.name: partial(_manager, i, web, wanted) for i in managers}
    tasks |= {i.name: partial(_nodemanager, i, web, wanted, before.get(i.name)) for i in nodes}
    results = read_all(tasks, timeout_s=timeout_s, at_once=AT_ONCE)

    def servers(instances: Sequence[Instance], kind: type[S]) -> tuple[S, ...]:
        return tuple(
            results.values[i.name].server
            if i.name in results.values
            else kind(instance=i.name, error=results.unread[i.name], error_kind="silent")
            for i in instances
        )

    state = YarnState(
        cluster=deployment.cluster,
        taken_at=datetime.now(UTC),
        expected=tuple(map(_expected, deployment.instances)),
        managers=servers(managers, Manager),
        nodemanagers=servers(nodes, NodeManager) if asks_nodes else None,
        kept_back=() if deployment.settings.ask_nodes else ("nodemanagers",),
    )
    state = _with_instances(_with_active(state, results.values, wanted), until)
    state = _with_host_files(state, deployment, wanted, until)
    return _with_logs(state, deployment, until) if "logs" in wanted else state


def _with_host_files(state: YarnState, deployment: Deployment, wanted: Collection[str], until: float) -> YarnState:
    """Checks use SSH only if there is an include file, and leave most of their time to the logs."""
    if "excluded" not in wanted and not ("included" in wanted and any(facts.include_paths(state).values())):
        return state
    from bdops.components.yarn.operations.exclude_files import with_host_files
    from bdops.transport.ssh.pool import SshPool

    with SshPool([i.host for i in deployment.instances]) as pool:
        left_s = _left_s(until) if "excluded" in wanted else min(request_timeout(INCLUDE_S), _left_s(until) / 2)
        return with_host_files(pool, deployment, state, timeout_s=left_s)


def _with_logs(state: YarnState, deployment: Deployment, until: float) -> YarnState:
    names = [s.instance for s in facts.servers(state) if s.error_kind == "not_running"] + facts.idle_servers(state)
    if not names:
        return state
    from bdops.collect.server_logs import read_logs

    return replace(state, logs=read_logs(deployment, names, LOG_RULES, timeout_s=_left_s(until)))


def _left_s(until: float) -> float:
    return max(0.0, until - time.monotonic())


def _expected(instance: Instance) -> ExpectedServer:
    names = (instance.settings.server_name, instance.host.name, instance.host.address)
    return ExpectedServer(
        instance=instance.name,
        role=MANAGER if MANAGER in instance.roles else NODE,
        names=tuple(dict.fromkeys(filter(None, names))),
        rack=instance.host.rack,
    )


def _with_active(state: YarnState, responses: Mapping[str, _Response], wanted: Collection[str]) -> YarnState:
    unread = {f"managers/{m.instance}": m.error for m in state.managers or () if m.error}
    active = facts.active_managers(state)
    if len(active) == 1:
        response = responses[active[0].instance]
        return replace(state, **response.readings, unread=unread | response.unread)
    if active:
        why = "several ResourceManagers are active"
    elif doubtful := [m for m in state.managers or () if m.error_kind == "refused"]:
        why = str(doubtful[0].error)
    else:
        why = YarnState.NO_LEADER if state.managers else "the inventory has no ResourceManager"
    return replace(state, unread=unread | {name: why for name in CLUSTER_FIELDS if name in wanted})


def _with_instances(state: YarnState, until: float) -> YarnState:
    """Match nodes to instances by DNS, if some of each are left over after matching by name."""
    workers = facts.workers(state)
    lacking = [w.expected for w in workers if w.expected and not w.node]
    hosts = {w.node.host for w in workers if w.node and not w.expected}
    if not lacking or not hosts:
        return state
    names = {name for name in (*hosts, *(e.names[-1] for e in lacking)) if not is_ip(name)}
    addresses = read_all(
        {n: partial(resolve_addresses, n) for n in names}, timeout_s=_left_s(until), at_once=AT_ONCE
    ).values
    instance_by_ip = {ip: e.instance for e in lacking for ip in addresses.get(e.names[-1], e.names[-1:])}
    instance_by_host = {
        host: instance_by_ip[ip] for host in hosts for ip in addresses.get(host, (host,)) if ip in instance_by_ip
    }
    return replace(state, nodes=tuple(replace(n, instance=instance_by_host.get(n.host)) for n in state.nodes or ()))


def _failed(kind: type[Server], instance: Instance, error: Exception) -> _Response:
    error_kind: ErrorKind = "refused"
    if isinstance(error, NoConnection) and isinstance(error.cause, ConnectionRefusedError):
        error_kind = "not_running"
    elif isinstance(error, NoConnection | TimedOut) and error.code != NO_NAME:
        error_kind = "silent"
    return _Response(kind(instance=instance.name, error=describe_error(error), error_kind=error_kind))


def _manager(instance: Instance, connect: Callable[[Instance], HttpServer], wanted: Collection[str]) -> _Response:
    with connect(instance) as web:
        try:
            manager = parse.manager(instance.name, request_json(web, f"{CLUSTER}/info"))
        except RESPONSE_ERRORS as e:
            return _failed(Manager, instance, e)
        response = _Response(manager)
        readers: dict[str, Callable[[], Any]] = {
            "totals": lambda: parse.totals(request_json(web, f"{CLUSTER}/metrics")),
            "nodes": lambda: parse.nodes(request_json(web, f"{CLUSTER}/nodes")),
            "queues": lambda: parse.queues(request_json(web, f"{CLUSTER}/scheduler")),
            "apps": lambda: _require_unfiltered(web, _apps(web), response.readings.get("totals")),
            "ended": lambda: _ended(web, instance.settings.failures_window_s),
        }
        for name in (name for name in CLUSTER_FIELDS if name in wanted and manager.ha_state == "active"):
            try:
                response.readings[name] = readers[name]()
            except RESPONSE_ERRORS as e:
                response.unread[name] = describe_error(e)
            if name == "apps" and response.readings.get(name) and web.is_overloaded:
                response.unread[YarnState.APP_DETAILS] = "the ResourceManager is overloaded"
        if SETTINGS in wanted:
            manager = _extend(manager, lambda: _settings(web, facts.MANAGER_KEYS))
        if FIGURES in wanted:
            manager = _extend(manager, lambda: _jvm(web))
        return replace(response, server=manager)


def _nodemanager(
    instance: Instance, connect: Callable[[Instance], HttpServer], wanted: Collection[str], before: NodeManager | None
) -> _Response:
    with connect(instance) as web:
        try:
            node = parse.nodemanager(instance.name, request_json(web, f"{client.NODE}/info"))
        except RESPONSE_ERRORS as e:
            return _failed(NodeManager, instance, e)
        if before and before.settings and node.started_at and before.started_at == node.started_at:
            node = replace(node, settings=before.settings)
        elif SETTINGS in wanted:
            node = _extend(node, lambda: _settings(web, facts.NODE_KEYS))
        return _Response(_extend(node, lambda: counters(web)) if FIGURES in wanted else node)


def _extend(server: S, more: Callable[[], Mapping[str, Any]]) -> S:
    try:
        return replace(server, **more())
    except RESPONSE_ERRORS as e:
        return replace(server, untold=describe_error(e))


def _settings(web: HttpServer, keys: Sequence[str]) -> Mapping[str, Any]:
    values = {key: client.read_setting(web, key) or "" for key in keys}
    # Some of the keys have defaults, so an empty result means that the page is disabled.
    return {"settings": values} if any(values.values()) else {"untold": "/conf does not report them"}


def _beans(web: HttpServer, **query: Any) -> Sequence[parse.Json]:
    return list(request_json(web, "/jmx", **query)["beans"])


def _jvm(web: HttpServer) -> Mapping[str, Any]:
    jvm = _beans(web, qry="Hadoop:service=ResourceManager,name=JvmMetrics")
    uptime_ms = _beans(web, get="java.lang:type=Runtime::Uptime")[0]["Uptime"]
    return {
        "heap_percent": parse.heap_percent(_beans(web, qry="java.lang:type=MemoryPool,name=*")),
        "gc_s_per_min": parse.gc_s_per_min(jvm[0], uptime_ms) if jvm else None,
    }


def counters(web: HttpServer) -> Mapping[str, int]:
    """Return a NodeManager's counts of completed, failed and killed containers."""
    bean = _beans(web, qry="Hadoop:service=NodeManager,name=NodeManagerMetrics")[0]
    return {name: bean[f"Containers{name.title()}"] for name in ("completed", "failed", "killed")}


def _list_apps(web: HttpServer, **query: Any) -> Sequence[parse.Json]:
    # Resource requests can make up most of the response (YARN-6280).
    return parse.items(request_json(web, f"{CLUSTER}/apps", deSelects="resourceRequests", **query), "apps", "app")


def _require_unfiltered(web: HttpServer, apps: tuple[App, ...], totals: Totals | None) -> tuple[App, ...]:
    """Raise NotAuthorised if YARN silently hides other users' applications (RMWebServices).

    The counts alone do not prove that: they can drift, and applications end between two requests.
    """

    def are_few(metrics: Totals | None) -> bool:
        return metrics is not None and 2 * len(apps) < (metrics.apps_running or 0) + (metrics.apps_waiting or 0)

    is_filtered = False
    with suppress(*RESPONSE_ERRORS):
        if are_few(totals) and are_few(parse.totals(request_json(web, f"{CLUSTER}/metrics"))):
            is_filtered = (client.read_setting(web, FILTER) or "").lower() == "true"
    if is_filtered:
        raise NotAuthorised(
            f"`{FILTER}` hides other users' applications; add the inventory's `user` to `yarn.admin.acl`"
        )
    return apps


def _apps(web: HttpServer) -> tuple[App, ...]:
    items = sorted(_list_apps(web, states=UNFINISHED), key=lambda item: item.get("startedTime", 0))
    apps = {item["id"]: parse.app(item) for item in items}
    for item in _until_overloaded(web, _with_several_attempts(items)):
        with suppress(*RESPONSE_ERRORS):
            attempts = request_json(web, f"{CLUSTER}/apps/{item['id']}/appattempts")
            age_s, restarts = parse.attempt_age_s(item, attempts), parse.restarts(item, attempts)
            apps[item["id"]] = replace(apps[item["id"]], attempt_age_s=age_s, restarts=restarts)
    for item in _until_overloaded(web, _possibly_starved(items)):
        with suppress(*RESPONSE_ERRORS):
            apps[item["id"]] = replace(
                apps[item["id"]], wants=parse.container_requests(request_json(web, f"{CLUSTER}/apps/{item['id']}"))
            )
    return tuple(apps.values())


def _with_several_attempts(items: Sequence[parse.Json]) -> list[parse.Json]:
    # An application that ran for a month and now waits for its second master has not waited for a month.
    waiting = [item for item in items if item["state"] == "ACCEPTED" and item.get("launchTime") != 0]
    restarted = [item for item in items if item["state"] == "RUNNING" and parse.attempt_number(item) > 2]
    return (
        waiting[:MAX_ATTEMPT_LOOKUPS] + sorted(restarted, key=parse.attempt_number, reverse=True)[:MAX_RESTART_LOOKUPS]
    )


def _possibly_starved(items: Sequence[parse.Json]) -> list[parse.Json]:
    only_master = [item for item in items if parse.runs_only_master(item)]
    old = [item for item in items if item.get("elapsedTime", 0) >= 1000 * parse.ALONE_S]
    waiting = [item for item in old if item["state"] == "ACCEPTED"]
    busy = [item for item in old if item["state"] == "RUNNING" and item.get("runningContainers", 0) > 1]
    return only_master[-MAX_MASTER_LOOKUPS:] + waiting[:MAX_REQUEST_LOOKUPS] + busy[:MAX_REQUEST_LOOKUPS]


def _until_overloaded(web: HttpServer, apps: Iterable[parse.Json]) -> Iterator[parse.Json]:
    """Stop the requests about single applications. The checks that need them become UNKNOWN."""
    return takewhile(lambda _: not web.is_overloaded, apps)


def _ended(web: HttpServer, window_s: float) -> EndedApps:
    since_ms = int(1000 * (time.time() - window_s))
    items = _list_apps(web, states="FINISHED,FAILED,KILLED", finishedTimeBegin=since_ms, limit=MAX_ENDED)
    failed = tuple(parse.app(item) for item in items if item.get("finalStatus") == "FAILED")
    killed = tuple(map(parse.app, [item for item in items if item.get("finalStatus") == "KILLED"][-MAX_KILLED:]))
    without_logs = [item["id"] for item in items if item.get("logAggregationStatus") in LOGS_LOST]
    return EndedApps(
        window_s=window_s,
        count=len(items),
        failed=failed,
        killed=killed,
        cut=len(items) >= MAX_ENDED,
        without_logs=tuple(without_logs[-MAX_KILLED:]),
    )
