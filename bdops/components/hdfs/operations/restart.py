"""What is done to which instance, and in which order. Pure.

JournalNodes; the failover controller of the standby; the standby; the failover, and the former active one; its
controller; DataNodes, rack by rack. A controller gives up its lock in ZooKeeper when it ends, and with it the
active NameNode: each is restarted while its NameNode is a standby, so that there is one failover, the wanted one.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.state import RoleName, datanode_at
from bdops.core.plan import Target
from bdops.core.units import format_list, plural
from bdops.errors import Refused, UsageError

ACTS: Mapping[tuple[RoleName, str], tuple[str, ...]] = {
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
"""A JournalNode that was away takes edits again with the next segment of the edit log only, hence `roll-edits`."""
SYNCED = (
    "three DataNodes serve, and none can take the place of one that goes: writers that have synced (HBase's logs) "
    "fail, unless dfs.client.block.write.replace-datanode-on-failure.best-effort is true for them"
)
"""A client of three copies that has synced or appended wants a third DataNode again (its `policy` DEFAULT, in
hdfs-default.xml). It waits for one that restarts on its own host alone (DataStreamer.shouldWaitForRestart)."""
SHUNNED = (
    "a writer shuns each DataNode that was away when it began a block. With so few DataNodes, a file that stays open "
    "(HBase's logs, Flume) may run out of them and fail. Pause such writers. With five DataNodes or more, you can "
    "instead restart each by its own command, and let the writers open new files in between"
)
"""Seen with Hadoop 3.5's client on four DataNodes. See `failed` and `excludedNodes` in its DataStreamer."""
ONE_SPARE = (
    "of four DataNodes, only one can take the place of the one that goes. If the NameNode finds it too busy, a writer "
    "that has synced (HBase's logs, Flume) can fail. Pause such writers if they cannot open a new file"
)
"""Seen in the lab. Too busy is over twice the average (`dfs.namenode.redundancy.considerLoad.factor`)."""
FEW_DATANODES = 10
"""A guess: with more, a writer is unlikely to meet nearly all of them while they are away."""
DOWN_RANKS: Mapping[RoleName, int] = {"journalnode": 0, "namenode": 1, "zkfc": 2, "datanode": 3}
"""What is down is started before anything that is up is touched; what others need first."""


def down(view: HdfsView) -> dict[str, str]:
    """Who does not serve, or of whom that is not known, and why."""
    found = {name: s.why for name, s in view.stands.items() if s.how != "up"}
    for name, node in view.namenodes.items():
        if name not in found and node.state == "initializing":
            found[name] = "it is starting"
    for name in view.names - view.stands.keys():
        found[name] = "nothing is known of it: " + view.state.unread.get("datanodes", "it was not read")
    return found


def targets(view: HdfsView, instances: Collection[str], verb: str) -> tuple[Target, ...]:
    """The targets of `restart`, `stop` or `start`; `instances` that the inventory does not have are left out."""
    known = [view.by_name[name] for name in instances if name in view.by_name]
    can_fail_over = len(view.of_role("namenode")) > 1

    def target(name: str, role: RoleName) -> Target:
        acts = ACTS[role, verb]
        leads = leads_now(view, name)
        return Target(
            name=name,
            instance=name,
            acts=tuple(a for a in acts if a != "failover" or can_fail_over),
            rank=_rank(view, name, role, verb),
            rack=rack_of(view, name),
            role=role,
            leader_last=role in ("namenode", "zkfc"),
            note="active now" if leads and role == "namenode" else "",
        )

    found = [target(e.name, e.role) for e in known]
    ordered = tuple(sorted(found, key=lambda t: (t.rank, t.rack or "", t.name)))
    return ordered if view.active else _without_active(view, ordered)


def _without_active(view: HdfsView, ordered: tuple[Target, ...]) -> tuple[Target, ...]:
    """Without an active NameNode a failover fails: none for those that are down, nor for the first controller.

    The restart of that one is to make a NameNode active. What comes after it may need a failover again.
    """
    first = next((t.name for t in ordered if t.role == "zkfc" and view.nobody_leads), None)
    return tuple(
        replace(t, acts=tuple(a for a in t.acts if a != "failover"))
        if t.name == first or view.how(t.name) == "down"
        else t
        for t in ordered
    )


def _rank(view: HdfsView, name: str, role: RoleName, verb: str) -> int:
    if verb == "start" or view.how(name) == "down":
        return DOWN_RANKS[role]
    if role == "journalnode":
        return 10 if view.why_not_in_sync(name) else 11
    if role == "zkfc":
        return 40 if leads_now(view, name) else 20
    if role == "namenode":
        return 31 if leads_now(view, name) else 30
    return 50


def rack_of(view: HdfsView, name: str) -> str | None:
    """The rack by which blocks are placed: the NameNode's, and the inventory's for what it does not know."""
    record = view.datanodes.get(name)
    return record.rack if record and record.rack else view.by_name[name].rack


