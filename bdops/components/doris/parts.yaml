# The parts of Doris, for errors that `logs.yaml` does not know. `bdops/logs/subsystems.py` says what the fields mean.
# The first that fits counts: narrow ones come before wide ones.
# Doris passes errors on without their stacks, so words tell: whole ones. `EditLog` and edit_log.cpp are `edit log`.
spelled: true
own: 'org\.apache\.doris\.'
logger: '\[([\w$]+\.[\w$<>]+)\(\):\d+\]|\b(\w+)\.(?:cpp|cc|h):\d+\]'
# Stacks, threads, the other fields of a load's answer, and names that users chose: a table may be called `backup`.
noise:
- 'Type=\S+, Used=.*'
- '^\s*@ +0x.*|^.*?(?:\(\):|\.(?:cpp|cc|h):)\d+\]'
- '^\s*"(?!Message)\w+":.*|type:[A-Z_]+;'
names:
- '''[\w.-]+''|`[\w.-]+`|\[[a-z][\w.-]*\]|(?<=://)\S+|(?<![:/\w])/[\w/.=*-]+'
- '(?i:(?:label|name|db|table|column)[=:] ?|(?:for|in) (?:db|database|table) |(?<=catalog) )[\w.-]+'
passed_on: 'SQL\w*Exception: errCode'
ports:
  8030: an FE's `http_port`
  9010: an FE's `edit_log_port`
  9020: an FE's `rpc_port`
  9030: an FE's `query_port`
  8040: a BE's `webserver_port`
  8060: a BE's `brpc_port`
  9050: a BE's `heartbeat_service_port`
  9060: a BE's `be_port`
setting: '\b(?i:config(?:uration)?|conf|variable|increase|set|adjust)\W{1,4}(?:Config\.|config::)?([a-z]+(?:_[a-z\d]+)+)\b'
settings:
  .: >-
    If that is a setting, `SHOW VARIABLES` has those of a session, `ADMIN SHOW FRONTEND CONFIG` those of fe.conf, /varz
    of a BE those of be.conf

leads:
- - words: '(?i:(?:not|n''t) (?:exist|found)|\bunknown (?:table|column|database|partition|catalog|function)|is dropped|no \w+ found)'
    needs: 'detailMessage = |\bMessage": |\[(?:INVALID_ARGUMENT|ANALYSIS_ERROR)\]'
    unless: '(?i:fail|\btimeout|timed out|(?<!sql)exception:|\[(?:INTERNAL|IO|RUNTIME)_ERROR\]|\[CORRUPTION\])'
    look: >-
      Something that it names is not there: see its spelling and case, the catalog and database of the session, and
      whether it was dropped or replaced meanwhile
  - words: '(?i:\b(?:should|must|only|can ?not (?:be|create|set|drop|modify|change)|can''t be|has to|expected|not (?:be )?(?:support|allow)|unsupported|don''t support|invalid|requires?\b|syntax error|mismatched input|duplicate|already exists?|is not mutable))'
    needs: 'detailMessage = |\bMessage": |\[(?:INVALID_ARGUMENT|ANALYSIS_ERROR)\]'
    unless:
    - '(?i:fail|\btimeout|timed out|(?<!sql)exception:|\[(?:INTERNAL|IO|RUNTIME)_ERROR\]|\[CORRUPTION\])'
    - '\(([\w.-]+)\)\[[A-Z_]+(?:-\d+)?\]'
    look: 'Its words say what Doris expects: change the statement, or the load''s options, to fit them'
- - words: '(?i)\b(?:invalid|malformed|illegal) (?:\w+ )?ur[il]\b'
    look: >-
      It could not parse that address, so nothing was sent there. Give it a scheme, a host or bucket, and a path, as in
      s3://bucket/folder. Some releases refuse a bucket alone
  - words: 'HTTP/1\.[01] (4(?:00|05|11|13|14|17|31))\b'
    look: >-
      Status \1 means that the port answers, and refuses the form of the request: the words after it say why. Look at the
      headers that the client or a proxy sends, also after the redirect. Send the same with `curl -v` to compare

ids:
- - words: '(?i)tablet(?:[ _]?id)?\W{1,3}(\d{2,})'
    look: '`SHOW TABLET \1` names its table, and leads to its replicas'
- - words: '(?i)\b(?:backend|be)(?:[ _]?id)?\W{1,3}(\d{5,})'
    look: '`SHOW BACKENDS` has the host of BE \1: read its be.WARNING'
- - words: '(?i)(?:txn|transaction)(?:[ _]?id)?[^\w-]{1,3}([1-9]\d*)'
    look: '`SHOW TRANSACTION WHERE id = \1` in its database shows whether the rows are in'
- - words: '(?i)partition(?:[ _]?id)?\W{1,3}(\d{4,})'
    look: '`SHOW PARTITION \1` names its table, unless it was dropped or replaced'
- - words: '(?i)query(?:[ _]?id)?\W{1,3}([\da-f]{8,16}-[\da-f]{8,16})'
    look: 'fe.audit.log has the statement of \1'

notes:
- - words: '\(([\w.-]+)\)\[[A-Z_]+(?:-\d+)?\]'
    look: 'The BE \1 threw it: its be.WARNING has more at that time'

parts:
- name: a server's settings
  words: 'config base|lower case table names|init config|priority cidrs|frontend options|backend options'
  look: >-
    Look for the value that it quotes in fe.conf or be.conf, and in fe_custom.conf or be_custom.conf, which win. A
    comment behind a value counts as a part of it
- name: the start of a BE
  words: 'doris main|exec env init|open storage engine|init doris storage engine'
  look: >-
    The lines before it in be.INFO, and be.out, name the step. See that its user owns each path of `storage_root_path`,
    its `ulimit -n`, and what changed in be.conf or `lib` since it last ran
- name: the image of the FE's metadata
  words: 'checkpoint\.\w+|checkpoint exception|meta helper|meta cleaner|meta service\.(?:put|image|dump)'
  look: >-
    The master writes it, sends it to each FE's `http_port`, and removes old entries of the journal only when all have
    answered. See DORIS_FE_IMAGE, and start the FEs that are down. Drop only one that is gone for good
- name: the FE's metadata or journal
  words: 'bdb\w*|edit log|journal|replay|cluster snapshot|meta reader'
  look: >-
    Does this FE serve, and answer as the master does (`bdops doris status`)? `meta_dir/bdb/je.info.0` has the journal's
    own log. Copy `meta_dir` before you change anything, and restart no FE that still serves
- name: the database behind a JDBC catalog
  words: 'jdbc|odbc'
  outside: true
  look: >-
    The last words are mostly that database's own. `EXPLAIN` shows the query that Doris sends: run it there with the
    login of `SHOW CREATE CATALOG`, from the host of an FE and of a BE
- name: a catalog of Elasticsearch
  words: 'es (?:server|rest|scan|table|node|http|scroll)|elasticsearch'
  outside: true
  look: >-
    Try its `hosts` with `curl` from FEs and BEs. With `nodes_discovery` Doris calls the addresses that the nodes
    publish: turn it off behind a proxy or in containers
- name: a function of your own
  words: 'udf|udaf|udtf|in class|user function'
  look: >-
    `SHOW FULL FUNCTIONS` has its class and file. Every FE and BE must get the same jar from there, with public methods
    that fit its types. What its code throws is in be.out or jni.log of the BE
- name: a routine load's Kafka
  words: 'kafka(?!.connect\b)|topic|rdkafka|data consumer'
  outside: true
  look: Read the topic from a BE's host with the brokers and `property.` settings of `SHOW ROUTINE LOAD`
- name: a backup, a restore or their repository
  words: 'repository|backup|restore|snapshot loader|failed to (?:down|up)load\|signature|type of remote table'
  look: >-
    `SHOW BACKUP` and `SHOW RESTORE` have `Status` and `TaskErrMsg`, `SHOW REPOSITORIES` the name, place and error of
    each. FEs and BEs all must reach that place. A repository has the same name in each cluster that uses it
- name: a file that a BE cannot decode
  words: 'parquet|orc(?! format)|avro|deletion vector|delete file|cur path|decompress\w*'
  outside: true
  look: >-
    Open the file that it names with another reader. If that fails too, it is damaged or still being written. Else hold
    its types and compression against the table's (`REFRESH TABLE`), and see whether a newer release reads them
- name: the broker, a process that reads and writes remote files for Doris
  words: 'broker (?:read|list|open|write|pwrite|close|check|delete|rename|reader|util|file)|broker[=:] ?\w+'
  outside: true
  look: >-
    `SHOW BROKER` has its hosts: apache_hdfs_broker.log there has the real error. Try the path from there with the job's
    login
- name: storage that tablets cool down to
  words: 'cool ?down|storage policy|unused remote files'
  look: >-
    `SHOW STORAGE POLICY` leads to its resource in `SHOW RESOURCES`: try that bucket and its keys from a BE. One replica
    uploads, and the others follow it
- name: an object store
  words: 's3a?|oss|cosn?|obs|azure|abfss?|gcs|minio|aws|region|glob file'
  outside: true
  look: >-
    Try the same path, keys, endpoint and region with another client, from an FE (it lists) and a BE (it reads). 403:
    rights, keys or the clock; 404: the path; 301 and 400: region or `use_path_style`
- name: a table of Iceberg, Hudi, Paimon or their like
  words: 'iceberg|hudi|hoodie|paimon|max compute|lake soul'
  outside: true
  look: >-
    Does another engine read it? Then `REFRESH TABLE`, and hold `SHOW CREATE CATALOG` and the table's format version
    against what your release supports. If a commit failed, see who else wrote to it then
- name: HDFS
  words: 'hdfs|name node|remote exception'
  outside: true
  look: >-
    Try the path with `hdfs dfs -ls` as the user of the catalog or job, from an FE (it lists) and a BE (it reads).
    be.out has the Java error of a BE. `bdops hdfs check` shows how HDFS is
- name: a Hive catalog
  words: 'hms|hive|acid|metastore'
  outside: true
  look: >-
    fe.warn.log has the deepest cause, the metastore's log what it refused. Does Hive itself read the table? Then
    `REFRESH TABLE`, and see the login and the files' format against `SHOW CREATE CATALOG`
- name: a plugin
  words: plugins?
  look: >-
    See that its folder is alike on all servers, has nothing else in it, and that the plugin is built for this release.
    `SHOW PLUGINS` lists those of the FE
- name: the meta service of a cluster with shared storage
  words: 'meta service(?!\.(?:put|image|dump|role|check|info|version|journal|is))|cloud meta mgr|get rowset meta|vault|fdb|kv txn'
  look: >-
    Try `meta_service_endpoint` from that server, and read the service's log at that time. `status` in `fdbcli` shows
    the store beneath it, `SHOW STORAGE VAULTS` where the data go
- name: compute groups
  words: 'compute group|cloud cluster|(?:dst|src) cluster name'
  look: >-
    `SHOW COMPUTE GROUPS` lists them. The user needs one with BEs that are alive, and USAGE_PRIV on it: see
    `default_compute_group` in `SHOW PROPERTY`, or say `USE @group`
- name: a materialized view
  words: 'mtmv|materialized view'
  look: >-
    `SELECT * FROM tasks('type'='mv')` has each refresh with its error, `mv_infos('database'='name')` the view's state.
    Run its query by hand, and see whether columns or partitions of its tables were changed
- name: an export
  words: 'export|outfile'
  look: '`SHOW EXPORT` has its error and its path. The BEs write there, not the FE: try it from one of them'
- name: a dictionary
  words: dictionary
  look: >-
    `SHOW DICTIONARIES` has its state, its last error, and which BEs hold it. Run a query on its source, then `REFRESH
    DICTIONARY`
- name: statistics
  words: 'statistics|analysis (?:job|task|manager)|analyze (?:job|task|table)|column_statistics'
  look: >-
    Queries go on, maybe with worse plans. `SHOW ANALYZE` and `SHOW AUTO ANALYZE` have the error. See that the tablets
    of `__internal_schema` are healthy
- name: a job that Doris runs by a schedule
  words: 'job manager|streaming job|cdc|streaming \w+ \w+ task|insert task|timer job'
  look: >-
    `SELECT * FROM jobs('type'='insert')` has its state, and `tasks('type'='insert')` the error of each run
- name: a query that spills to disk
  words: 'spill\w*'
  look: See the room and the owner of `spill_storage_root_path` on that BE, and `spill_storage_limit` in its be.conf
- name: the cache of remote files
  words: file cache(?! key)
  look: >-
    See the disk, the owner and the size of `file_cache_path` in be.conf. Does the query work with `SET
    enable_file_cache = false`? Then the cache is the cause
- name: workload groups
  words: 'workload|cgroups?|wg_id'
  look: >-
    `SHOW WORKLOAD GROUPS` lists them, `SHOW PROPERTY` has a user's. For limits of CPU the BE's user must own
    `doris_cgroup_cpu_path`, which a reboot removes
- name: a login or a right
  words: 'ldap|ranger|password|privileges?|grant|authenticat\w+|access denied|user \S+ does'
  look: >-
    A user is a name and a host: `SHOW ALL GRANTS` shows which there are, and their rights. With LDAP or Ranger, fe.log
    has their answer
- name: TLS
  words: 'ssl|tls|keystore'
  look: >-
    Does it work without TLS? Then see the certificates that fe.conf names, and which versions of TLS the client speaks
- name: a change of a table
  words: 'schema change|rollup|alter (?:job|tablet)|index change|build (?:index|stmt)|index builder'
  look: >-
    `SHOW ALTER TABLE COLUMN`, `SHOW ALTER TABLE ROLLUP` and `SHOW BUILD INDEX` have the job and its error. It needs
    healthy tablets: `bdops doris tablets --problems`
- name: compaction
  words: compaction
  look: >-
    Doris tries again. It matters if one tablet fails each time, or DORIS_COMPACTION grows. Is it one replica alone?
    Then look at that BE's disk, and at the versions of the others. Do all replicas fail alike, with INTERNAL_ERROR?
    That points to a bug: search Doris's issues for its words and the first function of the stack
- name: the repair or move of a replica
  words: 'clone|tablet sched\w*|rebalancer|migrat\w+|download action|batch download'
  look: >-
    Doris tries again. `bdops doris tablets --problems` shows whether tablets stay unhealthy, and what the scheduler
    says. Then read be.WARNING of source and target. Does one tablet fail each time? Then more tries do not help: see
    what is special about its table, such as a storage policy, and look for a fix in newer releases. Keep its source BE
    up meanwhile
- name: what a BE reports of its replicas
  words: report handler
  look: >-
    The master holds that against its metadata, and repairs or drops what differs. `bdops doris tablets --problems`
    shows what stays. See whether that BE lost a disk, or an FE started from old metadata
- name: what was dropped
  words: recycle bin
  look: >-
    `SHOW CATALOG RECYCLE BIN` has what `RECOVER` can bring back, by these ids. Tables that are in use are not touched
    by it
- name: the bitmap of deleted rows of a unique table
  words: delete bitmap
  look: >-
    It is worked out at each commit, and takes long with many versions or loads at once. See DORIS_COMPACTION and
    DORIS_LOADS_STUCK, and load less often
- name: a group commit
  words: 'group commit|wal'
  look: >-
    Its rows wait in `group_commit_wal_path` of that BE until they are in the table: delete nothing there. Look for the
    first failed load of that table in be.WARNING
- name: the stream of a load between BEs
  words: 'load stream|close_writer|add_segment|append_data|load channel|tablets channel'
  look: >-
    Mostly it follows another error, a timeout or a restart: look for the load's id in be.WARNING of all BEs, and take
    the earliest line
- name: a pool of threads that is full
  words: 'rejected from|rejected execution'
  look: >-
    The line names the pool. `jstack PID`, taken twice, shows what its threads wait for: often one server that does not
    answer
- name: a catalog
  words:
  - 'external (?:catalog|table|database)|refresh catalog|(?:for|in) catalog|file split|list partitions'
  - partition values of path
  look: >-
    `SHOW CREATE CATALOG` has its addresses and login: try them from the FE. `REFRESH CATALOG` drops what the FE
    remembers. fe.warn.log has the deepest cause
- name: a colocation group
  words: 'colocat\w+'
  look: >-
    `SHOW PROC '/colocation_group'` shows whether it is stable, and the BEs of each bucket. Until it is, joins shuffle
    their rows
- name: the profiles of queries that an FE keeps
  words: profile manager
  look: Queries go on. See the room and the owner of `spilled_profile_storage_path` of that FE
- name: a file that was given to Doris with CREATE FILE
  words: small file
  look: '`SHOW FILE` lists them. FEs and BEs keep copies in their `small_file_dir`: see its owner and its room'
- name: a client of Arrow Flight SQL
  words: 'arrowflight|arrow flight|flight sql'
  look: >-
    Does the statement work by MySQL's protocol? Then see `arrow_flight_sql_port` of FEs and BEs: the client fetches the
    rows from the BEs, and must reach them
- name: a tablet's files on a BE
  words: 'rowset (?:meta|reader|factory)|(?:alpha|beta) rowset|segment (?:group|iterator|reader)|zone map|page io'
  look: >-
    Is it one replica? Then look at that BE's disk, and at the others in `bdops doris tablets --problems`. Did it begin
    with an upgrade? The new release may refuse old files: upgrade no other BE, and delete nothing
- name: a call between servers
  words: 'brpc|rpc|thrift|socket|transport|e110'
  look: >-
    Is it always one server? Then see its restarts, load and log, and try that port from the caller's host
    (`nc -vz HOST PORT`): heartbeats use another one. Is it any? Then look at the network, at pauses in fe.gc.log, and
    whether all run one release (`bdops doris status -v`)
- name: the plan of a statement
  words: 'nereids\.(?:rules|jobs|memo|glue)|planner'
  look: >-
    Find the statement in fe.audit.log at that time. Does `EXPLAIN` fail too? Then leave parts out until it works, and
    look for that in the notes of newer releases
- name: a cluster with shared storage
  words: 'cloud|packed file'
  look: >-
    The meta service does the work there. Read its log at that time, and try `meta_service_endpoint` from this server
- name: a load
  words: 'load job|load task|routine load|stream load|insert executor'
  look: >-
    `SHOW LOAD` or `SHOW ROUTINE LOAD` has its last error, `SHOW TRANSACTION WHERE label = 'name'` whether its rows are
    in. A stream load has its error in its answer. See whether its table was changed or dropped meanwhile
