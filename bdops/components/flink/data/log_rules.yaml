# Log rules for Flink. bdops/logs/rules.py describes the format.

# Why a process exits, most certain first.
fatal:
- include: jvm.heap_too_small
  examples:
  - Too small initial heap
- include: jvm.cgroups_unreadable
- id: flink.job_result_without_application_id
  contains: [Application ID is missing in the recovered job result]
  meaning: The result of a job that failed before running crashes each new leader (Flink 2.3.0).
  advice: >-
    In `job-result-store/CLUSTER_ID` under `high-availability.storageDir`, delete each `*_DIRTY.json` that has no
    application ID. Then start the JobManager: the other jobs recover with their state.
- id: flink.ha_job_graph_unreadable
  contains:
  - Could not retrieve submitted JobGraph from state handle
  - Could not retrieve submitted ExecutionPlan from state
  meaning: The JobManager cannot read a job from HA storage.
  advice: >-
    If Flink was upgraded with jobs in HA storage, start the old version and migrate them with savepoints. Otherwise
    check that `high-availability.storageDir` exists and is the same on all JobManagers. If the files are permanently
    lost, note each job's newest `chk-*`, stop all JobManagers, and delete the cluster's znode in ZooKeeper. Delete only
    the znode of its `high-availability.cluster-id`, because other clusters share /flink. Start the JobManagers, then
    start each job with `bdops flink job start --from PATH`.
- id: flink.ha_checkpoint_unreadable
  contains: [from state handle under]
  pattern: Could not retrieve checkpoint \d+ from state handle under
  meaning: A checkpoint listed in HA storage cannot be read.
  advice: >-
    Check that `high-availability.storageDir` exists and is readable. If Flink was upgraded with jobs in HA storage,
    start the old version. If the file is lost, note each job's newest `chk-*` before clearing the HA data, and start
    the jobs from those.
  examples:
  - "2026-03-01 12:00:00,000 ERROR ClusterEntrypoint [] - Fatal error occurred in the cluster entrypoint.\nCaused by: FlinkException: Could not retrieve checkpoint 7 from state handle under /07."
- id: flink.ha_job_results_unreadable
  contains: [Could not retrieve JobResults of globally-terminated jobs]
  meaning: The JobManager cannot read the results of finished jobs from HA storage.
  advice: >-
    `job-result-store` under `high-availability.storageDir` must exist and be readable. Move any empty or corrupt
    `*_DIRTY.json` aside; that job may then run again. Then start the JobManager.
- include: jvm.invalid_option
  also_contains:
  - 'Unrecognized option: --add-'
  - Multiple garbage collectors selected
  - Conflicting collector combinations
  advice: >-
    Check `env.java.opts.*` against the Java version: Java 8 has no `--add-opens`, and newer versions have no CMS. Fix
    that, then start the server.
- id: flink.kubernetes_access_denied
  contains: [cannot get resource, cannot list resource, cannot watch resource, cannot create resource]
  pattern: User "[^"\n]*" cannot (?:get|list|watch|create) resource "(?:pods|configmaps|deployments)"
  meaning: Kubernetes denies Flink a permission.
  advice: >-
    The line names the account and the resource. Give `kubernetes.service-account` a role for pods, configmaps and
    deployments in that namespace, then start the server.
- include: os.port_in_use
  also_contains: [Could not start rest endpoint on any port, Could not start actor system on any port]
- include: jvm.metaspace_full
  advice: &metaspace_full >-
    Some jobs leak classes at each start. Restart the server. Put JDBC drivers in Flink's `lib`, and raise
    `taskmanager.memory.jvm-metaspace.size` (or `jobmanager.`).
  source: https://github.com/DTStack/chunjun/issues/215
  examples:
  - "ERROR Fatal error occurred while executing the TaskManager.\njava.lang.OutOfMemoryError: Metaspace."
- include: jvm.out_of_memory
  advice: &out_of_memory >-
    Raise `taskmanager.memory.process.size`, or the `jobmanager.` setting if the error is not from a task. Keep large
    state in RocksDB, not on the heap. If it recurs, `jmap -histo PID` shows what grows: state or a client's buffers.
- id: flink.direct_memory_full
  contains: ['OutOfMemoryError: Direct buffer memory', bytes of direct buffer memory]
  meaning: Direct memory is exhausted.
  advice: >-
    Raise `taskmanager.memory.task.off-heap.size` (or `jobmanager.memory.off-heap.size`) and restart the server. If that
    only delays the error, a connector is leaking buffers.
- id: flink.registration_timed_out
  contains: [Could not register at the ResourceManager within the specified maximum registration duration]
  meaning: The TaskManager found no leading JobManager and gave up.
  advice: >-
    Check that there is a leader (`bdops flink status`), then start the TaskManager. If there was one,
    `jobmanager.bind-host` and `jobmanager.rpc.address` must not be localhost. `taskmanager.registration.timeout` sets
    how long it waits.
- id: flink.task_cancellation_stuck
  contains: [Task did not exit gracefully within]
  meaning: The TaskManager shut down because a task could not be cancelled.
  advice: >-
    Stop the process if it still exists, then start it. The preceding lines show where the task hung: usually in a sink
    or source call without a timeout.
  source: https://github.com/apache/flink-cdc/issues/1603
  examples:
  - "ERROR Fatal error occurred while executing the TaskManager. Shutting it down...\norg.apache.flink.util.FlinkRuntimeException: Task did not exit gracefully within 180 + seconds."
- id: flink.memory_size_unset
  contains: [Either required fine-grained memory]
  meaning: No memory size is configured.
  advice: >-
    Set `taskmanager.memory.process.size` (or `jobmanager.`), which has no default. If config.yaml already has it, this
    process reads another directory: check FLINK_CONF_DIR.
  source: https://github.com/harbby/sylph/issues/161
  examples:
  - 'Exception in thread "main" org.apache.flink.configuration.IllegalConfigurationException: Either required fine-grained memory (jobmanager.memory.heap.size), or'
- id: flink.memory_configuration_failed
  contains: [memory configuration failed, Sum of configured, 'IllegalConfigurationException: ']
  pattern:
  - 'memory configuration failed(?!: Cannot read)|Sum of configured'
  - 'IllegalConfigurationException: [^\n]{0,60}(?:Total (?:Flink|Process) Memory|JVM (?:Overhead|Heap)|Network Memory)'
  meaning: The memory settings are inconsistent.
  advice: >-
    Set only `taskmanager.memory.process.size` (or `jobmanager.`) and let Flink derive the rest. If it is already the
    only one, raise it: metaspace and JVM overhead take the first 448 MB.
  source: https://github.com/DataLinkDC/dinky/issues/844
  examples:
  - 'IllegalConfigurationException: Sum of configured Framework Heap exceed configured Total Flink Memory'
- id: flink.duplicate_config_key
  contains: [found duplicate key]
  meaning: A configuration key appears twice.
  advice: >-
    Unlike flink-conf.yaml, config.yaml allows each key only once. Remove one. Check whether a script appends
    FLINK_PROPERTIES to the same file at every start.
  source: https://github.com/bitnami/containers/issues/67010
  examples:
  - "[ERROR] The execution result is empty.\nfound duplicate key blob.server.port"
- id: flink.start_script_config_error
  contains:
  - Could not get JVM parameters and dynamic configurations properly
  - Failed to parse YAML configuration
  - The execution result is empty
  - Raw output from BashJavaUtils
  meaning: The start script could not read the configuration.
  advice: The following lines give the reason. Fix config.yaml or the Java installation, then start the server.
  examples:
  - '[ERROR] The execution result is empty.'
- include: os.disk_full
  advice: &disk_full >-
    Free space in `io.tmp.dirs` (/tmp by default), `state.backend.rocksdb.localdir` or the path in the line. Do not
    delete anything in checkpoint or HA directories: jobs may need their oldest files. A running server needs its local
    files too. Then start any server that exited.
- include: jvm.thread_limit
  advice: &thread_limit >-
    Raise `TasksMax` and `LimitNPROC` of the service and restart it. If the thread count grows with each job restart,
    that job does not close its clients.
  examples:
  - 'java.lang.OutOfMemoryError: unable to create native thread: possibly out of memory or process/resource limits reached'
- include: os.system_file_limit
- include: os.too_many_open_files
- include: os.killed
  contains: [status=9/KILL, oom-kill]
  pattern: ''
  advice: >-
    `dmesg -T` on the host shows whether the kernel killed it. RocksDB exceeds its memory budget: raise
    `taskmanager.memory.jvm-overhead.fraction` and `.max`. Then start the server.
  examples:
  - 'tm.service: Main process exited, code=killed, status=9/KILL'
- id: flink.file_system_missing
  contains:
  - Could not find a file system implementation for scheme
  - 'Exception: Hadoop is not in the classpath'
  - abstraction does not support scheme
  meaning: Flink has no file system for a path's scheme.
  advice: >-
    On all servers: for s3, gs and similar, copy the jar from `opt` into its own directory under `plugins`; for hdfs,
    set HADOOP_CLASSPATH. Then restart them. A restart also stops the other jobs, and without HA they do not come back:
    run `bdops flink can-stop` first.
  examples:
  - Could not find a file system implementation for scheme 's3'.
- id: flink.jvm_crashed
  contains: [A fatal error has been detected by the Java Runtime]
  crash_frame: '{JAVA_FRAME}'
  meaning: The JVM crashed.
  advice: >-
    `Problematic frame` in hs_err_pid*.log names the library. For `librocksdbjni`, read the errors just before: a job
    may be using its state from another thread or after closing. Then start the server.
  examples:
  - '# A fatal error has been detected by the Java Runtime Environment:'
- id: flink.unexplained_exit
  contains:
  - Could not start cluster entrypoint
  - Fatal error occurred
  - Terminating TaskManagerRunner with exit
  - produced an uncaught exception. Stopping
  pattern:
  - (?:Could not start cluster entrypoint|Fatal error occurred|Terminating TaskManagerRunner with exit code [1-9]|produced an uncaught exception\. Stopping){DEEPEST}
  is_catch_all: true
  meaning: The server exited with an error that bdops does not recognize.
  advice: >-
    The line shows the root cause. Read the first error in the log since startup, and check what changed: a setting, a
    jar, Java or permissions. Fix that, then start the server.
  examples:
  - "ERROR Could not start cluster entrypoint X.\nCaused by: java.lang.IllegalStateException: odd"
