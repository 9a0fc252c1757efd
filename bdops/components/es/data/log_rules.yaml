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
  NO_DOWNGRADE: >-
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
  examples:
  - Too small initial heap
- id: es.max_map_count_too_low
  contains: ['vm.max_map_count [', 'Error: Map failed', 'Exception: Map failed']
  pattern:
  - '{ENFORCED}vm\.max_map_count \['
  - '(?:Error|Exception): Map failed'
  meaning: The host allows too few memory maps.
  advice: >-
    On the host, also for containers, run `sysctl -w vm.max_map_count=1048576`, and add it to `/etc/sysctl.d`.
    {ALL_CHECKS}.
  examples:
  - 'java.io.IOException: Map failed'
- id: es.file_limit_too_low
  contains: ['max file descriptors [']
  pattern: '{ENFORCED}max file descriptors \['
  meaning: The limit of open files is too low.
  advice: >-
    Add `[Service]` and `LimitNOFILE=65536` with `systemctl edit`, because systemd ignores `limits.conf`. For Docker,
    use `--ulimit nofile=65536:65536`. {ALL_CHECKS}.
  source: https://github.com/elastic/elasticsearch/issues/26538
  examples:
  - '[1]: max file descriptors [65535] for elasticsearch process is too low, increase to at least [65536]'
- id: es.memory_not_locked
  contains: [but memory is not locked]
  pattern: '{ENFORCED}but memory is not locked'
  meaning: The process may not lock its memory, which `bootstrap.memory_lock` requires.
  advice: >-
    Add `[Service]` and `LimitMEMLOCK=infinity` with `systemctl edit`. For Docker, use `--ulimit memlock=-1:-1`. On
    Kubernetes, remove `bootstrap.memory_lock` and disable swap on the hosts. {ALL_CHECKS}.
  examples:
  - '[1]: memory locking requested for elasticsearch process but memory is not locked'
- id: es.user_limit_too_low
  contains: ['max number of threads [', 'max size virtual memory [', 'max file size [']
  pattern: '{ENFORCED}max (?:number of threads|size virtual memory|file size) \['
  meaning: A resource limit of the process is too low.
  advice: >-
    With `systemctl edit`, add `[Service]` and the limit that the line names (`LimitNPROC=4096`, `LimitAS=infinity` or
    `LimitFSIZE=infinity`). {ALL_CHECKS}.
  examples:
  - '[2]: max number of threads [1024] for user [elasticsearch] is too low, increase to at least [4096]'
- id: es.heap_sizes_differ
  contains: ['initial heap size [']
  pattern: '{ENFORCED}initial heap size \['
  meaning: The initial and maximum heap sizes differ.
  advice: >-
    Set `-Xms` and `-Xmx` to the same value in `jvm.options.d` or ES_JAVA_OPTS (OPENSEARCH_JAVA_OPTS), at most half of
    the memory and below 32 GB. {ALL_CHECKS}.
  examples:
  - '[1]: initial heap size [268435456] not equal to maximum heap size [4294967296]; this can cause'
- id: es.discovery_not_configured
  contains: [default discovery settings are unsuitable]
  pattern: '{ENFORCED}default discovery settings are unsuitable'
  meaning: Discovery is not configured.
  advice: >-
    Set `discovery.seed_hosts` to the cluster's masters. Set `cluster.initial_master_nodes` only for a new cluster,
    because it can make a joining node form a second cluster. For a single node, set `discovery.type: single-node`.
    {ALL_CHECKS}.
  examples:
  - 'bootstrap check failure [1] of [2]: the default discovery settings are unsuitable for production use; at least one of [discovery.seed_hosts] must be configured'
- id: es.transport_ssl_must_enabled
  contains: [Transport SSL must be enabled]
  pattern: '{ENFORCED}Transport SSL must be enabled'
  meaning: Security is enabled without transport TLS.
  advice: >-
    Set `xpack.security.transport.ssl.enabled: true`, with certificates from the other nodes' CA
    (`elasticsearch-certutil` for a new cluster). Nodes with and without TLS cannot connect. {ALL_CHECKS}.
  examples:
  - 'bootstrap check failure [1] of [1]: Transport SSL must be enabled if security is enabled.'
- id: es.syscall_filter_failed
  contains: [system call filters failed to install]
  pattern: '{ENFORCED}system call filters failed to install'
  meaning: The kernel, container or unit does not allow the system call filter.
  advice: >-
    If the unit has `SystemCallFilter`, add `seccomp` with `systemctl edit` (OpenSearch 3.0 lacks it). Otherwise the
    kernel or the container's profile forbids seccomp. {ALL_CHECKS}.
  examples:
  - '[1]: system call filters failed to install; check the logs and fix your configuration'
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
    snapshot of the older version into a new cluster. {NO_DOWNGRADE}.
  examples:
  - 'java.lang.IllegalStateException: cannot downgrade a node from version [7.9.0] to version [7.8.0]'
- id: es.cannot_upgrade_node_version
  contains: [cannot upgrade a node from version, is only supported from version]
  meaning: The upgrade skipped a required intermediate version.
  advice: Reinstall the previous version, and upgrade through the one that the line names (6.8, 7.17 or 8.19). {KEEP}.
  examples:
  - 'java.lang.IllegalStateException: cannot upgrade a node from version [6.7.0] directly to version [8.0.0]'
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
  source: https://github.com/opensearch-project/OpenSearch/issues/20499
  examples:
  - 'java.lang.IllegalArgumentException: Version id 7090199 must contain OpenSearch mask'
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
  source: https://github.com/opensearch-project/OpenSearch/issues/5540
  examples:
  - 'StartupException: java.lang.IllegalArgumentException: indexCreatedVersionMajor is in the future: 9'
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
  source: https://github.com/elastic/elasticsearch/issues/90216
  examples:
  - "fatal exception while booting Elasticsearch\njava.lang.IllegalArgumentException: Unknown properties for plugin [mapper-size] in plugin descriptor: [type]"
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
  source: https://github.com/elastic/elasticsearch/issues/85665
  examples:
  - 'Exception in thread "main" java.lang.UnsupportedOperationException: The Security Manager is deprecated and will be removed in a future release'
- id: es.started_as_root
  contains: [can not run elasticsearch as root, can not run opensearch as root]
  meaning: The server was started as root.
  advice: Run `chown -R` on its data, log and config directories for the service's user, then use `systemctl start`.
  examples:
  - 'Caused by: java.lang.RuntimeException: can not run elasticsearch as root'
- id: es.single_node_without_quorum
  contains: [does not have quorum in voting configuration]
  meaning: The node is configured as a single node, but its data belongs to a cluster with several masters.
  advice: >-
    Remove `discovery.type: single-node`, set `discovery.seed_hosts`, and start the other masters with their disks.
    {KEEP}.
  examples:
  - 'java.lang.IllegalStateException: cannot start with [discovery.type] set to [single-node] when local node {n} does not have quorum in voting configuration VotingConfiguration{a,b}'
- id: es.shards_without_data_role
  contains: [does not have the data role but has, roles but has index metadata, Node is started with node.data]
  meaning: The node has lost the `data` role but still has shards on disk.
  advice: >-
    Restore the role (`node.roles`; before 7.9, `node.data: true`), start the node, and run `bdops es drain NODE` before
    you remove the role. `repurpose` deletes the shards, so never use it while ES_STATUS is red.
  source: https://github.com/Security-Onion-Solutions/securityonion/issues/14732
  examples:
  - "[ERROR][o.e.b.Elasticsearch] [n] fatal exception while booting Elasticsearch\njava.lang.IllegalStateException: node does not have the data role but has shard data: [/d]"
- id: es.plain_setting_in_keystore
  contains: ['must be stored inside elasticsearch.yml, but was found inside the']
  meaning: The keystore has a setting that belongs in elasticsearch.yml.
  advice: Run `elasticsearch-keystore remove NAME` for the named setting, and add it to elasticsearch.yml.
  source: https://github.com/elastic/cloud-on-k8s/issues/1558
  examples:
  - 'Exception in thread "main" java.lang.IllegalArgumentException: Setting [path.logs] is a non-secure setting and must be stored inside elasticsearch.yml, but was found inside the Elasticsearch keystore'
- id: es.must_set_keystore
  contains: [must be set in keystore]
  meaning: The keystore lacks a key that a setting requires.
  advice: >-
    Compare `elasticsearch-keystore list` with a running node, and `add` or `add-file` the same key. A new key cannot
    decrypt existing data.
  source: https://github.com/elastic/elasticsearch/issues/43619
  examples:
  - "[2026-11-24T23:54:48,901][WARN ][o.e.b.Handler] [node3] uncaught exception in thread [main]\norg.elasticsearch.bootstrap.StartupException: ElasticsearchException[setting [xpack.watcher.encryption_key] must be set in keystore]"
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
  source: https://github.com/opensearch-project/OpenSearch/issues/18228
  examples:
  - 'org.opensearch.bootstrap.StartupException: SettingsException[unknown setting [compatibility.override_main_response_version] please check'
- id: es.found_index_level_settings_node
  contains: [Found index level settings on node level]
  meaning: elasticsearch.yml contains index settings.
  advice: Remove all lines that start with `index.`, and put them into an index template.
  examples:
  - Found index level settings on node level configuration.
- id: es.failed_load_settings
  contains: [Failed to load settings from]
  meaning: elasticsearch.yml cannot be parsed.
  advice: The following lines give the position. Look for a tab, a missing space after a colon, or a duplicate setting.
- id: es.ssl_enabled_not_set
  contains: [but the following settings have been configured in elasticsearch.yml]
  meaning: TLS settings are present, but `ssl.enabled` is not set.
  advice: >-
    Set the named `ssl.enabled` as on the other nodes. The listed settings may be in `elasticsearch-keystore list`.
  examples:
  - '[2025-11-22T03:16:42,610][ERROR][o.e.b.Elasticsearch      ] [n] fatal exception while booting Elasticsearchorg.elasticsearch.ElasticsearchSecurityException: invalid configuration for xpack.security.transport.ssl - [xpack.security.transport.ssl.enabled] is not set, but the following settings have been configured in elasticsearch.yml : [x]'
