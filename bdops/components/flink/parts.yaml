# The parts of Flink and of its jobs, for errors that `logs.yaml` does not know. `bdops/logs/subsystems.py` says what the fields mean.
# The first that fits counts: narrow ones come before wide ones.
own: 'org\.apache\.flink\.'
helpers:
- '(akka|org\.apache\.(pekko|log\w*)|org\.slf4j)\.|(.*\.)?(io|jboss)\.netty\.|~(util\.|shaded\.(guava|asm))'
- 'org\.apache\.hadoop\.(ipc|net|util|io\.retry)\.'
settings:
  'yarn\.(?:scheduler|nodemanager|resourcemanager)\.': 'It is YARN''s: see yarn-site.xml or its scheduler''s file'
  '(dfs|hadoop|ipc)\.': 'It is Hadoop''s: Flink reads it from HADOOP_CONF_DIR'
  '(execution|pipeline|state|table|restart-strategy|parallelism)\.': >-
    It is a job's: its code and `SET` come first, then `-D`, then config.yaml of whoever submits it
  '(sink|scan|lookup|properties|json|csv)\.': 'It is a connector''s: see the table''s `WITH`, or the job''s code'
  '(taskmanager|jobmanager|resourcemanager|slotmanager|high-availability|rest|web|blob|security|pekko|akka|yarn|kubernetes|classloader|heartbeat|cluster|metrics|user\.artifacts|io\.tmp|env\.java|fs|s3|python)\.': >-
    It is read at a server's start: from config.yaml (flink-conf.yaml before 1.19), FLINK_PROPERTIES or `-D`

leads:
- - words: '(?:is|was|already|been) (?:already )?(?:closed|released|destroyed|unregistered|shut down)'
    needs: '(?m)\A(?:(?!^org\.apache\.[\w.$<>]+$)[\s\S])*^org\.apache\.flink\.runtime\.'
    look: 'That mostly follows another error, or a cancel: find the first `to FAILED` in the JobManager''s log'

notes:
- - code: '\.(?:restoreState\w*|restoreSavepoint|restoreLatestCheckpoint\w*|tryRestore\w+|createAndRestore|streamOperatorStateContext|restoreWriter|restoreEnumerator|resetToCheckpoint)$(?<!restoreStateAndGates)'
    look: >-
      It came at a restore. Keep that state, and try the jar and version that wrote it: if they read it, what changed is
      the cause. If not, try an older one
  - code: '\.(?:notifyCheckpointComplete\w*|commitAndEmitCheckpoints)$'
    look: >-
      It came at the commit after a checkpoint. A restore repeats that commit: to drop the sink's state loses rows
  - code: '\.(?:snapshotState|prepareSnapshotPreBarrier)$|\.AsyncCheckpointRunnable\.'
    look: It came during a checkpoint, when sinks flush and state is written
  - code: '\.initializeStateAndOpenOperators$'
    look: 'It came while the task opened, before any record: look at its settings, its state and what it connects to'
  - code: '\.(?:SourceCoordinator\w*|ExecutorNotifier)[.$]'
    look: 'It came on the JobManager, where a source lists what to read: try that from its host, with its login'
  - code: '\.(?:JobMaster\.<init>|DefaultExecutionGraphBuilder\.)'
    look: 'It came on the JobManager as it set the job up: no task ran, so the TaskManagers'' logs have nothing'
  - code: '\.(?:CliFrontend|FlinkYarnSessionCli|SqlClient)\.main$'
    look: >-
      It came in the client, which has its own `conf`, `lib` and login. It finds the cluster by `-m`, `rest.address`,
      HA, or a /tmp/.yarn-properties-USER that an old session left

parts:
- name: a setting that it refuses
  words: IllegalConfigurationException
  unless: 'flink\.yarn\.YarnCluster'
  look: >-
    The lines `Loading configuration property` at the top of its log show what it really got, from config.yaml,
    FLINK_PROPERTIES and `-D`. Mend that value, or add the one that it misses
