"""What vendors' manuals, and Hive's own list of errors, tell of troubles: `bdops hive log` leads to the cause."""

from __future__ import annotations

import pytest

from bdops.components.hive.log_lines import LOG_RULES
from bdops.render.logs import log_report

MRS = "https://support.huaweicloud.com/trouble-mrs/mrs_03_0{}.html".format
MRS_FAQ = "https://support.huaweicloud.com/cmpntguide-lts-mrs/mrs_01_{}.html".format
AZURE = "https://github.com/MicrosoftDocs/azure-docs/blob/main/articles/hdinsight/interactive-query/{}.md".format
CLOUDERA = "https://docs.cloudera.com/{}.html".format
CSDN = "https://blog.csdn.net/{}/article/details/{}".format
ALIBABA = "https://alibabacloud.com/help/en/emr/emr-on-ecs/user-guide/troubleshoot-issues-related-to-hive-jobs"
ATHENA = "https://docs.amazonaws.cn/athena/latest/ug/notebooks-spark-troubleshooting-tables.html"
CODES = "https://github.com/apache/hive/blob/master/common/src/java/org/apache/hadoop/hive/ql/ErrorMsg.java"

QL = "org.apache.hadoop.hive.ql"
FAILED = "Error: Error while processing statement: FAILED: Execution Error, return code"
DDL = f"{FAILED} 1 from {QL}.exec.DDLTask. "
TEZ = f"{FAILED} 2 from {QL}.exec.tez.TezTask. "
VERTEX = f"{TEZ}Vertex failed, vertexName=Map 4, vertexId=vertex_1_0014_1_02, diagnostics=["
SPARK = f"{FAILED} 3 from {QL}.exec.spark.SparkTask. "
REPL = f"{FAILED} 40000 from {QL}.exec.repl.ReplLoadTask. "
COMPILING = "Error: Error while compiling statement: FAILED: "
SEMANTIC = f"{COMPILING}SemanticException "
DENIED = f"{COMPILING}HiveAccessControlException Permission denied: Principal [name=u] does not have following "
NO_HEAP = "java.lang.OutOfMemoryError: Java heap space"

