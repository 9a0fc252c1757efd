# The messages of ZooKeeper's logs that bdops knows, a server's or a client's. `readings/log_texts.py` says how they are written.
#
# The texts are those of 3.4 to 3.9 (`QuorumPeer`, `QuorumPeerConfig`, `QuorumCnxManager`, `FastLeaderElection`, `Learner`,
# `Leader`, `NIOServerCnxnFactory`), and of the scripts and the Java that start them. Clients come over Netty, whose threads
# have `EventLoop` in their names. Other servers do not.
words:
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
ends:
- means: its `jute.maxbuffer` is 1 GiB or more, too large a number for releases before 3.8.5 and 3.9.3
  marks: Unreasonable length
  pattern: Unreasonable length = \d{1,5}\b
  advice: >-
    Its data is whole: delete nothing. Set `-Djute.maxbuffer` to 100 MB (`104857600`) on all servers, and start it
- &too_large
  means: it has to read a write that is larger than its `jute.maxbuffer`
  marks: Unreasonable length
  pattern: Unreasonable length = \d{6,8}\b(?!\n.*ClientCnxn)
  advice: >-
    Its data is whole: delete nothing. Start all servers with `-Djute.maxbuffer` well above the N of `Unreasonable
    length = N`
- means: it was killed, or its disk was full, while it wrote down a new epoch
  marks: [is older than the last zxid, is less than the current epoch, /currentEpoch, /acceptedEpoch]
  pattern: is older than the last zxid|is less than the current epoch|Found .* in \S*/(current|accepted)Epoch
  advice: '{REBUILD}'
  alone: >-
    {COPY_FIRST}. Then move the files `currentEpoch` and `acceptedEpoch` of its `version-2` away, and start it: it makes
    them anew from its last write
- means: it has logs of writes and no snapshot
  marks: No snapshot found, but there are log entries
  advice: '{REBUILD}'
  alone: >-
    {COPY_FIRST}. After an upgrade from 3.4 start it once with `snapshot.trust.empty=true` in zoo.cfg (3.5.7 or later),
    and take that line out again. If somebody removed its snapshots, put them back instead
- &full
  means: its disk is full
  marks: [No space left on device, Disk quota exceeded]
  advice: >-
    Give the disk of dataDir and dataLogDir room, or move the *oldest* files of `version-2` to another one, then start
    it. Leave the newest whole `snapshot.*`, the last `log.*` that begins before it, and all later files: else writes
    are lost. Delete none: the newest may be broken. Its text logs (zookeeper.out) may go. Is `autopurge.purgeInterval`
    not set? Set it to 24 on all servers, before the next one is full
- means: it cannot write to the folder of its zoo.cfg
  marks: Read-only file system
  pattern: (/conf/|\.cfg|java\.env|log4j|logback)[^\n]*Read-only file system
  advice: >-
    Kubernetes mounts a ConfigMap or a Secret for reading alone. Copy its files to an `emptyDir` in an init container,
    and mount that one instead
- &no_disk
  means: its disk takes no writes, or cannot be read
  marks: [Read-only file system, "EROFS:", Input/output error, Stale file handle]
  advice: >-
    Look at the disk, and at what its host says of it: `dmesg -T | tail`. Mend or replace it before you start the server
    again. Where the new disk is empty, give it its `myid`: it copies all from the leader
  alone: >-
    Look at the disk, and at what its host says of it: `dmesg -T | tail`. Copy what can still be read of its dataDir and
    dataLogDir before you mend or replace it
- &gap
  means: writes are missing in its log
  marks: cached out of order
  advice: '{REBUILD}. ZooKeeper 3.9.3 left such gaps, and 3.9.4 does not start with one: upgrade all servers'
  alone: >-
    {COPY_FIRST}. Then start them with the release that they had before, which does not look for gaps, and compare their
    znodes: `bdops zk status`
- means: a file of its data ends too early
  marks: [Unable to load database, 'Unexpected exception, exiting abnormally']
  pattern: (Unable to load database|Unexpected exception, exiting abnormally){THROWN}EOFException
  advice: >-
    Look for a newest `log.*` of 0 bytes in `version-2`. Move that one file away, and start it: nothing is lost. Is
    there none? {REBUILD}
  alone: >-
    Look for a newest `log.*` of 0 bytes in `version-2`. Move that one file away, and start it: nothing is lost. Is
    there none? {COPY_FIRST}
- means: the file with its members (`server.N` lines) is not there
  marks: ['dynamic: No such file or directory', 'Invalid config, exiting abnormally']
  pattern: '\.dynamic[.\w]*(: | \()No such file or directory'
  advice: >-
    Copy that file from another server: it is the same on all. Is it a pod of an operator? Then delete its
    PersistentVolumeClaim and the pod: it registers anew
  alone: Write the `server.N` lines of all servers to that file, and start it. Delete nothing
- means: its data has a write that its release does not know
  marks: Unsupported Txn with type
  advice: 'It ran with a newer release before: start it with that one again. Delete nothing'
- means: its script may not write the file `myid`
  marks: 'myid: Permission denied'
  advice: >-
    Give dataDir and dataLogDir to the service's user (`chown -R`), and start it. A pod needs `fsGroup` in its
    `securityContext`
- means: its dataDir has no file `myid`
  marks: myid file is missing
  advice: >-
    {OWN_ID}, or is new. One that has lost its data gets it too, and copies all from the leader
  alone: >-
    {OWN_ID}, or if the whole ensemble is new. An empty one waits until those with data serve: empty ones may be a
    quorum without data, and the others then lose theirs
- means: the file `myid` of its dataDir has no number in it
  marks: is not a number
  pattern: serverid .*is not a number
  advice: Write the N of its `server.N` line to `myid`, and nothing else
- means: there is no `server.N` line for its own id
  marks: not in the peer list
  advice: >-
    Compare `myid` in its dataDir with the `server.N` lines that it starts with, and correct the id or add its line. A
    server that was removed has lost that line. To add it again, write all `server.N` lines to a new file, set
    `dynamicConfigFile` to that file, start the server, and run `bdops zk members add`. Delete no data
- means: it has a `secureClientPort`, and does not use Netty, which TLS needs
  marks: SSL isn't supported in NIO
  advice: Add `serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory` to its zoo.cfg, and start it
- means: the port of its AdminServer is taken, 8080 unless it is set
  marks: Unable to start AdminServer
  advice: Set `admin.serverPort` in zoo.cfg to a free port, or `admin.enableServer=false`, and start it
- means: the port of its JMX, or of an agent in its Java, is taken
  marks: [Port already in use, processing of -javaagent failed, JMX connector server communication error]
  pattern: 'Port already in use: \d+|processing of -javaagent failed|JMX connector server comm'
  advice: >-
    Often another program was started with the same settings, such as `zkCli.sh`. Put `JMXPORT` and `-javaagent:` into
    `SERVER_JVMFLAGS`, which the server alone has, not into `JVMFLAGS`. Or set a free port. Is the port free? Then its
    host must know its own name: `getent hosts $(hostname)`
- means: the port of its metrics is taken, 7000 unless it is set
  marks: Cannot boot MetricsProvider
  pattern: Cannot boot MetricsProvider{THROWN}(Failed to bind|already in use)
  advice: Set `metricsProvider.httpPort` in zoo.cfg to a free port, and start it
- &no_address
  means: the address in its own `server.N` line, or `clientPortAddress`, is not one of its host
  marks: Cannot assign requested address
  advice: >-
    Behind NAT or with a cloud's public address: set `quorumListenOnAllIPs=true` in its zoo.cfg, and restart it. Else
    correct the address, or its `myid`: with the number of another server it takes that one's line
- means: one of its ports is taken
  marks: [Address already in use, MetricsProviderLifeCycleException, InvocationTargetException]
  # In an ensemble it runs on without its AdminServer: `harmless` has that.
  pattern: ['^(?!Caused by)[^\n]*Address already in use',
    '(MetricsProvider|InvocationTarget){THROWN}(Address already in use|Failed to bind)']
  advice: >-
    `ss -ltnp` on its host shows who has 2181, 2888, 3888, or 7000 for its metrics. Is it a ZooKeeper that serves
    (`bdops zk status`)? Then it runs already: start no second one. Is it an old process that serves no more? Stop that
    one first: two must not write to one dataDir
- means: its dataDir is no full path, so that it depends on where it is started
  marks: [Unable to create data directory, Unable to create snap]
  pattern: Unable to create (data|snap)\w* directory (?!/|[A-Za-z]:)\S
  advice: Write the full path of its folder to `dataDir` in zoo.cfg, the one in which its data is, and start it
- means: its start script is not executable
  marks: permission denied
  pattern: 'exec: [^\n]*\.sh\S* permission denied'
  advice: >-
    Make the script that the log names executable: `chmod +x`. Is it mounted from a ConfigMap? Then set `defaultMode:
    0755` there
- means: it may not write to its folders
  marks: [Cannot write to, Unable to create data directory, Unable to create snap, Permission denied, permission denied,
    AccessDeniedException, failed to change ownership, changing ownership of, 'writable] FAILED']
  pattern: [Cannot write to \w+ directory, Unable to create (data|snap)\w* directory, '[Pp]ermission denied',
    AccessDeniedException, failed to change ownership, changing ownership of, 'writable\] FAILED']
  advice: >-
    Somebody started it as another user, often root. Give dataDir, dataLogDir and the folder of its logs back to the
    service's user (`chown -R`), and start it. A pod needs `fsGroup` in its `securityContext`
- &no_file
  means: it cannot open a file of its data
  marks: 'FileNotFoundException: '
  # The reason is in the language of the host, so it is not looked for.
  pattern: 'FileNotFoundException: \S*version-2/\S+ \((?!No such|No space|Too many|Read-only|Input/output)'
  advice: >-
    The end of the line says why. Most often the folder has another owner or mode now: `ls -ld` on the `version-2`
    folders of dataDir and dataLogDir. Give them back to the service's user (`chown -R`, `chmod -R u+rwX`). Start it if
    it has ended. Delete nothing
- means: Docker does not let its Java start threads
  marks: pthread_create failed (EPERM)
  advice: >-
    Its memory is enough, whatever the next lines say. Update Docker to 20.10.10 or later: older ones refuse what newer
    images need. Until then start an older image. `--security-opt seccomp=unconfined` helps too, but takes away a
    protection
- &threads
  means: it may not start more threads
  marks: [unable to create new native thread, unable to create native thread]
  advice: >-
    Raise `TasksMax` in its systemd unit, `ulimit -u`, or the limit of processes of its container, and restart it. A
    larger heap makes it worse
- &no_room
  means: its host or its container has less free memory than its Java asks for
  marks: [Native memory allocation, "error='Cannot allocate memory'"]
  advice: >-
    See who has it: `free -m`, `ps aux --sort=-rss | head`. Add memory, or raise the limit of its container. A larger
    heap (`-Xmx`) makes it worse
- &no_memory
  means: it has too little memory
  marks: OutOfMemoryError
  # not `-XX:+ExitOnOutOfMemoryError`
  pattern: '(?<!On)OutOfMemoryError(?!: unable to create)'
  advice: >-
    Raise its heap (`-Xmx`) and the limit of its container together, and start it. `bdops zk tree --depth 2` shows what
    grew
- means: its start script calls `hostname`, which its image does not have
  marks: ['hostname: command not found', 'hostname: not found']
  advice: Write `$HOSTNAME` there instead of `hostname -s`, or take an image that has that program
- means: its image lacks a program that its probe or its start calls
  marks: executable file not found in $PATH
  advice: >-
    Is it the liveness probe? Then the server is well, and Kubernetes ends it all the same: let the probe call a script
    that the image has, by its full path. Is it the container's own command? Then it is the wrong image, or another
    version of it
