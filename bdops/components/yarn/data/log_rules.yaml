# The messages of YARN's logs that bdops knows. `readings/log_texts.py` says how they are written.
#
# The texts are those of Hadoop's `ResourceManager`, `AdminService`, `ZKRMStateStore`, `NodeManager`,
# `NodeStatusUpdaterImpl`, `DirectoryCollection`, `ContainersMonitorImpl` and `LinuxContainerExecutor`.

fragments:
  # Before the code with which YARN ended a container: as YARN, Spark and Flink tell it.
  ENDED_WITH: '(?:exitCode: |Exit status: |Exit code:)'
  # A ResourceManager also logs what applications failed of, and people bring the logs of containers.
  NOT_OF_WORK: '(?![^\n]*(?:User class threw|exitCode: |Diagnostics: |YarnChild|Lost task|Diagnostics report from))(?!Error: )'

# Why a process ends, or does not start, the surest first.
fatal:
- id: yarn.disallowed_node_manager_version
  contains: [Disallowed NodeManager Version, on RM version error]
  meaning: The ResourceManager does not take a NodeManager of this version.
  advice: >-
    Upgrade the ResourceManagers first, then the nodes. Or lower yarn.resourcemanager.nodemanager.minimum.version, or
    yarn.nodemanager.resourcemanager.minimum.version on the node.
