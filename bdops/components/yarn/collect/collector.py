"""Reads a YARN cluster: all servers at once, and of the active ResourceManager what only it knows."""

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
from bdops.components.yarn.checks.app_running import LOGS_LOST
from bdops.components.yarn.client import CLUSTER, answer
from bdops.components.yarn.collect import parse
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.settings import MANAGER, NODE
from bdops.components.yarn.state import App, Ended, ErrorKind, Expected, Manager, NodeManager, Server, Totals, YarnState
from bdops.core.model import Deployment, Instance, is_ip
from bdops.core.timeouts import request_timeout
from bdops.errors import BdopsError, NotAuthorised
from bdops.transport.dns import resolve_addresses
from bdops.transport.hadoop import connections
from bdops.transport.hadoop.http import HttpServer
from bdops.transport.http_errors import NO_NAME, NoConnection, TimedOut

S = TypeVar("S", bound=Server)

OF_ACTIVE = ("totals", "nodes", "queues", "apps", "ended")
SETTINGS, FIGURES = "settings", "figures"
"""Asked for like readings, and kept with each server: its settings, and what JMX has."""
ALL = frozenset({*OF_ACTIVE, "managers", "nodemanagers", SETTINGS, FIGURES, "excluded", "included", "logs"})
AT_ONCE = 64
MARGIN = 0.9
"""Of the time, for the servers: who is late says so itself, with what it has told until then."""
UNFINISHED = "NEW,NEW_SAVING,SUBMITTED,ACCEPTED,RUNNING"
MOST_ENDED = 2000
FILTER = "yarn.webapp.filter-entity-list-by-user"
MOST_ATTEMPTS = 20
"""Of so many waiting applications, the oldest, the attempts are asked for: one question each."""
MOST_RESTARTED = 10
"""The same of those that run, and have had the most attempts. A second attempt alone is no loop."""
MOST_ALONE = 20
"""Of so many that have only their masters, the youngest, the requests are asked for. Old ones are mostly idle."""
MOST_ASKED = 10
"""The same of those that have waited for minutes, and of those that have run that long and have more: the oldest."""
MOST_KILLED = 50
INCLUDE_S = 5.0
ODD = (BdopsError, ValueError, KeyError, TypeError, AttributeError, IndexError)


