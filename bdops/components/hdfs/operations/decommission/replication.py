"""Lower replication factors that exceed the remaining DataNodes, so that a decommission can finish."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace

from bdops.components.hdfs.client.blocks import Scanned, blocks_under
from bdops.components.hdfs.client.connect import nameservice
from bdops.components.hdfs.client.namenode import NOT_A_DIRECTORY
from bdops.components.hdfs.client.webhdfs import WebFiles
from bdops.components.hdfs.operations.decommission.feasibility import remaining_datanodes
from bdops.components.hdfs.snapshots.calls import snapshot_roots
from bdops.components.hdfs.state import BlockState, HdfsState
from bdops.core.model import Deployment
from bdops.core.shell import command
from bdops.core.units import format_list, plural
from bdops.errors import OperationFailed, Refused

OBJECT, KEY = "files", "replication"
"""The previous value in the ledger is JSON: the replication factor of each file, by path."""
MAX_FILES = 10_000
"""The plan and the journal list every file for undo, so their number is limited."""
CALL_S = 20.0
_RULE = "HDFS_LEAVE_COPIES"


@dataclass(frozen=True, slots=True, kw_only=True)
class ReplicationChange:
    """The stored change of `files` to replication factor `copies`. `files` maps each path to its current factor."""

    copies: int
    files: Mapping[str, int]


def read_replication_change(deployment: Deployment, stay: int, copies: int) -> ReplicationChange | None:
    """Walk all files and return the replication change that they need."""
    with nameservice(deployment, timeout_s=CALL_S) as client:
        namenode = client.namenodes[client.active()]
        roots = [root.path for root in snapshot_roots(namenode) if root.snapshots]
        return plan_replication_change(blocks_under(namenode, "/", Scanned()), roots, stay, copies)


def plan_replication_change(
    blocks: Iterable[BlockState], snapshot_roots: Collection[str], stay: int, copies: int
) -> ReplicationChange | None:
    """Return the change for files that need more replicas than the DataNodes that `stay`, or None.

    Raises Refused if the change would not help or affects too many files. A block keeps the highest factor of its file
    and that file's snapshots (INodeFile.getPreferredBlockReplication), and a snapshot cannot be changed.
    """
    if copies > stay:
        raise Refused(
            f"refused, nothing was changed: {plural(stay, 'DataNode')} would stay, too few for {copies} replicas",
            hint="Add a DataNode first" + (f", or use --set-replication {stay}." if stay > 1 else "."),
            code=_RULE,
        )
    files: dict[str, int] = {}
    for block in blocks:
        if block.wanted > stay and not block.striped:
            files[block.file] = block.wanted
        if len(files) > MAX_FILES:
            raise Refused(
                f"refused, nothing was changed: over {MAX_FILES} files need more than {stay} replicas, too many to "
                f"undo: {format_list(list(files)[:3])}, ...",
                hint=f"Add a DataNode first, or lower dfs.replication and run "
                f"`{command('hdfs dfs -setrep', copies, 'DIR')}`.",
                code=_RULE,
            )
    roots = tuple(f"{root.rstrip('/')}/" for root in snapshot_roots)
    if in_snapshots := [path for path in files if path.startswith(roots)]:
        raise Refused(
            f"refused, nothing was changed: {format_list(in_snapshots, 3)}: in a directory with snapshots, "
            f"which keep the "
            "old replication factor",
            hint="Add a DataNode first, or delete those snapshots. `bdops hdfs snapshot list` shows them.",
            code=_RULE,
        )
    return ReplicationChange(copies=copies, files=files) if files else None


def after_replication_change(
    state: HdfsState, datanodes: Collection[str], fewer: ReplicationChange | None
) -> HdfsState:
    """Return the state as it will be after the replication change, for the safety checks.

    Files that were created since the plan, or exist only in snapshots, still count if the state names them.
    """
    if fewer is None or state.survey is None or state.survey.wanted is None:
        return state
    if fewer.copies > len(remaining_datanodes(state, datanodes)):  # Another DataNode has gone since the plan.
        return state
    left = (replace(w, files=tuple(f for f in w.files if f not in fewer.files)) for w in state.survey.wanted)
    return replace(state, survey=replace(state.survey, wanted=tuple(w for w in left if w.files)))


def set_replication(deployment: Deployment, files: Mapping[str, int]) -> None:
    """Set replication factors by path, skipping deleted files. Raises OperationFailed or StateUnknown."""
    web = WebFiles.of(deployment)
    for path, copies in files.items():
        try:
            web.on_active("PUT", path, {"op": "SETREPLICATION", "replication": copies})
        except OperationFailed as e:
            if NOT_A_DIRECTORY not in e.message:
                raise