- id: es.provided_keystore_password_incorrect
  contains: [Provided keystore password was incorrect, Keystore has been corrupted or tampered with]
  meaning: The node cannot open its keystore.
  advice: >-
    Put the password into a file that only the service's user can read, and run `systemctl set-environment
    ES_KEYSTORE_PASSPHRASE_FILE=FILE`. For Docker, set KEYSTORE_PASSWORD without quotes. If the password is lost, move
    `elasticsearch.keystore` away, keep it, and add all its entries again, including certificate passwords.
  examples:
  - 'ERROR: Provided keystore password was incorrect'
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
  examples:
  - 'Caused by: java.io.IOException: keystore password was incorrect'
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
  examples:
  - 'Likely root cause: OpenSearchException[Unable to read the file /x/indexer-key.pem. Please make sure this files exists and is readable regarding to permissions]'
- id: es.must_set_if_transport_ssl
  contains: [must be set if transport ssl, must be set if http, Wrong Transport, Wrong HTTP SSL conf]
  pattern: must be set if (?:transport ssl|https?)|Wrong (?:Transport\S*|HTTP) SSL configuration
  meaning: OpenSearch has TLS enabled but no certificates configured.
  advice: >-
    After an upgrade, your opensearch.yml may have been renamed to `.rpmsave` or `.dpkg-old`. Otherwise set
    `pemcert_filepath`, `pemkey_filepath` and `pemtrustedcas_filepath` of `plugins.security.ssl.transport` and `.http`
    to files in the config directory.
  source: https://github.com/wazuh/wazuh-packages/pull/2953
  examples:
  - 'Likely root cause: OpenSearchException[plugins.security.ssl.transport.keystore_filepath or plugins.security.ssl.transport.server.pemcert_filepath must be set if transport ssl is requested.]'
- id: es.device_resource_busy
  contains: [Device or resource busy]
  pattern: '\.tmp -> \S+: Device or resource busy'
  meaning: The node cannot rewrite a config file that is mounted into the container on its own.
  advice: >-
    Mount the whole `config` directory, including the image's files. For elasticsearch.yml, it is enough to set
    `xpack.security.enabled` as on the other nodes, which skips the auto-configuration of Elasticsearch 8. With false,
    anybody who reaches the port can read and delete all data.
  source: https://github.com/elastic/helm-charts/issues/90
  examples:
  - 'Exception in thread "main" java.nio.file.FileSystemException: /config/elasticsearch.keystore.tmp -> /config/elasticsearch.keystore: Device or resource busy'
- id: es.aborting_enrolling_cluster
  contains: [Aborting enrolling to cluster, Invalid enrollment token]
  meaning: The node could not join the cluster with its enrollment token.
  advice: >-
    A token is valid for 30 minutes, and only for a node that never ran. Create one with
    `elasticsearch-create-enrollment-token -s node`, and open that node's port 9200 to this host.
  examples:
  - 'ERROR: Aborting enrolling to cluster. Could not communicate with the node on any of the addresses from the enrollment token.'
- id: es.no_custom_admin_password_found
  contains: [No custom admin password found, 'failed validation: "']
  pattern: 'No custom admin password found|Password \S+ failed validation: "'
  meaning: OpenSearch 2.12 and later need an initial `admin` password.
  advice: >-
    Set a strong OPENSEARCH_INITIAL_ADMIN_PASSWORD. With your own certificates and users, set
    DISABLE_INSTALL_DEMO_CONFIG=true instead.
  examples:
  - No custom admin password found. Please provide a password via the environment variable OPENSEARCH_INITIAL_ADMIN_PASSWORD.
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
  examples:
  - 'org.elasticsearch.bootstrap.StartupException: java.lang.IllegalArgumentException: No up-and-running site-local (private) addresses found, got [name:lo (lo), name:eth0 (eth0)]'
- id: es.port_in_use
  contains: [BindTransportException, BindHttpException, Address already in use, port is already allocated]
  meaning: One of the node's ports is in use.
  advice: >-
    Find the process on 9200 or 9300 with `ss -ltnp`. It is often the previous process, so wait for it or stop its
    service.
  examples:
  - 'org.elasticsearch.bootstrap.StartupException: BindTransportException[Failed to bind to [9300-9400]]'
- include: os.disk_full
  advice: &disk_full >-
    Check `df -h` and `df -i`. Move old logs and heap dumps (`*.hprof`) away, or enlarge the disk, and start the node.
    {KEEP}; delete indices through the API.
  source: https://github.com/elastic/elasticsearch/issues/23710
  examples:
  - "[2026-11-24T23:54:48,901][WARN ][o.e.b.Handler] [node3] uncaught exception in thread [main]\nCaused by: java.io.IOException: failed to obtain lock on /var/lib/elasticsearch/nodes/49\nCaused by: java.io.IOException: No space left on device"
- id: es.read_only_file_system
  contains: [Read-only file system]
  pattern: Exception.*Read-only file system
  meaning: The disk is read-only.
  advice: >-
    The kernel does this after disk errors (`dmesg -T`). Check the disk before you remount it. In a container, check
    whether the volume is mounted read-only.
  source: https://github.com/elastic/cloud-on-k8s/issues/3863
  examples:
  - "[ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [n1] uncaught exception in thread [main]\nCaused by: java.nio.file.FileSystemException: /data/_state: Read-only file system"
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
  source: https://github.com/elastic/elasticsearch/issues/50631
  examples:
  - 'org.elasticsearch.bootstrap.BootstrapException: org.elasticsearch.cli.UserException: unable to create temporary keystore at [/etc/elasticsearch/elasticsearch.keystore.tmp], write permissions required'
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
  source: https://github.com/elastic/elasticsearch-docker/issues/178
  examples:
  - '[0.000s][error][logging] Error opening log file ''logs/gc.log'': Permission denied'
# "failed to obtain node locks" is logged for any lock failure, so this rule precedes it.
- id: es.mount_point_not_found
  contains: [Mount point not found]
  meaning: Java cannot find the mount of the data directory.
  advice: >-
    The mount that `findmnt -T PATH` shows for `path.data` must be in the process's /proc/mounts. A btrfs subvolume,
    chroot or container layer can hide it, so mount the directory itself or use a volume. In a jail, set
    `enforce_statfs` to 1. Leave the data untouched.
  source: https://github.com/elastic/elasticsearch/issues/23710
  examples:
  - "[2026-11-24T23:54:48,901][WARN ][o.e.b.Handler] [node3] uncaught exception in thread [main]\nCaused by: java.io.IOException: failed to obtain lock on /var/lib/elasticsearch/nodes/49\nCaused by: java.io.IOException: Mount point not found"
- id: es.no_locks_available
  contains: [No locks available]
  pattern: '{BOOTING}(?P<cause>No locks available)'
  meaning: The data directory's file system does not support locks.
  advice: >-
    For NFS, mount version 4 or start `rpc.statd` on both sides; a local disk is better. Do not mount with `nolock`,
    because two nodes could then write the same files.
  source: https://github.com/elastic/elasticsearch/issues/23710
  examples:
  - "[2026-11-24T23:54:48,901][WARN ][o.e.b.Handler] [node3] uncaught exception in thread [main]\nCaused by: java.io.IOException: failed to obtain lock on /var/lib/elasticsearch/nodes/49\nCaused by: java.io.IOException: No locks available"
- id: es.failed_obtain_node_locks
  contains: [failed to obtain node locks, failed to obtain legacy node locks, failed to obtain lock on]
  meaning: Another process uses the data directory, or the node may not write to it.
  advice: >-
    Look for an old process with `ps -ef | grep -i -e elasticsearch -e opensearch`, and let it exit. Two containers must
    not share a volume. Otherwise check the owner and mount of `path.data`; a network share must support locks (NFS 4).
    Do not delete `node.lock`.
  source: https://github.com/deviantony/docker-elk/issues/975
  examples:
  - 'Caused by: java.io.IOException: failed to obtain lock on /usr/share/elasticsearch/data'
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
  source: https://github.com/rancher/catalog-dockerfiles/issues/56
  examples:
  - "[2026-11-24T23:54:48,901][WARN ][o.e.b.Handler] [node3] uncaught exception in thread [main]\nCaused by: AlreadyClosedException[Underlying file changed by an external force, (path=/data/0/index/write.lock)]"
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
  source: https://github.com/elastic/elasticsearch/issues/25505
  examples:
  - '[ERROR][o.e.g.GatewayMetaState] [node1] failed to read local state, exiting...'
- include: jvm.thread_limit
  source: https://github.com/elastic/elasticsearch/issues/31982
  examples:
  - "[ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [n] fatal error in thread [T#7], exiting\njava.lang.OutOfMemoryError: unable to create native thread: possibly out of memory"
- id: es.direct_buffer_memory
  contains: [Direct buffer memory, of direct buffer memory, byte(s) of direct memory]
  meaning: The node ran out of direct memory.
  advice: >-
    Start it, and limit client requests to 10 MB. Direct memory is half of the heap, so remove any
    `-XX:MaxDirectMemorySize` from `jvm.options`, or raise the heap.
  examples:
  - 'java.lang.OutOfMemoryError: Direct buffer memory'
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
  examples:
  - "[2019-11-21T15:16:20,610][ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [ip-123] fatal error in thread [elasticsearch[ip-123][search][T#2]], exiting\njava.lang.OutOfMemoryError: Java heap space"
- include: jvm.heap_unavailable
  contains: [insufficient memory for the Java Runtime, Native memory allocation, 'os::commit_memory(']
  advice: Check `free -m`, and set `-Xms` and `-Xmx` to half of the memory that is available to the node.
  examples:
  - '# There is insufficient memory for the Java Runtime Environment to continue.'
- include: os.killed
  contains: [OOM killer, oom-kill, status=9/KILL, Killed process]
  pattern: OOM killer|oom-kill|status=9/KILL|Killed process \d+ \((?:java|elasticsearch|opensearch)
  advice: >-
    Confirm it with `dmesg -T | grep -i kill`. Limit the heap to half of the host's or container's memory, move other
    programs away, and start the node.
  source: https://github.com/elastic/cloud-on-k8s/issues/1076
  examples:
  - '[Wed Jun 19 09:15:41 2019] Killed process 30025 (java) total-vm:4770836kB, anon-rss:1298548kB, file-rss:21304kB, shmem-rss:0kB'
- id: es.cgroup_info_get_mount_point
  contains: [CgroupInfo.getMountPoint, CgroupV2Subsystem.getInstance, readSysFsCgroup]
  meaning: The bundled Java does not support this host's cgroups.
  advice: >-
    This follows a kernel or Docker upgrade. Upgrade to the last release of the major version (7.17, 8.19; OpenSearch
    1.3, 2.19), one node at a time. That cannot be undone, so first take a snapshot or copy `path.data`.
  source: https://github.com/pelias/docker/issues/366
  examples:
  - '2025-01-07 20:07:13,488 main ERROR Could not reconfigure JMX java.lang.NullPointerException: Cannot invoke "jdk.internal.platform.CgroupInfo.getMountPoint()" because "anyController" is null'
- id: es.sigill
  contains: [SIGILL]
  meaning: Java uses an instruction that this CPU lacks.
  advice: >-
    In a container on an Apple M4, set `_JAVA_OPTIONS=-XX:UseSVE=0`, or use the latest image. In a virtual machine, use
    the CPU type `host` instead of `kvm64`.
  source: https://github.com/opensearch-project/OpenSearch/issues/16761
  examples:
  - "# A fatal error has been detected by the Java Runtime Environment:\n#\n#  SIGILL (0x4) at pc=0x0000ffff7bd3fc5c, pid=15, tid=16"
- id: es.exec_format_error
  contains: [exec format error]
  meaning: The program was built for another CPU architecture.
  advice: >-
    Use an image or package for the architecture in `uname -m` (`--platform linux/arm64` or `linux/amd64`). ARM builds
    exist since Elasticsearch 7.8.
  examples:
  - 'exec /bin/tini: exec format error'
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
  examples:
  - Could not reserve enough space for 16777216KB object heap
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
  source: https://github.com/sscarduzio/elasticsearch-readonlyrest-plugin/issues/286
  examples:
  - 'Error injecting constructor, java.security.AccessControlException: access denied ("java.io.FilePermission" "/usr/share/elasticsearch/config/elasticsearch.yml" "read")'
- id: es.unable_upgrade_mappings_index
  contains: [unable to upgrade the mappings for the index, Failed to parse mappings for index]
  pattern: '{ITS_OWN}(?:unable to upgrade the mappings for the index|Failed to parse mappings for index)'
  meaning: The node cannot read the mapping of an index from an older version.
  advice: >-
    Reinstall the previous version. Delete the named index if nobody needs it. {LOST}. Otherwise copy it with `POST
    _reindex`, and delete it when all documents have arrived. Then upgrade. {KEEP}. {NO_DOWNGRADE}.
  source: https://github.com/opensearch-project/opensearch-migrations/issues/455
  examples:
  - 'org.opensearch.bootstrap.StartupException: java.lang.IllegalStateException: unable to upgrade the mappings for the index [[.kibana_1/am9gfVSeQ_OuTpWmFLVWFQ]]'
- id: es.err_image_pull
  contains: [ErrImagePull, ImagePullBackOff, Back-off pulling image, Failed to pull image, manifest unknown]
  resolved_by: 'Pulled '
  meaning: Kubernetes or Docker cannot pull the image.
  advice: >-
    Check the tag, and `imagePullSecrets` for a private registry. Bitnami images moved to `bitnamilegacy` in 2025 and
    get no updates, so plan a move to the official image.
  examples:
  - Back-off pulling image "docker.io/bitnami/elasticsearch:8.5.2"
- id: es.jvm_crashed
  contains: [detected by the Java Runtime Environment, status=11/SEGV, status=6/ABRT, status=3/QUIT]
  meaning: The JVM crashed, or another program killed it with a signal.
  advice: >-
    The first lines of `hs_err_pid*.log`, beside the logs, have the cause. Use the bundled Java, and test the host's
    memory if the place of the crash varies. Without that file, exclude the process from tools that patch running JVMs
    (log4j hotpatch).
  source: https://github.com/elastic/elasticsearch/issues/89445
  examples:
  - 'elasticsearch.service: main process exited, code=killed, status=3/QUIT'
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
  examples:
  - '[1]: Java version [21-ea] is an early-access build, only use release builds'
- id: es.token_service_needs_https
  contains: [HTTPS is required in order to use the token service, a PKI realm is enabled but cannot be used]
  pattern: '{ENFORCED}(?:HTTPS is required in order to use the token|a PKI realm is enabled but cannot)'
  meaning: An authentication method needs TLS, which is disabled.
  advice: >-
    Set `xpack.security.http.ssl.enabled: true` with a certificate, or set `xpack.security.authc.token.enabled: false`
    and remove the PKI realm. {ALL_CHECKS}.
  examples:
  - '[1]: HTTPS is required in order to use the token service; please enable HTTPS using the [xpack.security.http.ssl.enabled] setting or disable the token service using the [xpack.security.authc.token.enabled] setting'
- id: es.secure_setting_in_config
  contains: [is a secure setting and must be stored inside]
  meaning: elasticsearch.yml has a password that belongs in the keystore.
  advice: >-
    Remove it from the file or the container's environment, and run `elasticsearch-keystore add NAME` on each node.
  examples:
  - 'java.lang.IllegalArgumentException: Setting [s3.client.default.secret_key] is a secure setting and must be stored inside the Elasticsearch keystore, but was found inside elasticsearch.yml'
- id: es.conflicting_settings
  contains: ['is not allowed when [discovery.type]', and use legacy role setting]
  meaning: Two settings conflict.
  advice: >-
    `discovery.type: single-node` is only for a node without a cluster. For roles, list all of them in `node.roles`, and
    remove `node.master`, `node.data` and `node.ingest`.
  examples:
  - 'java.lang.IllegalArgumentException: can not explicitly configure node roles and use legacy role setting [node.master]=[true]'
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
  examples:
  - 'org.elasticsearch.bootstrap.StartupException: java.lang.IllegalArgumentException: unknown role [hot]'
- id: es.missing_plugin
  contains: ['Missing plugin [']
  pattern: Missing plugin \[[^\]]*\], dependency of
  meaning: A plugin depends on another one that is missing.
  advice: Run `elasticsearch-plugin install` for the first plugin in the line, with the same version.
  examples:
  - 'java.lang.IllegalArgumentException: Missing plugin [ingest-attachment], dependency of [my-ingest]'
- id: es.atomic_move_not_supported
  contains: [atomic_move is not supported]
  meaning: The file system lacks atomic moves.
  advice: Put `path.data` on a local ext4 or XFS disk. Windows shares and Docker Desktop bind mounts do not work.
  examples:
  - 'java.lang.IllegalStateException: atomic_move is not supported by the filesystem on path [/usr/share/elasticsearch/data/nodes/0] atomic_move is required for elasticsearch to work correctly.'
- id: es.temporary_file_directory
  contains: ['Temporary file directory [']
  meaning: The directory for temporary files does not exist.
  advice: >-
    Create it for the service's user, or set ES_TMPDIR (OPENSEARCH_TMPDIR). Exclude `elasticsearch-*` from any cleanup
    of /tmp.
  examples:
  - 'java.io.FileNotFoundException: Temporary file directory [/tmp/elasticsearch-1234] does not exist or is not accessible'
- include: jvm.main_class_missing
  advice: >-
    Run `chmod -R a+rX /usr/share/elasticsearch/lib` (opensearch), but not on its parent, which can hold keys. If files
    are missing, reinstall the same version. Unset CLASSPATH and JAVA_TOOL_OPTIONS.
  examples:
  - 'Error: Could not find or load main class org.elasticsearch.tools.java_version_checker.JavaVersionChecker'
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
  examples:
  - "Unrecognized option: -Xmx 4g\nError: Could not create the Java Virtual Machine."
- id: es.create_container_config_error
  contains: [CreateContainerConfigError]
  meaning: Kubernetes cannot find a Secret or ConfigMap of the pod.
  advice: >-
    Compare `kubectl describe pod` with `kubectl get secret,configmap`, and create it. The pod then starts
    automatically.
  examples:
  - elasticsearch-master-0   0/1   CreateContainerConfigError   0   2m
- id: es.node_low_resource
  contains: [The node was low on resource]
  meaning: Kubernetes evicted the pod because its host was short of disk or memory.
  advice: >-
    Keep logs and heap dumps on the volume, and set memory `requests` equal to `limits`. The pod restarts elsewhere.
    {KEEP_VOLUME}.
  examples:
  - 'Warning  Evicted  3m  kubelet  The node was low on resource: ephemeral-storage. Container opensearch was using 21Gi, which exceeds its request of 0.'
- id: es.violates_pod_security
  contains: [violates PodSecurity, against any security context constraint, vm.max_map_count]
  pattern: (?:violates PodSecurity|against any security context constraint).*(?:privileged|sysctl)|(?:setting|on) key ["']vm\.max_map_count
  meaning: Kubernetes does not let the pod raise the host's limit of memory maps.
  advice: >-
    Set `vm.max_map_count=1048576` in /etc/sysctl.d on the hosts, and disable the init container
    (`sysctlInitContainer.enabled: false`; OpenSearch: `sysctlInit.enabled: false`). The slower alternative is
    `node.store.allow_mmap: false`.
  examples:
  - 'sysctl: error setting key ''vm.max_map_count'': Read-only file system'
- id: es.exit_code_78
  contains: [status=78, with exit code 78, exited with code 78, 'exit value [es]: 78', 'exit value [ElasticSearch]: 78']
  meaning: The node exited because of invalid settings or host limits.
  advice: Run `bdops es log FILE` on /var/log/elasticsearch/CLUSTER.log (opensearch).
  source: https://github.com/elastic/elasticsearch/issues/131974
  examples:
  - 'ERROR: Elasticsearch died while starting up, with exit code 78'
- id: es.start_timed_out
  contains: [tart operation timed out, Failed with result 'timeout']
  meaning: systemd stopped the node before it finished starting.
  advice: >-
    Add `[Service]` and `TimeoutStartSec=900` with `systemctl edit`. The node's log shows whether it is loading data or
    waiting for a master.
  source: https://github.com/wazuh/wazuh-packages/issues/1962
  examples:
  - 'wazuh-indexer.service: Failed with result ''timeout''.'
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
  examples:
  - 'StartupException: ElasticsearchException[Failure running machine learning native code. This could be due to running on an unsupported OS]'
- id: es.multi_attach_error_volume
  contains: [Multi-Attach error for volume, FailedAttachVolume]
  resolved_by: 'Pulled '
  meaning: The pod's disk is still attached to another host.
  advice: >-
    Wait until the old pod has exited. If its host is powered off, `kubectl delete node` releases the disk. Do not do
    that while the host may only be cut off, because two writers destroy the disk. {KEEP_VOLUME}.
  examples:
  - Warning  FailedAttachVolume  2m  attachdetach-controller  Multi-Attach error for volume "pvc-1" Volume is already used by pod(s) es-0
- id: es.failed_mount
  contains: [FailedMount, Unable to attach or mount volumes, MountVolume.SetUp failed]
  resolved_by: 'Pulled '
  meaning: Kubernetes cannot mount one of the pod's volumes.
  advice: >-
    Create a Secret or ConfigMap that `kubectl get secret,configmap` does not show. For a disk, run `kubectl describe
    pvc`. {KEEP_VOLUME}.
  source: https://github.com/openshift/elasticsearch-operator/issues/323
  examples:
  - 'Warning  FailedMount  10m (x3 over 31m)  kubelet  Unable to attach or mount volumes: unmounted volumes=[certificates]'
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
  examples:
  - pod has unbound PersistentVolumeClaims (repeated 3 times)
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
  examples:
  - "[2022-07-20T17:51:36,145][ERROR][o.o.b.OpenSearchUncaughtExceptionHandler] [m-3] fatal error in thread [opensearch[m-3][search][T#8]], exiting\njava.lang.StackOverflowError: null"
- id: es.unsafe_memory_access_operation
  contains: [unsafe memory access operation]
  meaning: The node exited because it could not read a memory-mapped file.
  advice: >-
    Check `dmesg -T` and `df -h` for a failing, full or disconnected disk. Fix it, then start the node. If ES_STATUS is
    not red, corrupt shards are recovered from other nodes.
  source: https://github.com/elastic/elasticsearch/issues/32163
  examples:
  - "[ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [n] fatal error in thread [T#7], exiting\njava.lang.InternalError: a fault occurred in a recent unsafe memory access operation"
- id: es.demo_certificates_found
  contains: [Demo certificates found]
  meaning: OpenSearch uses the public demo certificates.
  advice: >-
    Configure your own in `plugins.security.ssl`, and move `kirk.pem`, `esnode.pem` and their `root-ca.pem` out of
    `config`. Only for tests, set `plugins.security.allow_unsafe_democertificates: true`.
  source: https://github.com/opensearch-project/opensearch-build/issues/254
  examples:
  - 'Likely root cause: java.lang.RuntimeException: Demo certificates found [d14a]'
- id: es.jar_hell
  contains: [jar hell!, codebase property already set]
  meaning: The installation has files of two versions.
  advice: >-
    If the line names a plugin's file, remove that plugin. Otherwise save anything that was added by hand, delete `lib`
    and `modules` (they hold no data), and reinstall the same version (`apt-get install --reinstall`, `dnf reinstall`).
    Do not remove the package, which may delete its settings.
  examples:
  - "[2022-07-13T07:47:49,123][ERROR][o.o.b.OpenSearchUncaughtExceptionHandler] [m-2] uncaught exception in thread [main]\norg.opensearch.bootstrap.StartupException: java.lang.IllegalStateException: jar hell!"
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
  examples:
  - "[2022-07-20T17:51:36,145][ERROR][o.o.b.OpenSearchUncaughtExceptionHandler] [m-3] fatal error in thread [opensearch[m-3][search][T#8]], exiting\njava.lang.NoClassDefFoundError: Could not initialize class com.sun.jna.Native"
- id: es.log_dir_missing
  contains: [Error opening log file, Invalid -Xlog option]
  pattern: Error opening log file .*No such file
  meaning: The log directory does not exist.
  advice: >-
    Create it, and `chown` it to the service's user. If it disappears at each reboot, it is on tmpfs or is being cleaned
    up.
  source: https://github.com/wazuh/wazuh/issues/22812
  examples:
  - '[error][logging] Error opening log file ''/var/log/indexer/gc.log'': No such file or directory'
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
  source: https://github.com/voxpupuli/puppet-elasticsearch/issues/832
  examples:
  - Job for elasticsearch-logstash-1.service failed because a configured resource limit was exceeded.
# A shell prints only the word "Killed".
- id: es.oom_killed
  contains: [OOMKilled, exited with code 137, with exit code 137, Killed]
  pattern: 'OOMKilled|exited with code 137|with exit code 137|^Killed *(?:"\$@".*)?$|line \d+: +\d+ Killed '
  meaning: The process was killed, most likely for lack of memory.
  advice: The container or host needs twice the heap (`-Xmx`). Raise its limit or lower the heap.
  source: https://github.com/elastic/examples/issues/9
  examples:
  - Killed
- id: es.fatal_exit_code
  contains: [status=127, status=3/NOTIMPLEMENTED, status=126, status=124]
  pattern: '(?:elasticsearch|opensearch|wazuh-indexer)\S*: [Mm]ain process exited.*status=(?:127|126|124|3)/'
  meaning: The node exited after an unrecoverable error.
  advice: >-
    Exit codes 127 and 3 mean a full heap, 126 a stack overflow, and 124 a failed disk. Run `bdops es log FILE` on its
    own log.
  examples:
  - 'Jun 1 10:00:00 h systemd[1]: elasticsearch.service: Main process exited, code=exited, status=127/n/a'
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
  examples:
  - "[2023-10-09T14:54:01,342][ERROR][o.e.b.Bootstrap] [localhost] Exception\njava.lang.IllegalArgumentException: index template [ss4o_metrics_template] has index patterns [ss4o_metrics-*-*] matching patterns from existing templates [ss4o_metric_template] that have the same priority [1], multiple index templates may not match during"
- id: es.failed_load_plugin_class
  contains: ['failed to load plugin class [']
  pattern: failed to load plugin class \[{DEEPEST}
  meaning: A plugin fails to start.
  advice: >-
    Correct the setting that the line names, or run `elasticsearch-plugin remove NAME` and `install NAME`
    (`opensearch-plugin`).
  examples:
  - "org.opensearch.bootstrap.StartupException: java.lang.IllegalStateException: failed to load plugin class [org.opensearch.security.OpenSearchSecurityPlugin]\nCaused by: OpenSearchException[plugins.security.ssl.transport.pemkey_filepath is odd]"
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
  examples:
  - 'Exception in thread "main" java.nio.file.NoSuchFileException: /etc/elasticsearch/jvm.options'
- id: es.start_blocked_by_flood_stage
  contains: [read-only-allow-delete block]
  pattern: '{BOOTING}(?P<cause>ClusterBlockException).*read-only-allow-delete block'
  meaning: The node does not start because its disk is or was nearly full.
  advice: >-
    Move old logs and heap dumps (`*.hprof`) away, or enlarge the disk, until `df -h` is below the high watermark (90
    %). If the node exits again, remove the plugin in the stack until the index block is gone. {KEEP}.
  source: https://github.com/opensearch-project/OpenSearch/issues/14791
  examples:
  - "uncaught exception in thread [main]\norg.opensearch.bootstrap.StartupException: ClusterBlockException[index [.opensearch-observability] blocked by: [TOO_MANY_REQUESTS/12/disk usage exceeded flood-stage watermark, index has read-only-allow-delete block];]"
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
  source: https://github.com/elastic/elasticsearch/issues/43619
  examples:
  - "[2026-11-24T23:54:48,901][WARN ][o.e.b.Handler] [node3] uncaught exception in thread [main]\norg.elasticsearch.bootstrap.StartupException: java.lang.NullPointerException"
- include: os.stopped
  examples:
  - "], pid[\nsystemd[1]: x.service: Main process exited, code=exited, status=143/n/a\nsystemd[1]: x.service: Failed with result 'exit-code'."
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
  source: https://github.com/elastic/cloud-on-k8s/issues/6133
  examples:
  - 'ERROR: Elasticsearch exited unexpectedly'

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
  examples:
  - This node previously joined a cluster with UUID [a] and is now trying to join a different cluster with UUID [b]. This is forbidden
# If both have the same name, a node returned before the master dropped its old entry, which is transient.
- id: es.duplicate_node_id
  contains: [with the same id but is a different node instance]
  pattern: can't add node \{([^}]*)\}.*found existing node \{(?!\1\}).*with the same id but
  meaning: The node's disk is a copy of another node's, so both have the same ID.
  advice: >-
    Find out which of the two named nodes is the copy. Stop only that one, move its `path.data` away, and start it.
    {MOVED}.
  source: https://github.com/elastic/elasticsearch/issues/21405
  examples:
  - failed to send join request to master [{n1}], reason [IllegalArgumentException[can't add node {n2}{x}{a}, found existing node {n1}{x}{b} with the same id but is a different node instance]; ]
- id: es.incompatible_version
  contains:
  - may not join a cluster
  - 'version not supported:'
  - is missing required features
  - Unknown license version found
  meaning: The node's version is too old or too new for the cluster.
  advice: Install the other nodes' version. After an upgrade, a node with the old version cannot rejoin.
  examples:
  - 'Caused by: java.lang.IllegalStateException: node version [7.17.0] may not join a cluster comprising only nodes of version [8.0.0] or greater'
- id: es.unknown_named_writeable
  contains: ['Unknown NamedWriteable [']
  meaning: The cluster uses a plugin or module that this node lacks.
  advice: >-
    Install the same package and plugins (`GET _cat/plugins?v`). An `-oss` or OpenSearch node can never join other
    distributions. In that case, restore a snapshot into a new cluster, and keep the old one, which alone has the later
    writes.
  source: https://github.com/elastic/ansible-elasticsearch/issues/602
  examples:
  - "[2019-09-04T09:24:26,301][INFO ][o.e.c.c.JoinHelper] [n2] failed to join {n1}{R}{l} with JoinRequest{sourceNode={n2}}\nCaused by: java.lang.IllegalArgumentException: Unknown NamedWriteable [org.elasticsearch.cluster.metadata.MetaData$Custom][licenses]"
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
  source: https://github.com/opensearch-project/OpenSearch/issues/3276
  examples:
  - "[2019-09-04T09:24:26,301][INFO ][o.e.c.c.JoinHelper] [n2] failed to join {n1}{R}{l} with JoinRequest{sourceNode={n2}}\nCaused by: java.lang.IllegalStateException: Received message from unsupported version: [1.0.0] minimal compatible version is: [6.7.0]"
- id: es.mismatched_cluster_name
  contains: [mismatched cluster name, does not match local cluster name]
  meaning: The node has another `cluster.name` than the nodes that it finds.
  advice: Set the same `cluster.name`, or remove those nodes from its `discovery.seed_hosts`.
  examples:
  - handshake failed, mismatched cluster name [Cluster [es-test]] - {[::1]:9300}
- id: es.publish_address_unreachable
  contains: [but followup connection, but could not connect to it at its publish address]
  needs_peers_up: true
  meaning: Another node publishes an address that cannot be reached from here.
  advice: >-
    It is usually an address inside Docker. Set that node's `network.publish_host` to a reachable address, and restart
    it.
  source: https://github.com/opensearch-project/helm-charts/issues/59
  examples:
  - '[WARN ] [connectToRemoteMasterNode[[fd74::1]:9300]] completed handshake with [{n2}{127.0.0.1:9300}] but followup connection failed'
- id: es.could_not_connect_back_joining_node
  contains: [could not connect back to the joining node]
  meaning: The master cannot connect back to a joining node.
  advice: >-
    If the address in the line is right, open 9300 from the master to that node. If it is inside Docker, set
    `network.publish_host` on that node, and restart it.
  examples:
  - '[WARN ][o.e.c.c.Coordinator] [m1] received join request from [{n2}{a}{b}{192.0.2.1}{192.0.2.1:9300}] but could not connect back to the joining node'
- id: es.duplicate_publish_address
  contains: [Ensure that each node has its own distinct publish address]
  meaning: Two nodes publish the same address.
  advice: Give each its own `network.publish_host`, not a load balancer's address, and restart them.
  examples:
  - 'org.elasticsearch.transport.ConnectTransportException: Connecting to [192.0.2.1:9300] failed: expected to connect to [{n2}{a}] but found [{n3}{b}] instead. Ensure that each node has its own distinct publish address'
- id: es.failed_resolve_host
  contains: ['failed to resolve host [', '] resolving host [']
  min_count: 3
  needs_peers_up: true
  meaning: A host in `discovery.seed_hosts` does not resolve.
  advice: >-
    Check it with `getent hosts NAME`, and fix the name or DNS. On Kubernetes, the headless Service needs
    `publishNotReadyAddresses: true`.
  examples:
  - "[WARN ][o.e.d.SeedHostsResolver] [n1] failed to resolve host [host1]\njava.net.UnknownHostException: host1"
- id: es.dynamic_hosts_list
  contains: [a dynamic hosts list at]
  needs_peers_up: true
  meaning: The file with the seed hosts is missing.
  advice: >-
    Create it at the named path, with one address per line. Alternatively remove `file` from `discovery.seed_providers`,
    and set `discovery.seed_hosts`.
  examples:
  - '[WARN ][o.e.d.FileBasedSeedHostsProvider] [n1] expected, but did not find, a dynamic hosts list at [/etc/elasticsearch/unicast_hosts.txt]'
- id: es.extended_key_usage_does_not_permit
  contains: [Extended key usage does not permit use for TLS client, does not permit use for TLS client authentication]
  meaning: A node's certificate allows only server use, but each node is also a client.
  advice: >-
    Issue certificates with `serverAuth` and `clientAuth` from your own CA (`elasticsearch-certutil`), because public
    CAs no longer do. All nodes must trust that CA before the first one gets its new certificate.
  examples:
  - 'Caused by: sun.security.validator.ValidatorException: Extended key usage does not permit use for TLS client authentication'
- id: es.truststore_empty
  contains: [trustAnchors parameter must be non-empty]
  meaning: A truststore contains no CA certificate.
  advice: >-
    `keytool -list -keystore FILE` must show a `trustedCertEntry`; add one with `keytool -importcert -file CA -keystore
    FILE`. For Java's own truststore, use the bundled Java, or reinstall `ca-certificates-java`.
  examples:
  - 'java.security.InvalidAlgorithmParameterException: the trustAnchors parameter must be non-empty'
- include: tls.hostname_mismatch
  pattern: '{BETWEEN_NODES}{THROWN}(?P<cause>No (?:subject alternative|name matching))'
  advice: >-
    Reissue it from the same CA with `elasticsearch-certutil cert --ca FILE --dns NAME --ip ADDRESS`. Meanwhile,
    `xpack.security.transport.ssl.verification_mode: certificate` (OpenSearch:
    `plugins.security.ssl.transport.enforce_hostname_verification: false`) on all nodes verifies only the CA.
  examples:
  - "[2021-03-02T10:00:00,000][WARN ][o.e.t.TcpTransport] [n1] exception caught on transport layer [Netty4TcpChannel{localAddress=/192.0.2.1:4, remoteAddress=/192.0.2.2:9300}], closing connection\nio.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: No subject alternative names matching IP address 192.0.2.2 found"
- id: es.key_does_not_match_certificate
  contains: [Invalid ECDH ServerKeyExchange signature, key values mismatch]
  meaning: The private key does not match the certificate.
  advice: >-
    `openssl x509 -noout -pubkey -in CERTIFICATE` and `openssl pkey -pubout -in KEY` must print the same key. Configure
    a matching pair, and restart the node.
  examples:
  - 'javax.net.ssl.SSLHandshakeException: Invalid ECDH ServerKeyExchange signature'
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
  source: https://github.com/opensearch-project/security/issues/1055
  examples:
  - '[2020-11-13T10:20:50,493][ERROR][c.a.o.s.s.t.OpenDistroSecuritySSLNettyTransport] [m1] Exception during establishing a SSL connection: javax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_unknown'
- id: es.not_a_node_certificate
  contains:
  - Transport client authentication no longer supported
  - Illegal parameter in http or transport request
  - could not securely connect to the cluster
  meaning: OpenSearch does not recognize a certificate as a node's.
  advice: >-
    `plugins.security.nodes_dn` on all nodes must match the subject from `openssl x509 -noout -subject -nameopt RFC2253
    -in FILE` exactly or by a `*` pattern. Restart the nodes one at a time.
  source: https://github.com/wazuh/wazuh-kubernetes/issues/604
  examples:
  - '[2024-02-28T21:20:59,751][ERROR][o.o.s.t.SecurityRequestHandler] [n0] OpenSearchException[Transport client authentication no longer supported.]'
- id: es.ssl_tls_not_enabled_node
  contains: [SSL/TLS is not enabled on this node, 'invalid internal transport message format, got (16,']
  pattern: SSL/TLS is not enabled on this node|message format, got \(16,
  meaning: A peer uses TLS on the transport port (9300), which has none.
  advice: >-
    If the address is a node's, align `xpack.security.transport.ssl` (OpenSearch: `plugins.security.ssl.transport`) on
    the node that differs, and restart only that one. A client must use port 9200.
  examples:
  - 'java.io.StreamCorruptedException: SSL/TLS request received but SSL/TLS is not enabled on this node, got (16,3,3,1)'
- id: es.port_scan
  kind: harmless
  contains: [invalid internal transport message format, This is not a HTTP port, This is not an HTTP port]
  meaning: Something other than a node connects to the transport port (9300).
  advice: This is harmless to the server. Clients and health checks belong on port 9200.
  examples:
  - 'java.io.StreamCorruptedException: invalid internal transport message format, got (3,0,0,2f)'
- id: es.message_not_fully_read
  contains: [essage not fully read (]
  meaning: A peer node has another version or other plugins.
  advice: Compare `GET _cat/nodes?v&h=name,version,jdk` and `GET _cat/plugins?v`, and make them identical.
  source: https://github.com/elastic/elasticsearch/issues/9190
  examples:
  - '[2015-01-07 22:37:06,177][WARN ][transport.netty] [e2] Message not fully read (request) for [69052] and action [discovery/zen/join/validate], resetting'
- id: es.received_plaintext_traffic_encrypted_channel
  contains: [received plaintext traffic on an encrypted channel, not an SSL/TLS record]
  pattern: received plaintext traffic on an encrypted channel|{BETWEEN_NODES}{THROWN}not an SSL/TLS record
  meaning: A peer without TLS connects to the transport port (9300).
  advice: If the address is a node's, enable TLS there. A probe or an old client does no harm, and belongs on port 9200.
  source: https://github.com/wazuh/wazuh-indexer/issues/1796
  examples:
  - '[2026-08-06T12:51:27,729][ERROR][o.o.t.n.s.SecureNetty4Transport] [n1] Exception during establishing a SSL connection: io.netty.handler.ssl.NotSslRecordException: not an SSL/TLS record: 4745'
- id: es.master_handshake_slow
  contains: ['connectToRemoteMasterNode[', 'connection failed: [']
  pattern: '{LOOKING}{THROWN}(?P<cause>SslHandshakeTimeout|handshake timed out|handshake_timeout)'
  needs_peers_up: true
  meaning: A master answers connection attempts too slowly.
  advice: >-
    Check the load of both hosts (`GET _nodes/hot_threads`), and large packets with `ping -M do -s 1472 HOST`. Exclude
    port 9300 from any proxy or service mesh.
  source: https://github.com/opensearch-project/OpenSearch/issues/18819
  examples:
  - "[2025-07-20T10:11:22,111][WARN ][o.o.d.HandshakingTransportAddressConnector] [d-4] handshake failed for [connectToRemoteMasterNode[192.0.2.1:9300]]\nio.netty.handler.ssl.SslHandshakeTimeoutException: handshake timed out after 10000ms"
- id: es.master_connection_refused
  contains: ['requesting [', 'connectToRemoteMasterNode[']
  pattern: '{LOOKING}{THROWN}(?P<cause>Connection refused)'
  needs_peers_up: true
  meaning: Nothing listens at a master's address on port 9300.
  advice: >-
    Start that node, or if it is running, correct its `network.host`. Check `discovery.seed_hosts`. Attempts on local
    ports 9301 to 9305 are harmless.
  examples:
  - '[2023-12-10T10:58:09,747][WARN ][o.e.d.PeerFinder] [n1] address [192.0.2.1:9300], node [null], requesting [false] discovery result: [][192.0.2.1:9300] connect_exception: Failed execution: java.util.concurrent.ExecutionException: Connection refused:'
- id: es.master_connect_timeout
  contains: ['connectToRemoteMasterNode[', 'connection failed: [']
  pattern: '{LOOKING}{THROWN}(?P<cause>connect_timeout|connection timed out|No route to host)'
  needs_peers_up: true
  meaning: A master's port 9300 does not answer.
  advice: >-
    If that host is up, open 9300 in both directions in firewalls, security groups and network policies. Correct an
    outdated address in `discovery.seed_hosts`.
  examples:
  - '[2021-05-20T10:11:22,111][WARN ][o.e.d.PeerFinder] [n1] address [192.0.2.1:9300], node [null], requesting [false] connection failed: [][192.0.2.1:9300] connect_timeout[30s]'
- id: es.own_publish_address_wrong
  contains: ['failed to join {', 'failed to send join request to ']
  pattern: failed to (?:join \{|send join request to )(?={CALLED_BACK}.*unexpected remote node){DEEPEST}
  needs_peers_up: true
  meaning: The node's published address leads the master to another node.
  advice: >-
    If the address before `handshake failed` starts with 127, correct /etc/hosts. Otherwise set `network.publish_host`
    to a unique address. Then restart the node. Its data is not at fault.
  examples:
  - '[INFO ][o.e.d.z.ZenDiscovery] [n3] failed to send join request to master [{m1}], reason [RemoteTransportException[[m1][192.0.2.1:9300][internal:discovery/zen/join]]; nested: ConnectTransportException[[n3][127.0.0.2:9300] handshake failed. unexpected remote node {m1}{a}]; ]'
- id: es.master_cannot_connect_back
  contains: ['failed to join {', 'failed to send join request to ']
  pattern: failed to (?:join \{|send join request to )(?={CALLED_BACK}){DEEPEST}
  needs_peers_up: true
  meaning: The node reaches the master, but the master cannot connect back.
  advice: >-
    On the master's host, run `nc -vz ADDRESS PORT` with the address after `ConnectTransportException`, and open the
    firewall. If the address is wrong or inside Docker, set this node's `network.publish_host`, and restart it.
  examples:
  - '[INFO ][o.e.d.z.ZenDiscovery] [n3] failed to send join request to master [{m1}], reason [RemoteTransportException[[m1][192.0.2.1:9300][internal:discovery/zen/join]]; nested: ConnectTransportException[[n3][192.0.2.2:9302] connect_timeout[30s]]; ]'
- id: es.handshake_failed_unexpected_remote_node
  contains: [handshake failed. unexpected remote node]
  min_count: 2
  needs_peers_up: true
  meaning: Another node's published address leads to a different node.
  advice: >-
    This is transient right after that node's restart. Otherwise give each node a unique `network.publish_host`, and
    restart them one at a time. Docker addresses such as 172.17.0.2 repeat on every host.
  source: https://github.com/elastic/elasticsearch/issues/25259
  examples:
  - 'org.elasticsearch.transport.ConnectTransportException: [a][192.0.2.1:9300] handshake failed. unexpected remote node {b}{192.0.2.1:9300}'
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
  source: https://github.com/opendistro/for-elasticsearch/issues/33
  examples:
  - "[2019-08-13T14:46:32,200][INFO ][o.e.c.c.JoinHelper] [e2] failed to join {e0}{t}{q} with JoinRequest{sourceNode={e2}}\norg.elasticsearch.transport.RemoteTransportException: [e0][internal:cluster/coordination/join]\nCaused by: java.lang.IllegalStateException: failure when sending a validation request to node"
- id: es.does_not_match_bootstrap_requirements
  contains: [does not match bootstrap requirements]
  needs_peers_up: true
  meaning: The node is not one of those that bootstrap the new cluster.
  advice: >-
    This is normal except for the first masters. If no master is elected, `cluster.initial_master_nodes` does not
    exactly match their `node.name`.
  examples:
  - '[2022-05-10T10:00:00,000][INFO ][o.e.c.c.ClusterBootstrapService] [es02] skipping cluster bootstrapping as local node does not match bootstrap requirements: [es01]'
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
  source: https://github.com/elastic/elasticsearch/issues/50733
  examples:
  - '[2026-09-17T09:47:49,123][WARN ][o.e.c.c.ClusterFormationFailureHelper] [nodes-1] master not discovered yet, this node has not previously joined a bootstrapped (v7+) cluster, and this node must discover master-eligible nodes [nodes-0, nodes-1, nodes-2] to'
- id: es.waits_for_election
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}yet: have discovered'
  needs_peers_up: true
  meaning: The node is not master-eligible, and waits for a master to be elected.
  advice: >-
    Read the masters' logs. If `GET _cat/master` shows a master, set this node's `discovery.seed_hosts` to the masters,
    and open 9300.
  source: https://github.com/opensearch-project/opensearch-k8s-operator/issues/554
  examples:
  - '[2023-07-07T03:59:23,658][WARN ][o.o.c.c.ClusterFormationFailureHelper] [n0] cluster-manager not discovered yet: have discovered [{n0}{a}{b}{n0}{192.0.2.1:9300}{d}]'
- id: es.detached_node
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}yet and this node was detached'
  needs_peers_up: true
  meaning: The node was detached with `elasticsearch-node detach-cluster`, and finds no master.
  advice: It cannot elect one itself. Set `discovery.seed_hosts` to the target cluster's masters, and open 9300. {KEEP}.
  examples:
  - '[2023-07-07T03:59:23,658][WARN ][o.o.c.c.ClusterFormationFailureHelper] [n0] master not discovered yet and this node was detached from its previous cluster, have discovered [{n0}]'
- id: es.new_master_without_vote
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}or elected yet.*this node was not master-eligible the last time'
  needs_peers_up: true
  meaning: The node has only just become master-eligible, and cannot elect a master alone.
  advice: >-
    Start the old masters with their disks. If they are permanently gone, restore a snapshot into a new cluster.
    {SINCE}, and `elasticsearch-node unsafe-bootstrap` can lose data.
  examples:
  - '[2023-07-07T03:59:23,658][WARN ][o.o.c.c.ClusterFormationFailureHelper] [n0] master not discovered or elected yet, an election requires one or more nodes that have already participated as master-eligible nodes in the cluster but this node was not master-eligible the last time it joined the cluster, have only discovered non-quorum [{n0}]'
- id: es.quorum_without_election
  contains: [master not discovered, cluster-manager not discovered]
  pattern: '{NO_MASTER}or elected yet, an election requires.*(?:possible quorum|which is a quorum)'
  needs_peers_up: true
  meaning: The node finds enough masters, but they elect none.
  advice: >-
    Read the named masters' logs. From each, `curl ADDRESS:9300` for the addresses after `have discovered` must answer
    `This is not an HTTP port`. If not, correct `network.publish_host` or open 9300 in both directions. Otherwise look
    for slow disks, GC pauses and `GET _nodes/_local/hot_threads`. Leave their data untouched.
  source: https://github.com/elastic/cloud-on-k8s/issues/6303
  examples:
  - master not discovered or elected yet, an election requires at least 2 nodes with ids from [a, b, c], have discovered possible quorum [{n0}{a}, {n1}{b}, {n2}{c}]; discovery will continue using [192.0.2.1:9300]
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
  examples:
  - '[2025-04-04T06:38:48,212][WARN ][o.o.c.c.ClusterFormationFailureHelper] [os02] cluster-manager not discovered or elected yet, an election requires a node with id [9tukJ6SzSb6O5naDEQ0P6Q], have discovered'
- id: es.not_enough_master_nodes
  contains: [not enough master nodes discovered, 'not enough master nodes (has [']
  pattern: not enough master nodes (?:discovered|\(has).*but needed \[
  needs_peers_up: true
  meaning: The node finds fewer masters than it requires.
  advice: >-
    The required number, at the end of the line, should be a majority (2 of 3, 3 of 5). If it is, start the others and
    open 9300. If it is higher, correct `discovery.zen.minimum_master_nodes` on all masters, and restart this node.
  source: https://status.bonsai.io/incidents/n270nfrj99zb
  examples:
  - '[WARN ][o.e.d.z.ZenDiscovery] [n1] not enough master nodes discovered during pinging (found [[{n1}, {n2}]], but needed [3]), pinging again'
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
  examples:
  - '[WARN ][o.e.n.Node] [n1] timed out after [discovery.initial_state_timeout=30s] while waiting for initial discovery state; for troubleshooting guidance see [https://www.elastic.co]'
- id: es.waits_for_master
  contains: [Wait for cluster to be available]
  needs_peers_up: true
  meaning: OpenSearch waits for a master.
  advice: Start a majority of the masters. {ONE_POD}.
  source: https://github.com/opensearch-project/opensearch-k8s-operator/issues/685
  examples:
  - '[2023-12-07T16:51:54,777][INFO ][o.o.s.c.ConfigurationRepository] [main-0] Wait for cluster to be available ...'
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
  source: https://github.com/wazuh/wazuh/issues/25502
  examples:
  - '[ERROR][o.o.s.c.ConfigurationLoaderSecurity7] [node-1] Failure no such index [.opendistro_security] retrieving configuration for [INTERNALUSERS, ACTIONGROUPS] (index=.opendistro_security)'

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
  examples:
  - 'nested: RecoverFilesRecoveryException[Failed to transfer [0] files with total size of [0b]]; nested: IllegalStateException[try to recover [log4a-20181026][2] from primary shard with sync id but number of docs differ: 1483343 (N1, primary) vs 1483167(N0)];'
- id: es.translog_already_closed
  contains: [translog is already closed]
  pattern: recovery/start_recovery\]{THROWN}(?P<cause>translog is already closed)
  meaning: A replica cannot recover because its primary has closed its translog.
  advice: >-
    This is harmless once, while a node stops. Otherwise fix the primary's disk (`df -h`, `dmesg -T`). If it continues,
    run `POST INDEX/_close` and `_open`, during which the index is unavailable, then `bdops es reroute retry-failed`.
    The primary may be the only copy, so delete no translog file.
  source: https://github.com/elastic/elasticsearch/issues/27465
  examples:
  - "[WARN ] marking and sending shard failed due to [failed recovery]\nRecoveryFailedException[[logs][0]: Recovery failed from {node1} into {node2}]; nested: RemoteTransportException[[node1][internal:index/shard/recovery/start_recovery]]; nested: AlreadyClosedException[translog is already closed]"
- id: es.does_not_match_global_checkpoint
  contains: [does not match global checkpoint]
  meaning: A shard cannot start while its index is closed.
  advice: >-
    Run `POST INDEX/_open`, so that it can commit its last writes. No data is lost. Close it again when ES_STATUS is
    green.
  source: https://github.com/opensearch-project/OpenSearch/issues/15989
  examples:
  - '[2024-09-18T10:54:33,058][WARN ][o.o.c.r.a.AllocationService] [m1] failing shard [failed shard, shard [index1][0], node[A8Yi], [P]], failure [RecoveryFailedException[[index1][0]: Recovery failed on {n1}]; nested: IllegalStateException[Maximum sequence number [7] from last commit does not match global checkpoint [6]]; ]]'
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
  source: https://github.com/elastic/curator/issues/1161
  examples:
  - "[2018-03-06T01:00:00,123][WARN ][o.e.s.SnapshotsService   ] [m1] [repo:curator-1] failed to finalize snapshot\norg.elasticsearch.repositories.RepositoryException: [repo] concurrent modification of the index-N file, expected current generation [1290], actual current generation [1293]"
- id: es.rejected_execution_primary_shard
  contains: [rejected execution on primary shard]
  pattern: rejected execution on primary shard.*(?:Stale Replicas|lagging behind)
  min_count: 3
  meaning: A shard rejects writes because its replicas or remote store lag behind.
  advice: >-
    `GET _cat/segment_replication?v` names the slow copies. Check their disks and network, or the remote store. Clients
    should retry after a 429.
  examples:
  - 'OpenSearchRejectedExecutionException: rejected execution on primary shard: [l][0] Stale Replicas: [x]]'
- id: es.segment_replication_failed
  contains: [Segment Replication failed, 'Replication failed, timing data']
  min_count: 3
  meaning: A replica failed to copy segments from its primary.
  advice: >-
    It is retried, or rebuilt. If the index stays yellow, see ES_UNASSIGNED_SHARDS and that node's log. Newer OpenSearch
    versions fix several causes.
  source: https://github.com/opensearch-project/OpenSearch/issues/4129
  examples:
  - 'org.opensearch.OpenSearchException: Segment Replication failed'
- id: es.shard_files_missing
  contains: ['should exist, but doesn''t', no segments* file found, failed to fetch index version after copying]
  meaning: A shard's files are missing on disk.
  advice: >-
    Delete nothing. Check that all disks of `path.data` are mounted in the right place and have space. Another copy is
    used automatically. Without one, bring back the old disk, or restore the index from a snapshot. {SINCE}, in all
    shards of the index.
  source: https://github.com/elastic/elasticsearch/issues/28006
  examples:
  - '[2017-12-28 05:02:13,797][WARN ][cluster.action.shard] [n] [i][2] received shard failed for [i][2], reason [IndexShardGatewayRecoveryException[[i][2] shard allocated for local recovery (post api), should exist, but doesn''t, current files: []]; ]]'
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
  source: https://github.com/infinilabs/analysis-ik/issues/319
  examples:
  - 'nested: IllegalArgumentException[Unknown Analyzer type [ik] for [default]];'
- id: es.exceeded_maximum_number_retries
  contains: [has exceeded the maximum number of retries]
  meaning: A shard's allocation failed five times, and is no longer retried.
  advice: Fix the cause in ES_UNASSIGNED_SHARDS, then run `bdops es reroute retry-failed`.
  source: https://github.com/elastic/elasticsearch/issues/12501
  examples:
  - 'reason" : "ALLOCATION_FAILED" "shard has exceeded the maximum number of retries [5] on failed allocation attempts - manually call [/_cluster/reroute?retry_failed=true] to retry'
- id: es.replica_waits_for_upgrade
  contains: [since this is older than the primary version]
  meaning: Replicas wait until more nodes have the new version.
  advice: >-
    Continue the upgrade; yellow is expected until two nodes have it. If a Kubernetes operator waits for green, take a
    snapshot, set `number_of_replicas: 0` for the yellow index, and restore the setting after the next node.
  source: https://github.com/opensearch-project/opensearch-k8s-operator/issues/779
  examples:
  - 'explanation": "cannot allocate replica shard to a node with version [2.8.0] since this is older than the primary version [2.11.1'
- id: es.analysis_file_unreadable
  contains:
  - '_path: file not readable'
  - '_path: files must be UTF-8'
  - Could not load hunspell dictionary
  - IOException while reading
  pattern: '_path: file not readable|_path: files must be UTF-8|Could not load hunspell|IOException while reading \w+_path: /'
  meaning: An index needs a synonym or dictionary file that a node cannot read.
  advice: Put the same UTF-8 file into the `config` directory of each node, then run `bdops es reroute retry-failed`.
  examples:
  - 'java.lang.IllegalArgumentException: IOException while reading synonyms_path: file not readable'
- id: es.no_shard_copy
  contains: [copy of the primary shard existed but can no longer be found]
  meaning: No node has a copy of a shard.
  advice: >-
    Start the node that had it, with its old disk, which restores everything. If the disk is permanently gone, restore
    the index from a snapshot. {SINCE}, in all shards of the index. Only without a snapshot, give up the data with
    `bdops es reroute allocate-empty`.
  examples:
  - 'allocate_explanation" : "cannot allocate because a previous copy of the primary shard existed but can no longer be found on the nodes in the cluster'
- id: es.only_stale_copies
  contains: [copies of the shard are either stale or corrupt]
  meaning: Only stale or corrupt copies of a shard remain.
  advice: >-
    Start the nodes that are down, because one has the newest copy. If it is permanently gone, restore the index from a
    snapshot. {SINCE}, in all shards of the index. `bdops es reroute allocate-stale` loses the writes that the stale
    copy missed, in that shard only.
  examples:
  - 'allocate_explanation" : "cannot allocate because all found copies of the shard are either stale or corrupt'
- id: es.more_replicas_than_nodes
  contains: [copy of this shard is already allocated to this node, on which a copy of the shard already exists]
  meaning: An index has more replicas than there are nodes for.
  advice: >-
    Start a node that is down, add one, or lower `index.number_of_replicas` with `PUT INDEX/_settings` (0 for a single
    node).
  examples:
  - 'explanation" : "a copy of this shard is already allocated to this node [[logs][0], node[x], [P], s[STARTED], a[id=y'
- id: es.awareness_blocks_allocation
  contains: [there are too many copies of the shard allocated to nodes with attribute]
  meaning: Zone awareness leaves no node for a replica.
  advice: >-
    Start the nodes of a zone that is down. If a node lacks or misspells the named attribute, correct its
    elasticsearch.yml, and restart it. `bdops es why INDEX` shows the decision for each node.
  examples:
  - 'explanation" : "there are too many copies of the shard allocated to nodes with attribute [zone], there are [2] total configured shard copies for this shard id and [2] total attribute values'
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
  examples:
  - 'explanation" : "node matches cluster setting [cluster.routing.allocation.exclude] filters [_ip:\"192.0.2.1\'
- id: es.shards_per_node_limit
  contains: ['allocated to this node for index [', 'allocated to this node, cluster setting [']
  pattern: too many shards \[\d+\] allocated to this node
  meaning: A node has reached an index's limit of shards per node.
  advice: Raise `total_shards_per_node`, or set it to `null`. It must leave space for all replicas while a node is down.
  examples:
  - 'explanation" : "too many shards [2] allocated to this node for index [logs], index setting [index.routing.allocation.total_shards_per_node=2'
- id: es.allocation_disabled
  contains: [allocations are allowed due to, allocations are forbidden due to]
  meaning: Shard allocation is disabled.
  advice: >-
    An upgrade or restart in progress enables it again. Otherwise run `PUT _cluster/settings` with
    `cluster.routing.allocation.enable: null` (for an index, `index.routing.allocation.enable`).
  examples:
  - 'explanation" : "no allocations are allowed due to cluster setting [cluster.routing.allocation.enable=none'
- id: es.node_above_low_watermark
  contains: [the node is above the low watermark, the node is above the high watermark, bring the node above the]
  meaning: The disks are too full for another replica.
  advice: >-
    See ES_DISK. Add disks or nodes, or delete unneeded indices. {LOST}. The replicas are then allocated automatically.
  examples:
  - 'explanation" : "the node is above the low watermark cluster setting [cluster.routing.allocation.disk.watermark.low=85%], using more disk space than the maximum allowed [85.0%], actual free: [11.1%'
- id: es.no_shared_cache
  contains: [shards of partially mounted indices cannot be allocated]
  meaning: No node has a shared cache for partially mounted indices.
  advice: >-
    Add a node with only the `data_frozen` role. On a frozen node with other roles, set
    `xpack.searchable.snapshot.shared_cache.size`, and restart it. Since Elasticsearch 8, a node without that role does
    not start with this setting.
  examples:
  - 'explanation" : "node setting [xpack.searchable.snapshot.shared_cache.size] is set to zero, so shards of partially mounted indices cannot be allocated to this node'
- id: es.failed_build_synonyms
  contains: [failed to build synonyms, Invalid synonym rule at line]
  meaning: A synonym rule of an index is invalid.
  advice: >-
    Correct the rule from the next line (in a file, on all nodes), then run `bdops es reroute retry-failed`. `lenient:
    true` in the filter skips invalid rules.
  examples:
  - "java.lang.IllegalArgumentException: failed to build synonyms\nCaused by: java.text.ParseException: Invalid synonym rule at line 109"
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
  examples:
  - "[2026-07-28T10:00:00,001][WARN ][o.e.c.r.a.AllocationService] [n0] failing shard [FailedShard[routingEntry=[old][0], node[b], relocating [a], [P], recovery_source[peer recovery], s[INITIALIZING]\norg.elasticsearch.indices.recovery.RecoveryFailedException: [old][0]: Recovery failed from {a} into {b}\nCaused by: org.elasticsearch.SnapshotMissingException: [repo:snap-1] is missing"
- id: es.failed_create_index
  contains: ['] failed to create index']
  pattern: WARN.*\] failed to create index{DEEPEST}
  meaning: An index cannot be opened on a node.
  advice: >-
    The node usually lacks a plugin (`GET _cat/plugins?v`) or a file that the others have. Fix that, then run `bdops es
    reroute retry-failed`.
  examples:
  - "[2020-03-02T10:00:00,000][WARN ][o.e.i.c.IndicesClusterStateService] [n1] [logs/x] failed to create index\njava.lang.IllegalStateException: nothing to see"
- id: es.no_eligible_node
  contains: [allocation is not permitted to any of the nodes, index has a preference for tiers]
  meaning: The allocation rules leave no node for a shard.
  advice: >-
    `bdops es why INDEX` shows the rule for each node. For a missing tier (`data_hot`, `data_warm`), add the role to a
    node, or change `index.routing.allocation.include._tier_preference`.
  source: https://github.com/elastic/elasticsearch/issues/66679
  examples:
  - allocate_explanation":"cannot allocate because allocation is not permitted to any of the nodes
- id: es.recovery_failed
  contains: [RecoveryFailedException, recovery/]
  pattern: (?:Recovery failed from|RecoveryFailedException){THROWN}(?P<cause>(?:ReceiveTimeoutTransport|NodeDisconnected|NodeNotConnected|ConnectTransport)Exception.*recovery/)
  meaning: A shard recovery failed because the two nodes lost their connection.
  advice: >-
    Check the named node's load, disk, heap and network. Reset a raised
    `cluster.routing.allocation.node_concurrent_recoveries` to 2. Then run `bdops es reroute retry-failed`.
  source: https://github.com/elastic/elasticsearch/issues/26293
  examples:
  - "org.elasticsearch.indices.recovery.RecoveryFailedException: [t][143]: Recovery failed from {n2} into {n3}\nCaused by: org.elasticsearch.transport.ReceiveTimeoutTransportException: [n3][internal:index/shard/recovery/prepare_translog] request_id [1] timed out after [900000ms]"

# Problems of a node that serves requests, most severe first.
running:
- include: os.conntrack_full
  examples:
  - '[Wed Feb 20 16:38:36 2019] nf_conntrack: table full, dropping packet'
- include: jvm.full_gc
  examples:
  - "[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms"
- id: es.ransom_index
  contains: ['] creating index, cause [']
  pattern: \[(?:read_+me\w*|please_?read|how_to_(?:recover|restore)\w*|[\w.-]+-meow)\] creating index
  meaning: An attacker deletes indices and leaves a ransom note.
  advice: >-
    Close port 9200 to the outside immediately, and enable authentication. Do not pay, because the attacker keeps no
    data. Inspect the snapshot repository, then restore from it.
  source: https://github.com/Graylog2/graylog2-server/issues/3393
  examples:
  - '[2017-01-17T22:41:30,100][INFO ][o.e.c.m.MetaDataCreateIndexService] [n1] [please_read] creating index, cause [auto(bulk api)], templates [], shards [5]/[1], mappings []'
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
  examples:
  - '[WARN ][o.e.d.z.ZenDiscovery] [n1] received a cluster state from a different master than the current one, rejecting (received {n2}, current {n1})'
- id: es.minimum_master_nodes
  contains: [minimum_master_nodes]
  pattern: minimum_master_nodes\S* is too low
  meaning: '`discovery.zen.minimum_master_nodes` is too low to prevent a split brain.'
  advice: >-
    Set it to a majority (2 of 3) with `PUT _cluster/settings` and in elasticsearch.yml. With only two masters, add a
    third, or the loss of one stops the cluster. Elasticsearch 7 and later manage this themselves.
  examples:
  - '[2017-08-07T16:58:52,628][WARN ][o.e.d.z.ElectMasterService] [a] value for setting "discovery.zen.minimum_master_nodes" is too low. This can result in data loss! Please set it to at least a quorum of master-eligible nodes (current value: [-1], total number of'
- id: es.deposed
  contains: [cluster-manager for term, master for term, failed to commit cluster state version]
  pattern: no longer (?:master|cluster-manager) for term|failed to commit cluster state version
  min_count: 5
  meaning: Masters are elected, but lose their followers before they can publish.
  advice: >-
    Look for slow disks (`writing cluster state took`), GC pauses and network delays. With very many indices
    (ES_SHARD_LIMIT), set `cluster.election.initial_timeout: 2s` on each master, and restart them one at a time with
    their disks. Three masters are enough, but do not remove one while none is elected.
  source: https://github.com/opensearch-project/OpenSearch/issues/11685
  examples:
  - 'org.opensearch.cluster.coordination.FailedToCommitClusterStateException: node is no longer cluster-manager for term 12 while handling publication'
- id: es.flood_stage_disk_watermark
  contains: [flood stage disk watermark, 'flood-stage watermark [']
  pattern: flood.stage (?:disk )?watermark \[.*exceeded on
  meaning: A disk is nearly full, so its indices reject writes.
  advice: >-
    Add disks or nodes, or delete unneeded indices (`DELETE /INDEX`). {LOST}. {KEEP}. The block is removed
    automatically; before Elasticsearch 7.4, run `PUT _all/_settings` with `index.blocks.read_only_allow_delete: null`.
  examples:
  - '[2017-08-14T09:29:37,167][WARN ][o.e.c.r.a.DiskThresholdMonitor] [Lq-N3tZ] flood stage disk watermark [95%] exceeded on [Lq-N3tZ8QY6B648xAA8H0g][Lq-N3tZ][/data/nodes/0] free: 11.1gb[9.9%], all indices on this node will marked read-only'
- id: es.high_disk_watermark
  contains: ['high disk watermark [', insufficient disk space available to execute them]
  meaning: A disk is above the high watermark, so shards are moved off it.
  advice: See ES_DISK. Add disks or nodes, or delete unneeded indices, before the flood stage stops writes. {LOST}.
  source: https://github.com/StamusNetworks/Clear-NDR-ISO/issues/205
  examples:
  - '[WARN ][o.e.c.r.a.DiskThresholdMonitor] [68] high disk watermark [90%] exceeded on [68][68][/var/lib/elasticsearch/nodes/0] free: 1.7gb[9%], shards will be relocated away from this node'
- id: es.corrupted_in_transit
  contains: [local checksum OK]
  meaning: A shard file was corrupted on its way to another node.
  advice: >-
    The source copy is intact. Check the named node's memory (`dmesg -T`, a memory test), disk and network card.
    Meanwhile, `bdops es drain NODE` keeps shards off it.
  examples:
  - '[WARN ][o.e.i.r.RecoverySourceHandler] [n1] [logs][0] Remote file corruption on node {n2}{a}, recovering name [_1.cfs], length [100]. local checksum OK'
- id: es.loading_dictionary
  contains: [exception while loading dictionary]
  pattern: exception while loading dictionary{DEEPEST}
  meaning: A Hunspell dictionary cannot be loaded.
  advice: >-
    Each node needs the same `.aff` and `.dic` files in `config/hunspell/LANGUAGE`, readable by the service's user. Then
    restart the nodes one at a time.
  examples:
  - "[ERROR][o.e.i.a.HunspellService] [n1] exception while loading dictionary en_US\njava.nio.file.NoSuchFileException: /etc/elasticsearch/hunspell/en_US"
- id: es.resize_source_missing
  contains: [failed to create shard, not all required shards of index]
  pattern: failed to create shard.*(?:IndexNotFound|no such index)|not all required shards of index
  meaning: A shrink, split or clone cannot find its source on the node.
  advice: >-
    Keep the source index, because without it only a snapshot has the data. For a shrink, set its
    `index.routing.allocation.require._name` to one node, and wait until that node has every shard. Then run `bdops es
    reroute retry-failed`.
  examples:
  - '[WARN ][o.e.c.r.a.AllocationService] [node1] failing shard [failed shard on node [id-node1]: failed to create shard, failure IndexNotFoundException[no such index [records]]]'
- id: es.restore_failed
  contains: [RestoreFailedException, failed to restore snapshot]
  meaning: A shard could not be restored from a snapshot.
  advice: >-
    For `NoSuchFile`, run `POST _snapshot/REPOSITORY/_verify`. For `Corrupt`, use an older snapshot. For
    `FileAlreadyExists`, read that node's first failure. After five attempts, delete and restore the index again only if
    nobody has written to it; otherwise restore it under another name. Without a good snapshot, keep it for its other
    shards. For a mounted index, delete nothing, and run `bdops es reroute retry-failed`.
  source: https://github.com/opensearch-project/OpenSearch/issues/12254
  examples:
  - '[WARN ][o.e.c.a.s.ShardStateAction] IndexShardRestoreFailedException[x]'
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
  source: https://github.com/elastic/elasticsearch/issues/20854
  examples:
  - 'NoSuchFileException: /data/nodes/0/indices/x/3/translog/translog.ckp'
- include: os.disk_failed
  also_contains: [Structure needs cleaning, Remote I/O error]
  advice: >-
    Identify the disk with `dmesg -T`, and keep it. If ES_STATUS is not red, run `bdops es drain NODE`, and replace the
    disk when it has no shards left.
  source: https://github.com/elastic/elasticsearch/issues/18279
  examples:
  - '[2016-10-22 00:00:04,017][WARN ][cluster.action.shard] [n] [l][0] received shard failed, failure [file_system_exception: /sdd1/nodes/0/indices/l/0/_state: Input/output error]'
- include: os.system_file_limit
  examples:
  - 'java.nio.file.FileSystemException: /data/0/_2vr.fdx: Too many open files in system'
- include: os.too_many_open_files
  advice: No data is lost. {INCLUDED} Too many small shards also cause this (ES_SHARD_LIMIT).
  examples:
  - 'java.io.IOException: Too many open files'
- id: es.knn_vector_fields_rejected_circuit_breaker
  contains: [knn vector fields is rejected as circuit breaker triggered]
  meaning: Documents with vectors are rejected because a node's k-NN memory is full.
  advice: >-
    Find the node with `GET _plugins/_knn/stats`, and see ES_READ_ONLY_BLOCK. Clients must resend the rejected
    documents.
  source: https://github.com/opensearch-project/k-NN/issues/1424
  examples:
  - 'MapperParsingException[failed to parse field [passageVector] of type [knn_vector] in document with id ''a''. Preview of field''s value: ''[1.2, ...]'']; nested: IllegalStateException[Indexing knn vector fields is rejected as circuit breaker triggered. Check'
# The request needs less than 10 MB, and no other request holds 100 MB.
- id: es.parent_breaker_heap_full
  contains: ['Data too large, data for']
  pattern: 'Data too large, data for(?!.*\brequest=\d{9}).*new bytes reserved: \[\d{1,7}/'
  min_count: 3
  meaning: The heap is full, so the circuit breaker rejects even small requests.
  advice: >-
    See ES_HEAP and ES_SHARD_LIMIT. The node needs fewer shards or more heap (half of the memory, at most 30 GiB); until
    then, recoveries fail too. Do not raise `indices.breaker.*`, which would lead to an OutOfMemoryError.
  source: https://github.com/openfoodfacts/openfoodfacts-infrastructure/issues/130
  examples:
  - 'org.elasticsearch.common.breaker.CircuitBreakingException: [parent] Data too large, data for [<http_request>] would be [1022127656/974.7mb], which is larger than the limit of [1020054732/972.7mb], real usage: [1022127656/974.7mb], new bytes reserved: [0/0b],'
- id: es.circuit_breaker
  contains: ['Data too large, data for', would be larger than configured breaker]
  min_count: 3
  meaning: The circuit breaker rejects requests that would fill the heap.
  advice: >-
    Look for large aggregations and bulk requests above 15 MB. ES_HEAP shows the nodes. Do not raise
    `indices.breaker.*`, which would lead to an OutOfMemoryError.
  examples:
  - '[2020-05-01T17:01:03,243][WARN ][o.e.i.b.fielddata] [fielddata] New used memory 12778206644 [11.9gb] for data of [_uid] would be larger than configured breaker: 12759701913 [11.8gb], breaking'
- id: es.environment_not_locked
  contains: [environment is not locked, changed by an external force]
  meaning: Files under `path.data` were deleted or changed while the node was running.
  advice: >-
    It accepts no new shards until it is restarted. Find the cleanup, backup or second container that did it, then run
    `bdops es restart NODE`, which first checks for other copies. {SHARED_DISK}.
  source: https://github.com/rancher/catalog-dockerfiles/issues/56
  examples:
  - 'WARN received shard failed: AlreadyClosedException[Underlying file changed by an external force, (path=/data/0/index/write.lock)]'
- id: es.gc_old
  contains: ['[gc][old][']
  pattern: WARN.*\[gc\]\[old\]\[.*duration \[
  meaning: The node paused for a long garbage collection, and may have left the cluster.
  advice: '{SMALL_HEAP}.'
  source: https://github.com/elastic/elasticsearch/issues/10604
  examples:
  - '[2015-04-15 10:22:31,203][WARN ][monitor.jvm              ] [node-2] [gc][old][18216][301] duration [41.2s], collections [1]/[41.9s], total [41.2s]/[1.3h], memory [3.9gb]->[3.8gb]/[3.9gb]'
- id: es.gc_overhead
  contains: ['overhead, spent [', '[gc][young][', attempting to trigger G1GC due to high heap usage]
  pattern: WARN.*(?:overhead, spent \[|\[gc\]\[young\]\[.*duration \[)|attempting to trigger G1GC due
  min_count: 5
  meaning: The node spends much of its time in garbage collection.
  advice: '{SMALL_HEAP}.'
  examples:
  - '[WARN ][o.e.i.b.HierarchyCircuitBreakerService] [data-hot-07] attempting to trigger G1GC due to high heap usage [16534298624]'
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
  examples:
  - '[WARN ][o.e.i.m.MapperService] [n1] [logs] failed to apply mappings'
- id: es.high_resource_consumption
  contains: [due to high resource consumption, AdmissionController limit reached]
  pattern: (?<!\[monitor_only mode\] )cancelling task \[.*due to high resource consumption|AdmissionController limit reached
  min_count: 3
  meaning: OpenSearch cancels searches and rejects requests that use too much of a node.
  advice: >-
    Keep this protection enabled. Find the expensive searches, and see ES_HEAP and ES_HOT_SPOT. Clients should retry
    after a 429.
  examples:
  - '[WARN ][o.o.s.b.SearchBackpressureService] [n1] [enforced mode] cancelling task [123] due to high resource consumption [cpu usage exceeded [15s >= 15s]]'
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
  source: https://github.com/molgenis/molgenis/issues/3980
  examples:
  - WARN  org.elasticsearch.bootstrap - JNA not found. native methods will be disabled.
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
  examples:
  - '[INFO ][logstash.outputs.elasticsearch] retrying failed action with response code: 429 ({"type"=>"es_rejected_execution_exception", "reason"=>"rejected execution of coordinating operation [coordinating_and_primary_bytes=0, replica_bytes=0, all_bytes=0,'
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
  source: https://github.com/elastic/elasticsearch/issues/103951
  examples:
  - rejected execution of TimedRunnable@790ac6ff on EsThreadPoolExecutor[search, queue capacity = 1000, min
- id: es.queue_full
  contains: [queue capacity =, '(queue capacity ']
  pattern: '[Rr]ejected.*queue capacity (?:=|\d)'
  min_count: 3
  meaning: The node rejects requests because a queue is full.
  advice: >-
    ES_QUEUES shows which. Clients should send fewer and larger bulk requests, and retry after a 429. A longer queue
    does not help.
  source: https://github.com/elastic/elasticsearch/issues/103951
  examples:
  - rejected execution of TimedRunnable@790ac6ff on EsThreadPoolExecutor[name = search/write, queue capacity = 1000, min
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
  examples:
  - '[2021-11-18T08:11:46,604][WARN ][o.e.c.c.LagDetector      ] [master1] node [{data1}{yY5z9CTVSRuLqpbpRIdsBw}] is lagging at cluster state version [869090], although publication of cluster state version [869091] completed [1.5m] ago'
- id: es.document_limit
  contains: [umber of documents in the index can]
  pattern: umber of documents in the index can(?:not|'t) exceed
  meaning: A shard has reached the maximum number of documents.
  advice: >-
    Write to a new index (`POST ALIAS/_rollover`) with more shards, and let a policy roll over at 50 GB. Deleted and
    nested documents count too, so `POST INDEX/_forcemerge?only_expunge_deletes=true` frees some.
  source: https://github.com/elastic/elasticsearch/pull/110449
  examples:
  - 'Caused by: java.lang.IllegalArgumentException: number of documents in the index cannot exceed 2147483519'
- id: es.memory_lock_failed
  contains: [Unable to lock JVM Memory]
  meaning: The node could not lock its memory, so the host may swap it out.
  advice: >-
    If `free -m` shows more memory free than swap in use, disable swap (`swapoff -a`, and in /etc/fstab). Alternatively
    add `[Service]` and `LimitMEMLOCK=infinity` with `systemctl edit`.
  examples:
  - '[WARN ][o.e.b.JNANatives] [n] Unable to lock JVM Memory: error=12, reason=Cannot allocate memory'
- id: es.index_writer_closed
  contains: [this IndexWriter is closed, already closed by tragic event]
  meaning: A shard closed itself after an unrecoverable error.
  advice: >-
    The preceding error or `Caused by` shows a full or failing disk, or too little memory. Fix it, then run `bdops es
    reroute retry-failed`.
  examples:
  - 'org.apache.lucene.store.AlreadyClosedException: this IndexWriter is closed'
- id: es.failed_write_global_state
  contains:
  - failed to write global state
  - failed to write index state
  - Exception occurred when storing new meta data
  - cannot write incremental state
  pattern: (?:failed to write (?:global|index) state|Exception occurred when storing new meta data|cannot write incremental state){DEEPEST}
  meaning: The node cannot write the cluster state to disk.
  advice: Check `df -h`, `df -i`, `dmesg -T` and the owner of `path.data`. {KEEP}.
  examples:
  - "[2020-03-02T10:00:00,000][WARN ][o.e.g.MetaStateService] [n1] [_global]: failed to write global state\njava.io.IOException: Operation not permitted"
- id: es.remote_store_upload_failed
  contains: [Exception while uploading new segments to the remote segment store]
  pattern: Exception while uploading new segments to the remote segment store{DEEPEST}
  min_count: 3
  meaning: OpenSearch cannot upload segments to the remote store.
  advice: >-
    `GET _remotestore/stats/INDEX` shows the lag. Check the store, and that all nodes can reach it, because writes are
    eventually rejected.
  examples:
  - "[2023-05-02T08:00:44,571][WARN ][o.o.i.s.RemoteStoreRefreshListener] [node-1] Exception while uploading new segments to the remote segment store\njava.io.IOException: Unable to upload object"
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
  source: https://github.com/opensearch-project/cross-cluster-replication/issues/1466
  examples:
  - ERROR Encountered exception while auto-pausing test-1
- id: es.replication_task_left_over
  contains: ['{replication:index:']
  pattern: \{replication:index:[^}]*\} already exist
  meaning: An earlier cross-cluster replication of the index has left state behind.
  advice: >-
    Run `POST _plugins/_replication/INDEX/_stop` with `{}`, and start the replication again. Delete an existing index of
    that name only if the other cluster has all its data.
  source: https://github.com/opensearch-project/cross-cluster-replication/issues/840
  examples:
  - '[2023-05-19T12:31:52,987][ERROR][o.o.r.a.i.TransportReplicateIndexClusterManagerNodeAction] [log-01b] Failed to trigger replication for site-a-38 - ResourceAlreadyExistsException[task with id {replication:index:site-a-38} already exist]'
- id: es.remote_cluster_key_rejected
  contains:
  - sure you have configured remote cluster credentials
  - expected API key type of [cross_cluster]
  - requires channel profile to be [_remote_cluster]
  meaning: A remote cluster rejects this cluster's API key.
  advice: >-
    Create a key there (`POST _security/cross_cluster/api_key`). On each local node, run `elasticsearch-keystore add
    cluster.remote.NAME.credentials`, then `POST _nodes/reload_secure_settings`. The remote port is 9443, not 9300.
  examples:
  - 'Caused by: java.lang.IllegalArgumentException: remote cluster handshake action requires channel profile to be [_remote_cluster], but got [default]'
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
  examples:
  - "[ERROR][o.e.x.w.WatcherService] [n1] error reloading watcher\njava.lang.IllegalStateException: not all required shards have been refreshed"
- id: es.error_processing_operator_settings
  contains: [Error processing operator settings, Error processing state change request for]
  pattern: (?:Error processing operator settings|Error processing state change request for){DEEPEST}
  meaning: The settings in `operator/settings.json` are rejected.
  advice: >-
    The previous settings stay in effect. If ECK writes the file, `kubectl describe stackconfigpolicy` shows the cause.
  examples:
  - "[ERROR][o.e.r.s.FileSettingsService] [n1] Error processing operator settings json file\njava.lang.IllegalStateException: Error processing state change request for file_settings, errors: a"
- id: es.failed_execute_watch
  contains: ['failed to execute watch [', 'failed to execute action [', '] input for watch [']
  pattern: failed to execute (?:(?:watch|action) \[|\[\w+\] input for watch){DEEPEST}
  meaning: A watch failed.
  advice: >-
    For email, run `elasticsearch-keystore add xpack.notification.email.account.NAME.smtp.secure_password` (Google needs
    an app password) and `POST _nodes/reload_secure_settings`. `GET .watcher-history*/_search` has details.
  examples:
  - "[2019-07-09T10:00:00,000][ERROR][o.e.x.w.a.e.ExecutableEmailAction] [n1] failed to execute action [cpu/send_email]\njavax.mail.MessagingException: failed to send email with subject [CPU] via account [work]"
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
  examples:
  - '[2026-07-23T17:17:04,360][ERROR][o.o.a.MonitorRunnerService] [node-10] Workflow run failed for workflow with id p-f6j58Bx03G3U1BOJld'
- id: es.no_ml_node
  contains:
  - because no suitable nodes were found
  - no ML nodes with sufficient capacity
  - No eligible node found to execute this request
  meaning: No node can run a machine learning job.
  advice: >-
    Add a node with the `ml` role and enough memory, or lower the job's `model_memory_limit`. In OpenSearch,
    `plugins.ml_commons.only_run_on_ml_node: false` allows data nodes, at the cost of their memory.
  examples:
  - 'org.opensearch.ml.common.exception.MLResourceNotFoundException: No eligible node found to execute this request. It''s best practice to provision ML nodes to serve your models.'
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
  examples:
  - 'org.opensearch.ml.common.exception.MLException: Failed to deploy model w1BJEpMBbOORGaoAR7h5'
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
  examples:
  - '[ERROR][o.o.i.s.u.NotificationUtils] [n1] Failed to send snapshot management failure notification for [daily]'
- id: es.process_stopped_unexpectedly
  contains: [process stopped unexpectedly, Failed to connect to autodetect for job, Failed to launch autodetect for job]
  meaning: A machine learning job's process exited.
  advice: >-
    Look for an out-of-memory kill with `dmesg -T | grep -i kill`. Run `POST
    _ml/anomaly_detectors/JOB/_close?force=true`, and reopen the job and its datafeed. What it learned since its last
    model snapshot is lost.
  examples:
  - 'org.elasticsearch.ElasticsearchException: Failed to connect to autodetect for job rates'
- id: es.status_changed_hard_limit
  contains: [status changed to hard_limit]
  meaning: A machine learning job has reached its memory limit, and skips data.
  advice: >-
    Close it, raise `model_memory_limit` (`POST _ml/anomaly_detectors/JOB/_update`), and reopen it. Remove
    high-cardinality fields from the job.
  examples:
  - '[WARN ][o.e.x.m.j.p.a.o.AutodetectResultProcessor] [n1] [rates] Job memory status changed to hard_limit at 2021-03-02; adjust the analysis_limits.model_memory_limit setting'
- id: es.memory_circuit_breaker_open
  contains: [Memory Circuit Breaker is open, Disk Circuit Breaker is open, Native Memory Circuit Breaker]
  meaning: OpenSearch runs no models, because a node is short of memory or disk.
  advice: >-
    It needs 15% of the heap and 5 GB of disk free (ES_HEAP, ES_DISK). Undeploy unused models (`POST
    _plugins/_ml/models/ID/_undeploy`), or add dedicated `ml` nodes.
  source: https://github.com/opensearch-project/ml-commons/issues/2465
  examples:
  - 'org.opensearch.ml.common.exception.MLLimitExceededException: Memory Circuit Breaker is open, please check your resources!'
- id: es.enrich_coordination_queue_capacity
  contains: [enrich coordination queue at capacity]
  meaning: Documents are rejected because the `enrich` queue is full.
  advice: >-
    Check `GET _enrich/_stats`, and make clients send less and retry. More `ingest` nodes or a higher
    `enrich.coordinator_proxy.queue_capacity` help.
  examples:
  - 'EsRejectedExecutionException: Could not perform enrichment, enrich coordination queue at capacity [1024/1024]'
- id: es.replica_write_failed
  contains: ['] on replica [']
  pattern: failed to perform \S+ on replica{DEEPEST}
  meaning: A replica missed a write, and is being rebuilt.
  advice: >-
    This is transient if the named node was restarting. Otherwise check its disk and heap, and whether it left the
    cluster.
  examples:
  - "[WARN ][o.e.a.b.TransportShardBulkAction] [n1] [[logs][0]] failed to perform indices:data/write/bulk[s] on replica [logs][0], node[y], [R], s[STARTED]\nCaused by: java.lang.IllegalStateException: odd"
- id: es.auto_follow_failed
  contains: [fetching cluster state for auto follow pattern, Failed to assign auto follow task]
  pattern: (?:fetching cluster state for auto follow pattern|Failed to assign auto follow task){DEEPEST}
  meaning: Auto-follow cannot read the remote cluster's state.
  advice: >-
    Check `GET _remote/info`, and the remote permissions of the pattern's creator. See `GET _ccr/stats` (OpenSearch:
    `GET _plugins/_replication/autofollow_stats`).
  examples:
  - '[ERROR][o.e.x.c.a.AutoFollowCoordinator] [n1] failure occurred while fetching cluster state for auto follow pattern [logs]'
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
  examples:
  - '[2026-07-23T17:17:04,354][ERROR][o.o.a.c.l.LockService    ] [node-10] Failed to update config index schema'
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
  examples:
  - "[WARN ][o.e.i.s.IndexShard] [n1] [logs][0] failed to flush shard on inactive\norg.elasticsearch.index.engine.FlushFailedEngineException: Flush failed"
- id: es.recovering_closed
  contains: [recovering as closed]
  pattern: failed - recovering as closed{DEEPEST}
  meaning: An index could not be opened at startup, and is now closed.
  advice: >-
    Its data is intact. The cause is usually a missing plugin or an unsupported mapping. Fix it, then run `POST
    INDEX/_open`.
  examples:
  - '[2017-02-28T10:04:11,039][WARN ][o.e.g.Gateway] [n1] recovering index [access-2017.02.28/9vjP] failed - recovering as closed'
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
  examples:
  - '[ERROR][o.e.x.c.t.IndexTemplateRegistry] [n1] error adding index template [logs] from [/logs.json] for [stack]'
# Every stop logs this too, but not as an error.
- id: es.native_controller_process_stopped
  contains: [Native controller process has stopped]
  pattern: ERROR.*Native controller process has stopped
  meaning: The machine learning controller process has exited.
  advice: >-
    Look for an out-of-memory kill with `dmesg -T | grep -i kill`. Only machine learning is affected, and it resumes
    after `bdops es restart NODE`.
  examples:
  - '[ERROR][o.e.x.m.p.NativeController] [n] Native controller process has stopped - no new native processes can be started'
- id: es.log_file_not_writable
  contains:
  - 'ERROR Unable to create file '
  - unable to create manager for [
  - Null object returned for RollingFile
  - Could not define attribute view on path
  meaning: The node cannot write its log file.
  advice: Run `chown -R` on the log directory for the service's user, and check `df -h`.
  source: https://github.com/wazuh/wazuh-dashboard-plugins/issues/162
  examples:
  - 'elasticsearch[3085]: 2018-02-02 09:36:37,204 main ERROR Null object returned for RollingFile in Appenders.'
- id: es.follower_failed
  contains: [shard follow task encounter non-retryable error]
  pattern: shard follow task encounter non-retryable error{DEEPEST}
  meaning: A follower index has stopped replicating.
  advice: >-
    Fix the cause in the line, then run `POST INDEX/_ccr/pause_follow` and `POST INDEX/_ccr/resume_follow`. `GET
    _ccr/stats` shows other followers.
  source: https://github.com/elastic/elasticsearch/pull/92522
  examples:
  - "[2022-10-09T12:09:14,066][WARN ][o.e.x.c.a.ShardFollowNodeTask] [f0] shard follow task encounter non-retryable error\njava.lang.IllegalStateException: Unable to open any connections to remote cluster [leader]"
- id: es.cluster_name_mismatch_expected
  contains: [cluster name mismatch expected]
  meaning: The seeds of a remote cluster belong to two different clusters.
  advice: Correct `cluster.remote.NAME.seeds`.
  examples:
  - '[WARN ][o.e.t.RemoteClusterConnection] [n1] seed node {a} cluster name mismatch expected  cluster name Cluster [b]'
- id: es.unicast_hosts_txt
  contains: [unicast_hosts.txt]
  pattern: failed to read file \[.*unicast_hosts\.txt
  meaning: The seed hosts file cannot be read.
  advice: >-
    Make it readable by the service's user, with one address per line. Check the operator or plugin that writes it.
  examples:
  - '[WARN ][o.e.d.z.FileBasedUnicastHostsProvider] [n1] failed to read file [/etc/elasticsearch/unicast_hosts.txt]'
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
  examples:
  - '[WARN ][o.e.t.RemoteClusterService] [n1] failed to connect to remote clusters within 30s'
- id: es.transport_disconnected
  contains: [transport disconnected, 'reason: disconnected']
  pattern: 'node[_-](?:failed|left).*(?:transport disconnected|reason: disconnected)'
  min_count: 3
  meaning: A node left the cluster because its connection closed.
  advice: >-
    This is transient if it was restarted. Otherwise check its log and `dmesg -T` for a kill, and the network for a
    firewall that drops idle connections. If it joins and leaves every few seconds, stop it for a minute; OpenSearch
    2.18 fixes that race.
  source: https://github.com/itzg/docker-minecraft-server/issues/165
  examples:
  - '[2017-06-29T04:00:36,654][INFO ][o.e.c.s.ClusterService] [v] removed {{P}}, reason: zen-disco-node-failed({l}{192.0.2.1:9300}), reason(transport disconnected)[{l} transport disconnected]'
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
  examples:
  - '[2021-04-15T10:26:02,811][INFO ][o.e.c.c.LeaderChecker    ] [d2] [3] consecutive checks of the master node [{m1}{a}{b}] were unsuccessful ([0] rejected, [3] timed out), restarting discovery'
- id: es.failed_process_cluster_event
  contains: [failed to process cluster event (, pending task queue has been nonempty for]
  min_count: 3
  meaning: The master did not process a cluster state change in time.
  advice: ES_PENDING_TASKS shows what fills its queue, and whether one change hangs.
  source: https://github.com/elastic/elasticsearch/issues/17744
  examples:
  - ProcessClusterEventTimeoutException[failed to process cluster event (delete-index [.kibana]) within 30s]
- id: es.connection_pool_shut_down
  contains: [Connection pool shut down]
  pattern: (?:AmazonClientException|amazon_client_exception|SdkClientException).*Connection pool shut down
  meaning: The node's S3 client has shut down, so it cannot reach its repositories.
  advice: >-
    Some versions do this with service account roles (IRSA). Run `bdops es restart NODE`, and upgrade if it recurs.
  source: https://github.com/elastic/elasticsearch/issues/124875
  examples:
  - "org.elasticsearch.repositories.RepositoryVerificationException: [s3] path  is not accessible on master node\nCaused by: java.io.IOException: Unable to upload object [tests-a/master.dat] using a single upload\nCaused by: com.amazonaws.AmazonClientException: java.lang.IllegalStateException: Connection pool shut down"
- id: es.lock_already_held
  contains: ['lock already held for [']
  pattern: lock already held for \[[^\]]*\] with age \[\d{7,}ms\]
  min_count: 3
  meaning: A node cannot close an old shard copy, and so cannot reopen it.
  advice: >-
    Only a restart helps. Run `bdops es restart NODE`, which first checks for other copies, then `bdops es reroute
    retry-failed`. Do not delete files.
  examples:
  - 'Caused by: org.elasticsearch.env.ShardLockObtainFailedException: [a][3]: obtaining shard lock for [starting shard] timed out after [5000ms], lock already held for [closing shard] with age [86400000ms]'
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
  source: https://github.com/elastic/elasticsearch/issues/23939
  examples:
  - "failed to create shard\njava.io.IOException: failed to obtain in-memory shard lock"
- id: es.shard_limit_reached
  contains: ['this action would add [']
  pattern: this action would add \[.*shards open
  meaning: The cluster has reached its shard limit, and creates no new indices.
  advice: >-
    See ES_SHARD_LIMIT. Shrink old indices or delete unneeded ones, and let new ones grow larger. {LOST}. As a stopgap,
    raise `cluster.max_shards_per_node` slightly with `PUT _cluster/settings`.
  examples:
  - this action would add [2] total shards, but this cluster currently has [1000]/[1000] maximum shards open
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
  source: https://github.com/elastisys/compliantkubernetes-apps/issues/750
  examples:
  - 'Exception: RequestError(400, u''snapshot_in_progress_exception'', u''Cannot delete indices that are being snapshotted: [[other-000201/wU2O]]. Try again after snapshot finishes or cancel the currently running snapshot.'')'
- id: es.concurrent_snapshot_execution
  contains:
  - ConcurrentSnapshotExecutionException
  - concurrent_snapshot_execution_exception
  - because a snapshot is in state
  meaning: A snapshot operation is rejected because another one is running.
  advice: >-
    Try again later, and avoid overlapping schedules. `GET _cluster/state?filter_path=snapshot*,restore` shows the
    operation. If it hangs for hours, see ES_SNAPSHOT_RUNNING.
  source: https://github.com/elastic/curator/issues/1491
  examples:
  - '2019-12-04 00:25:11,002 ERROR     Failed to complete action: delete_snapshots.  <class ''curator.exceptions.FailedExecution''>: Unable to delete snapshot(s) because a snapshot is in state "IN_PROGRESS"'
- id: es.auto_import_cluster_state
  contains: [auto import to cluster state]
  meaning: The cluster is importing a dangling index from the node's disk.
  advice: >-
    If the index was deleted while this node was down, delete it again. If the masters lost their disks, keep it,
    because it may be the only remaining data.
  source: https://github.com/elastic/elasticsearch/issues/10073
  examples:
  - '[2018-10-23T14:19:08,407][INFO ][o.e.g.DanglingIndicesState] [m] [[logs/3ne4]] dangling index exists on local file system, but not in cluster metadata, auto import to cluster state'
- id: es.imported_dangling_index
  contains: [be imported as a dangling index, 'dangled index [']
  meaning: The node has a dangling index whose name is already in use.
  advice: >-
    This is harmless if the index was deleted and recreated. If the masters lost their disks or two clusters were
    merged, it may be the only remaining data. {KEEP}, and see `GET _dangling` (since 7.9).
  source: https://github.com/elastic/elasticsearch/issues/17435
  examples:
  - '[2016-03-30 22:51:39,322][WARN ][gateway] [n] [[i/CetR0D]] can not be imported as a dangling index, as index with same name already exists in cluster metadata'
# 6.8 and 7.6.2 can miscount scrolls (`SearchService.openScrollContexts`), and no statistic shows that counter.
- id: es.too_many_scroll_contexts
  contains: ['Trying to create too many ']
  pattern: Trying to create too many (?:scroll|search|PIT)
  meaning: The node has reached its limit of open search contexts.
  advice: >-
    Find the program that does not close its scrolls (ES_SEARCH_CONTEXTS). If few are open, restart the node and
    upgrade, because versions before 7.7 can miscount them.
  source: https://github.com/elastic/elasticsearch/issues/56202
  examples:
  - 'Trying to create too many scroll contexts. Must be less than or equal to: [5000000].'
- id: es.path_repo_missing
  contains:
  - match any of the locations specified by path.repo
  - start with a repository path specified by
  - repository paths specified by the path
  - the repository location is missing, it should point to
  meaning: A snapshot directory is not listed in `path.repo`.
  advice: Add it to `path.repo` on all data and master nodes, mount the same share there, and run `bdops es restart`.
  examples:
  - '[ERROR][o.e.r.f.FsRepository] [n1] The specified location [/backup] doesn''t start with any  repository paths specified by the path.repo setting: [[]]'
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
  source: https://github.com/ukncsc/lme/issues/108
  examples:
  - '[2021-07-15T11:25:40,932][ERROR][o.e.x.s.a.e.NativeUsersStore] [es01] security index is unavailable. short circuiting retrieval of user [user1]'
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
  source: https://github.com/deviantony/docker-elk/issues/685
  examples:
  - Authentication of [kibana_system] was terminated by realm [reserved] - failed to authenticate user [kibana_system]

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
  source: https://github.com/opensearch-project/OpenSearch/issues/2888
  examples:
  - '[2022-04-13T09:57:21,100][WARN ][o.o.m.f.FsHealthService] [d70] health check of [/data/nodes/0] took [12021ms] which is above the warn threshold of [5s]'
- id: es.now_throttling_indexing
  contains: [now throttling indexing]
  min_count: 3
  meaning: Indexing is throttled because merges cannot keep up.
  advice: >-
    If it persists, check `iostat -x 5`. Set `index.refresh_interval: 30s`, spread more shards over more nodes, or use
    faster disks.
  source: https://github.com/elastic/elasticsearch/issues/17005
  examples:
  - '[2017-06-21T10:00:00,000][INFO ][o.e.i.e.InternalEngine$EngineMergeScheduler] [n] [a][0] now throttling indexing: numMergesInFlight=10, maxNumMerges=9'
- id: es.hung_task_timeout_secs
  contains: [hung_task_timeout_secs, blocked for more than 120 seconds]
  meaning: The host is waiting for a disk that does not respond.
  advice: >-
    `dmesg -T` shows which process waited. Check the underlying storage of a virtual or network disk, or run `smartctl
    -a`.
  source: https://github.com/elastic/elasticsearch/issues/25238
  examples:
  - '[Wed Jun 14 18:03:48 2017] "echo 0 > /proc/sys/kernel/hung_task_timeout_secs" disables this message.'
- id: es.cluster_state_update_slow
  contains: [above the warn threshold of, '], which is over [', '], which exceeds the warn threshold of [']
  pattern: (?:cluster state (?:applier|update) task .*{TOO_LONG}|{TOO_LONG} .*, to |took \[.*, which exceeds the warn threshold of)
  min_count: 3
  meaning: Computing or applying a cluster state update is slow.
  advice: >-
    Very many indices, shards or fields cause this (ES_PENDING_TASKS, ES_SHARD_LIMIT). If only one node is slow, check
    its disk and heap.
  source: https://github.com/elastic/elasticsearch/issues/27194
  examples:
  - '[WARN ][o.e.c.s.ClusterService   ] [x] cluster state update task [zen-disco-receive(from master [master {x}])] took [3.7m] above the warn threshold of 30s'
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
  source: https://github.com/elastic/cloud-on-k8s/issues/5718
  examples:
  - '[2022-05-31T02:49:45,771][WARN ][o.e.c.c.C.CoordinatorPublication] [d1] after [30s] publication of cluster state version [159] is still waiting for {d2}{0I}{tm} [SENT_PUBLISH_REQUEST]'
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
  source: https://github.com/elastic/elasticsearch/issues/66035
  examples:
  - 'org.elasticsearch.index.seqno.RetentionLeaseNotFoundException: retention lease with ID [elasticsearch2/x-following-leader/y] not found'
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
  source: https://mincong.io/2020/09/13/es-index-exceptions/
  examples:
  - 'org.elasticsearch.transport.NodeNotConnectedException: [es-data-2][192.0.2.1:9300] Node not connected'
- id: es.recovery_stalled
  contains: ['no activity after [']
  meaning: A shard recovery made no progress for half an hour.
  advice: >-
    Check both nodes' disks and heap, and look for a firewall that drops idle connections. Then run `bdops es reroute
    retry-failed`.
  source: https://github.com/elastic/elasticsearch/issues/23251
  examples:
  - 'RecoveryFailedException[[code][11]: Recovery failed from {D19}{FYK}{192.0.2.1}{192.0.2.1:9300}{master=false} into {D14}{DBH}{192.0.2.2}{192.0.2.2:9300}{master=false} (no activity after [30m])]; nested: ElasticsearchTimeoutException[no activity after'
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
  source: https://github.com/elastic/elasticsearch/issues/30991
  examples:
  - '[2018-05-30T14:29:16,897][ERROR][o.e.x.m.c.i.IndexRecoveryCollector] [SOMEHOST] collector [index_recovery] timed out when collecting data'
- id: es.transport_handling_slow
  contains: [above the warn threshold of, active but did not make progress in the preceding]
  pattern: active but did not make progress|(?:handling (?:request|inbound transport message)|sending transport message|execution of) \[.*{TOO_LONG}
  min_count: 3
  meaning: The node is too busy to handle incoming messages.
  advice: Check `GET _nodes/hot_threads`, ES_HOT_SPOT and ES_HEAP, and `vmstat 5` for CPU shortage or swapping.
  source: https://github.com/deviantony/docker-elk/issues/781
  examples:
  - '[WARN ][o.e.t.ThreadPool] [n] execution of [ReschedulingRunnable{runnable=org.elasticsearch.watcher.ResourceWatcherService$ResourceMonitor@5007f9ce, interval=5s}] took [5991ms] which is above the warn threshold of [5000ms]'
- id: es.receive_timeout_transport
  contains:
  - ReceiveTimeoutTransportException
  - receive_timeout_transport_exception
  - Received response for a request that has timed out
  - Transport response handler not found of id [
  min_count: 3
  meaning: A node answers too slowly.
  advice: Check the named node's load and disk (ES_HOT_SPOT), heap (ES_HEAP) and network.
  source: https://github.com/elastic/elasticsearch/issues/28763
  examples:
  - 'org.elasticsearch.transport.ReceiveTimeoutTransportException: [n3][192.0.2.1:9300][cluster:monitor/nodes/stats[n]] request_id [1232041] timed out after [15000ms]'
- id: es.delaying_initial_state_recovery
  contains: ['delaying initial state recovery for [']
  meaning: The cluster waits for more nodes before it recovers its indices.
  advice: >-
    Start the other nodes, or wait for the time in the line. If the cluster has shrunk, correct
    `gateway.expected_data_nodes`.
  examples:
  - '[INFO ][o.e.g.GatewayService] [n1] delaying initial state recovery for [5m]. expecting [3] data nodes, but only have [1]'
- id: es.slow_log
  contains: ['took_millis[', elasticsearch.slowlog.took]
  min_count: 3
  meaning: Searches or writes exceed the slow log threshold.
  advice: >-
    If it is one kind of search, use a shorter time range, no leading `*` and fewer buckets. If all are slow, see
    ES_HOT_SPOT and ES_HEAP, and check the disks.
  examples:
  - '[2021-03-02T10:00:00,000][WARN ][i.s.s.query] [n1] [logs][0] took[12.3s], took_millis[12300], total_hits[10+ hits], stats[], search_type[QUERY_THEN_FETCH], total_shards[5], source[{}]'
- id: es.ssl_handshake_timeout
  contains: [SslHandshakeTimeoutException, handshake timed out after]
  min_count: 3
  meaning: A TLS handshake timed out.
  advice: >-
    This is harmless for a load balancer's port check. If nodes or all clients are affected, one side is overloaded or
    the network loses packets (ES_HOT_SPOT).
  examples:
  - 'io.netty.handler.ssl.SslHandshakeTimeoutException: handshake timed out after 10000ms'
- id: es.search_timeout
  contains: [SearchTimeoutException, search_timeout_exception]
  meaning: A search was cancelled because it exceeded its timeout.
  advice: Make it cheaper, or raise its `timeout` or `search.default_search_timeout`.
  examples:
  - 'org.elasticsearch.search.query.SearchTimeoutException: Time exceeded'
- id: es.reopened_transport_connection_node
  contains: [reopened transport connection to node, '] closed by remote']
  pattern: reopened transport connection to node|transport connection to \[.*\] closed by remote
  min_count: 3
  meaning: Connections between nodes break and are reopened.
  advice: >-
    This is transient if that node was restarted. Otherwise a firewall drops idle connections; change it, or set
    `net.ipv4.tcp_keepalive_time=300` on the hosts.
  examples:
  - '[INFO ][o.e.t.ClusterConnectionManager] [node-1] transport connection to [{node-2}{g3cC}{192.0.2.1:9300}] closed by remote'
- id: es.publication_failed
  contains: [and then failed to publish updated cluster state, failed to publish updated cluster state in]
  min_count: 3
  meaning: A cluster state update did not reach enough nodes.
  advice: >-
    The master retries, or another is elected (`GET _cat/master`). If it repeats, check the masters' disks and network.
  examples:
  - '[WARN ][o.e.c.s.MasterService] [m1] took [35s] and then failed to publish updated cluster state (version: 12, uuid: x) for [put-mapping]'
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
  source: https://github.com/elastic/elasticsearch/issues/47270
  examples:
  - 'reason": "storage_exception: The specified account does not exist.'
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
  source: https://github.com/opensearch-project/OpenSearch/issues/9265
  examples:
  - 'reason": "The authorization header is malformed; the region ''eu-central-1'' is wrong; expecting ''us-east-1'' (Service: S3, Status Code: 400, Request ID: X)'
- id: es.object_lock_parameters
  contains: [with Object Lock parameters]
  meaning: The snapshot bucket has Object Lock enabled.
  advice: >-
    A repository must be able to replace and delete its files. Register one in a bucket without Object Lock, and take a
    snapshot there. For immutable backups, copy the repository to the locked bucket while nothing writes to it.
  examples:
  - 'RepositoryVerificationException[[r] path [r] is not accessible on master node]; nested: AmazonS3Exception[Content-MD5 HTTP header is required for Put Object requests with Object Lock parameters]'
- id: es.error_code_kms
  contains: ['Error Code: KMS.', 'perform: kms:']
  meaning: The nodes cannot use the KMS key of the snapshot bucket.
  advice: >-
    Enable the key, and grant the nodes `kms:GenerateDataKey` and `kms:Decrypt`. Keep that key, because no snapshot can
    be read without it.
  examples:
  - 'RepositoryVerificationException[[r] path [r] is not accessible on master node]; nested: AmazonS3Exception[Error Code: KMS.DisabledException]'
- id: es.invalid_object_state
  contains: [InvalidObjectState, Glacier storage class is not supported, for the object's storage class]
  meaning: Snapshot files were moved to archive storage.
  advice: >-
    Remove the bucket's lifecycle rule (Glacier), and restore the files to the standard class. Snapshots need all their
    files at all times.
  examples:
  - 'The operation is not valid for the object''s storage class (Service: Amazon S3; Status Code: 403; Error Code: InvalidObjectState)'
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
  examples:
  - 'java.nio.file.NoSuchFileException: Blob object [indices/x/0/snap-y.dat] not found: The specified key does not exist. (Service: Amazon S3; Status Code: 404; Error Code: NoSuchKey)'
- id: es.s3_feature_unsupported
  contains: [A header you provided implies functionality, XAmzContentSHA256Mismatch, MissingContentMD5]
  meaning: The object store lacks an S3 feature that this version uses.
  advice: >-
    Upgrade the store (MinIO, Ceph), or see the `repository-s3` release notes for compatibility settings. Meanwhile,
    take snapshots to a shared directory.
  examples:
  - 'S3Exception: A header you provided implies functionality that is not implemented. (Service: S3, Status Code: 501)'
- include: object_store.throttled
  also_contains: [SlowDown, ServerBusy]
  advice: >-
    Requests are retried. If a snapshot fails, avoid overlapping schedules, and lower the repository's
    `max_snapshot_bytes_per_sec`. For your own store, check its disks.
  examples:
  - 'Please reduce your request rate. (Service: Amazon S3; Status Code: 503; Error Code: SlowDown)'
- id: es.request_time_too_skewed
  contains: [RequestTimeTooSkewed, difference between the request time and the current time]
  meaning: The node's clock differs from the object store's.
  advice: Check `chronyc tracking`, and configure a time server.
  examples:
  - '[2014-10-14 20:42:24,679][WARN ][snapshots] [r:s] failed to finalize snapshot; RequestTimeTooSkewed'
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
  examples:
  - '403 Forbidden { "message" : "es@x.iam.gserviceaccount.com does not have storage.objects.create access to the Google Cloud Storage object." }'
- id: es.expired_token
  contains: [ExpiredToken, The provided token has expired]
  meaning: The repository's credentials have expired.
  advice: >-
    Replace session credentials with a permanent key or an instance role, then run `POST _nodes/reload_secure_settings`.
  examples:
  - 'reason": "The provided token has expired. (Service: S3, Status Code: 400, Request ID: X)'
- id: es.repository_not_writable
  contains: [IndexShardSnapshotFailedException, failed to create blob container]
  pattern: (?:IndexShardSnapshotFailedException|failed to create blob container){THROWN}(?:AccessDeniedException|Permission denied)
  meaning: A node may not write to the snapshot directory.
  advice: >-
    If `findmnt -T FOLDER` shows that the share is not mounted, mount it, and change no owner. With NFS, the UID (`id
    elasticsearch`) must be the same on all nodes and own the directory. To change it, stop that node, and `chown` its
    data, log and config directories before it starts. Then run `bdops es snapshot verify`.
  source: https://github.com/elastic/elasticsearch/issues/25640
  examples:
  - 'reason": "IndexShardSnapshotFailedException[Failed to snapshot]; nested: ElasticsearchException[failed to create blob container]; nested: AccessDeniedException[/nh/esbk/my_backup/indices/DSfp/0];'
- id: es.primary_shard_not_allocated
  contains: [primary shard is not allocated, primary shard hasn't been started yet]
  meaning: A snapshot lacks a shard that had no primary at the time.
  advice: Repair the red indices (ES_STATUS), and take another snapshot. The other shards can be restored.
  examples:
  - '{"index":"logs","shard_id":0,"reason":"primary shard is not allocated","status":"INTERNAL_SERVER_ERROR"}'
- id: es.snapshot_version_incompatible
  contains:
  - which is higher than the version of this node
  - because it cannot be upgraded
  - cannot restore incompatible snapshot
  meaning: A snapshot's version is newer than the cluster's, or too old.
  advice: >-
    Restore a newer snapshot into that version or later. Restore a very old one with an intermediate version, reindex,
    and snapshot again. With an Enterprise license, Elasticsearch 8.3 and later can mount old snapshots.
  examples:
  - '[backup:snap-1/x] cannot restore index [[old/y]] because it cannot be upgraded'
- id: es.readonly_repository
  contains: [in a readonly repository, from a readonly repository, repository is readonly, on readonly repository]
  meaning: The snapshot repository is read-only.
  advice: >-
    This is right if another cluster writes to it, so create and delete snapshots there. Otherwise register it again
    without `readonly`.
  examples:
  - 'reason" : "[backup] repository is readonly'
- id: es.repository_in_use
  contains: [trying to modify or unregister repository]
  meaning: A snapshot repository cannot be changed or unregistered while it is in use.
  advice: >-
    Wait for its snapshots and restores (`GET _snapshot/_status`). If indices are mounted from it (`restored-` or
    `partial-` in `GET _cat/indices?v`), it has their only copy, so leave it. Delete those indices first only if nobody
    needs them, because their data goes with the repository.
  examples:
  - 'java.lang.IllegalStateException: trying to modify or unregister repository that is currently used'
- id: es.repository_missing
  contains: [repository_missing_exception, RepositoryMissingException]
  meaning: The requested snapshot repository is not registered.
  advice: >-
    See `bdops es repository list`. In a new cluster, run `bdops es repository register`, with `readonly=true` while
    another cluster writes to it. If it is listed, fix the `failed to create repository` error in the node's log, and
    restart that node.
  source: https://github.com/elastic/elasticsearch/issues/25119
  examples:
  - 'repository_missing_exception: [may2017] missing'
- id: es.invalid_snapshot_name
  contains: ['Invalid snapshot name [']
  pattern: Invalid snapshot name \[[^\]]*\], (?:must|cannot)
  meaning: A snapshot name is invalid.
  advice: Use lowercase letters, digits, `-`, `_` and `.`. For a date, use `<nightly-{now/d}>`.
  examples:
  - InvalidSnapshotNameException[[backup:Nightly 1] Invalid snapshot name [Nightly 1], must be lowercase]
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
  examples:
  - 'java.lang.IllegalArgumentException: Invalid scheme [webhdfs] specified in uri [webhdfs://x]; only ''hdfs'' uri allowed for hdfs snapshot/restore'
- id: es.error_during_snapshot_retention_task
  contains: [for retention, error during snapshot retention task]
  pattern: (?:failed to delete snapshot \[[^\]]*\] for retention|error during snapshot retention task){DEEPEST}
  meaning: Snapshot retention fails to delete old snapshots.
  advice: >-
    Check the delete permission (`s3:DeleteObject`), and in `GET _slm/policy` that retention does not overlap with
    snapshots. `bdops es snapshot prune` deletes them manually; data that only those snapshots have is lost.
  examples:
  - "[ERROR][o.e.x.s.SnapshotRetentionTask] [n1] error during snapshot retention task\njava.lang.IllegalStateException: slm retention snapshot deletion out while waiting for ongoing snapshot operations to complete"
- id: es.could_not_find_readable_index
  contains: [Could not find a readable index-N]
  meaning: A repository has lost the file list of one shard.
  advice: >-
    That index fails in every snapshot there. Register a new repository in an empty location, and back up to it. Keep
    the old one, and delete no files in it. `bdops es snapshot drill` shows what it can still restore.
  examples:
  - 'IllegalStateException: Could not find a readable index-N file in a non-empty shard snapshot directory'
- id: es.repository_data_corrupt
  contains: [RepositoryData.snapshotsToXContent, Detected a corrupted repository]
  pattern: NullPointerException[^\n]*\n[^\n]*RepositoryData\.snapshotsToXContent|Detected a corrupted repository
  meaning: A repository's list of snapshots is corrupt, as when two clusters write to it.
  advice: >-
    Retries will fail too. Let one cluster write, and register it with `readonly=true` in all others. Register a new
    repository in an empty location, and back up to it. Keep the old one, and delete no files in it.
  source: https://github.com/elastic/elasticsearch/issues/29052
  examples:
  - "[WARN ][o.e.s.SnapshotsService] [node1] [r:s/id] failed to finalize snapshot\njava.lang.NullPointerException: null\n\tat o.e.r.RepositoryData.snapshotsToXContent(RepositoryData.java:357)"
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
  source: https://github.com/opensearch-project/documentation-website/issues/12906
  examples:
  - "[2026-11-24T23:35:46,451][WARN ][o.o.s.SnapshotShardsService] [node1] failed to snapshot shard\nCaused by: S3Exception: Server side encryption specified but KMS is not configured (Status Code: 501)"
- id: es.bucket_listing_invalid
  contains: [XmlResponsesSaxParser$List]
  pattern: XML document [^\n]*XmlResponsesSaxParser\$List
  meaning: The object store's response is not a bucket listing.
  advice: >-
    In `GET _snapshot/NAME`, `bucket` must be the bare name, `base_path` the directory, and `endpoint` the API without
    the bucket. Otherwise a proxy may be truncating the response.
  source: https://github.com/elastic/elasticsearch-cloud-aws/issues/162
  examples:
  - "[2026-11-24T23:35:46,451][WARN ][o.o.s.SnapshotShardsService] [node1] failed to snapshot shard\ncom.amazonaws.AmazonClientException: Failed to parse XML document with handler class XmlResponsesSaxParser$ListBucketHandler"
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
  source: https://github.com/elastic/elasticsearch/issues/22156
  examples:
  - "org.elasticsearch.repositories.RepositoryException: [my_hdfs_repo] could not read repository data from index blob\nCaused by: java.io.IOException: com.google.protobuf.ServiceException: java.security.Oddity"
- id: es.repository_verification
  contains: [RepositoryVerificationException, repository_verification_exception]
  pattern: (?:RepositoryVerificationException|repository_verification_exception)(?!.*(?:Access ?Denied|credentials from any|metadata is not found))(?!{THROWN}Connection pool shut down)
  meaning: Some nodes cannot use a snapshot repository.
  advice: >-
    For a bucket, put the same credentials into each node's keystore, and run `POST _nodes/reload_secure_settings`. For
    a directory, mount the same share on each node, owned by the service's user.
  source: https://github.com/elastic/elasticsearch/issues/54392
  examples:
  - 'RepositoryVerificationException: [s3] [[oi, ''RemoteTransportException[[warm-2]...'']]'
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
  examples:
  - '[WARN ][o.e.r.RepositoriesService] [n1] failed to create repository [s3][backup]'
- id: es.because_red_cluster_health
  contains: [because of red cluster health]
  meaning: OpenSearch skips a scheduled snapshot because an index is red.
  advice: See ES_STATUS. Snapshots resume when all primaries are assigned.
  examples:
  - '[WARN ][o.o.i.s.SMRunner] [n1] Skipping current execution of daily because of red cluster health'
- id: es.blob_read_interrupted
  contains: [to read this blob which yielded]
  meaning: The object store interrupts reads.
  advice: >-
    They are retried. If it persists, check the network and the store's log, and lower the repository's
    `max_restore_bytes_per_sec`.
  examples:
  - '[WARN ][o.e.r.s.S3RetryingInputStream] [n1] failed reading [b/a] at offset [12]; this was attempt [3] to read this blob which yielded [0] bytes; in total [0] of the attempts'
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
  source: https://github.com/elastic/curator/issues/1192
  examples:
  - 2018-04-02 19:09:08,200 ERROR     Snapshot curator-20180402190841 completed with state FAILED.

# Why users cannot authenticate.
authentication:
- id: es.expired_license
  contains: [due to expired license, 'license is non-compliant for [', not permitted on the current license]
  meaning: The license has expired, or does not include the feature.
  advice: >-
    See ES_LICENSE. If it is valid, do without the feature. Otherwise install a new one, or run `POST
    _license/start_basic?acknowledge=true`. That disables LDAP and SAML logins and mounted snapshots, so create native
    users first.
  source: https://github.com/deviantony/docker-elk/issues/895
  examples:
  - 'ERROR blocking [cluster:monitor/health] operation due to expired license. Cluster health, cluster stats and indices stats '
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
  source: https://github.com/openshift/origin-aggregated-logging/issues/35
  examples:
  - Try to refresh security configuration but it failed due to org.elasticsearch.action.NoShardAvailableActionException
- id: es.ldap_unreachable
  contains: [Authentication to realm, LDAPException, of those ldap servers, Unable to connect to ldapserver]
  pattern: '{LDAP}.*(?:resultCode=(?:51|52|81|85|91) |[Tt]imed? ?out|UnknownHost|refused)|any of those ldap servers|Unable to connect to ldapserver'
  min_count: 3
  meaning: The node cannot reach the LDAP or Active Directory server.
  advice: >-
    Run `openssl s_client -connect HOST:636` from this host. If a restart helps for some days, a firewall drops idle
    connections, so close them sooner. Meanwhile, log in as a native user.
  source: https://github.com/elastic/elasticsearch/issues/25633
  examples:
  - '[2017-07-10T10:11:12,123][WARN ][o.e.x.s.a.AuthenticationService] [c1] Authentication to realm ldap1 failed - authenticate failed (Caused by LDAPException(resultCode=85 (timeout), errorMessage=''The client was unable to obtain a response''))'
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
  examples:
  - 'com.unboundid.ldap.sdk.LDAPBindException: invalid credentials'
- id: es.saml_names_differ
  contains: [required audience, 'Cannot find any matching realm for [Saml', Cannot find metadata for entity]
  pattern: do(?:es)? not match required audience|Cannot find any matching realm for \[Saml|Cannot find metadata for entity
  meaning: The SAML entity names differ between the two sides.
  advice: >-
    `sp.entity_id` and `sp.acs` must exactly match the provider's settings, `idp.entity_id` its `metadata.xml`, and the
    realm's name kibana.yml. Mind trailing slashes.
  source: https://github.com/elastic/elasticsearch/issues/34690
  examples:
  - 'org.elasticsearch.ElasticsearchSecurityException: Cannot find any matching realm for [SamlPrepareAuthenticationRequest{realmName=null, assertionConsumerServiceURL=https://host1/api/security/v1/saml}]'
- id: es.saml_signature_invalid
  contains: [XML Signature of this SAML message cannot be validated]
  meaning: The SAML provider signs with an unknown key.
  advice: Fetch its current `metadata.xml` from the provider itself, and put it at `idp.metadata.path` on each node.
  examples:
  - The XML Signature of this SAML message cannot be validated. Please verify that the saml realm uses the correct SAML metadata file/URL for this Identity Provider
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
  examples:
  - '[ERROR][o.o.s.a.h.j.HTTPJwtAuthenticator] [n1] Failed to find ''roles'' in JWT claims while following roles_key path [realm_access, roles].'
- id: es.saml_request_expired
  contains: [SAML content is in-response-to]
  meaning: A SAML login took too long, or was started in another window.
  advice: 'Log in again. If it always fails, set `xpack.security.sameSiteCookies: None` in kibana.yml, with HTTPS.'
  source: https://github.com/elastic/elasticsearch/issues/128179
  examples:
  - 'Provided SAML response is not valid for realm saml/xxx (Caused by org.elasticsearch.ElasticsearchSecurityException: SAML content is in-response-to [_x] but expected one of [])'
- id: es.saml_response_not_success
  contains: [SAML Response is not a 'success' response]
  meaning: The SAML provider rejects a user.
  advice: >-
    For `InvalidNameIDPolicy`, set the realm's `nameid_format` to
    `urn:oasis:names:tc:SAML:2.0:nameid-format:unspecified`. Otherwise read the provider's log.
  examples:
  - '(Caused by ElasticsearchSecurityException[SAML Response is not a ''success'' response: The SAML IdP did not grant the request. [urn:oasis:names:tc:SAML:2.0:status:InvalidNameIDPolicy]])'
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
  examples:
  - 'GSSException: Failure unspecified at GSS-API level (Mechanism level: Checksum failed)'
- id: es.unable_initialize_auth_domain
  contains:
  - Unable to initialize auth domain
  - Unable to initialize AuthorizationBackend
  - SAML authentication will not work
  - JWT authentication will not work
  pattern: (?:Unable to initialize (?:auth domain|AuthorizationBackend)|(?:SAML|JWT) authentication will not work){DEEPEST}
  meaning: An OpenSearch authentication domain is misconfigured.
  advice: The line has the cause, and the other domains still work. {LIVE_CONFIG}.
  examples:
  - '[ERROR][o.o.s.s.DynamicConfigModelV7] [n1] Unable to initialize auth domain openid_auth_domain=AuthcDomain due to java.lang.IllegalStateException'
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
  source: https://github.com/elastic/elasticsearch/issues/26053
  examples:
  - '[2017-08-04T09:20:14,940][ERROR][o.e.x.s.a.s.FileRolesStore] [n1] invalid role definition [null] in roles file [/usr/share/elasticsearch/config/x-pack/roles.yml]. skipping role...'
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
  examples:
  - '[ERROR][o.o.s.a.s.InternalOpenSearchSink] [n1] Error creating audit log index ''security-auditlog-2024.05.01'''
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
  examples:
  - '[ERROR][o.o.s.a.s.SinkProvider] [n1] Endpoint ''kafka'' could not be created, check log file for further information.'
- id: es.unable_parse_admin_dn
  contains: [Unable to parse admin dn, Unable to parse allowedImpersonations dn]
  meaning: OpenSearch cannot parse the admin certificate's DN.
  advice: >-
    `plugins.security.authcz.admin_dn` needs one string such as `CN=admin,OU=it,O=example,C=de`, as printed by `openssl
    x509 -noout -subject -nameopt RFC2253 -in FILE`. Restart the nodes one at a time.
  examples:
  - '[ERROR][o.o.s.c.AdminDNs] [n1] Unable to parse admin dn CN=admin/OU=it,O'
- id: es.could_not_upload_default_configuration
  contains: [Couldn't upload default configuration, Unexpected exception while initializing node]
  pattern: (?:Couldn't upload default configuration|exception while initializing node){DEEPEST}
  meaning: OpenSearch could not load its initial security configuration.
  advice: >-
    A file in `config/opensearch-security` is usually missing or invalid YAML. Fix it, and only if the cluster never had
    users, run `securityadmin.sh -cd CONFIG_FOLDER` with the admin certificate, because it overwrites them.
  examples:
  - "[ERROR][o.o.s.c.ConfigurationRepository] [n1] Couldn't upload default configuration\njava.io.FileNotFoundException: /usr/share/opensearch/config/opensearch-security/roles.yml (No such file or directory)"
- id: es.could_not_reload_security_configuration
  contains:
  - Couldn't reload security configuration
  - Failed to reload security configuration on some nodes
  - cluster-wide security configuration reload after
  - Cannot parse config for type
  pattern: (?:Couldn't reload security configuration|Failed to reload security configuration on some|cluster-wide security configuration reload|Cannot parse config for type){DEEPEST}
  meaning: OpenSearch did not reload a change to its users or roles.
  advice: Run `DELETE _plugins/_security/api/cache`. If it persists, run `bdops es restart NODE`.
  examples:
  - '[ERROR][o.o.s.c.ConfigurationRepository] [n1] Couldn''t reload security configuration'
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
  examples:
  - "[ERROR][o.o.s.a.h.s.AuthTokenProcessorHandler] [n1] Error while validating SAML response in /_opendistro/_security/api/authtoken\ncom.onelogin.saml2.exception.ValidationError: Signature validation failed. SAML Response rejected"
- id: es.error_parsing_saml_metadata
  contains: [Error while parsing SAML Metadata, Error refreshing metadata from, Unable to resolve metadata]
  pattern: (?:Error while parsing SAML Metadata|Error refreshing metadata from|Unable to resolve metadata){DEEPEST}
  meaning: The SAML provider's metadata cannot be read.
  advice: >-
    `curl -v` on its URL must return XML, not a login page. A file must be readable on each node. Other login methods
    still work.
  examples:
  - '[ERROR][o.o.s.a.h.s.HTTPSamlAuthenticator] [n1] Error while parsing SAML Metadata Body <html>'
- id: es.could_not_find_role_search_base
  contains: [Could not find roleSearchBaseKeys, Cannot retrieve roles for, Unable to handle role]
  pattern: (?:Could not find roleSearchBaseKeys|Cannot retrieve roles for|Unable to handle role \S+ because){DEEPEST}
  meaning: OpenSearch finds no roles for a user in LDAP or Active Directory.
  advice: >-
    The user can log in but has no permissions. Test `rolebase`, `rolesearch` and `bind_dn` of `authz` with
    `ldapsearch`. {LIVE_CONFIG}.
  examples:
  - '[ERROR][o.o.s.a.BackendRegistry] [n1] Cannot retrieve roles for User [name=anna, backend_roles=[], requestedTenant=null] from ldap due to OpenSearchSecurityException[OpenSearchSecurityException[Unable to connect]]'
- id: es.no_password_given_bind_dn
  contains: [No password given for bind_dn]
  meaning: OpenSearch has no LDAP bind password, and binds anonymously.
  advice: Set `password` beside `bind_dn` in both `authc` and `authz`. {LIVE_CONFIG}.
  examples:
  - '[ERROR][o.o.s.a.l.b.LDAPAuthorizationBackend] [n1] No password given for bind_dn cn=admin,dc=example,dc=com. Will try to authenticate anonymously to ldap'
- id: es.admin_user_not_permitted_login_via
  contains: [admin user is not permitted to login via]
  meaning: The admin certificate is for `securityadmin.sh`, and not for a login by name.
  advice: >-
    Log in as a user from `internal_users.yml`, or send only the certificate (`curl --cert FILE --key FILE`). Rename a
    user whose name equals `admin_dn`.
  examples:
  - '[ERROR][o.o.s.a.BackendRegistry] [n1] Cannot authenticate user because admin user is not permitted to login via HTTP'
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
  examples:
  - "[ERROR][o.o.s.c.DlsFlsValveImpl] [n1] Error while evaluating DLS/FLS privileges\norg.opensearch.security.privileges.PrivilegesEvaluationException: Invalid DLS query: {\"term\":"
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
  examples:
  - '[WARN ][o.o.s.s.u.SSLRequestHelper] [n1] Certificate revocation check failed for ''CN=client'''
- id: es.api_keys_not_enabled
  contains: [api keys are not enabled, security tokens are not enabled]
  meaning: API keys or tokens are disabled.
  advice: >-
    Set `xpack.security.authc.api_key.enabled: true` (or `token`) on all nodes, and run `bdops es restart`. Before
    Elasticsearch 8, this needs `xpack.security.http.ssl.enabled: true`, which locks out all clients that use `http://`.
  examples:
  - '{"type":"exception","reason":"api keys are not enabled"}'
