"""DORIS_RESTARTED and DORIS_VERSIONS: recent starts, and unfinished upgrades."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import unknown_verdict
from bdops.components.doris.state import (
    Backend,
    DorisState,
    Frontend,
    Member,
)
from bdops.core.units import format_duration, format_list

JUST_STARTED_S = 900
"""A check that runs every five minutes then sees a crash that systemd has hidden by a restart."""
DAY_S = 24 * 3600


def check_restarted(state: DorisState, limits: Limits) -> Verdict:
    members = facts.all_members(state)
    uptimes = {
        member: facts.age_s(state, member.started_at) for member in members if member.alive and member.started_at
    }
    if not uptimes:
        return unknown_verdict("no live server reports its start time")
    findings = tuple(
        Finding(member.name, Severity.WARNING, f"started {format_duration(uptime_s)} ago", member.blames)
        for member, uptime_s in uptimes.items()
        if uptime_s < JUST_STARTED_S
    )
    latest_s = min(uptimes.values())
    notices = []
    if not findings and latest_s < DAY_S and max(uptimes.values()) > 2 * DAY_S:
        recent = [member.name for member, uptime_s in uptimes.items() if uptime_s < DAY_S]
        notices.append(Advice("doris.restarted.within_a_day", servers=recent))
    latest = min(uptimes, key=uptimes.__getitem__)
    return Verdict(f"{latest.name} started last, {format_duration(latest_s)} ago", findings, notices=notices)


def check_versions(state: DorisState, limits: Limits) -> Verdict | None:
    members = [member for member in facts.all_members(state) if member.alive and facts.release(member)]
    if not members:
        return None
    versions = sorted({(member.version or "").partition("-")[0] for member in members})
    summary = f"the servers run {format_list(versions)}"
    newest = max(map(facts.release, members))
    outdated = [member for member in members if facts.release(member) < newest]
    wrong_order = _diagnose_upgrade_order(state, members)
    idle_s = min((facts.age_s(state, member.started_at) for member in members if member.started_at), default=0)
    severity = Severity.WARNING if wrong_order else limits["mixed"].severity(idle_s)
    if severity is Severity.OK or not outdated:
        return Verdict(summary, notices=[Advice("doris.versions.mixed", versions=versions)] if versions[1:] else [])
    findings = tuple(
        Finding(member.name, severity, f"runs {member.version}, while others run {'.'.join(map(str, newest))}")
        for member in outdated
    )
    return Verdict(summary, findings, advice=[wrong_order or Advice("doris.versions.unfinished")])


def _diagnose_upgrade_order(state: DorisState, members: Sequence[Member]) -> Advice | None:
    """An upgrade must begin with the BEs and end with the master."""
    newest_frontend = max((facts.release(member) for member in members if isinstance(member, Frontend)), default=())
    if any(isinstance(member, Backend) and facts.release(member) < newest_frontend for member in members):
        return Advice("doris.versions.frontend_first")
    if any(facts.is_older_than_master(state, member) for member in members):
        return Advice("doris.versions.master_first")
    return None


CHECKS = (
    Check("DORIS_RESTARTED", check_restarted, needs=("backends",), uses=("frontends",)),
    Check(
        "DORIS_VERSIONS",
        check_versions,
        needs=("backends",),
        uses=("frontends",),
        thresholds=(Threshold("mixed", "s", DAY_S, None),),
    ),
)
