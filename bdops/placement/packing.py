"""Assign new copies to volumes."""

from __future__ import annotations

import heapq
from collections.abc import Sequence


def packed(room: Sequence[int], sizes: Sequence[int]) -> list[int]:
    """Assign each copy in order to the volume with the most room. Return the volumes, with -1 where none fits."""
    heap = [(-left, n) for n, left in enumerate(room)]
    heapq.heapify(heap)
    volumes = []
    for size in sizes:
        if heap and size <= -heap[0][0]:
            left, n = heap[0]
            heapq.heapreplace(heap, (left + size, n))
            volumes.append(n)
        else:
            volumes.append(-1)
    return volumes
