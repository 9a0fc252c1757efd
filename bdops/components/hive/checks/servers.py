"""Do the metastores and HiveServer2 answer, and can clients find them? Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hive.checks.database import large_tables
from bdops.components.hive.checks.metastores import long_statements, why_long
from bdops.components.hive.checks.verdicts import about, advised, remarked, verdict
from bdops.components.hive.facts import cluster, stages
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.components.hive.state import HiveState, Server
from bdops.core.units import format_duration, format_list

CANARY = Threshold("canary", "ms", cluster.SLOW_METASTORE_MS, 10_000)
YOUNG_S, DAY_S = 900, 24 * 3600
NOT_A_HOST = ("0.0.0.0:", "localhost:", "127.0.0.1:")
SLOW_SESSION_MS = 5000
SLUGGISH_MS = 250
IF_SLUGGISH = (
    "Is it not just far from here? Then `jstat -gcutil PID 1000` and `jstack PID` tell a full heap from waits for its "
    "database. The audit lines of its log show who calls most, such as a client that lists all partitions of a large "
    "table"
)
LARGE_TABLES = (
    "Look at its database first: do its slow statements name a table below? If not, look at its disk and locks, and "
    "for a query over very many partitions: `bdops hive queries`."
)
_DISK = "- Is its disk full (`df -h`)? Its own log in /tmp may fill it. Kubernetes then evicts the pod.\n"
_NO_LOG = (
    "- No start in its log? Then `journalctl -u UNIT` says why. A reboot removes a pid folder such as /run/hive.\n"
    "- In a pod, `kubectl describe pod` shows a kill for memory or by a probe. Its limit must be well above `-Xmx`.\n"
    "- With little CPU a start takes minutes: give it more, or let its probe or unit wait longer.\n"
)
METASTORE_HINTS = {
    "refused": (
        "Nothing listens on its port. `bdops hive log FILE` says why it ended, or does not start. A log that just "
        "stops is often a kill: see `dmesg -T` on its host.\n"
        f"{_NO_LOG}{_DISK}"
        "- Does its process run? `ss -ltnp` shows its port and address. It listens only once its database answers.\n"
        "- Was its exit code 0? In HTTP mode it may end by itself (HIVE-27865).\n"
        "- `bdops hive start NAME` starts one that has ended."
    ),
    "silent": (
        "It does not answer. Before a restart, run `jstat -gcutil PID 1000` and `jstack PID` on its host: they tell a "
        "full heap from threads that wait for the database or HDFS.\n"
        "- A full heap most often comes of a call over very many partitions: its last audit lines name the client.\n"
        "- Is it well there? Then a firewall is in the way, or all its threads are taken: `ss -tn` shows by whom."
    ),
    "error": (
        "It runs, and answers with an error. Its log has the cause at this time, most often in its database: give it "
        "to `bdops hive log`."
    ),
    "ours": (
        "bdops did not get in, which does not say that the server is down. `bdops doctor connect` tries each step.\n"
        "- Compare `port`, `auth`, `http_path`, `tls` and the login in the inventory with its settings.\n"
        "- Do other clients fail too? Then its log says why: the KDC, its keytab, its certificate, or LDAP."
    ),
}
SERVER_HINTS = {
    "refused": (
        "Nothing listens on its port. Does its process run? Then it still tries to start, and waits for the metastore, "
        "HDFS or Tez. Either way `bdops hive log FILE` says why.\n"
        "- Did it lose its znode, as in a drain? Then it has closed its port, and may not exit: "
        "`bdops hive restart NAME --accept-risk SERVER_RUNS`.\n"
        "- Has it a new user? That one must be able to write `hive.exec.scratchdir` in HDFS (/tmp/hive).\n"
        "- Its log is /tmp/USER/hive.log unless set otherwise. One that just stops is often a kill: see `dmesg -T`.\n"
        f"{_NO_LOG}{_DISK}"
        "- `ss -ltnp` shows whether it has another port or address: over HTTP the port is 10001.\n"
        "- `bdops hive start NAME` starts one that has ended."
    ),
    "error": (
        "It runs, and gives no session or no answer in it. Its log has the cause at this time: give it to "
        "`bdops hive log`. A session needs the metastore, and the scratch folder in HDFS."
    ),
    "ours": METASTORE_HINTS["ours"],
}
"""By how a server fails."""
ANOTHER_SERVES = (
    "Another metastore serves. A client that still fails lacks it in `hive.metastore.uris`, or keeps a dead "
    "connection, as old pools of Iceberg do: restart that client."
)
ITS_METASTORE = "Mend its metastore first (HIVE_METASTORE_DOWN): it needs one for each session, and for its start."
ONLY_WAITS = (
    "Its metastore is slow (HIVE_METASTORE_SLOW): mend that first. `--timeout 60s` shows whether this server "
    "answers at all. If not, take `jstack PID` of it."
)
ALL_SILENT = "All are silent at once, so their database may only be slow: `--timeout 60s` tells."
ONE_IS_SLOW = (
    "Another metastore is fast, so their database is not the cause. On this one's host, `jstat -gcutil PID 1000` shows "
    "a full heap, and `jstack PID` threads that wait for a connection of its pool.\n"
    "- The audit lines of its log show which client calls most, and for which tables."
)
STOP_IT = (
    "Does that statement read very many partitions? Have its owner cancel it, else restart the server. "
    "`hive.metastore.limit.partition.request` in the metastores refuses such statements, of all clients."
)
ITS_THREADS = (
    "Run `jstack PID` on its host before you restart it. Do its threads wait for one that compiles? "
    "Then one huge statement holds up all: its log has the text.\n"
    "- From Hive 2 on, `hive.driver.parallel.compilation` lets sessions compile side by side.\n"
    "- Else the stacks show what they wait for, such as HDFS, ZooKeeper or LDAP.\n"
    "- `jstat -gcutil PID 1000` shows a full heap, and `ss -tn` a client that has taken all its threads.\n"
    "- Has /proc/PID/fd as many entries as /proc/PID/limits allows? Then it accepts nobody. Most often clients do not "
    "close their statements and sessions.\n"
    "- A new .hprof file (`-XX:HeapDumpPath`) shows that it ran out of heap, even if its log does not. "
    "Does that come back after days? Then it leaks, and the file says what."
)


def _down(server: Server) -> Finding:
    if server.failure == "ours":  # it blames no server, and so no host or rack
        return Finding(server.name, Severity.UNKNOWN, server.error or "bdops did not get in")
    return about(server, Severity.CRITICAL, server.error or "it does not answer")


def _how_many(findings: list[Finding], every: list[Server], more: Iterable[str] = ()) -> Verdict | None:
    up = len(every) - len(findings)
    good = remarked(f"{up} of {len(every)} serve", (*_remarks(every), *more))
    return verdict(findings, good, [Metric("serving", up)]) if every else None


def _remarks(every: list[Server]) -> Iterator[str]:
    is_one_old = any((one.metrics.uptime_s or 0) > 2 * DAY_S for one in every)
    for one in every:
        if one.metrics.uptime_s is not None and one.metrics.uptime_s < (DAY_S if is_one_old else YOUNG_S):
            age = format_duration(one.metrics.uptime_s)
            yield (
                f"{one.short} started {age} ago (not planned? its log before that says why). "
                "A client from before must connect again, and some hang instead"
            )
        if one.role == SERVER and (one.canary_ms or 0) >= SLOW_SESSION_MS:
            took = format_duration((one.canary_ms or 0) / 1000)
            yield f"{one.short} takes {took} to list a database (`jstack PID` shows what it waits for)"
    if len(versions := sorted({one.version for one in every if one.version})) > 1:
        yield f"their versions differ: {format_list(versions)}"


def _strange(state: HiveState, server: Server) -> list[str]:
    """The metastores that a HiveServer2 asks, and the inventory lacks."""
    known = cluster.servers(state, METASTORE)
    return [
        address
        for address in cluster.metastore_addresses(server)
        if not any(cluster.is_called(m, address) for m in known)
    ]


def _with_old_address(state: HiveState, found: Verdict | None) -> Verdict | None:
    """Where the first server that fails asks a metastore that is not known, and that no server works with."""
    if not found or not found.findings or not cluster.servers(state, METASTORE):
        return found
    every = cluster.servers(state, SERVER)
    first = next(one for one in every if one.name == found.findings[0].object)
    working = {address for one in every if not one.failure for address in cluster.metastore_addresses(one)}
    strange = [one for one in _strange(state, first) if one not in working]
    if not strange or first.failure == "ours" or found.findings[0].blames[1:]:
        return found
    moved = (
        f"It asks the metastore {format_list(strange)}, which the inventory lacks. Was that moved or removed? "
        f"Then correct `{cluster.URIS}` on this server, and restart it."
    )
    return replace(found, hint=f"{moved}\n- {found.hint}" if found.hint else moved)


def _misfits(state: HiveState) -> Iterator[str]:
    """Between HiveServer2 and the metastores."""
    metastores = cluster.servers(state, METASTORE)
    oldest = min(filter(None, (metastore.major for metastore in metastores)), default=None)
    for server in cluster.servers(state, SERVER):
        addresses = cluster.metastore_addresses(server)
        strange = _strange(state, server)
        if strange and strange != addresses:
            yield (
                f"{server.short} also asks the metastore {format_list(strange)}, which the inventory lacks: is it gone?"
            )
        if metastores and cluster.URIS in server.conf and not addresses:
            yield f"{server.short} has no `{cluster.URIS}`: it goes to the database itself, with its own settings"
        if oldest and (server.major or 0) > oldest:
            yield f"{server.short} is of Hive {server.version}, a metastore of {oldest}: newer calls fail there"
        elif oldest and server.major is not None and server.major < oldest:
            yield f"{server.short} is of Hive {server.version}, its metastores are newer: did an upgrade leave it out?"


def _by_failure(found: Verdict | None, every: list[Server], hints: dict[str, str]) -> Verdict | None:
    """With the hint for the way in which the first of its servers fails."""
    if not found or not found.findings:
        return found
    first = next(one for one in every if one.name == found.findings[0].object)
    return replace(found, hint=hints.get(first.failure or ""))


def judge_metastores(state: HiveState, limits: Limits) -> Verdict | None:
    every = cluster.servers(state, METASTORE)
    hints = METASTORE_HINTS
    if any(not m.failure for m in every):
        hints = hints | {"refused": f"{hints['refused']}\n- {ANOTHER_SERVES}"}
    if every[1:] and all(m.failure == "silent" for m in every):
        hints = hints | {"silent": f"{hints['silent']}\n- {ALL_SILENT}"}
    return _advised(_by_failure(_how_many([_down(m) for m in every if m.failure], every), every, hints))


def _advised(found: Verdict | None) -> Verdict | None:
    """What a log's error would mean is no advice on bdops' own login."""
    return found if found and found.hint == METASTORE_HINTS["ours"] else advised(found)


def _compiles(server: Server) -> str | None:
    """What a server that hangs has been compiling for long. Its web port may still tell."""
    if server.failure != "silent" or not (first := stages.long_compile(server)):
        return None
    since = format_duration(first.elapsed_s or 0)
    return f"it has been compiling {first.id} of {first.user} for {since}: {first.sql[:120]}"


def _young_metastores(state: HiveState) -> list[str]:
    young = {process.name for process in state.processes or () if process.heap and process.heap.uptime_s < YOUNG_S}
    return [server.short for server in cluster.servers(state, METASTORE) if server.name in young]


def judge_servers(state: HiveState, limits: Limits) -> Verdict | None:
    every, findings, held_up, waiting = cluster.servers(state, SERVER), [], 0, 0
    hangs_by_itself = cannot_start = False
    for server in (s for s in every if s.failure):
        finding = _down(server)
        asked = cluster.metastores_of(state, server) or cluster.servers(state, METASTORE)
        # One that hangs is enough: a client stays with the metastore that took its connection.
        hanging = [m for m in asked if m.failure in ("silent", "error")]
        causes = asked if all(m.failure not in (None, "ours") for m in asked) else hanging
        if server.failure not in ("refused", "ours"):
            finding = replace(finding, blames=(server.name, *(m.name for m in causes)))
        # It does not end with its metastores, so they are not blamed. But it cannot start without them.
        cannot_start |= server.failure == "refused" and bool(causes) and causes == asked
        statement = None if causes else _compiles(server)
        # Its web port still answers, and none of its metastores is fast.
        may_wait = server.failure == "silent" and server.queries is not None and not causes and not statement
        slow = asked if may_wait and cluster.slow_ones(asked) == asked else []
        hangs_by_itself |= server.failure == "silent" and not causes and not slow
        if statement:
            finding, held_up = replace(finding, detail=f"{finding.detail}; {statement}"), held_up + 1
        elif slow:
            waits = f"it may only wait for a slow metastore ({format_list((m.short for m in slow), 2)})"
            finding, waiting = replace(finding, detail=f"{finding.detail}; {waits}"), waiting + 1
        findings.append(finding)
    found = _by_failure(_how_many(findings, every, _misfits(state)), every, SERVER_HINTS)
    if found and found.findings and found.findings[0].blames[1:]:
        found = replace(found, hint=ITS_METASTORE)
    elif found and cannot_start:
        found = replace(found, hint=f"{ITS_METASTORE}\n- {found.hint}")
    elif found and any(s.failure == "refused" for s in every) and (young := _young_metastores(state)):
        order = (
            f"Was it started before its metastore? Then it may have given up. Started recently: {format_list(young)}."
        )
        found = replace(found, hint=f"{found.hint}\n- {order}")
    if found and findings and len(findings) in (held_up, waiting):
        return replace(found, hint=STOP_IT if held_up else ONLY_WAITS)
    found = _advised(replace(found, hint=ITS_THREADS) if found and hangs_by_itself else found)
    return _with_old_address(state, found)


def judge_slow(state: HiveState, limits: Limits) -> Verdict | None:
    limit = limits[CANARY.name]
    timed = [(m, m.canary_ms) for m in cluster.servers(state, METASTORE) if m.canary_ms is not None]
    if not timed:
        return None
    slowest, fastest = max(ms for _, ms in timed), min(ms for _, ms in timed)
    late = format_list(f"{m.short} takes {ms:.0f} ms" for m, ms in timed if ms >= SLUGGISH_MS)
    sluggish = [f"{late} for a call, and a statement makes hundreds. {IF_SLUGGISH}"] if late else []
    found = verdict(
        (
            about(m, limit.severity(ms), f"it takes {format_duration(ms / 1000)} to list the databases")
            for m, ms in timed
        ),
        remarked(f"the slowest lists the databases in {format_duration(slowest / 1000)}", sluggish),
        [limit.metric(slowest)],
    )
    if limit.severity(5 * fastest) is Severity.OK:
        return replace(found, hint=ONE_IS_SLOW)
    large = "".join(f"\n- {said}" for said in large_tables(state))
    if said := long_statements(state.database_load):
        why = why_long(state.database_load)
        hint = f"Look at its database first: a statement runs long there.\n- Its {said}\n- {why}{large}"
        return replace(found, hint=hint)
    return replace(found, hint=f"{LARGE_TABLES}{large}") if large else found


def judge_registered(state: HiveState, limits: Limits) -> Verdict | None:
    found, every = state.discovery, cluster.servers(state, SERVER)
    if not found or not found.path or not every:
        return None
    known = {znode for server in every for znode in cluster.znodes_of(server, found.znodes)}
    strangers = sorted(cluster.address_in(znode) for znode in {*found.znodes} - known)
    absent = [s for s in every if not s.failure and not cluster.is_registered(state, s)]
    detail = f"it serves, and has no znode in {found.path}: new clients do not find it"
    if strangers and absent:
        detail = (
            f"no znode in {found.path} has its name. Is it one of {format_list(strangers, 3)}? Then set `server_name`"
        )
        if {stranger.rpartition(":")[0] for stranger in strangers} & {
            host for s in absent for host in cluster.hosts_of(s)
        }:
            detail += ". Where only the port differs, name the server's own in the inventory, and not a proxy's"
    if not found.exists:
        detail = (
            f"ZooKeeper has no {found.path}. Hold `zookeeper` and `zookeeper_namespace` of the inventory against the "
            "server's settings. If they are right, ZooKeeper has lost its data, and clients find no server"
        )
    severity = Severity.UNKNOWN if len(strangers) >= len(absent) or not found.exists else Severity.CRITICAL
    dead = (
        f"{s.short} does not serve, and still has a znode: clients are sent to it"
        for s in every
        if s.failure not in (None, "ours") and cluster.is_registered(state, s)
    )
    local = [
        f"clients on other hosts cannot reach {stranger}: set `hive.server2.thrift.bind.host` to its host's name"
        for stranger in strangers
        if stranger.startswith(NOT_A_HOST)
    ]
    detail += "".join(f". But {one}" for one in local[:1])
    others = f"; not in the inventory: {format_list(strangers, 3)}" if strangers else ""
    foreign = [
        f"clients are also sent to {stranger}, which the inventory lacks. Do connections fail now and "
        f"then? Try that one"
        for stranger in strangers
        if not stranger.startswith(NOT_A_HOST)
    ]
    good = remarked(f"{len(known)} registered in {found.path}{others}", (*dead, *local, *foreign[:3]))
    return verdict((about(s, severity, detail) for s in absent), good)


CHECKS = (
    Check("HIVE_METASTORE_DOWN", judge_metastores, needs=("servers",)),
    Check("HIVE_METASTORE_SLOW", judge_slow, needs=("servers",), uses=("database_load",), thresholds=(CANARY,)),
    Check("HIVE_SERVER_DOWN", judge_servers, needs=("servers",)),
    Check("HIVE_SERVER_UNREGISTERED", judge_registered, needs=("servers", "discovery")),
)
