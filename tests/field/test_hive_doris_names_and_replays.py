"""Names and values that Hive's metastore does not take, and work that a server of Doris repeats by itself."""

from __future__ import annotations

import pytest

from bdops.components.doris.log_lines import LOG_RULES as DORIS
from bdops.components.hive.log_lines import LOG_RULES as HIVE
from bdops.logs.matcher import LogRules, explain, interpret_unknown_error

NO_CLIENT = "Unable to instantiate org.apache.hadoop.hive.ql.metadata.SessionHiveMetaStoreClient"
BAD_NAME = "java.net.URISyntaxException Illegal character in hostname at index 13: thrift://hms.lake_default:9083"
PASSED_ON = "Caused by: io.trino.hive.thrift.metastore.MetaException: "
VERSIONS = "[E-235]failed to init rowset builder. version count: 4003, exceed limit: 4000, tablet: 17"
REPLAY = "W20250701 15:06:52.9 38 wal_table.cpp:106] failed to replay wal=/data/wal/1/2/1_3_4_group_commit_f2_58, st="
FETCH = "W1130 12:14:24.8 39 tablet.cpp:1812] failed to do single replica compaction. res="
BALANCER = (
    "java.lang.IllegalStateException: fromBe has no replica in the map, can't move\n"
    "\tat com.google.common.base.Preconditions.checkState(Preconditions.java:508)\n"
    "\tat org.apache.doris.clone.TwoDimensionalGreedyRebalanceAlgo.moveOneReplica(Algo.java:322)"
)


def crash(tablet: int) -> str:
    return f"*** Query id: 0-0 ***\n*** tablet id: {tablet} ***\n*** SIGABRT unknown detail explain received by PID 8"


def first_advice(text: str, known: LogRules) -> str:
    return next((trouble.advice for trouble, _, _ in explain(text.splitlines(), known)), "")


@pytest.mark.parametrize(
    ("known", "text", "said"),
    [
        # https://www.lynsite.cn/20250723/4PWeNM9eW1KEgeDA
        (HIVE, "LockException: Locks on the underlying objects cannot be acquired. retry after", "SHOW LOCKS"),
        # https://github.com/apache/hudi/issues/2517
        (HIVE, "Version information found in metastore differs 2.3.0 from expected schema version 1.2.0", "uris"),
        # https://github.com/TrivadisPF/platys-modern-data-platform/issues/231
        (HIVE, f"{NO_CLIENT}\nERROR utils.MetaStoreUtils: Got exception: {BAD_NAME}", "underscore"),
        # Its siblings: the address of a file system.
        (HIVE, "IllegalArgumentException: Does not contain a valid host:port authority: name_node:8020", "underscore"),
        (HIVE, "java.io.IOException: Incomplete HDFS URI, no host: hdfs://name_node:8020/warehouse", "underscore"),
        # https://github.com/trinodb/trino/issues/23075
        (HIVE, f'{PASSED_ON}Attempt to store value "t" in column "`NAME`" that has maximum length of 128.', "shorter"),
        # https://github.com/apache/paimon/issues/9072
        (HIVE, "A truncation error was encountered trying to shrink VARCHAR 'c' to length 256.", "shorter"),
        # The same from Oracle and SQL Server.
        (HIVE, 'ORA-12899: value too large for column "HIVE"."COLUMNS_V2"."COMMENT"', "shorter"),
        (HIVE, "SQLServerException: String or binary data would be truncated.", "shorter"),
        # https://github.com/treeverse/lakeFS/issues/5950
        (HIVE, "hiveserver2    | Caused by: java.net.UnknownHostException: hive", "hive.metastore.uris"),
        # https://github.com/apache/doris/issues/52760
        (DORIS, f"{REPLAY}[INTERNAL_ERROR]tablet error: {VERSIONS}", "enable_single_replica_compaction"),
        (DORIS, VERSIONS, "enable_single_replica_compaction"),
        (DORIS, "can not get a block queue for table_id: 2", "max_running_txn_num_per_db"),
        (DORIS, f"{REPLAY}[INTERNAL_ERROR]no cause that is known\n" * 3, "delete nothing"),
        (DORIS, f"{FETCH}[INTERNAL_ERROR]failed to get peer\n" * 3, "enable_single_replica_compaction"),
        # https://github.com/apache/doris/issues/7229
        (DORIS, BALANCER, "tablet_rebalancer_type"),
        # https://github.com/apache/doris/issues/28584
        (DORIS, crash(34414), "SHOW TABLET"),
        # https://github.com/apache/doris/issues/23042
        (DORIS, "./bin/start_be.sh: line 325: 17334 Illegal instruction", "avx2"),
        (DORIS, "kernel: traps: doris_be[14201] trap invalid opcode ip:5622 sp:7ffd error:0 in doris_be", "avx2"),
    ],
)
def test_a_log_leads_to_the_cause(known: LogRules, text: str, said: str) -> None:
    assert said in first_advice(text, known)


@pytest.mark.parametrize(
    "line",
    [
        "I20250701 15:06:52.9 38 wal_table.cpp:110] succeed to replay wal=/data/wal/1/2/1_3_4_group_commit_f2_58",
        "kernel: traps: python3[7] trap invalid opcode ip:5622 sp:7ffd error:0",
    ],
)
def test_harmless_lines_and_those_of_others_tell_nothing(line: str) -> None:
    assert not first_advice(f"{line}\n" * 5, DORIS)


def test_a_replica_with_nothing_to_fetch_is_called_harmless() -> None:
    assert "does no harm" in first_advice(f"{FETCH}[ABORTED]no matched version to fetch\n" * 5, DORIS)


@pytest.mark.parametrize("text", [crash(0), f"{crash(34414)}\n{crash(0)}"])
def test_no_tablet_is_blamed_unless_the_last_crash_names_one(text: str) -> None:
    assert "SHOW TABLET" not in first_advice(text, DORIS)


def test_what_the_metastore_answers_to_trino_is_not_trinos_error() -> None:
    assert "trino check" not in " ".join(interpret_unknown_error(f"{PASSED_ON}something odd", HIVE).said)