- id: es.creating_derived_api_keys_requires
  contains: [creating derived api keys requires]
  meaning: An API key may not create another key with privileges.
  advice: Create it as a user, or pass `role_descriptors` with an empty role.
  examples:
  - 'reason": "creating derived api keys requires an explicit role descriptor that is empty (has no privileges)'
- id: es.not_admin_user
  contains: [is not an admin user, this one is not registered as admin_dn]
  meaning: '`securityadmin.sh` was given a certificate that is not an admin certificate.'
  advice: >-
    `openssl x509 -noout -subject -nameopt RFC2253 -in FILE` must exactly match `plugins.security.authcz.admin_dn`, and
    it must not be a node certificate. Restart the nodes after a change.
  source: https://github.com/opensearch-project/helm-charts/issues/738
  examples:
  - 'ERR: CN=node-0.example.com,OU=SSL,O=Test,L=Test,C=DE is not an admin user'
- id: es.securityadmin_no_server
  contains: [Seems there is no OpenSearch running on, Seems there is no opensearch running on]
  meaning: '`securityadmin.sh` cannot find the server.'
  advice: Pass `-h HOST -p 9200` (9300 for OpenSearch 1). If the server is down, run `bdops es log FILE`.
  source: https://github.com/flavienbwk/opensearch-docker-compose/issues/9
  examples:
  - 'ERR: Seems there is no OpenSearch running on localhost:9300 - Will exit'
