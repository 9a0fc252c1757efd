"""Explicit options and typed answers are distinguished from defaults and typeahead."""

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
def test_an_explicit_timeout_applies_even_if_it_equals_the_default(given_s: float) -> None:
    assert deadline_s(Session(timeout_s=given_s, given={"timeout_s"}), None, 600.0) == given_s
    assert deadline_s(Session(timeout_s=given_s), None, 600.0) == 600.0


class AnswersWhenAsked(io.StringIO):
    """A terminal on which the user types `no` once the prompt appears."""

    def __init__(self, keyboard: int) -> None:
        super().__init__()
        self.keyboard = keyboard

    def flush(self) -> None:
        if "Run this plan?" in self.getvalue():
            os.write(self.keyboard, b"no\n")


def test_a_yes_typed_before_the_prompt_is_ignored(monkeypatch: pytest.MonkeyPatch) -> None:
    keyboard, screen = pty.openpty()
    os.write(keyboard, b"y\n")
    with os.fdopen(screen, encoding="utf-8") as stdin, os.fdopen(keyboard, "wb", buffering=0):
        monkeypatch.setattr(sys, "stdin", stdin)
        monkeypatch.setattr(sys, "stderr", AnswersWhenAsked(keyboard))
        with pytest.raises(UsageError, match="not confirmed"):
            confirm(Session(), "Run this plan?")
