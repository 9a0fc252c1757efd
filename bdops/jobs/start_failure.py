"""Finds why a server did not start, in the lines that it logged since the action."""

from __future__ import annotations

import re
from collections.abc import Sequence

from bdops.logs.stack_traces import parse_trace

_ERROR = re.compile(r"\b(ERROR|FATAL|SEVERE|error:)|^Error: |^Exception in thread ")
_FRAME = re.compile(r"\s*(at \S+\(|\.\.\. \d+ )")


def lines_since(before: Sequence[str], after: Sequence[str]) -> Sequence[str]:
    """Return the lines of `after` that follow `before`. Both are tails of one log; the first line may be cut."""
    for end in range(len(after), 0, -1):
        overlap = max(1, min(end, len(before)) - 1)
        if before and list(after[end - overlap : end]) == list(before[-overlap:]):
            return after[end:]
    return after


def cause_of_failure(log: Sequence[str]) -> str:
    """Return the deepest cause of the last exception, else the first error, else the last line that is no frame.

    The old process may log errors while it stops, and the last error often says only that the process exits.
    """
    errors = [number for number, line in enumerate(log) if _ERROR.search(line)]
    for start, end in reversed(list(zip([0, *errors], [*errors, len(log)], strict=True))):
        if (start in errors or not errors) and (thrown := parse_trace(log[start:end])):
            return next((cause for cause in reversed(thrown) if not cause.is_bare), thrown[-1]).text
    if errors:
        return log[errors[0]]
    return next((line for line in reversed(log) if not _FRAME.match(line)), "nothing since this start")
