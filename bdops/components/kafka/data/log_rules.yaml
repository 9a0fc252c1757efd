# The messages of Kafka's logs that bdops knows, a server's or a client's. `readings/log_texts.py` says how they are written.
#
# The texts are those of 0.10 to 4.1 (`KafkaServer`, `KafkaRaftServer`, `LogManager`, `MetaPropertiesEnsemble`,
# `BrokerLifecycleManager`, `SocketServer`, `KafkaRaftClient`, `ShutdownableThread`, `LogDirFailureChannel`, `NetworkClient`).

fragments:
  ENDED: (Encountered fatal fault|Exiting Kafka due to fatal|Fatal error during \w+ startup|in thread \"main\")

# Why a process ends or does not serve yet, the surest first.
fatal:
- id: kafka.being_used_another_process
  contains: [being used by another process, AccessDeniedException]
  pattern: '(being used by another process|AccessDeniedException: [A-Za-z]:\\)'
  meaning: Windows does not let it rename or delete files that are open.
  advice: >-
    Kafka's servers are not made for Windows: run them on Linux, in WSL 2 or in a container. To start it once more, move
    the folders that end on `-delete` out of `log.dirs`. It fails again when a topic is deleted, or old records.
# Kafka itself may look for files of a topic that it deletes. The metadata are no partition to copy anew.
- id: kafka.no_such_file
  contains: [NoSuchFileException, Failed to change the log file suffix]
  pattern:
  - 'NoSuchFileException: (?!/tmp/|\S*-delete/|\S*/__cluster_metadata-)\S+-\d+/\S+'
  - Failed to change the log file suffix
  meaning: Files of its logs are gone, which Kafka did not delete.
  advice: >-
    Was that topic deleted just then? Only start the broker again. Else see that the disk is still mounted, and whether
    a person or a job that cleans up deletes there: stop that, and set `retention.ms` to keep less. Is the partition in
    sync elsewhere (`bdops kafka partitions`)? Then stop this broker, move its folder out of `log.dirs`, and start it:
    it is copied anew. If not, keep what is left.
- id: kafka.getting_chain
  contains: [' getting chain', No certificate matches private key]
  pattern: (Error [^\n]* getting chain|No certificate matches private key)
  meaning: Its start script cannot make a keystore of its certificate.
  advice: >-
    The line says why. Expired: renew it (one of Strimzi's own: annotate the Secret `NAME-cluster-ca-cert` with
    `strimzi.io/force-renew=true`), and look why nobody did. Issuer: the certificates of all authorities belong into the
    file, too.
- id: kafka.keeper_error_code_no_auth
  contains: [KeeperErrorCode = NoAuth, KeeperErrorCode = InvalidACL, 'return code: NOAUTH']
  meaning: 'ZooKeeper lets it log in, and not write: the znodes belong to another user.'
  advice: >-
    Start it with the login that it had before: the section `Client` of its JAAS file, on all brokers the same. Without
    any login `zookeeper.set.acl` must be false. To change who owns the znodes: `zookeeper-security-migration.sh`.
- id: kafka.javaagent_failed
  contains: ['-javaagent failed', java.lang.instrument ASSERTION FAILED, agent library failed to init]
  meaning: A Java agent did not start, as a rule that of the monitoring, and Kafka ended with it.
  advice: >-
    The lines above say why: its file is missing, its settings are wrong, or its port is taken (`ss -ltnp`). To have the
    broker back at once take `-javaagent:...` out of `KAFKA_OPTS`, and start it. Its data are well.
- id: kafka.dub_ensure
  contains: [/dub ensure]
  pattern: /dub ensure[^\n]* FAILED
  meaning: Its container lacks a variable that it needs.
  advice: >-
    The line names it. With KRaft set `KAFKA_PROCESS_ROLES` and `CLUSTER_ID` too: without them the image asks for
    ZooKeeper.
- id: kafka.no_ca_found_thus_exiting
  contains: [No CA found. Thus exiting, No CA matching the server certificate]
  meaning: Its certificate was signed by an older CA than the one of its cluster now (Strimzi).
  advice: >-
    Restart no other pod: it would not come back either. The operator makes the new certificates, and its own log says
    why it did not: then restart the operator. Did you replace the CA yourself? Then raise the annotation
    `strimzi.io/ca-cert-generation` of its Secret by one, and for a new key `strimzi.io/ca-key-generation` too.
- id: kafka.error
  contains: [ERROR ==>]
  meaning: A setting of its image is missing or wrong, as the line says (Bitnami).
  advice: >-
    Correct that variable in the container's environment. `ALLOW_PLAINTEXT_LISTENER=yes` lets everybody in who reaches
    the port.
- id: kafka.received_cluster_authorization_error
  contains: [Received cluster authorization error in response]
  meaning: 'The controllers do not let it in: the name of its login is none of their `super.users`.'
  advice: >-
    Put the names under which the servers log in to each other into `super.users` of all: with TLS `User:CN=...`, the
    certificate's whole subject. Has the controllers' listener no login? Then give it one (SASL or TLS): else all who
    reach it are `User:ANONYMOUS`.
- id: kafka.current_metadata_version
  contains: [in the current MetadataVersion, does not support the cluster MetadataVersion]
  meaning: One of its settings needs a newer `metadata.version` than the cluster has.
  advice: >-
    The line names the setting. Do all servers run the new release? Then `kafka-features.sh upgrade --metadata VERSION`.
    If not, take the setting back on this server until they do. Several folders in `log.dirs` need 3.7.
- id: kafka.configured_broker_id
  contains: [Configured broker.id, Configured node.id, Stored node id]
  pattern: (Configured (broker|node)\.id|Stored node id).*doesn't match
  meaning: Its data were written by a server with another number.
  advice: >-
    Was the disk of another server mounted? Then mount its own. Else set `node.id` (with ZooKeeper `broker.id`) back to
    the stored number. Do not empty `log.dirs`, though the message offers it: that may be the last copy.
- id: kafka.inconsistent_cluster_id
  contains: [InconsistentClusterIdException, Invalid cluster.id in]
  pattern: (InconsistentClusterIdException.*stored clusterId|Invalid cluster\.id in)
  meaning: Its data are of another cluster.
  advice: >-
    Was another disk mounted? Then mount its own. Does `zookeeper.connect` name another ensemble, or another path in it?
    Set it back. If neither, ZooKeeper lost its data: restore them before a broker starts. Do not remove
    `meta.properties`: the broker would join a cluster without its topics.
- id: kafka.broker_metadata_not_consistent_across_log
  contains: [BrokerMetadata is not consistent across log.dirs, Duplicate directory ID]
  meaning: The `meta.properties` of its folders do not belong together.
  advice: >-
    Compare them: `grep . DIR/meta.properties`. Another `node.id` or `cluster.id`: mount the disk that belongs there.
    Does `directory.id` alone differ? Then a newer Kafka wrote them: start that release again. Is it the same in two?
    Then one folder is a copy: take it out of `log.dirs`. Delete no data.
- id: kafka.acl_authorizer_configure
  contains: [AclAuthorizer.configure, kafka.security.auth]
  pattern:
  - NullPointerException(\n[^\n]*){1,6}?AclAuthorizer\.configure
  - 'ClassNotFoundException: kafka\.security\.auth'
  meaning: '`authorizer.class.name` names a class that needs ZooKeeper, or that this release does not have.'
  advice: >-
    With KRaft set `authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer` on all brokers and
    controllers, with ZooKeeper `kafka.security.authorizer.AclAuthorizer`. Do not leave it out: then everybody may do
    all.
- id: kafka.no_readable_meta_properties_files_found
  contains: [No readable meta.properties files found, No `meta.properties` found in]
  meaning: Its folders are not formatted, or their disk is not mounted.
  advice: >-
    Look first: is the disk of `log.dirs` and `metadata.log.dir` mounted? Does a partition wait for this broker (`bdops
    kafka partitions --offline`)? Then see KAFKA_OFFLINE_PARTITIONS first: started empty it may lead, and the other
    replicas drop their records. Only a server that is new, or has a new disk, is formatted: `kafka-storage.sh format -t
    ID -c server.properties`, where ID is the `cluster.id` in `meta.properties` of another server, never a random one.
    Controllers one at a time: when most are empty, all topics are forgotten. Are the folders of partitions there, and
    only that file is gone? Delete none, and put the file back from a backup.
- id: kafka.found_unexpected_version
  contains: [Found unexpected version in]
  meaning: Its folders were formatted for KRaft, and it starts with ZooKeeper.
  advice: >-
    Was the cluster moved to KRaft? Then start it with `process.roles`, as the others. In the middle of the move: set
    `zookeeper.metadata.migration.enable=true`. Delete no data.
- id: kafka.missing_required_configuration_process_roles
  contains: [Missing required configuration "process.roles"]
  meaning: This release knows no ZooKeeper, and its settings have no `process.roles`.
  advice: >-
    Did it run with ZooKeeper? Go back to the release before: the cluster must be moved to KRaft with Kafka 3.9 first.
    Do not format its folders.
- id: kafka.no_metadata_version
  contains: [No MetadataVersion with, but this controller only supports versions, MetadataParseException]
  meaning: Its Kafka is older than the cluster's metadata.
  advice: >-
    Start it with the newest release that the cluster has run. `metadata.version` does not go back (`kafka-features.sh
    describe`). Do not format its folders.
- id: kafka.failed_acquire_lock_file
  contains: [Failed to acquire lock on file .lock]
  meaning: Another process has its folders.
  advice: >-
    `fuser -v DIR/.lock` on its host shows which: often an old Kafka that has not ended. Stop that one. On a shared disk
    it may be another host or pod. Do not delete `.lock`: two must not write there.
- id: kafka.unwritable_metadata
  contains: [UnwritableMetadataException]
  meaning: The cluster's `metadata.version` has no place for something in the metadata.
  advice: >-
    Known of upgrades to 3.7.0: install 3.7.1 or later, on the controllers first. Do not format any, and raise
    `metadata.version` only when all run the new release.
- include: os.disk_full
  also_contains: [Disk quota exceeded, There is not enough space on the disk]
  advice: &disk_full >-
    Enlarge its volume (or quota), or free what is not Kafka's data on it: its own text logs (kafkaServer-gc.log,
    server.log) may be what is large. Empty one that is open with `truncate -s 0`, as to delete it frees nothing. Does
    `df -h` show room? Then `df -i`. Else, while the broker is stopped, move the folder of a partition that is in sync
    elsewhere (`bdops kafka partitions`) to another disk. Delete no segment files, and not `__cluster_metadata-0`. Once
    it runs: `retention.bytes` counts for each partition, not for the disk.
