"""What the FEs of a made-up Doris cluster answer, in the words of three releases.

The columns, formats and errors are written from Doris's source and documents, not recorded from a server:
`FrontendsProcNode`, `BackendsProcDir`, `BackendProcNode`, `StatisticProcDir`, `TabletHealthProcDir`,
`TabletSchedulerDetailProcDir`, `TablesProcDir`, `PartitionsProcDir`, `Repository`, `MetricRepo`, `DbsProcDir`,
`TransProcDir`, `RoutineLoadsNameProcDir`, `SchemaChangeProcDir`, `ShowBackupStmt` and `ShowDynamicPartitionStmt`.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta, timezone

RELEASES = ("0.15", "1.2", "3.0")
ZONE = timezone(timedelta(hours=8))
NULL = "\\N"

FRONTENDS = {
    "0.15": "Name IP EditLogPort HttpPort QueryPort RpcPort Role IsMaster ClusterId Join Alive ReplayedJournalId "
    "LastHeartbeat IsHelper ErrMsg Version CurrentConnected",
    "3.0": "Name Host EditLogPort HttpPort QueryPort RpcPort ArrowFlightSqlPort Role IsMaster ClusterId Join Alive "
    "ReplayedJournalId LastStartTime LastHeartbeat IsHelper ErrMsg Version CurrentConnected",
}
BACKENDS = {
    "0.15": "BackendId Cluster IP HeartbeatPort BePort HttpPort BrpcPort LastStartTime LastHeartbeat Alive "
    "SystemDecommissioned ClusterDecommissioned TabletNum DataUsedCapacity AvailCapacity TotalCapacity UsedPct "
    "MaxDiskUsedPct Tag ErrMsg Version Status",
    "3.0": "BackendId Host HeartbeatPort BePort HttpPort BrpcPort ArrowFlightSqlPort LastStartTime LastHeartbeat Alive "
    "SystemDecommissioned TabletNum DataUsedCapacity TrashUsedCapacity AvailCapacity TotalCapacity UsedPct "
    "MaxDiskUsedPct RemoteUsedCapacity Tag ErrMsg Version Status HeartbeatFailureCounter CpuCores Memory NodeRole",
}
DISKS = "RootPath DataUsedCapacity OtherUsedCapacity AvailCapacity TotalCapacity TotalUsedPct State PathHash"
STATISTIC = "DbId DbName TableNum PartitionNum IndexNum TabletNum ReplicaNum"
KINDS = (
    "ReplicaMissing VersionIncomplete ReplicaRelocating Redundant ReplicaMissingForTag ForceRedundant ColocateMismatch "
    "ColocateRedundant NeedFurtherRepair Unrecoverable ReplicaCompactionTooSlow Inconsistent Oversize"
)
SCHEDULED = "TabletId Type Medium Status State SrcBe DestBe Create LstSched LstVisit Finished FailedSched ErrMsg"
JOBS = {
    "schema_change": "JobId TableName CreateTime FinishTime IndexName TransactionId State Msg Progress",
    "rollup": "JobId TableName CreateTime FinishTime RollupIndexName TransactionId State Msg Progress",
    "BUILD INDEX": "JobId TableName PartitionName AlterInvertedIndexes CreateTime FinishTime State Msg Progress",
    "BACKUP": "JobId SnapshotName State CreateTime FinishedTime TaskErrMsg Status",
    "RESTORE": "JobId Label State CreateTime FinishedTime TaskErrMsg Status",
    "DYNAMIC PARTITION TABLES": "TableName Enable LastSchedulerTime State LastCreatePartitionMsg LastDropPartitionMsg",
    "LOAD": "JobId Label State Type CreateTime",
}

Answer = tuple[list[list[str]], list[str]]


class Refusal(Exception):
    """An error of Doris, in its words."""


@dataclass
class Fe:
    port: int
    role: str = "FOLLOWER"
    runs: bool = True
    heard: bool | None = None
    """Whether the master has it alive, where that is not whether it runs."""
    listed: bool = True
    joined: bool = True
    hangs: bool = False
    hangs_after_login: bool = False
    hangs_at: str | None = None
    """The one statement that it does not answer."""
    full: bool = False
    follows: str | None = None
    behind: int = 3
    connections: int = 12
    most_connections: int = 100
    """Of one user at once."""
    sessions: set[object] = field(default_factory=set)
    queries_s: tuple[int, ...] = ()
    """For how long each of its queries has run."""
    alters_s: tuple[int, ...] = ()
    """The same of statements that run on no BE."""
    old_heap: int = 2**30
    config: dict[str, str] = field(default_factory=dict)


@dataclass
class Be:
    id: int
    port: int
    runs: bool = True
    heard: bool | None = None
    draining: bool = False
    stopping: bool = False
    tablets: int = 240
    disks: dict[str, float | None] = field(default_factory=lambda: {"/data/1": 41.5, "/data/2": 38.0})
    """How full each is; None: offline."""
    score: int = 7
    memory_gb: int = 20
    open_files: int = 900
    mem_limit: str | None = None
    memz: str = ""
    """None: 90 %, but in bytes in a release that does not tell the host's memory."""
    started_ago_s: float = 86400
    reported_ago_s: float | None = None
    tag: str = '{"location" : "default"}'


