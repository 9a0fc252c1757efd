"""Errors of Hive and Doris whose cure is a setting, and which process must be given it."""

from __future__ import annotations

import pytest

from bdops.components.doris.log_lines import LOG_RULES as DORIS
from bdops.components.hive.log_lines import LOG_RULES as HIVE
from bdops.logs.matcher import LogRules, explain

NOT_MADE = "ERROR XJ041: Failed to create database 'metastore_db', see the next exception for details.\n"
NO_FOLDER = "\tERROR XBM0H: Directory /tmp/jobs/7/metastore_db cannot be created."
HALF = "ERROR XBM0A: The database directory '/a/metastore_db' exists. However, it does not contain the expected file."
TYPES = "Unable to alter table. The following columns have types incompatible with the existing columns in their"
NO_FILTER = "MetaException(message:Filtering is supported only on partition keys of type string)"
NO_ACID = "[Error 10294]: Attempt to do update or delete using transaction manager that does not support these"


@pytest.mark.parametrize(
    ("known", "text", "said"),
    [
        # https://github.com/ljshwyykl/blog/issues/13
        (
            HIVE,
            "java.lang.NoClassDefFoundError: org/apache/tez/dag/api/TezConfiguration",
            "on the class path of that process",
        ),
        # https://github.com/apache/orc/issues/2098
        (HIVE, "FileFormatException: Malformed ORC file hdfs://nn/t/part-m-00000. Invalid postscript.", "not convert"),
        # https://github.com/apache/dolphinscheduler/issues/8916
        (HIVE, NO_FOLDER, "hive.metastore.uris"),
        # Others of that family: a Derby that nobody meant cannot be made.
        (HIVE, NOT_MADE + NO_FOLDER, "HIVE_CONF_DIR"),
        (HIVE, NOT_MADE, "hive.metastore.uris"),
        (HIVE, NOT_MADE + "ERROR XBM0J: Directory /a/metastore_db already exists.", "do not delete"),
        (HIVE, NOT_MADE + HALF, "do not delete"),
        # https://github.com/apache/hudi/pull/19554
        (HIVE, TYPES, "SET metaconf:hive.metastore.disallow"),
        # Another setting that the metastore reads, and not the session.
        (HIVE, NO_FILTER, "in the metastores' own"),
        # https://github.com/dbeaver/dbeaver/issues/9945
        (HIVE, f"FAILED: SemanticException {NO_ACID} operations.", "DbTxnManager"),
        # https://github.com/claudiofahey/isilon-hadoop-tools/issues/16
        (HIVE, "The root scratch dir: /tmp/hive on HDFS should be writable. Current permissions are: rwxr-xr-x", "733"),
        # https://github.com/bloomberg/chef-bach/issues/1270
        (HIVE, NO_FILTER, "the metastore's log says why"),
        (HIVE, "MySQLSyntaxErrorException: Unknown column 'MESSAGE_FORMAT' in 'field list'", "schematool"),
        # https://github.com/apache/doris/issues/8160
        (DORIS, "Failed to get scan range, no queryable replica found in tablet: 44605", "LstFailedVersion"),
        # https://github.com/apache/doris/issues/8362
        (DORIS, "ErrorMsg: type:LOAD_RUN_FAIL; msg:timeout by txn manager", "waits for its turn"),
        # https://github.com/apache/doris-website/issues/3304
        (DORIS, "replication num should be less than the number of available backends.", "`replication_num`"),
    ],
)
def test_an_error_leads_to_its_cause(known: LogRules, text: str, said: str) -> None:
    [(trouble, _, _)] = explain(text.splitlines(), known)
    assert said in trouble.advice


@pytest.mark.parametrize(
    "line",
    [
        "INFO metastore.MetaStoreDirectSql: Using direct SQL, underlying DB is DERBY",
        "Metastore connection URL: jdbc:derby:;databaseName=metastore_db;create=true",
        "Failed to create database 'shop'",
    ],
)
def test_a_derby_that_works_and_a_database_of_hive_are_not_taken_for_it(line: str) -> None:
    assert [trouble for trouble, _, _ in explain([line], HIVE) if "Derby" in trouble.means] == []
