"""The restart gate, which decides which Hive servers may go down now."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import combinations

from bdops.components.hive.facts import cluster, stages
from bdops.components.hive.facts.waits import lost_worker, may_wait_for_lock, worker_of
from bdops.components.hive.gates import next_start
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.components.hive.state import HiveState, Query, Server
from bdops.core.gate import SERVER_RUNS_RULE, Budget, GateFacts, Member, Obstacle, Permission, Pool
from bdops.core.indexes import per_state
from bdops.core.model import is_ip
from bdops.core.units import format_duration, format_list, plural
from bdops.jobs import drain

LAST_METASTORE, LAST_SERVER, ROOM = "HIVE_LAST_METASTORE", "HIVE_LAST_SERVER", "HIVE_ROOM"
NO_DATABASE, UNKNOWN, NO_WORKER = "HIVE_NO_DATABASE", "HIVE_UNKNOWN", "HIVE_NO_WORKER"
COMPACTING, DDL_RUNS, TOKENS = "HIVE_COMPACTING", "HIVE_DDL_RUNS", "HIVE_TOKENS"
STRAY_FILES, FOLDER_UNKNOWN, SHARED_FOLDER = "HIVE_STRAY_FILES", "HIVE_FOLDER_UNKNOWN", "HIVE_SHARED_FOLDER"
ROWS_LOST, FIELDS_LOST, LOCAL_TEZ = "HIVE_ROWS_LOST", "HIVE_FIELDS_LOST", "HIVE_LOCAL_TEZ"
TABLES_UNKNOWN, DOUBLED_WRITES, UNKNOWN_WRITES = "HIVE_TABLES_UNKNOWN", "HIVE_DOUBLED_WRITES", "HIVE_UNKNOWN_WRITES"
COPIED_DELTA, KILL_OVERWRITE = "HIVE_COPIED_DELTA", "HIVE_KILL_OVERWRITE"
MANUAL_COMPACTION = "HIVE_MANUAL_COMPACTION"
NO_START, START_UNKNOWN, OTHERS_JAMMED = "HIVE_NO_START", "HIVE_START_UNKNOWN", "HIVE_OTHERS_JAMMED"
RULES = {
    **SERVER_RUNS_RULE,
    LAST_METASTORE: "no metastore would serve, or none of those that a HiveServer2 uses",
    LAST_SERVER: "no HiveServer2 that clients can discover would serve",
    OTHERS_JAMMED: "on every remaining HiveServer2, the compiler has been busy for a minute or more",
    ROOM: "the remaining HiveServer2 instances have too few worker threads for all connections",
    NO_DATABASE: "the metastore's database does not answer, and a metastore cannot start without it",
    NO_START: "a server would not start again because of its hive-site.xml, its database login, or the VERSION table",
    START_UNKNOWN: "a server may not start again: its `site_file` was not read, or names another database or password",
    UNKNOWN: "it is unknown which servers are serving, or which of them clients can discover",
    NO_WORKER: "no server has a worker that would run a compaction",
    STRAY_FILES: "a table has files of another program, which Hive may delete unread after a compaction",
    DOUBLED_WRITES: "two directories hold the same writes, and a compaction may keep the rows of only one",
    UNKNOWN_WRITES: "a table has a base or delta whose write ID the metastore has not allocated, or may not have",
    COPIED_DELTA: "a delta was copied into the table, or that cannot be ruled out: a compaction can lose its rows",
    KILL_OVERWRITE: "a killed INSERT OVERWRITE can leave the partitions of a non-transactional table empty",
    FOLDER_UNKNOWN: "the directory of the table to compact cannot be listed, so it may have stray files",
    SHARED_FOLDER: "another table or partition is declared on files that a compaction would replace",
    TABLES_UNKNOWN: "not all tables were read, so one may be declared on files that a compaction would replace",
    ROWS_LOST: "Hive's compaction is known to lose or change rows of such a table or partition",
    FIELDS_LOST: "a compaction drops data that is in the files but not in the table's columns",
    LOCAL_TEZ: "Tez runs or may run inside HiveServer2, so a compaction can leave its table empty",
    COMPACTING: "a starting metastore would reassign a compaction that a HiveServer2 on its host may be running",
    MANUAL_COMPACTION: "a compaction that is requested during a metastore's restart can run twice and duplicate rows",
    DDL_RUNS: "a statement such as ALTER, DROP or MSCK is running in a metastore, and may fail if that stops",
    TOKENS: "a metastore with Kerberos keeps its delegation tokens only in memory, and loses them when it stops",
    **drain.RULES,
}
LONG_S = 60
FULL_HEAP = 0.9
MANY_SESSIONS = 5
SLOW_MS = 5000
DDL_S = 1
"""Shorter statements finish faster than a metastore stops, so waiting for them gains nothing."""
_DDL = re.compile(r"(?i)(/\*.*\*/\s*|--.*\s)?(alter|drop|msck|truncate|show|create(?!.*\bas\W+(select|with|from)\b))\b")
"""Matches DDL after comments, whose line breaks are lost. CREATE AS SELECT is excluded, since it mostly runs tasks."""
READINGS = frozenset(
    {"servers", "discovery", "database", "compactions", "locks", "zookeeper_locks", "schema_versions", "site_files"}
)
_DOUBLES = "An initiator that starts on the worker's host reassigns it to a second worker, which can double rows"
_STOP_WORKERS = "Stop the HiveServer2 on that host first, and start it last"


def gate_facts(state: HiveState) -> GateFacts:
    """Require that one metastore and one HiveServer2 stay, and that each HiveServer2 keeps one of its metastores."""
    return GateFacts(
        names=frozenset(s.name for s in state.servers or ()),
        pools=tuple(_pools(state)),
        budgets=tuple(_own_lists(state)),
        obstacles=(
            *_unknown_servers(state),
            *_unknown_discovery(state),
            *_database_down(state),
            *_unclear_znodes(state),
            *_maybe_the_last(state),
            *_compacting(state),
            *_ddl(state),
            *_tokens(state),
            *_no_start(state),
        ),
        notes={s.name: note for s in state.servers or () if (note := _note(state, s))},
    )


def _pools(state: HiveState) -> Iterator[Pool]:
    metastores = {m.name: Member(int(not m.failure)) for m in cluster.servers(state, METASTORE)}
    yield Pool(rule=LAST_METASTORE, name="metastores", members=metastores, acceptable=True)

    servers = cluster.servers(state, SERVER)
    available = {s.name for s in servers if not s.failure and cluster.is_registered(state, s) is not False}
    members = {s.name: Member(int(s.name in available)) for s in servers}
    yield Pool(rule=LAST_SERVER, name="HiveServer2", members=members, acceptable=True)
    yield from _compiler_pool(servers, available)
    yield from _connection_pool(servers, available)


def _compiler_pool(servers: list[Server], available: set[str]) -> Iterator[Pool]:
    """Require a server that can compile. A jammed one still passes the canary and accepts new clients."""
    if jammed := [s.short for s in servers if s.name in available and stages.is_jammed(s)]:
        free = {s.name: Member(int(s.name in available and not stages.is_jammed(s))) for s in servers}
        name = f"HiveServer2 (statements wait to compile on {format_list(jammed, 3)})"
        yield Pool(rule=OTHERS_JAMMED, name=name, members=free, verdict=Permission.WAIT, acceptable=True)


def _connection_pool(servers: list[Server], available: set[str]) -> Iterator[Pool]:
    room = {s.name: Member(cluster.connection_limit(s) if s.name in available else 0, _load(s)) for s in servers}
    if len(available) > 1 and all(None not in (m.capacity, m.load) for m in room.values()):
        yield Pool(rule=ROOM, name="HiveServer2", members=room, at_least=0, unit="connections", acceptable=True)


def _note(state: HiveState, server: Server) -> str | None:
    if not next_start.may_serve(server):
        return next_start.warning(state, server)
    return None if server.failure else "; ".join(_costs(state, server))


def _costs(state: HiveState, server: Server) -> Iterator[str]:
    """Yield what a stop would end or delay. No data is lost, so these are notes and not obstacles."""
    running = [query.elapsed_s or 0 for query in server.queries or () if query.runs]
    if (longest_s := max(running, default=0)) >= LONG_S:
        others = f" ({len(running)} run in all)" if running[1:] else ""
        yield (
            f"a statement has run on it for {format_duration(longest_s)}{others}, and no other server takes that over. "
            "`bdops hive restart` waits for it"
        )
    elif running[1:]:
        yield f"it runs {len(running)} statements, and no other server takes them over. A restart by bdops waits"
    elif server.role == SERVER and server.queries is None:
        yield "it does not report what it runs: its sessions and their statements end with it"
    sessions = server.sessions or ()
    # A few new sessions are probes, including the one that read this state.
    if len(sessions) >= MANY_SESSIONS or any((session.age_s or 0) >= LONG_S for session in sessions):
        count = plural(len(sessions), "session")
        yield f"it ends {count}, whose clients must connect again, and lose their settings and temporary tables"
    yield from side_effects(state, server)


@per_state
def _first_compactions(state: HiveState) -> dict[str, str]:
    """Map each server to the name of the first compaction that it is running."""
    working = (compaction for compaction in reversed(state.compactions or ()) if compaction.state == "working")
    return {server.name: compaction.name for compaction in working if (server := worker_of(state, compaction))}


def side_effects(state: HiveState, server: Server) -> Iterator[str]:
    """Yield the costs of a stop that a drain does not avoid."""
    without = replace(state, servers=tuple(s for s in state.servers or () if s.name != server.name))
    yield from _effects_on_compaction(state, without, server)
    yield from _effects_on_peers([s for s in cluster.servers(without, server.role) if not s.failure])
    if server.role == METASTORE and state.database and any(b.waited_s >= LONG_S for b in state.database.blockers):
        yield "a lock in its database keeps others waiting, and it may not start again until that ends (HIVE_DATABASE)"
    if server.role == METASTORE and (silent := cluster.without_queries(state)):
        yield f"bdops cannot wait for DDL, which may end half done: no statement list from {format_list(silent, 3)}"
    if unchecked := ", ".join(next_start.not_checked(state, server)):
        yield f"not checked for its next start: {unchecked}"


def _effects_on_compaction(state: HiveState, without: HiveState, server: Server) -> Iterator[str]:
    if compaction := _first_compactions(state).get(server.name):
        yield f"it compacts {compaction}, which must then start over"
    if [m for m in cluster.servers(state, METASTORE) if not m.failure and cluster.runs_initiator(m)] == [server]:
        yield "it alone runs the initiator: no compaction is queued while it is down"
    if without.servers and cluster.compaction_workers(state) and cluster.compaction_workers(without) == 0:
        yield "it alone has workers: nothing is compacted while it is down"


def _effects_on_peers(peers: list[Server]) -> Iterator[str]:
    names = format_list((peer.short for peer in peers), 3)
    if peers and all(map(_is_heap_full, peers)):
        yield f"its clients go to {names}, whose heap is nearly full: restart that first"
    if peers and all((peer.canary_ms or 0) >= SLOW_MS for peer in peers):
        yield f"its clients go to {names}, where a simple call takes seconds"


def _no_start(state: HiveState) -> Iterator[Obstacle]:
    for server in filter(next_start.may_serve, state.servers or ()):
        if warning := next_start.warning(state, server):
            is_sure = next_start.certain_failure(state, server)
            rule, verdict = (NO_START, Permission.REFUSE) if is_sure else (START_UNKNOWN, Permission.UNKNOWN)
            harm = f"{warning}. See `bdops docs HIVE_NEXT_START`"
            yield Obstacle(rule, server.short, harm, verdict, frozenset({server.name}), acceptable=True)


def _tokens(state: HiveState) -> Iterator[Obstacle]:
    harm = (
        "its delegation tokens are only in its memory. After a stop, jobs and Trino that hold one are refused until "
        f"they get a new one, also by the other metastores. `{cluster.TOKEN_STORE}` can keep them in the database"
    )
    for server in cluster.servers(state, METASTORE):
        if not server.failure and _forgets_tokens(server):
            yield Obstacle(TOKENS, server.short, harm, Permission.REFUSE, frozenset({server.name}), acceptable=True)


def _forgets_tokens(server: Server) -> bool:
    """Return whether tokens are kept in memory. Without a store, a metastore reports no class or its manager's."""
    store = server.conf.get(cluster.TOKEN_STORE, "").rpartition(".")[2]
    in_memory = store in ("", "MemoryTokenStore", "MetastoreDelegationTokenManager")
    return in_memory and server.conf.get(cluster.SASL, "").lower() == "true"