TROUBLES = [
    (
        MRS(161),
        f"{DENIED}privileges on Object [type=DFS_URI, name=hdfs://c/tmp/in] for operation LOAD : [OBJECT OWNERSHIP]",
        "must own",
    ),
    (
        MRS(161),
        (
            f"{SEMANTIC}[Error 10028]: Line 1:17 Path is not legal ''file:///tmp/in'': Move from: file:/tmp/in to: "
            "hdfs://c/w/t is not valid. Please check that values for params"
        ),
        "LOAD DATA LOCAL",
    ),
    (
        MRS(162),
        (
            f"{DENIED}privileges on Object [type=LOCAL_URI, name=file:/tmp/in] for operation LOAD : [SELECT, INSERT, "
            "DELETE]"
        ),
        "HiveServer2's host",
    ),
    (MRS(162), f"{SEMANTIC}Line 1:23 Invalid path ''/tmp/in'': No files matching path file:/tmp/in", "earlier LOAD"),
    (
        MRS(163),
        (
            "Error: Permission denied. Principal [name=u, type=USER] does not have following privileges on Object "
            "[type=DFS_URI, name=/tmp/a/a] for operation CREATETABLE : [SELECT, INSERT, DELETE, OBJECT OWNERSHIP]"
        ),
        "parent",
    ),
    (
        MRS(164),
        (
            "Error: Permission denied. Principal [name=admin, type=USER] does not have following privileges "
            "onObject[type=COMMAND_PARAMS,name=[-put, /a, /b]] for operation DFS : [ADMIN PRIVILEGE] (state=,code=1)"
        ),
        "SET ROLE ADMIN",
    ),
    (MRS(165), f"{DDL}dmp_B doesn't belong to role admin (state=08S01,code=1)", "hive.users.in.admin.role"),
    (
        MRS(166),
        f"{DENIED}privileges for operation CREATEFUNCTION [[ADMIN PRIVILEGE] on Object [type=DATABASE, name=default]]",
        "SET ROLE ADMIN",
    ),
    (
        MRS(171),
        "null credentials from Ticket Cache\n[Krb5LoginModule] authentication failed\nNo password provided",
        "kinit",
    ),
    (
        MRS(172),
        "14/05/19 10:52:00 WARN utils.HAClientUtilDummyWatcher: The ZooKeeper client is AuthFailed",
        "klist -kt",
    ),
    (
        MRS(172),
        (
            "java.sql.SQLException: org.apache.hive.jdbc.ZooKeeperHiveClientException: Unable to read HiveServer2 "
            "configs from ZooKeeper"
        ),
        "Kerberos",
    ),
    (MRS(177), "Error: Could not find or load main class Xmx2048M", "its `-`"),
    (
        MRS(182),
        (
            "2017-04-22 01:00:58,834 | WARN  | Thread-79 | MetaStoreClient lost connection. Attempting to "
            "reconnect.\norg.apache.thrift.transport.TTransportException"
        ),
        "in batches",
    ),
    (
        MRS(182),
        (
            "2017-04-22 01:00:58,834 | ERROR | pool-6-thread-208 | java.lang.StackOverflowError\n\tat "
            "org.datanucleus.store.rdbms.sql.SQLText.toSQL(SQLText.java:330)"
        ),
        "in batches",
    ),
    (MRS(183), f"{FAILED} 1 from {QL}.exec.mr.MapredLocalTask (state=08S01,code=1)", "hs_err_pid"),
    (
        MRS(183),
        (
            "# There is insufficient memory for the Java Runtime Environment to continue.\n# Native memory "
            "allocation (mmap) failed to map 20776943616 bytes for committing reserved memory."
        ),
        "map join",
    ),
    (
        MRS(185),
        "org.apache.hadoop.security.authentication.util.KerberosName$NoMatchingRule: No rules applied to u@ABC.COM",
        "auth_to_local",
    ),
    (MRS(187), "Error: Failed to execute session hooks: over max connections. (state=,code=0)", "bdops hive sessions"),
    (
        MRS(188),
        (
            "org.apache.thrift.TException: Error in calling method FetchResults\n\tat "
            "org.apache.hive.jdbc.HiveConnection$SynchronizedHandler.invoke(HiveConnection.java:1514)\nCaused by: "
            f"{NO_HEAP}\nError: Error retrieving next row (state=,code=0)"
        ),
        "HADOOP_CLIENT_OPTS",
    ),
    (
        MRS(189),
        (
            "ERROR : Job Submission failed with exception 'java.lang.RuntimeException(input file numbers exceeded "
            "the limits in the conf;"
        ),
        "small files",
    ),
    (
        MRS(191),
        (
            f"{FAILED} 1 from {QL}.exec.MoveTask. org.apache.hadoop.fs.FileAlreadyExistsException: rename destination "
            "/w/t/000000_0 already exists"
        ),
        "take turns",
    ),
    (
        MRS(194),
        (
            "javax.security.sasl.SaslException: GSS initiate failed\nCaused by: org.ietf.jgss.GSSException: No valid "
            "credentials provided (Mechanism level: Failed to find any Kerberos tgt)"
        ),
        "hadoop.security.authentication",
    ),
    (
        MRS(236),
        f"{DDL}Timeout when executing method: alter_table_with_environment_context; 600525ms exceeds 600000ms",
        "PART_COL_STATS",
    ),
    (
        MRS_FAQ(1754),
        (
            f"{DDL}MetaException(message:The directory /w/t cannot be deleted since /w/t is snapshottable and already "
            "has snapshots)"
        ),
        "lsSnapshottableDir",
    ),
    (
        MRS_FAQ(24117),
        (
            f"{SEMANTIC}[Error 10249]: Line 1:20 Unsupported SubQuery Expression 'a': Only SubQuery expressions that "
            "are top level conjuncts are allowed"
        ),
        "hive.cbo.enable",
    ),
    (
        MRS_FAQ(24117),
        (
            f"{COMPILING}CalciteSubquerySemanticException [Error 10249]: Unsupported SubQuery Expression Currently "
            "SubQuery expressions are only allowed as Where and Having Clause predicates"
        ),
        "hive.cbo.enable",
    ),
    (
        MRS_FAQ(24117),
        "Error: Error running query: java.lang.AssertionError: Cannot add expression of different type to set:",
        "hive.cbo.enable=false",
    ),
    (
        MRS_FAQ(24117),
        (
            "java.lang.NullPointerException\n\tat "
            f"{QL}.udf.generic.GenericUDAFComputeStats$GenericUDAFNumericStatsEvaluator.init("
            "GenericUDAFComputeStats.java:389)"
        ),
        "hive.map.aggr=false",
    ),
    (
        MRS_FAQ(24117),
        f"{COMPILING}ClassCastException {QL}.plan.ConditionalWork cannot be cast to {QL}.plan.MapredWork",
        "hive.optimize.skewjoin=false",
    ),
    (
        MRS_FAQ(24117),
        "java.io.FileNotFoundException: File does not exist: /tmp/hive/u/a/-mr-10004/b/reduce.xml",
        "hive.exec.parallel=false",
    ),
    (
        MRS_FAQ(24117),
        (
            f"java.lang.NullPointerException\n\tat {QL}.exec.CommonMergeJoinOperator.mergeJoinComputeKeys("
            "CommonMergeJoinOperator.java:606)"
        ),
        "tez.am.container.reuse.enabled",
    ),
    (MRS_FAQ(24083), f"{QL}.parse.SemanticException: Database does not exist: test_db", "another metastore"),
    (
        MRS_FAQ(300551),
        (
            f"{VERTEX}ROOT_INPUT_INIT_FAILURE, Vertex Input: s initializer failed, "
            "java.lang.UnsupportedOperationException: Not expecting to handle any events"
        ),
        "hive.tez.dynamic.partition.pruning=false",
    ),
    (
        MRS_FAQ(300561),
        f"{VERTEX}org.apache.hadoop.security.AccessControlException: Client cannot authenticate via:[TOKEN, KERBEROS]",
        "ipc.maximum.data.length",
    ),
    (
        ALIBABA,
        (
            "ExecutorLostFailure (executor 3 exited caused by one of the running tasks) Reason: Container killed by "
            "YARN for exceeding memory limits. 5.5 GB of 5.5 GB physical memory used."
        ),
        "spark.executor.memoryOverhead",
    ),
    (
        ALIBABA,
        (
            "Container [pid=1,containerID=container_1_0001_01_000002] is running beyond physical memory limits. "
            "Current usage: 5.0 GB of 4 GB physical memory used"
        ),
        "mapreduce.map.memory.mb",
    ),
    (
        AZURE("interactive-query-troubleshoot-permission-error-create-table"),
        (
            f"{COMPILING}HiveAccessControlException Permission denied: user [hdiuser] does not have [ALL] privilege "
            "on [wasbs://data@x.blob.core.windows.net/path/table]"
        ),
        "file system's own rights",
    ),
    (
        AZURE("interactive-query-troubleshoot-inaccessible-hive-view"),
        (
            "ERROR [Curator-Framework-0]: curator.ConnectionState (ConnectionState.java:checkTimeouts(200)) - "
            "Connection timed out for connection string (zk0:2181) and timeout (15000) / elapsed (21852)"
        ),
        "bdops zk check",
    ),
    (
        AZURE("troubleshoot-workload-management-issues"),
        f"{TEZ}Dag received [DAG_TERMINATE, DAG_KILL] in RUNNING state.",
        "workload management",
    ),
    (
        AZURE("troubleshoot-workload-management-issues"),
        (
            "java.util.concurrent.CancellationException: Task was cancelled.\n\tat "
            f"{QL}.exec.tez.WmTezSession$TimeoutRunnable.run(WmTezSession.java:264)"
        ),
        "Run it again",
    ),
    (
        AZURE("troubleshoot-gateway-timeout"),
        "java.sql.SQLException: org.apache.thrift.transport.TTransportException: HTTP Response code: 502",
        "HIVE_COMPILE_QUEUE",
    ),
    (
        CLOUDERA("runtime/7.1.0/release-notes/topics/rt-known-issues-hive"),
        (
            "java.sql.BatchUpdateException: Cannot delete or update a parent row: a foreign key constraint fails "
            '("hive"."IDXS", CONSTRAINT "IDXS_FK1" FOREIGN KEY ("ORIG_TBL_ID")'
        ),
        "index",
    ),
    (
        CLOUDERA("cdp-private-cloud-base/7.1.8/runtime-release-notes/topics/rt-pvc-known-issues-hive"),
        (
            f"{SEMANTIC}0:0 Expected 2 columns for insclause-0/default@mytable; select produces 1 columns. Error "
            "encountered near token ''a''"
        ),
        "hive.cbo.enable",
    ),
    (
        CLOUDERA("cdp-private-cloud-base/7.3.2/public-release-notes/topics/rt-known-issues-hive"),
        (
            f"{FAILED} 40013 from {QL}.ddl.DDLTask. Unable to alter table. java.lang.IllegalArgumentException: Cannot "
            "change column type: a: long -> int"
        ),
        "widen",
    ),
    (
        CLOUDERA("runtime/7.2.6/troubleshooting-hive/topics/hive-troubleshooting-unable-alter-table"),
        f"{DDL}Unable to alter table. New location for this table hive.d.t already exists : s3a://b/warehouse/d.db/t",
        "timed out",
    ),
    (
        CLOUDERA(
            "cdp-private-cloud-base/7.3.1/troubleshooting-hive/topics/hive-troubleshooting-high-partition-workload"
        ),
        (
            f"{FAILED} 40000 from {QL}.exec.MoveTask. MetaException(message:One or more instances could not be made "
            "persistent)"
        ),
        "hive.stats.column.autogather",
    ),
    (
        CLOUDERA("documentation/enterprise/5-4-x/topics/cdh_ig_hive_troubleshooting"),
        "org.apache.hadoop.mapreduce.counters.LimitExceededException: Too many counters: 121 max=120",
        "mapreduce.job.counters.max",
    ),
    (
        "https://docs.azure.cn/zh-cn/databricks/kb/metastore/hive-metastore-troubleshooting",
        (
            'org.datanucleus.store.rdbms.exceptions.MissingTableException: Required table missing : "DBS" in Catalog '
            '"" Schema "".'
        ),
        "-initSchema",
    ),
    (
        ATHENA,
        f"{DDL}java.lang.IllegalArgumentException: Can not create a Path from an empty string",
        "DESCRIBE DATABASE",
    ),
    (
        ATHENA,
        (
            "MetaException(message:Unable to verify existence of default database: "
            "com.amazonaws.services.glue.model.AccessDeniedException: User: arn:aws:sts::1:assumed-role/r is not "
            "authorized to perform: glue:GetDatabase on resource: c (Service: AWSGlue; Status Code: 400)"
        ),
        "IAM",
    ),
    (
        "https://issues.apache.org/jira/browse/TEZ-4414",
        (
            f"{VERTEX}attempt_1_0198_1_00_000004_0 being failed for too many output errors. failureFraction=1.0, "
            "MAX_ALLOWED_OUTPUT_FAILURES_FRACTION=0.1"
        ),
        "NodeManager",
    ),
    (
        CSDN("canglan211", 84564887),
        (
            'Exception in thread "main" java.lang.RuntimeException: Hive metastore database is not initialized. '
            "Please use schematool (e.g. ./schematool -initSchema -dbType ...) to create the schema."
        ),
        "ConnectionURL",
    ),
    (
        CSDN("u012164361", 106403931),
        (
            "thrift.transport.TTransport.TTransportException: Could not start SASL: b'Error in sasl_client_start "
            "(-4) SASL(-4): no mechanism available: No worthy mechs found'"
        ),
        "cyrus-sasl-plain",
    ),
    (
        CSDN("qq_42392337", 108661571),
        (
            "FAILED: Hive Internal Error: java.lang.NoClassDefFoundError(Could not initialize class "
            "org.apache.atlas.hive.hook.HiveHook)"
        ),
        "atlas-application.properties",
    ),
    (
        CSDN("sunxunyong", 140663432),
        (
            f"{SPARK}Failed to create Spark client for Spark session a: java.util.concurrent.TimeoutException: Client "
            "'a' timed out waiting for connection from the Remote Spark Driver"
        ),
        "SET does not",
    ),
    (
        CSDN("weixin_55842692", 121862595),
        (
            "java.util.concurrent.ExecutionException: java.util.concurrent.TimeoutException: Timed out waiting for "
            "client connection."
        ),
        "hive.spark.client.connect.timeout",
    ),
    (
        CSDN("huangweicheng123", 91963520),
        "Job hasn't been submitted after 61s. Aborting it.",
        "hive.spark.job.monitor.timeout",
    ),
    (
        CSDN("linux_ja", 46878165),
        (
            f"{FAILED} -101 from {QL}.exec.tez.TezTask. "
            "org.apache.tez.mapreduce.hadoop.MRHelpers.getBaseMRConfiguration("
            "Lorg/apache/hadoop/conf/Configuration;)Lorg/apache/hadoop/conf/Configuration;"
        ),
        "Keep one version",
    ),
    (
        "https://cnblogs.com/dogleftover/p/17926157.html",
        "Failed with exception java.io.IOException:java.lang.RuntimeException: Error in configuring object",
        "io.compression.codecs",
    ),
    (
        "https://cnblogs.com/dogleftover/p/17926157.html",
        (
            "java.util.zip.ZipException: zip file is empty\n\tat java.util.zip.ZipFile.open(Native Method)\n\tat "
            "java.util.jar.JarFile.<init>(JarFile.java:166)"
        ),
        "unzip -t",
    ),
    (
        "https://cloud.tencent.com/developer/information/linux%20hive安装配置-ask",
        (
            "FAILED: Error in metadata: MetaException(message:Got exception: java.io.FileNotFoundException File "
            "file:/user/hive/warehouse/foo does not exist.)"
        ),
        "fs.defaultFS",
    ),
    (
        "https://support.huaweicloud.com/eu/dli_faq/dli_03_0272.html",
        "ERROR RetryingHMSHandler: NoSuchObjectException(message:There is no database named global_temp)",
        "no harm",
    ),
    (
        "https://issues.apache.org/jira/browse/HIVE-5225",
        (
            "ERROR RetryingHMSHandler: NoSuchObjectException(message:There is no database named "
            "nonexistentdatabaseusedforhealthcheck)"
        ),
        "no harm",
    ),
    (
        "https://cnblogs.com/dailidong/p/7571194.html",
        (
            "ERROR RetryingHMSHandler: NoSuchObjectException(message:There is no database named "
            "cloudera_manager_metastore_canary_test_db_hive_hivemetastore_df61)"
        ),
        "no harm",
    ),
    (CODES, f"{SEMANTIC}[Error 10101]: A non-native table cannot be used as target for LOAD", "INSERT"),
    (
        CODES,
        f"{SEMANTIC}[Error 10106]: Cannot overwrite an archived partition. Unarchive before running this command",
        "UNARCHIVE",
    ),
    (CODES, f"{SEMANTIC}[Error 10113]: Query against an offline table or partition Table t", "DISABLE OFFLINE"),
    (CODES, f"{SEMANTIC}[Error 30011]: Partition protected from being dropped default@t@d=1", "NO_DROP"),
    (CODES, f"{SEMANTIC}[Error 10256]: Inserting into a non-empty immutable table is not allowed t", "`immutable`"),
    (CODES, f"{SEMANTIC}[Error 10116]: The metadata file could not be parsed ", "EXPORT"),
    (
        CODES,
        (
            f"{SEMANTIC}[Error 10120]: The existing table is not compatible with the Export/Import spec.   Column "
            "Schema does not match"
        ),
        "new name",
    ),
    (
        CODES,
        (
            f"{DDL}Current transaction manager does not support explicit lock requests.  Transaction manager: "
            f" {QL}.lockmgr.DbTxnManager"
        ),
        "ABORT TRANSACTIONS",
    ),
    (
        CODES,
        "FAILED: LockException [Error 10281]: Unable to initiate connection to the metastore.",
        "bdops hive status",
    ),
    (
        CODES,
        (
            f"{SEMANTIC}[Error 10287]: Detected d.t has row masking/column filtering enabled, which is not supported "
            "for query involving ACID operations"
        ),
        "Ranger",
    ),
    (
        CODES,
        (
            f"{SEMANTIC}[Error 10293]: Unable to create temp file for insert values Expression of type TOK_FUNCTION "
            "not supported in insert/values"
        ),
        "INSERT ... SELECT",
    ),
    (
        CODES,
        f"{SEMANTIC}[Error 10298]: ACID insert, update, delete not supported on tables that are sorted, table t",
        "SORTED BY",
    ),
    (CODES, f"{DDL}Changing file format (from ORC) is not supported for table d.t", "new table"),
    (
        CODES,
        (
            f"{FAILED} 20010 from {QL}.exec.MoveTask. Quota exceeded: The DiskSpace quota of /w/d.db is exceeded: "
            "quota = 1024 B"
        ),
        "reached its quota",
    ),
    (
        CODES,
        f"{SPARK}Spark app for session a was submitted to an invalid queue: etl. Please fix and try again.",
        "bdops yarn queues",
    ),
    (CODES, f"{SPARK}Spark job failed because of out of memory.", "spark.executor.memory"),
    (CODES, f"{SPARK}Spark job timed out after 60 seconds while getting job info", "hive.spark.client.future.timeout"),
    (CODES, f"{SPARK}Timed out while creating Spark client for session a.", "connect.timeout"),
    (
        CODES,
        (
            f"{SPARK}Failed to create Spark client for session a because job queue is full: Queue root.a already has "
            "5 applications."
        ),
        "too many applications",
    ),
    (
        CODES,
        (
            f"{SPARK}Failed to create Spark client for session a due to invalid resource request: Required executor "
            "memory (9216+921 MB) is above the max threshold (8192 MB) of this cluster!"
        ),
        "maximum-allocation-mb",
    ),
    (CODES, f"{SPARK}Spark job failed during runtime. Please check stacktrace for the root cause.", "Code 3"),
    (CODES, f"{REPL}Failed to connect to ranger service. Error code 503.", "Try the service"),
    (
        CODES,
        f"{REPL}Load path /r/b not valid as target database is bootstrapped from some other path : /r/a.",
        "same dump",
    ),
    (
        CODES,
        f"{REPL}Replication file system operation retry expired. Error File copy failed even after several attempts.",
        "hive.repl.retry",
    ),
]


