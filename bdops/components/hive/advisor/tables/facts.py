"""A table and its partitions as the metastore describes them. An unreported number is None."""

from __future__ import annotations

import json
import re
from collections.abc import Container, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import count
from typing import Any
from urllib.parse import unquote

from bdops.components.hive.advisor.tables import serde_options
from bdops.components.hive.advisor.tables.iceberg import Totals, totals_of
from bdops.components.hive.advisor.tables.paths import address_of, is_within

BITS = {"tinyint": 7, "smallint": 15, "int": 31, "bigint": 63}
"""The bits of each integer type, without the sign."""
NULL_PARTITION = "__HIVE_DEFAULT_PARTITION__"
COPY = "_new"
COMPRESSION = {"orc": "orc.compress", "parquet": "parquet.compression"}
_HEADER_BYTES, _COLUMN_BYTES = 256, 200
"""The size of a file without rows: a header, and a schema unless the format is text."""
_BY_METASTORE = ("LazySimpleSerDe", "LazyBinarySerDe", "ColumnarSerDe", "OrcSerde", "ParquetHiveSerDe")
"""The default of `metastore.serdes.using.metastore.for.schema`."""
_LOST = re.compile(r"[^a-z?]*\?\?[^a-z]*")
"""Matches a comment whose letters became question marks, apart from an ASCII word such as ID."""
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
    """A partition such as `ds=1/hour=2`, or a whole unpartitioned table, whose name is "".

    `accurate` and `columns_counted` mean that Hive considers the row count, or some column statistics, current.
    `raw_bytes` is the uncompressed size, which each format and version computes differently.

    These fields are set only if the file system was queried. `on_disk` is the file count and size. `unreadable`:
    HiveServer2 could not open the directory. `compacted`: it contains only a base. `splittable`: by their names, all
    files can be split. `uncleaned`: a compaction has merged all deltas, but the old ones still exist.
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
        """A sort key that puts the probably newest partition last: 12 after 9, and the default partition first."""
        return [(value != NULL_PARTITION, value.zfill(20) if value.isdecimal() else value) for value in self.values]

    @property
    def known_files(self) -> int:
        return self.on_disk[0] if self.on_disk else self.files or 0

    @property
    def known_bytes(self) -> int:
        return self.on_disk[1] if self.on_disk else self.size_bytes or 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Storage:
    """How a table or partition is read. `location` is "" unless it is outside the table's directory.

    `options` are the SerDe properties that determine how values are encoded.
    """

    format: str
    serde: str = ""
    delimiter: str = ""
    options: Mapping[str, str] = field(default_factory=dict)
    location: str = ""
    buckets: int = 1

    @property
    def is_quoted_csv(self) -> bool:
        """Whether the SerDe is OpenCSVSerde or its predecessor CSVSerde (HIVE-7777)."""
        return self.serde.endswith("CSVSerde")


@dataclass(frozen=True, slots=True, kw_only=True)
class Table:
    """A table or view, with those of its partitions that were requested."""

    database: str
    name: str
    format: str
    """orc, parquet, text, sequence, avro, rc, view, or `other` for storage handlers and custom input formats."""
    transactional: bool = False
    insert_only: bool = False
    auto_compaction: bool = True
    no_cleanup: bool = False
    compression: str = ""
    """The codec that a property of an ORC or Parquet table requests."""
    columns: Mapping[str, str] = field(default_factory=dict)
    keys: Mapping[str, str] = field(default_factory=dict)
    """The partition keys. Like `columns`, it maps names to types."""
    buckets: int = 1
    bucket_columns: tuple[str, ...] = ()
    external: bool = False
    location: str = ""
    database_location: str = ""
    """The directory in which new external tables are created."""
    view_text: str = ""
    partitions: tuple[str, ...] = ()
    """The names of all partitions. `parts` has only the requested ones."""
    parts: tuple[Part, ...] = ()
    other_columns: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    """The columns of each compared partition that differs from the table. `other_storage` is analogous."""
    other_storage: Mapping[str, Storage] = field(default_factory=dict)
    serde: str = ""
    delimiter: str = ""
    options: Mapping[str, str] = field(default_factory=dict)
    table_options: Mapping[str, str] = field(default_factory=dict)
    """The SerDe options in TBLPROPERTIES. `options` includes them unless the SerDe has its own value."""
    skips_lines: bool = False
    odd_skips: Mapping[str, str] = field(default_factory=dict)
    """Header and footer line counts that are not numbers."""
    charset: str = ""
    handler: str = ""
    spark_format: str = ""
    """The data source of a table that Spark created with `saveAsTable` or USING. Its `format` is `other`."""
    is_iceberg: bool = False
    iceberg: Totals | None = None
    """Old Iceberg releases report no totals."""
    deletes: bool = False
    """A DROP deletes the directory."""
    old_hash: bool = False
    """`bucketing_version` is that of Hive 2."""
    is_sorted: bool = False
    skews_to_folders: bool = False
    """The table has SKEWED BY with STORED AS DIRECTORIES."""
    lost_comments: bool = False
    """Comments have question marks in place of letters."""
    not_compared: bool = False
    """The metastore reported no columns or storage for the partitions; with `partly_compared`, only for some."""
    partly_compared: bool = False
    sharing: tuple[str, ...] = ()
    """The `parts` whose directories are the same or nested."""
    twins: Mapping[str, str] = field(default_factory=dict)
    """See `duplicate_partitions.twins`. Set only for a transactional table."""
    moved: Mapping[str, str] = field(default_factory=dict)
    """The locations of partitions that are not in their `usual_folder`."""
    unlocated: frozenset[str] = frozenset()
    cut_off: tuple[Part, ...] = ()
    """The partitions on an HDFS that HiveServer2 cannot reach; see `without`."""
    folder_names: Mapping[str, str] = field(default_factory=dict)
    """The directory in which each partition was found; see `folders.by_folders`."""
    copy_suffix: str = COPY
    """A suffix that gives an unused name for a copy."""
    before_3: bool = False
    before_4: bool = False
    """The metastore is older than Hive 4, and so needs different statements."""

    @property
    def counts_by_statistics(self) -> bool:
        """Whether Hive answers count(*) from statistics although no transactions keep other writers out."""
        return not self.transactional and (self.before_3 or (self.before_4 and not self.external))

    @property
    def has_other_charset(self) -> bool:
        """Whether the files cannot be read as UTF-8."""
        return self.charset.upper().replace("-", "") not in ("", "UTF8", "ASCII", "USASCII")

    @property
    def formats(self) -> set[str]:
        """The formats of the table and of its compared partitions."""
        return {self.format, *(storage.format for storage in self.other_storage.values())}

    @property
    def miscounted(self) -> set[str]:
        """The compared partitions whose stale row count ANALYZE marks as current, so that count(*) may be wrong.

        In an ORC or Parquet table, ANALYZE counts by file footers, which other formats lack.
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
        """The options whose value in TBLPROPERTIES differs from that in the SerDe of the table or a partition."""
        stored = (
            storage for storage in (self.storage, *self.other_storage.values()) if storage.format not in COMPRESSION
        )
        each = (
            serde_options.conflicts(self.table_options, storage.options, storage.serde, storage.delimiter)
            for storage in stored
        )
        return sorted({key for keys in each for key in keys})

    @property
    def holds_its_database(self) -> bool:
        """Whether each new table of the database is created inside this table's directory."""
        return bool(self.location) and is_within(self.database_location, self.location)

    def usual_folder(self, partition: str) -> str:
        return f"{self.location.rstrip('/')}/{partition}"

    def folder_of(self, partition: str) -> str:
        """Return the partition's directory: the usual one unless it is known to be moved."""
        return self.moved.get(partition) or self.usual_folder(partition)

    def without(self, addresses: Container[str]) -> Table:
        """Move the partitions on these file systems from `parts` to `cut_off`. All need the table's own directory."""
        has_home = address_of(self.location) not in addresses
        kept = {p.name: p for p in self.parts if has_home and address_of(self.folder_of(p.name)) not in addresses}
        return replace(self, parts=tuple(kept.values()), cut_off=tuple(p for p in self.parts if p.name not in kept))

    @property
    def whole(self) -> Table:
        """The table with the `cut_off` partitions back in `parts`, for sums and averages."""
        there = {part.name for part in self.parts}
        return replace(self, parts=(*(part for part in self.cut_off if part.name not in there), *self.parts))

    @property
    def is_full_acid(self) -> bool:
        """Whether the table supports UPDATE and DELETE."""
        return self.transactional and not self.insert_only

    @property
    def full_name(self) -> str:
        return f"{self.database}.{self.name}"

    @property
    def has_files(self) -> bool:
        """Whether all rows are in the files of the table's directories."""
        return self.format not in ("view", "other")

    @property
    def is_placeholder(self) -> bool:
        """Spark registers an empty directory or a dummy column for a table that it cannot describe
        (HiveExternalCatalog).
        """
        is_dummy = self.columns == {"col": "array<string>"} and not self.is_countable
        return bool(self.spark_format) and (is_dummy or self.location.endswith("-__PLACEHOLDER__"))

    @property
    def is_countable(self) -> bool:
        """Whether Hive can count and read the files.

        That includes plain Spark tables, which only Spark should repair.
        """
        return self.has_files or (self.spark_format in COMPRESSION and self.spark_format in self.serde.lower())

    @property
    def may_lose_types(self) -> bool:
        """Whether altering the columns can break the table, because its SerDe does not take them from the metastore."""
        return bool(self.serde) and not self.serde.endswith(_BY_METASTORE)

    @property
    def doubted(self) -> tuple[Part, ...]:
        """The partitions that are listed as empty but may not be: ADD PARTITION can write zeros without checking.

        One counted partition decides for the others. If none was counted, a few empty partitions are believed.
        """
        empty = [part for part in self.parts if part.name and part.files == 0 and not self.transactional]
        counted = [part.known_bytes for part in empty if part.on_disk]
        wrong = any(counted) if counted else len(empty) * 2 > len(self.parts)
        return tuple(part for part in empty if not part.on_disk) if wrong else ()

    def uncounted(self, part: Part) -> bool:
        """Many writers leave 0 rows to mean "not counted", and ANALYZE with NOSCAN even marks that as current."""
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
    """Find an unused name. If the copy's CREATE failed, its INSERT would fill the existing table of that name."""
    suffixes = (f"{COPY}{n if n > 1 else ''}" for n in count(1))
    return next(suffix for suffix in suffixes if name + suffix not in taken)