- id: es.passwords_already_set
  contains: [has already been changed on this cluster]
  meaning: The built-in users already have passwords.
  advice: >-
    If they are lost, run `elasticsearch-reset-password -u elastic`; all programs of that user then need the new one.
    Before Elasticsearch 8, run `elasticsearch-users useradd NAME -r superuser` on one node, and set the password in
    Kibana as that user.
  examples:
  - ' * The password for the ''elastic'' user has already been changed on this cluster'
- id: es.failed_connect_elasticsearch
  contains:
  - Failed to connect to elasticsearch at
  - Failed to establish SSL connection to elasticsearch
  - Cannot connect to elasticsearch node
  meaning: A command-line tool cannot reach the server.
  advice: Pass `--url https://HOST:9200` with a name from the certificate, and check that the server is up.
  examples:
  - 'ERROR: Failed to connect to elasticsearch at http://127.0.0.1:9200/_security/_authenticate?pretty. Is the URL correct and elasticsearch running?'
- id: es.unable_create_enrollment_token
  contains: [Unable to create an enrollment token, to create an enrollment token]
  meaning: Enrollment tokens work only with auto-configured certificates.
  advice: >-
    Connect Kibana manually (`elasticsearch.hosts`, the CA, and `elasticsearch-service-tokens create elastic/kibana
    NAME`), and give a new node its own certificate.
  examples:
  - 'ERROR: Unable to create an enrollment token. Elasticsearch node HTTP layer SSL configuration is not configured with a keystore, with exit code 73'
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
  examples:
  - 'javax.net.ssl.SSLHandshakeException: no cipher suites in common'
