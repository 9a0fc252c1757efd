"""Dumps PostgreSQL in pg_dump's custom format, and reads and restores it with pg_restore. Implements `kinds.Kind`."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import takewhile
from pathlib import Path
from urllib.parse import quote

from bdops.components.hive.client import database as postgres
from bdops.components.hive.client.database import rows as rows
from bdops.components.hive.client.programs import run_program
from bdops.components.hive.settings import SETTINGS, Database
from bdops.components.hive.snapshots.dump import (
    NOT_RESTORED,
    OWNER,
    RESTORED,
    SCHEMA,
    Contents,
    Driver,
    Restored,
    Setup,
    contents_of,
    dump_output,
    output,
)
from bdops.core.model import SecretRef
from bdops.errors import BdopsError, OperationFailed
from bdops.snapshots import temp_server
from bdops.snapshots.temp_server import LOCALHOST

TITLE, SUFFIX = "PostgreSQL", SETTINGS.snapshot_files[0]
CONNECT_S = 30.0
Table = tuple[str, str]
"""A schema as pg_dump writes it, and a table name without quotes."""
_NAME = r'[a-z_][a-z0-9_$]*|(?:"[^"]*")+'
_TABLE = rf"({_NAME})\.({_NAME})"
_QUOTE = re.compile(r"""['"]|(?<![\w$])\$\w*\$""")
_COPY = re.compile(rf"COPY {_TABLE} +(?:\((.*)\) )?FROM stdin;", re.DOTALL)
_CREATE = re.compile(rf"CREATE (?:UNLOGGED |FOREIGN )?TABLE {_TABLE}(?: PARTITION OF {_TABLE})?")
_ATTACH = re.compile(rf"ALTER TABLE ONLY {_TABLE} ATTACH PARTITION {_TABLE}")
_ENCODING = re.compile(r"^SET client_encoding = '([A-Z0-9_]+)';$", re.MULTILINE)
_ONLY_OF_CLIENTS = ("BIG5", "GB18030", "GBK", "JOHAB", "SHIFT_JIS_2004", "SJIS", "UHC")
_TO_STDOUT = "--file=/dev/stdout"
"""Old releases of pg_restore treat `--file=-` as a file name."""
_SKIPPED = ("MATERIALIZED VIEW DATA ", "ROW SECURITY ", "COMMENT - EXTENSION ")
"""A view's query may take hours, a policy hides rows from the count, and the comment fails with its extension."""
_OWN_SCHEMA = """SELECT relnamespace::regnamespace::text AS name FROM pg_class WHERE oid = to_regclass('"DBS"')"""
_ENTRY = re.compile(r"(\d+); \d+ \d+ (.+)")
_FAILED = re.compile(r"from TOC entry (\d+);")
_OF_TABLES = "TABLE|TABLE DATA|SEQUENCE|SEQUENCE SET|DEFAULT|CONSTRAINT|FK CONSTRAINT|INDEX"
_DAMAGED = re.compile("COPY failed|could not create unique index|violates .*constraint")
_OF_HIVE = (
    "[A-Z]|txn|next_|hive_locks|compaction_|completed_|write_set|aux_table|min_history_|repl_txn_map|runtime_stats"
    "|materialization_rebuild_locks"
)
"""Matches the start of Hive's table names. Before Hive 4, the transaction tables are in lower case."""


def dumped(database: Database, waiting: Callable[[str], None]) -> Iterator[bytes]:
    if not database.session_pooling and postgres.is_pooled(database, CONNECT_S):
        raise OperationFailed(
            "this is a pooler. pg_dump can leave an empty `search_path` there, and metastores would find no table",
            where=database.where,
            hint="name PostgreSQL itself in `database`. If the pooler resets each session, set `session_pooling: true`",
            code="HIVE_DATABASE_POOLED",
        )
    options = ["--no-password", "--format=custom", "--lock-wait-timeout=60s"]
    argv, env = [postgres.program("pg_dump", database.bin_dir), *options], postgres.environment(database, CONNECT_S)
    return dump_output(argv, env, lambda text: postgres.failure(database, "pg_dump", text), waiting)


def read_contents(file: Path, database: Database) -> Contents | None:
    def failed(text: str) -> BdopsError:
        hint = "a dump needs a pg_restore that is as new as its pg_dump"
        return OperationFailed(f"it cannot be read: {text.strip()[-300:]}", where=str(file), hint=hint)

    argv = [postgres.program("pg_restore", database.bin_dir), _TO_STDOUT, str(file)]
    own = ""
    with suppress(BdopsError):  # The dump is already written, and most databases have only one schema.
        own = "".join(row["name"] for row in rows(database, _OWN_SCHEMA, timeout_s=CONNECT_S))
    return contents(_lines(output(argv, {"LC_ALL": "C"}, failed, lambda size: None)), own or "public")


def _lines(parts: Iterable[bytes]) -> Iterator[bytes]:
    rest = b""
    for part in parts:
        *lines, rest = (rest + part).split(b"\n")
        yield from lines


def contents(script: Iterable[bytes], own_schema: str = "") -> Contents | None:
    """Summarize pg_restore's script, for `own_schema` if that has DBS, or else for the first schema that has."""
    lines = (line.decode(errors="replace") for line in script)
    created: Table | None = None
    children: defaultdict[Table, set[Table]] = defaultdict(set)
    own_rows: dict[Table, int] = {}
    first: defaultdict[str, dict[str, dict[str, str]]] = defaultdict(dict)
    for line in _joined(lines):
        if create := _CREATE.match(line):
            created, *parents = _tables(create[0])
            for parent in parents:
                children[parent].add(created)
        elif created and line.startswith("INHERITS ("):
            for parent in _tables(line):
                children[parent].add(created)
        elif created and line.startswith("PARTITION BY "):
            own_rows[created] = 0  # Its partitions have them.
        elif attach := _ATTACH.match(line):
            parent, child = _tables(attach[0])
            children[parent].add(child)
        elif copy := _COPY.fullmatch(line):
            schema, table = copy[1], copy[2].strip('"')
            own_rows[schema, table], first_row = _read_copy(copy[3] or "", lines)
            if first_row is not None:
                first[schema][table] = first_row
        if line.endswith(";"):
            created = None
    counts = _counts(own_rows, children)
    of_hive = (name for name in counts if "DBS" in counts[name] and re.fullmatch(SCHEMA, name))
    schemas = sorted(of_hive, key=lambda name: name != own_schema)
    summary = contents_of(schemas[0], counts[schemas[0]], first[schemas[0]]) if schemas else None
    return summary and replace(summary, other_schemas=tuple(schemas[1:]))


def _read_copy(columns: str, lines: Iterator[str]) -> tuple[int, dict[str, str] | None]:
    """Consume the data of a COPY statement, and return its row count and first row."""
    rows = takewhile(lambda line: line != "\\.", lines)
    if (row := next(rows, None)) is None:
        return 0, None
    names = columns.replace('"', "").split(", ")
    return 1 + sum(1 for _ in rows), dict(zip(names, row.split("\t"), strict=False))


def _joined(lines: Iterator[str]) -> Iterator[str]:
    """Drop comments, and join lines that break inside a name, string or function body. It never reads ahead."""
    for line in lines:
        if line.startswith("--"):
            continue
        whole, at = [line], 0
        while quote := _QUOTE.search(whole[-1], at):
            at = quote.end()
            while (end := whole[-1].find(quote[0], at)) < 0:
                whole.append(next(lines, quote[0]))
                at = 0
            at = end + len(quote[0])
        yield "\n".join(whole)


def _tables(text: str) -> list[Table]:
    return [(schema, name.strip('"')) for schema, name in re.findall(_TABLE, text)]


def _counts(own_rows: Mapping[Table, int], children: Mapping[Table, set[Table]]) -> dict[str, dict[str, int]]:
    """Count each table's rows with those of its descendants, as a query does, by schema and name.

    A table is omitted if the dump lacks the rows of one of these, as it does for a foreign table.
    """
    counts: dict[str, dict[str, int]] = {}
    for schema, name in own_rows:
        family = {(schema, name)}
        while more := {child for member in family for child in children.get(member, ())} - family:
            family |= more
        if family <= own_rows.keys():
            counts.setdefault(schema, {})[name] = sum(own_rows[member] for member in family)
    return counts


def require(bin_dir: str | None, folders: Sequence[Path]) -> None:
    postgres.program("initdb", bin_dir)


def setup(folder: Path, port: int, password: Path, bin_dir: str | None) -> Setup:
    secret, data = SecretRef(file=str(password)), str(folder / "data")
    database = Database(
        address=LOCALHOST, port=port, name="postgres", user="postgres", password=secret, bin_dir=bin_dir
    )
    login = ["--username", database.user, "--pwfile", str(password), "--auth=scram-sha-256"]
    # PostgreSQL reads the marker as a data directory, and the later -D overrides it.
    where = [temp_server.marker(folder), "-D", data, "-h", LOCALHOST, "-p", str(port), "-k", "", "-F"]
    return Setup(
        database=database,
        first=[postgres.program("initdb", bin_dir), "--no-sync", "--no-locale", "-E", "UTF8", *login, data],
        server=[postgres.program("postgres", bin_dir), *where, "-c", "dynamic_shared_memory_type=mmap"],
    )


def restore(database: Database, file: Path, folder: Path, schema: str, *, timeout_s: float) -> Restored:
    """Restore the dump as an unprivileged user, which skips extensions that PostgreSQL does not trust."""
    entries = entries_in(postgres.run(database, "pg_restore", ["--list", str(file)], timeout_s=timeout_s))
    head = postgres.run(database, "pg_restore", [_TO_STDOUT, "--use-list=/dev/null", str(file)], timeout_s=timeout_s)
    password = (folder / "password").read_text()
    made = f"CREATE ROLE {OWNER} LOGIN PASSWORD '{password}'; CREATE DATABASE {RESTORED} OWNER {OWNER} "
    made += f"TEMPLATE template0 ENCODING '{encoding_of(head)}';"
    postgres.run(database, "psql", postgres.PSQL, timeout_s=CONNECT_S, given=made)
    wanted = folder / "entries"
    wanted.write_text("".join(f"{number};\n" for number, what in entries.items() if not what.startswith(_SKIPPED)))
    owner = replace(database, user=OWNER, name=RESTORED)
    argv = [postgres.program("pg_restore", database.bin_dir), "--no-password", "--no-owner", "--no-privileges"]
    argv += ["--verbose", "--no-tablespaces", f"--dbname={RESTORED}", f"--use-list={wanted}", str(file)]
    done = run_program(owner, argv, postgres.environment(owner, CONNECT_S), timeout_s=timeout_s, given="")
    return Restored(owner, failures(done.stderr, entries, schema) if done.returncode else [])


def entries_in(listing: str) -> dict[str, str]:
    """Parse `pg_restore --list` into the kind, schema and name of each entry, by its number."""
    # Do not use splitlines: a name can contain a form feed, and could then forge further entries.
    return {match[1]: match[2] for match in map(_ENTRY.match, listing.split("\n")) if match}


def encoding_of(script: str) -> str:
    """Return a database encoding that accepts all strings of this script."""
    match = _ENCODING.search(script)
    return match[1] if match and match[1] not in _ONLY_OF_CLIENTS else "UTF8"


def failures(text: str, entries: Mapping[str, str], schema: str) -> list[str]:
    """Return the entries that pg_restore skipped, from its --verbose errors.

    Raises OperationFailed if it gave up, if one of Hive's tables in this schema failed, or if rows were rejected.
    """
    plain = schema[1:-1].replace('""', '"') if schema.startswith('"') else schema
    needed = re.compile(f"(?:{_OF_TABLES}) {re.escape(plain)} (?:{_OF_HIVE})|BLOB|LARGE OBJECT")
    _, *parts = _FAILED.split(text)
    failed = {entries.get(number, number): error for number, error in zip(parts[::2], parts[1::2], strict=True)}
    # The name and schema of an index or partition do not show which table it belongs to.
    damaged = {what for what, why in failed.items() if re.match(_OF_TABLES, what) and _DAMAGED.search(why)}
    errors = [why for what, why in failed.items() if needed.match(what) or what in damaged]
    if errors or not failed or "errors ignored on restore" not in text:
        lines = [line for line in (errors or [text])[0].splitlines() if "error:" in line.lower()] or [text]
        raise OperationFailed(f"the dump cannot be restored: {lines[0 if errors else -1][:300]}", hint=NOT_RESTORED)
    return [what for what, why in failed.items() if not (what.startswith("SCHEMA ") and "already exists" in why)]


def driver(database: Database, contents: Contents, folders: Sequence[Path]) -> Driver:
    url = f"jdbc:postgresql://{database.where}/{database.name}?currentSchema={quote(contents.schema, safe='')}"
    return Driver(name="org.postgresql.Driver", url=url)
