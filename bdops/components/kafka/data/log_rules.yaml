# Log rules for Kafka servers and clients, versions 0.10 to 4.1. The format is described in bdops/logs/loader.py.
#
# The texts come from `KafkaServer`, `KafkaRaftServer`, `LogManager`, `MetaPropertiesEnsemble`, `BrokerLifecycleManager`,
# `SocketServer`, `KafkaRaftClient`, `ShutdownableThread`, `LogDirFailureChannel` and `NetworkClient`.

fragments:
  ENDED: (Encountered fatal fault|Exiting Kafka due to fatal|Fatal error during \w+ startup|in thread \"main\")

# Why a process exits or does not serve yet. The most specific rule is first.
fatal:
- id: kafka.windows_file_locked
  contains: [being used by another process, AccessDeniedException]
  pattern: '(being used by another process|AccessDeniedException: [A-Za-z]:\\)'
  meaning: Windows does not let Kafka rename or delete open files.
  advice: >-
    Run Kafka on Linux, in WSL 2 or in a container. To start it once more, move the directories that end in `-delete`
    out of `log.dirs`. It will fail again at the next topic deletion or retention run.
  source: https://github.com/apache/kafka/pull/5491
  examples:
  - "java.nio.file.AccessDeniedException: C:\\kafka\\t-1 -> C:\\kafka\\t-1.49834f-delete\nINFO Stopping serving logs in dir /data (kafka.log.LogManager)\nERROR Shutdown broker because all log dirs in /data have failed"
# Kafka itself may look for files of a topic that it is deleting. The metadata log is not an ordinary partition.
- id: kafka.segment_files_missing
  contains: [NoSuchFileException, Failed to change the log file suffix]
  pattern:
  - 'NoSuchFileException: (?!/tmp/|\S*-delete/|\S*/__cluster_metadata-)\S+-\d+/\S+'
  - Failed to change the log file suffix
  meaning: Log segment files are missing, and Kafka did not delete them.
  advice: >-
    If the topic was being deleted, just restart the broker. Otherwise check that the disk is mounted, stop any person
    or cleanup job that deletes files there, and lower `retention.ms` instead. If `bdops kafka partitions` shows the
    partition in sync elsewhere, stop this broker, move the partition's directory out of `log.dirs`, and start the
    broker to replicate it again. If not, keep the remaining files.
  source: https://github.com/confluentinc/librdkafka/issues/808
  examples:
  - 'kafka.common.KafkaStorageException: Failed to change the log file suffix from  to .deleted for log segment 0'
- id: kafka.keystore_build_failed
  contains: [' getting chain', No certificate matches private key]
  pattern: (Error [^\n]* getting chain|No certificate matches private key)
  meaning: The start script cannot build a keystore from the certificate.
  advice: >-
    The line has the reason. Renew an expired certificate (for Strimzi's own CA, annotate the Secret
    `NAME-cluster-ca-cert` with `strimzi.io/force-renew=true`). For an issuer error, add all CA certificates to the
    file.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/12628
  examples:
  - Error certificate has expired getting chain.
- id: kafka.zookeeper_no_auth
  contains: [KeeperErrorCode = NoAuth, KeeperErrorCode = InvalidACL, 'return code: NOAUTH']
  meaning: ZooKeeper denies writes because the znodes belong to another user.
  advice: >-
    Restore the previous credentials in the `Client` section of the JAAS file, identical on all brokers. Without
    authentication, `zookeeper.set.acl` must be false. Use `zookeeper-security-migration.sh` to change the owner of the
    znodes.
  examples:
  - 'ERROR Error while creating ephemeral at /brokers/ids/3 with return code: NOAUTH'
- id: kafka.javaagent_failed
  contains: ['-javaagent failed', java.lang.instrument ASSERTION FAILED, agent library failed to init]
  meaning: A Java agent, usually for monitoring, failed and took Kafka down.
  advice: >-
    The preceding lines show a missing file, a wrong setting or a port in use (`ss -ltnp`). To start the broker now,
    remove `-javaagent:...` from `KAFKA_OPTS`. The data is intact.
  source: https://github.com/prometheus/jmx_exporter/issues/639
  examples:
  - "Caused by: java.net.BindException: Address already in use\nFATAL ERROR in native method: processing of -javaagent failed, processJavaStart failed"
- id: kafka.container_variable_missing
  contains: [/dub ensure]
  pattern: /dub ensure[^\n]* FAILED
  meaning: The container lacks a required environment variable.
  advice: >-
    Set the variable that the line names. For KRaft, also set `KAFKA_PROCESS_ROLES` and `CLUSTER_ID`, or the image asks
    for ZooKeeper.
  examples:
  - Command [/usr/local/bin/dub ensure KAFKA_ZOOKEEPER_CONNECT] FAILED !
- id: kafka.strimzi_old_ca
  contains: [No CA found. Thus exiting, No CA matching the server certificate]
  meaning: The server's certificate was signed by an older CA than the cluster's current one (Strimzi).
  advice: >-
    Do not restart other pods, because they would not come back either. Read the operator's log to see why it issued no
    new certificates, and restart the operator. If you replaced the CA yourself, increment the Secret's annotation
    `strimzi.io/ca-cert-generation`, and for a new key also `strimzi.io/ca-key-generation`.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/8861
  examples:
  - No CA found. Thus exiting.
- id: kafka.bitnami_setting_invalid
  contains: [ERROR ==>]
  meaning: A setting of the Bitnami image is missing or invalid.
  advice: >-
    Correct the named variable in the container's environment. `ALLOW_PLAINTEXT_LISTENER=yes` admits everybody who can
    reach the port.
  examples:
  - kafka 11:26:57.83 ERROR ==> The KAFKA_CFG_LISTENERS environment variable does not configure a secure listener. Set the environment variable ALLOW_PLAINTEXT_LISTENER=yes
- id: kafka.not_a_super_user
  contains: [Received cluster authorization error in response]
  meaning: The controllers reject the server because its principal is not in their `super.users`.
  advice: >-
    Add the servers' principals to `super.users` on all servers. With TLS, use the certificate's whole subject
    (`User:CN=...`). If the controller listener has no authentication, enable SASL or TLS, because everybody who reaches
    it is `User:ANONYMOUS`.
  source: https://github.com/confluentinc/confluent-kubernetes-examples/pull/386
  examples:
  - "ERROR [kafka-raft-io-thread]: Error due to\norg.apache.kafka.common.errors.ClusterAuthorizationException: Received cluster authorization error in response InboundResponse(x)"
- id: kafka.setting_needs_newer_metadata
  contains: [in the current MetadataVersion, does not support the cluster MetadataVersion]
  meaning: A setting needs a newer `metadata.version` than the cluster has.
  advice: >-
    If all servers run the new release, run `kafka-features.sh upgrade --metadata VERSION`. Otherwise revert the named
    setting until they do. Several directories in `log.dirs` need 3.7.
  source: https://github.com/apache/kafka/pull/16366
  examples:
  - "ERROR Encountered fatal fault: Broker configuration does not support the cluster MetadataVersion\njava.lang.IllegalArgumentException: requirement failed: Multiple log directories (aka JBOD) are not supported in the current MetadataVersion 3.6-IV2. Need 3.7-IV2 or higher"
- id: kafka.node_id_mismatch
  contains: [Configured broker.id, Configured node.id, Stored node id]
  pattern: (Configured (broker|node)\.id|Stored node id).*doesn't match
  meaning: The data was written by a server with another ID.
  advice: >-
    If another server's disk is mounted, mount the right one. Otherwise set `node.id` (`broker.id` with ZooKeeper) back
    to the stored ID. Do not empty `log.dirs`, although the message suggests it, because this may be the last replica.
  source: https://github.com/getsentry/snuba/issues/6562
  examples:
  - "[2024-06-17 04:55:46,504] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)\nkafka.common.InconsistentNodeIdException: Configured node.id `1001` doesn't match stored node.id `1389' in meta.properties."
- id: kafka.inconsistent_cluster_id
  contains: [InconsistentClusterIdException, Invalid cluster.id in]
  pattern: (InconsistentClusterIdException.*stored clusterId|Invalid cluster\.id in)
  meaning: The data belongs to another cluster.
  advice: >-
    Check that the right disk is mounted, and that `zookeeper.connect` names the right ensemble and path. If both are
    right, ZooKeeper has lost its data; restore it before any broker starts. Do not remove `meta.properties`, or the
    broker joins a cluster without its topics.
  source: https://github.com/bitnami/charts/issues/6017
  examples:
  - 'kafka.common.InconsistentClusterIdException: The Cluster ID mtrImbVDTm-jUIEpt8-jZQ doesn''t match stored clusterId Some(OivcewOYSn2m-mUMUMMJUw) in meta.properties. The broker is trying to join the wrong cluster.'
- id: kafka.meta_properties_inconsistent
  contains: [BrokerMetadata is not consistent across log.dirs, Duplicate directory ID]
  meaning: The `meta.properties` files of the log directories disagree.
  advice: >-
    Compare them with `grep . DIR/meta.properties`. If `node.id` or `cluster.id` differs, mount the right disk. If only
    `directory.id` differs, a newer Kafka wrote them, so start that release again. If two have the same `directory.id`,
    one is a copy; remove it from `log.dirs`. Do not delete data.
  source: https://github.com/apache/kafka/pull/18424
  examples:
  - "ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)\nkafka.common.InconsistentBrokerMetadataException: BrokerMetadata is not consistent across log.dirs. This could happen if"
- id: kafka.authorizer_class_invalid
  contains: [AclAuthorizer.configure, kafka.security.auth]
  pattern:
  - NullPointerException(\n[^\n]*){1,6}?AclAuthorizer\.configure
  - 'ClassNotFoundException: kafka\.security\.auth'
  meaning: '`authorizer.class.name` names a class that needs ZooKeeper or that this release lacks.'
  advice: >-
    With KRaft, set `authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer` on all brokers and
    controllers. With ZooKeeper, use `kafka.security.authorizer.AclAuthorizer`. Do not omit the setting, because that
    allows everything to everybody.
  source: https://github.com/confluentinc/cp-ansible/issues/1805
  examples:
  - "ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)\njava.lang.NullPointerException\n\tat kafka.security.authorizer.AclAuthorizer.configure(AclAuthorizer.scala:211)"
- id: kafka.not_formatted
  contains: [No readable meta.properties files found, No `meta.properties` found in]
  meaning: The log directories are not formatted, or their disk is not mounted.
  advice: >-
    First check that the disks of `log.dirs` and `metadata.log.dir` are mounted. If `bdops kafka partitions --offline`
    shows a partition that waits for this broker, read KAFKA_OFFLINE_PARTITIONS first, because an empty broker may
    become leader and make the other replicas drop their records. If only `meta.properties` is missing, restore it from
    a backup and delete nothing. Format only a new server or disk, with `kafka-storage.sh format -t ID -c
    server.properties` and the `cluster.id` of another server, never a random one. Format controllers one at a time,
    because an empty majority forgets all topics.
  source: https://github.com/itboon/kafka-helm/issues/13
  examples:
  - "[2024-06-17 04:55:46,504] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)\njava.lang.RuntimeException: No readable meta.properties files found."
- id: kafka.kraft_data_in_zookeeper_mode
  contains: [Found unexpected version in]
  meaning: The log directories were formatted for KRaft, but the server starts in ZooKeeper mode.
  advice: >-
    If the cluster was migrated to KRaft, set `process.roles` as on the other servers. During the migration, set
    `zookeeper.metadata.migration.enable=true`. Do not delete data.
  source: https://github.com/apache/kafka/pull/22751
  examples:
  - "[2024-06-17 04:55:46,504] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)\njava.lang.RuntimeException: Found unexpected version in /srv/kafka/meta.properties. ZK-based brokers that are not migrating only support version 0"
- id: kafka.process_roles_missing
  contains: [Missing required configuration "process.roles"]
  meaning: This release does not support ZooKeeper, and `process.roles` is not set.
  advice: >-
    If the server ran with ZooKeeper, go back to the previous release, and migrate the cluster to KRaft with Kafka 3.9
    first. Do not format its directories.
- id: kafka.release_older_than_metadata
  contains: [No MetadataVersion with, but this controller only supports versions, MetadataParseException]
  meaning: This Kafka release is older than the cluster's metadata.
  advice: >-
    Start the server with the newest release that the cluster has run. `metadata.version` (`kafka-features.sh describe`)
    cannot be lowered. Do not format its directories.
  source: https://github.com/bitnami/charts/issues/18004
  examples:
  - "[2024-06-17 04:55:46,504] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)\njava.lang.IllegalArgumentException: No MetadataVersion with metadata version 11"
- id: kafka.log_dir_locked
  contains: [Failed to acquire lock on file .lock]
  meaning: Another process has locked the log directories.
  advice: >-
    Find it with `fuser -v DIR/.lock`, and stop it. It is often an old Kafka process, or on a shared disk another host
    or pod. Do not delete `.lock`, because two writers corrupt the data.
  source: https://github.com/bitnami/charts/issues/16044
  examples:
  - "[2023-04-12 10:40:29,818] ERROR [KafkaServer id=2] Fatal error during KafkaServer startup. Prepare to shutdown (kafka.server.KafkaServer)\norg.apache.kafka.common.KafkaException: Failed to acquire lock on file .lock in /bitnami/kafka/data. A Kafka instance in another process or thread is using this directory."
- id: kafka.unwritable_metadata
  contains: [UnwritableMetadataException]
  meaning: The cluster's `metadata.version` cannot represent part of the metadata.
  advice: >-
    This is a known problem of upgrades to 3.7.0. Install 3.7.1 or later, on the controllers first. Do not format any
    server, and raise `metadata.version` only when all run the new release.
  examples:
  - 'org.apache.kafka.image.writer.UnwritableMetadataException: Metadata has been lost because the following could not be represented in metadata version 3.6-IV2'
- include: os.disk_full
  also_contains: [Disk quota exceeded, There is not enough space on the disk]
  advice: &disk_full >-
    Enlarge the volume or quota, or remove files that are not Kafka data, such as server.log and GC logs. Empty an open
    file with `truncate -s 0`. If `df -h` shows free space, check `df -i`. Otherwise stop the broker, and move the
    directory of a partition that is in sync elsewhere (`bdops kafka partitions`) to another disk. Do not delete segment
    files or `__cluster_metadata-0`. Note that `retention.bytes` applies per partition, not per disk.
  source: https://github.com/operate-first/apps/issues/676
  examples:
  - "ERROR Error while loading log dir /data (kafka.log.LogManager)\njava.io.IOException: Disk quota exceeded"
- id: kafka.mapped_write_failed
  contains: [unsafe memory access operation, SIGBUS]
  meaning: A write to a memory-mapped file failed because a disk is full or failing.
  advice: >-
    Check `df -h` and `dmesg -T`. Enlarge a full volume, or remove files that are not Kafka data. Before you replace a
    failing disk, check `bdops kafka partitions --under-replicated`. Such writes keep failing until the broker is
    restarted.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/9570
  examples:
  - "ERROR [ReplicaManager broker=1] Error processing append operation on partition t-0 (kafka.server.ReplicaManager)\njava.lang.InternalError: a fault occurred in a recent unsafe memory access operation in compiled Java code"
- include: os.system_file_limit
  examples:
  - 'java.nio.file.FileSystemException: /data/0/_2vr.fdx: Too many open files in system'
- include: os.too_many_open_files
  advice: &too_many_open_files >-
    No data is lost. {INCLUDED} Each log segment takes three files, and each connection one.
  source: https://github.com/dCache/dcache/pull/4233
  examples:
  - 'java.io.IOException: Too many open files'
- id: kafka.map_failed
  contains: [Map failed]
  meaning: The process has reached the kernel's limit of memory maps.
  advice: >-
    Run `sysctl -w vm.max_map_count=1000000`, add it to /etc/sysctl.d, and start the broker. A larger heap does not
    help. Each log segment takes two maps.
  source: https://github.com/jcustenborder/kafka-connect-transform-xml/issues/48
  examples:
  - "java.io.IOException: Map failed\nCaused by: java.lang.OutOfMemoryError: Map failed"
- id: kafka.foreign_protocol_as_length
  contains: [Cannot reserve, OutOfMemoryError]
  pattern: Cannot reserve (3692\d{5}|1195725\d{3}|1347375\d{3}) bytes
  meaning: A client sent TLS or HTTP to a plaintext listener, and the first bytes were read as a request size.
  advice: >-
    Set `socket.request.max.bytes` back to its default of 104857600, so that such requests are rejected, and restart the
    server. More memory does not help.
  source: https://github.com/sentry-kubernetes/charts/issues/1733
  examples:
  - "[2025-03-20 08:04:15,034] ERROR Processor got uncaught exception. (kafka.network.Processor)\njava.lang.OutOfMemoryError: Cannot reserve 369295617 bytes of direct buffer memory (allocated: 1866930914, limit: 2147483648)"
- include: jvm.thread_limit
- id: kafka.log_truncation_not_allowed
  contains: [log truncation is not allowed]
  meaning: The broker has records that the partition leader lacks, and exited instead of truncating them.
  advice: >-
    The leader lost records in an unclean election or with a disk. Delete nothing, and copy this broker's partition
    directory first, because it may be the most complete. To give up the extra records, set
    `unclean.leader.election.enable=true` for that topic only, start this broker, and remove the setting.
  source: https://github.com/Yolean/kubernetes-kafka/issues/98
  examples:
  - FATAL [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Exiting because log truncation is not allowed for partition t-0, current leader's latest offset 2051 is less than replica's latest offset 2391 (kafka.server.ReplicaFetcherThread)
- include: jvm.heap_unavailable
  advice: >-
    Find what uses the memory with `free -g` and `ps aux --sort=-rss | head`. Lower `KAFKA_HEAP_OPTS` or add memory.
- include: jvm.out_of_memory
  contains: [OutOfMemoryError]
  pattern: 'OutOfMemoryError(?!: (unable to create|Map failed))'
  advice: &out_of_memory >-
    Raise the heap (`KAFKA_HEAP_OPTS="-Xms6g -Xmx6g"`) and the container's limit together, and restart the server. Leave
    half of the host's memory to the page cache. If the heap fills again soon, look for a program that creates a
    producer for each record.
  source: https://github.com/eventuate-foundation/eventuate-messaging-kafka/issues/53
  examples:
  - "[2023-04-12 10:40:29,818] ERROR [KafkaServer id=2] Fatal error during KafkaServer startup. Prepare to shutdown (kafka.server.KafkaServer)\njava.lang.OutOfMemoryError: Java heap space"
- include: os.killed
  advice: >-
    Confirm it with `dmesg -T | grep -i oom`, and allow at least 2 GB beside the heap. If the kernel logged nothing, a
    health check or a stop timeout killed it; raise `TimeoutStopSec` or `terminationGracePeriodSeconds`. The next start
    is slow because of log recovery.
  source: https://github.com/s3rius/FastAPI-template/issues/209
  examples:
  - 'dependency failed to start: container market_insights-kafka-1 exited (137)'
- include: os.address_not_local
  contains: [Cannot assign requested address, Unresolved address]
  pattern: failed to bind to .*(Cannot assign requested address|Unresolved address)
  advice: Write `listeners=NAME://:9092`, without an address. Put the address for clients into `advertised.listeners`.
  source: https://github.com/mesos/kafka/issues/135
  examples:
  - 'kafka.common.KafkaException: Socket server failed to bind to 192.0.2.1:31000: Cannot assign requested address.'
- include: os.port_in_use
  also_contains: [Port already in use]
  advice: '{INCLUDED} If a Kafka tool failed in a shell that has `JMX_PORT`, run `unset JMX_PORT`.'
  source: https://github.com/LigaData/Kamanja/issues/1200
  examples:
  - 'kafka.common.KafkaException: Socket server failed to bind to 0.0.0.0:9092: Address already in use.'
- id: kafka.foreign_directory
  contains: [is not in the form of topic-partition]
  meaning: A directory in `log.dirs` does not belong to Kafka.
  advice: >-
    Look inside it first. If it has this broker's partitions and `meta.properties`, leave it, and correct `log.dirs` or
    the mount, which is one level too high. Move ZooKeeper's `version-2` only together with its dataDir, while that
    server is stopped. Move any other directory away, and `rmdir` an empty `lost+found`. Do not point `log.dirs` away
    from a broker's data.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/1307
  examples:
  - 'ERROR There was an error in one of the threads during logs loading: org.apache.kafka.common.KafkaException: Found directory /var/lib/kafka/data/lost+found, ''lost+found'' is not in the form of topic-partition'
- id: kafka.duplicate_log_directories
  contains: [Duplicate log directories]
  meaning: A partition exists twice, because a disk failed while it was being moved between disks.
  advice: >-
    Of the two directories in the message, move the one on the failed disk out of `log.dirs`, and start the broker. Keep
    it until `bdops kafka partitions` shows the partition in sync.
  source: https://github.com/confluentinc/kafka/pull/491
  examples:
  - 'java.lang.IllegalStateException: Duplicate log directories for topic-0 are found in both /a/topic-0 and /b/topic-0'
- id: kafka.data_in_tmp
  contains: ['NoSuchFileException: /tmp/']
  meaning: The data is in /tmp, which the host cleans up.
  advice: >-
    Stop the broker, copy the remaining data to a permanent disk, set `log.dirs` to it, and start the broker. It fetches
    what other brokers have.
- include: os.disk_failed
  also_contains: [Read-only file system, Structure needs cleaning]
  advice: >-
    Identify the disk with `dmesg -T`. Before you repair or replace it, check `bdops kafka partitions
    --under-replicated`. If its partitions are not in sync on other brokers, copy what is still readable first.
# Connection failures use the same words.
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
  meaning: The data is on a network file system that does not meet Kafka's needs.
  advice: >-
    Remount it, and start the broker. This recurs with NFS, so move the data to block devices or local disks, one broker
    at a time.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/3794
  examples:
  - 'java.io.IOException: No locks available'
- id: kafka.permission_denied
  contains: [AccessDeniedException, Permission denied, ' writable] FAILED']
  meaning: The broker may not write to its log directories.
  advice: >-
    It was probably started as root once, or its user changed. Run `chown -R` on `log.dirs` for the broker's user. On
    Kubernetes, set `fsGroup`.
  source: https://github.com/ches/docker-kafka/issues/9
  examples:
  - "[2023-04-12 10:40:29,818] ERROR [KafkaServer id=2] Fatal error during KafkaServer startup. Prepare to shutdown (kafka.server.KafkaServer)\njava.io.IOException: Permission denied"
- id: kafka.files_unreadable
  contains: ['IOException: Could not read file', is not a readable log directory]
  meaning: The broker may not read its own files.
  advice: >-
    Run `ls -ld` on the path. If the broker's user changed, for example with a new image, run `chown -R` on `log.dirs`
    and `metadata.log.dir`, or set `fsGroup` on Kubernetes. Do not delete anything.
- id: kafka.zookeeper_unreachable
  contains:
  - Timed out waiting for connection while in state
  - Unable to connect to zookeeper server within
  - Timed out waiting for connection to Zookeeper
  meaning: The broker cannot reach ZooKeeper.
  advice: >-
    Run `bdops zk check`. If ZooKeeper is healthy, check `zookeeper.connect`, and run `nc -vz HOST 2181` from this host.
    For a slow ensemble, raise `zookeeper.connection.timeout.ms`.
  source: https://github.com/getsentry/self-hosted/issues/2604
  examples:
  - '[main] ERROR ClusterStatus - Timed out waiting for connection to Zookeeper server [zookeeper:2181].'
- id: kafka.zookeeper_client_auth_failed
  contains: [ZooKeeperClientAuthFailedException]
  meaning: ZooKeeper rejects the broker's credentials.
  advice: Compare the `Client` section of its JAAS file with ZooKeeper's. With Kerberos, check the keytab and the clock.
- id: kafka.broker_znode_persistent
  contains: [Error while creating ephemeral at /brokers/ids]
  pattern: creating ephemeral at /brokers/ids[^\n]*owner '(0|0x0)' does not match
  meaning: ZooKeeper has a znode for this broker ID that belongs to no session, as after a restore with a copy tool.
  advice: >-
    The znode will not expire. First confirm that no broker with this ID is running, and that `zkCli.sh stat
    /brokers/ids/N` shows `ephemeralOwner = 0x0`. Then run `zkCli.sh delete /brokers/ids/N`, and start the broker. If
    `/controller` also shows `0x0`, delete it too.
  source: https://github.com/mhausenblas/burry.sh/issues/31
  examples:
  - ERROR Error while creating ephemeral at /brokers/ids/1, node already exists and owner '0' does not match current session '72057594037927936' (kafka.zk.KafkaZkClient$CheckedEphemeral)
- id: kafka.broker_id_registered
  contains: [Error while creating ephemeral at /brokers/ids, A broker is already registered on the path]
  pattern: (creating ephemeral at /brokers/ids[^\n]*(already exists|NODEEXISTS)|A broker is already registered)
  meaning: ZooKeeper still has a registration for this broker ID.
  advice: >-
    Wait for `zookeeper.session.timeout.ms` (6 to 18 seconds), and start the broker again. If the error persists,
    another broker uses the same `broker.id`. Do not delete the znode.
  examples:
  - 'java.lang.RuntimeException: A broker is already registered on the path /brokers/ids/0. This probably indicates that'
- id: kafka.controller_cluster_id_mismatch
  contains: [INCONSISTENT_CLUSTER_ID]
  meaning: The server's data has another cluster ID than the controllers.
  advice: >-
    Compare `cluster.id` in `meta.properties` with the other servers. Check for another cluster's disk, and for wrong
    controllers in `controller.quorum.voters` or `controller.quorum.bootstrap.servers`. Format only a server that never
    had data.
  examples:
  - 'ERROR [RaftManager id=4] Unexpected error INCONSISTENT_CLUSTER_ID in FETCH response: InboundResponse(...)'
- id: kafka.unsupported_metadata_version
  contains: [because the controller returned error UNSUPPORTED_VERSION]
  meaning: The controllers reject the broker because its release does not support the cluster's `metadata.version`.
  advice: >-
    Install the release that `bdops kafka status` shows for the other brokers. The active controller's log has the
    versions.
  source: https://github.com/apache/kafka/pull/13050
  examples:
  - "INFO [BrokerLifecycleManager id=0] Unable to register broker 0 because the controller returned error UNSUPPORTED_VERSION (kafka.server.BrokerLifecycleManager)\nERROR [BrokerLifecycleManager id=0] Shutting down because we were unable to register with the controller quorum. (kafka.server.BrokerLifecycleManager)"
- id: kafka.duplicate_broker_id
  contains: [because the controller returned error DUPLICATE_BROKER_REGISTRATION]
  min_count: 9
  meaning: Another broker is running with the same ID.
  advice: >-
    Find the second process with this `node.id`, on any host, and stop the wrong one. After a crash, the old
    registration expires after `broker.session.timeout.ms`.
- id: kafka.no_controller_at_start
  contains: [unable to register with the controller quorum]
  meaning: The broker could not register with an active controller, and gave up.
  advice: >-
    Run `bdops kafka check` (KAFKA_QUORUM). If a controller is active, run `nc -vz CONTROLLER 9093` from this host, and
    check `controller.quorum.voters` or `controller.quorum.bootstrap.servers` and the controller listener's security.
    Then start the broker.
- id: kafka.own_certificate_rejected
  contains: [can't connect to a server SSLEngine]
  meaning: The server does not trust its own certificate.
  advice: >-
    Inspect it with `keytool -list -v -keystore FILE`. The truststore must contain its CA. The certificate must be
    valid, name the host, and allow server and client use (`extendedKeyUsage`).
  source: https://github.com/bitnami/containers/issues/53286
  examples:
  - "[2024-06-17 04:55:46,504] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)\norg.apache.kafka.common.KafkaException: org.apache.kafka.common.config.ConfigException: Invalid value javax.net.ssl.SSLHandshakeException: No available authentication scheme for configuration A client SSLEngine created with the provided settings can't connect to a server SSLEngine created with those settings."
- id: kafka.failed_load_ssl_keystore
  contains: [Failed to load SSL keystore, Failed to load PEM SSL keystore, password was incorrect]
  meaning: The server cannot read its keystore or truststore.
  advice: >-
    Run `keytool -list -keystore FILE` as Kafka's user. Check `ssl.keystore.password`, `ssl.key.password` and
    `ssl.keystore.type`.
- id: kafka.jaas_login_failed
  contains: [entry in the JAAS configuration, the client is being asked for a password, LoginException]
  meaning: The server has no JAAS configuration, or its login is rejected.
  advice: >-
    Check that `-Djava.security.auth.login.config` names a file with a `KafkaServer` section, or that
    `listener.name.NAME.MECHANISM.sasl.jaas.config` is set. With Kerberos, run `kinit -kt KEYTAB PRINCIPAL` as Kafka's
    user.
- include: jvm.wrong_java_version
  also_contains: [Unrecognized VM option, Could not create the Java Virtual Machine]
  advice: >-
    Kafka 4 servers need Java 17, and 3.x needs Java 8 or later. Remove an option that this Java rejects from
    `KAFKA_OPTS`, `KAFKA_JVM_PERFORMANCE_OPTS` or `KAFKA_GC_LOG_OPTS`.
- id: kafka.invalid_config
  contains: [ConfigException, requirement failed, No security protocol defined for listener]
  pattern: '{ENDED}{THROWN}(?P<cause>ConfigException: |requirement failed: |No security protocol)'
  meaning: The setting that the line names is invalid.
  advice: >-
    Correct it in server.properties, or in the container's `KAFKA_...` variable, and compare with a running broker. Do
    not change `log.dirs` or `node.id` on a server that has data.
  source: https://github.com/bitnami/containers/issues/52211
  examples:
  - 'Exception in thread "main" java.lang.IllegalArgumentException: requirement failed: If process.roles contains just the ''broker'' role, the node id 0 must not be included in the set of voters'
- id: kafka.log_loading_failed
  contains: [There was an error in one of the threads during logs loading, Error while loading log dir]
  pattern: (There was an error in one of the threads during logs loading|Error while loading log dir){DEEPEST}
  meaning: The broker cannot load a partition's data.
  advice: >-
    The log names the partition. If `bdops kafka partitions` shows it in sync on another broker, move its directory out
    of `log.dirs`, and start the broker to replicate it again. If not, copy the directory first, and delete nothing.
- id: kafka.metadata_log_corrupt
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
  meaning: The server's copy of the cluster metadata is corrupt or has diverged.
  advice: >-
    Delete nothing, and first copy `__cluster_metadata-0` on all controllers. Only if `bdops kafka check` (KAFKA_QUORUM)
    shows that the others have a leader and a majority, stop this server, move its `__cluster_metadata-0` away, and
    start it. It then replicates from the leader.
  source: https://github.com/bitnami/containers/issues/80381
  examples:
  - "ERROR Encountered fatal fault: Error loading metadata log record from offset 9930471116\njava.lang.IllegalStateException: Tried to change broker 3, but the given epoch, 9915562, did not match the current"
- id: kafka.all_log_dirs_failed
  contains: [Shutdown broker because, Halting broker because dir, I/O error in metadata log directory]
  meaning: All log directories have failed, or the one with the metadata.
  advice: >-
    Read the preceding lines (`bdops host look HOST`). Check `dmesg -T`, and that the disks are mounted and owned by
    Kafka's user. Before you empty or replace a disk, confirm that its partitions are in sync on other brokers.
  examples:
  - ERROR Shutdown broker because all log dirs in /var/lib/kafka/data have failed (kafka.log.LogManager)
- id: kafka.jvm_crashed
  contains: [fatal error has been detected by the Java Runtime]
  crash_frame: '{JAVA_FRAME}'
  meaning: The JVM crashed.
  advice: >-
    `Problematic frame` in `hs_err_pid*.log` names the library. It is often an agent in `KAFKA_OPTS`, or snappy or zstd
    on Alpine. Remove the agent, or use another Java build. The data is in the same state as after a kill.
  examples:
  - "# A fatal error has been detected by the Java Runtime Environment:\n#  SIGSEGV (0xb) at pc=0x00007f, pid=1, tid=9"
- id: kafka.stopped_during_startup
  contains: ['Kafka server is still starting up, cannot shut down']
  meaning: The server was stopped before it finished starting.
  advice: >-
    Log recovery after an unclean shutdown can take hours. Raise `TimeoutStartSec` of the unit, or give the pod a
    `startupProbe`.
  source: https://github.com/sentry-kubernetes/charts/issues/907
  examples:
  - "[2023-06-14 04:29:49,730] ERROR [KafkaServer id=2] Fatal error during KafkaServer shutdown. (kafka.server.KafkaServer)\njava.lang.IllegalStateException: Kafka server is still starting up, cannot shut down!"
- id: kafka.voter_set_changed
  contains: [is different from the voter set read from the state file]
  meaning: '`controller.quorum.voters` differs from the stored voter set.'
  advice: >-
    Restore the previous list, which is the second one in the line, on all servers. Editing the list cannot add a
    controller. Make new servers brokers only (`process.roles=broker`), or use `kafka-metadata-quorum.sh add-controller`
    (Kafka 3.9 with `kraft.version` 1). Do not delete the state file, because it records this controller's vote.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/6862
  examples:
  - "ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)\njava.lang.IllegalStateException: Configured voter set: [0, 1, 2, 3, 4] is different from the voter set read from the state file: [0, 1, 2]."
- id: kafka.stopped_before_catching_up
  contains: [while waiting for the controller to acknowledge that we are caught up]
  meaning: The broker was stopped before it caught up with the controllers.
  advice: >-
    Its data is intact. If `bdops kafka check` shows no active controller, fix that first. Otherwise raise the timeout
    of the liveness probe or of the service manager.
  source: https://github.com/bitnami/charts/issues/32637
  examples:
  - "ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)\njava.lang.RuntimeException: Received a fatal error while waiting for the controller to acknowledge that we are caught up\nCaused by: java.util.concurrent.CancellationException"
- id: kafka.unresolved_host
  contains: [Encountered fatal fault, Exiting Kafka due to fatal exception, Fatal error during, ' in thread "main"']
  pattern: '{ENDED}{THROWN}(?P<cause>UnknownHostException)'
  meaning: The server exited because a host name does not resolve.
  advice: >-
    `getent hosts NAME` must find the name in the line, and the output of `hostname`. Fix DNS, /etc/hosts or the
    setting, and start the server.
- include: jvm.heap_too_small
  examples:
  - Too small initial heap
- include: jvm.cgroups_unreadable
- id: kafka.unexplained_exit
  contains: [Encountered fatal fault, Exiting Kafka due to fatal exception, Fatal error during, ' in thread "main"']
  pattern: '{ENDED}{DEEPEST}'
  is_catch_all: true
  meaning: The server exited with an error.
  advice: >-
    The line names the cause. Start the server once more. If it exits again, leave its data untouched, check that it
    runs the same release as the others, and search Kafka's issue tracker for the line.
- id: kafka.log_recovery
  contains:
  - Recovering unflushed segment
  - Attempting recovery for all logs
  - since no clean shutdown file was found
  - ound a corrupted index file
  resolved_by: Starting log cleanup with a period
  meaning: The broker is recovering its logs after an unclean shutdown.
  advice: >-
    Wait, because the port opens only afterwards and a restart starts over. If it is restarted repeatedly, give the
    liveness probe more time. `num.recovery.threads.per.data.dir` speeds up the next recovery. If this follows every
    restart, raise `TimeoutStopSec` or `terminationGracePeriodSeconds`, and check that SIGTERM reaches Java and not only
    a script.
  source: https://github.com/bitnami/containers/issues/5586
  examples:
  - INFO [Log partition=__consumer_offsets-38, dir=/bitnami/kafka/data] Recovering unflushed segment 0 (kafka.log.Log)
- id: kafka.sigterm
  contains: [Terminating process due to signal SIGTERM, Terminating process due to signal SIGINT]
  resolved_by: kafka:type=kafka.Log4jController
  meaning: A person, the service manager or Kubernetes stopped the server.
  advice: >-
    If nobody is working on it, run `bdops kafka start HOST`. If it stops again, check the service manager's log and the
    pod's probes.
  examples:
  - "INFO Registered kafka:type=kafka.Log4jController MBean\nINFO Registered kafka:type=kafka.Log4jController MBean\nINFO Terminating process due to signal SIGTERM"
- include: os.stopped
  examples:
  - "kafka:type=kafka.Log4jController\nsystemd[1]: x.service: Main process exited, code=exited, status=143/n/a"
- id: kafka.exit_without_reason
  contains: [repeated too quickly]
  meaning: The server exited, and these lines do not show why.
  advice: Run `bdops kafka log FILE` on the newest `server.log` or `kafkaServer.out` in `LOG_DIR`, often /var/log/kafka.
  source: https://github.com/sleighzy/ansible-zookeeper/issues/23
  examples:
  - 'kafka.service: Start request repeated too quickly.'

# Why a running server does not join the cluster, or drops out of it.
not_joining:
- include: kafka.controller_cluster_id_mismatch
- id: kafka.inconsistent_voter_set
  contains: [INCONSISTENT_VOTER_SET, INVALID_VOTER_KEY]
  meaning: The controllers have different voter lists.
  advice: >-
    Give all servers the same `controller.quorum.voters`. Editing the list cannot add a controller. Make new servers
    brokers only (`process.roles=broker`), or use `kafka-metadata-quorum.sh add-controller` (Kafka 3.9 with
    `kraft.version` 1). Do not format a server that has data.
  source: https://github.com/bitnami/charts/issues/17459
  examples:
  - 'ERROR [RaftManager nodeId=3] Unexpected error INCONSISTENT_VOTER_SET in VOTE response: InboundResponse(x)'
- id: kafka.election_lost
  contains: [Insufficient remaining votes to become leader]
  min_count: 15
  needs_peers_up: true
  meaning: The other controllers do not elect this one, because their metadata is newer or they have a leader.
  advice: >-
    Run `bdops kafka check` (KAFKA_QUORUM). If no controller leads, run `nc -vz CONTROLLER 9093` between each pair, and
    compare `controller.quorum.voters`. Do not format any controller.
  source: https://github.com/bitnami/charts/issues/20403
  examples:
  - INFO [RaftManager id=0] Insufficient remaining votes to become leader (rejected by [1, 2]). We will backoff
- id: kafka.request_timeout
  contains: [due to request timeout, '|REQTMOUT|']
  meaning: Another server accepts connections but does not answer in time.
  advice: >-
    The line has its ID. This is harmless right after it was killed. Otherwise check its CPU, disks (`iostat -x 5`) and
    garbage collection. If all are idle, raise `num.network.threads` and `num.io.threads`.
  source: https://hossted.com/knowledge-base/case-studies/data-management-and-analytics/data-analytics/apache-kafka-broker-timeout-and-message-loss-incident/
  examples:
  - INFO [ReplicaFetcher replicaId=1, leaderId=2, fetcherId=0] Disconnecting from node 2 due to request timeout. (NetworkClient)
- id: kafka.socket_connection_setup_timeout
  contains: [due to socket connection setup timeout, 'SocketTimeoutException: Failed to connect within']
  meaning: Connection attempts to another server time out.
  advice: >-
    The line has its ID. Its host is down, or a firewall drops packets. Run `nc -vz HOST PORT` from this host with the
    advertised address.
  examples:
  - INFO [Controller id=1] Disconnecting from node 2 due to socket connection setup timeout. The timeout value is 9000 ms.
- id: kafka.no_active_controller
  contains: [still don't know the high water mark]
  min_count: 20
  needs_peers_up: true
  meaning: The server finds no active controller.
  advice: >-
    Start the controllers that `bdops kafka check` (KAFKA_QUORUM) reports as missing. If all are running, open port 9093
    between them, and compare `controller.quorum.voters`.
- id: kafka.repeated_elections
  contains: [Completed transition to Unattached, Election has timed out, Election timed out before]
  min_count: 15
  needs_peers_up: true
  meaning: The controllers hold repeated elections, or elect no leader.
  advice: >-
    Start the controllers that `bdops kafka check` (KAFKA_QUORUM) reports as missing. If all are running, run `nc -vz
    CONTROLLER 9093` between each pair, and look for slow disks, busy CPUs and long GC pauses. As a last resort, raise
    `controller.quorum.fetch.timeout.ms` and `controller.quorum.election.timeout.ms` on all. Do not format any
    controller.
  source: https://github.com/sentry-kubernetes/charts/issues/1605
  examples:
  - INFO [RaftManager id=0] Completed transition to Unattached(epoch=4538, voters=[0, 1, 2]) (QuorumState)
- id: kafka.leader_without_majority
  contains: [The active controller appears to be node]
  pattern: QuorumController id=(\d+)\].*The active controller appears to be node \1\b
  min_count: 50
  needs_peers_up: true
  meaning: This controller was elected but cannot become active, because too few voters follow it.
  advice: >-
    Compare `controller.quorum.voters` and `cluster.id` on all controllers. If controllers were added, stop the new ones
    first, because an empty majority can elect itself and forget all topics. Restore the previous list everywhere, and
    run `bdops kafka check` (KAFKA_QUORUM). Do not format a controller that has data.
  source: https://github.com/bitnami/charts/issues/29167
  examples:
  - 'INFO [QuorumController id=0] registerBroker: event failed with NotControllerException in 79 microseconds. Exception message: The active controller appears to be node 0.'
- id: kafka.authorizer_not_ready
  contains: [AuthorizerNotReadyException, Unexpected error UNKNOWN_SERVER_ERROR in]
  pattern: (AuthorizerNotReadyException|RaftManager .*Unexpected error UNKNOWN_SERVER_ERROR in (VOTE|FETCH))
  min_count: 10
  needs_peers_up: true
  meaning: The controllers reject each other, because ACLs are not available before a leader is elected.
  advice: >-
    Add the servers' principals to `super.users` on all servers, and restart them. With TLS, use the whole subject
    (`User:CN=...`); `User:*` does not work. Enable authentication between the controllers, because every
    unauthenticated client is `User:ANONYMOUS`.
  source: https://github.com/bitnami/charts/issues/30180
  examples:
  - 'ERROR [RaftManager id=0] Unexpected error UNKNOWN_SERVER_ERROR in VOTE response: InboundResponse(correlationId=1)'
- id: kafka.controller_scram_before_election
  contains: [failed authentication due to]
  pattern: \[RaftManager .*failed authentication due to.*SCRAM
  min_count: 3
  needs_peers_up: true
  meaning: The server authenticates to the controllers with SCRAM, whose users are unknown before a leader is elected.
  advice: >-
    If `bdops kafka check` (KAFKA_QUORUM) shows a leader, check the user and password. Otherwise use TLS or
    `sasl.mechanism.controller.protocol=PLAIN` for the controller listener on all servers. Brokers and clients can keep
    SCRAM.
  source: https://github.com/bitnami/charts/issues/18793
  examples:
  - 'ERROR [RaftManager id=2] Connection to node 1 (c1/192.0.2.1:9093) failed authentication due to: Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-256'
- id: kafka.kerberos_server_unknown
  contains: [Server not found in Kerberos database, LOOKING_UP_SERVER]
  meaning: The KDC has no principal for the host name that was called.
  advice: >-
    The name must be the one in `kafka/HOST@REALM`. Check `advertised.listeners`, `sasl.kerberos.service.name`, and
    forward and reverse DNS.
  source: https://github.com/vdesabou/kafka-docker-playground/issues/1195
  examples:
  - 'ERROR [Producer clientId=x] Connection to node 1 (c1/192.0.2.1:9093) failed authentication due to: An error: (SaslException: GSS initiate failed [Caused by GSSException: No valid credentials provided (Mechanism level: Server not found in Kerberos database (7)'
- include: kerberos.clock_skew
  examples:
  - 'INFO [SocketServer] Failed authentication with /192.0.2.1 (GSSException: Failure unspecified at GSS-API level (Mechanism level: Clock skew too great (37)))'
- include: kerberos.stale_keytab
  contains: [Checksum failed, Specified version of key is not available]
  pattern: 'GSSException: .*(Checksum failed|Specified version of key is not available)'
  examples:
  - 'INFO [SocketServer] Failed authentication with /192.0.2.1 (GSSException: Failure unspecified at GSS-API level (Mechanism level: Checksum failed))'
- include: kerberos.no_ticket
  advice: >-
    Run `kinit -kt KEYTAB PRINCIPAL` as the process's user. Set `useKeyTab=true` and that keytab in its JAAS section, so
    that it renews its tickets, and restart it.
  examples:
  - 'ERROR [Controller id=1, targetBrokerId=1] Connection to node 1 (c1/192.0.2.1:9093) failed authentication due to: GSS initiate failed [Caused by GSSException: No valid credentials provided (Mechanism level: Failed to find any Kerberos tgt)]'
# "PKIX path validation failed" is also logged for expired certificates.
- include: tls.untrusted_certificate
  also_contains: [unable to find valid certification path, any of the trust anchors]
  advice: >-
    If the peer is yours, the truststore lacks its CA (`keytool -list -keystore FILE`). Add the CA beside the old one on
    all servers with `keytool -importcert`, and restart them one at a time. Only then install certificates from the new
    CA.
  source: https://github.com/bitnami/charts/issues/1279
  examples:
  - "ERROR [Controller id=1] Connection to node 1 (c1/192.0.2.1:9093) failed authentication due to: SSL handshake failed\nSSLException: PKIX path building failed: unable to find valid certification path to requested target"
- include: tls.hostname_mismatch
  advice: >-
    Reissue the certificate with all names in `advertised.listeners`, or advertise a name that it has. Do not clear
    `ssl.endpoint.identification.algorithm`, because anybody could then impersonate a broker.
  examples:
  - "ERROR [Controller id=1] Connection to node 1 (c1/192.0.2.1:9093) failed authentication due to: SSL handshake failed\nSSLException: No subject alternative DNS name matching kafka-2 found."
- id: kafka.no_cipher_suites_common
  contains: [no cipher suites in common, 'alert: handshake_failure', 'alert: protocol_version']
  min_count: 3
  meaning: The two sides have no TLS version or cipher in common.
  advice: >-
    Compare `ssl.enabled.protocols`, `ssl.cipher.suites` and the Java versions. A frequent cause is a keystore without a
    private key, so check that `keytool -list` shows a PrivateKeyEntry.
- include: tls.client_certificate_missing
  also_contains: [Empty server certificate chain]
  min_count: 3
  advice: This listener has `ssl.client.auth=required`. Give the client a keystore, or point it to another listener.
- id: kafka.peer_rejects_credentials
  contains: [failed authentication due to]
  pattern: 'failed authentication due to: (?!SSL handshake failed)'
  min_count: 3
  meaning: Another server rejects this process's credentials.
  advice: >-
    The reason follows `due to:`. For SASL, compare the mechanism, user and password with the other server's listener. A
    password may have been changed on only some servers.
  examples:
  - 'ERROR [Controller id=1, targetBrokerId=1] Connection to node 1 (c1/192.0.2.1:9093) failed authentication due to: Authentication failed during authentication due to invalid credentials with SASL mechanism PLAIN'
- id: kafka.terminated_during_authentication
  contains: [terminated during authentication]
  min_count: 10
  meaning: Connections close before authentication completes.
  advice: >-
    Compare `security.protocol` and the port with the listener, because only one side may be using TLS or SASL. If they
    match, look for a firewall that blocks TLS.
  examples:
  - 'WARN [RaftManager id=2] Connection to node 1 (c1/192.0.2.1:9093) terminated during authentication. This may happen due to any of the following reasons: (1) Authentication failed'
- id: kafka.unable_register_broker
  contains: [Unable to register broker]
  pattern: Unable to register broker .*(controller returned error (?!DUPLICATE)|authentication|API version)
  min_count: 3
  needs_peers_up: true
  meaning: The controllers reject the broker's registration.
  advice: >-
    The line and the active controller's log have the reason. BROKER_ID_NOT_REGISTERED means that the migration from
    ZooKeeper is incomplete. For an authentication error, check the controller listener's security.
- id: kafka.peer_unresolved
  contains: [Error connecting to node, Couldn't resolve server]
  pattern: (Error connecting to node{THROWN}UnknownHost|Couldn't resolve server)
  min_count: 3
  needs_peers_up: true
  meaning: Another server's name does not resolve.
  advice: >-
    Fix the name in DNS or /etc/hosts. On Kubernetes, the headless Service needs `publishNotReadyAddresses: true`.
- id: kafka.fencing_broker
  contains: [Fencing broker]
  min_count: 3
  meaning: The controller fenced a broker that missed its heartbeats.
  advice: >-
    This is expected if the broker was stopped. Otherwise check its garbage collection, disks and network. Raise
    `broker.session.timeout.ms` only as a last resort.
- id: kafka.skip_updating_isr
  contains: [skip updating ISR]
  pattern: Cached zkVersion.*skip updating ISR
  min_count: 5
  meaning: The broker lost its ZooKeeper session, and has not noticed that leadership moved.
  advice: >-
    Older releases do not recover from this. Restart the broker when `bdops kafka can-stop` allows it, then run `bdops
    zk check`.
- id: kafka.zookeeper_unresolved
  contains: [because it's not resolvable, 'Unable to resolve address:']
  meaning: A ZooKeeper server's name does not resolve.
  advice: >-
    `getent hosts NAME` must find each name in `zookeeper.connect`. On Kubernetes, a pod has no DNS name until it is
    ready, unless its headless Service has `publishNotReadyAddresses: true`.
  source: https://github.com/confluentinc/confluent-kubernetes-examples/issues/132
  examples:
  - 'ERROR Unable to resolve address: host1.example.com:2181'
- id: kafka.zookeeper_timeout
  contains:
  - have not heard from server in
  - ession 0x0 for se
  - sessionid 0x0, likely
  - KeeperErrorCode = ConnectionLoss
  - 'return code: CONNECTIONLOSS'
  meaning: ZooKeeper does not answer the broker in time.
  advice: >-
    Session 0x0 means that it never connected; check `zookeeper.connect` and `nc -vz HOST 2181`. Otherwise run `bdops zk
    check`, and check this broker's garbage collection and disks.
  source: https://github.com/bitnami/charts/issues/14116
  examples:
  - WARN Client session timed out, have not heard from server in 18009ms for session id 0x0 (ClientCnxn)
- id: kafka.zookeeper_session_expired
  contains: ['[ZooKeeperClient Kafka server] Session expired', 'Unable to reconnect to ZooKeeper service, session']
  min_count: 2
  meaning: The broker's ZooKeeper session expired, so it left the cluster temporarily.
  advice: >-
    Check its garbage collection, and run `bdops zk check`. The default of `zookeeper.session.timeout.ms` is 18000 since
    Kafka 2.5, and was 6000 before.

# Problems of a running server, most severe first.
running:
- include: os.conntrack_full
  examples:
  - '[Wed Feb 20 16:38:36 2019] nf_conntrack: table full, dropping packet'
- include: jvm.full_gc
  examples:
  - "[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms"
- include: os.disk_full
  also_contains: [Disk quota exceeded, There is not enough space on the disk]
  advice: *disk_full
- include: kafka.mapped_write_failed
- include: os.system_file_limit
- include: os.too_many_open_files
  advice: *too_many_open_files
- include: kafka.map_failed
- include: kafka.foreign_protocol_as_length
- include: jvm.thread_limit
- include: jvm.out_of_memory
  contains: [OutOfMemoryError]
  pattern: 'OutOfMemoryError(?!: (unable to create|Map failed))'
  advice: *out_of_memory
# The broker exits when its last disk fails.
- id: kafka.log_dir_failed
  contains: [Stopping serving logs in dir]
  unless_followed_by: [Shutdown broker because, Halting broker because dir]
  meaning: A disk has failed, and the broker continues with the others.
  advice: >-
    Run `bdops kafka log-dirs --offline` and `dmesg -T`. If the disk has the only good replica of a partition (`bdops
    kafka partitions --offline`), keep its data, because an empty replica may become leader and make the others drop
    their records. Repair or replace the disk, then restart the broker to bring the directory online.
- id: kafka.newer_broker_protocol
  contains:
  - Invalid version for API key FETCH
  - 'Invalid version for API key 1: '
  - The FETCH protocol does not support version
  - Received request api key FETCH with version
  min_count: 3
  meaning: Another broker uses a newer protocol, and cannot replicate from this one.
  advice: >-
    During an upgrade, set `inter.broker.protocol.version` to the old release on the upgraded brokers, restart them, and
    wait until they are in sync before you restart others. Raise it when all are upgraded. If the address in the line is
    a client's, that client is too new.
  source: https://github.com/confluentinc/cp-docker-images/issues/491
  examples:
  - "InvalidRequestException: Error getting request for apiKey: FETCH, apiVersion: 7\nCaused by: java.lang.IllegalArgumentException: Invalid version for API key FETCH: 7"
# Every rolling restart logs "marked as failed", so that text alone does not count.
- id: kafka.replica_fetcher_failed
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
  meaning: The broker stopped replicating a partition, which stays out of sync.
  advice: >-
    Fix the error in the preceding lines. The broker does not retry, so restart it when `bdops kafka can-stop` allows
    it.
  source: https://github.com/cruise-control-for-kafka/cruise-control/issues/231
  examples:
  - "ERROR [ReplicaFetcher replicaId=1, leaderId=2, fetcherId=0] Error due to (kafka.server.ReplicaFetcherThread)\nkafka.common.KafkaException: Error processing data for partition test2-0 offset 1"
- id: kafka.no_entry_found_connection
  contains: [No entry found for connection]
  meaning: The broker could not connect to another broker, as Kafka 2.1 reports for an unresolved name.
  advice: >-
    Run `getent hosts NAME` with the advertised name of the broker in the line. If the name resolves and replicas stay
    out of sync, restart this broker when `bdops kafka can-stop` allows it, and upgrade Kafka.
# One line per partition is normal after a long downtime or with an empty disk.
- id: kafka.fetch_offset_reset_loop
  contains: [Reset fetch offset for partition]
  pattern: Reset fetch offset for partition (\S+) (?=([^\n]*\n){1,100}?[^\n]*Reset fetch offset for partition \1 )
  min_count: 20
  meaning: The broker keeps restarting replication of the same partitions, which stay out of sync.
  advice: >-
    No data is lost. It ends when a record is written or the leader changes (`bdops kafka partitions
    --under-replicated`). It is known for idle partitions that were moved between the leader's disks.
  source: https://github.com/apache/kafka/pull/23205
  examples:
  - "WARN [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Reset fetch offset for partition t-0 from 5 to current leader's start offset 0\nWARN [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Reset fetch offset for partition t-0 from 5 to current leader's start offset 0"
- id: kafka.cleaner_buffer_too_small
  contains: [offset map can fit only, append to a full offset map]
  meaning: The log cleaner stopped for lack of memory, so compacted topics such as `__consumer_offsets` grow.
  advice: >-
    Quadruple `log.cleaner.dedupe.buffer.size` (default 134217728), and raise the heap by the same amount. Restart the
    broker when `bdops kafka can-stop` allows it. Do not delete files.
  source: https://xiu.io/posts/13-kafka-crashed-consumer-offsets-compaction/
  examples:
  - "ERROR [kafka-log-cleaner-thread-0], Error due to  (kafka.log.LogCleaner)\njava.lang.IllegalArgumentException: requirement failed: 9750860 messages in segment __consumer_offsets-17/0.log but offset map can fit only 5033164. You can increase log.cleaner.dedupe.buffer.size"
# Before Kafka 1.0, a comma follows the thread name.
- id: kafka.partition_uncleanable
  contains: [as uncleanable, Error due to]
  pattern: (as uncleanable|\[kafka-log-cleaner-thread-\d+\][:,] Error due to(?![^\n]*\n[^\n]*offset map))
  meaning: A partition is no longer compacted, and keeps growing.
  advice: >-
    Restart the broker when `bdops kafka can-stop` allows it. If the same partition fails again and is in sync
    elsewhere, move its directory away while the broker is stopped. Never delete single segments.
  examples:
  - 'ERROR [kafka-log-cleaner-thread-1]: Error due to (kafka.log.LogCleaner)'
- id: kafka.tiered_storage_init_failed
  contains: [initializing topic-based RLMM resources, Timed out in initializing the resources]
  meaning: Tiered storage did not start on this broker, so its disks fill up.
  advice: >-
    When the other brokers are running and `bdops kafka can-stop` allows it, restart this broker. If it fails again,
    check `remote.log.metadata.manager.listener.name` and the credentials in `rlmm.config...`.
- id: kafka.tiered_storage_copy_failed
  contains: [Error occurred while copying log segments of partition]
  pattern: Error occurred while copying log segments of partition{DEEPEST}
  meaning: Old segments cannot be copied to tiered storage, and stay on the local disks.
  advice: >-
    The line shows whether the address, keys, permissions, quota or plugin is at fault. Watch the disks with `bdops
    kafka log-dirs`, and do not delete files. To stop copying a topic (Kafka 3.9 with KRaft), set
    `remote.log.copy.disable=true`, `local.retention.ms=-2` and `local.retention.bytes=-2`. The local disks then keep
    everything within `retention.ms`.
  source: https://github.com/Aiven-Open/tiered-storage-for-apache-kafka/issues/707
  examples:
  - "ERROR [RemoteLogManager=202 partition=x:t-0] Error occurred while copying log segments of partition: x:t-0\njava.lang.NullPointerException: Cannot invoke \"java.io.File.toPath()\""
- id: kafka.tiered_storage_read_failed
  contains: [Error occurred while reading the remote data for]
  pattern: Error occurred while reading the remote data for{DEEPEST}
  meaning: Old records cannot be read from tiered storage.
  advice: The line shows whether the storage is down or objects were deleted. New records are not affected.
- id: kafka.tiered_storage_disabled
  contains: [Tiered Storage functionality is disabled in the broker]
  meaning: A topic uses tiered storage, but a server has it disabled.
  advice: >-
    Set `remote.log.storage.system.enable=true` and the same plugin settings on all brokers and controllers. Restart
    them one at a time.
  source: https://github.com/Aiven-Open/tiered-storage-for-apache-kafka/issues/574
  examples:
  - 'org.apache.kafka.common.errors.InvalidConfigurationException: Tiered Storage functionality is disabled in the broker.'
- id: kafka.unable_alter_log_dirs
  contains: [Unable to alter log dirs for]
  pattern: Unable to alter log dirs for{DEEPEST}
  meaning: A partition could not be moved to another disk of its broker.
  advice: >-
    `is offline` means that its current disk failed (`bdops kafka log-dirs --offline`). `LogDirNotFound` means that the
    target failed or is not in `log.dirs`.
  source: https://github.com/apache/kafka/pull/8348
  examples:
  - "ERROR [ReplicaManager broker=0] Unable to alter log dirs for test-1 (kafka.server.ReplicaManager)\norg.apache.kafka.common.errors.KafkaStorageException: Partition test-1 is offline"
- id: kafka.thread_died
  contains: [Error due to]
  pattern: \[(?!ReplicaFetcher|kafka-log-cleaner|kafka-raft)[^\]]*\][:,]? Error due to
  meaning: A server thread died, and is not restarted automatically.
  advice: >-
    Restart this server when `bdops kafka can-stop` allows it. If it is a `RequestSendThread`, this controller sends one
    broker no leader changes until then.
  examples:
  - "ERROR [RequestSendThread controllerId=1] Error due to (kafka.controller.RequestSendThread)\njava.lang.IllegalStateException: x"
- id: kafka.corrupt_record
  contains: [Found invalid messages during fetch, Received exception when fetching the next record, 'is invalid, cause']
  meaning: A record on the partition leader is corrupt, and cannot be replicated or consumed.
  advice: >-
    A single occurrence is transient. Otherwise delete nothing, and check the leader's disk and memory (`dmesg -T`). If
    another replica is in sync, restart the leader when `bdops kafka can-stop` allows it, because the new leader may
    have the record intact. If not, consumers must skip the offset in the line.
  source: https://github.com/apache/kafka/pull/7124
  examples:
  - 'KafkaException: Record for partition t-49 at offset 2911287689 is invalid, cause: Record is corrupt (stored crc = 3)'
- id: kafka.error_during_controlled_shutdown
  contains:
  - Error during controlled shutdown
  - Proceeding to do an unclean shutdown
  - waiting for the controller to approve controlled shutdown
  - waiting for controlled shutdown future
  meaning: The broker stopped without handing over its partition leadership.
  advice: >-
    This alone loses no records. Start the broker, because partitions without another in-sync replica wait for it. Run
    `bdops kafka can-stop` before the next stop. If it allows the stop and the stop still takes minutes, restart the
    controller first.
  source: https://github.com/apache/kafka/pull/428
  examples:
  - 'WARN [Kafka Server 2], Error during controlled shutdown, possibly because leader movement took longer than the configured socket.timeout.ms: Connection to Node(2, x, 9093) failed'
- id: kafka.slow_coordinator_load
  contains: [Finished loading]
  pattern: Finished loading .*(__consumer_offsets|__transaction_state).* in ([6-9]\d{4}|\d{6,}) ?m
  meaning: Loading group or transaction state took minutes, during which those clients stalled.
  advice: >-
    The partition is usually too large because it is not compacted. Run `bdops kafka check` (KAFKA_COMPACTION). Until
    that is fixed, each restart or election causes the same pause. Do not delete its files.
  source: https://github.com/bsm/sarama-cluster/issues/212
  examples:
  - 'INFO [Group Metadata Manager on Broker 146]: Finished loading offsets from __consumer_offsets-12 in 2320000 milliseconds.'
- id: kafka.stale_group_coordinator
  contains: [Message format version for part]
  meaning: The broker fails commits for groups whose `__consumer_offsets` partition has moved away.
  advice: >-
    This is KAFKA-4362, before 0.10.1.1. Restart this broker when `bdops kafka can-stop` allows it. Consumers then find
    the new coordinator, and may read uncommitted records again.
# Two lines can come from two requests for a new cluster's first group.
- id: kafka.offsets_topic_recreated
  contains: [Creating topic __consumer_offsets, CreateTopics result]
  pattern: ((Creating topic __consumer_offsets |CreateTopics result.*'__consumer_offsets'.*SUCCESS)[\s\S]*?){3}
  meaning: '`__consumer_offsets` is deleted and recreated repeatedly, so groups lose their offsets.'
  advice: >-
    Find and stop what deletes it, such as Strimzi's topic operator, Terraform or a person. An ACL that denies `Delete`
    on the topic prevents it.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/3586
  examples:
  - "INFO Creating topic __consumer_offsets with configuration {cleanup.policy=compact}\nINFO Creating topic __consumer_offsets with configuration {cleanup.policy=compact}\nINFO Creating topic __consumer_offsets with configuration {cleanup.policy=compact}"
- id: kafka.retention_failed
  contains: [scheduled task 'kafka-log-retention', scheduled task 'kafka-delete-logs']
  meaning: The broker fails to delete old records, so its disk fills up.
  advice: >-
    Fix the error in the following lines, and restart the broker when `bdops kafka can-stop` allows it. Do not delete
    files while it is running.
  examples:
  - ERROR Uncaught exception in scheduled task 'kafka-log-retention' (kafka.utils.KafkaScheduler)
- id: kafka.record_too_large_to_replicate
  contains: [Replication is failing due to a message]
  meaning: A partition cannot be replicated because a record exceeds the fetch size.
  advice: >-
    Raise `replica.fetch.max.bytes` on all brokers above the largest `max.message.bytes` of any topic, and restart them
    one at a time.
  examples:
  - ERROR Replication is failing due to a message that is greater than replica.fetch.max.bytes for partition t-0.
- id: kafka.below_high_watermark
  contains: [below high watermark, potential data loss, using an unclean election]
  pattern:
  - Truncating \S+ to offset \d+ below high watermark
  - Elect leader .*potential data loss
  - using an unclean election
  meaning: Committed records may be lost, because a partition's new leader did not have them all.
  advice: >-
    The cause is an unclean election or a lost disk. Inform the owners of the partition in the line. `bdops kafka check`
    (KAFKA_UNCLEAN_ELECTION) shows where it can happen again.
  examples:
  - INFO [QuorumController id=3] Setting new leader for topicId x, partition 0 to 1 using an unclean election
- id: kafka.compression_library_failed
  contains: [Could not initialize class, UnsatisfiedLinkError]
  pattern: (Could not initialize class|UnsatisfiedLinkError).*(snappy|zstd|lz4)
  meaning: The broker cannot load a compression library, and rejects compressed records.
  advice: >-
    Java unpacks the library into /tmp. If that is full or mounted `noexec`, set `KAFKA_OPTS=-Djava.io.tmpdir=DIR` to an
    executable directory, and restart the broker. On Alpine, use another image.
  examples:
  - "ERROR [ReplicaManager broker=1] Error processing append operation on partition t-0 (kafka.server.ReplicaManager)\njava.lang.NoClassDefFoundError: Could not initialize class org.xerial.snappy.Snappy"
- id: kafka.decompression_failed
  contains: [Error processing append operation on partition]
  pattern: Error processing append operation on partition{THROWN}(?P<cause>Failed to decompress|failed to read chunk|FAILED_TO_UNCOMPRESS|NegativeArraySizeException)
  meaning: The broker rejects compressed records that it cannot decompress.
  advice: >-
    Stored data is not affected. Give the producer of the named partition another `compression.type` or a newer client
    library. If the broker is Kafka 0.10.0.0, install 0.10.0.1.
  source: https://github.com/raintank/raintank-docker/issues/67
  examples:
  - "ERROR [ReplicaManager broker=1] Error processing append operation on partition t-0 (kafka.server.ReplicaManager)\nkafka.common.KafkaException: \nCaused by: java.io.IOException: failed to read chunk"
- id: kafka.append_rejected
  contains: [Error processing append operation on partition]
  pattern: Error processing append operation on partition{THROWN}(?P<cause>(InvalidRecord|CorruptRecord|InvalidTimestamp|OutOfOrderSequence|UnknownProducerId|ProducerFenced|InvalidProducerEpoch|InvalidTxnState)Exception)
  meaning: The broker rejects a producer's records.
  advice: >-
    The line has the reason, and the broker is healthy. A compacted topic needs keys. A sequence or producer ID error
    means that a newer producer replaced this one. A corrupt record points to the producer's library or host.
  examples:
  - "ERROR [ReplicaManager broker=1] Error processing append operation on partition t-0 (kafka.server.ReplicaManager)\norg.apache.kafka.common.InvalidRecordException: Compacted topic cannot accept message without key"
- id: kafka.no_other_replicas_isr
  contains: [No other replicas in ISR, ControlledShutdownPartitionLeaderElectionStrategy]
  meaning: A stopped broker had the only in-sync replica of a partition, which has no leader until it returns.
  advice: >-
    Start that broker. Add replicas with `bdops kafka set-replication 3 --topic T`, and run `bdops kafka can-stop`
    before the next stop.
  source: https://github.com/kubernetes-retired/contrib/issues/2779
  examples:
  - 'ERROR Controller 0 epoch 3 encountered error while electing leader for partition [event,9] due to: No other replicas in ISR 0,2 for [event,9] besides shutting down brokers 0. (state.change.logger)'
- id: kafka.no_leader_electable
  contains: [under strategy OfflinePartitionLeaderElectionStrategy, No replica for partition, No broker in ISR for]
  meaning: A partition has no leader, because all its in-sync replicas are down.
  advice: >-
    Start the brokers that `bdops kafka check` (KAFKA_OFFLINE_PARTITIONS) names. Do not allow an unclean election while
    one of them may return, because that loses records.
  examples:
  - 'kafka.common.StateChangeFailedException: Failed to elect leader for partition t-0 under strategy OfflinePartitionLeaderElectionStrategy(false)'
- id: kafka.under_min_isr
  contains: [is insufficient to satisfy the min.isr requirement]
  meaning: The broker rejects writes because too few replicas are in sync.
  advice: >-
    Bring back the brokers that `bdops kafka check` reports as missing. Lower `min.insync.replicas` only if you accept
    that acknowledged writes can be lost.
- id: kafka.too_few_brokers
  contains:
  - does not meet the required replication factor
  - cannot be reached because only
  - larger than available brokers
  meaning: A topic, often `__consumer_offsets`, needs more replicas than there are brokers.
  advice: >-
    Start the missing brokers. In a deliberately small cluster, set `offsets.topic.replication.factor` and
    `transaction.state.log.replication.factor` to the number of brokers.
- include: tls.certificate_expired
  advice: >-
    {INCLUDED} A broker also reloads its keystore if you set the listener's `ssl.keystore.location` with
    `kafka-configs.sh`.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/6649
  examples:
  - 'javax.net.ssl.SSLHandshakeException: PKIX path validation failed: java.security.cert.CertPathValidatorException: validity check failed'
- id: kafka.client_skips_sasl
  contains: [during SASL handshake]
  min_count: 3
  meaning: A client does not authenticate on a listener that requires it.
  advice: >-
    The line has its address. Set its `security.protocol` and `sasl.mechanism` to match the listener, or point it to
    another listener.
- id: kafka.tls_handshake_failed
  contains: [Failed authentication with, Failed re-authentication with, 'failed authentication due to: SSL']
  pattern: '(Failed (re-)?authentication with.*(SSL handshake|SSLHandshake)|failed authentication due to: SSL)'
  min_count: 3
  meaning: The TLS handshake with a client or another broker fails.
  advice: >-
    The line has the peer's address. The peer must trust this server's CA, and call a host name that the certificate
    has. With `ssl.client.auth=required`, it needs its own certificate.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/6136
  examples:
  - "ERROR [Controller id=1] Connection to node 1 (c1/192.0.2.1:9093) failed authentication due to: SSL handshake failed\nSSLException: Unexpected handshake message: server_hello"
- id: kafka.authentication_rejected
  contains: [Failed authentication with, Failed re-authentication with]
  min_count: 3
  meaning: The broker rejects a client's credentials.
  advice: >-
    The line has the address. Compare the user and password with `kafka-configs.sh --describe --entity-type users`
    (SCRAM) or the JAAS settings (PLAIN).
- id: kafka.acl_denied
  contains: ['is Denied ']
  pattern: is Denied [Oo]peration
  meaning: A client lacks an ACL.
  advice: >-
    Run `kafka-acls.sh --add` with the principal, operation and resource in the line. Broker principals belong in
    `super.users`.
- id: kafka.connection_limit_per_ip
  contains: [already has the configured maximum of]
  meaning: The broker rejects connections from an address that has too many.
  advice: Find the program at that address that leaks connections. If all are needed, raise `max.connections.per.ip`.

# Messages in client logs.
clients:
- id: kafka.advertises_localhost
  contains: ['(localhost/127.0.0.1:']
  pattern: Connection to node \d+ \(localhost/127\.0\.0\.1:\d+\) could not be established
  meaning: The brokers advertise localhost to clients.
  advice: >-
    Set `advertised.listeners` of each broker to a name that clients can reach, and restart them one at a time. If the
    client runs on the broker's own host, check that the broker is running.
# Servers log the same text when they look for their controllers.
- id: kafka.bootstrap_unreachable
  contains:
  - Connection to node -
  - 'Bootstrap broker '
  - No resolvable bootstrap urls
  - NoBrokersAvailable
  - brokers but found only
  pattern: ^(?!.*(RaftManager|ToControllerChannel)).*?(Connection to node -\d+ [^\n]*could not be established|Bootstrap broker \S+ [^\n]*disconnected|No resolvable bootstrap urls|NoBrokersAvailable|Expected \d+ brokers but found only)
  meaning: The client finds no Kafka at its bootstrap address.
  advice: >-
    Compare `bootstrap.servers` and `security.protocol` with the brokers' listeners. Run `nc -vz HOST PORT` from the
    client's host, and `bdops kafka status`.
  source: https://github.com/thingsboard/thingsboard/issues/1565
  examples:
  - WARN [Producer clientId=x] Connection to node -1 could not be established. Broker may not be available.
- id: kafka.advertised_address_unreachable
  contains: [Failed to resolve ', Connect to ipv4#, Connect to ipv6#, DNS lookup failed]
  meaning: A client cannot reach a broker at its advertised address.
  advice: >-
    Clients take the address from `advertised.listeners`. Give clients in another network, or outside Kubernetes, a
    listener that advertises a name they can reach. If it is the bootstrap address, check that the broker is running.
  source: https://github.com/stackabletech/kafka-operator/issues/569
  examples:
  - '%3|FAIL|rdkafka#producer-1| 192.0.2.1:31313/1002: Connect to ipv4#192.0.2.1:31313 failed: Connection timed out'
- id: kafka.brokers_down
  kind: harmless
  contains: [' brokers are down', ALL_BROKERS_DOWN, ll broker connections are down]
  meaning: A client has no connection at the moment.
  advice: >-
    This is harmless if the client continues, because brokers close connections after `connections.max.idle.ms` and at a
    restart. If it persists, compare `bootstrap.servers` and `security.protocol` with the brokers' listeners.
  source: https://github.com/confluentinc/confluent-kafka-python/issues/227
  examples:
  - 'vocfe_kafka_error(192.0.2.1): code -187, name _ALL_BROKERS_DOWN'
- id: kafka.without_matching_listener
  contains: [without a matching listener, LISTENER_NOT_FOUND]
  meaning: The partition leader lacks the listener that the client uses.
  advice: >-
    This is harmless while the broker starts or stops. Otherwise give all brokers the same names in `listeners` and
    `advertised.listeners`, and restart the one that lacks it.
  source: https://github.com/seglo/kafka-lag-exporter/issues/194
  examples:
  - WARN [Consumer clientId=c] 4 partitions have leader brokers without a matching listener, including [x-1, x-2]
- id: kafka.not_enough_replicas
  contains: [fewer in-sync replicas than required]
  meaning: A producer's writes are rejected because too few replicas are in sync.
  advice: '`bdops kafka check` (KAFKA_UNDER_MIN_ISR) names the partitions and the missing brokers.'
- id: kafka.batch_expired
  contains: [has passed since batch creation, has passed since last append, 'Local: Message timed out', MSG_TIMED_OUT]
  meaning: A producer timed out and dropped records.
  advice: >-
    Look for partitions without a leader with `bdops kafka check`. If the cluster is healthy, the client cannot reach
    the leader's advertised address. If the problem is intermittent, run `iostat -x 5` on the brokers while old segments
    are deleted.
  source: https://github.com/confluentinc/librdkafka/issues/1537
  examples:
  - 'Kafka Error: -192: Local: Message timed out'
- id: kafka.coordinator_not_available
  contains: [coordinator is not available, COORDINATOR_NOT_AVAILABLE]
  min_count: 3
  meaning: A consumer cannot find its group coordinator.
  advice: >-
    Each partition of `__consumer_offsets` needs a leader, so run `bdops kafka check` (KAFKA_OFFSETS_TOPIC). Do not
    delete that topic, because all groups would lose their offsets.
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
  meaning: Groups wait because their coordinator has changed or is still loading offsets.
  advice: >-
    This is harmless for a few seconds. If it lasts minutes, check KAFKA_COMPACTION in `bdops kafka check`, or restart
    the broker in the line when `bdops kafka can-stop` allows it. Do not delete `__consumer_offsets`.
  source: https://github.com/IBM/sarama/issues/1004
  examples:
  - 'rebalance error: kafka server: Request was for a consumer group that is not coordinated by this broker.'
- id: kafka.awaiting_init_producer_id
  contains: [awaiting InitProducerId, initialize Producer ID, initializing transactional state]
  meaning: A transactional producer cannot find its coordinator.
  advice: >-
    `__transaction_state` is created only when `transaction.state.log.replication.factor` (3) brokers are up. In a
    smaller cluster, set that and `transaction.state.log.min.isr` to 1, and restart. If the topic exists, run `bdops
    kafka check`.
  source: https://github.com/confluentinc/confluent-kafka-python/issues/842
  examples:
  - 'cimpl.KafkaException: KafkaError{code=_TIMED_OUT,val=-185,str="Failed to initialize Producer ID: Local: Timed out"}'
- id: kafka.metadata_timeout
  contains: [not present in metadata after, Timed out waiting for a node assignment]
  meaning: A client receives no metadata for the cluster or a topic.
  advice: >-
    Check that the topic exists (`bdops kafka topics`), and that the port and `security.protocol` match the listener.
- id: kafka.record_too_large
  contains: [larger than the max message size the server will accept, RecordTooLargeException]
  meaning: A record is larger than its topic allows.
  advice: >-
    Raise the topic's `max.message.bytes` and the producer's `max.request.size`. Only the records that the producer
    dropped are lost.
- id: kafka.throttled
  contains: [' is throttled for ']
  min_count: 3
  meaning: A client has exceeded its quota, and is throttled.
  advice: >-
    Show the quotas with `kafka-configs.sh --describe --entity-type users` (or `clients`), and raise this client's. The
    brokers are healthy.
  source: https://github.com/apache/kafka/pull/19456
  examples:
  - WARN [Consumer clientId=c] Connection to node 3 is throttled for 1200 ms until timestamp 1743500000000
- id: kafka.client_too_new
  contains: [Error getting request for apiKey, Processor got uncaught exception]
  pattern:
  - 'Error getting request for apiKey: (?!FETCH|1 )'
  - Processor got uncaught exception{THROWN}(?P<cause>ArrayIndexOutOfBounds)
  meaning: A client uses a newer protocol than the broker supports.
  advice: >-
    Use an older client library, or set the broker version with `broker.version.fallback` and
    `api.version.request=false` (librdkafka) or `api_version` (Python). The broker is healthy.
  source: https://github.com/smartloli/EFAK/issues/68
  examples:
  - "ERROR Processor got uncaught exception. (kafka.network.Processor)\njava.lang.ArrayIndexOutOfBoundsException: 18"
- id: kafka.unstable_offsets
  contains: [unstable offsets, UNSTABLE_OFFSET_COMMIT]
  min_count: 5
  meaning: A group cannot fetch its offsets because an open transaction includes them.
  advice: >-
    This ends within the producer's `transaction.timeout.ms`. If it does not, find and abort the transaction with `bdops
    kafka transactions` (Kafka 3.0). Do not delete the group.
  source: https://github.com/twmb/franz-go/issues/581
  examples:
  - 'INFO [Consumer clientId=c] The following partitions still have unstable offsets which are not cleared on the broker side: [t-0]'
- id: kafka.offset_out_of_range
  contains:
  - ffset out of range
  - OFFSET_OUT_OF_RANGE
  - is out of range for partition
  - outside the range of offsets
  - ffsets out of range
  meaning: A consumer's offset is out of range, so it skips records or reads all of them again.
  advice: >-
    If the consumer was slower than the retention, add consumers or raise `retention.ms`. If the leader had just
    changed, see KAFKA_UNCLEAN_ELECTION in `bdops kafka check`. With `auto.offset.reset=none`, a consumer stops instead.
  source: https://github.com/tulios/kafkajs/issues/1119
  examples:
  - ERROR [ConsumerGroup] Offset out of range, resetting to default offset
- id: kafka.no_authorizer_configured
  contains: [No Authorizer is configured]
  meaning: A server has no `authorizer.class.name`, so it enforces no ACLs.
  advice: >-
    First add the servers' principals to `super.users`, and set `allow.everyone.if.no.acl.found=true` until all ACLs
    exist. Then set `org.apache.kafka.metadata.authorizer.StandardAuthorizer` (with ZooKeeper,
    `kafka.security.authorizer.AclAuthorizer`) on all servers, and restart them one at a time. The first ACL on a topic
    or group locks out all other clients, so add the ACLs of all its users together.
  source: https://github.com/didi/KnowStreaming/issues/1092
  examples:
  - 'org.apache.kafka.common.errors.SecurityDisabledException: No Authorizer is configured.'
- id: kafka.cluster_authorization_failed
  contains: [luster authorization failed, CLUSTER_AUTHORIZATION_FAILED]
  meaning: A client lacks a permission on the cluster resource.
  advice: >-
    Producers are idempotent since 3.0, and brokers before 2.8 allow that only after `kafka-acls.sh --add --cluster
    --operation IdempotentWrite --allow-principal User:NAME`. Prefer this to `enable.idempotence=false`, with which
    retries can duplicate or reorder records. Tools need Describe or Alter, and brokers belong in `super.users`.
  source: https://github.com/apache/kafka/pull/12105
  examples:
  - 'Caused by: org.apache.kafka.common.errors.ClusterAuthorizationException: Cluster authorization failed.'
- id: kafka.not_authorized_access
  contains: [Not authorized to access, opic authorization failed, roup authorization failed, l Id authorization failed]
  meaning: A client lacks an ACL.
  advice: Run `kafka-acls.sh --list` for that topic or group, and `--add` the missing ACL.
  examples:
  - '%3|FAIL|rdkafka#consumer-1| Broker: Group authorization failed'
- id: kafka.max_poll_interval_exceeded
  contains: [max.poll.interval.ms, CommitFailedException]
  pattern: (CommitFailedException|leaving.*max\.poll\.interval\.ms|consumer poll timeout has expired)
  meaning: A consumer takes longer to process its records than its group waits.
  advice: Lower its `max.poll.records`, or raise its `max.poll.interval.ms`. The brokers are healthy.

# Frequent messages that need no action. They are reported last.
harmless:
- id: kafka.preparing_rebalance_group
  contains: [Preparing to rebalance group]
  min_count: 20
  meaning: Consumer groups are rebalancing, and consume nothing meanwhile.
  advice: >-
    This is harmless while applications start. If it repeats, read the text after `reason:`. `heartbeat expiration`
    means that consumers hang or are killed without closing. A group waits up to `max.poll.interval.ms` for a busy
    member, so lower that and `max.poll.records`.
  source: https://github.com/confluentinc/librdkafka/issues/4457
  examples:
  - 'INFO [GroupCoordinator 1]: Preparing to rebalance group g in state PreparingRebalance with old generation 320 (__consumer_offsets-25) (reason: removing member x on heartbeat expiration)'
# A broker that cannot replicate from another one also logs `Connection reset by peer`.
- id: kafka.closing_socket_connection
  contains: [Closing socket connection to, channel for which there is no, Unexpected error from]
  pattern:
  - Closing socket connection to
  - channel for which there is no
  - Unexpected error from .*closing connection{THROWN}(Connection reset by peer|Broken pipe)
  min_count: 20
  meaning: A client closed its connection.
  advice: This is harmless. The client exited, or a probe tested the port.
  source: https://github.com/cjmamo/kafka-web-console/issues/70
  examples:
  - INFO Closing socket connection to /127.0.0.1. (kafka.network.Processor)
- id: kafka.assignments_manager
  contains: ['[AssignmentsManager ']
  pattern: AssignmentsManager .*NOT_LEADER_OR_FOLLOWER
  meaning: The broker reports a replica that was moved away.
  advice: This is harmless. Kafka 3.7 may repeat it until the broker is restarted.
  source: https://github.com/apache/kafka/pull/16118
  examples:
  - ERROR [AssignmentsManager id=2] Controller returned error NOT_LEADER_OR_FOLLOWER for assignment of partition x
- id: kafka.shrinking_isr
  contains: [Shrinking ISR]
  min_count: 20
  meaning: A replica fell behind and left the ISR.
  advice: >-
    This is harmless during a restart. If it repeats, the broker that is missing after `to` is too slow. Check its disks
    (`iostat -x 5`, a degraded RAID), network and garbage collection. If all are idle and it has many connections, raise
    `num.network.threads`. A restart does not help.
  source: https://tools.yiteai.com/ko/books/kafka/ch32
  examples:
  - 'INFO [Partition t-5 broker=1] Shrinking ISR from 1,2,3 to 1,2. Leader: (highWatermark: 18, endOffset: 19). Out of sync replicas: (brokerId: 3, endOffset: 18).'
- id: kafka.acl_load_interrupted
  contains: [Failed to complete initial ACL load process]
  meaning: The server stopped before it had loaded the ACLs.
  advice: >-
    Some releases log this at every stop. If the server never served, no controller leads, or the servers' principals
    are missing from `super.users`.
  source: https://github.com/bitnami/charts/issues/34821
  examples:
  - "ERROR [StandardAuthorizer 1] Failed to complete initial ACL load process. (StandardAuthorizerData)\njava.util.concurrent.TimeoutException"
- id: kafka.invalid_receive_size
  contains: [Invalid receive (size]
  meaning: A client sent TLS, HTTP or another protocol to a plaintext listener.
  advice: >-
    This is harmless to the server, and often comes from a probe or browser. A real client needs `security.protocol=SSL`
    and the matching listener.
- id: kafka.peer_unavailable
  contains: ['could not be established. ', disconnected before the response was read, 'IOException: Connection to ']
  pattern:
  - Connection to node -?\d+ .*could not be established\.
  - disconnected before the response was read
  - 'Connection to \S+ \(id: \d+ .*\) failed'
  meaning: Another server was unavailable.
  advice: >-
    This is harmless during its restart. If it persists, run `bdops kafka check`. If all servers are up, look at the
    address in the line. For an outdated address, restart the server that wrote this log. For a client-only address, set
    `inter.broker.listener.name` to a listener that brokers can reach.
  examples:
  - 'java.io.IOException: Connection to 192.0.2.1:9092 (id: 1 rack: null) failed'
- id: kafka.unknown_topic_partition
  contains:
  - UNKNOWN_TOPIC_OR_PARTITION
  - LEADER_NOT_AVAILABLE
  - does not host this topic
  - is not the leader for that topic
  - is not the leader or follower for that topic
  meaning: A topic was just created or deleted, or its leader is changing.
  advice: >-
    This is harmless for a few seconds. Otherwise check that the topic exists (`bdops kafka topics`). If all brokers are
    up and `bdops kafka check` reports it as under-replicated, restart its leader when `bdops kafka can-stop` allows it.
  source: https://github.com/wurstmeister/kafka-docker/issues/630
  examples:
  - 'org.apache.kafka.common.errors.UnknownTopicOrPartitionException: This server does not host this topic-partition.'
- id: kafka.controller_moved
  contains: [ControllerMovedException, Controller moved to another broker]
  meaning: Another broker became the controller.
  advice: >-
    This is harmless. If it repeats, ZooKeeper sessions are expiring, so run `bdops zk check` and check the brokers'
    garbage collection.
  source: https://github.com/apache/kafka/pull/5101
  examples:
  - 'ControllerMovedException: Controller moved to another broker. Aborting controller startup procedure'
- id: kafka.already_formatted
  contains: [is already formatted]
  meaning: The directory was formatted at an earlier start, and is left unchanged.
  advice: This is harmless. If the server does not start, the reason is in the following lines.
  source: https://github.com/getsentry/snuba/issues/6562
  examples:
  - Log directory /var/lib/kafka/data is already formatted. Use --ignore-formatted to ignore this directory
- id: kafka.all_brokers_currently_fenced
  contains: [All brokers are currently fenced]
  meaning: A topic was requested before any broker was ready.
  advice: >-
    This is harmless while the cluster starts. If it persists, `bdops kafka check` (KAFKA_BROKER_FENCED) names the
    fenced brokers.
  source: https://github.com/AutoMQ/automq/issues/312
  examples:
  - 'INFO [Controller 0] CreateTopics result(s): CreatableTopic(name=''x''): INVALID_REPLICATION_FACTOR (Unable to replicate the partition 1 time(s): All brokers are currently fenced.)'
- id: kafka.empty_log_dir
  contains: [No meta.properties file under dir, Failed to read meta.properties file under dir]
  meaning: A directory in `log.dirs` has never been used by a broker.
  advice: >-
    This is harmless for a new broker or disk. If the directory had data, its disk is not mounted. Stop the broker,
    mount the disk, and start it again.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/2137
  examples:
  - ERROR Failed to read meta.properties file under dir /data/meta.properties due to /data/meta.properties (No such file
- id: kafka.rebuilding_index
  contains: [ound a corrupted index file, ebuilding index]
  meaning: The broker is rebuilding an index after an unclean shutdown.
  advice: >-
    No records are lost, but the start takes longer. If it follows every restart, raise `TimeoutStopSec` or
    `terminationGracePeriodSeconds`.
  source: https://github.com/apache/openwhisk-deploy-kube/issues/435
  examples:
  - ERROR Could not find offset index file corresponding to log file /kafka/t-0/0.log, rebuilding index... (kafka.log.Log)
- id: kafka.unknown_config
  contains: [supplied but isn't a known config, were supplied but are not used yet]
  meaning: A setting is unknown to this part of Kafka.
  advice: This is harmless unless the name is misspelled.
- id: kafka.invalid_fetch_session_epoch
  contains: [INVALID_FETCH_SESSION_EPOCH, FETCH_SESSION_ID_NOT_FOUND]
  meaning: A fetch session was evicted, and starts again.
  advice: This is harmless. If it occurs thousands of times, raise `max.incremental.fetch.session.cache.slots`.
