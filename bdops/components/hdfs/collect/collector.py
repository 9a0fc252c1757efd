"""Collect the state of a live nameservice from all servers in parallel, with one RPC and one HTTP connection each."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterable
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from functools import partial
from typing import Any

from bdops.collect.parallel import Collected, addresses_of, describe_error, read_all
from bdops.components.hdfs.client.namenode import ActiveNameNode, NameNode
from bdops.components.hdfs.client.servers import DataNodeServer, FailoverController, JournalServer
from bdops.components.hdfs.client.webhdfs import allows_anonymous
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.collect.active_namenode import ActiveSource
from bdops.components.hdfs.collect.node_survey import same_datanodes
from bdops.components.hdfs.facts.status import FRESH_HEARTBEAT_S, STALE_S, HdfsView
from bdops.components.hdfs.log_lines import LOG_RULES
from bdops.components.hdfs.operations.decommission.agreement import is_excluded
from bdops.components.hdfs.settings import Settings
from bdops.components.hdfs.snapshots.health import image_snapshots, snapshot_policy
from bdops.components.hdfs.state import (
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
ACTIVE_FIELDS = (
    "journal_streams", "datanodes", "replicated_blocks", "ec_groups", "pending", "corrupt_files", "degraded_blocks",
    "open_blocks", "rolling_upgrade", "survey", "backups", "slow_servers", "quotas",
)  # fmt: skip
"""Only the active NameNode can provide these fields."""
BLOCK_NAME_FIELDS = frozenset({"corrupt_files", "degraded_blocks", "open_blocks"})
GATES_ONLY = frozenset({"datanode_probes", "open_blocks", "survey", "block_pools"})
"""Only gates request these fields in full, because they cost a call per DataNode or a walk through all files."""
BESIDE = "beside"
"""Checks request this in a federation: the NameNodes of the other nameservices, and `block_pools` of some DataNodes."""
ALL = frozenset({"namenodes", "zkfcs", "journalnodes", "images", "routers", "logs", *ACTIVE_FIELDS}) - GATES_ONLY
COUNTS_ONLY = "counts_only"
"""This marker leaves out the names of the blocks and files behind the counts."""
LISTED = (ALL - BLOCK_NAME_FIELDS) | {COUNTS_ONLY}
"""The server lists need these fields."""
STOPPING = "stopping/"
"""A requested field with this prefix names an instance that the safety check is about."""
DEFERRABLE = frozenset({"corrupt_files", "degraded_blocks", "backups", "quotas"})
"""These fields are skipped while the NameNode is overloaded, because each can take many calls."""
OVERLOADED_MS = 1000
"""The average RPC queue time from which a NameNode counts as overloaded. HDFS_RPC_QUEUE warns from there too."""
SURVEY_SHARE = 0.75
"""The DataNodes' block lists may take this fraction of the timeout."""
MARGIN = 0.9
"""A server's calls may take this fraction of the timeout. The rest is for assembling the results."""
SCAN_SHARE = 0.5
"""The search for degraded blocks may take this fraction of the timeout."""
PROBE_ALL_LIMIT = 40
"""Up to this many DataNodes are all probed every time, so that one that has just died or hangs is noticed at once."""
MIN_SSH_S = 1.0
"""With less time left, nothing is read over SSH, because connecting takes about this long."""
PROBE_S = 3.0
"""A DataNode has this long to answer a probe, which needs no disk access."""


@dataclass(frozen=True, slots=True)
class Server:
    """An instance to query, and the deadline."""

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
    """Return the markers that limit the block survey to these instances."""
    return frozenset(STOPPING + name for name in instances)


