# The messages of Flink's logs that bdops knows. `readings/log_texts.py` says how they are written.

# Why a process ends, the surest first.
fatal:
- include: jvm.heap_too_small
- include: jvm.cgroups_unreadable
- id: flink.application_id_missing_recovered_job_result
  contains: [Application ID is missing in the recovered job result]
  meaning: The result of a job that failed before it ran ends each new leader (Flink 2.3.0).
  advice: >-
    In `job-result-store/CLUSTER_ID` below `high-availability.storageDir`, delete each `*_DIRTY.json` that has no
    application id. Then start it: the other jobs come back with their state.
- id: flink.could_not_retrieve_submitted_job_graph
  contains:
  - Could not retrieve submitted JobGraph from state handle
  - Could not retrieve submitted ExecutionPlan from state
  meaning: It cannot read a job in its HA.
  advice: >-
    Was Flink upgraded with jobs in its HA? Then start the old version, and move them by savepoints. Else see that
    `high-availability.storageDir` is there, and the same on all JobManagers. If the files are lost for good, note the
    newest `chk-*` of each job, stop all its JobManagers, and delete the cluster's znode in ZooKeeper: only that of its
    `high-availability.cluster-id`, as other clusters share /flink. Start them, then each job with `bdops flink job
    start --from PATH`.
- id: flink.state_handle_under
  contains: [from state handle under]
  pattern: Could not retrieve checkpoint \d+ from state handle under
  meaning: A checkpoint that its HA names cannot be read.
  advice: >-
    Is `high-availability.storageDir` there and readable, and was Flink upgraded with jobs in its HA? Then start the old
    version. If the file is lost, note the newest `chk-*` of each job before you clear its HA, and start the jobs from
    these.
- id: flink.could_not_retrieve_job_results_globally
  contains: [Could not retrieve JobResults of globally-terminated jobs]
  meaning: It cannot read the results of ended jobs in its HA.
  advice: >-
    Look into `job-result-store` below `high-availability.storageDir`: the folder must be there and readable. Move an
    empty or damaged `*_DIRTY.json` away: that job may then run again. Start it.
- include: jvm.invalid_option
  also_contains:
  - 'Unrecognized option: --add-'
  - Multiple garbage collectors selected
  - Conflicting collector combinations
  advice: >-
    Look at `env.java.opts.*` in its configuration, and at the Java that starts it: Java 8 has no `--add-opens`, newer
    ones no CMS. Mend that, and start it.
- id: flink.cannot_get_resource
  contains: [cannot get resource, cannot list resource, cannot watch resource, cannot create resource]
  pattern: User "[^"\n]*" cannot (?:get|list|watch|create) resource "(?:pods|configmaps|deployments)"
  meaning: Kubernetes denies it a right.
  advice: >-
    The line names the account and the resource. Give `kubernetes.service-account` a role for pods, configmaps and
    deployments in that namespace, and start it.
- include: os.port_in_use
  also_contains: [Could not start rest endpoint on any port, Could not start actor system on any port]
- include: jvm.metaspace_full
  advice: &metaspace_full >-
    Some jobs leave classes behind at each start. Start the server anew. Put JDBC drivers into Flink's `lib`, and raise
    `taskmanager.memory.jvm-metaspace.size` (or `jobmanager.`).
- include: jvm.out_of_memory
  advice: &out_of_memory >-
    Raise `taskmanager.memory.process.size`, or `jobmanager.` if the error is of no task. Keep a large state in RocksDB,
    not on the heap. If it comes back, `jmap -histo PID` shows what grows: state, or a client's buffers.
- id: flink.out_memory_error_direct_buffer
  contains: ['OutOfMemoryError: Direct buffer memory', bytes of direct buffer memory]
  meaning: It has no direct memory left.
  advice: >-
    Raise `taskmanager.memory.task.off-heap.size` (or `jobmanager.memory.off-heap.size`), and start the server anew. If
    it only comes later then, a connector leaks buffers.
- id: flink.could_not_register_resource_manager_within
  contains: [Could not register at the ResourceManager within the specified maximum registration duration]
  meaning: It found no JobManager that leads, and gave up.
  advice: >-
    See that one leads (`bdops flink status`), then start it. If one did: `jobmanager.bind-host` and
    `jobmanager.rpc.address` must not be localhost. `taskmanager.registration.timeout` is its patience.
- id: flink.task_did_not_exit_gracefully_within
  contains: [Task did not exit gracefully within]
  meaning: A task did not end when it was told to, so it ended itself.
  advice: >-
    Start it; if its process is still there, end that first. The lines above show where the task hung: mostly in a call
    to a sink or source that has no timeout.
- id: flink.either_required_fine_grained_memory
  contains: [Either required fine-grained memory]
  meaning: It is not told how much memory to take.
  advice: >-
    Set `taskmanager.memory.process.size` (or `jobmanager.`): it has no default. If config.yaml has it, this process
    reads another folder: look at FLINK_CONF_DIR.
- id: flink.memory_configuration_failed
  contains: [memory configuration failed, Sum of configured, 'IllegalConfigurationException: ']
  pattern:
  - 'memory configuration failed(?!: Cannot read)|Sum of configured'
  - 'IllegalConfigurationException: [^\n]{0,60}(?:Total (?:Flink|Process) Memory|JVM (?:Overhead|Heap)|Network Memory)'
  meaning: Its memory settings do not fit together.
  advice: >-
    Set only `taskmanager.memory.process.size` (or `jobmanager.`), and let Flink work out the parts. If it is the only
    one, raise it: metaspace and the JVM's overhead take 448 MB of it before Flink gets any.
- id: flink.found_duplicate_key
  contains: [found duplicate key]
  meaning: A key is twice in its configuration.
  advice: >-
    config.yaml may have each key once, unlike flink-conf.yaml. Take one out. Does a script add FLINK_PROPERTIES to the
    same file at each start?
- id: flink.could_not_get_jvm_parameters_dynamic
  contains:
  - Could not get JVM parameters and dynamic configurations properly
  - Failed to parse YAML configuration
  - The execution result is empty
  - Raw output from BashJavaUtils
  meaning: Its start script could not read its configuration.
  advice: The lines below that one say why. Mend config.yaml or the Java that it is started with, and start it.
- include: os.disk_full
  advice: &disk_full >-
    Make room in `io.tmp.dirs`, which is /tmp by default, in `state.backend.rocksdb.localdir`, or where the line says.
    Delete nothing in the folders of checkpoints or of HA: jobs may need their oldest files. A server that runs needs
    its local files too. Then start what has ended.
- include: jvm.thread_limit
  advice: &thread_limit >-
    Raise `TasksMax` and `LimitNPROC` of its service, and start it anew. If its threads grow with each restart of a job,
    that job does not close its clients.
- include: os.system_file_limit
- include: os.too_many_open_files
- include: os.killed
  contains: [status=9/KILL, oom-kill]
  pattern: ''
  advice: >-
    `dmesg -T` on the host tells whether it was the kernel. RocksDB uses more than it is given: raise
    `taskmanager.memory.jvm-overhead.fraction` and `.max`. Start it.
- id: flink.could_not_find_file_system_implementation
  contains:
  - Could not find a file system implementation for scheme
  - 'Exception: Hadoop is not in the classpath'
  - abstraction does not support scheme
  meaning: It has no file system for the scheme of a path.
  advice: >-
    On all servers: for s3, gs and the like copy the jar from `opt` into a folder of its own below `plugins`; for hdfs
    set HADOOP_CLASSPATH. Then start them anew. A restart stops the other jobs too, and without HA they do not come
    back: ask `bdops flink can-stop` first.
- id: flink.fatal_error_detected_runtime
  contains: [A fatal error has been detected by the Java Runtime]
  crash_frame: '{JAVA_FRAME}'
  meaning: Java itself crashed.
  advice: >-
    `Problematic frame` in the file hs_err_pid*.log names the library. For `librocksdbjni` look at errors right before:
    a job may use its state from another thread, or after its end. Start it.
- id: flink.unexplained_exit
  contains:
  - Could not start cluster entrypoint
  - Fatal error occurred
  - Terminating TaskManagerRunner with exit
  - produced an uncaught exception. Stopping
  pattern:
  - (?:Could not start cluster entrypoint|Fatal error occurred|Terminating TaskManagerRunner with exit code [1-9]|produced an uncaught exception\. Stopping){DEEPEST}
  is_catch_all: true
  meaning: It ended with an error that bdops does not know.
  advice: >-
    The line is the deepest cause. Read the first error since its start in its log, and ask what changed before: a
    setting, a jar, Java, or rights. Mend that, and start it.
- include: os.stopped

# Why a TaskManager that runs is not registered.
not_serving:
- id: flink.could_not_resolve_resource_manager_address
  contains: [Could not resolve ResourceManager address]
  pattern: TaskExecutor[^\n]*Could not resolve ResourceManager address
  resolved_by: Successful registration at resource manager
  meaning: It does not reach the JobManager.
  advice: >-
    Does a JobManager run at the address in the line? Else mend `jobmanager.rpc.address`. If so, set its
    `jobmanager.bind-host` to an address that the others reach, and open that port.

running:
- include: os.conntrack_full
- include: jvm.full_gc
- id: flink.connection_zookeeper_suspended
  contains: [Connection to ZooKeeper suspended, Connection to ZooKeeper lost]
  meaning: It has lost its connection to ZooKeeper, and with it the lead.
  advice: >-
    `bdops zk status`. With `high-availability.zookeeper.client.tolerate-suspended-connections: true` a short break, as
    in a restart of ZooKeeper, does not restart all jobs.

