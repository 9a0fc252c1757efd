"""What a state tells of changes: times that the servers know, and traits that are compared from run to run. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Generic, TypeVar

S = TypeVar("S")

SETTING, PROCESS = "setting", "restart"
"""Kinds that all systems have. Other kinds are things in a system's own word: `topic`, `index`."""


@dataclass(frozen=True, slots=True)
class Attributes:
    """All of one kind that one owner has, by name: the settings of `topic orders`, or (no owner) the topics.

    A name that is missing is not there. What could not be read gives no Traits at all, and so no difference.
    """

    kind: str
    owner: str
    values: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class StartTime:
    """When something began, as a server tells it: a process (its instance's name), or a thing that was created."""

    kind: str
    name: str
    at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeTracking(Generic[S]):
    """A component's part in `bdops changes`. `blind` says in a sentence what of it bdops does not see."""

    traits: Callable[[S], Iterable[Attributes]] = lambda state: ()
    dated: Callable[[S], Iterable[StartTime]] = lambda state: ()
    blind: str = ""


@dataclass(frozen=True, slots=True)
class RecordedAttributes:
    """Traits as they were `at` the last recorded run that could read them. `first_at` is the first such run."""

    traits: Attributes
    first_at: datetime
    at: datetime


@dataclass(frozen=True, slots=True)
class Difference:
    """One value that changed between two runs. None: it was not there, or is not any more."""

    kind: str
    owner: str
    name: str
    old: str | None
    new: str | None
    not_before: datetime
    at: datetime


def differences(seen: Iterable[RecordedAttributes], traits: Iterable[Attributes], at: datetime) -> Iterator[Difference]:
    """How the traits of a run differ from those seen before it. What is seen for the first time has not changed."""
    last = {(s.traits.kind, s.traits.owner): s for s in seen if s.at < at}
    for now in traits:
        if before := last.get((now.kind, now.owner)):
            old, new = before.traits.values, now.values
            for name in sorted(n for n in old.keys() | new.keys() if old.get(n) != new.get(n)):
                yield Difference(now.kind, now.owner, name, old.get(name), new.get(name), before.at, at)
