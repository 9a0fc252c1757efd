"""Tests a dump by restoring it into a temporary local database and starting a metastore on that."""

from __future__ import annotations

import re
import secrets
import socket
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from bdops.components.hive.client.metastore import CallFailed, Metastore
from bdops.components.hive.settings import METASTORE, Database, Settings
from bdops.components.hive.snapshots import metastore_process
from bdops.components.hive.snapshots.dump import SCHEMA, Contents
from bdops.components.hive.snapshots.kinds import Kind
from bdops.core.model import Host, Instance
from bdops.core.units import format_list
from bdops.errors import BdopsError, ConfigError, OperationFailed, Unreachable
from bdops.logs.text import shorten_line
from bdops.plugin.driver import ActionContext
from bdops.snapshots import temp_server
from bdops.snapshots.arguments import TempServerArgs
from bdops.snapshots.temp_server import LOCALHOST

START_S = 300.0
ASK_S = 120.0
RESTORE_S = 6 * 3600.0
HEAP_MB = 1024
DATABASES_READ, TABLES_READ = 20, 5
BEFORE_3 = ("0.", "1.", "2.")
ANOTHER_ADDRESS = "127.0.0.2"
HARMLESS = "org.apache.hadoop.hive.metastore.RuntimeStatsCleanerTask"
NO_HOUSEKEEPING = {
    "metastore.compactor.initiator.on": False,
    "metastore.compactor.cleaner.on": False,
    "metastore.compactor.worker.threads": 0,
    "metastore.housekeeping.threads.on": False,
    "metastore.task.threads.always": HARMLESS,  # An empty list would count as unset.
    "metastore.task.threads.remote": HARMLESS,
}
"""Disables housekeeping, which deletes files: the restored copy refers to the real tables' files."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RestoreTestArgs(TempServerArgs):
    """The arguments of a restore test. `run_as` prefixes the database programs, which refuse to run as root."""

    run_as: tuple[str, ...] = ()
    bin_dir: str | None = None

    @property
    def jar_folders(self) -> list[Path]:
        return [Path(part.removesuffix("/*")) for part in self.class_path.split(":")]


def javac_for(java_program: str, schema_version: str) -> Path | None:
    """Return the compiler for the launcher, or None if this metastore needs no launcher. Raises ConfigError."""
    if not schema_version.startswith((*BEFORE_3, "3.")):
        return None
    home = Path(java_program).resolve().parent.parent
    javac = (home.parent if home.name == "jre" else home) / "bin" / "javac"
    if not javac.exists():
        raise ConfigError(
            f"a metastore for schema {schema_version} would listen on all addresses. bdops needs javac to prevent that",
            where=str(javac),
            hint="set JAVA_HOME to a JDK, and run the restore test again",
        )
    return javac


def run_restore_test(args: RestoreTestArgs, kind: Kind, file: Path, expected: Contents, context: ActionContext) -> None:
    """Restore the dump, start a metastore and compare, after removing any earlier attempt. Raises OperationFailed."""
    folder = Path(args.folder)
    if not re.fullmatch(SCHEMA, expected.schema):
        raise OperationFailed("its record has no valid schema name", where=args.id, hint="Take a new snapshot.")
    if expected.lacks:
        hint = "test an older snapshot. If all lack it, check the live database with `schematool -validate`"
        raise OperationFailed(f"the dump lacks {format_list(expected.lacks)}", where=args.id, hint=hint)
    temp_server.remove(folder)
    folder.mkdir(parents=True, mode=0o700)
    try:
        database = start_database(kind, folder, context, run_as=args.run_as, bin_dir=args.bin_dir)
        context.waiting("the dump to be restored")
        restored = kind.restore(database, file, folder, expected.schema, timeout_s=RESTORE_S)
        database = restored.database
        if restored.left_out:
            context.say(
                f"not restored, as the restore test lacks their rights, roles or extensions: "
                f"{format_list(restored.left_out, 5)}"
            )
        counts = ", ".join(f'(SELECT count(*) FROM {expected.schema}."{name}") AS "{name}"' for name in expected.rows)
        (restored_counts,) = kind.rows(database, f"SELECT {counts}", timeout_s=RESTORE_S)
        with Metastore(start_metastore(args, kind, database, expected, context), timeout_s=ASK_S) as metastore:
            names = {name: metastore.call("get_all_tables", name) for name in metastore.call("get_all_databases")}
            unusable = _unusable(metastore, names, has_transactions=_has_transactions(kind, database, expected))
        tables = sum(map(len, names.values()))
        # A metastore lists only its own catalog.
        has_catalogs = not str(expected.schema_version).startswith(BEFORE_3)
        own = f'{expected.schema}."DBS" d' + (""" WHERE d."CTLG_NAME" = 'hive'""" if has_catalogs else "")
        (due,) = kind.rows(
            database,
            f'SELECT count(*) AS "databases", sum((SELECT count(*) FROM {expected.schema}."TBLS" t '
            f'WHERE t."DB_ID" = d."DB_ID")) AS "tables" FROM {own}',
            timeout_s=ASK_S,
        )
    except Unreachable as e:
        # The log is deleted with the directory, so quote it now.
        hint = "run the restore test again, and look at this machine's memory and disk"
        raise temp_server.start_failure(folder, f"a temporary server stopped answering: {e.message}", hint) from None
    finally:
        temp_server.remove(folder)
    wrong = [
        f"{name} has {restored_counts[name]} rows, and had {rows}"
        for name, rows in expected.rows.items()
        if restored_counts[name] != rows
    ]
    if (len(names), tables) != (due["databases"], due["tables"]):
        wrong.append(f"the metastore lists {len(names)} databases and {tables} tables, and there are {due}")
    if unusable:
        hint = "test an older snapshot, and check the live database with `schematool -validate`"
        raise OperationFailed(f"a metastore starts on it, but {unusable}", where=args.id, hint=hint)
    if wrong:
        raise OperationFailed(f"the restored database differs: {'; '.join(wrong)}", where=args.id, code="DRILL_DIFFERS")
    context.say(f"a metastore on the restored database lists {len(names):,} databases and {tables:,} tables: all")


def _has_transactions(kind: Kind, database: Database, expected: Contents) -> bool:
    """Return whether any table is transactional. Otherwise the database may lack the transaction tables."""
    marked = """"PARAM_KEY" = 'transactional' AND lower("PARAM_VALUE") = 'true'"""
    select = f'SELECT 1 AS "one" FROM {expected.schema}."TABLE_PARAMS" WHERE {marked} LIMIT 1'
    return bool(kind.rows(database, select, timeout_s=ASK_S))


def _unusable(metastore: Metastore, names: Mapping[str, Sequence[str]], *, has_transactions: bool) -> str | None:
    """Return why clients could not use the metastore. Listing names alone reads only two of its tables."""
    some = [(database, tables[:TABLES_READ]) for database, tables in names.items() if tables][:DATABASES_READ]
    errors, is_read = [], not some
    for database, tables in some:
        try:
            is_read = bool(metastore.tables(database, tables)) or is_read
        except CallFailed as e:  # One broken table is no reason to distrust the snapshot.
            errors.append(e.message)
    if not is_read:
        return f"it returns none of the requested tables: {shorten_line(errors[0]) if errors else 'no error'}"
    try:
        if has_transactions:
            metastore.newest_transaction()
    except CallFailed as e:
        return f"it cannot serve its transactional tables: {shorten_line(e.message)}"
    return None


def start_database(
    kind: Kind, folder: Path, context: ActionContext, *, run_as: Sequence[str], bin_dir: str | None
) -> Database:
    """Start an empty database, which `temp_server.remove` stops. Raises OperationFailed or ConfigError."""
    password = folder / "password"
    password.touch(mode=0o600)
    password.write_text(secrets.token_urlsafe(18))
    setup = kind.setup(folder, temp_server.free_port(), password, bin_dir)
    hint = "see `database.bin_dir` of Hive in the inventory"
    _prepare(folder, setup.first, hint, run_as)
    temp_server.launch(folder, [*run_as, *setup.server])

    def answers() -> bool:
        try:
            return bool(kind.rows(setup.database, "SELECT 1", timeout_s=10))
        except BdopsError:
            return False

    what = f"the temporary {kind.TITLE}"
    temp_server.wait_until_serving(folder, answers, context, what=what, timeout_s=START_S, hint=hint)
    return setup.database


def _prepare(folder: Path, argv: Sequence[str], hint: str, run_as: Sequence[str] = ()) -> None:
    with (folder / temp_server.LOG).open("ab") as log:
        made = subprocess.run([*run_as, *argv], cwd=folder, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
    if made.returncode:
        raise temp_server.start_failure(folder, f"{Path(argv[0]).name} failed", hint)


def start_metastore(
    args: RestoreTestArgs, kind: Kind, database: Database, expected: Contents, context: ActionContext
) -> Instance:
    """Start a metastore without housekeeping on the restored database. Raises OperationFailed or ConfigError."""
    folder, port = Path(args.folder), temp_server.free_port()
    driver = kind.driver(database, expected, args.jar_folders)
    site = {
        "javax.jdo.option.ConnectionURL": driver.url,
        "javax.jdo.option.ConnectionDriverName": driver.name,
        "javax.jdo.option.ConnectionUserName": database.user,
        "javax.jdo.option.ConnectionPassword": (folder / "password").read_text(),
        "metastore.warehouse.dir": (folder / "warehouse").as_uri(),
        "metastore.thrift.bind.host": LOCALHOST,
        "metastore.thrift.port": port,
        "metastore.server.min.threads": 2,
        # Hive 2 knows only these names. Its housekeeping is off by default.
        "hive.metastore.port": port,
        "hive.metastore.warehouse.dir": (folder / "warehouse").as_uri(),
        **NO_HOUSEKEEPING,
    }
    for name in ("hive-site.xml", "metastore-site.xml"):
        (folder / name).write_text(metastore_process.site_xml(site))
    (folder / "log4j2.properties").write_text(metastore_process.LOG4J)
    # With only these names, the metastore cannot resolve a real NameNode.
    (folder / "hosts").write_text(f"{LOCALHOST} localhost {socket.gethostname()}\n")
    jars = metastore_process.class_path(args.jar_folders) + (f":{driver.jar}" if driver.jar else "")
    options = [
        "-XX:+IgnoreUnrecognizedVMOptions",
        *metastore_process.OPENS,
        f"-Xmx{HEAP_MB}m",
        "-XX:TieredStopAtLevel=1",
        "-XX:-UsePerfData",
    ]
    own = [f"-Djdk.net.hosts.file={folder / 'hosts'}", f"-Djava.io.tmpdir={folder}", temp_server.marker(folder)]
    main = [metastore_process.METASTORE_MAIN]
    if javac := javac_for(args.java, str(expected.schema_version)):
        _prepare(
            folder, [str(javac), "-d", str(folder), str(metastore_process.LAUNCHER)], "set JAVA_HOME to another JDK"
        )
        main = [metastore_process.LAUNCHER.stem, LOCALHOST, *main]
    # The process runs in the directory, whose path may contain a colon.
    child = temp_server.launch(folder, [args.java, *options, *own, "-cp", f".:{jars}", *main])
    host = Host(name="drill", address=LOCALHOST)
    instance = Instance(
        cluster="drill", component="hive", host=host, roles=frozenset({METASTORE}), settings=Settings(port=port)
    )
    hint = f"`class_path` of Hive in the inventory must have a Hive for schema {expected.schema_version}"

    def answers() -> bool:
        if child.poll() is not None:
            raise temp_server.start_failure(folder, "the temporary metastore exited", hint)
        try:
            # A port that accepts a connection may still close it at the first call.
            with Metastore(instance, timeout_s=ASK_S) as metastore:
                metastore.call("get_all_databases")
                return True
        except Unreachable:
            return False

    temp_server.wait_until_serving(
        folder, answers, context, what="the temporary metastore", timeout_s=START_S, hint=hint
    )
    with socket.socket() as probe:
        probe.settimeout(2)
        if probe.connect_ex((ANOTHER_ADDRESS, port)) == 0:
            raise OperationFailed(
                "the temporary metastore listens on all addresses, so the restore test ends",
                hint=hint,
                code="DRILL_NO_START",
            )
    return instance
