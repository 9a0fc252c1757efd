"""DORIS_SETTINGS_LEFT and DORIS_BACKUP_AGE: maintenance settings that were left on, and old backups."""

from __future__ import annotations

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import advise_error
from bdops.components.doris.state import (
    DorisState,
    short_name,
)
from bdops.core.units import format_duration, format_list

HOUR_S = 3600


def check_settings(state: DorisState, limits: Limits) -> Verdict:
    enabled: dict[str, list[str]] = {}
    for name, key in facts.enabled_switches(state):
        enabled.setdefault(key, []).append(short_name(name))
    for be, key in facts.enabled_backend_switches(state):
        enabled.setdefault(key, []).append(be.name)
    effects = facts.SWITCHES | facts.BE_SWITCHES
    findings = [
        Finding(
            key,
            Severity.CRITICAL if key == "metadata_failure_recovery" else Severity.WARNING,
            f"true on {format_list(names)}: {effects[key]}",
        )
        for key, names in enabled.items()
    ]
    findings += [
        Finding(short_name(name), Severity.UNKNOWN, reason, (name,))
        for name, reason in facts.unknown_settings(state).items()
    ]
    if all(server.settings is None for server in state.servers or ()):
        return Verdict("unknown: no FE reports its settings", tuple(findings), severity=Severity.UNKNOWN)
    # Disabled dynamic partitions are only a notice, because the cluster may have no such table.
    no_partitions = facts.master_settings(state).get(facts.DYNAMIC_PARTITIONS) == "false"
    return Verdict(
        f"maintenance settings left on: {format_list(enabled, 3)}"
        if enabled
        else "no maintenance setting was found on",
        tuple(findings),
        notices=[Advice("doris.settings.dynamic_partitions_disabled")] if no_partitions else [],
    )


def check_backup_age(state: DorisState, limits: Limits) -> Verdict | None:
    if not state.repositories:
        return None
    findings, ages = [], []
    for repository in state.repositories:
        if repository.newest_at is None:
            findings.append(Finding(repository.name, Severity.CRITICAL, repository.error or "has no complete backup"))
            continue
        ages.append(facts.age_s(state, repository.newest_at))
        if (severity := limits["age"].severity(ages[-1])) is not Severity.OK:
            detail = f"the newest backup, {repository.newest}, is {format_duration(ages[-1])} old"
            findings.append(Finding(repository.name, severity, detail))
    errors = [repository.error for repository in state.repositories if repository.error]
    advice = [advise_error(error) or Advice("doris.backup_age.cannot_list") for error in errors]
    if not ages:
        return Verdict("no backup was found", tuple(findings), advice=advice)
    summary = f"a repository's newest backup is {format_duration(max(ages))} old"
    return Verdict(summary, tuple(findings), (limits["age"].metric(round(max(ages))),), advice=advice)


CHECKS = (
    Check("DORIS_SETTINGS_LEFT", check_settings, needs=("servers",), uses=("backends", "frontends")),
    Check(
        "DORIS_BACKUP_AGE",
        check_backup_age,
        needs=("repositories",),
        thresholds=(Threshold("age", "s", 26 * HOUR_S, 52 * HOUR_S),),
    ),
)
