# Log excerpts, each with the IDs of the rules (or of the subsystem) that it must select.
# `source` says where a real excerpt was published. Host names, addresses, realms and users are replaced.
- rules: []
  log: |-
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
- rules: []
  source: https://github.com/trinodb/trino/issues/25204
  log: |-
    1) [Guice/ErrorInCustomProvider]: ArithmeticException: integer overflow
    2) [Guice/ErrorInCustomProvider]: IllegalStateException: a result of the first
- rules: []
  log: |-
    > PUT /v1/info/state HTTP/1.1
    < HTTP/1.1 200 OK
    < HTTP/1.1 403 Forbidden
- rules: []
  log: 'INFO QueryMonitor TIMELINE: Query 20260301_120000_00001_abcde :: FAILED (SYNTAX_ERROR) :: elapsed'
- rules: []
  log: 'WARN RequestErrorTracker Error getting task status: java.net.ConnectException: Connection refused'
- rules: []
  log: INFO main Bootstrap s3.max-connections 500 500 Authentication failed requests are retried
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
  log: Too small maximum heap
- rules: [jvm.invalid_option]
  log: Unrecognized VM option 'UseBiasedLocking'
- rules: [jvm.jar_mismatch]
  log: |-
    2026-03-01T12:00:00.000Z	ERROR	main	io.trino.server.Server	Unable to create injector
    Caused by: java.lang.NoClassDefFoundError: a/B
- rules: [jvm.thread_limit]
  log: 'Terminating due to java.lang.OutOfMemoryError: unable to create native thread: possibly out of memory or process/resource limits reached'
- rules: [os.address_not_local]
  log: |-
    2026-03-01T12:00:00.000Z	ERROR	main	io.trino.server.Server	Unable to create injector
    Caused by: java.net.BindException: Cannot assign requested address
- rules: [os.disk_full_or_failed]
  log: |-
    2026-03-01T12:00:00.000Z	ERROR	main	io.trino.server.Server	Unable to create injector
    Caused by: java.io.IOException: Read-only file system
- rules: [os.permission_denied]
  log: |-
    2026-03-01T12:00:00.000Z	ERROR	main	io.trino.server.Server	Unable to create injector
    Caused by: java.io.FileNotFoundException: /data/x (Permission denied)
- rules: [os.permission_denied]
  log: |-
    2026-03-01T12:00:00.000Z	ERROR	main	io.trino.server.Server	Unable to create injector
    Caused by: java.nio.file.AccessDeniedException: /data/x
- rules: [tls.keystore_unreadable]
  log: |-
    2026-03-01T12:00:00.000Z	ERROR	main	io.trino.server.Server	Unable to create injector
    Caused by: java.io.IOException: keystore password was incorrect
- rules: [trino.user_header_missing]
  log: Basic authentication or X-Trino-Original-User or X-Trino-User must be sent
- rules: [trino.directory_in_bucketed_table]
  log: 'HIVE_INVALID_BUCKET_FILES Query 1 failed: Hive table ''a.b'' is corrupt. Found sub-directory ''/w/b/x'' in bucket directory for partition: p=1'
- rules: [trino.defunct_property]
  source: https://github.com/murashitas/iceberg_book_handson/pull/26
  log: 1) Configuration property 'discovery-server.enabled' was not used
- rules: [trino.defunct_property]
  source: https://github.com/trinodb/trino/issues/14136
  log: 1) Defunct property 'experimental.spill-order-by' (class FeaturesConfig) cannot be configured.
- rules: [trino.defunct_property]
  log: '1) Error: Configuration property ''hive.s3select-pushdown.enabled'' was not used'
- rules: [trino.acid_version_missing]
  log: 'PrestoException: Hive transactional tables are supported with Hive 3.0 and only after a major compaction has been run'
- rules: [trino.invalid_configuration_property]
  source: https://github.com/trinodb/trino/issues/15980
  log: |-
    2023-02-06T10:52:45.951+0800	ERROR	main	io.trino.server.Server	Configuration errors:
    1) Error: Invalid configuration property trino-logs.http-request-log.location: file does not exist: var/log/http-request.log
- rules: [trino.management_only_resource]
  log: |-
    > PUT /v1/info/state HTTP/1.1
    < HTTP/1.1 403 Forbidden
- rules: [trino.plugin_not_loaded]
  log: "2026-03-01T12:00:00.000Z\tERROR\tmain\tio.trino.server.Server\t\njava.lang.IllegalStateException: Access control 'ranger' is not registered"
- rules: [trino.config_file_missing]
  log: 'ERROR: Config file is missing: /etc/trino/config.properties'
- rules: [trino.too_many_open_writers]
  log: Exceeded limit of 100 open writers for partitions
- rules: [trino.file_system_property_unused]
  log: '1) Error: Configuration property ''hive.s3.endpoint'' was not used'
- rules: [trino.file_system_property_unused]
  log: '1) Error: Configuration property ''hive.config.resources'' was not used'
- rules: [trino.file_system_property_unused]
  log: '1) Error: Configuration property ''hive.s3.aws-access-key'' was not used'
- subsystem: trino.subsystem.access_control
  log: |-
    2025-01-01T10:00:00.000Z	ERROR	stage-scheduler	io.trino.execution.StageStateMachine	Stage q.1 failed
    java.lang.IllegalStateException: something odd
    	at io.trino.plugin.base.security.FileBasedAccessControl.getColumnMasks(Some.java:1)
