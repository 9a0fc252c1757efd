# The parts of Trino, for errors that `logs.yaml` does not know. `bdops/logs/subsystems.py` says what the fields mean.
# The first that fits counts: narrow ones come before wide ones.
own: '(?:io\.trino|io\.prestosql|com\.facebook\.presto|(?:io|com\.facebook)\.airlift)\.(?:plugin\.)?'
helpers:
- '~(spi|cache|util|\$gen|base\.classloader|tracing|concurrent|http\.client|json)\.|com\.(mongodb|datastax)\.'
- 'redis\.clients\.'
logger: '\s((?:io\.trino|io\.prestosql|com\.facebook|io\.airlift)\.[\w.$]+)\s'
# With a hyphen: `hive.web.orders` is a table.
settings:
  '(hive|iceberg|delta|hudi|s3|azure|gcs|fs|kafka|elasticsearch|parquet|orc)\..*-': >-
    It is set in etc/catalog/NAME.properties of that catalog, on each server
  '(query|task|http-server|internal-communication|node-scheduler|optimizer|memory|protocol)\..*-': >-
    It is set in config.properties, with a restart. `SHOW SESSION` lists what a session may change

parts:
- name: the login by OAuth 2 or JWT
  code: '~server\.(security\.(oauth2|jwt)|ui\.OAuth2)'
  look: >-
    Compare `http-server.authentication.oauth2.*` (or `.jwt.*`) in the coordinator's config.properties with the
    provider's client and a decoded token: issuer, audience, secret, callback URL, the user's field. The coordinator
    must reach and trust the provider
- name: the login by Kerberos
  code: '~server\.security\.Kerberos'
  look: >-
    On the coordinator try `kinit -kt KEYTAB PRINCIPAL` as Trino's user, with `http-server.authentication.krb5.*` of
    config.properties. The principal needs the host name that clients use
- name: a catalog's login by Kerberos
  code: '~((base|hdfs|hive)\.authentication\.|hive\.metastore\.thrift\.Kerberos)'
  look: >-
    On that server try `kinit -kt KEYTAB PRINCIPAL` as Trino's user, with those in etc/catalog/NAME.properties. Java
    needs /etc/krb5.conf, or `-Djava.security.krb5.conf` in jvm.config
- name: LDAP
  code: '~(password\.ldap|base\.ldap|ldapgroup)'
  look: >-
    Try the bind and the search with `ldapsearch` from the coordinator, with `ldap.*` of
    etc/password-authenticator.properties (for groups group-provider.properties)
- name: the file of passwords or groups
  code: '~password\.file'
  look: >-
    etc/password-authenticator.properties or group-provider.properties on the coordinator names that file. `htpasswd -B
    -C 10 FILE USER` writes a line that Trino takes; a line of groups is `GROUP:USER,USER`
- name: the login of clients
  code: '~(server\.(security\.|ui\.\w*(Authenticat|Login))|password\.)'
  look: >-
    See `http-server.authentication.*` in the coordinator's config.properties, and the authenticator's file in etc. Try
    the login without a proxy; http-request.log shows who was refused
- name: OPA or Ranger
  code: '~(opa|ranger)\.'
  look: >-
    Try the address in etc/access-control.properties from the coordinator, and read that service's log of decisions at
    that time
- name: access control
  code: '~(base\.)?security\.'
  weak: 'INVALID_(COLUMN_MASK|ROW_FILTER)'
  look: >-
    Look at the rules that etc/access-control.properties names on the coordinator, or `security.config-file` of the
    catalog. The first rule that fits counts. A plugin for it must be built for this version
- name: the resource groups
  code: '~(execution\.)?resource[gG]roups\.'
  look: >-
    Look at the file or the database that etc/resource-groups.properties names on the coordinator: its groups, selectors
    and global properties
- name: the defaults of sessions
  code: '~(session\.|server\.SessionPropertyDefaults)'
  look: Look at the file or the database that etc/session-property-config.properties names on the coordinator