- include: tls.client_certificate_missing
  also_contains: [Empty server certificate chain, No client certificates found but such are needed]
  advice: >-
    Give a node the same `transport.ssl` settings as the others, and a client a certificate. A remote cluster with an
    API key must use port 9443. Only if clients were never meant to need one, set
    `xpack.security.http.ssl.client_authentication: none` (OpenSearch: `plugins.security.ssl.http.clientauth_mode:
    OPTIONAL`).
  examples:
  - 'javax.net.ssl.SSLHandshakeException: null cert chain'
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
  source: https://github.com/elastic/elasticsearch-net/issues/6155
  examples:
  - 'illegal_argument_exception: source alias does not exist'
- id: es.must_read_only_resize_index
  contains: [must be read-only to resize index, to execute a shrink, must have all shards allocated on the same node]
  meaning: An index is not ready to be shrunk or split.
  advice: >-
    Make sure that the alias writes to a newer index, then set `index.blocks.write: true`. One node must hold every
    shard, with as much space again. In a policy, leave a day after the rollover. Then run `POST INDEX/_ilm/retry`
    (OpenSearch: `_plugins/_ism/retry/INDEX`).
  source: https://github.com/opensearch-project/index-management/issues/709
  examples:
  - index x must be read-only to resize index. use "index.blocks.write=true"
- id: es.found_duplicated_alias
  contains: ['found duplicated alias [']
  meaning: A template adds the rollover alias to every new index.
  advice: Remove it from `aliases` in the named template, and keep `index.lifecycle.rollover_alias`.
  examples:
  - 'java.lang.IllegalArgumentException: Rollover alias [logs] can point to multiple indices, found duplicated alias [[logs]] in index template [logs]'
- id: es.more_than_one_write_index
  contains: [more than one write index]
  meaning: An alias has more than one write index.
  advice: 'Run `POST _aliases` with `is_write_index: false` for all but the newest.'
  examples:
  - alias [logs] has more than one write index [logs-000001,logs-000002]
- id: es.rollover_name_invalid
  contains: [does not match pattern]
  pattern: does not match pattern '\^\.\*-
  meaning: An index cannot roll over because its name does not end in a number.
  advice: >-
    Start a new series such as `NAME-000001`, and move the alias to it. For daily indices, remove `rollover` from their
    policy, unless other indices share it. Without `rollover`, age counts from creation, so the policy can immediately
    delete even an index that is being written.
  examples:
  - 'java.lang.IllegalArgumentException: index name [logs] does not match pattern ''^.*-\d+$'''
- id: es.number_target_shards
  contains: [number of target shards, 'the number of source shards [', must be a multiple of the target shards]
  meaning: An index cannot be shrunk or split to that number of shards.
  advice: >-
    One count must be a multiple of the other (6 to 3, 2 or 1). Correct the policy, then run `POST INDEX/_ilm/retry`
    (OpenSearch: `_plugins/_ism/retry/INDEX`).
  examples:
  - 'reason" : "the number of source shards [5] must be a multiple of [2'
- id: es.alias_without_index
  contains: [There are no indices for alias, Concrete write index does not exist for alias]
  meaning: A write alias has no index.
  advice: 'Create the first one with `PUT NAME-000001` and `{"aliases": {"ALIAS": {"is_write_index": true}}}`.'
  examples:
  - '[ERROR][o.o.i.r.RollupMapperService] [n1] There are no indices for alias logs'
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
  source: https://github.com/opensearch-project/index-management/pull/986
  examples:
  - 'info": {"message": "Previous action was not able to update IndexMetaData.'
- id: es.voting_config_exclusions_request
  contains: [voting config exclusions request for, 'if nodes should not be removed, set waitForRemoval']
  meaning: The list of voting exclusions still has removed masters.
  advice: >-
    If one of them is still to be removed, wait, because it would get its vote back. Otherwise run `DELETE
    _cluster/voting_config_exclusions?wait_for_removal=false`.
  examples:
  - 'reason" : "add voting config exclusions request for [node-9] would exceed the maximum of [10'
- id: es.statefulset_field_immutable
  contains: [updates to statefulset spec for fields other than]
  meaning: Kubernetes cannot change this field of an existing StatefulSet.
  advice: >-
    Revert a change that renames a volume claim or alters the selector, because pods would get empty disks or be
    orphaned. Otherwise run `kubectl delete statefulset NAME --cascade=orphan`, and apply the change again; the pods
    keep running. {KEEP_VOLUME}.
  examples:
  - 'Error: UPGRADE FAILED: cannot patch "elasticsearch-master" with kind StatefulSet: StatefulSet.apps "elasticsearch-master" is invalid: spec: Forbidden: updates to statefulset spec for fields other than ''replicas'', ''template'', ''updateStrategy'' and'
- id: es.volume_not_resizable
  contains: [only dynamically provisioned pvc can be resized, can only have their storage requests increased]
  meaning: The pods' volumes cannot be resized in place.
  advice: >-
    That needs `allowVolumeExpansion: true`, and a larger size. Otherwise add a node group (`nodeSets`, `nodePools`)
    with larger disks, let the shards move, and remove the old one.
  examples:
  - 'persistentvolumeclaims "data-es-0" is forbidden: only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize'
