"""The data types of checks: what a check declares, what it returns, and the result that the engine makes of it."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field, replace
from datetime import datetime
from enum import Enum
from typing import Generic, Literal, Protocol, TypeVar

from bdops.checks.advice import Advice, Hint


class Severity(Enum):
    """A severity, from best to worst. `exit_code` follows the Nagios plugin convention."""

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
    """Return the worst severity, or OK if there is none. CRITICAL is worse than UNKNOWN."""
    return max(severities, key=lambda s: s.rank, default=Severity.OK)


@dataclass(frozen=True, slots=True)
class Metric:
    """A number with its unit ("" for a count, "%", "s", "ms", "bytes") and the thresholds that apply to it."""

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
    """One object with a problem, such as the partition `orders-3`. `detail` is the evidence, with numbers.

    `blames` are the instances (`prod/kafka/node3`) or hosts (`prod/node3`) whose state explains the problem, and
    `unaffected` the instances on a blamed host that it cannot explain. `since` is the start time, if a server reports
    it. `cause` is an ID, for code that needs to distinguish the findings of one check.
    """

    object: str
    severity: Severity
    detail: str
    blames: tuple[str, ...] = ()
    since: datetime | None = None
    unaffected: tuple[str, ...] = ()
    cause: str | None = None


@dataclass(frozen=True, slots=True)
class Threshold:
    """Warning and critical limits, which the inventory can override. `bad` is the side that raises an alert."""

    name: str
    unit: str
    warning: float | None
    critical: float | None
    bad: Literal["above", "below"] = "above"

    def severity(self, value: float) -> Severity:
        """Return OK, WARNING or CRITICAL. A value equal to a limit exceeds it, except that 0 passes a limit of 0."""
        for severity, limit in ((Severity.CRITICAL, self.critical), (Severity.WARNING, self.warning)):
            if limit is None:
                continue
            if self.bad == "above" and value >= limit and not (limit == 0 and value == 0):
                return severity
            if self.bad == "below" and value <= limit:
                return severity
        return Severity.OK

    def metric(self, value: float, name: str | None = None) -> Metric:
        """Return the value as a metric with these limits."""
        kind = Metric if self.bad == "above" else LowIsBad
        return kind(name or self.name, value, self.unit, self.warning, self.critical)


Limits = Mapping[str, Threshold]


@dataclass(frozen=True, slots=True)
class Verdict:
    """The return value of a check. Its severity defaults to the worst severity of its findings.

    The first entry of `advice` is the cause; advice is ignored if the result is OK. `notices` are observations below
    the level of a warning. None entries are skipped in both.
    """

    summary: str
    findings: tuple[Finding, ...] = ()
    metrics: tuple[Metric, ...] = ()
    severity: Severity | None = None
    advice: Sequence[Advice | Hint | None] = ()
    notices: Sequence[Advice | Hint | None] = ()


class State(Protocol):
    """The part that all components' states have in common.

    `unread` maps each field that could not be collected (or `field/instance`, for a part of one) to the error. A state
    can also have `kept_back`: the fields that this kind of server never reports. A check that needs them does not
    apply.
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
    """A check's page, in Markdown. The first line of `remedy` is the default hint."""

    meaning: str = ""
    remedy: str = ""


@dataclass(frozen=True, slots=True)
class Check(Generic[S]):
    """A check: a pure function from a state to a verdict, or to None if the check does not apply.

    The result is UNKNOWN if a state field in `needs` is None; fields in `uses` are optional. `text` loads the check's
    page on demand, with `words` as the values of its placeholders. A soak ignores the checks that are
    `expected_in_rollout`, such as those for mixed versions or settings.
    """

    code: str
    evaluate: Callable[[S, Limits], Verdict | None]
    _: KW_ONLY
    needs: tuple[str, ...] = ()
    uses: tuple[str, ...] = ()
    thresholds: tuple[Threshold, ...] = ()
    on: bool = True
    expected_in_rollout: bool = False
    words: Mapping[str, object] = field(default_factory=dict)
    text: Callable[[], CheckText] = CheckText


@dataclass(frozen=True, slots=True, kw_only=True)
class MutedFinding:
    """A finding that is shown but does not count toward the severity."""

    finding: Finding
    reason: str
    until: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckResult:
    """The result of one check, as all output formats use it. `subject` is `cluster/component`.

    `cause` is the ID of the first entry of `advice`, and `hint` is the text of all entries.
    """

    code: str
    severity: Severity
    subject: str
    summary: str
    hint: str | None = None
    objects: tuple[Finding, ...] = ()
    metrics: tuple[Metric, ...] = ()
    muted: tuple[MutedFinding, ...] = ()
    cause: str | None = None
    advice: tuple[Hint, ...] = ()
    notices: tuple[Hint, ...] = ()

    @property
    def causes(self) -> tuple[str, ...]:
        """The IDs of all advice and notices."""
        return tuple(dict.fromkeys(hint.id for hint in (*self.advice, *self.notices)))

    @property
    def has_specific_cause(self) -> bool:
        return self.cause not in (None, general_cause(self.code))

    def with_advice(self, advice: Sequence[Hint]) -> CheckResult:
        """Return this result with other advice, and the matching cause and hint."""
        cause = advice[0].id if advice else None
        return replace(self, advice=tuple(advice), cause=cause, hint="\n".join(map(str, advice)) or None)


def general_cause(code: str) -> str:
    """Return the cause ID of a result without specific advice: `es.heap` for ES_HEAP."""
    return code.lower().replace("_", ".", 1)
