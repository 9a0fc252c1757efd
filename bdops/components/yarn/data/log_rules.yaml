# Log rules for YARN. bdops/logs/rules.py describes the format.
#
# The messages come from Hadoop's ResourceManager, AdminService, ZKRMStateStore, NodeManager, NodeStatusUpdaterImpl,
# DirectoryCollection, ContainersMonitorImpl and LinuxContainerExecutor.

fragments:
  # What precedes a container's exit code in the logs of YARN, Spark and Flink.
  ENDED_WITH: '(?:exitCode: |Exit status: |Exit code:)'
  # Excludes application errors, which appear in ResourceManager logs and in container logs.
  NOT_OF_WORK: '(?![^\n]*(?:User class threw|exitCode: |Diagnostics: |YarnChild|Lost task|Diagnostics report from))(?!Error: )'

# Why a process exits or does not start, most certain first.
fatal:
- id: yarn.nodemanager_version_rejected
  contains: [Disallowed NodeManager Version, on RM version error]
  meaning: The ResourceManager rejects this NodeManager version.
  advice: >-
    Upgrade the ResourceManagers before the nodes. Or lower yarn.resourcemanager.nodemanager.minimum.version, or
    yarn.nodemanager.resourcemanager.minimum.version on the node.
  examples:
  - ERROR Disallowed NodeManager Version 2.7, is less than the minimum version 3.0
