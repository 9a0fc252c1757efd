"""What the metastore says of a table and its partitions. A number that it does not tell is None."""

from __future__ import annotations

import json
import re
from collections.abc import Container, Mapping
from dataclasses import dataclass, field, replace
from itertools import count
from typing import Any
from urllib.parse import unquote

from bdops.components.hive.tables import serde_options
from bdops.components.hive.tables.iceberg import Totals, totals_of
from bdops.components.hive.tables.paths import address_of, is_within

BITS = {"tinyint": 7, "smallint": 15, "int": 31, "bigint": 63}
"""Of the integer types, without the sign."""
NULL_PARTITION = "__HIVE_DEFAULT_PARTITION__"
COPY = "_new"
COMPRESSION = {"orc": "orc.compress", "parquet": "parquet.compression"}
_HEADER_BYTES, _COLUMN_BYTES = 256, 200
"""A file without rows may have so much: a header, and unless it is text a schema."""
_BY_METASTORE = ("LazySimpleSerDe", "LazyBinarySerDe", "ColumnarSerDe", "OrcSerde", "ParquetHiveSerDe")
"""Of the default of `metastore.serdes.using.metastore.for.schema`."""
_LOST = re.compile(r"[^a-z?]*\?\?[^a-z]*")
"""A comment whose letters are question marks, but for a word such as ID."""
_SKIPS = ("skip.header.line.count", "skip.footer.line.count")
_FORMATS = {
    "OrcInputFormat": "orc",
    "MapredParquetInputFormat": "parquet",
    "TextInputFormat": "text",
    "SequenceFileInputFormat": "sequence",
    "AvroContainerInputFormat": "avro",
    "RCFileInputFormat": "rc",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """A partition such as `ds=1/hour=2`, or with the name "" all of a table that has none.

    `accurate`: Hive holds `rows` to be right. `on_disk`: its files and bytes, where the file system was asked.
    `columns_counted`: it holds the statistics of some column to be right; None where that is not told.
    `raw_bytes`: its rows without compression, which each format and version counts in its own way.
    `unreadable`: the file system was asked, and HiveServer2 could not open its folder.
    `compacted`: its folder was listed, and has nothing but the base of a transactional table.
    `splittable`: its folder was listed, and each file's name says that several tasks can read it.
    `uncleaned`: a compaction has merged all its deltas, and the old ones are still there.
    """

    name: str = ""
    files: int | None = None
    size_bytes: int | None = None
    rows: int | None = None
    raw_bytes: int | None = None
    accurate: bool = False
    columns_counted: bool | None = None
    on_disk: tuple[int, int] | None = None
    unreadable: bool = False
    compacted: bool = False
    splittable: bool = False
    uncleaned: bool = False
    no_cleanup: bool = False

    @property
    def values(self) -> tuple[str, ...]:
        return values_of(self.name)

    @property
    def order(self) -> list[tuple[bool, str]]:
        """Sorts what is likely newest to the end: 12 after 9, and the partition of NULLs first."""
        return [(value != NULL_PARTITION, value.zfill(20) if value.isdecimal() else value) for value in self.values]

    @property
    def known_files(self) -> int:
        return self.on_disk[0] if self.on_disk else self.files or 0

    @property
    def known_bytes(self) -> int:
        return self.on_disk[1] if self.on_disk else self.size_bytes or 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Storage:
    """How a table or a partition is read. `location` is "" unless it is outside the table's folder.

    `options` are the properties of its SerDe that say how values are written.
    """

    format: str
    serde: str = ""
    delimiter: str = ""
    options: Mapping[str, str] = field(default_factory=dict)
    location: str = ""
    buckets: int = 1

    @property
    def is_quoted_csv(self) -> bool:
        """Whether OpenCSVSerde reads it, or the CSVSerde that this came from (HIVE-7777)."""
        return self.serde.endswith("CSVSerde")


@dataclass(frozen=True, slots=True, kw_only=True)
class Table:
    """`columns` and `keys` (of its partitions) give the type of each name.

    `format` is orc, parquet, text, sequence, avro, rc, view, or other: Iceberg, HBase and what else has a storage
    handler or an input format of its own. `partitions` are the names of all, `parts` only those that were asked for.
    `compression` is what a property of an ORC or Parquet table asks of its writers, or "".
    `location` is the URI of its folder, or ""; `database_location` that in which new external tables get theirs.
    `other_columns` has the columns of partitions that were looked at and do not have the table's, by their names;
    `other_storage` likewise. `serde` and `handler` are names of classes. `deletes`: a DROP deletes its folder.
    `old_hash`: its `bucketing_version` is that of Hive 2. `charset` is its `serialization.encoding`, or "".
    `is_sorted`: it has SORTED BY. `skews_to_folders`: it has SKEWED BY with STORED AS DIRECTORIES.
    `spark_format`: the data source of a table that Spark made by `saveAsTable` or USING, or "". Its `format` is other.
    `iceberg`: the totals of a table that `is_iceberg`. Old releases of Iceberg tell none.
    `table_options`: the options for its SerDe that are in TBLPROPERTIES. `options` has them too, unless the SerDe has
    its own value. `odd_skips`: its counts of header and footer lines that are no numbers.
    `sharing`: those of its `parts` whose folders are the same, or one in the other.
    `twins`: of a transactional table, see `spellings.twins`.
    `moved`: the locations of those that are not in the `usual_folder` of their name. `unlocated`: those of which
    the metastore tells none. `cut_off`: the parts on an HDFS that HiveServer2 cannot reach; see `without`.
    `folder_names`: by partition, the folder that it was found in; see `folders.by_folders`.
    `not_compared`: the metastore did not tell the columns and the storage of its partitions.
    `partly_compared`: those of some `parts` were not asked for, or not told.
    `lost_comments`: its comments, or those of its columns, have question marks in the place of letters.
    `copy_suffix`: with this after it, its name is free for a copy.
    `before_4`: its metastore is of Hive 3 or older, which takes other statements. `before_3`: of Hive 2 or older.
    """

    database: str
    name: str
    format: str
    transactional: bool = False
    insert_only: bool = False
    auto_compaction: bool = True
    no_cleanup: bool = False
    compression: str = ""
    columns: Mapping[str, str] = field(default_factory=dict)
    keys: Mapping[str, str] = field(default_factory=dict)
    buckets: int = 1
    bucket_columns: tuple[str, ...] = ()
    external: bool = False
    location: str = ""
    database_location: str = ""
    view_text: str = ""
    partitions: tuple[str, ...] = ()
    parts: tuple[Part, ...] = ()
    other_columns: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    other_storage: Mapping[str, Storage] = field(default_factory=dict)
    serde: str = ""
    delimiter: str = ""
    options: Mapping[str, str] = field(default_factory=dict)
    table_options: Mapping[str, str] = field(default_factory=dict)
    skips_lines: bool = False
    odd_skips: Mapping[str, str] = field(default_factory=dict)
    charset: str = ""
    handler: str = ""
    spark_format: str = ""
    is_iceberg: bool = False
    iceberg: Totals | None = None
    deletes: bool = False
    old_hash: bool = False
    is_sorted: bool = False
    skews_to_folders: bool = False
    lost_comments: bool = False
    not_compared: bool = False
    partly_compared: bool = False
    sharing: tuple[str, ...] = ()
    twins: Mapping[str, str] = field(default_factory=dict)
    moved: Mapping[str, str] = field(default_factory=dict)
    unlocated: frozenset[str] = frozenset()
    cut_off: tuple[Part, ...] = ()
    folder_names: Mapping[str, str] = field(default_factory=dict)
    copy_suffix: str = COPY
    before_3: bool = False
    before_4: bool = False

    @property
    def counts_by_statistics(self) -> bool:
        """Whether Hive trusts them for count(*), though no transactions keep other writers out."""
        return not self.transactional and (self.before_3 or (self.before_4 and not self.external))

    @property
    def has_other_charset(self) -> bool:
        """Whether its files cannot be read as UTF-8."""
        return self.charset.upper().replace("-", "") not in ("", "UTF8", "ASCII", "USASCII")

    @property
    def formats(self) -> set[str]:
        """Its own, and those of the partitions that were compared."""
        return {self.format, *(one.format for one in self.other_storage.values())}

    @property
    def miscounted(self) -> set[str]:
        """The compared partitions whose old number of rows ANALYZE marks as right, so that count(*) may be wrong.

        In a table of ORC or Parquet it counts by the files' footers, and other formats have none.
        """
        others = self.other_storage if self.format in COMPRESSION else {}
        return {name for name, own in others.items() if own.format not in COMPRESSION}

    @property
    def storage(self) -> Storage:
        return Storage(
            format=self.format, serde=self.serde, delimiter=self.delimiter, options=self.options, buckets=self.buckets
        )

    @property
    def conflicting_options(self) -> list[str]:
        """Those with one value in TBLPROPERTIES, and another in the SerDe of the table or of a partition."""
        stored = (one for one in (self.storage, *self.other_storage.values()) if one.format not in COMPRESSION)
        each = (serde_options.conflicts(self.table_options, one.options, one.serde, one.delimiter) for one in stored)
        return sorted({key for keys in each for key in keys})

    @property
    def holds_its_database(self) -> bool:
        """Each new table of the database then lies in this table's folder."""
        return bool(self.location) and is_within(self.database_location, self.location)

    def usual_folder(self, partition: str) -> str:
        return f"{self.location.rstrip('/')}/{partition}"

    def folder_of(self, partition: str) -> str:
        """The usual one, unless it is known to be moved."""
        return self.moved.get(partition) or self.usual_folder(partition)

    def without(self, addresses: Container[str]) -> Table:
        """Moves the parts on these file systems from `parts` to `cut_off`. All need the table's own folder."""
        has_home = address_of(self.location) not in addresses
        kept = {p.name: p for p in self.parts if has_home and address_of(self.folder_of(p.name)) not in addresses}
        return replace(self, parts=tuple(kept.values()), cut_off=tuple(p for p in self.parts if p.name not in kept))

    @property
    def whole(self) -> Table:
        """With those that are `cut_off` in its `parts` again, for sums and averages."""
        there = {part.name for part in self.parts}
        return replace(self, parts=(*(part for part in self.cut_off if part.name not in there), *self.parts))

    @property
    def is_full_acid(self) -> bool:
        """Whether it takes UPDATE and DELETE."""
        return self.transactional and not self.insert_only

    @property
    def full_name(self) -> str:
        return f"{self.database}.{self.name}"

    @property
    def has_files(self) -> bool:
        """Whether its rows are in the files of its folders, and nowhere else."""
        return self.format not in ("view", "other")

    @property
    def is_placeholder(self) -> bool:
        """Spark registers an empty folder or a dummy column where it cannot describe a table (HiveExternalCatalog)."""
        is_dummy = self.columns == {"col": "array<string>"} and not self.is_countable
        return bool(self.spark_format) and (is_dummy or self.location.endswith("-__PLACEHOLDER__"))

    @property
    def is_countable(self) -> bool:
        """Whether Hive can count and read its files. So too for plain tables of Spark, which only Spark should mend."""
        return self.has_files or (self.spark_format in COMPRESSION and self.spark_format in self.serde.lower())

    @property
    def may_lose_types(self) -> bool:
        """Whether an ALTER of its columns can break it: not so with a SerDe that takes them from the metastore."""
        return bool(self.serde) and not self.serde.endswith(_BY_METASTORE)

    @property
    def doubted(self) -> tuple[Part, ...]:
        """The partitions that are called empty and may not be: ADD PARTITION can write zeros without a look.

        One that was counted speaks for the others. Without one, a few empty partitions are believed.
        """
        empty = [part for part in self.parts if part.name and part.files == 0 and not self.transactional]
        counted = [part.known_bytes for part in empty if part.on_disk]
        wrong = any(counted) if counted else len(empty) * 2 > len(self.parts)
        return tuple(part for part in empty if not part.on_disk) if wrong else ()

    def uncounted(self, part: Part) -> bool:
        """Many writers leave 0 rows for "not counted", and ANALYZE with NOSCAN even marks that as right."""
        if part.rows != 0:
            return part.rows is None
        if self.format == "text":
            schema = sum(len(f'"{name}",') for name in self.columns) if self.skips_lines else 0
        else:
            schema = sum(1 + kind.count(":") for kind in self.columns.values()) * _COLUMN_BYTES
        without_rows = (part.files or 0) * (_HEADER_BYTES + schema)
        # The rows of a transactional table may all be deleted.
        filled = (part.size_bytes or 0) > without_rows and not self.transactional
        return filled or not part.accurate

    @property
    def files(self) -> int:
        return sum(part.known_files for part in self.parts)

    @property
    def size_bytes(self) -> int:
        return sum(part.known_bytes for part in self.parts)

    @property
    def rows(self) -> int:
        return sum(part.rows or 0 for part in self.parts)


def free_suffix(name: str, taken: Container[str]) -> str:
    """If the CREATE of a copy failed for its name, the INSERT after it would fill the table that has that name."""
    suffixes = (f"{COPY}{n if n > 1 else ''}" for n in count(1))
    return next(suffix for suffix in suffixes if name + suffix not in taken)


def values_of(partition: str) -> tuple[str, ...]:
    """The values in a partition's name, in which Hive escapes some characters as a URL does."""
    return tuple(unquote(pair.partition("=")[2]) for pair in partition.split("/")) if partition else ()


def table_of(told: Any) -> Table:
    """Of the metastore's `Table`. One with partitions has no `parts` yet."""
    parameters, storage = told.parameters or {}, told.sd
    table_options = serde_options.among(parameters)
    stored = storage_of(storage, table_options)
    is_handled = "storage_handler" in parameters or "table_type" in parameters
    is_iceberg = parameters.get("table_type", "").upper() == "ICEBERG"
    spark_format = "" if is_handled else parameters.get("spark.sql.sources.provider", "").lower()
    spark_buckets = parameters.get("spark.sql.sources.schema.numBuckets", "") if spark_format else ""
    fields = (*((storage and storage.cols) or ()), *(told.partitionKeys or ()))
    comments = (parameters.get("comment"), *(field.comment for field in fields))
    if told.tableType == "VIRTUAL_VIEW":
        kind = "view"
    elif is_handled or spark_format:
        # Their files, or their statistics, are kept where Hive does not look.
        kind = "other"
    else:
        kind = stored.format
    return Table(
        database=told.dbName,
        name=told.tableName,
        format=kind,
        transactional=parameters.get("transactional", "").lower() == "true",
        insert_only=parameters.get("transactional_properties", "").lower() == "insert_only",
        auto_compaction=not _is_on(parameters, "no_auto_compaction"),
        no_cleanup=_is_on(parameters, "no_cleanup"),
        compression=parameters.get(COMPRESSION.get(kind, ""), "").upper(),
        columns={column.name: column.type for column in (storage and storage.cols) or ()},
        keys={key.name: key.type for key in told.partitionKeys or ()},
        buckets=int(spark_buckets) if spark_buckets.isdecimal() else stored.buckets,
        bucket_columns=tuple((storage and storage.bucketCols) or ()),
        external=told.tableType == "EXTERNAL_TABLE",
        location=(storage and storage.location) or "",
        serde=stored.serde,
        delimiter=stored.delimiter,
        options=stored.options,
        table_options=table_options,
        skips_lines=any(parameters.get(key, "0") != "0" for key in _SKIPS),
        odd_skips={key: parameters[key] for key in _SKIPS if not parameters.get(key, "0").lstrip("+-").isdecimal()},
        charset={**stored.options, **parameters}.get("serialization.encoding", ""),
        handler=parameters.get("storage_handler", ""),
        spark_format=spark_format,
        is_iceberg=is_iceberg,
        iceberg=totals_of(parameters) if is_iceberg else None,
        deletes=told.tableType == "MANAGED_TABLE" or parameters.get("external.table.purge", "").lower() == "true",
        is_sorted=bool(storage and storage.sortCols),
        skews_to_folders=bool(storage and storage.storedAsSubDirectories),
        old_hash=parameters.get("bucketing_version") != "2",
        lost_comments=any(isinstance(comment, str) and _LOST.fullmatch(comment) for comment in comments),
        view_text=told.viewExpandedText or "",
        parts=() if told.partitionKeys else (part_of("", parameters),),
    )


def storage_of(told: Any, table_options: Mapping[str, str], home: str = "") -> Storage:
    """Of the metastore's `StorageDescriptor`, or of None. For a partition, `home` is the folder of its table."""
    serde, location = told and told.serdeInfo, (told and told.location) or ""
    options = {**table_options, **((serde and serde.parameters) or {})}
    return Storage(
        format=_FORMATS.get(((told and told.inputFormat) or "").rpartition(".")[2], "other"),
        serde=(serde and serde.serializationLib) or "",
        delimiter=serde_options.delimiter(options, (serde and serde.serializationLib) or ""),
        options={key: value for key, value in options.items() if key not in ("path", "serialization.format")},
        location=location if home and not is_within(location, home) else "",
        buckets=max((told and told.numBuckets) or 1, 1),
    )


def part_of(name: str, parameters: Mapping[str, str]) -> Part:
    """Of the parameters of a partition or table. Hive writes -1 for a number that it does not know."""

    def number(key: str) -> int | None:
        text = parameters.get(key, "")
        return int(text) if text.isdecimal() else None

    marks = _marks(parameters.get("COLUMN_STATS_ACCURATE", ""))
    return Part(
        name=name,
        files=number("numFiles"),
        size_bytes=number("totalSize"),
        rows=number("numRows"),
        raw_bytes=number("rawDataSize"),
        # Hive 1 wrote a plain `true`.
        accurate=marks is True or (isinstance(marks, dict) and marks.get("basic_stats") == "true"),
        columns_counted=bool(marks.get("column_stats")) if isinstance(marks, dict) else None,
        no_cleanup=_is_on(parameters, "no_cleanup"),
    )


def _is_on(parameters: Mapping[str, str], name: str) -> bool:
    return any((key.lower(), value.lower()) == (name, "true") for key, value in parameters.items())


def _marks(said: str) -> object:
    try:
        return json.loads(said.lower())
    except ValueError:
        return None