# What jobs fail of. These are also looked for in the errors that the JobManager tells.
jobs:
- include: jvm.metaspace_full
  advice: *metaspace_full
- include: jvm.out_of_memory
  advice: *out_of_memory
- include: flink.out_memory_error_direct_buffer
- include: os.disk_full
  advice: *disk_full
- include: jvm.thread_limit
  advice: *thread_limit
- include: flink.could_not_find_file_system_implementation
- include: os.system_file_limit
- include: os.too_many_open_files
- id: flink.connection_pool_shut_down
  contains: [Connection pool shut down, FileSystem is closed!]
  meaning: A client that a job needs was closed, and stays so.
  advice: >-
    If restarts of the job do not help, its JVM keeps that client: restart the server that logs it. The error before the
    first of these says what closed it: a full heap, a connector, or a second jar for the same store, such as paimon-s3
    beside flink-s3-fs-hadoop.
- id: flink.cannot_map_checkpoint_savepoint_state
  contains: [Cannot map checkpoint/savepoint state for operator]
  meaning: A job cannot read its savepoint, as it has no operator for some of the state.
  advice: >-
    Give the operator the `uid` that it had. If that state is not needed any more: `bdops flink job start --drop-state`.
- id: flink.which_contain_mixed_operator_finished_state
  contains: [which contain mixed operator finished state, Illegal JobGraph modification]
  meaning: A job was changed around operators that had finished in the state that it starts from.
  advice: >-
    Start the job as it was, from the same state. To change it, keep new operators out of the chain of finished ones
    (`disableChaining`), and put none before them.
- id: flink.failed_during_stopping
  contains: [failed during stopping]
  meaning: A job failed while it stopped, after its savepoint was written.
  advice: >-
    The savepoint that is named is whole, and sinks may not have committed it. Start the job from that savepoint, not
    from an older checkpoint: `bdops flink job start JOB --from PATH`.
# The diagnostics may have lost their start, and end with the 143 of the process. YARN's own code tells why.
- id: flink.exit_code_104
  contains: [memory limit, 'Exit code:-104.']
  pattern:
  - is running (?:\S+ )?beyond (?:the )?(?:physical|'PHYSICAL') memory limit
  - Exit code:-104\.(?![\s\S]{0,400}memory limit)
  meaning: YARN killed a TaskManager for its memory.
  advice: >-
    It used more than `taskmanager.memory.process.size`, mostly in RocksDB or a native library. Raise
    `taskmanager.memory.jvm-overhead.fraction` and `.max`.
- id: flink.oom_killed
  contains: [OOMKilled]
  meaning: Kubernetes killed a TaskManager for its memory.
  advice: >-
    It used more than its pod's limit, mostly in RocksDB or a native library: more heap does not help. Raise
    `taskmanager.memory.jvm-overhead.fraction` and `.max`.
- id: flink.exit_code_103
  contains: [memory limit, 'Exit code:-103.']
  pattern:
  - is running (?:\S+ )?beyond (?:the )?(?:virtual|'VIRTUAL') memory limit
  - Exit code:-103\.(?![\s\S]{0,400}memory limit)
  meaning: YARN killed a container for its virtual memory.
  advice: >-
    Java reserves much that it never uses. Set `yarn.nodemanager.vmem-check-enabled` to false on the NodeManagers, or
    raise `yarn.nodemanager.vmem-pmem-ratio`.
- id: flink.failed_because_threshold_number_nodemanager
  contains: [is failed because threshold number of the nodemanager-local-directories]
  meaning: YARN ended a TaskManager on a node whose disks are bad.
  advice: '`bdops yarn nodes` shows what that node says of its folders. Make room there, or mend the disk.'
- id: flink.exit_code_109
  contains: ['Exit code:-109.']
  meaning: YARN killed a TaskManager for the size of its logs.
  advice: Let the job log less or roll its logs, or raise the limits of `yarn.nodemanager.container-log-monitor`.
- id: flink.container_released_lost_node
  contains: [Container released on a *lost* node]
  meaning: A TaskManager's node has left YARN.
  advice: >-
    `bdops yarn nodes` shows whether it is lost, drained or unhealthy: full disks do this too. With checkpoints and a
    restart strategy a job outlives that.
# Older versions tell why a slot was removed by the stack alone.
- id: flink.heartbeat_task_manager_id
  contains:
  - Heartbeat of TaskManager with id
  - The heartbeat of TaskManager with id
  - TaskManagerHeartbeatListener.notifyHeartbeatTimeout
  pattern:
  - (?:The h|H)eartbeat of TaskManager with id
  - The assigned slot \S+ was removed[^\n]*\n(?:[ \t]+at [^\n]*\n){0,20}?[ \t]+at \S*\.notifyHeartbeatTimeout
  meaning: A TaskManager sent no heartbeat in time.
  advice: >-
    Look at its host and its log. Mostly it was killed for its memory, or stood still in garbage collection. If it still
    runs, look at the network too. A higher `heartbeat.timeout` gets over short pauses.
- id: flink.insufficient_number_network_buffers
  contains: [Insufficient number of network buffers, Timeout triggered when requesting exclusive buffers]
  meaning: A TaskManager has too few network buffers for its tasks.
  advice: >-
    Raise `taskmanager.memory.network.fraction`, `.min` and `.max` and restart the TaskManagers, or lower the job's
    parallelism.
- id: flink.invalid_cross_device_link
  contains: [Invalid cross-device link, while link file to]
  meaning: RocksDB cannot link its files, so checkpoints fail.
  advice: >-
    Put `state.backend.rocksdb.localdir` and `taskmanager.state.local.root-dirs` (by default both are in `io.tmp.dirs`)
    on one local disk that has hard links.
- id: flink.failed_create_directory_shared_state
  contains: [Failed to create directory for shared state, Failed to create directory for task owned state]
  meaning: A job cannot create its folder of checkpoints.
  advice: See that the folder that the line names is mounted on all hosts, and that Flink's user may write there.
- id: flink.mkdirs_failed_create
  contains: [Mkdirs failed to create]
  meaning: A folder cannot be created.
  advice: >-
    See that the path in the line is mounted on all hosts and not full, and that Flink's user may write there. In the
    official image that is `flink`, with the id 9999.
- id: flink.larger_than_maximum_permitted_memory_backed
  contains: [larger than the maximum permitted memory-backed state]
  meaning: A job's state is too large for checkpoints in the JobManager's memory.
  advice: Set `execution.checkpointing.dir` (before 1.20 `state.checkpoints.dir`) to storage that all hosts share.
- id: flink.timeout_attempt
  contains: ['TimeoutException: Attempt ']
  pattern: 'TimeoutException: Attempt \d+ timed out after \d+ms'
  meaning: An upload of the state's changelog took too long.
  advice: >-
    The changelog's storage is too slow. Raise `state.changelog.dstl.dfs.upload.timeout` (1 s; in older versions it
    begins with `dstl.`), or turn `state.changelog.enabled` off.
