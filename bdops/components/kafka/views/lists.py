"""The tables of the Kafka status and list commands."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from bdops.components.kafka.collect.describe_output import WHOLE_OUTPUT
from bdops.components.kafka.facts.cluster import (
    adding_replicas,
    broker_label,
    instance_names,
    min_isr,
    partition_key,
    required_in_sync,
)
from bdops.components.kafka.facts.groups import group_lags
from bdops.components.kafka.facts.lag import Condition, GroupLag, LagRules
from bdops.components.kafka.facts.log_dirs import size_bytes, used_percent
from bdops.components.kafka.facts.partitions import leaderless, leaders_by_broker, replicas_by_broker, under_replicated
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.facts.versions import server_release
from bdops.components.kafka.state import PARTIAL_TOPICS, Broker, KafkaState, Partition, Server, Topic, Voter
from bdops.core.patterns import matcher
from bdops.core.report import Column, Report, Table
from bdops.core.units import plural
from bdops.errors import BdopsError, NotAuthorised, StateUnknown, Unreachable

STATUS_FIELDS = frozenset(
    {"servers", "cluster_id", "brokers", "quorum", "topics", "topic_configs", "reassignments", "log_dirs"}
)
PARTITION_FIELDS = frozenset({"servers", "brokers", "topics", "topic_configs", "reassignments", "log_dirs"})
GROUP_FIELDS = frozenset({"servers", "brokers", "groups", "group_samples"})
LOG_DIR_FIELDS = frozenset({"servers", "brokers", "log_dirs"})
"""The state fields that each list needs."""


def require(state: KafkaState, *readings: str) -> None:
    """Raise if a required state field is missing: Unreachable or NotAuthorised if no server responded."""
    if "topics" in readings and PARTIAL_TOPICS in state.unread:
        raise StateUnknown(state.unread[PARTIAL_TOPICS], hint=WHOLE_OUTPUT)
    for name in readings:
        if getattr(state, name) is not None:
            continue
        message = f"{name} of {state.cluster}/kafka: {state.unread.get(name, 'absent from the state')}"
        errors = [s for s in state.servers or () if s.error]
        kind: type[BdopsError] = StateUnknown
        if errors and len(errors) == len(state.servers or ()):
            refused = any(s.error_code == NotAuthorised.default_code for s in errors)
            kind = NotAuthorised if refused else Unreachable
        raise kind(message, hint=missing_field_hint(state, name))


def missing_field_hint(state: KafkaState, field: str) -> str:
    """Return the hint for a missing state field."""
    if state.servers is None and field not in state.unread:
        return "The file does not contain this. Save a complete state with `bdops kafka state save FILE`."
    return "Run `bdops kafka check` to see which servers respond."


def status(state: KafkaState) -> Report:
    """List the servers, with the controller and the partition counts."""
    if not any(s.error is None for s in state.servers or ()):
        require(state, "brokers")
    names = instance_names(state)
    cluster = KafkaView(state)
    rows = [_server_row(s, cluster) for s in state.servers or ()]
    known = set(names.values())
    rows += [
        {"server": f"broker {b.id}", "id": b.id, "rack": b.rack, "state": "not in the inventory"}
        for b in state.brokers or ()
        if names.get(b.id) not in known
    ]
    up = sum(row["state"].startswith("up") for row in rows)
    leader = state.quorum.leader_id if state.quorum else None
    total = sum(len(t.partitions) for t in state.topics) if state.topics is not None else None
    facts: dict[str, Any] = {
        "cluster_id": state.cluster_id,
        "controller": broker_label(leader, names) if leader is not None else None,
        "topics": len(state.topics) if state.topics is not None else None,
        "partitions": total,
        "under_replicated": len(under_replicated(state)) if total is not None else None,
        "offline": len(leaderless(state)) if total is not None else None,
        "reassigning": len(state.reassignments) if state.reassignments is not None else None,
    }
    columns = (
        Column("server"),
        Column("id"),
        Column("roles", minor=True),
        Column("rack"),
        Column("version"),
        Column("state"),
        Column("leaders"),
        Column("replicas"),
        Column("size_bytes", "data", "bytes", minor=True),
        Column("used", "fullest disk", "%"),
        Column("lag_ms", "metadata lag", "ms", minor=True),
        Column("error", "problem"),
    )
    return Report(
        status="ok" if all(row["state"] in ("up", "decommissioned") for row in rows) else "warning",
        summary=f"{up} of {plural(len(rows) - len(state.decommissioned), 'server')} up",
        facts=facts,
        tables=(Table(name="servers", columns=columns, rows=rows),),
    )


def _server_condition(server: Server, broker: Broker | None, cluster: KafkaView) -> str:
    expected = cluster.servers.get(server.name)
    if server.name in cluster.state.decommissioned:
        return "decommissioned"
    if server.error:
        return "fenced, no answer" if broker and broker.fenced else "no answer"
    if cluster.state.brokers is None or (expected is not None and "broker" not in expected.roles):
        return "up"
    if broker is None:
        return "not registered"
    if broker.unlisted:
        return "up, on another listener"
    return "fenced" if broker.fenced else "up"


def _load_columns(state: KafkaState, node_id: int | None) -> dict[str, Any]:
    dirs = [d for d in state.log_dirs or () if d.broker == node_id]
    voters: tuple[Voter, ...] = (*state.quorum.voters, *state.quorum.observers) if state.quorum else ()
    return {
        "leaders": leaders_by_broker(state).get(node_id) if node_id is not None and state.topics is not None else None,
        "replicas": replicas_by_broker(state).get(node_id)
        if node_id is not None and state.topics is not None
        else None,
        "size_bytes": sum(map(size_bytes, dirs)) if dirs else None,
        "used": max((used for d in dirs if (used := used_percent(d)) is not None), default=None),
        "lag_ms": next((v.lag_ms for v in voters if v.id == node_id), None),
    }


def _server_row(server: Server, cluster: KafkaView) -> dict[str, Any]:
    node_id = next((n for n, name in cluster.names.items() if name == server.name), None)
    expected = cluster.servers.get(server.name)
    broker = cluster.registered.get(node_id) if node_id is not None else None
    return {
        "server": server.name.rsplit("/", 1)[-1],
        "id": node_id,
        "roles": ",".join(expected.roles) if expected else None,
        "rack": broker.rack if broker else expected.rack if expected else None,
        "version": server_release(server),
        "state": _server_condition(server, broker, cluster),
        **_load_columns(cluster.state, node_id),
        "error": None if server.name in cluster.state.decommissioned else server.error,
    }


Filter = Callable[[Topic, Partition], bool]

_PARTITION_COLUMNS = (
    Column("partition"),
    Column("leader"),
    Column("replicas"),
    Column("isr", "in sync"),
    Column("missing"),
    Column("min_isr", "min"),
    Column("size_bytes", "size", "bytes"),
    Column("state"),
    Column("adding", wide=True),
    Column("offline", wide=True),
)


def partitions(state: KafkaState, *, wanted: Iterable[str] = (), topic: str | None = None) -> Report:
    """List the partitions that meet any of the `wanted` CONDITIONS, or all. The rows are generated lazily."""
    require(state, "topics")
    filters = [CONDITIONS[name](state) for name in wanted]
    if {"at_min_isr", "under_min_isr"} & set(wanted):
        require(state, "topic_configs")
    if {"reassigning"} & set(wanted):
        require(state, "reassignments")

    is_selected = matcher(topic, (t.name for t in state.topics or ()))

    def selected() -> Iterator[tuple[Topic, Partition]]:
        for t, p in state.partitions():
            if is_selected(t.name) and (not filters or any(test(t, p) for test in filters)):
                yield t, p

    count = sum(1 for _ in selected())
    total = sum(len(t.partitions) for t in state.topics or ())
    return Report(
        summary=f"{count} of {plural(total, 'partition')}",
        tables=(Table(name="partitions", columns=_PARTITION_COLUMNS, rows=_partition_rows(state, selected())),),
    )


def _partition_rows(state: KafkaState, selected: Iterator[tuple[Topic, Partition]]) -> Iterator[dict[str, Any]]:
    sizes: dict[str, int] = defaultdict(int)
    for d in state.log_dirs or ():
        for name, size in d.replicas.items():
            sizes[name] = max(sizes[name], size)
    adding = adding_replicas(state)
    moving = {r.partition for r in state.reassignments or ()}
    for topic, p in selected:
        name = partition_key(topic, p)
        minimum = required_in_sync(state, topic.name, len(p.replicas))
        yield {
            "partition": name,
            "leader": p.leader,
            "replicas": list(p.replicas),
            "isr": list(p.isr),
            "missing": [b for b in p.expected_isr if b not in p.isr],
            "min_isr": min_isr(state, topic.name),
            "size_bytes": sizes.get(name),
            "state": _partition_state(p, minimum, name in moving, len(adding.get(name, ()))),
            "adding": sorted(adding.get(name, ())),
            "offline": list(p.offline),
        }


def _partition_state(p: Partition, minimum: int | None, moving: bool, adding: int) -> str:
    if not p.has_leader:
        return "offline"
    if minimum is not None and len(p.isr) < minimum:
        return "under min ISR"
    if len(p.isr) < len(p.expected_isr) - adding:
        return "under-replicated"
    return "reassigning" if moving else "ok"


def _is_under_replicated(state: KafkaState) -> Filter:
    matching = {partition_key(t, p) for t, p, _ in under_replicated(state)}
    return lambda t, p: partition_key(t, p) in matching


def _is_reassigning(state: KafkaState) -> Filter:
    matching = {r.partition for r in state.reassignments or ()}
    return lambda t, p: partition_key(t, p) in matching


def _compares(state: KafkaState, test: Callable[[int, int], bool]) -> Filter:
    def compare(t: Topic, p: Partition) -> bool:
        minimum = required_in_sync(state, t.name, len(p.replicas))
        return p.has_leader and minimum is not None and test(len(p.isr), minimum)

    return compare


CONDITIONS: Mapping[str, Callable[[KafkaState], Filter]] = {
    "under_replicated": _is_under_replicated,
    "offline": lambda state: lambda t, p: not p.has_leader,
    "under_min_isr": lambda state: _compares(state, lambda isr, minimum: isr < minimum),
    "at_min_isr": lambda state: _compares(state, lambda isr, minimum: isr == minimum),
    "off_preferred": lambda state: lambda t, p: p.leader is not None and p.leader != p.replicas[0],
    "reassigning": _is_reassigning,
}
"""The filters of `partitions`."""


def topics(
    state: KafkaState, *, under_replicated_only: bool = False, by_size: bool = False, topic: str | None = None
) -> Report:
    """List the topics."""
    require(state, "topics")
    sizes: dict[str, int] = defaultdict(int)
    for d in state.log_dirs or ():
        for name, size in d.replicas.items():
            sizes[name.rpartition("-")[0]] += size
    under_replicated_counts: dict[str, int] = defaultdict(int)
    for t, _, _ in under_replicated(state):
        under_replicated_counts[t.name] += 1
    is_selected = matcher(topic, (t.name for t in state.topics or ()))
    rows = [
        {
            "topic": t.name,
            "partitions": len(t.partitions),
            "replicas": min((len(p.replicas) for p in t.partitions), default=0),
            "min_isr": min_isr(state, t.name),
            "under_replicated": under_replicated_counts[t.name],
            "offline": sum(not p.has_leader for p in t.partitions),
            "size_bytes": sizes.get(t.name, 0) if state.log_dirs is not None else None,
            "internal": t.internal,
        }
        for t in state.topics or ()
        if is_selected(t.name) and (not under_replicated_only or under_replicated_counts[t.name])
    ]
    if by_size:
        rows.sort(key=lambda row: -int(row["size_bytes"] or 0))
    columns = (
        Column("topic"),
        Column("partitions"),
        Column("replicas"),
        Column("min_isr", "min in sync"),
        Column("under_replicated", "under-replicated"),
        Column("offline"),
        Column("size_bytes", "size, all replicas", "bytes"),
        Column("internal", unit="bool", wide=True),
    )
    return Report(
        summary=f"{len(rows)} of {plural(len(state.topics or ()), 'topic')}",
        tables=(Table(name="topics", columns=columns, rows=rows),),
    )


def groups(
    state: KafkaState, *, lagging: bool = False, group: str | None = None, each_partition: bool = False
) -> Report:
    """List the consumer groups or their partitions, evaluated with the same rules as the checks."""
    require(state, "groups", "group_samples")
    is_selected = matcher(group, (g.name for g in state.groups or ()))
    matching = [
        g
        for g in group_lags(state, LagRules())
        if is_selected(g.group.name) and (not lagging or g.lag > 0 or g.left or g.condition is not Condition.OK)
    ]
    table = _group_partitions(matching) if each_partition else _groups(matching)
    return Report(
        summary=f"{len(matching)} of {plural(len(state.groups or ()), 'group')}",
        facts={"lag": sum(g.lag for g in matching)},
        tables=(table,),
    )


def _groups(matching: list[GroupLag]) -> Table:
    columns = (
        Column("group"),
        Column("state"),
        Column("condition"),
        Column("lag"),
        Column("partitions"),
        Column("worst"),
        Column("why"),
        Column("type", wide=True),
        Column("coordinator", wide=True),
    )
    rows = []
    for g in matching:
        worst = max(g.partitions, key=lambda p: (p.condition.rank, p.lag or 0), default=None)
        rows.append(
            {
                "group": g.group.name,
                "state": g.group.state,
                "condition": g.condition.value,
                "lag": g.lag,
                "partitions": len(g.partitions),
                "worst": worst.partition if worst else None,
                "why": "; ".join([*((worst.why,) if worst else ()), *_abandoned_topics(g)]) or None,
                "type": g.group.type,
                "coordinator": g.group.coordinator,
            }
        )
    return Table(name="groups", columns=columns, rows=rows)


def _abandoned_topics(group: GroupLag) -> Iterator[str]:
    if group.condition is not Condition.LEFT:
        yield from (f"{topic} is not consumed any more, {lag} behind" for topic, lag in group.left.items())


def _group_partitions(matching: list[GroupLag]) -> Table:
    columns = (
        Column("group"),
        Column("partition"),
        Column("committed"),
        Column("lag"),
        Column("condition"),
        Column("why"),
    )
    rows = (
        {
            "group": g.group.name,
            "partition": p.partition,
            "committed": p.committed,
            "lag": p.lag,
            "condition": p.condition.value,
            "why": p.why,
        }
        for g in matching
        for p in g.partitions
    )
    return Table(name="partitions", columns=columns, rows=rows)


def log_dirs(state: KafkaState, *, offline: bool = False) -> Report:
    """List the log directories."""
    require(state, "log_dirs")
    names = instance_names(state)
    rows = [
        {
            "broker": broker_label(d.broker, names),
            "path": d.path,
            "state": d.error or ("cordoned" if d.cordoned else "online"),
            "replicas": len(d.replicas),
            "size_bytes": size_bytes(d),
            "used": used_percent(d),
            "usable_bytes": d.usable_bytes,
            "total_bytes": d.total_bytes,
            "moving_in": len(d.moving_in),
        }
        for d in state.log_dirs or ()
        if not offline or d.error
    ]
    columns = (
        Column("broker"),
        Column("path"),
        Column("state"),
        Column("replicas"),
        Column("size_bytes", "Kafka's", "bytes"),
        Column("used", "volume used", "%"),
        Column("usable_bytes", "free", "bytes"),
        Column("total_bytes", "volume", "bytes", minor=True),
        Column("moving_in", wide=True),
    )
    missing = [key.partition("/")[2] for key in state.unread if key.startswith("log_dirs/")]
    summary = plural(len(rows), "log directory", "log directories")
    return Report(
        status="warning" if missing else "ok",
        summary=summary + (f"; no data from {', '.join(missing)}" if missing else ""),
        tables=(Table(name="log_dirs", columns=columns, rows=rows),),
    )
