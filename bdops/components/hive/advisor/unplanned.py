"""Notes on statements that have no query plan. Pure."""

from __future__ import annotations

import re

from bdops.components.hive.advisor import sql
from bdops.components.hive.advisor.script import INCLUDE

VIEW = re.compile(r"(?:create\s+(?:or\s+replace\s+)?|alter\s+)view\s.*\bselect\b", re.IGNORECASE | re.DOTALL)
_NOTES = {
    INCLUDE.pattern: "bdops does not read an included file, nor its settings. Ask about that file too",
    r"load\s+data\s": "LOAD DATA puts files into a table as they are, so they must have its format and delimiter. With "
    "LOCAL, the path is on the machine of HiveServer2. Without it, the files are moved, and are gone from their old "
    "place. Never OVERWRITE from the table's own folder: Hive deletes those files first",
    r"alter\s+table\s+\S+\s+add\s+columns\b(?!.*\bcascade[\s;]*$)": "is the table partitioned? Without CASCADE, its "
    "old partitions do not get the column. It can read as NULL there, even after an INSERT OVERWRITE",
    VIEW.pattern: "a view reads nothing until a query uses it, and that query's conditions count: ask about the query",
}


def without_a_plan(text: str) -> str | None:
    """Return the note for a statement that can lose data, or that bdops does not analyze."""
    text = sql.without_comments(text)
    return next((note for form, note in _NOTES.items() if re.match(f"(?is){form}", text)), None)