def told(text: str) -> str:
    report = log_report(text.splitlines(), LOG_RULES, "hive")
    rows = [row for table in report.tables[:1] for row in table.rows]
    return " ".join([*(f"{row['means']}: {row['advice']}" for row in rows), str(report.facts["_advice"] or "")])


@pytest.mark.parametrize(("source", "text", "said"), TROUBLES)
def test_a_trouble_of_a_manual_gets_its_remedy(source: str, text: str, said: str) -> None:
    assert said in told(text), source


@pytest.mark.parametrize(
    ("text", "wrong"),
    [
        ("Error: Could not find or load main class Demo", "its `-`"),
        ("ERROR Handler: NoSuchObjectException(message:There is no database named global_temperature)", "no harm"),
        ("INFO exec.Utilities: File not found: File does not exist: /tmp/hive/u/a/-mr-10004/b/reduce.xml", "skew"),
        (
            f"ERROR Handler: {NO_HEAP}\n\tat org.apache.hive.service.cli.CLIService.fetchResults(A.java:1)",
            "JDBC client",
        ),
        ("java.util.zip.ZipException: zip file is empty\n\tat a.Reader.open(Reader.java:1)", "unzip"),
    ],
)
def test_a_line_that_is_only_like_one_does_not(text: str, wrong: str) -> None:
    assert wrong not in told(text)
