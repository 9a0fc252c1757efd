"""Reading a live nameservice into an HdfsState: all servers at once, one RPC and one HTTP connection each."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterable
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from functools import partial
from typing import Any

from bdops.collect.parallel import addresses_of, describe_error, read_all
from bdops.components.hdfs.client.namenode import ActiveNameNode, NameNode
from bdops.components.hdfs.client.servers import DataNodeServer, FailoverController, JournalServer
from bdops.components.hdfs.client.webhdfs import is_open
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.collect.active_namenode import ActiveSource
from bdops.components.hdfs.collect.node_survey import same_datanodes
from bdops.components.hdfs.facts.status import DOUBTFUL_S, HdfsView
from bdops.components.hdfs.log_lines import LOG_RULES
from bdops.components.hdfs.operations.decommission.agreement import is_excluded
from bdops.components.hdfs.settings import Settings
from bdops.components.hdfs.snapshots.health import image_snapshots, policy_of
from bdops.components.hdfs.state import (
    RUNS,
    BlockPool,
    DataNodeProbe,
    DataNodeState,
    ErrorKind,
    ExpectedInstance,
    HdfsState,
    JournalNodeState,
    NameNodeState,
    RoleName,
    RouterState,
    ZkfcState,
    instance_of,
)
from bdops.core.model import Deployment, Instance, is_ip
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_duration
from bdops.errors import BdopsError, ConfigError, NotAuthorised, StateUnknown
from bdops.logs.rules import ServerLog
from bdops.transport.hadoop import connections
from bdops.transport.hadoop.http import HttpServer
from bdops.transport.hadoop.rpc import Connection, NotListening, RemoteError
from bdops.transport.http_errors import NO_NAME

ROLES: tuple[RoleName, ...] = ("namenode", "zkfc", "journalnode", "datanode")
OF_ACTIVE = (
    "journal_streams", "datanodes", "replicated_blocks", "ec_groups", "pending", "corrupt_files", "degraded_blocks",
    "open_blocks", "rolling_upgrade", "survey", "backups", "slow_servers", "quotas",
)  # fmt: skip
"""Readings that only the active NameNode can give."""
NAMES = frozenset({"corrupt_files", "degraded_blocks", "open_blocks"})
STALE_S = 30
"""Of dfs.namenode.stale.datanode.interval. A DataNode that ended counts as live for ten minutes more."""
GATES_ONLY = frozenset({"datanode_probes", "open_blocks", "survey", "block_pools"})
"""What only gates ask for in full: it costs a call to a server in doubt, or a walk through all files."""
BESIDE = "beside"
"""What checks ask of a federation: the NameNodes of the other nameservices, and `block_pools` of some DataNodes."""
ALL = frozenset({"namenodes", "zkfcs", "journalnodes", "images", "routers", "logs", *OF_ACTIVE}) - GATES_ONLY
COUNTS_ONLY = "counts_only"
"""Among the readings, this leaves out the names of the blocks and files behind the counts."""
LISTED = (ALL - NAMES) | {COUNTS_ONLY}
"""The readings for lists of servers."""
STOPPING = "stopping/"
"""A reading with this prefix names an instance that the safety check is about."""
DEFERRABLE = frozenset({"corrupt_files", "degraded_blocks", "backups", "quotas"})
"""The readings that are skipped while the NameNode is overloaded. Each can take many calls."""
OVERLOADED_MS = 1000
"""The average RPC queue time from which a NameNode counts as overloaded. HDFS_RPC_QUEUE warns from there too."""
SURVEY_SHARE = 0.75
"""The part of the time that the block lists of DataNodes may take."""
MARGIN = 0.9
"""The part of the time that a server's calls may take: the rest is for putting together what there is."""
SCAN_SHARE = 0.5
"""The part of the time that looking for the names of degraded blocks may take."""
ASK_ALL = 40
"""So few DataNodes are all asked with every reading: one that has just died, or hangs, is then known at once."""
LEAST_S = 1.0
"""With less time left no log is looked for: a connection to a host takes about that."""
PROBE_S = 3.0
"""How long a DataNode gets to say that it runs: it answers that without touching a disk."""


