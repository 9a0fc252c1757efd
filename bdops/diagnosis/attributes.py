"""The inputs of `bdops changes`: start times that servers report, and attributes that are compared between runs."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Generic, TypeVar

S = TypeVar("S")

SETTING, PROCESS = "setting", "restart"
"""The kinds that all systems have. Other kinds use a system's own terms, such as `topic` and `index`."""


@dataclass(frozen=True, slots=True)
class Attributes:
    """The named values of one kind and owner, such as the settings of `topic orders`, or (without an owner) the topics.

    A missing name does not exist. Data that could not be collected yields no Attributes, and so no difference.
    """

    kind: str
    owner: str
    values: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class StartTime:
    """When a process (named by its instance) started, or when an object was created, as a server reports it."""

    kind: str
    name: str
    at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeTracking(Generic[S]):
    """A component's input to `bdops changes`. `not_compared` names the changes that bdops cannot see."""

    attributes: Callable[[S], Iterable[Attributes]] = lambda state: ()
    dated: Callable[[S], Iterable[StartTime]] = lambda state: ()
    not_compared: str = ""


@dataclass(frozen=True, slots=True)
class RecordedAttributes:
    """Attributes as of `at`, the last run that collected them. `first_at` is the first such run."""

    attributes: Attributes
    first_at: datetime
    at: datetime


@dataclass(frozen=True, slots=True)
class Difference:
    """A value that changed between two runs. None means that it did not exist."""

    kind: str
    owner: str
    name: str
    old: str | None
    new: str | None
    not_before: datetime
    at: datetime


def differences(
    seen: Iterable[RecordedAttributes], attributes: Iterable[Attributes], at: datetime
) -> Iterator[Difference]:
    """Yield how a run's attributes differ from the recorded ones. Attributes that are new are not a change."""
    last = {(s.attributes.kind, s.attributes.owner): s for s in seen if s.at < at}
    for now in attributes:
        if before := last.get((now.kind, now.owner)):
            old, new = before.attributes.values, now.values
            for name in sorted(n for n in old.keys() | new.keys() if old.get(n) != new.get(n)):
                yield Difference(now.kind, now.owner, name, old.get(name), new.get(name), before.at, at)
