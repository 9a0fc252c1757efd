# Log excerpts, each with the IDs of the rules (or of the subsystem) that it must select.
# `source` says where a real excerpt was published. Host names, addresses, realms and users are replaced.
- rules: []
  log: 'INFO AsyncDispatcher: Size of event-queue is 1000'
- rules: []
  log: INFO while invoking ApplicationClientProtocolPBClientImpl.getApplications over rm1 after 1 failover attempts
- rules: []
  log: 'INFO DockerLinuxContainerRuntime: docker inspect output for container_1_2_01_000001'
- rules: []
  log: '2026-03-01 10:00:00,123 INFO mapreduce.Job: Job job_1_7 failed with state FAILED due to: User class threw exception: org.apache.spark.sql.AnalysisException: Table or view not found: db.t'
- rules: []
  log: '2026-03-01 10:00:00,123 INFO mapreduce.Job: Job job_1_7 failed with state FAILED due to: User class threw exception: java.sql.SQLException: User a not found'
- rules: []
  log: |-
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
- rules: []
  log: 'Exit code: 1270'
- rules: []
  log: 'INFO BaseTableRW: opened the table prod.timelineservice.application'
- rules: []
  log: 'WARN ContainersMonitorImpl: NodeManager configured with 8 G physical memory allocated to containers, which is more than 80% of the total physical memory available (2.0 G). Thrashing might happen.'
- rules: []
  log: 'WARN DefaultContainerExecutor: Exit code from container container_1_0001_01_000002 is : 137'
- rules: []
  log: |-
    INFO LocalDirsHandlerService: Disk(s) failed. 3/12 local-dirs turned bad: /d1/local,/d7/local,/d10/local
    INFO LocalDirsHandlerService: Disk(s) turned good: 12/12 local-dirs are good
- rules: []
  log: |-
    org.fusesource.leveldbjni.internal.NativeDB$DBException: odd
    	at org.fusesource.leveldbjni.internal.NativeDB.checkStatus(NativeDB.java:200)
- rules: [hdfs_client.permission_denied]
  source: https://github.com/alexarchambault/ammonite-spark/issues/250
  log: 'AccessControlException: Permission denied: user=user1, access=WRITE, inode="/user":hdfs:hadoop:drwxr-xr-x'
- rules: [hdfs_client.permission_denied]
  log: |-
    ERROR Error starting NodeManager
    Caused by: AccessControlException: Permission denied: user=a, access=WRITE
- rules: [hdfs_client.unavailable]
  log: |-
    ERROR Error starting NodeManager
    Caused by: RemoteException: Cannot create directory /x. Name node is in safe mode.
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
- rules: [os.address_not_local]
  log: |-
    ERROR Error starting NodeManager
    Caused by: java.net.BindException: Cannot assign requested address
- rules: [os.disk_full_or_failed]
  log: |-
    ERROR Error starting NodeManager
    Caused by: java.io.IOException: Read-only file system
- rules: [os.permission_denied]
  log: |-
    ERROR Error starting NodeManager
    Caused by: java.io.FileNotFoundException: /data/x (Permission denied)
- rules: [os.permission_denied]
  log: |-
    ERROR Error starting NodeManager
    Caused by: java.nio.file.AccessDeniedException: /data/x
- rules: [os.too_many_open_files, yarn.jvm_pause]
  log: |-
    INFO JvmPauseMonitor: Detected pause in JVM or host machine
    INFO JvmPauseMonitor: Detected pause in JVM or host machine
    INFO JvmPauseMonitor: Detected pause in JVM or host machine

    a.Error: Too many open files
- rules: [tls.keystore_unreadable]
  log: |-
    ERROR Error starting NodeManager
    Caused by: java.io.IOException: keystore password was incorrect
- rules: [yarn.application_heap_full]
  log: '2026-03-01 10:00:00,123 FATAL [main] org.apache.hadoop.mapred.YarnChild: Error running: java.lang.OutOfMemoryError: Java heap space'
- rules: [yarn.aux_service_class_missing]
  source: https://github.com/TOSIT-IO/tdp-collection/issues/980
  log: 'java.lang.RuntimeException: java.lang.ClassNotFoundException: Class org.apache.spark.network.yarn.YarnShuffleService not found'
- rules: [yarn.class_missing_or_mismatched]
  log: |-
    ERROR Error starting NodeManager
    Caused by: java.lang.NoClassDefFoundError: a/B