- name: a setting that it refuses
  words: '(IllegalArgument|NumberFormat)Exception'
  needs: '\.(ClusterEntrypoint\.startCluster|TaskManagerRunner\.start)\b'
  look: >-
    The lines `Loading configuration property` at the top of its log show what it really got, from config.yaml,
    FLINK_PROPERTIES and `-D`. Mend that value, or add the one that it misses
- name: Flink's reading of its settings
  code:
  - '~configuration\.|~runtime\.util\.config\.|~runtime\.util\.ConfigurationParserUtils|~util\.NetUtils'
  - '~util\.TimeUtils|~runtime\.clusterframework\.'
  look: >-
    The lines `Loading configuration property` at the top of its log show what it really got, from config.yaml,
    FLINK_PROPERTIES and `-D`. Mend that value, or add the one that it misses
- name: Flink's logins and TLS
  code: '~runtime\.security\.|~runtime\.net\.SSLUtils|~runtime\.util\.HadoopUtils'
  look: >-
    Compare `security.*` on all servers. As Flink's user on that host try `kinit -kt KEYTAB PRINCIPAL`, or `keytool
    -list` for a keystore
- name: Flink's HA
  code:
  - '~runtime\.highavailability\.|~runtime\.zookeeper\.|~runtime\.leader|~runtime\.jobmanager\.'
  - '~runtime\.util\.ZooKeeperUtils|~runtime\.util\.LeaderRetrieval|~runtime\.dispatcher\.runner\.'
  - '~kubernetes\.highavailability\.'
  look: >-
    All servers need the same `high-availability.*`, and must reach its `storageDir` and ZooKeeper (`bdops zk check`) or
    Kubernetes. If you clear any of it, its jobs are not recovered: note each job's newest `chk-*` first
- name: the BLOB server, which hands out jars
  code: '~runtime\.blob\.|~runtime\.execution\.librarycache\.|~runtime\.filecache\.'
  look: >-
    Read the JobManager's log at that time. TaskManagers and clients must reach its address at `blob.server.port`, and
    nothing may clean its folder. Garbage at that port is mostly a scanner, or TLS on one side
- name: a command that waited for a job
  code:
  - '~client\.cli\.CliFrontend\.cancel|~client\.cli\.CliFrontend\.stop|~client\.cli\.CliFrontend\.trigger'
  - '~client\.cli\.CliFrontend\.savepoint'
  look: >-
    The client gives up after `client.timeout`, and the cluster goes on. See `bdops flink jobs` and the job's page
    Checkpoints before you try again: the savepoint may be whole, or have its error there
- name: Flink's client of YARN
  code: '~yarn\.'
  look: >-
    Hold what it asks for (memory, cores, queue) against `bdops yarn queues` and `bdops yarn nodes`, and see
    HADOOP_CONF_DIR. If an application began, `yarn logs -applicationId ID` has its error
- name: the client of Kubernetes
  code: '~kubernetes\.|^io\.fabric8\.'
  look: >-
    `kubectl get events` and `kubectl describe pod` have what Kubernetes refused. Look at the rights of
    `kubernetes.service-account`, and at quotas
- name: the local folders and services of a server
  code:
  - '~runtime\.taskexecutor\.TaskManagerServices|~runtime\.state\.TaskExecutorLocal'
  - '~runtime\.taskexecutor\.TaskManagerRunner|~runtime\.entrypoint\.|~runtime\.rest\.RestServerEndpoint'
  look: >-
    As Flink's user on that host try the folder or address that it names: `io.tmp.dirs`, `process.working-dir`,
    `web.tmpdir`, and the `bind-host` and ports
- name: the bookkeeping of TaskManagers and slots
  code:
  - '~runtime\.resourcemanager\.|~runtime\.taskexecutor\.|~runtime\.jobmaster\.|~runtime\.registration\.'
  - '~runtime\.heartbeat\.|~runtime\.rpc\.'
  look: >-
    Mostly that follows the loss of a server or a new leader: see `bdops flink status`, and the first error before it in
    the logs of both ends
- name: the scheduler
  code:
  - '~runtime\.scheduler\.|~runtime\.executiongraph\.|~runtime\.operators\.coordination\.'
  - '~runtime\.source\.coordinator\.|~runtime\.deployment\.'
  look: >-
    Look in the JobManager's log for the first `to FAILED` before it: it may be a result. Else compare the job's
    parallelism and graph with its last good run
- name: the reading or writing of a checkpoint
  code:
  - '~runtime\.checkpoint\.|~runtime\.state\.filesystem\.|~runtime\.state\.filemerging\.|~runtime\.state\.memory\.'
  - '~changelog\.|~state\.changelog\.'
  look: >-
    As Flink's user on that host try to list and write that path. A state to start from is a folder with a whole
    `_metadata`, written by this version of Flink or an older one
- name: a job's state
  code: '~runtime\.state\.|~api\.common\.state\.|~runtime\.asyncprocessing\.'
  look: >-
    After a restore, compare the state's names and types, the backend and Flink's version with those that wrote it. Else
    see the job's code in the stack: keyed state needs a key, and the task's own thread
- name: the state in RocksDB or ForSt
  code: '~contrib\.streaming\.state\.|~state\.rocksdb\.|~state\.forst\.|^org\.rocksdb\.|^org\.forstdb\.'
  look: >-
    Look at the disk of `state.backend.rocksdb.localdir` (by default `io.tmp.dirs`) on that TaskManager. If it comes on
    other hosts too, it is in the state or the job's `state.backend.*`
- name: a serializer of records or state
  code:
  - '~api\.common\.typeutils\.|~api\.common\.serialization\.Serializer|~api\.java\.typeutils\.'
  - '~api\.scala\.typeutils\.|~table\.runtime\.typeutils\.|~types\.|~core\.memory\.'
  - '~runtime\.memory\.AbstractPaged|~runtime\.io\.network\.api\.serialization\.|^com\.esotericsoftware\.'
  look: >-
    When it reads: did a class or a type change since the state was written? When it writes or copies: look for a null,
    a wrong type, a huge value, or an object that another thread changes
- name: the exchange of records between tasks
  code:
  - '~runtime\.io\.network\.|~runtime\.shuffle\.|~runtime\.io\.compression\.'
  - '~streaming\.runtime\.io\.checkpointing\.'
  look: >-
    Read the other TaskManager's log, and compare versions, TLS and `taskmanager.memory.network.*`. A batch job also
    needs room in `io.tmp.dirs`
- name: the sorting, joining or spilling of records
  code:
  - '~runtime\.io\.disk\.|~runtime\.memory\.|~runtime\.operators\.sort\.|~runtime\.operators\.hash\.'
  - '~runtime\.operators\.resettable\.|~table\.runtime\.hashtable\.|~table\.runtime\.operators\.sort\.'
  - '~table\.runtime\.util\.'
  look: >-
    Look at the managed memory of a slot (`taskmanager.memory.managed.*`), at the disk of `io.tmp.dirs`, and for a huge
    record or a hot key
- name: the loading of a job's functions
  code:
  - '~util\.InstantiationUtil|~streaming\.api\.graph\.StreamConfig|~util\.ChildFirstClassLoader'
  - '~util\.FlinkUserCodeClassLoader'
  look: >-
    Client and servers must have the same Flink, Java and `lib`. Look for a library that is both in `lib` and in the
    job's jar
- name: the planning of SQL
  code:
  - '~table\.planner\.|~table\.api\.|~table\.catalog\.|~table\.factories\.|~table\.types\.|~table\.operations\.'
  - '~table\.client\.|~table\.gateway\.|~sql\.|^org\.apache\.calcite\.'
  look: >-
    Try the statement with `EXPLAIN` in the SQL client of the same version, and hold its options and types against the
    connector's. `lib` needs one planner, and connectors for this version
- name: the compiler of a query's code
  code: '^org\.codehaus\.janino\.|^org\.codehaus\.commons\.|~table\.runtime\.generated\.'
  look: >-
    For a method that grows too large split the query, or lower `table.generated-code.max-length`. For a class that is
    not found look for a function's jar, or two planners
- name: the types of SQL rows
  code: '~table\.data\.'
  look: >-
    A value is not of its column's type, or is null: hold the table's schema against what the source or function really
    gives
- name: the times and windows of a job
  code:
  - '~streaming\.api\.windowing\.|~streaming\.runtime\.operators\.windowing\.|~api\.common\.eventtime\.'
  - '~table\.runtime\.operators\.window\.|~table\.runtime\.operators\.wmassigners\.|~cep\.'
  look: Look at the job's WatermarkStrategy or WATERMARK, and for records whose time is missing or far off
- name: the commit of a sink
  code:
  - '~streaming\.runtime\.operators\.sink\.|~streaming\.api\.connector\.sink2\.'
  - '~streaming\.api\.functions\.sink\.TwoPhase'
  look: >-
    The task's name says which. Its target's log has why it refuses. After an upgrade see that the connector can read
    the state of the one before
- name: the format of a source or sink
  code: '~formats\.|^io\.confluent\.'
  look: >-
    Read the record or file with another tool, and hold it against the table's schema and format. A bad one comes again
    after each restart. With a schema registry see that it answers
- name: the connector for a database
  code: '~connector\.jdbc\.|^com\.mysql\.|^org\.mariadb\.|^org\.postgresql\.|^oracle\.|^com\.microsoft\.sqlserver\.'
  look: >-
    Log in from a TaskManager's host as the job's user, and hold the table's columns against the job's. The database's
    log has what it refused. Its driver belongs into `lib`
- name: a CDC connector
  code: '~cdc\.|^io\.debezium\.|^com\.ververica\.cdc\.|^com\.github\.shyiko\.|^org\.apache\.kafka\.connect\.'
  look: >-
    Look at the database at that time: a failover, a change of a table, the rights of the job's user, or a timeout under
    backpressure. See that it keeps its log until the job runs again
- name: the connector for Kafka
  code: '~connector\.kafka\.|~streaming\.connectors\.kafka\.|~kafka\.|^org\.apache\.kafka\.'
  look: >-
    Run `bdops kafka check`. If that is well, look at the job's topics, offsets and properties, and try Kafka's console
    client with these from that host
- name: the connector for Elasticsearch
  code:
  - '~connector\.elasticsearch\.|~streaming\.connectors\.elasticsearch|~elasticsearch|~connector\.opensearch\.'
  - '^org\.elasticsearch\.|^org\.opensearch\.'
  look: >-
    Run `bdops es check`, and see that the connector is for its version. A document that does not fit the mapping comes
    again after each restart
- name: the connector for Doris or StarRocks
  code: '^org\.apache\.doris\.|^com\.starrocks\.'
  look: >-
    An error URL in the message shows the rows that it refused. Else look for the load's label in the FE's log (`bdops
    doris check`). Each sink needs its own `sink.label-prefix`, and must reach the BEs
- name: a table format
  code: '^org\.apache\.iceberg\.|^org\.apache\.paimon\.|^org\.apache\.hudi\.|^io\.delta\.'
  look: >-
    Look at the table's history for another writer, a compaction, a cleanup or a new schema at that time, and at the
    job's checkpoints, with which it commits. Delete none of its files
- name: the client of S3
  code:
  - '^com\.amazonaws\.|^software\.amazon\.|^org\.apache\.hadoop\.fs\.s3a\.|^com\.facebook\.presto\.hive\.s3\.'
  - '~fs\.s3'
  look: >-
    Try the bucket from that host with Flink's `s3.*` endpoint and login. Timeouts for the pool need more connections:
    `fs.s3a.connection.maximum`, or `presto.s3.max-connections`
- name: a source or sink of files
  code:
  - '~connector\.file\.|~streaming\.api\.functions\.sink\.filesystem\.|~api\.common\.io\.File'
  - '~api\.common\.io\.Delimited|~core\.fs\.|~runtime\.fs\.|~fs\.|~connectors\.hive\.'
  look: >-
    List that path as Flink's user from that host. Does something else move, write or delete its files, or has the path
    or the connector changed since the state was written?
- name: an operator that the job's code uses
  code: '~streaming\.api\.operators\.co\.|~streaming\.api\.operators\.async\.|~streaming\.api\.functions\.'
  look: >-
    Its owner finds the place by the task's name, and the first line of the job's own code in the stack. Ask what
    changed in the jar
- name: a connector
  code:
  - '~connector\.|~connectors\.|~streaming\.connectors\.|^org\.apache\.pulsar\.|^org\.apache\.rocketmq\.'
  - '^com\.rabbitmq\.|^com\.mongodb\.|^com\.datastax\.|^redis\.clients\.|^io\.lettuce\.|^com\.clickhouse\.'
  - '^ru\.yandex\.clickhouse\.|^org\.apache\.kudu\.'
  look: >-
    The task's name says to which service. Try that from a TaskManager's host with the job's options and login, read its
    log at that time, and see that the connector is made for this Flink
- name: a job's Python process
  code:
  - '~python\.|~client\.python\.|~streaming\.api\.runners\.python\.|~table\.runtime\.operators\.python\.'
  - '^org\.apache\.beam\.'
  look: >-
    Python's traceback is in the log of that process. Each host needs the `python.executable` with the same apache-flink
    as the cluster, and the job's modules
- name: the running of a query
  code: '~table\.runtime\.|~table\.utils\.|~table\.functions\.|^\w+\$\d+[.$]'
  look: >-
    The task's name has the expressions. Look for a null, a value that a cast or function does not take, or an update
    where it expects inserts. Such a row comes again after each restart
- name: a reporter of metrics
  code: '~metrics\.|~runtime\.metrics\.|^io\.prometheus\.'
  look: >-
    Look at `metrics.reporter.*`, its jar in `plugins`, and its port: each process of a host needs its own. Jobs mostly
    go on
- name: the JobManager's list of jobs
  code:
  - '~runtime\.dispatcher\.|~runtime\.rest\.handler\.job\.(?!JobSubmit)|~runtime\.rest\.handler\.legacy\.'
  - '~streaming\.api\.operators\.collect\.'
  look: >-
    `bdops flink jobs` shows whether this cluster has that job, and in which state. The JobManager's log has the rest
    under the job's id. Ended jobs are forgotten, and without HA all at a restart
- name: the answer to a call of the REST API
  code: '~runtime\.rest\.handler\.(?!job\.JobSubmit)'
  look: >-
    Mostly a browser or script asks for a job, TaskManager or operation that is gone, as after a new leader. That harms
    no job. Else try the call with `curl -v`
- name: the submission of a job
  code:
  - '~client\.(?!program\.rest\.)|~core\.execution\.|~runtime\.rest\.handler\.job\.JobSubmit'
  - '~runtime\.webmonitor\.handlers\.Jar|~streaming\.util\.|~api\.dag\.|~streaming\.api\.graph\.'
  - '~streaming\.api\.environment\.|~streaming\.api\.datastream\.'
  look: >-
    Look at the command's options (`-t`, `-c`, `-m`), at the jar's manifest, and whether jar, flink-clients and cluster
    are of one version. `flink info JAR` builds the job without running it
- name: the REST API
  code: '~runtime\.rest\.|~runtime\.webmonitor\.|~client\.program\.rest\.'
  look: >-
    Try `curl -v` on `/overview` at `rest.address` and `rest.port`, compare the versions of client and cluster, and read
    the JobManager's log. Uploads need `web.tmpdir`, which a cleaner of /tmp deletes
- name: the job's own code, or a library that it brings
  foreign: true
  look: >-
    Give its owner the stack. If it fails at the same place after each restart, it is a record or the jar; if it calls a
    service, read that one's log
- name: Flink's own code
  weak: '~(?!util\.|shaded\.)[\w.$]+\.[a-z<][\w$>]*$'
  look: >-
    See in the JobManager's log whether another `to FAILED` came before it. If not, ask what changed in the job or in
    Flink since its last good run, and search Flink's tracker for that method
