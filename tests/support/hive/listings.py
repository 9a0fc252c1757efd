"""Builds directory listings in the form that Hive 4.0.1 prints them."""

from __future__ import annotations

from dataclasses import replace

from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.listing import Entry, Folder

AT = "hdfs://ns1/wh/t"


FLAT = Table(database="shop", name="t", format="text")


BY_DAY = replace(FLAT, keys={"ds": "string", "h": "int"}, partitions=("ds=1/h=0", "ds=2%3A0/h=0"))


def folder(*names: str, at: str = AT, size_bytes: int = 9) -> Folder:
    """A name that ends with / is a folder."""
    entries = (Entry(name=n.rstrip("/"), is_folder=n.endswith("/"), size_bytes=size_bytes) for n in names)
    return Folder(location=at, entries=tuple(entries))