- rules: [yarn.node_disallowed]
  log: 'WARN NodeStatusUpdaterImpl: Message from ResourceManager: Disallowed NodeManager nodeId'
- rules: [yarn.disk_failed, yarn.spark_shuffle_store_failed]
  log: |-
    INFO LocalDirsHandlerService: Disk(s) failed. 3/12 local-dirs turned bad: /d1/local,/d7/local,/d10/local
    ERROR ExternalShuffleBlockResolver: error opening leveldb file /d1/local/registeredExecutors.ldb.
    org.fusesource.leveldbjni.internal.NativeDB$DBException: IO error: /d1/local/registeredExecutors.ldb/LOCK: No such file or directory
- rules: [yarn.native_library_missing, yarn.command_not_found]
  source: https://github.com/dmlc/xgboost/issues/854
  log: |-
    Exit code: 127
    ./train: error while loading shared libraries: libhdfs.so.0.0.0: cannot open
- rules: [yarn.virtual_memory_exceeded]
  log: 'ERROR YarnClusterScheduler: Lost executor 9 on node3: Container killed by YARN for exceeding memory limits. 7.2 GB of 4.2 GB virtual memory used.'
- rules: [yarn.virtual_memory_exceeded]
  log: 'ERROR YarnClusterScheduler: Lost executor 9 on node3: Container killed by YARN for exceeding virtual memory limits. 7.2 GB of 4.2 GB virtual memory used.'
- rules: [yarn.physical_memory_exceeded]
  log: 'ERROR YarnClusterScheduler: Lost executor 9 on node3: Container killed by YARN for exceeding memory limits. 2.1 GB of 2 GB physical memory used.'
- rules: [yarn.physical_memory_exceeded]
  log: 'ERROR YarnClusterScheduler: Lost executor 9 on node3: Container killed by YARN for exceeding physical memory limits. 2 GB of 2 GB physical memory used; 3 GB of 4 GB virtual memory used.'
- rules: [yarn.command_not_found]
  log: 'WARN DefaultContainerExecutor: Exit code from container container_1_0001_01_000002 is : 127'
- rules: [yarn.container_crashed]
  log: 'Container exited with a non-zero exit code 134. Error file: prelaunch.err.'
- rules: [yarn.timeline_server_unreachable]
  log: 'RuntimeException: Failed to connect to timeline server. Connection retries limit exceeded'
- rules: [yarn.timeline_server_unreachable]
  log: |-
    18/12/25 11:34:14 ERROR TimelineServiceV1Publisher: Error when publishing entity [YARN_APPLICATION,a]
    java.net.ConnectException: Connection refused
- rules: [yarn.container_executor_misconfigured]
  log: 'YarnRuntimeException: Failed to initialize container executor'
- rules: [yarn.container_executor_misconfigured]
  log: File /etc/hadoop must not be world or group writable, but is 775
- rules: [yarn.queue_config_invalid]
  source: https://github.com/GoogleCloudDataproc/bdutil/issues/70
  log: |-
    2026-03-01 12:00:00,000 FATAL ResourceManager: Error starting ResourceManager
    java.lang.IllegalArgumentException: Illegal capacity of -1.0 for node-label=a
- rules: [yarn.most_disks_failed, yarn.jvm_pause]
  log: |-
    INFO JvmPauseMonitor: Detected pause in JVM or host machine
    INFO JvmPauseMonitor: Detected pause in JVM or host machine
    INFO JvmPauseMonitor: Detected pause in JVM or host machine
    ERROR Most of the disks failed
- rules: [yarn.no_abstract_file_system_scheme]
  log: 'fs.AbstractFileSystem.gs.impl=null: No AbstractFileSystem configured for scheme: gs'
- rules: [yarn.cgroups_unusable]
  log: |-
    YarnRuntimeException: Failed to initialize container executor
    Caused by: IOException: Not able to enforce cpu weights; cannot write
- rules: [yarn.local_dir_permissions]
  log: 'Permission mismatch for /data/nm for caller uid: 1004, owner uid: 1005'
- rules: [yarn.child_queues_missing]
  log: 'Failed to re-init queues : Queue configuration missing child queue names for root'
- rules: [yarn.no_placement_rule]
  source: https://github.com/sparklyr/sparklyr/issues/2333
  log: 'YarnException: Failed to submit application_1_0001 to YARN : Application rejected by queue placement policy'
- rules: [yarn.no_placement_rule]
  log: 'YarnException: Failed to submit application_1_0001 to YARN : Unable to match app application_1_0001 to a queue placement policy, and no valid'
