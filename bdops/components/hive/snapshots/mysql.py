"""Dumps and restores MySQL and MariaDB as gzipped mysqldump output. Implements `kinds.Kind`."""

from __future__ import annotations

import gzip
import re
import zlib
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import takewhile
from pathlib import Path

from bdops.components.hive.client import mysql
from bdops.components.hive.client.mysql import rows as rows
from bdops.components.hive.settings import SETTINGS, Database
from bdops.components.hive.snapshots.dump import (
    OWNER,
    RESTORED,
    SILENT_S,
    Contents,
    Driver,
    Restored,
    Setup,
    contents_of,
    dump_output,
)
from bdops.core.model import SecretRef
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list
from bdops.errors import ConfigError, NotAuthorised, OperationFailed
from bdops.snapshots import temp_server
from bdops.snapshots.temp_server import LOCALHOST

TITLE, SUFFIX = "MySQL", SETTINGS.snapshot_files[1]
SYSTEM_JARS = Path("/usr/share/java")
DRIVERS = {
    "mysql-connector*.jar": ("com.mysql.jdbc.Driver", "mysql", "useSSL=false"),
    # Hive 3 knows no database by the name MariaDB.
    "mariadb-java-client*.jar": ("org.mariadb.jdbc.Driver", "mariadb", "useMysqlMetadata=true"),
}
"""The driver class, URL scheme and URL option for each driver jar."""
ASK_S = 60.0
_ABSENT_TABLE = "bdops_no_such_table"
_GZIP = 16 + zlib.MAX_WBITS
_TEXT = rb"'[^'\\]*(?:\\.[^'\\]*)*'"
_TEXTS, _VALUES = re.compile(_TEXT), re.compile(_TEXT + rb"|[^,()';\s]+")
_CREATE, _ENGINE = re.compile(rb"CREATE TABLE `(.+)` \("), re.compile(rb"\) ENGINE=(\w+)")
_OF_THE_SERVER = re.compile(rb"DEFINER=(?:`[^`]*`)+(?:@(?:`[^`]*`)+)?| (?:DATA|INDEX) DIRECTORY ?= ?" + _TEXT)
_INSERT = re.compile(rb"INSERT INTO `[^`]+` \((.*?)\) VALUES")


def dumped(database: Database, waiting: Callable[[str], None]) -> Iterator[bytes]:
    """Yield the gzipped dump. Raises instead of ending if the dump may lack tables, or is not of one moment."""
    _require_select_on_all_tables(database)
    columns, checksums = _columns(database), _checksums_outside_transaction(database)
    argv = mysql.command(database, "mysqldump")
    argv += ["--single-transaction", "--quick", "--hex-blob", "--complete-insert", "--quote-names", "--no-tablespaces"]
    if not mysql.is_mariadb(argv[0]):
        # The defaults need server-wide privileges, and GTIDs would prevent a restore into another server.
        argv += ["--set-gtid-purged=OFF", "--loose-skip-column-statistics"]
    packer = zlib.compressobj(wbits=_GZIP)
    env, failed = mysql.environment(database), partial(mysql.failure, database, "mysqldump")
    for part in dump_output([*argv, "--", database.name], env, failed, waiting):
        yield packer.compress(part)
    if _columns(database) != columns:
        raise OperationFailed(
            "tables were created, altered or dropped during the dump, which its transaction does not hide",
            where=database.where,
            hint="Take the snapshot again after the schema upgrade has finished",
            code="HIVE_DATABASE_FAILED",
        )
    if written := sorted(row.partition("\t")[0] for row in _checksums_outside_transaction(database) - checksums):
        raise OperationFailed(
            f"tables that are not InnoDB were written during the dump, so it is inconsistent: {format_list(written)}",
            where=database.where,
            hint="Convert them with `ALTER TABLE NAME ENGINE=InnoDB`, or stop the metastores during the snapshot",
            code="HIVE_DATABASE_FAILED",
        )
    yield packer.flush()


