# The parts of Hive, for errors that `logs.yaml` does not know. `bdops/logs/subsystems.py` says what the fields mean.
# The first that fits counts: narrow ones come before wide ones.
own: 'org\.apache\.(?:hadoop\.hive|hive|tez|thrift)\.'
depth: 1
helpers: '[\w.]+\.(?:logAndT|t)hrowMetaException'
# The words of a statement or a row name no part.
noise:
- '(?<=SemanticException):? (?:\[Error 10\d{3}\]|[Ll]ine \d|\d+:\d).*|(?<=For input string): ".*'
- 'while processing row(?:(?!Caused by|Exception).)*| ?\(state=\w*,code=-?\d+\)'
- 'MapReduce Jobs Launched:.*|Stage-Stage-\d+: .*|Total MapReduce CPU Time Spent.*'
before:
- 'return code -?\d+ from [\w.]+?(?:Task|Operation)\b\.?|FAILED: SemanticException'
- 'Could not open client transport with \S+ \S+ \S+|Failed to open new session:|ROOT_INPUT_INIT_FAILURE,'
- ', most with:| \.\.\. '
surroundings:
- 'Connection refused|NoRouteToHost|[Cc]onnect timed out|ExceptionInInitializerError|KrbException'
- 'Interrupted\w*Exception'
ports:
  9083: the port of a metastore
setting: '(?<![\w./$-])(?<![Tt]able )(?:hive|metastore|tez|mapreduce|datanucleus|javax\.jdo)(?:\.[a-z][\w-]*){2,12}(?![\w(-]|\.\w|:\d| table not found)(?<!\.com)(?<!\.net)(?<!\.local)(?<!writeids)(?<!valid\.txns)'
settings:
  '(?:hive\.)?metastore\.(?!(?:thrift\.)?uris|client)|datanucleus|javax|hive\.(?:compactor|cluster)': >-
    It is set in the metastores' own hive-site.xml or metastore-site.xml, with a restart: SET does not reach them
  'hive\.(?:server2|zookeeper|security|metastore)|metastore': It is set in that process's hive-site.xml
  'tez\.(?:am|lib|session)': It is set in HiveServer2's tez-site.xml, and counts for new sessions of Tez
  .: '`SET NAME;` in the session shows its value, and `SET NAME=VALUE;` changes it there'

notes:
- - words:
    - 'No space left|Read-only file system|Input/output error|Connection refused|NoRouteToHost|OutOf\w*MemoryError'
    - UnsatisfiedLink
    needs: Vertex failed
    look: It is the host of that task, which `yarn logs -applicationId ID` names
- - words: 'MoveTask|StatsTask\W+\w'
    look: 'Its rows may be there already: look before you run it again'

parts:
- means: a tool calls a method that Hive's JDBC driver lacks
  words: Method not supported
  look: No server is at fault. The stack names the call. Turn that off in the tool or its pool, or take a newer driver
- means: a client lacks Hive's JDBC driver, or uses it wrongly
  words: 'No suitable driver found for jdbc:hive|Exception: [\w.]*\.HiveDriver|Bad URL'
  look: >-
    No server is at fault. The client needs hive-jdbc's `standalone` jar of the server's version, the class
    `org.apache.hive.jdbc.HiveDriver`, and a URL that begins with `jdbc:hive2://`
- means: HiveServer2 is being taken out of service
  words: 'decommissioned or inactive|inactive HiveServer2'
  look: Connect again through ZooKeeper. `bdops hive status` shows which servers take sessions
- means: a session may not have this setting, or this value
  words: 'hive configuration \S+ does not exist|Cannot modify \S+ at runtime|''SET [^'']*'' FAILED'
  look: >-
    Correct the SET or take it out, also in the client's URL and .hiverc. `SET -v` lists the names of this version. One
    in `hive.conf.restricted.list` is changed in HiveServer2's hive-site.xml, with a restart. With authorization, its
    name must match `hive.security.authorization.sqlstd.confwhitelist.append`