- id: flink.delegation_token
  contains: [DELEGATION_TOKEN, Failed to find any Kerberos tgt]
  pattern: DELEGATION_TOKEN.*(?:can't be found in cache|(?:is|has) expired)|Failed to find any Kerberos tgt
  meaning: A job's Kerberos ticket or Hadoop token has ended.
  advice: >-
    Tickets and tokens end, by default within 7 days. Set `security.kerberos.login.keytab` and `.principal`, and start
    Flink anew, the job from its last checkpoint. Note its path first. A cancel deletes it unless checkpoints are
    retained: copy the job's whole folder of checkpoints before, and put it back at the same path.
- id: flink.task_manager_looks_another_own
  contains: [Connecting to remote task manager]
  pattern: Connecting to remote task manager[^\n]{0,80}/127\.\d
  meaning: A TaskManager looks for another on its own host.
  advice: >-
    Set `taskmanager.host` and `taskmanager.bind-host` of each to an address that the others reach, and restart them.
    Flink comes with localhost for both.
- id: flink.assigned_slot
  contains: [The assigned slot, is no longer reachable, by remote task manager, Lost connection to task manager]
  pattern:
  - The assigned slot \S+ was removed
  - TaskManager with id \S+ is no longer reachable
  - closed by remote task manager
  - Lost connection to task manager
  meaning: A job has lost a TaskManager.
  advice: >-
    Often a TaskManager is killed for memory: see its log, `dmesg -T` or its pod. If it still runs, look at garbage
    collection and the network. A job with checkpoints and a restart strategy outlives it.
- id: flink.heartbeat_job_manager_id
  contains: [heartbeat of JobManager with id, The heartbeat of ResourceManager with id]
  meaning: The JobManager sent no heartbeat in time.
  advice: >-
    Look for long garbage collections of the JobManager, and at the network between the hosts. Give it more memory, or
    raise `heartbeat.timeout`.
- id: flink.state_migration
  contains: [StateMigrationException]
  meaning: The types of a job's state have changed too much to read it.
  advice: >-
    The savepoint is unharmed: start the old jar from it. Keep the types of keys as they were, and change those of
    values only as POJOs and Avro allow.
- id: flink.max_parallelism_mismatch_between_checkpoint
  contains: [Max parallelism mismatch between checkpoint, and the current maximum parallelism]
  meaning: A job's maximum parallelism is not that of its state.
  advice: >-
    Set `pipeline.max-parallelism` to what the message names for the state, and the parallelism no higher. The savepoint
    is unharmed.
- id: flink.cannot_find_checkpoint_savepoint_file
  contains: [Cannot find checkpoint or savepoint file, Cannot find meta data file]
  meaning: The state that a job is to start from is not there.
  advice: >-
    The path must be a folder with a `_metadata`, which all hosts see. Flink deletes a checkpoint when a newer one is
    complete: look for the newest `chk-*`.
- id: flink.rpc_invocation_size
  contains: [The rpc invocation size, OversizedPayloadException, '''s result size']
  pattern:
  - The rpc invocation size
  - OversizedPayloadException
  - '''s result size \d+ exceeds the maximum size'
  meaning: A message between the servers is too large.
  advice: >-
    Raise `pekko.framesize` (before 1.18 `akka.framesize`) on all servers. If checkpoints cause it, write them to files,
    and lower `state.storage.fs.memory-threshold`. If `_metadata` grows with each restore, an operator or a connector
    keeps all of its union state: then a higher limit helps only for a while.
- id: flink.not_responding_after_rpc_timeout
  contains: [not responding after a rpcTimeout]
  meaning: A TaskManager did not confirm a task that was sent to it.
  advice: >-
    Search the JobManager's log for `OversizedPayloadException`: then the task with its state is larger than
    `pekko.framesize` (before 1.18 `akka.framesize`). Else that TaskManager stood still or is out of reach: look at its
    garbage collections and CPU before you raise `pekko.ask.timeout`.
- id: flink.unexpectedly_no_longer_running_task_executor
  contains: [is unexpectedly no longer running on task executor]
  meaning: A task ended, and the JobManager was not told why.
  advice: >-
    The true error is in the log of that TaskManager, at `to FAILED`. Its report was lost: it was larger than
    `pekko.framesize` (before 1.18 `akka.framesize`), or the network dropped it.
- id: flink.transaction_timeout_larger_than_maximum
  contains: [transaction timeout is larger than the maximum]
  meaning: Kafka refuses the transaction timeout of a sink.
  advice: >-
    Raise `transaction.max.timeout.ms` of the brokers to the sink's `transaction.timeout.ms` (1 h). A lower one in the
    sink loses records when the job is down for longer.
- id: flink.too_many_ongoing_snapshots
  contains: [Too many ongoing snapshots]
  meaning: All producers of an exactly-once Kafka sink wait for a checkpoint to complete.
  advice: >-
    Several checkpoints in a row did not complete: the job's page Checkpoints shows why. Mend that, or allow fewer at
    once (`execution.checkpointing.max-concurrent-checkpoints`). FlinkKafkaProducer has five producers, unless the job's
    code gives it more. KafkaSink has no such limit.
- id: flink.producer_fenced
  contains: [ProducerFencedException, InvalidProducerEpochException]
  meaning: Kafka has fenced the producer of a sink.
  advice: >-
    Give each sink of each job its own transactional id prefix. Else a checkpoint or an outage outlasted
    `transaction.timeout.ms`: raise it, and look for lost records.
- id: flink.invalid_pid_mapping
  contains: [InvalidPidMappingException]
  meaning: Kafka has forgotten the transactions in a job's state.
  advice: >-
    The state is older than the brokers' `transactional.id.expiration.ms` (7 d). Give the sink a new `uid`, and start
    with `--drop-state`. What it had not committed is lost.
- id: flink.offset_out_range
  contains: [OffsetOutOfRangeException]
  meaning: Kafka no longer has the offsets that a job is at.
  advice: >-
    Kafka deleted records before the job read them, or the topic is new. Raise its retention. With `auto.offset.reset:
    earliest` the job goes on without them.
- id: flink.not_found
  contains: [NotFoundException]
  pattern:
  - iceberg\.exceptions\.NotFoundException
  - '\bNotFoundException: (?:Failed to open input stream|(?:File|Location) does not exist)'
  meaning: A file of an Iceberg table is gone that a job or its state names.
  advice: >-
    Did `expire_snapshots` or `remove_orphan_files` run, or was the table made anew? They must spare the job's last
    commit. A manifest of Flink's that is put back may commit its rows twice.
- id: flink.no_longer_available_server
  contains: [is no longer available on the server, Could not find first log file name in binary log index]
  meaning: MySQL does not have the place in its binlog that a job is at.
  advice: >-
    Is the file that is named in `SHOW BINARY LOGS`? If not, keep them longer, and read the tables anew. If it is, or
    none is named, the state is wrong: upgrade the connector. Write a new snapshot to a new table. In the old one, rows
    that were deleted meanwhile stay, and a sink that appends gets all rows twice.
- id: flink.linkage_error
  contains: [LinkageError, cannot be cast to, cannot assign instance of, is not an instance of org.apache.kafka]
  pattern:
  - 'LinkageError: loader'
  - 'ClassCastException: (?:class )?([\w.$]+) cannot be cast to (?:class )?\1(?![\w.$])'
  - cannot assign instance of org\.apache
  - is not an instance of org\.apache\.kafka
  meaning: One class is loaded twice.
  advice: >-
    A library is both in `lib` and in the job's jar: keep one. Until then add its package to
    `classloader.parent-first-patterns.additional`.
- id: flink.could_not_find_any_factory_identifier
  contains:
  - Could not find any factory for identifier
  - Could not find any factories that implement
  - Could not find any format factory
  - Multiple factories for identifier
  - Could not find a suitable table factory
  meaning: A job lacks a connector or a format, or has it twice.
  advice: >-
    Put one jar of it, for this version of Flink, into `lib` of all servers and the client. A shaded jar must merge
    `META-INF/services` (ServicesResourceTransformer).
- include: jvm.class_init_failed
  also_contains: [ExceptionInInitializerError]
- id: flink.no_such_method_error
  contains:
  - NoSuchMethodError
  - NoSuchFieldError
  - AbstractMethodError
  - IncompatibleClassChangeError
  - InvalidClassException
  meaning: A job was built with other versions of its classes.
  advice: >-
    See that `lib` is the same on all servers, that each connector is there or in the job's jar but not in both, and
    that all are for this version of Flink.
- id: flink.class_not_found
  contains: [ClassNotFoundException, NoClassDefFoundError, Cannot load user class]
  pattern: '(?:ClassNotFoundException|NoClassDefFoundError): (?!Could not initialize)|Cannot load user class'
  meaning: A job lacks a class.
  advice: >-
    Put the jar with that class into the job's jar, or into `lib` on all servers and restart them. For Hadoop's classes
    set HADOOP_CLASSPATH. A restart stops the other jobs too, and without HA they do not come back: ask `bdops flink
    can-stop` first.
- id: flink.no_resource_available
  contains: [NoResourceAvailableException]
  meaning: A job does not get its slots.
  advice: >-
    `bdops flink status` shows which TaskManagers are lost, and who uses the slots. On YARN the queue may be full, or
    its containers too small: `bdops yarn apps`, `bdops yarn queues`.
- id: flink.partition_not_found
  contains: [PartitionNotFoundException]
  meaning: A task did not find the task that it reads from.
  advice: >-
    Mostly that one was slow to start: raise `taskmanager.network.request-backoff.max`. Else its TaskManager has ended,
    or two announce the same address.
- id: flink.ask_timed_out
  contains: [Ask timed out on]
  meaning: A server did not answer a call in time.
  advice: >-
    The message names it. Look for long garbage collections there, and for slow storage while a job starts.
    `pekko.ask.timeout` (before 1.18 `akka.`) gives it more time.
- id: flink.failed_fetch_blob
  contains: [Failed to fetch BLOB]
  meaning: A TaskManager could not fetch a job's jar.
  advice: >-
    TaskManagers must reach `blob.server.port` of the JobManager, which is random unless set. If the file is missing
    there, see that nothing cleans /tmp or the folder of HA.
- id: flink.timeout_expired_fetching_topic_metadata
  contains: [Timeout expired while fetching topic metadata, not present in metadata after]
  meaning: A job does not reach Kafka.
  advice: >-
    Each TaskManager must reach `bootstrap.servers` and all `advertised.listeners`, with the right `security.protocol`.
    Does the topic exist? `bdops kafka check`.
- id: flink.record_too_large
  contains: [RecordTooLargeException]
  meaning: A record is too large for Kafka.
  advice: >-
    The job meets it again after each restart. Raise the sink's `max.request.size` and the topic's `max.message.bytes`,
    or let the job leave such records out.
- id: flink.could_not_load_native_rocks_db
  contains: [Could not load the native RocksDB library]
  meaning: RocksDB's library cannot be loaded.
  advice: >-
    It is unpacked into `io.tmp.dirs`, which needs room and must not be mounted `noexec`. Else the host lacks a library
    that it needs: the deepest cause names it.
- include: hdfs_client.permission_denied
- include: hdfs_client.unavailable
  also_contains: [QuotaExceededException]
- id: flink.directory_item_limit
  contains: [The directory item limit of]
  meaning: A folder in HDFS has as many items as it may.
  advice: >-
    Let the job write fewer items into that folder, or raise dfs.namenode.fs-limits.max-directory-items. Delete nothing
    in `shared`: checkpoints may need its oldest files.
- id: flink.topic_authorization
  contains: [TopicAuthorizationException, GroupAuthorizationException, TransactionalIdAuthorizationException]
  meaning: Kafka refuses a job's user.
  advice: Give the job's user an ACL in Kafka for the topic, the group or the prefix of transactional ids that is named.
- include: tls.untrusted_certificate
- include: dns.unknown_host
  advice: >-
    Try `getent hosts NAME` on each host. If it is a name service of HDFS, the servers lack its hdfs-site.xml: set
    HADOOP_CONF_DIR.
- id: flink.file_not_found
  contains: [FileNotFoundException, NoSuchFileException, NoSuchKey]
  pattern: (?:FileNotFoundException|NoSuchFileException|NoSuchKey)[^\n]{0,300}/[0-9a-f]{32}/(?:shared|taskowned|chk-\d+)/
  meaning: A file of a job's checkpoints is gone.
  advice: >-
    Did a cleanup or a rule of the bucket delete it, or is the folder local to one host? Checkpoints need old files in
    `shared`, also those of an earlier job. Put it back, or start from a savepoint. From an older state, the job writes
    again all that it has written since. See first that its sources still have those records.
- id: flink.file_rocks_db_damaged
  contains: [RocksDBException]
  pattern: 'RocksDBException: [^\n]{0,200}(?:Corruption|checksum mismatch|Bad table magic|Sst file size mismatch)'
  meaning: A file of RocksDB is damaged.
  advice: >-
    If it stays on other TaskManagers too, the checkpoint has the damage: start from an older one or a savepoint. Else
    look at that host's disk with `dmesg -T`. From an older state, the job writes again all that it has written since.
    See first that its sources still have those records.
- id: flink.container_preempted_scheduler
  contains: [Container preempted by scheduler, was preempted by yarn]
  meaning: YARN took a container away for another queue.
  advice: 'Its queue uses more than its share: `bdops yarn queues`. Give streams a queue whose share holds them.'
- include: object_store.access_denied
- include: object_store.throttled
  advice: 'Write fewer files: a longer interval of checkpoints, or incremental ones. Or spread them over more prefixes.'
- id: flink.inaccessible_object
  contains: [InaccessibleObjectException]
  meaning: Java does not let a job into its own classes.
  advice: >-
    Java 17 needs `--add-opens` for the package in the message. Add it to `env.java.opts.all`, and keep what Flink's own
    file has there: one from an older version lacks that.
- include: jvm.wrong_java_version
  advice: Compare `java -version` of all servers with the target of the jar. Build it for that Java, or upgrade theirs.
- id: flink.kryo
  contains: [KryoException]
  meaning: Kryo cannot read or write a record or the state.
  advice: >-
    Did a class of the state change, or the major version of Flink? Kryo cannot follow that. Keep the savepoint, and
    start the old jar from it. Else look at the class that the stack names.
- id: flink.trying_access_closed_classloader
  contains: [Trying to access closed classloader]
  meaning: A library still uses the classes of a job that has ended.
  advice: >-
    Move the library in the stack, often Hadoop or a JDBC driver, out of the job's jar into `lib` of all servers.
    `classloader.check-leaked-classloader: false` only hides it.
# The reasons of `CheckpointFailureReason`: all that the REST API tells of a checkpoint that failed.
- id: flink.expired_before_completing
  contains: [expired before completing]
  meaning: A checkpoint took longer than its timeout.
  advice: >-
    The job's page Checkpoints shows which subtask was late. A long start delay or alignment is backpressure, a long
    sync part a sink that flushes, a long async part large state or slow storage.
- id: flink.requested_array_size_exceeds_vm
  contains: [Serialization failed because the record length would exceed, Requested array size exceeds VM]
  pattern: (?:triggering the checkpoint|Trigger checkpoint failure){THROWN}(?P<cause>length would exceed|array size exceeds)
  meaning: What a source keeps on the JobManager is too large for a checkpoint.
  advice: >-
    Its list of splits to read is limited to 2 GB, and more memory does not help. Let it plan fewer at once: compact the
    table's small files, or read a shorter range. With Iceberg lower `max-planning-snapshot-count`.
- id: flink.not_all_required_tasks_currently_running
  contains: [Not all required tasks are currently running]
  min_count: 10
  meaning: A job writes no checkpoints, as some of its tasks do not run.
  advice: >-
    That is normal while it starts. Else `bdops flink jobs` shows how many run: the others wait for slots, still restore
    their state, or have finished.
- id: flink.already_finished_checkpointing_tasks
  contains: [already finished and checkpointing with finished tasks]
  meaning: A job writes no checkpoints, as some of its tasks have finished.
  advice: >-
    Set `execution.checkpointing.checkpoints-after-tasks-finish.enabled: true` for the job. That needs a new start, and
    it cannot write a savepoint now. A cancel deletes its checkpoints unless they are retained: first copy the job's
    whole folder of checkpoints, and put it back at the same path. Without a checkpoint its state is lost.
- id: flink.not_state_running_finished_instead
  contains: [is not in state RUNNING but FINISHED instead]
  meaning: A job writes no checkpoints, as a source has finished.
  advice: >-
    Before 1.14 Flink begins none then, and no savepoint. Keep every source running, also one of a small table or of a
    list of values in SQL, or update Flink.
- id: flink.used_union_list_state_part_tasks
  contains: ['has used UnionListState, but part of its tasks']
  meaning: Checkpoints fail, as only some tasks of an operator with union state have finished.
  advice: >-
    That passes once all its tasks have finished. If the others go on for good, keep all running, or give the operator
    no more tasks than have work.
- id: flink.checkpoint_declined_task
  contains: [Checkpoint was declined (task, Checkpoint was declined because one input]
  min_count: 10
  meaning: Checkpoints come while tasks start or end.
  advice: "That is normal for a moment. If it stays, a task still restores its state or hangs in its `open` or `close`: the thread dump of its TaskManager shows where.\nBefore 1.14 a task that has finished does the same: `bdops flink jobs` counts those."
- id: flink.checkpoint_subsumed
  contains:
  - Checkpoint has been subsumed
  - barrier from newer checkpoint
  - Task received cancellation from one of its inputs
  - other subtasks sharing the ChannelState file
  min_count: 10
  meaning: A checkpoint was given up for a newer one, or for another task.
  advice: >-
    That is a result. The first `Decline checkpoint` or `expired` of that number in the JobManager's log has the cause.
    Keep `execution.checkpointing.max-concurrent-checkpoints` at 1.
- id: flink.maximum_number_queued_checkpoint_requests
  contains: [maximum number of queued checkpoint requests, minimum time between checkpoints is still pending]
  min_count: 10
  meaning: A checkpoint had to wait for others.
  advice: >-
    Those before it are slow, or a script asks for savepoints faster than they end. Let the one in hand end: `bdops
    flink jobs` shows the last.
- id: flink.blocking_output_edge_exists_running_tasks
  contains: [Blocking output edge exists in running tasks]
  meaning: A job with blocking exchanges can write no checkpoints.
  advice: >-
    It runs as a batch, at least in part. Set `execution.runtime-mode` to STREAMING, or do without checkpoints and
    savepoints.

generic:
- id: flink.serializer_consumed_more_bytes_than_record
  contains:
  - Serializer consumed more bytes than the record had
  - Corrupt stream, found tag
  - Can't get next record for channel
  meaning: The serializer of a record does not read what was written.
  advice: >-
    Mostly a record is changed after it was emitted, or emitted from another thread, or an own serializer is wrong. If
    it comes at a restore of an unaligned checkpoint, start from a savepoint. From an older state, the job writes again
    all that it has written since. See first that its sources still have those records.
- id: flink.null_field
  contains:
  - NullFieldException
  - Assigned key must not be null
  - is NOT NULL, however
  - RowTime field should not be null
  - Could not extract key from
  meaning: A record has a null where its type takes none.
  advice: >-
    The job meets that record again after each restart. Filter or fill such records before that operator. For a sink of
    SQL, `table.exec.sink.not-null-enforcer` can drop them.
- id: flink.not_key_group_range
  contains: [is not in KeyGroupRange, does not belong to the local range]
  meaning: A key has no steady hash.
  advice: >-
    The key of a record must not change, and must hash the same in each JVM: no enums, arrays, random values or objects
    without `hashCode`. Mend the key selector.
- id: flink.higher_than_max_parallelism
  contains: [higher than the max parallelism, or equal to max parallelism, is lower than the configured parallelism]
  meaning: A job's parallelism is above its maximum.
  advice: >-
    Take a parallelism no higher than the maximum in the message. That maximum is part of the state, and cannot be
    raised without writing the state anew.
- id: flink.sql_parser
  contains: ['ValidationException: ', SqlParserException, SqlValidatorException]
  pattern: '(?:(?<![\w.])|flink\.table\.api\.)ValidationException: |Sql(?:Parser|Validator)Exception'
  meaning: A job's SQL cannot be planned.
  advice: >-
    The cluster is not the cause. The deepest message names the option, column or statement: try it with `EXPLAIN` in
    the SQL client of the same version.
- id: flink.not_serializable
  contains: [NotSerializableException, InvalidTypesException]
  meaning: A job's function has a field that cannot be sent.
  advice: >-
    Make clients and connections `transient`, and create them in `open`. A lambda with generic types needs
    `.returns(...)`. The message names the class.
- id: flink.failed_start_remote_bundle
  contains:
  - Failed to start remote bundle
  - Failed to close remote bundle
  - Failed to create stage bundle factory
  - Python process exits with code
  - ModuleNotFoundError
  meaning: A job's Python process ended.
  advice: >-
    Python's traceback is in the TaskManager's log. Each host needs the `python.executable` with the same apache-flink
    as the cluster, and the job's modules.
- id: flink.async_function_call_timed_out
  contains: [Async function call has timed out]
  meaning: An asynchronous call of a job took too long.
  advice: >-
    The service that it asks is slow, or the function does not complete its future on every path. Raise the timeout,
    lower the capacity, or override `timeout`.
- id: flink.memory_allocation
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
    `taskmanager.memory.managed.consumer-weights` must name all that use it.
- id: flink.requested_array_size_exceeds_vm_limit
  contains: [Requested array size exceeds VM limit, Serialization failed because the record length would exceed]
  meaning: One value of a job's state is too large.
  advice: >-
    One record, or one list or value of a key, is limited to 2 GB. More memory does not help: look for a hot key, and
    use MapState, an aggregate or a TTL.
- id: flink.rocks_db_failed_local_files
  contains: [RocksDBException]
  meaning: RocksDB failed on its local files.
  advice: >-
    Look at room, rights and errors of `state.backend.rocksdb.localdir` (by default `io.tmp.dirs`) on that TaskManager.
    A cleaner of /tmp deletes files that it still needs.
- id: flink.failed_deserialize_consumer_record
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
    If the record is bad, the job meets it again after each restart: let it skip such records
    (`json.ignore-parse-errors`), or mend its format. Skip only if few are bad: with a wrong format or schema that
    silently drops all records, or makes their fields null. With a schema registry see first that it answers.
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
    Try that login from a TaskManager's host. Was a password or keytab changed? Each server needs it, and a shaded
    connector needs the shaded class name in `sasl.jaas.config`.
- id: flink.ssl_handshake
  contains: [SSLHandshakeException, SslAuthenticationException, NotSslRecordException, CertificateExpiredException]
  meaning: TLS with a service or another server fails.
  advice: >-
    `openssl s_client -connect HOST:PORT` shows whether it speaks TLS there, and the names and dates of its certificate.
    Between Flink's servers compare `security.ssl.internal.*`.
- id: flink.not_enough_replicas
  contains: ['record(s) for ', NotEnoughReplicas]
  pattern: Expiring \d+ record\(s\) for |NotEnoughReplicas\w*Exception
  meaning: Kafka did not take a sink's records in time.
  advice: >-
    Run `bdops kafka check`: a partition may have no leader, or too few replicas. If it is well, the sink writes faster
    than Kafka takes, or a TaskManager does not reach one broker.
- id: flink.no_offset_partition
  contains: [NoOffsetForPartitionException]
  meaning: A source has no offsets in Kafka to begin at.
  advice: >-
    Its group has committed none, or they have expired. Give the source a fallback, such as
    `properties.auto.offset.reset`: `latest` skips all that it has not read, and `earliest` reads all again. A job that
    ran before has its offsets in its savepoint or checkpoint: start it from there instead.
- id: flink.unknown_topic_partition
  contains: [UnknownTopicOrPartitionException]
  meaning: Kafka does not know a job's topic.
  advice: >-
    Is the name right, and is it the right cluster? The partitions of a deleted topic stay in the source's state: create
    it again, or give the source a new `uid`, and start with `--drop-state`. It then forgets the offsets of all its
    topics: note them first and set them, or records are skipped or come twice.
- id: flink.invalid_txn_state
  contains:
  - InvalidTxnStateException
  - UnknownProducerIdException
  - OutOfOrderSequenceException
  - while awaiting InitProducerId
  - while awaiting EndTxn
  meaning: A sink's transaction in Kafka failed.
  advice: >-
    Run `bdops kafka check`: `__transaction_state` needs its leaders and replicas. After a restore the transaction may
    have timed out: look for lost records, and raise `transaction.timeout.ms`.
- id: flink.same_server_uuid_id
  contains: [with the same server_uuid/server_id]
  meaning: Two readers of MySQL's binlog have the same id.
  advice: Give each source of each job its own range of `server-id`, as large as its parallelism.
- id: flink.replication_slot
  contains: [replication slot]
  pattern: 'Exception: [^\n]{0,80}replication slots? '
  meaning: A source cannot use its replication slot in PostgreSQL.
  advice: >-
    `pg_replication_slots` shows who has it. Each source needs its own `slot.name`. Do not drop a slot that a job's
    state needs: the changes in it are lost.
- id: flink.whose_schema_not_known_connector
  contains: [whose schema isn't known to this connector, internal schema representation is probably out of sync]
  meaning: A CDC source does not know the schema of a table.
  advice: >-
    The table was changed or added at a place in the log that the job did not read. Start from a state before that, or
    read this table anew with a snapshot. Write a new snapshot to a new table. In the old one, rows that were deleted
    meanwhile stay, and a sink that appends gets all rows twice.
- id: flink.duplicate_entry
  contains:
  - Duplicate entry
  - violates unique constraint
  - violates not-null constraint
  - Data too long for column
  - value too long for type
  - Data truncation
  - SQLIntegrityConstraintViolation
  meaning: A database refuses a record.
  advice: >-
    The job meets that record again after each restart. Mend the column or the key in the database, or filter such
    records. A sink of SQL upserts only with a PRIMARY KEY.
- id: flink.deadlock_found
  contains: [Deadlock found when, deadlock detected, Lock wait timeout exceeded]
  meaning: Writers of a job lock each other in a database.
  advice: >-
    Let one subtask write each key, with smaller batches, and look for other writers of that table. `sink.max-retries`
    lets the job outlive a few.
- id: flink.communications_link_failure
  contains:
  - Communications link failure
  - No operations allowed after connection closed
  - This connection has been closed
  - Connection is not available, request timed out
  - Too many connections
  - No suitable driver
  meaning: A job's connection to a database failed.
  advice: >-
    Try the database from a TaskManager's host, with the driver in `lib`. After a quiet time it is the database's idle
    timeout or a proxy's. Each subtask has connections of its own: see `max_connections`.
- id: flink.lease_expired
  contains: [LeaseExpiredException, AlreadyBeingCreatedException, RecoveryInProgressException]
  meaning: Another writer holds a job's file in HDFS.
  advice: >-
    Does the job run twice, or does something move or delete its unfinished files? After a crash the lease ends by
    itself; `hdfs debug recoverLease -path PATH` ends it now.
- id: flink.could_only_written
  contains:
  - could only be written to
  - could only be replicated to
  - Failed to replace a bad datanode
  - Unable to close file because the last block
  - Cannot obtain block length
  meaning: HDFS does not serve a job.
  advice: >-
    Run `bdops hdfs check`. If that is well, each TaskManager must reach all DataNodes, and these may be too busy at
    checkpoints.
- id: flink.no_such_upload
  contains: [NoSuchUpload, Recovering commit failed, Cannot clean commit, Missing data in tmp file]
  meaning: A sink cannot finish the files that its state names.
  advice: >-
    Its unfinished files or uploads were deleted or finished since that state was written. Start from the newest state.
    Else give the sink a new `uid`: what it had not committed is lost.
- id: flink.job_manager_no_longer_leader
  contains:
  - JobManager is no longer the leader
  - lost the leadership
  - Job leader for job id
  - Fencing token not set
  - Fencing token mismatch
  pattern: 'Exception: [^\n]{0,120}(?:no longer the leader|lost (?:the )?leadership|Fencing token (?:not set|mismatch))'
  meaning: The JobManager lost its lead.
  advice: >-
    Read the JobManager's log at that time: it ended, stood still in garbage collection, or lost ZooKeeper (`bdops zk
    check`) or Kubernetes' API. The jobs come back by themselves with HA.
- id: flink.operator_event_coordinator_task_lost
  contains: [An OperatorEvent from an OperatorCoordinator to a task was lost]
  meaning: A task and its coordinator lost an event.
  advice: >-
    That is a result: the TaskManager was away or stood still, or the task had just ended. Read its log at that time,
    and look for long garbage collections.
- id: flink.local_transport
  contains:
  - LocalTransportException
  - RemoteTransportException
  - PartitionConnectionException
  - Connecting to remote task manager
  meaning: A connection between TaskManagers failed.
  advice: >-
    Read the log of the TaskManager at the address in the message. If it ran all the time, look at the network:
    `taskmanager.data.port` is random unless set, and must be open.
- id: flink.exit_code_106
  contains: ['Exit code:-106.']
  meaning: YARN told a TaskManager's node to end it.
  advice: >-
    It did not crash. Look for the container's id in the logs of the ResourceManager and of its NodeManager: a node that
    registers anew without recovery ends its containers.
- id: flink.exit_code_1000
  contains: ['Exit code:-1000.']
  meaning: A node of YARN could not prepare a TaskManager's container.
  advice: >-
    It never ran, and has no log: that of its NodeManager has the error. Mostly a file in the application's `.flink`
    folder is gone or has changed, or the node's disks are full.
- id: flink.yarn_application_unexpectedly_switched_state
  contains:
  - The YARN application unexpectedly switched to state
  - Exception from container-launch
  - Container exited with a non-zero exit code
  - Deployment took more than
  meaning: YARN did not start or keep a container.
  advice: >-
    `yarn logs -applicationId ID` has what it wrote: give that to `bdops flink log FILE`. Exit code 137 is a kill,
    mostly for memory. If it never began, see `bdops yarn apps`.
- id: flink.pod_terminated_container_termination
  contains:
  - Pod terminated, container termination statuses
  - The node was low on resource
  - ephemeral local storage usage exceeds
  meaning: Kubernetes took a TaskManager's pod away.
  advice: >-
    `kubectl get events` has the reason: an eviction, a node that left, or the exit code. RocksDB's files count as
    ephemeral storage unless they have a volume.
- id: flink.duplicate_job_submission
  contains: [DuplicateJobSubmissionException]
  meaning: A job with that id has run already.
  advice: >-
    Its HA remembers that id. See whether it runs: `bdops flink jobs`. For a new run take another
    `high-availability.cluster-id`, and start from its newest state.
- id: flink.failed_send_data_kafka
  contains:
  - Failed to send data to Kafka
  - Failed to list subscribed topic partitions
  - Failed to get metadata for
  - Timed out waiting for a node assignment
  - Failed to construct kafka
  meaning: A job's client of Kafka failed.
  advice: >-
    Run `bdops kafka check`. If that is well, try Kafka's console client with the job's properties from a TaskManager's
    host: it must reach each broker's advertised address.
- id: flink.writing_records_jdbc_failed
  contains: [Writing records to JDBC failed, BatchUpdateException, PSQLException, 'SQLException: ']
  meaning: A job's database or its driver failed.
  advice: >-
    The message is that of the database or its driver. Log in as the job's user from a TaskManager's host, with the
    driver of `lib`. If a statement failed, the database's log has it.
- id: flink.occurred_change_event_producer
  contains: [DebeziumException, An exception occurred in the change event producer]
  meaning: A CDC source failed.
  advice: &occurred_change_event_producer >-
    Look at the database at that time: a failover, a change of a table, the rights of the job's user, or a timeout under
    backpressure. See that it keeps its log until the job runs again.
- id: flink.open_search
  contains: [ElasticsearchException, OpenSearchException, Complete bulk has failed]
  meaning: Elasticsearch did not take a sink's records.
  advice: >-
    Run `bdops es check`. Rejections pass with `sink.bulk-flush.backoff.strategy`. A document that does not fit the
    mapping comes again after each restart.
- id: flink.doris_runtime
  contains: [DorisRuntimeException, DorisBatchLoadException, StreamLoadException]
  meaning: Doris did not take a sink's load.
  advice: >-
    Run `bdops doris check`. An ErrorURL in the message shows the rows that it refused. Each sink needs its own
    `sink.label-prefix`, and TaskManagers must reach the BEs.
- id: flink.commit_failed
  contains: [CommitFailedException, HoodieException]
  meaning: A job's table format failed.
  advice: >-
    Look at the table's history for another writer, a compaction or a cleanup at that time, at its catalog, and at the
    job's checkpoints, with which it commits. An old state may name snapshots that have expired. Delete none of its
    files.
- id: flink.sdk_client_failed_connect_service_endpoint
  contains: ['SdkClientException: Failed to connect to service endpoint']
  meaning: A client of AWS asked EC2's metadata service in vain.
  advice: >-
    That is not the bucket's endpoint: it asks there when it has no keys or no region. Outside EC2 set `s3.access-key`
    and `s3.secret-key` on all servers. If the bucket works, this does no harm.
- id: flink.sdk_client
  contains: [SdkClientException, AmazonS3Exception]
  meaning: A job's store of objects failed.
  advice: >-
    Try the bucket from a TaskManager's host, with Flink's endpoint and login. Timeouts for the pool need more
    connections: `fs.s3a.connection.maximum`, or `presto.s3.max-connections`.
# Logs have these with their packages, and often: there they do not count.
- id: flink.connect_connection
  tag: any_subsystem
  contains: ['ConnectException: Connection', NoRouteToHostException, SocketTimeoutException, 'SocketException: ']
  pattern: '(?<![\w.$])(?:\w*ConnectException: Connection|NoRouteToHostException|Socket(?:Timeout)?Exception)'
  meaning: A job cannot reach a service.
  advice: >-
    The name of the task, or the stack, says which service. Try its host and port from that TaskManager's host, and read
    its log at that time. In a container `localhost` is the container itself.
- id: flink.backend_building
  contains: [BackendBuildingException, Could not restore keyed state backend, Could not restore operator state backend]
  meaning: A job could not restore its state.
  advice: >-
    Did the jar, a connector or Flink change since the state was written? Then try the old one. Else each TaskManager
    must read all its files, and have room. Delete nothing: an incremental checkpoint needs its folder `shared`.
- id: flink.main_method_caused_error
  contains: [The main method caused an error, Could not execute application]
  meaning: A job's own start failed.
  advice: >-
    That is around all that ends the job's `main`: its own code and arguments, its submission, or a failure of the job
    that it waited for. The deepest cause tells which.
# What Flink puts around any error of a checkpoint. The REST API tells no more than that.
- id: flink.failure_finalize_checkpoint
  contains: [Failure to finalize checkpoint]
  meaning: The JobManager could not complete a checkpoint.
  advice: >-
    The tasks did their part. The JobManager could not write `_metadata`, or note it in ZooKeeper and
    `high-availability.storageDir`. Its log has the cause.
- id: flink.triggering_checkpoint_io_problem_detected
  contains: [triggering the checkpoint. IO-problem detected]
  meaning: The JobManager met an I/O error as it began a checkpoint.
  advice: >-
    The `Caused by` in the JobManager's log tells which: it cannot write to the checkpoint folder (rights, quota, room),
    or a source cannot save its list of splits.
- id: flink.asynchronous_task_checkpoint_failed
  contains: [Asynchronous task checkpoint failed]
  meaning: A task could not write its part of a checkpoint.
  advice: >-
    Each TaskManager must be able to write to the checkpoint folder: look at rights, quota, room and logins. The cause
    is in the JobManager's log, where `bdops flink log FILE` finds it.
- id: flink.trigger_checkpoint_failure
  contains: [Trigger checkpoint failure]
  meaning: The JobManager could not begin a checkpoint.
  advice: >-
    The JobManager's log has the cause. Mostly it does not reach the checkpoint folder, a TaskManager or ZooKeeper, or
    the coordinator of a source has failed.
- id: flink.checkpoint_declined
  contains: [Checkpoint was declined., Task local checkpoint failure]
  meaning: A task refused a checkpoint.
  advice: >-
    Mostly a sink could not flush, or a function failed in `snapshotState`. The JobManager's log has the task and the
    cause after `Decline checkpoint`.
- id: flink.exceeded_checkpoint_tolerable_failure
  contains: [Exceeded checkpoint tolerable failure threshold]
  meaning: A job failed because its checkpoints do.
  advice: >-
    Its checkpoints fail: FLINK_CHECKPOINT_AGE and the JobManager's log tell why.
    `execution.checkpointing.tolerable-failed-checkpoints` lets it outlive a few.
# Results of another error.
- id: flink.checkpoint_coordinator_suspending
  contains: [Checkpoint Coordinator is suspending, FailoverRegion is restarting, 'Failure reason: Task has failed']
  meaning: A checkpoint was given up, as the job restarted or ended.
  advice: >-
    That is a result, and no cause. FLINK_JOB_RESTARTING or FLINK_JOB_FAILED has the error of the job; in the
    JobManager's log it is below the first `switched from RUNNING to FAILED`.
- id: flink.checkpoint_coordinator_shutdown
  contains:
  - CheckpointCoordinator shutdown
  - Periodic checkpoint scheduler is shut down
  - Task has failed.
  - Unknown task for the checkpoint to notify
  min_count: 10
  meaning: A checkpoint came while its job ended.
  advice: >-
    That is a result, and no cause: the job failed, was cancelled or was stopping then. Its page Exceptions has the
    error of that time.

# The sections below attribute errors that no rule matches. See bdops/logs/subsystems.py.
subsystem_table:
  own: org\.apache\.flink\.
  helpers:
  - (akka|org\.apache\.(pekko|log\w*)|org\.slf4j)\.|(.*\.)?(io|jboss)\.netty\.|~(util\.|shaded\.(guava|asm))
  - org\.apache\.hadoop\.(ipc|net|util|io\.retry)\.
  settings:
    yarn\.(?:scheduler|nodemanager|resourcemanager)\.: 'It is YARN''s: see yarn-site.xml or its scheduler''s file.'
    (dfs|hadoop|ipc)\.: 'It is Hadoop''s: Flink reads it from HADOOP_CONF_DIR.'
    (execution|pipeline|state|table|restart-strategy|parallelism)\.: >-
      It is a job's: its code and `SET` come first, then `-D`, then config.yaml of whoever submits it.
    (sink|scan|lookup|properties|json|csv)\.: 'It is a connector''s: see the table''s `WITH`, or the job''s code.'
    (taskmanager|jobmanager|resourcemanager|slotmanager|high-availability|rest|web|blob|security|pekko|akka|yarn|kubernetes|classloader|heartbeat|cluster|metrics|user\.artifacts|io\.tmp|env\.java|fs|s3|python)\.: >-
      It is read at a server's start: from config.yaml (flink-conf.yaml before 1.19), FLINK_PROPERTIES or `-D`.

subsystems:
- id: flink.subsystem.setting_refuses
  pattern: IllegalConfigurationException
  unless: flink\.yarn\.YarnCluster
  name: a setting that it refuses
  advice: &setting_refuses >-
    The lines `Loading configuration property` at the top of its log show what it really got, from config.yaml,
    FLINK_PROPERTIES and `-D`. Mend that value, or add the one that it misses.
- id: flink.subsystem.setting_refuses_2
  pattern: (IllegalArgument|NumberFormat)Exception
  requires: \.(ClusterEntrypoint\.startCluster|TaskManagerRunner\.start)\b
  name: a setting that it refuses
  advice: *setting_refuses
- id: flink.subsystem.flink_reading_settings
  frames:
  - '~configuration\.|~runtime\.util\.config\.|~runtime\.util\.ConfigurationParserUtils|~util\.NetUtils'
  - '~util\.TimeUtils|~runtime\.clusterframework\.'
  name: Flink's reading of its settings
  advice: *setting_refuses
- id: flink.subsystem.flink_logins_tls
  frames: '~runtime\.security\.|~runtime\.net\.SSLUtils|~runtime\.util\.HadoopUtils'
  name: Flink's logins and TLS
  advice: >-
    Compare `security.*` on all servers. As Flink's user on that host try `kinit -kt KEYTAB PRINCIPAL`, or `keytool
    -list` for a keystore.
- id: flink.subsystem.flink_ha
  frames:
  - '~runtime\.highavailability\.|~runtime\.zookeeper\.|~runtime\.leader|~runtime\.jobmanager\.'
  - '~runtime\.util\.ZooKeeperUtils|~runtime\.util\.LeaderRetrieval|~runtime\.dispatcher\.runner\.'
  - '~kubernetes\.highavailability\.'
  name: Flink's HA
  advice: >-
    All servers need the same `high-availability.*`, and must reach its `storageDir` and ZooKeeper (`bdops zk check`) or
    Kubernetes. If you clear any of it, its jobs are not recovered: note each job's newest `chk-*` first.
- id: flink.subsystem.blob_server_which_hands_out
  frames: '~runtime\.blob\.|~runtime\.execution\.librarycache\.|~runtime\.filecache\.'
  name: the BLOB server, which hands out jars
  advice: >-
    Read the JobManager's log at that time. TaskManagers and clients must reach its address at `blob.server.port`, and
    nothing may clean its folder. Garbage at that port is mostly a scanner, or TLS on one side.
- id: flink.subsystem.command_waited_job
  frames:
  - '~client\.cli\.CliFrontend\.cancel|~client\.cli\.CliFrontend\.stop|~client\.cli\.CliFrontend\.trigger'
  - '~client\.cli\.CliFrontend\.savepoint'
  name: a command that waited for a job
  advice: >-
    The client gives up after `client.timeout`, and the cluster goes on. See `bdops flink jobs` and the job's page
    Checkpoints before you try again: the savepoint may be whole, or have its error there.
- id: flink.subsystem.flink_client_yarn
  frames: '~yarn\.'
  name: Flink's client of YARN
  advice: >-
    Hold what it asks for (memory, cores, queue) against `bdops yarn queues` and `bdops yarn nodes`, and see
    HADOOP_CONF_DIR. If an application began, `yarn logs -applicationId ID` has its error.
- id: flink.subsystem.client_kubernetes
  frames: '~kubernetes\.|^io\.fabric8\.'
  name: the client of Kubernetes
  advice: >-
    `kubectl get events` and `kubectl describe pod` have what Kubernetes refused. Look at the rights of
    `kubernetes.service-account`, and at quotas.
- id: flink.subsystem.local_folders_services_server
  frames:
  - '~runtime\.taskexecutor\.TaskManagerServices|~runtime\.state\.TaskExecutorLocal'
  - '~runtime\.taskexecutor\.TaskManagerRunner|~runtime\.entrypoint\.|~runtime\.rest\.RestServerEndpoint'
  name: the local folders and services of a server
  advice: >-
    As Flink's user on that host try the folder or address that it names: `io.tmp.dirs`, `process.working-dir`,
    `web.tmpdir`, and the `bind-host` and ports.
- id: flink.subsystem.bookkeeping_task_managers_slots
  frames:
  - '~runtime\.resourcemanager\.|~runtime\.taskexecutor\.|~runtime\.jobmaster\.|~runtime\.registration\.'
  - '~runtime\.heartbeat\.|~runtime\.rpc\.'
  name: the bookkeeping of TaskManagers and slots
  advice: >-
    Mostly that follows the loss of a server or a new leader: see `bdops flink status`, and the first error before it in
    the logs of both ends.
- id: flink.subsystem.scheduler
  frames:
  - '~runtime\.scheduler\.|~runtime\.executiongraph\.|~runtime\.operators\.coordination\.'
  - '~runtime\.source\.coordinator\.|~runtime\.deployment\.'
  name: the scheduler
  advice: >-
    Look in the JobManager's log for the first `to FAILED` before it: it may be a result. Else compare the job's
    parallelism and graph with its last good run.
- id: flink.subsystem.reading_writing_checkpoint
  frames:
  - '~runtime\.checkpoint\.|~runtime\.state\.filesystem\.|~runtime\.state\.filemerging\.|~runtime\.state\.memory\.'
  - '~changelog\.|~state\.changelog\.'
  name: the reading or writing of a checkpoint
  advice: >-
    As Flink's user on that host try to list and write that path. A state to start from is a folder with a whole
    `_metadata`, written by this version of Flink or an older one.
- id: flink.subsystem.job_state
  frames: '~runtime\.state\.|~api\.common\.state\.|~runtime\.asyncprocessing\.'
  name: a job's state
  advice: >-
    After a restore, compare the state's names and types, the backend and Flink's version with those that wrote it. Else
    see the job's code in the stack: keyed state needs a key, and the task's own thread.
- id: flink.subsystem.state_rocks_db_st
  frames: '~contrib\.streaming\.state\.|~state\.rocksdb\.|~state\.forst\.|^org\.rocksdb\.|^org\.forstdb\.'
  name: the state in RocksDB or ForSt
  advice: >-
    Look at the disk of `state.backend.rocksdb.localdir` (by default `io.tmp.dirs`) on that TaskManager. If it comes on
    other hosts too, it is in the state or the job's `state.backend.*`.
- id: flink.subsystem.serializer_records_state
  frames:
  - '~api\.common\.typeutils\.|~api\.common\.serialization\.Serializer|~api\.java\.typeutils\.'
  - '~api\.scala\.typeutils\.|~table\.runtime\.typeutils\.|~types\.|~core\.memory\.'
  - '~runtime\.memory\.AbstractPaged|~runtime\.io\.network\.api\.serialization\.|^com\.esotericsoftware\.'
  name: a serializer of records or state
  advice: >-
    When it reads: did a class or a type change since the state was written? When it writes or copies: look for a null,
    a wrong type, a huge value, or an object that another thread changes.
- id: flink.subsystem.exchange_records_between_tasks
  frames:
  - '~runtime\.io\.network\.|~runtime\.shuffle\.|~runtime\.io\.compression\.'
  - '~streaming\.runtime\.io\.checkpointing\.'
  name: the exchange of records between tasks
  advice: >-
    Read the other TaskManager's log, and compare versions, TLS and `taskmanager.memory.network.*`. A batch job also
    needs room in `io.tmp.dirs`.
- id: flink.subsystem.sorting_joining_spilling_records
  frames:
  - '~runtime\.io\.disk\.|~runtime\.memory\.|~runtime\.operators\.sort\.|~runtime\.operators\.hash\.'
  - '~runtime\.operators\.resettable\.|~table\.runtime\.hashtable\.|~table\.runtime\.operators\.sort\.'
  - '~table\.runtime\.util\.'
  name: the sorting, joining or spilling of records
  advice: >-
    Look at the managed memory of a slot (`taskmanager.memory.managed.*`), at the disk of `io.tmp.dirs`, and for a huge
    record or a hot key.
- id: flink.subsystem.loading_job_functions
  frames:
  - '~util\.InstantiationUtil|~streaming\.api\.graph\.StreamConfig|~util\.ChildFirstClassLoader'
  - '~util\.FlinkUserCodeClassLoader'
  name: the loading of a job's functions
  advice: >-
    Client and servers must have the same Flink, Java and `lib`. Look for a library that is both in `lib` and in the
    job's jar.
- id: flink.subsystem.planning_sql
  frames:
  - '~table\.planner\.|~table\.api\.|~table\.catalog\.|~table\.factories\.|~table\.types\.|~table\.operations\.'
  - '~table\.client\.|~table\.gateway\.|~sql\.|^org\.apache\.calcite\.'
  name: the planning of SQL
  advice: >-
    Try the statement with `EXPLAIN` in the SQL client of the same version, and hold its options and types against the
    connector's. `lib` needs one planner, and connectors for this version.
- id: flink.subsystem.compiler_query_code
  frames: ^org\.codehaus\.janino\.|^org\.codehaus\.commons\.|~table\.runtime\.generated\.
  name: the compiler of a query's code
  advice: >-
    For a method that grows too large split the query, or lower `table.generated-code.max-length`. For a class that is
    not found look for a function's jar, or two planners.
- id: flink.subsystem.types_sql_rows
  frames: '~table\.data\.'
  name: the types of SQL rows
  advice: >-
    A value is not of its column's type, or is null: hold the table's schema against what the source or function really
    gives.
- id: flink.subsystem.times_windows_job
  frames:
  - '~streaming\.api\.windowing\.|~streaming\.runtime\.operators\.windowing\.|~api\.common\.eventtime\.'
  - '~table\.runtime\.operators\.window\.|~table\.runtime\.operators\.wmassigners\.|~cep\.'
  name: the times and windows of a job
  advice: Look at the job's WatermarkStrategy or WATERMARK, and for records whose time is missing or far off.
- id: flink.subsystem.commit_sink
  frames:
  - '~streaming\.runtime\.operators\.sink\.|~streaming\.api\.connector\.sink2\.'
  - '~streaming\.api\.functions\.sink\.TwoPhase'
  name: the commit of a sink
  advice: >-
    The task's name says which. Its target's log has why it refuses. After an upgrade see that the connector can read
    the state of the one before.
- id: flink.subsystem.format_source_sink
  frames: '~formats\.|^io\.confluent\.'
  name: the format of a source or sink
  advice: >-
    Read the record or file with another tool, and hold it against the table's schema and format. A bad one comes again
    after each restart. With a schema registry see that it answers.
- id: flink.subsystem.connector_database
  frames: '~connector\.jdbc\.|^com\.mysql\.|^org\.mariadb\.|^org\.postgresql\.|^oracle\.|^com\.microsoft\.sqlserver\.'
  name: the connector for a database
  advice: >-
    Log in from a TaskManager's host as the job's user, and hold the table's columns against the job's. The database's
    log has what it refused. Its driver belongs into `lib`.
- id: flink.subsystem.cdc_connector
  frames: '~cdc\.|^io\.debezium\.|^com\.ververica\.cdc\.|^com\.github\.shyiko\.|^org\.apache\.kafka\.connect\.'
  name: a CDC connector
  advice: *occurred_change_event_producer
- id: flink.subsystem.connector_kafka
  frames: '~connector\.kafka\.|~streaming\.connectors\.kafka\.|~kafka\.|^org\.apache\.kafka\.'
  name: the connector for Kafka
  advice: >-
    Run `bdops kafka check`. If that is well, look at the job's topics, offsets and properties, and try Kafka's console
    client with these from that host.
- id: flink.subsystem.connector_elasticsearch
  frames:
  - '~connector\.elasticsearch\.|~streaming\.connectors\.elasticsearch|~elasticsearch|~connector\.opensearch\.'
  - ^org\.elasticsearch\.|^org\.opensearch\.
  name: the connector for Elasticsearch
  advice: >-
    Run `bdops es check`, and see that the connector is for its version. A document that does not fit the mapping comes
    again after each restart.
- id: flink.subsystem.connector_doris_star_rocks
  frames: ^org\.apache\.doris\.|^com\.starrocks\.
  name: the connector for Doris or StarRocks
  advice: >-
    An error URL in the message shows the rows that it refused. Else look for the load's label in the FE's log (`bdops
    doris check`). Each sink needs its own `sink.label-prefix`, and must reach the BEs.
- id: flink.subsystem.table_format
  frames: ^org\.apache\.iceberg\.|^org\.apache\.paimon\.|^org\.apache\.hudi\.|^io\.delta\.
  name: a table format
  advice: >-
    Look at the table's history for another writer, a compaction, a cleanup or a new schema at that time, and at the
    job's checkpoints, with which it commits. Delete none of its files.
- id: flink.subsystem.client_s3
  frames:
  - ^com\.amazonaws\.|^software\.amazon\.|^org\.apache\.hadoop\.fs\.s3a\.|^com\.facebook\.presto\.hive\.s3\.
  - '~fs\.s3'
  name: the client of S3
  advice: >-
    Try the bucket from that host with Flink's `s3.*` endpoint and login. Timeouts for the pool need more connections:
    `fs.s3a.connection.maximum`, or `presto.s3.max-connections`.
- id: flink.subsystem.source_sink_files
  frames:
  - '~connector\.file\.|~streaming\.api\.functions\.sink\.filesystem\.|~api\.common\.io\.File'
  - '~api\.common\.io\.Delimited|~core\.fs\.|~runtime\.fs\.|~fs\.|~connectors\.hive\.'
  name: a source or sink of files
  advice: >-
    List that path as Flink's user from that host. Does something else move, write or delete its files, or has the path
    or the connector changed since the state was written?
- id: flink.subsystem.operator_job_code_uses
  frames: '~streaming\.api\.operators\.co\.|~streaming\.api\.operators\.async\.|~streaming\.api\.functions\.'
  name: an operator that the job's code uses
  advice: >-
    Its owner finds the place by the task's name, and the first line of the job's own code in the stack. Ask what
    changed in the jar.
- id: flink.subsystem.connector
  frames:
  - '~connector\.|~connectors\.|~streaming\.connectors\.|^org\.apache\.pulsar\.|^org\.apache\.rocketmq\.'
  - ^com\.rabbitmq\.|^com\.mongodb\.|^com\.datastax\.|^redis\.clients\.|^io\.lettuce\.|^com\.clickhouse\.
  - ^ru\.yandex\.clickhouse\.|^org\.apache\.kudu\.
  name: a connector
  advice: >-
    The task's name says to which service. Try that from a TaskManager's host with the job's options and login, read its
    log at that time, and see that the connector is made for this Flink.
- id: flink.subsystem.job_python_process
  frames:
  - '~python\.|~client\.python\.|~streaming\.api\.runners\.python\.|~table\.runtime\.operators\.python\.'
  - ^org\.apache\.beam\.
  name: a job's Python process
  advice: >-
    Python's traceback is in the log of that process. Each host needs the `python.executable` with the same apache-flink
    as the cluster, and the job's modules.
- id: flink.subsystem.running_query
  frames: '~table\.runtime\.|~table\.utils\.|~table\.functions\.|^\w+\$\d+[.$]'
  name: the running of a query
  advice: >-
    The task's name has the expressions. Look for a null, a value that a cast or function does not take, or an update
    where it expects inserts. Such a row comes again after each restart.
- id: flink.subsystem.reporter_metrics
  frames: '~metrics\.|~runtime\.metrics\.|^io\.prometheus\.'
  name: a reporter of metrics
  advice: >-
    Look at `metrics.reporter.*`, its jar in `plugins`, and its port: each process of a host needs its own. Jobs mostly
    go on.
- id: flink.subsystem.job_manager_list_jobs
  frames:
  - '~runtime\.dispatcher\.|~runtime\.rest\.handler\.job\.(?!JobSubmit)|~runtime\.rest\.handler\.legacy\.'
  - '~streaming\.api\.operators\.collect\.'
  name: the JobManager's list of jobs
  advice: >-
    `bdops flink jobs` shows whether this cluster has that job, and in which state. The JobManager's log has the rest
    under the job's id. Ended jobs are forgotten, and without HA all at a restart.
- id: flink.subsystem.answer_call_rest_api
  frames: '~runtime\.rest\.handler\.(?!job\.JobSubmit)'
  name: the answer to a call of the REST API
  advice: >-
    Mostly a browser or script asks for a job, TaskManager or operation that is gone, as after a new leader. That harms
    no job. Else try the call with `curl -v`.
- id: flink.subsystem.submission_job
  frames:
  - '~client\.(?!program\.rest\.)|~core\.execution\.|~runtime\.rest\.handler\.job\.JobSubmit'
  - '~runtime\.webmonitor\.handlers\.Jar|~streaming\.util\.|~api\.dag\.|~streaming\.api\.graph\.'
  - '~streaming\.api\.environment\.|~streaming\.api\.datastream\.'
  name: the submission of a job
  advice: >-
    Look at the command's options (`-t`, `-c`, `-m`), at the jar's manifest, and whether jar, flink-clients and cluster
    are of one version. `flink info JAR` builds the job without running it.
- id: flink.subsystem.rest_api
  frames: '~runtime\.rest\.|~runtime\.webmonitor\.|~client\.program\.rest\.'
  name: the REST API
  advice: >-
    Try `curl -v` on `/overview` at `rest.address` and `rest.port`, compare the versions of client and cluster, and read
    the JobManager's log. Uploads need `web.tmpdir`, which a cleaner of /tmp deletes.
- id: flink.subsystem.job_own_code_library_brings
  foreign: true
  name: the job's own code, or a library that it brings
  advice: >-
    Give its owner the stack. If it fails at the same place after each restart, it is a record or the jar; if it calls a
    service, read that one's log.
- id: flink.subsystem.flink_own_code
  weak_pattern: '~(?!util\.|shaded\.)[\w.$]+\.[a-z<][\w$>]*$'
  name: Flink's own code
  advice: >-
    See in the JobManager's log whether another `to FAILED` came before it. If not, ask what changed in the job or in
    Flink since its last good run, and search Flink's tracker for that method.

subsystem_leads:
- id: flink.lead.mostly_follows_another_error_cancel
  pattern: (?:is|was|already|been) (?:already )?(?:closed|released|destroyed|unregistered|shut down)
  requires: (?m)\A(?:(?!^org\.apache\.[\w.$<>]+$)[\s\S])*^org\.apache\.flink\.runtime\.
  advice: 'That mostly follows another error, or a cancel: find the first `to FAILED` in the JobManager''s log.'

subsystem_notes:
- id: flink.note.came_restore_keep_state_try
  frames: \.(?:restoreState\w*|restoreSavepoint|restoreLatestCheckpoint\w*|tryRestore\w+|createAndRestore|streamOperatorStateContext|restoreWriter|restoreEnumerator|resetToCheckpoint)$(?<!restoreStateAndGates)
  advice: >-
    It came at a restore. Keep that state, and try the jar and version that wrote it: if they read it, what changed is
    the cause. If not, try an older one.
- id: flink.note.came_commit_after_checkpoint_restore
  frames: \.(?:notifyCheckpointComplete\w*|commitAndEmitCheckpoints)$
  advice: >-
    It came at the commit after a checkpoint. A restore repeats that commit: to drop the sink's state loses rows.
- id: flink.note.came_during_checkpoint_sinks_flush
  frames: \.(?:snapshotState|prepareSnapshotPreBarrier)$|\.AsyncCheckpointRunnable\.
  advice: It came during a checkpoint, when sinks flush and state is written.
- id: flink.note.came_task_opened_before_any
  frames: \.initializeStateAndOpenOperators$
  advice: 'It came while the task opened, before any record: look at its settings, its state and what it connects to.'
- id: flink.note.came_job_manager_where_source
  frames: \.(?:SourceCoordinator\w*|ExecutorNotifier)[.$]
  advice: 'It came on the JobManager, where a source lists what to read: try that from its host, with its login.'
- id: flink.note.came_job_manager_set
  frames: \.(?:JobMaster\.<init>|DefaultExecutionGraphBuilder\.)
  advice: 'It came on the JobManager as it set the job up: no task ran, so the TaskManagers'' logs have nothing.'
- id: flink.note.came_client_which_own_conf
  frames: \.(?:CliFrontend|FlinkYarnSessionCli|SqlClient)\.main$
  advice: >-
    It came in the client, which has its own `conf`, `lib` and login. It finds the cluster by `-m`, `rest.address`, HA,
    or a /tmp/.yarn-properties-USER that an old session left.
