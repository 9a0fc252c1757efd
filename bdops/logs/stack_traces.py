"""A Java stack trace taken apart: what was thrown, what caused that, and in which code. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

_KIND = r"(?:[a-z]\w*\.)*[A-Z][\w$]*?(?:Exception|Error|Throwable)(?:\$\w+)?\b"
_BEGINS = re.compile(rf'Caused by: |Exception in thread "|{_KIND}(?=[:(]|$)|(?:[a-z]\w*\.)+(?:Exception|Error)\b')
_NAMED = re.compile(rf"(?<![\w.$/])({_KIND}|java\.lang\.(?:Exception|Error)\b)(?=[:(;\]]|$| [A-Z\[]| at )")
_FRAME = re.compile(r"(?:^|\s)at (?:[\w.@-]*/+)*([\w$.]+\.[\w$<>-]+) ?\(([^()]*)\)")
_PYTHON_FRAME = re.compile(r'\s*File "[^"]+", line \d+')
_MORE_LINES = 4
"""So many lines below an exception are a part of its text, if no call comes between."""


@dataclass(frozen=True, slots=True)
class ThrownException:
    """One exception of a trace. `text` is its line without `Caused by`, `frames` its calls, the innermost first."""

    text: str
    frames: tuple[str, ...] = ()

    @property
    def kind(self) -> str:
        """Its class, with the package if that is told. Of several in one line the last: the others wrap it."""
        return str(["", *_NAMED.findall(self.text)][-1])

    @property
    def is_bare(self) -> bool:
        """Whether it says no more than its class."""
        return bool(self.kind) and self.text.removesuffix(": null").rstrip(": ").endswith(self.kind)


def parse_trace(lines: Iterable[str]) -> list[ThrownException]:
    """What these lines of one entry have thrown: the outermost first, the deepest cause last.

    What was suppressed beside it, while cleaning up, is left out.
    """
    found: list[ThrownException] = []
    below: dict[int, list[str]] = {}
    suppressed_at: int | None = None
    more = 0
    for line in _without_python_frames(lines):
        text, indent = line.strip(), len(line) - len(line.lstrip())
        if not text or (suppressed_at is not None and indent >= suppressed_at > 0):
            continue
        suppressed_at = indent if text.startswith("Suppressed: ") else None
        frames = tuple(call for call, _ in _FRAME.findall(text))
        if text.startswith(("at ", "... ", "Suppressed: ")):
            more = 0
            below.setdefault(len(found), []).extend(frames)
        elif _BEGINS.match(text) or (not found and _NAMED.search(text)):
            # A server that passes a trace on may put all of it into one line.
            found += [_of_one_line(part) for part in text.split("Caused by: ") if part.strip()]
            more = 0 if frames else _MORE_LINES
        elif more:
            found[-1], more = replace(found[-1], text=f"{found[-1].text} {text}"), more - 1
    return [replace(one, frames=(*one.frames, *below.get(n, ()))) for n, one in enumerate(found, 1)]


def _without_python_frames(lines: Iterable[str]) -> Iterator[str]:
    """A client in Python prints the code of each call, and `raise SomeError(...)` is not what was thrown."""
    code_from: int | None = None
    for line in lines:
        indent = len(line) - len(line.lstrip())
        if _PYTHON_FRAME.match(line):
            code_from = indent + 1
        elif code_from is None or indent < code_from or _FRAME.search(line):
            code_from = None
            yield line


def _of_one_line(part: str) -> ThrownException:
    text = part[: first.start()] if (first := _FRAME.search(part)) else part
    return ThrownException(text.strip(), tuple(call for call, _ in _FRAME.findall(part)))


def trace_frames(trace: Sequence[ThrownException]) -> list[str]:
    """The calls that led to the deepest cause, the innermost first. Those that a wrapper shares are in that."""
    calls = [call for one in reversed(trace) for call in one.frames]
    # These throw for their callers, in whichever package.
    return [call for call in calls if not call.endswith((".checkArgument", ".checkState", ".checkNotNull"))] or calls


def without_frames(line: str) -> str:
    """A line without the calls of a stack that was put into it."""
    return re.sub(r"\s{0,20}\.{3} \d+ more", "", _FRAME.sub("", line))
