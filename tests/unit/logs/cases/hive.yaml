# Log excerpts, each with the IDs of the rules (or of the subsystem) that it must select.
# `source` says where a real excerpt was published. Host names, addresses, realms and users are replaced.
- rules: []
  log: |-
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
- rules: []
  log: |-
    java.lang.OutOfMemoryError: Java heap space
    STARTUP_MSG: Starting HiveServer2
- rules: []
  log: Bucket file /w/t/bucket_00001 does not exist
- rules: []
  log: |-
    2020-01-01T10:00:00,000 WARN [Thread-42-SendThread(zk1:2181)]: zookeeper.ClientCnxn - Session 0x0 for server null, unexpected error, closing socket connection and attempting reconnect
    java.net.ConnectException: Connection refused
- rules: []
  log: 'java.io.FileNotFoundException: File file:/user/hive/warehouse/t/000000_0 does not exist'
- rules: []
  log: 'INFO Refreshing table metadata from new version: hdfs://nn/shop.db/t/metadata/00042-1f0c2a7e-55aa-4c1d-9e11-0123456789ab.metadata.json'
- rules: []
  source: https://e-com-net.com/article/1188357903657050112.htm
  log: |-
    WARN zookeeper.ClientCnxn - Session 0x0 for server zk1:2181, unexpected error, closing socket connection
    java.net.ConnectException: Connection refused
- rules: []
  log: 'INFO retry.RetryInvocationHandler: RemoteException(StandbyException): Operation category READ is not supported in state standby, while invoking getFileInfo'
- rules: []
  log: |-
    2020-01-01 10:00:00,000 DEBUG [HiveServer2-Background-Pool: Thread-1-SendThread(zk1:2181)]: zookeeper.ClientCnxn - Got ping response for sessionid: 0x25a1 after 0ms
    2020-01-01 10:00:00,000 DEBUG [HiveServer2-Background-Pool: Thread-2-SendThread(zk1:2181)]: zookeeper.ClientCnxn - Got ping response for sessionid: 0x25a2 after 0ms
    2020-01-01 10:00:00,000 DEBUG [HiveServer2-Background-Pool: Thread-3-SendThread(zk1:2181)]: zookeeper.ClientCnxn - Got ping response for sessionid: 0x25a3 after 0ms
- rules: []
  log: 'INFO physical.Vectorizer: Cannot vectorize: Could not vectorize expression (mode = PROJECTION): f'
- rules: []
  log: j  org.apache.hadoop.hive.conf.HiveConf.setLoadHiveServer2Config(Z)V+12
- rules: []
  log: 'INFO common.JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 1200ms'
- rules: []
  log: 'INFO org.apache.hadoop.hive.ql.exec.vector.VectorMapOperator: RECORDS_IN_Map_1:7'
- rules: []
  log: 'INFO org.apache.hadoop.hive.ql.optimizer.ColumnPrunerProcFactory: RS 3 oldColExprMap'
- rules: []
  log: 'INFO ql.Driver: Starting task [Stage-0:DDL] in serial mode: DDLTask, TezTask, MoveTask, StatsTask'
- rules: []
  log: Container exited with a non-zero exit code 143.
- rules: []
  log: 'java.lang.NumberFormatException: For input string: "30s"'
- rules: []
  log: 'ERROR Handler: NoSuchObjectException(message:@hive#sales.t table not found)'
- rules: []
  log: 'Readiness probe failed: dial tcp 192.0.2.1:8080: connect: connection refused'
- rules: []
  log: 'Error: Could not find or load main class Demo'
- rules: []
  log: 'ERROR Handler: NoSuchObjectException(message:There is no database named global_temperature)'
- rules: []
  log: 'java.util.zip.ZipException: zip file is empty'
- rules: []
  log: 'java.lang.ClassNotFoundException: org.apache.hive.jdbc.HiveDriver'
- rules: [hdfs_client.impersonation_denied]
  log: 'AuthorizationException: User: hive is not allowed to impersonate user1'
- rules: [hdfs_client.permission_denied]
  log: 'AccessControlException: Permission denied: user=bob, access=WRITE, inode="/user/hive/warehouse/t":ana:hdfs:drwxr-xr-x'
- rules: [hdfs_client.permission_denied]
  log: 'AccessControlException: Permission denied: user=bob, access=WRITE, inode="/tmp/hive_exports":ana:hdfs:drwxr-xr-x'
- rules: [hdfs_client.permission_denied]
  log: 'AccessControlException: Permission denied: user=bob, access=WRITE, inode="/data/tmp/hive":ana:hdfs:drwxr-xr-x'
- rules: [hive.admin_privilege]
  log: 'Error: Permission denied. Principal [name=admin, type=USER] does not have following privileges onObject[type=COMMAND_PARAMS,name=[-put, /a, /b]] for operation DFS : [ADMIN PRIVILEGE] (state=,code=1)'
- rules: [hive.admin_privilege]
  log: 'Error: Error while compiling statement: FAILED: HiveAccessControlException Permission denied: Principal [name=u] does not have following privileges for operation CREATEFUNCTION [[ADMIN PRIVILEGE] on Object [type=DATABASE, name=default]]'
- rules: [hive.schema_already_exists, dns.unknown_host]
  source: https://github.com/thiagodiogo/presto-on-kubernetes/issues/1
  log: |-
    Error: ERROR: relation "BUCKETING_COLS" already exists (state=42P07,code=0)
    java.lang.IllegalArgumentException: java.net.UnknownHostException: host1
- rules: [hive.argument_type_mismatch]
  log: 'FAILED: SemanticException [Error 10016]: Line 1:21 Argument type mismatch ''a'': Argument 2 of function CONCAT_WS must be "string or array<string>", but "array<int>" was found.'
- rules: [hive.table_not_updatable]
  log: 'Error while compiling statement: FAILED: SemanticException [Error 10297]: Attempt to do update or delete on table e that is not transactional'
- rules: [hive.table_not_updatable]
  log: 'Error: Error while compiling statement: FAILED: SemanticException [Error 10298]: ACID insert, update, delete not supported on tables that are sorted, table t'
- rules: [hive.container_java_missing, hive.container_exited]
  log: |-
    Container exited with a non-zero exit code 127. Last 4096 bytes of stderr :
    /bin/bash: /bin/java: No such file or directory
- rules: [hive.java_unsupported]
  log: 'ClassCastException: class a.AppClassLoader cannot be cast to class java.net.URLClassLoader'
- rules: [hive.java_unsupported]
  log: 'Exception in thread "main" java.lang.ClassCastException: jdk.internal.loader.ClassLoaders$AppClassLoader incompatible with java.net.URLClassLoader'
- rules: [hive.distcp_failed, hive.move_failed]
  log: |-
    FAILED: Execution Error, return code 1 from MoveTask. Unable to move source hdfs://nn/tmp/a to destination hdfs://nn/w/t
    Caused by: java.io.IOException: Cannot find DistCp class package: DistCp
- rules: [hive.cannot_get_kerberos_realm]
  log: 'java.sql.SQLException: Could not open client transport with JDBC Uri: jdbc:hive2://h:10000/;principal=hive/h@EXAMPLE.COM: Can''t get Kerberos realm'
- rules: [hive.hadoop_principal_unset]
  log: 'IllegalArgumentException: Server has invalid Kerberos principal: user1/h1@EXAMPLE.COM, expecting: hdfs/h1@EXAMPLE.COM'
- rules: [hive.hadoop_principal_unset]
  log: 'Caused by: java.lang.IllegalArgumentException: Failed to specify server''s Kerberos principal name'
- rules: [hive.class_missing]
  log: 'ClassNotFoundException: Class org.openx.data.jsonserde.JsonSerDe not found'
- rules: [hive.class_missing]
  log: 'java.lang.NoClassDefFoundError: org/apache/tezos/Client'
- rules: [hive.database_unreachable, hive.no_appropriate_protocol]
  log: |-
    Unable to instantiate org.apache.hadoop.hive.ql.metadata.SessionHiveMetaStoreClient
    Caused by: CommunicationsException: Communications link failure
    Caused by: javax.net.ssl.SSLHandshakeException: No appropriate protocol (protocol is disabled or cipher suites are inappropriate)
- rules: [hive.keytab_mismatch]
  log: |-
    Caused by: org.ietf.jgss.GSSException: Failure unspecified at GSS-API level (Mechanism level: Checksum failed)
    Caused by: sun.security.krb5.KrbCryptoException: Checksum failed
- rules: [hive.keytab_mismatch]
  log: |-
    Caused by: org.ietf.jgss.GSSException: Failure unspecified at GSS-API level (Mechanism level: Checksum failed)
    Caused by: sun.security.krb5.KrbCryptoException: Checksum failed

    Caused by: org.ietf.jgss.GSSException: Failure unspecified at GSS-API level (Mechanism level: Checksum failed)
    Caused by: sun.security.krb5.KrbCryptoException: Checksum failed

    Caused by: org.ietf.jgss.GSSException: Failure unspecified at GSS-API level (Mechanism level: Checksum failed)
    Caused by: sun.security.krb5.KrbCryptoException: Checksum failed
- rules: [hive.keytab_mismatch]
  log: |-
    Caused by: org.ietf.jgss.GSSException: Failure unspecified at GSS-API level (Mechanism level: Checksum failed)
    Caused by: sun.security.krb5.KrbCryptoException: Checksum failed
    javax.security.sasl.SaslException: no login
    Caused by: org.ietf.jgss.GSSException: Failure unspecified at GSS-API level (Mechanism level: Checksum failed)
    Caused by: sun.security.krb5.KrbCryptoException: Checksum failed
    javax.security.sasl.SaslException: no login
    Caused by: org.ietf.jgss.GSSException: Failure unspecified at GSS-API level (Mechanism level: Checksum failed)
    Caused by: sun.security.krb5.KrbCryptoException: Checksum failed
- rules: [hive.keytab_mismatch]
  log: |-
    Caused by: org.ietf.jgss.GSSException: Failure unspecified at GSS-API level (Mechanism level: Checksum failed)
    Caused by: sun.security.krb5.KrbCryptoException: Checksum failed
    Caused by: org.ietf.jgss.GSSException: Failure unspecified at GSS-API level (Mechanism level: Checksum failed)
    Caused by: sun.security.krb5.KrbCryptoException: Checksum failed
    Caused by: org.ietf.jgss.GSSException: Failure unspecified at GSS-API level (Mechanism level: Checksum failed)
    Caused by: sun.security.krb5.KrbCryptoException: Checksum failed
