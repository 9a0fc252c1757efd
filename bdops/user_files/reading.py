"""Reads a user's file as bytes, text or JSON, and rejects an oversized file before it fills the memory."""

from __future__ import annotations

import codecs
import json
import math
import os
import re
from pathlib import Path
from typing import Any, BinaryIO

from bdops.core.units import format_size
from bdops.errors import ConfigError

MAX_DATA_BYTES = 512 * 2**20
"""For states and plans. A Kafka state with 2 million replicas has 118 MB."""
MAX_TEXT_BYTES = 32 * 2**20
"""For files that people write."""
MAX_JSON_DEPTH = 100
MAX_DIGITS = 20
"""The length of the largest unsigned 64-bit integer."""
LIMITS_HINT = "Check that this is the right file. See `bdops docs limits`."

_CHUNK_BYTES = 2**20
_DIGITS_AS_ZEROS = bytes.maketrans(b"123456789", b"000000000")
_BRACES_AS_BRACKETS = bytes.maketrans(b"{}", b"[]")
_NOT_STRUCTURE = bytes(set(range(256)) - set(b'"[]{}'))


def read_file(path: Path, what: str, max_bytes: int = MAX_DATA_BYTES, *, code: str | None = None) -> bytes:
    """Return the content of a text file or pipe without its byte order mark. UTF-16 is converted to UTF-8.

    Raises ConfigError with `code` if the file cannot be read or is too large. `what` names it: "the plan".
    """
    hint = None
    try:
        with path.open("rb") as file:
            data = _at_most(file, max_bytes)
        if data is not None:
            return _as_utf_8(data)
        reason, hint = f"the file is larger than {format_size(max_bytes)}", LIMITS_HINT
    except IsADirectoryError:
        reason = "it is a directory"
    except MemoryError:
        reason, hint = "the file does not fit into the available memory", LIMITS_HINT
    except (OSError, ValueError) as e:
        reason = getattr(e, "strerror", None) or str(e)
    raise ConfigError(f"cannot read {what}: {reason}", where=str(path), hint=hint, code=code)


def read_utf_8(path: Path, what: str, max_bytes: int = MAX_TEXT_BYTES, *, code: str | None = None) -> str:
    """Return the text of a file. Raises ConfigError like `read_file`, and if the file is not UTF-8."""
    data = read_file(path, what, max_bytes, code=code)
    try:
        return data.decode()
    except UnicodeDecodeError as e:
        line = data.count(b"\n", 0, e.start) + 1
        message = f"the file is not UTF-8 text: byte 0x{data[e.start]:02x} in line {line}"
        raise ConfigError(message, where=f"{path}:{line}", hint="save it as UTF-8", code=code) from None


def parse_json(data: bytes, where: str, *, code: str | None = None) -> Any:
    """Parse JSON. Raises ValueError if it is not JSON, and ConfigError with `code` if it is beyond the limits."""
    too_deep = f"the file is nested deeper than {MAX_JSON_DEPTH} levels"
    try:
        # A hook for each integer would triple the time for a large state.
        has_long_digits = b"0" * (MAX_DIGITS + 1) in data.translate(_DIGITS_AS_ZEROS)
        parse_int = _integer if has_long_digits else int
        content = json.loads(data, parse_int=parse_int, parse_float=_finite, parse_constant=_finite)
        if not _is_too_deep(data):
            return content
        reason = too_deep
    except RecursionError:
        reason = too_deep
    except MemoryError:
        reason = "the file does not fit into the available memory"
    except OverflowError as e:
        reason = f"the file has a number that is out of range: {e}"
    raise ConfigError(reason, where=where, hint=LIMITS_HINT, code=code)


def reject_newer_version(version: object, known: int, what: str, where: str, *, code: str | None = None) -> None:
    """Raise ConfigError with `code` if a file's format `version` is above the `known` one."""
    if isinstance(version, int) and version > known:
        raise ConfigError(
            f"{what} has format version {version}, and this bdops reads up to version {known}",
            where=where,
            hint="Upgrade bdops to read this file.",
            code=code,
        )


def _at_most(file: BinaryIO, max_bytes: int) -> bytes | None:
    """Return None if there is more. A pipe or device has no size, so it is read up to the limit."""
    size = os.fstat(file.fileno()).st_size
    if size > max_bytes:
        return None
    chunks, total = [], 0
    while chunk := file.read(max(size - total, _CHUNK_BYTES)):
        chunks.append(chunk)
        total += len(chunk)
        if total > max_bytes:
            return None
    return b"".join(chunks)


def _as_utf_8(data: bytes) -> bytes:
    """Windows PowerShell writes UTF-16 when output is redirected to a file."""
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return data.decode("utf-16").encode()
    return data.removeprefix(codecs.BOM_UTF8)


def _integer(text: str) -> int:
    if len(text.lstrip("-")) > MAX_DIGITS:
        raise OverflowError(f"{text[:MAX_DIGITS]}...")
    return int(text)


def _finite(text: str) -> float:
    number = float(text)
    if not math.isfinite(number):
        raise OverflowError(text[:MAX_DIGITS])
    return number


def _is_too_deep(valid_json: bytes) -> bool:
    """Reduce the text to its brackets and remove one level per pass, which is much faster than walking the values."""
    structure = re.sub(rb"\\.", b"", valid_json).translate(_BRACES_AS_BRACKETS, _NOT_STRUCTURE)
    brackets = re.sub(rb'"[^"]*"', b"", structure.replace(b'""', b""))
    for _ in range(MAX_JSON_DEPTH):
        brackets = brackets.replace(b"[]", b"")
    return bool(brackets)