@dataclass(frozen=True, slots=True)
class _Told:
    """What one server has told: of itself, and as the active one."""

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
    """A state, by `timeout_s`.

    `known`: for a job, which always asks the NodeManagers: their last answers, whose settings are not asked again.
    """
    until = time.monotonic() + timeout_s
    wanted = ALL if readings is None else readings | ({SETTINGS} if readings & {"excluded", "included"} else set())
    asks_nodes = "nodemanagers" in wanted and (deployment.settings.ask_nodes or known is not None)
    managers = [i for i in deployment.instances if MANAGER in i.roles]
    nodes = [i for i in deployment.instances if NODE in i.roles and asks_nodes]
    before = {one.instance: one for one in known or ()}
    web = partial(connections.web, timeout_s=timeout_s * MARGIN, until=time.monotonic() + timeout_s * MARGIN)
    tasks: dict[str, Callable[[], _Told]] = {i.name: partial(_manager, i, web, wanted) for i in managers}
    tasks |= {i.name: partial(_nodemanager, i, web, wanted, before.get(i.name)) for i in nodes}
    found = read_all(tasks, timeout_s=timeout_s, at_once=AT_ONCE)

    def servers(instances: Sequence[Instance], kind: type[S]) -> tuple[S, ...]:
        return tuple(
            found.values[i.name].server
            if i.name in found.values
            else kind(instance=i.name, error=found.unread[i.name], error_kind="silent")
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
    state = _with_instances(_with_active(state, found.values, wanted), until)
    # Checks log in nowhere unless there is an include file, and leave most of their time to the logs.
    if "excluded" in wanted or ("included" in wanted and any(facts.include_paths(state).values())):
        from bdops.components.yarn.operations.exclude_files import with_excluded
        from bdops.transport.ssh.pool import SshPool

        with SshPool([i.host for i in deployment.instances]) as pool:
            left_s = _left_s(until) if "excluded" in wanted else min(request_timeout(INCLUDE_S), _left_s(until) / 2)
            state = with_excluded(pool, deployment, state, timeout_s=left_s)
    down = [s.instance for s in facts.servers(state) if s.error_kind == "not_running"]
    if "logs" in wanted and (idle := down + facts.left_out(state)):
        from bdops.collect.server_logs import read_logs

        state = replace(state, logs=read_logs(deployment, idle, LOG_RULES, timeout_s=_left_s(until)))
    return state


def _left_s(until: float) -> float:
    return max(0.0, until - time.monotonic())


def _expected(instance: Instance) -> Expected:
    names = (instance.settings.server_name, instance.host.name, instance.host.address)
    return Expected(
        instance=instance.name,
        role=MANAGER if MANAGER in instance.roles else NODE,
        names=tuple(dict.fromkeys(filter(None, names))),
        rack=instance.host.rack,
    )


def _with_active(state: YarnState, told: Mapping[str, _Told], wanted: Collection[str]) -> YarnState:
    unread = {f"managers/{m.instance}": m.error for m in state.managers or () if m.error}
    active = facts.actives(state)
    if len(active) == 1:
        its = told[active[0].instance]
        return replace(state, **its.readings, unread=unread | its.unread)
    if active:
        why = "several ResourceManagers are active"
    elif doubtful := [m for m in state.managers or () if m.error_kind == "refused"]:
        why = str(doubtful[0].error)
    else:
        why = YarnState.NO_LEADER if state.managers else "the inventory has no ResourceManager"
    return replace(state, unread=unread | {name: why for name in OF_ACTIVE if name in wanted})


def _with_instances(state: YarnState, until: float) -> YarnState:
    """DNS is asked for nodes that no name tells, while the inventory has NodeManagers without a node."""
    workers = facts.workers(state)
    lacking = [w.expected for w in workers if w.expected and not w.node]
    hosts = {w.node.host for w in workers if w.node and not w.expected}
    if not lacking or not hosts:
        return state
    names = {name for name in (*hosts, *(e.names[-1] for e in lacking)) if not is_ip(name)}
    found = read_all(
        {n: partial(resolve_addresses, n) for n in names}, timeout_s=_left_s(until), at_once=AT_ONCE
    ).values
    at = {ip: e.instance for e in lacking for ip in found.get(e.names[-1], e.names[-1:])}
    whose = {host: at[ip] for host in hosts for ip in found.get(host, (host,)) if ip in at}
    return replace(state, nodes=tuple(replace(n, instance=whose.get(n.host)) for n in state.nodes or ()))


def _failed(kind: type[Server], instance: Instance, error: Exception) -> _Told:
    how: ErrorKind = "refused"
    if isinstance(error, NoConnection) and isinstance(error.cause, ConnectionRefusedError):
        how = "not_running"
    elif isinstance(error, NoConnection | TimedOut) and error.code != NO_NAME:
        how = "silent"
    return _Told(kind(instance=instance.name, error=describe_error(error), error_kind=how))


def _manager(instance: Instance, door: Callable[[Instance], HttpServer], wanted: Collection[str]) -> _Told:
    with door(instance) as web:
        try:
            manager = parse.manager(instance.name, answer(web, f"{CLUSTER}/info"))
        except ODD as e:
            return _failed(Manager, instance, e)
        told = _Told(manager)
        readers: dict[str, Callable[[], Any]] = {
            "totals": lambda: parse.totals(answer(web, f"{CLUSTER}/metrics")),
            "nodes": lambda: parse.nodes(answer(web, f"{CLUSTER}/nodes")),
            "queues": lambda: parse.queues(answer(web, f"{CLUSTER}/scheduler")),
            "apps": lambda: _unfiltered(web, _apps(web), told.readings.get("totals")),
            "ended": lambda: _ended(web, instance.settings.failures_window_s),
        }
        for name in (name for name in OF_ACTIVE if name in wanted and manager.ha_state == "active"):
            try:
                told.readings[name] = readers[name]()
            except ODD as e:
                told.unread[name] = describe_error(e)
            if name == "apps" and told.readings.get(name) and web.is_overloaded:
                told.unread[YarnState.APP_DETAILS] = "the ResourceManager is overloaded"
        if SETTINGS in wanted:
            manager = _with(manager, lambda: _settings(web, facts.MANAGER_KEYS))
        if FIGURES in wanted:
            manager = _with(manager, lambda: _jvm(web))
        return replace(told, server=manager)


def _nodemanager(
    instance: Instance, door: Callable[[Instance], HttpServer], wanted: Collection[str], before: NodeManager | None
) -> _Told:
    with door(instance) as web:
        try:
            node = parse.nodemanager(instance.name, answer(web, f"{client.NODE}/info"))
        except ODD as e:
            return _failed(NodeManager, instance, e)
        if before and before.settings and node.started_at and before.started_at == node.started_at:
            node = replace(node, settings=before.settings)
        elif SETTINGS in wanted:
            node = _with(node, lambda: _settings(web, facts.NODE_KEYS))
        return _Told(_with(node, lambda: counters(web)) if FIGURES in wanted else node)


def _with(server: S, more: Callable[[], Mapping[str, Any]]) -> S:
    try:
        return replace(server, **more())
    except ODD as e:
        return replace(server, untold=describe_error(e))


def _settings(web: HttpServer, keys: Sequence[str]) -> Mapping[str, Any]:
    found = {key: client.setting(web, key) or "" for key in keys}
    # Some of them have a default: where all are missing, the page is.
    return {"settings": found} if any(found.values()) else {"untold": "/conf does not tell them"}


def _beans(web: HttpServer, **query: Any) -> Sequence[parse.Json]:
    return list(answer(web, "/jmx", **query)["beans"])


def _jvm(web: HttpServer) -> Mapping[str, Any]:
    jvm = _beans(web, qry="Hadoop:service=ResourceManager,name=JvmMetrics")
    uptime_ms = _beans(web, get="java.lang:type=Runtime::Uptime")[0]["Uptime"]
    return {
        "heap_percent": parse.heap_percent(_beans(web, qry="java.lang:type=MemoryPool,name=*")),
        "gc_s_per_min": parse.gc_s_per_min(jvm[0], uptime_ms) if jvm else None,
    }


def counters(web: HttpServer) -> Mapping[str, int]:
    """How many of a NodeManager's containers have `completed`, `failed`, or were `killed`. Raises one of ODD."""
    bean = _beans(web, qry="Hadoop:service=NodeManager,name=NodeManagerMetrics")[0]
    return {name: bean[f"Containers{name.title()}"] for name in ("completed", "failed", "killed")}


def _listed(web: HttpServer, **query: Any) -> Sequence[parse.Json]:
    # What each has asked for can be most of the answer (YARN-6280).
    return parse.items(answer(web, f"{CLUSTER}/apps", deSelects="resourceRequests", **query), "apps", "app")


def _unfiltered(web: HttpServer, apps: tuple[App, ...], totals: Totals | None) -> tuple[App, ...]:
    """Raises NotAuthorised where YARN leaves out those of other users, which it does not say (RMWebServices).

    The count alone is no proof: it can drift, and applications end between the two questions.
    """

    def are_few(told: Totals | None) -> bool:
        return told is not None and 2 * len(apps) < (told.apps_running or 0) + (told.apps_waiting or 0)

    is_filtered = False
    with suppress(*ODD):
        if are_few(totals) and are_few(parse.totals(answer(web, f"{CLUSTER}/metrics"))):
            is_filtered = (client.setting(web, FILTER) or "").lower() == "true"
    if is_filtered:
        raise NotAuthorised(f"`{FILTER}` hides the applications of others: put bdops' `user` into `yarn.admin.acl`")
    return apps


def _apps(web: HttpServer) -> tuple[App, ...]:
    told = sorted(_listed(web, states=UNFINISHED), key=lambda one: one.get("startedTime", 0))
    apps = {one["id"]: parse.app(one) for one in told}
    # One that has run for a month, and waits for its second master, has not waited for a month.
    again = [one for one in told if one["state"] == "ACCEPTED" and one.get("launchTime") != 0]
    restarted = [one for one in told if one["state"] == "RUNNING" and parse.attempt_number(one) > 2]
    restarted.sort(key=parse.attempt_number, reverse=True)
    for one in _until_overloaded(web, (*again[:MOST_ATTEMPTS], *restarted[:MOST_RESTARTED])):
        with suppress(*ODD):
            attempts = answer(web, f"{CLUSTER}/apps/{one['id']}/appattempts")
            age_s, restarts = parse.attempt_age_s(one, attempts), parse.restarts(one, attempts)
            apps[one["id"]] = replace(apps[one["id"]], attempt_age_s=age_s, restarts=restarts)
    alone = [one for one in told if parse.has_been_alone(one)]
    old = [one for one in told if one.get("elapsedTime", 0) >= 1000 * parse.ALONE_S]
    held = [one for one in old if one["state"] == "ACCEPTED"]
    busy = [one for one in old if one["state"] == "RUNNING" and one.get("runningContainers", 0) > 1]
    for one in _until_overloaded(web, (*alone[-MOST_ALONE:], *held[:MOST_ASKED], *busy[:MOST_ASKED])):
        with suppress(*ODD):
            apps[one["id"]] = replace(apps[one["id"]], wants=parse.wants(answer(web, f"{CLUSTER}/apps/{one['id']}")))
    return tuple(apps.values())


def _until_overloaded(web: HttpServer, apps: Iterable[parse.Json]) -> Iterator[parse.Json]:
    """Stop the requests about single applications. The checks that need them become UNKNOWN."""
    return takewhile(lambda _: not web.is_overloaded, apps)


def _ended(web: HttpServer, window_s: float) -> Ended:
    since_ms = int(1000 * (time.time() - window_s))
    told = _listed(web, states="FINISHED,FAILED,KILLED", finishedTimeBegin=since_ms, limit=MOST_ENDED)
    failed = tuple(parse.app(one) for one in told if one.get("finalStatus") == "FAILED")
    killed = tuple(map(parse.app, [one for one in told if one.get("finalStatus") == "KILLED"][-MOST_KILLED:]))
    without_logs = [one["id"] for one in told if one.get("logAggregationStatus") in LOGS_LOST]
    return Ended(
        window_s=window_s,
        count=len(told),
        failed=failed,
        killed=killed,
        cut=len(told) >= MOST_ENDED,
        without_logs=tuple(without_logs[-MOST_KILLED:]),
    )
