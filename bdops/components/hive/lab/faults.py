"""Faults that can be injected into the lab's Hive, and how each is repaired.

Faults that take days to develop are written into the database: an old transaction, failed compactions, large tables.
"""

from __future__ import annotations

import signal
import subprocess
from typing import TYPE_CHECKING

from bdops.components.hive.client import database
from bdops.components.hive.client.discovery import delete_znode, read_discovery
from bdops.components.hive.client.metastore import Metastore, thrift_types
from bdops.components.hive.collect.collector import read_database
from bdops.components.hive.collect.web import read_web
from bdops.components.hive.lab import servers as hive
from bdops.components.hive.lab.releases import release_of
from bdops.components.hive.lab.servers import HOSTS, POSTGRES, POSTGRES_HOST, sql
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.errors import UsageError
from bdops.lab.recipe import Faults

if TYPE_CHECKING:
    from bdops.lab.lab import Lab

FAULTS = Faults()
HOLDER = "hive-sessions"
OWNER = "lab-fault"
"""The user name on the sessions, transactions and rows that faults create."""
FOUR_DAYS_MS = 4 * 86_400_000
VISIBLE_WAIT_S = 12


def heal_all(lab: Lab, target: str | None) -> None:
    """Start every stopped server, and wait until all are serving."""
    hive.start(lab, lab.say)


def heal_paused(lab: Lab, target: str | None) -> None:
    hive.signal_database(lab, signal.SIGCONT)
    heal_all(lab, target)


@FAULTS.add("hive-database-paused", shows=("HIVE_DATABASE", "HIVE_METASTORE_DOWN"), heal=heal_paused)
def break_database(lab: Lab, target: str | None) -> None:
    """PostgreSQL hangs, with all of its processes."""
    lab.pause(POSTGRES, POSTGRES_HOST)
    hive.signal_database(lab, signal.SIGSTOP)


def heal_lock(lab: Lab, target: str | None) -> None:
    sql(lab, f"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = '{OWNER}'")
    heal_all(lab, target)


@FAULTS.add("hive-database-lock", shows=("HIVE_DATABASE", "HIVE_METASTORE_DOWN"), heal=heal_lock)
def break_lock(lab: Lab, target: str | None) -> None:
    """A session in the database holds a lock on the table of databases, as a forgotten migration would."""
    settings = hive.database_of(lab)
    env = database.environment(settings, 30) | {"PGAPPNAME": OWNER}
    for _ in ("the holder", "one that waits"):
        argv = [database.program("psql"), "-c", 'BEGIN; LOCK TABLE "DBS"; SELECT pg_sleep(86400)']
        quiet = subprocess.DEVNULL
        subprocess.Popen(argv, env=env, stdin=quiet, stdout=quiet, stderr=quiet, start_new_session=True)
    lab.wait("a long wait", lambda: any(b.waited_s > VISIBLE_WAIT_S for b in read_database(settings, 20).blockers), 60)


@FAULTS.add("hive-metastore-killed", shows=("HIVE_METASTORE_DOWN",), heal=heal_all)
def break_metastore(lab: Lab, target: str | None) -> None:
    """A metastore killed (default: hive/node2)."""
    lab.kill(METASTORE, _host(lab, target, METASTORE))


@FAULTS.add("hive-server-killed", shows=("HIVE_SERVER_DOWN",), heal=heal_all)
def break_server(lab: Lab, target: str | None) -> None:
    """A HiveServer2 killed (default: hive/node4)."""
    lab.kill(SERVER, _host(lab, target, SERVER))


def _host(lab: Lab, target: str | None, role: str) -> str:
    host = lab.host_of(target, HOSTS[role][-1])
    if host not in HOSTS[role]:
        raise UsageError(f"{host} has no {role}", hint=f"choose from {', '.join(HOSTS[role])}")
    return host


def _hold_sessions(lab: Lab, host: str, count: int) -> None:
    lab.start_helper(HOLDER, "bdops.components.hive.lab.holder", lab.name, host, str(count))
    instance = hive.instance(lab, SERVER, host)
    lab.wait("the sessions", lambda: len(read_web(instance, 20, ("sessions",)).get("sessions", ())) >= count, 180)


def _znodes(lab: Lab, host: str) -> list[str]:
    return [z for z in read_discovery(lab.deployment("hive").settings, 20).znodes if f"={host}:" in z]


def heal_znode(lab: Lab, target: str | None) -> None:
    for host in HOSTS[SERVER]:
        if lab.pid(SERVER, host) and not _znodes(lab, host):
            lab.kill(SERVER, host)
    lab.stop_helper(HOLDER)
    heal_all(lab, target)


@FAULTS.add("hive-znode-deleted", shows=("HIVE_SERVER_UNREGISTERED",), heal=heal_znode)
def break_znode(lab: Lab, target: str | None) -> None:
    """The znode of a HiveServer2 deleted, while a session keeps it from ending (default: hive/node4)."""
    host = _host(lab, target, SERVER)
    _hold_sessions(lab, host, 1)
    for znode in _znodes(lab, host):
        delete_znode(lab.deployment("hive").settings, znode, 20)


