# The messages in logs of Elasticsearch (5 to 9) and OpenSearch that bdops knows, a server's or a client's.
# `readings/log_texts.py` says how they are written.
#
# The texts are those of `BootstrapChecks`, `NodeEnvironment`, `NodeMetadata`, `IndexMetadataVerifier`, `PluginsService`,
# `SSLService`, `ElasticsearchUncaughtExceptionHandler`, `JarHell`, `ClusterFormationFailureHelper`, `JoinHelper`,
# `TcpTransport`, `StoreRecovery`, `Store`, `PeerRecoveryTargetService`, `Publication`, `PersistedClusterStateService`,
# `FsHealthService`, `MasterService`, `ClusterApplierService`, `TransportService`, `ThreadPool`, `AuthenticationService`,
# `RealmsAuthenticator`, OpenSearch's security plugin, Java, Docker, systemd, and events of Kubernetes (`kubectl describe pod`).

fragments:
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
fatal:
- include: jvm.heap_too_small
- id: es.error_map_failed
  contains: ['vm.max_map_count [', 'Error: Map failed', 'Exception: Map failed']
  pattern:
  - '{ENFORCED}vm\.max_map_count \['
  - '(?:Error|Exception): Map failed'
  meaning: Its host allows too few memory maps.
  advice: >-
    On the host, also for containers: `sysctl -w vm.max_map_count=1048576`, and the same line in a file of
    `/etc/sysctl.d`. Then start it. {ALL_CHECKS}.
- id: es.may_open_too_few_files
  contains: ['max file descriptors [']
  pattern: '{ENFORCED}max file descriptors \['
  meaning: It may open too few files.
  advice: >-
    `systemctl edit` its service: `[Service]` and `LimitNOFILE=65536`, then restart it. Docker: `--ulimit
    nofile=65536:65536`. systemd does not read `limits.conf`. {ALL_CHECKS}.
- id: es.may_not_lock_memory_bootstrap
  contains: [but memory is not locked]
  pattern: '{ENFORCED}but memory is not locked'
  meaning: It may not lock its memory, as `bootstrap.memory_lock` wants.
  advice: >-
    `systemctl edit` its service: `[Service]` and `LimitMEMLOCK=infinity`. Docker: `--ulimit memlock=-1:-1`. Kubernetes
    has no such limit: take `bootstrap.memory_lock` out. Its nodes need no swap. {ALL_CHECKS}.
- id: es.max_size_virtual_memory
  contains: ['max number of threads [', 'max size virtual memory [', 'max file size [']
  pattern: '{ENFORCED}max (?:number of threads|size virtual memory|file size) \['
  meaning: A limit of its user is too low.
  advice: >-
    `systemctl edit` its service: `[Service]` and `LimitNPROC=4096`, `LimitAS=infinity` or `LimitFSIZE=infinity`,
    whichever the line names. {ALL_CHECKS}.
- id: es.heap_may_grow_which
  contains: ['initial heap size [']
  pattern: '{ENFORCED}initial heap size \['
  meaning: Its heap may grow, which is not allowed.
  advice: >-
    Give `-Xms` and `-Xmx` the same value, in a file of `jvm.options.d` or in ES_JAVA_OPTS (OPENSEARCH_JAVA_OPTS): at
    most half of the memory, and less than 32 GB. {ALL_CHECKS}.
- id: es.nobody_told_where_other_nodes
  contains: [default discovery settings are unsuitable]
  pattern: '{ENFORCED}default discovery settings are unsuitable'
  meaning: Nobody told it where the other nodes are.
  advice: >-
    Set `discovery.seed_hosts` to the masters of the cluster. Only where no cluster is yet, set
    `cluster.initial_master_nodes` too: on a node that should join one, it may found a second cluster. A server that
    stays alone: `discovery.type: single-node`. {ALL_CHECKS}.
- id: es.transport_ssl_must_enabled
  contains: [Transport SSL must be enabled]
  pattern: '{ENFORCED}Transport SSL must be enabled'
  meaning: It has logins, and no TLS between the nodes.
  advice: >-
    Set `xpack.security.transport.ssl.enabled: true` with certificates of the CA that the other nodes use; for a new
    cluster `elasticsearch-certutil` makes them. Nodes with and without TLS do not find each other. {ALL_CHECKS}.
- id: es.kernel_container_service_file
  contains: [system call filters failed to install]
  pattern: '{ENFORCED}system call filters failed to install'
  meaning: Its kernel, container or service file does not let it give up rights.
  advice: >-
    Does its service file have `SystemCallFilter`? Add `seccomp` to it by `systemctl edit` (OpenSearch 3.0 lacks it).
    Else the kernel or the container's profile forbids seccomp. {ALL_CHECKS}.
- id: es.cannot_downgrade_node_version
  contains:
  - cannot downgrade a node from version
  - 'nodes/0: Not a directory'
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  - Exception in thread "main"
  pattern:
  - cannot downgrade a node from version
  - 'nodes/0: Not a directory'
  - '{BOOTING}(?P<cause>_state/[^\n]*(?:Unexpected|unknown) field|Unexpected field \[)'
  meaning: Its data were written by a newer version.
  advice: >-
    Install the version that it ran last, and start it. {KEEP}, and do not use `override-version`. To go back for good,
    restore a snapshot that the older version took into a new cluster. {NO_WAY_BACK}.
- id: es.cannot_upgrade_node_version
  contains: [cannot upgrade a node from version, is only supported from version]
  meaning: It was upgraded over a version that must not be left out.
  advice: >-
    Install the version that it ran last again, then upgrade by way of the one that the line names (6.8, 7.17 or 8.19:
    the last of each major version). {KEEP}.
- id: es.minimum_compatible_version
  contains:
  - the minimum compatible version is
  - It should be reindexed in
  - IndexFormatTooOldException
  - holds metadata for indices with version
  - must be marked as read-only using the setting
  - cannot upgrade node because incompatible indices
  - must contain OpenSearch mask
  pattern:
  - '{ITS_OWN}the minimum compatible version is'
  - It should be reindexed in
  - holds metadata for indices with version
  - must be marked as read-only using the setting
  - cannot upgrade node because incompatible indices
  - (?<!closing connection\n)^.*Version id \d+ must contain OpenSearch mask
  - '{BOOTING}(?P<cause>IndexFormatTooOldException)'
  meaning: It has an index that is too old for this version.
  advice: >-
    Install the version that it ran last again, and start it: that works as long as the new one has not joined a
    cluster. Reindex the old indices there, delete those that nobody needs, or mark them read-only if the line says so,
    then upgrade. ES_VERSIONS lists them. {LOST}. {KEEP}.
- id: es.could_not_load_codec
  contains:
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  - Exception in thread "main"
  - Could not load codec
  - IndexFormatTooNewException
  - indexCreatedVersionMajor is in the
  pattern: '{BOOTING}(?P<cause>Could not load codec|IndexFormatTooNewException|indexCreatedVersionMajor)'
  meaning: Its data were written by a newer version, or with a plugin that is gone.
  advice: >-
    Install the version, and the plugins, that it ran last. {KEEP}. Does the newer one not start either, as an index is
    too old for it? Then restore the last snapshot with the older version, on an empty disk. {SINCE}, so keep the old
    disk.
