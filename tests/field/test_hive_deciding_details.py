"""Errors of Hive whose cause a detail decides. The cases are typical and not from one source, unless they name one."""

from __future__ import annotations

import pytest

from bdops.checks.model import Severity
from bdops.components.hive.log_lines import LOG_RULES
from bdops.components.hive.state import Query
from bdops.logs.matcher import explain
from tests.field.test_hive_common import hint_for
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import HEALTHY, NOW, S4, changed, failing

CODE = "FAILED: Execution Error, return code "
DDL = f"{CODE}1 from DDLTask. "
SQL = "FAILED: SemanticException "
FETCH = "Failed with exception java.io.IOException:"
TASK = "Vertex failed, vertexName=Map 1, diagnostics=[HiveException: Hive Runtime Error\nCaused by: "
SCHEMA = "HiveMetaException: Failed to get schema version.\nUnderlying cause: "
CLIENT = "Unable to instantiate org.apache.hadoop.hive.ql.metadata.SessionHiveMetaStoreClient\nCaused by: "
ALIASES = f"{SQL}1:226 AS clause has an invalid number of aliases. Error encountered near token 'a'"
REPORTED = {
    # https://github.com/stackabletech/hive-operator/issues/167
    f"{SCHEMA}org.postgresql.util.PSQLException : The authentication type 10 is not supported.": "old one out",
    # https://github.com/bloomberg/chef-bach/issues/971 (the wording is inferred)
    "org.apache.hadoop.hive.metastore.HiveMetaException: Failed to load driver\nUnderlying cause: "
    "java.lang.ClassNotFoundException : com.mysql.jdbc.Driver": "dead link",
    # https://github.com/hortonworks/hive-testbench/issues/51 (the wording is inferred)
    f'{DDL}Permission denied: user=anonymous, access=WRITE, inode="/user/hive/warehouse"': "beeline -n",
    # https://kpfans.com/article/MZv0NkyzWk.html
    "Caused by: java.lang.ClassCastException: org.apache.hadoop.io.Text cannot be cast to "
    "org.apache.hadoop.hive.ql.io.orc.OrcSerde$OrcSerdeRow": "SET FILEFORMAT",
    "Failed with exception java.io.IOException:java.lang.ClassCastException: "
    "org.apache.hadoop.hive.ql.io.orc.OrcStruct cannot be cast to "
    "org.apache.hadoop.io.BinaryComparable": "SET FILEFORMAT",
}
TYPICAL = {
    "RuntimeException: AccessControlException: Permission denied: user=ann, access=WRITE, "
    'inode="/user":hdfs:supergroup:drwxr-xr-x': "mkdir",
    "org.apache.tez.dag.api.SessionNotRunning: TezSession has already shutdown. Container "
    "[pid=1,containerID=container_1] is running beyond virtual memory limits.": "vmem-check",
    f"{DDL}Cannot validate serde: org.apache.hive.hcatalog.data.JsonSerDe": "hive-hcatalog-core",
    f"{CLIENT}CommunicationsException: Communications link failure\nCaused by: "
    "javax.net.ssl.SSLHandshakeException: No appropriate protocol (protocol is disabled or cipher"
    " suites are inappropriate)": "TLSv1.2",
    "Container launch failed for container_1_0001_01_000002 : InvalidAuxServiceException: The "
    "auxService:mapreduce_shuffle does not exist": "aux-services",
    "YarnException: Unauthorized request to start container.\nThis token is expired. current time "
    "is 1500000900000 found 1500000000000": "NTP",
    f"{DDL}RuntimeException: MetaException(message:SerDeException HBaseSerDe: columns has 4 "
    "elements while hbase.columns.mapping has 3 elements (counting the key if implicit))": "hbase.columns.mapping",
    "RuntimeException: java.io.IOException: Permission denied\n\tat "
    "SessionState.start(SessionState.java:515)\nCaused by: java.io.IOException: Permission denied"
    "\n\tat java.io.UnixFileSystem.createFileExclusively(Native Method)\n\tat "
    "java.io.File.createTempFile(File.java:2024)": "local.scratchdir",
    "ERROR tool.ImportTool: Import failed: java.io.IOException: ClassNotFoundException: "
    "org.apache.hadoop.hive.conf.HiveConf": "HADOOP_CLASSPATH",
    "NoClassDefFoundError: scala/collection/Iterable": "SPARK_HOME",
    "ERROR metastore.RetryingHMSHandler: NoClassDefFoundError: com/amazonaws/AmazonClientException": "hadoop-aws",
    "NoClassDefFoundError: org/apache/hadoop/mapred/JobConf": "hadoop classpath",
    f'{SCHEMA}PSQLException : FATAL: Ident authentication failed for user "hive"': "pg_hba",
    f"{CLIENT}SQLException: Your password has expired. To log in you must change it using a client"
    " that supports expired passwords.": "ALTER USER",
    f"{CLIENT}MySQLSyntaxErrorException: Table 'hive.version' doesn't exist": "lower_case",
    "ERROR thrift.ThriftCLIService: Error starting HiveServer2: could not start "
    "ThriftBinaryCLIService\norg.apache.thrift.transport.TTransportException: Could not create "
    "ServerSocket on address hs2/47.1.2.3:10000.\nCaused by: java.net.BindException: Cannot assign"
    " requested address (Bind failed)": "bind.host",
    f"{CODE}1 from MoveTask. AccessControlException: Permission denied by sticky bit: user=hive, "
    'path="/tmp/a.csv":ann:hdfs:-rw-r--r--, parent="/tmp":hdfs:hdfs:drwxrwxrwt': "sticky",
    f"{CODE}1 from MoveTask. AccessControlException: Permission denied. user=ann is not the owner "
    "of inode=000000_0": "inherit.perms",
    "RuntimeException: The root scratch dir: /tmp/hive on HDFS should be writable. Current "
    "permissions are: rw-rw-rw-": "winutils",
    f"Job running in-process (local Hadoop)\nEnded Job = job_local1234_0001 with errors\n{CODE}2 "
    "from MapRedTask": "mode.local",
    "MAP capability required is more than the supported max container capability in the cluster.": "map.memory.mb",
    "ERROR : Vertex failed, vertexName=Map 1, vertexId=vertex_1_0001_1_00, diagnostics=[Vertex's "
    "TaskResource is beyond the cluster container capability,Vertex=vertex_1_0001_1_00 [Map 1]": "maximum-allocation",
    "Error: Shuffle$ShuffleError: error in shuffle in fetcher#3\nCaused by: OutOfMemoryError: Java"
    " heap space": "buffer.percent",
    "Error: Shuffle$ShuffleError: error in shuffle in fetcher#3\nCaused by: java.io.IOException: "
    "Exceeded MAX_FAILED_UNIQUE_FETCHES; bailing-out.": "NodeManager",
    f"{CODE}-101 from MapRedTask. Java heap space": "HEAPSIZE",
    f"{TASK}OutOfMemoryError: Requested array size exceeds VM limit": "collect_list",
    f"{TASK}parquet.hadoop.MemoryManager$1: New Memory allocation 1047552 bytes is smaller than "
    "the minimum allocation size of 1048576 bytes.": "DISTRIBUTE",
    "Job Submission failed with exception 'java.io.FileNotFoundException(File "
    "file:/opt/hive/lib/json-serde.jar does not exist)'": "ADD JAR",
    "FAILED: IllegalArgumentException java.net.UnknownHostException: user": "three slashes",
    f"{FETCH}java.io.FileNotFoundException: File does not exist: /flume/events/FlumeData.1500000000.tmp": "inUsePrefix",
    "Container exited with a non-zero exit code 127. Last 4096 bytes of stderr :\n/bin/bash: "
    "/bin/java: No such file or directory": "JAVA_HOME",
    f"{FETCH}SerDeException: java.io.IOException: Un-terminated quoted field at end of CSV line": "quoteChar",
    f"{SQL}[Error 10025]: Line 1:9 Expression not in GROUP BY key 'b'": "HAVING",
    f"{SQL}[Error 10044]: Line 1:12 Cannot insert into target table because column number/types "
    "are different 't': Table insclause-0 has 2 columns, but query has 1 columns.": "position",
    f"{SQL}[Error 10035]: Column repeated in partitioning columns": "PARTITIONED BY",
    f"{SQL}1:18 Only a single expression in the SELECT clause is supported with UDTF's.": "LATERAL",
    f"{SQL}Column a Found in more than One Tables/Subqueries": "alias",
    f"{SQL}1:40 Schema of both sides of union should match: Column a is of type int on first table"
    " and type array<string> on second table.": "position",
    f"{SQL}[Error 10004]: Line 1:29 Invalid table alias or column reference 'z': (possible column "
    "names are: a, b)": "subquery",
    f"{SQL}[Error 10016]: Line 1:21 Argument type mismatch 'a': Argument 2 of function CONCAT_WS "
    'must be "string or array<string>", but "array<int>" was found.': "CAST",
    "FAILED: Execution Error, return code 10241 from DDLTask. Table t is not a partitioned table": "PARTITIONED BY",
    "FAILED: ParseException line 1:31 cannot recognize input near '<EOF>' '<EOF>' '<EOF>' in subquery source": "alias",
    "FAILED: ParseException line 1:19 cannot recognize input near 'drop' 'column' 'b' in alter "
    "table statement": "new table",
    "Error: Error while processing statement: /nonexistent/a.jar does not exist": "ADD JAR",
    "FAILED: PatternSyntaxException Dangling meta character '*' near index 0\n*a\n^": "brackets",
    "FAILED: Execution Error, return code 40000 from DDLTask. RuntimeException: "
    'MetaException(message:SerDeException This table does not have serde property "input.regex"!)': "one group",
    "FAILED: ParseException line 1:7 cannot recognize input near 'create' 'index' 'i' in ddl statement": "no indexes",
    f"{SQL}Automatic rewriting for materialized view cannot be enabled if the materialized view "
    "uses non-transactional tables": "DISABLE REWRITE",
    f"{CLIENT}RuntimeException: Driver org.apache.derby.jdbc.EmbeddedDriver claims to not accept "
    "jdbcUrl, jdbc:mysql://db/hive": "DriverName",
    f"{CLIENT}SQLRecoverableException: IO Error: The Network Adapter could not establish the "
    "connection": "host and port",
    "ERROR metastore.RetryingHMSHandler: javax.jdo.JDOFatalDataStoreException: FATAL: the "
    "database system is in recovery mode": "pg_wal",
    f"{DDL}MetaException(message:SQLException: Table './hive/PARTITIONS' is marked as crashed and "
    "should be repaired)": "lose rows",
    f"{CLIENT}SQLSyntaxErrorException: User 'hive' has exceeded the 'max_user_connections' "
    "resource (current value: 30)": "own limit",
    "Error: Unable to create or change a table without a primary key, when the system variable "
    "'sql_require_primary_key' is set. (state=HY000,code=3750)": "primary_key",
    f"{CLIENT}SQLException: Unknown initial character set index '255' received from server.": "old one",
    f"{CLIENT}SQLException: Failed to start database 'metastore_db' with class loader "
    "sun.misc.Launcher$AppClassLoader@1, see the next exception for details.": "derby.log",
    '[Fatal Error] hive-site.xml:2:6: The processing instruction target matching "[xX][mM][lL]" '
    "is not allowed.\nRuntimeException: org.xml.sax.SAXParseException; systemId: "
    "file:/opt/hive/conf/hive-site.xml; lineNumber: 2": "xmllint",
    "RuntimeException: RemoteException(StandbyException): Operation category READ is not "
    "supported in state standby": "nameservice",
    "RuntimeException: java.io.IOException: Failed on local exception: "
    "com.google.protobuf.InvalidProtocolBufferException: Protocol message end-group tag did not "
    'match expected tag.; Host Details : local host is: "h1/10.0.0.1"; destination host is: '
    '"nn":50070;': "RPC port",
    "thrift.transport.TTransport.TTransportException: Could not connect to any of [('10.0.0.1', 10000)]": "ss -ltnp",
    "beeline> show databases;\nNo current connection": "!connect",
    "Could not open client transport: Failed to open new session: HiveException: Database sales "
    "does not exist": "SHOW DATABASES",
    "ERROR transport.TSaslTransport: SASL negotiation failure\njavax.security.sasl.SaslException: "
    "GSS initiate failed [Caused by GSSException: Failure unspecified at GSS-API level (Mechanism"
    " level: Encryption type AES256 CTS mode with HMAC SHA1-96 is not supported/enabled)]": "JCE",
    "SQLException: org.apache.thrift.transport.TTransportException: "
    "java.net.SocketTimeoutException: Read timed out\n\tat "
    "org.apache.hive.jdbc.HiveStatement.execute(HiveStatement.java:307)": "setLoginTimeout",
    "OutOfMemoryError: Java heap space\n\tat "
    "org.apache.thrift.transport.TSaslTransport.receiveSaslMessage(TSaslTransport.java:181)": "scanner",
    f"{SQL}UDF reflect is not allowed": "blacklist",
    "FAILED: Hive Internal Error: HiveAccessControlException(Query with transform clause is "
    "disallowed in current configuration.)": "No GRANT",
    f"{SQL}[Error 10302]: Updating values of bucketing columns is not supported.  Column id.": "out of SET",
    f"{DDL}Unable to alter table. TBLPROPERTIES with 'transactional'='true' cannot be unset": "EXTERNAL",
    f"{SQL}Please load into an intermediate table and use 'insert... select' to allow Hive to "
    "enforce bucketing. Load into bucketed tables are disabled for safety reasons.": "plain table",
    f"{SQL}[Error 10062]: Need to specify partition columns because the destination table is "
    "partitioned": "PARTITION (",
    f"{SQL}[Error 10017]: Line 1:40 Both left and right aliases encountered in JOIN 'b'": "WHERE",
    f"{FETCH}ClassCastException: DateWritableV2 cannot be cast to Text": "orcfiledump",
    f"{FETCH}SerDeException: class LazySimpleSerDe: expects either BytesWritable or Text object!": "FILEFORMAT",
    f"{TASK}RuntimeException: Parquet record is malformed: empty fields are illegal, the field "
    "should be ommited completely instead": "Write NULL",
    f"{TASK}java.io.IOException: Too many bytes before newline: 2147483648": "each line",
    "Job Submission failed with exception 'java.io.IOException(cannot find dir = hdfs://nn/w/t/a "
    "in pathToPartitionInfo: [hdfs://nn:8020/w/t])'": "hive.input.format",
    f"{DDL}SerDeException: Number of levels of nesting supported for LazySimpleSerde is 7": "SERDEPROPERTIES",
    "FAILED: IllegalArgumentException Error: type expected at the position 4000 of "
    "'struct<a:string,b:' but end of string is found.": "TYPE_NAME",
    "ERROR : Vertex failed, vertexName=Map 1, diagnostics=[Vertex vertex_1 [Map 1] killed/failed "
    "due to:ROOT_INPUT_INIT_FAILURE, Vertex Input: t initializer failed, OutOfMemoryError: GC "
    "overhead limit exceeded": "am.launch",
    f"{CODE}1 from MoveTask. Unable to move source hdfs://nn/tmp/a to destination hdfs://nn/w/t\n"
    "Caused by: java.io.IOException: Cannot find DistCp class package: DistCp": "distcp",
    f"{DDL}MetaException(message:Got exception: java.io.IOException Failed to move to trash: "
    "hdfs://nn/w/t)": "for good",
    f"{DDL}MetaException(message:Table t already exists within HBase; use CREATE EXTERNAL TABLE "
    "instead to register it in Hive.)": "EXTERNAL",
    f'{SCHEMA}PSQLException : FATAL: role "hive" does not exist': "may be missing",
    "Error: ERROR: permission denied for schema public (state=42501,code=0)": "`public`",
    f"{CLIENT}SQLException: The connection property 'useSSL' only accepts values": "&amp;",
    "Error: Index column size too large. The maximum column size is 767 bytes. (state=HY000,code=1709)": "latin1",
    f"{DDL}MetaException(message:javax.jdo.JDODataStoreException: Got error 28 from storage engine)": "tmpdir",
    f"{DDL}MetaException(message:SQLException: Can't create/write to file '/tmp/#sql_1.MYI' (Errcode: 13))": "tmpdir",
    "ERROR txn.TxnHandler: SQLException: Timed out waiting for a free available connection.": "maxPoolSize",
    "RuntimeException: NoSuchFieldException: parentOffset": "JAVA_HOME",
    "Unexpected end of file when reading from HS2 server. The root cause might be too many "
    "concurrent connections.": "NOSASL",
    "NoClassDefFoundError: org/apache/hive/service/rpc/thrift/TCLIService$Iface\n\tat "
    "org.apache.hive.jdbc.HiveDriver.connect(HiveDriver.java:107)": "standalone",
    "SQLException: The query did not generate a result set!": "executeQuery",
    "IllegalArgumentException: Server has invalid Kerberos principal: nn/h1@EX.COM, expecting: "
    "hdfs/h1@EX.COM": "hdfs-site",
    f"{CODE}1 from TezTask. org.apache.tez.dag.api.TezUncheckedException: Invalid/conflicting GC "
    'options found, cmdOpts="-XX:+UseParallelGC -XX:+UseG1GC"': "cmd-opts",
    "Application application_1_2 initialization failed (exitCode=255) with output: User ann not found": "id USER",
    "Application application_1_2 initialization failed (exitCode=255) with output: Can't create "
    "directory /yarn/nm/usercache/hive/appcache/application_1_2 - Permission denied": "usercache",
    f"{TASK}java.io.EOFException: Unexpected end of ZLIB input stream": "fsck",
    f"{TASK}DataConstraintViolationError: Either CHECK or NOT NULL constraint violated!": "constraints",
    "2023-03-01T10:00:00,123 WARN [main] exec.DDLTask: Failed to run metacheck: \nHiveException: "
    "MetaException(message:Expected 2 components, got 1 (dt=1))": "key=value",
    f"{SQL}Failed to breakup Windowing invocations into Groups. At least 1 group must only depend "
    "on input columns.\nUnderlying error: SemanticException: Line 1:40 Invalid column reference "
    "'x'": "OVER",
    "FAILED: UDFArgumentException explode() takes an array or a map as a parameter": "split",
}


