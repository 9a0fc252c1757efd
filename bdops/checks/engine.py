"""Checks: pure functions from an observed state to a verdict, and the one engine that runs them.

A check names the readings that it `needs`. A reading is a field of the component's state; when it is None,
it was not read, and the engine answers UNKNOWN with the reason instead of asking the check. So a check
never has to decide what an absent fact means: unknown is not OK.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field, replace
from datetime import datetime
from enum import Enum
from fnmatch import fnmatchcase
from typing import Any, Generic, Literal, Protocol, TypeVar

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


class Severity(Enum):
    """In order of badness; `exit_code` is the monitoring plugins' (0, 1, 2, 3)."""

    OK = "ok"
    WARNING = "warning"
    UNKNOWN = "unknown"
    CRITICAL = "critical"

    @property
    def rank(self) -> int:
        return _RANK[self]

    @property
    def exit_code(self) -> int:
        return {"ok": 0, "warning": 1, "critical": 2, "unknown": 3}[self.value]


_RANK = {s: i for i, s in enumerate(Severity)}


def worst(severities: Iterable[Severity]) -> Severity:
    """The worst of them; OK for none. A known critical is worse than an unknown."""
    return max(severities, key=lambda s: s.rank, default=Severity.OK)


@dataclass(frozen=True, slots=True)
class Metric:
    """A number with its unit ("" for a count, "%", "s", "ms", "bytes") and the thresholds that judged it."""

    name: str
    value: float
    unit: str = ""
    warning: float | None = None
    critical: float | None = None


class LowIsBad(Metric):
    """A metric that is bad at its thresholds and below them, such as the number of voters."""

    __slots__ = ()


@dataclass(frozen=True, slots=True)
class Finding:
    """One object that is not as it should be.

    `object` is its name in the component's own words (`orders-3`, `/data/x`, `logs-2026[2]`), `detail` the
    evidence with numbers. `blames` are the instances (`prod/kafka/node3`) or hosts (`prod/node3`) whose state
    explains it: what the common cause is computed from. `since` is when it began, if a server reports that.
    `unaffected` are instances on a blamed host that it cannot explain.
    """

    object: str
    severity: Severity
    detail: str
    blames: tuple[str, ...] = ()
    since: datetime | None = None
    unaffected: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Threshold:
    """A limit with defaults that the inventory may change. `above`: values over the limit are bad."""

    name: str
    unit: str
    warning: float | None
    critical: float | None
    bad: Literal["above", "below"] = "above"

    def severity(self, value: float) -> Severity:
        """OK, WARNING or CRITICAL. A value equal to the limit is over it, but a limit of 0 is passed by 0."""
        for severity, limit in ((Severity.CRITICAL, self.critical), (Severity.WARNING, self.warning)):
            if limit is None:
                continue
            if self.bad == "above" and value >= limit and not (limit == 0 and value == 0):
                return severity
            if self.bad == "below" and value <= limit:
                return severity
        return Severity.OK

    def metric(self, value: float, name: str | None = None) -> Metric:
        """The value as a metric that carries these limits."""
        kind = Metric if self.bad == "above" else LowIsBad
        return kind(name or self.name, value, self.unit, self.warning, self.critical)


Limits = Mapping[str, Threshold]


@dataclass(frozen=True, slots=True)
class Verdict:
    """What a check says. Its severity is the worst of its findings unless `severity` says otherwise."""

    summary: str
    findings: tuple[Finding, ...] = ()
    metrics: tuple[Metric, ...] = ()
    severity: Severity | None = None
    hint: str | None = None


class State(Protocol):
    """What every component's state has: whose it is, when it was taken, and what could not be read and why.

    `unread` maps a reading (a field of the state that is None, or `field/instance` for a part of one) to the
    reason in words. A state may have `kept_back` too: readings that no server of its kind tells, so that a check which
    needs them does not apply.
    """

    @property
    def cluster(self) -> str: ...
    @property
    def taken_at(self) -> datetime: ...
    @property
    def unread(self) -> Mapping[str, str]: ...


S = TypeVar("S", bound=State, contravariant=True)


@dataclass(frozen=True, slots=True)
class CheckText:
    """What a check means and what to do about it, as Markdown. The first line of `remedy` is the default hint."""

    meaning: str = ""
    remedy: str = ""


@dataclass(frozen=True, slots=True)
class Check(Generic[S]):
    """A check.

    `judge` answers None where the check does not apply to what is there: it is left out, neither OK nor unknown.
    `needs` are the readings without which it is unknown, `uses` those that it can do without.
    `text` reads its text, which is in a file: it is called only for what is shown. `words` are what the code knows and
    the text says: `{start}` there is `words["start"]`.
    """

    code: str
    judge: Callable[[S, Limits], Verdict | None]
    _: KW_ONLY
    needs: tuple[str, ...] = ()
    uses: tuple[str, ...] = ()
    thresholds: tuple[Threshold, ...] = ()
    on: bool = True
    words: Mapping[str, object] = field(default_factory=dict)
    text: Callable[[], CheckText] = CheckText


@dataclass(frozen=True, slots=True, kw_only=True)
class MutedFinding:
    """A finding that a mute of the inventory silences, shown but not counted."""

    finding: Finding
    reason: str
    until: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckResult:
    """The contract of every sink and gate. `subject` is `cluster/component`."""

    code: str
    severity: Severity
    subject: str
    summary: str
    hint: str | None = None
    objects: tuple[Finding, ...] = ()
    metrics: tuple[Metric, ...] = ()
    muted: tuple[MutedFinding, ...] = field(default=())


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
