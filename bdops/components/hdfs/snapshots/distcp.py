"""Plan an incremental copy of a snapshot to another cluster: the distcp command and its preconditions.

The copy runs on the cluster's YARN. `distcp -diff` (HDFS-7535, HDFS-8828) takes the changes from the NameNode instead
of comparing both trees. It falls back or fails if the target differs from the older snapshot, so that is checked first.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from urllib.parse import urlsplit

from bdops.components.hdfs.client.namenode import NameNode, Nameservice
from bdops.components.hdfs.snapshots import calls
from bdops.components.hdfs.snapshots.calls import Snapshot
from bdops.components.hdfs.snapshots.metadata import supports_acls
from bdops.core.model import Cluster, Deployment
from bdops.core.report import Column, Report, Table
from bdops.core.shell import command
from bdops.errors import UsageError
from bdops.transport.hadoop.globs import literal

PRESERVED = "-pugpxb"
"""These flags preserve owner, group, permissions, extended attributes and block size.

Checksums depend on the block size.
"""
ON_TARGET = "   # on the target's cluster"
CHECK_MANUALLY = "the target is not in the inventory; check it manually"
COMPARED_SNAPSHOTS = 5
"""This many of the target's newest snapshots are compared with its live directory."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Side:
    """The source or target directory.

    `changed_since` says for the target's newest snapshots whether it has changed since. `acls` means that the NameNode
    supports ACLs, and `empty` that the directory is known to have no entries.
    """

    uri: str
    snapshots_allowed: bool = True
    snapshots: tuple[Snapshot, ...] = ()
    changed_since: Mapping[str, bool] = field(default_factory=dict)
    acls: bool = False
    empty: bool = False

    def names(self) -> set[str]:
        return {s.name for s in self.snapshots}


@dataclass(frozen=True, slots=True)
class Condition:
    """A precondition, whether it holds (None if unknown), and the reason or remedy."""

    text: str
    holds: bool | None
    detail: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class CopyPlan:
    """The command lines of a copy, in order. If `older` is None, everything is copied."""

    older: str | None
    newer: str
    command: tuple[str, ...]
    steps: tuple[str, ...]
    conditions: tuple[Condition, ...]

    @property
    def holds(self) -> bool | None:
        """Return False if any condition fails, None if any is unknown, and True otherwise."""
        answers = [c.holds for c in self.conditions]
        return False if False in answers else None if None in answers else True


def find_deployment(clusters: Iterable[Cluster], target_uri: str) -> Deployment | None:
    """Return the deployment that a URI refers to, or None. Raises UsageError unless it names a directory."""
    parts = urlsplit(target_uri)
    if parts.scheme not in ("hdfs", "webhdfs", "swebhdfs") or not parts.netloc or not parts.path.strip("/"):
        raise UsageError(f"{target_uri} is not a directory in a cluster", hint="Use the form hdfs://NAMESERVICE/DIR.")
    deployments = (d for c in clusters for d in c.deployments if d.component == "hdfs")
    return next((d for d in deployments if d.settings.nameservice == parts.netloc), None)


def plan(
    source: Side, target: Side | None, target_uri: str, *, older: str | None, newer: str | None, options: Sequence[str]
) -> CopyPlan:
    """Plan the commands that bring the target from the older snapshot to the newer one.

    `newer` defaults to the source's newest snapshot, and `older` to the newest earlier one that both sides have.
    `target` is None if it is not in the inventory. Raises UsageError when there is nothing to copy.
    """
    by_age = sorted(source.snapshots, key=lambda s: (s.taken_at, s.id))
    new = _select_newer(source.uri, by_age, newer)
    if older is None and target is not None:
        older = next((s.name for s in reversed(by_age[: by_age.index(new)]) if s.name in target.names()), None)
    old = next((s for s in by_age if s.name == older), None)
    preserved = f"{PRESERVED}a" if source.acls else PRESERVED
    if older is None:
        snapshot = literal(calls.snapshot_path(source.uri, new.name))
        argv = ("hadoop", "distcp", "-update", preserved, *options, snapshot, target_uri)
    else:
        argv = ("hadoop", "distcp", "-update", "-diff", older, new.name, preserved, *options, source.uri, target_uri)
    at_source, at_target = ("--destination", urlsplit(source.uri).path), ("--destination", urlsplit(target_uri).path)
    steps = [
        command("bdops hdfs snapshot need", new.name, "--by", f"the next copy to {target_uri}", *at_source),
        *(
            _safety_snapshot_steps(f"before-{new.name}", at_target)
            if older is None and not (target and target.empty)
            else ()
        ),
        command("", *argv),
        command("bdops hdfs snapshot create --name", new.name, *at_target) + ON_TARGET,
    ]
    if older is not None:
        steps.append(command("bdops hdfs snapshot need", older, "--none", *at_source))
    conditions = (
        _incremental_conditions(source, target, target_uri, older, old, new)
        if older is not None
        else _full_copy_conditions(target)
    )
    return CopyPlan(
        older=older,
        newer=new.name,
        command=argv,
        steps=tuple(steps),
        conditions=(*conditions, *_next_copy_conditions(target, new)),
    )


