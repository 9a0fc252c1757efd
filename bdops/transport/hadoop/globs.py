"""Hadoop's commands expand patterns in their path arguments, even in those that the shell has not touched."""

from __future__ import annotations

import re

_SPECIAL = re.compile(r"([][*?{}^\\])")


def literal(path: str) -> str:
    """Return the pattern that matches only this path (GlobPattern)."""
    return _SPECIAL.sub(r"\\\1", path)