def read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> HdfsState:
    """Collect the requested fields (default: all) within `timeout_s`. A server that does not respond raises nothing."""
    wanted = ALL | GATES_ONLY if readings is None else _with_dependencies(readings)
    stopping = frozenset(r.removeprefix(STOPPING) for r in readings or () if r.startswith(STOPPING)) or None
    if not deployment.beside or not wanted & {"survey", BESIDE}:
        return read_exactly(deployment, wanted, timeout_s=timeout_s, stopping=stopping)
    for_gates = (wanted & (ALL | GATES_ONLY)) - {"backups", "images", "block_pools", "quotas", "routers", "logs"}
    from_others = frozenset() if BESIDE in wanted else for_gates
    read = partial(read_exactly, timeout_s=timeout_s)
    tasks = {
        d.name: partial(read, d, from_others, stopping=stopping and same_datanodes(deployment, stopping, d))
        for d in deployment.beside
    }
    tasks[deployment.name] = partial(read, deployment, wanted, stopping=stopping)
    results = read_all(tasks, timeout_s=timeout_s * 1.1)
    own, *beside = (
        results.values.get(d.name) or unread_state(d, results.unread[d.name]) for d in (deployment, *deployment.beside)
    )
    return replace(own, beside=tuple(beside))


def _with_dependencies(readings: frozenset[str]) -> frozenset[str]:
    wanted = readings & (ALL | GATES_ONLY)
    if COUNTS_ONLY not in readings and wanted & {"replicated_blocks", "ec_groups"}:
        # These fields explain counts that are not zero. A survey already names the degraded blocks.
        wanted |= {"datanodes", *BLOCK_NAME_FIELDS} - ({"degraded_blocks"} if "survey" in wanted else set())
    if BESIDE in readings and "survey" not in wanted:
        wanted |= {BESIDE}
    return wanted


def unread_state(deployment: Deployment, why: str) -> HdfsState:
    """Return the state of a nameservice that returned nothing in time."""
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
    """Collect only these fields and the NameNodes.

    The `watched` DataNodes are always probed. `stopping` limits the block survey to these instances.
    """
    settings = deployment.settings
    # Without quota directories the field is known to be empty, even while no NameNode is active.
    wanted = (readings | {"namenodes"}) - (frozenset() if settings.quota_dirs else {"quotas"})
    base = HdfsState(
        cluster=deployment.cluster,
        taken_at=datetime.now(UTC),
        nameservice=settings.nameservice,
        expected=expected_instances(deployment),
        backup_policy=snapshot_policy(settings),
        quotas=None if settings.quota_dirs else (),
        routers=None if settings.routers else (),
    )
    request = Request(deployment, base, wanted, stopping, time.monotonic(), timeout_s)
    results = read_all(_server_tasks(request) | _cluster_tasks(request), timeout_s=timeout_s)
    state = _add_cluster_results(_assemble_servers(request, results), request, results)
    if state.datanodes is not None:
        names = watched | _datanodes_to_probe(state) if "datanode_probes" in wanted else _absent_datanodes(state)
        state = _add_probes(state, _probes(state, deployment, names, min(request.left_s, request_timeout(PROBE_S))))
    if "logs" in wanted:
        state = _add_hosts_files_if_needed(state, deployment, request.left_s / 2)
        state = replace(state, logs=_logs(state, deployment, request.left_s))
    return replace(state, unread={**state.unread, **_server_errors(state)})


def _server_tasks(request: Request) -> dict[str, Callable[[], Any]]:
    """Return one task per NameNode, failover controller and JournalNode, keyed by `ROLE INSTANCE`."""
    tasks: dict[str, Callable[[], Any]] = {}
    for server in request.servers("namenode"):
        tasks[f"namenode {server.instance.name}"] = partial(read_namenode, server, request)
    for server in request.servers("zkfc") if "zkfcs" in request.wanted else ():
        tasks[f"zkfc {server.instance.name}"] = partial(read_zkfc, server)
    for server in request.servers("journalnode") if "journalnodes" in request.wanted else ():
        name, address = server.instance.name, server.instance.host.address
        tasks[f"journalnode {name}"] = partial(read_journalnode, server, journal_id(server.settings))
        if not is_ip(address):  # The active NameNode names JournalNodes by IP address (IPCLoggerChannel.toString).
            tasks[f"address {name}"] = partial(addresses_of, address)
    return tasks