- id: kafka.unsafe_memory_access_operation
  contains: [unsafe memory access operation, SIGBUS]
  meaning: 'It could not write to a file that it has mapped into memory: a disk is full, or fails.'
  advice: >-
    On its host: `df -h` of its folders, and `dmesg -T`. Full? Enlarge the volume, or free what is not Kafka's data on
    it. Does the disk fail? Replace it, after `bdops kafka partitions --under-replicated`. Then restart the broker:
    until then such writes go on failing.
- include: os.system_file_limit
- include: os.too_many_open_files
  advice: &too_many_open_files >-
    Nothing is lost: {MORE_FILES}. Each segment of a log takes three files, each connection one.
- id: kafka.map_failed
  contains: [Map failed]
  meaning: 'The kernel gives it no more memory maps: it is not out of memory.'
  advice: >-
    On its host: `sysctl -w vm.max_map_count=1000000`, and the same in /etc/sysctl.d. Then start it. A larger heap does
    not help. Each segment of a log takes two maps.
- id: kafka.cannot_reserve
  contains: [Cannot reserve, OutOfMemoryError]
  pattern: Cannot reserve (3692\d{5}|1195725\d{3}|1347375\d{3}) bytes
  meaning: A client speaks TLS or HTTP to a listener without it, and the first letters were taken for a length.
  advice: >-
    Set `socket.request.max.bytes` back to 104857600, its default, so that such clients are refused, and restart the
    server. More memory does not help.
- include: jvm.thread_limit
- id: kafka.log_truncation_not_allowed
  contains: [log truncation is not allowed]
  meaning: It has records that the leader of a partition lacks, and ended rather than delete them.
  advice: >-
    The leader came back with less: after an unclean election, or with a lost disk. Delete nothing: copy the partition's
    folder of this broker first, it may have the most. To give up what the leader lacks, set
    `unclean.leader.election.enable=true` for that topic alone, start this broker, and remove the setting.
- include: jvm.heap_unavailable
  advice: 'Look who has it: `free -g`, `ps aux --sort=-rss | head`. Lower `KAFKA_HEAP_OPTS` or add memory.'
- include: jvm.out_of_memory
  contains: [OutOfMemoryError]
  pattern: 'OutOfMemoryError(?!: (unable to create|Map failed))'
  advice: &out_of_memory >-
    Raise the heap (`KAFKA_HEAP_OPTS="-Xms6g -Xmx6g"`) and the limit of its container together, and restart it. Leave
    half of the host's memory to the page cache. Full again soon? Look for a program that opens a new producer for each
    record.
- include: os.killed
  advice: >-
    `dmesg -T | grep -i oom` on its host tells. Its limit must leave room beside the heap: at least 2 GB more. Nothing
    there? Then a health check killed it, or a stop that waited too little: raise that time (`TimeoutStopSec`,
    `terminationGracePeriodSeconds`). At its next start it reads its logs, which takes time.
- include: os.address_not_local
  contains: [Cannot assign requested address, Unresolved address]
  pattern: failed to bind to .*(Cannot assign requested address|Unresolved address)
  advice: Write `listeners=NAME://:9092`, without an address. What clients are to call goes to `advertised.listeners`.
- include: os.port_in_use
  also_contains: [Port already in use]
  advice: >-
    `ss -ltnp` on its host shows who has it. Is it a Kafka that serves? Then it runs already: start no second one. Is it
    an old one that has not ended? Stop that one first. Was it one of Kafka's tools that failed, in a shell with
    `JMX_PORT`? `unset JMX_PORT` there.
- id: kafka.not_form_topic_partition
  contains: [is not in the form of topic-partition]
  meaning: A folder in `log.dirs` is not Kafka's.
  advice: >-
    Look into that folder first. Has it this broker's own partitions and `meta.properties`? Then leave it: `log.dirs` or
    the mount is one level too high, correct that. Is it ZooKeeper's (`version-2`)? Move it only with its dataDir, while
    that server is stopped. Neither? Move the folder that the message names elsewhere. `lost+found` of a disk is empty
    as a rule: `rmdir` it. Do not point `log.dirs` away from a broker's data.
- id: kafka.duplicate_log_directories
  contains: [Duplicate log directories]
  meaning: A partition is there twice, as a disk failed while it was moved between disks.
  advice: >-
    Move one of the two folders that the message names out of `log.dirs`, that of the disk that failed, and start it.
    Keep it until the partition is in sync: `bdops kafka partitions`.
- id: kafka.no_such_file_tmp
  contains: ['NoSuchFileException: /tmp/']
  meaning: Its data are in /tmp, and the host cleans up there.
  advice: >-
    Take `log.dirs` out of /tmp: stop it, copy what is left to a disk that lasts, set `log.dirs`, start it. What other
    brokers have is copied from them.
- include: os.disk_failed
  also_contains: [Read-only file system, Structure needs cleaning]
  advice: >-
    `dmesg -T` on its host tells of the disk. Repair or replace it, then start the broker. See before that other brokers
    have its partitions in sync (`bdops kafka partitions --under-replicated`): if not, copy what can still be read.
# Connections fail in the same words.
- id: kafka.stale_file_handle
  contains:
  - Stale file handle
  - No locks available
  - '.lock: Invalid argument'
  - Device or resource busy
  - Transport endpoint is not connected
  - Host is down
  - Remote I/O error
  - /.nfs0
  pattern:
  - Stale file handle
  - No locks available
  - '\.lock: Invalid argument'
  - Device or resource busy
  - Remote I/O error
  - /\.nfs0
  - '(?<!ConnectException: )(?<!SocketException: )(Transport endpoint is not connected|Host is down)'
  meaning: Its data are on a network disk that does not do what Kafka needs.
  advice: >-
    Mount it again, and start the broker. NFS fails so again and again: plan to move the data to a block device or a
    local disk, one broker after the other.
- id: kafka.permission_denied
  contains: [AccessDeniedException, Permission denied, ' writable] FAILED']
  meaning: It may not write to its folders.
  advice: >-
    Somebody started it as root before, or its user changed: `chown -R` the folders of `log.dirs` to the user that runs
    it. On Kubernetes set `fsGroup`.
- id: kafka.io_could_not_read_file
  contains: ['IOException: Could not read file', is not a readable log directory]
  meaning: It may not read its own files.
  advice: >-
    `ls -ld` on the path in the line. Did its user change, as with a new image? Then `chown -R` the folders of
    `log.dirs` and `metadata.log.dir` to the user that runs it, on Kubernetes set `fsGroup`. Delete nothing.
- id: kafka.timed_out_waiting_connection_state
  contains:
  - Timed out waiting for connection while in state
  - Unable to connect to zookeeper server within
  - Timed out waiting for connection to Zookeeper
  meaning: It does not reach ZooKeeper.
  advice: >-
    `bdops zk check` says whether that serves. If so, compare `zookeeper.connect`, and try from this host: `nc -vz HOST
    2181`. A slow one: raise `zookeeper.connection.timeout.ms`.