def values_of(partition: str) -> tuple[str, ...]:
    """Return the values in a partition name, in which Hive URL-escapes some characters."""
    return tuple(unquote(pair.partition("=")[2]) for pair in partition.split("/")) if partition else ()


def table_of(reported: Any) -> Table:
    """Convert the metastore's Thrift `Table`. A partitioned table has no `parts` yet."""
    parameters, storage = reported.parameters or {}, reported.sd
    table_options = serde_options.among(parameters)
    stored = storage_of(storage, table_options)
    is_handled = "storage_handler" in parameters or "table_type" in parameters
    is_iceberg = parameters.get("table_type", "").upper() == "ICEBERG"
    spark_format = "" if is_handled else parameters.get("spark.sql.sources.provider", "").lower()
    spark_buckets = parameters.get("spark.sql.sources.schema.numBuckets", "") if spark_format else ""
    # Storage handlers and Spark keep their files or statistics where Hive does not look.
    kind = "view" if reported.tableType == "VIRTUAL_VIEW" else "other" if is_handled or spark_format else stored.format
    table = Table(
        database=reported.dbName,
        name=reported.tableName,
        format=kind,
        transactional=parameters.get("transactional", "").lower() == "true",
        insert_only=parameters.get("transactional_properties", "").lower() == "insert_only",
        auto_compaction=not _is_on(parameters, "no_auto_compaction"),
        no_cleanup=_is_on(parameters, "no_cleanup"),
        compression=parameters.get(COMPRESSION.get(kind, ""), "").upper(),
        buckets=int(spark_buckets) if spark_buckets.isdecimal() else stored.buckets,
        external=reported.tableType == "EXTERNAL_TABLE",
        serde=stored.serde,
        delimiter=stored.delimiter,
        options=stored.options,
        table_options=table_options,
        charset={**stored.options, **parameters}.get("serialization.encoding", ""),
        handler=parameters.get("storage_handler", ""),
        spark_format=spark_format,
        is_iceberg=is_iceberg,
        iceberg=totals_of(parameters) if is_iceberg else None,
        deletes=reported.tableType == "MANAGED_TABLE" or parameters.get("external.table.purge", "").lower() == "true",
        old_hash=parameters.get("bucketing_version") != "2",
        view_text=reported.viewExpandedText or "",
        parts=() if reported.partitionKeys else (part_of("", parameters),),
        skips_lines=any(parameters.get(key, "0") != "0" for key in _SKIPS),
        odd_skips={key: parameters[key] for key in _SKIPS if not parameters.get(key, "0").lstrip("+-").isdecimal()},
    )
    return _with_layout(table, storage, reported.partitionKeys or (), parameters.get("comment"))


