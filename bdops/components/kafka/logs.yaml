# The messages of Kafka's logs that bdops knows, a server's or a client's. `readings/log_texts.py` says how they are written.
#
# The texts are those of 0.10 to 4.1 (`KafkaServer`, `KafkaRaftServer`, `LogManager`, `MetaPropertiesEnsemble`,
# `BrokerLifecycleManager`, `SocketServer`, `KafkaRaftClient`, `ShutdownableThread`, `LogDirFailureChannel`, `NetworkClient`).
words:
  ENDED: (Encountered fatal fault|Exiting Kafka due to fatal|Fatal error during \w+ startup|in thread \"main\")

# Why a process ends or does not serve yet, the surest first.
ends:
- means: Windows does not let it rename or delete files that are open
  marks: [being used by another process, AccessDeniedException]
  pattern: '(being used by another process|AccessDeniedException: [A-Za-z]:\\)'
  advice: >-
    Kafka's servers are not made for Windows: run them on Linux, in WSL 2 or in a container. To start it once more, move
    the folders that end on `-delete` out of `log.dirs`. It fails again when a topic is deleted, or old records
- means: files of its logs are gone, which Kafka did not delete
  marks: [NoSuchFileException, Failed to change the log file suffix]
  # Kafka itself may look for files of a topic that it deletes. The metadata are no partition to copy anew.
  pattern: ['NoSuchFileException: (?!/tmp/|\S*-delete/|\S*/__cluster_metadata-)\S+-\d+/\S+',
    Failed to change the log file suffix]
  advice: >-
    Was that topic deleted just then? Only start the broker again. Else see that the disk is still mounted, and whether
    a person or a job that cleans up deletes there: stop that, and set `retention.ms` to keep less. Is the partition in
    sync elsewhere (`bdops kafka partitions`)? Then stop this broker, move its folder out of `log.dirs`, and start it:
    it is copied anew. If not, keep what is left
- means: its start script cannot make a keystore of its certificate
  marks: [' getting chain', No certificate matches private key]
  pattern: (Error [^\n]* getting chain|No certificate matches private key)
  advice: >-
    The line says why. Expired: renew it (one of Strimzi's own: annotate the Secret `NAME-cluster-ca-cert` with
    `strimzi.io/force-renew=true`), and look why nobody did. Issuer: the certificates of all authorities belong into the
    file, too
- means: 'ZooKeeper lets it log in, and not write: the znodes belong to another user'
  marks: [KeeperErrorCode = NoAuth, KeeperErrorCode = InvalidACL, 'return code: NOAUTH']
  advice: >-
    Start it with the login that it had before: the section `Client` of its JAAS file, on all brokers the same. Without
    any login `zookeeper.set.acl` must be false. To change who owns the znodes: `zookeeper-security-migration.sh`
- means: a Java agent did not start, as a rule that of the monitoring, and Kafka ended with it
  marks: [-javaagent failed, java.lang.instrument ASSERTION FAILED, agent library failed to init]
  advice: >-
    The lines above say why: its file is missing, its settings are wrong, or its port is taken (`ss -ltnp`). To have the
    broker back at once take `-javaagent:...` out of `KAFKA_OPTS`, and start it. Its data are well
- means: its container lacks a variable that it needs
  marks: /dub ensure
  pattern: /dub ensure[^\n]* FAILED
  advice: >-
    The line names it. With KRaft set `KAFKA_PROCESS_ROLES` and `CLUSTER_ID` too: without them the image asks for
    ZooKeeper
- means: its certificate was signed by an older CA than the one of its cluster now (Strimzi)
  marks: [No CA found. Thus exiting, No CA matching the server certificate]
  advice: >-
    Restart no other pod: it would not come back either. The operator makes the new certificates, and its own log says
    why it did not: then restart the operator. Did you replace the CA yourself? Then raise the annotation
    `strimzi.io/ca-cert-generation` of its Secret by one, and for a new key `strimzi.io/ca-key-generation` too
- means: a setting of its image is missing or wrong, as the line says (Bitnami)
  marks: 'ERROR ==>'
  advice: >-
    Correct that variable in the container's environment. `ALLOW_PLAINTEXT_LISTENER=yes` lets everybody in who reaches
    the port
- means: 'the controllers do not let it in: the name of its login is none of their `super.users`'
  marks: Received cluster authorization error in response
  advice: >-
    Put the names under which the servers log in to each other into `super.users` of all: with TLS `User:CN=...`, the
    certificate's whole subject. Has the controllers' listener no login? Then give it one (SASL or TLS): else all who
    reach it are `User:ANONYMOUS`
- means: one of its settings needs a newer `metadata.version` than the cluster has
  marks: [in the current MetadataVersion, does not support the cluster MetadataVersion]
  advice: >-
    The line names the setting. Do all servers run the new release? Then `kafka-features.sh upgrade --metadata VERSION`.
    If not, take the setting back on this server until they do. Several folders in `log.dirs` need 3.7
- means: its data were written by a server with another number
  marks: [Configured broker.id, Configured node.id, Stored node id]
  pattern: (Configured (broker|node)\.id|Stored node id).*doesn't match
  advice: >-
    Was the disk of another server mounted? Then mount its own. Else set `node.id` (with ZooKeeper `broker.id`) back to
    the stored number. Do not empty `log.dirs`, though the message offers it: that may be the last copy
- means: its data are of another cluster
  marks: [InconsistentClusterIdException, Invalid cluster.id in]
  pattern: (InconsistentClusterIdException.*stored clusterId|Invalid cluster\.id in)
  advice: >-
    Was another disk mounted? Then mount its own. Does `zookeeper.connect` name another ensemble, or another path in it?
    Set it back. If neither, ZooKeeper lost its data: restore them before a broker starts. Do not remove
    `meta.properties`: the broker would join a cluster without its topics
- means: the `meta.properties` of its folders do not belong together
  marks: [BrokerMetadata is not consistent across log.dirs, Duplicate directory ID]
  advice: >-
    Compare them: `grep . DIR/meta.properties`. Another `node.id` or `cluster.id`: mount the disk that belongs there.
    Does `directory.id` alone differ? Then a newer Kafka wrote them: start that release again. Is it the same in two?
    Then one folder is a copy: take it out of `log.dirs`. Delete no data
- means: '`authorizer.class.name` names a class that needs ZooKeeper, or that this release does not have'
  marks: [AclAuthorizer.configure, kafka.security.auth]
  pattern: ['NullPointerException(\n[^\n]*){1,6}?AclAuthorizer\.configure',
    'ClassNotFoundException: kafka\.security\.auth']
  advice: >-
    With KRaft set `authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer` on all brokers and
    controllers, with ZooKeeper `kafka.security.authorizer.AclAuthorizer`. Do not leave it out: then everybody may do
    all
- means: its folders are not formatted, or their disk is not mounted
  marks: [No readable meta.properties files found, No `meta.properties` found in]
  advice: >-
    Look first: is the disk of `log.dirs` and `metadata.log.dir` mounted? Does a partition wait for this broker (`bdops
    kafka partitions --offline`)? Then see KAFKA_OFFLINE_PARTITIONS first: started empty it may lead, and the other
    replicas drop their records. Only a server that is new, or has a new disk, is formatted: `kafka-storage.sh format -t
    ID -c server.properties`, where ID is the `cluster.id` in `meta.properties` of another server, never a random one.
    Controllers one at a time: when most are empty, all topics are forgotten. Are the folders of partitions there, and
    only that file is gone? Delete none, and put the file back from a backup
- means: its folders were formatted for KRaft, and it starts with ZooKeeper
  marks: Found unexpected version in
  advice: >-
    Was the cluster moved to KRaft? Then start it with `process.roles`, as the others. In the middle of the move: set
    `zookeeper.metadata.migration.enable=true`. Delete no data
- means: this release knows no ZooKeeper, and its settings have no `process.roles`
  marks: Missing required configuration "process.roles"
  advice: >-
    Did it run with ZooKeeper? Go back to the release before: the cluster must be moved to KRaft with Kafka 3.9 first.
    Do not format its folders
- means: its Kafka is older than the cluster's metadata
  marks: [No MetadataVersion with, but this controller only supports versions, MetadataParseException]
  advice: >-
    Start it with the newest release that the cluster has run. `metadata.version` does not go back (`kafka-features.sh
    describe`). Do not format its folders
- means: another process has its folders
  marks: Failed to acquire lock on file .lock
  advice: >-
    `fuser -v DIR/.lock` on its host shows which: often an old Kafka that has not ended. Stop that one. On a shared disk
    it may be another host or pod. Do not delete `.lock`: two must not write there
- means: the cluster's `metadata.version` has no place for something in the metadata
  marks: UnwritableMetadataException
  advice: >-
    Known of upgrades to 3.7.0: install 3.7.1 or later, on the controllers first. Do not format any, and raise
    `metadata.version` only when all run the new release
- &full
  means: a disk is full, or its quota is used up
  marks: [No space left on device, Disk quota exceeded, There is not enough space on the disk]
  advice: >-
    Enlarge its volume (or quota), or free what is not Kafka's data on it: its own text logs (kafkaServer-gc.log,
    server.log) may be what is large. Empty one that is open with `truncate -s 0`, as to delete it frees nothing. Does
    `df -h` show room? Then `df -i`. Else, while the broker is stopped, move the folder of a partition that is in sync
    elsewhere (`bdops kafka partitions`) to another disk. Delete no segment files, and not `__cluster_metadata-0`. Once
    it runs: `retention.bytes` counts for each partition, not for the disk
