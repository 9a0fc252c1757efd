from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import KW_ONLY, dataclass, field
from datetime import datetime
from enum import Enum
from typing import Generic, Literal, Protocol, TypeVar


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
