"""What people bring is often not one run of one server's log."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from bdops.components.hive.log_lines import LOG_RULES
from bdops.logs.evidence import LogTail, new_log_lines, stopped_server_evidence
from bdops.registry import component
from bdops.render.logs import log_report

DATA = Path(__file__).parent / "data" / "hive-doris"


@pytest.mark.parametrize(("name", "says"), [("deadlock", "in a deadlock"), ("sentry-needs-notifications", "Sentry")])
def test_why_reads_a_text_without_levels(name: str, says: str) -> None:
    lines = tuple((DATA / f"{name}.txt").read_text().splitlines())
    assert says in repr(new_log_lines(LogTail(server=name, system="hive", lines=lines), LOG_RULES))


def test_a_restart_does_not_hide_why_the_server_ended() -> None:
    lines = ["java.lang.OutOfMemoryError: Java heap space", "STARTUP_MSG: Starting HiveServer2"]
    assert "Before its last start it said that its heap is full" in log_report(lines, LOG_RULES).facts["_advice"]


@pytest.mark.parametrize("case", yaml.safe_load((DATA / "common-causes.yaml").read_text()))
def test_the_advice_has_the_common_cause(case: dict[str, str]) -> None:
    (table,) = log_report(case["text"].splitlines(), component(case["system"]).messages).tables
    assert any(case["says"] in f"{row['means']} {row['advice']}" for row in table.rows)


def test_a_table_of_the_catalog_hive_is_no_setting() -> None:
    assert "SET NAME" not in repr(log_report(["NoSuchObjectException(message:hive.db.t table not found)"], LOG_RULES))


@pytest.mark.parametrize("cause", ["No space left on device", "Too many open files", "Permission denied"])
def test_a_lack_of_the_host_is_no_reason_for_new_metadata(cause: str) -> None:
    lines = ["com.sleepycat.je.EnvironmentFailureException: LOG_WRITE", f"Caused by: java.io.IOException: {cause}"]
    assert "drop it" not in repr(log_report(lines, component("doris").messages))


@pytest.mark.parametrize(
    "line",
    ['{"successful":2,"failed":0}', "Failed Shuffles=0", "SLF4J: Failed to load class", "RUNNING  PENDING  FAILED"],
)
def test_healthy_output_is_no_error(line: str) -> None:
    assert not new_log_lines(LogTail(server="x", system="hive", lines=(line,)), LOG_RULES)


@pytest.mark.parametrize(
    "command",
    ["beeline -n bob -p Hunter22", "mysql -uroot -pHunter22", "curl -u root:Hunter22 h", 'beeline -p "my Hunter22"'],
)
def test_a_command_that_failed_is_shown_without_its_password(command: str) -> None:
    said = repr(log_report([f"Command failed: {command}"], LOG_RULES))
    assert ("Command failed" in said, "Hunter22" in said) == (True, False)


def test_a_backend_is_down_for_its_newest_crash() -> None:
    lines, known = (DATA / "storage-path-missing.txt").read_text().splitlines(), component("doris").messages
    assert known
    assert "crashed" in repr(stopped_server_evidence(LogTail(server="x", system="doris", lines=tuple(lines)), known))


@pytest.mark.parametrize("line", ["Failed to open the table: null", "failed to read partition 0"])
def test_an_error_that_ends_in_zero_or_null_is_one(line: str) -> None:
    assert new_log_lines(LogTail(server="x", system="hive", lines=(line,)), LOG_RULES)


def test_the_deepest_cause_keeps_its_names() -> None:
    said = repr(
        log_report(["type:LOAD_RUN_FAIL; msg:the broker dislikes hdfs://ns1/a.orc"], component("doris").messages)
    )
    assert "cause: msg:the broker dislikes hdfs://ns1/a.orc" in said


def test_a_wrapper_does_not_hide_what_a_neighbour_knows() -> None:
    lines, known = ["type:LOAD_RUN_FAIL; msg:LeaseExpiredException: No lease on /a"], component("doris").messages
    assert "`bdops hive log` knows" in log_report(lines, known, "doris", lambda name: component(name).messages).summary


def test_too_many_values_are_no_lost_connection() -> None:
    lines = (DATA / "partitions-over-jdbc-parameters.txt").read_text().splitlines()
    assert "closed a connection" not in repr(log_report(lines, LOG_RULES))
