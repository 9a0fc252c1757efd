# Log rules for ZooKeeper servers and clients, versions 3.4 to 3.9. The format is described in bdops/logs/loader.py.
#
# The texts come from `QuorumPeer`, `QuorumPeerConfig`, `QuorumCnxManager`, `FastLeaderElection`, `Learner`, `Leader`,
# `NIOServerCnxnFactory`, the start scripts and Java. TLS clients connect through Netty, whose thread names contain
# `EventLoop`. Other servers do not.

fragments:
  REBUILD: >-
    Stop the server, move the `version-2` directories of its dataDir and dataLogDir away, and start it to resync from
    the leader. If its pod exits too quickly for a shell, confirm that the leader has all znodes (`bdops zk status`),
    then delete the PersistentVolumeClaim and the pod
  LOOKED_UP: >-
    The certificate must have the name from the log among its SANs. The server finds a caller's name by reverse DNS, so
    also check `getent hosts ADDRESS`
  CHANNEL: Cannot open channel{THROWN}
  OWN_DISK: >-
    Give dataLogDir a dedicated disk, because every write waits for its fsync. One server at a time, stop it and move
    all its `log.*` files to the new `version-2`. Without them, it loses the writes since its last snapshot
  COPY_FIRST: Delete nothing, and first copy the dataDir of every server
  OWN_ID: >-
    Check that the disk of dataDir is mounted, and that zoo.cfg names the right directory. Write the N of its `server.N`
    line to `myid` if the server has its data (`version-2`)
  # An exiting server repeats the message on its console, without the cause.
  ON_CONSOLE: (?:\n(?:[ \t][^\n]*\n)*[A-Z][a-z][A-Za-z ]+, exiting abnormally$)?
  # ClickHouse's own client
  OF_CLICKHOUSE: 'Coordination::Exception: [^\n]*?'
  # The causes below a Netty exception do not mention Netty.
  OF_SERVERS: ^(?!Caused by|\s+at )(?!.*([Nn]etty|EventLoop)).*

# Why a process exits during startup. The most specific rule is first.
fatal:
- id: zk.jute_maxbuffer_overflow
  contains: [Unreasonable length]
  pattern: Unreasonable length = \d{1,5}\b
  meaning: '`jute.maxbuffer` is 1 GiB or more, which overflows in releases before 3.8.5 and 3.9.3.'
  advice: >-
    The data is intact, so delete nothing. Set `-Djute.maxbuffer` to 100 MB (`104857600`) on all servers, and start this
    one.
  source: https://github.com/apache/zookeeper/pull/2191
  examples:
  - 'java.io.IOException: Unreasonable length = 48'
- id: zk.transaction_exceeds_maxbuffer
  contains: [Unreasonable length]
  pattern: Unreasonable length = \d{6,8}\b(?!\n.*ClientCnxn)
  meaning: The transaction log has an entry that is larger than `jute.maxbuffer`.
  advice: >-
    The data is intact, so delete nothing. Start all servers with `-Djute.maxbuffer` well above the N of `Unreasonable
    length = N`.
- id: zk.epoch_file_stale
  contains: [is older than the last zxid, is less than the current epoch, /currentEpoch, /acceptedEpoch]
  pattern: is older than the last zxid|is less than the current epoch|Found .* in \S*/(current|accepted)Epoch
  meaning: The server was killed, or its disk was full, while it recorded a new epoch.
  advice: '{REBUILD}.'
  advice_without_quorum: >-
    {COPY_FIRST}. Then move `currentEpoch` and `acceptedEpoch` out of its `version-2`, and start it. It recreates them
    from its last transaction.
  source: https://github.com/apache/zookeeper/pull/1145
  examples:
  - "ERROR Unable to load database on disk\njava.io.IOException: The accepted epoch, 3 is less than the current epoch, 4"
- id: zk.snapshot_missing
  contains: ['No snapshot found, but there are log entries']
  meaning: The server has transaction logs but no snapshot.
  advice: '{REBUILD}.'
  advice_without_quorum: >-
    {COPY_FIRST}. If its snapshots were removed, put them back. After an upgrade from 3.4, start it once with
    `snapshot.trust.empty=true` in zoo.cfg (3.5.7 or later), then remove that line.
  source: https://github.com/getsentry/self-hosted/pull/511
  examples:
  - 'java.io.IOException: No snapshot found, but there are log entries.'
- include: os.disk_full
  also_contains: [Disk quota exceeded]
  advice: &disk_full >-
    Enlarge the disk of dataDir and dataLogDir, or move the oldest files of `version-2` to another disk, and start the
    server. Keep the newest complete `snapshot.*`, the last `log.*` that starts before it, and all later files, or
    writes are lost. Delete none, because the newest may be corrupt. Text logs such as zookeeper.out can go. Set
    `autopurge.purgeInterval=24` on all servers.
  examples:
  - 'java.io.IOException: Disk quota exceeded'
- id: zk.config_dir_read_only
  contains: [Read-only file system]
  pattern: (/conf/|\.cfg|java\.env|log4j|logback)[^\n]*Read-only file system
  meaning: The server cannot write to the directory of zoo.cfg.
  advice: >-
    Kubernetes mounts ConfigMaps and Secrets read-only. Copy the files to an `emptyDir` in an init container, and mount
    that instead.
  examples:
  - 'sed: couldn''t open temporary file /conf/sedXy: Read-only file system'
- include: os.disk_failed
  also_contains: [Read-only file system, 'EROFS:', Stale file handle]
  advice: &disk_failed >-
    Check `dmesg -T | tail`, and repair or replace the disk before you start the server. On an empty disk, write its
    `myid`; it then resyncs from the leader.
  advice_without_quorum: &disk_failed_2 >-
    Check `dmesg -T | tail`. Copy what is still readable of dataDir and dataLogDir before you repair or replace the
    disk.
  source: https://github.com/bitnami/bitnami-docker-zookeeper/issues/12
  examples:
  - 'java.io.FileNotFoundException: /data/version-2/log.1 (Read-only file system)'
- id: zk.transaction_log_gap
  contains: [cached out of order]
  meaning: The transaction log has a gap.
  advice: '{REBUILD}. ZooKeeper 3.9.3 left such gaps, and 3.9.4 refuses to start with one, so upgrade all servers.'
  advice_without_quorum: >-
    {COPY_FIRST}. Then start them with their previous release, which does not check for gaps, and compare their znodes
    with `bdops zk status`.
  source: https://github.com/apache/zookeeper/pull/2254
  examples:
  - 'IllegalStateException: Committed proposal cached out of order: 0x500123 is not the next proposal of 0x500121'
- id: zk.data_file_truncated
  contains: [Unable to load database, 'Unexpected exception, exiting abnormally']
  pattern: (Unable to load database|Unexpected exception, exiting abnormally){THROWN}EOFException
  meaning: A data file is truncated.
  advice: >-
    If the newest `log.*` in `version-2` has 0 bytes, move only that file away and start the server; nothing is lost.
    Otherwise rebuild it. {REBUILD}.
  advice_without_quorum: >-
    If the newest `log.*` in `version-2` has 0 bytes, move only that file away and start the server; nothing is lost.
    Otherwise stop here. {COPY_FIRST}.
  examples:
  - "ERROR Unable to load database on disk\njava.io.EOFException"
- id: zk.dynamic_config_missing
  contains: ['dynamic: No such file or directory', 'Invalid config, exiting abnormally']
  pattern: '\.dynamic[.\w]*(: | \()No such file or directory'
  meaning: The dynamic configuration file with the `server.N` lines is missing.
  advice: >-
    Copy it from another server. For a pod of an operator, delete its PersistentVolumeClaim and the pod, which then
    registers again.
  advice_without_quorum: Write the `server.N` lines of all servers to that file, and start the server. Delete nothing.
  source: https://github.com/pravega/zookeeper-operator/issues/259
  examples:
  - 'cat: /data/zoo.cfg.dynamic: No such file or directory'
- id: zk.unsupported_txn_type
  contains: [Unsupported Txn with type]
  meaning: The data has a transaction type that this release does not support.
  advice: Start the server with the newer release that it ran before. Delete nothing.
  examples:
  - "ERROR Unable to load database\njava.io.IOException: Unsupported Txn with type=%d15"
- id: zk.myid_permission_denied
  contains: ['myid: Permission denied']
  meaning: The start script may not write `myid`.
  advice: >-
    Run `chown -R` on dataDir and dataLogDir for the service's user. A pod needs `fsGroup` in its `securityContext`.
  source: https://github.com/31z4/zookeeper-docker/issues/1
  examples:
  - '/docker-entrypoint.sh: line 29: /data/myid: Permission denied'
- id: zk.myid_file_missing
  contains: [myid file is missing]
  meaning: dataDir has no `myid` file.
  advice: '{OWN_ID}, is new, or has lost its data. An empty server resyncs from the leader.'
  advice_without_quorum: >-
    {OWN_ID}, or if the whole ensemble is new. Keep an empty server down until those with data are serving, because
    empty servers can form a quorum and make the others lose their data.
  source: https://github.com/helm/charts/issues/869
  examples:
  - 'IllegalArgumentException: /var/lib/zookeeper/data/myid file is missing'
- id: zk.myid_not_a_number
  contains: [is not a number]
  pattern: serverid .*is not a number
  meaning: '`myid` does not contain a number.'
  advice: Write only the N of the server's `server.N` line to `myid`.
- id: zk.not_peer_list
  contains: [not in the peer list]
  meaning: The server's ID has no `server.N` line.
  advice: >-
    Compare `myid` with its `server.N` lines, and correct one of them. To add a removed server again, write all
    `server.N` lines to a new file, point `dynamicConfigFile` to it, start the server, and run `bdops zk members add`.
    Do not delete data.
- id: zk.ssl_not_supported_nio
  contains: [SSL isn't supported in NIO]
  meaning: '`secureClientPort` is set, but TLS needs Netty.'
  advice: Add `serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory` to zoo.cfg, and start the server.
  examples:
  - "ERROR Unexpected exception, exiting abnormally\njava.lang.UnsupportedOperationException: SSL isn't supported in NIOServerCnxn"
- id: zk.unable_start_admin_server
  contains: [Unable to start AdminServer]
  meaning: The AdminServer's port (8080 by default) is in use.
  advice: Set `admin.serverPort` in zoo.cfg to a free port, or set `admin.enableServer=false`.
- id: zk.jmx_port_in_use
  contains: [Port already in use, processing of -javaagent failed, JMX connector server communication error]
  pattern: 'Port already in use: \d+|processing of -javaagent failed|JMX connector server comm'
  meaning: The port of JMX or of a Java agent is in use.
  advice: >-
    A tool such as `zkCli.sh` may have started with the same options. Put `JMXPORT` and `-javaagent:` into
    `SERVER_JVMFLAGS` instead of `JVMFLAGS`, or choose a free port. If the port is free, check `getent hosts
    $(hostname)`.
  examples:
  - 'Error: Exception thrown by the agent: ExportException: Port already in use: 9999'
- id: zk.cannot_boot_metrics_provider
  contains: [Cannot boot MetricsProvider]
  pattern: Cannot boot MetricsProvider{THROWN}(Failed to bind|already in use)
  meaning: The metrics port (7000 by default) is in use.
  advice: Set `metricsProvider.httpPort` in zoo.cfg to a free port, and start the server.
  source: https://github.com/apache/pulsar/issues/11467
  examples:
  - "java.io.IOException: Cannot boot MetricsProvider PrometheusMetricsProvider\nCaused by: java.io.IOException: Failed to bind to /0.0.0.0:8000\nCaused by: java.net.BindException: Address already in use"
- include: os.address_not_local
  advice: &address_not_local >-
    Behind NAT or with a public cloud address, set `quorumListenOnAllIPs=true` in zoo.cfg, and restart the server.
    Otherwise correct its `server.N` line or `clientPortAddress`, or its `myid`, which selects that line.
# In an ensemble, the server continues without its AdminServer. A harmless rule covers that.
- include: os.port_in_use
  contains: [Address already in use, MetricsProviderLifeCycleException, InvocationTargetException]
  pattern:
  - ^(?!Caused by)[^\n]*Address already in use
  - (MetricsProvider|InvocationTarget){THROWN}(Address already in use|Failed to bind)
  advice: >-
    Run `ss -ltnp` for 2181, 2888, 3888 and the metrics port 7000. If `bdops zk status` shows a serving ZooKeeper there,
    do not start a second one. Stop an old process first, because two must not write to one dataDir.
- id: zk.data_dir_relative
  contains: [Unable to create data directory, Unable to create snap]
  pattern: Unable to create (data|snap)\w* directory (?!/|[A-Za-z]:)\S
  meaning: dataDir is a relative path, and depends on the working directory.
  advice: Set `dataDir` in zoo.cfg to the absolute path of the directory that has the data.
  source: https://github.com/apache/incubator-heron/issues/3719
  examples:
  - 'DatadirException: Unable to create data directory data/zookeeper/version-2'
- id: zk.start_script_not_executable
  contains: [permission denied]
  pattern: 'exec: [^\n]*\.sh\S* permission denied'
  meaning: The start script is not executable.
  advice: 'Run `chmod +x` on it. For a script from a ConfigMap, set `defaultMode: 0755`.'
  source: https://github.com/31z4/zookeeper-docker/issues/53
  examples:
  - 'OCI runtime create failed: exec: \"/docker-entrypoint.sh\": permission denied'
- id: zk.directories_not_writable
  contains:
  - Cannot write to
  - Unable to create data directory
  - Unable to create snap
  - Permission denied
  - permission denied
  - AccessDeniedException
  - failed to change ownership
  - changing ownership of
  - writable] FAILED
  pattern:
  - Cannot write to \w+ directory
  - Unable to create (data|snap)\w* directory
  - '[Pp]ermission denied'
  - AccessDeniedException
  - failed to change ownership
  - changing ownership of
  - writable\] FAILED
  meaning: The server may not write to its directories.
  advice: >-
    It was probably started as root once. Run `chown -R` on dataDir, dataLogDir and the log directory for the service's
    user. A pod needs `fsGroup` in its `securityContext`.
  source: https://github.com/confluentinc/kafka-images/issues/213
  examples:
  - '[Errno 13] Permission denied: ''/var/lib/zookeeper/data/myid'''
# The reason is in the host's language, so it is not matched.
- id: zk.data_file_unreadable
  contains: ['FileNotFoundException: ']
  pattern: 'FileNotFoundException: \S*version-2/\S+ \((?!No such|No space|Too many|Read-only|Input/output)'
  meaning: The server cannot open a data file.
  advice: >-
    The end of the line has the reason. Check the `version-2` directories with `ls -ld`, and restore them with `chown
    -R` and `chmod -R u+rwX`. Then start the server if it has exited. Delete nothing.
  source: https://github.com/TOSIT-IO/tdp-collection/issues/754
  examples:
  - "ERROR [host1/192.0.2.1:53690:LearnerHandler@633] - Unexpected exception causing shutdown while sock still open\njava.io.FileNotFoundException: /data/version-2/acceptedEpoch.tmp (Permission non accordée)"
- id: zk.pthread_create_failed_eperm
  contains: [pthread_create failed (EPERM)]
  meaning: Docker does not let Java start threads.
  advice: >-
    Memory is not the cause, despite the following lines. Update Docker to 20.10.10 or later, or use an older image.
    `--security-opt seccomp=unconfined` also works, but removes a protection.
  source: https://github.com/bitnami/containers/issues/63497
  examples:
  - "[0.002s][warning][os,thread] Failed to start thread \"GC Thread#0\" - pthread_create failed (EPERM) for attributes: stacksize: 1024k\n# There is insufficient memory for the Java Runtime Environment to continue."
- include: jvm.thread_limit
  examples:
  - "ERROR Severe unrecoverable error, from thread : SyncThread:1\njava.lang.OutOfMemoryError: unable to create new native thread"
- id: zk.native_memory_allocation
  contains: [Native memory allocation, error='Cannot allocate memory']
  meaning: The host or container has less free memory than Java requests.
  advice: >-
    Check `free -m` and `ps aux --sort=-rss | head`. Add memory or raise the container's limit. A larger heap (`-Xmx`)
    makes it worse.
  examples:
  - '# Native memory allocation (mmap) failed to map 357892096 bytes for committing reserved memory.'
# The option `-XX:+ExitOnOutOfMemoryError` must not match.
- include: jvm.out_of_memory
  contains: [OutOfMemoryError]
  pattern: '(?<!On)OutOfMemoryError(?!: unable to create)'
  advice: &out_of_memory >-
    Raise the heap (`-Xmx`) and the container's limit together, and start the server. `bdops zk tree --depth 2` shows
    what has grown.
  examples:
  - "INFO Refusing session request for client /192.0.2.1:5 as it has seen zxid 0x900000091 our last is 0x1d\nERROR java.lang.OutOfMemoryError: Java heap space"
