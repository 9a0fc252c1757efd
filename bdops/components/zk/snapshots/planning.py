"""Plan snapshot creation, restore tests, restores and imports, and run the read-only snapshot commands."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from datetime import datetime
from pathlib import Path
from typing import Any

from bdops.components.zk.snapshots.diff import TreeDiff, diff_trees
from bdops.components.zk.snapshots.logical import Exported, check_export, export_lines, write_new
from bdops.components.zk.snapshots.rebuild import rebuild_targets
from bdops.components.zk.snapshots.repository import Import, ZkRepository, source_servers
from bdops.components.zk.snapshots.restore import PreRestoreArgs, RestoreArgs
from bdops.components.zk.snapshots.risks import REPLAYS_LOG
from bdops.components.zk.snapshots.server_files import replays_log, sends_snapshots
from bdops.components.zk.state import ZkState
from bdops.core.model import Instance
from bdops.core.plan import GATE, Target
from bdops.core.report import Report
from bdops.errors import ConfigError
from bdops.snapshots.arguments import CreateArgs, TempServerArgs
from bdops.snapshots.planning import Proposal, RequestInfo, create
from bdops.snapshots.pre_restore import pre_restore_reason
from bdops.snapshots.record import COMPARE, SnapshotRecord
from bdops.snapshots.reports import verification_report
from bdops.snapshots.targets import create_target, find_good, restore_target, restore_test_target
from bdops.transport.file_transfer import local_file
from bdops.transport.ssh.pool import SshPool


def plan_create(
    repository: ZkRepository, state: ZkState, id: str, request: RequestInfo, accepted: Collection[str] = ()
) -> Proposal:
    """Plan a snapshot of the most up-to-date server. Raise ConfigError if no server can provide one."""
    require_snapshot_source(state, repository.deployment.instances, accepted)
    return create(repository, id, request, "the whole tree to")


def can_snapshot(state: ZkState, instances: Sequence[Instance]) -> bool:
    """Return False if no running server sends snapshots or allows an SSH login to copy its files."""
    known = {instance.name: instance for instance in instances}
    servers = [(known[server.name], server.version) for server in source_servers(state)]
    return not servers or any(not i.host.ssh.none or sends_snapshots(version, i.settings) for i, version in servers)


def require_snapshot_source(state: ZkState, instances: Sequence[Instance], accepted: Collection[str] = ()) -> None:
    """Raise ConfigError if no server can send a snapshot and no host allows copying its files."""
    if can_snapshot(state, instances):
        return
    if not any(replays_log(server.version, instances[0].settings) for server in source_servers(state)):
        raise ConfigError(
            "no server can send snapshots, and their files cannot be copied because the hosts have `ssh: none`",
            hint="Upgrade to ZooKeeper 3.9.4 and set `admin_port` in the inventory, or allow SSH logins.",
            code="ZK_NO_WAY_TO_SNAPSHOTS",
        )
    if REPLAYS_LOG not in accepted:
        raise ConfigError(
            "no server can send snapshots without risk to its tree (ZOOKEEPER-4872), and no host allows an SSH login",
            hint=f"Upgrade to ZooKeeper 3.9.4, or stop all writes and add --accept-risk {REPLAYS_LOG}.",
            code="ZK_NO_WAY_TO_SNAPSHOTS",
        )


def plan_restore_test(
    repository: ZkRepository, snapshot: str | None, at: datetime, server: Callable[[SnapshotRecord], TempServerArgs]
) -> Proposal:
    """Plan a restore test on a temporary server. `server` returns that server's arguments."""
    record = find_good(repository.records(), snapshot)
    return Proposal(
        (
            restore_test_target(
                record, server(record), "start a temporary server from it, compare, remove the server", at
            ),
        )
    )


def verify_snapshots(repository: ZkRepository, snapshot: str | None) -> Report:
    """Read one snapshot, or all of them, and report whether each is intact."""

    def read(record: SnapshotRecord) -> dict[str, Any]:
        summary = repository.verify(record)
        consistent = record.state.get("consistent")
        return {
            "zxid": record.state.get("zxid"),
            "znodes": summary.znodes,
            "digest": f"{summary.digest:#x}",
            "why": None if consistent else "not point-in-time: clients wrote while it was taken",
        }

    return verification_report(repository.files, snapshot, read, ("zxid", "znodes", "digest"))


