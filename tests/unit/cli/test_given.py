"""What a person gives on the command line or types counts as given."""

from __future__ import annotations

import io
import os
import pty
import sys

import pytest

from bdops.cli.host_batches import deadline_s
from bdops.cli.job_runner import confirm
from bdops.cli.session import Session
from bdops.errors import UsageError


@pytest.mark.parametrize("given_s", [10.0, 11.0])
def test_a_deadline_that_is_given_is_taken_also_when_it_is_the_usual_one(given_s: float) -> None:
    assert deadline_s(Session(timeout_s=given_s, given={"timeout_s"}), None, 600.0) == given_s
    assert deadline_s(Session(timeout_s=given_s), None, 600.0) == 600.0


class AnswersWhenAsked(io.StringIO):
    """A terminal's screen, and a person who types `no` once the question is on it."""

    def __init__(self, keyboard: int) -> None:
        super().__init__()
        self.keyboard = keyboard

    def flush(self) -> None:
        if "Run this plan?" in self.getvalue():
            os.write(self.keyboard, b"no\n")


def test_a_yes_that_was_typed_before_the_question_is_no_answer(monkeypatch: pytest.MonkeyPatch) -> None:
    keyboard, screen = pty.openpty()
    os.write(keyboard, b"y\n")
    with os.fdopen(screen, encoding="utf-8") as stdin, os.fdopen(keyboard, "wb", buffering=0):
        monkeypatch.setattr(sys, "stdin", stdin)
        monkeypatch.setattr(sys, "stderr", AnswersWhenAsked(keyboard))
        with pytest.raises(UsageError, match="not confirmed"):
            confirm(Session(), "Run this plan?")
