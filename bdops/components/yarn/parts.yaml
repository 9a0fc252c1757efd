# The parts of YARN and of what runs on it, for errors that `logs.yaml` does not know. `bdops/logs/subsystems.py` says what the fields mean.
# The first that fits counts: narrow ones come before wide ones.
own: 'org\.apache\.(?:spark|hadoop\.(?:yarn|mapred|mapreduce))\.'
helpers: 'org\.apache\.hadoop\.(service|util|ipc|io|conf|fs(?!\.s3a|\.azure))\.|[\w$]*$'
others: '(org|com|io|net|javax?|sun|jdk|scala)\.(?!apache\.(hadoop\.(?!hdfs|hive|hbase)|spark))'
logger: '\b(?:FATAL|ERROR|WARN|INFO) +(?:\[[^]]*\] +)?([\w.$]+)(?::| \(| - )'
all:
  outer: true
ports:
  8030: a ResourceManager's port for masters
  8031: a ResourceManager's port for nodes
  8032: a ResourceManager's port for clients
setting: '(?<![\w./-])(?:yarn|mapreduce|spark|tez|hadoop|fs|dfs)\.[a-z][\w-]*(?:\.[a-z][\w-]*)+\b(?![.:/]\w)'
settings:
  'yarn\.scheduler\.capacity\.': It is set in capacity-scheduler.xml of the ResourceManagers
  'yarn\.nodemanager\.': It is set in yarn-site.xml of that node
  'yarn\.app\.mapreduce\.': It is set in the job (-D), or mapred-site.xml of its client
  'yarn\.': It is set in yarn-site.xml
  'mapreduce\.': It is set in the job (-D), or mapred-site.xml of its client
  'spark\.': It is set in the application (--conf), or spark-defaults.conf of its client
  'tez\.': It is set in the session, or tez-site.xml of its client
  'dfs\.': It is set in hdfs-site.xml of the process that says so
  .: It is set in core-site.xml of the process that says so