@dataclass(frozen=True, slots=True)
class Server:
    """An instance to ask, and until when."""

    instance: Instance
    role: RoleName
    timeout_s: float
    until: float

    @property
    def settings(self) -> Settings:
        settings = self.instance.settings
        assert isinstance(settings, Settings)
        return settings

    def rpc(self) -> Connection:
        s = self.settings
        port = s.ipc_port if self.role == "datanode" else s.rpc_port
        return connections.rpc(self.instance, port, timeout_s=self.timeout_s, until=self.until)

    def http(self) -> HttpServer:
        return connections.web(self.instance, timeout_s=self.timeout_s, until=self.until)


def candidate_readings(instances: Collection[str]) -> frozenset[str]:
    """Return the readings that limit the survey of blocks to these instances."""
    return frozenset(STOPPING + name for name in instances)


def read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> HdfsState:
    """Read what is asked (None: all, for checks, lists and gates). Never raises for a server that does not answer.

    Back by `timeout_s`, whatever hangs.
    """
    wanted = ALL | GATES_ONLY if readings is None else readings & (ALL | GATES_ONLY)
    stopping = frozenset(r.removeprefix(STOPPING) for r in readings or () if r.startswith(STOPPING)) or None
    if readings is not None and COUNTS_ONLY not in readings and wanted & {"replicated_blocks", "ec_groups"}:
        # What names and explains the counts; asked for when they are not zero. A survey names the same blocks.
        wanted |= {"datanodes", *NAMES} - ({"degraded_blocks"} if "survey" in wanted else set())
    if readings is not None and BESIDE in readings and "survey" not in wanted:
        wanted |= {BESIDE}
    if not deployment.beside or not wanted & {"survey", BESIDE}:
        return read_exactly(deployment, wanted, timeout_s=timeout_s, stopping=stopping)
    of_gates = (wanted & (ALL | GATES_ONLY)) - {"backups", "images", "block_pools", "quotas", "routers", "logs"}
    of_others = frozenset() if BESIDE in wanted else of_gates
    read = partial(read_exactly, timeout_s=timeout_s)
    tasks = {
        d.name: partial(read, d, of_others, stopping=stopping and same_datanodes(deployment, stopping, d))
        for d in deployment.beside
    }
    tasks[deployment.name] = partial(read, deployment, wanted, stopping=stopping)
    found = read_all(tasks, timeout_s=timeout_s * 1.1)
    beside = tuple(found.values.get(d.name) or unread_state(d, found.unread[d.name]) for d in deployment.beside)
    own = found.values.get(deployment.name) or unread_state(deployment, found.unread[deployment.name])
    return replace(own, beside=beside)


def unread_state(deployment: Deployment, why: str) -> HdfsState:
    """Of a nameservice that told nothing in time."""
    return HdfsState(
        cluster=deployment.cluster,
        taken_at=datetime.now(UTC),
        nameservice=deployment.settings.nameservice,
        expected=expected_instances(deployment),
        unread=dict.fromkeys(sorted(ALL | GATES_ONLY), why),
    )