- means: the metastore holds a client to what it says it can do
  words: 'Processor (?:does not have|has no) capabilities|EXTERNAL_TABLES_ONLY'
  look: >-
    Make the table through HiveServer2, or make it EXTERNAL: Spark and other direct clients cannot write transactional
    ones. `DESCRIBE DATABASE EXTENDED` shows whether the database takes only external tables
- means: Tez's parts are of different versions
  words: 'incompatible with the client|Incompatible versions found|Tez\w* version mismatch'
  look: Let `tez.lib.uris` in tez-site.xml name the archive of the Tez whose jars HiveServer2 has. Restart it
- means: a jar or a file could not be brought to the tasks
  words:
  - 'reloadable jar|Previous writer|conflicting local resource|localize resource|hive-exec local path'
  - 'changed on src filesystem|validate jar file|Failed to read external resource|Unable to register \S+'
  - link to added file
  code: '\.(?:DagUtils\.(?:localize|add)|ResourceDownloader|FSDownload)'
  look: >-
    Hold `LIST JARS`, `hive.aux.jars.path` and the functions' `USING JAR` against the files: each must be there,
    readable, and have one content under its name. Was one replaced, or the scratch folder cleaned? Then open a new
    session. Else HiveServer2's log has the cause. With doAs it reads as the client's user, which `hadoop.proxyuser.*`
    must allow
- means: YARN's timeline server does not answer
  words: '[Tt]imeline ?[Ss]erver|YARN Timeline'
  code: '\.Timeline(?:Connector|Client)'
  look: >-
    Try `yarn.timeline-service.webapp.address` from HiveServer2's host, and start that server. Is there none? Then turn
    `yarn.timeline-service.enabled` off in the yarn-site.xml that Hive reads
- means: LLAP or its scheduler failed
  words: '\bLLAP\b|SERVICE_PLUGIN_ERROR'
  code: '\.hive\.llap\.'
  look: >-
    See whether LLAP's application runs (`bdops yarn apps`), and read the log of Tez's master: `yarn logs -applicationId
    ID -am 1`. `SET hive.llap.execution.mode=none` runs the statement in plain containers
- means: Tez refuses a user
  words: 'cannot perform (?:DAG|AM) \w+ operation'
  look: >-
    To let the user look, add them to `tez.am.view-acls` in tez-site.xml. `tez.am.modify-acls` lets them run code in
    every session: give that only to administrators
- means: the master of its application in YARN ended or hung
  words: 'failed \d+ times[^\n]{0,60}due to|ApplicationMaster for attempt|DAGAppMaster|connect to AM'
  look: >-
    `yarn logs -applicationId ID -am ALL` has its last words, `yarn application -status ID` its host. Long collections
    there mean too little `tez.am.resource.memory.mb`. Has it no log? Then see `bdops yarn check`
- means: a task could not fetch what others wrote
  words: '/mapOutput|[Ee]rror in shuffle|Fetch failed|Invalid map id|Failed to connect to \S+ for input'
  code: '\.tez\.http\.|\.shuffle\.[\w.]*(?:Fetcher|ShuffleScheduler|ShuffleUtils)'
  look: >-
    Read the log of the NodeManager that it fetched from. Was that restarted (401), is a disk full (500), or its shuffle
    port closed? Does the cause say that the task's own heap is full? Then lower
    `tez.runtime.shuffle.fetch.buffer.percent`
- means: a task failed while it sorted or spilled its rows
  words: 'during spill|[Ss]pill failed|maxSingleShuffleLimit'
  code: '\.tez\.runtime\.library\.(?!cartesianproduct|vertexmanager|utils\.Grouper)'
  look: >-
    Compare the `tez.runtime` settings of the session (`SET -v`) with the defaults: the buffers must fit
    `hive.tez.container.size`. Are they as ever? Then look at the local disks of that task's host (`bdops yarn check`),
    and at the first error in its log
