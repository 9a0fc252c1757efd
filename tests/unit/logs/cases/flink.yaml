# Log excerpts, each with the IDs of the rules (or of the subsystem) that it must select.
# `source` says where a real excerpt was published. Host names, addresses, realms and users are replaced.
- rules: []
  log: |-
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
- rules: []
  log: 'WARN Remote connection to [null] failed with java.net.ConnectException: Connection refused'
- rules: []
  log: INFO PostgresReplicationConnection - Obtained valid replication slot ReplicationSlot [active=false]
- rules: []
  log: 'java.net.ConnectException: Connection refused'
- rules: []
  log: '2026-01-01 10:00:00,000 WARN  Task [] - Map (1/2)#0 (ab) switched from RUNNING to FAILED with failure cause: java.net.ConnectException: Connection refused'
- rules: [dns.unknown_host]
  log: |-
    ERROR Could not start cluster entrypoint X.
    Caused by: java.net.UnknownHostException: nn
- rules: [flink.job_result_without_application_id]
  log: |-
    03:47:11 INFO Starting StandaloneSessionClusterEntrypoint (Version: 2.3.0, Scala: 2.12)
    03:47:22 INFO Starting StandaloneSessionClusterEntrypoint (Version: 2.3.0, Scala: 2.12)
    03:47:33 INFO Starting StandaloneSessionClusterEntrypoint (Version: 2.3.0, Scala: 2.12)
    Caused by: java.lang.IllegalStateException: Application ID is missing in the recovered job result.
- rules: [flink.taskmanager_lost]
  log: 'org.apache.flink.util.FlinkException: The assigned slot container_e1_1_0005_01_000002_0 was removed.'
- rules: [flink.taskmanager_lost]
  log: 'JobMasterException: TaskManager with id a:1-b is no longer reachable.'
- rules: [flink.async_checkpoint_failed, flink.too_many_checkpoint_failures]
  log: |-
    a.CheckpointException: Asynchronous task checkpoint failed.
    Caused by: a.StoreException: too many blocks

    a.FlinkException: Exceeded checkpoint tolerable failure threshold.
- rules: [flink.connection_pool_shut_down]
  log: 'Caused by: java.lang.IllegalStateException: Connection pool shut down'
- rules: [flink.start_script_config_error]
  log: '[ERROR] Raw output from BashJavaUtils:'
- rules: [flink.database_rejects_record, flink.checkpoint_coordinator_suspending]
  log: |-
    WARN CheckpointException: Checkpoint Coordinator is suspending.
    Caused by: java.sql.SQLException: Duplicate entry '7'
- rules: [flink.yarn_localization_failed, flink.yarn_container_failed]
  log: " Exit code:-1000.\nContainer exited with a non-zero exit code 143."
- rules: [flink.yarn_virtual_memory_exceeded, flink.yarn_container_failed]
  log: " Exit code:-103.\nContainer exited with a non-zero exit code 143."
- rules: [flink.yarn_physical_memory_exceeded, flink.yarn_container_failed]
  log: " Exit code:-104.\nContainer exited with a non-zero exit code 143."
- rules: [flink.yarn_stopped_container, flink.yarn_container_failed]
  log: " Exit code:-106.\nContainer exited with a non-zero exit code 143."
- rules: [flink.container_logs_too_large, flink.yarn_container_failed]
  log: " Exit code:-109.\nContainer exited with a non-zero exit code 143."
- rules: [flink.taskmanager_heartbeat_timeout]
  source: https://github.com/DTStack/chunjun/issues/1128
  log: 'TimeoutException: The heartbeat of TaskManager with id container_1_0003_01_000010(node3:37810) timed out.'
- rules: [flink.taskmanager_heartbeat_timeout]
  log: |-
    org.apache.flink.util.FlinkException: The assigned slot container_e1_1_0005_01_000002_0 was removed.
    	at org.apache.flink.runtime.resourcemanager.ResourceManager$TaskManagerHeartbeatListener.notifyHeartbeatTimeout(ResourceManager.java:1)
- rules: [flink.taskmanager_heartbeat_timeout]
  log: |-
    java.util.concurrent.TimeoutException: Heartbeat of TaskManager with id a:1 timed out.
    	at org.apache.flink.runtime.resourcemanager.ResourceManager$TaskManagerHeartbeatListener.notifyHeartbeatTimeout(ResourceManager.java:1)
- rules: [flink.memory_configuration_failed]
  source: https://github.com/apache/flink-statefun/pull/157
  log: 'Exception in thread "main" org.apache.flink.configuration.IllegalConfigurationException: The configured Total Flink Memory (52.000mb) is less than the configured Off-heap Memory (128mb)'
- rules: [flink.memory_configuration_failed]
  log: 'Exception in thread "main" org.apache.flink.configuration.IllegalConfigurationException: Sum of configured Framework Heap Memory (1024mb) exceed configured Total'
- rules: [flink.source_state_too_large, flink.checkpoint_trigger_io_error]
  log: |-
    org.apache.flink.CheckpointException: An Exception occurred while triggering the checkpoint. IO-problem detected.
    Caused by: java.io.IOException: Serialization failed because the record length would exceed 2GB
- rules: [flink.rpc_too_large]
  log: 'org.apache.pekko.remote.OversizedPayloadException: Discarding oversized payload sent to Actor[tm1]'
- rules: [flink.rpc_too_large]
  log: 'RpcException: The method requestJob''s result size 12000000 exceeds the maximum size 10485760 .'
- subsystem: flink.subsystem.blob_server
  log: |-
    java.io.EOFException: Received an incomplete BLOB key
    	at org.apache.flink.runtime.blob.BlobUtils.readFully(X.java:1)
