# The messages of Trino's logs that bdops knows. `readings/log_texts.py` says how they are written.

# Why a process ends, the surest first.
fatal:
- include: jvm.heap_too_small
- include: jvm.cgroups_unreadable
- id: trino.property_file_system_not_taken
  contains: [was not used]
  pattern: Configuration property '{OF_FILES}[^']*' was not used
  meaning: A property of a file system is not taken, mostly as that is not turned on.
  advice: >-
    Since 458 no file system is on by default: turn it on in the catalog's file, where these properties belong, and
    start it. `s3.*` needs `fs.native-s3.enabled=true` (in the newest versions `fs.s3.enabled`); Azure and GCS are
    alike. HDFS needs `fs.hadoop.enabled=true`. Move `hive.s3.*`, `hive.azure.*` and `hive.gcs.*` to the new names:
    Trino's manual lists them. If it is on already, the name is wrong, or not of this version.
- id: trino.defunct_property
  contains: [was not used, Defunct property]
  pattern: Configuration property '(?!{OF_FILES})[^']*' was not used|Defunct property '
  meaning: Its configuration has a property that this version does not take, or not in that file.
  advice: >-
    Take the property out of the file, or correct its name, and start it. After an upgrade the release notes say what
    replaces it. It may be in the wrong file: the server's properties do not belong into a catalog's file, nor those of
    a connector or of the coordinator into a worker's config.properties.
- id: trino.invalid_memory_configuration
  contains: [Invalid memory configuration]
  meaning: Its limits for the memory of queries do not fit into its heap.
  advice: >-
    `query.max-memory-per-node` plus `memory.heap-headroom-per-node` must be less than `-Xmx` in jvm.config. Lower them
    or raise that, and start it.
