"""The reports of the snapshot commands. Their tables stream."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from bdops.components.hdfs.snapshots.calls import SnapshotRoot
from bdops.components.hdfs.snapshots.diff import Change, Totals
from bdops.components.hdfs.snapshots.planning import RestorePlan
from bdops.core.report import Column, Report, Table
from bdops.core.units import plural

_DIRECTORIES = (
    Column("directory"),
    Column("snapshots"),
    Column("limit", "of"),
    Column("used", "", "bar"),
)
_CHANGES = (
    Column("kind", "change"),
    Column("path"),
    Column("target", "now at"),
    Column("what"),
    Column("files"),
    Column("size_bytes", "size", "bytes"),
)
_TOTALS = (Column("kind", "change"), Column("changes"), Column("size_bytes", "size", "bytes"), Column("unsized"))


def diff_report(changes: Iterable[Change], *, listed: bool = True) -> Report:
    """List the changes, unless `listed` is false, and then their totals by kind."""
    totals = Totals()

    def counted() -> Iterator[dict[str, Any]]:
        for c in changes:
            totals.add(c)
            yield {
                "kind": c.kind,
                "path": c.path or ".",
                "target": c.target,
                "what": c.what,
                "files": c.files,
                "size_bytes": c.size_bytes,
            }

    def sums() -> Iterator[dict[str, Any]]:
        if not listed:
            for _ in counted():
                pass
        for kind, count in sorted(totals.changes.items()):
            unsized = totals.unsized.get(kind, 0)
            yield {"kind": kind, "changes": count, "size_bytes": totals.size_bytes.get(kind), "unsized": unsized}

    tables = [Table(name="totals", columns=_TOTALS, rows=sums(), empty="no changes")]
    if listed:
        tables.insert(0, Table(name="changes", columns=_CHANGES, rows=counted(), empty="no changes"))
    return Report(tables=tuple(tables))


def directories_report(roots: Iterable[SnapshotRoot]) -> Report:
    """List the snapshottable directories."""
    rows = [
        {"directory": r.path, "snapshots": r.snapshots, "limit": r.limit, "used": r.snapshots / max(1, r.limit)}
        for r in roots
    ]
    return Report(
        summary=f"{plural(len(rows), 'snapshottable directory', 'snapshottable directories')}",
        tables=(Table(name="directories", columns=_DIRECTORIES, rows=rows, empty="none"),),
    )


def not_restored_report(plan: RestorePlan, snapshot: str) -> Report:
    """Explain why nothing was restored: nothing is missing, or the commands must be run manually."""
    if plan.no_host is None:
        return Report(summary="nothing is missing", facts={"differ": plan.differing})
    rows = [{"command": line} for line in plan.commands]
    hint = "Run these commands on a cluster host, then repeat this one with --compare"
    return Report(
        status="failed",
        facts={"snapshot": snapshot, "pieces": plan.pieces, "size_bytes": plan.size_bytes},
        tables=(Table(name="commands", columns=(Column("command"),), rows=rows, empty="nothing is missing"),),
        summary=f"nothing was restored: {plan.no_host} (see `hadoop_command` in the inventory). {hint}",
    )