- &mapped
  means: 'it could not write to a file that it has mapped into memory: a disk is full, or fails'
  marks: [unsafe memory access operation, SIGBUS]
  advice: >-
    On its host: `df -h` of its folders, and `dmesg -T`. Full? Enlarge the volume, or free what is not Kafka's data on
    it. Does the disk fail? Replace it, after `bdops kafka partitions --under-replicated`. Then restart the broker:
    until then such writes go on failing
- HOST_FILES
- &files
  means: it may not open as many files as it needs
  marks: Too many open files
  advice: 'Nothing is lost: {MORE_FILES}. Each segment of a log takes three files, each connection one'
- &maps
  means: 'the kernel gives it no more memory maps: it is not out of memory'
  marks: Map failed
  advice: >-
    On its host: `sysctl -w vm.max_map_count=1000000`, and the same in /etc/sysctl.d. Then start it. A larger heap does
    not help. Each segment of a log takes two maps
- &tls_as_length
  means: a client speaks TLS or HTTP to a listener without it, and the first letters were taken for a length
  marks: [Cannot reserve, OutOfMemoryError]
  pattern: Cannot reserve (3692\d{5}|1195725\d{3}|1347375\d{3}) bytes
  advice: >-
    Set `socket.request.max.bytes` back to 104857600, its default, so that such clients are refused, and restart the
    server. More memory does not help
- &threads
  means: it may not start more threads
  marks: [unable to create new native thread, unable to create native thread]
  advice: >-
    Raise `TasksMax` in its systemd unit, `ulimit -u`, or the limit of processes of its container, and restart it. A
    larger heap makes it worse
- means: it has records that the leader of a partition lacks, and ended rather than delete them
  marks: log truncation is not allowed
  advice: >-
    The leader came back with less: after an unclean election, or with a lost disk. Delete nothing: copy the partition's
    folder of this broker first, it may have the most. To give up what the leader lacks, set
    `unclean.leader.election.enable=true` for that topic alone, start this broker, and remove the setting
- means: its host has less free memory than the heap takes
  marks: [insufficient memory for the Java Runtime, Could not reserve enough space for]
  advice: 'Look who has it: `free -g`, `ps aux --sort=-rss | head`. Lower `KAFKA_HEAP_OPTS` or add memory'
- &heap
  means: its heap, or its direct memory, is too small
  marks: OutOfMemoryError
  pattern: 'OutOfMemoryError(?!: (unable to create|Map failed))'
  advice: >-
    Raise the heap (`KAFKA_HEAP_OPTS="-Xms6g -Xmx6g"`) and the limit of its container together, and restart it. Leave
    half of the host's memory to the page cache. Full again soon? Look for a program that opens a new producer for each
    record
- means: 'it was killed from outside: as a rule as its host or its container had no memory left'
  marks: [exited (137), 'xit Code:', xit code 137, OOMKilled, status=9/KILL, OOM killer, Killed process]
  pattern: (exited \(137\)|xit [Cc]ode:? +137|OOMKilled|status=9/KILL|OOM killer|Killed process \d+ \(java\))
  advice: >-
    `dmesg -T | grep -i oom` on its host tells. Its limit must leave room beside the heap: at least 2 GB more. Nothing
    there? Then a health check killed it, or a stop that waited too little: raise that time (`TimeoutStopSec`,
    `terminationGracePeriodSeconds`). At its next start it reads its logs, which takes time
- means: '`listeners` has an address that is not one of its host'
  marks: [Cannot assign requested address, Unresolved address]
  pattern: failed to bind to .*(Cannot assign requested address|Unresolved address)
  advice: Write `listeners=NAME://:9092`, without an address. What clients are to call goes to `advertised.listeners`
- means: a port is taken
  marks: [Address already in use, Port already in use]
  advice: >-
    `ss -ltnp` on its host shows who has it. Is it a Kafka that serves? Then it runs already: start no second one. Is it
    an old one that has not ended? Stop that one first. Was it one of Kafka's tools that failed, in a shell with
    `JMX_PORT`? `unset JMX_PORT` there
- means: a folder in `log.dirs` is not Kafka's
  marks: is not in the form of topic-partition
  advice: >-
    Look into that folder first. Has it this broker's own partitions and `meta.properties`? Then leave it: `log.dirs` or
    the mount is one level too high, correct that. Is it ZooKeeper's (`version-2`)? Move it only with its dataDir, while
    that server is stopped. Neither? Move the folder that the message names elsewhere. `lost+found` of a disk is empty
    as a rule: `rmdir` it. Do not point `log.dirs` away from a broker's data
- means: a partition is there twice, as a disk failed while it was moved between disks
  marks: Duplicate log directories
  advice: >-
    Move one of the two folders that the message names out of `log.dirs`, that of the disk that failed, and start it.
    Keep it until the partition is in sync: `bdops kafka partitions`
- means: its data are in /tmp, and the host cleans up there
  marks: 'NoSuchFileException: /tmp/'
  advice: >-
    Take `log.dirs` out of /tmp: stop it, copy what is left to a disk that lasts, set `log.dirs`, start it. What other
    brokers have is copied from them
- means: a disk has failed, or the kernel made it read-only
  marks: [Read-only file system, Input/output error, Structure needs cleaning]
  advice: >-
    `dmesg -T` on its host tells of the disk. Repair or replace it, then start the broker. See before that other brokers
    have its partitions in sync (`bdops kafka partitions --under-replicated`): if not, copy what can still be read
- means: its data are on a network disk that does not do what Kafka needs
  marks: [Stale file handle, No locks available, '.lock: Invalid argument', Device or resource busy,
    Transport endpoint is not connected, Host is down, Remote I/O error, /.nfs0]
  # Connections fail in the same words.
  pattern: [Stale file handle, No locks available, '\.lock: Invalid argument', Device or resource busy,
    Remote I/O error, /\.nfs0,
    '(?<!ConnectException: )(?<!SocketException: )(Transport endpoint is not connected|Host is down)']
  advice: >-
    Mount it again, and start the broker. NFS fails so again and again: plan to move the data to a block device or a
    local disk, one broker after the other
