"""Rows of copies, [rows, width] of node indexes padded with -1, widened and compared."""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray


def pad_to_width(copies: NDArray[np.int16], width: int) -> NDArray[np.int16]:
    """The same rows, padded to a width that is not less than theirs."""
    missing = width - copies.shape[1]
    return np.pad(copies, ((0, 0), (0, missing)), constant_values=-1) if missing else copies


def by_column(copies: NDArray[np.int16], rows: NDArray[np.int64]) -> NDArray[np.intp]:
    """Return these rows of a C-contiguous table as [width, *rows.shape]. numpy reduces the first axis much faster."""
    width = copies.shape[1]
    return copies.reshape(-1)[np.add.outer(np.arange(width), rows * width)].astype(np.intp)


def count_in(marks: NDArray[np.bool_]) -> NDArray[np.int64]:
    """[rows]: how many places of each row are marked. Column by column: numpy is slow to add up short rows."""
    found = np.zeros(len(marks), dtype=np.int16)
    for column in marks.T:
        found += column
    return found.astype(np.int64)


def any_in(marks: NDArray[np.bool_]) -> NDArray[np.bool_]:
    """[rows]: whether a place of each row is marked; quick in the same way."""
    found = np.zeros(len(marks), dtype=np.bool_)
    for column in marks.T:
        found |= column
    return found


def added(before: NDArray[np.int16], after: NDArray[np.int16]) -> NDArray[np.bool_]:
    """[rows, width of `after`]: the copies that are where none of their row was before."""
    fresh = after >= 0
    for column in range(before.shape[1]):
        fresh &= after != before[:, column : column + 1]
    return fresh


def moved_bytes(before: NDArray[np.int16], after: NDArray[np.int16], size_bytes: NDArray[np.int64]) -> int:
    """Bytes of the copies that are added."""
    return int((count_in(added(before, after)) * size_bytes).sum())


def scattered(rows: NDArray[np.int64], nodes: NDArray[np.int64]) -> NDArray[np.uint32]:
    """A number below 2**16 for each pair of row and node: always the same, and without a pattern over either."""
    mixed = rows.astype(np.uint32) * np.uint32(2654435761) + nodes.astype(np.uint32) * np.uint32(2246822519)
    mixed ^= mixed >> np.uint32(15)
    mixed *= np.uint32(3266489917)
    return mixed >> np.uint32(16)