def _is_heap_full(server: Server) -> bool:
    used, most = server.metrics.old_used_bytes, server.metrics.old_max_bytes
    return bool(used and most and used >= FULL_HEAP * most)


def _load(server: Server) -> int | None:
    return 0 if server.failure else cluster.connections(server)


def _own_lists(state: HiveState) -> Iterator[Budget]:
    every = {m.name for m in cluster.servers(state, METASTORE) if not m.failure}
    for server in cluster.servers(state, SERVER):
        known = frozenset(m.name for m in cluster.metastores_of(state, server) or () if not m.failure)
        if known and known != every and not server.failure:
            harm = f"it would have no metastore: its `{cluster.URIS}` is {server.conf[cluster.URIS]}"
            yield Budget(LAST_METASTORE, known, len(known) - 1, harm, (server.short,), acceptable=True)


def _compacting(state: HiveState) -> Iterator[Obstacle]:
    """Guard against HIVE-29186: a starting initiator treats all workers on its host as dead, even in a HiveServer2.

    If metastores elect a leader with a lock, stopping any of them can start the initiator of another.
    """
    for metastore in cluster.initiators_on_worker_hosts(state):
        stops = initiator_starters(state, metastore)
        for name, harm, verdict in _compactions_at_risk(state, metastore):
            yield Obstacle(COMPACTING, name, harm, verdict, stops, acceptable=True)