- id: zk.hostname_command_not_found
  contains: ['hostname: command not found', 'hostname: not found']
  meaning: The start script calls `hostname`, which the image lacks.
  advice: Use `$HOSTNAME` instead of `hostname -s`, or an image that has the program.
  source: https://github.com/freedev/solrcloud-zookeeper-kubernetes/issues/7
  examples:
  - '/bin/sh: hostname: command not found'
- id: zk.executable_file_not_found_path
  contains: [executable file not found in $PATH]
  meaning: The image lacks a program that its probe or command calls.
  advice: >-
    If it is the liveness probe, Kubernetes kills a healthy server; call a script that the image has, by its full path.
    If it is the container's command, the image or its version is wrong.
  source: https://github.com/engapa/zookeeper-k8s-openshift/issues/4
  examples:
  - 'Liveness probe failed: exec failed: "exec: \"zk_status.sh\": executable file not found in $PATH"'
- id: zk.liveness_probe_failed
  contains: [Liveness probe failed, failed liveness probe]
  meaning: A liveness probe killed the server while it had no quorum or was loading its data.
  advice: >-
    Let the probe send only `ruok`, and allow that in `4lw.commands.whitelist`. `zkServer.sh status` and `mntr` fail
    during each election, so use them only for readiness. Allow time for loading with `initialDelaySeconds` or a
    `startupProbe`. If the answer is sometimes empty, use `nc -q 2`.
  source: https://github.com/helm/charts/issues/23862
  examples:
  - "Warning  Unhealthy  kubelet  Liveness probe failed: Error contacting service. It is probably not running.\nNormal   Killing    kubelet  Container zookeeper failed liveness probe, will be restarted"
- include: os.killed
  advice: >-
    {INCLUDED} Set `-Xmx` to at most two thirds of the limit. If the server does not start again, it was killed during a
    write, and its own log shows what to do.
  source: https://github.com/bitnami/charts/issues/16027
  examples:
  - "Reason: OOMKilled\nExit Code: 137"
- include: os.system_file_limit
  examples:
  - 'java.nio.file.FileSystemException: /data/0/_2vr.fdx: Too many open files in system'
- include: os.too_many_open_files
  advice: &too_many_open_files >-
    Find the client that leaks connections with `echo cons | nc HOST 2181`. If all are needed, raise `LimitNOFILE` of
    the service, and restart the server. At the limit, it cannot open its next log file and exits.
  examples:
  - 'java.io.IOException: Too many open files'
- id: zk.jaas_file_invalid
  contains: [No JAAS configuration section named 'Server']
  meaning: The JAAS file is missing or invalid.
  advice: >-
    The log names the file and the error. Make it readable by the service's user, and check that it has a `Server`
    section.
  examples:
  - ERROR No JAAS configuration section named 'Server' was found in '/jaas.conf'.
- id: zk.jaas_section_missing
  contains: [No JAAS configuration section named, specified JAAS configuration section]
  pattern: JAAS configuration section (named )?'(?!Client')\S+' (was found(?! in specified)|could not be found)
  meaning: The JAAS file lacks a section that the server needs.
  advice: >-
    Add the named section to the file in `-Djava.security.auth.login.config`. `Server` is for clients, and
    `QuorumServer` and `QuorumLearner` are for other servers. To run without authentication, remove that option and
    `quorum.auth.*`.
  examples:
  - specified JAAS configuration section 'QuorumServer' could not be found.
- id: zk.jaas_login_failed
  contains: [SASL configuration did not allow]
  meaning: The server cannot log in with the identity in its JAAS file.
  advice: Run `kinit -kt KEYTAB PRINCIPAL` on its host. Check the keytab's path and owner, the KDC and the clock.
  source: https://github.com/Dabz/kafka-security-playbook/issues/65
  examples:
  - "WARN No password found for user: null\nIOException: SASL configuration did not allow the server to log in"
- id: zk.exec_format_error
  contains: [exec format error, Exec format error, cannot execute binary, uncaught target signal]
  meaning: The image or Java was built for another CPU architecture.
  advice: Use the image for the architecture in `uname -m`. `aarch64` is `arm64`, and `x86_64` is `amd64`.
  source: https://github.com/wurstmeister/zookeeper-docker/issues/25
  examples:
  - 'qemu: uncaught target signal 11 (Segmentation fault) - core dumped'
- id: zk.jvm_crashed
  contains: [A fatal error has been detected by the Java]
  meaning: The JVM crashed.
  advice: >-
    The data is intact, so start the server again. `hs_err_pid*.log` in its working directory has the cause; SIGBUS
    usually means a full /tmp. If it recurs, install the latest update of the same Java.
  examples:
  - "# A fatal error has been detected by the Java Runtime Environment:\n#  SIGBUS (0x7) at pc=0x0"
- include: jvm.wrong_java_version
  advice: ZooKeeper 3.5 to 3.9 needs Java 8 or later.
- id: zk.start_script_missing
  contains: ['zkServer.sh: No such file', 'zookeeper-server-start.sh: No such file']
  meaning: The start script does not exist at that path.
  advice: >-
    The path often has an old version number. Correct it in the unit or the container's command. Pin images by version
    instead of `latest`.
  source: https://github.com/wurstmeister/zookeeper-docker/issues/17
  examples:
  - '/usr/bin/start-zk.sh: line 7: /opt/zookeeper-3.4.9/bin/zkServer.sh: No such file or directory'
- include: jvm.main_class_missing
  advice: >-
    Install `apache-zookeeper-VERSION-bin`, because the package without `-bin` has only the source. In a container, the
    image lacks the jars or a volume hides them. The data is not at fault.
- id: zk.data_dirs_swapped
  contains: [ContentCheckException, directory has log files, directory has snapshot files]
  meaning: The `snapshot.*` and `log.*` files are not where zoo.cfg expects them.
  advice: >-
    This happens if `dataLogDir` is new, or after 3.4.11 swapped the two. Move all `snapshot.*` to `version-2` of
    dataDir, and all `log.*` to that of dataLogDir, and delete none. Two volumes must not point to the same directory.
  source: https://github.com/apache/pinot/pull/17954
  examples:
  - Snapshot directory has log files. Check if dataLogDir and dataDir
- id: zk.commit_out_of_order
  contains: [but next pending txn]
  meaning: The server exited because it was told to commit another transaction than its next one.
  advice: Start it, and it fetches what it lacks from the leader. If this recurs, upgrade ZooKeeper.
  examples:
  - ERROR Committing zxid 0x200000005 but next pending txn 0x200000004
- id: zk.container_variable_missing
  contains: [/dub ensure]
  pattern: /dub ensure\S* [^\]]*\] FAILED
  meaning: The container lacks a required environment variable.
  advice: >-
    Set the variable that the log names. It needs at least `ZOOKEEPER_CLIENT_PORT`, and in an ensemble
    `ZOOKEEPER_SERVER_ID`.
  examples:
  - Command [/usr/local/bin/dub ensure ZOOKEEPER_CLIENT_PORT] FAILED !
- id: zk.strimzi_old_ca
  contains: [No CA found. Thus exiting, No CA matching the server certificate]
  meaning: The server's certificate was signed by an older CA than the cluster's current one (Strimzi).
  advice: >-
    Do not restart other pods, because they would not come back either. Read the operator's log to see why it issued no
    new certificates, and restart the operator. If you replaced the CA yourself, increment the Secret's annotation
    `strimzi.io/ca-cert-generation`, and for a new key also `strimzi.io/ca-key-generation`.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/8861
  examples:
  - No CA found. Thus exiting.
- id: zk.failed_write_pid
  contains: [FAILED TO WRITE PID, 'zookeeper_server.pid: No such file']
  meaning: The start script cannot write its PID file.
  advice: >-
    Create the directory of `ZOOPIDFILE` for the service's user. /run is emptied at boot, so add
    `RuntimeDirectory=zookeeper` to the unit.
  source: https://github.com/apache/bigtop/pull/1301
  examples:
  - "Starting zookeeper ... /usr/lib/zookeeper/bin/zkServer.sh: line 170: /run/zookeeper/zookeeper_server.pid: No such file or directory\nFAILED TO WRITE PID"
- id: zk.pid_file_exists
  contains: [already running as process]
  meaning: The start script finds the PID file of a running process.
  advice: >-
    If `ps -p N` shows ZooKeeper, it is already running (`bdops zk status`). Otherwise remove `zookeeper_server.pid`
    from dataDir, and start it.
  source: https://github.com/soabase/exhibitor/issues/63
  examples:
  - Starting zookeeper ... already running as process 12387.
- id: zk.data_dir_missing
  contains: [fix the path or run initialize, automatic data directory creation is disabled]
  meaning: dataDir does not exist.
  advice: >-
    Check that the disk is mounted, and that zoo.cfg names the right directory. Run `zkServer-initialize.sh` only for a
    new server.
  examples:
  - ZooKeeper data directory is missing at /data fix the path or run initialize
- id: zk.java_not_found
  contains: [java could not be found in PATH]
  meaning: Java is not installed, or not on the service user's path.
  advice: Install Java, or set `JAVA_HOME` in conf/java.env or with `Environment=` in the unit.
  examples:
  - 'Error: JAVA_HOME is not set and java could not be found in PATH.'
- id: zk.java_agent_missing
  contains: [JAR manifest missing]
  meaning: A Java agent's jar is missing.
  advice: >-
    Provide the named file, readable by the service's user, or remove `-javaagent:` from `SERVER_JVMFLAGS` or
    `JVMFLAGS`. ZooKeeper 3.6 and later export Prometheus metrics without an agent.
  examples:
  - 'Error opening zip file or JAR manifest missing : /jmx_prometheus_javaagent.jar'
- include: jvm.invalid_option
  also_contains:
  - 'Unrecognized option:'
  - Invalid maximum heap size
  - Invalid initial heap size
  - Initial heap size set to a larger
  - Conflicting collector combinations
  - Could not create the Java Virtual Machine
  advice: >-
    Correct or remove the named option in `SERVER_JVMFLAGS` or `JVMFLAGS` (conf/java.env, the unit or the pod), or use
    the previous Java version.
  source: https://github.com/apecloud/kubeblocks/issues/9667
  examples:
  - 'Unrecognized option: -Xlog:gc'
- id: zk.truncation_failed
  contains: [Not able to truncate the log, No log files found to truncate]
  meaning: The server has transactions that the leader lacks, and cannot truncate them.
  advice: '{REBUILD}.'
  advice_without_quorum: '{COPY_FIRST}.'
  examples:
  - ERROR Not able to truncate the log 0x500000003
- id: zk.failed_fetch_acls
  contains: [Failed to fetch acls, ACL not available for]
  meaning: An ACL is missing from the data.
  advice: '{REBUILD}. Releases before 3.8.5 and 3.9.4 can lose ACLs, so upgrade all servers.'
  advice_without_quorum: >-
    {COPY_FIRST}. Then start the server with 3.8.5, 3.9.4 or later, which can often read such data.
  examples:
  - "ERROR Severe unrecoverable error, from thread : ProcessThread(sid:1 cport:2181):\njava.lang.RuntimeException: Failed to fetch acls for 27"
- id: zk.data_corrupt
  contains:
  - Unable to load database
  - invalid magic number
  - CRC check failed
  - Not able to find valid snapshots
  - Failed to process transaction
  meaning: The server's data is corrupt.
  advice: '{REBUILD}.'
  advice_without_quorum: '{COPY_FIRST}. `bdops zk snapshot restore` loses everything written since the snapshot.'
  source: https://mail-archive.com/dev@zookeeper.apache.org/msg76027.html
  examples:
  - "ERROR Unable to load database on disk\njava.io.IOException: CRC check failed"
- id: zk.config_missing
  contains: ['cfg: No such file or directory', cfg file is missing, properties file is missing, 'sed: can''t read']
  pattern:
  - 'cfg: No such file or directory'
  - cfg file is missing
  - properties file is missing
  - 'sed: can''t read \S*conf'
  meaning: zoo.cfg does not exist at the expected path.
  advice: >-
    Put it at the named path, readable by the service's user. Alternatively use `zkServer.sh --config FOLDER start`, or
    `ZOOCFGDIR` in a container.
  source: https://github.com/31z4/zookeeper-docker/pull/127
  examples:
  - 'grep: /conf/zoo.cfg: No such file or directory'
- id: zk.server_line_invalid
  contains: ['Address unresolved:']
  meaning: A port in a `server.N` line is not a number.
  advice: >-
    The host names are fine, despite the message. Look for a comment, a quote or an unexpanded variable at the end of
    the line. The form is `HOST:2888:3888`, optionally followed by `;2181`.
  examples:
  - "ERROR Invalid config, exiting abnormally\nConfigException: Address unresolved: zk-2:3888 # the second"
- id: zk.metrics_provider_class_not_found
  contains: [metrics provider class was not found]
  meaning: The metrics provider's library is missing.
  advice: >-
    Put `zookeeper-prometheus-metrics-VERSION.jar` of the same version into `lib`; Kafka's package lacks it.
    Alternatively remove `metricsProvider.className` from zoo.cfg.
  examples:
  - "ERROR Invalid config, exiting abnormally\nIllegalArgumentException: metrics provider class was not found"
- id: zk.server_id_too_large
  contains: [Server ID is too large]
  meaning: '`myid` is too large for TTL znodes.'
  advice: >-
    With `extendedTypesEnabled=true`, no `myid` may exceed 254. Use a lower ID in `myid` and in all `server.N` lines.
    Remove the setting only if it is new, because a server without it deletes all TTL znodes.
  examples:
  - 'RuntimeException: extendedTypesEnabled is true but Server ID is too large. Cannot be larger than 254'
- id: zk.windows_script_failed
  contains: [volume label syntax is incorrect, The input line is too long]
  meaning: The Windows start script cannot find Java, or its command is too long.
  advice: >-
    Write `JAVA_HOME` without quotes and without a trailing `\bin`. For `The input line is too long`, install to a short
    path such as `C:\kafka`.
  source: https://github.com/kafka-dev/kafka/issues/77
  examples:
  - The filename, directory name, or volume label syntax is incorrect.
- id: zk.invalid_config
  contains: ['Invalid config, exiting abnormally']
  pattern: Invalid config, exiting abnormally{DEEPEST}{ON_CONSOLE}
  meaning: zoo.cfg has an error.
  advice: The last exception below `Invalid config` names the setting or value. Correct it, and start the server.
  source: https://github.com/bitnami/containers/issues/41392
  examples:
  - "ERROR Invalid config, exiting abnormally\nConfigException: x does not have the form server_config"
- include: jvm.heap_too_small
  examples:
  - Too small initial heap
- include: jvm.cgroups_unreadable
  examples:
  - Cannot invoke "jdk.internal.platform.CgroupInfo.getMountPoint()"
- id: zk.snapshot_incomplete
  contains: [nvalid snapshot, problem reading snap file]
  meaning: The server was stopped while it wrote a snapshot, which is incomplete.
  advice: >-
    It falls back to an older snapshot, so remove none. If it keeps exiting with code 137 or 143 and no error, it is
    killed while loading. Give the liveness probe or `TimeoutStartSec` more time.
  source: https://github.com/Altinity/clickhouse-operator/issues/1245
  examples:
  - INFO Invalid snapshot snapshot.704b3ffe1. len = 117453718, byte = 0
- id: zk.zoo_servers_invalid
  contains: [should follow the next syntax]
  meaning: The image cannot parse `ZOO_SERVERS`.
  advice: >-
    Write `HOST:2888:3888` for each server, with `::N` after all of them or none. Older Bitnami images accept no IPv6
    address and no N above 9.
  source: https://github.com/bitnami/bitnami-docker-zookeeper/issues/45
  examples:
  - 'zookeeper 12:31:42.59 ERROR ==> Zookeeper server 0.0.0.0:2888:3888::10 should follow the next syntax: host:host1:port::id. Example: zookeeper:2888:3888::1'
- id: zk.bitnami_setting_invalid
  contains: [ERROR ==>]
  meaning: A setting of the Bitnami image is missing or invalid.
  advice: >-
    Correct the named variable in the container's environment. `ALLOW_ANONYMOUS_LOGIN=yes` admits everybody who can
    reach the port.
  examples:
  - zookeeper 15:18:30.23 ERROR ==> The ZOO_ENABLE_AUTH environment variable does not configure authentication. Set the environment variable ALLOW_ANONYMOUS_LOGIN=yes
