"""Helpers for tables of copies: [rows, width] arrays of node indexes, padded with -1."""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray


def pad_to_width(copies: NDArray[np.int16], width: int) -> NDArray[np.int16]:
    """Pad the rows with -1 to `width`, which must be at least their current width."""
    missing = width - copies.shape[1]
    return np.pad(copies, ((0, 0), (0, missing)), constant_values=-1) if missing else copies


def by_column(copies: NDArray[np.int16], rows: NDArray[np.int64]) -> NDArray[np.intp]:
    """Return these rows of a C-contiguous table as [width, *rows.shape]. numpy reduces the first axis much faster."""
    width = copies.shape[1]
    return copies.reshape(-1)[np.add.outer(np.arange(width), rows * width)].astype(np.intp)


def count_in(marks: NDArray[np.bool_]) -> NDArray[np.int64]:
    """Count the marks in each row. Looping over columns is faster than numpy's sum over short rows."""
    result = np.zeros(len(marks), dtype=np.int16)
    for column in marks.T:
        result += column
    return result.astype(np.int64)


def any_in(marks: NDArray[np.bool_]) -> NDArray[np.bool_]:
    """Return whether each row has a mark. Like `count_in`, this loops over columns for speed."""
    result = np.zeros(len(marks), dtype=np.bool_)
    for column in marks.T:
        result |= column
    return result


def added(before: NDArray[np.int16], after: NDArray[np.int16]) -> NDArray[np.bool_]:
    """Mark the copies in `after` whose node had no copy of the row before."""
    fresh = after >= 0
    for column in range(before.shape[1]):
        fresh &= after != before[:, column : column + 1]
    return fresh


def moved_bytes(before: NDArray[np.int16], after: NDArray[np.int16], size_bytes: NDArray[np.int64]) -> int:
    """Return the total size of the added copies."""
    return int((count_in(added(before, after)) * size_bytes).sum())


def pair_hash(rows: NDArray[np.int64], nodes: NDArray[np.int64]) -> NDArray[np.uint32]:
    """Hash each (row, node) pair to a deterministic number below 2**16."""
    mixed = rows.astype(np.uint32) * np.uint32(2654435761) + nodes.astype(np.uint32) * np.uint32(2246822519)
    mixed ^= mixed >> np.uint32(15)
    mixed *= np.uint32(3266489917)
    return mixed >> np.uint32(16)
