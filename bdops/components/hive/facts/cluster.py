"""Facts about Hive's servers that checks, gates and views derive from a state."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from urllib.parse import urlsplit

from bdops.components.hive.settings import METASTORE, SERVER
from bdops.components.hive.state import Compaction, HiveState, Query, Server, Session
from bdops.core.model import is_ip
from bdops.core.units import parse_duration

SLOW_METASTORE_MS = 1000
URIS = "hive.metastore.uris"
TRANSPORT = "hive.server2.transport.mode"
THREADS, HTTP_THREADS = "hive.server2.thrift.max.worker.threads", "hive.server2.thrift.http.max.worker.threads"
GRACE = "hive.server2.graceful.stop.timeout"
IDLE_SESSION, QUERY_TIMEOUT = "hive.server2.idle.session.timeout", "hive.query.timeout.seconds"
WORKERS, WORKERS_IN = "hive.compactor.worker.threads", "hive.metastore.runworker.in"
INITIATOR = "hive.compactor.initiator.on"
CLEANER = "metastore.compactor.cleaner.on"
"""This setting exists from Hive 4. In older versions the cleaner runs with the initiator."""
HOUSEKEEPING = "metastore.housekeeping.threads.on"
"""This setting exists from Hive 4. One housekeeping thread ends transactions and locks without a heartbeat."""
BY_WRITE_IDS = "metastore.txn.use.minhistorywriteid"
"""This is on by default from Hive 4.2. The cleaner then waits only for transactions that use its table."""
TXN_TIMEOUT = "hive.txn.timeout"
MAX_FAILED_COMPACTIONS = "hive.compactor.initiator.failed.compacts.threshold"
ELECTION, LEADER = "metastore.housekeeping.leader.election", "metastore.housekeeping.leader.hostname"
TEZ_POOL, TEZ_QUEUES = "hive.server2.tez.initialize.default.sessions", "hive.server2.tez.default.queues"
TEZ_SESSIONS = "hive.server2.tez.sessions.per.default.queue"
METASTORE_THREADS, USUAL_METASTORE_THREADS = "hive.metastore.server.max.threads", 1000
"""A metastore that is configured with `metastore.server.max.threads` also reports it under this name."""
LOCKS_ON, TXN_MANAGER, LOCK_MANAGER = "hive.support.concurrency", "hive.txn.manager", "hive.lock.manager"
LOCK_NAMESPACE = "hive.zookeeper.namespace"
SASL, TOKEN_STORE = "hive.metastore.sasl.enabled", "hive.cluster.delegation.token.store.class"
SCHEMA_VERIFICATION = "hive.metastore.schema.verification"
ZONE = "hive.local.time.zone"
COMPILES_IN_PARALLEL = "hive.driver.parallel.compilation"
COMPILE_LIMIT = "hive.driver.parallel.compilation.global.limit"
WAREHOUSES = ("hive.metastore.warehouse.dir", "hive.metastore.warehouse.external.dir")
SERVER_CONF = (
    *(URIS, TRANSPORT, THREADS, HTTP_THREADS, GRACE, WORKERS, TEZ_POOL, TEZ_QUEUES, TEZ_SESSIONS),
    *(LOCKS_ON, TXN_MANAGER, LOCK_MANAGER, LOCK_NAMESPACE, IDLE_SESSION, QUERY_TIMEOUT, ZONE),
    *(COMPILES_IN_PARALLEL, COMPILE_LIMIT),
)
METASTORE_CONF = (
    *(INITIATOR, CLEANER, MAX_FAILED_COMPACTIONS, ELECTION, LEADER, WORKERS, WORKERS_IN, METASTORE_THREADS),
    *(SASL, TOKEN_STORE, HOUSEKEEPING, TXN_TIMEOUT, SCHEMA_VERIFICATION, BY_WRITE_IDS, *WAREHOUSES),
)


def servers(state: HiveState, role: str) -> list[Server]:
    return [server for server in state.servers or () if server.role == role]


def slow_metastores(metastores: Iterable[Server]) -> list[Server]:
    """Return the metastores that are slow enough to make a HiveServer2, which calls them repeatedly, seem to hang."""
    return [metastore for metastore in metastores if (metastore.canary_ms or 0) >= SLOW_METASTORE_MS]


def duration_setting(server: Server, setting: str, unit: str) -> float | None:
    """Return a duration setting in seconds, or None if it is not reported. `unit` applies to a bare number."""
    # Hive matches a unit by its prefix (HiveConf.unitFor).
    reported = re.fullmatch(r"(\d+) *(?:(ms|[smhd])[a-z]*|l)?", server.conf.get(setting, "").strip().lower())
    return int(reported[1]) * parse_duration(f"1{reported[2] or unit}") if reported else None


def serving(state: HiveState) -> Mapping[str, bool | None]:
    """Return whether each server answers its clients, or None where bdops could not determine that."""
    return {s.name: None if s.failure == "ours" else s.failure is None for s in state.servers or ()}


def is_without_transactions(server: Server) -> bool:
    """Return whether the server uses DummyTxnManager. It is False if the settings are unknown."""
    return server.conf.get(TXN_MANAGER, "").endswith("DummyTxnManager")


def lock_namespaces(state: HiveState) -> list[str]:
    """Return the ZooKeeper paths under which HiveServer2 instances keep locks."""
    return sorted(
        {
            "/" + s.conf.get(LOCK_NAMESPACE, "hive_zookeeper_namespace").strip("/")
            for s in servers(state, SERVER)
            if s.conf.get(LOCKS_ON, "").lower() == "true"
            and is_without_transactions(s)
            and "ZooKeeper" in s.conf.get(LOCK_MANAGER, "ZooKeeper")
        }
    )


def has_address(server: Server, address: str) -> bool:
    """Return whether `host:port` refers to this server. The domain is optional, because host names often lack it."""
    wanted = address.lower()
    host, _, port = wanted.rpartition(":")
    return wanted in server.names or (not is_ip(host) and f"{host.partition('.')[0]}:{port}" in server.names)


def address_in(znode: str) -> str:
    """Return the `host:port` of `serverUri=host:port;version=4.0.1;sequence=0000000001`."""
    return znode.partition(";")[0].removeprefix("serverUri=")


def znodes_of(server: Server, znodes: Iterable[str]) -> list[str]:
    """Return the znodes with one of the server's names, or else with a name plus a domain if its own is unknown."""
    alike = [znode for znode in znodes if has_address(server, address_in(znode))]
    hosts = (name.rpartition(":")[0] for name in server.names)
    with_domain = {host.partition(".")[0] for host in hosts if "." in host and not is_ip(host)}
    exact = [znode for znode in alike if address_in(znode).lower() in server.names]
    return exact or [znode for znode in alike if address_in(znode).lower().partition(".")[0] not in with_domain]


