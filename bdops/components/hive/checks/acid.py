"""Checks of open transactions and of the metastore's transaction tables.

The default thresholds are those at which Hive 4 itself logs warnings.
"""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hive.checks.database import GROWING_TABLES
from bdops.components.hive.checks.verdicts import verdict
from bdops.components.hive.facts import cluster, waits
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.components.hive.state import HiveState, Query, Server, Transaction, Transactions
from bdops.core.units import format_duration

HOUR_S = 3600
TXN_AGE = Threshold("age", "s", 24 * HOUR_S, 72 * HOUR_S)
ROWS = Threshold("rows", "", 500_000, 1_000_000)
MANY_ABORTED = 1000
"""The default of `hive.compactor.abortedtxn.threshold`."""
MANY_OPEN = 5000


def check_transaction_age(state: HiveState, limits: Limits) -> Verdict:
    transactions, limit = state.transactions, limits[TXN_AGE.name]
    assert transactions
    ages = [(txn, waits.age_s(state, txn.started_at)) for txn in transactions.oldest if txn.started_at]
    if transactions.open and not ages:
        return Verdict(
            f"the metastore does not report the age of {transactions.open} open transactions",
            severity=Severity.UNKNOWN,
            advice=[Advice("check.not_reported", code="HIVE_OPEN_TXN_AGE", subject=f"{state.cluster}/hive")],
        )
    oldest_s = max((age for _, age in ages), default=0)
    findings = [
        Finding(f"transaction {txn.id}", limit.severity(age), f"open for {format_duration(age)}, by {_client(txn)}")
        for txn, age in ages
    ]
    return verdict(
        findings,
        f"{transactions.open} open, the oldest for {format_duration(oldest_s)}" if ages else "no transaction is open",
        [limit.metric(round(oldest_s)), Metric("open", transactions.open), Metric("aborted", transactions.aborted)],
        advice=diagnose_transaction(state, ages[0][0]) if ages else (),
        notices=_transaction_notices(state, transactions),
    )


def _client(transaction: Transaction) -> str:
    return f"{transaction.user} on {transaction.host}"


def _transaction_notices(state: HiveState, transactions: Transactions) -> Iterator[Advice]:
    if transactions.aborted >= MANY_ABORTED:
        yield Advice("hive.txn.many_aborted", count=transactions.aborted)
    if transactions.open >= MANY_OPEN:
        clients = sorted({_client(txn) for txn in transactions.oldest})
        yield Advice("hive.txn.many_open", count=transactions.open, clients=clients)
    oldest = next((txn for txn in transactions.oldest if txn.started_at), None)
    if oldest and (age_s := waits.age_s(state, oldest.started_at)) >= HOUR_S:
        yield Advice("hive.txn.long_open", txn=oldest.id, client=_client(oldest), age=age_s)
        yield from diagnose_transaction(state, oldest)


def diagnose_transaction(state: HiveState, transaction: Transaction) -> list[Advice]:
    """Identify what keeps a transaction open: a statement, a compaction or a dead client. Empty if unknown."""
    txn = transaction.id
    if statement := _diagnose_statement(state, transaction):
        return [statement]
    if compaction := next((c for c in state.compactions or () if c.transaction == txn), None):
        lost = waits.lost_worker(state, compaction)
        return [lost or Advice("hive.txn.of_compaction", txn=txn, compaction=compaction.name)]
    if silent_s := waits.silent_s(state, transaction):
        return [Advice("hive.txn.no_heartbeat", txn=txn, age=silent_s), diagnose_missed_timeout(state)]
    if query := next((lock.query for lock in state.locks or () if lock.query and lock.transaction == txn), None):
        return [Advice("hive.txn.of_unlisted_statement", txn=txn, query=query, client=_client(transaction))]
    guess = _guess_compaction(state, transaction)
    return [guess] if guess else []