- id: es.operator_waits_for_health
  contains:
  - Cannot restart some nodes for upgrade at this time
  - is not ready for next pod to restart
  - Waiting for node to drain
  meaning: The Kubernetes operator delays the next restart until the cluster is healthy.
  advice: >-
    It continues when all replicas are assigned (ES_STATUS). If a node does not drain, see ES_UNASSIGNED_SHARDS and
    ES_DISK.
  source: https://github.com/elastic/cloud-on-k8s/pull/2128
  examples:
  - info Cannot restart some nodes for upgrade at this time
- id: es.no_longer_plugin_instead_module
  contains: [is no longer a plugin but instead a module, contains X-Pack by default, it is a system module]
  meaning: A plugin is now built into the server.
  advice: Remove it from the installation script.
  examples:
  - 'ERROR: this distribution of Elasticsearch contains X-Pack by default'
- id: es.plugin_already_installed
  contains: ['if you need to update the plugin, uninstall it first']
  meaning: A plugin is already installed.
  advice: After an upgrade, run `elasticsearch-plugin remove NAME` and `install NAME` (`opensearch-plugin`).
  source: https://github.com/elastic/windows-installers/issues/92
  examples:
  - 'ERROR: plugin directory [/usr/share/elasticsearch/plugins/analysis-icu] already exists; if you need to update the plugin, uninstall it first using command ''remove analysis-icu'''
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
  examples:
  - 'W: GPG error: https://artifacts.elastic.co/packages/8.x/apt stable InRelease: The following signatures couldn''t be verified because the public key is not available: NO_PUBKEY D27D666CD88E42B4'
- id: es.elasticsearch_still_running
  contains: [is Elasticsearch still running, is OpenSearch still running]
  meaning: A tool requires the server to be stopped.
  advice: Run `bdops es stop NODE`, which first checks for other copies. Start the node again afterwards.
  examples:
  - ElasticsearchException[Failed to lock node's directory [[/var/lib/elasticsearch]], is Elasticsearch still running ?]
- id: es.lifecycle_policy_missing
  contains: ['] does not exist']
  pattern: policy \[[^\]]*\] does not exist
  meaning: An index refers to a lifecycle policy that does not exist.
  advice: >-
    List them with `GET _ilm/policy` (OpenSearch: `_plugins/_ism/policies`). Create it, or remove `index.lifecycle.name`
    from the index and its template.
  source: https://github.com/elastic/elasticsearch/issues/99030
  examples:
  - 'step_info": {"reason": "policy [also_oops] does not exist", "type": "illegal_argument_exception'
- id: es.lifecycle_step_missing
  contains: [is not recognized]
  pattern: (?:step|policy) .*\] is not recognized
  meaning: An index is at a lifecycle step that its policy no longer has.
  advice: >-
    Take `current_step` from `GET INDEX/_ilm/explain`, and run `POST _ilm/move/INDEX` with an existing `next_step`. Do
    not choose the `delete` phase, which deletes the index immediately.
  source: https://github.com/elastic/elasticsearch/issues/83333
  examples:
  - '[ERROR][o.e.x.i.IndexLifecycleRunner] [n] current step [{"phase":"hot","action":"x","name":"y"}] for index [logs-1] with policy [p] is not recognized'
- id: es.ism_action_timed_out
  contains: [has timed out]
  pattern: Action=\w+ has timed out
  meaning: An action of an OpenSearch policy timed out.
  advice: >-
    See `GET _plugins/_ism/explain/INDEX`, then run `POST _plugins/_ism/retry/INDEX`. A merge can take hours, so raise
    its `timeout`.
  examples:
  - '[ERROR][o.o.i.i.ManagedIndexRunner] [n1] Action=force_merge has timed out'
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
  examples:
  - '[WARN ][o.e.t.TaskManager] [n1] couldn''t store response BulkByScrollResponse[took=1h]'
- id: es.giving_up_search
  contains: [giving up on search because]
  meaning: A reindex stopped because its searches were rejected.
  advice: >-
    See ES_QUEUES and ES_HEAP. Restart it at a quiet time with `requests_per_second`, and with `"conflicts": "proceed"`
    and `op_type: create` to copy only missing documents.
  examples:
  - '[WARN ][o.e.i.r.ClientScrollableHitSource] [n1] giving up on search because we retried [11] times without success'
- id: es.moving_error_step
  contains: [Moving to ERROR step, async action execution failed during, Data stream lifecycle encountered an error]
  pattern: (?:failed on (?:cluster state )?step|async action execution failed during|Data stream lifecycle encountered an error){DEEPEST}
  meaning: A lifecycle policy stopped with an error.
  advice: >-
    Fix the cause in the line (ES_LIFECYCLE). It is retried within ten minutes, or immediately with `POST
    INDEX/_ilm/retry`.
  examples:
  - '[ERROR][o.e.x.i.IndexLifecycleRunner] [n] policy [p] for index [i] failed on step [{"phase":"hot","action":"rollover","name":"check-rollover-ready"}]. Moving to ERROR step'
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
  source: https://github.com/elastic/elasticsearch/issues/48467
  examples:
  - 'task encountered more than 10 failures; latest failure: Partial shards failure'
- id: es.legacy_template_ignored
  contains: [may be ignored in favor of a composable template, will take precedence during new index creation]
  meaning: A legacy template may be ignored, because a composable template has the same pattern.
  advice: >-
    Check `POST _index_template/_simulate_index/NAME`. If settings are missing, rewrite yours with `PUT _index_template`
    and a higher `priority`.
  source: https://github.com/jaegertracing/jaeger/issues/3664
  examples:
  - 299 Elasticsearch-7.16.1-5b "legacy template [jaeger-span] has index patterns [*jaeger-span-*] matching patterns from existing composable templates [.x] with patterns (.x => [*]); this template [jaeger-span] may be ignored in favor of a composable template at
- id: es.snapshot_name_exists
  contains:
  - snapshot with such name already exists
  - snapshot with the same name already exists
  - snapshot with such name is already in progress
  meaning: A snapshot with that name already exists.
  advice: >-
    Usually a client timed out and retried while the first attempt continued (`bdops es snapshot list`). Raise its
    timeout to hours, and put the time into the names.
  source: https://github.com/elastic/curator/issues/333
  examples:
  - 'org.elasticsearch.snapshots.InvalidSnapshotNameException: [my_backup:curator-2015] Invalid snapshot name [curator-2015], snapshot with such name already exists'
- id: es.partial_snapshot
  contains: [t fully snapshotted - cannot restore]
  meaning: A snapshot has only part of an index, which is therefore not restored.
  advice: >-
    Use an older, complete one (`bdops es snapshot list`). Otherwise `bdops es snapshot restore SNAPSHOT --index INDEX`
    restores the available shards beside the live indices.
  source: https://github.com/elastic/elasticsearch/issues/112735
  examples:
  - '{"error":{"type":"snapshot_restore_exception","reason":"[r:s/abc] index [x] wasn''t fully snapshotted - cannot restore"},"status":500}'
- id: es.snapshot_missing
  contains: [snapshot_missing_exception, SnapshotMissingException]
  meaning: The requested snapshot does not exist.
  advice: See `bdops es snapshot list`. It may have been pruned, or only just requested.
  source: https://github.com/elastic/curator/issues/1161
  examples:
  - TransportError(404, 'snapshot_missing_exception', '[repo:snapshot-1] is missing')
- id: es.unknown_repository_type
  contains: ['nknown [repository] type [', 'repository type [']
  pattern: nknown \[repository\] type|repository type \[[^\]]*\] (?:does not exist|is unknown)
  meaning: A node does not know the repository type.
  advice: >-
    Run `elasticsearch-plugin install` for `repository-s3`, `repository-azure`, `repository-gcs` (all built in since
    Elasticsearch 8) or `repository-hdfs` on each node, then `bdops es restart`.
  source: https://github.com/elastic/elasticsearch/issues/16734
  examples:
  - 'reason" : "Unknown [repository] type [azure'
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
  examples:
  - '[WARN ][o.e.r.b.BlobStoreRepository] [m1] [backup] The following blobs are no longer part of any snapshot [[index-1]] but failed to remove them'
- id: es.too_many_snapshots
  contains: [repository metadata blob for repository]
  meaning: A repository has so many snapshots that new ones are slow.
  advice: Delete old ones with `bdops es snapshot prune`, or start a new repository and keep this one for a while.
  examples:
  - '[WARN ][o.e.r.b.BlobStoreRepository] [m1] Your repository metadata blob for repository [backup] is larger than [5242880] bytes. Consider moving to a fresh repository for new snapshots or deleting unneeded snapshots from your repository to ensure stable'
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
  source: https://github.com/xco-sk/eck-custom-resources/issues/41
  examples:
  - '{"type":"settings_exception","reason":"Unable to find client with name [default]"}'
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
  source: https://github.com/elastic/elasticsearch-cloud-aws/issues/80
  examples:
  - 'SnapshotException[[s3test:ess31] failed to get snapshots]; nested: IOException[Failed to get [snapshot-ess31]]; nested: AmazonS3Exception[Access Denied];'
- id: es.unable_execute_http_request
  contains: [Unable to execute HTTP request]
  meaning: The node cannot reach the object store, or does not trust its certificate.
  advice: >-
    Run `curl -v ENDPOINT` on each node. Add a private CA with `keytool -importcert -cacerts` of the server's Java,
    again after each upgrade, and restart the nodes.
  source: https://github.com/elastic/elasticsearch-cloud-aws/issues/142
  examples:
  - 'AmazonClientException[Unable to execute HTTP request: peer not authenticated]; nested: SSLPeerUnverifiedException[peer not authenticated];'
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
  source: https://github.com/elastic/elasticsearch/issues/16708
  examples:
  - ElasticsearchException[failed to flush exporter bulks]
- id: es.action_auto_create_index
  contains: ['and [action.auto_create_index]', Unable to index audit log, 'no such index [security-auditlog']
  meaning: '`action.auto_create_index` forbids the automatic creation of an index.'
  advice: >-
    Show the patterns with `GET _cluster/settings?include_defaults=true&filter_path=**.auto_create_index`. Add one with
    `PUT _cluster/settings` (`.monitoring*`, `security-auditlog-*`), or create the index.
  source: https://github.com/elastic/elasticsearch/issues/50015
  examples:
  - 'Caused by: org.elasticsearch.index.IndexNotFoundException: no such index [.monitoring-es-7-2022.01.13] and [action.auto_create_index] ([[.*]]) doesn''t match'
- id: es.relocation_failed
  contains: ['relocating [']
  pattern: '{FAILED_MOVE}{DEEPEST}'
  meaning: A shard relocation failed, and the copy stays on its old node.
  advice: >-
    The cluster stays green and may retry forever. Fix the target node before you stop the old one, then run `bdops es
    reroute retry-failed`.
  examples:
  - "[2026-07-28T10:00:00,001][WARN ][o.e.c.r.a.AllocationService] [n0] failing shard [FailedShard[routingEntry=[old][0], node[b], relocating [a], [P], recovery_source[peer recovery], s[INITIALIZING]\norg.elasticsearch.indices.recovery.RecoveryFailedException: [old][0]: Recovery failed from {a} into {b}\nCaused by: org.elasticsearch.OddException: never seen"
- id: es.peer_recovery_failed
  contains: ['marking and sending shard failed due to [failed recovery]']
  pattern: marking and sending shard failed due to \[failed recovery\](?={THROWN}Recovery failed from){DEEPEST}
  meaning: A node could not recover a shard from another node.
  advice: >-
    Relocations may repeat forever while the cluster is green. Compare the two nodes' versions, plugins, analysis files
    and free space. For a mapping error, reindex. Then run `bdops es reroute retry-failed`. Delete nothing.
  examples:
  - "[2026-02-18T10:00:00,000][WARN ][o.e.i.c.IndicesClusterStateService] [n3] [products][0] marking and sending shard failed due to [failed recovery]\norg.elasticsearch.indices.recovery.RecoveryFailedException: [products][0]: Recovery failed from {n1} into {n3}\nCaused by: org.elasticsearch.index.mapper.MapperParsingException: failed to parse [price]"
