"""Compares the locations of tables and partitions."""

from __future__ import annotations

import re
from collections.abc import Mapping

_ADDRESS = re.compile(r"\w+:(?://[^/]*)?")
_HDFS = ("hdfs:", "webhdfs:", "swebhdfs:", "viewfs:")


def address_of(location: str) -> str:
    """Return a URI's scheme and authority, such as `hdfs://nn:8020`, or "" for a bare path."""
    return match[0] if (match := _ADDRESS.match(location)) else ""


def path_of(location: str) -> str:
    return location.removeprefix(address_of(location)).rstrip("/")


def is_hdfs(location: str) -> bool:
    return location.lower().startswith(_HDFS)


def is_snapshot(location: str) -> bool:
    """Return whether the location is in an HDFS snapshot, where nothing can be written or deleted."""
    return "/.snapshot/" in location


def is_same(first: str, other: str) -> bool:
    return first == other or _spelled_alike(first) == _spelled_alike(other)


def is_within(location: str, home: str) -> bool:
    """Return whether a URI is certainly this directory or inside it. The contents of a snapshot do not count."""
    return _spelled_alike(location).startswith(_spelled_alike(home))


def on_any_hdfs(location: str) -> str:
    """Return a URI that is equal for all locations that may be the same directory.

    A nameservice, a NameNode's name, its IP address and WebHDFS can all be one HDFS, and the metastore does not know.
    """
    return _spelled_alike(f"hdfs:{path_of(location)}" if is_hdfs(location) else location)


def if_one_hdfs(item: str, other: str) -> str:
    """Return the caveat for a sentence that treats two URIs as one file system, or "" if that is certain."""
    first, second = address_of(item), address_of(other)
    return "" if is_same(first, second) else f", if {first} and {second} are one HDFS"


def _spelled_alike(location: str) -> str:
    address = address_of(location).lower().removesuffix(":8020").removesuffix("//")
    path = f"{path_of(location)}/"
    return "snapshot_" * is_snapshot(path) + re.sub(r"^s3[an]:", "s3:", address) + path


def sharing(locations: Mapping[str, str]) -> tuple[str, ...]:
    """Return the names whose directory equals, contains or lies inside that of another."""
    sharing: set[str] = set()
    outer = None
    # In this order, a directory's contents come directly after it.
    for name in sorted(locations, key=lambda name: _spelled_alike(locations[name])):
        if outer is not None and is_within(locations[name], locations[outer]):
            sharing |= {outer, name}
        else:
            outer = name
    return tuple(name for name in locations if name in sharing)
