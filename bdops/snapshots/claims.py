"""Distinguishes a file that bdops wrote from a person's file of the same name, while no record names it.

A claim is an empty file next to it, named like a partial file. The name contains a digest of the file's size and first
bytes, so it does not cover a file that somebody puts there later. All functions but `is_claimed` raise OSError.
"""

from __future__ import annotations

import hashlib
from pathlib import Path

from bdops.storage.atomic import PARTIAL, PRIVATE, RANDOM_BYTES, partial_file_target

HEAD_BYTES = 1 << 20


def _path(file: Path, head: bytes, size: int) -> Path:
    digest = hashlib.sha256(b"%d " % size + head).digest()[:RANDOM_BYTES]
    return file.with_name(f".{file.name}.{digest.hex()}{PARTIAL}")


def contents(file: Path) -> tuple[bytes, int]:
    """Its first HEAD_BYTES, and its size in bytes."""
    with file.open("rb") as source:
        return source.read(HEAD_BYTES), file.stat().st_size


def claim(file: Path, head: bytes, size: int) -> None:
    """Claim the file that has these `contents`, or is about to."""
    _path(file, head, size).touch(PRIVATE)


def claims_on(file: Path) -> list[Path]:
    partials = (path for path in file.parent.iterdir() if partial_file_target(path.name) == file.name)
    return [path for path in partials if path.is_file() and not path.stat().st_size]


def is_claimed(file: Path) -> bool:
    try:
        return file.is_file() and _path(file, *contents(file)).exists()
    except OSError:
        return False