- id: es.shard_failed
  contains: ['failing shard [failed shard', marking and sending shard failed due to, 'failed engine [']
  pattern: (?:failing shard \[failed shard|marking and sending shard failed due to|failed engine \[){DEEPEST}
  meaning: A shard copy failed, and is discarded.
  advice: >-
    The cluster rebuilds it from another copy (ES_STATUS). If it fails again, check `dmesg -T` on its host, and
    ES_UNASSIGNED_SHARDS. Delete nothing.
  examples:
  - "[WARN ][o.e.c.r.a.AllocationService] [m1] failing shard [failed shard, shard [i1][0], node[A8], [R], failure [IllegalStateException[boom]], markAsStale [true]]\njava.lang.IllegalStateException: boom"

# Requests that are invalid or not permitted.
rejected_requests:
- id: es.value_elastic_forbidden
  contains: [value of "elastic" is forbidden]
  meaning: Kibana may not log in as `elastic`.
  advice: >-
    Run `elasticsearch-reset-password -u kibana_system`, and use that user in kibana.yml. Alternatively set
    `elasticsearch.serviceAccountToken` from `elasticsearch-service-tokens create elastic/kibana NAME`.
  source: https://github.com/Websoft9/docker-library/issues/56
  examples:
  - 'FATAL  Error: [config validation of [elasticsearch].username]: value of "elastic" is forbidden. This is a superuser account that cannot write to system indices that Kibana needs to function.'
- id: es.missing_authentication_credentials_rest
  contains: [missing authentication credentials for REST request, missing authentication token for REST request]
  meaning: A client sends no credentials.
  advice: >-
    Configure a user and password, or an API key. Kibana uses `elasticsearch.username: kibana_system` and
    `elasticsearch.password`. Beats and Logstash need `username` and `password`, correctly indented under the output.
  source: https://github.com/elastic/kibana/issues/71495
  examples:
  - License information could not be obtained from Elasticsearch due to [security_exception] missing authentication credentials for REST request [/_xpack]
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
  examples:
  - 'reason": "api key is expired'
- id: es.restore_not_permitted
  contains:
  - no permissions for []
  - with 'include_global_state' enabled is not allowed
  - as source index is not allowed
  meaning: OpenSearch refuses to restore over its security index, or from a missing snapshot.
  advice: >-
    Use `bdops es snapshot list` and `bdops es snapshot restore`, which omits the security index. Manually, list the
    indices without `.opendistro_security`, and set `include_global_state` to `false`.
  source: https://github.com/elastic/elasticsearch/issues/44741
  examples:
  - no permissions for [] and User [name=admin, roles=[admin], requestedTenant=null]
- id: es.not_allowed_regular_user
  contains: [is not allowed for a regular user, is not allowed for a non adminDN user]
  meaning: A request accesses a system index.
  advice: >-
    Even administrators may not. Exclude `.opendistro*` and `.plugins*`. If it is necessary, use the certificate in
    `plugins.security.authcz.admin_dn` (`curl --cert FILE --key FILE`).
  examples:
  - '[WARN ][o.o.s.c.SystemIndexSearcherWrapper] [n1] search action for .plugins-ml-config is not allowed for a non adminDN user'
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
  source: https://github.com/opensearch-project/OpenSearch-Dashboards/issues/2143
  examples:
  - 'errorMessage": "Failed to index document in OpenSearch.  The error received was Forbidden. Message arrived on: iot'
- id: es.optional_data
  contains: [java.io.OptionalDataException]
  meaning: OpenSearch loses a request's user between nodes, so some requests fail.
  advice: This is a bug in 1.3.13, 2.0 and 2.1. Upgrade to the last 1.3 or to 2.19.
  source: https://github.com/opensearch-project/security/issues/1961
  examples:
  - 'java.io.OptionalDataException: null'
- id: es.unauthorized
  contains: [is unauthorized for, 'o permissions for [', No index-level perm match, No cluster-level perm match]
  meaning: A user lacks a privilege.
  advice: >-
    Grant the named action on that index to the user's role (`GET _security/user/NAME`); listing all indices needs it on
    `*`. In OpenSearch, also map the role (`_plugins/_security/api/rolesmapping`; `PUT` replaces the whole mapping, so
    include what `GET` shows). Snapshots need `manage_snapshots`.
  source: https://github.com/opensearch-project/OpenSearch/issues/3878
  examples:
  - 'no permissions for [indices:data/read/search] and User [name=aicasino, backend_roles=[], requestedTenant=]: security_exception'
- id: es.token_already_refreshed
  kind: harmless
  contains: [token has already been refreshed, token document is missing, The token has expired, token is expired]
  meaning: A Kibana session has expired.
  advice: This is harmless. Log in again, and if that fails, delete the browser's Kibana cookies.
  source: https://github.com/elastic/kibana/issues/22905
  examples:
  - '[illegal_state_exception] token document is missing and must be present'
- id: es.openid_login_failed
  contains: [Failed to authenticate user with OpenID Connect, SAML message cannot be]
  min_count: 3
  meaning: OpenID Connect or SAML logins fail.
  advice: >-
    The following lines usually show clock skew (`chronyc tracking`), a wrong client secret or an unreachable provider.
    If it is intermittent, compare the nodes.
  source: https://github.com/elastic/elasticsearch/issues/91649
  examples:
  - Authentication to realm oidc1 failed - Failed to authenticate user with OpenID Connect
- id: es.failed_determine_health_cluster
  contains:
  - Failed to determine the health of the cluster
  - Your cluster health is currently RED
  - Failed to reset password for
  meaning: Passwords cannot be set while the cluster is unhealthy.
  advice: >-
    Run `bdops es check`, and fix a missing master or red status first. With TLS, pass `--url https://HOST:9200` with a
    name from the certificate.
  source: https://github.com/elastic/elasticsearch/issues/74063
  examples:
  - Your cluster health is currently RED.
- id: es.no_ingest_node
  contains: [There are no ingest nodes in this cluster]
  meaning: No node can run ingest pipelines.
  advice: 'Add `ingest` to a node''s `node.roles` (before 7.9, `node.ingest: true`), and run `bdops es restart` for it.'
  examples:
  - '{"type":"illegal_state_exception","reason":"There are no ingest nodes in this cluster, unable to forward request to an ingest node."}'
- id: es.pipeline_field_missing
  contains: ['not present as part of path [']
  meaning: A pipeline needs a field that some documents lack.
  advice: 'Add `ignore_missing: true` or an `if` (`ctx.FIELD != null`) to that processor.'
  examples:
  - '{"type":"illegal_argument_exception","reason":"field [message] not present as part of path [message]"}'
- id: es.no_processor_type_exists_name
  contains: ['No processor type exists with name [']
  meaning: A pipeline uses an unknown processor.
  advice: >-
    For `attachment`, install `ingest-attachment` on all nodes, and run `bdops es restart`. OpenSearch has no `enrich`,
    `inference` or `set_security_user`.
  examples:
  - '{"type":"parse_exception","reason":"No processor type exists with name [attachment]"}'
- id: es.no_enrich_index_exists_policy
  contains: [no enrich index exists for policy]
  meaning: A pipeline needs an enrich policy that was never executed.
  advice: Run `POST _enrich/policy/NAME/_execute`, and again whenever its source changes.
  examples:
  - '{"type":"illegal_argument_exception","reason":"no enrich index exists for policy with name [users]"}'
- id: es.geoip_database_unavailable
  contains: [_geoip_database_unavailable_, _geoip_expired_database, 'database file [']
  pattern: _geoip_database_unavailable_|_geoip_expired_database|database file \[[^\]]*\] doesn't exist
  meaning: IP addresses get no location, as the GeoIP database is missing.
  advice: >-
    It is downloaded automatically if the nodes can reach `geoip.elastic.co`. Otherwise put `GeoLite2-City.mmdb` into
    `config/ingest-geoip` on each ingest node, and set `ingest.geoip.downloader.enabled: false`.
  source: https://github.com/elastic/elasticsearch/issues/43376
  examples:
  - 'reason": "[database_file] database file [GeoIP2-City.mmdb] doesn''t exist'
- id: es.script_type_disabled
  contains: ['cannot execute [', 'scripts of type [inline], operation']
  pattern: cannot execute \[(?:inline|stored)\] scripts|scripts of type \[inline\], operation
  meaning: Scripts of this type are disabled.
  advice: If you trust the client, remove `script.allowed_types` on all nodes, and run `bdops es restart`.
  examples:
  - '{"type":"illegal_argument_exception","reason":"cannot execute [inline] scripts"}'
- id: es.update_non_dynamic_settings
  contains: [update non dynamic settings, 'final index setting [', ', not updateable']
  meaning: An index setting is static, or can be changed only while the index is closed.
  advice: >-
    For analyzers, run `POST INDEX/_close`, change them, and run `POST INDEX/_open`; the index is unavailable meanwhile.
    The number of shards needs `_split`, `_shrink` or `_reindex`. Change the template for new indices.
  examples:
  - 'reason": "final logs setting [index.number_of_shards], not updateable'
- id: es.timestamp_out_of_range
  contains: [is outside of ranges of currently writable indices]
  meaning: Metrics are too old or too new for their data stream.
  advice: >-
    Check the sender's clock. The stream accepts two hours back and half an hour ahead. Put old data into a regular
    index.
  examples:
  - reason":"the document timestamp [2023-01-01T00:00:00.000Z] is outside of ranges of currently writable indices [[2023-03-01T08:00:00.000Z,2023-03-01T14:00:00.000Z
- id: es.routing_fields_missing
  contains: [contain any routing fields]
  meaning: Metrics lack the routing fields of their data stream.
  advice: >-
    The sender must fill at least one field of the template's `index.routing_path`. For an Elastic integration, upgrade
    its assets in Kibana.
  examples:
  - 'reason":"Error extracting routing: source didn''t contain any routing fields'
- id: es.data_stream_template_missing
  contains: [no matching index template found for data stream]
  meaning: A data stream has no template.
  advice: >-
    Create it with `PUT _index_template/NAME`, its pattern and `"data_stream": {}`. For Beats, run `filebeat setup`.
  examples:
  - reason":"no matching index template found for data stream [logs-a-b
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
  examples:
  - reason":"composable template [logs] template after composition is invalid
- id: es.template_in_use
  contains: [cannot be removed as they are still in use, as they are in use by a data stream]
  meaning: A template cannot be deleted because it is in use.
  advice: >-
    If another template uses it, change that one first. If a data stream does, update it with `PUT _index_template/NAME`
    instead, because it can only be deleted together with the stream and all its data.
  examples:
  - reason":"component templates [base] cannot be removed as they are still in use by index templates [logs
- id: es.invalid_index_name
  contains: [invalid_index_name_exception, InvalidIndexNameException, 'Invalid index name [']
  meaning: An index name is invalid.
  advice: >-
    Use lowercase, without spaces, `:` or `#`, and do not start with `_`, `-` or `+`. If the name contains `%{` or `{{`,
    give the sender's field a default.
  examples:
  - '{"type":"invalid_index_name_exception","reason":"Invalid index name [logs-%{[service]}], must be lowercase"}'
- id: es.alias_instead_of_index
  contains: ['matches an alias, specify the corresponding concrete indices']
  meaning: A request names an alias where it needs an index.
  advice: Check `GET _cat/aliases?v`, and name those indices if you really mean them.
  examples:
  - reason":"The provided expression [logs] matches an alias, specify the corresponding concrete indices instead.
- id: es.wildcard_expressions_all_indices_not_allowed
  contains: [Wildcard expressions or all indices are not allowed]
  meaning: Indices can be deleted or closed only by their full names.
  advice: This prevents accidents. Review `GET _cat/indices/PATTERN?h=index`, and list the names.
  examples:
  - reason":"Wildcard expressions or all indices are not allowed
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
  examples:
  - '{"type":"action_request_validation_exception","reason":"Validation Failed: 1: no requests added;"}'
- id: es.search_allow_expensive_queries
  contains: [search.allow_expensive_queries]
  meaning: Expensive queries are disabled.
  advice: >-
    Find out why, before you set `search.allow_expensive_queries: null` with `PUT _cluster/settings`. Many queries work
    without a leading `*`.
  examples:
  - reason":"[wildcard] queries cannot be executed when 'search.allow_expensive_queries' is set to false.
- id: es.search_shard_limit
  contains: ['shards, which is over the limit of']
  meaning: A search covers more shards than is allowed.
  advice: Use a shorter time range or fewer indices. Many small shards make every search expensive (ES_SHARD_LIMIT).
  examples:
  - reason":"Trying to query 1523 shards, which is over the limit of 1000. This limit exists because querying many shards at the same time can make the job of the coordinating node very CPU and/or memory intensive.
- id: es.ngram_diff_too_large
  contains: [between max_gram and min_gram, between max_shingle_size and min_shingle_size]
  meaning: An analyzer's n-gram or shingle range exceeds the limit.
  advice: >-
    Set `index.max_ngram_diff` or `index.max_shingle_diff` (1 since version 7) to the value in the line, also in the
    template. A wide range takes much space.
  examples:
  - 'reason":"The difference between max_gram and min_gram in NGram Tokenizer must be less than or equal to: [1] but was [9]. This limit can be set by changing the [index.max_ngram_diff] index level setting.'
- id: es.http_header_larger
  contains: [HTTP header is larger than, TooLongHttpHeaderException, too_long_http_header_exception]
  meaning: A client sends HTTP headers that are too large.
  advice: >-
    Make the proxy drop cookies or long tokens. Otherwise double `http.max_header_size` on all nodes, and run `bdops es
    restart`.
  examples:
  - 'io.netty.handler.codec.TooLongFrameException: HTTP header is larger than 8192 bytes.'
- id: es.invalid_field_name
  contains: [makes object resolution ambiguous, cannot contain only whitespace, field name cannot be an empty string]
  meaning: A field name is empty or has a misplaced dot.
  advice: >-
    Rename or drop the field in the sender or a pipeline. A name must not start or end with a dot, or have two in a row.
  examples:
  - reason":"field name cannot be an empty string
- id: es.analyzer_not_defined
  contains: [has not been configured in mappings]
  meaning: A mapping names an analyzer that its index does not have.
  advice: Define it in `settings.analysis` of the same index or template.
  examples:
  - 'reason":"Failed to parse mapping [_doc]: analyzer [german_x] has not been configured in mappings'
- id: es.no_such_remote_cluster
  contains: ['no such remote cluster: [', no_such_remote_cluster_exception, NoSuchRemoteClusterException]
  meaning: A request names an unknown remote cluster.
  advice: >-
    See `GET _remote/info`, and add `cluster.remote.NAME.seeds` with `PUT _cluster/settings`. Check for an accidental
    `:` in an index name.
  examples:
  - '{"type":"no_such_remote_cluster_exception","reason":"no such remote cluster: [west]"}'
- id: es.trying_create_too_many_buckets
  contains: [Trying to create too many buckets]
  meaning: A search creates too many buckets.
  advice: >-
    Use a shorter time range, a longer interval or fewer nested aggregations. A higher `search.max_buckets` costs heap.
  source: https://github.com/datacite/lupo/issues/359
  examples:
  - '[503] {"error":{"root_cause":[{"type":"too_many_buckets_exception","reason":"Trying to create too many buckets. Must be less than or equal to: [10000] but was [10001]. This limit can be set by changing the [search.max_buckets] cluster level'
- id: es.result_window_too_large
  contains: [Result window is too large, Batch size is too large]
  meaning: A client requests too many hits, or pages too deep.
  advice: Use `search_after` or a scroll. A higher `index.max_result_window` costs heap for every page.
  source: https://github.com/elastic/elasticsearch/issues/18124
  examples:
  - '[query_phase_execution_exception] Result window is too large, from + size must be less than or equal to: [10000] but was [45120]. See the scroll api'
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
  source: https://github.com/elastic/elasticsearch/issues/9787
  examples:
  - 'too many boolean clauses]; nested: TooManyClauses[maxClauseCount is set to 1024]; }]'
- id: es.trying_retrieve_too_many_docvalue_fields
  contains: [Trying to retrieve too many docvalue_fields]
  meaning: An index has more date fields than Kibana may request at once.
  advice: >-
    Set `index.max_docvalue_fields_search: 200` with `PUT INDEX/_settings` and in the template. Kibana 7.11 and later do
    not need it.
  source: https://github.com/elastic/kibana/issues/22897
  examples:
  - 'Trying to retrieve too many docvalue_fields. Must be less than or equal to: [100] but was [122]. This limit can be set by changing the [index.max_docvalue_fields_search] index level setting.'
- id: es.maximum_allowed_analyzed_highlighting
  contains: [maximum allowed to be analyzed for highlighting]
  meaning: A field is too long to be highlighted.
  advice: Disable `doc_table:highlight` in Kibana's advanced settings, or raise `index.highlight.max_analyzed_offset`.
  source: https://github.com/elastic/kibana/issues/78947
  examples:
  - reason":"The length of [foo] field of [lI-O2XQBFxy84PJko7GD] doc of [test] index has exceeded [1000000] - maximum allowed to be analyzed for highlighting.
- id: es.async_response_too_large
  contains: [Can't store an async search response larger, is bigger than the maximum allowed]
  meaning: A search response is too large.
  advice: Request a shorter time range, fewer fields or fewer rows.
  source: https://github.com/elastic/kibana/issues/169640
  examples:
  - The content length (536870890) is bigger than the maximum allowed string (536870888)
- id: es.http_line_larger
  contains: [An HTTP line is larger than, too_long_http_line]
  meaning: A request URL is too long, often because it lists many indices.
  advice: >-
    Use a pattern (`logs-*`) or the request body. Otherwise set `http.max_initial_line_length: 16kb` on all nodes, and
    run `bdops es restart`.
  source: https://github.com/elastic/elasticsearch/issues/30753
  examples:
  - TransportError(400, 'too_long_frame_exception', 'An HTTP line is larger than 4096 bytes.')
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
  source: https://github.com/elastic/beats/issues/24119
  examples:
  - 'Payload content length greater than maximum allowed: 1048576'
- id: es.immense_term
  contains: [immense term]
  meaning: A document is rejected because a value is too long for a `keyword` field.
  advice: >-
    Set `ignore_above: 8191` in the template, or map the field as `text`. Then write to a new index (`POST
    ALIAS/_rollover`).
  source: https://github.com/arkime/arkime/issues/458
  examples:
  - 'java.lang.IllegalArgumentException: Document contains at least one immense term in field="rawus" (whose UTF8 encoding is longer than the max length 32766), all of which were skipped.'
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
  source: https://github.com/magento/magento2/issues/21583
  examples:
  - '{"type":"mapper_parsing_exception","reason":"No handler for type [string] declared on field [activity]"}'
- id: es.unknown_endpoint
  contains: [o handler found for uri, 'Content-Type header [', Unable to parse response body for Response]
  meaning: A client calls an API that this server does not have.
  advice: >-
    It was built for another version or for the other product (`_ilm`, `_license`, `_xpack`). Use a client that matches
    `GET /`.
  source: https://github.com/arkime/arkime/issues/782
  examples:
  - '{"error":"Content-Type header [] is not supported","status":406}'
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
  source: https://github.com/elastic/elasticsearch/issues/93762
  examples:
  - '{"type":"action_request_validation_exception","reason":"Validation Failed: 1: type is missing;"}'
- id: es.kubernetes_labels
  contains: [kubernetes.labels]
  pattern: kubernetes\.labels\.[^\]]*\].*(?:of type object|as object, but found|cannot be changed|object mapping)
  meaning: Logs are rejected because Kubernetes labels conflict in the mapping.
  advice: >-
    `app` and `app.kubernetes.io/name` cannot coexist. Replace the dots (Fluent Bit: `Replace_Dots On`; Fluentd:
    `dedot`; Filebeat: `labels.dedot: true`), and write to a new index.
  source: https://github.com/fluent/fluent-bit/issues/2368
  examples:
  - '400 - Rejected by Elasticsearch [error type]: illegal_argument_exception [reason]: ''Can''t merge a non object mapping [kubernetes.labels.app] with an object mapping [kubernetes.labels.app]'''
- id: es.template_matches_system_index
  contains: [strict_dynamic_mapping_exception]
  pattern: '"index" ?: ?"\.[^"]*".*strict_dynamic_mapping_exception'
  meaning: A catch-all template applies a foreign mapping to a system index.
  advice: >-
    Find a pattern such as `*` or `.security-*` in `GET _template` and `GET _index_template`. Narrow it, or save and
    delete an outdated template, whose settings new indices then lose. Delete only the unfinished copy
    (`...-reindexed-for-8`), and only while its source index exists and has the alias. Then try again.
  source: https://github.com/elastic/elasticsearch/issues/86801
  examples:
  - '{"index":".security-7-reindexed-for-8","type":"_doc","id":"a","cause":{"type":"strict_dynamic_mapping_exception","reason":"mapping set to strict, dynamic introduction of [creation_time] within [_doc] is not allowed"},"status":400}'
- id: es.strict_dynamic_mapping
  contains: [strict_dynamic_mapping_exception, StrictDynamicMappingException, 'dynamic introduction of [']
  meaning: An index rejects fields that are not in its mapping.
  advice: >-
    Add the field with `PUT INDEX/_mapping` and in the template, or set `dynamic: false` to store it unsearchable. After
    a client upgrade, load its new template.
  source: https://github.com/legrego/homeassistant-elasticsearch/issues/64
  examples:
  - '''error'': {''type'': ''strict_dynamic_mapping_exception'', ''reason'': ''mapping set to strict, dynamic introduction of [hass] within [doc] is not allowed''}'
- id: es.nested_limit
  contains: [nested documents has exceeded the allowed limit, 'Limit of nested fields [', 'Limit of mapping depth [']
  meaning: Documents are nested too deeply or too often.
  advice: >-
    Map the object as `flattened` (OpenSearch: `flat_object`), or split the document. Raise the named limit only
    slightly.
  examples:
  - Limit of nested fields [50] has been exceeded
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
  source: https://github.com/elastic/elasticsearch/issues/58478
  examples:
  - "[DEBUG][o.e.a.b.T.BulkRequestModifier] [S] failed to execute pipeline [_none] for document [test-index/_doc/1]\norg.elasticsearch.ingest.IngestProcessorException: java.lang.IllegalArgumentException: Provided Grok expressions do not match field value: [06-10-2020 04:49:01: ]"
- id: es.template_priority_conflict
  contains: [multiple index templates may not match]
  meaning: A template is rejected because another has the same pattern and priority.
  advice: Change its `priority` (above 200 to override Elastic's `logs-*-*` and `metrics-*-*`), or rename its indices.
  source: https://github.com/pfelk/pfelk/issues/406
  examples:
  - index template [pfelk] has index patterns [*-pfelk-captive*] matching patterns from existing templates [logs-system.syslog] with patterns (x => [logs-*]) that have the same priority [200], multiple index templates may not match during index creation, please
- id: es.whitelisted_reindex_remote
  contains: [whitelisted in reindex.remote, allowlisted in reindex.remote]
  meaning: Reindexing from that remote cluster is not allowed.
  advice: >-
    Add `HOST:PORT` to `reindex.remote.whitelist` (OpenSearch: `reindex.remote.allowlist`) on all nodes, with
    `reindex.ssl.certificate_authorities` for `https`, and run `bdops es restart`.
  source: https://github.com/elastic/elasticsearch/pull/145357
  examples:
  - 'java.lang.IllegalArgumentException: [otherhost:9200] not whitelisted in reindex.remote.whitelist'
- id: es.no_write_index_defined_alias
  contains: [no write index is defined for alias, can't execute a single index op]
  meaning: A client writes to an alias that has no write index.
  advice: >-
    Check `GET _alias/ALIAS`, and run `POST _aliases` with `add` and `is_write_index: true` for the newest index. Stop
    other programs from adding the alias.
  source: https://github.com/elastic/elasticsearch/issues/26976
  examples:
  - Alias [test-schema-active-logs] has more than one indices associated with it [[test-schema-000004, test-schema-000005]], can't execute a single index op
- id: es.write_index_data_stream
  contains: [is the write index for data stream]
  meaning: A data stream's write index cannot be deleted.
  advice: >-
    If nobody needs its documents, run `POST STREAM/_rollover`, then delete it. {LOST}. `DELETE _data_stream/STREAM`
    would delete all data of the stream.
  source: https://github.com/elastic/elasticsearch/pull/58358
  examples:
  - index [.ds-logs-000002] is the write index for data stream [logs] and cannot be deleted
- id: es.forbidden_index_closed
  contains: [FORBIDDEN/4/index closed, index_closed_exception, IndexClosedException]
  meaning: An index is closed.
  advice: >-
    If it is still needed, run `POST INDEX/_open`; no data is lost. Write to the newest index of a series through its
    alias, and use `ignore_unavailable` in searches.
  source: https://github.com/elastic/elasticsearch/issues/88837
  examples:
  - '[WARN ] elasticsearch - Could not index event to Elasticsearch. {:status=>400, :response=>{"create"=>{"status"=>400, "error"=>{"type"=>"index_closed_exception", "reason"=>"closed", "index"=>".ds-logs-app-default-2022.07.27-000002"}}}}'
- id: es.forbidden_index_preparing_close
  contains: [FORBIDDEN/4/index preparing to close]
  meaning: An index rejects writes because it is closing, or was left half closed.
  advice: >-
    Find it under block 4 in `GET _cluster/state/blocks`. `POST INDEX/_open` allows writes again, and `POST
    INDEX/_close` finishes closing. No data is lost.
  source: https://github.com/logstash-plugins/logstash-output-elasticsearch/issues/888
  examples:
  - '[2019-10-17T08:06:06,883][INFO ][logstash.outputs.elasticsearch] retrying failed action with response code: 403 ({"type"=>"cluster_block_exception", "reason"=>"blocked by: [FORBIDDEN/4/index preparing to close. Reopen the index to allow writes again or retry'
- id: es.forbidden_cluster_read_only
  contains: [FORBIDDEN/6/cluster read-only, FORBIDDEN/13/cluster read-only]
  meaning: The whole cluster has been set to read-only.
  advice: >-
    Find out who set `cluster.blocks.read_only` or `read_only_allow_delete` (`GET _cluster/settings`), then set it to
    `null`.
  examples:
  - 'ClusterBlockException[blocked by: [FORBIDDEN/6/cluster read-only (api)];]'
- id: es.unknown_setting
  contains: ['unknown setting [']
  pattern: unknown setting \[(?!archived\.)
  meaning: A request has an unknown setting.
  advice: Check its spelling. Remove a setting of another version or a missing plugin from the template or request.
  examples:
  - reason":"unknown setting [index.lifecycle.name] please check that any required plugins are installed, or check the breaking changes documentation for removed settings
- id: es.script_failed
  contains: [script_exception, ScriptException]
  meaning: A script in a search or a pipeline fails.
  advice: >-
    `caused_by` has the reason, and `script_stack` the position. Usually a document lacks the field, so test
    `doc['F'].size() != 0`, or in pipelines `ctx.F != null`.
  examples:
  - '{"type":"script_exception","reason":"runtime error","script_stack":["doc[''f''].value","^---- HERE"]}'
- id: es.failed_find_nested_object_under_path
  contains: [failed to find nested object under path]
  meaning: A search uses a nested query on a field that is not `nested`.
  advice: The application's index has an outdated mapping. Let the application rebuild its search index.
  examples:
  - '{"type":"illegal_state_exception","reason":"[nested] failed to find nested object under path [creators]"}'
- id: es.task_result_missing
  contains: [running and hasn't stored its results]
  meaning: A client requests a task whose result was not stored.
  advice: If its node was restarted, the task is gone, so start it again. `GET _tasks?detailed` shows running tasks.
  examples:
  - '{"type":"resource_not_found_exception","reason":"task [x:1] isn''t running and hasn''t stored its results"}'
- id: es.document_missing
  contains: [document_missing_exception, DocumentMissingException]
  meaning: A client updates a document that does not exist.
  advice: >-
    Create it first, or send `doc_as_upsert: true`. Do not upsert after a delete or a rollover, because that creates a
    document with only the changed fields.
  examples:
  - '{"type":"document_missing_exception","reason":"[_doc][1]: document missing"}'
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
  source: https://github.com/arkime/arkime/issues/264
  examples:
  - 'org.elasticsearch.search.SearchParseException: [dstats_v1][0]: query[ConstantScore(_:_)],from[0],size[50]: Parse Failure [Failed to parse source [{"fields":["_parent"]}]]'
- id: es.field_type_conflict
  contains: [cannot be cast to org.apache.lucene.util.BytesRef, educing the aggregations failed]
  meaning: A field has different types in different indices, so they cannot be searched together.
  advice: >-
    See `GET PATTERN/_field_caps?fields=FIELD`. Correct the template, and search the older indices separately or `POST
    _reindex` them.
  source: https://github.com/elastic/elasticsearch/issues/11340
  examples:
  - '{"error":"ReduceSearchPhaseException[Failed to execute phase [query], [reduce] ]; nested: ClassCastException[java.lang.Long cannot be cast to org.apache.lucene.util.BytesRef]; "}'
- id: es.opendistro_ism_config
  kind: harmless
  contains: ['[.opendistro-ism-config]', ISM config index not exist]
  pattern: no such index \[\.opendistro-ism-config\]|ISM config index not exist
  meaning: OpenSearch has no ISM policies yet.
  advice: >-
    This is harmless, unless it had policies. In that case, restore `.opendistro-ism-config` from a snapshot, or
    recreate them.
  examples:
  - '[2023-02-22T13:14:30,159][ERROR][o.o.i.i.ManagedIndexCoordinator] [ofs-um690] get managed-index failed: [.opendistro-ism-config] IndexNotFoundException[no such index [.opendistro-ism-config]]'
- id: es.number_format
  contains: ['For input string:']
  pattern: 'failed to create query: For input string:'
  meaning: A search looks for text in a numeric field.
  advice: 'This is typical of a search over all fields. `lenient: true` in the query skips such fields.'
  examples:
  - '{"type":"query_shard_exception","reason":"failed to create query: For input string: ''abc''","index":"logs"}'
- id: es.field_not_indexed
  contains: [since it is not indexed]
  meaning: A search uses a field that is not indexed.
  advice: 'Its mapping has `index: false`. Correct the template, and `POST _reindex` old indices if they need it.'
  examples:
  - '{"type":"query_shard_exception","reason":"failed to create query: Cannot search on field [x] since it is not indexed."}'
- id: es.different_number_dimensions
  contains:
  - has a different number of dimensions
  - query vector has a different dimension
  - Query vector has invalid dimension
  - than defined in the mapping [
  meaning: A query vector has other dimensions than the documents.
  advice: Use the same model for queries and documents, and write the documents to a new index.
  examples:
  - '{"type":"illegal_argument_exception","reason":"The query vector has a different number of dimensions [3] than the document vectors [768]."}'
- id: es.no_field_found
  contains: ['No field found for [']
  pattern: No field found for \[[^\]]*\] in mapping
  meaning: A script reads a field that some documents or indices lack.
  advice: >-
    Test `doc.containsKey('FIELD') && doc['FIELD'].size() > 0` first, and exclude unrelated indices from the pattern.
  examples:
  - '{"type":"illegal_argument_exception","reason":"No field found for [x] in mapping"}'
- id: es.search_max_keep_alive
  contains: [search.max_keep_alive]
  meaning: A search requests a longer keep-alive than is allowed.
  advice: >-
    Use less time per page (`scroll=5m`), because it restarts with each page. Open searches keep deleted data on disk.
  examples:
  - '{"type":"illegal_argument_exception","reason":"Keep alive for request (2d) is too large. It must be less than (1d). This limit can be set by changing the [search.max_keep_alive] cluster level setting."}'
- id: es.policy_in_use
  contains: [It is in use by one or more indices]
  meaning: A lifecycle policy cannot be deleted because it is in use.
  advice: >-
    Remove it from the templates, and assign another `index.lifecycle.name` with `PUT INDEX/_settings`. Read that policy
    first, because it may immediately delete indices past its age.
  examples:
  - '{"type":"illegal_argument_exception","reason":"Cannot delete policy [x]. It is in use by one or more indices: [a]"}'
- id: es.num_hits
  contains: [numHits must be > 0]
  meaning: A search requests zero hits in an unsupported way.
  advice: 'Send `size: 0` without `sort` or `collapse`, or a size of at least 1.'
  examples:
  - '{"type":"illegal_argument_exception","reason":"numHits must be > 0; please use TotalHitCountCollector if you just need the total hit count"}'
- id: es.exceeded_max_allowed_inline_script_size
  contains: [exceeded max allowed inline script size]
  meaning: A script is longer than is allowed.
  advice: >-
    Pass values in `params` instead of the script's text, which also avoids recompilation. `script.max_size_in_bytes`
    raises the limit.
  examples:
  - '{"type":"illegal_argument_exception","reason":"exceeded max allowed inline script size in bytes [65535] with size [70000] for script [x]"}'
- id: es.index_not_found
  contains: [index_not_found_exception, IndexNotFoundException, 'no such index [']
  min_count: 3
  meaning: The requested index does not exist.
  advice: >-
    Check `GET _cat/indices?v&s=index` and `GET _cat/aliases`. The application's setup usually creates it. If data is
    missing, see `bdops es snapshot list`.
  source: https://github.com/Graylog2/graylog2-server/issues/14917
  examples:
  - no such index [.opendistro-anomaly-detectors]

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
  source: https://github.com/Graylog2/graylog2-server/issues/4482
  examples:
  - Deflector exists as an index and is not an alias. (triggered 5 days ago)
- id: es.cluster_state_red
  contains: [cluster state is RED, cluster is unreachable or unhealthy, 'cluster not available, skipping']
  meaning: Graylog is waiting because the cluster is red or does not answer.
  advice: Run `bdops es check` (ES_STATUS). Graylog buffers messages and resumes automatically, so watch its disk space.
  source: https://github.com/Graylog2/graylog2-server/issues/1323
  examples:
  - 'ERROR: The Elasticsearch cluster state is RED which means shards are unassigned.'
- id: es.script_compilation_rate
  contains: [Too many dynamic script compilations within]
  meaning: Clients send more new scripts than may be compiled in 5 minutes.
  advice: >-
    This is transient after a start or while Beats pipelines load. Otherwise pass values in `params`, or raise the named
    limit (`script.max_compilations_rate: 300/5m`).
  source: https://github.com/elastic/beats/issues/9600
  examples:
  - 'retrying failed action with response code: 500 ({"type"=>"illegal_state_exception", "reason"=>"nested: CircuitBreakingException[[script] Too many dynamic script compilations within, max: [75/5m]; please use indexed, or scripts with parameters instead; this'
- id: es.fielddata_disabled
  contains: ['et fielddata=true on [', 'Field data loading is forbidden on [', 'Fielddata is disabled on [']
  meaning: A request sorts or aggregates on a text field.
  advice: >-
    Use `NAME.keyword`. If it is missing, another template takes precedence (`POST
    _index_template/_simulate_index/INDEX`); correct that, and write to a new index. Do not set `fielddata=true`, which
    fills the heap.
  source: https://github.com/opensearch-project/data-prepper/issues/1215
  examples:
  - '[illegal_argument_exception] Text fields are not optimised for operations that require per-document field data like aggregations and sorting, so these operations are disabled by default. Please use a keyword field instead. Alternatively, set fielddata=true on [traceGroup] in order to load field data by uninverting the inverted index. Note that this can use significant memory.'
- id: es.cannot_restore_index
  contains: ['cannot restore index [']
  pattern: cannot restore index \[.*already exists
  meaning: A restore fails because the index already exists.
  advice: >-
    `bdops es snapshot restore` restores it under another name. Check `GET _cat/indices/NAME`, because a client may have
    recreated it. `--into-place` replaces it, and what was written to it is lost.
  source: https://github.com/socfortress/CoPilot/issues/748
  examples:
  - 'snapshot_restore_exception: [s3:snap-1/abc] cannot restore index [wazuh_102] because an open index with same name already exists in the cluster. Either close or delete the existing index or restore the index under a different name by providing a rename'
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
  source: https://github.com/elastic/elasticsearch/issues/16716
  examples:
  - 'java.lang.IllegalArgumentException: Mapper for [_all] conflicts with existing mapping in other types:'
- id: es.cannot_override_settings_system_indices
  contains: [Cannot override settings on system indices]
  meaning: A settings request includes system indices.
  advice: Exclude them with `PUT *,-.*/_settings`. The block of a full disk is removed automatically.
  source: https://github.com/elastic/elasticsearch/issues/85799
  examples:
  - 'reason":"Cannot override settings on system indices: [.watches*] -> [blocks.read_only_allow_delete'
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
  source: https://github.com/elastic/elasticsearch/issues/10636
  examples:
  - object mapping [foo] trying to serialize a value with no field associated with it, current value [0]
- id: es.pipeline_missing
  contains: ['pipeline with id [']
  pattern: pipeline with id \[[^\]]*\] does not exist
  meaning: Documents are rejected because their ingest pipeline does not exist.
  advice: >-
    Run `filebeat setup --pipelines`, again after each upgrade. If `GET _ingest/pipeline/NAME` shows it, `PUT` it again
    to see why a node cannot load it. Clients do not resend rejected documents.
  source: https://github.com/cowrie/cowrie/issues/838
  examples:
  - 'java.lang.IllegalArgumentException: pipeline with id [geoip] does not exist'
- id: es.data_stream_needs_create
  contains:
  - only write ops with an op_type of create are allowed in data streams
  - timestamp field [@timestamp] is missing
  meaning: A program writes to a data stream as if it were an index.
  advice: >-
    Make it only create documents (Logstash: `data_stream => true` or `action => create`; Fluentd: `write_operation
    create`).
  source: https://github.com/anthonygauthier/jmeter-elasticsearch-backend-listener/issues/123
  examples:
  - 'reason": "only write ops with an op_type of create are allowed in data streams'
- id: es.unknown_setting_archived
  contains: ['unknown setting [archived.']
  meaning: Archived settings of an older version block all changes to cluster settings.
  advice: Run `bdops doctor --fix`, or set `archived.*` to `null` with `PUT _cluster/settings`. ES_VERSIONS shows them.
  source: https://github.com/elastic/elasticsearch/issues/61175
  examples:
  - 'reason": "unknown setting [archived.indices.ttl.interval] please check that any required plugins are installed, or check the breaking changes documentation for removed settings'
- id: es.forbidden_index_read_only
  contains: [FORBIDDEN/5/index read-only]
  meaning: An index rejects changes because it has `index.blocks.read_only`.
  advice: >-
    Find out who or which policy set it. Remove it with `PUT INDEX/_settings` and only `{"index.blocks.read_only":
    null}` in the request, before any other block.
  source: https://github.com/elastic/elasticsearch/issues/83346
  examples:
  - 'reason" : "index [shrunk-.ds] blocked by: [FORBIDDEN/5/index read-only (api)];'
- id: es.forbidden_index_write
  contains: [FORBIDDEN/8/index write]
  meaning: An index rejects writes because it has `index.blocks.write`.
  advice: >-
    A lifecycle policy sets this before a shrink or merge, so write to the newest index through its alias. Amazon sets
    it when disks are nearly full, so free space first. Then set it to `null`.
  source: https://github.com/cisagov/crossfeed/pull/755
  examples:
  - 'reason: ''index [a] blocked by: [FORBIDDEN/8/index write (api)];'''
- id: es.forbidden_index_metadata
  contains: [FORBIDDEN/9/index metadata]
  meaning: An index hides its settings and rejects new ones because it has `index.blocks.metadata`.
  advice: >-
    Find out who set it. Remove it with `PUT INDEX/_settings` and only `{"index.blocks.metadata": null}` in the request,
    before any other block.
  source: https://github.com/elastic/elasticsearch/issues/11593
  examples:
  - 'ClusterBlockException[blocked by: [FORBIDDEN/9/index metadata (api)];]'
- id: es.forbidden_index_read
  contains: [FORBIDDEN/7/index read]
  meaning: An index cannot be searched because it has `index.blocks.read`.
  advice: 'Find out who set it. Remove it with `PUT INDEX/_settings` and `{"index.blocks.read": null}`.'
- id: es.forbidden_cluster_create_index_blocked
  contains: [FORBIDDEN/10/cluster create-index blocked, Putting index create block on cluster]
  meaning: OpenSearch creates no indices because all its disks are nearly full.
  advice: Free space or add nodes (ES_DISK). The block is removed automatically.
  examples:
  - 'blocked by: [FORBIDDEN/10/cluster create-index blocked (api)];'
- id: es.not_enough_active_copies_meet
  contains: [Not enough active copies to meet]
  meaning: Writes wait for more active shard copies than exist.
  advice: >-
    Start the nodes that `bdops es check` reports as down. `index.write.wait_for_active_shards: 1` lets writes through,
    unless the client requests more.
  source: https://github.com/Graylog2/graylog2-server/issues/4166
  examples:
  - '{"reason":"[graylog_5728][0] Not enough active copies to meet write consistency of [QUORUM] (have 1, needed 2)."}'
- id: es.kubernetes_waits_for_green
  contains: [Cluster is not yet ready (request params, Waiting for elasticsearch cluster to become ready]
  meaning: Kubernetes waits until the cluster is green.
  advice: >-
    See ES_STATUS. Replicas without a node keep it yellow forever, so lower `number_of_replicas`, or set
    `wait_for_status=yellow` in the chart's `clusterHealthCheckParams`.
  source: https://github.com/elastic/helm-charts/issues/1434
  examples:
  - 'Readiness probe failed: Waiting for elasticsearch cluster to become ready (request params: "wait_for_status=green&timeout=1s" )'
- id: es.incompatible_cluster_routing_allocation
  contains: [incompatible_cluster_routing_allocation]
  meaning: Kibana does not start because shard allocation is disabled.
  advice: >-
    When no restart is in progress, set `cluster.routing.allocation.enable` to `null` (ES_ALLOCATION_SETTINGS). Kibana
    then continues.
  examples:
  - '[.kibana] Action failed with ''[incompatible_cluster_routing_allocation] Incompatible Elasticsearch cluster settings detected.'
- id: es.kibana_migration_locked
  contains: [Another Kibana instance appears to be migrating, Another instance of OpenSearch Dashboards appears]
  meaning: Kibana waits for a migration by another Kibana, which may have been interrupted.
  advice: >-
    Wait if another Kibana is running. Otherwise make sure that `bdops es check` is OK. Only if `GET
    _cat/aliases/.kibana*` shows no alias for the named index, delete it and restart Kibana. An index with an alias
    holds the dashboards, so keep it.
  source: https://github.com/elastic/kibana/issues/35672
  examples:
  - Another Kibana instance appears to be migrating the index. Waiting for that migration to complete.
- id: es.unable_complete_saved_object_migrations
  contains: [Unable to complete saved object migrations for, index_not_green_timeout, index_not_yellow_timeout]
  meaning: Kibana does not start because it cannot migrate its index.
  advice: >-
    Run `bdops es check` (ES_STATUS, ES_DISK, ES_SHARD_LIMIT), fix the cause, and restart Kibana. Do not delete a
    `.kibana` index, which holds the dashboards.
  examples:
  - 'FATAL  Error: Unable to complete saved object migrations for the [.kibana_task_manager] index: Unable to complete the OUTDATED_DOCUMENTS_SEARCH_OPEN_PIT step after 15 attempts, terminating.'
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
  source: https://github.com/Graylog2/graylog2-server/issues/5812
  examples:
  - 'blocked by: [FORBIDDEN/12/index read-only / allow delete (api)];'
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
  source: https://github.com/opensearch-project/security/issues/2173
  examples:
  - 'ERR: An unexpected ClusterManagerNotDiscoveredException occured: null'
- id: es.incompatible_nodes_cluster
  contains: [incompatible nodes in your cluster, is incompatible with the following]
  meaning: Kibana's version differs from the server's.
  advice: Install exactly the nodes' version. Upgrade all nodes first, and Kibana last.
  source: https://github.com/temporalio/helm-charts/issues/43
  examples:
  - 'This version of Kibana (v7.8.0) is incompatible with the following Elasticsearch nodes in your cluster: v6.8.8 @ 192.0.2.1:9200'
- id: es.belongs_more_recent_version_kibana
  contains: [belongs to a more recent version of Kibana]
  meaning: Kibana's index was written by a newer Kibana.
  advice: >-
    Start the newer version again on all hosts. To downgrade permanently, restore `.kibana*` from a snapshot before the
    upgrade. Later changes to dashboards are lost, so export them first.
  source: https://github.com/elastic/kibana/issues/64074
  examples:
  - 'tags":["fatal","root"],"message":"{ Error: Document \"default\" has property \"space\" which belongs to a more recent version of Kibana (6.6.0).'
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
  source: https://github.com/elastic/logstash/issues/5745
  examples:
  - Host name '127.0.0.1' does not match the certificate subject provided by the peer (CN=localhost)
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
  source: https://github.com/elastic/elastic-agent/issues/2042
  examples:
  - 'Error: fail to enroll: fail to execute request to fleet-server: x509: certificate signed by unknown authority'
- id: es.gave_http_response_https_client
  contains: [gave HTTP response to HTTPS client, 'SSL routines:ssl3_get_record:wrong version number']
  meaning: A client uses HTTPS, and the server HTTP.
  advice: Enable TLS on the server (`xpack.security.http.ssl`), or use `http://`.
  source: https://github.com/elastic/fleet-server/issues/3149
  examples:
  - 'fail to execute request to fleet-server: http: server gave HTTP response to HTTPS client'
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
  source: https://github.com/opensearch-project/OpenSearch-Dashboards/issues/326
  examples:
  - 'log   [16:27:35.260] [error][data][opensearch] [ConnectionError]: socket hang up'
- id: es.response_error
  contains: ['[ResponseError]: Response Error']
  min_count: 3
  meaning: OpenSearch Dashboards receives an unspecified error from OpenSearch.
  advice: >-
    This is normal for some minutes after a start. Otherwise read OpenSearch's log. Usually `opensearch.password` is
    wrong, or security is not initialized.
  source: https://github.com/wazuh/wazuh-installation-assistant/issues/837
  examples:
  - 'opensearch-dashboards[57909]: {"type":"log","tags":["error","opensearch","data"],"pid":57909,"message":"[ResponseError]: Response Error"}'
- id: es.connect_callback_failed
  contains: [the onConnect callback failed]
  pattern: the onConnect callback failed(?!.*(?:is too old|default distribution))
  meaning: A Beat reaches the server but cannot set itself up.
  advice: >-
    Its user usually lacks privileges. Have an administrator run `filebeat setup` once, and set `setup.template.enabled`
    and `setup.ilm.enabled` to `false`.
  source: https://github.com/elastic/beats/issues/25958
  examples:
  - 'ERROR [publisher_pipeline_output] pipeline/output.go:154 Failed to connect to backoff(elasticsearch(https://host1)): Connection marked as failed because the onConnect callback failed: failed to check for alias ''heartbeat-8.0.0'''
- id: es.reactor_status_stopped
  contains: ['I/O reactor status: STOPPED']
  meaning: A Java application's REST client has stopped, and does not restart.
  advice: >-
    Restart the application. The cause precedes the first such line, and is often an OutOfMemoryError; raise its heap,
    or request less at once.
  source: https://github.com/elastic/elasticsearch/issues/39946
  examples:
  - 'java.lang.IllegalStateException: Request cannot be executed; I/O reactor status: STOPPED'
- id: es.beat_setup_needs_output
  contains: [but the Elasticsearch output is not configured/enabled]
  meaning: A Beat can run its setup only with the Elasticsearch output.
  advice: >-
    Run `filebeat setup -E output.logstash.enabled=false -E 'output.elasticsearch.hosts=["HOST:9200"]'` once, then send
    to Logstash again.
  examples:
  - 'Exiting: Index management requested but the Elasticsearch output is not configured/enabled'
- id: es.kibana_unknown_setting
  contains: [definition for this key is missing]
  meaning: Kibana does not know one of its settings.
  advice: After an upgrade, rename it (`elasticsearch.url` is now `elasticsearch.hosts`) or remove it from kibana.yml.
  examples:
  - 'FATAL  Error: [config validation of [elasticsearch].url]: definition for this key is missing'
- id: es.unable_write_kibana_uuid_file
  contains: [Unable to write Kibana UUID file, Unable to write to UUID file]
  meaning: Kibana may not write to its data directory.
  advice: Run `chown -R kibana` on the `path.data` of kibana.yml.
  examples:
  - '[FATAL][root] Error: Unable to write Kibana UUID file, please check the uuid.server configuration value in kibana.yml and ensure Kibana has sufficient permissions to read / write to this file. Error was: EACCES'
- id: es.kibana_out_of_memory
  contains: [JavaScript heap out of memory]
  meaning: Kibana ran out of memory.
  advice: >-
    Add `--max-old-space-size=2048` to `node.options` (NODE_OPTIONS in a container), and give the host or container that
    much more.
  examples:
  - 'FATAL ERROR: CALL_AND_RETRY_LAST Allocation failed - JavaScript heap out of memory'
- id: es.kibana_port_in_use
  contains: [Another instance of Kibana may be running]
  meaning: Another Kibana is still running on the host.
  advice: Find it on port 5601 with `ss -ltnp`, and stop its service.
  examples:
  - 'Error: Port 5601 is already in use. Another instance of Kibana may be running!'
- id: es.kibana_not_ready
  contains: [server is not ready yet, Kibana is not ready]
  meaning: Kibana is waiting for the cluster or for its own index.
  advice: >-
    Run `bdops es log FILE` on its log (`journalctl -u kibana`, `docker logs`), and `bdops es check`. Usually nodes are
    down, its password is wrong, or disks are full.
  examples:
  - Kibana server is not ready yet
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
  source: https://github.com/mastodon/mastodon/issues/19360
  examples:
  - execution expired (Faraday::TimeoutError)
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
  source: https://github.com/fluent/fluentd/issues/2590
  examples:
  - '2019-08-26 09:26:54 -0400 [error]: #0 buffer space has too many data'
- id: es.failed_calling_webhook
  contains: [failed calling webhook]
  meaning: Kubernetes gets no response from an operator's webhook.
  advice: >-
    Start the operator (`kubectl get pods -A`). If it was removed, delete its `validatingwebhookconfiguration`, which
    loses no data.
  source: https://github.com/elastic/cloud-on-k8s/issues/1531
  examples:
  - 'msg":"Reconciler error","controller":"elasticsearch-controller","request":"default/quickstart","error":"Internal error occurred: failed calling webhook \"validation.elasticsearch.elastic.co\": Post'
- id: es.got_response_code_401
  contains: [Got response code '401', 401 Unauthorized, status=401, status code 401]
  meaning: A client sends a wrong password, or none.
  advice: >-
    Test it with `curl -u USER https://HOST:9200`. `elasticsearch-reset-password -u USER` (Elasticsearch 8) sets a new
    one, which all programs of that user then need.
  examples:
  - 'Exiting: couldn''t connect to any of the configured Elasticsearch hosts. Errors: [error connecting to Elasticsearch at http://es:9200: 401 Unauthorized]'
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
  examples:
  - 'ConnectionError: getaddrinfo ENOTFOUND elasticsearch'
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
  source: https://github.com/wazuh/wazuh/issues/39055
  examples:
  - 'message":"[ConnectionError]: connect ECONNREFUSED 127.0.0.1:9200'
- id: es.errors_bad_gateway
  contains: ['Errors::BadGateway', 'Errors::GatewayTimeout', 502 Bad Gateway, 504 Gateway Time]
  min_count: 3
  meaning: A proxy gets no response from the server.
  advice: >-
    Run `bdops es check`. If the nodes are up, check the proxy's target address and `https`. Status 504 means that its
    timeout is too short.
  source: https://github.com/mastodon/mastodon/issues/34711
  examples:
  - Elasticsearch::Transport::Transport::Errors::BadGateway ([502] )
- id: es.server_not_elasticsearch
  contains:
  - server is not Elasticsearch
  - Accept version must be either version
  - Elasticsearch is too old
  - requires the default distribution of Elasticsearch
  meaning: A client is too new for the server, or was built for the other product.
  advice: >-
    Use a client of the server's major version. For OpenSearch, use its own clients, or Elasticsearch's up to 7.13.
  source: https://github.com/elastic/kibana/issues/95309
  examples:
  - 'Connection marked as failed because the onConnect callback failed: cannot retrieve the elasticsearch license from the /_license endpoint, Filebeat requires the default distribution of Elasticsearch.'
- id: es.could_not_index_event_elasticsearch
  contains: [Could not index event to Elasticsearch, 'failed action with response of 400, dropping']
  meaning: Logstash drops documents that the server rejects.
  advice: >-
    The end of the line has the reason. `dead_letter_queue.enable: true` in logstash.yml keeps them for resending.
  source: https://github.com/Security-Onion-Solutions/securityonion/issues/10291
  examples:
  - '[WARN ][logstash.outputs.elasticsearch] Could not index event to Elasticsearch. status: 400, action: ["create", {:_id=>nil, :_index=>"x"}]'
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
  source: https://github.com/markshust/docker-magento/issues/994
  examples:
  - Unknown 400 error from Elasticsearch null
- id: es.eisdir_illegal_operation_directory
  contains: ['EISDIR: illegal operation on a directory', trying to mount a directory onto a file]
  meaning: A container has a directory where a file should be.
  advice: >-
    Docker creates one if the file to mount is missing on the host. `rmdir` it, put the file there, and recreate the
    container.
  source: https://github.com/deviantony/docker-elk/issues/831
  examples:
  - '[2023-02-24T11:01:15.387+00:00][FATAL][root] Error: EISDIR: illegal operation on a directory, read'
- id: es.no_mapping_found
  contains: ['No mapping found for [']
  pattern: No mapping found for \[[^\]]*\] in order to sort on
  meaning: A search sorts on a field that one of its indices lacks.
  advice: >-
    Exclude an unrelated index from the pattern (`logs-*,-logs-old`), or rename it. A new, empty index works after its
    first document.
  source: https://github.com/grafana/grafana/issues/9581
  examples:
  - '{"error":{"root_cause":[{"type":"query_shard_exception","reason":"No mapping found for [timestamp] in order to sort on","index":"readme"}],"type":"search_phase_execution_exception","reason":"all shards failed"}}'
- id: es.not_master
  contains: [not_master_exception, NotMasterException, not_cluster_manager_exception]
  meaning: The master changed during a request.
  advice: Retry on any node. If it recurs, run `bdops es check` (ES_MASTER).
  source: https://opensearch.org/blog/error-logs/error-log-notclustermanagerexception-node-is-not-a-cluster-manager
  examples:
  - '{"error": {"type": "not_cluster_manager_exception","reason": "node is not a cluster manager"},"status": 503}'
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
  source: https://github.com/pires/kubernetes-elasticsearch-cluster/issues/162
  examples:
  - '[search_phase_execution_exception] all shards failed'

# Frequent messages that need no action.
harmless:
- id: es.received_plaintext_http_traffic_https
  contains: [received plaintext http traffic on an https channel, not an SSL/TLS record]
  pattern: received plaintext http traffic on an https channel|{OF_HTTP}{THROWN}not an SSL/TLS record
  meaning: A client uses HTTP, and the server HTTPS.
  advice: This is harmless to the server. Make the client use `https://` with the cluster's CA.
  source: https://github.com/opensearch-project/OpenSearch/issues/843
  examples:
  - '[2021-07-28T11:17:22,451][ERROR][o.o.s.s.h.n.SecuritySSLNettyHttpServerTransport] [n1] Exception during establishing a SSL connection: io.netty.handler.ssl.NotSslRecordException: not an SSL/TLS record: 4745'
- id: es.client_distrusts_ca
  contains: [did not trust this server's certificate, Exception during establishing a SSL connection, SSL Problem]
  pattern:
  - did not trust this server's certificate.*Netty4HttpChannel
  - '{OF_HTTP}{THROWN}(?:bad_certificate|certificate_unknown|unknown_ca)'
  meaning: A client does not trust the cluster's CA.
  advice: This is harmless to the server. Give the client the CA, which Elasticsearch 8 keeps in `certs/http_ca.crt`.
  source: https://github.com/opensearch-project/logstash-input-opensearch/issues/16
  examples:
  - '[2021-07-28T11:17:22,451][ERROR][o.o.s.s.h.n.SecuritySSLNettyHttpServerTransport] [n1] Exception during establishing a SSL connection: javax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_unknown'
- id: es.content_type_header
  contains: [aught exception while handling client http traffic, content_type_header_exception]
  pattern:
  - '{OF_HTTP}{THROWN}only one Content-Type'
  - content_type_header_exception
  meaning: A client sends two `Content-Type` headers.
  advice: This is harmless to the server. Make the client library or its proxy send only one.
  examples:
  - "[2017-11-23T12:58:42,327][WARN ][o.e.h.n.Netty4HttpServerTransport] [192.0.2.1] caught exception while handling client http traffic, closing connection [id: 0xd0fe8fda, L:/127.0.0.1:9200 - R:/127.0.0.1:54418]\njava.lang.IllegalArgumentException: only one Content-Type header should be provided"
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
  source: https://github.com/fabric8io/elasticsearch-cloud-kubernetes/issues/47
  examples:
  - '[WARN ][http.netty] [n] Caught exception while handling client http traffic, closing connection [id: 0x1, /192.0.2.1:1 => /192.0.2.2:9200]'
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
  source: https://github.com/SonarSource/docker-sonarqube/issues/315
  examples:
  - "2019.09.16 02:25:12 WARN app[][o.e.t.OutboundHandler] send message failed [channel: Netty4TcpChannel{localAddress=0.0.0.0/0.0.0.0:51320, remoteAddress=null}]\njava.nio.channels.ClosedChannelException: null"
- id: es.security_disabled
  contains: [built-in security features are not enabled, OpenSearch Security plugin installed but disabled]
  meaning: Security is disabled, and the server warns each client.
  advice: >-
    This is harmless only while nobody else can reach port 9200; otherwise close the port now. `xpack.security.enabled:
    true` needs transport TLS and a full cluster restart. An explicit `false` silences the warning.
  source: https://github.com/jaegertracing/jaeger/issues/3664
  examples:
  - 'Deprecation warning: 299 Elasticsearch-7.16.1-5b "Elasticsearch built-in security features are not enabled. Without authentication, your cluster could be accessible to anyone.'
- id: es.single_node_with_seed_hosts
  contains: [This node is a fully-formed single-node cluster]
  meaning: The node forms its own cluster, but has discovery settings.
  advice: >-
    To keep it alone, remove `discovery.seed_hosts`. It can never join another cluster as it is. Only if `GET
    _cat/indices` shows no data that exists nowhere else, stop it, move `path.data` away, and start it.
  examples:
  - '[WARN ][o.e.c.c.Coordinator] [n1] This node is a fully-formed single-node cluster with cluster UUID [abc], but it is configured as if to discover other nodes and form a multi-node cluster via the [discovery.seed_hosts=[m2]] setting.'
- id: es.settings_archived
  contains: [; archiving]
  meaning: Settings that this version does not know were archived.
  advice: >-
    They will block later changes to settings. Set `"archived.*": null` in `persistent` with `PUT _cluster/settings`, or
    with `PUT INDEX/_settings` for an index.
  examples:
  - '[WARN ][o.e.c.s.ClusterSettings] [m1] ignoring existing unknown persistent setting: [xpack.monitoring.old] with value [1]; archiving'
- id: es.not_their_desired_nodes
  contains: [are not on their desired nodes]
  meaning: Many shards are still moving to their desired nodes.
  advice: This is normal for hours after a node joins or leaves. After days, see ES_ALLOCATION_SETTINGS and ES_DISK.
  source: https://github.com/elastic/elasticsearch/issues/101783
  examples:
  - '[WARN ][o.e.c.r.a.a.DesiredBalanceReconciler] [50%] of assigned shards (5/10) are not on their desired nodes, which exceeds the warn threshold of [10%]'
- id: es.task_cancelled
  contains:
  - TaskCancelledException
  - task_cancelled_exception
  - parent task was cancelled
  - Task cancelled before it started
  meaning: A client cancelled a search.
  advice: This is harmless, and usual for dashboards. If it is constant, searches take longer than clients wait.
  examples:
  - 'org.elasticsearch.tasks.TaskCancelledException: The parent task was cancelled, shouldn''t start any child tasks'
- id: es.coordination_state_rejected
  contains: [CoordinationStateRejectedException]
  meaning: One master election was superseded by another.
  advice: This is harmless if `GET _cat/master` shows a master. If it repeats, check the masters' network and disks.
  examples:
  - 'org.elasticsearch.cluster.coordination.CoordinationStateRejectedException: incoming term 12 does not match current term 13'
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
  examples:
  - 'explanation" : "primary shard for this replica is not yet active'
- id: es.shard_not_started
  contains:
  - allowed when shard state is one of
  - IllegalIndexShardStateException
  - ShardNotFoundException
  - IndexShardClosedException
  meaning: A request reached a shard that is starting, relocating or closing.
  advice: This is harmless, and it is retried. If it persists, see ES_STATUS.
  examples:
  - 'org.elasticsearch.index.shard.IllegalIndexShardStateException: CurrentState[RECOVERING] operations only allowed when shard state is one of [POST_RECOVERY, STARTED]'
- id: es.no_password_generated
  contains: [Auto-configuration will not generate a password]
  meaning: The node generated no password for `elastic` at this start.
  advice: >-
    Run `elasticsearch-reset-password -u elastic` only if nobody has one. The line can appear at every start, and a
    reset locks out programs with the old password.
  examples:
  - Auto-configuration will not generate a password for the elastic built-in superuser, as we cannot  determine if there is a terminal attached to the elasticsearch process. You can use the `bin/elasticsearch-reset-password` tool to set the password for the
- id: es.dropping_warning_header
  contains: [Dropping a warning header]
  meaning: A response has more warnings than fit into its headers.
  advice: This is harmless. The deprecation log has all of them.
  examples:
  - Dropping a warning header, as their total count reached the maximum allowed of [64] set in [http.max_warning_header_count]!
- id: es.readiness_probe_failed
  contains: [Readiness probe failed]
  meaning: The pod is not ready yet.
  advice: This is harmless in the first minutes. Otherwise run `bdops es log FILE` on the output of `kubectl logs POD`.
  examples:
  - 'Warning  Unhealthy  2m  kubelet  Readiness probe failed: {"timestamp": "2023-01-01T00:00:00+00:00", "message": "readiness probe failed", "curl_rc": "7"}'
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
  examples:
  - '[2026-07-23T17:17:04,357][ERROR][o.o.a.c.l.LockService    ] [node-10] Exception occurred finding lock'
- id: es.failed_delete_temp_file
  contains: [failed to delete temp file]
  meaning: A temporary file was already deleted.
  advice: This is harmless.
  source: https://github.com/elastic/elasticsearch/issues/14989
  examples:
  - "[2015-11-30 15:54:05,217][WARN ][index.translog] [M] [questions][2] failed to delete temp file /data/indices/questions/2/translog/translog-1286082166987208532.tlog\njava.nio.file.NoSuchFileException: /data/indices/questions/2/translog/translog-1286082166987208532.tlog"
- id: es.license_expire
  contains: ['License [will expire] on']
  meaning: The license expires soon.
  advice: >-
    See ES_LICENSE. After a trial, `POST _license/start_basic?acknowledge=true` continues without machine learning, LDAP
    or SAML, so create native users first.
  examples:
  - '[WARN ][o.e.l.LicenseService] [n1] License [will expire] on [Friday, March 01, 2024].'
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
  examples:
  - '[WARN ][o.e.c.r.DelayedAllocationService] [n1] failed to submit schedule/execute reroute post unassigned shard'
- id: es.failed_delete_index
  contains:
  - failed to delete index
  - failed to delete unassigned index
  - failed to remove index
  - folders will be left on disk
  - with a different index UUID
  meaning: Remains of a deleted index occupy disk space.
  advice: The server retries, at the latest at its next start (ES_DISK). Do not delete directories while it is running.
  examples:
  - '[WARN ][o.e.i.IndicesService] [n1] [logs/x] failed to delete index'
- id: es.status_not_updated
  contains: [status is not updated, failed to reassign persistent tasks, persistent task]
  pattern: status is not updated|failed to reassign persistent tasks|[Pp]ersistent task .*failed
  meaning: A persistent task was moved to another node.
  advice: This is harmless, and it restarts there. If it keeps failing, the following lines have the cause.
  examples:
  - '[WARN ][o.e.p.PersistentTasksClusterService] [n1] The task [x] with id [y] was found but it has a different allocation id [3], status is not updated'
- id: es.no_search_context_found_id
  contains: [No search context found for id]
  meaning: A client requests the next page of an expired search.
  advice: >-
    This is harmless to the server. The client exceeded its `scroll` or `keep_alive`, or a node was restarted. Use
    smaller pages, and start again.
  source: https://github.com/spotify/heroic/issues/280
  examples:
  - 'RemoteTransportException[[d2][192.0.2.1:9300][indices:data/read/search]]; nested: SearchContextMissingException[No search context found for id [28441965]];'
- id: es.low_disk_watermark
  contains: ['low disk watermark [', would have less than the required, would have more than the allowed]
  meaning: A disk is above the low watermark, and receives no new replicas.
  advice: This is not harmful yet. See ES_DISK.
  examples:
  - '[WARN ][o.e.c.r.a.d.DiskThresholdDecider] [m1] after allocating [[i1][0]] node [A8] would have less than the required threshold of 10% free (currently 11% free, estimated shard size is 5gb), preventing allocation'
- id: es.initial_master_nodes_still_set
  contains: ['but [cluster.initial_']
  meaning: The node still has the setting that bootstraps a cluster.
  advice: >-
    With an empty disk, it could form a second cluster. Remove `cluster.initial_master_nodes`
    (`initial_cluster_manager_nodes`) on all nodes before their next restart.
  source: https://github.com/elastic/elasticsearch/issues/96874
  examples:
  - '[WARN ][o.e.c.c.ClusterBootstrapService] this node is locked into cluster UUID [abc] but [cluster.initial_master_nodes] is set to [n1]; remove this setting to avoid possible data loss caused by subsequent cluster bootstrap attempts'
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
  source: https://github.com/elastic/elasticsearch/issues/138438
  examples:
  - '[ERROR][o.e.i.g.DatabaseNodeService] [n] failed to retrieve database [GeoLite2-City.mmdb]'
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
  source: https://github.com/elastic/elasticsearch/issues/85582
  examples:
  - '[2022-04-25T10:00:00,001][WARN ][o.e.d.a.b.BulkRequestParser] [n] [types removal] Specifying types in bulk requests is deprecated.'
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
  source: https://github.com/Websoft9/docker-library/issues/972
  examples:
  - 'WARNING: A restricted method in java.lang.foreign.Linker has been called'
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
  source: https://github.com/wazuh/wazuh-indexer/issues/824
  examples:
  - '[WARN ][o.o.b.BootstrapChecks] [n] max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]'
- id: es.block_until_refresh_ran_out_slots
  contains: [block until refresh ran out of slots]
  meaning: Very many writes are waiting for a refresh.
  advice: The shard is refreshed early, which costs more. Write without `refresh=wait_for`, or in larger batches.
  examples:
  - '[WARN ][o.e.a.s.r.TransportWriteAction] [n1] block until refresh ran out of slots and forced a refresh: [index {[logs][doc][1]}]'
- id: es.timed_out_waiting_relocation_hand_off
  contains: [timed out waiting for relocation hand-off to complete]
  meaning: A shard relocation is waiting for writes to finish.
  advice: This is harmless, and it is retried. If it persists, see ES_QUEUES and ES_HOT_SPOT.
  examples:
  - '[WARN ][o.e.i.s.IndexShard] [n1] [logs][0] timed out waiting for relocation hand-off to complete'
- id: es.monitor_only_mode
  contains: ['[monitor_only mode]']
  meaning: OpenSearch reports searches that backpressure would cancel if it were enforced.
  advice: >-
    No search is cancelled. See ES_HEAP and `GET _tasks?detailed`. `search_backpressure.mode: enforced` enables
    cancellation.
  examples:
  - '[2025-07-23T13:44:31,736][WARN ][o.o.s.b.SearchBackpressureService] [os01] [monitor_only mode] cancelling task [51390] due to high resource consumption [heap usage exceeded [989.1mb >= 10.2mb]]'
- id: es.read_metadata_store
  contains: ['''t read metadata from store']
  meaning: A shard is copied in full, because the node's existing files are unusable.
  advice: This is harmless, and only takes longer.
  examples:
  - '[WARN ][o.e.i.s.TransportNodesListShardStoreMetaData] [n1] [[logs][0]] can''t read metadata from store, responding with empty'
- id: es.no_unassigned_shards
  contains: [unable to find any unassigned shards to explain, there are no unassigned shards in this cluster]
  meaning: An allocation explanation was requested, but all shards are assigned.
  advice: >-
    This is harmless. To explain one shard, pass `index`, `shard` and `primary` to `GET _cluster/allocation/explain`.
  examples:
  - '{"type":"illegal_argument_exception","reason":"unable to find any unassigned shards to explain [ClusterAllocationExplainRequest[useAnyUnassignedShard=true,includeYesDecisions?=false]"}'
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
  source: https://github.com/opensearch-project/OpenSearch/issues/15791
  examples:
  - '[ERROR][o.o.s.l.BuiltinLogTypeLoader] [n] Failed loading builtin log types from disk!'
- id: es.no_endpoint_configured_categories
  contains: [No endpoint configured for categories, Default endpoint could not be created, No default storage available]
  meaning: OpenSearch writes no audit log, because no target is configured.
  advice: 'If you need one, set `plugins.security.audit.type: internal_opensearch`.'
  examples:
  - '[ERROR][o.o.s.a.s.SinkProvider] [n1] No default storage available, audit log may not work properly. Please check configuration.'
- id: es.insecure_file_permissions
  contains: [has insecure file permissions]
  meaning: Other users on the host can read the node's settings or keys.
  advice: >-
    Make sure with `ls -l` and `chown` that the service's user owns the path, or the server loses access. Then run
    `chmod 700` on a directory or `chmod 600` on a file.
  source: https://github.com/wazuh/wazuh-indexer/issues/331
  examples:
  - '[WARN ][o.o.s.OpenSearchSecurityPlugin] [n] File /etc/opensearch/securityadmin_demo.sh has insecure file permissions (should be 0600)'
- id: es.version_conflict_engine
  contains: [version_conflict_engine_exception, VersionConflictEngineException]
  meaning: Two clients wrote the same document at once, or one sent it twice.
  advice: This is harmless, and the existing document stays. If the update is needed, use `retry_on_conflict`.
  source: https://github.com/elastic/elasticsearch/issues/89329
  examples:
  - version_conflict_engine_exception version conflict, required seqNo [69120140], primary term [1]. current document has seqNo [103022466]
- id: es.resource_already_exists
  contains: [resource_already_exists_exception, ResourceAlreadyExistsException, IndexAlreadyExistsException]
  meaning: A client tried to create an index that already exists.
  advice: This is harmless, and typical of two processes that start together. Restart the client if it exited.
  source: https://github.com/camunda/camunda/issues/25812
  examples:
  - 'ElasticsearchException: [es/indices.create] failed: [resource_already_exists_exception] index [operate-sequence-flow-8.3.0_/mi8] already exists'
- id: es.mark_copy_stale
  contains: [mark copy as stale, marking unavailable shards as stale]
  meaning: A replica that missed writes while its node was away is marked stale.
  advice: This is harmless, and a new one is created. If it repeats, find out why that node leaves.
  source: https://github.com/hbz/lobid-gnd/issues/347
  examples:
  - '[2023-08-21T01:02:56,712][WARN ][o.e.c.a.s.ShardStateAction] [weywot5] [gnd_20221212][1] received shard failed for shard id [[gnd_20221212][1]], allocation id [0cviwdCGTrmhJxDv5BR-iw], primary term [4] message [mark copy as stale]'
- id: es.cluster_routing_allocation_allow_rebalance
  contains: ['cluster.routing.allocation.allow_rebalance] is set to']
  meaning: Shards are not rebalanced while some are unassigned.
  advice: This is harmless. See ES_UNASSIGNED_SHARDS.
  source: https://github.com/elastic/elasticsearch/issues/98965
  examples:
  - 'explanation" : "the cluster has unassigned shards and cluster setting [cluster.routing.allocation.allow_rebalance] is set to [indices_all_active'
- id: es.unable_install_syscall_filter
  contains: [unable to install syscall filter, seccomp unavailable]
  meaning: The kernel or container does not allow the system call filter.
  advice: The node runs without this protection, which would prevent it from starting other programs.
  examples:
  - "[WARN ][o.e.b.JNANatives] [n] unable to install syscall filter: \njava.lang.UnsupportedOperationException: seccomp unavailable: CONFIG_SECCOMP not compiled into kernel, CONFIG_SECCOMP and CONFIG_SECCOMP_FILTER are needed"
- id: es.performance_analyzer_noise
  contains: [No bind variables have been provided with a single statement]
  meaning: OpenSearch's Performance Analyzer fills a log.
  advice: This is harmless. Set DISABLE_PERFORMANCE_ANALYZER_AGENT_CLI=true in the container's environment.
  source: https://github.com/opensearch-project/opensearch-build/issues/1588
  examples:
  - No bind variables have been provided with a single statement batch execution. This may be due to accidental API misuse
- id: es.plugin_requires_additional_permissions
  contains: [plugin requires additional permissions]
  meaning: A plugin lists the permissions that it needs.
  advice: This is harmless. `install --batch` skips the prompt.
  source: https://github.com/opensearch-project/opensearch-k8s-operator/issues/347
  examples:
  - 'WARNING: plugin requires additional permissions'
- id: es.no_actionable_items_list
  contains: [No actionable items in list]
  meaning: Curator finds no index that matches its filters.
  advice: >-
    If none is due, set `ignore_empty_list: true` in the action. Otherwise compare its patterns with `GET _cat/indices`.
  source: https://github.com/Security-Onion-Solutions/securityonion/issues/2697
  examples:
  - '2021-01-21 09:27:04,363 ERROR     Unable to complete action "close".  No actionable items in list: <class ''curator.exceptions.NoIndices''>'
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
  source: https://github.com/spujadas/elk-docker/issues/186
  examples:
  - '[WARN ][logstash.outputs.elasticsearch] Restored connection to ES instance {:url=>"http://localhost:9200/"}'
- id: es.generating_random_key_xpack
  contains: [Generating a random key for xpack]
  meaning: Kibana generates new keys at every start.
  advice: >-
    Users must log in again, and alerts stop working. Put the output of `kibana-encryption-keys generate` into
    kibana.yml on all its hosts.
  examples:
  - '[warning][config][plugins][security] Generating a random key for xpack.security.encryptionKey. To prevent sessions from being invalidated on restart, please set xpack.security.encryptionKey in the kibana.yml'
- id: es.could_not_register_mbeans
  contains: [Could not register mbeans]
  meaning: The logging MBeans could not be registered.
  advice: This is harmless.
  source: https://github.com/elastic/elasticsearch/issues/24496
  examples:
  - '2017-05-04 13:35:32,869 main ERROR Could not register mbeans java.security.AccessControlException: access denied ("javax.management.MBeanTrustPermission" "register")'

# Unspecific errors, which are reported only if no rule above matches.
fallback:
- id: es.reconciler_error
  contains: [Reconciler error]
  meaning: The Kubernetes operator cannot reconcile the cluster.
  advice: >-
    The line ends with the cause. Correct the resource with `kubectl edit`, and the operator retries. If it waits for
    the server, read `kubectl logs POD`.
  examples:
  - '{"level":"error","ts":"2023-09-25T11:48:52.660Z","msg":"Reconciler error","controller":"opensearchcluster","error":"failed to create resource: Job.batch primary-snapshotrepoconfig-update is invalid: spec.template.spec.containers[0].volumeMounts[4].name: Not'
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
  source: https://github.com/Graylog2/graylog2-server/issues/19533
  examples:
  - 'Unable to perform search query: OpenSearch exception [type=concurrent_modification_exception, reason=null].'
- id: es.class_not_found
  contains: [NoClassDefFoundError, NoSuchMethodError, ClassNotFoundException, IncompatibleClassChangeError]
  meaning: A Java program has libraries of incompatible versions.
  advice: >-
    For a client, use the server's version for all Elasticsearch, OpenSearch and Lucene libraries. For the server,
    reinstall the same version and its plugins.
  source: https://github.com/apache/flink-connector-opensearch/pull/38
  examples:
  - 'java.lang.NoClassDefFoundError: org.apache.flink.opensearch2.shaded.org.opensearch.node.Node (initialization failure)'
