"""The last line of a terminal, which says what bdops is doing. It makes way for all that is printed, and leaves
nothing behind."""

from __future__ import annotations

import os
import sys
import termios
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from typing import Any, TextIO, cast

from bdops.core.sanitize import sanitize
from bdops.core.units import format_duration
from bdops.render.text import USUAL_COLUMNS, display_width, terminal_columns

TICK_S = 0.2
"""The line is first drawn after this time, so a quick command shows none."""
BAR_WIDTH = 10
_SPARE = 3
"""Columns for the echo of ^C: if that wraps, the line cannot be erased."""
_ERASE = "\r\x1b[K"


class StatusLine:
    """Draws the line from a thread of its own, so that its clock runs while the command waits."""

    def __init__(self, terminal: TextIO) -> None:
        self._terminal = terminal
        self._lock = threading.RLock()
        self._started = time.monotonic()
        self._doing: str | None = "working"
        self._drawn = ""
        self._in_a_line = False
        self.progress: Callable[[], str] | None = None
        """Gives the whole line, instead of what `doing` was told."""

    def doing(self, what: str | None) -> None:
        """Say this until a result is printed. None: say nothing."""
        with self._lock:
            self._doing = what
            self.erase()

    def write(self, stream: TextIO, text: str, *, is_result: bool) -> int:
        """Write to a stream that may share the terminal with the line."""
        with self._lock:
            self.erase()
            written = stream.write(text)
            if text and is_result:
                self._doing = None
            if text and stream.isatty():
                # A question waits at the end of its line for the answer.
                self._in_a_line = not text.endswith("\n")
            return written

    def draw(self) -> None:
        """Bring the line up to date."""
        told = progress() if (progress := self.progress) else None
        with self._lock:
            if told is None and self._doing:
                told = f"{self._doing} ... {elapsed(time.monotonic() - self._started)}"
            text = _cut(sanitize(told or ""), (terminal_columns(self._terminal) or USUAL_COLUMNS) - _SPARE)
            if text != self._drawn and progress == self.progress and not self._in_a_line and self._is_ours():
                self._drawn = text
                self._put(_ERASE + text)

    def erase(self) -> None:
        """Take the line away until it is drawn again."""
        with self._lock:
            if self._drawn:
                self._drawn = ""
                self._put(_ERASE)

    def _put(self, text: str) -> None:
        # Past the stream's buffer, which a signal handler may not enter. A terminal that is gone stops no job.
        with suppress(OSError):
            os.write(self._terminal.fileno(), text.encode(self._terminal.encoding, "replace"))

    def _is_ours(self) -> bool:
        """Not in the background, and not while a pager, an editor or a question for a password has the terminal."""
        try:
            fd = self._terminal.fileno()
            return os.tcgetpgrp(fd) == os.getpgrp() and bool(termios.tcgetattr(fd)[3] & termios.ECHO)
        except (OSError, termios.error):
            return False


class _Shared:
    """stdout or stderr while there is a status line."""

    def __init__(self, stream: TextIO, line: StatusLine, *, is_result: bool) -> None:
        self._stream = stream
        self._is_result = is_result
        self.status_line = line

    def write(self, text: str) -> int:
        return self.status_line.write(self._stream, text, is_result=self._is_result)

    def writelines(self, lines: Iterable[str]) -> None:
        for text in lines:
            self.write(text)

    def __getattr__(self, name: str) -> Any:
        if name == "buffer":
            self.status_line.doing(None)  # what is written there is not seen here
        return getattr(self._stream, name)


@contextmanager
def status_line() -> Iterator[None]:
    """Keep a status line on stderr, which is a terminal."""
    line, over = StatusLine(sys.stderr), threading.Event()

    def tick() -> None:
        while not over.wait(TICK_S):
            line.draw()

    before = sys.stdout, sys.stderr
    sys.stdout = cast("TextIO", _Shared(sys.stdout, line, is_result=True))
    sys.stderr = cast("TextIO", _Shared(sys.stderr, line, is_result=False))
    threading.Thread(target=tick, name="status line", daemon=True).start()
    try:
        yield
    finally:
        over.set()
        line.progress = None
        line.doing(None)
        sys.stdout, sys.stderr = before


def get_status_line(stream: TextIO) -> StatusLine | None:
    """The status line of a stream; None where it has none, as in a pipe."""
    return getattr(stream, "status_line", None)


def progress_text(done: int, total: int, passed_s: float, *more: str) -> str:
    """`[####------] 2/5, 1 m 5 s`, and what more there is to say."""
    filled = BAR_WIDTH * done // max(total, 1)
    return ", ".join(filter(None, (f"[{'#' * filled:-<{BAR_WIDTH}}] {done}/{total}", elapsed(passed_s), *more)))


def elapsed(seconds: float) -> str:
    """In whole seconds: the line changes once a second at most."""
    return format_duration(int(seconds)) if seconds >= 1 else "0 s"


def _cut(text: str, width: int) -> str:
    if display_width(text) <= width:
        return text
    text = text[:width]
    while text and display_width(text) > width - 3:
        text = text[:-1]
    return f"{text}..."