- rules: [yarn.no_placement_rule]
  log: 'YarnException: Failed to submit application_1_0001 to YARN : Error assigning app to queue default'
- rules: [yarn.node_too_small]
  source: https://github.com/microsoft/pai/issues/2753
  log: NodeManager from 192.0.2.1 doesn't satisfy minimum allocations
- rules: [yarn.node_too_small]
  source: https://github.com/big-data-europe/docker-hadoop/issues/16
  log: NodeManager from  node3 doesn't satisfy minimum allocations
- rules: [yarn.reservation_unusable]
  log: 'YarnException: Failed to submit application_1_0001 to YARN : Application application_1_0001 submitted to a reservation which is not currently active: r'
- subsystem: yarn.subsystem.job_submission
  log: |-
    Exception in thread "main" java.io.IOException: Cannot initialize Cluster.
    	at org.apache.hadoop.mapreduce.Cluster.initialize(A.java:1)
- subsystem: yarn.subsystem.job_input
  log: |-
    2026-03-01 10:00:00,123 INFO mapreduce.Job: Job job_1_7 failed with state FAILED due to: Job init failed : java.io.IOException: Split metadata size exceeded 10000000
    	at org.apache.hadoop.mapreduce.v2.app.job.impl.JobImpl$InitTransition.createSplits(A.java:1)
- subsystem: yarn.subsystem.cgroups
  log: |-
    Failing this attempt.Diagnostics: java.io.FileNotFoundException: /sys/fs/cgroup/cpu/a (Permission denied)
    	at java.io.FileOutputStream.open0(A.java:1)
    	at org.apache.hadoop.yarn.server.nodemanager.util.CgroupsLCEResourcesHandler.updateCgroup(A.java:1)
- subsystem: yarn.subsystem.nodemanager_directories
  log: 'Failing this attempt.Diagnostics: java.io.IOException: Not able to initialize any of the configured local directories'
- subsystem: yarn.subsystem.applicationmaster_service
  log: '2026-03-01 10:00:00,123 ERROR org.apache.hadoop.yarn.server.resourcemanager.scheduler.fair.FairScheduler: Calling allocate on removed application'
- subsystem: yarn.subsystem.state_store
  log: '2026-03-01 10:00:00,123 ERROR org.apache.hadoop.yarn.server.resourcemanager.security.RMDelegationTokenSecretManager: Error in updating persisted RMx'
- subsystem: yarn.subsystem.spark_client
  log: |-
    Exception in thread "main" org.apache.spark.SparkException: Application application_1_7 finished with failed status
    	at org.apache.spark.deploy.yarn.Client.run(A.java:1)
- subsystem: yarn.subsystem.spark_query_analysis
  log: '2026-03-01 10:00:00,123 INFO mapreduce.Job: Job job_1_7 failed with state FAILED due to: User class threw exception: org.apache.spark.sql.AnalysisException: Table or view not found: db.t'
- rules: [yarn.java_too_new]
  log: |-
    Error starting NodeManager
    java.lang.reflect.InaccessibleObjectException: Unable to
- rules: [yarn.unexplained_exit]
  log: |-
    2026-03-01 10:00:00,123 FATAL org.apache.hadoop.yarn.server.resourcemanager.ResourceManager: Error starting ResourceManager
    java.io.IOException: Parent Queues capacity: 5 is less than to its children:7
- rules: [yarn.unexplained_exit]
  log: |-
    2026-03-01 10:00:00,123 FATAL org.apache.hadoop.yarn.server.resourcemanager.ResourceManager: Error starting ResourceManager
    org.apache.hadoop.yarn.exceptions.YarnException: Path root 'a' is ambiguous
- rules: [yarn.unexplained_exit]
  log: |-
    2026-03-01 10:00:00,123 FATAL org.apache.hadoop.yarn.server.resourcemanager.ResourceManager: Error starting ResourceManager
    java.lang.RuntimeException: Invalid configuration, yarn.resourcemanager.am.max-attempts=0
- rules: [yarn.unexplained_exit]
  log: |-
    ERROR Error starting NodeManager
    Caused by: java.lang.IllegalStateException: odd
- rules: [zk_client.connection_loss]
  log: |-
    ERROR Error starting NodeManager
    Caused by: ConnectionLossException: KeeperErrorCode = ConnectionLoss
- rules: [zk_client.no_auth]
  log: |-
    ERROR Error starting NodeManager
    Caused by: NoAuthException: KeeperErrorCode = NoAuth for /a
