"""Where neither settings nor load explain a trouble, it may be a fault in Doris: what to save, and the way round."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import partial

from bdops.checks.engine import first_advice, with_step
from bdops.checks.model import Check, Limits, Severity, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import for_error
from bdops.components.doris.state import DorisState, Member
from bdops.core.units import format_list

MAINTAINED = (2, 0)
"""Older releases get no fixes."""
SAVE = "Before any restart, save `bdops doris state save FILE`, the master's fe.log, and be.INFO and be.out of the BEs"
UPGRADE = (
    "upgrade one release line at a time, BEs first, and try it on a copy of `meta_dir`, on a host that cannot reach "
    "the cluster"
)
ONE_BE = "Once `bdops doris can-stop` allows it, restart one such BE: if that helps only for a while, it is a fault"
NEW_MASTER = (
    "A restart of the master clears what only its memory holds. Loads fail until there is a master again: copy "
    "`meta_dir`, and ask `bdops doris can-stop` first"
)
IF_IT_HANGS = (
    "Does a login hang on its own host too? If not, look for a firewall before its query port. Else take `jstack PID` "
    "twice: it shows who holds a lock. Look for pauses in fe.gc.log.\n"
    "Does only this FE hang, and stay so? Then restart it, and keep its `meta_dir` as it is"
)
HOUR_S, DAY_S = 3600, 24 * 3600
CRASHES = {
    "DORIS_FE_DOWN": "Copy fe.out and `meta_dir` too. If it ends while it replays, restart no FE that still serves",
    "DORIS_BE_DOWN": "Keep any core file. Hold back the statement or load that ran then, and start the BE again. "
    "A `Query id` in be.out leads to it in fe.audit.log",
    "DORIS_RESTARTED": "Keep any core file and fe.out. Hold back the statement or load that ran at each crash",
}
"""The way round, by check.

Most servers that are down have not crashed, so this is said of old releases alone,
and of a BE that is down when another has just restarted.
"""
MISBEHAVES = {
    "DORIS_FE_LAG": "Take `jstack` of that FE, and send its clients to the others. Restart no other FE meanwhile",
    "DORIS_FE_HEAP": "Keep `jmap -histo` of two moments. Restart the FEs one by one, as `bdops doris can-stop` allows",
    "DORIS_TABLETS_UNHEALTHY": f"Drop no BE and no replica. {NEW_MASTER}",
    "DORIS_COMPACTION": ONE_BE,
    "DORIS_BE_MEMORY": ONE_BE,
    "DORIS_LOADS_STUCK": f"Take `jstack` of the master, and pause that table's loads. {NEW_MASTER}",
    "DORIS_JOBS": "A change of a table or a backup may be cancelled and run anew: the table stays as it was. "
    "A restore may not once it is at COMMIT: one that ends half way can damage the table that it overwrites",
    "DORIS_ROUTINE_LOADS": "Note its `Progress`. A pause and a resume make its tasks anew. "
    "A partition that is still at OFFSET_END skips what arrives meanwhile: give it a number before the resume",
    "DORIS_LONG_QUERIES": "Take `jstack` of that FE, and keep the statement's text and `EXPLAIN`",
}


def old_release(state: DorisState) -> str | None:
    """`0.14`, where that is the oldest that a server runs, and gets no fixes."""
    members: tuple[Member, ...] = (*(state.frontends or ()), *(state.backends or ()))
    oldest = min(filter(None, map(facts.release, members)), default=MAINTAINED)
    return ".".join(map(str, oldest)) if oldest < MAINTAINED else None


def if_no_cause(state: DorisState, way_round: str) -> str:
    """The last lines of a hint."""
    if release := old_release(state):
        said = f"If none of this shows a cause, it looks like a fault in Doris itself: {release} gets no more fixes"
        return f"{said}.\n{SAVE}. {way_round}.\nFor a lasting cure, {UPGRADE}"
    said = "If none of this shows a cause, it may be a fault in Doris itself: see the notes of newer releases"
    return f"{said}.\n{SAVE}. {way_round}"


def of_age(state: DorisState) -> Iterator[str]:
    """For whoever asks why, and gets no finding."""
    if release := old_release(state):
        said = f"{release} gets no more fixes: what settings and load do not explain may be a fault in Doris itself"
        yield with_step(said, f"{SAVE}. For a lasting cure, {UPGRADE}")
        takers = facts.replica_targets(state)
        if release.startswith("0.") and 1 < (hosts := facts.count_hosts(takers)) < len(takers):
            said = f"{len(takers)} BEs share {hosts} hosts, and early releases can put a tablet's replicas on one host"
            yield with_step(said, "bdops does not check that: compare the BEs in `SHOW TABLETS` with their hosts")


def with_faults(checks: Iterable[Check[DorisState]]) -> tuple[Check[DorisState], ...]:
    """The checks, whose hints then end with this possibility. They must have their texts."""
    return tuple(
        replace(check, evaluate=partial(_judge, check)) if check.code in CRASHES | MISBEHAVES else check
        for check in checks
    )


def _judge(check: Check[DorisState], state: DorisState, limits: Limits) -> Verdict | None:
    verdict = check.evaluate(state, limits)
    if verdict is None or not any(
        finding.severity in (Severity.WARNING, Severity.CRITICAL) for finding in verdict.findings
    ):
        return verdict
    hint = verdict.hint or first_advice(check.text().remedy)
    if check.code == "DORIS_BE_DOWN" and not verdict.hint and (young := _just_restarted(state)):
        hint += f"\n{young} also started within the last hour. Not planned? Then compare the stacks in their be.out."
        way_round: str | None = CRASHES[check.code]
    elif check.code in CRASHES:
        # A hint of its own says that more is known than that a process went, or hangs.
        has_no_cause = not verdict.hint or IF_IT_HANGS in verdict.hint
        way_round = CRASHES[check.code] if old_release(state) and has_no_cause else None
    else:
        way_round = None if _has_plain_cause(state, verdict) else MISBEHAVES[check.code]
    if way_round is None or "fault in Doris itself" in hint:
        return verdict
    return replace(verdict, hint=f"{hint}\n{if_no_cause(state, way_round)}")


def _just_restarted(state: DorisState) -> str:
    """The BEs that started within an hour, while others have run for a day or more."""
    ages = {be.name: facts.age_s(state, be.started_at) for be in state.backends or () if be.alive and be.started_at}
    young = (name for name, age in ages.items() if age < HOUR_S)
    return format_list(young, 3) if max(ages.values(), default=0) >= DAY_S else ""


def _has_plain_cause(state: DorisState, verdict: Verdict) -> bool:
    """What is to be mended before anybody blames Doris."""
    if all(for_error(finding.detail) for finding in verdict.findings):
        return True
    is_full = any(not facts.has_free_space(state, be) for be in facts.replica_targets(state))
    return is_full or bool(facts.dead_backends(state)) or facts.is_on(state, "disable_tablet_scheduler")
