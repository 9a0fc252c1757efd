"""Accesses a PostgreSQL metastore database through its client programs on this machine."""

from __future__ import annotations

import json
import math
import os
import re
import shutil
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from bdops.components.hive.client.programs import inherited_env, run_program
from bdops.components.hive.settings import Database
from bdops.errors import BdopsError, ConfigError, NotAuthorised, OperationFailed, Unreachable
from bdops.transport.secrets import reveal

PLACES = ("usr/lib/postgresql/*/bin", "usr/pgsql-*/bin")
"""Where Debian and Red Hat keep the programs of each version."""


def program(name: str, bin_dir: str | None = None) -> str:
    """Return the path of the newest psql, pg_dump, initdb or similar. Raises ConfigError if it is not installed."""
    versions = [folder for place in PLACES for folder in Path("/").glob(place)]
    versions.sort(key=lambda folder: -int("".join(filter(str.isdigit, folder.parent.name.split(".")[0])) or 0))
    executable = shutil.which(name, path=bin_dir or os.pathsep.join([*map(str, versions), os.environ.get("PATH", "")]))
    if executable is None:
        raise ConfigError(
            f"{name} of PostgreSQL is not " + (f"in {bin_dir}" if bin_dir else "installed on this machine"),
            hint="apt-get install postgresql (Fedora: dnf install postgresql-server), or set `database.bin_dir`",
            code="HIVE_NO_POSTGRESQL",
        )
    return executable


def environment(database: Database, timeout_s: float) -> dict[str, str]:
    """Return the environment that connects PostgreSQL's programs, which keeps the password off the command line."""
    reported = {
        "PGHOST": database.address,
        "PGPORT": str(database.tcp_port),
        "PGDATABASE": database.name,
        "PGUSER": database.user,
        "PGPASSWORD": reveal(database.password) if database.password else None,
        "PGCONNECT_TIMEOUT": str(max(2, math.floor(timeout_s * 0.8))),
        "PGAPPNAME": "bdops",
        "LC_ALL": "C",
    }
    if tls := database.tls:
        mode = "require" if not tls.verify else "verify-full" if tls.verify_name else "verify-ca"
        reported |= {"PGSSLMODE": mode, "PGSSLROOTCERT": (tls.ca or "system") if tls.verify else None}
        reported |= {"PGSSLCERT": tls.cert, "PGSSLKEY": tls.key if isinstance(tls.key, str) else None}
    return inherited_env("HOME", "PATH", "PGPASSFILE", "KRB5CCNAME") | {
        key: value for key, value in reported.items() if value
    }


def failure(database: Database, name: str, message: str) -> BdopsError:
    """Convert a program's error output to an exception."""
    where = database.where
    lines = [line.strip() for line in message.splitlines() if line.strip()] or ["no error output"]
    text = next((line for line in lines if "error:" in line.lower()), lines[0]).rpartition(" failed: ")[2]
    if name == "pg_dump" and (denied := re.search(r"permission denied for (schema|table|sequence) ", message)):
        right = "USAGE on that schema, and SELECT on all in it" if denied[1] == "schema" else "SELECT on it"
        hint = f"a dump takes the whole database: grant {database.user} {right}, or the role `pg_read_all_data`"
        return NotAuthorised(text, where=where, hint=hint)
    if any(
        sign in message
        for sign in ("authentication failed", "no password", "pg_hba", "permission denied", "FATAL:  role")
    ):
        return NotAuthorised(text, where=where, hint="see `database` of Hive in the inventory")
    if "connection to server" in message or "could not connect" in message or "server closed" in message:
        return Unreachable(text, where=where)
    return OperationFailed(f"{name} failed: {text}", where=where, code="HIVE_DATABASE_FAILED")


def run(database: Database, name: str, args: Sequence[str], *, timeout_s: float, given: str = "") -> str:
    """Run a PostgreSQL program and return its output.

    Raises ConfigError, Unreachable, NotAuthorised or OperationFailed.
    """
    argv = [program(name, database.bin_dir), "--no-password", *args]
    done = run_program(database, argv, environment(database, timeout_s), timeout_s=timeout_s, given=given)
    if done.returncode:
        raise failure(database, name, done.stderr)
    return done.stdout


PSQL = ("--no-psqlrc", "--quiet", "--no-align", "--tuples-only", "--set=ON_ERROR_STOP=1")
PROBES = 4
_SESSION_AGE = """
SELECT pid, extract(epoch FROM now() - backend_start) AS seconds FROM pg_stat_activity WHERE pid = pg_backend_pid()
"""


def rows(database: Database, select: str, *, timeout_s: float, settings: Sequence[str] = ()) -> list[dict[str, Any]]:
    """Return the rows of one SELECT as dicts. The timeout also applies on the server. Raises as `run`."""
    # Use SET LOCAL, because a pooler passes this connection and its session settings on to a metastore.
    own = [f"statement_timeout = {max(1, int(timeout_s * 800))}", *settings]
    own += ['search_path = "{}"'.format(database.schema.replace('"', '""'))] if database.schema else []
    # Use two commands: before PostgreSQL 13, a timeout does not apply to the command that sets it.
    texts = (
        "; ".join(f"SET LOCAL {session}" for session in own),
        f"SELECT coalesce(json_agg(t), '[]') FROM ({select}) t",
    )
    # psql does not interpret meta-commands in these --command strings, whatever a name contains.
    args = [*PSQL, "--single-transaction", *(f"--command={text}" for text in texts)]
    return list(json.loads(run(database, "psql", args, timeout_s=timeout_s)))


def is_pooled(database: Database, timeout_s: float) -> bool:
    """Return whether new connections get a session that existed before them. Raises as `run`."""
    pids = set()
    for _ in range(PROBES):  # A pooler may open its first ones for us.
        began = time.monotonic()
        try:
            # A session cannot see its own start time under another role than its login role.
            (own,) = rows(database, _SESSION_AGE, timeout_s=timeout_s, settings=["ROLE NONE"])
        except NotAuthorised:  # pg_stat_activity may be closed.
            (own,) = rows(database, "SELECT pg_backend_pid() AS pid, 0 AS seconds", timeout_s=timeout_s)
        if own["pid"] in pids or (own["seconds"] or 0) > time.monotonic() - began:
            return True
        pids.add(own["pid"])
    return False
