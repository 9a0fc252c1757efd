"""Errors of Hive and Doris from public reports, each with words that the answer of `log` must have."""

from __future__ import annotations

import pytest

from bdops.components.doris.log_lines import LOG_RULES as DORIS
from bdops.components.hive.log_lines import LOG_RULES as HIVE
from bdops.logs.matcher import LogRules
from bdops.render.logs import log_report

CASES = [
    # A warning that says that the server ends, in words that bdops does not know.
    (DORIS, "2019-11-19 10:00:01,324 WARN 25 [Some.run():3] no luck. Exit now.", "this error at its end"),
    # https://github.com/apache/hive/pull/3782
    (
        HIVE,
        (
            "MetaException: Unable to select from transaction database PSQLException: ERROR: column "
            '"CC_START" does not exist'
        ),
        "Hive's own statement",
    ),
    # https://github.com/randerzander/docker-hdp/issues/19
    (
        HIVE,
        (
            "org.postgresql.util.PSQLException: This ResultSet is closed.\n"
            "\tat org.postgresql.jdbc2.AbstractJdbc2ResultSet.checkClosed(AbstractJdbc2ResultSet.java:2656)"
        ),
        "driver fits",
    ),
    # https://github.com/Intel-bigdata/HiBench/issues/408
    (HIVE, ("ERROR exec.DDLTask: MetaException(message:User a does not have privileges for CREATETABLE)"), "ON URI"),
    # https://github.com/Alluxio/alluxio/pull/13145
    (HIVE, ("FileFormatException: Malformed ORC file /t/a.csv. Invalid postscript."), "hive.default.fileformat"),
    # https://github.com/apache/doris/issues/2243
    (
        DORIS,
        ("2019-11-19 10:00:01,324 WARN 25 self host null is not in electable fe service group FE. Exit now."),
        "enable_deploy_manager",
    ),
    # https://github.com/apache/doris/issues/19919
    (
        DORIS,
        (
            "F0519 22:01:45.518649 71394 column_string.h:66] string column length is too large: "
            "total_length=4297083314\n"
            "*** Check failure stack trace: ***"
        ),
        "batch_size",
    ),
    # https://github.com/apache/airflow/issues/48
    (HIVE, ("TTransportException: Invalid status -128"), "noSasl"),
    # https://github.com/Esri/gis-tools-for-hadoop/issues/71
    (
        HIVE,
        ("FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.mr.MapredLocalTask"),
        "join=false",
    ),
    # https://github.com/apache/hive/pull/3966
    (HIVE, ("SQLSyntaxErrorException: ORA-01795: maximum number of expressions in a list is 1000"), "alterPartitions"),
    # https://reibang.com/p/8e535bf7d46c
    (DORIS, ("Failed to initialize storage reader, tablet=10.1.a"), "SHOW TABLET"),
    # https://github.com/apache/hudi/issues/8700
    (
        HIVE,
        ("URISyntaxException: Illegal character in hostname at index 30: thrift://hive-metastore.docker_default:9083"),
        "underscore",
    ),
    # https://github.com/apache/hive/pull/3673
    (
        HIVE,
        ("DelegationTokenStore$TokenStoreException: NoSuchObjectException(message:No key found with keyId: 1)"),
        "HIVE-26632",
    ),
    # https://github.com/prestodb/presto/issues/10162
    (HIVE, ("ClassNotFoundException: Class org.apache.hadoop.fs.s3a.S3AFileSystem not found"), "hadoop-aws"),
    # https://github.com/apache/hive/pull/5568
    (
        HIVE,
        (
            "ERROR Error while compiling statement: FAILED: Execution Error, return code 40000 from "
            'org.apache.hadoop.hive.ql.ddl.DDLTask. For input string: "__HIVE_DEFAULT_PARTITION__"'
        ),
        "ADD PARTITION",
    ),
    # https://github.com/apache/doris/issues/9420
    (DORIS, ("Error 1105: errCode = 2, detailMessage = Could not append to the internal temporary file. at"), "df -h"),
    # A quick statement is no server that was killed.
    (HIVE, ("INFO  : Map 1: 1/1"), "no wait of a minute"),
    # https://github.com/apache/hive/pull/4044
    (HIVE, ("SQLServerException: The incoming request has too many parameters."), "100 on SQL Server"),
    # https://github.com/apache/doris/issues/29520
    (
        DORIS,
        ('"Status": "Fail",\n"Message": "[INTERNAL_ERROR]cancelled: closed",\n"NumberFilteredRows": 52,'),
        "rows that do not fit",
    ),
    # https://github.com/apache/doris/issues/5082
    (DORIS, ("EnvironmentFailureException: LOG_CHECKSUM: Checksum invalid on read"), "damaged on its disk"),
    # https://github.com/big-data-europe/docker-hive/pull/49
    (HIVE, ("ConnectException: Call From a/10.0.0.2 to namenode:9000 failed on connection exception"), "fs.defaultFS"),
    # https://it.cha138.com/php/show-3201875.html
    (HIVE, ("RuntimeException: /t/a.txt is not a Parquet file. expected magic number at tail"), "declared wrongly"),
    # https://github.com/apache/doris/issues/681
    (
        DORIS,
        (
            "W0301 16:48:13.122440 37889 file_helper.cpp:61] failed to open file. [err=No such file or "
            "directory, file_name='/ssd1/data/859/4815637/563692984/4815637_0_0.idx' flag=0]"
        ),
        "not on the BE's disk",
    ),
    # https://github.com/apache/doris/issues/779
    (
        DORIS,
        ("W0320 10:22:42.038939 31688 olap_scanner.cpp:121] fail to init reader.[res=-214]"),
        "run the query again first",
    ),
    # https://github.com/apache/hive/pull/6492
    (
        HIVE,
        ("DestHost:destPort nn1:8020 SaslException: No common protection layer between client and server"),
        "hadoop.rpc.protection",
    ),
    # https://github.com/cloudera/impyla/issues/258
    (HIVE, ('Permission denied: user=anonymous, access=EXECUTE, inode="/tmp/hadoop-yarn"'), "beeline -n"),
    # https://github.com/StarRocks/starrocks/pull/4409
    (HIVE, ("ERROR metastore.RetryingHMSHandler: java.lang.StackOverflowError"), "try.direct.sql"),
    # https://github.com/apache/doris/issues/1416
    (
        DORIS,
        ("ETL_SUBMIT_FAIL; msg:create job request fail. scan bytes per broker scanner limit: 3221225472."),
        "max_bytes_per_broker_scanner",
    ),
    # https://github.com/apache/doris/issues/4789
    (
        DORIS,
        (
            "java.sql.SQLSyntaxErrorException: errCode = 2, detailMessage =  The size of a row (157200) "
            "exceed the maximal row size: 100000"
        ),
        "max_layout_length_per_row",
    ),
    # https://github.com/ClickHouse/ClickHouse/issues/57340
    (HIVE, ("ERROR [HiveServer2-Handler-Pool: Thread-98] TTransportException: Invalid status -128"), "9083"),
    # https://github.com/apache/doris/issues/4888
    (
        DORIS,
        ("ERROR 1064 (HY000): errCode = 2, detailMessage = Cluster default_cluster has no available capacity"),
        "CANCEL DECOMMISSION",
    ),
    # https://github.com/apache/doris/issues/66298
    (
        DORIS,
        (
            "W20260730 10:01:02.727793  8210 tablet.cpp:1850] failed to do cumulative compaction, "
            "tablet=11046 : [E-3113][E-3113] string column length is too large: total_length=4297700928"
        ),
        "vertical_compaction_max_segment_size",
    ),
    # https://github.com/twitter/elephant-bird/issues/493
    (
        HIVE,
        ("ClassCastException: org.apache.hadoop.io.ArrayWritable cannot be cast to org.apache.hadoop.io.BytesWritable"),
        "SerDe does not fit",
    ),
    # https://github.com/apache/doris/issues/17903
    (
        DORIS,
        (
            "Reason: column(v6) value is incorrect while strict mode is true, src value is af. src line "
            "[2023-03-02 test 3"
        ),
        "`strict_mode` off",
    ),
    # https://github.com/apache/paimon/issues/2874
    (
        HIVE,
        (
            "MetaException(message:Unable to create database path file:/user/hive/warehouse/abc.db, failed to"
            " create database abc)"
        ),
        "fs.defaultFS",
    ),
    # https://github.com/sairamkrish/trino-superset-demo/issues/1
    (HIVE, ("MetaException(message:Version information not found in metastore.)"), "-initSchema"),
    # https://github.com/apache/doris/issues/35455
    (
        DORIS,
        (
            "ERROR (PUBLISH_VERSION|32) [PublishVersionDaemon.runAfterCatalogReady():66] errors while publish"
            " version to all backends"
        ),
        "makes loads visible",
    ),
    # https://github.com/apache/doris/issues/10436
    (
        DORIS,
        (
            "recoveryTracker should overlap or follow on disk last VLSN of 488,692 recoveryFirst= 488,694 "
            "UNEXPECTED_STATE_FATAL: Unexpected internal state, unable to continue. Enviro"
        ),
        "has a gap",
    ),
    # https://github.com/apache/hudi/issues/10057
    (
        HIVE,
        (
            "NoAuthWithAWSException: No AWS Credentials provided by SimpleAWSCredentialsProvider "
            "EnvironmentVariableCredentialsProvider InstanceProfileCredentialsProvider : com.amazon"
        ),
        "key and the endpoint",
    ),
    # https://github.com/apache/gravitino/issues/9517
    (
        HIVE,
        (
            "URISyntaxException Illegal character in hostname at index 45: thrift://playground-"
            "hive.gravitino-playground_default:9083"
        ),
        "underscore",
    ),
    # https://github.com/apache/doris/issues/9604
    (
        DORIS,
        (
            "row_num does not match between cumulative input and output! input_row_num=18742298, "
            "merged_row_num=0, filtered_row_num=0, output_row_num=0"
        ),
        "wrong number of rows",
    ),
    # https://github.com/apache/parquet-format/issues/315
    (
        HIVE,
        (
            "ClassCastException: class org.apache.hadoop.io.Text cannot be cast to class "
            "org.apache.hadoop.hive.serde2.io.TimestampWritableV2 (org.apache.hadoop.io.Text and org.apache"
        ),
        "the file's type",
    ),
    # https://github.com/apache/hive/pull/5049
    (
        HIVE,
        (
            "InvalidToken: token expired or does not exist: HIVE_DELEGATION_TOKEN owner=etl, renewer=hive, "
            "realUser=hive/node3@EXAMPLE.COM, issueDate=1798320000000, maxDate=1798924800"
        ),
        "old session",
    ),
    # https://github.com/apache/doris/pull/6582
    (
        DORIS,
        (
            "com.sleepycat.je.rep.RollbackException: (JE 18.1.11) Environment must be closed, caused by: "
            "com.sleepycat.je.rep.RollbackException: Environment invalid because of previou"
        ),
        "took back changes",
    ),
    # https://github.com/apache/doris/issues/10056
    (DORIS, ("tablet writer write failed, tablet_id=10020, txn_id=8812, err=-235"), "too many versions"),
    # https://github.com/apache/doris/issues/32645
    (DORIS, ("java.lang.OutOfMemoryError: Java heap space"), "heap is full"),
    # https://github.com/apache/doris/issues/31637
    (
        DORIS,
        (
            "[INTERNAL_ERROR]cancelled: Process has no memory available, cancel top memory used load: load "
            "memory tracker <Load#Id=9f448e1aefe9d246-9a7f4d671b5aeeb6> consumption 11.09"
        ),
        "no memory left",
    ),
    # https://github.com/apache/hive/pull/5087
    (
        HIVE,
        ("MetastoreException: Unexpected partition key dt found at hdfs://nn/t/dt=2024-02-03"),
        "msck.path.validation",
    ),
    # https://github.com/MicrosoftDocs/azure-docs/issues/65620
    (HIVE, ("SQLServerException: Invalid column name 'IS_REWRITE_ENABLED'."), "lacks a table or a column"),
    # The same in Oracle
    (HIVE, ('SQLSyntaxErrorException: ORA-00904: "A0"."OWNER_TYPE": invalid identifier'), "lacks a table or a column"),
    # The same in PostgreSQL, with an alias
    (HIVE, ("PSQLException: ERROR: column A0.OWNER_TYPE does not exist"), "lacks a table or a column"),
    # https://github.com/databrickslabs/overwatch/issues/209
    (
        HIVE,
        ("MetaException(message:Hive Schema version 2.1.0 does not match metastore's schema version 1.2.0"),
        "database that you mean",
    ),
    # https://github.com/apache/doris/issues/63325
    (
        DORIS,
        ("requests.exceptions.ConnectionError: ('Connection aborted.', BrokenPipeError(32, 'Broken pipe'))"),
        "redirect",
    ),
    # https://github.com/apache/doris/pull/40728
    (
        DORIS,
        (
            "DdlException: Could not transform PAUSED to PAUSED\n"
            "\tat RoutineLoadManager.replayChangeRoutineLoadJob(RoutineLoadManager.java:834)\n"
            "\tat org.apache.doris.persist.EditLog.loadJournal(EditLog.java:717)"
        ),
        "routine load",
    ),
    # https://github.com/TOSIT-IO/tdp-collection/issues/402
    (
        HIVE,
        (
            "2022-08-03T14:48:52,748 ERROR [pool-8-thread-31] server.TThreadPoolServer: Error occurred "
            "during processing of message.\n"
            "java.lang.RuntimeException: org.apache.thrift.transport.TTransportException: "
            "javax.net.ssl.SSLException: Unsupported or unrecognized SSL message"
        ),
        "use.SSL",
    ),
    # https://blog.csdn.net/skyupward/article/details/107999323
    (
        HIVE,
        (
            "Error: Error while compiling statement: org.apache.hadoop.hive.ql.metadata.HiveException: "
            "java.lang.ClassCastException: class org.apache.hadoop.io.Text cannot be cast to class "
            "org.apache.hadoop.io.IntWritable"
        ),
        "types in a file",
    ),
    # https://github.com/apache/doris/issues/6251
    (DORIS, ("./start_be.sh: line 119: 27813 Illegal instruction     $LIMIT ${DORIS_HOME}/lib/palo_be"), "avx2"),
    # https://github.com/CraZySacX/node-jdbc/issues/176
    (
        HIVE,
        ("Caused by: org.apache.thrift.transport.TTransportException: java.net.SocketException: Broken pipe"),
        "pool",
    ),
    # https://github.com/MicrosoftDocs/azure-docs/issues/63686
    (HIVE, ("20/10/02 09:12:01 ERROR Datastore: Error thrown executing CREATE TABLE TABLE_PARAMS"), "schematool"),
    # https://github.com/apache/hive/pull/3119
    (HIVE, ("PSQLException: ERROR: value too long for type character varying(128)"), "widen"),
    # https://github.com/apache/doris/issues/10752
    (DORIS, ("java.sql.SQLException: No operations allowed after statement closed."), "proxy_timeout"),
    # https://github.com/apache/doris/issues/26587
    (
        DORIS,
        (
            "W1105 02:36:40.112347 5350 vtablet_sink.h:172] failed to send brpc batch, error=RPC call is "
            "timed out, error_text=[E1008]Reached timeout=20000ms @192.168.49.10:8060"
        ),
        "fewer loads",
    ),
    # https://github.com/apache/doris/issues/25864
    (
        DORIS,
        (
            "W1025 03:19:18.495775 5 tablet_manager.cpp:465] fail to drop tablet because replica id not "
            "match\n"
            "W1025 03:19:18.495801 5 task_worker_pool.cpp:415] failed to drop tablet|error=[ABORTED]aborted"
        ),
        "replica id not match",
    ),
    # https://github.com/apache/hive/pull/5764
    (
        HIVE,
        (
            "JDODataStoreException: objectstore-secondary - Connection is not available, request timed out "
            "after 30000ms."
        ),
        "does not size",
    ),
    # https://github.com/apache/doris/issues/16623
    (
        DORIS,
        (
            "W0206 17:32:49.308645 1579747 schema_change.cpp:1751] failed to obtain schema change lock. "
            "base_tablet=12198\n"
            "W0206 17:32:49.354110 1579747 task_worker_pool.cpp:558] failed to alter "
            "tablet|signature=12450|base_tablet_id=12198|new_tablet_id=12450|error=Internal error(error "
            "-216)"
        ),
        "earlier change",
    ),
    # https://github.com/apache/doris/issues/13341
    (
        DORIS,
        (
            "org.apache.doris.flink.exception.DorisRuntimeException: Commit failed {\n"
            '    "status": "Fail",\n'
            '    "msg": "errCode = 2, detailMessage = transaction [19650] not found"\n'
            "}"
        ),
        "streaming_label_keep_max_second",
    ),
    # https://github.com/apache/doris/issues/5499
    (DORIS, ("ROUTINE LOAD failed,error code: TOO_MANY_TASKS"), "no thread free"),
    # That line must not hide an entry at which the FE does end.
    (
        DORIS,
        (
            "DdlException: Could not transform PAUSED to PAUSED\n"
            "\tat org.apache.doris.persist.EditLog.loadJournal(EditLog.java:717)\n"
            "2024-09-11 20:05:00,001 ERROR (replayer|105) failed\n"
            "java.lang.NullPointerException\n"
            "\tat org.apache.doris.persist.EditLog.loadJournal(EditLog.java:717)\n"
        ),
        "cannot replay",
    ),
    # https://github.com/linkedin/coral/issues/479
    (
        HIVE,
        ("org.apache.thrift.transport.TTransportException java.net.SocketException:Connection reset by peer"),
        "RetryingMetaStoreClient",
    ),
    # https://github.com/apache/doris/issues/14999
    (
        DORIS,
        ("dynamic add partition failed: errCode = 2, detailMessage = Colocate tables must have same bucket num: 21"),
        "dynamic_partition.buckets",
    ),
]