- rules: [hive.keytab_mismatch]
  log: 'Caused by: sun.security.krb5.KrbCryptoException: Checksum failed'
- rules: [hive.keytab_mismatch]
  log: |-
    Caused by: sun.security.krb5.KrbCryptoException: Checksum failed
    Caused by: sun.security.krb5.KrbCryptoException: Checksum failed
    Caused by: sun.security.krb5.KrbCryptoException: Checksum failed
- rules: [hive.notification_log_out_of_heap]
  log: |-
    Exception in thread "Thread-7" java.lang.OutOfMemoryError: Java heap space
    	at org.apache.hadoop.hive.metastore.ObjectStore.cleanNotificationEvents(ObjectStore.java:1)
- rules: [hive.hiveserver2_method_unknown]
  log: 'thrift.Thrift.TApplicationException: Invalid method name: ''GetQueryId'''
- rules: [hive.statistics_engine_missing]
  log: 'ERROR HMSHandler Fatal error: JDODataStoreException: Insert of object "M@1" using statement "INSERT INTO PART_COL_STATS" failed : ERROR: null value in column "ENGINE" violates not-null constraint'
- rules: [hive.column_mismatch]
  log: 'FAILED: SemanticException [Error 10044]: Line 1:12 Cannot insert into target table because column number/types are different ''t'': Table insclause-0 has 2 columns, but query has 1 columns.'
- rules: [hive.database_privilege_missing]
  log: 'Error: ERROR: permission denied for schema public (state=42501,code=0)'
- rules: [hive.database_privilege_missing]
  log: SELECT command denied to user 'hive'@'node1' for table 'VERSION'
- rules: [hive.database_privilege_missing]
  log: Host 'node1' is not allowed to connect to this MySQL server
- rules: [hive.database_privilege_missing]
  log: 'PSQLException: ERROR: permission denied for table VERSION'
- rules: [hive.connection_limit]
  log: 'Error: Failed to execute session hooks: over max connections. (state=,code=0)'
- rules: [hive.connection_pool_exhausted]
  log: HikariPool-1 - Connection is not available, request timed out after 30000ms.
- rules: [hive.connection_pool_exhausted]
  log: 'ERROR txn.TxnHandler: SQLException: Timed out waiting for a free available connection.'
- rules: [hive.metastore_unreachable]
  log: MetaException(message:Could not connect to meta store using any of the URIs provided.)
- rules: [hive.metastore_unreachable]
  log: 'Could not connect to meta store using any of the URIs provided. Most recent failure: org.apache.thrift.transport.TTransportException: java.net.ConnectException: Connection refused'
- rules: [hive.database_disk_full]
  log: 'FAILED: Execution Error, return code 1 from DDLTask. MetaException(message:javax.jdo.JDODataStoreException: Got error 28 from storage engine)'
- rules: [hive.connection_refused]
  log: 'Error: Could not open client transport with JDBC Uri: jdbc:hive2://h:10000: java.net.ConnectException: Connection refused'
- rules: [hive.connection_refused]
  log: 'Error: Could not open client transport with JDBC Uri: jdbc:hive2://h:10000: java.net.ConnectException: Connection refused (state=08S01,code=0)'
- rules: [hive.connection_refused]
  log: 'Error: Could not open client transport with JDBC Uri: u: java.net.ConnectException: Connection refused'
- rules: [hive.data_too_long_column]
  log: 'MysqlDataTruncation: Data too long for column ''PARAM_VALUE'' at row 1'
- rules: [hive.data_too_long_column]
  source: https://github.com/trinodb/trino/issues/23075
  log: 'Caused by: io.trino.hive.thrift.metastore.MetaException: Attempt to store value "t" in column "`NAME`" that has maximum length of 128.'
- rules: [hive.data_too_long_column]
  source: https://github.com/apache/paimon/issues/9072
  log: A truncation error was encountered trying to shrink VARCHAR 'c' to length 256.
- rules: [hive.data_too_long_column]
  log: 'ORA-12899: value too large for column "HIVE"."COLUMNS_V2"."COMMENT"'
- rules: [hive.data_too_long_column]
  log: 'SQLServerException: String or binary data would be truncated.'
- rules: [hive.data_too_long_column]
  source: https://github.com/elastic/elasticsearch-hadoop/issues/790
  log: 'MysqlDataTruncation: Data truncation: Data too long for column ''PARAM_VALUE'' at row 1'
- rules: [hive.ddl_task]
  log: 'Error while compiling statement: FAILED: Execution Error, return code 40000 from org.apache.hadoop.hive.ql.ddl.DDLTask. AlreadyExistsException(message:Partition already exists: Partition(values:[1], dbName:dbb, tableName:ar, createTime:0, lastAccessTime:0,'
- rules: [hive.ddl_task]
  log: 'ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask. MetaException(message:Processor has no capabilities)'
- rules: [hive.ddl_task]
  log: 'ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask. MetaException(message:Table partition not deleted since /w is not writable by u)'
- rules: [hive.ddl_task]
  log: 'ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask. MetaException(message:The tables have different schemas.)'
- rules: [hive.ddl_task]
  log: 'ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask. MetaException(message:java.lang.NullPointerException)'
- rules: [hive.ddl_task]
  log: 'ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask. MetaException(message:Off via metastore.scheduled.queries.enabled)'
- rules: [hive.deadlock_detected]
  log: |-
    WARN txn.TxnHandler - Deadlock detected in checkLock(7). Will wait 200ms try again up to 10 times.
    WARN txn.TxnHandler - Deadlock detected in checkLock(7). Will wait 200ms try again up to 10 times.
    WARN txn.TxnHandler - Deadlock detected in checkLock(7). Will wait 200ms try again up to 10 times.
    WARN txn.TxnHandler - Deadlock detected in checkLock(7). Will wait 200ms try again up to 10 times.
    WARN txn.TxnHandler - Deadlock detected in checkLock(7). Will wait 200ms try again up to 10 times.
- rules: [hive.database_deadlock]
  log: 'ERROR FAILED: Execution Error, return code 1 from StatsTask. Deadlock found when trying to get lock'
- rules: [hive.database_deadlock]
  log: |-
    ERROR FAILED: Execution Error, return code 1 from StatsTask.
    Caused by: java.sql.SQLException: Deadlock found when trying to get lock
- rules: [hive.database_deadlock]
  log: 'ERROR FAILED: Execution Error, return code 1 from MoveTask. Deadlock found when trying to get lock'
- rules: [hive.database_deadlock]
  log: |-
    ERROR FAILED: Execution Error, return code 1 from MoveTask.
    Caused by: java.sql.SQLException: Deadlock found when trying to get lock
- rules: [hive.database_deadlock]
  log: 'ERROR FAILED: Execution Error, return code 1 from DDLTask. Deadlock found when trying to get lock'
- rules: [hive.database_deadlock]
  log: |-
    ERROR FAILED: Execution Error, return code 1 from DDLTask.
    Caused by: java.sql.SQLException: Deadlock found when trying to get lock
- rules: [hive.database_deadlock]
  log: 'ERROR txn.TxnHandler: Too many repeated deadlocks in lock(7), giving up.'
- rules: [hive.database_deadlock]
  log: 'SQLException: ORA-00060: deadlock detected while waiting for resource'
- rules: [hive.decimal_precision_too_high]
  log: 'Error while compiling statement: FAILED: IllegalArgumentException Decimal precision out of allowed range [1,38]'
- rules: [hive.view_outdated]
  log: 'Error while compiling statement: FAILED: SemanticException Line 1:11 Invalid column reference ''a'' in definition of VIEW v [ select `t`.`a` from `dbc`.`t`'
- rules: [hive.delegation_token_invalid]
  log: 'TTransportException: Peer indicated failure: DIGEST-MD5: IO error acquiring password'
- rules: [hive.delegation_token_invalid]
  source: https://github.com/apache/hive/pull/5049
  log: 'InvalidToken: token expired or does not exist: HIVE_DELEGATION_TOKEN owner=etl, renewer=hive, realUser=hive/node3@EXAMPLE.COM, issueDate=1798320000000, maxDate=1798924800'
- rules: [hive.delegation_token_invalid]
  source: https://github.com/TOSIT-IO/tdp-collection/issues/831
  log: 'javax.security.sasl.SaslException: DIGEST-MD5: IO error acquiring password'
- rules: [hive.directory_item_limit]
  log: 'java.io.IOException: The directory item limit of /tmp/hive/hive is exceeded: limit=1048576 items=1048576'
- rules: [hive.schema_version_mismatch]
  source: https://github.com/GoogleCloudDataproc/initialization-actions/pull/278
  log: 'HiveMetaException: Metastore schema version is not compatible. Hive Version: 2.3.0'
- rules: [hive.schema_version_mismatch]
  log: 'HiveMetaException: Metastore schema version is not compatible. Hive Version: 3.1.0'
