"""The status line at the bottom of a terminal. It is erased before any other output, and at exit."""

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
"""The redraw interval, and the delay before the first draw, so that a quick command shows no line."""
BAR_WIDTH = 10
_SPARE = 3
"""The columns reserved for the echo of Ctrl-C. A line that wraps cannot be erased."""
_ERASE = "\r\x1b[K"


class StatusLine:
    """Draws the line from its own thread, so that the clock keeps running while the command waits."""

    def __init__(self, terminal: TextIO) -> None:
        self._terminal = terminal
        self._lock = threading.RLock()
        self._started = time.monotonic()
        self._doing: str | None = "working"
        self._drawn = ""
        self._in_a_line = False
        self.progress: Callable[[], str] | None = None
        """Returns the whole line, in place of the text from `doing`."""

    def doing(self, what: str | None) -> None:
        """Show this activity until a result is printed. None clears it."""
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
                # A prompt leaves the cursor on its line.
                self._in_a_line = not text.endswith("\n")
            return written

    def draw(self) -> None:
        """Redraw the line if it has changed."""
        content = progress() if (progress := self.progress) else None
        with self._lock:
            if content is None and self._doing:
                content = f"{self._doing} ... {elapsed(time.monotonic() - self._started)}"
            text = _cut(sanitize(content or ""), (terminal_columns(self._terminal) or USUAL_COLUMNS) - _SPARE)
            if text != self._drawn and progress == self.progress and not self._in_a_line and self._is_ours():
                self._drawn = text
                self._put(_ERASE + text)

    def erase(self) -> None:
        """Erase the line until the next draw."""
        with self._lock:
            if self._drawn:
                self._drawn = ""
                self._put(_ERASE)

    def _put(self, text: str) -> None:
        # Bypass the stream's buffer, which a signal handler must not re-enter. A closed terminal must not stop a job.
        with suppress(OSError):
            os.write(self._terminal.fileno(), text.encode(self._terminal.encoding, "replace"))

    def _is_ours(self) -> bool:
        """Return whether bdops is in the foreground, and no pager, editor or password prompt has the terminal."""
        try:
            fd = self._terminal.fileno()
            return os.tcgetpgrp(fd) == os.getpgrp() and bool(termios.tcgetattr(fd)[3] & termios.ECHO)
        except (OSError, termios.error):
            return False


class _Shared:
    """Wraps stdout or stderr while a status line is shown."""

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
            self.status_line.doing(None)  # Writes to the buffer bypass this wrapper.
        return getattr(self._stream, name)


@contextmanager
def status_line() -> Iterator[None]:
    """Show a status line on stderr, which must be a terminal."""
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
    """Return a stream's status line, or None if it has none, as in a pipe."""
    return getattr(stream, "status_line", None)


def progress_text(done: int, total: int, passed_s: float, *more: str) -> str:
    """Format progress as in `[####------] 2/5, 1 m 5 s`, followed by `more`."""
    filled = BAR_WIDTH * done // max(total, 1)
    return ", ".join(filter(None, (f"[{'#' * filled:-<{BAR_WIDTH}}] {done}/{total}", elapsed(passed_s), *more)))


def elapsed(seconds: float) -> str:
    """Format a duration in whole seconds, so that the line changes at most once a second."""
    return format_duration(int(seconds)) if seconds >= 1 else "0 s"


def _cut(text: str, width: int) -> str:
    if display_width(text) <= width:
        return text
    text = text[:width]
    while text and display_width(text) > width - 3:
        text = text[:-1]
    return f"{text}..."
