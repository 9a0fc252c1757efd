# The messages of ZooKeeper's logs that bdops knows, a server's or a client's. `readings/log_texts.py` says how they are written.
#
# The texts are those of 3.4 to 3.9 (`QuorumPeer`, `QuorumPeerConfig`, `QuorumCnxManager`, `FastLeaderElection`, `Learner`,
# `Leader`, `NIOServerCnxnFactory`), and of the scripts and the Java that start them. Clients come over Netty, whose threads
# have `EventLoop` in their names. Other servers do not.

fragments:
  REBUILD: >-
    Stop it, move the `version-2` folders of its dataDir and dataLogDir away, and start it: it copies all from the
    leader. A pod that ends at once has no shell: see that the leader has all znodes (`bdops zk status`), then delete
    the PersistentVolumeClaim and the pod
  LOOKED_UP: >-
    The log names what it looked for, and the certificate must have that among its names (SAN). For whoever calls it, it
    looks up a name by the address: is `getent hosts ADDRESS` wrong? Then mend the reverse DNS
  CHANNEL: Cannot open channel{THROWN}
  OWN_DISK: >-
    Give dataLogDir a disk of its own, on which nothing else writes: every write waits for its fsync. One server at a
    time: stop it, and take all its `log.*` along to the new `version-2`. Without them it loses the writes since its
    last snapshot
  COPY_FIRST: Delete nothing. Copy the dataDir of every server first
  OWN_ID: >-
    Is the disk of dataDir mounted, and does zoo.cfg name the right folder? Write a `myid` with the N of its `server.N`
    line if the server has its data (`version-2`)
  # A server that ends says so once more on its console, without the cause.
  ON_CONSOLE: (?:\n(?:[ \t][^\n]*\n)*[A-Z][a-z][A-Za-z ]+, exiting abnormally$)?
  # ClickHouse's own client
  OF_CLICKHOUSE: 'Coordination::Exception: [^\n]*?'
  # Below an exception of Netty the causes are named again, without a word of Netty.
  OF_SERVERS: ^(?!Caused by|\s+at )(?!.*([Nn]etty|EventLoop)).*

# Why a process ends when it starts, the surest first.
fatal:
- id: zk.jute_maxbuffer_gi_more_too
  contains: [Unreasonable length]
  pattern: Unreasonable length = \d{1,5}\b
  meaning: Its `jute.maxbuffer` is 1 GiB or more, too large a number for releases before 3.8.5 and 3.9.3.
  advice: >-
    Its data is whole: delete nothing. Set `-Djute.maxbuffer` to 100 MB (`104857600`) on all servers, and start it.
- id: zk.read_write_larger_than_jute
  contains: [Unreasonable length]
  pattern: Unreasonable length = \d{6,8}\b(?!\n.*ClientCnxn)
  meaning: It has to read a write that is larger than its `jute.maxbuffer`.
  advice: >-
    Its data is whole: delete nothing. Start all servers with `-Djute.maxbuffer` well above the N of `Unreasonable
    length = N`.
- id: zk.older_than_last_zxid
  contains: [is older than the last zxid, is less than the current epoch, /currentEpoch, /acceptedEpoch]
  pattern: is older than the last zxid|is less than the current epoch|Found .* in \S*/(current|accepted)Epoch
  meaning: It was killed, or its disk was full, while it wrote down a new epoch.
  advice: '{REBUILD}.'
  advice_without_quorum: >-
    {COPY_FIRST}. Then move the files `currentEpoch` and `acceptedEpoch` of its `version-2` away, and start it: it makes
    them anew from its last write.
- id: zk.no_snapshot_found_there_log_entries
  contains: ['No snapshot found, but there are log entries']
  meaning: It has logs of writes and no snapshot.
  advice: '{REBUILD}.'
  advice_without_quorum: >-
    {COPY_FIRST}. After an upgrade from 3.4 start it once with `snapshot.trust.empty=true` in zoo.cfg (3.5.7 or later),
    and take that line out again. If somebody removed its snapshots, put them back instead.
- include: os.disk_full
  also_contains: [Disk quota exceeded]
  advice: &disk_full >-
    Give the disk of dataDir and dataLogDir room, or move the *oldest* files of `version-2` to another one, then start
    it. Leave the newest whole `snapshot.*`, the last `log.*` that begins before it, and all later files: else writes
    are lost. Delete none: the newest may be broken. Its text logs (zookeeper.out) may go. Is `autopurge.purgeInterval`
    not set? Set it to 24 on all servers, before the next one is full.
- id: zk.cannot_write_folder_zoo_cfg
  contains: [Read-only file system]
  pattern: (/conf/|\.cfg|java\.env|log4j|logback)[^\n]*Read-only file system
  meaning: It cannot write to the folder of its zoo.cfg.
  advice: >-
    Kubernetes mounts a ConfigMap or a Secret for reading alone. Copy its files to an `emptyDir` in an init container,
    and mount that one instead.
- include: os.disk_failed
  also_contains: [Read-only file system, 'EROFS:', Stale file handle]
  advice: &disk_failed >-
    Look at the disk, and at what its host says of it: `dmesg -T | tail`. Mend or replace it before you start the server
    again. Where the new disk is empty, give it its `myid`: it copies all from the leader.
  advice_without_quorum: &disk_failed_2 >-
    Look at the disk, and at what its host says of it: `dmesg -T | tail`. Copy what can still be read of its dataDir and
    dataLogDir before you mend or replace it.
- id: zk.cached_out_order
  contains: [cached out of order]
  meaning: Writes are missing in its log.
  advice: '{REBUILD}. ZooKeeper 3.9.3 left such gaps, and 3.9.4 does not start with one: upgrade all servers.'
  advice_without_quorum: >-
    {COPY_FIRST}. Then start them with the release that they had before, which does not look for gaps, and compare their
    znodes: `bdops zk status`.
- id: zk.unexpected_exiting_abnormally
  contains: [Unable to load database, 'Unexpected exception, exiting abnormally']
  pattern: (Unable to load database|Unexpected exception, exiting abnormally){THROWN}EOFException
  meaning: A file of its data ends too early.
  advice: >-
    Look for a newest `log.*` of 0 bytes in `version-2`. Move that one file away, and start it: nothing is lost. Is
    there none? {REBUILD}.
  advice_without_quorum: >-
    Look for a newest `log.*` of 0 bytes in `version-2`. Move that one file away, and start it: nothing is lost. Is
    there none? {COPY_FIRST}.
- id: zk.dynamic_no_such_file_directory
  contains: ['dynamic: No such file or directory', 'Invalid config, exiting abnormally']
  pattern: '\.dynamic[.\w]*(: | \()No such file or directory'
  meaning: The file with its members (`server.N` lines) is not there.
  advice: >-
    Copy that file from another server: it is the same on all. Is it a pod of an operator? Then delete its
    PersistentVolumeClaim and the pod: it registers anew.
  advice_without_quorum: Write the `server.N` lines of all servers to that file, and start it. Delete nothing.
- id: zk.unsupported_txn_type
  contains: [Unsupported Txn with type]
  meaning: Its data has a write that its release does not know.
  advice: 'It ran with a newer release before: start it with that one again. Delete nothing.'
- id: zk.myid_permission_denied
  contains: ['myid: Permission denied']
  meaning: Its script may not write the file `myid`.
  advice: >-
    Give dataDir and dataLogDir to the service's user (`chown -R`), and start it. A pod needs `fsGroup` in its
    `securityContext`.
- id: zk.myid_file_missing
  contains: [myid file is missing]
  meaning: Its dataDir has no file `myid`.
  advice: '{OWN_ID}, or is new. One that has lost its data gets it too, and copies all from the leader.'
  advice_without_quorum: >-
    {OWN_ID}, or if the whole ensemble is new. An empty one waits until those with data serve: empty ones may be a
    quorum without data, and the others then lose theirs.
- id: zk.not_number
  contains: [is not a number]
  pattern: serverid .*is not a number
  meaning: The file `myid` of its dataDir has no number in it.
  advice: Write the N of its `server.N` line to `myid`, and nothing else.
- id: zk.not_peer_list
  contains: [not in the peer list]
  meaning: There is no `server.N` line for its own id.
  advice: >-
    Compare `myid` in its dataDir with the `server.N` lines that it starts with, and correct the id or add its line. A
    server that was removed has lost that line. To add it again, write all `server.N` lines to a new file, set
    `dynamicConfigFile` to that file, start the server, and run `bdops zk members add`. Delete no data.