- id: yarn.unresolved_nodemanager_registration
  contains: [Unresolved nodemanager registration, hostname cannot be resolved (ip=]
  meaning: The ResourceManager cannot find the name of this node.
  advice: >-
    `getent hosts ADDRESS` on the ResourceManager must give the node's name. Mend DNS or /etc/hosts there, and start the
    NodeManager.
- id: yarn.disallowed_node_manager
  contains: [Disallowed NodeManager]
  pattern: Disallowed NodeManager(?! Version)
  meaning: The ResourceManager does not let this node in.
  advice: >-
    The exclude file has it, or the include file lacks it. After a drain that is as it should be. `bdops yarn undrain
    NODE` lets it work again. The include file must have the name in this line, or its address; then `yarn rmadmin
    -refreshNodes`, once no node drains: it kills the containers of all nodes in the exclude file.
- id: yarn.heap_full
  contains: [java.lang.OutOfMemoryError]
  pattern: '^{NOT_OF_WORK}[^\n]*java\.lang\.OutOfMemoryError: (?:Java heap space|GC overhead limit exceeded)'
  meaning: Its heap was full.
  advice: >-
    Raise YARN_RESOURCEMANAGER_HEAPSIZE or YARN_NODEMANAGER_HEAPSIZE in yarn-env.sh, and start it. A ResourceManager
    needs less with a lower yarn.resourcemanager.max-completed-applications. If it fills again, `jmap -histo PID` shows
    with what. Is this the log of a container? Then its application must ask for more.
- include: jvm.thread_limit
  advice: >-
    Raise `TasksMax` and `LimitNPROC` of its service, and start it. Containers count against those of their NodeManager:
    `ps -eo nlwp,user,pid --sort -nlwp` shows who has the threads.
- id: yarn.out_memory_error
  contains: [OutOfMemoryError, OutOfDirectMemoryError]
  pattern: '^{NOT_OF_WORK}[^\n]*(?:OutOfMemoryError: (?:Direct buffer memory|Cannot reserve|Metaspace)|OutOfDirectMemoryError)'
  meaning: Its memory outside the heap was full.
  advice: >-
    Raise the limit that the line names (-XX:MaxDirectMemorySize, -XX:MaxMetaspaceSize) in yarn-env.sh, and start it. In
    a NodeManager it is mostly a shuffle service that needs it.
- id: yarn.port_shuffle_service_taken
  contains: [Address already in use]
  pattern: (?:AuxServices|Shuffle(?:Handler|Service)|_shuffle)[^\n]*Address already in use
  meaning: The port of a shuffle service is taken.
  advice: >-
    `ss -ltnp` shows who has it (13562, Spark: 7337): an older NodeManager, a worker of Spark, or a second shuffle
    service with the same port. Stop that or change the port, and start it.
- include: os.port_in_use
  pattern: 'Address already in use(?!: Service '')'
- id: yarn.failed_login
  contains: [Failed to login, Failed NodeManager login, Login failure for]
  meaning: It could not log in to Kerberos.
  advice: >-
    Try its keytab as its user: `kinit -kt KEYTAB PRINCIPAL`. Look at the keytab's rights, the host's full name, its
    clock, and whether the KDC answers.
- id: yarn.yarn_nm_state_lock
  contains: [yarn-nm-state/LOCK]
  pattern: 'yarn-nm-state/LOCK: (?:Resource temporarily unavailable|already held)'
  meaning: Another NodeManager has its recovery folder.
  advice: An older process of it still runs. Stop that one, and do not delete the lock file.
- id: yarn.yarn_nm_state
  contains: [yarn-nm-state/]
  pattern: yarn-nm-state/\S+ Permission denied
  meaning: It may not write to its recovery folder.
  advice: >-
    It was once started as another user. Give yarn.nodemanager.recovery.dir and all in it back to its user, and start
    it.
- id: yarn.db_corruption
  contains: ['DBException: Corruption']
  meaning: Its recovery folder is damaged.
  advice: >-
    Only if a NodeManager does not start, and the error is of its `yarn-nm-state`: move yarn.nodemanager.recovery.dir
    aside, and start it. It then forgets its containers: end those that still run on the host. Their applications start
    them elsewhere. From an application or another server this is about another store: leave the node alone.
- id: yarn.incompatible_version
  contains: [Incompatible version for, Expecting RM state version]
  pattern: Incompatible version for \w+ (?:DB )?state|Expecting RM state version
  meaning: Its stored state is of another version of Hadoop.
  advice: >-
    Start it with the version that wrote the state. To go on with this one, a NodeManager needs an empty
    yarn.nodemanager.recovery.dir, and forgets its containers; a ResourceManager would forget all applications.
- id: yarn.cannot_load_library_recovery_store
  contains: [leveldbjni]
  pattern: (?:UnsatisfiedLinkError|Could not load library)[^\n]*leveldbjni
  meaning: It cannot load the library of its recovery store.
  advice: >-
    Java unpacks it into /tmp, which must be writable and not `noexec`: else set -Dlibrary.leveldbjni.path or
    -Djava.io.tmpdir. On ARM it needs a leveldbjni that was built for that.
- id: yarn.cannot_support_recovery_ephemeral
  contains: [Cannot support recovery with an ephemeral, recovery.dir is not set]
  meaning: Recovery is on, and a setting that it needs is missing.
  advice: >-
    Give yarn.nodemanager.address a fixed port, and set yarn.nodemanager.recovery.dir to a folder that lasts. Start it.
- id: yarn.invalid_configuration
  contains: ['Invalid configuration! ', Configuration doesn't specify yarn.resourcemanager.cluster-id]
  meaning: Its settings for two ResourceManagers do not fit.
  advice: >-
    Each id in yarn.resourcemanager.ha.rm-ids needs its yarn.resourcemanager.hostname.ID, and exactly one must be this
    host: else set yarn.resourcemanager.ha.id here. Both need the same cluster-id and ZooKeeper.
- id: yarn.invalid_resource_scheduler
  contains: [Invalid resource scheduler]
  meaning: The sizes of containers in its settings do not fit.
  advice: >-
    yarn.scheduler.minimum-allocation-mb and -vcores must be above 0, and no larger than the maximum ones. Mend that on
    all ResourceManagers.
- id: yarn.rm_uses_default_resource_calculator
  contains: [RM uses DefaultResourceCalculator]
  meaning: Its scheduler does not count a resource that is configured.
  advice: Set yarn.scheduler.capacity.resource-calculator to DominantResourceCalculator, with its package, and start it.
- id: yarn.failed_find_gpu_discovery_executable
  contains:
  - Failed to find GPU discovery executable
  - Failed to locate GPU device discovery
  - discovering GPU information failed
  meaning: It does not find the GPUs.
  advice: >-
    `nvidia-smi -x -q` must work as its user: see yarn.nodemanager.resource-plugins.gpu.path-to-discovery-executables.
    On a host without GPUs, take yarn.io/gpu out of yarn.nodemanager.resource-plugins.
- id: yarn.valid_service_name_should_only_contain
  contains: [The valid service name should only contain]
  meaning: The name of an auxiliary service is not allowed.
  advice: >-
    Use letters, digits and `_` in yarn.nodemanager.aux-services, as in mapreduce_shuffle, and commas between. Start it.
- id: yarn.error_parsing_conf
  contains: [error parsing conf]
  pattern: error parsing conf{DEEPEST}
  meaning: A file of its configuration is no valid XML.
  advice: '`xmllint --noout FILE` shows the place in the file that its log names. Mend it, and start it.'
- id: yarn.container_executor_cfg_not_found
  contains: [container-executor.cfg not found]
  meaning: container-executor does not find its configuration.
  advice: >-
    The file that the line names is missing, or a link on the way to it. That path is built into container-executor: put
    the file there, owned by root, and start it.
- id: yarn.not_mounted_either
  contains: [not mounted. You either]
  meaning: A controller of cgroups that it needs is not mounted.
  advice: >-
    Mount the controller that the line names, or set yarn.nodemanager.linux-container-executor.cgroups.mount and
    .mount-path. GPUs need `devices`. Older Hadoop needs cgroups v1.
- id: yarn.not_able_enforce_cpu_weights
  contains: [Not able to enforce cpu weights, Cannot create yarn cgroup, Yarn control group not writable]
  meaning: It cannot use the cgroups that it is told to.
  advice: >-
    The controller must be mounted, and its user must own the cgroup of
    yarn.nodemanager.linux-container-executor.cgroups.hierarchy. A reboot removes that. Older Hadoop needs cgroups v1.
- id: yarn.failed_bootstrap_configured_resource
  contains: [Failed to bootstrap configured resource subsystems]
  pattern: Failed to bootstrap configured resource subsystems{DEEPEST}
  meaning: It could not set up its cgroups or GPUs.
  advice: >-
    The first ResourceHandlerException in its log says which. Its cgroups must be mounted and belong to its user; for
    GPUs, `nvidia-smi` must work as that user.
- id: yarn.failed_initialize_container_executor
  contains:
  - Failed to initialize container executor
  - Linux container executor not configured properly
  - must be owned by root, but is
  - must not be world or group writable
  pattern: (?:Failed to initialize container executor|Linux container executor not configured properly){DEEPEST}|File \S+ must (?:be owned by root, but is|not be world or group writable)
  meaning: container-executor does not run with its rights or its configuration.
  advice: >-
    container-executor must belong to root and the NodeManager's group, with mode 6050, on a file system without nosuid.
    container-executor.cfg and all folders above it must belong to root, and nobody else may write to them.
- id: yarn.satisfy_minimum_allocations
  contains: [satisfy minimum allocations]
  meaning: The node is smaller than the smallest container.
  advice: Raise yarn.nodemanager.resource.memory-mb or cpu-vcores, or lower yarn.scheduler.minimum-allocation-mb.
- id: yarn.class_auxiliary_service_missing
  contains: [ClassNotFoundException]
  pattern: 'ClassNotFoundException: (?:Class )?\S*Shuffle(?:Service|Handler)'
  meaning: The class of an auxiliary service is missing.
  advice: Put its jar on the NodeManager's class path, or take the service out of yarn.nodemanager.aux-services.
- id: yarn.class_missing_another_version
  contains: [Error starting ResourceManager, Error starting NodeManager]
  pattern: Error starting \w+Manager{THROWN}(?P<cause>java\.lang\.(?:NoClassDefFound|NoSuchMethod|NoSuchField)Error)
  meaning: A class is missing, or is of another version.
  advice: >-
    Is the jar with that class in `yarn classpath`, in this Hadoop's version? Those of the timeline service are in
    share/hadoop/yarn/timelineservice.
- id: yarn.configuration_names_class_not_there
  contains: [Error starting ResourceManager, Error starting NodeManager]
  pattern: Error starting \w+Manager{THROWN}(?P<cause>ClassNotFoundException)
  meaning: Its configuration names a class that is not there.
  advice: >-
    Look for that name in yarn-site.xml and core-site.xml. Is it spelt right? Then put its jar into `yarn classpath`.
- id: yarn.too_new
  contains: [InaccessibleObjectException]
  pattern: Error starting \w+Manager{THROWN}(?P<cause>InaccessibleObjectException)
  meaning: Its Java is too new for this Hadoop.
  advice: Set JAVA_HOME in hadoop-env.sh to a Java that this version of Hadoop supports, and start it.
- id: yarn.fsrm_state_root
  contains: [FSRMStateRoot]
  pattern: FSRMStateRoot\S* (?:could only be (?:replicated|written)|Name node is in safe mode)
  meaning: HDFS does not take the files of its state store.
  advice: 'Mend HDFS first: `bdops hdfs check`. Then start it. Do not format the store: that ends all applications.'
- id: yarn.queue_configuration_missing_child_names
  contains: [Queue configuration missing child queue names]
  meaning: The capacity scheduler finds no queues below one that needs them.
  advice: >-
    Is capacity-scheduler.xml in HADOOP_CONF_DIR of every ResourceManager, and may its user read it? It must have
    yarn.scheduler.capacity.root.queues, and a capacity for each queue that is named there.
- id: yarn.queue_maximum_allocation_cannot_larger
  contains: [Queue maximum allocation cannot be larger]
  meaning: A queue allows larger containers than the cluster does.
  advice: >-
    Lower the maximum-allocation of that queue in capacity-scheduler.xml. Or raise yarn.scheduler.maximum-allocation-mb
    or -vcores in yarn-site.xml, on all ResourceManagers.
- id: yarn.invalid_placement_rule_inputs
  contains: [Invalid PlacementRule inputs]
  meaning: A rule that puts applications into queues is there twice.
  advice: Name each rule of yarn.scheduler.queue-placement-rules once, on all ResourceManagers.
- id: yarn.illegal_capacity
  contains: [Illegal capacity of, Illegal capacity sum of, Failed to initialize queues, Failed to re-init queues]
  pattern: (?:Illegal capacity (?:sum )?of|Failed to (?:initialize|re-init) queues){DEEPEST}
  meaning: The configuration of the queues is wrong.
  advice: >-
    Mend capacity-scheduler.xml on all ResourceManagers. The capacities below each queue must add up to 100, also those
    for each label. A queue must be stopped and empty before it is removed, moved, or gets queues below it. A lower
    maximum-allocation needs a restart.
- id: yarn.failed_reload_fair_scheduler_config_file
  contains:
  - Failed to reload fair scheduler config file
  - Failed to initialize FairScheduler
  - AllocationConfigurationException
  pattern: (?:Failed to reload fair scheduler config file|Failed to initialize FairScheduler|AllocationConfigurationException){DEEPEST}
  meaning: The fair scheduler's file of queues is wrong.
  advice: >-
    Mend the file of yarn.scheduler.fair.allocation.file on all ResourceManagers. One that runs keeps its old queues,
    but none starts with it.
- id: yarn.during_application_recovery
  contains: [during application recovery]
  meaning: A stored application is in a queue that is gone, or has queues below it now.
  advice: >-
    Put the queue that the line names back as it was, and start it. Then stop that queue, let its applications end, and
    remove it. Do not format the store: that ends all applications.
- id: yarn.failed_load_recover_state
  contains: [Failed to load/recover state]
  pattern: Failed to load/recover state{DEEPEST}
  meaning: It could not load the applications from its state store.
  advice: >-
    The line is the deepest cause. If it is about ZooKeeper or HDFS, mend that. Is a queue or a label missing that a
    stored application has? Put it back. If one application is damaged, the lines before name it: `yarn resourcemanager
    -remove-application-from-state-store ID`. Do not format the store: that ends all applications.
- id: yarn.shutting_down_resource_manager_because_state
  contains: [Shutting down the resource manager because a state store, STATE_STORE_OP_FAILED]
  pattern: (?:Shutting down the resource manager because a state store|STATE_STORE_OP_FAILED){DEEPEST}
  resolved_by: Transitioned to active state
  meaning: It could not write to its state store, and ended itself.
  advice: >-
    Look at where the store is: `bdops zk check` or `bdops hdfs check`. If that is well, the line before may name an
    application that is too large for a znode. Then start it. Do not format the store.
- id: yarn.unexpected_error_starting_node_status
  contains: [Unexpected error starting NodeStatusUpdater, Unexpected error rebooting NodeStatusUpdater]
  pattern: Unexpected error \w+ NodeStatusUpdater{THROWN}(?P<cause>Connect(?:Timeout)?Exception|NoRouteToHost)
  meaning: It gave up on reaching the ResourceManager.
  advice: >-
    Is a ResourceManager active (`bdops yarn status`)? Then try the address in the line from this host. If that is
    0.0.0.0, its yarn-site.xml lacks yarn.resourcemanager.hostname. It does not start again by itself.
- id: yarn.resource_tracker_pb
  contains: [ResourceTrackerPB]
  pattern: is not authorized for protocol[^\n]*ResourceTrackerPB
  meaning: The ResourceManager does not accept its login.
  advice: >-
    yarn.nodemanager.principal on the ResourceManagers must fit this node's, with the name that DNS gives for its
    address. Look also at security.resourcetracker.protocol.acl in hadoop-policy.xml.
- include: os.system_file_limit
- include: os.too_many_open_files
- id: yarn.error_dispatcher_thread
  contains: [Error in dispatcher thread, Error in handling event type]
  pattern: (?:FATAL[^\n]*Error in handling event type|Error in dispatcher thread){DEEPEST}
  meaning: It failed while it handled an event, and ended itself.
  advice: >-
    Start it. Mostly this is a bug of Hadoop: search for what was thrown. If it comes again, look for the application or
    node that the lines above name.
- include: os.killed
  contains: [status=9/KILL, oom-kill]
  pattern: ''
  advice: >-
    `dmesg -T` on the host tells whether it was the kernel. On a node, lower yarn.nodemanager.resource.memory-mb, so
    that the servers there have room too. Start it.
- id: yarn.unexplained_exit
  contains: [Error starting ResourceManager, Error starting NodeManager]
  pattern: Error starting \w+Manager{DEEPEST}
  is_catch_all: true
  meaning: It ended with an error that bdops does not know.
  advice: >-
    The line is the deepest cause. Read the first error since its start in its log, and ask what changed before: a
    setting, a jar, Java, or rights. Mend that, and start it.
- include: os.stopped

not_serving:
- include: yarn.queue_configuration_missing_child_names
- include: yarn.queue_maximum_allocation_cannot_larger
- include: yarn.invalid_placement_rule_inputs
- include: yarn.illegal_capacity
- include: yarn.failed_reload_fair_scheduler_config_file
- include: yarn.during_application_recovery
- include: yarn.failed_load_recover_state
- id: yarn.error_refresh_all_during_transition_active
  contains: [Error on refreshAll during transition to Active, Error on refreshAll during transistion to Active]
  pattern: Error on refreshAll during transis?tion to Active{DEEPEST}
  meaning: It could not become active, as one of its files cannot be read.
  advice: The cause names the file, often the exclude file or capacity-scheduler.xml. Mend it on all ResourceManagers.
- id: yarn.exceeds_maximum_allowed_size_application
  contains: [exceeds the maximum allowed size for application data, Len error]
  meaning: An application is too large for a znode.
  advice: >-
    Kill the application that the log names. Keep yarn.resourcemanager.zk-max-znode-size.bytes below ZooKeeper's
    jute.maxbuffer, and yarn.app.attempt.diagnostics.limit.kc low.
- id: yarn.handling_winning_election
  contains: [Exception handling the winning of election]
  pattern: Exception handling the winning of election{DEEPEST}
  resolved_by: Transitioned to active state
  meaning: It won the election, and could not become active.
  advice: >-
    Mend the deepest cause on all ResourceManagers: they try again by themselves. NoAuth means the rights of the state
    store's znodes. Do not format the store: that ends all applications.
- id: yarn.fenced
  contains: [RMStateStore has been fenced, STATE_STORE_FENCED]
  resolved_by: Transitioned to active state
  meaning: Its state store is fenced.
  advice: >-
    Another ResourceManager has taken the store, or ZooKeeper was away. If it still says that it is active, it takes no
    applications: restart it.
- id: yarn.looks_resource_manager_own_host
  contains: ['0.0.0.0:8031']
  pattern: 'Retrying connect to server: \S*0\.0\.0\.0:8031'
  resolved_by: Registered with ResourceManager as
  meaning: It looks for the ResourceManager on its own host.
  advice: >-
    Does the ResourceManager run on another host? Then set yarn.resourcemanager.hostname in this node's yarn-site.xml,
    and restart the NodeManager. If it belongs on this host, start it.
- id: yarn.8031_already_tried
  contains: [':8031. Already tried', ':8025. Already tried']
  pattern: 'Retrying connect to server: (?!\S*0\.0\.0\.0:)\S*:80(?:31|25)\. Already tried'
  min_count: 20
  resolved_by: Registered with ResourceManager as
  meaning: It does not reach the ResourceManager.
  advice: >-
    Is one active (`bdops yarn status`)? A standby does not listen there. Else `ss -ltn` on its host shows whether it
    listens on 127.0.0.1 or 127.0.1.1 alone, by its /etc/hosts. If not, look for a firewall.
- id: yarn.most_disks_failed
  contains: [Most of the disks failed]
  meaning: All of its local or log folders are bad.
  advice: >-
    Make room on the disks that the line names: from 90 % full they count as bad. If `df -h` shows room, look at the
    folders' owner, and at `dmesg -T`. The node comes back by itself.

running:
- include: os.conntrack_full
- include: jvm.full_gc
- id: yarn.error_shutting_down
  contains: ['Error: Shutting down']
  pattern: 'ResourceLocalizationService[^\n]*Error: Shutting down{DEEPEST}'
  meaning: It fetches no public files any more, so containers that need one never start.
  advice: >-
    The thread that fetches them has ended, and the node still counts as healthy. See that its local folders and /tmp
    are there, then `bdops yarn restart NODE`.
- id: yarn.removing_list_valid_directories
  contains: [removing from list of valid directories]
  meaning: A local or log folder is full or bad.
  advice: >-
    Make room on that disk if the line speaks of space: from 90 % full it counts as bad. Else look at the folder's owner
    (`namei -l PATH`), and at `dmesg -T`.
# Healthy nodes write either line: the first from 80 % on, the second of each container that is slow to stop.
- id: yarn.thrashing_might_happen
  contains: [Thrashing might happen, ' is : 137']
  pattern: 'Thrashing might happen(?=[\s\S]* is : 137\b)'
  meaning: It offers most of its host's memory or more, and containers were killed.
  advice: >-
    `dmesg -T` on the node tells whether the kernel killed them. If so, lower yarn.nodemanager.resource.memory-mb to
    what the host can spare, and restart the NodeManager. Unset, it is 8 GB on any host.
- id: yarn.state_store_operation_failed
  contains: [State store operation failed, Error storing app, Error updating app]
  pattern: (?:State store operation failed|Error (?:storing|updating) app(?:Attempt)?:){DEEPEST}
  meaning: It could not write to its state store.
  advice: >-
    Look at where the store is: `bdops zk check` or `bdops hdfs check`. If that is well and it is always one
    application, that is too large for a znode: kill it. Do not format the store.
# A client writes these two every two seconds while it waits.
- id: yarn.still_new_saving
  contains: [is still in NEW_SAVING]
  min_count: 15
  meaning: A submission waits for the ResourceManager's state store.
  advice: >-
    Look at where the store is: `bdops zk check` or `bdops hdfs check`. The log of the active ResourceManager tells
    whether it is slow or fenced. Do not submit it again, and do not format the store.
- id: yarn.still_new
  contains: [is still in NEW]
  pattern: is still in NEW\b
  min_count: 15
  meaning: The ResourceManager has not begun with a submission.
  advice: >-
    With Kerberos it first renews the application's tokens: see that it reaches each NameNode and KMS that they are of.
    Else its events pile up. `jstack PID` on the active ResourceManager shows which.
- id: yarn.event_queue
  contains: [event-queue is]
  pattern: Size of [^\n]{0,60}event-queue is \d{5,}
  min_count: 3
  meaning: Its events come faster than it handles them.
  advice: >-
    `jstack PID` shows what its event dispatcher waits for: the state store, a timeline server, DNS, or a lock of the
    scheduler. Restart no NodeManagers meanwhile: each adds more.
- id: yarn.node_master_sent_no_heartbeat
  contains: [Timed out after]
  pattern: Expired:(?!container_)\S+ Timed out after \d+ secs
  meaning: A node or a master has sent no heartbeat for minutes.
  advice: >-
    Read the log of the one that is named, from ten minutes before: it ended, stood still, or lost the network. If many
    expire at once, it is this ResourceManager that stood still or was cut off.
- id: yarn.container_expired_since_unused
  contains: [Timed out after, Container expired since it was unused]
  pattern: Expired:container_\S+ Timed out after|Container expired since it was unused
  min_count: 3
  meaning: Containers were given out, and not started in time.
  advice: >-
    Their master did not start them within ten minutes: it is overloaded, or does not reach the NodeManagers' port. Read
    its log. For a master's own container, read that of the NodeManager.
- id: yarn.renewing_token
  contains: [Exception renewing token]
  pattern: Exception renewing token{DEEPEST}
  meaning: An application's token could not be renewed any more.
  advice: >-
    That application fails when the token ends, and its logs are not collected. One that runs for over 7 days needs a
    keytab. Else see that the ResourceManager reaches the service of the token, and is its renewer.
- id: yarn.disk_failed
  contains: [Disk(s) failed]
  resolved_by: Disk(s) turned good
  meaning: Some of its local or log folders are full or have failed.
  advice: >-
    Look at the disks that the line names with `df -h` and `dmesg -T`, and at the folders' owner. It starts no container
    there, and takes them back by itself once they are good.
- id: yarn.error_opening_leveldb_file
  contains: [error opening leveldb file, error opening rocksdb file]
  meaning: Spark's shuffle service cannot open its store.
  advice: >-
    Look at the disk and the owner of that path, then `bdops yarn restart NODE`. With recovery on the store is in
    yarn.nodemanager.recovery.dir; older Sparks take the first of the local folders, also a failed one.
- id: yarn.cannot_create_writer_app
  contains: [Cannot create writer for app, Error occurred while aggregating the log, Couldn't upload logs for]
  pattern: (?:Cannot create writer for app|Error occurred while aggregating the log|Couldn't upload logs for){DEEPEST}
  meaning: It could not copy an application's logs to HDFS.
  advice: >-
    `yarn logs` will lack them: look in yarn.nodemanager.log-dirs soon. For a token that has ended, set
    yarn.resourcemanager.proxy-user-privileges.enabled. Else look at the rights of remote-app-log-dir, and at HDFS.
- id: yarn.client_timeline_server_failed_before
  contains: [Error when publishing entity]
  pattern: Error when publishing entity{THROWN}NullPointerException
  meaning: Its client for the timeline server failed before it sent an event.
  advice: >-
    While it recovers applications this is a bug of Hadoop 2.9 (YARN-6827), and the timeline server is not at fault.
    Upgrade; until then yarn.timeline-service.enabled=false on the ResourceManagers avoids it, and they send no events.
- id: yarn.timeline_server_refuses_events
  contains: [Error when publishing entity]
  pattern: Error when publishing entity[^\n]*server side error code
  meaning: The timeline server refuses its events.
  advice: >-
    The timeline server runs, and refuses them. Its log at that time says why: look at its store, and at the rights to
    the event's domain.
- id: yarn.failed_connect_timeline_server
  contains: [Failed to connect to timeline server, Error when publishing entity]
  meaning: It cannot send events to the timeline server.
  advice: >-
    Start the timeline server, or set yarn.timeline-service.enabled to false. Meanwhile the events fill a
    ResourceManager's heap, and clients may fail to submit.
- id: yarn.base_timeline_service
  contains: [.timelineservice.]
  pattern: Call exception, tries=[^\n]*(?:row|table) '\w+\.timelineservice\.
  min_count: 3
  meaning: The HBase of the timeline service does not answer.
  advice: >-
    Applications end late while their events wait. See that this HBase runs, at the address that ZooKeeper has for it.
    Or set yarn.timeline-service.enabled to false: no history is kept then.
- id: yarn.contained_known_label_collections
  contains: [contained by known label collections, Node-label-based scheduling is disabled]
  meaning: A label is not known to the ResourceManager.
  advice: >-
    It needs yarn.node-labels.enabled, and `yarn rmadmin -addToClusterNodeLabels LABEL` before a node gets it. Labels
    are lost at a failover unless yarn.node-labels.fs-store.root-dir is shared.
- id: yarn.manual_failover_resource_manager_disallowed
  contains: [Manual failover for this ResourceManager is disallowed, Refusing to manually manage HA state]
  meaning: A change by hand was refused, as failover is automatic.
  advice: >-
    Restart the active one instead: `bdops yarn restart`. After --forcemanual it may keep the lock, and then none is
    active.
- id: yarn.client_looks_resource_manager_own
  contains: ['0.0.0.0:8032', '0.0.0.0:8030']
  pattern: 'Retrying connect to server: \S*0\.0\.0\.0:803[02]'
  meaning: A client looks for the ResourceManager on its own host.
  advice: >-
    It has no yarn-site.xml with yarn.resourcemanager.hostname: look at HADOOP_CONF_DIR. With port 8030 it is a master,
    which reads that of its node. If the ResourceManager belongs on this host, start it.
- id: yarn.failover_attempts
  contains: [failover attempts]
  pattern: Application(?:Client|Master)ProtocolPBClientImpl[^\n]* after \d{2,} failover attempts
  meaning: A client finds no active ResourceManager.
  advice: >-
    `bdops yarn status` shows whether one is active. If so, the client has other addresses in its yarn-site.xml, or does
    not reach them.
- id: yarn.initial_job_not_accepted_any_resources
  contains: [Initial job has not accepted any resources]
  min_count: 3
  meaning: An application gets no containers.
  advice: >-
    `bdops yarn check -v` names the limit that holds it. If it gets containers and they end at once, `yarn logs
    -applicationId ID` says why: often they do not reach the driver.
- id: yarn.does_not_exist_rm
  contains: [doesn't exist in RM, doesn't exist in ApplicationMasterService cache]
  min_count: 3
  meaning: The ResourceManager does not know an application.
  advice: >-
    It was restarted without recovery, or has forgotten one that ended
    (yarn.resourcemanager.max-completed-applications). A master is told so too after it has timed out. Look for the id
    in the ResourceManager's log.
- id: yarn.failed_setup_application_log_directory
  contains: [Failed to setup application log directory]
  meaning: It cannot keep an application's logs in HDFS.
  advice: >-
    `yarn logs` will find nothing. yarn.nodemanager.remote-app-log-dir needs the mode 1777, and each user's folder in it
    must be that user's. Else see `bdops hdfs check`.

jobs:
- id: yarn.token_expired_current_time
  contains: [This token is expired. current time is]
  meaning: A container's token had expired before its start.
  advice: >-
    Compare the hosts' clocks. If they agree, the start came too late: lost nodes hold up the threads that launch
    masters. Raise yarn.resourcemanager.amlauncher.thread-count.
- id: yarn.no_abstract_file_system_scheme
  contains: [No AbstractFileSystem for scheme, No AbstractFileSystem configured for scheme]
  meaning: Hadoop has no class for the scheme of a path, as YARN needs it for logs and an application's files.
  advice: >-
    Set fs.AbstractFileSystem.SCHEME.impl on nodes and clients: fs.SCHEME.impl is not enough. Or use hdfs or s3a in that
    path, often yarn.nodemanager.remote-app-log-dir.
- include: hdfs_client.unknown_scheme
- id: yarn.db_io_error
  contains: ['DBException: IO error']
  pattern: 'DBException: IO error: \S*yarn-nm-state/(?!LOCK)'
  meaning: A NodeManager cannot write to its recovery folder.
  advice: >-
    That node starts no container. Is the disk of yarn.nodemanager.recovery.dir full, or were files deleted there? Mend
    that, then `bdops yarn restart NODE`.
- id: yarn.failed_renew_token
  contains: [Failed to renew token]
  meaning: The ResourceManager could not renew an application's token.
  advice: >-
    It must reach the service that the token names, and be the token's renewer. A client that runs for long must fetch
    new tokens for each application.
- id: yarn.aux_service
  contains: ['The auxService:']
  meaning: A node lacks an auxiliary service.
  advice: Add the service that is named to yarn.nodemanager.aux-services on all nodes, then `bdops yarn restart`.
- id: yarn.not_found
  contains: [not found]
  pattern: '(?<!Exception: )User \S+ not found'
  meaning: The host does not know an application's user.
  advice: Each user must exist on each node. Try `id USER` there, and look at sssd.
- id: yarn.requested_user
  contains: [Requested user]
  pattern: Requested user \S+ is (?:banned|not \w+listed)
  meaning: container-executor refuses an application's user.
  advice: >-
    Submit it as an ordinary user. container-executor.cfg has the rules (banned.users, min.user.id,
    allowed.system.users).
# Older versions of Spark have one sentence for both limits: only the numbers after it tell which.
- id: yarn.exit_code_103
  contains: [memory limit, 'exitCode: -103', 'Exit status: -103', 'Exit code:-103']
  pattern:
  - is running (?:\S+ )?beyond (?:the )?(?:virtual|'VIRTUAL') memory limit
  - killed by YARN for exceeding (?:virtual memory limits|memory limits\. +[\d.]+ \w+ of [\d.]+ \w+ virtual)
  - '{ENDED_WITH}-103\b(?![\s\S]*memory limit)'
  meaning: A container was killed for its virtual memory.
  advice: >-
    That is no memory in use, and Java reserves much of it. Set yarn.nodemanager.vmem-check-enabled to false, or raise
    yarn.nodemanager.vmem-pmem-ratio, then `bdops yarn restart`.
- id: yarn.exit_code_104
  contains: [memory limit, 'exitCode: -104', 'Exit status: -104', 'Exit code:-104']
  pattern:
  - is running (?:\S+ )?beyond (?:the )?(?!virtual|'VIRTUAL')\S+ memory limit
  - killed by YARN for exceeding (?:physical )?memory limits(?!\. +[\d.]+ \w+ of [\d.]+ \w+ virtual)
  - '{ENDED_WITH}-104\b(?![\s\S]*memory limit)'
  meaning: A container was killed for using more memory than it asked for.
  advice: >-
    The application must ask for more, and leave more beside its heap. Spark: spark.executor.memoryOverhead, for a
    master spark.driver.memoryOverhead. MapReduce: mapreduce.map.memory.mb, .reduce.memory.mb,
    yarn.app.mapreduce.am.resource.mb. Tez: tez.am.resource.memory.mb, hive.tez.container.size.
- id: yarn.application_killed_recovery
  contains: [Application killed on recovery]
  meaning: An application's queue was gone when the ResourceManager recovered it.
  advice: >-
    Submit it again, to a queue that there is. Keep capacity-scheduler.xml the same on all ResourceManagers, and let a
    queue run empty before it is removed.
- id: yarn.rejected_placement_rules
  contains:
  - rejected by placement rules
  - queue placement policy
  - Error assigning app to queue
  - Failed to place application
  - Could not auto-create
  - Could not auto create
  - No groups found for user
  pattern:
  - rejected by (?:placement rules|queue placement policy)|Unable to match app \S+ to a queue placement policy
  - 'Error assigning app to queue|Failed to place application|Could not auto.create|reason: No groups found for user'
  meaning: No rule gives an application a queue.
  advice: >-
    Look at the rules (yarn.scheduler.capacity.queue-mappings; fair scheduler: queuePlacementPolicy), and at `id USER`
    on the ResourceManager's host. A queue that YARN is to make needs a parent that allows that.
- id: yarn.because_zero_amount_resource
  contains: [because it has zero amount of resource, has 0 amount of resource]
  meaning: An application's queue has none of a resource that it asks for.
  advice: Give that queue's maxResources some of each resource that the line names, or submit to another queue.
- id: yarn.unknown_queue
  contains: [to unknown queue, to non-leaf queue, to ambiguous queue, is not a leaf queue]
  meaning: An application names a queue that takes none.
  advice: >-
    `bdops yarn queues` shows the queues. Submit to one that has none below it, or mend the rules that map users to
    queues. Where two have one name, give the whole path.
- id: yarn.submitted_reservation
  contains: [submitted to a reservation]
  meaning: An application names a reservation that it cannot use.
  advice: Submit it while its reservation runs, and to the queue of that. Else leave the reservation's id out.
- id: yarn.stopped_cannot_accept_submission
  contains: [is STOPPED. Cannot accept submission]
  meaning: A queue is stopped.
  advice: >-
    If that is not meant, set yarn.scheduler.capacity.QUEUE.state to RUNNING, also for the queues above it. Then `yarn
    rmadmin -refreshQueues`.
- id: yarn.cannot_accept_submission_application
  contains: [cannot accept submission of application]
  meaning: A queue has as many applications as it may.
  advice: >-
    Those that wait count too: `bdops yarn apps --waiting` shows why they do. Stop who submits too many, or raise
    yarn.scheduler.capacity.QUEUE.maximum-applications.
- id: yarn.cannot_submit_applications_queue
  contains: [cannot submit applications to queue, does not have permission to submit]
  meaning: A user may not submit to a queue.
  advice: >-
    Use another queue, or add the user to its acl_submit_applications (fair scheduler: aclSubmitApps). Then `yarn
    rmadmin -refreshQueues`.
- id: yarn.invalid_resource_request
  contains:
  - InvalidResourceRequestException
  - is above the max threshold
  - capability required is more than the supported max container
  meaning: An application asks for a container that YARN cannot give.
  advice: >-
    Ask for less, or raise yarn.scheduler.maximum-allocation-mb or -vcores. No container can be larger than the largest
    node (yarn.nodemanager.resource.memory-mb), and a queue may have a lower maximum. If a label is named, the queue may
    not use it.
- id: yarn.application_own_heap_full
  contains: [java.lang.OutOfMemoryError]
  pattern: 'java\.lang\.OutOfMemoryError: (?:Java heap space|GC overhead limit exceeded|Requested array size)'
  meaning: An application's own heap was full.
  advice: >-
    It needs a larger heap, or less data in one place. `yarn logs -applicationId ID` shows which container it was:
    spark.driver.memory, spark.executor.memory, mapreduce.*.java.opts.
- id: yarn.node_could_not_run_container
  contains: [Docker, docker]
  pattern:
  - Unable to find image '[^\n]*(?:denied|not found|[Ee]rror)
  - 'image: \S+ is not trusted'
  - Invalid docker (?:\w+ )?mount
  - Cannot connect to the Docker daemon
  - DOCKER_IMAGE not set
  - 'Feature disabled: docker'
  meaning: A node could not run a container in Docker.
  advice: >-
    Try `docker pull IMAGE` on that node. The part [docker] of container-executor.cfg must be enabled, and must allow
    the registry, the network and each mount. What you allow holds for all users. A mount of docker.sock, `/` or a
    writable /etc gives root on the node.
- id: yarn.resource_handler_chain_pre_start_failed
  contains: [ResourceHandlerChain.preStart() failed, Failed to create cgroup at, Unable to write to /sys/fs/cgroup]
  meaning: A node could not put a container into its cgroup.
  advice: >-
    The NodeManager's user must own the cgroup of yarn.nodemanager.linux-container-executor.cgroups.hierarchy. systemd
    or a reboot may have removed it: make it anew, then `bdops yarn restart NODE`.
- id: yarn.exit_code_101
  contains: ['exitCode: -101', 'Exit status: -101', 'Exit code:-101']
  pattern: '{ENDED_WITH}-101\b'
  meaning: A container was started on a node whose disks are bad.
  advice: '`bdops yarn nodes` shows what that node says of its folders. Make room there, or mend the disk.'
- id: yarn.exit_code_154
  contains: ['exitCode: 154', exit code 154, Unable to recover container, while waiting for exit code from]
  meaning: A container was lost in the restart of its NodeManager.
  advice: >-
    The NodeManager came back, and the process was gone without an exit code. Was the host rebooted? If not, its service
    manager kills containers too: systemd needs KillMode=process.
- id: yarn.allocated_previous_rm
  contains: [allocated by a previous RM, No NMToken sent for, NodeManager is in the process of shutting down]
  meaning: A container was given out before a restart of a server.
  advice: >-
    That passes, and its master asks for a new one. If applications fail of it, turn recovery on for the
    ResourceManagers and the nodes (YARN_RECOVERY_OFF), and give them more attempts.
- id: yarn.fetch_failed
  contains: [FetchFailedException, Exceeded MAX_FAILED_UNIQUE_FETCHES, Too many fetch failures, Too Many fetch failures]
  meaning: A task could not fetch the output of others.
  advice: >-
    Look at the node that it fetched from: its NodeManager may have been restarted, drained or short of heap, or the
    executor there was killed. Else try its shuffle port (13562, Spark: 7337) from another node.
- id: yarn.failed_connect_driver
  contains: [Failed to connect to driver]
  meaning: Spark's master does not reach its driver.
  advice: >-
    In client mode the nodes must reach the host that submitted it: look at spark.driver.host, spark.driver.port and the
    firewall there. Or use --deploy-mode cluster.
- id: yarn.spark_context_did_not_initialize_after
  contains: [SparkContext did not initialize after, 'Futures timed out after [100000 milli']
  meaning: Spark's driver did not begin in time.
  advice: >-
    Its code must make the SparkSession first, within spark.yarn.am.waitTime, and must not set the master to `local`.
- id: yarn.cannot_run_program
  contains: [Cannot run program ", No module named]
  pattern: 'Cannot run program "[^"]*python[^"]*"|(?:ModuleNotFoundError|ImportError): No module named'
  meaning: A container does not find Python or one of its modules.
  advice: >-
    The Python that PYSPARK_PYTHON names must be on every node, with the same modules. Or ship an environment with
    --archives, and name its Python in spark.yarn.appMasterEnv.PYSPARK_PYTHON.
- id: yarn.bad_substitution
  contains: [bad substitution]
  meaning: A container's start script has a variable that its shell cannot fill in.
  advice: >-
    Mostly ${hdp.version} or the like is left in a class path of mapred-site.xml. Give its value with -D in the Java
    options of the master, or write it out there.
- include: hdfs_client.impersonation_denied
  advice: >-
    Set hadoop.proxyuser.USER.hosts and .groups in core-site.xml, then run -refreshSuperUserGroupsConfiguration with
    both `yarn rmadmin` and `hdfs dfsadmin`. Give that right only to a trusted service, which can then act as all these
    users. Name them and the hosts, not `*`.
- id: yarn.container_released_lost_node
  contains: [Container released on a *lost* node]
  meaning: A container was on a node that was lost.
  advice: >-
    `bdops yarn nodes` shows which are lost or unhealthy: full disks do this too. Keep masters off hosts that may be
    taken away, such as spot instances.
- id: yarn.exit_code_137
  contains: [Exit code is 137, 'exitCode: 137']
  pattern: 'Exit code is 137|exitCode: 137\b(?![\s\S]*Exit code is 137)'
  meaning: A container was killed from outside YARN.
  advice: >-
    `dmesg -T` on the node tells whether the kernel did it, for lack of memory. Then let the application ask for more,
    or lower yarn.nodemanager.resource.memory-mb. If not, its JVM ended itself at a full heap, or it did not stop when
    told to.
- id: yarn.application_master_attempt
  contains: [ApplicationMaster for attempt]
  pattern: ApplicationMaster for attempt \S+ timed out
  meaning: A master stopped reporting to the ResourceManager.
  advice: >-
    It sent no heartbeat for yarn.am.liveness-monitor.expiry-interval-ms. Read its log: it hung at its start, had too
    little heap, or did not reach the scheduler's port.
- id: yarn.changed_src_filesystem
  contains: [changed on src filesystem]
  meaning: A file of an application was replaced after it was submitted.
  advice: >-
    Submit it again. Give each version of a file a new name, and keep the files in HDFS: copies on the nodes' own disks
    differ in their times.
- id: yarn.spark_staging
  contains: [/.sparkStaging/, /.staging/]
  pattern: 'FileNotFoundException: File [^\n]{0,300}/\.(?:sparkS|s)taging/'
  meaning: The files that an application was submitted with are gone.
  advice: >-
    Read the log of its first attempt: a master that fails may delete them. If the path begins with `file:`, the client
    lacks fs.defaultFS.
- id: yarn.failed_file
  contains: ['failed: File file:/']
  pattern: '\} failed: File file:/\S+ does not exist'
  meaning: An application's file is sought on the node's own disk, and is not there.
  advice: >-
    A path with `file:` must be on every node. Mostly the client lacks fs.defaultFS, and kept the file on its own host:
    give it the cluster's core-site.xml (HADOOP_CONF_DIR), and submit again.
- id: yarn.permission_mismatch
  contains: [Permission mismatch for, Error checking file stats for]
  meaning: A local folder of a node is missing, or is not the NodeManager's.
  advice: >-
    Each of yarn.nodemanager.local-dirs must be there and belong to the NodeManager's user, with mode 755: `ls -ldn
    PATH` on the node shows it. Change that folder alone, without -R: those below `usercache` belong to their users.
- id: yarn.user_folder_node_wrong_owner
  contains: [/usercache/]
  pattern:
  - Can't create directory \S+/usercache/\S+ - Permission denied
  - Path \S+/usercache/\S+ has permission \d+ but needs permission
  meaning: A user's folder on a node has the wrong owner or mode.
  advice: >-
    `namei -l PATH` on the node shows which folder has the wrong owner, group or mode. After a change to Kerberos or of
    user ids: `bdops yarn stop NODE`, empty each `usercache`, and start it.
- id: yarn.no_space_available_any_local_directories
  contains:
  - No space available in any of the local directories
  - Could not find any valid local directory for
  - No space left on device
  pattern:
  - No space available in any of the local directories
  - Could not find any valid local directory for
  - 'exitCode: -1000\b[^\n]*No space left on device'
  meaning: A node has no room for an application's files.
  advice: >-
    Make room in yarn.nodemanager.local-dirs, and see that they can be written. The shuffle of one large application may
    fill them.
- id: yarn.main_class_mr_app_master
  contains: [main class org.apache.hadoop.mapreduce.v2.app.MRAppMaster]
  meaning: Containers do not find MapReduce.
  advice: >-
    Set HADOOP_MAPRED_HOME in yarn.app.mapreduce.am.env, mapreduce.map.env and mapreduce.reduce.env of the client's
    mapred-site.xml.
- id: yarn.bin_no_such_file_directory
  contains: ['/bin/java: No such file or directory']
  meaning: Containers do not find Java.
  advice: >-
    Set JAVA_HOME in hadoop-env.sh of the nodes, then `bdops yarn restart`. An update of Java may have removed the
    folder that the NodeManagers started with.
- include: jvm.wrong_java_version
  advice: Put a newer Java on all nodes and set JAVA_HOME in the application's environment, or build it for theirs.
- id: yarn.error_loading_shared_libraries
  contains: [error while loading shared libraries, version `GLIBC, version `CXXABI]
  pattern: error while loading shared libraries|version `(?:GLIBC|GLIBCXX|CXXABI)_[\d.]+' not found
  meaning: A container's program lacks a native library, or needs a newer one.
  advice: >-
    `ldd PROGRAM` on that node shows what is missing. Install it on all nodes, or ship it and set LD_LIBRARY_PATH in the
    application's environment. If a version is not found, build the program on the nodes' system.
- id: yarn.exit_code_127
  contains: ['exitCode: 127', Exit code is 127, 'Exit code: 127', non-zero exit code 127, ' is : 127']
  pattern: '(?:exitCode: |Exit code(?: is|:) |non-zero exit code |Exit code from container \S+ is : )127\b'
  meaning: A container did not find its command.
  advice: >-
    127 means that a command was not found, mostly Java. Is the JAVA_HOME that the application or hadoop-env.sh sets on
    every node? `yarn logs -applicationId ID` names the command.
- id: yarn.exit_code_126
  contains: ['exitCode: 126', Exit code is 126, 'Exit code: 126', non-zero exit code 126, ' is : 126']
  pattern: '(?:exitCode: |Exit code(?: is|:) |non-zero exit code |Exit code from container \S+ is : )126\b'
  meaning: A container could not run its command.
  advice: >-
    126 means that a command may not be run. Look at its rights, and for `noexec` on the disks of
    yarn.nodemanager.local-dirs. `yarn logs -applicationId ID` names the command.
- id: yarn.exit_code_134
  contains:
  - 'exitCode: 134'
  - Exit code is 134
  - 'Exit code: 134'
  - non-zero exit code 134
  - ' is : 134'
  - 'exitCode: 139'
  - Exit code is 139
  - 'Exit code: 139'
  - non-zero exit code 139
  - ' is : 139'
  pattern: '(?:exitCode: |Exit code(?: is|:) |non-zero exit code |Exit code from container \S+ is : )(?:134|139)\b'
  meaning: The process of a container crashed.
  advice: >-
    Its JVM or a native library crashed. `yarn logs -applicationId ID` has the head of the hs_err file, which names the
    library, or a lack of memory.
- id: yarn.initialization_failed_exit_code
  contains: [initialization failed (exitCode=, 'startLocalizer is :']
  meaning: A node could not prepare the folders of an application.
  advice: >-
    On that node: is container-executor there, with mode 6050 and its .cfg? Can yarn.nodemanager.local-dirs be written,
    and does the user exist? The NodeManager's log says which.
- id: yarn.delegation_token
  contains: [DELEGATION_TOKEN]
  pattern: DELEGATION_TOKEN.*(?:can't be found in cache|(?:is|has) expired)
  meaning: An application's Hadoop token has ended.
  advice: >-
    Tokens end, by default within 7 days. Submit an application that runs longer with a keytab (Spark: --principal and
    --keytab).
- id: yarn.invalid_amrm_token
  contains: [Invalid AMRMToken from]
  meaning: A master's token for the ResourceManager has a key that is no longer valid.
  advice: >-
    The key changes daily, and a master must take up the new token. Hadoop's client up to 2.6.0 may not (YARN-3103):
    update the application's Hadoop jars. After a restart of the ResourceManager, see that its recovery is on.
# A master that is killed may call once more before it ends.
- id: yarn.not_found_amrm_token_secret_manager
  contains: [not found in AMRMTokenSecretManager]
  min_count: 10
  meaning: A master still calls the ResourceManager, which no longer knows its attempt.
  advice: >-
    YARN has given up that attempt: it was killed, its node was lost, or the ResourceManager was restarted without
    recovery. Search the ResourceManager's log for the attempt's id.
- include: hdfs_client.permission_denied
  advice: >-
    Give the user that is named the right in HDFS. Each who submits needs a folder of their own in /user. For a new
    folder, make that one: do not open its parent.
- include: hdfs_client.unavailable
  also_contains: [QuotaExceededException, could only be written to]
- include: kerberos.no_ticket
  also_contains: ['Client cannot authenticate via:[TOKEN, KERBEROS]', can be issued only with kerberos]
  advice: >-
    A client needs `kinit`. Containers have only the tokens that they were submitted with: have the client fetch one for
    that service, or submit with a keytab (Spark: --principal and --keytab).
- id: yarn.logging_beyond_container
  contains: [is logging beyond the container, 'exitCode: -109', 'Exit status: -109', 'Exit code:-109']
  pattern:
  - is logging beyond the container
  - '{ENDED_WITH}-109\b(?![\s\S]*is logging beyond)'
  meaning: A container was killed for the size of its logs.
  advice: Let the application log less or roll its logs, or raise the limits of yarn.nodemanager.container-log-monitor.
- include: jvm.invalid_option
  also_contains: [Could not create the Java Virtual Machine, during initialization of VM]
  advice: >-
    Mend the Java options of the application, or the defaults of its client. After an update of Java, those of old
    garbage collectors are refused. -Xms and -Xmx must fit the node.
- include: jvm.main_class_missing
  advice: >-
    Look at yarn.application.classpath of the client, and at the archive of its framework (tez.lib.uris,
    spark.yarn.archive). The paths must be right on every node.
- id: yarn.no_such_method_error
  contains: [java.lang.NoSuchMethodError]
  meaning: An application has two versions of a library.
  advice: >-
    The class that is named is there in other versions than it was built with, often one of Hadoop's jars. Build it for
    this cluster, or shade that library.
- id: yarn.does_not_export
  contains: [InaccessibleObjectException, does not export]
  pattern: InaccessibleObjectException|IllegalAccessError[^\n]*does not export
  meaning: Java keeps an application from its own classes.
  advice: >-
    It runs on Java 17 or newer, and was made for an older one. Add --add-opens for the package that is named to the
    Java options of its master and its tasks, or set its JAVA_HOME to an older Java.
- id: yarn.no_class_def_found_error
  contains: [NoClassDefFoundError, ClassNotFoundException]
  pattern: '(?:User class threw|exitCode: |Exception in thread "main")[^\n]*(?:NoClassDefFoundError|ClassNotFoundException)'
  meaning: An application lacks a class.
  advice: >-
    Ship the jar with that class with the application. If it is one of Hadoop's, look at yarn.application.classpath and
    at the archive of its framework. After "Could not initialize class", the first error in its log is the cause.
- id: yarn.attempt_id
  contains: ['AttemptID:']
  pattern: 'AttemptID:\S+ (?:task timeout set: \S+, taskTimedOut: true|Timed out after)'
  meaning: A task of MapReduce has reported no progress for too long.
  advice: >-
    The stdout of that task has a thread dump that shows where it stood: `yarn logs -applicationId ID`. If one record
    may take that long, let the code report progress, or raise mapreduce.task.timeout.
# These say the least, so they come last.
- id: yarn.error_launching_appattempt
  contains: [Error launching appattempt]
  is_wrapper: true
  meaning: The ResourceManager could not launch a master on its node.
  advice: >-
    The master never started, and has no log. Does the ResourceManager resolve that node's name, and reach the port of
    yarn.nodemanager.address? Then read the NodeManager's log.
- id: yarn.max_number_executor_failures
  contains: [Max number of executor failures]
  meaning: Too many executors of Spark have failed.
  advice: >-
    That is not the cause. `yarn logs -applicationId ID` says why the first executors ended: mostly their memory, or one
    bad node.
- id: yarn.container_preempted_scheduler
  contains: [Container preempted by scheduler, 'exitCode: -102', 'Exit status: -102', 'Exit code:-102']
  pattern:
  - Container preempted by scheduler
  - '{ENDED_WITH}-102\b(?![^\n]*Container preempted)'
  meaning: A container had to give way to another queue.
  advice: >-
    Its queue used more than its share: `bdops yarn queues`. Raise that share, or set `disable_preemption` for a queue
    whose work must not be interrupted.
- id: yarn.exceeded_lifetime_period
  contains: [has exceeded the lifetime period]
  meaning: An application ran longer than it may.
  advice: >-
    Look at `default-application-lifetime` and `maximum-application-lifetime` of its queue. A stream needs a queue
    without them.
- id: yarn.invalid_label_resource_request
  contains: [Invalid label resource request, InvalidLabelResourceRequestException]
  meaning: An application asks for a label that it cannot have.
  advice: '`yarn cluster --list-node-labels` must have the label, and so must `accessible-node-labels` of the queue.'
- include: dns.unknown_host
- id: yarn.exit_code_1000
  contains: ['exitCode: -1000', Failed to download resource]
  pattern: 'exitCode: -1000\b|Failed to download resource'
  is_wrapper: true
  meaning: A node could not fetch the files of a container.
  advice: >-
    The container never ran, and has no log. Is the file that is named there, and may its user read it? `yarn
    application -status ID` and the NodeManager's log have the whole error.
- id: yarn.exit_code_143
  contains: ['exitCode: 143']
  pattern: 'exitCode: 143\b'
  meaning: A master was told to stop.
  advice: >-
    143 follows SIGTERM, and is not the cause. `yarn logs -applicationId ID` shows whether its heap was full; the
    NodeManager's log, whether YARN stopped it.
- id: yarn.exit_code
  contains: ['exitCode: 13']
  pattern: 'exitCode: 13\b'
  is_wrapper: true
  meaning: A master ended with the exit code 13.
  advice: >-
    With Spark, 13 means that the driver made no SparkContext: it failed before, took too long, or its code sets the
    master `local`. `yarn logs -applicationId ID` says which.

slow:
- id: yarn.detected_pause_jvm_host_machine
  contains: [Detected pause in JVM or host machine]
  min_count: 3
  meaning: The process stood still.
  advice: >-
    If collections are named below that line, see how full its heap is (`bdops yarn status`, `jstat -gcutil PID`): give
    it more heap if it is full. If none is, the host swaps or is overloaded.

harmless:
- id: yarn.no_application_attempt
  contains: [No application Attempt for application]
  meaning: It was told of the end of an application that it has not run since its start.
  advice: No harm by itself, although it is logged as an error.

# The sections below attribute errors that no rule matches. See bdops/logs/subsystems.py.
subsystem_table:
  own: org\.apache\.(?:spark|hadoop\.(?:yarn|mapred|mapreduce))\.
  helpers: org\.apache\.hadoop\.(service|util|ipc|io|conf|fs(?!\.s3a|\.azure))\.|[\w$]*$
  others: (org|com|io|net|javax?|sun|jdk|scala)\.(?!apache\.(hadoop\.(?!hdfs|hive|hbase)|spark))
  logger: \b(?:FATAL|ERROR|WARN|INFO) +(?:\[[^]]*\] +)?([\w.$]+)(?::| \(| - )
  ports:
    8030: a ResourceManager's port for masters
    8031: a ResourceManager's port for nodes
    8032: a ResourceManager's port for clients
  setting: (?<![\w./-])(?:yarn|mapreduce|spark|tez|hadoop|fs|dfs)\.[a-z][\w-]*(?:\.[a-z][\w-]*)+\b(?![.:/]\w)
  settings:
    yarn\.scheduler\.capacity\.: It is set in capacity-scheduler.xml of the ResourceManagers.
    yarn\.nodemanager\.: It is set in yarn-site.xml of that node.
    yarn\.app\.mapreduce\.: It is set in the job (-D), or mapred-site.xml of its client.
    yarn\.: It is set in yarn-site.xml.
    mapreduce\.: It is set in the job (-D), or mapred-site.xml of its client.
    spark\.: It is set in the application (--conf), or spark-defaults.conf of its client.
    tez\.: It is set in the session, or tez-site.xml of its client.
    dfs\.: It is set in hdfs-site.xml of the process that says so.
    .: It is set in core-site.xml of the process that says so.
  defaults:
    outer: true

subsystems:
- id: yarn.subsystem.state_machine_got_event_too
  pattern: InvalidStateTransiti?onException
  name: a state machine that got an event too late or twice
  advice: >-
    Mostly a kill or a restart has crossed other work, and no harm is done. If that application or container hangs now,
    its owner may kill it, and its work is lost. Search Hadoop's tracker for the event and the state.
- id: yarn.subsystem.resource_manager_state_store
  pattern: persisted RM|state store operation|(?:[Ss]toring|[Rr]emoving) (?:RM|master key)
  frames: RMStateStore|resourcemanager\.recovery\.|FromStateStore
  name: the ResourceManager's state store
  advice: >-
    yarn.resourcemanager.store.class says where it is: run `bdops zk check` or `bdops hdfs check`, and look at the owner
    and the rights of its path. Do not format the store: that ends all applications.
- id: yarn.subsystem.election_active_resource_manager
  pattern: HealthCheckFailedException
  frames: Elector|HAUtil|\.ha\.|transitionTo(?:Active|Standby)
  name: the election of the active ResourceManager
  advice: >-
    `bdops yarn status` shows who is active. Run `bdops zk check`, and compare yarn.resourcemanager.ha.* and
    hadoop.zk.address on all ResourceManagers. Each cluster needs a yarn.resourcemanager.cluster-id of its own.
- id: yarn.subsystem.rules_put_applications_into_queues
  frames: resourcemanager\.placement\.|Placement(?:Rule|Manager|Policy)|MappingRule|QueueMapping
  name: the rules that put applications into queues
  advice: >-
    Hold yarn.scheduler.capacity.queue-mappings (fair scheduler: queuePlacementPolicy) against `bdops yarn queues`, and
    against `id USER` on the ResourceManager's host.
- id: yarn.subsystem.changes_queues_made_api
  frames: ConfigurationUpdateAssembler|MutableCSConf|Configuration[sS]tore
  name: the changes to queues that are made by API
  advice: >-
    With yarn.scheduler.configuration.store.class the queues are in that store, and capacity-scheduler.xml is not read
    again. Hold the change against what /ws/v1/cluster/scheduler-conf has.
- id: yarn.subsystem.constraints_where_containers_go
  frames: \.constraint\.|AllocationTags|PlacementConstraint
  name: the constraints on where containers go
  advice: >-
    Look at the constraints and tags that the application asks with, and at
    yarn.resourcemanager.placement-constraints.handler.
- id: yarn.subsystem.labels_attributes_nodes
  pattern: Node (?:Label|[Aa]ttribute)
  frames: nodelabels\.|Node(?:Label|Attribute|Descriptor)
  name: the labels and attributes of nodes
  advice: >-
    Hold what it names against `yarn cluster --list-node-labels` and `yarn nodeattributes -list`. They are kept in
    yarn.node-labels.fs-store.root-dir; a node tells its own by yarn.nodemanager.node-labels.provider.
- id: yarn.subsystem.kinds_resources
  pattern: ResourceNotFoundException
  frames: util\.resource\.|\bresource\.Resource|ResourceProfile
  name: the kinds of resources
  advice: >-
    A resource must be in resource-types.xml of all ResourceManagers, nodes and clients, by the same name and unit. Look
    also at how the queue or the request writes it.
- id: yarn.subsystem.resource_manager_service_masters
  pattern: Calling allocate on|Cannot release container|doesn't recognize AttemptId
  frames: ApplicationMasterService|AMSProcess|AllocatorAMService
  name: the ResourceManager's service for masters
  advice: >-
    It is about one application. Look for its attempt in the lines before: a master that was given up may still call,
    which does no harm. Else read what it asked for in its own log.
- id: yarn.subsystem.reservations
  frames: \.reservation\.
  name: reservations
  advice: Look at the reservation's time and size, and at `reservable` of its queue. Or submit without it.
- id: yarn.subsystem.fair_scheduler
  frames: \bfair\.|FairScheduler
  name: the fair scheduler
  advice: >-
    Look at the queue, limit or application that it names: `bdops yarn queues`, and the file of
    yarn.scheduler.fair.allocation.file on each ResourceManager. That is read again within seconds.
- id: yarn.subsystem.capacity_scheduler
  frames: \bcapacity\.|CapacityScheduler
  name: the capacity scheduler
  advice: >-
    Look at the queue that it names, and its parent: `bdops yarn queues`, and yarn.scheduler.capacity.QUEUE.* in
    capacity-scheduler.xml of each ResourceManager. After a change: `yarn rmadmin -refreshQueues`.
- id: yarn.subsystem.scheduler
  frames: resourcemanager\.scheduler\.(?!SchedulerUtils)
  name: the scheduler
  advice: Hold the queue or application that it names against `bdops yarn queues` and `bdops yarn apps`.
- id: yarn.subsystem.renewal_applications_tokens
  frames: DelegationTokenRenewer
  name: the renewal of applications' tokens
  advice: The ResourceManager must reach the service that the token names, know its name service, and be its renewer.
- id: yarn.subsystem.yarn_own_tokens_keys
  frames: yarn\.(?:\w+\.)*security\.|SecretManager|ContainerManagerImpl\.authorize
  name: YARN's own tokens and keys
  advice: >-
    Compare the clocks, and the name that the node has registered with against the one that is called. A token from
    before a restart without recovery is void: that application must start anew.
- id: yarn.subsystem.resource_manager_launch_master
  frames: amlauncher\.
  name: the ResourceManager's launch of a master
  advice: Try the node's name and the port of yarn.nodemanager.address from its host. Then read that NodeManager's log.
- id: yarn.subsystem.resource_manager_list_nodes
  frames: NodesListManager|HostsFileReader|ResourceTrackerService|\brmnode\.|DecommissioningNodes|RackResolver
  name: the ResourceManager's list of nodes
  advice: >-
    `bdops yarn nodes` shows how it has that node. Look at the files of yarn.resourcemanager.nodes.exclude-path and
    .include-path, at the script for racks, and at that NodeManager's log.
- id: yarn.subsystem.resource_manager_answer_client
  pattern: Failed to submit \S+ to YARN|submitted by user|App to be moved|ApplicationNotFoundException
  frames: ClientRMService|RMAppManager|RMServerUtils|SchedulerUtils|AdminService
  name: the ResourceManager's answer to a client
  advice: >-
    That one request failed. The audit line (RMAuditLogger) has who asked, and from where. Hold the request against
    `yarn application -status ID`, and its user against the queue's ACLs and yarn.admin.acl.
- id: yarn.subsystem.node_manager_recovery_store
  frames: NM\w*StateStore|nodemanager\.recovery\.
  name: the NodeManager's recovery store
  advice: >-
    Look at the disk and the owner of yarn.nodemanager.recovery.dir on that node, and ask whether another version wrote
    it. With an empty folder it starts, and forgets its containers.
- id: yarn.subsystem.node_manager_gpus_other_devices
  frames: resourceplugin\.|\bgpu\.|Gpu|Nvidia|Fpga
  name: the NodeManager's GPUs and other devices
  advice: >-
    On that node, try the vendor's tool (`nvidia-smi`) as the NodeManager's user. Look at
    yarn.nodemanager.resource-plugins.*, and at the device's part of container-executor.cfg.
- id: yarn.subsystem.node_manager_limits_network_traffic
  frames: TrafficControl|Network(?:PacketTagging|TagMapping)
  name: the NodeManager's limits on network traffic
  advice: >-
    Try `tc qdisc show` on that node. Look at yarn.nodemanager.resource.network.*, at feature.tc.enabled in
    container-executor.cfg, and at the rights of hadoop.tmp.dir.
- id: yarn.subsystem.node_manager_cgroups
  frames: C[Gg]roup|linux\.resources\.|ResourceHandlerChain
  name: the NodeManager's cgroups
  advice: >-
    On that node, hold `mount | grep cgroup` and the owner of its hierarchy against
    yarn.nodemanager.linux-container-executor.cgroups.*. Older Hadoop needs cgroups v1.
- id: yarn.subsystem.node_manager_runtime_docker_like
  frames: Docker|Runc|OCIContainer|DelegatingLinuxContainerRuntime
  name: the NodeManager's runtime for Docker and the like
  advice: >-
    Hold the application's YARN_CONTAINER_RUNTIME_* against yarn.nodemanager.runtime.linux.* and container-executor.cfg
    on that node. The lines before have the command, and what Docker said.
- id: yarn.subsystem.container_executor
  frames: LinuxContainerExecutor|\bprivileged\.|PrivilegedOperation
  name: container-executor
  advice: >-
    Its own words are in the NodeManager's log, beside the exit code. Run `container-executor --checksetup` on that node
    as the NodeManager's user, and look at container-executor.cfg and at `id USER`.
- id: yarn.subsystem.node_manager_folders
  pattern: configured (?:local|log) directories
  frames: DirectoryCollection|LocalDirsHandler|DeletionService|\bdeletion\.
  name: the NodeManager's folders
  advice: 'Look at yarn.nodemanager.local-dirs and .log-dirs there: `df -h`, `df -i`, `namei -l PATH`, `dmesg -T`.'
- id: yarn.subsystem.node_manager_fetching_container_files
  frames: \blocalizer\.|FSDownload
  name: the NodeManager's fetching of a container's files
  advice: >-
    Try the file as the application's user, and see whether it is a whole archive. A public one must be readable for
    all, with each folder above it. Else look at yarn.nodemanager.local-dirs on that node.
- id: yarn.subsystem.collection_containers_logs
  frames: logaggregation\.|LogAggregat|AggregatedLog|LogsCLI
  name: the collection of containers' logs
  advice: >-
    Applications run without it. Look at that application's files in yarn.nodemanager.remote-app-log-dir: their owner,
    mode and size. Nodes and readers need the same yarn.log-aggregation.file-formats.
- id: yarn.subsystem.auxiliary_service_node_manager
  frames: AuxServices|ShuffleHandler|YarnShuffleService|ExternalS?\w*Block(?:Handler|Resolver)
  name: an auxiliary service of the NodeManager
  advice: >-
    Look at yarn.nodemanager.aux-services on that node, and at the class, the jar's version and the port of each. A
    shuffle that misses files follows an application that ended, or a failed disk.
- id: yarn.subsystem.node_manager_check_health
  frames: NodeHealth
  name: the NodeManager's check of health
  advice: Run the script of yarn.nodemanager.health-checker.* on that node, as the NodeManager's user.
- id: yarn.subsystem.node_manager_reports_resource
  pattern: NodeStatusUpdater\.?$
  frames: NodeStatusUpdater
  name: the NodeManager's reports to the ResourceManager
  advice: >-
    `bdops yarn nodes` shows whether the node is back. The ResourceManager's log has its side at that time: after a
    restart or a failover each node registers anew, which does no harm.
- id: yarn.subsystem.node_manager_measuring_containers
  frames: ContainersMonitor|ProcfsBased|ResourceCalculatorP|NodeManagerHardwareUtils
  name: the NodeManager's measuring of containers
  advice: Look at yarn.nodemanager.resource.* on that node, and at whether its user can read /proc (`hidepid`).
- id: yarn.subsystem.node_manager_handling_containers
  frames: containermanager\.|ContainerExecutor|launcher\.ContainerLaunch
  name: the NodeManager's handling of containers
  advice: >-
    Follow the container's or application's id through the log of that NodeManager. If it began with a restart, ask
    whether the node's name or yarn.nodemanager.address has changed.
- id: yarn.subsystem.timeline_service
  frames: '[Tt]imeline|applicationhistoryservice'
  name: the timeline service
  advice: >-
    Try yarn.timeline-service.webapp.address from this host, and read that server's log. Applications run without it,
    with yarn.timeline-service.enabled=false.
- id: yarn.subsystem.yarn_web_pages_their_proxy
  frames: yarn\.(?:\w+\.)*(?:webapp|webproxy)\.|HttpServer2
  name: YARN's web pages and their proxy
  advice: Look at its webapp.address and yarn.http.policy, at ssl-server.xml, and at hadoop.http.authentication.*.
- id: yarn.subsystem.server_making_parts
  frames: (?:Resource|Node)Manager(?:\$\w+)?\.(?:create|validate|serviceInit)
  name: a server's making of its parts
  advice: Look for the class or value that it names in yarn-site.xml, and compare that file with a server that runs.
- id: yarn.subsystem.server_queue_events
  frames: (?:Async|Event)Dispatcher$
  name: a server's queue of events
  advice: 'If events pile up, `jstack PID` shows what its dispatcher waits for: a store, a timeline server or a lock.'
- id: yarn.subsystem.shuffle_map_reduce_job
  frames: task\.reduce\.|mapred\.IFile\$Reader
  name: the shuffle of a MapReduce job
  advice: >-
    The lines before name the node that it fetched from. If it is always one, read that NodeManager's log, look at its
    disks, and try its port 13562.
- id: yarn.subsystem.script_streaming
  frames: PipeMap|hadoop\.streaming\.
  name: a script of Hadoop Streaming
  advice: >-
    The script's own error is in the stderr of that task: `yarn logs -applicationId ID`. Try it by hand on a node, with
    some input.
- id: yarn.subsystem.output_job
  pattern: FileAlreadyExistsException
  frames: OutputCommitter|OutputFormat|\bapp\.commit\.
  name: the output of a job
  advice: >-
    Look at the output's path as the job's user. It must not be there before, and no other job may write to it. After a
    commit that failed it may be half written.
- id: yarn.subsystem.input_job
  pattern: InvalidInputException
  frames: InputFormat|RecordReader|SplitMetaInfo|createSplits
  name: the input of a job
  advice: >-
    Look at the input's path as the job's user: is it there, in that format, and in how many files? For very many,
    combine them or raise mapreduce.job.split.metainfo.maxsize.
- id: yarn.subsystem.counters_job
  frames: \bcounters\.
  name: the counters of a job
  advice: Let it make fewer, or raise mapreduce.job.counters.max on clients, nodes and the history server.
- id: yarn.subsystem.history_map_reduce_jobs
  frames: '[Jj]ob[Hh]istory|\.v2\.hs\.|ClientServiceDelegate'
  name: the history of MapReduce jobs
  advice: >-
    The job itself may have gone well. See that the history server runs at the client's mapreduce.jobhistory.address,
    and look at the rights of its intermediate-done-dir and done-dir.
- id: yarn.subsystem.client_submits_job
  frames:
  - JobSubmitter|JobResourceUploader|mapreduce\.Cluster\b|YARNRunner|TokenCache|YarnClientImpl
  - deploy\.yarn\.Client\.(?!run\b)|deploy\.SparkSubmitArguments
  name: the client that submits a job
  advice: >-
    Look at its arguments, its jars and its ticket, and at HADOOP_CONF_DIR on that host: it needs the cluster's
    core-site.xml, yarn-site.xml and mapred-site.xml.
- id: yarn.subsystem.master_map_reduce_job
  frames: \.v2\.app\.|MRAppMaster|LocalContainerLauncher
  name: the master of a MapReduce job
  advice: >-
    `yarn logs -applicationId ID` has its log, in the first container: begin at the first error. It needs the job's
    staging folder and the ResourceManager's port 8030.
- id: yarn.subsystem.task_map_reduce_job
  frames: YarnChild|mapred\.(?:Map|Reduce)?Task\b
  name: a task of a MapReduce job
  advice: >-
    If it lost its master, that one's log says why. Else compare its tries: on several nodes they point to the code or
    the data, on one to that node.
- id: yarn.subsystem.spark_client_which_only_sees
  frames: deploy\.yarn\.Client\.run\b|YarnClientSchedulerBackend
  name: Spark's client, which only sees that the application has ended
  advice: '`yarn application -status ID` has YARN''s reason, and `yarn logs -applicationId ID` the error of its master.'
- id: yarn.subsystem.spark_sending_code_executors
  frames: ClosureCleaner|SerializationDebugger
  name: Spark's sending of code to its executors
  advice: >-
    A function of the job uses an object that cannot be sent, such as a connection. The `Serialization stack` in the
    driver's log has the field: make that object inside the function.
- id: yarn.subsystem.spark_reading_query
  pattern: spark\.sql\.(?:\w+\.)*(?:Analysis|Parse)Exception
  name: Spark's reading of a query
  advice: >-
    Hold the tables, columns and paths that it names against what there is. In cluster mode the driver sees Hive's
    tables only with hive-site.xml, and no file of the client without --files.
- id: yarn.subsystem.spark_executors_yarn
  frames: YarnAllocator|YarnScheduler|ExecutorRunnable|CoarseGrainedExecutorBackend
  name: Spark's executors on YARN
  advice: >-
    `yarn logs -applicationId ID` has the last lines of the first executor that ended, and the log of its NodeManager
    whether YARN stopped it. Executors must reach the driver's host and port.

subsystem_leads:
- id: yarn.lead.person_client_ended_audit_lines
  pattern: killed by user|Kill job \S+ received from|Killed by user
  advice: >-
    A person or a client ended it. The audit lines of the ResourceManager (`Kill Application Request`) have the user and
    the address. Spark, Hive and Oozie also kill what they have given up on.
- id: yarn.lead.session_tez_got_no_work
  pattern: Session timed out
  advice: >-
    This session of Tez got no work for tez.session.am.dag.submit.timeout.secs, and ended itself. Its client opens a new
    one. If that had work for it, read the client's log.
- id: yarn.lead.python_program_failed_yarn_logs
  pattern: User application exited with|Traceback \(most recent
  advice: >-
    Its Python or R program failed. `yarn logs -applicationId ID` has the traceback, in the stdout of its first
    container.
- id: yarn.lead.spark_driver_ended_before_work
  pattern: Shutdown hook called before final status
  advice: >-
    Spark's driver ended before its work did: by System.exit, a signal or a full heap. The end of `yarn logs
    -applicationId ID` tells.
- id: yarn.lead.master_stopped_request_did
  pattern: 'exitCode: -10[57]\b|Container [Kk]illed by (?:the ApplicationMaster|ResourceManager)|exitCode: -106\b'
  advice: >-
    Its master was stopped on request, and did not crash. Look for its id in the logs of the ResourceManager and of the
    NodeManager: a node that registers anew without recovery ends its containers.
- id: yarn.lead.master_got_container_not_started
  pattern: Container expired since it was unused
  advice: >-
    Its master got a container, and was not started within ten minutes. Look for its id in the logs of the
    ResourceManager and of that NodeManager: lost nodes hold up the threads that launch masters.
- id: yarn.lead.master_did_not_come_back
  pattern: due to Attempt recovered after RM restart\.
  advice: >-
    Its master did not come back after the ResourceManager changed. Does its yarn-site.xml name both? `yarn logs
    -applicationId ID` shows what it tried. Work goes on only where YARN_RECOVERY_OFF is ok.
- id: yarn.lead.master_ended_well_had
  pattern: 'exitCode: 0\b'
  advice: >-
    Its master ended well, and had not signed off with YARN. Does its code call System.exit, or set Spark's master to
    `local`? `yarn logs -applicationId ID` shows whether the work was done.
- id: yarn.lead.one_task_failed_each_try
  weak_pattern: 'Task failed task_|Job failed as tasks failed|Status : FAILED'
  advice: >-
    One task failed at each try, and this does not say why. `yarn logs -applicationId ID` has its error: look for the
    task's id. Tries on several nodes point to the code or the data, tries on one node to that node.
- id: yarn.lead.task_tez_failed_yarn_logs
  weak_pattern: Vertex failed|failedDAGs=[1-9]|DAG did not succeed
  advice: >-
    A task of Tez failed. `yarn logs -applicationId ID` has its error after the first `Vertex failed`; those that follow
    come of it.
- id: yarn.lead.spark_gave_up_stage_yarn
  weak_pattern: Job aborted due to stage failure
  advice: >-
    Spark gave up a stage. `yarn logs -applicationId ID` has the error at the first `Lost task`, and the last lines of
    an executor that was lost. Tries on several nodes point to the code, the data or memory, tries on one node to that
    node.
- id: yarn.lead.spark_driver_ended_yarn_only
  weak_pattern: User class threw exception
  advice: >-
    Spark's driver ended with this, and YARN only passes it on. `yarn logs -applicationId ID` has the whole stack: its
    first frames name the library or the service that failed.
- id: yarn.lead.yarn_logs_application_id
  weak_pattern: 'exitCode: (?:10|11|12|15|16)\b'
  advice: >-
    `yarn logs -applicationId ID` has the error. With Spark, 10 is an error of its master, 11 too many failed executors,
    12 no contact to the ResourceManager, 15 an error of the user's code, and 16 a signal or System.exit.
- id: yarn.lead.yarn_logs_application_id_2
  weak_pattern: 'exitCode: (?:239|-17|31)\b'
  advice: >-
    `yarn logs -applicationId ID` has the error. With Flink, 239 is a fatal error in the JobManager, and 31 a start that
    failed.
- id: yarn.lead.master_never_ran_no_log
  weak_pattern: 'exitCode: -1\b'
  advice: Its master never ran, and has no log. Look for its container in the log of the NodeManager that had it.
- id: yarn.lead.job_work_done_output_may
  weak_pattern: Job commit failed|during a commit|durring a commit
  advice: >-
    The job's work was done, and its output may be half written. `yarn logs -applicationId ID` has why the commit
    failed, in the log of its first master. Before it runs again see what is in the output, and move aside only what
    this run wrote.
- id: yarn.lead.master_own_process_ended_so
  weak_pattern: 'exitCode: (?!13\b)\d'
  advice: >-
    The master's own process ended so, and YARN does not know why. `yarn logs -applicationId ID` has its error: read
    stderr and the log of the first container. If all such masters were on one node, look at that node.

subsystem_notes:
- id: yarn.note.stderr_ends
  pattern: bytes of stderr :(?![\s\S]*bytes of stderr :)\s*(?:.*\n)*?(?!For more)(\S.*?)\s*(?:For more detailed output|\Z)
  unless: \w(Exception|Error)\b(?! from container-launch)
  advice: 'Its stderr ends with: \1.'
