"""Plain data that records its line numbers in a YAML file. It needs no parser."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

Key = str | int
"""A step of a path: a mapping's key or a list's index."""


@dataclass(frozen=True, slots=True)
class Origin:
    """The file and line, counted from 1, where a value was written."""

    file: str
    line: int

    def __str__(self) -> str:
        return f"{self.file}:{self.line}"


class YamlMap(dict[str, Any]):
    """A mapping with the line of each key in `lines`, and its own start in `origin`."""

    __slots__ = ("lines", "origin")

    def __init__(self, origin: Origin) -> None:
        super().__init__()
        self.origin = origin
        self.lines: dict[str, int] = {}


class YamlList(list[Any]):
    """A list with the line of each item in `lines`."""

    __slots__ = ("lines", "origin")

    def __init__(self, origin: Origin) -> None:
        super().__init__()
        self.origin = origin
        self.lines: list[int] = []


def path_text(path: Sequence[Key]) -> str:
    """Format a path such as `clusters.prod.mutes[0].until`. Long or unprintable keys are shortened and escaped."""
    text = "".join(f"[{part}]" if isinstance(part, int) else f".{_key_text(part)}" for part in path)
    return text.lstrip(".") or "the file"


def _key_text(key: str) -> str:
    shown = key if key and key.isprintable() else repr(key)
    return shown if len(shown) <= 80 else f"{shown[:77]}..."


def origin_of(data: Any, path: Sequence[Key]) -> Origin | None:
    """Return where the value at `path` was written, or else its nearest existing ancestor."""
    origin: Origin | None = getattr(data, "origin", None)
    for part in path:
        if isinstance(data, YamlMap) and part in data:
            origin = Origin(data.origin.file, data.lines[str(part)])
            data = data[str(part)]
        elif isinstance(data, YamlList) and isinstance(part, int) and 0 <= part < len(data):
            origin = Origin(data.origin.file, data.lines[part])
            data = data[part]
        else:
            break
    return origin


def plain(data: Any) -> Any:
    """Convert the data to ordinary dicts and lists."""
    if isinstance(data, dict):
        return {key: plain(value) for key, value in data.items()}
    if isinstance(data, list | tuple):
        return [plain(value) for value in data]
    return data
