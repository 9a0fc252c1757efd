"""Uses a table's statistics to find why its files are larger than its rows require."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.hive.advisor.tables.facts import COMPRESSION, Part, Table
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.advisor.tables.problems import MIB
from bdops.core.units import format_size, plural

WORTH_BYTES, ENOUGH_ROWS = 10 * MIB, 100_000
HARDLY, PARQUET_OVERHEAD, SWOLLEN = 0.9, 1.1, 1.8
_OUTPUT = "`SET hive.exec.compress.output=true`"
_TO_COMPRESS = {
    "orc": f"Set {COMPRESSION['orc']} to ZLIB or SNAPPY",
    "parquet": f"Hive does not compress Parquet by default, so set the property {COMPRESSION['parquet']} to SNAPPY",
    "sequence": "A SequenceFile may be compressed row by row, which saves little. Let its writers "
    f"{_OUTPUT} and `SET mapreduce.output.fileoutputformat.compress.type=BLOCK`",
    "rc": f"Let its writers {_OUTPUT}",
}


def notes(table: Table) -> Iterator[str]:
    """Check the partitions in the table's `parts`."""
    counted = [part for part in table.parts if part.accurate and part.rows and part.size_bytes]
    plain = [part for part in counted if _hardly_compressed(table, part)]
    if table.format == "orc" and table.compression == "NONE" and table.size_bytes >= WORTH_BYTES:
        yield _to_compress(table, f"has {format_size(table.size_bytes)}, and its compression is switched off")
    elif note := _poorly_compressed(table, plain):
        yield note
    elif table.format in COMPRESSION and not table.transactional:
        # The files of a transactional table also hold old versions of changed rows.
        yield from _swollen(table, [part for part in counted if (part.rows or 0) >= ENOUGH_ROWS])


def _poorly_compressed(table: Table, parts: list[Part]) -> str | None:
    if (size := sum(part.size_bytes or 0 for part in parts)) < WORTH_BYTES:
        return None
    raw = format_size(sum(part.raw_bytes or 0 for part in parts))
    where = f" in {plural(len(parts), 'partition')}" if table.keys else ""
    return _to_compress(table, f"is hardly compressed{where}: {raw} of rows take {format_size(size)}")


def _to_compress(table: Table, what: str) -> str:
    return Note("poor_compression", table=table.full_name, problem=what, repair=_TO_COMPRESS[table.format])


def _hardly_compressed(table: Table, part: Part) -> bool:
    """The raw size of ORC is that of Java objects, so it says nothing about compression."""
    size, raw = part.size_bytes or 0, part.raw_bytes or 0
    if table.format == "parquet":
        # Older versions store the number of values as the raw size.
        return raw != (part.rows or 0) * len(table.columns) and HARDLY * raw <= size <= PARQUET_OVERHEAD * raw
    return table.format in ("sequence", "rc") and 0 < HARDLY * raw <= size


def _swollen(table: Table, parts: list[Part]) -> Iterator[str]:
    """Compare partitions with the most compact ones of their table. The raw size of ORC grows with the row length."""
    by_raw = table.format == "orc" and all(part.raw_bytes for part in parts)

    def room(part: Part) -> float:
        return (part.size_bytes or 0) / ((part.raw_bytes if by_raw else part.rows) or 1)

    if not parts:
        return
    good = sorted(parts, key=room)[len(parts) // 4]
    lost = {p: (p.size_bytes or 0) * (1 - room(good) / room(p)) for p in parts if room(p) >= SWOLLEN * room(good)}
    if sum(lost.values()) >= WORTH_BYTES:
        worst = max(lost, key=lambda part: lost[part])
        times = round(room(worst) / room(good), 1)
        yield Note(
            "partition_compresses_poorly",
            table=table.full_name,
            worst=worst.name,
            times=format(times, "g"),
            good=good.name,
            excess=format_size(sum(lost.values())),
            partitions=plural(len(lost), "such partition"),
        )
