"""A job's side of an act, for tests of what the act itself does: nothing is borrowed, and waiting takes no time."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any


def context(messages: list[str]) -> Any:
    """What an act is handed; what it says goes to `said`."""
    return SimpleNamespace(
        override=lambda *key: None,
        record_override=lambda *key, **values: None,
        keep=lambda *key: None,
        waiting=lambda text: None,
        wait=lambda seconds: None,
        say=messages.append,
        timeout_s=5.0,
    )
