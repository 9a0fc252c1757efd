"""Notes on statements that have no query plan."""

from __future__ import annotations

import re

from bdops.components.hive.advisor import sql
from bdops.components.hive.advisor.script import INCLUDE
from bdops.components.hive.advisor.tables.note import Note

VIEW = re.compile(r"(?:create\s+(?:or\s+replace\s+)?|alter\s+)view\s.*\bselect\b", re.IGNORECASE | re.DOTALL)
_NOTES = {
    INCLUDE.pattern: "included_file",
    r"load\s+data\s": "load_data",
    r"alter\s+table\s+\S+\s+add\s+columns\b(?!.*\bcascade[\s;]*$)": "add_columns_without_cascade",
    VIEW.pattern: "view_definition",
}


def without_a_plan(text: str) -> str | None:
    """Return the note for a statement that can lose data, or that bdops does not analyze."""
    text = sql.without_comments(text)
    return next((Note(note_id) for form, note_id in _NOTES.items() if re.match(f"(?is){form}", text)), None)
