"""Decide by the Hadoop version whether any snapshot may be deleted, or only the oldest."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping

_FIXED_IN: Mapping[tuple[int, ...], int] = {(2, 10): 1, (3, 2): 2, (3, 3): 1}
"""These are the first releases of their lines with HDFS-15313. All later lines have it."""
_CDP_IN_ORDER = (7, 1, 5)
"""From this CDP version on (3.1.1.7.1.5), the NameNode itself deletes snapshots in order."""


def why_only_oldest(versions: Iterable[str]) -> str | None:
    """Explain why only the oldest snapshot may be deleted with these NameNode versions, or return None.

    Deleting a snapshot merges its record of moved directories into the next older one. Before HDFS-13101 that could
    damage the image, and from then until HDFS-15313 it could delete live files.
    """
    parsed = sorted((_numbers(v), v) for v in versions if v)
    if not parsed:
        return (
            "an older snapshot stays, and the Hadoop version is unknown; some versions then delete live files "
            "(HDFS-15313)"
        )
    numbers, version = parsed[0]
    line, release = numbers[:2], numbers[2] if len(numbers) > 2 else 0
    if numbers[3:6] >= _CDP_IN_ORDER or line >= (3, 4) or release >= _FIXED_IN.get(line, 1 << 30):
        return None
    return f"an older snapshot stays, and Hadoop {version} may then delete live files, or damage its image (HDFS-15313)"


def _numbers(version: str) -> tuple[int, ...]:
    """Parse a version such as `3.1.1.7.1.7.0-551`, without the build number after the dash."""
    return tuple(int(n) for n in re.findall(r"\d+", version.partition("-")[0]))