def _with_layout(table: Table, storage: Any, keys: Sequence[Any], comment: str | None) -> Table:
    """Add the columns, the partition keys and the fields of the Thrift `StorageDescriptor`, which may be None."""
    columns = (storage and storage.cols) or ()
    comments = (comment, *(column.comment for column in (*columns, *keys)))
    return replace(
        table,
        columns={column.name: column.type for column in columns},
        keys={key.name: key.type for key in keys},
        bucket_columns=tuple((storage and storage.bucketCols) or ()),
        location=(storage and storage.location) or "",
        is_sorted=bool(storage and storage.sortCols),
        skews_to_folders=bool(storage and storage.storedAsSubDirectories),
        lost_comments=any(isinstance(text, str) and _LOST.fullmatch(text) for text in comments),
    )


def storage_of(reported: Any, table_options: Mapping[str, str], home: str = "") -> Storage:
    """Convert a Thrift `StorageDescriptor`, which may be None. For a partition, `home` is its table's directory."""
    serde, location = reported and reported.serdeInfo, (reported and reported.location) or ""
    options = {**table_options, **((serde and serde.parameters) or {})}
    return Storage(
        format=_FORMATS.get(((reported and reported.inputFormat) or "").rpartition(".")[2], "other"),
        serde=(serde and serde.serializationLib) or "",
        delimiter=serde_options.delimiter(options, (serde and serde.serializationLib) or ""),
        options={key: value for key, value in options.items() if key not in ("path", "serialization.format")},
        location=location if home and not is_within(location, home) else "",
        buckets=max((reported and reported.numBuckets) or 1, 1),
    )


def part_of(name: str, parameters: Mapping[str, str]) -> Part:
    """Convert the parameters of a partition or table. Hive writes -1 for an unknown number."""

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


def _marks(text: str) -> object:
    try:
        return json.loads(text.lower())
    except ValueError:
        return None
