"""Compare Hadoop versions, and recognize those that slow down with uptime."""

from __future__ import annotations

import re

FIXED = ((3, 2, 3), (3, 3, 2))
"""These are the first releases of their branches without that bug. Hadoop 3.4 does not have it either."""


def is_newer(version: str, other: str) -> bool:
    """Return whether a version is newer. This also orders one vendor's builds, such as `3.0.0-cdh6.3.2`."""
    ours, theirs = (tuple(map(int, re.findall(r"\d+", v))) for v in (version, other))
    return ours > theirs


def at_least(version: str | None, wanted: str) -> bool:
    """Return whether a version is known, and is this one or newer."""
    return version is not None and not is_newer(wanted, version)


def release_line(version: str) -> str:
    """Return the release line, such as 3.3 for 3.3.6."""
    return ".".join(version.split(".")[:2])


def slows_with_uptime(version: str | None) -> bool:
    """Return whether block lists in NameNodes and DataNodes get slower with every deletion (HDFS-13671, HDFS-15131).

    Hadoop 2 is not affected. A vendor build may have the fix despite its version.
    """
    match = re.match(r"(\d+)\.(\d+)\.(\d+)", version or "")
    if not match:
        return False
    numbers = tuple(map(int, match.groups()))
    branch_3_2, branch_3_3 = FIXED
    return (3, 0, 0) <= numbers < branch_3_2 or (3, 3, 0) <= numbers < branch_3_3