leads:
- - words: 'killed by user|Kill job \S+ received from|Killed by user'
    look: >-
      A person or a client ended it. The audit lines of the ResourceManager (`Kill Application Request`) have the user
      and the address. Spark, Hive and Oozie also kill what they have given up on
  - words: Session timed out
    look: >-
      This session of Tez got no work for tez.session.am.dag.submit.timeout.secs, and ended itself. Its client opens a
      new one. If that had work for it, read the client's log
  - words: 'User application exited with|Traceback \(most recent'
    look: >-
      Its Python or R program failed. `yarn logs -applicationId ID` has the traceback, in the stdout of its first
      container
  - words: Shutdown hook called before final status
    look: >-
      Spark's driver ended before its work did: by System.exit, a signal or a full heap. The end of `yarn logs
      -applicationId ID` tells
  - words: 'exitCode: -10[57]\b|Container [Kk]illed by (?:the ApplicationMaster|ResourceManager)|exitCode: -106\b'
    look: >-
      Its master was stopped on request, and did not crash. Look for its id in the logs of the ResourceManager and of
      the NodeManager: a node that registers anew without recovery ends its containers
  - words: Container expired since it was unused
    look: >-
      Its master got a container, and was not started within ten minutes. Look for its id in the logs of the
      ResourceManager and of that NodeManager: lost nodes hold up the threads that launch masters
  - words: 'due to Attempt recovered after RM restart\.'
    look: >-
      Its master did not come back after the ResourceManager changed. Does its yarn-site.xml name both? `yarn logs
      -applicationId ID` shows what it tried. Work goes on only where YARN_RECOVERY_OFF is ok
  - words: 'exitCode: 0\b'
    look: >-
      Its master ended well, and had not signed off with YARN. Does its code call System.exit, or set Spark's master to
      `local`? `yarn logs -applicationId ID` shows whether the work was done
  - weak: 'Task failed task_|Job failed as tasks failed|Status : FAILED'
    look: >-
      One task failed at each try, and this does not say why. `yarn logs -applicationId ID` has its error: look for the
      task's id. Tries on several nodes point to the code or the data, tries on one node to that node
  - weak: 'Vertex failed|failedDAGs=[1-9]|DAG did not succeed'
    look: >-
      A task of Tez failed. `yarn logs -applicationId ID` has its error after the first `Vertex failed`; those that
      follow come of it
  - weak: Job aborted due to stage failure
    look: >-
      Spark gave up a stage. `yarn logs -applicationId ID` has the error at the first `Lost task`, and the last lines of
      an executor that was lost. Tries on several nodes point to the code, the data or memory, tries on one node to that
      node
  - weak: User class threw exception
    look: >-
      Spark's driver ended with this, and YARN only passes it on. `yarn logs -applicationId ID` has the whole stack: its
      first frames name the library or the service that failed
  - weak: 'exitCode: (?:10|11|12|15|16)\b'
    look: >-
      `yarn logs -applicationId ID` has the error. With Spark, 10 is an error of its master, 11 too many failed
      executors, 12 no contact to the ResourceManager, 15 an error of the user's code, and 16 a signal or System.exit
  - weak: 'exitCode: (?:239|-17|31)\b'
    look: >-
      `yarn logs -applicationId ID` has the error. With Flink, 239 is a fatal error in the JobManager, and 31 a start
      that failed
  - weak: 'exitCode: -1\b'
    look: Its master never ran, and has no log. Look for its container in the log of the NodeManager that had it
  - weak: 'Job commit failed|during a commit|durring a commit'
    look: >-
      The job's work was done, and its output may be half written. `yarn logs -applicationId ID` has why the commit
      failed, in the log of its first master. Before it runs again see what is in the output, and move aside only what
      this run wrote
  - weak: 'exitCode: (?!13\b)\d'
    look: >-
      The master's own process ended so, and YARN does not know why. `yarn logs -applicationId ID` has its error: read
      stderr and the log of the first container. If all such masters were on one node, look at that node

notes:
- - words: 'bytes of stderr :(?![\s\S]*bytes of stderr :)\s*(?:.*\n)*?(?!For more)(\S.*?)\s*(?:For more detailed output|\Z)'
    unless: '\w(Exception|Error)\b(?! from container-launch)'
    look: 'Its stderr ends with: \1'

parts:
- name: a state machine that got an event too late or twice
  words: InvalidStateTransiti?onException
  look: >-
    Mostly a kill or a restart has crossed other work, and no harm is done. If that application or container hangs now,
    its owner may kill it, and its work is lost. Search Hadoop's tracker for the event and the state
- name: the ResourceManager's state store
  words: 'persisted RM|state store operation|(?:[Ss]toring|[Rr]emoving) (?:RM|master key)'
  code: 'RMStateStore|resourcemanager\.recovery\.|FromStateStore'
  look: >-
    yarn.resourcemanager.store.class says where it is: run `bdops zk check` or `bdops hdfs check`, and look at the owner
    and the rights of its path. Do not format the store: that ends all applications
- name: the election of the active ResourceManager
  words: HealthCheckFailedException
  code: 'Elector|HAUtil|\.ha\.|transitionTo(?:Active|Standby)'
  look: >-
    `bdops yarn status` shows who is active. Run `bdops zk check`, and compare yarn.resourcemanager.ha.* and
    hadoop.zk.address on all ResourceManagers. Each cluster needs a yarn.resourcemanager.cluster-id of its own
- name: the rules that put applications into queues
  code: 'resourcemanager\.placement\.|Placement(?:Rule|Manager|Policy)|MappingRule|QueueMapping'
  look: >-
    Hold yarn.scheduler.capacity.queue-mappings (fair scheduler: queuePlacementPolicy) against `bdops yarn queues`, and
    against `id USER` on the ResourceManager's host
- name: the changes to queues that are made by API
  code: 'ConfigurationUpdateAssembler|MutableCSConf|Configuration[sS]tore'
  look: >-
    With yarn.scheduler.configuration.store.class the queues are in that store, and capacity-scheduler.xml is not read
    again. Hold the change against what /ws/v1/cluster/scheduler-conf has
- name: the constraints on where containers go
  code: '\.constraint\.|AllocationTags|PlacementConstraint'
  look: >-
    Look at the constraints and tags that the application asks with, and at
    yarn.resourcemanager.placement-constraints.handler
- name: the labels and attributes of nodes
  words: 'Node (?:Label|[Aa]ttribute)'
  code: 'nodelabels\.|Node(?:Label|Attribute|Descriptor)'
  look: >-
    Hold what it names against `yarn cluster --list-node-labels` and `yarn nodeattributes -list`. They are kept in
    yarn.node-labels.fs-store.root-dir; a node tells its own by yarn.nodemanager.node-labels.provider
- name: the kinds of resources
  words: ResourceNotFoundException
  code: 'util\.resource\.|\bresource\.Resource|ResourceProfile'
  look: >-
    A resource must be in resource-types.xml of all ResourceManagers, nodes and clients, by the same name and unit. Look
    also at how the queue or the request writes it
- name: the ResourceManager's service for masters
  words: 'Calling allocate on|Cannot release container|doesn''t recognize AttemptId'
  code: 'ApplicationMasterService|AMSProcess|AllocatorAMService'
  look: >-
    It is about one application. Look for its attempt in the lines before: a master that was given up may still call,
    which does no harm. Else read what it asked for in its own log
- name: reservations
  code: '\.reservation\.'
  look: Look at the reservation's time and size, and at `reservable` of its queue. Or submit without it
- name: the fair scheduler
  code: '\bfair\.|FairScheduler'
  look: >-
    Look at the queue, limit or application that it names: `bdops yarn queues`, and the file of
    yarn.scheduler.fair.allocation.file on each ResourceManager. That is read again within seconds
- name: the capacity scheduler
  code: '\bcapacity\.|CapacityScheduler'
  look: >-
    Look at the queue that it names, and its parent: `bdops yarn queues`, and yarn.scheduler.capacity.QUEUE.* in
    capacity-scheduler.xml of each ResourceManager. After a change: `yarn rmadmin -refreshQueues`
- name: the scheduler
  code: 'resourcemanager\.scheduler\.(?!SchedulerUtils)'
  look: Hold the queue or application that it names against `bdops yarn queues` and `bdops yarn apps`
- name: the renewal of applications' tokens
  code: DelegationTokenRenewer
  look: The ResourceManager must reach the service that the token names, know its name service, and be its renewer
- name: YARN's own tokens and keys
  code: 'yarn\.(?:\w+\.)*security\.|SecretManager|ContainerManagerImpl\.authorize'
  look: >-
    Compare the clocks, and the name that the node has registered with against the one that is called. A token from
    before a restart without recovery is void: that application must start anew
- name: the ResourceManager's launch of a master
  code: 'amlauncher\.'
  look: Try the node's name and the port of yarn.nodemanager.address from its host. Then read that NodeManager's log
- name: the ResourceManager's list of nodes
  code: 'NodesListManager|HostsFileReader|ResourceTrackerService|\brmnode\.|DecommissioningNodes|RackResolver'
  look: >-
    `bdops yarn nodes` shows how it has that node. Look at the files of yarn.resourcemanager.nodes.exclude-path and
    .include-path, at the script for racks, and at that NodeManager's log
- name: the ResourceManager's answer to a client
  words: 'Failed to submit \S+ to YARN|submitted by user|App to be moved|ApplicationNotFoundException'
  code: 'ClientRMService|RMAppManager|RMServerUtils|SchedulerUtils|AdminService'
  look: >-
    That one request failed. The audit line (RMAuditLogger) has who asked, and from where. Hold the request against
    `yarn application -status ID`, and its user against the queue's ACLs and yarn.admin.acl
- name: the NodeManager's recovery store
  code: 'NM\w*StateStore|nodemanager\.recovery\.'
  look: >-
    Look at the disk and the owner of yarn.nodemanager.recovery.dir on that node, and ask whether another version wrote
    it. With an empty folder it starts, and forgets its containers
- name: the NodeManager's GPUs and other devices
  code: 'resourceplugin\.|\bgpu\.|Gpu|Nvidia|Fpga'
  look: >-
    On that node, try the vendor's tool (`nvidia-smi`) as the NodeManager's user. Look at
    yarn.nodemanager.resource-plugins.*, and at the device's part of container-executor.cfg
- name: the NodeManager's limits on network traffic
  code: 'TrafficControl|Network(?:PacketTagging|TagMapping)'
  look: >-
    Try `tc qdisc show` on that node. Look at yarn.nodemanager.resource.network.*, at feature.tc.enabled in
    container-executor.cfg, and at the rights of hadoop.tmp.dir
- name: the NodeManager's cgroups
  code: 'C[Gg]roup|linux\.resources\.|ResourceHandlerChain'
  look: >-
    On that node, hold `mount | grep cgroup` and the owner of its hierarchy against
    yarn.nodemanager.linux-container-executor.cgroups.*. Older Hadoop needs cgroups v1
- name: the NodeManager's runtime for Docker and the like
  code: 'Docker|Runc|OCIContainer|DelegatingLinuxContainerRuntime'
  look: >-
    Hold the application's YARN_CONTAINER_RUNTIME_* against yarn.nodemanager.runtime.linux.* and container-executor.cfg
    on that node. The lines before have the command, and what Docker said
- name: container-executor
  code: 'LinuxContainerExecutor|\bprivileged\.|PrivilegedOperation'
  look: >-
    Its own words are in the NodeManager's log, beside the exit code. Run `container-executor --checksetup` on that node
    as the NodeManager's user, and look at container-executor.cfg and at `id USER`
- name: the NodeManager's folders
  words: 'configured (?:local|log) directories'
  code: 'DirectoryCollection|LocalDirsHandler|DeletionService|\bdeletion\.'
  look: 'Look at yarn.nodemanager.local-dirs and .log-dirs there: `df -h`, `df -i`, `namei -l PATH`, `dmesg -T`'
- name: the NodeManager's fetching of a container's files
  code: '\blocalizer\.|FSDownload'
  look: >-
    Try the file as the application's user, and see whether it is a whole archive. A public one must be readable for
    all, with each folder above it. Else look at yarn.nodemanager.local-dirs on that node
- name: the collection of containers' logs
  code: 'logaggregation\.|LogAggregat|AggregatedLog|LogsCLI'
  look: >-
    Applications run without it. Look at that application's files in yarn.nodemanager.remote-app-log-dir: their owner,
    mode and size. Nodes and readers need the same yarn.log-aggregation.file-formats
- name: an auxiliary service of the NodeManager
  code: 'AuxServices|ShuffleHandler|YarnShuffleService|ExternalS?\w*Block(?:Handler|Resolver)'
  look: >-
    Look at yarn.nodemanager.aux-services on that node, and at the class, the jar's version and the port of each. A
    shuffle that misses files follows an application that ended, or a failed disk
- name: the NodeManager's check of health
  code: NodeHealth
  look: Run the script of yarn.nodemanager.health-checker.* on that node, as the NodeManager's user
- name: the NodeManager's reports to the ResourceManager
  words: 'NodeStatusUpdater\.?$'
  code: NodeStatusUpdater
  look: >-
    `bdops yarn nodes` shows whether the node is back. The ResourceManager's log has its side at that time: after a
    restart or a failover each node registers anew, which does no harm
- name: the NodeManager's measuring of containers
  code: 'ContainersMonitor|ProcfsBased|ResourceCalculatorP|NodeManagerHardwareUtils'
  look: Look at yarn.nodemanager.resource.* on that node, and at whether its user can read /proc (`hidepid`)
- name: the NodeManager's handling of containers
  code: 'containermanager\.|ContainerExecutor|launcher\.ContainerLaunch'
  look: >-
    Follow the container's or application's id through the log of that NodeManager. If it began with a restart, ask
    whether the node's name or yarn.nodemanager.address has changed
- name: the timeline service
  code: '[Tt]imeline|applicationhistoryservice'
  look: >-
    Try yarn.timeline-service.webapp.address from this host, and read that server's log. Applications run without it,
    with yarn.timeline-service.enabled=false
- name: YARN's web pages and their proxy
  code: 'yarn\.(?:\w+\.)*(?:webapp|webproxy)\.|HttpServer2'
  look: Look at its webapp.address and yarn.http.policy, at ssl-server.xml, and at hadoop.http.authentication.*
- name: a server's making of its parts
  code: '(?:Resource|Node)Manager(?:\$\w+)?\.(?:create|validate|serviceInit)'
  look: Look for the class or value that it names in yarn-site.xml, and compare that file with a server that runs
- name: a server's queue of events
  code: '(?:Async|Event)Dispatcher$'
  look: 'If events pile up, `jstack PID` shows what its dispatcher waits for: a store, a timeline server or a lock'
- name: the shuffle of a MapReduce job
  code: 'task\.reduce\.|mapred\.IFile\$Reader'
  look: >-
    The lines before name the node that it fetched from. If it is always one, read that NodeManager's log, look at its
    disks, and try its port 13562
- name: a script of Hadoop Streaming
  code: 'PipeMap|hadoop\.streaming\.'
  look: >-
    The script's own error is in the stderr of that task: `yarn logs -applicationId ID`. Try it by hand on a node, with
    some input
- name: the output of a job
  words: FileAlreadyExistsException
  code: 'OutputCommitter|OutputFormat|\bapp\.commit\.'
  look: >-
    Look at the output's path as the job's user. It must not be there before, and no other job may write to it. After a
    commit that failed it may be half written
- name: the input of a job
  words: InvalidInputException
  code: 'InputFormat|RecordReader|SplitMetaInfo|createSplits'
  look: >-
    Look at the input's path as the job's user: is it there, in that format, and in how many files? For very many,
    combine them or raise mapreduce.job.split.metainfo.maxsize
- name: the counters of a job
  code: '\bcounters\.'
  look: Let it make fewer, or raise mapreduce.job.counters.max on clients, nodes and the history server
- name: the history of MapReduce jobs
  code: '[Jj]ob[Hh]istory|\.v2\.hs\.|ClientServiceDelegate'
  look: >-
    The job itself may have gone well. See that the history server runs at the client's mapreduce.jobhistory.address,
    and look at the rights of its intermediate-done-dir and done-dir
- name: the client that submits a job
  code:
  - 'JobSubmitter|JobResourceUploader|mapreduce\.Cluster\b|YARNRunner|TokenCache|YarnClientImpl'
  - 'deploy\.yarn\.Client\.(?!run\b)|deploy\.SparkSubmitArguments'
  look: >-
    Look at its arguments, its jars and its ticket, and at HADOOP_CONF_DIR on that host: it needs the cluster's
    core-site.xml, yarn-site.xml and mapred-site.xml
- name: the master of a MapReduce job
  code: '\.v2\.app\.|MRAppMaster|LocalContainerLauncher'
  look: >-
    `yarn logs -applicationId ID` has its log, in the first container: begin at the first error. It needs the job's
    staging folder and the ResourceManager's port 8030
- name: a task of a MapReduce job
  code: 'YarnChild|mapred\.(?:Map|Reduce)?Task\b'
  look: >-
    If it lost its master, that one's log says why. Else compare its tries: on several nodes they point to the code or
    the data, on one to that node
- name: Spark's client, which only sees that the application has ended
  code: 'deploy\.yarn\.Client\.run\b|YarnClientSchedulerBackend'
  look: '`yarn application -status ID` has YARN''s reason, and `yarn logs -applicationId ID` the error of its master'
- name: Spark's sending of code to its executors
  code: 'ClosureCleaner|SerializationDebugger'
  look: >-
    A function of the job uses an object that cannot be sent, such as a connection. The `Serialization stack` in the
    driver's log has the field: make that object inside the function
- name: Spark's reading of a query
  words: 'spark\.sql\.(?:\w+\.)*(?:Analysis|Parse)Exception'
  look: >-
    Hold the tables, columns and paths that it names against what there is. In cluster mode the driver sees Hive's
    tables only with hive-site.xml, and no file of the client without --files
- name: Spark's executors on YARN
  code: 'YarnAllocator|YarnScheduler|ExecutorRunnable|CoarseGrainedExecutorBackend'
  look: >-
    `yarn logs -applicationId ID` has the last lines of the first executor that ended, and the log of its NodeManager
    whether YARN stopped it. Executors must reach the driver's host and port
