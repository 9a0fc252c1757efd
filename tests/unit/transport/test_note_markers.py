"""NoteJobMarker on an in-memory store with a fake clock."""

from __future__ import annotations

import json
from contextlib import nullcontext
from dataclasses import asdict
from typing import Any

import pytest

from bdops.errors import OperationFailed, StateUnknown, Unreachable
from bdops.plugin.job_marker import LeaseOwner
from bdops.transport.note_markers import TTL_MS, NoteJobMarker

ANN, BOB = (LeaseOwner(job=job, command="snapshot", by=job) for job in ("ann", "bob"))


class Notes:
    """A NoteStore. `meanwhile` is a competitor that creates the next number during our read."""

    def __init__(self) -> None:
        self.now = 1_000_000
        self.all: dict[int, str] = {}
        self.meanwhile: LeaseOwner | None = None

    def now_ms(self) -> int:
        return self.now

    def read(self) -> dict[int, str]:
        return dict(self.all)

    def write(self, number: int, note: str, *, new: bool) -> None:
        if self.meanwhile:
            theirs = {**json.loads(note), **asdict(self.meanwhile)}
            self.all[number], self.meanwhile = json.dumps(theirs), None
        if new and number in self.all:
            raise OperationFailed("there is one")
        self.all[number] = note

    def delete(self, number: int) -> None:
        self.all.pop(number, None)

    def removal(self, number: int) -> str:
        return f"rm {number}"


@pytest.fixture
def notes() -> Notes:
    return Notes()


def board(notes: Notes) -> NoteJobMarker:
    return NoteJobMarker(lambda: nullcontext(notes))


def test_the_marker_is_held_until_it_is_cleared(notes: Notes) -> None:
    ours, others = board(notes), board(notes)
    assert ours.post(ANN, must=True) is None
    assert (others.post(BOB, must=True), others.holder()) == (ANN, ANN)
    ours.clear()
    assert (others.holder(), notes.all) == (None, {})
    assert others.post(BOB, must=True) is None


def test_a_renewed_marker_is_kept_and_an_expired_one_is_lost(notes: Notes) -> None:
    ours, others = board(notes), board(notes)
    for _ in range(3):
        assert ours.post(ANN, must=True) is None
        notes.now += TTL_MS - 1
        assert others.post(BOB, must=True) == ANN
    notes.now += 1
    assert others.holder() is None
    assert others.post(BOB, must=True) is None
    assert ours.post(ANN, must=True) == BOB
    assert list(notes.all) == [2]


def test_the_same_job_can_reclaim_its_marker(notes: Notes) -> None:
    board(notes).post(ANN, must=True)
    assert board(notes).post(ANN, must=True) is None


def test_only_one_of_two_competitors_wins(notes: Notes) -> None:
    notes.meanwhile = BOB
    assert board(notes).post(ANN, must=True) == BOB


@pytest.mark.parametrize("renewed", [True, False])
def test_a_note_from_a_restored_snapshot_is_ignored(renewed: bool, notes: Notes) -> None:
    """The snapshot contains the lease of the job that took it."""
    board(notes).post(BOB, must=True)
    snapshot = notes.read()
    notes.all, notes.now = {}, notes.now + 5
    ours = board(notes)
    ours.post(ANN, must=True)
    notes.all = dict(snapshot)
    assert not renewed or ours.post(ANN, must=True) is None
    ours.clear()
    assert ours.holder() is None


def test_an_expired_owner_does_not_clear_another_owners_note(notes: Notes) -> None:
    """Numbering restarts when there are no notes, so another owner may have our number."""
    asleep, other, third = board(notes), board(notes), board(notes)
    asleep.post(ANN, must=True)
    notes.now += TTL_MS
    other.post(BOB, must=True)
    other.clear()
    third.post(BOB, must=True)
    asleep.clear()
    assert third.holder() == BOB


def test_an_expired_owner_competes_like_any_other(notes: Notes) -> None:
    asleep = board(notes)
    asleep.post(ANN, must=True)
    notes.now += TTL_MS
    notes.meanwhile = BOB
    assert asleep.post(ANN, must=True) == BOB


def test_a_note_whose_write_response_was_lost_is_cleared(notes: Notes, monkeypatch: pytest.MonkeyPatch) -> None:
    write = notes.write

    def unanswered(*args: Any, **how: Any) -> None:
        write(*args, **how)
        raise Unreachable("no answer")

    monkeypatch.setattr(notes, "write", unanswered)
    ours = board(notes)
    with pytest.raises(Unreachable):
        ours.post(ANN, must=True)
    ours.clear()
    assert notes.all == {}


@pytest.mark.parametrize("damaged", ["", "null", "{}", '{"job": "ann", "until_ms": 1}', "[1"])
def test_a_damaged_note_is_an_error(damaged: str, notes: Notes) -> None:
    notes.all[7] = damaged
    with pytest.raises(StateUnknown, match="note 7 ") as e:
        board(notes).post(ANN, must=True)
    assert "`rm 7`" in (e.value.hint or "")