- means: a delegation token could not be given, kept or renewed
  words: '[Dd]elegation ?[Tt]oken|TokenStore|token\.store'
  code: 'TokenStore|DelegationTokenManager|TokenSecretManager'
  look: >-
    Tokens need Kerberos, and the same `hive.cluster.delegation.token.store.class` in all servers. For ZooKeeper, try
    its address and the ACL of its znode. For one token, see that it has not run out, and that Hive's user may act for
    its owner (`hadoop.proxyuser`)
- means: it called Hadoop without a Kerberos ticket or a token
  words: 'Client cannot authenticate via|SIMPLE authentication is not enabled'
  look: >-
    In a server, try its keytab with `kinit -kt`, and see that it reads the cluster's core-site.xml. In a task, the job
    has no token for that file system: name it in `tez.job.fs-servers` or `mapreduce.job.hdfs-servers`. Has HiveServer2's
    log `Send dag plan using YARN local resources`? Then raise `ipc.maximum.data.length` above that plan's size
- means: HiveServer2 could not act as the session's user
  words: 'setup proxy user|resolve current user|(?:get|getting) current user'
  look: >-
    Try `id USER` on its host, and `klist -kt` of its keytab. With `hive.server2.enable.doAs` Hive's own user needs
    `hadoop.proxyuser` in core-site.xml
- means: its way of logging users in refused one, or is not set up
  words: '\b(?:PAM|JWT|JWKS?|SAML|LDAP)\b|Authorization header|auth failed|Authentication failed|bearer token'
  code: '\.(?:service\.auth|metastore\.(?:auth|ldap))\.|AuthenticationProvider|\.AuthFactory'
  look: >-
    The settings are those below `hive.server2.authentication`, or `metastore.authentication`, in that server's own
    file. Is it one client? Then compare what it sends: user, password or token. Is it all? Then try the provider from
    the server's host, as its user. The server's log has more than the client is told
- means: it cannot read a password that it needs
  words: 'getting metastore password|No password found|provider path|\.jceks|get secret|configuration passwords'
  code: '\.security\.alias\.|\.ql\.secrets\.'
  look: >-
    As its user, try `hadoop credential list -provider PATH` with `hadoop.security.credential.provider.path` of its
    settings. The alias must be the name of the setting whose password it is
- means: its keystore or its settings for TLS do not work
  words: '[Kk]ey[Ss]tore|[Tt]rust[Ss]tore|SSL properties|cipher suites|UnrecoverableKey'
  look: >-
    As its user, try `keytool -list -keystore FILE` with the password of its settings: a server's needs a
    PrivateKeyEntry. They are `hive.server2.keystore.path`, `hive.server2.webui.keystore.path` and
    `metastore.keystore.path`, and for the database `metastore.dbaccess.ssl.truststore.path`
- means: HiveServer2's web port could not be opened
  words: starting Web UI
  code: '\.hive\.http\.'
  outer: true
  look: >-
    See with `ss -ltnp` whether `hive.server2.webui.port` is free, then its `.host`, keystore and keytab. With port 0 it
    starts without, and bdops sees no statements
- means: it has no address of a metastore
  words:
  - 'No metastore service discovered|Embedded metastore is not allowed|MetaStoreURIs not found'
  - does not have a scheme
  look: >-
    See `hive.metastore.uris` in the hive-site.xml of the process that says so: write `thrift://HOST:9083`. With
    discovery it names ZooKeeper, and a metastore must run and be registered under the same
    `metastore.zookeeper.namespace`
- means: it could not do its work in ZooKeeper
  words: '[Zz]oo[Kk]eeper|znode|KeeperException'
  code: '\.(?:curator|zookeeper)\.|HARegistry|Zoo[Kk]eeper|\.ZkRegistry'
  look: >-
    Run `bdops zk check`. If that is well, try `hive.zookeeper.quorum` and its port from this host, and `getAcl` of the
    znode with Hive's login
