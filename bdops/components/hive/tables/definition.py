"""What is wrong in how a table is declared: its SerDe, its folder, the values of its keys. Pure."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from decimal import Decimal

from bdops.components.hive.tables import statements
from bdops.components.hive.tables.buckets import NO_DELETES
from bdops.components.hive.tables.facts import NULL_PARTITION, Part, Storage, Table, values_of
from bdops.components.hive.tables.paths import address_of, is_same
from bdops.components.hive.tables.problems import GOOD_FILE_BYTES, MIB, MISCOUNTS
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
"""The default of a local folder and of S3A. That of HDFS is 128 MiB."""
_OF_TEXT = re.compile(r"(?i)(?:json|csv|regex|delimit)serde$")
_QUOTED = re.compile(r"""(['"]).*\1""")
_DAY = re.compile(r"(?:19|20)\d\d(?:[-/_]\d\d?[-/_]\d\d?|[01]\d[0-3]\d)(?: \d\d:.*)?")


def notes(table: Table) -> Iterator[str]:
    """Of the table, of the partitions in `other_storage`, and of the names of all partitions."""
    if not table.has_files:
        return
    if _misfits(table.storage):
        yield (
            f"{table.full_name} is stored as {table.format}, and has the SerDe {table.serde.rpartition('.')[2]}. "
            f"Reads and writes can fail with a ClassCastException. If its files are {table.format}, write for it and "
            f"for each partition of that format: {statements.set_serde(table, SERDES[table.format])}"
            f"{'. JSON or quoted CSV needs its own SerDe in that place' * (table.format == 'text')}"
            + f". Where Hive refuses that, {declare_anew(table)}"
            * ("Orc" in table.serde)
        )
    if table.format == "text" and re.match(r"(?i)utf[-_]?(?:16|32)", table.charset):
        yield (
            f"{table.full_name} has the charset {table.charset}. Hive ends a line at one byte, so it can break rows "
            "and add empty ones. Convert the files to UTF-8 by `iconv`, into the folder of a new table"
        )
    elif table.serde == PLAIN_SERDE and table.has_other_charset:
        yield (
            f"{table.full_name} has the charset {table.charset}. Jobs of Hive 4.0.1 read it as UTF-8, though a plain "
            f"SELECT looks right. Before a join or a copy, run: {statements.ROW_BY_ROW}"
        )
    for name in table.conflicting_options:
        yield (
            f"{table.full_name} has one `{name}` in TBLPROPERTIES, and "
            f"another in SERDEPROPERTIES{', its own or those of a partition' * bool(table.keys)}. A plain SELECT and a "
            "job can then give different values. DESCRIBE FORMATTED shows both. If one fits all files, put it "
            "in both places"
        )
    yield from _text(table)
    yield from _partitions(table)
    yield from _values(table)


def declare_anew(table: Table, how: str = "") -> str:
    """The advice to read its files through another table, with the traps of that. `how` begins with a blank."""
    said = f"declare a new external table{how} on its folder{', and add its partitions' * bool(table.keys)}"
    if not table.deletes:
        return said
    way = "first set its `external.table.purge` to false" if table.external else "keep it"
    return f"{said}. A DROP of the old one can delete the files, so {way}"


def _misfits(storage: Storage) -> bool:
    """A SerDe that bdops does not know may read any format."""
    serde = PLAIN_SERDE if _OF_TEXT.search(storage.serde) else storage.serde
    return storage.format in SERDES and serde in SERDES.values() and serde != SERDES[storage.format]


def _text(table: Table) -> Iterator[str]:
    if table.format != "text":
        return
    # Hive reads a number as the code of one character.
    if table.serde == PLAIN_SERDE and len(table.delimiter.encode()) > 1 and not re.fullmatch(r"-?\d+", table.delimiter):
        yield (
            f"{table.full_name} has the delimiter {table.delimiter!r}, and its SerDe takes only one byte of that. In "
            "UTF-8 that other programs wrote, columns then shift or are NULL. MultiDelimitSerDe takes all of it"
            f"{': set it on the table and on each partition' if table.keys else ''}. Use it only if every file has "
            "the whole delimiter: files that Hive wrote have one byte, and would read as NULL"
        )
    if table.serde == PLAIN_SERDE and table.delimiter == "t":
        yield (
            f"{table.full_name} has the letter t as its delimiter. Was a tab meant? A shell may have dropped the "
            r"backslash. If all its files have tabs, set `field.delim` to '\t' by SET SERDEPROPERTIES"
            f"{', for each partition too' * bool(table.keys)}. Files that Hive wrote since then have the letter"
        )
    if table.serde == PLAIN_SERDE and (null := table.options.get("serialization.null.format", r"\N")) != r"\N":
        yield (
            f"{table.full_name} takes {null!r} for NULL. Were rows written before that was set? Their strings then "
            r"have the text \N, which IS NULL does not find"
        )
    typed = [name for name, kind in table.columns.items() if _is_number(kind)]
    if typed and table.serde.endswith("OpenCSVSerde"):
        yield (
            f"OpenCSVSerde reads {format_list(typed, 3)} of {table.full_name} as text, whatever is "
            f"declared: 99 is then "
            "more than 100 for max and ORDER BY. Cast in a view, or write a copy as ORC with casts"
        )
    for key, value in table.odd_skips.items():
        yield f"{table.full_name} has {value!r} as `{key}`, so reads fail. Set it to the number of lines to skip"
    if table.skips_lines and table.size_bytes >= table.files * GOOD_FILE_BYTES > 0:
        yield (
            f"{table.full_name} skips header or footer lines, and its files have about "
            f"{format_size(table.size_bytes / table.files)}. Before Hive 4, one task then reads each file alone. Take "
            "those lines out of the files, and `skip.header.line.count` and `skip.footer.line.count` off the table"
        )


def _other_delimiter(table: Table, part: Part, own: str) -> str:
    has, wanted = (statements.literal(one or "\1") for one in (own, table.delimiter))
    if not own and "field.delim" in table.options:
        said = f"is older than the table's delimiter {wanted}, and Hive reads it by that. Files with {has} give NULLs"
    else:
        said = f"has the delimiter {has}, and its table {wanted}. Hive's jobs can go by either, and then give NULLs"
        said += f". After `{statements.ROW_BY_ROW}` they go by the partition"
    if not statements.can_name(table, part):
        return said
    return f"{said}. Only if its files have {wanted}: {statements.set_delimiter(table, part)}"


def _declared_alike(table: Table, part: Part, own: Storage) -> str:
    """The statements that give a partition its table's format. SET FILEFORMAT also sets that format's usual SerDe."""
    steps = [statements.set_format(table, part)]
    if own.format == "orc":  # Else Hive refuses to change it.
        steps = ["SET hive.exec.schema.evolution=false", *steps, "SET hive.exec.schema.evolution=true"]
    if table.serde and table.serde != SERDES.get(table.format):
        steps.append(statements.set_serde(table, table.serde, part))
    return "; ".join(steps)


def _partitions(table: Table) -> Iterator[str]:
    said, miscounted = {}, table.miscounted
    for name, own in table.other_storage.items():
        one = f"the partition {name} of {table.full_name}"
        if own.format != table.format:
            said["format"] = (
                f"{one} is declared as {own.format}, and its table as {table.format}. Hive goes by the partition, and "
                "Spark may go by the table. SET FILEFORMAT converts no file. To convert them, INSERT the rows into a "
                "new table. Do not overwrite them in place: with dynamic partitions Hive writes the table's format, "
                "and reads that as the old one"
            )
            if name in miscounted:
                said["analyze"] = f"do not analyze {one}, or the whole table: {MISCOUNTS}"
            if statements.can_name(table, part := Part(name=name)):
                said["format"] += f". Only if its files are {table.format} already: {_declared_alike(table, part, own)}"
        elif own.serde != table.serde:
            said["serde"] = (
                f"{one} has another SerDe than its table: {own.serde.rpartition('.')[2] or 'none'}. Hive goes by the "
                "partition. Only if its files are written for the table's SerDe, repeat the table's SET SERDE "
                "with PARTITION"
            )
        elif own.format == "text" and (own.delimiter or "\1") != (table.delimiter or "\1"):
            said["delimiter"] = f"{one} {_other_delimiter(table, Part(name=name), own.delimiter)}"
        if table.bucket_columns and own.buckets != table.buckets:
            said["buckets"] = (
                f"{one} is not declared with the table's {table.buckets} buckets: an ALTER leaves old partitions as "
                "they were. Trino and joins by buckets may refuse it. If so, INSERT all rows into a new table"
            )
            if table.is_full_acid and own.buckets > table.buckets:
                said["buckets"] += f". {NO_DELETES}"
        # Another kind of store, or a folder that Hive would not have named so, is somebody's choice.
        if own.location.partition(":")[0] != table.location.partition(":")[0]:
            continue
        if own.location.startswith("hdfs:") and not is_same(address_of(own.location), address_of(table.location)):
            said["location"] = (
                f"{one} is at {own.location}, and its table on {address_of(table.location)}. Is that an old "
                "address? Once the files are at the new one, `hive --service metatool -updateLocation NEW OLD -dryRun` "
                "shows what it would change, in all tables"
            )
        elif own.location and (not table.external or own.location.endswith(f"/{table.name}/{name}")):
            way = ". If that is not meant, SET LOCATION of each partition to where its files are"
            said["location"] = (
                f"{one} is at {own.location}, outside its table's folder. Hive reads it there: SET LOCATION of a "
                f"table moves no partition{'' if table.is_full_acid else way}"
                f"{'. A DROP deletes that folder, also if another table reads it' * table.deletes}"
            )
    yield from said.values()


def _values(table: Table) -> Iterator[str]:
    if nulls := [name for name in table.partitions if NULL_PARTITION in name]:
        yield (
            f"{table.full_name} has {plural(len(nulls), 'partition')} for rows whose key was NULL, empty or of a wrong "
            f"type, such as {nulls[0]}. Is that not meant? An INSERT takes the keys from its last columns, by position"
        )
    if keys := statements.misread_nulls(table):
        yield (
            f"a SELECT from {table.full_name} gives the NULL of the key {format_list(keys)} as true, or as a text that "
            "begins with `_`. A copy would keep that value. INPUT__FILE__NAME tells these rows"
        )
    if keys := statements.misread_booleans(table):
        yield (
            f"Hive 2 reads false as true in the key {format_list(keys)} of {table.full_name}. A copy would keep that. "
            "Give the copy a STRING key, and take its value from INPUT__FILE__NAME"
        )
    if keys := statements.scaled_keys(table):
        yield (
            f"tasks can misread the decimal key {format_list(keys)} of {table.full_name}, as 0.19 for 19, "
            f"while a plain "
            f"SELECT looks right. Those of Hive 3.1.3 can fail on it instead. "
            f"Before a query, a copy, an UPDATE or a DELETE, run: {statements.ROW_BY_ROW}"
        )
    columns = zip(*map(values_of, table.partitions), strict=False)
    for (key, kind), column in zip(table.keys.items(), columns, strict=False):
        if odd := _odd_values(kind, sorted(set(column) - {NULL_PARTITION})):
            yield (
                f"the key {key} of {table.full_name} {odd}. A condition on it may miss rows, or find them twice. Mend "
                "what writes them, and INSERT all rows into a new table, with the right values. Do not drop an odd "
                "partition: Hive can take it for the right one, as 01 for 1, and delete that with its files"
            )


def _is_number(kind: str) -> bool:
    return kind.endswith(("int", "float", "double")) or kind.startswith("decimal")


def _odd_values(kind: str, values: list[str]) -> str | None:
    if not kind.startswith("char") and (
        padded := [one for one in values if one != one.strip() or _QUOTED.fullmatch(one)]
    ):
        return f"has values in quotes, or with blanks at an end, such as {padded[0]!r}"
    if kind.endswith("int") and (texts := [one for one in values if not re.fullmatch(r"-?[0-9]+", one)]):
        return f"is a number, and has values such as {texts[0]!r}"
    if _is_number(kind):
        numbers = [one for one in values if re.fullmatch(r"-?[0-9]+(?:\.[0-9]*)?", one)]
        times = Counter(map(Decimal, numbers))
        if twice := sorted((number for number in numbers if times[Decimal(number)] > 1), key=Decimal):
            return f"has one number in two spellings, such as {twice[0]} and {twice[1]}"
    if nulls := [one for one in values if one in ("null", "NULL", r"\N")]:
        return f"has the text {nulls[0]!r}, which IS NULL does not find"
    # Hive writes the fraction of a second only where there is one.
    forms = {re.sub(r"\d", "0", one.partition(".")[0] if kind == "timestamp" else one): one for one in values}
    if all(map(_DAY.fullmatch, values)) and len(forms) > 1:
        if len({re.sub("0+", "0", form) for form in forms}) == 1:
            return f"has dates that lack zeros and so sort wrongly, such as {min(values, key=len)}"
        return f"has dates in several forms, such as {format_list(forms.values(), 3)}"
    return None


def rows_lost_in_blocks(table: Table) -> Iterator[str]:
    """Without tasks, Hive skips the header and footer lines in each block of a file (HIVE-25765, seen on 4.0.1)."""
    is_large = any(part.known_bytes > max(part.known_files, 1) * SMALLEST_BLOCK_BYTES for part in table.parts)
    if table.skips_lines and table.format == "text" and is_large:
        yield (
            f"{table.full_name} skips header or footer lines, and has files over {format_size(SMALLEST_BLOCK_BYTES)}. "
            "Is one larger than a block (128 MiB in HDFS), and not gzip? Then a SELECT that starts no task loses a row "
            "of each further block, with no error (HIVE-25765). `SET hive.fetch.task.conversion=none` gives all rows"
        )
