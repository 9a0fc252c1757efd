"""Checks: pure functions from an observed state to a verdict, and the one engine that runs them.

A check names the readings that it `needs`. A reading is a field of the component's state; when it is None,
it was not read, and the engine answers UNKNOWN with the reason instead of asking the check. So a check
never has to decide what an absent fact means: unknown is not OK.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from fnmatch import fnmatchcase
from typing import Any

from bdops.checks.model import (
    Check,
    CheckResult,
    Finding,
    MutedFinding,
    Severity,
    State,
    Threshold,
    Verdict,
    worst,
)
from bdops.core.model import CheckOverride, Mute
from bdops.core.shell import quote

ABSENT = "absent from the state"
"""Why a reading is not known that no reader has failed at: a state's file does not have it."""
NOT_TOLD = "the server answers, and does not tell it"
"""Why a figure of a server is not known that has answered without an error."""
WORTH_A_LOOK = "; worth a look: "
"""In the summary of a check that is OK, before what is no alarm and may be what somebody is looking for."""
STEP = " What to do: "
NO_SUCH_QUESTION = "the server does not know "
"""With these words a reader says that a server's version, or a service, has no answer to a question at all."""


def run_checks(
    checks: Iterable[Check[Any]],
    state: State,
    *,
    component: str,
    overrides: Mapping[str, CheckOverride] | None = None,
    mutes: Iterable[Mute] = (),
    now: datetime | None = None,
) -> tuple[CheckResult, ...]:
    """Judge one state by every check that is on, in the order given.

    `overrides` maps a check's code to what the inventory says of it. Mutes count while `now` (default: when
    the state was taken) is before their end. A check that itself breaks is UNKNOWN with the reason: one
    broken rule must not hide the others.
    """
    overrides = overrides or {}
    moment = now or state.taken_at
    active = [m for m in mutes if moment < m.until]
    results = []
    for check in checks:
        override = overrides.get(check.code)
        if not (override.enabled if override else check.on):
            continue
        if result := _run_one(check, state, f"{state.cluster}/{component}", override):
            results.append(_mute(result, active))
    return tuple(results)


def required_fields(checks: Iterable[Check[Any]], overrides: Mapping[str, CheckOverride]) -> frozenset[str]:
    """The readings that the checks which are on need: a reader asks the servers for nothing else."""
    on = (c for c in checks if (overrides[c.code].enabled if c.code in overrides else c.on))
    return frozenset(name for check in on for name in (*check.needs, *check.uses))


def effective_thresholds(check: Check[Any], override: CheckOverride | None) -> dict[str, Threshold]:
    """The check's thresholds with the inventory's values in place of the defaults.

    A pair that the inventory gives without a name (under "") is the check's only threshold's.
    """
    override = override or CheckOverride()
    limits = {}
    for threshold in check.thresholds:
        unnamed = len(check.thresholds) == 1 and "" in override.limits
        name = "" if unnamed else threshold.name
        if name in override.limits:
            scale = 1000 if threshold.unit == "ms" and override.units.get(name) == "s" else 1
            warning, critical = (None if x is None else x * scale for x in override.limits[name])
            threshold = replace(threshold, warning=warning, critical=critical)
        limits[threshold.name] = threshold
    return limits


def _run_one(check: Check[Any], state: State, subject: str, override: CheckOverride | None) -> CheckResult | None:
    absent = [name for name in check.needs if getattr(state, name) is None]
    if absent and {*absent} <= {*getattr(state, "kept_back", ())}:
        return None
    if absent:
        return CheckResult(
            code=check.code,
            severity=Severity.UNKNOWN,
            subject=subject,
            summary=f"not known: {_why_unread(absent, state.unread)}",
            hint=_hint_of_unknown(check.code, subject, state, [state.unread.get(n, ABSENT) for n in absent]),
        )
    try:
        verdict = check.judge(state, effective_thresholds(check, override))
    except Exception as e:
        return CheckResult(
            code=check.code,
            severity=Severity.UNKNOWN,
            subject=subject,
            summary=f"the check itself failed: {type(e).__name__}: {e}",
            hint="this is a bug of bdops: save the state (`bdops ... state save FILE`) and report it with that file",
        )
    if verdict is None:
        return None
    severity = verdict.severity or worst(f.severity for f in verdict.findings)
    return CheckResult(
        code=check.code,
        severity=severity,
        subject=subject,
        summary=verdict.summary,
        hint=None if severity is Severity.OK else verdict.hint or _hint(check, verdict, severity, subject, state),
        objects=verdict.findings,
        metrics=verdict.metrics,
    )