@pytest.mark.parametrize(("known", "text", "words"), CASES)
def test_the_first_answer_leads_to_the_cause(known: LogRules, text: str, words: str) -> None:
    (table,) = log_report(text.splitlines(), known).tables
    assert words in next((f"{row['means']}. {row['advice']}" for row in table.rows), table.empty)


@pytest.mark.parametrize("ends", [False, True])
def test_an_entry_that_is_passed_over_hides_no_fatal_one(ends: bool) -> None:
    frame = "\tat org.apache.doris.persist.EditLog.loadJournal(EditLog.java:717)"
    passed = [
        "2024-09-11 20:04:00,001 WARN (replayer|105) [INCONSISTENT META] replay failed",
        "org.apache.doris.common.MetaNotFoundException: unknown table",
        frame,
    ]
    fatal = ["2024-09-11 20:05:00,001 ERROR (replayer|105) failed", "java.lang.NullPointerException", frame]
    (table,) = log_report(passed + fatal * ends, DORIS).tables
    assert any("cannot replay" in row["means"] for row in table.rows) is ends


@pytest.mark.parametrize("thread", ["Timer-0", "pool-3-thread-1", "main"])
def test_only_a_thread_that_nobody_replaces_needs_a_restart(thread: str) -> None:
    (table,) = log_report([f'Exception in thread "{thread}" java.lang.NullPointerException'], HIVE).tables
    assert ("This ended the thread" in table.empty) is (thread == "Timer-0")