def heal_sessions(lab: Lab, target: str | None) -> None:
    lab.stop_helper(HOLDER)
    every = [hive.instance(lab, SERVER, host) for host in HOSTS[SERVER]]

    def closed() -> bool:
        return all(
            len(read_web(instance, 20, ("sessions",)).get("sessions", ())) < hive.WORKER_THREADS / 2
            for instance in every
        )

    lab.wait("the sessions to be closed", closed, 120)


@FAULTS.add("hive-sessions-leaked", shows=("HIVE_SESSIONS",), heal=heal_sessions)
def break_sessions(lab: Lab, target: str | None) -> None:
    """A client takes all worker threads of a HiveServer2, and never gives them back (default: hive/node4)."""
    _hold_sessions(lab, _host(lab, target, SERVER), hive.WORKER_THREADS)


def _metastore(lab: Lab) -> Metastore:
    return Metastore(hive.instance(lab, METASTORE, HOSTS[METASTORE][0]), timeout_s=60)


def _txn_sql(lab: Lab, statements: str) -> None:
    """Run SQL on the transaction tables, whose names are unquoted before Hive 4."""
    sql(lab, statements.replace('"', "") if release_of(lab).before_4 else statements)


def heal_transaction(lab: Lab, target: str | None) -> None:
    with _metastore(lab) as metastore:
        for txn in metastore.call("get_open_txns_info").open_txns:
            if txn.user == OWNER:
                metastore.call("abort_txn", thrift_types().AbortTxnRequest(txn.id))


@FAULTS.add("hive-transaction-open", shows=("HIVE_OPEN_TXN_AGE",), heal=heal_transaction)
def break_transaction(lab: Lab, target: str | None) -> None:
    """A transaction that has been open for four days."""
    with _metastore(lab) as metastore:
        (id,) = metastore.call("open_txns", thrift_types().OpenTxnRequest(1, OWNER, "etl1")).txn_ids
    times = f'"TXN_STARTED" = "TXN_STARTED" - {FOUR_DAYS_MS}, "TXN_LAST_HEARTBEAT" = "TXN_STARTED" + {FOUR_DAYS_MS}'
    _txn_sql(lab, f'UPDATE "TXNS" SET {times} WHERE "TXN_ID" = {id}')


def _set_initiator(lab: Lab, *, on: bool) -> None:
    host = HOSTS[METASTORE][0]
    if hive.write_site(lab, METASTORE, host, {hive.compactor_on(lab): on}):
        lab.stop(METASTORE, host)
    heal_all(lab, None)


@FAULTS.add("hive-initiator-off", shows=("HIVE_COMPACTOR",), heal=lambda lab, target: _set_initiator(lab, on=True))
def break_initiator(lab: Lab, target: str | None) -> None:
    """No metastore initiates compactions."""
    _set_initiator(lab, on=False)


def heal_compaction(lab: Lab, target: str | None) -> None:
    _txn_sql(lab, f"""DELETE FROM "COMPLETED_COMPACTIONS" WHERE "CC_RUN_AS" = '{OWNER}'""")


@FAULTS.add("hive-compaction-failed", shows=("HIVE_COMPACTION_FAILED",), heal=heal_compaction)
def break_compaction(lab: Lab, target: str | None) -> None:
    """The compaction of a table has failed twice."""
    _txn_sql(
        lab,
        'INSERT INTO "COMPLETED_COMPACTIONS" ("CC_ID", "CC_DATABASE", "CC_TABLE", "CC_STATE", "CC_TYPE", "CC_RUN_AS") '
        f"SELECT 1000000 + n, 'default', 'ledger', 'f', 'a', '{OWNER}' FROM generate_series(1, 2) n "
        "ON CONFLICT DO NOTHING",
    )
    if not release_of(lab).before_4:
        why = """"CC_ERROR_MESSAGE" = 'java.io.IOException: Permission denied'"""
        sql(lab, f"""UPDATE "COMPLETED_COMPACTIONS" SET {why} WHERE "CC_RUN_AS" = '{OWNER}'""")


def heal_tables(lab: Lab, target: str | None) -> None:
    table = '"TXN_TO_WRITE_ID"'
    if not release_of(lab).before_3:
        _txn_sql(lab, f"DROP RULE IF EXISTS uncleaned ON {table}")
        _txn_sql(lab, f"""DELETE FROM {table} WHERE "T2W_DATABASE" = '{OWNER}'; VACUUM ANALYZE {table}""")


@FAULTS.add("hive-txn-tables-large", shows=("HIVE_TXN_TABLES",), heal=heal_tables)
def break_tables(lab: Lab, target: str | None) -> None:
    """Half a million rows about transactions that nobody has cleaned."""
    if release_of(lab).before_3:
        raise UsageError("Hive 2 has no TXN_TO_WRITE_ID, which this fault fills", hint="use a lab of Hive 3 or 4")
    heal_tables(lab, target)
    # Hive would soon clean up old IDs. Future IDs would be a different fault: a counter that is behind.
    ours = f"""OLD."T2W_DATABASE" = '{OWNER}'"""
    _txn_sql(lab, f'CREATE RULE uncleaned AS ON DELETE TO "TXN_TO_WRITE_ID" WHERE {ours} DO INSTEAD NOTHING')
    rows = f"SELECT -n, '{OWNER}', 't', n FROM generate_series(1, 510000) n"
    _txn_sql(lab, f'INSERT INTO "TXN_TO_WRITE_ID" {rows}; ANALYZE "TXN_TO_WRITE_ID"')
