"""Parses a Java stack trace into its exceptions and their frames."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

_EXCEPTION_CLASS = r"(?:[a-z]\w*\.)*[A-Z][\w$]*?(?:Exception|Error|Throwable)(?:\$\w+)?\b"
_EXCEPTION_START = re.compile(
    rf'Caused by: |Exception in thread "|{_EXCEPTION_CLASS}(?=[:(]|$)|(?:[a-z]\w*\.)+(?:Exception|Error)\b'
)
_NAMED_CLASS = re.compile(
    rf"(?<![\w.$/])({_EXCEPTION_CLASS}|java\.lang\.(?:Exception|Error)\b)(?=[:(;\]]|$| [A-Z\[]| at )"
)
_FRAME = re.compile(r"(?:^|\s)at (?:[\w.@-]*/+)*([\w$.]+\.[\w$<>-]+) ?\(([^()]*)\)")
_PYTHON_FRAME = re.compile(r'\s*File "[^"]+", line \d+')
_MAX_MESSAGE_LINES = 4
"""Up to this many lines between an exception and its first frame belong to its message."""


@dataclass(frozen=True, slots=True)
class ThrownException:
    """One exception of a trace. `text` is its line without `Caused by`. The innermost frame is first."""

    text: str
    frames: tuple[str, ...] = ()

    @property
    def kind(self) -> str:
        """The exception's class. Of several classes in one line it is the last, which the others wrap."""
        return str(["", *_NAMED_CLASS.findall(self.text)][-1])

    @property
    def is_bare(self) -> bool:
        """Whether the exception has no message."""
        return bool(self.kind) and self.text.removesuffix(": null").rstrip(": ").endswith(self.kind)


def parse_trace(lines: Iterable[str]) -> list[ThrownException]:
    """Return the exceptions in the lines of one entry, with the deepest cause last.

    Suppressed exceptions are left out.
    """
    exceptions: list[ThrownException] = []
    frames_below: dict[int, list[str]] = {}
    suppressed_at: int | None = None
    message_lines = 0
    for line in _without_python_frames(lines):
        text, indent = line.strip(), len(line) - len(line.lstrip())
        if not text or (suppressed_at is not None and indent >= suppressed_at > 0):
            continue
        suppressed_at = indent if text.startswith("Suppressed: ") else None
        frames = tuple(frame for frame, _ in _FRAME.findall(text))
        if text.startswith(("at ", "... ", "Suppressed: ")):
            message_lines = 0
            frames_below.setdefault(len(exceptions), []).extend(frames)
        elif _EXCEPTION_START.match(text) or (not exceptions and _NAMED_CLASS.search(text)):
            # A server that relays a trace may put all of it into one line.
            exceptions += [_parse_exception(part) for part in text.split("Caused by: ") if part.strip()]
            message_lines = 0 if frames else _MAX_MESSAGE_LINES
        elif message_lines:
            exceptions[-1], message_lines = (
                replace(exceptions[-1], text=f"{exceptions[-1].text} {text}"),
                message_lines - 1,
            )
    return [
        replace(thrown, frames=(*thrown.frames, *frames_below.get(n, ()))) for n, thrown in enumerate(exceptions, 1)
    ]


def _without_python_frames(lines: Iterable[str]) -> Iterator[str]:
    """Skip the source lines in a Python traceback, where `raise SomeError(...)` is not an exception."""
    code_from: int | None = None
    for line in lines:
        indent = len(line) - len(line.lstrip())
        if _PYTHON_FRAME.match(line):
            code_from = indent + 1
        elif code_from is None or indent < code_from or _FRAME.search(line):
            code_from = None
            yield line


def _parse_exception(part: str) -> ThrownException:
    text = part[: first.start()] if (first := _FRAME.search(part)) else part
    return ThrownException(text.strip(), tuple(call for call, _ in _FRAME.findall(part)))


def trace_frames(trace: Sequence[ThrownException]) -> list[str]:
    """Return the frames of all exceptions, starting with the innermost frame of the deepest cause."""
    frames = [frame for thrown in reversed(trace) for frame in thrown.frames]
    # These throw for their callers, in whichever package.
    return [
        frame for frame in frames if not frame.endswith((".checkArgument", ".checkState", ".checkNotNull"))
    ] or frames


def without_frames(line: str) -> str:
    """Remove the stack frames that are embedded in a line."""
    return re.sub(r"\s{0,20}\.{3} \d+ more", "", _FRAME.sub("", line))
