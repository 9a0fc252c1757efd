"""Notes about SQL statements and tables. The code names a note by ID; its text is in `data/notes.yaml`."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import cache
from pkgutil import get_data
from typing import Any

import yaml

MANUAL_COPY = "copy"
"""The `suggests` value of advice to copy a table by hand. The other values are SQL clauses."""


class Note(str):
    """A rendered note, in the form `[id] Text.`, that also knows its ID and what it tells the user to add."""

    id: str
    suggests: frozenset[str]
    __slots__ = ("id", "suggests")

    def __new__(cls, id: str, /, **values: object) -> Note:
        entry = read_notes()[id]
        note = super().__new__(cls, f"[{id}] {entry['text'].format(**values)}")
        note.id, note.suggests = id, frozenset(entry.get("suggests", ()))
        return note

    def followed_by(self, *sentences: str | None) -> Note:
        """Return the same note with further sentences."""
        note = str.__new__(Note, " ".join(filter(None, (self, *sentences))))
        note.id, note.suggests = self.id, self.suggests | suggested_changes(sentences)
        return note

    def __deepcopy__(self, memo: object) -> Note:
        # `dataclasses.asdict` copies values, and the default copy would pass the text to `__new__` as an ID.
        return self


def suggested_changes(notes: Iterable[str | None]) -> frozenset[str]:
    """Return everything that these notes tell the user to add."""
    return frozenset().union(*(note.suggests for note in notes if isinstance(note, Note)))


@cache
def read_notes() -> Mapping[str, Mapping[str, Any]]:
    return yaml.load(get_data("bdops.components.hive", "data/notes.yaml") or b"", yaml.CSafeLoader)