- means: it may not write to its folders
  marks: [AccessDeniedException, Permission denied, ' writable] FAILED']
  advice: >-
    Somebody started it as root before, or its user changed: `chown -R` the folders of `log.dirs` to the user that runs
    it. On Kubernetes set `fsGroup`
- means: it may not read its own files
  marks: ['IOException: Could not read file', is not a readable log directory]
  advice: >-
    `ls -ld` on the path in the line. Did its user change, as with a new image? Then `chown -R` the folders of
    `log.dirs` and `metadata.log.dir` to the user that runs it, on Kubernetes set `fsGroup`. Delete nothing
- means: it does not reach ZooKeeper
  marks: [Timed out waiting for connection while in state, Unable to connect to zookeeper server within,
    Timed out waiting for connection to Zookeeper]
  advice: >-
    `bdops zk check` says whether that serves. If so, compare `zookeeper.connect`, and try from this host: `nc -vz HOST
    2181`. A slow one: raise `zookeeper.connection.timeout.ms`
- means: ZooKeeper does not accept who it is
  marks: ZooKeeperClientAuthFailedException
  advice: Compare the section `Client` of its JAAS file with ZooKeeper's. With Kerberos look at keytab and clock
- means: ZooKeeper has a broker with its number that belongs to no session, as after a restore by a tool
  marks: Error while creating ephemeral at /brokers/ids
  pattern: creating ephemeral at /brokers/ids[^\n]*owner '(0|0x0)' does not match
  advice: >-
    Nobody else will remove it. See first that no broker with this number runs, and that `zkCli.sh stat /brokers/ids/N`
    shows `ephemeralOwner = 0x0`. Then `zkCli.sh delete /brokers/ids/N`, and start this one. Does `/controller` show
    `0x0` too? Then delete that as well: it came back in the same way
- means: ZooKeeper still has a broker with its number
  marks: [Error while creating ephemeral at /brokers/ids, A broker is already registered on the path]
  pattern: (creating ephemeral at /brokers/ids[^\n]*(already exists|NODEEXISTS)|A broker is already registered)
  advice: >-
    Wait for `zookeeper.session.timeout.ms` (6 to 18 seconds), and start it again. If it stays so, another broker runs
    with the same `broker.id`: correct that. Do not delete the znode
- &other_cluster
  means: its data have the id of another cluster than the controllers that it asks
  marks: INCONSISTENT_CLUSTER_ID
  advice: >-
    Compare `cluster.id` in the `meta.properties` of its folders with the other servers'. Is it another cluster's disk,
    or does `controller.quorum.voters` (`controller.quorum.bootstrap.servers`) name other controllers? Correct that.
    Format only a server that never had data
- means: the controllers refuse it, as its Kafka does not fit the cluster's `metadata.version`
  marks: because the controller returned error UNSUPPORTED_VERSION
  advice: >-
    Install the release that the other brokers run: `bdops kafka status`. The active controller's log has the versions
- means: another broker runs with its number
  marks: because the controller returned error DUPLICATE_BROKER_REGISTRATION
  times: 9
  advice: >-
    Look for a second process with the same `node.id`, on this host and on others, and stop the one that is not meant to
    be. After a crash alone it is over in `broker.session.timeout.ms`
- means: it found no active controller that takes it, and gave up
  marks: unable to register with the controller quorum
  advice: >-
    `bdops kafka check` (KAFKA_QUORUM) says whether there is one. If so, try from this host: `nc -vz CONTROLLER 9093`,
    and compare `controller.quorum.voters` (`controller.quorum.bootstrap.servers`) and the security of the controllers'
    listener. Then start it
- means: it does not accept its own certificate
  marks: can't connect to a server SSLEngine
  advice: >-
    Its truststore must have the authority of its keystore, and the certificate must be good for servers and clients
    (`extendedKeyUsage`), name the host, and not have expired: `keytool -list -v -keystore FILE`
- means: it cannot read its keystore or truststore
  marks: [Failed to load SSL keystore, Failed to load PEM SSL keystore, password was incorrect]
  advice: >-
    Try it as Kafka's user: `keytool -list -keystore FILE`. Compare `ssl.keystore.password`, `ssl.key.password` and
    `ssl.keystore.type`
- means: it has no login of its own, or that is refused
  marks: [entry in the JAAS configuration, the client is being asked for a password, LoginException]
  advice: >-
    Does `-Djava.security.auth.login.config` name a file with the section `KafkaServer`, or is
    `listener.name.NAME.MECHANISM.sasl.jaas.config` set? With Kerberos: `kinit -kt KEYTAB PRINCIPAL` as its user
- means: its Java does not fit
  marks: [UnsupportedClassVersionError, Unrecognized VM option, Could not create the Java Virtual Machine]
  advice: >-
    Kafka 4 needs Java 17 for servers, 3.x Java 8 or later. An option that this Java does not know: take it out of
    `KAFKA_OPTS`, `KAFKA_JVM_PERFORMANCE_OPTS` or `KAFKA_GC_LOG_OPTS`
- means: a setting is wrong, which the line names
  marks: [ConfigException, requirement failed, No security protocol defined for listener]
  pattern: '{ENDED}{THROWN}(?P<said>ConfigException: |requirement failed: |No security protocol)'
  advice: >-
    Correct it in server.properties, and compare with a broker that runs. In a container it comes from a variable
    `KAFKA_...`. Change neither `log.dirs` nor `node.id` on a server with data
- means: it cannot read the data of a partition
  marks: [There was an error in one of the threads during logs loading, Error while loading log dir]
  pattern: (There was an error in one of the threads during logs loading|Error while loading log dir){DEEPEST}
  advice: >-
    The log names the partition. Is it in sync on another broker (`bdops kafka partitions`)? Then move its folder out of
    `log.dirs`, start the broker, and it is copied anew. If not, copy the folder first, and delete nothing
- means: its copy of the cluster's metadata is broken, or of another history than the others'
  marks: [Error while reading the Quorum status, CorruptRecordException, Found duplicate TopicRecord,
    Error loading metadata log record]
  pattern: [Error while reading the Quorum status, __cluster_metadata.*CorruptRecord, Found duplicate TopicRecord,
    Error loading metadata log record]
  advice: >-
    Delete nothing. Copy `__cluster_metadata-0` of all controllers first. `bdops kafka check` (KAFKA_QUORUM) says
    whether the others have a leader with a majority. Only then stop this one, move its `__cluster_metadata-0` away, and
    start it: it copies all from the leader