- means: the metastore's database failed a call
  words:
  - 'direct MetaStore DB connections|from storage engine|persistence manager|error while dropping \w+'
  - 'from column value|database (?:uuid|product name)|Failed to execute function'
  code: 'DirectSql|PersistenceManagerProvider|\.metastore\.datasource\.'
  look: >-
    The database's own words are in the metastore's log just before, and in the database's log. In MySQL, `perror
    NUMBER` explains a number: 28 is a full disk. After an upgrade or a restore, run `schematool -dbType TYPE
    -validate`. Is it a new Hive on MySQL? Then see that the JDBC driver is for that version, and that the database is
    in latin1
- means: '`schematool` failed'
  words: 'Schema script failed|schemaTool failed|Schema initialization FAILED'
  code: '\.schematool\.|SchemaTool'
  look: >-
    The `Error:` above has the database's words, and `-verbose` the statement. See that the URL that it prints is the
    right one. `-initSchema` needs an empty database, and one that failed leaves tables behind. Of a database in use,
    take a snapshot first
- means: the metastore's events are not as their reader expects
  words: '[Nn]otification events?|event ids?\b'
  code: 'DbNotificationListener|NotificationEventPoll|\.metastore\.messaging\.'
  look: >-
    In the metastore's database, hold `NEXT_EVENT_ID` of NOTIFICATION_SEQUENCE against the ids in NOTIFICATION_LOG, and
    look for ids that come twice. All metastores need the same version, listeners and
    `hive.metastore.event.message.factory`. Take a snapshot before you change a row
- means: a materialized view is in the way
  words: '[Mm]aterialized view'
  look: '`SHOW MATERIALIZED VIEWS` lists them. Keep the SQL of one before you drop it: it goes before its tables'
- means: a user may not write where the table is
  words: 'not writable by|not deleted since'
  look: >-
    The metastore checks the folder in the error, or its parent, for that user. See `hdfs dfs -getfacl PATH` and `hdfs
    groups USER`, and grant that path alone
- means: a folder for its work could not be made
  words: '(?:create|make) (?:\w+ ){0,2}(?:directory|dir|folder)\b|Mkdirs failed|query results cache|ParentNotDirectory'
  look: >-
    Try to make it as the same user, and see that no part of its path is a file. One on the server's own disk is from
    `hive.exec.local.scratchdir` or `hive.downloaded.resources.dir`. In HDFS see `hive.exec.scratchdir` and
    `hive.query.results.cache.directory`. `.hive-staging` needs the right to write in the table's folder
- means: the metastore cannot reach the file system of a location
  code: 'Warehouse\.get(?:Fs|DnsPath)'
  look: >-
    Even a DROP asks that file system. `hive --service metatool -listFSRoot` and `DESCRIBE FORMATTED` show which it is.
    Bring it back. Has it moved for good? Then take a snapshot, and try `metatool -updateLocation NEW OLD -dryRun`
    first. A DROP can delete what is in the new place
- means: a location or a path is not one that Hive takes
  words: '\blocation\b[^\n]{0,200}(?:should|must|has to|different file system)|URISyntaxException|[Ii]nvalid location'
  look: >-
    Hold the path in the error against `DESCRIBE DATABASE EXTENDED`, `DESCRIBE FORMATTED` of the table,
    `hive.metastore.warehouse.dir` and `fs.defaultFS`: one of them gave it, or the statement did. Use a folder below a
    bucket, not its root. A rename moves no files to another file system, and a file's name may have no colon
- means: files of a statement could not be moved, or are gone
  words: 'Unable to (?:rename(?! partition)|delete)|committed but not found|[Ff]ailed to (?:move|rename|delete)'
  code: 'FileSinkOperator\$FSPaths'
  look: >-
    The NameNode's log says why it refused that path, and its audit log who deleted it. Most often two statements write
    the same table or partition, else it is a right or a quota. Some files may be there already: look before you run it
    again
- means: a task could not write to HDFS
  words: 'All datanodes|replace a bad datanode|Unable to close file|Unable to create new block|BlockOutputStream'
  look: >-
    Run `bdops hdfs check`, and read the log of the DataNode that it names. Does the statement write very many
    partitions at once? That takes the DataNodes' threads: add DISTRIBUTE BY on their columns.
    `bdops hive advise` says where that can lose rows
- means: an object store refused a request
  words: 'Service: (?:Amazon )?S3|AmazonS3Exception|AbfsRestOperation|SlowDown'
  look: >-
    Go by its status: 503 and 429 are too many requests, so run fewer tasks or write fewer files. 404 is the path or the
    bucket, 301 and 400 the region or `fs.s3a.endpoint`. Did the PUT of a 0-byte object fail? That is the marker of a
    folder, which some stores refuse at their root: try a subfolder. Is the request's id null, or the store your own?
    Then a proxy may have answered: see the endpoint, and set `fs.s3a.path.style.access=true`
- means: a class that a setting or a table names could not be made
  words:
  - '[Ii]nstantiat\w+ (?:class|listener|driver|failure|and calling|custom)|create (?:an )?instance of'
  - '[Cc]lass (?:\S+ )?not found|Cannot find class|Error loading \w+|Illegal Hadoop Version|load shims'
  - '(?:access|find) driver'
  look: >-
    Look for the class in that server's hive-site.xml, metastore-site.xml and tez-site.xml, else in `SHOW CREATE TABLE`.
    Is it spelt right, and its jar in `lib`, made for these versions of Hive and Hadoop? A standalone metastore has no
    classes of `hive.ql`. Is it there? Then it failed itself: read the lines before. HiveServer2 and the metastore each
    need a table's jars, in `lib` or by `HIVE_AUX_JARS_PATH`
- means: a call and its answer do not fit together in Thrift
  words: 'out of sequence response|Required field ''\w+'' (?:is unset|was not)|Frame size \(|Unrecognized (?:type|Thr)'
  look: >-
    `out of sequence`: threads share a client, or it was used again after a timeout, so connect anew. From Beeline,
    on a large result, it can hide that Beeline's heap ran out: try `--incremental=true`. `Required field`: compare the
    versions of client and server. `Frame size`: something speaks another protocol to that port, such as HTTP or TLS
- means: the statement was cancelled
  words: '(?:[Qq]uery|driver) (?:was|has been) cancelled|Illegal Operation state transition from C'
  look: >-
    HiveServer2's log has its id, and just before that who asked: its client, KILL QUERY, a timeout, or the end of its
    connection (`hive.server2.close.session.on.disconnect`)
- means: a shortcut of the plan failed, and can be turned off
  words: 'dynamic partition pruning|Wrong value class|[Bb]loom ?[Ff]ilter|deserialize reduce input'
  code: 'DynamicPartitionPruner|DynamicValue|\.sarg\.|FilterPredicate|TopN'
  look: >-
    Set one to false for this statement. Pruning: `hive.tez.dynamic.partition.pruning`. Bloom filters:
    `hive.tez.dynamic.semijoin.reduction`. A filter's value: `hive.optimize.index.filter`. TopN:
    `hive.optimize.topnkey`. Reduce input: `hive.vectorized.execution.enabled`. Do both sides of each comparison or
    UNION have the same type? A CAST may help too
- means: LOAD DATA may not move that file
  words: Load Data failed for
  look: Give the file to the owner that the error names, or INSERT from an external table over its folder
- means: a database that is kept elsewhere refused, or is not reached
  words: 'REMOTE database|remote datasource'
  code: '\.dataconnector\.'
  look: 'Hive only reads those. `DESCRIBE CONNECTOR` shows the address: try it from the metastore''s host'
- means: the log of a statement could not be read or written
  words: '[Oo]peration log'
  code: '\.OperationLog\b'
  look: Look at owner and room of `hive.server2.logging.operation.log.location`, and whether something cleans it
- means: a codec is not known
  words: '[Cc]ompression codec|codec class'
  look: Look for its name in `SET -v` and in the table's properties. If it is spelt right, the tasks lack its jar
- means: the merge of small files failed
  words: FileMergeOperator
  code: 'FileMergeOperator|\.io\.merge\.|MergeFile'
  look: >-
    Look in the folder for a file that is empty, or of another format or schema. An insert does without the merge after
    `SET hive.merge.tezfiles=false` (`hive.merge.mapfiles` and `.mapredfiles` for MapReduce). After a CONCATENATE that
    failed, count the rows before you run it again
- means: the statistics of a column could not be computed
  code: '\.GenericUDAFComputeStats\b'
  look: >-
    Run it with `SET hive.map.aggr=false`. An INSERT does without them after `SET hive.stats.column.autogather=false`
- means: a function failed on a row
  code: '\.ql\.udf\.'
  look: The stack names the function. Look for a value that it cannot take, such as NULL or another format
- means: a join failed in a task
  words: 'nextKeyWritables|from MapJoinOperator|Async Initialization failed|hash ?table'
  code: 'JoinOperator|\.exec\.persistence\.|HashTableLoader'
  look: >-
    EXPLAIN shows the kind of join. Try another: `SET hive.auto.convert.sortmerge.join=false` for a merge join,
    `hive.auto.convert.join=false` for a map join. Files that are not sorted as their table says do it too. For a
    NullPointerException in `mergeJoinComputeKeys`, set `tez.am.container.reuse.enabled=false`
- means: a statement does not know which writes of a table it may read
  words: 'ValidWriteIdList|ValidTxnList|valid\.(?:writeids|txns)'
  look: >-
    Is it read past HiveServer2, or without DbTxnManager as `hive.txn.manager`? Then read it through one with that. Else
    it is a bug of this plan: try without views, and with `SET hive.cbo.enable=false`.
    Without the optimizer, NOT IN (SELECT ...) and a text that is compared with a number can lose rows
- means: a table's files have later writes than the metastore knows
  words: greater than the maximum allocated
  look: >-
    Was the metastore's database restored, or the folder copied from elsewhere? Stop writes to the table, and copy its
    folder before anything else. Delete no delta
- means: a lock or a transaction is not in the state that the call needs
  words: 'txnid:\d|(?<!,highest)[Ww]rite ?I[Dd]|acquire lock|\btxns?\b|lockid:'
  code: '\.metastore\.txn\.(?!TxnUtils)|\.ql\.lockmgr\.|DriverTxnHandler'
  unless: 'Metastore Thrift Server threw|\.startMetaStore\b'
  look: >-
    `SHOW TRANSACTIONS` and `SHOW LOCKS` show it now, and the metastore's log has its id: was it aborted, or is another
    ahead? Do threads share a connection? Give each its own. If it is always one table, run `schematool -dbType TYPE
    -validate`. Delete no rows by hand
- means: rows or files do not fit the table's buckets
  words: '\b[Bb]ucket(?:Num|Map|Id|s\b| count| number)'
  look: >-
    Compare `Num Buckets` and `bucketing_version` in `DESCRIBE FORMATTED` of table and partition with the files. Do they
    fit, and does a write fail? Then try it with `SET hive.optimize.sort.dynamic.partition.threshold=-1`
- means: a table, a partition or a database of that name is there already
  words: 'AlreadyExistsException|(?:[Tt]able|[Pp]artition|[Dd]atabase) (?:\S+ )?already exists'
  look: >-
    Did an earlier try make it, also one that timed out? Look at it with DESCRIBE, then use IF NOT EXISTS. That keeps
    the old one, and ignores new columns or a new LOCATION. Was only its folder deleted? The metastore still has it
    then: `bdops hive tables TABLE --problems --files` lists such partitions
- means: a partition's name does not fit the keys of its table
  words: '[Pp]artition (?:spec|name|val|column|key)|Expected \d+ components|Too many partitions for|Invalid partit'
  look: >-
    Hold it against the keys in `DESCRIBE FORMATTED`, and against `SHOW PARTITIONS`: each key needs a value, in their
    order. Look there for names that differ only in case or in how a value is written
- means: the statistics of a table could not be read or stored
  words: '\b[Ss]tat(?:s|istics)\b'
  code: '\.ql\.stats\.|\.columnstats\.'
  look: >-
    Was a column's type changed? ANALYZE TABLE ... COMPUTE STATISTICS FOR COLUMNS makes them anew. Until then, `SET
    hive.stats.fetch.column.stats=false` and `hive.stats.column.autogather=false`. Does another engine write them? It
    may send what this metastore cannot take, as an empty list: upgrade one of the two, or have it write none (Trino:
    `hive.collect-column-statistics-on-write=false`). The rows of an INSERT may be there: look before you run it again
- means: a table's SerDe or format does not take its columns or files
  words: 'from serde|(?:Parquet|Avro|ORC) does not support|(?:Input|Output)Format class|Invalid data type'
  code: '\.ql\.io\.(?:orc|parquet|avro|protobuf)\.|\.serde2\.|\.apache\.(?:orc|parquet|avro)\.'
  look: >-
    Hold SerDe and types in `SHOW CREATE TABLE` against the file, which the task's log names after `Processing split`:
    `hive --orcfiledump` or `parquet-tools schema`. Does that fail too? Then it is damaged. Else see that this Hive has
    that SerDe's jar, and is not older than the file's writer
- means: a hook around the statement failed
  words: 'invoking \w+ ?Hooks'
  code: '\.HookRunner\.|\.ql\.hooks\.|\.atlas\.'
  outer: true
  look: >-
    Look for its class in `hive.exec.pre.hooks`, `.post.hooks` and `hive.exec.driver.run.hooks` of HiveServer2. Start
    what it calls, or take it out. After a post hook the work may be done: look before you run it again
- means: Hive's check of rights failed or refused
  words:
  - 'ADMIN role|[Nn]o privilege|authorization policy|is already granted|No grant|not implemented in \w+Authorizer'
  - '[Rr]ole \S+ (?:does not|already)'
  code: '\.security\.authorization\.|\.ranger\.authorization\.'
  look: >-
    `hive.security.authorization.manager` says who decides, in a metastore
    `hive.security.metastore.authorization.manager`. For Hive's own rules see `SHOW CURRENT ROLES` and `SHOW GRANT`; an
    administrator needs `SET ROLE ADMIN`. Ranger's plugin must be made for this Hive, and HiveServer2's log says whether
    it got its policies
- means: a value in its settings is not one that Hive takes
  words: '[Tt]ime unit|Invalid (?:size unit|value (?:for|of))'
  code: '\.conf\.(?:HiveConf|MetastoreConf|Configuration|Validator)|SchemaInfoFactory'
  look: >-
    The first call below `Conf` in the stack says which setting is read. Compare hive-site.xml or metastore-site.xml
    with the last that worked: look for a missing unit, a blank, or another vendor's class
- name: a step of the query
  code: '\.ql\.exec\.(\w+\.)*(?!(Vector)?MapOp)\w+Operator\b'
  needs: Vertex failed
  look: >-
    EXPLAIN shows that step in the vertex that failed. Try `SET hive.vectorized.execution.enabled=false`, and then
    `hive.cbo.enable=false`: if another plan works, it is a bug of this release. If not, look at the types and the NULLs
    of the columns that the step uses.
    Without the optimizer, NOT IN (SELECT ...) and a text that is compared with a number can lose rows
- weak: 'Metastore Thrift Server threw|\.startMetaStore\b'
  look: >-
    The metastore failed while it started. Compare its hive-site.xml, metastore-site.xml and `lib` with those of its
    last good start, and run `schematool -dbType TYPE -info`, which tries its database
- weak: 'Exception\(message:(?!null|\)|Got exception|[\w.]+(Exception|Error))'
  look: >-
    The metastore has refused a call: go by the words after `message:`. In its log the audit line before them names the
    call, the table and the client
- weak: 'Exception\(message:'
  unless: HMSHandler
  look: 'The metastore failed at a call. The stack is in its own log, at that time: give it to `bdops hive log`'
