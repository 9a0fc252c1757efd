"""Frames of a window that have other rows in Hive than in standard SQL. Seen on Hive 4.0.1. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from sqlglot import exp

from bdops.components.hive.advisor.lineage import Select


def notes(select: Select) -> Iterator[str]:
    """Of each RANGE with a distance."""
    for window in (one for one in select.tree.find_all(exp.Window) if one.parent_select is select.tree):
        spec, order = window.args.get("spec"), window.args.get("order")
        if not spec or spec.text("kind").upper() != "RANGE":
            continue
        distances = {end: spec.text(end) for end in ("start", "end") if spec.text(end).lstrip("0").isdecimal()}
        for end, side in (("start", "FOLLOWING"), ("end", "PRECEDING")):
            if end in distances and spec.text(f"{end}_side").upper() == side:
                yield (
                    f"a RANGE {end}s at {distances[end]} {side}, and Hive leaves out the rows at just that distance. "
                    "For a sum or count, take the difference of two frames that each reach to the CURRENT ROW"
                )
        key = select.origin(order.expressions[0].this) if order and distances else None
        if key and key.is_text:
            yield f"a RANGE ignores its distance for the text {key.column}. Order by a cast to a DATE or a number"
        elif key and key.type == "timestamp":
            yield (
                f"the unit of a RANGE over the timestamp {key.column} differs between Hive's plans. "
                "Order by its unix_timestamp(), which counts whole seconds"
            )
