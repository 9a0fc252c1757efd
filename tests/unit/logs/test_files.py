"""Logs that users name: compressed, in another encoding, with holes, or no text at all."""

from __future__ import annotations

import bz2
import gzip
import io
import lzma
import random
from pathlib import Path

import pytest

from bdops.errors import UsageError
from bdops.logs import files
from bdops.logs.files import MAX_LINE_CHARS, read_log_lines

LINES = ["INFO started", "\x1b[31mERROR größer\x1b[0m", "\tat a.B.c(B.java)"]
TEXT = "\n".join(LINES).encode() + b"\n"
SNAPSHOT = (Path(__file__).parents[1] / "components/zk/data/small.zksnap").read_bytes()


def read(content: bytes) -> list[str]:
    return list(read_log_lines(io.BytesIO(content), "server.log"))


READABLE = {
    "plain": TEXT,
    "gzip": gzip.compress(TEXT),
    "gzip in two parts": gzip.compress(TEXT[:9]) + gzip.compress(TEXT[9:]),
    "Windows": b"\xef\xbb\xbf" + TEXT.replace(b"\n", b"\r\n"),
    "PowerShell": TEXT.decode().encode("utf-16"),
    "copytruncate": bytes(300_000) + TEXT,
    "crash": TEXT[:13] + bytes(4000) + TEXT[13:],
}
UNREADABLE = {
    "random": random.Random(1).randbytes(5000),
    "bzip2": bz2.compress(TEXT),
    "xz": lzma.compress(TEXT),
    "snapshot": SNAPSHOT,
    "snapshot in gzip": gzip.compress(SNAPSHOT),
    "gzip cut short": gzip.compress(TEXT)[:-12],
    "zeros": bytes(100),
}


@pytest.mark.parametrize("kind", READABLE)
def test_a_text_log_is_read(kind: str) -> None:
    assert read(READABLE[kind]) == LINES


@pytest.mark.parametrize("kind", UNREADABLE)
def test_anything_else_is_refused(kind: str) -> None:
    with pytest.raises(UsageError, match=r"server\.log"):
        read(UNREADABLE[kind])


def test_a_gzip_file_over_the_limit_is_refused_before_its_first_line(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(files, "MAX_UNPACKED_BYTES", 1 << 20)
    with pytest.raises(UsageError, match="unpacks to more than"):
        next(read_log_lines(io.BytesIO(gzip.compress(b"INFO x\n" * 200_000)), "server.log.gz"))


def test_a_long_line_keeps_its_start_and_its_end() -> None:
    first, second = read(b"ERROR " + b"x" * (5 * MAX_LINE_CHARS) + b" the cause\nINFO next")
    assert (first[:6], first[-9:], second) == ("ERROR ", "the cause", "INFO next")
    assert len(first) < MAX_LINE_CHARS + 10


@pytest.mark.parametrize(
    ("content", "problem"),
    [(gzip.compress(TEXT)[:-12], "truncated"), (gzip.compress(TEXT)[:-8] + bytes(8), "corrupt")],
    ids=["truncated", "corrupt"],
)
def test_a_damaged_gzip_file_is_named_as_such(content: bytes, problem: str) -> None:
    with pytest.raises(UsageError, match=f"server.log is a {problem} gzip file"):
        read(content)
