"""A board (core.board) of numbered notes, for systems that can keep a note and tell the time."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from dataclasses import asdict
from typing import Protocol

from bdops.errors import BdopsError, StateUnknown
from bdops.plugin.job_marker import LeaseOwner

TTL_MS = 60_000


class NoteStore(Protocol):
    """Numbered notes that a system keeps, one line of text each. All of it raises BdopsError."""

    def now_ms(self) -> int:
        """The system's own clock."""
        ...

    def read(self) -> Mapping[int, str]:
        """The notes by their number."""
        ...

    def write(self, number: int, note: str, *, new: bool) -> None:
        """Make one, or write one anew. Raises BdopsError for a new one that is there already."""
        ...

    def delete(self, number: int) -> None:
        """Nothing happens when it is not there."""
        ...

    def removal(self, number: int) -> str:
        """How an operator removes it: `zkCli.sh delete /bdops-lease-3`."""
        ...


class NoteJobMarker:
    """A Board of notices. Not for several threads at once.

    Of two who come at once one makes the next number. It goes up with each owner: whoever is not the highest has lost.
    """

    def __init__(self, opened: Callable[[], AbstractContextManager[NoteStore]]) -> None:
        self._opened = opened
        self._job: str | None = None
        self._number: int | None = None
        self._until_ms = 0

    def post(self, owner: LeaseOwner, *, must: bool) -> LeaseOwner | None:
        with self._opened() as notices:
            now, found = notices.now_ms(), _read(notices)
            newest = max(found, default=0)
            mine = False
            if newest:
                there, until = found[newest]
                # One that ends before ours is a relic: it came back with a snapshot that was restored.
                if there.job != owner.job and until > max(now, self._until_ms):
                    return there
                # Once it has run out, others may be making the next: then we compete with them.
                mine = newest == self._number and until > now
            number = newest if mine else newest + 1
            self._job = owner.job
            try:
                notices.write(number, _written(owner, now + TTL_MS), new=not mine)
            except BdopsError:
                other = _read(notices).get(number)
                if not mine and other and other[0].job != owner.job:
                    return other[0]
                raise
            self._number, self._until_ms = number, now + TTL_MS
            for old in found:
                if old != number:
                    notices.delete(old)
        return None

    def holder(self) -> LeaseOwner | None:
        with self._opened() as notices:
            found = _read(notices)
            if not found:
                return None
            owner, until = found[max(found)]
            return owner if until > notices.now_ms() else None

    def clear(self) -> None:
        if self._job is not None:
            # By whose they are: the numbers begin anew when there is none, and the answer to a write may be lost.
            with self._opened() as notices:
                for number, (owner, until) in _read(notices).items():
                    if owner.job == self._job or until <= self._until_ms:  # what ends before ours is a relic
                        notices.delete(number)
            self._job = self._number = None


def _written(owner: LeaseOwner, until_ms: int) -> str:
    return json.dumps({**asdict(owner), "until_ms": until_ms})


def _read(notices: NoteStore) -> dict[int, tuple[LeaseOwner, int]]:
    """Owners by their number, each with the end of its time."""
    found = {}
    for number, note in notices.read().items():
        try:
            fields = json.loads(note)
            until_ms = int(fields.pop("until_ms"))
            found[number] = LeaseOwner(**fields), until_ms
        except (ValueError, TypeError, KeyError, AttributeError):
            raise StateUnknown(
                f"who works on the cluster is not known: note {number} of its lease is damaged",
                hint=f"does nobody else work on it? Then remove that note: `{notices.removal(number)}`",
                code="LEASE_UNKNOWN",
            ) from None
    return found
