"""Tells a file that bdops wrote from one of the same name that a person made, while no record names it.

A claim is an empty file beside it, named as a partial file of it. That name has a digest of the file's size and first
bytes, so a claim does not cover what somebody puts there later. Only `is_claimed` raises no OSError.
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
    beside = (one for one in file.parent.iterdir() if partial_file_target(one.name) == file.name)
    return [one for one in beside if one.is_file() and not one.stat().st_size]


def is_claimed(file: Path) -> bool:
    try:
        return file.is_file() and _path(file, *contents(file)).exists()
    except OSError:
        return False