def initiator_starters(state: HiveState, metastore: Server) -> frozenset[str]:
    """Return the metastores whose restart can start the initiator of this one."""
    electing = {m.name for m in cluster.servers(state, METASTORE) if m.conf.get(cluster.ELECTION) == "lock"}
    return frozenset({metastore.name} | (electing if metastore.name in electing else set()))


def _compactions_at_risk(state: HiveState, metastore: Server) -> Iterator[tuple[str, str, Permission]]:
    """Yield the compactions that a worker on the metastore's host has, or can take before the metastore is back."""
    if state.compactions is None:
        yield metastore.short, f"its host may run a compaction: they were not read. {_DOUBLES}", Permission.UNKNOWN
        return
    for working in cluster.compactions_on_host(state, metastore):
        # A missing heartbeat is no proof, nor is a closed port: a drained HiveServer2 keeps compacting.
        harm, lost = f"it is being compacted. {_DOUBLES}", lost_worker(state, working)
        gone = f". {lost.render()} If the worker is gone, accept the risk" if lost else ""
        yield working.name, harm + gone, Permission.WAIT
    if queued := [compaction.name for compaction in state.compactions if compaction.state == "initiated"]:
        harm = f"a queued compaction can begin during the restart. {_DOUBLES}. {_STOP_WORKERS}"
        yield format_list(queued, 3), harm, Permission.WAIT
    peers = [m for m in cluster.servers(state, METASTORE) if m != metastore and not m.failure]
    if state.compactions and (initiators := [peer.short for peer in peers if cluster.runs_initiator(peer)]):
        harm = f"{format_list(initiators, 3)} can queue a compaction during the restart. {_DOUBLES}. {_STOP_WORKERS}"
        yield metastore.short, harm, Permission.REFUSE