def owns_znode(server: Server, znode: str, addresses_of: Callable[[str], Iterable[str]]) -> bool:
    """Return whether a znode has one of the server's names, or resolves to its address. Only then may it be deleted.

    A short name proves nothing: once the server's own znode is gone, a namesake in another domain matches best.
    """
    address = address_in(znode).lower()
    host, _, port = address.rpartition(":")
    return address in server.names or any(f"{address}:{port}" in server.names for address in addresses_of(host))


def is_registered(state: HiveState, server: Server) -> bool | None:
    """Return whether a HiveServer2 is registered in ZooKeeper, or None if discovery is unused or was not read."""
    discovery = state.discovery
    return bool(znodes_of(server, discovery.znodes)) if discovery and discovery.path else None


def metastore_addresses(server: Server) -> list[str]:
    """Return the `host:port` of each metastore that a HiveServer2 uses."""
    return [urlsplit(uri.strip()).netloc for uri in server.conf.get(URIS, "").split(",") if uri.strip()]


def metastores_of(state: HiveState, server: Server) -> list[Server] | None:
    """Return the metastores that a HiveServer2 uses, or None if they are unknown or one is not in the inventory."""
    addresses = metastore_addresses(server)
    known = [next((m for m in servers(state, METASTORE) if has_address(m, address)), None) for address in addresses]
    return [m for m in known if m] if known and all(known) else None


def int_setting(server: Server, key: str) -> int | None:
    text = server.conf.get(key, "").strip()
    return int(text) if text.isdigit() else None