- name: an event listener
  code: '~(eventlistener\.|httpquery\.|openlineage\.)'
  look: >-
    Look at etc/event-listener.properties on the coordinator, and at the service that gets the events. An error after
    the start costs events, and no queries
- name: the exchange manager, which keeps data for retries
  code: '~(exchange\.(filesystem|hdfs|ExchangeManager)|operator\.Deduplicating)'
  look: >-
    It has its own storage and login, in etc/exchange-manager.properties: no catalog's count. Try to write below
    `exchange.base-directories` with them from each server
- name: the spooling of results
  code: '~(spooling\.|server\.protocol\.spooling)'
  look: >-
    Compare `protocol.spooling.*` in config.properties and etc/spooling-manager.properties on all servers. Servers, and
    mostly clients too, must reach that storage
- name: spilling
  code: '~spiller\.'
  look: >-
    Look at room, rights and disk of `spiller-spill-path` (config.properties) on the workers. `SET SESSION
    spill_enabled=false` shows whether the query runs without
- name: the check of a catalog's settings
  code: '~(hive|iceberg|deltalake|hudi|jdbc|kafka|filesystem|hdfs)\.[\w.]*(Config|Module)[.$]'
  look: >-
    Look for what the message names in etc/catalog/NAME.properties, of the catalog that the log was loading. After an
    upgrade the release notes say what has changed
- name: the matching of names without regard to case
  code: '~(base|jdbc)\.mapping\.'
  look: >-
    Has the source two names that differ only in case? Then tell them apart in the file of
    `case-insensitive-name-matching.config-file` in etc/catalog/NAME.properties. Else the source did not list its names
- name: the client of Glue
  code: '~(hive\.metastore|iceberg\.catalog)\.glue'
  look: >-
    Try `aws glue get-table` from the coordinator with the role and region of `hive.metastore.glue.*` in
    etc/catalog/NAME.properties, and look at what it tells of the table. CloudTrail has the calls that failed
- name: the metastore in files
  code: '~hive\.metastore\.file'
  look: >-
    There is no server: look at the path that it names, and below `hive.metastore.catalog.dir` in
    etc/catalog/NAME.properties
- name: the client of the Hive metastore
  code: '~(hive\.metastore\.|iceberg\.catalog\.hms)'
  look: >-
    Read the metastore's log at that time, and run `bdops hive check`. If all calls fail, see `hive.metastore.uri` and
    `hive.metastore.authentication.type` in etc/catalog/NAME.properties. If one table's, its metadata or another writer
- name: the client of Iceberg's catalog service
  code: '~iceberg\.catalog\.(rest|nessie|jdbc|snowflake)'
  look: >-
    Read that service's log at that time. If all calls fail, see its URI, warehouse, branch and login in
    etc/catalog/NAME.properties
- name: the cache of files
  code: '~(filesystem\.alluxio\.Alluxio(FileSystemCache|Input)|hive\.rubix)'
  look: >-
    Look at room and rights of `fs.cache.directories` in etc/catalog/NAME.properties on each server. Each catalog needs
    its own
- name: the access to a table's storage
  code: '~(filesystem\.|hdfs\.|hive\.(fs|s3|azure|gcs)\.|iceberg\.fileio|hive\.BackgroundHiveSplitLoader)'
  look: >-
    List that path from the server that logs it, with the catalog's login (`aws s3 ls`, `hdfs dfs -ls`). Endpoint,
    region and login are in etc/catalog/NAME.properties of each server: `s3.*`, `azure.*`, `gcs.*`,
    `hive.config.resources`, `hive.hdfs.*`
- name: the translation of a view of Hive
  code: '~hive\.(ViewReader|LegacyHiveView)'
  look: Look at the view's text in Hive (`SHOW CREATE TABLE`). Create it anew in Trino's SQL, under another name
- name: the writing of a table's files
  code: '~(hive|iceberg|deltalake|orc|parquet)\.[\w.]*(Writer|PageSink|CompressionCodec)'
  look: >-
    If it names a format, a partition or a value, compare that with `SHOW CREATE TABLE` and the catalog's file. Else
    look at rights and room of the table's folder from a worker. See what was written before you write again
