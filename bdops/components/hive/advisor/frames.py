"""Finds window frames that contain different rows in Hive than in standard SQL, as seen on Hive 4.0.1."""

from __future__ import annotations

from collections.abc import Iterator

from sqlglot import exp

from bdops.components.hive.advisor.lineage import Select
from bdops.components.hive.advisor.tables.note import Note


def notes(select: Select) -> Iterator[str]:
    """Check each RANGE frame that has an offset."""
    for window in (node for node in select.tree.find_all(exp.Window) if node.parent_select is select.tree):
        spec, order = window.args.get("spec"), window.args.get("order")
        if not spec or spec.text("kind").upper() != "RANGE":
            continue
        distances = {end: spec.text(end) for end in ("start", "end") if spec.text(end).lstrip("0").isdecimal()}
        for end, side in (("start", "FOLLOWING"), ("end", "PRECEDING")):
            if end in distances and spec.text(f"{end}_side").upper() == side:
                yield Note("range_frame_excludes_boundary", end=end, offset=distances[end], side=side)
        key = select.origin(order.expressions[0].this) if order and distances else None
        if key and key.is_text:
            yield Note("range_frame_on_string", column=key.column)
        elif key and key.type == "timestamp":
            yield Note("range_frame_on_timestamp", column=key.column)
