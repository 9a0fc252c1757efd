# Log rules for Elasticsearch 5 to 9, OpenSearch and their clients. The format is described in bdops/logs/loader.py.
#
# The texts come from `BootstrapChecks`, `NodeEnvironment`, `NodeMetadata`, `IndexMetadataVerifier`, `PluginsService`,
# `SSLService`, `ElasticsearchUncaughtExceptionHandler`, `JarHell`, `ClusterFormationFailureHelper`, `JoinHelper`,
# `TcpTransport`, `StoreRecovery`, `Store`, `PeerRecoveryTargetService`, `Publication`, `PersistedClusterStateService`,
# `FsHealthService`, `MasterService`, `ClusterApplierService`, `TransportService`, `ThreadPool`, `AuthenticationService`,
# `RealmsAuthenticator`, the OpenSearch security plugin, Java, Docker, systemd and Kubernetes events.

fragments:
  # Requests throw the same exceptions, which are fatal only during startup.
  BOOTING: (?:uncaught exception in thread \[main\]|fatal exception while booting|StartupException|Likely root cause|Exception in thread "main"|b\.Bootstrap *\] \[[^]]*\] Exception){THROWN}
  ONE_POD: >-
    If Kubernetes starts only one pod and waits for it, recreate the StatefulSet with `podManagementPolicy: Parallel`.
    Delete the old one with `--cascade=orphan`, which keeps the pods
  SHARED_DISK: >-
    If it recurs on a shared file system (GlusterFS, NFS, SMB), which changes file times by itself, use local disks
  SMALL_HEAP: >-
    See ES_HEAP. The heap is too small for the node's shards and requests, or the host swaps (`free -m`). The heap can
    be up to half of the memory, and must stay below 32 GB
  # An index in an old snapshot, or a dangling index, does not prevent a start.
  ITS_OWN: (?<!cannot be upgraded\n)(?<!as closed\n)^(?!.*cannot be upgraded).*
  ENDED: (?:fatal error in thread|uncaught exception in thread \[main\]|fatal exception while booting|StartupException|Likely root cause)
  ALL_CHECKS: Also fix any other bootstrap checks that the adjacent lines name
  # Only a node that looks for a master logs these. Other connections break at every restart.
  LOOKING: (?:connectToRemoteMasterNode\[|requesting \[\w+\]|discovery result)
  # The master answered a join, but its own connection to the node failed.
  CALLED_BACK: '{THROWN}/join\]{THROWN}ConnectTransportException'
  LDAP: (?:Authentication to realm \S+ failed|LDAPException|LdapException)
  TOO_LONG: took \[[^]]*\],? (?:which is )?(?:above the warn threshold of|over)
  # TLS errors have the same texts on both ports. These loggers belong to the transport port (9300).
  BETWEEN_NODES: (?:(?:Netty4?|Tcp)Transport\b|TcpChannel|on transport layer)
  # These loggers belong to the HTTP port (9200).
  OF_HTTP: (?:HttpServerTransport|handling client http traffic)
  KEEP_VOLUME: Do not delete the PersistentVolumeClaim, which holds the data
  NO_MASTER: '(?:master|cluster-manager) not discovered '
  # The file on disk may be years old, and loading it would undo all later changes.
  LIVE_CONFIG: >-
    Export the active `config.yml` with `securityadmin.sh -backup FOLDER` and the admin certificate. Correct that file,
    and load only it (`-f FOLDER/config.yml -t config`)
  KEEP: Do not delete anything under `path.data`
  LOST: Deleted data is lost unless a snapshot has it
  SINCE: Writes since the snapshot are lost
  MOVED: Keep the old directory until ES_STATUS is green, because it may have the last copy of a shard
  # Version 8 rearranges `path.data` before it reads the mappings.
  NO_WAY_BACK: >-
    If neither version starts, upgrade no other node, and keep this `path.data`. If the others have a master and
    ES_STATUS is not red, start the old version on a new, empty directory, so that it recovers its shards from them.
    Otherwise restore a snapshot. {SINCE}
  # The master logs this about the target of a failed relocation.
  FAILED_MOVE: (?:received shard failed for|failing shard \[).*relocating \[.*s\[INITIALIZING\]
  # A node that listens only on localhost logs a warning instead, and starts.
  ENFORCED: ^(?!.*\bWARN).*

# Why a process exits or does not start. The most specific rule is first.
fatal:
- include: jvm.heap_too_small
- id: es.max_map_count_too_low
  contains: ['vm.max_map_count [', 'Error: Map failed', 'Exception: Map failed']
  pattern:
  - '{ENFORCED}vm\.max_map_count \['
  - '(?:Error|Exception): Map failed'
  meaning: The host allows too few memory maps.
  advice: >-
    On the host, also for containers, run `sysctl -w vm.max_map_count=1048576`, and add it to `/etc/sysctl.d`.
    {ALL_CHECKS}.
- id: es.file_limit_too_low
  contains: ['max file descriptors [']
  pattern: '{ENFORCED}max file descriptors \['
  meaning: The limit of open files is too low.
  advice: >-
    Add `[Service]` and `LimitNOFILE=65536` with `systemctl edit`, because systemd ignores `limits.conf`. For Docker,
    use `--ulimit nofile=65536:65536`. {ALL_CHECKS}.
- id: es.memory_not_locked
  contains: [but memory is not locked]
  pattern: '{ENFORCED}but memory is not locked'
  meaning: The process may not lock its memory, which `bootstrap.memory_lock` requires.
  advice: >-
    Add `[Service]` and `LimitMEMLOCK=infinity` with `systemctl edit`. For Docker, use `--ulimit memlock=-1:-1`. On
    Kubernetes, remove `bootstrap.memory_lock` and disable swap on the hosts. {ALL_CHECKS}.
- id: es.user_limit_too_low
  contains: ['max number of threads [', 'max size virtual memory [', 'max file size [']
  pattern: '{ENFORCED}max (?:number of threads|size virtual memory|file size) \['
  meaning: A resource limit of the process is too low.
  advice: >-
    With `systemctl edit`, add `[Service]` and the limit that the line names (`LimitNPROC=4096`, `LimitAS=infinity` or
    `LimitFSIZE=infinity`). {ALL_CHECKS}.
- id: es.heap_sizes_differ
  contains: ['initial heap size [']
  pattern: '{ENFORCED}initial heap size \['
  meaning: The initial and maximum heap sizes differ.
  advice: >-
    Set `-Xms` and `-Xmx` to the same value in `jvm.options.d` or ES_JAVA_OPTS (OPENSEARCH_JAVA_OPTS), at most half of
    the memory and below 32 GB. {ALL_CHECKS}.
- id: es.discovery_not_configured
  contains: [default discovery settings are unsuitable]
  pattern: '{ENFORCED}default discovery settings are unsuitable'
  meaning: Discovery is not configured.
  advice: >-
    Set `discovery.seed_hosts` to the cluster's masters. Set `cluster.initial_master_nodes` only for a new cluster,
    because it can make a joining node form a second cluster. For a single node, set `discovery.type: single-node`.
    {ALL_CHECKS}.
- id: es.transport_ssl_must_enabled
  contains: [Transport SSL must be enabled]
  pattern: '{ENFORCED}Transport SSL must be enabled'
  meaning: Security is enabled without transport TLS.
  advice: >-
    Set `xpack.security.transport.ssl.enabled: true`, with certificates from the other nodes' CA
    (`elasticsearch-certutil` for a new cluster). Nodes with and without TLS cannot connect. {ALL_CHECKS}.
- id: es.syscall_filter_failed
  contains: [system call filters failed to install]
  pattern: '{ENFORCED}system call filters failed to install'
  meaning: The kernel, container or unit does not allow the system call filter.
  advice: >-
    If the unit has `SystemCallFilter`, add `seccomp` with `systemctl edit` (OpenSearch 3.0 lacks it). Otherwise the
    kernel or the container's profile forbids seccomp. {ALL_CHECKS}.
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
  meaning: The node's data was written by a newer version.
  advice: >-
    Install the version that it last ran. {KEEP}, and do not use `override-version`. To downgrade permanently, restore a
    snapshot of the older version into a new cluster. {NO_WAY_BACK}.
- id: es.cannot_upgrade_node_version
  contains: [cannot upgrade a node from version, is only supported from version]
  meaning: The upgrade skipped a required intermediate version.
  advice: Reinstall the previous version, and upgrade through the one that the line names (6.8, 7.17 or 8.19). {KEEP}.
- id: es.index_too_old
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
  meaning: The node has an index that is too old for this version.
  advice: >-
    Reinstall the previous version, which works until the new one has joined a cluster. Reindex the old indices
    (ES_VERSIONS), delete unneeded ones, or mark them read-only if the line says so. Then upgrade. {LOST}. {KEEP}.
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
  meaning: The data was written by a newer version, or with a plugin that is gone.
  advice: >-
    Install the version and plugins that the node last ran. {KEEP}. If an index is too old for that version, restore the
    last snapshot with the older version on an empty disk. {SINCE}, so keep the old disk.
- id: es.plugin_version_mismatch
  contains:
  - was built for Elasticsearch version
  - was built for OpenSearch version
  - Unknown properties for plugin
  - due to jar hell
  - is incompatible with Elasticsearch [
  - contains illegal permission
  meaning: A plugin was built for another version.
  advice: >-
    Run `elasticsearch-plugin remove NAME` and `install NAME` (`opensearch-plugin`). If `remove` fails, move its
    directory out of `plugins`. Postpone the upgrade if the plugin has no build for the new version.
- id: es.could_not_load_plugin_descriptor
  contains: [Could not load plugin descriptor]
  meaning: The `plugins` directory contains something that is not a plugin.
  advice: Move the named file or directory out of `plugins`, and start the node.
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
    Use the bundled Java by unsetting JAVA_HOME and ES_JAVA_HOME (OPENSEARCH_JAVA_HOME). After an upgrade, use the
    package's new `jvm.options`, and put your own options into `jvm.options.d`.
- id: es.started_as_root
  contains: [can not run elasticsearch as root, can not run opensearch as root]
  meaning: The server was started as root.
  advice: Run `chown -R` on its data, log and config directories for the service's user, then use `systemctl start`.
- id: es.single_node_without_quorum
  contains: [does not have quorum in voting configuration]
  meaning: The node is configured as a single node, but its data belongs to a cluster with several masters.
  advice: >-
    Remove `discovery.type: single-node`, set `discovery.seed_hosts`, and start the other masters with their disks.
    {KEEP}.
- id: es.shards_without_data_role
  contains: [does not have the data role but has, roles but has index metadata, Node is started with node.data]
  meaning: The node has lost the `data` role but still has shards on disk.
  advice: >-
    Restore the role (`node.roles`; before 7.9, `node.data: true`), start the node, and run `bdops es drain NODE` before
    you remove the role. `repurpose` deletes the shards, so never use it while ES_STATUS is red.
- id: es.plain_setting_in_keystore
  contains: ['must be stored inside elasticsearch.yml, but was found inside the']
  meaning: The keystore has a setting that belongs in elasticsearch.yml.
  advice: Run `elasticsearch-keystore remove NAME` for the named setting, and add it to elasticsearch.yml.
- id: es.must_set_keystore
  contains: [must be set in keystore]
  meaning: The keystore lacks a key that a setting requires.
  advice: >-
    Compare `elasticsearch-keystore list` with a running node, and `add` or `add-file` the same key. A new key cannot
    decrypt existing data.
- id: es.unknown_setting_at_start
  contains:
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  - Exception in thread "main"
  - unknown setting [
  - unknown secure setting [
  pattern: '{BOOTING}(?P<cause>unknown (?:secure )?setting \[)'
  meaning: A setting is unknown.
  advice: >-
    Correct or remove it in elasticsearch.yml (opensearch.yml) or the container's environment, or install the plugin
    that defines it. For a secure setting, run `elasticsearch-keystore remove NAME`.
- id: es.found_index_level_settings_node
  contains: [Found index level settings on node level]
  meaning: elasticsearch.yml contains index settings.
  advice: Remove all lines that start with `index.`, and put them into an index template.
- id: es.failed_load_settings
  contains: [Failed to load settings from]
  meaning: elasticsearch.yml cannot be parsed.
  advice: The following lines give the position. Look for a tab, a missing space after a colon, or a duplicate setting.
- id: es.ssl_enabled_not_set
  contains: [but the following settings have been configured in elasticsearch.yml]
  meaning: TLS settings are present, but `ssl.enabled` is not set.
  advice: >-
    Set the named `ssl.enabled` as on the other nodes. The listed settings may be in `elasticsearch-keystore list`.
- id: es.provided_keystore_password_incorrect
  contains: [Provided keystore password was incorrect, Keystore has been corrupted or tampered with]
  meaning: The node cannot open its keystore.
  advice: >-
    Put the password into a file that only the service's user can read, and run `systemctl set-environment
    ES_KEYSTORE_PASSPHRASE_FILE=FILE`. For Docker, set KEYSTORE_PASSWORD without quotes. If the password is lost, move
    `elasticsearch.keystore` away, keep it, and add all its entries again, including certificate passwords.
- id: es.certificate_file_unreadable
  contains:
  - keystore password was incorrect
  - does not contain valid private key
  - DerInputStream.getLength
  - toDerInputStream rejects tag
  - this is usually caused by an incorrect password
  - Invalid keystore format
  - Cannot recover key
  meaning: A certificate or key file has another password or format.
  advice: >-
    Test the password with `keytool -list -keystore FILE`, and store it with `elasticsearch-keystore add
    xpack.security.transport.ssl.keystore.secure_password` (or `truststore`, or `http`). OpenSearch needs PKCS 8 keys
    (`openssl pkcs8 -topk8 -nocrypt -in KEY -out NEW`), readable only by its user.
- id: es.failed_load_ssl_configuration
  contains:
  - failed to load SSL configuration
  - failed to initialize SSL
  - Error while initializing transport SSL
  - Error while initializing HTTP SSL
  - exists and is readable regarding to permissions
  - Your keystore or PEM does not
  meaning: The node cannot use its certificate or key.
  advice: >-
    The named file must be in the config directory and readable by the service's user, and its password must be in the
    keystore. Do not create a new CA, which the other nodes would reject.
- id: es.must_set_if_transport_ssl
  contains: [must be set if transport ssl, must be set if http, Wrong Transport, Wrong HTTP SSL conf]
  pattern: must be set if (?:transport ssl|https?)|Wrong (?:Transport\S*|HTTP) SSL configuration
  meaning: OpenSearch has TLS enabled but no certificates configured.
  advice: >-
    After an upgrade, your opensearch.yml may have been renamed to `.rpmsave` or `.dpkg-old`. Otherwise set
    `pemcert_filepath`, `pemkey_filepath` and `pemtrustedcas_filepath` of `plugins.security.ssl.transport` and `.http`
    to files in the config directory.
- id: es.device_resource_busy
  contains: [Device or resource busy]
  pattern: '\.tmp -> \S+: Device or resource busy'
  meaning: The node cannot rewrite a config file that is mounted into the container on its own.
  advice: >-
    Mount the whole `config` directory, including the image's files. For elasticsearch.yml, it is enough to set
    `xpack.security.enabled` as on the other nodes, which skips the auto-configuration of Elasticsearch 8. With false,
    anybody who reaches the port can read and delete all data.
- id: es.aborting_enrolling_cluster
  contains: [Aborting enrolling to cluster, Invalid enrollment token]
  meaning: The node could not join the cluster with its enrollment token.
  advice: >-
    A token is valid for 30 minutes, and only for a node that never ran. Create one with
    `elasticsearch-create-enrollment-token -s node`, and open that node's port 9200 to this host.
- id: es.no_custom_admin_password_found
  contains: [No custom admin password found, 'failed validation: "']
  pattern: 'No custom admin password found|Password \S+ failed validation: "'
  meaning: OpenSearch 2.12 and later need an initial `admin` password.
  advice: >-
    Set a strong OPENSEARCH_INITIAL_ADMIN_PASSWORD. With your own certificates and users, set
    DISABLE_INSTALL_DEMO_CONFIG=true instead.
- include: os.address_not_local
  advice: >-
    Set `network.host` to an address that `ip address` shows. An external address behind NAT or in a cloud belongs in
    `network.publish_host`.
- id: es.network_host_unresolved
  contains:
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  - Exception in thread "main"
  - No up-and-running site-local
  - UnknownHostException
  pattern: '{BOOTING}(?P<cause>No up-and-running site-local|UnknownHostException(?!: artifacts\.))'
  meaning: The node finds no address for `network.host`.
  advice: Set it to an address that `ip address` shows, or fix the name in DNS or /etc/hosts.
- id: es.port_in_use
  contains: [BindTransportException, BindHttpException, Address already in use, port is already allocated]
  meaning: One of the node's ports is in use.
  advice: >-
    Find the process on 9200 or 9300 with `ss -ltnp`. It is often the previous process, so wait for it or stop its
    service.
- include: os.disk_full
  advice: &disk_full >-
    Check `df -h` and `df -i`. Move old logs and heap dumps (`*.hprof`) away, or enlarge the disk, and start the node.
    {KEEP}; delete indices through the API.
- id: es.read_only_file_system
  contains: [Read-only file system]
  pattern: Exception.*Read-only file system
  meaning: The disk is read-only.
  advice: >-
    The kernel does this after disk errors (`dmesg -T`). Check the disk before you remount it. In a container, check
    whether the volume is mounted read-only.
- id: es.keystore_tmp
  contains: [.keystore.tmp]
  pattern: FileAlreadyExistsException.*\.keystore\.tmp
  meaning: A partly written copy of the keystore is in the way.
  advice: >-
    If no start or keystore command is running, move the `.tmp` file away, keep the keystore itself, and start the node.
    Check whether another container writes to the same `config` directory.
# This comes with an AccessDeniedException for a missing file, so it precedes the next rule.
- id: es.unable_create_temporary_keystore
  contains: [unable to create temporary keystore, will not overwrite keystore at]
  meaning: The node may not write the keystore that it needs to upgrade.
  advice: >-
    As root, run `elasticsearch-keystore upgrade`, then `chown root:elasticsearch` and `chmod 660` on
    `elasticsearch.keystore`. In a container, mount the whole `config` directory, writable by user 1000.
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
  meaning: The node may not access one of its own files or directories.
  advice: >-
    It may have been started as root once. Run `chown -R` on the named path for the service's user, which is 1000 with
    group 0 in the official images (Kubernetes: `fsGroup: 1000`).
# "failed to obtain node locks" is logged for any lock failure, so this rule precedes it.
- id: es.mount_point_not_found
  contains: [Mount point not found]
  meaning: Java cannot find the mount of the data directory.
  advice: >-
    The mount that `findmnt -T PATH` shows for `path.data` must be in the process's /proc/mounts. A btrfs subvolume,
    chroot or container layer can hide it, so mount the directory itself or use a volume. In a jail, set
    `enforce_statfs` to 1. Leave the data untouched.
- id: es.no_locks_available
  contains: [No locks available]
  pattern: '{BOOTING}(?P<cause>No locks available)'
  meaning: The data directory's file system does not support locks.
  advice: >-
    For NFS, mount version 4 or start `rpc.statd` on both sides; a local disk is better. Do not mount with `nolock`,
    because two nodes could then write the same files.
- id: es.failed_obtain_node_locks
  contains: [failed to obtain node locks, failed to obtain legacy node locks, failed to obtain lock on]
  meaning: Another process uses the data directory, or the node may not write to it.
  advice: >-
    Look for an old process with `ps -ef | grep -i -e elasticsearch -e opensearch`, and let it exit. Two containers must
    not share a volume. Otherwise check the owner and mount of `path.data`; a network share must support locks (NFS 4).
    Do not delete `node.lock`.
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
  meaning: Another program changed a lock file under `path.data`.
  advice: >-
    Use `ps` and `lsof` to find and stop a second process or container, and exclude the directory from backups and
    cleanups. If a container keeps its data in the image, first copy it out with `docker cp` while it is stopped,
    because it is deleted with the container; then give `path.data` a volume. {SHARED_DISK}.
- id: es.local_state_unreadable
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
  meaning: The cluster state on the node's disk is corrupt, or was written by another version.
  advice: >-
    Delete nothing. After a version change, start the version that wrote the data, and upgrade one major version at a
    time. Otherwise, if the others have a master and ES_STATUS is not red, move `path.data` away and start the node,
    which recovers its shards from them. If not, copy the directory, and restore what is missing from a snapshot.
    {SINCE}. {MOVED}.
- include: jvm.thread_limit
- id: es.direct_buffer_memory
  contains: [Direct buffer memory, of direct buffer memory, byte(s) of direct memory]
  meaning: The node ran out of direct memory.
  advice: >-
    Start it, and limit client requests to 10 MB. Direct memory is half of the heap, so remove any
    `-XX:MaxDirectMemorySize` from `jvm.options`, or raise the heap.
- id: es.heap_too_small_to_start
  contains: [OutOfMemoryError]
  pattern: 'fatal error in thread \[main\], exiting\s+(?P<cause>java\.lang\.OutOfMemoryError: Java heap space)'
  meaning: The heap is too small for the node to start.
  advice: >-
    Raise `-Xms` and `-Xmx` equally, to at least 1 GB and at most half of the memory. `ES_JAVA_OPTS`
    (`OPENSEARCH_JAVA_OPTS`) overrides `jvm.options.d`. Move the `*.hprof` file to another disk.
- include: jvm.out_of_memory
  contains: [OutOfMemoryError]
  pattern:
  - '^(?:Terminating due to |Exception: |Exception in thread .*)?java\.lang\.OutOfMemoryError'
  - fatal error in thread.*OutOfMemoryError
  advice: >-
    Start the node, then look for large aggregations, huge bulk requests or too many shards (ES_SHARD_LIMIT). The heap
    can be up to half of the memory, and must stay below 32 GB. Move the `*.hprof` file to another disk.
- include: jvm.heap_unavailable
  contains: [insufficient memory for the Java Runtime, Native memory allocation, 'os::commit_memory(']
  advice: Check `free -m`, and set `-Xms` and `-Xmx` to half of the memory that is available to the node.
- include: os.killed
  contains: [OOM killer, oom-kill, status=9/KILL, Killed process]
  pattern: OOM killer|oom-kill|status=9/KILL|Killed process \d+ \((?:java|elasticsearch|opensearch)
  advice: >-
    Confirm it with `dmesg -T | grep -i kill`. Limit the heap to half of the host's or container's memory, move other
    programs away, and start the node.
- id: es.cgroup_info_get_mount_point
  contains: [CgroupInfo.getMountPoint, CgroupV2Subsystem.getInstance, readSysFsCgroup]
  meaning: The bundled Java does not support this host's cgroups.
  advice: >-
    This follows a kernel or Docker upgrade. Upgrade to the last release of the major version (7.17, 8.19; OpenSearch
    1.3, 2.19), one node at a time. That cannot be undone, so first take a snapshot or copy `path.data`.
- id: es.sigill
  contains: [SIGILL]
  meaning: Java uses an instruction that this CPU lacks.
  advice: >-
    In a container on an Apple M4, set `_JAVA_OPTIONS=-XX:UseSVE=0`, or use the latest image. In a virtual machine, use
    the CPU type `host` instead of `kvm64`.
- id: es.exec_format_error
  contains: [exec format error]
  meaning: The program was built for another CPU architecture.
  advice: >-
    Use an image or package for the architecture in `uname -m` (`--platform linux/arm64` or `linux/amd64`). ARM builds
    exist since Elasticsearch 7.8.
- id: es.invalid_maximum_heap_size
  contains:
  - Invalid maximum heap size
  - Invalid initial heap size
  - Could not reserve enough space for
  - Initial heap size set to a larger value
  meaning: The heap size is invalid, or larger than the host's memory.
  advice: >-
    Give `-Xms` and `-Xmx` the same value, such as `-Xms4g`, at most half of the memory. Check `jvm.options`,
    `jvm.options.d` and ES_JAVA_OPTS (OPENSEARCH_JAVA_OPTS), which overrides both.
- id: es.auto_create_index_too_restrictive
  contains: [is too restrictive. disable]
  meaning: '`action.auto_create_index` forbids indices that the server itself needs.'
  advice: Append `.watches,.triggered_watches,.watcher-history-*` to it in elasticsearch.yml, or remove the setting.
- id: es.access_control_denied
  contains: ['java.security.AccessControlException: access denied']
  pattern: (?:Error injecting constructor, |{BOOTING})(?P<cause>java\.security\.AccessControlException)
  meaning: A plugin needs permissions that it was not granted.
  advice: >-
    If the adjacent lines name a file outside `config`, move it there. Otherwise install the plugin's build for this
    exact version with `elasticsearch-plugin remove NAME` and `install`. Run without the plugin only if it does not
    provide authentication.
- id: es.unable_upgrade_mappings_index
  contains: [unable to upgrade the mappings for the index, Failed to parse mappings for index]
  pattern: '{ITS_OWN}(?:unable to upgrade the mappings for the index|Failed to parse mappings for index)'
  meaning: The node cannot read the mapping of an index from an older version.
  advice: >-
    Reinstall the previous version. Delete the named index if nobody needs it. {LOST}. Otherwise copy it with `POST
    _reindex`, and delete it when all documents have arrived. Then upgrade. {KEEP}. {NO_WAY_BACK}.
- id: es.err_image_pull
  contains: [ErrImagePull, ImagePullBackOff, Back-off pulling image, Failed to pull image, manifest unknown]
  resolved_by: 'Pulled '
  meaning: Kubernetes or Docker cannot pull the image.
  advice: >-
    Check the tag, and `imagePullSecrets` for a private registry. Bitnami images moved to `bitnamilegacy` in 2025 and
    get no updates, so plan a move to the official image.
- id: es.jvm_crashed
  contains: [detected by the Java Runtime Environment, status=11/SEGV, status=6/ABRT, status=3/QUIT]
  meaning: The JVM crashed, or another program killed it with a signal.
  advice: >-
    The first lines of `hs_err_pid*.log`, beside the logs, have the cause. Use the bundled Java, and test the host's
    memory if the place of the crash varies. Without that file, exclude the process from tools that patch running JVMs
    (log4j hotpatch).
- id: es.unsupported_jvm
  contains:
  - JVM is using the client VM
  - JVM is using the serial collector
  - when used with G1GC
  - is an early-access build
  - requires forking but is prevented
  pattern: '{ENFORCED}(?:JVM is using the (?:client VM|serial collector)|when used with G1GC|is an early-access build|requires forking but is)'
  meaning: The JVM, or one of its options, is not allowed.
  advice: >-
    Use the bundled Java by unsetting JAVA_HOME and ES_JAVA_HOME (OPENSEARCH_JAVA_HOME). Remove `-XX:+UseSerialGC`,
    `OnError` and `OnOutOfMemoryError` from the options. With a single CPU, add `-XX:+UseG1GC`. {ALL_CHECKS}.
- id: es.token_service_needs_https
  contains: [HTTPS is required in order to use the token service, a PKI realm is enabled but cannot be used]
  pattern: '{ENFORCED}(?:HTTPS is required in order to use the token|a PKI realm is enabled but cannot)'
  meaning: An authentication method needs TLS, which is disabled.
  advice: >-
    Set `xpack.security.http.ssl.enabled: true` with a certificate, or set `xpack.security.authc.token.enabled: false`
    and remove the PKI realm. {ALL_CHECKS}.
- id: es.secure_setting_in_config
  contains: [is a secure setting and must be stored inside]
  meaning: elasticsearch.yml has a password that belongs in the keystore.
  advice: >-
    Remove it from the file or the container's environment, and run `elasticsearch-keystore add NAME` on each node.
- id: es.conflicting_settings
  contains: ['is not allowed when [discovery.type]', and use legacy role setting]
  meaning: Two settings conflict.
  advice: >-
    `discovery.type: single-node` is only for a node without a cluster. For roles, list all of them in `node.roles`, and
    remove `node.master`, `node.data` and `node.ingest`.
- id: es.invalid_setting_value
  contains:
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  - Exception in thread "main"
  pattern: '{BOOTING}(?P<cause>Failed to parse value \[|failed to parse setting \[|unknown role \[|No enum constant)'
  meaning: A setting has an invalid value.
  advice: >-
    Correct the named setting in elasticsearch.yml or the container's environment. Sizes and times need a unit (`4gb`,
    `30s`), and roles are `master`, `data`, `ingest` and so on.
- id: es.missing_plugin
  contains: ['Missing plugin [']
  pattern: Missing plugin \[[^\]]*\], dependency of
  meaning: A plugin depends on another one that is missing.
  advice: Run `elasticsearch-plugin install` for the first plugin in the line, with the same version.
- id: es.atomic_move_not_supported
  contains: [atomic_move is not supported]
  meaning: The file system lacks atomic moves.
  advice: Put `path.data` on a local ext4 or XFS disk. Windows shares and Docker Desktop bind mounts do not work.
- id: es.temporary_file_directory
  contains: ['Temporary file directory [']
  meaning: The directory for temporary files does not exist.
  advice: >-
    Create it for the service's user, or set ES_TMPDIR (OPENSEARCH_TMPDIR). Exclude `elasticsearch-*` from any cleanup
    of /tmp.
- include: jvm.main_class_missing
  advice: >-
    Run `chmod -R a+rX /usr/share/elasticsearch/lib` (opensearch), but not on its parent, which can hold keys. If files
    are missing, reinstall the same version. Unset CLASSPATH and JAVA_TOOL_OPTIONS.
- id: es.improperly_formatted_jvm
  contains:
  - improperly formatted JVM
  - 'Unrecognized option:'
  - error parsing [
  - Improperly specified VM option
  - Could not create the Java Virtual Machine
  pattern: 'improperly formatted JVM|Unrecognized option: |\] errors? parsing \[|Improperly specified VM option|Could not create the Java Virtual'
  meaning: A line in `jvm.options` is malformed.
  advice: >-
    This or the previous line names it. Each option starts with `-`, on its own line. Also check `jvm.options.d` and
    ES_JAVA_OPTS (OPENSEARCH_JAVA_OPTS).
- id: es.create_container_config_error
  contains: [CreateContainerConfigError]
  meaning: Kubernetes cannot find a Secret or ConfigMap of the pod.
  advice: >-
    Compare `kubectl describe pod` with `kubectl get secret,configmap`, and create it. The pod then starts
    automatically.
- id: es.node_low_resource
  contains: [The node was low on resource]
  meaning: Kubernetes evicted the pod because its host was short of disk or memory.
  advice: >-
    Keep logs and heap dumps on the volume, and set memory `requests` equal to `limits`. The pod restarts elsewhere.
    {KEEP_VOLUME}.
- id: es.violates_pod_security
  contains: [violates PodSecurity, against any security context constraint, vm.max_map_count]
  pattern: (?:violates PodSecurity|against any security context constraint).*(?:privileged|sysctl)|(?:setting|on) key ["']vm\.max_map_count
  meaning: Kubernetes does not let the pod raise the host's limit of memory maps.
  advice: >-
    Set `vm.max_map_count=1048576` in /etc/sysctl.d on the hosts, and disable the init container
    (`sysctlInitContainer.enabled: false`; OpenSearch: `sysctlInit.enabled: false`). The slower alternative is
    `node.store.allow_mmap: false`.
- id: es.exit_code_78
  contains: [status=78, with exit code 78, exited with code 78, 'exit value [es]: 78', 'exit value [ElasticSearch]: 78']
  meaning: The node exited because of invalid settings or host limits.
  advice: Run `bdops es log FILE` on /var/log/elasticsearch/CLUSTER.log (opensearch).
- id: es.start_timed_out
  contains: [tart operation timed out, Failed with result 'timeout']
  meaning: systemd stopped the node before it finished starting.
  advice: >-
    Add `[Service]` and `TimeoutStartSec=900` with `systemctl edit`. The node's log shows whether it is loading data or
    waiting for a master.
- id: es.failed_map_segment_shared_object
  contains: [failed to map segment from shared object]
  pattern: '{ENFORCED}failed to map segment from shared object'
  meaning: The directory for temporary files is mounted `noexec`.
  advice: Set ES_TMPDIR (OPENSEARCH_TMPDIR) to another directory that the service's user owns.
- id: es.failure_running_machine_learning_native_code
  contains: [Failure running machine learning native code]
  meaning: The native machine learning code cannot run on this host.
  advice: >-
    If /tmp is mounted `noexec`, set ES_TMPDIR. If machine learning is unused, set `xpack.ml.enabled: false` on all
    nodes.
- id: es.multi_attach_error_volume
  contains: [Multi-Attach error for volume, FailedAttachVolume]
  resolved_by: 'Pulled '
  meaning: The pod's disk is still attached to another host.
  advice: >-
    Wait until the old pod has exited. If its host is powered off, `kubectl delete node` releases the disk. Do not do
    that while the host may only be cut off, because two writers destroy the disk. {KEEP_VOLUME}.
- id: es.failed_mount
  contains: [FailedMount, Unable to attach or mount volumes, MountVolume.SetUp failed]
  resolved_by: 'Pulled '
  meaning: Kubernetes cannot mount one of the pod's volumes.
  advice: >-
    Create a Secret or ConfigMap that `kubectl get secret,configmap` does not show. For a disk, run `kubectl describe
    pvc`. {KEEP_VOLUME}.
- id: es.failed_scheduling
  contains:
  - FailedScheduling
  - unbound immediate PersistentVolumeClaims
  - has unbound PersistentVolumeClaims
  - volume node affinity conflict
  resolved_by: Successfully assigned
  meaning: Kubernetes finds no host for the pod.
  advice: >-
    The line shows whether CPU, memory, a disk or a host is missing. `antiAffinity: hard` needs one host per pod.
    {KEEP_VOLUME}.
- id: es.liveness_probe_failed
  contains: [Liveness probe failed]
  min_count: 3
  meaning: Kubernetes kills the pod because its liveness probe fails.
  advice: >-
    Remove the liveness probe, which kills a node that is loading data or collecting garbage. A readiness probe is
    enough.
- id: es.stack_overflow_error
  contains:
  - fatal error in thread
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StackOverflowError
  pattern: fatal error in thread{THROWN}(?P<cause>StackOverflowError)
  meaning: A deeply nested request killed the node.
  advice: >-
    Start it, and find the client that sends a very long `regexp`, `wildcard` or `query_string`, or a deeply nested
    query. Later versions reject most of these.
- id: es.unsafe_memory_access_operation
  contains: [unsafe memory access operation]
  meaning: The node exited because it could not read a memory-mapped file.
  advice: >-
    Check `dmesg -T` and `df -h` for a failing, full or disconnected disk. Fix it, then start the node. If ES_STATUS is
    not red, corrupt shards are recovered from other nodes.
- id: es.demo_certificates_found
  contains: [Demo certificates found]
  meaning: OpenSearch uses the public demo certificates.
  advice: >-
    Configure your own in `plugins.security.ssl`, and move `kirk.pem`, `esnode.pem` and their `root-ca.pem` out of
    `config`. Only for tests, set `plugins.security.allow_unsafe_democertificates: true`.
- id: es.jar_hell
  contains: [jar hell!, codebase property already set]
  meaning: The installation has files of two versions.
  advice: >-
    If the line names a plugin's file, remove that plugin. Otherwise save anything that was added by hand, delete `lib`
    and `modules` (they hold no data), and reinstall the same version (`apt-get install --reinstall`, `dnf reinstall`).
    Do not remove the package, which may delete its settings.
- id: es.class_missing
  contains:
  - fatal error in thread
  - uncaught exception in thread [main]
  - fatal exception while booting
  - NoClassDefFoundError
  - NoSuchMethodError
  pattern: '{ENDED}{THROWN}(?P<cause>(?:NoClassDef|NoSuchMethod|NoSuchField|ClassNotFound)\w+|ServiceConfigurationError(?=: Error loading SPI))'
  meaning: Part of the installation is missing or has another version.
  advice: >-
    If it was upgraded while running, just start it. Otherwise reinstall the package and its plugins in one version. For
    `com.sun.jna`, the directory for temporary files is full or `noexec` (ES_TMPDIR).
- id: es.log_dir_missing
  contains: [Error opening log file, Invalid -Xlog option]
  pattern: Error opening log file .*No such file
  meaning: The log directory does not exist.
  advice: >-
    Create it, and `chown` it to the service's user. If it disappears at each reboot, it is on tmpfs or is being cleaned
    up.
- id: es.unit_invalid
  contains:
  - configured resource limit was exceeded
  - Failed to load environment files
  - status=203/EXEC
  - status=200/CHDIR
  - status=217/USER
  - status=226/NAMESPACE
  meaning: systemd could not launch the process.
  advice: >-
    The unit names a missing settings file, directory under /run, user or program. See `journalctl -u SERVICE` and
    `systemctl cat SERVICE`.
# A shell prints only the word "Killed".
- id: es.oom_killed
  contains: [OOMKilled, exited with code 137, with exit code 137, Killed]
  pattern: 'OOMKilled|exited with code 137|with exit code 137|^Killed *(?:"\$@".*)?$|line \d+: +\d+ Killed '
  meaning: The process was killed, most likely for lack of memory.
  advice: The container or host needs twice the heap (`-Xmx`). Raise its limit or lower the heap.
- id: es.fatal_exit_code
  contains: [status=127, status=3/NOTIMPLEMENTED, status=126, status=124]
  pattern: '(?:elasticsearch|opensearch|wazuh-indexer)\S*: [Mm]ain process exited.*status=(?:127|126|124|3)/'
  meaning: The node exited after an unrecoverable error.
  advice: >-
    Exit codes 127 and 3 mean a full heap, 126 a stack overflow, and 124 a failed disk. Run `bdops es log FILE` on its
    own log.
- id: es.plugin_template_conflict
  contains:
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  - 'b.Bootstrap '
  - b.Bootstrap]
  - multiple index templates may not match
  pattern: '{BOOTING}(?P<cause>index template \[)[^\n]*multiple index templates may not match'
  meaning: A plugin fails at startup because an older template has the same pattern and priority as its own.
  advice: >-
    The old template follows `existing templates`. Save it with `GET`, then run `DELETE _index_template/NAME` on a
    running node. If none runs, start one temporarily without the plugin (`ss4o_` is opensearch-observability). Do not
    downgrade. {KEEP}.
- id: es.failed_load_plugin_class
  contains: ['failed to load plugin class [']
  pattern: failed to load plugin class \[{DEEPEST}
  meaning: A plugin fails to start.
  advice: >-
    Correct the setting that the line names, or run `elasticsearch-plugin remove NAME` and `install NAME`
    (`opensearch-plugin`).
- id: es.required_file_missing
  contains:
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  - Exception in thread "main"
  pattern: '{BOOTING}(?P<cause>NoSuchFileException)'
  meaning: A required file or directory is missing.
  advice: Mount it first if it is on a mount. Copy a settings file from a running node, or reinstall the package.
- id: es.start_blocked_by_flood_stage
  contains: [read-only-allow-delete block]
  pattern: '{BOOTING}(?P<cause>ClusterBlockException).*read-only-allow-delete block'
  meaning: The node does not start because its disk is or was nearly full.
  advice: >-
    Move old logs and heap dumps (`*.hprof`) away, or enlarge the disk, until `df -h` is below the high watermark (90
    %). If the node exits again, remove the plugin in the stack until the index block is gone. {KEEP}.
- id: es.unexplained_exit
  contains:
  - fatal error in thread
  - uncaught exception in thread [main]
  - fatal exception while booting
  - StartupException
  - Likely root cause
  pattern: '{ENDED}{DEEPEST}'
  is_catch_all: true
  meaning: The node exited with an error.
  advice: >-
    The line or its stack names the cause. Start it once more. If it exits again, compare its version, plugins,
    elasticsearch.yml and `elasticsearch-keystore list` with a running node, and search the issue tracker for the line.
    Leave its data untouched.
- include: os.stopped
- id: es.exit_without_reason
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
  meaning: The node exited, and these lines do not show why.
  advice: >-
    Run `bdops es log FILE` on its own log. For a container, use `docker logs` or `kubectl logs --previous`. SonarQube
    writes `logs/es.log`.

# Why a running node is in no cluster. The most specific rule is first.
not_joining:
- include: os.disk_full
  advice: *disk_full
- id: es.different_cluster_uuid
  contains: [is now trying to join a different cluster, with a different cluster uuid]
  meaning: The node's data belongs to another cluster than the one that it finds.
  advice: >-
    {KEEP} yet, because it may be the only remaining data. Compare `GET _cat/indices` of both clusters. If the masters
    lost their disks, restore those. Only if nobody needs this node's data, move `path.data` away and start it; it joins
    without these indices.
# If both have the same name, a node returned before the master dropped its old entry, which is transient.
- id: es.duplicate_node_id
  contains: [with the same id but is a different node instance]
  pattern: can't add node \{([^}]*)\}.*found existing node \{(?!\1\}).*with the same id but
  meaning: The node's disk is a copy of another node's, so both have the same ID.
  advice: >-
    Find out which of the two named nodes is the copy. Stop only that one, move its `path.data` away, and start it.
    {MOVED}.
- id: es.incompatible_version
  contains:
  - may not join a cluster
  - 'version not supported:'
  - is missing required features
  - Unknown license version found
  meaning: The node's version is too old or too new for the cluster.
  advice: Install the other nodes' version. After an upgrade, a node with the old version cannot rejoin.
- id: es.unknown_named_writeable
  contains: ['Unknown NamedWriteable [']
  meaning: The cluster uses a plugin or module that this node lacks.
  advice: >-
    Install the same package and plugins (`GET _cat/plugins?v`). An `-oss` or OpenSearch node can never join other
    distributions. In that case, restore a snapshot into a new cluster, and keep the old one, which alone has the later
    writes.
- id: es.unsupported_version
  contains:
  - from unsupported version
  - is incompatible with local node version
  - exception caught on transport
  - must contain OpenSearch mask
  pattern: (?:{BETWEEN_NODES}{THROWN})?(?:from unsupported version|is incompatible with local node version|must contain OpenSearch mask)
  meaning: A peer with an incompatible version connects to the transport port (9300).
  advice: >-
    If it is a node, first upgrade the old nodes to their last minor version (6.8, 7.17, 8.19; OpenSearch 2.19; 6.8 to
    7.10.2 for a move to OpenSearch). An old Java client does no harm.
- id: es.mismatched_cluster_name
  contains: [mismatched cluster name, does not match local cluster name]
  meaning: The node has another `cluster.name` than the nodes that it finds.
  advice: Set the same `cluster.name`, or remove those nodes from its `discovery.seed_hosts`.
- id: es.publish_address_unreachable
  contains: [but followup connection, but could not connect to it at its publish address]
  needs_peers_up: true
  meaning: Another node publishes an address that cannot be reached from here.
  advice: >-
    It is usually an address inside Docker. Set that node's `network.publish_host` to a reachable address, and restart
    it.
- id: es.could_not_connect_back_joining_node
  contains: [could not connect back to the joining node]
  meaning: The master cannot connect back to a joining node.
  advice: >-
    If the address in the line is right, open 9300 from the master to that node. If it is inside Docker, set
    `network.publish_host` on that node, and restart it.
- id: es.duplicate_publish_address
  contains: [Ensure that each node has its own distinct publish address]
  meaning: Two nodes publish the same address.
  advice: Give each its own `network.publish_host`, not a load balancer's address, and restart them.
- id: es.failed_resolve_host
  contains: ['failed to resolve host [', '] resolving host [']
  min_count: 3
  needs_peers_up: true
  meaning: A host in `discovery.seed_hosts` does not resolve.
  advice: >-
    Check it with `getent hosts NAME`, and fix the name or DNS. On Kubernetes, the headless Service needs
    `publishNotReadyAddresses: true`.
- id: es.dynamic_hosts_list
  contains: [a dynamic hosts list at]
  needs_peers_up: true
  meaning: The file with the seed hosts is missing.
  advice: >-
    Create it at the named path, with one address per line. Alternatively remove `file` from `discovery.seed_providers`,
    and set `discovery.seed_hosts`.
- id: es.extended_key_usage_does_not_permit
  contains: [Extended key usage does not permit use for TLS client, does not permit use for TLS client authentication]
  meaning: A node's certificate allows only server use, but each node is also a client.
  advice: >-
    Issue certificates with `serverAuth` and `clientAuth` from your own CA (`elasticsearch-certutil`), because public
    CAs no longer do. All nodes must trust that CA before the first one gets its new certificate.
- id: es.truststore_empty
  contains: [trustAnchors parameter must be non-empty]
  meaning: A truststore contains no CA certificate.
  advice: >-
    `keytool -list -keystore FILE` must show a `trustedCertEntry`; add one with `keytool -importcert -file CA -keystore
    FILE`. For Java's own truststore, use the bundled Java, or reinstall `ca-certificates-java`.
- include: tls.hostname_mismatch
  pattern: '{BETWEEN_NODES}{THROWN}(?P<cause>No (?:subject alternative|name matching))'
  advice: >-
    Reissue it from the same CA with `elasticsearch-certutil cert --ca FILE --dns NAME --ip ADDRESS`. Meanwhile,
    `xpack.security.transport.ssl.verification_mode: certificate` (OpenSearch:
    `plugins.security.ssl.transport.enforce_hostname_verification: false`) on all nodes verifies only the CA.
- id: es.key_does_not_match_certificate
  contains: [Invalid ECDH ServerKeyExchange signature, key values mismatch]
  meaning: The private key does not match the certificate.
  advice: >-
    `openssl x509 -noout -pubkey -in CERTIFICATE` and `openssl pkey -pubout -in KEY` must print the same key. Configure
    a matching pair, and restart the node.
- include: tls.certificate_expired
  advice: >-
    ES_CERTIFICATES shows which (for OpenSearch, use `openssl x509 -noout -enddate -in FILE`). Renew it with the same
    CA. Existing connections keep working, so do not restart a node before it has its new certificate.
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
  meaning: The nodes do not trust each other's certificates.
  advice: >-
    All nodes need certificates from one CA, which must be in their truststore or `certificate_authorities`. To change
    the CA, first make all nodes trust both, then replace the certificates one at a time.
- id: es.not_a_node_certificate
  contains:
  - Transport client authentication no longer supported
  - Illegal parameter in http or transport request
  - could not securely connect to the cluster
  meaning: OpenSearch does not recognize a certificate as a node's.
  advice: >-
    `plugins.security.nodes_dn` on all nodes must match the subject from `openssl x509 -noout -subject -nameopt RFC2253
    -in FILE` exactly or by a `*` pattern. Restart the nodes one at a time.
- id: es.ssl_tls_not_enabled_node
  contains: [SSL/TLS is not enabled on this node, 'invalid internal transport message format, got (16,']
  pattern: SSL/TLS is not enabled on this node|message format, got \(16,
  meaning: A peer uses TLS on the transport port (9300), which has none.
  advice: >-
    If the address is a node's, align `xpack.security.transport.ssl` (OpenSearch: `plugins.security.ssl.transport`) on
    the node that differs, and restart only that one. A client must use port 9200.
- id: es.port_scan
  kind: harmless
  contains: [invalid internal transport message format, This is not a HTTP port, This is not an HTTP port]
  meaning: Something other than a node connects to the transport port (9300).
  advice: This is harmless to the server. Clients and health checks belong on port 9200.
- id: es.message_not_fully_read
  contains: [essage not fully read (]
  meaning: A peer node has another version or other plugins.
  advice: Compare `GET _cat/nodes?v&h=name,version,jdk` and `GET _cat/plugins?v`, and make them identical.
- id: es.received_plaintext_traffic_encrypted_channel
  contains: [received plaintext traffic on an encrypted channel, not an SSL/TLS record]
  pattern: received plaintext traffic on an encrypted channel|{BETWEEN_NODES}{THROWN}not an SSL/TLS record
  meaning: A peer without TLS connects to the transport port (9300).
  advice: If the address is a node's, enable TLS there. A probe or an old client does no harm, and belongs on port 9200.
- id: es.master_handshake_slow
  contains: ['connectToRemoteMasterNode[', 'connection failed: [']
  pattern: '{LOOKING}{THROWN}(?P<cause>SslHandshakeTimeout|handshake timed out|handshake_timeout)'
  needs_peers_up: true
  meaning: A master answers connection attempts too slowly.
  advice: >-
    Check the load of both hosts (`GET _nodes/hot_threads`), and large packets with `ping -M do -s 1472 HOST`. Exclude
    port 9300 from any proxy or service mesh.
- id: es.master_connection_refused
  contains: ['requesting [', 'connectToRemoteMasterNode[']
  pattern: '{LOOKING}{THROWN}(?P<cause>Connection refused)'
  needs_peers_up: true
  meaning: Nothing listens at a master's address on port 9300.
  advice: >-
    Start that node, or if it is running, correct its `network.host`. Check `discovery.seed_hosts`. Attempts on local
    ports 9301 to 9305 are harmless.
- id: es.master_connect_timeout
  contains: ['connectToRemoteMasterNode[', 'connection failed: [']
  pattern: '{LOOKING}{THROWN}(?P<cause>connect_timeout|connection timed out|No route to host)'
  needs_peers_up: true
  meaning: A master's port 9300 does not answer.
  advice: >-
    If that host is up, open 9300 in both directions in firewalls, security groups and network policies. Correct an
    outdated address in `discovery.seed_hosts`.
- id: es.own_publish_address_wrong
  contains: ['failed to join {', 'failed to send join request to ']
  pattern: failed to (?:join \{|send join request to )(?={CALLED_BACK}.*unexpected remote node){DEEPEST}
  needs_peers_up: true
  meaning: The node's published address leads the master to another node.
  advice: >-
    If the address before `handshake failed` starts with 127, correct /etc/hosts. Otherwise set `network.publish_host`
    to a unique address. Then restart the node. Its data is not at fault.
- id: es.master_cannot_connect_back
  contains: ['failed to join {', 'failed to send join request to ']
  pattern: failed to (?:join \{|send join request to )(?={CALLED_BACK}){DEEPEST}
  needs_peers_up: true
  meaning: The node reaches the master, but the master cannot connect back.
  advice: >-
    On the master's host, run `nc -vz ADDRESS PORT` with the address after `ConnectTransportException`, and open the
    firewall. If the address is wrong or inside Docker, set this node's `network.publish_host`, and restart it.
- id: es.handshake_failed_unexpected_remote_node
  contains: [handshake failed. unexpected remote node]
  min_count: 2
  needs_peers_up: true
  meaning: Another node's published address leads to a different node.
  advice: >-
    This is transient right after that node's restart. Otherwise give each node a unique `network.publish_host`, and
    restart them one at a time. Docker addresses such as 172.17.0.2 repeat on every host.
# Before version 7, nodes with the same ID each take another for the master, and no line names the ID as the cause.
- id: es.not_master_join_request
  contains: [not master for join request]
  needs_peers_up: true
  meaning: The node that this one takes for the master is not the master.
  advice: >-
    An election resolves this. If it persists after machines or disks were cloned, compare the IDs in `GET
    _nodes/_local?filter_path=nodes.*.name`. Stop only the copies, move their `path.data` away, and start them. {MOVED}.
    If the IDs differ, check `discovery.zen.minimum_master_nodes` and port 9300.
- id: es.failed_validate_incoming_join
  contains: ['failed to join {', 'failed to send join request to ', failed to validate incoming join]
  pattern: failed to (?:join \{|send join request to |validate incoming join){DEEPEST}
  needs_peers_up: true
  meaning: A master rejects the node's join request.
  advice: >-
    This line and the master's log have the cause. Compare the node's version and plugins with the others. For a
    timeout, check the master's load and the network.
- id: es.does_not_match_bootstrap_requirements
  contains: [does not match bootstrap requirements]
  needs_peers_up: true
  meaning: The node is not one of those that bootstrap the new cluster.
  advice: >-
    This is normal except for the first masters. If no master is elected, `cluster.initial_master_nodes` does not
    exactly match their `node.name`.
- id: es.empty_node_finds_no_cluster
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}yet, this node has not previously joined.*nodes\] is empty on this node'
  needs_peers_up: true
  meaning: The node's disk is empty, and it finds no cluster.
  advice: >-
    If it had data, its disk is not mounted. To join a cluster, set `discovery.seed_hosts` and open 9300. Only for a new
    cluster, set the same `cluster.initial_master_nodes` (OpenSearch 2: `initial_cluster_manager_nodes`) on all masters,
    and remove it after the first election.
- id: es.waits_for_initial_masters
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}yet, this node has not previously joined.*this node must discover'
  needs_peers_up: true
  meaning: The node waits for the other initial masters to form a new cluster.
  advice: >-
    `cluster.initial_master_nodes` must exactly match the masters' `node.name`. Start them all, with 9300 open. If a
    cluster already exists, remove the setting.
- id: es.waits_for_election
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}yet: have discovered'
  needs_peers_up: true
  meaning: The node is not master-eligible, and waits for a master to be elected.
  advice: >-
    Read the masters' logs. If `GET _cat/master` shows a master, set this node's `discovery.seed_hosts` to the masters,
    and open 9300.
- id: es.detached_node
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}yet and this node was detached'
  needs_peers_up: true
  meaning: The node was detached with `elasticsearch-node detach-cluster`, and finds no master.
  advice: It cannot elect one itself. Set `discovery.seed_hosts` to the target cluster's masters, and open 9300. {KEEP}.
- id: es.new_master_without_vote
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}or elected yet.*this node was not master-eligible the last time'
  needs_peers_up: true
  meaning: The node has only just become master-eligible, and cannot elect a master alone.
  advice: >-
    Start the old masters with their disks. If they are permanently gone, restore a snapshot into a new cluster.
    {SINCE}, and `elasticsearch-node unsafe-bootstrap` can lose data.
- id: es.quorum_without_election
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}or elected yet, an election requires.*(?:possible quorum|which is a quorum)'
  needs_peers_up: true
  meaning: The node finds enough masters, but they elect none.
  advice: >-
    Read the named masters' logs. From each, `curl ADDRESS:9300` for the addresses after `have discovered` must answer
    `This is not an HTTP port`. If not, correct `network.publish_host` or open 9300 in both directions. Otherwise look
    for slow disks, GC pauses and `GET _nodes/_local/hot_threads`. Leave their data untouched.
- id: es.seed_hosts_only_local
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}or elected yet, an election requires.*using \[(?:127\.0\.[01]\.1|\[::1\]|\[0:0:0:0:0:0:0:1\]):\d+(?:, (?:127\.0\.[01]\.1|\[::1\]|\[0:0:0:0:0:0:0:1\]):\d+)*\] from hosts providers and \[(?:(?!\}, \{).)*\] from last-known'
  needs_peers_up: true
  meaning: The node looks for other masters only on its own host.
  advice: >-
    Set its `discovery.seed_hosts` to all masters, and restart it. If it is the only one left, a master was removed
    together with its vote, so start that one again with its old disk. {KEEP}.
- id: es.no_master_quorum
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}or elected yet, an election requires'
  needs_peers_up: true
  meaning: Too few masters are present for an election.
  advice: >-
    Start the other master-eligible nodes with their old disks, because new ones have no vote, and open 9300 between
    them. {ONE_POD}. `unsafe-bootstrap` can lose data, so use it only if their disks are permanently gone.
- id: es.not_enough_master_nodes
  contains: [not enough master nodes discovered, 'not enough master nodes (has [']
  pattern: not enough master nodes (?:discovered|\(has).*but needed \[
  needs_peers_up: true
  meaning: The node finds fewer masters than it requires.
  advice: >-
    The required number, at the end of the line, should be a majority (2 of 3, 3 of 5). If it is, start the others and
    open 9300. If it is higher, correct `discovery.zen.minimum_master_nodes` on all masters, and restart this node.
- id: es.no_master
  contains:
  - master not discovered
  - cluster-manager not discovered
  - not enough master nodes discovered
  - while waiting for initial discovery state
  needs_peers_up: true
  meaning: The node finds no master.
  advice: >-
    If `GET _cat/master` on the masters shows one, set `discovery.seed_hosts` (before 7,
    `discovery.zen.ping.unicast.hosts`), and open 9300. Otherwise start the masters that are down.
- id: es.waits_for_master
  contains: [Wait for cluster to be available]
  needs_peers_up: true
  meaning: OpenSearch waits for a master.
  advice: Start a majority of the masters. {ONE_POD}.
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
  meaning: OpenSearch's security index is not initialized, so nobody can log in.
  advice: >-
    It needs a master and the shard of `.opendistro_security`. Only in a new cluster, run `securityadmin.sh -cd
    CONFIG_FOLDER` with the admin certificate, because it overwrites existing users. `-backup FOLDER` saves them.

# Why a shard cannot be allocated.
shards:
- id: es.maximum_sequence_number
  contains: ['Maximum sequence number [']
  pattern: (?:IndexShardRestoreFailedException|recovery_source\[snapshot recovery){THROWN}(?P<cause>Maximum sequence number \[)
  meaning: An Elasticsearch 6 snapshot cannot be restored into this version.
  advice: Restore it into a 7.17 cluster, take a snapshot there, and restore that one.
- id: es.sync_id_number_docs_differ
  contains: [with sync id but number of docs differ]
  meaning: A replica differs from its primary although both have the same sync ID.
  advice: >-
    Run `POST INDEX/_flush?force=true`, then `bdops es reroute retry-failed`. If it fails again, first snapshot the
    index, because only the primary remains meanwhile. Then set `index.number_of_replicas` to 0 and back.
- id: es.translog_already_closed
  contains: [translog is already closed]
  pattern: recovery/start_recovery\]{THROWN}(?P<cause>translog is already closed)
  meaning: A replica cannot recover because its primary has closed its translog.
  advice: >-
    This is harmless once, while a node stops. Otherwise fix the primary's disk (`df -h`, `dmesg -T`). If it continues,
    run `POST INDEX/_close` and `_open`, during which the index is unavailable, then `bdops es reroute retry-failed`.
    The primary may be the only copy, so delete no translog file.
- id: es.does_not_match_global_checkpoint
  contains: [does not match global checkpoint]
  meaning: A shard cannot start while its index is closed.
  advice: >-
    Run `POST INDEX/_open`, so that it can commit its last writes. No data is lost. Close it again when ES_STATUS is
    green.
- id: es.concurrent_modification_index
  contains:
  - concurrent modification of the index-N
  - has been disabled to prevent
  - contents of the repository do not match its
  - Failed to load repository data generation
  - Resetting repository generation tracker
  meaning: Something else writes to a snapshot repository.
  advice: >-
    Usually a second cluster has it registered. Register it there with `readonly=true`, or use another location. Then
    run `bdops es repository register NAME` here, and take a snapshot. Do not delete files in it.
- id: es.rejected_execution_primary_shard
  contains: [rejected execution on primary shard]
  pattern: rejected execution on primary shard.*(?:Stale Replicas|lagging behind)
  min_count: 3
  meaning: A shard rejects writes because its replicas or remote store lag behind.
  advice: >-
    `GET _cat/segment_replication?v` names the slow copies. Check their disks and network, or the remote store. Clients
    should retry after a 429.
- id: es.segment_replication_failed
  contains: [Segment Replication failed, 'Replication failed, timing data']
  min_count: 3
  meaning: A replica failed to copy segments from its primary.
  advice: >-
    It is retried, or rebuilt. If the index stays yellow, see ES_UNASSIGNED_SHARDS and that node's log. Newer OpenSearch
    versions fix several causes.
- id: es.shard_files_missing
  contains: ['should exist, but doesn''t', no segments* file found, failed to fetch index version after copying]
  meaning: A shard's files are missing on disk.
  advice: >-
    Delete nothing. Check that all disks of `path.data` are mounted in the right place and have space. Another copy is
    used automatically. Without one, bring back the old disk, or restore the index from a snapshot. {SINCE}, in all
    shards of the index.
- id: es.analysis_plugin_missing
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
  meaning: An index needs an analysis plugin that a node lacks.
  advice: >-
    Find the nodes without it (`analysis-icu` for `icu`, `analysis-phonetic` for `phonetic`) in `GET _cat/plugins?v`.
    Run `elasticsearch-plugin install NAME` there, restart them one at a time, and run `bdops es reroute retry-failed`.
- id: es.exceeded_maximum_number_retries
  contains: [has exceeded the maximum number of retries]
  meaning: A shard's allocation failed five times, and is no longer retried.
  advice: Fix the cause in ES_UNASSIGNED_SHARDS, then run `bdops es reroute retry-failed`.
- id: es.replica_waits_for_upgrade
  contains: [since this is older than the primary version]
  meaning: Replicas wait until more nodes have the new version.
  advice: >-
    Continue the upgrade; yellow is expected until two nodes have it. If a Kubernetes operator waits for green, take a
    snapshot, set `number_of_replicas: 0` for the yellow index, and restore the setting after the next node.
- id: es.analysis_file_unreadable
  contains:
  - '_path: file not readable'
  - '_path: files must be UTF-8'
  - Could not load hunspell dictionary
  - IOException while reading
  pattern: '_path: file not readable|_path: files must be UTF-8|Could not load hunspell|IOException while reading \w+_path: /'
  meaning: An index needs a synonym or dictionary file that a node cannot read.
  advice: Put the same UTF-8 file into the `config` directory of each node, then run `bdops es reroute retry-failed`.
- id: es.no_shard_copy
  contains: [copy of the primary shard existed but can no longer be found]
  meaning: No node has a copy of a shard.
  advice: >-
    Start the node that had it, with its old disk, which restores everything. If the disk is permanently gone, restore
    the index from a snapshot. {SINCE}, in all shards of the index. Only without a snapshot, give up the data with
    `bdops es reroute allocate-empty`.
- id: es.only_stale_copies
  contains: [copies of the shard are either stale or corrupt]
  meaning: Only stale or corrupt copies of a shard remain.
  advice: >-
    Start the nodes that are down, because one has the newest copy. If it is permanently gone, restore the index from a
    snapshot. {SINCE}, in all shards of the index. `bdops es reroute allocate-stale` loses the writes that the stale
    copy missed, in that shard only.
- id: es.more_replicas_than_nodes
  contains: [copy of this shard is already allocated to this node, on which a copy of the shard already exists]
  meaning: An index has more replicas than there are nodes for.
  advice: >-
    Start a node that is down, add one, or lower `index.number_of_replicas` with `PUT INDEX/_settings` (0 for a single
    node).
- id: es.awareness_blocks_allocation
  contains: [there are too many copies of the shard allocated to nodes with attribute]
  meaning: Zone awareness leaves no node for a replica.
  advice: >-
    Start the nodes of a zone that is down. If a node lacks or misspells the named attribute, correct its
    elasticsearch.yml, and restart it. `bdops es why INDEX` shows the decision for each node.
- id: es.allocation_filter
  contains:
  - node does not match index setting [
  - node does not match cluster setting [
  - node matches index setting [
  - node matches cluster setting [
  meaning: An allocation filter keeps a shard off some nodes.
  advice: >-
    This is intended while a node is drained, or if the index belongs elsewhere. Remove a stale filter with `bdops es
    undrain NODE`, or set it to `null` (`PUT INDEX/_settings`, `PUT _cluster/settings`).
- id: es.shards_per_node_limit
  contains: ['allocated to this node for index [', 'allocated to this node, cluster setting [']
  pattern: too many shards \[\d+\] allocated to this node
  meaning: A node has reached an index's limit of shards per node.
  advice: Raise `total_shards_per_node`, or set it to `null`. It must leave space for all replicas while a node is down.
- id: es.allocation_disabled
  contains: [allocations are allowed due to, allocations are forbidden due to]
  meaning: Shard allocation is disabled.
  advice: >-
    An upgrade or restart in progress enables it again. Otherwise run `PUT _cluster/settings` with
    `cluster.routing.allocation.enable: null` (for an index, `index.routing.allocation.enable`).
- id: es.node_above_low_watermark
  contains: [the node is above the low watermark, the node is above the high watermark, bring the node above the]
  meaning: The disks are too full for another replica.
  advice: >-
    See ES_DISK. Add disks or nodes, or delete unneeded indices. {LOST}. The replicas are then allocated automatically.
- id: es.no_shared_cache
  contains: [shards of partially mounted indices cannot be allocated]
  meaning: No node has a shared cache for partially mounted indices.
  advice: >-
    Add a node with only the `data_frozen` role. On a frozen node with other roles, set
    `xpack.searchable.snapshot.shared_cache.size`, and restart it. Since Elasticsearch 8, a node without that role does
    not start with this setting.
- id: es.failed_build_synonyms
  contains: [failed to build synonyms, Invalid synonym rule at line]
  meaning: A synonym rule of an index is invalid.
  advice: >-
    Correct the rule from the next line (in a file, on all nodes), then run `bdops es reroute retry-failed`. `lenient:
    true` in the filter skips invalid rules.
- id: es.failed_update_mapping
  contains: [failed to update mapping]
  pattern: (?:shard failed|failing shard|failed shard).*failed to update mapping
  meaning: A node cannot apply an index's mapping, so its shards fail there.
  advice: >-
    Do not stop a node that has a copy, because it may not start again. Check `GET _cat/plugins?v` for a missing plugin.
    Otherwise `POST _reindex` into a new index with a correct mapping.
- id: es.backing_snapshot_missing
  contains: [SnapshotMissingException]
  pattern: (?:RecoveryFailedException|failing shard \[){THROWN}(?P<cause>SnapshotMissingException)
  meaning: A shard of a mounted or restored index cannot start or move, because its snapshot is gone.
  advice: >-
    A mounted index has its data only in that snapshot, so do not stop a node that still serves it. Check the
    repository's location (`GET _snapshot`). Otherwise recover the snapshot from a copy of the repository, or mount
    another.
- id: es.failed_create_index
  contains: ['] failed to create index']
  pattern: WARN.*\] failed to create index{DEEPEST}
  meaning: An index cannot be opened on a node.
  advice: >-
    The node usually lacks a plugin (`GET _cat/plugins?v`) or a file that the others have. Fix that, then run `bdops es
    reroute retry-failed`.
- id: es.no_eligible_node
  contains: [allocation is not permitted to any of the nodes, index has a preference for tiers]
  meaning: The allocation rules leave no node for a shard.
  advice: >-
    `bdops es why INDEX` shows the rule for each node. For a missing tier (`data_hot`, `data_warm`), add the role to a
    node, or change `index.routing.allocation.include._tier_preference`.
- id: es.recovery_failed
  contains: [RecoveryFailedException, recovery/]
  pattern: (?:Recovery failed from|RecoveryFailedException){THROWN}(?P<cause>(?:ReceiveTimeoutTransport|NodeDisconnected|NodeNotConnected|ConnectTransport)Exception.*recovery/)
  meaning: A shard recovery failed because the two nodes lost their connection.
  advice: >-
    Check the named node's load, disk, heap and network. Reset a raised
    `cluster.routing.allocation.node_concurrent_recoveries` to 2. Then run `bdops es reroute retry-failed`.

# Problems of a node that serves requests, most severe first.
running:
- include: os.conntrack_full
- include: jvm.full_gc
- id: es.ransom_index
  contains: ['] creating index, cause [']
  pattern: \[(?:read_+me\w*|please_?read|how_to_(?:recover|restore)\w*|[\w.-]+-meow)\] creating index
  meaning: An attacker deletes indices and leaves a ransom note.
  advice: >-
    Close port 9200 to the outside immediately, and enable authentication. Do not pay, because the attacker keeps no
    data. Inspect the snapshot repository, then restore from it.
- id: es.unhealthy
  contains: [this node is unhealthy, 'health check of [']
  pattern: this node is unhealthy|health check of \[[^]]*\] failed
  meaning: The node cannot write to its disk, and leaves the cluster.
  advice: >-
    Check `dmesg -T`, `df -h` and `df -i` for a full, read-only or failing disk. The cluster creates new replicas
    elsewhere. {KEEP}.
- id: es.split_brain
  contains: [received a cluster state from a different master, which is also master but]
  meaning: Two parts of the cluster each have a master.
  advice: >-
    Both accept writes, and one half will lose its own. Stop the clients. Determine which half has the newer data, and
    save what only the other has, with a snapshot or copies of `path.data`. Set `discovery.zen.minimum_master_nodes` to
    a majority (2 of 3) on all masters, then restart the nodes of the other half.
- id: es.minimum_master_nodes
  contains: [minimum_master_nodes]
  pattern: minimum_master_nodes\S* is too low
  meaning: '`discovery.zen.minimum_master_nodes` is too low to prevent a split brain.'
  advice: >-
    Set it to a majority (2 of 3) with `PUT _cluster/settings` and in elasticsearch.yml. With only two masters, add a
    third, or the loss of one stops the cluster. Elasticsearch 7 and later manage this themselves.
- id: es.deposed
  contains: [cluster-manager for term, master for term, failed to commit cluster state version]
  pattern: no longer (?:master|cluster-manager) for term|failed to commit cluster state version
  min_count: 5
  meaning: Masters are elected, but lose their followers before they can publish.
  advice: >-
    Look for slow disks (`writing cluster state took`), GC pauses and network delays. With very many indices
    (ES_SHARD_LIMIT), set `cluster.election.initial_timeout: 2s` on each master, and restart them one at a time with
    their disks. Three masters are enough, but do not remove one while none is elected.
- id: es.flood_stage_disk_watermark
  contains: [flood stage disk watermark, 'flood-stage watermark [']
  pattern: flood.stage (?:disk )?watermark \[.*exceeded on
  meaning: A disk is nearly full, so its indices reject writes.
  advice: >-
    Add disks or nodes, or delete unneeded indices (`DELETE /INDEX`). {LOST}. {KEEP}. The block is removed
    automatically; before Elasticsearch 7.4, run `PUT _all/_settings` with `index.blocks.read_only_allow_delete: null`.
- id: es.high_disk_watermark
  contains: ['high disk watermark [', insufficient disk space available to execute them]
  meaning: A disk is above the high watermark, so shards are moved off it.
  advice: See ES_DISK. Add disks or nodes, or delete unneeded indices, before the flood stage stops writes. {LOST}.
- id: es.corrupted_in_transit
  contains: [local checksum OK]
  meaning: A shard file was corrupted on its way to another node.
  advice: >-
    The source copy is intact. Check the named node's memory (`dmesg -T`, a memory test), disk and network card.
    Meanwhile, `bdops es drain NODE` keeps shards off it.
- id: es.loading_dictionary
  contains: [exception while loading dictionary]
  pattern: exception while loading dictionary{DEEPEST}
  meaning: A Hunspell dictionary cannot be loaded.
  advice: >-
    Each node needs the same `.aff` and `.dic` files in `config/hunspell/LANGUAGE`, readable by the service's user. Then
    restart the nodes one at a time.
- id: es.resize_source_missing
  contains: [failed to create shard, not all required shards of index]
  pattern: failed to create shard.*(?:IndexNotFound|no such index)|not all required shards of index
  meaning: A shrink, split or clone cannot find its source on the node.
  advice: >-
    Keep the source index, because without it only a snapshot has the data. For a shrink, set its
    `index.routing.allocation.require._name` to one node, and wait until that node has every shard. Then run `bdops es
    reroute retry-failed`.
- id: es.restore_failed
  contains: [RestoreFailedException, failed to restore snapshot]
  meaning: A shard could not be restored from a snapshot.
  advice: >-
    For `NoSuchFile`, run `POST _snapshot/REPOSITORY/_verify`. For `Corrupt`, use an older snapshot. For
    `FileAlreadyExists`, read that node's first failure. After five attempts, delete and restore the index again only if
    nobody has written to it; otherwise restore it under another name. Without a good snapshot, keep it for its other
    shards. For a mounted index, delete nothing, and run `bdops es reroute retry-failed`.
- id: es.shard_corrupt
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
  meaning: A shard copy is corrupt on disk.
  advice: >-
    Check the disk (`dmesg -T`). Another copy is used automatically. Without one, restore the index from a snapshot.
    {SINCE}, in all shards of the index. `elasticsearch-shard remove-corrupted-data` loses documents, and is the last
    resort.
- include: os.disk_failed
  also_contains: [Structure needs cleaning, Remote I/O error]
  advice: >-
    Identify the disk with `dmesg -T`, and keep it. If ES_STATUS is not red, run `bdops es drain NODE`, and replace the
    disk when it has no shards left.
- include: os.system_file_limit
- include: os.too_many_open_files
  advice: No data is lost. {INCLUDED} Too many small shards also cause this (ES_SHARD_LIMIT).
- id: es.knn_vector_fields_rejected_circuit_breaker
  contains: [knn vector fields is rejected as circuit breaker triggered]
  meaning: Documents with vectors are rejected because a node's k-NN memory is full.
  advice: >-
    Find the node with `GET _plugins/_knn/stats`, and see ES_READ_ONLY_BLOCK. Clients must resend the rejected
    documents.
# The request needs less than 10 MB, and no other request holds 100 MB.
- id: es.parent_breaker_heap_full
  contains: ['Data too large, data for']
  pattern: 'Data too large, data for(?!.*\brequest=\d{9}).*new bytes reserved: \[\d{1,7}/'
  min_count: 3
  meaning: The heap is full, so the circuit breaker rejects even small requests.
  advice: >-
    See ES_HEAP and ES_SHARD_LIMIT. The node needs fewer shards or more heap (half of the memory, at most 30 GiB); until
    then, recoveries fail too. Do not raise `indices.breaker.*`, which would lead to an OutOfMemoryError.
- id: es.circuit_breaker
  contains: ['Data too large, data for', would be larger than configured breaker]
  min_count: 3
  meaning: The circuit breaker rejects requests that would fill the heap.
  advice: >-
    Look for large aggregations and bulk requests above 15 MB. ES_HEAP shows the nodes. Do not raise
    `indices.breaker.*`, which would lead to an OutOfMemoryError.
- id: es.environment_not_locked
  contains: [environment is not locked, changed by an external force]
  meaning: Files under `path.data` were deleted or changed while the node was running.
  advice: >-
    It accepts no new shards until it is restarted. Find the cleanup, backup or second container that did it, then run
    `bdops es restart NODE`, which first checks for other copies. {SHARED_DISK}.
- id: es.gc_old
  contains: ['[gc][old][']
  pattern: WARN.*\[gc\]\[old\]\[.*duration \[
  meaning: The node paused for a long garbage collection, and may have left the cluster.
  advice: '{SMALL_HEAP}.'
- id: es.gc_overhead
  contains: ['overhead, spent [', '[gc][young][', attempting to trigger G1GC due to high heap usage]
  pattern: WARN.*(?:overhead, spent \[|\[gc\]\[young\]\[.*duration \[)|attempting to trigger G1GC due
  min_count: 5
  meaning: The node spends much of its time in garbage collection.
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
  meaning: A node cannot apply a cluster state update.
  advice: >-
    Check its disk, and compare its version and plugins with the others (`GET _cat/nodes?v&h=name,version`, `GET
    _cat/plugins?v`). Then run `bdops es restart NODE`.
- id: es.high_resource_consumption
  contains: [due to high resource consumption, AdmissionController limit reached]
  pattern: (?<!\[monitor_only mode\] )cancelling task \[.*due to high resource consumption|AdmissionController limit reached
  min_count: 3
  meaning: OpenSearch cancels searches and rejects requests that use too much of a node.
  advice: >-
    Keep this protection enabled. Find the expensive searches, and see ES_HEAP and ES_HOT_SPOT. Clients should retry
    after a 429.
- id: es.because_jna_not_available
  contains:
  - because JNA is not available
  - unable to load JNA native support library
  - JNA not found. native methods
  - unable to link C library
  - Unable to load native provider
  meaning: Native features are unavailable, because the directory for temporary files is full or `noexec`.
  advice: >-
    The node runs without locked memory and system call filters. Set ES_TMPDIR (OPENSEARCH_TMPDIR) to an executable
    directory that its user owns, and restart it.
- id: es.indexing_pressure
  contains:
  - rejected execution of coordinating operation
  - rejected execution of primary operation
  - rejected execution of replica operation
  min_count: 3
  meaning: The node rejects writes because those in progress exceed a tenth of its heap.
  advice: >-
    Clients should send at most 10 MB per request, with less concurrency, and retry after a 429. One slow node
    (ES_HOT_SPOT) makes the others wait.
- id: es.search_queue_full
  contains: [queue capacity =, '(queue capacity ']
  pattern:
  - '[Rr]ejected.*[/\[]search(?:_\w+)?, queue capacity ='
  - '[Rr]ejected.*\(queue capacity \d+\) on \S*\.search\.'
  min_count: 3
  meaning: The node rejects searches because its queue is full.
  advice: >-
    See ES_QUEUES and `GET _nodes/NODE/hot_threads`. Search fewer shards or less often, or add nodes and replicas. A
    longer queue does not help.
- id: es.queue_full
  contains: [queue capacity =, '(queue capacity ']
  pattern: '[Rr]ejected.*queue capacity (?:=|\d)'
  min_count: 3
  meaning: The node rejects requests because a queue is full.
  advice: >-
    ES_QUEUES shows which. Clients should send fewer and larger bulk requests, and retry after a 429. A longer queue
    does not help.
- id: es.lagging_cluster_state_version
  contains: [is lagging at cluster state version, followers check retry count exceeded, 'failed to ping, tried [']
  pattern:
  - is lagging at cluster state version
  - followers check retry count exceeded
  - node[_-]failed.*failed to ping, tried \[
  meaning: The master removed a node that applied cluster states too slowly.
  advice: >-
    Check that node for GC pauses, a slow disk, a paused machine or dropped connections. Longer timeouts only hide the
    problem.
- id: es.document_limit
  contains: [umber of documents in the index can]
  pattern: umber of documents in the index can(?:not|'t) exceed
  meaning: A shard has reached the maximum number of documents.
  advice: >-
    Write to a new index (`POST ALIAS/_rollover`) with more shards, and let a policy roll over at 50 GB. Deleted and
    nested documents count too, so `POST INDEX/_forcemerge?only_expunge_deletes=true` frees some.
- id: es.memory_lock_failed
  contains: [Unable to lock JVM Memory]
  meaning: The node could not lock its memory, so the host may swap it out.
  advice: >-
    If `free -m` shows more memory free than swap in use, disable swap (`swapoff -a`, and in /etc/fstab). Alternatively
    add `[Service]` and `LimitMEMLOCK=infinity` with `systemctl edit`.
- id: es.index_writer_closed
  contains: [this IndexWriter is closed, already closed by tragic event]
  meaning: A shard closed itself after an unrecoverable error.
  advice: >-
    The preceding error or `Caused by` shows a full or failing disk, or too little memory. Fix it, then run `bdops es
    reroute retry-failed`.
- id: es.failed_write_global_state
  contains:
  - failed to write global state
  - failed to write index state
  - Exception occurred when storing new meta data
  - cannot write incremental state
  pattern: (?:failed to write (?:global|index) state|Exception occurred when storing new meta data|cannot write incremental state){DEEPEST}
  meaning: The node cannot write the cluster state to disk.
  advice: Check `df -h`, `df -i`, `dmesg -T` and the owner of `path.data`. {KEEP}.
- id: es.remote_store_upload_failed
  contains: [Exception while uploading new segments to the remote segment store]
  pattern: Exception while uploading new segments to the remote segment store{DEEPEST}
  min_count: 3
  meaning: OpenSearch cannot upload segments to the remote store.
  advice: >-
    `GET _remotestore/stats/INDEX` shows the lag. Check the store, and that all nodes can reach it, because writes are
    eventually rejected.
- id: es.replication_auto_paused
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
  meaning: OpenSearch has paused the replication of an index from another cluster.
  advice: >-
    Fix the cause in `GET _plugins/_replication/INDEX/_status`, then run `POST _plugins/_replication/INDEX/_resume` with
    `{}`. After more than 12 hours, you must `_stop` it, delete the follower and start again. Do that only while the
    other cluster has the whole index.
- id: es.replication_task_left_over
  contains: ['{replication:index:']
  pattern: \{replication:index:[^}]*\} already exist
  meaning: An earlier cross-cluster replication of the index has left state behind.
  advice: >-
    Run `POST _plugins/_replication/INDEX/_stop` with `{}`, and start the replication again. Delete an existing index of
    that name only if the other cluster has all its data.
- id: es.remote_cluster_key_rejected
  contains:
  - sure you have configured remote cluster credentials
  - expected API key type of [cross_cluster]
  - requires channel profile to be [_remote_cluster]
  meaning: A remote cluster rejects this cluster's API key.
  advice: >-
    Create a key there (`POST _security/cross_cluster/api_key`). On each local node, run `elasticsearch-keystore add
    cluster.remote.NAME.credentials`, then `POST _nodes/reload_secure_settings`. The remote port is 9443, not 9300.
- id: es.error_reloading_watcher
  contains:
  - error reloading watcher
  - error starting watcher
  - not starting watcher, upgrade API run required
  - missing watcher index templates
  pattern: (?:error (?:reloading|starting) watcher|not starting watcher, upgrade API|missing watcher index templates){DEEPEST}
  meaning: Watcher is not running.
  advice: >-
    Check `GET _watcher/stats` and `GET _cat/shards/.watches*`. Repair its index first (ES_STATUS), then run `POST
    _watcher/_start`. After an upgrade, use Kibana's Upgrade Assistant.
- id: es.error_processing_operator_settings
  contains: [Error processing operator settings, Error processing state change request for]
  pattern: (?:Error processing operator settings|Error processing state change request for){DEEPEST}
  meaning: The settings in `operator/settings.json` are rejected.
  advice: >-
    The previous settings stay in effect. If ECK writes the file, `kubectl describe stackconfigpolicy` shows the cause.
- id: es.failed_execute_watch
  contains: ['failed to execute watch [', 'failed to execute action [', '] input for watch [']
  pattern: failed to execute (?:(?:watch|action) \[|\[\w+\] input for watch){DEEPEST}
  meaning: A watch failed.
  advice: >-
    For email, run `elasticsearch-keystore add xpack.notification.email.account.NAME.smtp.secure_password` (Google needs
    an app password) and `POST _nodes/reload_secure_settings`. `GET .watcher-history*/_search` has details.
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
  meaning: An OpenSearch monitor failed.
  advice: Its index is gone, or its creator may no longer read it. Save the monitor again as a user who may.
- id: es.no_ml_node
  contains:
  - because no suitable nodes were found
  - no ML nodes with sufficient capacity
  - No eligible node found to execute this request
  meaning: No node can run a machine learning job.
  advice: >-
    Add a node with the `ml` role and enough memory, or lower the job's `model_memory_limit`. In OpenSearch,
    `plugins.ml_commons.only_run_on_ml_node: false` allows data nodes, at the cost of their memory.
- id: es.failed_deploy_model
  contains:
  - Failed to deploy model
  - deploy model failed on all nodes
  - Failed to retrieve model
  - Failed to download model
  - Failed to register model
  - Failed to auto reload model
  pattern: (?:Failed to (?:deploy|retrieve|download|register|auto reload) model|deploy model failed on all nodes){DEEPEST}
  meaning: OpenSearch cannot deploy a machine learning model.
  advice: >-
    See the line or `GET _plugins/_ml/tasks/TASK`. For `UnsatisfiedLinkError` or an unknown host, the nodes need
    internet access once. Models use off-heap memory, so leave half of the host free. Then run `POST
    _plugins/_ml/models/ID/_deploy`.
- id: es.sending_notification_failed
  contains:
  - Sending notification failed
  - Failed to send snapshot management
  - Failed to publish error notification
  - Failed to create default notification channel
  - Failed to send notification
  pattern: (?:Sending notification failed|Failed to (?:send snapshot management|publish error notification|create default notification channel|send notification)){DEEPEST}
  meaning: OpenSearch cannot send a notification.
  advice: >-
    This is transient right after a start. Otherwise test the channel (`GET _plugins/_notifications/configs`) with "Send
    test message" in Dashboards. Each node must reach its address.
- id: es.process_stopped_unexpectedly
  contains: [process stopped unexpectedly, Failed to connect to autodetect for job, Failed to launch autodetect for job]
  meaning: A machine learning job's process exited.
  advice: >-
    Look for an out-of-memory kill with `dmesg -T | grep -i kill`. Run `POST
    _ml/anomaly_detectors/JOB/_close?force=true`, and reopen the job and its datafeed. What it learned since its last
    model snapshot is lost.
- id: es.status_changed_hard_limit
  contains: [status changed to hard_limit]
  meaning: A machine learning job has reached its memory limit, and skips data.
  advice: >-
    Close it, raise `model_memory_limit` (`POST _ml/anomaly_detectors/JOB/_update`), and reopen it. Remove
    high-cardinality fields from the job.
- id: es.memory_circuit_breaker_open
  contains: [Memory Circuit Breaker is open, Disk Circuit Breaker is open, Native Memory Circuit Breaker]
  meaning: OpenSearch runs no models, because a node is short of memory or disk.
  advice: >-
    It needs 15% of the heap and 5 GB of disk free (ES_HEAP, ES_DISK). Undeploy unused models (`POST
    _plugins/_ml/models/ID/_undeploy`), or add dedicated `ml` nodes.
- id: es.enrich_coordination_queue_capacity
  contains: [enrich coordination queue at capacity]
  meaning: Documents are rejected because the `enrich` queue is full.
  advice: >-
    Check `GET _enrich/_stats`, and make clients send less and retry. More `ingest` nodes or a higher
    `enrich.coordinator_proxy.queue_capacity` help.
- id: es.replica_write_failed
  contains: ['] on replica [']
  pattern: failed to perform \S+ on replica{DEEPEST}
  meaning: A replica missed a write, and is being rebuilt.
  advice: >-
    This is transient if the named node was restarting. Otherwise check its disk and heap, and whether it left the
    cluster.
- id: es.auto_follow_failed
  contains: [fetching cluster state for auto follow pattern, Failed to assign auto follow task]
  pattern: (?:fetching cluster state for auto follow pattern|Failed to assign auto follow task){DEEPEST}
  meaning: Auto-follow cannot read the remote cluster's state.
  advice: >-
    Check `GET _remote/info`, and the remote permissions of the pattern's creator. See `GET _ccr/stats` (OpenSearch:
    `GET _plugins/_replication/autofollow_stats`).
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
  meaning: OpenSearch cannot store alerts or policy history.
  advice: >-
    Fix the cause, usually ES_SHARD_LIMIT or ES_DISK. Alerts resume only after a restart of the elected master (`GET
    _cat/master`, then `bdops es restart NODE`).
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
  meaning: A shard cannot read or write its files.
  advice: This is harmless just before a shard closes or moves. If it recurs, check `df -h` and `dmesg -T`.
- id: es.recovering_closed
  contains: [recovering as closed]
  pattern: failed - recovering as closed{DEEPEST}
  meaning: An index could not be opened at startup, and is now closed.
  advice: >-
    Its data is intact. The cause is usually a missing plugin or an unsupported mapping. Fix it, then run `POST
    INDEX/_open`.
- id: es.error_updating_template
  contains:
  - Error updating template [
  - Error deleting template [
  - error adding index template
  - error adding lifecycle policy
  - Templates are still reported as out of date
  pattern: (?:Error (?:updating|deleting) template \[|error adding (?:index template|lifecycle policy)|Templates are still reported as out){DEEPEST}
  meaning: A built-in template could not be updated.
  advice: >-
    It is retried. If it persists, see ES_PENDING_TASKS, ES_DISK and ES_MASTER, and finish any upgrade in progress.
# Every stop logs this too, but not as an error.
- id: es.native_controller_process_stopped
  contains: [Native controller process has stopped]
  pattern: ERROR.*Native controller process has stopped
  meaning: The machine learning controller process has exited.
  advice: >-
    Look for an out-of-memory kill with `dmesg -T | grep -i kill`. Only machine learning is affected, and it resumes
    after `bdops es restart NODE`.
- id: es.log_file_not_writable
  contains:
  - 'ERROR Unable to create file '
  - unable to create manager for [
  - Null object returned for RollingFile
  - Could not define attribute view on path
  meaning: The node cannot write its log file.
  advice: Run `chown -R` on the log directory for the service's user, and check `df -h`.
- id: es.follower_failed
  contains: [shard follow task encounter non-retryable error]
  pattern: shard follow task encounter non-retryable error{DEEPEST}
  meaning: A follower index has stopped replicating.
  advice: >-
    Fix the cause in the line, then run `POST INDEX/_ccr/pause_follow` and `POST INDEX/_ccr/resume_follow`. `GET
    _ccr/stats` shows other followers.
- id: es.cluster_name_mismatch_expected
  contains: [cluster name mismatch expected]
  meaning: The seeds of a remote cluster belong to two different clusters.
  advice: Correct `cluster.remote.NAME.seeds`.
- id: es.unicast_hosts_txt
  contains: [unicast_hosts.txt]
  pattern: failed to read file \[.*unicast_hosts\.txt
  meaning: The seed hosts file cannot be read.
  advice: >-
    Make it readable by the service's user, with one address per line. Check the operator or plugin that writes it.
- id: es.remote_cluster_unreachable
  contains:
  - Unable to open any connections to remote cluster
  - failed to connect to remote clusters
  - failed to update remote cluster connection
  - Remote clusters initialization failed
  - 'No node available for cluster:'
  - fetching nodes from external cluster [
  - failed to connect to new remote cluster
  min_count: 3
  meaning: A remote cluster cannot be reached.
  advice: >-
    Check its address in `GET _remote/info`. Open its port 9300 (9443 with API keys) to all local nodes, with a CA that
    both trust. Behind a load balancer, set `mode: proxy`.
- id: es.transport_disconnected
  contains: [transport disconnected, 'reason: disconnected']
  pattern: 'node[_-](?:failed|left).*(?:transport disconnected|reason: disconnected)'
  min_count: 3
  meaning: A node left the cluster because its connection closed.
  advice: >-
    This is transient if it was restarted. Otherwise check its log and `dmesg -T` for a kill, and the network for a
    firewall that drops idle connections. If it joins and leaves every few seconds, stop it for a minute; OpenSearch
    2.18 fixes that race.
- id: es.master_checks_failed
  contains: ['failed to ping, tried [', 'consecutive checks of the ', '] failed, restarting discovery']
  pattern:
  - master.left.*failed to ping, tried \[
  - (?:master|cluster-manager) node \[.*\] failed, restarting discovery
  - consecutive checks of the (?:master|cluster-manager) node.*unsuccessful
  needs_peers_up: true
  meaning: The node lost contact with the master, and left the cluster.
  advice: >-
    This is transient if the master was restarted. Otherwise look for GC pauses in both logs, and check the network.
- id: es.failed_process_cluster_event
  contains: [failed to process cluster event (, pending task queue has been nonempty for]
  min_count: 3
  meaning: The master did not process a cluster state change in time.
  advice: ES_PENDING_TASKS shows what fills its queue, and whether one change hangs.
- id: es.connection_pool_shut_down
  contains: [Connection pool shut down]
  pattern: (?:AmazonClientException|amazon_client_exception|SdkClientException).*Connection pool shut down
  meaning: The node's S3 client has shut down, so it cannot reach its repositories.
  advice: >-
    Some versions do this with service account roles (IRSA). Run `bdops es restart NODE`, and upgrade if it recurs.
- id: es.lock_already_held
  contains: ['lock already held for [']
  pattern: lock already held for \[[^\]]*\] with age \[\d{7,}ms\]
  min_count: 3
  meaning: A node cannot close an old shard copy, and so cannot reopen it.
  advice: >-
    Only a restart helps. Run `bdops es restart NODE`, which first checks for other copies, then `bdops es reroute
    retry-failed`. Do not delete files.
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
  meaning: A shard is still closing on a node that needs to open or delete it.
  advice: >-
    This is transient. If the copy stays unassigned, run `bdops es reroute retry-failed`, and after hours, `bdops es
    restart NODE`. Do not delete files.
- id: es.shard_limit_reached
  contains: ['this action would add [']
  pattern: this action would add \[.*shards open
  meaning: The cluster has reached its shard limit, and creates no new indices.
  advice: >-
    See ES_SHARD_LIMIT. Shrink old indices or delete unneeded ones, and let new ones grow larger. {LOST}. As a stopgap,
    raise `cluster.max_shards_per_node` slightly with `PUT _cluster/settings`.
- id: es.limit_total_fields
  contains: ['Limit of total fields [']
  meaning: An index has reached its field limit, and rejects documents with new fields.
  advice: >-
    See ES_FIELDS. Map objects whose keys are data as `flattened` (OpenSearch: `flat_object`), or with `dynamic: false`.
    A higher limit costs memory on all masters.
- id: es.snapshot_progress
  contains: [snapshot_in_progress_exception, SnapshotInProgressException, indices that are being snapshotted]
  meaning: An index cannot be deleted or closed while it is being snapshotted.
  advice: >-
    Try again after the snapshot (ES_SNAPSHOT_RUNNING reports one that hangs). Schedule cleanups and snapshots at
    different times.
- id: es.concurrent_snapshot_execution
  contains:
  - ConcurrentSnapshotExecutionException
  - concurrent_snapshot_execution_exception
  - because a snapshot is in state
  meaning: A snapshot operation is rejected because another one is running.
  advice: >-
    Try again later, and avoid overlapping schedules. `GET _cluster/state?filter_path=snapshot*,restore` shows the
    operation. If it hangs for hours, see ES_SNAPSHOT_RUNNING.
- id: es.auto_import_cluster_state
  contains: [auto import to cluster state]
  meaning: The cluster is importing a dangling index from the node's disk.
  advice: >-
    If the index was deleted while this node was down, delete it again. If the masters lost their disks, keep it,
    because it may be the only remaining data.
- id: es.imported_dangling_index
  contains: [be imported as a dangling index, 'dangled index [']
  meaning: The node has a dangling index whose name is already in use.
  advice: >-
    This is harmless if the index was deleted and recreated. If the masters lost their disks or two clusters were
    merged, it may be the only remaining data. {KEEP}, and see `GET _dangling` (since 7.9).
# 6.8 and 7.6.2 can miscount scrolls (`SearchService.openScrollContexts`), and no statistic shows that counter.
- id: es.too_many_scroll_contexts
  contains: ['Trying to create too many ']
  pattern: Trying to create too many (?:scroll|search|PIT)
  meaning: The node has reached its limit of open search contexts.
  advice: >-
    Find the program that does not close its scrolls (ES_SEARCH_CONTEXTS). If few are open, restart the node and
    upgrade, because versions before 7.7 can miscount them.
- id: es.path_repo_missing
  contains:
  - match any of the locations specified by path.repo
  - start with a repository path specified by
  - repository paths specified by the path
  - the repository location is missing, it should point to
  meaning: A snapshot directory is not listed in `path.repo`.
  advice: Add it to `path.repo` on all data and master nodes, mount the same share there, and run `bdops es restart`.
- id: es.security_index_unavailable
  contains:
  - shard for the index [.security
  - security index is unavailable
  - failed to retrieve password hash for reserved
  min_count: 3
  needs_peers_up: true
  meaning: Nobody can log in, because the security index has no primary.
  advice: >-
    This is normal for a minute after a start. Otherwise start the node with the shard of `.security-7` (ES_STATUS). For
    temporary access, run `elasticsearch-users useradd NAME -r superuser` on one node, and `userdel NAME` afterwards. Do
    not reset passwords, which are not at fault.
- id: es.wrong_password
  contains:
  - was terminated by realm
  - Authentication finally failed for
  - unable to authenticate user [
  - failed to authenticate user [
  - Password authentication failed for
  min_count: 3
  meaning: A client uses a wrong password.
  advice: >-
    Correct it in the program that uses the named user. In Elasticsearch 8, `elasticsearch-reset-password -u USER` sets
    a new one, which all programs of that user then need.

# Operations that are slow but do not fail.
slow:
- id: es.disk_slow
  contains: [above the warn threshold of]
  pattern: (?:health check of \[[^]]*\]|writing (?:full |incremental )?cluster state) {TOO_LONG}
  min_count: 3
  meaning: The node's disk is slow.
  advice: >-
    Check `iostat -x 5`. Masters need a fast, dedicated disk, because all cluster changes wait for it and the node may
    drop out.
- id: es.now_throttling_indexing
  contains: [now throttling indexing]
  min_count: 3
  meaning: Indexing is throttled because merges cannot keep up.
  advice: >-
    If it persists, check `iostat -x 5`. Set `index.refresh_interval: 30s`, spread more shards over more nodes, or use
    faster disks.
- id: es.hung_task_timeout_secs
  contains: [hung_task_timeout_secs, blocked for more than 120 seconds]
  meaning: The host is waiting for a disk that does not respond.
  advice: >-
    `dmesg -T` shows which process waited. Check the underlying storage of a virtual or network disk, or run `smartctl
    -a`.
- id: es.cluster_state_update_slow
  contains: [above the warn threshold of, '], which is over [', '], which exceeds the warn threshold of [']
  pattern: (?:cluster state (?:applier|update) task .*{TOO_LONG}|{TOO_LONG} .*, to |took \[.*, which exceeds the warn threshold of)
  min_count: 3
  meaning: Computing or applying a cluster state update is slow.
  advice: >-
    Very many indices, shards or fields cause this (ES_PENDING_TASKS, ES_SHARD_LIMIT). If only one node is slow, check
    its disk and heap.
- id: es.publication_waiting
  contains:
  - is still waiting for {
  - timed out waiting for all nodes to process published state
  - failed for the following nodes
  - dropping pending state [
  - error sending cluster state
  pattern: publication of cluster state version .* is still waiting for|process published state|publishing cluster state with version \S+ failed for the following|dropping pending state \[|error sending cluster state
  meaning: The master is waiting for a node that is slow or dead.
  advice: A dead node is removed after half a minute. Otherwise check the named node's disk, heap and network.
- id: es.retention_lease_expired
  contains: ['retention lease with ID [', no longer available for replicating]
  pattern:
  - retention lease with ID \[(?:[^\]]*-following-|replication:)
  - no longer available for replicating
  meaning: A follower index lagged for too long, and has missed operations.
  advice: >-
    Pause and resume it (ES_FOLLOWERS). If it stops again, recreate it while the leader cluster still has the whole
    index. `index.soft_deletes.retention_lease.period` (12 hours) on the leader extends the window, at the cost of disk
    space.
- id: es.failed_connect
  contains:
  - failed to connect to {
  - failed to connect to node {
  - failed to reconnect to node
  - '] Node not connected'
  - connect_transport_exception
  pattern: failed to connect to (?:node )?\{.* \(tried \[|failed to reconnect to node|\] Node not connected|connect_transport_exception
  min_count: 3
  meaning: The node cannot reach another node of the cluster.
  advice: >-
    This is transient after that node's restart. Otherwise run `bdops es check`, read that node's log, and test port
    9300 from this host.
- id: es.recovery_stalled
  contains: ['no activity after [']
  meaning: A shard recovery made no progress for half an hour.
  advice: >-
    Check both nodes' disks and heap, and look for a firewall that drops idle connections. Then run `bdops es reroute
    retry-failed`.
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
  meaning: Nodes do not return their disk and shard statistics to the master in time.
  advice: >-
    This is transient after a restart. Otherwise find the busiest node in `GET _cat/nodes?v`, and see ES_HOT_SPOT,
    ES_HEAP and ES_SHARD_LIMIT. Meanwhile, shards may be allocated to a full disk.
- id: es.transport_handling_slow
  contains: [above the warn threshold of, active but did not make progress in the preceding]
  pattern: active but did not make progress|(?:handling (?:request|inbound transport message)|sending transport message|execution of) \[.*{TOO_LONG}
  min_count: 3
  meaning: The node is too busy to handle incoming messages.
  advice: Check `GET _nodes/hot_threads`, ES_HOT_SPOT and ES_HEAP, and `vmstat 5` for CPU shortage or swapping.
- id: es.receive_timeout_transport
  contains:
  - ReceiveTimeoutTransportException
  - receive_timeout_transport_exception
  - Received response for a request that has timed out
  - Transport response handler not found of id [
  min_count: 3
  meaning: A node answers too slowly.
  advice: Check the named node's load and disk (ES_HOT_SPOT), heap (ES_HEAP) and network.
- id: es.delaying_initial_state_recovery
  contains: ['delaying initial state recovery for [']
  meaning: The cluster waits for more nodes before it recovers its indices.
  advice: >-
    Start the other nodes, or wait for the time in the line. If the cluster has shrunk, correct
    `gateway.expected_data_nodes`.
- id: es.slow_log
  contains: ['took_millis[', elasticsearch.slowlog.took]
  min_count: 3
  meaning: Searches or writes exceed the slow log threshold.
  advice: >-
    If it is one kind of search, use a shorter time range, no leading `*` and fewer buckets. If all are slow, see
    ES_HOT_SPOT and ES_HEAP, and check the disks.
- id: es.ssl_handshake_timeout
  contains: [SslHandshakeTimeoutException, handshake timed out after]
  min_count: 3
  meaning: A TLS handshake timed out.
  advice: >-
    This is harmless for a load balancer's port check. If nodes or all clients are affected, one side is overloaded or
    the network loses packets (ES_HOT_SPOT).
- id: es.search_timeout
  contains: [SearchTimeoutException, search_timeout_exception]
  meaning: A search was cancelled because it exceeded its timeout.
  advice: Make it cheaper, or raise its `timeout` or `search.default_search_timeout`.
- id: es.reopened_transport_connection_node
  contains: [reopened transport connection to node, '] closed by remote']
  pattern: reopened transport connection to node|transport connection to \[.*\] closed by remote
  min_count: 3
  meaning: Connections between nodes break and are reopened.
  advice: >-
    This is transient if that node was restarted. Otherwise a firewall drops idle connections; change it, or set
    `net.ipv4.tcp_keepalive_time=300` on the hosts.
- id: es.publication_failed
  contains: [and then failed to publish updated cluster state, failed to publish updated cluster state in]
  min_count: 3
  meaning: A cluster state update did not reach enough nodes.
  advice: >-
    The master retries, or another is elected (`GET _cat/master`). If it repeats, check the masters' disks and network.
- id: es.clock_jump
  contains: [on absolute clock which is above the warn threshold, absolute clock went backwards]
  min_count: 3
  meaning: The whole machine paused, or its clock jumped.
  advice: Check the hypervisor (snapshots, migrations, CPU contention), swap and `chronyc tracking`.

# Problems of snapshots and repositories. Causes come before their effects.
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
    Create it, or correct its name, its region and the client's `endpoint`. See `bdops es repository list`, then
    `register` it again.
- id: es.bucket_in_other_region
  contains:
  - AuthorizationHeaderMalformed
  - must be addressed using the specified endpoint
  - PermanentRedirect
  - header is malformed; the region
  - specified temporary endpoint
  - bucket is in this region
  meaning: The snapshot bucket is in another region.
  advice: >-
    Set `s3.client.default.endpoint: s3.REGION.amazonaws.com` or `s3.client.default.region` on all nodes, and run `bdops
    es restart`.
- id: es.object_lock_parameters
  contains: [with Object Lock parameters]
  meaning: The snapshot bucket has Object Lock enabled.
  advice: >-
    A repository must be able to replace and delete its files. Register one in a bucket without Object Lock, and take a
    snapshot there. For immutable backups, copy the repository to the locked bucket while nothing writes to it.
- id: es.error_code_kms
  contains: ['Error Code: KMS.', 'perform: kms:']
  meaning: The nodes cannot use the KMS key of the snapshot bucket.
  advice: >-
    Enable the key, and grant the nodes `kms:GenerateDataKey` and `kms:Decrypt`. Keep that key, because no snapshot can
    be read without it.
- id: es.invalid_object_state
  contains: [InvalidObjectState, Glacier storage class is not supported, for the object's storage class]
  meaning: Snapshot files were moved to archive storage.
  advice: >-
    Remove the bucket's lifecycle rule (Glacier), and restore the files to the standard class. Snapshots need all their
    files at all times.
- id: es.repository_files_missing
  contains:
  - specified key does not exist
  - NoSuchKey
  - BlobNotFound
  - specified blob does not exist
  - Blob object [
  - blob object [
  pattern: specified (?:key|blob) does not exist|NoSuchKey|BlobNotFound|[Bb]lob object \[[^\]]*\] not found
  meaning: Files are missing from a snapshot repository.
  advice: >-
    Disable any lifecycle rule or cleanup that deletes old files, because new snapshots share them. Register a new,
    empty repository, and take a snapshot there now. Keep the old one, whose intact snapshots can still be restored.
- id: es.s3_feature_unsupported
  contains: [A header you provided implies functionality, XAmzContentSHA256Mismatch, MissingContentMD5]
  meaning: The object store lacks an S3 feature that this version uses.
  advice: >-
    Upgrade the store (MinIO, Ceph), or see the `repository-s3` release notes for compatibility settings. Meanwhile,
    take snapshots to a shared directory.
- include: object_store.throttled
  also_contains: [SlowDown, ServerBusy]
  advice: >-
    Requests are retried. If a snapshot fails, avoid overlapping schedules, and lower the repository's
    `max_snapshot_bytes_per_sec`. For your own store, check its disks.
- id: es.request_time_too_skewed
  contains: [RequestTimeTooSkewed, difference between the request time and the current time]
  meaning: The node's clock differs from the object store's.
  advice: Check `chronyc tracking`, and configure a time server.
- id: es.gcs_or_azure_denied
  contains:
  - does not have storage.
  - AuthorizationPermissionMismatch
  - AuthorizationFailure
  - Server failed to authenticate the request
  meaning: Google Cloud Storage or Azure denies access to the repository.
  advice: >-
    For Google, give the account in `gcs.client.default.credentials_file` the role `Storage Object Admin`. For Azure,
    check `azure.client.default.key` and the account's network rules. Update each node's keystore, then run `POST
    _nodes/reload_secure_settings` and `bdops es snapshot verify`.
- id: es.expired_token
  contains: [ExpiredToken, The provided token has expired]
  meaning: The repository's credentials have expired.
  advice: >-
    Replace session credentials with a permanent key or an instance role, then run `POST _nodes/reload_secure_settings`.
- id: es.repository_not_writable
  contains: [IndexShardSnapshotFailedException, failed to create blob container]
  pattern: (?:IndexShardSnapshotFailedException|failed to create blob container){THROWN}(?:AccessDeniedException|Permission denied)
  meaning: A node may not write to the snapshot directory.
  advice: >-
    If `findmnt -T FOLDER` shows that the share is not mounted, mount it, and change no owner. With NFS, the UID (`id
    elasticsearch`) must be the same on all nodes and own the directory. To change it, stop that node, and `chown` its
    data, log and config directories before it starts. Then run `bdops es snapshot verify`.
- id: es.primary_shard_not_allocated
  contains: [primary shard is not allocated, primary shard hasn't been started yet]
  meaning: A snapshot lacks a shard that had no primary at the time.
  advice: Repair the red indices (ES_STATUS), and take another snapshot. The other shards can be restored.
- id: es.snapshot_version_incompatible
  contains:
  - which is higher than the version of this node
  - because it cannot be upgraded
  - cannot restore incompatible snapshot
  meaning: A snapshot's version is newer than the cluster's, or too old.
  advice: >-
    Restore a newer snapshot into that version or later. Restore a very old one with an intermediate version, reindex,
    and snapshot again. With an Enterprise license, Elasticsearch 8.3 and later can mount old snapshots.
- id: es.readonly_repository
  contains: [in a readonly repository, from a readonly repository, repository is readonly, on readonly repository]
  meaning: The snapshot repository is read-only.
  advice: >-
    This is right if another cluster writes to it, so create and delete snapshots there. Otherwise register it again
    without `readonly`.
- id: es.repository_in_use
  contains: [trying to modify or unregister repository]
  meaning: A snapshot repository cannot be changed or unregistered while it is in use.
  advice: >-
    Wait for its snapshots and restores (`GET _snapshot/_status`). If indices are mounted from it (`restored-` or
    `partial-` in `GET _cat/indices?v`), it has their only copy, so leave it. Delete those indices first only if nobody
    needs them, because their data goes with the repository.
- id: es.repository_missing
  contains: [repository_missing_exception, RepositoryMissingException]
  meaning: The requested snapshot repository is not registered.
  advice: >-
    See `bdops es repository list`. In a new cluster, run `bdops es repository register`, with `readonly=true` while
    another cluster writes to it. If it is listed, fix the `failed to create repository` error in the node's log, and
    restart that node.
- id: es.invalid_snapshot_name
  contains: ['Invalid snapshot name [']
  pattern: Invalid snapshot name \[[^\]]*\], (?:must|cannot)
  meaning: A snapshot name is invalid.
  advice: Use lowercase letters, digits, `-`, `_` and `.`. For a date, use `<nightly-{now/d}>`.
- id: es.hdfs_snapshot_restore
  contains:
  - hdfs snapshot/restore
  - HDFS Repository does not support
  - Cannot create HDFS repository for uri
  - Could not locate keytab at
  pattern: (?:hdfs snapshot/restore|HDFS Repository does not support|Cannot create HDFS repository for uri|Could not locate keytab at){DEEPEST}
  meaning: An HDFS snapshot repository is misconfigured.
  advice: >-
    Set `uri` to `hdfs://NAMENODE:8020/`, and put the directory into `path`. Kerberos needs `security.principal`, and
    `repository-hdfs/krb5.keytab` and `krb5.conf` in each node's `config`.
- id: es.error_during_snapshot_retention_task
  contains: [for retention, error during snapshot retention task]
  pattern: (?:failed to delete snapshot \[[^\]]*\] for retention|error during snapshot retention task){DEEPEST}
  meaning: Snapshot retention fails to delete old snapshots.
  advice: >-
    Check the delete permission (`s3:DeleteObject`), and in `GET _slm/policy` that retention does not overlap with
    snapshots. `bdops es snapshot prune` deletes them manually; data that only those snapshots have is lost.
- id: es.could_not_find_readable_index
  contains: [Could not find a readable index-N]
  meaning: A repository has lost the file list of one shard.
  advice: >-
    That index fails in every snapshot there. Register a new repository in an empty location, and back up to it. Keep
    the old one, and delete no files in it. `bdops es snapshot drill` shows what it can still restore.
- id: es.repository_data_corrupt
  contains: [RepositoryData.snapshotsToXContent, Detected a corrupted repository]
  pattern: NullPointerException[^\n]*\n[^\n]*RepositoryData\.snapshotsToXContent|Detected a corrupted repository
  meaning: A repository's list of snapshots is corrupt, as when two clusters write to it.
  advice: >-
    Retries will fail too. Let one cluster write, and register it with `readonly=true` in all others. Register a new
    repository in an empty location, and back up to it. Keep the old one, and delete no files in it.
- id: es.snapshot_file_truncated
  contains: [cannot seek backwards (pos=-]
  pattern: (?:failed to (?:snapshot shard|create snapshot)|IndexShardSnapshotFailedException){THROWN}(?P<cause>cannot seek backwards \(pos=-)
  meaning: A snapshot file is empty or truncated.
  advice: >-
    Fix the repository's full disk or broken mount. Register a new repository in an empty location, and back up to it.
    Keep the old one, and delete no files in it.
- id: es.kms_not_configured
  contains: [KMS is not configured, Server side encryption specified]
  meaning: The object store cannot encrypt as the repository requests.
  advice: >-
    Configure the store's keys, or set `server_side_encryption: false` with `PUT _snapshot/NAME`. OpenSearch 3 uses
    `server_side_encryption_type: bucket_default`, and 3.8 requests encryption unless that is set.
- id: es.bucket_listing_invalid
  contains: [XmlResponsesSaxParser$List]
  pattern: XML document [^\n]*XmlResponsesSaxParser\$List
  meaning: The object store's response is not a bucket listing.
  advice: >-
    In `GET _snapshot/NAME`, `bucket` must be the bare name, `base_path` the directory, and `endpoint` the API without
    the bucket. Otherwise a proxy may be truncating the response.
- id: es.cannot_read_snapshot_file
  contains:
  - cannot read snapshot file
  - failed to read metadata for index
  - could not read repository data from index blob
  - Unexpected exception when loading repository data
  pattern: (?:cannot read snapshot file|failed to read metadata for index|could not read repository data from index blob|Unexpected exception when loading repository data){DEEPEST}
  meaning: A snapshot repository cannot be read.
  advice: >-
    Check each node's access with `bdops es snapshot verify`. A repository that a newer version wrote can be read only
    by such a version. Delete nothing in it.
- id: es.repository_verification
  contains: [RepositoryVerificationException, repository_verification_exception]
  pattern: (?:RepositoryVerificationException|repository_verification_exception)(?!.*(?:Access ?Denied|credentials from any|metadata is not found))(?!{THROWN}Connection pool shut down)
  meaning: Some nodes cannot use a snapshot repository.
  advice: >-
    For a bucket, put the same credentials into each node's keystore, and run `POST _nodes/reload_secure_settings`. For
    a directory, mount the same share on each node, owned by the service's user.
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
  meaning: A node cannot initialize a snapshot repository.
  advice: It lacks the plugin, credentials or directory that the line names. Check with `bdops es snapshot verify`.
- id: es.because_red_cluster_health
  contains: [because of red cluster health]
  meaning: OpenSearch skips a scheduled snapshot because an index is red.
  advice: See ES_STATUS. Snapshots resume when all primaries are assigned.
- id: es.blob_read_interrupted
  contains: [to read this blob which yielded]
  meaning: The object store interrupts reads.
  advice: >-
    They are retried. If it persists, check the network and the store's log, and lower the repository's
    `max_restore_bytes_per_sec`.
- id: es.failed_finalize_snapshot
  contains:
  - failed to finalize snapshot
  - failed to create snapshot
  - failed to snapshot shard
  - completed with state FAILED
  pattern: failed to (?:finalize snapshot|create snapshot|snapshot shard){DEEPEST}|completed with state FAILED
  meaning: A snapshot could not be finalized.
  advice: >-
    See ES_BACKUP_FAILED, and run `bdops es snapshot verify`. If every attempt fails without a cause, try a new
    repository in an empty location, and keep the old one.

# Why users cannot authenticate.
authentication:
- id: es.expired_license
  contains: [due to expired license, 'license is non-compliant for [', not permitted on the current license]
  meaning: The license has expired, or does not include the feature.
  advice: >-
    See ES_LICENSE. If it is valid, do without the feature. Otherwise install a new one, or run `POST
    _license/start_basic?acknowledge=true`. That disables LDAP and SAML logins and mounted snapshots, so create native
    users first.
- id: es.security_config_unavailable
  contains: ['retrieving configuration for [', refresh security configuration but it failed due to]
  pattern: (?:No shard available for|Timeout after \d+SECONDS|Exception while) .*retrieving configuration for \[|configuration but it failed due to
  min_count: 3
  needs_peers_up: true
  meaning: OpenSearch cannot read its users, because no shard of their index responds.
  advice: >-
    This is normal for a minute after a start. Otherwise start the node with the shard of `.opendistro_security`
    (ES_STATUS), or check whether it is overloaded (ES_HEAP, ES_QUEUES). Do not run `securityadmin.sh`, which overwrites
    the users.
- id: es.ldap_unreachable
  contains: [Authentication to realm, LDAPException, of those ldap servers, Unable to connect to ldapserver]
  pattern: '{LDAP}.*(?:resultCode=(?:51|52|81|85|91) |[Tt]imed? ?out|UnknownHost|refused)|any of those ldap servers|Unable to connect to ldapserver'
  min_count: 3
  meaning: The node cannot reach the LDAP or Active Directory server.
  advice: >-
    Run `openssl s_client -connect HOST:636` from this host. If a restart helps for some days, a firewall drops idle
    connections, so close them sooner. Meanwhile, log in as a native user.
- id: es.ldap_certificate_untrusted
  contains: [Authentication to realm, LDAPException]
  pattern: '{LDAP}.*(?:PKIX|SSLHandshake|certificate)'
  min_count: 3
  meaning: The node does not trust the LDAP or Active Directory server's certificate.
  advice: >-
    Add its CA to the realm's `ssl.certificate_authorities` (OpenSearch: `pemtrustedcas_filepath`), and restart the
    nodes one at a time.
- id: es.ldap_bind
  contains: [LDAPException, LDAPBindException]
  pattern: LDAP(?:Bind)?Exception.*(?:resultCode=49 |invalid credentials)
  min_count: 3
  meaning: LDAP or Active Directory rejects a password.
  advice: >-
    If all users are affected, it is the password of `bind_dn`. Store the new one as `secure_bind_password` in each
    node's keystore, remove `bind_password` from elasticsearch.yml (a node with both does not start), and restart the
    nodes one at a time.
- id: es.saml_names_differ
  contains: [required audience, 'Cannot find any matching realm for [Saml', Cannot find metadata for entity]
  pattern: do(?:es)? not match required audience|Cannot find any matching realm for \[Saml|Cannot find metadata for entity
  meaning: The SAML entity names differ between the two sides.
  advice: >-
    `sp.entity_id` and `sp.acs` must exactly match the provider's settings, `idp.entity_id` its `metadata.xml`, and the
    realm's name kibana.yml. Mind trailing slashes.
- id: es.saml_signature_invalid
  contains: [XML Signature of this SAML message cannot be validated]
  meaning: The SAML provider signs with an unknown key.
  advice: Fetch its current `metadata.xml` from the provider itself, and put it at `idp.metadata.path` on each node.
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
  meaning: The identity provider does not send the attribute for the user or the roles.
  advice: >-
    Set the realm's `attributes.principal` (OpenSearch: `subject_key` and `roles_key` in `config.yml`) to an attribute
    in the line, or have the provider send it.
- id: es.saml_request_expired
  contains: [SAML content is in-response-to]
  meaning: A SAML login took too long, or was started in another window.
  advice: 'Log in again. If it always fails, set `xpack.security.sameSiteCookies: None` in kibana.yml, with HTTPS.'
- id: es.saml_response_not_success
  contains: [SAML Response is not a 'success' response]
  meaning: The SAML provider rejects a user.
  advice: >-
    For `InvalidNameIDPolicy`, set the realm's `nameid_format` to
    `urn:oasis:names:tc:SAML:2.0:nameid-format:unspecified`. Otherwise read the provider's log.
- id: es.keytab_mismatch
  contains:
  - Failure unspecified at GSS-API level
  - Kerberos authentication will not work
  - Service login not successful
  - 'No credential found for:'
  - Ticket validation not successful
  - Got empty or null user from kerberos
  - acceptor_keytab_filepath
  pattern: 'GSS-API level \(Mechanism level: (?:Checksum failed|Cannot find key|Request is a replay|Invalid argument)|Kerberos authentication will not work|Service login not successful|No credential found for: 1\.2|Ticket validation not successful|Got empty or null user from kerberos|you configured ''[\w.]*acceptor_keytab'
  meaning: The node cannot verify Kerberos logins, because its keytab does not match.
  advice: >-
    On each node, `klist -kte KEYTAB` must show `HTTP/NAME@REALM` with the name that clients use, and `kinit -kt KEYTAB`
    must work. After a password change, recreate the keytab and copy it to all nodes, because that invalidates the old
    ones. Also check the clocks.
- id: es.unable_initialize_auth_domain
  contains:
  - Unable to initialize auth domain
  - Unable to initialize AuthorizationBackend
  - SAML authentication will not work
  - JWT authentication will not work
  pattern: (?:Unable to initialize (?:auth domain|AuthorizationBackend)|(?:SAML|JWT) authentication will not work){DEEPEST}
  meaning: An OpenSearch authentication domain is misconfigured.
  advice: The line has the cause, and the other domains still work. {LIVE_CONFIG}.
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
  meaning: A role definition is invalid, and was skipped.
  advice: >-
    Its users may have less access than intended, or see more. Correct `roles.yml` on each node, or the role in Kibana
    or OpenSearch Dashboards.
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
  meaning: OpenSearch cannot send its audit log.
  advice: Unsent entries are lost. Check that each node can reach the target in `plugins.security.audit`.
- id: es.audit_logging_unavailable
  contains:
  - Audit logging unavailable
  - audit log not available
  - audit log will not work
  - could not be created, check log file
  - this endpoint will not work
  - Failed to configure Kafka producer
  pattern: (?:Audit logging unavailable|audit log (?:not available|will not work)|could not be created, check log file|this endpoint will not work|Failed to configure Kafka producer){DEEPEST}
  meaning: OpenSearch writes no audit log, because it is misconfigured.
  advice: >-
    Correct `plugins.security.audit` on each node, and restart them one at a time. Its certificates must be in the
    `config` directory.
- id: es.unable_parse_admin_dn
  contains: [Unable to parse admin dn, Unable to parse allowedImpersonations dn]
  meaning: OpenSearch cannot parse the admin certificate's DN.
  advice: >-
    `plugins.security.authcz.admin_dn` needs one string such as `CN=admin,OU=it,O=example,C=de`, as printed by `openssl
    x509 -noout -subject -nameopt RFC2253 -in FILE`. Restart the nodes one at a time.
- id: es.could_not_upload_default_configuration
  contains: [Couldn't upload default configuration, Unexpected exception while initializing node]
  pattern: (?:Couldn't upload default configuration|exception while initializing node){DEEPEST}
  meaning: OpenSearch could not load its initial security configuration.
  advice: >-
    A file in `config/opensearch-security` is usually missing or invalid YAML. Fix it, and only if the cluster never had
    users, run `securityadmin.sh -cd CONFIG_FOLDER` with the admin certificate, because it overwrites them.
- id: es.could_not_reload_security_configuration
  contains:
  - Couldn't reload security configuration
  - Failed to reload security configuration on some nodes
  - cluster-wide security configuration reload after
  - Cannot parse config for type
  pattern: (?:Couldn't reload security configuration|Failed to reload security configuration on some|cluster-wide security configuration reload|Cannot parse config for type){DEEPEST}
  meaning: OpenSearch did not reload a change to its users or roles.
  advice: Run `DELETE _plugins/_security/api/cache`. If it persists, run `bdops es restart NODE`.
- id: es.error_validating_saml_response
  contains:
  - Error while validating SAML response
  - Error while converting SAML to JWT
  - SAMLResponse is missing from request
  pattern: (?:Error while (?:validating|converting) SAML|SAMLResponse is missing from request){DEEPEST}
  meaning: A SAML response is rejected.
  advice: >-
    `sp.entity_id` and `idp.entity_id` must exactly match the provider, `kibana_url` the browser's address, and
    `exchange_key` needs at least 32 characters. {LIVE_CONFIG}.
- id: es.error_parsing_saml_metadata
  contains: [Error while parsing SAML Metadata, Error refreshing metadata from, Unable to resolve metadata]
  pattern: (?:Error while parsing SAML Metadata|Error refreshing metadata from|Unable to resolve metadata){DEEPEST}
  meaning: The SAML provider's metadata cannot be read.
  advice: >-
    `curl -v` on its URL must return XML, not a login page. A file must be readable on each node. Other login methods
    still work.
- id: es.could_not_find_role_search_base
  contains: [Could not find roleSearchBaseKeys, Cannot retrieve roles for, Unable to handle role]
  pattern: (?:Could not find roleSearchBaseKeys|Cannot retrieve roles for|Unable to handle role \S+ because){DEEPEST}
  meaning: OpenSearch finds no roles for a user in LDAP or Active Directory.
  advice: >-
    The user can log in but has no permissions. Test `rolebase`, `rolesearch` and `bind_dn` of `authz` with
    `ldapsearch`. {LIVE_CONFIG}.
- id: es.no_password_given_bind_dn
  contains: [No password given for bind_dn]
  meaning: OpenSearch has no LDAP bind password, and binds anonymously.
  advice: Set `password` beside `bind_dn` in both `authc` and `authz`. {LIVE_CONFIG}.
- id: es.admin_user_not_permitted_login_via
  contains: [admin user is not permitted to login via]
  meaning: The admin certificate is for `securityadmin.sh`, and not for a login by name.
  advice: >-
    Log in as a user from `internal_users.yml`, or send only the certificate (`curl --cert FILE --key FILE`). Rename a
    user whose name equals `admin_dn`.
- id: es.error_evaluating_dls_fls
  contains:
  - Error while evaluating DLS/FLS
  - Error while evaluating FLS
  - Error while evaluating field masking
  - Unable to handle filter level DLS
  - Error while updating DlsFlsProcessedConfig
  - Unable to parse DLS
  pattern: (?:Error while evaluating (?:DLS/FLS|FLS|field masking)|Unable to (?:handle filter level|parse) DLS|updating DlsFlsProcessedConfig){DEEPEST}
  meaning: A role's document or field level security cannot be evaluated.
  advice: >-
    Its users' requests fail or find nothing. The role's `dls` must be a valid query for `GET INDEX/_search`, and
    `${user.name}` and its attributes must exist for each user.
- id: es.certificate_revoked_path_invalid
  contains:
  - Certificate is revoked or path invalid
  - Certificate revocation check failed
  - CRL/OCSP infrastructure unreachable
  - revocation check configuration error
  pattern: (?:Certificate is revoked or path|Certificate revocation check|CRL/OCSP infrastructure unreachable|revocation check configuration){DEEPEST}
  meaning: A certificate is revoked, or the revocation list is missing.
  advice: >-
    Put the CA's current list at `plugins.security.ssl.http.crl.file_path`, because an outdated one rejects all
    certificates. For online checks, each node must reach the CA. A revoked certificate must be replaced.
- id: es.api_keys_not_enabled
  contains: [api keys are not enabled, security tokens are not enabled]
  meaning: API keys or tokens are disabled.
  advice: >-
    Set `xpack.security.authc.api_key.enabled: true` (or `token`) on all nodes, and run `bdops es restart`. Before
    Elasticsearch 8, this needs `xpack.security.http.ssl.enabled: true`, which locks out all clients that use `http://`.
- id: es.creating_derived_api_keys_requires
  contains: [creating derived api keys requires]
  meaning: An API key may not create another key with privileges.
  advice: Create it as a user, or pass `role_descriptors` with an empty role.
- id: es.not_admin_user
  contains: [is not an admin user, this one is not registered as admin_dn]
  meaning: '`securityadmin.sh` was given a certificate that is not an admin certificate.'
  advice: >-
    `openssl x509 -noout -subject -nameopt RFC2253 -in FILE` must exactly match `plugins.security.authcz.admin_dn`, and
    it must not be a node certificate. Restart the nodes after a change.
- id: es.securityadmin_no_server
  contains: [Seems there is no OpenSearch running on, Seems there is no opensearch running on]
  meaning: '`securityadmin.sh` cannot find the server.'
  advice: Pass `-h HOST -p 9200` (9300 for OpenSearch 1). If the server is down, run `bdops es log FILE`.
- id: es.passwords_already_set
  contains: [has already been changed on this cluster]
  meaning: The built-in users already have passwords.
  advice: >-
    If they are lost, run `elasticsearch-reset-password -u elastic`; all programs of that user then need the new one.
    Before Elasticsearch 8, run `elasticsearch-users useradd NAME -r superuser` on one node, and set the password in
    Kibana as that user.
- id: es.failed_connect_elasticsearch
  contains:
  - Failed to connect to elasticsearch at
  - Failed to establish SSL connection to elasticsearch
  - Cannot connect to elasticsearch node
  meaning: A command-line tool cannot reach the server.
  advice: Pass `--url https://HOST:9200` with a name from the certificate, and check that the server is up.
- id: es.unable_create_enrollment_token
  contains: [Unable to create an enrollment token, to create an enrollment token]
  meaning: Enrollment tokens work only with auto-configured certificates.
  advice: >-
    Connect Kibana manually (`elasticsearch.hosts`, the CA, and `elasticsearch-service-tokens create elastic/kibana
    NAME`), and give a new node its own certificate.
- id: es.no_cipher_suites_common
  contains:
  - no cipher suites in common
  - No available authentication scheme
  - 'alert: handshake_failure'
  - 'alert: protocol_version'
  - 'alert: insufficient_security'
  - not accepted by server preferences
  meaning: A client and the server have no TLS cipher in common.
  advice: >-
    An old client must support TLS 1.2. If all clients fail, `keytool -list -keystore FILE` must show a
    `PrivateKeyEntry`. Newer Java rejects weak keys, so issue an RSA 2048 certificate from the same CA.
- include: tls.client_certificate_missing
  also_contains: [Empty server certificate chain, No client certificates found but such are needed]
  advice: >-
    Give a node the same `transport.ssl` settings as the others, and a client a certificate. A remote cluster with an
    API key must use port 9443. Only if clients were never meant to need one, set
    `xpack.security.http.ssl.client_authentication: none` (OpenSearch: `plugins.security.ssl.http.clientauth_mode:
    OPTIONAL`).
- include: kerberos.clock_skew
  contains: [Clock skew too great, NotOnOrAfter]
  pattern: Clock skew too great|(?:[Ss]aml|SAML).*NotOnOrAfter
  min_count: 3
  advice: Check `chronyc tracking`, and use the same time server on all hosts.

# Background work that is stalled although the cluster is healthy.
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
  meaning: An index's lifecycle policy is stuck because the rollover alias does not point to it.
  advice: >-
    Give daily indices without a `-000001` suffix their own policy without `rollover`; it immediately deletes those past
    its age, even one that is being written. Otherwise give the newest index the alias with `is_write_index: true`
    (`POST _aliases`), and set `index.lifecycle.rollover_alias` (OpenSearch:
    `plugins.index_state_management.rollover_alias`), also in the template. Then run `POST INDEX/_ilm/retry`
    (`_plugins/_ism/retry/INDEX`).
- id: es.must_read_only_resize_index
  contains: [must be read-only to resize index, to execute a shrink, must have all shards allocated on the same node]
  meaning: An index is not ready to be shrunk or split.
  advice: >-
    Make sure that the alias writes to a newer index, then set `index.blocks.write: true`. One node must hold every
    shard, with as much space again. In a policy, leave a day after the rollover. Then run `POST INDEX/_ilm/retry`
    (OpenSearch: `_plugins/_ism/retry/INDEX`).
- id: es.found_duplicated_alias
  contains: ['found duplicated alias [']
  meaning: A template adds the rollover alias to every new index.
  advice: Remove it from `aliases` in the named template, and keep `index.lifecycle.rollover_alias`.
- id: es.more_than_one_write_index
  contains: [more than one write index]
  meaning: An alias has more than one write index.
  advice: 'Run `POST _aliases` with `is_write_index: false` for all but the newest.'
- id: es.rollover_name_invalid
  contains: [does not match pattern]
  pattern: does not match pattern '\^\.\*-
  meaning: An index cannot roll over because its name does not end in a number.
  advice: >-
    Start a new series such as `NAME-000001`, and move the alias to it. For daily indices, remove `rollover` from their
    policy, unless other indices share it. Without `rollover`, age counts from creation, so the policy can immediately
    delete even an index that is being written.
- id: es.number_target_shards
  contains: [number of target shards, 'the number of source shards [', must be a multiple of the target shards]
  meaning: An index cannot be shrunk or split to that number of shards.
  advice: >-
    One count must be a multiple of the other (6 to 3, 2 or 1). Correct the policy, then run `POST INDEX/_ilm/retry`
    (OpenSearch: `_plugins/_ism/retry/INDEX`).
- id: es.alias_without_index
  contains: [There are no indices for alias, Concrete write index does not exist for alias]
  meaning: A write alias has no index.
  advice: 'Create the first one with `PUT NAME-000001` and `{"aliases": {"ALIAS": {"is_write_index": true}}}`.'
- id: es.ism_policy_failed
  contains:
  - was not able to update IndexMetaData
  - retry of failed managed index
  - Failed to update ManagedIndexMetaData
  - Shrink action failed
  - Failed to sweep managed indices
  - Failed to save policy(
  - Failed to save ManagedIndexMetaData
  - Failed to update ManagedIndexConfig
  meaning: An OpenSearch policy failed for an index.
  advice: Fix the cause in `GET _plugins/_ism/explain/INDEX`, then run `POST _plugins/_ism/retry/INDEX`.
- id: es.voting_config_exclusions_request
  contains: [voting config exclusions request for, 'if nodes should not be removed, set waitForRemoval']
  meaning: The list of voting exclusions still has removed masters.
  advice: >-
    If one of them is still to be removed, wait, because it would get its vote back. Otherwise run `DELETE
    _cluster/voting_config_exclusions?wait_for_removal=false`.
- id: es.statefulset_field_immutable
  contains: [updates to statefulset spec for fields other than]
  meaning: Kubernetes cannot change this field of an existing StatefulSet.
  advice: >-
    Revert a change that renames a volume claim or alters the selector, because pods would get empty disks or be
    orphaned. Otherwise run `kubectl delete statefulset NAME --cascade=orphan`, and apply the change again; the pods
    keep running. {KEEP_VOLUME}.
- id: es.volume_not_resizable
  contains: [only dynamically provisioned pvc can be resized, can only have their storage requests increased]
  meaning: The pods' volumes cannot be resized in place.
  advice: >-
    That needs `allowVolumeExpansion: true`, and a larger size. Otherwise add a node group (`nodeSets`, `nodePools`)
    with larger disks, let the shards move, and remove the old one.
- id: es.operator_waits_for_health
  contains:
  - Cannot restart some nodes for upgrade at this time
  - is not ready for next pod to restart
  - Waiting for node to drain
  meaning: The Kubernetes operator delays the next restart until the cluster is healthy.
  advice: >-
    It continues when all replicas are assigned (ES_STATUS). If a node does not drain, see ES_UNASSIGNED_SHARDS and
    ES_DISK.
- id: es.no_longer_plugin_instead_module
  contains: [is no longer a plugin but instead a module, contains X-Pack by default, it is a system module]
  meaning: A plugin is now built into the server.
  advice: Remove it from the installation script.
- id: es.plugin_already_installed
  contains: ['if you need to update the plugin, uninstall it first']
  meaning: A plugin is already installed.
  advice: After an upgrade, run `elasticsearch-plugin remove NAME` and `install NAME` (`opensearch-plugin`).
- id: es.artifacts_elastic_co
  contains: [artifacts.elastic.co, artifacts.opensearch.org]
  pattern: (?:UnknownHost|Connect|SocketTimeout|NoRouteToHost|SSLHandshake)Exception.*artifacts\.(?:elastic|opensearch)
  meaning: The host cannot download plugins.
  advice: >-
    For a proxy, set `CLI_JAVA_OPTS="-Dhttps.proxyHost=HOST -Dhttps.proxyPort=PORT"` (ES_JAVA_OPTS before Elasticsearch
    8, or OPENSEARCH_JAVA_OPTS). Alternatively use `install file:///PATH/FILE.zip`.
- id: es.package_key_missing
  contains: [D27D666CD88E42B4, key ID d88e42b4]
  meaning: The host lacks the signing key of Elastic's packages.
  advice: >-
    Import https://artifacts.elastic.co/GPG-KEY-elasticsearch with `rpm --import`, or with `gpg --dearmor` into
    /usr/share/keyrings/elasticsearch-keyring.gpg.
- id: es.elasticsearch_still_running
  contains: [is Elasticsearch still running, is OpenSearch still running]
  meaning: A tool requires the server to be stopped.
  advice: Run `bdops es stop NODE`, which first checks for other copies. Start the node again afterwards.
- id: es.lifecycle_policy_missing
  contains: ['] does not exist']
  pattern: policy \[[^\]]*\] does not exist
  meaning: An index refers to a lifecycle policy that does not exist.
  advice: >-
    List them with `GET _ilm/policy` (OpenSearch: `_plugins/_ism/policies`). Create it, or remove `index.lifecycle.name`
    from the index and its template.
- id: es.lifecycle_step_missing
  contains: [is not recognized]
  pattern: (?:step|policy) .*\] is not recognized
  meaning: An index is at a lifecycle step that its policy no longer has.
  advice: >-
    Take `current_step` from `GET INDEX/_ilm/explain`, and run `POST _ilm/move/INDEX` with an existing `next_step`. Do
    not choose the `delete` phase, which deletes the index immediately.
- id: es.ism_action_timed_out
  contains: [has timed out]
  pattern: Action=\w+ has timed out
  meaning: An action of an OpenSearch policy timed out.
  advice: >-
    See `GET _plugins/_ism/explain/INDEX`, then run `POST _plugins/_ism/retry/INDEX`. A merge can take hours, so raise
    its `timeout`.
- id: es.could_not_store_response
  contains:
  - couldn't store response
  - couldn't store error
  - failed to store task result
  - failed to create tasks results index
  pattern: (?:couldn't store (?:response|error)|failed to (?:store task result|create tasks results index)){DEEPEST}
  meaning: The result of a long task could not be stored.
  advice: >-
    The task itself may have finished, so check its output. ES_SHARD_LIMIT and ES_DISK show why `.tasks` rejects writes.
- id: es.giving_up_search
  contains: [giving up on search because]
  meaning: A reindex stopped because its searches were rejected.
  advice: >-
    See ES_QUEUES and ES_HEAP. Restart it at a quiet time with `requests_per_second`, and with `"conflicts": "proceed"`
    and `op_type: create` to copy only missing documents.
- id: es.moving_error_step
  contains: [Moving to ERROR step, async action execution failed during, Data stream lifecycle encountered an error]
  pattern: (?:failed on (?:cluster state )?step|async action execution failed during|Data stream lifecycle encountered an error){DEEPEST}
  meaning: A lifecycle policy stopped with an error.
  advice: >-
    Fix the cause in the line (ES_LIFECYCLE). It is retried within ten minutes, or immediately with `POST
    INDEX/_ilm/retry`.
- id: es.cannot_start_transform
  contains:
  - Cannot start transform
  - task encountered irrecoverable failure
  - task encountered more than
  - Failed to gather field mappings
  - Failed to execute the transform job
  - as it is in a failed state with failure
  meaning: A transform has failed, and does not restart automatically.
  advice: >-
    Fix the cause in `GET _transform/_stats`. Then run `POST _transform/NAME/_stop?force=true` and `_start`, which
    resumes from the last checkpoint.
- id: es.legacy_template_ignored
  contains: [may be ignored in favor of a composable template, will take precedence during new index creation]
  meaning: A legacy template may be ignored, because a composable template has the same pattern.
  advice: >-
    Check `POST _index_template/_simulate_index/NAME`. If settings are missing, rewrite yours with `PUT _index_template`
    and a higher `priority`.
- id: es.snapshot_name_exists
  contains:
  - snapshot with such name already exists
  - snapshot with the same name already exists
  - snapshot with such name is already in progress
  meaning: A snapshot with that name already exists.
  advice: >-
    Usually a client timed out and retried while the first attempt continued (`bdops es snapshot list`). Raise its
    timeout to hours, and put the time into the names.
- id: es.partial_snapshot
  contains: [t fully snapshotted - cannot restore]
  meaning: A snapshot has only part of an index, which is therefore not restored.
  advice: >-
    Use an older, complete one (`bdops es snapshot list`). Otherwise `bdops es snapshot restore SNAPSHOT --index INDEX`
    restores the available shards beside the live indices.
- id: es.snapshot_missing
  contains: [snapshot_missing_exception, SnapshotMissingException]
  meaning: The requested snapshot does not exist.
  advice: See `bdops es snapshot list`. It may have been pruned, or only just requested.
- id: es.unknown_repository_type
  contains: ['nknown [repository] type [', 'repository type [']
  pattern: nknown \[repository\] type|repository type \[[^\]]*\] (?:does not exist|is unknown)
  meaning: A node does not know the repository type.
  advice: >-
    Run `elasticsearch-plugin install` for `repository-s3`, `repository-azure`, `repository-gcs` (all built in since
    Elasticsearch 8) or `repository-hdfs` on each node, then `bdops es restart`.
- id: es.repository_cleanup_failed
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
  meaning: Files of deleted snapshots remain in the repository.
  advice: >-
    They only waste space. Check the permission `s3:DeleteObject`. Run `POST _snapshot/REPOSITORY/_cleanup` only while
    no other cluster writes there, because it deletes every file that its own snapshots do not need. Delete nothing by
    hand.
- id: es.too_many_snapshots
  contains: [repository metadata blob for repository]
  meaning: A repository has so many snapshots that new ones are slow.
  advice: Delete old ones with `bdops es snapshot prune`, or start a new repository and keep this one for a while.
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
  meaning: The keystores have no credentials for a snapshot repository.
  advice: >-
    On each node, run `elasticsearch-keystore add s3.client.default.access_key` and `secret_key` (Azure:
    `azure.client.default.account` and `key`). Then run `POST _nodes/reload_secure_settings` and `bdops es snapshot
    verify`.
- id: es.repository_access_denied
  contains:
  - Access Denied
  - AccessDenied
  - SignatureDoesNotMatch
  - InvalidAccessKeyId
  - Access Key Id you provided
  - request signature we calculated
  pattern: Access Denied \(Service. Amazon S3|(?:S3Exception|Amazon S3|S3).*(?:Access ?Denied|SignatureDoesNotMatch|InvalidAccessKeyId)|Access Key Id you provided|request signature we calculated
  meaning: The object store denies access to the repository.
  advice: >-
    All nodes need the same credentials, with `s3:ListBucket` on the bucket, and `s3:GetObject`, `PutObject` and
    `DeleteObject` on `BUCKET/*`. Then run `bdops es snapshot verify`.
- id: es.unable_execute_http_request
  contains: [Unable to execute HTTP request]
  meaning: The node cannot reach the object store, or does not trust its certificate.
  advice: >-
    Run `curl -v ENDPOINT` on each node. Add a private CA with `keytool -importcert -cacerts` of the server's Java,
    again after each upgrade, and restart the nodes.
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
  meaning: The node cannot store its own monitoring data.
  advice: >-
    Other data is not affected. See ES_STATUS, ES_DISK and ES_QUEUES. If nobody uses it, set
    `xpack.monitoring.collection.enabled: false` with `PUT _cluster/settings`.
- id: es.action_auto_create_index
  contains: ['and [action.auto_create_index]', Unable to index audit log, 'no such index [security-auditlog']
  meaning: '`action.auto_create_index` forbids the automatic creation of an index.'
  advice: >-
    Show the patterns with `GET _cluster/settings?include_defaults=true&filter_path=**.auto_create_index`. Add one with
    `PUT _cluster/settings` (`.monitoring*`, `security-auditlog-*`), or create the index.
- id: es.relocation_failed
  contains: ['relocating [']
  pattern: '{FAILED_MOVE}{DEEPEST}'
  meaning: A shard relocation failed, and the copy stays on its old node.
  advice: >-
    The cluster stays green and may retry forever. Fix the target node before you stop the old one, then run `bdops es
    reroute retry-failed`.
- id: es.peer_recovery_failed
  contains: ['marking and sending shard failed due to [failed recovery]']
  pattern: marking and sending shard failed due to \[failed recovery\](?={THROWN}Recovery failed from){DEEPEST}
  meaning: A node could not recover a shard from another node.
  advice: >-
    Relocations may repeat forever while the cluster is green. Compare the two nodes' versions, plugins, analysis files
    and free space. For a mapping error, reindex. Then run `bdops es reroute retry-failed`. Delete nothing.
- id: es.shard_failed
  contains: ['failing shard [failed shard', marking and sending shard failed due to, 'failed engine [']
  pattern: (?:failing shard \[failed shard|marking and sending shard failed due to|failed engine \[){DEEPEST}
  meaning: A shard copy failed, and is discarded.
  advice: >-
    The cluster rebuilds it from another copy (ES_STATUS). If it fails again, check `dmesg -T` on its host, and
    ES_UNASSIGNED_SHARDS. Delete nothing.

# Requests that are invalid or not permitted.
rejected_requests:
- id: es.value_elastic_forbidden
  contains: [value of "elastic" is forbidden]
  meaning: Kibana may not log in as `elastic`.
  advice: >-
    Run `elasticsearch-reset-password -u kibana_system`, and use that user in kibana.yml. Alternatively set
    `elasticsearch.serviceAccountToken` from `elasticsearch-service-tokens create elastic/kibana NAME`.
- id: es.missing_authentication_credentials_rest
  contains: [missing authentication credentials for REST request, missing authentication token for REST request]
  meaning: A client sends no credentials.
  advice: >-
    Configure a user and password, or an API key. Kibana uses `elasticsearch.username: kibana_system` and
    `elasticsearch.password`. Beats and Logstash need `username` and `password`, correctly indented under the output.
- id: es.failed_authenticate_service_account
  contains:
  - failed to authenticate service account
  - Authentication using apikey failed
  - api key is expired
  - api key has been invalidated
  - invalid credentials for API key [
  - unable to find apikey
  meaning: A client uses an invalid or expired token or API key.
  advice: >-
    Create one with `elasticsearch-service-tokens create elastic/kibana NAME` or `POST _security/api_key`. The command
    writes to one node only, so copy `service_tokens` to all.
- id: es.restore_not_permitted
  contains:
  - no permissions for []
  - with 'include_global_state' enabled is not allowed
  - as source index is not allowed
  meaning: OpenSearch refuses to restore over its security index, or from a missing snapshot.
  advice: >-
    Use `bdops es snapshot list` and `bdops es snapshot restore`, which omits the security index. Manually, list the
    indices without `.opendistro_security`, and set `include_global_state` to `false`.
- id: es.not_allowed_regular_user
  contains: [is not allowed for a regular user, is not allowed for a non adminDN user]
  meaning: A request accesses a system index.
  advice: >-
    Even administrators may not. Exclude `.opendistro*` and `.plugins*`. If it is necessary, use the certificate in
    `plugins.security.authcz.admin_dn` (`curl --cert FILE --key FILE`).
- id: es.authentication_authorization_failure
  contains:
  - authentication/authorization failure
  - The error received was Forbidden
  - 'is not authorized to perform: es:'
  - security token included in the request is
  - request signature we calculated does not match
  meaning: Amazon OpenSearch Service rejects a client.
  advice: >-
    The domain's access policy must allow `es:ESHttp*` for the role in `aws sts get-caller-identity`. With fine-grained
    access control, also map its ARN as a backend role (`_plugins/_security/api/rolesmapping`).
- id: es.optional_data
  contains: [java.io.OptionalDataException]
  meaning: OpenSearch loses a request's user between nodes, so some requests fail.
  advice: This is a bug in 1.3.13, 2.0 and 2.1. Upgrade to the last 1.3 or to 2.19.
- id: es.unauthorized
  contains: [is unauthorized for, 'o permissions for [', No index-level perm match, No cluster-level perm match]
  meaning: A user lacks a privilege.
  advice: >-
    Grant the named action on that index to the user's role (`GET _security/user/NAME`); listing all indices needs it on
    `*`. In OpenSearch, also map the role (`_plugins/_security/api/rolesmapping`; `PUT` replaces the whole mapping, so
    include what `GET` shows). Snapshots need `manage_snapshots`.
- id: es.token_already_refreshed
  kind: harmless
  contains: [token has already been refreshed, token document is missing, The token has expired, token is expired]
  meaning: A Kibana session has expired.
  advice: This is harmless. Log in again, and if that fails, delete the browser's Kibana cookies.
- id: es.openid_login_failed
  contains: [Failed to authenticate user with OpenID Connect, SAML message cannot be]
  min_count: 3
  meaning: OpenID Connect or SAML logins fail.
  advice: >-
    The following lines usually show clock skew (`chronyc tracking`), a wrong client secret or an unreachable provider.
    If it is intermittent, compare the nodes.
- id: es.failed_determine_health_cluster
  contains:
  - Failed to determine the health of the cluster
  - Your cluster health is currently RED
  - Failed to reset password for
  meaning: Passwords cannot be set while the cluster is unhealthy.
  advice: >-
    Run `bdops es check`, and fix a missing master or red status first. With TLS, pass `--url https://HOST:9200` with a
    name from the certificate.
- id: es.no_ingest_node
  contains: [There are no ingest nodes in this cluster]
  meaning: No node can run ingest pipelines.
  advice: 'Add `ingest` to a node''s `node.roles` (before 7.9, `node.ingest: true`), and run `bdops es restart` for it.'
- id: es.pipeline_field_missing
  contains: ['not present as part of path [']
  meaning: A pipeline needs a field that some documents lack.
  advice: 'Add `ignore_missing: true` or an `if` (`ctx.FIELD != null`) to that processor.'
- id: es.no_processor_type_exists_name
  contains: ['No processor type exists with name [']
  meaning: A pipeline uses an unknown processor.
  advice: >-
    For `attachment`, install `ingest-attachment` on all nodes, and run `bdops es restart`. OpenSearch has no `enrich`,
    `inference` or `set_security_user`.
- id: es.no_enrich_index_exists_policy
  contains: [no enrich index exists for policy]
  meaning: A pipeline needs an enrich policy that was never executed.
  advice: Run `POST _enrich/policy/NAME/_execute`, and again whenever its source changes.
- id: es.geoip_database_unavailable
  contains: [_geoip_database_unavailable_, _geoip_expired_database, 'database file [']
  pattern: _geoip_database_unavailable_|_geoip_expired_database|database file \[[^\]]*\] doesn't exist
  meaning: IP addresses get no location, as the GeoIP database is missing.
  advice: >-
    It is downloaded automatically if the nodes can reach `geoip.elastic.co`. Otherwise put `GeoLite2-City.mmdb` into
    `config/ingest-geoip` on each ingest node, and set `ingest.geoip.downloader.enabled: false`.
- id: es.script_type_disabled
  contains: ['cannot execute [', 'scripts of type [inline], operation']
  pattern: cannot execute \[(?:inline|stored)\] scripts|scripts of type \[inline\], operation
  meaning: Scripts of this type are disabled.
  advice: If you trust the client, remove `script.allowed_types` on all nodes, and run `bdops es restart`.
- id: es.update_non_dynamic_settings
  contains: [update non dynamic settings, 'final index setting [', ', not updateable']
  meaning: An index setting is static, or can be changed only while the index is closed.
  advice: >-
    For analyzers, run `POST INDEX/_close`, change them, and run `POST INDEX/_open`; the index is unavailable meanwhile.
    The number of shards needs `_split`, `_shrink` or `_reindex`. Change the template for new indices.
- id: es.timestamp_out_of_range
  contains: [is outside of ranges of currently writable indices]
  meaning: Metrics are too old or too new for their data stream.
  advice: >-
    Check the sender's clock. The stream accepts two hours back and half an hour ahead. Put old data into a regular
    index.
- id: es.routing_fields_missing
  contains: [contain any routing fields]
  meaning: Metrics lack the routing fields of their data stream.
  advice: >-
    The sender must fill at least one field of the template's `index.routing_path`. For an Elastic integration, upgrade
    its assets in Kibana.
- id: es.data_stream_template_missing
  contains: [no matching index template found for data stream]
  meaning: A data stream has no template.
  advice: >-
    Create it with `PUT _index_template/NAME`, its pattern and `"data_stream": {}`. For Beats, run `filebeat setup`.
- id: es.template_composition_invalid
  contains:
  - after composition is invalid
  - after composition with component templates
  - invalid composite mappings for
  - component templates [
  pattern: after composition|invalid composite mappings for|component templates \[[^\]]*\] that do not exist
  meaning: An index template conflicts with its component templates.
  advice: >-
    The components must exist (`GET _component_template`), and must not give one field two types. Check with `POST
    _index_template/_simulate/NAME`.
- id: es.template_in_use
  contains: [cannot be removed as they are still in use, as they are in use by a data stream]
  meaning: A template cannot be deleted because it is in use.
  advice: >-
    If another template uses it, change that one first. If a data stream does, update it with `PUT _index_template/NAME`
    instead, because it can only be deleted together with the stream and all its data.
- id: es.invalid_index_name
  contains: [invalid_index_name_exception, InvalidIndexNameException, 'Invalid index name [']
  meaning: An index name is invalid.
  advice: >-
    Use lowercase, without spaces, `:` or `#`, and do not start with `_`, `-` or `+`. If the name contains `%{` or `{{`,
    give the sender's field a default.
- id: es.alias_instead_of_index
  contains: ['matches an alias, specify the corresponding concrete indices']
  meaning: A request names an alias where it needs an index.
  advice: Check `GET _cat/aliases?v`, and name those indices if you really mean them.
- id: es.wildcard_expressions_all_indices_not_allowed
  contains: [Wildcard expressions or all indices are not allowed]
  meaning: Indices can be deleted or closed only by their full names.
  advice: This prevents accidents. Review `GET _cat/indices/PATTERN?h=index`, and list the names.
- id: es.invalid_json
  contains:
  - must be terminated by a newline
  - Compressor detection can only be called
  - not_x_content_exception
  - json_parse_exception
  - request body is required
  - found extra data after parsing
  - no requests added
  meaning: A client sends invalid JSON.
  advice: >-
    Each `_bulk` line, including the last, must be complete JSON and end with a newline. `curl` needs `--data-binary`
    and `-H 'Content-Type: application/json'` (or `x-ndjson`).
- id: es.search_allow_expensive_queries
  contains: [search.allow_expensive_queries]
  meaning: Expensive queries are disabled.
  advice: >-
    Find out why, before you set `search.allow_expensive_queries: null` with `PUT _cluster/settings`. Many queries work
    without a leading `*`.
- id: es.search_shard_limit
  contains: ['shards, which is over the limit of']
  meaning: A search covers more shards than is allowed.
  advice: Use a shorter time range or fewer indices. Many small shards make every search expensive (ES_SHARD_LIMIT).
- id: es.ngram_diff_too_large
  contains: [between max_gram and min_gram, between max_shingle_size and min_shingle_size]
  meaning: An analyzer's n-gram or shingle range exceeds the limit.
  advice: >-
    Set `index.max_ngram_diff` or `index.max_shingle_diff` (1 since version 7) to the value in the line, also in the
    template. A wide range takes much space.
- id: es.http_header_larger
  contains: [HTTP header is larger than, TooLongHttpHeaderException, too_long_http_header_exception]
  meaning: A client sends HTTP headers that are too large.
  advice: >-
    Make the proxy drop cookies or long tokens. Otherwise double `http.max_header_size` on all nodes, and run `bdops es
    restart`.
- id: es.invalid_field_name
  contains: [makes object resolution ambiguous, cannot contain only whitespace, field name cannot be an empty string]
  meaning: A field name is empty or has a misplaced dot.
  advice: >-
    Rename or drop the field in the sender or a pipeline. A name must not start or end with a dot, or have two in a row.
- id: es.analyzer_not_defined
  contains: [has not been configured in mappings]
  meaning: A mapping names an analyzer that its index does not have.
  advice: Define it in `settings.analysis` of the same index or template.
- id: es.no_such_remote_cluster
  contains: ['no such remote cluster: [', no_such_remote_cluster_exception, NoSuchRemoteClusterException]
  meaning: A request names an unknown remote cluster.
  advice: >-
    See `GET _remote/info`, and add `cluster.remote.NAME.seeds` with `PUT _cluster/settings`. Check for an accidental
    `:` in an index name.
- id: es.trying_create_too_many_buckets
  contains: [Trying to create too many buckets]
  meaning: A search creates too many buckets.
  advice: >-
    Use a shorter time range, a longer interval or fewer nested aggregations. A higher `search.max_buckets` costs heap.
- id: es.result_window_too_large
  contains: [Result window is too large, Batch size is too large]
  meaning: A client requests too many hits, or pages too deep.
  advice: Use `search_after` or a scroll. A higher `index.max_result_window` costs heap for every page.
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
  meaning: A search has too many clauses or fields.
  advice: >-
    Put long value lists into one `terms` query. Name the fields in the query or in `index.query.default_field`
    (ES_FIELDS). Before 8.1, `indices.query.bool.max_clause_count` raises the limit, at the cost of heap.
- id: es.trying_retrieve_too_many_docvalue_fields
  contains: [Trying to retrieve too many docvalue_fields]
  meaning: An index has more date fields than Kibana may request at once.
  advice: >-
    Set `index.max_docvalue_fields_search: 200` with `PUT INDEX/_settings` and in the template. Kibana 7.11 and later do
    not need it.
- id: es.maximum_allowed_analyzed_highlighting
  contains: [maximum allowed to be analyzed for highlighting]
  meaning: A field is too long to be highlighted.
  advice: Disable `doc_table:highlight` in Kibana's advanced settings, or raise `index.highlight.max_analyzed_offset`.
- id: es.async_response_too_large
  contains: [Can't store an async search response larger, is bigger than the maximum allowed]
  meaning: A search response is too large.
  advice: Request a shorter time range, fewer fields or fewer rows.
- id: es.http_line_larger
  contains: [An HTTP line is larger than, too_long_http_line]
  meaning: A request URL is too long, often because it lists many indices.
  advice: >-
    Use a pattern (`logs-*`) or the request body. Otherwise set `http.max_initial_line_length: 16kb` on all nodes, and
    run `bdops es restart`.
- id: es.request_too_large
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
  meaning: A request or response exceeds a size limit.
  advice: >-
    Send at most 10 MB per request (Beats: `bulk_max_size`; Fluentd: `bulk_message_request_threshold`). The server
    accepts 100 MB, but nginx (`client_max_body_size`) and Kibana (`server.maxPayload`) only 1 MB.
- id: es.immense_term
  contains: [immense term]
  meaning: A document is rejected because a value is too long for a `keyword` field.
  advice: >-
    Set `ignore_above: 8191` in the template, or map the field as `text`. Then write to a new index (`POST
    ALIAS/_rollover`).
- id: es.no_handler_type
  contains:
  - No handler for type [
  - Wrong value for index [
  - 'unsupported parameters:'
  - Failed to parse mapping [
  - The mapper type [
  pattern: (?:No handler for type \[|[Tt]he mapper type \[|Wrong value for index \[|unsupported parameters:|Could not convert \[)
  meaning: A client's mapping uses a type that this server does not know.
  advice: >-
    Use a client version that matches `GET /`, and let it recreate its template. Some types need a plugin (`murmur3`,
    `annotated_text`), or exist in only one of Elasticsearch and OpenSearch (`flattened`, `knn_vector`).
- id: es.unknown_endpoint
  contains: [o handler found for uri, 'Content-Type header [', Unable to parse response body for Response]
  meaning: A client calls an API that this server does not have.
  advice: >-
    It was built for another version or for the other product (`_ilm`, `_license`, `_xpack`). Use a client that matches
    `GET /`.
- id: es.mapping_types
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
  meaning: A client was built for another server version.
  advice: >-
    Upgrade it, or set its document type to `_doc`, or to none for Elasticsearch 8 and OpenSearch 2 (Fluentd:
    `suppress_type_name true`; Fluent Bit: `Suppress_Type_Name On`; Logstash: no `document_type`).
- id: es.kubernetes_labels
  contains: [kubernetes.labels]
  pattern: kubernetes\.labels\.[^\]]*\].*(?:of type object|as object, but found|cannot be changed|object mapping)
  meaning: Logs are rejected because Kubernetes labels conflict in the mapping.
  advice: >-
    `app` and `app.kubernetes.io/name` cannot coexist. Replace the dots (Fluent Bit: `Replace_Dots On`; Fluentd:
    `dedot`; Filebeat: `labels.dedot: true`), and write to a new index.
- id: es.template_matches_system_index
  contains: [strict_dynamic_mapping_exception]
  pattern: '"index" ?: ?"\.[^"]*".*strict_dynamic_mapping_exception'
  meaning: A catch-all template applies a foreign mapping to a system index.
  advice: >-
    Find a pattern such as `*` or `.security-*` in `GET _template` and `GET _index_template`. Narrow it, or save and
    delete an outdated template, whose settings new indices then lose. Delete only the unfinished copy
    (`...-reindexed-for-8`), and only while its source index exists and has the alias. Then try again.
- id: es.strict_dynamic_mapping
  contains: [strict_dynamic_mapping_exception, StrictDynamicMappingException, 'dynamic introduction of [']
  meaning: An index rejects fields that are not in its mapping.
  advice: >-
    Add the field with `PUT INDEX/_mapping` and in the template, or set `dynamic: false` to store it unsearchable. After
    a client upgrade, load its new template.
- id: es.nested_limit
  contains: [nested documents has exceeded the allowed limit, 'Limit of nested fields [', 'Limit of mapping depth [']
  meaning: Documents are nested too deeply or too often.
  advice: >-
    Map the object as `flattened` (OpenSearch: `flat_object`), or split the document. Raise the named limit only
    slightly.
- id: es.grok_mismatch
  contains:
  - Provided Grok expressions do not match
  - failed to execute pipeline [
  - unable to parse date [
  - Unable to find match for dissect pattern
  - Unable to convert [
  min_count: 3
  meaning: Documents are rejected because a pipeline's Grok pattern does not match.
  advice: >-
    After a Filebeat or integration upgrade, run `filebeat setup --pipelines`. Otherwise test the pattern with `POST
    _ingest/pipeline/NAME/_simulate`. `ignore_failure: true` keeps such documents unparsed.
- id: es.template_priority_conflict
  contains: [multiple index templates may not match]
  meaning: A template is rejected because another has the same pattern and priority.
  advice: Change its `priority` (above 200 to override Elastic's `logs-*-*` and `metrics-*-*`), or rename its indices.
- id: es.whitelisted_reindex_remote
  contains: [whitelisted in reindex.remote, allowlisted in reindex.remote]
  meaning: Reindexing from that remote cluster is not allowed.
  advice: >-
    Add `HOST:PORT` to `reindex.remote.whitelist` (OpenSearch: `reindex.remote.allowlist`) on all nodes, with
    `reindex.ssl.certificate_authorities` for `https`, and run `bdops es restart`.
- id: es.no_write_index_defined_alias
  contains: [no write index is defined for alias, can't execute a single index op]
  meaning: A client writes to an alias that has no write index.
  advice: >-
    Check `GET _alias/ALIAS`, and run `POST _aliases` with `add` and `is_write_index: true` for the newest index. Stop
    other programs from adding the alias.
- id: es.write_index_data_stream
  contains: [is the write index for data stream]
  meaning: A data stream's write index cannot be deleted.
  advice: >-
    If nobody needs its documents, run `POST STREAM/_rollover`, then delete it. {LOST}. `DELETE _data_stream/STREAM`
    would delete all data of the stream.
- id: es.forbidden_index_closed
  contains: [FORBIDDEN/4/index closed, index_closed_exception, IndexClosedException]
  meaning: An index is closed.
  advice: >-
    If it is still needed, run `POST INDEX/_open`; no data is lost. Write to the newest index of a series through its
    alias, and use `ignore_unavailable` in searches.
- id: es.forbidden_index_preparing_close
  contains: [FORBIDDEN/4/index preparing to close]
  meaning: An index rejects writes because it is closing, or was left half closed.
  advice: >-
    Find it under block 4 in `GET _cluster/state/blocks`. `POST INDEX/_open` allows writes again, and `POST
    INDEX/_close` finishes closing. No data is lost.
- id: es.forbidden_cluster_read_only
  contains: [FORBIDDEN/6/cluster read-only, FORBIDDEN/13/cluster read-only]
  meaning: The whole cluster has been set to read-only.
  advice: >-
    Find out who set `cluster.blocks.read_only` or `read_only_allow_delete` (`GET _cluster/settings`), then set it to
    `null`.
- id: es.unknown_setting
  contains: ['unknown setting [']
  pattern: unknown setting \[(?!archived\.)
  meaning: A request has an unknown setting.
  advice: Check its spelling. Remove a setting of another version or a missing plugin from the template or request.
- id: es.script_failed
  contains: [script_exception, ScriptException]
  meaning: A script in a search or a pipeline fails.
  advice: >-
    `caused_by` has the reason, and `script_stack` the position. Usually a document lacks the field, so test
    `doc['F'].size() != 0`, or in pipelines `ctx.F != null`.
- id: es.failed_find_nested_object_under_path
  contains: [failed to find nested object under path]
  meaning: A search uses a nested query on a field that is not `nested`.
  advice: The application's index has an outdated mapping. Let the application rebuild its search index.
- id: es.task_result_missing
  contains: [running and hasn't stored its results]
  meaning: A client requests a task whose result was not stored.
  advice: If its node was restarted, the task is gone, so start it again. `GET _tasks?detailed` shows running tasks.
- id: es.document_missing
  contains: [document_missing_exception, DocumentMissingException]
  meaning: A client updates a document that does not exist.
  advice: >-
    Create it first, or send `doc_as_upsert: true`. Do not upsert after a delete or a rollover, because that creates a
    document with only the changed fields.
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
  meaning: A search is malformed, or written for another version.
  advice: >-
    The line gives the position. Escape `/ : ( ) [ ]` with `\`, or quote the text. Use a client version that matches the
    server.
- id: es.field_type_conflict
  contains: [cannot be cast to org.apache.lucene.util.BytesRef, educing the aggregations failed]
  meaning: A field has different types in different indices, so they cannot be searched together.
  advice: >-
    See `GET PATTERN/_field_caps?fields=FIELD`. Correct the template, and search the older indices separately or `POST
    _reindex` them.
- id: es.opendistro_ism_config
  kind: harmless
  contains: ['[.opendistro-ism-config]', ISM config index not exist]
  pattern: no such index \[\.opendistro-ism-config\]|ISM config index not exist
  meaning: OpenSearch has no ISM policies yet.
  advice: >-
    This is harmless, unless it had policies. In that case, restore `.opendistro-ism-config` from a snapshot, or
    recreate them.
- id: es.number_format
  contains: ['For input string:']
  pattern: 'failed to create query: For input string:'
  meaning: A search looks for text in a numeric field.
  advice: 'This is typical of a search over all fields. `lenient: true` in the query skips such fields.'
- id: es.field_not_indexed
  contains: [since it is not indexed]
  meaning: A search uses a field that is not indexed.
  advice: 'Its mapping has `index: false`. Correct the template, and `POST _reindex` old indices if they need it.'
- id: es.different_number_dimensions
  contains:
  - has a different number of dimensions
  - query vector has a different dimension
  - Query vector has invalid dimension
  - than defined in the mapping [
  meaning: A query vector has other dimensions than the documents.
  advice: Use the same model for queries and documents, and write the documents to a new index.
- id: es.no_field_found
  contains: ['No field found for [']
  pattern: No field found for \[[^\]]*\] in mapping
  meaning: A script reads a field that some documents or indices lack.
  advice: >-
    Test `doc.containsKey('FIELD') && doc['FIELD'].size() > 0` first, and exclude unrelated indices from the pattern.
- id: es.search_max_keep_alive
  contains: [search.max_keep_alive]
  meaning: A search requests a longer keep-alive than is allowed.
  advice: >-
    Use less time per page (`scroll=5m`), because it restarts with each page. Open searches keep deleted data on disk.
- id: es.policy_in_use
  contains: [It is in use by one or more indices]
  meaning: A lifecycle policy cannot be deleted because it is in use.
  advice: >-
    Remove it from the templates, and assign another `index.lifecycle.name` with `PUT INDEX/_settings`. Read that policy
    first, because it may immediately delete indices past its age.
- id: es.num_hits
  contains: [numHits must be > 0]
  meaning: A search requests zero hits in an unsupported way.
  advice: 'Send `size: 0` without `sort` or `collapse`, or a size of at least 1.'
- id: es.exceeded_max_allowed_inline_script_size
  contains: [exceeded max allowed inline script size]
  meaning: A script is longer than is allowed.
  advice: >-
    Pass values in `params` instead of the script's text, which also avoids recompilation. `script.max_size_in_bytes`
    raises the limit.
- id: es.index_not_found
  contains: [index_not_found_exception, IndexNotFoundException, 'no such index [']
  min_count: 3
  meaning: The requested index does not exist.
  advice: >-
    Check `GET _cat/indices?v&s=index` and `GET _cat/aliases`. The application's setup usually creates it. If data is
    missing, see `bdops es snapshot list`.

# Messages of clients whose cause is the cluster.
clients:
- id: es.index_named_like_alias
  contains:
  - exists with the same name as the alias
  - Deflector exists as an index
  - index and alias names need to be unique
  - _deflector]
  pattern: exists with the same name as the alias|Deflector exists as an index|names need to be unique|newest index number for
  meaning: An index has the name that an alias should have.
  advice: >-
    A client wrote to the name while the alias was missing. Stop the writers, and `POST _reindex` it into the newest
    index of the series. Only when all documents have arrived, delete it and recreate the alias.
    `action.auto_create_index` (`-NAME,+*`) prevents this.
- id: es.cluster_state_red
  contains: [cluster state is RED, cluster is unreachable or unhealthy, 'cluster not available, skipping']
  meaning: Graylog is waiting because the cluster is red or does not answer.
  advice: Run `bdops es check` (ES_STATUS). Graylog buffers messages and resumes automatically, so watch its disk space.
- id: es.script_compilation_rate
  contains: [Too many dynamic script compilations within]
  meaning: Clients send more new scripts than may be compiled in 5 minutes.
  advice: >-
    This is transient after a start or while Beats pipelines load. Otherwise pass values in `params`, or raise the named
    limit (`script.max_compilations_rate: 300/5m`).
- id: es.fielddata_disabled
  contains: ['et fielddata=true on [', 'Field data loading is forbidden on [', 'Fielddata is disabled on [']
  meaning: A request sorts or aggregates on a text field.
  advice: >-
    Use `NAME.keyword`. If it is missing, another template takes precedence (`POST
    _index_template/_simulate_index/INDEX`); correct that, and write to a new index. Do not set `fielddata=true`, which
    fills the heap.
- id: es.cannot_restore_index
  contains: ['cannot restore index [']
  pattern: cannot restore index \[.*already exists
  meaning: A restore fails because the index already exists.
  advice: >-
    `bdops es snapshot restore` restores it under another name. Check `GET _cat/indices/NAME`, because a client may have
    recreated it. `--into-place` replaces it, and what was written to it is lost.
- id: es.field_type_change
  contains:
  - cannot be changed from type
  - of different type, current_type [
  - conflicts with existing mapp
  - but this name is already used for a
  pattern: cannot be changed from type|of different type, current_type \[|[Mm]apper for \[.*conflicts with existing mapp|but this name is already used for a
  meaning: Documents or a template are rejected because they need another field type than the index has.
  advice: >-
    A field's type cannot change. Correct the template (`GET _index_template`, `GET _template`) or the client, then
    write to a new index (`POST ALIAS/_rollover`). Clients do not resend rejected documents.
- id: es.cannot_override_settings_system_indices
  contains: [Cannot override settings on system indices]
  meaning: A settings request includes system indices.
  advice: Exclude them with `PUT *,-.*/_settings`. The block of a full disk is removed automatically.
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
  meaning: Documents are rejected because they do not match the index's mapping.
  advice: >-
    Two clients write different types to the named field, so give one another field or index.
    `index.mapping.ignore_malformed: true` in the template keeps the rest of the document.
- id: es.pipeline_missing
  contains: ['pipeline with id [']
  pattern: pipeline with id \[[^\]]*\] does not exist
  meaning: Documents are rejected because their ingest pipeline does not exist.
  advice: >-
    Run `filebeat setup --pipelines`, again after each upgrade. If `GET _ingest/pipeline/NAME` shows it, `PUT` it again
    to see why a node cannot load it. Clients do not resend rejected documents.
- id: es.data_stream_needs_create
  contains:
  - only write ops with an op_type of create are allowed in data streams
  - timestamp field [@timestamp] is missing
  meaning: A program writes to a data stream as if it were an index.
  advice: >-
    Make it only create documents (Logstash: `data_stream => true` or `action => create`; Fluentd: `write_operation
    create`).
- id: es.unknown_setting_archived
  contains: ['unknown setting [archived.']
  meaning: Archived settings of an older version block all changes to cluster settings.
  advice: Run `bdops doctor --fix`, or set `archived.*` to `null` with `PUT _cluster/settings`. ES_VERSIONS shows them.
- id: es.forbidden_index_read_only
  contains: [FORBIDDEN/5/index read-only]
  meaning: An index rejects changes because it has `index.blocks.read_only`.
  advice: >-
    Find out who or which policy set it. Remove it with `PUT INDEX/_settings` and only `{"index.blocks.read_only":
    null}` in the request, before any other block.
- id: es.forbidden_index_write
  contains: [FORBIDDEN/8/index write]
  meaning: An index rejects writes because it has `index.blocks.write`.
  advice: >-
    A lifecycle policy sets this before a shrink or merge, so write to the newest index through its alias. Amazon sets
    it when disks are nearly full, so free space first. Then set it to `null`.
- id: es.forbidden_index_metadata
  contains: [FORBIDDEN/9/index metadata]
  meaning: An index hides its settings and rejects new ones because it has `index.blocks.metadata`.
  advice: >-
    Find out who set it. Remove it with `PUT INDEX/_settings` and only `{"index.blocks.metadata": null}` in the request,
    before any other block.
- id: es.forbidden_index_read
  contains: [FORBIDDEN/7/index read]
  meaning: An index cannot be searched because it has `index.blocks.read`.
  advice: 'Find out who set it. Remove it with `PUT INDEX/_settings` and `{"index.blocks.read": null}`.'
- id: es.forbidden_cluster_create_index_blocked
  contains: [FORBIDDEN/10/cluster create-index blocked, Putting index create block on cluster]
  meaning: OpenSearch creates no indices because all its disks are nearly full.
  advice: Free space or add nodes (ES_DISK). The block is removed automatically.
- id: es.not_enough_active_copies_meet
  contains: [Not enough active copies to meet]
  meaning: Writes wait for more active shard copies than exist.
  advice: >-
    Start the nodes that `bdops es check` reports as down. `index.write.wait_for_active_shards: 1` lets writes through,
    unless the client requests more.
- id: es.kubernetes_waits_for_green
  contains: [Cluster is not yet ready (request params, Waiting for elasticsearch cluster to become ready]
  meaning: Kubernetes waits until the cluster is green.
  advice: >-
    See ES_STATUS. Replicas without a node keep it yellow forever, so lower `number_of_replicas`, or set
    `wait_for_status=yellow` in the chart's `clusterHealthCheckParams`.
- id: es.incompatible_cluster_routing_allocation
  contains: [incompatible_cluster_routing_allocation]
  meaning: Kibana does not start because shard allocation is disabled.
  advice: >-
    When no restart is in progress, set `cluster.routing.allocation.enable` to `null` (ES_ALLOCATION_SETTINGS). Kibana
    then continues.
- id: es.kibana_migration_locked
  contains: [Another Kibana instance appears to be migrating, Another instance of OpenSearch Dashboards appears]
  meaning: Kibana waits for a migration by another Kibana, which may have been interrupted.
  advice: >-
    Wait if another Kibana is running. Otherwise make sure that `bdops es check` is OK. Only if `GET
    _cat/aliases/.kibana*` shows no alias for the named index, delete it and restart Kibana. An index with an alias
    holds the dashboards, so keep it.
- id: es.unable_complete_saved_object_migrations
  contains: [Unable to complete saved object migrations for, index_not_green_timeout, index_not_yellow_timeout]
  meaning: Kibana does not start because it cannot migrate its index.
  advice: >-
    Run `bdops es check` (ES_STATUS, ES_DISK, ES_SHARD_LIMIT), fix the cause, and restart Kibana. Do not delete a
    `.kibana` index, which holds the dashboards.
- id: es.primary_shard_not_active
  contains: [primary shard is not active]
  min_count: 3
  needs_peers_up: true
  meaning: Writes find no active primary.
  advice: This is transient after a start. Otherwise `bdops es check` (ES_STATUS) shows the missing nodes and shards.
- id: es.read_only_allow_delete
  contains: [read-only-allow-delete block, index read-only / allow delete (api)]
  meaning: An index rejects writes because a disk is or was nearly full.
  advice: >-
    Free space first (ES_DISK, ES_READ_ONLY_BLOCK). The block is then removed automatically, except before Elasticsearch
    7.4.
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
    This is normal for a minute after a start. Otherwise `bdops es check` shows the missing masters, or that `gateway.*`
    settings wait for more nodes.
- id: es.incompatible_nodes_cluster
  contains: [incompatible nodes in your cluster, is incompatible with the following]
  meaning: Kibana's version differs from the server's.
  advice: Install exactly the nodes' version. Upgrade all nodes first, and Kibana last.
- id: es.belongs_more_recent_version_kibana
  contains: [belongs to a more recent version of Kibana]
  meaning: Kibana's index was written by a newer Kibana.
  advice: >-
    Start the newer version again on all hosts. To downgrade permanently, restore `.kibana*` from a snapshot before the
    upgrade. Later changes to dashboards are lost, so export them first.
- id: es.does_not_match_certificate_altnames
  contains:
  - does not match certificate's altnames
  - does not match the certificate subject
  - No subject alternative
  - 'x509: certificate is valid for'
  - 'x509: cannot validate certificate for'
  meaning: A client calls the server by a name that its certificate does not have.
  advice: >-
    Use a name from `openssl s_client -connect HOST:9200 </dev/null | openssl x509 -noout -ext subjectAltName`, or
    reissue the certificate from the same CA. Meanwhile, verify only the CA (`verification_mode: certificate`; Kibana:
    `elasticsearch.ssl.verificationMode`).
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
    Give it the CA, which Elasticsearch 8 keeps in `certs/http_ca.crt` (Beats: `ssl.certificate_authorities`; Kibana:
    `elasticsearch.ssl.certificateAuthorities`; Elastic Agent: `--certificate-authorities` and `--fleet-server-es-ca`).
- id: es.gave_http_response_https_client
  contains: [gave HTTP response to HTTPS client, 'SSL routines:ssl3_get_record:wrong version number']
  meaning: A client uses HTTPS, and the server HTTP.
  advice: Enable TLS on the server (`xpack.security.http.ssl`), or use `http://`.
- id: es.socket_hang_up
  contains:
  - socket hang up
  - Empty reply from server
  - Remote end closed connection without response
  - NoHttpResponseException
  meaning: A client gets no response, usually because it uses HTTP and the server HTTPS.
  advice: >-
    Use `https://` with the cluster's CA. Otherwise a proxy or firewall closes connections, or the node has just exited
    (`bdops es check`).
- id: es.response_error
  contains: ['[ResponseError]: Response Error']
  min_count: 3
  meaning: OpenSearch Dashboards receives an unspecified error from OpenSearch.
  advice: >-
    This is normal for some minutes after a start. Otherwise read OpenSearch's log. Usually `opensearch.password` is
    wrong, or security is not initialized.
- id: es.connect_callback_failed
  contains: [the onConnect callback failed]
  pattern: the onConnect callback failed(?!.*(?:is too old|default distribution))
  meaning: A Beat reaches the server but cannot set itself up.
  advice: >-
    Its user usually lacks privileges. Have an administrator run `filebeat setup` once, and set `setup.template.enabled`
    and `setup.ilm.enabled` to `false`.
- id: es.reactor_status_stopped
  contains: ['I/O reactor status: STOPPED']
  meaning: A Java application's REST client has stopped, and does not restart.
  advice: >-
    Restart the application. The cause precedes the first such line, and is often an OutOfMemoryError; raise its heap,
    or request less at once.
- id: es.beat_setup_needs_output
  contains: [but the Elasticsearch output is not configured/enabled]
  meaning: A Beat can run its setup only with the Elasticsearch output.
  advice: >-
    Run `filebeat setup -E output.logstash.enabled=false -E 'output.elasticsearch.hosts=["HOST:9200"]'` once, then send
    to Logstash again.
- id: es.kibana_unknown_setting
  contains: [definition for this key is missing]
  meaning: Kibana does not know one of its settings.
  advice: After an upgrade, rename it (`elasticsearch.url` is now `elasticsearch.hosts`) or remove it from kibana.yml.
- id: es.unable_write_kibana_uuid_file
  contains: [Unable to write Kibana UUID file, Unable to write to UUID file]
  meaning: Kibana may not write to its data directory.
  advice: Run `chown -R kibana` on the `path.data` of kibana.yml.
- id: es.kibana_out_of_memory
  contains: [JavaScript heap out of memory]
  meaning: Kibana ran out of memory.
  advice: >-
    Add `--max-old-space-size=2048` to `node.options` (NODE_OPTIONS in a container), and give the host or container that
    much more.
- id: es.kibana_port_in_use
  contains: [Another instance of Kibana may be running]
  meaning: Another Kibana is still running on the host.
  advice: Find it on port 5601 with `ss -ltnp`, and stop its service.
- id: es.kibana_not_ready
  contains: [server is not ready yet, Kibana is not ready]
  meaning: Kibana is waiting for the cluster or for its own index.
  advice: >-
    Run `bdops es log FILE` on its log (`journalctl -u kibana`, `docker logs`), and `bdops es check`. Usually nodes are
    down, its password is wrong, or disks are full.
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
  meaning: A client timed out waiting for a response.
  advice: >-
    See ES_HEAP, ES_QUEUES, ES_HOT_SPOT and ES_PENDING_TASKS. Make a large request smaller, or use
    `wait_for_completion=false`. Writers need a timeout of at least a minute.
- id: es.shipper_buffer_full
  contains:
  - buffer space has too many data
  - by buffer overflow
  - failed to flush the buffer
  - failed to flush chunk
  - temporary bulk send failure
  - Encountered a retryable error
  - could not pack/validate JSON response
  min_count: 3
  meaning: A log shipper cannot send its data, and is buffering it.
  advice: >-
    Status 400 means a version mismatch, 401 and 403 permissions, 413 a large request, and 429 overload (Fluent Bit
    shows it with `Trace_Error On`). Otherwise run `bdops es check` (ES_QUEUES, ES_DISK, ES_READ_ONLY_BLOCK). Watch the
    buffer's free space.
- id: es.failed_calling_webhook
  contains: [failed calling webhook]
  meaning: Kubernetes gets no response from an operator's webhook.
  advice: >-
    Start the operator (`kubectl get pods -A`). If it was removed, delete its `validatingwebhookconfiguration`, which
    loses no data.
- id: es.got_response_code_401
  contains: [Got response code '401', 401 Unauthorized, status=401, status code 401]
  meaning: A client sends a wrong password, or none.
  advice: >-
    Test it with `curl -u USER https://HOST:9200`. `elasticsearch-reset-password -u USER` (Elasticsearch 8) sets a new
    one, which all programs of that user then need.
- id: es.getaddrinfo_enotfound
  contains:
  - getaddrinfo ENOTFOUND
  - EAI_AGAIN
  - no such host
  - Name or service not known
  - ResolutionFailure
  - Temporary failure in name resolution
  meaning: A client cannot resolve the server's name.
  advice: >-
    Check `getent hosts NAME` on its host. In Docker, both containers need the same network and the service's name. In
    Kubernetes, use `SERVICE.NAMESPACE`.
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
  meaning: A client cannot reach any node.
  advice: >-
    Run `bdops es check`. If the nodes are up, check the client's address, port (9200; 9300 for the old transport
    client), `cluster.name` and TLS.
- id: es.errors_bad_gateway
  contains: ['Errors::BadGateway', 'Errors::GatewayTimeout', 502 Bad Gateway, 504 Gateway Time]
  min_count: 3
  meaning: A proxy gets no response from the server.
  advice: >-
    Run `bdops es check`. If the nodes are up, check the proxy's target address and `https`. Status 504 means that its
    timeout is too short.
- id: es.server_not_elasticsearch
  contains:
  - server is not Elasticsearch
  - Accept version must be either version
  - Elasticsearch is too old
  - requires the default distribution of Elasticsearch
  meaning: A client is too new for the server, or was built for the other product.
  advice: >-
    Use a client of the server's major version. For OpenSearch, use its own clients, or Elasticsearch's up to 7.13.
- id: es.could_not_index_event_elasticsearch
  contains: [Could not index event to Elasticsearch, 'failed action with response of 400, dropping']
  meaning: Logstash drops documents that the server rejects.
  advice: >-
    The end of the line has the reason. `dead_letter_queue.enable: true` in logstash.yml keeps them for resending.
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
  meaning: A client's bulk writes are rejected without a reason.
  advice: >-
    Run `bdops es check` (ES_DISK, ES_READ_ONLY_BLOCK, ES_SHARD_LIMIT, ES_FIELDS, ES_QUEUES). If it is OK, compare the
    client's version with the server's.
- id: es.eisdir_illegal_operation_directory
  contains: ['EISDIR: illegal operation on a directory', trying to mount a directory onto a file]
  meaning: A container has a directory where a file should be.
  advice: >-
    Docker creates one if the file to mount is missing on the host. `rmdir` it, put the file there, and recreate the
    container.
- id: es.no_mapping_found
  contains: ['No mapping found for [']
  pattern: No mapping found for \[[^\]]*\] in order to sort on
  meaning: A search sorts on a field that one of its indices lacks.
  advice: >-
    Exclude an unrelated index from the pattern (`logs-*,-logs-old`), or rename it. A new, empty index works after its
    first document.
- id: es.not_master
  contains: [not_master_exception, NotMasterException, not_cluster_manager_exception]
  meaning: The master changed during a request.
  advice: Retry on any node. If it recurs, run `bdops es check` (ES_MASTER).
- id: es.all_shards_failed
  contains:
  - all shards failed
  - No shard available for [
  - NoShardAvailableActionException
  - Partial shards failure
  - Search rejected due to missing shards
  min_count: 3
  needs_peers_up: true
  meaning: No shard answered a search.
  advice: The causes follow this line. It is transient after a start; otherwise run `bdops es check` (ES_STATUS).

# Frequent messages that need no action.
harmless:
- id: es.received_plaintext_http_traffic_https
  contains: [received plaintext http traffic on an https channel, not an SSL/TLS record]
  pattern: received plaintext http traffic on an https channel|{OF_HTTP}{THROWN}not an SSL/TLS record
  meaning: A client uses HTTP, and the server HTTPS.
  advice: This is harmless to the server. Make the client use `https://` with the cluster's CA.
- id: es.client_distrusts_ca
  contains: [did not trust this server's certificate, Exception during establishing a SSL connection, SSL Problem]
  pattern:
  - did not trust this server's certificate.*Netty4HttpChannel
  - '{OF_HTTP}{THROWN}(?:bad_certificate|certificate_unknown|unknown_ca)'
  meaning: A client does not trust the cluster's CA.
  advice: This is harmless to the server. Give the client the CA, which Elasticsearch 8 keeps in `certs/http_ca.crt`.
- id: es.content_type_header
  contains: [aught exception while handling client http traffic, content_type_header_exception]
  pattern:
  - '{OF_HTTP}{THROWN}only one Content-Type'
  - content_type_header_exception
  meaning: A client sends two `Content-Type` headers.
  advice: This is harmless to the server. Make the client library or its proxy send only one.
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
    This is harmless, and usual for load balancers and monitoring. If an application also fails, its timeout is too
    short.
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
  meaning: A peer closed its connection before the response was sent.
  advice: >-
    This is harmless. If it is constant, the peer's timeout is shorter than the response time (ES_HOT_SPOT). If the peer
    is a node, check whether it leaves the cluster.
- id: es.security_disabled
  contains: [built-in security features are not enabled, OpenSearch Security plugin installed but disabled]
  meaning: Security is disabled, and the server warns each client.
  advice: >-
    This is harmless only while nobody else can reach port 9200; otherwise close the port now. `xpack.security.enabled:
    true` needs transport TLS and a full cluster restart. An explicit `false` silences the warning.
- id: es.single_node_with_seed_hosts
  contains: [This node is a fully-formed single-node cluster]
  meaning: The node forms its own cluster, but has discovery settings.
  advice: >-
    To keep it alone, remove `discovery.seed_hosts`. It can never join another cluster as it is. Only if `GET
    _cat/indices` shows no data that exists nowhere else, stop it, move `path.data` away, and start it.
- id: es.settings_archived
  contains: [; archiving]
  meaning: Settings that this version does not know were archived.
  advice: >-
    They will block later changes to settings. Set `"archived.*": null` in `persistent` with `PUT _cluster/settings`, or
    with `PUT INDEX/_settings` for an index.
- id: es.not_their_desired_nodes
  contains: [are not on their desired nodes]
  meaning: Many shards are still moving to their desired nodes.
  advice: This is normal for hours after a node joins or leaves. After days, see ES_ALLOCATION_SETTINGS and ES_DISK.
- id: es.task_cancelled
  contains:
  - TaskCancelledException
  - task_cancelled_exception
  - parent task was cancelled
  - Task cancelled before it started
  meaning: A client cancelled a search.
  advice: This is harmless, and usual for dashboards. If it is constant, searches take longer than clients wait.
- id: es.coordination_state_rejected
  contains: [CoordinationStateRejectedException]
  meaning: One master election was superseded by another.
  advice: This is harmless if `GET _cat/master` shows a master. If it repeats, check the masters' network and disks.
- id: es.delay_recovery
  contains:
  - DelayRecoveryException
  - limit of incoming shard recoveries
  - limit of outgoing shard recoveries
  - shard data is still being retrieved
  - primary shard for this replica is not yet active
  meaning: A shard recovery is waiting for its turn.
  advice: >-
    This is harmless. After hours, check `GET _cat/recovery?v&active_only=true`, and ES_UNASSIGNED_SHARDS for its
    primary.
- id: es.shard_not_started
  contains:
  - allowed when shard state is one of
  - IllegalIndexShardStateException
  - ShardNotFoundException
  - IndexShardClosedException
  meaning: A request reached a shard that is starting, relocating or closing.
  advice: This is harmless, and it is retried. If it persists, see ES_STATUS.
- id: es.no_password_generated
  contains: [Auto-configuration will not generate a password]
  meaning: The node generated no password for `elastic` at this start.
  advice: >-
    Run `elasticsearch-reset-password -u elastic` only if nobody has one. The line can appear at every start, and a
    reset locks out programs with the old password.
- id: es.dropping_warning_header
  contains: [Dropping a warning header]
  meaning: A response has more warnings than fit into its headers.
  advice: This is harmless. The deprecation log has all of them.
- id: es.readiness_probe_failed
  contains: [Readiness probe failed]
  meaning: The pod is not ready yet.
  advice: This is harmless in the first minutes. Otherwise run `bdops es log FILE` on the output of `kubectl logs POD`.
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
  meaning: A node stopped or left during a request.
  advice: This is harmless, and the request is retried. If it persists, run `bdops es check`.
- id: es.failed_delete_temp_file
  contains: [failed to delete temp file]
  meaning: A temporary file was already deleted.
  advice: This is harmless.
- id: es.license_expire
  contains: ['License [will expire] on']
  meaning: The license expires soon.
  advice: >-
    See ES_LICENSE. After a trial, `POST _license/start_basic?acknowledge=true` continues without machine learning, LDAP
    or SAML, so create native users first.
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
  meaning: A shard's failure or start is being resent to the master.
  advice: This ends when there is a master. If it persists, see ES_MASTER and ES_PENDING_TASKS.
- id: es.failed_delete_index
  contains:
  - failed to delete index
  - failed to delete unassigned index
  - failed to remove index
  - folders will be left on disk
  - with a different index UUID
  meaning: Remains of a deleted index occupy disk space.
  advice: The server retries, at the latest at its next start (ES_DISK). Do not delete directories while it is running.
- id: es.status_not_updated
  contains: [status is not updated, failed to reassign persistent tasks, persistent task]
  pattern: status is not updated|failed to reassign persistent tasks|[Pp]ersistent task .*failed
  meaning: A persistent task was moved to another node.
  advice: This is harmless, and it restarts there. If it keeps failing, the following lines have the cause.
- id: es.no_search_context_found_id
  contains: [No search context found for id]
  meaning: A client requests the next page of an expired search.
  advice: >-
    This is harmless to the server. The client exceeded its `scroll` or `keep_alive`, or a node was restarted. Use
    smaller pages, and start again.
- id: es.low_disk_watermark
  contains: ['low disk watermark [', would have less than the required, would have more than the allowed]
  meaning: A disk is above the low watermark, and receives no new replicas.
  advice: This is not harmful yet. See ES_DISK.
- id: es.initial_master_nodes_still_set
  contains: ['but [cluster.initial_']
  meaning: The node still has the setting that bootstraps a cluster.
  advice: >-
    With an empty disk, it could form a second cluster. Remove `cluster.initial_master_nodes`
    (`initial_cluster_manager_nodes`) on all nodes before their next restart.
- id: es.geoip_download_failed
  contains: [exception during geoip databases update, error updating geoip database]
  pattern: exception during geoip databases update{THROWN}|error updating geoip database
  meaning: The node cannot download the GeoIP database.
  advice: >-
    If no pipeline uses `geoip`, set `ingest.geoip.downloader.enabled: false`. Otherwise let the nodes reach
    `geoip.elastic.co`, because that setting deletes the existing databases.
- id: es.failed_retrieve_database
  contains: ['failed to retrieve database [', 'failed to download database [']
  meaning: A node cannot retrieve the GeoIP database that the cluster has stored.
  advice: >-
    It is retried. If it persists and the nodes can reach `geoip.elastic.co`, set `ingest.geoip.downloader.enabled:
    false`, and a minute later `null`, to download it again.
- id: es.deprecation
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
  meaning: Clients or settings use deprecated features.
  advice: >-
    Fix them before the next major upgrade (`GET _migration/deprecations`). If the log fills the disk, set
    `logger.org.elasticsearch.deprecation: ERROR` (`org.opensearch`) with `PUT _cluster/settings`.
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
  meaning: Java warns the server's developers about a deprecated method.
  advice: This is harmless.
- id: es.bootstrap_check_warning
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
  meaning: A bootstrap check fails, which is tolerated because the node is alone.
  advice: Fix it before the node joins a cluster, or it will not start.
- id: es.block_until_refresh_ran_out_slots
  contains: [block until refresh ran out of slots]
  meaning: Very many writes are waiting for a refresh.
  advice: The shard is refreshed early, which costs more. Write without `refresh=wait_for`, or in larger batches.
- id: es.timed_out_waiting_relocation_hand_off
  contains: [timed out waiting for relocation hand-off to complete]
  meaning: A shard relocation is waiting for writes to finish.
  advice: This is harmless, and it is retried. If it persists, see ES_QUEUES and ES_HOT_SPOT.
- id: es.monitor_only_mode
  contains: ['[monitor_only mode]']
  meaning: OpenSearch reports searches that backpressure would cancel if it were enforced.
  advice: >-
    No search is cancelled. See ES_HEAP and `GET _tasks?detailed`. `search_backpressure.mode: enforced` enables
    cancellation.
- id: es.read_metadata_store
  contains: ['''t read metadata from store']
  meaning: A shard is copied in full, because the node's existing files are unusable.
  advice: This is harmless, and only takes longer.
- id: es.no_unassigned_shards
  contains: [unable to find any unassigned shards to explain, there are no unassigned shards in this cluster]
  meaning: An allocation explanation was requested, but all shards are assigned.
  advice: >-
    This is harmless. To explain one shard, pass `index`, `shard` and `primary` to `GET _cluster/allocation/explain`.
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
  meaning: The node logs this setting at every start.
  advice: This is harmless.
- id: es.no_endpoint_configured_categories
  contains: [No endpoint configured for categories, Default endpoint could not be created, No default storage available]
  meaning: OpenSearch writes no audit log, because no target is configured.
  advice: 'If you need one, set `plugins.security.audit.type: internal_opensearch`.'
- id: es.insecure_file_permissions
  contains: [has insecure file permissions]
  meaning: Other users on the host can read the node's settings or keys.
  advice: >-
    Make sure with `ls -l` and `chown` that the service's user owns the path, or the server loses access. Then run
    `chmod 700` on a directory or `chmod 600` on a file.
- id: es.version_conflict_engine
  contains: [version_conflict_engine_exception, VersionConflictEngineException]
  meaning: Two clients wrote the same document at once, or one sent it twice.
  advice: This is harmless, and the existing document stays. If the update is needed, use `retry_on_conflict`.
- id: es.resource_already_exists
  contains: [resource_already_exists_exception, ResourceAlreadyExistsException, IndexAlreadyExistsException]
  meaning: A client tried to create an index that already exists.
  advice: This is harmless, and typical of two processes that start together. Restart the client if it exited.
- id: es.mark_copy_stale
  contains: [mark copy as stale, marking unavailable shards as stale]
  meaning: A replica that missed writes while its node was away is marked stale.
  advice: This is harmless, and a new one is created. If it repeats, find out why that node leaves.
- id: es.cluster_routing_allocation_allow_rebalance
  contains: ['cluster.routing.allocation.allow_rebalance] is set to']
  meaning: Shards are not rebalanced while some are unassigned.
  advice: This is harmless. See ES_UNASSIGNED_SHARDS.
- id: es.unable_install_syscall_filter
  contains: [unable to install syscall filter, seccomp unavailable]
  meaning: The kernel or container does not allow the system call filter.
  advice: The node runs without this protection, which would prevent it from starting other programs.
- id: es.performance_analyzer_noise
  contains: [No bind variables have been provided with a single statement]
  meaning: OpenSearch's Performance Analyzer fills a log.
  advice: This is harmless. Set DISABLE_PERFORMANCE_ANALYZER_AGENT_CLI=true in the container's environment.
- id: es.plugin_requires_additional_permissions
  contains: [plugin requires additional permissions]
  meaning: A plugin lists the permissions that it needs.
  advice: This is harmless. `install --batch` skips the prompt.
- id: es.no_actionable_items_list
  contains: [No actionable items in list]
  meaning: Curator finds no index that matches its filters.
  advice: >-
    If none is due, set `ignore_empty_list: true` in the action. Otherwise compare its patterns with `GET _cat/indices`.
- id: es.restored_connection_es_instance
  contains:
  - Restored connection to ES instance
  - event field won't be used to determine
  - unable to load the Ingest Node pipelines
  - unable to load the ingest pipelines for the configured
  meaning: Logstash or a Beat reports its status.
  advice: >-
    This is harmless. If Filebeat uses modules and sends to Logstash, run `filebeat setup --pipelines` once with the
    Elasticsearch output.
- id: es.generating_random_key_xpack
  contains: [Generating a random key for xpack]
  meaning: Kibana generates new keys at every start.
  advice: >-
    Users must log in again, and alerts stop working. Put the output of `kibana-encryption-keys generate` into
    kibana.yml on all its hosts.
- id: es.could_not_register_mbeans
  contains: [Could not register mbeans]
  meaning: The logging MBeans could not be registered.
  advice: This is harmless.

# Unspecific errors, which are reported only if no rule above matches.
fallback:
- id: es.reconciler_error
  contains: [Reconciler error]
  meaning: The Kubernetes operator cannot reconcile the cluster.
  advice: >-
    The line ends with the cause. Correct the resource with `kubectl edit`, and the operator retries. If it waits for
    the server, read `kubectl logs POD`.
- id: es.null_pointer
  contains:
  - null_pointer_exception
  - concurrent_modification_exception
  - array_index_out_of_bounds_exception
  - r.suppressed
  pattern: (?:null_pointer|concurrent_modification|array_index_out_of_bounds)_exception|r\.suppressed{THROWN}(?:NullPointer|ConcurrentModification|ArrayIndexOutOfBounds)Exception
  meaning: A request hit a bug in the server.
  advice: >-
    Upgrade the server and its plugins to the latest patch release. If it persists, search the issue tracker for the top
    of the stack.
- id: es.class_not_found
  contains: [NoClassDefFoundError, NoSuchMethodError, ClassNotFoundException, IncompatibleClassChangeError]
  meaning: A Java program has libraries of incompatible versions.
  advice: >-
    For a client, use the server's version for all Elasticsearch, OpenSearch and Lucene libraries. For the server,
    reinstall the same version and its plugins.
