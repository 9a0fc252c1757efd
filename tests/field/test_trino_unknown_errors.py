"""Trino: an error that has no entry is told by the part that threw it, alike in a log and of a failed query."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from bdops.components.trino.checks.failures import next_step
from bdops.components.trino.collect import parse
from bdops.components.trino.log_lines import LOG_RULES
from bdops.components.trino.state import Ended, Failure, Query
from bdops.logs.evidence import LogTail, new_log_lines
from bdops.render.logs import log_report
from tests.field.test_yarn_unknown_errors import WELL, why
from tests.support.trino.builders import state_of

ODD = "java.lang.IllegalStateException: something odd"
PLUGIN = "io.trino.plugin"


def logged(thrown: str, calls: str) -> list[str]:
    head = "2025-01-01T10:00:00.000Z\tERROR\tstage-scheduler\tio.trino.execution.StageStateMachine\tStage q.1 failed"
    return [head, thrown, *(f"\tat {call}(Some.java:1)" for call in calls.split())]


def by_log(lines: list[str]) -> str:
    report = log_report(lines, LOG_RULES, "trino")
    return " ".join(str(row["advice"]) for row in report.tables[0].rows) or str(report.facts["_advice"])


def by_why(lines: list[str]) -> str:
    return " ".join(
        one.hint for one in new_log_lines(LogTail(server="a", system="trino", lines=tuple(lines)), LOG_RULES)
    )


def by_query(thrown: str, calls: str, name: str = "GENERIC_INTERNAL_ERROR", kind: str = "INTERNAL_ERROR") -> str:
    thrower, _, message = thrown.partition(": ")
    told = {"type": thrower, "message": message, "stack": [f"{call}(Some.java:1)" for call in calls.split()]}
    return next_step(Failure(name=name, type=kind, count=1, message=parse.message(told), calls=parse.calls(told)))


@pytest.mark.parametrize(
    ("calls", "step"),
    [
        ("io.trino.server.security.oauth2.NimbusOAuth2Client.parse", "http-server.authentication.oauth2"),
        (f"{PLUGIN}.password.file.PasswordStore.read", "htpasswd"),
        (f"{PLUGIN}.base.security.FileBasedAccessControl.getColumnMasks", "access-control.properties"),
        (f"{PLUGIN}.resourcegroups.db.DbResourceGroupConfigurationManager.load", "resource-groups.properties"),
        (f"{PLUGIN}.exchange.filesystem.s3.S3FileSystemExchangeStorage.list", "exchange-manager.properties"),
        (f"{PLUGIN}.hive.metastore.glue.GlueHiveMetastore.getTable", "aws glue"),
        (f"sun.security.krb5.Config.get {PLUGIN}.base.authentication.KerberosAuthentication.login", "krb5.conf"),
        (f"{PLUGIN}.base.mapping.CachingIdentifierMapping.toRemoteTableName", "differ only in case"),
        (f"{PLUGIN}.memory.MemoryPagesStore.add", "memory.max-data-per-node"),
        (f"com.mongodb.Cluster.select {PLUGIN}.mongodb.MongoSession.getAllSchemas", "with its own client"),
        ("io.trino.spi.type.AbstractType.writeLong io.trino.parquet.reader.IntColumnReader.read", "SHOW CREATE TABLE"),
        ("com.facebook.presto.hive.parquet.ParquetPageSource.getNextPage", "SHOW CREATE TABLE"),
        ("io.prestosql.spiller.GenericSpiller.close", "spiller-spill-path"),
        ("io.trino.sql.planner.optimizations.PredicatePushDown.optimize", "EXPLAIN"),
        ("com.acme.Cursor.next io.trino.operator.ScanFilterAndProjectOperator.getOutput", "whoever owns that code"),
        (f"{PLUGIN}.loki.LokiMetadata.get io.trino.sql.analyzer.StatementAnalyzer.analyze", "a plugin (LokiMetadata"),
    ],
)
def test_the_stack_tells_the_part_and_where_that_is_set(calls: str, step: str) -> None:
    assert step in by_log(logged(ODD, calls))
    assert step in by_why(logged(ODD, calls))
    assert step in by_query(ODD, calls)
    assert by_query(ODD, calls).startswith("bdops does not know this error")


def test_a_filter_that_is_in_every_stack_is_not_blamed() -> None:
    calls = "io.trino.dispatcher.A.a io.trino.dispatcher.B.b io.trino.server.C.c io.trino.server.security.Filter.filter"
    assert "login" not in by_log(logged(ODD, calls))


def test_a_warning_without_a_stack_is_told_by_its_logger() -> None:
    line = "2025-01-01T10:00:00.000Z\tWARN\tpoller\tio.trino.metadata.DiscoveryNodeManager\tA node is odd"
    assert "node.id" in by_log([line])


def test_an_error_of_a_user_is_not_called_a_bug_of_the_planner() -> None:
    calls = "io.trino.sql.analyzer.ExpressionAnalyzer.process"
    assert "bug" not in by_query("io.trino.spi.TrinoException: line 1:8: odd", calls, "TYPE_MISMATCH", "USER_ERROR")


def test_glue_is_not_sent_to_the_log_of_a_metastore() -> None:
    step = by_query(ODD, f"{PLUGIN}.hive.metastore.glue.GlueHiveMetastore.get", "HIVE_METASTORE_ERROR", "EXTERNAL")
    assert "CloudTrail" in step
    assert "bdops hive check" not in step


def test_a_failed_commit_is_not_blamed_on_another_writer_alone() -> None:
    step = by_query("java.net.SocketTimeoutException: Read timed out", "", "ICEBERG_COMMIT_ERROR", "EXTERNAL")
    assert "may have been committed" in step
    assert "the catalog's service" in step


def test_the_advice_of_a_message_comes_before_that_of_its_code() -> None:
    thrown = "io.trino.spi.TrinoException: They are sorted otherwise. This can be avoided by disabling a_property."
    assert by_query(thrown, "", "HIVE_PARTITION_SCHEMA_MISMATCH", "EXTERNAL").startswith("The message says what to do")


@pytest.mark.parametrize(
    ("message", "step"),
    [
        ("Access Denied: User a cannot impersonate user b", "user-mapping"),
        ("Access Denied: Cannot select from table a.b.c", "access-control.properties"),
        ("Trino server is still initializing", "starting"),
        ("Query exceeded maximum time limit of 1.00h", "query.max-run-time"),
        ('Too many queued queries for "global.adhoc"', "maxQueued"),
        ("Query exceeded local spill limit of 100GB", "max-spill-per-node"),
        ("No matching resource group found with the configured selection rules", "selector"),
        ("Error listing tables for catalog pg: The connection attempt failed.", "nc -vz"),
        ("something odd", "bdops trino failures"),
    ],
)
def test_what_a_client_prints_is_known_without_its_code(message: str, step: str) -> None:
    assert step in by_log([f"Query 20250101_101010_00001_abcde failed: {message}"])


ID = "20260301_120000_00042_abcde"


def test_why_says_that_nothing_is_wrong_with_a_healthy_query(tmp_path: Path) -> None:
    state = state_of("active", queries=(Query(id=ID, state="RUNNING", group="global", elapsed_s=5),))
    code, said = why(tmp_path, state, ID)
    assert code == 0
    assert WELL in said


@pytest.mark.parametrize(
    ("more", "step"),
    [
        ({"queries": (Query(id=ID, state="QUEUED"),)}, "holds it back"),
        ({"ended": Ended(total=99, failures=(Failure(name="ODD", type="EXTERNAL", count=1, query=ID),))}, "ODD"),
        ({}, "web UI"),
    ],
)
def test_why_calls_no_query_well_that_waits_has_failed_or_is_gone(
    tmp_path: Path, more: dict[str, Any], step: str
) -> None:
    said = why(tmp_path, state_of("active", **more), ID)[1]
    assert step in said
    assert WELL not in said