- id: zk.service_not_found
  contains: [service not found, service could not be found]
  pattern: Unit \S*(zoo|kafka)\S*\.service (could )?not (be )?found
  meaning: systemd has no service of that name.
  advice: >-
    Find the name with `systemctl list-unit-files | grep -i zoo`. It may be `zookeeper` (Debian's `zookeeperd`),
    `zookeeper-server` (Bigtop, Ambari) or `confluent-zookeeper`. An unpacked archive has no unit.
  source: https://github.com/evertrue/zookeeper-cookbook/issues/202
  examples:
  - 'Failed to start zookeeper.service: Unit zookeeper.service not found.'
- id: zk.unit_invalid
  contains:
  - because of unavailable resources
  - with result 'resources'
  - 'Result: resources'
  - with result 'protocol'
  - Failed to load environment files
  - status=203/EXEC
  - status=217/USER
  - 'Reason: Invalid argument'
  - bad-setting
  - path is not absolute
  meaning: systemd could not start the server, or lost track of its process.
  advice: >-
    `journalctl -u SERVICE` shows whether `PIDFile=`, a settings file, the user or the program's full path is wrong. If
    ZooKeeper is running anyway, it was started by hand; run `bdops zk can-stop NODE` before you stop it.
  source: https://github.com/bloomberg/zookeeper-cookbook/issues/6
  examples:
  - '   Loaded: error (Reason: Invalid argument)'
- id: zk.unable_access_datadir
  contains: [Unable to access datadir]
  meaning: The server cannot use its data directories.
  advice: >-
    Check with `ls -ld` that dataDir and dataLogDir exist on the right disk and belong to the service's user (`chown
    -R`). A pod needs `fsGroup` in its `securityContext`.
  source: https://github.com/31z4/zookeeper-docker/issues/112
  examples:
  - Unable to access datadir, exiting abnormally
- id: zk.unresolved_host
  contains: [exiting abnormally, Severe unrecoverable error]
  pattern: (exiting abnormally|Severe unrecoverable error){THROWN}(?P<cause>UnknownHostException|Unresolved ?[aA]ddress)
  meaning: The server exited because a host name does not resolve.
  advice: >-
    `getent hosts NAME` must find the output of `hostname`, and the names in the server's own `server.N` line and
    `clientPortAddress`. Fix DNS, /etc/hosts or the name.
- id: zk.unexplained_exit
  contains: [exiting abnormally, Severe unrecoverable error]
  pattern: (exiting abnormally|Severe unrecoverable error){DEEPEST}{ON_CONSOLE}
  is_catch_all: true
  meaning: The server exited with an error that no rule matches.
  advice: >-
    Start it again. If it exits again, search ZooKeeper's issue tracker for the error, and upgrade. Do not delete data,
    because nothing indicates corruption.
  source: https://github.com/confluentinc/cp-docker-images/issues/925
  examples:
  - "ERROR Unexpected exception, exiting abnormally\njava.lang.NullPointerException"
- include: os.stopped
  examples:
  - "systemd[1]: zookeeper.service: Main process exited, code=exited, status=143/n/a\nsystemd[1]: zookeeper.service: Failed with result 'exit-code'."
- id: zk.exit_without_reason
  contains:
  - FAILED TO START
  - SERVER DID NOT START
  - repeated too quickly
  - entered failed state
  - with result 'exit-code'
  - 'exited: zookeeper (exit status'
  - 'start: Job failed to start'
  - zookeeper was unmonitored after
  - because the control process exited
  meaning: The server exited, and these lines do not show why.
  advice: >-
    Run `bdops zk log FILE` on the newest `zookeeper*.log` or `.out` in `ZOO_LOG_DIR`, often /var/log/zookeeper.
    `zkServer.sh start-foreground`, as the service's user, also shows the error.
  source: https://github.com/lensesio/fast-data-dev/issues/77
  examples:
  - 'INFO exited: zookeeper (exit status 1; not expected)'

# Why a running server finds no quorum. The most specific rule is first.
not_joining:
- include: zk.transaction_exceeds_maxbuffer
- include: os.disk_full
  also_contains: [Disk quota exceeded]
  advice: *disk_full
- include: os.disk_failed
  also_contains: [Read-only file system, 'EROFS:', Stale file handle]
  advice: *disk_failed
  advice_without_quorum: *disk_failed_2
- include: zk.data_file_unreadable
- include: zk.transaction_log_gap
- include: jvm.thread_limit
- include: jvm.out_of_memory
  contains: [OutOfMemoryError]
  pattern: '(?<!On)OutOfMemoryError(?!: unable to create)'
  advice: *out_of_memory
- include: os.address_not_local
  advice: *address_not_local
- include: jvm.cgroups_unreadable
- id: zk.leaving_listener_thread
  contains: [leaving the listener thread, Leaving listener thread]
  meaning: The server stopped listening on its election port, and can no longer join a quorum.
  advice: >-
    Its name did not resolve at startup, or the port was in use. Restart it. `-Dzookeeper.electionPortBindRetry=0`
    (3.5.6 or later) makes it retry forever.
  source: https://github.com/confluentinc/cp-helm-charts/issues/205
  examples:
  - ERROR As I'm leaving the listener thread, I won't be able to participate
- id: zk.own_name_unresolved
  contains: [Exception while listening]
  pattern: Exception while listening{THROWN}(unresolved|Unresolved|UnknownHost)
  meaning: The server cannot listen on its election port, because its own name does not resolve.
  advice: >-
    `getent hosts NAME` on its host must find the name in its `server.N` line. On Kubernetes, the headless Service needs
    `publishNotReadyAddresses: true`. Then restart it.
  source: https://github.com/dethmix/self-healing-zookeeper/issues/5
  examples:
  - ERROR Exception while listening to address host1/<unresolved>:3888
- id: zk.less_than_accepted_epoch
  contains: [is less than accepted epoch, Epoch of leader is lower]
  meaning: The server has seen a newer epoch than the leader's.
  advice: >-
    Delete nothing yet, because the others may have lost data or been restored from an old disk. Copy and compare the
    newest `snapshot.*` and `log.*` of all servers. Only if the others' data is right, stop this server, move its
    `version-2` directories away, and start it.
  source: https://docs.google.com/document/d/e/2PACX-1vTmZ5BkCSb4B5SLU8XhMhVqyP5phPhI2DluicnwZgHsCEn6IHJZpx6Phd1DITPIJD3UgiQa-Rddx-6B/pub
  examples:
  - "WARN Exception when following the leader\njava.io.IOException: Leaders epoch, 23 is less than accepted epoch, 24"
- id: zk.could_not_find_leader_id
  contains: [Couldn't find the leader with id, Ignoring notification for non-cluster member, from non-quorum member]
  min_count: 3
  meaning: The others have a leader or voter that is missing from this server's `server.N` lines.
  advice: >-
    Compare the `server.N` lines of all servers, including `zoo.cfg.dynamic*`. If the others agree, copy theirs here and
    restart this server. If the server with that ID was removed on purpose, it is still running, so stop it.
  examples:
  - WARN Couldn't find the leader with id = 4
- id: zk.follower_ahead_leader
  contains: [Follower is ahead of the leader]
  meaning: This server leads, but another one has newer transactions or a newer configuration.
  advice: >-
    Delete nothing. If this server was restored from an old disk or backup, stop it so that the other can lead.
    Otherwise compare the newest files in `version-2` on all servers.
  examples:
  - 'java.io.IOException: Follower is ahead of the leader (has a later activated configuration)'
- include: tls.certificate_expired
  contains: [CertificateExpiredException, validity check failed, certificate_expired]
  pattern: '{OF_SERVERS}(CertificateExpiredException|validity check failed|certificate_expired)'
  advice: Renew the certificates of all servers, and restart them one at a time.
- id: zk.keystore_unreadable
  contains: [X509Exception, store file type from file name, Keystore was tampered with]
  pattern: (X509Exception|store file type from file name|Keystore was tampered with){DEEPEST}
  meaning: The server cannot read its keystore or truststore.
  advice: >-
    The log shows whether the path, the password or the type (`.jks`, `.p12`, `.pem`) is wrong. Test it with `keytool
    -list -keystore FILE` as the service's user, fix it, and restart the server.
  examples:
  - "org.apache.zookeeper.common.X509Exception$SSLContextException: Failed to create KeyManager\nCaused by: org.apache.zookeeper.common.X509Exception$KeyManagerException: java.io.IOException: Keystore was tampered with, or password was incorrect"
- id: zk.blocked_insecure_connection
  contains: [Blocked insecure connection]
  pattern: '{THROWN}Blocked insecure connection'
  meaning: Another server connects without TLS, but this one has `sslQuorum`.
  advice: >-
    `sslQuorum` must be the same on all servers. To enable it without an outage, do three rolling restarts. First set
    `portUnification=true`, then add `sslQuorum=true`, then remove `portUnification`.
  examples:
  - "WARN Exception reading or writing challenge: {}\njava.io.IOException: Blocked insecure connection attempt"
- id: zk.peer_hostname_mismatch
  contains:
  - Failed to verify hostname
  - Failed to verify both host
  - reverse lookup is disabled
  - No subject alternative
  - No name matching
  - of the subject alternative names
  - common name of the certificate subject
  pattern: '{OF_SERVERS}(Failed to verify hostname|Failed to verify both host|reverse lookup is disabled|No subject alternative|No name matching|of the subject alternative names|common name of the certificate subject)'
  meaning: Another server's certificate has neither its name nor its address.
  advice: >-
    {LOOKED_UP}. Meanwhile, `ssl.quorum.hostnameVerification=false` on all servers lets them join. The CA is still
    verified.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/3099
  examples:
  - 'ERROR Failed to verify hostname: host1.example.com (ZKTrustManager)'
- id: zk.quorum_tls_failed
  contains: [SSLHandshakeException, SSLException]
  pattern: '{OF_SERVERS}(SSLHandshakeException|SSLException)'
  meaning: The servers do not accept each other's certificates.
  advice: >-
    Compare the keystores and truststores of all servers, and the certificates' names with the `server.N` lines.
    `sslQuorum` must be the same on all; to enable it without an outage, set `portUnification=true` first.
  examples:
  - "WARN Cannot open channel to 2 at election address zk-2/192.0.2.1:3888\njavax.net.ssl.SSLHandshakeException: PKIX path building failed\n\tat java.base/sun.security.ssl.Alert.createSSLException(Alert.java:131)"
- id: zk.not_authorized_connect
  contains: [is not authorized to connect]
  meaning: Another server's Kerberos principal has a host name that is not in the `server.N` lines.
  advice: >-
    The HOST of `NAME/HOST@REALM` must appear exactly in the `server.N` lines of all servers, as a name and not an
    address.
  examples:
  - ERROR SASL authorization completed, user1/192.0.2.1@EXAMPLE.COM is not authorized to connect
- id: zk.quorum_auth_fips
  contains: [because FIPS mode is enabled, FIPS mode may be blocking]
  pattern: QuorumLearner will not use DIGEST-MD5|FIPS mode may be blocking
  meaning: FIPS mode, the default since 3.9.4, forbids password authentication between servers (`quorum.auth`).
  advice: >-
    Pause the upgrade. Set `-Dzookeeper.fips-mode=false` on all servers and restart them one at a time, or switch
    `quorum.auth` to Kerberos.
  examples:
  - WARN QuorumLearner will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.
- id: zk.learner_not_trying
  contains: [Learner not trying]
  pattern: '{THROWN}Learner not trying'
  meaning: Another server does not authenticate to this one (`quorum.auth`).
  advice: >-
    Before 3.8.5 and 3.9.4, this affects an observer with a lower ID than the voters; upgrade, or give it a higher ID.
    Otherwise set `quorum.auth.learnerRequireSasl=true` on all servers.
  source: https://github.com/apache/zookeeper/pull/2211
  examples:
  - "ERROR [host1/192.0.2.1:3888:SaslQuorumAuthServer@131] - Failed to authenticate using SASL\njavax.security.sasl.SaslException: Learner not trying to authenticate and authentication is required"
- id: zk.quorum_auth_failed
  contains:
  - Failed to authenticate using SASL
  - Authentication failed against server addr
  - failed to authenticate quorum learner
  meaning: The servers reject each other's credentials (`quorum.auth`).
  advice: >-
    Compare `quorum.auth.*` and the JAAS sections `QuorumServer` and `QuorumLearner` on all servers. With Kerberos, also
    check the keytabs and clocks.
- id: zk.duplicate_server_id
  contains: [server with our own ID]
  meaning: Another server uses the same ID.
  advice: >-
    Each server's `myid` must be the N of its own `server.N` line. If a server has `0.0.0.0` in its own line, write its
    real address there.
  examples:
  - WARN We got a connection request from a server with our own ID. This should be either
- id: zk.ipv6_without_brackets
  contains: [Cannot open channel, Failed to resolve address]
  pattern: '(Cannot open channel|Failed to resolve address)[^\n]*\n[^\n]*UnknownHostException: [0-9a-fA-F]{1,4}$'
  meaning: An IPv6 address in a `server.N` line is treated as a host name.
  advice: Put IPv6 addresses in brackets, as in `server.1=[2001:db8::1]:2888:3888`, on all servers, and restart them.
  source: https://github.com/apache/pulsar/issues/1949
  examples:
  - "WARN Cannot open channel to 2 at 2001:4888\njava.net.UnknownHostException: 2001"
- id: zk.peer_unresolved
  contains: [Cannot open channel, Failed to resolve address]
  pattern: '{CHANNEL}(UnknownHost|Unresolved|unresolved|Name or service not known)|Failed to resolve address'
  needs_peers_up: true
  meaning: Another server's name does not resolve.
  advice: >-
    If `getent hosts NAME` finds it now, this server started before the network. Restart it, and add
    `After=network-online.target` and `Wants=network-online.target` to its unit. Otherwise fix DNS or /etc/hosts. On
    Kubernetes, the headless Service needs `publishNotReadyAddresses: true`, because no pod is ready without a quorum.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/5190
  examples:
  - "WARN Failed to resolve address: host1.example.com\njava.net.UnknownHostException: host1.example.com"
- id: zk.election_port_unreachable
  contains: [Cannot open channel]
  pattern: '{CHANNEL}(NoRoute|No route|[Tt]imed? ?out|Timeout)'
  needs_peers_up: true
  meaning: The server cannot reach another server's election port.
  advice: >-
    Open 2888 and 3888 between all servers. If the other server has a new address, restart this one, which caches the
    old one. Before 3.5.8 and 3.6.1, elections take minutes while a host is down; upgrade, or set
    `-Dzookeeper.cnxTimeout=500`.
# A TLS error means that the port was reached.
- id: zk.election_port_refused
  contains: [Cannot open channel]
  pattern: Cannot open channel(?!.*SSL).*$(?!\n.*SSL)
  needs_peers_up: true
  meaning: Another server refuses connections on its election port.
  advice: >-
    If that server is up, `ss -ltn` on its host must show the port in the line (3888 by default) on a reachable address,
    not 127.0.0.1 or 127.0.1.1 (/etc/hosts). If the port differs, make the `server.N` lines identical and restart the
    servers that had others. With Istio, set `quorumListenOnAllIPs=true` on all.
  source: https://github.com/31z4/zookeeper-docker/issues/35
  examples:
  - "WARN Cannot open channel to 4 at election address /192.0.2.1:3888\nConnectException: refused"
- id: zk.leader_timeout
  contains: [Exception when following the leader, Exception when observing the leader]
  pattern: Exception when (following|observing) the leader{THROWN}([Tt]imed out|Timeout)
  meaning: The server timed out waiting for the leader.
  advice: >-
    If it was already following, check the network to the leader (`ping`, `ip -s link`), and the leader's disk and
    garbage collection. If it was joining, raise `initLimit` and `syncLimit` on all servers, and restart them, the
    leader last. Run `bdops zk can-stop NODE` before each restart, because another restart may cause an outage while
    this server is out.
# A single line follows every leader restart.
- id: zk.leader_closes_connection
  kind: harmless
  contains: [Exception when following the leader, Exception when observing the leader]
  pattern: Exception when (following|observing) the leader{THROWN}EOFException
  min_count: 4
  meaning: The leader closed the connection to this server.
  advice: >-
    This is harmless after a leader restart or election. If it repeats, this server does not sync in time. Raise
    `initLimit` and `syncLimit` on all servers, and restart them, the leader last.
  source: https://github.com/dCache/dcache/issues/7860
  examples:
  - "WARN  [QuorumPeer[myid=0](plain=[0:0:0:0:0:0:0:0]:2181)(secure=disabled):o.a.z.s.q.Follower@128] - Exception when following the leader\njava.io.EOFException: null"
- id: zk.leader_port_unreachable
  contains: [Exception when following the leader, Exception when observing the leader, ', connecting to']
  pattern: (Exception when (following|observing) the leader|tries=\d.*, connecting to){THROWN}(ConnectException|NoRoute|refused|Failed connect|connect timed out)
  min_count: 3
  needs_peers_up: true
  meaning: The server knows the leader but cannot reach its port 2888.
  advice: >-
    `ss -ltn` on the leader's host must show 2888 on a reachable address, not 127.0.0.1 or 127.0.1.1 (/etc/hosts). If it
    does, open 2888 in the firewall between all servers.
  examples:
  - "WARN Exception when following the leader\njava.io.IOException: Failed connect to zk-2/192.0.2.1:2888"
- id: zk.waiting_quorum_followers
  contains: [Waiting for a quorum of followers, Timeout while waiting for NEWLEADER, Enough followers present]
  meaning: The server was elected, but its followers do not finish syncing in time.
  advice: >-
    Raise `initLimit` on all servers to twice the time that the largest `snapshot.*` takes to read and send, and restart
    them. Delete nothing.
- id: zk.leader_bind_failed
  contains: [Leader failed to initialize any, Couldn't bind to]
  meaning: The server was elected, but cannot listen on its own address.
  advice: >-
    The name in its `server.N` line must resolve to an address of its host (`getent hosts NAME`). Behind NAT or a
    Service, set `quorumListenOnAllIPs=true`. Then restart it.
  source: https://github.com/kafka-dev/kafka/issues/96
  examples:
  - 'ERROR Leader failed to initialize any of the following sockets: [zk-0:2888]'
- id: zk.quorum_thread_died
  contains: ['Exception occurred from thread QuorumPeer[']
  pattern: Exception occurred from thread QuorumPeer\[{DEEPEST}
  resolved_by: Reading configuration from
  is_catch_all: true
  meaning: The QuorumPeer thread died, and the process continues without it.
  advice: >-
    It joins no quorum until it is restarted. Fix the cause in the line, and restart the service. After an
    OutOfMemoryError, raise the heap (`-Xmx`) first. Do not delete data.
- id: zk.timeout_waiting_epoch
  contains: [Timeout while waiting for epoch]
  meaning: The server was elected, but too few followers connected.
  advice: Open 2888 between all servers, because only elections use 3888. Read the other servers' logs too.
- id: zk.smaller_server_identifier
  contains: [Have smaller server identifier]
  min_count: 3
  needs_peers_up: true
  meaning: The server waits for servers with higher IDs to connect back, and they do not.
  advice: >-
    Run `nc -vz HOST 3888` from those servers. If this server's address changed, restart them, the leader last; without
    a spare voter, each restart is a short outage. If its own `server.N` line has `0.0.0.0`, write its real address
    there, and restart only this server.
  source: https://github.com/strimzi/strimzi-kafka-operator/pull/936
  examples:
  - 'INFO Have smaller server identifier, so dropping the connection: (2, 1)'
# The timeout doubles from 400 ms to one minute.
- id: zk.notification_time_out
  contains: [Notification time out]
  pattern: 'Notification time out: \d{5}'
  needs_peers_up: true
  meaning: The server finds no majority for a leader.
  advice: >-
    If most servers are up, run `nc -vz HOST 3888` and the same for 2888 between each pair. Check with `bdops zk config`
    that all have the same `server.N` lines and distinct `myid` values.
  source: https://github.com/31z4/zookeeper-docker/issues/58
  examples:
  - 'INFO Notification time out: 60000'

# What a serving server rejects, most severe first.
rejecting:
- include: os.conntrack_full
  examples:
  - '[Wed Feb 20 16:38:36 2019] nf_conntrack: table full, dropping packet'
- include: jvm.full_gc
  examples:
  - "[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms"
- id: zk.max_client_cnxns
  contains: [Too many connections from]
  meaning: The server rejects connections from a client that has too many.
  advice: >-
    Find the program that leaks connections with `ss -tnp dport = :2181` on that client. If all are needed, raise
    `maxClientCnxns` in zoo.cfg, and run `bdops zk restart`.
- id: zk.max_cnxns
  contains: [Too many connections]
  pattern: Too many connections (max allowed|\d+ - max is)
  meaning: The server rejects connections because it has reached `maxCnxns`.
  advice: >-
    `bdops zk status` shows the connections of each server. If all are needed, raise `maxCnxns`, and run `bdops zk
    restart`.
  examples:
  - ERROR Too many connections 1000 - max is 1000
- include: os.system_file_limit
- include: os.too_many_open_files
  advice: *too_many_open_files
- id: zk.error_writing_next_dynamic_config_file
  contains: [Error writing next dynamic config file, Error closing file]
  pattern: Error writing next dynamic config file|Error closing file(?! iterator)
  meaning: The server could not save the new membership, and will start with the old one.
  advice: >-
    Let the service's user write to the directory of zoo.cfg, and check its free space. Then restart only this server,
    which takes the membership from the leader.
  source: https://github.com/pravega/pravega/issues/3568
  examples:
  - "ERROR Error writing next dynamic config file to disk: \nERROR Error closing file: "
- id: zk.jute_maxbuffer_too_low
  contains: [Len error]
  pattern: (Len error |advertised length of )\d{1,5}\b
  min_count: 3
  meaning: '`jute.maxbuffer` is so low that small requests are rejected.'
  advice: >-
    `-Djute.maxbuffer` is in bytes, and defaults to 1048575. If it is too low by mistake, raise it equally on all
    servers and clients, and restart them one at a time. Otherwise the client must send less.
# Nine or more digits are the first bytes of HTTP or TLS. See the group `protocols`.
- id: zk.request_too_large
  contains: [Len error]
  pattern: (Len error |advertised length of )\d{6,8}\b
  min_count: 3
  meaning: The server disconnects a client whose request exceeds `jute.maxbuffer`.
  advice: >-
    Look for a growing znode with `bdops zk tree --depth 3`. Otherwise the request is a large multi, or a Java client
    before 3.4.7 resetting its watches (ZOOKEEPER-706). As a stopgap, raise `-Djute.maxbuffer` equally on all servers
    and clients, and restart them.
- include: zk.keystore_unreadable
- id: zk.server_does_not_accept_certificate
  contains: [ClientCnxnSocketNetty]
  pattern: 'ClientCnxnSocketNetty{THROWN}(?P<line>Received fatal alert: (certificate_(?!req)|bad_cert|unknown_ca))'
  meaning: The server rejects this client's certificate.
  advice: >-
    If the certificate was renewed, restart the client. Otherwise add its CA to the servers' truststore
    (`ssl.trustStore.location` in zoo.cfg).
  source: https://github.com/apache/pulsar-helm-chart/issues/524
  examples:
  - "ERROR org.apache.zookeeper.ClientCnxnSocketNetty - Unexpected throwable\nio.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_unknown"
- id: zk.client_does_not_accept_certificate
  contains: [ClientCnxnSocketNetty]
  pattern: ClientCnxnSocketNetty{THROWN}(?P<line>PKIX path|No subject alternative|No name matching|Failed to verify)
  meaning: This client rejects the server's certificate.
  advice: >-
    Add the servers' CA to `zookeeper.ssl.trustStore.location`. Their certificates must be valid and have the names that
    the client calls. Then restart the client.
  examples:
  - "ERROR org.apache.zookeeper.ClientCnxnSocketNetty - Unexpected throwable\nio.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: PKIX path building failed"
- include: tls.certificate_expired
  min_count: 3
# A client starts with the length of its first message, and a probe with `ruok` or `GET`.
- id: zk.not_ssl_tls_record
  contains: [not an SSL/TLS record]
  pattern: 'not an SSL/TLS record: 0000'
  min_count: 3
  meaning: A client without TLS connects to the TLS port.
  advice: >-
    Point it to `clientPort`, or enable TLS with `zookeeper.client.secure=true`,
    `zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty` and a truststore. For Kafka, set
    `zookeeper.ssl.client.enable`.
  source: https://github.com/apache/pulsar/issues/10388
  examples:
  - 'io.netty.handler.codec.DecoderException: io.netty.handler.ssl.NotSslRecordException: not an SSL/TLS record: 0000002d00'
- id: zk.client_hostname_mismatch
  contains: [Failed to verify hostname, Failed to verify both host]
  pattern:
  - EventLoop.*Failed to verify hostname
  - Failed to verify hostname.*EventLoop
  - ^Caused by.*Failed to verify both host
  min_count: 3
  meaning: The server rejects a client whose certificate has neither its name nor its address.
  advice: '{LOOKED_UP}. Meanwhile, `ssl.hostnameVerification=false` on the servers admits it. The CA is still verified.'
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/3111
  examples:
  - "io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: General problem\n\tat java.base/sun.security.ssl.Alert.createSSLException(Alert.java:131)\nCaused by: java.security.cert.CertificateException: Failed to verify both host address and host name"
- include: tls.client_certificate_missing
  also_contains: [No certificate chain available, 'fatal alert: certificate_required']
  min_count: 3
  advice: >-
    Give the client a keystore (`zookeeper.ssl.keyStore.location`). If no client should need a certificate and no ACL
    uses `x509`, set `ssl.clientAuth=none` in zoo.cfg, and restart the servers.
  examples:
  - "io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: Empty client certificate chain\n\tat java.base/sun.security.ssl.Alert.createSSLException(Alert.java:131)"
- id: zk.fatal_alert_handshake_failure
  contains:
  - 'fatal alert: handshake_failure'
  - 'fatal alert: protocol_version'
  - no cipher suites in common
  - is not accepted by client preferences
  - No appropriate protocol
  pattern: '(DecoderException|ClientCnxn).*(fatal alert: (handshake_f|protocol_v)|no cipher suites|not accepted by client|No appropriate protocol)'
  min_count: 3
  meaning: A client and the server have no TLS version or cipher in common.
  advice: >-
    Upgrade a very old Java, or compare `ssl.enabledProtocols` and `ssl.ciphersuites` with the client's. Also check that
    `keytool -list -keystore FILE` shows a `PrivateKeyEntry`.
  source: https://github.com/prometheus-community/elasticsearch_exporter/issues/649
  examples:
  - 'io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: no cipher suites in common'
- id: zk.failed_trust_certificate
  contains: [Failed to trust certificate, PKIX path]
  pattern: Failed to trust certificate|DecoderException.*PKIX path
  min_count: 3
  meaning: The server does not trust a client's certificate.
  advice: >-
    If the client is yours, add its CA to `ssl.trustStore.location` on the servers, and restart them one at a time.
  examples:
  - ERROR Failed to trust certificate for session 0x1
- id: zk.received_fatal_alert
  contains: [Received fatal alert]
  pattern: 'DecoderException.*Received fatal alert: (certificate_unknown|bad_certificate|unknown_ca|decrypt)'
  min_count: 3
  meaning: A client rejects the server's certificate.
  advice: >-
    The client's log has the reason. Its truststore needs the server's CA, and the certificate needs the name that the
    client calls.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/8395
  examples:
  - 'io.netty.DecoderException: SSLHandshakeException: Received fatal alert: decrypt_error'
- id: zk.failed_sasl_authenticate
  contains:
  - failed to SASL authenticate
  - DIGEST-MD5 authenticateable users
  - No password found for user
  - due to SASL authentication failure
  - server requires client SASL
  - any of the expected authentication scheme
  pattern:
  - failed to SASL authenticate
  - DIGEST-MD5 authenticateable users
  - 'No password found for user: (?!null)'
  - due to SASL authentication failure
  - server requires client SASL
  - any of the expected authentication scheme
  min_count: 3
  meaning: The server rejects a client's SASL credentials.
  advice: >-
    With passwords, the `username` and password in the client's JAAS section `Client` must match `user_NAME` in the
    server's section `Server`. With Kerberos, check the client's keytab and both clocks.
  examples:
  - 'WARN Client /192.0.2.1:50112 failed to SASL authenticate: {}'
- id: zk.sasl_server_not_use_digest_md5
  contains: [SaslServer will not use DIGEST-MD5]
  meaning: FIPS mode, the default since 3.9.6, makes the server reject DIGEST-MD5 passwords.
  advice: Set `-Dzookeeper.fips-mode=false` on all servers and restart them, or switch to Kerberos.
  examples:
  - WARN SaslServer will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.
- id: zk.sasl_not_enabled
  contains: [cnxn.saslServer is null, SaslServer failed to initialize, SaslServer is null]
  min_count: 3
  meaning: A client attempts SASL, which this server has not enabled.
  advice: >-
    Add a `Server` section to the JAAS file and
    `authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider` to zoo.cfg, and restart the server.
    Since 3.9.6, DIGEST-MD5 also needs `-Dzookeeper.fips-mode=false`. Alternatively start the client with
    `-Dzookeeper.sasl.client=false`.
  source: https://github.com/coheigea/testcases/issues/15
  examples:
  - 'ERROR cnxn.saslServer is null: cnxn object did not initialize its saslServer properly.'
- id: zk.no_authentication_provider_scheme
  contains: [No authentication provider for scheme, Missing AuthenticationProvider for]
  meaning: A client uses an authentication or ACL scheme that the server does not know.
  advice: >-
    For `sasl`, add `authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider` to zoo.cfg on all
    servers, and restart them one at a time.
  examples:
  - ERROR Missing AuthenticationProvider for sasl
- id: zk.ticket_renewal_stopped
  contains: [xiting refresh thread, refresh thread exiting now, Could not refresh TGT for, cannot be renewed beyond]
  meaning: The Kerberos ticket is no longer renewed, so authentication fails when it expires.
  advice: >-
    First confirm that `kinit -kt KEYTAB PRINCIPAL` works, or the server will not start again. Then restart it. With
    `useKeyTab=true` and `useTicketCache=false`, it logs in again automatically. If those are set, check the KDC and
    `chronyc tracking`.
  examples:
  - 'WARN Could not renew TGT due to problem running shell command: ''/usr/bin/kinit -R''. Exiting refresh thread.'
- id: zk.error_occurred_purging
  contains: [Error occurred while purging]
  meaning: The server cannot purge old snapshots and logs.
  advice: >-
    The next line has the reason. Usually files in `version-2` belong to another user, so run `chown -R`. The purge is
    retried after `autopurge.purgeInterval` hours.
  examples:
  - "ERROR Error occurred while purging.\njava.lang.NullPointerException"
- id: zk.first_digest_mismatch_txn
  contains: [First digest mismatch on txn]
  meaning: The server's data differs from the leader's.
  advice: >-
    Only if ZK_DATA_DIFFERS names this server and all others are in sync, stop it, move its `version-2` directories
    away, and start it.
  examples:
  - 'ERROR First digest mismatch on txn: 72057594037927936,1,2,3,1, expected digest is 1, actual digest is 2,'
- id: zk.rejecting_large_request
  contains: [Rejecting large request]
  min_count: 3
  meaning: The server rejects large requests beyond `largeRequestMaxBytes`.
  advice: >-
    Find the writer with `bdops zk tree --depth 3`. If the requests are needed, raise `largeRequestMaxBytes` on all
    servers, and restart them.
  examples:
  - "WARN Close of session 0x0\njava.io.IOException: Rejecting large request"
- include: jvm.thread_limit
# A port scan can kill the thread that answers it.
- id: zk.thread_died
  contains: [OutOfMemoryError, ',main] died', Exception occurred from thread]
  pattern: '(?<!On)OutOfMemoryError(?!: unable to create)|,main\] died|Exception occurred from thread (?!LearnerHandler)'
  meaning: The server ran out of memory or lost a thread, and is still running.
  advice: >-
    Run `bdops zk restart NODE`, which waits until that is safe. After an OutOfMemoryError, first raise the heap
    (`-Xmx`) and the container's limit.
  source: https://github.com/apache/zookeeper/pull/478
  examples:
  - "WARN Exception occurred from thread WorkerReceiver[myid=2]\nNullPointerException"
- id: zk.not_sufficient_followers_synced
  contains: [Not sufficient followers synced]
  min_count: 3
  meaning: The leader lost its followers.
  advice: >-
    Each occurrence is an outage for all clients. Check ZK_LATENCY, and the followers' garbage collection, disks and
    network. As a stopgap, raise `syncLimit`.
  source: http://menelic.com/2015/12/30/zookeeper-shutdown-leader-reason-not-sufficient-followers-synced-only-synced-with-sids/
  examples:
  - 'Exception: shutdown Leader! reason: Not sufficient followers synced, only synced with sids: [ 4 ]'
- id: zk.follower_timed_out
  contains: [while sock still open, Unexpected exception in LearnerHandler]
  pattern: (while sock still open|Unexpected exception in LearnerHandler){THROWN}SocketTimeoutException
  min_count: 3
  meaning: The leader disconnected a follower that did not answer for `syncLimit` ticks.
  advice: >-
    Check that follower's garbage collection, swap, disk and network. As a stopgap, raise `syncLimit` on all servers,
    and restart them, the leader last.
  source: https://github.com/cloudstax/firecamp/issues/82
  examples:
  - "ERROR Unexpected exception causing shutdown while sock still open\njava.net.SocketTimeoutException"
- id: zk.transaction_timeout
  contains: [due to transaction timeout]
  min_count: 3
  meaning: The leader disconnects followers that are too slow to acknowledge a write.
  advice: >-
    Check that follower's disk (ZK_LATENCY). As a stopgap, raise `syncLimit` on all servers, and restart them, the
    leader last.
  source: https://github.com/sitewhere/sitewhere/issues/966
  examples:
  - WARN Closing connection to peer due to transaction timeout.
- id: zk.client_zxid_ahead
  contains: [Refusing session]
  pattern: Refusing session[^\n]*has seen zxid 0x[0-9a-f]+
  min_count: 3
  meaning: The server rejects a client that has seen a later zxid than the ensemble has.
  advice: >-
    If the ensemble was rebuilt or restored, restart that client. Otherwise data was lost. Stop nothing, and compare the
    servers with `bdops zk status`.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/5950
  examples:
  - INFO Refusing session request for client /192.0.2.1:5 as it has seen zxid 0x900000355 our last
- id: zk.unrecognized_protocol_version_65535
  contains: [unrecognized protocol version -65535]
  min_count: 3
  meaning: The server does not understand a newer server, which therefore cannot join.
  advice: Set `multiAddress.enabled=false` on the servers with 3.6 or later and restart them, until all are upgraded.
- id: zk.jvm_pause
  contains: [Detected pause in JVM]
  pattern: WARN[^\n]*Detected pause in JVM
  meaning: The server paused for ten seconds or more, and clients lost their sessions.
  advice: >-
    Check its garbage collection (`-Xlog:gc`), swap, and whether a virtual machine was migrated. The heap must fit into
    physical memory.
# Two ticks are the shortest session timeout, and the `syncLimit` of the Docker image.
- id: zk.fsync_stall
  contains: [fsync-ing the write ahead log]
  pattern: fsync-ing the write ahead log[^\n]* took ([4-9]\d{3}|\d{5,})ms
  meaning: An fsync took four seconds or more, long enough to lose sessions or the leader.
  advice: '{OWN_DISK}.'
# A TLS handshake starts with 0x1603.
- id: zk.tls_on_plaintext_port
  contains: [Len error]
  pattern: (Len error |advertised length of )3692\d{5}\b
  min_count: 20
  meaning: A TLS client connects to the plaintext port.
  advice: Point it to `secureClientPort`, or disable its TLS (for Kafka, `zookeeper.ssl.client.enable`).
  source: https://github.com/bitnami/containers/issues/22213
  examples:
  - 'java.io.IOException: Len error 369296129'
- id: zk.expiring_session
  contains: [Expiring session]
  min_count: 20
  meaning: Clients did not answer in time, and lost their sessions.
  advice: >-
    If they belong to one host or program, check its garbage collection and network. Otherwise see ZK_LATENCY and
    ZK_ELECTIONS. Session timeouts are capped at `maxSessionTimeout`, 20 ticks by default.
  examples:
  - "WARN Cannot open channel to 2 at election address zoo2/192.0.2.1:3888\nINFO FOLLOWING - LEADER ELECTION TOOK - 40 MS\nINFO Expiring session 0x1, timeout"
- id: zk.fsync_slow
  contains: [fsync-ing the write ahead log]
  min_count: 20
  meaning: The disk is too slow for the server's writes.
  advice: '{OWN_DISK}.'
  source: https://github.com/d2iq-archive/marathon/issues/1043
  examples:
  - WARN fsync-ing the write ahead log in SyncThread:3 took 1890ms

# Messages of HBase, Solr, ClickHouse, NiFi, Hive, YARN and BookKeeper whose cause is ZooKeeper.
applications:
- id: zk.application_session_expired
  contains:
  - received expired from ZooKeeper
  - YouAreDeadException
  - as dead server
  - Leadership has been revoked
  - loss of leadership
  - lost lock (reason
  - server lock (reason
  pattern:
  - received expired from ZooKeeper
  - YouAreDeadException
  - as dead server
  - Leadership has been revoked.*shutting down
  - after loss of leadership
  - '[Ll]ost (tablet server )?lock \(reason'
  meaning: A program lost its session, and exited because others had taken over.
  advice: >-
    Start it again. No data is lost. Check its garbage collection and swap (`We slept`, `Detected pause`). If several
    exited at once, run `bdops zk check`. A longer session timeout helps, up to the servers' `maxSessionTimeout` (40 s
    by default).
  source: https://github.com/apache/accumulo/pull/5193
  examples:
  - 'ERROR: TABLET_SERVER lost lock (reason = LOCK_DELETED), exiting.'
- id: zk.malformed_connection_url
  contains:
  - Malformed connection url
  - invalid IPv6 address
  - Path must not end with / character
  - Path must start with /
  - Invalid path string
  - Path length must be > 0
  - Connect string cannot be null
  - A HostProvider may not be empty
  meaning: A program cannot parse its ZooKeeper connection string.
  advice: >-
    Write `HOST:2181,HOST:2181,HOST:2181/PATH`, without brackets, quotes, spaces or a trailing `/`. In HBase,
    `hbase.zookeeper.quorum` has only the names, and `hbase.zookeeper.property.clientPort` the port.
  source: https://github.com/TOSIT-IO/tdp-collection/issues/45
  examples:
  - 'SQLException: ERROR 102 (08001): Malformed connection url. :zk1:2181,zk2:2181:2181:/hbase;'
- id: zk.failed_get_cluster_instance_id
  contains: [Failed to get cluster instance id, BookKeeper metadata not initialized, NoNode for /ledgers]
  pattern: Failed to get cluster instance id|BookKeeper metadata not initialized|^(?!.*user-level).*NoNode for /ledgers
  meaning: ZooKeeper has no metadata for this BookKeeper or Pulsar cluster.
  advice: >-
    If the cluster has data, do not initialize it. It uses another ensemble, or ZooKeeper lost its data (`bdops zk tree
    --depth 1`). For a new cluster, run `bin/pulsar initialize-cluster-metadata` or `bin/bookkeeper shell
    initnewcluster` once, or check why that Helm job failed.
  source: https://github.com/milvus-io/milvus/issues/23529
  examples:
  - 'BookieException$MetadataStoreException: Failed to get cluster instance id'
- id: zk.hbase_znode_missing
  contains:
  - is not in ZooKeeper. It should have been
  - znode data == null
  - no active master location
  - for the -ROOT- region
  - NoNode for /hb
  pattern:
  - is not in ZooKeeper\. It should have been
  - znode data == null
  - no active master location
  - for the -ROOT- region
  - ^(?!.*user-level).*NoNode for /hb
  meaning: An HBase client cannot find HBase's znodes.
  advice: >-
    Check that the HBase master has finished starting. Compare the client's `zookeeper.znode.parent` (`/hbase`; with
    HDP, `/hbase-unsecure` or `/hbase-secure`) with `bdops zk tree --depth 1`. If none exists, the client uses another
    ensemble. `-ROOT-` means a client older than HBase 0.96.
  source: https://github.com/kakao/hbase-region-inspector/issues/4
  examples:
  - Can't get master address from ZooKeeper; znode data == null
- id: zk.hbase_embedded_port_in_use
  contains: [Could not start ZK at requested port, 'ssh: connect to host']
  pattern: 'Could not start ZK at requested port|^[^ ]*(zoo|zk)[^ ]*: ssh: connect to host \S+ port 22'
  meaning: HBase tries to start its own ZooKeeper where one is already running.
  advice: >-
    For a cluster, set `hbase.cluster.distributed=true` in hbase-site.xml and `HBASE_MANAGES_ZK=false` in hbase-env.sh.
    For a standalone HBase, choose another `hbase.zookeeper.property.clientPort`.
  source: https://github.com/Open-IoT-Service-Platform/platform-launcher/issues/126
  examples:
  - 'zookeeper: ssh: connect to host zookeeper port 22: Connection refused'
- id: zk.solr_chroot_missing
  contains: [A chroot was specified in ZkHost]
  meaning: Solr's chroot path does not exist in ZooKeeper.
  advice: >-
    For a new Solr, run `bin/solr zk mkroot /solr -z HOST:2181`. If it had collections, create nothing, because it uses
    another ensemble or ZooKeeper lost its data. Check `bdops zk tree --depth 1`.
  source: https://github.com/bitnami/charts/issues/10670
  examples:
  - 'ZooKeeperException: A chroot was specified in ZkHost but the znode doesn''t exist. zk:2181/solr'
- id: zk.solr_configset_missing
  contains: [Specified config does not exist in ZooKeeper, Could not find configName for collection]
  meaning: A Solr collection's configset is not in ZooKeeper.
  advice: >-
    List them with `bin/solr zk ls /configs -z HOST:2181/solr`, and upload it with `bin/solr zk upconfig -n NAME -d
    FOLDER -z HOST:2181/solr`. In SolrCloud, create collections (`bin/solr create -c NAME`) instead of cores. If all are
    gone, check `bdops zk tree --depth 1` for lost data.
  source: https://github.com/vkhatri/chef-solrcloud/issues/28
  examples:
  - 'Unable to create core [new_core] Caused by: Could not find configName for collection a found:null'
- id: zk.solr_xml_not_found_zookeeper
  contains: [solr.xml not found in ZooKeeper]
  meaning: Solr expects solr.xml in ZooKeeper, and it is missing.
  advice: >-
    Upload it with `bin/solr zk cp file:/PATH/solr.xml zk:/solr.xml -z HOST:2181/solr`. If the collections are gone too,
    the chroot is wrong or ZooKeeper lost its data (`bdops zk tree --depth 1`).
  source: https://github.com/caioquirino/docker-cloudera-quickstart/issues/8
  examples:
  - 'ERROR SolrCore:119 - null:org.apache.solr.common.SolrException: solr.xml not found in ZooKeeper'
- id: zk.solr_not_started
  contains: [CoreContainer is either not initialized]
  meaning: Solr has not started.
  advice: >-
    The first error after its start in solr.log has the cause. Run `bdops zk check`, check `ZK_HOST` in solr.in.sh, and
    restart Solr after the fix.
  source: https://github.com/bitnami/charts/issues/10291
  examples:
  - ERROR SolrDispatchFilter Error processing the request. CoreContainer is either not initialized or shutting down.
- id: zk.solr_status_not_whitelisted
  kind: harmless
  contains:
  - Check 4lw.commands.whitelist
  - towards ZK host
  - 'null:java.lang.NumberFormatException: For input string: "null"'
  meaning: Solr's `ZK Status` page may not query the servers.
  advice: >-
    This does not affect Solr. Add `mntr`, `conf`, `ruok` and `srvr` (for `zkServer.sh status`) to
    `4lw.commands.whitelist` on all servers, and restart them one at a time.
  source: https://github.com/apache/solr-operator/issues/385
  examples:
  - 'null:java.lang.NumberFormatException: For input string: "null"'
- id: zk.solr_updates_disabled
  contains: [Updates are disabled]
  meaning: Solr has no ZooKeeper connection, and rejects writes.
  advice: >-
    Writes resume when it reconnects. If `bdops zk check` is OK, that Solr paused for garbage collection or uses old
    addresses, so restart it.
  source: https://github.com/USCDataScience/sparkler/issues/75
  examples:
  - 'Error from server at http://host1:8983/solr/a: Cannot talk to ZooKeeper - Updates are disabled.'
- id: zk.solr_shard_without_leader
  contains: [No registered leader was found]
  meaning: A Solr shard has no leader.
  advice: >-
    Run `bdops zk check`. Then make sure that all Solr nodes with a replica of the shard are running, and restart them
    one at a time. The last resort is `action=FORCELEADER` in the Collections API, with which the newest writes may be
    lost.
  source: https://github.com/apache/solr-operator/issues/581
  examples:
  - 'SolrException: No registered leader was found after waiting for 4000ms , collection: a slice: shard13'
- id: zk.clickhouse_metadata_missing
  contains: [metadata was not found in zookeeper, No metadata in ZooKeeper, Couldn't start replication]
  pattern: metadata was not found in zookeeper|No metadata in ZooKeeper|Couldn't start replication[^\n]*No node
  meaning: ZooKeeper has lost the metadata of a replicated ClickHouse table.
  advice: >-
    Drop nothing, because the table's data is intact. Check `<zookeeper>` in its settings, and `bdops zk tree --root
    /clickhouse`. If the metadata is lost, run `SYSTEM RESTART REPLICA TABLE` and then `SYSTEM RESTORE REPLICA TABLE` on
    each replica.
  source: https://github.com/ClickHouse/ClickHouse/issues/4901
  examples:
  - 'No metadata in ZooKeeper: table will be in readonly mode.'
- id: zk.clickhouse_parts_mismatch
  contains: [like the set of parts in ZooKeeper]
  meaning: A ClickHouse replica's local parts differ from those in ZooKeeper.
  advice: >-
    If ZooKeeper or the replica was restored from an old disk or backup, bring it up to date. Otherwise, if another
    replica is intact, create `flags/force_restore_data` in this one's data directory, and restart it. It fetches
    missing parts and moves extra ones to `detached`.
  source: https://github.com/ClickHouse/ClickHouse/issues/77407
  examples:
  - 'Code: 231. The local set of parts of table a doesn''t look like the set of parts in ZooKeeper'
- id: zk.clickhouse_readonly
  contains: [is in readonly mode, table will remain readonly, will be in readonly mode]
  meaning: A ClickHouse table is read-only because it has no ZooKeeper session.
  advice: >-
    It normally recovers within a minute. Otherwise run `bdops zk check`, then `SYSTEM RESTART REPLICA TABLE`. `SELECT
    table, zookeeper_exception FROM system.replicas WHERE is_readonly` shows the reason.
  source: https://github.com/ClickHouse/ClickHouse/issues/43106
  examples:
  - 'Code: 242 Table is in readonly mode (zookeeper path: /clickhouse/tables/02/a)'
- id: zk.clickhouse_replica_exists
  contains: [REPLICA_ALREADY_EXISTS]
  pattern: eplica [^\n]*already exists[^\n]*REPLICA_ALREADY_EXISTS
  meaning: ZooKeeper already has a ClickHouse replica of that name.
  advice: >-
    Check for two servers with the same `<replica>` macro. A dropped table disappears after 8 minutes, or at once with
    `DROP TABLE ... SYNC`. Do not drop an existing table, because that deletes its data. If the server is permanently
    gone, run `SYSTEM DROP REPLICA 'NAME' FROM ZKPATH 'PATH'` on another one.
  examples:
  - 'Code: 253. Replica /clickhouse/tables/1/a/replicas/r1 already exists. (REPLICA_ALREADY_EXISTS)'
- id: zk.clickhouse_not_configured
  contains:
  - no Zookeeper configuration in server config
  - table without ZooKeeper
  - database without ZooKeeper
  - access without ZooKeeper
  meaning: ClickHouse has no ZooKeeper configuration.
  advice: >-
    Add `<zookeeper><node><host>HOST</host><port>2181</port></node></zookeeper>` to a file in `config.d`, with one
    `node` per server, and restart ClickHouse.
  examples:
  - Can't create replicated table without ZooKeeper. (NO_ZOOKEEPER)
- id: zk.parent_znode_does_not_exist
  contains: [Parent znode does not exist]
  meaning: ZooKeeper has no znode for the HDFS NameNode election.
  advice: '`bdops hdfs log FILE` explains how to create it, and in which order to restart the failover controllers.'
  examples:
  - 'FATAL ha.ZKFailoverController: Unable to start failover controller. Parent znode does not exist.'
- id: zk.nifi_coordinator_unreachable
  contains: [which node is elected active Cluster Coordinator]
  meaning: A NiFi node cannot reach the coordinator that ZooKeeper names.
  advice: >-
    `nifi.cluster.node.address` must be reachable from all nodes, and not `localhost`. If that node was just stopped,
    another is elected when its session expires.
  source: https://github.com/AlexsJones/kubernetes-nifi-cluster/issues/7
  examples:
  - 'Failed to determine which node is elected active Cluster Coordinator: ZooKeeper reports the address as host1:2882'
- id: zk.hive_url_without_discovery
  contains: ['jdbc:hive2://']
  pattern: 'Could not open client transport with JDBC Uri: jdbc:hive2://[^/\s]+:2181(?![^\n]*;serviceDiscoveryMode)'
  meaning: A Hive client treats ZooKeeper as a HiveServer2.
  advice: >-
    Add `;serviceDiscoveryMode=zooKeeper;zooKeeperNamespace=hiveserver2` after the database name, with `;` and not `?`.
    Alternatively connect to HiveServer2 directly, on port 10000.
  source: https://github.com/apache/dolphinscheduler/issues/15626
  examples:
  - 'java.sql.SQLException: Could not open client transport with JDBC Uri: jdbc:hive2://host1:2181/dws?serviceDiscoveryMode=zooKeeper'
- id: zk.unable_read_hive_server2_configs
  contains: [Unable to read HiveServer2 configs]
  meaning: A Hive client finds no HiveServer2 in ZooKeeper.
  advice: >-
    `zkCli.sh -server HOST:2181 ls /hiveserver2` must show an entry. HiveServer2 needs
    `hive.server2.support.dynamic.service.discovery=true`. For another path, set `zooKeeperNamespace=NAME` in the
    client's URL.
  source: https://github.com/timveil/hive-jdbc-uber-jar/issues/15
  examples:
  - 'ZooKeeperHiveClientException: Unable to read HiveServer2 configs from ZooKeeper'
- id: zk.state_store_fenced
  kind: harmless
  contains: [STATE_STORE_FENCED]
  meaning: Another YARN ResourceManager has taken over, so this one may no longer write.
  advice: >-
    A single occurrence is harmless, and it becomes the standby. If it repeats, run `bdops zk check`, and check that no
    other cluster has the same `yarn.resourcemanager.zk-state-store.parent-path`.
  source: https://github.com/apache/hadoop/pull/7999
  examples:
  - 'FATAL ResourceManager: Received RMFatalEvent of type STATE_STORE_FENCED, caused by KeeperErrorCode = NoAuth'
- id: zk.yarn_application_too_large
  contains: [maximum allowed size for application data]
  meaning: YARN rejects an application whose state does not fit into one znode.
  advice: >-
    Submit it with a smaller environment and file list. If that is impossible, first raise `-Djute.maxbuffer` on all
    ZooKeeper servers and ResourceManagers, and then `yarn.resourcemanager.zk-max-znode-size.bytes` to a lower value
    than that.
  source: https://github.com/apache/hadoop/pull/7257
  examples:
  - 'StoreLimitException: Application application_1 exceeds the maximum allowed size for application data.'
- id: zk.bookie_cookie_mismatch
  contains: [InvalidCookieException, Cookie for this bookie is not stored, directories without a cookie]
  pattern: 'InvalidCookieException: \S|Cookie for this bookie is not stored|directories without a cookie'
  meaning: A bookie does not start because its directories do not match ZooKeeper (BookKeeper, Pulsar).
  advice: >-
    Do not format anything. `instanceId ... is not matching` means a rebuilt or different ZooKeeper; restore its data,
    without which no ledger can be read. For empty directories or a missing cookie, check the mount and the bookie's
    name. If its disk is permanently lost, first re-replicate its ledgers with `bookkeeper shell decommissionbookie`.
  source: https://github.com/apache/bookkeeper/issues/2091
  examples:
  - 'BookieException$InvalidCookieException: instanceId 0012 is not matching with 29c8'

# Messages that occur only in client logs.
clients:
- id: zk.response_too_large
  contains: [Packet len, ClientCnxn$SendThread.readResponse, number of children]
  pattern: (Packet len ?\d{1,8} is out of range|Unreasonable length = \d+\n.*ClientCnxn|number of children \d+ exceeds limit)
  meaning: A response is larger than the client's `jute.maxbuffer`.
  advice: >-
    Find the znode with much data or many children with `bdops zk tree --depth 3`. Raise the client's
    `-Djute.maxbuffer`, and find out why the writer does not clean up.
  source: https://github.com/apache/helix/pull/1109
  examples:
  - ERROR Failed to get children for path /a because number of children 150000 exceeds limit 100000, aborting retry.
- id: zk.broker_id_registered
  contains: [NodeExists for /brokers/ids/, ephemeral at /brokers/ids, conflict in /brokers/ids/]
  pattern: (NodeExists for|conflict in) /brokers/ids/\d|creating ephemeral at /brokers/ids[^\n]*already exists
  meaning: The session of a Kafka broker with this ID has not expired yet.
  advice: >-
    Wait for `zookeeper.session.timeout.ms`, and start it again. If it persists, another broker has the same
    `broker.id`. Do not delete the znode, unless `bdops zk tree --root /brokers/ids --ephemerals` shows that no session
    owns it.
  source: https://github.com/wurstmeister/kafka-docker/issues/660
  examples:
  - ERROR Error while creating ephemeral at /brokers/ids/0, node already exists and owner '7205' does not match current session
- id: zk.new_config_no_quorum
  contains: [NewConfigNoQuorum, No quorum of new config, 'zk: new config has no quorum']
  meaning: A reconfiguration failed because too few of the new members are running and in sync.
  advice: >-
    Check `bdops zk status`. Start the remaining members with their old data, and the new ones. Then change the
    membership again, one server at a time.
  source: https://github.com/pravega/zookeeper-operator/issues/92
  examples:
  - 'KeeperException$NewConfigNoQuorum: KeeperErrorCode = NewConfigNoQuorum'
- id: zk.reconfig_progress
  contains: [ReconfigInProgress, ReconfigInProcess, 'zk: another reconfig is in progress']
  meaning: A reconfiguration failed because another one is in progress.
  advice: Try again in a minute. If it persists, too few of the new members are running (`bdops zk status`).
- id: zk.reconfig_disabled
  contains: [Reconfig is disabled, reconfig feature is disabled, ReconfigDisabledError, 'zk: reconfig is disabled']
  meaning: Dynamic reconfiguration is disabled.
  advice: >-
    Set `reconfigEnabled=true` on all servers and restart them one at a time, or edit the `server.N` lines everywhere
    and restart, the leader last. Add or remove one member at a time, or old and new members can each elect a leader and
    writes are lost.
  examples:
  - KeeperErrorCode = Reconfig is disabled
- id: zk.sasl_token_null
  contains:
  - saslToken is null
  - SASL authentication with Zookeeper Quorum member failed
  - WatchedEvent state:AuthFailed
  - ConnectionState - Authentication failed
  - Could not set ACL rules
  meaning: The server rejected a client's SASL authentication, or has not enabled SASL.
  advice: >-
    The server's log shows which. SASL needs a JAAS section `Server`, and
    `authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider` in zoo.cfg. With Kerberos, the
    client must use the host name in the server's principal.
  source: https://github.com/bitnami/bitnami-docker-zookeeper/issues/13
  examples:
  - 'Error executing ''postInstallation'': Could not set ACL rules'
- include: kerberos.no_ticket
  advice: >-
    Run `klist` and `kinit` as the client's user. A service needs `useKeyTab=true` and a readable `keyTab=FILE` in the
    `Client` section of its JAAS file.
  source: https://github.com/apache/dolphinscheduler/issues/3271
  examples:
  - 'GSSException: No valid credentials provided (Mechanism level: Failed to find any Kerberos tgt)'
- id: zk.client_sasl_misconfigured
  contains: [callback.NameCallback.<init>, SASL authentication failed using login, state changed (AuthFailed)]
  meaning: A client cannot authenticate with SASL.
  advice: >-
    Point `-Djava.security.auth.login.config` to a JAAS file whose `Client` section has `username` and `password`. With
    Kerberos, the server's principal must have the name that the client calls.
  source: https://github.com/bitnami/bitnami-docker-zookeeper/issues/32
  examples:
  - "IllegalArgumentException\n\tat javax.security.auth.callback.NameCallback.<init>(N.java:87)"
- id: zk.kerberos_server_unknown
  contains: [not found in Kerberos database, LOOKING_UP_SERVER]
  meaning: The KDC has no principal for the host name that the client calls.
  advice: >-
    The principal must be `zookeeper/NAME@REALM`, with the name in the client's connection string and not an IP address.
    With `rdns`, `getent hosts ADDRESS` must return that name.
  source: https://github.com/hortonworks/ansible-hortonworks/issues/136
  examples:
  - 'GSSException: Server not found in Kerberos database (7) - LOOKING_UP_SERVER'
- include: kerberos.clock_skew
  examples:
  - 'KrbApErrException: Clock skew too great (37)'
- id: zk.no_rules_applied
  contains: [No rules applied to]
  meaning: The server has no short name for a Kerberos principal from another realm.
  advice: >-
    To admit that realm, add `security.auth_to_local=RULE:[1:$1@$0](.*@OTHER.REALM)s/@.*//
    RULE:[2:$1@$0](.*@OTHER.REALM)s/@.*// DEFAULT` on all servers, and restart them one at a time. Every name in that
    realm then gets the permissions of the same local name, so limit the rule to one principal unless you trust the
    realm.
  examples:
  - 'org.apache.zookeeper.server.auth.KerberosName$NoMatchingRule: No rules applied to kafka/node1@EXAMPLE.COM'
- include: kerberos.stale_keytab
  also_contains: [Cannot find key of appropriate type]
- id: zk.client_not_use_digest_md5
  contains: [Client will not use DIGEST-MD5]
  meaning: FIPS mode, the default since 3.9.4, forbids the client to send a DIGEST-MD5 password.
  advice: Set `-Dzookeeper.fips-mode=false` for that client and restart it, or switch it to Kerberos.
  examples:
  - WARN Client will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.
- id: zk.client_failed_authenticate
  contains: [client failed to authenticate, SessionClosedRequireSaslError]
  meaning: The server requires SASL, and the client has no credentials.
  advice: Point `-Djava.security.auth.login.config` to a JAAS file with a `Client` section.
  examples:
  - 'KeeperException$SessionClosedRequireSaslAuthException: KeeperErrorCode = Session closed because client failed to authenticate for /a'
- id: zk.keeper_error_code_unimplemented
  contains: [KeeperErrorCode = Unimplemented, UnimplementedError, Unimplemented feature]
  meaning: The client uses a feature that the servers lack or have disabled.
  advice: >-
    Check their version with `bdops zk status`. Clients for 3.5, such as Curator 4, do not work with 3.4. TTL znodes
    need `extendedTypesEnabled=true` on all servers, and no `myid` above 254.
  examples:
  - 'KeeperException$UnimplementedException: KeeperErrorCode = Unimplemented for /services/node'
- id: zk.not_read_only_call
  contains: [Not a read-only call, got connected to read-only server, NotReadOnlyCallError]
  meaning: The server has no quorum, and is read-only.
  advice: '`bdops zk check` shows which servers are missing. Writes resume when there is a quorum.'
  examples:
  - KeeperErrorCode = Not a read-only call for /brokers
- id: zk.quota_exceeded
  contains: [Quota has exceeded, 'Quota exceeded:', QuotaExceededError]
  meaning: The quota for this path is exceeded.
  advice: >-
    Check `zkCli.sh listquota PATH` and `bdops zk tree --root PATH`. If all of it is needed, raise the limit with
    `setquota -N NUMBER PATH` (znodes) or `-B` (bytes). Limits set with `-n` or `-b` only warn.
  examples:
  - 'WARN Quota exceeded: /kafka bytes=1048600 limit=1048576'
- id: zk.op_throttled_high_load
  contains: [Op throttled due to high load, ThrottledOpError]
  meaning: The servers are overloaded, and throttle requests.
  advice: See ZK_LATENCY and ZK_OUTSTANDING_REQUESTS in `bdops zk check`.
  examples:
  - KeeperErrorCode = Op throttled due to high load
- id: zk.keeper_error_code_invalid_acl
  contains: [KeeperErrorCode = InvalidACL, Invalid ACL, InvalidACLError, invalid ACL specified]
  meaning: The server rejects an ACL that the client sets.
  advice: >-
    `auth` and `CREATOR_ALL_ACL` need an authenticated client, so Kafka with `zookeeper.set.acl=true` needs a JAAS
    section `Client`. A scheme such as `sasl` needs its `authProvider` in zoo.cfg.
  source: https://github.com/Altinity/clickhouse-operator/issues/276
  examples:
  - '<Error> void DB::DDLWorker::runMainThread(): Code: 999, e.displayText() = Coordination::Exception: Invalid ACL'
- id: zk.keeper_error_code_no_auth
  contains:
  - KeeperErrorCode = NoAuth
  - KeeperErrorCode = AuthFailed
  - Coordination::Exception
  - 'zk: not authenticated'
  - 'zk: client authentication failed'
  - NoAuthError
  - AuthFailedError
  - AUTH_FAILED closing
  - Client does not have authorisation to
  - 'Authentication is not valid :'
  - 'Insufficient permission :'
  pattern:
  - KeeperErrorCode = (NoAuth|AuthFailed)
  - '{OF_CLICKHOUSE}(Not authenticated|Authentication failed)'
  - 'zk: (not authenticated|client authentication failed)'
  - NoAuthError
  - AuthFailedError
  - AUTH_FAILED closing
  - Client does not have authorisation to
  - '(Authentication is not valid|Insufficient permission) :'
  meaning: An ACL or the server rejects the client's identity.
  advice: >-
    Compare the identity (JAAS section `Client`, digest or certificate) with `getAcl` of the znode. If nobody has the
    required identity any more, use a ZooKeeper super user.
  source: https://github.com/apache/zookeeper/pull/352
  examples:
  - KeeperErrorCode = NoAuth for /node_01
- id: zk.hbase_paused
  contains: [We slept]
  pattern: We slept \d{5,}ms instead of
  meaning: HBase paused, and may have lost its session.
  advice: >-
    Check its garbage collection, swap and CPU contention (HOST_PRESSURE in `bdops check`). A longer
    `zookeeper.session.timeout` helps, up to the servers' `maxSessionTimeout`.
  source: https://github.com/mattshma/bigdata/issues/25
  examples:
  - 'WARN org.apache.hadoop.hbase.util.Sleeper: We slept 50631ms instead of 3000ms, this is likely due to a long garbage collecting pause'
- id: zk.solr_zk_host_incomplete
  contains: [Please check zkHost configuration, is different from the dynamic ensemble config]
  meaning: Solr does not know all servers of the ensemble.
  advice: >-
    If `bdops zk check` is OK, list each server in `ZK_HOST`, as in `zk1:2181,zk2:2181,zk3:2181/solr`, instead of a
    Service or load balancer. Then restart Solr.
  source: https://github.com/helm/charts/issues/23739
  examples:
  - Leader reports 2 followers, but we only found 0. Please check zkHost configuration
- id: zk.keeper_error_code_node_exists
  contains:
  - KeeperErrorCode = NodeExists
  - NodeExistsError
  - 'zk: node already exists'
  - Coordination::Exception
  - Exceptions::NodeExists
  - KeeperException+NodeExists
  - NODE_EXISTS[
  pattern:
  - ^(?!.*user-level).*KeeperErrorCode = NodeExists
  - NodeExistsError
  - 'zk: node already exists'
  - Exceptions::NodeExists
  - KeeperException\+NodeExists
  - NODE_EXISTS\[
  - '{OF_CLICKHOUSE}Node exists'
  meaning: The znode that the client creates already exists.
  advice: >-
    Another program may have been faster, or the client's previous session still owns it until it expires. `bdops zk
    tree --root PATH` shows the owning session. A znode without one stays until it is deleted, but first find out who
    wrote it, because another program may use the same path.
  source: https://github.com/openequella/openEQUELLA/issues/219
  examples:
  - 'org.apache.zookeeper.KeeperException$NodeExistsException: KeeperErrorCode = NodeExists for /equella/tasks/0e18'
- id: zk.keeper_error_code_no_children_ephemerals
  contains:
  - KeeperErrorCode = NoChildrenForEphemerals
  - NoChildrenForEphemeralsError
  - Ephemeral nodes may not have children
  - ephemeral nodes may not have children
  - Ephemerals cannot have children
  meaning: A program creates a child of an ephemeral znode.
  advice: Two programs use the same path, or one has a bug. Give each its own path.
  source: https://github.com/apache/curator/issues/717
  examples:
  - 'KeeperException$NoChildrenForEphemeralsException: KeeperErrorCode = NoChildrenForEphemerals for /job/tmp/1/a'
- id: zk.keeper_error_code_bad_arguments
  contains:
  - KeeperErrorCode = BadArguments
  - KeeperErrorCode = MarshallingError
  - BadArgumentsError
  - 'zk: invalid arguments'
  meaning: The server rejects the arguments of a request.
  advice: >-
    For `reconfig`, a `server.N` line is invalid or repeats another's ID or port. Otherwise compare the client's version
    with `bdops zk status`.
  examples:
  - 'zkCli: KeeperErrorCode = BadArguments for'
- id: zk.expected_state_started
  kind: harmless
  contains: ['Expected state [STARTED] was', instance must be started before calling this method]
  meaning: A program uses its ZooKeeper connection before opening it or after closing it.
  advice: >-
    This is harmless while it shuts down. If it keeps running, restart it, because it does not reconnect. The servers
    are healthy.
  source: https://github.com/line/centraldogma/issues/572
  examples:
  - 'java.lang.IllegalStateException: Expected state [STARTED] was [STOPPED]'
- id: zk.no_node
  contains:
  - NoNode for /
  - KeeperErrorCode = NoNode
  - Coordination::Exception
  - 'zk: node does not exist'
  - NoNodeError
  - KeeperException+NoNode
  - NO_NODE[
  - Exceptions::NoNode
  - 'Node does not exist: /'
  pattern:
  - ^(?!.*user-level).*(KeeperErrorCode = NoNode|NoNode for /)
  - '{OF_CLICKHOUSE}No node'
  - 'zk: node does not exist'
  - NoNodeError
  - KeeperException\+NoNode
  - NO_NODE\[
  - Exceptions::NoNode
  - 'Node does not exist: /'
  meaning: The requested znode does not exist.
  advice: >-
    Compare the chroot (`HOST:2181/kafka`) with that of the programs that wrote the data. If everything is gone, the
    client uses another ensemble or this one lost its data (`bdops zk tree --depth 1`). A single transient znode is
    harmless. If it is the client's own ephemeral znode, its previous session removed it, so restart the client once
    more.
  source: https://github.com/apache/metron/pull/1558
  examples:
  - 'Node does not exist: /live_nodes'
- id: zk.not_executed_because_whitelist
  contains: [is not executed because it is not in the whitelist]
  meaning: Monitoring sends a four-letter command that is not whitelisted.
  advice: >-
    Add it to `4lw.commands.whitelist` on all servers, and restart them one at a time. `srvr,mntr,ruok,stat,conf` covers
    most tools. For Confluent's image, use `KAFKA_OPTS=-Dzookeeper.4lw.commands.whitelist=...`.
  source: https://github.com/influxdata/telegraf/issues/7169
  examples:
  - 'unexpected line in mntr response: "mntr is not executed because it is not in the whitelist."'
- id: zk.exceeded_deadline
  contains: [Exceeded deadline by]
  pattern: Exceeded deadline by \d{4,}ms
  meaning: A non-Java client paused, and may have lost its session.
  advice: >-
    Its host was suspended, migrated or short of CPU (HOST_PRESSURE in `bdops check`). A longer session timeout helps.
  source: https://github.com/ContainerSolutions/minimesos/issues/179
  examples:
  - '2015-12-07 11:13:03,953:1(0x7f305a81f700):ZOO_WARN@zookeeper_interest@1557: Exceeded deadline by 45152097ms'
- id: zk.kazoo_timeout_error
  kind: harmless
  contains: [KazooTimeoutError]
  meaning: A Python client timed out waiting for responses.
  advice: >-
    Occasional timeouts are harmless; Patroni, for example, retries after one second. If they are frequent, see
    ZK_LATENCY in `bdops zk check`, then check the client's host and network.
  source: https://github.com/patroni/patroni/issues/1250
  examples:
  - kazoo.handlers.threading.KazooTimeoutError
- id: zk.client_tries_ipv6_address
  contains: [Opening socket connection to server]
  pattern: Opening socket connection to server [^/\s]*/\[?[0-9a-f]+:[0-9a-f:]*:[^\n]*\n[^\n]*(have not heard|unreachable)
  meaning: A client tries an unreachable IPv6 address.
  advice: >-
    This costs at least a third of its session timeout at each start. Remove the IPv6 address from DNS, or start the
    client with `-Djava.net.preferIPv4Stack=true`.
- id: zk.client_connects_to_wildcard
  contains: [Opening socket connection to server]
  pattern: 'Opening socket connection to server [^/\s]*/0\.0\.0\.0:'
  meaning: A client connects to 0.0.0.0, which is its own host.
  advice: >-
    Replace `0.0.0.0` in its connection string with the servers' names. Curator 3 takes that address from `server.N`
    lines that end in `;2181`, so upgrade it to 4.0 or later.
- id: zk.not_heard_server
  contains:
  - have not heard from server in
  - Coordination::Exception
  - exceeded timeout by
  - Connection time-out
  - Connection timed out for connection string
  - while receiving handshake from ZooKeeper
  - OperationTimeoutError
  - 'ZooKeeperError: operation timeout'
  pattern:
  - have not heard from server in
  - '{OF_CLICKHOUSE}Operation timeout'
  - exceeded timeout by
  - 'ZooKeeperError: operation timeout'
  - Connection time-out
  - Connection timed out for connection string
  - OperationTimeoutError
  - Timeout exceeded[^\n]*while receiving handshake
  meaning: A client received nothing from its server, and tries another one.
  advice: >-
    Run `bdops zk check`. If the servers are fast, check the client's garbage collection. If the servers have new
    addresses, restart clients older than 3.4.13 or 3.5.5, which cache the old ones.
  source: https://github.com/mcavage/node-zkplus/issues/32
  examples:
  - 'ZooKeeperError: operation timeout'
- id: zk.old_client_new_java
  contains: [because it's not resolvable]
  pattern: Unable to canonicalize address [^\n]*/<unresolved>:\d+ because it's not resolvable
  meaning: A ZooKeeper 3.4 client cannot resolve servers on Java 14 or later.
  advice: >-
    Run it with Java 11 or earlier, or use a release with ZooKeeper 3.5 or later. If it already has one, check `getent
    hosts NAME` on its host. The servers are healthy.
  source: https://github.com/4paradigm/OpenMLDB/issues/3766
  examples:
  - "WARN Session 0x0 for server localhost/<unresolved>:7181, unexpected error, closing socket connection and attempting reconnect\njava.lang.IllegalArgumentException: Unable to canonicalize address localhost/<unresolved>:7181 because it's not resolvable"
- id: zk.client_open_files
  contains: [dial tcp]
  pattern: dial tcp[^\n]*too many open files
  meaning: A client has reached its limit of open files.
  advice: >-
    The servers are healthy. Restart the client, and watch `ls -l /proc/PID/fd`. If the number grows, it leaks
    connections. Otherwise raise `LimitNOFILE`.
  source: https://github.com/mesosphere-backup/etcd-mesos/issues/99
  examples:
  - '2016-04-11 18:52:43.437144 I | Failed to connect to 192.0.2.1:2181: dial tcp 192.0.2.1:2181: too many open files'
- id: zk.unable_resolve_address
  contains:
  - Unable to resolve address
  - losing socket connection
  - waiting for Zookeeper client
  - could not resolve
  - because it's not resolvable
  - No host resolved. Reconnecting
  - 'kazoo.client: Cannot resolve'
  - no such host
  pattern: (ZOO_\w+@[^\n]*could not resolve|Unable to resolve address|because it's not resolvable|No host resolved|Cannot resolve |lookup [^\n]*no such host|(losing socket connection|waiting for Zookeeper client){THROWN}(Unresolved|UnknownHost))
  meaning: A client cannot resolve a server's name.
  advice: >-
    Run `getent hosts NAME` on the client's host. A pod has a name only when it is ready. If the name has only an IPv6
    address, remove `-Djava.net.preferIPv4Stack=true`.
  source: https://github.com/go-zookeeper/zk/issues/78
  examples:
  - '2022/02/24 10:00:00 lookup zookeeper-1.zookeeper-headless on 192.0.2.1:53: no such host'
- id: zk.connection_refused
  contains:
  - losing socket connection
  - server refused to accept the client
  - socket connection error
  - dial tcp
  - 'Socket error occurred:'
  pattern:
  - '[Cc]losing socket connection{THROWN}(ConnectException|refused)'
  - server refused to accept the client
  - 'socket connection error: [^\n]*refused'
  - ailed to connect to [^\n]*dial tcp[^\n]*refused
  - 'Socket error occurred: [^\n]*refused'
  meaning: Nothing listens at the address that a client uses.
  advice: >-
    If `bdops zk status` shows all servers up, compare the client's addresses with `clientPort`. From another container
    or host, `localhost` is wrong.
  source: https://github.com/docker-solr/docker-solr/issues/180
  examples:
  - "WARN Session 0x0 for server null, unexpected error, closing socket connection\nConnectException: refused"
- id: zk.likely_server_closed_socket
  contains:
  - likely server has closed socket
  - while receiving handshake from ZooKeeper
  - 'uthentication failed: '
  - channel for sessionid 0x0 is lost
  pattern:
  - likely server has closed socket
  - (rejected the connection|Cannot read all data|reset by peer)[^\n]*while receiving handshake
  - '[Aa]uthentication failed: (EOF|read tcp [^\n]*reset by peer)'
  - channel for sessionid 0x0 is lost
  meaning: A server closed a client's connection.
  advice: >-
    It has no quorum, or rejects the client, for example for too many connections or missing TLS. Run `bdops zk check`,
    and read the server's log. If the ensemble was rebuilt or restored, restart the client.
  source: https://github.com/go-zookeeper/zk/issues/117
  examples:
  - '2023/12/23 10:00:00 authentication failed: EOF'
- id: zk.connect_timeout
  contains: [dial tcp]
  pattern: ailed to connect to [^\n]*dial tcp[^\n]*(i/o timeout|no route to host)
  meaning: A client's connection attempts time out.
  advice: >-
    Run `nc -vz HOST 2181` from the client's host. A firewall or security group drops the packets, or the host is down.
  examples:
  - '2020/01/01 10:00:00 Failed to connect to 192.0.2.1:2181: dial tcp 192.0.2.1:2181: i/o timeout'
- id: zk.no_server_reachable
  contains:
  - Timed out waiting for connection while in state
  - Unable to connect to zookeeper server within
  - Waiting to be connected to ZK server
  - zkClient is not connected after
  - ould not connect to ZooKeeper
  - Cannot connect to the Zookeeper instance
  - zookeeper not connected
  - connect with zookeeper
  - onnect to zookeeper server
  - ookeeper not ready
  - Unable to determine the Elected Leader
  - ZKClient creation timed out
  - Unable to connect to ZooKeeper quorum
  - any of provided ZooKeeper nodes
  - while connecting to ZooKeeper
  - HiveServer2 configs from ZooKeeper
  - to create zookeeper client to
  - All connection tries failed while connecting
  - KeeperErrorCode = OperationTimeout
  - Failed to connect to ZooKeeper
  - Can't get connection to ZooKeeper
  - ZooKeeper exists failed after
  - ZooKeeper getData failed after
  - ZooKeeper create failed after
  - ZooKeeper getChildren failed after
  - Unexpected KeeperException creating base node
  meaning: A program could not connect to any server in time.
  advice: >-
    Run `bdops zk check`. If there is a quorum, run `nc -vz HOST 2181` from the program's host for each address; in a
    container, `localhost` is the container. If all are open, raise its connection timeout (Kafka:
    `zookeeper.connection.timeout.ms`; Dubbo: `?timeout=30000`).
  source: https://github.com/parrot-stream/docker-hive/issues/3
  examples:
  - Zookeeper not ready! Exiting...
- id: zk.zk_client_disconnected
  contains:
  - zkClient has disconnected
  - session was expired
  - ZooKeeper session reconnection timeout
  - Maxed out ZK retries
  - error from Zookeeper. code
  - CONNECTION_LOSS[-4]
  - ContinuationTimeoutError
  - Exceptions::SessionExpired
  - Exceptions::OperationTimeOut
  - Unhandled error in Curator
  - timeout expired for reconnecting
  - KeeperErrorCode = ConnectionLoss
  - KeeperErrorCode = Session expired
  - Coordination::Exception
  - has expired
  - session has been expired
  - 'zk: could not connect'
  - 'zk: connection closed'
  - 'State change: SUSPENDED'
  - 'State change: LOST'
  - Background operation retry gave up
  - SessionExpiredError
  - Zookeeper session l
  - Zookeeper connection lost
  - 'Connection dropped:'
  - zk retcode=-4
  - exceptions.Connection
  - SESSIONEXPIRED
  - CONNECTIONLOSS
  - ession expired
  - onnection to ZooKeeper
  - Error while using ZooKeeper
  - is disconnected. Waiting to reconnect
  - zoo keeper disconnected
  - 'KeeperState:'
  - zookeeper state changed
  - Session timeout has elapsed while SUSPENDED
  - Registry suspended
  - DCS is not accessible
  - ConnectionClosedError
  - communicating with ZooKeeper
  - Entering neutral mode
  - invalid zhandle
  - Exceptions::ConnectionLoss
  - You do not own the lock
  - ConnectionStateManager queue full
  - 'uthentication failed: read'
  - lost it's session with ZooKeeper
  - ConnectionLossException
  - SessionExpiredException
  pattern:
  - KeeperErrorCode = (ConnectionLoss|Session expired)
  - zkClient has disconnected
  - session was expired
  - ZooKeeper session reconnection timeout
  - Maxed out ZK retries
  - error from Zookeeper. code
  - CONNECTION_LOSS\[-4\]
  - ContinuationTimeoutError
  - Exceptions::(SessionExpired|OperationTimeOut)
  - Unhandled error in Curator
  - timeout expired for reconnecting
  - '{OF_CLICKHOUSE}(Connection loss|Session expired|Invalid zhandle state)'
  - exceptions\.Connection(Loss|Closed|Dropped)
  - ession(Id=)? ?0?x?\w+ has expired
  - session has been expired
  - 'zk: (could not connect|connection closed)'
  - 'State change: (SUSPENDED|LOST)'
  - Background operation retry gave up
  - SessionExpiredError
  - Zookeeper session l
  - Zookeeper connection lost
  - 'Connection dropped:'
  - zk retcode=-4
  - SESSIONEXPIRED
  - CONNECTIONLOSS
  - (ZooKeeper|Keeper server\]) [Ss]ession expired
  - \[ZooKeeperClient[^]]*\] Session expired
  - ([Ll]ost connection to ZooKeeper|Connection to ZooKeeper (suspended|lost))
  - Error while using ZooKeeper
  - is disconnected\. Waiting to reconnect
  - zoo keeper disconnected
  - 'KeeperState: ?(Disconnected|Expired)'
  - zookeeper state changed \((Disconnected|Expired)
  - Session timeout has elapsed while SUSPENDED
  - Registry suspended
  - DCS is not accessible
  - ConnectionClosedError
  - communicating with ZooKeeper
  - Entering neutral mode
  - invalid zhandle
  - Exceptions::ConnectionLoss
  - You do not own the lock
  - ConnectionStateManager queue full
  - 'uthentication failed: read tcp'
  - lost it's session with ZooKeeper
  - KeeperException[$+.](ConnectionLoss|SessionExpired)Exception
  meaning: A client lost its connection or session.
  advice: >-
    Run `bdops zk check`. If it is OK, check the client's addresses (`zookeeper.connect`) and pauses. Restart programs
    that exited because of this or that do not reconnect, such as Solr at times.
  source: https://github.com/patroni/patroni/issues/2957
  examples:
  - 'INFO: DCS is not accessible'

# A peer uses another protocol, whose first four bytes are read as a length.
protocols:
# A TLS alert starts with 0x1503.
- id: zk.plaintext_on_tls_port
  contains: [Packet len]
  pattern: Packet len ?3525\d{5}\b
  meaning: A client without TLS connects to a TLS port.
  advice: Point it to `clientPort`, or enable its TLS (for Kafka, `zookeeper.ssl.client.enable`).
  examples:
  - 'IOException: Packet len352518912 is out of range!'
- id: zk.not_a_zookeeper_port
  contains: [Packet len]
  pattern: Packet len ?\d{9,}
  meaning: A client connects to a port where another program answers.
  advice: >-
    Compare its addresses with the servers' `clientPort`. `echo srvr | nc HOST PORT` must show a ZooKeeper version.
  source: https://github.com/shayhatsor/zookeeper/issues/48
  examples:
  - 'IOException: Packet len1213486160 is out of range!'
- id: zk.foreign_protocol
  kind: harmless
  contains: [Len error]
  pattern: (Len error |advertised length of )\d{9,}
  min_count: 20
  meaning: A browser, scanner or HTTP check connects to the client port.
  advice: This is harmless. Let a load balancer or monitor only open the connection, or send `ruok`.
  examples:
  - 'IOException: Len error 1195725856'

# Messages of the start and status scripts, and of a server's startup.
scripts:
- id: zk.purge_task_not_scheduled
  contains: [Purge task is not scheduled]
  meaning: The server never purges old snapshots and logs, so its disk will fill up.
  advice: >-
    Unless another job removes them, set `autopurge.purgeInterval=24` on all servers, and restart them one at a time.
    The newest three are kept (`autopurge.snapRetainCount`).
  source: https://github.com/kubernetes-retired/contrib/issues/2942
  examples:
  - INFO [main:DatadirCleanupManager@101] - Purge task is not scheduled.
- id: zk.java_env_error
  contains: ['java.env: line']
  meaning: '`java.env` has an error, so options such as the heap size are not applied.'
  advice: Correct the named line, which often lacks a quote, and restart the server.
  source: https://github.com/Altinity/clickhouse-operator/issues/1239
  examples:
  - "/conf/java.env: line 1: unexpected EOF\nINFO Reading configuration from: zoo.cfg"
- id: zk.no_appenders_could_found
  contains: [No appenders could be found, StaticLoggerBinder, No SLF4J providers were found]
  meaning: The server writes no log, because it finds no logging configuration.
  advice: >-
    Put `log4j.properties` (before 3.8) or `logback.xml` next to zoo.cfg, and that directory on the class path, as
    `zkServer.sh` does. Then restart the server.
  source: https://github.com/soabase/exhibitor/issues/51
  examples:
  - log4j:WARN No appenders could be found for logger (QuorumPeerConfig).
- id: zk.log_file_not_writable
  contains: ['File(null,true) call failed']
  meaning: The server cannot write its log file.
  advice: >-
    `zookeeper.log.dir` (`ZOO_LOG_DIR`) must be a directory that the service's user can write, and `zookeeper.log.file`
    a name in it. Then restart the server.
  source: https://github.com/telstra/open-kilda/issues/162
  examples:
  - "log4j:ERROR setFile(null,true) call failed.\nFileNotFoundException: . (Is a directory)"
- id: zk.not_serving
  contains: [This ZooKeeper instance is not currently serving requests]
  meaning: A server answers but has no quorum.
  advice: '`bdops zk check` shows which servers are missing. This is normal until a majority has started.'
  source: https://github.com/confluentinc/cp-ansible/issues/625
  examples:
  - This ZooKeeper instance is not currently serving requests
- id: zk.readiness_probe_failed
  kind: harmless
  contains: [Readiness probe failed, Startup probe failed]
  meaning: The pod is not ready, because it has no quorum or has not joined yet.
  advice: >-
    This is harmless for a few minutes after a start. Otherwise run `bdops zk check`. The headless Service needs
    `publishNotReadyAddresses: true`, and the StatefulSet must be created with `podManagementPolicy: Parallel`.
  source: https://github.com/pravega/pravega-operator/issues/158
  examples:
  - 'Readiness probe failed: Zookeeper service is ready to be upgraded from observer to participant.'
- id: zk.status_no_answer
  contains: [Error contacting service. It is probably not running]
  meaning: '`zkServer.sh status` got no answer, so the server is down or has no quorum.'
  advice: '`bdops zk status` shows which. This is normal until a majority has started.'
  examples:
  - Error contacting service. It is probably not running.

# Frequent messages that need no action. They are reported last, and not by checks.
harmless:
- id: zk.unsuccessful_handshake_session
  contains: [Unsuccessful handshake with session]
  meaning: A TLS handshake on the secure port failed.
  advice: >-
    This is harmless for health checks and port scans. For a client, the following lines have the reason. After a CA
    renewal, restart the processes that still have the old one.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/8319
  examples:
  - ERROR Unsuccessful handshake with session 0x0 [nioEventLoopGroup-7-2]
- id: zk.no_quorum_defined_config
  contains: [no quorum defined in config, only one server specified]
  meaning: The server runs standalone, because zoo.cfg lists no other server.
  advice: >-
    This is harmless if intended. To form an ensemble, first copy each dataDir, because each server has its own data and
    only one tree survives. Write the same `server.N` lines everywhere. Start the server with the right data first, with
    just enough empty ones for a quorum, and the rest once it leads. Empty servers alone form a quorum without data.
  examples:
  - WARN Either no config or no quorum defined in config, running  in standalone mode
- id: zk.epoch_not_found
  contains: [Epoch not found! Creating with a reasonable default of 0]
  meaning: The server started with an empty dataDir, or with standalone data.
  advice: >-
    This is harmless for a new or formerly standalone server. Otherwise check the mount and `dataDir` in zoo.cfg. `bdops
    zk check` compares its data with the others'.
  source: https://github.com/control-center/serviced/pull/393
  examples:
  - INFO acceptedEpoch not found! Creating with a reasonable default of 0. This should
- id: zk.consider_odd_number_servers
  contains: [consider an odd number of servers, No server failure will be tolerated]
  meaning: The ensemble has an even number of voters.
  advice: This is harmless, but four tolerate only one failure, like three. Two tolerate none, so add a third.
- id: zk.not_attempt_authenticate_using_sasl
  contains: [Will not attempt to authenticate using SASL, No JAAS configuration section named]
  meaning: A client has no SASL credentials.
  advice: This is harmless unless the servers require them. In that case, add a `Client` section to its JAAS file.
  examples:
  - 'WARN SASL configuration failed: No JAAS configuration section named ''Client'' was found'
- id: zk.unable_read_additional_data_client
  contains:
  - Unable to read additional data from client
  - caught end of stream exception
  - CancelledKeyException
  - Exception causing close of session
  - Close of session
  pattern:
  - Unable to read additional data from client
  - caught end of stream exception
  - CancelledKeyException
  - (Exception causing close of|Close of) session{THROWN}(reset|Broken pipe)
  meaning: A client closed its connection without closing its session.
  advice: >-
    This is harmless. Session 0x0 is a health check (`ruok`, a port probe), and any other is a program that exited.
  source: https://github.com/CodisLabs/codis/issues/258
  examples:
  - WARN caught end of stream exception
- id: zk.old_client_protocol
  contains: [will be dropped if server is in r-o mode]
  meaning: A client uses the older protocol without read-only mode.
  advice: This is harmless, and usual for non-Java clients.
  source: https://github.com/CodisLabs/codis/issues/825
  examples:
  - WARN Connection request from old client /192.0.2.1:1; will be dropped if server is in r-o mode
- id: zk.got_user_level_keeper
  contains: [Got user-level KeeperException]
  meaning: A client requested a znode that is missing or already exists.
  advice: >-
    This is harmless, and Kafka does it at each start. If it fills the disk, set the logger
    `org.apache.zookeeper.server.PrepRequestProcessor` to WARN in logback.xml (log4j.properties before 3.8), and restart
    the server.
  source: https://github.com/allegro/hermes/issues/648
  examples:
  - INFO Got user-level KeeperException when processing sessionid:0x1 Error:KeeperErrorCode = NodeExists for /brokers/ids
- id: zk.processing_ruok_command
  contains: [Processing ruok command, Processing srvr command, Processing stat command, Processing mntr command]
  min_count: 20
  meaning: Monitoring queries the server's status.
  advice: >-
    This is harmless. To shorten the log, set `NIOServerCnxn` and `NIOServerCnxnFactory` in
    `org.apache.zookeeper.server` to WARN in log4j.properties or logback.xml.
  source: https://github.com/soabase/exhibitor/issues/149
  examples:
  - INFO Processing ruok command from /127.0.0.1:59874
- id: zk.zookeeper_server_not_running
  contains:
  - ZooKeeperServer not running
  - Zookeeper server is not running
  - CnxnChannelHandler.channelActive
  - zkServer" is null
  - 'IOException: ZK down'
  meaning: Clients connected while the server had no quorum.
  advice: This is harmless if `bdops zk status` shows it serving now.
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/3844
  examples:
  - 'java.io.IOException: ZK down'
# TLS failures have their own message.
- id: zk.probe_on_quorum_port
  contains: [Exception reading or writing challenge, Initial message parsing error, is not FOLLOWERINFO or OBSERVERINFO]
  pattern:
  - Exception reading or writing challenge(?!{THROWN}SSL)
  - Initial message parsing error
  - is not FOLLOWERINFO or OBSERVERINFO
  meaning: Something other than a server connects to port 2888 or 3888.
  advice: >-
    This is harmless if `bdops zk status` shows all servers in sync. Point load balancer health checks to 2181 only.
  examples:
  - 'WARN Exception reading or writing challenge: java.io.EOFException'
- id: zk.zxid_rollover
  contains: [lower 32 bits have rolled over]
  meaning: The leader stepped down because its zxid counter was exhausted.
  advice: >-
    Another leader is elected, and clients with short timeouts lose their sessions. This happens every 4,294,967,295
    writes. When ZK_ZXID_ROLLOVER warns, restart the leader at a quiet time.
  source: https://github.com/ClickHouse/ClickHouse/issues/19955
  examples:
  - 'java.lang.Exception: shutdown Leader! reason: zxid lower 32 bits have rolled over, forcing re-election, and therefore new epoch start'
- id: zk.does_not_match_peer_type
  contains: [doesn't match peerType]
  meaning: The server's role follows its `server.N` line, and not `peerType`.
  advice: This is harmless. Correct or remove `peerType`, which only releases before 3.5 need.
  source: https://github.com/soabase/exhibitor/issues/201
  examples:
  - WARN Peer type from servers list (OBSERVER) doesn't match peerType (PARTICIPANT). Defaulting to servers list.
- id: zk.new_config_event_received
  contains: [New config event received, Invalid config event received]
  meaning: A client took the server addresses from the ensemble's configuration, as newer Curator releases do.
  advice: >-
    This is harmless if the client can reach the names in the `server.N` lines. If it cannot, for example from outside
    Kubernetes or Docker, build it with `.ensembleTracker(false)` (Curator 5). `Invalid` means that the lines have no
    client port, and the client keeps its addresses.
  source: https://github.com/apache/curator/issues/1045
  examples:
  - 'ERROR org.apache.curator.framework.imps.EnsembleTracker - Invalid config event received: {server.1=zk1:2888:3888:participant, version=0}'
- id: zk.got_zxid
  contains: [Got zxid 0x]
  meaning: The server received its first transaction after an election.
  advice: >-
    This is harmless, because the counter restarts with each leader. If many follow each other, compare the servers with
    `bdops zk status`.
  source: https://github.com/ClickHouse/ClickHouse/issues/28196
  examples:
  - WARN Got zxid 0x1200000001 expected 0x1
- id: zk.problem_starting_admin_server
  contains: [Problem starting AdminServer]
  pattern: (?<!abnormally\n)^[^\n]*Problem starting AdminServer($| on address)
  meaning: The server runs without its AdminServer, whose port is in use.
  advice: >-
    This is harmless in an ensemble, but a standalone server exits. Set `admin.serverPort` to a free port or
    `admin.enableServer=false`, and restart the server.
  source: https://github.com/diennea/herddb/issues/535
  examples:
  - 'org.apache.zookeeper.server.admin.AdminServer$AdminServerException: Problem starting AdminServer on address 0.0.0.0, port 8080 and command URL /commands'
- id: zk.probably_expired
  contains: [exists, probably expired, for client]
  pattern: Invalid session 0x\w+ for client|exists, probably expired
  min_count: 20
  meaning: A client reconnected after its session had expired.
  advice: This is harmless, and it gets a new session. If many expire at once, check ZK_LATENCY and the clients' pauses.
  source: https://github.com/apache/inlong/issues/4785
  examples:
  - INFO ZooKeeperServer - Invalid session 0x1000367717d0007 for client /127.0.0.1:39738, probably expired
- id: zk.truncating_log_get_sync
  contains: [Truncating log to get in sync]
  meaning: The server truncated transactions that the leader does not have.
  advice: >-
    This is normally harmless, because they were never acknowledged. If the leader was restored from an old disk or
    backup, they may matter, so compare the servers with `bdops zk status`.
  examples:
  - WARN Truncating log to get in sync with the leader 0x1200000003
- id: zk.relative_path
  contains: [is relative. Prepend]
  meaning: The path of zoo.cfg, or a path in it, is relative.
  advice: Use absolute paths, or the server starts without its data when it is started from another directory.
  source: https://github.com/confluentinc/kafka/pull/1581
  examples:
  - WARN \tmp\zookeeper is relative. Prepend .\ to indicate that you're sure!
- id: zk.does_not_support_container_nodes
  contains: [doesn't support Container nodes]
  meaning: A client's Curator is newer than its ZooKeeper library.
  advice: >-
    This is harmless, but empty parent znodes stay. With a library of 3.5 or later, they are removed automatically.
  source: https://github.com/rancher/rancher/issues/4699
  examples:
  - WARN The version of ZooKeeper being used doesn't support Container nodes. CreateMode.PERSISTENT will be used instead.
- id: zk.empty_context_path
  contains: [Empty contextPath, contextPath ends with]
  min_count: 5
  meaning: The AdminServer warns about its own settings.
  advice: This is harmless, and occurs at every start.
  source: https://github.com/cetic/helm-nifi/issues/34
  examples:
  - WARN  [main:ContextHandler@1599] - Empty contextPath
- id: zk.server_cannot_find
  contains: [server can't find]
  pattern: server can't find \S*headless
  meaning: The operator's start script finds no other server, because none is ready yet.
  advice: >-
    This is harmless for the first pod. For later pods, the headless Service needs `publishNotReadyAddresses: true`, and
    the pods must reach the cluster's DNS.
- id: zk.incorrect_password
  contains: [Incorrect password from]
  meaning: A client presents a session that belongs to other data.
  advice: >-
    This is harmless, and it gets a new session. The ensemble was rebuilt or restored, or the client used another one
    before.
  examples:
  - WARN Incorrect password from /192.0.2.1:4444 for session 0x100000aaa0001
- id: zk.too_busy_snap
  contains: [Too busy to snap]
  meaning: A snapshot was due while the previous one was still being written.
  advice: If this is frequent, raise `snapCount` (100000 by default), or give dataDir a faster disk.
  examples:
  - WARN Too busy to snap, skipping
- id: zk.too_many_concurrent_sync
  contains: [too many concurrent sync, too many concurrent snapshots]
  meaning: Many servers sync from this one at once, and some must wait.
  advice: This is harmless. They join one after another.
  examples:
  - WARN too many concurrent sync.
- id: zk.keeper_error_code_directory_not_empty
  contains:
  - KeeperErrorCode = Directory not empty
  - NotEmptyError
  - 'zk: node has children'
  - 'Exception: Not empty'
  - 'Node not empty: /'
  meaning: A client tried to delete a znode that has children.
  advice: >-
    This is harmless, and the znode stays. If new children keep appearing, a running program creates them (`bdops zk
    tree --root PATH`). `zkCli.sh deleteall PATH` (`rmr` in 3.4) removes the whole subtree, which cannot be undone.
  source: https://github.com/let-us-go/zkcli/issues/11
  examples:
  - 'zk: node has children'
- id: zk.keeper_error_code_session_moved
  contains: [KeeperErrorCode = Session moved, SessionMovedError, 'zk: session moved', Session moved to another server]
  meaning: A client moved to another server while a request was pending.
  advice: This is harmless, because it retries.
  examples:
  - KeeperErrorCode = Session moved
- id: zk.keeper_error_code_bad_version
  contains: [KeeperErrorCode = BadVersion, 'zk: version conflict', BadVersionError, 'Exception: Bad version']
  meaning: Two clients wrote to the same znode, and the later write was rejected.
  advice: This is harmless, because it retries. If it never stops, two programs each believe that they are in charge.
  examples:
  - KeeperErrorCode = BadVersion for /controller_epoch
- id: zk.peer_disconnected
  contains:
  - Unexpected exception causing shutdown while sock still open
  - Unexpected exception in LearnerHandler
  - Connection broken for id
  - Exception when following the leader
  - Exception when observing the leader
  - SendWorker thread from RecvWorker
  - Send worker leaving thread
  - while waiting for message on queue
  - shutting down the SendWorker
  pattern:
  - Unexpected exception (causing shutdown while sock still open|in LearnerHandler)(?!{THROWN}FileNotFound)
  - Connection broken for id
  - Exception when (following|observing) the leader{THROWN}(EOF|Socket)Exception
  - SendWorker thread from RecvWorker
  - Send worker leaving thread
  - while waiting for message on queue
  - shutting down the SendWorker
  meaning: Another server went away or lost the connection.
  advice: >-
    This is harmless after its restart. If it repeats, check that server's log and the network; with Istio, set
    `quorumListenOnAllIPs=true` on all. If `bdops zk status` shows all in sync, a health check connects to 2888, so
    point it to 2181 only.
  source: https://github.com/aws/aws-network-policy-agent/issues/160
  examples:
  - ERROR Unexpected exception causing shutdown while sock still open