- means: all its data folders have failed, or the one that has the metadata
  marks: [Shutdown broker because, Halting broker because dir, I/O error in metadata log directory]
  advice: >-
    The lines before say why: `bdops host look HOST`. Are the disks mounted, and do they belong to Kafka's user? `dmesg
    -T` tells of a broken one. See that other brokers have its partitions in sync before you empty or replace it
- means: Java itself crashed
  marks: fatal error has been detected by the Java Runtime
  frame: '{JAVA_FRAME}'
  advice: >-
    `hs_err_pid*.log`, where it was started, names the library in the line `Problematic frame`. Often it is an agent in
    `KAFKA_OPTS`, or the one for snappy or zstd on Alpine: take the agent out, or another build of Java. Its data are as
    after a hard stop
- means: something ended it before it was up
  marks: Kafka server is still starting up, cannot shut down
  advice: >-
    After a hard stop it reads its logs for minutes, or hours. Let nothing end it meanwhile: raise `TimeoutStartSec` of
    its unit, or give the pod a `startupProbe`
- means: 'its `controller.quorum.voters` names other controllers than before'
  marks: is different from the voter set read from the state file
  advice: >-
    Give it, and all others, the former list, which is the second one in the line, and start it. That list adds no
    controller to those that run: let new servers be brokers only (`process.roles=broker`), or from Kafka 3.9 on, with
    `kraft.version` 1, use `kafka-metadata-quorum.sh add-controller`. Do not wipe the file that the line speaks of: it
    has whom this controller voted for
- means: it was ended before it had caught up with the controllers
  marks: while waiting for the controller to acknowledge that we are caught up
  advice: >-
    Its data are whole. `bdops kafka check`: do the controllers have a leader? If not, bring that back first. If so,
    something ends it too early: a liveness probe, or the time that its service manager gives it to start. Give it
    longer
- means: it ended as a name does not resolve on its host
  marks: [Encountered fatal fault, Exiting Kafka due to fatal exception, Fatal error during, ' in thread "main"']
  pattern: '{ENDED}{THROWN}(?P<said>UnknownHostException)'
  advice: >-
    On its host `getent hosts NAME` must find the name in the line, and what `hostname` prints. Mend DNS, /etc/hosts or
    the name in its settings, and start it
- TINY_HEAP
- CGROUPS
- means: it ended with an error
  key: unknown
  marks: [Encountered fatal fault, Exiting Kafka due to fatal exception, Fatal error during, ' in thread "main"']
  pattern: '{ENDED}{DEEPEST}'
  advice: >-
    The line names the cause. Start it once more. If it ends again, keep its data as they are: does its Kafka have the
    release of the others? Look for the line in Kafka's issues
- means: it starts, and reads its logs after a hard stop
  marks: [Recovering unflushed segment, Attempting recovery for all logs, since no clean shutdown file was found,
    ound a corrupted index file]
  over: Starting log cleanup with a period
  advice: >-
    Wait: it opens its port when that is done. A restart begins it anew. Is it restarted again and again? Give the pod's
    liveness probe, or what else watches it, more time. `num.recovery.threads.per.data.dir` makes the next time faster.
    Is it so after each restart? Then it is killed before it has stopped: raise `TimeoutStopSec` or
    `terminationGracePeriodSeconds`, and see that SIGTERM reaches Java, and not only a script
- means: 'it was told to stop: by a person, its service manager or Kubernetes'
  marks: [Terminating process due to signal SIGTERM, Terminating process due to signal SIGINT]
  over: kafka:type=kafka.Log4jController
  advice: >-
    Is nobody at work on it? Then start it: `bdops kafka start HOST`. Ended again? See the log of its service manager,
    and the pod's probes
- STOPPED
- means: it ended, and these lines do not say why
  marks: repeated too quickly
  advice: >-
    Its own log does: the newest `server.log`, else `kafkaServer.out`, in `LOG_DIR`, often /var/log/kafka. `bdops kafka
    log FILE` explains it

# Why one that runs does not join, or drops out.
not_joining:
- *other_cluster
- means: the controllers have different lists of who votes
  marks: [INCONSISTENT_VOTER_SET, INVALID_VOTER_KEY]
  advice: >-
    Give all servers the same `controller.quorum.voters`. No controller can be added by that list alone while others run
    with the old one: let new servers be brokers only (`process.roles=broker`). From Kafka 3.9 on, with `kraft.version`
    1, `kafka-metadata-quorum.sh add-controller` adds one. Do not format any that has data
- means: the other controllers do not elect it, as their metadata are newer, or they have a leader
  marks: Insufficient remaining votes to become leader
  times: 15
  others_run: true
  advice: >-
    One of those that the line names must lead. `bdops kafka check` (KAFKA_QUORUM) says whether one does. If not, they
    do not hear each other: try `nc -vz CONTROLLER 9093` from each to each, and compare `controller.quorum.voters`. Do
    not format any
- means: another server takes its calls, and does not answer in time
  marks: [due to request timeout, '|REQTMOUT|']
  advice: >-
    The line has its number. Was it just stopped hard? Then no harm. Else it is overloaded, or hangs: on its host look
    at the CPU (other virtual machines too), the disks (`iostat -x 5`) and the garbage collection. If all are idle, its
    threads are busy: raise `num.network.threads` and `num.io.threads`
- means: it calls another server, and nothing comes back
  marks: [due to socket connection setup timeout, 'SocketTimeoutException: Failed to connect within']
  advice: >-
    The line has its number. Its host is down, or a firewall drops the packets: try `nc -vz HOST PORT` from this host,
    with the address that the other one advertises
- means: it finds no active controller
  marks: still don't know the high water mark
  times: 20
  others_run: true
  advice: >-
    `bdops kafka check` (KAFKA_QUORUM) says how many controllers are missing: start those. Do all run? Then open 9093
    between them, and compare `controller.quorum.voters` on all
- means: the controllers elect a leader again and again, or find none
  marks: [Completed transition to Unattached, Election has timed out, Election timed out before]
  times: 15
  others_run: true
  advice: >-
    `bdops kafka check` (KAFKA_QUORUM) says how many controllers are missing: start those. Do all run? Then they do not
    hear each other in time: try `nc -vz CONTROLLER 9093` from each to each, and look for slow disks, full CPUs and long
    garbage collections. If that cannot be helped, raise `controller.quorum.fetch.timeout.ms` and
    `controller.quorum.election.timeout.ms` on all. Do not format any
- means: 'it was elected as the controller, and cannot take over: too few of the other voters follow it'
  marks: The active controller appears to be node
  pattern: QuorumController id=(\d+)\].*The active controller appears to be node \1\b
  times: 50
  others_run: true
  advice: >-
    Compare `controller.quorum.voters` and `cluster.id` (in `meta.properties`) on all controllers: after some were
    added, old and new ones may have different lists. Stop the new ones first: if they are a majority, they can elect an
    empty one, and all topics are forgotten. Give all the same list, the one from before. `bdops kafka check`
    (KAFKA_QUORUM) says who has a vote. Do not format any that has data
- means: 'the controllers refuse each other: they have no ACLs before one of them leads'
  marks: [AuthorizerNotReadyException, Unexpected error UNKNOWN_SERVER_ERROR in]
  pattern: (AuthorizerNotReadyException|RaftManager .*Unexpected error UNKNOWN_SERVER_ERROR in (VOTE|FETCH))
  times: 10
  others_run: true
  advice: >-
    `super.users` of all servers must have the names under which they log in to each other: with TLS `User:CN=...`, the
    certificate's whole subject. `User:*` is none. Without a login they are `User:ANONYMOUS`, as all such clients are:
    so let the controllers log in. Then restart them
- means: it logs in to the controllers with SCRAM, and they know no users before one of them leads
  marks: failed authentication due to
  pattern: \[RaftManager .*failed authentication due to.*SCRAM
  times: 3
  others_run: true
  advice: >-
    `bdops kafka check` (KAFKA_QUORUM) says whether one leads. If so, compare its user and password. Else set
    `sasl.mechanism.controller.protocol=PLAIN` with its user in the settings of the controllers' listener, or use TLS
    there, on all servers. Brokers and clients may keep SCRAM
- means: Kerberos does not know the server that is called, under that name
  marks: [Server not found in Kerberos database, LOOKING_UP_SERVER]
  advice: >-
    The name that is called must be the one in the server's principal, `kafka/HOST@REALM`: compare
    `advertised.listeners`, `sasl.kerberos.service.name` and DNS, from name to address and back
- means: 'Kerberos refuses a login: two clocks differ by more than five minutes'
  marks: Clock skew too great
  advice: '`timedatectl` on this host, on the other one and on the KDC: let all follow the same time servers'
- means: "Kerberos refuses a login: the server's keytab is older than its password in the KDC"
  marks: [Checksum failed, Specified version of key is not available]
  pattern: 'GSSException: .*(Checksum failed|Specified version of key is not available)'
  advice: Make the keytab of that server anew, and restart it. `klist -kte KEYTAB` shows its keys' versions
- means: it has no Kerberos ticket, or none any more
  marks: Failed to find any Kerberos tgt
  advice: >-
    Try as its user: `kinit -kt KEYTAB PRINCIPAL`. Its JAAS section needs `useKeyTab=true` and that keytab, so that it
    gets new tickets by itself. Then restart it
- means: it does not trust the certificate of the other side
  # "PKIX path validation failed" is also of certificates that have expired.
  marks: [PKIX path building failed, unable to find valid certification path, any of the trust anchors]
  advice: >-
    Is the other side one of yours? Then the truststore lacks the authority that signed its certificate: `keytool -list
    -keystore FILE`. Add that on all servers with `keytool -importcert`, beside the old one, and restart them one by
    one. Only then give any a certificate of a new authority
- means: a server's certificate does not have the name that it is called by
  marks: [No subject alternative, No name matching]
  advice: >-
    Make the certificate anew with all names of `advertised.listeners`, or advertise one that it has. Do not empty
    `ssl.endpoint.identification.algorithm`: then anybody can pass for a broker
- means: two sides find no TLS version or cipher that both know
  marks: [no cipher suites in common, 'alert: handshake_failure', 'alert: protocol_version']
  times: 3
  advice: >-
    Compare `ssl.enabled.protocols` and `ssl.cipher.suites` of both, and their Java. Often it is a keystore without a
    private key: `keytool -list` must show a PrivateKeyEntry
- means: a client has no certificate, and this listener wants one
  marks: [Empty client certificate chain, Empty server certificate chain, null cert chain]
  times: 3
  advice: Give it a keystore, or let it call another listener. `ssl.client.auth=required` asks for it
- means: another server refuses its login
  marks: failed authentication due to
  pattern: 'failed authentication due to: (?!SSL handshake failed)'
  times: 3
  advice: >-
    The log has the reason, after `due to:`. SASL: compare mechanism, user and password with those of the other's
    listener; was a password changed on some servers only? In the log of a client it is the client's login
- means: connections end before the login is done
  marks: terminated during authentication
  times: 10
  advice: >-
    Compare `security.protocol` and the port with the listener that is called: one side may speak TLS or SASL, and the
    other not. If they fit, look for a firewall that lets no TLS through
- means: the controllers refuse it
  marks: Unable to register broker
  pattern: Unable to register broker .*(controller returned error (?!DUPLICATE)|authentication|API version)
  times: 3
  others_run: true
  advice: >-
    The line has the reason. BROKER_ID_NOT_REGISTERED: the move from ZooKeeper is not done. Authentication: compare the
    security of the controllers' listener. The active controller's log says more
- means: the name of another server does not resolve on its host
  marks: [Error connecting to node, Couldn't resolve server]
  pattern: (Error connecting to node{THROWN}UnknownHost|Couldn't resolve server)
  times: 3
  others_run: true
  advice: >-
    Mend the name in DNS or /etc/hosts. On Kubernetes the headless Service needs `publishNotReadyAddresses: true`
- means: the controller heard nothing from a broker in time, and fenced it
  marks: Fencing broker
  times: 3
  advice: >-
    Was it stopped on purpose? Then all is well. Else it stood still: look at its garbage collection, its disks and the
    network. Raise `broker.session.timeout.ms` only when it cannot be helped
- means: it lost its session with ZooKeeper, and does not see that others lead now
  marks: skip updating ISR
  pattern: Cached zkVersion.*skip updating ISR
  times: 5
  advice: >-
    Restart this broker once `bdops kafka can-stop` allows it: older releases do not get out of it by themselves. Then
    see `bdops zk check`
- means: it cannot resolve the name of a ZooKeeper server
  marks: [because it's not resolvable, 'Unable to resolve address:']
  advice: >-
    `getent hosts NAME` on its host must find each name in `zookeeper.connect`. On Kubernetes a pod has a name only once
    it is ready, unless its headless Service has `publishNotReadyAddresses: true`
- means: it does not hear ZooKeeper in time
  marks: [have not heard from server in, ession 0x0 for se, 'sessionid 0x0, likely', KeeperErrorCode = ConnectionLoss,
    'return code: CONNECTIONLOSS']
  advice: >-
    Session 0x0: it never got through: compare `zookeeper.connect`, and try `nc -vz HOST 2181` from this host. Another
    number: ZooKeeper was slow (`bdops zk check`), or this broker stood still: look at its garbage collection and its
    disks
- means: it lost its session with ZooKeeper, and was out of the cluster for a while
  marks: ['[ZooKeeperClient Kafka server] Session expired', 'Unable to reconnect to ZooKeeper service, session']
  times: 2
  advice: >-
    Look at its garbage collection and `bdops zk check`. `zookeeper.session.timeout.ms=18000` is the default from 2.5
    on; before it was 6000

# What a server that runs suffers or refuses, the worst first.
suffering:
- CONNTRACK
- FULL_COLLECTIONS
- *full
- *mapped
- HOST_FILES
- *files
- *maps
- *tls_as_length
- *threads
- *heap
- means: a disk has failed, and it goes on with the others
  marks: Stopping serving logs in dir
  # When the last one fails, the broker ends.
  unless_followed_by: [Shutdown broker because, Halting broker because dir]
  advice: >-
    `bdops kafka log-dirs --offline`, and `dmesg -T` on its host. Has it the only good copy of a partition (`bdops kafka
    partitions --offline`)? Then keep its data: with an empty disk it may lead, and the other replicas drop their
    records. Repair or replace the disk, then restart the broker: a folder comes back at a start alone
- means: another broker speaks a newer protocol than this one knows, and cannot copy from it
  marks: [Invalid version for API key FETCH, 'Invalid version for API key 1: ',
    The FETCH protocol does not support version, Received request api key FETCH with version]
  times: 3
  advice: >-
    Is an upgrade under way? Set `inter.broker.protocol.version` to the old release on the brokers that have the new
    one, restart those, and see them in sync before any other is restarted. Raise it when all run the new release. Is it
    no broker that calls? Then that client is too new: the line has its address
- means: it gave up copying a partition, which stays out of sync
  # That a partition is "marked as failed" alone is of every rolling restart.
  marks: [while processing data for partition, occurred during truncation for, rror processing data for, Error due to]
  pattern: [while processing data for partition, occurred during truncation for, rror processing data for,
    '\[ReplicaFetcher[^\]]*\][:,]? Error due to(?![^\n]*\n[^\n]*rror processing data)']
  advice: >-
    The error is in the lines above. Mend it, then restart this broker: it does not try again by itself. Ask
    `bdops kafka can-stop` first
- means: it could not connect to another broker, as happens in Kafka 2.1 when that one's name does not resolve
  marks: No entry found for connection
  advice: >-
    The line has that broker's number. Try `getent hosts NAME` here with its advertised name. Do replicas stay out of
    sync though it resolves? Restart this broker, after `bdops kafka can-stop`, and upgrade Kafka
- means: it begins to copy the same partitions again and again, and they stay out of sync
  marks: Reset fetch offset for partition
  # Once for each partition is of every broker that was down for long, or comes with an empty disk.
  pattern: Reset fetch offset for partition (\S+) (?=([^\n]*\n){1,100}?[^\n]*Reset fetch offset for partition \1 )
  times: 20
  advice: >-
    Nothing is lost. It ends when a record is written to them, or another broker leads them: `bdops kafka partitions
    --under-replicated` shows who does. Known of idle partitions whose logs were moved between the disks of their leader
- means: its log cleaner has stopped for want of memory, and compacted topics (`__consumer_offsets`) grow
  marks: [offset map can fit only, append to a full offset map]
  advice: >-
    Raise `log.cleaner.dedupe.buffer.size` (default 134217728) in server.properties, to four times of what it is, and
    the heap by as much. Then restart this broker, after `bdops kafka can-stop`. Delete no files
- means: it no longer compacts a partition, whose disk space grows
  marks: [as uncleanable, Error due to]
  # Before Kafka 1.0 a comma comes after the thread's name.
  pattern: (as uncleanable|\[kafka-log-cleaner-thread-\d+\][:,] Error due to(?![^\n]*\n[^\n]*offset map))
  advice: >-
    Ask `bdops kafka can-stop` first. Restart this broker: it tries again. Does it fail at the same partition? If that
    is in sync elsewhere, move its folder away while the broker is stopped. Never delete single segments
- means: 'its part of the tiered storage did not start: it moves nothing there, and its disks fill up'
  marks: [initializing topic-based RLMM resources, Timed out in initializing the resources]
  advice: >-
    Restart this broker, after `bdops kafka can-stop`, when the others run. Again? Does
    `remote.log.metadata.manager.listener.name` name a listener of it, with the login in `rlmm.config...`?
- means: it cannot copy old segments to the tiered storage, and they stay on its disks
  marks: Error occurred while copying log segments of partition
  pattern: Error occurred while copying log segments of partition{DEEPEST}
  advice: >-
    The line says why: the storage's address, keys, rights or quota, or a fault of its plugin. Meanwhile watch the
    disks: `bdops kafka log-dirs`. Delete no files: Kafka removes them once they are copied. To stop it for a topic set
    `remote.log.copy.disable=true`, `local.retention.ms=-2` and `local.retention.bytes=-2` (Kafka 3.9 with KRaft): its
    disks then keep all that `retention.ms` says
- means: it cannot read old records back from the tiered storage
  marks: Error occurred while reading the remote data for
  pattern: Error occurred while reading the remote data for{DEEPEST}
  advice: 'The line says why: the storage is down, or somebody deleted objects there. New records are well'
- means: a topic is to use the tiered storage, and a server has it switched off
  marks: Tiered Storage functionality is disabled in the broker
  advice: >-
    Set `remote.log.storage.system.enable=true` on all brokers, with the same settings of the storage's plugin, and on
    the controllers, which check a topic's settings. Restart them one by one
- means: a partition could not be moved to another disk of its broker
  marks: Unable to alter log dirs for
  pattern: Unable to alter log dirs for{DEEPEST}
  advice: >-
    `is offline`: the disk that has it failed: `bdops kafka log-dirs --offline`. `LogDirNotFound`: the new folder is not
    one of its `log.dirs`, or failed
- means: a part of it has ended with an error, and does not begin again by itself
  marks: Error due to
  pattern: \[(?!ReplicaFetcher|kafka-log-cleaner|kafka-raft)[^\]]*\][:,]? Error due to
  advice: >-
    Restart this server, after `bdops kafka can-stop`. `RequestSendThread`: until then this controller tells a broker
    nothing of new leaders
- means: a record is damaged where the partition is led, and cannot be copied or read
  marks: [Found invalid messages during fetch, Received exception when fetching the next record, 'is invalid, cause']
  advice: >-
    Seen once alone? Then the next try had it whole. Else delete nothing. The line has the partition and the offset:
    look at disk and memory of the broker that leads it (`dmesg -T`). Is another replica in sync? Then restart that
    broker after `bdops kafka can-stop`: another one leads, and may have the record whole. If not, consumers have to
    skip that offset
- means: it was stopped, and could not first hand over the partitions that it led
  marks: [Error during controlled shutdown, Proceeding to do an unclean shutdown,
    waiting for the controller to approve controlled shutdown, waiting for controlled shutdown future]
  advice: >-
    No record is lost by that alone. Others lead as soon as the controller notices; a partition that nobody else had in
    sync waits for this broker: start it. Before the next stop ask `bdops kafka can-stop`. If that says yes and it still
    takes minutes, restart the controller first
- means: it took minutes to read the state of groups or transactions, which stood still meanwhile
  marks: Finished loading
  pattern: Finished loading .*(__consumer_offsets|__transaction_state).* in ([6-9]\d{4}|\d{6,}) ?m
  advice: >-
    As a rule that partition is too large, as it is not compacted: `bdops kafka check` (KAFKA_COMPACTION). Until that is
    mended each restart and each election stops them for as long. Delete no files of it
- means: it fails the commits of groups whose partition of `__consumer_offsets` has moved away from it
  marks: Message format version for part
  advice: >-
    Their consumers keep asking it (KAFKA-4362, before Kafka 0.10.1.1): restart this broker, after `bdops kafka
    can-stop`. They find their new coordinator then, and may read again what they could not commit
- means: '`__consumer_offsets` is made anew again and again: something deletes it, and groups lose their place'
  marks: [Creating topic __consumer_offsets, CreateTopics result]
  # Two may be of two requests for a new cluster's first group.
  pattern: ((Creating topic __consumer_offsets |CreateTopics result.*'__consumer_offsets'.*SUCCESS)[\s\S]*?){3}
  advice: >-
    Find who deletes it: an operator or a script that removes topics it does not know (Strimzi's topic operator,
    Terraform), or somebody by hand. Stop that first. An ACL that denies `Delete` on it helps
- means: it fails to delete old records, and its disk fills up
  marks: [scheduled task 'kafka-log-retention', scheduled task 'kafka-delete-logs']
  advice: >-
    The error is in the lines below. Mend it, then restart this broker, after `bdops kafka can-stop`. Delete no files by
    hand while it runs
- means: 'it cannot copy a partition: a record there is larger than it may fetch'
  marks: Replication is failing due to a message
  advice: >-
    Raise `replica.fetch.max.bytes` on all brokers above the largest `max.message.bytes` of a topic, and restart them
    one by one
- means: 'records that had been committed may be lost: a partition got a leader that did not have them all'
  marks: [below high watermark, potential data loss, using an unclean election]
  pattern: [Truncating \S+ to offset \d+ below high watermark, Elect leader .*potential data loss,
    using an unclean election]
  advice: >-
    An unclean election, or a leader that lost its disk. The line has the partition: tell its owners. `bdops kafka
    check` (KAFKA_UNCLEAN_ELECTION) says where it can happen again
- means: it cannot load the library for compressed records, and refuses them
  marks: [Could not initialize class, UnsatisfiedLinkError]
  pattern: (Could not initialize class|UnsatisfiedLinkError).*(snappy|zstd|lz4)
  advice: >-
    Java unpacks that library to /tmp. Is it full, or mounted with `noexec`? Then set `KAFKA_OPTS=-Djava.io.tmpdir=DIR`,
    a folder where Kafka's user may run files, and restart the broker. Alpine has another libc: use another image
- means: a producer sends compressed records that the broker cannot unpack, and it refuses them
  marks: Error processing append operation on partition
  pattern: Error processing append operation on partition{THROWN}(?P<said>Failed to decompress|failed to read chunk|FAILED_TO_UNCOMPRESS|NegativeArraySizeException)
  advice: >-
    Nothing that is stored is harmed. Find the producer of the partition in the line above, and give it another
    `compression.type` or a newer client library. Kafka 0.10.0.0 fails so by itself: install 0.10.0.1
- means: it refuses records of a producer
  marks: Error processing append operation on partition
  pattern: Error processing append operation on partition{THROWN}(?P<said>(InvalidRecord|CorruptRecord|InvalidTimestamp|OutOfOrderSequence|UnknownProducerId|ProducerFenced|InvalidProducerEpoch|InvalidTxnState)Exception)
  advice: >-
    The line says why, the one above it has the partition. A compacted topic takes no record without a key. Sequence or
    producer id: an old producer that others have replaced. Corrupt: its library or its host. The broker is well
- means: a broker was stopped that had the only good copy of a partition, which nobody leads until it is back
  marks: [No other replicas in ISR, ControlledShutdownPartitionLeaderElectionStrategy]
  advice: >-
    Start that broker. Give the topic more replicas: `bdops kafka set-replication 3 --topic T`. Before the next stop ask
    `bdops kafka can-stop`
- means: a partition finds no leader, as all replicas that were in sync are down
  marks: [under strategy OfflinePartitionLeaderElectionStrategy, No replica for partition, No broker in ISR for]
  advice: >-
    Is it still so? `bdops kafka check` (KAFKA_OFFLINE_PARTITIONS) names the brokers to start. Allow no unclean election
    while one of them may come back: that loses records
- means: it refuses writes, as too few replicas are in sync
  marks: is insufficient to satisfy the min.isr requirement
  advice: >-
    `bdops kafka check` names the brokers that are missing: bring those back. Lower `min.insync.replicas` only if you
    accept that acknowledged writes can be lost
- means: a topic is to have more replicas than there are brokers, often `__consumer_offsets`
  marks: [does not meet the required replication factor, cannot be reached because only, larger than available brokers]
  advice: >-
    Start the missing brokers. With fewer on purpose set `offsets.topic.replication.factor` and
    `transaction.state.log.replication.factor` to their number, on all
- means: a certificate has expired, its own or that of who connects
  marks: [CertificateExpiredException, certificate_expired, validity check failed]
  advice: >-
    `openssl s_client -connect HOST:PORT </dev/null | openssl x509 -noout -dates` shows a server's. Renew what has
    expired. A broker takes a new keystore at its restart, or by `kafka-configs.sh` on its listener's
    `ssl.keystore.location`
- means: a client does not log in where it has to
  marks: during SASL handshake
  times: 3
  advice: >-
    Set `security.protocol` and `sasl.mechanism` of that client as the listener has them, or let it call another
    listener. The line has its address
- means: TLS fails with a client or another broker
  marks: [Failed authentication with, Failed re-authentication with, 'failed authentication due to: SSL']
  pattern: '(Failed (re-)?authentication with.*(SSL handshake|SSLHandshake)|failed authentication due to: SSL)'
  times: 3
  advice: >-
    The line has its address. It must trust the authority that signed this server's certificate, which must name the
    host it calls. With `ssl.client.auth=required` it needs one of its own
- means: it refuses a login
  marks: [Failed authentication with, Failed re-authentication with]
  times: 3
  advice: >-
    The line has the address. Compare user and password with `kafka-configs.sh --describe --entity-type users` (SCRAM)
    or the JAAS settings (PLAIN)
- means: an ACL is missing for a client
  marks: 'is Denied '
  pattern: is Denied [Oo]peration
  advice: >-
    `kafka-acls.sh --add` with the principal, operation and resource of the line. Are they brokers? Then `super.users`
    must have them
- means: it refuses connections of a client that has too many
  marks: already has the configured maximum of
  advice: >-
    Find the program at that address that opens connections and does not close them. Are all needed? Raise
    `max.connections.per.ip`

# What clients write.
clients:
- means: the brokers tell clients to call them at localhost
  marks: '(localhost/127.0.0.1:'
  pattern: Connection to node \d+ \(localhost/127\.0\.0\.1:\d+\) could not be established
  advice: >-
    Set `advertised.listeners` of each broker to a name that clients resolve and reach, and restart them one by one. On
    the broker's own host it is no fault: does the broker run?
- means: it finds no Kafka at the address that it is to start from
  marks: [Connection to node -, 'Bootstrap broker ', No resolvable bootstrap urls, NoBrokersAvailable,
    brokers but found only]
  # Servers look for their controllers in the same words.
  pattern: ^(?!.*(RaftManager|ToControllerChannel)).*?(Connection to node -\d+ [^\n]*could not be established|Bootstrap broker \S+ [^\n]*disconnected|No resolvable bootstrap urls|NoBrokersAvailable|Expected \d+ brokers but found only)
  advice: >-
    Compare its `bootstrap.servers` with the brokers' listeners: name, port, and `security.protocol`. Try `nc -vz HOST
    PORT` from its host. Do all brokers run? `bdops kafka status`
- means: a client does not reach a broker at the address that this one advertises
  marks: [Failed to resolve ', Connect to ipv4#, Connect to ipv6#, DNS lookup failed]
  advice: >-
    Clients take that address from the brokers' `advertised.listeners`, not from their own settings. Are they in another
    network, or outside Kubernetes? Give them a listener of their own, which advertises a name that they reach. Is it
    the address that they start from? Then see whether that broker runs
- means: a client has no connection at this moment
  marks: [' brokers are down', ALL_BROKERS_DOWN, ll broker connections are down]
  advice: >-
    No harm when it goes on: brokers close what is idle for `connections.max.idle.ms`, and all when they are restarted.
    Does it stay so? Compare its `bootstrap.servers` and `security.protocol` with the brokers' listeners
- means: the broker that leads a partition has no listener of the kind that the client calls
  marks: [without a matching listener, LISTENER_NOT_FOUND]
  advice: >-
    Was it just started or stopped? Then no harm. Else give all brokers the same names in `listeners` and
    `advertised.listeners`, and restart the one that lacks one
- means: a producer is refused, as too few replicas are in sync
  marks: fewer in-sync replicas than required
  advice: '`bdops kafka check` (KAFKA_UNDER_MIN_ISR) names the partitions, and the brokers that are missing'
- means: a producer could not write in time, and dropped records
  marks: [has passed since batch creation, has passed since last append, 'Local: Message timed out', MSG_TIMED_OUT]
  advice: >-
    `bdops kafka check` says whether partitions have no leader. If all is well, the client does not reach the leader at
    the address that the brokers advertise. Does it pass by itself? Then a broker's disk stalls: look at `iostat -x 5`
    there while old segments are deleted
- means: a consumer finds nobody who looks after its group
  marks: [coordinator is not available, COORDINATOR_NOT_AVAILABLE]
  times: 3
  advice: >-
    `bdops kafka check` (KAFKA_OFFSETS_TOPIC): `__consumer_offsets` needs a leader for each partition. Do not delete
    that topic: all groups would lose their place
- means: 'groups wait: their coordinator has just changed, or still reads where they were'
  marks: [Not coordinator, NOT_COORDINATOR, not the correct coordinator, not coordinated by this broker,
    LOAD_IN_PROGRESS, oordinator load in progress, coordinator is loading]
  advice: >-
    No harm when it lasts for seconds. For minutes: `__consumer_offsets` is too large (`bdops kafka check`,
    KAFKA_COMPACTION), or two brokers do not agree on who leads it: restart the one that the line names, after `bdops
    kafka can-stop`. Do not delete that topic
- means: a producer with transactions finds nobody who looks after them
  marks: [awaiting InitProducerId, initialize Producer ID, initializing transactional state]
  advice: >-
    `__transaction_state` is made only when there are as many brokers as `transaction.state.log.replication.factor` says
    (3). With fewer on purpose set that and `transaction.state.log.min.isr` to 1, and restart. Is the topic there? Then
    `bdops kafka check` says what it lacks
- means: a client gets no answer about the cluster or a topic
  marks: [not present in metadata after, Timed out waiting for a node assignment]
  advice: >-
    Does the topic exist (`bdops kafka topics`)? Does the client speak TLS or SASL as the listener does? Compare
    `security.protocol`, and the port
- means: a record is larger than its topic allows
  marks: [larger than the max message size the server will accept, RecordTooLargeException]
  advice: >-
    Raise `max.message.bytes` of that topic, and the producer's `max.request.size`. Nothing is lost but what the
    producer dropped
- means: a client has used up its quota, and has to wait
  marks: ' is throttled for '
  times: 3
  advice: >-
    `kafka-configs.sh --describe --entity-type users` (and `clients`) shows the quotas: raise its own. The brokers are
    well
- means: a client speaks a newer protocol than this Kafka knows, and gets no answer
  marks: [Error getting request for apiKey, Processor got uncaught exception]
  pattern: ['Error getting request for apiKey: (?!FETCH|1 )',
    'Processor got uncaught exception{THROWN}(?P<said>ArrayIndexOutOfBounds)']
  advice: >-
    Use a client library as old as the brokers, or tell it their version: `broker.version.fallback` with
    `api.version.request=false` (librdkafka), `api_version` (Python). The broker is well
- means: a group cannot read where it was, as an open transaction has offsets of it
  marks: [unstable offsets, UNSTABLE_OFFSET_COMMIT]
  times: 5
  advice: >-
    It ends within the producer's `transaction.timeout.ms`. If not, it hangs: `bdops kafka transactions`
    (Kafka 3.0) names it, and its `abort` ends it. Do not delete the group
- means: >-
    a consumer asks for records that the partition does not have, and begins elsewhere: it skips some, or reads all
    again
  marks: [ffset out of range, OFFSET_OUT_OF_RANGE, is out of range for partition, outside the range of offsets,
    ffsets out of range]
  advice: >-
    Was it slower than the retention? Then the records are deleted: add consumers, or raise `retention.ms`. Did another
    broker begin to lead just then? That one had fewer records: see KAFKA_UNCLEAN_ELECTION in `bdops kafka check`. With
    `auto.offset.reset=none` a consumer stops instead
- means: 'there are no ACLs: a server has no `authorizer.class.name`, and everybody may do all there'
  marks: No Authorizer is configured
  advice: >-
    Set `org.apache.kafka.metadata.authorizer.StandardAuthorizer` on all brokers and controllers (with ZooKeeper
    `kafka.security.authorizer.AclAuthorizer`), and restart them one by one. First have the servers' own logins in
    `super.users`, and `allow.everyone.if.no.acl.found=true` until all ACLs are there. That opens only what has no ACL:
    the first one on a topic or group shuts out all other clients, so add those of all its users at once
- means: a client lacks a right on the cluster itself
  marks: [luster authorization failed, CLUSTER_AUTHORIZATION_FAILED]
  advice: >-
    Is it a producer, and its library new? From 3.0 on they write idempotently, which Kafka before 2.8 allows only with
    `kafka-acls.sh --add --cluster --operation IdempotentWrite --allow-principal User:NAME`. Or set
    `enable.idempotence=false`. Tools need Describe or Alter there. Is it a broker? Then `super.users` must have its
    login. Prefer the ACL: without idempotence a retry can write records twice or out of order
- means: an ACL is missing for a client
  marks: [Not authorized to access, opic authorization failed, roup authorization failed, l Id authorization failed]
  advice: '`kafka-acls.sh --list` with that topic or group, and `--add` what is missing'
- means: a consumer works longer on its records than its group waits
  marks: [max.poll.interval.ms, CommitFailedException]
  pattern: (CommitFailedException|leaving.*max\.poll\.interval\.ms|consumer poll timeout has expired)
  advice: Lower its `max.poll.records`, or raise its `max.poll.interval.ms`. The brokers are well

# What people ask about most, and what is no trouble: told after all else.
harmless:
- means: groups get or lose members, and consume nothing until all have answered
  marks: Preparing to rebalance group
  times: 20
  advice: >-
    No harm while applications are started. Again and again? The log has the reason, after `reason:`. `heartbeat
    expiration`: its consumers were killed, or hang: let them close when they are stopped. A group waits for a busy
    member as long as its `max.poll.interval.ms`: lower that and `max.poll.records`
- means: a client closed its connection
  marks: [Closing socket connection to, channel for which there is no, Unexpected error from]
  # A broker that cannot copy from another one tells of `Connection reset by peer`, too.
  pattern: [Closing socket connection to, channel for which there is no,
    'Unexpected error from .*closing connection{THROWN}(Connection reset by peer|Broken pipe)']
  times: 20
  advice: 'No harm: it ended, or a probe looked whether the port is open'
- means: it tells the controller of a replica that was moved away
  marks: '[AssignmentsManager '
  pattern: AssignmentsManager .*NOT_LEADER_OR_FOLLOWER
  advice: No harm. Kafka 3.7 may repeat it until the broker is restarted
- means: a replica fell behind and out of sync
  marks: Shrinking ISR
  times: 20
  advice: >-
    No harm while a broker was restarted. Again and again? The broker that is missing after `to` is too slow: on its
    host look at the disks (`iostat -x 5`, a degraded RAID), the network and the garbage collection. All idle, and many
    connections? Raise `num.network.threads`. To restart it does not help
- means: it ended before it had read the ACLs
  marks: Failed to complete initial ACL load process
  advice: >-
    No harm where it had served: some releases write this at each stop. Did it never serve? Then no controller leads, or
    they refuse each other: `super.users` of all needs the names under which they log in
- means: somebody spoke TLS or HTTP to a listener without it, or not Kafka's protocol
  marks: Invalid receive (size
  advice: >-
    No harm to the server, which closed the connection. Often a probe or a browser. A real client needs
    `security.protocol=SSL` and the listener for it
- means: another server was away
  marks: ['could not be established. ', disconnected before the response was read, 'IOException: Connection to ']
  pattern: ['Connection to node -?\d+ .*could not be established\.', disconnected before the response was read,
    'Connection to \S+ \(id: \d+ .*\) failed']
  advice: >-
    No harm while it was restarted. Is it still so? `bdops kafka check` names the servers that are down, and those that
    speak a newer Kafka than others know. If there are none, look at the address in the line. Is it an old one of that
    server? Then restart the one that wrote this log: it keeps the old address. Is it one for clients alone? Set
    `inter.broker.listener.name` to a listener that brokers reach
- means: a topic was just made or deleted, or its leader changes
  marks: [UNKNOWN_TOPIC_OR_PARTITION, LEADER_NOT_AVAILABLE, does not host this topic, is not the leader for that topic,
    is not the leader or follower for that topic]
  advice: >-
    No harm when it lasts for seconds. Else: does the topic exist (`bdops kafka topics`)? Do all brokers run, and does
    `bdops kafka check` say that it is under-replicated? Then restart the broker that leads it, after `bdops kafka
    can-stop`
- means: another broker became the controller
  marks: [ControllerMovedException, Controller moved to another broker]
  advice: >-
    No harm. Again and again? Then sessions with ZooKeeper expire: `bdops zk check`, and the brokers' garbage collection
- means: its folder was formatted at an earlier start, and is left as it is
  marks: is already formatted
  advice: No harm. If it does not start, the reason is in the lines below
- means: a topic was to be made before any broker was ready
  marks: All brokers are currently fenced
  advice: >-
    No harm while the cluster starts: who wants it asks again. Is it still so? `bdops kafka check` (KAFKA_BROKER_FENCED)
    says which brokers are not let in
- means: it found a folder in `log.dirs` in which no broker has written yet
  marks: [No meta.properties file under dir, Failed to read meta.properties file under dir]
  advice: >-
    No harm for a new broker or a new disk. Did it have data there? Then that disk is not mounted: stop the broker,
    mount it, and start it again
- means: it was stopped hard, and makes the index of a log anew
  marks: [ound a corrupted index file, ebuilding index]
  advice: >-
    No harm: no record is lost by it, but the start takes longer. After each restart? Give it more time to stop:
    `TimeoutStopSec`, `terminationGracePeriodSeconds`
- means: a setting is not known to this part of Kafka
  marks: [supplied but isn't a known config, were supplied but are not used yet]
  advice: No harm, unless its name is misspelt
- means: a fetch begins anew, as the broker forgot the one before
  marks: [INVALID_FETCH_SESSION_EPOCH, FETCH_SESSION_ID_NOT_FOUND]
  advice: 'No harm. By the thousand: raise `max.incremental.fetch.session.cache.slots`'
