"""Collects the errors of an inventory, so that one run reports them all."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from difflib import get_close_matches
from typing import Any

from bdops.core.units import format_list
from bdops.errors import ConfigError, ConfigErrors
from bdops.user_files.yaml_data import Key, origin_of, path_text


def closest_match(word: object, known: Iterable[object]) -> str | None:
    """Return a hint such as `did you mean port?`, or None if no known name is close."""
    names = [str(name) for name in known]
    text = str(word)
    near = get_close_matches(text, names, n=1, cutoff=0.6) or [
        name for name in names if text and name.lower() == text.lower()
    ]
    return f"did you mean {near[0]}?" if near else None


def spelling_hint(word: object, known: Iterable[object], what: str) -> str:
    """Return the likely spelling, or else up to 20 known names."""
    names = sorted(str(name) for name in known)
    hint = closest_match(word, names)
    if hint:
        return hint
    return f"{what}: {format_list(names, 20)}" if names else f"there are no {what}"


class Problems:
    """The errors of one document. `root` is its data with line numbers, and `code` the error code to use."""

    def __init__(self, root: Any, file: str, code: str = "INVENTORY_INVALID") -> None:
        self._root = root
        self._file = file
        self._code = code
        self._found: dict[tuple[Key, ...], list[ConfigError]] = {}

    def add(self, path: Sequence[Key], message: str, *, hint: str | None = None) -> None:
        """Add an error at `path`."""
        origin = origin_of(self._root, path)
        error = ConfigError(
            f"{path_text(path)}: {message}",
            where=str(origin) if origin else self._file,
            hint=hint,
            code=self._code,
        )
        same = self._found.setdefault(tuple(path), [])
        if all(error.message != other.message for other in same):
            same.append(error)

    def add_consequence(self, path: Sequence[Key], message: str, *, hint: str | None = None) -> None:
        """Add an error, unless there already is one at or below `path`."""
        if not self.any_below(path):
            self.add(path, message, hint=hint)

    def any_below(self, path: Sequence[Key]) -> bool:
        """Return whether there is an error at or below `path`."""
        length = len(path)
        return any(error_path[:length] == tuple(path) for error_path in self._found)

    def errors(self) -> list[ConfigError]:
        """Return all errors in file order."""
        return sorted((error for errors in self._found.values() for error in errors), key=position)


def raise_all(errors: list[ConfigError]) -> None:
    """Raise a single error as it is, and several as ConfigErrors."""
    if len(errors) == 1:
        raise errors[0]
    if errors:
        raise ConfigErrors(errors)


def position(error: ConfigError) -> tuple[str, int]:
    """Return an error's file and line as a sort key."""
    file, _, line = (error.where or "").rpartition(":")
    return (file, int(line)) if line.isdigit() else (error.where or "", 0)
