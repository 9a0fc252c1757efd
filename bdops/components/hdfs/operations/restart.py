"""The order and the actions of a rolling restart, stop or start.

The order is: JournalNodes, the standby's failover controller, the standby, a failover, the former active NameNode, its
controller, and the DataNodes rack by rack. A controller that exits releases its ZooKeeper lock, which demotes an active
NameNode. So each controller restarts while its NameNode is a standby, and there is exactly one failover.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

from bdops.components.hdfs.facts.nodes import in_rolling_upgrade
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.state import RoleName, datanode_at
from bdops.core.plan import Target
from bdops.core.units import format_list, plural
from bdops.errors import Refused, UsageError

ACTIONS: Mapping[tuple[RoleName, str], tuple[str, ...]] = {
    ("journalnode", "restart"): ("restart", "roll-edits"),
    ("journalnode", "stop"): ("stop",),
    ("journalnode", "start"): ("start", "roll-edits"),
    ("namenode", "restart"): ("failover", "restart"),
    ("namenode", "stop"): ("failover", "stop"),
    ("namenode", "start"): ("start",),
    ("zkfc", "restart"): ("failover", "restart"),
    ("zkfc", "stop"): ("failover", "stop"),
    ("zkfc", "start"): ("start",),
    ("datanode", "restart"): ("shutdown-upgrade", "restart"),
    ("datanode", "stop"): ("stop",),
    ("datanode", "start"): ("start",),
}
"""A restarted JournalNode rejoins only with the next edit log segment, hence `roll-edits`."""
NO_REPLACEMENT_WARNING = (
    "there are three DataNodes and no replacement, so writers that have synced (HBase WALs) fail, unless they "
    "set dfs.client.block.write.replace-datanode-on-failure.best-effort=true"
)
"""After a sync or append, a client with three replicas needs a third DataNode again.

It waits for a restarting DataNode only on its own host (DataStreamer.shouldWaitForRestart).
"""
EXCLUDED_NODES_WARNING = (
    "a writer excludes each DataNode that was down when it began a block. With so few DataNodes, a file that "
    "stays open (HBase WALs, Flume) may run out of them and fail. Pause such writers. With five or more "
    "DataNodes, you can instead restart them one command at a time, and let the writers open new files "
    "in between"
)
"""See `failed` and `excludedNodes` in the client's DataStreamer."""
ONE_REPLACEMENT_WARNING = (
    "with four DataNodes, there is only one replacement. If the NameNode considers it too busy, a writer that "
    "has synced (HBase WALs, Flume) can fail. Pause such writers if they cannot open a new file"
)
"""Too busy means more than twice the average load (dfs.namenode.redundancy.considerLoad.factor)."""
FEW_DATANODES = 10
"""This is an estimate. With more DataNodes, a writer is unlikely to exclude nearly all of them."""
DOWN_RANKS: Mapping[RoleName, int] = {"journalnode": 0, "namenode": 1, "zkfc": 2, "datanode": 3}
"""Servers that are down start before any running one is touched, dependencies first."""
PairRanks = Mapping[RoleName, tuple[int, int]]
"""The ranks of NameNodes and controllers: on a standby's host, and on the active NameNode's."""
RESTART_RANKS: PairRanks = {"zkfc": (20, 40), "namenode": (30, 31)}
UPGRADE_RANKS: PairRanks = {"namenode": (20, 30), "zkfc": (21, 31)}
"""In an upgrade, each controller follows its NameNode, so that the standby NameNode is the canary."""


def down(view: HdfsView) -> dict[str, str]:
    """Return the reason for each instance that does not serve, or whose status is unknown."""
    reasons = {name: s.why for name, s in view.statuses.items() if s.availability != "up"}
    for name, node in view.namenodes.items():
        if name not in reasons and node.state == "initializing":
            reasons[name] = "it is starting"
    for name in view.names - view.statuses.keys():
        reasons[name] = "status unknown: " + view.state.unread.get("datanodes", "not collected")
    return reasons