def _ddl(state: HiveState) -> Iterator[Obstacle]:
    """Wait for long DDL. A metastore drops its calls on SIGTERM, and Hive does not say which one a statement uses."""
    for server in cluster.servers(state, SERVER):
        known = cluster.metastores_of(state, server)
        metastores = cluster.servers(state, METASTORE) if known is None else known
        names = frozenset(m.name for m in metastores if not m.failure)
        for query in server.queries or ():
            if names and _is_long_ddl(query) and not may_wait_for_lock(state, query):
                harm = (
                    f"`{query.sql[:80]}` has run on {server.short} for "
                    f"{format_duration(query.elapsed_s or 0)}. It may fail, or end half done, if its metastore stops"
                )
                yield Obstacle(DDL_RUNS, query.id, harm, Permission.WAIT, names, acceptable=True)


def _is_long_ddl(query: Query) -> bool:
    return query.runs and (query.elapsed_s or 0) >= DDL_S and bool(_DDL.match(query.sql))


def _addresses(server: Server) -> set[str]:
    return {name for name in server.names if is_ip(name.rpartition(":")[0])}


def _same_server(server: Server, other: Server) -> str | None:
    """Return why two inventory entries seem to be one server or one load balancer. Metastores report no process."""
    remedy = "name each server once, by its own address"
    if server.metrics.process and server.metrics.process == other.metrics.process:
        return f"its web port leads to the same process as that of {other.short}: {remedy}"
    if (addresses := _addresses(server)) and addresses == _addresses(other):
        return f"it is at {min(addresses)}, and so is {other.short}: {remedy}"
    return None


