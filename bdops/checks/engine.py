"""The engine that runs checks.

A check names the state fields that it needs. If one of them could not be collected, the engine reports UNKNOWN with the
reason and does not call the check. No check can therefore mistake missing data for good health.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from fnmatch import fnmatchcase
from typing import Any

from bdops.checks.advice import Advice, Hint, render_all
from bdops.checks.model import (
    Check,
    CheckResult,
    Finding,
    MutedFinding,
    Severity,
    State,
    Threshold,
    Verdict,
    general_cause,
    worst,
)
from bdops.core.model import CheckOverride, Mute

ABSENT = "not in the state file"
"""The reason for a missing field without a collection error: the state file does not contain it."""
NOT_REPORTED = "the server does not report it"
"""The reason for a missing value when the server responded without an error."""


AdviseUnknown = Callable[[Any, str, Sequence[str]], Advice | None]
"""Advises on an UNKNOWN result, given the state, the check's code and the missing fields."""


def run_checks(
    checks: Iterable[Check[Any]],
    state: State,
    *,
    component: str,
    overrides: Mapping[str, CheckOverride] | None = None,
    mutes: Iterable[Mute] = (),
    now: datetime | None = None,
    advise_unknown: AdviseUnknown | None = None,
) -> tuple[CheckResult, ...]:
    """Run the enabled checks on a state, in the given order.

    `overrides` holds the inventory's settings by check code. A mute applies if it ends after `now`, which defaults to
    the time of the state. A check that raises an exception is UNKNOWN, so that it does not hide the others.
    """
    overrides = overrides or {}
    active_mutes = [mute for mute in mutes if (now or state.taken_at) < mute.until]
    results = (
        _run_check(check, state, component, overrides.get(check.code), advise_unknown)
        for check in enabled_checks(checks, overrides)
    )
    return tuple(_apply_mutes(result, active_mutes) for result in results if result)


def enabled_checks(checks: Iterable[Check[Any]], overrides: Mapping[str, CheckOverride]) -> list[Check[Any]]:
    """Return the checks that are enabled by the inventory or by default."""
    return [check for check in checks if (overrides[check.code].enabled if check.code in overrides else check.on)]


def required_fields(checks: Iterable[Check[Any]], overrides: Mapping[str, CheckOverride]) -> frozenset[str]:
    """Return the state fields that the enabled checks read. A collector requests nothing else."""
    return frozenset(name for check in enabled_checks(checks, overrides) for name in (*check.needs, *check.uses))


def effective_thresholds(check: Check[Any], override: CheckOverride | None) -> dict[str, Threshold]:
    """Return a check's thresholds with the inventory's overrides applied.

    Limits without a name (under "") apply to a check that has only one threshold.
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


def _run_check(
    check: Check[Any],
    state: State,
    component: str,
    override: CheckOverride | None,
    advise_unknown: AdviseUnknown | None,
) -> CheckResult | None:
    missing = [name for name in check.needs if getattr(state, name) is None]
    if missing and set(missing) <= set(getattr(state, "kept_back", ())):
        return None
    subject = f"{state.cluster}/{component}"
    try:
        if missing:
            verdict = Verdict(f"unknown: {_describe_missing(missing, state.unread)}", severity=Severity.UNKNOWN)
        elif (evaluated := check.evaluate(state, effective_thresholds(check, override))) is None:
            return None
        else:
            verdict = evaluated
        severity = verdict.severity or worst(finding.severity for finding in verdict.findings)
        advice = () if severity is Severity.OK else render_all(verdict.advice)
        if not advice and severity is Severity.UNKNOWN:
            specific = advise_unknown(state, check.code, missing) if advise_unknown else None
            advice = render_all([specific or _advise_unknown(state, component, missing)])
        elif not advice and severity is not Severity.OK:
            advice = (Hint(general_cause(check.code), first_advice(check.text().remedy)),)
        notices = render_all(verdict.notices)
    except Exception as error:
        summary = f"the check failed: {type(error).__name__}: {error}"
        crashed = CheckResult(code=check.code, severity=Severity.UNKNOWN, subject=subject, summary=summary)
        return crashed.with_advice([Advice("check.crashed", component=component).render()])
    result = CheckResult(
        code=check.code,
        severity=severity,
        subject=subject,
        summary=verdict.summary,
        objects=verdict.findings,
        metrics=verdict.metrics,
        notices=notices,
    )
    return result.with_advice(advice)


def _describe_missing(missing: Iterable[str], errors: Mapping[str, str]) -> str:
    """List the missing fields by error, as in `topics, groups: cannot connect`."""
    fields_by_error: dict[str, list[str]] = {}
    for name in missing:
        fields_by_error.setdefault(errors.get(name, ABSENT), []).append(name)
    return "; ".join(f"{', '.join(names)}: {error}" for error, names in fields_by_error.items())


def _advise_unknown(state: State, component: str, missing: Sequence[str]) -> Advice:
    if missing and not any(name in state.unread for name in missing):
        return Advice("check.absent_from_file", component=component)
    # `doctor connect` tests the hosts together with everything that runs on them.
    return Advice("check.query_failed", target=state.cluster if component == "host" else f"{state.cluster}/{component}")


def first_advice(remedy: str) -> str:
    """Return the first line of a remedy, without a final sentence that only introduces the lines below."""
    line = remedy.partition("\n")[0]
    if line.endswith(":") and ". " in line:
        return line[: line.rindex(". ") + 1]
    return line


def _apply_mutes(result: CheckResult, mutes: list[Mute]) -> CheckResult:
    matching = [mute for mute in mutes if fnmatchcase(result.code, mute.check)]

    def muted(finding: Finding) -> MutedFinding | None:
        mute = next((mute for mute in matching if mute.object == "*" or fnmatchcase(finding.object, mute.object)), None)
        return MutedFinding(finding=finding, reason=mute.reason, until=mute.until) if mute else None

    return mute_findings(result, muted) if matching else result


def mute_findings(result: CheckResult, mute: Callable[[Finding], MutedFinding | None]) -> CheckResult:
    """Move the findings for which `mute` returns a value to the result's `muted`, and recompute the severity."""
    if result.severity is Severity.OK:
        return result
    kept: list[Finding] = []
    muted: list[MutedFinding] = []
    # A result without objects, such as a failed query, is muted as a whole.
    for finding in result.objects or (Finding(result.subject, result.severity, result.summary),):
        if muted_finding := mute(finding):
            muted.append(muted_finding)
        else:
            kept.append(finding)
    if not muted:
        return result
    return replace(
        result if kept else result.with_advice(()),
        severity=worst(finding.severity for finding in kept),
        objects=tuple(kept) if result.objects else (),
        muted=(*result.muted, *muted),
        summary=result.summary if kept else f"muted: {result.summary}",
    )