- include: os.stopped

# Why a running TaskManager is not registered.
not_serving:
- id: flink.jobmanager_unreachable
  contains: [Could not resolve ResourceManager address]
  pattern: TaskExecutor[^\n]*Could not resolve ResourceManager address
  resolved_by: Successful registration at resource manager
  meaning: The TaskManager cannot reach the JobManager.
  advice: >-
    If no JobManager runs at the address in the line, fix `jobmanager.rpc.address`. If one does, set its
    `jobmanager.bind-host` to a reachable address and open that port.

running:
- include: os.conntrack_full
  examples:
  - '[Wed Feb 20 16:38:36 2019] nf_conntrack: table full, dropping packet'
- include: jvm.full_gc
  examples:
  - "[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms"
- id: flink.zookeeper_connection_lost
  contains: [Connection to ZooKeeper suspended, Connection to ZooKeeper lost]
  meaning: The server lost its ZooKeeper connection, and with it the leadership.
  advice: >-
    Run `bdops zk status`. With `high-availability.zookeeper.client.tolerate-suspended-connections: true`, a short
    outage such as a ZooKeeper restart does not restart all jobs.

# Why jobs fail. These rules also apply to errors that the JobManager reports.
jobs:
- include: jvm.metaspace_full
  advice: *metaspace_full
- include: jvm.out_of_memory
  advice: *out_of_memory
- include: flink.direct_memory_full
- include: os.disk_full
  advice: *disk_full
- include: jvm.thread_limit
  advice: *thread_limit
- include: flink.file_system_missing
- include: os.system_file_limit
- include: os.too_many_open_files
- id: flink.connection_pool_shut_down
  contains: [Connection pool shut down, FileSystem is closed!]
  meaning: A client that a job needs was closed and stays closed.
  advice: >-
    If restarting the job does not help, the JVM has cached that client: restart the server that logs this. The error
    before the first occurrence shows what closed it: a full heap, a connector, or a second jar for the same store, such
    as paimon-s3 next to flink-s3-fs-hadoop.
  source: https://github.com/DataSQRL/sqrl/issues/425
  examples:
  - 'Caused by: java.io.IOException: s3a://bucket: FileSystem is closed!'
- id: flink.state_without_operator
  contains: [Cannot map checkpoint/savepoint state for operator]
  meaning: A job cannot restore its savepoint because some state has no matching operator.
  advice: >-
    Give the operator its previous `uid`. If that state is no longer needed, use `bdops flink job start --drop-state`.
  source: https://github.com/apache/streampark/issues/2172
  examples:
  - 'IllegalStateException: Cannot map checkpoint/savepoint state for operator e30c to the new program'
- id: flink.finished_operators_changed
  contains: [which contain mixed operator finished state, Illegal JobGraph modification]
  meaning: A job was changed around operators that had finished in the restored state.
  advice: >-
    Start the unchanged job from the same state. To change it, keep new operators out of the chain of finished ones
    (`disableChaining`), and add none upstream of them.
  examples:
  - Illegal JobGraph modification. Cannot run a program with fully finished vertices
- id: flink.failed_during_stopping
  contains: [failed during stopping]
  meaning: A job failed while stopping, after its savepoint was written.
  advice: >-
    The named savepoint is complete, but sinks may not have committed it. Start the job from that savepoint, not from an
    older checkpoint: `bdops flink job start JOB --from PATH`.
# Truncated diagnostics may end with the process's exit code 143. YARN's own exit code gives the reason.
- id: flink.yarn_physical_memory_exceeded
  contains: [memory limit, 'Exit code:-104.']
  pattern:
  - is running (?:\S+ )?beyond (?:the )?(?:physical|'PHYSICAL') memory limit
  - Exit code:-104\.(?![\s\S]{0,400}memory limit)
  meaning: YARN killed a TaskManager for exceeding its memory limit.
  advice: >-
    It used more than `taskmanager.memory.process.size`, usually in RocksDB or a native library. Raise
    `taskmanager.memory.jvm-overhead.fraction` and `.max`.
- id: flink.oom_killed
  contains: [OOMKilled]
  meaning: Kubernetes killed a TaskManager for exceeding its memory limit.
  advice: >-
    It used more than its pod's limit, usually in RocksDB or a native library, so more heap does not help. Raise
    `taskmanager.memory.jvm-overhead.fraction` and `.max`.
- id: flink.yarn_virtual_memory_exceeded
  contains: [memory limit, 'Exit code:-103.']
  pattern:
  - is running (?:\S+ )?beyond (?:the )?(?:virtual|'VIRTUAL') memory limit
  - Exit code:-103\.(?![\s\S]{0,400}memory limit)
  meaning: YARN killed a container for exceeding its virtual memory limit.
  advice: >-
    Java reserves much virtual memory that it never uses. Set `yarn.nodemanager.vmem-check-enabled` to false on the
    NodeManagers, or raise `yarn.nodemanager.vmem-pmem-ratio`.
- id: flink.yarn_node_disks_failed
  contains: [is failed because threshold number of the nodemanager-local-directories]
  meaning: YARN stopped a TaskManager on a node with bad disks.
  advice: '`bdops yarn nodes` shows that node''s health report. Free space there, or repair the disk.'
  examples:
  - Container c is failed because threshold number of the nodemanager-local-directories or
- id: flink.container_logs_too_large
  contains: ['Exit code:-109.']
  meaning: YARN killed a TaskManager because its logs were too large.
  advice: Let the job log less or roll its logs, or raise the limits of `yarn.nodemanager.container-log-monitor`.
- id: flink.container_released_lost_node
  contains: [Container released on a *lost* node]
  meaning: A TaskManager's node has left YARN.
  advice: >-
    `bdops yarn nodes` shows whether it is lost, drained or unhealthy; full disks also cause this. A job with
    checkpoints and a restart strategy survives it.
# In older versions, only the stack trace shows why a slot was removed.
- id: flink.taskmanager_heartbeat_timeout
  contains:
  - Heartbeat of TaskManager with id
  - The heartbeat of TaskManager with id
  - TaskManagerHeartbeatListener.notifyHeartbeatTimeout
  pattern:
  - (?:The h|H)eartbeat of TaskManager with id
  - The assigned slot \S+ was removed[^\n]*\n(?:[ \t]+at [^\n]*\n){0,20}?[ \t]+at \S*\.notifyHeartbeatTimeout
  meaning: A TaskManager's heartbeat timed out.
  advice: >-
    Check its host and log. Usually it was killed for its memory use or paused in garbage collection. If it is still
    running, also check the network. A higher `heartbeat.timeout` tolerates short pauses.
  source: https://github.com/DTStack/chunjun/issues/1128
  examples:
  - 'TimeoutException: Heartbeat of TaskManager with id container_1_0003_01_000010(node3:37810) timed out.'
- id: flink.too_few_network_buffers
  contains: [Insufficient number of network buffers, Timeout triggered when requesting exclusive buffers]
  meaning: A TaskManager has too few network buffers for its tasks.
  advice: >-
    Raise `taskmanager.memory.network.fraction`, `.min` and `.max` and restart the TaskManagers, or lower the job's
    parallelism.
  source: https://github.com/tillrohrmann/cep-monitoring/issues/7
  examples:
  - 'java.io.IOException: Insufficient number of network buffers: required 8'
- id: flink.invalid_cross_device_link
  contains: [Invalid cross-device link, while link file to]
  meaning: RocksDB cannot link its files, so checkpoints fail.
  advice: >-
    Put `state.backend.rocksdb.localdir` and `taskmanager.state.local.root-dirs` (both in `io.tmp.dirs` by default) on
    the same local disk, which must support hard links.
  source: https://www.ververica.com/knowledge-base/jobmanager-and-taskmanagers-fail-with-org.rocksdb.rocksdbexception-not-supported
  examples:
  - 'org.rocksdb.RocksDBException: while link file to /m/a.sst: /m/b.sst: Not supported'
- id: flink.checkpoint_dir_not_writable
  contains: [Failed to create directory for shared state, Failed to create directory for task owned state]
  meaning: A job cannot create its checkpoint directory.
  advice: Check that the directory in the line is mounted on all hosts and writable by Flink's user.
- id: flink.mkdirs_failed
  contains: [Mkdirs failed to create]
  meaning: A directory cannot be created.
  advice: >-
    Check that the path in the line is mounted on all hosts, not full, and writable by Flink's user. In the official
    image that user is `flink`, with ID 9999.
  source: https://github.com/nodejh/nodejh.github.io/issues/57
  examples:
  - 'Caused by: java.io.IOException: Mkdirs failed to create file:/nas/flink/ha/default'
- id: flink.state_too_large_for_memory
  contains: [larger than the maximum permitted memory-backed state]
  meaning: A job's state is too large for checkpoints in the JobManager's memory.
  advice: Set `execution.checkpointing.dir` (before 1.20 `state.checkpoints.dir`) to storage that all hosts share.
- id: flink.changelog_upload_timeout
  contains: ['TimeoutException: Attempt ']
  pattern: 'TimeoutException: Attempt \d+ timed out after \d+ms'
  meaning: A state changelog upload timed out.
  advice: >-
    The changelog storage is too slow. Raise `state.changelog.dstl.dfs.upload.timeout` (1 s; older versions start the
    name with `dstl.`), or turn off `state.changelog.enabled`.