- name: the reading of a table's files
  code: '~((hive\.)?(orc|parquet|avro|rcfile|line|formats)\.|(hive|iceberg|deltalake)\.\w*PageSource)'
  look: >-
    Open the file with another reader, and compare its columns and types with `SHOW CREATE TABLE`. The column `"$path"`
    finds the file. If it is another file each time, look at the storage
- name: the connector of Iceberg
  code: '~iceberg\.'
  weak: '\bICEBERG_'
  look: >-
    Is it one table? Then see who wrote it last (its `$snapshots`), whether the files of its metadata are there, and
    whether that engine reads it. All tables: the storage and the settings in etc/catalog/NAME.properties
- name: the connector of Delta Lake
  code: '~deltalake\.'
  weak: '\bDELTA_LAKE_'
  look: >-
    Is it one table? Then look at the newest files of its `_delta_log` for gaps, and for features that this Trino does
    not have. All tables: the storage and `delta.*` in etc/catalog/NAME.properties
- name: the connector of Hive or Hudi
  code: '~(hive|hudi)\.'
  weak: '\b(HIVE|HUDI)_'
  look: >-
    Is it one table? Then look at its properties, columns and location with `DESCRIBE FORMATTED` in Hive or Spark, and
    ask who changed it. All tables: the settings in etc/catalog/NAME.properties
- name: a connector of a database
  code: '~(jdbc|mysql|mariadb|postgresql|oracle|sqlserver|clickhouse|redshift|snowflake|singlestore|druid|ignite)\.'
  look: >-
    Run the statement in the database as the catalog's user; its log has it. Options of the driver go into
    `connection-url` in etc/catalog/NAME.properties. If one column fails, look at its type and its values
- name: the connector of Kafka
  code: '~(kafka\.|decoder\.)'
  weak: '\bKAFKA_|\bDECODER_'
  look: >-
    Each server must reach `kafka.nodes` and the brokers' advertised addresses; TLS and SASL are in the file of
    `kafka.config.resources`. Run `bdops kafka check`. If one topic fails, compare its messages with its schema, and try
    `kafka.confluent-schema-registry-url`
- name: the connector of Elasticsearch or OpenSearch
  code: '~(elasticsearch|opensearch)\.'
  weak: '\b(ELASTICSEARCH|OPENSEARCH)_'
  look: >-
    Run `bdops es check`, and read its log. One index: compare its mapping with its documents (arrays need `_meta`). A
    lost search context: `scroll-timeout` in etc/catalog/NAME.properties. No connection: `ignore-publish-address`
- name: the connector `memory`
  code: '~(?<=plugin\.)memory\.'
  look: >-
    Its tables are in the heaps of the workers, up to `memory.max-data-per-node`, and a restart loses them. Has
    that happened? Then drop them and write them anew
- name: a connector
  code: '~(mongodb|cassandra|bigquery|pinot|redis|kudu|prometheus|phoenix5?|accumulo|kinesis|google\.sheets|thrift)\.'
  weak: '\b(MONGODB|CASSANDRA|BIGQUERY|PINOT|REDIS|PROMETHEUS)_|\bMongo\w+Exception'
  look: >-
    Try the source with its own client from the coordinator and a worker, with the address and login in
    etc/catalog/NAME.properties, and read its own log at that time. If one table fails, compare its types with
    `DESCRIBE`
- name: the redirection of a table to another catalog
  code: '~metadata\.MetadataManager\.getRedirect'
  weak: TABLE_REDIRECTION_ERROR
  look: >-
    `hive.iceberg-catalog-name`, `hive.delta-lake-catalog-name`, `iceberg.hive-catalog-name` and their like in
    etc/catalog/NAME.properties must name a catalog that exists, with that connector and the same metastore
