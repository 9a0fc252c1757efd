"""Redaction of stdout and stderr themselves, so that no `print` can forget it.

Renderers redact earlier as well: they know the keys of their data, and they wrap lines and escape text.
"""

from __future__ import annotations

import sys
from collections.abc import Iterable
from typing import Any, TextIO, cast

from bdops.core.redaction import redact


class _Redacting:
    """A stream that redacts each text written to it, except `Verbatim` text."""

    def __init__(self, stream: TextIO) -> None:
        self._stream = stream

    def write(self, text: str) -> int:
        self._stream.write(redact(text))
        return len(text)

    def writelines(self, lines: Iterable[str]) -> None:
        for text in lines:
            self.write(text)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._stream, name)


def redact_standard_streams() -> None:
    """Redact stdout and stderr from now on. A playbook calls commands, so this may be called again."""
    if not isinstance(sys.stderr, _Redacting):
        sys.stdout, sys.stderr = (cast("TextIO", _Redacting(stream)) for stream in (sys.stdout, sys.stderr))