def connection_limit(server: Server) -> int | None:
    """Return the worker thread limit.

    It is None over HTTP, where a request holds a thread and a connection does not.
    """
    return None if server.conf.get(TRANSPORT, "").lower() == "http" else int_setting(server, THREADS)


def connections(server: Server) -> int | None:
    """Return the connection count from the metrics, or else the session count as a lower bound."""
    if server.metrics.connections is not None:
        return server.metrics.connections
    return None if server.sessions is None else len(server.sessions)


def compaction_workers(state: HiveState) -> int | None:
    """Count the compaction threads of serving servers. Before Hive 4 they run only in metastores."""
    places = {m.conf.get(WORKERS_IN, METASTORE) for m in servers(state, METASTORE) if m.conf}
    able = [s for s in state.servers or () if not s.failure and ("hs2" if s.role == SERVER else METASTORE) in places]
    counts = [int_setting(server, WORKERS) for server in able]
    return sum(count or 0 for count in counts) or (None if None in counts or not able else 0)


def compacts_without_transactions(state: HiveState) -> bool:
    """Return whether this is Apache Hive 2 or 3, whose workers open no transaction. Vendor builds differ."""
    versions = [server.version for server in servers(state, SERVER) if server.version]
    return bool(versions) and all(re.fullmatch(r"[123]\.\d\.\d\d?", version) for version in versions)


def runs_initiator(metastore: Server) -> bool:
    """Return whether a metastore runs the initiator. If a leader is named, the others run no housekeeping."""
    leader = metastore.conf.get(LEADER) if metastore.conf.get(ELECTION) != "lock" else None
    leads = not leader or any(has_address(metastore, f"{leader}:{n.rpartition(':')[2]}") for n in metastore.names)
    return leads and metastore.conf.get(INITIATOR, "").lower() == "true"


def hosts_of(server: Server) -> set[str]:
    return {name.rpartition(":")[0] for name in server.names}


def initiators_on_worker_hosts(state: HiveState) -> list[Server]:
    """Return the serving metastores that run the initiator on the host of a HiveServer2 that may compact."""
    working = [s for s in servers(state, SERVER) if s.failure != "refused" and int_setting(s, WORKERS) != 0]
    return [
        m
        for m in servers(state, METASTORE)
        if not m.failure and m.conf.get(INITIATOR, "").lower() == "true" and m.conf.get(WORKERS_IN) == "hs2"
        if any(hosts_of(m) & hosts_of(s) for s in working)
    ]


def compactions_on_host(state: HiveState, server: Server) -> list[Compaction]:
    """Return the running compactions that may be on this server's host."""
    elsewhere = {host for s in state.servers or () if not hosts_of(s) & hosts_of(server) for host in hosts_of(s)}

    def is_elsewhere(worker: str) -> bool:
        host = worker.lower().rpartition("-")[0]
        return bool({host, host.partition(".")[0]} & elsewhere)

    return [c for c in state.compactions or () if c.state == "working" and not is_elsewhere(c.worker or "")]


def running_servers(state: HiveState) -> list[Server]:
    """Return the HiveServer2 instances that have a process. A full or hung one may still answer on its web port."""
    return [
        s for s in servers(state, SERVER) if s.failure != "refused" and not (s.failure and not s.conf and s.web_error)
    ]


def idle_times(server: Server) -> list[float | None]:
    """Return each session's idle time in seconds. Hive's own figure grows while a client waits for a statement."""
    running = [query for query in server.queries or () if query.runs]
    ids, users = {query.session for query in running}, {query.user for query in running}

    def is_at_work(session: Session) -> bool:
        return session.id in ids if session.id else bool(session.operations) and session.user in users

    return [0 if is_at_work(session) else session.idle_s for session in server.sessions or ()]


def open_results(server: Server) -> list[Query]:
    """Return the FINISHED statements that are not closed. One without a job does its work while the client fetches."""
    return [query for query in server.queries or () if query.state == "FINISHED" and not query.ended_at]


def without_queries(state: HiveState) -> list[str]:
    """Return the serving HiveServer2 instances that do not report their statements."""
    return [server.short for server in servers(state, SERVER) if not server.failure and server.queries is None]