def _require_select_on_all_tables(database: Database) -> None:
    """mysqldump silently skips the tables that its user cannot see.

    The server reports a table as missing only to a user with SELECT on the whole database, and denies access to any
    other. Unlike parsing SHOW GRANTS, this covers roles and patterns.
    """
    try:
        mysql.run(database, f"SELECT 1 FROM {_ABSENT_TABLE};", timeout_s=request_timeout(ASK_S))
    except NotAuthorised as e:
        if _ABSENT_TABLE not in e.message:
            raise
        raise NotAuthorised(
            f"{database.user} lacks SELECT on the whole database {database.name}, so a dump could leave tables out",
            where=database.where,
            hint="Grant that user SELECT on the database (`ON NAME.*`), not on single tables",
        ) from None
    except OperationFailed as e:
        if _ABSENT_TABLE not in e.message:
            raise


def _columns(database: Database) -> set[str]:
    select = (
        "SELECT table_name, column_name, column_type FROM information_schema.columns WHERE table_schema = database();"
    )
    return set(mysql.run(database, select, timeout_s=request_timeout(ASK_S)).splitlines())


def _checksums_outside_transaction(database: Database) -> set[str]:
    """Return the name and checksum of each table that the dump's transaction does not cover. This needs only SELECT."""
    select = (
        "SELECT concat('`', replace(table_name, '`', '``'), '`') FROM information_schema.tables "
        "WHERE table_schema = database() AND table_type = 'BASE TABLE' AND engine <> 'InnoDB';"
    )
    run = partial(mysql.run, database, options=["--skip-column-names", "--raw"])
    tables = run(select, timeout_s=request_timeout(ASK_S)).splitlines()
    if not tables:
        return set()
    return set(run(f"CHECKSUM TABLE {', '.join(tables)};", timeout_s=request_timeout(SILENT_S)).splitlines())


def read_contents(file: Path, database: Database) -> Contents | None:
    try:
        with gzip.open(file) as script:
            return contents(script)
    except (OSError, EOFError, zlib.error) as e:
        raise OperationFailed(f"it cannot be read: {e}", where=str(file)) from None


def contents(script: Iterable[bytes]) -> Contents | None:
    """Summarize a dump. MySQL writes all rows of an INSERT on one line, and newer MariaDB one row per line."""
    counts: Counter[str] = Counter()
    first: dict[str, dict[str, str]] = {}
    loose: list[str] = []
    columns: list[str] = []
    table = ""
    for line in script:
        if created := _CREATE.match(line):
            # A server with lower_case_table_names dumps them in lower case.
            table, columns = created[1].decode(errors="replace").upper(), []
            counts[table] = 0
        elif (engine := _ENGINE.match(line)) and engine[1] != b"InnoDB":
            loose.append(table)
        elif insert := _INSERT.match(line):
            columns = insert[1].decode(errors="replace").replace("`", "").split(", ")
            line = line[insert.end() :].lstrip()
        if columns and line.startswith(b"("):
            if not counts[table]:
                values = (value[0].decode(errors="replace").strip("'") for value in _VALUES.finditer(line))
                first[table] = dict(zip(columns, values, strict=False))
            counts[table] += _TEXTS.sub(b"", line).count(b"(")
    summary = contents_of(RESTORED, counts, first)
    return summary and replace(summary, outside_transaction=tuple(loose))


def require(bin_dir: str | None, folders: Sequence[Path]) -> None:
    mysql.program("mysql", bin_dir)
    _first_start(bin_dir)
    _driver_in(folders)


def _first_start(bin_dir: str | None) -> list[str]:
    """Return the command that initializes a data directory, without any passwordless user."""
    server = mysql.program("mysqld", bin_dir)
    if mysql.is_mariadb(server):
        return [mysql.program("mysql_install_db", bin_dir), "--no-defaults", "--skip-test-db", "--skip-name-resolve"]
    return [server, "--no-defaults", "--initialize"]


