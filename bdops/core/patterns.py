"""Matches names that the user gives, exactly or as shell-style patterns."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from fnmatch import fnmatchcase


def matcher(pattern: str | None, names: Iterable[str]) -> Callable[[str], bool]:
    """Return a predicate for a pattern. An exact name such as `[x]y` takes precedence, and None matches all."""
    if pattern is None:
        return lambda name: True
    if any(name == pattern for name in names):
        return lambda name: name == pattern
    return lambda name: fnmatchcase(name, pattern)