def plan_rebuild(repository: ZkRepository, pool: SshPool, snapshot: str, request: RequestInfo) -> Proposal:
    """Plan to install a snapshot in the data directories of an ensemble that has lost its data."""
    record = find_good(repository.records(), snapshot)
    summary = repository.verify(record)
    stamp = f"{request.at:%Y%m%d-%H%M%S}"
    targets = rebuild_targets(repository.deployment, pool, record, stamp, summary)
    return Proposal(targets, replaces=f"all data of {repository.deployment.cluster}")


def plan_restore(record: SnapshotRecord, cluster: str, restarts: Sequence[Target], request: RequestInfo) -> Proposal:
    """Plan to replace the tree of a running ensemble with a snapshot.

    The job saves the current tree, restores every server, restarts them and compares their trees. Without the restart,
    an election would bring the old tree back (see restore.py).
    """
    zxid = record.state["zxid"]
    before = PreRestoreArgs(
        id=request.dated(f"{cluster}-before"),
        destination=record.destination,
        by=request.by,
        reason=pre_restore_reason(record.id),
        hold=pre_restore_reason(record.id),
        restored_zxid=zxid,
    )
    kept = create_target(before, "the current tree")
    restored = RestoreArgs(
        id=record.id,
        destination=record.destination,
        taken_at=record.taken_at.isoformat(),
        restored_zxid=zxid,
        before=before.id,
    )
    target = restore_target(restored, f"{record.state['znodes']:,} znodes to every server; no client may be connected")
    last = replace(target, name=f"{record.id} compared", acts=(COMPARE,), note="compare the trees after the restart")
    targets = (
        replace(kept, acts=(GATE, *kept.acts)),
        replace(target, acts=(GATE, *target.acts), rank=1),
        *(replace(t, rank=2 + t.rank) for t in restarts),
        replace(last, rank=3 + max(t.rank for t in restarts)),
    )
    return Proposal(targets, replaces=f"all data of {cluster}")


def snapshot_before_import(repository: ZkRepository, file: Path, request: RequestInfo) -> CreateArgs:
    """Describe the held snapshot that saves the znodes which an import overwrites."""
    reason = pre_restore_reason(file.name)
    name = request.dated(f"{repository.deployment.cluster}-before")
    return CreateArgs(id=name, destination=repository.destination, by=request.by, reason=reason, hold=reason)


def plan_import(file: Path, under: str | None, *, overwrite: bool, before: CreateArgs | None = None) -> Proposal:
    """Create the znodes of an export, after taking the snapshot `before`. Raises ConfigError for an invalid file."""
    root, count = check_export(file)
    where = under or root
    args = Import(
        id=file.name,
        destination=str(file.parent),
        export=str(file),
        under=where,
        overwrite=overwrite,
        sha256=local_file(file).sha256,
        saved_in=before,
    )
    note = f"{count:,} znodes at {where}; those that differ are {'overwritten' if overwrite else 'kept'}"
    target = restore_target(args, note)
    if before is None:
        return Proposal((target,))
    return Proposal((create_target(before, "the current tree, held until it is released"), replace(target, rank=1)))


@contextmanager
def diff_snapshots(
    repository: ZkRepository, before: str, after: str | None, *, root: str, ephemerals: bool
) -> Iterator[TreeDiff]:
    """Compare two snapshots, or a snapshot and the live tree if `after` is None."""
    known = repository.records()
    first, second = find_good(known, before), find_good(known, after) if after else None
    names = (first.id, second.id if second else "the live tree")
    with (
        repository.nodes(first) as old,
        repository.nodes(second) as new,
        diff_trees(old, new, root=root, ephemerals=ephemerals, names=names) as diff,
    ):
        yield diff


def export(repository: ZkRepository, source: str | None, root: str, file: Path) -> Exported:
    """Write a subtree of a snapshot, or of the live tree if `source` is None, to a new file."""
    record = find_good(repository.records(), source) if source else None
    totals = Exported()
    with repository.nodes(record) as nodes:
        write_new(file, export_lines(nodes, root, record.id if record else "live", totals))
    return totals