- means: a liveness probe ended it, as it had no quorum or read its data
  marks: [Liveness probe failed, failed liveness probe]
  advice: >-
    Let the probe send `ruok` alone, which `4lw.commands.whitelist` in zoo.cfg must allow: `zkServer.sh status` and
    `mntr` fail at each election, and a server that is ended then keeps the others from a quorum. Readiness may ask for
    more. Give it time for its data: `initialDelaySeconds`, or a `startupProbe`. Is the answer to the probe empty at
    times? Then `nc` ends too early: `nc -q 2`
- means: 'it was killed from outside: as a rule as its host or its container had no memory left'
  marks: [exited (137), 'xit Code:', xit code 137, OOMKilled, status=9/KILL, OOM killer, Killed process]
  pattern: (exited \(137\)|xit [Cc]ode:? +137|OOMKilled|status=9/KILL|OOM killer|Killed process \d+ \(java\))
  advice: >-
    `dmesg -T | grep -i oom` on its host tells. Its limit must leave room beside the heap: set `-Xmx` to no more than
    two thirds of it. Nothing there? Then a health check killed it, or a stop that waited too little. Does it not start
    again? It was cut off while it wrote: its own log says what to do
- HOST_FILES
- &no_files
  means: it has as many files and connections open as its process may
  marks: Too many open files
  advice: >-
    Find the client that does not close its connections: `echo cons | nc HOST 2181`. Are all needed? Raise `LimitNOFILE`
    of the service, and restart it: at its limit a server cannot open its next log, and ends
- means: its JAAS file is not there, or has an error
  marks: No JAAS configuration section named 'Server'
  advice: >-
    The log names the file, and what is wrong below that. Let the service's user read it, and see that it has a section
    `Server`
- means: its JAAS file has no section for the server itself
  marks: [No JAAS configuration section named, specified JAAS configuration section]
  pattern: JAAS configuration section (named )?'(?!Client')\S+' (was found(?! in specified)|could not be found)
  advice: >-
    Write the section that the log names to the file of `-Djava.security.auth.login.config`: `Server` is for clients,
    `QuorumServer` and `QuorumLearner` are for the other servers. No login wanted? Take that option and `quorum.auth.*`
    out
- means: it cannot log in with the identity of its JAAS file
  marks: SASL configuration did not allow
  advice: >-
    Try its keytab on its host: `kinit -kt KEYTAB PRINCIPAL`. Look at the path and owner of the keytab, the KDC, and the
    clock
- means: its image, or its Java, is made for another processor
  marks: [exec format error, Exec format error, cannot execute binary, uncaught target signal]
  advice: >-
    `uname -m` on its host shows which one it has. Take the image for that: `aarch64` is `arm64`, `x86_64` is `amd64`
- means: its Java crashed
  marks: A fatal error has been detected by the Java
  advice: >-
    Start it again: its data is whole. `hs_err_pid*.log` in its working folder names the cause. SIGBUS is most often a
    full /tmp. If it crashes again, take the newest update of the same Java
- means: its Java is too old for it
  marks: UnsupportedClassVersionError
  advice: 'Start it with the Java that its release wants: 8 or later for ZooKeeper 3.5 to 3.9'
- means: its start script is not at the path from which it is started
  marks: ['zkServer.sh: No such file', 'zookeeper-server-start.sh: No such file']
  advice: >-
    The line has the path, often with the number of an older version. Correct it in the service's unit, or in the
    container's command. Take an image by its version, not `latest`
- means: its program is not there
  marks: Could not find or load main class
  advice: >-
    The package without `-bin` in its name has the source alone: install `apache-zookeeper-VERSION-bin`. In a container
    the image lacks its jars, or a volume hides them: try another tag. Its data are not at fault
- means: '`snapshot.*` and `log.*` are not in the folders where its zoo.cfg has them'
  marks: [ContentCheckException, directory has log files, directory has snapshot files]
  advice: >-
    Is `dataLogDir` new in zoo.cfg, or are the two swapped (3.4.11 did that by itself)? `snapshot.*` belongs into
    `version-2` of dataDir, `log.*` into that of dataLogDir. Move the files there, all of them, and delete none. Do two
    volumes lead to one folder? Give each its own
- means: it was told to commit another write than the next one it had, and ended itself
  marks: but next pending txn
  advice: 'Start it: it copies what it misses from the leader. Does it happen again? Then upgrade ZooKeeper'
- means: its image was started without a setting that it needs
  marks: /dub ensure
  pattern: /dub ensure\S* [^\]]*\] FAILED
  advice: >-
    Set the variable that the log names in the container's environment: `ZOOKEEPER_CLIENT_PORT` at least, and
    `ZOOKEEPER_SERVER_ID` for one of several
- means: its certificate was signed by an older CA than the one of its cluster now (Strimzi)
  marks: [No CA found. Thus exiting, No CA matching the server certificate]
  advice: >-
    Restart no other pod: it would not come back either. The operator makes the new certificates, and its own log says
    why it did not: then restart the operator. Did you replace the CA yourself? Then raise the annotation
    `strimzi.io/ca-cert-generation` of its Secret by one, and for a new key `strimzi.io/ca-key-generation` too
- means: its start script cannot write the file with its process id
  marks: [FAILED TO WRITE PID, 'zookeeper_server.pid: No such file']
  advice: >-
    The folder of `ZOOPIDFILE` is not there: the system empties /run at each start. Make it, and give it to the
    service's user. `RuntimeDirectory=zookeeper` in the service's unit has systemd make it each time
- means: its start script takes it for running
  marks: already running as process
  advice: >-
    Does `ps -p N` show ZooKeeper, with the N that the log names? Then it runs: `bdops zk status`. If not, remove the
    file `zookeeper_server.pid` in its dataDir, and start it
- means: its dataDir is not there
  marks: [fix the path or run initialize, automatic data directory creation is disabled]
  advice: >-
    Is the disk mounted, and does zoo.cfg name the right folder? Run `zkServer-initialize.sh` only for a server that is
    new
- means: there is no Java on its host, or not for its user
  marks: java could not be found in PATH
  advice: 'Install Java, or set `JAVA_HOME` for the service: in conf/java.env, or with `Environment=` in its unit'
- means: an agent that its Java is to load is not there
  marks: JAR manifest missing
  advice: >-
    Put the file that the log names there, and let the service's user read it; or take `-javaagent:` out of
    `SERVER_JVMFLAGS` or `JVMFLAGS`. ZooKeeper 3.6 and later tell Prometheus their metrics without one
