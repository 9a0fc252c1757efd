"""Everyday troubles with Doris. The cases are typical and not from one source, but for those that name one."""

from __future__ import annotations

from pathlib import Path

import pytest

from bdops.components.doris.log_lines import LOG_RULES
from tests.field.test_hive_doris_hung_workers_and_untold_limits import read
from tests.field.test_hive_doris_sound_disks_and_other_clients import said
from tests.field.test_reports_hive_doris import result
from tests.support.doris.answers import Cluster

SQL = "ERROR 1105 (HY000): errCode = 2, detailMessage = "
ERRORS = [
    (
        "Keys come first",
        SQL + "Key columns should be a ordered prefix of the schema. KeyColumns[1] (starts from zero) is dt, but "
        "corresponding column is name in the previous columns declaration.",
    ),
    (
        "older than",
        SQL + "Cannot add/drop partition on a Dynamic Partition Table, Use command `ALTER TABLE tbl_name SET "
        '("dynamic_partition.enable" = "false")` firstly.',
    ),
    ("UNIQUE KEY", SQL + "Only unique table could be updated."),
    (
        "not 8030",
        (
            "ERROR 2013 (HY000): Lost connection to MySQL server at 'reading initial communication packet', "
            "system error: 0"
        ),
    ),
    ("anybody on that host", "ERROR 1045 (28000): Access denied for user 'root@127.0.0.1' (using password: YES)"),
    (
        "free -h",
        (
            "OpenJDK 64-Bit Server VM warning: INFO: os::commit_memory(0x00000005c0000000, 8589934592, 0) failed;"
            " error='Cannot allocate memory' (errno=12)\n# There is insufficient memory for the Java Runtime "
            "Environment to continue."
        ),
    ),
    (
        "merge_on_write",
        (
            '"Message": "[ANALYSIS_ERROR]TStatus: errCode = 2, detailMessage = Only unique key merge on write '
            'support partial update"'
        ),
    ),
    ("new cluster", SQL + "Variable 'lower_case_table_names' is a read only variable"),
    (
        "schema_change_bytes",
        (
            "errCode = 2, detailMessage = schema change task failed after try three times: task type: ALTER, "
            "status_code: MEM_LIMIT_EXCEEDED, Memory limitation is too small for Schema Change. "
            "_memory_limitation=2147483648"
        ),
    ),
    (
        "not overlap",
        SQL + "Range [types: [DATEV2]; keys: [2023-01-01]; ..types: [DATEV2]; keys: [2023-02-01]; ) is intersected "
        "with range: [types: [DATEV2]; keys: [2023-01-15]; ..types: [DATEV2]; keys: [2023-01-16]; )",
    ),
    ("REPLACE WITH", SQL + "Can not change VARCHAR to DECIMAL64"),
    (
        "unicode",
        SQL + "Incorrect column name '姓名'. Column name regex is '^[_a-"
        "zA-Z@0-9\\s<>/][.a-zA-Z0-9_+-/><?@#$%^&*\"\\s,:]{0,255}$'",
    ),
    (
        "sequence_col",
        (
            '"Message": "[ANALYSIS_ERROR]TStatus: errCode = 2, detailMessage = Table orders has sequence column, '
            'need to specify the sequence column"'
        ),
    ),
    (
        "soft_limit",
        (
            "Reason: column_name[body], the length of input string is too long than vec schema. first 32 bytes of"
            " input str: [abc] schema length: 2147483643; limit length: 1048576; actual length: 2211000; . src "
            "line [];"
        ),
    ),
    ("iconv", '"Message": "[INTERNAL_ERROR]Only support csv data in utf8 codec"'),
    ("json_root", 'Reason: All fields is null, this is a invalid row.. src line [{"data":{"id":1}}];'),
    (
        "not 9030",
        (
            "org.apache.doris.spark.exception.ConnectedFailedException: Connect to "
            "http://10.0.0.1:9030/api/shop/orders/_schemafailed, status code is -1."
        ),
    ),
    (
        "not 9030",
        "org.apache.doris.flink.exception.DorisRuntimeException: No Doris FE is available, please check configuration",
    ),
    (
        "loadUrl",
        "java.io.IOException: load_url cannot be empty, or the host cannot connect.Please check your configuration.",
    ),
    ("newest connector", "org.apache.doris.spark.exception.DorisException: Unrecognized Doris type DATETIMEV2"),
    ("newest connector", "java.lang.IllegalArgumentException: FLINK type is DATEV2, but arrow type is DATEDAY."),
    (
        "client_max_body_size",
        "Stream load failed. <html><head><title>413 Request Entity Too Large</title></head><center>nginx</center>",
    ),
    ("allowPublicKey", SQL + "Can not connect to jdbc due to error: Public Key Retrieval is not allowed"),
    (
        "clocks",
        SQL + "javax.security.sasl.SaslException: GSS initiate failed [Caused by GSSException: No valid credentials"
        " provided (Mechanism level: Clock skew too great (37))]",
    ),
    ("`bash`", "bin/start_fe.sh: 19: set: Illegal option -o pipefail"),
    ("chown", "bin/start_be.sh: line 340: /opt/doris/be/log/be.out: Permission denied"),
    (
        "storage_root_path",
        "W0301 10:00:00.1 22 options.cpp:69] path can not be canonicalized. may be not exist. path=/data/doris/storage",
    ),
    (
        "-Xmx",
        (
            "Mar  1 10:00:00 fe1 kernel: Out of memory: Killed process 3121 (java) total-vm:28000000kB, anon-"
            "rss:17000000kB"
        ),
    ),
    (
        "old one back",
        (
            "com.sleepycat.je.EnvironmentFailureException: (JE 18.3.12) java.net.BindException: Cannot assign "
            "requested address"
        ),
    ),
    (
        "firewall refuses",
        (
            "WARN (heartbeat mgr|25) [HeartbeatMgr.runAfterCatalogReady():139] get bad heartbeat response: type: "
            "BACKEND, status: BAD, msg: java.net.NoRouteToHostException: No route to host (Host unreachable), "
            "beId: 10003"
        ),
    ),
    (
        "wrong port",
        (
            "WARN (heartbeat mgr|25) [HeartbeatMgr.runAfterCatalogReady():139] get bad heartbeat response: type: "
            "BACKEND, status: BAD, msg: Invalid method name: 'heartbeat', beId: 10003"
        ),
    ),
    (
        "health check",
        (
            "WARN (mysql-nio-pool-3|301) [AcceptListener.lambda$handleEvent$1():111] connect processor exception "
            "because\njava.io.IOException: Connection reset by peer"
        ),
    ),
    (
        "compaction_threads",
        (
            "W0301 10:00:00.1 22 tablet.cpp:1800] failed to do base compaction. res=[MEM_LIMIT_EXCEEDED]PreCatch "
            "std::bad_alloc, Memory limit exceeded:<consuming tracker:<BaseCompaction:15375>, failed alloc size "
            "4.00 GB>, tablet=15375"
        ),
    ),
    (
        "no memory left",
        SQL + "Memory limit exceeded:<consuming tracker:<Query#Id=a-b>, process memory used 52.68 GB exceed limit "
        "50.47 GB or sys mem available 1.2 GB less than low water mark 1.60 GB, failed alloc size 2 MB>, "
        "executing msg:<execute:<>>",
    ),
    (
        "TaskManager",
        (
            "java.lang.OutOfMemoryError: Java heap space\n\tat "
            "java.nio.HeapByteBuffer.<init>(HeapByteBuffer.java:57)\n\tat "
            "org.apache.doris.flink.sink.batch.BatchRecordBuffer.ensureCapacity(BatchRecordBuffer.java:70)"
        ),
    ),
    (
        "resource_tags",
        SQL + 'tablet 1521 has no queryable replicas. err: Replica on backend 10002 with tag {"location" : '
        '"default"}, which is not in user\'s resource tags: [{"location" : "etl"}]',
    ),
    (
        "SHOW SNAPSHOT",
        SQL + "Failed to get info of snapshot 'snap1' because: Failed to list file. Maybe specified wrong backup "
        "timestamp",
    ),
    ("PAUSE", SQL + "Only supports modification of PAUSED jobs"),
    (
        "date_trunc",
        SQL + "Unable to find a suitable base table for partitioning, the fail reason is can't not find valid "
        "partition track column",
    ),
    ("max.bytes", "ErrorReason{code=errCode = 105, msg='kafka consume failed: Broker: Message size too large'}"),
    (
        "NOT NULL",
        (
            "ErrorReason{code=errCode = 104, msg='failed to create task: errCode = 2, detailMessage = Column has "
            "no default value. column: region'}"
        ),
    ),
    (
        "max_create_table",
        "[COMMON_ERROR, msg: Failed to create replicas for restore. unfinished marks: [10002=1521, 10002=1525]]",
    ),
    (
        "light_schema_change",
        SQL + "not implemented for table without column unique id, which are created with property "
        "'light_schema_change'.",
    ),
    (
        "only keys",
        SQL + "Column[amount] is not key column or storage model is not duplicate or column type is float or double.",
    ),
    (
        "backquotes",
        SQL + "Syntax error in line 1:\nselect rank from t\n       ^\nEncountered: RANK\nExpected: RANK is keyword, "
        "maybe `RANK`",
    ),
    (
        "to_bitmap",
        (
            '"Message": "[ANALYSIS_ERROR]errCode = 2, detailMessage = bitmap column uv require the function '
            'return type is BITMAP"'
        ),
    ),
    (
        "ADD PARTITION",
        SQL + "data cannot be inserted into table with empty partition. Use `SHOW PARTITIONS FROM orders` to see "
        "the currently partitions of this table.",
    ),
    (
        "restart strategy",
        "org.apache.doris.flink.exception.LabelAlreadyExistsException: Exist label abort finished, retry",
    ),
    ("benodes", "curl: (7) Failed connect to 127.0.0.1:8040; Connection refused"),
    (
        "where the job runs",
        (
            "org.apache.doris.flink.exception.DorisRuntimeException: java.net.UnknownHostException: doris-"
            "be-0.doris-be-internal.doris.svc.cluster.local"
        ),
    ),
    (
        "connector's jar",
        (
            "org.apache.flink.table.api.ValidationException: Could not find any factory for identifier 'doris' "
            "that implements 'org.apache.flink.table.factories.DynamicTableFactory' in the classpath."
        ),
    ),
    (
        "older driver",
        "java.sql.SQLException: errCode = 2, detailMessage = Unknown system variable 'transaction_read_only'",
    ),
    ("COMMIT", SQL + "This is in a transaction, only insert, commit, rollback is acceptable."),
    ("cast it", SQL + "Unsupported type 'UNSUPPORTED_TYPE' in '`geom`'."),
    (
        "custom_lib",
        SQL + "get file split failed for table: t, err: org.apache.hadoop.fs.UnsupportedFileSystemException: No "
        'FileSystem for scheme "jfs"',
    ),
    (
        "UseContainerSupport",
        (
            'java.lang.NullPointerException: Cannot invoke "jdk.internal.platform.CgroupInfo.getMountPoint()" '
            'because "anyController" is null\n\tat '
            "java.base/jdk.internal.platform.cgroupv2.CgroupV2Subsystem.getInstance(CgroupV2Subsystem.java:81)"
        ),
    ),
    (
        "getent",
        (
            "WARN (heartbeat mgr|25) [HeartbeatMgr.runAfterCatalogReady():139] get bad heartbeat response: type: "
            "BACKEND, status: BAD, msg: java.net.UnknownHostException: be-3, beId: 10003"
        ),
    ),
    ("REPLICA QUOTA", SQL + "Database shop create table t increasing 9600 of replica exceeds quota[10000]"),
    (
        "each field",
        (
            "ErrorReason{code=errCode = 104, msg='failed to create task: errCode = 2, detailMessage = unknown "
            "reference column, column=dt, reference=ts'}"
        ),
    ),
    ("overwritten", "[NOT_FOUND, msg: partition p1 does not exist in table orders]"),
    ("-count -q", "[12: The DiskSpace quota of /backup is exceeded: quota = 1 TB]"),
    ("SUM", SQL + "AGG_KEYS table should specify aggregate type for non-key column[city]"),
    ("max_multi", SQL + "The number of Multi partitions too much, should not exceed:4096"),
    ("CAST", SQL + "No matching function with signature: date_format(bigint(20), varchar(-1), int)."),
    (
        "any_value",
        SQL + "select list expression not produced by aggregation output (missing from GROUP BY clause?): `name`",
    ),
    (
        "all keys",
        (
            '"Message": "[ANALYSIS_ERROR]TStatus: errCode = 2, detailMessage = Partial update should include all '
            'key columns, missing: dt"'
        ),
    ),
    (
        "enable-delete",
        (
            "org.apache.doris.flink.exception.DorisRuntimeException: stream load error: [ANALYSIS_ERROR]errCode ="
            " 2, detailMessage = load by MERGE or DELETE is only supported in unique tables."
        ),
    ),
    (
        "benodes",
        (
            "requests.exceptions.ConnectionError: HTTPConnectionPool(host='172.20.80.3', port=8040): Max retries "
            "exceeded with url: /api/shop/orders/_stream_load"
        ),
    ),
    (
        "own pool",
        (
            "org.springframework.jdbc.CannotGetJdbcConnectionException: Failed to obtain JDBC Connection; nested "
            "exception is java.sql.SQLTransientConnectionException: HikariPool-1 - Connection is not available, "
            "request timed out after 30000ms."
        ),
    ),
    (
        "lacks a right",
        "ERROR 1044 (42000): errCode = 2, detailMessage = Access denied for user 'ana'@'%' to database 'shop'",
    ),
    (
        "its jar",
        SQL + "Can not connect to jdbc: java.lang.UnsupportedClassVersionError: "
        "com/microsoft/sqlserver/jdbc/SQLServerDriver has been compiled by a more recent version of the Java "
        "Runtime (class file version 55.0)",
    ),
]