- rules: [hive.schema_version_mismatch]
  source: https://github.com/databrickslabs/overwatch/issues/209
  log: MetaException(message:Hive Schema version 2.1.0 does not match metastore's schema version 1.2.0
- rules: [hive.schema_version_mismatch, hive.schema_already_exists]
  source: https://github.com/stackabletech/hive-operator/issues/538
  log: |-
    HiveMetaException: Metastore schema version is not compatible.
    Error: ERROR: relation "BUCKETING_COLS" already exists (state=42P07,code=0)
- rules: [hive.quota_exceeded]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 20010 from org.apache.hadoop.hive.ql.exec.MoveTask. Quota exceeded: The DiskSpace quota of /w/d.db is exceeded: quota = 1024 B'
- rules: [hive.duplicate_id]
  log: 'ERROR metastore.RetryingHMSHandler: Duplicate entry ''77'' for key ''NOTIFICATION_LOG.NOTIFICATION_LOG_EVENT_ID'''
- rules: [hive.duplicate_id]
  log: 'ERROR metastore.RetryingHMSHandler: duplicate key value violates unique constraint "NOTIFICATION_LOG_pkey"'
- rules: [hive.duplicate_id]
  log: 'java.sql.SQLIntegrityConstraintViolationException: Duplicate entry ''42'' for key ''PRIMARY'''
- rules: [hive.duplicate_id]
  log: 'java.sql.SQLException: Violation of PRIMARY KEY constraint ''SDS_PK''. Cannot insert duplicate key in object ''dbo.SDS'''
- rules: [hive.duplicate_id]
  log: 'java.sql.SQLException: ORA-00001: unique constraint (HIVE.SDS_PK) violated'
- rules: [hive.jdbc_client_out_of_heap]
  log: |-
    org.apache.thrift.TException: Error in calling method FetchResults
    	at org.apache.hive.jdbc.HiveConnection$SynchronizedHandler.invoke(HiveConnection.java:1514)
    Caused by: java.lang.OutOfMemoryError: Java heap space
    Error: Error retrieving next row (state=,code=0)
- rules: [hive.mapreduce_task_out_of_heap, hive.mapreduce_job_failed]
  log: |-
    Error: Java heap space
    Error: Error while processing statement: FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.mr.MapRedTask
- rules: [hive.expression_proxy_missing]
  log: 'Caused by: java.lang.RuntimeException: Error loading PartitionExpressionProxy: org.apache.hadoop.hive.ql.optimizer.ppr.PartitionExpressionForMetastore class not found'
- rules: [hive.password_rejected]
  log: 'org.apache.thrift.transport.TTransportException: Peer indicated failure: Error validating the login'
- rules: [hive.derby_incomplete]
  log: |-
    ERROR XJ041: Failed to create database 'metastore_db', see the next exception for details.
    ERROR XBM0A: The database directory '/a/metastore_db' exists. However, it does not contain the expected file.
- rules: [hive.window_column_missing, hive.invalid_column_reference]
  log: |-
    FAILED: SemanticException Failed to breakup Windowing invocations into Groups. At least 1 group must only depend on input columns.
    Underlying error: SemanticException: Line 1:40 Invalid column reference 'x'
- rules: [hive.client_cannot_connect]
  log: 'io.trino.spi.TrinoException: Failed connecting to Hive metastore: [localhost:9083]'
- rules: [hive.client_cannot_connect]
  log: 'Query 20220831_000942_00019_5adaa failed: Failed connecting to Hive metastore: [metastore:9083]'
- rules: [hive.client_cannot_connect]
  log: 'org.apache.iceberg.hive.RuntimeMetaException: Failed to connect to Hive Metastore'
- rules: [hive.client_cannot_connect]
  log: 'Caused by: org.apache.flink.table.catalog.exceptions.CatalogException: Failed to create Hive Metastore client'
- rules: [hive.failed_create_spark_client]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 3 from org.apache.hadoop.hive.ql.exec.spark.SparkTask. Failed to create Spark client for Spark session a: java.util.concurrent.TimeoutException: Client ''a'' timed out waiting for'
- rules: [hive.failed_create_spark_client]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 3 from org.apache.hadoop.hive.ql.exec.spark.SparkTask. Timed out while creating Spark client for session a.'
- rules: [hive.tez_task_out_of_heap]
  log: |-
    FAILED: Execution Error, return code 2 from TezTask. Vertex failed, vertexName=Map 1, diagnostics=[Task failed
    Caused by: java.lang.OutOfMemoryError: Java heap space
- rules: [hive.tez_task_out_of_heap]
  log: |-
    ERROR : Vertex failed, vertexName=Map 5, diagnostics=[TaskAttempt 0 failed, info=[Error: java.lang.RuntimeException: java.lang.OutOfMemoryError: Java heap space
    Caused by: java.lang.OutOfMemoryError: Java heap space
- rules: [hive.tez_task_out_of_heap]
  log: |-
    ERROR : Vertex failed, vertexName=Map 5, diagnostics=[TaskAttempt 0 failed, info=[Error: java.lang.RuntimeException: java.lang.OutOfMemoryError: Java heap space
    Caused by: java.lang.OutOfMemoryError: Java heap space
    ], TaskAttempt 1 failed, info=[Error: java.lang.RuntimeException: java.lang.OutOfMemoryError: Java heap space
    Caused by: java.lang.OutOfMemoryError: Java heap space
- rules: [hive.tez_task_out_of_heap]
  log: |-
    ERROR : Vertex failed, vertexName=Map 5, diagnostics=[TaskAttempt 0 failed, info=[Error: java.lang.RuntimeException: java.lang.OutOfMemoryError: Java heap space
    Caused by: java.lang.OutOfMemoryError: Java heap space
    , errorMessage=Cannot recover from this error:java.lang.RuntimeException: java.lang.OutOfMemoryError: Java heap space
    Caused by: java.lang.OutOfMemoryError: Java heap space
- rules: [hive.tez_task_out_of_heap]
  log: |-
    ERROR : Vertex failed, vertexName=Map 1, vertexId=vertex_1700000000000_0042_1_00, diagnostics=[Task failed, taskId=task_1700000000000_0042_1_00_000000, diagnostics=[TaskAttempt 0 failed, info=[
    	at org.apache.hadoop.hive.ql.exec.vector.A.b(A.java:1)
    Caused by: java.lang.OutOfMemoryError: Java heap space
- rules: [hive.semantic_error]
  log: 'ERROR ql.Driver: FAILED: SemanticException [Error 10008]: Ambiguous table alias'
- rules: [hive.semantic_error]
  log: |-
    ERROR ql.Driver: FAILED: SemanticException
    Caused by: a.OddException: no moon
- rules: [hive.semantic_error]
  log: 'FAILED: SemanticException [Error 10128]: Line 1:7 Not yet supported place for ''stats'''
- rules: [hive.fetch_task_out_of_heap]
  log: |-
    java.lang.OutOfMemoryError: GC overhead limit exceeded
    	at org.apache.hadoop.hive.ql.exec.FetchTask.execute(A.java:1)
- rules: [hive.database_location_local]
  log: 'FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask. org.apache.iceberg.exceptions.RuntimeIOException: Failed to create file: file:/user/hive/warehouse/z/metadata/00000-34df.metadata.json'
- rules: [hive.non_string_partition_filter]
  log: MetaException(message:Filtering is supported only on partition keys of type string)
- rules: [hive.foreign_key_constraint_fails]
  log: 'Cannot delete or update a parent row: a foreign key constraint fails'
- rules: [hive.ambiguous_column]
  log: 'FAILED: SemanticException [Error 10035]: Column repeated in partitioning columns'
- rules: [hive.global_temp]
  log: 'ERROR RetryingHMSHandler: NoSuchObjectException(message:There is no database named nonexistentdatabaseusedforhealthcheck)'
- rules: [hive.global_temp]
  log: 'ERROR RetryingHMSHandler: NoSuchObjectException(message:There is no database named cloudera_manager_metastore_canary_test_db_hive_hivemetastore_df61)'
- rules: [hive.zookeeper_client_leak]
  log: |-
    2020-01-01 10:00:00,000 DEBUG [HiveServer2-Background-Pool: Thread-1-SendThread(zk1:2181)]: zookeeper.ClientCnxn - Got ping response for sessionid: 0x25a1 after 0ms
    2020-01-01 10:00:00,000 DEBUG [HiveServer2-Background-Pool: Thread-2-SendThread(zk1:2181)]: zookeeper.ClientCnxn - Got ping response for sessionid: 0x25a2 after 0ms
    2020-01-01 10:00:00,000 DEBUG [HiveServer2-Background-Pool: Thread-3-SendThread(zk1:2181)]: zookeeper.ClientCnxn - Got ping response for sessionid: 0x25a3 after 0ms
    2020-01-01 10:00:00,000 DEBUG [HiveServer2-Background-Pool: Thread-4-SendThread(zk1:2181)]: zookeeper.ClientCnxn - Got ping response for sessionid: 0x25a4 after 0ms
    2020-01-01 10:00:00,000 DEBUG [HiveServer2-Background-Pool: Thread-5-SendThread(zk1:2181)]: zookeeper.ClientCnxn - Got ping response for sessionid: 0x25a5 after 0ms
    2020-01-01 10:00:00,000 DEBUG [HiveServer2-Background-Pool: Thread-6-SendThread(zk1:2181)]: zookeeper.ClientCnxn - Got ping response for sessionid: 0x25a6 after 0ms
- rules: [hive.zookeeper_client_leak]
  log: |-
    2020-01-01 10:00:00,000 DEBUG [HiveServer2-Handler-Pool: Thread-1-SendThread(zk1:2181)]: zookeeper.ClientCnxn - Got ping response for session id: 0x25a1 after 0ms
    2020-01-01 10:00:00,000 DEBUG [HiveServer2-Handler-Pool: Thread-2-SendThread(zk1:2181)]: zookeeper.ClientCnxn - Got ping response for session id: 0x25a2 after 0ms
    2020-01-01 10:00:00,000 DEBUG [HiveServer2-Handler-Pool: Thread-3-SendThread(zk1:2181)]: zookeeper.ClientCnxn - Got ping response for session id: 0x25a3 after 0ms
    2020-01-01 10:00:00,000 DEBUG [HiveServer2-Handler-Pool: Thread-4-SendThread(zk1:2181)]: zookeeper.ClientCnxn - Got ping response for session id: 0x25a4 after 0ms
- rules: [hive.scratch_dir_not_writable]
  log: 'The dir: /tmp/hive should be writable. Current permissions are: rwx------'
- rules: [hive.scratch_dir_not_writable]
  log: 'RuntimeException: The root scratch dir: /tmp/hive on HDFS should be writable. Current permissions are: rw-rw-rw-'
- rules: [hive.scratch_dir_not_writable]
  log: 'The dir: /tmp/hive on HDFS should be writable. Current permissions are: rwxr-xr-x'
- rules: [hive.statement_unsupported]
  log: 'FAILED: ParseException line 1:19 cannot recognize input near ''drop'' ''column'' ''b'' in alter table statement'
- rules: [hive.vectorization_failed]
  log: |-
    Error: Error while processing statement: FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Vertex failed, vertexName=Map 1, vertexId=vertex_1700000000000_0042_1_00, diagnostics=[Task failed,
    Caused by: java.lang.NullPointerException
    	at org.apache.hadoop.hive.ql.exec.vector.expressions.A.b(A.java:3)
- rules: [hive.runtime_error]
  log: |-
    Error: Error while processing statement: FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Vertex failed, vertexName=Map 1, vertexId=vertex_1700000000000_0042_1_00, diagnostics=[Task failed, taskId=task_1700000000000_0042_1_00_000000, diagnostics=[TaskAttempt 0 failed, info=[Error: java.lang.RuntimeException: Hive Runtime Error while processing row
    Caused by: a.OddException: deep
- rules: [hive.runtime_error]
  log: |-
    ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Vertex failed, vertexName=Map 1, java.lang.RuntimeException: Hive Runtime Error while processing row
    Caused by: java.lang.RuntimeException: Unable to rename output from: /a to: /b
- rules: [hive.runtime_error]
  log: |-
    ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Vertex failed, vertexName=Map 1, java.lang.RuntimeException: Hive Runtime Error while processing row
    Caused by: java.lang.RuntimeException: Got invalid response code 401 from http://n7:13562/mapOutput?job=j
- rules: [hive.runtime_error]
  log: |-
    ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Vertex failed, vertexName=Map 1, java.lang.RuntimeException: Hive Runtime Error while processing row
    Caused by: java.lang.RuntimeException: Attempting to overwrite nextKeyWritables[1]
- rules: [hive.runtime_error]
  log: |-
    ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Vertex failed, vertexName=Map 1, java.lang.RuntimeException: Hive Runtime Error while processing row
    Caused by: java.lang.RuntimeException: /data/3/file.out (Read-only file system)
- rules: [hive.runtime_error]
  log: |-
    ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Vertex failed, vertexName=Map 1, java.lang.RuntimeException: Hive Runtime Error while processing row
    Caused by: java.lang.RuntimeException: For input string: "LDAP"
- rules: [hive.acid_version_missing]
  log: 'PrestoException: Hive transactional tables are supported with Hive 3.0 and only after a major compaction has been run'
- rules: [hive.illegal_character_hostname]
  log: 'IllegalArgumentException: Does not contain a valid host:port authority: name_node:8020'
- rules: [hive.illegal_character_hostname]
  source: https://github.com/apache/hudi/issues/8700
  log: 'URISyntaxException: Illegal character in hostname at index 30: thrift://host1:9083'
- rules: [hive.illegal_character_hostname, hive.metastore_client_failed]
  source: https://github.com/TrivadisPF/platys-modern-data-platform/issues/231
  log: |-
    Unable to instantiate org.apache.hadoop.hive.ql.metadata.SessionHiveMetaStoreClient
    ERROR utils.MetaStoreUtils: Got exception: java.net.URISyntaxException Illegal character in hostname at index 13: thrift://host1:9083
- rules: [hive.clob_comparison]
  log: 'java.sql.SQLSyntaxErrorException: Comparisons between ''CLOB (UCS_BASIC)'' and ''CLOB (UCS_BASIC)'' are not supported.'
- rules: [hive.counter_rows_wrong]
  log: Transaction tables not properly initialized, no record found in next_lock_id
- rules: [hive.scratch_dir_denied]
  log: 'AccessControlException: Permission denied: user=bob, access=WRITE, inode="/tmp/hive-hive":ana:hdfs:drwxr-xr-x'
- rules: [hive.scratch_dir_denied]
  log: 'AccessControlException: Permission denied: user=bob, access=WRITE, inode="/tmp/hive/bob/_tez_session_dir":ana:hdfs:drwxr-xr-x'
- rules: [hive.input_file_missing]
  log: 'FileNotFoundException: File does not exist: hdfs://nn/w/t/ds=1/000000_0'
- rules: [hive.input_file_missing]
  log: 'java.io.FileNotFoundException: File does not exist: hdfs://ns/w/t/part-0'
- rules: [hive.input_file_missing]
  log: 'java.io.FileNotFoundException: File does not exist: hdfs://nn/w/orders/000000_0'
- rules: [hive.input_file_missing]
  log: 'INFO exec.Utilities: File not found: File does not exist: /tmp/hive/u/a/-mr-10004/b/reduce.xml'
- rules: [hive.invalid_resource_request]
  log: MAP capability required is more than the supported max container capability in the cluster.
- rules: [hive.invalid_resource_request]
  log: 'ERROR : Vertex failed, vertexName=Map 1, vertexId=vertex_1_0001_1_00, diagnostics=[Vertex''s TaskResource is beyond the cluster container capability,Vertex=vertex_1_0001_1_00 [Map 1]'
- rules: [hive.invalid_session_handle]
  log: 'HiveSQLException: Invalid SessionHandle: SessionHandle [4b91]'
- rules: [hive.client_without_sasl]
  log: 'TTransportException: Invalid status -128'
- rules: [hive.jar_does_not_exist]
  log: Job Submission failed with exception 'java.io.FileNotFoundException(File file:/opt/hive/lib/json-serde.jar does not exist)'
- rules: [hive.jdo_data_store]
  log: 'javax.jdo.JDODataStoreException: Error executing SQL query "select 1 where "PART_NAME" in'
- rules: [hive.jdo_data_store]
  log: 'JDODataStoreException: Insert of object "M@1" using statement "INSERT INTO PART_COL_STATS" failed : Column ''CAT_NAME'' cannot be null'
- rules: [hive.jdo_data_store]
  log: |-
    2020-08-10T09:12:01,412 ERROR [t] metastore.RetryingHMSHandler: javax.jdo.JDODataStoreException: failed
    Caused by: java.sql.SQLException: Some words that nobody knows.
- rules: [hive.jdo_fatal_internal, hive.ddl_task]
  source: https://github.com/hbutani/SQLWindowing/issues/1
  log: |-
    FAILED: Error in metadata: javax.jdo.JDOFatalInternalException: Unexpected exception caught.
    FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask
- rules: [hive.jdo_fatal_internal, hive.ddl_task]
  source: https://github.com/hbutani/SQLWindowing/issues/1
  log: |-
    FAILED: Error in metadata: javax.jdo.JDOFatalUserException: Unexpected exception caught.
    FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask
- rules: [hive.spark_job_not_submitted]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 3 from org.apache.hadoop.hive.ql.exec.spark.SparkTask. Spark job timed out after 60 seconds while getting job info'
- rules: [hive.zookeeper_connection_loss]
  source: https://cnblogs.com/panfeng412/archive/2013/03/23/hiveserver2-too-many-zookeeper-connections-issues.html
  log: |-
    WARN zookeeper.ClientCnxn (ClientCnxn.java:run(1089)) - Session 0x0 for server zk1/192.0.2.1:2181, unexpected error, closing socket connection and attempting reconnect
    java.io.IOException: Connection reset by peer
- rules: [hive.zookeeper_connection_loss]
  source: https://e-com-net.com/article/1188357903657050112.htm
  log: |-
    WARN zookeeper.ClientCnxn - Session 0x0 for server zk1:2181, unexpected error, closing socket connection
    java.io.IOException: Connection reset by peer
- rules: [hive.zookeeper_connection_loss]
  log: WARN Too many connections from /192.0.2.1 - max is 60
- rules: [hive.zookeeper_connection_loss]
  log: 'ERROR [Curator-Framework-0]: curator.ConnectionState (ConnectionState.java:checkTimeouts(200)) - Connection timed out for connection string (zk0:2181) and timeout (15000) / elapsed (21852)'
- rules: [hive.tez_jars_missing]
  log: |-
    WARN server.HiveServer2: Error starting HiveServer2 on attempt 1, will retry in 60000ms
    java.lang.NoClassDefFoundError: org/apache/tez/dag/api/TezConfiguration
- rules: [hive.tez_jars_missing]
  log: 'Exception in thread "main" java.lang.NoClassDefFoundError: org/apache/tez/dag/api/SessionNotRunning'
- rules: [hive.lease_expired]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.MoveTask. org.apache.hadoop.fs.FileAlreadyExistsException: rename destination /w/t/000000_0 already exists'
- rules: [hive.client_needs_java_8]
  log: 'Caused by: MetaException(message:Got exception: java.lang.ClassCastException class [Ljava.lang.Object; cannot be cast to class [Ljava.net.URI; ([Ljava.lang.Object; and [Ljava.net.URI; are in module java.base of loader ''bootstrap''))'
- rules: [hive.lock_wait_timeout_exceeded]
  source: https://github.com/apache/hive/pull/484
  log: 'ERROR metastore.RetryingHMSHandler: Lock wait timeout exceeded; try restarting transaction'
- rules: [hive.lock_wait_timeout_exceeded]
  source: https://github.com/trinodb/trino/issues/26360
  log: 'MySQLTransactionRollbackException: Lock wait timeout exceeded; try restarting'
- rules: [hive.lock_timeout]
  log: 'ERROR ql.Driver: FAILED: Error in acquiring locks: Locks on the underlying objects cannot be acquired. retry after some time'
- rules: [hive.lock_timeout]
  log: 'FAILED: Error in acquiring locks: Locks on the underlying objects cannot be acquired. retry after some time'
- rules: [hive.lock_timeout]
  source: https://www.lynsite.cn/20250723/4PWeNM9eW1KEgeDA
  log: 'LockException: Locks on the underlying objects cannot be acquired. retry after'
- rules: [hive.malformed_orc_file]
  log: 'FileFormatException: Malformed ORC file hdfs://nn/w/t/a.csv. Invalid postscript.'
- rules: [hive.malformed_orc_file]
  log: 'Error while compiling statement: java.io.IOException: java.lang.RuntimeException: ORC split generation failed with exception: org.apache.orc.FileFormatException: Malformed ORC file file:/hive-warehouse/external/dbb.db/f/txt. Invalid postscript.'
- rules: [hive.malformed_orc_file]
  source: https://it.cha138.com/php/show-3201875.html
  log: 'RuntimeException: /t/a.txt is not a Parquet file. expected magic number at tail'
- rules: [hive.malformed_orc_file]
  source: https://github.com/apache/orc/issues/2098
  log: 'FileFormatException: Malformed ORC file hdfs://nn/t/part-m-00000. Invalid postscript.'
- rules: [hive.mapreduce_job_failed]
  log: 'FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.mr.MapRedTask MapReduce Jobs Launched: '
- rules: [hive.mapreduce_job_failed]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.mr.MapRedTask'
- rules: [hive.mapreduce_job_failed]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 3 from org.apache.hadoop.hive.ql.exec.spark.SparkTask. Spark job failed during runtime. Please check stacktrace for the root cause.'
- rules: [hive.mapred_local_task]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 3 from org.apache.hadoop.hive.ql.exec.mr.MapredLocalTask'
- rules: [hive.mapred_local_task]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.mr.MapredLocalTask (state=08S01,code=1)'
- rules: [hive.message_stream_modified]
  log: 'org.apache.hadoop.security.KerberosAuthException: failure to login: for principal: hive/m@EXAMPLE.COM from keytab /etc/hive.keytab javax.security.auth.login.LoginException: Message stream modified (41)'
- rules: [hive.metastore_client_retrying]
  log: |-
    2017-04-22 01:00:58,834 | WARN  | Thread-79 | MetaStoreClient lost connection. Attempting to reconnect.
    org.apache.thrift.transport.TTransportException
- rules: [hive.import_incompatible]
  log: 'Error: Error while compiling statement: FAILED: SemanticException [Error 10120]: The existing table is not compatible with the Export/Import spec.   Column Schema does not match'
- rules: [hive.iceberg_metadata_missing]
  source: https://github.com/apache/iceberg/issues/1688
  log: 'org.apache.iceberg.exceptions.NotFoundException: Failed to open input stream for file: hdfs://nn/shop.db/t/metadata/00042-1f0c2a7e-55aa-4c1d-9e11-0123456789ab.metadata.json'
- rules: [hive.property_rejected]
  source: https://github.com/apache/iceberg/issues/7113
  log: 'org.apache.iceberg.exceptions.CommitStateUnknownException: MetaException(message:Put request failed : UPDATE `TABLE_PARAMS` SET `PARAM_VALUE` = ?)'
- rules: [hive.metastore_method_unknown]
  log: 'thrift.Thrift.TApplicationException: Invalid method name: ''get_table'''
- rules: [hive.missing_location_scheme]
  log: 'Database Name: shop, Table Name: orders, location: /w/orders, error: missing location scheme'
- rules: [hive.missing_location_scheme]
  log: 'Database Name: shop, Table Name: orders, Location: hdfs://host1, Error: missing location path.'
- rules: [hive.missing_location_scheme]
  log: 'Database Name: shop, Table Name: orders, Error: empty location'
- rules: [hive.move_task]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.MoveTask'
- rules: [hive.move_task]
  log: 'ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.MoveTask. To turn off this error, set hive.error.on.empty.partition=false.'
- rules: [hive.move_task]
  log: 'ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.MoveTask. Load Data failed for /in/a as the file is not owned by hive'
- rules: [hive.rename_target_exists]
  log: 'Error while compiling statement: FAILED: Execution Error, return code 40013 from org.apache.hadoop.hive.ql.ddl.DDLTask. Unable to alter table. New location for this table hive.dba.old already exists : file:/hive-warehouse/external/dba.db/old'
- rules: [hive.no_file_system_scheme]
  log: 'ERROR metastore.RetryingHMSHandler: NoClassDefFoundError: com/amazonaws/AmazonClientException'
- rules: [hive.no_file_system_scheme]
  log: 'MetaException(message:UnsupportedFileSystemException: No FileSystem for scheme "s3")'
- rules: [hive.no_files_matching_path]
  log: 'Error: Error while compiling statement: FAILED: SemanticException [Error 10028]: Line 1:17 Path is not legal ''''file:///tmp/in'''': Move from: file:/tmp/in to: hdfs://c/w/t is not valid. Please check that values for params'
- rules: [hive.no_such_database_row]
  source: https://github.com/trinodb/trino/issues/18111
  log: 'ERROR [pool-6-thread-9] metastore.RetryingHMSHandler: Retrying HMSHandler after 2000 ms (attempt 1 of 10) with error: javax.jdo.JDOObjectNotFoundException: No such database row'
- rules: [hive.no_such_method_error]
  log: org.apache.hadoop.hive.conf.HiveConf.setLoadHiveServer2Config(Z)V
- rules: [hive.no_such_method_error]
  log: 'Error: org.apache.hadoop.hive.ql.Driver.run(Ljava/lang/String;)[I'
- rules: [hive.no_such_method_error]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code -101 from org.apache.hadoop.hive.ql.exec.tez.TezTask. org.apache.tez.mapreduce.hadoop.MRHelpers.getBaseMRConfiguration(Lorg/apache/hadoop/conf/Configuration;)Lorg/apache/hadoop/conf/Configuration;'
- rules: [hive.jdbc_url_rejected]
  log: |-
    Unable to instantiate org.apache.hadoop.hive.ql.metadata.SessionHiveMetaStoreClient
    Caused by: RuntimeException: Driver org.apache.derby.jdbc.EmbeddedDriver claims to not accept jdbcUrl, jdbc:mysql://db/hive
- rules: [hive.table_protected]
  log: 'Error: Error while compiling statement: FAILED: SemanticException [Error 30011]: Partition protected from being dropped default@t@d=1'
- rules: [hive.table_protected]
  log: 'Error: Error while compiling statement: FAILED: SemanticException [Error 10256]: Inserting into a non-empty immutable table is not allowed t'
- rules: [hive.load_target_unsupported]
  log: 'FAILED: SemanticException Please load into an intermediate table and use ''insert... select'' to allow Hive to enforce bucketing. Load into bucketed tables are disabled for safety reasons.'
- rules: [hive.location_not_creatable]
  log: MetaException(message:hdfs://ns/w/t is not a directory or unable to create one)
- rules: [hive.location_not_creatable]
  log: 'Caused by: org.apache.hadoop.hive.metastore.api.MetaException: file:/home/u/spark-warehouse/t.db/t is not a directory or unable to create one'
- rules: [hive.location_not_creatable]
  log: 'MetaException(message:Failed to create external path s3a://host1/warehouse/wba.db for database wba. This may result in access not being allowed if the StorageBasedAuthorizationProvider is enabled: null)'
- rules: [hive.location_not_creatable]
  log: 'FAILED: Error in metadata: MetaException(message:Got exception: java.io.FileNotFoundException File file:/user/hive/warehouse/foo does not exist.)'
- rules: [hive.jdbc_driver_missing]
  log: The specified datastore driver ("org.postgresql.Driver") was not found in the CLASSPATH.
- rules: [hive.location_on_standby]
  log: 'MetaException(message:RemoteException(StandbyException): Operation category READ is not supported in state standby)'
- rules: [hive.vectorized_plan_failed]
  log: 'FAILED: SemanticException org.apache.hadoop.hive.ql.metadata.HiveException: The column KEY._col6:0._col0 is not in the vectorization context column map {KEY._col0=0}.'
- rules: [hive.too_many_dynamic_partitions]
  log: 'HiveException: Number of dynamic partitions created is 1793, which is more than 1000'
- rules: [hive.jdbc_driver_too_old]
  log: 'SQLException: Unknown system variable ''query_cache_size'''
- rules: [hive.jdbc_driver_too_old]
  source: https://github.com/stackabletech/hive-operator/issues/167
  log: |-
    HiveMetaException: Failed to get schema version.
    Underlying cause: org.postgresql.util.PSQLException : The authentication type 10 is not supported.
- rules: [hive.jdbc_driver_too_old]
  log: |-
    Unable to instantiate org.apache.hadoop.hive.ql.metadata.SessionHiveMetaStoreClient
    Caused by: SQLException: Unknown initial character set index '255' received from server.
- rules: [hive.jdbc_driver_too_old]
  source: https://github.com/IBM/docker-hive/issues/27
  log: 'Caused by: org.postgresql.util.PSQLException: ERROR: column am.amcanorder does not exist'
- rules: [hive.jdbc_driver_too_old]
  log: 'PSQLException: The authentication type 10 is not supported.'
- rules: [hive.jdbc_driver_too_old]
  source: https://github.com/bloomberg/chef-bcpc/issues/342
  log: 'java.sql.SQLSyntaxErrorException: You have an error in your SQL syntax; the right syntax to use near ''OPTION SQL_SELECT_LIMIT=DEFAULT'' at line 1'
- rules: [hive.serde_format_mismatch]
  source: https://kpfans.com/article/MZv0NkyzWk.html
  log: 'Caused by: java.lang.ClassCastException: org.apache.hadoop.io.Text cannot be cast to org.apache.hadoop.hive.ql.io.orc.OrcSerde$OrcSerdeRow'
- rules: [hive.serde_format_mismatch]
  source: https://kpfans.com/article/MZv0NkyzWk.html
  log: 'Failed with exception java.io.IOException:java.lang.ClassCastException: org.apache.hadoop.hive.ql.io.orc.OrcStruct cannot be cast to org.apache.hadoop.io.BinaryComparable'
- rules: [hive.serde_format_mismatch]
  log: 'Failed with exception java.io.IOException:SerDeException: class LazySimpleSerDe: expects either BytesWritable or Text object!'
- rules: [hive.serde_format_mismatch]
  source: https://github.com/twitter/elephant-bird/issues/493
  log: 'ClassCastException: org.apache.hadoop.io.ArrayWritable cannot be cast to org.apache.hadoop.io.BytesWritable'
- rules: [hive.connection_closed]
  source: https://github.com/linkedin/coral/issues/479
  log: org.apache.thrift.transport.TTransportException java.net.SocketException:Connection reset by peer
- rules: [hive.connection_closed]
  log: 'Caused by: org.apache.thrift.transport.TTransportException: host1:9083: Socket is closed by peer.'
- rules: [hive.too_many_parameters]
  source: https://github.com/apache/hive/pull/3966
  log: 'SQLSyntaxErrorException: ORA-01795: maximum number of expressions in a list is 1000'
- rules: [hive.duplicate_property]
  log: 'org.postgresql.util.PSQLException: ERROR: duplicate key value violates unique constraint "TABLE_PARAMS_pkey"'
- rules: [hive.duplicate_property]
  log: 'java.sql.SQLException: Violation of PRIMARY KEY constraint ''TABLE_PARAMS_PK''. Cannot insert duplicate key'
- rules: [hive.database_login_failed]
  log: |-
    HiveMetaException: Failed to get schema version.
    Underlying cause: PSQLException : FATAL: role "hive" does not exist
- rules: [hive.sticky_bit_denied]
  log: 'FAILED: Execution Error, return code 1 from MoveTask. AccessControlException: Permission denied by sticky bit: user=hive, path="/tmp/a.csv":ann:hdfs:-rw-r--r--, parent="/tmp":hdfs:hdfs:drwxrwxrwt'
- rules: [hive.hive_jars_missing]
  log: 'ERROR tool.ImportTool: Import failed: java.io.IOException: ClassNotFoundException: org.apache.hadoop.hive.conf.HiveConf'
- rules: [hive.list_tables_timeout, hive.read_timeout]
  log: |-
    io.trino.spi.TrinoException: hms:9083: java.net.SocketTimeoutException: Read timed out
    Caused by: org.apache.thrift.transport.TTransportException: hms:9083: java.net.SocketTimeoutException: Read timed out
    	at io.trino.hive.thrift.metastore.ThriftHiveMetastore$Client.get_table_names_by_filter(ThriftHiveMetastore.java:1)
- rules: [hive.list_tables_timeout, hive.read_timeout]
  log: |-
    io.trino.spi.TrinoException: hms:9083: java.net.SocketTimeoutException: Read timed out
    Caused by: org.apache.thrift.transport.TTransportException: hms:9083: java.net.SocketTimeoutException: Read timed out
    	at io.trino.hive.thrift.metastore.ThriftHiveMetastore$Client.recvGetTableNamesByFilter(ThriftHiveMetastore.java:1)
- rules: [hive.list_tables_timeout, hive.read_timeout]
  log: |-
    io.trino.spi.TrinoException: hms:9083: java.net.SocketTimeoutException: Read timed out
    Caused by: org.apache.thrift.transport.TTransportException: hms:9083: java.net.SocketTimeoutException: Read timed out
    	at io.trino.hive.thrift.metastore.ThriftHiveMetastore$Client.recv_get_all_tables(ThriftHiveMetastore.java:1)
- rules: [hive.list_tables_timeout, hive.read_timeout]
  log: |-
    io.trino.spi.TrinoException: hms:9083: java.net.SocketTimeoutException: Read timed out
    Caused by: org.apache.thrift.transport.TTransportException: hms:9083: java.net.SocketTimeoutException: Read timed out
    	at io.trino.hive.thrift.metastore.ThriftHiveMetastore$Client.recvGetTableMeta(ThriftHiveMetastore.java:1)
- rules: [hive.list_tables_timeout, hive.read_timeout]
  log: |-
    io.trino.spi.TrinoException: hms:9083: java.net.SocketTimeoutException: Read timed out
    Caused by: org.apache.thrift.transport.TTransportException: hms:9083: java.net.SocketTimeoutException: Read timed out
    	at io.trino.hive.thrift.metastore.ThriftHiveMetastore$Client.recv_get_table_meta(ThriftHiveMetastore.java:1)
- rules: [hive.list_tables_timeout, hive.read_timeout]
  log: |-
    io.trino.spi.TrinoException: hms:9083: java.net.SocketTimeoutException: Read timed out
    Caused by: org.apache.thrift.transport.TTransportException: hms:9083: java.net.SocketTimeoutException: Read timed out
    	at io.trino.hive.thrift.metastore.ThriftHiveMetastore$Client.recvGetAllTables(ThriftHiveMetastore.java:1)
- rules: [hive.move_failed]
  log: 'HiveException: Unable to move source hdfs://nn/a to destination hdfs://nn/b'
- rules: [hive.invalid_json_row, hive.runtime_error]
  log: |-
    Error: Error while processing statement: FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Vertex failed, vertexName=Map 1, vertexId=vertex_1700000000000_0042_1_00, diagnostics=[Task failed, taskId=task_1700000000000_0042_1_00_000000, diagnostics=[TaskAttempt 0 failed, info=[Error: java.lang.RuntimeException: Hive Runtime Error while processing row
    Caused by: a.SerDeException: Row is not a valid JSON Object
    Caused by: a.OddException: 7
- rules: [hive.physical_memory_exceeded]
  log: Container [pid=1] is running 81920B beyond the 'PHYSICAL' memory limit.
- rules: [hive.physical_memory_exceeded]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Vertex failed, vertexName=Map 1, vertexId=vertex_1700000000000_0042_1_00, diagnostics=[Task failed, taskId=task_1700000000000_0042_1_00_000000, diagnostics=[TaskAttempt 0 failed, info=[Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. It is running beyond physical memory limits. Killing it.'
- rules: [hive.physical_memory_exceeded]
  log: 'ExecutorLostFailure (executor 3 exited caused by one of the running tasks) Reason: Container killed by YARN for exceeding memory limits. 5.5 GB of 5.5 GB physical memory used.'
- rules: [hive.physical_memory_exceeded]
  log: 'Container [pid=1,containerID=container_1_0001_01_000002] is running beyond physical memory limits. Current usage: 5.0 GB of 4 GB physical memory used'
- rules: [hive.virtual_memory_exceeded]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Vertex failed, vertexName=Map 1, vertexId=vertex_1700000000000_0042_1_00, diagnostics=[Task failed, taskId=task_1700000000000_0042_1_00_000000, diagnostics=[TaskAttempt 0 failed, info=[Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. Container failed. It is running beyond virtual memory limits. Killing it.'
- rules: [hive.database_read_only]
  log: 'ERROR metastore.RetryingHMSHandler: The MySQL server is running with the --read-only option so it cannot execute this statement'
- rules: [hive.replication_service_error]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 40000 from org.apache.hadoop.hive.ql.exec.repl.ReplLoadTask. Replication file system operation retry expired. Error File copy failed even after several attempts.'
- rules: [hive.set_ugi_failed]
  log: |-
    WARN hive.metastore - set_ugi() not successful, Likely cause: new client talking to old server. Continuing without it.
    org.apache.thrift.transport.TTransportException
- rules: [hive.shuffle_fetch_failures]
  log: |-
    Error: Shuffle$ShuffleError: error in shuffle in fetcher#3
    Caused by: java.io.IOException: Exceeded MAX_FAILED_UNIQUE_FETCHES; bailing-out.
- rules: [hive.shuffle_fetch_failures]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Vertex failed, vertexName=Map 4, vertexId=vertex_1_0014_1_02, diagnostics=[attempt_1_0198_1_00_000004_0 being failed for too many output errors. failureFraction=1.0, MAX_ALLOWED_OUTPUT_FAILURES_FRACTION=0.1'
- rules: [hive.too_many_parquet_writers, hive.runtime_error]
  log: |-
    Vertex failed, vertexName=Map 1, diagnostics=[HiveException: Hive Runtime Error
    Caused by: parquet.hadoop.MemoryManager$1: New Memory allocation 1047552 bytes is smaller than the minimum allocation size of 1048576 bytes.
- rules: [hive.closed_without_response]
  log: Unexpected end of file when reading from HS2 server. The root cause might be too many concurrent connections.
- rules: [hive.read_timeout]
  log: |-
    io.trino.spi.TrinoException: hms:9083: java.net.SocketTimeoutException: Read timed out
    Caused by: org.apache.thrift.transport.TTransportException: hms:9083: java.net.SocketTimeoutException: Read timed out
- rules: [hive.read_timeout]
  source: https://github.com/trinodb/trino/issues/22756
  log: 'TTransportException: node1:9083: java.net.SocketTimeoutException: Read timed out'
- rules: [hive.specified_key_too_long]
  log: 'Error: Index column size too large. The maximum column size is 767 bytes. (state=HY000,code=1709)'
- rules: [hive.stack_overflow_error]
  log: 2017-04-22 01:00:58,834 | ERROR | pool-6-thread-208 | java.lang.StackOverflowError
- rules: [hive.optimizer_step_failed, hive.planner_null_pointer]
  log: |-
    ERROR ql.Driver: FAILED: NullPointerException null
    java.lang.NullPointerException
    	at org.apache.hadoop.hive.ql.optimizer.physical.MetadataOnlyOptimizer$Dispatcher.dispatch(A.java:1)
- rules: [hive.optimizer_step_failed, hive.planner_null_pointer]
  log: |-
    ERROR ql.Driver: FAILED: NullPointerException null
    java.lang.NullPointerException
    	at org.apache.hadoop.hive.ql.optimizer.SharedWorkOptimizer.transform(A.java:1)
- subsystem: hive.subsystem.thrift_protocol
  log: |-
    ERROR [main] a.B: broke
    java.lang.RuntimeException: get_table failed: out of sequence response
- subsystem: hive.subsystem.credential_provider
  log: |-
    ERROR [main] a.B: broke
    java.lang.RuntimeException: Error getting metastore password: null
- subsystem: hive.subsystem.class_instantiation
  log: |-
    ERROR [main] a.B: broke
    java.lang.RuntimeException: Failed to instantiate listener named: com.acme.L
- subsystem: hive.subsystem.jdbc_driver_usage
  log: 'java.lang.ClassNotFoundException: org.apache.hive.jdbc.HiveDriver'
- subsystem: hive.subsystem.delegation_tokens
  log: |-
    ERROR [main] a.B: broke
    java.lang.RuntimeException: Error getting children for /keys
    	at org.apache.hadoop.hive.metastore.security.ZooKeeperTokenStore.get(A.java:1)
- subsystem: hive.subsystem.work_directory
  log: 'java.io.IOException: Mkdirs failed to create file:/tmp/hive/u/a'
- subsystem: hive.subsystem.decommissioning
  log: |-
    ERROR [main] a.B: broke
    java.lang.RuntimeException: Unable to run new queries as HiveServer2 is decommissioned or inactive
- subsystem: hive.subsystem.join
  log: |-
    java.lang.NullPointerException
    	at org.apache.hadoop.hive.ql.exec.CommonMergeJoinOperator.mergeJoinComputeKeys(CommonMergeJoinOperator.java:606)
- subsystem: hive.subsystem.metastore_startup
  log: |-
    ERROR [main] a.B: broke
    java.lang.RuntimeException: no moon
    	at org.apache.hadoop.hive.metastore.HiveMetaStore.startMetaStore(A.java:1)
- subsystem: hive.subsystem.metastore_refusal
  log: NoSuchObjectException(message:hive.db.t table not found)
- subsystem: hive.subsystem.column_statistics
  log: |-
    java.lang.NullPointerException
    	at org.apache.hadoop.hive.ql.udf.generic.GenericUDAFComputeStats$GenericUDAFNumericStatsEvaluator.init(GenericUDAFComputeStats.java:389)
- subsystem: hive.subsystem.already_exists
  log: 'ERROR metastore.RetryingHMSHandler: AlreadyExistsException(message:Database default already exists)'
- rules: [hive.file_types_mismatch]
  log: 'Failed with exception java.io.IOException:ClassCastException: DateWritableV2 cannot be cast to Text'
- rules: [hive.file_types_mismatch]
  source: https://blog.csdn.net/skyupward/article/details/107999323
  log: 'Error: Error while compiling statement: org.apache.hadoop.hive.ql.metadata.HiveException: java.lang.ClassCastException: class org.apache.hadoop.io.Text cannot be cast to class org.apache.hadoop.io.IntWritable'
- rules: [hive.file_types_mismatch]
  log: |-
    Error: Error while processing statement: FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Vertex failed, vertexName=Map 1, vertexId=vertex_1700000000000_0042_1_00, diagnostics=[Task failed,
    Caused by: java.lang.ClassCastException: a.LongWritable cannot be cast to a.IntWritable
- rules: [hive.tez_session_dir_missing]
  log: 'java.io.FileNotFoundException: File does not exist: hdfs://nn/tmp/hive/ana/_tez_session_dir/40c4-resources/hive-exec.jar'
- rules: [hive.tez_failed]
  log: 'FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.tez.TezTask. java.lang.RuntimeException: an odd thing'
- rules: [hive.tez_failed]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.tez.TezTask (state=08S01,code=1)'
- rules: [hive.tez_failed]
  log: 'ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.tez.TezTask. The ApplicationMaster is incompatible with the client.'
- rules: [hive.tez_failed]
  log: 'ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Failed to connect to timeline server.'
- rules: [hive.tez_failed]
  log: 'ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Previous writer likely failed to write /tmp/a.jar'
- rules: [hive.tez_failed]
  log: 'ERROR [T-2] ql.Driver: FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.tez.TezTask'
- rules: [hive.host_out_of_memory]
  log: '# There is insufficient memory for the Java Runtime Environment to continue. # Native memory allocation (mmap) failed to map 20776943616 bytes for committing reserved memory.'
- rules: [hive.schema_auto_create_failed]
  log: 'MetaException(message:An exception was thrown while adding/validating class(es) : The size (32672) given to the column ''PARAM_VALUE'' exceeds the maximum allowed for any data type (8000).'
- rules: [hive.sentry_behind]
  log: 'WARN org.apache.sentry.api.service.thrift.SentryPolicyStoreProcessor: timed out wait request for id 77'
- rules: [hive.sentry_behind]
  log: 'ERROR Failed to sync requested HMS notifications up to the event ID: 77'
- rules: [hive.metastore_call_timeout]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask. Timeout when executing method: alter_table_with_environment_context; 600525ms exceeds 600000ms'
- rules: [hive.s3_pool_exhausted]
  log: 'com.facebook.presto.spi.PrestoException: Error opening Hive split s3://a/w/part-2 (offset=0, length=1669): Unable to execute HTTP request: Timeout waiting for connection from pool'
- rules: [hive.database_connections_exhausted]
  log: 'PSQLException: FATAL: sorry, too many clients already'
- rules: [hive.database_connections_exhausted]
  log: |-
    Unable to instantiate org.apache.hadoop.hive.ql.metadata.SessionHiveMetaStoreClient
    Caused by: SQLSyntaxErrorException: User 'hive' has exceeded the 'max_user_connections' resource (current value: 30)
- rules: [hive.database_connections_exhausted]
  source: https://github.com/TOSIT-IO/tdp-collection/issues/353
  log: 'FATAL: remaining connection slots are reserved for non-replication superuser'
- rules: [hive.too_many_counters]
  log: 'org.apache.hadoop.mapreduce.counters.LimitExceededException: Too many counters: 121 max=120'
- rules: [hive.transactional_cannot_be_unset]
  log: 'Error while compiling statement: FAILED: Execution Error, return code 40000 from org.apache.hadoop.hive.ql.ddl.DDLTask. Cannot change ''transactional'' without ''transactional_properties'''
- rules: [hive.function_forbidden]
  log: 'FAILED: Hive Internal Error: HiveAccessControlException(Query with transform clause is disallowed in current configuration.)'
- rules: [hive.derby_create_failed]
  log: |-
    ERROR XJ041: Failed to create database 'metastore_db', see the next exception for details.
    	ERROR XBM0H: Directory /tmp/jobs/7/metastore_db cannot be created.
- rules: [hive.derby_create_failed]
  log: 'ERROR XJ041: Failed to create database ''metastore_db'', see the next exception for details.'
- rules: [hive.duplicate_row_ids]
  log: 'IllegalStateException: Two readers for {originalWriteId: 4, bucket: 536870912(1.0.0), row: 0}'
- rules: [hive.path_privilege_missing]
  log: 'Error: Error while compiling statement: FAILED: HiveAccessControlException Permission denied: Principal [name=u] does not have following privileges on Object [type=DFS_URI, name=hdfs://c/tmp/in] for operation LOAD : [OBJECT OWNERSHIP]'
- rules: [hive.path_privilege_missing]
  log: 'Error: Error while compiling statement: FAILED: HiveAccessControlException Permission denied: Principal [name=u] does not have following privileges on Object [type=LOCAL_URI, name=file:/tmp/in] for operation LOAD : [SELECT, INSERT, DELETE]'
- rules: [hive.incompatible_column_change]
  log: 'Error while compiling statement: FAILED: Execution Error, return code 40013 from org.apache.hadoop.hive.ql.ddl.DDLTask. Unable to alter table. The following columns have types incompatible with the existing columns in their respective positions :'
- rules: [hive.incompatible_column_change]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 40013 from org.apache.hadoop.hive.ql.ddl.DDLTask. Unable to alter table. java.lang.IllegalArgumentException: Cannot change column type: a: long -> int'
- rules: [hive.incompatible_column_change]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask. Changing file format (from ORC) is not supported for table d.t'
- rules: [hive.bucket_host_unknown, dns.unknown_host]
  log: |-
    Caused by: software.amazon.awssdk.core.exception.SdkClientException: Unable to execute HTTP request: host1
    Caused by: java.net.UnknownHostException: host1
- rules: [hive.s3_region_missing]
  log: 'Caused by: com.amazonaws.SdkClientException: Unable to find a region via the region provider chain. Must provide an explicit region in the builder'
- rules: [hive.no_server_in_zookeeper]
  log: 'Error: org.apache.hive.jdbc.ZooKeeperHiveClientException: Unable to read HiveServer2 configs from ZooKeeper (state=,code=0)'
- rules: [hive.no_server_in_zookeeper]
  log: 'java.sql.SQLException: org.apache.hive.jdbc.ZooKeeperHiveClientException: Unable to read HiveServer2 configs from ZooKeeper'
- rules: [hive.proxy_host_not_allowed]
  log: 'org.apache.hive.service.cli.HiveSQLException: Failed to validate proxy privilege of hue for bob'
- rules: [hive.msck_failed]
  log: "2023-03-01T10:00:00,123 WARN [main] exec.DDLTask: Failed to run metacheck: \nHiveException: MetaException(message:Expected 2 components, got 1 (dt=1))"
- rules: [hive.msck_failed]
  log: 'Error while compiling statement: FAILED: Execution Error, return code 40000 from org.apache.hadoop.hive.ql.ddl.DDLTask. org.apache.hadoop.hive.metastore.api.MetastoreException: Invalid partition name file:/hive-warehouse/external/dbb.db/m/junk'
- rules: [hive.file_truncated]
  log: |-
    Error: Error while processing statement: FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Vertex failed, vertexName=Map 1, vertexId=vertex_1700000000000_0042_1_00, diagnostics=[Task failed,
    Caused by: java.io.EOFException: Unexpected end of input stream
- rules: [hive.schema_object_missing]
  log: 'SQLSyntaxErrorException: Unknown column ''A0.IS_REWRITE_ENABLED'' in ''field list'''
- rules: [hive.schema_object_missing]
  log: 'PSQLException: ERROR: relation "TXN_WRITE_NOTIFICATION_LOG" does not exist'
- rules: [hive.schema_object_missing]
  log: |-
    Unable to instantiate org.apache.hadoop.hive.ql.metadata.SessionHiveMetaStoreClient
    Caused by: MySQLSyntaxErrorException: Table 'hive.version' doesn't exist
- rules: [hive.schema_object_missing]
  log: 'java.sql.SQLException: Unknown column ''A0.OWNER_TYPE'' in ''field list'''
- rules: [hive.schema_object_missing]
  source: https://github.com/apache/hive/pull/3782
  log: 'MetaException: Unable to select from transaction database PSQLException: ERROR: column "CC_START" does not exist'
- rules: [hive.schema_object_missing]
  log: 'SQLSyntaxErrorException: ORA-00904: "A0"."OWNER_TYPE": invalid identifier'
- rules: [hive.schema_object_missing]
  log: 'PSQLException: ERROR: column A0.OWNER_TYPE does not exist'
- rules: [hive.schema_object_missing]
  log: 'MySQLSyntaxErrorException: Unknown column ''MESSAGE_FORMAT'' in ''field list'''
- rules: [hive.schema_object_missing]
  log: 'org.datanucleus.store.rdbms.exceptions.MissingTableException: Required table missing : "DBS" in Catalog "" Schema "".'
- rules: [hive.unknown_column_reserved]
  log: 'java.sql.SQLSyntaxErrorException: Unknown column ''RESERVED'' in ''WHERE'''
- rules: [hive.queue_rejected]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 3 from org.apache.hadoop.hive.ql.exec.spark.SparkTask. Spark app for session a was submitted to an invalid queue: etl. Please fix and try again.'
- rules: [hive.queue_rejected]
  log: 'Error: Error while processing statement: FAILED: Execution Error, return code 3 from org.apache.hadoop.hive.ql.exec.spark.SparkTask. Failed to create Spark client for session a because job queue is full: Queue root.a already has 5 applications.'
- rules: [hive.unsupported_subquery]
  log: 'Error: Error while compiling statement: FAILED: SemanticException [Error 10249]: Line 1:20 Unsupported SubQuery Expression ''a'': Only SubQuery expressions that are top level conjuncts are allowed'
- rules: [hive.unsupported_subquery]
  log: 'Error: Error while compiling statement: FAILED: CalciteSubquerySemanticException [Error 10249]: Unsupported SubQuery Expression Currently SubQuery expressions are only allowed as Where and Having Clause predicates'
- rules: [hive.plaintext_on_tls_port]
  log: 'io.trino.spi.TrinoException: host1:9083: javax.net.ssl.SSLException: Unsupported or unrecognized SSL message'
- rules: [hive.anonymous_denied]
  source: https://github.com/hortonworks/hive-testbench/issues/51
  log: 'FAILED: Execution Error, return code 1 from DDLTask. Permission denied: user=anonymous, access=WRITE, inode="/user/hive/warehouse"'
- rules: [hive.ldap_filter_rejected, hive.password_rejected]
  log: |-
    javax.security.sasl.SaslException: Error validating the login
    Caused by: javax.security.sasl.AuthenticationException: Authentication failed: User not a member of specified list
- rules: [hive.acid_manager_missing]
  log: 'FAILED: SemanticException [Error 10294]: Attempt to do update or delete using transaction manager that does not support these operations.'
- rules: [hive.schema_verification_off]
  log: Version information found in metastore differs 2.1.0 from expected schema version 1.2.0
- rules: [hive.schema_version_missing]
  log: 'WARN metastore.ObjectStore: Version information not found in metastore. hive.metastore.schema.verification is not enabled so recording the schema version 2.3.0'
- rules: [hive.schema_version_missing]
  source: https://github.com/iflytek/datasophon/issues/135
  log: 'Caused by: MetaException(message:Version information not found in metastore. )'
- rules: [hive.schema_version_missing]
  log: 'Exception in thread "main" java.lang.RuntimeException: Hive metastore database is not initialized. Please use schematool (e.g. ./schematool -initSchema -dbType ...) to create the schema.'
- rules: [hive.commit_waiting_for_lock]
  source: https://github.com/databricks/iceberg-kafka-connect/issues/322
  log: 'org.apache.iceberg.hive.MetastoreLock$WaitingForLockException: Waiting for lock on table shop.t'
- rules: [hive.write_conflict]
  log: Aborting [txnid:3,3] due to a write conflict on shop/t committed by [txnid:2,3]
- rules: [hive.wrong_fs]
  source: https://charsyam.wordpress.com/2019/04/26/
  log: 'java.lang.IllegalArgumentException: Wrong FS: hdfs://host1:8020/w/t, expected: hdfs://host2:8020'
- rules: [hive.wrong_fs]
  source: https://github.com/apache/hive/pull/3909
  log: 'FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.MoveTask. IllegalArgumentException: Wrong FS: abfs://b/t/base_1, expected: hdfs://a'
- rules: [hive.wrong_fs]
  log: 'IllegalArgumentException: Wrong FS: s3a://b/t, expected: hdfs://a'
- rules: [hive.wrong_fs]
  log: 'IllegalArgumentException: Wrong FS: hdfs://host1:8020/w/t, expected: hdfs://host2'
- rules: [jvm.full_gc]
  log: |-
    2027-01-08T13:06:14.872+0000: [Full GC (Allocation Failure)  40960K->38146K(40960K), 9.0056877 secs]
    2027-01-08T13:06:14.872+0000: [Full GC (Allocation Failure)  40960K->38146K(40960K), 9.0056877 secs]
    2027-01-08T13:06:14.872+0000: [Full GC (Allocation Failure)  40960K->38146K(40960K), 9.0056877 secs]
- rules: [jvm.full_gc]
  log: |-
    [Full GC (Ergonomics) [PSYoungGen: 1526K->0K(11776K)] [ParOldGen: 18784K->19950K(27648K)]
    [Full GC (Ergonomics) [PSYoungGen: 1526K->0K(11776K)] [ParOldGen: 18784K->19950K(27648K)]
    [Full GC (Ergonomics) [PSYoungGen: 1526K->0K(11776K)] [ParOldGen: 18784K->19950K(27648K)]
- rules: [jvm.heap_too_small]
  log: |-
    Unable to determine Hadoop version information.
    Error occurred during initialization of VM Too small initial heap
- rules: [jvm.heap_too_small]
  log: Too small maximum heap
- rules: [jvm.invalid_option]
  log: |-
    Unable to determine Hadoop version information.
    Unrecognized VM option 'UseConcMarkSweepGC'
- rules: [jvm.invalid_option]
  log: |-
    Unable to determine Hadoop version information.
    Error occurred during initialization of VM Initial heap size set to a larger value than the maximum heap size
- rules: [jvm.out_of_memory]
  source: https://github.com/prestodb/presto/issues/14749
  log: 'java.lang.OutOfMemoryError: GC overhead limit exceeded'
- rules: [jvm.out_of_memory]
  log: 'Exception in thread "Thread-7" java.lang.OutOfMemoryError: Java heap space'
- rules: [jvm.out_of_memory]
  log: |-
    java.lang.OutOfMemoryError: Java heap space

    javax.jdo.JDOException: failed
    	at org.apache.hadoop.hive.metastore.ObjectStore.cleanNotificationEvents(ObjectStore.java:1)
- rules: [jvm.out_of_memory]
  log: 'ERROR Handler: java.lang.OutOfMemoryError: Java heap space'
- rules: [jvm.out_of_memory]
  log: '2026-03-01 12:00:00,000 ERROR Worker: it failed java.lang.OutOfMemoryError: Java heap space jdbc:mysql://db/shop?user=ana&password=hunter2&useSSL=false'
- rules: [jvm.out_of_memory]
  log: '2026-03-01 12:00:00,000 ERROR Worker: it failed java.lang.OutOfMemoryError: Java heap space jdbc:sqlserver://db;uid=ana;pwd=hunter2'
- rules: [jvm.out_of_memory]
  log: '2026-03-01 12:00:00,000 ERROR Worker: it failed java.lang.OutOfMemoryError: Java heap space CREATE USER ana IDENTIFIED BY ''hunter2'''
- rules: [jvm.out_of_memory]
  log: '2026-03-01 12:00:00,000 ERROR Worker: it failed java.lang.OutOfMemoryError: Java heap space SET PASSWORD FOR ana = PASSWORD(''hunter2'')'
- rules: [jvm.out_of_memory]
  log: '2026-03-01 12:00:00,000 ERROR Worker: it failed java.lang.OutOfMemoryError: Java heap space s3a://host1:hunter2@bucket/path'
- rules: [jvm.out_of_memory]
  log: '2026-03-01 12:00:00,000 ERROR Worker: it failed java.lang.OutOfMemoryError: Java heap space "s3.secret_key" = "a hunter2"'
- rules: [jvm.out_of_memory]
  log: '2026-03-01 12:00:00,000 ERROR Worker: it failed java.lang.OutOfMemoryError: Java heap space {"password":"hunter2"}'
- rules: [jvm.out_of_memory]
  log: '2026-03-01 12:00:00,000 ERROR Worker: it failed java.lang.OutOfMemoryError: Java heap space {\"password\":\"hunter2\"}'
- rules: [jvm.out_of_memory]
  log: '2026-03-01 12:00:00,000 ERROR Worker: it failed java.lang.OutOfMemoryError: Java heap space fs.azure.account.key.shop.dfs.core.windows.net=hunter2'
- rules: [jvm.out_of_memory]
  log: '2026-03-01 12:00:00,000 ERROR Worker: it failed java.lang.OutOfMemoryError: Java heap space https://bucket/file?X-Amz-Signature=hunter2'
- rules: [jvm.out_of_memory]
  log: '2026-03-01 12:00:00,000 ERROR Worker: it failed java.lang.OutOfMemoryError: Java heap space ssl.key.password: hunter2'
- rules: [jvm.out_of_memory]
  log: '2026-03-01 12:00:00,000 ERROR Worker: it failed java.lang.OutOfMemoryError: Java heap space token: hunter2hunter2hunter2'
- rules: [jvm.out_of_memory]
  log: '2026-03-01 12:00:00,000 ERROR Worker: it failed java.lang.OutOfMemoryError: Java heap space Authorization: Basic hunter2'
- rules: [jvm.out_of_memory]
  log: '2026-03-01 12:00:00,000 ERROR Worker: it failed java.lang.OutOfMemoryError: Java heap space --password hunter2'
- rules: [jvm.out_of_memory]
  log: '2026-03-01 12:00:00,000 ERROR Worker: it failed java.lang.OutOfMemoryError: Java heap space <name>a.password</name><value>hunter2</value>'
- rules: [kerberos.authentication_failed]
  log: 'Peer indicated failure: GSS initiate failed'
- rules: [kerberos.clock_skew, kerberos.authentication_failed]
  log: |-
    Error: Could not open client transport with JDBC Uri: jdbc:hive2://h:10000: GSS initiate failed
    Caused by: KrbException: Clock skew too great (37)
- rules: [kerberos.no_ticket]
  log: 'SaslException: GSS initiate failed [No valid credentials provided (Failed to find any Kerberos tgt)]'
- rules: [kerberos.no_ticket]
  log: 'TTransportException: Could not start SASL: Error in sasl_client_start (-1) SASL(-1): generic failure: GSSAPI Error: Unspecified GSS failure.  Minor code may provide more information (No Kerberos credentials available)'
- rules: [kerberos.no_ticket]
  log: 'javax.security.sasl.SaslException: GSS initiate failed [Caused by GSSException: No valid credentials provided (Mechanism level: Failed to find any Kerberos tgt)]'
- rules: [kerberos.no_ticket]
  log: '[Krb5LoginModule] authentication failed'
- rules: [kerberos.no_ticket, kerberos.authentication_failed]
  log: |-
    javax.security.sasl.SaslException: GSS initiate failed
    Caused by: org.ietf.jgss.GSSException: No valid credentials provided (Mechanism level: Failed to find any Kerberos tgt)
- rules: [object_store.bucket_missing]
  source: https://github.com/arempter/hive-metastore-docker/issues/2
  log: 'MetaException(message:Got exception: java.io.FileNotFoundException Bucket spark does not exist)'
- rules: [object_store.bucket_missing]
  source: https://github.com/arempter/hive-metastore-docker/issues/2
  log: 'The specified bucket does not exist (Service: Amazon S3; Status Code: 404; Error Code: NoSuchBucket)'
