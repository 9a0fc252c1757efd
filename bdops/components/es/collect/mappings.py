"""Counts the mapped fields of the indices that receive writes. Mappings are too large to read them all."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from bdops.components.es.client.names import name_lists
from bdops.components.es.facts.indices import newest_of_series
from bdops.components.es.state import Index

MAX_INDICES = 40
"""The limit of indices per request. A mapping with a thousand fields is 100 kB."""


def written_to(indices: Iterable[Index]) -> str:
    """Return the newest index of each series, as the path segment of one request."""
    names = [i.name for i in newest_of_series(indices)]
    return next(iter(name_lists(names[:MAX_INDICES])), "")


def fields(body: Mapping[str, Any]) -> dict[str, int]:
    """Return the field count of each index with a dynamic mapping, from `_cluster/state/metadata/NAMES`."""
    indices = body.get("metadata", {}).get("indices", {})
    mapped = {name: metadata.get("mappings") or {} for name, metadata in indices.items()}
    return {name: _count(mapping) for name, mapping in mapped.items() if _is_dynamic(mapping)}


def _is_dynamic(mapping: Mapping[str, Any]) -> bool:
    """Return whether a new field changes the mapping. A mapping without a type name has `properties` itself."""
    if "properties" in mapping:
        return _has_dynamic_object(mapping, "true")
    types = [t for t in mapping.values() if isinstance(t, dict) and "properties" in t]
    return not types or any(_has_dynamic_object(t, "true") for t in types)


def _has_dynamic_object(part: Mapping[str, Any], inherited: str) -> bool:
    """Return whether an object or one of its children is dynamic. `dynamic` is inherited."""
    dynamic = str(part.get("dynamic", inherited)).lower()
    inner = part.get("properties", {}).values()
    return dynamic not in ("false", "strict") or any(_has_dynamic_object(p, dynamic) for p in inner)


def _count(mapping: Mapping[str, Any]) -> int:
    """Count like `MappingLookup.checkFieldLimit`: fields, objects, multi-fields and runtime fields."""
    count = 0
    for name, value in mapping.items():
        if not isinstance(value, dict):
            continue
        if name in ("properties", "fields", "runtime"):
            count += len(value) + sum(_count(v) for v in value.values())
        elif "properties" in value:  # The type of a mapping, `_doc` since version 7.
            count += _count(value)
    return count
