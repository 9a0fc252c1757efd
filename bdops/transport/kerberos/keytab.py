"""Lists the principals in a keytab (MIT format 2), which the library's errors do not name."""

from __future__ import annotations

import struct
from collections.abc import Iterator
from pathlib import Path

MAGIC = b"\x05\x02"


def principals(file: Path) -> tuple[str, ...]:
    """Return the distinct principals. Raises OSError, or ValueError for an invalid file."""
    data = file.read_bytes()
    if not data.startswith(MAGIC):
        raise ValueError("it is not a keytab")
    try:
        return tuple(dict.fromkeys(_entries(data)))
    except (struct.error, UnicodeDecodeError) as e:
        raise ValueError(f"it is a damaged keytab: {e}") from None


def _entries(data: bytes) -> Iterator[str]:
    offset = len(MAGIC)
    while offset + 4 <= len(data):
        (size,) = struct.unpack_from(">i", data, offset)
        offset += 4
        if size > 0:  # A negative size marks a removed entry.
            yield _name(data, offset)
        offset += abs(size)


def _name(data: bytes, offset: int) -> str:
    (parts,) = struct.unpack_from(">H", data, offset)
    offset += 2
    texts = []
    for _ in range(parts + 1):
        (length,) = struct.unpack_from(">H", data, offset)
        texts.append(data[offset + 2 : offset + 2 + length].decode())
        offset += 2 + length
    realm, *name = texts
    return f"{'/'.join(name)}@{realm}"
