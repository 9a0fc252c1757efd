"""What follows from the versions of Hadoop's servers: which get slower the longer they run, which is newer. Pure."""

from __future__ import annotations

import re

FIXED = ((3, 2, 3), (3, 3, 2))
"""The first releases of their branches that keep blocks otherwise; 3.4 does too."""


def newer(version: str, other: str) -> bool:
    """Whether a version is newer, builds of one vendor included: `3.0.0-cdh6.3.2`, `2.7.3.2.6.5.0-292`."""
    ours, theirs = (tuple(map(int, re.findall(r"\d+", v))) for v in (version, other))
    return ours > theirs


def at_least(version: str | None, wanted: str) -> bool:
    """Whether a version is known, and this one or newer."""
    return version is not None and not newer(wanted, version)


def line_of(version: str) -> str:
    """The line of releases that a version belongs to: 3.3 of 3.3.6."""
    return ".".join(version.split(".")[:2])


def slows_with_age(version: str | None) -> bool:
    """Whether lists of blocks get slower with every delete there, in NameNodes and DataNodes (HDFS-13671, HDFS-15131).

    Hadoop 2 keeps them otherwise. Builds of vendors begin with Hadoop's version, and may have it mended.
    """
    found = re.match(r"(\d+)\.(\d+)\.(\d+)", version or "")
    if not found:
        return False
    told = tuple(map(int, found.groups()))
    branch_3_2, branch_3_3 = FIXED
    return (3, 0, 0) <= told < branch_3_2 or (3, 3, 0) <= told < branch_3_3