- subsystem: trino.subsystem.catalog_kerberos_login
  log: |-
    2025-01-01T10:00:00.000Z	ERROR	stage-scheduler	io.trino.execution.StageStateMachine	Stage q.1 failed
    java.lang.IllegalStateException: something odd
    	at sun.security.krb5.Config.get(Some.java:1)
    	at io.trino.plugin.base.authentication.KerberosAuthentication.login(Some.java:1)
- subsystem: trino.subsystem.glue_client
  log: |-
    2025-01-01T10:00:00.000Z	ERROR	stage-scheduler	io.trino.execution.StageStateMachine	Stage q.1 failed
    java.lang.IllegalStateException: something odd
    	at io.trino.plugin.hive.metastore.glue.GlueHiveMetastore.getTable(Some.java:1)
- subsystem: trino.subsystem.connector
  log: |-
    2025-01-01T10:00:00.000Z	ERROR	stage-scheduler	io.trino.execution.StageStateMachine	Stage q.1 failed
    java.lang.IllegalStateException: something odd
    	at com.mongodb.Cluster.select(Some.java:1)
    	at io.trino.plugin.mongodb.MongoSession.getAllSchemas(Some.java:1)
- subsystem: trino.subsystem.memory_connector
  log: |-
    2025-01-01T10:00:00.000Z	ERROR	stage-scheduler	io.trino.execution.StageStateMachine	Stage q.1 failed
    java.lang.IllegalStateException: something odd
    	at io.trino.plugin.memory.MemoryPagesStore.add(Some.java:1)
- subsystem: trino.subsystem.exchange_manager
  log: |-
    2025-01-01T10:00:00.000Z	ERROR	stage-scheduler	io.trino.execution.StageStateMachine	Stage q.1 failed
    java.lang.IllegalStateException: something odd
    	at io.trino.plugin.exchange.filesystem.s3.S3FileSystemExchangeStorage.list(Some.java:1)
- subsystem: trino.subsystem.password_group_file
  log: |-
    2025-01-01T10:00:00.000Z	ERROR	stage-scheduler	io.trino.execution.StageStateMachine	Stage q.1 failed
    java.lang.IllegalStateException: something odd
    	at io.trino.plugin.password.file.PasswordStore.read(Some.java:1)
- subsystem: trino.subsystem.oauth_2_jwt_authentication
  log: |-
    2025-01-01T10:00:00.000Z	ERROR	stage-scheduler	io.trino.execution.StageStateMachine	Stage q.1 failed
    java.lang.IllegalStateException: something odd
    	at io.trino.server.security.oauth2.NimbusOAuth2Client.parse(Some.java:1)
- subsystem: trino.subsystem.case_insensitive_name_matching
  log: |-
    2025-01-01T10:00:00.000Z	ERROR	stage-scheduler	io.trino.execution.StageStateMachine	Stage q.1 failed
    java.lang.IllegalStateException: something odd
    	at io.trino.plugin.base.mapping.CachingIdentifierMapping.toRemoteTableName(Some.java:1)
- subsystem: trino.subsystem.query_planning
  log: |-
    2025-01-01T10:00:00.000Z	ERROR	stage-scheduler	io.trino.execution.StageStateMachine	Stage q.1 failed
    java.lang.IllegalStateException: something odd
    	at io.trino.sql.planner.optimizations.PredicatePushDown.optimize(Some.java:1)
- subsystem: trino.subsystem.plugin
  log: |-
    2025-01-01T10:00:00.000Z	ERROR	stage-scheduler	io.trino.execution.StageStateMachine	Stage q.1 failed
    java.lang.IllegalStateException: something odd
    	at io.trino.plugin.loki.LokiMetadata.get(Some.java:1)
- subsystem: trino.subsystem.table_file_reader
  log: |-
    2025-01-01T10:00:00.000Z	ERROR	stage-scheduler	io.trino.execution.StageStateMachine	Stage q.1 failed
    java.lang.IllegalStateException: something odd
    	at io.trino.spi.type.AbstractType.writeLong(Some.java:1)
    	at io.trino.parquet.reader.IntColumnReader.read(Some.java:1)
- subsystem: trino.subsystem.resource_groups
  log: |-
    2025-01-01T10:00:00.000Z	ERROR	stage-scheduler	io.trino.execution.StageStateMachine	Stage q.1 failed
    java.lang.IllegalStateException: something odd
    	at io.trino.plugin.resourcegroups.db.DbResourceGroupConfigurationManager.load(Some.java:1)
- subsystem: trino.subsystem.spilling
  log: |-
    2025-01-01T10:00:00.000Z	ERROR	stage-scheduler	io.trino.execution.StageStateMachine	Stage q.1 failed
    java.lang.IllegalStateException: something odd
    	at io.prestosql.spiller.GenericSpiller.close(Some.java:1)
- subsystem: trino.subsystem.query_execution
  log: |-
    2025-01-01T10:00:00.000Z	ERROR	stage-scheduler	io.trino.execution.StageStateMachine	Stage q.1 failed
    java.lang.IllegalStateException: something odd
    	at com.acme.Cursor.next(Some.java:1)
    	at io.trino.operator.ScanFilterAndProjectOperator.getOutput(Some.java:1)
- rules: [zk_client.connection_loss]
  log: |-
    2026-03-01T12:00:00.000Z	ERROR	main	io.trino.server.Server	Unable to create injector
    Caused by: ConnectionLossException: KeeperErrorCode = ConnectionLoss
- rules: [zk_client.no_auth]
  log: |-
    2026-03-01T12:00:00.000Z	ERROR	main	io.trino.server.Server	Unable to create injector
    Caused by: NoAuthException: KeeperErrorCode = NoAuth for /a
