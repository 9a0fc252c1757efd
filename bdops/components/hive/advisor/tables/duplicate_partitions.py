"""Finds partitions whose names differ but whose values Hive considers equal."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Hashable, Iterable, Sequence
from ctypes import c_float

from bdops.components.hive.advisor.tables.facts import NULL_PARTITION, values_of

_FALSE = ("false", "off", "no", "0", "")
"""Hive casts every other string to true."""
_TIME = re.compile(r"(\d+)-(\d+)-(\d+)(?:[ T](\d+):(\d+):(\d+(?:\.\d*)?))?")


def twins(kinds: Sequence[str], names: Iterable[str]) -> dict[str, str]:
    """Map each such partition to another with the same values, such as `m=01` to `m=1`. `kinds` are the key types."""
    alike = defaultdict(list)
    for name in names:
        alike[tuple(map(_value, kinds, values_of(name)))].append(name)
    return {name: same[0 if n else 1] for same in alike.values() if len(same) > 1 for n, name in enumerate(same)}


def _value(kind: str, text: str) -> Hashable:
    """Return the value after Hive's cast to the type."""
    if length := re.search(r"char\((\d+)", kind):
        return text[: int(length[1])].rstrip(" " if kind.startswith("char") else "")
    if kind == "boolean" and text != NULL_PARTITION:
        return text.lower() not in _FALSE
    if kind in ("date", "timestamp") and (time := _TIME.fullmatch(text.strip())):
        return tuple(map(float, time.groups("0")))[: 3 if kind == "date" else None]
    if kind == "string":
        return text
    try:
        number = float(text)
        if kind.endswith("int"):
            return int(text.partition(".")[0])
    except ValueError:
        return text
    return c_float(number).value if kind == "float" else number