- id: yarn.node_name_unresolved
  contains: [Unresolved nodemanager registration, hostname cannot be resolved (ip=]
  meaning: The ResourceManager cannot resolve this node's name.
  advice: >-
    `getent hosts ADDRESS` on the ResourceManager must return the node's name. Fix DNS or /etc/hosts there, then start
    the NodeManager.
  examples:
  - 'WARN Unresolved nodemanager registration: hostname cannot be resolved (ip=192.0.2.1'
- id: yarn.node_disallowed
  contains: [Disallowed NodeManager]
  pattern: Disallowed NodeManager(?! Version)
  meaning: The ResourceManager does not allow this node to register.
  advice: >-
    The node is in the exclude file or missing from the include file. That is expected after a drain: `bdops yarn
    undrain NODE` returns it to service. The include file must list the name in this line or its address. After editing
    it, run `yarn rmadmin -refreshNodes`, but only when no node is draining: it kills the containers on all nodes in the
    exclude file.
  source: https://github.com/GoogleCloudDataproc/initialization-actions/issues/531
  examples:
  - Disallowed NodeManager from node1
- id: yarn.heap_full
  contains: [java.lang.OutOfMemoryError]
  pattern: '^{NOT_OF_WORK}[^\n]*java\.lang\.OutOfMemoryError: (?:Java heap space|GC overhead limit exceeded)'
  meaning: The heap was full.
  advice: >-
    Raise YARN_RESOURCEMANAGER_HEAPSIZE or YARN_NODEMANAGER_HEAPSIZE in yarn-env.sh, then start the server. A lower
    yarn.resourcemanager.max-completed-applications reduces a ResourceManager's heap use. If the heap fills again, see
    `jmap -histo PID`. If this is a container log, the application must request more memory.
  examples:
  - "Error in dispatcher thread\njava.lang.OutOfMemoryError: Java heap space"
- include: jvm.thread_limit
  advice: >-
    Raise `TasksMax` and `LimitNPROC` of the service, then start it. Containers count against their NodeManager's
    limits: `ps -eo nlwp,user,pid --sort -nlwp` shows which processes use the threads.
- id: yarn.off_heap_full
  contains: [OutOfMemoryError, OutOfDirectMemoryError]
  pattern: '^{NOT_OF_WORK}[^\n]*(?:OutOfMemoryError: (?:Direct buffer memory|Cannot reserve|Metaspace)|OutOfDirectMemoryError)'
  meaning: Off-heap memory was exhausted.
  advice: >-
    Raise the limit in the line (-XX:MaxDirectMemorySize, -XX:MaxMetaspaceSize) in yarn-env.sh, then start the server.
    In a NodeManager, a shuffle service usually needs this memory.
- id: yarn.shuffle_port_in_use
  contains: [Address already in use]
  pattern: (?:AuxServices|Shuffle(?:Handler|Service)|_shuffle)[^\n]*Address already in use
  meaning: A shuffle service's port is in use.
  advice: >-
    `ss -ltnp` shows which process holds it (13562, or 7337 for Spark): an old NodeManager, a Spark worker or a second
    shuffle service. Stop that process or change the port, then start the NodeManager.
- include: os.port_in_use
  pattern: 'Address already in use(?!: Service '')'
  source: https://github.com/DataBiosphere/toil/pull/797
  examples:
  - 'java.net.BindException: Problem binding to [0.0.0.0:8031] Address already in use'
- id: yarn.kerberos_login_failed
  contains: [Failed to login, Failed NodeManager login, Login failure for]
  meaning: The Kerberos login failed.
  advice: >-
    As the service user, try `kinit -kt KEYTAB PRINCIPAL`. Check the keytab's permissions, the host's fully qualified
    name, its clock and the connection to the KDC.
- id: yarn.recovery_dir_locked
  contains: [yarn-nm-state/LOCK]
  pattern: 'yarn-nm-state/LOCK: (?:Resource temporarily unavailable|already held)'
  meaning: Another NodeManager has locked the recovery directory.
  advice: An old NodeManager process is still running. Stop it. Do not delete the lock file.
  source: https://qingshan.tk/2020/04/15/a-report-for-nodemanager-of-yarn-lost/
  examples:
  - 'INFO failed in state INITED: IO error: lock /nm/yarn-nm-state/LOCK: Resource temporarily unavailable'
- id: yarn.recovery_dir_not_writable
  contains: [yarn-nm-state/]
  pattern: yarn-nm-state/\S+ Permission denied
  meaning: The recovery directory is not writable.
  advice: >-
    The NodeManager was once started as another user. Restore the owner of yarn.nodemanager.recovery.dir and its
    contents, then start it.
- id: yarn.recovery_store_corrupt
  contains: ['DBException: Corruption']
  meaning: The recovery directory is corrupt.
  advice: >-
    Only if a NodeManager does not start and the error is about its `yarn-nm-state`: move yarn.nodemanager.recovery.dir
    aside and start it. It then forgets its containers, so stop those still running on the host; their applications
    restart them elsewhere. If an application or another server logged this, it is about a different store: leave the
    node alone.
- id: yarn.state_version_mismatch
  contains: [Incompatible version for, Expecting RM state version]
  pattern: Incompatible version for \w+ (?:DB )?state|Expecting RM state version
  meaning: The stored state is from another Hadoop version.
  advice: >-
    Start the server with the version that wrote the state. To stay on this version, a NodeManager needs an empty
    yarn.nodemanager.recovery.dir and forgets its containers; a ResourceManager would forget all applications.
  examples:
  - "ERROR Error starting NodeManager\njava.io.IOException: Incompatible version for NM state"
- id: yarn.leveldb_library_missing
  contains: [leveldbjni]
  pattern: (?:UnsatisfiedLinkError|Could not load library)[^\n]*leveldbjni
  meaning: The recovery store's native library cannot be loaded.
  advice: >-
    Java unpacks it into /tmp, which must be writable and not `noexec`. Otherwise set -Dlibrary.leveldbjni.path or
    -Djava.io.tmpdir. ARM hosts need a leveldbjni built for ARM.
  examples:
  - "ERROR Error starting NodeManager\njava.lang.UnsatisfiedLinkError: no leveldbjni in path"
- id: yarn.recovery_misconfigured
  contains: [Cannot support recovery with an ephemeral, recovery.dir is not set]
  meaning: Recovery is enabled, but a required setting is missing.
  advice: >-
    Give yarn.nodemanager.address a fixed port and set yarn.nodemanager.recovery.dir to a persistent directory, then
    start the NodeManager.
- id: yarn.ha_misconfigured
  contains: ['Invalid configuration! ', Configuration doesn't specify yarn.resourcemanager.cluster-id]
  meaning: The ResourceManager HA settings are inconsistent.
  advice: >-
    Each ID in yarn.resourcemanager.ha.rm-ids needs a yarn.resourcemanager.hostname.ID, and exactly one must be this
    host; otherwise set yarn.resourcemanager.ha.id here. Both ResourceManagers need the same cluster-id and ZooKeeper.
  examples:
  - FATAL Invalid configuration! Can not find valid RM_HA_ID. None of
- id: yarn.allocation_limits_invalid
  contains: [Invalid resource scheduler]
  meaning: The container size limits are inconsistent.
  advice: >-
    yarn.scheduler.minimum-allocation-mb and -vcores must be above 0 and no larger than the maximums. Fix them on all
    ResourceManagers.
- id: yarn.wrong_resource_calculator
  contains: [RM uses DefaultResourceCalculator]
  meaning: The scheduler does not account for a configured resource type.
  advice: >-
    Set yarn.scheduler.capacity.resource-calculator to the fully qualified name of DominantResourceCalculator, then
    start the ResourceManager.
- id: yarn.gpu_discovery_failed
  contains:
  - Failed to find GPU discovery executable
  - Failed to locate GPU device discovery
  - discovering GPU information failed
  meaning: The NodeManager cannot find the GPUs.
  advice: >-
    `nvidia-smi -x -q` must work as the NodeManager's user: see
    yarn.nodemanager.resource-plugins.gpu.path-to-discovery-executables. On a host without GPUs, remove yarn.io/gpu from
    yarn.nodemanager.resource-plugins.
- id: yarn.aux_service_name_invalid
  contains: [The valid service name should only contain]
  meaning: An auxiliary service has an invalid name.
  advice: >-
    Use only letters, digits and `_` in the comma-separated names in yarn.nodemanager.aux-services, as in
    mapreduce_shuffle. Then start the NodeManager.
- id: yarn.config_xml_invalid
  contains: [error parsing conf]
  pattern: error parsing conf{DEEPEST}
  meaning: A configuration file is not valid XML.
  advice: Run `xmllint --noout FILE` on the file named in the log. Fix it, then start the server.
- id: yarn.container_executor_cfg_not_found
  contains: [container-executor.cfg not found]
  meaning: container-executor cannot find its configuration.
  advice: >-
    The file in the line, or a symlink leading to it, is missing. The path is compiled into container-executor: put the
    file there, owned by root, then start the NodeManager.
  source: https://github.com/TOSIT-IO/tdp-collection/issues/750
  examples:
  - "Configuration file ../etc/hadoop/container-executor.cfg not found.\nYarnRuntimeException: Failed to initialize container executor"
- id: yarn.cgroup_controller_not_mounted
  contains: [not mounted. You either]
  meaning: A required cgroup controller is not mounted.
  advice: >-
    Mount the controller named in the line, or set yarn.nodemanager.linux-container-executor.cgroups.mount and
    .mount-path. GPUs need `devices`. Older Hadoop versions need cgroups v1.
- id: yarn.cgroups_unusable
  contains: [Not able to enforce cpu weights, Cannot create yarn cgroup, Yarn control group not writable]
  meaning: The NodeManager cannot use the configured cgroups.
  advice: >-
    The controller must be mounted, and the NodeManager's user must own the cgroup in
    yarn.nodemanager.linux-container-executor.cgroups.hierarchy. A reboot removes that cgroup. Older Hadoop versions
    need cgroups v1.
  source: https://github.com/GoogleCloudDataproc/initialization-actions/issues/946
  examples:
  - 'ResourceHandlerException: Unexpected: Cannot create yarn cgroup Subsystem:devices'
- id: yarn.resource_handlers_failed
  contains: [Failed to bootstrap configured resource subsystems]
  pattern: Failed to bootstrap configured resource subsystems{DEEPEST}
  meaning: The NodeManager could not set up cgroups or GPUs.
  advice: >-
    See the first ResourceHandlerException in the log. The cgroups must be mounted and owned by the NodeManager's user.
    For GPUs, `nvidia-smi` must work as that user.
- id: yarn.container_executor_misconfigured
  contains:
  - Failed to initialize container executor
  - Linux container executor not configured properly
  - must be owned by root, but is
  - must not be world or group writable
  pattern: (?:Failed to initialize container executor|Linux container executor not configured properly){DEEPEST}|File \S+ must (?:be owned by root, but is|not be world or group writable)
  meaning: container-executor has wrong permissions or configuration.
  advice: >-
    container-executor must be owned by root and the NodeManager's group, with mode 6050, on a file system without
    nosuid. container-executor.cfg and all its parent directories must be owned by root and writable only by root.
  source: https://github.com/TOSIT-IO/tdp-collection/issues/728
  examples:
  - 'exitCode=24: File /etc/hadoop/rm must be owned by root, but is owned by 1019'
- id: yarn.node_too_small
  contains: [satisfy minimum allocations]
  meaning: The node is smaller than the smallest container.
  advice: Raise yarn.nodemanager.resource.memory-mb or cpu-vcores, or lower yarn.scheduler.minimum-allocation-mb.
  source: https://github.com/microsoft/pai/issues/3114
  examples:
  - NodeManager from node1 doesn't satisfy minimum allocations
- id: yarn.aux_service_class_missing
  contains: [ClassNotFoundException]
  pattern: 'ClassNotFoundException: (?:Class )?\S*Shuffle(?:Service|Handler)'
  meaning: An auxiliary service's class is missing.
  advice: Add its jar to the NodeManager's classpath, or remove the service from yarn.nodemanager.aux-services.
  source: https://github.com/bloomberg/chef-bach/pull/200
  examples:
  - "Error starting NodeManager\njava.lang.ClassNotFoundException: Class a.YarnShuffleService"
- id: yarn.class_missing_or_mismatched
  contains: [Error starting ResourceManager, Error starting NodeManager]
  pattern: Error starting \w+Manager{THROWN}(?P<cause>java\.lang\.(?:NoClassDefFound|NoSuchMethod|NoSuchField)Error)
  meaning: A class is missing or has the wrong version.
  advice: >-
    Check that `yarn classpath` contains the jar with that class, in this Hadoop version. The timeline service jars are
    in share/hadoop/yarn/timelineservice.
  source: https://github.com/MuhammadBilalYar/Hadoop-On-Window/issues/5
  examples:
  - "FATAL Error starting ResourceManager\njava.lang.NoClassDefFoundError: org/apache/hadoop/TimelineCollectorManager"
- id: yarn.configured_class_missing
  contains: [Error starting ResourceManager, Error starting NodeManager]
  pattern: Error starting \w+Manager{THROWN}(?P<cause>ClassNotFoundException)
  meaning: The configuration refers to a class that does not exist.
  advice: >-
    Check the spelling of the class name in yarn-site.xml and core-site.xml. If it is right, add its jar to `yarn
    classpath`.
- id: yarn.java_too_new
  contains: [InaccessibleObjectException]
  pattern: Error starting \w+Manager{THROWN}(?P<cause>InaccessibleObjectException)
  meaning: The Java version is too new for this Hadoop version.
  advice: Set JAVA_HOME in hadoop-env.sh to a supported Java version, then start the server.
  source: https://github.com/Homebrew/homebrew-core/issues/107166
  examples:
  - "2022-08-03 02:46:38,231 ERROR NodeManager: Error starting NodeManager\njava.lang.ExceptionInInitializerError\nCaused by: java.lang.reflect.InaccessibleObjectException: Unable to make defineClass accessible: module java.base does not \"opens java.lang\" to unnamed module @1"
- id: yarn.state_store_hdfs_failed
  contains: [FSRMStateRoot]
  pattern: FSRMStateRoot\S* (?:could only be (?:replicated|written)|Name node is in safe mode)
  meaning: The state store cannot write to HDFS.
  advice: >-
    Fix HDFS first (`bdops hdfs check`), then start the ResourceManager. Do not format the store: that ends all
    applications.
  source: https://github.com/hrchlhck/k8s-bigdata/issues/5
  examples:
  - 'Caused by: File /rmstate/FSRMStateRoot/RMVersionNode.tmp could only be replicated to 0 nodes'
- id: yarn.child_queues_missing
  contains: [Queue configuration missing child queue names]
  meaning: The capacity scheduler finds no child queues for a parent queue.
  advice: >-
    Check that capacity-scheduler.xml is in HADOOP_CONF_DIR on every ResourceManager and readable by its user. It must
    set yarn.scheduler.capacity.root.queues and a capacity for each queue listed there.
  source: https://github.com/saltstack-formulas/hadoop-formula/issues/18
  examples:
  - "2026-03-01 12:00:00,000 FATAL ResourceManager: Error starting ResourceManager\njava.lang.IllegalStateException: Queue configuration missing child queue names for root"
- id: yarn.queue_allocation_too_large
  contains: [Queue maximum allocation cannot be larger]
  meaning: A queue allows larger containers than the cluster does.
  advice: >-
    Lower the maximum-allocation of that queue in capacity-scheduler.xml. Or raise yarn.scheduler.maximum-allocation-mb
    or -vcores in yarn-site.xml, on all ResourceManagers.
  examples:
  - "2026-03-01 12:00:00,000 FATAL ResourceManager: Error starting ResourceManager\njava.lang.IllegalArgumentException: Queue maximum allocation cannot be larger than the"
- id: yarn.placement_rule_duplicated
  contains: [Invalid PlacementRule inputs]
  meaning: A queue placement rule is listed twice.
  advice: List each rule in yarn.scheduler.queue-placement-rules once, on all ResourceManagers.
  examples:
  - 'IOException: Invalid PlacementRule inputs which contains duplicate rule strings'
- id: yarn.queue_config_invalid
  contains: [Illegal capacity of, Illegal capacity sum of, Failed to initialize queues, Failed to re-init queues]
  pattern: (?:Illegal capacity (?:sum )?of|Failed to (?:initialize|re-init) queues){DEEPEST}
  meaning: The queue configuration is invalid.
  advice: >-
    Fix capacity-scheduler.xml on all ResourceManagers. The capacities of each queue's children must add up to 100, also
    per label. A queue must be stopped and empty before you remove it, move it or give it children. Lowering
    maximum-allocation needs a restart.
  source: https://github.com/TOSIT-IO/tdp-collection/issues/542
  examples:
  - "ERROR ResourceManager: Error starting ResourceManager\nCaused by: java.lang.IllegalArgumentException: Illegal capacity of 1.1 for children of queue root"
- id: yarn.fair_scheduler_file_invalid
  contains:
  - Failed to reload fair scheduler config file
  - Failed to initialize FairScheduler
  - AllocationConfigurationException
  pattern: (?:Failed to reload fair scheduler config file|Failed to initialize FairScheduler|AllocationConfigurationException){DEEPEST}
  meaning: The fair scheduler's allocation file is invalid.
  advice: >-
    Fix the file in yarn.scheduler.fair.allocation.file on all ResourceManagers. A running ResourceManager keeps its old
    queues, but none can start with this file.
  examples:
  - ERROR Failed to reload fair scheduler config file - will use existing allocations.
- id: yarn.recovered_queue_missing
  contains: [during application recovery]
  meaning: A stored application's queue was removed or is no longer a leaf queue.
  advice: >-
    Restore the queue named in the line and start the ResourceManager. Then stop the queue, let its applications finish
    and remove it. Do not format the store: that ends all applications.
  examples:
  - FATAL Queue named a missing during application recovery.
- id: yarn.state_recovery_failed
  contains: [Failed to load/recover state]
  pattern: Failed to load/recover state{DEEPEST}
  meaning: The ResourceManager could not load applications from the state store.
  advice: >-
    The line shows the root cause. If it concerns ZooKeeper or HDFS, fix that. If a stored application's queue or label
    is missing, restore it. If one application is corrupt, the preceding lines name it: run `yarn resourcemanager
    -remove-application-from-state-store ID`. Do not format the store: that ends all applications.
- id: yarn.state_store_write_fatal
  contains: [Shutting down the resource manager because a state store, STATE_STORE_OP_FAILED]
  pattern: (?:Shutting down the resource manager because a state store|STATE_STORE_OP_FAILED){DEEPEST}
  resolved_by: Transitioned to active state
  meaning: The ResourceManager shut down because it could not write to the state store.
  advice: >-
    Check the store with `bdops zk check` or `bdops hdfs check`. If it is healthy, the previous line may name an
    application too large for a znode. Then start the ResourceManager. Do not format the store.
- id: yarn.registration_gave_up
  contains: [Unexpected error starting NodeStatusUpdater, Unexpected error rebooting NodeStatusUpdater]
  pattern: Unexpected error \w+ NodeStatusUpdater{THROWN}(?P<cause>Connect(?:Timeout)?Exception|NoRouteToHost)
  meaning: The NodeManager gave up connecting to the ResourceManager.
  advice: >-
    Check that a ResourceManager is active (`bdops yarn status`), then test the address in the line from this host. If
    it is 0.0.0.0, yarn-site.xml lacks yarn.resourcemanager.hostname. The NodeManager does not restart by itself.
  examples:
  - "ERROR Unexpected error starting NodeStatusUpdater\njava.net.ConnectException: refused"
- id: yarn.node_login_rejected
  contains: [ResourceTrackerPB]
  pattern: is not authorized for protocol[^\n]*ResourceTrackerPB
  meaning: The ResourceManager rejects the NodeManager's login.
  advice: >-
    yarn.nodemanager.principal on the ResourceManagers must match this node's principal, using the reverse DNS name of
    its address. Also check security.resourcetracker.protocol.acl in hadoop-policy.xml.
- include: os.system_file_limit
- include: os.too_many_open_files
- id: yarn.dispatcher_crashed
  contains: [Error in dispatcher thread, Error in handling event type]
  pattern: (?:FATAL[^\n]*Error in handling event type|Error in dispatcher thread){DEEPEST}
  meaning: The server shut down after an error in its event dispatcher.
  advice: >-
    Start the server. This is usually a Hadoop bug: search for the exception. If it recurs, check the application or
    node named in the preceding lines.
  examples:
  - "FATAL Error in dispatcher thread\njava.lang.NullPointerException"
- include: os.killed
  contains: [status=9/KILL, oom-kill]
  pattern: ''
  advice: >-
    `dmesg -T` on the host shows whether the kernel killed it. On a node, lower yarn.nodemanager.resource.memory-mb to
    leave memory for the servers. Then start it.
  examples:
  - 'nm.service: Main process exited, code=killed, status=9/KILL'
- id: yarn.unexplained_exit
  contains: [Error starting ResourceManager, Error starting NodeManager]
  pattern: Error starting \w+Manager{DEEPEST}
  is_catch_all: true
  meaning: The server exited with an error that bdops does not recognize.
  advice: >-
    The line shows the root cause. Read the first error in the log since startup, and check what changed: a setting, a
    jar, Java or permissions. Fix that, then start the server.
  source: https://github.com/MuhammadBilalYar/Hadoop-On-Window/issues/27
  examples:
  - "ERROR Error starting NodeManager\njava.lang.UnsatisfiedLinkError: org.apache.hadoop.io.nativeio.NativeIO"
- include: os.stopped

not_serving:
- include: yarn.child_queues_missing
- include: yarn.queue_allocation_too_large
- include: yarn.placement_rule_duplicated
- include: yarn.queue_config_invalid
- include: yarn.fair_scheduler_file_invalid
- include: yarn.recovered_queue_missing
- include: yarn.state_recovery_failed
- id: yarn.refresh_on_activation_failed
  contains: [Error on refreshAll during transition to Active, Error on refreshAll during transistion to Active]
  pattern: Error on refreshAll during transis?tion to Active{DEEPEST}
  meaning: The ResourceManager could not become active because a file is unreadable.
  advice: The cause names the file, often the exclude file or capacity-scheduler.xml. Fix it on all ResourceManagers.
- id: yarn.application_exceeds_znode
  contains: [exceeds the maximum allowed size for application data, Len error]
  meaning: An application is too large for a znode.
  advice: >-
    Kill the application that the log names. Keep yarn.resourcemanager.zk-max-znode-size.bytes below ZooKeeper's
    jute.maxbuffer, and yarn.app.attempt.diagnostics.limit.kc low.
- id: yarn.activation_failed
  contains: [Exception handling the winning of election]
  pattern: Exception handling the winning of election{DEEPEST}
  resolved_by: Transitioned to active state
  meaning: The ResourceManager won the election but could not become active.
  advice: >-
    Fix the root cause on all ResourceManagers; they retry automatically. NoAuth points to the ACLs of the state store's
    znodes. Do not format the store: that ends all applications.
- id: yarn.fenced
  contains: [RMStateStore has been fenced, STATE_STORE_FENCED]
  resolved_by: Transitioned to active state
  meaning: The state store is fenced.
  advice: >-
    Another ResourceManager took over the store, or ZooKeeper was unreachable. If this one still reports active, it
    accepts no applications: restart it.
- id: yarn.resourcemanager_address_unset
  contains: ['0.0.0.0:8031']
  pattern: 'Retrying connect to server: \S*0\.0\.0\.0:8031'
  resolved_by: Registered with ResourceManager as
  meaning: The NodeManager looks for the ResourceManager on its own host.
  advice: >-
    If the ResourceManager runs on another host, set yarn.resourcemanager.hostname in this node's yarn-site.xml and
    restart the NodeManager. If it belongs on this host, start it.
  source: https://github.com/iflytek/datasophon/issues/126
  examples:
  - 'Retrying connect to server: 0.0.0.0/0.0.0.0:8031. Already tried 6 time(s)'
- id: yarn.resourcemanager_unreachable
  contains: [':8031. Already tried', ':8025. Already tried']
  pattern: 'Retrying connect to server: (?!\S*0\.0\.0\.0:)\S*:80(?:31|25)\. Already tried'
  min_count: 20
  resolved_by: Registered with ResourceManager as
  meaning: The NodeManager cannot reach the ResourceManager.
  advice: >-
    Check that one is active (`bdops yarn status`): a standby does not listen on this port. Then run `ss -ltn` on its
    host: /etc/hosts may have bound it to 127.0.0.1 or 127.0.1.1. Otherwise look for a firewall.
- id: yarn.most_disks_failed
  contains: [Most of the disks failed]
  meaning: All local or log directories of the node are bad.
  advice: >-
    Free space on the disks in the line: they count as bad from 90% full. If `df -h` shows free space, check the
    directories' owner and `dmesg -T`. The node recovers by itself.

running:
- include: os.conntrack_full
  examples:
  - '[Wed Feb 20 16:38:36 2019] nf_conntrack: table full, dropping packet'
- include: jvm.full_gc
  examples:
  - "[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms"
- id: yarn.public_localizer_stopped
  contains: ['Error: Shutting down']
  pattern: 'ResourceLocalizationService[^\n]*Error: Shutting down{DEEPEST}'
  meaning: The node no longer downloads public files, so containers that need one never start.
  advice: >-
    The download thread has exited, but the node still reports healthy. Check that its local directories and /tmp exist,
    then run `bdops yarn restart NODE`.
  source: https://github.com/apache/hadoop/pull/7239
  examples:
  - "ERROR localizer.ResourceLocalizationService: Error: Shutting down\njava.lang.NullPointerException"
- id: yarn.directory_marked_bad
  contains: [removing from list of valid directories]
  meaning: A local or log directory is full or bad.
  advice: >-
    If the line mentions space, free some on that disk: it counts as bad from 90% full. Otherwise check the directory's
    owner (`namei -l PATH`) and `dmesg -T`.
# Healthy nodes log either line alone: the first from 80% of memory, the second for any container that stops slowly.
- id: yarn.memory_overcommitted
  contains: [Thrashing might happen, ' is : 137']
  pattern: 'Thrashing might happen(?=[\s\S]* is : 137\b)'
  meaning: The node offers most of its host's memory or more, and containers were killed.
  advice: >-
    `dmesg -T` on the node shows whether the kernel killed them. If so, lower yarn.nodemanager.resource.memory-mb to
    what the host can spare, and restart the NodeManager. The default is 8 GB on any host.
  examples:
  - "WARN ContainersMonitorImpl: NodeManager configured with 8 G physical memory allocated to containers, which is more than 80% of the total physical memory available (2.0 G). Thrashing might happen.\nWARN DefaultContainerExecutor: Exit code from container container_1_0001_01_000002 is : 137"
- id: yarn.state_store_operation_failed
  contains: [State store operation failed, Error storing app, Error updating app]
  pattern: (?:State store operation failed|Error (?:storing|updating) app(?:Attempt)?:){DEEPEST}
  meaning: The ResourceManager could not write to the state store.
  advice: >-
    Check the store with `bdops zk check` or `bdops hdfs check`. If it is healthy and the same application always fails,
    that application is too large for a znode: kill it. Do not format the store.
# A waiting client logs this message and the next every two seconds.
- id: yarn.submission_waits_for_store
  contains: [is still in NEW_SAVING]
  min_count: 15
  meaning: A submission is waiting for the ResourceManager's state store.
  advice: >-
    Check the store with `bdops zk check` or `bdops hdfs check`. The active ResourceManager's log shows whether it is
    slow or fenced. Do not resubmit the application, and do not format the store.
  examples:
  - 'INFO YarnClientImpl: Application submission is not finished, submitted application application_1_1 is still in NEW_SAVING'
- id: yarn.submission_not_started
  contains: [is still in NEW]
  pattern: is still in NEW\b
  min_count: 15
  meaning: The ResourceManager has not started processing a submission.
  advice: >-
    With Kerberos it first renews the application's tokens: check that it can reach each NameNode and KMS that issued
    them. Otherwise its event queue is backed up. `jstack PID` on the active ResourceManager shows which.
  examples:
  - 'INFO YarnClientImpl: Application submission is not finished, submitted application application_1_1 is still in NEW'
- id: yarn.event_queue_backlog
  contains: [event-queue is]
  pattern: Size of [^\n]{0,60}event-queue is \d{5,}
  min_count: 3
  meaning: Events arrive faster than the server handles them.
  advice: >-
    `jstack PID` shows what the event dispatcher is waiting for: the state store, a timeline server, DNS or a scheduler
    lock. Do not restart NodeManagers meanwhile: each restart adds events.
  examples:
  - INFO Size of scheduler event-queue is 84000
- id: yarn.heartbeat_expired
  contains: [Timed out after]
  pattern: Expired:(?!container_)\S+ Timed out after \d+ secs
  meaning: A node or ApplicationMaster sent no heartbeat for minutes.
  advice: >-
    Read its log from ten minutes earlier: it exited, paused or lost the network. If many expire at once, this
    ResourceManager paused or was cut off.
  examples:
  - INFO Expired:node3:8041 Timed out after 600 secs
- id: yarn.container_expired_unused
  contains: [Timed out after, Container expired since it was unused]
  pattern: Expired:container_\S+ Timed out after|Container expired since it was unused
  min_count: 3
  meaning: Allocated containers were not started in time.
  advice: >-
    Their ApplicationMaster did not start them within ten minutes: it is overloaded or cannot reach the NodeManagers.
    Read its log. For the ApplicationMaster's own container, read the NodeManager's log.
- id: yarn.token_renewal_failed
  contains: [Exception renewing token]
  pattern: Exception renewing token{DEEPEST}
  meaning: An application's token can no longer be renewed.
  advice: >-
    The application fails when the token expires, and its logs are not aggregated. Applications that run for over 7 days
    need a keytab. Otherwise check that the ResourceManager can reach the token's service and is its renewer.
- id: yarn.disk_failed
  contains: [Disk(s) failed]
  resolved_by: Disk(s) turned good
  meaning: Some local or log directories are full or have failed.
  advice: >-
    Check the disks in the line with `df -h` and `dmesg -T`, and check the directories' owner. The node starts no
    containers there, and uses them again once they are healthy.
- id: yarn.spark_shuffle_store_failed
  contains: [error opening leveldb file, error opening rocksdb file]
  meaning: Spark's shuffle service cannot open its store.
  advice: >-
    Check the disk and the owner of that path, then run `bdops yarn restart NODE`. With recovery enabled, the store is
    in yarn.nodemanager.recovery.dir. Older Spark versions use the first local directory, even a failed one.
  examples:
  - 'ERROR RocksDBProvider: error opening rocksdb file /d1/registeredExecutors.rdb.'
- id: yarn.log_aggregation_failed
  contains: [Cannot create writer for app, Error occurred while aggregating the log, Couldn't upload logs for]
  pattern: (?:Cannot create writer for app|Error occurred while aggregating the log|Couldn't upload logs for){DEEPEST}
  meaning: The node could not copy an application's logs to HDFS.
  advice: >-
    `yarn logs` will not have them: fetch them from yarn.nodemanager.log-dirs soon. If a token expired, set
    yarn.resourcemanager.proxy-user-privileges.enabled. Otherwise check HDFS and the permissions of remote-app-log-dir.
  examples:
  - ERROR Cannot create writer for app application_1_2. Skip log upload this time.
- id: yarn.timeline_client_bug
  contains: [Error when publishing entity]
  pattern: Error when publishing entity{THROWN}NullPointerException
  meaning: The timeline client failed before sending an event.
  advice: >-
    During application recovery this is a Hadoop 2.9 bug (YARN-6827), not a timeline server fault. Upgrade. Until then,
    yarn.timeline-service.enabled=false on the ResourceManagers avoids it, but they send no events.
  examples:
  - "18/12/25 11:34:14 ERROR TimelineServiceV1Publisher: Error when publishing entity [YARN_APPLICATION,a]\njava.lang.NullPointerException"
- id: yarn.timeline_server_refuses_events
  contains: [Error when publishing entity]
  pattern: Error when publishing entity[^\n]*server side error code
  meaning: The timeline server rejects events.
  advice: >-
    The timeline server is running. Its log at that time gives the reason: check its store and the permissions of the
    event's domain.
  examples:
  - '18/12/25 11:34:14 ERROR TimelineServiceV1Publisher: Error when publishing entity [YARN_APPLICATION,a], server side error code: 7'
- id: yarn.timeline_server_unreachable
  contains: [Failed to connect to timeline server, Error when publishing entity]
  meaning: Events cannot be sent to the timeline server.
  advice: >-
    Start the timeline server, or set yarn.timeline-service.enabled to false. Until then, events fill the
    ResourceManager's heap and submissions may fail.
  source: https://github.com/TOSIT-IO/tdp-collection/pull/142
  examples:
  - 'java.lang.RuntimeException: Failed to connect to timeline server.'
- id: yarn.timeline_hbase_unreachable
  contains: [.timelineservice.]
  pattern: Call exception, tries=[^\n]*(?:row|table) '\w+\.timelineservice\.
  min_count: 3
  meaning: The timeline service's HBase does not respond.
  advice: >-
    Applications finish late while their events wait. Check that HBase is running at the address registered in
    ZooKeeper. Or set yarn.timeline-service.enabled to false, which stops recording history.
  examples:
  - 'INFO client.RpcRetryingCallerImpl - Call exception, tries=7, retries=7, started=8163 ms ago, cancelled=false, msg=Call to localhost/127.0.0.1:17020 failed on connection exception: Connection refused, details=row ''prod.timelineservice.application,c!u!f,99999999999999'' on table ''hbase:meta'''
- id: yarn.label_unknown
  contains: [contained by known label collections, Node-label-based scheduling is disabled]
  meaning: The ResourceManager does not know a node label.
  advice: >-
    Set yarn.node-labels.enabled and run `yarn rmadmin -addToClusterNodeLabels LABEL` before assigning the label to a
    node. Labels are lost on failover unless yarn.node-labels.fs-store.root-dir is shared.
- id: yarn.manual_failover_refused
  contains: [Manual failover for this ResourceManager is disallowed, Refusing to manually manage HA state]
  meaning: A manual failover was refused because automatic failover is enabled.
  advice: >-
    Restart the active ResourceManager instead: `bdops yarn restart`. After --forcemanual it may keep the lock, leaving
    no ResourceManager active.
- id: yarn.client_address_unset
  contains: ['0.0.0.0:8032', '0.0.0.0:8030']
  pattern: 'Retrying connect to server: \S*0\.0\.0\.0:803[02]'
  meaning: A client looks for the ResourceManager on its own host.
  advice: >-
    The client has no yarn-site.xml with yarn.resourcemanager.hostname: check HADOOP_CONF_DIR. With port 8030, the
    client is an ApplicationMaster, which reads its node's file. If the ResourceManager belongs on this host, start it.
  examples:
  - 'INFO Retrying connect to server: 0.0.0.0/0.0.0.0:8032. Already tried 3 time(s)'
- id: yarn.no_active_resourcemanager
  contains: [failover attempts]
  pattern: Application(?:Client|Master)ProtocolPBClientImpl[^\n]* after \d{2,} failover attempts
  meaning: A client finds no active ResourceManager.
  advice: >-
    `bdops yarn status` shows whether one is active. If so, the client's yarn-site.xml has other addresses, or the
    client cannot reach them.
- id: yarn.no_containers_allocated
  contains: [Initial job has not accepted any resources]
  min_count: 3
  meaning: An application gets no containers.
  advice: >-
    `bdops yarn check -v` shows the limit that blocks it. If its containers exit immediately, see `yarn logs
    -applicationId ID`: often they cannot reach the driver.
- id: yarn.application_unknown
  contains: [doesn't exist in RM, doesn't exist in ApplicationMasterService cache]
  min_count: 3
  meaning: The ResourceManager does not know an application.
  advice: >-
    It restarted without recovery, or it dropped a finished application
    (yarn.resourcemanager.max-completed-applications). An ApplicationMaster that timed out gets the same error. Search
    the ResourceManager's log for the ID.
- id: yarn.remote_log_dir_failed
  contains: [Failed to setup application log directory]
  meaning: The node cannot store an application's logs in HDFS.
  advice: >-
    `yarn logs` will find nothing. yarn.nodemanager.remote-app-log-dir needs mode 1777, and each user must own their
    directory in it. Otherwise run `bdops hdfs check`.
  examples:
  - ERROR Failed to setup application log directory for application_1_1

jobs:
- id: yarn.container_token_expired
  contains: [This token is expired. current time is]
  meaning: A container's token expired before it started.
  advice: >-
    Compare the hosts' clocks. If they agree, the launch was late: lost nodes block the threads that launch
    ApplicationMasters. Raise yarn.resourcemanager.amlauncher.thread-count.
- id: yarn.no_abstract_file_system_scheme
  contains: [No AbstractFileSystem for scheme, No AbstractFileSystem configured for scheme]
  meaning: Hadoop has no AbstractFileSystem for a path's scheme, which YARN needs for logs and application files.
  advice: >-
    Set fs.AbstractFileSystem.SCHEME.impl on nodes and clients: fs.SCHEME.impl is not enough. Or use hdfs or s3a in that
    path, often yarn.nodemanager.remote-app-log-dir.
  source: https://github.com/aws-samples/emr-bootstrap-actions/issues/48
  examples:
  - 'UnsupportedFileSystemException: No AbstractFileSystem for scheme: s3'
- include: hdfs_client.unknown_scheme
  examples:
  - 'UnsupportedFileSystemException: No FileSystem for scheme "s3"'
- id: yarn.recovery_store_io_error
  contains: ['DBException: IO error']
  pattern: 'DBException: IO error: \S*yarn-nm-state/(?!LOCK)'
  meaning: A NodeManager cannot write to its recovery directory.
  advice: >-
    That node starts no containers. Check whether the disk of yarn.nodemanager.recovery.dir is full or files were
    deleted there. Fix that, then run `bdops yarn restart NODE`.
- id: yarn.submission_token_renewal_failed
  contains: [Failed to renew token]
  meaning: The ResourceManager could not renew an application's token.
  advice: >-
    The ResourceManager must be able to reach the token's service, and must be the token's renewer. A long-running
    client must fetch new tokens for each application.
  source: https://github.com/spark-jobserver/spark-jobserver/issues/646
  examples:
  - 'Failed to renew token: Kind: HDFS_DELEGATION_TOKEN, Service: ha-hdfs:a'
- id: yarn.aux_service_missing
  contains: ['The auxService:']
  meaning: A node lacks an auxiliary service.
  advice: Add the named service to yarn.nodemanager.aux-services on all nodes, then run `bdops yarn restart`.
- id: yarn.user_not_found
  contains: [not found]
  pattern: '(?<!Exception: )User \S+ not found'
  meaning: An application's user does not exist on the host.
  advice: Every user must exist on every node. Run `id USER` there, and check sssd.
- id: yarn.user_refused
  contains: [Requested user]
  pattern: Requested user \S+ is (?:banned|not \w+listed)
  meaning: container-executor refuses an application's user.
  advice: >-
    Submit the application as an ordinary user. The rules are in container-executor.cfg (banned.users, min.user.id,
    allowed.system.users).
  examples:
  - Requested user hdfs is banned
# Older Spark versions use one sentence for both limits; only the numbers after it differ.
- id: yarn.virtual_memory_exceeded
  contains: [memory limit, 'exitCode: -103', 'Exit status: -103', 'Exit code:-103']
  pattern:
  - is running (?:\S+ )?beyond (?:the )?(?:virtual|'VIRTUAL') memory limit
  - killed by YARN for exceeding (?:virtual memory limits|memory limits\. +[\d.]+ \w+ of [\d.]+ \w+ virtual)
  - '{ENDED_WITH}-103\b(?![\s\S]*memory limit)'
  meaning: A container was killed for exceeding its virtual memory limit.
  advice: >-
    Java reserves much virtual memory that it does not use. Set yarn.nodemanager.vmem-check-enabled to false or raise
    yarn.nodemanager.vmem-pmem-ratio, then run `bdops yarn restart`.
  source: https://github.com/CODAIT/spark-bench/issues/127
  examples:
  - Container is running beyond virtual memory limits
- id: yarn.physical_memory_exceeded
  contains: [memory limit, 'exitCode: -104', 'Exit status: -104', 'Exit code:-104']
  pattern:
  - is running (?:\S+ )?beyond (?:the )?(?!virtual|'VIRTUAL')\S+ memory limit
  - killed by YARN for exceeding (?:physical )?memory limits(?!\. +[\d.]+ \w+ of [\d.]+ \w+ virtual)
  - '{ENDED_WITH}-104\b(?![\s\S]*memory limit)'
  meaning: A container was killed for using more memory than it requested.
  advice: >-
    The application must request more memory and leave more of it outside the heap. Spark:
    spark.executor.memoryOverhead, or spark.driver.memoryOverhead for the ApplicationMaster. MapReduce:
    mapreduce.map.memory.mb, .reduce.memory.mb, yarn.app.mapreduce.am.resource.mb. Tez: tez.am.resource.memory.mb,
    hive.tez.container.size.
  examples:
  - 'ERROR YarnClusterScheduler: Lost executor 9 on node3: Container killed by YARN for exceeding memory limits.'
- id: yarn.application_killed_recovery
  contains: [Application killed on recovery]
  meaning: An application's queue no longer existed when the ResourceManager recovered it.
  advice: >-
    Resubmit it to an existing queue. Keep capacity-scheduler.xml identical on all ResourceManagers, and let a queue
    empty before removing it.
- id: yarn.no_placement_rule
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
  meaning: No placement rule assigns the application a queue.
  advice: >-
    Check the rules (yarn.scheduler.capacity.queue-mappings; fair scheduler: queuePlacementPolicy) and `id USER` on the
    ResourceManager's host. An auto-created queue needs a parent that allows creation.
  source: https://github.com/iflytek/datasophon/issues/232
  examples:
  - submitted by user root application rejected by placement rules.
- id: yarn.queue_lacks_resource
  contains: [because it has zero amount of resource, has 0 amount of resource]
  meaning: An application's queue has none of a requested resource.
  advice: Add each resource in the line to the queue's maxResources, or submit to another queue.
- id: yarn.unknown_queue
  contains: [to unknown queue, to non-leaf queue, to ambiguous queue, is not a leaf queue]
  meaning: An application names a queue that does not accept applications.
  advice: >-
    `bdops yarn queues` lists the queues. Submit to a leaf queue, or fix the user-to-queue mappings. If two queues share
    a name, give the full path.
- id: yarn.reservation_unusable
  contains: [submitted to a reservation]
  meaning: An application names a reservation that it cannot use.
  advice: Submit it while the reservation is active, and to the reservation's queue. Otherwise omit the reservation ID.
  examples:
  - 'YarnException: Failed to submit application_1_0001 to YARN : application_1_0001 submitted to a reservation which is not yet currently active: r'
- id: yarn.queue_stopped
  contains: [is STOPPED. Cannot accept submission]
  meaning: A queue is stopped.
  advice: >-
    If that is unintended, set yarn.scheduler.capacity.QUEUE.state to RUNNING for the queue and its parents, then run
    `yarn rmadmin -refreshQueues`.
- id: yarn.queue_full
  contains: [cannot accept submission of application]
  meaning: A queue has reached its application limit.
  advice: >-
    Pending applications count too: `bdops yarn apps --waiting` shows why they wait. Stop the client that submits too
    many, or raise yarn.scheduler.capacity.QUEUE.maximum-applications.
- id: yarn.queue_access_denied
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
  meaning: An application requests a container that YARN cannot provide.
  advice: >-
    Request less, or raise yarn.scheduler.maximum-allocation-mb or -vcores. No container can exceed the largest node
    (yarn.nodemanager.resource.memory-mb), and a queue may have a lower maximum. If the message names a label, the queue
    has no access to it.
- id: yarn.application_heap_full
  contains: [java.lang.OutOfMemoryError]
  pattern: 'java\.lang\.OutOfMemoryError: (?:Java heap space|GC overhead limit exceeded|Requested array size)'
  meaning: An application's own heap was full.
  advice: >-
    It needs a larger heap, or less data in one place. `yarn logs -applicationId ID` shows which container it was:
    spark.driver.memory, spark.executor.memory, mapreduce.*.java.opts.
  examples:
  - 'INFO Diagnostics: User class threw exception: java.lang.OutOfMemoryError: Java heap space'
- id: yarn.docker_failed
  contains: [Docker, docker]
  pattern:
  - Unable to find image '[^\n]*(?:denied|not found|[Ee]rror)
  - 'image: \S+ is not trusted'
  - Invalid docker (?:\w+ )?mount
  - Cannot connect to the Docker daemon
  - DOCKER_IMAGE not set
  - 'Feature disabled: docker'
  meaning: A node could not run a Docker container.
  advice: >-
    Try `docker pull IMAGE` on that node. The [docker] section of container-executor.cfg must be enabled and must allow
    the registry, the network and each mount. What you allow applies to all users. Mounting docker.sock, `/` or a
    writable /etc gives root on the node.
- id: yarn.container_cgroup_failed
  contains: [ResourceHandlerChain.preStart() failed, Failed to create cgroup at, Unable to write to /sys/fs/cgroup]
  meaning: A node could not put a container into its cgroup.
  advice: >-
    The NodeManager's user must own the cgroup in yarn.nodemanager.linux-container-executor.cgroups.hierarchy. systemd
    or a reboot may have removed it: recreate it, then run `bdops yarn restart NODE`.
  source: https://github.com/GoogleCloudDataproc/initialization-actions/issues/996
  examples:
  - 'ResourceHandlerException: Failed to create cgroup at /sys/fs/cgroup/devices/yarn/c_1'
- id: yarn.container_on_bad_disks
  contains: ['exitCode: -101', 'Exit status: -101', 'Exit code:-101']
  pattern: '{ENDED_WITH}-101\b'
  meaning: A container was started on a node whose disks are bad.
  advice: '`bdops yarn nodes` shows that node''s health report. Free space there, or repair the disk.'
- id: yarn.container_lost_in_restart
  contains: ['exitCode: 154', exit code 154, Unable to recover container, while waiting for exit code from]
  meaning: A container was lost when its NodeManager restarted.
  advice: >-
    After the restart, the process was gone without an exit code. If the host was not rebooted, the service manager
    kills containers too: systemd needs KillMode=process.
- id: yarn.container_from_before_restart
  contains: [allocated by a previous RM, No NMToken sent for, NodeManager is in the process of shutting down]
  meaning: A container was allocated before a server restart.
  advice: >-
    This is transient: the ApplicationMaster requests a new one. If applications fail because of it, enable recovery on
    the ResourceManagers and nodes (YARN_RECOVERY_OFF) and allow more attempts.
- id: yarn.fetch_failed
  contains: [FetchFailedException, Exceeded MAX_FAILED_UNIQUE_FETCHES, Too many fetch failures, Too Many fetch failures]
  meaning: A task could not fetch shuffle output.
  advice: >-
    Check the source node: its NodeManager may have been restarted, drained or short of heap, or its executor was
    killed. Otherwise test its shuffle port (13562, or 7337 for Spark) from another node.
- id: yarn.spark_driver_unreachable
  contains: [Failed to connect to driver]
  meaning: Spark's ApplicationMaster cannot reach the driver.
  advice: >-
    In client mode, the nodes must reach the submitting host: check spark.driver.host, spark.driver.port and its
    firewall. Or use --deploy-mode cluster.
- id: yarn.spark_context_timeout
  contains: [SparkContext did not initialize after, 'Futures timed out after [100000 milli']
  meaning: The Spark driver did not start in time.
  advice: >-
    The code must create the SparkSession first, within spark.yarn.am.waitTime, and must not set the master to `local`.
- id: yarn.python_missing
  contains: [Cannot run program ", No module named]
  pattern: 'Cannot run program "[^"]*python[^"]*"|(?:ModuleNotFoundError|ImportError): No module named'
  meaning: A container cannot find Python or a Python module.
  advice: >-
    The Python in PYSPARK_PYTHON must exist on every node, with the same modules. Or ship an environment with --archives
    and set spark.yarn.appMasterEnv.PYSPARK_PYTHON to its Python.
- id: yarn.bad_substitution
  contains: [bad substitution]
  meaning: A container's launch script has a variable that the shell cannot expand.
  advice: >-
    Usually a classpath in mapred-site.xml still contains ${hdp.version} or similar. Set it with -D in the
    ApplicationMaster's Java options, or replace it with its value.
- include: hdfs_client.impersonation_denied
  advice: >-
    Set hadoop.proxyuser.USER.hosts and .groups in core-site.xml, then run -refreshSuperUserGroupsConfiguration with
    both `yarn rmadmin` and `hdfs dfsadmin`. Grant this only to a trusted service, which can then act as all those
    users. List the groups and hosts instead of using `*`.
- id: yarn.container_released_lost_node
  contains: [Container released on a *lost* node]
  meaning: A container was on a lost node.
  advice: >-
    `bdops yarn nodes` shows lost and unhealthy nodes; full disks also cause this. Keep ApplicationMasters off hosts
    that can disappear, such as spot instances.
- id: yarn.container_killed_externally
  contains: [Exit code is 137, 'exitCode: 137']
  pattern: 'Exit code is 137|exitCode: 137\b(?![\s\S]*Exit code is 137)'
  meaning: A container was killed from outside YARN.
  advice: >-
    `dmesg -T` on the node shows whether the kernel's OOM killer did it. If so, let the application request more memory,
    or lower yarn.nodemanager.resource.memory-mb. If not, the JVM exited on a full heap, or it did not stop when asked.
- id: yarn.application_master_timed_out
  contains: [ApplicationMaster for attempt]
  pattern: ApplicationMaster for attempt \S+ timed out
  meaning: An ApplicationMaster stopped reporting to the ResourceManager.
  advice: >-
    It sent no heartbeat for yarn.am.liveness-monitor.expiry-interval-ms. Read its log: it hung at startup, had too
    little heap, or could not reach the scheduler port.
- id: yarn.application_file_changed
  contains: [changed on src filesystem]
  meaning: An application file was replaced after submission.
  advice: >-
    Resubmit the application. Give each version of a file a new name, and keep the files in HDFS: copies on local disks
    have different timestamps.
- id: yarn.staging_files_missing
  contains: [/.sparkStaging/, /.staging/]
  pattern: 'FileNotFoundException: File [^\n]{0,300}/\.(?:sparkS|s)taging/'
  meaning: An application's staging files are missing.
  advice: >-
    Read the log of its first attempt: a failing ApplicationMaster may delete them. If the path starts with `file:`, the
    client lacks fs.defaultFS.
- id: yarn.local_file_missing
  contains: ['failed: File file:/']
  pattern: '\} failed: File file:/\S+ does not exist'
  meaning: An application file is not on the node's local disk.
  advice: >-
    A `file:` path must exist on every node. Usually the client lacks fs.defaultFS and staged the file on its own host:
    give it the cluster's core-site.xml (HADOOP_CONF_DIR) and resubmit.
  source: https://github.com/apache/incubator-heron/issues/1442
  examples:
  - 'ResourceLocalizationService: { file:/tmp/job-1/job.jar, 1475045292000, ARCHIVE, null } failed: File file:/tmp/job-1/job.jar does not exist'
- id: yarn.local_dir_permissions
  contains: [Permission mismatch for, Error checking file stats for]
  meaning: A node's local directory is missing or not owned by the NodeManager.
  advice: >-
    Each of yarn.nodemanager.local-dirs must exist and be owned by the NodeManager's user, with mode 755: check with `ls
    -ldn PATH`. Change only that directory, without -R: directories under `usercache` belong to their users.
  examples:
  - Error checking file stats for /data/nm -1 No such file or directory
- id: yarn.usercache_permissions
  contains: [/usercache/]
  pattern:
  - Can't create directory \S+/usercache/\S+ - Permission denied
  - Path \S+/usercache/\S+ has permission \d+ but needs permission
  meaning: A user's directory on a node has the wrong owner or mode.
  advice: >-
    `namei -l PATH` on the node shows which one. After enabling Kerberos or changing user IDs, run `bdops yarn stop
    NODE`, empty each `usercache`, and start the node.
  examples:
  - Path /data/nm/usercache/hive/appcache has permission 700 but needs permission 750
- id: yarn.local_dirs_full
  contains:
  - No space available in any of the local directories
  - Could not find any valid local directory for
  - No space left on device
  pattern:
  - No space available in any of the local directories
  - Could not find any valid local directory for
  - 'exitCode: -1000\b[^\n]*No space left on device'
  meaning: A node has no space for an application's files.
  advice: >-
    Free space in yarn.nodemanager.local-dirs, and check that they are writable. The shuffle of one large application
    can fill them.
- id: yarn.mapreduce_not_found
  contains: [main class org.apache.hadoop.mapreduce.v2.app.MRAppMaster]
  meaning: Containers cannot find MapReduce.
  advice: >-
    Set HADOOP_MAPRED_HOME in yarn.app.mapreduce.am.env, mapreduce.map.env and mapreduce.reduce.env of the client's
    mapred-site.xml.
- id: yarn.java_not_found
  contains: ['/bin/java: No such file or directory']
  meaning: Containers cannot find Java.
  advice: >-
    Set JAVA_HOME in hadoop-env.sh on the nodes, then run `bdops yarn restart`. A Java update may have removed the
    directory that the NodeManagers started with.
- include: jvm.wrong_java_version
  advice: >-
    Install a newer Java on all nodes and set JAVA_HOME in the application's environment, or build the application for
    the nodes' Java version.
- id: yarn.native_library_missing
  contains: [error while loading shared libraries, version `GLIBC, version `CXXABI]
  pattern: error while loading shared libraries|version `(?:GLIBC|GLIBCXX|CXXABI)_[\d.]+' not found
  meaning: A container's program lacks a native library, or needs a newer one.
  advice: >-
    `ldd PROGRAM` on that node shows what is missing. Install it on all nodes, or ship it and set LD_LIBRARY_PATH in the
    application's environment. If a version is not found, build the program on the nodes' operating system.
  examples:
  - 'python: /lib64/libc.so.6: version `GLIBC_2.14'' not found (required by ./a.so)'
- id: yarn.command_not_found
  contains: ['exitCode: 127', Exit code is 127, 'Exit code: 127', non-zero exit code 127, ' is : 127']
  pattern: '(?:exitCode: |Exit code(?: is|:) |non-zero exit code |Exit code from container \S+ is : )127\b'
  meaning: A container could not find its command.
  advice: >-
    Exit code 127 means a command was not found, usually Java. Check that the JAVA_HOME set by the application or
    hadoop-env.sh exists on every node. `yarn logs -applicationId ID` names the command.
  examples:
  - Container exited with a non-zero exit code 127
- id: yarn.command_not_executable
  contains: ['exitCode: 126', Exit code is 126, 'Exit code: 126', non-zero exit code 126, ' is : 126']
  pattern: '(?:exitCode: |Exit code(?: is|:) |non-zero exit code |Exit code from container \S+ is : )126\b'
  meaning: A container could not run its command.
  advice: >-
    Exit code 126 means a command is not executable. Check its permissions, and check for `noexec` on the disks of
    yarn.nodemanager.local-dirs. `yarn logs -applicationId ID` names the command.
  examples:
  - 'Exit code: 126'
- id: yarn.container_crashed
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
  meaning: A container's process crashed.
  advice: >-
    The JVM or a native library crashed. `yarn logs -applicationId ID` shows the start of the hs_err file, which names
    the library or a lack of memory.
  examples:
  - 'Exit code from container container_1_0001_01_000002 is : 139'
- id: yarn.application_init_failed
  contains: [initialization failed (exitCode=, 'startLocalizer is :']
  meaning: A node could not prepare an application's directories.
  advice: >-
    On that node, check that container-executor exists with mode 6050 and its .cfg file, that
    yarn.nodemanager.local-dirs are writable, and that the user exists. The NodeManager's log says which failed.
  source: https://github.com/apache/hadoop/pull/6960
  examples:
  - "WARN LinuxContainerExecutor: Exit code from container container_1_7_02_000001 startLocalizer is : -1\nPrivilegedOperationException: java.io.IOException: Cannot run program \"/ce/container-executor\": error=2"
- id: yarn.delegation_token_expired
  contains: [DELEGATION_TOKEN]
  pattern: DELEGATION_TOKEN.*(?:can't be found in cache|(?:is|has) expired)
  meaning: An application's delegation token has expired.
  advice: >-
    Tokens expire, by default within 7 days. Submit longer-running applications with a keytab (Spark: --principal and
    --keytab).
- id: yarn.invalid_amrm_token
  contains: [Invalid AMRMToken from]
  meaning: An ApplicationMaster's AMRM token uses an expired key.
  advice: >-
    The key rolls daily, and the ApplicationMaster must pick up the new token. Hadoop clients up to 2.6.0 may not
    (YARN-3103): update the application's Hadoop jars. If the ResourceManager restarted, check that recovery is enabled.
  source: https://github.com/apache/gobblin/issues/831
  examples:
  - 'SecretManager$InvalidToken: Invalid AMRMToken from appattempt_1_0002_000001'
# A killed ApplicationMaster may call once more before it exits.
- id: yarn.attempt_unknown
  contains: [not found in AMRMTokenSecretManager]
  min_count: 10
  meaning: An ApplicationMaster is calling a ResourceManager that no longer knows its attempt.
  advice: >-
    YARN abandoned the attempt: it was killed, its node was lost, or the ResourceManager restarted without recovery.
    Search the ResourceManager's log for the attempt ID.
  examples:
  - 'InvalidToken: appattempt_1_0002_000001 not found in AMRMTokenSecretManager.'
- include: hdfs_client.permission_denied
  advice: >-
    Grant the named user access in HDFS. Every submitting user needs a home directory in /user. If a directory is
    missing, create it; do not open up its parent.
  source: https://github.com/jupyterhub/yarnspawner/issues/5
  examples:
  - 'AccessControlException: Permission denied: user=a, access=WRITE, inode="/user/a/.b":root:a:drwx'
- include: hdfs_client.unavailable
  also_contains: [QuotaExceededException, could only be written to]
  source: https://github.com/microsoft/pai/issues/133
  examples:
  - "FATAL resourcemanager.ResourceManager: Error starting ResourceManager\nServiceStateException: File /yarn/node-labels/mirror could only be replicated to 0 nodes"
- include: kerberos.no_ticket
  also_contains: ['Client cannot authenticate via:[TOKEN, KERBEROS]', can be issued only with kerberos]
  advice: >-
    A client needs `kinit`. Containers have only the tokens they were submitted with: have the client fetch one for that
    service, or submit with a keytab (Spark: --principal and --keytab).
- id: yarn.container_logs_too_large
  contains: [is logging beyond the container, 'exitCode: -109', 'Exit status: -109', 'Exit code:-109']
  pattern:
  - is logging beyond the container
  - '{ENDED_WITH}-109\b(?![\s\S]*is logging beyond)'
  meaning: A container was killed because its logs were too large.
  advice: Let the application log less or roll its logs, or raise the limits of yarn.nodemanager.container-log-monitor.
- include: jvm.invalid_option
  also_contains: [Could not create the Java Virtual Machine, during initialization of VM]
  advice: >-
    Fix the application's Java options or the client's defaults. Newer Java versions reject options of removed garbage
    collectors. -Xms and -Xmx must fit the node.
- include: jvm.main_class_missing
  advice: >-
    Check the client's yarn.application.classpath and the framework archive (tez.lib.uris, spark.yarn.archive). The
    paths must be valid on every node.
- id: yarn.no_such_method_error
  contains: [java.lang.NoSuchMethodError]
  meaning: An application has two versions of a library.
  advice: >-
    The named class is present in a different version than the application was built with, often from a Hadoop jar.
    Build the application for this cluster, or shade that library.
- id: yarn.module_access_denied
  contains: [InaccessibleObjectException, does not export]
  pattern: InaccessibleObjectException|IllegalAccessError[^\n]*does not export
  meaning: Java denies an application access to JDK internals.
  advice: >-
    The application runs on Java 17 or later but was built for an older version. Add --add-opens for the named package
    to the Java options of the ApplicationMaster and tasks, or set its JAVA_HOME to an older Java.
- id: yarn.no_class_def_found_error
  contains: [NoClassDefFoundError, ClassNotFoundException]
  pattern: '(?:User class threw|exitCode: |Exception in thread "main")[^\n]*(?:NoClassDefFoundError|ClassNotFoundException)'
  meaning: An application lacks a class.
  advice: >-
    Ship the jar that contains the class with the application. For a Hadoop class, check yarn.application.classpath and
    the framework archive. After "Could not initialize class", the first error in the log is the cause.
- id: yarn.task_timed_out
  contains: ['AttemptID:']
  pattern: 'AttemptID:\S+ (?:task timeout set: \S+, taskTimedOut: true|Timed out after)'
  meaning: A MapReduce task reported no progress for too long.
  advice: >-
    The task's stdout has a thread dump that shows where it hung: `yarn logs -applicationId ID`. If one record can take
    that long, report progress from the code or raise mapreduce.task.timeout.
  examples:
  - AttemptID:attempt_1 Timed out after 600
# The remaining rules are the least specific, so they come last.
- id: yarn.application_master_launch_failed
  contains: [Error launching appattempt]
  is_wrapper: true
  meaning: The ResourceManager could not launch an ApplicationMaster on its node.
  advice: >-
    It never started, so it has no log. Check that the ResourceManager can resolve the node's name and reach the port in
    yarn.nodemanager.address. Then read the NodeManager's log.
- id: yarn.too_many_executor_failures
  contains: [Max number of executor failures]
  meaning: Too many Spark executors failed.
  advice: >-
    This is a symptom. `yarn logs -applicationId ID` shows why the first executors exited: usually memory, or one bad
    node.
- id: yarn.container_preempted
  contains: [Container preempted by scheduler, 'exitCode: -102', 'Exit status: -102', 'Exit code:-102']
  pattern:
  - Container preempted by scheduler
  - '{ENDED_WITH}-102\b(?![^\n]*Container preempted)'
  meaning: A container was preempted for another queue.
  advice: >-
    Its queue used more than its share: `bdops yarn queues`. Raise that share, or set `disable_preemption` for a queue
    whose work must not be interrupted.
- id: yarn.lifetime_exceeded
  contains: [has exceeded the lifetime period]
  meaning: An application exceeded its maximum lifetime.
  advice: >-
    Check the queue's `default-application-lifetime` and `maximum-application-lifetime`. Streaming jobs need a queue
    without them.
- id: yarn.label_not_accessible
  contains: [Invalid label resource request, InvalidLabelResourceRequestException]
  meaning: An application requests a label that it cannot use.
  advice: The label must be in `yarn cluster --list-node-labels` and in the queue's `accessible-node-labels`.
- include: dns.unknown_host
  examples:
  - "ERROR Error starting NodeManager\nCaused by: java.net.UnknownHostException: nn"
- id: yarn.localization_failed
  contains: ['exitCode: -1000', Failed to download resource]
  pattern: 'exitCode: -1000\b|Failed to download resource'
  is_wrapper: true
  meaning: A node could not download a container's files.
  advice: >-
    The container never ran, so it has no log. Check that the named file exists and that the user can read it. `yarn
    application -status ID` and the NodeManager's log have the full error.
- id: yarn.application_master_terminated
  contains: ['exitCode: 143']
  pattern: 'exitCode: 143\b'
  meaning: An ApplicationMaster was told to stop.
  advice: >-
    Exit code 143 follows SIGTERM and is a symptom. `yarn logs -applicationId ID` shows whether its heap was full, and
    the NodeManager's log shows whether YARN stopped it.
- id: yarn.exit_code_13
  contains: ['exitCode: 13']
  pattern: 'exitCode: 13\b'
  is_wrapper: true
  meaning: An ApplicationMaster exited with code 13.
  advice: >-
    In Spark, 13 means the driver created no SparkContext: it failed earlier, took too long, or sets the master to
    `local`. `yarn logs -applicationId ID` shows which.
  examples:
  - '2026-03-01 10:00:00,123 INFO mapreduce.Job: Job job_1_7 failed with state FAILED due to: Application application_1_7 failed 2 times due to AM Container for appattempt_1_7_000002 exited with  exitCode: 13'

slow:
- id: yarn.jvm_pause
  contains: [Detected pause in JVM or host machine]
  min_count: 3
  meaning: The process paused.
  advice: >-
    If the next lines list garbage collections, check heap use (`bdops yarn status`, `jstat -gcutil PID`) and raise the
    heap if it is full. Otherwise the host is swapping or overloaded.
  examples:
  - "INFO JvmPauseMonitor: Detected pause in JVM or host machine\nINFO JvmPauseMonitor: Detected pause in JVM or host machine\nINFO JvmPauseMonitor: Detected pause in JVM or host machine"

harmless:
- id: yarn.finished_application_unknown
  contains: [No application Attempt for application]
  meaning: The server was told that an application finished, but has not run it since startup.
  advice: This is harmless by itself, although it is logged as an error.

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
    dfs\.: It is set in hdfs-site.xml of the process that logged this.
    .: It is set in core-site.xml of the process that logged this.
  defaults:
    outer: true

subsystems:
- id: yarn.subsystem.state_machine
  pattern: InvalidStateTransiti?onException
  name: a state machine that received a late or duplicate event
  advice: >-
    Usually a kill or restart raced with other work, which is harmless. If the application or container now hangs, its
    owner can kill it, which loses its work. Search Hadoop's issue tracker for the event and the state.
- id: yarn.subsystem.state_store
  pattern: persisted RM|state store operation|(?:[Ss]toring|[Rr]emoving) (?:RM|master key)
  frames: RMStateStore|resourcemanager\.recovery\.|FromStateStore
  name: the ResourceManager's state store
  advice: >-
    yarn.resourcemanager.store.class shows where it is: run `bdops zk check` or `bdops hdfs check`, and check the owner
    and permissions of its path. Do not format the store: that ends all applications.
- id: yarn.subsystem.resourcemanager_leader_election
  pattern: HealthCheckFailedException
  frames: Elector|HAUtil|\.ha\.|transitionTo(?:Active|Standby)
  name: ResourceManager leader election
  advice: >-
    `bdops yarn status` shows which one is active. Run `bdops zk check`, and compare yarn.resourcemanager.ha.* and
    hadoop.zk.address on all ResourceManagers. Each cluster needs its own yarn.resourcemanager.cluster-id.
- id: yarn.subsystem.queue_placement_rules
  frames: resourcemanager\.placement\.|Placement(?:Rule|Manager|Policy)|MappingRule|QueueMapping
  name: the queue placement rules
  advice: >-
    Compare yarn.scheduler.capacity.queue-mappings (fair scheduler: queuePlacementPolicy) with `bdops yarn queues` and
    with `id USER` on the ResourceManager's host.
- id: yarn.subsystem.scheduler_configuration_api
  frames: ConfigurationUpdateAssembler|MutableCSConf|Configuration[sS]tore
  name: the scheduler configuration API
  advice: >-
    With yarn.scheduler.configuration.store.class set, the queues live in that store and capacity-scheduler.xml is not
    reread. Compare the change with /ws/v1/cluster/scheduler-conf.
- id: yarn.subsystem.container_placement_constraints
  frames: \.constraint\.|AllocationTags|PlacementConstraint
  name: container placement constraints
  advice: >-
    Check the constraints and tags in the application's requests, and
    yarn.resourcemanager.placement-constraints.handler.
- id: yarn.subsystem.node_labels_attributes
  pattern: Node (?:Label|[Aa]ttribute)
  frames: nodelabels\.|Node(?:Label|Attribute|Descriptor)
  name: node labels and attributes
  advice: >-
    Compare the names in the message with `yarn cluster --list-node-labels` and `yarn nodeattributes -list`. They are
    stored in yarn.node-labels.fs-store.root-dir; a node reports its own through yarn.nodemanager.node-labels.provider.
- id: yarn.subsystem.resource_types
  pattern: ResourceNotFoundException
  frames: util\.resource\.|\bresource\.Resource|ResourceProfile
  name: resource types
  advice: >-
    A resource must have the same name and unit in resource-types.xml on all ResourceManagers, nodes and clients. Also
    check how the queue or request spells it.
- id: yarn.subsystem.applicationmaster_service
  pattern: Calling allocate on|Cannot release container|doesn't recognize AttemptId
  frames: ApplicationMasterService|AMSProcess|AllocatorAMService
  name: the ApplicationMaster service
  advice: >-
    This concerns one application. Find its attempt in the preceding lines: calls from an abandoned ApplicationMaster
    are harmless. Otherwise see its own log for what it requested.
- id: yarn.subsystem.reservations
  frames: \.reservation\.
  name: reservations
  advice: >-
    Check the reservation's time and size, and the queue's `reservable` setting. Or submit without the reservation.
- id: yarn.subsystem.fair_scheduler
  frames: \bfair\.|FairScheduler
  name: the fair scheduler
  advice: >-
    Check the named queue, limit or application with `bdops yarn queues` and in yarn.scheduler.fair.allocation.file on
    each ResourceManager. The file is reloaded within seconds.
- id: yarn.subsystem.capacity_scheduler
  frames: \bcapacity\.|CapacityScheduler
  name: the capacity scheduler
  advice: >-
    Check the named queue and its parent with `bdops yarn queues` and in yarn.scheduler.capacity.QUEUE.* in
    capacity-scheduler.xml on each ResourceManager. After a change, run `yarn rmadmin -refreshQueues`.
- id: yarn.subsystem.scheduler
  frames: resourcemanager\.scheduler\.(?!SchedulerUtils)
  name: the scheduler
  advice: Look up the named queue or application with `bdops yarn queues` and `bdops yarn apps`.
- id: yarn.subsystem.delegation_token_renewal
  frames: DelegationTokenRenewer
  name: delegation token renewal
  advice: >-
    The ResourceManager must be able to reach the token's service, know its nameservice, and be the token's renewer.
- id: yarn.subsystem.yarn_tokens_keys
  frames: yarn\.(?:\w+\.)*security\.|SecretManager|ContainerManagerImpl\.authorize
  name: YARN's tokens and keys
  advice: >-
    Compare the clocks, and compare the node's registered name with the name that is called. A restart without recovery
    invalidates tokens: that application must be restarted.
- id: yarn.subsystem.applicationmaster_launcher
  frames: amlauncher\.
  name: the ApplicationMaster launcher
  advice: >-
    From the ResourceManager's host, test the node's name and the port in yarn.nodemanager.address. Then read that
    NodeManager's log.
- id: yarn.subsystem.resourcemanager_node_list
  frames: NodesListManager|HostsFileReader|ResourceTrackerService|\brmnode\.|DecommissioningNodes|RackResolver
  name: the ResourceManager's node list
  advice: >-
    `bdops yarn nodes` shows the node's state. Check the files in yarn.resourcemanager.nodes.exclude-path and
    .include-path, the rack topology script and that NodeManager's log.
- id: yarn.subsystem.resourcemanager_client_service
  pattern: Failed to submit \S+ to YARN|submitted by user|App to be moved|ApplicationNotFoundException
  frames: ClientRMService|RMAppManager|RMServerUtils|SchedulerUtils|AdminService
  name: the ResourceManager's client service
  advice: >-
    One request failed. The audit line (RMAuditLogger) shows the user and address. Compare the request with `yarn
    application -status ID`, and its user with the queue ACLs and yarn.admin.acl.
- id: yarn.subsystem.recovery_store
  frames: NM\w*StateStore|nodemanager\.recovery\.
  name: the NodeManager's recovery store
  advice: >-
    Check the disk and owner of yarn.nodemanager.recovery.dir on that node, and whether another version wrote it. With
    an empty directory the NodeManager starts, but forgets its containers.
- id: yarn.subsystem.nodemanager_gpu_device_plugins
  frames: resourceplugin\.|\bgpu\.|Gpu|Nvidia|Fpga
  name: the NodeManager's GPU and device plugins
  advice: >-
    On that node, run the vendor's tool (`nvidia-smi`) as the NodeManager's user. Check
    yarn.nodemanager.resource-plugins.* and the device's section in container-executor.cfg.
- id: yarn.subsystem.nodemanager_traffic_control
  frames: TrafficControl|Network(?:PacketTagging|TagMapping)
  name: the NodeManager's traffic control
  advice: >-
    Run `tc qdisc show` on that node. Check yarn.nodemanager.resource.network.*, feature.tc.enabled in
    container-executor.cfg, and the permissions of hadoop.tmp.dir.
- id: yarn.subsystem.cgroups
  frames: C[Gg]roup|linux\.resources\.|ResourceHandlerChain
  name: the NodeManager's cgroups
  advice: >-
    On that node, compare `mount | grep cgroup` and the hierarchy's owner with
    yarn.nodemanager.linux-container-executor.cgroups.*. Older Hadoop versions need cgroups v1.
- id: yarn.subsystem.nodemanager_container_runtime
  frames: Docker|Runc|OCIContainer|DelegatingLinuxContainerRuntime
  name: the NodeManager's container runtime
  advice: >-
    Compare the application's YARN_CONTAINER_RUNTIME_* with yarn.nodemanager.runtime.linux.* and container-executor.cfg
    on that node. The preceding lines show the command and Docker's output.
- id: yarn.subsystem.container_executor
  frames: LinuxContainerExecutor|\bprivileged\.|PrivilegedOperation
  name: container-executor
  advice: >-
    Its output is in the NodeManager's log, next to the exit code. Run `container-executor --checksetup` on that node as
    the NodeManager's user, and check container-executor.cfg and `id USER`.
- id: yarn.subsystem.nodemanager_directories
  pattern: configured (?:local|log) directories
  frames: DirectoryCollection|LocalDirsHandler|DeletionService|\bdeletion\.
  name: the NodeManager's directories
  advice: >-
    Check yarn.nodemanager.local-dirs and .log-dirs on that node with `df -h`, `df -i`, `namei -l PATH` and `dmesg -T`.
- id: yarn.subsystem.container_file_localization
  frames: \blocalizer\.|FSDownload
  name: container file localization
  advice: >-
    Read the file as the application's user, and check that an archive is complete. A public file and all its parent
    directories must be world-readable. Otherwise check yarn.nodemanager.local-dirs on that node.
- id: yarn.subsystem.log_aggregation
  frames: logaggregation\.|LogAggregat|AggregatedLog|LogsCLI
  name: log aggregation
  advice: >-
    Applications run without it. Check the owner, mode and size of the application's files in
    yarn.nodemanager.remote-app-log-dir. Nodes and readers need the same yarn.log-aggregation.file-formats.
- id: yarn.subsystem.nodemanager_auxiliary_service
  frames: AuxServices|ShuffleHandler|YarnShuffleService|ExternalS?\w*Block(?:Handler|Resolver)
  name: a NodeManager auxiliary service
  advice: >-
    Check yarn.nodemanager.aux-services on that node, and each service's class, jar version and port. Missing shuffle
    files follow a finished application or a failed disk.
- id: yarn.subsystem.nodemanager_health_check
  frames: NodeHealth
  name: the NodeManager's health check
  advice: Run the script in yarn.nodemanager.health-checker.* on that node as the NodeManager's user.
- id: yarn.subsystem.nodemanager_heartbeats
  pattern: NodeStatusUpdater\.?$
  frames: NodeStatusUpdater
  name: the NodeManager's heartbeats
  advice: >-
    `bdops yarn nodes` shows whether the node is back. Read the ResourceManager's log at that time. After a restart or
    failover every node registers again, which is harmless.
- id: yarn.subsystem.nodemanager_container_monitor
  frames: ContainersMonitor|ProcfsBased|ResourceCalculatorP|NodeManagerHardwareUtils
  name: the NodeManager's container monitor
  advice: Check yarn.nodemanager.resource.* on that node, and that the NodeManager's user can read /proc (`hidepid`).
- id: yarn.subsystem.nodemanager_container_manager
  frames: containermanager\.|ContainerExecutor|launcher\.ContainerLaunch
  name: the NodeManager's container manager
  advice: >-
    Follow the container or application ID through that NodeManager's log. If the errors began with a restart, check
    whether the node's name or yarn.nodemanager.address changed.
- id: yarn.subsystem.timeline_service
  frames: '[Tt]imeline|applicationhistoryservice'
  name: the timeline service
  advice: >-
    Test yarn.timeline-service.webapp.address from this host, and read that server's log. Applications run without it if
    yarn.timeline-service.enabled=false.
- id: yarn.subsystem.yarn_web_ui_proxy
  frames: yarn\.(?:\w+\.)*(?:webapp|webproxy)\.|HttpServer2
  name: the YARN web UI and its proxy
  advice: Check the webapp.address setting, yarn.http.policy, ssl-server.xml and hadoop.http.authentication.*.
- id: yarn.subsystem.service_initialization
  frames: (?:Resource|Node)Manager(?:\$\w+)?\.(?:create|validate|serviceInit)
  name: service initialization
  advice: Search yarn-site.xml for the named class or value, and compare the file with that of a working server.
- id: yarn.subsystem.event_dispatcher
  frames: (?:Async|Event)Dispatcher$
  name: the event dispatcher
  advice: >-
    If events pile up, `jstack PID` shows what the dispatcher is waiting for: a store, a timeline server or a lock.
- id: yarn.subsystem.mapreduce_shuffle
  frames: task\.reduce\.|mapred\.IFile\$Reader
  name: the MapReduce shuffle
  advice: >-
    The preceding lines name the source node. If it is always the same node, read its NodeManager's log, check its disks
    and test its port 13562.
- id: yarn.subsystem.hadoop_streaming_script
  frames: PipeMap|hadoop\.streaming\.
  name: a Hadoop Streaming script
  advice: >-
    The script's own error is in the task's stderr: `yarn logs -applicationId ID`. Run the script by hand on a node with
    sample input.
- id: yarn.subsystem.job_output
  pattern: FileAlreadyExistsException
  frames: OutputCommitter|OutputFormat|\bapp\.commit\.
  name: a job's output
  advice: >-
    Check the output path as the job's user. It must not exist beforehand, and no other job may write to it. After a
    failed commit it may be half written.
- id: yarn.subsystem.job_input
  pattern: InvalidInputException
  frames: InputFormat|RecordReader|SplitMetaInfo|createSplits
  name: a job's input
  advice: >-
    As the job's user, check that the input path exists, has the expected format, and how many files it holds. If there
    are very many, combine them or raise mapreduce.job.split.metainfo.maxsize.
- id: yarn.subsystem.job_counters
  frames: \bcounters\.
  name: a job's counters
  advice: Use fewer counters, or raise mapreduce.job.counters.max on clients, nodes and the history server.
- id: yarn.subsystem.mapreduce_job_history
  frames: '[Jj]ob[Hh]istory|\.v2\.hs\.|ClientServiceDelegate'
  name: the MapReduce job history
  advice: >-
    The job itself may have succeeded. Check that the history server runs at the client's mapreduce.jobhistory.address,
    and check the permissions of its intermediate-done-dir and done-dir.
- id: yarn.subsystem.job_submission
  frames:
  - JobSubmitter|JobResourceUploader|mapreduce\.Cluster\b|YARNRunner|TokenCache|YarnClientImpl
  - deploy\.yarn\.Client\.(?!run\b)|deploy\.SparkSubmitArguments
  name: job submission
  advice: >-
    Check the client's arguments, jars, Kerberos ticket and HADOOP_CONF_DIR: it needs the cluster's core-site.xml,
    yarn-site.xml and mapred-site.xml.
- id: yarn.subsystem.mapreduce_applicationmaster
  frames: \.v2\.app\.|MRAppMaster|LocalContainerLauncher
  name: the MapReduce ApplicationMaster
  advice: >-
    Its log is the first container in `yarn logs -applicationId ID`: start at the first error. It needs the job's
    staging directory and the ResourceManager's port 8030.
- id: yarn.subsystem.mapreduce_task
  frames: YarnChild|mapred\.(?:Map|Reduce)?Task\b
  name: a MapReduce task
  advice: >-
    If the task lost its ApplicationMaster, read that log. Otherwise compare its attempts: failures on several nodes
    point to the code or data, and failures on one node point to that node.
- id: yarn.subsystem.spark_client
  frames: deploy\.yarn\.Client\.run\b|YarnClientSchedulerBackend
  name: the Spark client, which only sees that the application ended
  advice: >-
    `yarn application -status ID` shows YARN's reason, and `yarn logs -applicationId ID` shows the ApplicationMaster's
    error.
- id: yarn.subsystem.spark_task_serialization
  frames: ClosureCleaner|SerializationDebugger
  name: Spark task serialization
  advice: >-
    A function in the job uses an object that cannot be serialized, such as a connection. The `Serialization stack` in
    the driver's log names the field: create that object inside the function.
- id: yarn.subsystem.spark_query_analysis
  pattern: spark\.sql\.(?:\w+\.)*(?:Analysis|Parse)Exception
  name: Spark query analysis
  advice: >-
    Check that the named tables, columns and paths exist. In cluster mode the driver sees Hive tables only with
    hive-site.xml, and client files only with --files.
- id: yarn.subsystem.spark_executors_yarn
  frames: YarnAllocator|YarnScheduler|ExecutorRunnable|CoarseGrainedExecutorBackend
  name: Spark executors on YARN
  advice: >-
    `yarn logs -applicationId ID` shows the last lines of the first executor that exited, and its NodeManager's log
    shows whether YARN stopped it. Executors must be able to reach the driver's host and port.

subsystem_leads:
- id: yarn.lead.killed_by_user
  pattern: killed by user|Kill job \S+ received from|Killed by user
  advice: >-
    A user or client killed it. The ResourceManager's audit lines (`Kill Application Request`) show the user and
    address. Spark, Hive and Oozie also kill applications they have given up on.
- id: yarn.lead.tez_session_idle
  pattern: Session timed out
  advice: >-
    This Tez session received no work for tez.session.am.dag.submit.timeout.secs and shut down. Its client opens a new
    one. If the client had work for it, read the client's log.
- id: yarn.lead.user_program_failed
  pattern: User application exited with|Traceback \(most recent
  advice: >-
    The Python or R program failed. The traceback is in the first container's stdout in `yarn logs -applicationId ID`.
- id: yarn.lead.spark_driver_exited_early
  pattern: Shutdown hook called before final status
  advice: >-
    The Spark driver exited before its work was done, through System.exit, a signal or a full heap. See the end of `yarn
    logs -applicationId ID`.
- id: yarn.lead.stopped_on_request
  pattern: 'exitCode: -10[57]\b|Container [Kk]illed by (?:the ApplicationMaster|ResourceManager)|exitCode: -106\b'
  advice: >-
    The ApplicationMaster was stopped on request and did not crash. Search the ResourceManager and NodeManager logs for
    its ID: a node that re-registers without recovery kills its containers.
- id: yarn.lead.never_launched
  pattern: Container expired since it was unused
  advice: >-
    The ApplicationMaster got a container but was not started within ten minutes. Search the ResourceManager and
    NodeManager logs for its ID: lost nodes block the threads that launch ApplicationMasters.
- id: yarn.lead.lost_in_failover
  pattern: due to Attempt recovered after RM restart\.
  advice: >-
    The ApplicationMaster did not reconnect after a ResourceManager failover. Check that its yarn-site.xml lists both.
    `yarn logs -applicationId ID` shows what it tried. Work continues only if YARN_RECOVERY_OFF is ok.
- id: yarn.lead.exited_without_unregistering
  pattern: 'exitCode: 0\b'
  advice: >-
    The ApplicationMaster exited cleanly without unregistering from YARN. Check whether its code calls System.exit or
    sets Spark's master to `local`. `yarn logs -applicationId ID` shows whether the work was done.
- id: yarn.lead.task_failed
  weak_pattern: 'Task failed task_|Job failed as tasks failed|Status : FAILED'
  advice: >-
    One task failed on every attempt. Search `yarn logs -applicationId ID` for the task ID to find the error. Failures
    on several nodes point to the code or data, and failures on one node point to that node.
- id: yarn.lead.tez_task_failed
  weak_pattern: Vertex failed|failedDAGs=[1-9]|DAG did not succeed
  advice: >-
    A Tez task failed. Its error follows the first `Vertex failed` in `yarn logs -applicationId ID`; later errors are
    consequences.
- id: yarn.lead.spark_stage_failed
  weak_pattern: Job aborted due to stage failure
  advice: >-
    Spark aborted a stage. In `yarn logs -applicationId ID`, read the first `Lost task` and the last lines of any lost
    executor. Failures on several nodes point to the code, data or memory, and failures on one node point to that node.
- id: yarn.lead.spark_driver_failed
  weak_pattern: User class threw exception
  advice: >-
    The Spark driver exited with this error, and YARN only relays it. `yarn logs -applicationId ID` has the full stack
    trace, whose first frames name the library or service that failed.
- id: yarn.lead.spark_exit_code
  weak_pattern: 'exitCode: (?:10|11|12|15|16)\b'
  advice: >-
    `yarn logs -applicationId ID` has the error. In Spark, 10 is an ApplicationMaster error, 11 too many failed
    executors, 12 no contact with the ResourceManager, 15 an error in user code, and 16 a signal or System.exit.
- id: yarn.lead.flink_exit_code
  weak_pattern: 'exitCode: (?:239|-17|31)\b'
  advice: >-
    `yarn logs -applicationId ID` has the error. In Flink, 239 is a fatal JobManager error and 31 a failed startup.
- id: yarn.lead.never_ran
  weak_pattern: 'exitCode: -1\b'
  advice: The ApplicationMaster never ran, so it has no log. Search the log of its NodeManager for the container.
- id: yarn.lead.commit_failed
  weak_pattern: Job commit failed|during a commit|durring a commit
  advice: >-
    The job's work finished, but its output may be half written. The first ApplicationMaster's log in `yarn logs
    -applicationId ID` shows why the commit failed. Before rerunning, inspect the output and move aside only what this
    run wrote.
- id: yarn.lead.process_exited
  weak_pattern: 'exitCode: (?!13\b)\d'
  advice: >-
    The ApplicationMaster's process exited with this code, and YARN does not know why. Read stderr and the log of the
    first container in `yarn logs -applicationId ID`. If all such failures were on one node, check that node.

subsystem_notes:
- id: yarn.note.stderr_ends
  pattern: bytes of stderr :(?![\s\S]*bytes of stderr :)\s*(?:.*\n)*?(?!For more)(\S.*?)\s*(?:For more detailed output|\Z)
  unless: \w(Exception|Error)\b(?! from container-launch)
  advice: 'Its stderr ends with: \1.'