def _cluster_tasks(request: Request) -> dict[str, Callable[[], Any]]:
    """Return the tasks for images, block pools and routers."""
    settings, timeout_s = request.deployment.settings, request.timeout_s
    tasks: dict[str, Callable[[], Any]] = {}
    if "images" in request.wanted:
        tasks["images"] = partial(image_snapshots, request.deployment, timeout_s=timeout_s)
    if "block_pools" in request.wanted:
        datanodes, pools_s = request.servers("datanode"), timeout_s * MARGIN
        if BESIDE in request.wanted:
            # A hung DataNode must leave enough time for the probe that detects it.
            datanodes, pools_s = (
                datanodes[:: len(datanodes) // PROBE_ALL_LIMIT + 1],
                min(PROBE_S, timeout_s * SCAN_SHARE),
            )
        tasks["block_pools"] = partial(read_block_pools, datanodes, timeout_s=pools_s)
    if "routers" in request.wanted:
        tasks |= {f"router {r}": partial(read_router, r, settings, timeout_s * MARGIN) for r in settings.routers}
    return tasks


def _assemble_servers(request: Request, results: Collected) -> HdfsState:
    def records(role: RoleName, timed_out: Callable[..., Any]) -> list[Any]:
        keys = {e.name: f"{role} {e.name}" for e in request.base.expected_of(role)}
        return [
            results.values.get(key) or timed_out(instance=name, error=results.unread[key]) for name, key in keys.items()
        ]

    expected = tuple(
        replace(e, ips=tuple(sorted(results.values.get(f"address {e.name}", ())))) for e in request.base.expected or ()
    )
    answers = records("namenode", _timed_out_namenode)
    state = replace(request.base, expected=expected, namenodes=tuple(a.state for a in answers))
    state = _add_active_fields(state, answers, request.wanted)
    if "zkfcs" in request.wanted:
        state = replace(state, zkfcs=tuple(records("zkfc", partial(ZkfcState, error_kind="silent"))))
    if "journalnodes" in request.wanted:
        state = replace(
            state, journalnodes=tuple(records("journalnode", partial(JournalNodeState, error_kind="silent")))
        )
    return state


def _add_cluster_results(state: HdfsState, request: Request, results: Collected) -> HdfsState:
    names: list[str] = [name for name in ("images", "block_pools") if name in request.wanted]
    fields: dict[str, Any] = {name: results.values.get(name) for name in names}
    if "routers" in request.wanted:
        fields["routers"] = tuple(
            results.values.get(f"router {r}") or RouterState(address=r, error=results.unread[f"router {r}"])
            for r in request.deployment.settings.routers
        )
    errors = {name: results.unread[name] for name in names if name in results.unread}
    return replace(state, **fields, unread={**state.unread, **errors})


def _timed_out_namenode(instance: str, error: str) -> NameNodeResult:
    return NameNodeResult(NameNodeState(instance=instance, error=error, error_kind="silent"))


def error_kind(error: BdopsError) -> ErrorKind:
    """Classify what an error shows about the server: not running, responding, rejecting the login, or silent."""
    if isinstance(error, NotListening):
        return "not_running"
    # Login errors have their own codes. Kerberos may have failed before the server was contacted.
    if isinstance(error, ConfigError) or error.code.startswith(("KERBEROS_", "HADOOP_KERBEROS", NO_NAME)):
        return "refused"
    return "answered" if isinstance(error, (RemoteError, NotAuthorised)) else "silent"


def journal_id(settings: Settings) -> str:
    return settings.journal_id or settings.nameservice


def expected_instances(deployment: Deployment) -> tuple[ExpectedInstance, ...]:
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
class NameNodeResult:
    """A NameNode's own state, the fields that it provided, and the errors of the others."""

    state: NameNodeState
    readings: dict[str, Any] = field(default_factory=dict)
    unread: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Request:
    """The fields to collect within `timeout_s` of the monotonic time `started`."""

    deployment: Deployment
    base: HdfsState
    wanted: frozenset[str]
    stopping: frozenset[str] | None
    started: float
    timeout_s: float

    @property
    def left_s(self) -> float:
        return self.started + self.timeout_s - time.monotonic()

    def servers(self, role: RoleName) -> tuple[Server, ...]:
        limit_s = self.timeout_s * MARGIN
        return tuple(
            Server(i, role, limit_s, self.started + limit_s) for i in self.deployment.instances if role in i.roles
        )


def deferred_readings(namenode: NameNodeState, wanted: Collection[str]) -> dict[str, str]:
    """Return the fields to skip because the NameNode is overloaded, each with the reason."""
    if (namenode.rpc_wait_ms or 0) < OVERLOADED_MS:
        return {}
    why = f"skipped, because calls wait {format_duration((namenode.rpc_wait_ms or 0) / 1000)} in the NameNode's queue"
    return dict.fromkeys(sorted(DEFERRABLE.intersection(wanted)), why)


def read_namenode(server: Server, request: Request) -> NameNodeResult:
    """Collect a NameNode's own state and, from the active one, the fields of the whole nameservice."""
    with server.rpc() as connection, server.http() as http:
        namenode = NameNode(connection)
        state = NameNodeState(instance=server.instance.name)
        try:
            status = namenode.service_status()
            safe_mode = namenode.in_safe_mode()
        except BdopsError as e:
            # Only superusers may query the HA state.
            kind = "refused" if isinstance(e, NotAuthorised) else error_kind(e)
            starting = starting_state(state, http) if kind == "not_running" else None
            return NameNodeResult(starting or replace(state, error=describe_error(e), error_kind=kind))
        state = replace(
            state, state=status.state, ready=status.ready, not_ready_reason=status.not_ready_reason, safe_mode=safe_mode
        )
        state, pages, clock = _read_jmx(state, http)
        if server.settings.security == "kerberos":
            state = replace(
                state, open_web=allows_anonymous(server.instance, timeout_s=server.timeout_s, until=server.until)
            )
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
        return _read_fields(state, source, request.wanted)


def _read_jmx(state: NameNodeState, http: HttpServer) -> tuple[NameNodeState, dict[str, parse.Bean], datetime | None]:
    """Return the state with its JMX fields, the beans that could be read, and the NameNode's clock."""
    pages: dict[str, parse.Bean] = {}
    clock: datetime | None = None
    try:
        for bean in (parse.NAMENODE_INFO, parse.NAMESYSTEM_STATE, parse.NAMESYSTEM, parse.MEMORY):
            pages[bean], clock = http.bean(bean)
        for bean in (parse.EC_GROUPS, parse.NAMENODE_STATUS, parse.JVM):
            with suppress(StateUnknown):  # Hadoop 2 has no erasure coding.
                pages[bean], clock = http.bean(bean)
        state = _add_jmx_fields(state, pages)
        wait_ms, waiting = parse.rpc_queue(http.beans(parse.RPC_ACTIVITY)[0])
        state = replace(state, rpc_wait_ms=wait_ms, rpc_waiting=waiting)
    except (BdopsError, ValueError, KeyError, TypeError) as e:
        state = replace(state, http_error=describe_error(e))
    return state, pages, clock


def _read_fields(state: NameNodeState, source: ActiveSource, wanted: frozenset[str]) -> NameNodeResult:
    readings: dict[str, Any] = {}
    unread = deferred_readings(state, wanted)
    # A standby also receives all heartbeats, so the DataNodes are known even when no NameNode is active.
    for name in ACTIVE_FIELDS if state.state == "active" else ("datanodes",):
        if name not in wanted or name in unread:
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
    return NameNodeResult(state, readings, unread)


def starting_state(state: NameNodeState, http: HttpServer) -> NameNodeState | None:
    """Query the web server of a NameNode whose RPC port is closed. Return None if the NameNode is not running.

    It is either still starting, or the inventory has the wrong RPC port. In both cases it is not down.
    """
    try:
        phase = parse.startup_phase(http.bean(parse.STARTUP)[0])
        used, largest = parse.heap(http.bean(parse.MEMORY)[0])
    except (BdopsError, ValueError, TypeError):
        return None
    if phase is None:
        why = "its web server responds, but nothing listens on its RPC port. Check `rpc_port` in the inventory"
        return replace(state, error=why, error_kind="silent")
    return replace(
        state,
        state="initializing",
        ready=False,
        not_ready_reason=phase,
        heap_used_bytes=used,
        heap_max_bytes=largest,
    )


def _add_jmx_fields(state: NameNodeState, pages: dict[str, parse.Bean]) -> NameNodeState:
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
    """Return the block pools of all DataNodes that respond. Raises StateUnknown if none does."""

    def query(server: Server) -> dict[str, set[str]]:
        with server.http() as http:
            return parse.block_pools(http.bean(parse.DATANODE_INFO)[0])

    results = read_all({s.instance.name: partial(query, s) for s in datanodes}, timeout_s=timeout_s)
    if datanodes and not results.values:
        raise StateUnknown(f"no DataNode reports its block pools: {next(iter(results.unread.values()))}")
    pools: dict[str, set[str]] = {}
    for node_pools in results.values.values():
        for pool, hosts in node_pools.items():
            pools.setdefault(pool, set()).update(hosts)
    return tuple(BlockPool(id=pool, namenodes=tuple(sorted(hosts))) for pool, hosts in sorted(pools.items()))


def read_router(address: str, settings: Settings, timeout_s: float) -> RouterState:
    """Query a federation router at the `host:port` of its web server. Raises BdopsError."""
    host, _, port = address.rpartition(":")
    if not host or not port.isdigit():
        raise StateUnknown(f"{address} is not host:port; see `routers` in the inventory")
    login = connections.negotiation(settings, lambda: host, timeout_s=timeout_s)
    tls = settings.web_tls
    with HttpServer(host, int(port), user=settings.user, timeout_s=timeout_s, tls=tls, negotiate=login) as http:
        bean, _ = http.bean(parse.ROUTER)
    return RouterState(address=address, status=bean.get("RouterStatus"), without_active=parse.without_active(bean))


def read_zkfc(server: Server) -> ZkfcState:
    state = ZkfcState(instance=server.instance.name)
    try:
        # Any response, even an exception, shows that the controller runs.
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
            # With Kerberos it accepts calls only from NameNodes, but its web server has the same data.
            if e.code != NotAuthorised.default_code:
                return replace(state, error=describe_error(e), error_kind=error_kind(e))
        try:
            bean, _ = http.bean(parse.journal_bean(journal))
            with suppress(StateUnknown):
                state = replace(state, version=parse.journalnode_version(http.bean(parse.JOURNALNODE_INFO)[0]))
            return replace(
                state,
                promised_epoch=int(bean["LastPromisedEpoch"]) if state.promised_epoch is None else state.promised_epoch,
                last_txid=int(bean["LastWrittenTxId"]),
                txns_written=int(bean["TxnsWritten"]),
            )
        except (BdopsError, ValueError, KeyError, TypeError) as e:
            return replace(state, http_error=describe_error(e))


def _add_active_fields(state: HdfsState, answers: list[NameNodeResult], wanted: Iterable[str]) -> HdfsState:
    """Add the active NameNode's fields. If two are active, use the one with the newer transaction."""
    active = [a for a in answers if a.state.state == "active"]
    if active:
        best = max(active, key=lambda a: a.state.last_txid or 0)
        state = replace(state, **best.readings, unread={**state.unread, **best.unread})
        if state.datanodes is None and (spare := next((a for a in answers if "datanodes" in a.readings), None)):
            state = replace(state, datanodes=spare.readings["datanodes"])
        return state
    readings: dict[str, Any] = next((a.readings for a in answers if a.readings), {})
    missing = [name for name in ACTIVE_FIELDS if name in wanted and name not in readings]
    any_responded = any(a.state.state for a in answers)
    why = (
        "no NameNode is active"
        if any_responded
        else "no NameNode responds"
        if answers
        else "the inventory has no NameNode"
    )
    return replace(state, **readings, unread={**state.unread, **dict.fromkeys(missing, why)})


def _absent_datanodes(state: HdfsState) -> frozenset[str]:
    """Return the inventory's DataNodes that are stale, dead, unregistered or decommissioned."""
    serving = (d for d in state.datanodes or () if d.live and d.admin_state != "decommissioned")
    fresh = (d for d in serving if (d.contact_age_s or 0) < STALE_S)
    names = {e.name for d in fresh if (e := instance_of(state, d))}
    return frozenset(e.name for e in state.expected_of("datanode")) - names


def _datanodes_to_probe(state: HdfsState) -> frozenset[str]:
    """Return the DataNodes to probe: all in a small cluster, and otherwise those without a fresh heartbeat."""
    names = frozenset(e.name for e in state.expected_of("datanode"))
    if len(names) <= PROBE_ALL_LIMIT:
        return names
    view = HdfsView(state)
    fresh = {
        name
        for name, d in view.datanodes.items()
        if d.live
        and d.admin_state != "decommissioned"
        and d.contact_age_s is not None
        and d.contact_age_s <= FRESH_HEARTBEAT_S
    }
    return names - fresh


def _probes(
    state: HdfsState, deployment: Deployment, names: frozenset[str], left_s: float
) -> tuple[DataNodeProbe, ...]:
    """Query these DataNodes directly."""
    by_name = {i.name: i for i in deployment.instances if i.name in names}
    limit_s = max(0.05, left_s * MARGIN)
    until = time.monotonic() + limit_s

    def probe(name: str) -> DataNodeProbe:
        try:
            with Server(by_name[name], "datanode", limit_s, until).rpc() as connection:
                return DataNodeProbe(instance=name, uptime_s=DataNodeServer(connection).info().uptime_s)
        except BdopsError as e:
            return DataNodeProbe(instance=name, error=describe_error(e), error_kind=error_kind(e))

    results = read_all({name: partial(probe, name) for name in sorted(by_name)}, timeout_s=max(0.1, left_s))
    late = {n: DataNodeProbe(instance=n, error=why, error_kind="silent") for n, why in results.unread.items()}
    return tuple(results.values.get(name) or late[name] for name in sorted(by_name))


def _logs(state: HdfsState, deployment: Deployment, left_s: float) -> tuple[ServerLog, ...] | None:
    """Read the logs of the servers that are down. Return None if too little time is left."""
    removed = {e.name for e in state.expected_of("datanode") if is_excluded(state, f"{e.address}:{e.port}")}
    down = HdfsView(state).needing_logs - removed
    if not down:
        return ()
    if left_s < MIN_SSH_S:
        return None
    from bdops.collect.server_logs import read_logs  # A healthy cluster needs no SSH.

    return read_logs(deployment, down, LOG_RULES, timeout_s=left_s * MARGIN)


def _add_hosts_files_if_needed(state: HdfsState, deployment: Deployment, left_s: float) -> HdfsState:
    """The files need SSH, so they are read only if a DataNode is out of service or unknown to the NameNode."""
    unknown = state.datanodes is not None and len(HdfsView(state).datanodes) < len(state.expected_of("datanode"))
    if left_s < MIN_SSH_S or not (unknown or any(n.out_of_service for n in state.namenodes or ())):
        return state
    from bdops.components.hdfs.operations.decommission.maintenance import add_hosts_files

    return add_hosts_files(state, deployment, timeout_s=left_s * MARGIN)


def _add_probes(state: HdfsState, probes: tuple[DataNodeProbe, ...]) -> HdfsState:
    """Add the probes to the state, and their results to the records of dead DataNodes."""
    by_name = {p.instance: p for p in probes}

    def with_result(datanode: DataNodeState) -> DataNodeState:
        expected = None if datanode.live else instance_of(state, datanode)
        probe = by_name.get(expected.name) if expected else None
        if probe is None:
            return datanode
        runs = f"it runs (up for {probe.uptime_s} s), but its heartbeats do not reach the NameNode"
        return replace(datanode, probe=probe.error or runs)

    return replace(state, datanodes=tuple(with_result(d) for d in state.datanodes or ()), datanode_probes=probes)


def _server_errors(state: HdfsState) -> dict[str, str]:
    errors: dict[str, str] = {}
    for reading in ("namenodes", "zkfcs", "journalnodes"):
        for server in getattr(state, reading) or ():
            problem = server.error or getattr(server, "http_error", None)
            if problem:
                errors[f"{reading}/{server.instance}"] = problem
    return errors