- id: zk.ssl_not_supported_nio
  contains: [SSL isn't supported in NIO]
  meaning: It has a `secureClientPort`, and does not use Netty, which TLS needs.
  advice: Add `serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory` to its zoo.cfg, and start it.
- id: zk.unable_start_admin_server
  contains: [Unable to start AdminServer]
  meaning: The port of its AdminServer is taken, 8080 unless it is set.
  advice: Set `admin.serverPort` in zoo.cfg to a free port, or `admin.enableServer=false`, and start it.
- id: zk.port_already_use
  contains: [Port already in use, processing of -javaagent failed, JMX connector server communication error]
  pattern: 'Port already in use: \d+|processing of -javaagent failed|JMX connector server comm'
  meaning: The port of its JMX, or of an agent in its Java, is taken.
  advice: >-
    Often another program was started with the same settings, such as `zkCli.sh`. Put `JMXPORT` and `-javaagent:` into
    `SERVER_JVMFLAGS`, which the server alone has, not into `JVMFLAGS`. Or set a free port. Is the port free? Then its
    host must know its own name: `getent hosts $(hostname)`.
- id: zk.cannot_boot_metrics_provider
  contains: [Cannot boot MetricsProvider]
  pattern: Cannot boot MetricsProvider{THROWN}(Failed to bind|already in use)
  meaning: The port of its metrics is taken, 7000 unless it is set.
  advice: Set `metricsProvider.httpPort` in zoo.cfg to a free port, and start it.
- include: os.address_not_local
  advice: &address_not_local >-
    Behind NAT or with a cloud's public address: set `quorumListenOnAllIPs=true` in its zoo.cfg, and restart it. Else
    correct the address, or its `myid`: with the number of another server it takes that one's line.
# In an ensemble it runs on without its AdminServer: `harmless` has that.
- include: os.port_in_use
  contains: [Address already in use, MetricsProviderLifeCycleException, InvocationTargetException]
  pattern:
  - ^(?!Caused by)[^\n]*Address already in use
  - (MetricsProvider|InvocationTarget){THROWN}(Address already in use|Failed to bind)
  advice: >-
    `ss -ltnp` on its host shows who has 2181, 2888, 3888, or 7000 for its metrics. Is it a ZooKeeper that serves
    (`bdops zk status`)? Then it runs already: start no second one. Is it an old process that serves no more? Stop that
    one first: two must not write to one dataDir.
- id: zk.data_dir_no_full_path
  contains: [Unable to create data directory, Unable to create snap]
  pattern: Unable to create (data|snap)\w* directory (?!/|[A-Za-z]:)\S
  meaning: Its dataDir is no full path, so that it depends on where it is started.
  advice: Write the full path of its folder to `dataDir` in zoo.cfg, the one in which its data is, and start it.
- id: zk.start_script_not_executable
  contains: [permission denied]
  pattern: 'exec: [^\n]*\.sh\S* permission denied'
  meaning: Its start script is not executable.
  advice: >-
    Make the script that the log names executable: `chmod +x`. Is it mounted from a ConfigMap? Then set `defaultMode:
    0755` there.
- id: zk.cannot_write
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
  meaning: It may not write to its folders.
  advice: >-
    Somebody started it as another user, often root. Give dataDir, dataLogDir and the folder of its logs back to the
    service's user (`chown -R`), and start it. A pod needs `fsGroup` in its `securityContext`.
# The reason is in the language of the host, so it is not looked for.
- id: zk.file_not_found
  contains: ['FileNotFoundException: ']
  pattern: 'FileNotFoundException: \S*version-2/\S+ \((?!No such|No space|Too many|Read-only|Input/output)'
  meaning: It cannot open a file of its data.
  advice: >-
    The end of the line says why. Most often the folder has another owner or mode now: `ls -ld` on the `version-2`
    folders of dataDir and dataLogDir. Give them back to the service's user (`chown -R`, `chmod -R u+rwX`). Start it if
    it has ended. Delete nothing.
- id: zk.pthread_create_failed_eperm
  contains: [pthread_create failed (EPERM)]
  meaning: Docker does not let its Java start threads.
  advice: >-
    Its memory is enough, whatever the next lines say. Update Docker to 20.10.10 or later: older ones refuse what newer
    images need. Until then start an older image. `--security-opt seccomp=unconfined` helps too, but takes away a
    protection.
- include: jvm.thread_limit
- id: zk.native_memory_allocation
  contains: [Native memory allocation, error='Cannot allocate memory']
  meaning: Its host or its container has less free memory than its Java asks for.
  advice: >-
    See who has it: `free -m`, `ps aux --sort=-rss | head`. Add memory, or raise the limit of its container. A larger
    heap (`-Xmx`) makes it worse.
# not `-XX:+ExitOnOutOfMemoryError`
- include: jvm.out_of_memory
  contains: [OutOfMemoryError]
  pattern: '(?<!On)OutOfMemoryError(?!: unable to create)'
  advice: &out_of_memory >-
    Raise its heap (`-Xmx`) and the limit of its container together, and start it. `bdops zk tree --depth 2` shows what
    grew.
- id: zk.hostname_command_not_found
  contains: ['hostname: command not found', 'hostname: not found']
  meaning: Its start script calls `hostname`, which its image does not have.
  advice: Write `$HOSTNAME` there instead of `hostname -s`, or take an image that has that program.
- id: zk.executable_file_not_found_path
  contains: [executable file not found in $PATH]
  meaning: Its image lacks a program that its probe or its start calls.
  advice: >-
    Is it the liveness probe? Then the server is well, and Kubernetes ends it all the same: let the probe call a script
    that the image has, by its full path. Is it the container's own command? Then it is the wrong image, or another
    version of it.
- id: zk.liveness_probe_failed
  contains: [Liveness probe failed, failed liveness probe]
  meaning: A liveness probe ended it, as it had no quorum or read its data.
  advice: >-
    Let the probe send `ruok` alone, which `4lw.commands.whitelist` in zoo.cfg must allow: `zkServer.sh status` and
    `mntr` fail at each election, and a server that is ended then keeps the others from a quorum. Readiness may ask for
    more. Give it time for its data: `initialDelaySeconds`, or a `startupProbe`. Is the answer to the probe empty at
    times? Then `nc` ends too early: `nc -q 2`.
- include: os.killed
  advice: >-
    `dmesg -T | grep -i oom` on its host tells. Its limit must leave room beside the heap: set `-Xmx` to no more than
    two thirds of it. Nothing there? Then a health check killed it, or a stop that waited too little. Does it not start
    again? It was cut off while it wrote: its own log says what to do.
- include: os.system_file_limit
- include: os.too_many_open_files
  advice: &too_many_open_files >-
    Find the client that does not close its connections: `echo cons | nc HOST 2181`. Are all needed? Raise `LimitNOFILE`
    of the service, and restart it: at its limit a server cannot open its next log, and ends.
- id: zk.no_jaas_configuration_section_named_server
  contains: [No JAAS configuration section named 'Server']
  meaning: Its JAAS file is not there, or has an error.
  advice: >-
    The log names the file, and what is wrong below that. Let the service's user read it, and see that it has a section
    `Server`.
- id: zk.specified_jaas_configuration_section
  contains: [No JAAS configuration section named, specified JAAS configuration section]
  pattern: JAAS configuration section (named )?'(?!Client')\S+' (was found(?! in specified)|could not be found)
  meaning: Its JAAS file has no section for the server itself.
  advice: >-
    Write the section that the log names to the file of `-Djava.security.auth.login.config`: `Server` is for clients,
    `QuorumServer` and `QuorumLearner` are for the other servers. No login wanted? Take that option and `quorum.auth.*`
    out.
- id: zk.sasl_configuration_did_not_allow
  contains: [SASL configuration did not allow]
  meaning: It cannot log in with the identity of its JAAS file.
  advice: >-
    Try its keytab on its host: `kinit -kt KEYTAB PRINCIPAL`. Look at the path and owner of the keytab, the KDC, and the
    clock.
- id: zk.exec_format_error
  contains: [exec format error, Exec format error, cannot execute binary, uncaught target signal]
  meaning: Its image, or its Java, is made for another processor.
  advice: >-
    `uname -m` on its host shows which one it has. Take the image for that: `aarch64` is `arm64`, `x86_64` is `amd64`.
- id: zk.fatal_error_detected
  contains: [A fatal error has been detected by the Java]
  meaning: Its Java crashed.
  advice: >-
    Start it again: its data is whole. `hs_err_pid*.log` in its working folder names the cause. SIGBUS is most often a
    full /tmp. If it crashes again, take the newest update of the same Java.
- include: jvm.wrong_java_version
  advice: 'Start it with the Java that its release wants: 8 or later for ZooKeeper 3.5 to 3.9.'
- id: zk.zk_server_sh_no_such_file
  contains: ['zkServer.sh: No such file', 'zookeeper-server-start.sh: No such file']
  meaning: Its start script is not at the path from which it is started.
  advice: >-
    The line has the path, often with the number of an older version. Correct it in the service's unit, or in the
    container's command. Take an image by its version, not `latest`.
- include: jvm.main_class_missing
  advice: >-
    The package without `-bin` in its name has the source alone: install `apache-zookeeper-VERSION-bin`. In a container
    the image lacks its jars, or a volume hides them: try another tag. Its data are not at fault.
- id: zk.content_check
  contains: [ContentCheckException, directory has log files, directory has snapshot files]
  meaning: '`snapshot.*` and `log.*` are not in the folders where its zoo.cfg has them.'
  advice: >-
    Is `dataLogDir` new in zoo.cfg, or are the two swapped (3.4.11 did that by itself)? `snapshot.*` belongs into
    `version-2` of dataDir, `log.*` into that of dataLogDir. Move the files there, all of them, and delete none. Do two
    volumes lead to one folder? Give each its own.
- id: zk.next_pending_txn
  contains: [but next pending txn]
  meaning: It was told to commit another write than the next one it had, and ended itself.
  advice: 'Start it: it copies what it misses from the leader. Does it happen again? Then upgrade ZooKeeper.'
- id: zk.dub_ensure
  contains: [/dub ensure]
  pattern: /dub ensure\S* [^\]]*\] FAILED
  meaning: Its image was started without a setting that it needs.
  advice: >-
    Set the variable that the log names in the container's environment: `ZOOKEEPER_CLIENT_PORT` at least, and
    `ZOOKEEPER_SERVER_ID` for one of several.
- id: zk.no_ca_found_thus_exiting
  contains: [No CA found. Thus exiting, No CA matching the server certificate]
  meaning: Its certificate was signed by an older CA than the one of its cluster now (Strimzi).
  advice: >-
    Restart no other pod: it would not come back either. The operator makes the new certificates, and its own log says
    why it did not: then restart the operator. Did you replace the CA yourself? Then raise the annotation
    `strimzi.io/ca-cert-generation` of its Secret by one, and for a new key `strimzi.io/ca-key-generation` too.
- id: zk.failed_write_pid
  contains: [FAILED TO WRITE PID, 'zookeeper_server.pid: No such file']
  meaning: Its start script cannot write the file with its process id.
  advice: >-
    The folder of `ZOOPIDFILE` is not there: the system empties /run at each start. Make it, and give it to the
    service's user. `RuntimeDirectory=zookeeper` in the service's unit has systemd make it each time.
- id: zk.already_running_process
  contains: [already running as process]
  meaning: Its start script takes it for running.
  advice: >-
    Does `ps -p N` show ZooKeeper, with the N that the log names? Then it runs: `bdops zk status`. If not, remove the
    file `zookeeper_server.pid` in its dataDir, and start it.
- id: zk.fix_path_run_initialize
  contains: [fix the path or run initialize, automatic data directory creation is disabled]
  meaning: Its dataDir is not there.
  advice: >-
    Is the disk mounted, and does zoo.cfg name the right folder? Run `zkServer-initialize.sh` only for a server that is
    new.
- id: zk.could_not_found_path
  contains: [java could not be found in PATH]
  meaning: There is no Java on its host, or not for its user.
  advice: 'Install Java, or set `JAVA_HOME` for the service: in conf/java.env, or with `Environment=` in its unit.'
- id: zk.jar_manifest_missing
  contains: [JAR manifest missing]
  meaning: An agent that its Java is to load is not there.
  advice: >-
    Put the file that the log names there, and let the service's user read it; or take `-javaagent:` out of
    `SERVER_JVMFLAGS` or `JVMFLAGS`. ZooKeeper 3.6 and later tell Prometheus their metrics without one.