- name: the loading of catalogs
  code: '~(connector\.\w*Catalog(Store|Manager|Factory)|metadata\.StaticCatalogStore)'
  look: >-
    Look at that catalog's file in etc/catalog on this server, and compare the folder with the coordinator's.
    `catalog.management` in config.properties must be the same on all servers
- name: the loading of plugins
  code: '~server\.(Server)?Plugin(Manager|sProvider|Loader)'
  look: >-
    The last line `Loading plugin` before it names the folder. That needs all its jars, built for this version of Trino.
    Move it out of `plugin` to start without it
- name: the shutdown of a worker
  code: '~server\.(NodeStateManager|GracefulShutdown)'
  look: >-
    `bdops trino status` shows its state. A worker that shuts down cannot be called back: let it end, and start it. Only
    one that drains can be made active again
- name: the server's own name and folders
  code: '~node\.Node(Info|Config)'
  look: See `node.*` in etc/node.properties and config.properties, and that `getent hosts $(hostname)` answers
- name: the finding of servers
  code: '~(discovery\.|failure[dD]etector\.|(metadata|node)\.\w*(NodeManager|RemoteNodeState))'
  look: >-
    `bdops trino status` shows who is missing: read that server's log. Each needs its own `node.id`, and the
    coordinator's `discovery.uri`, `node.environment` and version
- name: the trust between the servers
  code: '~server\.Internal(Communication|Authentication)'
  look: '`internal-communication.*` in config.properties must be the same on all servers, and fit `discovery.uri`'
- name: the writing of its log
  code: '~log\.(Logging|Rolling)'
  look: 'Look at owner and room of `node.data-dir` (node.properties), or of `log.path`: `namei -l PATH`'
- name: the HTTP server
  code: '~http\.server\.(HttpServer|Reloadable|HttpsConfig)'
  look: 'See `http-server.*` in this server''s config.properties: ports, keystore, the path of its log'
- name: the calls between servers
  code: '~(server\.remotetask|server\.ui\.Worker|execution\.buffer\.|operator\.(HttpPageBuffer|\w*ExchangeClient))'
  look: >-
    Read the log of the other server at that time, and see its uptime in `bdops trino status`. If it ran, look for long
    garbage collections, and for a proxy between them
- name: the scheduler of queries with retries
  code: '~execution\.scheduler\.faulttolerant'
  look: >-
    Look for the first task of the query that failed, and for workers that left then. If it runs with `SET SESSION
    retry_policy='NONE'`, search Trino's issues and the notes of later releases for the message
- name: the placing of work on workers
  code: '~execution\.scheduler\.'
  look: >-
    Look for the first error of that query, and for workers that left then (`bdops trino status`). At a start see
    `node-scheduler.*` in config.properties, and the file that it names
- name: dynamic filtering
  code: '~server\.DynamicFilter'
  look: >-
    If the query runs with `SET SESSION enable_dynamic_filtering=false`, search Trino's issues and the notes of later
    releases for the message
- name: the transactions of clients
  code: '~transaction\.'
  look: >-
    Look for the first statement of that client that failed. It must roll back, stay with one coordinator, and idle no
    longer than `transaction.idle-timeout`
- name: the planning of a query
  code: '~(sql\.(planner|analyzer|ir)\.(?!LocalExecution)|cost\.)'
  look: >-
    If the message does not say what is wrong with the query, it is mostly a bug: see that `EXPLAIN` fails too, cut the
    query down until it works, and search Trino's issues and the notes of later releases for the message
- name: the work on the rows of a query
  code: '~(operator\.(?!Driver|WorkProcessor|Operat)|type\.|sql\.gen\.)'
  look: >-
    Run the query with fewer columns and functions, to find the one and the value that it fails of. If the message does
    not say what is wrong with that, search Trino's issues and the notes of later releases for the message
- name: a plugin
  code: '~(?<=plugin\.)(?!base\.)'
  look: >-
    Look at its file in etc or etc/catalog, and at the source or service that it calls. If it is not one of Trino's own,
    ask its makers, and see that it is built for this version