- id: trino.invalid_configuration_property
  contains: [Invalid configuration property, Invalid value ']
  meaning: A property of its configuration has a value that is not allowed.
  advice: >-
    Correct the property that the line names, and start it. If its value has other properties in it, the file has lost
    its line ends: each needs its own line. One that must not be null is missing. A connector's belongs into the file of
    the catalog that the log was loading, the server's into config.properties, `node.*` into node.properties.
- id: trino.no_factory_connector
  contains: [No factory for connector]
  meaning: A catalog names a connector that is not installed.
  advice: Correct `connector.name` in the catalog's file, or put the plugin into the folder `plugin`, and start it.
- id: trino.no_service_providers_type
  contains: [No service providers of type]
  meaning: A folder below `plugin` has no plugin that it can load.
  advice: >-
    The line names the folder. Its main jar is missing or damaged: unpack it anew from this version's archive, or move
    the folder out of `plugin`. Then start it.
- id: trino.file_descriptors_found
  contains: [file descriptors (found]
  pattern: requires at least \d+ file descriptors
  meaning: It may open too few files to start.
  advice: Set `LimitNOFILE=131072` in its service (in a container the runtime's `nofile`), and start it.
- id: trino.shared_secret_internal_communication
  contains: [Shared secret (internal-communication.shared-secret) is required, Internal shared secret must be set]
  meaning: It has logins or TLS, and no shared secret.
  advice: Set `internal-communication.shared-secret` to the same long random text on all servers, and start them.
- include: jvm.wrong_java_version
  also_contains: [Trino requires Java]
  advice: Install the Java that this version of Trino asks for, and let its service use that one.
- include: jvm.invalid_option
  also_contains:
  - 'Unrecognized option: '
  - Improperly specified VM option
  - Invalid maximum heap size
  - Could not find agent library
  - Error opening zip file or JAR manifest
  - Enabling a Security Manager is not supported
  advice: >-
    Take the option that the line names out of etc/jvm.config, or put the file of that agent there. After an upgrade
    begin with the jvm.config of the new version's manual.
- include: jvm.heap_unavailable
  also_contains: [Initial heap size set to a larger value]
  advice: >-
    Compare `-Xms` and `-Xmx` in etc/jvm.config with `free -g`, or with the container's limit: about 75 % of that fits.
    Then start it.
- id: trino.onfig_file_missing
  contains: [onfig file is missing]
  meaning: Its launcher does not find a file of its configuration.
  advice: >-
    Put the file that the line names there. A folder that is mounted over `etc` hides all files of the image.
    `--etc-dir` names another folder.
- id: trino.trino_requires
  contains: ['Trino requires ']
  pattern: Trino requires (?:amd64|x86_64|Linux|a 64-bit|a little|the system time)
  meaning: Its host or its Java is not as Trino needs it.
  advice: The line says what it needs and what it found. Mend that on this host, and start it.
- id: trino.does_not_contain
  contains: ['does not contain ']
  pattern: '(?:Exception|Error): [^\n]{0,60}onfiguration [^\n]{0,200}does not contain ''?[\w.-]+[.-](?:name|manager)'
  meaning: A file of its configuration does not say which plugin it is for.
  advice: >-
    Add the property that the line names to that file. Each `*.properties` in etc/catalog counts as a catalog, also an
    empty one. Then start it.
- id: trino.not_registered
  contains: [is not registered]
  pattern: 'Exception: (?:Access control|\w+ authenticator|Group provider|Event listener factory|Catalog store|Secret provider|[\w ]{5,40} manager(?: factory)?) \S+ is not registered'
  meaning: Its configuration names a plugin that is not loaded.
  advice: >-
    Correct the name in the file of that access control, authenticator, listener or manager, or put its plugin into
    `plugin`. The lines `Loading plugin` show which it has.
- id: trino.already_registered
  contains: [is already registered]
  pattern: 'Exception: (?:Connector|Access control|\w+ authenticator|Group provider|[\w ]{5,40} (?:manager|factory)) ''[^''\n]+'' is already registered'
  meaning: A plugin is there twice.
  advice: >-
    Look in `plugin` for two folders with what the line names, as after an upgrade over the old one. Move one out, and
    start it.
- id: trino.nvironment_variable
  contains: [nvironment variable]
  pattern: (?:Error|Exception)[^\n]{0,200}(?:unset environment variable|Environment variable is not set)
  meaning: A property names a variable of the environment that is not set.
  advice: >-
    Set the variable that the line names in its service or its pod, on every server that has that file, and start it.
- include: os.port_in_use
- include: jvm.thread_limit
  advice: &thread_limit >-
    Raise `TasksMax` and `LimitNPROC` of its service, or the pod's limit of pids, and start it anew. A query with
    hundreds of stages needs many threads: lower `query.max-stage-count`.
- id: trino.terminating_out_memory_error
  contains: [Terminating due to java.lang.OutOfMemoryError, 'java.lang.OutOfMemoryError: Java heap space']
  meaning: It ran out of Java heap.
  advice: >-
    Start it. On a worker Trino does not count all that a query uses: raise `memory.heap-headroom-per-node`, or lower
    `query.max-memory-per-node`. TRINO_FAILURES names the queries that failed with it. These do not help a coordinator
    that only plans: its heap fills with lists of tables with very many files, caches of catalogs, and ended queries
    (`query.min-expire-age`, `query.max-history`). A heap dump shows which; raise `-Xmx` meanwhile.
- include: os.killed
  contains: [status=9/KILL, oom-kill]
  pattern: ''
  advice: >-
    `dmesg -T` on the host tells whether it was the kernel. Then lower `-Xmx` in jvm.config to about 75 % of the host's
    or the container's memory. Start it.
- include: os.system_file_limit
- include: os.too_many_open_files
- id: trino.invalid_json_file
  contains: [Invalid JSON file, Failed to convert JSON tree node, Selector refers to nonexistent group]
  pattern: ERROR\s+main\s[\s\S]{0,4000}?(?P<cause>Invalid JSON file|Failed to convert JSON tree node|Selector refers to nonexistent group)
  meaning: It cannot read a file of rules.
  advice: >-
    The causes below the line name the field or the place. Mend that file of access rules or resource groups: `python3
    -m json.tool FILE` finds errors of syntax. Then start it.
- id: trino.error_loading_pem
  contains: [Error loading PEM, Error loading Java key store, Error loading Java trust store]
  pattern: ERROR\s+main\s[\s\S]{0,4000}?(?P<cause>Error loading (?:PEM|Java key store|Java trust store))
  meaning: It cannot load its keys or certificates.
  advice: >-
    Can Trino's user read the file that is named, and is its password right? A PEM file for HTTPS needs the private key
    and the certificate. Then start it.
- id: trino.unexplained_exit
  contains: [') [Guice/Error']
  pattern: ERROR\s+main\s+io\.trino\.server\.Server\s[\s\S]*?^(?P<cause>\d+\) \[Guice/Error)
  is_catch_all: true
  meaning: A part of it could not be set up.
  advice: >-
    The line is the first of a list of errors. Below it the log names the module and the causes. Ask what changed: the
    version, a setting, or the size of its heap. Mend that, and start it.
- id: trino.unexplained_failure
  contains: [io.trino.server.Server]
  pattern: ERROR\s+main\s+io\.trino\.server\.Server\s{DEEPEST}
  is_catch_all: true
  meaning: It ended with an error that bdops does not know.
  advice: >-
    The line is the deepest cause. Read the first error since its start in its log, and ask what changed before: a
    setting, a jar, Java, or rights. Mend that, and start it.
- id: trino.shutdown_requested
  contains: [Shutdown requested]
  meaning: It was told to shut down, and did not crash.
  advice: >-
    Is nobody at work on it? `bdops jobs list` shows a restart that was interrupted. Else `bdops trino start HOST`.
- include: os.stopped

running:
- include: os.conntrack_full
- include: jvm.full_gc
- id: trino.expired_jwt
  contains: [ExpiredJwtException]
  pattern: Internal authentication failed[^\n]*\n(?P<cause>[^\n]*ExpiredJwtException)
  meaning: The token of another server had expired when it was read.
  advice: >-
    Compare the clocks of the hosts: `chronyc tracking`. If they agree, a server stood still for minutes: look for long
    garbage collections.
- id: trino.internal_authentication_failed
  contains: [Internal authentication failed, JWT signature does not match]
  pattern: Internal authentication failed(?![^\n]*\n[^\n]*ExpiredJwtException)|JWT signature does not match
  meaning: The servers do not have the same shared secret.
  advice: Set `internal-communication.shared-secret` to the same text on all servers, and restart those that differ.
- id: trino.what_answers_discovery_uri
  contains: [Cannot connect to discovery server]
  pattern: Cannot connect to discovery server[^\n]*status code 404
  resolved_by: Discovery server connect succeeded
  meaning: What answers at `discovery.uri` is no discovery server.
  advice: >-
    If it stays once the coordinator has started: Presto and older Trino need `discovery-server.enabled=true` there.
    Else `discovery.uri` names a worker or another program.
- id: trino.does_not_reach_coordinator
  contains: [Cannot connect to discovery server]
  resolved_by: Discovery server connect succeeded
  meaning: It does not reach the coordinator.
  advice: >-
    That is normal while the coordinator starts. If it stays: is `discovery.uri` right, and is `node.environment` the
    same as the coordinator's?
- id: trino.worker_does_not_let_coordinator
  contains: [Error fetching node state from, Error fetching memory info from]
  pattern: Error fetching (?:node state|memory info) from \S+ returned status 40[13]
  min_count: 3
  meaning: A worker does not let the coordinator in.
  advice: >-
    It runs. Is `internal-communication.shared-secret` the same on both, and do their clocks agree? Else a proxy between
    them refuses the request.
- id: trino.worker_does_not_answer_coordinator
  contains: [Error fetching node state from, Error fetching memory info from]
  min_count: 3
  meaning: A worker does not answer the coordinator.
  advice: >-
    The line has its address. That is normal for half a minute after its stop. Else read that worker's log; `bdops trino
    status` shows how it stands.
- id: trino.max_requests_queued_per_destination
  contains: [Max requests queued per destination]
  meaning: It has more requests for one server than it may queue.
  advice: >-
    Run fewer queries at once, or raise `max-requests-queued-per-destination` of `scheduler.http-client` and of
    `exchange.http-client`. If it is not Trino, that service is slow (OPA: `opa.http-client`).
- id: trino.failed_load_catalog
  contains: [Failed to load catalog, failed to initialize and is disabled, Error loading catalogs on worker]
  meaning: A catalog could not be loaded, and is disabled.
  advice: >-
    The first error of that catalog in the log names the property or the source. Mend its file on all servers and
    restart them, or drop a dynamic catalog and create it anew.
- id: trino.password_not_allowed_insecure_authentication
  contains: [Password not allowed for insecure authentication]
  meaning: A client sent a password without TLS, or to a server that checks none.
  advice: >-
    Send a worker, or any server without `http-server.authentication.type`, no password: only `X-Trino-User: NAME`. Else
    connect by https. Where a proxy ends TLS, it must send `X-Forwarded-Proto`, and the coordinator needs
    `http-server.process-forwarded=true`.
- id: trino.tls_ssl_required_authentication
  contains:
  - TLS/SSL is required for authentication
  - using username/password requires
  - cannot use authentication with HTTP
  meaning: A client will not send its password without TLS.
  advice: 'Connect by https (JDBC: `SSL=true`). If the coordinator checks no passwords, give the client only a user.'
- id: trino.basic_authentication
  contains: [Basic authentication or X-]
  meaning: A request came without a user.
  advice: 'Send the header `X-Trino-User: NAME`. A proxy must pass it on.'
- id: trino.authentication_over_http_not_enabled
  contains: [Authentication over HTTP is not enabled]
  meaning: A client came without TLS, and the coordinator wants a login.
  advice: >-
    Connect by https. Where a proxy ends TLS, it must send `X-Forwarded-Proto`, and the coordinator needs
    `http-server.process-forwarded=true`.
# The second is what `curl -v` prints.
- id: trino.management_only_resource
  contains: [Management only resource, PUT /v1/info/state, '< HTTP/']
  pattern: Management only resource|PUT /v1/info/state.*\n(?P<cause>< HTTP/\S+ 403)
  meaning: The user may not manage this server, or shut it down.
  advice: >-
    Give the user `read` and `write` below `system_information` in the access control rules of that server: each worker
    needs its own, and a restart when it first gets them. Without such rules Trino lets nobody shut a worker down.
- id: trino.internal_only_resource
  contains: [Internal only resource]
  meaning: A request went to a path that only Trino's own servers may use.
  advice: >-
    No right of a user opens that path. If a server of the cluster asked, is `internal-communication.shared-secret` the
    same on all of them?
- id: trino.error_loading_configuration_db
  contains: [Error loading configuration from db]
  meaning: It cannot read its resource groups from their database.
  advice: >-
    The cause is below the line: the database of `resource-groups.config-db-url`, or a row that is wrong. After
    `resource-groups.max-refresh-interval` (1 h) all queries fail.
- id: trino.code_cache_full
  contains: [CodeCache is full]
  meaning: Its Java has no room for compiled code, and runs slowly.
  advice: Raise `-XX:ReservedCodeCacheSize` in jvm.config to 512M or more, and restart it.
- id: trino.does_not_allow_processing
  contains: [does not allow processing of the]
  meaning: It refuses requests that come through a proxy.
  advice: Set `http-server.process-forwarded=true` on the coordinator, and restart it.

# What queries fail of. These are also looked for in the name and the message of an error. A message says more than a
# name, so it comes first.
jobs:
- include: trino.max_requests_queued_per_destination
- include: jvm.thread_limit
  advice: *thread_limit
- include: os.system_file_limit
- include: os.too_many_open_files
- id: trino.hive_metastore_answers_too_slowly
  contains: [HIVE_METASTORE_ERROR]
  pattern: HIVE_METASTORE_ERROR[^\n]*Read timed out
  meaning: The Hive metastore answers too slowly.
  advice: >-
    Look at the metastore's heap and its database, and for tables with very many partitions.
    `hive.metastore.thrift.client.read-timeout` lets Trino wait longer.
- id: trino.no_factory_location
  contains: [No factory for location]
  meaning: A catalog has no file system for the scheme of a path.
  advice: >-
    Turn it on in the catalog's file on all servers, such as `fs.native-s3.enabled=true` or `fs.hadoop.enabled=true`,
    and restart them. Since 458 none is on by default.
- id: trino.timeout_waiting_connection_pool
  contains: [Timeout waiting for connection from pool]
  meaning: All connections to the object store or to Glue are in use.
  advice: >-
    Raise `s3.max-connections` in the catalog's file (with the old file system `hive.s3.max-connections`), or run fewer
    queries at once. If it asked for tables or partitions, it is Glue: `hive.metastore.glue.max-connections`.
- include: object_store.throttled
- include: tls.untrusted_certificate
  advice: >-
    Put the authority of that service's certificate into the truststore of the catalog or of Java, on all servers. An
    update of Java may have replaced that file. If a client says this of Trino, it needs `--truststore-path` (JDBC:
    `SSLTrustStorePath`).
- id: trino.open_writers_partitions
  contains: [open writers for partitions, _TOO_MANY_OPEN_PARTITIONS]
  meaning: A query writes to too many partitions at once.
  advice: >-
    Write fewer partitions in one query, or raise `hive.max-partitions-per-writers` (Iceberg:
    `iceberg.max-partitions-per-writer`), which costs memory.
- id: trino.partition_location_does_not_exist
  contains: [Partition location does not exist]
  meaning: A partition's folder is gone.
  advice: >-
    The metastore has a partition without a folder. Let its writers end, call `system.flush_metadata_cache` if the
    catalog has a cache, and try again. Is the folder still gone? Then put it back, or drop the partition. Hive's DROP
    can take m=01 for m=1, and delete that one's files. The catalog's `system.sync_partition_metadata` with DROP drops
    all such, and may also drop sound partitions whose folder is not `COLUMN=VALUE` below the table's: use it only if
    the table has none of those.
- id: trino.rows_row_group_must_greater
  contains: [rowsInRowGroup must be greater than zero]
  meaning: An old Trino or Presto cannot read an ORC file without a row index.
  advice: >-
    The file need not be damaged: a minor compaction of Hive writes its deltas so. Upgrade Trino. Until then read
    through HiveServer2, or try `bdops hive compact`. Delete no delta by hand.
- id: trino.hive_transactional_tables_supported
  contains:
  - Hive transactional tables are supported with Hive 3.0
  - Hive transactional tables are supported since Hive 3.0
  meaning: Trino finds no mark of Hive 3 in the files of a transactional table.
  advice: >-
    In Hive 3 or later, run `bdops hive compact` for each partition. Does it come back? Then a writer, such as a stream,
    leaves deltas without `_orc_acid_version`: upgrade it, or read through HiveServer2. Do not write that file by hand.
- id: trino.hive_file_not_found
  contains: [HIVE_FILE_NOT_FOUND, FileNotFoundException, NoSuchKey]
  pattern: HIVE_FILE_NOT_FOUND|(?:HIVE|ICEBERG|DELTA_LAKE)_[^\n]*(?:FileNotFoundException|NoSuchKey)
  meaning: A file was gone when a query read it.
  advice: >-
    Mostly it was replaced meanwhile, by an overwrite or a compaction: run the query again. If it stays, a cache of
    files is stale, or a file that the table needs was deleted.
- include: object_store.access_denied
  advice: >-
    Are the catalog's keys or its role valid on every server, and do they have rights for that path and its KMS key? A
    wrong clock does this too. Where the path is that of exchanges or spooled results, the keys are those in
    exchange-manager.properties or spooling-manager.properties.
- include: kerberos.no_ticket
  also_contains: [GSS initiate failed]
  advice: >-
    Try the catalog's keytab as Trino's user on each server: `kinit -kt KEYTAB PRINCIPAL`. Look at the service's
    principal in the catalog's file, and at the clocks.
- id: trino.too_many_clients_already
  contains: [too many clients already, Too many connections, remaining connection slots are reserved]
  meaning: A database takes no more connections.
  advice: >-
    Each query opens connections of its own. Run fewer at once against that catalog, with a resource group, or raise the
    database's `max_connections`.
- include: hdfs_client.permission_denied
  advice: >-
    Give the user that is named the right in HDFS. With `hive.hdfs.impersonation.enabled` that is the query's user, else
    Trino's own. For a new folder, make that one: do not open its parent.
- include: hdfs_client.unavailable
  also_contains: [QuotaExceededException]
- include: dns.unknown_host
  advice: >-
    Try `getent hosts NAME` on each server. If it is a name service of HDFS, name its hdfs-site.xml in
    `hive.config.resources`, on all servers.
- id: trino.failed_connecting_hive_metastore
  contains: [Failed connecting to Hive metastore]
  meaning: The Hive metastore does not answer.
  advice: Look at the metastore that the line names. `bdops trino catalogs --probe` shows when it answers again.
- id: trino.can_potentially_read_more
  contains: [can potentially read more than, HIVE_EXCEEDED_PARTITION_LIMIT]
  meaning: A query reads too many partitions.
  advice: >-
    Filter by the columns of its partitions, or raise `hive.max-partitions-per-scan`, which costs the coordinator
    memory.
- id: trino.split_buffering
  contains: [Split buffering for, HIVE_EXCEEDED_SPLIT_BUFFERING_LIMIT]
  meaning: A query reads too many files.
  advice: >-
    Merge the table's small files or read fewer partitions. Else raise `hive.max-outstanding-splits-size`, which costs
    the coordinator memory.
- id: trino.mismatch_between_table_partition_schemas
  contains: [mismatch between the table and partition schemas, HIVE_PARTITION_SCHEMA_MISMATCH]
  meaning: A partition has other columns than its table.
  advice: >-
    A column was changed for the table alone. Give it the same type in the partition that is named, or write that
    partition anew.
- id: trino.max_number_output_partitions_exceeded
  contains: [Max number of output partitions exceeded]
  meaning: An exchange has more partitions than its manager allows.
  advice: >-
    Raise `exchange.max-output-partition-count` in exchange-manager.properties on all servers, or lower
    `fault-tolerant-execution-max-partition-count`.
- id: trino.no_spill_paths_configured
  contains: [No spill paths configured]
  meaning: Spilling is on, and has no folder.
  advice: Set `spiller-spill-path` on all workers and restart them, or turn `spill-enabled` off.
- id: trino.query_too_many_stages
  contains: [QUERY_HAS_TOO_MANY_STAGES, Number of stages in the query]
  meaning: A query has too many stages.
  advice: >-
    Split the query: each use of a WITH is planned anew. A higher `query.max-stage-count` may make the whole cluster
    unsteady.
- id: trino.exceeded_scan_limit
  contains: [EXCEEDED_SCAN_LIMIT, Exceeded scan limit of]
  meaning: A query reads too much.
  advice: These queries read more than `query.max-scan-physical-bytes`. Filter by partitions, or raise that.
- id: trino.page_too_large
  contains: [PAGE_TOO_LARGE, Remote page is too large]
  meaning: Rows are too large to be sent between servers.
  advice: >-
    Mostly one value is huge, as from `array_agg`: make it smaller. Else raise `exchange.http-client.max-content-length`
    on all servers. Larger buffers do not help.
- id: trino.server_shutting_down
  contains: [SERVER_SHUTTING_DOWN, Server is shutting down.]
  meaning: A server was stopped during a query.
  advice: >-
    Stop workers with `bdops trino stop`, which lets their queries end. A pod needs twice `shutdown.grace-period` and
    the time of its longest query before it is killed.
- id: trino.exchange_manager_not_configured
  contains: [EXCHANGE_MANAGER_NOT_CONFIGURED, Exchange manager must be configured]
  meaning: Retries need an exchange manager.
  advice: >-
    With a `retry-policy` each server needs etc/exchange-manager.properties, with storage that all share. Add it and
    restart them, or take the policy out. With QUERY only a query with a large result needs it.
- id: trino.retries_queries_large_result_set
  contains: [Retries for queries with large result set]
  meaning: A result is too large to be kept for a retry.
  advice: >-
    With a `retry-policy` the coordinator holds a result back, up to `exchange.deduplication-buffer-size` (32 MB). Raise
    that, which costs its heap, or take the policy out. Newer versions put larger results into an exchange manager.
- id: trino.connection_pool_shut_down
  contains: [Connection pool shut down, 'IOException: Filesystem closed']
  meaning: A catalog's client was closed, and stays so.
  advice: >-
    If queries keep failing so, restart the server that logs it: `bdops trino restart HOST`. The error before the first
    of these may say what closed the client, such as a full heap.
- id: trino.insufficient_active_worker_nodes
  contains: [Insufficient active worker nodes]
  meaning: Queries waited for workers in vain.
  advice: >-
    `bdops trino status` shows who is missing. Workers need the coordinator's `discovery.uri`, `node.environment` and
    version.
- id: trino.exceeded_local_memory_limit
  contains: [EXCEEDED_LOCAL_MEMORY_LIMIT, Query exceeded per-node]
  meaning: A query needs too much memory on one worker.
  advice: >-
    These queries need more on one worker than `query.max-memory-per-node`, however much is free. Not all can spill.
    Make them smaller, add workers, or raise that as far as the heap allows.
- id: trino.exceeded_global_memory_limit
  contains: [EXCEEDED_GLOBAL_MEMORY_LIMIT, Query exceeded distributed]
  meaning: A query needs too much memory.
  advice: >-
    These queries need more than `query.max-memory` or `query.max-total-memory`. Make them smaller, or raise that.
    Spilling begins only when a worker is as full as `memory-revoking-threshold`.
- id: trino.maximum_planning_time_limit
  contains: [maximum planning time limit]
  meaning: A query was planned for too long.
  advice: >-
    That is `query.max-planning-time`. Mostly a catalog is slow to tell partitions, files or statistics: time `EXPLAIN`
    of the query with one table after the other.
- id: trino.exceeded_time_limit
  contains: [EXCEEDED_TIME_LIMIT, exceeded maximum time limit, maximum execution time limit]
  meaning: A query took too long.
  advice: >-
    The message names the limit of time: `query.max-execution-time`, or `query.max-run-time`, which counts the wait in
    the queue too. Make the queries faster, or raise it.
- id: trino.query_queue_full
  contains: [QUERY_QUEUE_FULL, Too many queued queries for]
  meaning: A queue is full.
  advice: Their resource group has `maxQueued` queries waiting. `bdops trino queries` shows what runs.
- id: trino.no_nodes_available
  contains: [NO_NODES_AVAILABLE, No nodes available to run query]
  meaning: No worker could run a query.
  advice: >-
    No worker that takes work has their catalog. Is its file on every worker, and were they restarted since? Else
    workers were missing then: `bdops trino status`. A `retry-policy` does not save work that is bound to a lost worker:
    that of the connectors memory and jmx, and in older versions tpch and tpcds.
- id: trino.cluster_out_memory
  contains: [CLUSTER_OUT_OF_MEMORY, the cluster is out of memory]
  meaning: A query was killed for lack of memory.
  advice: >-
    The workers' memory was full, and Trino killed queries. Run fewer at once, lower `query.max-memory`, or add workers.
- id: trino.exceeded_cpu_limit
  contains: [EXCEEDED_CPU_LIMIT, Exceeded CPU limit of]
  meaning: A query needs too much CPU.
  advice: These queries need more than `query.max-cpu-time`. Make them smaller, or raise that.
- id: trino.exceeded_spill_limit
  contains: [EXCEEDED_SPILL_LIMIT, local spill limit of]
  meaning: A query spills too much.
  advice: >-
    These queries spill more than `max-spill-per-node` or `query-max-spill-per-node`. Make them smaller, or raise that.
- id: trino.out_spill_space
  contains: [OUT_OF_SPILL_SPACE, space available for spill]
  meaning: A worker has no room to spill.
  advice: >-
    Make room in `spiller-spill-path` on the workers, or give it more disks. One that is fuller than
    `spiller-max-used-space-threshold` (90 %) is not used.
- id: trino.optimizer_timeout
  contains: [OPTIMIZER_TIMEOUT, The optimizer exhausted the time limit]
  meaning: A query took too long to plan.
  advice: >-
    Split the query, or raise `iterative-optimizer-timeout`. A metastore that is slow to tell statistics does this too.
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
  advice: Mostly it has very many columns, or a very long CASE or IN. Make its expressions smaller.
- id: trino.no_handle_resolver_connector
  contains: [No handle resolver for connector, Unknown handle id, No catalog ']
  meaning: A worker does not have the catalog or the plugin of a query.
  advice: >-
    Has that worker the coordinator's files in etc/catalog, and its plugins? Its log shows which catalogs it loaded. One
    that has just started may get work too early. If it lasts, restart that worker.
- id: trino.worker_does_not_let_other
  contains: [but was 401, but was 403]
  pattern: /v1/task.*but was 40[13]
  meaning: A worker does not let the other servers in.
  advice: >-
    Is `internal-communication.shared-secret` the same on all servers, and do their clocks agree? Else a proxy between
    them refuses the request.
- id: trino.worker_answers_task_error
  contains: [but was 400, but was 500]
  pattern: /v1/task.*but was (?:400|500)
  meaning: A worker answers a task with an error.
  advice: >-
    The worker that the message names ran, and refused the task. Its log has the cause at that time. See that it has the
    coordinator's settings, catalogs and plugins.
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
  meaning: A worker ended or stood still during a query.
  advice: >-
    See the worker that the message names in `bdops trino status`. A short uptime: it ended, often killed for its
    memory. Else look for long garbage collections, and at the network. If every query fails so, the others may not
    reach that address: the worker announces it, so try it from their hosts.
- id: trino.failed_read_spilled_pages
  contains: [Failed to read spilled pages, Failed to spill pages, Failed to create spill file]
  meaning: A worker cannot use the files that it spills to.
  advice: >-
    Look at room and rights of `spiller-spill-path` on the workers, and at their limit of open files. No cleaner of /tmp
    and no second server may use that folder.
- include: os.disk_full
  advice: >-
    Look at `df -h` on the servers: the folders for spills, for the staging of writes (often /tmp), for caches and for
    logs.
- id: trino.abandoned_task
  contains: [ABANDONED_TASK]
  meaning: A worker no longer heard of the coordinator.
  advice: >-
    The coordinator stood still or did not reach it. Look for long garbage collections there (TRINO_HEAP), and at the
    network between them.
- id: trino.server_starting_up
  contains: [SERVER_STARTING_UP, server is still initializing]
  meaning: Queries came while a server started.
  advice: >-
    Let the gateway or balancer wait until /v1/info says `"starting":false`. If it lasts, the log shows the catalog that
    it still loads.
- id: trino.iceberg_commit_error
  contains: [ICEBERG_COMMIT_ERROR]
  meaning: A write to an Iceberg table was not committed.
  advice: >-
    Look at the table's `$snapshots` before you run it again: after a timeout it may have been committed. The end of the
    message says why: a conflict is another writer or a compaction; else the catalog's service or Iceberg refused it.
- id: trino.iceberg_missing_metadata
  contains: [ICEBERG_MISSING_METADATA, Metadata not found in metadata location, Manifest file does not exist]
  meaning: A file of metadata of an Iceberg table is gone.
  advice: >-
    Did a rule of the bucket or a cleanup delete it? Restore it, or give an older file of metadata to `register_table`
    under a new name. Do not drop the table: that deletes its data. Both names share the files: take either away only
    with `unregister_table`. The new one lacks the later commits, and `remove_orphan_files` on it deletes their files.

fragments:
  OF_FILES: '(?:hive\.(?:s3|azure|gcs|hdfs)\.|(?:s3|azure|gcs)\.|hive\.config\.resources)'
  OF_A_QUERY: '(?:\b[A-Z]+_[A-Z_]+\b|(?:Trino|Presto)Exception|Query (?:\S+ )?failed)[^\n]*?'

generic:
- id: trino.unable_load_credentials
  contains:
  - Unable to load credentials from
  - Unable to load AWS credentials
  - ExpiredToken
  - security token included in the request is
  - provided token has expired
  - is not authorized to perform
  - AuthorizationPermissionMismatch
  - Unable to load region from
  meaning: A catalog has no valid login for its cloud.
  advice: >-
    Each server needs the catalog's keys or role, and its region: workers read the files themselves. Keys of a session
    end: use a role. The message names a right that is missing.
- include: object_store.bucket_missing
  also_contains:
  - PermanentRedirect
  - 'Status Code: 301'
  - AuthorizationHeaderMalformed
  - authorization header is malformed
  advice: >-
    Compare the table's location with `s3.region` and `s3.endpoint` of the catalog. MinIO and Ceph mostly need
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
    Run fewer queries at once against that catalog, with a resource group, or raise the service's quota. For Glue the
    catalog's cache of metadata saves requests.
- id: trino.access_denied_invalid_credentials
  contains: ['Access Denied: Invalid credentials', 'Authentication failed: Unauthorized']
  meaning: Trino refuses a client's login.
  advice: >-
    If all are refused, look at `http-server.authentication.type` and etc/password-authenticator.properties on the
    coordinator. `io.trino.plugin.password=DEBUG` in log.properties logs why LDAP refuses one.
- id: trino.cannot_impersonate_user
  contains: [cannot impersonate user, cannot become user]
  meaning: Trino's rules do not let one user act as another.
  advice: >-
    The name of the login is not the query's user. Let the client send the same, map it with
    `http-server.authentication.TYPE.user-mapping.pattern`, or allow it below `impersonation` in the access rules.
- id: trino.password_authentication_failed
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
  meaning: A source refuses the catalog's login.
  advice: >-
    Try the catalog's user and password with the source's own client, from the coordinator and from a worker: a source
    may allow only some hosts. Was the password changed?
- include: hdfs_client.impersonation_denied
  also_contains: [Unauthorized connection for super-user]
  advice: >-
    Set `hadoop.proxyuser.USER.hosts` and `.groups` for Trino's user in core-site.xml of the NameNodes and the
    metastore, with all of Trino's hosts. Or turn impersonation off in the catalog's file. Then every user has Trino's
    own rights. In Hadoop's settings name hosts and groups, not `*`.
- id: trino.permission_denied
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
  meaning: A source denies the catalog's user a right.
  advice: >-
    The source refuses this, not Trino's rules. Give the catalog's user, or the query's where it is passed on, the right
    that the message names there.
- id: trino.simple_authentication_not_enabled
  contains: [KrbException, LoginException, SIMPLE authentication is not enabled, Client cannot authenticate via]
  pattern: 'KrbException: |{OF_A_QUERY}LoginException|SIMPLE authentication is not enabled|Client cannot authenticate via'
  meaning: Kerberos refuses a catalog.
  advice: >-
    Try `kinit -kt KEYTAB PRINCIPAL` as Trino's user on each server. Look at `hive.hdfs.authentication.type` and
    `hive.metastore.authentication.type`, at krb5.conf and at the clocks.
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
  meaning: TLS with a service fails.
  advice: >-
    `openssl s_client -connect HOST:PORT` from a server shows whether the service speaks TLS there, and the names and
    dates of its certificate. Compare them with the catalog's URL.
- id: trino.not_supported_state_standby
  contains:
  - is not supported in state standby
  - BlockMissingException
  - could only be written to
  - could only be replicated to
  meaning: HDFS does not serve a query.
  advice: >-
    Run `bdops hdfs check`. If that is well: each worker must reach all DataNodes, and the table's location must name
    the name service and not one NameNode.
- id: trino.out_memory_error
  contains: [OutOfMemoryError]
  pattern: '{OF_A_QUERY}(?:OutOfMemoryError)'
  meaning: A server ran out of memory in a query.
  advice: >-
    The message says which memory. Trino does not count all that readers and writers use: raise
    `memory.heap-headroom-per-node`, or run fewer at once. Restart that server.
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
  meaning: A plugin lacks a class, or has one of another version.
  advice: >-
    Each plugin must be built for this version of Trino, with all its jars in its own folder, on all servers. A native
    library needs a /tmp without `noexec`. The log has the first such error.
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
  meaning: A database ended a query of Trino.
  advice: >-
    The message names the database's timeout or conflict. Raise that for the catalog's user, or read less: `EXPLAIN`
    shows whether filters are pushed down.
- id: trino.hive_table_lock_not_acquired
  contains: [HIVE_TABLE_LOCK_NOT_ACQUIRED, Timed out waiting for lock, Failed to acquire lock]
  meaning: The metastore holds no lock for a write.
  advice: >-
    `SHOW LOCKS` in Hive, or `bdops hive check`, shows who holds the table. Wait for that writer. A lock of one that has
    died stays until the metastore times it out.
- id: trino.hive_corrupted_column_statistics
  contains:
  - HIVE_CORRUPTED_COLUMN_STATISTICS
  - HIVE_UNKNOWN_COLUMN_STATISTIC_TYPE
  - Corrupted statistics found
  - Corrupted partition statistics
  meaning: The statistics of a table are damaged.
  advice: >-
    Drop them with the catalog's `system.drop_stats`, and `ANALYZE` the table. Until then set the catalog's session
    property `statistics_enabled` to false.
- id: trino.service_glue
  contains: ['Service: Glue', 'Service: AWSGlue', TABLE_VERSION resources]
  meaning: Glue refused a call.
  advice: >-
    The message is Glue's, and CloudTrail has the call. Too many versions of a table: delete old ones, and set
    `hive.metastore.glue.skip-archive`. Else try `aws glue get-table` with the catalog's role and region.
- id: trino.metastore_failed_call
  tag: by_error_code
  contains: [HIVE_METASTORE_ERROR]
  meaning: The metastore failed a call.
  advice: >-
    The metastore's own log has the cause at that time; `bdops hive check` looks at it. All calls fail: its address,
    login or version. One table: its metadata, or the metastore's rights on its folder.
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
  meaning: A source takes no connection.
  advice: >-
    Try the source's host and port from the coordinator and from each worker: `nc -vz HOST PORT`. If only some fail, it
    is a firewall. In a container `localhost` is the container itself.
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
  meaning: A source answered too late, or cut the connection.
  advice: >-
    Read the source's log at that time. Always after the same time: a timeout there, in a proxy or in the catalog, also
    while a query is too busy to fetch. Else load, or a restart of the source.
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
    Run the query again when the other writer has ended. If nobody writes, the catalog's cache is stale: call its
    `system.flush_metadata_cache`.
- id: trino.hive_path_already_exists
  contains:
  - HIVE_PATH_ALREADY_EXISTS
  - HIVE_DATABASE_LOCATION_ERROR
  - 'Target directory for '
  - ''' location is not set'
  - ''' location does not exist'
  meaning: The folder of a table or schema is not as a write needs it.
  advice: >-
    The message names the folder. One that is there may be left of a dropped table, or belong to another: look before
    you delete it. A schema needs a `location` that exists.
- id: trino.hive_table_offline
  contains:
  - HIVE_TABLE_OFFLINE
  - HIVE_PARTITION_OFFLINE
  - HIVE_TABLE_READ_ONLY
  - HIVE_PARTITION_READ_ONLY
  - HIVE_PARTITION_NOT_READABLE
  - Cannot insert into an existing partition
  meaning: A table is marked as not to be read or written.
  advice: >-
    The message says why; the table's `$properties` has the mark. Ask who set it. For a write to a partition see
    `hive.immutable-partitions` and `hive.insert-existing-partitions-behavior`.
- id: trino.bucket_directory_partition
  contains: [in bucket directory for partition]
  meaning: A table with buckets has a folder where only files may be.
  advice: >-
    Is the table transactional? Then its base and delta folders are normal, and old releases of Presto cannot read them:
    upgrade, or read a copy that is not transactional. Else `hdfs dfs -ls -R` of the partition shows it. A base or delta
    inside one of the same name is from a compaction that ran twice (HIVE-25600): copy the partition, then ask Hive for
    one major compaction and wait for its cleaner. Did another tool write there? Then INSERT the rows into a new table.
    Delete no delta by hand.
- id: trino.hive_invalid_bucket_files
  contains: [HIVE_INVALID_BUCKET_FILES, the declared bucket count]
  meaning: The files of a bucketed table do not fit its buckets.
  advice: >-
    Another engine wrote them, or the number of buckets was changed. Write the partition anew. Old releases also refuse
    the gaps that Tez leaves for empty buckets: upgrade. To read it until then, set the catalog's session property
    `bucket_execution_enabled` to false.
- id: trino.hive_view_translation_error
  contains:
  - HIVE_VIEW_TRANSLATION_ERROR
  - HIVE_INVALID_VIEW_DATA
  - ICEBERG_UNSUPPORTED_VIEW_DIALECT
  - Failed to translate Hive view
  meaning: Trino cannot read a view of another engine.
  advice: >-
    Create the view anew in Trino's own SQL, under another name. For a simple view of Hive try
    `hive.hive-views.legacy-translation=true`. That setting holds for all views of the catalog, and can change their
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
  meaning: A table is of another kind than its catalog.
  advice: >-
    Use a catalog with that table's connector, or let this one pass it on: `hive.iceberg-catalog-name`,
    `hive.delta-lake-catalog-name`, `hive.hudi-catalog-name`, `iceberg.hive-catalog-name`. If it speaks of a view, a
    table has that name.
- id: trino.hive_unsupported_format
  contains:
  - HIVE_UNSUPPORTED_FORMAT
  - HIVE_FILE_MISSING_COLUMN_NAMES
  - HIVE_INVALID_TIMESTAMP_COERCION
  - HIVE_UNSERIALIZABLE_JSON_VALUE
  - Unsupported Trino column type
  meaning: Trino does not know the format or a type of a table's files.
  advice: >-
    Compare `SHOW CREATE TABLE` with what the file has: format, SerDe, types. For a write see `hive.compression-codec`.
    `hive.orc.use-column-names` and `hive.parquet.use-column-names` say how columns are matched. Else write it anew.
- id: trino.invalid_partition_value
  contains: [_INVALID_PARTITION_VALUE]
  meaning: A partition has a value that does not fit its column.
  advice: >-
    The message has the value. Find that partition with the engine that wrote it, and rename it there. To drop it
    deletes its rows, unless the table is external.
- id: trino.invalid_metadata
  tag: by_error_code
  contains: [_INVALID_METADATA, DELTA_LAKE_INVALID_]
  meaning: The metadata of a table cannot be used.
  advice: >-
    If the message names a property or a column, correct that with the engine that wrote the table. Does that still read
    it? Then see Trino's release notes, and its login for the storage. Else a file of metadata or of `_delta_log` is
    lost: restore it, and do not drop the table.
- id: trino.iceberg_invalid_snapshot_id
  contains: [ICEBERG_INVALID_SNAPSHOT_ID]
  meaning: A snapshot of an Iceberg table is gone.
  advice: The table's `$snapshots` lists those that it has. `expire_snapshots` deletes older ones for good.
- id: trino.iceberg_catalog_error
  contains: [ICEBERG_CATALOG_ERROR]
  meaning: The catalog service of Iceberg failed a call.
  advice: >-
    The log of the REST catalog, Nessie, Glue or database has the cause at that time. If all calls fail, look at its
    URI, warehouse and login in the catalog's file.
- id: trino.hive_bad_data
  tag: by_error_code
  contains: [HIVE_BAD_DATA, ICEBERG_BAD_DATA, DELTA_LAKE_BAD_DATA, Malformed ORC file, Malformed Parquet file]
  meaning: A file of a table cannot be read.
  advice: >-
    The file may be damaged, still being written, or not in the format of its table. The query's page in the web UI
    names it. If another reader fails too, write it anew.
- id: trino.cannot_open_split
  tag: by_error_code
  contains:
  - _CANNOT_OPEN_SPLIT
  - _CURSOR_ERROR
  - Error opening Hive split
  - Error opening Iceberg split
  - Failed to read Parquet file
  - Failed to read ORC file
  meaning: A worker cannot open or read a file of a table.
  advice: >-
    Always the same file: read it with another tool. It is damaged, or has other types than its table. Changing files:
    look at the storage, and at the workers' way and login to it. Is it in a `delta_` or `base_` folder, and Hive reads
    it? Then see whether a compaction wrote it (`SHOW COMPACTIONS`), and the notes of newer releases of Trino.
- id: trino.writer_open_error
  contains:
  - _WRITER_OPEN_ERROR
  - _WRITER_CLOSE_ERROR
  - _WRITER_DATA_ERROR
  - DELTA_LAKE_BAD_WRITE
  - _WRITE_VALIDATION_FAILED
  - Error committing write
  meaning: A worker cannot write the files of a table.
  advice: >-
    Look at rights, quota and room of the table's folder and of the staging folder, as Trino's user on a worker. Before
    you write again, see what of this write is in the table.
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
  meaning: Trino cannot list, make, rename or delete the files of a table.
  advice: >-
    Try the path in the message from the coordinator, with the catalog's login: `hdfs dfs -ls`, `aws s3 ls`. If that
    works, see that this login may also write and delete, and compare the catalog's settings on all servers.
- id: trino.jdbc_error
  contains: [JDBC_ERROR, JDBC_NON_TRANSIENT_ERROR]
  meaning: A database failed a statement of Trino.
  advice: >-
    The message is that of the database or its driver, and the database's log has the statement. If it only reads, run
    it there as the catalog's user. If it works there, look at the types of its columns. Before you repeat a write, see
    what is in the table.
- id: trino.catalog_not_available
  contains: [CATALOG_NOT_AVAILABLE, CATALOG_UNAVAILABLE, CATALOG_STORE_ERROR]
  meaning: A server does not have a catalog ready.
  advice: >-
    Search the logs of the coordinator and that worker for the catalog's name: its first error says why. With
    `catalog.management=dynamic` on all servers, the store must be writable.
- id: trino.configuration_invalid
  contains: [CONFIGURATION_INVALID, CONFIGURATION_UNAVAILABLE, INVALID_RESOURCE_GROUP]
  meaning: Rules or resource groups cannot be used.
  advice: >-
    The coordinator's log says which: a file of rules or passwords that it reads anew, or the database of resource
    groups. A selector must lead to a group that has none below it.
- id: trino.page_transport_error
  contains: [PAGE_TRANSPORT_ERROR, CORRUPT_PAGE, REMOTE_BUFFER_CLOSE_FAILED, Checksum verification failure]
  meaning: Pages were damaged or refused between workers.
  advice: >-
    Always the same worker: read its log, and look at its network and memory (`ip -s link`, `dmesg -T`). Else look for a
    proxy or service mesh between the servers.
- id: trino.serialization_error
  contains: [SERIALIZATION_ERROR, CORRUPT_SERIALIZED_IDENTITY]
  meaning: Servers do not understand each other.
  advice: >-
    See that all servers have the same version and plugins. If the message is of a value of the result, cast that column
    to varchar.
- id: trino.function_implementation
  contains: [FUNCTION_IMPLEMENTATION, INVALID_PROCEDURE_DEFINITION, PROCEDURE_CALL_FAILED]
  meaning: A function or procedure failed in itself.
  advice: >-
    The stack on the query's page in the web UI shows whose it is. One of a plugin must be on all servers, and built for
    this version. For one of Trino's own, cast its arguments.
- id: trino.exceeded_task_descriptor_storage_capacity
  contains: [EXCEEDED_TASK_DESCRIPTOR_STORAGE_CAPACITY, Task descriptor storage capacity has been exceeded]
  meaning: A query with retries has too many splits for the coordinator.
  advice: >-
    Merge small files, or raise `fault-tolerant-execution-task-descriptor-storage-max-memory` as far as the
    coordinator's heap allows.
- id: trino.administratively_preempted
  contains: [ADMINISTRATIVELY_PREEMPTED]
  meaning: Somebody ended queries to make room.
  advice: >-
    A person or a script did it through Trino's API. The message has their reason, and the coordinator's
    http-request.log their address.
- id: trino.query_text_too_large
  contains: [QUERY_TEXT_TOO_LARGE, STACK_OVERFLOW, statement is too large, Query text length (]
  meaning: A query is too long or too deeply nested.
  advice: Put long lists of values into a table, and use IN for long chains of OR. `query.max-length` limits the text.
- id: trino.exceeded_function_memory_limit
  contains:
  - EXCEEDED_FUNCTION_MEMORY_LIMIT
  - GENERIC_INSUFFICIENT_RESOURCES
  - Size of hash table cannot exceed
  - Size of pages index cannot exceed
  meaning: One value of a query is too large.
  advice: >-
    More memory mostly does not help: one array, map or hash table has a fixed limit, which the message names. Look for
    a skewed key, and split the query or add workers.
- id: trino.trino_access_control_denies_query
  contains: [PERMISSION_DENIED, 'Access Denied: ']
  pattern: '(?:^|name=)PERMISSION_DENIED\b|Access Denied: (?:Cannot|View owner|User|Principal)'
  meaning: Trino's access control denies a query.
  advice: >-
    If many are denied: did the rules of access control change, or the source of users' groups? Else one client lacks
    the right that the message names. The rules are in etc/access-control.properties, or in the catalog's file, as
    `hive.security`.
- id: trino.catalog_not_found
  contains: [CATALOG_NOT_FOUND, Catalog ']
  pattern: CATALOG_NOT_FOUND|{OF_A_QUERY}Catalog '[^'\n]*' (?:not found|does not exist)
  meaning: A query names a catalog that the coordinator does not have.
  advice: >-
    `bdops trino catalogs` shows which there are. Was a catalog's file missing at the last start, or was it made with
    CREATE CATALOG and not stored?
- id: trino.query_rejected
  contains: [QUERY_REJECTED, No matching resource group found, Query did not match any selection rule]
  meaning: A query was not taken.
  advice: >-
    Mostly no selector of the resource groups matches these queries. Add one for their user or source, or a last one
    that matches all.
- id: trino.abandoned_query
  contains: [ABANDONED_QUERY, was abandoned by the client]
  meaning: A client no longer asked for the rows of its query.
  advice: >-
    Their clients did not ask for rows within `query.client.timeout`. Look at the clients, and at a proxy or gateway
    between them and the coordinator.
- id: trino.non_managed_hive_table
  contains: [non-managed Hive table]
  meaning: A catalog may not write to external tables.
  advice: >-
    Set `hive.non-managed-table-writes-enabled=true` (to create them: `hive.non-managed-table-creates-enabled`) in the
    catalog's file on all servers, and restart them.
- id: trino.long_running_stuck_splits
  contains: [long running stuck splits]
  meaning: A task was stuck in one function.
  advice: >-
    Mostly it is a regular expression that backtracks: the worker's log has the stack. Make it simpler, or set
    `task.interrupt-stuck-split-tasks-timeout` higher.
- id: trino.query_failed
  contains: [Query 20, Query failed (#]
  pattern: '^Query \d{8}_\w+ failed: |Query failed \(#\d{8}_'
  meaning: A client's query failed.
  advice: >-
    A client prints neither the code nor the causes. `bdops trino failures` has them, and what to do; the CLI shows them
    with `--debug`. If the message names a line of the query, it is an error in that.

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
- id: trino.subsystem.login_auth_jwt
  frames: '~server\.(security\.(oauth2|jwt)|ui\.OAuth2)'
  name: the login by OAuth 2 or JWT
  advice: >-
    Compare `http-server.authentication.oauth2.*` (or `.jwt.*`) in the coordinator's config.properties with the
    provider's client and a decoded token: issuer, audience, secret, callback URL, the user's field. The coordinator
    must reach and trust the provider.
- id: trino.subsystem.login_kerberos
  frames: '~server\.security\.Kerberos'
  name: the login by Kerberos
  advice: >-
    On the coordinator try `kinit -kt KEYTAB PRINCIPAL` as Trino's user, with `http-server.authentication.krb5.*` of
    config.properties. The principal needs the host name that clients use.
- id: trino.subsystem.catalog_login_kerberos
  frames: '~((base|hdfs|hive)\.authentication\.|hive\.metastore\.thrift\.Kerberos)'
  name: a catalog's login by Kerberos
  advice: >-
    On that server try `kinit -kt KEYTAB PRINCIPAL` as Trino's user, with those in etc/catalog/NAME.properties. Java
    needs /etc/krb5.conf, or `-Djava.security.krb5.conf` in jvm.config.
- id: trino.subsystem.ldap
  frames: '~(password\.ldap|base\.ldap|ldapgroup)'
  name: LDAP
  advice: >-
    Try the bind and the search with `ldapsearch` from the coordinator, with `ldap.*` of
    etc/password-authenticator.properties (for groups group-provider.properties).
- id: trino.subsystem.file_passwords_groups
  frames: '~password\.file'
  name: the file of passwords or groups
  advice: >-
    etc/password-authenticator.properties or group-provider.properties on the coordinator names that file. `htpasswd -B
    -C 10 FILE USER` writes a line that Trino takes; a line of groups is `GROUP:USER,USER`.
- id: trino.subsystem.login_clients
  frames: '~(server\.(security\.|ui\.\w*(Authenticat|Login))|password\.)'
  name: the login of clients
  advice: >-
    See `http-server.authentication.*` in the coordinator's config.properties, and the authenticator's file in etc. Try
    the login without a proxy; http-request.log shows who was refused.
- id: trino.subsystem.opa_ranger
  frames: '~(opa|ranger)\.'
  name: OPA or Ranger
  advice: >-
    Try the address in etc/access-control.properties from the coordinator, and read that service's log of decisions at
    that time.
- id: trino.subsystem.access_control
  frames: '~(base\.)?security\.'
  weak_pattern: INVALID_(COLUMN_MASK|ROW_FILTER)
  name: access control
  advice: >-
    Look at the rules that etc/access-control.properties names on the coordinator, or `security.config-file` of the
    catalog. The first rule that fits counts. A plugin for it must be built for this version.
- id: trino.subsystem.resource_groups
  frames: '~(execution\.)?resource[gG]roups\.'
  name: the resource groups
  advice: >-
    Look at the file or the database that etc/resource-groups.properties names on the coordinator: its groups, selectors
    and global properties.
- id: trino.subsystem.defaults_sessions
  frames: '~(session\.|server\.SessionPropertyDefaults)'
  name: the defaults of sessions
  advice: Look at the file or the database that etc/session-property-config.properties names on the coordinator.
- id: trino.subsystem.event_listener
  frames: '~(eventlistener\.|httpquery\.|openlineage\.)'
  name: an event listener
  advice: >-
    Look at etc/event-listener.properties on the coordinator, and at the service that gets the events. An error after
    the start costs events, and no queries.
- id: trino.subsystem.exchange_manager_which_keeps_data
  frames: '~(exchange\.(filesystem|hdfs|ExchangeManager)|operator\.Deduplicating)'
  name: the exchange manager, which keeps data for retries
  advice: >-
    It has its own storage and login, in etc/exchange-manager.properties: no catalog's count. Try to write below
    `exchange.base-directories` with them from each server.
- id: trino.subsystem.spooling_results
  frames: '~(spooling\.|server\.protocol\.spooling)'
  name: the spooling of results
  advice: >-
    Compare `protocol.spooling.*` in config.properties and etc/spooling-manager.properties on all servers. Servers, and
    mostly clients too, must reach that storage.
- id: trino.subsystem.spilling
  frames: '~spiller\.'
  name: spilling
  advice: >-
    Look at room, rights and disk of `spiller-spill-path` (config.properties) on the workers. `SET SESSION
    spill_enabled=false` shows whether the query runs without.
- id: trino.subsystem.check_catalog_settings
  frames: '~(hive|iceberg|deltalake|hudi|jdbc|kafka|filesystem|hdfs)\.[\w.]*(Config|Module)[.$]'
  name: the check of a catalog's settings
  advice: >-
    Look for what the message names in etc/catalog/NAME.properties, of the catalog that the log was loading. After an
    upgrade the release notes say what has changed.
- id: trino.subsystem.matching_names_without_regard_case
  frames: '~(base|jdbc)\.mapping\.'
  name: the matching of names without regard to case
  advice: >-
    Has the source two names that differ only in case? Then tell them apart in the file of
    `case-insensitive-name-matching.config-file` in etc/catalog/NAME.properties. Else the source did not list its names.
- id: trino.subsystem.client_glue
  frames: '~(hive\.metastore|iceberg\.catalog)\.glue'
  name: the client of Glue
  advice: >-
    Try `aws glue get-table` from the coordinator with the role and region of `hive.metastore.glue.*` in
    etc/catalog/NAME.properties, and look at what it tells of the table. CloudTrail has the calls that failed.
- id: trino.subsystem.metastore_files
  frames: '~hive\.metastore\.file'
  name: the metastore in files
  advice: >-
    There is no server: look at the path that it names, and below `hive.metastore.catalog.dir` in
    etc/catalog/NAME.properties.
- id: trino.subsystem.client_hive_metastore
  frames: '~(hive\.metastore\.|iceberg\.catalog\.hms)'
  name: the client of the Hive metastore
  advice: >-
    Read the metastore's log at that time, and run `bdops hive check`. If all calls fail, see `hive.metastore.uri` and
    `hive.metastore.authentication.type` in etc/catalog/NAME.properties. If one table's, its metadata or another writer.
- id: trino.subsystem.client_iceberg_catalog_service
  frames: '~iceberg\.catalog\.(rest|nessie|jdbc|snowflake)'
  name: the client of Iceberg's catalog service
  advice: >-
    Read that service's log at that time. If all calls fail, see its URI, warehouse, branch and login in
    etc/catalog/NAME.properties.
- id: trino.subsystem.cache_files
  frames: '~(filesystem\.alluxio\.Alluxio(FileSystemCache|Input)|hive\.rubix)'
  name: the cache of files
  advice: >-
    Look at room and rights of `fs.cache.directories` in etc/catalog/NAME.properties on each server. Each catalog needs
    its own.
- id: trino.subsystem.access_table_storage
  frames: '~(filesystem\.|hdfs\.|hive\.(fs|s3|azure|gcs)\.|iceberg\.fileio|hive\.BackgroundHiveSplitLoader)'
  name: the access to a table's storage
  advice: >-
    List that path from the server that logs it, with the catalog's login (`aws s3 ls`, `hdfs dfs -ls`). Endpoint,
    region and login are in etc/catalog/NAME.properties of each server: `s3.*`, `azure.*`, `gcs.*`,
    `hive.config.resources`, `hive.hdfs.*`.
- id: trino.subsystem.translation_view_hive
  frames: '~hive\.(ViewReader|LegacyHiveView)'
  name: the translation of a view of Hive
  advice: Look at the view's text in Hive (`SHOW CREATE TABLE`). Create it anew in Trino's SQL, under another name.
- id: trino.subsystem.writing_table_files
  frames: '~(hive|iceberg|deltalake|orc|parquet)\.[\w.]*(Writer|PageSink|CompressionCodec)'
  name: the writing of a table's files
  advice: >-
    If it names a format, a partition or a value, compare that with `SHOW CREATE TABLE` and the catalog's file. Else
    look at rights and room of the table's folder from a worker. See what was written before you write again.
- id: trino.subsystem.reading_table_files
  frames: '~((hive\.)?(orc|parquet|avro|rcfile|line|formats)\.|(hive|iceberg|deltalake)\.\w*PageSource)'
  name: the reading of a table's files
  advice: >-
    Open the file with another reader, and compare its columns and types with `SHOW CREATE TABLE`. The column `"$path"`
    finds the file. If it is another file each time, look at the storage.
- id: trino.subsystem.connector_iceberg
  frames: '~iceberg\.'
  weak_pattern: \bICEBERG_
  name: the connector of Iceberg
  advice: >-
    Is it one table? Then see who wrote it last (its `$snapshots`), whether the files of its metadata are there, and
    whether that engine reads it. All tables: the storage and the settings in etc/catalog/NAME.properties.
- id: trino.subsystem.connector_delta_lake
  frames: '~deltalake\.'
  weak_pattern: \bDELTA_LAKE_
  name: the connector of Delta Lake
  advice: >-
    Is it one table? Then look at the newest files of its `_delta_log` for gaps, and for features that this Trino does
    not have. All tables: the storage and `delta.*` in etc/catalog/NAME.properties.
- id: trino.subsystem.connector_hive_hudi
  frames: '~(hive|hudi)\.'
  weak_pattern: \b(HIVE|HUDI)_
  name: the connector of Hive or Hudi
  advice: >-
    Is it one table? Then look at its properties, columns and location with `DESCRIBE FORMATTED` in Hive or Spark, and
    ask who changed it. All tables: the settings in etc/catalog/NAME.properties.
- id: trino.subsystem.connector_database
  frames: '~(jdbc|mysql|mariadb|postgresql|oracle|sqlserver|clickhouse|redshift|snowflake|singlestore|druid|ignite)\.'
  name: a connector of a database
  advice: >-
    Run the statement in the database as the catalog's user; its log has it. Options of the driver go into
    `connection-url` in etc/catalog/NAME.properties. If one column fails, look at its type and its values.
- id: trino.subsystem.connector_kafka
  frames: '~(kafka\.|decoder\.)'
  weak_pattern: \bKAFKA_|\bDECODER_
  name: the connector of Kafka
  advice: >-
    Each server must reach `kafka.nodes` and the brokers' advertised addresses; TLS and SASL are in the file of
    `kafka.config.resources`. Run `bdops kafka check`. If one topic fails, compare its messages with its schema, and try
    `kafka.confluent-schema-registry-url`.
- id: trino.subsystem.connector_elasticsearch_open_search
  frames: '~(elasticsearch|opensearch)\.'
  weak_pattern: \b(ELASTICSEARCH|OPENSEARCH)_
  name: the connector of Elasticsearch or OpenSearch
  advice: >-
    Run `bdops es check`, and read its log. One index: compare its mapping with its documents (arrays need `_meta`). A
    lost search context: `scroll-timeout` in etc/catalog/NAME.properties. No connection: `ignore-publish-address`.
- id: trino.subsystem.connector_memory
  frames: '~(?<=plugin\.)memory\.'
  name: the connector `memory`
  advice: >-
    Its tables are in the heaps of the workers, up to `memory.max-data-per-node`, and a restart loses them. Has that
    happened? Then drop them and write them anew.
- id: trino.subsystem.connector
  frames: '~(mongodb|cassandra|bigquery|pinot|redis|kudu|prometheus|phoenix5?|accumulo|kinesis|google\.sheets|thrift)\.'
  weak_pattern: \b(MONGODB|CASSANDRA|BIGQUERY|PINOT|REDIS|PROMETHEUS)_|\bMongo\w+Exception
  name: a connector
  advice: >-
    Try the source with its own client from the coordinator and a worker, with the address and login in
    etc/catalog/NAME.properties, and read its own log at that time. If one table fails, compare its types with
    `DESCRIBE`.
- id: trino.subsystem.redirection_table_another_catalog
  frames: '~metadata\.MetadataManager\.getRedirect'
  weak_pattern: TABLE_REDIRECTION_ERROR
  name: the redirection of a table to another catalog
  advice: >-
    `hive.iceberg-catalog-name`, `hive.delta-lake-catalog-name`, `iceberg.hive-catalog-name` and their like in
    etc/catalog/NAME.properties must name a catalog that exists, with that connector and the same metastore.
- id: trino.subsystem.loading_catalogs
  frames: '~(connector\.\w*Catalog(Store|Manager|Factory)|metadata\.StaticCatalogStore)'
  name: the loading of catalogs
  advice: >-
    Look at that catalog's file in etc/catalog on this server, and compare the folder with the coordinator's.
    `catalog.management` in config.properties must be the same on all servers.
- id: trino.subsystem.loading_plugins
  frames: '~server\.(Server)?Plugin(Manager|sProvider|Loader)'
  name: the loading of plugins
  advice: >-
    The last line `Loading plugin` before it names the folder. That needs all its jars, built for this version of Trino.
    Move it out of `plugin` to start without it.
- id: trino.subsystem.shutdown_worker
  frames: '~server\.(NodeStateManager|GracefulShutdown)'
  name: the shutdown of a worker
  advice: >-
    `bdops trino status` shows its state. A worker that shuts down cannot be called back: let it end, and start it. Only
    one that drains can be made active again.
- id: trino.subsystem.server_own_name_folders
  frames: '~node\.Node(Info|Config)'
  name: the server's own name and folders
  advice: See `node.*` in etc/node.properties and config.properties, and that `getent hosts $(hostname)` answers.
- id: trino.subsystem.finding_servers
  frames: '~(discovery\.|failure[dD]etector\.|(metadata|node)\.\w*(NodeManager|RemoteNodeState))'
  name: the finding of servers
  advice: >-
    `bdops trino status` shows who is missing: read that server's log. Each needs its own `node.id`, and the
    coordinator's `discovery.uri`, `node.environment` and version.
- id: trino.subsystem.trust_between_servers
  frames: '~server\.Internal(Communication|Authentication)'
  name: the trust between the servers
  advice: '`internal-communication.*` in config.properties must be the same on all servers, and fit `discovery.uri`.'
- id: trino.subsystem.writing_log
  frames: '~log\.(Logging|Rolling)'
  name: the writing of its log
  advice: 'Look at owner and room of `node.data-dir` (node.properties), or of `log.path`: `namei -l PATH`.'
- id: trino.subsystem.http_server
  frames: '~http\.server\.(HttpServer|Reloadable|HttpsConfig)'
  name: the HTTP server
  advice: 'See `http-server.*` in this server''s config.properties: ports, keystore, the path of its log.'
- id: trino.subsystem.calls_between_servers
  frames: '~(server\.remotetask|server\.ui\.Worker|execution\.buffer\.|operator\.(HttpPageBuffer|\w*ExchangeClient))'
  name: the calls between servers
  advice: >-
    Read the log of the other server at that time, and see its uptime in `bdops trino status`. If it ran, look for long
    garbage collections, and for a proxy between them.
- id: trino.subsystem.scheduler_queries_retries
  frames: '~execution\.scheduler\.faulttolerant'
  name: the scheduler of queries with retries
  advice: >-
    Look for the first task of the query that failed, and for workers that left then. If it runs with `SET SESSION
    retry_policy='NONE'`, search Trino's issues and the notes of later releases for the message.
- id: trino.subsystem.placing_work_workers
  frames: '~execution\.scheduler\.'
  name: the placing of work on workers
  advice: >-
    Look for the first error of that query, and for workers that left then (`bdops trino status`). At a start see
    `node-scheduler.*` in config.properties, and the file that it names.
- id: trino.subsystem.dynamic_filtering
  frames: '~server\.DynamicFilter'
  name: dynamic filtering
  advice: >-
    If the query runs with `SET SESSION enable_dynamic_filtering=false`, search Trino's issues and the notes of later
    releases for the message.
- id: trino.subsystem.transactions_clients
  frames: '~transaction\.'
  name: the transactions of clients
  advice: >-
    Look for the first statement of that client that failed. It must roll back, stay with one coordinator, and idle no
    longer than `transaction.idle-timeout`.
- id: trino.subsystem.planning_query
  frames: '~(sql\.(planner|analyzer|ir)\.(?!LocalExecution)|cost\.)'
  name: the planning of a query
  advice: >-
    If the message does not say what is wrong with the query, it is mostly a bug: see that `EXPLAIN` fails too, cut the
    query down until it works, and search Trino's issues and the notes of later releases for the message.
- id: trino.subsystem.work_rows_query
  frames: '~(operator\.(?!Driver|WorkProcessor|Operat)|type\.|sql\.gen\.)'
  name: the work on the rows of a query
  advice: >-
    Run the query with fewer columns and functions, to find the one and the value that it fails of. If the message does
    not say what is wrong with that, search Trino's issues and the notes of later releases for the message.
- id: trino.subsystem.plugin
  frames: '~(?<=plugin\.)(?!base\.)'
  name: a plugin
  advice: >-
    Look at its file in etc or etc/catalog, and at the source or service that it calls. If it is not one of Trino's own,
    ask its makers, and see that it is built for this version.