- id: es.built_elasticsearch_version
  contains:
  - was built for Elasticsearch version
  - was built for OpenSearch version
  - Unknown properties for plugin
  - due to jar hell
  - is incompatible with Elasticsearch [
  - contains illegal permission
  meaning: A plugin is of another version than the server.
  advice: >-
    `elasticsearch-plugin remove NAME`, then `install NAME` (`opensearch-plugin`), and start it. Does `remove` fail?
    Move its folder out of `plugins`. Plugins go with each upgrade. Wait with the upgrade where a maker has no build for
    the new version yet.
- id: es.could_not_load_plugin_descriptor
  contains: [Could not load plugin descriptor]
  meaning: Its `plugins` folder has something in it that is no plugin.
  advice: Move the folder or file that the line names out of `plugins`, and start it.
- include: jvm.wrong_java_version
  also_contains:
  - Unrecognized VM option
  - Conflicting collector combinations
  - 'UnsupportedOperationException: The Security Manager'
  - Enabling a Security Manager is not supported
  - could not find java in
  - the minimum required Java version is
  - requires at least Java
  - suffers from critical bug
  advice: >-
    Use the Java that comes with it: take JAVA_HOME and ES_JAVA_HOME (OPENSEARCH_JAVA_HOME) out of its environment.
    After an upgrade take the package's new `jvm.options`, and put your own lines into `jvm.options.d`.
- id: es.can_not_run_elasticsearch_root
  contains: [can not run elasticsearch as root, can not run opensearch as root]
  meaning: Somebody started it as root.
  advice: >-
    Start its service: `systemctl start`. First give what root has written back to the service's user: `chown -R` of its
    data, log and config folders.
- id: es.does_not_quorum_voting_configuration
  contains: [does not have quorum in voting configuration]
  meaning: It is set to be alone, and its data are of a cluster with more masters.
  advice: >-
    Take `discovery.type: single-node` out, set `discovery.seed_hosts`, and start the other masters with their disks.
    {KEEP}.
- id: es.does_not_data_role
  contains: [does not have the data role but has, roles but has index metadata, Node is started with node.data]
  meaning: It lost the role `data`, and still has shards on its disk.
  advice: >-
    Give it the role back (`node.roles`; before 7.9 `node.data: true`), and start it. Move its shards away with `bdops
    es drain NODE`, then take the role. `repurpose` deletes them: never use it while ES_STATUS is red.
- id: es.must_stored_inside_elasticsearch_yml_found
  contains: ['must be stored inside elasticsearch.yml, but was found inside the']
  meaning: Its keystore has a setting that belongs in elasticsearch.yml.
  advice: The line names it. `elasticsearch-keystore remove NAME`, write it into elasticsearch.yml, and start it.
- id: es.must_set_keystore
  contains: [must be set in keystore]
  meaning: Its keystore lacks a key that one of its settings needs.
  advice: >-
    The line names it. Compare `elasticsearch-keystore list` with a node that runs, and add the same key (`add`, or
    `add-file`): a new one cannot read what the old one encrypted. Then start it.
- id: es.unknown_secure_setting
  contains:
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  - Exception in thread "main"
  - unknown setting [
  - unknown secure setting [
  pattern: '{BOOTING}(?P<cause>unknown (?:secure )?setting \[)'
  meaning: It does not know one of its settings.
  advice: >-
    Correct that line of elasticsearch.yml (opensearch.yml), or take it out; a container gets settings from its
    environment too. Is it a plugin's? Install the plugin. A secure setting: `elasticsearch-keystore remove NAME`.
- id: es.found_index_level_settings_node
  contains: [Found index level settings on node level]
  meaning: Its elasticsearch.yml has settings of indices, which are not allowed there.
  advice: Take all lines that start with `index.` out, and start it. Put them into an index template.
- id: es.failed_load_settings
  contains: [Failed to load settings from]
  meaning: Its elasticsearch.yml cannot be read.
  advice: >-
    The lines below name the line and column. Most often it is a tab, a missing space after a colon, or a setting that
    is there twice.
- id: es.following_settings_configured_elasticsearch
  contains: [but the following settings have been configured in elasticsearch.yml]
  meaning: It has settings for TLS, and nothing says whether TLS is on.
  advice: >-
    Set the `ssl.enabled` that the line names as the other nodes have it. The settings listed may be in the keystore:
    `elasticsearch-keystore list`.
- id: es.provided_keystore_password_incorrect
  contains: [Provided keystore password was incorrect, Keystore has been corrupted or tampered with]
  meaning: It cannot open its keystore.
  advice: >-
    Put the password into a file that only its own user reads, `systemctl set-environment
    ES_KEYSTORE_PASSPHRASE_FILE=FILE`, and start it. Docker: KEYSTORE_PASSWORD, without quotes in it. Nobody knows it?
    Move `elasticsearch.keystore` away, keep it, and add anew what it held: the certificates' passwords too.
- id: es.keystore_password_incorrect
  contains:
  - keystore password was incorrect
  - does not contain valid private key
  - DerInputStream.getLength
  - toDerInputStream rejects tag
  - this is usually caused by an incorrect password
  - Invalid keystore format
  - Cannot recover key
  meaning: The file with its certificate or key has another password, or another format.
  advice: >-
    `keytool -list -keystore FILE` shows whether the password is right: put it into the keystore of the node
    (`elasticsearch-keystore add xpack.security.transport.ssl.keystore.secure_password`, or `truststore`, or `http`).
    OpenSearch wants keys as PKCS 8: `openssl pkcs8 -topk8 -nocrypt -in KEY -out NEW`, readable for its user alone.
- id: es.failed_load_ssl_configuration
  contains:
  - failed to load SSL configuration
  - failed to initialize SSL
  - Error while initializing transport SSL
  - Error while initializing HTTP SSL
  - exists and is readable regarding to permissions
  - Your keystore or PEM does not
  meaning: It cannot use its certificate or key.
  advice: >-
    The line, or the one below, names the file. It must be in the config folder, the service's user must be able to read
    it, and its password must be in the keystore. Make no new CA: the other nodes would refuse it.
- id: es.must_set_if_transport_ssl
  contains: [must be set if transport ssl, must be set if http, Wrong Transport, Wrong HTTP SSL conf]
  pattern: must be set if (?:transport ssl|https?)|Wrong (?:Transport\S*|HTTP) SSL configuration
  meaning: OpenSearch has TLS, and its settings do not name the certificates.
  advice: >-
    Was it upgraded? Its opensearch.yml may be a new one: yours is beside it, as `.rpmsave` or `.dpkg-old`. Else set
    `pemcert_filepath`, `pemkey_filepath` and `pemtrustedcas_filepath` of `plugins.security.ssl.transport` and `.http`,
    to files below its config folder.
- id: es.device_resource_busy
  contains: [Device or resource busy]
  pattern: '\.tmp -> \S+: Device or resource busy'
  meaning: It wants to write one of its config files anew, and that file alone is mounted into the container.
  advice: >-
    Mount the whole `config` folder, with all that the image has in it. Is the file elasticsearch.yml? Then
    `xpack.security.enabled` in it, true or false, will do: without it Elasticsearch 8 and later add certificates and
    passwords at the first start. Set that as the other nodes have it. With false, whoever reaches its port can read and
    delete all data.
- id: es.aborting_enrolling_cluster
  contains: [Aborting enrolling to cluster, Invalid enrollment token]
  meaning: It could not join the cluster with its enrolment token.
  advice: >-
    A token is good for 30 minutes, and for a node that never ran. Make a new one on a node that serves:
    `elasticsearch-create-enrollment-token -s node`. Port 9200 there must be open for this host.
- id: es.no_custom_admin_password_found
  contains: [No custom admin password found, 'failed validation: "']
  pattern: 'No custom admin password found|Password \S+ failed validation: "'
  meaning: OpenSearch 2.12 and later want a first password for `admin`.
  advice: >-
    Set OPENSEARCH_INITIAL_ADMIN_PASSWORD in the container's environment, a strong one. With certificates and users of
    your own: DISABLE_INSTALL_DEMO_CONFIG=true instead.
- include: os.address_not_local
  advice: >-
    Set `network.host` to an address that `ip address` shows there. What others reach it by, behind NAT or in a cloud,
    is `network.publish_host`.
- id: es.no_up_running_site_local
  contains:
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  - Exception in thread "main"
  - No up-and-running site-local
  - UnknownHostException
  pattern: '{BOOTING}(?P<cause>No up-and-running site-local|UnknownHostException(?!: artifacts\.))'
  meaning: It finds no address for `network.host`.
  advice: Set `network.host` to an address that `ip address` shows on its host, or mend the name in DNS or /etc/hosts.
- id: es.bind_transport
  contains: [BindTransportException, BindHttpException, Address already in use, port is already allocated]
  meaning: One of its ports is taken.
  advice: >-
    `ss -ltnp` on its host shows who has 9200 or 9300: often an old process of its own that still ends. Wait for that
    one, or stop it by its service.
- include: os.disk_full
  advice: &disk_full >-
    `df -h` and `df -i` on its host show which. Move old logs and heap dumps (`*.hprof`) away, or enlarge the disk, then
    start it. {KEEP}: delete indices through the cluster.
- id: es.read_only_file_system
  contains: [Read-only file system]
  pattern: Exception.*Read-only file system
  meaning: Its disk can only be read.
  advice: >-
    `dmesg -T` on its host: after errors of a disk the kernel makes it read-only. Have the disk checked before you mount
    it again. A container: is the volume mounted read-only?
- id: es.keystore_tmp
  contains: [.keystore.tmp]
  pattern: FileAlreadyExistsException.*\.keystore\.tmp
  meaning: A half-written copy of its keystore is in the way.
  advice: >-
    A start or a keystore command was cut off. Is none at work now? Move the `.tmp` file away, keep the keystore itself,
    and start it. A container: does another one write to the same `config` folder?
# Before the next one: it comes with an AccessDeniedException for a file that is not there.
- id: es.unable_create_temporary_keystore
  contains: [unable to create temporary keystore, will not overwrite keystore at]
  meaning: It wants to bring its keystore up to date, and may not write there.
  advice: >-
    As root: `elasticsearch-keystore upgrade`, then `chown root:elasticsearch` and `chmod 660` for
    `elasticsearch.keystore`. A container: mount the whole `config` folder, and let user 1000 write to it.
- id: es.access_denied
  contains:
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  - Exception in thread "main"
  - AccessDeniedException
  - Error opening log file
  - Unable to access 'path.
  - write permission is required
  - Operation not permitted
  pattern: '{BOOTING}(?P<cause>AccessDeniedException)|Error opening log file.*Permission denied|to access ''path\.|write permission is required|^(?:.*[ |])?chown: .*Operation not permitted'
  meaning: It may not use one of its own files or folders.
  advice: >-
    The line names it. Give it back to the service's user by `chown -R`; in the official images that is 1000, group 0
    (Kubernetes: `fsGroup: 1000`). Somebody may have started it as root.
# Before the next one, whose words come first whatever kept the lock from being taken.
- id: es.mount_point_not_found
  contains: [Mount point not found]
  meaning: Java does not find the mount of its data folder.
  advice: >-
    `findmnt -T PATH` for its `path.data`: that mount must be in /proc/mounts as the process sees it. A subvolume of
    btrfs, a chroot or a container's own layers may hide it: mount the folder by itself, or give it a volume. In a jail
    set `enforce_statfs` to 1. Keep its data as they are.
- id: es.no_locks_available
  contains: [No locks available]
  pattern: '{BOOTING}(?P<cause>No locks available)'
  meaning: The filesystem of its data folder cannot lock files.
  advice: >-
    Is `path.data` on NFS? Mount it as version 4, or start `rpc.statd` on both sides; a local disk is better. Do not
    mount it with `nolock`: two nodes could then write the same files.
- id: es.failed_obtain_node_locks
  contains: [failed to obtain node locks, failed to obtain legacy node locks, failed to obtain lock on]
  meaning: Another process uses its data folder, or it may not write there.
  advice: >-
    `ps -ef | grep -i -e elasticsearch -e opensearch` on its host: is an old process still there? Let it end first. Two
    containers must not share a volume. None is there? Look at owner and mount of `path.data`: a network share must lock
    files (NFS 4). Do not delete `node.lock`.
- id: es.underlying_file_changed_external
  contains:
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  - Exception in thread "main"
  - fatal error in thread
  - Underlying file changed by an external
  - Unexpected lock file size
  pattern: (?:{BOOTING}|fatal error in thread{THROWN})(?P<cause>Underlying file changed by an external|Unexpected lock file size)
  meaning: Somebody else changed a lock file below its `path.data`.
  advice: >-
    `ps` and `lsof` on its host: do two processes or containers use one `path.data`? Stop the one that does not belong
    there. Does a backup or a clean-up touch files there? Leave them out of it. Has a container its data in its image?
    Copy them out first (`docker cp`, while it is stopped), as they go with the container, and give `path.data` a volume
    with that copy. Then start it. {SHARED_DISK}.
- id: es.failed_read_local_state_exiting
  contains:
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  - Exception in thread "main"
  - failed to read local state, exiting
  - CorruptStateException
  - CorruptIndexException
  - failed to find metadata for existing index
  - 'failed to read [id:'
  pattern:
  - '{BOOTING}(?P<cause>Corrupt(?:State|Index)Exception)'
  - failed to read local state, exiting
  - failed to find metadata for existing index
  - failed to read \[id:\d+, [^]]*/indices/[^]]*/_state/
  meaning: What it knows of the cluster is damaged on its disk, or was written by another version.
  advice: >-
    Delete nothing. Was its version changed just now? Then start the one that wrote the data, and upgrade by one major
    version at a time. If not: have the others an elected master, and is ES_STATUS not red? Then move its `path.data`
    away, and start it: it copies its shards from the others. Else copy the folder first, and restore what is missing
    from a snapshot. {SINCE}. {MOVED}.
- include: jvm.thread_limit
- id: es.direct_buffer_memory
  contains: [Direct buffer memory, of direct buffer memory, byte(s) of direct memory]
  meaning: Its memory beside the heap was too small for what it was sent.
  advice: >-
    Start it. Let clients send at most 10 MB at once. This memory is half as large as the heap: take
    `-XX:MaxDirectMemorySize` out of `jvm.options` if it is there, or give it more heap.
- id: es.heap_too_small_even_start
  contains: [OutOfMemoryError]
  pattern: 'fatal error in thread \[main\], exiting\s+(?P<cause>java\.lang\.OutOfMemoryError: Java heap space)'
  meaning: Its heap was too small even to start.
  advice: >-
    Raise `-Xms` and `-Xmx` alike, in `jvm.options.d` or in `ES_JAVA_OPTS` (`OPENSEARCH_JAVA_OPTS`), which wins: to 1 GB
    at least, and half of the memory at most. Then start it. Move its `*.hprof` to another disk.
- include: jvm.out_of_memory
  contains: [OutOfMemoryError]
  pattern:
  - '^(?:Terminating due to |Exception: |Exception in thread .*)?java\.lang\.OutOfMemoryError'
  - fatal error in thread.*OutOfMemoryError
  advice: >-
    Start it. Then look for the cause: large aggregations, huge bulk requests, too many shards (ES_SHARD_LIMIT). Its
    heap may be half of the memory, and less than 32 GB. Move its `*.hprof` to another disk.
- include: jvm.heap_unavailable
  contains: [insufficient memory for the Java Runtime, Native memory allocation, 'os::commit_memory(']
  advice: '`free -m` on its host. Set `-Xms` and `-Xmx` to half of the memory that it has for itself, and start it.'
- include: os.killed
  contains: [OOM killer, oom-kill, status=9/KILL, Killed process]
  pattern: OOM killer|oom-kill|status=9/KILL|Killed process \d+ \((?:java|elasticsearch|opensearch)
  advice: >-
    `dmesg -T | grep -i kill` on its host says so. Its heap may be half of the memory of host or container, as it needs
    as much beside it. Move other programs to another host, then start it.
- id: es.cgroup_info_get_mount_point
  contains: [CgroupInfo.getMountPoint, CgroupV2Subsystem.getInstance, readSysFsCgroup]
  meaning: Its Java does not understand how this host counts memory and processors (cgroups).
  advice: >-
    The host's kernel, or Docker, was upgraded, and this version is too old for it. Upgrade to the last release of its
    major version (7.17, 8.19; OpenSearch 1.3, 2.19), one node after another. There is no way back: have a snapshot, or
    a copy of `path.data`, first.
- id: es.sigill
  contains: [SIGILL]
  meaning: Its Java uses an instruction that this processor does not have.
  advice: >-
    Is it a container on an Apple M4? Set `_JAVA_OPTIONS=-XX:UseSVE=0` in its environment, or take the newest image. Is
    it a virtual machine? Let that show the host's own kind of processor (`host`, not `kvm64`).
- id: es.exec_format_error
  contains: [exec format error]
  meaning: Its program is for another kind of processor.
  advice: >-
    `uname -m` shows the host's. Take an image or package for that one (`--platform linux/arm64` or `linux/amd64`).
    Elasticsearch has them for ARM from 7.8 on.
- id: es.invalid_maximum_heap_size
  contains:
  - Invalid maximum heap size
  - Invalid initial heap size
  - Could not reserve enough space for
  - Initial heap size set to a larger value
  meaning: The size of its heap is written wrongly, or is more than the host has.
  advice: >-
    Give `-Xms` and `-Xmx` one value, such as `-Xms4g`: at most half of the memory. Look in `jvm.options`, in
    `jvm.options.d`, and in ES_JAVA_OPTS (OPENSEARCH_JAVA_OPTS), which comes last and counts.
- id: es.too_restrictive_disable
  contains: [is too restrictive. disable]
  meaning: '`action.auto_create_index` forbids indices that it needs itself.'
  advice: >-
    In elasticsearch.yml let it end with `.watches,.triggered_watches,.watcher-history-*`, or take it out, and start it.
- id: es.access_control_denied
  contains: ['java.security.AccessControlException: access denied']
  pattern: (?:Error injecting constructor, |{BOOTING})(?P<cause>java\.security\.AccessControlException)
  meaning: A plugin wants rights that it was not given.
  advice: >-
    The lines beside it name the plugin, or a file outside its `config` folder: move that file into it. Install the
    plugin's newest build for this very version: `elasticsearch-plugin remove NAME`, then `install`. Has its maker none?
    Start without it only if it does not guard the logins.
- id: es.unable_upgrade_mappings_index
  contains: [unable to upgrade the mappings for the index, Failed to parse mappings for index]
  pattern: '{ITS_OWN}(?:unable to upgrade the mappings for the index|Failed to parse mappings for index)'
  meaning: It cannot read the mapping of an index that an older version made.
  advice: >-
    Install the version that it ran last again, and start it. The line names the index. Does nobody need it? Delete it
    there. {LOST}. Else copy it into a new one (`POST _reindex`), and delete it when all its documents are in that. Then
    upgrade. {KEEP}. {NO_WAY_BACK}.
- id: es.err_image_pull
  contains: [ErrImagePull, ImagePullBackOff, Back-off pulling image, Failed to pull image, manifest unknown]
  resolved_by: 'Pulled '
  meaning: Kubernetes, or Docker, cannot get its image.
  advice: >-
    The line names it: is there such a version? Those of Bitnami moved to `bitnamilegacy` in 2025, without updates: take
    it from there for now, and the maker's own for good. A registry with logins needs `imagePullSecrets`.
- id: es.detected_runtime_environment
  contains: [detected by the Java Runtime Environment, status=11/SEGV, status=6/ABRT, status=3/QUIT]
  meaning: Its Java crashed, or another program ended it by a signal.
  advice: >-
    Is there an `hs_err_pid*.log` beside its logs? Its first lines name the cause: use the Java that comes with the
    server, and test the host's memory if it crashes at another place each time. Is there none? A tool that patches
    running Java processes does so too (log4j hotpatch): leave this one out.
- id: es.jvm_using_client_vm
  contains:
  - JVM is using the client VM
  - JVM is using the serial collector
  - when used with G1GC
  - is an early-access build
  - requires forking but is prevented
  pattern: '{ENFORCED}(?:JVM is using the (?:client VM|serial collector)|when used with G1GC|is an early-access build|requires forking but is)'
  meaning: Its Java, or an option that it is given, is one that may not run it.
  advice: >-
    Use the Java that comes with it: take JAVA_HOME and ES_JAVA_HOME (OPENSEARCH_JAVA_HOME) out of its environment. Take
    `-XX:+UseSerialGC`, `OnError` and `OnOutOfMemoryError` out of `jvm.options.d` and ES_JAVA_OPTS. Has it one
    processor? Add `-XX:+UseG1GC`. {ALL_CHECKS}.
- id: es.https_required_order_use_token_service
  contains: [HTTPS is required in order to use the token service, a PKI realm is enabled but cannot be used]
  pattern: '{ENFORCED}(?:HTTPS is required in order to use the token|a PKI realm is enabled but cannot)'
  meaning: A way to log in needs TLS, which is off.
  advice: >-
    Set `xpack.security.http.ssl.enabled: true`, with a certificate. Does nobody need it?
    `xpack.security.authc.token.enabled: false`, and take the PKI realm out. {ALL_CHECKS}.
- id: es.secure_setting_must_stored_inside
  contains: [is a secure setting and must be stored inside]
  meaning: A password is in its elasticsearch.yml, and belongs in its keystore.
  advice: >-
    Take the line out (a container: out of its environment), `elasticsearch-keystore add NAME` on each node, and start
    it.
- id: es.not_allowed_discovery_type
  contains: ['is not allowed when [discovery.type]', and use legacy role setting]
  meaning: Two of its settings exclude each other.
  advice: >-
    The line names them. `discovery.type: single-node` is for a server that stays alone: else take it out. Is it about
    roles? List all that the node has in `node.roles`, then take `node.master`, `node.data` and `node.ingest` out.
- id: es.one_settings_value_not_allowed
  contains:
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  - Exception in thread "main"
  pattern: '{BOOTING}(?P<cause>Failed to parse value \[|failed to parse setting \[|unknown role \[|No enum constant)'
  meaning: One of its settings has a value that is not allowed.
  advice: >-
    The line names it. Sizes and times need a unit (`4gb`, `30s`); roles are `master`, `data`, `ingest` and so on.
    Correct it in elasticsearch.yml, or in the container's environment, and start it.
- id: es.missing_plugin
  contains: ['Missing plugin [']
  pattern: Missing plugin \[[^\]]*\], dependency of
  meaning: A plugin needs another one that is not there.
  advice: '`elasticsearch-plugin install` the one that the line names first, of the same version, and start it.'
- id: es.atomic_move_not_supported
  contains: [atomic_move is not supported]
  meaning: The file system of its disk cannot do what it needs.
  advice: >-
    Give `path.data` a local disk with ext4 or XFS. Shares of Windows, and folders that a desktop lends to Docker, will
    not do.
- id: es.temporary_file_directory
  contains: ['Temporary file directory [']
  meaning: Its folder for temporary files is not there.
  advice: >-
    Make the one that the line names, and give it to its user, or name another in ES_TMPDIR (OPENSEARCH_TMPDIR). Does
    something clean /tmp? Leave `elasticsearch-*` out of that.
- include: jvm.main_class_missing
  advice: >-
    May its user read it? `chmod -R a+rX /usr/share/elasticsearch/lib` (opensearch); not the folder above, which can
    hold keys. Is a part missing? Install the same version again. Take CLASSPATH and JAVA_TOOL_OPTIONS out of its
    environment.
- id: es.improperly_formatted_jvm
  contains:
  - improperly formatted JVM
  - 'Unrecognized option:'
  - error parsing [
  - Improperly specified VM option
  - Could not create the Java Virtual Machine
  pattern: 'improperly formatted JVM|Unrecognized option: |\] errors? parsing \[|Improperly specified VM option|Could not create the Java Virtual'
  meaning: A line of its `jvm.options` is written wrongly.
  advice: >-
    This line, or the one above, names it. An option starts with `-`, and has a line of its own. Look in `jvm.options.d`
    and in ES_JAVA_OPTS (OPENSEARCH_JAVA_OPTS) too.
- id: es.create_container_config_error
  contains: [CreateContainerConfigError]
  meaning: Kubernetes does not find a secret, or a map of settings, that its pod names.
  advice: >-
    `kubectl describe pod` says which, and `kubectl get secret,configmap` what there is. Make it: the pod goes on by
    itself.
- id: es.node_low_resource
  contains: [The node was low on resource]
  meaning: Kubernetes evicted its pod, as the host was short of disk or memory.
  advice: >-
    The line says of what. What it writes beside its volume counts (logs, heap dumps): keep these on the volume. For
    memory set `requests` and `limits` alike. It starts again elsewhere. {KEEP_VOLUME}.
- id: es.violates_pod_security
  contains: [violates PodSecurity, against any security context constraint, vm.max_map_count]
  pattern: (?:violates PodSecurity|against any security context constraint).*(?:privileged|sysctl)|(?:setting|on) key ["']vm\.max_map_count
  meaning: Kubernetes does not let its pod raise the host's limit for memory maps.
  advice: >-
    Set `vm.max_map_count=1048576` on the hosts, in /etc/sysctl.d, and switch the chart's init container for it off
    (`sysctlInitContainer.enabled: false`; OpenSearch: `sysctlInit.enabled: false`). May nobody? `node.store.allow_mmap:
    false` will do, and is slower.
- id: es.exit_code
  contains: [status=78, with exit code 78, exited with code 78, 'exit value [es]: 78', 'exit value [ElasticSearch]: 78']
  meaning: It found its settings, or its host's limits, wrong.
  advice: >-
    Its own log says which: /var/log/elasticsearch/CLUSTER.log (opensearch), and `bdops es log FILE` explains it.
- id: es.tart_operation_timed_out
  contains: [tart operation timed out, Failed with result 'timeout']
  meaning: Systemd ended it before it was up.
  advice: >-
    `systemctl edit` its service: `[Service]` and `TimeoutStartSec=900`, and start it. It may have much to read; or it
    waits for a master: its own log says so.
- id: es.failed_map_segment_shared_object
  contains: [failed to map segment from shared object]
  pattern: '{ENFORCED}failed to map segment from shared object'
  meaning: Its folder for temporary files is mounted `noexec`.
  advice: Make a folder elsewhere that its user owns, and name it in ES_TMPDIR (OPENSEARCH_TMPDIR).
- id: es.failure_running_machine_learning_native_code
  contains: [Failure running machine learning native code]
  meaning: Its programs for machine learning do not run here.
  advice: >-
    Is /tmp mounted `noexec`? Set ES_TMPDIR to another folder. Does nobody use machine learning? `xpack.ml.enabled:
    false` on all nodes.
- id: es.multi_attach_error_volume
  contains: [Multi-Attach error for volume, FailedAttachVolume]
  resolved_by: 'Pulled '
  meaning: Its disk is still attached to another host.
  advice: >-
    Does the old pod still run? Wait until it has ended. Is its host switched off? `kubectl delete node` frees the disk.
    Not while the host may still run, only cut off: two that write to one disk destroy it. {KEEP_VOLUME}.
- id: es.failed_mount
  contains: [FailedMount, Unable to attach or mount volumes, MountVolume.SetUp failed]
  resolved_by: 'Pulled '
  meaning: Kubernetes cannot mount what its pod needs.
  advice: >-
    The line names it. Is it a secret or a config map, as for certificates? `kubectl get secret,configmap` shows whether
    it is there: make it. Is it a disk? `kubectl describe pvc`. {KEEP_VOLUME}.
- id: es.failed_scheduling
  contains:
  - FailedScheduling
  - unbound immediate PersistentVolumeClaims
  - has unbound PersistentVolumeClaims
  - volume node affinity conflict
  resolved_by: Successfully assigned
  meaning: Kubernetes finds no host for its pod.
  advice: >-
    The line says what is missing: processors, memory, a disk, or one more host, as `antiAffinity: hard` wants one for
    each pod. {KEEP_VOLUME}.
- id: es.liveness_probe_failed
  contains: [Liveness probe failed]
  min_count: 3
  meaning: Kubernetes ends it, as it answers too slowly.
  advice: >-
    Take the liveness probe out: a server that reads its data, or collects garbage, is killed by it again and again. A
    readiness probe will do.
- id: es.stack_overflow_error
  contains:
  - fatal error in thread
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StackOverflowError
  pattern: fatal error in thread{THROWN}(?P<cause>StackOverflowError)
  meaning: A request that was nested too deeply ended it.
  advice: >-
    Start it. It ends again when the request comes back: find the client that sends a very long `regexp`, `wildcard` or
    `query_string`, or a query of many levels. Later versions refuse most of these: upgrade.
- id: es.unsafe_memory_access_operation
  contains: [unsafe memory access operation]
  meaning: It could not read a file that it had open, and ended.
  advice: >-
    `dmesg -T` and `df -h` on its host: the disk fails, is full, or went away (NFS). Mend that first, then start it. Do
    others have its shards (ES_STATUS is not red)? What is damaged is then built anew from theirs.
- id: es.demo_certificates_found
  contains: [Demo certificates found]
  meaning: OpenSearch has the certificates of the demonstration, which everybody knows.
  advice: >-
    Give it certificates of your own, name them in `plugins.security.ssl` of opensearch.yml, and move the old ones
    (`kirk.pem`, `esnode.pem`, its `root-ca.pem`) out of its `config`. Only for a test:
    `plugins.security.allow_unsafe_democertificates: true`.
- id: es.jar_hell
  contains: [jar hell!, codebase property already set]
  meaning: Its program folder has files of two versions.
  advice: >-
    The line names them. Is it a plugin's file? Remove that plugin. Else delete `lib` and `modules` in its program
    folder (save first what was put there by hand; they hold no data), and install the same version over it (`apt-get
    install --reinstall`, `dnf reinstall`). Do not remove the package: its settings may go with it.
- id: es.part_program_missing_another_version
  contains:
  - fatal error in thread
  - uncaught exception in thread [main]
  - fatal exception while booting
  - NoClassDefFoundError
  - NoSuchMethodError
  pattern: '{ENDED}{THROWN}(?P<cause>(?:NoClassDef|NoSuchMethod|NoSuchField|ClassNotFound)\w+|ServiceConfigurationError(?=: Error loading SPI))'
  meaning: A part of its program is missing, or is of another version.
  advice: >-
    Was it upgraded while it ran? Start it. Does it end again? Install the package and its plugins again, all of one
    version. `com.sun.jna`: its folder for temporary files is full or `noexec` (ES_TMPDIR).
- id: es.invalid_xlog_option
  contains: [Error opening log file, Invalid -Xlog option]
  pattern: Error opening log file .*No such file
  meaning: Its folder for logs is not there.
  advice: >-
    The line names it. Make it, and give it to the service's user (`chown`). Is it gone after each restart of the host?
    Something cleans it up, or it lies in memory (tmpfs).
- id: es.configured_resource_limit_exceeded
  contains:
  - configured resource limit was exceeded
  - Failed to load environment files
  - status=203/EXEC
  - status=200/CHDIR
  - status=217/USER
  - status=226/NAMESPACE
  meaning: Systemd could not even begin to start it.
  advice: >-
    Its unit names something that is not there: a file of settings, a folder below /run, its user or its program.
    `journalctl -u SERVICE` says which, and `systemctl cat SERVICE` shows the unit.
# A shell writes that word alone.
- id: es.oom_killed
  contains: [OOMKilled, exited with code 137, with exit code 137, Killed]
  pattern: 'OOMKilled|exited with code 137|with exit code 137|^Killed *(?:"\$@".*)?$|line \d+: +\d+ Killed '
  meaning: It was killed, most often for want of memory.
  advice: >-
    Its container, or host, needs twice the memory of its heap (`-Xmx`): raise its limit, or lower the heap. Then start
    it.
- id: es.status_127
  contains: [status=127, status=3/NOTIMPLEMENTED, status=126, status=124]
  pattern: '(?:elasticsearch|opensearch|wazuh-indexer)\S*: [Mm]ain process exited.*status=(?:127|126|124|3)/'
  meaning: It ended itself after an error that it could not go on from.
  advice: >-
    Most often its heap was full: 127 and 3 are that, 126 is a request nested too deeply, 124 a failed disk. The end of
    its own log says which: `bdops es log FILE`.
- id: es.plugin_ends_start_older_template
  contains:
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  - 'b.Bootstrap '
  - b.Bootstrap]
  - multiple index templates may not match
  pattern: '{BOOTING}(?P<cause>index template \[)[^\n]*multiple index templates may not match'
  meaning: A plugin ends its start, as an older template has the pattern and the priority of the plugin's own.
  advice: >-
    The log names the old one, after `existing templates`. Save it (`GET`), then `DELETE _index_template/NAME` on a node
    that runs. None runs? Start one without that plugin (`ss4o_`: opensearch-observability) to do so, then put the
    plugin back. Do not go back to the older version. {KEEP}.
- id: es.failed_load_plugin_class
  contains: ['failed to load plugin class [']
  pattern: failed to load plugin class \[{DEEPEST}
  meaning: One of its plugins does not start.
  advice: >-
    The line names the cause: correct the plugin's settings. Is it no setting? `elasticsearch-plugin remove NAME`, then
    `install NAME` (`opensearch-plugin`), and start it.
- id: es.file_folder_needs_not_there
  contains:
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  - Exception in thread "main"
  pattern: '{BOOTING}(?P<cause>NoSuchFileException)'
  meaning: A file or folder that it needs is not there.
  advice: >-
    The line names it. Is it data, or on a mount? Mount that first, then start it. Is it a file of settings? Copy it
    from a node that runs, or install the package again.
- id: es.does_not_start_disk_nearly
  contains: [read-only-allow-delete block]
  pattern: '{BOOTING}(?P<cause>ClusterBlockException).*read-only-allow-delete block'
  meaning: It does not start, as its disk is or was nearly full.
  advice: >-
    `df -h` on its host. Move old logs and heap dumps (`*.hprof`) away, or enlarge the disk, until it is below the high
    watermark (90 %), then start it. Does it end again? A plugin writes to the blocked index at the start: take that one
    out until the block is gone (the stack names it). {KEEP}.
- id: es.unexplained_exit
  contains:
  - fatal error in thread
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  pattern: '{ENDED}{DEEPEST}'
  is_catch_all: true
  meaning: It ended with an error.
  advice: >-
    The line names the cause, or the stack below it does. Start it once more. Does it end again? Compare its version,
    its plugins, elasticsearch.yml and `elasticsearch-keystore list` with a node that runs, and look for the line in the
    issues of Elasticsearch or OpenSearch: a later patch release may mend it. Keep its data as they are.
- include: os.stopped
- id: es.did_not_exit_normally_check_logs
  contains:
  - did not exit normally - check the logs at
  - Start request repeated too quickly
  - exited unexpectedly
  - died while starting
  - status=1/FAILURE)
  - Back-off restarting failed container
  - restarting failed container=
  - 'service: Failed with result ''exit-code'''
  - exit value [es]
  - exit value [ElasticSearch]
  - not readable (yet?) after start
  - failed because the control process exited with error
  - starting java failed with [
  meaning: It ended, and these lines do not say why.
  advice: >-
    Its own log does: `bdops es log FILE`. In a container: `docker logs` (`kubectl logs --previous`) from its start on.
    SonarQube's is `logs/es.log`.

# Why one that runs is in no cluster, the surest first.
not_joining:
- include: os.disk_full
  advice: *disk_full
- id: es.now_trying_join_different_cluster
  contains: [is now trying to join a different cluster, with a different cluster uuid]
  meaning: Its disk is of another cluster than the one that it finds.
  advice: >-
    {KEEP} yet: it may be all that is left of the data. Compare `GET _cat/indices` of both clusters. Have the masters
    lost their disks? Give them the old ones back. Is it sure that nobody needs what this node holds? Then move its
    `path.data` away, and start it: it joins without these indices.
# With one name it is a node that came back before the master had dropped its old entry: that passes.
- id: es.same_id_different_node_instance
  contains: [with the same id but is a different node instance]
  pattern: can't add node \{([^}]*)\}.*found existing node \{(?!\1\}).*with the same id but
  meaning: Its disk is a copy of another node's, and both have one id.
  advice: >-
    Find out which of the two is the copy: the line names both. Stop that one, move its `path.data` away, and start it.
    Not the original's. {MOVED}.
- id: es.may_not_join_cluster
  contains:
  - may not join a cluster
  - 'version not supported:'
  - is missing required features
  - Unknown license version found
  meaning: Its version is too old, or too new, for the cluster.
  advice: >-
    Install the version that the other nodes have. After an upgrade no node of the old version can come back: upgrade it
    too.
- id: es.unknown_named_writeable
  contains: ['Unknown NamedWriteable [']
  meaning: The cluster uses a plugin, or a part of Elasticsearch, that this node does not have.
  advice: >-
    Give it the package and the plugins that the others have (`GET _cat/plugins?v`). Is it one of `-oss` or OpenSearch,
    and the others are not? It can never join them: restore a snapshot into a new cluster, and keep the old one, which
    alone has what was written since.
- id: es.unsupported_version
  contains:
  - from unsupported version
  - is incompatible with local node version
  - exception caught on transport
  - must contain OpenSearch mask
  pattern: (?:{BETWEEN_NODES}{THROWN})?(?:from unsupported version|is incompatible with local node version|must contain OpenSearch mask)
  meaning: Somebody whose version does not fit speaks to its transport port (9300).
  advice: >-
    Is it a node? Upgrade the old ones first to the last minor version of theirs (6.8, 7.17, 8.19; OpenSearch 2.19; to
    go to OpenSearch 6.8 to 7.10.2). Else it is an old Java client: no harm to the server.
- id: es.mismatched_cluster_name
  contains: [mismatched cluster name, does not match local cluster name]
  meaning: It has another `cluster.name` than the nodes that it finds.
  advice: Is it to join them? Set the same `cluster.name`. If not, take them out of its `discovery.seed_hosts`.
- id: es.followup_connection
  contains: [but followup connection, but could not connect to it at its publish address]
  needs_peers_up: true
  meaning: Another node names an address that cannot be reached from here.
  advice: >-
    Set `network.publish_host` of that node to the address by which the others reach it, and restart it. The address in
    the line is most often one inside Docker.
- id: es.could_not_connect_back_joining_node
  contains: [could not connect back to the joining node]
  meaning: The master cannot reach a node that wants to join.
  advice: >-
    The line names it, with its address. Is that the right one? Then open 9300 from the master to it: nodes speak both
    ways. Is it one inside Docker? Set `network.publish_host` on that node, and restart it.
- id: es.ensure_each_node_own_distinct_publish
  contains: [Ensure that each node has its own distinct publish address]
  meaning: Two nodes name one address as theirs.
  advice: >-
    The line names both. Set `network.publish_host` on each to its own address, which leads to no other, and restart
    them. An address of a load balancer will not do.
- id: es.failed_resolve_host
  contains: ['failed to resolve host [', '] resolving host [']
  min_count: 3
  needs_peers_up: true
  meaning: It does not find the address of a host in `discovery.seed_hosts`.
  advice: >-
    `getent hosts NAME` on its host. Correct the name or the DNS, or write addresses. Kubernetes: its headless service
    needs `publishNotReadyAddresses: true`.
- id: es.dynamic_hosts_list
  contains: [a dynamic hosts list at]
  needs_peers_up: true
  meaning: The file with the addresses of the masters is not there.
  advice: >-
    Put it where the line says, an address a line. Or take `file` out of `discovery.seed_providers`, and set
    `discovery.seed_hosts`.
- id: es.extended_key_usage_does_not_permit
  contains: [Extended key usage does not permit use for TLS client, does not permit use for TLS client authentication]
  meaning: A node's certificate is for servers alone, and each node is a client too.
  advice: >-
    Make new ones with `serverAuth` and `clientAuth`. Public CAs no longer give such: between the nodes use a CA of your
    own (`elasticsearch-certutil`). All nodes must trust that CA before the first of them gets its new certificate.
- id: es.trust_anchors_parameter_must_non_empty
  contains: [trustAnchors parameter must be non-empty]
  meaning: A truststore has no certificate of a CA in it.
  advice: >-
    `keytool -list -keystore FILE` must show a `trustedCertEntry`: `keytool -importcert -file CA -keystore FILE`. Is it
    Java's own? Use the Java that comes with the server, or install `ca-certificates-java` again.
- include: tls.hostname_mismatch
  pattern: '{BETWEEN_NODES}{THROWN}(?P<cause>No (?:subject alternative|name matching))'
  advice: >-
    Make it anew with all of them, by the CA that the nodes trust: `elasticsearch-certutil cert --ca FILE --dns NAME
    --ip ADDRESS`. Until then `xpack.security.transport.ssl.verification_mode: certificate` (OpenSearch:
    `plugins.security.ssl.transport.enforce_hostname_verification: false`) on all nodes asks for the CA alone.
- id: es.invalid_ecdh_server_key_exchange_signature
  contains: [Invalid ECDH ServerKeyExchange signature, key values mismatch]
  meaning: Its key does not belong to its certificate.
  advice: >-
    `openssl x509 -noout -pubkey -in CERTIFICATE` and `openssl pkey -pubout -in KEY` must print the same. Set both files
    of one pair, and restart that node.
- include: tls.certificate_expired
  advice: >-
    ES_CERTIFICATES shows whose; of OpenSearch `openssl x509 -noout -enddate -in FILE`. Renew it with the same CA.
    Running nodes keep the connections that they have: restart none before it has its new certificate.
- id: es.failed_establish_trust_server
  contains:
  - did not trust this server's certificate
  - failed to establish trust with server
  - Exception during establishing a SSL connection
  - exception caught on transport layer
  - send message failed
  pattern:
  - did not trust this server's certificate.*Netty4TcpChannel
  - failed to establish trust
  - '{BETWEEN_NODES}{THROWN}(?P<cause>bad_certificate|certificate_unknown|unknown_ca|PKIX path \w+ failed)'
  meaning: Nodes do not trust each other's certificates.
  advice: >-
    All nodes need certificates of one CA, and that CA in their truststore or `certificate_authorities`. To change the
    CA let all trust both first, then change the certificates one by one.
- id: es.transport_client_authentication_no_longer
  contains:
  - Transport client authentication no longer supported
  - Illegal parameter in http or transport request
  - could not securely connect to the cluster
  meaning: OpenSearch does not take a certificate for one of a node.
  advice: >-
    `plugins.security.nodes_dn` of all nodes must have the subject of each node's certificate, to the letter (patterns
    with `*` are allowed): `openssl x509 -noout -subject -nameopt RFC2253 -in FILE`. Restart them one after another.
- id: es.ssl_tls_not_enabled_node
  contains: [SSL/TLS is not enabled on this node, 'invalid internal transport message format, got (16,']
  pattern: SSL/TLS is not enabled on this node|message format, got \(16,
  meaning: Somebody with TLS speaks to its transport port (9300), which has none.
  advice: >-
    Is the address in the line a node's? Then TLS is on there, and not here. Set `xpack.security.transport.ssl`
    (OpenSearch: `plugins.security.ssl.transport`) on the one that differs as the others have it, and restart that one
    alone. Else it is a client: `https://` belongs on 9200.
- id: es.port_scan
  kind: harmless
  contains: [invalid internal transport message format, This is not a HTTP port, This is not an HTTP port]
  meaning: Somebody who is no node speaks to its transport port (9300).
  advice: No harm to the server. A client or a health check belongs on 9200, and a scanner nowhere.
- id: es.essage_not_fully_read
  contains: [essage not fully read (]
  meaning: A node of another version, or with other plugins, speaks to it.
  advice: 'Compare them: `GET _cat/nodes?v&h=name,version,jdk` and `GET _cat/plugins?v`. Give all nodes the same.'
- id: es.received_plaintext_traffic_encrypted_channel
  contains: [received plaintext traffic on an encrypted channel, not an SSL/TLS record]
  pattern: received plaintext traffic on an encrypted channel|{BETWEEN_NODES}{THROWN}not an SSL/TLS record
  meaning: Somebody without TLS speaks to its transport port (9300).
  advice: >-
    Is the address in the line a node's? Switch TLS on there as on the others. Else it is a probe or an old client,
    which does no harm: those belong on 9200.
- id: es.master_answers_connections_too_slowly
  contains: ['connectToRemoteMasterNode[', 'connection failed: [']
  pattern: '{LOOKING}{THROWN}(?P<cause>SslHandshakeTimeout|handshake timed out|handshake_timeout)'
  needs_peers_up: true
  meaning: A master answers its connections too slowly.
  advice: >-
    The line above names its address. See the load of both hosts (`GET _nodes/hot_threads`), and whether large packets
    get through: `ping -M do -s 1472 HOST`. Is there a proxy or a service mesh between the nodes? Take port 9300 out of
    it.
- id: es.nothing_answers_address_master_port
  contains: ['requesting [', 'connectToRemoteMasterNode[']
  pattern: '{LOOKING}{THROWN}(?P<cause>Connection refused)'
  needs_peers_up: true
  meaning: Nothing answers at the address of a master on port 9300.
  advice: >-
    Is the server there up? Start it: its log says why it is down. Does it run? Then it listens on another address: set
    its `network.host`. Are the addresses right? `discovery.seed_hosts` names them; those on its own host with 9301 to
    9305 it only tries, and they do no harm.
- id: es.gets_no_answer_master_port
  contains: ['connectToRemoteMasterNode[', 'connection failed: [']
  pattern: '{LOOKING}{THROWN}(?P<cause>connect_timeout|connection timed out|No route to host)'
  needs_peers_up: true
  meaning: It gets no answer from a master's port 9300.
  advice: >-
    The line names the address. Is that host up? Then a firewall, a security group or a network policy stops 9300: open
    it both ways between all nodes. Is the address an old one? Correct `discovery.seed_hosts`.
- id: es.address_names_own_leads_master
  contains: ['failed to join {', 'failed to send join request to ']
  pattern: failed to (?:join \{|send join request to )(?={CALLED_BACK}.*unexpected remote node){DEEPEST}
  needs_peers_up: true
  meaning: The address that it names as its own leads the master to another node.
  advice: >-
    The line has that address, before `handshake failed`. Does it begin with 127? Then its host name stands for
    loopback: correct /etc/hosts. Or set its `network.publish_host` to an address that leads to it alone. Then restart
    it. Its data are not to blame.
- id: es.reaches_master_cannot_connect
  contains: ['failed to join {', 'failed to send join request to ']
  pattern: failed to (?:join \{|send join request to )(?={CALLED_BACK}){DEEPEST}
  needs_peers_up: true
  meaning: It reaches the master, but the master cannot connect back to it.
  advice: >-
    Nodes speak both ways. The log has the address and port after `ConnectTransportException`: try them on the master's
    host (`nc -vz ADDRESS PORT`), and open the firewall from the master to this node. Is the address wrong, or one
    inside Docker? Set `network.publish_host` on this node, and restart it.
- id: es.handshake_failed_unexpected_remote_node
  contains: [handshake failed. unexpected remote node]
  min_count: 2
  needs_peers_up: true
  meaning: The address that another node names as its own leads to a different one.
  advice: >-
    The line names the node that was wanted, its address, and who answered. Just after a restart of that node it passes.
    Else set `network.publish_host` of each to an address that leads to it alone, and restart them one by one: those
    inside Docker (172.17.0.2) are the same on each host.
# Before version 7 nodes with one id each take another for the master, and no line names the id as the cause.
- id: es.not_master_join_request
  contains: [not master for join request]
  needs_peers_up: true
  meaning: The node that it takes for the master is none.
  advice: >-
    It passes with an election. Does it stay, and were machines or disks copied? Then nodes have one id: compare `GET
    _nodes/_local?filter_path=nodes.*.name` of each. Stop the copies, move their `path.data` away, and start them. Not
    the original's. {MOVED}. Do the ids differ? Then too few masters reach each other:
    `discovery.zen.minimum_master_nodes`, port 9300.
- id: es.failed_validate_incoming_join
  contains: ['failed to join {', 'failed to send join request to ', failed to validate incoming join]
  pattern: failed to (?:join \{|send join request to |validate incoming join){DEEPEST}
  needs_peers_up: true
  meaning: A master does not take it into the cluster.
  advice: >-
    The line names the cause, and the log of that master may say more. Compare its version and plugins with other nodes.
    Does the master answer too late? See its load, and the network between the two.
- id: es.does_not_match_bootstrap_requirements
  contains: [does not match bootstrap requirements]
  needs_peers_up: true
  meaning: It is not one of the nodes that are to found the new cluster.
  advice: >-
    Right for all but the first masters. Is no master elected? Then the names in `cluster.initial_master_nodes` are not
    the `node.name` of the masters, to the letter.
- id: es.disk_empty_finds_no_cluster
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}yet, this node has not previously joined.*nodes\] is empty on this node'
  needs_peers_up: true
  meaning: Its disk is empty, and it finds no cluster.
  advice: >-
    Is there a cluster? Set `discovery.seed_hosts` to its masters, and open 9300. Had it data before? Its disk is not
    mounted. Only for a new cluster set `cluster.initial_master_nodes` (OpenSearch 2: `initial_cluster_manager_nodes`),
    alike on all masters, and take it out once there is a master.
- id: es.waits_all_first_masters_found
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}yet, this node has not previously joined.*this node must discover'
  needs_peers_up: true
  meaning: It waits for all first masters, to found a new cluster.
  advice: >-
    The names in `cluster.initial_master_nodes` must be the `node.name` of the masters, to the letter; start them all,
    with 9300 open between them. Is there a cluster already? Take the setting out: it belongs to new ones alone.
- id: es.waits_for_election
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}yet: have discovered'
  needs_peers_up: true
  meaning: It is no master itself, and waits for one to be elected.
  advice: >-
    The logs of the masters say why they elect none: look there. Have they one (`GET _cat/master`)? Then set
    `discovery.seed_hosts` of this node to them, and open 9300.
- id: es.somebody_ran_elasticsearch_node_detach
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}yet and this node was detached'
  needs_peers_up: true
  meaning: Somebody ran `elasticsearch-node detach-cluster` on it, and it finds no master to join.
  advice: >-
    It elects none itself. Set `discovery.seed_hosts` to the masters of the cluster that it is to join, and open 9300.
    {KEEP}.
- id: es.became_master_only_now_may
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}or elected yet.*this node was not master-eligible the last time'
  needs_peers_up: true
  meaning: It became a master only now, and may not elect one alone.
  advice: >-
    Start the old masters with their disks. Are these gone for good? Restore a snapshot into a new cluster. {SINCE}, and
    `elasticsearch-node unsafe-bootstrap` can lose data.
- id: es.finds_enough_masters_they_elect
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}or elected yet, an election requires.*(?:possible quorum|which is a quorum)'
  needs_peers_up: true
  meaning: It finds enough masters, and they elect none.
  advice: >-
    Look at the logs of the masters named. Do they reach each other at the addresses after `have discovered`? `curl
    ADDRESS:9300` from each answers `This is not an HTTP port`. Is an address in another network (Docker Swarm, a second
    card)? Set `network.publish_host` of that node, and restart it. Else open 9300 both ways. If they do, one may be
    slow or hang: look for slow disks and long garbage collections, and at `GET _nodes/_local/hot_threads` of each. Keep
    their data as they are.
- id: es.looks_other_masters_own_host
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}or elected yet, an election requires.*using \[(?:127\.0\.[01]\.1|\[::1\]|\[0:0:0:0:0:0:0:1\]):\d+(?:, (?:127\.0\.[01]\.1|\[::1\]|\[0:0:0:0:0:0:0:1\]):\d+)*\] from hosts providers and \[(?:(?!\}, \{).)*\] from last-known'
  needs_peers_up: true
  meaning: It looks for other masters on its own host alone.
  advice: >-
    Are they on other hosts? Then set `discovery.seed_hosts` of this node to all masters, and restart it: it does not
    find them, even when they run. Is it the only one left? Then a master was taken out with its vote: start that one
    again with its old disk. {KEEP}.
