"""Accesses a MySQL or MariaDB metastore database through PyMySQL and the client programs on this machine."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import time
from collections.abc import Sequence
from functools import cache
from pathlib import Path
from typing import Any

from bdops.components.hive.client.programs import inherited_env, run_program
from bdops.components.hive.settings import Database
from bdops.core.model import Tls
from bdops.errors import BdopsError, ConfigError, NotAuthorised, OperationFailed, Unreachable
from bdops.transport.secrets import reveal
from bdops.transport.tls import tls_context

NAMES = {
    "mysql": "mariadb",
    "mysqldump": "mariadb-dump",
    "mysqld": "mariadbd",
    "mysql_install_db": "mariadb-install-db",
}
"""MariaDB's name for each program since 10.5."""
PLACES = ("/usr/sbin", "/usr/libexec")
DENIED = (1044, 1045, 1130, 1142, 1227, 1698)
"""The server's error numbers for a failed login or a missing privilege."""
NO_CONNECTION = (2002, 2003, 2005, 2006, 2013)
LARGEST_PACKET = "--max-allowed-packet=1073741824"
ANSI_QUOTES = "SET sql_mode = 'ANSI_QUOTES'"
_ERROR = re.compile(r"(?:ERROR|[Ee]rror:?) (\d{4})\b|\((\d{4})\)$")


def program(name: str, bin_dir: str | None = None) -> str:
    """Return the path of a program in NAMES, under either name. Raises ConfigError if it is not installed."""
    path = bin_dir or os.pathsep.join([os.environ.get("PATH", ""), *PLACES])
    executable = shutil.which(NAMES[name], path=path) or shutil.which(name, path=path)
    if executable is None:
        raise ConfigError(
            f"{name} of MySQL or MariaDB is not " + (f"in {bin_dir}" if bin_dir else "installed on this machine"),
            hint="apt-get install mariadb-server (Fedora: dnf install mariadb-server), or set `database.bin_dir`",
            code="HIVE_NO_MYSQL",
        )
    return executable


@cache
def is_mariadb(path: str) -> bool:
    """Return whether a program is MariaDB's, whose options differ from MySQL's."""
    return b"MariaDB" in subprocess.run([path, "--no-defaults", "--version"], capture_output=True).stdout


def command(database: Database, name: str) -> list[str]:
    """Return a client's command line with its connection options. The password is passed by `environment`."""
    path = program(name, database.bin_dir)
    return [
        path,
        # A password in ~/.my.cnf would override ours.
        *(["--no-defaults"] if database.password else []),
        *("--protocol=TCP", f"--host={database.address}", f"--port={database.tcp_port}", f"--user={database.user}"),
        *("--default-character-set=utf8mb4", LARGEST_PACKET),
        *tls_options(database.tls, mariadb=is_mariadb(path)),
    ]


def tls_options(tls: Tls | None, *, mariadb: bool) -> list[str]:
    """Return the TLS options. MariaDB's clients verify both the signature and the name, or neither."""
    if tls is None:
        return ["--skip-ssl-verify-server-cert"] if mariadb else []
    key = tls.key if isinstance(tls.key, str) else None
    files = {"ca": tls.ca if tls.verify else None, "cert": tls.cert, "key": key or tls.cert}
    if mariadb:
        mode = ["--ssl", "--ssl-verify-server-cert" if tls.verify else "--skip-ssl-verify-server-cert"]
    else:
        mode = [f"--ssl-mode={'REQUIRED' if not tls.verify else 'VERIFY_IDENTITY' if tls.verify_name else 'VERIFY_CA'}"]
    return [*mode, *(f"--ssl-{what}={file}" for what, file in files.items() if file)]


def environment(database: Database) -> dict[str, str]:
    """Return an environment with the password, or else with HOME so that the user's option files are read."""
    login = {"MYSQL_PWD": reveal(database.password)} if database.password else inherited_env("HOME")
    return {**inherited_env("PATH"), **login, "LC_ALL": "C"}


def failure(database: Database, name: str, message: str) -> BdopsError:
    """Convert a program's error output to an exception."""
    lines = [line.strip() for line in message.splitlines() if line.strip()] or ["no error output"]
    match = next(filter(None, map(_ERROR.search, lines)), None)
    text, number = (match.string[:300], int(match[1] or match[2])) if match else (lines[-1][:300], 0)
    if number in DENIED:
        return NotAuthorised(text, where=database.where, hint="see `database` of Hive in the inventory")
    if number in NO_CONNECTION:
        return Unreachable(text, where=database.where)
    return OperationFailed(f"{name} failed: {text}", where=database.where, code="HIVE_DATABASE_FAILED")


def run(database: Database, given: str | Path, *, timeout_s: float, options: Sequence[str] = ()) -> str:
    """Run statements with the client until one fails, and return its output.

    Raises ConfigError, Unreachable, NotAuthorised or OperationFailed.
    """
    argv = [*command(database, "mysql"), "--batch", "--skip-force", *options, f"--database={database.name}"]
    done = run_program(database, argv, environment(database), timeout_s=timeout_s, given=given)
    if done.returncode:
        raise failure(database, "mysql", done.stderr)
    return done.stdout


def rows(database: Database, select: str, *, timeout_s: float) -> list[dict[str, Any]]:
    """Return the rows of one SELECT of numbers and plain words, with ANSI-quoted names. Raises as `run`.

    Without a configured password this runs the client program, because only that knows all its option files.
    """
    if database.password:
        table = _selected(database, reveal(database.password), select, timeout_s)
    else:
        printed = run(database, f"{_setup(timeout_s)}; {select};", timeout_s=timeout_s, options=["--column-names"])
        table = [line.split("\t") for line in printed.splitlines()]
    return [dict(zip(table[0], map(_value, row), strict=True)) for row in table[1:]]


def _setup(timeout_s: float) -> str:
    """Return the session setup. Without a lock timeout, a query could keep waiting after bdops has exited."""
    return f"{ANSI_QUOTES}, lock_wait_timeout = {max(1, int(timeout_s))}"


def _selected(database: Database, password: str, select: str, timeout_s: float) -> list[list[str]]:
    """Return the column names and then the rows, in the form that the client program prints."""
    import pymysql

    from bdops.transport.mysql import BoundedConnection

    try:
        with (
            BoundedConnection(
                until=time.monotonic() + timeout_s,
                host=database.address,
                port=database.tcp_port,
                user=database.user,
                password=password.encode(),
                database=database.name,
                ssl=tls_context(database.tls, where=database.where) if database.tls else None,
                conv={},
                autocommit=None,
                init_command=_setup(timeout_s),
            ) as connection,
            connection.cursor() as cursor,
        ):
            cursor.execute(select)
            names = [column[0] for column in cursor.description]
            return [names, *(["NULL" if value is None else value for value in row] for row in cursor.fetchall())]
    except pymysql.Error as e:
        raise failure(database, "a query", "ERROR " + ": ".join(map(str, e.args))) from None
    except OSError as e:
        raise Unreachable(str(e), where=database.where) from None


def _value(text: str) -> int | str | None:
    return int(text) if text.isdecimal() else None if text == "NULL" else text