- means: its Java does not accept an option that it is started with
  marks: [Unrecognized VM option, 'Unrecognized option:', Invalid maximum heap size, Invalid initial heap size,
    Initial heap size set to a larger, Conflicting collector combinations, Could not create the Java Virtual Machine]
  advice: >-
    Correct the option that the log names, or take it out, in `SERVER_JVMFLAGS` or `JVMFLAGS` (conf/java.env, the
    service's unit, the pod). Or start it with the Java that it had before
- means: it has writes that the leader does not have, and cannot take them back
  marks: [Not able to truncate the log, No log files found to truncate]
  advice: '{REBUILD}'
  alone: '{COPY_FIRST}'
- means: an ACL is missing in its data
  marks: [Failed to fetch acls, ACL not available for]
  advice: '{REBUILD}. Releases before 3.8.5 and 3.9.4 can lose ACLs: upgrade all servers'
  alone: '{COPY_FIRST}. Then start it with 3.8.5, 3.9.4 or later, which can often read such data'
- means: its data is damaged
  marks: [Unable to load database, invalid magic number, CRC check failed, Not able to find valid snapshots,
    Failed to process transaction]
  advice: '{REBUILD}'
  alone: '{COPY_FIRST}. `bdops zk snapshot restore` loses what was written since the snapshot'
- means: there is no zoo.cfg where it looks for it
  marks: ['cfg: No such file or directory', cfg file is missing, properties file is missing, "sed: can't read"]
  pattern: ['cfg: No such file or directory', cfg file is missing, properties file is missing,
    "sed: can't read \\S*conf"]
  advice: >-
    Put it at the path that the log names, readable for the service's user. Or start the server with the folder in which
    it is: `zkServer.sh --config FOLDER start`, or `ZOOCFGDIR` in a container
- means: a port in its `server.N` lines is no number
  marks: 'Address unresolved:'
  advice: >-
    The names are right, whatever the message says. Look at the end of that `server.N` line for a comment, a quote, or a
    variable that nobody filled in. Each is `HOST:2888:3888`, and `;2181` may follow
- means: the library for its metrics is not there
  marks: metrics provider class was not found
  advice: >-
    `zookeeper-prometheus-metrics-VERSION.jar` must be in its `lib` folder, with the version of its ZooKeeper. Kafka's
    package does not have it. Or take `metricsProvider.className` out of zoo.cfg: then it runs without these metrics
- means: its id (`myid`) is too large for znodes with a lifetime (TTL)
  marks: Server ID is too large
  advice: >-
    With `extendedTypesEnabled=true` no `myid` may be above 254. Give this server a lower one, in `myid` and in the
    `server.N` lines of all. Take the setting out only if it is new: without it a server deletes all znodes with a
    lifetime
- means: its start script on Windows finds no Java, or has too long a command
  marks: [volume label syntax is incorrect, The input line is too long]
  advice: >-
    Write `JAVA_HOME` without quotes and without `\bin` at its end. `The input line is too long`? Then move the program
    to a short path, such as `C:\kafka`
- means: its zoo.cfg has an error
  marks: Invalid config, exiting abnormally
  pattern: Invalid config, exiting abnormally{DEEPEST}{ON_CONSOLE}
  advice: >-
    The last exception below `Invalid config` in its log names the setting or the value. Correct it in zoo.cfg, or add
    it, and start the server
- TINY_HEAP
- CGROUPS
- means: it was ended while it wrote a snapshot, which is broken
  marks: [nvalid snapshot, problem reading snap file]
  advice: >-
    It starts from an older one by itself: remove none. Does it end again and again without an error? Then something
    ends it before it has read its data (exit code 137 or 143): give the pod's liveness probe, or `TimeoutStartSec` of
    systemd, more time
- means: its image does not understand `ZOO_SERVERS`
  marks: should follow the next syntax
  advice: >-
    Write `HOST:2888:3888` for each server, and `::N` after it for all of them or for none. Older Bitnami images take no
    address of IPv6, and no N above 9
- means: a setting of its image is missing or wrong, as the line says (Bitnami)
  marks: 'ERROR ==>'
  advice: >-
    Correct that variable in the container's environment. `ALLOW_ANONYMOUS_LOGIN=yes` lets everybody in who reaches the
    port
- means: systemd knows no service of that name
  marks: [service not found, service could not be found]
  pattern: 'Unit \S*(zoo|kafka)\S*\.service (could )?not (be )?found'
  advice: >-
    `systemctl list-unit-files | grep -i zoo` shows its name: `zookeeper` (on Debian from the package `zookeeperd`),
    `zookeeper-server` (Bigtop, Ambari), `confluent-zookeeper`. None there? A ZooKeeper that was unpacked by hand has no
    unit: write one
- means: systemd could not start it, or does not know its process
  marks: [because of unavailable resources, with result 'resources', 'Result: resources', with result 'protocol',
    Failed to load environment files, status=203/EXEC, status=217/USER, 'Reason: Invalid argument', bad-setting,
    path is not absolute]
  advice: >-
    Its unit names something that is not there: the file with its process id (`PIDFile=`), a file of settings, its user
    or its program, which needs its full path. `journalctl -u SERVICE` says which. Does a ZooKeeper run all the same?
    Then somebody started it by hand: ask `bdops zk can-stop NODE` before you stop it
- means: it cannot use the folders of its data
  marks: Unable to access datadir
  advice: >-
    `ls -ld` on dataDir and dataLogDir: they must be there, on their own disk, and belong to the service's user (`chown
    -R`). A pod needs `fsGroup` in its `securityContext`
- means: it ended as a name does not resolve on its host
  marks: [exiting abnormally, Severe unrecoverable error]
  pattern: (exiting abnormally|Severe unrecoverable error){THROWN}(?P<said>UnknownHostException|Unresolved ?[aA]ddress)
  advice: >-
    On its host `getent hosts NAME` must find what `hostname` prints, and the names in its own `server.N` line and in
    `clientPortAddress`. Mend DNS, /etc/hosts or the name, and start it
- means: it ended by an error that bdops does not know
  key: unknown
  system: zk
  marks: [exiting abnormally, Severe unrecoverable error]
  pattern: (exiting abnormally|Severe unrecoverable error){DEEPEST}{ON_CONSOLE}
  advice: >-
    Start it again. Does it end again? Then look for that error among the known ones of ZooKeeper, and upgrade it.
    Delete no data: nothing says that it is damaged
- STOPPED
- means: it ended, and these lines do not say why
  marks: [FAILED TO START, SERVER DID NOT START, repeated too quickly, entered failed state, "with result 'exit-code'",
    'exited: zookeeper (exit status', 'start: Job failed to start', zookeeper was unmonitored after,
    because the control process exited]
  advice: >-
    Its own log does: the newest `zookeeper*.log`, else `.out`, in `ZOO_LOG_DIR`, often /var/log/zookeeper. `bdops zk
    log FILE` explains it. `zkServer.sh start-foreground`, as the service's user, shows it too

# Why one that runs finds no quorum, the surest first.
not_joining:
- *too_large
- *full
- *no_disk
- *no_file
- *gap
- *threads
- *no_memory
- *no_address
- CGROUPS
- means: it gave up listening on its election port, and can join no quorum any more
  marks: [leaving the listener thread, Leaving listener thread]
  advice: >-
    Its own name did not resolve when it started, or the port was taken. Restart it.
    `-Dzookeeper.electionPortBindRetry=0` (3.5.6 or later) lets it try for ever
- means: it cannot listen on its election port, as its own name does not resolve
  marks: Exception while listening
  pattern: Exception while listening{THROWN}(unresolved|Unresolved|UnknownHost)
  advice: >-
    On its own host `getent hosts NAME` must find the name in its own `server.N` line before it starts. On Kubernetes
    the headless Service needs `publishNotReadyAddresses: true`. Then restart it
- means: it knows a newer epoch than the server that leads
  marks: [is less than accepted epoch, Epoch of leader is lower]
  advice: >-
    Delete nothing yet: the others may have lost data, or were set back to an old disk. Compare the newest `snapshot.*`
    and `log.*` of `version-2` on all servers, and copy them. Where those of the others are the right ones, stop this
    server, move its `version-2` folders away, and start it
- means: the others have a leader, or a voter, that is not among its own `server.N` lines
  marks: [Couldn't find the leader with id, Ignoring notification for non-cluster member, from non-quorum member]
  times: 3
  advice: >-
    Compare the `server.N` lines of all servers, also in `zoo.cfg.dynamic*`. Do the others agree? Then write theirs to
    this one, and restart it. Was the server with that number taken out on purpose? Then it still runs: stop that one
- means: it leads, and another server has newer writes or newer members
  marks: Follower is ahead of the leader
  advice: >-
    Delete nothing. Was this one set back to an old disk or backup? Then stop it, so that the other one can lead. If
    not, compare the newest files of `version-2` on all servers
- means: a certificate has expired
  marks: &expired [CertificateExpiredException, validity check failed, certificate_expired]
  pattern: '{OF_SERVERS}(CertificateExpiredException|validity check failed|certificate_expired)'
  advice: 'Renew the certificates of all servers, and restart them one after the other: each reads its own at its start'
- &own_store
  means: it cannot read its own keystore or truststore
  marks: [X509Exception, store file type from file name, Keystore was tampered with]
  pattern: '(X509Exception|store file type from file name|Keystore was tampered with){DEEPEST}'
  advice: >-
    The log names the reason: the path, the password, or the type, which is taken from the ending (`.jks`, `.p12`,
    `.pem`). `keytool -list -keystore FILE` shows whether the service's user can read it. Correct that, then restart the
    server
- means: another server calls it without TLS, and it asks for TLS (`sslQuorum`)
  marks: Blocked insecure connection
  pattern: '{THROWN}Blocked insecure connection'
  advice: >-
    `sslQuorum` must be the same on all servers. To switch it on without an outage, restart them one after the other,
    three times: first all with `portUnification=true`, then all with `sslQuorum=true` too, then all without
    `portUnification`
- means: the certificate of another server has neither its name nor its address
  marks: [Failed to verify hostname, Failed to verify both host, reverse lookup is disabled, No subject alternative,
    No name matching, of the subject alternative names, common name of the certificate subject]
  pattern: '{OF_SERVERS}(Failed to verify hostname|Failed to verify both host|reverse lookup is disabled|No subject alternative|No name matching|of the subject alternative names|common name of the certificate subject)'
  advice: >-
    {LOOKED_UP}. Until then `ssl.quorum.hostnameVerification=false` in the zoo.cfg of all lets them join: who signed a
    certificate is still checked
- means: it and the others do not accept each other's certificates
  marks: [SSLHandshakeException, SSLException]
  pattern: '{OF_SERVERS}(SSLHandshakeException|SSLException)'
  advice: >-
    Compare keystore and truststore of all servers, and the names in the certificates with the `server.N` lines.
    `sslQuorum` must be alike on all; to switch it on under load, set `portUnification=true` first
- means: another server logs in with a host's name that is not in the `server.N` lines (Kerberos)
  marks: is not authorized to connect
  advice: >-
    Principals are `NAME/HOST@REALM`. That HOST must be written alike in the `server.N` lines of all servers: names, not
    addresses
- means: 'it sends the others no password (`quorum.auth`): from 3.9.4 on FIPS mode, which is the default, forbids it'
  marks: [because FIPS mode is enabled, FIPS mode may be blocking]
  pattern: QuorumLearner will not use DIGEST-MD5|FIPS mode may be blocking
  advice: >-
    Upgrade no further server yet. Set `-Dzookeeper.fips-mode=false` in the Java options of all servers, and restart
    them one after the other. Or change `quorum.auth` to Kerberos
- means: another server does not log in to it (`quorum.auth`)
  marks: Learner not trying
  pattern: '{THROWN}Learner not trying'
  advice: >-
    Is it an observer with a lower id than the voters? Before 3.8.5 and 3.9.4 these do not log in to it: upgrade them,
    or give it an id above theirs. Else set `quorum.auth.learnerRequireSasl=true` on all servers
- means: it and the others refuse each other's identity (`quorum.auth`)
  marks: [Failed to authenticate using SASL, Authentication failed against server addr,
    failed to authenticate quorum learner]
  advice: >-
    Compare the `quorum.auth.*` settings and the JAAS sections `QuorumServer` and `QuorumLearner` of all servers. With
    Kerberos look at the keytabs and clocks too
- means: another server calls itself by the same id
  marks: server with our own ID
  advice: >-
    Compare the file `myid` in the dataDir of all servers: each must have the N of its own `server.N` line. Has one of
    them `0.0.0.0` in its own line? Then write its real address there
- means: an IPv6 address in its `server.N` lines is taken for a name
  marks: [Cannot open channel, Failed to resolve address]
  pattern: '(Cannot open channel|Failed to resolve address)[^\n]*\n[^\n]*UnknownHostException: [0-9a-fA-F]{1,4}$'
  advice: >-
    Write each IPv6 address in brackets, `server.1=[2001:db8::1]:2888:3888`, in the zoo.cfg of all servers, and restart
    them
- means: the name of another server does not resolve on its host
  marks: [Cannot open channel, Failed to resolve address]
  pattern: '{CHANNEL}(UnknownHost|Unresolved|unresolved|Name or service not known)|Failed to resolve address'
  others_run: true
  advice: >-
    Does its host know the name by now (`getent hosts NAME`)? Then it was started before the network was up: restart it,
    and write `After=network-online.target` and `Wants=network-online.target` into the service's unit. If not, mend DNS
    or /etc/hosts. On Kubernetes the headless Service needs `publishNotReadyAddresses: true`, as no pod is ready before
    there is a quorum
- means: it does not reach another server on its election port
  marks: Cannot open channel
  pattern: '{CHANNEL}(NoRoute|No route|[Tt]imed? ?out|Timeout)'
  others_run: true
  advice: >-
    Open 2888 and 3888 between all servers. Did the other one get a new address (a pod, a new machine)? Then restart
    this one, which remembers the old one. Do elections take minutes while a host is away? Releases before 3.5.8 and
    3.6.1 wait for it each time: upgrade, or set `-Dzookeeper.cnxTimeout=500` (ms) on all
- means: another server refuses it on its election port
  marks: Cannot open channel
  # with TLS it was reached
  pattern: Cannot open channel(?!.*SSL).*$(?!\n.*SSL)
  others_run: true
  advice: >-
    Is the server with that number up? If so, it listens elsewhere: `ss -ltn` on its host must show the port that the
    line ends with (3888 by default). Another port there? Then the `server.N` lines differ: make them the same on all,
    and restart who had others. It must be on an address that the others reach, not on 127.0.0.1 or 127.0.1.1
    (/etc/hosts). With a service mesh (Istio) set `quorumListenOnAllIPs=true` on all
- &cut_off
  means: it waited too long for the leader, and gave up
  marks: [Exception when following the leader, Exception when observing the leader]
  pattern: Exception when (following|observing) the leader{THROWN}([Tt]imed out|Timeout)
  advice: >-
    Was it following already? Then look at the network to the leader (`ping`, `ip -s link`), and at the leader's disk
    and garbage collection. Does it happen while it joins? Then there is much to copy: `bdops zk status` shows how much.
    Raise `initLimit` and `syncLimit` in the zoo.cfg of all servers to give it more time, and restart them, the leader
    last. Ask `bdops zk can-stop NODE` before each: while this one is out, a restart of another may be an outage
# Once is a leader that was restarted.
- <<: *cut_off
  pattern: Exception when (following|observing) the leader{THROWN}EOFException
  times: 4
  means: the leader closes the connection to it
  advice: >-
    No harm where that server was restarted, or another one was elected. Again and again? Then this one does not copy
    its data in time: raise `initLimit` and `syncLimit` in the zoo.cfg of all servers, and restart them, the leader last
- means: it knows who leads, and does not reach that server's port 2888
  marks: [Exception when following the leader, Exception when observing the leader, ', connecting to']
  pattern: (Exception when (following|observing) the leader|tries=\d.*,
    connecting to){THROWN}(ConnectException|NoRoute|refused|Failed connect|connect timed out)
  times: 3
  others_run: true
  advice: >-
    On the leader's host `ss -ltn` must show 2888 on an address that the others reach, not on 127.0.0.1 or 127.0.1.1
    (/etc/hosts). Is it there? Then open 2888 in the firewall between all servers
- means: it was elected, and its followers do not get all of its data in time
  marks: [Waiting for a quorum of followers, Timeout while waiting for NEWLEADER, Enough followers present]
  advice: >-
    Raise `initLimit` in the zoo.cfg of all servers, and restart them: twice as long as the largest `snapshot.*` takes
    to be read and sent. Delete nothing
- means: it was elected, and cannot listen at its own address
  marks: [Leader failed to initialize any, Couldn't bind to]
  advice: >-
    On its own host the name in its `server.N` line must be one of that host's addresses: `getent hosts NAME`. Behind
    NAT or a Service set `quorumListenOnAllIPs=true`. Then restart it
- means: the thread that votes ended by an error, and the process runs on without it
  key: unknown
  system: zk
  marks: Exception occurred from thread QuorumPeer[
  pattern: 'Exception occurred from thread QuorumPeer\[{DEEPEST}'
  over: Reading configuration from
  advice: >-
    It joins no quorum until it is started anew. The line names the cause: mend that, and restart its service. After an
    OutOfMemoryError raise its heap (`-Xmx`) first. Delete no data
- means: it was elected, and too few servers came to follow it
  marks: Timeout while waiting for epoch
  advice: >-
    Open 2888 between all servers: elections go over 3888, and all else over 2888. Look at the logs of the others too
- means: it waits for servers with a higher id to call it back, and they do not
  marks: Have smaller server identifier
  times: 3
  others_run: true
  advice: >-
    From those, try its election port: `nc -vz HOST 3888`. Did its address change? Then they remember the old one:
    restart them, the leader last. Without a spare voter each such restart is a short outage. Is its own `server.N` line
    `0.0.0.0`? Then write its real address there instead, and restart it alone
- means: it finds no majority for a leader
  marks: Notification time out
  # It doubles from 400 ms to a minute.
  pattern: 'Notification time out: \d{5}'
  others_run: true
  advice: >-
    Are most of the servers up? Then some do not reach each other: try 2888 and 3888 of each from each, `nc -vz HOST
    3888`. All must have the same `server.N` lines, and a `myid` of their own: `bdops zk config`

# What a server that serves refuses, the worst first.
refusing:
- CONNTRACK
- FULL_COLLECTIONS
- means: it refuses connections of a client that has too many
  marks: Too many connections from
  advice: >-
    Find the program on the client named that opens connections and does not close them: `ss -tnp dport = :2181` there.
    Are all of them needed? Raise `maxClientCnxns` in zoo.cfg, then `bdops zk restart`
- means: it refuses connections, as it has as many as `maxCnxns` allows
  marks: Too many connections
  pattern: Too many connections (max allowed|\d+ - max is)
  advice: >-
    Look which clients have them: `bdops zk status` shows how many there are on each server. Are all of them needed?
    Raise `maxCnxns`, then `bdops zk restart`
- HOST_FILES
- *no_files
- means: it could not write down its new members, and will start with the old ones
  marks: [Error writing next dynamic config file, Error closing file]
  pattern: Error writing next dynamic config file|Error closing file(?! iterator)
  advice: >-
    Let the service's user write to the folder of its zoo.cfg, and see that its disk has room. Then restart it alone: it
    takes the members from the leader
- means: its `jute.maxbuffer` is so low that it cuts off small requests
  marks: Len error
  pattern: (Len error |advertised length of )\d{1,5}\b
  times: 3
  advice: >-
    `-Djute.maxbuffer` counts bytes, and is 1048575 unless it is set. Is it too low by mistake? Then raise it alike on
    all servers and clients, and restart them one by one. If it is meant, that client must send less
- means: it cuts off a client that sends more than `jute.maxbuffer`
  marks: Len error
  # Nine digits and more are the first letters of HTTP or TLS: `protocols` has these.
  pattern: (Len error |advertised length of )\d{6,8}\b
  times: 3
  advice: >-
    Find the znode that grows, and what writes it: `bdops zk tree --depth 3`. Is none large? Then it is many writes in
    one request, or a client that sets all its watches anew when it connects again: upgrade a Java client older than
    3.4.7 (ZOOKEEPER-706). To gain time, raise `-Djute.maxbuffer` alike on all servers and clients, and restart them
- *own_store
- means: the server does not accept the certificate of this client (it is a client's log)
  marks: ClientCnxnSocketNetty
  pattern: 'ClientCnxnSocketNetty{THROWN}(?P<line>Received fatal alert: (certificate_(?!req)|bad_cert|unknown_ca))'
  advice: >-
    Was it renewed? Then restart the client, which reads it at its start. Else the servers' truststore needs the CA that
    signed it (`ssl.trustStore.location` in zoo.cfg)
- means: this client does not accept the certificate of the server (it is a client's log)
  marks: ClientCnxnSocketNetty
  pattern: 'ClientCnxnSocketNetty{THROWN}(?P<line>PKIX path|No subject alternative|No name matching|Failed to verify)'
  advice: >-
    Its truststore (`zookeeper.ssl.trustStore.location`) needs the CA that signed the servers' certificates. These must
    have the names by which the client calls them, and none may have expired. Then restart the client
- means: a certificate has expired, its own or a client's
  marks: *expired
  times: 3
  advice: >-
    `openssl s_client -connect HOST:PORT </dev/null | openssl x509 -noout -dates` shows its own. Renew what has expired,
    and restart what uses it: it is read at the start
- means: a client without TLS calls its port for TLS
  marks: not an SSL/TLS record
  # A client begins with the length of its first message; a probe with `ruok` or `GET`.
  pattern: 'not an SSL/TLS record: 0000'
  times: 3
  advice: >-
    Give that client `clientPort`, or TLS: `zookeeper.client.secure=true`,
    `zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty` and a truststore. For Kafka it is
    `zookeeper.ssl.client.enable`
- means: it refuses a client whose certificate has neither its name nor its address
  marks: [Failed to verify hostname, Failed to verify both host]
  pattern: [EventLoop.*Failed to verify hostname, Failed to verify hostname.*EventLoop,
    ^Caused by.*Failed to verify both host]
  times: 3
  advice: >-
    {LOOKED_UP}. Until then `ssl.hostnameVerification=false` in the zoo.cfg of the servers lets it in: who signed a
    certificate is still checked
- means: it refuses a client that shows no certificate
  marks: [Empty client certificate chain, null cert chain, No certificate chain available,
    'fatal alert: certificate_required']
  times: 3
  advice: >-
    Give that client a keystore (`zookeeper.ssl.keyStore.location`). Is no client to need a certificate, and does no ACL
    name one (`x509`)? Then set `ssl.clientAuth=none` in zoo.cfg, and restart: from then on none is asked for
- means: a client and the server have no version of TLS, or no cipher, in common
  marks: ['fatal alert: handshake_failure', 'fatal alert: protocol_version', no cipher suites in common,
    is not accepted by client preferences, No appropriate protocol]
  pattern: '(DecoderException|ClientCnxn).*(fatal alert: (handshake_f|protocol_v)|no cipher suites|not accepted by client|No
    appropriate protocol)'
  times: 3
  advice: >-
    Is one of them much older? Upgrade its Java. Else compare `ssl.enabledProtocols` and `ssl.ciphersuites` in zoo.cfg
    with what the client may use. A keystore without a private key has the same effect: `keytool -list -keystore FILE`
    must show a `PrivateKeyEntry`
- means: it does not accept the certificate of a client
  marks: [Failed to trust certificate, PKIX path]
  pattern: Failed to trust certificate|DecoderException.*PKIX path
  times: 3
  advice: >-
    Is it a client of yours? Then put the CA that signed its certificate into the servers' truststore
    (`ssl.trustStore.location` in zoo.cfg), and restart them one after the other
- means: a client does not accept its certificate
  marks: Received fatal alert
  pattern: 'DecoderException.*Received fatal alert: (certificate_unknown|bad_certificate|unknown_ca|decrypt)'
  times: 3
  advice: >-
    Look at the client, whose log says why: its truststore needs the CA that signed the server's certificate, and that
    certificate the name by which the client calls the server
- means: it does not accept the login of a client (SASL)
  marks: [failed to SASL authenticate, DIGEST-MD5 authenticateable users, No password found for user,
    due to SASL authentication failure, server requires client SASL, any of the expected authentication scheme]
  pattern: [failed to SASL authenticate, DIGEST-MD5 authenticateable users, 'No password found for user: (?!null)',
    due to SASL authentication failure, server requires client SASL, any of the expected authentication scheme]
  times: 3
  advice: >-
    The log names the client and the reason. With passwords: the client's JAAS section `Client` needs a `username`, and
    the password that the server has for it as `user_NAME` in its section `Server`. With Kerberos: look at the client's
    keytab, and at both clocks
- means: 'the server refuses passwords: from 3.9.6 on FIPS mode, which is the default, forbids DIGEST-MD5'
  marks: SaslServer will not use DIGEST-MD5
  advice: Set `-Dzookeeper.fips-mode=false` in the Java options of all servers and restart them, or change to Kerberos
- means: a client wants to log in (SASL), and this server takes no logins
  marks: [cnxn.saslServer is null, SaslServer failed to initialize, SaslServer is null]
  times: 3
  advice: >-
    For logins its JAAS file needs a section `Server`, and its zoo.cfg
    `authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider`. Then restart it. Without logins
    start the client with `-Dzookeeper.sasl.client=false`. From 3.9.6 on, DIGEST-MD5 also needs
    `-Dzookeeper.fips-mode=false` on the server
- means: a client logs in, or sets an ACL, with a scheme that it does not know
  marks: [No authentication provider for scheme, Missing AuthenticationProvider for]
  advice: >-
    The log names the scheme. For `sasl` add
    `authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider` to the zoo.cfg of all servers, and
    restart them one after the other
- means: its Kerberos ticket is not renewed any more, so that new logins fail once it ends
  marks: [xiting refresh thread, refresh thread exiting now, Could not refresh TGT for, cannot be renewed beyond]
  advice: >-
    See first that it can log in, else it does not start again: `kinit -kt KEYTAB PRINCIPAL` on its host. Then restart
    it. With a keytab in its JAAS section (`useKeyTab=true`, `useTicketCache=false`) it logs in anew by itself. Does it
    have one? Then the KDC did not answer, or the clocks differ: `chronyc tracking`
- means: it cannot remove old snapshots and logs
  marks: Error occurred while purging
  advice: >-
    The line below says why. Most often files of `version-2` belong to another user: give them back to the service's
    user (`chown -R`). It tries again by itself, after `autopurge.purgeInterval` hours
- means: its data differ from those of the leader
  marks: First digest mismatch on txn
  advice: >-
    See ZK_DATA_DIFFERS, which compares the servers. Does it name this one, and are all others in step? Then stop it,
    move its `version-2` folders away, and start it
- means: it refuses large requests, as it has more of them than `largeRequestMaxBytes` allows
  marks: Rejecting large request
  times: 3
  advice: >-
    Find who writes so much at once: `bdops zk tree --depth 3`. Are these needed? Raise `largeRequestMaxBytes` in the
    zoo.cfg of all servers, and restart them
- *threads
- means: it ran out of memory, or a part of it ended by an error, and it runs on without
  marks: [OutOfMemoryError, ',main] died', Exception occurred from thread]
  # A port scan may end the thread that answers it.
  pattern: '(?<!On)OutOfMemoryError(?!: unable to create)|,main\] died|Exception occurred from thread (?!LearnerHandler)'
  advice: >-
    Restart it: `bdops zk restart NODE` waits until that is safe. After an OutOfMemoryError raise its heap (`-Xmx`) and
    the limit of its container first. Many clients that ask for much at once need more too
- means: it led, and lost its followers
  marks: Not sufficient followers synced
  times: 3
  advice: >-
    Each time is an outage for all clients. Look at ZK_LATENCY, at the garbage collection and the disks of the
    followers, and at the network between them. To gain time, raise `syncLimit`
- means: it leads, and cut off a follower that was silent for `syncLimit` ticks
  marks: [while sock still open, Unexpected exception in LearnerHandler]
  pattern: (while sock still open|Unexpected exception in LearnerHandler){THROWN}SocketTimeoutException
  times: 3
  advice: >-
    Look at that follower's host: garbage collection, swap, the disk, and the network to the leader. To gain time, raise
    `syncLimit` in the zoo.cfg of all servers, and restart them, the leader last
- means: it leads, and cuts off followers that take too long for a write
  marks: due to transaction timeout
  times: 3
  advice: >-
    Look at the disk of that follower: ZK_LATENCY counts its slow writes. To gain time, raise `syncLimit` in the zoo.cfg
    of all servers, and restart them, the leader last
- means: it refuses a client that has seen later writes than this ensemble has
  marks: Refusing session
  pattern: Refusing session[^\n]*has seen zxid 0x[0-9a-f]+
  times: 3
  advice: >-
    Was the ensemble's data made anew or restored? Then restart that client, which remembers the old. If nobody did
    that, data was lost: stop nothing, and compare the servers: `bdops zk status`
- means: it does not understand a newer server, which therefore does not join
  marks: unrecognized protocol version -65535
  times: 3
  advice: >-
    Set `multiAddress.enabled=false` in the zoo.cfg of the servers with 3.6 or later, and restart those, until all have
    been upgraded
- means: it stood still for ten seconds and more, and clients lost their sessions
  marks: Detected pause in JVM
  pattern: WARN[^\n]*Detected pause in JVM
  advice: >-
    Look at its garbage collection (`-Xlog:gc`), at swap, and whether a virtual machine was moved. The heap must fit
    into the memory that it has
- means: its disk kept a write waiting for four seconds and more, long enough to lose sessions or the leader
  marks: fsync-ing the write ahead log
  # Two ticks: the shortest session, and `syncLimit` of the Docker image.
  pattern: fsync-ing the write ahead log[^\n]* took ([4-9]\d{3}|\d{5,})ms
  advice: '{OWN_DISK}'
- means: a client with TLS calls its port without TLS
  marks: Len error
  # 0x1603: so TLS begins
  pattern: (Len error |advertised length of )3692\d{5}\b
  times: 20
  advice: 'Give that client `secureClientPort`, or switch TLS off in it: for Kafka `zookeeper.ssl.client.enable`'
- means: clients did not answer in time, and lost their sessions
  marks: Expiring session
  times: 20
  advice: >-
    Are they all of one host or program? Then it stands still (garbage collection) or lost the network. Of all of them:
    see ZK_LATENCY and ZK_ELECTIONS. A client gets no longer timeout than `maxSessionTimeout`, 20 ticks unless it is
    set, whatever it asks for
- means: its disk is too slow for its writes
  marks: fsync-ing the write ahead log
  times: 20
  advice: '{OWN_DISK}'

# What programs write that stand on ZooKeeper, where that is the cause: HBase, Solr, ClickHouse, NiFi, Hive, YARN, BookKeeper.
programs:
- means: a program lost its session, and ended itself, as others had taken over
  marks: [received expired from ZooKeeper, YouAreDeadException, as dead server, Leadership has been revoked,
    loss of leadership, lost lock (reason, server lock (reason]
  pattern: [received expired from ZooKeeper, YouAreDeadException, as dead server,
    Leadership has been revoked.*shutting down, after loss of leadership, '[Ll]ost (tablet server )?lock \(reason']
  advice: >-
    Start it again: nothing is lost. Most often it had stood still: look at its garbage collection and swap (`We slept`,
    `Detected pause`). Did several end at once? Then `bdops zk check`. A longer session timeout helps, up to
    `maxSessionTimeout` of the servers: 40 seconds, unless it is set
- means: a program cannot read the addresses of the servers, or its path in ZooKeeper, as they are written
  marks: [Malformed connection url, invalid IPv6 address, Path must not end with / character, Path must start with /,
    Invalid path string, Path length must be > 0, Connect string cannot be null, A HostProvider may not be empty]
  advice: >-
    Write them as `HOST:2181,HOST:2181,HOST:2181/PATH`: no brackets, quotes or blanks, the path once at the end, and no
    `/` behind it. In HBase `hbase.zookeeper.quorum` has the names alone, and `hbase.zookeeper.property.clientPort` the
    port
- means: ZooKeeper has nothing of this cluster of BookKeeper or Pulsar
  marks: [Failed to get cluster instance id, BookKeeper metadata not initialized, 'NoNode for /ledgers']
  pattern: Failed to get cluster instance id|BookKeeper metadata not initialized|^(?!.*user-level).*NoNode for /ledgers
  advice: >-
    Is the cluster new? Then run `bin/pulsar initialize-cluster-metadata` (BookKeeper: `bin/bookkeeper shell
    initnewcluster`) once, or see why that job of the Helm chart failed. Does it have data? Then initialise nothing: it
    calls another ensemble, or ZooKeeper lost its data: `bdops zk tree --depth 1`
- means: a client of HBase finds nothing of it in ZooKeeper
  marks: [is not in ZooKeeper. It should have been, znode data == null, no active master location,
    for the -ROOT- region, 'NoNode for /hb']
  pattern: [is not in ZooKeeper\. It should have been, znode data == null, no active master location,
    for the -ROOT- region, '^(?!.*user-level).*NoNode for /hb']
  advice: >-
    Does HBase run, with a master that has finished its start? Then compare the client's `zookeeper.znode.parent` with
    that of the master: `/hbase`, with HDP `/hbase-unsecure` or `/hbase-secure`. `bdops zk tree --depth 1` shows which
    is there. None? Then the client calls another ensemble. `-ROOT-`: a client older than HBase 0.96, upgrade it
- means: HBase wants to start a ZooKeeper of its own, where one runs already
  marks: [Could not start ZK at requested port, 'ssh: connect to host']
  pattern: 'Could not start ZK at requested port|^[^ ]*(zoo|zk)[^ ]*: ssh: connect to host \S+ port 22'
  advice: >-
    For a cluster set `hbase.cluster.distributed=true` in hbase-site.xml, and `HBASE_MANAGES_ZK=false` in hbase-env.sh:
    then it uses the servers in `hbase.zookeeper.quorum`. Is it an HBase on one host, to try it? Then give its own
    ZooKeeper another port: `hbase.zookeeper.property.clientPort`
- means: the path that Solr is to use in ZooKeeper is not there
  marks: A chroot was specified in ZkHost
  advice: >-
    For a new Solr make it: `bin/solr zk mkroot /solr -z HOST:2181`. Were there collections? Then make nothing: it calls
    another ensemble, or ZooKeeper has lost its data. `bdops zk tree --depth 1` shows what is there
- means: the settings (configset) of a Solr collection are not in ZooKeeper
  marks: [Specified config does not exist in ZooKeeper, Could not find configName for collection]
  advice: >-
    `bin/solr zk ls /configs -z HOST:2181/solr` shows which are there. Bring it back: `bin/solr zk upconfig -n NAME -d
    FOLDER -z HOST:2181/solr`. In SolrCloud make no core by hand, but a collection: `bin/solr create -c NAME`. Are all
    gone? Then see whether ZooKeeper lost its data: `bdops zk tree --depth 1`
- means: Solr is to have its solr.xml in ZooKeeper, and there is none
  marks: solr.xml not found in ZooKeeper
  advice: >-
    `bin/solr zk cp file:/PATH/solr.xml zk:/solr.xml -z HOST:2181/solr` brings it there. Are the collections gone, too?
    Then the path behind the addresses is wrong, or ZooKeeper has lost its data: `bdops zk tree --depth 1`
- means: Solr has not started, and answers nothing
  marks: CoreContainer is either not initialized
  advice: >-
    The first error after its start, further up in solr.log, says why. Often it finds no ZooKeeper: `bdops zk check`,
    and `ZK_HOST` in its solr.in.sh. Restart it once that is mended
- means: Solr's page `ZK Status` may not ask the servers how they are
  marks: [Check 4lw.commands.whitelist, towards ZK host,
    'null:java.lang.NumberFormatException: For input string: "null"']
  advice: >-
    No harm to Solr itself. Add `mntr`, `conf` and `ruok` to `4lw.commands.whitelist` in the zoo.cfg of all servers, and
    restart them one after the other. `srvr` must be in it too: `zkServer.sh status` needs that
- means: Solr has no connection to ZooKeeper, and takes no writes
  marks: Updates are disabled
  advice: >-
    It takes them again once it has one. `bdops zk check` says whether the servers are well. Are they? Then that Solr
    stood still (garbage collection), or calls old addresses: restart it
- means: a shard of a Solr collection has no leader
  marks: No registered leader was found
  advice: >-
    `bdops zk check` first: without sessions nobody can lead. Then see that all Solr nodes with a replica of that shard
    run, and restart these one after the other. If it stays so, the Collections API has `action=FORCELEADER`: the newest
    writes may be lost
- means: ZooKeeper does not know a replicated table of ClickHouse any more
  marks: [metadata was not found in zookeeper, No metadata in ZooKeeper, Couldn't start replication]
  pattern: metadata was not found in zookeeper|No metadata in ZooKeeper|Couldn't start replication[^\n]*No node
  advice: >-
    Drop nothing: the table's data are whole. Does ClickHouse call the right ensemble (`<zookeeper>` in its settings),
    and does that have its data (`bdops zk tree --root /clickhouse`)? If they are lost, run on each replica `SYSTEM
    RESTART REPLICA TABLE`, then `SYSTEM RESTORE REPLICA TABLE`
- means: what a ClickHouse replica has on its disk is not what ZooKeeper knows of it
  marks: like the set of parts in ZooKeeper
  advice: >-
    Was ZooKeeper or this replica set back to an old disk or backup? Then bring that up to date again. If not, and
    another replica is whole: make the file `flags/force_restore_data` in the data folder of this one, and restart it.
    It copies what it lacks, and moves what it has too much to `detached`
- means: a ClickHouse table takes no writes, as it has no session with ZooKeeper
  marks: [is in readonly mode, table will remain readonly, will be in readonly mode]
  advice: >-
    It takes them again within a minute after a restart or a lost session. If not: `bdops zk check`, then `SYSTEM
    RESTART REPLICA TABLE`. `SELECT table, zookeeper_exception FROM system.replicas WHERE is_readonly` says why
- means: ZooKeeper has a ClickHouse replica of that name already
  marks: REPLICA_ALREADY_EXISTS
  pattern: eplica [^\n]*already exists[^\n]*REPLICA_ALREADY_EXISTS
  advice: >-
    Do two servers have the same `<replica>` in their macros? Correct that. Was the table just dropped? It is gone after
    8 minutes: wait, and drop no table that is still there, as that deletes its data. Next time `DROP TABLE ... SYNC`
    spares the wait. Is that server gone for good? Then on another one `SYSTEM DROP REPLICA 'NAME' FROM ZKPATH 'PATH'`
- means: ClickHouse has no ZooKeeper in its settings
  marks: [no Zookeeper configuration in server config, table without ZooKeeper, database without ZooKeeper,
    access without ZooKeeper]
  advice: >-
    Write its servers to a file in `config.d`: `<zookeeper><node><host>HOST</host><port>2181</port></node></zookeeper>`,
    one `node` for each, and restart ClickHouse
- means: ZooKeeper has no znode for the election of HDFS' NameNodes
  marks: Parent znode does not exist
  advice: >-
    `bdops hdfs log FILE` says how to make it, and in which order to stop and start the failover controllers
- means: a NiFi node does not find the coordinator that ZooKeeper names
  marks: which node is elected active Cluster Coordinator
  advice: >-
    The line has its address. That must be one which all nodes reach (`nifi.cluster.node.address`), and not `localhost`.
    Was that node just stopped? Then another one is elected once its session has ended
- means: Hive's client takes ZooKeeper for HiveServer2
  marks: 'jdbc:hive2://'
  pattern: 'Could not open client transport with JDBC Uri: jdbc:hive2://[^/\s]+:2181(?![^\n]*;serviceDiscoveryMode)'
  advice: >-
    Write `;serviceDiscoveryMode=zooKeeper;zooKeeperNamespace=hiveserver2` behind the name of the database, with `;` and
    not `?`. Or name HiveServer2 itself, port 10000
- means: Hive's client finds no HiveServer2 in ZooKeeper
  marks: Unable to read HiveServer2 configs
  advice: >-
    `zkCli.sh -server HOST:2181 ls /hiveserver2` must show an entry. None? HiveServer2 must run, with
    `hive.server2.support.dynamic.service.discovery=true`. Is it at another path? Write that to the client's address, as
    `zooKeeperNamespace=NAME`
- means: 'another ResourceManager of YARN has taken over: this one may not write any more'
  marks: STATE_STORE_FENCED
  advice: >-
    No harm once: it becomes the standby. Again and again? Then both lose their sessions, or two clusters have the same
    `yarn.resourcemanager.zk-state-store.parent-path`: `bdops zk check`
- means: YARN refuses an application whose data do not fit into one znode
  marks: maximum allowed size for application data
  advice: >-
    Submit it with less in its environment and its list of files. Does it need that much? Then raise `-Djute.maxbuffer`
    on all ZooKeeper servers and ResourceManagers first, and `yarn.resourcemanager.zk-max-znode-size.bytes` after that,
    to less
- means: 'a bookie does not start: its folders and ZooKeeper do not belong together (BookKeeper, Pulsar)'
  marks: [InvalidCookieException, Cookie for this bookie is not stored, directories without a cookie]
  pattern: 'InvalidCookieException: \S|Cookie for this bookie is not stored|directories without a cookie'
  advice: >-
    Format nothing. `instanceId ... is not matching`: ZooKeeper was made anew, or it is another one. Bring its data
    back: without them no ledger can be read. Empty folders, or no cookie: is the right disk mounted, and does the
    bookie have its old name? Is its disk lost for good? Then the other bookies must first have copies of all its
    ledgers: `bookkeeper shell decommissionbookie`

# What clients write, for a log that somebody brings: no server's log has it.
clients:
- means: a client cannot read an answer that is larger than its own `jute.maxbuffer`
  marks: [Packet len, ClientCnxn$SendThread.readResponse, number of children]
  pattern: (Packet len ?\d{1,8} is out of range|Unreasonable length = \d+\n.*ClientCnxn|number of children \d+ exceeds limit)
  advice: >-
    It is the data of one znode, or the names of its children: `bdops zk tree --depth 3` shows which has so many. Raise
    `-Djute.maxbuffer` of that client, and see why the program that writes them does not tidy up
- means: the session of a broker with this id has not ended yet
  marks: [NodeExists for /brokers/ids/, ephemeral at /brokers/ids, conflict in /brokers/ids/]
  pattern: (NodeExists for|conflict in) /brokers/ids/\d|creating ephemeral at /brokers/ids[^\n]*already exists
  advice: >-
    Wait for `zookeeper.session.timeout.ms`, and start it again. If it stays, another broker runs with the same
    `broker.id`: correct that. Do not delete the znode, unless no session owns it, as after a restore by a tool: then
    `bdops zk tree --root /brokers/ids --ephemerals` does not show it
- means: 'the members were not changed: too few of the new ones run and are in step with the leader'
  marks: [NewConfigNoQuorum, No quorum of new config, 'zk: new config has no quorum']
  advice: >-
    See who is missing: `bdops zk status`. Start the servers that are still members with their old data, and the new
    ones, then change the members again, one at a time
- means: 'the members were not changed: another change is under way'
  marks: [ReconfigInProgress, ReconfigInProcess, 'zk: another reconfig is in progress']
  advice: 'Wait a minute, and try again. If it stays, too few of the new members run: `bdops zk status`'
- means: 'the members were not changed: the servers do not allow that while they run'
  marks: [Reconfig is disabled, reconfig feature is disabled, ReconfigDisabledError, 'zk: reconfig is disabled']
  advice: >-
    Set `reconfigEnabled=true` in the zoo.cfg of all servers, and restart them one after the other. Or change the
    `server.N` lines on all servers, and restart them, the leader last. Add or remove one member at a time: else old and
    new ones can each elect a leader, and writes are lost
- means: the server did not accept the login of a client, or takes none (SASL)
  marks: [saslToken is null, SASL authentication with Zookeeper Quorum member failed, 'WatchedEvent state:AuthFailed',
    'ConnectionState - Authentication failed', Could not set ACL rules]
  advice: >-
    The server's log says which. For logins its JAAS file needs a section `Server`, and its zoo.cfg
    `authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider`. With Kerberos the client must call
    it by the name in its principal
- means: a client has no Kerberos ticket
  marks: Failed to find any Kerberos tgt
  advice: >-
    `klist`, as the client's user, shows whether it has one, and until when: `kinit`. A service needs `useKeyTab=true`
    and `keyTab=FILE` in the section `Client` of its JAAS file, and the right to read that file
- means: a client cannot log in (SASL)
  marks: [callback.NameCallback.<init>, SASL authentication failed using login, state changed (AuthFailed)]
  advice: >-
    Its JAAS file needs a section `Client` with `username` and `password`, and its Java the path of the file:
    `-Djava.security.auth.login.config`. With Kerberos the server must have the name by which it is called
- means: the KDC does not know the server by the name by which a client calls it (Kerberos)
  marks: [not found in Kerberos database, LOOKING_UP_SERVER]
  advice: >-
    Its principal must be `zookeeper/NAME@REALM`, with the name in the client's addresses, not an IP address. Where the
    client looks the name up by the address (`rdns`), `getent hosts ADDRESS` must give it
- means: two clocks differ by more than Kerberos allows, which is five minutes
  marks: Clock skew too great
  advice: 'Set the clocks of client, servers and KDC right: `chronyc tracking` on each'
- means: it knows no short name for a Kerberos principal, of another realm than its own
  marks: No rules applied to
  advice: >-
    Are clients of that realm to come in? Then write a rule for it to the zoo.cfg of all servers, and restart them one
    after the other: `security.auth_to_local=RULE:[1:$1@$0](.*@OTHER.REALM)s/@.*// RULE:[2:$1@$0](.*@OTHER.REALM)s/@.*//
    DEFAULT`. With such a rule, each name of that realm can get the rights of the same name here. Unless you trust that
    realm, write it for the one principal
- means: a keytab does not fit what the KDC has (Kerberos)
  marks: [Cannot find key of appropriate type, Checksum failed]
  advice: >-
    Somebody made the principal's keys anew: `klist -kte KEYTAB` and `kvno PRINCIPAL` must show the same number. Make
    the keytab of the server anew, and restart it
- means: 'a client sends no password: from 3.9.4 on FIPS mode, which is the default, forbids it'
  marks: Client will not use DIGEST-MD5
  advice: >-
    Set `-Dzookeeper.fips-mode=false` in the Java options of that client, and restart it. Or change its login from a
    password (SASL with DIGEST-MD5) to Kerberos
- means: the server wants a login (SASL), and the client has none
  marks: [client failed to authenticate, SessionClosedRequireSaslError]
  advice: >-
    Its JAAS file needs a section `Client`, and its Java the path of the file: `-Djava.security.auth.login.config`
- means: the client wants something that the servers do not have, or have switched off
  marks: [KeeperErrorCode = Unimplemented, UnimplementedError, Unimplemented feature]
  advice: >-
    `bdops zk status` shows the version of the servers. Curator 4 and other clients made for 3.5 do not work with 3.4:
    upgrade the servers, or take an older client. For znodes with a lifetime (TTL) all servers need
    `extendedTypesEnabled=true` in zoo.cfg, and no `myid` above 254
- means: the server has no quorum, and lets clients only read
  marks: [Not a read-only call, got connected to read-only server, NotReadOnlyCallError]
  advice: '`bdops zk check` says who is missing. The client can write again once there is a quorum'
- means: a quota for this path is used up
  marks: [Quota has exceeded, 'Quota exceeded:', QuotaExceededError]
  advice: >-
    `zkCli.sh listquota PATH` shows limit and use, `bdops zk tree --root PATH` what takes it. Is all of it needed? Then
    raise the limit: `setquota -N NUMBER PATH` for the count of znodes, `-B` for the bytes. A limit that was set with
    `-n` or `-b` only warns
- means: the servers are so busy that they turn requests away
  marks: [Op throttled due to high load, ThrottledOpError]
  advice: 'See ZK_LATENCY and ZK_OUTSTANDING_REQUESTS: `bdops zk check`'
- means: the client sets an ACL that the server does not take
  marks: [KeeperErrorCode = InvalidACL, Invalid ACL, InvalidACLError, invalid ACL specified]
  advice: >-
    An ACL for the client itself (`auth`, `CREATOR_ALL_ACL`) needs a client that has logged in. Kafka with
    `zookeeper.set.acl=true` needs a section `Client` in its JAAS file. A scheme such as `sasl` needs its `authProvider`
    in the servers' zoo.cfg
- means: an ACL, or the server, does not accept who the client is
  marks: [KeeperErrorCode = NoAuth, KeeperErrorCode = AuthFailed, 'Coordination::Exception', 'zk: not authenticated',
    'zk: client authentication failed', NoAuthError, AuthFailedError, AUTH_FAILED closing,
    Client does not have authorisation to, 'Authentication is not valid :', 'Insufficient permission :']
  pattern: [KeeperErrorCode = (NoAuth|AuthFailed), '{OF_CLICKHOUSE}(Not authenticated|Authentication failed)',
    'zk: (not authenticated|client authentication failed)', NoAuthError, AuthFailedError, AUTH_FAILED closing,
    Client does not have authorisation to, '(Authentication is not valid|Insufficient permission) :']
  advice: >-
    Compare the client's identity (JAAS section `Client`, digest, certificate) with `getAcl` of that znode. Nobody has
    it any more? docs/zk.md says how a super user gets in
- means: HBase stood still itself, and may have lost its session by that
  marks: We slept
  pattern: We slept \d{5,}ms instead of
  advice: >-
    Look at its garbage collection, at swap, and whether other programs take its CPUs (`bdops check` on that host:
    HOST_PRESSURE). A longer `zookeeper.session.timeout` helps, up to `maxSessionTimeout` of the servers
- means: Solr does not know all servers of the ensemble
  marks: [Please check zkHost configuration, is different from the dynamic ensemble config]
  advice: >-
    Is `bdops zk check` well? Then the ensemble is. Name each server in `ZK_HOST`, `zk1:2181,zk2:2181,zk3:2181/solr`,
    and not one Service or load balancer for all. Then restart Solr
- means: what the client creates is there already
  marks: [KeeperErrorCode = NodeExists, NodeExistsError, 'zk: node already exists', 'Coordination::Exception',
    'Exceptions::NodeExists', KeeperException+NodeExists, 'NODE_EXISTS[']
  pattern: ['^(?!.*user-level).*KeeperErrorCode = NodeExists', NodeExistsError, 'zk: node already exists',
    'Exceptions::NodeExists', 'KeeperException\+NodeExists', 'NODE_EXISTS\[', '{OF_CLICKHOUSE}Node exists']
  advice: >-
    Often another program was faster, or the znode is from this client's own session before a restart, and goes once
    that has ended: wait for its timeout. Does it stay? `bdops zk tree --root PATH` shows the session that owns it. None
    owns it? Then it stays until somebody deletes it. Find out first who wrote it: another program may use the same path
- means: a program creates a znode below one that belongs to a session, which may have no children
  marks: [KeeperErrorCode = NoChildrenForEphemerals, NoChildrenForEphemeralsError,
    Ephemeral nodes may not have children, ephemeral nodes may not have children, Ephemerals cannot have children]
  advice: Two programs use the same path, or one has an error. Give each a path of its own
- means: the server does not understand what the client wants
  marks: [KeeperErrorCode = BadArguments, KeeperErrorCode = MarshallingError, BadArgumentsError,
    'zk: invalid arguments']
  advice: >-
    From `reconfig`? Then a `server.N` line in it is wrong, or has an id or a port of another one. Else compare the
    versions of client and servers: `bdops zk status`
- means: a program uses its connection to ZooKeeper before it has opened it, or after it has closed it
  marks: ['Expected state [STARTED] was', instance must be started before calling this method]
  advice: >-
    No harm while it ends. Does it run on? Then restart it: it does not connect again by itself. The servers are well
- means: what the client asks for is not there
  marks: [NoNode for /, KeeperErrorCode = NoNode, 'Coordination::Exception', 'zk: node does not exist', NoNodeError,
    KeeperException+NoNode, 'NO_NODE[', 'Exceptions::NoNode', 'Node does not exist: /']
  pattern: ['^(?!.*user-level).*(KeeperErrorCode = NoNode|NoNode for /)', '{OF_CLICKHOUSE}No node',
    'zk: node does not exist', NoNodeError, 'KeeperException\+NoNode', 'NO_NODE\[', 'Exceptions::NoNode',
    'Node does not exist: /']
  advice: >-
    Often the path behind its addresses is missing or another one (`HOST:2181/kafka`): compare it with that of the
    servers that wrote the data. Is everything gone? Then it calls another ensemble, or this one lost its data: `bdops
    zk tree --depth 1`. A single znode that comes and goes is no harm. Does this client write it itself? Then it was
    restarted before its old session had ended, which took the znode along: restart it once more
- means: monitoring asks with a word that the server does not answer
  marks: is not executed because it is not in the whitelist
  advice: >-
    Add that word to `4lw.commands.whitelist` in the zoo.cfg of all servers, and restart them one after the other. Is
    there no such line yet? `srvr,mntr,ruok,stat,conf` is enough for most. Confluent's image takes it as
    `KAFKA_OPTS=-Dzookeeper.4lw.commands.whitelist=...`
- means: a client that is not written in Java stood still itself, and may have lost its session by that
  marks: Exceeded deadline by
  pattern: 'Exceeded deadline by \d{4,}ms'
  advice: >-
    Its host slept, or had no CPU for it (`bdops check` on that host: HOST_PRESSURE), or a virtual machine was moved. A
    longer session timeout helps
- means: the answers take longer than a client written in Python waits for them
  marks: KazooTimeoutError
  advice: >-
    No harm now and then: Patroni waits one second, and asks again. Often? Then see ZK_LATENCY: `bdops zk check`. If all
    is well there, look at that client's host and the network
- means: a client tries an IPv6 address that it does not reach
  marks: Opening socket connection to server
  pattern: 'Opening socket connection to server [^/\s]*/\[?[0-9a-f]+:[0-9a-f:]*:[^\n]*\n[^\n]*(have not heard|unreachable)'
  advice: >-
    It takes the next address then, and loses a third of its session timeout or more at each start. Take the IPv6
    address out of DNS, or start the client with `-Djava.net.preferIPv4Stack=true`
- means: a client looks for the servers on its own host, at 0.0.0.0
  marks: Opening socket connection to server
  pattern: 'Opening socket connection to server [^/\s]*/0\.0\.0\.0:'
  advice: >-
    Do its addresses say `0.0.0.0`? Then write the servers' names there. If not, it is Curator 3, which takes the
    addresses from the `server.N` lines, where `;2181` means `0.0.0.0`: upgrade it to 4.0 or later
- means: a client heard nothing from its server, and looks for another one
  marks: [have not heard from server in, 'Coordination::Exception', exceeded timeout by, Connection time-out,
    Connection timed out for connection string, while receiving handshake from ZooKeeper, OperationTimeoutError,
    'ZooKeeperError: operation timeout']
  pattern: [have not heard from server in, '{OF_CLICKHOUSE}Operation timeout', exceeded timeout by,
    'ZooKeeperError: operation timeout', Connection time-out, Connection timed out for connection string,
    OperationTimeoutError, 'Timeout exceeded[^\n]*while receiving handshake']
  advice: >-
    `bdops zk check` says whether the servers are slow. Are they not? Then the client stood still: look at its garbage
    collection. Or the servers have new addresses (pods, new machines), and it calls the old ones, as clients before
    3.4.13 and 3.5.5 do: restart it
- means: a client of ZooKeeper 3.4 runs with Java 14 or later, and then finds no server
  marks: because it's not resolvable
  pattern: Unable to canonicalize address [^\n]*/<unresolved>:\d+ because it's not resolvable
  advice: >-
    Run it with Java 11 or earlier, or take a release of the program with ZooKeeper 3.5 or later in it. The servers are
    well. If it has a later one already, `getent hosts NAME` does not find the name on its host
- means: a client has as many files and connections open as its process may
  marks: dial tcp
  pattern: 'dial tcp[^\n]*too many open files'
  advice: >-
    The servers are well. Restart that client, and see what it has open: `ls -l /proc/PID/fd`. Does the number grow?
    Then it does not close its connections. If not, raise its limit (`LimitNOFILE`)
- means: a client cannot resolve the name of a server
  marks: [Unable to resolve address, losing socket connection, waiting for Zookeeper client, could not resolve,
    because it's not resolvable, No host resolved. Reconnecting, 'kazoo.client: Cannot resolve', no such host]
  pattern: (ZOO_\w+@[^\n]*could not resolve|Unable to resolve address|because it's not resolvable|No host resolved|Cannot resolve |lookup [^\n]*no such host|(losing socket connection|waiting for Zookeeper client){THROWN}(Unresolved|UnknownHost))
  advice: >-
    On the client's host `getent hosts NAME` must find it. A pod has a name once it is ready. Does it find IPv6 alone?
    Then take `-Djava.net.preferIPv4Stack=true` out of the client's Java options
- means: nothing listens where a client looks for a server
  marks: [losing socket connection, server refused to accept the client, socket connection error, dial tcp,
    'Socket error occurred:']
  pattern: ['[Cc]losing socket connection{THROWN}(ConnectException|refused)', server refused to accept the client,
    'socket connection error: [^\n]*refused', 'ailed to connect to [^\n]*dial tcp[^\n]*refused',
    'Socket error occurred: [^\n]*refused']
  advice: >-
    `bdops zk status` shows who is up. Are all? Then compare the client's addresses with `clientPort`: from another
    container or host a server is not at `localhost`
- means: a server closed the connection of a client
  marks: [likely server has closed socket, while receiving handshake from ZooKeeper, 'uthentication failed: ',
    channel for sessionid 0x0 is lost]
  pattern: [likely server has closed socket,
    '(rejected the connection|Cannot read all data|reset by peer)[^\n]*while receiving handshake',
    '[Aa]uthentication failed: (EOF|read tcp [^\n]*reset by peer)', channel for sessionid 0x0 is lost]
  advice: >-
    It has no quorum, or refuses that client, as one with too many connections or without TLS: `bdops zk check`, and the
    server's own log. Was the ensemble made anew, or set back? Then restart the client, which remembers the old data
- means: nothing comes back from the address at which a client looks for a server
  marks: dial tcp
  pattern: 'ailed to connect to [^\n]*dial tcp[^\n]*(i/o timeout|no route to host)'
  advice: 'From the client''s host: `nc -vz HOST 2181`. A firewall or a security group drops it, or the host is down'
- means: a program found no server in time, or none that it reaches
  marks: &not_found [Timed out waiting for connection while in state, Unable to connect to zookeeper server within,
    Waiting to be connected to ZK server, zkClient is not connected after, ould not connect to ZooKeeper,
    Cannot connect to the Zookeeper instance, zookeeper not connected, connect with zookeeper,
    onnect to zookeeper server, ookeeper not ready, Unable to determine the Elected Leader, ZKClient creation timed out,
    Unable to connect to ZooKeeper quorum, any of provided ZooKeeper nodes, while connecting to ZooKeeper,
    HiveServer2 configs from ZooKeeper, to create zookeeper client to, All connection tries failed while connecting,
    KeeperErrorCode = OperationTimeout, Failed to connect to ZooKeeper, Can't get connection to ZooKeeper,
    'ZooKeeper exists failed after', 'ZooKeeper getData failed after', 'ZooKeeper create failed after',
    'ZooKeeper getChildren failed after', Unexpected KeeperException creating base node]
  advice: >-
    `bdops zk check` says whether there is a quorum. Is there? Then compare the addresses that the program has with
    `clientPort`, and try each from its host: `nc -vz HOST 2181`. In a container `localhost` is the container itself.
    All open? Then raise its timeout for the first connection: for Kafka `zookeeper.connection.timeout.ms`, for Dubbo
    `?timeout=30000` behind the address
- means: a client lost its server, or its session
  marks: [zkClient has disconnected, session was expired, ZooKeeper session reconnection timeout, Maxed out ZK retries,
    error from Zookeeper. code, 'CONNECTION_LOSS[-4]', ContinuationTimeoutError, 'Exceptions::SessionExpired',
    'Exceptions::OperationTimeOut', Unhandled error in Curator, timeout expired for reconnecting,
    KeeperErrorCode = ConnectionLoss, KeeperErrorCode = Session expired, 'Coordination::Exception', has expired,
    session has been expired, 'zk: could not connect', 'zk: connection closed', 'State change: SUSPENDED',
    'State change: LOST', Background operation retry gave up, SessionExpiredError, Zookeeper session l,
    Zookeeper connection lost, 'Connection dropped:', zk retcode=-4, exceptions.Connection, SESSIONEXPIRED,
    CONNECTIONLOSS, ession expired, onnection to ZooKeeper, Error while using ZooKeeper,
    is disconnected. Waiting to reconnect, zoo keeper disconnected, 'KeeperState:', zookeeper state changed,
    Session timeout has elapsed while SUSPENDED, Registry suspended, DCS is not accessible, ConnectionClosedError,
    communicating with ZooKeeper, Entering neutral mode, invalid zhandle, 'Exceptions::ConnectionLoss',
    You do not own the lock, ConnectionStateManager queue full, 'uthentication failed: read',
    lost it's session with ZooKeeper, ConnectionLossException, SessionExpiredException]
  pattern: [KeeperErrorCode = (ConnectionLoss|Session expired), zkClient has disconnected, session was expired,
    ZooKeeper session reconnection timeout, Maxed out ZK retries, error from Zookeeper. code, 'CONNECTION_LOSS\[-4\]',
    ContinuationTimeoutError, 'Exceptions::(SessionExpired|OperationTimeOut)', Unhandled error in Curator,
    timeout expired for reconnecting, '{OF_CLICKHOUSE}(Connection loss|Session expired|Invalid zhandle state)',
    'exceptions\.Connection(Loss|Closed|Dropped)', 'ession(Id=)? ?0?x?\w+ has expired', session has been expired,
    'zk: (could not connect|connection closed)', 'State change: (SUSPENDED|LOST)', Background operation retry gave up,
    SessionExpiredError, Zookeeper session l, Zookeeper connection lost, 'Connection dropped:', zk retcode=-4,
    SESSIONEXPIRED, CONNECTIONLOSS, '(ZooKeeper|Keeper server\]) [Ss]ession expired',
    '\[ZooKeeperClient[^]]*\] Session expired',
    '([Ll]ost connection to ZooKeeper|Connection to ZooKeeper (suspended|lost))', Error while using ZooKeeper,
    is disconnected\. Waiting to reconnect, zoo keeper disconnected, 'KeeperState: ?(Disconnected|Expired)',
    'zookeeper state changed \((Disconnected|Expired)', Session timeout has elapsed while SUSPENDED, Registry suspended,
    DCS is not accessible, ConnectionClosedError, communicating with ZooKeeper, Entering neutral mode, invalid zhandle,
    'Exceptions::ConnectionLoss', You do not own the lock, ConnectionStateManager queue full,
    'uthentication failed: read tcp', lost it's session with ZooKeeper,
    'KeeperException[$+.](ConnectionLoss|SessionExpired)Exception']
  advice: >-
    `bdops zk check` says whether there is a quorum, and whether a server refuses clients. If all is well, look at the
    client's addresses (`zookeeper.connect`), and at its own pauses. Many programs end by that on purpose: start them.
    One that does not come back by itself, as Solr at times, wants a restart

# Clients that speak another protocol than the port: it takes their first four letters for a length.
protocols:
- means: a client without TLS calls a port with TLS
  marks: Packet len
  # 0x1503: an alert of TLS
  pattern: Packet len ?3525\d{5}\b
  advice: 'Give that client `clientPort`, or switch TLS on in it: for Kafka `zookeeper.ssl.client.enable`'
- means: a client calls a port at which another program answers, not ZooKeeper
  marks: Packet len
  pattern: Packet len ?\d{9,}
  advice: >-
    Compare the addresses that this client has with `clientPort` of the servers. `echo srvr | nc HOST PORT` must tell a
    version of ZooKeeper
- means: 'somebody calls its port and speaks no ZooKeeper: a browser, a scanner, or a check over HTTP'
  marks: Len error
  pattern: (Len error |advertised length of )\d{9,}
  times: 20
  advice: No harm. Where a load balancer or monitoring does it, let it open the connection alone, or send `ruok`

# What the scripts write that start a server, or ask for it, and what it says of itself at its start.
scripts:
- means: it never removes its old snapshots and logs, until its disk is full
  marks: Purge task is not scheduled
  advice: >-
    Set `autopurge.purgeInterval=24` in the zoo.cfg of all servers, and restart them one after the other. It keeps the
    newest three (`autopurge.snapRetainCount`). No harm where another job removes them
- means: its file `java.env` has an error, so that options in it are not set, such as the heap
  marks: 'java.env: line'
  advice: Correct the line that the log names, often a quote that is missing, and restart the server
- means: it writes no log, as it finds no settings for one
  marks: [No appenders could be found, StaticLoggerBinder, No SLF4J providers were found]
  advice: >-
    It runs all the same. Put `log4j.properties` (before 3.8) or `logback.xml` into the folder of zoo.cfg, and that
    folder on its class path, as `zkServer.sh` does. Then restart it
- means: it cannot write its log file
  marks: File(null,true) call failed
  advice: >-
    It runs all the same. `zookeeper.log.dir` (`ZOO_LOG_DIR`) must be a folder into which the service's user may write,
    and `zookeeper.log.file` a name in it. Then restart it
- means: a server answers, and has no quorum
  marks: This ZooKeeper instance is not currently serving requests
  advice: >-
    `bdops zk check` says which of the others are missing, and why. Right after a start it takes some seconds, and until
    most of them have been started
- means: its pod is not ready, as it has no quorum or has not joined yet
  marks: [Readiness probe failed, Startup probe failed]
  advice: >-
    No harm for a few minutes after a start. Does it stay so? Then `bdops zk check`. The headless Service of the servers
    needs `publishNotReadyAddresses: true`. Pods that wait for each other need a StatefulSet with `podManagementPolicy:
    Parallel`, which can only be set when it is made
- means: '`zkServer.sh status` had no answer: the server does not run, or has no quorum'
  marks: Error contacting service. It is probably not running
  advice: '`bdops zk status` tells which. Servers of an ensemble say so too until most of them have been started'

# What people ask about most, and what is no trouble: told of whole logs alone, after all else.
harmless:
- means: somebody came to its port for TLS, and they could not agree on it
  marks: Unsuccessful handshake with session
  advice: >-
    No harm where it is a health check or a port scan, which say nothing. A client? The lines below name the reason. Has
    the CA been renewed? Then restart those that still have the old one: it is read at the start
- means: it stands alone, as its zoo.cfg has no other server
  marks: [no quorum defined in config, only one server specified]
  advice: >-
    No harm if it is to be one server. If it is to be one of several, copy the dataDir of each: all have data of their
    own. Then write the same `server.N` lines into the zoo.cfg of all. Only one tree survives. Start the server with the
    right data first, with just enough empty ones for a quorum, and the rest once it leads: empty ones alone are a
    quorum without data
- means: it started with an empty dataDir, or with data from when it stood alone
  marks: Epoch not found! Creating with a reasonable default of 0
  advice: >-
    No harm for a new server, or one that stood alone. Else see that its disk is mounted, and that `dataDir` in zoo.cfg
    names the right folder: `bdops zk check` compares its data with that of the others
- means: it has an even number of voters
  marks: [consider an odd number of servers, No server failure will be tolerated]
  advice: 'No harm. Four bear the loss of one, as three do; two bear none: add a third'
- means: a client has no identity for SASL
  marks: [Will not attempt to authenticate using SASL, No JAAS configuration section named]
  advice: No harm, unless the servers ask for one. Then its JAAS file needs a section `Client`
- means: a client closed its connection without a word
  marks: [Unable to read additional data from client, caught end of stream exception, CancelledKeyException,
    Exception causing close of session, Close of session]
  pattern: [Unable to read additional data from client, caught end of stream exception, CancelledKeyException,
    '(Exception causing close of|Close of) session{THROWN}(reset|Broken pipe)']
  advice: No harm. With session 0x0 it is a health check (`ruok`, a port probe); else a program that ended
- means: a client speaks the older protocol, which has no read-only mode
  marks: will be dropped if server is in r-o mode
  advice: 'No harm: clients that are not written in Java do'
- means: a client asked for what is not there, or is there already
  marks: Got user-level KeeperException
  advice: >-
    No harm to the server: clients ask so on purpose, Kafka at each start. Do they fill its disk? Set the logger
    `org.apache.zookeeper.server.PrepRequestProcessor` to WARN in logback.xml (log4j.properties before 3.8), and restart
    it
- means: somebody asks how it is
  marks: [Processing ruok command, Processing srvr command, Processing stat command, Processing mntr command]
  times: 20
  advice: >-
    No harm: monitoring does. For a shorter log set `NIOServerCnxn` and `NIOServerCnxnFactory` of
    `org.apache.zookeeper.server` to WARN in log4j.properties or logback.xml
- means: clients came while it had no quorum
  marks: [ZooKeeperServer not running, Zookeeper server is not running, CnxnChannelHandler.channelActive,
    zkServer" is null, 'IOException: ZK down']
  advice: 'No harm if it serves by now: `bdops zk status`'
- means: somebody calls a port that is for the other servers (2888 or 3888), and is none
  # What fails in TLS has a line of its own.
  pattern: ['Exception reading or writing challenge(?!{THROWN}SSL)', Initial message parsing error,
    is not FOLLOWERINFO or OBSERVERINFO]
  marks: [Exception reading or writing challenge, Initial message parsing error, is not FOLLOWERINFO or OBSERVERINFO]
  advice: >-
    No harm where all servers are in step: `bdops zk status`. Health checks of a load balancer and port scans do that:
    let them call 2181 alone
- means: it gave up the lead, as the numbers for its writes were used up
  marks: lower 32 bits have rolled over
  advice: >-
    No harm: another one is elected, and clients with short timeouts lose their sessions. It comes every 4,294,967,295
    writes. ZK_ZXID_ROLLOVER warns before: restart the leader at a quiet time then
- means: it takes part as its `server.N` line says, and not as `peerType` does
  marks: "doesn't match peerType"
  advice: 'No harm: the line counts. Correct `peerType` in its zoo.cfg,
    or take it out: only releases before 3.5 need it'
- means: a client has taken the servers' addresses from the ensemble itself, as newer releases of Curator do
  marks: [New config event received, Invalid config event received]
  advice: >-
    No harm where the client reaches the names in the `server.N` lines. Does it not, as from outside of Kubernetes or
    Docker? Then it loses its servers: build it with `.ensembleTracker(false)` (Curator 5). `Invalid` in the line: the
    `server.N` lines have no client port, and the client keeps the addresses that it has
- means: it took its first write after an election
  marks: Got zxid 0x
  advice: 'No harm: the count starts anew with each leader. Many in a row? Then compare the servers: `bdops zk status`'
- means: it runs without its AdminServer, whose port is taken
  marks: Problem starting AdminServer
  pattern: '(?<!abnormally\n)^[^\n]*Problem starting AdminServer($| on address)'
  advice: >-
    No harm in an ensemble: it serves all the same. One that stands alone ends. To have it, set `admin.serverPort` in
    zoo.cfg to a free port, and restart the server; to be rid of the message, `admin.enableServer=false`
- means: a client came back after its session had ended
  marks: [exists, probably expired, for client]
  pattern: Invalid session 0x\w+ for client|exists, probably expired
  times: 20
  advice: >-
    No harm: it gets a new one. Of many at once: look at ZK_LATENCY, and at the client's own pauses
- means: it dropped writes that only it had, to be as the leader is
  marks: Truncating log to get in sync
  advice: >-
    No harm: nobody was told that these writes were done. Was the leader set back to an old disk or backup? Then they
    may count: compare the servers with `bdops zk status`
- means: the path of its zoo.cfg, or of a folder in it, is not a full one
  marks: is relative. Prepend
  advice: >-
    No harm as long as it is always started from the same folder. Write full paths: else one day it starts without its
    data
- means: a client's Curator is newer than the ZooKeeper library beside it
  marks: doesn't support Container nodes
  advice: >-
    No harm: it makes other znodes instead, which stay when they are empty. With a library of 3.5 or later they go by
    themselves
- means: its AdminServer writes warnings about its own settings
  marks: [Empty contextPath, contextPath ends with]
  times: 5
  advice: 'No harm: each server says so at its start'
- means: the operator's start script finds no other server, as none is ready yet
  marks: server can't find
  pattern: server can't find \S*headless
  advice: >-
    No harm for the first pod. Of a later one: the headless Service needs `publishNotReadyAddresses: true`, and the pods
    must reach the cluster's DNS
- means: a client comes back with a session of other data
  marks: Incorrect password from
  advice: 'No harm: it gets a new session. The ensemble was made anew or restored,
    or the client called another one before'
- means: a snapshot was due while it still wrote the last one
  marks: Too busy to snap
  advice: >-
    No harm now and then. Often? Then raise `snapCount` (100000 unless it is set), or give dataDir a faster disk: each
    snapshot has all data
- means: many servers copy its data at once, and some have to wait
  marks: [too many concurrent sync, too many concurrent snapshots]
  advice: 'No harm: they join one after the other'
- means: a client deletes a znode that still has children
  marks: [KeeperErrorCode = Directory not empty, NotEmptyError, 'zk: node has children', 'Exception: Not empty',
    'Node not empty: /']
  advice: >-
    No harm: it stays. Are there new children again and again? Then a program with a session makes them. `bdops zk tree
    --root PATH` shows all that is below it. `zkCli.sh deleteall PATH` (3.4: `rmr`) removes it with all of that, and
    there is no way back
- means: a client went to another server while the first still had a request of it
  marks: [KeeperErrorCode = Session moved, SessionMovedError, 'zk: session moved', Session moved to another server]
  advice: 'No harm: it asks again'
- means: two clients wrote to one znode, and the later one was refused
  marks: [KeeperErrorCode = BadVersion, 'zk: version conflict', BadVersionError, 'Exception: Bad version']
  advice: 'No harm: it reads again, and tries again. On and on? Then two programs think that they are the one in charge'
- # the same since 3.6
  means: another server went away, or lost the connection
  marks: [Unexpected exception causing shutdown while sock still open, Unexpected exception in LearnerHandler,
    Connection broken for id, Exception when following the leader, Exception when observing the leader,
    SendWorker thread from RecvWorker, Send worker leaving thread, while waiting for message on queue,
    shutting down the SendWorker]
  pattern: ['Unexpected exception (causing shutdown while sock still open|in LearnerHandler)(?!{THROWN}FileNotFound)',
    Connection broken for id, 'Exception when (following|observing) the leader{THROWN}(EOF|Socket)Exception',
    SendWorker thread from RecvWorker, Send worker leaving thread, while waiting for message on queue,
    shutting down the SendWorker]
  advice: >-
    No harm when it was restarted. Again and again: look at that server's own log and at the network; with a service
    mesh (Istio) set `quorumListenOnAllIPs=true` on all. Are all in step (`bdops zk status`)? Then a health check or a
    port scan calls 2888: let it call 2181 alone