def _select_newer(uri: str, by_age: Sequence[Snapshot], name: str | None) -> Snapshot:
    if not by_age:
        raise UsageError(f"{uri} has no snapshot", hint="bdops hdfs snapshot create", code="NO_BACKUP")
    snapshot = next((s for s in by_age if s.name == name), None) if name else by_age[-1]
    if snapshot is None:
        raise UsageError(f"{uri} has no snapshot {name}", hint="bdops hdfs snapshot list", code="NO_BACKUP")
    return snapshot


def _safety_snapshot_steps(name: str, destination: Sequence[str]) -> tuple[str, ...]:
    """A full copy overwrites the target's files, and deletes some with `-delete`.

    An incremental copy needs no such snapshot: it requires the target to equal the older one.
    """
    return (
        command("bdops hdfs snapshot create --name", name, *destination) + ON_TARGET,
        command("bdops hdfs snapshot hold", name, "--reason", "before the first copy", *destination) + ON_TARGET,
    )


def _incremental_conditions(
    source: Side, target: Side | None, target_uri: str, older: str, old: Snapshot | None, new: Snapshot
) -> tuple[Condition, ...]:
    in_order = old is not None and (old.taken_at, old.id) < (new.taken_at, new.id)
    has_older = None if target is None else older in target.names()
    changed = target.changed_since.get(older) if target and has_older else None
    unchanged_detail = "distcp rejects a target that differs from its snapshot" if changed else "unknown"
    return (
        Condition(f"{source.uri} has the snapshot {older}", old is not None),
        Condition(f"{older} is older than {new.name}", in_order, "distcp would revert the changes"),
        Condition(f"{target_uri} has the snapshot {older}", has_older, "" if target else CHECK_MANUALLY),
        Condition(
            f"{target_uri} has not changed since {older}", None if changed is None else not changed, unchanged_detail
        ),
    )


def _full_copy_conditions(target: Side | None) -> tuple[Condition, ...]:
    if target is None:
        text = "no common snapshot is known, so everything is copied"
        return (Condition(text, None, "the target is not in the inventory; name a common snapshot with --from"),)
    return (Condition("both sides have no snapshot in common, so everything is copied", True),)


def _next_copy_conditions(target: Side | None, new: Snapshot) -> tuple[Condition, ...]:
    """Return the conditions for the next incremental copy."""
    if target is None:
        return (Condition("the target is snapshottable", None, CHECK_MANUALLY),)
    return (
        Condition("the target is snapshottable", target.snapshots_allowed, "bdops hdfs snapshot allow DIR"),
        Condition(
            f"the target has no snapshot {new.name} yet", new.name not in target.names(), "it was copied already"
        ),
    )


def report(copy_plan: CopyPlan) -> Report:
    words = {True: "yes", False: "no", None: "not known"}
    rows = [
        {"condition": c.text, "holds": words[c.holds], "detail": None if c.holds else c.detail or None}
        for c in copy_plan.conditions
    ]
    columns = (Column("condition"), Column("holds"), Column("detail"))
    status = {True: "ok", False: "refused", None: "unknown"}[copy_plan.holds]
    return Report(
        status=status,  # type: ignore[arg-type]
        facts={"from": copy_plan.older, "to": copy_plan.newer, "command": command("", *copy_plan.command)},
        tables=(
            Table(name="conditions", columns=columns, rows=rows),
            Table(
                name="steps",
                columns=(Column("step"),),
                rows=[{"step": s} for s in copy_plan.steps],
            ),
        ),
        summary={
            True: "the copy can be made",
            False: "the copy cannot be made like this",
            None: "it is unknown whether the copy can be made",
        }[copy_plan.holds],
    )


def read_side(service: Nameservice, uri: str, *, compared: int = 0) -> Side:
    """Read a directory's snapshots, and compare the newest `looked_at` of them with the live directory."""
    path = urlsplit(uri).path.rstrip("/") or "/"

    def read(namenode: NameNode) -> Side:
        acls, empty = supports_acls(namenode), next(namenode.listing(path), None) is None
        if path not in {r.path for r in calls.snapshot_roots(namenode)}:
            return Side(uri=uri, snapshots_allowed=False, acls=acls, empty=empty)
        snapshots = calls.list_snapshots(namenode, path)
        changed = {}
        for snapshot in sorted(snapshots, key=lambda s: (s.taken_at, s.id), reverse=True)[:compared]:
            page = next(calls.diff_pages(namenode, path, snapshot.name, ""))
            changed[snapshot.name] = bool(page.modifiedEntries or page.createdEntries or page.deletedEntries)
        return Side(uri=uri, snapshots=snapshots, changed_since=changed, acls=acls, empty=empty)

    return service.on_active(read)