@pytest.mark.parametrize(("error", "said"), REPORTED.items())
def test_log_and_check_tell_one_cause(error: str, said: str) -> None:
    [(trouble, _, _)] = explain(error.splitlines(), LOG_RULES)
    assert said in trouble.advice
    assert said in hint_for(error)


@pytest.mark.parametrize(("error", "said"), TYPICAL.items())
def test_the_advice_has_the_fix(error: str, said: str) -> None:
    assert said in " ".join(trouble.advice for trouble, _, _ in explain(error.splitlines(), LOG_RULES))


@pytest.mark.parametrize(("sql", "is_quoted"), [("EXPLAIN DEPENDENCY SELECT 1", False), ("SELECT 1", True)])
def test_a_mistake_is_no_alarm_and_a_trial_of_advise_is_not_quoted(sql: str, is_quoted: bool) -> None:
    history = (Query(id="q", state="ERROR", sql=sql, error=ALIASES, ended_at=NOW),) * 3
    told = result(changed(HEALTHY, S4, history=history), "HIVE_QUERIES_FAILING")
    assert (told.severity, "aliases" in told.summary) == (Severity.OK, is_quoted)


def test_a_fault_of_the_cluster_may_have_a_place_in_the_statement() -> None:
    state = failing(f"{SQL}0:0 Error creating temporary folder on: hdfs://nn/w")
    assert result(state, "HIVE_QUERIES_FAILING").severity is Severity.CRITICAL


def test_a_table_with_its_catalog_is_no_setting() -> None:
    assert "SET NAME" not in hint_for(f"{DDL}AlreadyExistsException(message:Table hive.shop.t already exists)")