- id: kafka.zookeeper_client_auth_failed
  contains: [ZooKeeperClientAuthFailedException]
  meaning: ZooKeeper does not accept who it is.
  advice: Compare the section `Client` of its JAAS file with ZooKeeper's. With Kerberos look at keytab and clock.
- id: kafka.zookeeper_broker_number_belongs
  contains: [Error while creating ephemeral at /brokers/ids]
  pattern: creating ephemeral at /brokers/ids[^\n]*owner '(0|0x0)' does not match
  meaning: ZooKeeper has a broker with its number that belongs to no session, as after a restore by a tool.
  advice: >-
    Nobody else will remove it. See first that no broker with this number runs, and that `zkCli.sh stat /brokers/ids/N`
    shows `ephemeralOwner = 0x0`. Then `zkCli.sh delete /brokers/ids/N`, and start this one. Does `/controller` show
    `0x0` too? Then delete that as well: it came back in the same way.
- id: kafka.broker_already_registered_path
  contains: [Error while creating ephemeral at /brokers/ids, A broker is already registered on the path]
  pattern: (creating ephemeral at /brokers/ids[^\n]*(already exists|NODEEXISTS)|A broker is already registered)
  meaning: ZooKeeper still has a broker with its number.
  advice: >-
    Wait for `zookeeper.session.timeout.ms` (6 to 18 seconds), and start it again. If it stays so, another broker runs
    with the same `broker.id`: correct that. Do not delete the znode.
- id: kafka.data_id_another_cluster
  contains: [INCONSISTENT_CLUSTER_ID]
  meaning: Its data have the id of another cluster than the controllers that it asks.
  advice: >-
    Compare `cluster.id` in the `meta.properties` of its folders with the other servers'. Is it another cluster's disk,
    or does `controller.quorum.voters` (`controller.quorum.bootstrap.servers`) name other controllers? Correct that.
    Format only a server that never had data.
- id: kafka.because_controller_returned_error
  contains: [because the controller returned error UNSUPPORTED_VERSION]
  meaning: The controllers refuse it, as its Kafka does not fit the cluster's `metadata.version`.
  advice: >-
    Install the release that the other brokers run: `bdops kafka status`. The active controller's log has the versions.
- id: kafka.because_controller_returned_error_duplicate
  contains: [because the controller returned error DUPLICATE_BROKER_REGISTRATION]
  min_count: 9
  meaning: Another broker runs with its number.
  advice: >-
    Look for a second process with the same `node.id`, on this host and on others, and stop the one that is not meant to
    be. After a crash alone it is over in `broker.session.timeout.ms`.
- id: kafka.unable_register_controller_quorum
  contains: [unable to register with the controller quorum]
  meaning: It found no active controller that takes it, and gave up.
  advice: >-
    `bdops kafka check` (KAFKA_QUORUM) says whether there is one. If so, try from this host: `nc -vz CONTROLLER 9093`,
    and compare `controller.quorum.voters` (`controller.quorum.bootstrap.servers`) and the security of the controllers'
    listener. Then start it.