def is_alive(server: Fe | Be) -> bool:
    return server.runs if server.heard is None else server.heard


def clock(ago_s: float, form: str = "%Y-%m-%d %H:%M:%S") -> str:
    return (datetime.now(UTC) - timedelta(seconds=ago_s)).astimezone(ZONE).strftime(form)


def table(columns: str, rows: Iterable[Mapping[str, object]]) -> Answer:
    def text(value: object) -> str:
        return str(value).lower() if isinstance(value, bool) else str(value)

    return [[text(row.get(name, "0")) for name in columns.split()] for row in rows], columns.split()


@dataclass
class Cluster:
    """Healthy as it is made. Tests change it before it is served."""

    release: str
    host: str = "127.0.0.1"
    master: str | None = "fe2"
    frontends: dict[str, Fe] = field(default_factory=lambda: {f"fe{n}": Fe(9010 + n) for n in (1, 2, 3)})
    backends: dict[str, Be] = field(default_factory=lambda: {f"be{n}": Be(10000 + n, 9050 + n) for n in (1, 2, 3, 4)})
    wrong: dict[str, list[int]] = field(default_factory=dict)
    """The tablets of the database `shop` that are not healthy, by kind."""
    tables: dict[str, tuple[int, tuple[str, ...]]] = field(default_factory=lambda: {"orders": (3, ())})
    """The replicas of each table's weakest partition, and the BEs that hold it."""
    temporary: tuple[int, ...] = ()
    """The replicas of each table's temporary partitions. One of them is on be1."""
    allocation: str = ""
    """The `ReplicaAllocation` of all partitions, where it is not the default."""
    views: dict[str, str | None] = field(default_factory=dict)
    """The tables that are materialized views, with the status of one replica. None: it is refused."""
    table_states: dict[str, str] = field(default_factory=dict)
    groups: dict[str, str] = field(default_factory=dict)
    """Colocation groups, each with why it is not stable."""
    database_of_groups: int = 11
    dropped_backends: tuple[int, ...] = ()
    """Ids that these groups still have."""
    scheduled: list[tuple[str, str, float]] = field(default_factory=list)
    """The state of each repair, its error, and how many seconds ago it was so."""
    images: dict[str, tuple[int, int]] = field(default_factory=lambda: {"image_write": (4, 0), "image_push": (8, 0)})
    backups_ago_s: tuple[float, ...] = (3 * 86400, 3.5 * 3600)
    transactions: list[tuple[str, float, str]] = field(default_factory=list)
    """The status of each running one, how many seconds ago it was begun and committed, and its error."""
    ended: list[tuple[str, float, str]] = field(default_factory=lambda: [("VISIBLE", 30, "")])
    """The same of those that have ended, the newest first."""
    jobs: dict[str, list[tuple[str, float, str]] | None] = field(default_factory=dict)
    """The same of the jobs of the table `orders`, by the keys of JOBS, the oldest first. None: it is refused."""
    min_load_replica_num: int = -1
    routine_columns: dict[str, str] = field(default_factory=dict)
    routine_loads: list[tuple[str, str]] = field(default_factory=lambda: [("CANCELLED", "old"), ("RUNNING", "")])
    """The state and the reason of each job of the name `clicks`."""
    dropped: list[tuple[str, str, int]] = field(default_factory=list)
    """The type, the name and the GB of each entry in the recycle bin."""
    usage: dict[str, object] = field(default_factory=dict)
    """Columns of `/dbs` that are not as usual."""
    time_zone: str | None = "CST"
    """The data that the stand-in serves. Its times are in ZONE."""
    java_zone: str = "Asia/Shanghai"
    heard_ago_s: float = 3
    http_login: bool = False
    asked: list[str] = field(default_factory=list)

    def answer(self, name: str, statement: str, *, forwards: bool, is_admin: bool) -> Answer:
        """Of the FE `name`. Raises Refusal."""
        is_new = self.release == "3.0"
        if statement == "SHOW VARIABLES LIKE 'time_zone'" and self.time_zone:
            return table("Variable_name Value", [{"Variable_name": "time_zone", "Value": self.time_zone}])
        if statement == "SHOW VARIABLES LIKE 'system_time_zone'":
            return table("Variable_name Value", [{"Variable_name": "system_time_zone", "Value": self.java_zone}])
        if statement == "SHOW VARIABLES LIKE '%all_fe%'":
            return table(
                "Variable_name Value", [{"Variable_name": "show_all_fe_connection", "Value": "false"}] * is_new
            )
        if statement == "SHOW PROCESSLIST" and not forwards:
            fe = self.frontends[name]
            busy = [("Query", s) for s in (*fe.queries_s, *fe.alters_s, 0)]
            rows = (
                {"Id": n, "User": "ana", "Command": command, "Time": s, "QueryId": f"5e1-{n}", "Info": "s3cret"}
                for n, (command, s) in enumerate((*busy, ("Sleep", 99_999)))
            )
            return table(f"Id User Host Db Command Time State {'QueryId ' * is_new}Info", rows)
        if statement.startswith("ADMIN ") == is_new and re.search("FRONTEND CONFIG|SHOW REPLICA", statement):
            raise Refusal("Syntax error in line 1")
        statement = statement.removeprefix("ADMIN ")
        if not is_admin and not (is_new and statement in ("SHOW FRONTENDS", "SHOW BACKENDS")):
            raise Refusal("Access denied; you need (at least one of) the ADMIN privilege(s) for this operation")
        master = self.frontends[name].follows or self.master
        if forwards and not (master and self.frontends[master].runs):
            raise Refusal("Failed to get master client.")
        if statement == "SHOW FRONTENDS":
            return self._frontends(name, master)
        if statement == "SHOW FRONTEND CONFIG":
            usual = {"disable_balance": "false", "qe_max_connection": "1024", "auth_token": "s3cret"}
            config = {**usual, **self.frontends[master if forwards and master else name].config}
            return table(
                "Key Value Type IsMutable MasterOnly Comment", ({"Key": k, "Value": v} for k, v in config.items())
            )
        if statement == "SHOW PROC '/current_query_stmts'" and not forwards:
            queries = (
                {"QueryId": f"5e1-{n}", "ConnectionId": n, "User": "ana", "ExecTime": 1000 * s, "Statement": "s3cret"}
                for n, s in enumerate(self.frontends[name].queries_s)
            )
            return table("QueryId ConnectionId User ExecTime Statement", queries)
        assert forwards or name == master, f"only the master knows the answer to {statement}"
        return self._of_master(statement)

    def _of_master(self, statement: str) -> Answer:
        if statement == "SHOW BACKENDS":
            return self._backends()
        if statement == "SHOW CATALOG RECYCLE BIN" and self.release != "0.15":
            dropped = ({"Type": kind, "Name": name, "DataSize": f"{gb}.000 GB"} for kind, name, gb in self.dropped)
            return table("Type Name DbId TableId PartitionId DropTime" + " DataSize" * (self.release == "3.0"), dropped)
        if match := re.fullmatch(r"SHOW PROC '/(.*)'", statement):
            return self._proc(match[1].split("/"))
        if statement.startswith("SHOW CREATE TABLE "):
            own = f',\n"min_load_replica_num" = "{self.min_load_replica_num}"' * (self.release == "3.0")
            text = f'CREATE TABLE `t` (`id` int)\nPROPERTIES (\n"in_memory" = "false"{own}\n);'
            return [["t", text]], ["Table", "Create Table"]
        if match := re.fullmatch(
            r"SHOW REPLICA DISTRIBUTION FROM `shop`\.`(.*?)`( TEMPORARY PARTITION .`t`.)?", statement
        ):
            holders = ("be1",) if match[2] else self.tables[match[1]][1]
            rows = ({"BackendId": be.id, "ReplicaNum": 8 * (name in holders)} for name, be in self.backends.items())
            return table("BackendId ReplicaNum ReplicaSize NumGraph NumPercent", rows)
        if (match := re.fullmatch(r"SHOW REPLICA STATUS FROM `shop`\.`(.*)`", statement)) and self.views[match[1]]:
            cells, columns = table("TabletId State Status", [{"Status": s} for s in ("OK", "OK", self.views[match[1]])])
            is_short = self.release == "3.0" and self.views[match[1]] == "MISSING"  # MetadataViewer.getTabletStatus
            return [*cells[:-1], ["0", "MISSING"] if is_short else cells[-1]], columns
        if match := re.fullmatch(r"SHOW (.*) FROM `shop`(?: WHERE STATE = 'PENDING')?", statement):
            return self._jobs(match[1])
        if statement == "SHOW SNAPSHOT ON `nightly`":
            times = "\n".join(clock(ago_s, "%Y-%m-%d-%H-%M-%S") for ago_s in self.backups_ago_s)
            rows = [
                {"Snapshot": "shop", "Timestamp": times or "Invalid: __info_2026-01-01-00-00-00.part", "Status": "OK"},
                {"Snapshot": "half", "Timestamp": NULL, "Status": "ERROR: No info file found"},
            ]
            return table("Snapshot Timestamp Status", rows)
        raise Refusal("Repository does not exist" if "SNAPSHOT" in statement else "Syntax error in line 1")

    def _member(self, server: Fe | Be) -> dict[str, object]:
        alive = is_alive(server)
        return {
            "IP": self.host,
            "Host": self.host,
            "Alive": alive,
            "LastStartTime": clock(86400),
            "LastHeartbeat": clock(self.heard_ago_s if alive else 1500),
            "ErrMsg": "" if alive else "java.net.ConnectException: Connection refused",
            "Version": f"doris-{self.release}.3-rc01-62a58bf",
        }

    def _frontends(self, asked: str, master: str | None) -> Answer:
        rows = (
            {
                **self._member(fe),
                "EditLogPort": fe.port,
                "Role": fe.role,
                "IsMaster": name == master,
                "Join": fe.joined and master is not None,
                "ReplayedJournalId": 900_000 - (0 if name == master else fe.behind),
                "CurrentConnected": "Yes" if name == asked else "No",
            }
            for name, fe in self.frontends.items()
            if fe.listed or name == asked
        )
        return table(FRONTENDS.get(self.release, FRONTENDS["0.15"]), rows)

    def _backends(self) -> Answer:
        rows = (
            {
                **self._member(be),
                "BackendId": be.id,
                "HeartbeatPort": be.port,
                "SystemDecommissioned": be.draining,
                "TabletNum": be.tablets,
                "AvailCapacity": "1.500 TB" if be.disks else "1.000 B",
                "TotalCapacity": "3.000 TB" if be.disks else ".000 ",
                "MaxDiskUsedPct": f"{max((used or 0 for used in be.disks.values()), default=0):.2f} %",
                "Tag": be.tag,
                "Memory": "64.00 GB",
                "LastStartTime": clock(be.started_ago_s),
                "Status": f'{{"lastSuccessReportTabletsTime":"{clock(be.reported_ago_s or 5)}"'
                + ',"isShutdown":true' * be.stopping
                + "}",
            }
            for be in self.backends.values()
        )
        return table(BACKENDS.get(self.release, BACKENDS["0.15"]), rows)

    def _proc(self, path: list[str]) -> Answer:
        shop = {"DbId": 11, "DbName": "shop" if self.release == "3.0" else "default_cluster:shop", "TabletNum": 320}
        total = {"DbId": "Total", "DbName": 1, "TabletNum": 320}  # and 0 of all else, as some releases add it up
        is_old = self.release == "0.15"
        unhealthy = (
            "ReplicaMissing",
            "VersionIncomplete",
            "ReplicaRelocating",
            "ColocateMismatch",
            "ColocateRedundant",
        )
        old = {
            "Unhealthy": [tablet for kind in unhealthy for tablet in self.wrong.get(kind, ())],
            "Inconsistent": self.wrong.get("Inconsistent", []),
            "Cloning": [],
            "Bad": self.wrong.get("Unrecoverable", []),
        }
        kinds = old if is_old else {kind: [] for kind in KINDS.split()} | self.wrong
        match path:
            case ["statistic"]:
                counts = {f"{kind}TabletNum": len(ids) for kind, ids in old.items()} if is_old else {}
                return table(" ".join((STATISTIC, *counts)), [shop | counts | {"ReplicaNum": 960}, total])
            case ["cluster_health", "tablet_health"] if not is_old:
                counts = {f"{kind}Num": len(ids) for kind, ids in kinds.items()}
                healthy = {"HealthyNum": 320 - sum(counts.values())}
                return table(" ".join((*shop, *healthy, *counts)), [shop | healthy | counts, total])
            case ["statistic", "11"] | ["cluster_health", "tablet_health", "11"] if (path[0] == "statistic") == is_old:
                ids = {f"{kind}Tablets": ",".join(map(str, ids)) for kind, ids in kinds.items()}
                return table(" ".join(ids), [ids])
            case ["backends", number]:
                (be,) = (be for be in self.backends.values() if str(be.id) == number)
                rows = (
                    {"RootPath": root, "AvailCapacity": "120.000 GB", "TotalCapacity": "1.500 TB"}
                    | {"TotalUsedPct": f"{used or 0:.2f} %", "State": "OFFLINE" if used is None else "ONLINE"}
                    for root, used in be.disks.items()
                )
                return table(DISKS, rows)
            case ["cluster_balance", which]:
                return self._scheduled(which)
            case ["colocation_group", _]:
                ids = ", ".join(map(str, (*(be.id for be in self.backends.values()), *self.dropped_backends)))
                column = "BackendIds" if is_old else '{"location":"default"}'
                return table(f"BucketIndex {column}", [{"BucketIndex": 0, column: ids}])
            case ["colocation_group"]:
                groups = (
                    {
                        "GroupId": f"{self.database_of_groups}.7",
                        "GroupName": name,
                        "IsStable": not error,
                        "ErrorMsg": error,
                    }
                    for name, error in self.groups.items()
                )
                return table("GroupId GroupName TableIds BucketsNum DistCols IsStable ErrorMsg", groups)
            case ["dbs"]:
                more = "" if is_old else " Size ReplicaCount RunningTransactionNum TransactionQuota"
                usual = {"Size": "1.500 TB", "Quota": "1024.000 TB", "ReplicaQuota": 2**30, "TransactionQuota": 1000}
                return table(f"DbId DbName TableNum Quota ReplicaQuota{more}", [shop | usual | self.usage])
            case ["transactions" | "routine_loads", *_]:
                return self._loads(path, shop)
            case ["jobs", "11", kind]:
                return self._jobs(kind)
            case ["dbs", "11"]:
                tables = [
                    {"TableId": n, "TableName": name, "State": self.table_states.get(name, "NORMAL")}
                    | {"Type": "MATERIALIZED_VIEW" if name in self.views else "OLAP"}
                    for n, name in enumerate(self.tables)
                ]
                return table("TableId TableName IndexNum State Type", [*tables, {"TableId": 99, "Type": "VIEW"}])
            case ["dbs", "11", number, "temp_partitions"] if number != "99":
                rows = (
                    {"PartitionName": "t", "ReplicationNum": n, "ReplicaAllocation": f"tag.location.default: {n}"}
                    for n in self.temporary
                )
                return table("PartitionId PartitionName ReplicationNum ReplicaAllocation", rows)
            case ["dbs", "11", number, "partitions"] if number != "99":
                if replicas := list(self.tables.values())[int(number)][0]:
                    return table(
                        "PartitionId Buckets ReplicationNum ReplicaAllocation",
                        [
                            {"ReplicationNum": n, "ReplicaAllocation": self.allocation or f"tag.location.default: {n}"}
                            for n in (max(3, replicas), replicas)
                        ],
                    )
        raise Refusal(f"Proc path '/{'/'.join(path)}' doesn't exist")

    def _loads(self, path: list[str], shop: Mapping[str, object]) -> Answer:
        if path == ["transactions"]:
            if any("cloud_" in be.tag for be in self.backends.values()):
                raise Refusal("Not supported in cloud mode")
            rows = [shop, *[{"DbId": 0, "DbName": "Total"}] * (self.release >= "2")]
            count = {"RunningTransactionNum": len(self.transactions)}
            return table("DbId DbName RunningTransactionNum", ({**row, **count} for row in rows))
        if path[:2] == ["transactions", "0"]:
            raise Refusal("databaseTransactionMgr[0] does not exist")
        if path == ["transactions", "11", "finished"]:
            ended = (
                {"Label": f"ended_{n}", "TransactionStatus": status, "FinishTime": clock(ago_s), "Reason": reason}
                for n, (status, ago_s, reason) in enumerate(self.ended)
            )
            return table("TransactionId Label TransactionStatus FinishTime Reason", ended)
        if path == ["transactions", "11", "running"]:
            running = (
                {"TransactionId": 70 + n, "Label": f"load_{n}", "TransactionStatus": status, "ErrMsg": error}
                | {"CommitTime": clock(ago_s) if status == "COMMITTED" else NULL, "PrepareTime": clock(ago_s)}
                | {"Coordinator": f"BE: {self.host}"}
                for n, (status, ago_s, error) in enumerate(self.transactions)
            )
            return table(
                "TransactionId Label Coordinator TransactionStatus PrepareTime CommitTime Reason ErrMsg", running
            )
        jobs = [
            {**shop, "Name": "clicks", "State": state, "ReasonOfStateChanged": reason, "CustomProperties": "s3cret"}
            | {"PauseTime": clock(7300) if state == "PAUSED" else NULL}
            | self.routine_columns
            for state, reason in self.routine_loads
        ]
        if path == ["routine_loads"]:
            return table("Name Id DbName Statistic TaskStatistic", jobs)
        assert path == ["routine_loads", "clicks"]
        more = " ".join(self.routine_columns)
        return table(f"Id Name PauseTime DbName State CustomProperties ReasonOfStateChanged {more}", jobs)

    def _jobs(self, kind: str) -> Answer:
        if kind == "BUILD INDEX" and self.release < "2":
            raise Refusal("Syntax error in line 1")
        if (jobs := self.jobs.get(kind, [])) is None:
            raise Refusal("Unsupported operation")
        rows = (
            {"JobId": n, "State": state, "Enable": True, "Type": "BROKER", "Progress": NULL, "Status": error or "[OK]"}
            | dict.fromkeys(("TableName", "SnapshotName", "Label"), "orders")
            | dict.fromkeys(("CreateTime", "FinishTime", "FinishedTime", "LastSchedulerTime"), clock(ago_s))
            | {"Msg": error, "LastCreatePartitionMsg": error, "LastDropPartitionMsg": NULL, "TaskErrMsg": ""}
            for n, (state, ago_s, error) in enumerate(jobs)
        )
        return table(JOBS[kind], rows)

    def _scheduled(self, which: str) -> Answer:
        lists = {"PENDING": "pending_tablets", "RUNNING": "running_tablets"}
        rows = (
            {"TabletId": 500 + n, "Type": "REPAIR", "Status": "REPLICA_RELOCATING", "State": state, "ErrMsg": error}
            | {"LstVisit": clock(ago_s), "Finished": NULL if state in lists else clock(ago_s)}
            for n, (state, error, ago_s) in enumerate(self.scheduled)
            if lists.get(state, "history_tablets") == which
        )
        return table(SCHEDULED, rows)

    def metrics(self, name: str) -> str:
        is_master = name == (self.frontends[name].follows or self.master)
        lines = [
            "# HELP doris_fe_connection_total total connections",
            "# TYPE doris_fe_connection_total gauge",
            f"doris_fe_connection_total {self.frontends[name].connections}",
            f'jvm_old_size_bytes{{type="used"}} {self.frontends[name].old_heap}',
            'jvm_old_size_bytes{type="max"} 8589934592',
            "doris_fe_qps 1.0E-4",
            'doris_fe_query_latency_ms{quantile="0.99"} NaN',
            'node_info{type="fe_node_num", state="total"} 3',
        ]
        for step, (well, failed) in self.images.items():
            lines.append(f'doris_fe_{step}{{type="success"}} {well * is_master}')
            lines.append(f'doris_fe_{step}{{type="failed"}} {failed * is_master}')
        for be in self.backends.values():
            lines.append(
                f'doris_fe_tablet_max_compaction_score{{backend="{self.host}:{be.port}"}} {be.score * is_master}'
            )
        lines += ['doris_fe_edit_log{type="current_bytes"} 4096'] * (self.release != "0.15")
        return "\n".join(lines + ['node_info{type="is_master"} 1'] * is_master) + "\n"