- include: jvm.invalid_option
  also_contains:
  - 'Unrecognized option:'
  - Invalid maximum heap size
  - Invalid initial heap size
  - Initial heap size set to a larger
  - Conflicting collector combinations
  - Could not create the Java Virtual Machine
  advice: >-
    Correct the option that the log names, or take it out, in `SERVER_JVMFLAGS` or `JVMFLAGS` (conf/java.env, the
    service's unit, the pod). Or start it with the Java that it had before.
- id: zk.not_able_truncate_log
  contains: [Not able to truncate the log, No log files found to truncate]
  meaning: It has writes that the leader does not have, and cannot take them back.
  advice: '{REBUILD}.'
  advice_without_quorum: '{COPY_FIRST}.'
- id: zk.failed_fetch_acls
  contains: [Failed to fetch acls, ACL not available for]
  meaning: An ACL is missing in its data.
  advice: '{REBUILD}. Releases before 3.8.5 and 3.9.4 can lose ACLs: upgrade all servers.'
  advice_without_quorum: '{COPY_FIRST}. Then start it with 3.8.5, 3.9.4 or later, which can often read such data.'
- id: zk.invalid_magic_number
  contains:
  - Unable to load database
  - invalid magic number
  - CRC check failed
  - Not able to find valid snapshots
  - Failed to process transaction
  meaning: Its data is damaged.
  advice: '{REBUILD}.'
  advice_without_quorum: '{COPY_FIRST}. `bdops zk snapshot restore` loses what was written since the snapshot.'
- id: zk.cfg_no_such_file_directory
  contains: ['cfg: No such file or directory', cfg file is missing, properties file is missing, 'sed: can''t read']
  pattern:
  - 'cfg: No such file or directory'
  - cfg file is missing
  - properties file is missing
  - 'sed: can''t read \S*conf'
  meaning: There is no zoo.cfg where it looks for it.
  advice: >-
    Put it at the path that the log names, readable for the service's user. Or start the server with the folder in which
    it is: `zkServer.sh --config FOLDER start`, or `ZOOCFGDIR` in a container.
- id: zk.address_unresolved
  contains: ['Address unresolved:']
  meaning: A port in its `server.N` lines is no number.
  advice: >-
    The names are right, whatever the message says. Look at the end of that `server.N` line for a comment, a quote, or a
    variable that nobody filled in. Each is `HOST:2888:3888`, and `;2181` may follow.
- id: zk.metrics_provider_class_not_found
  contains: [metrics provider class was not found]
  meaning: The library for its metrics is not there.
  advice: >-
    `zookeeper-prometheus-metrics-VERSION.jar` must be in its `lib` folder, with the version of its ZooKeeper. Kafka's
    package does not have it. Or take `metricsProvider.className` out of zoo.cfg: then it runs without these metrics.
- id: zk.server_id_too_large
  contains: [Server ID is too large]
  meaning: Its id (`myid`) is too large for znodes with a lifetime (TTL).
  advice: >-
    With `extendedTypesEnabled=true` no `myid` may be above 254. Give this server a lower one, in `myid` and in the
    `server.N` lines of all. Take the setting out only if it is new: without it a server deletes all znodes with a
    lifetime.
- id: zk.volume_label_syntax_incorrect
  contains: [volume label syntax is incorrect, The input line is too long]
  meaning: Its start script on Windows finds no Java, or has too long a command.
  advice: >-
    Write `JAVA_HOME` without quotes and without `\bin` at its end. `The input line is too long`? Then move the program
    to a short path, such as `C:\kafka`.
- id: zk.zoo_cfg_error
  contains: ['Invalid config, exiting abnormally']
  pattern: Invalid config, exiting abnormally{DEEPEST}{ON_CONSOLE}
  meaning: Its zoo.cfg has an error.
  advice: >-
    The last exception below `Invalid config` in its log names the setting or the value. Correct it in zoo.cfg, or add
    it, and start the server.
- include: jvm.heap_too_small
- include: jvm.cgroups_unreadable
- id: zk.nvalid_snapshot
  contains: [nvalid snapshot, problem reading snap file]
  meaning: It was ended while it wrote a snapshot, which is broken.
  advice: >-
    It starts from an older one by itself: remove none. Does it end again and again without an error? Then something
    ends it before it has read its data (exit code 137 or 143): give the pod's liveness probe, or `TimeoutStartSec` of
    systemd, more time.
- id: zk.should_follow_next_syntax
  contains: [should follow the next syntax]
  meaning: Its image does not understand `ZOO_SERVERS`.
  advice: >-
    Write `HOST:2888:3888` for each server, and `::N` after it for all of them or for none. Older Bitnami images take no
    address of IPv6, and no N above 9.
- id: zk.error
  contains: [ERROR ==>]
  meaning: A setting of its image is missing or wrong, as the line says (Bitnami).
  advice: >-
    Correct that variable in the container's environment. `ALLOW_ANONYMOUS_LOGIN=yes` lets everybody in who reaches the
    port.
- id: zk.service_not_found
  contains: [service not found, service could not be found]
  pattern: Unit \S*(zoo|kafka)\S*\.service (could )?not (be )?found
  meaning: Systemd knows no service of that name.
  advice: >-
    `systemctl list-unit-files | grep -i zoo` shows its name: `zookeeper` (on Debian from the package `zookeeperd`),
    `zookeeper-server` (Bigtop, Ambari), `confluent-zookeeper`. None there? A ZooKeeper that was unpacked by hand has no
    unit: write one.
- id: zk.because_unavailable_resources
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
  meaning: Systemd could not start it, or does not know its process.
  advice: >-
    Its unit names something that is not there: the file with its process id (`PIDFile=`), a file of settings, its user
    or its program, which needs its full path. `journalctl -u SERVICE` says which. Does a ZooKeeper run all the same?
    Then somebody started it by hand: ask `bdops zk can-stop NODE` before you stop it.
- id: zk.unable_access_datadir
  contains: [Unable to access datadir]
  meaning: It cannot use the folders of its data.
  advice: >-
    `ls -ld` on dataDir and dataLogDir: they must be there, on their own disk, and belong to the service's user (`chown
    -R`). A pod needs `fsGroup` in its `securityContext`.
- id: zk.ended_name_does_not_resolve
  contains: [exiting abnormally, Severe unrecoverable error]
  pattern: (exiting abnormally|Severe unrecoverable error){THROWN}(?P<said>UnknownHostException|Unresolved ?[aA]ddress)
  meaning: It ended as a name does not resolve on its host.
  advice: >-
    On its host `getent hosts NAME` must find what `hostname` prints, and the names in its own `server.N` line and in
    `clientPortAddress`. Mend DNS, /etc/hosts or the name, and start it.
- id: zk.unexplained_exit
  contains: [exiting abnormally, Severe unrecoverable error]
  pattern: (exiting abnormally|Severe unrecoverable error){DEEPEST}{ON_CONSOLE}
  is_catch_all: true
  meaning: It ended by an error that bdops does not know.
  advice: >-
    Start it again. Does it end again? Then look for that error among the known ones of ZooKeeper, and upgrade it.
    Delete no data: nothing says that it is damaged.
- include: os.stopped
- id: zk.failed_start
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
  meaning: It ended, and these lines do not say why.
  advice: >-
    Its own log does: the newest `zookeeper*.log`, else `.out`, in `ZOO_LOG_DIR`, often /var/log/zookeeper. `bdops zk
    log FILE` explains it. `zkServer.sh start-foreground`, as the service's user, shows it too.

# Why one that runs finds no quorum, the surest first.
not_joining:
- include: zk.read_write_larger_than_jute
- include: os.disk_full
  also_contains: [Disk quota exceeded]
  advice: *disk_full
- include: os.disk_failed
  also_contains: [Read-only file system, 'EROFS:', Stale file handle]
  advice: *disk_failed
  advice_without_quorum: *disk_failed_2
- include: zk.file_not_found
- include: zk.cached_out_order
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
  meaning: It gave up listening on its election port, and can join no quorum any more.
  advice: >-
    Its own name did not resolve when it started, or the port was taken. Restart it.
    `-Dzookeeper.electionPortBindRetry=0` (3.5.6 or later) lets it try for ever.
- id: zk.cannot_listen_election_port_own
  contains: [Exception while listening]
  pattern: Exception while listening{THROWN}(unresolved|Unresolved|UnknownHost)
  meaning: It cannot listen on its election port, as its own name does not resolve.
  advice: >-
    On its own host `getent hosts NAME` must find the name in its own `server.N` line before it starts. On Kubernetes
    the headless Service needs `publishNotReadyAddresses: true`. Then restart it.
- id: zk.less_than_accepted_epoch
  contains: [is less than accepted epoch, Epoch of leader is lower]
  meaning: It knows a newer epoch than the server that leads.
  advice: >-
    Delete nothing yet: the others may have lost data, or were set back to an old disk. Compare the newest `snapshot.*`
    and `log.*` of `version-2` on all servers, and copy them. Where those of the others are the right ones, stop this
    server, move its `version-2` folders away, and start it.
- id: zk.could_not_find_leader_id
  contains: [Couldn't find the leader with id, Ignoring notification for non-cluster member, from non-quorum member]
  min_count: 3
  meaning: The others have a leader, or a voter, that is not among its own `server.N` lines.
  advice: >-
    Compare the `server.N` lines of all servers, also in `zoo.cfg.dynamic*`. Do the others agree? Then write theirs to
    this one, and restart it. Was the server with that number taken out on purpose? Then it still runs: stop that one.
- id: zk.follower_ahead_leader
  contains: [Follower is ahead of the leader]
  meaning: It leads, and another server has newer writes or newer members.
  advice: >-
    Delete nothing. Was this one set back to an old disk or backup? Then stop it, so that the other one can lead. If
    not, compare the newest files of `version-2` on all servers.
- include: tls.certificate_expired
  contains: [CertificateExpiredException, validity check failed, certificate_expired]
  pattern: '{OF_SERVERS}(CertificateExpiredException|validity check failed|certificate_expired)'
  advice: >-
    Renew the certificates of all servers, and restart them one after the other: each reads its own at its start.
- id: zk.store_file_type_name
  contains: [X509Exception, store file type from file name, Keystore was tampered with]
  pattern: (X509Exception|store file type from file name|Keystore was tampered with){DEEPEST}
  meaning: It cannot read its own keystore or truststore.
  advice: >-
    The log names the reason: the path, the password, or the type, which is taken from the ending (`.jks`, `.p12`,
    `.pem`). `keytool -list -keystore FILE` shows whether the service's user can read it. Correct that, then restart the
    server.
- id: zk.blocked_insecure_connection
  contains: [Blocked insecure connection]
  pattern: '{THROWN}Blocked insecure connection'
  meaning: Another server calls it without TLS, and it asks for TLS (`sslQuorum`).
  advice: >-
    `sslQuorum` must be the same on all servers. To switch it on without an outage, restart them one after the other,
    three times: first all with `portUnification=true`, then all with `sslQuorum=true` too, then all without
    `portUnification`.
- id: zk.reverse_lookup_disabled
  contains:
  - Failed to verify hostname
  - Failed to verify both host
  - reverse lookup is disabled
  - No subject alternative
  - No name matching
  - of the subject alternative names
  - common name of the certificate subject
  pattern: '{OF_SERVERS}(Failed to verify hostname|Failed to verify both host|reverse lookup is disabled|No subject alternative|No name matching|of the subject alternative names|common name of the certificate subject)'
  meaning: The certificate of another server has neither its name nor its address.
  advice: >-
    {LOOKED_UP}. Until then `ssl.quorum.hostnameVerification=false` in the zoo.cfg of all lets them join: who signed a
    certificate is still checked.
- id: zk.ssl_handshake
  contains: [SSLHandshakeException, SSLException]
  pattern: '{OF_SERVERS}(SSLHandshakeException|SSLException)'
  meaning: It and the others do not accept each other's certificates.
  advice: >-
    Compare keystore and truststore of all servers, and the names in the certificates with the `server.N` lines.
    `sslQuorum` must be alike on all; to switch it on under load, set `portUnification=true` first.
- id: zk.not_authorized_connect
  contains: [is not authorized to connect]
  meaning: Another server logs in with a host's name that is not in the `server.N` lines (Kerberos).
  advice: >-
    Principals are `NAME/HOST@REALM`. That HOST must be written alike in the `server.N` lines of all servers: names, not
    addresses.
- id: zk.because_fips_mode_enabled
  contains: [because FIPS mode is enabled, FIPS mode may be blocking]
  pattern: QuorumLearner will not use DIGEST-MD5|FIPS mode may be blocking
  meaning: 'It sends the others no password (`quorum.auth`): from 3.9.4 on FIPS mode, which is the default, forbids it.'
  advice: >-
    Upgrade no further server yet. Set `-Dzookeeper.fips-mode=false` in the Java options of all servers, and restart
    them one after the other. Or change `quorum.auth` to Kerberos.
- id: zk.learner_not_trying
  contains: [Learner not trying]
  pattern: '{THROWN}Learner not trying'
  meaning: Another server does not log in to it (`quorum.auth`).
  advice: >-
    Is it an observer with a lower id than the voters? Before 3.8.5 and 3.9.4 these do not log in to it: upgrade them,
    or give it an id above theirs. Else set `quorum.auth.learnerRequireSasl=true` on all servers.
- id: zk.failed_authenticate_using_sasl
  contains:
  - Failed to authenticate using SASL
  - Authentication failed against server addr
  - failed to authenticate quorum learner
  meaning: It and the others refuse each other's identity (`quorum.auth`).
  advice: >-
    Compare the `quorum.auth.*` settings and the JAAS sections `QuorumServer` and `QuorumLearner` of all servers. With
    Kerberos look at the keytabs and clocks too.
- id: zk.server_our_own_id
  contains: [server with our own ID]
  meaning: Another server calls itself by the same id.
  advice: >-
    Compare the file `myid` in the dataDir of all servers: each must have the N of its own `server.N` line. Has one of
    them `0.0.0.0` in its own line? Then write its real address there.
- id: zk.ipv6_address_server_lines_taken
  contains: [Cannot open channel, Failed to resolve address]
  pattern: '(Cannot open channel|Failed to resolve address)[^\n]*\n[^\n]*UnknownHostException: [0-9a-fA-F]{1,4}$'
  meaning: An IPv6 address in its `server.N` lines is taken for a name.
  advice: >-
    Write each IPv6 address in brackets, `server.1=[2001:db8::1]:2888:3888`, in the zoo.cfg of all servers, and restart
    them.
- id: zk.name_another_server
  contains: [Cannot open channel, Failed to resolve address]
  pattern: '{CHANNEL}(UnknownHost|Unresolved|unresolved|Name or service not known)|Failed to resolve address'
  needs_peers_up: true
  meaning: The name of another server does not resolve on its host.
  advice: >-
    Does its host know the name by now (`getent hosts NAME`)? Then it was started before the network was up: restart it,
    and write `After=network-online.target` and `Wants=network-online.target` into the service's unit. If not, mend DNS
    or /etc/hosts. On Kubernetes the headless Service needs `publishNotReadyAddresses: true`, as no pod is ready before
    there is a quorum.
- id: zk.does_not_reach_another_server
  contains: [Cannot open channel]
  pattern: '{CHANNEL}(NoRoute|No route|[Tt]imed? ?out|Timeout)'
  needs_peers_up: true
  meaning: It does not reach another server on its election port.
  advice: >-
    Open 2888 and 3888 between all servers. Did the other one get a new address (a pod, a new machine)? Then restart
    this one, which remembers the old one. Do elections take minutes while a host is away? Releases before 3.5.8 and
    3.6.1 wait for it each time: upgrade, or set `-Dzookeeper.cnxTimeout=500` (ms) on all.
# with TLS it was reached
- id: zk.another_server_refuses_election_port
  contains: [Cannot open channel]
  pattern: Cannot open channel(?!.*SSL).*$(?!\n.*SSL)
  needs_peers_up: true
  meaning: Another server refuses it on its election port.
  advice: >-
    Is the server with that number up? If so, it listens elsewhere: `ss -ltn` on its host must show the port that the
    line ends with (3888 by default). Another port there? Then the `server.N` lines differ: make them the same on all,
    and restart who had others. It must be on an address that the others reach, not on 127.0.0.1 or 127.0.1.1
    (/etc/hosts). With a service mesh (Istio) set `quorumListenOnAllIPs=true` on all.
- id: zk.waited_too_long_leader_gave
  contains: [Exception when following the leader, Exception when observing the leader]
  pattern: Exception when (following|observing) the leader{THROWN}([Tt]imed out|Timeout)
  meaning: It waited too long for the leader, and gave up.
  advice: >-
    Was it following already? Then look at the network to the leader (`ping`, `ip -s link`), and at the leader's disk
    and garbage collection. Does it happen while it joins? Then there is much to copy: `bdops zk status` shows how much.
    Raise `initLimit` and `syncLimit` in the zoo.cfg of all servers to give it more time, and restart them, the leader
    last. Ask `bdops zk can-stop NODE` before each: while this one is out, a restart of another may be an outage.
# Once is a leader that was restarted.
- id: zk.leader_closes_connection
  kind: harmless
  contains: [Exception when following the leader, Exception when observing the leader]
  pattern: Exception when (following|observing) the leader{THROWN}EOFException
  min_count: 4
  meaning: The leader closes the connection to it.
  advice: >-
    No harm where that server was restarted, or another one was elected. Again and again? Then this one does not copy
    its data in time: raise `initLimit` and `syncLimit` in the zoo.cfg of all servers, and restart them, the leader
    last.
- id: zk.knows_who_leads
  contains: [Exception when following the leader, Exception when observing the leader, ', connecting to']
  pattern: (Exception when (following|observing) the leader|tries=\d.*, connecting to){THROWN}(ConnectException|NoRoute|refused|Failed connect|connect timed out)
  min_count: 3
  needs_peers_up: true
  meaning: It knows who leads, and does not reach that server's port 2888.
  advice: >-
    On the leader's host `ss -ltn` must show 2888 on an address that the others reach, not on 127.0.0.1 or 127.0.1.1
    (/etc/hosts). Is it there? Then open 2888 in the firewall between all servers.
- id: zk.waiting_quorum_followers
  contains: [Waiting for a quorum of followers, Timeout while waiting for NEWLEADER, Enough followers present]
  meaning: It was elected, and its followers do not get all of its data in time.
  advice: >-
    Raise `initLimit` in the zoo.cfg of all servers, and restart them: twice as long as the largest `snapshot.*` takes
    to be read and sent. Delete nothing.
- id: zk.leader_failed_initialize_any
  contains: [Leader failed to initialize any, Couldn't bind to]
  meaning: It was elected, and cannot listen at its own address.
  advice: >-
    On its own host the name in its `server.N` line must be one of that host's addresses: `getent hosts NAME`. Behind
    NAT or a Service set `quorumListenOnAllIPs=true`. Then restart it.
- id: zk.unexplained_failure
  contains: ['Exception occurred from thread QuorumPeer[']
  pattern: Exception occurred from thread QuorumPeer\[{DEEPEST}
  resolved_by: Reading configuration from
  is_catch_all: true
  meaning: The thread that votes ended by an error, and the process runs on without it.
  advice: >-
    It joins no quorum until it is started anew. The line names the cause: mend that, and restart its service. After an
    OutOfMemoryError raise its heap (`-Xmx`) first. Delete no data.
- id: zk.timeout_waiting_epoch
  contains: [Timeout while waiting for epoch]
  meaning: It was elected, and too few servers came to follow it.
  advice: >-
    Open 2888 between all servers: elections go over 3888, and all else over 2888. Look at the logs of the others too.
- id: zk.smaller_server_identifier
  contains: [Have smaller server identifier]
  min_count: 3
  needs_peers_up: true
  meaning: It waits for servers with a higher id to call it back, and they do not.
  advice: >-
    From those, try its election port: `nc -vz HOST 3888`. Did its address change? Then they remember the old one:
    restart them, the leader last. Without a spare voter each such restart is a short outage. Is its own `server.N` line
    `0.0.0.0`? Then write its real address there instead, and restart it alone.
# It doubles from 400 ms to a minute.
- id: zk.notification_time_out
  contains: [Notification time out]
  pattern: 'Notification time out: \d{5}'
  needs_peers_up: true
  meaning: It finds no majority for a leader.
  advice: >-
    Are most of the servers up? Then some do not reach each other: try 2888 and 3888 of each from each, `nc -vz HOST
    3888`. All must have the same `server.N` lines, and a `myid` of their own: `bdops zk config`.

# What a server that serves refuses, the worst first.
rejecting:
- include: os.conntrack_full
- include: jvm.full_gc
- id: zk.too_many_connections
  contains: [Too many connections from]
  meaning: It refuses connections of a client that has too many.
  advice: >-
    Find the program on the client named that opens connections and does not close them: `ss -tnp dport = :2181` there.
    Are all of them needed? Raise `maxClientCnxns` in zoo.cfg, then `bdops zk restart`.
- id: zk.refuses_connections_many_max_cnxns
  contains: [Too many connections]
  pattern: Too many connections (max allowed|\d+ - max is)
  meaning: It refuses connections, as it has as many as `maxCnxns` allows.
  advice: >-
    Look which clients have them: `bdops zk status` shows how many there are on each server. Are all of them needed?
    Raise `maxCnxns`, then `bdops zk restart`.
- include: os.system_file_limit
- include: os.too_many_open_files
  advice: *too_many_open_files
- id: zk.error_writing_next_dynamic_config_file
  contains: [Error writing next dynamic config file, Error closing file]
  pattern: Error writing next dynamic config file|Error closing file(?! iterator)
  meaning: It could not write down its new members, and will start with the old ones.
  advice: >-
    Let the service's user write to the folder of its zoo.cfg, and see that its disk has room. Then restart it alone: it
    takes the members from the leader.
- id: zk.jute_maxbuffer_so_low_cuts
  contains: [Len error]
  pattern: (Len error |advertised length of )\d{1,5}\b
  min_count: 3
  meaning: Its `jute.maxbuffer` is so low that it cuts off small requests.
  advice: >-
    `-Djute.maxbuffer` counts bytes, and is 1048575 unless it is set. Is it too low by mistake? Then raise it alike on
    all servers and clients, and restart them one by one. If it is meant, that client must send less.
# Nine digits and more are the first letters of HTTP or TLS: `protocols` has these.
- id: zk.cuts_off_client_sends_more
  contains: [Len error]
  pattern: (Len error |advertised length of )\d{6,8}\b
  min_count: 3
  meaning: It cuts off a client that sends more than `jute.maxbuffer`.
  advice: >-
    Find the znode that grows, and what writes it: `bdops zk tree --depth 3`. Is none large? Then it is many writes in
    one request, or a client that sets all its watches anew when it connects again: upgrade a Java client older than
    3.4.7 (ZOOKEEPER-706). To gain time, raise `-Djute.maxbuffer` alike on all servers and clients, and restart them.
- include: zk.store_file_type_name
- id: zk.server_does_not_accept_certificate
  contains: [ClientCnxnSocketNetty]
  pattern: 'ClientCnxnSocketNetty{THROWN}(?P<line>Received fatal alert: (certificate_(?!req)|bad_cert|unknown_ca))'
  meaning: The server does not accept the certificate of this client (it is a client's log).
  advice: >-
    Was it renewed? Then restart the client, which reads it at its start. Else the servers' truststore needs the CA that
    signed it (`ssl.trustStore.location` in zoo.cfg).
- id: zk.client_does_not_accept_certificate
  contains: [ClientCnxnSocketNetty]
  pattern: ClientCnxnSocketNetty{THROWN}(?P<line>PKIX path|No subject alternative|No name matching|Failed to verify)
  meaning: This client does not accept the certificate of the server (it is a client's log).
  advice: >-
    Its truststore (`zookeeper.ssl.trustStore.location`) needs the CA that signed the servers' certificates. These must
    have the names by which the client calls them, and none may have expired. Then restart the client.
- include: tls.certificate_expired
  min_count: 3
# A client begins with the length of its first message; a probe with `ruok` or `GET`.
- id: zk.not_ssl_tls_record
  contains: [not an SSL/TLS record]
  pattern: 'not an SSL/TLS record: 0000'
  min_count: 3
  meaning: A client without TLS calls its port for TLS.
  advice: >-
    Give that client `clientPort`, or TLS: `zookeeper.client.secure=true`,
    `zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty` and a truststore. For Kafka it is
    `zookeeper.ssl.client.enable`.
- id: zk.refuses_client_whose_certificate_neither
  contains: [Failed to verify hostname, Failed to verify both host]
  pattern:
  - EventLoop.*Failed to verify hostname
  - Failed to verify hostname.*EventLoop
  - ^Caused by.*Failed to verify both host
  min_count: 3
  meaning: It refuses a client whose certificate has neither its name nor its address.
  advice: >-
    {LOOKED_UP}. Until then `ssl.hostnameVerification=false` in the zoo.cfg of the servers lets it in: who signed a
    certificate is still checked.
- include: tls.client_certificate_missing
  also_contains: [No certificate chain available, 'fatal alert: certificate_required']
  min_count: 3
  advice: >-
    Give that client a keystore (`zookeeper.ssl.keyStore.location`). Is no client to need a certificate, and does no ACL
    name one (`x509`)? Then set `ssl.clientAuth=none` in zoo.cfg, and restart: from then on none is asked for.
- id: zk.fatal_alert_handshake_failure
  contains:
  - 'fatal alert: handshake_failure'
  - 'fatal alert: protocol_version'
  - no cipher suites in common
  - is not accepted by client preferences
  - No appropriate protocol
  pattern: '(DecoderException|ClientCnxn).*(fatal alert: (handshake_f|protocol_v)|no cipher suites|not accepted by client|No appropriate protocol)'
  min_count: 3
  meaning: A client and the server have no version of TLS, or no cipher, in common.
  advice: >-
    Is one of them much older? Upgrade its Java. Else compare `ssl.enabledProtocols` and `ssl.ciphersuites` in zoo.cfg
    with what the client may use. A keystore without a private key has the same effect: `keytool -list -keystore FILE`
    must show a `PrivateKeyEntry`.
- id: zk.failed_trust_certificate
  contains: [Failed to trust certificate, PKIX path]
  pattern: Failed to trust certificate|DecoderException.*PKIX path
  min_count: 3
  meaning: It does not accept the certificate of a client.
  advice: >-
    Is it a client of yours? Then put the CA that signed its certificate into the servers' truststore
    (`ssl.trustStore.location` in zoo.cfg), and restart them one after the other.
- id: zk.received_fatal_alert
  contains: [Received fatal alert]
  pattern: 'DecoderException.*Received fatal alert: (certificate_unknown|bad_certificate|unknown_ca|decrypt)'
  min_count: 3
  meaning: A client does not accept its certificate.
  advice: >-
    Look at the client, whose log says why: its truststore needs the CA that signed the server's certificate, and that
    certificate the name by which the client calls the server.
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
  meaning: It does not accept the login of a client (SASL).
  advice: >-
    The log names the client and the reason. With passwords: the client's JAAS section `Client` needs a `username`, and
    the password that the server has for it as `user_NAME` in its section `Server`. With Kerberos: look at the client's
    keytab, and at both clocks.
- id: zk.sasl_server_not_use_digest_md5
  contains: [SaslServer will not use DIGEST-MD5]
  meaning: 'The server refuses passwords: from 3.9.6 on FIPS mode, which is the default, forbids DIGEST-MD5.'
  advice: Set `-Dzookeeper.fips-mode=false` in the Java options of all servers and restart them, or change to Kerberos.
- id: zk.cnxn_sasl_server_null
  contains: [cnxn.saslServer is null, SaslServer failed to initialize, SaslServer is null]
  min_count: 3
  meaning: A client wants to log in (SASL), and this server takes no logins.
  advice: >-
    For logins its JAAS file needs a section `Server`, and its zoo.cfg
    `authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider`. Then restart it. Without logins
    start the client with `-Dzookeeper.sasl.client=false`. From 3.9.6 on, DIGEST-MD5 also needs
    `-Dzookeeper.fips-mode=false` on the server.
- id: zk.no_authentication_provider_scheme
  contains: [No authentication provider for scheme, Missing AuthenticationProvider for]
  meaning: A client logs in, or sets an ACL, with a scheme that it does not know.
  advice: >-
    The log names the scheme. For `sasl` add
    `authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider` to the zoo.cfg of all servers, and
    restart them one after the other.
- id: zk.xiting_refresh_thread
  contains: [xiting refresh thread, refresh thread exiting now, Could not refresh TGT for, cannot be renewed beyond]
  meaning: Its Kerberos ticket is not renewed any more, so that new logins fail once it ends.
  advice: >-
    See first that it can log in, else it does not start again: `kinit -kt KEYTAB PRINCIPAL` on its host. Then restart
    it. With a keytab in its JAAS section (`useKeyTab=true`, `useTicketCache=false`) it logs in anew by itself. Does it
    have one? Then the KDC did not answer, or the clocks differ: `chronyc tracking`.
- id: zk.error_occurred_purging
  contains: [Error occurred while purging]
  meaning: It cannot remove old snapshots and logs.
  advice: >-
    The line below says why. Most often files of `version-2` belong to another user: give them back to the service's
    user (`chown -R`). It tries again by itself, after `autopurge.purgeInterval` hours.
- id: zk.first_digest_mismatch_txn
  contains: [First digest mismatch on txn]
  meaning: Its data differ from those of the leader.
  advice: >-
    See ZK_DATA_DIFFERS, which compares the servers. Does it name this one, and are all others in step? Then stop it,
    move its `version-2` folders away, and start it.
- id: zk.rejecting_large_request
  contains: [Rejecting large request]
  min_count: 3
  meaning: It refuses large requests, as it has more of them than `largeRequestMaxBytes` allows.
  advice: >-
    Find who writes so much at once: `bdops zk tree --depth 3`. Are these needed? Raise `largeRequestMaxBytes` in the
    zoo.cfg of all servers, and restart them.
- include: jvm.thread_limit
# A port scan may end the thread that answers it.
- id: zk.main_died
  contains: [OutOfMemoryError, ',main] died', Exception occurred from thread]
  pattern: '(?<!On)OutOfMemoryError(?!: unable to create)|,main\] died|Exception occurred from thread (?!LearnerHandler)'
  meaning: It ran out of memory, or a part of it ended by an error, and it runs on without.
  advice: >-
    Restart it: `bdops zk restart NODE` waits until that is safe. After an OutOfMemoryError raise its heap (`-Xmx`) and
    the limit of its container first. Many clients that ask for much at once need more too.
- id: zk.not_sufficient_followers_synced
  contains: [Not sufficient followers synced]
  min_count: 3
  meaning: It led, and lost its followers.
  advice: >-
    Each time is an outage for all clients. Look at ZK_LATENCY, at the garbage collection and the disks of the
    followers, and at the network between them. To gain time, raise `syncLimit`.
- id: zk.sock_still_open
  contains: [while sock still open, Unexpected exception in LearnerHandler]
  pattern: (while sock still open|Unexpected exception in LearnerHandler){THROWN}SocketTimeoutException
  min_count: 3
  meaning: It leads, and cut off a follower that was silent for `syncLimit` ticks.
  advice: >-
    Look at that follower's host: garbage collection, swap, the disk, and the network to the leader. To gain time, raise
    `syncLimit` in the zoo.cfg of all servers, and restart them, the leader last.
- id: zk.transaction_timeout
  contains: [due to transaction timeout]
  min_count: 3
  meaning: It leads, and cuts off followers that take too long for a write.
  advice: >-
    Look at the disk of that follower: ZK_LATENCY counts its slow writes. To gain time, raise `syncLimit` in the zoo.cfg
    of all servers, and restart them, the leader last.
- id: zk.refusing_session
  contains: [Refusing session]
  pattern: Refusing session[^\n]*has seen zxid 0x[0-9a-f]+
  min_count: 3
  meaning: It refuses a client that has seen later writes than this ensemble has.
  advice: >-
    Was the ensemble's data made anew or restored? Then restart that client, which remembers the old. If nobody did
    that, data was lost: stop nothing, and compare the servers: `bdops zk status`.
- id: zk.unrecognized_protocol_version_65535
  contains: [unrecognized protocol version -65535]
  min_count: 3
  meaning: It does not understand a newer server, which therefore does not join.
  advice: >-
    Set `multiAddress.enabled=false` in the zoo.cfg of the servers with 3.6 or later, and restart those, until all have
    been upgraded.
- id: zk.detected_pause_jvm
  contains: [Detected pause in JVM]
  pattern: WARN[^\n]*Detected pause in JVM
  meaning: It stood still for ten seconds and more, and clients lost their sessions.
  advice: >-
    Look at its garbage collection (`-Xlog:gc`), at swap, and whether a virtual machine was moved. The heap must fit
    into the memory that it has.
# Two ticks: the shortest session, and `syncLimit` of the Docker image.
- id: zk.disk_kept_write_waiting_four
  contains: [fsync-ing the write ahead log]
  pattern: fsync-ing the write ahead log[^\n]* took ([4-9]\d{3}|\d{5,})ms
  meaning: Its disk kept a write waiting for four seconds and more, long enough to lose sessions or the leader.
  advice: '{OWN_DISK}.'
# 0x1603: so TLS begins
- id: zk.client_tls_calls_port_without
  contains: [Len error]
  pattern: (Len error |advertised length of )3692\d{5}\b
  min_count: 20
  meaning: A client with TLS calls its port without TLS.
  advice: 'Give that client `secureClientPort`, or switch TLS off in it: for Kafka `zookeeper.ssl.client.enable`.'
- id: zk.expiring_session
  contains: [Expiring session]
  min_count: 20
  meaning: Clients did not answer in time, and lost their sessions.
  advice: >-
    Are they all of one host or program? Then it stands still (garbage collection) or lost the network. Of all of them:
    see ZK_LATENCY and ZK_ELECTIONS. A client gets no longer timeout than `maxSessionTimeout`, 20 ticks unless it is
    set, whatever it asks for.
- id: zk.disk_too_slow_writes
  contains: [fsync-ing the write ahead log]
  min_count: 20
  meaning: Its disk is too slow for its writes.
  advice: '{OWN_DISK}.'

# What programs write that stand on ZooKeeper, where that is the cause: HBase, Solr, ClickHouse, NiFi, Hive, YARN,
# BookKeeper.
applications:
- id: zk.received_expired_zookeeper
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
  meaning: A program lost its session, and ended itself, as others had taken over.
  advice: >-
    Start it again: nothing is lost. Most often it had stood still: look at its garbage collection and swap (`We slept`,
    `Detected pause`). Did several end at once? Then `bdops zk check`. A longer session timeout helps, up to
    `maxSessionTimeout` of the servers: 40 seconds, unless it is set.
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
  meaning: A program cannot read the addresses of the servers, or its path in ZooKeeper, as they are written.
  advice: >-
    Write them as `HOST:2181,HOST:2181,HOST:2181/PATH`: no brackets, quotes or blanks, the path once at the end, and no
    `/` behind it. In HBase `hbase.zookeeper.quorum` has the names alone, and `hbase.zookeeper.property.clientPort` the
    port.
- id: zk.failed_get_cluster_instance_id
  contains: [Failed to get cluster instance id, BookKeeper metadata not initialized, NoNode for /ledgers]
  pattern: Failed to get cluster instance id|BookKeeper metadata not initialized|^(?!.*user-level).*NoNode for /ledgers
  meaning: ZooKeeper has nothing of this cluster of BookKeeper or Pulsar.
  advice: >-
    Is the cluster new? Then run `bin/pulsar initialize-cluster-metadata` (BookKeeper: `bin/bookkeeper shell
    initnewcluster`) once, or see why that job of the Helm chart failed. Does it have data? Then initialise nothing: it
    calls another ensemble, or ZooKeeper lost its data: `bdops zk tree --depth 1`.
- id: zk.not_zookeeper_should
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
  meaning: A client of HBase finds nothing of it in ZooKeeper.
  advice: >-
    Does HBase run, with a master that has finished its start? Then compare the client's `zookeeper.znode.parent` with
    that of the master: `/hbase`, with HDP `/hbase-unsecure` or `/hbase-secure`. `bdops zk tree --depth 1` shows which
    is there. None? Then the client calls another ensemble. `-ROOT-`: a client older than HBase 0.96, upgrade it.
- id: zk.could_not_start_zk_requested_port
  contains: [Could not start ZK at requested port, 'ssh: connect to host']
  pattern: 'Could not start ZK at requested port|^[^ ]*(zoo|zk)[^ ]*: ssh: connect to host \S+ port 22'
  meaning: HBase wants to start a ZooKeeper of its own, where one runs already.
  advice: >-
    For a cluster set `hbase.cluster.distributed=true` in hbase-site.xml, and `HBASE_MANAGES_ZK=false` in hbase-env.sh:
    then it uses the servers in `hbase.zookeeper.quorum`. Is it an HBase on one host, to try it? Then give its own
    ZooKeeper another port: `hbase.zookeeper.property.clientPort`.
- id: zk.chroot_specified_zk_host
  contains: [A chroot was specified in ZkHost]
  meaning: The path that Solr is to use in ZooKeeper is not there.
  advice: >-
    For a new Solr make it: `bin/solr zk mkroot /solr -z HOST:2181`. Were there collections? Then make nothing: it calls
    another ensemble, or ZooKeeper has lost its data. `bdops zk tree --depth 1` shows what is there.
- id: zk.specified_config_does_not_exist_zookeeper
  contains: [Specified config does not exist in ZooKeeper, Could not find configName for collection]
  meaning: The settings (configset) of a Solr collection are not in ZooKeeper.
  advice: >-
    `bin/solr zk ls /configs -z HOST:2181/solr` shows which are there. Bring it back: `bin/solr zk upconfig -n NAME -d
    FOLDER -z HOST:2181/solr`. In SolrCloud make no core by hand, but a collection: `bin/solr create -c NAME`. Are all
    gone? Then see whether ZooKeeper lost its data: `bdops zk tree --depth 1`.
- id: zk.solr_xml_not_found_zookeeper
  contains: [solr.xml not found in ZooKeeper]
  meaning: Solr is to have its solr.xml in ZooKeeper, and there is none.
  advice: >-
    `bin/solr zk cp file:/PATH/solr.xml zk:/solr.xml -z HOST:2181/solr` brings it there. Are the collections gone, too?
    Then the path behind the addresses is wrong, or ZooKeeper has lost its data: `bdops zk tree --depth 1`.
- id: zk.core_container_either_not_initialized
  contains: [CoreContainer is either not initialized]
  meaning: Solr has not started, and answers nothing.
  advice: >-
    The first error after its start, further up in solr.log, says why. Often it finds no ZooKeeper: `bdops zk check`,
    and `ZK_HOST` in its solr.in.sh. Restart it once that is mended.
- id: zk.check_lw_commands_whitelist
  kind: harmless
  contains:
  - Check 4lw.commands.whitelist
  - towards ZK host
  - 'null:java.lang.NumberFormatException: For input string: "null"'
  meaning: Solr's page `ZK Status` may not ask the servers how they are.
  advice: >-
    No harm to Solr itself. Add `mntr`, `conf` and `ruok` to `4lw.commands.whitelist` in the zoo.cfg of all servers, and
    restart them one after the other. `srvr` must be in it too: `zkServer.sh status` needs that.
- id: zk.updates_disabled
  contains: [Updates are disabled]
  meaning: Solr has no connection to ZooKeeper, and takes no writes.
  advice: >-
    It takes them again once it has one. `bdops zk check` says whether the servers are well. Are they? Then that Solr
    stood still (garbage collection), or calls old addresses: restart it.
- id: zk.no_registered_leader_found
  contains: [No registered leader was found]
  meaning: A shard of a Solr collection has no leader.
  advice: >-
    `bdops zk check` first: without sessions nobody can lead. Then see that all Solr nodes with a replica of that shard
    run, and restart these one after the other. If it stays so, the Collections API has `action=FORCELEADER`: the newest
    writes may be lost.
- id: zk.metadata_not_found_zookeeper
  contains: [metadata was not found in zookeeper, No metadata in ZooKeeper, Couldn't start replication]
  pattern: metadata was not found in zookeeper|No metadata in ZooKeeper|Couldn't start replication[^\n]*No node
  meaning: ZooKeeper does not know a replicated table of ClickHouse any more.
  advice: >-
    Drop nothing: the table's data are whole. Does ClickHouse call the right ensemble (`<zookeeper>` in its settings),
    and does that have its data (`bdops zk tree --root /clickhouse`)? If they are lost, run on each replica `SYSTEM
    RESTART REPLICA TABLE`, then `SYSTEM RESTORE REPLICA TABLE`.
- id: zk.like_set_parts_zookeeper
  contains: [like the set of parts in ZooKeeper]
  meaning: What a ClickHouse replica has on its disk is not what ZooKeeper knows of it.
  advice: >-
    Was ZooKeeper or this replica set back to an old disk or backup? Then bring that up to date again. If not, and
    another replica is whole: make the file `flags/force_restore_data` in the data folder of this one, and restart it.
    It copies what it lacks, and moves what it has too much to `detached`.
- id: zk.readonly_mode
  contains: [is in readonly mode, table will remain readonly, will be in readonly mode]
  meaning: A ClickHouse table takes no writes, as it has no session with ZooKeeper.
  advice: >-
    It takes them again within a minute after a restart or a lost session. If not: `bdops zk check`, then `SYSTEM
    RESTART REPLICA TABLE`. `SELECT table, zookeeper_exception FROM system.replicas WHERE is_readonly` says why.
- id: zk.replica_already_exists
  contains: [REPLICA_ALREADY_EXISTS]
  pattern: eplica [^\n]*already exists[^\n]*REPLICA_ALREADY_EXISTS
  meaning: ZooKeeper has a ClickHouse replica of that name already.
  advice: >-
    Do two servers have the same `<replica>` in their macros? Correct that. Was the table just dropped? It is gone after
    8 minutes: wait, and drop no table that is still there, as that deletes its data. Next time `DROP TABLE ... SYNC`
    spares the wait. Is that server gone for good? Then on another one `SYSTEM DROP REPLICA 'NAME' FROM ZKPATH 'PATH'`.
- id: zk.no_zookeeper_configuration_server_config
  contains:
  - no Zookeeper configuration in server config
  - table without ZooKeeper
  - database without ZooKeeper
  - access without ZooKeeper
  meaning: ClickHouse has no ZooKeeper in its settings.
  advice: >-
    Write its servers to a file in `config.d`: `<zookeeper><node><host>HOST</host><port>2181</port></node></zookeeper>`,
    one `node` for each, and restart ClickHouse.
- id: zk.parent_znode_does_not_exist
  contains: [Parent znode does not exist]
  meaning: ZooKeeper has no znode for the election of HDFS' NameNodes.
  advice: '`bdops hdfs log FILE` says how to make it, and in which order to stop and start the failover controllers.'
- id: zk.which_node_elected_active_cluster
  contains: [which node is elected active Cluster Coordinator]
  meaning: A NiFi node does not find the coordinator that ZooKeeper names.
  advice: >-
    The line has its address. That must be one which all nodes reach (`nifi.cluster.node.address`), and not `localhost`.
    Was that node just stopped? Then another one is elected once its session has ended.
- id: zk.jdbc_hive2
  contains: ['jdbc:hive2://']
  pattern: 'Could not open client transport with JDBC Uri: jdbc:hive2://[^/\s]+:2181(?![^\n]*;serviceDiscoveryMode)'
  meaning: Hive's client takes ZooKeeper for HiveServer2.
  advice: >-
    Write `;serviceDiscoveryMode=zooKeeper;zooKeeperNamespace=hiveserver2` behind the name of the database, with `;` and
    not `?`. Or name HiveServer2 itself, port 10000.
- id: zk.unable_read_hive_server2_configs
  contains: [Unable to read HiveServer2 configs]
  meaning: Hive's client finds no HiveServer2 in ZooKeeper.
  advice: >-
    `zkCli.sh -server HOST:2181 ls /hiveserver2` must show an entry. None? HiveServer2 must run, with
    `hive.server2.support.dynamic.service.discovery=true`. Is it at another path? Write that to the client's address, as
    `zooKeeperNamespace=NAME`.
- id: zk.state_store_fenced
  kind: harmless
  contains: [STATE_STORE_FENCED]
  meaning: 'Another ResourceManager of YARN has taken over: this one may not write any more.'
  advice: >-
    No harm once: it becomes the standby. Again and again? Then both lose their sessions, or two clusters have the same
    `yarn.resourcemanager.zk-state-store.parent-path`: `bdops zk check`.
- id: zk.maximum_allowed_size_application_data
  contains: [maximum allowed size for application data]
  meaning: YARN refuses an application whose data do not fit into one znode.
  advice: >-
    Submit it with less in its environment and its list of files. Does it need that much? Then raise `-Djute.maxbuffer`
    on all ZooKeeper servers and ResourceManagers first, and `yarn.resourcemanager.zk-max-znode-size.bytes` after that,
    to less.
- id: zk.invalid_cookie
  contains: [InvalidCookieException, Cookie for this bookie is not stored, directories without a cookie]
  pattern: 'InvalidCookieException: \S|Cookie for this bookie is not stored|directories without a cookie'
  meaning: 'A bookie does not start: its folders and ZooKeeper do not belong together (BookKeeper, Pulsar).'
  advice: >-
    Format nothing. `instanceId ... is not matching`: ZooKeeper was made anew, or it is another one. Bring its data
    back: without them no ledger can be read. Empty folders, or no cookie: is the right disk mounted, and does the
    bookie have its old name? Is its disk lost for good? Then the other bookies must first have copies of all its
    ledgers: `bookkeeper shell decommissionbookie`.

# What clients write, for a log that somebody brings: no server's log has it.
clients:
- id: zk.client_cnxn_send_thread_read_response
  contains: [Packet len, ClientCnxn$SendThread.readResponse, number of children]
  pattern: (Packet len ?\d{1,8} is out of range|Unreasonable length = \d+\n.*ClientCnxn|number of children \d+ exceeds limit)
  meaning: A client cannot read an answer that is larger than its own `jute.maxbuffer`.
  advice: >-
    It is the data of one znode, or the names of its children: `bdops zk tree --depth 3` shows which has so many. Raise
    `-Djute.maxbuffer` of that client, and see why the program that writes them does not tidy up.
- id: zk.node_exists_brokers_ids
  contains: [NodeExists for /brokers/ids/, ephemeral at /brokers/ids, conflict in /brokers/ids/]
  pattern: (NodeExists for|conflict in) /brokers/ids/\d|creating ephemeral at /brokers/ids[^\n]*already exists
  meaning: The session of a broker with this id has not ended yet.
  advice: >-
    Wait for `zookeeper.session.timeout.ms`, and start it again. If it stays, another broker runs with the same
    `broker.id`: correct that. Do not delete the znode, unless no session owns it, as after a restore by a tool: then
    `bdops zk tree --root /brokers/ids --ephemerals` does not show it.
- id: zk.new_config_no_quorum
  contains: [NewConfigNoQuorum, No quorum of new config, 'zk: new config has no quorum']
  meaning: 'The members were not changed: too few of the new ones run and are in step with the leader.'
  advice: >-
    See who is missing: `bdops zk status`. Start the servers that are still members with their old data, and the new
    ones, then change the members again, one at a time.
- id: zk.reconfig_progress
  contains: [ReconfigInProgress, ReconfigInProcess, 'zk: another reconfig is in progress']
  meaning: 'The members were not changed: another change is under way.'
  advice: 'Wait a minute, and try again. If it stays, too few of the new members run: `bdops zk status`.'
- id: zk.reconfig_disabled
  contains: [Reconfig is disabled, reconfig feature is disabled, ReconfigDisabledError, 'zk: reconfig is disabled']
  meaning: 'The members were not changed: the servers do not allow that while they run.'
  advice: >-
    Set `reconfigEnabled=true` in the zoo.cfg of all servers, and restart them one after the other. Or change the
    `server.N` lines on all servers, and restart them, the leader last. Add or remove one member at a time: else old and
    new ones can each elect a leader, and writes are lost.
- id: zk.sasl_token_null
  contains:
  - saslToken is null
  - SASL authentication with Zookeeper Quorum member failed
  - WatchedEvent state:AuthFailed
  - ConnectionState - Authentication failed
  - Could not set ACL rules
  meaning: The server did not accept the login of a client, or takes none (SASL).
  advice: >-
    The server's log says which. For logins its JAAS file needs a section `Server`, and its zoo.cfg
    `authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider`. With Kerberos the client must call
    it by the name in its principal.
- include: kerberos.no_ticket
  advice: >-
    `klist`, as the client's user, shows whether it has one, and until when: `kinit`. A service needs `useKeyTab=true`
    and `keyTab=FILE` in the section `Client` of its JAAS file, and the right to read that file.
- id: zk.callback_name_init
  contains: [callback.NameCallback.<init>, SASL authentication failed using login, state changed (AuthFailed)]
  meaning: A client cannot log in (SASL).
  advice: >-
    Its JAAS file needs a section `Client` with `username` and `password`, and its Java the path of the file:
    `-Djava.security.auth.login.config`. With Kerberos the server must have the name by which it is called.
- id: zk.not_found_kerberos_database
  contains: [not found in Kerberos database, LOOKING_UP_SERVER]
  meaning: The KDC does not know the server by the name by which a client calls it (Kerberos).
  advice: >-
    Its principal must be `zookeeper/NAME@REALM`, with the name in the client's addresses, not an IP address. Where the
    client looks the name up by the address (`rdns`), `getent hosts ADDRESS` must give it.
- include: kerberos.clock_skew
- id: zk.no_rules_applied
  contains: [No rules applied to]
  meaning: It knows no short name for a Kerberos principal, of another realm than its own.
  advice: >-
    Are clients of that realm to come in? Then write a rule for it to the zoo.cfg of all servers, and restart them one
    after the other: `security.auth_to_local=RULE:[1:$1@$0](.*@OTHER.REALM)s/@.*// RULE:[2:$1@$0](.*@OTHER.REALM)s/@.*//
    DEFAULT`. With such a rule, each name of that realm can get the rights of the same name here. Unless you trust that
    realm, write it for the one principal.
- include: kerberos.stale_keytab
  also_contains: [Cannot find key of appropriate type]
- id: zk.client_not_use_digest_md5
  contains: [Client will not use DIGEST-MD5]
  meaning: 'A client sends no password: from 3.9.4 on FIPS mode, which is the default, forbids it.'
  advice: >-
    Set `-Dzookeeper.fips-mode=false` in the Java options of that client, and restart it. Or change its login from a
    password (SASL with DIGEST-MD5) to Kerberos.
- id: zk.client_failed_authenticate
  contains: [client failed to authenticate, SessionClosedRequireSaslError]
  meaning: The server wants a login (SASL), and the client has none.
  advice: >-
    Its JAAS file needs a section `Client`, and its Java the path of the file: `-Djava.security.auth.login.config`.
- id: zk.keeper_error_code_unimplemented
  contains: [KeeperErrorCode = Unimplemented, UnimplementedError, Unimplemented feature]
  meaning: The client wants something that the servers do not have, or have switched off.
  advice: >-
    `bdops zk status` shows the version of the servers. Curator 4 and other clients made for 3.5 do not work with 3.4:
    upgrade the servers, or take an older client. For znodes with a lifetime (TTL) all servers need
    `extendedTypesEnabled=true` in zoo.cfg, and no `myid` above 254.
- id: zk.not_read_only_call
  contains: [Not a read-only call, got connected to read-only server, NotReadOnlyCallError]
  meaning: The server has no quorum, and lets clients only read.
  advice: '`bdops zk check` says who is missing. The client can write again once there is a quorum.'
- id: zk.quota_exceeded
  contains: [Quota has exceeded, 'Quota exceeded:', QuotaExceededError]
  meaning: A quota for this path is used up.
  advice: >-
    `zkCli.sh listquota PATH` shows limit and use, `bdops zk tree --root PATH` what takes it. Is all of it needed? Then
    raise the limit: `setquota -N NUMBER PATH` for the count of znodes, `-B` for the bytes. A limit that was set with
    `-n` or `-b` only warns.
- id: zk.op_throttled_high_load
  contains: [Op throttled due to high load, ThrottledOpError]
  meaning: The servers are so busy that they turn requests away.
  advice: 'See ZK_LATENCY and ZK_OUTSTANDING_REQUESTS: `bdops zk check`.'
- id: zk.keeper_error_code_invalid_acl
  contains: [KeeperErrorCode = InvalidACL, Invalid ACL, InvalidACLError, invalid ACL specified]
  meaning: The client sets an ACL that the server does not take.
  advice: >-
    An ACL for the client itself (`auth`, `CREATOR_ALL_ACL`) needs a client that has logged in. Kafka with
    `zookeeper.set.acl=true` needs a section `Client` in its JAAS file. A scheme such as `sasl` needs its `authProvider`
    in the servers' zoo.cfg.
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
  meaning: An ACL, or the server, does not accept who the client is.
  advice: >-
    Compare the client's identity (JAAS section `Client`, digest, certificate) with `getAcl` of that znode. Nobody has
    it any more? docs/zk.md says how a super user gets in.
- id: zk.we_slept
  contains: [We slept]
  pattern: We slept \d{5,}ms instead of
  meaning: HBase stood still itself, and may have lost its session by that.
  advice: >-
    Look at its garbage collection, at swap, and whether other programs take its CPUs (`bdops check` on that host:
    HOST_PRESSURE). A longer `zookeeper.session.timeout` helps, up to `maxSessionTimeout` of the servers.
- id: zk.check_zk_host_configuration
  contains: [Please check zkHost configuration, is different from the dynamic ensemble config]
  meaning: Solr does not know all servers of the ensemble.
  advice: >-
    Is `bdops zk check` well? Then the ensemble is. Name each server in `ZK_HOST`, `zk1:2181,zk2:2181,zk3:2181/solr`,
    and not one Service or load balancer for all. Then restart Solr.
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
  meaning: What the client creates is there already.
  advice: >-
    Often another program was faster, or the znode is from this client's own session before a restart, and goes once
    that has ended: wait for its timeout. Does it stay? `bdops zk tree --root PATH` shows the session that owns it. None
    owns it? Then it stays until somebody deletes it. Find out first who wrote it: another program may use the same
    path.
- id: zk.keeper_error_code_no_children_ephemerals
  contains:
  - KeeperErrorCode = NoChildrenForEphemerals
  - NoChildrenForEphemeralsError
  - Ephemeral nodes may not have children
  - ephemeral nodes may not have children
  - Ephemerals cannot have children
  meaning: A program creates a znode below one that belongs to a session, which may have no children.
  advice: Two programs use the same path, or one has an error. Give each a path of its own.
- id: zk.keeper_error_code_bad_arguments
  contains:
  - KeeperErrorCode = BadArguments
  - KeeperErrorCode = MarshallingError
  - BadArgumentsError
  - 'zk: invalid arguments'
  meaning: The server does not understand what the client wants.
  advice: >-
    From `reconfig`? Then a `server.N` line in it is wrong, or has an id or a port of another one. Else compare the
    versions of client and servers: `bdops zk status`.
- id: zk.expected_state_started
  kind: harmless
  contains: ['Expected state [STARTED] was', instance must be started before calling this method]
  meaning: A program uses its connection to ZooKeeper before it has opened it, or after it has closed it.
  advice: >-
    No harm while it ends. Does it run on? Then restart it: it does not connect again by itself. The servers are well.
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
  meaning: What the client asks for is not there.
  advice: >-
    Often the path behind its addresses is missing or another one (`HOST:2181/kafka`): compare it with that of the
    servers that wrote the data. Is everything gone? Then it calls another ensemble, or this one lost its data: `bdops
    zk tree --depth 1`. A single znode that comes and goes is no harm. Does this client write it itself? Then it was
    restarted before its old session had ended, which took the znode along: restart it once more.
- id: zk.not_executed_because_whitelist
  contains: [is not executed because it is not in the whitelist]
  meaning: Monitoring asks with a word that the server does not answer.
  advice: >-
    Add that word to `4lw.commands.whitelist` in the zoo.cfg of all servers, and restart them one after the other. Is
    there no such line yet? `srvr,mntr,ruok,stat,conf` is enough for most. Confluent's image takes it as
    `KAFKA_OPTS=-Dzookeeper.4lw.commands.whitelist=...`.
- id: zk.exceeded_deadline
  contains: [Exceeded deadline by]
  pattern: Exceeded deadline by \d{4,}ms
  meaning: A client that is not written in Java stood still itself, and may have lost its session by that.
  advice: >-
    Its host slept, or had no CPU for it (`bdops check` on that host: HOST_PRESSURE), or a virtual machine was moved. A
    longer session timeout helps.
- id: zk.kazoo_timeout_error
  kind: harmless
  contains: [KazooTimeoutError]
  meaning: The answers take longer than a client written in Python waits for them.
  advice: >-
    No harm now and then: Patroni waits one second, and asks again. Often? Then see ZK_LATENCY: `bdops zk check`. If all
    is well there, look at that client's host and the network.
- id: zk.client_tries_ipv6_address
  contains: [Opening socket connection to server]
  pattern: Opening socket connection to server [^/\s]*/\[?[0-9a-f]+:[0-9a-f:]*:[^\n]*\n[^\n]*(have not heard|unreachable)
  meaning: A client tries an IPv6 address that it does not reach.
  advice: >-
    It takes the next address then, and loses a third of its session timeout or more at each start. Take the IPv6
    address out of DNS, or start the client with `-Djava.net.preferIPv4Stack=true`.
- id: zk.client_looks_servers_own_host
  contains: [Opening socket connection to server]
  pattern: 'Opening socket connection to server [^/\s]*/0\.0\.0\.0:'
  meaning: A client looks for the servers on its own host, at 0.0.0.0.
  advice: >-
    Do its addresses say `0.0.0.0`? Then write the servers' names there. If not, it is Curator 3, which takes the
    addresses from the `server.N` lines, where `;2181` means `0.0.0.0`: upgrade it to 4.0 or later.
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
  meaning: A client heard nothing from its server, and looks for another one.
  advice: >-
    `bdops zk check` says whether the servers are slow. Are they not? Then the client stood still: look at its garbage
    collection. Or the servers have new addresses (pods, new machines), and it calls the old ones, as clients before
    3.4.13 and 3.5.5 do: restart it.
- id: zk.client_zookeeper_runs_later_then
  contains: [because it's not resolvable]
  pattern: Unable to canonicalize address [^\n]*/<unresolved>:\d+ because it's not resolvable
  meaning: A client of ZooKeeper 3.4 runs with Java 14 or later, and then finds no server.
  advice: >-
    Run it with Java 11 or earlier, or take a release of the program with ZooKeeper 3.5 or later in it. The servers are
    well. If it has a later one already, `getent hosts NAME` does not find the name on its host.
- id: zk.client_many_files_connections_open
  contains: [dial tcp]
  pattern: dial tcp[^\n]*too many open files
  meaning: A client has as many files and connections open as its process may.
  advice: >-
    The servers are well. Restart that client, and see what it has open: `ls -l /proc/PID/fd`. Does the number grow?
    Then it does not close its connections. If not, raise its limit (`LimitNOFILE`).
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
  meaning: A client cannot resolve the name of a server.
  advice: >-
    On the client's host `getent hosts NAME` must find it. A pod has a name once it is ready. Does it find IPv6 alone?
    Then take `-Djava.net.preferIPv4Stack=true` out of the client's Java options.
- id: zk.server_refused_accept_client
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
  meaning: Nothing listens where a client looks for a server.
  advice: >-
    `bdops zk status` shows who is up. Are all? Then compare the client's addresses with `clientPort`: from another
    container or host a server is not at `localhost`.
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
  meaning: A server closed the connection of a client.
  advice: >-
    It has no quorum, or refuses that client, as one with too many connections or without TLS: `bdops zk check`, and the
    server's own log. Was the ensemble made anew, or set back? Then restart the client, which remembers the old data.
- id: zk.nothing_comes_back_address_which
  contains: [dial tcp]
  pattern: ailed to connect to [^\n]*dial tcp[^\n]*(i/o timeout|no route to host)
  meaning: Nothing comes back from the address at which a client looks for a server.
  advice: 'From the client''s host: `nc -vz HOST 2181`. A firewall or a security group drops it, or the host is down.'
- id: zk.timed_out_waiting_connection_state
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
  meaning: A program found no server in time, or none that it reaches.
  advice: >-
    `bdops zk check` says whether there is a quorum. Is there? Then compare the addresses that the program has with
    `clientPort`, and try each from its host: `nc -vz HOST 2181`. In a container `localhost` is the container itself.
    All open? Then raise its timeout for the first connection: for Kafka `zookeeper.connection.timeout.ms`, for Dubbo
    `?timeout=30000` behind the address.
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
  meaning: A client lost its server, or its session.
  advice: >-
    `bdops zk check` says whether there is a quorum, and whether a server refuses clients. If all is well, look at the
    client's addresses (`zookeeper.connect`), and at its own pauses. Many programs end by that on purpose: start them.
    One that does not come back by itself, as Solr at times, wants a restart.

# Clients that speak another protocol than the port: it takes their first four letters for a length.
protocols:
# 0x1503: an alert of TLS
- id: zk.client_without_tls_calls_port
  contains: [Packet len]
  pattern: Packet len ?3525\d{5}\b
  meaning: A client without TLS calls a port with TLS.
  advice: 'Give that client `clientPort`, or switch TLS on in it: for Kafka `zookeeper.ssl.client.enable`.'
- id: zk.client_calls_port_which_another
  contains: [Packet len]
  pattern: Packet len ?\d{9,}
  meaning: A client calls a port at which another program answers, not ZooKeeper.
  advice: >-
    Compare the addresses that this client has with `clientPort` of the servers. `echo srvr | nc HOST PORT` must tell a
    version of ZooKeeper.
- id: zk.somebody_calls_port_speaks
  kind: harmless
  contains: [Len error]
  pattern: (Len error |advertised length of )\d{9,}
  min_count: 20
  meaning: 'Somebody calls its port and speaks no ZooKeeper: a browser, a scanner, or a check over HTTP.'
  advice: No harm. Where a load balancer or monitoring does it, let it open the connection alone, or send `ruok`.

# What the scripts write that start a server, or ask for it, and what it says of itself at its start.
scripts:
- id: zk.purge_task_not_scheduled
  contains: [Purge task is not scheduled]
  meaning: It never removes its old snapshots and logs, until its disk is full.
  advice: >-
    Set `autopurge.purgeInterval=24` in the zoo.cfg of all servers, and restart them one after the other. It keeps the
    newest three (`autopurge.snapRetainCount`). No harm where another job removes them.
- id: zk.env_line
  contains: ['java.env: line']
  meaning: Its file `java.env` has an error, so that options in it are not set, such as the heap.
  advice: Correct the line that the log names, often a quote that is missing, and restart the server.
- id: zk.no_appenders_could_found
  contains: [No appenders could be found, StaticLoggerBinder, No SLF4J providers were found]
  meaning: It writes no log, as it finds no settings for one.
  advice: >-
    It runs all the same. Put `log4j.properties` (before 3.8) or `logback.xml` into the folder of zoo.cfg, and that
    folder on its class path, as `zkServer.sh` does. Then restart it.
- id: zk.file_null_true_call_failed
  contains: ['File(null,true) call failed']
  meaning: It cannot write its log file.
  advice: >-
    It runs all the same. `zookeeper.log.dir` (`ZOO_LOG_DIR`) must be a folder into which the service's user may write,
    and `zookeeper.log.file` a name in it. Then restart it.
- id: zk.zookeeper_instance_not_currently_serving
  contains: [This ZooKeeper instance is not currently serving requests]
  meaning: A server answers, and has no quorum.
  advice: >-
    `bdops zk check` says which of the others are missing, and why. Right after a start it takes some seconds, and until
    most of them have been started.
- id: zk.readiness_probe_failed
  kind: harmless
  contains: [Readiness probe failed, Startup probe failed]
  meaning: Its pod is not ready, as it has no quorum or has not joined yet.
  advice: >-
    No harm for a few minutes after a start. Does it stay so? Then `bdops zk check`. The headless Service of the servers
    needs `publishNotReadyAddresses: true`. Pods that wait for each other need a StatefulSet with `podManagementPolicy:
    Parallel`, which can only be set when it is made.
- id: zk.error_contacting_service_probably
  contains: [Error contacting service. It is probably not running]
  meaning: '`zkServer.sh status` had no answer: the server does not run, or has no quorum.'
  advice: '`bdops zk status` tells which. Servers of an ensemble say so too until most of them have been started.'

# What people ask about most, and what is no trouble: told of whole logs alone, after all else.
harmless:
- id: zk.unsuccessful_handshake_session
  contains: [Unsuccessful handshake with session]
  meaning: Somebody came to its port for TLS, and they could not agree on it.
  advice: >-
    No harm where it is a health check or a port scan, which say nothing. A client? The lines below name the reason. Has
    the CA been renewed? Then restart those that still have the old one: it is read at the start.
- id: zk.no_quorum_defined_config
  contains: [no quorum defined in config, only one server specified]
  meaning: It stands alone, as its zoo.cfg has no other server.
  advice: >-
    No harm if it is to be one server. If it is to be one of several, copy the dataDir of each: all have data of their
    own. Then write the same `server.N` lines into the zoo.cfg of all. Only one tree survives. Start the server with the
    right data first, with just enough empty ones for a quorum, and the rest once it leads: empty ones alone are a
    quorum without data.
- id: zk.epoch_not_found_creating_reasonable_default
  contains: [Epoch not found! Creating with a reasonable default of 0]
  meaning: It started with an empty dataDir, or with data from when it stood alone.
  advice: >-
    No harm for a new server, or one that stood alone. Else see that its disk is mounted, and that `dataDir` in zoo.cfg
    names the right folder: `bdops zk check` compares its data with that of the others.
- id: zk.consider_odd_number_servers
  contains: [consider an odd number of servers, No server failure will be tolerated]
  meaning: It has an even number of voters.
  advice: 'No harm. Four bear the loss of one, as three do; two bear none: add a third.'
- id: zk.not_attempt_authenticate_using_sasl
  contains: [Will not attempt to authenticate using SASL, No JAAS configuration section named]
  meaning: A client has no identity for SASL.
  advice: No harm, unless the servers ask for one. Then its JAAS file needs a section `Client`.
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
  meaning: A client closed its connection without a word.
  advice: No harm. With session 0x0 it is a health check (`ruok`, a port probe); else a program that ended.
- id: zk.dropped_if_server_mode
  contains: [will be dropped if server is in r-o mode]
  meaning: A client speaks the older protocol, which has no read-only mode.
  advice: 'No harm: clients that are not written in Java do.'
- id: zk.got_user_level_keeper
  contains: [Got user-level KeeperException]
  meaning: A client asked for what is not there, or is there already.
  advice: >-
    No harm to the server: clients ask so on purpose, Kafka at each start. Do they fill its disk? Set the logger
    `org.apache.zookeeper.server.PrepRequestProcessor` to WARN in logback.xml (log4j.properties before 3.8), and restart
    it.
- id: zk.processing_ruok_command
  contains: [Processing ruok command, Processing srvr command, Processing stat command, Processing mntr command]
  min_count: 20
  meaning: Somebody asks how it is.
  advice: >-
    No harm: monitoring does. For a shorter log set `NIOServerCnxn` and `NIOServerCnxnFactory` of
    `org.apache.zookeeper.server` to WARN in log4j.properties or logback.xml.
- id: zk.zookeeper_server_not_running
  contains:
  - ZooKeeperServer not running
  - Zookeeper server is not running
  - CnxnChannelHandler.channelActive
  - zkServer" is null
  - 'IOException: ZK down'
  meaning: Clients came while it had no quorum.
  advice: 'No harm if it serves by now: `bdops zk status`.'
# What fails in TLS has a line of its own.
- id: zk.reading_writing_challenge
  contains: [Exception reading or writing challenge, Initial message parsing error, is not FOLLOWERINFO or OBSERVERINFO]
  pattern:
  - Exception reading or writing challenge(?!{THROWN}SSL)
  - Initial message parsing error
  - is not FOLLOWERINFO or OBSERVERINFO
  meaning: Somebody calls a port that is for the other servers (2888 or 3888), and is none.
  advice: >-
    No harm where all servers are in step: `bdops zk status`. Health checks of a load balancer and port scans do that:
    let them call 2181 alone.
- id: zk.lower_bits_rolled_over
  contains: [lower 32 bits have rolled over]
  meaning: It gave up the lead, as the numbers for its writes were used up.
  advice: >-
    No harm: another one is elected, and clients with short timeouts lose their sessions. It comes every 4,294,967,295
    writes. ZK_ZXID_ROLLOVER warns before: restart the leader at a quiet time then.
- id: zk.does_not_match_peer_type
  contains: [doesn't match peerType]
  meaning: It takes part as its `server.N` line says, and not as `peerType` does.
  advice: >-
    No harm: the line counts. Correct `peerType` in its zoo.cfg, or take it out: only releases before 3.5 need it.
- id: zk.new_config_event_received
  contains: [New config event received, Invalid config event received]
  meaning: A client has taken the servers' addresses from the ensemble itself, as newer releases of Curator do.
  advice: >-
    No harm where the client reaches the names in the `server.N` lines. Does it not, as from outside of Kubernetes or
    Docker? Then it loses its servers: build it with `.ensembleTracker(false)` (Curator 5). `Invalid` in the line: the
    `server.N` lines have no client port, and the client keeps the addresses that it has.
- id: zk.got_zxid
  contains: [Got zxid 0x]
  meaning: It took its first write after an election.
  advice: 'No harm: the count starts anew with each leader. Many in a row? Then compare the servers: `bdops zk status`.'
- id: zk.problem_starting_admin_server
  contains: [Problem starting AdminServer]
  pattern: (?<!abnormally\n)^[^\n]*Problem starting AdminServer($| on address)
  meaning: It runs without its AdminServer, whose port is taken.
  advice: >-
    No harm in an ensemble: it serves all the same. One that stands alone ends. To have it, set `admin.serverPort` in
    zoo.cfg to a free port, and restart the server; to be rid of the message, `admin.enableServer=false`.
- id: zk.probably_expired
  contains: [exists, probably expired, for client]
  pattern: Invalid session 0x\w+ for client|exists, probably expired
  min_count: 20
  meaning: A client came back after its session had ended.
  advice: 'No harm: it gets a new one. Of many at once: look at ZK_LATENCY, and at the client''s own pauses.'
- id: zk.truncating_log_get_sync
  contains: [Truncating log to get in sync]
  meaning: It dropped writes that only it had, to be as the leader is.
  advice: >-
    No harm: nobody was told that these writes were done. Was the leader set back to an old disk or backup? Then they
    may count: compare the servers with `bdops zk status`.
- id: zk.relative_prepend
  contains: [is relative. Prepend]
  meaning: The path of its zoo.cfg, or of a folder in it, is not a full one.
  advice: >-
    No harm as long as it is always started from the same folder. Write full paths: else one day it starts without its
    data.
- id: zk.does_not_support_container_nodes
  contains: [doesn't support Container nodes]
  meaning: A client's Curator is newer than the ZooKeeper library beside it.
  advice: >-
    No harm: it makes other znodes instead, which stay when they are empty. With a library of 3.5 or later they go by
    themselves.
- id: zk.empty_context_path
  contains: [Empty contextPath, contextPath ends with]
  min_count: 5
  meaning: Its AdminServer writes warnings about its own settings.
  advice: 'No harm: each server says so at its start.'
- id: zk.server_cannot_find
  contains: [server can't find]
  pattern: server can't find \S*headless
  meaning: The operator's start script finds no other server, as none is ready yet.
  advice: >-
    No harm for the first pod. Of a later one: the headless Service needs `publishNotReadyAddresses: true`, and the pods
    must reach the cluster's DNS.
- id: zk.incorrect_password
  contains: [Incorrect password from]
  meaning: A client comes back with a session of other data.
  advice: >-
    No harm: it gets a new session. The ensemble was made anew or restored, or the client called another one before.
- id: zk.too_busy_snap
  contains: [Too busy to snap]
  meaning: A snapshot was due while it still wrote the last one.
  advice: >-
    No harm now and then. Often? Then raise `snapCount` (100000 unless it is set), or give dataDir a faster disk: each
    snapshot has all data.
- id: zk.too_many_concurrent_sync
  contains: [too many concurrent sync, too many concurrent snapshots]
  meaning: Many servers copy its data at once, and some have to wait.
  advice: 'No harm: they join one after the other.'
- id: zk.keeper_error_code_directory_not_empty
  contains:
  - KeeperErrorCode = Directory not empty
  - NotEmptyError
  - 'zk: node has children'
  - 'Exception: Not empty'
  - 'Node not empty: /'
  meaning: A client deletes a znode that still has children.
  advice: >-
    No harm: it stays. Are there new children again and again? Then a program with a session makes them. `bdops zk tree
    --root PATH` shows all that is below it. `zkCli.sh deleteall PATH` (3.4: `rmr`) removes it with all of that, and
    there is no way back.
- id: zk.keeper_error_code_session_moved
  contains: [KeeperErrorCode = Session moved, SessionMovedError, 'zk: session moved', Session moved to another server]
  meaning: A client went to another server while the first still had a request of it.
  advice: 'No harm: it asks again.'
- id: zk.keeper_error_code_bad_version
  contains: [KeeperErrorCode = BadVersion, 'zk: version conflict', BadVersionError, 'Exception: Bad version']
  meaning: Two clients wrote to one znode, and the later one was refused.
  advice: >-
    No harm: it reads again, and tries again. On and on? Then two programs think that they are the one in charge.
- id: zk.unexpected_causing_shutdown_sock_still_open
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
  meaning: Another server went away, or lost the connection.
  advice: >-
    No harm when it was restarted. Again and again: look at that server's own log and at the network; with a service
    mesh (Istio) set `quorumListenOnAllIPs=true` on all. Are all in step (`bdops zk status`)? Then a health check or a
    port scan calls 2888: let it call 2181 alone.