def leads_now(view: HdfsView, name: str) -> bool | None:
    """Whether it is the active NameNode, or the controller of that; None when the NameNode does not say."""
    expected = view.by_name.get(name)
    if expected is None:
        return None
    namenode = view.partner(name, "namenode") if expected.role == "zkfc" else name
    if expected.role not in ("namenode", "zkfc") or namenode is None:
        return False
    node = view.namenodes.get(namenode)
    return None if node is None or node.error else node.state == "active"


def consequences(view: HdfsView, instances: Collection[str], verb: str) -> tuple[str, ...]:
    """What clients will notice of it."""
    by_role: dict[RoleName, list[str]] = {}
    for name in instances:
        if name in view.by_name:
            by_role.setdefault(view.by_name[name].role, []).append(name)
    lines = []
    if verb != "start":
        if journals := by_role.get("journalnode"):
            lines.append(f"{plural(len(journals), 'JournalNode')}, one at a time: {_journal_words(view)}")
        moved = [n for role in ("namenode", "zkfc") for n in by_role.get(role, ()) if leads_now(view, n)]
        if moved:
            lines.append(
                f"one failover, away from {view.active[0]}: clients try again for some seconds, and wait meanwhile"
            )
        if datanodes := [n for n in by_role.get("datanode", ()) if n not in view.decommissioned]:
            lines.append(_datanode_words(view, datanodes, verb))
            if view.no_datanode_to_spare:
                lines.append(SYNCED)
            elif len(datanodes) > 1 and len(view.counted_datanodes) <= min(FEW_DATANODES, len(datanodes) + 2):
                lines.append(SHUNNED)
            elif len(view.counted_datanodes) == 4:
                lines.append(ONE_SPARE)
            lines += _single_words(view, datanodes)
    return tuple(lines)


def _journal_words(view: HdfsView) -> str:
    quorum = view.journal_quorum
    return f"{len(quorum.caught_up)} of {len(quorum.configured)} take edits now, {quorum.needed} must"


def _datanode_words(view: HdfsView, datanodes: Collection[str], verb: str) -> str:
    racks = {rack_of(view, n) for n in datanodes}
    blocks = sum(view.datanodes[n].blocks for n in datanodes if n in view.datanodes)
    away = (
        "writers on its host wait for it to come back (it announces its restart), others go on without it, "
        "readers read other copies"
    )
    if verb == "stop":
        away = "writers go on without it, readers read other copies; the NameNode makes new ones when it counts as dead"
    return (
        f"{plural(len(datanodes), 'DataNode')} on {plural(len(racks), 'rack')} with {blocks} copies of blocks: {away}"
    )


def _single_words(view: HdfsView, datanodes: Collection[str]) -> list[str]:
    survey = view.state.survey
    mine = [s for s in (survey.single if survey else ()) if datanode_at(view.state, s.address) in datanodes]
    if not mine:
        return []
    files = [f for s in mine for f in s.files]
    shown = format_list(files, 5)
    return [f"{plural(sum(s.blocks for s in mine), 'block')} of one copy cannot be read meanwhile: {shown}"]


def heir(view: HdfsView, wanted: str | None = None) -> tuple[str | None, str]:
    """The standby that can take over now, the wanted one if one is; or None, and why."""
    if len(view.active) != 1:
        return None, f"{len(view.active)} NameNodes are active"
    reasons = []
    for name in [wanted] if wanted else [n for n in view.of_role("namenode") if n not in view.active]:
        zkfc = view.partner(name, "zkfc")
        why = view.why_not_ready(name)
        if why is None and zkfc is None:
            why = "the inventory has no failover controller on its host"
        if why is None and zkfc is not None and view.how(zkfc) != "up":
            why = f"its failover controller does not answer: {view.stands[zkfc].why}"
        if why is None:
            return name, ""
        reasons.append(f"{name}: {why}")
    return None, "; ".join(reasons) or "there is no other NameNode"


def failover_targets(view: HdfsView, to: str | None) -> tuple[Target, ...]:
    """The target of `bdops hdfs failover`; none when `to` (a host, a NameNode's id or an instance) is active already.

    Raises UsageError when there is no such NameNode, Refused when it cannot take over now.
    """
    wanted = None
    if to is not None:
        namenodes = view.state.expected_of("namenode")
        wanted = next((e.name for e in namenodes if to in (e.host, e.nn_id, e.name, e.address)), None)
        if wanted is None:
            known = ", ".join(e.host for e in namenodes)
            raise UsageError(f"--to {to}: no NameNode is there", hint=f"the NameNodes are on {known}")
    if len(view.active) != 1:
        said = ", ".join(f"{n.instance} is {n.state or n.error}" for n in view.namenodes.values())
        raise Refused(f"{len(view.active)} NameNodes are active: {said}", hint="bdops hdfs status", code="HDFS_ACTIVE")
    if wanted == view.active[0]:
        return ()
    name, why = heir(view, wanted)
    if name is None:
        raise Refused(f"no NameNode can take over: {why}", hint="bdops hdfs status", code="HDFS_STANDBY")
    note = f"{view.active[0]} -> {name}"
    args = {"from": view.active[0], "to": name}
    return (Target(name="failover", acts=("failover",), role="namenode", note=note, args=args),)