def targets(
    view: HdfsView, instances: Collection[str], verb: str, ranks: PairRanks = RESTART_RANKS
) -> tuple[Target, ...]:
    """Return the ordered targets of `restart`, `stop` or `start`. Instances outside the inventory are ignored."""
    known = [view.by_name[name] for name in instances if name in view.by_name]
    can_fail_over = len(view.names_by_role("namenode")) > 1

    def target(name: str, role: RoleName) -> Target:
        actions = ACTIONS[role, verb]
        leads = is_active(view, name)
        return Target(
            name=name,
            instance=name,
            acts=tuple(a for a in actions if a != "failover" or can_fail_over),
            rank=_rank(view, name, role, verb, ranks),
            rack=rack_of(view, name),
            role=role,
            leader_last=role in ("namenode", "zkfc"),
            note="active now" if leads and role == "namenode" else "",
        )

    unordered = [target(e.name, e.role) for e in known]
    ordered = tuple(sorted(unordered, key=lambda t: (t.rank, t.rack or "", t.name)))
    return ordered if view.active else _without_active(view, ordered)


def _without_active(view: HdfsView, ordered: tuple[Target, ...]) -> tuple[Target, ...]:
    """Drop the failover for servers that are down and for the first controller, because no NameNode is active.

    Restarting that controller should elect a NameNode, so later targets may need a failover again.
    """
    first = next((t.name for t in ordered if t.role == "zkfc" and view.has_no_active), None)
    return tuple(
        replace(t, acts=tuple(a for a in t.acts if a != "failover"))
        if t.name == first or view.availability(t.name) == "down"
        else t
        for t in ordered
    )


def _rank(view: HdfsView, name: str, role: RoleName, verb: str, ranks: PairRanks) -> int:
    if verb == "start" or view.availability(name) == "down":
        return DOWN_RANKS[role]
    if role == "journalnode":
        return 10 if view.why_not_in_sync(name) else 11
    if role in ranks:
        standby, active = ranks[role]
        return active if is_active(view, name) else standby
    return 50


def rack_of(view: HdfsView, name: str) -> str | None:
    """Return the rack that the NameNode uses for placement, or else the inventory's."""
    record = view.datanodes.get(name)
    return record.rack if record and record.rack else view.by_name[name].rack


def is_active(view: HdfsView, name: str) -> bool | None:
    """Return whether the instance is the active NameNode or its controller, or None if that is unknown."""
    expected = view.by_name.get(name)
    if expected is None:
        return None
    namenode = view.partner(name, "namenode") if expected.role == "zkfc" else name
    if expected.role not in ("namenode", "zkfc") or namenode is None:
        return False
    node = view.namenodes.get(namenode)
    return None if node is None or node.error else node.state == "active"


def consequences(view: HdfsView, instances: Collection[str], verb: str) -> tuple[str, ...]:
    """Describe what clients will notice."""
    if verb == "start":
        return ()
    roles = {name: view.by_name[name].role for name in instances if name in view.by_name}
    lines = []
    if journals := [name for name, role in roles.items() if role == "journalnode"]:
        quorum = view.journal_quorum
        status = f"{len(quorum.caught_up)} of {len(quorum.configured)} accept edits now, and {quorum.needed} must"
        lines.append(f"{plural(len(journals), 'JournalNode')}, one at a time: {status}")
    if any(is_active(view, name) for name in roles):
        lines.append(f"one failover, away from {view.active[0]}: clients wait and retry for a few seconds")
    if datanodes := [name for name, role in roles.items() if role == "datanode" and name not in view.decommissioned]:
        lines += [
            _describe_datanodes(view, datanodes, verb),
            *_writer_warnings(view, datanodes),
            *_single_replica_warnings(view, datanodes),
        ]
    if in_rolling_upgrade(view.state):
        lines.append("the rolling upgrade stays open, also after a downgrade, until `bdops hdfs upgrade finalize`")
    return tuple(lines)