- id: es.too_few_masters_there_elect
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}or elected yet, an election requires'
  needs_peers_up: true
  meaning: Too few masters are there to elect one.
  advice: >-
    Start the other master-eligible nodes with their old disks: new ones have no vote. Are they up? Open 9300 between
    all. {ONE_POD}. `unsafe-bootstrap` can lose data: only when their disks are gone for good.
- id: es.not_enough_master_nodes
  contains: [not enough master nodes discovered, 'not enough master nodes (has [']
  pattern: not enough master nodes (?:discovered|\(has).*but needed \[
  needs_peers_up: true
  meaning: It finds fewer masters than it asks for.
  advice: >-
    The end of the line says how many it needs. Right is more than half of the masters: 2 of 3, 3 of 5. Then start the
    others, and open 9300 between them. Is it more? Correct `discovery.zen.minimum_master_nodes` in elasticsearch.yml of
    all masters, and restart this one.
- id: es.no_master
  contains:
  - master not discovered
  - cluster-manager not discovered
  - not enough master nodes discovered
  - while waiting for initial discovery state
  needs_peers_up: true
  meaning: It finds no master.
  advice: >-
    Is one elected? `GET _cat/master` on the masters. If so, set `discovery.seed_hosts` (before 7
    `discovery.zen.ping.unicast.hosts`) to them, and open 9300. If not, start the masters that are down.
- id: es.waits_for_master
  contains: [Wait for cluster to be available]
  needs_peers_up: true
  meaning: OpenSearch waits until there is a master.
  advice: 'Start the other masters: more than half must be there. {ONE_POD}.'
- id: es.no_users
  contains:
  - OpenSearch Security not initialized
  - you may need to run securityadmin
  - no such index [.opendistro_security]
  - No data for actiongroups while
  - No data for config while
  - No data for internalusers while
  - No data for roles while
  min_count: 3
  needs_peers_up: true
  meaning: OpenSearch's users are not loaded yet, so nobody can log in.
  advice: >-
    First there must be a master, and the index `.opendistro_security` with its shard. A new cluster: `securityadmin.sh
    -cd CONFIG_FOLDER` with the admin certificate. Had it users before? Do not: that overwrites them with those of the
    files. `-backup FOLDER` saves them.

# What keeps a shard from its node.
shards:
- id: es.maximum_sequence_number
  contains: ['Maximum sequence number [']
  pattern: (?:IndexShardRestoreFailedException|recovery_source\[snapshot recovery){THROWN}(?P<cause>Maximum sequence number \[)
  meaning: A snapshot of Elasticsearch 6 does not fit into this version, though it should.
  advice: 'Restore it into a cluster of the last 7 (7.17), and take a snapshot there: that one can be restored here.'
- id: es.sync_id_number_docs_differ
  contains: [with sync id but number of docs differ]
  meaning: A replica does not have what its primary has, though both are marked as equal.
  advice: >-
    `POST INDEX/_flush?force=true`, then `bdops es reroute retry-failed`. Does it fail again? Take a snapshot of the
    index first, as only the primary is left meanwhile. Then set `index.number_of_replicas` to 0 and back: the copies
    are made anew.
- id: es.translog_already_closed
  contains: [translog is already closed]
  pattern: recovery/start_recovery\]{THROWN}(?P<cause>translog is already closed)
  meaning: A replica cannot be built, as its primary has closed its translog.
  advice: >-
    Once, while a node stops, it does no harm. Else look at the node of the primary: its disk was full, or fails (`df
    -h`, `dmesg -T`). Mend that. Does it go on? `POST INDEX/_close`, then `_open`: nobody can use the index meanwhile.
    Then `bdops es reroute retry-failed`. The primary may be the only copy: delete no file of its translog.
- id: es.does_not_match_global_checkpoint
  contains: [does not match global checkpoint]
  meaning: A shard does not start as long as its index is closed.
  advice: >-
    `POST INDEX/_open`: nothing is lost, but the index was closed before all that was written was saved, and only an
    open one does that. Close it again when ES_STATUS is green.
- id: es.concurrent_modification_index
  contains:
  - concurrent modification of the index-N
  - has been disabled to prevent
  - contents of the repository do not match its
  - Failed to load repository data generation
  - Resetting repository generation tracker
  meaning: Somebody else writes to a repository of its snapshots.
  advice: >-
    Most often a second cluster has it too: register it there with `readonly=true`, or give that one another place. Then
    register it here again: `bdops es repository register NAME`, and take a snapshot. Delete no files in it.
- id: es.rejected_execution_primary_shard
  contains: [rejected execution on primary shard]
  pattern: rejected execution on primary shard.*(?:Stale Replicas|lagging behind)
  min_count: 3
  meaning: A shard takes no writes, as its replicas or its remote store do not keep up.
  advice: >-
    `GET _cat/segment_replication?v` names the slow copies: look at the disk of their nodes and the network to them, or
    to the remote store. Let clients try again after a 429.
- id: es.segment_replication_failed
  contains: [Segment Replication failed, 'Replication failed, timing data']
  min_count: 3
  meaning: A replica could not copy what its primary has written.
  advice: >-
    It tries again, and is made anew if need be. Does the index stay yellow? See ES_UNASSIGNED_SHARDS, and the log of
    that node for what came before. Newer versions of OpenSearch have mended several faults of it.
- id: es.should_exist
  contains: ['should exist, but doesn''t', no segments* file found, failed to fetch index version after copying]
  meaning: The files of a shard are missing on its disk.
  advice: >-
    Are all disks of the node mounted, each at its place (`path.data`)? Did its disk fill up? Make room first. Is there
    another copy? The cluster makes a new one from it. If not, bring back the old disk, or restore the index from a
    snapshot. Delete nothing before. {SINCE}, in all shards of the index.
- id: es.under_name
  contains:
  - under name
  - Unknown TokenFilter type [
  - Unknown Tokenizer type [
  - Unknown Analyzer type [
  - Unknown CharFilter type [
  - failed to find analyzer type [
  - 'failed to find global '
  - Unknown filter type [
  - Unknown tokenizer type [
  - Unknown analyzer type [
  - Unknown char_filter type [
  pattern: failed to find (?:tokenizer|filter|char_filter|analyzer|global)|Unknown (?:[Tt]ok\w+|[Aa]nalyzer|CharFilter|char_filter|filter) type
  meaning: An index needs a plugin for its texts that a node does not have.
  advice: >-
    The line names what is missing (`icu`: `analysis-icu`; `phonetic`: `analysis-phonetic`). `GET _cat/plugins?v` shows
    which nodes lack it: `elasticsearch-plugin install NAME` there, and restart them one after another. Then `bdops es
    reroute retry-failed`.
- id: es.exceeded_maximum_number_retries
  contains: [has exceeded the maximum number of retries]
  meaning: A shard was tried five times on its node, and is tried no more.
  advice: See ES_UNASSIGNED_SHARDS for what failed, and mend that. Then `bdops es reroute retry-failed`.
- id: es.since_older_than_primary_version
  contains: [since this is older than the primary version]
  meaning: Copies wait until more nodes have the new version.
  advice: >-
    Go on with the upgrade: yellow is right until two nodes have the new version. Does an operator of Kubernetes wait
    for green? Take a snapshot, set `number_of_replicas: 0` for the index that is yellow, and put it back when the next
    node is upgraded.
- id: es.path_file_not_readable
  contains:
  - '_path: file not readable'
  - '_path: files must be UTF-8'
  - Could not load hunspell dictionary
  - IOException while reading
  pattern: '_path: file not readable|_path: files must be UTF-8|Could not load hunspell|IOException while reading \w+_path: /'
  meaning: An index needs a file of synonyms or a dictionary (such as stop words) that a node cannot read.
  advice: >-
    The line names it. Put the same file into the `config` folder of each node, in UTF-8. Then `bdops es reroute
    retry-failed`.
- id: es.copy_primary_shard_existed
  contains: [copy of the primary shard existed but can no longer be found]
  meaning: No node has a copy of a shard any more.
  advice: >-
    Start the node that had it, with its old disk: that brings all back. Is the disk gone for good? Restore the index
    from a snapshot. {SINCE}, in all shards of the index. Only without one: `bdops es reroute allocate-empty` gives the
    data up.
- id: es.copies_shard_either_stale_corrupt
  contains: [copies of the shard are either stale or corrupt]
  meaning: Of a shard only old or damaged copies are left.
  advice: >-
    Start the nodes that are down: one of them has the newest copy. Is it gone for good? Restore the index from a
    snapshot. {SINCE}, in all shards of the index. `bdops es reroute allocate-stale` loses what was written since the
    old copy fell behind, in that shard alone.
- id: es.copy_shard_already_allocated_node
  contains: [copy of this shard is already allocated to this node, on which a copy of the shard already exists]
  meaning: An index wants more copies than there are nodes for.
  advice: >-
    Is a node down? Start it. Else add one, or `PUT INDEX/_settings` with a lower `index.number_of_replicas`: 0 for a
    single node.
- id: es.there_too_many_copies_shard_allocated
  contains: [there are too many copies of the shard allocated to nodes with attribute]
  meaning: The zones of the cluster leave no node for a copy.
  advice: >-
    Are the nodes of one zone down? Start them. Does a node lack the attribute that the line names, or is it misspelt
    there? Correct its elasticsearch.yml, and restart it. `bdops es why INDEX` shows the rule for each node.
- id: es.node_does_not_match_index_setting
  contains:
  - node does not match index setting [
  - node does not match cluster setting [
  - node matches index setting [
  - node matches cluster setting [
  meaning: A rule about nodes keeps a shard off them.
  advice: >-
    The line names the setting. Is a node being emptied, or does the index belong on other nodes? Then it is right. Is
    it left over? `bdops es undrain NODE` takes back what a drain set; else set it to `null` (`PUT INDEX/_settings`,
    `PUT _cluster/settings`).
- id: es.allocated_node_index
  contains: ['allocated to this node for index [', 'allocated to this node, cluster setting [']
  pattern: too many shards \[\d+\] allocated to this node
  meaning: A node has as many shards of an index as it may.
  advice: >-
    The line names the setting (`total_shards_per_node`): raise it, or set it to `null`. It must leave room for all
    copies when a node is down.
- id: es.allocations_allowed
  contains: [allocations are allowed due to, allocations are forbidden due to]
  meaning: Somebody switched off that shards get a node.
  advice: >-
    Is an upgrade or a restart under way? It is switched on again then. Else `PUT _cluster/settings` with
    `cluster.routing.allocation.enable: null` (an index: `index.routing.allocation.enable`).
- id: es.node_above_low_watermark
  contains: [the node is above the low watermark, the node is above the high watermark, bring the node above the]
  meaning: Disks are too full for one more copy.
  advice: >-
    See ES_DISK: delete old indices that nobody needs, or add disks or nodes. The copies come by themselves then.
    {LOST}.
- id: es.shards_partially_mounted_indices
  contains: [shards of partially mounted indices cannot be allocated]
  meaning: No node has room set aside for indices that are mounted from snapshots.
  advice: >-
    Add a node with the role `data_frozen` alone: it sets most of its disk aside by itself. Has a frozen node other
    roles too? Set `xpack.searchable.snapshot.shared_cache.size` on it, and restart it. From Elasticsearch 8 on a node
    without that role does not start with this setting.
- id: es.failed_build_synonyms
  contains: [failed to build synonyms, Invalid synonym rule at line]
  meaning: A line in the synonyms of an index is written wrongly.
  advice: >-
    The line below names it. Correct it (a file on all nodes alike), then `bdops es reroute retry-failed`. `lenient:
    true` in the filter skips bad lines.
- id: es.failed_update_mapping
  contains: [failed to update mapping]
  pattern: (?:shard failed|failing shard|failed shard).*failed to update mapping
  meaning: A node cannot take the mapping of an index, so shards that move there or start there fail.
  advice: >-
    Stop no node that has a copy of it: it may not start again. The line names the field. Does the node lack a plugin
    that the others have (`GET _cat/plugins?v`)? Else `POST _reindex` to a new index with a correct mapping.
- id: es.shard_mounted_restored_index
  contains: [SnapshotMissingException]
  pattern: (?:RecoveryFailedException|failing shard \[){THROWN}(?P<cause>SnapshotMissingException)
  meaning: A shard of a mounted or restored index cannot start or move, as its snapshot is gone.
  advice: >-
    A mounted index has its data in that snapshot alone: stop no node that still serves it. Does the repository point to
    the right place (`GET _snapshot`)? Else bring the snapshot back from a copy of the repository, or mount another.
- id: es.failed_create_index
  contains: ['] failed to create index']
  pattern: WARN.*\] failed to create index{DEEPEST}
  meaning: An index cannot be opened on a node.
  advice: >-
    The line names the cause. Most often the node lacks a plugin or a file that the others have: `GET _cat/plugins?v`.
    Then `bdops es reroute retry-failed`.
- id: es.allocation_not_permitted_any_nodes
  contains: [allocation is not permitted to any of the nodes, index has a preference for tiers]
  meaning: The rules for shards leave no node for one.
  advice: >-
    `bdops es why INDEX` says which rule it is, node by node. Is it a tier (`data_hot`, `data_warm`)? Add that role to a
    node, or set `index.routing.allocation.include._tier_preference` to a tier that there is.
- id: es.recovery_failed
  contains: [RecoveryFailedException, recovery/]
  pattern: (?:Recovery failed from|RecoveryFailedException){THROWN}(?P<cause>(?:ReceiveTimeoutTransport|NodeDisconnected|NodeNotConnected|ConnectTransport)Exception.*recovery/)
  meaning: A copy of a shard could not be built, as the two nodes lost each other.
  advice: >-
    The line names the node that did not answer: see its load, disk and heap, and the network between the two. Do very
    many copies start at once? Put `cluster.routing.allocation.node_concurrent_recoveries` back to 2. Then `bdops es
    reroute retry-failed`.

# What one that serves suffers or refuses, the worst first.
running:
- include: os.conntrack_full
- include: jvm.full_gc
- id: es.creating_index_cause
  contains: ['] creating index, cause [']
  pattern: \[(?:read_+me\w*|please_?read|how_to_(?:recover|restore)\w*|[\w.-]+-meow)\] creating index
  meaning: Somebody from outside deletes indices, and leaves a demand for money.
  advice: >-
    Close port 9200 to the outside at once, and switch logins on. Pay nothing: the data are not kept. Restore them from
    a snapshot, after its repository was looked at too.
- id: es.unhealthy
  contains: [this node is unhealthy, 'health check of [']
  pattern: this node is unhealthy|health check of \[[^]]*\] failed
  meaning: It cannot write to its disk, and leaves the cluster.
  advice: >-
    `dmesg -T`, `df -h` and `df -i` on its host: the disk is full, read-only or dying. The cluster makes new copies
    elsewhere. {KEEP}.
- id: es.received_cluster_state_different_master
  contains: [received a cluster state from a different master, which is also master but]
  meaning: Two parts of the cluster have a master each.
  advice: >-
    Both take writes, and one half will lose its own. Stop the clients. Find out which half has the newer data, and save
    what only the other one has: by a snapshot, or copies of `path.data`. Set `discovery.zen.minimum_master_nodes` to
    more than half of the masters (2 of 3) on all of them, then restart the nodes of that other half.
- id: es.minimum_master_nodes
  contains: [minimum_master_nodes]
  pattern: minimum_master_nodes\S* is too low
  meaning: Two masters may be elected at once, as the setting against it is too low.
  advice: >-
    `PUT _cluster/settings` with `discovery.zen.minimum_master_nodes`: more than half of the masters, 2 of 3, and the
    same in elasticsearch.yml. Are there only two? Add a third, or the loss of one stops the cluster. Elasticsearch 7
    and later do it themselves.
- id: es.deposed
  contains: [cluster-manager for term, master for term, failed to commit cluster state version]
  pattern: no longer (?:master|cluster-manager) for term|failed to commit cluster state version
  min_count: 5
  meaning: Masters are elected, and lose the others again before they have done anything.
  advice: >-
    Look for what slows them down: their disks (`writing cluster state took`), long garbage collections, the network
    between them. Very many indices do so too (ES_SHARD_LIMIT): the next election begins before the winner has told the
    others. Then set `cluster.election.initial_timeout: 2s` in the settings file of each master, and restart them one by
    one with their disks. Three masters are enough, and more disturb each other: take none out while none is elected.
- id: es.flood_stage_disk_watermark
  contains: [flood stage disk watermark, 'flood-stage watermark [']
  pattern: flood.stage (?:disk )?watermark \[.*exceeded on
  meaning: A disk is nearly full, and its indices take no writes.
  advice: >-
    Delete indices that nobody needs (`DELETE /INDEX`), or add disks or nodes. {LOST}. {KEEP}. The block ends by itself;
    before Elasticsearch 7.4: `PUT _all/_settings` with `index.blocks.read_only_allow_delete: null`.
- id: es.high_disk_watermark
  contains: ['high disk watermark [', insufficient disk space available to execute them]
  meaning: A disk is rather full, and shards leave it.
  advice: >-
    See ES_DISK. Delete old indices that nobody needs, or add disks or nodes, before it reaches the flood stage: then
    writes stop. {LOST}.
- id: es.local_checksum_ok
  contains: [local checksum OK]
  meaning: A file of a shard was damaged on its way to another node.
  advice: >-
    The copy that it came from is whole. Look at the node that the line names: its memory (`dmesg -T`, a memory test),
    its disk and its network card. Until you know, `bdops es drain NODE` keeps shards off it.
- id: es.loading_dictionary
  contains: [exception while loading dictionary]
  pattern: exception while loading dictionary{DEEPEST}
  meaning: A dictionary for words cannot be loaded.
  advice: >-
    Each node needs the same files below `config/hunspell/LANGUAGE`: one `.aff` and one or more `.dic`, all readable for
    the server's user. Then restart the nodes one after another.
- id: es.failed_create_shard
  contains: [failed to create shard, not all required shards of index]
  pattern: failed to create shard.*(?:IndexNotFound|no such index)|not all required shards of index
  meaning: A shrink, split or clone does not find its source on the node.
  advice: >-
    The line names the source: keep it. For a shrink set its `index.routing.allocation.require._name` to one node, and
    wait until that has a copy of each shard. Then `bdops es reroute retry-failed`. If the source is deleted, only a
    snapshot has the data.
- id: es.restore_failed
  contains: [RestoreFailedException, failed to restore snapshot]
  meaning: A shard could not be restored from a snapshot.
  advice: >-
    The end of the line says why. `NoSuchFile`: do all nodes see the same folder (`POST _snapshot/REPOSITORY/_verify`)?
    `Corrupt`: use an older snapshot. `FileAlreadyExists`: the first failure in the log of that node names the cause. It
    is given up after five tries: if nobody has written to the index since, delete it, and restore it again. Else
    restore it under another name. Without a good snapshot keep it, for its other shards. Is it mounted from the
    snapshot? Delete nothing: `bdops es reroute retry-failed`.
- id: es.translog_corrupted
  contains:
  - TranslogCorruptedException
  - CorruptIndexException
  - TruncatedTranslogException
  - already exists but has corrupted content
  - translog has a lower generation
  - /translog/translog-
  - /translog/translog.ckp
  - read past EOF
  - Corrupted file detected
  - Remote file corruption on node
  - translog_corrupted_exception
  - corrupt_index_exception
  - checksum failed (hardware problem?)
  pattern:
  - '(?<!restore failed\]; nested: )(?:TranslogCorrupted|CorruptIndex|TruncatedTranslog)Exception'
  - but has corrupted content
  - read past EOF
  - (?:translog_corrupted|corrupt_index)_exception
  - (?<!CorruptIndexException\[)checksum failed \(hardware
  - Corrupted file detected
  - Remote file corruption on node
  - translog has a lower generation
  - NoSuchFileException\S* ?\S*/translog/translog(?!-\d{15})[-.]
  meaning: A copy of a shard is damaged on its disk.
  advice: >-
    Have the disk checked (`dmesg -T`). Is there another copy? The cluster makes a new one from it. If not, restore the
    index from a snapshot. {SINCE}, in all shards of the index. `elasticsearch-shard remove-corrupted-data` loses
    documents: the last resort.
- include: os.disk_failed
  also_contains: [Structure needs cleaning, Remote I/O error]
  advice: >-
    `dmesg -T` on its host names the disk: keep it. Do others have the shards (ES_STATUS is not red)? `bdops es drain
    NODE`, and change the disk when no shard is on it.
- include: os.system_file_limit
- include: os.too_many_open_files
  advice: 'No data is lost: {MORE_FILES}. Too many small shards use them up too: see ES_SHARD_LIMIT.'
- id: es.knn_vector_fields_rejected_circuit_breaker
  contains: [knn vector fields is rejected as circuit breaker triggered]
  meaning: Documents with vectors are refused, as a node has no memory left for these.
  advice: >-
    It passes when there is room again. See ES_READ_ONLY_BLOCK: `GET _plugins/_knn/stats` shows which node. Clients must
    send again what was refused.
# It would take less than 10 MB, and no other request holds 100 MB.
- id: es.heap_full_refuses_whatever_asked
  contains: ['Data too large, data for']
  pattern: 'Data too large, data for(?!.*\brequest=\d{9}).*new bytes reserved: \[\d{1,7}/'
  min_count: 3
  meaning: Its heap is full, and it refuses whatever it is asked for.
  advice: >-
    No request is to blame. See ES_HEAP and ES_SHARD_LIMIT: it needs more heap (`-Xms` and `-Xmx`: half of the memory,
    at most 30 GiB), or fewer shards. Until then copies of shards fail too. Do not raise `indices.breaker.*`: without
    that limit it ends with an OutOfMemoryError.
- id: es.would_larger_than_configured_breaker
  contains: ['Data too large, data for', would be larger than configured breaker]
  min_count: 3
  meaning: It refuses requests, as they would fill its heap.
  advice: >-
    Look for large aggregations and bulk requests of more than 15 MB; ES_HEAP shows which nodes. Do not raise
    `indices.breaker.*`: without that limit it ends with an OutOfMemoryError.
- id: es.environment_not_locked
  contains: [environment is not locked, changed by an external force]
  meaning: Files below its `path.data` were deleted or changed while it ran.
  advice: >-
    It takes no new copy of a shard until it is restarted. Find out who does so: a clean-up, a backup, a second
    container on the volume. Then `bdops es restart NODE`, which asks first whether others have its shards.
    {SHARED_DISK}.
- id: es.gc_old
  contains: ['[gc][old][']
  pattern: WARN.*\[gc\]\[old\]\[.*duration \[
  meaning: It stood still for a long garbage collection, and may have left the cluster for it.
  advice: '{SMALL_HEAP}.'
- id: es.overhead_spent
  contains: ['overhead, spent [', '[gc][young][', attempting to trigger G1GC due to high heap usage]
  pattern: WARN.*(?:overhead, spent \[|\[gc\]\[young\]\[.*duration \[)|attempting to trigger G1GC due
  min_count: 5
  meaning: It stands still for its garbage collection.
  advice: '{SMALL_HEAP}.'
- id: es.failed_apply_updated_cluster_state
  contains:
  - failed to apply updated cluster state in [
  - failed to execute cluster state applier in [
  - failed to notify ClusterStateApplier
  - failed to notify ClusterStateListener
  - failed to apply cluster settings
  - failed to apply settings
  - failed to apply mappings
  - failed to refresh-mapping in cluster state
  pattern: failed to (?:(?:apply updated cluster state|execute cluster state applier) in \[|notify ClusterState\w+|apply (?:(?:cluster )?settings|mappings)|refresh-mapping in cluster state){DEEPEST}
  meaning: A node cannot take over a change of the cluster.
  advice: >-
    The line names the cause. Compare its version and its plugins with the others (`GET _cat/nodes?v&h=name,version`,
    `GET _cat/plugins?v`): all need the same. Look at its disk. Then `bdops es restart NODE`.
- id: es.high_resource_consumption
  contains: [due to high resource consumption, AdmissionController limit reached]
  pattern: (?<!\[monitor_only mode\] )cancelling task \[.*due to high resource consumption|AdmissionController limit reached
  min_count: 3
  meaning: OpenSearch ends searches and refuses requests, as they take too much of a node.
  advice: >-
    It protects itself: do not switch that off. Look for the searches that are too large, and see ES_HEAP and
    ES_HOT_SPOT. Let clients try again after a 429.
- id: es.because_jna_not_available
  contains:
  - because JNA is not available
  - unable to load JNA native support library
  - JNA not found. native methods
  - unable to link C library
  - Unable to load native provider
  meaning: It cannot use parts of its host, as its folder for temporary files is `noexec` or full.
  advice: >-
    If it starts at all, it has no locked memory and no guards. Name a folder that its user owns, on a disk that is not
    mounted `noexec`, in ES_TMPDIR (OPENSEARCH_TMPDIR), and restart it.
- id: es.rejected_execution_coordinating_operation
  contains:
  - rejected execution of coordinating operation
  - rejected execution of primary operation
  - rejected execution of replica operation
  min_count: 3
  meaning: It refuses writes, as more of them are under way than its heap may hold.
  advice: >-
    A tenth of the heap is for them. Let clients send at most 10 MB at once, fewer at a time, and try again after a 429.
    Is one node slow (ES_HOT_SPOT)? Then the others wait for it.
- id: es.refuses_searches_too_many_them
  contains: [queue capacity =, '(queue capacity ']
  pattern:
  - '[Rr]ejected.*[/\[]search(?:_\w+)?, queue capacity ='
  - '[Rr]ejected.*\(queue capacity \d+\) on \S*\.search\.'
  min_count: 3
  meaning: It refuses searches, as too many of them wait.
  advice: >-
    ES_QUEUES shows where, and `GET _nodes/NODE/hot_threads` what is slow. Let clients search fewer shards, and less
    often, or add nodes and replicas. A longer queue helps nobody.
- id: es.refuses_requests_queue_full
  contains: [queue capacity =, '(queue capacity ']
  pattern: '[Rr]ejected.*queue capacity (?:=|\d)'
  min_count: 3
  meaning: It refuses requests, as its queue is full.
  advice: >-
    ES_QUEUES shows which. Let clients send fewer and larger bulk requests, and try again after a 429. A longer queue
    helps nobody.
- id: es.lagging_cluster_state_version
  contains: [is lagging at cluster state version, followers check retry count exceeded, 'failed to ping, tried [']
  pattern:
  - is lagging at cluster state version
  - followers check retry count exceeded
  - node[_-]failed.*failed to ping, tried \[
  meaning: A node was too slow for the master, and was taken out of the cluster.
  advice: >-
    Look at the log of the node that the line names: long garbage collections, a slow disk, a paused machine or a
    network that drops connections. Longer timeouts only hide it.
- id: es.umber_documents_index
  contains: [umber of documents in the index can]
  pattern: umber of documents in the index can(?:not|'t) exceed
  meaning: A shard has as many documents as one can hold.
  advice: >-
    It takes no more: write to a new index (`POST ALIAS/_rollover`), with more shards in the template, and let a policy
    do so at 50 GB. Deleted and nested documents count too: `POST INDEX/_forcemerge?only_expunge_deletes=true` frees
    some.
- id: es.could_not_lock_memory_so
  contains: [Unable to lock JVM Memory]
  meaning: It could not lock its memory, so its host may write that to the disk.
  advice: >-
    `free -m` on its host: is more memory free than swap in use? Then switch swap off (`swapoff -a`, and in /etc/fstab):
    that is enough. Or `systemctl edit` its service: `[Service]` and `LimitMEMLOCK=infinity`.
- id: es.index_writer_closed
  contains: [this IndexWriter is closed, already closed by tragic event]
  meaning: A shard closed itself after an error that it could not go on from.
  advice: >-
    The error that came first stands above it, or below as `Caused by`: a full or broken disk, or too little memory.
    Mend that, then `bdops es reroute retry-failed`.
- id: es.failed_write_global_state
  contains:
  - failed to write global state
  - failed to write index state
  - Exception occurred when storing new meta data
  - cannot write incremental state
  pattern: (?:failed to write (?:global|index) state|Exception occurred when storing new meta data|cannot write incremental state){DEEPEST}
  meaning: It cannot write down what it knows of the cluster.
  advice: 'Look at its disk: `df -h`, `df -i`, `dmesg -T`, and who owns `path.data`. {KEEP}.'
- id: es.uploading_new_segments_remote_segment_store
  contains: [Exception while uploading new segments to the remote segment store]
  pattern: Exception while uploading new segments to the remote segment store{DEEPEST}
  min_count: 3
  meaning: OpenSearch cannot copy its data to the remote store.
  advice: >-
    The line names the cause. `GET _remotestore/stats/INDEX` shows how far behind it is. Look at the store, and whether
    all nodes reach it: writes are refused when it lasts.
- id: es.going_initiate_auto_pause
  contains:
  - Going to initiate auto-pause of
  - Encountered exception while auto-pausing
  - Retention lease renewal has been failing
  - Moving replication[
  - Retention lease renewal failed
  - Restore of shard from remote cluster repository failed permanently
  - Not retrying restore shard for
  - Exiting index replication task
  - Failed to start replication for
  - Setup checks failed while triggering replication
  meaning: OpenSearch no longer copies an index of another cluster.
  advice: >-
    `GET _plugins/_replication/INDEX/_status` names the cause: mend it, then `POST _plugins/_replication/INDEX/_resume`
    with `{}`. Was it paused for more than 12 hours? Then it must be made anew: `_stop` it, delete the copy, and start
    it. Do that only while the other cluster has the whole index.
- id: es.replication_index
  contains: ['{replication:index:']
  pattern: \{replication:index:[^}]*\} already exist
  meaning: Something is left of an older copy of an index of another cluster.
  advice: >-
    `POST _plugins/_replication/INDEX/_stop` with `{}` takes it away. Then start the copy anew. Is there an index of
    that name? It is in the way: delete it only if the other cluster has all that is in it.
- id: es.sure_configured_remote_cluster_credentials
  contains:
  - sure you have configured remote cluster credentials
  - expected API key type of [cross_cluster]
  - requires channel profile to be [_remote_cluster]
  meaning: Another cluster does not take the key with which this one calls it.
  advice: >-
    Make a key there (`POST _security/cross_cluster/api_key`). Here, on each node: `elasticsearch-keystore add
    cluster.remote.NAME.credentials`, then `POST _nodes/reload_secure_settings`. Its address there has port 9443, not
    9300.
- id: es.error_reloading_watcher
  contains:
  - error reloading watcher
  - error starting watcher
  - not starting watcher, upgrade API run required
  - missing watcher index templates
  pattern: (?:error (?:reloading|starting) watcher|not starting watcher, upgrade API|missing watcher index templates){DEEPEST}
  meaning: Its watches do not run.
  advice: >-
    `GET _watcher/stats` shows the state, and `GET _cat/shards/.watches*` whether their index is whole: mend that first
    (ES_STATUS), then `POST _watcher/_start`. After an upgrade use the Upgrade Assistant of Kibana.
- id: es.error_processing_operator_settings
  contains: [Error processing operator settings, Error processing state change request for]
  pattern: (?:Error processing operator settings|Error processing state change request for){DEEPEST}
  meaning: The settings in its `operator/settings.json` are refused.
  advice: >-
    `operator/settings.json` below its `config` folder is wrong, and the old settings stay. Does ECK write it? `kubectl
    describe stackconfigpolicy` names the cause.
- id: es.failed_execute_watch
  contains: ['failed to execute watch [', 'failed to execute action [', '] input for watch [']
  pattern: failed to execute (?:(?:watch|action) \[|\[\w+\] input for watch){DEEPEST}
  meaning: A watch does not do its work.
  advice: >-
    The line names the cause. Is it mail? `elasticsearch-keystore add
    xpack.notification.email.account.NAME.smtp.secure_password`, and `POST _nodes/reload_secure_settings`; Google wants
    an app password there. `GET .watcher-history*/_search` has more.
- id: es.monitor_run_failed
  contains:
  - Monitor run failed for monitor
  - Failed running Document-level-monitor
  - Error loading alerts for monitor
  - Failed to run percolate search for
  - Workflow run failed for workflow
  - Error executing workflow delegate monitor
  - Unexpected error running
  - Failed to start Document-level-monitor
  - No nodes eligible for fanout
  pattern: (?:Monitor run failed for monitor|Failed running Document-level-monitor|Error loading alerts for monitor|Failed to run percolate search for){DEEPEST}|Workflow run failed for workflow|Error executing workflow delegate monitor|Unexpected error running (?:monitor|workflow)|Failed to start Document-level-monitor|No nodes eligible for fanout
  meaning: OpenSearch could not run one of its monitors.
  advice: >-
    The line names the cause: an index that is gone, or who made it may not read that any more. Save the monitor again
    as somebody who may.
- id: es.because_no_suitable_nodes_found
  contains:
  - because no suitable nodes were found
  - no ML nodes with sufficient capacity
  - No eligible node found to execute this request
  meaning: No node can take a job of machine learning.
  advice: >-
    The line says why. Elasticsearch: a node with the role `ml` and more memory, or a lower `model_memory_limit` of the
    job. OpenSearch: a node with the role `ml`. `plugins.ml_commons.only_run_on_ml_node: false` lets nodes with data do
    it too, which takes memory from them.
- id: es.failed_deploy_model
  contains:
  - Failed to deploy model
  - deploy model failed on all nodes
  - Failed to retrieve model
  - Failed to download model
  - Failed to register model
  - Failed to auto reload model
  pattern: (?:Failed to (?:deploy|retrieve|download|register|auto reload) model|deploy model failed on all nodes){DEEPEST}
  meaning: OpenSearch cannot load a model for machine learning.
  advice: >-
    The line names the cause, or `GET _plugins/_ml/tasks/TASK`. `UnsatisfiedLinkError`, or a host that is not found: its
    nodes must reach the internet once, for the libraries. Too little memory: models are outside the heap, so leave half
    of the host free. Then `POST _plugins/_ml/models/ID/_deploy`.
- id: es.sending_notification_failed
  contains:
  - Sending notification failed
  - Failed to send snapshot management
  - Failed to publish error notification
  - Failed to create default notification channel
  - Failed to send notification
  pattern: (?:Sending notification failed|Failed to (?:send snapshot management|publish error notification|create default notification channel|send notification)){DEEPEST}
  meaning: OpenSearch cannot send its notifications.
  advice: >-
    The line names the cause. `GET _plugins/_notifications/configs` lists the channels: try one in OpenSearch Dashboards
    by "Send test message". Each node must reach that address. Right after a start it passes.
- id: es.process_stopped_unexpectedly
  contains: [process stopped unexpectedly, Failed to connect to autodetect for job, Failed to launch autodetect for job]
  meaning: A job of machine learning has ended.
  advice: >-
    `dmesg -T | grep -i kill` on its host: was it killed for want of memory? Then `POST
    _ml/anomaly_detectors/JOB/_close?force=true`, and open the job and its datafeed again. What it learnt since it last
    saved its model is lost.
- id: es.status_changed_hard_limit
  contains: [status changed to hard_limit]
  meaning: A job of machine learning has used up its memory, and leaves things out.
  advice: >-
    Close it, raise its `model_memory_limit` (`POST _ml/anomaly_detectors/JOB/_update`), and open it again. Has a field
    very many values? Leave it out of the job.
- id: es.memory_circuit_breaker_open
  contains: [Memory Circuit Breaker is open, Disk Circuit Breaker is open, Native Memory Circuit Breaker]
  meaning: OpenSearch runs no models, as a node is short of memory or disk.
  advice: >-
    See ES_HEAP and ES_DISK: it wants 15% of the heap, and 5 GB of disk, to be free. Unload models that nobody uses
    (`POST _plugins/_ml/models/ID/_undeploy`), or give them nodes of their own, with the role `ml`.
- id: es.enrich_coordination_queue_capacity
  contains: [enrich coordination queue at capacity]
  meaning: Documents are refused, as `enrich` in a pipeline is too slow for them.
  advice: >-
    Let clients send fewer at a time, and try again. `GET _enrich/_stats` shows the queue. More `ingest` nodes help, or
    a higher `enrich.coordinator_proxy.queue_capacity` in elasticsearch.yml.
- id: es.copy_shard_missed_write_made
  contains: ['] on replica [']
  pattern: failed to perform \S+ on replica{DEEPEST}
  meaning: A copy of a shard missed a write, and is made anew.
  advice: >-
    The line names the cause, and the node: was it restarted then? It passes. Else look at that node: its disk, its
    heap, and whether it left the cluster.
- id: es.fetching_cluster_state_auto_follow_pattern
  contains: [fetching cluster state for auto follow pattern, Failed to assign auto follow task]
  pattern: (?:fetching cluster state for auto follow pattern|Failed to assign auto follow task){DEEPEST}
  meaning: Indices cannot be copied from another cluster by their pattern.
  advice: >-
    `GET _remote/info`: is that cluster connected? May the user who made the rule still read there? Elasticsearch: `GET
    _ccr/stats`; OpenSearch: `GET _plugins/_replication/autofollow_stats`.
- id: es.error_creating_alert_finding_indices
  contains:
  - Error creating alert/finding indices
  - Error creating ISM history index
  - Error creating comments indices
  - Error trying to create
  - Failed to create or update the ism history
  - failed to index indexMetaData History
  - roll over failed
  - Failed to update config index
  - Error setting up alerts and findings
  pattern: Error creating (?:alert/finding indices|ISM history index|comments indices){DEEPEST}|Error trying to create <?\.|Failed to create or update the ism history|failed to index indexMetaData History|roll over failed\.$|Failed to update config index (?:schema|mapping)|Error setting up alerts and findings indices
  meaning: OpenSearch cannot keep its alerts, or the history of its policies.
  advice: >-
    The line names the cause: most often ES_SHARD_LIMIT, or a full disk (ES_DISK). Mend that. Alerts are only kept again
    after a restart of the elected master: `GET _cat/master`, then `bdops es restart NODE`.
- id: es.failed_sync_translog
  contains:
  - failed to sync translog
  - failed to flush
  - Failed to perform engine refresh
  - failed to roll translog generation
  - failed to write indexing buffer
  - failed to read latest segment infos
  - could not lock IndexWriter
  - failed to load shard path
  - Failed to recover shard path
  - failed to build store metadata
  - error while listing local files
  - failed to run task org.
  pattern: (?:failed to (?:sync translog|flush (?:index|after merge|shard)|roll translog generation|write indexing buffer|read latest segment|load shard path|build store metadata|run task org\.\w+\.index)|Failed to (?:perform engine refresh|recover shard path)|could not lock IndexWriter|error while listing local files){DEEPEST}
  meaning: A shard cannot write or read its files.
  advice: >-
    The line names the cause. Does it come again? `df -h` and `dmesg -T` on its host: a full or failing disk. Right
    before a shard is closed or moved it does no harm.
- id: es.recovering_closed
  contains: [recovering as closed]
  pattern: failed - recovering as closed{DEEPEST}
  meaning: An index could not be opened at the start, and is closed now.
  advice: >-
    The line names the cause: most often a plugin that this version lacks, or a mapping that it no longer takes. Mend
    that, then `POST INDEX/_open`. Its data are there.
- id: es.error_updating_template
  contains:
  - Error updating template [
  - Error deleting template [
  - error adding index template
  - error adding lifecycle policy
  - Templates are still reported as out of date
  pattern: (?:Error (?:updating|deleting) template \[|error adding (?:index template|lifecycle policy)|Templates are still reported as out){DEEPEST}
  meaning: A template that comes with the server could not be written.
  advice: >-
    It tries again. Does it last? See ES_PENDING_TASKS, ES_DISK and ES_MASTER. Do nodes of two versions run? Finish the
    upgrade.
# It says so at each stop too, which is no error.
- id: es.native_controller_process_stopped
  contains: [Native controller process has stopped]
  pattern: ERROR.*Native controller process has stopped
  meaning: Its program for machine learning has ended.
  advice: >-
    `dmesg -T | grep -i kill` on its host: was it killed for want of memory? Jobs for machine learning go on after a
    restart of the node: `bdops es restart NODE`. Nothing else needs it.
- id: es.error_unable_create_file
  contains:
  - 'ERROR Unable to create file '
  - unable to create manager for [
  - Null object returned for RollingFile
  - Could not define attribute view on path
  meaning: It cannot write its own log.
  advice: >-
    The line names the file. Give its folder back to the service's user (`chown -R`): somebody may have started it as
    root. Is the disk full (`df -h`)?
- id: es.shard_follow_task_encounter_non_retryable
  contains: [shard follow task encounter non-retryable error]
  pattern: shard follow task encounter non-retryable error{DEEPEST}
  meaning: A copy of an index of another cluster is no longer kept up to date.
  advice: >-
    The line names the cause: mend it. Then `POST INDEX/_ccr/pause_follow` and `POST INDEX/_ccr/resume_follow`: it does
    not go on by itself. `GET _ccr/stats` shows others.
- id: es.cluster_name_mismatch_expected
  contains: [cluster name mismatch expected]
  meaning: The addresses of another cluster lead to two clusters.
  advice: 'The line names both. Correct `cluster.remote.NAME.seeds`: all of them must be nodes of one cluster.'
- id: es.unicast_hosts_txt
  contains: [unicast_hosts.txt]
  pattern: failed to read file \[.*unicast_hosts\.txt
  meaning: The file with the addresses of other masters cannot be read.
  advice: 'Give it to the server''s user, one address a line. Operators and plugins write it: does theirs run?'
- id: es.unable_open_any_connections_remote_cluster
  contains:
  - Unable to open any connections to remote cluster
  - failed to connect to remote clusters
  - failed to update remote cluster connection
  - Remote clusters initialization failed
  - 'No node available for cluster:'
  - fetching nodes from external cluster [
  - failed to connect to new remote cluster
  min_count: 3
  meaning: It does not reach another cluster that it is to search or to copy.
  advice: >-
    `GET _remote/info` shows its address. Is that cluster up? Open its port 9300 to all nodes here (9443 with API keys),
    with a CA that both trust. Behind a load balancer set `mode: proxy`.
- id: es.transport_disconnected
  contains: [transport disconnected, 'reason: disconnected']
  pattern: 'node[_-](?:failed|left).*(?:transport disconnected|reason: disconnected)'
  min_count: 3
  meaning: A node left the cluster, as its connection broke.
  advice: >-
    The line names it. Was it restarted then? It passes. Else see the end of its own log, and `dmesg -T` there: was it
    killed? Has it run on? Then the network drops connections, as a firewall does with idle ones. Does it join and leave
    every few seconds? That may be a race in the master, which OpenSearch 2.18 mends: stop the node for a minute.
- id: es.consecutive_checks
  contains: ['failed to ping, tried [', 'consecutive checks of the ', '] failed, restarting discovery']
  pattern:
  - master.left.*failed to ping, tried \[
  - (?:master|cluster-manager) node \[.*\] failed, restarting discovery
  - consecutive checks of the (?:master|cluster-manager) node.*unsuccessful
  needs_peers_up: true
  meaning: It heard nothing of the master any more, and left the cluster.
  advice: >-
    Was the master restarted then? It passes. Else look in both logs for long garbage collections, and at the network
    between them.
- id: es.failed_process_cluster_event
  contains: [failed to process cluster event (, pending task queue has been nonempty for]
  min_count: 3
  meaning: The master does not get to a change in time.
  advice: 'See ES_PENDING_TASKS: what its queue is full of, and whether one change hangs.'
- id: es.connection_pool_shut_down
  contains: [Connection pool shut down]
  pattern: (?:AmazonClientException|amazon_client_exception|SdkClientException).*Connection pool shut down
  meaning: Its client for S3 has shut down, and it reaches no repository there.
  advice: >-
    Some versions do so with the role of a service account (IRSA). Restart the node: `bdops es restart NODE`. If it
    comes back, upgrade.
- id: es.lock_already_held
  contains: ['lock already held for [']
  pattern: lock already held for \[[^\]]*\] with age \[\d{7,}ms\]
  min_count: 3
  meaning: A node does not get the old copy of a shard closed, and cannot open it again.
  advice: >-
    Only its restart helps: `bdops es restart NODE`, which asks first whether others have its shards. Then `bdops es
    reroute retry-failed`. Delete no files.
- id: es.shard_lock_obtain_failed
  contains:
  - ShardLockObtainFailedException
  - 'LockObtainFailedException: Can''t lock shard'
  - failed to obtain in-memory shard lock
  - failed to lock all shards for index
  - still pending deletes present for shards
  - no shard lock for pending delete
  - Repeated attempts to acquire shardLock
  min_count: 3
  meaning: A shard is still closing on a node that is to open or delete it.
  advice: >-
    It passes. Does the copy stay unassigned? `bdops es reroute retry-failed`. Does it last for hours? `bdops es restart
    NODE`. Delete no files.
- id: es.action_would_add
  contains: ['this action would add [']
  pattern: this action would add \[.*shards open
  meaning: The cluster has as many shards as it may, and makes no new index.
  advice: >-
    See ES_SHARD_LIMIT: delete or shrink old indices, and let new ones grow larger. Delete only those that nobody needs.
    {LOST}. To gain time, raise `cluster.max_shards_per_node` a little by `PUT _cluster/settings`.
- id: es.limit_total_fields
  contains: ['Limit of total fields [']
  meaning: An index refuses documents with still more fields.
  advice: >-
    See ES_FIELDS. Somebody writes data as field names: map that part as `flattened` (OpenSearch: `flat_object`), or
    with `dynamic: false`. A higher limit costs all masters memory.
- id: es.snapshot_progress
  contains: [snapshot_in_progress_exception, SnapshotInProgressException, indices that are being snapshotted]
  meaning: An index is not deleted or closed, as a snapshot of it is being taken.
  advice: >-
    Nothing is wrong: delete it again when that snapshot is over (ES_SNAPSHOT_RUNNING tells of one that hangs). Let what
    cleans up run at another hour than the snapshots.
- id: es.concurrent_snapshot_execution
  contains:
  - ConcurrentSnapshotExecutionException
  - concurrent_snapshot_execution_exception
  - because a snapshot is in state
  meaning: It refuses something with snapshots, as another one is being taken, deleted or restored.
  advice: >-
    Try again later, and let the schedules not meet. `GET _cluster/state?filter_path=snapshot*,restore` shows what is at
    work, and since when. Does it hang for hours? See ES_SNAPSHOT_RUNNING.
- id: es.auto_import_cluster_state
  contains: [auto import to cluster state]
  meaning: Its disk has an index that the cluster did not know, and the cluster takes it in.
  advice: >-
    Was the index deleted while this node was away? Delete it again. Have the masters lost their disks? Then it may be
    all that is left of the data: keep it.
- id: es.imported_dangling_index
  contains: [be imported as a dangling index, 'dangled index [']
  meaning: Its disk has an index that the cluster does not know, and another one has its name.
  advice: >-
    Did the masters lose their disks, or were two clusters joined? Then it may be all that is left of the data. {KEEP},
    and see `GET _dangling` (from 7.9 on). Was it deleted, and made anew? Then it does no harm.
# 6.8 and 7.6.2 can count scrolls wrongly (`SearchService.openScrollContexts`), and no statistic shows that count.
- id: es.trying_create_too_many
  contains: ['Trying to create too many ']
  pattern: Trying to create too many (?:scroll|search|PIT)
  meaning: It keeps as many searches open as it may, and refuses more.
  advice: >-
    See ES_SEARCH_CONTEXTS: find the program that opens scrolls and does not close them. Are few open while it still
    refuses? Before Elasticsearch 7.7 a node can miscount them: restart it, and upgrade.
- id: es.match_any_locations_specified_path_repo
  contains:
  - match any of the locations specified by path.repo
  - start with a repository path specified by
  - repository paths specified by the path
  - the repository location is missing, it should point to
  meaning: A folder for snapshots is not allowed in `path.repo`.
  advice: >-
    Put it into `path.repo` of all nodes that hold data or may be master, mount the same share there, and `bdops es
    restart`.
- id: es.shard_index_security
  contains:
  - shard for the index [.security
  - security index is unavailable
  - failed to retrieve password hash for reserved
  min_count: 3
  needs_peers_up: true
  meaning: Nobody can log in, as the index with the users has no primary.
  advice: >-
    Within a minute after a start it passes. Else see ES_STATUS: start the node that has the shard of `.security-7`. To
    get in meanwhile: `elasticsearch-users useradd NAME -r superuser` on one node, and log in there; `userdel NAME` when
    it is over. Reset no passwords: they are not wrong.
- id: es.terminated_realm
  contains:
  - was terminated by realm
  - Authentication finally failed for
  - unable to authenticate user [
  - failed to authenticate user [
  - Password authentication failed for
  min_count: 3
  meaning: Somebody logs in with a wrong password.
  advice: >-
    The line names the user: correct the password in that program (Kibana, Beats, Logstash). Does nobody know it?
    Elasticsearch 8 makes a new one: `elasticsearch-reset-password -u USER`. All programs of that user need it then.

# What does not fail, and takes long.
slow:
- id: es.disk_slow
  contains: [above the warn threshold of]
  pattern: (?:health check of \[[^]]*\]|writing (?:full |incremental )?cluster state) {TOO_LONG}
  min_count: 3
  meaning: Its disk is slow.
  advice: >-
    `iostat -x 5` on its host: what else uses the disk? Masters need a fast disk of their own: with a slow one all
    changes wait, and the node may leave the cluster.
- id: es.now_throttling_indexing
  contains: [now throttling indexing]
  min_count: 3
  meaning: A shard is written to faster than its disk can merge, so writes are slowed down.
  advice: >-
    It passes when there is less to write. Does it last? `iostat -x 5` on its host; then `index.refresh_interval: 30s`,
    more shards on more nodes in the template, or faster disks.
- id: es.hung_task_timeout_secs
  contains: [hung_task_timeout_secs, blocked for more than 120 seconds]
  meaning: Its host waits for a disk that does not answer.
  advice: >-
    `dmesg -T` on its host says which process waited, and since when. Is it a virtual machine, or a disk over the
    network? Then look at the storage below. Else test the disk (`smartctl -a`).
- id: es.which_over
  contains: [above the warn threshold of, '], which is over [', '], which exceeds the warn threshold of [']
  pattern: (?:cluster state (?:applier|update) task .*{TOO_LONG}|{TOO_LONG} .*, to |took \[.*, which exceeds the warn threshold of)
  min_count: 3
  meaning: It takes long to make, or to take over, a change of the cluster.
  advice: >-
    See ES_PENDING_TASKS and ES_SHARD_LIMIT: very many indices, shards or fields make each change slow. Is it one node
    alone? See its disk and heap.
- id: es.still_waiting
  contains:
  - is still waiting for {
  - timed out waiting for all nodes to process published state
  - failed for the following nodes
  - dropping pending state [
  - error sending cluster state
  pattern: publication of cluster state version .* is still waiting for|process published state|publishing cluster state with version \S+ failed for the following|dropping pending state \[|error sending cluster state
  meaning: The master waits for a node that takes its changes slowly, or has died.
  advice: >-
    The line names the node. Did its host die? The master takes it out after half a minute, and goes on. Else look at
    its disk, its heap and the network to it.
- id: es.retention_lease_id
  contains: ['retention lease with ID [', no longer available for replicating]
  pattern:
  - retention lease with ID \[(?:[^\]]*-following-|replication:)
  - no longer available for replicating
  meaning: An index that follows one of another cluster was behind too long, and misses what was written.
  advice: >-
    See ES_FOLLOWERS: pause it, and resume it. Does it stop again? Then make it anew, as long as the other cluster has
    the whole index. That one keeps what was not read for 12 hours: `index.soft_deletes.retention_lease.period` there
    lengthens that, and takes room.
- id: es.failed_connect
  contains:
  - failed to connect to {
  - failed to connect to node {
  - failed to reconnect to node
  - '] Node not connected'
  - connect_transport_exception
  pattern: failed to connect to (?:node )?\{.* \(tried \[|failed to reconnect to node|\] Node not connected|connect_transport_exception
  min_count: 3
  meaning: It does not reach another node of the cluster.
  advice: >-
    The line names it. Was it restarted, perhaps with a new address? Then this passes within minutes. Else `bdops es
    check` says whether it is up: look at its log, and whether port 9300 is open from this host.
- id: es.no_activity_after
  contains: ['no activity after [']
  meaning: A copy of a shard was being built, and nothing came for half an hour.
  advice: >-
    The line names both nodes: look at the network between them (firewalls that drop idle connections), and at their
    disks and heap. Then `bdops es reroute retry-failed`.
- id: es.cluster_info_update_job
  contains:
  - ClusterInfoUpdateJob
  - refreshing cluster info failed
  - Unable to retrieve node FS stats
  - failed to retrieve stats for node
  - failed to retrieve shard stats from node
  - timed out when collecting data
  - failed to list shard stores on node
  - ': failed to list shard for'
  min_count: 3
  meaning: The master asks nodes for their disks and shards, and gets no answer in time.
  advice: >-
    `GET _cat/nodes?v`: which has the highest load? See ES_HOT_SPOT, ES_HEAP and ES_SHARD_LIMIT. Right after a restart
    it passes. As long as it lasts, shards may go to a disk that is full.
- id: es.active_did_not_make_progress_preceding
  contains: [above the warn threshold of, active but did not make progress in the preceding]
  pattern: active but did not make progress|(?:handling (?:request|inbound transport message)|sending transport message|execution of) \[.*{TOO_LONG}
  min_count: 3
  meaning: It is too busy to handle what it is sent.
  advice: >-
    `GET _nodes/hot_threads` shows with what. See ES_HOT_SPOT and ES_HEAP, and whether its host has too few processors
    or swaps (`vmstat 5`).
- id: es.receive_timeout_transport
  contains:
  - ReceiveTimeoutTransportException
  - receive_timeout_transport_exception
  - Received response for a request that has timed out
  - Transport response handler not found of id [
  min_count: 3
  meaning: A node answers too slowly.
  advice: The line names it. Look at its load and disk (ES_HOT_SPOT), its heap (ES_HEAP), and the network to it.
- id: es.delaying_initial_state_recovery
  contains: ['delaying initial state recovery for [']
  meaning: It waits for more nodes before it opens its indices.
  advice: >-
    Start the other nodes: it goes on as soon as they are there, or when the time in the line is over. Has the cluster
    fewer now? Correct `gateway.expected_data_nodes` in elasticsearch.yml.
- id: es.took_millis
  contains: ['took_millis[', elasticsearch.slowlog.took]
  min_count: 3
  meaning: Searches or writes take longer than its slow log allows.
  advice: >-
    The line names the index and what was asked. Is it one kind of search? Make that cheaper: a shorter time, no leading
    `*`, fewer groups. Is it all? See ES_HOT_SPOT and ES_HEAP, and the disks.
- id: es.ssl_handshake_timeout
  contains: [SslHandshakeTimeoutException, handshake timed out after]
  min_count: 3
  meaning: Somebody begins a connection with TLS, and does not finish in time.
  advice: >-
    Is the address in the line a node's, or do all clients suffer? Then one side is too busy, or the network loses
    packets: see ES_HOT_SPOT. Is it a load balancer that only tries the port? No harm.
- id: es.search_timeout
  contains: [SearchTimeoutException, search_timeout_exception]
  meaning: A search is ended, as it takes longer than it may.
  advice: >-
    See which it is, and make it cheaper, or let it take longer: `timeout` in the search, or
    `search.default_search_timeout` for all.
- id: es.reopened_transport_connection_node
  contains: [reopened transport connection to node, '] closed by remote']
  pattern: reopened transport connection to node|transport connection to \[.*\] closed by remote
  min_count: 3
  meaning: Connections between nodes break, and are made anew.
  advice: >-
    Was that node restarted then? It passes. Else a firewall drops idle connections: let it keep them, or set
    `net.ipv4.tcp_keepalive_time=300` on the hosts.
- id: es.then_failed_publish_updated_cluster_state
  contains: [and then failed to publish updated cluster state, failed to publish updated cluster state in]
  min_count: 3
  meaning: A change of the cluster did not get to enough nodes.
  advice: >-
    The master tries again, or another one is elected (`GET _cat/master`). Again and again? Look at the disks of the
    masters, and at the network between them.
- id: es.absolute_clock_which_above_warn_threshold
  contains: [on absolute clock which is above the warn threshold, absolute clock went backwards]
  min_count: 3
  meaning: Its whole machine stood still, or its clock jumped.
  advice: Look at the virtual machine's host (snapshots, moves, too little CPU), at swap, and at `chronyc tracking`.

# What goes wrong with snapshots and where they are kept, the cause before what came of it.
snapshots:
- include: object_store.bucket_missing
  contains:
  - NoSuchBucket
  - specified bucket does not exist
  - ContainerNotFound
  - specified container does not exist
  - specified account does not exist
  - Bucket [
  pattern: NoSuchBucket|specified (?:bucket|container|account) does not exist|ContainerNotFound|Bucket \[[^\]]*\] does not exist
  advice: >-
    The server makes none. Make it, or correct its name, its region and the client's `endpoint`: `bdops es repository
    list`, then `register` it again.
- id: es.authorization_header_malformed
  contains:
  - AuthorizationHeaderMalformed
  - must be addressed using the specified endpoint
  - PermanentRedirect
  - header is malformed; the region
  - specified temporary endpoint
  - bucket is in this region
  meaning: The bucket for its snapshots is in another region.
  advice: >-
    Set `s3.client.default.endpoint: s3.REGION.amazonaws.com` in elasticsearch.yml, or `s3.client.default.region`, on
    all nodes, and `bdops es restart`.
- id: es.object_lock_parameters
  contains: [with Object Lock parameters]
  meaning: The bucket for its snapshots locks what is written to it.
  advice: >-
    A repository must replace and delete its own files. Register one in a bucket without Object Lock, and take a
    snapshot there. To keep backups from being changed, copy the repository to the locked bucket while nothing writes to
    it.
- id: es.error_code_kms
  contains: ['Error Code: KMS.', 'perform: kms:']
  meaning: It cannot use the key that encrypts the bucket of its snapshots.
  advice: >-
    The key must be enabled, and the account of the nodes needs `kms:GenerateDataKey` and `kms:Decrypt` for it. Keep
    that key: no snapshot can be read without it.
- id: es.invalid_object_state
  contains: [InvalidObjectState, Glacier storage class is not supported, for the object's storage class]
  meaning: Somebody moved files of its snapshots to a store that answers only after hours.
  advice: >-
    Take the rule out of the bucket that moves them (Glacier), and bring them back to the standard class. Snapshots need
    all their files at any time.
- id: es.specified_key_does_not_exist
  contains:
  - specified key does not exist
  - NoSuchKey
  - BlobNotFound
  - specified blob does not exist
  - Blob object [
  - blob object [
  pattern: specified (?:key|blob) does not exist|NoSuchKey|BlobNotFound|[Bb]lob object \[[^\]]*\] not found
  meaning: Files are missing in a repository of its snapshots.
  advice: >-
    Does a rule of the bucket, or a clean-up, delete old ones? Switch it off: snapshots share files, so new ones are
    hurt too. Register a new, empty repository, and take a snapshot there now. Keep the old one: what is whole in it can
    be restored.
- id: es.header_provided_implies_functionality
  contains: [A header you provided implies functionality, XAmzContentSHA256Mismatch, MissingContentMD5]
  meaning: The store of its snapshots does not know all of S3 that this version uses.
  advice: >-
    Upgrade the store (MinIO, Ceph). Was the server just upgraded? Its notes on `repository-s3` name settings for older
    stores. Until then take snapshots into a shared folder.
- include: object_store.throttled
  also_contains: [SlowDown, ServerBusy]
  advice: >-
    It tries again. Does a snapshot fail for it? Let the schedules not meet, and set `max_snapshot_bytes_per_sec` of the
    repository lower. A store of your own: look at its disks.
- id: es.request_time_too_skewed
  contains: [RequestTimeTooSkewed, difference between the request time and the current time]
  meaning: Its clock and that of the store of its snapshots differ.
  advice: '`chronyc tracking` on its host: let it ask a time server.'
- id: es.does_not_storage
  contains:
  - does not have storage.
  - AuthorizationPermissionMismatch
  - AuthorizationFailure
  - Server failed to authenticate the request
  meaning: Google or Azure does not let it into the store of its snapshots.
  advice: >-
    Google: give the account in `gcs.client.default.credentials_file` the role `Storage Object Admin` for the bucket.
    Azure: is `azure.client.default.key` of the account in the line, and do its network rules let the nodes in? Put it
    into the keystore of each node, `POST _nodes/reload_secure_settings`, and `bdops es snapshot verify`.
- id: es.expired_token
  contains: [ExpiredToken, The provided token has expired]
  meaning: The credentials for its snapshots have run out.
  advice: >-
    Are they of a session? Those last for hours: give it a key that stays, or the role of its machine. Then `POST
    _nodes/reload_secure_settings`.
- id: es.index_shard_snapshot_failed
  contains: [IndexShardSnapshotFailedException, failed to create blob container]
  pattern: (?:IndexShardSnapshotFailedException|failed to create blob container){THROWN}(?:AccessDeniedException|Permission denied)
  meaning: A node may not write to the folder of its snapshots.
  advice: >-
    Is the share mounted on that node (`findmnt -T FOLDER`)? If not, mount it, and change no owner. With NFS only the
    number of the user counts (`id elasticsearch`): it must be the same on all nodes, and own the folder. Does one
    differ? Stop that node, change the number, and `chown` its data, log and config folders before it starts again. Then
    `bdops es snapshot verify`.
- id: es.primary_shard_not_allocated
  contains: [primary shard is not allocated, primary shard hasn't been started yet]
  meaning: A snapshot lacks a shard, as that had no primary then.
  advice: 'See ES_STATUS: mend what is red, and take another one. What there is of the others can be restored.'
- id: es.which_higher_than_version_node
  contains:
  - which is higher than the version of this node
  - because it cannot be upgraded
  - cannot restore incompatible snapshot
  meaning: A snapshot is of a newer version, or of one that is too old.
  advice: >-
    Newer: restore it into a cluster of that version or a later one. Too old: restore it with a version between,
    reindex, and take a new one. Elasticsearch 8.3 and later can mount old ones to read them, with an Enterprise
    licence.
- id: es.readonly_repository
  contains: [in a readonly repository, from a readonly repository, repository is readonly, on readonly repository]
  meaning: It may only read this repository of snapshots.
  advice: >-
    That is right where another cluster writes to it: take and delete snapshots there. Is there none? Register it again
    without `readonly`.
- id: es.trying_modify_unregister_repository
  contains: [trying to modify or unregister repository]
  meaning: A repository of snapshots cannot be changed or taken away, as it is in use.
  advice: >-
    Wait until its snapshots and restores are over (`GET _snapshot/_status`). Are indices mounted from it (`restored-`
    or `partial-` in `GET _cat/indices?v`)? It has the only copy of their data: keep it as it is. Does nobody need these
    indices? Delete them first. Their data go with the repository.
- id: es.repository_missing
  contains: [repository_missing_exception, RepositoryMissingException]
  meaning: Somebody asks for a repository of snapshots that is not registered.
  advice: >-
    `bdops es repository list` shows which are. A new cluster does not know the old ones: `bdops es repository
    register`, with `readonly=true` as long as another one writes there. Is it listed? Then a node could not set it up
    at its start: `failed to create repository` in its log says why. Mend that, and restart the node.
- id: es.invalid_snapshot_name
  contains: ['Invalid snapshot name [']
  pattern: Invalid snapshot name \[[^\]]*\], (?:must|cannot)
  meaning: A snapshot's name is not one that is allowed.
  advice: 'Use lower-case letters, digits, `-`, `_` and `.`, and no spaces. With a date: `<nightly-{now/d}>`.'
- id: es.hdfs_snapshot_restore
  contains:
  - hdfs snapshot/restore
  - HDFS Repository does not support
  - Cannot create HDFS repository for uri
  - Could not locate keytab at
  pattern: (?:hdfs snapshot/restore|HDFS Repository does not support|Cannot create HDFS repository for uri|Could not locate keytab at){DEEPEST}
  meaning: HDFS as a place for snapshots is not set up rightly.
  advice: >-
    `uri` is `hdfs://NAMENODE:8020/`, and the folder goes into `path`. With Kerberos: `security.principal` in its
    settings, and `repository-hdfs/krb5.keytab` and `krb5.conf` in the `config` folder of each node.
- id: es.error_during_snapshot_retention_task
  contains: [for retention, error during snapshot retention task]
  pattern: (?:failed to delete snapshot \[[^\]]*\] for retention|error during snapshot retention task){DEEPEST}
  meaning: Old snapshots are not deleted as their policy wants.
  advice: >-
    The line names the cause. May it delete there (S3: `s3:DeleteObject`)? `GET _slm/policy` shows the schedules: let it
    not run while snapshots are taken. By hand: `bdops es snapshot prune`. What only the old ones have is lost with
    them.
- id: es.could_not_find_readable_index
  contains: [Could not find a readable index-N]
  meaning: A repository of snapshots has lost the list of one shard's files.
  advice: >-
    That index fails there each time. Register a new repository in an empty place, and back up there. Keep the old one,
    and delete no files in it: `bdops es snapshot drill` shows what it can still restore.
- id: es.repository_data_snapshots_content
  contains: [RepositoryData.snapshotsToXContent, Detected a corrupted repository]
  pattern: NullPointerException[^\n]*\n[^\n]*RepositoryData\.snapshotsToXContent|Detected a corrupted repository
  meaning: The list of snapshots in a repository is damaged, as when two clusters write there.
  advice: >-
    Another try fails too. Let one cluster write, and all others register it with `readonly=true`. Register a new
    repository in an empty place, and back up there. Keep the old one, and delete no files in it.
- id: es.cannot_seek_backwards_pos
  contains: [cannot seek backwards (pos=-]
  pattern: (?:failed to (?:snapshot shard|create snapshot)|IndexShardSnapshotFailedException){THROWN}(?P<cause>cannot seek backwards \(pos=-)
  meaning: A file of a snapshot is empty, or cut short.
  advice: >-
    Was the repository's disk full, or its mount broken? Mend that. Then register a new repository in an empty place,
    and back up there. Keep the old one, and delete no files in it.
- id: es.kms_not_configured
  contains: [KMS is not configured, Server side encryption specified]
  meaning: The store of its snapshots cannot encrypt as the repository asks.
  advice: >-
    Set up the store's keys, or ask for no encryption by `PUT _snapshot/NAME`: `server_side_encryption: false`. In
    OpenSearch 3 it is `server_side_encryption_type: bucket_default`; 3.8 asks for encryption unless that is set.
- id: es.xml_responses_sax_parser_list
  contains: [XmlResponsesSaxParser$List]
  pattern: XML document [^\n]*XmlResponsesSaxParser\$List
  meaning: What the store of its snapshots answers is no list of a bucket.
  advice: >-
    `GET _snapshot/NAME`: `bucket` must be the bare name, with a folder in `base_path`, and `endpoint` the store's API,
    without the bucket. Are they right? Then a proxy may cut the answer short.
- id: es.cannot_read_snapshot_file
  contains:
  - cannot read snapshot file
  - failed to read metadata for index
  - could not read repository data from index blob
  - Unexpected exception when loading repository data
  pattern: (?:cannot read snapshot file|failed to read metadata for index|could not read repository data from index blob|Unexpected exception when loading repository data){DEEPEST}
  meaning: A repository of snapshots cannot be read.
  advice: >-
    The line names the cause. Does each node reach the store, and may it read all files? `bdops es snapshot verify`. Was
    it written by a newer version? Only such a one reads it. Delete nothing in it.
- id: es.repository_verification
  contains: [RepositoryVerificationException, repository_verification_exception]
  pattern: (?:RepositoryVerificationException|repository_verification_exception)(?!.*(?:Access ?Denied|credentials from any|metadata is not found))(?!{THROWN}Connection pool shut down)
  meaning: Not all nodes can use a snapshot repository.
  advice: >-
    The line names the nodes and why. A bucket: the same credentials in the keystore of each node, then `POST
    _nodes/reload_secure_settings`. A folder: the same share on each, owned by the service's user.
- id: es.failed_create_repository
  contains:
  - failed to create repository [
  - failed to verify repository
  - failed to change repository
  - '] failed to create repository'
  - cannot create blob store
  - repository is not in started state
  - cannot delete test data at
  pattern: failed to (?:create|verify|change) repository{DEEPEST}|cannot create blob store|repository is not in started state|cannot delete test data at
  meaning: A repository of snapshots cannot be set up on a node.
  advice: >-
    The line names the cause: a plugin, credentials or a folder that this node lacks. Each node needs them: `bdops es
    snapshot verify`.
- id: es.because_red_cluster_health
  contains: [because of red cluster health]
  meaning: OpenSearch takes no snapshot by its policy now, as an index is red.
  advice: 'See ES_STATUS: once all primaries are there it goes on by itself.'
- id: es.read_blob_which_yielded
  contains: [to read this blob which yielded]
  meaning: The store of its snapshots breaks off while it reads.
  advice: >-
    It tries again by itself. Does it last? Look at the network to the store, and at its own log; a lower
    `max_restore_bytes_per_sec` of the repository spares it.
- id: es.failed_finalize_snapshot
  contains:
  - failed to finalize snapshot
  - failed to create snapshot
  - failed to snapshot shard
  - completed with state FAILED
  pattern: failed to (?:finalize snapshot|create snapshot|snapshot shard){DEEPEST}|completed with state FAILED
  meaning: A snapshot could not be written.
  advice: >-
    The line names the cause. ES_BACKUP_FAILED says what helps, and `bdops es snapshot verify` whether all nodes can
    write to the repository. Does each try fail, and no cause is named? Try a new repository in an empty place, and keep
    the old one.

# Why nobody, or one, gets in.
authentication:
- id: es.expired_license
  contains: [due to expired license, 'license is non-compliant for [', not permitted on the current license]
  meaning: Its licence has ended, or has not what is asked for.
  advice: >-
    See ES_LICENSE. Has it ended? Install the new one, or go on with the free one: `POST
    _license/start_basic?acknowledge=true`. That ends logins by LDAP or SAML, so make users of the server's own first,
    and what is mounted from snapshots. Is it still valid? Keep it, and leave out what it has not.
- id: es.retrieving_configuration
  contains: ['retrieving configuration for [', refresh security configuration but it failed due to]
  pattern: (?:No shard available for|Timeout after \d+SECONDS|Exception while) .*retrieving configuration for \[|configuration but it failed due to
  min_count: 3
  needs_peers_up: true
  meaning: OpenSearch cannot read its users, as no shard of their index answers.
  advice: >-
    Within a minute after a start it passes. Else see ES_STATUS: start the node that has the shard of
    `.opendistro_security`. Is it green? Then that node is overloaded (ES_HEAP, ES_QUEUES). Do not run
    `securityadmin.sh`: it overwrites the users.
- id: es.those_ldap_servers
  contains: [Authentication to realm, LDAPException, of those ldap servers, Unable to connect to ldapserver]
  pattern: '{LDAP}.*(?:resultCode=(?:51|52|81|85|91) |[Tt]imed? ?out|UnknownHost|refused)|any of those ldap servers|Unable to connect to ldapserver'
  min_count: 3
  meaning: It does not reach the directory in which users are (LDAP, Active Directory).
  advice: >-
    Try its address and port from this host: `openssl s_client -connect HOST:636`. Does a restart help for some days? A
    firewall drops idle connections: let these be closed sooner. Meanwhile log in as a user of the server's own.
- id: es.does_not_trust_certificate_directory
  contains: [Authentication to realm, LDAPException]
  pattern: '{LDAP}.*(?:PKIX|SSLHandshake|certificate)'
  min_count: 3
  meaning: It does not trust the certificate of the directory (LDAP, Active Directory).
  advice: >-
    Has the directory a new one? Name its CA in `ssl.certificate_authorities` of the realm (OpenSearch:
    `pemtrustedcas_filepath`), and restart the nodes one after another.
- id: es.ldap_bind
  contains: [LDAPException, LDAPBindException]
  pattern: LDAP(?:Bind)?Exception.*(?:resultCode=49 |invalid credentials)
  min_count: 3
  meaning: The directory (LDAP, Active Directory) refuses a password.
  advice: >-
    Is it one user? It is that user's. Is it all? Then it is the password of the account in `bind_dn`: put the new one
    into the keystore of each node (`secure_bind_password`). Take `bind_password` out of elasticsearch.yml, as a node
    with both does not start. Then restart them one after another.
- id: es.required_audience
  contains: [required audience, 'Cannot find any matching realm for [Saml', Cannot find metadata for entity]
  pattern: do(?:es)? not match required audience|Cannot find any matching realm for \[Saml|Cannot find metadata for entity
  meaning: The names for logins by SAML are not the same on both sides.
  advice: >-
    The line names what differs: to the letter, with each `/`. `sp.entity_id` and `sp.acs` in elasticsearch.yml must be
    as at the provider, `idp.entity_id` as in its `metadata.xml`, and the realm's name as in kibana.yml.
- id: es.xml_signature_saml_message_cannot_validated
  contains: [XML Signature of this SAML message cannot be validated]
  meaning: The provider of logins by SAML signs with another key than is known here.
  advice: >-
    Most often it has a new one: fetch its `metadata.xml` from the provider itself, and put it where `idp.metadata.path`
    says, on each node.
- id: es.not_found_saml_attributes
  contains:
  - not found in saml attributes
  - Failed to get subject from JWT claims
  - Failed to get roles from JWT claims
  - No subject found in JWT token
  - in JWT claims while following
  - at the end of roles_key path
  - at the end of subject_key path
  - in the JWT for roles_key
  - in the JWT for subject_key
  - While following roles_key path
  - While following subject_key path
  meaning: The provider of logins does not send what names the user or his roles.
  advice: >-
    The line lists what it sends. Set `attributes.principal` of the realm (OpenSearch: `subject_key` and `roles_key` in
    `config.yml`) to one of these, or let the provider send it.
- id: es.saml_content_response
  contains: [SAML content is in-response-to]
  meaning: Somebody took too long to log in by SAML, or began in another window.
  advice: >-
    Log in again. Is it always so? The browser keeps Kibana's cookie back: `xpack.security.sameSiteCookies: None` in
    kibana.yml, with https.
- id: es.saml_response_not_success
  contains: [SAML Response is not a 'success' response]
  meaning: The provider of logins by SAML refuses somebody.
  advice: >-
    The end of the line says why. `InvalidNameIDPolicy`: set `nameid_format` of the realm to
    `urn:oasis:names:tc:SAML:2.0:nameid-format:unspecified`. Else the provider's own log tells.
- id: es.failure_unspecified_gss_api_level
  contains:
  - Failure unspecified at GSS-API level
  - Kerberos authentication will not work
  - Service login not successful
  - 'No credential found for:'
  - Ticket validation not successful
  - Got empty or null user from kerberos
  - acceptor_keytab_filepath
  pattern: 'GSS-API level \(Mechanism level: (?:Checksum failed|Cannot find key|Request is a replay|Invalid argument)|Kerberos authentication will not work|Service login not successful|No credential found for: 1\.2|Ticket validation not successful|Got empty or null user from kerberos|you configured ''[\w.]*acceptor_keytab'
  meaning: It cannot check logins by Kerberos, as its keytab does not fit.
  advice: >-
    `klist -kte KEYTAB` on each node must show `HTTP/NAME@REALM`, with the name by which clients call it; `kinit -kt
    KEYTAB` must get a ticket. Was the account's password changed? Make the keytab anew, and copy it to all nodes: the
    old ones are void then. Clocks count too.
- id: es.unable_initialize_auth_domain
  contains:
  - Unable to initialize auth domain
  - Unable to initialize AuthorizationBackend
  - SAML authentication will not work
  - JWT authentication will not work
  pattern: (?:Unable to initialize (?:auth domain|AuthorizationBackend)|(?:SAML|JWT) authentication will not work){DEEPEST}
  meaning: One of OpenSearch's ways to log in does not work, as its settings are wrong.
  advice: The line names the cause. {LIVE_CONFIG}. The other ways still work.
- id: es.invalid_role_definition
  contains:
  - invalid role definition [
  - Unexpected exception while compiling role
  - Invalid DLS query for role
  - Invalid FLS rule for role
  - Invalid field masking rule for role
  - Error while evaluating index pattern of role
  - Error while evaluating dynamic tenant pattern
  - Found too deeply nested action groups
  - Unexpected exception while processing role
  - failed to read roles file
  - failed to parse role mappings file
  - invalid entry in users_roles file
  - failed to parse users file
  - failed to parse users_roles file
  - role retrieval failed from
  meaning: A role is written wrongly, and was left out.
  advice: >-
    The line names it: who has it may do less than he should, or see more. Correct `roles.yml` on each node
    (Elasticsearch), or the role in Kibana or OpenSearch Dashboards.
- id: es.unable_send_audit_log
  contains:
  - Unable to send audit log
  - Cannot POST to webhook URL
  - Could not submit audit message
  - Could not store message on Kafka topic
  - Cannot write to auditlog
  - Failed to create audit log index
  - Error creating audit log index
  - Failed to log bulk audit events
  - Failed to log audit event
  - Cannot GET to webhook URL
  min_count: 3
  meaning: OpenSearch cannot send its record of logins to where it should go.
  advice: >-
    What is not sent is lost. Is that place up, and does each node reach it? `plugins.security.audit` in opensearch.yml
    names it.
- id: es.audit_logging_unavailable
  contains:
  - Audit logging unavailable
  - audit log not available
  - audit log will not work
  - could not be created, check log file
  - this endpoint will not work
  - Failed to configure Kafka producer
  pattern: (?:Audit logging unavailable|audit log (?:not available|will not work)|could not be created, check log file|this endpoint will not work|Failed to configure Kafka producer){DEEPEST}
  meaning: OpenSearch writes no record of logins, as its settings for that are wrong.
  advice: >-
    Correct `plugins.security.audit` in opensearch.yml of each node, and restart them one after another. Certificates
    named there must be below its `config` folder.
- id: es.unable_parse_admin_dn
  contains: [Unable to parse admin dn, Unable to parse allowedImpersonations dn]
  meaning: OpenSearch does not know an administrator's certificate, as its name is written wrongly.
  advice: >-
    It must be one string in `plugins.security.authcz.admin_dn` of opensearch.yml, such as
    `CN=admin,OU=it,O=example,C=de`: `openssl x509 -noout -subject -nameopt RFC2253 -in FILE` prints it. Then restart
    the nodes one after another.
- id: es.could_not_upload_default_configuration
  contains: [Couldn't upload default configuration, Unexpected exception while initializing node]
  pattern: (?:Couldn't upload default configuration|exception while initializing node){DEEPEST}
  meaning: OpenSearch could not load its first users from its files.
  advice: >-
    The line names the cause: most often one of the files in `config/opensearch-security` is missing, or no valid YAML.
    Mend it, then load them: `securityadmin.sh -cd CONFIG_FOLDER` with the admin certificate. Had it users before? Do
    not: that overwrites them.
- id: es.could_not_reload_security_configuration
  contains:
  - Couldn't reload security configuration
  - Failed to reload security configuration on some nodes
  - cluster-wide security configuration reload after
  - Cannot parse config for type
  pattern: (?:Couldn't reload security configuration|Failed to reload security configuration on some|cluster-wide security configuration reload|Cannot parse config for type){DEEPEST}
  meaning: OpenSearch did not take over a change of its users or roles.
  advice: >-
    `DELETE _plugins/_security/api/cache` lets all nodes read them anew. Does it stay? Restart the node that says so:
    `bdops es restart NODE`.
- id: es.error_validating_saml_response
  contains:
  - Error while validating SAML response
  - Error while converting SAML to JWT
  - SAMLResponse is missing from request
  pattern: (?:Error while (?:validating|converting) SAML|SAMLResponse is missing from request){DEEPEST}
  meaning: A login by SAML is not accepted.
  advice: >-
    The line names the cause. `sp.entity_id` and `idp.entity_id` must be as at the provider, to the letter, `kibana_url`
    as the browser shows it, and `exchange_key` has 32 characters or more. {LIVE_CONFIG}.
- id: es.error_parsing_saml_metadata
  contains: [Error while parsing SAML Metadata, Error refreshing metadata from, Unable to resolve metadata]
  pattern: (?:Error while parsing SAML Metadata|Error refreshing metadata from|Unable to resolve metadata){DEEPEST}
  meaning: The metadata of the provider of logins by SAML cannot be read.
  advice: >-
    Open its address from this host (`curl -v`): it must give XML, not a page to log in. Is it a file? Then each node
    needs it, readable for the server's user. Logins by other ways still work.
- id: es.could_not_find_role_search_base
  contains: [Could not find roleSearchBaseKeys, Cannot retrieve roles for, Unable to handle role]
  pattern: (?:Could not find roleSearchBaseKeys|Cannot retrieve roles for|Unable to handle role \S+ because){DEEPEST}
  meaning: OpenSearch finds no roles of a user in the directory (LDAP, Active Directory).
  advice: >-
    The user gets in, and may do nothing. Try `rolebase`, `rolesearch` and `bind_dn` of `authz` with `ldapsearch`.
    {LIVE_CONFIG}.
- id: es.no_password_given_bind_dn
  contains: [No password given for bind_dn]
  meaning: OpenSearch has no password for the directory (LDAP), and asks it without one.
  advice: Set `password` beside `bind_dn`, in both `authc` and `authz`. {LIVE_CONFIG}.
- id: es.admin_user_not_permitted_login_via
  contains: [admin user is not permitted to login via]
  meaning: An administrator's certificate is for `securityadmin.sh`, not for a login with a name.
  advice: >-
    Log in as a user from `internal_users.yml`, or send the certificate without a name (`curl --cert FILE --key FILE`).
    Is a user called as `admin_dn` says? Give him another name.
- id: es.error_evaluating_dls_fls
  contains:
  - Error while evaluating DLS/FLS
  - Error while evaluating FLS
  - Error while evaluating field masking
  - Unable to handle filter level DLS
  - Error while updating DlsFlsProcessedConfig
  - Unable to parse DLS
  pattern: (?:Error while evaluating (?:DLS/FLS|FLS|field masking)|Unable to (?:handle filter level|parse) DLS|updating DlsFlsProcessedConfig){DEEPEST}
  meaning: A limit on documents or fields of a role cannot be worked out.
  advice: >-
    Requests of its users fail, or find nothing. The query in `dls` of the role must be valid JSON, one that `GET
    INDEX/_search` takes, and `${user.name}` and attributes in it must exist for each user.
- id: es.certificate_revoked_path_invalid
  contains:
  - Certificate is revoked or path invalid
  - Certificate revocation check failed
  - CRL/OCSP infrastructure unreachable
  - revocation check configuration error
  pattern: (?:Certificate is revoked or path|Certificate revocation check|CRL/OCSP infrastructure unreachable|revocation check configuration){DEEPEST}
  meaning: A certificate has been revoked, or the list of those that are is missing.
  advice: >-
    Fetch the CA's newest list to where `plugins.security.ssl.http.crl.file_path` says: with an old one all certificates
    are refused. Does the server ask the CA over the network? Then each node must reach it. Is the certificate truly
    revoked? The client needs a new one.
- id: es.api_keys_not_enabled
  contains: [api keys are not enabled, security tokens are not enabled]
  meaning: API keys or tokens are switched off.
  advice: >-
    `xpack.security.authc.api_key.enabled: true` (or `token`) in elasticsearch.yml of all nodes, and `bdops es restart`.
    Before Elasticsearch 8 that needs `xpack.security.http.ssl.enabled: true` and a certificate. Plan that first: it
    shuts out all clients that use `http://`.
- id: es.creating_derived_api_keys_requires
  contains: [creating derived api keys requires]
  meaning: An API key wants to make another one with rights, which none may.
  advice: Log in as a user to make it, or give `role_descriptors` with an empty role.
- id: es.not_admin_user
  contains: [is not an admin user, this one is not registered as admin_dn]
  meaning: '`securityadmin.sh` was given a certificate that is not an administrator''s.'
  advice: >-
    `openssl x509 -noout -subject -nameopt RFC2253 -in FILE` must print what is in `plugins.security.authcz.admin_dn` of
    opensearch.yml, to the letter. It must not be a node's certificate. Restart the nodes after a change.
- id: es.seems_there_no_open_search_running
  contains: [Seems there is no OpenSearch running on, Seems there is no opensearch running on]
  meaning: '`securityadmin.sh` does not find the server.'
  advice: '`-h HOST -p 9200` (OpenSearch 1: 9300). Is it up? Its own log says so: `bdops es log FILE`.'
- id: es.already_changed_cluster
  contains: [has already been changed on this cluster]
  meaning: The passwords of the built-in users were set before.
  advice: >-
    Use those. Does nobody know them? `elasticsearch-reset-password -u elastic` makes a new one, which all programs of
    that user need then. Before Elasticsearch 8: `elasticsearch-users useradd NAME -r superuser` on one node, log in
    with that, and set it in Kibana.
- id: es.failed_connect_elasticsearch
  contains:
  - Failed to connect to elasticsearch at
  - Failed to establish SSL connection to elasticsearch
  - Cannot connect to elasticsearch node
  meaning: A tool of the server does not reach it.
  advice: >-
    Name it: `--url https://HOST:9200`, with a name of its certificate. `http` will not do where TLS is on. Is it up?
- id: es.unable_create_enrollment_token
  contains: [Unable to create an enrollment token, to create an enrollment token]
  meaning: Enrolment tokens are only for servers that made their certificates themselves.
  advice: >-
    Yours were made by hand: then connect Kibana by hand too (`elasticsearch.hosts`, its CA, and
    `elasticsearch-service-tokens create elastic/kibana NAME`), and give a new node its own certificate.
- id: es.no_cipher_suites_common
  contains:
  - no cipher suites in common
  - No available authentication scheme
  - 'alert: handshake_failure'
  - 'alert: protocol_version'
  - 'alert: insufficient_security'
  - not accepted by server preferences
  meaning: Somebody calls it with TLS, and both know no kind of encryption in common.
  advice: >-
    Is it an old client? It must know TLS 1.2. Is it every client? Then the server's file has no private key: `keytool
    -list -keystore FILE` must show a `PrivateKeyEntry`. After an upgrade of Java old keys are refused: make a
    certificate with RSA 2048 or more, by the same CA.
- include: tls.client_certificate_missing
  also_contains: [Empty server certificate chain, No client certificates found but such are needed]
  advice: >-
    Is it a node? Give it the settings of `transport.ssl` that the others have. Another cluster with a key? It must call
    port 9443, not 9300. A client? Give it one. Only if clients were never meant to need one:
    `xpack.security.http.ssl.client_authentication: none` (OpenSearch: `plugins.security.ssl.http.clientauth_mode:
    OPTIONAL`).
- include: kerberos.clock_skew
  contains: [Clock skew too great, NotOnOrAfter]
  pattern: Clock skew too great|(?:[Ss]aml|SAML).*NotOnOrAfter
  min_count: 3
  advice: '`chronyc tracking` on its host: let all hosts ask one time server.'

# What stands still, or cannot be kept, though the cluster is well.
stalled:
- id: es.missing_rollover_alias
  contains:
  - Missing rollover_alias
  - index.lifecycle.rollover_alias
  - source alias does not exist
  - is not the write index for alias
  - does not point to a write index
  pattern:
  - Missing rollover_alias
  - rollover_alias\]? .*(?:does not point|is empty)
  - source alias does not exist
  - is not the write index
  - to a write index
  meaning: An index does not follow its policy, as its alias does not point to it.
  advice: >-
    Does each day have its own index, with no `-000001` at its end? Give these a policy of their own without `rollover`:
    it deletes at once those past its age, even one that is written to. Else the newest of the series needs the alias,
    with `is_write_index: true` (`POST _aliases`), and the setting `index.lifecycle.rollover_alias` (OpenSearch:
    `plugins.index_state_management.rollover_alias`): set it in the template too. Then `POST INDEX/_ilm/retry`
    (`_plugins/_ism/retry/INDEX`).
- id: es.must_read_only_resize_index
  contains: [must be read-only to resize index, to execute a shrink, must have all shards allocated on the same node]
  meaning: An index cannot be shrunk or split, as it is not ready for that.
  advice: >-
    Nobody may write to it any more: see that the alias has a newer one, then set `index.blocks.write: true`. One node
    must hold a copy of each shard, and have room for as much again. Does a policy do it right after a rollover? Leave a
    day between the two. Then let it try again: `POST INDEX/_ilm/retry` (OpenSearch: `_plugins/_ism/retry/INDEX`).
- id: es.found_duplicated_alias
  contains: ['found duplicated alias [']
  meaning: A template gives each new index the alias that only the newest may have.
  advice: >-
    Take the alias out of `aliases` in the template that the line names: the rollover moves it by itself.
    `index.lifecycle.rollover_alias` stays.
- id: es.more_than_one_write_index
  contains: [more than one write index]
  meaning: Two indices both take what is written to an alias.
  advice: 'Leave that to the newest: `POST _aliases` with `is_write_index: false` for the others.'
- id: es.does_not_match_pattern
  contains: [does not match pattern]
  pattern: does not match pattern '\^\.\*-
  meaning: An index cannot be rolled over, as its name does not end in a number.
  advice: >-
    Begin a new series with one such as `NAME-000001`, and move the alias to it. Does each day have its own index? Take
    `rollover` out of its policy. Change no policy that other indices use. Without `rollover` ages count from creation,
    so it can delete at once, even an index that is written to.
- id: es.number_target_shards
  contains: [number of target shards, 'the number of source shards [', must be a multiple of the target shards]
  meaning: An index cannot be shrunk or split to that number of shards.
  advice: >-
    To shrink, its number must be a multiple of the new one (6 to 3, 2 or 1); to split, the other way round. Correct the
    policy, then `POST INDEX/_ilm/retry` (OpenSearch: `_plugins/_ism/retry/INDEX`).
- id: es.there_no_indices_alias
  contains: [There are no indices for alias, Concrete write index does not exist for alias]
  meaning: An alias that a policy or a program writes to has no index.
  advice: >-
    Make its first index with the alias: `PUT NAME-000001` with `{"aliases": {"ALIAS": {"is_write_index": true}}}`.
- id: es.not_able_update_index_meta_data
  contains:
  - was not able to update IndexMetaData
  - retry of failed managed index
  - Failed to update ManagedIndexMetaData
  - Shrink action failed
  - Failed to sweep managed indices
  - Failed to save policy(
  - Failed to save ManagedIndexMetaData
  - Failed to update ManagedIndexConfig
  meaning: A policy of OpenSearch stopped at an index.
  advice: '`GET _plugins/_ism/explain/INDEX` names the cause. Mend it, then `POST _plugins/_ism/retry/INDEX`.'
- id: es.voting_config_exclusions_request
  contains: [voting config exclusions request for, 'if nodes should not be removed, set waitForRemoval']
  meaning: Masters that were taken out have no vote any more, and are still on the list for it.
  advice: >-
    Is one of them still to be taken out? Then wait: it would get its vote back. Are they gone for good, or are they to
    stay? `DELETE _cluster/voting_config_exclusions?wait_for_removal=false` clears the list.
- id: es.updates_statefulset_spec_fields_other
  contains: [updates to statefulset spec for fields other than]
  meaning: Kubernetes does not change this about a StatefulSet that is there.
  advice: >-
    Does the change rename a volume claim, or change the selector? Take that back: pods would get empty disks, or be
    left behind. Else `kubectl delete statefulset NAME --cascade=orphan`, and apply the change again: the pods and their
    disks stay, and serve. {KEEP_VOLUME}.
- id: es.only_dynamically_provisioned_pvc_can_resized
  contains: [only dynamically provisioned pvc can be resized, can only have their storage requests increased]
  meaning: The disks of its pods cannot grow in place.
  advice: >-
    Does the storage class allow it (`allowVolumeExpansion: true`)? Then only to a larger size. Else add a group of
    nodes (`nodeSets`, `nodePools`) with larger disks, let the shards move there, and take the old one out.
- id: es.cannot_restart_some_nodes_upgrade_time
  contains:
  - Cannot restart some nodes for upgrade at this time
  - is not ready for next pod to restart
  - Waiting for node to drain
  meaning: Kubernetes' operator waits with the next restart until the cluster is well.
  advice: >-
    See ES_STATUS: it goes on by itself once all copies are there. Does a node not get empty? See ES_UNASSIGNED_SHARDS
    and ES_DISK.
- id: es.no_longer_plugin_instead_module
  contains: [is no longer a plugin but instead a module, contains X-Pack by default, it is a system module]
  meaning: A plugin is a part of the server by now.
  advice: 'Nothing is to be done: take it out of what installs it, so that it does not stop there.'
- id: es.if_need_update_plugin_uninstall_first
  contains: ['if you need to update the plugin, uninstall it first']
  meaning: A plugin is there already.
  advice: Was the server upgraded? `elasticsearch-plugin remove NAME`, then `install NAME` (`opensearch-plugin`).
- id: es.artifacts_elastic_co
  contains: [artifacts.elastic.co, artifacts.opensearch.org]
  pattern: (?:UnknownHost|Connect|SocketTimeout|NoRouteToHost|SSLHandshake)Exception.*artifacts\.(?:elastic|opensearch)
  meaning: Its host does not reach the place that plugins come from.
  advice: >-
    By a proxy: `CLI_JAVA_OPTS="-Dhttps.proxyHost=HOST -Dhttps.proxyPort=PORT"` before the command (before Elasticsearch
    8, and for OpenSearch, in ES_JAVA_OPTS or OPENSEARCH_JAVA_OPTS). Or download it elsewhere, and `install
    file:///PATH/FILE.zip`.
- id: es.d27_d666_cd88_e42_b4
  contains: [D27D666CD88E42B4, key ID d88e42b4]
  meaning: Its host does not know the key that Elastic's packages are signed with.
  advice: >-
    Import https://artifacts.elastic.co/GPG-KEY-elasticsearch: `gpg --dearmor` into
    /usr/share/keyrings/elasticsearch-keyring.gpg, or `rpm --import`.
- id: es.elasticsearch_still_running
  contains: [is Elasticsearch still running, is OpenSearch still running]
  meaning: A tool needs the server to be stopped first.
  advice: '`bdops es stop NODE` asks first whether others have its shards. Start it again when the tool is done.'
- id: es.does_not_exist
  contains: ['] does not exist']
  pattern: policy \[[^\]]*\] does not exist
  meaning: An index names a policy that is not there.
  advice: >-
    `GET _ilm/policy` (OpenSearch: `_plugins/_ism/policies`) shows which are. Make it, or take `index.lifecycle.name`
    out of the index and its template.
- id: es.not_recognized
  contains: [is not recognized]
  pattern: (?:step|policy) .*\] is not recognized
  meaning: A policy was changed while an index was at a step that is gone.
  advice: >-
    `GET INDEX/_ilm/explain` shows where it stands. `POST _ilm/move/INDEX` with that as `current_step`, and one that the
    policy has as `next_step`: not one of the phase `delete`, which deletes the index at once.
- id: es.timed_out
  contains: [has timed out]
  pattern: Action=\w+ has timed out
  meaning: An action of an OpenSearch policy took longer than it may.
  advice: >-
    `GET _plugins/_ism/explain/INDEX`, then `POST _plugins/_ism/retry/INDEX`. Merging takes hours: raise its `timeout`
    in the policy.
- id: es.could_not_store_response
  contains:
  - couldn't store response
  - couldn't store error
  - failed to store task result
  - failed to create tasks results index
  pattern: (?:couldn't store (?:response|error)|failed to (?:store task result|create tasks results index)){DEEPEST}
  meaning: The result of a long task could not be kept.
  advice: >-
    The task itself (a reindex, a merge) may be done: look at what it made. ES_SHARD_LIMIT and ES_DISK say why `.tasks`
    takes nothing.
- id: es.giving_up_search
  contains: [giving up on search because]
  meaning: A reindex ended early, as its searches were refused.
  advice: >-
    See ES_QUEUES and ES_HEAP: begin it again when there is less to do, with `requests_per_second`, and `"conflicts":
    "proceed"` with `op_type: create`, so that it only copies what is missing.
- id: es.moving_error_step
  contains: [Moving to ERROR step, async action execution failed during, Data stream lifecycle encountered an error]
  pattern: (?:failed on (?:cluster state )?step|async action execution failed during|Data stream lifecycle encountered an error){DEEPEST}
  meaning: A policy of indices stopped at an error.
  advice: >-
    The line names the cause; see ES_LIFECYCLE. Once that is mended, it tries again within ten minutes, or at once by
    `POST INDEX/_ilm/retry`.
- id: es.cannot_start_transform
  contains:
  - Cannot start transform
  - task encountered irrecoverable failure
  - task encountered more than
  - Failed to gather field mappings
  - Failed to execute the transform job
  - as it is in a failed state with failure
  meaning: A transform has failed, and does not go on by itself.
  advice: >-
    `GET _transform/_stats` names it, and the cause: an index that is gone or closed, or a field of another type. Mend
    that. Then `POST _transform/NAME/_stop?force=true`, and `_start`: it goes on from its last checkpoint.
- id: es.may_ignored_favor_composable_template
  contains: [may be ignored in favor of a composable template, will take precedence during new index creation]
  meaning: A template of the old kind may not be used, as one of the new kind has its pattern.
  advice: >-
    `POST _index_template/_simulate_index/NAME` shows what a new index gets. Is something missing? Write yours as a new
    one (`PUT _index_template`), with a higher `priority`.
- id: es.snapshot_such_name_already_exists
  contains:
  - snapshot with such name already exists
  - snapshot with the same name already exists
  - snapshot with such name is already in progress
  meaning: There is a snapshot of that name already.
  advice: >-
    `bdops es snapshot list` shows it. Most often a client waited too short, and tried again: the first try went on, and
    nothing is lost. Let it wait for hours, and give names with date and time.
- id: es.fully_snapshotted_cannot_restore
  contains: [t fully snapshotted - cannot restore]
  meaning: A snapshot has only a part of an index, and that is not restored.
  advice: >-
    Take an older one that has all of it (`bdops es snapshot list`). Is there none? `bdops es snapshot restore SNAPSHOT
    --index INDEX` puts what there is beside the live ones.
- id: es.snapshot_missing
  contains: [snapshot_missing_exception, SnapshotMissingException]
  meaning: Somebody asks for a snapshot that is not there.
  advice: >-
    `bdops es snapshot list` shows which there are. Was it pruned, or has it only just been asked for? Let the client
    wait a minute.
- id: es.nknown_repository_type
  contains: ['nknown [repository] type [', 'repository type [']
  pattern: nknown \[repository\] type|repository type \[[^\]]*\] (?:does not exist|is unknown)
  meaning: A node does not know this kind of repository for snapshots.
  advice: >-
    Install its plugin on each node (`elasticsearch-plugin install repository-s3`, `repository-azure`,
    `repository-gcs`), and `bdops es restart`. From Elasticsearch 8 on these three are built in; `repository-hdfs` is
    not.
- id: es.during_cleanup
  contains:
  - Exception during cleanup of
  - no longer part of any snapshot
  - nable to delete snapshot file
  - failed to delete shard data for shard
  - failed to delete metadata for index
  - Failed to clean up old
  - Failed to delete some blobs during
  - failed to delete data blob
  - failed to delete shard snapshot file
  - some of files might not be deleted
  - Unable to delete global metadata
  pattern: Exception during cleanup of (?:stale|root level|single)|no longer part of any snapshots?.* but failed|nable to delete snapshot file|failed to delete (?:shard data|metadata for index)|Failed to clean up old|Failed to delete some blobs during|failed to delete data blob|failed to delete shard snapshot file|some of files might not be deleted|Unable to delete global metadata
  meaning: Files of deleted snapshots are left in their repository.
  advice: >-
    They only take room. May the server delete there (S3: `s3:DeleteObject`)? Then `POST _snapshot/REPOSITORY/_cleanup`,
    only while no other cluster writes there: it deletes each file that no snapshot of its list needs. Delete nothing
    there by hand.
- id: es.repository_metadata_blob
  contains: [repository metadata blob for repository]
  meaning: A repository has very many snapshots, which makes each new one slow.
  advice: '`bdops es snapshot prune` deletes old ones. Or begin a new repository, and keep this one for a while.'
- id: es.unable_find_client_name
  contains:
  - Unable to find client with name [
  - Unknown s3 client name [
  - Unable to load credentials from
  - Unknown client name [
  - Invalid azure client settings with name
  - Failed to load Application Default Credentials
  - shared access token were set
  - Neither a secret key nor a shared access token was set
  - requested metadata is not found at http
  meaning: The keystores have no credentials for a repository of snapshots.
  advice: >-
    On each node: `elasticsearch-keystore add s3.client.default.access_key`, and `secret_key` (Azure:
    `azure.client.default.account`, and `key`). Then `POST _nodes/reload_secure_settings`, and `bdops es snapshot
    verify`.
- id: es.store_snapshots_refuses_server
  contains:
  - Access Denied
  - AccessDenied
  - SignatureDoesNotMatch
  - InvalidAccessKeyId
  - Access Key Id you provided
  - request signature we calculated
  pattern: Access Denied \(Service. Amazon S3|(?:S3Exception|Amazon S3|S3).*(?:Access ?Denied|SignatureDoesNotMatch|InvalidAccessKeyId)|Access Key Id you provided|request signature we calculated
  meaning: The store of the snapshots refuses the server.
  advice: >-
    Are the credentials right, and alike on all nodes? They need `s3:ListBucket` for the bucket itself, and
    `s3:GetObject`, `PutObject` and `DeleteObject` for all below it (`BUCKET/*`). Then `bdops es snapshot verify`.
- id: es.unable_execute_http_request
  contains: [Unable to execute HTTP request]
  meaning: It does not reach the store of its snapshots, or does not trust its certificate.
  advice: >-
    Try `curl -v ENDPOINT` from each node. Has the store a certificate of your own CA (MinIO, Ceph)? Add that with
    `keytool -importcert -cacerts` of the Java that the server uses, again after each upgrade, and restart the nodes.
- id: es.failed_flush_export
  contains:
  - failed to flush export
  - reports failures when exporting documents
  - exception when exporting documents
  - unexpected error while indexing monitoring document
  - '] failed to collect data'
  - monitoring execution failed
  - failed to index ILM history
  min_count: 3
  meaning: It cannot store the data of its own monitoring.
  advice: >-
    No other data are touched. The causes are below it: see ES_STATUS, ES_DISK and ES_QUEUES. Does nobody look at them?
    `PUT _cluster/settings` with `xpack.monitoring.collection.enabled: false`.
- id: es.action_auto_create_index
  contains: ['and [action.auto_create_index]', Unable to index audit log, 'no such index [security-auditlog']
  meaning: An index may not be made by itself, as `action.auto_create_index` forbids it.
  advice: >-
    The line names it. `GET _cluster/settings?include_defaults=true&filter_path=**.auto_create_index` shows what is
    allowed: add its pattern there by `PUT _cluster/settings` (`.monitoring*`, `security-auditlog-*`), or make the
    index.
- id: es.move_shard_failed_copy_stays
  contains: ['relocating [']
  pattern: '{FAILED_MOVE}{DEEPEST}'
  meaning: A move of a shard failed, and the copy stays where it was.
  advice: >-
    The line names the cause: look at the node that was to get it. The cluster stays green, and may try without end.
    Mend that before the old node stops, then `bdops es reroute retry-failed`.
- id: es.marking_sending_shard_failed_recovery
  contains: ['marking and sending shard failed due to [failed recovery]']
  pattern: marking and sending shard failed due to \[failed recovery\](?={THROWN}Recovery failed from){DEEPEST}
  meaning: A node could not take a copy of a shard from another one.
  advice: >-
    The line names the cause. A move that fails may begin again and again, while the cluster is green. Compare the two
    nodes: version, plugins, files for analysis, free disk. Is it a mapping? Reindex into a new index. Then `bdops es
    reroute retry-failed`. Delete nothing.
- id: es.failing_shard_failed
  contains: ['failing shard [failed shard', marking and sending shard failed due to, 'failed engine [']
  pattern: (?:failing shard \[failed shard|marking and sending shard failed due to|failed engine \[){DEEPEST}
  meaning: A copy of a shard failed, and is given up.
  advice: >-
    The line names the cause. The cluster makes a new copy from another one: see ES_STATUS. Does it fail again? `dmesg
    -T` on its host, for its disk and memory, and ES_UNASSIGNED_SHARDS. Delete nothing.

# What the server refuses of programs and people, as they may not do it, or ask in a wrong way.
rejected_requests:
- id: es.value_elastic_forbidden
  contains: [value of "elastic" is forbidden]
  meaning: Kibana may not log in as `elastic`.
  advice: >-
    `elasticsearch-reset-password -u kibana_system`, and use that user in kibana.yml of each Kibana. Or a token:
    `elasticsearch-service-tokens create elastic/kibana NAME`, as `elasticsearch.serviceAccountToken`.
- id: es.missing_authentication_credentials_rest
  contains: [missing authentication credentials for REST request, missing authentication token for REST request]
  meaning: A program sends no user and no password.
  advice: >-
    Give it both, or an API key. Kibana: `elasticsearch.username: kibana_system`, and `elasticsearch.password`. Beats
    and Logstash: `username` and `password` below the output, rightly indented.
- id: es.failed_authenticate_service_account
  contains:
  - failed to authenticate service account
  - Authentication using apikey failed
  - api key is expired
  - api key has been invalidated
  - invalid credentials for API key [
  - unable to find apikey
  meaning: A program uses a token or an API key that is not valid, or no longer.
  advice: >-
    Make a new one, and give it to the program: `elasticsearch-service-tokens create elastic/kibana NAME`, or `POST
    _security/api_key`. Those made by a command are in a file of one node: copy `service_tokens` to all.
- id: es.no_permissions
  contains:
  - no permissions for []
  - with 'include_global_state' enabled is not allowed
  - as source index is not allowed
  meaning: OpenSearch restores no snapshot over its own users, nor one that is not there.
  advice: >-
    `bdops es snapshot list` shows which there are, and `bdops es snapshot restore` leaves the users out. By hand: name
    the indices, without `.opendistro_security`, and set `include_global_state` to `false`.
- id: es.not_allowed_regular_user
  contains: [is not allowed for a regular user, is not allowed for a non adminDN user]
  meaning: Somebody wants to read or change an index that belongs to the server itself.
  advice: >-
    Not even an administrator may, by design. Leave such indices (`.opendistro*`, `.plugins*`) out of what is asked for.
    If it must be: with the certificate of `plugins.security.authcz.admin_dn` (`curl --cert FILE --key FILE`).
- id: es.authentication_authorization_failure
  contains:
  - authentication/authorization failure
  - The error received was Forbidden
  - 'is not authorized to perform: es:'
  - security token included in the request is
  - request signature we calculated does not match
  meaning: Amazon does not let a program in.
  advice: >-
    Under which role does it run (`aws sts get-caller-identity` there)? The domain's access policy must allow that role
    `es:ESHttp*`. Where OpenSearch has roles of its own, map it there too, its ARN as a backend role
    (`_plugins/_security/api/rolesmapping`).
- id: es.optional_data
  contains: [java.io.OptionalDataException]
  meaning: OpenSearch loses the user of a request between two nodes, so some requests fail.
  advice: It is a fault of 1.3.13 and of 2.0 and 2.1. Upgrade to the last of that line (1.3, 2.19).
- id: es.no_index_level_perm_match
  contains: [is unauthorized for, 'o permissions for [', No index-level perm match, No cluster-level perm match]
  meaning: A user may not do what a program asks for.
  advice: >-
    The line names the user and the action. Give his role that right, for the index that is asked for (`GET
    _security/user/NAME`); a list of all indices needs it for `*`. OpenSearch: the role must also be mapped to the user,
    or to his backend role (`_plugins/_security/api/rolesmapping`; a `PUT` replaces all of it: send what `GET` shows
    too). Snapshots need the role `manage_snapshots`.
- id: es.token_already_refreshed
  kind: harmless
  contains: [token has already been refreshed, token document is missing, The token has expired, token is expired]
  meaning: A session of somebody in Kibana has ended.
  advice: No harm. Log in again; if that fails, delete the browser's cookies for Kibana.
- id: es.failed_authenticate_user_open_id_connect
  contains: [Failed to authenticate user with OpenID Connect, SAML message cannot be]
  min_count: 3
  meaning: Nobody can log in by OpenID Connect or SAML.
  advice: >-
    The lines below say why: most often the clocks differ (`chronyc tracking`), the client's secret is wrong, or a node
    does not reach the provider. Does it work at times? Compare the nodes.
- id: es.failed_determine_health_cluster
  contains:
  - Failed to determine the health of the cluster
  - Your cluster health is currently RED
  - Failed to reset password for
  meaning: Passwords cannot be set, as the cluster is not well.
  advice: >-
    `bdops es check`: is there a master, and is ES_STATUS red? Mend that first, then set them. With TLS: `--url
    https://HOST:9200`, a name of the certificate.
- id: es.there_no_ingest_nodes_cluster
  contains: [There are no ingest nodes in this cluster]
  meaning: No node can run ingest pipelines.
  advice: 'Add `ingest` to `node.roles` of a node (before 7.9 `node.ingest: true`), and `bdops es restart` it.'
- id: es.not_present_part_path
  contains: ['not present as part of path [']
  meaning: A pipeline wants a field that some documents do not have.
  advice: 'The line names it. Give that step of the pipeline `ignore_missing: true`, or an `if` (`ctx.FIELD != null`).'
- id: es.no_processor_type_exists_name
  contains: ['No processor type exists with name [']
  meaning: A pipeline has a step that no node knows.
  advice: >-
    The line names it. `attachment` is the plugin `ingest-attachment`: install it on all nodes, and `bdops es restart`.
    `enrich`, `inference` and `set_security_user` are Elastic's own, and not in OpenSearch.
- id: es.no_enrich_index_exists_policy
  contains: [no enrich index exists for policy]
  meaning: A pipeline needs an enrich policy that was never run.
  advice: '`POST _enrich/policy/NAME/_execute`, and again each time that its source has changed.'
- id: es.geoip_database_unavailable
  contains: [_geoip_database_unavailable_, _geoip_expired_database, 'database file [']
  pattern: _geoip_database_unavailable_|_geoip_expired_database|database file \[[^\]]*\] doesn't exist
  meaning: IP addresses get no location, as the GeoIP database is missing.
  advice: >-
    Do the nodes reach `geoip.elastic.co`? It comes by itself then. Else put `GeoLite2-City.mmdb` into
    `config/ingest-geoip` of each node that runs pipelines, and `ingest.geoip.downloader.enabled: false`.
- id: es.cannot_execute
  contains: ['cannot execute [', 'scripts of type [inline], operation']
  pattern: cannot execute \[(?:inline|stored)\] scripts|scripts of type \[inline\], operation
  meaning: Scripts of this kind are switched off.
  advice: >-
    Is it a program that you trust? Take `script.allowed_types` out of elasticsearch.yml of all nodes, and `bdops es
    restart`.
- id: es.update_non_dynamic_settings
  contains: [update non dynamic settings, 'final index setting [', ', not updateable']
  meaning: An index setting can never be changed, or only while the index is closed.
  advice: >-
    Analyzers: `POST INDEX/_close`, change them, `POST INDEX/_open`. It takes no writes and no searches meanwhile. The
    number of shards never changes: `_split`, `_shrink` or `_reindex` make a new index. For new ones change the
    template.
- id: es.outside_ranges_currently_writable_indices
  contains: [is outside of ranges of currently writable indices]
  meaning: Metrics are too old or too new for their data stream.
  advice: >-
    Is the clock of the sender right? The stream takes what is at most two hours old, or half an hour ahead. Old data
    belong in an ordinary index.
- id: es.contain_any_routing_fields
  contains: [contain any routing fields]
  meaning: Metrics lack the fields by which their data stream tells them apart.
  advice: >-
    The template names them in `index.routing_path`: let the sender fill one of them at least. Is it an integration of
    Elastic? Upgrade its assets in Kibana.
- id: es.no_matching_index_template_found_data
  contains: [no matching index template found for data stream]
  meaning: A data stream has no template.
  advice: >-
    Make it first: `PUT _index_template/NAME` with its pattern, and `"data_stream": {}`. Beats and agents bring theirs:
    `filebeat setup`.
- id: es.after_composition_invalid
  contains:
  - after composition is invalid
  - after composition with component templates
  - invalid composite mappings for
  - component templates [
  pattern: after composition|invalid composite mappings for|component templates \[[^\]]*\] that do not exist
  meaning: A template does not fit with the parts that it is made of.
  advice: >-
    The end of the line says what. Parts must be there first (`GET _component_template`), and may not give one field two
    types: `POST _index_template/_simulate/NAME` shows what comes of them.
- id: es.cannot_removed_they_still_use
  contains: [cannot be removed as they are still in use, as they are in use by a data stream]
  meaning: A template is still in use, and is not deleted.
  advice: >-
    The line says by what. Another template? Change that one first. A data stream? Keep the template, and change it by
    `PUT _index_template/NAME`: it could only go with the stream and all its data.
- id: es.invalid_index_name
  contains: [invalid_index_name_exception, InvalidIndexNameException, 'Invalid index name [']
  meaning: An index's name is not one that is allowed.
  advice: >-
    Use lower-case letters, no spaces, no `:` or `#`, and no `_`, `-` or `+` at the beginning. Is `%{` or `{{` in it?
    Then the sender had no value to put there: give that field a default.
- id: es.matches_alias_specify_corresponding_concrete
  contains: ['matches an alias, specify the corresponding concrete indices']
  meaning: Somebody names an alias where only an index will do.
  advice: '`GET _cat/aliases?v` shows which indices it stands for. Are those really meant? Then name them.'
- id: es.wildcard_expressions_all_indices_not_allowed
  contains: [Wildcard expressions or all indices are not allowed]
  meaning: Indices may only be deleted or closed by their full names.
  advice: >-
    That guards against deleting too much: list the names (`GET _cat/indices/PATTERN?h=index`), look at them, and name
    them.
- id: es.must_terminated_newline
  contains:
  - must be terminated by a newline
  - Compressor detection can only be called
  - not_x_content_exception
  - json_parse_exception
  - request body is required
  - found extra data after parsing
  - no requests added
  meaning: A program sends something that is not valid JSON.
  advice: >-
    Each line of a `_bulk` ends with a newline, the last one too, and is whole JSON. `curl` needs `--data-binary`, and
    `-H 'Content-Type: application/json'` (`x-ndjson`).
- id: es.search_allow_expensive_queries
  contains: [search.allow_expensive_queries]
  meaning: Searches that cost much are switched off.
  advice: >-
    Somebody did so by `PUT _cluster/settings`: ask why. `search.allow_expensive_queries: null` there allows them again.
    Without a leading `*` many are not needed.
- id: es.shards_which_over_limit
  contains: ['shards, which is over the limit of']
  meaning: A search covers more shards than is allowed.
  advice: 'Ask for a shorter time, or fewer indices. See ES_SHARD_LIMIT: many small shards make each search expensive.'
- id: es.between_max_gram_min
  contains: [between max_gram and min_gram, between max_shingle_size and min_shingle_size]
  meaning: An index cuts words into more pieces than is allowed.
  advice: >-
    Set `index.max_ngram_diff` (`index.max_shingle_diff`) of the index, and in its template, to the number that the line
    asks for. From version 7 on it is 1. More pieces take much room.
- id: es.http_header_larger
  contains: [HTTP header is larger than, TooLongHttpHeaderException, too_long_http_header_exception]
  meaning: A program sends longer headers than is allowed.
  advice: >-
    Most often cookies, or a long token, that a proxy hands on: let it leave them out. Else set `http.max_header_size`
    in elasticsearch.yml of all nodes to twice what the line names, and `bdops es restart`.
- id: es.makes_object_resolution_ambiguous
  contains: [makes object resolution ambiguous, cannot contain only whitespace, field name cannot be an empty string]
  meaning: A field's name has a dot, or nothing, where none may be.
  advice: >-
    The sender makes names of data. Let it, or a pipeline, rename or drop that field: no dot first or last, no two in a
    row.
- id: es.not_configured_mappings
  contains: [has not been configured in mappings]
  meaning: A mapping names an analyzer that its index does not have.
  advice: Write it into `settings.analysis` of the same index or template.
- id: es.no_such_remote_cluster
  contains: ['no such remote cluster: [', no_such_remote_cluster_exception, NoSuchRemoteClusterException]
  meaning: Somebody asks another cluster by a name that is not known here.
  advice: >-
    `GET _remote/info` shows the names. Set it up by `PUT _cluster/settings` with `cluster.remote.NAME.seeds`. Is there
    a `:` in the name of an index by mistake?
- id: es.trying_create_too_many_buckets
  contains: [Trying to create too many buckets]
  meaning: A search makes more groups than is allowed.
  advice: >-
    In Kibana or Grafana: a shorter time, a longer interval, or fewer groups within groups. A higher
    `search.max_buckets` takes heap from all.
- id: es.result_window_too_large
  contains: [Result window is too large, Batch size is too large]
  meaning: A program wants more hits at once, or pages further, than is allowed.
  advice: >-
    Let it use `search_after`, or a scroll. A higher `index.max_result_window` (`PUT INDEX/_settings`) costs heap with
    each page.
- id: es.too_many_clauses
  contains:
  - TooManyClauses
  - too_many_clauses
  - maxClauseCount is set to
  - field expansion matches too many fields
  - too many nested clauses
  - too_many_nested_clauses
  - used in the Terms Query request has exceeded
  - matches too many fields, limit
  - used in the Regexp Query request has exceeded
  meaning: A search has more conditions, or covers more fields, than is allowed.
  advice: >-
    A long list of values belongs in one `terms` query. A search over all fields needs fewer: name them in it, or in
    `index.query.default_field`. See ES_FIELDS. Before 8.1 `indices.query.bool.max_clause_count` in elasticsearch.yml
    raises the limit, at the cost of heap.
- id: es.trying_retrieve_too_many_docvalue_fields
  contains: [Trying to retrieve too many docvalue_fields]
  meaning: An index has more fields with dates than Kibana may ask for at once.
  advice: >-
    `PUT INDEX/_settings` with `index.max_docvalue_fields_search: 200`, and the same in the template. Kibana 7.11 and
    later do not need it.
- id: es.maximum_allowed_analyzed_highlighting
  contains: [maximum allowed to be analyzed for highlighting]
  meaning: A text is too long for its hits to be marked.
  advice: >-
    Switch `doc_table:highlight` off in Kibana's advanced settings. Or `PUT INDEX/_settings` with a higher
    `index.highlight.max_analyzed_offset`.
- id: es.cannot_store_async_search_response_larger
  contains: [Can't store an async search response larger, is bigger than the maximum allowed]
  meaning: The answer to a search is too large.
  advice: Ask for a shorter time, fewer fields or fewer rows.
- id: es.http_line_larger
  contains: [An HTTP line is larger than, too_long_http_line]
  meaning: A program puts too much into one address, such as the names of many indices.
  advice: >-
    Let it name them by a pattern (`logs-*`), fewer at once, or in the body. Else `http.max_initial_line_length: 16kb`
    in elasticsearch.yml of all nodes, and `bdops es restart`.
- id: es.code_413
  contains:
  - '[413]'
  - code=>413
  - Request Entity Too Large
  - HTTP content length exceeded
  - entity content is too long
  - Payload content length greater
  - 413 Payload
  - with a chunk that was too large
  pattern:
  - '\): \[413\]'
  - code=>413
  - Request Entity Too Large
  - HTTP content length exceeded
  - entity content is too long
  - Payload content length greater
  - 413 Payload
  - with a chunk that was too large
  meaning: A program sends, or gets, more at once than is allowed.
  advice: >-
    Let it send at most 10 MB at once (Beats: `bulk_max_size`; Fluentd: `bulk_message_request_threshold`). Is there a
    proxy between? nginx takes 1 MB (`client_max_body_size`), Kibana too (`server.maxPayload`). The server takes 100 MB.
- id: es.immense_term
  contains: [immense term]
  meaning: A value is too long for a `keyword` field, so its document is refused.
  advice: >-
    The line names the field. Set `ignore_above: 8191` for it in the template, which keeps such documents, or make it
    `text`; then write to a new index (`POST ALIAS/_rollover`).
- id: es.no_handler_type
  contains:
  - No handler for type [
  - Wrong value for index [
  - 'unsupported parameters:'
  - Failed to parse mapping [
  - The mapper type [
  pattern: (?:No handler for type \[|[Tt]he mapper type \[|Wrong value for index \[|unsupported parameters:|Could not convert \[)
  meaning: A program's mapping has something that this server does not know.
  advice: >-
    `GET /` shows its version: take the program's that fits it, and let that make its template anew. Some types need a
    plugin (`murmur3`, `annotated_text`), or are there in one of Elasticsearch and OpenSearch alone (`flattened`,
    `knn_vector`).
- id: es.handler_found_uri
  contains: [o handler found for uri, 'Content-Type header [', Unable to parse response body for Response]
  meaning: A program asks for something that this server does not have.
  advice: >-
    It is made for another version, or for the other of Elasticsearch and OpenSearch (`_ilm`, `_license`, `_xpack`):
    `GET /` shows which this is. Take the program's version that fits it.
- id: es.would_more_than_type
  contains:
  - would have more than 1 type
  - '1: type is missing'
  - can't start with '_'
  - unknown parameter [_type]
  - Malformed action/metadata line
  - contains unrecognized parameter
  - unless the include_type_name parameter is set
  - unknown query [filtered]
  - no [query] registered for
  - '] for create index'
  meaning: A program is made for another version of the server.
  advice: >-
    Upgrade it. Is it the type of the documents? Set that to `_doc`, for Elasticsearch 8 and OpenSearch 2 to none
    (Fluentd: `suppress_type_name true`; Fluent Bit: `Suppress_Type_Name On`; Logstash: without `document_type`).
- id: es.kubernetes_labels
  contains: [kubernetes.labels]
  pattern: kubernetes\.labels\.[^\]]*\].*(?:of type object|as object, but found|cannot be changed|object mapping)
  meaning: Labels of Kubernetes do not fit the mapping of their index, and logs are refused.
  advice: >-
    `app` and `app.kubernetes.io/name` cannot both be there. Let the dots be replaced (Fluent Bit: `Replace_Dots On`;
    Fluentd: the filter `dedot`; Filebeat: `labels.dedot: true`), and write to a new index.
- id: es.index_server_itself_gets_mapping
  contains: [strict_dynamic_mapping_exception]
  pattern: '"index" ?: ?"\.[^"]*".*strict_dynamic_mapping_exception'
  meaning: An index of the server itself gets a mapping that is not its own, from a template for all names.
  advice: >-
    `GET _template` and `GET _index_template`: a pattern such as `*` or `.security-*` reaches it. Narrow that, or delete
    the template when it is of an older version. Save it first (`GET`): new indices lose its settings. Delete only the
    half-made copy (`...-reindexed-for-8`), while the index that it was made of is there and has the alias, and try
    again.
- id: es.strict_dynamic_mapping
  contains: [strict_dynamic_mapping_exception, StrictDynamicMappingException, 'dynamic introduction of [']
  meaning: An index takes no fields that its mapping does not name.
  advice: >-
    The line names the field. Add it (`PUT INDEX/_mapping`), in the template too, or set `dynamic: false` there, which
    keeps it without a search on it. Was a program upgraded? Let it load its new template.
- id: es.nested_documents_exceeded_allowed_limit
  contains: [nested documents has exceeded the allowed limit, 'Limit of nested fields [', 'Limit of mapping depth [']
  meaning: Documents are nested deeper, or more often, than is allowed.
  advice: >-
    Each nested part is a document of its own. Map the part as `flattened` (OpenSearch: `flat_object`), or split the
    document. Raise the limit that the line names only a little.
- id: es.provided_grok_expressions_do_not_match
  contains:
  - Provided Grok expressions do not match
  - failed to execute pipeline [
  - unable to parse date [
  - Unable to find match for dissect pattern
  - Unable to convert [
  min_count: 3
  meaning: A pipeline cannot read documents, and they are refused.
  advice: >-
    The line shows one. Was Filebeat or an integration upgraded? Load its pipelines again: `filebeat setup --pipelines`.
    Else correct the pattern: `POST _ingest/pipeline/NAME/_simulate`; `ignore_failure: true` keeps such documents as
    they are.
- id: es.template_refused_another_one_pattern
  contains: [multiple index templates may not match]
  meaning: A template is refused, as another one has its pattern and its priority.
  advice: >-
    The line names the other one. Give yours another `priority`: above 200 if it is to win over Elastic's own ones,
    which have `logs-*-*` and `metrics-*-*`. Or give its indices another name.
- id: es.whitelisted_reindex_remote
  contains: [whitelisted in reindex.remote, allowlisted in reindex.remote]
  meaning: It may not copy from that cluster.
  advice: >-
    Put its `HOST:PORT` into `reindex.remote.whitelist` (OpenSearch: `reindex.remote.allowlist`) in elasticsearch.yml of
    all nodes, with `reindex.ssl.certificate_authorities` for `https`, and `bdops es restart`.
- id: es.no_write_index_defined_alias
  contains: [no write index is defined for alias, can't execute a single index op]
  meaning: A program writes to an alias that does not say which of its indices takes writes.
  advice: >-
    `GET _alias/ALIAS` shows them. `POST _aliases`, with `add` for the newest and `is_write_index: true`. Let no other
    program add the alias to more.
- id: es.write_index_data_stream
  contains: [is the write index for data stream]
  meaning: The newest index of a data stream cannot be deleted.
  advice: >-
    Does nobody need its documents? `POST STREAM/_rollover` first, then delete it. {LOST}. `DELETE _data_stream/STREAM`
    would delete all data of the stream.
- id: es.forbidden_index_closed
  contains: [FORBIDDEN/4/index closed, index_closed_exception, IndexClosedException]
  meaning: An index is closed.
  advice: >-
    `POST INDEX/_open`, if it is still needed: nothing is lost. Does a program write to an old one of a series? Write to
    the newest, by its alias. Else take it out of what asks for it (`ignore_unavailable`).
- id: es.forbidden_index_preparing_close
  contains: [FORBIDDEN/4/index preparing to close]
  meaning: An index takes no writes, as it is being closed or was left half closed.
  advice: >-
    Does it last? `GET _cluster/state/blocks` names the index, under block 4; its settings do not show it. `POST
    INDEX/_open` lets writes in again, and `POST INDEX/_close` finishes the closing. Nothing in it is lost.
- id: es.forbidden_cluster_read_only
  contains: [FORBIDDEN/6/cluster read-only, FORBIDDEN/13/cluster read-only]
  meaning: The whole cluster can only be read, as somebody set it so.
  advice: >-
    `GET _cluster/settings` shows `cluster.blocks.read_only`, or `read_only_allow_delete`. Ask who set it, then set it
    to `null` by `PUT _cluster/settings`.
- id: es.setting_not_known_here_refused
  contains: ['unknown setting [']
  pattern: unknown setting \[(?!archived\.)
  meaning: A setting is not known here, and is refused.
  advice: >-
    Is it written rightly? The line may say what was meant. Is it a plugin's, or of another version? Take it out of the
    template or the request.
- id: es.script
  contains: [script_exception, ScriptException]
  meaning: A script in a search or a pipeline fails.
  advice: >-
    `caused_by` names the reason, and `script_stack` the place. Most often a document lacks the field: ask first
    (`doc['F'].size() != 0`, in pipelines `ctx.F != null`).
- id: es.failed_find_nested_object_under_path
  contains: [failed to find nested object under path]
  meaning: A search looks inside parts that the index does not have as `nested`.
  advice: >-
    The program's index is of an older form: let the program make it anew, and fill it again (shops: rebuild the search
    index).
- id: es.running_not_stored_results
  contains: [running and hasn't stored its results]
  meaning: Somebody asks for a task whose result was not kept.
  advice: 'Was its node restarted? Then the task is gone: begin it again. `GET _tasks?detailed` shows what runs.'
- id: es.document_missing
  contains: [document_missing_exception, DocumentMissingException]
  meaning: A document is to be changed that is not there.
  advice: >-
    Let the program send `doc_as_upsert: true`, or make it first. Was it deleted, or is it in an older index of the
    series? Then nothing is wrong with the server. After a delete or a rollover, use no upsert: it makes a new document
    with only the changed fields.
- id: es.search_parse
  contains:
  - SearchParseException
  - search_parse_exception
  - x_content_parse_exception
  - Failed to parse query [
  - parsing_exception
  - ParsingException[
  pattern: (?i)(?:search_?|x_content_)parse_?exception|Failed to parse query \[|(?<![a-z_])parsing_?exception
  min_count: 3
  meaning: A search is written wrongly, or for another version.
  advice: >-
    The line shows where. Somebody typed it? Signs such as `/ : ( ) [ ]` need a `\` before them, or quotes around the
    text. Does a program write it? Take its version for this server.
- id: es.cannot_cast_bytes_ref
  contains: [cannot be cast to org.apache.lucene.util.BytesRef, educing the aggregations failed]
  meaning: A field has one type in some indices, and another in others, so they cannot be searched together.
  advice: >-
    `GET PATTERN/_field_caps?fields=FIELD` shows which type it has where. Correct the template, and search the older
    indices apart until they are gone, or copy them into new ones (`POST _reindex`).
- id: es.opendistro_ism_config
  kind: harmless
  contains: ['[.opendistro-ism-config]', ISM config index not exist]
  pattern: no such index \[\.opendistro-ism-config\]|ISM config index not exist
  meaning: OpenSearch looks for its policies, and there are none yet.
  advice: >-
    No harm. Had it policies? Then the index `.opendistro-ism-config` was deleted: restore it from a snapshot, or make
    the policies anew.
- id: es.input_string
  contains: ['For input string:']
  pattern: 'failed to create query: For input string:'
  meaning: A search compares numbers with text.
  advice: >-
    The field is a number, and the program or the user looks for words in it, as a search over all fields does.
    `lenient: true` in the query leaves such fields out.
- id: es.since_not_indexed
  contains: [since it is not indexed]
  meaning: A search looks for a field that is kept without being searchable.
  advice: >-
    Its mapping has `index: false`. Set that right in the template for new indices; copy the old ones if they need it
    (`POST _reindex`).
- id: es.different_number_dimensions
  contains:
  - has a different number of dimensions
  - query vector has a different dimension
  - Query vector has invalid dimension
  - than defined in the mapping [
  meaning: A search by vectors has another length than the documents.
  advice: >-
    The program makes its vectors with another model than the one that the documents were written with. One model for
    both: then write the documents anew into a new index.
- id: es.no_field_found
  contains: ['No field found for [']
  pattern: No field found for \[[^\]]*\] in mapping
  meaning: A script asks for a field that some documents, or an index, do not have.
  advice: >-
    The line names it. Let the script ask first: `doc.containsKey('FIELD') && doc['FIELD'].size() > 0`. Does the pattern
    of the search cover indices of others? Leave them out.
- id: es.search_max_keep_alive
  contains: [search.max_keep_alive]
  meaning: A search is to be kept open longer than is allowed.
  advice: >-
    Let the program ask for less time per page (`scroll=5m`): it counts anew with each. Open searches keep deleted data
    on the disk.
- id: es.use_one_more_indices
  contains: [It is in use by one or more indices]
  meaning: A policy is still in use, and is not deleted.
  advice: >-
    The line names the indices. Give them another one (`PUT INDEX/_settings` with `index.lifecycle.name`), and take it
    out of the templates first. Read the other one before: it may delete at once those that are past its age.
- id: es.num_hits
  contains: [numHits must be > 0]
  meaning: A search asks for no hits in a way that this version refuses.
  advice: 'Let the program send `size: 0` without `sort` or `collapse`, or a size of 1 or more.'
- id: es.exceeded_max_allowed_inline_script_size
  contains: [exceeded max allowed inline script size]
  meaning: A script is longer than is allowed.
  advice: >-
    Values belong in its `params`, not in its text: then it is compiled once, too. `script.max_size_in_bytes` raises the
    limit.
- id: es.index_not_found
  contains: [index_not_found_exception, IndexNotFoundException, 'no such index [']
  min_count: 3
  meaning: Somebody asks for an index that is not there.
  advice: >-
    The line names it. `GET _cat/indices?v&s=index` and `GET _cat/aliases`: was it deleted, or not made yet? The
    program's own set-up makes it. Are its data missed? `bdops es snapshot list`.

# What clients write, or a server of them, when the cluster is the cause.
clients:
- id: es.exists_same_name_alias
  contains:
  - exists with the same name as the alias
  - Deflector exists as an index
  - index and alias names need to be unique
  - _deflector]
  pattern: exists with the same name as the alias|Deflector exists as an index|names need to be unique|newest index number for
  meaning: An index has the name that an alias should have.
  advice: >-
    A program wrote to the name while the alias was missing, and the index was made for it. Stop the writers, and `POST
    _reindex` what it holds into the newest index of the series. Only when all its documents are there, delete it, and
    make the alias again. `action.auto_create_index` (`-NAME,+*`) by `PUT _cluster/settings` prevents it.
- id: es.cluster_state_red
  contains: [cluster state is RED, cluster is unreachable or unhealthy, 'cluster not available, skipping']
  meaning: Graylog waits, as the cluster is red or does not answer.
  advice: >-
    See ES_STATUS: `bdops es check` says what is missing. Graylog keeps the messages meanwhile, and goes on by itself:
    see that its disk has room for them.
- id: es.too_many_dynamic_script_compilations_within
  contains: [Too many dynamic script compilations within]
  meaning: Programs send more new scripts than it may compile in 5 minutes.
  advice: >-
    After a start, or when pipelines of Beats are loaded, it passes. Does it last? Values belong in the `params` of a
    script, not in its text. Else raise the limit that the line names by `PUT _cluster/settings`
    (`script.max_compilations_rate: 300/5m`).
- id: es.et_fielddata_true
  contains: ['et fielddata=true on [', 'Field data loading is forbidden on [', 'Fielddata is disabled on [']
  meaning: Somebody sorts, groups or counts by a field that is text.
  advice: >-
    The line names the field. Use its part for whole values (`NAME.keyword`). Has it none? Its template does not reach
    the index, as another with the same pattern (`*`) comes first: `POST _index_template/_simulate_index/INDEX` shows
    which. Correct that, and write to a new index. Do not set `fielddata=true`: it fills the heap.
- id: es.cannot_restore_index
  contains: ['cannot restore index [']
  pattern: cannot restore index \[.*already exists
  meaning: A restore finds that an index is there already.
  advice: >-
    `bdops es snapshot restore` puts it beside that one under another name. `GET _cat/indices/NAME` shows what is there,
    which may be one that a program made anew when the old one was deleted. Is it of no use? `--into-place` replaces it,
    and what was written to it is lost.
- id: es.cannot_changed_type
  contains:
  - cannot be changed from type
  - of different type, current_type [
  - conflicts with existing mapp
  - but this name is already used for a
  pattern: cannot be changed from type|of different type, current_type \[|[Mm]apper for \[.*conflicts with existing mapp|but this name is already used for a
  meaning: Documents, or a template, want another type of field than their index has, and are refused.
  advice: >-
    The line names the field. The type of a field never changes in an index: correct the template (`GET
    _index_template`, `GET _template`), or the program that sends its own, then write to a new index (`POST
    ALIAS/_rollover`; daily ones do so tomorrow). Clients do not send again what was refused.
- id: es.cannot_override_settings_system_indices
  contains: [Cannot override settings on system indices]
  meaning: Settings are sent to all indices, and those of the server itself do not take them.
  advice: 'Leave these out: `PUT *,-.*/_settings`. Was it to end the block of a full disk? That ends by itself.'
- id: es.mapper_parsing
  contains:
  - mapper_parsing_exception
  - document_parsing_exception
  - failed to parse field [
  - t merge a non object mapping
  - MapperParsingException
  - DocumentParsingException
  - failed to parse date field
  - object mapping [
  - but found a concrete value
  min_count: 3
  meaning: Documents do not fit the mapping of their index, and are refused.
  advice: >-
    The line names the field: two programs write different things into it. Give one of them another name or index.
    `index.mapping.ignore_malformed: true` in the template keeps the rest of the document.
- id: es.pipeline_id
  contains: ['pipeline with id [']
  pattern: pipeline with id \[[^\]]*\] does not exist
  meaning: Documents name an ingest pipeline that is not there, and are refused.
  advice: >-
    Let the program that sends them make it: `filebeat setup --pipelines`, after each upgrade again. Does `GET
    _ingest/pipeline/NAME` show it? Then a node could not load it: send it again by `PUT`, and the answer says why.
    Clients do not send again what was refused.
- id: es.only_write_ops_op_type_create
  contains:
  - only write ops with an op_type of create are allowed in data streams
  - timestamp field [@timestamp] is missing
  meaning: A program writes to a data stream as if it were an index.
  advice: >-
    Let it only create documents (Logstash: `data_stream => true` or `action => create`; Fluentd: `write_operation
    create`).
- id: es.unknown_setting_archived
  contains: ['unknown setting [archived.']
  meaning: No cluster setting can be changed, as one of an older version is in the way.
  advice: '`bdops doctor --fix`, or `PUT _cluster/settings` with `null` for `archived.*`. ES_VERSIONS shows them.'
- id: es.forbidden_index_read_only
  contains: [FORBIDDEN/5/index read-only]
  meaning: An index takes no changes, as `index.blocks.read_only` is set on it.
  advice: >-
    Somebody set it, or a policy: ask why. `PUT INDEX/_settings` with `{"index.blocks.read_only": null}` ends it, with
    no other setting in the request, and with `index.` before the name. Other blocks go after it.
- id: es.forbidden_index_write
  contains: [FORBIDDEN/8/index write]
  meaning: An index takes no writes, as `index.blocks.write` is set on it.
  advice: >-
    A lifecycle policy sets it before it shrinks or merges an index: write to the newest one, by its alias. Amazon sets
    it while disks are nearly full: make room first. Then set it to `null`.
- id: es.forbidden_index_metadata
  contains: [FORBIDDEN/9/index metadata]
  meaning: An index hides its settings and takes no new ones, as `index.blocks.metadata` is set on it.
  advice: >-
    Somebody set it: ask why. `PUT INDEX/_settings` with `{"index.blocks.metadata": null}` ends it, with no other
    setting in the request. Other blocks go after it.
- id: es.forbidden_index_read
  contains: [FORBIDDEN/7/index read]
  meaning: An index cannot be searched, as `index.blocks.read` is set on it.
  advice: 'Somebody set it: ask why. `PUT INDEX/_settings` with `{"index.blocks.read": null}` ends it.'
- id: es.forbidden_cluster_create_index_blocked
  contains: [FORBIDDEN/10/cluster create-index blocked, Putting index create block on cluster]
  meaning: OpenSearch makes no new index, as all its disks are nearly full.
  advice: 'See ES_DISK: make room, or add nodes. The block ends by itself.'
- id: es.not_enough_active_copies_meet
  contains: [Not enough active copies to meet]
  meaning: Writes wait for more copies than there are.
  advice: >-
    `bdops es check` says which nodes are away: start them. `index.write.wait_for_active_shards: 1` by `PUT
    INDEX/_settings` lets writes through (the client may ask for more itself).
- id: es.cluster_not_yet_ready_request_params
  contains: [Cluster is not yet ready (request params, Waiting for elasticsearch cluster to become ready]
  meaning: Kubernetes waits until the cluster is green.
  advice: >-
    See ES_STATUS for what keeps it yellow or red. Replicas that can have no node keep it so for ever: set
    `number_of_replicas` to what the nodes can hold, or `wait_for_status=yellow` in the chart's
    `clusterHealthCheckParams`.
- id: es.incompatible_cluster_routing_allocation
  contains: [incompatible_cluster_routing_allocation]
  meaning: Kibana does not start, as shards may not be allocated.
  advice: >-
    See ES_ALLOCATION_SETTINGS: once no restart is under way, set `cluster.routing.allocation.enable` to `null`. Kibana
    goes on by itself.
- id: es.another_kibana_instance_appears_migrating
  contains: [Another Kibana instance appears to be migrating, Another instance of OpenSearch Dashboards appears]
  meaning: Kibana waits for another one, which may have ended half way.
  advice: >-
    Does another Kibana run? Wait for it. If not: is the cluster well (`bdops es check`)? Mend that first. Then `GET
    _cat/aliases/.kibana*`: if no alias points to the index that the line names, delete that one, and restart Kibana.
    With an alias it has the dashboards: keep it.
- id: es.unable_complete_saved_object_migrations
  contains: [Unable to complete saved object migrations for, index_not_green_timeout, index_not_yellow_timeout]
  meaning: Kibana does not start, as it cannot bring its own index up to date.
  advice: >-
    The end of the line says why. Most often the cluster is: `bdops es check` (ES_STATUS, ES_DISK, ES_SHARD_LIMIT). Then
    restart Kibana. Delete no `.kibana` index: the dashboards are in it.
- id: es.primary_shard_not_active
  contains: [primary shard is not active]
  min_count: 3
  needs_peers_up: true
  meaning: Writes find no primary.
  advice: >-
    See ES_STATUS: `bdops es check` says which nodes are away, and why a shard has none. Right after a start it passes.
- id: es.index_read_only_allow_delete_api
  contains: [read-only-allow-delete block, index read-only / allow delete (api)]
  meaning: An index takes no writes, as a disk is or was nearly full.
  advice: >-
    See ES_DISK and ES_READ_ONLY_BLOCK: make room first, then the block ends by itself (before Elasticsearch 7.4 by
    hand).
- id: es.service_unavailable
  contains:
  - SERVICE_UNAVAILABLE/
  - MasterNotDiscoveredException
  - master_not_discovered_exception
  - ClusterManagerNotDiscoveredException
  - cluster_manager_not_discovered_exception
  - no master known for action
  min_count: 3
  needs_peers_up: true
  meaning: The cluster has no master, or has just started.
  advice: >-
    `bdops es check` says which masters are missing, or that `gateway.*` settings wait for more nodes. Within a minute
    after a start it passes.
- id: es.incompatible_nodes_cluster
  contains: [incompatible nodes in your cluster, is incompatible with the following]
  meaning: Kibana is of another version than the server.
  advice: 'Give it the very version of the nodes. To upgrade: the nodes first, all of them, then Kibana.'
- id: es.belongs_more_recent_version_kibana
  contains: [belongs to a more recent version of Kibana]
  meaning: Kibana's own index was written by a newer Kibana.
  advice: >-
    Start the newer version again, on all its hosts. To go back for good, restore `.kibana*` from a snapshot of before
    the upgrade. Dashboards that were made or changed since are lost: export them first.
- id: es.does_not_match_certificate_altnames
  contains:
  - does not match certificate's altnames
  - does not match the certificate subject
  - No subject alternative
  - 'x509: certificate is valid for'
  - 'x509: cannot validate certificate for'
  meaning: A client calls the server by a name that its certificate does not have.
  advice: >-
    Use a name that it has: `openssl s_client -connect HOST:9200 </dev/null | openssl x509 -noout -ext subjectAltName`.
    Or make one with this name, by the same CA. Until then let it verify the CA alone (`verification_mode: certificate`;
    Kibana: `elasticsearch.ssl.verificationMode`).
- id: es.certificate_signed_unknown_authority
  contains:
  - certificate signed by unknown authority
  - unable to get local issuer certificate
  - unable to verify the first certificate
  - self signed certificate
  - self-signed certificate
  - PKIX path building failed
  meaning: A client does not trust the server's certificate.
  advice: >-
    Give it the CA: Elasticsearch 8 has it in `certs/http_ca.crt` (Beats: `ssl.certificate_authorities`; Kibana:
    `elasticsearch.ssl.certificateAuthorities`; Elastic Agent: `--certificate-authorities`, and `--fleet-server-es-ca`).
- id: es.gave_http_response_https_client
  contains: [gave HTTP response to HTTPS client, 'SSL routines:ssl3_get_record:wrong version number']
  meaning: A client speaks https, and the server http.
  advice: Let it use `http://`. Better, switch TLS on for the server (`xpack.security.http.ssl`).
- id: es.socket_hang_up
  contains:
  - socket hang up
  - Empty reply from server
  - Remote end closed connection without response
  - NoHttpResponseException
  meaning: A client gets no answer, most often as it speaks http, and the server https.
  advice: >-
    Let it use `https://`, with the CA of the cluster. Does it do so already? Then something between them closes
    connections (a proxy, a firewall), or the node has just ended: `bdops es check`.
- id: es.response_error
  contains: ['[ResponseError]: Response Error']
  min_count: 3
  meaning: OpenSearch Dashboards gets an error from OpenSearch, and does not say which.
  advice: >-
    Within minutes after a start it passes. Else the log of OpenSearch says why: most often the password in
    `opensearch.password` is wrong, or there are no users yet.
- id: es.connect_callback_failed
  contains: [the onConnect callback failed]
  pattern: the onConnect callback failed(?!.*(?:is too old|default distribution))
  meaning: A Beat reaches the server, and cannot set itself up there.
  advice: >-
    The end of the line says why. Most often its user lacks rights: let an administrator run `filebeat setup` once, and
    set `setup.template.enabled` and `setup.ilm.enabled` to `false` in its own settings.
- id: es.reactor_status_stopped
  contains: ['I/O reactor status: STOPPED']
  meaning: A Java program's client of the server has stopped, and does not start again by itself.
  advice: >-
    Restart the program. What ended it is in its log before the first such line, most often an OutOfMemoryError: give it
    more heap, or let it ask for less at once.
- id: es.elasticsearch_output_not_configured_enabled
  contains: [but the Elasticsearch output is not configured/enabled]
  meaning: A Beat can set itself up only where the server is its output.
  advice: >-
    Once: `filebeat setup -E output.logstash.enabled=false -E 'output.elasticsearch.hosts=["HOST:9200"]'`. Then let it
    send to Logstash again.
- id: es.definition_key_missing
  contains: [definition for this key is missing]
  meaning: Kibana does not know one of its settings.
  advice: >-
    The line names it. Was it upgraded? Some have new names (`elasticsearch.url` is `elasticsearch.hosts`), others are
    gone: take those out of kibana.yml.
- id: es.unable_write_kibana_uuid_file
  contains: [Unable to write Kibana UUID file, Unable to write to UUID file]
  meaning: Kibana may not write to its own folder.
  advice: Give `path.data` of kibana.yml to its user (`chown -R kibana`). Somebody may have started it as root.
- id: es.script_heap_out_memory
  contains: [JavaScript heap out of memory]
  meaning: Kibana has too little memory.
  advice: >-
    Put `--max-old-space-size=2048` into `node.options` beside kibana.yml (a container: NODE_OPTIONS), and give its host
    or container as much more.
- id: es.another_instance_kibana_may_running
  contains: [Another instance of Kibana may be running]
  meaning: Another Kibana still runs on its host.
  advice: '`ss -ltnp` on its host shows who has the port 5601. Stop that one by its service, then start this one.'
- id: es.server_not_ready_yet
  contains: [server is not ready yet, Kibana is not ready]
  meaning: Kibana waits for the server, or for its own index.
  advice: >-
    Its log says for what (`journalctl -u kibana`, `docker logs`): `bdops es log FILE` explains it. Most often the nodes
    are down, its password is wrong, or the disks are full: `bdops es check`.
- id: es.listener_timeout_after_waiting
  contains:
  - listener timeout after waiting for
  - milliseconds timeout on connection
  - 'Request Timeout after '
  - read timeout reached
  - failed with 'Request timed out'
  - Faraday::TimeoutError
  - ConnectionTimeout
  - 'TimeoutError: Request timed out'
  - Client.Timeout exceeded while awaiting
  min_count: 3
  meaning: A client waits longer for an answer than it may.
  advice: >-
    See what keeps the server: ES_HEAP, ES_QUEUES, ES_HOT_SPOT, ES_PENDING_TASKS. Is it always the same large request?
    Let it ask for less, or start it with `wait_for_completion=false`. Clients that write need a minute at least.
- id: es.buffer_space_too_many_data
  contains:
  - buffer space has too many data
  - by buffer overflow
  - failed to flush the buffer
  - failed to flush chunk
  - temporary bulk send failure
  - Encountered a retryable error
  - could not pack/validate JSON response
  min_count: 3
  meaning: A shipper of logs cannot send them, and keeps them.
  advice: >-
    A status in the line says why: 400 a program for another version, 401 and 403 its rights, 413 too much at once, 429
    an overloaded server. Fluent Bit shows the answer with `Trace_Error On`. Is there none? `bdops es check`: ES_QUEUES,
    ES_DISK, ES_READ_ONLY_BLOCK. See that its buffer has room meanwhile.
- id: es.failed_calling_webhook
  contains: [failed calling webhook]
  meaning: Kubernetes asks an operator about each change, and gets no answer.
  advice: >-
    Does the operator run (`kubectl get pods -A`)? Start it. Was it removed? Its `validatingwebhookconfiguration` was
    left: delete that, which ends these checks and loses no data.
- id: es.got_response_code_401
  contains: [Got response code '401', 401 Unauthorized, status=401, status code 401]
  meaning: A client logs in with a wrong password, or with none.
  advice: >-
    `curl -u USER https://HOST:9200` shows whether a password is right. `elasticsearch-reset-password -u USER` makes a
    new one (Elasticsearch 8), which all programs of that user need then.
- id: es.getaddrinfo_enotfound
  contains:
  - getaddrinfo ENOTFOUND
  - EAI_AGAIN
  - no such host
  - Name or service not known
  - ResolutionFailure
  - Temporary failure in name resolution
  meaning: A client does not find the server's name.
  advice: >-
    Correct the address, or the DNS: `getent hosts NAME` on its host. Docker: both containers need one network, and the
    name is that of the service. Kubernetes: `SERVICE.NAMESPACE`.
- id: es.none_configured_nodes_available
  contains:
  - None of the configured nodes are available
  - No living connections
  - no living connections
  - No Living connections
  - Elasticsearch Unreachable
  - ould not push logs to Elasticsearch
  - Failed to connect to backoff(elasticsearch
  - No alive nodes found
  - Unable to retrieve version information from
  - Unable to revive connection
  - 'ECONNREFUSED '
  - to any of the configured Elasticsearch hosts
  - port 9200
  - onnection refused
  - Elasticsearch cannot be reached yet
  - Connection closed unexpectedly
  - failed to connect to node [{#transport#
  - are you sure elasticsearch is running/reachable
  - IndexerConnector initialization failed
  pattern:
  - None of the configured nodes are available
  - '[Nn]o [Ll]iving connections'
  - Elasticsearch Unreachable
  - ould not push logs to Elasticsearch
  - Failed to connect to backoff\(elasticsearch
  - No alive nodes found
  - Unable to retrieve version information from
  - Unable to revive connection
  - to any of the configured Elasticsearch hosts
  - 'port 9200.*refused|:9200.*[Cc]onnection refused|ECONNREFUSED \S*:9200|onnection refused: \S*:9200'
  - Elasticsearch cannot be reached yet
  - Connection closed unexpectedly
  - failed to connect to node \[\{#transport#
  - are you sure elasticsearch is running/reachable
  - IndexerConnector initialization failed
  meaning: A client reaches no node.
  advice: >-
    `bdops es check` says whether they are up. If so, compare the client's address, port (9200; the old transport client
    9300), `cluster.name` and TLS.
- id: es.errors_bad_gateway
  contains: ['Errors::BadGateway', 'Errors::GatewayTimeout', 502 Bad Gateway, 504 Gateway Time]
  min_count: 3
  meaning: A proxy between a client and the server gets no answer from it.
  advice: >-
    `bdops es check` says whether the nodes are up. If so, compare the address and `https` that the proxy, load balancer
    or ingress sends to. With 504 it waits too short a time.
- id: es.server_not_elasticsearch
  contains:
  - server is not Elasticsearch
  - Accept version must be either version
  - Elasticsearch is too old
  - requires the default distribution of Elasticsearch
  meaning: A client is too new for the server, or made for the other product.
  advice: Use a client of the server's major version. For OpenSearch use its own clients, or Elasticsearch's up to 7.13.
- id: es.could_not_index_event_elasticsearch
  contains: [Could not index event to Elasticsearch, 'failed action with response of 400, dropping']
  meaning: Logstash has documents that the server refuses, and drops them.
  advice: >-
    The end of the line says why. `dead_letter_queue.enable: true` in logstash.yml keeps them, to be sent again once
    that is mended.
- id: es.could_not_process_bulk_request
  contains:
  - could not process bulk request
  - document(s) failed to index
  - HTTP status=400 URI=/_bulk
  - part of bulk request failed
  - executed with failures
  - Unknown 400 error from Elasticsearch
  - Failed to perform any bulk index operations
  min_count: 3
  meaning: A program's writes are refused, and it does not say why.
  advice: >-
    `bdops es check` does, most often: ES_DISK, ES_READ_ONLY_BLOCK, ES_SHARD_LIMIT, ES_FIELDS, ES_QUEUES. Is all well?
    Then compare the program's version with the server's.
- id: es.eisdir_illegal_operation_directory
  contains: ['EISDIR: illegal operation on a directory', trying to mount a directory onto a file]
  meaning: A container got a folder where a file should be.
  advice: >-
    Docker makes an empty folder where the file to mount is missing on the host, as a certificate. `rmdir` that folder,
    put the file there, and make the container anew.
- id: es.no_mapping_found
  contains: ['No mapping found for [']
  pattern: No mapping found for \[[^\]]*\] in order to sort on
  meaning: A search sorts by a field that one of its indices does not have.
  advice: >-
    The line names both. Does that index belong to the others? If not, its name only fits the pattern of the search:
    exclude it there (`logs-*,-logs-old`), or rename it. A new one without documents is well after its first.
- id: es.not_master
  contains: [not_master_exception, NotMasterException, not_cluster_manager_exception]
  meaning: The master changed while it was asked for something.
  advice: >-
    Ask once more, any node will do. Does it come back? `bdops es check` says whether there is a master (ES_MASTER).
- id: es.all_shards_failed
  contains:
  - all shards failed
  - No shard available for [
  - NoShardAvailableActionException
  - Partial shards failure
  - Search rejected due to missing shards
  min_count: 3
  needs_peers_up: true
  meaning: A search found no shard that answers.
  advice: 'The causes are below that line. `bdops es check`: is ES_STATUS red? Right after a start it passes.'

# What people ask about most, and what is no trouble.
harmless:
- id: es.received_plaintext_http_traffic_https
  contains: [received plaintext http traffic on an https channel, not an SSL/TLS record]
  pattern: received plaintext http traffic on an https channel|{OF_HTTP}{THROWN}not an SSL/TLS record
  meaning: A client speaks http, and the server https.
  advice: No harm to the server. Let the client use `https://`, with the CA of the cluster.
- id: es.client_does_not_know_cluster
  contains: [did not trust this server's certificate, Exception during establishing a SSL connection, SSL Problem]
  pattern:
  - did not trust this server's certificate.*Netty4HttpChannel
  - '{OF_HTTP}{THROWN}(?:bad_certificate|certificate_unknown|unknown_ca)'
  meaning: A client does not know the cluster's CA.
  advice: 'No harm to the server. Give the client the CA: Elasticsearch 8 has it in `certs/http_ca.crt`.'
- id: es.content_type_header
  contains: [aught exception while handling client http traffic, content_type_header_exception]
  pattern:
  - '{OF_HTTP}{THROWN}only one Content-Type'
  - content_type_header_exception
  meaning: A client sends its kind of content twice.
  advice: >-
    No harm to the server. Let the program, or the proxy before it, send one `Content-Type`: old client libraries set a
    second one.
- id: es.client_closed_connection
  contains:
  - aught exception while handling client http traffic
  - Exception during establishing a SSL connection
  - SSL Problem
  pattern:
  - aught exception while handling client http traffic
  - '{OF_HTTP}{THROWN}(?:Connection reset|[Cc]onnection closed|ClosedChannel|close_notify|Broken pipe)'
  meaning: A client closed its connection.
  advice: >-
    No harm: load balancers and monitoring do so all the time. Does a program fail too? It waits too short a time.
- id: es.send_message_failed_channel
  contains:
  - send message failed [channel
  - exception caught on transport layer
  - ailed to send response
  - ailed to send error
  - ailed to send failure
  - ailed to send bad request response
  - could not send error response
  pattern: (?:send message failed \[channel|exception caught on transport layer){THROWN}(?:ClosedChannel|Connection reset|Broken pipe)|ailed to send (?:response|error|failure|bad request response)|could not send error response
  meaning: Somebody closed a connection before the answer was there.
  advice: >-
    No harm. Is it all the time? Clients, or nodes, wait a shorter time than it needs: see ES_HOT_SPOT. Is it another
    node? See whether that one leaves the cluster.
- id: es.built_security_features_not_enabled
  contains: [built-in security features are not enabled, OpenSearch Security plugin installed but disabled]
  meaning: It asks nobody for a password, and tells that to each client.
  advice: >-
    No harm as long as only its own programs reach port 9200. Do others? Close the port to them now. Logins
    (`xpack.security.enabled: true`) need TLS between the nodes, and a restart of all at once: plan that. With `false`
    in elasticsearch.yml Elasticsearch no longer says so.
- id: es.node_fully_formed_single_cluster
  contains: [This node is a fully-formed single-node cluster]
  meaning: It is a cluster of its own, and has settings to find others.
  advice: >-
    Is it to be alone? Take `discovery.seed_hosts` out. Is it to join others? It never will as it is: see whether it
    holds data that nobody else has (`GET _cat/indices`). Only if not, stop it, move its `path.data` away, and start it.
- id: es.archiving
  contains: [; archiving]
  meaning: Settings that this version does not know were set aside.
  advice: >-
    No harm yet. Later they keep the cluster's settings from being changed: `PUT _cluster/settings` with `"archived.*":
    null` in `persistent`; for an index `PUT INDEX/_settings`.
- id: es.not_their_desired_nodes
  contains: [are not on their desired nodes]
  meaning: Many shards are still on their way to the node where they should be.
  advice: >-
    No harm: it takes hours after a node came or left. Does it last for days? See ES_ALLOCATION_SETTINGS and ES_DISK.
- id: es.task_cancelled
  contains:
  - TaskCancelledException
  - task_cancelled_exception
  - parent task was cancelled
  - Task cancelled before it started
  meaning: A client gave up a search, which was then ended.
  advice: >-
    No harm: browsers and dashboards do so. Does it happen all the time? The searches take longer than clients wait.
- id: es.coordination_state_rejected
  contains: [CoordinationStateRejectedException]
  meaning: One election of a master was overtaken by another.
  advice: >-
    No harm where one is elected (`GET _cat/master`). Is it again and again? Look at the network between the masters,
    and at their disks.
- id: es.delay_recovery
  contains:
  - DelayRecoveryException
  - limit of incoming shard recoveries
  - limit of outgoing shard recoveries
  - shard data is still being retrieved
  - primary shard for this replica is not yet active
  meaning: A copy of a shard waits for its turn, and is tried again.
  advice: >-
    No harm: they come one after another. Does one wait for hours? `GET _cat/recovery?v&active_only=true` shows what is
    being copied; see ES_UNASSIGNED_SHARDS for its primary.
- id: es.allowed_shard_state_one
  contains:
  - allowed when shard state is one of
  - IllegalIndexShardStateException
  - ShardNotFoundException
  - IndexShardClosedException
  meaning: Something is asked of a shard that is just starting, moving or closing.
  advice: 'No harm right after a start or a move: it is asked again. Does it last? See ES_STATUS.'
- id: es.auto_configuration_not_generate_password
  contains: [Auto-configuration will not generate a password]
  meaning: It made no password for `elastic` at this start.
  advice: >-
    `elasticsearch-reset-password -u elastic` on one node makes one. Do that only if nobody has one: the line can come
    at each start, and a reset locks out programs with the old password.
- id: es.dropping_warning_header
  contains: [Dropping a warning header]
  meaning: It has more warnings for a client than fit into an answer.
  advice: No harm. Its log of deprecations has them all.
- id: es.readiness_probe_failed
  contains: [Readiness probe failed]
  meaning: Kubernetes finds its pod not ready yet.
  advice: >-
    No harm within the first minutes. Does it last? Its own log says why: `kubectl logs POD`, and `bdops es log FILE`.
- id: es.node_closed_execution_action
  contains:
  - node closed while execution action
  - unexpected error during the primary phase for action
  - retention lease background sync failed
  - Retention lease sync failed
  - global checkpoint sync failed
  - node_disconnected_exception
  - NodeDisconnectedException
  - NodeClosedException
  - transport not ready yet to handle incoming requests
  - unexpected failure during [node-left]
  - Delete PITs failed
  - Cannot send ban for tasks
  - Exception occurred finding lock
  - Exception occurred releasing lock
  - IOException occurred finding lock
  - Error sweeping shard
  - likely the node is shutting down
  - Not all shards are closed yet, waited
  - failed to handle transport disconnect for node
  - error while sending ping response
  meaning: A node was just stopping or leaving while others spoke with it.
  advice: 'No harm: it is asked again, or another node is. Does it last? `bdops es check` says which nodes are missing.'
- id: es.failed_delete_temp_file
  contains: [failed to delete temp file]
  meaning: It wants to delete a temporary file that is gone already.
  advice: No harm.
- id: es.license_expire
  contains: ['License [will expire] on']
  meaning: Its licence ends soon.
  advice: >-
    See ES_LICENSE. Is it the trial? `POST _license/start_basic?acknowledge=true` goes on with the free one, without
    machine learning, and without logins by LDAP or SAML: make users of the server's own first.
- id: es.failing_shard
  contains:
  - while failing shard
  - for shard entry [
  - failed to apply failed shards
  - failed to apply started shards
  - while sending request [internal:cluster/shard
  - but shard has not been created, mark shard as
  - resend shard failure
  - resend shard started
  - failed to schedule/execute reroute post
  - schedule/execute reroute post unassigned
  meaning: The master is told again that a shard failed or has started.
  advice: It passes as soon as there is a master. Does it last? See ES_MASTER and ES_PENDING_TASKS.
- id: es.failed_delete_index
  contains:
  - failed to delete index
  - failed to delete unassigned index
  - failed to remove index
  - folders will be left on disk
  - with a different index UUID
  meaning: What is left of a deleted index takes room on its disk.
  advice: The server tries again, at its next start at the latest. See ES_DISK. Delete no folder by hand while it runs.
- id: es.status_not_updated
  contains: [status is not updated, failed to reassign persistent tasks, persistent task]
  pattern: status is not updated|failed to reassign persistent tasks|[Pp]ersistent task .*failed
  meaning: A background task was moved to another node.
  advice: 'No harm: it is begun again there. Does it fail again and again? The lines below name the cause.'
- id: es.no_search_context_found_id
  contains: [No search context found for id]
  meaning: A client asks for the next page of a search that is over.
  advice: >-
    No harm to the server. The client takes longer for a page than its `scroll` or `keep_alive` allows, or a node was
    restarted: let it take smaller pages, and begin anew.
- id: es.low_disk_watermark
  contains: ['low disk watermark [', would have less than the required, would have more than the allowed]
  meaning: A disk is so full that it gets no new copies.
  advice: No harm yet. See ES_DISK.
- id: es.cluster_initial
  contains: ['but [cluster.initial_']
  meaning: It still has the setting that founds a cluster.
  advice: >-
    No harm while its disk is there: with an empty one it may found a second cluster. Take
    `cluster.initial_master_nodes` (`initial_cluster_manager_nodes`) out of the configuration of all nodes; the next
    restart is soon enough.
- id: es.during_geoip_databases_update
  contains: [exception during geoip databases update, error updating geoip database]
  pattern: exception during geoip databases update{THROWN}|error updating geoip database
  meaning: It cannot download the GeoIP database, as it does not reach the internet.
  advice: >-
    No harm where no pipeline uses `geoip`: `ingest.geoip.downloader.enabled: false` by `PUT _cluster/settings` ends the
    message. Does one? That setting would delete the databases that there are: let the nodes reach `geoip.elastic.co`
    instead.
- id: es.failed_retrieve_database
  contains: ['failed to retrieve database [', 'failed to download database [']
  meaning: A node does not get the GeoIP database that the cluster has stored.
  advice: >-
    No harm: it tries again. Does it last, and do the nodes reach `geoip.elastic.co`? `PUT _cluster/settings` with
    `ingest.geoip.downloader.enabled: false`, and a minute later `null`, has them downloaded anew.
- id: es.types_removal
  contains:
  - '[types removal]'
  - setting was deprecated in
  - Deprecated field [
  - are deprecated
  - year should be replaced with
  - deprecated and will be removed
  - is deprecated.
  - this request accesses system indices
  - direct access to system indices
  meaning: Clients or settings use what a later version no longer has.
  advice: >-
    No harm yet. Mend it before the next major upgrade: `GET _migration/deprecations` lists more. Does it fill the disk?
    `PUT _cluster/settings` with `logger.org.elasticsearch.deprecation: ERROR` (`org.opensearch`).
- id: es.terminally_deprecated_method
  contains:
  - terminally deprecated method
  - A restricted method in
  - COMPAT locale provider
  - Using incubator modules
  - specified to --add-
  - System::setSecurityManager
  - Java vector incubator API
  - illegal reflective access
  - sun.reflect.Reflection.getCallerClass is not
  - StaticLoggerBinder
  - was deprecated in version
  meaning: Its Java warns the makers of the server.
  advice: No harm.
- id: es.transport_ssl_must_enabled_if_security
  contains:
  - vm.max_map_count [
  - max file descriptors [
  - but memory is not locked
  - max number of threads [
  - default discovery settings are unsuitable
  - initial heap size [
  - system call filters failed to install
  - Transport SSL must be enabled if security
  - Increase RLIMIT_MEMLOCK
  - JVM being swapped out
  - Unable to lock JVM Memory
  - Unable to lock JVM memory
  pattern: \bWARN.*(?:vm\.max_map_count \[|max (?:file descriptors|number of threads) \[|not locked|are unsuitable|initial heap size \[|filters failed|Transport SSL must be enabled)|\bWARN.*(?:RLIMIT_MEMLOCK|JVM being swapped out|lock JVM [Mm]emory)
  meaning: Its host or its settings are not fit for a cluster, and it starts as it is alone.
  advice: 'No harm yet. Mend what the line names before it is to join others: it does not start then.'
- id: es.block_until_refresh_ran_out_slots
  contains: [block until refresh ran out of slots]
  meaning: Very many programs wait until what they wrote can be searched.
  advice: >-
    No harm: the shard is refreshed at once then, which costs more. Let programs write without `refresh=wait_for`, or
    many documents at a time.
- id: es.timed_out_waiting_relocation_hand_off
  contains: [timed out waiting for relocation hand-off to complete]
  meaning: A shard is not moved yet, as writes to it do not end.
  advice: 'No harm: the cluster tries again. Does it last? See ES_QUEUES and ES_HOT_SPOT.'
- id: es.monitor_only_mode
  contains: ['[monitor_only mode]']
  meaning: OpenSearch says which searches it would end if it were told to.
  advice: >-
    No harm: it ends none. See ES_HEAP, and what the search is: `GET _tasks?detailed`. `PUT _cluster/settings` with
    `search_backpressure.mode: enforced` lets it end them.
- id: es.read_metadata_store
  contains: ['''t read metadata from store']
  meaning: A shard is copied in full, as the files that a node has cannot be used.
  advice: No harm. It only takes longer.
- id: es.unable_find_any_unassigned_shards_explain
  contains: [unable to find any unassigned shards to explain, there are no unassigned shards in this cluster]
  meaning: Somebody asks why a shard has no node, and all have one.
  advice: >-
    No harm: it is good news. To ask about one shard name it: `GET _cluster/allocation/explain` with `index`, `shard`
    and `primary`.
- id: es.gateway_auto_import_dangling_indices
  contains:
  - gateway.auto_import_dangling_indices is disabled
  - Config override setting update called with empty
  - 'Json Mapping Error: Cannot invoke'
  - Master key is a required config
  - Falling back to single shard assignment
  - No resource usage stats available
  - Failed loading builtin log types
  - clear cache for realms [[]]
  - trying to update state on non-existing task
  - is a pre-release version
  - not supported on this platform
  - Failed to initialize LogType config index
  - If you plan to use field masking pls configure
  - '%marker but don''t have %node_name'
  - 'MX bean missing: '
  - info deleteOldIndices
  - ignoring unsupported logging configuration
  - initalization thread has not yet completed
  - Cannot apply default config (this is maybe not an error
  - OpenSSL not available (this is not an error
  - Client side initiated TLS renegotiation enabled
  - has a secure counterpart
  - rca_enabled.conf
  - expected, but did not find, a dynamic hosts list
  - Failed to migrate destination data
  - Detector cannot be created as no compatible
  - No SLF4J providers were found
  - Skipping unknown custom object with type
  - performance-analyzer.properties
  - Error in loading metadata for folderLocation
  - performance_analyzer_enabled.conf
  - will not attempt further cluster bootstrapping
  meaning: It says so at each start.
  advice: No harm.
- id: es.no_endpoint_configured_categories
  contains: [No endpoint configured for categories, Default endpoint could not be created, No default storage available]
  meaning: OpenSearch writes no record of who logs in, as it has no place for it.
  advice: >-
    No harm, if nobody wants one. `plugins.security.audit.type: internal_opensearch` in opensearch.yml writes it into an
    index.
- id: es.insecure_file_permissions
  contains: [has insecure file permissions]
  meaning: Other users of its host can read its settings or keys.
  advice: >-
    The line names what. Does it belong to the server's user (`ls -l`)? Then `chmod 700` for a folder, `chmod 600` for a
    file. If not, `chown` it first: else the server can no longer read it.
- id: es.version_conflict_engine
  contains: [version_conflict_engine_exception, VersionConflictEngineException]
  meaning: Two programs write one document at once, or one comes twice.
  advice: 'No harm: what was there stays. Does a program need its update? Let it try again (`retry_on_conflict`).'
- id: es.resource_already_exists
  contains: [resource_already_exists_exception, ResourceAlreadyExistsException, IndexAlreadyExistsException]
  meaning: A program makes an index that is there already.
  advice: No harm. Two of its processes may have started at once. Did it end for that? Start it again.
- id: es.mark_copy_stale
  contains: [mark copy as stale, marking unavailable shards as stale]
  meaning: A copy that missed writes while its node was away is left out.
  advice: No harm. The cluster makes a new one. Does it come again and again? See why that node leaves.
- id: es.cluster_routing_allocation_allow_rebalance
  contains: ['cluster.routing.allocation.allow_rebalance] is set to']
  meaning: Shards are not moved to balance the nodes as long as some have no node.
  advice: No harm. See ES_UNASSIGNED_SHARDS for those.
- id: es.unable_install_syscall_filter
  contains: [unable to install syscall filter, seccomp unavailable]
  meaning: Its kernel or container does not let it give up rights.
  advice: No harm. It runs without that guard, which keeps it from starting other programs.
- id: es.no_bind_variables_provided_single_statement
  contains: [No bind variables have been provided with a single statement]
  meaning: OpenSearch's Performance Analyzer fills a log.
  advice: No harm. Set DISABLE_PERFORMANCE_ANALYZER_AGENT_CLI=true in the container's environment.
- id: es.plugin_requires_additional_permissions
  contains: [plugin requires additional permissions]
  meaning: A plugin tells which rights it has.
  advice: No harm. `install --batch` does not ask.
- id: es.no_actionable_items_list
  contains: [No actionable items in list]
  meaning: Curator finds no index that its filters fit.
  advice: >-
    No harm, if none is due: `ignore_empty_list: true` in its action says so. Else compare its patterns with `GET
    _cat/indices`.
- id: es.restored_connection_es_instance
  contains:
  - Restored connection to ES instance
  - event field won't be used to determine
  - unable to load the Ingest Node pipelines
  - unable to load the ingest pipelines for the configured
  meaning: Logstash or a Beat tells how it goes on.
  advice: >-
    No harm. Does Filebeat send to Logstash, and use modules? Then load their pipelines once by `filebeat setup
    --pipelines`, with the server as its output.
- id: es.generating_random_key_xpack
  contains: [Generating a random key for xpack]
  meaning: Kibana makes new keys at each start.
  advice: >-
    No harm, but everybody must log in again, and alerts stop working. `kibana-encryption-keys generate` makes lasting
    ones: put them into kibana.yml, alike on all its hosts.
- id: es.could_not_register_mbeans
  contains: [Could not register mbeans]
  meaning: Its logging is not shown to Java's own monitoring.
  advice: No harm.

# What says no more than that something went wrong: told where nothing above is.
fallback:
- id: es.reconciler_error
  contains: [Reconciler error]
  meaning: Kubernetes' operator cannot do what the cluster's description wants.
  advice: >-
    The line ends with the cause. Is a field or a volume named wrongly? Correct the description (`kubectl edit`), and
    the operator tries again by itself. Does it wait for the server? See that one's log: `kubectl logs POD`.
- id: es.null_pointer
  contains:
  - null_pointer_exception
  - concurrent_modification_exception
  - array_index_out_of_bounds_exception
  - r.suppressed
  pattern: (?:null_pointer|concurrent_modification|array_index_out_of_bounds)_exception|r\.suppressed{THROWN}(?:NullPointer|ConcurrentModification|ArrayIndexOutOfBounds)Exception
  meaning: A request meets a fault of the server itself.
  advice: >-
    Upgrade to the last patch release of its version, and its plugins with it. Does it stay? The first lines of the
    stack below it name the place: look for them among the reported issues.
- id: es.class_not_found
  contains: [NoClassDefFoundError, NoSuchMethodError, ClassNotFoundException, IncompatibleClassChangeError]
  meaning: A Java program has parts of versions that do not fit each other.
  advice: >-
    Is it a client? Give all its Elasticsearch, OpenSearch and Lucene libraries one version: that of the server. Is it
    the server? Install the same version again, and its plugins.
