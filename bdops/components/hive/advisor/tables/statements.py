"""Builds the statements that inspect or repair a table."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from bdops.components.hive.advisor.tables.facts import BITS, COMPRESSION, NULL_PARTITION, Part, Table, values_of

_PLAIN_PATH = re.compile(r"""\w+:/[^'"\\*?\[\]{}^\x00-\x1f\x7f]*""")
"""Matches a path without quotes or glob characters. Hive escapes all of these in a partition name, except `}`."""
_ZONED = "timestamp with local time zone"
_DYNAMIC_LIMITS = {"hive.exec.max.dynamic.partitions": 1000, "hive.exec.max.dynamic.partitions.pernode": 100}
"""The values are Hive's defaults."""
VECTORIZED = "hive.vectorized.execution.enabled"
ROW_BY_ROW = f"SET {VECTORIZED}=false"
"""Makes tasks read as a plain SELECT does.

The vectorized readers of Hive 4.0.1 ignore a text table's charset and a partition's delimiter and NULL format. They
also misread `scaled_keys`, and NULLs in Parquet arrays and maps.
"""


def quoted(name: str) -> str:
    return "`" + name.replace("`", "``") + "`"


def literal(text: str) -> str:
    """Quote a string for Hive.

    Control characters and `$` become octal escapes, so that Hive does not expand `${...}`.
    """
    escaped = re.sub(r"['\\]", r"\\\g<0>", text)
    return "'" + re.sub(r"[$\x00-\x1f]", lambda match: f"\\{ord(match[0]):03o}", escaped) + "'"


def name_of(table: Table, suffix: str = "") -> str:
    return f"{quoted(table.database)}.{quoted(table.name + suffix)}"


def condition(table: Table, part: Part) -> str:
    """Return a WHERE condition that selects this partition."""
    pairs = zip(table.keys.items(), part.values, strict=True)
    return " AND ".join(f"{quoted(key)}={_typed(kind, value)}" for (key, kind), value in pairs)


def _typed(kind: str, value: str) -> str:
    """Hive refuses to compare a bigint or decimal with a string, and never matches a boolean with one."""
    is_bare = kind.startswith(("bigint", "decimal", "boolean")) and re.fullmatch(r"(?i)-?[0-9.]+|true|false", value)
    return value if is_bare else literal(value)


def can_name(table: Table, part: Part) -> bool:
    """Return whether a PARTITION clause finds exactly this partition. Hive casts values, so `m='01'` means m=1."""
    return all(map(_survives_a_cast, table.keys.values(), part.values))


def can_drop(table: Table, *parts: Part) -> bool:
    """Return whether DROP PARTITION certainly affects only these. It compares values, so m=1 also matches m=1.0."""
    others = (Part(name=name) for name in table.partitions if NULL_PARTITION not in name)
    is_plain = {kind.partition("(")[0] for kind in table.keys.values()} <= {*BITS, "string", "varchar", "char", "date"}
    return is_plain and all(can_name(table, part) for part in (*parts, *others))


def _survives_a_cast(kind: str, value: str) -> bool:
    if kind in BITS:
        return bool(re.fullmatch(r"0|-?[1-9][0-9]*", value))
    if kind == "date":
        return bool(re.fullmatch(r"\d{4}-\d\d-\d\d", value))
    if kind == "boolean":
        return value in ("true", "false")
    if kind.startswith("char"):
        return kind == f"char({len(value)})"
    return kind == "string" or value != NULL_PARTITION


def zoned_columns(table: Table) -> list[str]:
    """Return the columns with a time zone. Hive 4.0.1 can neither analyze them nor read them from ORC."""
    return [name for name, kind in table.columns.items() if _ZONED in kind]


def cased_columns(table: Table) -> list[str]:
    """Return the columns that have a struct field with capital letters."""
    return [name for name, kind in table.columns.items() if "struct<" in kind and kind != kind.lower()]


def unshared_columns(table: Table) -> list[str]:
    """Return the columns whose Hive 4 statistics make Trino 476 fail (trinodb/trino#26214)."""
    return [] if table.before_4 else [name for name, kind in table.columns.items() if kind == "timestamp"]


def scaled_keys(table: Table) -> list[str]:
    """Return the partition keys that vectorized tasks misread, as 0.19 for 19: decimals of up to 18 digits with a
    scale.
    """
    keys = {} if table.before_3 or table.formats == {"parquet"} else table.keys
    return [key for key, kind in keys.items() if re.fullmatch(r"decimal\((?:\d|1[0-8]),[1-9]\d*\)", kind)]


def misread_booleans(table: Table) -> list[str]:
    """Return the partition keys whose false is read as true. Hive 2 casts every non-empty string to true."""
    return [key for key, kind in table.keys.items() if kind == "boolean" and table.before_3]


def null_keys(table: Table) -> list[str]:
    """Return the partition keys that have a default partition."""
    pairs = {pair for name in table.partitions if NULL_PARTITION in name for pair in name.split("/")}
    return [key for key in table.keys if f"{key}={NULL_PARTITION}" in pairs]


def misread_nulls(table: Table) -> list[str]:
    """Return the keys whose NULL a SELECT returns as a value, because Hive casts the default partition's name."""

    def is_cast(kind: str) -> bool:
        size = re.fullmatch(r"varchar\((\d+)\)", kind)
        return int(size[1]) < len(NULL_PARTITION) if size else kind.startswith(("boolean", "char"))

    return [key for key in null_keys(table) if is_cast(table.keys[key])]


def _partition(table: Table, part: Part) -> str:
    if not part.name:
        return ""
    pairs = (f"{quoted(key)}={literal(value)}" for key, value in zip(table.keys, part.values, strict=True))
    return f" PARTITION ({', '.join(pairs)})"


def use(database: str) -> str:
    return f"USE {quoted(database)}"


def show_files(table: Table, part: Part) -> str:
    """For a partition, Hive 4.0.1 looks for the table in the session's database and ignores IN."""
    return f"SHOW TABLE EXTENDED IN {quoted(table.database)} LIKE {literal(table.name)}{_partition(table, part)}"


def can_select(table: Table, part: Part) -> bool:
    """Return whether `first_rows` certainly reads only this partition. A condition that does not prune scans all."""
    kinds = {kind.partition("(")[0] for kind in table.keys.values()}
    return kinds <= {*BITS, "string", "varchar", "date", "timestamp"} and can_name(table, part)


def first_rows(table: Table, part: Part, count: int, *, columns: str = "*") -> str:
    """Select the first rows of a partition for which `can_select` is true."""
    where = f" WHERE {condition(table, part)}" if part.name else ""
    return f"SELECT {columns} FROM {name_of(table)}{where} LIMIT {count}"


def analyze(table: Table, part: Part) -> str:
    """Return an ANALYZE for the rows and for the columns that can have statistics.

    Once a non-transactional table has column statistics, Hive 3.1.3 fails every INSERT after writing its rows.
    """
    rows = f"ANALYZE TABLE {name_of(table)}{_partition(table, part)} COMPUTE STATISTICS"
    void = (name for name, kind in table.columns.items() if kind == "void")
    refused = {*zoned_columns(table), *unshared_columns(table), *void}
    plain = [quoted(name) for name, kind in table.columns.items() if "<" not in kind and name not in refused]
    if (table.columns and not plain) or (table.before_4 and not table.transactional):
        return rows
    return f"{rows} FOR COLUMNS {', '.join(plain)}" if refused else f"{rows} FOR COLUMNS"


def count_rows(table: Table) -> str:
    return f"ANALYZE TABLE {name_of(table)} COMPUTE STATISTICS"


def count_files(table: Table) -> str:
    """For a managed table this also counts rows: NOSCAN would mark 0 rows as current, and count(*) would use that."""
    return count_rows(table) + " NOSCAN" * ((table.external and not table.before_3) or not table.before_4)


def recount_files(table: Table, part: Part) -> str:
    return f"ANALYZE TABLE {name_of(table)}{_partition(table, part)} COMPUTE STATISTICS NOSCAN"


def add_folders(table: Table) -> str:
    return f"MSCK REPAIR TABLE {name_of(table)}"


def describe(table: Table, part: Part) -> str:
    """MSCK without REPAIR would check all partitions, but Hive 4.0.1 does not return its result to the client."""
    return f"DESCRIBE FORMATTED {name_of(table)}{_partition(table, part)}"


def _word(path: str) -> str:
    """Quote a path for `dfs`. Hive takes a bare `--` for a comment, and strips a trailing space even in quotes."""
    if re.fullmatch(r"(?!.*--)[\w/.:=@%+*^\[\]-]+", path):
        return path
    return f"'{path}/'" if path.endswith(" ") else f"'{path}'"


def list_folder(location: str, *, recursive: bool = False) -> str | None:
    """Return a `dfs -ls`, or None for a location that `dfs` would split, expand or treat as a glob."""
    return f"dfs -ls {'-R ' * recursive}{_word(location)}" if _PLAIN_PATH.fullmatch(location) else None


def show_root(address: str) -> str | None:
    """List a file system's root entry, which needs no permissions. None as in `list_folder`."""
    return list_leaves(f"{address}/", ())


def list_leaves(start: str, keys: Sequence[str], *, within: str = "") -> str | None:
    """List the nested directories of these keys, or their entries that match the glob `within`.

    `start` ends with a slash. Returns None as `list_folder` does.
    """
    pattern = "/".join(f"{key}=*" for key in keys) + (f"/{within}" if within else "")
    return f"dfs -ls -d {_word(start + pattern)}" if _PLAIN_PATH.fullmatch(start + "".join(keys)) else None


def count_below(location: str, *, hidden_too: bool) -> str | None:
    """Count files and bytes. Excluding hidden files costs one call per entry. None as in `list_folder`."""
    pattern = location if hidden_too else f"{location}/[^._]*"
    return f"dfs -count {_word(pattern)}" if _PLAIN_PATH.fullmatch(location) else None


def measure(location: str, names: Sequence[str]) -> str | None:
    """Measure the size of these entries of a directory. None as in `list_folder`."""
    paths = [f"{location}/{name}" for name in names]
    return f"dfs -du -s {' '.join(map(_word, paths))}" if paths and all(map(_PLAIN_PATH.fullmatch, paths)) else None


def set_serde(table: Table, serde: str, part: Part | None = None) -> str:
    return f"ALTER TABLE {name_of(table)}{_partition(table, part or Part())} SET SERDE {literal(serde)}"


def set_delimiter(table: Table, part: Part) -> str:
    """Give a partition the delimiter of its table."""
    delimiter = literal(table.delimiter or "\1")
    return f"ALTER TABLE {name_of(table)}{_partition(table, part)} SET SERDEPROPERTIES ('field.delim'={delimiter})"


def set_format(table: Table, part: Part) -> str:
    """Give a partition the format of its table."""
    name = table.format.upper() + "FILE" * (table.format in ("text", "sequence", "rc"))
    return f"ALTER TABLE {name_of(table)}{_partition(table, part)} SET FILEFORMAT {name}"


def drop_partition(table: Table, part: Part) -> str:
    return f"ALTER TABLE {name_of(table)} DROP{_partition(table, part)}"


def add_columns(table: Table, part: Part, names: Sequence[str]) -> str:
    """Give a partition these columns of its table."""
    return f"ALTER TABLE {name_of(table)}{_partition(table, part)} ADD COLUMNS {_declared(table, names)}"


def _declared(table: Table, names: Sequence[str]) -> str:
    """Return these columns or keys with their types, in parentheses."""
    kinds = {**table.columns, **table.keys}
    pairs = ((quoted(name), re.sub(r"[^<>,:]+(?=:)", lambda field: quoted(field[0]), kinds[name])) for name in names)
    return f"({', '.join(map(' '.join, pairs))})"


def why_no_copy(table: Table, keys: Collection[str]) -> str | None:
    """Return why a plain copy with these partition keys would fail or do harm."""
    reasons = {
        "one by Hive would lose Spark's buckets, and the case of the columns": table.spark_format,
        "it would be in this table's own directory": table.holds_its_database,
        "TBLPROPERTIES and SERDEPROPERTIES disagree. Fix that first, or values can change": table.conflicting_options,
        "partitions share a directory, so rows could get the wrong key. Fix that first": table.sharing,
        "the metastore did not describe its partitions, so bdops cannot tell whether one is safe": table.not_compared,
        "HiveServer2 cannot read some of its partitions": table.cut_off,
        "a key's NULL would become a value": misread_nulls(table),
        "a NULL inside a union can become 0": any("uniontype<" in kind for kind in table.columns.values()),
        "Hive refuses a new column of the type void. Cast that to a string": "void" in table.columns.values(),
        "Hive fails on a new column with a comma in its name. Rename that": any("," in name for name in table.columns),
        "Hive cannot read times with a zone from ORC. Cast them to a string": zoned_columns(table),
        "Hive 2 reads the partition key false as true": misread_booleans(table),
        "Hive 2 can cut a CHAR or VARCHAR that is not ASCII when it writes ORC. Write Parquet, or cast to a string": (
            table.before_3
            and table.format != "parquet"
            and any("char(" in kind for name, kind in {**table.columns, **table.keys}.items() if name not in keys)
        ),
        "Hive 2 needs CLUSTERED BY for a transactional table": table.before_3 and table.transactional,
        "the metastore may not know the columns. Take them from DESCRIBE": (
            table.before_4 and keys and (table.format == "avro" or not table.columns)
        ),
    }
    return next((why for why, holds in reasons.items() if holds), None)


def copy(
    table: Table,
    *,
    keys: Sequence[str] | None = None,
    sort_by: str | None = None,
    properties: Mapping[str, str] | None = None,
    managed: bool = False,
) -> tuple[str, ...]:
    """Return statements that copy the rows into a new table, NAME_new, and leave the table itself unchanged.

    `keys` must be a prefix of the table's keys. A `managed` copy is one whose statistics answer count(*). There are no
    statements if `why_no_copy` has a reason.
    """
    keys = list(table.keys if keys is None else keys)
    if why_no_copy(table, keys):
        return ()
    in_two = table.before_4 and bool(keys)  # Hive 3 cannot create partitions with CREATE ... AS.
    new, by = name_of(table, table.copy_suffix), ", ".join(map(quoted, keys))
    external = not (managed or table.transactional)
    stored = _stored(table, dict(properties or {}), external=external, in_two=in_two)
    order = f" SORT BY {', '.join(map(quoted, [*keys, sort_by]))}" if sort_by else ""
    source = f"FROM {name_of(table)}{f' DISTRIBUTE BY {by}' if keys and (order or in_two) else ''}{order}"
    settings = list(_copy_settings(table, keys, sorts=bool(sort_by)))
    if external and table.before_3:  # Otherwise count(*) would miss files that other programs add.
        settings.append("SET hive.stats.autogather=false")
    if not in_two:
        create = f"CREATE {'EXTERNAL ' * (external and not table.before_4)}TABLE {new}"
        return *settings, f"{create}{f' PARTITIONED BY ({by})' if keys else ''} {stored} AS SELECT * {source}"
    if table.storage.is_quoted_csv:  # This SerDe reads strings, whatever is declared.
        table = replace(table, columns=dict.fromkeys(table.columns, "string"))
    columns = [name for name in (*table.columns, *table.keys) if name not in keys]
    shape = f"{_declared(table, columns)} PARTITIONED BY {_declared(table, keys)}"
    return (
        *settings,
        "SET hive.exec.dynamic.partition.mode=nonstrict",
        f"CREATE {'EXTERNAL ' * external}TABLE {new} {shape} {stored}",
        f"INSERT INTO {new} PARTITION ({by}) SELECT {', '.join(map(quoted, [*columns, *keys]))} {source}",
    )


def _stored(table: Table, properties: dict[str, str], *, external: bool, in_two: bool) -> str:
    """Return the STORED AS, LOCATION and TBLPROPERTIES clauses of a copy."""
    if table.transactional or not (external or table.before_4):
        properties["transactional"] = "true"
    parquet = table.format == "parquet" and not properties
    if parquet:
        # Hive does not compress Parquet by default.
        reported = table.compression not in ("", "UNCOMPRESSED")
        properties[COMPRESSION["parquet"]] = table.compression if reported else "SNAPPY"
    if table.before_4 and not table.transactional:
        # Hive 3 rejects the keyword EXTERNAL in CREATE ... AS (error 10070), but accepts the property.
        properties |= {"transactional": "false", **({"EXTERNAL": "TRUE"} if external and not in_two else {})}
    words = ["STORED AS PARQUET" if parquet else "STORED AS ORC"]
    # An earlier copy keeps its directory when it is renamed, and Hive would replace its files. CREATE ... AS refuses a
    # non-empty LOCATION. An INSERT does not, so it gets a directory that no other statement can have.
    # Escape as Hive does, so that `y/x` is not inside y's directory.
    name = re.sub(r"\W", lambda match: f"-{ord(match[0])}-", table.name)
    if external and in_two:
        start = f"{table.database_location}/{name}" if table.database_location else table.location.rstrip("/")
        words.append(f"LOCATION {literal(f'{start}_new_')[:-1]}${{hiveconf:hive.query.id}}'")
    elif external and table.database_location:
        words.append(f"LOCATION {literal(f'{table.database_location}/{name}{table.copy_suffix}')}")
    if pairs := ", ".join(f"{literal(key)}={literal(value)}" for key, value in properties.items()):
        words.append(f"TBLPROPERTIES ({pairs})")
    return " ".join(words)


def _copy_settings(table: Table, keys: Sequence[str], *, sorts: bool) -> Iterator[str]:
    yield "SET hive.merge.tezfiles=true"  # Without it, each task leaves a file, however small.
    if table.before_4:
        yield "SET hive.merge.mapredfiles=true"
        yield "SET hive.stats.column.autogather=false"  # See `analyze`.
    yield ROW_BY_ROW
    if sorts:  # Hive's own sort by partition key would undo ours.
        yield f"SET hive.optimize.sort.dynamic.partition{'=false' if table.before_4 else '.threshold=-1'}"
    # More partitions may be added meanwhile.
    needed = 2 * len({values_of(name)[: len(keys)] for name in table.partitions})
    yield from (f"SET {name}={needed}" for name, default in _DYNAMIC_LIMITS.items() if needed > default)