def _writer_warnings(view: HdfsView, datanodes: Collection[str]) -> list[str]:
    if view.no_datanode_to_spare:
        return [NO_REPLACEMENT_WARNING]
    if len(datanodes) > 1 and len(view.counted_datanodes) <= min(FEW_DATANODES, len(datanodes) + 2):
        return [EXCLUDED_NODES_WARNING]
    return [ONE_REPLACEMENT_WARNING] if len(view.counted_datanodes) == 4 else []


def _describe_datanodes(view: HdfsView, datanodes: Collection[str], verb: str) -> str:
    racks = {rack_of(view, n) for n in datanodes}
    blocks = sum(view.datanodes[n].blocks for n in datanodes if n in view.datanodes)
    effect = (
        "local writers wait for the restart, other writers continue without the DataNode, and readers use "
        "other replicas"
    )
    if verb == "stop":
        effect = (
            "writers continue without the DataNode, readers use other replicas, and HDFS re-replicates once it is dead"
        )
    return f"{plural(len(datanodes), 'DataNode')} on {plural(len(racks), 'rack')} with {blocks} replicas: {effect}"


def _single_replica_warnings(view: HdfsView, datanodes: Collection[str]) -> list[str]:
    survey = view.state.survey
    singles = [s for s in (survey.single if survey else ()) if datanode_at(view.state, s.address) in datanodes]
    if not singles:
        return []
    files = [f for s in singles for f in s.files]
    shown = format_list(files, 5)
    return [f"{plural(sum(s.blocks for s in singles), 'block')} with one replica cannot be read meanwhile: {shown}"]


def choose_standby(view: HdfsView, wanted: str | None = None) -> tuple[str | None, str]:
    """Return a standby that can take over now, which must be `wanted` if given.

    Otherwise return None and the reason.
    """
    if len(view.active) != 1:
        return None, f"{len(view.active)} NameNodes are active"
    reasons = []
    for name in [wanted] if wanted else [n for n in view.names_by_role("namenode") if n not in view.active]:
        zkfc = view.partner(name, "zkfc")
        why = view.why_not_ready(name)
        if why is None and zkfc is None:
            why = "the inventory has no failover controller on its host"
        if why is None and zkfc is not None and view.availability(zkfc) != "up":
            why = f"its failover controller does not respond: {view.statuses[zkfc].why}"
        if why is None:
            return name, ""
        reasons.append(f"{name}: {why}")
    return None, "; ".join(reasons) or "there is no other NameNode"


def failover_targets(view: HdfsView, to: str | None) -> tuple[Target, ...]:
    """Return the target of `bdops hdfs failover`, or none if `to` (a host, NameNode ID or instance) is already active.

    Raises UsageError when there is no such NameNode, and Refused when it cannot take over now.
    """
    wanted = None
    if to is not None:
        namenodes = view.state.expected_of("namenode")
        wanted = next((e.name for e in namenodes if to in (e.host, e.nn_id, e.name, e.address)), None)
        if wanted is None:
            known = ", ".join(e.host for e in namenodes)
            raise UsageError(f"--to {to}: no such NameNode", hint=f"The NameNodes are on {known}.")
    if len(view.active) != 1:
        roles = ", ".join(f"{n.instance} is {n.state or n.error}" for n in view.namenodes.values())
        raise Refused(f"{len(view.active)} NameNodes are active: {roles}", hint="bdops hdfs status", code="HDFS_ACTIVE")
    if wanted == view.active[0]:
        return ()
    name, why = choose_standby(view, wanted)
    if name is None:
        raise Refused(f"no NameNode can take over: {why}", hint="bdops hdfs status", code="HDFS_STANDBY")
    note = f"{view.active[0]} -> {name}"
    args = {"from": view.active[0], "to": name}
    return (Target(name="failover", acts=("failover",), role="namenode", note=note, args=args),)
