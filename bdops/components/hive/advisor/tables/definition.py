"""Checks how a table is declared: its SerDe, its directory and the values of its partition keys."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from decimal import Decimal

from bdops.components.hive.advisor.tables import statements
from bdops.components.hive.advisor.tables.buckets import NO_DELETES
from bdops.components.hive.advisor.tables.facts import NULL_PARTITION, Part, Storage, Table, values_of
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.advisor.tables.paths import address_of, is_same
from bdops.components.hive.advisor.tables.problems import GOOD_FILE_BYTES, MIB
from bdops.core.units import format_list, format_size, plural

_HIVE = "org.apache.hadoop.hive"
PLAIN_SERDE = f"{_HIVE}.serde2.lazy.LazySimpleSerDe"
SERDES = {
    "text": PLAIN_SERDE,
    "orc": f"{_HIVE}.ql.io.orc.OrcSerde",
    "parquet": f"{_HIVE}.ql.io.parquet.serde.ParquetHiveSerDe",
    "avro": f"{_HIVE}.serde2.avro.AvroSerDe",
}
SMALLEST_BLOCK_BYTES = 32 * MIB
"""The default for a local directory and S3A. The HDFS default is 128 MiB."""
_OF_TEXT = re.compile(r"(?i)(?:json|csv|regex|delimit)serde$")
_QUOTED = re.compile(r"""(['"]).*\1""")
_DAY = re.compile(r"(?:19|20)\d\d(?:[-/_]\d\d?[-/_]\d\d?|[01]\d[0-3]\d)(?: \d\d:.*)?")


def notes(table: Table) -> Iterator[str]:
    """Check the table, the partitions in `other_storage`, and the names of all partitions."""
    if not table.has_files:
        return
    if _misfits(table.storage):
        yield Note(
            "serde_format_mismatch",
            table=table.full_name,
            format=table.format,
            serde=table.serde.rpartition(".")[2],
            statement=statements.set_serde(table, SERDES[table.format]),
        ).followed_by(
            "JSON or quoted CSV needs its own SerDe instead." if table.format == "text" else None,
            f"If Hive refuses that, {redeclare(table)}." if "Orc" in table.serde else None,
        )
    if table.format == "text" and re.match(r"(?i)utf[-_]?(?:16|32)", table.charset):
        yield Note("wide_charset", table=table.full_name, charset=table.charset)
    elif table.serde == PLAIN_SERDE and table.has_other_charset:
        yield Note("charset_ignored_by_jobs", table=table.full_name, charset=table.charset)
    for name in table.conflicting_options:
        yield Note(
            "conflicting_serde_options",
            table=table.full_name,
            name=name,
            scope=", its own or those of a partition" * bool(table.keys),
        )
    yield from _text(table)
    yield from _partitions(table)
    yield from _values(table)


def redeclare(table: Table, how: str = "") -> str:
    """Return the advice to read the files through another table, with its pitfalls. `how` starts with a space."""
    text = f"declare a new external table{how} on its directory{', and add its partitions' * bool(table.keys)}"
    if not table.deletes:
        return text
    way = "first set its `external.table.purge` to false" if table.external else "keep it"
    return f"{text}. A DROP of the old one can delete the files, so {way}"


def _misfits(storage: Storage) -> bool:
    """Return whether the SerDe cannot read the format. An unknown SerDe may read any format."""
    serde = PLAIN_SERDE if _OF_TEXT.search(storage.serde) else storage.serde
    return storage.format in SERDES and serde in SERDES.values() and serde != SERDES[storage.format]


def _text(table: Table) -> Iterator[str]:
    if table.format != "text":
        return
    # Hive reads a number as a character code.
    if table.serde == PLAIN_SERDE and len(table.delimiter.encode()) > 1 and not re.fullmatch(r"-?\d+", table.delimiter):
        yield Note(
            "multi_byte_delimiter",
            table=table.full_name,
            delimiter=table.delimiter,
            scope=", if you set it on the table and on each partition" * bool(table.keys),
        )
    if table.serde == PLAIN_SERDE and table.delimiter == "t":
        yield Note("delimiter_is_letter_t", table=table.full_name, scope=", for each partition too" * bool(table.keys))
    if table.serde == PLAIN_SERDE and (null := table.options.get("serialization.null.format", r"\N")) != r"\N":
        yield Note("custom_null_format", table=table.full_name, null=null)
    typed = [name for name, kind in table.columns.items() if _is_number(kind)]
    if typed and table.serde.endswith("OpenCSVSerde"):
        yield Note("csv_serde_reads_strings", columns=format_list(typed, 3), table=table.full_name)
    for key, value in table.odd_skips.items():
        yield Note("invalid_skip_count", table=table.full_name, value=value, key=key)
    if table.skips_lines and table.size_bytes >= table.files * GOOD_FILE_BYTES > 0:
        yield Note(
            "skipped_lines_prevent_splits", table=table.full_name, size=format_size(table.size_bytes / table.files)
        )


def _other_delimiter(table: Table, part: Part, own: str) -> Note:
    has, wanted = (statements.literal(delimiter or "\1") for delimiter in (own, table.delimiter))
    if not own and "field.delim" in table.options:
        note = Note("partition_older_than_delimiter", name=part.name, table=table.full_name, wanted=wanted, has=has)
    else:
        note = Note("partition_delimiter_differs", name=part.name, table=table.full_name, has=has, wanted=wanted)
    if not statements.can_name(table, part):
        return note
    return note.followed_by(f"Only if its files have {wanted}: {statements.set_delimiter(table, part)}")


def _declared_alike(table: Table, part: Part, own: Storage) -> str:
    """Return the statements that give a partition its table's format. SET FILEFORMAT also resets the SerDe."""
    steps = [statements.set_format(table, part)]
    if own.format == "orc":  # Otherwise Hive refuses to change it.
        steps = ["SET hive.exec.schema.evolution=false", *steps, "SET hive.exec.schema.evolution=true"]
    if table.serde and table.serde != SERDES.get(table.format):
        steps.append(statements.set_serde(table, table.serde, part))
    return "; ".join(steps)


def _partitions(table: Table) -> Iterator[str]:
    """Compare the partitions with their table. Only the last note of each kind is kept."""
    notes: dict[str, Note] = {}
    for name, own in table.other_storage.items():
        notes.update(_storage_differences(table, name, own))
        if table.bucket_columns and own.buckets != table.buckets:
            note = Note("partition_buckets_differ", name=name, table=table.full_name, buckets=table.buckets)
            notes["buckets"] = note.followed_by(
                NO_DELETES if table.is_full_acid and own.buckets > table.buckets else None
            )
        if location := _other_location(table, name, own.location):
            notes["location"] = location
    yield from notes.values()


def _storage_differences(table: Table, name: str, own: Storage) -> Iterator[tuple[str, Note]]:
    part = Part(name=name)
    if own.format != table.format:
        note = Note("partition_format_differs", name=name, table=table.full_name, own=own.format, format=table.format)
        if statements.can_name(table, part):
            note = note.followed_by(
                f"Only if its files are {table.format} already: {_declared_alike(table, part, own)}"
            )
        yield "format", note
        if name in table.miscounted:
            yield "analyze", Note("analyze_miscounts_partition", name=name, table=table.full_name)
    elif own.serde != table.serde:
        yield (
            "serde",
            Note(
                "partition_serde_differs",
                name=name,
                table=table.full_name,
                serde=own.serde.rpartition(".")[2] or "none",
            ),
        )
    elif own.format == "text" and (own.delimiter or "\1") != (table.delimiter or "\1"):
        yield "delimiter", _other_delimiter(table, part, own.delimiter)


def _other_location(table: Table, name: str, location: str) -> Note | None:
    # Another kind of storage, or a directory name that Hive would not have chosen, is deliberate.
    if not location or location.partition(":")[0] != table.location.partition(":")[0]:
        return None
    if location.startswith("hdfs:") and not is_same(address_of(location), address_of(table.location)):
        return Note(
            "partition_on_other_namenode",
            name=name,
            table=table.full_name,
            location=location,
            address=address_of(table.location),
        )
    if table.external and not location.endswith(f"/{table.name}/{name}"):
        return None
    return Note("partition_outside_table", name=name, table=table.full_name, location=location).followed_by(
        None
        if table.is_full_acid
        else "If that is not intended, SET LOCATION of each partition to where its files are.",
        "A DROP deletes that directory, even if another table reads it." if table.deletes else None,
    )


def _values(table: Table) -> Iterator[str]:
    if nulls := [name for name in table.partitions if NULL_PARTITION in name]:
        yield Note(
            "default_partition", table=table.full_name, partitions=plural(len(nulls), "partition"), example=nulls[0]
        )
    if keys := statements.misread_nulls(table):
        yield Note("null_key_misread", table=table.full_name, keys=format_list(keys))
    if keys := statements.misread_booleans(table):
        yield Note("boolean_key_misread", keys=format_list(keys), table=table.full_name)
    if keys := statements.scaled_keys(table):
        yield Note("decimal_key_misread", keys=format_list(keys), table=table.full_name)
    columns = zip(*map(values_of, table.partitions), strict=False)
    for (key, kind), column in zip(table.keys.items(), columns, strict=False):
        if odd := _irregular_values(kind, sorted(set(column) - {NULL_PARTITION})):
            yield Note("irregular_key_values", key=key, table=table.full_name, problem=odd)


def _is_number(kind: str) -> bool:
    return kind.endswith(("int", "float", "double")) or kind.startswith("decimal")


def _irregular_values(kind: str, values: list[str]) -> str | None:
    padded = [value for value in values if value != value.strip() or _QUOTED.fullmatch(value)]
    if padded and not kind.startswith("char"):
        return f"has values in quotes, or with blanks at an end, such as {padded[0]!r}"
    if _is_number(kind) and (problem := _irregular_numbers(kind, values)):
        return problem
    if nulls := [value for value in values if value in ("null", "NULL", r"\N")]:
        return f"has the text {nulls[0]!r}, which IS NULL does not find"
    return _irregular_dates(kind, values)


def _irregular_numbers(kind: str, values: list[str]) -> str | None:
    if kind.endswith("int") and (texts := [value for value in values if not re.fullmatch(r"-?[0-9]+", value)]):
        return f"is a number, and has values such as {texts[0]!r}"
    numbers = [value for value in values if re.fullmatch(r"-?[0-9]+(?:\.[0-9]*)?", value)]
    counts = Counter(map(Decimal, numbers))
    twice = sorted((number for number in numbers if counts[Decimal(number)] > 1), key=Decimal)
    return f"has one number in two spellings, such as {twice[0]} and {twice[1]}" if twice else None


def _irregular_dates(kind: str, values: list[str]) -> str | None:
    # Hive writes fractional seconds only if there are any.
    forms = {re.sub(r"\d", "0", value.partition(".")[0] if kind == "timestamp" else value): value for value in values}
    if all(map(_DAY.fullmatch, values)) and len(forms) > 1:
        if len({re.sub("0+", "0", form) for form in forms}) == 1:
            return f"has dates that lack zeros and so sort wrongly, such as {min(values, key=len)}"
        return f"has dates in several forms, such as {format_list(forms.values(), 3)}"
    return None


def rows_lost_in_blocks(table: Table) -> Iterator[str]:
    """Without tasks, Hive skips the header and footer lines in every block of a file (HIVE-25765, seen on 4.0.1)."""
    is_large = any(part.known_bytes > max(part.known_files, 1) * SMALLEST_BLOCK_BYTES for part in table.parts)
    if table.skips_lines and table.format == "text" and is_large:
        yield Note("header_skipped_in_each_block", table=table.full_name, size=format_size(SMALLEST_BLOCK_BYTES))
