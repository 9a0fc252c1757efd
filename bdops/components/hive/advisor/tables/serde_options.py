"""Handles SerDe options that are set in TBLPROPERTIES.

Hive reads options from there too. If SERDEPROPERTIES has a different value, some readers use one and some the other
(seen on 4.0.1), so a copy gets different values than a SELECT shows.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

BY_POSITION = "parquet.column.index.access"
_OPTION = re.compile(
    r"\w+\.delim|(?:separator|quote|escape)Char|timestamp\.formats|input\.regex|avro\.schema\.(?:literal|url)"
    r"|serialization\.(?:format|null\.format|encoding|last\.column\.takes\.rest)|(?:json|mapping)\..+"
)
_FALLBACK = "serialization.format"
"""The delimiter if there is no `field.delim`."""
_WITH_DELIMITERS = ("LazySimpleSerDe", ".ColumnarSerDe", "MultiDelimitSerDe")


def among(properties: Mapping[str, str]) -> dict[str, str]:
    """Return the table properties that determine how values are read."""
    return {key: value for key, value in properties.items() if _OPTION.fullmatch(key) or key == BY_POSITION}


def delimiter(options: Mapping[str, str], serde: str) -> str:
    """Return the field delimiter, or "" if none is set. LazySimpleSerDe reads a number as a character code."""
    named = options.get("field.delim")
    text = options.get(_FALLBACK, "") if named is None else named
    if named is None and text == "1":  # This is every table's default, meaning ^A.
        return ""
    if serde.endswith("LazySimpleSerDe") and re.fullmatch(r"[0-9]{1,3}", text) and int(text) < 128:
        return chr(int(text))
    return text if named is not None or (len(text) == 1 and not text.isdecimal()) else ""


def conflicts(of_table: Mapping[str, str], own: Mapping[str, str], serde: str, delimiter: str) -> Iterator[str]:
    """Yield the table's options that have a different meaning in `own`, the options of one Storage."""
    if "field.delim" not in own:
        own = {**own, _FALLBACK: delimiter or "\1"}
    for key, value in of_table.items():
        is_used = serde.endswith(_WITH_DELIMITERS) or not key.endswith((".delim", _FALLBACK))
        if is_used and _meaning(key, own.get(key, value)) != _meaning(key, value):
            yield key


def _meaning(key: str, value: str) -> str:
    if key.endswith((".delim", _FALLBACK)) and re.fullmatch(r"[0-9]{1,3}", value):
        return chr(int(value))
    return value.upper().replace("-", "") if key.endswith(".encoding") else value
