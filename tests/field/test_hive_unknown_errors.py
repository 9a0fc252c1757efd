"""Errors of Hive that no message tells get the next step of their family, in `log`, `why` and the checks alike."""

from __future__ import annotations

import pytest

from bdops.components.hive.collect import parse
from bdops.components.hive.log_lines import LOG_RULES
from bdops.logs.evidence import LogTail, new_log_lines
from bdops.render.logs import log_report
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import failing

HIVE = "org.apache.hadoop.hive"
FAILED = f"FAILED: Execution Error, return code 1 from {HIVE}.ql.exec"


def thrown(words: str, call: str) -> str:
    return f"java.lang.RuntimeException: {words}\n\tat {call}(A.java:1)"


def of_a_task(words: str, call: str = f"{HIVE}.ql.exec.Utilities.run") -> str:
    outer = thrown("Hive Runtime Error while processing row", f"{HIVE}.ql.exec.tez.TezProcessor.run")
    return f"{FAILED}.tez.TezTask. Vertex failed, vertexName=Map 1, {outer}\nCaused by: {thrown(words, call)}"


def by_log(text: str) -> str:
    report = log_report(text.splitlines(), LOG_RULES, "hive")
    return str(report.facts["_advice"] or " ".join(str(row["advice"]) for row in report.tables[0].rows))


def by_why(text: str) -> str:
    log = LogTail(server="hive.log", system="hive", lines=tuple(text.splitlines()))
    return " ".join(one.hint for one in new_log_lines(log, LOG_RULES))


OF_STATEMENTS = [
    (of_a_task("Unable to rename output from: /a to: /b"), "NameNode's log"),
    (of_a_task("Got invalid response code 401 from http://n7:13562/mapOutput?job=j"), "NodeManager"),
    (of_a_task("Attempting to overwrite nextKeyWritables[1]"), "sortmerge"),
    (of_a_task("/data/3/file.out (Read-only file system)"), "host of that task"),
    (of_a_task("no moon", "com.acme.udf.Geo.evaluate"), "com.acme.udf.Geo"),
    (of_a_task("no moon", "org.apache.orc.impl.TreeReaderFactory.next"), "orcfiledump"),
    (of_a_task("no moon", f"{HIVE}.ql.exec.GroupByOperator.process"), "GroupByOperator"),
    (of_a_task('For input string: "LDAP"', f"{HIVE}.ql.udf.UDFToLong.evaluate"), "names the function"),
    (f"{FAILED}.tez.TezTask. The ApplicationMaster is incompatible with the client.", "`tez.lib.uris` in tez-site"),
    (f"{FAILED}.tez.TezTask. Failed to connect to timeline server.", "yarn.timeline-service.enabled"),
    (f"{FAILED}.tez.TezTask. Previous writer likely failed to write /tmp/a.jar", "LIST JARS"),
    (f"{FAILED}.DDLTask. MetaException(message:Processor has no capabilities)", "make it EXTERNAL"),
    (f"{FAILED}.DDLTask. MetaException(message:Table partition not deleted since /w is not writable by u)", "getfacl"),
    (f"{FAILED}.DDLTask. MetaException(message:The tables have different schemas.)", "has refused a call"),
    (f"{FAILED}.DDLTask. MetaException(message:java.lang.NullPointerException)", "in its own log"),
    (
        f"{FAILED}.DDLTask. MetaException(message:Off via metastore.scheduled.queries.enabled)",
        "SET does not reach",
    ),
    (f"{FAILED}.FunctionTask. /tmp/a.jar specifies file on local filesystem.", "go by its words: /tmp/a.jar"),
    (f"{FAILED}.MoveTask. To turn off this error, set hive.error.on.empty.partition=false.", "SET NAME=VALUE"),
    (f"{FAILED}.MoveTask. Load Data failed for /in/a as the file is not owned by hive", "look before you run it"),
    (
        "FAILED: SemanticException Unable to fetch table t. TTransportException",
        "not at fault",
    ),
]


@pytest.mark.parametrize(("error", "said"), OF_STATEMENTS)
def test_the_cause_below_a_wrapper_gets_the_same_step_everywhere(error: str, said: str) -> None:
    assert said in by_log(f"ERROR : {error}")
    assert said in by_why(f"ERROR : {error}")
    assert said in (result(failing(parse.root_error(error) or ""), "HIVE_QUERIES_FAILING").hint or "")


@pytest.mark.parametrize(
    ("words", "call", "said"),
    [
        ("Unable to run new queries as HiveServer2 is decommissioned or inactive", "ql.Driver.run", "Connect again"),
        ("Error getting children for /keys", "metastore.security.ZooKeeperTokenStore.get", "token.store.class"),
        ("Error getting metastore password: null", "metastore.PersistenceManagerProvider.get", "hadoop credential"),
        ("Failed to instantiate listener named: com.acme.L", "metastore.HMSHandler.init", "spelt right"),
        ("no moon", "metastore.HiveMetaStore.startMetaStore", "failed while it started"),
        ("get_table failed: out of sequence response", "metastore.HiveMetaStoreClient.getTable", "share a client"),
    ],
)
def test_an_error_without_a_wrapper_gets_the_step_of_its_family(words: str, call: str, said: str) -> None:
    log = f"ERROR [main] a.B: broke\n{thrown(words, f'{HIVE}.{call}')}"
    assert said in by_log(log)
    assert said in by_why(log)


def test_a_family_is_not_passed_off_as_the_cause() -> None:
    report = log_report(f"ERROR : {OF_STATEMENTS[0][0]}".splitlines(), LOG_RULES, "hive")
    assert "knows only the kind" in str(report.summary)


def test_a_bare_return_code_is_read_by_the_stack_that_its_thread_logged() -> None:
    stack = thrown("no moon", "org.apache.hadoop.yarn.client.api.impl.TimelineConnector.run")
    log = f"ERROR [T-1] exec.Task: Failed to execute tez graph.\n{stack}\nERROR [T-1] ql.Driver: {FAILED}.tez.TezTask"
    assert "timeline-service" in by_log(log)
    wrapper, _ = log_report(log.replace("[T-1] ql", "[T-2] ql").splitlines(), LOG_RULES, "hive").tables[0].rows
    assert "timeline-service" not in str(wrapper["advice"])


def test_the_words_of_a_statement_name_no_family() -> None:
    assert "EXPLAIN" in by_log("FAILED: SemanticException [Error 10128]: Line 1:7 Not yet supported place for 'stats'")


def test_an_error_of_hiveserver2_is_not_one_of_a_database() -> None:
    assert "database" not in by_log("ERROR a.B: broke\norg.apache.hive.service.cli.HiveSQLException: no moon")


def test_a_client_without_the_driver_is_not_told_to_restart_servers() -> None:
    assert "No server is at fault" in by_log("java.lang.ClassNotFoundException: org.apache.hive.jdbc.HiveDriver")


def test_a_refused_connection_keeps_the_advice_for_its_server() -> None:
    refused = "java.net.ConnectException: Connection refused"
    assert "bdops hive status" in by_log(f"Error: Could not open client transport with JDBC Uri: u: {refused}")
    assert "bdops hive status" in by_log(f"WARN a.B: Error starting HiveServer2 on attempt 1\n{refused}")
