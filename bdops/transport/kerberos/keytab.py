"""Whose keys are in a keytab (MIT's file format 2): the library does not say it when it finds none of ours."""

from __future__ import annotations

import struct
from collections.abc import Iterator
from pathlib import Path

MAGIC = b"\x05\x02"


def principals(file: Path) -> tuple[str, ...]:
    """The names in a keytab, each once. Raises OSError, and ValueError for a file that is none."""
    data = file.read_bytes()
    if not data.startswith(MAGIC):
        raise ValueError("it is no keytab")
    try:
        return tuple(dict.fromkeys(_entries(data)))
    except (struct.error, UnicodeDecodeError) as e:
        raise ValueError(f"it is a damaged keytab: {e}") from None


def _entries(data: bytes) -> Iterator[str]:
    at = len(MAGIC)
    while at + 4 <= len(data):
        (size,) = struct.unpack_from(">i", data, at)
        at += 4
        if size > 0:  # less than nothing is a hole, where an entry was removed
            yield _name(data, at)
        at += abs(size)


def _name(data: bytes, at: int) -> str:
    (parts,) = struct.unpack_from(">H", data, at)
    at += 2
    texts = []
    for _ in range(parts + 1):
        (length,) = struct.unpack_from(">H", data, at)
        texts.append(data[at + 2 : at + 2 + length].decode())
        at += 2 + length
    realm, *name = texts
    return f"{'/'.join(name)}@{realm}"
