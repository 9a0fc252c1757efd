"""Was something left switched off, and is there a recent backup?"""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import for_failure, in_lines, with_looks
from bdops.components.doris.state import DorisState, short_name
from bdops.core.units import format_duration, format_list, plural

HOUR_S = 3600
NOT_LISTED = (
    "`SHOW REPOSITORIES` has their names, places and errors. Try that place from the master, with the same login"
)


def _settings_left(state: DorisState, limits: Limits) -> Verdict:
    on: dict[str, list[str]] = {}
    for name, key in facts.enabled_switches(state):
        on.setdefault(key, []).append(short_name(name))
    for be, key in facts.enabled_backend_switches(state):
        on.setdefault(key, []).append(be.name)
    harms = facts.SWITCHES | facts.BE_SWITCHES
    findings = [
        Finding(
            key,
            Severity.CRITICAL if key == "metadata_failure_recovery" else Severity.WARNING,
            f"true on {format_list(names)}: {harms[key]}",
        )
        for key, names in on.items()
    ]
    unknown = facts.unknown_settings(state)
    findings += [Finding(short_name(name), Severity.UNKNOWN, why, (name,)) for name, why in unknown.items()]
    read = sum(server.settings is not None for server in state.servers or ())
    if not read:
        return Verdict("not known: no FE tells its settings", tuple(findings), severity=Severity.UNKNOWN)
    summary = f"{plural(len(on), 'setting')} left on, at {plural(read, 'FE')} that told"
    return Verdict(with_looks(summary, _no_partitions(state)), tuple(findings))


def _no_partitions(state: DorisState) -> Iterator[str]:
    """No alarm: there may be no such table. Only the master makes partitions."""
    master, key = facts.find_master(state), facts.DYNAMIC_PARTITIONS
    server = facts.find_server(state, master.instance) if master else None
    if server and (server.settings or {}).get(key) == "false":
        yield (
            f"`{key}` is false on the master {short_name(server.name)}: no dynamic partition is made or "
            f"dropped, and loads "
            "fail once theirs is missing. Before you turn it on, see each table's `dynamic_partition.start`: Doris "
            "then drops the partitions that are older"
        )


def _backup_age(state: DorisState, limits: Limits) -> Verdict | None:
    if not state.repositories:
        return None
    findings, ages = [], []
    for repository in state.repositories:
        if repository.newest_at is None:
            findings.append(Finding(repository.name, Severity.CRITICAL, repository.error or "it has no whole backup"))
            continue
        ages.append(max(0.0, (state.taken_at - repository.newest_at).total_seconds()))
        if (severity := limits["age"].severity(ages[-1])) is not Severity.OK:
            detail = f"its newest backup, {repository.newest}, is {format_duration(ages[-1])} old"
            findings.append(Finding(repository.name, severity, detail))
    hint = in_lines(
        for_failure(repository.error, otherwise=NOT_LISTED) for repository in state.repositories if repository.error
    )
    if not ages:
        return Verdict("no backup was found", tuple(findings), hint=hint)
    summary = f"the newest backup is {format_duration(max(ages))} old"
    summary += " in the repository that waits longest" if len(ages) > 1 else ""
    return Verdict(summary, tuple(findings), (limits["age"].metric(round(max(ages))),), hint=hint)


CHECKS = (
    Check("DORIS_SETTINGS_LEFT", _settings_left, needs=("servers",), uses=("backends", "frontends")),
    Check(
        "DORIS_BACKUP_AGE",
        _backup_age,
        needs=("repositories",),
        thresholds=(Threshold("age", "s", 26 * HOUR_S, 52 * HOUR_S),),
    ),
)
