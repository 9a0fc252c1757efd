"""Hive with long lists of partitions and folders out of place; Doris without BEs, and with copies that do not count."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.doris.log_lines import LOG_RULES as DORIS
from bdops.components.hive.log_lines import LOG_RULES as HIVE
from bdops.components.trino.log_lines import LOG_RULES as TRINO
from bdops.logs.matcher import explain
from tests.field.test_doris_families import WELL, says, tablets
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import failing

NESTED = "Query 1 failed: Hive table 'a.b' is corrupt. Found sub-directory {}in bucket directory for partition: p=1"
MISCOUNTED = (
    "Query 1 failed: Hive table 'a.b' is corrupt. The number of files in the directory (3) does not match the declared "
    "bucket count (4) for partition: p=1"
)
NO_TABLE = "Unable to update transaction database SQLSyntaxErrorException: Table/View 'NEXT_LOCK_ID' does not exist."
NO_TICKET = "SaslException: GSS initiate failed [No valid credentials provided (Failed to find any Kerberos tgt)]"
STALE = "the clone replica's version is stale. 8, task visible version: 14"
NO_BE = "DdlException: errCode = 2, detailMessage = System has no available disk capacity or no available BE nodes"
GAVE_UP = "INFO (tablet scheduler|62) [TabletScheduler.removeTabletCtx():1425] remove the tablet 7. because: {}\n"


def failed_with(values: int) -> str:
    names = ",".join("?" * values)
    return f'javax.jdo.JDODataStoreException: Error executing SQL query "select 1 where "PART_NAME" in ({names})".'


REPORTS = {
    # https://github.com/trinodb/trino/issues/12525
    "all partitions in one call": (HIVE, failed_with(300_000), "direct.sql.batch.size"),
    "few partitions in one call": (HIVE, failed_with(300), "NestedThrowables"),
    # https://github.com/prestodb/presto/issues/13728
    "statistics": (HIVE, "TTransportException: java.net.SocketTimeoutException: Read timed out", "fewer partitions"),
    # https://github.com/trinodb/trino/issues/8920
    "a delta in a delta": (HIVE, NESTED.format(""), "HIVE-25600"),
    "a delta in a delta, for Trino": (TRINO, NESTED.format(""), "HIVE-25600"),
    "a folder that is named": (TRINO, "HIVE_INVALID_BUCKET_FILES " + NESTED.format("'/w/b/x' "), "HIVE-25600"),
    "too few files, without the code": (TRINO, MISCOUNTED, "bucket_execution_enabled"),
    # https://github.com/apache/iceberg/issues/7847
    "no tables for locks": (HIVE, NO_TABLE, "hive.metastore.uris"),
    # https://github.com/bloomberg/chef-bach/issues/254
    "LDAP in front of Kerberos": (HIVE, NO_TICKET, "LDAP"),
    # https://github.com/apache/doris/issues/3583
    "an old copy": (DORIS, STALE, "LstFailedVersion"),
    # https://github.com/apache/doris/issues/16424
    "copies that never end": (DORIS, GAVE_UP.format("timeout") * 3, "max_download_speed_kbps"),
    # https://github.com/apache/doris/issues/22002
    "no BE yet": (DORIS, NO_BE, "ADD BACKEND"),
    # http://hk.pswp.cn/web/76121.shtml
    "no majority": (DORIS, "InsufficientAcksException: Insufficient acks for policy:SIMPLE_MAJORITY.", "fe.gc.log"),
}


@pytest.mark.parametrize("report", REPORTS)
def test_a_log_leads_to_the_cause(report: str) -> None:
    known, text, said = REPORTS[report]
    assert said in next(explain(text.splitlines(), known))[0].advice


@pytest.mark.parametrize(
    ("error", "said"),
    [
        # https://github.com/CommBank/maestro/issues/462
        ("return code -101 from org.apache.hadoop.hive.ql.exec.DDLTask. Java heap space", "msck.repair.batch.size"),
        # https://jishuzhan.net/article/1800619592725303298
        ("return code 1 from org.apache.hadoop.hive.ql.exec.StatsTask", "autogather"),
    ],
)
def test_statements_that_fail_lead_to_the_cause(error: str, said: str) -> None:
    assert said in (result(failing(f"FAILED: Execution Error, {error}"), "HIVE_QUERIES_FAILING").hint or "")


def test_repairs_that_end_well_are_no_trouble() -> None:
    assert not list(explain((GAVE_UP.format("finished") * 100).splitlines(), DORIS))


def test_the_check_explains_a_copy_that_is_too_old() -> None:
    state = tablets("VersionIncomplete", repairs=says(STALE))
    assert "LstFailedVersion" in (result(state, "DORIS_TABLETS_UNHEALTHY").hint or "")


def test_a_cluster_without_backends_is_new_or_has_lost_its_metadata() -> None:
    hint = result(replace(WELL, backends=(), disks=()), "DORIS_BE_DOWN").hint or ""
    assert "ADD BACKEND" in hint
    assert "meta_dir" in hint