@pytest.mark.parametrize(("step", "error"), ERRORS, ids=[step for step, _ in ERRORS])
def test_an_error_gets_the_step_that_helps(step: str, error: str) -> None:
    assert step in said(LOG_RULES, error)


def test_an_earlier_failed_start_does_not_hide_a_crash() -> None:
    assert "crashed" in said(
        LOG_RULES, "start_be.sh: line 3: doris_be: Permission denied\nstart time: Mon\n*** SIGSEGV"
    )


@pytest.mark.parametrize(
    ("frame", "is_of_backup"), [("backup.BackupMeta.fromFile", True), ("catalog.Env.loadHeader", False)]
)
def test_an_old_backup_is_not_the_metadata_of_the_frontend(frame: str, is_of_backup: bool) -> None:
    # https://github.com/apache/doris/pull/8816; the stack is inferred.
    told = said(
        LOG_RULES,
        "java.lang.IllegalArgumentException: Could not set meta version to 93 since it is lower than minimum required "
        f"version 100\n\tat org.apache.doris.{frame}(A.java:1)",
    )
    assert ("CANCEL RESTORE" in told, "meta_dir" in told) == (is_of_backup, not is_of_backup)


@pytest.mark.parametrize(
    ("kind", "job", "step"),
    [
        # https://github.com/apache/doris/pull/8816
        ("RESTORE", ("PENDING", 14400, ""), "`CANCEL RESTORE FROM shop` is safe"),
        ("BACKUP", ("PENDING", 14400, ""), "backupHandler"),
        ("BACKUP", ("CANCELLED", 300, "[TIMEOUT]"), "property `timeout`"),
    ],
)
def test_a_job_is_not_blamed_on_a_backend(kind: str, job: tuple[str, float, str], step: str, tmp_path: Path) -> None:
    hint = result(read(Cluster("1.2", jobs={kind: [job]}), tmp_path), "DORIS_JOBS").hint or ""
    assert step in hint
    assert "BE that lags" not in hint


