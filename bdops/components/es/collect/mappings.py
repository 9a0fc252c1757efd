"""How many fields the mappings of indices have: of those that are written to now, for mappings are large. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from bdops.components.es.client.names import name_lists
from bdops.components.es.facts.indices import newest_of_series
from bdops.components.es.state import Index

MOST = 40
"""A mapping of a thousand fields has 100 kB."""


def written_to(indices: Iterable[Index]) -> str:
    """The newest index of each series, as the names of one request."""
    names = [i.name for i in newest_of_series(indices)]
    return next(iter(name_lists(names[:MOST])), "")


def fields(body: Mapping[str, Any]) -> dict[str, int]:
    """By index, from `_cluster/state/metadata/NAMES` with the mappings: of those to which documents add fields."""
    indices = body.get("metadata", {}).get("indices", {})
    mapped = {name: found.get("mappings") or {} for name, found in indices.items()}
    return {name: _count(mapping) for name, mapping in mapped.items() if _grows(mapping)}


def _grows(mapping: Mapping[str, Any]) -> bool:
    """Whether a document with a new field changes it. Without the name of a type it has its `properties` itself."""
    if "properties" in mapping:
        return _is_open(mapping, "true")
    types = [t for t in mapping.values() if isinstance(t, dict) and "properties" in t]
    return not types or any(_is_open(t, "true") for t in types)


def _is_open(part: Mapping[str, Any], inherited: str) -> bool:
    """An object has the `dynamic` of what it is in, unless it has its own."""
    dynamic = str(part.get("dynamic", inherited)).lower()
    inner = part.get("properties", {}).values()
    return dynamic not in ("false", "strict") or any(_is_open(p, dynamic) for p in inner)


def _count(mapping: Mapping[str, Any]) -> int:
    """As `MappingLookup.checkFieldLimit` counts: fields, objects, fields of fields, and runtime fields."""
    count = 0
    for name, value in mapping.items():
        if not isinstance(value, dict):
            continue
        if name in ("properties", "fields", "runtime"):
            count += len(value) + sum(_count(v) for v in value.values())
        elif "properties" in value:  # The type of a mapping, `_doc` since version 7.
            count += _count(value)
    return count
