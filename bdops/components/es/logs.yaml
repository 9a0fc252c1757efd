# The messages in logs of Elasticsearch (5 to 9) and OpenSearch that bdops knows, a server's or a client's.
# `readings/log_texts.py` says how they are written.
#
# The texts are those of `BootstrapChecks`, `NodeEnvironment`, `NodeMetadata`, `IndexMetadataVerifier`, `PluginsService`,
# `SSLService`, `ElasticsearchUncaughtExceptionHandler`, `JarHell`, `ClusterFormationFailureHelper`, `JoinHelper`,
# `TcpTransport`, `StoreRecovery`, `Store`, `PeerRecoveryTargetService`, `Publication`, `PersistedClusterStateService`,
# `FsHealthService`, `MasterService`, `ClusterApplierService`, `TransportService`, `ThreadPool`, `AuthenticationService`,
# `RealmsAuthenticator`, OpenSearch's security plugin, Java, Docker, systemd, and events of Kubernetes (`kubectl describe pod`).
words:
  # Only what is thrown while it starts ends a server: the same exceptions come of requests.
  BOOTING: (?:uncaught exception in thread \[main\]|fatal exception while booting|StartupException|Likely root cause|Exception in thread "main"|b\.Bootstrap *\] \[[^]]*\] Exception){THROWN}
  ONE_POD: >-
    Does Kubernetes start one alone, and wait for it? Its StatefulSet needs `podManagementPolicy: Parallel`, which only
    a new one takes: delete the old one with `--cascade=orphan`, which leaves the pods
  SHARED_DISK: >-
    Does it come back? A shared filesystem (GlusterFS, NFS, SMB) changes the times of files by itself: use local disks
  SMALL_HEAP: >-
    See ES_HEAP. Its heap is too small for its shards and requests, or the host swaps (`free -m`). Its heap may be half
    of the memory, and less than 32 GB
  # An index in an old snapshot, or one that the cluster did not know, does not keep a server from starting.
  ITS_OWN: (?<!cannot be upgraded\n)(?<!as closed\n)^(?!.*cannot be upgraded).*
  ENDED: (?:fatal error in thread|uncaught exception in thread \[main\]|fatal exception while booting|StartupException|Likely root cause)
  ALL_CHECKS: 'The lines beside this one name other checks that failed, if there are any: mend them too'
  # What only a node writes that looks for a master: connections between nodes break whenever one restarts.
  LOOKING: (?:connectToRemoteMasterNode\[|requesting \[\w+\]|discovery result)
  # The master answered a join, and what failed is its own connection to the node.
  CALLED_BACK: '{THROWN}/join\]{THROWN}ConnectTransportException'
  LDAP: (?:Authentication to realm \S+ failed|LDAPException|LdapException)
  TOO_LONG: took \[[^]]*\],? (?:which is )?(?:above the warn threshold of|over)
  # Who writes a line about TLS: the port for nodes (9300). The texts are the same at that for clients.
  BETWEEN_NODES: (?:(?:Netty4?|Tcp)Transport\b|TcpChannel|on transport layer)
  # Who writes a line about TLS: the port for clients (9200). The texts are the same at that for nodes.
  OF_HTTP: (?:HttpServerTransport|handling client http traffic)
  KEEP_VOLUME: 'Delete no PersistentVolumeClaim: its data are there'
  NO_MASTER: '(?:master|cluster-manager) not discovered '
  # The file on the disk may be years old, and to load it would undo all that was changed in the cluster since.
  LIVE_CONFIG: >-
    `securityadmin.sh -backup FOLDER`, with the admin certificate, writes the `config.yml` that is in force: correct that
    one, and load it alone (`-f FOLDER/config.yml -t config`)
  KEEP: Delete nothing below `path.data`
  LOST: What no snapshot has of a deleted index is lost
  SINCE: What was written since the snapshot is lost
  MOVED: Keep the old folder until ES_STATUS is green, as it may have the last copy of a shard
  # Version 8 rearranges `path.data` before it reads the mappings.
  NO_WAY_BACK: >-
    Does neither version start? Upgrade no other node, and keep its `path.data`. Have the others a master, and is ES_STATUS
    not red? Then start the old version on another, empty folder: it copies its shards from them. Else restore a
    snapshot. {SINCE}
  # What the master writes of the target of a move that has failed.
  FAILED_MOVE: (?:received shard failed for|failing shard \[).*relocating \[.*s\[INITIALIZING\]
  # Where it listens on localhost alone it starts all the same, and warns.
  ENFORCED: ^(?!.*\bWARN).*

# Why a process ends, or does not start, the surest first.
ends:
- TINY_HEAP
- means: its host allows too few memory maps
  marks: ['vm.max_map_count [', 'Error: Map failed', 'Exception: Map failed']
  pattern: ['{ENFORCED}vm\.max_map_count \[', '(?:Error|Exception): Map failed']
  advice: >-
    On the host, also for containers: `sysctl -w vm.max_map_count=1048576`, and the same line in a file of
    `/etc/sysctl.d`. Then start it. {ALL_CHECKS}
- means: it may open too few files
  marks: max file descriptors [
  pattern: '{ENFORCED}max file descriptors \['
  advice: >-
    `systemctl edit` its service: `[Service]` and `LimitNOFILE=65536`, then restart it. Docker: `--ulimit
    nofile=65536:65536`. systemd does not read `limits.conf`. {ALL_CHECKS}
- means: it may not lock its memory, as `bootstrap.memory_lock` wants
  marks: but memory is not locked
  pattern: '{ENFORCED}but memory is not locked'
  advice: >-
    `systemctl edit` its service: `[Service]` and `LimitMEMLOCK=infinity`. Docker: `--ulimit memlock=-1:-1`. Kubernetes
    has no such limit: take `bootstrap.memory_lock` out. Its nodes need no swap. {ALL_CHECKS}
- means: a limit of its user is too low
  marks: ['max number of threads [', 'max size virtual memory [', 'max file size [']
  pattern: '{ENFORCED}max (?:number of threads|size virtual memory|file size) \['
  advice: >-
    `systemctl edit` its service: `[Service]` and `LimitNPROC=4096`, `LimitAS=infinity` or `LimitFSIZE=infinity`,
    whichever the line names. {ALL_CHECKS}
- means: its heap may grow, which is not allowed
  marks: initial heap size [
  pattern: '{ENFORCED}initial heap size \['
  advice: >-
    Give `-Xms` and `-Xmx` the same value, in a file of `jvm.options.d` or in ES_JAVA_OPTS (OPENSEARCH_JAVA_OPTS): at
    most half of the memory, and less than 32 GB. {ALL_CHECKS}
- means: nobody told it where the other nodes are
  marks: default discovery settings are unsuitable
  pattern: '{ENFORCED}default discovery settings are unsuitable'
  advice: >-
    Set `discovery.seed_hosts` to the masters of the cluster. Only where no cluster is yet, set
    `cluster.initial_master_nodes` too: on a node that should join one, it may found a second cluster. A server that
    stays alone: `discovery.type: single-node`. {ALL_CHECKS}
- means: it has logins, and no TLS between the nodes
  marks: Transport SSL must be enabled
  pattern: '{ENFORCED}Transport SSL must be enabled'
  advice: >-
    Set `xpack.security.transport.ssl.enabled: true` with certificates of the CA that the other nodes use; for a new
    cluster `elasticsearch-certutil` makes them. Nodes with and without TLS do not find each other. {ALL_CHECKS}
- means: its kernel, container or service file does not let it give up rights
  marks: system call filters failed to install
  pattern: '{ENFORCED}system call filters failed to install'
  advice: >-
    Does its service file have `SystemCallFilter`? Add `seccomp` to it by `systemctl edit` (OpenSearch 3.0 lacks it).
    Else the kernel or the container's profile forbids seccomp. {ALL_CHECKS}
- # The metadata of a newer major version has fields that an older one does not know.
  means: its data were written by a newer version
  marks: [cannot downgrade a node from version, 'nodes/0: Not a directory', 'uncaught exception in thread [main]',
    fatal exception while booting, StartupException, Likely root cause, Exception in thread "main"]
  pattern: [cannot downgrade a node from version, 'nodes/0: Not a directory',
    '{BOOTING}(?P<cause>_state/[^\n]*(?:Unexpected|unknown) field|Unexpected field \[)']
  advice: >-
    Install the version that it ran last, and start it. {KEEP}, and do not use `override-version`. To go back for good,
    restore a snapshot that the older version took into a new cluster. {NO_WAY_BACK}
- means: it was upgraded over a version that must not be left out
  marks: [cannot upgrade a node from version, is only supported from version]
  advice: >-
    Install the version that it ran last again, then upgrade by way of the one that the line names (6.8, 7.17 or 8.19:
    the last of each major version). {KEEP}
- means: it has an index that is too old for this version
  marks: [the minimum compatible version is, It should be reindexed in, IndexFormatTooOldException,
    holds metadata for indices with version,
    must be marked as read-only using the setting, cannot upgrade node because incompatible indices,
    must contain OpenSearch mask]
  pattern: ['{ITS_OWN}the minimum compatible version is', It should be reindexed in, holds metadata for indices with version,
    must be marked as read-only using the setting, cannot upgrade node because incompatible indices,
    '(?<!closing connection\n)^.*Version id \d+ must contain OpenSearch mask',
    '{BOOTING}(?P<cause>IndexFormatTooOldException)']
  advice: >-
    Install the version that it ran last again, and start it: that works as long as the new one has not joined a
    cluster. Reindex the old indices there, delete those that nobody needs, or mark them read-only if the line says so,
    then upgrade. ES_VERSIONS lists them. {LOST}. {KEEP}
- means: its data were written by a newer version, or with a plugin that is gone
  marks: ['uncaught exception in thread [main]', fatal exception while booting, StartupException, Likely root cause,
    Exception in thread "main", Could not load codec, IndexFormatTooNewException, indexCreatedVersionMajor is in the]
  pattern: '{BOOTING}(?P<cause>Could not load codec|IndexFormatTooNewException|indexCreatedVersionMajor)'
  advice: >-
    Install the version, and the plugins, that it ran last. {KEEP}. Does the newer one not start either, as an index is
    too old for it? Then restore the last snapshot with the older version, on an empty disk. {SINCE}, so keep the old
    disk
- means: a plugin is of another version than the server
  marks: [was built for Elasticsearch version, was built for OpenSearch version, Unknown properties for plugin,
    due to jar hell, 'is incompatible with Elasticsearch [', contains illegal permission]
  advice: >-
    `elasticsearch-plugin remove NAME`, then `install NAME` (`opensearch-plugin`), and start it. Does `remove` fail?
    Move its folder out of `plugins`. Plugins go with each upgrade. Wait with the upgrade where a maker has no build for
    the new version yet
- means: its `plugins` folder has something in it that is no plugin
  marks: Could not load plugin descriptor
  advice: Move the folder or file that the line names out of `plugins`, and start it
- means: its Java and its `jvm.options` are of another version than the server
  marks: [UnsupportedClassVersionError, Unrecognized VM option, Conflicting collector combinations,
    'UnsupportedOperationException: The Security Manager', Enabling a Security Manager is not supported,
    could not find java in, the minimum required Java version is, requires at least Java,
    suffers from critical bug]
  advice: >-
    Use the Java that comes with it: take JAVA_HOME and ES_JAVA_HOME (OPENSEARCH_JAVA_HOME) out of its environment.
    After an upgrade take the package's new `jvm.options`, and put your own lines into `jvm.options.d`
- means: somebody started it as root
  marks: [can not run elasticsearch as root, can not run opensearch as root]
  advice: >-
    Start its service: `systemctl start`. First give what root has written back to the service's user: `chown -R` of its
    data, log and config folders
- means: it is set to be alone, and its data are of a cluster with more masters
  marks: does not have quorum in voting configuration
  advice: >-
    Take `discovery.type: single-node` out, set `discovery.seed_hosts`, and start the other masters with their disks.
    {KEEP}
- means: it lost the role `data`, and still has shards on its disk
  marks: [does not have the data role but has, roles but has index metadata, Node is started with node.data]
  advice: >-
    Give it the role back (`node.roles`; before 7.9 `node.data: true`), and start it. Move its shards away with `bdops
    es drain NODE`, then take the role. `repurpose` deletes them: never use it while ES_STATUS is red
- means: its keystore has a setting that belongs in elasticsearch.yml
  marks: must be stored inside elasticsearch.yml, but was found inside the
  advice: The line names it. `elasticsearch-keystore remove NAME`, write it into elasticsearch.yml, and start it
- means: its keystore lacks a key that one of its settings needs
  marks: must be set in keystore
  advice: >-
    The line names it. Compare `elasticsearch-keystore list` with a node that runs, and add the same key (`add`, or
    `add-file`): a new one cannot read what the old one encrypted. Then start it
- means: it does not know one of its settings
  marks: ['uncaught exception in thread [main]', fatal exception while booting, StartupException, Likely root cause,
    Exception in thread "main", 'unknown setting [', 'unknown secure setting [']
  pattern: '{BOOTING}(?P<cause>unknown (?:secure )?setting \[)'
  advice: >-
    Correct that line of elasticsearch.yml (opensearch.yml), or take it out; a container gets settings from its
    environment too. Is it a plugin's? Install the plugin. A secure setting: `elasticsearch-keystore remove NAME`
- means: its elasticsearch.yml has settings of indices, which are not allowed there
  marks: Found index level settings on node level
  advice: Take all lines that start with `index.` out, and start it. Put them into an index template
- means: its elasticsearch.yml cannot be read
  marks: Failed to load settings from
  advice: >-
    The lines below name the line and column. Most often it is a tab, a missing space after a colon, or a setting that
    is there twice
- means: it has settings for TLS, and nothing says whether TLS is on
  marks: but the following settings have been configured in elasticsearch.yml
  advice: >-
    Set the `ssl.enabled` that the line names as the other nodes have it. The settings listed may be in the keystore:
    `elasticsearch-keystore list`
- means: it cannot open its keystore
  marks: [Provided keystore password was incorrect, Keystore has been corrupted or tampered with]
  advice: >-
    Put the password into a file that only its own user reads, `systemctl set-environment
    ES_KEYSTORE_PASSPHRASE_FILE=FILE`, and start it. Docker: KEYSTORE_PASSWORD, without quotes in it. Nobody knows it?
    Move `elasticsearch.keystore` away, keep it, and add anew what it held: the certificates' passwords too
- means: 'the file with its certificate or key has another password, or another format'
  marks: [keystore password was incorrect, does not contain valid private key, DerInputStream.getLength,
    toDerInputStream rejects tag, this is usually caused by an incorrect password, Invalid keystore format,
    Cannot recover key]
  advice: >-
    `keytool -list -keystore FILE` shows whether the password is right: put it into the keystore of the node
    (`elasticsearch-keystore add xpack.security.transport.ssl.keystore.secure_password`, or `truststore`, or `http`).
    OpenSearch wants keys as PKCS 8: `openssl pkcs8 -topk8 -nocrypt -in KEY -out NEW`, readable for its user alone
- means: it cannot use its certificate or key
  marks: [failed to load SSL configuration, failed to initialize SSL, Error while initializing transport SSL,
    Error while initializing HTTP SSL, exists and is readable regarding to permissions, Your keystore or PEM does not]
  advice: >-
    The line, or the one below, names the file. It must be in the config folder, the service's user must be able to read
    it, and its password must be in the keystore. Make no new CA: the other nodes would refuse it
- means: OpenSearch has TLS, and its settings do not name the certificates
  marks: [must be set if transport ssl, must be set if http, Wrong Transport, Wrong HTTP SSL conf]
  pattern: must be set if (?:transport ssl|https?)|Wrong (?:Transport\S*|HTTP) SSL configuration
  advice: >-
    Was it upgraded? Its opensearch.yml may be a new one: yours is beside it, as `.rpmsave` or `.dpkg-old`. Else set
    `pemcert_filepath`, `pemkey_filepath` and `pemtrustedcas_filepath` of `plugins.security.ssl.transport` and `.http`,
    to files below its config folder
- means: it wants to write one of its config files anew, and that file alone is mounted into the container
  marks: Device or resource busy
  pattern: '\.tmp -> \S+: Device or resource busy'
  advice: >-
    Mount the whole `config` folder, with all that the image has in it. Is the file elasticsearch.yml? Then
    `xpack.security.enabled` in it, true or false, will do: without it Elasticsearch 8 and later add certificates and
    passwords at the first start. Set that as the other nodes have it. With false, whoever reaches its port can read and
    delete all data
- means: it could not join the cluster with its enrolment token
  marks: [Aborting enrolling to cluster, Invalid enrollment token]
  advice: >-
    A token is good for 30 minutes, and for a node that never ran. Make a new one on a node that serves:
    `elasticsearch-create-enrollment-token -s node`. Port 9200 there must be open for this host
- means: OpenSearch 2.12 and later want a first password for `admin`
  marks: [No custom admin password found, 'failed validation: "']
  pattern: 'No custom admin password found|Password \S+ failed validation: "'
  advice: >-
    Set OPENSEARCH_INITIAL_ADMIN_PASSWORD in the container's environment, a strong one. With certificates and users of
    your own: DISABLE_INSTALL_DEMO_CONFIG=true instead
- means: '`network.host` is no address of its host'
  marks: Cannot assign requested address
  advice: >-
    Set `network.host` to an address that `ip address` shows there. What others reach it by, behind NAT or in a cloud,
    is `network.publish_host`
- means: it finds no address for `network.host`
  marks: ['uncaught exception in thread [main]', fatal exception while booting, StartupException, Likely root cause,
    Exception in thread "main", No up-and-running site-local, UnknownHostException]
  pattern: '{BOOTING}(?P<cause>No up-and-running site-local|UnknownHostException(?!: artifacts\.))'
  advice: Set `network.host` to an address that `ip address` shows on its host, or mend the name in DNS or /etc/hosts
- means: one of its ports is taken
  marks: [BindTransportException, BindHttpException, Address already in use, port is already allocated]
  advice: >-
    `ss -ltnp` on its host shows who has 9200 or 9300: often an old process of its own that still ends. Wait for that
    one, or stop it by its service
- &disk_full
  means: its disk is full
  marks: No space left on device
  advice: >-
    `df -h` and `df -i` on its host show which. Move old logs and heap dumps (`*.hprof`) away, or enlarge the disk, then
    start it. {KEEP}: delete indices through the cluster
- means: its disk can only be read
  marks: Read-only file system
  pattern: Exception.*Read-only file system
  advice: >-
    `dmesg -T` on its host: after errors of a disk the kernel makes it read-only. Have the disk checked before you mount
    it again. A container: is the volume mounted read-only?
- means: a half-written copy of its keystore is in the way
  marks: .keystore.tmp
  pattern: FileAlreadyExistsException.*\.keystore\.tmp
  advice: >-
    A start or a keystore command was cut off. Is none at work now? Move the `.tmp` file away, keep the keystore
    itself, and start it. A container: does another one write to the same `config` folder?
# Before the next one: it comes with an AccessDeniedException for a file that is not there.
- means: it wants to bring its keystore up to date, and may not write there
  marks: [unable to create temporary keystore, will not overwrite keystore at]
  advice: >-
    As root: `elasticsearch-keystore upgrade`, then `chown root:elasticsearch` and `chmod 660` for
    `elasticsearch.keystore`. A container: mount the whole `config` folder, and let user 1000 write to it
- means: it may not use one of its own files or folders
  marks: ['uncaught exception in thread [main]', fatal exception while booting, StartupException, Likely root cause,
    Exception in thread "main", AccessDeniedException, Error opening log file, Unable to access 'path.,
    write permission is required,
    Operation not permitted]
  pattern: '{BOOTING}(?P<cause>AccessDeniedException)|Error opening log file.*Permission denied|to access ''path\.|write permission is required|^(?:.*[ |])?chown: .*Operation not permitted'
  advice: >-
    The line names it. Give it back to the service's user by `chown -R`; in the official images that is 1000, group 0
    (Kubernetes: `fsGroup: 1000`). Somebody may have started it as root
# Before the next one, whose words come first whatever kept the lock from being taken.
- means: Java does not find the mount of its data folder
  marks: Mount point not found
  advice: >-
    `findmnt -T PATH` for its `path.data`: that mount must be in /proc/mounts as the process sees it. A subvolume of
    btrfs, a chroot or a container's own layers may hide it: mount the folder by itself, or give it a volume. In a jail
    set `enforce_statfs` to 1. Keep its data as they are
- means: the filesystem of its data folder cannot lock files
  marks: No locks available
  pattern: '{BOOTING}(?P<cause>No locks available)'
  advice: >-
    Is `path.data` on NFS? Mount it as version 4, or start `rpc.statd` on both sides; a local disk is better. Do not
    mount it with `nolock`: two nodes could then write the same files
- means: another process uses its data folder, or it may not write there
  marks: [failed to obtain node locks, failed to obtain legacy node locks, failed to obtain lock on]
  advice: >-
    `ps -ef | grep -i -e elasticsearch -e opensearch` on its host: is an old process still there? Let it end first. Two
    containers must not share a volume. None is there? Look at owner and mount of `path.data`: a network share must lock
    files (NFS 4). Do not delete `node.lock`
- means: somebody else changed a lock file below its `path.data`
  marks: ['uncaught exception in thread [main]', fatal exception while booting, StartupException, Likely root cause,
    Exception in thread "main", fatal error in thread, Underlying file changed by an external,
    Unexpected lock file size]
  pattern: (?:{BOOTING}|fatal error in thread{THROWN})(?P<cause>Underlying file changed by an external|Unexpected lock file size)
  advice: >-
    `ps` and `lsof` on its host: do two processes or containers use one `path.data`? Stop the one that does not belong
    there. Does a backup or a clean-up touch files there? Leave them out of it. Has a container its data in its image?
    Copy them out first (`docker cp`, while it is stopped), as they go with the container, and give `path.data` a volume
    with that copy. Then start it. {SHARED_DISK}
- means: what it knows of the cluster is damaged on its disk, or was written by another version
  marks: ['uncaught exception in thread [main]', fatal exception while booting, StartupException, Likely root cause,
    Exception in thread "main", 'failed to read local state, exiting', CorruptStateException, CorruptIndexException,
    failed to find metadata for existing index, 'failed to read [id:']
  pattern: ['{BOOTING}(?P<cause>Corrupt(?:State|Index)Exception)', 'failed to read local state, exiting',
    failed to find metadata for existing index, 'failed to read \[id:\d+, [^]]*/indices/[^]]*/_state/']
  advice: >-
    Delete nothing. Was its version changed just now? Then start the one that wrote the data, and upgrade by one major
    version at a time. If not: have the others an elected master, and is ES_STATUS not red? Then move its `path.data`
    away, and start it: it copies its shards from the others. Else copy the folder first, and restore what is missing
    from a snapshot. {SINCE}. {MOVED}
- means: it may start no more threads
  marks: [unable to create native thread, unable to create new native thread]
  advice: >-
    Raise `LimitNPROC` (4096) and `TasksMax` of its service, or the container's limit of processes (`--pids-limit`), and
    start it. More heap makes it worse
- means: its memory beside the heap was too small for what it was sent
  marks: [Direct buffer memory, of direct buffer memory, byte(s) of direct memory]
  advice: >-
    Start it. Let clients send at most 10 MB at once. This memory is half as large as the heap: take
    `-XX:MaxDirectMemorySize` out of `jvm.options` if it is there, or give it more heap
- means: its heap was too small even to start
  marks: OutOfMemoryError
  pattern: 'fatal error in thread \[main\], exiting\s+(?P<cause>java\.lang\.OutOfMemoryError: Java heap space)'
  advice: >-
    Raise `-Xms` and `-Xmx` alike, in `jvm.options.d` or in `ES_JAVA_OPTS` (`OPENSEARCH_JAVA_OPTS`), which wins:
    to 1 GB at least, and half of the memory at most. Then start it. Move its `*.hprof` to another disk
- means: its heap was too small for what it was asked
  marks: OutOfMemoryError
  pattern: ['^(?:Terminating due to |Exception: |Exception in thread .*)?java\.lang\.OutOfMemoryError',
    fatal error in thread.*OutOfMemoryError]
  advice: >-
    Start it. Then look for the cause: large aggregations, huge bulk requests, too many shards (ES_SHARD_LIMIT). Its
    heap may be half of the memory, and less than 32 GB. Move its `*.hprof` to another disk
- means: its host has less free memory than its heap wants
  marks: [insufficient memory for the Java Runtime, Native memory allocation, 'os::commit_memory(']
  advice: '`free -m` on its host. Set `-Xms` and `-Xmx` to half of the memory that it has for itself, and start it'
- means: it was killed, most often by the kernel for want of memory
  marks: [OOM killer, oom-kill, status=9/KILL, Killed process]
  pattern: 'OOM killer|oom-kill|status=9/KILL|Killed process \d+ \((?:java|elasticsearch|opensearch)'
  advice: >-
    `dmesg -T | grep -i kill` on its host says so. Its heap may be half of the memory of host or container, as it needs
    as much beside it. Move other programs to another host, then start it
- means: its Java does not understand how this host counts memory and processors (cgroups)
  marks: [CgroupInfo.getMountPoint, CgroupV2Subsystem.getInstance, readSysFsCgroup]
  advice: >-
    The host's kernel, or Docker, was upgraded, and this version is too old for it. Upgrade to the last release of its
    major version (7.17, 8.19; OpenSearch 1.3, 2.19), one node after another. There is no way back: have a snapshot, or
    a copy of `path.data`, first
- means: its Java uses an instruction that this processor does not have
  marks: SIGILL
  advice: >-
    Is it a container on an Apple M4? Set `_JAVA_OPTIONS=-XX:UseSVE=0` in its environment, or take the newest image. Is
    it a virtual machine? Let that show the host's own kind of processor (`host`, not `kvm64`)
- means: its program is for another kind of processor
  marks: exec format error
  advice: >-
    `uname -m` shows the host's. Take an image or package for that one (`--platform linux/arm64` or `linux/amd64`).
    Elasticsearch has them for ARM from 7.8 on
- means: the size of its heap is written wrongly, or is more than the host has
  marks: [Invalid maximum heap size, Invalid initial heap size, Could not reserve enough space for,
    Initial heap size set to a larger value]
  advice: >-
    Give `-Xms` and `-Xmx` one value, such as `-Xms4g`: at most half of the memory. Look in `jvm.options`, in
    `jvm.options.d`, and in ES_JAVA_OPTS (OPENSEARCH_JAVA_OPTS), which comes last and counts
- means: '`action.auto_create_index` forbids indices that it needs itself'
  marks: is too restrictive. disable
  advice: >-
    In elasticsearch.yml let it end with `.watches,.triggered_watches,.watcher-history-*`, or take it out, and start it
- means: a plugin wants rights that it was not given
  marks: 'java.security.AccessControlException: access denied'
  pattern: '(?:Error injecting constructor, |{BOOTING})(?P<cause>java\.security\.AccessControlException)'
  advice: >-
    The lines beside it name the plugin, or a file outside its `config` folder: move that file into it. Install the
    plugin's newest build for this very version: `elasticsearch-plugin remove NAME`, then `install`. Has its maker none?
    Start without it only if it does not guard the logins
- means: it cannot read the mapping of an index that an older version made
  marks: [unable to upgrade the mappings for the index, Failed to parse mappings for index]
  pattern: '{ITS_OWN}(?:unable to upgrade the mappings for the index|Failed to parse mappings for index)'
  advice: >-
    Install the version that it ran last again, and start it. The line names the index. Does nobody need it? Delete it
    there. {LOST}. Else copy it into a new one (`POST _reindex`), and delete it when all its documents are in that. Then
    upgrade. {KEEP}. {NO_WAY_BACK}
- means: Kubernetes, or Docker, cannot get its image
  marks: [ErrImagePull, ImagePullBackOff, Back-off pulling image, Failed to pull image, manifest unknown]
  over: 'Pulled '
  advice: >-
    The line names it: is there such a version? Those of Bitnami moved to `bitnamilegacy` in 2025, without updates: take
    it from there for now, and the maker's own for good. A registry with logins needs `imagePullSecrets`
- means: its Java crashed, or another program ended it by a signal
  marks: [detected by the Java Runtime Environment, status=11/SEGV, status=6/ABRT, status=3/QUIT]
  advice: >-
    Is there an `hs_err_pid*.log` beside its logs? Its first lines name the cause: use the Java that comes with the
    server, and test the host's memory if it crashes at another place each time. Is there none? A tool that patches
    running Java processes does so too (log4j hotpatch): leave this one out
- means: 'its Java, or an option that it is given, is one that may not run it'
  marks: [JVM is using the client VM, JVM is using the serial collector, when used with G1GC,
    is an early-access build, requires forking but is prevented]
  pattern: '{ENFORCED}(?:JVM is using the (?:client VM|serial collector)|when used with G1GC|is an early-access build|requires forking but is)'
  advice: >-
    Use the Java that comes with it: take JAVA_HOME and ES_JAVA_HOME (OPENSEARCH_JAVA_HOME) out of its environment.
    Take `-XX:+UseSerialGC`, `OnError` and `OnOutOfMemoryError` out of `jvm.options.d` and ES_JAVA_OPTS. Has it one
    processor? Add `-XX:+UseG1GC`. {ALL_CHECKS}
- means: 'a way to log in needs TLS, which is off'
  marks: [HTTPS is required in order to use the token service, a PKI realm is enabled but cannot be used]
  pattern: '{ENFORCED}(?:HTTPS is required in order to use the token|a PKI realm is enabled but cannot)'
  advice: >-
    Set `xpack.security.http.ssl.enabled: true`, with a certificate. Does nobody need it?
    `xpack.security.authc.token.enabled: false`, and take the PKI realm out. {ALL_CHECKS}
- means: 'a password is in its elasticsearch.yml, and belongs in its keystore'
  marks: is a secure setting and must be stored inside
  advice: >-
    Take the line out (a container: out of its environment), `elasticsearch-keystore add NAME` on each node, and
    start it
- means: two of its settings exclude each other
  marks: ['is not allowed when [discovery.type]', and use legacy role setting]
  advice: >-
    The line names them. `discovery.type: single-node` is for a server that stays alone: else take it out. Is it about
    roles? List all that the node has in `node.roles`, then take `node.master`, `node.data` and `node.ingest` out
- means: one of its settings has a value that is not allowed
  marks: ['uncaught exception in thread [main]', fatal exception while booting, StartupException, Likely root cause,
    'Exception in thread "main"']
  pattern: '{BOOTING}(?P<cause>Failed to parse value \[|failed to parse setting \[|unknown role \[|No enum constant)'
  advice: >-
    The line names it. Sizes and times need a unit (`4gb`, `30s`); roles are `master`, `data`, `ingest` and so on.
    Correct it in elasticsearch.yml, or in the container's environment, and start it
- means: a plugin needs another one that is not there
  marks: 'Missing plugin ['
  pattern: 'Missing plugin \[[^\]]*\], dependency of'
  advice: >-
    `elasticsearch-plugin install` the one that the line names first, of the same version, and start it
- means: the file system of its disk cannot do what it needs
  marks: atomic_move is not supported
  advice: >-
    Give `path.data` a local disk with ext4 or XFS. Shares of Windows, and folders that a desktop lends to Docker,
    will not do
- means: its folder for temporary files is not there
  marks: 'Temporary file directory ['
  advice: >-
    Make the one that the line names, and give it to its user, or name another in ES_TMPDIR (OPENSEARCH_TMPDIR).
    Does something clean /tmp? Leave `elasticsearch-*` out of that
- means: Java does not find its program
  marks: Could not find or load main class
  advice: >-
    May its user read it? `chmod -R a+rX /usr/share/elasticsearch/lib` (opensearch); not the folder above, which can
    hold keys. Is a part missing? Install the same version again. Take CLASSPATH and JAVA_TOOL_OPTIONS out of its
    environment
- means: 'a line of its `jvm.options` is written wrongly'
  marks: [improperly formatted JVM, 'Unrecognized option:', 'error parsing [', Improperly specified VM option,
    Could not create the Java Virtual Machine]
  pattern: 'improperly formatted JVM|Unrecognized option: |\] errors? parsing \[|Improperly specified VM option|Could not create the Java Virtual'
  advice: >-
    This line, or the one above, names it. An option starts with `-`, and has a line of its own. Look in
    `jvm.options.d` and in ES_JAVA_OPTS (OPENSEARCH_JAVA_OPTS) too
- means: 'Kubernetes does not find a secret, or a map of settings, that its pod names'
  marks: CreateContainerConfigError
  advice: >-
    `kubectl describe pod` says which, and `kubectl get secret,configmap` what there is. Make it: the pod goes on by
    itself
- means: Kubernetes evicted its pod, as the host was short of disk or memory
  marks: The node was low on resource
  advice: >-
    The line says of what. What it writes beside its volume counts (logs, heap dumps): keep these on the volume. For
    memory set `requests` and `limits` alike. It starts again elsewhere. {KEEP_VOLUME}
- means: Kubernetes does not let its pod raise the host's limit for memory maps
  marks: [violates PodSecurity, against any security context constraint, vm.max_map_count]
  pattern: '(?:violates PodSecurity|against any security context constraint).*(?:privileged|sysctl)|(?:setting|on) key ["'']vm\.max_map_count'
  advice: >-
    Set `vm.max_map_count=1048576` on the hosts, in /etc/sysctl.d, and switch the chart's init container for it off
    (`sysctlInitContainer.enabled: false`; OpenSearch: `sysctlInit.enabled: false`). May nobody?
    `node.store.allow_mmap: false` will do, and is slower
- means: it found its settings, or its host's limits, wrong
  marks: [status=78, with exit code 78, exited with code 78, 'exit value [es]: 78', 'exit value [ElasticSearch]: 78']
  advice: 'Its own log says which: /var/log/elasticsearch/CLUSTER.log (opensearch), and `bdops es log FILE` explains it'
- means: systemd ended it before it was up
  marks: [tart operation timed out, Failed with result 'timeout']
  advice: >-
    `systemctl edit` its service: `[Service]` and `TimeoutStartSec=900`, and start it. It may have much to read; or it
    waits for a master: its own log says so
- means: its folder for temporary files is mounted `noexec`
  marks: failed to map segment from shared object
  pattern: '{ENFORCED}failed to map segment from shared object'
  advice: Make a folder elsewhere that its user owns, and name it in ES_TMPDIR (OPENSEARCH_TMPDIR)
- means: its programs for machine learning do not run here
  marks: Failure running machine learning native code
  advice: >-
    Is /tmp mounted `noexec`? Set ES_TMPDIR to another folder. Does nobody use machine learning? `xpack.ml.enabled:
    false` on all nodes
- means: its disk is still attached to another host
  marks: [Multi-Attach error for volume, FailedAttachVolume]
  over: 'Pulled '
  advice: >-
    Does the old pod still run? Wait until it has ended. Is its host switched off? `kubectl delete node` frees the disk.
    Not while the host may still run, only cut off: two that write to one disk destroy it. {KEEP_VOLUME}
- means: Kubernetes cannot mount what its pod needs
  marks: [FailedMount, Unable to attach or mount volumes, MountVolume.SetUp failed]
  over: 'Pulled '
  advice: >-
    The line names it. Is it a secret or a config map, as for certificates? `kubectl get secret,configmap` shows whether
    it is there: make it. Is it a disk? `kubectl describe pvc`. {KEEP_VOLUME}
- means: Kubernetes finds no host for its pod
  marks: [FailedScheduling, unbound immediate PersistentVolumeClaims, has unbound PersistentVolumeClaims,
    volume node affinity conflict]
  over: Successfully assigned
  advice: >-
    The line says what is missing: processors, memory, a disk, or one more host, as `antiAffinity: hard` wants one for
    each pod. {KEEP_VOLUME}
- means: Kubernetes ends it, as it answers too slowly
  marks: Liveness probe failed
  times: 3
  advice: >-
    Take the liveness probe out: a server that reads its data, or collects garbage, is killed by it again and again. A
    readiness probe will do
- means: a request that was nested too deeply ended it
  marks: [fatal error in thread, 'uncaught exception in thread [main]', fatal exception while booting,
    StackOverflowError]
  pattern: fatal error in thread{THROWN}(?P<cause>StackOverflowError)
  advice: >-
    Start it. It ends again when the request comes back: find the client that sends a very long `regexp`, `wildcard` or
    `query_string`, or a query of many levels. Later versions refuse most of these: upgrade
- means: it could not read a file that it had open, and ended
  marks: unsafe memory access operation
  advice: >-
    `dmesg -T` and `df -h` on its host: the disk fails, is full, or went away (NFS). Mend that first, then start it. Do
    others have its shards (ES_STATUS is not red)? What is damaged is then built anew from theirs
- means: OpenSearch has the certificates of the demonstration, which everybody knows
  marks: Demo certificates found
  advice: >-
    Give it certificates of your own, name them in `plugins.security.ssl` of opensearch.yml, and move the old ones
    (`kirk.pem`, `esnode.pem`, its `root-ca.pem`) out of its `config`. Only for a test:
    `plugins.security.allow_unsafe_democertificates: true`
- means: its program folder has files of two versions
  marks: [jar hell!, codebase property already set]
  advice: >-
    The line names them. Is it a plugin's file? Remove that plugin. Else delete `lib` and `modules` in its program
    folder (save first what was put there by hand; they hold no data), and install the same version over it (`apt-get
    install --reinstall`, `dnf reinstall`). Do not remove the package: its settings may go with it
- means: a part of its program is missing, or is of another version
  marks: [fatal error in thread, 'uncaught exception in thread [main]', fatal exception while booting,
    NoClassDefFoundError, NoSuchMethodError]
  pattern: '{ENDED}{THROWN}(?P<cause>(?:NoClassDef|NoSuchMethod|NoSuchField|ClassNotFound)\w+|ServiceConfigurationError(?=: Error loading SPI))'
  advice: >-
    Was it upgraded while it ran? Start it. Does it end again? Install the package and its plugins again, all of one
    version. `com.sun.jna`: its folder for temporary files is full or `noexec` (ES_TMPDIR)
- means: its folder for logs is not there
  marks: [Error opening log file, Invalid -Xlog option]
  pattern: Error opening log file .*No such file
  advice: >-
    The line names it. Make it, and give it to the service's user (`chown`). Is it gone after each restart of the host?
    Something cleans it up, or it lies in memory (tmpfs)
- means: systemd could not even begin to start it
  marks: [configured resource limit was exceeded, Failed to load environment files, status=203/EXEC, status=200/CHDIR,
    status=217/USER, status=226/NAMESPACE]
  advice: >-
    Its unit names something that is not there: a file of settings, a folder below /run, its user or its program.
    `journalctl -u SERVICE` says which, and `systemctl cat SERVICE` shows the unit
- means: it was killed, most often for want of memory
  marks: [OOMKilled, exited with code 137, with exit code 137, Killed]
  # A shell writes that word alone.
  pattern: 'OOMKilled|exited with code 137|with exit code 137|^Killed *(?:"\$@".*)?$|line \d+: +\d+ Killed '
  advice: >-
    Its container, or host, needs twice the memory of its heap (`-Xmx`): raise its limit, or lower the heap. Then start
    it
- means: it ended itself after an error that it could not go on from
  marks: [status=127, status=3/NOTIMPLEMENTED, status=126, status=124]
  pattern: '(?:elasticsearch|opensearch|wazuh-indexer)\S*: [Mm]ain process exited.*status=(?:127|126|124|3)/'
  advice: >-
    Most often its heap was full: 127 and 3 are that, 126 is a request nested too deeply, 124 a failed disk. The end of
    its own log says which: `bdops es log FILE`
- means: a plugin ends its start, as an older template has the pattern and the priority of the plugin's own
  marks: ['uncaught exception in thread [main]', fatal exception while booting, StartupException, Likely root cause,
    'b.Bootstrap ', 'b.Bootstrap]', multiple index templates may not match]
  pattern: '{BOOTING}(?P<cause>index template \[)[^\n]*multiple index templates may not match'
  advice: >-
    The log names the old one, after `existing templates`. Save it (`GET`), then `DELETE _index_template/NAME` on a node
    that runs. None runs? Start one without that plugin (`ss4o_`: opensearch-observability) to do so, then put the
    plugin back. Do not go back to the older version. {KEEP}
- means: one of its plugins does not start
  marks: 'failed to load plugin class ['
  pattern: 'failed to load plugin class \[{DEEPEST}'
  advice: >-
    The line names the cause: correct the plugin's settings. Is it no setting? `elasticsearch-plugin remove NAME`,
    then `install NAME` (`opensearch-plugin`), and start it
- means: a file or folder that it needs is not there
  marks: ['uncaught exception in thread [main]', fatal exception while booting, StartupException, Likely root cause,
    'Exception in thread "main"']
  pattern: '{BOOTING}(?P<cause>NoSuchFileException)'
  advice: >-
    The line names it. Is it data, or on a mount? Mount that first, then start it. Is it a file of settings? Copy it
    from a node that runs, or install the package again
- means: it does not start, as its disk is or was nearly full
  marks: [read-only-allow-delete block]
  pattern: '{BOOTING}(?P<cause>ClusterBlockException).*read-only-allow-delete block'
  advice: >-
    `df -h` on its host. Move old logs and heap dumps (`*.hprof`) away, or enlarge the disk, until it is below the high
    watermark (90 %), then start it. Does it end again? A plugin writes to the blocked index at the start: take that
    one out until the block is gone (the stack names it). {KEEP}
- means: it ended with an error
  key: unknown
  marks: [fatal error in thread, 'uncaught exception in thread [main]', fatal exception while booting,
    StartupException,
    Likely root cause]
  pattern: '{ENDED}{DEEPEST}'
  advice: >-
    The line names the cause, or the stack below it does. Start it once more. Does it end again? Compare its version,
    its plugins, elasticsearch.yml and `elasticsearch-keystore list` with a node that runs, and look for the line in the
    issues of Elasticsearch or OpenSearch: a later patch release may mend it. Keep its data as they are
- STOPPED
- means: it ended, and these lines do not say why
  marks: [did not exit normally - check the logs at, Start request repeated too quickly,
    exited unexpectedly, died while starting, 'status=1/FAILURE)',
    Back-off restarting failed container, 'restarting failed container=', "service: Failed with result 'exit-code'",
    'exit value [es]', 'exit value [ElasticSearch]', 'not readable (yet?) after start',
    failed because the control process exited with error,
    'starting java failed with [']
  advice: >-
    Its own log does: `bdops es log FILE`. In a container: `docker logs` (`kubectl logs --previous`) from its start on.
    SonarQube's is `logs/es.log`

# Why one that runs is in no cluster, the surest first.
not_joining:
- *disk_full
- means: its disk is of another cluster than the one that it finds
  marks: [is now trying to join a different cluster, with a different cluster uuid]
  advice: >-
    {KEEP} yet: it may be all that is left of the data. Compare `GET _cat/indices` of both clusters. Have the masters
    lost their disks? Give them the old ones back. Is it sure that nobody needs what this node holds? Then move its
    `path.data` away, and start it: it joins without these indices
- means: its disk is a copy of another node's, and both have one id
  marks: with the same id but is a different node instance
  # With one name it is a node that came back before the master had dropped its old entry: that passes.
  pattern: can't add node \{([^}]*)\}.*found existing node \{(?!\1\}).*with the same id but
  advice: >-
    Find out which of the two is the copy: the line names both. Stop that one, move its `path.data` away, and start it.
    Not the original's. {MOVED}
- means: its version is too old, or too new, for the cluster
  marks: [may not join a cluster, 'version not supported:', is missing required features,
    Unknown license version found]
  advice: >-
    Install the version that the other nodes have. After an upgrade no node of the old version can come back: upgrade it
    too
- means: the cluster uses a plugin, or a part of Elasticsearch, that this node does not have
  marks: Unknown NamedWriteable [
  advice: >-
    Give it the package and the plugins that the others have (`GET _cat/plugins?v`). Is it one of `-oss` or OpenSearch,
    and the others are not? It can never join them: restore a snapshot into a new cluster, and keep the old one, which
    alone has what was written since
- means: somebody whose version does not fit speaks to its transport port (9300)
  marks: [from unsupported version, is incompatible with local node version, exception caught on transport,
    must contain OpenSearch mask]
  pattern: (?:{BETWEEN_NODES}{THROWN})?(?:from unsupported version|is incompatible with local node version|must contain OpenSearch mask)
  advice: >-
    Is it a node? Upgrade the old ones first to the last minor version of theirs (6.8, 7.17, 8.19; OpenSearch 2.19; to
    go to OpenSearch 6.8 to 7.10.2). Else it is an old Java client: no harm to the server
- means: it has another `cluster.name` than the nodes that it finds
  marks: [mismatched cluster name, does not match local cluster name]
  advice: Is it to join them? Set the same `cluster.name`. If not, take them out of its `discovery.seed_hosts`
- means: another node names an address that cannot be reached from here
  marks: [but followup connection, but could not connect to it at its publish address]
  others_run: true
  advice: >-
    Set `network.publish_host` of that node to the address by which the others reach it, and restart it. The address in
    the line is most often one inside Docker
- means: the master cannot reach a node that wants to join
  marks: could not connect back to the joining node
  advice: >-
    The line names it, with its address. Is that the right one? Then open 9300 from the master to it: nodes speak both
    ways. Is it one inside Docker? Set `network.publish_host` on that node, and restart it
- means: two nodes name one address as theirs
  marks: Ensure that each node has its own distinct publish address
  advice: >-
    The line names both. Set `network.publish_host` on each to its own address, which leads to no other, and restart
    them. An address of a load balancer will not do
- means: it does not find the address of a host in `discovery.seed_hosts`
  marks: ['failed to resolve host [', '] resolving host [']
  times: 3
  others_run: true
  advice: >-
    `getent hosts NAME` on its host. Correct the name or the DNS, or write addresses. Kubernetes: its headless service
    needs `publishNotReadyAddresses: true`
- means: the file with the addresses of the masters is not there
  marks: a dynamic hosts list at
  others_run: true
  advice: >-
    Put it where the line says, an address a line. Or take `file` out of `discovery.seed_providers`, and set
    `discovery.seed_hosts`
- means: 'a node''s certificate is for servers alone, and each node is a client too'
  marks: [Extended key usage does not permit use for TLS client, does not permit use for TLS client authentication]
  advice: >-
    Make new ones with `serverAuth` and `clientAuth`. Public CAs no longer give such: between the nodes use a CA of your
    own (`elasticsearch-certutil`). All nodes must trust that CA before the first of them gets its new certificate
- means: a truststore has no certificate of a CA in it
  marks: trustAnchors parameter must be non-empty
  advice: >-
    `keytool -list -keystore FILE` must show a `trustedCertEntry`: `keytool -importcert -file CA -keystore FILE`. Is
    it Java's own? Use the Java that comes with the server, or install `ca-certificates-java` again
- means: a node's certificate lacks the name or address by which the others call it
  marks: [No subject alternative, No name matching]
  pattern: '{BETWEEN_NODES}{THROWN}(?P<cause>No (?:subject alternative|name matching))'
  advice: >-
    Make it anew with all of them, by the CA that the nodes trust: `elasticsearch-certutil cert --ca FILE --dns NAME
    --ip ADDRESS`. Until then `xpack.security.transport.ssl.verification_mode: certificate` (OpenSearch:
    `plugins.security.ssl.transport.enforce_hostname_verification: false`) on all nodes asks for the CA alone
- means: its key does not belong to its certificate
  marks: [Invalid ECDH ServerKeyExchange signature, key values mismatch]
  advice: >-
    `openssl x509 -noout -pubkey -in CERTIFICATE` and `openssl pkey -pubout -in KEY` must print the same. Set both
    files of one pair, and restart that node
- means: a certificate has expired
  marks: [CertificateExpiredException, certificate_expired, validity check failed]
  advice: >-
    ES_CERTIFICATES shows whose; of OpenSearch `openssl x509 -noout -enddate -in FILE`. Renew it with the same CA.
    Running nodes keep the connections that they have: restart none before it has its new certificate
- means: nodes do not trust each other's certificates
  marks: [did not trust this server's certificate, failed to establish trust with server,
    Exception during establishing a SSL connection, exception caught on transport layer, send message failed]
  pattern: [did not trust this server's certificate.*Netty4TcpChannel, failed to establish trust,
    '{BETWEEN_NODES}{THROWN}(?P<cause>bad_certificate|certificate_unknown|unknown_ca|PKIX path \w+ failed)']
  advice: >-
    All nodes need certificates of one CA, and that CA in their truststore or `certificate_authorities`. To change the
    CA let all trust both first, then change the certificates one by one
- means: OpenSearch does not take a certificate for one of a node
  marks: [Transport client authentication no longer supported, Illegal parameter in http or transport request,
    could not securely connect to the cluster]
  advice: >-
    `plugins.security.nodes_dn` of all nodes must have the subject of each node's certificate, to the letter (patterns
    with `*` are allowed): `openssl x509 -noout -subject -nameopt RFC2253 -in FILE`. Restart them one after another
- means: somebody with TLS speaks to its transport port (9300), which has none
  marks: [SSL/TLS is not enabled on this node, 'invalid internal transport message format, got (16,']
  pattern: SSL/TLS is not enabled on this node|message format, got \(16,
  advice: >-
    Is the address in the line a node's? Then TLS is on there, and not here. Set `xpack.security.transport.ssl`
    (OpenSearch: `plugins.security.ssl.transport`) on the one that differs as the others have it, and restart that one
    alone. Else it is a client: `https://` belongs on 9200
- means: somebody who is no node speaks to its transport port (9300)
  key: port_scan
  marks: [invalid internal transport message format, This is not a HTTP port, This is not an HTTP port]
  advice: No harm to the server. A client or a health check belongs on 9200, and a scanner nowhere
- means: a node of another version, or with other plugins, speaks to it
  marks: essage not fully read (
  advice: 'Compare them: `GET _cat/nodes?v&h=name,version,jdk` and `GET _cat/plugins?v`. Give all nodes the same'
- means: somebody without TLS speaks to its transport port (9300)
  marks: [received plaintext traffic on an encrypted channel, not an SSL/TLS record]
  pattern: received plaintext traffic on an encrypted channel|{BETWEEN_NODES}{THROWN}not an SSL/TLS record
  advice: >-
    Is the address in the line a node's? Switch TLS on there as on the others. Else it is a probe or an old client,
    which does no harm: those belong on 9200
- means: a master answers its connections too slowly
  marks: ['connectToRemoteMasterNode[', 'connection failed: [']
  pattern: '{LOOKING}{THROWN}(?P<cause>SslHandshakeTimeout|handshake timed out|handshake_timeout)'
  others_run: true
  advice: >-
    The line above names its address. See the load of both hosts (`GET _nodes/hot_threads`), and whether large packets
    get through: `ping -M do -s 1472 HOST`. Is there a proxy or a service mesh between the nodes? Take port 9300 out of
    it
- means: nothing answers at the address of a master on port 9300
  marks: ['requesting [', 'connectToRemoteMasterNode[']
  pattern: '{LOOKING}{THROWN}(?P<cause>Connection refused)'
  others_run: true
  advice: >-
    Is the server there up? Start it: its log says why it is down. Does it run? Then it listens on another address:
    set its `network.host`. Are the addresses right? `discovery.seed_hosts` names them; those on its own host with
    9301 to 9305 it only tries, and they do no harm
- means: it gets no answer from a master's port 9300
  marks: ['connectToRemoteMasterNode[', 'connection failed: [']
  pattern: '{LOOKING}{THROWN}(?P<cause>connect_timeout|connection timed out|No route to host)'
  others_run: true
  advice: >-
    The line names the address. Is that host up? Then a firewall, a security group or a network policy stops 9300: open
    it both ways between all nodes. Is the address an old one? Correct `discovery.seed_hosts`
- means: the address that it names as its own leads the master to another node
  marks: &join ['failed to join {', 'failed to send join request to ']
  pattern: failed to (?:join \{|send join request to )(?={CALLED_BACK}.*unexpected remote node){DEEPEST}
  others_run: true
  advice: >-
    The line has that address, before `handshake failed`. Does it begin with 127? Then its host name stands for loopback:
    correct /etc/hosts. Or set its `network.publish_host` to an address that leads to it alone. Then restart it. Its
    data are not to blame
- means: it reaches the master, but the master cannot connect back to it
  marks: *join
  pattern: failed to (?:join \{|send join request to )(?={CALLED_BACK}){DEEPEST}
  others_run: true
  advice: >-
    Nodes speak both ways. The log has the address and port after `ConnectTransportException`: try them on the master's
    host (`nc -vz ADDRESS PORT`), and open the firewall from the master to this node. Is the address wrong, or one
    inside Docker? Set `network.publish_host` on this node, and restart it
- means: the address that another node names as its own leads to a different one
  marks: handshake failed. unexpected remote node
  times: 2
  others_run: true
  advice: >-
    The line names the node that was wanted, its address, and who answered. Just after a restart of that node it passes.
    Else set `network.publish_host` of each to an address that leads to it alone, and restart them one by one: those
    inside Docker (172.17.0.2) are the same on each host
# Before version 7 nodes with one id each take another for the master, and no line names the id as the cause.
- means: the node that it takes for the master is none
  marks: not master for join request
  others_run: true
  advice: >-
    It passes with an election. Does it stay, and were machines or disks copied? Then nodes have one id: compare `GET
    _nodes/_local?filter_path=nodes.*.name` of each. Stop the copies, move their `path.data` away, and start them. Not
    the original's. {MOVED}. Do the ids differ? Then too few masters reach each other:
    `discovery.zen.minimum_master_nodes`, port 9300
- means: a master does not take it into the cluster
  marks: ['failed to join {', 'failed to send join request to ', failed to validate incoming join]
  pattern: failed to (?:join \{|send join request to |validate incoming join){DEEPEST}
  others_run: true
  advice: >-
    The line names the cause, and the log of that master may say more. Compare its version and plugins with other nodes.
    Does the master answer too late? See its load, and the network between the two
- means: it is not one of the nodes that are to found the new cluster
  marks: does not match bootstrap requirements
  others_run: true
  advice: >-
    Right for all but the first masters. Is no master elected? Then the names in `cluster.initial_master_nodes` are
    not the `node.name` of the masters, to the letter
- means: its disk is empty, and it finds no cluster
  marks: &not_found [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}yet, this node has not previously joined.*nodes\] is empty on this node'
  others_run: true
  advice: >-
    Is there a cluster? Set `discovery.seed_hosts` to its masters, and open 9300. Had it data before? Its disk is not
    mounted. Only for a new cluster set `cluster.initial_master_nodes` (OpenSearch 2: `initial_cluster_manager_nodes`),
    alike on all masters, and take it out once there is a master
- means: it waits for all first masters, to found a new cluster
  marks: *not_found
  pattern: '{NO_MASTER}yet, this node has not previously joined.*this node must discover'
  others_run: true
  advice: >-
    The names in `cluster.initial_master_nodes` must be the `node.name` of the masters, to the letter; start them all,
    with 9300 open between them. Is there a cluster already? Take the setting out: it belongs to new ones alone
- means: it is no master itself, and waits for one to be elected
  key: waits_for_election
  marks: *not_found
  pattern: '{NO_MASTER}yet: have discovered'
  others_run: true
  advice: >-
    The logs of the masters say why they elect none: look there. Have they one (`GET _cat/master`)? Then set
    `discovery.seed_hosts` of this node to them, and open 9300
- means: somebody ran `elasticsearch-node detach-cluster` on it, and it finds no master to join
  marks: *not_found
  pattern: '{NO_MASTER}yet and this node was detached'
  others_run: true
  advice: >-
    It elects none itself. Set `discovery.seed_hosts` to the masters of the cluster that it is to join, and open 9300.
    {KEEP}
- means: it became a master only now, and may not elect one alone
  marks: *not_found
  pattern: '{NO_MASTER}or elected yet.*this node was not master-eligible the last time'
  others_run: true
  advice: >-
    Start the old masters with their disks. Are these gone for good? Restore a snapshot into a new cluster. {SINCE}, and
    `elasticsearch-node unsafe-bootstrap` can lose data
- means: it finds enough masters, and they elect none
  marks: *not_found
  pattern: '{NO_MASTER}or elected yet, an election requires.*(?:possible quorum|which is a quorum)'
  others_run: true
  advice: >-
    Look at the logs of the masters named. Do they reach each other at the addresses after `have discovered`? `curl
    ADDRESS:9300` from each answers `This is not an HTTP port`. Is an address in another network (Docker Swarm, a second
    card)? Set `network.publish_host` of that node, and restart it. Else open 9300 both ways. If they do, one may be
    slow or hang: look for slow disks and long garbage collections, and at `GET _nodes/_local/hot_threads` of each. Keep
    their data as they are
- means: it looks for other masters on its own host alone
  marks: *not_found
  pattern: '{NO_MASTER}or elected yet, an election requires.*using \[(?:127\.0\.[01]\.1|\[::1\]|\[0:0:0:0:0:0:0:1\]):\d+(?:, (?:127\.0\.[01]\.1|\[::1\]|\[0:0:0:0:0:0:0:1\]):\d+)*\] from hosts providers and \[(?:(?!\}, \{).)*\] from last-known'
  others_run: true
  advice: >-
    Are they on other hosts? Then set `discovery.seed_hosts` of this node to all masters, and restart it: it does not
    find them, even when they run. Is it the only one left? Then a master was taken out with its vote: start that one
    again with its old disk. {KEEP}
- means: too few masters are there to elect one
  marks: *not_found
  pattern: '{NO_MASTER}or elected yet, an election requires'
  others_run: true
  advice: >-
    Start the other master-eligible nodes with their old disks: new ones have no vote. Are they up? Open 9300 between
    all. {ONE_POD}. `unsafe-bootstrap` can lose data: only when their disks are gone for good
- means: it finds fewer masters than it asks for
  marks: [not enough master nodes discovered, 'not enough master nodes (has [']
  pattern: not enough master nodes (?:discovered|\(has).*but needed \[
  others_run: true
  advice: >-
    The end of the line says how many it needs. Right is more than half of the masters: 2 of 3, 3 of 5. Then start the
    others, and open 9300 between them. Is it more? Correct `discovery.zen.minimum_master_nodes` in elasticsearch.yml of
    all masters, and restart this one
- means: it finds no master
  key: no_master
  marks: [master not discovered, cluster-manager not discovered, not enough master nodes discovered,
    while waiting for initial discovery state]
  others_run: true
  advice: >-
    Is one elected? `GET _cat/master` on the masters. If so, set `discovery.seed_hosts` (before 7
    `discovery.zen.ping.unicast.hosts`) to them, and open 9300. If not, start the masters that are down
- means: OpenSearch waits until there is a master
  key: waits_for_master
  marks: Wait for cluster to be available
  others_run: true
  advice: 'Start the other masters: more than half must be there. {ONE_POD}'
- means: OpenSearch's users are not loaded yet, so nobody can log in
  key: no_users
  marks: [OpenSearch Security not initialized, you may need to run securityadmin,
    'no such index [.opendistro_security]',
    No data for actiongroups while, No data for config while, No data for internalusers while, No data for roles while]
  times: 3
  others_run: true
  advice: >-
    First there must be a master, and the index `.opendistro_security` with its shard. A new cluster: `securityadmin.sh
    -cd CONFIG_FOLDER` with the admin certificate. Had it users before? Do not: that overwrites them with those of the
    files. `-backup FOLDER` saves them

# What keeps a shard from its node.
shards:
- means: 'a snapshot of Elasticsearch 6 does not fit into this version, though it should'
  marks: 'Maximum sequence number ['
  pattern: '(?:IndexShardRestoreFailedException|recovery_source\[snapshot recovery){THROWN}(?P<cause>Maximum sequence number \[)'
  advice: >-
    Restore it into a cluster of the last 7 (7.17), and take a snapshot there: that one can be restored here
- means: 'a replica does not have what its primary has, though both are marked as equal'
  marks: with sync id but number of docs differ
  advice: >-
    `POST INDEX/_flush?force=true`, then `bdops es reroute retry-failed`. Does it fail again? Take a snapshot
    of the index first, as only the primary is left meanwhile. Then set `index.number_of_replicas` to 0 and back: the
    copies are made anew
- means: a replica cannot be built, as its primary has closed its translog
  marks: translog is already closed
  pattern: 'recovery/start_recovery\]{THROWN}(?P<cause>translog is already closed)'
  advice: >-
    Once, while a node stops, it does no harm. Else look at the node of the primary: its disk was full, or fails (`df -h`,
    `dmesg -T`). Mend that. Does it go on? `POST INDEX/_close`, then `_open`: nobody can use the index meanwhile. Then
    `bdops es reroute retry-failed`. The primary may be the only copy: delete no file of its translog
- means: a shard does not start as long as its index is closed
  marks: does not match global checkpoint
  advice: >-
    `POST INDEX/_open`: nothing is lost, but the index was closed before all that was written was saved, and only an
    open one does that. Close it again when ES_STATUS is green
- means: somebody else writes to a repository of its snapshots
  marks:
    - concurrent modification of the index-N
    - has been disabled to prevent
    - contents of the repository do not match its
    - Failed to load repository data generation
    - Resetting repository generation tracker
  advice: >-
    Most often a second cluster has it too: register it there with `readonly=true`, or give that one another place. Then
    register it here again: `bdops es repository register NAME`, and take a snapshot. Delete no files in it
- means: a shard takes no writes, as its replicas or its remote store do not keep up
  marks: rejected execution on primary shard
  pattern: rejected execution on primary shard.*(?:Stale Replicas|lagging behind)
  times: 3
  advice: >-
    `GET _cat/segment_replication?v` names the slow copies: look at the disk of their nodes and the network to them, or
    to the remote store. Let clients try again after a 429
- means: a replica could not copy what its primary has written
  marks: [Segment Replication failed, 'Replication failed, timing data']
  times: 3
  advice: >-
    It tries again, and is made anew if need be. Does the index stay yellow? See ES_UNASSIGNED_SHARDS, and the log of
    that node for what came before. Newer versions of OpenSearch have mended several faults of it
- means: the files of a shard are missing on its disk
  marks: ["should exist, but doesn't", no segments* file found, failed to fetch index version after copying]
  advice: >-
    Are all disks of the node mounted, each at its place (`path.data`)? Did its disk fill up? Make room first. Is there
    another copy? The cluster makes a new one from it. If not, bring back the old disk, or restore the index from a
    snapshot. Delete nothing before. {SINCE}, in all shards of the index
- means: an index needs a plugin for its texts that a node does not have
  marks: [under name, 'Unknown TokenFilter type [', 'Unknown Tokenizer type [', 'Unknown Analyzer type [',
    'Unknown CharFilter type [', 'failed to find analyzer type [', 'failed to find global ',
    'Unknown filter type [', 'Unknown tokenizer type [', 'Unknown analyzer type [', 'Unknown char_filter type [']
  pattern: failed to find (?:tokenizer|filter|char_filter|analyzer|global)|Unknown (?:[Tt]ok\w+|[Aa]nalyzer|CharFilter|char_filter|filter) type
  advice: >-
    The line names what is missing (`icu`: `analysis-icu`; `phonetic`: `analysis-phonetic`). `GET _cat/plugins?v` shows
    which nodes lack it: `elasticsearch-plugin install NAME` there, and restart them one after another. Then
    `bdops es reroute retry-failed`
- means: a shard was tried five times on its node, and is tried no more
  marks: has exceeded the maximum number of retries
  advice: >-
    See ES_UNASSIGNED_SHARDS for what failed, and mend that. Then `bdops es reroute retry-failed`
- means: copies wait until more nodes have the new version
  marks: since this is older than the primary version
  advice: >-
    Go on with the upgrade: yellow is right until two nodes have the new version. Does an operator of Kubernetes wait
    for green? Take a snapshot, set `number_of_replicas: 0` for the index that is yellow, and put it back when the next
    node is upgraded
- means: an index needs a file of synonyms or a dictionary (such as stop words) that a node cannot read
  marks: ['_path: file not readable', '_path: files must be UTF-8', 'Could not load hunspell dictionary',
    IOException while reading]
  pattern: '_path: file not readable|_path: files must be UTF-8|Could not load hunspell|IOException while reading \w+_path: /'
  advice: >-
    The line names it. Put the same file into the `config` folder of each node, in UTF-8. Then
    `bdops es reroute retry-failed`
- means: no node has a copy of a shard any more
  marks: copy of the primary shard existed but can no longer be found
  advice: >-
    Start the node that had it, with its old disk: that brings all back. Is the disk gone for good? Restore the index
    from a snapshot. {SINCE}, in all shards of the index. Only without one: `bdops es reroute allocate-empty` gives the
    data up
- means: of a shard only old or damaged copies are left
  marks: copies of the shard are either stale or corrupt
  advice: >-
    Start the nodes that are down: one of them has the newest copy. Is it gone for good? Restore the index from a
    snapshot. {SINCE}, in all shards of the index. `bdops es reroute allocate-stale` loses what was written since the
    old copy fell behind, in that shard alone
- means: an index wants more copies than there are nodes for
  marks: [copy of this shard is already allocated to this node, on which a copy of the shard already exists]
  advice: >-
    Is a node down? Start it. Else add one, or `PUT INDEX/_settings` with a lower `index.number_of_replicas`: 0 for
    a single node
- means: the zones of the cluster leave no node for a copy
  marks: there are too many copies of the shard allocated to nodes with attribute
  advice: >-
    Are the nodes of one zone down? Start them. Does a node lack the attribute that the line names, or is it misspelt
    there? Correct its elasticsearch.yml, and restart it. `bdops es why INDEX` shows the rule for each node
- means: a rule about nodes keeps a shard off them
  marks: ['node does not match index setting [', 'node does not match cluster setting [',
    'node matches index setting [', 'node matches cluster setting [']
  advice: >-
    The line names the setting. Is a node being emptied, or does the index belong on other nodes? Then it is right. Is
    it left over? `bdops es undrain NODE` takes back what a drain set; else set it to `null` (`PUT INDEX/_settings`,
    `PUT _cluster/settings`)
- means: a node has as many shards of an index as it may
  marks: ['allocated to this node for index [', 'allocated to this node, cluster setting [']
  pattern: 'too many shards \[\d+\] allocated to this node'
  advice: >-
    The line names the setting (`total_shards_per_node`): raise it, or set it to `null`. It must leave room for all
    copies when a node is down
- means: somebody switched off that shards get a node
  marks: [allocations are allowed due to, allocations are forbidden due to]
  advice: >-
    Is an upgrade or a restart under way? It is switched on again then. Else `PUT _cluster/settings` with
    `cluster.routing.allocation.enable: null` (an index: `index.routing.allocation.enable`)
- means: disks are too full for one more copy
  marks: [the node is above the low watermark, the node is above the high watermark, bring the node above the]
  advice: >-
    See ES_DISK: delete old indices that nobody needs, or add disks or nodes. The copies come by themselves then. {LOST}
- means: no node has room set aside for indices that are mounted from snapshots
  marks: shards of partially mounted indices cannot be allocated
  advice: >-
    Add a node with the role `data_frozen` alone: it sets most of its disk aside by itself. Has a frozen node other
    roles too? Set `xpack.searchable.snapshot.shared_cache.size` on it, and restart it. From Elasticsearch 8 on a node
    without that role does not start with this setting
- means: a line in the synonyms of an index is written wrongly
  marks: [failed to build synonyms, Invalid synonym rule at line]
  advice: >-
    The line below names it. Correct it (a file on all nodes alike), then `bdops es reroute retry-failed`.
    `lenient: true` in the filter skips bad lines
- means: a node cannot take the mapping of an index, so shards that move there or start there fail
  marks: failed to update mapping
  pattern: '(?:shard failed|failing shard|failed shard).*failed to update mapping'
  advice: >-
    Stop no node that has a copy of it: it may not start again. The line names the field. Does the node lack a plugin
    that the others have (`GET _cat/plugins?v`)? Else `POST _reindex` to a new index with a correct mapping
- means: a shard of a mounted or restored index cannot start or move, as its snapshot is gone
  marks: SnapshotMissingException
  pattern: (?:RecoveryFailedException|failing shard \[){THROWN}(?P<cause>SnapshotMissingException)
  advice: >-
    A mounted index has its data in that snapshot alone: stop no node that still serves it. Does the repository point to
    the right place (`GET _snapshot`)? Else bring the snapshot back from a copy of the repository, or mount another
- means: an index cannot be opened on a node
  marks: '] failed to create index'
  pattern: 'WARN.*\] failed to create index{DEEPEST}'
  advice: >-
    The line names the cause. Most often the node lacks a plugin or a file that the others have: `GET
    _cat/plugins?v`. Then `bdops es reroute retry-failed`
- means: the rules for shards leave no node for one
  marks: [allocation is not permitted to any of the nodes, index has a preference for tiers]
  advice: >-
    `bdops es why INDEX` says which rule it is, node by node. Is it a tier (`data_hot`, `data_warm`)? Add that role to a
    node, or set `index.routing.allocation.include._tier_preference` to a tier that there is
- means: a copy of a shard could not be built, as the two nodes lost each other
  marks: [RecoveryFailedException, recovery/]
  pattern: (?:Recovery failed from|RecoveryFailedException){THROWN}(?P<cause>(?:ReceiveTimeoutTransport|NodeDisconnected|NodeNotConnected|ConnectTransport)Exception.*recovery/)
  advice: >-
    The line names the node that did not answer: see its load, disk and heap, and the network between the two. Do very
    many copies start at once? Put `cluster.routing.allocation.node_concurrent_recoveries` back to 2. Then
    `bdops es reroute retry-failed`

# What one that serves suffers or refuses, the worst first.
suffering:
- CONNTRACK
- FULL_COLLECTIONS
- means: somebody from outside deletes indices, and leaves a demand for money
  marks: '] creating index, cause ['
  pattern: \[(?:read_+me\w*|please_?read|how_to_(?:recover|restore)\w*|[\w.-]+-meow)\] creating index
  advice: >-
    Close port 9200 to the outside at once, and switch logins on. Pay nothing: the data are not kept. Restore them from
    a snapshot, after its repository was looked at too
- means: it cannot write to its disk, and leaves the cluster
  key: unhealthy
  marks: [this node is unhealthy, 'health check of [']
  pattern: this node is unhealthy|health check of \[[^]]*\] failed
  advice: >-
    `dmesg -T`, `df -h` and `df -i` on its host: the disk is full, read-only or dying. The cluster makes new copies
    elsewhere. {KEEP}
- means: two parts of the cluster have a master each
  marks: [received a cluster state from a different master, which is also master but]
  advice: >-
    Both take writes, and one half will lose its own. Stop the clients. Find out which half has the newer data, and save
    what only the other one has: by a snapshot, or copies of `path.data`. Set `discovery.zen.minimum_master_nodes` to
    more than half of the masters (2 of 3) on all of them, then restart the nodes of that other half
- means: 'two masters may be elected at once, as the setting against it is too low'
  marks: minimum_master_nodes
  pattern: 'minimum_master_nodes\S* is too low'
  advice: >-
    `PUT _cluster/settings` with `discovery.zen.minimum_master_nodes`: more than half of the masters, 2 of 3, and the
    same in elasticsearch.yml. Are there only two? Add a third, or the loss of one stops the cluster. Elasticsearch 7
    and later do it themselves
- means: masters are elected, and lose the others again before they have done anything
  key: deposed
  marks: [cluster-manager for term, master for term, failed to commit cluster state version]
  pattern: no longer (?:master|cluster-manager) for term|failed to commit cluster state version
  times: 5
  advice: >-
    Look for what slows them down: their disks (`writing cluster state took`), long garbage collections, the network
    between them. Very many indices do so too (ES_SHARD_LIMIT): the next election begins before the winner has told the
    others. Then set `cluster.election.initial_timeout: 2s` in the settings file of each master, and restart them one by
    one with their disks. Three masters are enough, and more disturb each other: take none out while none is elected
- means: a disk is nearly full, and its indices take no writes
  marks: [flood stage disk watermark, 'flood-stage watermark [']
  pattern: flood.stage (?:disk )?watermark \[.*exceeded on
  advice: >-
    Delete indices that nobody needs (`DELETE /INDEX`), or add disks or nodes. {LOST}. {KEEP}. The block ends by itself;
    before Elasticsearch 7.4: `PUT _all/_settings` with `index.blocks.read_only_allow_delete: null`
- means: a disk is rather full, and shards leave it
  marks: ['high disk watermark [', insufficient disk space available to execute them]
  advice: >-
    See ES_DISK. Delete old indices that nobody needs, or add disks or nodes, before it reaches the flood stage: then
    writes stop. {LOST}
- means: a file of a shard was damaged on its way to another node
  marks: local checksum OK
  advice: >-
    The copy that it came from is whole. Look at the node that the line names: its memory (`dmesg -T`, a memory test),
    its disk and its network card. Until you know, `bdops es drain NODE` keeps shards off it
- means: a dictionary for words cannot be loaded
  marks: exception while loading dictionary
  pattern: 'exception while loading dictionary{DEEPEST}'
  advice: >-
    Each node needs the same files below `config/hunspell/LANGUAGE`: one `.aff` and one or more `.dic`, all readable
    for the server's user. Then restart the nodes one after another
- means: a shrink, split or clone does not find its source on the node
  marks: [failed to create shard, not all required shards of index]
  pattern: failed to create shard.*(?:IndexNotFound|no such index)|not all required shards of index
  advice: >-
    The line names the source: keep it. For a shrink set its `index.routing.allocation.require._name` to one node, and
    wait until that has a copy of each shard. Then `bdops es reroute retry-failed`. If the source is deleted, only a
    snapshot has the data
- means: a shard could not be restored from a snapshot
  marks: [RestoreFailedException, failed to restore snapshot]
  advice: >-
    The end of the line says why. `NoSuchFile`: do all nodes see the same folder (`POST _snapshot/REPOSITORY/_verify`)?
    `Corrupt`: use an older snapshot. `FileAlreadyExists`: the first failure in the log of that node names the cause. It
    is given up after five tries: if nobody has written to the index since, delete it, and restore it again. Else
    restore it under another name. Without a good snapshot keep it, for its other shards.
    Is it mounted from the snapshot? Delete nothing: `bdops es reroute retry-failed`
- means: a copy of a shard is damaged on its disk
  marks: [TranslogCorruptedException, CorruptIndexException, TruncatedTranslogException,
    already exists but has corrupted content, translog has a lower generation, /translog/translog-,
    /translog/translog.ckp, read past EOF, Corrupted file detected, Remote file corruption on node,
    translog_corrupted_exception, corrupt_index_exception, 'checksum failed (hardware problem?)']
  pattern: ['(?<!restore failed\]; nested: )(?:TranslogCorrupted|CorruptIndex|TruncatedTranslog)Exception',
    but has corrupted content, read past EOF,
    '(?:translog_corrupted|corrupt_index)_exception', '(?<!CorruptIndexException\[)checksum failed \(hardware',
    Corrupted file detected, Remote file corruption on node,
    translog has a lower generation, 'NoSuchFileException\S* ?\S*/translog/translog(?!-\d{15})[-.]']
  advice: >-
    Have the disk checked (`dmesg -T`). Is there another copy? The cluster makes a new one from it. If not, restore the
    index from a snapshot. {SINCE}, in all shards of the index. `elasticsearch-shard remove-corrupted-data` loses
    documents: the last resort
- means: a disk of it fails
  marks: [Input/output error, Structure needs cleaning, Remote I/O error]
  advice: >-
    `dmesg -T` on its host names the disk: keep it. Do others have the shards (ES_STATUS is not red)? `bdops es drain
    NODE`, and change the disk when no shard is on it
- HOST_FILES
- means: it has as many files open as it may
  marks: Too many open files
  advice: 'No data is lost: {MORE_FILES}. Too many small shards use them up too: see ES_SHARD_LIMIT'
- means: documents with vectors are refused, as a node has no memory left for these
  marks: knn vector fields is rejected as circuit breaker triggered
  advice: >-
    It passes when there is room again. See ES_READ_ONLY_BLOCK: `GET _plugins/_knn/stats` shows which node. Clients must
    send again what was refused
- means: its heap is full, and it refuses whatever it is asked for
  marks: Data too large, data for
  # It would take less than 10 MB, and no other request holds 100 MB.
  pattern: 'Data too large, data for(?!.*\brequest=\d{9}).*new bytes reserved: \[\d{1,7}/'
  times: 3
  advice: >-
    No request is to blame. See ES_HEAP and ES_SHARD_LIMIT: it needs more heap (`-Xms` and `-Xmx`: half of the memory,
    at most 30 GiB), or fewer shards. Until then copies of shards fail too. Do not raise `indices.breaker.*`: without
    that limit it ends with an OutOfMemoryError
- means: it refuses requests, as they would fill its heap
  marks: ['Data too large, data for', would be larger than configured breaker]
  times: 3
  advice: >-
    Look for large aggregations and bulk requests of more than 15 MB; ES_HEAP shows which nodes. Do not raise
    `indices.breaker.*`: without that limit it ends with an OutOfMemoryError
- means: files below its `path.data` were deleted or changed while it ran
  marks: [environment is not locked, changed by an external force]
  advice: >-
    It takes no new copy of a shard until it is restarted. Find out who does so: a clean-up, a backup, a second
    container on the volume. Then `bdops es restart NODE`, which asks first whether others have its shards.
    {SHARED_DISK}
- means: it stood still for a long garbage collection, and may have left the cluster for it
  marks: '[gc][old]['
  pattern: WARN.*\[gc\]\[old\]\[.*duration \[
  advice: '{SMALL_HEAP}'
- means: it stands still for its garbage collection
  marks: ['overhead, spent [', '[gc][young][', attempting to trigger G1GC due to high heap usage]
  pattern: WARN.*(?:overhead, spent \[|\[gc\]\[young\]\[.*duration \[)|attempting to trigger G1GC due
  times: 5
  advice: '{SMALL_HEAP}'
- means: a node cannot take over a change of the cluster
  marks: ['failed to apply updated cluster state in [', 'failed to execute cluster state applier in [',
    failed to notify ClusterStateApplier, failed to notify ClusterStateListener, failed to apply cluster settings,
    failed to apply settings, failed to apply mappings, failed to refresh-mapping in cluster state]
  pattern: failed to (?:(?:apply updated cluster state|execute cluster state applier) in \[|notify ClusterState\w+|apply (?:(?:cluster )?settings|mappings)|refresh-mapping in cluster state){DEEPEST}
  advice: >-
    The line names the cause. Compare its version and its plugins with the others (`GET _cat/nodes?v&h=name,version`,
    `GET _cat/plugins?v`): all need the same. Look at its disk. Then `bdops es restart NODE`
- means: OpenSearch ends searches and refuses requests, as they take too much of a node
  marks: [due to high resource consumption, AdmissionController limit reached]
  pattern: (?<!\[monitor_only mode\] )cancelling task \[.*due to high resource consumption|AdmissionController limit reached
  times: 3
  advice: >-
    It protects itself: do not switch that off. Look for the searches that are too large, and see ES_HEAP and
    ES_HOT_SPOT. Let clients try again after a 429
- means: it cannot use parts of its host, as its folder for temporary files is `noexec` or full
  marks: [because JNA is not available, unable to load JNA native support library, 'JNA not found. native methods',
    unable to link C library,
    Unable to load native provider]
  advice: >-
    If it starts at all, it has no locked memory and no guards. Name a folder that its user owns, on a disk that is not
    mounted `noexec`, in ES_TMPDIR (OPENSEARCH_TMPDIR), and restart it
- means: it refuses writes, as more of them are under way than its heap may hold
  marks: [rejected execution of coordinating operation, rejected execution of primary operation,
    rejected execution of replica operation]
  times: 3
  advice: >-
    A tenth of the heap is for them. Let clients send at most 10 MB at once, fewer at a time, and try again after a 429.
    Is one node slow (ES_HOT_SPOT)? Then the others wait for it
- means: it refuses searches, as too many of them wait
  marks: [queue capacity =, '(queue capacity ']
  pattern: ['[Rr]ejected.*[/\[]search(?:_\w+)?, queue capacity =', '[Rr]ejected.*\(queue capacity \d+\) on \S*\.search\.']
  times: 3
  advice: >-
    ES_QUEUES shows where, and `GET _nodes/NODE/hot_threads` what is slow. Let clients search fewer shards, and less
    often, or add nodes and replicas. A longer queue helps nobody
- means: it refuses requests, as its queue is full
  marks: [queue capacity =, '(queue capacity ']
  pattern: '[Rr]ejected.*queue capacity (?:=|\d)'
  times: 3
  advice: >-
    ES_QUEUES shows which. Let clients send fewer and larger bulk requests, and try again after a 429. A longer queue
    helps nobody
- means: a node was too slow for the master, and was taken out of the cluster
  marks: [is lagging at cluster state version, followers check retry count exceeded, 'failed to ping, tried [']
  pattern: [is lagging at cluster state version, followers check retry count exceeded,
    'node[_-]failed.*failed to ping, tried \[']
  advice: >-
    Look at the log of the node that the line names: long garbage collections, a slow disk, a paused machine or a
    network that drops connections. Longer timeouts only hide it
- means: a shard has as many documents as one can hold
  marks: umber of documents in the index can
  pattern: umber of documents in the index can(?:not|'t) exceed
  advice: >-
    It takes no more: write to a new index (`POST ALIAS/_rollover`), with more shards in the template, and let a policy
    do so at 50 GB. Deleted and nested documents count too: `POST INDEX/_forcemerge?only_expunge_deletes=true` frees
    some
- means: it could not lock its memory, so its host may write that to the disk
  marks: Unable to lock JVM Memory
  advice: >-
    `free -m` on its host: is more memory free than swap in use? Then switch swap off (`swapoff -a`, and in /etc/fstab):
    that is enough. Or `systemctl edit` its service: `[Service]` and `LimitMEMLOCK=infinity`
- means: a shard closed itself after an error that it could not go on from
  marks: [this IndexWriter is closed, already closed by tragic event]
  advice: >-
    The error that came first stands above it, or below as `Caused by`: a full or broken disk, or too little memory.
    Mend that, then `bdops es reroute retry-failed`
- means: it cannot write down what it knows of the cluster
  marks: [failed to write global state, failed to write index state, Exception occurred when storing new meta data,
    cannot write incremental state]
  pattern: '(?:failed to write (?:global|index) state|Exception occurred when storing new meta data|cannot write incremental state){DEEPEST}'
  advice: >-
    Look at its disk: `df -h`, `df -i`, `dmesg -T`, and who owns `path.data`. {KEEP}
- means: OpenSearch cannot copy its data to the remote store
  marks: Exception while uploading new segments to the remote segment store
  pattern: 'Exception while uploading new segments to the remote segment store{DEEPEST}'
  times: 3
  advice: >-
    The line names the cause. `GET _remotestore/stats/INDEX` shows how far behind it is. Look at the store, and
    whether all nodes reach it: writes are refused when it lasts
- means: OpenSearch no longer copies an index of another cluster
  marks: [Going to initiate auto-pause of, Encountered exception while auto-pausing,
    Retention lease renewal has been failing, 'Moving replication[',
    Retention lease renewal failed, Restore of shard from remote cluster repository failed permanently,
    Not retrying restore shard for, Exiting index replication task,
    Failed to start replication for, Setup checks failed while triggering replication]
  advice: >-
    `GET _plugins/_replication/INDEX/_status` names the cause: mend it, then `POST _plugins/_replication/INDEX/_resume`
    with `{}`. Was it paused for more than 12 hours? Then it must be made anew: `_stop` it, delete the copy, and start
    it. Do that only while the other cluster has the whole index
- means: something is left of an older copy of an index of another cluster
  marks: '{replication:index:'
  pattern: '\{replication:index:[^}]*\} already exist'
  advice: >-
    `POST _plugins/_replication/INDEX/_stop` with `{}` takes it away. Then start the copy anew. Is there an index of
    that name? It is in the way: delete it only if the other cluster has all that is in it
- means: another cluster does not take the key with which this one calls it
  marks: [sure you have configured remote cluster credentials, 'expected API key type of [cross_cluster]',
    'requires channel profile to be [_remote_cluster]']
  advice: >-
    Make a key there (`POST _security/cross_cluster/api_key`). Here, on each node: `elasticsearch-keystore add
    cluster.remote.NAME.credentials`, then `POST _nodes/reload_secure_settings`. Its address there has port 9443,
    not 9300
- means: its watches do not run
  marks: [error reloading watcher, error starting watcher, 'not starting watcher, upgrade API run required',
    missing watcher index templates]
  pattern: '(?:error (?:reloading|starting) watcher|not starting watcher, upgrade API|missing watcher index templates){DEEPEST}'
  advice: >-
    `GET _watcher/stats` shows the state, and `GET _cat/shards/.watches*` whether their index is whole: mend that
    first (ES_STATUS), then `POST _watcher/_start`. After an upgrade use the Upgrade Assistant of Kibana
- means: the settings in its `operator/settings.json` are refused
  marks: [Error processing operator settings, Error processing state change request for]
  pattern: '(?:Error processing operator settings|Error processing state change request for){DEEPEST}'
  advice: >-
    `operator/settings.json` below its `config` folder is wrong, and the old settings stay. Does ECK write it?
    `kubectl describe stackconfigpolicy` names the cause
- means: a watch does not do its work
  marks: ['failed to execute watch [', 'failed to execute action [', '] input for watch [']
  pattern: 'failed to execute (?:(?:watch|action) \[|\[\w+\] input for watch){DEEPEST}'
  advice: >-
    The line names the cause. Is it mail? `elasticsearch-keystore add
    xpack.notification.email.account.NAME.smtp.secure_password`, and `POST _nodes/reload_secure_settings`; Google wants
    an app password there. `GET .watcher-history*/_search` has more
- means: OpenSearch could not run one of its monitors
  marks: [Monitor run failed for monitor, Failed running Document-level-monitor, Error loading alerts for monitor,
    Failed to run percolate search for,
    Workflow run failed for workflow, Error executing workflow delegate monitor, Unexpected error running,
    Failed to start Document-level-monitor, No nodes eligible for fanout]
  pattern: '(?:Monitor run failed for monitor|Failed running Document-level-monitor|Error loading alerts for monitor|Failed to run percolate search for){DEEPEST}|Workflow run failed for workflow|Error executing workflow delegate monitor|Unexpected error running (?:monitor|workflow)|Failed to start Document-level-monitor|No nodes eligible for fanout'
  advice: >-
    The line names the cause: an index that is gone, or who made it may not read that any more. Save the monitor
    again as somebody who may
- means: no node can take a job of machine learning
  marks: [because no suitable nodes were found, no ML nodes with sufficient capacity,
    No eligible node found to execute this request]
  advice: >-
    The line says why. Elasticsearch: a node with the role `ml` and more memory, or a lower `model_memory_limit` of the
    job. OpenSearch: a node with the role `ml`. `plugins.ml_commons.only_run_on_ml_node: false` lets nodes with data do
    it too, which takes memory from them
- means: OpenSearch cannot load a model for machine learning
  marks: [Failed to deploy model, deploy model failed on all nodes, Failed to retrieve model,
    Failed to download model, Failed to register model, Failed to auto reload model]
  pattern: '(?:Failed to (?:deploy|retrieve|download|register|auto reload) model|deploy model failed on all nodes){DEEPEST}'
  advice: >-
    The line names the cause, or `GET _plugins/_ml/tasks/TASK`. `UnsatisfiedLinkError`, or a host that is not found:
    its nodes must reach the internet once, for the libraries. Too little memory: models are outside the heap, so
    leave half of the host free. Then `POST _plugins/_ml/models/ID/_deploy`
- means: OpenSearch cannot send its notifications
  marks: [Sending notification failed, Failed to send snapshot management, Failed to publish error notification,
    Failed to create default notification channel, Failed to send notification]
  pattern: '(?:Sending notification failed|Failed to (?:send snapshot management|publish error notification|create default notification channel|send notification)){DEEPEST}'
  advice: >-
    The line names the cause. `GET _plugins/_notifications/configs` lists the channels: try one in OpenSearch
    Dashboards by "Send test message". Each node must reach that address. Right after a start it passes
- means: a job of machine learning has ended
  marks: [process stopped unexpectedly, Failed to connect to autodetect for job,
    Failed to launch autodetect for job]
  advice: >-
    `dmesg -T | grep -i kill` on its host: was it killed for want of memory? Then `POST
    _ml/anomaly_detectors/JOB/_close?force=true`, and open the job and its datafeed again. What it learnt since it last
    saved its model is lost
- means: 'a job of machine learning has used up its memory, and leaves things out'
  marks: status changed to hard_limit
  advice: >-
    Close it, raise its `model_memory_limit` (`POST _ml/anomaly_detectors/JOB/_update`), and open it again. Has a
    field very many values? Leave it out of the job
- means: 'OpenSearch runs no models, as a node is short of memory or disk'
  marks: [Memory Circuit Breaker is open, Disk Circuit Breaker is open, Native Memory Circuit Breaker]
  advice: >-
    See ES_HEAP and ES_DISK: it wants 15% of the heap, and 5 GB of disk, to be free. Unload models that nobody uses
    (`POST _plugins/_ml/models/ID/_undeploy`), or give them nodes of their own, with the role `ml`
- means: documents are refused, as `enrich` in a pipeline is too slow for them
  marks: enrich coordination queue at capacity
  advice: >-
    Let clients send fewer at a time, and try again. `GET _enrich/_stats` shows the queue. More `ingest` nodes help,
    or a higher `enrich.coordinator_proxy.queue_capacity` in elasticsearch.yml
- means: 'a copy of a shard missed a write, and is made anew'
  marks: '] on replica ['
  pattern: 'failed to perform \S+ on replica{DEEPEST}'
  advice: >-
    The line names the cause, and the node: was it restarted then? It passes. Else look at that node: its disk, its
    heap, and whether it left the cluster
- means: indices cannot be copied from another cluster by their pattern
  marks: [fetching cluster state for auto follow pattern, Failed to assign auto follow task]
  pattern: '(?:fetching cluster state for auto follow pattern|Failed to assign auto follow task){DEEPEST}'
  advice: >-
    `GET _remote/info`: is that cluster connected? May the user who made the rule still read there? Elasticsearch:
    `GET _ccr/stats`; OpenSearch: `GET _plugins/_replication/autofollow_stats`
- means: 'OpenSearch cannot keep its alerts, or the history of its policies'
  marks: [Error creating alert/finding indices, Error creating ISM history index, Error creating comments indices,
    Error trying to create, Failed to create or update the ism history, failed to index indexMetaData History,
    roll over failed, Failed to update config index, Error setting up alerts and findings]
  pattern: 'Error creating (?:alert/finding indices|ISM history index|comments indices){DEEPEST}|Error trying to create <?\.|Failed to create or update the ism history|failed to index indexMetaData History|roll over failed\.$|Failed to update config index (?:schema|mapping)|Error setting up alerts and findings indices'
  advice: >-
    The line names the cause: most often ES_SHARD_LIMIT, or a full disk (ES_DISK). Mend that. Alerts are only kept again
    after a restart of the elected master: `GET _cat/master`, then `bdops es restart NODE`
- means: a shard cannot write or read its files
  marks: [failed to sync translog, failed to flush, Failed to perform engine refresh,
    failed to roll translog generation, failed to write indexing buffer, failed to read latest segment infos,
    could not lock IndexWriter, failed to load shard path, Failed to recover shard path,
    failed to build store metadata, error while listing local files, failed to run task org.]
  pattern: '(?:failed to (?:sync translog|flush (?:index|after merge|shard)|roll translog generation|write indexing buffer|read latest segment|load shard path|build store metadata|run task org\.\w+\.index)|Failed to (?:perform engine refresh|recover shard path)|could not lock IndexWriter|error while listing local files){DEEPEST}'
  advice: >-
    The line names the cause. Does it come again? `df -h` and `dmesg -T` on its host: a full or failing disk. Right
    before a shard is closed or moved it does no harm
- means: 'an index could not be opened at the start, and is closed now'
  marks: recovering as closed
  pattern: 'failed - recovering as closed{DEEPEST}'
  advice: >-
    The line names the cause: most often a plugin that this version lacks, or a mapping that it no longer takes.
    Mend that, then `POST INDEX/_open`. Its data are there
- means: a template that comes with the server could not be written
  marks: ['Error updating template [', 'Error deleting template [', error adding index template,
    error adding lifecycle policy, Templates are still reported as out of date]
  pattern: '(?:Error (?:updating|deleting) template \[|error adding (?:index template|lifecycle policy)|Templates are still reported as out){DEEPEST}'
  advice: >-
    It tries again. Does it last? See ES_PENDING_TASKS, ES_DISK and ES_MASTER. Do nodes of two versions run? Finish the
    upgrade
- means: its program for machine learning has ended
  marks: Native controller process has stopped
  # It says so at each stop too, which is no error.
  pattern: 'ERROR.*Native controller process has stopped'
  advice: >-
    `dmesg -T | grep -i kill` on its host: was it killed for want of memory? Jobs for machine learning go on after a
    restart of the node: `bdops es restart NODE`. Nothing else needs it
- means: it cannot write its own log
  marks: ['ERROR Unable to create file ', 'unable to create manager for [', Null object returned for RollingFile,
    Could not define attribute view on path]
  advice: >-
    The line names the file. Give its folder back to the service's user (`chown -R`): somebody may have started it as
    root. Is the disk full (`df -h`)?
- means: a copy of an index of another cluster is no longer kept up to date
  marks: shard follow task encounter non-retryable error
  pattern: shard follow task encounter non-retryable error{DEEPEST}
  advice: >-
    The line names the cause: mend it. Then `POST INDEX/_ccr/pause_follow` and `POST INDEX/_ccr/resume_follow`: it does
    not go on by itself. `GET _ccr/stats` shows others
- means: the addresses of another cluster lead to two clusters
  marks: cluster name mismatch expected
  advice: >-
    The line names both. Correct `cluster.remote.NAME.seeds`: all of them must be nodes of one cluster
- means: the file with the addresses of other masters cannot be read
  marks: unicast_hosts.txt
  pattern: 'failed to read file \[.*unicast_hosts\.txt'
  advice: >-
    Give it to the server's user, one address a line. Operators and plugins write it: does theirs run?
- means: it does not reach another cluster that it is to search or to copy
  marks: [Unable to open any connections to remote cluster, failed to connect to remote clusters,
    failed to update remote cluster connection, Remote clusters initialization failed,
    'No node available for cluster:',
    'fetching nodes from external cluster [', failed to connect to new remote cluster]
  times: 3
  advice: >-
    `GET _remote/info` shows its address. Is that cluster up? Open its port 9300 to all nodes here (9443 with API keys),
    with a CA that both trust. Behind a load balancer set `mode: proxy`
- means: a node left the cluster, as its connection broke
  marks: [transport disconnected, 'reason: disconnected']
  pattern: 'node[_-](?:failed|left).*(?:transport disconnected|reason: disconnected)'
  times: 3
  advice: >-
    The line names it. Was it restarted then? It passes. Else see the end of its own log, and `dmesg -T` there: was it
    killed? Has it run on? Then the network drops connections, as a firewall does with idle ones. Does it join and
    leave every few seconds? That may be a race in the master, which OpenSearch 2.18 mends: stop the node for a minute
- means: it heard nothing of the master any more, and left the cluster
  marks: ['failed to ping, tried [', 'consecutive checks of the ', '] failed, restarting discovery']
  pattern: ['master.left.*failed to ping, tried \[',
    '(?:master|cluster-manager) node \[.*\] failed, restarting discovery',
    'consecutive checks of the (?:master|cluster-manager) node.*unsuccessful']
  others_run: true
  advice: >-
    Was the master restarted then? It passes. Else look in both logs for long garbage collections, and at the network
    between them
- means: the master does not get to a change in time
  marks: [failed to process cluster event (, pending task queue has been nonempty for]
  times: 3
  advice: 'See ES_PENDING_TASKS: what its queue is full of, and whether one change hangs'
- means: its client for S3 has shut down, and it reaches no repository there
  marks: Connection pool shut down
  pattern: (?:AmazonClientException|amazon_client_exception|SdkClientException).*Connection pool shut down
  advice: >-
    Some versions do so with the role of a service account (IRSA). Restart the node: `bdops es restart NODE`. If it
    comes back, upgrade
- means: a node does not get the old copy of a shard closed, and cannot open it again
  marks: lock already held for [
  pattern: lock already held for \[[^\]]*\] with age \[\d{7,}ms\]
  times: 3
  advice: >-
    Only its restart helps: `bdops es restart NODE`, which asks first whether others have its shards. Then
    `bdops es reroute retry-failed`. Delete no files
- means: a shard is still closing on a node that is to open or delete it
  marks: [ShardLockObtainFailedException, "LockObtainFailedException: Can't lock shard",
    failed to obtain in-memory shard lock, failed to lock all shards for index,
    still pending deletes present for shards, no shard lock for pending delete, Repeated attempts to acquire shardLock]
  times: 3
  advice: >-
    It passes. Does the copy stay unassigned? `bdops es reroute retry-failed`. Does it last for hours? `bdops
    es restart NODE`. Delete no files
- means: the cluster has as many shards as it may, and makes no new index
  marks: this action would add [
  pattern: this action would add \[.*shards open
  advice: >-
    See ES_SHARD_LIMIT: delete or shrink old indices, and let new ones grow larger. Delete only those that nobody needs.
    {LOST}. To gain time, raise `cluster.max_shards_per_node` a little by `PUT _cluster/settings`
- means: an index refuses documents with still more fields
  marks: Limit of total fields [
  advice: >-
    See ES_FIELDS. Somebody writes data as field names: map that part as `flattened` (OpenSearch: `flat_object`), or
    with `dynamic: false`. A higher limit costs all masters memory
- means: an index is not deleted or closed, as a snapshot of it is being taken
  marks: [snapshot_in_progress_exception, SnapshotInProgressException, indices that are being snapshotted]
  advice: >-
    Nothing is wrong: delete it again when that snapshot is over (ES_SNAPSHOT_RUNNING tells of one that hangs). Let what
    cleans up run at another hour than the snapshots
- means: it refuses something with snapshots, as another one is being taken, deleted or restored
  marks: [ConcurrentSnapshotExecutionException, concurrent_snapshot_execution_exception,
    because a snapshot is in state]
  advice: >-
    Try again later, and let the schedules not meet. `GET _cluster/state?filter_path=snapshot*,restore` shows what is at
    work, and since when. Does it hang for hours? See ES_SNAPSHOT_RUNNING
- means: its disk has an index that the cluster did not know, and the cluster takes it in
  marks: auto import to cluster state
  advice: >-
    Was the index deleted while this node was away? Delete it again. Have the masters lost their disks? Then it may be
    all that is left of the data: keep it
- means: its disk has an index that the cluster does not know, and another one has its name
  marks: [be imported as a dangling index, 'dangled index [']
  advice: >-
    Did the masters lose their disks, or were two clusters joined? Then it may be all that is left of the data. {KEEP},
    and see `GET _dangling` (from 7.9 on). Was it deleted, and made anew? Then it does no harm
- means: it keeps as many searches open as it may, and refuses more
  marks: 'Trying to create too many '
  pattern: Trying to create too many (?:scroll|search|PIT)
  # 6.8 and 7.6.2 can count scrolls wrongly (`SearchService.openScrollContexts`), and no statistic shows that count.
  advice: >-
    See ES_SEARCH_CONTEXTS: find the program that opens scrolls and does not close them. Are few open while it still
    refuses? Before Elasticsearch 7.7 a node can miscount them: restart it, and upgrade
- means: a folder for snapshots is not allowed in `path.repo`
  marks: [match any of the locations specified by path.repo, start with a repository path specified by,
    repository paths specified by the path,
    'the repository location is missing, it should point to']
  advice: >-
    Put it into `path.repo` of all nodes that hold data or may be master, mount the same share there, and `bdops es
    restart`
- means: nobody can log in, as the index with the users has no primary
  marks: ['shard for the index [.security', security index is unavailable,
    failed to retrieve password hash for reserved]
  times: 3
  others_run: true
  advice: >-
    Within a minute after a start it passes. Else see ES_STATUS: start the node that has the shard of `.security-7`. To
    get in meanwhile: `elasticsearch-users useradd NAME -r superuser` on one node, and log in there; `userdel NAME` when
    it is over. Reset no passwords: they are not wrong
- means: somebody logs in with a wrong password
  marks: [was terminated by realm, Authentication finally failed for, 'unable to authenticate user [',
    'failed to authenticate user [', Password authentication failed for]
  times: 3
  advice: >-
    The line names the user: correct the password in that program (Kibana, Beats, Logstash). Does nobody know it?
    Elasticsearch 8 makes a new one: `elasticsearch-reset-password -u USER`. All programs of that user need it then

# What does not fail, and takes long.
slow:
- means: its disk is slow
  marks: above the warn threshold of
  pattern: (?:health check of \[[^]]*\]|writing (?:full |incremental )?cluster state) {TOO_LONG}
  times: 3
  advice: >-
    `iostat -x 5` on its host: what else uses the disk? Masters need a fast disk of their own: with a slow one all
    changes wait, and the node may leave the cluster
- means: a shard is written to faster than its disk can merge, so writes are slowed down
  marks: now throttling indexing
  times: 3
  advice: >-
    It passes when there is less to write. Does it last? `iostat -x 5` on its host; then `index.refresh_interval: 30s`,
    more shards on more nodes in the template, or faster disks
- means: its host waits for a disk that does not answer
  marks: [hung_task_timeout_secs, blocked for more than 120 seconds]
  advice: >-
    `dmesg -T` on its host says which process waited, and since when. Is it a virtual machine, or a disk over the
    network? Then look at the storage below. Else test the disk (`smartctl -a`)
- means: it takes long to make, or to take over, a change of the cluster
  marks: [above the warn threshold of, '], which is over [', '], which exceeds the warn threshold of [']
  pattern: (?:cluster state (?:applier|update) task .*{TOO_LONG}|{TOO_LONG} .*, to |took \[.*, which exceeds the warn threshold of)
  times: 3
  advice: >-
    See ES_PENDING_TASKS and ES_SHARD_LIMIT: very many indices, shards or fields make each change slow. Is it one node
    alone? See its disk and heap
- means: the master waits for a node that takes its changes slowly, or has died
  marks: ['is still waiting for {', timed out waiting for all nodes to process published state,
    failed for the following nodes, 'dropping pending state [', error sending cluster state]
  pattern: 'publication of cluster state version .* is still waiting for|process published state|publishing cluster state with version \S+ failed for the following|dropping pending state \[|error sending cluster state'
  advice: >-
    The line names the node. Did its host die? The master takes it out after half a minute, and goes on. Else look at
    its disk, its heap and the network to it
- means: an index that follows one of another cluster was behind too long, and misses what was written
  marks: ['retention lease with ID [', no longer available for replicating]
  pattern: ['retention lease with ID \[(?:[^\]]*-following-|replication:)', no longer available for replicating]
  advice: >-
    See ES_FOLLOWERS: pause it, and resume it. Does it stop again? Then make it anew, as long as the other cluster has
    the whole index. That one keeps what was not read for 12 hours: `index.soft_deletes.retention_lease.period` there
    lengthens that, and takes room
- means: it does not reach another node of the cluster
  marks: ['failed to connect to {', 'failed to connect to node {', failed to reconnect to node,
    '] Node not connected', connect_transport_exception]
  pattern: failed to connect to (?:node )?\{.* \(tried \[|failed to reconnect to node|\] Node not connected|connect_transport_exception
  times: 3
  advice: >-
    The line names it. Was it restarted, perhaps with a new address? Then this passes within minutes. Else `bdops es
    check` says whether it is up: look at its log, and whether port 9300 is open from this host
- means: a copy of a shard was being built, and nothing came for half an hour
  marks: 'no activity after ['
  advice: >-
    The line names both nodes: look at the network between them (firewalls that drop idle connections), and at their
    disks and heap. Then `bdops es reroute retry-failed`
- means: the master asks nodes for their disks and shards, and gets no answer in time
  marks: [ClusterInfoUpdateJob, refreshing cluster info failed, Unable to retrieve node FS stats,
    failed to retrieve stats for node, failed to retrieve shard stats from node,
    timed out when collecting data, failed to list shard stores on node,
    ': failed to list shard for']
  times: 3
  advice: >-
    `GET _cat/nodes?v`: which has the highest load? See ES_HOT_SPOT, ES_HEAP and ES_SHARD_LIMIT. Right after a restart
    it passes. As long as it lasts, shards may go to a disk that is full
- means: it is too busy to handle what it is sent
  marks: [above the warn threshold of, active but did not make progress in the preceding]
  pattern: active but did not make progress|(?:handling (?:request|inbound transport message)|sending transport message|execution of) \[.*{TOO_LONG}
  times: 3
  advice: >-
    `GET _nodes/hot_threads` shows with what. See ES_HOT_SPOT and ES_HEAP, and whether its host has too few processors
    or swaps (`vmstat 5`)
- means: a node answers too slowly
  marks: [ReceiveTimeoutTransportException, receive_timeout_transport_exception,
    Received response for a request that has timed out,
    'Transport response handler not found of id [']
  times: 3
  advice: The line names it. Look at its load and disk (ES_HOT_SPOT), its heap (ES_HEAP), and the network to it
- means: it waits for more nodes before it opens its indices
  marks: 'delaying initial state recovery for ['
  advice: >-
    Start the other nodes: it goes on as soon as they are there, or when the time in the line is over. Has the
    cluster fewer now? Correct `gateway.expected_data_nodes` in elasticsearch.yml
- means: searches or writes take longer than its slow log allows
  marks: ['took_millis[', elasticsearch.slowlog.took]
  times: 3
  advice: >-
    The line names the index and what was asked. Is it one kind of search? Make that cheaper: a shorter time, no
    leading `*`, fewer groups. Is it all? See ES_HOT_SPOT and ES_HEAP, and the disks
- means: 'somebody begins a connection with TLS, and does not finish in time'
  marks: [SslHandshakeTimeoutException, handshake timed out after]
  times: 3
  advice: >-
    Is the address in the line a node's, or do all clients suffer? Then one side is too busy, or the network loses
    packets: see ES_HOT_SPOT. Is it a load balancer that only tries the port? No harm
- means: 'a search is ended, as it takes longer than it may'
  marks: [SearchTimeoutException, search_timeout_exception]
  advice: >-
    See which it is, and make it cheaper, or let it take longer: `timeout` in the search, or
    `search.default_search_timeout` for all
- means: 'connections between nodes break, and are made anew'
  marks: [reopened transport connection to node, '] closed by remote']
  pattern: 'reopened transport connection to node|transport connection to \[.*\] closed by remote'
  times: 3
  advice: >-
    Was that node restarted then? It passes. Else a firewall drops idle connections: let it keep them, or set
    `net.ipv4.tcp_keepalive_time=300` on the hosts
- means: a change of the cluster did not get to enough nodes
  marks: [and then failed to publish updated cluster state, failed to publish updated cluster state in]
  times: 3
  advice: >-
    The master tries again, or another one is elected (`GET _cat/master`). Again and again? Look at the disks of the
    masters, and at the network between them
- means: its whole machine stood still, or its clock jumped
  marks: [on absolute clock which is above the warn threshold, absolute clock went backwards]
  times: 3
  advice: Look at the virtual machine's host (snapshots, moves, too little CPU), at swap, and at `chronyc tracking`

# What goes wrong with snapshots and where they are kept, the cause before what came of it.
snapshots:
- means: 'the bucket, container or account for its snapshots is not there'
  marks: [NoSuchBucket, specified bucket does not exist, ContainerNotFound, specified container does not exist,
    specified account does not exist, 'Bucket [']
  pattern: 'NoSuchBucket|specified (?:bucket|container|account) does not exist|ContainerNotFound|Bucket \[[^\]]*\] does not exist'
  advice: >-
    The server makes none. Make it, or correct its name, its region and the client's `endpoint`: `bdops es
    repository list`, then `register` it again
- means: the bucket for its snapshots is in another region
  marks: [AuthorizationHeaderMalformed, must be addressed using the specified endpoint, PermanentRedirect,
    header is malformed; the region, specified temporary endpoint, bucket is in this region]
  advice: >-
    Set `s3.client.default.endpoint: s3.REGION.amazonaws.com` in elasticsearch.yml, or `s3.client.default.region`,
    on all nodes, and `bdops es restart`
- means: the bucket for its snapshots locks what is written to it
  marks: with Object Lock parameters
  advice: >-
    A repository must replace and delete its own files. Register one in a bucket without Object Lock, and take a snapshot
    there. To keep backups from being changed, copy the repository to the locked bucket while nothing writes to it
- means: it cannot use the key that encrypts the bucket of its snapshots
  marks: ['Error Code: KMS.', 'perform: kms:']
  advice: >-
    The key must be enabled, and the account of the nodes needs `kms:GenerateDataKey` and `kms:Decrypt` for it. Keep that
    key: no snapshot can be read without it
- means: somebody moved files of its snapshots to a store that answers only after hours
  marks: [InvalidObjectState, Glacier storage class is not supported, for the object's storage class]
  advice: >-
    Take the rule out of the bucket that moves them (Glacier), and bring them back to the standard class. Snapshots
    need all their files at any time
- means: files are missing in a repository of its snapshots
  marks: [specified key does not exist, NoSuchKey, BlobNotFound, specified blob does not exist, 'Blob object [',
    'blob object [']
  pattern: 'specified (?:key|blob) does not exist|NoSuchKey|BlobNotFound|[Bb]lob object \[[^\]]*\] not found'
  advice: >-
    Does a rule of the bucket, or a clean-up, delete old ones? Switch it off: snapshots share files, so new ones are
    hurt too. Register a new, empty repository, and take a snapshot there now. Keep the old one: what is whole in it
    can be restored
- means: the store of its snapshots does not know all of S3 that this version uses
  marks: [A header you provided implies functionality, XAmzContentSHA256Mismatch, MissingContentMD5]
  advice: >-
    Upgrade the store (MinIO, Ceph). Was the server just upgraded? Its notes on `repository-s3` name settings for
    older stores. Until then take snapshots into a shared folder
- means: the store of its snapshots gets more requests than it takes
  marks: [Please reduce your request rate, SlowDown, ServerBusy]
  advice: >-
    It tries again. Does a snapshot fail for it? Let the schedules not meet, and set `max_snapshot_bytes_per_sec` of
    the repository lower. A store of your own: look at its disks
- means: its clock and that of the store of its snapshots differ
  marks: [RequestTimeTooSkewed, difference between the request time and the current time]
  advice: >-
    `chronyc tracking` on its host: let it ask a time server
- means: Google or Azure does not let it into the store of its snapshots
  marks: [does not have storage., AuthorizationPermissionMismatch, AuthorizationFailure,
    Server failed to authenticate the request]
  advice: >-
    Google: give the account in `gcs.client.default.credentials_file` the role `Storage Object Admin` for the
    bucket. Azure: is `azure.client.default.key` of the account in the line, and do its network rules let the nodes
    in? Put it into the keystore of each node, `POST _nodes/reload_secure_settings`, and `bdops es snapshot verify`
- means: the credentials for its snapshots have run out
  marks: [ExpiredToken, The provided token has expired]
  advice: >-
    Are they of a session? Those last for hours: give it a key that stays, or the role of its machine. Then `POST
    _nodes/reload_secure_settings`
- means: a node may not write to the folder of its snapshots
  marks: [IndexShardSnapshotFailedException, failed to create blob container]
  pattern: '(?:IndexShardSnapshotFailedException|failed to create blob container){THROWN}(?:AccessDeniedException|Permission denied)'
  advice: >-
    Is the share mounted on that node (`findmnt -T FOLDER`)? If not, mount it, and change no owner.
    With NFS only the number of the user counts (`id elasticsearch`): it must be the same on all nodes, and own the
    folder. Does one differ? Stop that node, change the number, and `chown` its data, log and config folders before it
    starts again. Then `bdops es snapshot verify`
- means: 'a snapshot lacks a shard, as that had no primary then'
  marks: [primary shard is not allocated, primary shard hasn't been started yet]
  advice: >-
    See ES_STATUS: mend what is red, and take another one. What there is of the others can be restored
- means: 'a snapshot is of a newer version, or of one that is too old'
  marks: [which is higher than the version of this node, because it cannot be upgraded,
    cannot restore incompatible snapshot]
  advice: >-
    Newer: restore it into a cluster of that version or a later one. Too old: restore it with a version between,
    reindex, and take a new one. Elasticsearch 8.3 and later can mount old ones to read them, with an Enterprise licence
- means: it may only read this repository of snapshots
  marks: [in a readonly repository, from a readonly repository, repository is readonly,
    on readonly repository]
  advice: >-
    That is right where another cluster writes to it: take and delete snapshots there. Is there none? Register it
    again without `readonly`
- means: 'a repository of snapshots cannot be changed or taken away, as it is in use'
  marks: trying to modify or unregister repository
  advice: >-
    Wait until its snapshots and restores are over (`GET _snapshot/_status`). Are indices mounted from it (`restored-`
    or `partial-` in `GET _cat/indices?v`)? It has the only copy of their data: keep it as it is. Does nobody need these
    indices? Delete them first. Their data go with the repository
- means: somebody asks for a repository of snapshots that is not registered
  marks: [repository_missing_exception, RepositoryMissingException]
  advice: >-
    `bdops es repository list` shows which are. A new cluster does not know the old ones: `bdops es repository
    register`, with `readonly=true` as long as another one writes there. Is it listed? Then a node could not set it up
    at its start: `failed to create repository` in its log says why. Mend that, and restart the node
- means: a snapshot's name is not one that is allowed
  marks: 'Invalid snapshot name ['
  pattern: 'Invalid snapshot name \[[^\]]*\], (?:must|cannot)'
  advice: >-
    Use lower-case letters, digits, `-`, `_` and `.`, and no spaces. With a date: `<nightly-{now/d}>`
- means: HDFS as a place for snapshots is not set up rightly
  marks: [hdfs snapshot/restore, HDFS Repository does not support, Cannot create HDFS repository for uri,
    Could not locate keytab at]
  pattern: '(?:hdfs snapshot/restore|HDFS Repository does not support|Cannot create HDFS repository for uri|Could not locate keytab at){DEEPEST}'
  advice: >-
    `uri` is `hdfs://NAMENODE:8020/`, and the folder goes into `path`. With Kerberos: `security.principal` in its
    settings, and `repository-hdfs/krb5.keytab` and `krb5.conf` in the `config` folder of each node
- means: old snapshots are not deleted as their policy wants
  marks: [for retention, error during snapshot retention task]
  pattern: '(?:failed to delete snapshot \[[^\]]*\] for retention|error during snapshot retention task){DEEPEST}'
  advice: >-
    The line names the cause. May it delete there (S3: `s3:DeleteObject`)? `GET _slm/policy` shows the schedules:
    let it not run while snapshots are taken. By hand: `bdops es snapshot prune`. What only the old ones have is lost
    with them
- means: a repository of snapshots has lost the list of one shard's files
  marks: Could not find a readable index-N
  advice: >-
    That index fails there each time. Register a new repository in an empty place, and back up there. Keep the old one,
    and delete no files in it: `bdops es snapshot drill` shows what it can still restore
- means: the list of snapshots in a repository is damaged, as when two clusters write there
  marks: [RepositoryData.snapshotsToXContent, Detected a corrupted repository]
  pattern: 'NullPointerException[^\n]*\n[^\n]*RepositoryData\.snapshotsToXContent|Detected a corrupted repository'
  advice: >-
    Another try fails too. Let one cluster write, and all others register it with `readonly=true`. Register a new
    repository in an empty place, and back up there. Keep the old one, and delete no files in it
- means: a file of a snapshot is empty, or cut short
  marks: cannot seek backwards (pos=-
  pattern: '(?:failed to (?:snapshot shard|create snapshot)|IndexShardSnapshotFailedException){THROWN}(?P<cause>cannot seek backwards \(pos=-)'
  advice: >-
    Was the repository's disk full, or its mount broken? Mend that. Then register a new repository in an empty place,
    and back up there. Keep the old one, and delete no files in it
- means: the store of its snapshots cannot encrypt as the repository asks
  marks: [KMS is not configured, Server side encryption specified]
  advice: >-
    Set up the store's keys, or ask for no encryption by `PUT _snapshot/NAME`: `server_side_encryption: false`. In
    OpenSearch 3 it is `server_side_encryption_type: bucket_default`; 3.8 asks for encryption unless that is set
- means: what the store of its snapshots answers is no list of a bucket
  marks: XmlResponsesSaxParser$List
  pattern: 'XML document [^\n]*XmlResponsesSaxParser\$List'
  advice: >-
    `GET _snapshot/NAME`: `bucket` must be the bare name, with a folder in `base_path`, and `endpoint` the store's API,
    without the bucket. Are they right? Then a proxy may cut the answer short
- means: a repository of snapshots cannot be read
  marks: [cannot read snapshot file, failed to read metadata for index,
    could not read repository data from index blob, Unexpected exception when loading repository data]
  pattern: '(?:cannot read snapshot file|failed to read metadata for index|could not read repository data from index blob|Unexpected exception when loading repository data){DEEPEST}'
  advice: >-
    The line names the cause. Does each node reach the store, and may it read all files? `bdops es snapshot verify`.
    Was it written by a newer version? Only such a one reads it. Delete nothing in it
- means: not all nodes can use a snapshot repository
  marks: [RepositoryVerificationException, repository_verification_exception]
  pattern: (?:RepositoryVerificationException|repository_verification_exception)(?!.*(?:Access ?Denied|credentials from any|metadata is not found))(?!{THROWN}Connection pool shut down)
  advice: >-
    The line names the nodes and why. A bucket: the same credentials in the keystore of each node, then `POST
    _nodes/reload_secure_settings`. A folder: the same share on each, owned by the service's user
- means: a repository of snapshots cannot be set up on a node
  marks: ['failed to create repository [', failed to verify repository, failed to change repository,
    '] failed to create repository',
    cannot create blob store, repository is not in started state, cannot delete test data at]
  pattern: 'failed to (?:create|verify|change) repository{DEEPEST}|cannot create blob store|repository is not in started state|cannot delete test data at'
  advice: >-
    The line names the cause: a plugin, credentials or a folder that this node lacks. Each node needs them: `bdops
    es snapshot verify`
- means: 'OpenSearch takes no snapshot by its policy now, as an index is red'
  marks: because of red cluster health
  advice: >-
    See ES_STATUS: once all primaries are there it goes on by itself
- means: the store of its snapshots breaks off while it reads
  marks: to read this blob which yielded
  advice: >-
    It tries again by itself. Does it last? Look at the network to the store, and at its own log; a lower
    `max_restore_bytes_per_sec` of the repository spares it
- means: a snapshot could not be written
  marks: [failed to finalize snapshot, failed to create snapshot, failed to snapshot shard,
    completed with state FAILED]
  pattern: failed to (?:finalize snapshot|create snapshot|snapshot shard){DEEPEST}|completed with state FAILED
  advice: >-
    The line names the cause. ES_BACKUP_FAILED says what helps, and `bdops es snapshot verify` whether all nodes can
    write to the repository. Does each try fail, and no cause is named? Try a new repository in an empty place, and keep
    the old one

# Why nobody, or one, gets in.
logins:
- means: its licence has ended, or has not what is asked for
  marks: [due to expired license, 'license is non-compliant for [', not permitted on the current license]
  advice: >-
    See ES_LICENSE. Has it ended? Install the new one, or go on with the free one: `POST
    _license/start_basic?acknowledge=true`. That ends logins by LDAP or SAML, so make users of the server's own first,
    and what is mounted from snapshots. Is it still valid? Keep it, and leave out what it has not
- means: OpenSearch cannot read its users, as no shard of their index answers
  marks: ['retrieving configuration for [', refresh security configuration but it failed due to]
  pattern: (?:No shard available for|Timeout after \d+SECONDS|Exception while) .*retrieving configuration for \[|configuration but it failed due to
  times: 3
  others_run: true
  advice: >-
    Within a minute after a start it passes. Else see ES_STATUS: start the node that has the shard of
    `.opendistro_security`. Is it green? Then that node is overloaded (ES_HEAP, ES_QUEUES). Do not run
    `securityadmin.sh`: it overwrites the users
- means: it does not reach the directory in which users are (LDAP, Active Directory)
  marks: [Authentication to realm, LDAPException, of those ldap servers, Unable to connect to ldapserver]
  pattern: '{LDAP}.*(?:resultCode=(?:51|52|81|85|91) |[Tt]imed? ?out|UnknownHost|refused)|any of those ldap servers|Unable to connect to ldapserver'
  times: 3
  advice: >-
    Try its address and port from this host: `openssl s_client -connect HOST:636`. Does a restart help for some days? A
    firewall drops idle connections: let these be closed sooner. Meanwhile log in as a user of the server's own
- means: it does not trust the certificate of the directory (LDAP, Active Directory)
  marks: [Authentication to realm, LDAPException]
  pattern: '{LDAP}.*(?:PKIX|SSLHandshake|certificate)'
  times: 3
  advice: >-
    Has the directory a new one? Name its CA in `ssl.certificate_authorities` of the realm (OpenSearch:
    `pemtrustedcas_filepath`), and restart the nodes one after another
- means: the directory (LDAP, Active Directory) refuses a password
  marks: [LDAPException, LDAPBindException]
  pattern: LDAP(?:Bind)?Exception.*(?:resultCode=49 |invalid credentials)
  times: 3
  advice: >-
    Is it one user? It is that user's. Is it all? Then it is the password of the account in `bind_dn`: put the new one
    into the keystore of each node (`secure_bind_password`). Take `bind_password` out of elasticsearch.yml, as a node
    with both does not start. Then restart them one after another
- means: the names for logins by SAML are not the same on both sides
  marks: [required audience, 'Cannot find any matching realm for [Saml', Cannot find metadata for entity]
  pattern: 'do(?:es)? not match required audience|Cannot find any matching realm for \[Saml|Cannot find metadata for entity'
  advice: >-
    The line names what differs: to the letter, with each `/`. `sp.entity_id` and `sp.acs` in elasticsearch.yml must
    be as at the provider, `idp.entity_id` as in its `metadata.xml`, and the realm's name as in kibana.yml
- means: the provider of logins by SAML signs with another key than is known here
  marks: XML Signature of this SAML message cannot be validated
  advice: >-
    Most often it has a new one: fetch its `metadata.xml` from the provider itself, and put it where `idp.metadata.path`
    says, on each node
- means: the provider of logins does not send what names the user or his roles
  marks: [not found in saml attributes, Failed to get subject from JWT claims, Failed to get roles from JWT claims,
    No subject found in JWT token,
    in JWT claims while following, at the end of roles_key path, at the end of subject_key path,
    in the JWT for roles_key, in the JWT for subject_key, While following roles_key path,
    While following subject_key path]
  advice: >-
    The line lists what it sends. Set `attributes.principal` of the realm (OpenSearch: `subject_key` and `roles_key`
    in `config.yml`) to one of these, or let the provider send it
- means: 'somebody took too long to log in by SAML, or began in another window'
  marks: SAML content is in-response-to
  advice: >-
    Log in again. Is it always so? The browser keeps Kibana's cookie back: `xpack.security.sameSiteCookies: None` in
    kibana.yml, with https
- means: the provider of logins by SAML refuses somebody
  marks: SAML Response is not a 'success' response
  advice: >-
    The end of the line says why. `InvalidNameIDPolicy`: set `nameid_format` of the realm to
    `urn:oasis:names:tc:SAML:2.0:nameid-format:unspecified`. Else the provider's own log tells
- means: 'it cannot check logins by Kerberos, as its keytab does not fit'
  marks: [Failure unspecified at GSS-API level, Kerberos authentication will not work, Service login not successful,
    'No credential found for:',
    Ticket validation not successful, Got empty or null user from kerberos, acceptor_keytab_filepath]
  pattern: 'GSS-API level \(Mechanism level: (?:Checksum failed|Cannot find key|Request is a replay|Invalid argument)|Kerberos authentication will not work|Service login not successful|No credential found for: 1\.2|Ticket validation not successful|Got empty or null user from kerberos|you configured ''[\w.]*acceptor_keytab'
  advice: >-
    `klist -kte KEYTAB` on each node must show `HTTP/NAME@REALM`, with the name by which clients call it; `kinit -kt
    KEYTAB` must get a ticket. Was the account's password changed? Make the keytab anew, and copy it to all nodes: the
    old ones are void then. Clocks count too
- means: 'one of OpenSearch''s ways to log in does not work, as its settings are wrong'
  marks: [Unable to initialize auth domain, Unable to initialize AuthorizationBackend,
    SAML authentication will not work, JWT authentication will not work]
  pattern: '(?:Unable to initialize (?:auth domain|AuthorizationBackend)|(?:SAML|JWT) authentication will not work){DEEPEST}'
  advice: >-
    The line names the cause. {LIVE_CONFIG}. The other ways still work
- means: 'a role is written wrongly, and was left out'
  marks: ['invalid role definition [', Unexpected exception while compiling role, Invalid DLS query for role,
    Invalid FLS rule for role,
    Invalid field masking rule for role, Error while evaluating index pattern of role,
    Error while evaluating dynamic tenant pattern, Found too deeply nested action groups,
    Unexpected exception while processing role,
    failed to read roles file, failed to parse role mappings file, invalid entry in users_roles file,
    failed to parse users file, failed to parse users_roles file, role retrieval failed from]
  advice: >-
    The line names it: who has it may do less than he should, or see more. Correct `roles.yml` on each node
    (Elasticsearch), or the role in Kibana or OpenSearch Dashboards
- means: OpenSearch cannot send its record of logins to where it should go
  marks: [Unable to send audit log, Cannot POST to webhook URL, Could not submit audit message,
    Could not store message on Kafka topic,
    Cannot write to auditlog, Failed to create audit log index, Error creating audit log index,
    Failed to log bulk audit events, Failed to log audit event, Cannot GET to webhook URL]
  times: 3
  advice: >-
    What is not sent is lost. Is that place up, and does each node reach it? `plugins.security.audit` in
    opensearch.yml names it
- means: 'OpenSearch writes no record of logins, as its settings for that are wrong'
  marks: [Audit logging unavailable, audit log not available, audit log will not work,
    'could not be created, check log file', this endpoint will not work, Failed to configure Kafka producer]
  pattern: '(?:Audit logging unavailable|audit log (?:not available|will not work)|could not be created, check log file|this endpoint will not work|Failed to configure Kafka producer){DEEPEST}'
  advice: >-
    Correct `plugins.security.audit` in opensearch.yml of each node, and restart them one after another.
    Certificates named there must be below its `config` folder
- means: 'OpenSearch does not know an administrator''s certificate, as its name is written wrongly'
  marks: [Unable to parse admin dn, Unable to parse allowedImpersonations dn]
  advice: >-
    It must be one string in `plugins.security.authcz.admin_dn` of opensearch.yml, such as
    `CN=admin,OU=it,O=example,C=de`: `openssl x509 -noout -subject -nameopt RFC2253 -in FILE` prints it. Then
    restart the nodes one after another
- means: OpenSearch could not load its first users from its files
  marks: [Couldn't upload default configuration, Unexpected exception while initializing node]
  pattern: '(?:Couldn''t upload default configuration|exception while initializing node){DEEPEST}'
  advice: >-
    The line names the cause: most often one of the files in `config/opensearch-security` is missing, or no valid
    YAML. Mend it, then load them: `securityadmin.sh -cd CONFIG_FOLDER` with the admin certificate. Had it users
    before? Do not: that overwrites them
- means: OpenSearch did not take over a change of its users or roles
  marks: [Couldn't reload security configuration, Failed to reload security configuration on some nodes,
    cluster-wide security configuration reload after, Cannot parse config for type]
  pattern: '(?:Couldn''t reload security configuration|Failed to reload security configuration on some|cluster-wide security configuration reload|Cannot parse config for type){DEEPEST}'
  advice: >-
    `DELETE _plugins/_security/api/cache` lets all nodes read them anew. Does it stay? Restart the node that says so:
    `bdops es restart NODE`
- means: a login by SAML is not accepted
  marks: [Error while validating SAML response, Error while converting SAML to JWT,
    SAMLResponse is missing from request]
  pattern: '(?:Error while (?:validating|converting) SAML|SAMLResponse is missing from request){DEEPEST}'
  advice: >-
    The line names the cause. `sp.entity_id` and `idp.entity_id` must be as at the provider, to the letter, `kibana_url`
    as the browser shows it, and `exchange_key` has 32 characters or more. {LIVE_CONFIG}
- means: the metadata of the provider of logins by SAML cannot be read
  marks: [Error while parsing SAML Metadata, Error refreshing metadata from, Unable to resolve metadata]
  pattern: '(?:Error while parsing SAML Metadata|Error refreshing metadata from|Unable to resolve metadata){DEEPEST}'
  advice: >-
    Open its address from this host (`curl -v`): it must give XML, not a page to log in. Is it a file? Then each
    node needs it, readable for the server's user. Logins by other ways still work
- means: 'OpenSearch finds no roles of a user in the directory (LDAP, Active Directory)'
  marks: [Could not find roleSearchBaseKeys, Cannot retrieve roles for, Unable to handle role]
  pattern: '(?:Could not find roleSearchBaseKeys|Cannot retrieve roles for|Unable to handle role \S+ because){DEEPEST}'
  advice: >-
    The user gets in, and may do nothing. Try `rolebase`, `rolesearch` and `bind_dn` of `authz` with `ldapsearch`.
    {LIVE_CONFIG}
- means: 'OpenSearch has no password for the directory (LDAP), and asks it without one'
  marks: No password given for bind_dn
  advice: >-
    Set `password` beside `bind_dn`, in both `authc` and `authz`. {LIVE_CONFIG}
- means: 'an administrator''s certificate is for `securityadmin.sh`, not for a login with a name'
  marks: admin user is not permitted to login via
  advice: >-
    Log in as a user from `internal_users.yml`, or send the certificate without a name (`curl --cert FILE --key
    FILE`). Is a user called as `admin_dn` says? Give him another name
- means: a limit on documents or fields of a role cannot be worked out
  marks: [Error while evaluating DLS/FLS, Error while evaluating FLS, Error while evaluating field masking,
    Unable to handle filter level DLS, Error while updating DlsFlsProcessedConfig, Unable to parse DLS]
  pattern: '(?:Error while evaluating (?:DLS/FLS|FLS|field masking)|Unable to (?:handle filter level|parse) DLS|updating DlsFlsProcessedConfig){DEEPEST}'
  advice: >-
    Requests of its users fail, or find nothing. The query in `dls` of the role must be valid JSON, one that `GET
    INDEX/_search` takes, and `${user.name}` and attributes in it must exist for each user
- means: 'a certificate has been revoked, or the list of those that are is missing'
  marks: [Certificate is revoked or path invalid, Certificate revocation check failed,
    CRL/OCSP infrastructure unreachable, revocation check configuration error]
  pattern: '(?:Certificate is revoked or path|Certificate revocation check|CRL/OCSP infrastructure unreachable|revocation check configuration){DEEPEST}'
  advice: >-
    Fetch the CA's newest list to where `plugins.security.ssl.http.crl.file_path` says: with an old one all certificates
    are refused. Does the server ask the CA over the network? Then each node must reach it. Is the certificate truly
    revoked? The client needs a new one
- means: API keys or tokens are switched off
  marks: [api keys are not enabled, security tokens are not enabled]
  advice: >-
    `xpack.security.authc.api_key.enabled: true` (or `token`) in elasticsearch.yml of all nodes, and `bdops es restart`.
    Before Elasticsearch 8 that needs `xpack.security.http.ssl.enabled: true` and a certificate. Plan that first: it
    shuts out all clients that use `http://`
- means: 'an API key wants to make another one with rights, which none may'
  marks: creating derived api keys requires
  advice: Log in as a user to make it, or give `role_descriptors` with an empty role
- means: '`securityadmin.sh` was given a certificate that is not an administrator''s'
  marks: [is not an admin user, this one is not registered as admin_dn]
  advice: >-
    `openssl x509 -noout -subject -nameopt RFC2253 -in FILE` must print what is in
    `plugins.security.authcz.admin_dn` of opensearch.yml, to the letter. It must not be a node's certificate.
    Restart the nodes after a change
- means: '`securityadmin.sh` does not find the server'
  marks: [Seems there is no OpenSearch running on, Seems there is no opensearch running on]
  advice: >-
    `-h HOST -p 9200` (OpenSearch 1: 9300). Is it up? Its own log says so: `bdops es log FILE`
- means: the passwords of the built-in users were set before
  marks: has already been changed on this cluster
  advice: >-
    Use those. Does nobody know them? `elasticsearch-reset-password -u elastic` makes a new one, which all programs of
    that user need then. Before Elasticsearch 8: `elasticsearch-users useradd NAME -r superuser` on one node, log in
    with that, and set it in Kibana
- means: a tool of the server does not reach it
  marks: [Failed to connect to elasticsearch at, Failed to establish SSL connection to elasticsearch,
    Cannot connect to elasticsearch node]
  advice: >-
    Name it: `--url https://HOST:9200`, with a name of its certificate. `http` will not do where TLS is on. Is it
    up?
- means: enrolment tokens are only for servers that made their certificates themselves
  marks: [Unable to create an enrollment token, to create an enrollment token]
  advice: >-
    Yours were made by hand: then connect Kibana by hand too (`elasticsearch.hosts`, its CA, and
    `elasticsearch-service-tokens create elastic/kibana NAME`), and give a new node its own certificate
- means: 'somebody calls it with TLS, and both know no kind of encryption in common'
  marks: [no cipher suites in common, No available authentication scheme, 'alert: handshake_failure',
    'alert: protocol_version', 'alert: insufficient_security', not accepted by server preferences]
  advice: >-
    Is it an old client? It must know TLS 1.2. Is it every client? Then the server's file has no private key: `keytool
    -list -keystore FILE` must show a `PrivateKeyEntry`. After an upgrade of Java old keys are refused: make a
    certificate with RSA 2048 or more, by the same CA
- means: somebody shows no certificate, though one is required
  marks: [null cert chain, Empty client certificate chain, Empty server certificate chain,
    No client certificates found but such are needed]
  advice: >-
    Is it a node? Give it the settings of `transport.ssl` that the others have. Another cluster with a key? It must call
    port 9443, not 9300. A client? Give it one. Only if clients were never meant to need one:
    `xpack.security.http.ssl.client_authentication: none` (OpenSearch: `plugins.security.ssl.http.clientauth_mode:
    OPTIONAL`)
- means: its clock and that of the login service differ
  marks: [Clock skew too great, NotOnOrAfter]
  pattern: Clock skew too great|(?:[Ss]aml|SAML).*NotOnOrAfter
  times: 3
  advice: '`chronyc tracking` on its host: let all hosts ask one time server'

# What stands still, or cannot be kept, though the cluster is well.
standing:
- means: an index does not follow its policy, as its alias does not point to it
  marks: [Missing rollover_alias, 'index.lifecycle.rollover_alias', source alias does not exist,
    is not the write index for alias, does not point to a write index]
  pattern: ['Missing rollover_alias', 'rollover_alias\]? .*(?:does not point|is empty)', source alias does not exist,
    is not the write index, to a write index]
  advice: >-
    Does each day have its own index, with no `-000001` at its end? Give these a policy of their own without `rollover`:
    it deletes at once those past its age, even one that is written to. Else the newest of the series needs the alias,
    with `is_write_index: true` (`POST _aliases`), and the setting `index.lifecycle.rollover_alias` (OpenSearch:
    `plugins.index_state_management.rollover_alias`): set it in the template too. Then `POST INDEX/_ilm/retry`
    (`_plugins/_ism/retry/INDEX`)
- means: an index cannot be shrunk or split, as it is not ready for that
  marks: [must be read-only to resize index, to execute a shrink, must have all shards allocated on the same node]
  advice: >-
    Nobody may write to it any more: see that the alias has a newer one, then set `index.blocks.write: true`. One node
    must hold a copy of each shard, and have room for as much again. Does a policy do it right after a rollover? Leave a
    day between the two. Then let it try again: `POST INDEX/_ilm/retry` (OpenSearch: `_plugins/_ism/retry/INDEX`)
- means: a template gives each new index the alias that only the newest may have
  marks: 'found duplicated alias ['
  advice: >-
    Take the alias out of `aliases` in the template that the line names: the rollover moves it by itself.
    `index.lifecycle.rollover_alias` stays
- means: two indices both take what is written to an alias
  marks: more than one write index
  advice: >-
    Leave that to the newest: `POST _aliases` with `is_write_index: false` for the others
- means: 'an index cannot be rolled over, as its name does not end in a number'
  marks: does not match pattern
  pattern: 'does not match pattern ''\^\.\*-'
  advice: >-
    Begin a new series with one such as `NAME-000001`, and move the alias to it. Does each day have its own index? Take
    `rollover` out of its policy. Change no policy that other indices use. Without `rollover` ages count from creation,
    so it can delete at once, even an index that is written to
- means: an index cannot be shrunk or split to that number of shards
  marks: [number of target shards, 'the number of source shards [', must be a multiple of the target shards]
  advice: >-
    To shrink, its number must be a multiple of the new one (6 to 3, 2 or 1); to split, the other way round. Correct
    the policy, then `POST INDEX/_ilm/retry` (OpenSearch: `_plugins/_ism/retry/INDEX`)
- means: an alias that a policy or a program writes to has no index
  marks: [There are no indices for alias, Concrete write index does not exist for alias]
  advice: >-
    Make its first index with the alias: `PUT NAME-000001` with `{"aliases": {"ALIAS": {"is_write_index": true}}}`
- means: a policy of OpenSearch stopped at an index
  marks: [was not able to update IndexMetaData, retry of failed managed index, Failed to update ManagedIndexMetaData,
    Shrink action failed, Failed to sweep managed indices, Failed to save policy(,
    Failed to save ManagedIndexMetaData, Failed to update ManagedIndexConfig]
  advice: >-
    `GET _plugins/_ism/explain/INDEX` names the cause. Mend it, then `POST _plugins/_ism/retry/INDEX`
- means: 'masters that were taken out have no vote any more, and are still on the list for it'
  marks: [voting config exclusions request for, 'if nodes should not be removed, set waitForRemoval']
  advice: >-
    Is one of them still to be taken out? Then wait: it would get its vote back. Are they gone for good, or are they to
    stay? `DELETE _cluster/voting_config_exclusions?wait_for_removal=false` clears the list
- means: Kubernetes does not change this about a StatefulSet that is there
  marks: updates to statefulset spec for fields other than
  advice: >-
    Does the change rename a volume claim, or change the selector? Take that back: pods would get empty disks, or be
    left behind. Else `kubectl delete statefulset NAME --cascade=orphan`, and apply the change again: the pods and their
    disks stay, and serve. {KEEP_VOLUME}
- means: the disks of its pods cannot grow in place
  marks: [only dynamically provisioned pvc can be resized, can only have their storage requests increased]
  advice: >-
    Does the storage class allow it (`allowVolumeExpansion: true`)? Then only to a larger size. Else add a group of
    nodes (`nodeSets`, `nodePools`) with larger disks, let the shards move there, and take the old one out
- means: Kubernetes' operator waits with the next restart until the cluster is well
  marks: [Cannot restart some nodes for upgrade at this time, is not ready for next pod to restart,
    Waiting for node to drain]
  advice: >-
    See ES_STATUS: it goes on by itself once all copies are there. Does a node not get empty? See
    ES_UNASSIGNED_SHARDS and ES_DISK
- means: a plugin is a part of the server by now
  marks: [is no longer a plugin but instead a module, contains X-Pack by default, it is a system module]
  advice: >-
    Nothing is to be done: take it out of what installs it, so that it does not stop there
- means: a plugin is there already
  marks: 'if you need to update the plugin, uninstall it first'
  advice: >-
    Was the server upgraded? `elasticsearch-plugin remove NAME`, then `install NAME` (`opensearch-plugin`)
- means: its host does not reach the place that plugins come from
  marks: [artifacts.elastic.co, artifacts.opensearch.org]
  pattern: '(?:UnknownHost|Connect|SocketTimeout|NoRouteToHost|SSLHandshake)Exception.*artifacts\.(?:elastic|opensearch)'
  advice: >-
    By a proxy: `CLI_JAVA_OPTS="-Dhttps.proxyHost=HOST -Dhttps.proxyPort=PORT"` before the command (before
    Elasticsearch 8, and for OpenSearch, in ES_JAVA_OPTS or OPENSEARCH_JAVA_OPTS). Or download it elsewhere, and
    `install file:///PATH/FILE.zip`
- means: its host does not know the key that Elastic's packages are signed with
  marks: [D27D666CD88E42B4, key ID d88e42b4]
  advice: >-
    Import https://artifacts.elastic.co/GPG-KEY-elasticsearch: `gpg --dearmor` into
    /usr/share/keyrings/elasticsearch-keyring.gpg, or `rpm --import`
- means: a tool needs the server to be stopped first
  marks: [is Elasticsearch still running, is OpenSearch still running]
  advice: >-
    `bdops es stop NODE` asks first whether others have its shards. Start it again when the tool is done
- means: an index names a policy that is not there
  marks: '] does not exist'
  pattern: 'policy \[[^\]]*\] does not exist'
  advice: >-
    `GET _ilm/policy` (OpenSearch: `_plugins/_ism/policies`) shows which are. Make it, or take
    `index.lifecycle.name` out of the index and its template
- means: a policy was changed while an index was at a step that is gone
  marks: is not recognized
  pattern: '(?:step|policy) .*\] is not recognized'
  advice: >-
    `GET INDEX/_ilm/explain` shows where it stands. `POST _ilm/move/INDEX` with that as `current_step`, and one that the
    policy has as `next_step`: not one of the phase `delete`, which deletes the index at once
- means: an action of an OpenSearch policy took longer than it may
  marks: has timed out
  pattern: 'Action=\w+ has timed out'
  advice: >-
    `GET _plugins/_ism/explain/INDEX`, then `POST _plugins/_ism/retry/INDEX`. Merging takes hours: raise its
    `timeout` in the policy
- means: the result of a long task could not be kept
  marks: [couldn't store response, couldn't store error, failed to store task result,
    failed to create tasks results index]
  pattern: '(?:couldn''t store (?:response|error)|failed to (?:store task result|create tasks results index)){DEEPEST}'
  advice: >-
    The task itself (a reindex, a merge) may be done: look at what it made. ES_SHARD_LIMIT and ES_DISK say why
    `.tasks` takes nothing
- means: 'a reindex ended early, as its searches were refused'
  marks: giving up on search because
  advice: >-
    See ES_QUEUES and ES_HEAP: begin it again when there is less to do, with `requests_per_second`, and
    `"conflicts": "proceed"` with `op_type: create`, so that it only copies what is missing
- means: a policy of indices stopped at an error
  marks: [Moving to ERROR step, async action execution failed during, Data stream lifecycle encountered an error]
  pattern: (?:failed on (?:cluster state )?step|async action execution failed during|Data stream lifecycle encountered an error){DEEPEST}
  advice: >-
    The line names the cause; see ES_LIFECYCLE. Once that is mended, it tries again within ten minutes, or at once by
    `POST INDEX/_ilm/retry`
- means: a transform has failed, and does not go on by itself
  marks: [Cannot start transform, task encountered irrecoverable failure, task encountered more than,
    Failed to gather field mappings,
    Failed to execute the transform job, as it is in a failed state with failure]
  advice: >-
    `GET _transform/_stats` names it, and the cause: an index that is gone or closed, or a field of another type. Mend
    that. Then `POST _transform/NAME/_stop?force=true`, and `_start`: it goes on from its last checkpoint
- means: a template of the old kind may not be used, as one of the new kind has its pattern
  marks: [may be ignored in favor of a composable template, will take precedence during new index creation]
  advice: >-
    `POST _index_template/_simulate_index/NAME` shows what a new index gets. Is something missing? Write yours as a new
    one (`PUT _index_template`), with a higher `priority`
- means: there is a snapshot of that name already
  marks: [snapshot with such name already exists, snapshot with the same name already exists,
    snapshot with such name is already in progress]
  advice: >-
    `bdops es snapshot list` shows it. Most often a client waited too short, and tried again: the first try went on, and
    nothing is lost. Let it wait for hours, and give names with date and time
- means: a snapshot has only a part of an index, and that is not restored
  marks: t fully snapshotted - cannot restore
  advice: >-
    Take an older one that has all of it (`bdops es snapshot list`). Is there none? `bdops es snapshot restore SNAPSHOT
    --index INDEX` puts what there is beside the live ones
- means: somebody asks for a snapshot that is not there
  marks: [snapshot_missing_exception, SnapshotMissingException]
  advice: >-
    `bdops es snapshot list` shows which there are. Was it pruned, or has it only just been asked for? Let the client
    wait a minute
- means: a node does not know this kind of repository for snapshots
  marks: ['nknown [repository] type [', 'repository type [']
  pattern: nknown \[repository\] type|repository type \[[^\]]*\] (?:does not exist|is unknown)
  advice: >-
    Install its plugin on each node (`elasticsearch-plugin install repository-s3`, `repository-azure`,
    `repository-gcs`), and `bdops es restart`. From Elasticsearch 8 on these three are built in; `repository-hdfs` is
    not
- means: files of deleted snapshots are left in their repository
  marks: [Exception during cleanup of, no longer part of any snapshot, nable to delete snapshot file,
    failed to delete shard data for shard, failed to delete metadata for index, Failed to clean up old,
    Failed to delete some blobs during, failed to delete data blob, failed to delete shard snapshot file,
    some of files might not be deleted, Unable to delete global metadata]
  pattern: 'Exception during cleanup of (?:stale|root level|single)|no longer part of any snapshots?.* but failed|nable to delete snapshot file|failed to delete (?:shard data|metadata for index)|Failed to clean up old|Failed to delete some blobs during|failed to delete data blob|failed to delete shard snapshot file|some of files might not be deleted|Unable to delete global metadata'
  advice: >-
    They only take room. May the server delete there (S3: `s3:DeleteObject`)? Then `POST _snapshot/REPOSITORY/_cleanup`,
    only while no other cluster writes there: it deletes each file that no snapshot of its list needs. Delete nothing
    there by hand
- means: a repository has very many snapshots, which makes each new one slow
  marks: repository metadata blob for repository
  advice: '`bdops es snapshot prune` deletes old ones. Or begin a new repository, and keep this one for a while'
- means: the keystores have no credentials for a repository of snapshots
  marks: ['Unable to find client with name [', 'Unknown s3 client name [', 'Unable to load credentials from',
    'Unknown client name [',
    Invalid azure client settings with name, Failed to load Application Default Credentials,
    shared access token were set, Neither a secret key nor a shared access token was set,
    requested metadata is not found at http]
  advice: >-
    On each node: `elasticsearch-keystore add s3.client.default.access_key`, and `secret_key` (Azure:
    `azure.client.default.account`, and `key`). Then `POST _nodes/reload_secure_settings`, and `bdops es snapshot
    verify`
- means: the store of the snapshots refuses the server
  marks: ['Access Denied', AccessDenied, SignatureDoesNotMatch, InvalidAccessKeyId, Access Key Id you provided,
    request signature we calculated]
  pattern: Access Denied \(Service. Amazon S3|(?:S3Exception|Amazon S3|S3).*(?:Access ?Denied|SignatureDoesNotMatch|InvalidAccessKeyId)|Access Key Id you provided|request signature we calculated
  advice: >-
    Are the credentials right, and alike on all nodes? They need `s3:ListBucket` for the bucket itself, and
    `s3:GetObject`, `PutObject` and `DeleteObject` for all below it (`BUCKET/*`). Then `bdops es snapshot verify`
- means: it does not reach the store of its snapshots, or does not trust its certificate
  marks: 'Unable to execute HTTP request'
  advice: >-
    Try `curl -v ENDPOINT` from each node. Has the store a certificate of your own CA (MinIO, Ceph)? Add that with
    `keytool -importcert -cacerts` of the Java that the server uses, again after each upgrade, and restart the nodes
- means: it cannot store the data of its own monitoring
  marks: [failed to flush export, reports failures when exporting documents, exception when exporting documents,
    unexpected error while indexing monitoring document, '] failed to collect data',
    monitoring execution failed, failed to index ILM history]
  times: 3
  advice: >-
    No other data are touched. The causes are below it: see ES_STATUS, ES_DISK and ES_QUEUES. Does nobody look at them?
    `PUT _cluster/settings` with `xpack.monitoring.collection.enabled: false`
- means: an index may not be made by itself, as `action.auto_create_index` forbids it
  marks: ['and [action.auto_create_index]', Unable to index audit log, 'no such index [security-auditlog']
  advice: >-
    The line names it. `GET _cluster/settings?include_defaults=true&filter_path=**.auto_create_index` shows what is
    allowed: add its pattern there by `PUT _cluster/settings` (`.monitoring*`, `security-auditlog-*`), or make the index
- means: a move of a shard failed, and the copy stays where it was
  marks: 'relocating ['
  pattern: '{FAILED_MOVE}{DEEPEST}'
  advice: >-
    The line names the cause: look at the node that was to get it. The cluster stays green, and may try without end.
    Mend that before the old node stops, then `bdops es reroute retry-failed`
- means: a node could not take a copy of a shard from another one
  marks: 'marking and sending shard failed due to [failed recovery]'
  pattern: 'marking and sending shard failed due to \[failed recovery\](?={THROWN}Recovery failed from){DEEPEST}'
  advice: >-
    The line names the cause. A move that fails may begin again and again, while the cluster is green. Compare the two
    nodes: version, plugins, files for analysis, free disk. Is it a mapping? Reindex into a new index. Then `bdops es
    reroute retry-failed`. Delete nothing
- # It is the last of the kinds about shards: most causes are told above.
  means: a copy of a shard failed, and is given up
  marks: ['failing shard [failed shard', marking and sending shard failed due to, 'failed engine [']
  pattern: (?:failing shard \[failed shard|marking and sending shard failed due to|failed engine \[){DEEPEST}
  advice: >-
    The line names the cause. The cluster makes a new copy from another one: see ES_STATUS. Does it fail again? `dmesg
    -T` on its host, for its disk and memory, and ES_UNASSIGNED_SHARDS. Delete nothing

# What the server refuses of programs and people, as they may not do it, or ask in a wrong way.
refused:
- means: Kibana may not log in as `elastic`
  marks: 'value of "elastic" is forbidden'
  advice: >-
    `elasticsearch-reset-password -u kibana_system`, and use that user in kibana.yml of each Kibana. Or a token:
    `elasticsearch-service-tokens create elastic/kibana NAME`, as `elasticsearch.serviceAccountToken`
- means: a program sends no user and no password
  marks: [missing authentication credentials for REST request, missing authentication token for REST request]
  advice: >-
    Give it both, or an API key. Kibana: `elasticsearch.username: kibana_system`, and `elasticsearch.password`. Beats
    and Logstash: `username` and `password` below the output, rightly indented
- means: a program uses a token or an API key that is not valid, or no longer
  marks: [failed to authenticate service account, Authentication using apikey failed, api key is expired,
    api key has been invalidated, 'invalid credentials for API key [', unable to find apikey]
  advice: >-
    Make a new one, and give it to the program: `elasticsearch-service-tokens create elastic/kibana NAME`, or `POST
    _security/api_key`. Those made by a command are in a file of one node: copy `service_tokens` to all
- # `SnapshotRestoreEvaluator` asks for no right by name then.
  means: OpenSearch restores no snapshot over its own users, nor one that is not there
  marks: ['no permissions for []', with 'include_global_state' enabled is not allowed,
    as source index is not allowed]
  advice: >-
    `bdops es snapshot list` shows which there are, and `bdops es snapshot restore` leaves the users out. By hand: name
    the indices, without `.opendistro_security`, and set `include_global_state` to `false`
- means: somebody wants to read or change an index that belongs to the server itself
  marks: [is not allowed for a regular user,
    is not allowed for a non adminDN user]
  advice: >-
    Not even an administrator may, by design. Leave such indices (`.opendistro*`, `.plugins*`) out of what is asked for.
    If it must be: with the certificate of `plugins.security.authcz.admin_dn` (`curl --cert FILE --key FILE`)
- means: Amazon does not let a program in
  marks: [authentication/authorization failure, The error received was Forbidden, 'is not authorized to perform: es:',
    security token included in the request is, request signature we calculated does not match]
  advice: >-
    Under which role does it run (`aws sts get-caller-identity` there)? The domain's access policy must allow that role
    `es:ESHttp*`. Where OpenSearch has roles of its own, map it there too, its ARN as a backend role
    (`_plugins/_security/api/rolesmapping`)
- means: OpenSearch loses the user of a request between two nodes, so some requests fail
  marks: java.io.OptionalDataException
  advice: It is a fault of 1.3.13 and of 2.0 and 2.1. Upgrade to the last of that line (1.3, 2.19)
- means: a user may not do what a program asks for
  marks: ['is unauthorized for', 'o permissions for [', 'No index-level perm match', 'No cluster-level perm match']
  advice: >-
    The line names the user and the action. Give his role that right, for the index that is asked for (`GET
    _security/user/NAME`); a list of all indices needs it for `*`. OpenSearch: the role must also be mapped to the user,
    or to his backend role (`_plugins/_security/api/rolesmapping`; a `PUT` replaces all of it: send what `GET` shows
    too). Snapshots need the role `manage_snapshots`
- means: a session of somebody in Kibana has ended
  marks: [token has already been refreshed, token document is missing, The token has expired, token is expired]
  advice: No harm. Log in again; if that fails, delete the browser's cookies for Kibana
- means: nobody can log in by OpenID Connect or SAML
  marks: [Failed to authenticate user with OpenID Connect, SAML message cannot be]
  times: 3
  advice: >-
    The lines below say why: most often the clocks differ (`chronyc tracking`), the client's secret is wrong, or a node
    does not reach the provider. Does it work at times? Compare the nodes
- means: passwords cannot be set, as the cluster is not well
  marks: [Failed to determine the health of the cluster, Your cluster health is currently RED,
    Failed to reset password for]
  advice: >-
    `bdops es check`: is there a master, and is ES_STATUS red? Mend that first, then set them. With TLS: `--url
    https://HOST:9200`, a name of the certificate
- means: no node can run ingest pipelines
  marks: There are no ingest nodes in this cluster
  advice: >-
    Add `ingest` to `node.roles` of a node (before 7.9 `node.ingest: true`), and `bdops es restart` it
- means: a pipeline wants a field that some documents do not have
  marks: 'not present as part of path ['
  advice: >-
    The line names it. Give that step of the pipeline `ignore_missing: true`, or an `if` (`ctx.FIELD != null`)
- means: a pipeline has a step that no node knows
  marks: 'No processor type exists with name ['
  advice: >-
    The line names it. `attachment` is the plugin `ingest-attachment`: install it on all nodes, and `bdops es
    restart`. `enrich`, `inference` and `set_security_user` are Elastic's own, and not in OpenSearch
- means: a pipeline needs an enrich policy that was never run
  marks: no enrich index exists for policy
  advice: >-
    `POST _enrich/policy/NAME/_execute`, and again each time that its source has changed
- means: IP addresses get no location, as the GeoIP database is missing
  marks: ['_geoip_database_unavailable_', '_geoip_expired_database', 'database file [']
  pattern: '_geoip_database_unavailable_|_geoip_expired_database|database file \[[^\]]*\] doesn''t exist'
  advice: >-
    Do the nodes reach `geoip.elastic.co`? It comes by itself then. Else put `GeoLite2-City.mmdb` into
    `config/ingest-geoip` of each node that runs pipelines, and `ingest.geoip.downloader.enabled: false`
- means: scripts of this kind are switched off
  marks: ['cannot execute [',
    'scripts of type [inline], operation']
  pattern: 'cannot execute \[(?:inline|stored)\] scripts|scripts of type \[inline\], operation'
  advice: >-
    Is it a program that you trust? Take `script.allowed_types` out of elasticsearch.yml of all nodes, and `bdops es
    restart`
- means: an index setting can never be changed, or only while the index is closed
  marks: [update non dynamic settings, 'final index setting [', ', not updateable']
  advice: >-
    Analyzers: `POST INDEX/_close`, change them, `POST INDEX/_open`. It takes no writes and no searches meanwhile. The
    number of shards never changes: `_split`, `_shrink` or `_reindex` make a new index. For new ones change the template
- means: metrics are too old or too new for their data stream
  marks: is outside of ranges of currently writable indices
  advice: >-
    Is the clock of the sender right? The stream takes what is at most two hours old, or half an hour ahead. Old data
    belong in an ordinary index
- means: metrics lack the fields by which their data stream tells them apart
  marks: contain any routing fields
  advice: >-
    The template names them in `index.routing_path`: let the sender fill one of them at least. Is it an integration
    of Elastic? Upgrade its assets in Kibana
- means: a data stream has no template
  marks: no matching index template found for data stream
  advice: >-
    Make it first: `PUT _index_template/NAME` with its pattern, and `"data_stream": {}`. Beats and agents bring
    theirs: `filebeat setup`
- means: a template does not fit with the parts that it is made of
  marks: [after composition is invalid, after composition with component templates, invalid composite mappings for,
    'component templates [']
  pattern: 'after composition|invalid composite mappings for|component templates \[[^\]]*\] that do not exist'
  advice: >-
    The end of the line says what. Parts must be there first (`GET _component_template`), and may not give one field
    two types: `POST _index_template/_simulate/NAME` shows what comes of them
- means: 'a template is still in use, and is not deleted'
  marks: [cannot be removed as they are still in use, as they are in use by a data stream]
  advice: >-
    The line says by what. Another template? Change that one first. A data stream? Keep the template, and change it by
    `PUT _index_template/NAME`: it could only go with the stream and all its data
- means: an index's name is not one that is allowed
  marks: [invalid_index_name_exception, InvalidIndexNameException, 'Invalid index name [']
  advice: >-
    Use lower-case letters, no spaces, no `:` or `#`, and no `_`, `-` or `+` at the beginning. Is `%{` or `{{` in it?
    Then the sender had no value to put there: give that field a default
- means: somebody names an alias where only an index will do
  marks: 'matches an alias, specify the corresponding concrete indices'
  advice: >-
    `GET _cat/aliases?v` shows which indices it stands for. Are those really meant? Then name them
- means: indices may only be deleted or closed by their full names
  marks: Wildcard expressions or all indices are not allowed
  advice: >-
    That guards against deleting too much: list the names (`GET _cat/indices/PATTERN?h=index`), look at them, and
    name them
- means: a program sends something that is not valid JSON
  marks: [must be terminated by a newline, Compressor detection can only be called, not_x_content_exception,
    json_parse_exception, request body is required, found extra data after parsing, no requests added]
  advice: >-
    Each line of a `_bulk` ends with a newline, the last one too, and is whole JSON. `curl` needs `--data-binary`,
    and `-H 'Content-Type: application/json'` (`x-ndjson`)
- means: searches that cost much are switched off
  marks: search.allow_expensive_queries
  advice: >-
    Somebody did so by `PUT _cluster/settings`: ask why. `search.allow_expensive_queries: null` there allows them again.
    Without a leading `*` many are not needed
- means: a search covers more shards than is allowed
  marks: 'shards, which is over the limit of'
  advice: >-
    Ask for a shorter time, or fewer indices. See ES_SHARD_LIMIT: many small shards make each search expensive
- means: an index cuts words into more pieces than is allowed
  marks: [between max_gram and min_gram, between max_shingle_size and min_shingle_size]
  advice: >-
    Set `index.max_ngram_diff` (`index.max_shingle_diff`) of the index, and in its template, to the number that the
    line asks for. From version 7 on it is 1. More pieces take much room
- means: a program sends longer headers than is allowed
  marks: [HTTP header is larger than, TooLongHttpHeaderException, too_long_http_header_exception]
  advice: >-
    Most often cookies, or a long token, that a proxy hands on: let it leave them out. Else set `http.max_header_size`
    in elasticsearch.yml of all nodes to twice what the line names, and `bdops es restart`
- means: 'a field''s name has a dot, or nothing, where none may be'
  marks: [makes object resolution ambiguous, cannot contain only whitespace, field name cannot be an empty string]
  advice: >-
    The sender makes names of data. Let it, or a pipeline, rename or drop that field: no dot first or last, no two
    in a row
- means: a mapping names an analyzer that its index does not have
  marks: has not been configured in mappings
  advice: Write it into `settings.analysis` of the same index or template
- means: somebody asks another cluster by a name that is not known here
  marks: ['no such remote cluster: [', no_such_remote_cluster_exception, NoSuchRemoteClusterException]
  advice: >-
    `GET _remote/info` shows the names. Set it up by `PUT _cluster/settings` with `cluster.remote.NAME.seeds`. Is
    there a `:` in the name of an index by mistake?
- means: a search makes more groups than is allowed
  marks: Trying to create too many buckets
  advice: >-
    In Kibana or Grafana: a shorter time, a longer interval, or fewer groups within groups. A higher
    `search.max_buckets` takes heap from all
- means: a program wants more hits at once, or pages further, than is allowed
  marks: [Result window is too large, Batch size is too large]
  advice: >-
    Let it use `search_after`, or a scroll. A higher `index.max_result_window` (`PUT INDEX/_settings`) costs heap with
    each page
- means: a search has more conditions, or covers more fields, than is allowed
  marks: [TooManyClauses, too_many_clauses, maxClauseCount is set to, field expansion matches too many fields,
    too many nested clauses, too_many_nested_clauses, used in the Terms Query request has exceeded,
    'matches too many fields, limit', used in the Regexp Query request has exceeded]
  advice: >-
    A long list of values belongs in one `terms` query. A search over all fields needs fewer: name them in it, or in
    `index.query.default_field`. See ES_FIELDS. Before 8.1 `indices.query.bool.max_clause_count` in elasticsearch.yml
    raises the limit, at the cost of heap
- means: an index has more fields with dates than Kibana may ask for at once
  marks: Trying to retrieve too many docvalue_fields
  advice: >-
    `PUT INDEX/_settings` with `index.max_docvalue_fields_search: 200`, and the same in the template. Kibana 7.11 and
    later do not need it
- means: a text is too long for its hits to be marked
  marks: maximum allowed to be analyzed for highlighting
  advice: >-
    Switch `doc_table:highlight` off in Kibana's advanced settings. Or `PUT INDEX/_settings` with a higher
    `index.highlight.max_analyzed_offset`
- means: the answer to a search is too large
  marks: [Can't store an async search response larger, is bigger than the maximum allowed]
  advice: Ask for a shorter time, fewer fields or fewer rows
- means: a program puts too much into one address, such as the names of many indices
  marks: [An HTTP line is larger than, too_long_http_line]
  advice: >-
    Let it name them by a pattern (`logs-*`), fewer at once, or in the body. Else `http.max_initial_line_length: 16kb`
    in elasticsearch.yml of all nodes, and `bdops es restart`
- means: a program sends, or gets, more at once than is allowed
  marks: ['[413]', 'code=>413', Request Entity Too Large, HTTP content length exceeded, entity content is too long,
    Payload content length greater, 413 Payload,
    with a chunk that was too large]
  pattern: ['\): \[413\]', 'code=>413', Request Entity Too Large, HTTP content length exceeded,
    entity content is too long, Payload content length greater, 413 Payload, with a chunk that was too large]
  advice: >-
    Let it send at most 10 MB at once (Beats: `bulk_max_size`; Fluentd: `bulk_message_request_threshold`). Is there a
    proxy between? nginx takes 1 MB (`client_max_body_size`), Kibana too (`server.maxPayload`). The server takes 100 MB
- means: a value is too long for a `keyword` field, so its document is refused
  marks: immense term
  advice: >-
    The line names the field. Set `ignore_above: 8191` for it in the template, which keeps such documents, or make it
    `text`; then write to a new index (`POST ALIAS/_rollover`)
- means: a program's mapping has something that this server does not know
  marks: ['No handler for type [', 'Wrong value for index [', 'unsupported parameters:', 'Failed to parse mapping [',
    'The mapper type [']
  pattern: '(?:No handler for type \[|[Tt]he mapper type \[|Wrong value for index \[|unsupported parameters:|Could not convert \[)'
  advice: >-
    `GET /` shows its version: take the program's that fits it, and let that make its template anew. Some types need a
    plugin (`murmur3`, `annotated_text`), or are there in one of Elasticsearch and OpenSearch alone (`flattened`,
    `knn_vector`)
- means: a program asks for something that this server does not have
  marks: [o handler found for uri, 'Content-Type header [', Unable to parse response body for Response]
  advice: >-
    It is made for another version, or for the other of Elasticsearch and OpenSearch (`_ilm`, `_license`, `_xpack`):
    `GET /` shows which this is. Take the program's version that fits it
- means: a program is made for another version of the server
  marks: [would have more than 1 type, '1: type is missing', "can't start with '_'", 'unknown parameter [_type]',
    Malformed action/metadata line, contains unrecognized parameter,
    unless the include_type_name parameter is set, 'unknown query [filtered]', 'no [query] registered for',
    '] for create index']
  advice: >-
    Upgrade it. Is it the type of the documents? Set that to `_doc`, for Elasticsearch 8 and OpenSearch 2 to none
    (Fluentd: `suppress_type_name true`; Fluent Bit: `Suppress_Type_Name On`; Logstash: without `document_type`)
- means: labels of Kubernetes do not fit the mapping of their index, and logs are refused
  marks: kubernetes.labels
  pattern: kubernetes\.labels\.[^\]]*\].*(?:of type object|as object, but found|cannot be changed|object mapping)
  advice: >-
    `app` and `app.kubernetes.io/name` cannot both be there. Let the dots be replaced (Fluent Bit: `Replace_Dots On`;
    Fluentd: the filter `dedot`; Filebeat: `labels.dedot: true`), and write to a new index
- means: an index of the server itself gets a mapping that is not its own, from a template for all names
  marks: strict_dynamic_mapping_exception
  pattern: '"index" ?: ?"\.[^"]*".*strict_dynamic_mapping_exception'
  advice: >-
    `GET _template` and `GET _index_template`: a pattern such as `*` or `.security-*` reaches it. Narrow that, or delete
    the template when it is of an older version. Save it first (`GET`): new indices lose its settings. Delete only the
    half-made copy (`...-reindexed-for-8`), while the index that it was made of is there and has the alias, and try
    again
- means: an index takes no fields that its mapping does not name
  marks: [strict_dynamic_mapping_exception, StrictDynamicMappingException, 'dynamic introduction of [']
  advice: >-
    The line names the field. Add it (`PUT INDEX/_mapping`), in the template too, or set `dynamic: false` there, which
    keeps it without a search on it. Was a program upgraded? Let it load its new template
- means: documents are nested deeper, or more often, than is allowed
  marks: [nested documents has exceeded the allowed limit, 'Limit of nested fields [', 'Limit of mapping depth [']
  advice: >-
    Each nested part is a document of its own. Map the part as `flattened` (OpenSearch: `flat_object`), or split the
    document. Raise the limit that the line names only a little
- means: a pipeline cannot read documents, and they are refused
  marks: [Provided Grok expressions do not match, 'failed to execute pipeline [', 'unable to parse date [',
    Unable to find match for dissect pattern, 'Unable to convert [']
  times: 3
  advice: >-
    The line shows one. Was Filebeat or an integration upgraded? Load its pipelines again: `filebeat setup --pipelines`.
    Else correct the pattern: `POST _ingest/pipeline/NAME/_simulate`; `ignore_failure: true` keeps such documents as
    they are
- means: a template is refused, as another one has its pattern and its priority
  marks: multiple index templates may not match
  advice: >-
    The line names the other one. Give yours another `priority`: above 200 if it is to win over Elastic's own ones,
    which have `logs-*-*` and `metrics-*-*`. Or give its indices another name
- means: it may not copy from that cluster
  marks: [whitelisted in reindex.remote, allowlisted in reindex.remote]
  advice: >-
    Put its `HOST:PORT` into `reindex.remote.whitelist` (OpenSearch: `reindex.remote.allowlist`) in elasticsearch.yml of
    all nodes, with `reindex.ssl.certificate_authorities` for `https`, and `bdops es restart`
- means: a program writes to an alias that does not say which of its indices takes writes
  marks: [no write index is defined for alias, "can't execute a single index op"]
  advice: >-
    `GET _alias/ALIAS` shows them. `POST _aliases`, with `add` for the newest and `is_write_index: true`. Let no other
    program add the alias to more
- means: the newest index of a data stream cannot be deleted
  marks: is the write index for data stream
  advice: >-
    Does nobody need its documents? `POST STREAM/_rollover` first, then delete it. {LOST}. `DELETE _data_stream/STREAM`
    would delete all data of the stream
- means: an index is closed
  marks: [FORBIDDEN/4/index closed, index_closed_exception, IndexClosedException]
  advice: >-
    `POST INDEX/_open`, if it is still needed: nothing is lost. Does a program write to an old one of a series? Write to
    the newest, by its alias. Else take it out of what asks for it (`ignore_unavailable`)
- means: an index takes no writes, as it is being closed or was left half closed
  marks: FORBIDDEN/4/index preparing to close
  advice: >-
    Does it last? `GET _cluster/state/blocks` names the index, under block 4; its settings do not show it. `POST
    INDEX/_open` lets writes in again, and `POST INDEX/_close` finishes the closing. Nothing in it is lost
- means: the whole cluster can only be read, as somebody set it so
  marks: [FORBIDDEN/6/cluster read-only, FORBIDDEN/13/cluster read-only]
  advice: >-
    `GET _cluster/settings` shows `cluster.blocks.read_only`, or `read_only_allow_delete`. Ask who set it, then set it
    to `null` by `PUT _cluster/settings`
- means: 'a setting is not known here, and is refused'
  marks: 'unknown setting ['
  pattern: 'unknown setting \[(?!archived\.)'
  advice: >-
    Is it written rightly? The line may say what was meant. Is it a plugin's, or of another version? Take it out of
    the template or the request
- means: a script in a search or a pipeline fails
  marks: [script_exception, ScriptException]
  advice: >-
    `caused_by` names the reason, and `script_stack` the place. Most often a document lacks the field: ask first
    (`doc['F'].size() != 0`, in pipelines `ctx.F != null`)
- means: 'a search looks inside parts that the index does not have as `nested`'
  marks: failed to find nested object under path
  advice: >-
    The program's index is of an older form: let the program make it anew, and fill it again (shops: rebuild the
    search index)
- means: somebody asks for a task whose result was not kept
  marks: running and hasn't stored its results
  advice: >-
    Was its node restarted? Then the task is gone: begin it again. `GET _tasks?detailed` shows what runs
- means: a document is to be changed that is not there
  marks: [document_missing_exception, DocumentMissingException]
  advice: >-
    Let the program send `doc_as_upsert: true`, or make it first. Was it deleted, or is it in an older index of the
    series? Then nothing is wrong with the server. After a delete or a rollover, use no upsert: it makes a new document
    with only the changed fields
- means: a search is written wrongly, or for another version
  marks: [SearchParseException, search_parse_exception, x_content_parse_exception, 'Failed to parse query [',
    parsing_exception,
    'ParsingException[']
  pattern: (?i)(?:search_?|x_content_)parse_?exception|Failed to parse query \[|(?<![a-z_])parsing_?exception
  times: 3
  advice: >-
    The line shows where. Somebody typed it? Signs such as `/ : ( ) [ ]` need a `\` before them, or quotes around the
    text. Does a program write it? Take its version for this server
- means: a field has one type in some indices, and another in others, so they cannot be searched together
  marks: [cannot be cast to org.apache.lucene.util.BytesRef, educing the aggregations failed]
  advice: >-
    `GET PATTERN/_field_caps?fields=FIELD` shows which type it has where. Correct the template, and search the older
    indices apart until they are gone, or copy them into new ones (`POST _reindex`)
- means: 'OpenSearch looks for its policies, and there are none yet'
  marks: ['[.opendistro-ism-config]', ISM config index not exist]
  pattern: 'no such index \[\.opendistro-ism-config\]|ISM config index not exist'
  advice: >-
    No harm. Had it policies? Then the index `.opendistro-ism-config` was deleted: restore it from a snapshot, or
    make the policies anew
- means: a search compares numbers with text
  marks: 'For input string:'
  pattern: 'failed to create query: For input string:'
  advice: >-
    The field is a number, and the program or the user looks for words in it, as a search over all fields does.
    `lenient: true` in the query leaves such fields out
- means: a search looks for a field that is kept without being searchable
  marks: since it is not indexed
  advice: >-
    Its mapping has `index: false`. Set that right in the template for new indices; copy the old ones if they need
    it (`POST _reindex`)
- means: a search by vectors has another length than the documents
  marks: [has a different number of dimensions, query vector has a different dimension,
    Query vector has invalid dimension, 'than defined in the mapping [']
  advice: >-
    The program makes its vectors with another model than the one that the documents were written with. One model
    for both: then write the documents anew into a new index
- means: 'a script asks for a field that some documents, or an index, do not have'
  marks: 'No field found for ['
  pattern: 'No field found for \[[^\]]*\] in mapping'
  advice: >-
    The line names it. Let the script ask first: `doc.containsKey('FIELD') && doc['FIELD'].size() > 0`. Does the
    pattern of the search cover indices of others? Leave them out
- means: a search is to be kept open longer than is allowed
  marks: search.max_keep_alive
  advice: >-
    Let the program ask for less time per page (`scroll=5m`): it counts anew with each. Open searches keep deleted
    data on the disk
- means: 'a policy is still in use, and is not deleted'
  marks: It is in use by one or more indices
  advice: >-
    The line names the indices. Give them another one (`PUT INDEX/_settings` with `index.lifecycle.name`), and take it
    out of the templates first. Read the other one before: it may delete at once those that are past its age
- means: a search asks for no hits in a way that this version refuses
  marks: 'numHits must be > 0'
  advice: >-
    Let the program send `size: 0` without `sort` or `collapse`, or a size of 1 or more
- means: a script is longer than is allowed
  marks: exceeded max allowed inline script size
  advice: >-
    Values belong in its `params`, not in its text: then it is compiled once, too. `script.max_size_in_bytes`
    raises the limit
- means: somebody asks for an index that is not there
  marks: [index_not_found_exception, IndexNotFoundException, 'no such index [']
  times: 3
  advice: >-
    The line names it. `GET _cat/indices?v&s=index` and `GET _cat/aliases`: was it deleted, or not made yet? The
    program's own set-up makes it. Are its data missed? `bdops es snapshot list`
# What clients write, or a server of them, when the cluster is the cause.
clients:
- means: an index has the name that an alias should have
  marks: [exists with the same name as the alias, Deflector exists as an index,
    index and alias names need to be unique, "_deflector]"]
  pattern: >-
    exists with the same name as the alias|Deflector exists as an index|names need to be unique|newest index number for
  advice: >-
    A program wrote to the name while the alias was missing, and the index was made for it. Stop the writers, and `POST
    _reindex` what it holds into the newest index of the series. Only when all its documents are there, delete it, and
    make the alias again. `action.auto_create_index` (`-NAME,+*`) by `PUT _cluster/settings` prevents it
- means: Graylog waits, as the cluster is red or does not answer
  marks: [cluster state is RED, cluster is unreachable or unhealthy, 'cluster not available, skipping']
  advice: >-
    See ES_STATUS: `bdops es check` says what is missing. Graylog keeps the messages meanwhile, and goes on by itself:
    see that its disk has room for them
- means: programs send more new scripts than it may compile in 5 minutes
  marks: Too many dynamic script compilations within
  advice: >-
    After a start, or when pipelines of Beats are loaded, it passes. Does it last? Values belong in the `params` of a
    script, not in its text. Else raise the limit that the line names by `PUT _cluster/settings`
    (`script.max_compilations_rate: 300/5m`)
- means: somebody sorts, groups or counts by a field that is text
  marks: ['et fielddata=true on [', 'Field data loading is forbidden on [',
    'Fielddata is disabled on [']
  advice: >-
    The line names the field. Use its part for whole values (`NAME.keyword`). Has it none? Its template does not reach
    the index, as another with the same pattern (`*`) comes first: `POST _index_template/_simulate_index/INDEX` shows
    which. Correct that, and write to a new index. Do not set `fielddata=true`: it fills the heap
- means: a restore finds that an index is there already
  marks: cannot restore index [
  pattern: 'cannot restore index \[.*already exists'
  advice: >-
    `bdops es snapshot restore` puts it beside that one under another name. `GET _cat/indices/NAME` shows what is there,
    which may be one that a program made anew when the old one was deleted. Is it of no use? `--into-place` replaces it,
    and what was written to it is lost
- means: documents, or a template, want another type of field than their index has, and are refused
  marks: [cannot be changed from type, 'of different type, current_type [', conflicts with existing mapp,
    but this name is already used for a]
  pattern: 'cannot be changed from type|of different type, current_type \[|[Mm]apper for \[.*conflicts with existing mapp|but this name is already used for a'
  advice: >-
    The line names the field. The type of a field never changes in an index: correct the template
    (`GET _index_template`, `GET _template`), or the program that sends its own, then write to a new index (`POST
    ALIAS/_rollover`; daily ones do so tomorrow). Clients do not send again what was refused
- means: settings are sent to all indices, and those of the server itself do not take them
  marks: Cannot override settings on system indices
  advice: >-
    Leave these out: `PUT *,-.*/_settings`. Was it to end the block of a full disk? That ends by itself
- means: documents do not fit the mapping of their index, and are refused
  marks: [mapper_parsing_exception, document_parsing_exception, 'failed to parse field [',
    t merge a non object mapping,
    MapperParsingException, DocumentParsingException, failed to parse date field, 'object mapping [',
    but found a concrete value]
  times: 3
  advice: >-
    The line names the field: two programs write different things into it. Give one of them another name or index.
    `index.mapping.ignore_malformed: true` in the template keeps the rest of the document
- means: documents name an ingest pipeline that is not there, and are refused
  marks: 'pipeline with id ['
  pattern: 'pipeline with id \[[^\]]*\] does not exist'
  advice: >-
    Let the program that sends them make it: `filebeat setup --pipelines`, after each upgrade again. Does `GET
    _ingest/pipeline/NAME` show it? Then a node could not load it: send it again by `PUT`, and the answer says why.
    Clients do not send again what was refused
- means: a program writes to a data stream as if it were an index
  marks: [only write ops with an op_type of create are allowed in data streams,
    'timestamp field [@timestamp] is missing']
  advice: >-
    Let it only create documents (Logstash: `data_stream => true` or `action => create`; Fluentd: `write_operation
    create`)
- means: no cluster setting can be changed, as one of an older version is in the way
  marks: 'unknown setting [archived.'
  advice: '`bdops doctor --fix`, or `PUT _cluster/settings` with `null` for `archived.*`. ES_VERSIONS shows them'
- means: an index takes no changes, as `index.blocks.read_only` is set on it
  marks: FORBIDDEN/5/index read-only
  advice: >-
    Somebody set it, or a policy: ask why. `PUT INDEX/_settings` with `{"index.blocks.read_only": null}` ends it, with
    no other setting in the request, and with `index.` before the name. Other blocks go after it
- means: an index takes no writes, as `index.blocks.write` is set on it
  marks: FORBIDDEN/8/index write
  advice: >-
    A lifecycle policy sets it before it shrinks or merges an index: write to the newest one, by its alias. Amazon sets
    it while disks are nearly full: make room first. Then set it to `null`
- means: an index hides its settings and takes no new ones, as `index.blocks.metadata` is set on it
  marks: FORBIDDEN/9/index metadata
  advice: >-
    Somebody set it: ask why. `PUT INDEX/_settings` with `{"index.blocks.metadata": null}` ends it, with no other
    setting in the request. Other blocks go after it
- means: an index cannot be searched, as `index.blocks.read` is set on it
  marks: FORBIDDEN/7/index read
  advice: 'Somebody set it: ask why. `PUT INDEX/_settings` with `{"index.blocks.read": null}` ends it'
- means: OpenSearch makes no new index, as all its disks are nearly full
  marks: [FORBIDDEN/10/cluster create-index blocked, Putting index create block on cluster]
  advice: 'See ES_DISK: make room, or add nodes. The block ends by itself'
- means: writes wait for more copies than there are
  marks: Not enough active copies to meet
  advice: >-
    `bdops es check` says which nodes are away: start them. `index.write.wait_for_active_shards: 1` by `PUT
    INDEX/_settings` lets writes through (the client may ask for more itself)
- means: Kubernetes waits until the cluster is green
  marks: [Cluster is not yet ready (request params, Waiting for elasticsearch cluster to become ready]
  advice: >-
    See ES_STATUS for what keeps it yellow or red. Replicas that can have no node keep it so for ever: set
    `number_of_replicas` to what the nodes can hold, or `wait_for_status=yellow` in the chart's
    `clusterHealthCheckParams`
- means: Kibana does not start, as shards may not be allocated
  marks: incompatible_cluster_routing_allocation
  advice: >-
    See ES_ALLOCATION_SETTINGS: once no restart is under way, set `cluster.routing.allocation.enable` to `null`. Kibana
    goes on by itself
- means: Kibana waits for another one, which may have ended half way
  marks: [Another Kibana instance appears to be migrating, Another instance of OpenSearch Dashboards appears]
  advice: >-
    Does another Kibana run? Wait for it. If not: is the cluster well (`bdops es check`)? Mend that first. Then `GET
    _cat/aliases/.kibana*`: if no alias points to the index that the line names, delete that one, and restart Kibana.
    With an alias it has the dashboards: keep it
- means: Kibana does not start, as it cannot bring its own index up to date
  marks: [Unable to complete saved object migrations for, index_not_green_timeout, index_not_yellow_timeout]
  advice: >-
    The end of the line says why. Most often the cluster is: `bdops es check` (ES_STATUS, ES_DISK, ES_SHARD_LIMIT). Then
    restart Kibana. Delete no `.kibana` index: the dashboards are in it
- means: writes find no primary
  marks: primary shard is not active
  times: 3
  others_run: true
  advice: >-
    See ES_STATUS: `bdops es check` says which nodes are away, and why a shard has none. Right after a start it passes
- means: an index takes no writes, as a disk is or was nearly full
  marks: [read-only-allow-delete block, index read-only / allow delete (api)]
  advice: >-
    See ES_DISK and ES_READ_ONLY_BLOCK: make room first, then the block ends by itself (before Elasticsearch 7.4 by
    hand)
- means: the cluster has no master, or has just started
  marks: [SERVICE_UNAVAILABLE/, MasterNotDiscoveredException, master_not_discovered_exception,
    ClusterManagerNotDiscoveredException, cluster_manager_not_discovered_exception, no master known for action]
  times: 3
  others_run: true
  advice: >-
    `bdops es check` says which masters are missing, or that `gateway.*` settings wait for more nodes. Within a minute
    after a start it passes
- means: Kibana is of another version than the server
  marks: [incompatible nodes in your cluster, is incompatible with the following]
  advice: >-
    Give it the very version of the nodes. To upgrade: the nodes first, all of them, then Kibana
- means: Kibana's own index was written by a newer Kibana
  marks: belongs to a more recent version of Kibana
  advice: >-
    Start the newer version again, on all its hosts. To go back for good, restore `.kibana*` from a snapshot of before
    the upgrade. Dashboards that were made or changed since are lost: export them first
- means: a client calls the server by a name that its certificate does not have
  marks: ["does not match certificate's altnames", does not match the certificate subject, No subject alternative,
    'x509: certificate is valid for', "x509: cannot validate certificate for"]
  advice: >-
    Use a name that it has: `openssl s_client -connect HOST:9200 </dev/null | openssl x509 -noout -ext subjectAltName`.
    Or make one with this name, by the same CA. Until then let it verify the CA alone (`verification_mode: certificate`;
    Kibana: `elasticsearch.ssl.verificationMode`)
- means: a client does not trust the server's certificate
  marks: [certificate signed by unknown authority, unable to get local issuer certificate,
    unable to verify the first certificate, self signed certificate, self-signed certificate,
    PKIX path building failed]
  advice: >-
    Give it the CA: Elasticsearch 8 has it in `certs/http_ca.crt` (Beats: `ssl.certificate_authorities`; Kibana:
    `elasticsearch.ssl.certificateAuthorities`; Elastic Agent: `--certificate-authorities`, and `--fleet-server-es-ca`)
- means: a client speaks https, and the server http
  marks: [gave HTTP response to HTTPS client, 'SSL routines:ssl3_get_record:wrong version number']
  advice: Let it use `http://`. Better, switch TLS on for the server (`xpack.security.http.ssl`)
- means: a client gets no answer, most often as it speaks http, and the server https
  marks: [socket hang up, Empty reply from server, Remote end closed connection without response,
    NoHttpResponseException]
  advice: >-
    Let it use `https://`, with the CA of the cluster. Does it do so already? Then something between them closes
    connections (a proxy, a firewall), or the node has just ended: `bdops es check`
- means: OpenSearch Dashboards gets an error from OpenSearch, and does not say which
  marks: '[ResponseError]: Response Error'
  times: 3
  advice: >-
    Within minutes after a start it passes. Else the log of OpenSearch says why: most often the password in
    `opensearch.password` is wrong, or there are no users yet
- means: a Beat reaches the server, and cannot set itself up there
  marks: the onConnect callback failed
  pattern: the onConnect callback failed(?!.*(?:is too old|default distribution))
  advice: >-
    The end of the line says why. Most often its user lacks rights: let an administrator run `filebeat setup` once, and
    set `setup.template.enabled` and `setup.ilm.enabled` to `false` in its own settings
- means: a Java program's client of the server has stopped, and does not start again by itself
  marks: 'I/O reactor status: STOPPED'
  advice: >-
    Restart the program. What ended it is in its log before the first such line, most often an OutOfMemoryError: give it
    more heap, or let it ask for less at once
- means: a Beat can set itself up only where the server is its output
  marks: but the Elasticsearch output is not configured/enabled
  advice: >-
    Once: `filebeat setup -E output.logstash.enabled=false -E 'output.elasticsearch.hosts=["HOST:9200"]'`. Then let it
    send to Logstash again
- means: Kibana does not know one of its settings
  marks: definition for this key is missing
  advice: >-
    The line names it. Was it upgraded? Some have new names (`elasticsearch.url` is `elasticsearch.hosts`), others are
    gone: take those out of kibana.yml
- means: Kibana may not write to its own folder
  marks: [Unable to write Kibana UUID file, Unable to write to UUID file]
  advice: Give `path.data` of kibana.yml to its user (`chown -R kibana`). Somebody may have started it as root
- means: Kibana has too little memory
  marks: JavaScript heap out of memory
  advice: >-
    Put `--max-old-space-size=2048` into `node.options` beside kibana.yml (a container: NODE_OPTIONS), and give its host
    or container as much more
- means: another Kibana still runs on its host
  marks: Another instance of Kibana may be running
  advice: '`ss -ltnp` on its host shows who has the port 5601. Stop that one by its service, then start this one'
- means: Kibana waits for the server, or for its own index
  marks: [server is not ready yet, Kibana is not ready]
  advice: >-
    Its log says for what (`journalctl -u kibana`, `docker logs`): `bdops es log FILE` explains it. Most often the nodes
    are down, its password is wrong, or the disks are full: `bdops es check`
- means: a client waits longer for an answer than it may
  marks: [listener timeout after waiting for, milliseconds timeout on connection, 'Request Timeout after ',
    read timeout reached, "failed with 'Request timed out'", 'Faraday::TimeoutError', ConnectionTimeout,
    'TimeoutError: Request timed out', Client.Timeout exceeded while awaiting]
  times: 3
  advice: >-
    See what keeps the server: ES_HEAP, ES_QUEUES, ES_HOT_SPOT, ES_PENDING_TASKS. Is it always the same large request?
    Let it ask for less, or start it with `wait_for_completion=false`. Clients that write need a minute at least
- means: a shipper of logs cannot send them, and keeps them
  marks: [buffer space has too many data, by buffer overflow, failed to flush the buffer, failed to flush chunk,
    temporary bulk send failure, Encountered a retryable error, could not pack/validate JSON response]
  times: 3
  advice: >-
    A status in the line says why: 400 a program for another version, 401 and 403 its rights, 413 too much at once, 429
    an overloaded server. Fluent Bit shows the answer with `Trace_Error On`. Is there none? `bdops es check`: ES_QUEUES,
    ES_DISK, ES_READ_ONLY_BLOCK. See that its buffer has room meanwhile
- means: Kubernetes asks an operator about each change, and gets no answer
  marks: failed calling webhook
  advice: >-
    Does the operator run (`kubectl get pods -A`)? Start it. Was it removed? Its `validatingwebhookconfiguration` was
    left: delete that, which ends these checks and loses no data
- means: a client logs in with a wrong password, or with none
  marks: ["Got response code '401'", 401 Unauthorized, status=401, status code 401]
  advice: >-
    `curl -u USER https://HOST:9200` shows whether a password is right. `elasticsearch-reset-password -u USER` makes a
    new one (Elasticsearch 8), which all programs of that user need then
- means: a client does not find the server's name
  marks: [getaddrinfo ENOTFOUND, EAI_AGAIN, 'no such host', Name or service not known, ResolutionFailure,
    Temporary failure in name resolution]
  advice: >-
    Correct the address, or the DNS: `getent hosts NAME` on its host. Docker: both containers need one network, and the
    name is that of the service. Kubernetes: `SERVICE.NAMESPACE`
- means: a client reaches no node
  marks: [None of the configured nodes are available, No living connections, no living connections,
    No Living connections, Elasticsearch Unreachable, ould not push logs to Elasticsearch,
    Failed to connect to backoff(elasticsearch, No alive nodes found, Unable to retrieve version information from,
    Unable to revive connection, 'ECONNREFUSED ', to any of the configured Elasticsearch hosts, port 9200,
    'onnection refused', Elasticsearch cannot be reached yet, Connection closed unexpectedly,
    'failed to connect to node [{#transport#', are you sure elasticsearch is running/reachable,
    IndexerConnector initialization failed]
  pattern: [None of the configured nodes are available, '[Nn]o [Ll]iving connections', Elasticsearch Unreachable,
    ould not push logs to Elasticsearch, 'Failed to connect to backoff\(elasticsearch', No alive nodes found,
    Unable to retrieve version information from, Unable to revive connection,
    to any of the configured Elasticsearch hosts,
    'port 9200.*refused|:9200.*[Cc]onnection refused|ECONNREFUSED \S*:9200|onnection refused: \S*:9200',
    Elasticsearch cannot be reached yet, Connection closed unexpectedly, 'failed to connect to node \[\{#transport#',
    are you sure elasticsearch is running/reachable, IndexerConnector initialization failed]
  advice: >-
    `bdops es check` says whether they are up. If so, compare the client's address, port (9200; the old transport client
    9300), `cluster.name` and TLS
- means: a proxy between a client and the server gets no answer from it
  marks: ['Errors::BadGateway', 'Errors::GatewayTimeout', 502 Bad Gateway, 504 Gateway Time]
  times: 3
  advice: >-
    `bdops es check` says whether the nodes are up. If so, compare the address and `https` that the proxy, load balancer
    or ingress sends to. With 504 it waits too short a time
- means: a client is too new for the server, or made for the other product
  marks: [server is not Elasticsearch, Accept version must be either version, Elasticsearch is too old,
    requires the default distribution of Elasticsearch]
  advice: Use a client of the server's major version. For OpenSearch use its own clients, or Elasticsearch's up to 7.13
- means: Logstash has documents that the server refuses, and drops them
  marks: [Could not index event to Elasticsearch, 'failed action with response of 400, dropping']
  advice: >-
    The end of the line says why. `dead_letter_queue.enable: true` in logstash.yml keeps them, to be sent again once
    that is mended
- means: a program's writes are refused, and it does not say why
  marks: [could not process bulk request, document(s) failed to index, HTTP status=400 URI=/_bulk,
    part of bulk request failed, executed with failures, Unknown 400 error from Elasticsearch,
    Failed to perform any bulk index operations]
  times: 3
  advice: >-
    `bdops es check` does, most often: ES_DISK, ES_READ_ONLY_BLOCK, ES_SHARD_LIMIT, ES_FIELDS, ES_QUEUES. Is all well?
    Then compare the program's version with the server's
- means: a container got a folder where a file should be
  marks: ['EISDIR: illegal operation on a directory', trying to mount a directory onto a file]
  advice: >-
    Docker makes an empty folder where the file to mount is missing on the host, as a certificate. `rmdir` that folder,
    put the file there, and make the container anew
- means: a search sorts by a field that one of its indices does not have
  marks: No mapping found for [
  pattern: 'No mapping found for \[[^\]]*\] in order to sort on'
  advice: >-
    The line names both. Does that index belong to the others? If not, its name only fits the pattern of the search:
    exclude it there (`logs-*,-logs-old`), or rename it. A new one without documents is well after its first
- means: the master changed while it was asked for something
  marks: [not_master_exception, NotMasterException, not_cluster_manager_exception]
  advice: Ask once more, any node will do. Does it come back? `bdops es check` says whether there is a master (ES_MASTER)
- means: a search found no shard that answers
  marks: [all shards failed, 'No shard available for [', NoShardAvailableActionException, Partial shards failure,
    Search rejected due to missing shards]
  times: 3
  others_run: true
  advice: 'The causes are below that line. `bdops es check`: is ES_STATUS red? Right after a start it passes'

# What people ask about most, and what is no trouble.
harmless:
- means: a client speaks http, and the server https
  marks: [received plaintext http traffic on an https channel, not an SSL/TLS record]
  pattern: received plaintext http traffic on an https channel|{OF_HTTP}{THROWN}not an SSL/TLS record
  advice: No harm to the server. Let the client use `https://`, with the CA of the cluster
- means: a client does not know the cluster's CA
  marks: [did not trust this server's certificate, Exception during establishing a SSL connection, SSL Problem]
  pattern: [did not trust this server's certificate.*Netty4HttpChannel,
    '{OF_HTTP}{THROWN}(?:bad_certificate|certificate_unknown|unknown_ca)']
  advice: 'No harm to the server. Give the client the CA: Elasticsearch 8 has it in `certs/http_ca.crt`'
- means: a client sends its kind of content twice
  marks: [aught exception while handling client http traffic, content_type_header_exception]
  pattern: ['{OF_HTTP}{THROWN}only one Content-Type', content_type_header_exception]
  advice: >-
    No harm to the server. Let the program, or the proxy before it, send one `Content-Type`: old client libraries
    set a second one
- means: a client closed its connection
  marks: [aught exception while handling client http traffic, Exception during establishing a SSL connection,
    SSL Problem]
  pattern: [aught exception while handling client http traffic,
    '{OF_HTTP}{THROWN}(?:Connection reset|[Cc]onnection closed|ClosedChannel|close_notify|Broken pipe)']
  advice: >-
    No harm: load balancers and monitoring do so all the time. Does a program fail too? It waits too short a time
- means: somebody closed a connection before the answer was there
  marks: ['send message failed [channel', exception caught on transport layer, ailed to send response,
    ailed to send error, ailed to send failure, ailed to send bad request response,
    could not send error response]
  pattern: '(?:send message failed \[channel|exception caught on transport layer){THROWN}(?:ClosedChannel|Connection reset|Broken pipe)|ailed to send (?:response|error|failure|bad request response)|could not send error response'
  advice: >-
    No harm. Is it all the time? Clients, or nodes, wait a shorter time than it needs: see ES_HOT_SPOT. Is it another
    node? See whether that one leaves the cluster
- means: it asks nobody for a password, and tells that to each client
  marks: [built-in security features are not enabled, OpenSearch Security plugin installed but disabled]
  advice: >-
    No harm as long as only its own programs reach port 9200. Do others? Close the port to them now. Logins
    (`xpack.security.enabled: true`) need TLS between the nodes, and a restart of all at once: plan that. With `false`
    in elasticsearch.yml Elasticsearch no longer says so
- means: it is a cluster of its own, and has settings to find others
  marks: This node is a fully-formed single-node cluster
  advice: >-
    Is it to be alone? Take `discovery.seed_hosts` out. Is it to join others? It never will as it is: see whether it
    holds data that nobody else has (`GET _cat/indices`). Only if not, stop it, move its `path.data` away, and start it
- means: settings that this version does not know were set aside
  marks: ; archiving
  advice: >-
    No harm yet. Later they keep the cluster's settings from being changed: `PUT _cluster/settings` with `"archived.*":
    null` in `persistent`; for an index `PUT INDEX/_settings`
- means: many shards are still on their way to the node where they should be
  marks: are not on their desired nodes
  advice: >-
    No harm: it takes hours after a node came or left. Does it last for days? See ES_ALLOCATION_SETTINGS and ES_DISK
- means: 'a client gave up a search, which was then ended'
  marks: [TaskCancelledException, task_cancelled_exception, parent task was cancelled,
    Task cancelled before it started]
  advice: >-
    No harm: browsers and dashboards do so. Does it happen all the time? The searches take longer than clients wait
- means: one election of a master was overtaken by another
  marks: CoordinationStateRejectedException
  advice: >-
    No harm where one is elected (`GET _cat/master`). Is it again and again? Look at the network between the
    masters, and at their disks
- means: 'a copy of a shard waits for its turn, and is tried again'
  marks: [DelayRecoveryException, limit of incoming shard recoveries, limit of outgoing shard recoveries,
    shard data is still being retrieved, primary shard for this replica is not yet active]
  advice: >-
    No harm: they come one after another. Does one wait for hours? `GET _cat/recovery?v&active_only=true` shows what is
    being copied; see ES_UNASSIGNED_SHARDS for its primary
- means: 'something is asked of a shard that is just starting, moving or closing'
  marks: [allowed when shard state is one of, IllegalIndexShardStateException, ShardNotFoundException,
    IndexShardClosedException]
  advice: >-
    No harm right after a start or a move: it is asked again. Does it last? See ES_STATUS
- means: 'it made no password for `elastic` at this start'
  marks: Auto-configuration will not generate a password
  advice: >-
    `elasticsearch-reset-password -u elastic` on one node makes one. Do that only if nobody has one: the line can come
    at each start, and a reset locks out programs with the old password
- means: it has more warnings for a client than fit into an answer
  marks: Dropping a warning header
  advice: No harm. Its log of deprecations has them all
- means: Kubernetes finds its pod not ready yet
  marks: Readiness probe failed
  advice: >-
    No harm within the first minutes. Does it last? Its own log says why: `kubectl logs POD`, and `bdops es log
    FILE`
- means: a node was just stopping or leaving while others spoke with it
  marks: [node closed while execution action, unexpected error during the primary phase for action,
    retention lease background sync failed, Retention lease sync failed, global checkpoint sync failed,
    node_disconnected_exception, NodeDisconnectedException, NodeClosedException,
    transport not ready yet to handle incoming requests, 'unexpected failure during [node-left]', Delete PITs failed,
    Cannot send ban for tasks, Exception occurred finding lock, Exception occurred releasing lock,
    IOException occurred finding lock, Error sweeping shard,
    likely the node is shutting down, 'Not all shards are closed yet, waited',
    failed to handle transport disconnect for node, error while sending ping response]
  advice: >-
    No harm: it is asked again, or another node is. Does it last? `bdops es check` says which nodes are missing
- means: it wants to delete a temporary file that is gone already
  marks: failed to delete temp file
  advice: No harm
- means: its licence ends soon
  marks: 'License [will expire] on'
  advice: >-
    See ES_LICENSE. Is it the trial? `POST _license/start_basic?acknowledge=true` goes on with the free one, without
    machine learning, and without logins by LDAP or SAML: make users of the server's own first
- means: the master is told again that a shard failed or has started
  marks: [while failing shard, 'for shard entry [', failed to apply failed shards, failed to apply started shards,
    'while sending request [internal:cluster/shard', 'but shard has not been created, mark shard as',
    resend shard failure, resend shard started, failed to schedule/execute reroute post,
    schedule/execute reroute post unassigned]
  advice: It passes as soon as there is a master. Does it last? See ES_MASTER and ES_PENDING_TASKS
- means: what is left of a deleted index takes room on its disk
  marks: [failed to delete index, failed to delete unassigned index, failed to remove index,
    folders will be left on disk, with a different index UUID]
  advice: >-
    The server tries again, at its next start at the latest. See ES_DISK. Delete no folder by hand while it runs
- means: a background task was moved to another node
  marks: [status is not updated, failed to reassign persistent tasks, persistent task]
  pattern: 'status is not updated|failed to reassign persistent tasks|[Pp]ersistent task .*failed'
  advice: >-
    No harm: it is begun again there. Does it fail again and again? The lines below name the cause
- means: a client asks for the next page of a search that is over
  marks: No search context found for id
  advice: >-
    No harm to the server. The client takes longer for a page than its `scroll` or `keep_alive` allows, or a node was
    restarted: let it take smaller pages, and begin anew
- means: a disk is so full that it gets no new copies
  marks: ['low disk watermark [', would have less than the required, would have more than the allowed]
  advice: No harm yet. See ES_DISK
- means: it still has the setting that founds a cluster
  marks: but [cluster.initial_
  advice: >-
    No harm while its disk is there: with an empty one it may found a second cluster. Take
    `cluster.initial_master_nodes` (`initial_cluster_manager_nodes`) out of the configuration of all nodes; the next
    restart is soon enough
- means: it cannot download the GeoIP database, as it does not reach the internet
  marks: [exception during geoip databases update, error updating geoip database]
  pattern: exception during geoip databases update{THROWN}|error updating geoip database
  advice: >-
    No harm where no pipeline uses `geoip`: `ingest.geoip.downloader.enabled: false` by `PUT _cluster/settings` ends the
    message. Does one? That setting would delete the databases that there are: let the nodes reach `geoip.elastic.co`
    instead
- means: a node does not get the GeoIP database that the cluster has stored
  marks: ['failed to retrieve database [', 'failed to download database [']
  advice: >-
    No harm: it tries again. Does it last, and do the nodes reach `geoip.elastic.co`? `PUT _cluster/settings` with
    `ingest.geoip.downloader.enabled: false`, and a minute later `null`, has them downloaded anew
- means: clients or settings use what a later version no longer has
  marks: ['[types removal]', setting was deprecated in, 'Deprecated field [', are deprecated,
    year should be replaced with, deprecated and will be removed,
    is deprecated., this request accesses system indices, direct access to system indices]
  advice: >-
    No harm yet. Mend it before the next major upgrade: `GET _migration/deprecations` lists more. Does it fill the disk?
    `PUT _cluster/settings` with `logger.org.elasticsearch.deprecation: ERROR` (`org.opensearch`)
- means: its Java warns the makers of the server
  marks: [terminally deprecated method, A restricted method in, COMPAT locale provider, Using incubator modules,
    specified to --add-, 'System::setSecurityManager', Java vector incubator API, illegal reflective access,
    'sun.reflect.Reflection.getCallerClass is not', StaticLoggerBinder, was deprecated in version]
  advice: No harm
- # Bootstrap checks are warnings where `discovery.type` is `single-node`, or no other host reaches it.
  means: its host or its settings are not fit for a cluster, and it starts as it is alone
  marks: ['vm.max_map_count [', 'max file descriptors [', but memory is not locked, 'max number of threads [',
    default discovery settings are unsuitable, 'initial heap size [', system call filters failed to install,
    Transport SSL must be enabled if security,
    Increase RLIMIT_MEMLOCK, JVM being swapped out, Unable to lock JVM Memory, Unable to lock JVM memory]
  pattern: '\bWARN.*(?:vm\.max_map_count \[|max (?:file descriptors|number of threads) \[|not locked|are unsuitable|initial heap size \[|filters failed|Transport SSL must be enabled)|\bWARN.*(?:RLIMIT_MEMLOCK|JVM being swapped out|lock JVM [Mm]emory)'
  advice: 'No harm yet. Mend what the line names before it is to join others: it does not start then'
- means: very many programs wait until what they wrote can be searched
  marks: block until refresh ran out of slots
  advice: >-
    No harm: the shard is refreshed at once then, which costs more. Let programs write without `refresh=wait_for`, or
    many documents at a time
- means: 'a shard is not moved yet, as writes to it do not end'
  marks: timed out waiting for relocation hand-off to complete
  advice: >-
    No harm: the cluster tries again. Does it last? See ES_QUEUES and ES_HOT_SPOT
- means: OpenSearch says which searches it would end if it were told to
  marks: '[monitor_only mode]'
  advice: >-
    No harm: it ends none. See ES_HEAP, and what the search is: `GET _tasks?detailed`. `PUT _cluster/settings` with
    `search_backpressure.mode: enforced` lets it end them
- means: 'a shard is copied in full, as the files that a node has cannot be used'
  marks: '''t read metadata from store'
  advice: No harm. It only takes longer
- means: 'somebody asks why a shard has no node, and all have one'
  marks: [unable to find any unassigned shards to explain, there are no unassigned shards in this cluster]
  advice: >-
    No harm: it is good news. To ask about one shard name it: `GET _cluster/allocation/explain` with `index`,
    `shard` and `primary`
- means: it says so at each start
  marks: [gateway.auto_import_dangling_indices is disabled, Config override setting update called with empty,
    'Json Mapping Error: Cannot invoke', Master key is a required config, Falling back to single shard assignment,
    No resource usage stats available, Failed loading builtin log types, 'clear cache for realms [[]]',
    trying to update state on non-existing task, is a pre-release version, not supported on this platform,
    Failed to initialize LogType config index,
    If you plan to use field masking pls configure,
    "%marker but don't have %node_name", 'MX bean missing: ', info deleteOldIndices,
    ignoring unsupported logging configuration, initalization thread has not yet completed,
    Cannot apply default config (this is maybe not an error, OpenSSL not available (this is not an error,
    Client side initiated TLS renegotiation enabled, has a secure counterpart,
    rca_enabled.conf, 'expected, but did not find, a dynamic hosts list', Failed to migrate destination data,
    Detector cannot be created as no compatible,
    No SLF4J providers were found, Skipping unknown custom object with type,
    performance-analyzer.properties, Error in loading metadata for folderLocation, performance_analyzer_enabled.conf,
    will not attempt further cluster bootstrapping]
  advice: No harm
- means: OpenSearch writes no record of who logs in, as it has no place for it
  marks: [No endpoint configured for categories, Default endpoint could not be created, No default storage available]
  advice: >-
    No harm, if nobody wants one. `plugins.security.audit.type: internal_opensearch` in opensearch.yml writes it into an
    index
- means: other users of its host can read its settings or keys
  marks: has insecure file permissions
  advice: >-
    The line names what. Does it belong to the server's user (`ls -l`)? Then `chmod 700` for a folder, `chmod 600` for a
    file. If not, `chown` it first: else the server can no longer read it
- means: two programs write one document at once, or one comes twice
  marks: [version_conflict_engine_exception, VersionConflictEngineException]
  advice: >-
    No harm: what was there stays. Does a program need its update? Let it try again (`retry_on_conflict`)
- means: a program makes an index that is there already
  marks: [resource_already_exists_exception, ResourceAlreadyExistsException, IndexAlreadyExistsException]
  advice: No harm. Two of its processes may have started at once. Did it end for that? Start it again
- means: a copy that missed writes while its node was away is left out
  marks: [mark copy as stale,
    marking unavailable shards as stale]
  advice: No harm. The cluster makes a new one. Does it come again and again? See why that node leaves
- means: shards are not moved to balance the nodes as long as some have no node
  marks: cluster.routing.allocation.allow_rebalance] is set to
  advice: No harm. See ES_UNASSIGNED_SHARDS for those
- means: its kernel or container does not let it give up rights
  marks: [unable to install syscall filter, seccomp unavailable]
  advice: No harm. It runs without that guard, which keeps it from starting other programs
- means: OpenSearch's Performance Analyzer fills a log
  marks: No bind variables have been provided with a single statement
  advice: No harm. Set DISABLE_PERFORMANCE_ANALYZER_AGENT_CLI=true in the container's environment
- means: a plugin tells which rights it has
  marks: plugin requires additional permissions
  advice: No harm. `install --batch` does not ask
- means: Curator finds no index that its filters fit
  marks: No actionable items in list
  advice: >-
    No harm, if none is due: `ignore_empty_list: true` in its action says so. Else compare its patterns with `GET
    _cat/indices`
- means: Logstash or a Beat tells how it goes on
  marks: [Restored connection to ES instance, event field won't be used to determine,
    unable to load the Ingest Node pipelines, unable to load the ingest pipelines for the configured]
  advice: >-
    No harm. Does Filebeat send to Logstash, and use modules? Then load their pipelines once by `filebeat setup
    --pipelines`, with the server as its output
- means: Kibana makes new keys at each start
  marks: Generating a random key for xpack
  advice: >-
    No harm, but everybody must log in again, and alerts stop working. `kibana-encryption-keys generate` makes lasting
    ones: put them into kibana.yml, alike on all its hosts
- means: its logging is not shown to Java's own monitoring
  marks: Could not register mbeans
  advice: No harm

# What says no more than that something went wrong: told where nothing above is.
last:
- means: Kubernetes' operator cannot do what the cluster's description wants
  marks: Reconciler error
  advice: >-
    The line ends with the cause. Is a field or a volume named wrongly? Correct the description (`kubectl edit`),
    and the operator tries again by itself. Does it wait for the server? See that one's log: `kubectl logs POD`
- means: a request meets a fault of the server itself
  marks: [null_pointer_exception, concurrent_modification_exception, array_index_out_of_bounds_exception,
    r.suppressed]
  pattern: '(?:null_pointer|concurrent_modification|array_index_out_of_bounds)_exception|r\.suppressed{THROWN}(?:NullPointer|ConcurrentModification|ArrayIndexOutOfBounds)Exception'
  advice: >-
    Upgrade to the last patch release of its version, and its plugins with it. Does it stay? The first lines of the
    stack below it name the place: look for them among the reported issues
- means: a Java program has parts of versions that do not fit each other
  marks: [NoClassDefFoundError, NoSuchMethodError, ClassNotFoundException, IncompatibleClassChangeError]
  advice: >-
    Is it a client? Give all its Elasticsearch, OpenSearch and Lucene libraries one version: that of the server. Is
    it the server? Install the same version again, and its plugins