def _unclear_znodes(state: HiveState) -> Iterator[Obstacle]:
    """Refuse ambiguous znodes. A drain deletes a server's znodes, and a HiveServer2 that loses its own shuts down."""
    znodes = state.discovery.znodes if state.discovery and state.discovery.removable else ()
    servers = cluster.servers(state, SERVER)
    fitting = {s.name: {cluster.address_in(znode).lower() for znode in cluster.znodes_of(s, znodes)} for s in servers}
    for server in servers:
        own = fitting[server.name]
        if others := [s.short for s in servers if s != server and own & fitting[s.name]]:
            why = f"one znode fits it and {format_list(others, 3)}"
        elif len(own - set(server.names)) > 1:
            why = f"the znodes of {format_list(sorted(own), 3)} all fit its name"
        else:
            continue
        harm = f"{why}, and a drain could end the wrong server. Give each its own `server_name`, with its domain"
        yield Obstacle(UNKNOWN, server.short, harm, Permission.UNKNOWN, frozenset({server.name}))


def _maybe_the_last(state: HiveState) -> Iterator[Obstacle]:
    """Protect a silent HiveServer2 that may be healthy, because the probe's session picked a hung or slow metastore."""
    servers = cluster.servers(state, SERVER)
    metastores = cluster.servers(state, METASTORE)
    hung = [m.short for m in (*(m for m in metastores if m.failure == "silent"), *cluster.slow_metastores(metastores))]
    for server in servers if hung and all(s.failure for s in servers) else ():
        if server.failure == "silent" and server.queries is not None:
            harm = (
                f"it may only be waiting for {format_list(hung, 3)}, and be the last that serves. Fix that "
                "metastore first"
            )
            yield Obstacle(UNKNOWN, server.short, harm, Permission.UNKNOWN, frozenset({server.name}), acceptable=True)


def _unknown_servers(state: HiveState) -> Iterator[Obstacle]:
    metastores = cluster.servers(state, METASTORE)
    for peers in (metastores, cluster.servers(state, SERVER)):
        names = frozenset(s.name for s in peers)
        for server in (s for s in peers if s.failure == "ours"):
            yield Obstacle(UNKNOWN, server.short, server.error or "", Permission.UNKNOWN, names, acceptable=True)
        for server, other in combinations(peers, 2):
            if why := _same_server(server, other):
                yield Obstacle(UNKNOWN, server.short, why, Permission.UNKNOWN, names, acceptable=True)
    for server in (m for m in metastores if m.conf_is_late):
        why = "it is too slow to report its settings: use a longer --timeout"
        yield Obstacle(UNKNOWN, server.short, why, Permission.UNKNOWN, frozenset({server.name}), acceptable=True)


def _unknown_discovery(state: HiveState) -> Iterator[Obstacle]:
    servers = cluster.servers(state, SERVER)
    names = frozenset(s.name for s in servers)
    if state.discovery is None:
        why = state.unread.get("discovery", "it was not read")
        yield Obstacle(UNKNOWN, "ZooKeeper", why, Permission.UNKNOWN, names, acceptable=True)
    elif {cluster.is_registered(state, s) for s in servers if not s.failure} == {False}:
        why = "no serving HiveServer2 is registered under its name: check `zookeeper_namespace` and `server_name`"
        yield Obstacle(UNKNOWN, "ZooKeeper", why, Permission.UNKNOWN, names, acceptable=True)


def _database_down(state: HiveState) -> Iterator[Obstacle]:
    database, metastores = state.database, cluster.servers(state, METASTORE)
    if database and database.where and database.failure == "error" and all(m.failure for m in metastores):
        harm = f"no metastore would start: {database.error}"
        everyone = frozenset(s.name for s in state.servers or ())
        yield Obstacle(NO_DATABASE, database.where, harm, Permission.REFUSE, everyone, acceptable=True)