- id: kafka.cannot_connect_server_ssl_engine
  contains: [can't connect to a server SSLEngine]
  meaning: It does not accept its own certificate.
  advice: >-
    Its truststore must have the authority of its keystore, and the certificate must be good for servers and clients
    (`extendedKeyUsage`), name the host, and not have expired: `keytool -list -v -keystore FILE`.
- id: kafka.failed_load_ssl_keystore
  contains: [Failed to load SSL keystore, Failed to load PEM SSL keystore, password was incorrect]
  meaning: It cannot read its keystore or truststore.
  advice: >-
    Try it as Kafka's user: `keytool -list -keystore FILE`. Compare `ssl.keystore.password`, `ssl.key.password` and
    `ssl.keystore.type`.
- id: kafka.entry_jaas_configuration
  contains: [entry in the JAAS configuration, the client is being asked for a password, LoginException]
  meaning: It has no login of its own, or that is refused.
  advice: >-
    Does `-Djava.security.auth.login.config` name a file with the section `KafkaServer`, or is
    `listener.name.NAME.MECHANISM.sasl.jaas.config` set? With Kerberos: `kinit -kt KEYTAB PRINCIPAL` as its user.
- include: jvm.wrong_java_version
  also_contains: [Unrecognized VM option, Could not create the Java Virtual Machine]
  advice: >-
    Kafka 4 needs Java 17 for servers, 3.x Java 8 or later. An option that this Java does not know: take it out of
    `KAFKA_OPTS`, `KAFKA_JVM_PERFORMANCE_OPTS` or `KAFKA_GC_LOG_OPTS`.
- id: kafka.requirement_failed
  contains: [ConfigException, requirement failed, No security protocol defined for listener]
  pattern: '{ENDED}{THROWN}(?P<said>ConfigException: |requirement failed: |No security protocol)'
  meaning: A setting is wrong, which the line names.
  advice: >-
    Correct it in server.properties, and compare with a broker that runs. In a container it comes from a variable
    `KAFKA_...`. Change neither `log.dirs` nor `node.id` on a server with data.
- id: kafka.there_error_one_threads_during_logs
  contains: [There was an error in one of the threads during logs loading, Error while loading log dir]
  pattern: (There was an error in one of the threads during logs loading|Error while loading log dir){DEEPEST}
  meaning: It cannot read the data of a partition.
  advice: >-
    The log names the partition. Is it in sync on another broker (`bdops kafka partitions`)? Then move its folder out of
    `log.dirs`, start the broker, and it is copied anew. If not, copy the folder first, and delete nothing.
- id: kafka.error_reading_quorum_status
  contains:
  - Error while reading the Quorum status
  - CorruptRecordException
  - Found duplicate TopicRecord
  - Error loading metadata log record
  pattern:
  - Error while reading the Quorum status
  - __cluster_metadata.*CorruptRecord
  - Found duplicate TopicRecord
  - Error loading metadata log record
  meaning: Its copy of the cluster's metadata is broken, or of another history than the others'.
  advice: >-
    Delete nothing. Copy `__cluster_metadata-0` of all controllers first. `bdops kafka check` (KAFKA_QUORUM) says
    whether the others have a leader with a majority. Only then stop this one, move its `__cluster_metadata-0` away, and
    start it: it copies all from the leader.
- id: kafka.shutdown_broker
  contains: [Shutdown broker because, Halting broker because dir, I/O error in metadata log directory]
  meaning: All its data folders have failed, or the one that has the metadata.
  advice: >-
    The lines before say why: `bdops host look HOST`. Are the disks mounted, and do they belong to Kafka's user? `dmesg
    -T` tells of a broken one. See that other brokers have its partitions in sync before you empty or replace it.
- id: kafka.fatal_error_detected_runtime
  contains: [fatal error has been detected by the Java Runtime]
  crash_frame: '{JAVA_FRAME}'
  meaning: Java itself crashed.
  advice: >-
    `hs_err_pid*.log`, where it was started, names the library in the line `Problematic frame`. Often it is an agent in
    `KAFKA_OPTS`, or the one for snappy or zstd on Alpine: take the agent out, or another build of Java. Its data are as
    after a hard stop.
- id: kafka.kafka_server_still_starting_up
  contains: ['Kafka server is still starting up, cannot shut down']
  meaning: Something ended it before it was up.
  advice: >-
    After a hard stop it reads its logs for minutes, or hours. Let nothing end it meanwhile: raise `TimeoutStartSec` of
    its unit, or give the pod a `startupProbe`.
- id: kafka.different_voter_set_read_state_file
  contains: [is different from the voter set read from the state file]
  meaning: Its `controller.quorum.voters` names other controllers than before.
  advice: >-
    Give it, and all others, the former list, which is the second one in the line, and start it. That list adds no
    controller to those that run: let new servers be brokers only (`process.roles=broker`), or from Kafka 3.9 on, with
    `kraft.version` 1, use `kafka-metadata-quorum.sh add-controller`. Do not wipe the file that the line speaks of: it
    has whom this controller voted for.
- id: kafka.waiting_controller_acknowledge_we_caught_up
  contains: [while waiting for the controller to acknowledge that we are caught up]
  meaning: It was ended before it had caught up with the controllers.
  advice: >-
    Its data are whole. `bdops kafka check`: do the controllers have a leader? If not, bring that back first. If so,
    something ends it too early: a liveness probe, or the time that its service manager gives it to start. Give it
    longer.
- id: kafka.ended_name_does_not_resolve
  contains: [Encountered fatal fault, Exiting Kafka due to fatal exception, Fatal error during, ' in thread "main"']
  pattern: '{ENDED}{THROWN}(?P<said>UnknownHostException)'
  meaning: It ended as a name does not resolve on its host.
  advice: >-
    On its host `getent hosts NAME` must find the name in the line, and what `hostname` prints. Mend DNS, /etc/hosts or
    the name in its settings, and start it.
- include: jvm.heap_too_small
- include: jvm.cgroups_unreadable
- id: kafka.unexplained_exit
  contains: [Encountered fatal fault, Exiting Kafka due to fatal exception, Fatal error during, ' in thread "main"']
  pattern: '{ENDED}{DEEPEST}'
  is_catch_all: true
  meaning: It ended with an error.
  advice: >-
    The line names the cause. Start it once more. If it ends again, keep its data as they are: does its Kafka have the
    release of the others? Look for the line in Kafka's issues.
- id: kafka.recovering_unflushed_segment
  contains:
  - Recovering unflushed segment
  - Attempting recovery for all logs
  - since no clean shutdown file was found
  - ound a corrupted index file
  resolved_by: Starting log cleanup with a period
  meaning: It starts, and reads its logs after a hard stop.
  advice: >-
    Wait: it opens its port when that is done. A restart begins it anew. Is it restarted again and again? Give the pod's
    liveness probe, or what else watches it, more time. `num.recovery.threads.per.data.dir` makes the next time faster.
    Is it so after each restart? Then it is killed before it has stopped: raise `TimeoutStopSec` or
    `terminationGracePeriodSeconds`, and see that SIGTERM reaches Java, and not only a script.
- id: kafka.terminating_process_signal_sigterm
  contains: [Terminating process due to signal SIGTERM, Terminating process due to signal SIGINT]
  resolved_by: kafka:type=kafka.Log4jController
  meaning: 'It was told to stop: by a person, its service manager or Kubernetes.'
  advice: >-
    Is nobody at work on it? Then start it: `bdops kafka start HOST`. Ended again? See the log of its service manager,
    and the pod's probes.
- include: os.stopped
- id: kafka.repeated_too_quickly
  contains: [repeated too quickly]
  meaning: It ended, and these lines do not say why.
  advice: >-
    Its own log does: the newest `server.log`, else `kafkaServer.out`, in `LOG_DIR`, often /var/log/kafka. `bdops kafka
    log FILE` explains it.

# Why one that runs does not join, or drops out.
not_joining:
- include: kafka.data_id_another_cluster
- id: kafka.inconsistent_voter_set
  contains: [INCONSISTENT_VOTER_SET, INVALID_VOTER_KEY]
  meaning: The controllers have different lists of who votes.
  advice: >-
    Give all servers the same `controller.quorum.voters`. No controller can be added by that list alone while others run
    with the old one: let new servers be brokers only (`process.roles=broker`). From Kafka 3.9 on, with `kraft.version`
    1, `kafka-metadata-quorum.sh add-controller` adds one. Do not format any that has data.
- id: kafka.insufficient_remaining_votes_become_leader
  contains: [Insufficient remaining votes to become leader]
  min_count: 15
  needs_peers_up: true
  meaning: The other controllers do not elect it, as their metadata are newer, or they have a leader.
  advice: >-
    One of those that the line names must lead. `bdops kafka check` (KAFKA_QUORUM) says whether one does. If not, they
    do not hear each other: try `nc -vz CONTROLLER 9093` from each to each, and compare `controller.quorum.voters`. Do
    not format any.
- id: kafka.request_timeout
  contains: [due to request timeout, '|REQTMOUT|']
  meaning: Another server takes its calls, and does not answer in time.
  advice: >-
    The line has its number. Was it just stopped hard? Then no harm. Else it is overloaded, or hangs: on its host look
    at the CPU (other virtual machines too), the disks (`iostat -x 5`) and the garbage collection. If all are idle, its
    threads are busy: raise `num.network.threads` and `num.io.threads`.
- id: kafka.socket_connection_setup_timeout
  contains: [due to socket connection setup timeout, 'SocketTimeoutException: Failed to connect within']
  meaning: It calls another server, and nothing comes back.
  advice: >-
    The line has its number. Its host is down, or a firewall drops the packets: try `nc -vz HOST PORT` from this host,
    with the address that the other one advertises.
- id: kafka.still_do_not_know_high_water
  contains: [still don't know the high water mark]
  min_count: 20
  needs_peers_up: true
  meaning: It finds no active controller.
  advice: >-
    `bdops kafka check` (KAFKA_QUORUM) says how many controllers are missing: start those. Do all run? Then open 9093
    between them, and compare `controller.quorum.voters` on all.
- id: kafka.completed_transition_unattached
  contains: [Completed transition to Unattached, Election has timed out, Election timed out before]
  min_count: 15
  needs_peers_up: true
  meaning: The controllers elect a leader again and again, or find none.
  advice: >-
    `bdops kafka check` (KAFKA_QUORUM) says how many controllers are missing: start those. Do all run? Then they do not
    hear each other in time: try `nc -vz CONTROLLER 9093` from each to each, and look for slow disks, full CPUs and long
    garbage collections. If that cannot be helped, raise `controller.quorum.fetch.timeout.ms` and
    `controller.quorum.election.timeout.ms` on all. Do not format any.
- id: kafka.active_controller_appears_node
  contains: [The active controller appears to be node]
  pattern: QuorumController id=(\d+)\].*The active controller appears to be node \1\b
  min_count: 50
  needs_peers_up: true
  meaning: 'It was elected as the controller, and cannot take over: too few of the other voters follow it.'
  advice: >-
    Compare `controller.quorum.voters` and `cluster.id` (in `meta.properties`) on all controllers: after some were
    added, old and new ones may have different lists. Stop the new ones first: if they are a majority, they can elect an
    empty one, and all topics are forgotten. Give all the same list, the one from before. `bdops kafka check`
    (KAFKA_QUORUM) says who has a vote. Do not format any that has data.
- id: kafka.authorizer_not_ready
  contains: [AuthorizerNotReadyException, Unexpected error UNKNOWN_SERVER_ERROR in]
  pattern: (AuthorizerNotReadyException|RaftManager .*Unexpected error UNKNOWN_SERVER_ERROR in (VOTE|FETCH))
  min_count: 10
  needs_peers_up: true
  meaning: 'The controllers refuse each other: they have no ACLs before one of them leads.'
  advice: >-
    `super.users` of all servers must have the names under which they log in to each other: with TLS `User:CN=...`, the
    certificate's whole subject. `User:*` is none. Without a login they are `User:ANONYMOUS`, as all such clients are:
    so let the controllers log in. Then restart them.
- id: kafka.logs_controllers_scram_they_know
  contains: [failed authentication due to]
  pattern: \[RaftManager .*failed authentication due to.*SCRAM
  min_count: 3
  needs_peers_up: true
  meaning: It logs in to the controllers with SCRAM, and they know no users before one of them leads.
  advice: >-
    `bdops kafka check` (KAFKA_QUORUM) says whether one leads. If so, compare its user and password. Else set
    `sasl.mechanism.controller.protocol=PLAIN` with its user in the settings of the controllers' listener, or use TLS
    there, on all servers. Brokers and clients may keep SCRAM.
- id: kafka.server_not_found_kerberos_database
  contains: [Server not found in Kerberos database, LOOKING_UP_SERVER]
  meaning: Kerberos does not know the server that is called, under that name.
  advice: >-
    The name that is called must be the one in the server's principal, `kafka/HOST@REALM`: compare
    `advertised.listeners`, `sasl.kerberos.service.name` and DNS, from name to address and back.
- include: kerberos.clock_skew
- include: kerberos.stale_keytab
  contains: [Checksum failed, Specified version of key is not available]
  pattern: 'GSSException: .*(Checksum failed|Specified version of key is not available)'
- include: kerberos.no_ticket
  advice: >-
    Try as its user: `kinit -kt KEYTAB PRINCIPAL`. Its JAAS section needs `useKeyTab=true` and that keytab, so that it
    gets new tickets by itself. Then restart it.
# "PKIX path validation failed" is also of certificates that have expired.
- include: tls.untrusted_certificate
  also_contains: [unable to find valid certification path, any of the trust anchors]
  advice: >-
    Is the other side one of yours? Then the truststore lacks the authority that signed its certificate: `keytool -list
    -keystore FILE`. Add that on all servers with `keytool -importcert`, beside the old one, and restart them one by
    one. Only then give any a certificate of a new authority.
- include: tls.hostname_mismatch
  advice: >-
    Make the certificate anew with all names of `advertised.listeners`, or advertise one that it has. Do not empty
    `ssl.endpoint.identification.algorithm`: then anybody can pass for a broker.
- id: kafka.no_cipher_suites_common
  contains: [no cipher suites in common, 'alert: handshake_failure', 'alert: protocol_version']
  min_count: 3
  meaning: Two sides find no TLS version or cipher that both know.
  advice: >-
    Compare `ssl.enabled.protocols` and `ssl.cipher.suites` of both, and their Java. Often it is a keystore without a
    private key: `keytool -list` must show a PrivateKeyEntry.
- include: tls.client_certificate_missing
  also_contains: [Empty server certificate chain]
  min_count: 3
  advice: Give it a keystore, or let it call another listener. `ssl.client.auth=required` asks for it.
- id: kafka.another_server_refuses_login
  contains: [failed authentication due to]
  pattern: 'failed authentication due to: (?!SSL handshake failed)'
  min_count: 3
  meaning: Another server refuses its login.
  advice: >-
    The log has the reason, after `due to:`. SASL: compare mechanism, user and password with those of the other's
    listener; was a password changed on some servers only? In the log of a client it is the client's login.
- id: kafka.terminated_during_authentication
  contains: [terminated during authentication]
  min_count: 10
  meaning: Connections end before the login is done.
  advice: >-
    Compare `security.protocol` and the port with the listener that is called: one side may speak TLS or SASL, and the
    other not. If they fit, look for a firewall that lets no TLS through.
- id: kafka.unable_register_broker
  contains: [Unable to register broker]
  pattern: Unable to register broker .*(controller returned error (?!DUPLICATE)|authentication|API version)
  min_count: 3
  needs_peers_up: true
  meaning: The controllers refuse it.
  advice: >-
    The line has the reason. BROKER_ID_NOT_REGISTERED: the move from ZooKeeper is not done. Authentication: compare the
    security of the controllers' listener. The active controller's log says more.
- id: kafka.error_connecting_node
  contains: [Error connecting to node, Couldn't resolve server]
  pattern: (Error connecting to node{THROWN}UnknownHost|Couldn't resolve server)
  min_count: 3
  needs_peers_up: true
  meaning: The name of another server does not resolve on its host.
  advice: >-
    Mend the name in DNS or /etc/hosts. On Kubernetes the headless Service needs `publishNotReadyAddresses: true`.
- id: kafka.fencing_broker
  contains: [Fencing broker]
  min_count: 3
  meaning: The controller heard nothing from a broker in time, and fenced it.
  advice: >-
    Was it stopped on purpose? Then all is well. Else it stood still: look at its garbage collection, its disks and the
    network. Raise `broker.session.timeout.ms` only when it cannot be helped.
- id: kafka.skip_updating_isr
  contains: [skip updating ISR]
  pattern: Cached zkVersion.*skip updating ISR
  min_count: 5
  meaning: It lost its session with ZooKeeper, and does not see that others lead now.
  advice: >-
    Restart this broker once `bdops kafka can-stop` allows it: older releases do not get out of it by themselves. Then
    see `bdops zk check`.
- id: kafka.because_not_resolvable
  contains: [because it's not resolvable, 'Unable to resolve address:']
  meaning: It cannot resolve the name of a ZooKeeper server.
  advice: >-
    `getent hosts NAME` on its host must find each name in `zookeeper.connect`. On Kubernetes a pod has a name only once
    it is ready, unless its headless Service has `publishNotReadyAddresses: true`.
- id: kafka.not_heard_server
  contains:
  - have not heard from server in
  - ession 0x0 for se
  - sessionid 0x0, likely
  - KeeperErrorCode = ConnectionLoss
  - 'return code: CONNECTIONLOSS'
  meaning: It does not hear ZooKeeper in time.
  advice: >-
    Session 0x0: it never got through: compare `zookeeper.connect`, and try `nc -vz HOST 2181` from this host. Another
    number: ZooKeeper was slow (`bdops zk check`), or this broker stood still: look at its garbage collection and its
    disks.
- id: kafka.zookeeper_client_kafka_server_session
  contains: ['[ZooKeeperClient Kafka server] Session expired', 'Unable to reconnect to ZooKeeper service, session']
  min_count: 2
  meaning: It lost its session with ZooKeeper, and was out of the cluster for a while.
  advice: >-
    Look at its garbage collection and `bdops zk check`. `zookeeper.session.timeout.ms=18000` is the default from 2.5
    on; before it was 6000.

# What a server that runs suffers or refuses, the worst first.
running:
- include: os.conntrack_full
- include: jvm.full_gc
- include: os.disk_full
  also_contains: [Disk quota exceeded, There is not enough space on the disk]
  advice: *disk_full
- include: kafka.unsafe_memory_access_operation
- include: os.system_file_limit
- include: os.too_many_open_files
  advice: *too_many_open_files
- include: kafka.map_failed
- include: kafka.cannot_reserve
- include: jvm.thread_limit
- include: jvm.out_of_memory
  contains: [OutOfMemoryError]
  pattern: 'OutOfMemoryError(?!: (unable to create|Map failed))'
  advice: *out_of_memory
# When the last one fails, the broker ends.
- id: kafka.stopping_serving_logs_dir
  contains: [Stopping serving logs in dir]
  unless_followed_by: [Shutdown broker because, Halting broker because dir]
  meaning: A disk has failed, and it goes on with the others.
  advice: >-
    `bdops kafka log-dirs --offline`, and `dmesg -T` on its host. Has it the only good copy of a partition (`bdops kafka
    partitions --offline`)? Then keep its data: with an empty disk it may lead, and the other replicas drop their
    records. Repair or replace the disk, then restart the broker: a folder comes back at a start alone.
- id: kafka.invalid_version_api_key_fetch
  contains:
  - Invalid version for API key FETCH
  - 'Invalid version for API key 1: '
  - The FETCH protocol does not support version
  - Received request api key FETCH with version
  min_count: 3
  meaning: Another broker speaks a newer protocol than this one knows, and cannot copy from it.
  advice: >-
    Is an upgrade under way? Set `inter.broker.protocol.version` to the old release on the brokers that have the new
    one, restart those, and see them in sync before any other is restarted. Raise it when all run the new release. Is it
    no broker that calls? Then that client is too new: the line has its address.
# That a partition is "marked as failed" alone is of every rolling restart.
- id: kafka.processing_data_partition
  contains:
  - while processing data for partition
  - occurred during truncation for
  - rror processing data for
  - Error due to
  pattern:
  - while processing data for partition
  - occurred during truncation for
  - rror processing data for
  - \[ReplicaFetcher[^\]]*\][:,]? Error due to(?![^\n]*\n[^\n]*rror processing data)
  meaning: It gave up copying a partition, which stays out of sync.
  advice: >-
    The error is in the lines above. Mend it, then restart this broker: it does not try again by itself. Ask `bdops
    kafka can-stop` first.
- id: kafka.no_entry_found_connection
  contains: [No entry found for connection]
  meaning: It could not connect to another broker, as happens in Kafka 2.1 when that one's name does not resolve.
  advice: >-
    The line has that broker's number. Try `getent hosts NAME` here with its advertised name. Do replicas stay out of
    sync though it resolves? Restart this broker, after `bdops kafka can-stop`, and upgrade Kafka.
# Once for each partition is of every broker that was down for long, or comes with an empty disk.
- id: kafka.reset_fetch_offset_partition
  contains: [Reset fetch offset for partition]
  pattern: Reset fetch offset for partition (\S+) (?=([^\n]*\n){1,100}?[^\n]*Reset fetch offset for partition \1 )
  min_count: 20
  meaning: It begins to copy the same partitions again and again, and they stay out of sync.
  advice: >-
    Nothing is lost. It ends when a record is written to them, or another broker leads them: `bdops kafka partitions
    --under-replicated` shows who does. Known of idle partitions whose logs were moved between the disks of their
    leader.
- id: kafka.offset_map_can_fit_only
  contains: [offset map can fit only, append to a full offset map]
  meaning: Its log cleaner has stopped for want of memory, and compacted topics (`__consumer_offsets`) grow.
  advice: >-
    Raise `log.cleaner.dedupe.buffer.size` (default 134217728) in server.properties, to four times of what it is, and
    the heap by as much. Then restart this broker, after `bdops kafka can-stop`. Delete no files.
# Before Kafka 1.0 a comma comes after the thread's name.
- id: kafka.no_longer_compacts_partition_whose
  contains: [as uncleanable, Error due to]
  pattern: (as uncleanable|\[kafka-log-cleaner-thread-\d+\][:,] Error due to(?![^\n]*\n[^\n]*offset map))
  meaning: It no longer compacts a partition, whose disk space grows.
  advice: >-
    Ask `bdops kafka can-stop` first. Restart this broker: it tries again. Does it fail at the same partition? If that
    is in sync elsewhere, move its folder away while the broker is stopped. Never delete single segments.
- id: kafka.initializing_topic_based_rlmm_resources
  contains: [initializing topic-based RLMM resources, Timed out in initializing the resources]
  meaning: 'Its part of the tiered storage did not start: it moves nothing there, and its disks fill up.'
  advice: >-
    Restart this broker, after `bdops kafka can-stop`, when the others run. Again? Does
    `remote.log.metadata.manager.listener.name` name a listener of it, with the login in `rlmm.config...`?
- id: kafka.error_occurred_copying_log_segments
  contains: [Error occurred while copying log segments of partition]
  pattern: Error occurred while copying log segments of partition{DEEPEST}
  meaning: It cannot copy old segments to the tiered storage, and they stay on its disks.
  advice: >-
    The line says why: the storage's address, keys, rights or quota, or a fault of its plugin. Meanwhile watch the
    disks: `bdops kafka log-dirs`. Delete no files: Kafka removes them once they are copied. To stop it for a topic set
    `remote.log.copy.disable=true`, `local.retention.ms=-2` and `local.retention.bytes=-2` (Kafka 3.9 with KRaft): its
    disks then keep all that `retention.ms` says.
- id: kafka.error_occurred_reading_remote_data
  contains: [Error occurred while reading the remote data for]
  pattern: Error occurred while reading the remote data for{DEEPEST}
  meaning: It cannot read old records back from the tiered storage.
  advice: 'The line says why: the storage is down, or somebody deleted objects there. New records are well.'
- id: kafka.tiered_storage_functionality_disabled_broker
  contains: [Tiered Storage functionality is disabled in the broker]
  meaning: A topic is to use the tiered storage, and a server has it switched off.
  advice: >-
    Set `remote.log.storage.system.enable=true` on all brokers, with the same settings of the storage's plugin, and on
    the controllers, which check a topic's settings. Restart them one by one.
- id: kafka.unable_alter_log_dirs
  contains: [Unable to alter log dirs for]
  pattern: Unable to alter log dirs for{DEEPEST}
  meaning: A partition could not be moved to another disk of its broker.
  advice: >-
    `is offline`: the disk that has it failed: `bdops kafka log-dirs --offline`. `LogDirNotFound`: the new folder is not
    one of its `log.dirs`, or failed.
- id: kafka.part_ended_error
  contains: [Error due to]
  pattern: \[(?!ReplicaFetcher|kafka-log-cleaner|kafka-raft)[^\]]*\][:,]? Error due to
  meaning: A part of it has ended with an error, and does not begin again by itself.
  advice: >-
    Restart this server, after `bdops kafka can-stop`. `RequestSendThread`: until then this controller tells a broker
    nothing of new leaders.
- id: kafka.found_invalid_messages_during_fetch
  contains: [Found invalid messages during fetch, Received exception when fetching the next record, 'is invalid, cause']
  meaning: A record is damaged where the partition is led, and cannot be copied or read.
  advice: >-
    Seen once alone? Then the next try had it whole. Else delete nothing. The line has the partition and the offset:
    look at disk and memory of the broker that leads it (`dmesg -T`). Is another replica in sync? Then restart that
    broker after `bdops kafka can-stop`: another one leads, and may have the record whole. If not, consumers have to
    skip that offset.
- id: kafka.error_during_controlled_shutdown
  contains:
  - Error during controlled shutdown
  - Proceeding to do an unclean shutdown
  - waiting for the controller to approve controlled shutdown
  - waiting for controlled shutdown future
  meaning: It was stopped, and could not first hand over the partitions that it led.
  advice: >-
    No record is lost by that alone. Others lead as soon as the controller notices; a partition that nobody else had in
    sync waits for this broker: start it. Before the next stop ask `bdops kafka can-stop`. If that says yes and it still
    takes minutes, restart the controller first.
- id: kafka.finished_loading
  contains: [Finished loading]
  pattern: Finished loading .*(__consumer_offsets|__transaction_state).* in ([6-9]\d{4}|\d{6,}) ?m
  meaning: It took minutes to read the state of groups or transactions, which stood still meanwhile.
  advice: >-
    As a rule that partition is too large, as it is not compacted: `bdops kafka check` (KAFKA_COMPACTION). Until that is
    mended each restart and each election stops them for as long. Delete no files of it.
- id: kafka.message_format_version_part
  contains: [Message format version for part]
  meaning: It fails the commits of groups whose partition of `__consumer_offsets` has moved away from it.
  advice: >-
    Their consumers keep asking it (KAFKA-4362, before Kafka 0.10.1.1): restart this broker, after `bdops kafka
    can-stop`. They find their new coordinator then, and may read again what they could not commit.
# Two may be of two requests for a new cluster's first group.
- id: kafka.creating_topic_consumer_offsets
  contains: [Creating topic __consumer_offsets, CreateTopics result]
  pattern: ((Creating topic __consumer_offsets |CreateTopics result.*'__consumer_offsets'.*SUCCESS)[\s\S]*?){3}
  meaning: '`__consumer_offsets` is made anew again and again: something deletes it, and groups lose their place.'
  advice: >-
    Find who deletes it: an operator or a script that removes topics it does not know (Strimzi's topic operator,
    Terraform), or somebody by hand. Stop that first. An ACL that denies `Delete` on it helps.
- id: kafka.scheduled_task_kafka_log_retention
  contains: [scheduled task 'kafka-log-retention', scheduled task 'kafka-delete-logs']
  meaning: It fails to delete old records, and its disk fills up.
  advice: >-
    The error is in the lines below. Mend it, then restart this broker, after `bdops kafka can-stop`. Delete no files by
    hand while it runs.
- id: kafka.replication_failing_message
  contains: [Replication is failing due to a message]
  meaning: 'It cannot copy a partition: a record there is larger than it may fetch.'
  advice: >-
    Raise `replica.fetch.max.bytes` on all brokers above the largest `max.message.bytes` of a topic, and restart them
    one by one.
- id: kafka.below_high_watermark
  contains: [below high watermark, potential data loss, using an unclean election]
  pattern:
  - Truncating \S+ to offset \d+ below high watermark
  - Elect leader .*potential data loss
  - using an unclean election
  meaning: 'Records that had been committed may be lost: a partition got a leader that did not have them all.'
  advice: >-
    An unclean election, or a leader that lost its disk. The line has the partition: tell its owners. `bdops kafka
    check` (KAFKA_UNCLEAN_ELECTION) says where it can happen again.
- id: kafka.could_not_initialize_class
  contains: [Could not initialize class, UnsatisfiedLinkError]
  pattern: (Could not initialize class|UnsatisfiedLinkError).*(snappy|zstd|lz4)
  meaning: It cannot load the library for compressed records, and refuses them.
  advice: >-
    Java unpacks that library to /tmp. Is it full, or mounted with `noexec`? Then set `KAFKA_OPTS=-Djava.io.tmpdir=DIR`,
    a folder where Kafka's user may run files, and restart the broker. Alpine has another libc: use another image.
- id: kafka.producer_sends_compressed_records_broker
  contains: [Error processing append operation on partition]
  pattern: Error processing append operation on partition{THROWN}(?P<said>Failed to decompress|failed to read chunk|FAILED_TO_UNCOMPRESS|NegativeArraySizeException)
  meaning: A producer sends compressed records that the broker cannot unpack, and it refuses them.
  advice: >-
    Nothing that is stored is harmed. Find the producer of the partition in the line above, and give it another
    `compression.type` or a newer client library. Kafka 0.10.0.0 fails so by itself: install 0.10.0.1.
- id: kafka.refuses_records_producer
  contains: [Error processing append operation on partition]
  pattern: Error processing append operation on partition{THROWN}(?P<said>(InvalidRecord|CorruptRecord|InvalidTimestamp|OutOfOrderSequence|UnknownProducerId|ProducerFenced|InvalidProducerEpoch|InvalidTxnState)Exception)
  meaning: It refuses records of a producer.
  advice: >-
    The line says why, the one above it has the partition. A compacted topic takes no record without a key. Sequence or
    producer id: an old producer that others have replaced. Corrupt: its library or its host. The broker is well.
- id: kafka.no_other_replicas_isr
  contains: [No other replicas in ISR, ControlledShutdownPartitionLeaderElectionStrategy]
  meaning: A broker was stopped that had the only good copy of a partition, which nobody leads until it is back.
  advice: >-
    Start that broker. Give the topic more replicas: `bdops kafka set-replication 3 --topic T`. Before the next stop ask
    `bdops kafka can-stop`.
- id: kafka.under_strategy_offline_partition_leader
  contains: [under strategy OfflinePartitionLeaderElectionStrategy, No replica for partition, No broker in ISR for]
  meaning: A partition finds no leader, as all replicas that were in sync are down.
  advice: >-
    Is it still so? `bdops kafka check` (KAFKA_OFFLINE_PARTITIONS) names the brokers to start. Allow no unclean election
    while one of them may come back: that loses records.
- id: kafka.insufficient_satisfy_min_isr_requirement
  contains: [is insufficient to satisfy the min.isr requirement]
  meaning: It refuses writes, as too few replicas are in sync.
  advice: >-
    `bdops kafka check` names the brokers that are missing: bring those back. Lower `min.insync.replicas` only if you
    accept that acknowledged writes can be lost.
- id: kafka.does_not_meet_required_replication_factor
  contains:
  - does not meet the required replication factor
  - cannot be reached because only
  - larger than available brokers
  meaning: A topic is to have more replicas than there are brokers, often `__consumer_offsets`.
  advice: >-
    Start the missing brokers. With fewer on purpose set `offsets.topic.replication.factor` and
    `transaction.state.log.replication.factor` to their number, on all.
- include: tls.certificate_expired
  advice: >-
    `openssl s_client -connect HOST:PORT </dev/null | openssl x509 -noout -dates` shows a server's. Renew what has
    expired. A broker takes a new keystore at its restart, or by `kafka-configs.sh` on its listener's
    `ssl.keystore.location`.
- id: kafka.during_sasl_handshake
  contains: [during SASL handshake]
  min_count: 3
  meaning: A client does not log in where it has to.
  advice: >-
    Set `security.protocol` and `sasl.mechanism` of that client as the listener has them, or let it call another
    listener. The line has its address.
- id: kafka.failed_authentication_ssl
  contains: [Failed authentication with, Failed re-authentication with, 'failed authentication due to: SSL']
  pattern: '(Failed (re-)?authentication with.*(SSL handshake|SSLHandshake)|failed authentication due to: SSL)'
  min_count: 3
  meaning: TLS fails with a client or another broker.
  advice: >-
    The line has its address. It must trust the authority that signed this server's certificate, which must name the
    host it calls. With `ssl.client.auth=required` it needs one of its own.
- id: kafka.refuses_login
  contains: [Failed authentication with, Failed re-authentication with]
  min_count: 3
  meaning: It refuses a login.
  advice: >-
    The line has the address. Compare user and password with `kafka-configs.sh --describe --entity-type users` (SCRAM)
    or the JAAS settings (PLAIN).
- id: kafka.acl_missing_client
  contains: ['is Denied ']
  pattern: is Denied [Oo]peration
  meaning: An ACL is missing for a client.
  advice: >-
    `kafka-acls.sh --add` with the principal, operation and resource of the line. Are they brokers? Then `super.users`
    must have them.
- id: kafka.already_configured_maximum
  contains: [already has the configured maximum of]
  meaning: It refuses connections of a client that has too many.
  advice: >-
    Find the program at that address that opens connections and does not close them. Are all needed? Raise
    `max.connections.per.ip`.

# What clients write.
clients:
- id: kafka.localhost_127
  contains: ['(localhost/127.0.0.1:']
  pattern: Connection to node \d+ \(localhost/127\.0\.0\.1:\d+\) could not be established
  meaning: The brokers tell clients to call them at localhost.
  advice: >-
    Set `advertised.listeners` of each broker to a name that clients resolve and reach, and restart them one by one. On
    the broker's own host it is no fault: does the broker run?
# Servers look for their controllers in the same words.
- id: kafka.connection_node
  contains:
  - Connection to node -
  - 'Bootstrap broker '
  - No resolvable bootstrap urls
  - NoBrokersAvailable
  - brokers but found only
  pattern: ^(?!.*(RaftManager|ToControllerChannel)).*?(Connection to node -\d+ [^\n]*could not be established|Bootstrap broker \S+ [^\n]*disconnected|No resolvable bootstrap urls|NoBrokersAvailable|Expected \d+ brokers but found only)
  meaning: It finds no Kafka at the address that it is to start from.
  advice: >-
    Compare its `bootstrap.servers` with the brokers' listeners: name, port, and `security.protocol`. Try `nc -vz HOST
    PORT` from its host. Do all brokers run? `bdops kafka status`.
- id: kafka.failed_resolve
  contains: [Failed to resolve ', Connect to ipv4#, Connect to ipv6#, DNS lookup failed]
  meaning: A client does not reach a broker at the address that this one advertises.
  advice: >-
    Clients take that address from the brokers' `advertised.listeners`, not from their own settings. Are they in another
    network, or outside Kubernetes? Give them a listener of their own, which advertises a name that they reach. Is it
    the address that they start from? Then see whether that broker runs.
- id: kafka.brokers_down
  kind: harmless
  contains: [' brokers are down', ALL_BROKERS_DOWN, ll broker connections are down]
  meaning: A client has no connection at this moment.
  advice: >-
    No harm when it goes on: brokers close what is idle for `connections.max.idle.ms`, and all when they are restarted.
    Does it stay so? Compare its `bootstrap.servers` and `security.protocol` with the brokers' listeners.
- id: kafka.without_matching_listener
  contains: [without a matching listener, LISTENER_NOT_FOUND]
  meaning: The broker that leads a partition has no listener of the kind that the client calls.
  advice: >-
    Was it just started or stopped? Then no harm. Else give all brokers the same names in `listeners` and
    `advertised.listeners`, and restart the one that lacks one.
- id: kafka.fewer_sync_replicas_than_required
  contains: [fewer in-sync replicas than required]
  meaning: A producer is refused, as too few replicas are in sync.
  advice: '`bdops kafka check` (KAFKA_UNDER_MIN_ISR) names the partitions, and the brokers that are missing.'
- id: kafka.passed_since_batch_creation
  contains: [has passed since batch creation, has passed since last append, 'Local: Message timed out', MSG_TIMED_OUT]
  meaning: A producer could not write in time, and dropped records.
  advice: >-
    `bdops kafka check` says whether partitions have no leader. If all is well, the client does not reach the leader at
    the address that the brokers advertise. Does it pass by itself? Then a broker's disk stalls: look at `iostat -x 5`
    there while old segments are deleted.
- id: kafka.coordinator_not_available
  contains: [coordinator is not available, COORDINATOR_NOT_AVAILABLE]
  min_count: 3
  meaning: A consumer finds nobody who looks after its group.
  advice: >-
    `bdops kafka check` (KAFKA_OFFSETS_TOPIC): `__consumer_offsets` needs a leader for each partition. Do not delete
    that topic: all groups would lose their place.
- id: kafka.not_coordinator
  kind: harmless
  contains:
  - Not coordinator
  - NOT_COORDINATOR
  - not the correct coordinator
  - not coordinated by this broker
  - LOAD_IN_PROGRESS
  - oordinator load in progress
  - coordinator is loading
  meaning: 'Groups wait: their coordinator has just changed, or still reads where they were.'
  advice: >-
    No harm when it lasts for seconds. For minutes: `__consumer_offsets` is too large (`bdops kafka check`,
    KAFKA_COMPACTION), or two brokers do not agree on who leads it: restart the one that the line names, after `bdops
    kafka can-stop`. Do not delete that topic.
- id: kafka.awaiting_init_producer_id
  contains: [awaiting InitProducerId, initialize Producer ID, initializing transactional state]
  meaning: A producer with transactions finds nobody who looks after them.
  advice: >-
    `__transaction_state` is made only when there are as many brokers as `transaction.state.log.replication.factor` says
    (3). With fewer on purpose set that and `transaction.state.log.min.isr` to 1, and restart. Is the topic there? Then
    `bdops kafka check` says what it lacks.
- id: kafka.not_present_metadata_after
  contains: [not present in metadata after, Timed out waiting for a node assignment]
  meaning: A client gets no answer about the cluster or a topic.
  advice: >-
    Does the topic exist (`bdops kafka topics`)? Does the client speak TLS or SASL as the listener does? Compare
    `security.protocol`, and the port.
- id: kafka.larger_than_max_message_size_server
  contains: [larger than the max message size the server will accept, RecordTooLargeException]
  meaning: A record is larger than its topic allows.
  advice: >-
    Raise `max.message.bytes` of that topic, and the producer's `max.request.size`. Nothing is lost but what the
    producer dropped.
- id: kafka.throttled
  contains: [' is throttled for ']
  min_count: 3
  meaning: A client has used up its quota, and has to wait.
  advice: >-
    `kafka-configs.sh --describe --entity-type users` (and `clients`) shows the quotas: raise its own. The brokers are
    well.
- id: kafka.error_getting_request_api_key
  contains: [Error getting request for apiKey, Processor got uncaught exception]
  pattern:
  - 'Error getting request for apiKey: (?!FETCH|1 )'
  - Processor got uncaught exception{THROWN}(?P<said>ArrayIndexOutOfBounds)
  meaning: A client speaks a newer protocol than this Kafka knows, and gets no answer.
  advice: >-
    Use a client library as old as the brokers, or tell it their version: `broker.version.fallback` with
    `api.version.request=false` (librdkafka), `api_version` (Python). The broker is well.
- id: kafka.unstable_offsets
  contains: [unstable offsets, UNSTABLE_OFFSET_COMMIT]
  min_count: 5
  meaning: A group cannot read where it was, as an open transaction has offsets of it.
  advice: >-
    It ends within the producer's `transaction.timeout.ms`. If not, it hangs: `bdops kafka transactions` (Kafka 3.0)
    names it, and its `abort` ends it. Do not delete the group.
- id: kafka.ffset_out_range
  contains:
  - ffset out of range
  - OFFSET_OUT_OF_RANGE
  - is out of range for partition
  - outside the range of offsets
  - ffsets out of range
  meaning: >-
    A consumer asks for records that the partition does not have, and begins elsewhere: it skips some, or reads all
    again.
  advice: >-
    Was it slower than the retention? Then the records are deleted: add consumers, or raise `retention.ms`. Did another
    broker begin to lead just then? That one had fewer records: see KAFKA_UNCLEAN_ELECTION in `bdops kafka check`. With
    `auto.offset.reset=none` a consumer stops instead.
- id: kafka.no_authorizer_configured
  contains: [No Authorizer is configured]
  meaning: 'There are no ACLs: a server has no `authorizer.class.name`, and everybody may do all there.'
  advice: >-
    Set `org.apache.kafka.metadata.authorizer.StandardAuthorizer` on all brokers and controllers (with ZooKeeper
    `kafka.security.authorizer.AclAuthorizer`), and restart them one by one. First have the servers' own logins in
    `super.users`, and `allow.everyone.if.no.acl.found=true` until all ACLs are there. That opens only what has no ACL:
    the first one on a topic or group shuts out all other clients, so add those of all its users at once.
- id: kafka.luster_authorization_failed
  contains: [luster authorization failed, CLUSTER_AUTHORIZATION_FAILED]
  meaning: A client lacks a right on the cluster itself.
  advice: >-
    Is it a producer, and its library new? From 3.0 on they write idempotently, which Kafka before 2.8 allows only with
    `kafka-acls.sh --add --cluster --operation IdempotentWrite --allow-principal User:NAME`. Or set
    `enable.idempotence=false`. Tools need Describe or Alter there. Is it a broker? Then `super.users` must have its
    login. Prefer the ACL: without idempotence a retry can write records twice or out of order.
- id: kafka.not_authorized_access
  contains: [Not authorized to access, opic authorization failed, roup authorization failed, l Id authorization failed]
  meaning: An ACL is missing for a client.
  advice: '`kafka-acls.sh --list` with that topic or group, and `--add` what is missing.'
- id: kafka.max_poll_interval_ms
  contains: [max.poll.interval.ms, CommitFailedException]
  pattern: (CommitFailedException|leaving.*max\.poll\.interval\.ms|consumer poll timeout has expired)
  meaning: A consumer works longer on its records than its group waits.
  advice: Lower its `max.poll.records`, or raise its `max.poll.interval.ms`. The brokers are well.

# What people ask about most, and what is no trouble: told after all else.
harmless:
- id: kafka.preparing_rebalance_group
  contains: [Preparing to rebalance group]
  min_count: 20
  meaning: Groups get or lose members, and consume nothing until all have answered.
  advice: >-
    No harm while applications are started. Again and again? The log has the reason, after `reason:`. `heartbeat
    expiration`: its consumers were killed, or hang: let them close when they are stopped. A group waits for a busy
    member as long as its `max.poll.interval.ms`: lower that and `max.poll.records`.
# A broker that cannot copy from another one tells of `Connection reset by peer`, too.
- id: kafka.closing_socket_connection
  contains: [Closing socket connection to, channel for which there is no, Unexpected error from]
  pattern:
  - Closing socket connection to
  - channel for which there is no
  - Unexpected error from .*closing connection{THROWN}(Connection reset by peer|Broken pipe)
  min_count: 20
  meaning: A client closed its connection.
  advice: 'No harm: it ended, or a probe looked whether the port is open.'
- id: kafka.assignments_manager
  contains: ['[AssignmentsManager ']
  pattern: AssignmentsManager .*NOT_LEADER_OR_FOLLOWER
  meaning: It tells the controller of a replica that was moved away.
  advice: No harm. Kafka 3.7 may repeat it until the broker is restarted.
- id: kafka.shrinking_isr
  contains: [Shrinking ISR]
  min_count: 20
  meaning: A replica fell behind and out of sync.
  advice: >-
    No harm while a broker was restarted. Again and again? The broker that is missing after `to` is too slow: on its
    host look at the disks (`iostat -x 5`, a degraded RAID), the network and the garbage collection. All idle, and many
    connections? Raise `num.network.threads`. To restart it does not help.
- id: kafka.failed_complete_initial_acl_load_process
  contains: [Failed to complete initial ACL load process]
  meaning: It ended before it had read the ACLs.
  advice: >-
    No harm where it had served: some releases write this at each stop. Did it never serve? Then no controller leads, or
    they refuse each other: `super.users` of all needs the names under which they log in.
- id: kafka.invalid_receive_size
  contains: [Invalid receive (size]
  meaning: Somebody spoke TLS or HTTP to a listener without it, or not Kafka's protocol.
  advice: >-
    No harm to the server, which closed the connection. Often a probe or a browser. A real client needs
    `security.protocol=SSL` and the listener for it.
- id: kafka.could_not_established
  contains: ['could not be established. ', disconnected before the response was read, 'IOException: Connection to ']
  pattern:
  - Connection to node -?\d+ .*could not be established\.
  - disconnected before the response was read
  - 'Connection to \S+ \(id: \d+ .*\) failed'
  meaning: Another server was away.
  advice: >-
    No harm while it was restarted. Is it still so? `bdops kafka check` names the servers that are down, and those that
    speak a newer Kafka than others know. If there are none, look at the address in the line. Is it an old one of that
    server? Then restart the one that wrote this log: it keeps the old address. Is it one for clients alone? Set
    `inter.broker.listener.name` to a listener that brokers reach.
- id: kafka.unknown_topic_partition
  contains:
  - UNKNOWN_TOPIC_OR_PARTITION
  - LEADER_NOT_AVAILABLE
  - does not host this topic
  - is not the leader for that topic
  - is not the leader or follower for that topic
  meaning: A topic was just made or deleted, or its leader changes.
  advice: >-
    No harm when it lasts for seconds. Else: does the topic exist (`bdops kafka topics`)? Do all brokers run, and does
    `bdops kafka check` say that it is under-replicated? Then restart the broker that leads it, after `bdops kafka
    can-stop`.
- id: kafka.controller_moved
  contains: [ControllerMovedException, Controller moved to another broker]
  meaning: Another broker became the controller.
  advice: >-
    No harm. Again and again? Then sessions with ZooKeeper expire: `bdops zk check`, and the brokers' garbage
    collection.
- id: kafka.already_formatted
  contains: [is already formatted]
  meaning: Its folder was formatted at an earlier start, and is left as it is.
  advice: No harm. If it does not start, the reason is in the lines below.
- id: kafka.all_brokers_currently_fenced
  contains: [All brokers are currently fenced]
  meaning: A topic was to be made before any broker was ready.
  advice: >-
    No harm while the cluster starts: who wants it asks again. Is it still so? `bdops kafka check` (KAFKA_BROKER_FENCED)
    says which brokers are not let in.
- id: kafka.no_meta_properties_file_under_dir
  contains: [No meta.properties file under dir, Failed to read meta.properties file under dir]
  meaning: It found a folder in `log.dirs` in which no broker has written yet.
  advice: >-
    No harm for a new broker or a new disk. Did it have data there? Then that disk is not mounted: stop the broker,
    mount it, and start it again.
- id: kafka.ebuilding_index
  contains: [ound a corrupted index file, ebuilding index]
  meaning: It was stopped hard, and makes the index of a log anew.
  advice: >-
    No harm: no record is lost by it, but the start takes longer. After each restart? Give it more time to stop:
    `TimeoutStopSec`, `terminationGracePeriodSeconds`.
- id: kafka.supplied_not_known_config
  contains: [supplied but isn't a known config, were supplied but are not used yet]
  meaning: A setting is not known to this part of Kafka.
  advice: No harm, unless its name is misspelt.
- id: kafka.invalid_fetch_session_epoch
  contains: [INVALID_FETCH_SESSION_EPOCH, FETCH_SESSION_ID_NOT_FOUND]
  meaning: A fetch begins anew, as the broker forgot the one before.
  advice: 'No harm. By the thousand: raise `max.incremental.fetch.session.cache.slots`.'