def diagnose_missed_timeout(state: HiveState) -> Advice:
    """Explain why the metastores have not aborted a transaction or lock that has no heartbeat."""
    switches = set()
    for metastore in cluster.servers(state, METASTORE):
        is_hive_4 = cluster.HOUSEKEEPING in metastore.conf or cluster.CLEANER in metastore.conf
        setting = cluster.HOUSEKEEPING if is_hive_4 else cluster.INITIATOR
        switches.add((setting, metastore.conf.get(setting, "").lower()))
    if {value for _, value in switches} == {"false"}:
        return Advice("hive.txn.housekeeping_off", setting=min(switches)[0])
    return Advice("hive.txn.timeout_missed")


def _diagnose_statement(state: HiveState, transaction: Transaction) -> Advice | None:
    """Only a lock proves which statement owns a transaction. A match by user and start time is a guess."""
    txn_by_query = {lock.query: lock.transaction for lock in state.locks or () if lock.query}
    queries = [(server, query) for server in cluster.servers(state, SERVER) for query in server.queries or ()]
    if transaction.id not in txn_by_query.values():
        return _guess_statement(state, transaction, [pair for pair in queries if pair[1].id not in txn_by_query])
    for server, query in queries:
        if txn_by_query.get(query.id) != transaction.id:
            continue
        if query.runs:
            return Advice("hive.txn.of_running_statement", txn=transaction.id, query=query.id, server=server.short)
        return Advice("hive.txn.of_unclosed_statement", txn=transaction.id, query=query.id, server=server.short)
    return None


def _guess_statement(state: HiveState, transaction: Transaction, queries: list[tuple[Server, Query]]) -> Advice | None:
    open_s = waits.age_s(state, transaction.started_at)
    candidates = [
        query.id
        for _, query in queries
        if query.user == transaction.user and abs((query.elapsed_s or 0) - open_s) < waits.SAME_START_S
    ]
    return Advice("hive.txn.maybe_of_statement", txn=transaction.id, queries=candidates) if candidates else None


def _guess_compaction(state: HiveState, transaction: Transaction) -> Advice | None:
    if cluster.compacts_without_transactions(state):
        return None
    open_s = waits.age_s(state, transaction.started_at)
    locked = {lock.table for lock in state.locks or () if lock.transaction == transaction.id}
    simultaneous = [
        c
        for c in state.compactions or ()
        if (not locked or c.table in locked) and abs(waits.age_s(state, c.started_at) - open_s) < waits.SAME_START_S
    ]
    if working := next((c for c in simultaneous if c.state == "working"), None):
        return Advice("hive.txn.maybe_of_compaction", txn=transaction.id, compaction=working.name)
    if failed := next((c for c in simultaneous if c.state == "failed" and c.started_at), None):
        return Advice("hive.txn.left_by_failed_compaction", txn=transaction.id, compaction=failed.name)
    return None


def check_transaction_tables(state: HiveState, limits: Limits) -> Verdict | None:
    database, limit = state.database, limits[ROWS.name]
    assert database
    if state.transactions and not state.transactions.newest_id:
        return None
    if not database.where:
        summary = "the inventory does not name the metastore database"
        return Verdict(summary, severity=Severity.UNKNOWN, advice=[Advice("hive.txn_tables.no_database")])
    counts = {table: rows for table, rows in database.rows.items() if table not in GROWING_TABLES}
    if not counts:
        reason = database.error or f"{database.where} has no TXNS table and may not be the metastore database"
        return Verdict(f"unknown: {reason}", severity=Severity.UNKNOWN)
    largest = max(counts, key=counts.__getitem__)
    return verdict(
        (Finding(table, limit.severity(rows), f"about {rows:,} rows") for table, rows in counts.items()),
        f"the largest table has about {counts[largest]:,} rows",
        [limit.metric(counts[largest])],
        advice=[Advice("hive.txn_tables.large", table=largest)],
    )


TRANSACTION_AGE_CHECK = Check(
    "HIVE_OPEN_TXN_AGE", check_transaction_age, needs=("transactions",), uses=("locks",), thresholds=(TXN_AGE,)
)
TABLES_CHECK = Check(
    "HIVE_TXN_TABLES", check_transaction_tables, needs=("database",), uses=("transactions",), thresholds=(ROWS,)
)