def read_exactly(
    deployment: Deployment,
    readings: frozenset[str],
    *,
    timeout_s: float,
    watched: frozenset[str] = frozenset(),
    stopping: frozenset[str] | None = None,
) -> HdfsState:
    """Read these and the NameNodes, and nothing that would explain them. `watched` DataNodes are asked themselves.

    `stopping` limits the survey of blocks to these instances.
    """
    settings = deployment.settings
    # Of no directory nothing is to be read, also while no NameNode is active.
    wanted = (readings | {"namenodes"}) - (frozenset() if settings.quota_dirs else {"quotas"})
    taken_at = datetime.now(UTC)
    expected = expected_instances(deployment)
    base = HdfsState(
        cluster=deployment.cluster,
        taken_at=taken_at,
        nameservice=settings.nameservice,
        expected=expected,
        backup_policy=policy_of(settings),
        quotas=None if settings.quota_dirs else (),
        routers=None if settings.routers else (),
    )
    started = time.monotonic()
    until = started + timeout_s * MARGIN
    servers = {
        (role, i.name): Server(i, role, timeout_s * MARGIN, until)
        for i in deployment.instances
        for role in ROLES
        if role in i.roles
    }
    request = Request(deployment, base, wanted, stopping, started, timeout_s)
    tasks: dict[str, Callable[[], Any]] = {}
    for (role, name), server in servers.items():
        if role == "namenode":
            tasks[f"{role} {name}"] = partial(read_namenode, server, request)
        elif role == "zkfc" and "zkfcs" in wanted:
            tasks[f"{role} {name}"] = partial(read_zkfc, server)
        elif role == "journalnode" and "journalnodes" in wanted:
            tasks[f"{role} {name}"] = partial(read_journalnode, server, journal_id(server.settings))
            if not is_ip(server.instance.host.address):
                tasks[f"address {name}"] = partial(addresses_of, server.instance.host.address)
    if "images" in wanted:
        tasks["images"] = partial(image_snapshots, deployment, timeout_s=timeout_s)
    if "block_pools" in wanted:
        datanodes = tuple(server for (role, _), server in servers.items() if role == "datanode")
        pools_s = timeout_s * MARGIN
        if BESIDE in wanted:
            # One that hangs must leave the time to find that out.
            datanodes, pools_s = datanodes[:: len(datanodes) // ASK_ALL + 1], min(PROBE_S, timeout_s * SCAN_SHARE)
        tasks["block_pools"] = partial(read_block_pools, datanodes, timeout_s=pools_s)
    if "routers" in wanted:
        tasks |= {f"router {r}": partial(read_router, r, settings, timeout_s * MARGIN) for r in settings.routers}
    found = read_all(tasks, timeout_s=timeout_s)
    # The active NameNode names JournalNodes by their IP addresses (IPCLoggerChannel.toString).
    ips = {name.removeprefix("address "): ips for name, ips in found.values.items() if name.startswith("address ")}
    base = replace(base, expected=tuple(replace(e, ips=tuple(sorted(ips.get(e.name, ())))) for e in expected))

    def of(role: RoleName, late: Callable[..., Any]) -> list[Any]:
        names = [name for kind, name in servers if kind == role]
        return [
            found.values[key] if key in found.values else late(instance=name, error=found.unread[key])
            for name in names
            if (key := f"{role} {name}") in tasks
        ]

    answers = of("namenode", _late_namenode)
    state = _with_active(replace(base, namenodes=tuple(a.state for a in answers)), answers, wanted)
    if "zkfcs" in wanted:
        state = replace(state, zkfcs=tuple(of("zkfc", partial(ZkfcState, error_kind="silent"))))
    if "journalnodes" in wanted:
        late = partial(JournalNodeState, error_kind="silent")
        state = replace(state, journalnodes=tuple(of("journalnode", late)))
    if "images" in wanted:
        state = replace(state, images=found.values.get("images"))
        state.unread.update({k: why for k, why in found.unread.items() if k == "images"})
    if "block_pools" in wanted:
        state = replace(state, block_pools=found.values.get("block_pools"))
        state.unread.update({k: why for k, why in found.unread.items() if k == "block_pools"})
    if "routers" in wanted:
        told = [(r, f"router {r}") for r in settings.routers]
        routers = (found.values.get(key) or RouterState(address=r, error=found.unread[key]) for r, key in told)
        state = replace(state, routers=tuple(routers))
    if state.datanodes is not None:
        left_s = started + timeout_s - time.monotonic()
        asked = watched | _to_ask(state) if "datanode_probes" in wanted else _unheard(state)
        state = _with_probes(state, _probes(state, deployment, asked, min(left_s, request_timeout(PROBE_S))))
    if "logs" in wanted:
        state = _with_hosts_files(state, deployment, (started + timeout_s - time.monotonic()) / 2)
        state = replace(state, logs=_logs(state, deployment, started + timeout_s - time.monotonic()))
    return replace(state, unread={**state.unread, **_server_errors(state)})


def _late_namenode(instance: str, error: str) -> NameNodeAnswer:
    return NameNodeAnswer(NameNodeState(instance=instance, error=error, error_kind="silent"))


def error_kind(error: BdopsError) -> ErrorKind:
    """What an error of a call tells of the server: that it does not run, that it answers, or nothing at all."""
    if isinstance(error, NotListening):
        return "not_running"
    # Errors of the login itself have codes of their own. Kerberos may have refused us before the server was asked.
    if isinstance(error, ConfigError) or error.code.startswith(("KERBEROS_", "HADOOP_KERBEROS", NO_NAME)):
        return "refused"
    return "answered" if isinstance(error, (RemoteError, NotAuthorised)) else "silent"


def journal_id(settings: Settings) -> str:
    return settings.journal_id or settings.nameservice


def expected_instances(deployment: Deployment) -> tuple[ExpectedInstance, ...]:
    """The inventory's instances as plain data."""
    return tuple(
        ExpectedInstance(
            name=i.name,
            role=role,
            host=i.host.name,
            address=i.host.address,
            port=i.settings.data_port if role == "datanode" else i.settings.rpc_port,
            rack=i.host.rack,
            nn_id=i.settings.nn_id if role == "namenode" else None,
        )
        for i in deployment.instances
        for role in ROLES
        if role in i.roles
    )


@dataclass(frozen=True, slots=True)
class NameNodeAnswer:
    """A NameNode's own state, and the readings that it gave, by name, with why others failed."""

    state: NameNodeState
    readings: dict[str, Any] = field(default_factory=dict)
    unread: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Request:
    """The readings that are wanted from the NameNodes, within `timeout_s` of `started` (of time.monotonic())."""

    deployment: Deployment
    base: HdfsState
    wanted: frozenset[str]
    stopping: frozenset[str] | None
    started: float
    timeout_s: float


def deferred_readings(namenode: NameNodeState, wanted: Collection[str]) -> dict[str, str]:
    """Return the readings to skip because the NameNode is overloaded, each with the reason."""
    if (namenode.rpc_wait_ms or 0) < OVERLOADED_MS:
        return {}
    why = f"skipped, because calls wait {format_duration((namenode.rpc_wait_ms or 0) / 1000)} in the NameNode's queue"
    return dict.fromkeys(sorted(DEFERRABLE.intersection(wanted)), why)


def read_namenode(server: Server, request: Request) -> NameNodeAnswer:
    """Ask one NameNode who it is, and the active one all that only it knows."""
    with server.rpc() as connection, server.http() as http:
        namenode = NameNode(connection)
        state = NameNodeState(instance=server.instance.name)
        pages: dict[str, parse.Bean] = {}
        clock: datetime | None = None
        try:
            status = namenode.service_status()
            state = replace(
                state,
                state=status.state,
                ready=status.ready,
                not_ready_reason=status.not_ready_reason,
                safe_mode=namenode.in_safe_mode(),
            )
        except BdopsError as e:
            # It tells its state to superusers alone.
            kind = "refused" if isinstance(e, NotAuthorised) else error_kind(e)
            starting = starting_state(state, http) if kind == "not_running" else None
            return NameNodeAnswer(starting or replace(state, error=describe_error(e), error_kind=kind))
        try:
            for bean in (parse.NAMENODE_INFO, parse.NAMESYSTEM_STATE, parse.NAMESYSTEM, parse.MEMORY):
                pages[bean], clock = http.bean(bean)
            for bean in (parse.EC_GROUPS, parse.NAMENODE_STATUS, parse.JVM):
                with suppress(StateUnknown):  # Hadoop 2 has no groups
                    pages[bean], clock = http.bean(bean)
            state = _with_beans(state, pages)
            wait_ms, waiting = parse.rpc_queue(http.beans(parse.RPC_ACTIVITY)[0])
            state = replace(state, rpc_wait_ms=wait_ms, rpc_waiting=waiting)
        except (BdopsError, ValueError, KeyError, TypeError) as e:
            state = replace(state, http_error=describe_error(e))
        if server.settings.security == "kerberos":
            state = replace(state, open_web=is_open(server.instance, timeout_s=server.timeout_s, until=server.until))
        source = ActiveSource(
            active=ActiveNameNode(request.deployment, server.instance, namenode, http),
            base=replace(request.base, namenodes=(state,)),
            pages=pages,
            http_error=state.http_error,
            clock=clock,
            scan_until=request.started + request.timeout_s * SCAN_SHARE,
            survey_until=request.started + request.timeout_s * SURVEY_SHARE,
            stopping=request.stopping,
            safe_mode=bool(state.safe_mode),
        )
        readings: dict[str, Any] = {}
        unread = deferred_readings(state, request.wanted)
        # A standby hears from all DataNodes too; who is there is known even when nobody is active.
        for name in OF_ACTIVE if state.state == "active" else ("datanodes",):
            if name not in request.wanted or name in unread:
                continue
            try:
                readings[name] = getattr(source, name)(readings)
            except (BdopsError, ValueError, KeyError, TypeError) as e:
                unread[name] = describe_error(e)
        if (datanodes := readings.get("datanodes")) is not None:
            live = [d for d in datanodes if d.live]
            reported = sum(1 for d in live if d.block_report_age_s is not None)
            out = tuple(f"{d.address}:{d.port}" for d in datanodes if d.admin_state != "normal")
            state = replace(state, live_datanodes=len(live), reported_datanodes=reported, out_of_service=out)
        return NameNodeAnswer(state, readings, unread)


def starting_state(state: NameNodeState, http: HttpServer) -> NameNodeState | None:
    """A NameNode at whose RPC port nothing listens, as its web server tells; None when it does not run.

    It starts. Or it has started, and the inventory may have another port: such a one is not down.
    """
    try:
        doing = parse.starting(http.bean(parse.STARTUP)[0])
        used, largest = parse.heap(http.bean(parse.MEMORY)[0])
    except (BdopsError, ValueError, TypeError):
        return None
    if doing is None:
        why = "its web server answers, and nothing listens on its RPC port: is `rpc_port` right in the inventory?"
        return replace(state, error=why, error_kind="silent")
    return replace(
        state,
        state="initializing",
        ready=False,
        not_ready_reason=doing,
        heap_used_bytes=used,
        heap_max_bytes=largest,
    )


def _with_beans(state: NameNodeState, pages: dict[str, parse.Bean]) -> NameNodeState:
    info = pages[parse.NAMENODE_INFO]
    last, checkpoint = parse.txids(info)
    used, largest = parse.heap(pages[parse.MEMORY])
    started_ms = info.get("NNStartedTimeInMillis")
    return replace(
        state,
        safe_mode_reason=info.get("Safemode") or None,
        heap_used_bytes=used,
        heap_max_bytes=largest,
        last_txid=last,
        checkpoint_txid=checkpoint,
        checkpoint_at=parse.checkpoint_at(pages[parse.NAMESYSTEM]),
        edits_age_s=parse.edits_age_s(pages[parse.NAMESYSTEM]),
        failed_name_dirs=parse.failed_name_dirs(info),
        started_at=parse.from_ms(int(started_ms)) if started_ms else None,
        version=info.get("SoftwareVersion"),
        cluster_id=info.get("ClusterId"),
        block_pool=info.get("BlockPoolId"),
        state_since=parse.state_since(pages.get(parse.NAMENODE_STATUS, {})),
        long_pauses=pages.get(parse.JVM, {}).get("GcNumWarnThresholdExceeded"),
        upgrade_finalized=info.get("UpgradeFinalized"),
    )


def read_block_pools(datanodes: tuple[Server, ...], *, timeout_s: float) -> tuple[BlockPool, ...]:
    """The block pools of all DataNodes that answer. Raises StateUnknown when there are some and none does."""

    def ask(server: Server) -> dict[str, set[str]]:
        with server.http() as http:
            return parse.block_pools(http.bean(parse.DATANODE_INFO)[0])

    found = read_all({s.instance.name: partial(ask, s) for s in datanodes}, timeout_s=timeout_s)
    if datanodes and not found.values:
        raise StateUnknown(f"no DataNode tells its block pools: {next(iter(found.unread.values()))}")
    pools: dict[str, set[str]] = {}
    for told in found.values.values():
        for pool, hosts in told.items():
            pools.setdefault(pool, set()).update(hosts)
    return tuple(BlockPool(id=pool, namenodes=tuple(sorted(hosts))) for pool, hosts in sorted(pools.items()))


def read_router(address: str, settings: Settings, timeout_s: float) -> RouterState:
    """Ask a router of a federation, at `host:port` of its web server. Raises BdopsError."""
    host, _, port = address.rpartition(":")
    if not host or not port.isdigit():
        raise StateUnknown(f"{address} is no host:port: see `routers` in the inventory")
    login = connections.negotiation(settings, lambda: host, timeout_s=timeout_s)
    tls = settings.web_tls
    with HttpServer(host, int(port), user=settings.user, timeout_s=timeout_s, tls=tls, negotiate=login) as http:
        bean, _ = http.bean(parse.ROUTER)
    return RouterState(address=address, status=bean.get("RouterStatus"), without_active=parse.without_active(bean))


def read_zkfc(server: Server) -> ZkfcState:
    state = ZkfcState(instance=server.instance.name)
    try:
        # A server that throws answers, and that is all that is asked.
        with server.rpc() as connection, suppress(RemoteError):
            FailoverController(connection).versions()
    except BdopsError as e:
        return replace(state, error=describe_error(e), error_kind=error_kind(e))
    return state


def read_journalnode(server: Server, journal: str) -> JournalNodeState:
    with server.rpc() as connection, server.http() as http:
        state = JournalNodeState(instance=server.instance.name)
        try:
            state = replace(state, promised_epoch=JournalServer(connection).promised_epoch(journal))
        except BdopsError as e:
            # With Kerberos it obeys NameNodes alone: it answers, and its web server tells the same. One that takes no
            # login (those errors have codes of their own) takes none of theirs.
            if e.code != NotAuthorised.default_code:
                return replace(state, error=describe_error(e), error_kind=error_kind(e))
        try:
            bean, _ = http.bean(parse.journal_bean(journal))
            return replace(
                state,
                promised_epoch=int(bean["LastPromisedEpoch"]) if state.promised_epoch is None else state.promised_epoch,
                last_txid=int(bean["LastWrittenTxId"]),
                txns_written=int(bean["TxnsWritten"]),
            )
        except (BdopsError, ValueError, KeyError, TypeError) as e:
            return replace(state, http_error=describe_error(e))


def _with_active(state: HdfsState, answers: list[NameNodeAnswer], wanted: Iterable[str]) -> HdfsState:
    """The active NameNode's readings; of two that both say they are active, those of the one that wrote last."""
    active = [a for a in answers if a.state.state == "active"]
    if active:
        best = max(active, key=lambda a: a.state.last_txid or 0)
        state = replace(state, **best.readings, unread={**state.unread, **best.unread})
        if state.datanodes is None and (spare := next((a for a in answers if "datanodes" in a.readings), None)):
            state = replace(state, datanodes=spare.readings["datanodes"])
        return state
    readings: dict[str, Any] = next((a.readings for a in answers if a.readings), {})
    missing = [name for name in OF_ACTIVE if name in wanted and name not in readings]
    told = any(a.state.state for a in answers)
    why = state.NO_LEADER if told else "no NameNode answers" if answers else "the inventory has no NameNode"
    return replace(state, **readings, unread={**state.unread, **dict.fromkeys(missing, why)})


def _unheard(state: HdfsState) -> frozenset[str]:
    """The inventory's DataNodes that the NameNode does not hear from, does not know, or has decommissioned."""
    serving = (d for d in state.datanodes or () if d.live and d.admin_state != "decommissioned")
    heard = (d for d in serving if (d.contact_age_s or 0) < STALE_S)
    names = {e.name for d in heard if (e := instance_of(state, d))}
    return frozenset(e.name for e in state.expected_of("datanode")) - names


def _to_ask(state: HdfsState) -> frozenset[str]:
    """The inventory's DataNodes that are late, dead or unknown to the NameNode; all of them where they are few."""
    names = frozenset(e.name for e in state.expected_of("datanode"))
    if len(names) <= ASK_ALL:
        return names
    view = HdfsView(state)
    fresh = {
        name
        for name, d in view.datanodes.items()
        if d.live
        and d.admin_state != "decommissioned"
        and d.contact_age_s is not None
        and d.contact_age_s <= DOUBTFUL_S
    }
    return names - fresh


def _probes(
    state: HdfsState, deployment: Deployment, names: frozenset[str], left_s: float
) -> tuple[DataNodeProbe, ...]:
    """Ask DataNodes themselves, by the names of their instances."""
    by_name = {i.name: i for i in deployment.instances if i.name in names}
    limit_s = max(0.05, left_s * MARGIN)
    until = time.monotonic() + limit_s

    def probe(name: str) -> DataNodeProbe:
        try:
            with Server(by_name[name], "datanode", limit_s, until).rpc() as connection:
                return DataNodeProbe(instance=name, uptime_s=DataNodeServer(connection).info().uptime_s)
        except BdopsError as e:
            return DataNodeProbe(instance=name, error=describe_error(e), error_kind=error_kind(e))

    found = read_all({name: partial(probe, name) for name in sorted(by_name)}, timeout_s=max(0.1, left_s))
    late = {n: DataNodeProbe(instance=n, error=why, error_kind="silent") for n, why in found.unread.items()}
    return tuple(found.values.get(name) or late[name] for name in sorted(by_name))


def _logs(state: HdfsState, deployment: Deployment, left_s: float) -> tuple[ServerLog, ...] | None:
    """Of the servers that do not serve. None where there is no time for it: other readings come first."""
    removed = {e.name for e in state.expected_of("datanode") if is_excluded(state, f"{e.address}:{e.port}")}
    missed = HdfsView(state).missed - removed
    if not missed:
        return ()
    if left_s < LEAST_S:
        return None
    from bdops.collect.server_logs import read_logs  # A healthy cluster needs no SSH.

    return read_logs(deployment, missed, LOG_RULES, timeout_s=left_s * MARGIN)


def _with_hosts_files(state: HdfsState, deployment: Deployment, left_s: float) -> HdfsState:
    """The files need SSH, so they are read only if a DataNode is out of service or unknown to the NameNode."""
    unknown = state.datanodes is not None and len(HdfsView(state).datanodes) < len(state.expected_of("datanode"))
    if left_s < LEAST_S or not (unknown or any(n.out_of_service for n in state.namenodes or ())):
        return state
    from bdops.components.hdfs.operations.decommission.maintenance import with_hosts_files

    return with_hosts_files(state, deployment, timeout_s=left_s * MARGIN)


def _with_probes(state: HdfsState, probes: tuple[DataNodeProbe, ...]) -> HdfsState:
    """The state with the probes, and with what they said in the records of the DataNodes that are not live."""
    by_name = {p.instance: p for p in probes}

    def said(datanode: DataNodeState) -> DataNodeState:
        expected = None if datanode.live else instance_of(state, datanode)
        probe = by_name.get(expected.name) if expected else None
        if probe is None:
            return datanode
        runs = f"{RUNS} (up for {probe.uptime_s} s), but the NameNode does not hear from it"
        return replace(datanode, probe=probe.error or runs)

    return replace(state, datanodes=tuple(said(d) for d in state.datanodes or ()), datanode_probes=probes)


def _server_errors(state: HdfsState) -> dict[str, str]:
    errors: dict[str, str] = {}
    for reading in ("namenodes", "zkfcs", "journalnodes"):
        for server in getattr(state, reading) or ():
            problem = server.error or getattr(server, "http_error", None)
            if problem:
                errors[f"{reading}/{server.instance}"] = problem
    return errors