- subsystem: flink.subsystem.waiting_client
  log: |-
    2026-01-01 10:00:00,000 ERROR CliFrontend [] - Error while running the command.
    java.util.concurrent.TimeoutException
    	at org.apache.flink.client.cli.CliFrontend.lambda$stop$5(X.java:1)
- subsystem: flink.subsystem.sql_code_generation
  log: |-
    a.InternalCompilerException: 64 KB
    	at org.codehaus.janino.CodeContext.makeSpace(X.java:1)
- subsystem: flink.subsystem.doris_starrocks_connector
  log: |-
    java.io.IOException: odd
    	at org.apache.http.Io.read(X.java:1)
    	at org.apache.doris.flink.Load.stop(X.java:1)
- subsystem: flink.subsystem.kafka_connector
  log: |-
    java.io.IOException: odd
    	at org.apache.flink.util.Preconditions.check(X.java:1)
    	at org.apache.flink.connector.kafka.sink.KafkaWriter.write(X.java:1)
- subsystem: flink.subsystem.data_exchange_between_tasks
  log: |-
    java.lang.IllegalStateException: is destroyed
    	at org.apache.flink.runtime.io.network.buffer.Pool.get(X.java:1)
- subsystem: flink.subsystem.flink_yarn_client
  log: |-
    2026-01-01 10:00:00,000 ERROR CliFrontend [] - Error while running the command.
    java.io.IOException: odd 'yarn.scheduler.maximum-allocation-mb'
    	at org.apache.flink.yarn.YarnClusterDescriptor.a(X.java:1)
- subsystem: flink.subsystem.flink_own_code
  log: |-
    a.TimeoutException: please increase 'taskmanager.memory.a-b.size'.
    	at org.apache.flink.runtime.A.b(X.java:1)
- subsystem: flink.subsystem.job_code
  log: |-
    a.b.OddException: deep
    	at a.b.C.d(C.java:1)
- subsystem: flink.subsystem.user_code_loading
  log: |-
    java.io.StreamCorruptedException: x
    	at org.apache.flink.util.InstantiationUtil.deserializeObject(X.java:1)
- subsystem: flink.subsystem.checkpoint_storage
  log: |-
    java.io.IOException: Unexpected magic number
    	at org.apache.flink.runtime.checkpoint.Checkpoints.load(X.java:1)
- subsystem: flink.subsystem.query_execution
  log: |-
    java.lang.NullPointerException
    	at StreamExecCalc$12.processElement(X.java:1)
- subsystem: flink.subsystem.record_state_serializer
  log: |-
    java.io.EOFException
    	at org.apache.flink.core.memory.DataInputDeserializer.readByte(X.java:1)
- subsystem: flink.subsystem.sql_row_types
  log: |-
    org.apache.flink.table.api.TableException: Cannot parse 'ja'
    	at org.apache.flink.table.data.binary.Util.toBoolean(X.java:1)
- rules: [flink.unexplained_exit]
  log: |-
    2026-01-01 10:00:00,000 ERROR ClusterEntrypoint [] - Could not start cluster entrypoint StandaloneSessionClusterEntrypoint.
    a.IllegalConfigurationException: no dir
- rules: [flink.unexplained_exit]
  log: |-
    2026-01-01 10:00:00,000 ERROR ClusterEntrypoint [] - Could not start cluster entrypoint StandaloneSessionClusterEntrypoint.
    a.IllegalConfigurationException: JobManager memory configuration failed: Cannot read memory size
- rules: [flink.unexplained_exit]
  log: |-
    2026-01-01 10:00:00,000 ERROR ClusterEntrypoint [] - Could not start cluster entrypoint StandaloneSessionClusterEntrypoint.
    java.io.IOException: odd
- rules: [flink.unexplained_exit]
  log: |-
    2026-01-01 10:00:00,000 ERROR TaskManagerRunner [] - Fatal error occurred
    java.io.IOException: odd
- rules: [hdfs_client.permission_denied]
  log: |-
    ERROR Could not start cluster entrypoint X.
    Caused by: AccessControlException: Permission denied: user=a, access=WRITE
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
- rules: [jvm.jar_mismatch]
  log: |-
    ERROR Could not start cluster entrypoint X.
    Caused by: java.lang.NoClassDefFoundError: a/B
- rules: [os.address_not_local]
  log: |-
    ERROR Could not start cluster entrypoint X.
    Caused by: java.net.BindException: Cannot assign requested address
- rules: [os.disk_full_or_failed]
  log: |-
    ERROR Could not start cluster entrypoint X.
    Caused by: java.io.IOException: Read-only file system
- rules: [os.permission_denied]
  log: |-
    ERROR Could not start cluster entrypoint X.
    Caused by: java.io.FileNotFoundException: /data/x (Permission denied)
- rules: [os.permission_denied]
  log: |-
    ERROR Could not start cluster entrypoint X.
    Caused by: java.nio.file.AccessDeniedException: /data/x
- rules: [tls.keystore_unreadable]
  log: |-
    ERROR Could not start cluster entrypoint X.
    Caused by: java.io.IOException: keystore password was incorrect
- rules: [zk_client.connection_loss]
  log: |-
    ERROR Could not start cluster entrypoint X.
    Caused by: ConnectionLossException: KeeperErrorCode = ConnectionLoss
- rules: [zk_client.no_auth]
  log: |-
    ERROR Could not start cluster entrypoint X.
    Caused by: NoAuthException: KeeperErrorCode = NoAuth for /a
