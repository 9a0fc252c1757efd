# Log rules for Trino. bdops/logs/rules.py describes the format.

# Why a process exits, most certain first.
fatal:
- include: jvm.heap_too_small
  examples:
  - Too small initial heap
- include: jvm.cgroups_unreadable
- id: trino.file_system_property_unused
  contains: [was not used]
  pattern: Configuration property '{OF_FILES}[^']*' was not used
  meaning: A file system property is unused, usually because that file system is not enabled.
  advice: >-
    Since 458 no file system is enabled by default: enable it in the catalog file, where these properties belong, then
    start the server. `s3.*` needs `fs.native-s3.enabled=true` (`fs.s3.enabled` in the newest versions); Azure and GCS
    are similar. HDFS needs `fs.hadoop.enabled=true`. Migrate `hive.s3.*`, `hive.azure.*` and `hive.gcs.*` to the new
    names in Trino's manual. If it is already enabled, the name is misspelled or from another version.
  examples:
  - '1) Error: Configuration property ''s3.region'' was not used'
- id: trino.defunct_property
  contains: [was not used, Defunct property]
  pattern: Configuration property '(?!{OF_FILES})[^']*' was not used|Defunct property '
  meaning: A property is unknown to this version, or is in the wrong file.
  advice: >-
    Remove the property or correct its name, then start the server. After an upgrade, the release notes name its
    replacement. Server properties do not belong in a catalog file, and connector or coordinator properties do not
    belong in a worker's config.properties.
  source: https://github.com/operate-first/operations/issues/466
  examples:
  - '1) Error: Configuration property ''query.max-length'' was not used'
- id: trino.invalid_memory_configuration
  contains: [Invalid memory configuration]
  meaning: The query memory limits do not fit in the heap.
  advice: >-
    `query.max-memory-per-node` plus `memory.heap-headroom-per-node` must be less than `-Xmx` in jvm.config. Lower them
    or raise the heap, then start the server.
- id: trino.invalid_configuration_property
  contains: [Invalid configuration property, Invalid value ']
  meaning: A property has an invalid value.
  advice: >-
    Correct the property in the line, then start the server. If its value contains other properties, the file has lost
    its line breaks. "Must not be null" means the property is missing. Connector properties belong in the file of the
    catalog being loaded, server properties in config.properties, and `node.*` in node.properties.
  source: https://github.com/trinodb/trino/issues/17880
  examples:
  - 1) Invalid value 'true query.max-memory=1GB' for type boolean (property 'coordinator')
- id: trino.connector_not_installed
  contains: [No factory for connector]
  meaning: A catalog names a connector that is not installed.
  advice: >-
    Correct `connector.name` in the catalog file, or install the plugin in the `plugin` directory. Then start the
    server.
- id: trino.plugin_dir_empty
  contains: [No service providers of type]
  meaning: A directory under `plugin` contains no loadable plugin.
  advice: >-
    The line names the directory. Its main jar is missing or corrupt: unpack it again from this version's archive, or
    move the directory out of `plugin`. Then start the server.
  source: https://github.com/trinodb/trino/issues/27915
  examples:
  - 'IllegalStateException: No service providers of type io.trino.spi.Plugin in the classpath'