def _why_unread(absent: Iterable[str], unread: Mapping[str, str]) -> str:
    """`topics, groups: cannot connect`: each reason once."""
    names: dict[str, list[str]] = {}
    for name in absent:
        names.setdefault(unread.get(name, ABSENT), []).append(name)
    return "; ".join(f"{', '.join(those)}: {why}" for why, those in names.items())


def _hint(check: Check[Any], verdict: Verdict, severity: Severity, subject: str, state: State) -> str:
    """What to do about it. The remedy is for the bad state: who does not know must ask first."""
    if severity is not Severity.UNKNOWN:
        return first_advice(check.text().remedy)
    reasons = [f.detail for f in verdict.findings if f.severity is Severity.UNKNOWN] or [verdict.summary]
    return _hint_of_unknown(check.code, subject, state, reasons)


def _hint_of_unknown(code: str, subject: str, state: State, reasons: Sequence[str]) -> str:
    """By why it could not be asked. A state's NO_LEADER is what its reader says when servers answer and none leads.

    Its `mend_first` is a trouble of the cluster itself that keeps servers from telling, in words; None: there is none.
    """
    if all(ABSENT in why for why in reasons):
        return file_hint(subject)
    reasons = [why for why in reasons if ABSENT not in why]
    no_leader = getattr(state, "NO_LEADER", None)
    if no_leader and all(no_leader in why for why in reasons):
        return f"Nobody can tell this until a server leads again. `bdops why {quote(subject)}` says what to mend first"
    if all(NO_SUCH_QUESTION in why or NOT_TOLD in why for why in reasons):
        return (
            f"this server cannot tell. `bdops doctor connect {quote(subject)}` says what it is, and whether the "
            f"inventory is right. Then `checks: {{{code}: {{enabled: false}}}}` leaves the check out"
        )
    if trouble := getattr(state, "mend_first", None):
        return f"Mend this first: {trouble}. `bdops why {quote(subject)}` says how"
    # Hosts are no component: those of a cluster are asked with all that runs on them.
    cluster = subject.removesuffix("/host")
    return f"bdops could not ask. Is a way in shut? `bdops doctor connect {quote(cluster)}` tells"


def file_hint(subject: str) -> str:
    """What to do where a saved state lacks a reading."""
    component = subject.rpartition("/")[2]
    return f"The file does not have it. `bdops {component} state save FILE` saves all that the checks read"


def first_advice(remedy: str) -> str:
    """The first line of a remedy, without a last sentence that only leads to the lines below it ("By hand:")."""
    line = remedy.partition("\n")[0]
    if line.endswith(":") and ". " in line:
        return line[: line.rindex(". ") + 1]
    return line


def _mute(result: CheckResult, mutes: list[Mute]) -> CheckResult:
    mine = [m for m in mutes if fnmatchcase(result.code, m.check)]

    def muted(finding: Finding) -> MutedFinding | None:
        mute = next((m for m in mine if m.object == "*" or fnmatchcase(finding.object, m.object)), None)
        return MutedFinding(finding=finding, reason=mute.reason, until=mute.until) if mute else None

    return mute_findings(result, muted) if mine else result


def mute_findings(result: CheckResult, pick: Callable[[Finding], MutedFinding | None]) -> CheckResult:
    """The result without the findings that `pick` silences: they are shown, and do not count."""
    if result.severity is Severity.OK:
        return result
    kept: list[Finding] = []
    muted: list[MutedFinding] = []
    # A result without objects (a reading that failed, say) is muted as a whole.
    for finding in result.objects or (Finding(result.subject, result.severity, result.summary),):
        if silent := pick(finding):
            muted.append(silent)
        else:
            kept.append(finding)
    if not muted:
        return result
    return replace(
        result,
        severity=worst(f.severity for f in kept),
        objects=tuple(kept) if result.objects else (),
        muted=(*result.muted, *muted),
        summary=result.summary if kept else f"muted: {result.summary}",
        hint=result.hint if kept else None,
    )


def with_step(said: str, step: str) -> str:
    """What is worth a look, and then what to do. It may end with a server's words, which bring their own stop."""
    said = said.rstrip(" ,:;")
    return f"{said}{'' if said.endswith(('.', '!', '?')) else '.'}{STEP}{step}"