def test_a_frontend_was_added_by_its_name() -> None:
    # https://github.com/apache/doris/issues/27421
    line = "failed to get fe node type from helper node: HostInfo{host='hadoop102', port=9010}."
    assert "by the address that its log names" in said(LOG_RULES, line)


@pytest.mark.parametrize("score", [7, 479])
@pytest.mark.parametrize(("runs", "code"), [(True, "DORIS_BE_MEMORY"), (False, "DORIS_COMPACTION")])
def test_compaction_of_a_dropped_table_takes_the_memory(runs: bool, code: str, score: int, tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/21279
    cluster = Cluster("1.2", dropped=[("Table", "big", 300)])
    be = cluster.backends["be1"]
    be.runs, be.score, be.memory_gb = runs, score, 56
    found = result(read(cluster, tmp_path), code)
    assert ("still compacted in the recycle bin" in f"{found.summary} {found.hint}") is (score > 7)


def test_one_user_may_be_at_the_limit_of_connections(tmp_path: Path) -> None:
    cluster = Cluster("3.0")
    cluster.frontends["fe1"].connections = 101
    assert "max_user_connections" in result(read(cluster, tmp_path), "DORIS_CONNECTIONS").summary


def test_a_wait_for_a_lock_is_not_blamed_on_kafka(tmp_path: Path) -> None:
    cluster = Cluster("3.0", ended=[("ABORTED", 20, "get tableList write lock timeout")] * 9)
    assert (result(read(cluster, tmp_path), "DORIS_LOADS_FAILING").hint or "").startswith("Many loads commit")
