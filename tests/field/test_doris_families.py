"""Doris's troubles by family: what only the master's lists show, hints that follow the state, and its errors."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.engine import WORTH_A_LOOK
from bdops.checks.model import Severity
from bdops.components.doris.component import COMPONENT
from bdops.components.doris.log_lines import LOG_RULES
from bdops.components.doris.state import Commit, Database, Disk, DorisState, Job, Loads, Quota, Repair
from bdops.diagnosis.causes import CauseGraph, find_problems
from bdops.logs.matcher import explain
from tests.field.test_reports_hive_doris import OLAP
from tests.support.doris.answers import clock
from tests.unit.components.doris.test_doris_checks import Change, judged, seen, set_, words, wrong

HOUR = 3600
TOO_MANY = "[E-235]failed to init rowset builder. version count: 2001, exceed limit: 2000, tablet: 15"
LONG = f"{'tablet error: passed on. ' * 40}No space left on device\n\n\t0#  doris::Status::create at status.h:1"


def routine(state: str, **columns: str) -> Change:
    return set_(routine_loads=[(state, "")], routine_columns=columns)


READ: dict[str, tuple[Change, str, str]] = {
    "most loads fail": (set_(ended=[("ABORTED", 60, TOO_MANY)] * 6), "LOADS_FAILING", "larger batches"),
    "the cause ends a long error": (set_(ended=[("ABORTED", 60, LONG)] * 6), "LOADS_FAILING", "df -h"),
    "loads fail in a new way": (set_(ended=[("ABORTED", 60, "odd")] * 6), "LOADS_FAILING", "SHOW TRANSACTION"),
    "a change waits for a load": (
        set_(jobs={"schema_change": [("WAITING_TXN", 2 * HOUR, "")]}, transactions=[("PRECOMMITTED", 3 * HOUR, "")]),
        "JOBS",
        "transaction 70 of shop is PRECOMMITTED",
    ),
    "a rollup does not begin": (set_(jobs={"rollup": [("PENDING", 2 * HOUR, "")]}), "JOBS", "repaired or moved"),
    "a restore does not end": (set_(jobs={"RESTORE": [("DOWNLOADING", 20 * HOUR, "")]}), "JOBS", "/tasks"),
    "a backup failed": (set_(jobs={"BACKUP": [("CANCELLED", 5 * HOUR, "NoSuchBucket")]}), "JOBS", "endpoint"),
    "no partition is made": (
        set_(jobs={"DYNAMIC PARTITION TABLES": [("ERROR", 0, "Failed to find enough backend")]}),
        "JOBS",
        "storage_medium",
    ),
    "a routine load ends no task": (
        routine("RUNNING", Lag='{"0":70,"1":5}', Statistic='{"committedTaskNum":0,"abortedTaskNum":40}'),
        "ROUTINE_LOADS",
        "advertises",
    ),
    "a pause has its cause elsewhere": (routine("PAUSED", OtherMsg=TOO_MANY), "ROUTINE_LOADS", "larger batches"),
    "a routine load was cancelled": (routine("CANCELLED", EndTime=clock(60)), "ROUTINE_LOADS", "Make it anew"),
    "a heap is full": (set_("fe2", old_heap=8 * 10**9), "FE_HEAP", "jmap"),
}


@pytest.mark.parametrize("fault", READ)
def test_a_fault_is_read_and_has_its_own_advice(fault: str, tmp_path: Path) -> None:
    change, code, said = READ[fault]
    state = seen(tmp_path, change)
    assert wrong(state) == {code: "warning"}, words(state)
    assert said in (judged(state)[code].hint or "")


def test_a_busy_cluster_is_ok_and_tells_what_is_worth_a_look(tmp_path: Path) -> None:
    ended = [("ABORTED", 9, "odd"), *[("ABORTED", 9, "User Abort"), ("ABORTED", 2 * HOUR, "old")] * 9]
    jobs = {
        "schema_change": [("CANCELLED", 600, "a first try"), ("RUNNING", 300, "")],
        "rollup": [("CANCELLED", 60, "user cancelled")],
        "BACKUP": [("CANCELLED", 900, "a first try"), ("FINISHED", 60, "")],
        "RESTORE": None,
    }
    state = seen(tmp_path, set_(ended=ended, jobs=jobs), routine("RUNNING", Lag='{"0":9000,"1":-1}'))
    results = judged(state)
    assert wrong(state) == {}
    assert "1 of 1 load failed, such as ended_0: odd" in results["LOADS_FAILING"].summary
    assert "the schema change is RUNNING" in results["JOBS"].summary
    assert "Unsupported operation" in results["JOBS"].summary
    assert "9,000 records behind" in results["ROUTINE_LOADS"].summary
    # The BEs of the stand-in share one host, and each may use nearly all of its memory.
    assert {code for code, r in results.items() if WORTH_A_LOOK in r.summary} == {"LOADS_FAILING", "JOBS", "BE_MEMORY"}


WELL = replace(
    OLAP,
    backends=tuple(
        replace(be, address=f"be{n}:9050", alive=True, error=None, draining=False, fullest_percent=40)
        for n, be in enumerate(OLAP.backends or (), 1)
    ),
    servers=tuple(replace(s, answers=True, error=None, settings={}) for s in OLAP.servers or ()),
    databases=(Database(id=11, name="shop", tablets=320),),
    repairs=(),
    disks=(),
)
BES, FES = WELL.backends or (), WELL.frontends or ()
MINUTE_AGO, DAY_AGO = WELL.taken_at - timedelta(minutes=1), WELL.taken_at - timedelta(days=1)


def backends(count: int, **fields: Any) -> DorisState:
    """The first of them are changed."""
    return replace(WELL, backends=(*(replace(be, **fields) for be in BES[:count]), *BES[count:]))


def dead(count: int, error: str, **fields: Any) -> DorisState:
    return replace(backends(count, alive=False, error=error, **fields), servers=())


def tablets(kind: str, **fields: Any) -> DorisState:
    return replace(WELL, databases=(Database(id=11, name="shop", tablets=320, counts={kind: 3}),), **fields)


def disks(*used: float, **fields: Any) -> tuple[Disk, ...]:
    return tuple(Disk(backend=be.id, path="/d", used_percent=n, **fields) for be, n in zip(BES, used, strict=False))


def figures(**fields: Any) -> DorisState:
    return replace(WELL, figures=tuple(replace(one, **fields) for one in WELL.figures or ()))


def says(error: str) -> tuple[Repair, ...]:
    return (Repair(tablet=7, state="CANCELLED", error=error),)


STUCK = (Commit(database="shop", transaction=7, label="a", committed_at=DAY_AGO),)
BUILT = (Job(kind="rollup", database="shop", name="orders", state="RUNNING"),)
HINTS: list[tuple[DorisState, str, str]] = [
    (tablets("VersionIncomplete"), "TABLETS_UNHEALTHY", "no BE is down"),
    (tablets("ReplicaMissing", backends=BES[:2]), "TABLETS_UNHEALTHY", "on 2 hosts"),
    (tablets("ReplicaMissing", disks=disks(96, 96)), "TABLETS_UNHEALTHY", "too full"),
    (tablets("ReplicaMissingForTag"), "TABLETS_UNHEALTHY", "replication_allocation"),
    (tablets("VersionIncomplete", repairs=says("failed to make snapshot")), "TABLETS_UNHEALTHY", "webserver_port"),
    (tablets("Inconsistent"), "TABLETS_UNHEALTHY", "sequence column"),
    (backends(1, draining=True), "DRAIN_STUCK", "RECYCLE BIN"),
    (replace(backends(2, draining=True), repairs=says("unable to find dest path")), "DRAIN_STUCK", "fewer than three"),
    (replace(backends(1, draining=True), repairs=says("wait txn"), commits=STUCK), "DRAIN_STUCK", "transaction 7"),
    (replace(WELL, disks=disks(20, online=False)), "DISK", "dmesg"),
    (replace(WELL, disks=disks(92, 30)), "DISK", "other disks have room"),
    (replace(WELL, disks=disks(92, data_bytes=1, other_bytes=9)), "DISK", "not in tablets"),
    (backends(1, fullest_percent=92, data_bytes=9, trash_bytes=5), "DISK", "ADMIN CLEAN TRASH"),
    (backends(1, tablets=0), "TABLET_COUNTS", "storage medium"),
    (backends(4, tablets=40_000), "TABLET_COUNTS", "RECYCLE BIN"),
    (backends(1, version="2.1.7-rc03"), "VERSIONS", "all BEs first"),
    (backends(3, started_at=MINUTE_AGO), "RESTARTED", "Query id"),
    (dead(2, "Connection refused"), "BE_DOWN", "same time"),
    (dead(1, "epoch is not greater than local. ignore heartbeat."), "BE_DOWN", "two masters"),
    (dead(1, "java.net.NoRouteToHostException"), "BE_DOWN", "firewall"),
    (
        dead(1, "Connection refused", tablets=0, version=None, heard_at=None, started_at=None),
        "BE_DOWN",
        "wrong address",
    ),
    (replace(WELL, frontends=tuple(replace(fe, is_master=False) for fe in FES)), "FE_QUORUM", "edit_log_port"),
    (figures(failed={"image_push": 3}), "FE_IMAGE", "http_port"),
    (figures(journal_bytes=2**36), "FE_IMAGE", "70 %"),
    (figures(compaction={"a:1": 900, "b:1": 9, "c:1": 9}), "COMPACTION", "one BE alone"),
    (replace(figures(compaction={"a:1": 900}), jobs=BUILT), "COMPACTION", "shop.orders is being rebuilt"),
    (replace(WELL, commits=STUCK), "LOADS_STUCK", "no BE is down"),
    (replace(WELL, quotas=(Quota(database="shop", kind="transaction", used=9, limit=9),)), "QUOTA", "PRECOMMITTED"),
]


def test_the_state_that_the_hints_begin_with_is_well() -> None:
    assert {r.severity for r in judged(WELL).values()} == {Severity.OK}


@pytest.mark.parametrize(("state", "code", "said"), HINTS, ids=[f"{code} {said}" for _, code, said in HINTS])
def test_a_hint_follows_the_state(state: DorisState, code: str, said: str) -> None:
    hint = judged(state)[code].hint or ""
    assert said in hint
    assert len(hint.partition("\n")[0]) < 200


def test_compaction_explains_loads_that_fail_of_too_many_versions() -> None:
    failing = (Loads(database="shop", done=0, failed=9, reason=TOO_MANY, label="a"),)
    problems = find_problems(judged(replace(figures(compaction={"a:1": 2000}), loads=failing)).values())
    symptom = next(p for p in problems if p.code == "DORIS_LOADS_FAILING")
    assert [link.cause.code for link in CauseGraph(problems, COMPONENT.causation).of(symptom)] == ["DORIS_COMPACTION"]


CLIENT = "ERROR 1105 (HY000): errCode = 2, detailMessage = "
CRASH = "*** Query id: 0-0 ***\n*** SIGSEGV address not mapped to object (@0x0) received by PID 7\n 0# handler\n"
COMPACTING = f"{CRASH} 5# doris::Compaction::do_compaction(long) at compaction.cpp:1"
LOADING = "\tat org.apache.doris.catalog.Env.loadImage(Env.java:1)"
ERRORS = [
    ("The JAVA_HOME environment variable is not defined correctly", "JAVA_HOME"),
    ("Unrecognized VM option 'UseParNewGC'\nError: Could not create the Java Virtual Machine.", "JAVA_OPTS"),
    ("<jemalloc>: Unsupported system page size", "PAGESIZE"),
    ("E20260101 01:01:01.1 1 doris_main.cpp:1] a broken disk is found /data/1", "broken_storage_path"),
    ("F0101 01:01:01.1 1 data_dir.cpp:1] load tablets from header failed, failed tablets size: 1", "ignore_load"),
    ("com.sleepycat.je.rep.RollbackProhibitedException: (JE 18.3.12) Node a must rollback 200", "txn_rollback_limit"),
    ("com.sleepycat.je.EnvironmentFailureException: (JE 7.3.7) LOG_FILE_NOT_FOUND: Log file missing", "dmesg"),
    ("com.sleepycat.je.EnvironmentFailureException: (JE 7.3.7) UNEXPECTED_STATE: odd", "je.info.0"),
    (f"java.io.EOFException\n{LOADING}", "wrote the image"),
    (f"java.lang.OutOfMemoryError: Java heap space\n{LOADING}", "fe.conf"),
    (f"{CLIENT}(be1)[INTERNAL_ERROR]OutOfMemoryError: Java heap space", "of be.conf"),
    (COMPACTING, "disable_auto_compaction"),
    (f"{COMPACTING}\n{CRASH} 4# doris::VSchemaChangeDirectly::_inner_process", "CANCEL ALTER"),
    ("terminate called after throwing an instance of 'std::bad_alloc'", "overcommit"),
    (f"{CLIENT}[MEM_LIMIT_EXCEEDED]Process memory not enough, cancel top memory used query", "Memory Summary"),
    (
        f"{CLIENT}[MEM_LIMIT_EXCEEDED]PreCatch: memory tracker limit exceeded, tracker label:<Query#Id=1>",
        "enable_spill",
    ),
    (f"{CLIENT}failed to initialize storage reader. res=[CORRUPTION]Bad page: checksum mismatch", "REPLICA STATUS"),
    (f"{CLIENT}[NOT_FOUND]failed to open /s/data/12/10015/77/0200ab_0.dat", "mounted"),
    (f"{CLIENT}Table[orders]'s state is not NORMAL. Do not allow doing ALTER ops", "SHOW ALTER"),
    (f"{CLIENT}timeout when waiting for send fragments rpc, query timeout:300", "always one BE"),
    (f"{CLIENT}query timeout", "query_timeout"),
    (f"{CLIENT}failed to init reader: GSS initiate failed", "keytab"),
    (f"{CLIENT}java.net.UnknownHostException: nameservice1", "dfs.nameservices"),
    (f"{CLIENT}Invalid method name: 'get_table_req'", "hive.version"),
    (f"{CLIENT}(be1)[CANCELLED][E-3110]odd", "first error"),
    (f"{CLIENT}[E-6002]odd", "enable_inverted_index_query"),
    ("ERROR 1105 (HY000): Unexpected exception: null", "fe.warn.log"),
    ('"Message": "[CANCELLED][DATA_QUALITY_ERROR]Encountered unqualified data, stop processing"', "ErrorURL"),
    ('"Message": "no valid Basic authorization"', "--location-trusted"),
    ("Reason: actual column number in csv file is less than schema column number", "column_separator"),
    ("HttpHostConnectException: Connect to 172.17.0.3:8040 [/172.17.0.3] failed: timed out", "benodes"),
    ("tablet writer write failed, tablet_id=2, txn_id=3, err=-233", "partitions"),
    ("tablet writer write failed, tablet_id=2, txn_id=3, err=-9", "first error"),
    ("failed to get partition meta: Broker: Topic authorization failed", "property.group.id"),
    ("W0101 01:01:01.1 1 tablet.cpp:1] failed to do base compaction. res=[E-3110], tablet=7", "DORIS_COMPACTION"),
    (f"{CLIENT}(10.0.0.1)[INTERNAL_ERROR]odd", "be.WARNING"),
    (f"{CLIENT}Unknown table 'x'", "lower_case_table_names"),
    (f"{CLIENT}failed to call frontend service", "rpc_port"),
    (f"{CLIENT}failed to delete replicas from job: 123, Unfinished replicas:10003=1", "SHOW DELETE"),
    (f"{CLIENT}odd", "fe.warn.log"),
    ("type:ETL_RUN_FAIL; msg:errCode = 2, detailMessage = odd", "SHOW LOAD"),
    ("DorisRuntimeException: stream load error: odd", "label"),
    ("WARN the report queue size exceeds the limit: 100. current: 101", "jstack"),
]


@pytest.mark.parametrize(("text", "said"), ERRORS)
def test_an_error_has_the_advice_of_its_family(text: str, said: str) -> None:
    [(trouble, _, _)] = explain(text.splitlines(), LOG_RULES)
    assert said in trouble.advice


@pytest.mark.parametrize(
    "line",
    [
        "I0101 01:01:01.1 1 daemon.cpp:1] process memory used 2 GB, limit 56 GB. sys available memory 58 GB",
        "INFO (replayer|80) [EditLog.loadJournal():170] replay add partition",
        "< HTTP/1.1 307 Temporary Redirect",
        "W0101 01:01:01.1 1 tablet.cpp:1] failed to do cumulative compaction. res=[E-2000]no suitable versions",
        "W0101 01:01:01.1 1 status.h:1] meet error status: [E-808]",
        "I0101 01:01:01.1 1 tablet.cpp:1] add rowset [2-235], version [236-238], label=load-214-233",
        "INFO abort transaction: reason: all partitions have no load data",
        "INFO (stateListener|80) [Env.loadImage():1700] start load image from /meta/image/image.9",
        "INFO (thrift-server-pool-1|9) redirect load action to destination=10.0.0.1:8040",
        "max_running_txn_num_per_db=1000 streaming_load_max_mb=10240",
        "memory_limitation_per_thread_for_schema_change_bytes=2147483648",
    ],
)
def test_a_line_of_a_healthy_server_is_no_trouble(line: str) -> None:
    assert list(explain([line] * 70, LOG_RULES)) == []
