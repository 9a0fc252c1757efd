"""The operator's `--timeout`, for code inside a job that has a default deadline of its own.

The option holds for the whole process, so the value is shared by all threads.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

_given_s: float | None = None


@contextmanager
def using_timeout(timeout_s: float | None) -> Iterator[None]:
    """Apply the operator's timeout within the block. None keeps the defaults."""
    global _given_s
    outer_s, _given_s = _given_s, timeout_s or _given_s
    try:
        yield
    finally:
        _given_s = outer_s


def collection_timeout(default_s: float) -> float:
    """Return the deadline for collecting a cluster's state: `--timeout` if it was given."""
    return _given_s or default_s


def request_timeout(default_s: float) -> float:
    """Return the deadline of one request. `--timeout` only extends it, because a change must not be cut short."""
    return max(default_s, _given_s or 0.0)
