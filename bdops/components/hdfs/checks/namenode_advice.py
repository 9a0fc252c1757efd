"""What to do when no NameNode is active, or no checkpoint arrives: by what its servers say, not in general. Pure."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import timedelta

from bdops.components.hdfs.facts.versions import slows_with_age
from bdops.components.hdfs.state import HdfsState, JournalNodeState, NameNodeState
from bdops.core.quorum import Quorum
from bdops.core.shell import command
from bdops.core.units import format_list, plural

CHECKPOINT_NOW = "`hdfs dfsadmin -safemode enter`, `-saveNamespace`, `-safemode leave`"
WHO_ASKS = (
    "find out who asks so much: TopUserOpCounts on the NameNode's page "
    "`/jmx?qry=Hadoop:service=NameNode,name=FSNamesystemState`"
)
AGED = timedelta(days=7)
"""A NameNode that has run for less is not slow with age."""
REPORTS = timedelta(minutes=30)
"""For so long after its start a NameNode may be busy with the block reports of all DataNodes."""
FULL_HEAP = 0.9
SLOW_JOURNAL_S = 1.0
RESTORE = (
    "Run `hdfs dfsadmin -restoreFailedStorage true`, then `hdfs dfsadmin -rollEdits`. A new, empty disk needs more "
    "steps: see `bdops docs HDFS_NAME_DIR_FAILED`"
)
"""FSEditLog.startLogSegment and FSImage.saveNamespace bring back what works again (NNStorage.restoreFailedStorage)."""


def not_to_be_finalised(state: HdfsState) -> str | None:
    """Why an upgrade keeps its way back for now; None where nothing speaks against giving it up."""
    lost = sum(c.missing for c in (state.replicated_blocks, state.ec_groups) if c)
    if lost:
        return (
            f"do not finalise it now: {plural(lost, 'block')} cannot be read, and what the DataNodes keep of the time "
            "before may be the last copy. See HDFS_MISSING_BLOCKS first"
        )
    if state.replicated_blocks is None or state.ec_groups is None:
        return "do not finalise it now: whether blocks are missing is not known. See `bdops hdfs status` first"
    if any(n.state == "active" and n.safe_mode for n in state.namenodes or ()):
        return "do not finalise it now: in safe mode nobody knows whether blocks are missing. See HDFS_SAFE_MODE first"
    new = next((n.version for n in state.namenodes or () if n.state == "active"), None)
    versions = [n.version for n in state.namenodes or ()] + [d.version for d in state.datanodes or () if d.live]
    if new and (old := [v for v in versions if v and v != new]):
        return (
            f"do not finalise it now: {plural(len(old), 'server')} with {format_list(sorted(set(old)))}, "
            f"and the active "
            f"NameNode {new}. Bring all to the newest first: `bdops hdfs status` and `datanodes -v` show the versions"
        )
    return None


def candidates(state: HdfsState) -> tuple[NameNodeState, ...]:
    """The NameNodes that may become active. An observer does not, and has no failover controller (HDFS-12943)."""
    hosts = {e.host for e in state.expected_of("zkfc")}
    without = {e.name for e in state.expected_of("namenode") if hosts and e.host not in hosts}
    return tuple(n for n in state.namenodes or () if n.state != "observer" and not (n.error and n.instance in without))


def without_active(state: HdfsState) -> str | None:
    """The first thing that keeps a NameNode from becoming active; None when that is not seen."""
    nodes = candidates(state)
    journals = state.journalnodes or ()
    quorum = Quorum.of((j.instance for j in journals), (j.instance for j in journals if not j.error))
    if journals and not quorum.has_majority:
        lost = [j.instance for j in journals if j.error]
        return (
            f"start the JournalNodes first: {format_list(lost)}; without a majority of them no NameNode becomes active"
        )
    starting = [n.instance for n in nodes if n.state == "initializing"]
    if starting and not any(n.state == "standby" for n in nodes):
        return f"wait for {format_list(starting)}: it loads its image and edits, and a restart would begin that anew"
    if nodes and all(n.error_kind == "not_running" for n in nodes):
        if not journals:
            return "see HDFS_NAMENODE_DOWN: no NameNode runs"
        return (
            "all NameNodes have ended: they do that when they cannot write to a majority of the JournalNodes. See that "
            "the disks of these have room (a JournalNode with a full disk still answers), then start the NameNodes"
        ) + ("; if they end again: the JournalNodes differ, see HDFS_JOURNAL_QUORUM" if fewer_edits(journals) else "")
    return _controllers(state, [n for n in nodes if not n.error])


def fewer_edits(nodes: Sequence[JournalNodeState]) -> dict[str, tuple[int, int]]:
    """JournalNodes that have fewer edits than another: the last transaction there, and the last of all."""
    last = {n.instance: n.last_txid for n in nodes if n.last_txid is not None}
    newest = max(last.values(), default=0)
    return {name: (txid, newest) for name, txid in last.items() if txid < newest}


def of_two_active(state: HdfsState) -> str | None:
    """Which one to stop: the JournalNodes obey the newer alone, and the other writes no more (their epochs)."""
    told = [(n.last_txid, n.instance) for n in state.namenodes or () if n.state == "active" and n.last_txid is not None]
    oldest, newest = min(told, default=(0, "")), max(told, default=(0, ""))
    if len(told) < 2 or oldest[0] == newest[0]:
        return None
    return (
        f"stop {oldest[1]}: it ends at transaction {oldest[0]}, and {newest[1]} has written {newest[0]}. Then see in "
        "the logs of the failover controllers why it was not fenced"
    )


def _controllers(state: HdfsState, nodes: Sequence[NameNodeState]) -> str | None:
    """What the failover controllers lack, where NameNodes are there to become active."""
    if nodes and all(n.safe_mode for n in nodes):
        return "see HDFS_SAFE_MODE first: all NameNodes that run are in safe mode"
    if not nodes or state.zkfcs is None:
        return None
    if not state.zkfcs:
        ids = {e.name: e.nn_id for e in state.expected_of("namenode")}
        who = ids.get(nodes[0].instance) or "ID"
        activate = command("hdfs haadmin -transitionToActive", who)
        return f"there are no failover controllers in the inventory; without any: `{activate}`"
    if down := [z.instance for z in state.zkfcs if z.error]:
        return (
            f"start the failover controllers: {format_list(down)}; then `bdops zk check`, for they need "
            f"ZooKeeper. If they "
            "end again with `Parent znode does not exist`: `hdfs zkfc -formatZK`, once, then start them"
        )
    return (
        "the failover controllers run, and make none active: see `bdops zk check`, then their logs (fencing "
        "that fails, a lost session of ZooKeeper); then restart them, one after the other"
    )


def for_down(state: HdfsState) -> str | None:
    """What to do with NameNodes that do not answer, where that depends on how the others are."""
    down = [n for n in state.namenodes or () if n.error and n.error_kind != "refused"]
    if down and all(n.error_kind == "silent" for n in down):
        return "it may run, and hang: before you start or kill anything see `jstack PID` and its garbage collection log"
    if any(n.error_kind == "answered" for n in down):
        return (
            "it runs, and answers with an error: read that first. A restart does not help against a wrong user, or "
            "while it still starts"
        )
    if not down:
        return None
    if not any(n.state == "active" for n in state.namenodes or ()):
        return (
            "read the last FATAL or ERROR lines of its log (of a pod: `kubectl logs POD --previous`), then start it. "
            "Format no NameNode, whatever the log says: that makes an empty file system. `not formatted` or `does not "
            "exist` is a disk that is not mounted, or a directory that was moved"
        )
    if state.rolling_upgrade and state.rolling_upgrade.under_way:
        # HDFS-17396: it comes without the image to roll back to, and writes over VERSION.
        return (
            "read its log, then start it with `-rollingUpgrade started`. No `-bootstrapStandby` before the upgrade is "
            "finalised: the way back could be lost"
        )
    return (
        "read its log, then start it: an old `epoch`, or `Timed out waiting` for a quorum, is no damage. If it ends "
        "again while it reads edits (`gap in the edit log`): do not restart the active NameNode, which "
        f"may end too. Make a checkpoint there ({CHECKPOINT_NOW}), then `hdfs namenode -bootstrapStandby` here"
    )


def for_queue(state: HdfsState, slow: Collection[str]) -> str | None:
    """What to do where calls wait for these NameNodes, by the cause that is seen; None: what the check says of all."""
    nodes = [n for n in state.namenodes or () if n.instance in slow]
    if nodes and all(n.started_at and state.taken_at - n.started_at < REPORTS for n in nodes):
        return "wait: it has just started, and all DataNodes tell it of their blocks"
    if full := [n.instance for n in nodes if (n.heap_used_bytes or 0) > FULL_HEAP * (n.heap_max_bytes or 1 << 60)]:
        return (
            f"see HDFS_NAMENODE_HEAP first: for want of memory garbage is collected all the time on {format_list(full)}"
        )
    if nodes and all(n.state == "standby" for n in nodes):
        return (
            "clients do not feel it, for it is a standby: do not fail over to it before it is mended. It is busy with "
            "edits or block reports, stands still for garbage collection (HDFS_NAMENODE_PAUSES), or has a slow disk: "
            "see its log, and `iostat -x` there"
        )
    if _journals_are_slow(state):
        return "see HDFS_JOURNAL_LAG first: every write waits for a majority of the JournalNodes, and these are slow"
    old = [n for n in nodes if n.started_at and slows_with_age(n.version) and state.taken_at - n.started_at > AGED]
    if not old:
        return None
    return (
        f"{WHO_ASKS}. If nobody does: a NameNode of Hadoop {old[0].version} may get slower the longer it runs, until "
        f"3.2.3 and 3.3.2. Restart the standby, fail over to it, then restart "
        f"{format_list([n.instance for n in old])}: "
        "`bdops hdfs restart` does it in that order"
    )


def _journals_are_slow(state: HdfsState) -> bool:
    """Whether so many JournalNodes lag that the active NameNode has to wait for one of these."""
    streams = state.journal_streams or ()
    late = sum(1 for s in streams if s.out_of_sync or s.behind_s >= SLOW_JOURNAL_S)
    return bool(streams) and late > (len(streams) - 1) // 2


def _of_standbys(state: HdfsState, standbys: Sequence[NameNodeState]) -> str | None:
    """A standby makes checkpoints for itself first, and then sends them to the active one (StandbyCheckpointer)."""
    mine = max((n.checkpoint_txid or 0 for n in state.namenodes or () if n.state == "active"), default=None)
    if mine is None:
        return None
    if ahead := [n.instance for n in standbys if (n.checkpoint_txid or 0) > mine]:
        return (
            f"checkpoints are made by {format_list(ahead)}, and the active NameNode does not get them: "
            f"read the log there "
            "for `TransferFsImage`. They are sent to dfs.namenode.http-address (or https-address) of the active one, "
            "whose name directories need room for one more image"
        )
    if held := [n.instance for n in standbys if n.safe_mode]:
        return f"see HDFS_SAFE_MODE: no checkpoints are made in safe mode, as on {format_list(held)}"
    return (
        f"read the log of {format_list([n.instance for n in standbys])} for `StandbyCheckpointer`: it "
        f"runs, and makes no "
        "checkpoint (no room in its name directories, or too little heap). Do not restart the active NameNode before "
        f"there is one; if none comes: {CHECKPOINT_NOW}, while nobody can write"
    )


def for_checkpoints(state: HdfsState, behind: int | None) -> str | None:
    """Why the checkpoints do not come, where it is seen."""
    nodes = state.namenodes or ()
    edits = plural(behind, "transaction") if behind is not None else "all edits since"
    if failed := sorted({n.instance for n in nodes if n.failed_name_dirs}):
        return f"bring back the name directories of {format_list(failed)} first, see HDFS_NAME_DIR_FAILED"
    if len(nodes) == 1:
        return (
            "see that the SecondaryNameNode runs, and read its log: with one NameNode it makes the checkpoints. If "
            f"there is none: {CHECKPOINT_NOW}, again and again; nobody can write meanwhile. Do not restart the "
            f"NameNode before: it would have to read {edits} again"
        )
    if standbys := [n for n in nodes if n.state == "standby"]:
        return _of_standbys(state, standbys)
    if not any(n.state == "active" for n in nodes):
        return None
    away = [n.instance for n in candidates(state) if n.state != "active"]
    who = f" ({format_list(away)})" if away else ""
    return (
        f"start the standby{who}: it makes the checkpoints. Do not restart the active NameNode before: it "
        f"would have to read {edits} again. If the standby does not come: {CHECKPOINT_NOW} on the active one; "
        "nobody can write meanwhile"
    )
