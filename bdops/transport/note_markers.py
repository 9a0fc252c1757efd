"""A job marker kept as numbered notes, for systems that can store a short text and have a clock."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from typing import Protocol

from bdops.errors import BdopsError, StateUnknown
from bdops.plugin.job_marker import LeaseOwner

TTL_MS = 60_000


class NoteStore(Protocol):
    """Numbered one-line notes stored in a system. Every method can raise BdopsError."""

    def now_ms(self) -> int:
        """Return the system's own time."""
        ...

    def read(self) -> Mapping[int, str]: ...

    def write(self, number: int, note: str, *, new: bool) -> None:
        """Create or overwrite a note. Raises BdopsError if `new` is set and it already exists."""
        ...

    def delete(self, number: int) -> None:
        """Delete a note if it exists."""
        ...

    def removal(self, number: int) -> str:
        """Return the command with which an operator removes a note, such as `zkCli.sh delete /bdops-lease-3`."""
        ...


class NoteJobMarker:
    """A JobMarker on a NoteStore. Not thread-safe.

    Each new owner creates the next number, which only one of two competitors can do. The highest number holds the
    lease.
    """

    def __init__(self, opened: Callable[[], AbstractContextManager[NoteStore]]) -> None:
        self._opened = opened
        self._job: str | None = None
        self._number: int | None = None
        self._until_ms = 0

    def post(self, owner: LeaseOwner, *, must: bool) -> LeaseOwner | None:
        with self._opened() as store:
            now, notes = store.now_ms(), _read(store)
            newest = max(notes, default=0)
            is_ours = False
            if newest:
                holder, until = notes[newest]
                # A note that expires before ours is stale: a restored snapshot brought it back.
                if holder.job != owner.job and until > max(now, self._until_ms):
                    return holder
                # Once our note has expired, others may be creating the next one, so we must compete for it.
                is_ours = newest == self._number and until > now
            number = newest if is_ours else newest + 1
            self._job = owner.job
            try:
                store.write(number, _serialize(owner, now + TTL_MS), new=not is_ours)
            except BdopsError:
                other = _read(store).get(number)
                if not is_ours and other and other[0].job != owner.job:
                    return other[0]
                raise
            self._number, self._until_ms = number, now + TTL_MS
            for old in notes:
                if old != number:
                    store.delete(old)
        return None

    def holder(self) -> LeaseOwner | None:
        with self._opened() as store:
            notes = _read(store)
            if not notes:
                return None
            owner, until = notes[max(notes)]
            return owner if until > store.now_ms() else None

    def clear(self) -> None:
        if self._job is not None:
            # Match by owner, because numbering restarts when there are no notes and a write's response may be lost.
            with self._opened() as store:
                for number, (owner, until) in _read(store).items():
                    if owner.job == self._job or until <= self._until_ms:  # ours, or stale
                        store.delete(number)
            self._job = self._number = None


def _serialize(owner: LeaseOwner, until_ms: int) -> str:
    return json.dumps({**owner.as_json(), "until_ms": until_ms})


def _read(store: NoteStore) -> dict[int, tuple[LeaseOwner, int]]:
    """Return (owner, expiry time) by note number."""
    notes = {}
    for number, note in store.read().items():
        try:
            fields = json.loads(note)
            until_ms = int(fields.pop("until_ms"))
            notes[number] = LeaseOwner.from_json(fields), until_ms
        except (ValueError, TypeError, KeyError, AttributeError):
            raise StateUnknown(
                f"the cluster's lease holder is unknown: note {number} of its lease is damaged",
                hint=f"If nobody else is working on the cluster, remove that note: `{store.removal(number)}`",
                code="LEASE_UNKNOWN",
            ) from None
    return notes
