"""Errors of Doris that no message knows get a first step by their own evidence, alike in `log`, `why` and checks."""

from __future__ import annotations

from pathlib import Path

import pytest

from bdops.components.doris.log_lines import LOG_RULES
from bdops.logs.evidence import LogTail, new_log_lines
from bdops.render.logs import log_report
from tests.unit.components.doris.test_doris_checks import judged, seen, set_

CLIENT = "ERROR 1105 (HY000): errCode = 2, detailMessage = "
BE = f"{CLIENT}(10.0.0.5)"
FE_LOG = "2025-03-01 10:00:00,123 WARN (thread-1|77) "
BE_LOG = "20250301 10:00:00.123456 4711 "
PARQUET = "[IO_ERROR]Out-of-bounds access in parquet data decoder"

LEADS = {
    f"{CLIENT}Analyze view is not allowed": "change the statement",
    f"{CLIENT}Unknown partition: p2024": "is not there",
    f"{CLIENT}Config 'http_port' does not exist": "It names `http_port`",
    f"{CLIENT}Broker read failed. path=hdfs://ns/a, msg=errors": "apache_hdfs_broker.log",
    f"{CLIENT}failed to get dictionary status from backend[10002]": "the host of BE 10002",
    f"{CLIENT}tablet 10231 is in an odd condition": "SHOW TABLET 10231",
    f"{CLIENT}Execute timeout, the command may be succeed, you'd better retry": "whether it took effect",
    f"{CLIENT}Can not connect to jdbc due to error: Access denied for user 'app'@'fe1'": "SHOW CREATE CATALOG",
    f"{BE}{PARQUET}": "another reader",
    f"{BE}[INTERNAL_ERROR]RowIDFetcher failed to init rpc client, host=10.0.0.6, port=8060": "a BE's `brpc_port`",
    f"{BE}[THRIFT_RPC_ERROR]failed to get rowset meta: [E1008]Reached timeout=10000ms": "meta_service_endpoint",
    f"{BE}[E-232]spill data total size exceed limit, path: /data/spill": "spill_storage_limit",
    "[HY000][1105] errCode = 2, detailMessage = Batch delete only supported in unique tables.": "change the statement",
    "java.sql.SQLException: errCode = 2, detailMessage = Failed to open input stream for file: s3://b/t": "endpoint",
    "ErrorMsg: type:LOAD_RUN_FAIL; msg:errCode = 2, detailMessage = partition id 10233 not found": "PARTITION 10233",
    '"Status": "Fail",\n"Message": "[DATA_QUALITY_ERROR]schema version not match. Please retry this load"': "own words",
    '"Message": "[CORRUPTION]segment num mismatch in tablet 12, expected: 2, actual: 1"': "SHOW TABLET 12",
    f"{FE_LOG}[MTMV.addTaskResult():120] generate cache failed": "tasks('type'='mv')",
    f"{FE_LOG}[ReportHandler.addReplica():120] version is invalid. tablet[12]": "tablets --problems",
    f"E{BE_LOG}fs_file_cache_storage.cpp:120] Failed to list dir abc, err=Permission denied": "file_cache_path",
    f"E{BE_LOG}doris_main.cpp:120] failed to init doris storage engine, res=[IO_ERROR]x": "storage_root_path",
    f"W{BE_LOG}client_cache.cpp:120] Couldn't open transport for 10.0.0.1:9020 (Connection refused)": "`rpc_port`",
    "java.io.IOException: cluster id is not equal with config item cluster_id. will exit.": "correct fe.conf",
    "java.io.IOException: port 8030 already in use": "ss -ltnp",
    "Status: [COMMON_ERROR, msg: failed to rename a to b, broker: b1]": "SHOW BROKER",
}
MISLEADS = {
    f"{CLIENT}Duplicate column: backup": "REPOSITORIES",
    f"{CLIENT}Failed to alter Table[hive] in database kafka": "seems to be about",
    f"{BE}[INVALID_ARGUMENT]Invalid value in row 7": "change the statement",
    f"{BE}[INTERNAL_ERROR]Failed to connect to ES server es1:9020": "rpc_port",
    f"{CLIENT}Can not connect to jdbc due to error: Access denied for user 'app'@'fe1'": "SHOW ALL GRANTS",
    '"Message": "[CORRUPTION]segment num mismatch in tablet 12, expected: 2, actual: 1"': "as bad",
}


def by_log(text: str) -> str:
    report = log_report(text.split("\n"), LOG_RULES, "doris")
    return " ".join(str(row["advice"]) for row in report.tables[0].rows) or str(report.facts["_advice"])


def by_why(text: str) -> str:
    log = LogTail(server="file", system="doris", lines=tuple(text.split("\n")))
    return " ".join(one.hint for one in new_log_lines(log, LOG_RULES)).replace("\n", " ")


@pytest.mark.parametrize("text", LEADS, ids=LEADS.values())
def test_an_error_gets_a_step_that_leads_on(text: str) -> None:
    assert LEADS[text] in by_log(text)
    assert LEADS[text] in by_why(text)


@pytest.mark.parametrize("text", MISLEADS, ids=MISLEADS.values())
def test_a_name_or_a_neighbour_does_not_mislead(text: str) -> None:
    assert MISLEADS[text] not in by_log(text) + by_why(text)


def test_failing_loads_get_the_same_step(tmp_path: Path) -> None:
    state = seen(tmp_path, set_(ended=[("ABORTED", 60, PARQUET)] * 6))
    assert "another reader" in (judged(state)["LOADS_FAILING"].hint or "")
