"""Calls of Hive and Doris that go to the wrong port or address, and drivers and jars that do not fit."""

from __future__ import annotations

import pytest

from bdops.components.doris.log_lines import LOG_RULES as DORIS
from bdops.components.hive.log_lines import LOG_RULES as HIVE
from bdops.logs.matcher import LogRules, entries_since_start, explain, most_severe
from tests.support.hive.queries import MORE_BAD
from tests.unit.components.hive.advisor.test_rules import advised

NO_CALL = "thrift.Thrift.TApplicationException: Invalid method name: "
SYNTAX = "java.sql.SQLSyntaxErrorException: You have an error in your SQL syntax; the right syntax to use near "
NO_LOG4J = "ERROR StatusLogger No log4j2 configuration file found. Using default configuration"
METHOD = "org.apache.hadoop.hive.conf.HiveConf.setLoadHiveServer2Config(Z)V"
NO_MASTER = "W0911 10:59:53.2 1 utils.cpp:136] master client, get client from cache failed.host: 192.168.122.1"


@pytest.mark.parametrize(
    ("known", "text", "said"),
    [
        # https://github.com/dropbox/PyHive/issues/201
        (HIVE, f"{NO_CALL}'OpenSession'", "hive.server2.authentication"),
        # The other calls of HiveServer2, and one of the metastore.
        (HIVE, f"{NO_CALL}'GetQueryId'", "driver"),
        (HIVE, f"{NO_CALL}'get_table'", "metastore's version"),
        # https://github.com/cloudera/hue/issues/1113
        (HIVE, "TSocket read 0 bytes", "SASL"),
        # https://github.com/apache/hudi/issues/3242
        (HIVE, "Caused by: MetaException(message:Version information not found in metastore. )", "hive-site.xml"),
        # https://github.com/bloomberg/chef-bcpc/issues/342
        (HIVE, f"{SYNTAX}'OPTION SQL_SELECT_LIMIT=DEFAULT' at line 1", "JDBC driver"),
        # https://github.com/kube-reporting/metering-operator/pull/276
        (HIVE, f"{SYNTAX}'[CHARACTER SET charset_name] [COLLATE collation_name] NULL,", "Connector/J"),
        # https://github.com/prestodb/presto/issues/13401
        (HIVE, f"{NO_LOG4J}\n{METHOD}\nConnection is already closed.", "Keep one version"),
        (HIVE, "Error: org.apache.hadoop.hive.ql.Driver.run(Ljava/lang/String;)[I", "Keep one version"),
        # https://github.com/apache/doris/issues/4947
        (DORIS, '"Message": "errCode = 2, detailMessage = timeout by txn manager",', "raise the load's `timeout`"),
        # https://github.com/apache/doris/issues/80
        (DORIS, "Failed to create partition[t]. Timeout. unfinished marks: 10000=10017", "priority_networks"),
        (DORIS, NO_MASTER, "priority_networks"),
        # https://github.com/apache/doris/issues/5922
        (DORIS, "E0527 12:27:45.1 1 main.cpp:217] Doris Be http service did not start correctly, exiting", "ss -ltnp"),
    ],
)
def test_a_log_leads_to_the_cause(known: LogRules, text: str, said: str) -> None:
    assert said in next(explain(text.splitlines(), known))[0].advice


@pytest.mark.parametrize(
    "line",
    [
        "\tat org.apache.hadoop.hive.conf.HiveConf.initialize(HiveConf.java:5141)",
        "org.apache.hadoop.hive.ql.Driver.run(Driver.java:149)",
        f"j  {METHOD}+12",
    ],
)
def test_a_frame_of_a_stack_is_no_missing_method(line: str) -> None:
    assert not list(explain([line], HIVE))


def test_a_log4j_without_settings_is_not_the_error() -> None:
    assert most_severe(entries_since_start([NO_LOG4J], HIVE)) is None
    assert most_severe(entries_since_start(["ERROR StatusLogger Unable to write to stream hive.log"], HIVE))


def test_a_sort_of_all_rows_is_named() -> None:
    # http://www.dwh4u.com/2017/08/13/hive-query-optimization/
    assert [tip.problem.rule for tip in advised(MORE_BAD["SORT_OF_ALL"]).tips] == ["SORT_OF_ALL"]
