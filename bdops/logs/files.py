"""Reads a log that the user names: plain or gzip, UTF-8 or UTF-16, in bounded memory."""

from __future__ import annotations

import codecs
import gzip
import io
import re
import zlib
from collections.abc import Iterator
from itertools import chain
from typing import IO, Any

from bdops.core.units import format_size
from bdops.errors import UsageError

MAX_UNPACKED_BYTES = 2 << 30
"""Of a gzip file. A plain file is streamed, and has no limit."""
MAX_LINE_CHARS = 128 << 10
"""Of a longer line, the middle is skipped."""
CHUNK_BYTES = 1 << 20
GZIP_MAGIC = b"\x1f\x8b"
UNREADABLE = "LOG_UNREADABLE"

_ARCHIVE = re.compile(rb"PK\x03\x04|BZh[1-9]1AY|\xfd7zXZ|\x28\xb5\x2f\xfd|\x04\x22\x4d\x18")
"""The first bytes of zip, bzip2, xz, zstd and lz4 files."""
_CONTROL = re.compile(rb"\x00+|[\x01-\x06\x0e-\x1a\x1c-\x1f]")
"""A run of NUL bytes counts once, because a crash or `copytruncate` leaves such a hole in a log."""
_BINARY_SHARE, _FEW_CONTROLS = 0.02, 2


def read_log_lines(source: IO[bytes], name: str) -> Iterator[str]:
    """Return the lines of a log without their ends, and close it. Raises UsageError if it is no readable text."""
    return chain.from_iterable(_read_chunks(source, name))


def _read_chunks(source: IO[bytes], name: str) -> Iterator[list[str]]:
    try:
        with _unpacked(source, name) as stream:
            if head := _head(stream, name):
                yield from _split(io.TextIOWrapper(stream, encoding=_encoding(head, name), errors="replace"))
    except (EOFError, zlib.error, gzip.BadGzipFile) as e:
        raise UsageError(
            f"{name} is a truncated gzip file" if isinstance(e, EOFError) else f"{name} is a corrupt gzip file: {e}",
            hint="Copy the file again, or pipe its readable part into this command with `zcat FILE`.",
            code=UNREADABLE,
        ) from None
    except OSError as e:
        raise UsageError(f"cannot read {name}: {e.strerror or e}", code=UNREADABLE) from None


class _Gunzip(io.RawIOBase):
    """The content of a gzip stream, up to MAX_UNPACKED_BYTES."""

    def __init__(self, source: IO[bytes], name: str) -> None:
        self._file, self._name = gzip.GzipFile(fileobj=source), name

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        count = self._file.readinto(buffer)
        if self._file.tell() > MAX_UNPACKED_BYTES:
            raise UsageError(
                f"{self._name} unpacks to more than {format_size(MAX_UNPACKED_BYTES)}",
                hint="Pass the end of the log instead: `zcat FILE | tail -n 100000`.",
                code=UNREADABLE,
            )
        return count


def _unpacked(source: Any, name: str) -> io.BufferedReader:
    stream: io.BufferedReader = source if isinstance(source, io.BufferedReader) else io.BufferedReader(source)
    if not stream.peek(len(GZIP_MAGIC)).startswith(GZIP_MAGIC):
        return stream
    if stream.seekable():
        # Unpacking is much quicker than parsing, so a file that is too large or damaged is refused first.
        start, content = stream.tell(), _Gunzip(stream, name)
        while content.read(CHUNK_BYTES):
            pass
        stream.seek(start)
    return io.BufferedReader(_Gunzip(stream, name))


def _head(stream: io.BufferedReader, name: str) -> bytes:
    """Skip leading NUL bytes, and return the first bytes after them without consuming those."""
    skipped = 0
    while (head := stream.peek()) and not head.strip(b"\0"):
        skipped += len(stream.read(len(head)))
    if skipped and not head:
        raise _binary(name)
    return head


def _encoding(head: bytes, name: str) -> str:
    if head.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return "utf-16"
    controls = len(_CONTROL.findall(head))
    if _ARCHIVE.match(head) or controls > max(_FEW_CONTROLS, _BINARY_SHARE * len(head.replace(b"\0", b""))):
        raise _binary(name)
    return "utf-8-sig"


def _binary(name: str) -> UsageError:
    return UsageError(
        f"{name} is a binary file, not a text log",
        hint="Give a plain or gzip file. Unpack other archives first, and export a journal with `journalctl --file`.",
        code=UNREADABLE,
    )


def _split(text: IO[str]) -> Iterator[list[str]]:
    """Yield the complete lines of each chunk. Only the first line of a chunk can exceed MAX_LINE_CHARS."""
    unfinished = ""
    with text:
        while chunk := text.read(MAX_LINE_CHARS):
            lines = chunk.replace("\0", "").split("\n")
            lines[0] = _without_middle(unfinished + lines[0])
            unfinished = lines.pop()
            yield lines
    if unfinished:
        yield [unfinished]


def _without_middle(line: str) -> str:
    half = MAX_LINE_CHARS // 2
    return line if len(line) <= MAX_LINE_CHARS else f"{line[:half]} ... {line[-half:]}"
