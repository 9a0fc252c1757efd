"""A PyMySQL connection with a deadline for the whole session and a size limit for each answer.

PyMySQL's `read_timeout` is for each wait, and it reads answers of any size. This is the only use of its private API.
"""

from __future__ import annotations

import time
from typing import Any

import pymysql
from pymysql.constants import CR

from bdops.core.units import format_size

LARGEST_BYTES = 64 << 20


class AnswerTooLarge(OSError):
    """The cause of the OperationalError for an answer above LARGEST_BYTES."""


class BoundedConnection(pymysql.Connection):
    """A connection that reads nothing after `until`, a value of time.monotonic()."""

    _sock: Any
    _rfile: Any

    def __init__(self, *, until: float, **options: Any) -> None:
        self._until, self._bytes_left = until, LARGEST_BYTES
        timeout_s = max(0.05, until - time.monotonic())
        super().__init__(connect_timeout=timeout_s, write_timeout=timeout_s, **options)

    def query(self, sql: Any, unbuffered: bool = False) -> int:
        self._bytes_left = LARGEST_BYTES
        return super().query(sql, unbuffered)

    def _read_bytes(self, num_bytes: int) -> bytes:
        try:
            return self._read_in_time(num_bytes)
        except BaseException as e:
            self._force_close()  # type: ignore[attr-defined]  # The rest of the answer would be misread.
            if isinstance(e, OSError):
                raise pymysql.OperationalError(CR.CR_SERVER_LOST, f"Lost connection to MySQL server ({e})") from e
            raise

    def _read_in_time(self, size: int) -> bytes:
        self._bytes_left -= size
        if self._bytes_left < 0:
            raise AnswerTooLarge(f"the answer is larger than {format_size(LARGEST_BYTES)}")
        data = bytearray()
        while len(data) < size:
            if (left_s := self._until - time.monotonic()) <= 0:
                raise TimeoutError("timed out")
            self._sock.settimeout(left_s)
            if not (part := self._rfile.read1(size - len(data))):
                raise ConnectionResetError("the server closed the connection")
            data += part
        return bytes(data)