- id: trino.file_limit_too_low
  contains: [file descriptors (found]
  pattern: requires at least \d+ file descriptors
  meaning: The open file limit is too low to start.
  advice: Set `LimitNOFILE=131072` in the service (in a container, the runtime's `nofile`), then start the server.
  examples:
  - 'ERROR: Trino requires at least 4096 file descriptors (found 1024)'
- id: trino.shared_secret_missing
  contains: [Shared secret (internal-communication.shared-secret) is required, Internal shared secret must be set]
  meaning: Authentication or TLS is enabled without a shared secret.
  advice: Set `internal-communication.shared-secret` to the same long random value on all servers, then start them.
  source: https://github.com/trinodb/trino/issues/12397
  examples:
  - Shared secret (internal-communication.shared-secret) is required when authentication is enabled
- include: jvm.wrong_java_version
  also_contains: [Trino requires Java]
  advice: Install the Java version that this Trino version requires, and make the service use it.
- include: jvm.invalid_option
  also_contains:
  - 'Unrecognized option: '
  - Improperly specified VM option
  - Invalid maximum heap size
  - Could not find agent library
  - Error opening zip file or JAR manifest
  - Enabling a Security Manager is not supported
  advice: >-
    Remove the option in the line from etc/jvm.config, or install the missing agent file. After an upgrade, start from
    the jvm.config in the new version's manual.
  source: https://github.com/apache/gravitino/pull/10351
  examples:
  - Unrecognized VM option 'GCLockerRetryAllocationCount=32'
- include: jvm.heap_unavailable
  also_contains: [Initial heap size set to a larger value]
  advice: >-
    Compare `-Xms` and `-Xmx` in etc/jvm.config with `free -g` or the container's limit: about 75% of that fits. Then
    start the server.
- id: trino.config_file_missing
  contains: [onfig file is missing]
  meaning: The launcher cannot find a configuration file.
  advice: >-
    Create the file named in the line. A directory mounted over `etc` hides all of the image's files. `--etc-dir`
    selects another directory.
  source: https://github.com/scie-nz/walden/issues/3
  examples:
  - 'ERROR: JVM config file is missing: /trino/etc/jvm.config'
- id: trino.requirement_not_met
  contains: ['Trino requires ']
  pattern: Trino requires (?:amd64|x86_64|Linux|a 64-bit|a little|the system time)
  meaning: The host or Java does not meet Trino's requirements.
  advice: The line shows what is required and what was found. Fix that on this host, then start the server.
- id: trino.plugin_name_missing
  contains: ['does not contain ']
  pattern: '(?:Exception|Error): [^\n]{0,60}onfiguration [^\n]{0,200}does not contain ''?[\w.-]+[.-](?:name|manager)'
  meaning: A configuration file does not name its plugin.
  advice: >-
    Add the property in the line to that file. Every `*.properties` file in etc/catalog counts as a catalog, even an
    empty one. Then start the server.
  examples:
  - "2026-03-01T12:00:00.000Z\tERROR\tmain\tio.trino.server.Server\t\njava.lang.IllegalStateException: Catalog configuration a does not contain connector.name"
- id: trino.plugin_not_loaded
  contains: [is not registered]
  pattern: 'Exception: (?:Access control|\w+ authenticator|Group provider|Event listener factory|Catalog store|Secret provider|[\w ]{5,40} manager(?: factory)?) \S+ is not registered'
  meaning: The configuration names a plugin that is not loaded.
  advice: >-
    Correct the name in the file of that access control, authenticator, listener or manager, or install its plugin in
    `plugin`. The `Loading plugin` lines list the loaded ones.
  source: https://github.com/trinodb/trino/issues/12500
  examples:
  - "ERROR main io.trino.server.Server Exchange manager factory 'filesystem' is not registered. Available factories: []\njava.lang.IllegalArgumentException: Exchange manager factory 'filesystem' is not registered. Available factories: []"
- id: trino.plugin_duplicated
  contains: [is already registered]
  pattern: 'Exception: (?:Connector|Access control|\w+ authenticator|Group provider|[\w ]{5,40} (?:manager|factory)) ''[^''\n]+'' is already registered'
  meaning: A plugin is installed twice.
  advice: >-
    Look in `plugin` for two directories that provide it, as after an in-place upgrade. Move one out, then start the
    server.
  examples:
  - "2026-03-01T12:00:00.000Z\tERROR\tmain\tio.trino.server.Server\t\njava.lang.IllegalArgumentException: Connector 'hive' is already registered"
- id: trino.environment_variable_unset
  contains: [nvironment variable]
  pattern: (?:Error|Exception)[^\n]{0,200}(?:unset environment variable|Environment variable is not set)
  meaning: A property refers to an unset environment variable.
  advice: Set the variable in the service or pod of every server that has that file, then start the server.
- include: os.port_in_use
- include: jvm.thread_limit
  advice: &thread_limit >-
    Raise `TasksMax` and `LimitNPROC` of the service, or the pod's PID limit, and restart it. A query with hundreds of
    stages needs many threads: lower `query.max-stage-count`.
  examples:
  - 'java.lang.OutOfMemoryError: unable to create native thread: possibly out of memory or process/resource limits reached'
- id: trino.heap_full
  contains: [Terminating due to java.lang.OutOfMemoryError, 'java.lang.OutOfMemoryError: Java heap space']
  meaning: The server ran out of Java heap.
  advice: >-
    Start the server. On a worker, Trino does not track all query memory: raise `memory.heap-headroom-per-node` or lower
    `query.max-memory-per-node`. TRINO_FAILURES lists the queries that failed with it. Those settings do not help a
    dedicated coordinator, whose heap fills with file lists of large tables, catalog caches and finished queries
    (`query.min-expire-age`, `query.max-history`). A heap dump shows which; raise `-Xmx` meanwhile.
  examples:
  - 'Terminating due to java.lang.OutOfMemoryError: Java heap space'
- include: os.killed
  contains: [status=9/KILL, oom-kill]
  pattern: ''
  advice: >-
    `dmesg -T` on the host shows whether the kernel killed it. If so, lower `-Xmx` in jvm.config to about 75% of the
    host's or container's memory. Then start the server.
- include: os.system_file_limit
- include: os.too_many_open_files
  source: https://github.com/trinodb/trino/issues/7557
  examples:
  - 'Error opening Hive split hdfs://a/b: java.net.SocketException: Too many open files;'
- id: trino.invalid_json_file
  contains: [Invalid JSON file, Failed to convert JSON tree node, Selector refers to nonexistent group]
  pattern: ERROR\s+main\s[\s\S]{0,4000}?(?P<cause>Invalid JSON file|Failed to convert JSON tree node|Selector refers to nonexistent group)
  meaning: A JSON rules file cannot be read.
  advice: >-
    The causes below the line name the field or position. Fix that access rules or resource groups file: `python3 -m
    json.tool FILE` finds syntax errors. Then start the server.
  examples:
  - "2026-03-01T12:00:00.000Z\tERROR\tmain\tio.trino.server.Server\t\njava.lang.IllegalArgumentException: Invalid JSON file '/etc/rules.json'"
- id: trino.keystore_unreadable
  contains: [Error loading PEM, Error loading Java key store, Error loading Java trust store]
  pattern: ERROR\s+main\s[\s\S]{0,4000}?(?P<cause>Error loading (?:PEM|Java key store|Java trust store))
  meaning: Keys or certificates cannot be loaded.
  advice: >-
    Check that Trino's user can read the named file and that its password is right. A PEM file for HTTPS needs both the
    private key and the certificate. Then start the server.
- id: trino.injection_failed
  contains: [') [Guice/Error']
  pattern: ERROR\s+main\s+io\.trino\.server\.Server\s[\s\S]*?^(?P<cause>\d+\) \[Guice/Error)
  is_catch_all: true
  meaning: A module could not be initialized.
  advice: >-
    The line is the first in a list of errors, followed by the module and the causes. Check what changed: the version, a
    setting or the heap size. Fix that, then start the server.
  source: https://github.com/trinodb/trino/issues/25204
  examples:
  - "2026-03-01T11:59:00.000Z\tERROR\tmain\tio.trino.server.Server\tUnable to create injector, see the following:\n1) [Guice/ErrorInCustomProvider]: ArithmeticException: integer overflow\n2) [Guice/ErrorInCustomProvider]: IllegalStateException: a result of the first"
- id: trino.unexplained_exit
  contains: [io.trino.server.Server]
  pattern: ERROR\s+main\s+io\.trino\.server\.Server\s{DEEPEST}
  is_catch_all: true
  meaning: The server exited with an error that bdops does not recognize.
  advice: >-
    The line shows the root cause. Read the first error in the log since startup, and check what changed: a setting, a
    jar, Java or permissions. Fix that, then start the server.
  examples:
  - "2026-03-01T12:00:00.000Z\tERROR\tmain\tio.trino.server.Server\tUnable to create injector\nCaused by: java.lang.IllegalStateException: odd"
- id: trino.shutdown_requested
  contains: [Shutdown requested]
  meaning: The server was told to shut down and did not crash.
  advice: >-
    Check whether someone is working on it: `bdops jobs list` shows an interrupted restart. Otherwise run `bdops trino
    start HOST`.
- include: os.stopped

running:
- include: os.conntrack_full
  examples:
  - '[Wed Feb 20 16:38:36 2019] nf_conntrack: table full, dropping packet'
- include: jvm.full_gc
  examples:
  - "[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms"
- id: trino.expired_jwt
  contains: [ExpiredJwtException]
  pattern: Internal authentication failed[^\n]*\n(?P<cause>[^\n]*ExpiredJwtException)
  meaning: Another server's token had expired on arrival.
  advice: >-
    Compare the hosts' clocks with `chronyc tracking`. If they agree, a server paused for minutes: check for long
    garbage collections.
  examples:
  - "ERROR http-worker-65 Internal authentication failed\nio.jsonwebtoken.ExpiredJwtException: JWT expired at 2020-04-22T22:45:45Z."
- id: trino.internal_authentication_failed
  contains: [Internal authentication failed, JWT signature does not match]
  pattern: Internal authentication failed(?![^\n]*\n[^\n]*ExpiredJwtException)|JWT signature does not match
  meaning: The servers have different shared secrets.
  advice: Set `internal-communication.shared-secret` to the same value on all servers, and restart those that differ.
  examples:
  - "ERROR http-worker-65 Internal authentication failed\nio.jsonwebtoken.SignatureException: JWT signature does not match"
- id: trino.not_a_discovery_server
  contains: [Cannot connect to discovery server]
  pattern: Cannot connect to discovery server[^\n]*status code 404
  resolved_by: Discovery server connect succeeded
  meaning: '`discovery.uri` does not point to a discovery server.'
  advice: >-
    If this persists after the coordinator has started, Presto and older Trino versions need
    `discovery-server.enabled=true` there. Otherwise `discovery.uri` points to a worker or another program.
  source: https://github.com/prestodb/presto/issues/22046
  examples:
  - 'ERROR Cannot connect to discovery server for refresh (presto/general): Lookup failed with status code 404'
- id: trino.coordinator_unreachable
  contains: [Cannot connect to discovery server]
  resolved_by: Discovery server connect succeeded
  meaning: The server cannot reach the coordinator.
  advice: >-
    This is normal while the coordinator starts. If it persists, check `discovery.uri`, and that `node.environment`
    matches the coordinator's.
  source: https://github.com/trinodb/trino/issues/18974
  examples:
  - "2023-09-08T22:11:39.739+0800\tERROR\tAnnouncer-0\tio.airlift.discovery.client.Announcer\tCannot connect to discovery server for announce"
- id: trino.worker_rejects_coordinator
  contains: [Error fetching node state from, Error fetching memory info from]
  pattern: Error fetching (?:node state|memory info) from \S+ returned status 40[13]
  min_count: 3
  meaning: A worker rejects the coordinator's requests.
  advice: >-
    The worker is running. Check that both have the same `internal-communication.shared-secret` and that their clocks
    agree. Otherwise a proxy between them rejects the request.
- id: trino.worker_unreachable
  contains: [Error fetching node state from, Error fetching memory info from]
  min_count: 3
  meaning: A worker does not respond to the coordinator.
  advice: >-
    The line has its address. This is normal for 30 seconds after it stops. Otherwise read that worker's log, and see
    its state in `bdops trino status`.
- id: trino.request_queue_full
  contains: [Max requests queued per destination]
  meaning: The request queue for one destination is full.
  advice: >-
    Run fewer concurrent queries, or raise `max-requests-queued-per-destination` for `scheduler.http-client` and
    `exchange.http-client`. If the destination is not Trino, that service is slow (OPA: `opa.http-client`).
  source: https://github.com/trinodb/trino/issues/12902
  examples:
  - 'io.trino.spi.TrinoException: Max requests queued per destination 1024 exceeded for HttpDestination[http://worker:8889]'
- id: trino.catalog_load_failed
  contains: [Failed to load catalog, failed to initialize and is disabled, Error loading catalogs on worker]
  meaning: A catalog failed to load and is disabled.
  advice: >-
    That catalog's first error in the log names the property or data source. Fix its file on all servers and restart
    them, or drop and recreate a dynamic catalog.
- id: trino.password_not_allowed
  contains: [Password not allowed for insecure authentication]
  meaning: A client sent a password without TLS, or to a server without password authentication.
  advice: >-
    Send only `X-Trino-User: NAME`, without a password, to a worker or any server without
    `http-server.authentication.type`. Otherwise connect over HTTPS. A proxy that terminates TLS must send
    `X-Forwarded-Proto`, and the coordinator needs `http-server.process-forwarded=true`.
  source: https://github.com/trinodb/trino/issues/18620
  examples:
  - '< HTTP/1.1 401 Password not allowed for insecure authentication'
- id: trino.client_requires_tls
  contains:
  - TLS/SSL is required for authentication
  - using username/password requires
  - cannot use authentication with HTTP
  meaning: A client refuses to send its password without TLS.
  advice: >-
    Connect over HTTPS (JDBC: `SSL=true`). If the coordinator has no password authentication, give the client only a
    user name.
- id: trino.user_header_missing
  contains: [Basic authentication or X-]
  meaning: A request had no user.
  advice: 'Send the header `X-Trino-User: NAME`. A proxy must forward it.'
  examples:
  - Basic authentication or X-Trino-User must be sent
- id: trino.authentication_needs_https
  contains: [Authentication over HTTP is not enabled]
  meaning: A client connected without TLS, but the coordinator requires authentication.
  advice: >-
    Connect over HTTPS. A proxy that terminates TLS must send `X-Forwarded-Proto`, and the coordinator needs
    `http-server.process-forwarded=true`.
  examples:
  - 'Error 403 Forbidden: Authentication over HTTP is not enabled'
# The second form is the output of `curl -v`.
- id: trino.management_only_resource
  contains: [Management only resource, PUT /v1/info/state, '< HTTP/']
  pattern: Management only resource|PUT /v1/info/state.*\n(?P<cause>< HTTP/\S+ 403)
  meaning: The user may not manage or shut down this server.
  advice: >-
    Give the user `read` and `write` under `system_information` in that server's access control rules. Each worker needs
    its own rules, and a restart when they are first added. Without such rules, nobody can shut down a worker.
  examples:
  - 'Error 403 Forbidden: Management only resource'
- id: trino.internal_only_resource
  contains: [Internal only resource]
  meaning: A request went to a path reserved for Trino's own servers.
  advice: >-
    No user permission opens that path. If a cluster member sent it, check that `internal-communication.shared-secret`
    is the same on all servers.
  examples:
  - 'Error 403 Forbidden: Internal only resource'
- id: trino.resource_groups_db_failed
  contains: [Error loading configuration from db]
  meaning: Resource groups cannot be read from their database.
  advice: >-
    The cause follows the line: the database in `resource-groups.config-db-url`, or an invalid row. After
    `resource-groups.max-refresh-interval` (1 h), all queries fail.
- id: trino.code_cache_full
  contains: [CodeCache is full]
  meaning: The JVM's code cache is full, so the server runs slowly.
  advice: Raise `-XX:ReservedCodeCacheSize` in jvm.config to 512M or more, and restart it.
- id: trino.forwarded_headers_refused
  contains: [does not allow processing of the]
  meaning: The server rejects requests that come through a proxy.
  advice: Set `http-server.process-forwarded=true` on the coordinator, and restart it.
  examples:
  - Server configuration does not allow processing of the X-Forwarded-For header

# Why queries fail. These rules also apply to a query's error name and message. Rules for messages are more specific, so
# they come first.
jobs:
- include: trino.request_queue_full
- include: jvm.thread_limit
  advice: *thread_limit
- include: os.system_file_limit
- include: os.too_many_open_files
- id: trino.metastore_timeout
  contains: [HIVE_METASTORE_ERROR]
  pattern: HIVE_METASTORE_ERROR[^\n]*Read timed out
  meaning: The Hive metastore responds too slowly.
  advice: >-
    Check the metastore's heap and database, and look for tables with very many partitions.
    `hive.metastore.thrift.client.read-timeout` lets Trino wait longer.
- id: trino.file_system_not_enabled
  contains: [No factory for location]
  meaning: A catalog has no file system for a path's scheme.
  advice: >-
    Enable it in the catalog file on all servers, for example `fs.native-s3.enabled=true` or `fs.hadoop.enabled=true`,
    and restart them. Since 458 none is enabled by default.
- id: trino.connection_pool_exhausted
  contains: [Timeout waiting for connection from pool]
  meaning: All connections to the object store or to Glue are in use.
  advice: >-
    Raise `s3.max-connections` in the catalog file (`hive.s3.max-connections` with the legacy file system), or run fewer
    concurrent queries. If the request was for tables or partitions, raise `hive.metastore.glue.max-connections`.
- include: object_store.throttled
- include: tls.untrusted_certificate
  advice: >-
    Add the CA of that service's certificate to the catalog's or Java's truststore on all servers. A Java update may
    have replaced that file. If a client reports this about Trino, it needs `--truststore-path` (JDBC:
    `SSLTrustStorePath`).
- id: trino.too_many_open_writers
  contains: [open writers for partitions, _TOO_MANY_OPEN_PARTITIONS]
  meaning: A query writes to too many partitions at once.
  advice: >-
    Write fewer partitions in one query, or raise `hive.max-partitions-per-writers` (Iceberg:
    `iceberg.max-partitions-per-writer`), which costs memory.
  source: https://github.com/trinodb/trino/issues/6650
  examples:
  - 'Query failed (#1): Exceeded limit of 100 open writers for partitions'
- id: trino.partition_location_missing
  contains: [Partition location does not exist]
  meaning: A partition's directory is missing.
  advice: >-
    The metastore has a partition without a directory. Let its writers finish, call `system.flush_metadata_cache` if the
    catalog has a cache, and retry. If the directory is still missing, restore it or drop the partition. Hive's DROP can
    mistake m=01 for m=1 and delete that partition's files. The catalog's `system.sync_partition_metadata` with DROP
    drops all such partitions, and may also drop sound partitions whose directory is not `COLUMN=VALUE` under the
    table's: use it only if the table has none of those.
- id: trino.orc_without_row_index
  contains: [rowsInRowGroup must be greater than zero]
  meaning: An old Trino or Presto cannot read an ORC file without a row index.
  advice: >-
    The file is not necessarily corrupt: Hive's minor compaction writes deltas this way. Upgrade Trino. Until then, read
    through HiveServer2 or try `bdops hive compact`. Do not delete deltas by hand.
  examples:
  - 'PrestoException: Error opening Hive split hdfs://nn/w/t/delta_0000001_0000002/bucket_00000 (offset=0): rowsInRowGroup must be greater than zero'
- id: trino.acid_version_missing
  contains:
  - Hive transactional tables are supported with Hive 3.0
  - Hive transactional tables are supported since Hive 3.0
  meaning: Trino finds no Hive 3 marker in a transactional table's files.
  advice: >-
    On Hive 3 or later, run `bdops hive compact` for each partition. If the error returns, a writer such as a streaming
    job leaves deltas without `_orc_acid_version`: upgrade it, or read through HiveServer2. Do not write that file by
    hand.
  examples:
  - 'TrinoException: Hive transactional tables are supported since Hive 3.0. Expected `hive.acid.version` in'
- id: trino.hive_file_not_found
  contains: [HIVE_FILE_NOT_FOUND, FileNotFoundException, NoSuchKey]
  pattern: HIVE_FILE_NOT_FOUND|(?:HIVE|ICEBERG|DELTA_LAKE)_[^\n]*(?:FileNotFoundException|NoSuchKey)
  meaning: A file disappeared while a query was reading it.
  advice: >-
    Usually an overwrite or compaction replaced it: rerun the query. If it persists, a file cache is stale or a file
    that the table needs was deleted.
- include: object_store.access_denied
  advice: >-
    Check that the catalog's keys or role are valid on every server and have access to that path and its KMS key. A
    wrong clock also causes this. For exchange or spooling paths, the keys are in exchange-manager.properties or
    spooling-manager.properties.
- include: kerberos.no_ticket
  also_contains: [GSS initiate failed]
  advice: >-
    Try the catalog's keytab as Trino's user on each server: `kinit -kt KEYTAB PRINCIPAL`. Check the service principal
    in the catalog file, and the clocks.
- id: trino.database_connections_exhausted
  contains: [too many clients already, Too many connections, remaining connection slots are reserved]
  meaning: A database accepts no more connections.
  advice: >-
    Each query opens its own connections. Limit concurrent queries on that catalog with a resource group, or raise the
    database's `max_connections`.
- include: hdfs_client.permission_denied
  advice: >-
    Grant the named user access in HDFS. With `hive.hdfs.impersonation.enabled` that is the query's user, otherwise
    Trino's own. If a directory is missing, create it; do not open up its parent.
  examples:
  - "2026-03-01T12:00:00.000Z\tERROR\tmain\tio.trino.server.Server\tUnable to create injector\nCaused by: AccessControlException: Permission denied: user=a, access=WRITE"
- include: hdfs_client.unavailable
  also_contains: [QuotaExceededException]
  examples:
  - "2026-03-01T12:00:00.000Z\tERROR\tmain\tio.trino.server.Server\tUnable to create injector\nCaused by: RemoteException: Cannot create directory /x. Name node is in safe mode."
- include: dns.unknown_host
  advice: >-
    Run `getent hosts NAME` on each server. If the name is an HDFS nameservice, list its hdfs-site.xml in
    `hive.config.resources` on all servers.
  examples:
  - "2026-03-01T12:00:00.000Z\tERROR\tmain\tio.trino.server.Server\tUnable to create injector\nCaused by: java.net.UnknownHostException: nn"
- id: trino.metastore_unreachable
  contains: [Failed connecting to Hive metastore]
  meaning: The Hive metastore does not respond.
  advice: Check the metastore named in the line. `bdops trino catalogs --probe` shows when it responds again.
- id: trino.too_many_partitions
  contains: [can potentially read more than, HIVE_EXCEEDED_PARTITION_LIMIT]
  meaning: A query reads too many partitions.
  advice: Filter on the partition columns, or raise `hive.max-partitions-per-scan`, which costs coordinator memory.
- id: trino.too_many_splits
  contains: [Split buffering for, HIVE_EXCEEDED_SPLIT_BUFFERING_LIMIT]
  meaning: A query reads too many files.
  advice: >-
    Merge the table's small files or read fewer partitions. Otherwise raise `hive.max-outstanding-splits-size`, which
    costs coordinator memory.
- id: trino.partition_schema_mismatch
  contains: [mismatch between the table and partition schemas, HIVE_PARTITION_SCHEMA_MISMATCH]
  meaning: A partition's columns differ from its table's.
  advice: >-
    A column was altered only on the table. Give it the same type in the named partition, or rewrite that partition.
- id: trino.too_many_exchange_partitions
  contains: [Max number of output partitions exceeded]
  meaning: An exchange has more partitions than its manager allows.
  advice: >-
    Raise `exchange.max-output-partition-count` in exchange-manager.properties on all servers, or lower
    `fault-tolerant-execution-max-partition-count`.
- id: trino.no_spill_paths_configured
  contains: [No spill paths configured]
  meaning: Spilling is enabled without a directory.
  advice: Set `spiller-spill-path` on all workers and restart them, or turn `spill-enabled` off.
- id: trino.query_too_many_stages
  contains: [QUERY_HAS_TOO_MANY_STAGES, Number of stages in the query]
  meaning: A query has too many stages.
  advice: >-
    Split the query: each use of a WITH clause is planned separately. A higher `query.max-stage-count` can destabilize
    the whole cluster.
  source: https://github.com/mitzu-io/mitzu/issues/128
  examples:
  - Number of stages in the query (187) exceeds the allowed maximum (150).
- id: trino.exceeded_scan_limit
  contains: [EXCEEDED_SCAN_LIMIT, Exceeded scan limit of]
  meaning: A query scans too much data.
  advice: These queries read more than `query.max-scan-physical-bytes`. Filter on partitions, or raise the limit.
- id: trino.page_too_large
  contains: [PAGE_TOO_LARGE, Remote page is too large]
  meaning: Rows are too large to be sent between servers.
  advice: >-
    Usually one value is huge, for example from `array_agg`: make it smaller. Otherwise raise
    `exchange.http-client.max-content-length` on all servers. Larger buffers do not help.
  source: https://github.com/trinodb/trino/issues/1547
  examples:
  - 'Query 1 failed: Remote page is too large'
- id: trino.server_shutting_down
  contains: [SERVER_SHUTTING_DOWN, Server is shutting down.]
  meaning: A server was stopped during a query.
  advice: >-
    Stop workers with `bdops trino stop`, which lets their queries finish. A pod needs twice `shutdown.grace-period`
    plus the duration of its longest query before it is killed.
- id: trino.exchange_manager_not_configured
  contains: [EXCHANGE_MANAGER_NOT_CONFIGURED, Exchange manager must be configured]
  meaning: Retries need an exchange manager.
  advice: >-
    With a `retry-policy`, each server needs etc/exchange-manager.properties with shared storage. Add it and restart the
    servers, or remove the policy. With the QUERY policy, only queries with large results need it.
  source: https://github.com/trinodb/trino/issues/19758
  examples:
  - 'Query 1 failed: Exchange manager must be configured for the failure recovery capabilities'
- id: trino.result_too_large_for_retry
  contains: [Retries for queries with large result set]
  meaning: A result is too large to buffer for a retry.
  advice: >-
    With a `retry-policy`, the coordinator buffers results up to `exchange.deduplication-buffer-size` (32 MB). Raise
    that, which costs heap, or remove the policy. Newer versions put larger results in an exchange manager.
  source: https://github.com/trinodb/trino/issues/10417
  examples:
  - 'io.trino.spi.TrinoException: Retries for queries with large result set currently unsupported'
- id: trino.connection_pool_shut_down
  contains: [Connection pool shut down, 'IOException: Filesystem closed']
  meaning: A catalog's client was closed and stays closed.
  advice: >-
    If queries keep failing this way, restart the server that logs it: `bdops trino restart HOST`. The error before the
    first occurrence may show what closed the client, such as a full heap.
- id: trino.too_few_workers
  contains: [Insufficient active worker nodes]
  meaning: Queries timed out waiting for workers.
  advice: >-
    `bdops trino status` shows which are missing. Workers need the coordinator's `discovery.uri`, `node.environment` and
    version.
- id: trino.exceeded_local_memory_limit
  contains: [EXCEEDED_LOCAL_MEMORY_LIMIT, Query exceeded per-node]
  meaning: A query needs too much memory on one worker.
  advice: >-
    These queries need more than `query.max-memory-per-node` on one worker, however much is free. Not all operations can
    spill. Make the queries smaller, add workers, or raise the limit as far as the heap allows.
  source: https://github.com/trinodb/trino/issues/22006
  examples:
  - 'Query exceeded per-node memory limit of 100MB [Top Consumers: {LazyOutputBuffer=59MB}]'
- id: trino.exceeded_global_memory_limit
  contains: [EXCEEDED_GLOBAL_MEMORY_LIMIT, Query exceeded distributed]
  meaning: A query needs too much memory.
  advice: >-
    These queries need more than `query.max-memory` or `query.max-total-memory`. Make them smaller, or raise the limit.
    Spilling starts only when a worker reaches `memory-revoking-threshold`.
  examples:
  - 'Query q1 :: FAILED (EXCEEDED_GLOBAL_MEMORY_LIMIT) :: elapsed 9ms'
- id: trino.planning_time_exceeded
  contains: [maximum planning time limit]
  meaning: Query planning took too long.
  advice: >-
    The limit is `query.max-planning-time`. Usually a catalog is slow to return partitions, files or statistics: time
    `EXPLAIN` for one table at a time.
- id: trino.exceeded_time_limit
  contains: [EXCEEDED_TIME_LIMIT, exceeded maximum time limit, maximum execution time limit]
  meaning: A query took too long.
  advice: >-
    The message names the limit: `query.max-execution-time`, or `query.max-run-time`, which includes queue time. Speed
    up the queries, or raise the limit.
  examples:
  - 'Query 20250101_101010_00001_abcde failed: Query exceeded maximum time limit of 1.00h'
- id: trino.query_queue_full
  contains: [QUERY_QUEUE_FULL, Too many queued queries for]
  meaning: A queue is full.
  advice: The resource group has `maxQueued` queries waiting. `bdops trino queries` shows what is running.
  examples:
  - 'Query 20250101_101010_00001_abcde failed: Too many queued queries for "global.adhoc"'
- id: trino.no_nodes_available
  contains: [NO_NODES_AVAILABLE, No nodes available to run query]
  meaning: No worker could run a query.
  advice: >-
    No active worker has the catalog. Check that its file is on every worker and that they were restarted since.
    Otherwise workers were missing at the time: see `bdops trino status`. A `retry-policy` does not save work bound to a
    lost worker, as with the memory and jmx connectors, and tpch and tpcds in older versions.
- id: trino.cluster_out_of_memory
  contains: [CLUSTER_OUT_OF_MEMORY, the cluster is out of memory]
  meaning: A query was killed for lack of memory.
  advice: >-
    The workers ran out of memory, and Trino killed queries. Run fewer concurrent queries, lower `query.max-memory`, or
    add workers.
- id: trino.exceeded_cpu_limit
  contains: [EXCEEDED_CPU_LIMIT, Exceeded CPU limit of]
  meaning: A query needs too much CPU.
  advice: These queries need more than `query.max-cpu-time`. Make them smaller, or raise the limit.
- id: trino.exceeded_spill_limit
  contains: [EXCEEDED_SPILL_LIMIT, local spill limit of]
  meaning: A query spills too much.
  advice: >-
    These queries spill more than `max-spill-per-node` or `query-max-spill-per-node`. Make them smaller, or raise the
    limit.
  examples:
  - 'Query 20250101_101010_00001_abcde failed: Query exceeded local spill limit of 100GB'
- id: trino.out_of_spill_space
  contains: [OUT_OF_SPILL_SPACE, space available for spill]
  meaning: A worker has no space to spill.
  advice: >-
    Free space in `spiller-spill-path` on the workers, or add disks to it. A disk fuller than
    `spiller-max-used-space-threshold` (90%) is not used.
- id: trino.optimizer_timeout
  contains: [OPTIMIZER_TIMEOUT, The optimizer exhausted the time limit]
  meaning: A query took too long to plan.
  advice: >-
    Split the query, or raise `iterative-optimizer-timeout`. A metastore that returns statistics slowly also causes
    this.
  source: https://github.com/prestodb/presto/issues/9362
  examples:
  - The optimizer exhausted the time limit of 180000 ms
- id: trino.compiler_error
  contains:
  - COMPILER_ERROR
  - QUERY_EXCEEDED_COMPILER_LIMIT
  - MethodTooLargeException
  - Compiler failed
  - Query exceeded maximum method size
  - Query exceeded maximum filters
  - Query exceeded maximum columns
  - there may be too many columns used
  meaning: A query is too large to compile.
  advice: Usually it has very many columns, or a very long CASE or IN. Make its expressions smaller.
  source: https://github.com/stackabletech/trino-operator/issues/846
  examples:
  - TrinoUserError(type=USER_ERROR, name=QUERY_EXCEEDED_COMPILER_LIMIT)
- id: trino.worker_lacks_catalog
  contains: [No handle resolver for connector, Unknown handle id, No catalog ']
  meaning: A worker lacks a query's catalog or plugin.
  advice: >-
    Check that the worker has the coordinator's plugins and files in etc/catalog. Its log shows which catalogs it
    loaded. A worker that just started may get work too early. If it persists, restart that worker.
- id: trino.worker_rejects_peers
  contains: [but was 401, but was 403]
  pattern: /v1/task.*but was 40[13]
  meaning: A worker rejects requests from the other servers.
  advice: >-
    Check that all servers have the same `internal-communication.shared-secret` and that their clocks agree. Otherwise a
    proxy between them rejects the request.
- id: trino.worker_rejects_task
  contains: [but was 400, but was 500]
  pattern: /v1/task.*but was (?:400|500)
  meaning: A worker rejected a task.
  advice: >-
    The named worker was running. Its log at that time has the cause. Check that it has the coordinator's settings,
    catalogs and plugins.
- id: trino.no_answer
  contains:
  - PAGE_TRANSPORT_TIMEOUT
  - TOO_MANY_REQUESTS_FAILED
  - REMOTE_TASK_MISMATCH
  - REMOTE_HOST_GONE
  - REMOTE_TASK_ERROR
  - REMOTE_TASK_FAILED
  - too many errors talking to a worker node
  - Could not communicate with the remote task
  meaning: A worker exited or paused during a query.
  advice: >-
    Find the named worker in `bdops trino status`. A short uptime means it exited, often killed for its memory use.
    Otherwise check for long garbage collections and network problems. If every query fails this way, the address that
    the worker announces may be unreachable: test it from the other hosts.
  examples:
  - Encountered too many errors talking to a worker node. (http://192.0.2.1:30080/v1/task/q.0.0/results/0/0 - 603 failures)
- id: trino.spill_files_unusable
  contains: [Failed to read spilled pages, Failed to spill pages, Failed to create spill file]
  meaning: A worker cannot use its spill files.
  advice: >-
    Check the free space and permissions of `spiller-spill-path` on the workers, and their open file limit. No /tmp
    cleaner or second server may use that directory.
- include: os.disk_full
  advice: Run `df -h` on the servers, and check the directories for spills, write staging (often /tmp), caches and logs.
- id: trino.abandoned_task
  contains: [ABANDONED_TASK]
  meaning: A worker lost contact with the coordinator.
  advice: >-
    The coordinator paused or could not reach it. Check for long garbage collections there (TRINO_HEAP), and check the
    network between them.
- id: trino.server_starting_up
  contains: [SERVER_STARTING_UP, server is still initializing]
  meaning: Queries arrived while a server was starting.
  advice: >-
    Make the gateway or load balancer wait until /v1/info returns `"starting":false`. If it persists, the log shows
    which catalog is still loading.
  examples:
  - 'Query 20250101_101010_00001_abcde failed: Trino server is still initializing'
- id: trino.iceberg_commit_error
  contains: [ICEBERG_COMMIT_ERROR]
  meaning: A write to an Iceberg table was not committed.
  advice: >-
    Check the table's `$snapshots` before rerunning: after a timeout, the write may have been committed. The end of the
    message gives the reason: a conflict means another writer or a compaction; otherwise the catalog service or Iceberg
    rejected it.
- id: trino.iceberg_missing_metadata
  contains: [ICEBERG_MISSING_METADATA, Metadata not found in metadata location, Manifest file does not exist]
  meaning: An Iceberg metadata file is missing.
  advice: >-
    Check whether a bucket lifecycle rule or a cleanup deleted it. Restore it, or pass an older metadata file to
    `register_table` under a new name. Do not drop the table: that deletes its data. Both names share the files, so
    remove either only with `unregister_table`. The new table lacks the later commits, and `remove_orphan_files` on it
    deletes their files.

fragments:
  OF_FILES: '(?:hive\.(?:s3|azure|gcs|hdfs)\.|(?:s3|azure|gcs)\.|hive\.config\.resources)'
  OF_A_QUERY: '(?:\b[A-Z]+_[A-Z_]+\b|(?:Trino|Presto)Exception|Query (?:\S+ )?failed)[^\n]*?'

generic:
- id: trino.cloud_credentials_invalid
  contains:
  - Unable to load credentials from
  - Unable to load AWS credentials
  - ExpiredToken
  - security token included in the request is
  - provided token has expired
  - is not authorized to perform
  - AuthorizationPermissionMismatch
  - Unable to load region from
  meaning: A catalog has no valid cloud credentials.
  advice: >-
    Every server needs the catalog's keys or role, and its region: workers read the files themselves. Session keys
    expire, so use a role. The message names any missing permission.
- include: object_store.bucket_missing
  also_contains:
  - PermanentRedirect
  - 'Status Code: 301'
  - AuthorizationHeaderMalformed
  - authorization header is malformed
  advice: >-
    Compare the table's location with the catalog's `s3.region` and `s3.endpoint`. MinIO and Ceph usually need
    `s3.path-style-access=true`.
- id: trino.rate_exceeded
  contains:
  - Rate exceeded
  - ThrottlingException
  - 'Status Code: 429'
  - 'Status Code: 503'
  - Too Many Requests
  - rateLimitExceeded
  pattern:
  - '{OF_A_QUERY}(?:Rate exceeded|ThrottlingException|Status Code: 429|Status Code: 503|Too Many Requests)'
  - '{OF_A_QUERY}(?:rateLimitExceeded)|Exception: Rate exceeded \(Service'
  meaning: A service throttles a catalog's requests.
  advice: >-
    Limit concurrent queries on that catalog with a resource group, or raise the service's quota. For Glue, the
    catalog's metadata cache saves requests.
- id: trino.invalid_credentials
  contains: ['Access Denied: Invalid credentials', 'Authentication failed: Unauthorized']
  meaning: Trino rejects a client's credentials.
  advice: >-
    If all logins fail, check `http-server.authentication.type` and etc/password-authenticator.properties on the
    coordinator. `io.trino.plugin.password=DEBUG` in log.properties logs why LDAP rejects a login.
- id: trino.cannot_impersonate_user
  contains: [cannot impersonate user, cannot become user]
  meaning: Trino's rules do not let one user impersonate another.
  advice: >-
    The authenticated name differs from the query's user. Send the same name, map it with
    `http-server.authentication.TYPE.user-mapping.pattern`, or allow it under `impersonation` in the access rules.
  examples:
  - 'Query 20250101_101010_00001_abcde failed: Access Denied: User a cannot impersonate user b'
- id: trino.source_login_failed
  contains:
  - password authentication failed
  - Access denied for user
  - Login failed for user
  - ORA-01017
  - ORA-28000
  - no pg_hba.conf entry
  - NotAuthorizedException
  - Authentication failed
  - invalid_client
  pattern:
  - '{OF_A_QUERY}(?:password authentication failed|Access denied for user|Login failed for user|ORA-01017|ORA-28000)'
  - '{OF_A_QUERY}(?:no pg_hba\.conf entry|NotAuthorizedException|Authentication failed|invalid_client)'
  meaning: A data source rejects the catalog's credentials.
  advice: >-
    Try the catalog's user and password with the source's own client, from the coordinator and a worker: the source may
    allow only some hosts. Check whether the password changed.
- include: hdfs_client.impersonation_denied
  also_contains: [Unauthorized connection for super-user]
  advice: >-
    Set `hadoop.proxyuser.USER.hosts` and `.groups` for Trino's user in core-site.xml of the NameNodes and the
    metastore, listing all Trino hosts. Or disable impersonation in the catalog file, which gives every user Trino's own
    permissions. In the Hadoop settings, list hosts and groups instead of using `*`.
- id: trino.source_permission_denied
  contains:
  - permission denied for
  - command denied to user
  - ORA-01031
  - AccessControlException
  - AccessDenied
  - ForbiddenException
  pattern:
  - '{OF_A_QUERY}(?:permission denied for|command denied to user|ORA-01031|AccessControlException)'
  - '{OF_A_QUERY}(?:ForbiddenException|AccessDenied(?!Exception: Access Denied: |Exception\)))'
  meaning: A data source denies the catalog's user a permission.
  advice: >-
    The source denies this, not Trino's rules. Grant the permission in the message to the catalog's user there, or to
    the query's user if it is passed through.
- id: trino.kerberos_failed
  contains: [KrbException, LoginException, SIMPLE authentication is not enabled, Client cannot authenticate via]
  pattern: 'KrbException: |{OF_A_QUERY}LoginException|SIMPLE authentication is not enabled|Client cannot authenticate via'
  meaning: A catalog's Kerberos authentication failed.
  advice: >-
    Try `kinit -kt KEYTAB PRINCIPAL` as Trino's user on each server. Check `hive.hdfs.authentication.type`,
    `hive.metastore.authentication.type`, krb5.conf and the clocks.
- id: trino.ssl_handshake
  contains:
  - SSLHandshakeException
  - SSLPeerUnverifiedException
  - No subject alternative
  - CertificateExpiredException
  - Unsupported or unrecognized SSL message
  pattern:
  - '{OF_A_QUERY}(?:SSLHandshakeException|SSLPeerUnverifiedException|No subject alternative)'
  - '{OF_A_QUERY}(?:CertificateExpiredException|Unsupported or unrecognized SSL message)'
  meaning: A TLS handshake with a service fails.
  advice: >-
    `openssl s_client -connect HOST:PORT` from a server shows whether the port uses TLS, and the certificate's names and
    dates. Compare them with the catalog's URL.
- id: trino.hdfs_unavailable
  contains:
  - is not supported in state standby
  - BlockMissingException
  - could only be written to
  - could only be replicated to
  meaning: HDFS cannot serve a query.
  advice: >-
    Run `bdops hdfs check`. If HDFS is healthy, check that each worker can reach all DataNodes, and that the table's
    location uses the nameservice and not one NameNode.
- id: trino.query_out_of_memory
  contains: [OutOfMemoryError]
  pattern: '{OF_A_QUERY}(?:OutOfMemoryError)'
  meaning: A server ran out of memory in a query.
  advice: >-
    The message says which memory. Trino does not track all memory of readers and writers: raise
    `memory.heap-headroom-per-node`, or run fewer concurrent queries. Restart that server.
- id: trino.no_class_def_found_error
  contains:
  - NoClassDefFoundError
  - ClassNotFoundException
  - NoSuchMethodError
  - AbstractMethodError
  - UnsatisfiedLinkError
  - Could not initialize class
  pattern:
  - '{OF_A_QUERY}(?:NoClassDefFoundError|ClassNotFoundException|NoSuchMethodError|AbstractMethodError)'
  - '{OF_A_QUERY}(?:UnsatisfiedLinkError|Could not initialize class)'
  meaning: A plugin lacks a class, or has the wrong version of one.
  advice: >-
    Each plugin must be built for this Trino version, with all its jars in its own directory, on all servers. A native
    library needs a /tmp without `noexec`. Find the first such error in the log.
- id: trino.canceling_statement
  contains:
  - canceling statement due to
  - Lock wait timeout
  - deadlock
  - Deadlock
  - ORA-01555
  - maximum statement execution time
  pattern:
  - '{OF_A_QUERY}(?:canceling statement due to|Lock wait timeout|deadlock|Deadlock|ORA-01555)'
  - '{OF_A_QUERY}(?:maximum statement execution time)'
  meaning: A database cancelled a Trino query.
  advice: >-
    The message names the database's timeout or conflict. Raise that limit for the catalog's user, or read less:
    `EXPLAIN` shows whether filters are pushed down.
- id: trino.hive_table_lock_not_acquired
  contains: [HIVE_TABLE_LOCK_NOT_ACQUIRED, Timed out waiting for lock, Failed to acquire lock]
  meaning: A write could not get its metastore lock.
  advice: >-
    `SHOW LOCKS` in Hive, or `bdops hive check`, shows who holds the table. Wait for that writer. A dead writer's lock
    stays until the metastore times it out.
- id: trino.hive_corrupted_column_statistics
  contains:
  - HIVE_CORRUPTED_COLUMN_STATISTICS
  - HIVE_UNKNOWN_COLUMN_STATISTIC_TYPE
  - Corrupted statistics found
  - Corrupted partition statistics
  meaning: A table's statistics are corrupt.
  advice: >-
    Drop them with the catalog's `system.drop_stats`, and `ANALYZE` the table. Until then set the catalog's session
    property `statistics_enabled` to false.
- id: trino.glue_error
  contains: ['Service: Glue', 'Service: AWSGlue', TABLE_VERSION resources]
  meaning: Glue rejected a call.
  advice: >-
    The message comes from Glue, and CloudTrail has the call. If a table has too many versions, delete old ones and set
    `hive.metastore.glue.skip-archive`. Otherwise try `aws glue get-table` with the catalog's role and region.
- id: trino.metastore_error
  tag: by_error_code
  contains: [HIVE_METASTORE_ERROR]
  meaning: A metastore call failed.
  advice: >-
    The metastore's log at that time has the cause; run `bdops hive check`. If all calls fail, check its address,
    authentication and version. If one table fails, check its metadata and the metastore's access to its directory.
- id: trino.connection_refused
  contains:
  - Connection refused
  - No route to host
  - Connect timed out
  - connect timed out
  - connection attempt failed
  - Name or service not known
  - has not received any packets
  - ConnectException
  pattern:
  - '{OF_A_QUERY}(?:Connection refused|No route to host|Connect timed out|connect timed out)'
  - '{OF_A_QUERY}(?:connection attempt failed|Name or service not known|has not received any packets|ConnectException)'
  meaning: A data source refuses connections.
  advice: >-
    Test the source from the coordinator and each worker: `nc -vz HOST PORT`. If only some fail, the cause is a
    firewall. In a container, `localhost` is the container itself.
  examples:
  - 'Query 20250101_101010_00001_abcde failed: Error listing tables for catalog pg: The connection attempt failed.'
- id: trino.read_timed_out
  contains:
  - Read timed out
  - SocketTimeoutException
  - Connection reset
  - Broken pipe
  - Communications link failure
  - Premature end of
  - I/O error occurred while sending
  pattern:
  - '{OF_A_QUERY}(?:Read timed out|SocketTimeoutException|Connection reset|Broken pipe|Communications link failure)'
  - '{OF_A_QUERY}(?:Premature end of|I/O error occurred while sending)'
  meaning: A data source responded too late or closed the connection.
  advice: >-
    Read the source's log at that time. If it always happens after the same duration, the cause is a timeout in the
    source, a proxy or the catalog, which also runs while a query is too busy to fetch. Otherwise the source was
    overloaded or restarted.
- id: trino.dropped_during_query
  contains:
  - _DROPPED_DURING_QUERY
  - HIVE_CONCURRENT_MODIFICATION_DETECTED
  - HIVE_PARTITION_NOT_FOUND
  - TRANSACTION_CONFLICT
  - TransactionConflictException
  - CommitFailedException
  meaning: A table was changed while a query used it.
  advice: >-
    Rerun the query when the other writer has finished. If there is no writer, the catalog's cache is stale: call its
    `system.flush_metadata_cache`.
- id: trino.hive_path_already_exists
  contains:
  - HIVE_PATH_ALREADY_EXISTS
  - HIVE_DATABASE_LOCATION_ERROR
  - 'Target directory for '
  - ''' location is not set'
  - ''' location does not exist'
  meaning: A table or schema directory is not in the state that a write needs.
  advice: >-
    The message names the directory. An existing one may be left over from a dropped table, or belong to another table:
    look before you delete it. A schema's `location` must exist.
- id: trino.hive_table_offline
  contains:
  - HIVE_TABLE_OFFLINE
  - HIVE_PARTITION_OFFLINE
  - HIVE_TABLE_READ_ONLY
  - HIVE_PARTITION_READ_ONLY
  - HIVE_PARTITION_NOT_READABLE
  - Cannot insert into an existing partition
  meaning: A table is marked offline or read-only.
  advice: >-
    The message gives the reason, and the table's `$properties` shows the flag. Find out who set it. For a partition
    write, see `hive.immutable-partitions` and `hive.insert-existing-partitions-behavior`.
- id: trino.directory_in_bucketed_table
  contains: [in bucket directory for partition]
  meaning: A bucketed table has a directory where only files are allowed.
  advice: >-
    If the table is transactional, base and delta directories are normal, but old Presto releases cannot read them:
    upgrade, or read a non-transactional copy. Otherwise run `hdfs dfs -ls -R` on the partition. A base or delta nested
    in one of the same name comes from a compaction that ran twice (HIVE-25600): copy the partition, then request one
    major compaction in Hive and wait for its cleaner. If another tool wrote there, INSERT the rows into a new table. Do
    not delete deltas by hand.
  examples:
  - 'Query 1 failed: Hive table ''a.b'' is corrupt. Found sub-directory in bucket directory for partition: p=1'
- id: trino.hive_invalid_bucket_files
  contains: [HIVE_INVALID_BUCKET_FILES, the declared bucket count]
  meaning: A bucketed table's files do not match its buckets.
  advice: >-
    Another engine wrote them, or the bucket count changed. Rewrite the partition. Old releases also reject the gaps
    that Tez leaves for empty buckets: upgrade. To read it until then, set the catalog session property
    `bucket_execution_enabled` to false.
  examples:
  - 'Query 1 failed: Hive table ''a.b'' is corrupt. The number of files in the directory (3) does not match the declared bucket count (4) for partition: p=1'
- id: trino.hive_view_translation_error
  contains:
  - HIVE_VIEW_TRANSLATION_ERROR
  - HIVE_INVALID_VIEW_DATA
  - ICEBERG_UNSUPPORTED_VIEW_DIALECT
  - Failed to translate Hive view
  meaning: Trino cannot read another engine's view.
  advice: >-
    Recreate the view in Trino SQL under another name. For a simple Hive view, try
    `hive.hive-views.legacy-translation=true`. That setting applies to all views of the catalog and can change their
    results: try it in a second catalog.
- id: trino.unsupported_table_type
  contains:
  - UNSUPPORTED_TABLE_TYPE
  - Not an Iceberg table
  - Cannot query Iceberg table
  - Cannot query Delta Lake table
  - is not a Delta Lake table
  - Cannot query Hudi table
  - Not a Hive table
  meaning: A table's format does not match its catalog's connector.
  advice: >-
    Use a catalog with that table's connector, or redirect the table with `hive.iceberg-catalog-name`,
    `hive.delta-lake-catalog-name`, `hive.hudi-catalog-name` or `iceberg.hive-catalog-name`. If the message mentions a
    view, a table already has that name.
- id: trino.hive_unsupported_format
  contains:
  - HIVE_UNSUPPORTED_FORMAT
  - HIVE_FILE_MISSING_COLUMN_NAMES
  - HIVE_INVALID_TIMESTAMP_COERCION
  - HIVE_UNSERIALIZABLE_JSON_VALUE
  - Unsupported Trino column type
  meaning: Trino does not support the format or a type in a table's files.
  advice: >-
    Compare the format, SerDe and types in `SHOW CREATE TABLE` with the file. For a write, see `hive.compression-codec`.
    `hive.orc.use-column-names` and `hive.parquet.use-column-names` control how columns are matched. Otherwise rewrite
    the file.
- id: trino.invalid_partition_value
  contains: [_INVALID_PARTITION_VALUE]
  meaning: A partition value does not fit its column type.
  advice: >-
    The message has the value. Find that partition with the engine that wrote it, and rename it there. Dropping it
    deletes its rows, unless the table is external.
- id: trino.invalid_metadata
  tag: by_error_code
  contains: [_INVALID_METADATA, DELTA_LAKE_INVALID_]
  meaning: A table's metadata is invalid.
  advice: >-
    If the message names a property or column, correct it with the engine that wrote the table. If that engine still
    reads the table, check Trino's release notes and storage credentials. Otherwise a metadata or `_delta_log` file is
    lost: restore it, and do not drop the table.
- id: trino.iceberg_invalid_snapshot_id
  contains: [ICEBERG_INVALID_SNAPSHOT_ID]
  meaning: An Iceberg snapshot no longer exists.
  advice: The table's `$snapshots` lists the remaining ones. `expire_snapshots` deletes older ones permanently.
- id: trino.iceberg_catalog_error
  contains: [ICEBERG_CATALOG_ERROR]
  meaning: A call to the Iceberg catalog service failed.
  advice: >-
    The log of the REST catalog, Nessie, Glue or database at that time has the cause. If all calls fail, check the URI,
    warehouse and credentials in the catalog file.
- id: trino.hive_bad_data
  tag: by_error_code
  contains: [HIVE_BAD_DATA, ICEBERG_BAD_DATA, DELTA_LAKE_BAD_DATA, Malformed ORC file, Malformed Parquet file]
  meaning: A table file cannot be read.
  advice: >-
    The file may be corrupt, still being written, or not in the table's format. The query's page in the web UI names it.
    If another reader also fails, rewrite it.
- id: trino.cannot_open_split
  tag: by_error_code
  contains:
  - _CANNOT_OPEN_SPLIT
  - _CURSOR_ERROR
  - Error opening Hive split
  - Error opening Iceberg split
  - Failed to read Parquet file
  - Failed to read ORC file
  meaning: A worker cannot open or read a table file.
  advice: >-
    If it is always the same file, read it with another tool: it is corrupt, or its types differ from the table's. If
    the files vary, check the storage and the workers' access to it. If the file is in a `delta_` or `base_` directory
    and Hive can read it, check whether a compaction wrote it (`SHOW COMPACTIONS`), and read the notes of newer Trino
    releases.
  examples:
  - 'PrestoException: Error opening Hive split hdfs://nn/w/t/delta_0000001_0000002/bucket_00000 (offset=0): an error that nobody knows'
- id: trino.writer_open_error
  contains:
  - _WRITER_OPEN_ERROR
  - _WRITER_CLOSE_ERROR
  - _WRITER_DATA_ERROR
  - DELTA_LAKE_BAD_WRITE
  - _WRITE_VALIDATION_FAILED
  - Error committing write
  meaning: A worker cannot write a table's files.
  advice: >-
    As Trino's user on a worker, check the permissions, quota and free space of the table and staging directories.
    Before writing again, check how much of this write is in the table.
- id: trino.filesystem_error
  tag: by_error_code
  contains:
  - _FILESYSTEM_ERROR
  - Failed to list directory
  - Failed checking path
  - Error moving data files
  - Failed to delete files during
  - ' files during overwrite'
  - Error while deleting original files
  meaning: Trino cannot list, create, rename or delete a table's files.
  advice: >-
    Test the path in the message from the coordinator with the catalog's credentials: `hdfs dfs -ls`, `aws s3 ls`. If
    that works, check that they also allow writing and deleting, and compare the catalog settings on all servers.
- id: trino.jdbc_error
  contains: [JDBC_ERROR, JDBC_NON_TRANSIENT_ERROR]
  meaning: A Trino statement failed in a database.
  advice: >-
    The message comes from the database or its driver, and the database's log has the statement. If it only reads, run
    it there as the catalog's user. If it works there, check the column types. Before repeating a write, check what is
    in the table.
- id: trino.catalog_not_available
  contains: [CATALOG_NOT_AVAILABLE, CATALOG_UNAVAILABLE, CATALOG_STORE_ERROR]
  meaning: A catalog is not ready on a server.
  advice: >-
    Search the logs of the coordinator and that worker for the catalog's name: its first error gives the reason. With
    `catalog.management=dynamic` on all servers, the catalog store must be writable.
- id: trino.configuration_invalid
  contains: [CONFIGURATION_INVALID, CONFIGURATION_UNAVAILABLE, INVALID_RESOURCE_GROUP]
  meaning: Rules or resource groups are invalid.
  advice: >-
    The coordinator's log says which: a reloaded rules or password file, or the resource groups database. A selector
    must point to a leaf group.
- id: trino.page_transport_error
  contains: [PAGE_TRANSPORT_ERROR, CORRUPT_PAGE, REMOTE_BUFFER_CLOSE_FAILED, Checksum verification failure]
  meaning: Pages were corrupted or rejected between workers.
  advice: >-
    If it is always the same worker, read its log and check its network and memory (`ip -s link`, `dmesg -T`). Otherwise
    look for a proxy or service mesh between the servers.
- id: trino.serialization_error
  contains: [SERIALIZATION_ERROR, CORRUPT_SERIALIZED_IDENTITY]
  meaning: Servers cannot deserialize each other's messages.
  advice: >-
    Check that all servers have the same version and plugins. If the message is about a result value, cast that column
    to varchar.
- id: trino.function_implementation
  contains: [FUNCTION_IMPLEMENTATION, INVALID_PROCEDURE_DEFINITION, PROCEDURE_CALL_FAILED]
  meaning: A function or procedure had an internal error.
  advice: >-
    The stack trace on the query's page in the web UI shows who provides it. A plugin function must be on all servers
    and built for this version. For a built-in function, cast its arguments.
- id: trino.task_descriptor_storage_full
  contains: [EXCEEDED_TASK_DESCRIPTOR_STORAGE_CAPACITY, Task descriptor storage capacity has been exceeded]
  meaning: A query with retries has too many splits for the coordinator.
  advice: >-
    Merge small files, or raise `fault-tolerant-execution-task-descriptor-storage-max-memory` as far as the
    coordinator's heap allows.
- id: trino.administratively_preempted
  contains: [ADMINISTRATIVELY_PREEMPTED]
  meaning: Someone killed queries to free resources.
  advice: >-
    A person or script did it through Trino's API. The message has their reason, and the coordinator's http-request.log
    has their address.
- id: trino.query_text_too_large
  contains: [QUERY_TEXT_TOO_LARGE, STACK_OVERFLOW, statement is too large, Query text length (]
  meaning: A query is too long or too deeply nested.
  advice: Put long value lists in a table, and use IN instead of long OR chains. `query.max-length` limits the text.
  source: https://github.com/os-climate/os_c_data_commons/issues/105
  examples:
  - TrinoUserError(type=USER_ERROR, name=QUERY_TEXT_TOO_LARGE)
- id: trino.exceeded_function_memory_limit
  contains:
  - EXCEEDED_FUNCTION_MEMORY_LIMIT
  - GENERIC_INSUFFICIENT_RESOURCES
  - Size of hash table cannot exceed
  - Size of pages index cannot exceed
  meaning: A single value in a query is too large.
  advice: >-
    More memory rarely helps: an array, map or hash table has a fixed limit, which the message names. Look for a skewed
    key, and split the query or add workers.
- id: trino.access_denied
  contains: [PERMISSION_DENIED, 'Access Denied: ']
  pattern: '(?:^|name=)PERMISSION_DENIED\b|Access Denied: (?:Cannot|View owner|User|Principal)'
  meaning: Trino's access control denies a query.
  advice: >-
    If many queries are denied, check whether the access control rules or the group provider changed. Otherwise one
    client lacks the permission in the message. The rules are set in etc/access-control.properties, or in the catalog
    file, as with `hive.security`.
  examples:
  - 'Query 20250101_101010_00001_abcde failed: Access Denied: Cannot select from table a.b.c'
- id: trino.catalog_not_found
  contains: [CATALOG_NOT_FOUND, Catalog ']
  pattern: CATALOG_NOT_FOUND|{OF_A_QUERY}Catalog '[^'\n]*' (?:not found|does not exist)
  meaning: A query names a catalog that the coordinator does not have.
  advice: >-
    `bdops trino catalogs` lists the catalogs. Check whether a catalog file was missing at the last start, or the
    catalog was made with CREATE CATALOG and not persisted.
- id: trino.query_rejected
  contains: [QUERY_REJECTED, No matching resource group found, Query did not match any selection rule]
  meaning: A query was rejected.
  advice: >-
    Usually no resource group selector matches these queries. Add one for their user or source, or a final catch-all
    selector.
  examples:
  - 'Query 20250101_101010_00001_abcde failed: No matching resource group found with the configured selection rules'
- id: trino.abandoned_query
  contains: [ABANDONED_QUERY, was abandoned by the client]
  meaning: A client stopped fetching its query's results.
  advice: >-
    The clients did not fetch rows within `query.client.timeout`. Check the clients, and any proxy or gateway between
    them and the coordinator.
- id: trino.external_table_write_disabled
  contains: [non-managed Hive table]
  meaning: A catalog may not write to external tables.
  advice: >-
    Set `hive.non-managed-table-writes-enabled=true` (to create them: `hive.non-managed-table-creates-enabled`) in the
    catalog's file on all servers, and restart them.
- id: trino.stuck_split
  contains: [long running stuck splits]
  meaning: A task was stuck in one function.
  advice: >-
    Usually a regular expression is backtracking: the worker's log has the stack trace. Simplify it, or raise
    `task.interrupt-stuck-split-tasks-timeout`.
- id: trino.query_failed
  contains: [Query 20, Query failed (#]
  pattern: '^Query \d{8}_\w+ failed: |Query failed \(#\d{8}_'
  meaning: A client's query failed.
  advice: >-
    Clients print neither the error code nor the causes. `bdops trino failures` shows them with advice, and the CLI
    shows them with `--debug`. If the message names a line of the query, the error is in the query.
  examples:
  - 'Query 20250101_101010_00001_abcde failed: something odd'

# The sections below attribute errors that no rule matches. See bdops/logs/subsystems.py.
subsystem_table:
  own: (?:io\.trino|io\.prestosql|com\.facebook\.presto|(?:io|com\.facebook)\.airlift)\.(?:plugin\.)?
  helpers:
  - '~(spi|cache|util|\$gen|base\.classloader|tracing|concurrent|http\.client|json)\.|com\.(mongodb|datastax)\.'
  - redis\.clients\.
  logger: \s((?:io\.trino|io\.prestosql|com\.facebook|io\.airlift)\.[\w.$]+)\s
  settings:
    (hive|iceberg|delta|hudi|s3|azure|gcs|fs|kafka|elasticsearch|parquet|orc)\..*-: >-
      It is set in etc/catalog/NAME.properties of that catalog, on each server.
    (query|task|http-server|internal-communication|node-scheduler|optimizer|memory|protocol)\..*-: >-
      It is set in config.properties, with a restart. `SHOW SESSION` lists what a session may change.

subsystems:
- id: trino.subsystem.oauth_2_jwt_authentication
  frames: '~server\.(security\.(oauth2|jwt)|ui\.OAuth2)'
  name: OAuth 2 or JWT authentication
  advice: >-
    Compare `http-server.authentication.oauth2.*` (or `.jwt.*`) in the coordinator's config.properties with the
    provider's client and a decoded token: issuer, audience, secret, callback URL and principal field. The coordinator
    must reach and trust the provider.
- id: trino.subsystem.kerberos_authentication
  frames: '~server\.security\.Kerberos'
  name: Kerberos authentication
  advice: >-
    On the coordinator, try `kinit -kt KEYTAB PRINCIPAL` as Trino's user, with the values of
    `http-server.authentication.krb5.*` in config.properties. The principal must contain the host name that clients use.
- id: trino.subsystem.catalog_kerberos_login
  frames: '~((base|hdfs|hive)\.authentication\.|hive\.metastore\.thrift\.Kerberos)'
  name: a catalog's Kerberos login
  advice: >-
    On that server, try `kinit -kt KEYTAB PRINCIPAL` as Trino's user, with the values in etc/catalog/NAME.properties.
    Java needs /etc/krb5.conf, or `-Djava.security.krb5.conf` in jvm.config.
- id: trino.subsystem.ldap
  frames: '~(password\.ldap|base\.ldap|ldapgroup)'
  name: LDAP
  advice: >-
    Try the bind and search with `ldapsearch` from the coordinator, using `ldap.*` from
    etc/password-authenticator.properties (group-provider.properties for groups).
- id: trino.subsystem.password_group_file
  frames: '~password\.file'
  name: the password or group file
  advice: >-
    etc/password-authenticator.properties or group-provider.properties on the coordinator names the file. `htpasswd -B
    -C 10 FILE USER` writes a line that Trino accepts; a group line is `GROUP:USER,USER`.
- id: trino.subsystem.client_authentication
  frames: '~(server\.(security\.|ui\.\w*(Authenticat|Login))|password\.)'
  name: client authentication
  advice: >-
    Check `http-server.authentication.*` in the coordinator's config.properties, and the authenticator's file in etc.
    Try the login without a proxy; http-request.log shows who was rejected.
- id: trino.subsystem.opa_ranger
  frames: '~(opa|ranger)\.'
  name: OPA or Ranger
  advice: >-
    Test the address in etc/access-control.properties from the coordinator, and read that service's decision log at that
    time.
- id: trino.subsystem.access_control
  frames: '~(base\.)?security\.'
  weak_pattern: INVALID_(COLUMN_MASK|ROW_FILTER)
  name: access control
  advice: >-
    Check the rules named in etc/access-control.properties on the coordinator, or the catalog's `security.config-file`.
    The first matching rule applies. An access control plugin must be built for this version.
- id: trino.subsystem.resource_groups
  frames: '~(execution\.)?resource[gG]roups\.'
  name: the resource groups
  advice: >-
    Check the groups, selectors and global properties in the file or database named in etc/resource-groups.properties on
    the coordinator.
- id: trino.subsystem.session_property_defaults
  frames: '~(session\.|server\.SessionPropertyDefaults)'
  name: session property defaults
  advice: Check the file or database named in etc/session-property-config.properties on the coordinator.
- id: trino.subsystem.event_listener
  frames: '~(eventlistener\.|httpquery\.|openlineage\.)'
  name: an event listener
  advice: >-
    Check etc/event-listener.properties on the coordinator, and the service that receives the events. An error after
    startup loses events but does not fail queries.
- id: trino.subsystem.exchange_manager
  frames: '~(exchange\.(filesystem|hdfs|ExchangeManager)|operator\.Deduplicating)'
  name: the exchange manager, which stores data for retries
  advice: >-
    It has its own storage and credentials in etc/exchange-manager.properties; catalog settings do not apply. Use them
    to test a write under `exchange.base-directories` from each server.
- id: trino.subsystem.result_spooling
  frames: '~(spooling\.|server\.protocol\.spooling)'
  name: result spooling
  advice: >-
    Compare `protocol.spooling.*` in config.properties and etc/spooling-manager.properties on all servers. Servers, and
    usually clients too, must reach that storage.
- id: trino.subsystem.spilling
  frames: '~spiller\.'
  name: spilling
  advice: >-
    Check the free space, permissions and disk of `spiller-spill-path` (config.properties) on the workers. `SET SESSION
    spill_enabled=false` shows whether the query runs without spilling.
- id: trino.subsystem.catalog_configuration_validation
  frames: '~(hive|iceberg|deltalake|hudi|jdbc|kafka|filesystem|hdfs)\.[\w.]*(Config|Module)[.$]'
  name: catalog configuration validation
  advice: >-
    Find the named property in etc/catalog/NAME.properties of the catalog being loaded. After an upgrade, the release
    notes say what changed.
- id: trino.subsystem.case_insensitive_name_matching
  frames: '~(base|jdbc)\.mapping\.'
  name: case-insensitive name matching
  advice: >-
    If the source has two names that differ only in case, map them in the file set by
    `case-insensitive-name-matching.config-file` in etc/catalog/NAME.properties. Otherwise the source failed to list its
    names.
- id: trino.subsystem.glue_client
  frames: '~(hive\.metastore|iceberg\.catalog)\.glue'
  name: the Glue client
  advice: >-
    Run `aws glue get-table` from the coordinator with the role and region of `hive.metastore.glue.*` in
    etc/catalog/NAME.properties, and inspect the result. CloudTrail has the failed calls.
- id: trino.subsystem.file_metastore
  frames: '~hive\.metastore\.file'
  name: the file metastore
  advice: >-
    It has no server: check the named path, and the files under `hive.metastore.catalog.dir` in
    etc/catalog/NAME.properties.
- id: trino.subsystem.hive_metastore_client
  frames: '~(hive\.metastore\.|iceberg\.catalog\.hms)'
  name: the Hive metastore client
  advice: >-
    Read the metastore's log at that time, and run `bdops hive check`. If all calls fail, check `hive.metastore.uri` and
    `hive.metastore.authentication.type` in etc/catalog/NAME.properties. If one table fails, check its metadata and
    other writers.
- id: trino.subsystem.iceberg_catalog_client
  frames: '~iceberg\.catalog\.(rest|nessie|jdbc|snowflake)'
  name: the Iceberg catalog client
  advice: >-
    Read the catalog service's log at that time. If all calls fail, check the URI, warehouse, branch and credentials in
    etc/catalog/NAME.properties.
- id: trino.subsystem.file_cache
  frames: '~(filesystem\.alluxio\.Alluxio(FileSystemCache|Input)|hive\.rubix)'
  name: the file cache
  advice: >-
    On each server, check the free space and permissions of `fs.cache.directories` in etc/catalog/NAME.properties. Each
    catalog needs its own directory.
- id: trino.subsystem.table_storage_access
  frames: '~(filesystem\.|hdfs\.|hive\.(fs|s3|azure|gcs)\.|iceberg\.fileio|hive\.BackgroundHiveSplitLoader)'
  name: table storage access
  advice: >-
    List that path from the server that logs it, with the catalog's credentials (`aws s3 ls`, `hdfs dfs -ls`). The
    endpoint, region and credentials are in etc/catalog/NAME.properties on each server: `s3.*`, `azure.*`, `gcs.*`,
    `hive.config.resources`, `hive.hdfs.*`.
- id: trino.subsystem.hive_view_translation
  frames: '~hive\.(ViewReader|LegacyHiveView)'
  name: Hive view translation
  advice: Read the view's definition in Hive (`SHOW CREATE TABLE`). Recreate it in Trino SQL under another name.
- id: trino.subsystem.table_file_writer
  frames: '~(hive|iceberg|deltalake|orc|parquet)\.[\w.]*(Writer|PageSink|CompressionCodec)'
  name: a table file writer
  advice: >-
    If the message names a format, partition or value, compare it with `SHOW CREATE TABLE` and the catalog file.
    Otherwise check the table directory's permissions and free space from a worker. Check what was written before you
    write again.
- id: trino.subsystem.table_file_reader
  frames: '~((hive\.)?(orc|parquet|avro|rcfile|line|formats)\.|(hive|iceberg|deltalake)\.\w*PageSource)'
  name: a table file reader
  advice: >-
    Open the file with another reader, and compare its columns and types with `SHOW CREATE TABLE`. The `"$path"` column
    identifies the file. If it is a different file each time, check the storage.
- id: trino.subsystem.iceberg_connector
  frames: '~iceberg\.'
  weak_pattern: \bICEBERG_
  name: the Iceberg connector
  advice: >-
    If one table fails, check who wrote it last (its `$snapshots`), whether its metadata files exist, and whether that
    engine can read it. If all tables fail, check the storage and etc/catalog/NAME.properties.
- id: trino.subsystem.delta_lake_connector
  frames: '~deltalake\.'
  weak_pattern: \bDELTA_LAKE_
  name: the Delta Lake connector
  advice: >-
    If one table fails, check the newest files in its `_delta_log` for gaps and for features that this Trino version
    lacks. If all tables fail, check the storage and `delta.*` in etc/catalog/NAME.properties.
- id: trino.subsystem.hive_hudi_connector
  frames: '~(hive|hudi)\.'
  weak_pattern: \b(HIVE|HUDI)_
  name: the Hive or Hudi connector
  advice: >-
    If one table fails, check its properties, columns and location with `DESCRIBE FORMATTED` in Hive or Spark, and find
    out who changed it. If all tables fail, check etc/catalog/NAME.properties.
- id: trino.subsystem.database_connector
  frames: '~(jdbc|mysql|mariadb|postgresql|oracle|sqlserver|clickhouse|redshift|snowflake|singlestore|druid|ignite)\.'
  name: a database connector
  advice: >-
    Find the statement in the database's log, and run it there as the catalog's user. Driver options go in
    `connection-url` in etc/catalog/NAME.properties. If one column fails, check its type and values.
- id: trino.subsystem.kafka_connector
  frames: '~(kafka\.|decoder\.)'
  weak_pattern: \bKAFKA_|\bDECODER_
  name: the Kafka connector
  advice: >-
    Each server must reach `kafka.nodes` and the brokers' advertised addresses; TLS and SASL are set in the file in
    `kafka.config.resources`. Run `bdops kafka check`. If one topic fails, compare its messages with its schema, and
    test `kafka.confluent-schema-registry-url`.
- id: trino.subsystem.elasticsearch_opensearch_connector
  frames: '~(elasticsearch|opensearch)\.'
  weak_pattern: \b(ELASTICSEARCH|OPENSEARCH)_
  name: the Elasticsearch or OpenSearch connector
  advice: >-
    Run `bdops es check`, and read the cluster's log. If one index fails, compare its mapping with its documents (arrays
    need `_meta`). For a lost search context, see `scroll-timeout` in etc/catalog/NAME.properties. For connection
    failures, see `ignore-publish-address`.
- id: trino.subsystem.memory_connector
  frames: '~(?<=plugin\.)memory\.'
  name: the memory connector
  advice: >-
    Its tables live in the workers' heaps, up to `memory.max-data-per-node`, and a restart loses them. If that happened,
    drop and recreate them.
- id: trino.subsystem.connector
  frames: '~(mongodb|cassandra|bigquery|pinot|redis|kudu|prometheus|phoenix5?|accumulo|kinesis|google\.sheets|thrift)\.'
  weak_pattern: \b(MONGODB|CASSANDRA|BIGQUERY|PINOT|REDIS|PROMETHEUS)_|\bMongo\w+Exception
  name: a connector
  advice: >-
    Test the source with its own client from the coordinator and a worker, using the address and credentials in
    etc/catalog/NAME.properties, and read its log at that time. If one table fails, compare its types with `DESCRIBE`.
- id: trino.subsystem.table_redirection
  frames: '~metadata\.MetadataManager\.getRedirect'
  weak_pattern: TABLE_REDIRECTION_ERROR
  name: table redirection
  advice: >-
    `hive.iceberg-catalog-name`, `hive.delta-lake-catalog-name`, `iceberg.hive-catalog-name` and similar settings in
    etc/catalog/NAME.properties must name an existing catalog with that connector and the same metastore.
- id: trino.subsystem.catalog_loading
  frames: '~(connector\.\w*Catalog(Store|Manager|Factory)|metadata\.StaticCatalogStore)'
  name: catalog loading
  advice: >-
    Check that catalog's file in etc/catalog on this server, and compare the directory with the coordinator's.
    `catalog.management` in config.properties must be the same on all servers.
- id: trino.subsystem.plugin_loading
  frames: '~server\.(Server)?Plugin(Manager|sProvider|Loader)'
  name: plugin loading
  advice: >-
    The last preceding `Loading plugin` line names the directory. It needs all its jars, built for this Trino version.
    Move it out of `plugin` to start without it.
- id: trino.subsystem.worker_shutdown
  frames: '~server\.(NodeStateManager|GracefulShutdown)'
  name: worker shutdown
  advice: >-
    `bdops trino status` shows the worker's state. A shutdown cannot be cancelled: let it finish, then start the worker.
    Only a draining worker can be made active again.
- id: trino.subsystem.node_configuration
  frames: '~node\.Node(Info|Config)'
  name: the node configuration
  advice: >-
    Check `node.*` in etc/node.properties and config.properties, and that `getent hosts $(hostname)` returns an address.
- id: trino.subsystem.node_discovery
  frames: '~(discovery\.|failure[dD]etector\.|(metadata|node)\.\w*(NodeManager|RemoteNodeState))'
  name: node discovery
  advice: >-
    `bdops trino status` shows which server is missing: read its log. Each needs its own `node.id`, and the
    coordinator's `discovery.uri`, `node.environment` and version.
- id: trino.subsystem.internal_authentication
  frames: '~server\.Internal(Communication|Authentication)'
  name: internal authentication
  advice: >-
    `internal-communication.*` in config.properties must be the same on all servers and consistent with `discovery.uri`.
- id: trino.subsystem.logging
  frames: '~log\.(Logging|Rolling)'
  name: logging
  advice: 'Check the owner and free space of `node.data-dir` (node.properties) or `log.path`: `namei -l PATH`.'
- id: trino.subsystem.http_server
  frames: '~http\.server\.(HttpServer|Reloadable|HttpsConfig)'
  name: the HTTP server
  advice: Check the ports, keystore and log path under `http-server.*` in this server's config.properties.
- id: trino.subsystem.internal_communication
  frames: '~(server\.remotetask|server\.ui\.Worker|execution\.buffer\.|operator\.(HttpPageBuffer|\w*ExchangeClient))'
  name: internal communication
  advice: >-
    Read the other server's log at that time, and check its uptime in `bdops trino status`. If it kept running, look for
    long garbage collections and for a proxy between them.
- id: trino.subsystem.fault_tolerant_scheduler
  frames: '~execution\.scheduler\.faulttolerant'
  name: the fault-tolerant scheduler
  advice: >-
    Find the query's first failed task, and workers that left at that time. If the query runs with `SET SESSION
    retry_policy='NONE'`, search Trino's issues and later release notes for the message.
- id: trino.subsystem.node_scheduler
  frames: '~execution\.scheduler\.'
  name: the node scheduler
  advice: >-
    Find that query's first error, and workers that left at that time (`bdops trino status`). At startup, check
    `node-scheduler.*` in config.properties and the file that it names.
- id: trino.subsystem.dynamic_filtering
  frames: '~server\.DynamicFilter'
  name: dynamic filtering
  advice: >-
    If the query runs with `SET SESSION enable_dynamic_filtering=false`, search Trino's issues and later release notes
    for the message.
- id: trino.subsystem.client_transactions
  frames: '~transaction\.'
  name: client transactions
  advice: >-
    Find that client's first failed statement. The client must roll back, stay on one coordinator, and idle no longer
    than `transaction.idle-timeout`.
- id: trino.subsystem.query_planning
  frames: '~(sql\.(planner|analyzer|ir)\.(?!LocalExecution)|cost\.)'
  name: query planning
  advice: >-
    If the message does not say what is wrong with the query, this is usually a bug: confirm that `EXPLAIN` also fails,
    reduce the query until it works, and search Trino's issues and later release notes for the message.
- id: trino.subsystem.query_execution
  frames: '~(operator\.(?!Driver|WorkProcessor|Operat)|type\.|sql\.gen\.)'
  name: query execution
  advice: >-
    Run the query with fewer columns and functions to find the one that fails, and the value it fails on. If the message
    does not explain it, search Trino's issues and later release notes for the message.
- id: trino.subsystem.plugin
  frames: '~(?<=plugin\.)(?!base\.)'
  name: a plugin
  advice: >-
    Check its file in etc or etc/catalog, and the source or service that it calls. For a third-party plugin, ask its
    maintainers, and check that it is built for this version.