def setup(folder: Path, port: int, password: Path, bin_dir: str | None) -> Setup:
    secret = SecretRef(file=str(password))
    database = Database(kind="mysql", address=LOCALHOST, port=port, name=RESTORED, password=secret, bin_dir=bin_dir)
    user, first = f"'{database.user}'@'{LOCALHOST}'", folder / "first.sql"
    first.touch(mode=0o600)
    first.write_text(
        f"CREATE USER {user} IDENTIFIED BY '{password.read_text()}';\n"
        f"GRANT ALL ON *.* TO {user} WITH GRANT OPTION;\nCREATE DATABASE {RESTORED};\n"
    )
    # If the driver reports lower-case names, a metastore lists tables but cannot return them.
    both = [f"--datadir={folder / 'data'}", f"--tmpdir={folder}", "--lower-case-table-names=0"]
    server = [
        *(mysql.program("mysqld", bin_dir), "--no-defaults", *both, f"--init-file={first}", mysql.LARGEST_PACKET),
        *(f"--bind-address={LOCALHOST}", f"--port={port}", "--skip-name-resolve", "--loose-mysqlx=OFF"),
        *("--socket=socket", "--pid-file=pid"),  # Relative, because the full path may be too long for a socket.
        *("--skip-log-bin", "--loose-skip-symbolic-links", "--innodb-flush-log-at-trx-commit=0"),
        *("--general-log-file", temp_server.marker(folder)),  # that log is off
    ]
    return Setup(database=database, first=[*_first_start(bin_dir), *both], server=server)


def restore(database: Database, file: Path, folder: Path, schema: str, *, timeout_s: float) -> Restored:
    script, user = folder / "dump.sql", f"'{OWNER}'@'{LOCALHOST}'"
    password = (folder / "password").read_text()
    made = f"CREATE USER {user} IDENTIFIED BY '{password}'; GRANT ALL ON {RESTORED}.* TO {user};"
    mysql.run(database, made, timeout_s=timeout_s)
    try:
        with gzip.open(file) as packed, script.open("wb") as plain:
            plain.writelines(without_server_privileges(packed))
    except OSError as e:
        raise OperationFailed(f"the dump cannot be unpacked: {e.strerror or e}", where=str(folder)) from None
    owner = replace(database, user=OWNER)
    # In binary mode the client runs none of its own commands, such as `system`.
    try:
        mysql.run(owner, script, timeout_s=timeout_s, options=["--binary-mode"])
    except NotAuthorised as e:
        raise OperationFailed(f"the dump needs privileges that a restore test does not grant: {e.message}") from None
    _uppercase_table_names(owner, timeout_s)
    return Restored(owner)


def _uppercase_table_names(database: Database, timeout_s: float) -> None:
    """Restore upper-case names, which the dump of a server with `lower_case_table_names` has lost."""
    own = "table_schema = database() AND table_type = 'BASE TABLE'"
    rows = mysql.rows(
        database, f"SELECT table_name AS name FROM information_schema.tables WHERE {own}", timeout_s=timeout_s
    )
    names = {str(row["name"]) for row in rows}
    small = sorted(name for name in names if re.fullmatch("[a-z0-9_]+", name) and name.upper() not in names)
    if "dbs" in small:
        renames = ", ".join(f"`{name}` TO `{name.upper()}`" for name in small)
        mysql.run(database, f"RENAME TABLE {renames};", timeout_s=timeout_s)


def without_server_privileges(script: Iterable[bytes]) -> Iterator[bytes]:
    """Remove what needs server privileges: view queries, definers and table directories.

    Triggers are removed too, because they name their table in its original case.
    """
    is_trigger = False
    for line in takewhile(lambda line: not line.startswith(b"-- Final view structure for view "), script):
        if line.startswith(b"DELIMITER ;"):
            is_trigger = line.startswith(b"DELIMITER ;;")
        elif not is_trigger:
            yield _OF_THE_SERVER.sub(b"", line) if line.startswith((b"/*!5", b") ENGINE=")) else line


def driver(database: Database, contents: Contents, folders: Sequence[Path]) -> Driver:
    jar, (name, scheme, option) = _driver_in(folders)
    url = f"jdbc:{scheme}://{database.where}/{database.name}?{option}&allowPublicKeyRetrieval=true"
    return Driver(name=name, url=url, jar=jar)


def _driver_in(folders: Sequence[Path]) -> tuple[Path, tuple[str, str, str]]:
    for folder in (*folders, SYSTEM_JARS):
        for pattern, text in DRIVERS.items():
            for jar in sorted(folder.glob(pattern)):
                return jar, text
    raise ConfigError(
        "a restore test starts a metastore, but there is no JDBC driver jar for MySQL or MariaDB",
        hint="Add its directory to Hive's `class_path` in the inventory, or run `apt-get install libmariadb-java`.",
        code="HIVE_NO_DRIVER",
    )