- id: flink.token_expired
  contains: [DELEGATION_TOKEN, Failed to find any Kerberos tgt]
  pattern: DELEGATION_TOKEN.*(?:can't be found in cache|(?:is|has) expired)|Failed to find any Kerberos tgt
  meaning: A job's Kerberos ticket or delegation token has expired.
  advice: >-
    Tickets and tokens expire, by default within 7 days. Set `security.kerberos.login.keytab` and `.principal`, restart
    Flink, and start the job from its last checkpoint. Note the checkpoint's path first. Cancelling deletes it unless
    checkpoints are retained: copy the job's whole checkpoint directory beforehand, and put it back at the same path.
- id: flink.taskmanager_address_localhost
  contains: [Connecting to remote task manager]
  pattern: Connecting to remote task manager[^\n]{0,80}/127\.\d
  meaning: A TaskManager looks for another TaskManager on its own host.
  advice: >-
    Set `taskmanager.host` and `taskmanager.bind-host` on each to an address that the others can reach, and restart
    them. Flink ships with localhost for both.
- id: flink.taskmanager_lost
  contains: [The assigned slot, is no longer reachable, by remote task manager, Lost connection to task manager]
  pattern:
  - The assigned slot \S+ was removed
  - TaskManager with id \S+ is no longer reachable
  - closed by remote task manager
  - Lost connection to task manager
  meaning: A job has lost a TaskManager.
  advice: >-
    Often the TaskManager was killed for its memory use: check its log, `dmesg -T` or its pod. If it is still running,
    check garbage collection and the network. A job with checkpoints and a restart strategy survives this.
  examples:
  - 'RemoteTransportException: Lost connection to task manager ''a:1''.'
- id: flink.jobmanager_heartbeat_timeout
  contains: [heartbeat of JobManager with id, The heartbeat of ResourceManager with id]
  meaning: The JobManager's heartbeat timed out.
  advice: >-
    Check for long garbage collections on the JobManager, and check the network between the hosts. Give it more memory,
    or raise `heartbeat.timeout`.
  source: https://github.com/DTStack/chunjun/issues/1128
  examples:
  - 'TimeoutException: The heartbeat of ResourceManager with id container_1_0003_01_000010(node3:37810) timed out.'
- id: flink.state_migration
  contains: [StateMigrationException]
  meaning: A job's state types changed incompatibly.
  advice: >-
    The savepoint is intact: start the old jar from it. Keep key types unchanged, and change value types only as POJO
    and Avro schema evolution allows.
- id: flink.max_parallelism_mismatch
  contains: [Max parallelism mismatch between checkpoint, and the current maximum parallelism]
  meaning: A job's maximum parallelism differs from that of its state.
  advice: >-
    Set `pipeline.max-parallelism` to the state's value in the message, and keep the parallelism no higher. The
    savepoint is intact.
- id: flink.restore_path_missing
  contains: [Cannot find checkpoint or savepoint file, Cannot find meta data file]
  meaning: The checkpoint or savepoint to restore does not exist.
  advice: >-
    The path must be a directory that contains `_metadata` and is visible to all hosts. Flink deletes a checkpoint once
    a newer one completes: look for the newest `chk-*`.
- id: flink.rpc_too_large
  contains: [The rpc invocation size, OversizedPayloadException, '''s result size']
  pattern:
  - The rpc invocation size
  - OversizedPayloadException
  - '''s result size \d+ exceeds the maximum size'
  meaning: A message between the servers is too large.
  advice: >-
    Raise `pekko.framesize` (`akka.framesize` before 1.18) on all servers. If checkpoints cause it, write them to files
    and lower `state.storage.fs.memory-threshold`. If `_metadata` grows with each restore, an operator or connector
    keeps all of its union state, and a higher limit helps only temporarily.
  examples:
  - 'akka.remote.OversizedPayloadException: Discarding oversized payload sent to Actor[tm1]'
- id: flink.task_deployment_timeout
  contains: [not responding after a rpcTimeout]
  meaning: A TaskManager did not acknowledge a deployed task.
  advice: >-
    Search the JobManager's log for `OversizedPayloadException`: if present, the task and its state exceed
    `pekko.framesize` (`akka.framesize` before 1.18). Otherwise the TaskManager paused or is unreachable: check its
    garbage collection and CPU before raising `pekko.ask.timeout`.
- id: flink.task_failure_report_lost
  contains: [is unexpectedly no longer running on task executor]
  meaning: A task ended, and the JobManager was not told why.
  advice: >-
    The real error is in that TaskManager's log, at `to FAILED`. Its report was lost: it exceeded `pekko.framesize`
    (`akka.framesize` before 1.18), or the network dropped it.
  examples:
  - 'org.apache.flink.util.FlinkException: Execution 6b83_0_0 is unexpectedly no longer running on task executor c1.'
- id: flink.kafka_transaction_timeout_too_long
  contains: [transaction timeout is larger than the maximum]
  meaning: Kafka rejects a sink's transaction timeout.
  advice: >-
    Raise the brokers' `transaction.max.timeout.ms` to the sink's `transaction.timeout.ms` (1 h). Lowering the sink's
    timeout instead loses records if the job is down for longer than that.
- id: flink.too_many_ongoing_snapshots
  contains: [Too many ongoing snapshots]
  meaning: All producers of an exactly-once Kafka sink are waiting for a checkpoint to complete.
  advice: >-
    Several checkpoints in a row did not complete: the job's Checkpoints page shows why. Fix that, or lower
    `execution.checkpointing.max-concurrent-checkpoints`. FlinkKafkaProducer has five producers unless the job
    configures more. KafkaSink has no such limit.
- id: flink.producer_fenced
  contains: [ProducerFencedException, InvalidProducerEpochException]
  meaning: Kafka fenced a sink's producer.
  advice: >-
    Give every sink of every job its own transactional ID prefix. Otherwise a checkpoint or outage outlasted
    `transaction.timeout.ms`: raise it, and check for lost records.
  source: https://github.com/apache/flink-cdc/issues/230
  examples:
  - 'ProducerFencedException: Producer attempted an operation with an old epoch.'
- id: flink.invalid_pid_mapping
  contains: [InvalidPidMappingException]
  meaning: Kafka no longer knows the transactions in a job's state.
  advice: >-
    The state is older than the brokers' `transactional.id.expiration.ms` (7 d). Give the sink a new `uid` and start
    with `--drop-state`. Its uncommitted records are lost.
- id: flink.offset_out_of_range
  contains: [OffsetOutOfRangeException]
  meaning: Kafka no longer has the offsets that a job is reading.
  advice: >-
    Kafka deleted records before the job read them, or the topic was recreated. Raise its retention. With
    `auto.offset.reset: earliest`, the job continues without those records.
- id: flink.iceberg_file_missing
  contains: [NotFoundException]
  pattern:
  - iceberg\.exceptions\.NotFoundException
  - '\bNotFoundException: (?:Failed to open input stream|(?:File|Location) does not exist)'
  meaning: An Iceberg file that a job or its state refers to is missing.
  advice: >-
    Check whether `expire_snapshots` or `remove_orphan_files` ran, or the table was recreated. Cleanups must keep the
    job's last commit. Restoring one of Flink's manifests may commit its rows twice.
- id: flink.binlog_position_gone
  contains: [is no longer available on the server, Could not find first log file name in binary log index]
  meaning: MySQL no longer has the job's binlog position.
  advice: >-
    If the named file is not in `SHOW BINARY LOGS`, keep binlogs longer and take a new snapshot of the tables. If it is
    listed, or no file is named, the state is wrong: upgrade the connector. Write a new snapshot to a new table. In the
    old table, rows deleted in the meantime would remain, and an append-only sink would get all rows twice.
- id: flink.linkage_error
  contains: [LinkageError, cannot be cast to, cannot assign instance of, is not an instance of org.apache.kafka]
  pattern:
  - 'LinkageError: loader'
  - 'ClassCastException: (?:class )?([\w.$]+) cannot be cast to (?:class )?\1(?![\w.$])'
  - cannot assign instance of org\.apache
  - is not an instance of org\.apache\.kafka
  meaning: A class is loaded twice.
  advice: >-
    A library is both in `lib` and in the job's jar: keep one. Until then add its package to
    `classloader.parent-first-patterns.additional`.
- id: flink.connector_missing
  contains:
  - Could not find any factory for identifier
  - Could not find any factories that implement
  - Could not find any format factory
  - Multiple factories for identifier
  - Could not find a suitable table factory
  meaning: A connector or format is missing or duplicated.
  advice: >-
    Put exactly one jar for it, built for this Flink version, in `lib` on all servers and the client. A shaded jar must
    merge `META-INF/services` (ServicesResourceTransformer).
- include: jvm.class_init_failed
  also_contains: [ExceptionInInitializerError]
- id: flink.no_such_method_error
  contains:
  - NoSuchMethodError
  - NoSuchFieldError
  - AbstractMethodError
  - IncompatibleClassChangeError
  - InvalidClassException
  meaning: A job was built against other library versions.
  advice: >-
    Check that `lib` is the same on all servers, that each connector is either there or in the job's jar but not both,
    and that all are built for this Flink version.
- id: flink.class_not_found
  contains: [ClassNotFoundException, NoClassDefFoundError, Cannot load user class]
  pattern: '(?:ClassNotFoundException|NoClassDefFoundError): (?!Could not initialize)|Cannot load user class'
  meaning: A job lacks a class.
  advice: >-
    Add the class to the job's jar, or put its jar in `lib` on all servers and restart them. For Hadoop classes, set
    HADOOP_CLASSPATH. A restart also stops the other jobs, and without HA they do not come back: run `bdops flink
    can-stop` first.
- id: flink.no_resource_available
  contains: [NoResourceAvailableException]
  meaning: A job cannot get enough slots.
  advice: >-
    `bdops flink status` shows lost TaskManagers and which jobs use the slots. On YARN, the queue may be full or its
    containers too small: see `bdops yarn apps` and `bdops yarn queues`.
- id: flink.partition_not_found
  contains: [PartitionNotFoundException]
  meaning: A task could not find its upstream task.
  advice: >-
    Usually the upstream task started slowly: raise `taskmanager.network.request-backoff.max`. Otherwise its TaskManager
    exited, or two TaskManagers advertise the same address.
- id: flink.ask_timed_out
  contains: [Ask timed out on]
  meaning: An RPC to a server timed out.
  advice: >-
    The message names the server. Check it for long garbage collections, and for slow storage during job startup.
    `pekko.ask.timeout` (`akka.` before 1.18) allows more time.
- id: flink.failed_fetch_blob
  contains: [Failed to fetch BLOB]
  meaning: A TaskManager could not fetch a job's jar.
  advice: >-
    TaskManagers must reach the JobManager's `blob.server.port`, which is random unless set. If the file is missing
    there, check that nothing cleans /tmp or the HA directory.
- id: flink.kafka_unreachable
  contains: [Timeout expired while fetching topic metadata, not present in metadata after]
  meaning: A job cannot reach Kafka.
  advice: >-
    Each TaskManager must reach `bootstrap.servers` and all `advertised.listeners` with the right `security.protocol`.
    Check that the topic exists, and run `bdops kafka check`.
- id: flink.record_too_large
  contains: [RecordTooLargeException]
  meaning: A record is too large for Kafka.
  advice: >-
    The job hits the same record after each restart. Raise the sink's `max.request.size` and the topic's
    `max.message.bytes`, or filter out such records.
- id: flink.rocksdb_library_failed
  contains: [Could not load the native RocksDB library]
  meaning: The RocksDB native library cannot be loaded.
  advice: >-
    It is unpacked into `io.tmp.dirs`, which needs free space and must not be mounted `noexec`. Otherwise the host lacks
    a library that the root cause names.
- include: hdfs_client.permission_denied
  source: https://github.com/apache/hudi/issues/9162
  examples:
  - 'AccessControlException: Permission denied: user=user1, access=ALL, inode="/t":user1:user2:drw-------'
- include: hdfs_client.unavailable
  also_contains: [QuotaExceededException]
  examples:
  - "ERROR Could not start cluster entrypoint X.\nCaused by: RemoteException: Cannot create directory /x. Name node is in safe mode."
- id: flink.directory_item_limit
  contains: [The directory item limit of]
  meaning: An HDFS directory has reached its item limit.
  advice: >-
    Write fewer items to that directory, or raise dfs.namenode.fs-limits.max-directory-items. Do not delete anything in
    `shared`: checkpoints may need its oldest files.
- id: flink.topic_authorization
  contains: [TopicAuthorizationException, GroupAuthorizationException, TransactionalIdAuthorizationException]
  meaning: Kafka denies access to a job's user.
  advice: Give the job's user a Kafka ACL for the named topic, group or transactional ID prefix.
- include: tls.untrusted_certificate
- include: dns.unknown_host
  advice: >-
    Run `getent hosts NAME` on each host. If the name is an HDFS nameservice, the servers lack its hdfs-site.xml: set
    HADOOP_CONF_DIR.
  source: https://github.com/apache/flink/pull/11938
  examples:
  - "ERROR Could not start cluster entrypoint X.\nCaused by: java.net.UnknownHostException: zk3"
- id: flink.checkpoint_file_missing
  contains: [FileNotFoundException, NoSuchFileException, NoSuchKey]
  pattern: (?:FileNotFoundException|NoSuchFileException|NoSuchKey)[^\n]{0,300}/[0-9a-f]{32}/(?:shared|taskowned|chk-\d+)/
  meaning: A checkpoint file is missing.
  advice: >-
    Check whether a cleanup or bucket lifecycle rule deleted it, or the directory is local to one host. Checkpoints need
    old files in `shared`, including those of an earlier job. Restore the file, or start from a savepoint. From an older
    state, the job rewrites everything it has written since: first check that its sources still have those records.
  source: https://github.com/apache/flink-cdc/issues/2182
  examples:
  - 'java.io.FileNotFoundException: /opt/ck/e8f6e74c3bf4ad2a79d2693ef89afd7c/chk-11/53 (No such file)'
- id: flink.rocksdb_file_corrupt
  contains: [RocksDBException]
  pattern: 'RocksDBException: [^\n]{0,200}(?:Corruption|checksum mismatch|Bad table magic|Sst file size mismatch)'
  meaning: A RocksDB file is corrupt.
  advice: >-
    If it also fails on other TaskManagers, the checkpoint is corrupt: start from an older one or a savepoint. Otherwise
    check that host's disk with `dmesg -T`. From an older state, the job rewrites everything it has written since: first
    check that its sources still have those records.
- id: flink.container_preempted
  contains: [Container preempted by scheduler, was preempted by yarn]
  meaning: YARN preempted a container for another queue.
  advice: >-
    The job's queue uses more than its share: see `bdops yarn queues`. Run streaming jobs in a queue whose share covers
    them.
  examples:
  - 'Container c was preempted by yarn. Diagnostics: '
- include: object_store.access_denied
- include: object_store.throttled
  advice: >-
    Write fewer files by using a longer checkpoint interval or incremental checkpoints, or spread the files over more
    prefixes.
- id: flink.inaccessible_object
  contains: [InaccessibleObjectException]
  meaning: Java denies a job access to JDK internals.
  advice: >-
    Java 17 needs `--add-opens` for the package in the message. Add it to `env.java.opts.all`, and keep the options from
    Flink's default file: files from older versions lack them.
- include: jvm.wrong_java_version
  advice: >-
    Compare `java -version` on all servers with the jar's target version. Build the jar for that version, or upgrade
    Java.
- id: flink.kryo_failed
  contains: [KryoException]
  meaning: Kryo cannot read or write a record or state.
  advice: >-
    Kryo cannot handle a changed state class or a new major Flink version. In that case keep the savepoint and start the
    old jar from it. Otherwise check the class named in the stack trace.
- id: flink.closed_classloader
  contains: [Trying to access closed classloader]
  meaning: A library still uses the classes of a finished job.
  advice: >-
    Move the library in the stack trace, often Hadoop or a JDBC driver, from the job's jar to `lib` on all servers.
    `classloader.check-leaked-classloader: false` only hides the problem.
# The values of `CheckpointFailureReason`, which is all that the REST API reports about a failed checkpoint.
- id: flink.checkpoint_expired
  contains: [expired before completing]
  meaning: A checkpoint timed out.
  advice: >-
    The job's Checkpoints page shows which subtask was late. A long start delay or alignment means backpressure, a long
    sync phase means a flushing sink, and a long async phase means large state or slow storage.
  examples:
  - "WARN Checkpoint 7 expired before completing\nERROR the odd thing has a memory limit"
- id: flink.source_state_too_large
  contains: [Serialization failed because the record length would exceed, Requested array size exceeds VM]
  pattern: (?:triggering the checkpoint|Trigger checkpoint failure){THROWN}(?P<cause>length would exceed|array size exceeds)
  meaning: A source's state on the JobManager is too large to checkpoint.
  advice: >-
    Its split list is limited to 2 GB, and more memory does not help. Plan fewer splits at once: compact the table's
    small files, or read a shorter range. For Iceberg, lower `max-planning-snapshot-count`.
- id: flink.tasks_not_running
  contains: [Not all required tasks are currently running]
  min_count: 10
  meaning: A job takes no checkpoints because some tasks are not running.
  advice: >-
    This is normal during startup. Otherwise `bdops flink jobs` shows how many are running: the others are waiting for
    slots, restoring state or finished.
- id: flink.tasks_finished
  contains: [already finished and checkpointing with finished tasks]
  meaning: A job takes no checkpoints because some tasks have finished.
  advice: >-
    Set `execution.checkpointing.checkpoints-after-tasks-finish.enabled: true` for the job. That needs a restart, and
    the job cannot take a savepoint now. Cancelling deletes its checkpoints unless they are retained: first copy the
    job's whole checkpoint directory, and put it back at the same path. Without a checkpoint, its state is lost.
- id: flink.source_finished
  contains: [is not in state RUNNING but FINISHED instead]
  meaning: A job takes no checkpoints because a source has finished.
  advice: >-
    Before 1.14, Flink then triggers neither checkpoints nor savepoints. Keep every source running, including those for
    a small table or a SQL value list, or upgrade Flink.
  examples:
  - 'INFO Checkpoint triggering task Source: a (1/1) of job 1f is not in state RUNNING but FINISHED instead.'
- id: flink.union_state_partly_finished
  contains: ['has used UnionListState, but part of its tasks']
  meaning: Checkpoints fail because only some tasks of an operator with union state have finished.
  advice: >-
    This stops once all its tasks have finished. If the others run indefinitely, keep all of them running, or give the
    operator no more tasks than have work.
  examples:
  - The vertex a (id = 1f) has used UnionListState, but part of its tasks are FINISHED.
- id: flink.task_not_ready
  contains: [Checkpoint was declined (task, Checkpoint was declined because one input]
  min_count: 10
  meaning: Checkpoints arrive while tasks are starting or closing.
  advice: >-
    This is normal for a moment. If it persists, a task is still restoring state or hangs in `open` or `close`: a thread
    dump of its TaskManager shows where. Before 1.14 a finished task has the same effect: `bdops flink jobs` counts
    those.
- id: flink.checkpoint_subsumed
  contains:
  - Checkpoint has been subsumed
  - barrier from newer checkpoint
  - Task received cancellation from one of its inputs
  - other subtasks sharing the ChannelState file
  min_count: 10
  meaning: A checkpoint was abandoned because of a newer one or another task.
  advice: >-
    This is a symptom. The first `Decline checkpoint` or `expired` for that number in the JobManager's log has the
    cause. Keep `execution.checkpointing.max-concurrent-checkpoints` at 1.
- id: flink.too_many_checkpoint_requests
  contains: [maximum number of queued checkpoint requests, minimum time between checkpoints is still pending]
  min_count: 10
  meaning: A checkpoint had to wait for others.
  advice: >-
    Earlier checkpoints are slow, or a script requests savepoints faster than they complete. Let the current one finish:
    `bdops flink jobs` shows the latest.
- id: flink.blocking_exchange
  contains: [Blocking output edge exists in running tasks]
  meaning: A job with blocking exchanges cannot take checkpoints.
  advice: >-
    It runs at least partly in batch mode. Set `execution.runtime-mode` to STREAMING, or do without checkpoints and
    savepoints.

generic:
- id: flink.serializer_mismatch
  contains:
  - Serializer consumed more bytes than the record had
  - Corrupt stream, found tag
  - Can't get next record for channel
  meaning: A record's serializer does not read what was written.
  advice: >-
    Usually a record is modified after being emitted, is emitted from another thread, or has a faulty custom serializer.
    If it happens when restoring an unaligned checkpoint, start from a savepoint. From an older state, the job rewrites
    everything it has written since: first check that its sources still have those records.
- id: flink.null_field
  contains:
  - NullFieldException
  - Assigned key must not be null
  - is NOT NULL, however
  - RowTime field should not be null
  - Could not extract key from
  meaning: A record has a null in a non-nullable field.
  advice: >-
    The job hits the same record after each restart. Filter or fill such records before that operator. For a SQL sink,
    `table.exec.sink.not-null-enforcer` can drop them.
- id: flink.unstable_key_hash
  contains: [is not in KeyGroupRange, does not belong to the local range]
  meaning: A key has no stable hash.
  advice: >-
    A record's key must not change and must hash the same in every JVM: avoid enums, arrays, random values and objects
    without `hashCode`. Fix the key selector.
- id: flink.parallelism_above_maximum
  contains: [higher than the max parallelism, or equal to max parallelism, is lower than the configured parallelism]
  meaning: A job's parallelism is above its maximum.
  advice: >-
    Use a parallelism no higher than the maximum in the message. That maximum is part of the state, and raising it
    requires rewriting the state.
- id: flink.sql_invalid
  contains: ['ValidationException: ', SqlParserException, SqlValidatorException]
  pattern: '(?:(?<![\w.])|flink\.table\.api\.)ValidationException: |Sql(?:Parser|Validator)Exception'
  meaning: A job's SQL cannot be planned.
  advice: >-
    The cluster is not the cause. The root cause names the option, column or statement: try it with `EXPLAIN` in a SQL
    client of the same version.
- id: flink.not_serializable
  contains: [NotSerializableException, InvalidTypesException]
  meaning: A job's function has a field that cannot be serialized.
  advice: >-
    Make clients and connections `transient`, and create them in `open`. A lambda with generic types needs
    `.returns(...)`. The message names the class.
- id: flink.python_process_exited
  contains:
  - Failed to start remote bundle
  - Failed to close remote bundle
  - Failed to create stage bundle factory
  - Python process exits with code
  - ModuleNotFoundError
  meaning: A job's Python process exited.
  advice: >-
    The traceback is in the TaskManager's log. Each host needs the `python.executable`, with the cluster's apache-flink
    version and the job's modules.
- id: flink.async_call_timed_out
  contains: [Async function call has timed out]
  meaning: A job's asynchronous call timed out.
  advice: >-
    The called service is slow, or the function does not complete its future on every path. Raise the timeout, lower the
    capacity, or override `timeout`.
- id: flink.managed_memory_short
  contains:
  - MemoryAllocationException
  - MemoryReservationException
  - Too few memory segments
  - record exceeds the maximum size of a sort buffer
  - managed memory fraction
  pattern: 'MemoryAllocationException|MemoryReservationException|Too few memory segments|record exceeds the maximum size|Exception: [^\n]{0,99}managed memory fraction'
  meaning: A job has too little managed memory.
  advice: >-
    Raise `taskmanager.memory.managed.fraction` or `.size`, or give each TaskManager fewer slots.
    `taskmanager.memory.managed.consumer-weights` must list every consumer.
- id: flink.state_value_too_large
  contains: [Requested array size exceeds VM limit, Serialization failed because the record length would exceed]
  meaning: A single state value is too large.
  advice: >-
    One record, or one list or value of a key, is limited to 2 GB. More memory does not help: look for a hot key, and
    use MapState, an aggregate or a TTL.
  examples:
  - 'Caused by: java.io.IOException: Serialization failed because the record length would exceed 2GB'
- id: flink.rocks_db_failed_local_files
  contains: [RocksDBException]
  meaning: RocksDB failed on its local files.
  advice: >-
    Check free space, permissions and disk errors for `state.backend.rocksdb.localdir` (`io.tmp.dirs` by default) on
    that TaskManager. A /tmp cleaner can delete files that RocksDB still needs.
- id: flink.deserialization_failed
  contains:
  - Failed to deserialize consumer record
  - Failed to deserialize JSON
  - Failed to deserialize Avro record
  - Failed to deserialize CSV row
  - JsonParseException
  - Unknown magic byte
  - Unknown data format. Magic number
  - Corrupt Debezium JSON
  - AvroTypeException
  meaning: A source cannot read a record.
  advice: >-
    If the record is bad, the job hits it after each restart: skip such records (`json.ignore-parse-errors`) or fix the
    format. Skip only if few are bad: with a wrong format or schema, that option silently drops all records or sets
    their fields to null. If you use a schema registry, first check that it responds.
- id: flink.sasl_authentication
  contains:
  - SaslAuthenticationException
  - Access denied for user
  - password authentication failed
  - GSS initiate failed
  - KrbException
  - KerberosAuthException
  - Unable to load AWS credentials
  - No AWS Credentials provided
  - Could not find a 'KafkaClient' entry
  meaning: A login to a service failed.
  advice: >-
    Try the login from a TaskManager's host, and check whether a password or keytab changed. Every server needs it, and
    a shaded connector needs the shaded class name in `sasl.jaas.config`.
- id: flink.ssl_handshake
  contains: [SSLHandshakeException, SslAuthenticationException, NotSslRecordException, CertificateExpiredException]
  meaning: A TLS handshake with a service or another server fails.
  advice: >-
    `openssl s_client -connect HOST:PORT` shows whether the port uses TLS, and the certificate's names and dates.
    Between Flink servers, compare `security.ssl.internal.*`.
- id: flink.kafka_send_timeout
  contains: ['record(s) for ', NotEnoughReplicas]
  pattern: Expiring \d+ record\(s\) for |NotEnoughReplicas\w*Exception
  meaning: Kafka did not accept a sink's records in time.
  advice: >-
    Run `bdops kafka check`: a partition may have no leader or too few replicas. If Kafka is healthy, the sink writes
    faster than Kafka accepts, or a TaskManager cannot reach one broker.
- id: flink.no_start_offset
  contains: [NoOffsetForPartitionException]
  meaning: A source has no Kafka offsets to start from.
  advice: >-
    Its group has committed none, or they expired. Give the source a fallback such as `properties.auto.offset.reset`:
    `latest` skips everything unread, and `earliest` rereads everything. A job that ran before has its offsets in its
    savepoint or checkpoint: start from there instead.
- id: flink.unknown_topic_partition
  contains: [UnknownTopicOrPartitionException]
  meaning: Kafka does not know a job's topic.
  advice: >-
    Check the topic name and the cluster. A deleted topic's partitions stay in the source's state: recreate the topic,
    or give the source a new `uid` and start with `--drop-state`. The source then forgets the offsets of all its topics:
    note and set them first, or records are skipped or duplicated.
- id: flink.invalid_txn_state
  contains:
  - InvalidTxnStateException
  - UnknownProducerIdException
  - OutOfOrderSequenceException
  - while awaiting InitProducerId
  - while awaiting EndTxn
  meaning: A sink's Kafka transaction failed.
  advice: >-
    Run `bdops kafka check`: `__transaction_state` needs its leaders and replicas. After a restore, the transaction may
    have timed out: check for lost records, and raise `transaction.timeout.ms`.
- id: flink.duplicate_mysql_server_id
  contains: [with the same server_uuid/server_id]
  meaning: Two MySQL binlog readers have the same server ID.
  advice: Give each source of each job its own range of `server-id`, as large as its parallelism.
- id: flink.replication_slot
  contains: [replication slot]
  pattern: 'Exception: [^\n]{0,80}replication slots? '
  meaning: A source cannot use its PostgreSQL replication slot.
  advice: >-
    `pg_replication_slots` shows who holds it. Each source needs its own `slot.name`. Do not drop a slot that a job's
    state needs: its changes would be lost.
- id: flink.cdc_schema_unknown
  contains: [whose schema isn't known to this connector, internal schema representation is probably out of sync]
  meaning: A CDC source does not know a table's schema.
  advice: >-
    The table was altered or added at a log position that the job did not read. Start from an earlier state, or take a
    new snapshot of this table. Write a new snapshot to a new table. In the old table, rows deleted in the meantime
    would remain, and an append-only sink would get all rows twice.
- id: flink.database_rejects_record
  contains:
  - Duplicate entry
  - violates unique constraint
  - violates not-null constraint
  - Data too long for column
  - value too long for type
  - Data truncation
  - SQLIntegrityConstraintViolation
  meaning: A database rejects a record.
  advice: >-
    The job hits the same record after each restart. Fix the column or key in the database, or filter such records. A
    SQL sink upserts only with a PRIMARY KEY.
- id: flink.deadlock_found
  contains: [Deadlock found when, deadlock detected, Lock wait timeout exceeded]
  meaning: A job's writers deadlock in a database.
  advice: >-
    Write each key from one subtask, use smaller batches, and check for other writers to that table. `sink.max-retries`
    lets the job survive a few deadlocks.
- id: flink.communications_link_failure
  contains:
  - Communications link failure
  - No operations allowed after connection closed
  - This connection has been closed
  - Connection is not available, request timed out
  - Too many connections
  - No suitable driver
  meaning: A job's database connection failed.
  advice: >-
    Test the database from a TaskManager's host with the driver in `lib`. After an idle period, the cause is the idle
    timeout of the database or a proxy. Each subtask has its own connections: check `max_connections`.
- id: flink.lease_expired
  contains: [LeaseExpiredException, AlreadyBeingCreatedException, RecoveryInProgressException]
  meaning: Another writer holds a job's file in HDFS.
  advice: >-
    Check whether the job runs twice, or something moves or deletes its in-progress files. After a crash the lease
    expires by itself; `hdfs debug recoverLease -path PATH` releases it now.
- id: flink.hdfs_unavailable
  contains:
  - could only be written to
  - could only be replicated to
  - Failed to replace a bad datanode
  - Unable to close file because the last block
  - Cannot obtain block length
  meaning: HDFS cannot serve a job.
  advice: >-
    Run `bdops hdfs check`. If HDFS is healthy, check that each TaskManager can reach all DataNodes, which may be
    overloaded during checkpoints.
- id: flink.no_such_upload
  contains: [NoSuchUpload, Recovering commit failed, Cannot clean commit, Missing data in tmp file]
  meaning: A sink cannot commit the files listed in its state.
  advice: >-
    Its in-progress files or uploads were deleted or completed after that state was written. Start from the newest
    state. Otherwise give the sink a new `uid`, which loses its uncommitted data.
- id: flink.leadership_lost
  contains:
  - JobManager is no longer the leader
  - lost the leadership
  - Job leader for job id
  - Fencing token not set
  - Fencing token mismatch
  pattern: 'Exception: [^\n]{0,120}(?:no longer the leader|lost (?:the )?leadership|Fencing token (?:not set|mismatch))'
  meaning: The JobManager lost its leadership.
  advice: >-
    Read the JobManager's log at that time: it exited, paused in garbage collection, or lost ZooKeeper (`bdops zk
    check`) or the Kubernetes API. With HA, the jobs recover automatically.
- id: flink.operator_event_lost
  contains: [An OperatorEvent from an OperatorCoordinator to a task was lost]
  meaning: An event between a task and its coordinator was lost.
  advice: >-
    This is a symptom: the TaskManager was unreachable or paused, or the task had just ended. Read its log at that time,
    and check for long garbage collections.
- id: flink.taskmanager_connection_failed
  contains:
  - LocalTransportException
  - RemoteTransportException
  - PartitionConnectionException
  - Connecting to remote task manager
  meaning: A connection between TaskManagers failed.
  advice: >-
    Read the log of the TaskManager at the address in the message. If it kept running, check the network:
    `taskmanager.data.port` is random unless set, and must be open.
- id: flink.yarn_stopped_container
  contains: ['Exit code:-106.']
  meaning: YARN told a TaskManager's node to stop it.
  advice: >-
    It did not crash. Search the ResourceManager and NodeManager logs for the container ID: a node that re-registers
    without recovery kills its containers.
- id: flink.yarn_localization_failed
  contains: ['Exit code:-1000.']
  meaning: A YARN node could not prepare a TaskManager's container.
  advice: >-
    It never ran, so the error is only in the NodeManager's log. Usually a file in the application's `.flink` directory
    is missing or changed, or the node's disks are full.
- id: flink.yarn_container_failed
  contains:
  - The YARN application unexpectedly switched to state
  - Exception from container-launch
  - Container exited with a non-zero exit code
  - Deployment took more than
  meaning: YARN could not start a container or keep it running.
  advice: >-
    Save the output of `yarn logs -applicationId ID` and pass it to `bdops flink log FILE`. Exit code 137 is a kill,
    usually for memory. If the container never started, see `bdops yarn apps`.
- id: flink.pod_terminated
  contains:
  - Pod terminated, container termination statuses
  - The node was low on resource
  - ephemeral local storage usage exceeds
  meaning: Kubernetes terminated a TaskManager's pod.
  advice: >-
    `kubectl get events` shows the reason: an eviction, a lost node or the exit code. RocksDB files count as ephemeral
    storage unless they are on a volume.
- id: flink.duplicate_job_submission
  contains: [DuplicateJobSubmissionException]
  meaning: A job with this ID has already run.
  advice: >-
    HA storage remembers the ID. Check whether the job is running: `bdops flink jobs`. For a new run, use another
    `high-availability.cluster-id` and start from the newest state.
- id: flink.kafka_client_failed
  contains:
  - Failed to send data to Kafka
  - Failed to list subscribed topic partitions
  - Failed to get metadata for
  - Timed out waiting for a node assignment
  - Failed to construct kafka
  meaning: A job's Kafka client failed.
  advice: >-
    Run `bdops kafka check`. If Kafka is healthy, try its console client with the job's properties from a TaskManager's
    host: it must reach every broker's advertised address.
- id: flink.jdbc_failed
  contains: [Writing records to JDBC failed, BatchUpdateException, PSQLException, 'SQLException: ']
  meaning: A job's database or its driver failed.
  advice: >-
    The message comes from the database or its driver. Log in as the job's user from a TaskManager's host, with the
    driver in `lib`. If a statement failed, see the database's log.
- id: flink.cdc_source_failed
  contains: [DebeziumException, An exception occurred in the change event producer]
  meaning: A CDC source failed.
  advice: &cdc_source_failed >-
    Check the database at that time for a failover, an altered table, changed permissions of the job's user, or a
    timeout under backpressure. Make sure it keeps its change log until the job runs again.
- id: flink.elasticsearch_sink_failed
  contains: [ElasticsearchException, OpenSearchException, Complete bulk has failed]
  meaning: Elasticsearch did not accept a sink's records.
  advice: >-
    Run `bdops es check`. `sink.bulk-flush.backoff.strategy` retries rejections. A document that does not fit the
    mapping fails again after each restart.
- id: flink.doris_sink_failed
  contains: [DorisRuntimeException, DorisBatchLoadException, StreamLoadException]
  meaning: Doris did not accept a sink's load.
  advice: >-
    Run `bdops doris check`. An ErrorURL in the message shows the rejected rows. Each sink needs its own
    `sink.label-prefix`, and TaskManagers must reach the BEs.
- id: flink.table_format_failed
  contains: [CommitFailedException, HoodieException]
  meaning: A job's table format failed.
  advice: >-
    Check the table's history for another writer, a compaction or a cleanup at that time. Also check its catalog and the
    job's checkpoints, which trigger its commits. An old state may refer to expired snapshots. Do not delete any of the
    table's files.
- id: flink.ec2_metadata_unreachable
  contains: ['SdkClientException: Failed to connect to service endpoint']
  meaning: An AWS client could not reach the EC2 metadata service.
  advice: >-
    This is not the bucket's endpoint: the client asks there when it has no keys or region. Outside EC2, set
    `s3.access-key` and `s3.secret-key` on all servers. If the bucket works, this is harmless.
  source: https://github.com/DataSQRL/sqrl/issues/425
  examples:
  - 'com.amazonaws.SdkClientException: Failed to connect to service endpoint:'
- id: flink.object_store_failed
  contains: [SdkClientException, AmazonS3Exception]
  meaning: A job's object store failed.
  advice: >-
    Test the bucket from a TaskManager's host with Flink's endpoint and credentials. For connection pool timeouts, raise
    `fs.s3a.connection.maximum` or `presto.s3.max-connections`.
# Logs contain these exceptions often, with their package names. That form does not match.
- id: flink.service_unreachable
  tag: any_subsystem
  contains: ['ConnectException: Connection', NoRouteToHostException, SocketTimeoutException, 'SocketException: ']
  pattern: '(?<![\w.$])(?:\w*ConnectException: Connection|NoRouteToHostException|Socket(?:Timeout)?Exception)'
  meaning: A job cannot reach a service.
  advice: >-
    The task name or stack trace shows which service. Test its host and port from that TaskManager's host, and read its
    log at that time. In a container, `localhost` is the container itself.
- id: flink.state_restore_failed
  contains: [BackendBuildingException, Could not restore keyed state backend, Could not restore operator state backend]
  meaning: A job could not restore its state.
  advice: >-
    If the jar, a connector or Flink changed since the state was written, try the old version. Otherwise check that each
    TaskManager can read all state files and has free space. Do not delete anything: an incremental checkpoint needs its
    `shared` directory.
- id: flink.main_method_failed
  contains: [The main method caused an error, Could not execute application]
  meaning: A job's main method failed.
  advice: >-
    This wraps anything that ends the job's `main`: its own code and arguments, its submission, or a failure of the job
    it waited for. The root cause shows which.
# Flink's wrappers for any checkpoint error. The REST API reports nothing more.
- id: flink.checkpoint_finalize_failed
  contains: [Failure to finalize checkpoint]
  meaning: The JobManager could not complete a checkpoint.
  advice: >-
    The tasks finished their part. The JobManager could not write `_metadata`, or record it in ZooKeeper and
    `high-availability.storageDir`. Its log has the cause.
- id: flink.checkpoint_trigger_io_error
  contains: [triggering the checkpoint. IO-problem detected]
  meaning: The JobManager hit an I/O error while triggering a checkpoint.
  advice: >-
    See the `Caused by` in the JobManager's log: it cannot write to the checkpoint directory (permissions, quota,
    space), or a source cannot save its split list.
- id: flink.async_checkpoint_failed
  contains: [Asynchronous task checkpoint failed]
  meaning: A task could not write its part of a checkpoint.
  advice: >-
    Each TaskManager must be able to write to the checkpoint directory: check permissions, quota, free space and
    credentials. `bdops flink log FILE` finds the cause in the JobManager's log.
- id: flink.trigger_checkpoint_failure
  contains: [Trigger checkpoint failure]
  meaning: The JobManager could not trigger a checkpoint.
  advice: >-
    The JobManager's log has the cause. Usually it cannot reach the checkpoint directory, a TaskManager or ZooKeeper, or
    a source coordinator failed.
- id: flink.checkpoint_declined
  contains: [Checkpoint was declined., Task local checkpoint failure]
  meaning: A task declined a checkpoint.
  advice: >-
    Usually a sink could not flush, or a function failed in `snapshotState`. The JobManager's log shows the task and the
    cause after `Decline checkpoint`.
- id: flink.too_many_checkpoint_failures
  contains: [Exceeded checkpoint tolerable failure threshold]
  meaning: A job failed because its checkpoints fail.
  advice: >-
    FLINK_CHECKPOINT_AGE and the JobManager's log show why. `execution.checkpointing.tolerable-failed-checkpoints` lets
    the job survive a few failures.
# Symptoms of another error.
- id: flink.checkpoint_coordinator_suspending
  contains: [Checkpoint Coordinator is suspending, FailoverRegion is restarting, 'Failure reason: Task has failed']
  meaning: A checkpoint was abandoned because the job restarted or ended.
  advice: >-
    This is a symptom. FLINK_JOB_RESTARTING or FLINK_JOB_FAILED shows the job's error; in the JobManager's log it
    follows the first `switched from RUNNING to FAILED`.
- id: flink.checkpoint_coordinator_shutdown
  contains:
  - CheckpointCoordinator shutdown
  - Periodic checkpoint scheduler is shut down
  - Task has failed.
  - Unknown task for the checkpoint to notify
  min_count: 10
  meaning: A checkpoint was triggered while its job was ending.
  advice: >-
    This is a symptom: the job had failed, was cancelled or was stopping. Its Exceptions page shows the error at that
    time.

# The sections below attribute errors that no rule matches. See bdops/logs/subsystems.py.
subsystem_table:
  own: org\.apache\.flink\.
  helpers:
  - (akka|org\.apache\.(pekko|log\w*)|org\.slf4j)\.|(.*\.)?(io|jboss)\.netty\.|~(util\.|shaded\.(guava|asm))
  - org\.apache\.hadoop\.(ipc|net|util|io\.retry)\.
  settings:
    yarn\.(?:scheduler|nodemanager|resourcemanager)\.: 'It is a YARN setting: see yarn-site.xml or the scheduler configuration.'
    (dfs|hadoop|ipc)\.: 'It is a Hadoop setting: Flink reads it from HADOOP_CONF_DIR.'
    (execution|pipeline|state|table|restart-strategy|parallelism)\.: >-
      It is a job setting: the code and `SET` override `-D`, which overrides the submitter's config.yaml.
    (sink|scan|lookup|properties|json|csv)\.: 'It is a connector option: see the table''s `WITH`, or the job''s code.'
    (taskmanager|jobmanager|resourcemanager|slotmanager|high-availability|rest|web|blob|security|pekko|akka|yarn|kubernetes|classloader|heartbeat|cluster|metrics|user\.artifacts|io\.tmp|env\.java|fs|s3|python)\.: >-
      It is read at server startup from config.yaml (flink-conf.yaml before 1.19), FLINK_PROPERTIES or `-D`.

subsystems:
- id: flink.subsystem.rejected_setting
  pattern: IllegalConfigurationException
  unless: flink\.yarn\.YarnCluster
  name: a rejected setting
  advice: &rejected_setting >-
    The `Loading configuration property` lines at the top of the log show the effective values from config.yaml,
    FLINK_PROPERTIES and `-D`. Fix that value, or add the missing one.
- id: flink.subsystem.rejected_setting_value
  pattern: (IllegalArgument|NumberFormat)Exception
  requires: \.(ClusterEntrypoint\.startCluster|TaskManagerRunner\.start)\b
  name: a rejected setting
  advice: *rejected_setting
- id: flink.subsystem.configuration_loading
  frames:
  - '~configuration\.|~runtime\.util\.config\.|~runtime\.util\.ConfigurationParserUtils|~util\.NetUtils'
  - '~util\.TimeUtils|~runtime\.clusterframework\.'
  name: configuration loading
  advice: *rejected_setting
- id: flink.subsystem.flink_authentication_tls
  frames: '~runtime\.security\.|~runtime\.net\.SSLUtils|~runtime\.util\.HadoopUtils'
  name: Flink authentication and TLS
  advice: >-
    Compare `security.*` on all servers. As Flink's user on that host, try `kinit -kt KEYTAB PRINCIPAL`, or `keytool
    -list` for a keystore.
- id: flink.subsystem.flink_ha
  frames:
  - '~runtime\.highavailability\.|~runtime\.zookeeper\.|~runtime\.leader|~runtime\.jobmanager\.'
  - '~runtime\.util\.ZooKeeperUtils|~runtime\.util\.LeaderRetrieval|~runtime\.dispatcher\.runner\.'
  - '~kubernetes\.highavailability\.'
  name: Flink's HA
  advice: >-
    All servers need the same `high-availability.*`, and must reach its `storageDir` and ZooKeeper (`bdops zk check`) or
    Kubernetes. If you clear any HA data, its jobs are not recovered: note each job's newest `chk-*` first.
- id: flink.subsystem.blob_server
  frames: '~runtime\.blob\.|~runtime\.execution\.librarycache\.|~runtime\.filecache\.'
  name: the BLOB server, which distributes jars
  advice: >-
    Read the JobManager's log at that time. TaskManagers and clients must reach it at `blob.server.port`, and nothing
    may clean its directory. Garbage on that port usually comes from a scanner, or from TLS enabled on only one side.
- id: flink.subsystem.waiting_client
  frames:
  - '~client\.cli\.CliFrontend\.cancel|~client\.cli\.CliFrontend\.stop|~client\.cli\.CliFrontend\.trigger'
  - '~client\.cli\.CliFrontend\.savepoint'
  name: a command that waited for a job
  advice: >-
    The client gives up after `client.timeout`, but the cluster continues. Check `bdops flink jobs` and the job's
    Checkpoints page before retrying: the savepoint may be complete, or its error may be shown there.
- id: flink.subsystem.flink_yarn_client
  frames: '~yarn\.'
  name: Flink's YARN client
  advice: >-
    Compare the requested memory, cores and queue with `bdops yarn queues` and `bdops yarn nodes`, and check
    HADOOP_CONF_DIR. If an application started, `yarn logs -applicationId ID` has its error.
- id: flink.subsystem.kubernetes_client
  frames: '~kubernetes\.|^io\.fabric8\.'
  name: the Kubernetes client
  advice: >-
    `kubectl get events` and `kubectl describe pod` show what Kubernetes rejected. Check quotas and the permissions of
    `kubernetes.service-account`.
- id: flink.subsystem.local_services
  frames:
  - '~runtime\.taskexecutor\.TaskManagerServices|~runtime\.state\.TaskExecutorLocal'
  - '~runtime\.taskexecutor\.TaskManagerRunner|~runtime\.entrypoint\.|~runtime\.rest\.RestServerEndpoint'
  name: a server's local directories and services
  advice: >-
    As Flink's user on that host, test the named directory or address: `io.tmp.dirs`, `process.working-dir`,
    `web.tmpdir`, or the `bind-host` and ports.
- id: flink.subsystem.taskmanager_slot_management
  frames:
  - '~runtime\.resourcemanager\.|~runtime\.taskexecutor\.|~runtime\.jobmaster\.|~runtime\.registration\.'
  - '~runtime\.heartbeat\.|~runtime\.rpc\.'
  name: TaskManager and slot management
  advice: >-
    This usually follows a lost server or a leader change: see `bdops flink status` and the first earlier error in the
    logs on both sides.
- id: flink.subsystem.scheduler
  frames:
  - '~runtime\.scheduler\.|~runtime\.executiongraph\.|~runtime\.operators\.coordination\.'
  - '~runtime\.source\.coordinator\.|~runtime\.deployment\.'
  name: the scheduler
  advice: >-
    This may be a symptom: find the first earlier `to FAILED` in the JobManager's log. Otherwise compare the job's
    parallelism and graph with its last good run.
- id: flink.subsystem.checkpoint_storage
  frames:
  - '~runtime\.checkpoint\.|~runtime\.state\.filesystem\.|~runtime\.state\.filemerging\.|~runtime\.state\.memory\.'
  - '~changelog\.|~state\.changelog\.'
  name: checkpoint storage
  advice: >-
    As Flink's user on that host, try to list and write that path. A restore path must be a directory with a complete
    `_metadata`, written by this Flink version or an older one.
- id: flink.subsystem.job_state
  frames: '~runtime\.state\.|~api\.common\.state\.|~runtime\.asyncprocessing\.'
  name: a job's state
  advice: >-
    After a restore, compare the state names and types, the backend and the Flink version with those that wrote the
    state. Otherwise check the job's code in the stack trace: keyed state needs a key and the task's own thread.
- id: flink.subsystem.rocksdb_forst_state
  frames: '~contrib\.streaming\.state\.|~state\.rocksdb\.|~state\.forst\.|^org\.rocksdb\.|^org\.forstdb\.'
  name: RocksDB or ForSt state
  advice: >-
    Check the disk of `state.backend.rocksdb.localdir` (`io.tmp.dirs` by default) on that TaskManager. If it also
    happens on other hosts, the cause is the state or the job's `state.backend.*`.
- id: flink.subsystem.record_state_serializer
  frames:
  - '~api\.common\.typeutils\.|~api\.common\.serialization\.Serializer|~api\.java\.typeutils\.'
  - '~api\.scala\.typeutils\.|~table\.runtime\.typeutils\.|~types\.|~core\.memory\.'
  - '~runtime\.memory\.AbstractPaged|~runtime\.io\.network\.api\.serialization\.|^com\.esotericsoftware\.'
  name: a record or state serializer
  advice: >-
    If reading fails, check whether a class or type changed since the state was written. If writing or copying fails,
    look for a null, a wrong type, a huge value or an object that another thread modifies.
- id: flink.subsystem.data_exchange_between_tasks
  frames:
  - '~runtime\.io\.network\.|~runtime\.shuffle\.|~runtime\.io\.compression\.'
  - '~streaming\.runtime\.io\.checkpointing\.'
  name: the data exchange between tasks
  advice: >-
    Read the other TaskManager's log, and compare versions, TLS and `taskmanager.memory.network.*`. A batch job also
    needs free space in `io.tmp.dirs`.
- id: flink.subsystem.sort_join_spill
  frames:
  - '~runtime\.io\.disk\.|~runtime\.memory\.|~runtime\.operators\.sort\.|~runtime\.operators\.hash\.'
  - '~runtime\.operators\.resettable\.|~table\.runtime\.hashtable\.|~table\.runtime\.operators\.sort\.'
  - '~table\.runtime\.util\.'
  name: sorting, joining or spilling
  advice: >-
    Check the slot's managed memory (`taskmanager.memory.managed.*`) and the disk of `io.tmp.dirs`, and look for a huge
    record or a hot key.
- id: flink.subsystem.user_code_loading
  frames:
  - '~util\.InstantiationUtil|~streaming\.api\.graph\.StreamConfig|~util\.ChildFirstClassLoader'
  - '~util\.FlinkUserCodeClassLoader'
  name: user code loading
  advice: >-
    The client and servers must have the same Flink, Java and `lib`. Look for a library that is both in `lib` and in the
    job's jar.
- id: flink.subsystem.sql_planner
  frames:
  - '~table\.planner\.|~table\.api\.|~table\.catalog\.|~table\.factories\.|~table\.types\.|~table\.operations\.'
  - '~table\.client\.|~table\.gateway\.|~sql\.|^org\.apache\.calcite\.'
  name: the SQL planner
  advice: >-
    Try the statement with `EXPLAIN` in a SQL client of the same version, and compare its options and types with the
    connector's. `lib` needs exactly one planner, and connectors for this version.
- id: flink.subsystem.sql_code_generation
  frames: ^org\.codehaus\.janino\.|^org\.codehaus\.commons\.|~table\.runtime\.generated\.
  name: SQL code generation
  advice: >-
    If a generated method is too large, split the query or lower `table.generated-code.max-length`. If a class is not
    found, look for a missing function jar or two planners.
- id: flink.subsystem.sql_row_types
  frames: '~table\.data\.'
  name: SQL row types
  advice: >-
    A value is null or does not match its column type: compare the table schema with what the source or function
    returns.
- id: flink.subsystem.event_time_windows
  frames:
  - '~streaming\.api\.windowing\.|~streaming\.runtime\.operators\.windowing\.|~api\.common\.eventtime\.'
  - '~table\.runtime\.operators\.window\.|~table\.runtime\.operators\.wmassigners\.|~cep\.'
  name: event time and windows
  advice: Check the job's WatermarkStrategy or WATERMARK, and look for records with missing or far-off timestamps.
- id: flink.subsystem.sink_commit
  frames:
  - '~streaming\.runtime\.operators\.sink\.|~streaming\.api\.connector\.sink2\.'
  - '~streaming\.api\.functions\.sink\.TwoPhase'
  name: a sink's commit
  advice: >-
    The task name shows which sink, and its target's log shows why it refused. After an upgrade, check that the
    connector can read the previous version's state.
- id: flink.subsystem.source_sink_format
  frames: '~formats\.|^io\.confluent\.'
  name: a source or sink format
  advice: >-
    Read the record or file with another tool, and compare it with the table's schema and format. A bad one fails again
    after each restart. If you use a schema registry, check that it responds.
- id: flink.subsystem.jdbc_connector
  frames: '~connector\.jdbc\.|^com\.mysql\.|^org\.mariadb\.|^org\.postgresql\.|^oracle\.|^com\.microsoft\.sqlserver\.'
  name: the JDBC connector
  advice: >-
    Log in from a TaskManager's host as the job's user, and compare the table's columns with the job's. The database's
    log shows what it rejected. The driver belongs in `lib`.
- id: flink.subsystem.cdc_connector
  frames: '~cdc\.|^io\.debezium\.|^com\.ververica\.cdc\.|^com\.github\.shyiko\.|^org\.apache\.kafka\.connect\.'
  name: a CDC connector
  advice: *cdc_source_failed
- id: flink.subsystem.kafka_connector
  frames: '~connector\.kafka\.|~streaming\.connectors\.kafka\.|~kafka\.|^org\.apache\.kafka\.'
  name: the Kafka connector
  advice: >-
    Run `bdops kafka check`. If Kafka is healthy, check the job's topics, offsets and properties, and try them with
    Kafka's console client from that host.
- id: flink.subsystem.elasticsearch_connector
  frames:
  - '~connector\.elasticsearch\.|~streaming\.connectors\.elasticsearch|~elasticsearch|~connector\.opensearch\.'
  - ^org\.elasticsearch\.|^org\.opensearch\.
  name: the Elasticsearch connector
  advice: >-
    Run `bdops es check`, and check that the connector matches its version. A document that does not fit the mapping
    fails again after each restart.
- id: flink.subsystem.doris_starrocks_connector
  frames: ^org\.apache\.doris\.|^com\.starrocks\.
  name: the Doris or StarRocks connector
  advice: >-
    An error URL in the message shows the rejected rows. Otherwise search the FE's log for the load label (`bdops doris
    check`). Each sink needs its own `sink.label-prefix` and must reach the BEs.
- id: flink.subsystem.table_format
  frames: ^org\.apache\.iceberg\.|^org\.apache\.paimon\.|^org\.apache\.hudi\.|^io\.delta\.
  name: a table format
  advice: >-
    Check the table's history for another writer, a compaction, a cleanup or a schema change at that time. Also check
    the job's checkpoints, which trigger its commits. Do not delete any of the table's files.
- id: flink.subsystem.s3_client
  frames:
  - ^com\.amazonaws\.|^software\.amazon\.|^org\.apache\.hadoop\.fs\.s3a\.|^com\.facebook\.presto\.hive\.s3\.
  - '~fs\.s3'
  name: the S3 client
  advice: >-
    Test the bucket from that host with Flink's `s3.*` endpoint and credentials. For connection pool timeouts, raise
    `fs.s3a.connection.maximum` or `presto.s3.max-connections`.
- id: flink.subsystem.file_source_sink
  frames:
  - '~connector\.file\.|~streaming\.api\.functions\.sink\.filesystem\.|~api\.common\.io\.File'
  - '~api\.common\.io\.Delimited|~core\.fs\.|~runtime\.fs\.|~fs\.|~connectors\.hive\.'
  name: a file source or sink
  advice: >-
    List that path as Flink's user from that host. Check whether something else moves, writes or deletes its files, or
    the path or connector changed since the state was written.
- id: flink.subsystem.job_operator
  frames: '~streaming\.api\.operators\.co\.|~streaming\.api\.operators\.async\.|~streaming\.api\.functions\.'
  name: an operator that the job's code uses
  advice: >-
    The job's owner can locate it by the task name and the first line of job code in the stack trace. Ask what changed
    in the jar.
- id: flink.subsystem.connector
  frames:
  - '~connector\.|~connectors\.|~streaming\.connectors\.|^org\.apache\.pulsar\.|^org\.apache\.rocketmq\.'
  - ^com\.rabbitmq\.|^com\.mongodb\.|^com\.datastax\.|^redis\.clients\.|^io\.lettuce\.|^com\.clickhouse\.
  - ^ru\.yandex\.clickhouse\.|^org\.apache\.kudu\.
  name: a connector
  advice: >-
    The task name shows which service. Test it from a TaskManager's host with the job's options and credentials, read
    its log at that time, and check that the connector is built for this Flink version.
- id: flink.subsystem.job_python_process
  frames:
  - '~python\.|~client\.python\.|~streaming\.api\.runners\.python\.|~table\.runtime\.operators\.python\.'
  - ^org\.apache\.beam\.
  name: a job's Python process
  advice: >-
    The traceback is in that process's log. Each host needs the `python.executable`, with the cluster's apache-flink
    version and the job's modules.
- id: flink.subsystem.query_execution
  frames: '~table\.runtime\.|~table\.utils\.|~table\.functions\.|^\w+\$\d+[.$]'
  name: query execution
  advice: >-
    The task name shows the expressions. Look for a null, a value that a cast or function rejects, or an update where
    inserts are expected. Such a row fails again after each restart.
- id: flink.subsystem.metrics_reporter
  frames: '~metrics\.|~runtime\.metrics\.|^io\.prometheus\.'
  name: a metrics reporter
  advice: >-
    Check `metrics.reporter.*`, its jar in `plugins`, and its port: each process on a host needs its own. Jobs usually
    keep running.
- id: flink.subsystem.jobmanager_job_list
  frames:
  - '~runtime\.dispatcher\.|~runtime\.rest\.handler\.job\.(?!JobSubmit)|~runtime\.rest\.handler\.legacy\.'
  - '~streaming\.api\.operators\.collect\.'
  name: the JobManager's job list
  advice: >-
    `bdops flink jobs` shows whether this cluster has that job, and its state. Search the JobManager's log for the job
    ID. Finished jobs expire, and without HA a restart forgets all jobs.
- id: flink.subsystem.rest_handler
  frames: '~runtime\.rest\.handler\.(?!job\.JobSubmit)'
  name: a REST handler
  advice: >-
    Usually a browser or script asks for a job, TaskManager or operation that no longer exists, for example after a
    leader change. That does not affect jobs. Otherwise try the call with `curl -v`.
- id: flink.subsystem.job_submission
  frames:
  - '~client\.(?!program\.rest\.)|~core\.execution\.|~runtime\.rest\.handler\.job\.JobSubmit'
  - '~runtime\.webmonitor\.handlers\.Jar|~streaming\.util\.|~api\.dag\.|~streaming\.api\.graph\.'
  - '~streaming\.api\.environment\.|~streaming\.api\.datastream\.'
  name: job submission
  advice: >-
    Check the command's options (`-t`, `-c`, `-m`), the jar's manifest, and that the jar, flink-clients and cluster have
    the same version. `flink info JAR` builds the job without running it.
- id: flink.subsystem.rest_api
  frames: '~runtime\.rest\.|~runtime\.webmonitor\.|~client\.program\.rest\.'
  name: the REST API
  advice: >-
    Try `curl -v` on `/overview` at `rest.address` and `rest.port`, compare the client and cluster versions, and read
    the JobManager's log. Uploads need `web.tmpdir`, which a /tmp cleaner can delete.
- id: flink.subsystem.job_code
  foreign: true
  name: the job's own code or libraries
  advice: >-
    Give the stack trace to the job's owner. If it fails at the same place after each restart, the cause is a record or
    the jar. If it calls a service, read that service's log.
- id: flink.subsystem.flink_own_code
  weak_pattern: '~(?!util\.|shaded\.)[\w.$]+\.[a-z<][\w$>]*$'
  name: Flink's own code
  advice: >-
    Check the JobManager's log for an earlier `to FAILED`. If there is none, find what changed in the job or in Flink
    since the last good run, and search Flink's issue tracker for that method.

subsystem_leads:
- id: flink.lead.follows_another_error
  pattern: (?:is|was|already|been) (?:already )?(?:closed|released|destroyed|unregistered|shut down)
  requires: (?m)\A(?:(?!^org\.apache\.[\w.$<>]+$)[\s\S])*^org\.apache\.flink\.runtime\.
  advice: 'This usually follows another error or a cancellation: find the first `to FAILED` in the JobManager''s log.'

subsystem_notes:
- id: flink.note.during_restore
  frames: \.(?:restoreState\w*|restoreSavepoint|restoreLatestCheckpoint\w*|tryRestore\w+|createAndRestore|streamOperatorStateContext|restoreWriter|restoreEnumerator|resetToCheckpoint)$(?<!restoreStateAndGates)
  advice: >-
    It happened during a restore. Keep that state, and try the jar and version that wrote it: if they can read it, the
    change is the cause. If not, try an older state.
- id: flink.note.during_commit
  frames: \.(?:notifyCheckpointComplete\w*|commitAndEmitCheckpoints)$
  advice: >-
    It happened in the commit after a checkpoint. A restore repeats that commit, so dropping the sink's state loses
    rows.
- id: flink.note.during_checkpoint
  frames: \.(?:snapshotState|prepareSnapshotPreBarrier)$|\.AsyncCheckpointRunnable\.
  advice: It happened during a checkpoint, when sinks flush and state is written.
- id: flink.note.during_open
  frames: \.initializeStateAndOpenOperators$
  advice: >-
    It happened while the task was opening, before any record: check its settings, its state and the services it
    connects to.
- id: flink.note.in_split_enumerator
  frames: \.(?:SourceCoordinator\w*|ExecutorNotifier)[.$]
  advice: >-
    It happened on the JobManager, where a source lists its splits: test that from the JobManager's host with its
    credentials.
- id: flink.note.during_job_setup
  frames: \.(?:JobMaster\.<init>|DefaultExecutionGraphBuilder\.)
  advice: 'It happened while the JobManager was setting up the job: no task ran, so the TaskManager logs have nothing.'
- id: flink.note.in_client
  frames: \.(?:CliFrontend|FlinkYarnSessionCli|SqlClient)\.main$
  advice: >-
    It happened in the client, which has its own `conf`, `lib` and credentials. It finds the cluster through `-m`,
    `rest.address`, HA, or a /tmp/.yarn-properties-USER left by an old session.
