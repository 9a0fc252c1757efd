"""The report of `upgrade status`: each server's version, the phase, and whether a rollback is possible."""

from __future__ import annotations

from collections import Counter
from typing import Any

from bdops.core.report import Column, Report, Table
from bdops.core.units import plural
from bdops.errors import BdopsError
from bdops.upgrades.upgrader import Upgrader
from bdops.upgrades.versions import numbers

_COLUMNS = (Column("server"), Column("version"))
_ROLLBACK = {True: "possible", False: "not possible", None: "unknown"}


def status_report(upgrader: Upgrader[Any], state: Any) -> Report:
    """Return the report. Its phase is `mixed`, `not finalized`, `no upgrade in progress` or `unknown`."""
    versions = upgrader.versions(state)
    default = [versions.get(name) for name in upgrader.default_servers(state)]
    try:
        phase, rollback, detail = _phase(upgrader, state, default)
    except BdopsError as e:
        phase, rollback, detail = "unknown", _ROLLBACK[None], e.message
    counts = Counter(version or "an unknown version" for version in versions.values())
    rows = [{"server": name, "version": version or "unknown"} for name, version in versions.items()]
    tables = [Table(name="servers", columns=_COLUMNS, rows=rows)]
    if steps := [{"step": n, "action": text} for n, text in enumerate(upgrader.manual_rollback(state), 1)]:
        columns = (Column("step"), Column("action"))
        tables.append(Table(name="manual_rollback", title="Manual rollback", columns=columns, rows=steps))
    return Report(
        status="unknown" if phase == "unknown" or None in default else "ok",
        summary=", ".join(f"{plural(count, 'server')} on {version}" for version, count in sorted(counts.items())),
        facts={"phase": phase, "rollback": rollback, **({"detail": detail} if detail else {})},
        tables=tuple(tables),
    )


def _phase(upgrader: Upgrader[Any], state: Any, versions: list[str | None]) -> tuple[str, str, str | None]:
    known = sorted({version for version in versions if version}, key=numbers)
    if len(known) > 1:
        path = upgrader.catalog(state).path(known[0], known[-1])
        if path is None:
            return "mixed", _ROLLBACK[None], f"bdops knows no rolling upgrade from {known[0]} to {known[-1]}"
        if path.rollback == "never":
            return "mixed", _ROLLBACK[False], f"a server that has run {known[-1]} cannot start on {known[0]} again"
        obstacle = upgrader.rollback_obstacle(state, known[0])
        return "mixed", _ROLLBACK[obstacle is None], obstacle
    if not known or None in versions:
        return "unknown", _ROLLBACK[None], "not every server reports its version"
    if unfinalized := upgrader.unfinalized(state):
        return "not finalized", _ROLLBACK[unfinalized.can_roll_back], unfinalized.detail
    paths = [path for path in upgrader.catalog(state).paths if path.covers(path.old[0], known[0])]
    return "no upgrade in progress", _ROLLBACK[any(path.rollback == "always" for path in paths)], None
