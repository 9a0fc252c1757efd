# The log rules of Doris: fe.log, fe.out, be.INFO, be.out, and errors that clients receive.
# The texts are from the source of 0.15 to 3.x and from public reports. bdops/logs/rules.py describes the format.

fragments:
  AFTER_A_SWAP: >-
    A routine load stays with the old table, so note its `Progress`, stop it, and recreate it from the next offsets
  ALL_PARTITIONS: List every partition. Such a job does not read those that the topic gets later
  REJOIN_FE: >-
    If the other FEs have a master, stop this FE, drop it, move its `meta_dir` away, add it again in its role, and start
    it with `--helper MASTER:9010`
  LARGE_IMAGE: >-
    The download of an image of 1 GiB or more can time out. Raise `sync_image_timeout_second` on all FEs, or upgrade a
    release that lacks it
  COPY_FIRST: Delete nothing. Copy the `meta_dir` of every FE first
  ADDRESS: Set `priority_networks` so that it takes the address that `bdops doris status -v` shows
  NONE_DOWN: >-
    If no BE is down, look for a dropped BE, whose ID `SHOW BACKENDS` lacks: keep it stopped, and copy its data
    directories. Otherwise, `SHOW TABLET id` leads to the replicas, and one with a `LstFailedVersion` above 0 has missed
    loads. Doris repairs that only from an intact replica. Without one, restore or load the partition into a new table.
    A restore in place loses all loads since the backup
  REPLICAS: '`SHOW TABLET id` names its table, and gives the statement that lists its replicas'
  BAD_REPLICA: >-
    If another replica has all versions, mark this one as bad (`ADMIN SET REPLICA STATUS`), and Doris re-replicates it.
    If it is the only replica, do not mark it: copy what can still be read, and restore or load the partition into a new
    table. A restore in place loses all loads since the backup
  MAY_BE_WHOLE: >-
    The replica may be intact. `bdops doris check` shows whether the BE is short of memory or open files. If the table
    is loaded very often (DORIS_COMPACTION), pause its loads for a while, and try again
  ONE_COMPACTS: >-
    If one replica has far more versions than the others (`SHOW TABLET id` leads to them), turn off the table's
    `enable_single_replica_compaction`, which makes a replica wait for another's compactions. A replica that lacks a
    version (`LstFailedVersion` above 0) cannot compact either, until Doris repairs or drops it
  NEW_BACKUP: >-
    Inspect that file in the repository. If it is damaged there, this backup cannot restore the tablet: keep the source
    table, take a new backup, and test it with a restore under another name. If the source is gone, try an older backup
  WAL_STAYS: 'Its rows are not in the table yet: delete nothing in `group_commit_wal_path`'
  NEWER: >-
    This is most likely a bug in Doris. Save the stack trace (be.out of a BE), the version, and the statement or job.
    Search the release notes of newer versions for the trace's first lines
  # What Java throws where the code has met a case that it does not expect. A replay has its own messages.
  OWN_FAULT: 'java\.(?:lang|util)\.(?:NullPointer|IllegalState|ConcurrentModification|ClassCast|\w*IndexOutOfBounds|NoSuchElement|Arithmetic|IllegalMonitorState)Exception[^\n]*\n(?!(?:[ \t]+at [^\n]*\n)*?[ \t]+at \S*loadJournal)'
  THROWN_IN: '(?:[ \t]+at (?:java\.|com\.google\.)[^\n]*\n){0,8}[ \t]+at org\.apache\.doris\.'
  # The rest of a line, and its stack up to a restore at work. One that is replayed is a part of the FE's metadata.
  IN_RESTORE: '[^\n]*\n(?:[ \t]+at [^\n]*\n){0,40}?[ \t]+at \S*backup\.(?:BackupMeta\.fromFile|RestoreJob\.(?:run|download|checkAndPrepare))'
  OTHER_META: '(?:current meta version[^\n]{0,120}(?:lower|less|greater|larger) than|Could not set meta version)'
  # The last crash of a be.out or of gdb, up to a frame of its stack. Old releases name no signal after a failed check.
  CRASH: '(?:\*\*\* (?:SIG(?:SEGV|ABRT|BUS|FPE)|Check failure)|Program terminated with signal)(?![\s\S]*\*\*\* (?:SIG|Check failure))[^\n]*\n(?:[^\n]*\n){0,200}?[^\n]*?'
  # The first call of a stack that is Doris's or a library's, and not the handling of the signal or of the error.
  FRAME: '(?m)^ *\d+# +(?!doris::(?:signal|Status|Exception|get_stack_trace)|(?:std|google|os|__\w+|PosixSignals)::)(?:doris::(?:vectorized::)?)?(\w+(?:::~?\w+)+)'
  # The journal has given the FE a role, and has not taken it back since.
  HAS_ROLE: 'new FE type transfer: (?:MASTER|FOLLOWER|OBSERVER)(?![\s\S]*?new FE type transfer: )'
  # What stands before one of the BE's numbers of errors, in any release.
  CODE: '(?:\bE|\b(?:err|res|status|errcode|code|error) ?[=:] ?)-'

# Why a process ends, the surest first.
fatal:
- include: jvm.heap_too_small
  examples:
  - Too small initial heap
- id: doris.folder_server_nfs
  contains: [/.nfs0]
  pattern: busy.*/\.nfs0|/\.nfs0.*busy
  meaning: A directory of the server is on NFS.
  advice: >-
    NFS keeps a deleted file that is still open, as .nfsNUMBER, and Doris then fails to remove its directory.
    `storage_root_path` and `meta_dir` need local disks or block volumes. Start the server, and move a BE's data by
    adding one with such disks and decommissioning this one.
- id: doris.thread_process_reaper
  contains: [in thread "process reaper"]
  pattern: StackOverflowError[^\n]*"process reaper"
  meaning: A thread of the BE's own Java had too little stack.
  advice: >-
    No query causes that: the BE's native libraries use up the thread's small stack. Add
    `-Djdk.lang.processReaperUseDefaultStackSize=true` to the Java options in be.conf, or use a newer release.
- id: doris.vm_max_map_count
  contains: [vm.max_map_count]
  pattern: (?i)please set [^\n]{0,40}vm\.max_map_count|Set kernel parameter 'vm\.max_map_count
  meaning: The kernel allows a BE too few memory maps.
  advice: >-
    Run `sysctl -w vm.max_map_count=2000000` on the host, put it into /etc/sysctl.d, and start it. A container has its
    host's value: set it on each node of Kubernetes, or in the virtual machine of Docker Desktop.
  examples:
  - Please set vm.max_map_count to be 2000000 under root using 'sysctl -w ...'.
- id: doris.file_descriptors_limit_too_small
  contains:
  - file descriptors limit is too small
  - maximum number of open file descriptors
  - Set max number of open file descriptors
  - File descriptor number is less than
  meaning: The BE may open too few files.
  advice: >-
    Set `LimitNOFILE=655350` in its unit, or `ulimit -n` where it is started, and start it. Docker takes `--ulimit
    nofile=655350:655350`. In Kubernetes, raise the limit of the container runtime on the node.
  source: https://github.com/apache/doris/issues/19263
  examples:
  - fail to open StorageEngine, res=file descriptors limit is too small
- id: doris.config_field_error
  contains: ['config field error: ']
  meaning: A value in be.conf cannot be read.
  advice: >-
    Look at the line of the setting that it names, also in be_custom.conf. A unit, a comment, or a line that was
    appended without a line break all count as a part of the value.
- id: doris.isable_swap_memory
  contains: [isable swap memory]
  meaning: The BE does not start on a host with swap.
  advice: >-
    See in `free -h` that what is in swap fits into the available memory, or the kernel may kill other servers there.
    Run `swapoff -a` on the host, take the swap out of /etc/fstab, and start it.
  source: https://github.com/apache/doris/issues/39033
  examples:
  - Please disable swap memory before installation.
- id: doris.home_environment_variable
  contains: [JAVA_HOME environment variable is not, 'libjvm.so: cannot open']
  meaning: The start script finds no Java.
  advice: >-
    Set `JAVA_HOME` in fe.conf and be.conf to a JDK, 8 up to 2.1 and 17 from 3.0. A service does not read your profile.
  examples:
  - The JAVA_HOME environment variable is not defined correctly
- id: doris.need_unset_using
  contains: [need unset it using]
  meaning: The start script refuses to run while a proxy is set.
  advice: Unset `http_proxy`, `https_proxy` and the same in capitals, in the shell or unit that starts it.
  examples:
  - env 'http_proxy' = 'http://host1:3128', need unset it using 'unset http_proxy'
- id: doris.need_set_doris_home
  contains: [you need set DORIS_HOME, you need set PID_DIR, env DORIS_HOME is not set, env PID_DIR is not set]
  meaning: The server was not started by its script.
  advice: Start it with `bin/start_fe.sh` or `bin/start_be.sh`, also in a unit or a container. They set what it needs.
  examples:
  - env DORIS_HOME is not set.
- id: doris.illegal_option_pipefail
  contains: [Illegal option -o pipefail, '_fe.sh: ', '_be.sh: ']
  pattern: 'Illegal option -o pipefail|_[fb]e\.sh: [^\n]*(?:[Ss]yntax error|\\r''|\^M)'
  resolved_by: 'tart time: '
  meaning: The start script is run by the wrong shell, or a file has the line ends of Windows.
  advice: Run it with `bash`, not with `sh`. If the error shows `\r` or `^M`, run `dos2unix` on the script and the conf.
  examples:
  - 'bin/start_fe.sh: 19: set: Illegal option -o pipefail'
- id: doris.permission_denied
  contains: [Permission denied]
  pattern: '_[fb]e\.sh: [^\n]*Permission denied|(?:\.jdb|je\.lck|je\.info\S*|/fe\.\S*log|/image/\S+) \(Permission denied'
  resolved_by: 'tart time: '
  meaning: The server's user may not use one of its own files.
  advice: >-
    If it was once started or unpacked as root, give its user the path in the line, with `log`, `bin` and its data
    directories (`chown -R`). `lib/doris_be` must be executable. Delete nothing.
  examples:
  - 'bin/start_be.sh: line 340: /opt/doris/be/log/be.out: Permission denied'
- id: doris.fail_create_pid_file
  contains: [fail to create pid file, fail to save pid into pid file]
  meaning: The BE cannot write its pid file.
  advice: >-
    Check that its user may write be.pid in `bin`, or in `PID_DIR` of be.conf, and that the disk has free space. If it
    was once started as root, root may own that file.
  examples:
  - fail to create pid file.
- id: doris.error_loading_shared_libraries
  contains: [error while loading shared libraries, version `GLIBC, cannot execute binary file, symbol lookup error]
  meaning: The BE does not fit the libraries or the CPU of its host.
  advice: >-
    `ldd lib/doris_be` shows what it lacks, `file lib/doris_be` and `uname -m` whether it was built for this machine. If
    it names GLIBC, use a build or a host that fits. Do not replace the glibc of a host.
- id: doris.unsupported_system_page_size
  contains: [Unsupported system page size]
  meaning: The BE's allocator was built for smaller pages of memory than the kernel has.
  advice: '`getconf PAGESIZE` shows them, 64 kB on many ARM hosts. Use a build for that size, or a kernel with 4 kB.'
  examples:
  - '<jemalloc>: Unsupported system page size'
- include: jvm.invalid_option
  also_contains: [Could not create the Java Virtual Machine, Could not reserve enough space for, Invalid -Xlog option]
  advice: >-
    The line before names the option. Compare `JAVA_OPTS` in fe.conf or be.conf (`JAVA_OPTS_FOR_JDK_17` for that Java)
    with `java -version`, and `-Xmx` against the host's memory. An old conf does not fit a newer Java.
  source: https://github.com/dataease/dataease/issues/1134
  examples:
  - Invalid -Xlog option '-Xlog:gc*:/log/gc:time', see error log
- include: jvm.heap_unavailable
  contains: [insufficient memory for the Java Runtime, 'os::commit_memory']
  resolved_by: 'tart time: '
  advice: >-
    Compare `-Xms` and `-Xmx` in fe.conf or be.conf with `free -h`. Lower them, or the `mem_limit` of a BE on that host,
    or add memory. If enough is free, see `ulimit -u`, `vm.max_map_count`, and that `vm.overcommit_memory` is not 2.
  examples:
  - "OpenJDK 64-Bit Server VM warning: INFO: os::commit_memory(0x00000005c0000000, 8589934592, 0) failed; error='Cannot allocate memory' (errno=12)\n# There is insufficient memory for the Java Runtime Environment to continue."
- id: doris.jdk_built_another_kind_cpu
  contains: [Failed to initialize JNI]
  pattern: Failed to initialize JNI[^\n]*(?:incompatible architecture|wrong ELF class)
  meaning: The JDK is built for another kind of CPU than the BE.
  advice: >-
    Compare `file $JAVA_HOME/bin/java` with `file lib/doris_be`. Install a JDK for the BE's architecture, and set
    `JAVA_HOME` in be.conf to it.
- id: doris.failed_find_jni_util
  contains: [Failed to initialize JNI, Failed to find JniUtil, 'NoClassDefFoundError: org/apache/doris/udf/JniUtil']
  meaning: The BE cannot start its Java.
  advice: >-
    See `JAVA_HOME` and `JAVA_OPTS` in be.conf, and that all of `lib` is of this release. 1.2 needs the jar for Java
    UDFs there, which is a download of its own. be.out has Java's error.
  examples:
  - 'Exception in thread "main" java.lang.NoClassDefFoundError: org/apache/doris/udf/JniUtil'
- id: doris.mem_limit_larger_than_total_memory
  contains: [mem_limit is larger than the total memory, mem_limit is larger than whole memory]
  meaning: The BE's `mem_limit` is more than its host has.
  advice: Lower it in be.conf, and start it.
  examples:
  - mem_limit is larger than whole memory of the server. 65536 > 31000.
- id: doris.opts_jdk_not_set
  contains: [JAVA_OPTS_FOR_JDK_17 is not set, JAVA_OPTS_FOR_JDK_9 is not set]
  meaning: The FE's conf has no options for the Java that starts it.
  advice: >-
    The conf is of an older release. Take that line from the fe.conf of this one, put in your own `-Xmx`, and start it.
  examples:
  - JAVA_OPTS_FOR_JDK_9 is not set in fe.conf
- id: doris.error_read_config_file
  contains: [error read config file, error read custom config file]
  meaning: The BE cannot read its be.conf.
  advice: >-
    The line before names the key. Correct it in be.conf or be_custom.conf, without quotes or a comment behind it. If it
    is in neither, this build wrongly checks a value that is not set: give it its default in be_custom.conf, or use a
    newer release.
# Older releases only warn, and go on with the loopback address.
- id: doris.priority_networks_does_not_include_current
  contains: [priority_networks does not include the current IP]
  pattern: ERROR[^\n]*priority_networks does not include the current IP
  meaning: No address of the FE's host is in its `priority_networks`.
  advice: >-
    Compare `priority_networks` in fe.conf with `ip addr`. If the FE has run before, give the host its old address back:
    the metadata know the FE by that one.
  examples:
  - 2024-12-07 09:32:37,370 ERROR (main|1) ip address range configured for priority_networks does not include the current IP address
- id: doris.wrong_cidr_format
  contains: [wrong cidr format]
  meaning: The BE cannot read its `priority_networks`.
  advice: Write each network in be.conf as in `10.0.0.0/24`, with `;` between them and no comment behind.
  examples:
  - E20240506 15:19:57.553396 266457 wrong cidr format. cidr_str=192.0.2.1/33
- id: doris.try_get_fqdn
  contains: [when try to get FQDN, when try to parse FQDN, The FQDN of the parsed address, to start fe by using fqdn]
  meaning: The FE cannot match the name of its host with one of its addresses.
  advice: >-
    With `enable_fqdn_mode`, `hostname -f` must resolve to an address of this host, and that address back to the same
    name. Try both with `getent hosts`, and correct DNS or /etc/hosts.
  examples:
  - 2024-12-07 09:32:37,370 ERROR (main|1) Got a UnknownHostException when try to get FQDN
- id: doris.do_not_specify_helper_node_fe
  contains: [Do not specify the helper node to FE itself]
  meaning: The FE was given itself as its helper.
  advice: >-
    `--helper` takes the master's address and `edit_log_port`. Leave it out only for the very first FE, or one that has
    joined before. With an empty `meta_dir` and no helper, an FE makes a cluster of its own.
  examples:
  - 2024-12-07 09:32:37,370 ERROR (main|1) Do not specify the helper node to FE itself. Please specify it to the existing running Master or Follower FE
- id: doris.switch_deploy_mode
  contains: [switch deploy mode from]
  meaning: The `deploy_mode` in fe.conf is not the one that the metadata were made for.
  advice: >-
    The line names the old mode first: set `deploy_mode` back to it. A cluster cannot change between local and shared
    storage.
  examples:
  - 2024-12-07 09:32:37,370 ERROR (main|1) You can't switch deploy mode from local to cloud, maybe you need to check fe.conf
- id: doris.lower_case_table_names
  contains: ['''lower_case_table_names'' does not support modification']
  meaning: The FE has another `lower_case_table_names` than its cluster.
  advice: >-
    Set it to the value that the line expects, on every FE. It is fixed at the cluster's first start: another value
    needs a new cluster.
  examples:
  - 2024-12-07 09:32:37,370 ERROR (main|1) The configuration of 'lower_case_table_names' does not support modification, the expected value is 0, but the actual value is 1
- id: doris.set_exec_version_interval
  contains: [please set be_exec_version in interval]
  meaning: The `be_exec_version` of the FE does not fit its release.
  advice: >-
    Look for it in fe.conf and fe_custom.conf: it may be left from an upgrade. Take it out, or set it within the range
    that the line names.
  examples:
  - 2024-12-07 09:32:37,370 ERROR (main|1) be_exec_version=3 is not supported, please set be_exec_version in interval [4, 8]
- id: doris.exceeds_max_permissible_delta
  contains: [exceeds max permissible delta]
  meaning: The FE's clock differs from the master's by more than 5 s.
  advice: Set the clocks right (`timedatectl`, `chronyc tracking`), and start it. Its metadata is intact.
  source: https://github.com/apache/doris/issues/11071
  examples:
  - 'Clock delta: 28667 ms. between Feeder: a and this Replica exceeds max permissible delta: 5000'
- id: doris.represent_different_environment_instances
  contains:
  - represent different environment instances
  - cluster id is not equal with helper
  - token is not equal with helper node
  meaning: The FE's metadata is that of another cluster.
  advice: Its first start may have been without `--helper`, so that it made a cluster of its own. {REJOIN_FE}.
  advice_without_quorum: '{COPY_FIRST}. Find out which FE has your tables before you continue.'
  source: https://github.com/apache/doris/issues/25141
  examples:
  - 'The environments have the same name: PALO_JOURNAL_GROUP but represent different environment instances.'
- id: doris.cluster_id_not_equal_config_item
  contains: [cluster id is not equal with config item, does not match stored cluster_id]
  meaning: '`cluster_id` in fe.conf is not that of the metadata.'
  advice: >-
    Compare it with `clusterId` in `meta_dir/image/VERSION`. If that is the right `meta_dir`, correct fe.conf, or take
    the setting out. The BEs follow only a master with their own id.
  examples:
  - 'java.io.IOException: cluster id is not equal with config item cluster_id. will exit.'
- id: doris.fail_check_cluster_id_token_helper
  contains: [fail to check cluster_id and token with helper node]
  meaning: The FE could not compare its cluster id and token with its helper's.
  advice: >-
    The `Caused by` below it shows why. From this host, try the helper's `http_port` (8030): all FEs must have the same
    one.
  examples:
  - "java.io.IOException: fail to check cluster_id and token with helper node.\nCaused by: java.net.SocketTimeoutException: connect timed out"
- id: doris.role_file_version_must_both_exist
  contains: [role file and version file must both exist]
  meaning: The FE's metadata lacks one of the files ROLE and VERSION.
  advice: Inspect `meta_dir/image`, and check whether that disk was full. {REJOIN_FE}.
  advice_without_quorum: '{COPY_FIRST}. Take the missing file from a copy of this FE, or start the other followers.'
  examples:
  - 'IOException: role file and version file must both exist or both not exist.'
- id: doris.not_match_frontend_recorded_role
  contains: [not match with frontend recorded role]
  meaning: The FE has another role than the cluster lists.
  advice: >-
    Compare `meta_dir/image/ROLE` with `SHOW FRONTENDS`. A follower becomes an observer, or back, only with new
    metadata. {REJOIN_FE}.
- id: doris.fail_get_journal_cursor_exit
  contains: [fail to get journal cursor. will exit]
  meaning: The FE's image is older than the first entry that its journal still has.
  advice: A restart does not help. The FE needs new metadata. {REJOIN_FE}.
  advice_without_quorum: >-
    {COPY_FIRST}. Compare the numbers of `meta_dir/image/image.N` on all FEs, observers too: the journal is cut once the
    master has written a newer image. Put the newest image into that directory of the others, and start them. If there
    is none newer, restore a copy of `meta_dir`, and try that first cut off from the BEs.
  examples:
  - ERROR (leaderCheckpointer|1) Can not find the key:81, fail to get journal cursor. will exit.
- id: doris.fencing_failed_exit
  contains: [fencing failed. will exit]
  meaning: The FE was elected, and could not make sure that it is the only master.
  advice: '`bdops doris status` shows whether a majority of the followers runs. Start these, then this one.'
  examples:
  - ERROR (stateListener|2) fencing failed. will exit.
- id: doris.conflicts_socket_already_used
  contains: [conflicts with the socket already used]
  meaning: The journal's group has an older member at this FE's address.
  advice: >-
    Look for the member that the line names in `SHOW FRONTENDS`. If it is another FE, this one has taken its address.
    {ADDRESS}. Otherwise, it is left from an earlier start or drop of this FE. {REJOIN_FE}. In newer releases the ADD removes
    the older member. If the error comes again, add it with another `edit_log_port`.
  advice_without_quorum: '{COPY_FIRST}. Give each FE the address that it had, and start them all.'
  source: https://github.com/apache/doris/issues/4949
  examples:
  - 'It conflicts with the socket already used by the member: fe3_9010_1'
- id: doris.address_associated_node
  contains: [the address associated with this node]
  pattern: associated with this node[^\n]*loopback
  meaning: One FE goes by a loopback address, and another by a real one.
  advice: >-
    The line names both. On the host with 127.0.0.1, `hostname -f` must resolve to its real address: fix /etc/hosts.
    Without `enable_fqdn_mode`, set `priority_networks`. If that FE is the master, copy `meta_dir` first: its metadata
    hold the old address.
- id: doris.does_not_equal_host_role_file
  contains: [does not equal to the host in ROLE file]
  meaning: The FE has another address than at its first start.
  advice: >-
    If `ip addr` still shows the second address of the line, set `priority_networks` in fe.conf to it. Otherwise, give
    it back to the host or container. Do not empty `meta_dir`: that loses all tables.
  examples:
  - 'java.io.IOException: the self host 192.0.2.1 does not equal to the host in ROLE file 192.0.2.2. You need to set ''priority_networks'' config in fe.conf to match the host 192.0.2.2'
- id: doris.not_added_cluster
  contains: [is not added to the cluster]
  meaning: The FE is not in the cluster by the address that it has now.
  advice: >-
    Check whether its address or its `edit_log_port` has changed. Both must be as at its first start: `name` in
    `meta_dir/image/ROLE` or `meta_dir/bdb/je.info.0` has them. Put the port back, and set `priority_networks` to that
    address. If it was dropped, move its `meta_dir` away before it is added again: with the old one it may make itself
    master. If it is new, check that `SHOW FRONTENDS` on the master lists it, and that all FEs name the same master.
    With host names (`enable_fqdn_mode`), each must resolve on all hosts. A container that is recreated may get another
    address: give it the old one as a fixed address.
  examples:
  - ERROR current node 192.0.2.1:9010 is not added to the cluster, will exit.
- id: doris.insufficient_log
  contains: [InsufficientLogException, needs network restore]
  meaning: The FE's journal is too far behind the master's, or has changes that it cannot roll back.
  advice: >-
    Start it once more, it may fetch the journal automatically. If it exited with an empty `meta_dir`, do not add it
    again. Otherwise, if it exits again, it needs new metadata. {REJOIN_FE}. With an empty `meta_dir` it is a bug in old
    releases such as 0.13, where a join has ended the master too. Copy the `meta_dir` of every FE, and upgrade. Where
    that cannot wait, a copy of the master's metadata has helped, with all loads stopped and without
    `metadata_failure_recovery`: try that on a test cluster first.
  advice_without_quorum: '{COPY_FIRST}. Start the FE with the newest metadata first.'
  source: https://github.com/apache/doris/issues/5292
  examples:
  - 'com.sleepycat.je.rep.InsufficientLogException: (JE 7.3.7) INSUFFICIENT_LOG'
- id: doris.failed_rollback_txn
  contains: [failed to rollback txn]
  pattern: failed to rollback txn.{0,120}not found
  meaning: A load has failed, and its transaction was not there to roll back.
  advice: >-
    This follows the real error. Search be.WARNING for the transaction's number. For a job, see `SHOW ROUTINE LOAD` or
    `SHOW SYNC JOB`, and whether the source's columns have changed.
- id: doris.rollback_prohibited
  contains: [RollbackProhibitedException, transaction rollback limit of]
  meaning: The FE has changes that the master lacks, more than it may roll back.
  advice: >-
    {COPY_FIRST}. If the master has all your tables, raise `txn_rollback_limit` in this FE's fe.conf and start it: these
    changes are lost. A master that crashed, or a rescue with an older FE, leads to this.
  examples:
  - 'com.sleepycat.je.rep.RollbackProhibitedException: (JE 18.3.12) Node a must rollback 200'
- id: doris.rep_rollback
  contains: [rep.RollbackException, HARD_RECOVERY]
  meaning: The FE rolled back changes that no majority had, and must start again.
  advice: Start it once more. That is usual for a former master. If it exits with this error again, it needs new metadata. {REJOIN_FE}.
  source: https://github.com/apache/doris/issues/17475
  examples:
  - 'com.sleepycat.je.rep.RollbackException: (JE 18.1.11) Node fe1 must rollback 1 total commits HARD_RECOVERY'
- id: doris.current_node_not_electable_nodes_list
  contains: [Current node is not in the electable_nodes list]
  meaning: An observer was started for a rescue, which only a follower can do.
  advice: >-
    Take `metadata_failure_recovery` out of its fe.conf or its command, and start it. It is for one follower alone: take
    it out of all FEs. If a follower was started with it, all other FEs must join that one again. {COPY_FIRST}, and
    check that this master has all your tables. {REJOIN_FE}.
  source: https://github.com/apache/doris/issues/5905
  examples:
  - ERROR Current node is not in the electable_nodes list. will exit
- id: doris.environment_locked
  contains: [EnvironmentLockedException, ENV_LOCKED, FE process has been started]
  meaning: Another process has the FE's metadata open.
  advice: >-
    `fuser meta_dir/bdb/je.lck meta_dir/process.lock` shows which. Wait for an FE that is still stopping. Two FEs cannot
    share a `meta_dir`.
  examples:
  - 'java.lang.RuntimeException: FE process has been started, please do not start multiple FE processes at the same time'
- id: doris.log_checksum
  contains: [LOG_CHECKSUM, LOG_FILE_NOT_FOUND, LOG_INTEGRITY, je.log.ChecksumException, .jdb (No such file]
  meaning: The FE's journal is damaged on its disk.
  advice: Read `dmesg -T`, and check whether files in `meta_dir/bdb` were removed. It needs new metadata. {REJOIN_FE}.
  advice_without_quorum: >-
    {COPY_FIRST}. Start the other followers. Without one, take a copy of `meta_dir` or an observer's, and follow Doris's
    manual on `metadata_failure_recovery`. Try it cut off from the BEs, and check that it has all your tables: they
    delete the tablets that it does not know.
  source: https://github.com/apache/doris/issues/5082
  examples:
  - 'EnvironmentFailureException: LOG_CHECKSUM: Checksum invalid on read'
- id: doris.meta_data_version_out_date
  contains:
  - current meta version
  - meta data version is out of date
  - Could not set meta version
  - Unknown meta module
  - UNKNOWN Operation Type
  pattern: '(?<!msg: ){OTHER_META}(?!{IN_RESTORE})|meta data version is out of date|Unknown meta module|UNKNOWN Operation Type'
  meaning: The FE's metadata was written by a release that this one cannot read.
  advice: >-
    {COPY_FIRST}. If this FE is older than the master, or an upgrade was rolled back, run the newer release. If a
    release was skipped, upgrade a copy from before through each one, and let each write an image. If a RESTORE caused
    it, only that backup does not fit.
  source: https://github.com/apache/doris/pull/8816
  examples:
  - 'java.lang.IllegalArgumentException: Could not set meta version to 93 since it is lower than minimum required version 100'
- id: doris.recovery_tracker_should_overlap_follow_disk
  contains: [recoveryTracker should overlap or follow on disk last VLSN]
  meaning: The FE's journal has a gap, by a fault of BDB JE.
  advice: A restart does not help. The FE needs new metadata. {REJOIN_FE}.
  advice_without_quorum: >-
    {COPY_FIRST}. Start the other followers. Only where none can start, follow Doris's manual on
    `metadata_failure_recovery`, with the FE that has the newest metadata. Try it cut off from the BEs first: they
    delete the tablets that it does not know.
  source: https://github.com/apache/doris/issues/1362
  examples:
  - bdb recoveryTracker should overlap or follow on disk last VLSN of 99,937,900
- id: doris.fe_cannot_replay_journal_without
  contains: [compute driver checksum from url]
  pattern: loadJournal[^\n]*Operation Type \d+{THROWN}compute driver checksum from url
  meaning: The FE cannot replay its journal without the driver of a JDBC catalog.
  advice: >-
    Make that same jar reachable at that URL from this FE, and start it. If the URL is gone permanently, look for a
    release that does not fetch it at a replay. {COPY_FIRST}, and restart no FE that still serves.
- id: doris.operation_type
  contains: ['] Operation Type ', '] replay Operation Type ']
  pattern: ERROR [^\n]*loadJournal[^\n]*Operation Type \d+
  meaning: The FE cannot replay an entry of its journal, by a bug in Doris.
  advice: >-
    {COPY_FIRST}, and restart no FE that still serves: it may end at the same entry. Look for a release that fixes the
    first method of the stack. If this FE is older than the others, upgrade it. Some releases can leave the entry out
    (`force_skip_journal_ids`), or all of its type that fail (`skip_operation_types_on_replay_exception`). Their changes
    are lost: try that on a copy, cut off from the BEs.
  source: https://github.com/apache/doris/issues/4673
  examples:
  - "ERROR (stateListener|67) [EditLog.loadJournal():804] Operation Type 29\nNullPointerException"
- id: doris.fail_read_journal_entity
  contains: [fail to read journal entity, JournalEntity.readFields(JournalEntity.java]
  meaning: The FE cannot read an entry of its journal.
  advice: >-
    {COPY_FIRST}, and restart no FE that still serves: it may end at the same entry. If this FE is older than the
    master, or an upgrade was rolled back, run the newer release. Otherwise, Doris may have written what it cannot read:
    look for a release that fixes the first class of Doris in the stack.
  examples:
  - "2021-04-27 20:05:02,233 ERROR (replayer|80) [BDBJournalCursor.next():117] fail to read journal entity key=34, will exit\njava.io.EOFException: null\n\tat org.apache.doris.journal.JournalEntity.readFields(JournalEntity.java:525)"
- id: doris.fatal_error_write_stream
  contains: ['Fatal Error : write stream Exception']
  pattern: '\(replayer\|\d+\)[^\n]*Fatal Error : write stream Exception'
  meaning: The FE tried to write to the journal while it replayed an entry, by a bug in Doris.
  advice: >-
    {COPY_FIRST}, and restart no FE that still serves: it may end at the same entry. Only the master may write. The
    stack names the job, such as a restore of a table with dynamic partitions: run no more of those. {NEWER}.
  examples:
  - '2023-03-02 11:07:50,050 ERROR (replayer|65) [EditLog.logEdit():872] Fatal Error : write stream Exception'
- id: doris.disk_limit
  contains: [DiskLimitException, Disk usage is not within je.maxDisk]
  meaning: The disk of the FE's metadata is nearly full.
  advice: >-
    Free more than 5 GB on the disk of `meta_dir`, but nothing inside that directory, and start it. Old logs often fill
    it. If `meta_dir/bdb` is itself large, enlarge the disk, and see DORIS_FE_IMAGE: the journal is cut only when all
    FEs have a new image.
  source: https://github.com/dataease/dataease/issues/4940
  examples:
  - 'com.sleepycat.je.DiskLimitException: (JE 18.3.12) Disk usage is not within je.maxDisk'
- id: doris.insufficient_replicas
  contains: [InsufficientReplicasException, InsufficientAcksException]
  meaning: The master could not store a change at a majority of the followers.
  advice: >-
    Start the followers that are down, then this one. If none was down, look for long pauses in the fe.gc.log of each
    FE, this one first: `bdops doris log` reads that too. Check whether followers were just added or dropped. The
    journal keeps its own list of voters, and may count one that does not run: `meta_dir/bdb/je.info.0` names them. Copy
    `meta_dir`, then start that one with `--helper`. Add followers one by one, each once the last is alive. An upgrade
    needs no drop: each FE keeps its `meta_dir`. A slow or full disk of `meta_dir` on a follower does this too. Where
    only two FEs vote, both must run: take three.
  source: http://hk.pswp.cn/web/76121.shtml
  examples:
  - 'InsufficientAcksException: Insufficient acks for policy:SIMPLE_MAJORITY.'
- id: doris.need_create_before_starting_fe
  contains: [You need to create it before starting FE, 'does not exist, will exit']
  meaning: The FE has no directory for its metadata.
  advice: >-
    Check whether the disk is of `meta_dir` mounted. Make the directory only for a new FE, and start that one with
    `--helper`. The very first FE of a new cluster takes no helper.
  examples:
  - 2025-01-01 10:00:00,000 WARN (main|1) [Env.run():100] Doris' meta dir /data/meta does not exist. You need to create it before starting FE
- id: doris.try_lock_process_failed
  contains: [Try to lock process failed]
  meaning: The FE cannot write into its `meta_dir`.
  advice: >-
    Check whether the disk of `meta_dir` is mounted, and the FE's user owns the directory and its process.lock. Make the
    directory only for a new FE. Start that one with `--helper`, unless it is the very first.
  examples:
  - "java.lang.RuntimeException: Try to lock process failed\nCaused by: java.nio.file.NoSuchFileException: /meta/process.lock"
- id: doris.out_memory_error
  contains: ['OutOfMemoryError: ']
  pattern: '(?:jni[-_]\w+\.cpp|\[INTERNAL_ERROR\]|\[JNI_ERROR\]|UdfRuntimeException)[^\n]*OutOfMemoryError: (?:Java heap|GC overhead)'
  meaning: The heap of the Java inside the BE is full.
  advice: >-
    JDBC catalogs, Java UDFs and some lake formats run there. Raise `-Xmx` in `JAVA_OPTS` of be.conf, not of fe.conf
    (`JAVA_OPTS_FOR_JDK_17` with Java 17), and restart the BEs one by one. A smaller `batch_size` of the session needs
    less. A catalog of MySQL needs `useCursorFetch=true` in its `jdbc_url`, or the driver fetches all rows at once.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = (be1)[INTERNAL_ERROR]OutOfMemoryError: Java heap space'
- include: jvm.metaspace_full
  also_contains: ['OutOfMemoryError: Compressed class space']
  advice: >-
    More `-Xmx` does not help. JDBC catalogs and Java UDFs may load their jar again for each query, in a BE too: `jmap
    -clstats PID` shows that. A restart frees it: run `bdops doris can-stop` first. If it grows again, see the release
    notes of newer versions. If this is the log of a Flink job, restart its TaskManager instead.
- id: doris.doris_flink
  contains: [at org.apache.doris.flink., at org.apache.doris.spark.]
  pattern: 'OutOfMemoryError: (?:Java heap|GC overhead)[^\n]*\n(?:[ \t]+at [^\n]*\n){0,20}?[ \t]+at org\.apache\.doris\.(?:flink|spark)\.'
  meaning: The heap of a Flink or Spark job is full, not that of Doris.
  advice: >-
    Give the TaskManager or executor more heap, or make the connector's batches smaller: `sink.buffer-flush.max-bytes`
    in Flink, `doris.sink.batch.size` in Spark. Each table and each parallel writer has its own.
  examples:
  - "java.lang.OutOfMemoryError: Java heap space\n\tat org.apache.doris.flink.sink.batch.BatchRecordBuffer.ensureCapacity(BatchRecordBuffer.java:70)"
- include: jvm.out_of_memory
  advice: >-
    Raise `-Xmx` in fe.conf on all FEs, and start it. The master needs free space for its metadata twice, to write an
    image. If it fills again, `jmap -histo PID` shows with what: replicas (too many tablets), transactions and load jobs
    (`label_keep_max_second`), profiles (`enable_profile`), the files of a catalog, or the plan of one huge statement.
    If it grows for days, and the metadata do not, that may be a leak in Doris, as of the ids of sessions in 3.1.4. More
    heap then only buys time: restart the FEs in turn before they are full, and see the release notes of newer versions.
    With Java 17, the `-Xmx` in `JAVA_OPTS_FOR_JDK_17` counts. Keep it well below a container's limit.
  source: https://github.com/apache/doris/issues/67198
  examples:
  - 'java.lang.OutOfMemoryError: Java heap space'
- id: doris.get_new_image
  contains: [.getNewImage(]
  pattern: \.getNewImage\((?!\))
  meaning: The FE could not fetch the image from another FE.
  advice: From this host, try the `http_port` of its helper, and see the free space in `meta_dir`. {LARGE_IMAGE}.
  source: https://github.com/apache/doris/issues/25764
  examples:
  - "java.io.IOException: java.net.SocketTimeoutException: Read timed out\n\tat org.apache.doris.catalog.Env.getNewImage(Env.java:1664)"
- id: doris.no_enum_constant_doris
  contains: [No enum constant org.apache.doris., .readFields(]
  pattern: No enum constant org\.apache\.doris\.[^\n]*\n(?:[ \t]+at [^\n]*\n){0,9}?[ \t]+at \S*\.readFields\(
  meaning: The FE's metadata has a type or a value that this release does not know.
  advice: >-
    {COPY_FIRST}, and restart no FE that still serves. Check whether its release was changed. The stack names what has
    that value, such as a function. Replace that under the release which wrote it, and wait for a new image. Try the
    upgrade on a copy first, as Doris's manual describes.
# The master loads images to write a new one too, and continues where that fails.
- id: doris.load_image_failed
  contains: [Load image failed, .loadImage(, MetaReader.read(, Checkpoint.doCheckpoint, Checkpoint.run]
  pattern: Load image failed|at \S*(?:\.loadImage|MetaReader\.read)\((?![\s\S]*Checkpoint\.(?:doCheckpoint|run))
  meaning: The FE cannot load the image of its metadata.
  advice: >-
    {COPY_FIRST}. If it was just upgraded, or rolled back to an older release, run the release that wrote the image.
    Otherwise, the file may be cut off, as by a full disk: compare it with that of the other FEs. {REJOIN_FE}. If it is the
    only FE, do not empty `meta_dir`. Try an earlier copy of it cut off from the BEs: they delete the tablets that it
    does not know.
  examples:
  - 2025-01-01 10:00:00,000 WARN (main|1) [Env.run():100] Load image failed
# An entry for a table that is gone has this stack too, and the FE continues.
- id: doris.edit_log_load_journal
  contains: [EditLog.loadJournal(, exception when replay journal, INCONSISTENT META]
  pattern: \A(?>(?:Could not transform|INCONSISTENT META(?:[^\n]*\n(?!\d{4}-)){1,20}?\S*Exception)[^\n]*(?:\n[ \t]+at [^\n]*)*|[\s\S])*?(?P<frame>at \S*EditLog\.loadJournal\()|exception when replay journal
  meaning: The FE cannot replay an entry of its journal.
  advice: >-
    {COPY_FIRST}, and restart no FE that still serves: it may end at the same entry. If this FE is older than the
    master, upgrade it. Otherwise, look for a release that fixes the first method of the stack.
  examples:
  - "java.lang.NullPointerException\n\tat org.apache.doris.transaction.TransactionState.replay(T.java:7)\n\tat org.apache.doris.persist.EditLog.loadJournal(E.java:7)"
- include: jvm.thread_limit
  also_contains: [Could not create thread, thread_resource_error]
  advice: >-
    Compare `ps -o nlwp PID` with `Max processes` in /proc/PID/limits, `TasksMax` of its unit and `vm.max_map_count`. If
    the number only grows, `top -H -p PID` shows which pool it is. A larger heap does not help. A container has a limit
    of its own: see `pids.max` of its cgroup.
  examples:
  - W20250101 10:00:00.000000 1234 status.h:100] Could not create thread. (error 11) Resource temporarily unavailable
- id: doris.write_bdb_failed_exit
  contains: [write bdb failed. will exit]
  meaning: The master could not write to its journal, and exited.
  advice: >-
    The exception before this line shows why. Usual: no majority answered, a long pause (fe.gc.log), or a slow or full
    disk of `meta_dir`. Start the followers that are down, then this one.
  source: https://github.com/apache/doris/issues/9273
  examples:
  - 'ERROR (heartbeat mgr|22) write bdb failed. will exit. journalId: 200667'
- id: doris.broken_disk_found
  contains: [a broken disk is found]
  meaning: The BE has noted one of its disks as broken, and does not start with it.
  advice: >-
    Look at `dmesg -T`, and for `Too many open files` in be.WARNING: a BE takes that for a broken disk too. If the disk
    is healthy or repaired, take it out of `broken_storage_path` in be_custom.conf. Otherwise, `ignore_broken_disk =
    true` starts the BE without it: only if its tablets have replicas elsewhere.
  source: https://github.com/apache/doris/issues/30120
  examples:
  - a broken disk is found /data/1
- id: doris.multiple_cluster_ids_not_equal
  contains: [multiple cluster ids is not equal, you have different cluster ids]
  meaning: The data directories of the BE are of different clusters.
  advice: >-
    Compare the file `cluster_id` of each path in `storage_root_path` with `ClusterId` in `SHOW FRONTENDS`. Take the
    path that differs out, or check whether the wrong disk is mounted there.
- id: doris.rocks_db_open_failed
  contains:
  - rocks db open failed
  - open rocksdb failed
  - init OlapMeta failed
  - E-3001
  - open StreamLoadRecorder rocksdb failed
  meaning: The BE cannot open the store that lists the tablets or loads of a disk.
  advice: >-
    be.INFO has RocksDB's reason. `LOCK`: another BE still runs on that path. `No space` or `Permission denied`: fix the
    disk or its owner. `Corruption`: start without that path, if its tablets have replicas elsewhere.
  source: https://github.com/apache/doris/issues/14721
  examples:
  - 'rocks db open failed, reason:Corruption: Sst file size mismatch: /d/meta/009105.sst'
- id: doris.load_tablets_header_failed
  contains: [load tablets from header failed, load tablets encounter failure]
  meaning: The BE cannot load some of its tablets, and does not start without them.
  advice: >-
    The lines before name them. If they have replicas elsewhere (`SHOW TABLET id`), start it once with
    `ignore_load_tablet_failure = true` in be.conf, and Doris re-replicates them. Otherwise, copy the data directories
    first.
  examples:
  - 'F0101 01:01:01.1 1 data_dir.cpp:1] load tablets from header failed, failed tablets size: 1'
- id: doris.opendir_failed_path
  contains: ['opendir failed, path=', Store load failed, 'init path failed, error=']
  meaning: The BE cannot open one of its data directories.
  advice: >-
    The line names the path. Check whether it is mounted, and may the BE's user write there. `dmesg -T` shows a broken
    disk. Take that out of `storage_root_path` only if its tablets have replicas elsewhere. Keep the disk as it is until
    they are repaired.
  source: https://github.com/apache/doris/issues/2754
  examples:
  - "W0108 11:58:00.975823 42841 storage_engine.cpp:95] opendir failed, path=/data10/olap\nW0108 11:58:00.975823 42841 storage_engine.cpp:95] engine open failed, res=-222"
- id: doris.parse_config_spill_storage_path_failed
  contains: [parse config spill storage path failed, All spill disks are broken]
  meaning: The BE has no directory that queries can spill to.
  advice: >-
    Each path of `spill_storage_root_path` in be.conf must be absolute, exist, and be the BE's own. Without that setting
    it takes `storage_root_path`.
  examples:
  - E20240506 15:19:57.553396 266457 All spill disks are broken, exit.
- id: doris.read_write_test_file_failed
  contains: [read write test file failed, All disks are broken, meet too many error disks]
  meaning: A disk of the BE cannot be used.
  advice: >-
    Check whether each path of `storage_root_path` is mounted, not full, and owned by the BE's user. `dmesg -T` shows a
    broken disk. Take that out of `storage_root_path` only if its tablets have replicas elsewhere.
- id: doris.parse_config_storage_path_failed
  contains: [parse config storage path failed, a duplicated path is found, path can not be canonicalized]
  meaning: The BE cannot read its `storage_root_path`.
  advice: >-
    Each path of `storage_root_path` in be.conf must be absolute and exist. `;` stands between them, and none may come
    twice. The line before shows which is wrong. What follows a dot in a directory's name counts as its medium: if that
    is not HDD or SSD, add `,medium:HDD`. Check whether a directory is missing. For a new BE or disk, make it, and give
    it to the BE's user. If it had data, mount that disk or volume instead.
  examples:
  - parse config storage path failed, path=/data/doris.storage
- id: doris.parse_config_file_cache_path_failed
  contains: [parse config file cache path failed, failed to init file cache]
  meaning: The BE cannot set up its cache of remote files.
  advice: >-
    `file_cache_path` in be.conf must be a JSON list, with a `path` and a `total_size` in bytes for each directory.
    Check that each is mounted, and that the BE's user may write there.
  examples:
  - E20240506 15:19:57.553396 266457 parse config file cache path failed, path=/cache
- id: doris.transfer_fe_type_master
  contains: [transfer FE type from MASTER to]
  meaning: The master lost touch with the other followers, and exited.
  advice: >-
    Start it: it joins as a follower, and may need a second start to roll back. If there is a gap in fe.log before this
    line, it stalled: look for a long pause in fe.gc.log, and for a slow disk. Otherwise, look at the network.
  source: https://github.com/apache/doris/issues/2357
  examples:
  - ERROR 65 [Catalog$4.runOneCycle():2252] transfer FE type from MASTER to UNKNOWN. exit
- id: doris.fe_found_no_master_journal
  contains: [ReplicaWriteException]
  pattern: 'ReplicaWriteException[^\n]*The current state is: ?UNKNOWN'
  meaning: The FE found no master of its journal when it first had to write to it.
  advice: >-
    Check whether the disk of `meta_dir` has 5 GB free. With less, the journal elects no master. Newer releases need
    only 1 GB (`bdbje_free_disk_bytes`). If its address has changed since its first start, as on a multihomed host or in
    a new container, set `priority_networks` in fe.conf so that it takes the first one again: `meta_dir/bdb/je.info.0`
    names it. Otherwise, start a majority of the followers, and try their `edit_log_port` (9010) from here.
    {COPY_FIRST}.
  examples:
  - 'com.sleepycat.je.rep.ReplicaWriteException: (JE 18.3.12) Problem closing transaction 3. The current state is:UNKNOWN.'
- id: doris.fe_not_master_tried_write
  contains: [ReplicaWriteException]
  pattern: 'ReplicaWriteException[^\n]*The current state is: ?REPLICA'
  meaning: An FE that is not the master tried to write to the journal.
  advice: >-
    Start it. If it was the master until then, look for a long pause in fe.gc.log. Otherwise, it is a bug in Doris: the
    stack names the statement. Send that one to the master, until an upgrade.
  examples:
  - 'com.sleepycat.je.rep.ReplicaWriteException: (JE 18.3.12) Problem closing transaction 20. The current state is:REPLICA.'
- id: doris.did_not_start_correctly
  contains: [did not start correctly, ' already in use']
  pattern: 'did not start correctly|(?:Address|[Pp]ort \d+)(?: was| is)? already in use'
  meaning: A port of the server is in use.
  advice: >-
    `ss -ltnp` on the host shows who has it. A BE needs 8040, 8060, 9050 and 9060 by default. YARN takes 8030 and 8040
    too. Check whether this server is already running. An FE that has run before must keep its `edit_log_port` (9010).
    If Docker prints this without a port, another container may have its fixed IP address: see `docker network inspect`.
  source: https://github.com/apache/doris/issues/1804
  examples:
  - E0913 14:20:01.0 1 main.cpp:190] Doris Be http service did not start correctly, exiting
- id: doris.backend_running_process
  contains:
  - Backend running as process
  - Frontend running as process
  - Backend is already running
  - Frontend is already running
  - pid file is already locked
  meaning: The server runs already, or its pid file is old.
  advice: Look at that process with `ps -p PID`. If it is no Doris, remove the pid file in `bin`, and start it.
  examples:
  - 'java.io.IOException: pid file is already locked.'
- id: doris.illegal_instruction
  contains: [Illegal instruction, '*** SIGILL', trap invalid opcode, 非法指令, Instruction check fail]
  pattern: Illegal instruction|Instruction check fail|非法指令|\*\*\* SIGILL|(?:doris|palo)_be\[\d+\] trap invalid opcode
  meaning: The BE was built for instructions that this CPU lacks.
  advice: >-
    If `grep -c avx2 /proc/cpuinfo` on its host prints 0, take Doris's build without AVX2, or another machine. A virtual
    machine may need the CPU type of its host. If it is that build already, a library in it still needs AVX2, as that
    for bitmaps did: use a newer release. Each build for x86 needs SSE4.2 at least.
  source: https://github.com/apache/doris/issues/23042
  examples:
  - './bin/start_be.sh: line 325: 17334 Illegal instruction'
- id: doris.std_bad_alloc
  contains: ['std::bad_alloc', Cannot allocate memory]
  pattern: '(?:terminate called[^\n]*std::bad_alloc|what\(\):[^\n]*Cannot allocate memory)(?![^\n]*\n(?:[^\n]*\n){0,40}?(?:[^\n]*(?:Compaction|Merger)::|\*\*\* tablet id: [1-9]))'
  meaning: The BE got no memory from the kernel, and exited.
  advice: >-
    Compare `mem_limit` in be.conf with what is free beside other programs. If memory is free, see `vm.max_map_count`,
    `ulimit -v`, and that `vm.overcommit_memory` is not 2. A query id below the line leads to fe.audit.log.
  examples:
  - terminate called after throwing an instance of 'std::bad_alloc'
- id: doris.crashed_compaction
  contains: ['Compaction::', 'Merger::']
  pattern: '{CRASH}(?P<frame>(?:Compaction|Merger)::)'
  meaning: The BE crashed in a compaction.
  advice: >-
    It may crash again after each start. The last lines on compaction in be.INFO name the tablet. Set
    `disable_auto_compaction = true` in be.conf only for so long as it takes to fix that one. Drop a replica only where
    another is intact. With `Vertical` in the stack, try `enable_vertical_compaction = false` first. With `bad_alloc`,
    also compare `mem_limit` with the free memory. {NEWER}.
  examples:
  - "*** Check failure stack trace: ***\n    @ 0xf2eee5  doris::BaseCompaction::compact()"
- id: doris.doris_schema_change
  contains: ['doris::SchemaChange', 'doris::VSchemaChange', 'doris::LinkedSchemaChange']
  pattern: '{CRASH}(?P<frame>doris::\w*SchemaChange)'
  meaning: The BE crashed while it rebuilt a table.
  advice: >-
    The master sends that task again after each start. Find the job with `SHOW ALTER TABLE COLUMN` or `ROLLUP`, cancel
    it (`CANCEL ALTER TABLE`), and start the BE. {NEWER}.
  examples:
  - "*** Check failure stack trace: ***\n    @ 0x1  doris::SchemaChangeHandler::process()"
- id: doris.load_cache_info_into_memory
  contains: [load_cache_info_into_memory]
  pattern: '{CRASH}(?P<frame>load_cache_info_into_memory)'
  meaning: The BE crashed while it read its cache of remote files.
  advice: >-
    After `stoul`, its `file_cache_path` has a name that it cannot read, such as `lost+found` or one of an older
    release. Give it a new, empty subdirectory there. Queries are slower until the cache has filled again.
- id: doris.data_dir_load
  contains: ['DataDir::load', load_tablet_from_meta]
  pattern: '{CRASH}(?P<frame>DataDir::load|load_tablet_from_meta)'
  meaning: The BE crashed while it loaded its tablets.
  advice: >-
    If it was just upgraded, or rolled back, run the release that it had. Otherwise, the end of be.INFO names the disk:
    look at `dmesg -T`, and start without that path only if its tablets have replicas elsewhere.
- id: doris.routine_load_task_executor
  contains: [RoutineLoadTaskExecutor, KafkaDataConsumer, rd_kafka_]
  pattern: '{CRASH}(?P<frame>RoutineLoadTaskExecutor|KafkaDataConsumer|rd_kafka_)'
  meaning: The BE crashed in a routine load.
  advice: >-
    The job reads the same records again, and may crash other BEs. The end of be.INFO names it: `PAUSE ROUTINE LOAD`,
    and start the BE. {NEWER}.
- id: doris.query_id
  contains: ['*** Query id: ']
  pattern: '\*\*\* Query id: (?!0-0 )'
  crash_frame: '{FRAME}'
  meaning: The BE crashed while it ran a query or a load.
  advice: >-
    Find that id in fe.audit.log of the FEs, and have its owner hold the statement back: it may crash other BEs too. If
    it is not there, it may be a load's: look in be.INFO. Start the BE. {NEWER}. If the stack names a Java other than 8
    (from 3.0: 17), try that first.
  source: https://github.com/apache/doris/issues/46432
  examples:
  - "*** Query id: 77d1-b07b ***\n*** SIGSEGV address not mapped to object (@0x2e0) ***"
- id: doris.not_electable_fe_service_group
  contains: [is not in electable fe service group]
  meaning: The FE's deploy manager does not find this FE among the hosts, and ends it.
  advice: >-
    Compare the host in the line with the list in Ambari or Kubernetes. If it is `null`, an old release asked before it
    knew its own address: upgrade. With `enable_deploy_manager = disable` in fe.conf it starts, and servers must be
    added by hand.
  source: https://github.com/apache/doris/issues/2243
  examples:
  - 2019-11-19 10:00:01,324 WARN 25 self host null is not in electable fe service group FE. Exit now.
- id: doris.ended_query_put_over_gb
  contains: [string column length is too large]
  pattern: ^F\d{4}[^\n]*string column length is too large
  meaning: The BE exited, as a query put over 4 GB of text into one column of a block.
  advice: >-
    Start it. fe.audit.log has the query that failed then: it ends the BE again. Lower `batch_size` for it, and do not
    sort or join by very long texts. Newer releases only fail the query.
  source: https://github.com/apache/doris/issues/19919
  examples:
  - "F0519 22:01:45.518649 71394 column_string.h:66] string column length is too large: total_length=4297083314\n*** Check failure stack trace: ***"
- id: doris.check_failed_type_cloud
  contains: ['Check failed: _type == Type::CLOUD', 'Check failed: _type == Type::LOCAL']
  meaning: The BE got work of the other `deploy_mode`, and exited.
  advice: >-
    Compare `deploy_mode` in fe.conf and be.conf of all servers, or in the operator's ConfigMaps: with shared storage it
    is `cloud` in all. Do not change it in a cluster that has data. If they agree, it is a bug in this release.
# The line with the reason is the one to show, where there is one.
- id: doris.check_failed
  contains: ['Check failed: ', '*** Check failure stack trace']
  pattern: 'Check failed: |\A(?![\s\S]*Check failed: )[\s\S]*(?P<cause>\*\*\* Check failure stack trace)'
  meaning: The BE found its own state wrong, and exited.
  advice: >-
    That is a bug in Doris, or a damaged file. Start it. If the line names a tablet and recurs, proceed as follows.
    {BAD_REPLICA}. Otherwise, look for the line's file and words in the release notes of newer versions.
  examples:
  - '*** Check failure stack trace: ***'
- id: doris.tablet_id
  contains: ['*** tablet id: ']
  pattern: '\*\*\* tablet id: [1-9](?![\s\S]*\*\*\* tablet id: )'
  meaning: The BE crashed while it worked on a tablet.
  advice: >-
    Start it. If it crashes again with the same id, `SHOW TABLET id` names the table. Most often it is a compaction: set
    `disable_auto_compaction = true` in be.conf only for so long as it takes to fix that tablet. With `bad_alloc`, also
    compare `mem_limit` with the free memory. {NEWER}.
  examples:
  - "*** Query id: 0-0 ***\n*** tablet id: 34414 ***\n*** SIGABRT unknown detail explain received by PID 8"
- id: doris.olap_table_partition
  contains: [OlapTablePartition, OlapTableSink, TabletWriter, TabletsChannel, MemTable, DeltaWriter, StreamLoad]
  pattern: '{CRASH}(?P<frame>OlapTablePartition|OlapTableSink|TabletWriter|TabletsChannel|MemTable|DeltaWriter|StreamLoad)'
  meaning: The BE crashed while it took in a load.
  advice: >-
    A client that tries again can crash other BEs. The end of be.INFO names the label and the table: hold that load
    back, and start the BE. After SIGFPE, look for a partition with 0 buckets in `SHOW PARTITIONS`. {NEWER}.
- id: doris.json_reader
  contains: [JsonReader, JsonScanner]
  pattern: '{CRASH}(?P<frame>JsonReader|JsonScanner)'
  meaning: The BE crashed while it read JSON.
  advice: >-
    Most often that is a stream load or a routine load, which sends the same rows again. The end of be.INFO names its
    label: hold it back, and start the BE. Look for `null` or nested values where its `jsonpaths` point. {NEWER}.
- id: doris.engine_clone_task
  contains: [EngineCloneTask, EngineStorageMigrationTask, SnapshotLoader, SnapshotManager]
  pattern: '{CRASH}(?P<frame>EngineCloneTask|EngineStorageMigrationTask|SnapshotLoader|SnapshotManager)'
  meaning: The BE crashed while it copied a tablet.
  advice: >-
    The master may send that task again. The end of be.INFO names the tablet. `SHOW BACKUP` and `SHOW RESTORE` show
    whether it belongs to such a job; for a move, set `disable_balance` for a while. Start the BE. {NEWER}.
- id: doris.fragment_executor
  contains: [FragmentExecutor, FragmentMgr, PipelineTask, ScannerScheduler, ScanNode]
  pattern: '{CRASH}(?P<frame>FragmentExecutor|FragmentMgr|PipelineTask|ScannerScheduler|ScanNode)'
  meaning: The BE crashed in a query or a load, and does not report which.
  advice: >-
    The last lines on fragments in be.INFO have query ids. Find them, or what failed at that second, in fe.audit.log.
    Have its owner hold it back, and start the BE. {NEWER}.
- id: doris.crashed_disk_fails
  contains: ['what():']
  pattern: what\(\):[^\n]*Input/output error
  meaning: The BE crashed on a disk that fails.
  advice: >-
    The line has the path. Look at `dmesg -T` on that host. Replace that disk, or take it out of `storage_root_path`,
    only when `bdops doris tablets --problems` shows none unrecoverable.
- id: doris.ended_could_not_use_file
  contains: ['what():']
  pattern: what\(\):[^\n]*(?:filesystem|No such file|Permission denied)
  meaning: The BE exited, as it could not use a file or a directory.
  advice: >-
    The line with `what():` has the path and the reason. Check that it is there, and that its user may use it. For `lib`
    or `conf`, look at `DORIS_HOME` and the installation.
- id: doris.ended_text_should_number
  contains: ['what():']
  pattern: what\(\):\s+sto(?:i|l|ll|ul|ull)\b
  meaning: The BE exited on a text that should be a number.
  advice: >-
    The stack shows what it read. If it is the file cache, at a start after an upgrade, names of the old release are in
    `file_cache_path`: point that at a new, empty directory. Otherwise, check the numbers in be.conf.
- id: doris.segmentation_fault
  contains:
  - '*** SIGSEGV'
  - '*** SIGABRT'
  - '*** SIGBUS'
  - '*** SIGFPE'
  - Segmentation fault
  - Program terminated with signal
  - (core dumped) ${LIMIT
  crash_frame: '{FRAME}'
  meaning: The BE crashed.
  advice: >-
    Start it. {NEWER}. A line with `what():` in be.out, or one that begins with F at the end of be.INFO, may give the
    cause. Check `JAVA_HOME`, or the path of libjvm.so in the stack: it needs JDK 8 up to 2.1, and 17 from 3.0. If it
    crashes at each start, also look for a broken disk in `dmesg -T`, and for a slip in be.conf, such as a `;` at the
    end of `priority_networks`.
  examples:
  - Thread 3 "doris_be" received signal SIGSEGV, Segmentation fault.
- id: doris.kernel_killed_host_container_had
  contains: [(doris_be), (palo_be)]
  pattern: Kill(?:ed)? process \d+ \((?:doris|palo)_be\)
  meaning: The kernel killed the BE, as its host or container had no memory left.
  advice: >-
    Set `mem_limit` in be.conf below what is left beside other programs, or below its container's limit, and start it.
    The last `Process Memory Summary` in be.INFO shows what grew. If it is killed again without queries, suspect
    compaction: lower `max_cumu_compaction_threads` and `max_base_compaction_threads`. Dropped tables are still
    compacted in the recycle bin; if one is not needed, `RECOVER TABLE name ID AS new_name`, with the id in `SHOW
    CATALOG RECYCLE BIN`: other tables may have that name. Look at it. `DROP TABLE new_name FORCE` deletes it
    permanently.
  examples:
  - 'Out of memory: Killed process 7187 (doris_be) total-vm:9kB'
- id: doris.driver_function_own_built_newer
  contains: [UnsupportedClassVersionError]
  pattern: 'detailMessage = [^\n]*UnsupportedClassVersionError: (?!org/apache/doris/)'
  meaning: A driver or a function of your own was built for a newer Java than Doris runs on.
  advice: >-
    Take its jar for Doris's Java, 8 up to 2.1 and 17 from 3.0. After a change of the jar, recreate the catalog or
    function.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Can not connect to jdbc: java.lang.UnsupportedClassVersionError: com/microsoft/sqlserver/jdbc/SQLServerDriver has been compiled by a more recent version of the Java Runtime (class file version 55.0)'
- include: jvm.wrong_java_version
  also_contains:
  - 'NoSuchMethodError: java.nio.ByteBuffer'
  - InaccessibleObjectException
  - must be 17
  - Java version doesn't match
  advice: >-
    Set `JAVA_HOME` in fe.conf and be.conf to the Java of this release, 8 up to 2.1 and 17 from 3.0, and start it. If it
    is that already, its jars were built with a newer one: take the official build.
  examples:
  - 'java.lang.IllegalArgumentException: Java version doesn''t match'
- id: doris.remove_dropped_frontends_env
  contains: [.removeDroppedFrontends(Env.java]
  meaning: The FE failed to become master, as it could not take dropped FEs out of its journal's group.
  advice: >-
    {COPY_FIRST}. This is most likely a bug in Doris, in builds from May 2024 on. After a change of address, a start
    with `metadata_failure_recovery` still asks the old address: give the FE that address again, or use a release with
    the fix of January 2025. `Cannot remove an active master` was fixed in July 2024. Try a newer release on a copy
    first.
  examples:
  - "2025-01-06 10:00:00,000 ERROR (stateListener|29) [Env.transferToMaster():17] failed to transfer to master.\ncom.sleepycat.je.rep.UnknownMasterException: Could not determine master from helpers\n\tat org.apache.doris.catalog.Env.removeDroppedFrontends(Env.java:3184)"
- id: doris.bind_cannot_assign_requested_address
  contains: ['BindException: Cannot assign requested address']
  meaning: The FE is to listen on an address that its host does not have.
  advice: >-
    Compare `ip addr` with `priority_networks` and /etc/hosts. If the address has changed, give the host the old one
    back: the metadata know the FE by it, and are intact.
  examples:
  - 'com.sleepycat.je.EnvironmentFailureException: (JE 18.3.12) java.net.BindException: Cannot assign requested address'
- include: jvm.cgroups_unreadable
  examples:
  - "java.lang.NullPointerException: Cannot invoke \"jdk.internal.platform.CgroupInfo.getMountPoint()\" because \"anyController\" is null\n\tat java.base/jdk.internal.platform.cgroupv2.CgroupV2Subsystem.getInstance(CgroupV2Subsystem.java:81)"
- id: doris.fe_journal_failed_cause_host
  contains: [EnvironmentFailureException]
  pattern: EnvironmentFailureException{THROWN}(?:No space left|Permission denied|Too many open files|Read-only file system|OutOfMemoryError|NoClassDefFoundError|UnsatisfiedLinkError)
  meaning: The FE's journal has failed, and the cause is in its host or its Java.
  advice: >-
    Fix what its last `Caused by` names: free space, privileges, open files, memory or a class. Then start it. Remove
    nothing from `meta_dir`: new metadata would fail in the same way.
  examples:
  - "com.sleepycat.je.EnvironmentFailureException: LOG_WRITE\nCaused by: java.io.IOException: Permission denied"
- id: doris.already_active_feeder
  contains: [is already active with the Feeder]
  meaning: The master still holds this FE's old connection, and refuses a new one.
  advice: >-
    This follows a long pause of the master: read the master's fe.gc.log at that time, and give it more heap if that was
    full. This FE's metadata is not the cause, so keep it. Start this FE again once the master answers. If it is refused
    again, check whether a second process runs with a copy of its `meta_dir`.
- id: doris.bdb_je_which_keeps_fe
  contains: [EnvironmentFailureException]
  meaning: BDB JE, which keeps the FE's journal, has failed.
  advice: >-
    Its last `Caused by` shows why, and `meta_dir/bdb/je.info.0` has more. Look at that disk and at fe.gc.log, and start
    it once more. If it exits with this error again, it needs new metadata. {REJOIN_FE}.
  advice_without_quorum: >-
    {COPY_FIRST}. Start the other followers. `metadata_failure_recovery` is the last resort: it loses the changes that
    this FE lacks.
  examples:
  - 'com.sleepycat.je.EnvironmentFailureException: (JE 7.3.7) UNEXPECTED_STATE: odd'
- id: doris.failed_transfer_master
  contains: [failed to transfer to master, failed to transfer to non-master]
  is_wrapper: true
  meaning: The FE failed while it took up its role, and exited.
  advice: >-
    {COPY_FIRST}. The exception below this line shows why. If it was just upgraded, look for the stack's first method in
    the release notes of newer versions.
  examples:
  - 2024-12-07 09:32:37,370 ERROR (main|1) failed to transfer to non-master.
- id: doris.kernel_killed_process_want_memory
  contains: [(java)]
  pattern: Kill(?:ed)? process \d+ \(java\)
  meaning: The kernel killed a Java process for want of memory, maybe the FE.
  advice: >-
    If that was the FE's pid, its `-Xmx` and the `mem_limit` of a BE on that host must together stay well below the
    memory: a BE takes most of it by default. Lower one, and start the FE.
  examples:
  - 'Mar  1 10:00:00 fe1 kernel: Out of memory: Killed process 3121 (java) total-vm:28000000kB, anon-rss:17000000kB'
# The shell of its start script says so.
- include: os.killed
  contains: [' Killed ', OOMKilled]
  pattern: 'start_[fb]e\.sh: line \d+: +\d+ Killed |OOMKilled'
  resolved_by: 'tart time: '
  advice: >-
    `dmesg -T` on the host shows whether the kernel did it. Then keep `-Xmx` of an FE, or `mem_limit` of a BE, well
    below what its host or container has. An FE also kills itself when its heap is full: see fe.out and fe.gc.log.
    Otherwise, a person, a script or a probe did it: an FE that replays a long journal needs time to start.
  examples:
  - '/opt/fe/bin/start_fe.sh: line 265:   162 Killed    "${JAVA}" -XX:OnOutOfMemoryError="kill -9 %p" DorisFE'
- id: doris.rule_error
  contains: [rule error]
  pattern: '\[Entrypoint\]: [A-Z_]+ rule error'
  meaning: The script of its Docker image refuses a variable.
  advice: >-
    The line names the variable and its form. The script takes IP addresses, and no host names: `FE_SERVERS` is
    `name:IP:port`, with commas between FEs. On Kubernetes, where these change, use Doris's operator and
    `enable_fqdn_mode`.
- include: os.stopped

not_joining:
# It goes on naming its former role until it has caught up.
- id: doris.fe_not_ready_yet_most
  contains: [wait catalog to be ready]
  pattern: 'wait catalog to be ready\. (?:FE type|feType): ?(?:INIT|UNKNOWN)'
  within: '{HAS_ROLE}[\s\S]*|\A(?![\s\S]*UNKNOWN)[\s\S]*'
  min_count: 10
  resolved_by: catalog is ready
  meaning: The FE is not ready yet, most likely as it still replays its journal.
  advice: >-
    If its `replayed journal id` grows, or `jstack PID` shows it in `replayJournal`, wait, and let no probe restart it.
    An old image in `meta_dir/image` makes that long (DORIS_FE_IMAGE). Otherwise, look at fe.gc.log, and compare its
    clock with the master's.
  examples:
  - '2024-12-07 09:32:37,370 INFO (main|1) [Env.waitForReady():1102] wait catalog to be ready. FE type: INIT. is ready: false'
- id: doris.fe_finds_no_master
  contains: [wait catalog to be ready]
  pattern: 'wait catalog to be ready\. (FE type|feType): ?UNKNOWN'
  within: \A(?![\s\S]*?{HAS_ROLE})[\s\S]*
  min_count: 5
  meaning: The FE finds no master.
  advice: >-
    Start a majority of the followers. If they run, try their `edit_log_port` (9010) from here, and read
    `meta_dir/bdb/je.info.0`. If its address has changed, as in a new container, proceed as follows. {ADDRESS}. If it is
    the only FE, `status` gets no answer: `meta_dir/bdb/je.info.0` has its old address. Give it that back, and check
    that the disk of `meta_dir` has free space. Do not empty that directory.
  source: https://github.com/apache/doris/issues/34821
  examples:
  - 'wait catalog to be ready. feType:UNKNOWN isReady:false, counter:101 reason:'
# Each start passes through UNKNOWN. It counts while no other role, and no wait that says more, has followed.
- id: doris.notify_new_fe_type_transfer
  contains: ['notify new FE type transfer: ']
  pattern: 'notify new FE type transfer: UNKNOWN(?![\s\S]*?(?:new FE type transfer: |wait catalog to be ready))'
  meaning: The FE has no role at the end of this log.
  advice: >-
    For some seconds of a start or an election that is normal. If it lasts, start a majority of the followers, and try
    their `edit_log_port` (9010) from here. Check whether its address has changed. The journal knows it by the old one,
    which `name` in `meta_dir/image/ROLE` may show: give it that back, and see `priority_networks`. {COPY_FIRST}.
  examples:
  - '[2024-05-20 13:02:15] notify new FE type transfer: UNKNOWN'
- id: doris.failed_get_fe_node_type_helper
  contains: [failed to get fe node type from helper node, fail to download version file]
  meaning: A new FE gets no answer from its helper.
  advice: >-
    From this host, try the helper's `http_port` (8030): all FEs must have the same one. `--helper` takes the master's
    `edit_log_port` (9010). Check whether this FE was added, by the address that its log names. Check whether it was a
    member before. A helper answers only once there is a master, so restarted FEs may wait for each other. If `meta_dir`
    has its `image/ROLE` and `bdb`, start it without `--helper`. Never do so with an empty one: it would make a cluster
    of its own.
  source: https://github.com/apache/doris/issues/26377
  examples:
  - 'failed to get fe node type from helper node: fe1:9010.'
- id: doris.group_reset
  contains: [group has been reset]
  meaning: The FE was started for a rescue, and has left the other FEs.
  advice: >-
    `metadata_failure_recovery` is for one FE alone, and for one start. Take it out of fe.conf or the command. If
    several were started that way, each is a master: stop all but the one with the newest metadata. {COPY_FIRST}.
  examples:
  - WARN [BDBEnvironment.setup():110] metadata recovery mode, group has been reset.
- id: doris.unknown_master
  contains: [UnknownMasterException, Could not determine master from helpers, ReplicaConsistencyException]
  min_count: 3
  meaning: The FE cannot reach the journal of a master.
  advice: >-
    `bdops doris status` shows whether a majority of the followers runs. If so, try their `edit_log_port` (9010) from
    this host, and look for long pauses in fe.gc.log.
- id: doris.not_added_group
  contains: [is not added to the group, is not added to cluster yet]
  meaning: The FE has not been added to the cluster.
  advice: >-
    Add it on the master, with `ALTER SYSTEM ADD FOLLOWER` or `OBSERVER`, by the address that its log names. If it was
    added, by another address, or the helper is down, or its `http_port` (8030) is not reached.
  examples:
  - WARN current node is not added to the group. please add it first.
- id: doris.meta_out_date
  contains: [meta out of date]
  min_count: 3
  meaning: The FE hears nothing of a master, and will stop serving.
  advice: >-
    `bdops doris status` shows whether there is a master. If not, start a majority of the followers. If so, look at the
    clocks and at fe.gc.log.
  examples:
  - '2024-12-07 09:32:37,370 ERROR (main|1) meta out of date. current time: 1, synchronized time: 0, has log: false, fe type: UNKNOWN'
# Up to 1.2 a BE writes these words too, and goes on with `. ignore`.
- id: doris.invalid_cluster_id
  contains: ['invalid cluster id: ']
  pattern: 'invalid cluster id: \d+\b(?!\. ignore)'
  meaning: An FE has made a cluster of its own.
  advice: >-
    The FE that the master calls here has started on an empty `meta_dir` without `--helper MASTER:9010`. A line in a log
    has its `Name` from `SHOW FRONTENDS`. Send it no clients. If the master has your tables, stop that other FE, move
    the `meta_dir` of that one aside, and start it with that option. If only the other FE has your tables, keep its
    `meta_dir`, and stop the master: that is the empty one.
- id: doris.belongs_another_cluster_than_master
  contains: [invalid cluster id, Invalid cluster ID]
  meaning: The BE belongs to another cluster than the master that calls it.
  advice: >-
    If an FE was started with an empty `meta_dir`, stop that FE. Do not remove the BE's `cluster_id` file: the new
    master would have all its tablets deleted. Start such an FE again on the metadata that it had before. A container
    needs `meta_dir` on a volume that lasts. After an upgrade, look for `doris-meta` in the old release's directory. If
    the BE is new here and its old data is not needed, give it an empty `storage_root_path`. If it is a new FE that says
    this, its first start lacked `--helper MASTER:9010`: stop it, move its `meta_dir` aside, and start it with that
    option.
  examples:
  - W20250101 10:00:00.000000 1234 status.h:100] invalid cluster id. ignore.
- id: doris.we_cannot_found_local_ip
  contains: [we cannot found the local ip]
  meaning: The BE's name leads to an address that its host does not have.
  advice: >-
    On that BE, compare `getent hosts NAME` with `ip addr`, and fix DNS or /etc/hosts. In Kubernetes it must be the name
    of the pod, not of a service. For a new pod, DNS may lag a little.
  examples:
  - W20250101 10:00:00.000000 1234 status.h:100] the host recorded in master is host1.example.com, but we cannot found the local ip that mapped to that host. backend=192.0.2.1
- id: doris.actual_backend_local_ip
  contains: [actual backend local ip, not equal to to backend localhost, does not equal to backend local ip]
  resolved_by: update localhost done
  meaning: The BE has another address than the cluster lists.
  advice: >-
    If `update localhost done` follows, all is healthy, as is usual with host names. Otherwise,: {ADDRESS}, and restart
    it. If that is address gone, give it back to the host or container. Check whether a new BE was added under a wrong
    address, such as 127.0.0.1. If it has no tablets, drop it and add it under the right one. Drop none that has
    tablets.
  examples:
  - W20250101 10:00:00.000000 1234 status.h:100] host1.example.com not equal to to backend localhost 192.0.2.1
- id: doris.invalid_token_local
  contains: [invalid token. local_token]
  meaning: The BE has another token than the master that calls it.
  advice: >-
    Compare `token` in `meta_dir/image/VERSION` on all FEs. If this master was started with new or other metadata, stop
    it, unless it has all your tables. Restart the BE only after that: it takes the new token, and deletes tablets that
    the master does not know.
  examples:
  - E20240506 15:19:57.553396 266457 invalid token. local_token:5f1c. token:77aa
- id: doris.fail_set_cluster_id
  contains: [fail to set cluster id]
  meaning: The BE cannot note the cluster's id on its disks.
  advice: >-
    Check that its user may write to each path of `storage_root_path`, and that none is full. The next heartbeat tries
    again.
  examples:
  - E20240506 15:19:57.553396 266457 fail to set cluster id. status=IO error
- id: doris.non_loopback_address_use
  contains: ['non-loopback address, use loopback address']
  meaning: The BE has taken the loopback address as its own.
  advice: >-
    No other address of the host is in `priority_networks` of be.conf: compare it with `ip addr`, and restart the BE. If
    the whole cluster is on this host, that does no harm.
  examples:
  - E20240506 15:19:57.553396 266457 fail to find one valid non-loopback address, use loopback address.
- id: doris.epoch_not_greater_than_local
  contains: [epoch is not greater than local]
  meaning: The BE follows a newer master than the FE that calls it.
  advice: >-
    Check whether there are two masters (DORIS_FE_QUORUM), or a copy of an FE's `meta_dir` runs elsewhere, as for a
    test. Stop the wrong one at once: it can have tablets deleted. bdops does not see a copy; `master change` in be.INFO
    has its address. Restart the BEs only after that. If your own FE was started from older metadata, as in a recovery,
    make sure that it has all your tables, then restart the BEs: they delete the tablets that it does not know.
- id: doris.open_transport
  contains: ['open transport for :0', Have not get FE Master heartbeat yet]
  pattern: open transport for :0\b|(?:"Message"|errmsg|E-240)[^\n]{0,100}Have not get FE Master heartbeat yet
  resolved_by: master change
  meaning: A BE got a request before it knew its master.
  advice: >-
    A BE that has just started takes loads before the master's first heartbeat tells it whom to ask. Send the load again
    when `SHOW BACKENDS` has it alive, or send loads to an FE. If it lasts, `ErrMsg` there shows why the heartbeat
    fails, or the BE was never added.
  examples:
  - 'Message": "[E-240]Have not get FE Master heartbeat yet'
- id: doris.waiting_receive_first_heartbeat_frontend
  contains: [waiting to receive first heartbeat from frontend, Have not get FE Master heartbeat yet]
  min_count: 10
  resolved_by: master change
  meaning: No master has called the BE yet.
  advice: >-
    Check whether it is in `SHOW BACKENDS`. Otherwise, add it, with its `heartbeat_service_port` (9050). If it is,
    `ErrMsg` there shows why the call fails: try that port from the master, and see `priority_networks`.
  examples:
  - W0101 10:00:00.1 7 olap_server.cpp:710] Have not get FE Master heartbeat yet
- id: doris.invalid_method_name_heartbeat
  contains: ['Invalid method name: ''heartbeat''']
  meaning: A BE was added by the wrong port.
  advice: >-
    It must be added by its `heartbeat_service_port` (9050), not 9060. Add it so. Drop the wrong entry only if `SHOW
    BACKENDS` shows no tablets for it.
  examples:
  - 'WARN (heartbeat mgr|25) [HeartbeatMgr.runAfterCatalogReady():139] get bad heartbeat response: type: BACKEND, status: BAD, msg: Invalid method name: ''heartbeat'', beId: 10003'
- id: doris.get_bad_heartbeat_response
  contains: [get bad heartbeat response, backend heartbeat got exception]
  pattern: (?:get bad heartbeat response|backend heartbeat got exception)(?![^\n]*UnknownHostException)
  min_count: 3
  meaning: The master gets no heartbeat from a server.
  advice: >-
    `bdops doris check` shows whether it is still so. `Connection refused`: no process at that port, read its be.out or
    fe.out. `timed out`: it is stalled, or a firewall is between. `No route to host`: the host is down, or its firewall
    refuses the port (9050 of a BE, 9020 of an FE). A broker that you no longer need can be dropped.
  examples:
  - 'WARN (heartbeat mgr|25) [HeartbeatMgr.runAfterCatalogReady():139] get bad heartbeat response: type: BACKEND, status: BAD, msg: java.net.NoRouteToHostException: No route to host (Host unreachable), beId: 10003'

rejecting:
- include: os.conntrack_full
  examples:
  - '[Wed Feb 20 16:38:36 2019] nf_conntrack: table full, dropping packet'
- include: jvm.full_gc
  examples:
  - "[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms"
- include: os.system_file_limit
  source: https://github.com/apache/doris/issues/62392
  examples:
  - '[IO_ERROR]failed to open /d/0.dat: Too many open files in system'
- include: os.too_many_open_files
  advice: >-
    `ls -l /proc/PID/fd` shows whether they are files or sockets. Sockets: `ss -tnp` names the other end. Many in
    CLOSE-WAIT are a leak, often of a proxy's probes: stop those. Files: a BE needs some for each version of each
    tablet, so see DORIS_COMPACTION. Its cache keeps files open too: `segment_cache_capacity` must be below the limit.
    Then {MORE_FILES}. A BE may have noted sound disks as broken for this: see DORIS_DISK.
  source: https://github.com/apache/doris/issues/30120
  examples:
  - '[IO_ERROR]failed to open /data/1/.testfile: Too many open files'
- include: os.disk_full
  advice: >-
    `df -h` and `df -i` for the path in the line: logs and spilled queries fill disks too. `SHOW TRASH` shows what
    `ADMIN CLEAN TRASH` would free permanently. Delete nothing by hand in a BE's `data` or `meta`, or in `meta_dir`.
# Rust's driver for MySQL says it twice, or begins a line with it, and means its connection.
- id: doris.input_output_error
  contains: [Input/output error, 'I/O error, context=', Read-only file system, Structure needs cleaning]
  pattern:
  - '(?<!Input/output error: )(?<=[^\n])Input/output error(?!: Input/output)'
  - 'Input/output error(?!: (?:Input/output|can.t parse|[Cc]onnection|[Bb]roken pipe))'
  - I/O error, context=|Read-only file system|Structure needs cleaning
  meaning: A disk of the server fails.
  advice: >-
    Look at `dmesg -T` on that host. A BE takes the disk offline (DORIS_DISK), and Doris copies its tablets again from
    other replicas. If the disk stays online, Doris may never repair that replica: {REPLICAS}. {BAD_REPLICA}. Replace
    the disk only when `bdops doris tablets --problems` shows none unrecoverable. If it says `Read-only`, and `dmesg`
    has no error, see how the path is mounted: a container needs volumes that it may write to.
  examples:
  - 'W20250101 10:00:00.000000 1234 status.h:100] failed to create directory /opt/apache-doris/be/storage/data: Read-only file system'
- id: doris.test_file_occur_io_error
  contains: [test file occur IO Error]
  meaning: A disk has failed the BE's own test.
  advice: >-
    The BE may take it offline (DORIS_DISK). See `df -h`, `df -i`, the path's owner and `dmesg -T`. Once it is fixed,
    take it out of `broken_storage_path` in be_custom.conf, run `bdops doris can-stop`, and restart the BE.
  examples:
  - W20250101 10:00:00.000000 1234 status.h:100] store read/write test file occur IO Error. path=/data1
- id: doris.bad_page
  contains: [Bad page, Bad segment file, checksum mismatch (actual, '[CORRUPTION]', E-208]
  pattern: Bad (?:page|segment file)|\[CORRUPTION\][^\n]*\.dat\b|checksum mismatch \(actual|E-208\b
  meaning: A file of a tablet is damaged.
  advice: 'The path has the tablet''s id: `data/SHARD/ID/`. Look at `dmesg -T` on that BE. {REPLICAS}. {BAD_REPLICA}.'
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = failed to initialize storage reader. res=[CORRUPTION]Bad page: checksum mismatch'
- id: doris.no_such_file
  contains: [No such file, NOT_FOUND, E-6003, not exist, not found]
  pattern: /data/\d+/\d+/\d+//?\w+\.(?:dat|idx)\b[^\n]{0,60}(?:No such file|not exist|not found)|(?:NOT_FOUND|No such file|E-6003)[^\n]{0,200}/data/\d+/\d+/\d+//?\w+\.(?:dat|idx)\b
  meaning: A file of a tablet is not on the BE's disk.
  advice: >-
    Once, it may have just been moved or merged: try again. If it stays, check whether the disk is mounted, and who
    removes files there. The path has the tablet's id: `data/SHARD/ID/`. {BAD_REPLICA}.
  source: https://github.com/apache/doris/issues/7764
  examples:
  - 'failed to open segment: Not found: /s/data/7/56/94//02fa_0.dat: No such file or directory'
- id: doris.compaction_did_not_get_memory
  contains: [MEM_LIMIT_EXCEEDED, Memory limit exceeded, MEM_ALLOC_FAILED]
  pattern: to do (?:\w+ )?compaction[^\n]*(?:MEM_LIMIT_EXCEEDED|Memory limit exceeded|MEM_ALLOC_FAILED)
  meaning: A compaction did not get the memory that it needs.
  advice: >-
    If `Process Memory Summary` in be.INFO shows that compaction uses most, lower `max_cumu_compaction_threads` and
    `max_base_compaction_threads` in be.conf, and load that table less often. Wide tables need less with
    `enable_vertical_compaction`. Otherwise, hold back the queries or loads that have it.
  examples:
  - W0301 10:00:00.1 22 tablet.cpp:1800] failed to do base compaction. res=[MEM_LIMIT_EXCEEDED]PreCatch std::bad_alloc, Memory limit exceeded:<consuming tracker:<BaseCompaction:15375>, failed alloc size 4.00 GB>, tablet=15375
- id: doris.memory_limitation_per_thread_schema_change
  contains:
  - memory_limitation_per_thread_for_schema_change
  - too small for Schema Change
  - label:EngineAlterTabletTask
  - tracker:<EngineAlterTabletTask
  - to allocate memory
  pattern: 'schema_change\.cpp:\d+\] fail(?:ed)? to allocate memory|memory_limitation_per_thread_for_schema_change(?!\w* ?=)|too small for Schema Change|exceeded,? tracker(?: label:|:<)EngineAlter'
  meaning: A change of a table needs more memory than a BE gives it.
  advice: >-
    Raise `memory_limitation_per_thread_for_schema_change_bytes` (in old releases without `_bytes`, in GB) in be.conf of
    all BEs, as far as they have free space, and run the `ALTER` again.
  examples:
  - 'errCode = 2, detailMessage = schema change task failed after try three times: task type: ALTER, status_code: MEM_LIMIT_EXCEEDED, Memory limitation is too small for Schema Change. _memory_limitation=2147483648'
# A healthy BE logs its memory with some of these words.
- id: doris.rocess_memory_not_enough
  contains:
  - rocess memory not enough
  - process memory used
  - sys available memory
  - system available memory
  - sys mem available
  - Process has no memory available
  - E-259
  - 'Memory left in process limit: -'
  - Memory left in process limit=-
  pattern: '(?<!GC\] p)(?<!due to p)rocess memory not enough|Process has no memory available|Memory left in process limit(?:: |=)-|\[E-259\]|(?:MEM_LIMIT_EXCEEDED|MEM_ALLOC_FAILED|Memory limit exceeded|Allocator sys memory check failed)(?![^\n]*(?:tracker limit exceeded|exceeded tracker:<))[^\n]*(?:process memory used [\d.]+ \w+ exceed|(?:available memory|mem available) [\d.]+ \w+ less than)'
  meaning: A BE, or its host, has no memory left, and cancels queries and loads.
  advice: >-
    The one that fails need not be the large one. `Process Memory Summary` in be.INFO of that BE shows who has it:
    queries, loads, compaction or caches. `less than low water mark`: see what else runs on the host. A higher
    `exec_mem_limit` does not help. If it counts more than `top` shows for the BE, the count is wrong, as in releases of
    2022: upgrade.
  source: https://github.com/apache/doris/issues/31637
  examples:
  - '[INTERNAL_ERROR]cancelled: Process has no memory available, cancel top memory used load: load memory tracker <Load#Id=9f448e1aefe9d246-9a7f4d671b5aeeb6> consumption 11.09'
- id: doris.process_full_gc
  contains: [process full gc, process minor gc, '[MemoryGC] start minor GC', '[MemoryGC] start full GC']
  meaning: A BE was short of memory, and tried to free some.
  advice: >-
    The largest `Used` in the `Memory Tracker Summary` near it shows who has it. For `load`, run fewer loads at once,
    each into fewer tablets. For `query`, find it in fe.audit.log. If other programs share the host, lower `mem_limit`.
    If it stays full when loads and queries pause, beyond its caches that may be a leak: a restart frees it (run `bdops
    doris can-stop`), and a newer release may cure it.
- id: doris.could_not_find_subsystem_memory
  contains: [Could not find subsystem memory]
  meaning: The BE cannot read the memory limit of its cgroup.
  advice: >-
    This release knows only cgroup v1, and goes by the memory of the host. In a container, give `mem_limit` in bytes,
    below its limit. Newer releases read v2.
- id: doris.wg_overcommit_mem
  contains: ['[E-258]', wg overcommit mem]
  meaning: A workload group has used up its memory.
  advice: >-
    `SHOW WORKLOAD GROUPS` has its limit. If the line names one query that took most of it, make that smaller.
    Otherwise, run fewer queries in it at once (`max_concurrency`), or give it a larger share. be.INFO of that BE shows
    which query had the memory.
  examples:
  - (192.0.2.1)[E-258]reserve memory failed
- id: doris.memory_tracker_limit_exceeded
  contains: [memory tracker limit exceeded, 'exceeded tracker:<', '[E-257]']
  meaning: A query or load needed more memory than one may have.
  advice: >-
    Find it by its id in fe.audit.log. If `EXPLAIN` shows a large table on the right of a join, `ANALYZE TABLE`.
    Otherwise, set `enable_spill`, or raise `exec_mem_limit` for that session, as far as the BEs have free space.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = [MEM_LIMIT_EXCEEDED]PreCatch: memory tracker limit exceeded, tracker label:<Query#Id=1>'
- id: doris.without_exceeding_limit
  contains: [MEM_LIMIT_EXCEEDED, Memory limit exceeded, without exceeding limit, Memory exceed limit, MEM_ALLOC_FAILED]
  meaning: A query or load needed more memory than it may have.
  advice: >-
    Most lines name the limit: of the query (`exec_mem_limit`), its workload group, or the whole BE (`mem_limit`). Find
    the query by its id in fe.audit.log. be.INFO of that BE shows who had the memory. `Limit: -1` names none: old
    releases can grow far past `exec_mem_limit`. Then make the query smaller, or upgrade.
- id: doris.create_empty_replica_recover
  contains: [create an empty replica to recover it]
  meaning: The master has put an empty tablet in the place of a lost one.
  advice: >-
    Its rows are gone, and queries miss them without an error. `SHOW TABLET id` names the partition: restore or load it
    into a new table. In place, a restore loses later loads, and a load may double the rows of its other tablets. Turn
    `recover_with_empty_tablet` off first: it empties each further tablet that is lost.
  examples:
  - "tablet 20 has only one replica 21 on backend 1 and it is lost. create an empty replica to recover it\ntablet 20 has only one replica 21 on backend 1 and it is lost. create an empty replica to recover it\ntablet 20 has only one replica 21 on backend 1 and it is lost. create an empty replica to recover it"
- id: doris.few_replica
  contains: ['has few replica[']
  meaning: A BE no longer has a replica that is the last of its tablet.
  advice: >-
    Check whether a disk of that BE is offline or not mounted (DORIS_DISK), or its `storage_root_path` was changed.
    Bring the data back, and copy its `trash` elsewhere: it may have them, and a BE empties it automatically. Otherwise,
    restore or load the partition into a new table. A restore in place loses all loads since the backup. {REPLICAS}.
  examples:
  - "backend [10002] invalid situation. tablet[10023] has few replica[1], replica num setting is [1]\nbackend [10002] invalid situation. tablet[10023] has few replica[1], replica num setting is [1]\nbackend [10002] invalid situation. tablet[10023] has few replica[1], replica num setting is [1]"
- id: doris.not_user_resource_tag
  contains: [not in user's resource tag]
  meaning: A user may not use the BEs that have the replicas.
  advice: >-
    If a BE is of the user's own group down (DORIS_BE_DOWN), start it. Otherwise, compare `resource_tags.location` in
    `SHOW PROPERTY FOR user` with the table's `replication_allocation`. Give the user that tag, or the table a replica
    in the user's group.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = tablet 1521 has no queryable replicas. err: Replica on backend 10002 with tag {"location" : "default"}, which is not in user''s resource tags: [{"location" : "etl"}]'
- id: doris.no_queryable_replica
  contains: [no queryable replica, 'Failed to get scan range, no replica']
  meaning: A tablet has no replica that can be read.
  advice: >-
    Start any BE that is down (DORIS_BE_DOWN). `bdops doris tablets --problems` shows what else is hit. If the same
    query works at the master, the tablet is intact, and this FE's metadata is behind (DORIS_FE_LAG) or differs: send
    clients to the master, keep that running, and compare the tablet's replicas at both. If an ALTER is running on the
    table (DORIS_JOBS), try again after it. {NONE_DOWN}.
  source: https://github.com/apache/doris/issues/812
  examples:
  - 'ERROR 1064 (HY000): Failed to get scan range, no replica!'
- id: doris.state_alter
  contains: [state=ALTER]
  pattern: succ replica num \d+ <(?!.*(?:backendAlive=false|state=(?!ALTER))).*write data failed
  meaning: A load cannot commit, as it did not write to the new replicas of a schema change or rollup.
  advice: >-
    The BEs are alive. If the ALTER began while the transaction was open, run the load again, after `SHOW ALTER TABLE
    COLUMN` and `ROLLUP` show that it has ended. Otherwise, read be.WARNING of the BE that the line names.
- id: doris.replicas_write_data_failed
  contains: [replicas write data failed]
  pattern: '^(?!.*(?:backendAlive=false|backend=null|lastFailedVersion|isBad|miss previous)).*succ replica num \d+ <.*replicas write data failed: \{ \[[^]]*backendAlive=true'
  meaning: The BEs of a tablet are alive, and too few have written a load.
  advice: >-
    Read be.WARNING of those BEs at that time: a full disk, memory, or too many versions (DORIS_COMPACTION). If
    `enable_single_replica_insert` is on, turn it off: with `enable_memtable_on_sink_node`, some releases write only one
    replica. A schema change can do it too. The load is not committed, so send it again.
- id: doris.marshall_request_json_key_cannot_empty
  contains: ['marshall request to JSON: Key cannot be empty']
  meaning: A resource of S3 has no path in its bucket.
  advice: Give `s3.root.path` the name of a directory, such as `doris/cold`. `/` alone leaves the key empty.
- id: doris.alive_replica_num
  contains:
  - 'alive replica num '
  - 'has few replicas: '
  - 'succ replica num '
  - 'success replica num '
  - ' no available replica'
  pattern: '(?:alive|succ|success) replica num (?:is )?\d+ (?:<|is less)|has few replicas: \d|tablet \d+ no available replica'
  meaning: A tablet has too few replicas for a load.
  advice: >-
    A load needs a majority of them. Start any BE that is down (DORIS_BE_DOWN). {NONE_DOWN}. If a BE was just added, in
    old releases the balance may drop a replica under a load. If the table was restored with `reserve_replica`, its
    `replication_allocation` may ask for more than this cluster gives. If the error names a BE by its id, read
    be.WARNING there, and check whether it has just started again (DORIS_RESTARTED).
  source: https://github.com/apache/doris/issues/1580
  examples:
  - 'tablet 7 has few replicas: 1'
- id: doris.unspported_filed_type
  contains: [Unspported filed type]
  meaning: The old storage format V1 cannot hold the type of a column.
  advice: >-
    The line names the column. Newer types, such as BITMAP, need the format V2: see `storage_format` in `SHOW CREATE
    TABLE`. Make a new table with `"storage_format" = "V2"`, and load into that.
- id: doris.did_not_find_tablet_load
  contains: ['-215']
  pattern: \b(?:res|err) ?= ?-215\b
  meaning: A BE did not find the tablet that a load writes to, or in old releases it has too many versions.
  advice: >-
    Check whether a BE was just added or is leaving. An old release may drop a moved replica under a load: load it
    again, and set `disable_balance` on the master while long loads run. If a schema change has just ended (`SHOW ALTER
    TABLE COLUMN`), that drops the old tablets too: load it again. If DORIS_COMPACTION is high, load less often, in
    larger batches.
  examples:
  - tablet writer write failed, res = -215
- id: doris.few_healthy_replica
  contains: ['has few healthy replica: ']
  meaning: A schema change or a rollup finds too few healthy replicas of a tablet.
  advice: >-
    It needs a majority of them. Start any BE that is down (DORIS_BE_DOWN). `SHOW TABLET id` leads to the replicas. Wait
    for their repair (`bdops doris tablets --problems`), then run the ALTER again.
  source: https://github.com/apache/doris/issues/19776
  examples:
  - 'errCode = 2, detailMessage = tablet 2061984 has few healthy replica: 1'
- id: doris.few_healthy_replicas
  contains: [has few healthy replicas]
  meaning: A schema change or a rollup was cancelled, as too few of its new replicas are intact.
  advice: >-
    A BE was down meanwhile, or loads failed on its new replica: search each be.WARNING for the tablet's id. The table
    is as before. Run the ALTER again once `bdops doris check` finds the BEs and tablets healthy.
  examples:
  - shadow tablet 17 has few healthy replicas
- id: doris.no_available_disk_capacity
  contains: [no available disk capacity or no available BE, has no available capacity]
  meaning: The cluster has no BE that is alive and has free space.
  advice: >-
    See `bdops doris status`. If it lists no BE, a new FE writes this until one is added: `ALTER SYSTEM ADD BACKEND
    "HOST:9050"`. If it had BEs before, add none: the FE may run on an empty `meta_dir`. Otherwise, see DORIS_BE_DOWN
    and DORIS_DISK. If a BE is being decommissioned, old releases then take all that is on its disks from the free
    space, also other programs' files: `CANCEL DECOMMISSION BACKEND`, or upgrade.
  source: https://github.com/apache/doris/issues/4888
  examples:
  - 'ERROR 1064 (HY000): errCode = 2, detailMessage = Cluster default_cluster has no available capacity'
- id: doris.here_no_scan_node_backend
  contains:
  - here is no scanNode Backend
  - No backend available as scan node
  - No available backends
  - o backend load available
  - no available BE
  - No alive backend
  - candidate backends is empty
  meaning: No BE that a query needs is alive and trusted by the FE.
  advice: >-
    Start any BE that is down (DORIS_BE_DOWN). `bdops doris status -v` shows whether one has just started again: then
    read its be.out. `in black list` means that calls to it failed: try its `brpc_port` (8060) from the FE. If none is
    listed, a new cluster needs `ALTER SYSTEM ADD BACKEND` first. If all are alive, compare the user's
    `resource_tags.location` with the tags of the BEs, and see DORIS_SETTINGS_LEFT.
  source: https://github.com/apache/doris/issues/3840
  examples:
  - type:LOAD_RUN_FAIL; msg:there is no scanNode Backend
- id: doris.no_backend_alive
  contains: [No backend alive]
  meaning: The FE has found no living BE for a load.
  advice: >-
    Start any BE that is down (DORIS_BE_DOWN). If only some loads fail, old releases may pick a dead BE that shares its
    host with a living one.
  source: https://github.com/apache/doris/issues/7783
  examples:
  - errCode = 2, detailMessage = No backend alive.
- id: doris.backend_node_not_found
  contains: [Backend node not found, does not exist or not alive]
  pattern: Backend node not found|[Bb]ackend \d+ does not exist or not alive
  meaning: A statement needs a BE that is down, or that the cluster no longer lists.
  advice: '`bdops doris status -v` shows whether one is down or has just started: then read its be.out. {NONE_DOWN}.'
  examples:
  - "detailMessage = Backend node not found. Check if any backend node is down\ndetailMessage = Backend node not found. Check if any backend node is down\ndetailMessage = Backend node not found. Check if any backend node is down"
- id: doris.black_list
  contains: [to black list]
  pattern: add backend \d+ to black list
  min_count: 3
  meaning: The FE has stopped sending work to a BE, as calls to it failed.
  advice: >-
    The line has the reason. It is rolled back once it answers. If it has restarted (DORIS_RESTARTED), read its be.out.
    Otherwise, try its `brpc_port` (8060) from the FE, and look at its CPU and memory.
- id: doris.replication_tag
  contains: ['replication tag: {']
  pattern: 'replication tag: \{"location" ?: ?"(?!default")'
  meaning: Too few BEs with the table's own tag can take its replicas.
  advice: >-
    Compare the table's tag in the error with `Tag` in `SHOW BACKENDS`. If it is a RESTORE, `reserve_replica` keeps the
    tags of the source cluster: leave it out, and give a `replication_allocation`. Otherwise, give the table a tag that
    enough hosts have, with BEs that are alive and have free space. New partitions follow its
    `dynamic_partition.replication_allocation` or `default.replication_allocation`.
- id: doris.total_replication_num_should_between
  contains: [Total replication num should between, Replication num should between]
  meaning: A table's number of replicas is outside the limits of the FE.
  advice: >-
    The limits are `min_replication_num_per_tablet` and `max_replication_num_per_tablet`. If the line comes at a start
    or a checkpoint, a table is older than the limit. Put the limit back on all FEs until that table is altered, and
    check its `replication_allocation` in `SHOW CREATE TABLE`.
- id: doris.parse_timestamp
  contains: [Parse timestamp (]
  meaning: A load cannot convert a timestamp of its file.
  advice: >-
    A negative number is a time before 1970, which old releases cannot read from ORC. Write that column as a string, or
    upgrade. `max_filter_ratio` does not help.
- id: doris.request_not_valid_fe
  contains: [request is not from valid FE]
  meaning: An FE asks for metadata under a name that the cluster does not list.
  advice: >-
    Compare the name and port in this line with `SHOW FRONTENDS`. They must be the same, capitals too. Check whether it
    was never added, or under another name. If it has not joined yet, add it by this one, or fix its host's name or
    `priority_networks`. If it was dropped, stop it, and never start it with its old metadata.
- id: doris.failed_find_backends_policy
  contains: [Failed to find 1 backends for policy]
  meaning: No BE can take even one replica of a new table or partition.
  advice: >-
    If a BE is alive (`bdops doris status`), compare the medium at the end of the error with its `storage_root_path`: a
    path counts as HDD unless it is marked SSD. Give the table that `storage_medium`. Otherwise, the BE has another tag
    than the table, or no free space. If it has just started, wait until `SHOW BACKENDS` has its TotalCapacity.
- id: doris.black_list_exclude
  contains: ['is in black list, exclude it']
  meaning: The FE gives no new replicas to BEs that its calls have failed to reach.
  advice: >-
    If the error shows `isAlive=false` for a BE, start those first. The ones on the black list can be alive all the
    same: heartbeats go to another port. From the FE, try their `brpc_port` (8060). fe.warn.log has the calls that
    failed. Fewer replicas are not the cure.
- id: doris.backends_policy
  contains: [' backends for policy', Failed to find enough, replication num should be less than the number]
  pattern: (?<!Failed to find 1) backends for policy|[Ff]ailed to find enough|replication num should be less than the number
  meaning: Too few BEs can take the replicas of a new table or partition.
  advice: >-
    If the error names HDD or SSD, `SHOW PROC '/backends/ID'` has each disk's medium: ask for one that the BEs have, by
    the table's `storage_medium`. If the cluster has fewer hosts than the table requires (3 by default), add BEs. Each
    replica needs a host of its own, with a BE that is alive, stays, has free space, and has the table's tag and
    `storage_medium`. `bdops doris status` shows the BEs. If it counts 0 backends, first check whether any BE is alive:
    fewer replicas do not help. If a BE has just started, it counts only once it has reported its disks: wait until
    `SHOW BACKENDS` has its TotalCapacity. A path in `storage_root_path` counts as HDD unless it is marked. Check
    whether tags were changed. `MODIFY PARTITION` changes only the partitions that are there. New ones follow the
    table's `dynamic_partition.replication_allocation` or `default.replication_allocation`: set these too. A RESTORE
    asks for 3 replicas with the default tag, unless its own PROPERTIES have `reserve_replica` or `replication_num`.
    Last, you can lower `replication_num`: with 1, a lost disk loses data.
  source: https://github.com/apache/doris/issues/18241
  examples:
  - 'detailMessage = Failed to find 3 backends for policy: tags|medium'
- id: doris.no_proper_tag_chose_tablet
  contains: [no proper tag is chose for tablet]
  meaning: The scheduler finds no group of BEs in which a tablet has too few or too many replicas.
  advice: >-
    Compare the table's `replication_allocation` with the tags in `SHOW BACKENDS`. If they fit, and a decommission is
    stalled, that is a bug in releases before 1.0: cancel it, and upgrade. Do not drop the BE.
  examples:
  - 'remove the tablet 10657. because: no proper tag is chose for tablet 10657'
- id: doris.no_available_disk_can_used_create
  contains: [no available disk that can be used to create]
  meaning: A BE has no disk for a new tablet.
  advice: >-
    Its disks are full or offline (DORIS_DISK), at least those of the table's `storage_medium`. `SHOW PROC
    '/backends/ID'` lists them. Free disk space or add a disk, and try again.
  examples:
  - W20250101 10:00:00.000000 1234 status.h:100] there is no available disk that can be used to create tablet.
- id: doris.failed_create_partition
  contains: [Failed to create partition]
  pattern: Failed to create partition[^\n]{0,200}Timeout
  meaning: BEs did not make the tablets of a new partition in time.
  advice: >-
    The line names BEs and tablets: look for such a tablet in be.INFO there. If it was only slow, use fewer buckets, or
    raise `max_create_table_timeout_second` and `tablet_create_timeout_second`. If even a small table fails, the BE's
    answer may not arrive: the master needs a `priority_networks` that gives it an address that BEs reach. If only a
    table with materialized views fails, that was a bug in Doris 0.13 (issue 4462).
  source: https://github.com/apache/doris/issues/2745
  examples:
  - 'Failed to create partition[t]. Timeout. Unfinished mark: 10016=467190'
# These fields carry an error of the FE, which is the cause.
- id: doris.unrecognized_field
  contains: [Unrecognized field]
  pattern: Unrecognized field "(?!(?:exception|msg|code|data)")\w+" \(class (?:[\w.]*doris[\w.$]*|RespContent)\)
  meaning: A connector is too old to read an answer of this Doris.
  advice: >-
    Upgrade the connector. If it was a load, the rows may be in, though its job has failed: look at the table before you
    send them again.
- id: doris.spill_data_total_size_exceed
  contains: [spill data total size exceed]
  meaning: A BE has no free space for what queries spill to disk.
  advice: >-
    Run fewer large queries at once. `spill_storage_limit` in be.conf shows how much of the disks in
    `spill_storage_root_path` they may take: see with `df -h` whether there is free space for more.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = (192.0.2.1)[E-232]spill data total size exceed limit, path: /data/spill'
- id: doris.reach_capacity_limit
  contains:
  - reach capacity limit
  - exceed capacity limit
  - exceed limit usage
  - E-232
  - err=-232
  - DISK_REACH_CAPACITY_LIMIT
  meaning: A disk is too full for loads.
  advice: >-
    `bdops doris check` names the disk (DORIS_DISK). Drop partitions that you no longer need, or add disks. `DELETE`
    frees no space soon. `ADMIN CLEAN TRASH` frees what `SHOW TRASH` lists, and that cannot be rolled back. A dropped
    table or partition keeps its free space while it is in the recycle bin, a day by default
    (`catalog_trash_expire_second`). See with `du` whether logs or other programs fill that disk.
  source: https://github.com/apache/doris/issues/49252
  examples:
  - detailMessage = disk /data/1 on backend 10001 exceed limit usage
- id: doris.cannot_replay_group_commit_tablet
  contains: [failed to replay wal]
  pattern: failed to replay wal[^\n]*{CODE}235\b
  meaning: A BE cannot replay a group commit, as a tablet has too many versions.
  advice: >-
    The BE tries again automatically, also with all clients stopped, and each try takes a transaction. {WAL_STAYS}.
    {ONE_COMPACTS}. Otherwise, see DORIS_COMPACTION, and failed compactions in be.WARNING.
  examples:
  - 'W20250701 15:06:52.9 38 wal_table.cpp:106] failed to replay wal=/data/wal/1/2/1_3_4_group_commit_f2_58, st=[INTERNAL_ERROR]tablet error: [E-235]failed to init rowset builder. version count: 4003, exceed limit: 4000, tablet: 17'
- id: doris.abort_task_reason
  contains: [abort task with reason]
  pattern: abort task with reason[^\n]*{CODE}235\b
  meaning: A routine load makes versions faster than compaction merges them.
  advice: >-
    Raise the job's `max_batch_interval`, so that it loads larger batches. Releases before 2.1.8 and 3.0.4 also commit
    whenever they reach a partition's end: pause the job, and set `property.enable.partition.eof` to false. If
    DORIS_COMPACTION stays high, look for failed compactions in be.WARNING.
  examples:
  - 'ErrorReason{code=errCode = 104, msg=''be 10004 abort task with reason: [E-235]failed to init rowset builder''}'
- id: doris.version_count
  contains: ['-235', 'version count: ', TOO_MANY_VERSION]
  pattern: '{CODE}235\b|version count: \d+, exceed limit|TOO_MANY_VERSION'
  meaning: A tablet has too many versions, as compaction does not keep up with loads.
  advice: >-
    Load less often, in larger batches, until DORIS_COMPACTION is low again. A higher limit only puts it off. If it
    stays high, tablets that are being built may not be compacted: see `SHOW ALTER TABLE COLUMN` and `ROLLUP`, and pause
    the loads until that ends. Otherwise, see the table's `disable_auto_compaction`, and failed compactions in
    be.WARNING. If the score is low, and loads still fail, compaction passes that tablet over, which may be a bug in
    Doris: `/api/compaction/show?tablet_id=ID` on its BE lists its rowsets. {ONE_COMPACTS}.
  source: https://github.com/apache/doris/issues/5936
  examples:
  - tablet writer write failed, tablet_id=15, txn_id=38, err=-235
- id: doris.version_already_merged
  contains:
  - '-230'
  - VERSION_ALREADY_MERGED
  - version already merged
  - versions are already compacted
  - missed_versions is empty
  - version already has been merged
  pattern: '{CODE}230\b|VERSION_ALREADY_MERGED|version already merged|versions are already compacted|missed_versions is empty|version already has been merged'
  meaning: A query asked for a version of a tablet that compaction has merged away.
  advice: >-
    Run it again. If that works, it came of frequent loads and a query that started late, and no data is lost. If it is
    often, load less often, or raise `tablet_rowset_stale_sweep_time_sec` in be.conf. If it comes from one FE alone, see
    DORIS_FE_LAG. If every query of a table fails, the FEs may be behind the BEs. If their directories were moved,
    copied or restored, or `metadata_failure_recovery` was used, stop the loads, keep the old directories, and compare
    `VisibleVersion` in `SHOW PARTITIONS` with `Version` in `SHOW TABLETS`. See also DORIS_LOADS_STUCK.
  source: https://www.modb.pro/db/1900001934577250304
  examples:
  - fail to initialize storage reader. tablet=1234, res=[E-230]
- id: doris.error_log
  contains: [/error_log/]
  pattern: canonicalize[^\n]{0,200}/error_log/[^\n]*No such file
  meaning: The list of a load's bad rows was asked for, and its file is gone.
  advice: >-
    This is not why the load failed. A BE deletes these files after `load_error_log_reserve_hours`. The reason is in
    `ErrorMsg` of `SHOW LOAD`, or `ReasonOfStateChanged` of `SHOW ROUTINE LOAD`. Run or resume the load, and open its
    new URL at once.
- id: doris.missed_version
  contains: ['-214', missed version for version, fail to find path in version_graph]
  pattern: '{CODE}214\b|missed version for version|fail to find path in version_graph'
  meaning: A replica lacks a version of its tablet.
  advice: "{REPLICAS}. Doris repairs it only from an intact one, and it may count as healthy meanwhile. \"fail to find path\" alone does not prove it: with -230 or \"missed_versions is empty\" beside it, the version was merged, and nothing is lost. Old releases say -214 for that too, just after a compaction of the tablet: run the query again first. In releases of 2023 or before, a BE could hide an error from the master (pull requests 17409, 28425): look for \"failed to publish\" in be.WARNING. It was also reported of a tablet that was being moved: look for its id in `SHOW PROC '/cluster_balance/history_tablets'`.\nThe `CompactionStatus` link of each replica shows what it lacks. Mark one as bad only where another has all versions.\nIf no replica has them, as after a kill or a power loss, restore or load the partition into a new table. A restore in place loses all loads since the backup. Before that, `SET skip_missing_version = true` lets one session copy what is left: rows of the lost versions are missing, and rows that they deleted are back."
  source: https://github.com/apache/doris/issues/42021
  examples:
  - 'fail to find path in version_graph. spec_version: 0-44'
- id: doris.failed_register_task
  contains: [failed to register task]
  pattern: failed to register task\W+type=PUBLISH_VERSION
  meaning: A BE gets a task to publish a load that it has already.
  advice: >-
    A few do no harm: the master sends a task again until it is done. If `SHOW PROC '/tasks'` shows thousands for one
    BE, that BE is stuck, and they fill the master's heap. Restart it once `bdops doris can-stop` allows it. For 1.2.5,
    the maintainers name a fix in 1.2.8.
- id: doris.database_behind_jdbc_catalog_refuses
  contains: [can not connect to jdbc due to error]
  pattern: can not connect to jdbc due to error[^\n]*(?:Access denied for user|password authentication failed)
  meaning: The database behind a JDBC catalog refuses the catalog's login.
  advice: >-
    Try the user of `SHOW CREATE CATALOG` from the host of an FE, and fix it by `ALTER CATALOG name SET PROPERTIES`. Do
    not leave it so: in some releases each failed try keeps memory, and the FE's heap fills.
- id: doris.grpc_tcp
  contains: ['grpc+tcp://0.0.0.0:']
  meaning: A client of Arrow Flight SQL was told to fetch its rows from 0.0.0.0.
  advice: >-
    That address works only on the server's own host, so no firewall is at fault. The FE of 2.1.3 gave it for results
    that it serves itself: upgrade Doris. Until then run that statement by MySQL's protocol.
- id: doris.file_tablet_missing_remote_storage
  contains: [failed to initialize storage reader, failed to open segment]
  pattern: failed to (?:initialize storage reader|open segment)(?=[^\n]*(?:NOT_FOUND|NoSuchKey))[^\n]*(?:on remote|s3://|hdfs://|head s3)
  meaning: A file of a tablet is missing in remote storage.
  advice: >-
    Look for that path in the bucket or in HDFS; for data that has cooled down, `SHOW STORAGE POLICY` leads to it. If a
    lifecycle rule or a cleanup deleted it, stop that first, and bring the file back from the bucket's old versions or
    HDFS's trash. Replicas share such files, so a restart does not help. Mark no replica as bad. If the file is gone
    permanently, restore or load the partition into a new table.
- id: doris.beta_rowset_load_segments
  contains: [failed to open segment, '-3109', 'BetaRowset::load_segments']
  pattern: '{CODE}3109\b|initialize storage reader[^\n]*\n *1# doris::BetaRowset::load_segments|failed to open segment\.? \S+ under rowset \S+[ \t]*(?:\n|$)'
  meaning: A BE cannot open a file of a tablet.
  advice: >-
    Look for the tablet's id in that BE's be.INFO: the first error shows why. {MAY_BE_WHOLE}. If the file is missing,
    Doris may count this replica as healthy, and then never repairs it. Check whether its disk is mounted, or was
    swapped. Look in `trash`, and copy it from there now: a BE empties that automatically. If it is gone permanently:
    {REPLICAS}. {BAD_REPLICA}.
  source: https://github.com/apache/doris/issues/4400
  examples:
  - failed to initialize storage reader. tablet=12.1.a-b, res=-3109
- id: doris.failed_read_next_block_not_implemented
  contains: ['failed to read next block: [NOT_IMPLEMENTED_ERROR]']
  meaning: A BE has no code for the way in which it was told to read.
  advice: >-
    This is no sign of damaged files. If be.conf turns off a default, such as `enable_storage_vectorization = false` in
    1.2, take that out, run `bdops doris can-stop`, and restart that BE.
- id: doris.cannot_read_tablet
  contains: [failed to initialize storage reader]
  meaning: A BE cannot read a tablet.
  advice: "Look for the tablet's id in be.INFO of the BE that the line names. `SHOW TABLET id` names its table. {MAY_BE_WHOLE}.\nIf every query of that tablet has failed since a compaction, the BE may have lost sight of a version that is still on its disk, as 0.12 did with -702. Run `bdops doris can-stop`, and restart that BE, before you mark a replica as bad."
  source: https://reibang.com/p/8e535bf7d46c
  examples:
  - Failed to initialize storage reader, tablet=10.1.a
- id: doris.oo_many_segments_rowset
  contains: ['-238', oo many segments in rowset]
  pattern: '{CODE}238\b|oo many segments in rowset'
  meaning: One load makes too many files in one tablet.
  advice: Load less at once, or give the table more buckets, by a key that spreads its rows evenly.
  examples:
  - '[E-238]too many segments in rowset'
- id: doris.wait_publishing_partition
  contains: [wait for publishing partition]
  meaning: A load waits for an earlier version of its partition.
  advice: >-
    If an older load of that table is COMMITTED in `SHOW PROC '/transactions/DBID/running'`, that one has the cause. If
    none is, the FE's versions have a gap, and waiting does not close it. If the table was restored, or copied by CCR
    (pull request 40118), pause its loads, and keep their source.
- id: doris.server_overcrowded
  contains: [The server is overcrowded, EOVERCROWDED]
  meaning: A BE sends to another faster than that takes it.
  advice: >-
    Look at the CPU, disks and network of the BE that receives, and run fewer large loads and queries at once. If they
    have free space, raise `brpc_socket_max_unwritten_bytes` in be.conf.
  examples:
  - '[E1011]The server is overcrowded'
- id: doris.e11_resource_temporarily_unavailable
  contains: ['[E11]Resource temporarily unavailable']
  meaning: The BEs exchange more rows at once than their connections take.
  advice: >-
    Lower `parallel_exchange_instance_num`, then `parallel_pipeline_task_num`. Limit the queries and loads that run at
    once with a workload group. If it is always one BE that receives, look at its CPU and network. If it comes under
    little load too, that may be a bug of brpc. A patch of July 2024 was meant to end it, but it is still reported on
    2.1.11.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = failed to send brpc when exchange, error=Resource temporarily unavailable, error_text=[E11]Resource temporarily unavailable @192.0.2.1:8060'
- id: doris.backend_process_epoch_changed
  contains:
  - Backend process epoch changed
  - is down while joining the coordinator
  - 'UNAVAILABLE: Network closed for unknown reason'
  meaning: A BE went down or restarted while a statement ran on it.
  advice: >-
    Do not run it again yet: a statement can crash a BE each time. `bdops doris status -v` shows which BE it was
    (DORIS_RESTARTED). Its be.out names the query of a crash, and `dmesg -T` shows a kill for memory. If it was a
    planned restart, run a query again. For a load, first check whether its rows are in, once that BE is back.
- id: doris.took_list_addresses_one_name
  contains: [failed to get ip from host]
  pattern: 'failed to get ip from host: [\w.-]+:\d+,[\w.-]+'
  meaning: A BE took a list of addresses for one name.
  advice: >-
    DNS is not at fault. Find the setting with that list. If it is that of the meta services, set
    `meta_service_endpoint` in be.conf too, or use a newer release (apache/doris#44694).
- id: doris.can_not_get_ip_fqdn
  contains: [failed to get ip from host, can not get ip from fqdn]
  meaning: A BE cannot resolve the name of a server.
  advice: >-
    Try `getent hosts NAME` on that BE. Each BE must resolve all FEs and BEs, itself too: fix DNS or /etc/hosts. In
    Kubernetes, check whether the named pod and CoreDNS run.
  examples:
  - 'W20250101 10:00:00.000000 1234 status.h:100] failed to get ip from host host1.example.com: Name or service not known'
- id: doris.not_connected
  contains:
  - 'Not connected to '
  - '[E111]'
  - '[E112]'
  - '[E113]'
  - '[E104]'
  - '[E1014]'
  - error=Host is down
  - Fail to wait EPOLLOUT
  pattern: Not connected to \S+ yet|\[E(?:11[123]|104|1014)\]|error=Host is down|Fail to wait EPOLLOUT[^\n]*timed out
  meaning: A BE cannot reach another.
  advice: >-
    Check whether the BE in the line is down or has just started (DORIS_BE_DOWN, DORIS_RESTARTED). Otherwise, try its
    `brpc_port` (8060) from the other BEs, and from its own host: a firewall or a guard against scans may have banned an
    address, even 127.0.0.1. If that works, look in be.WARNING for `overcrowded`, or for a message larger than
    `brpc_max_body_size`, as with huge strings or bitmaps.
  examples:
  - '[E112]Not connected to 192.0.2.1:8060 yet, server_id=384'
- id: doris.get_client_cache_failed
  contains:
  - get client from cache failed
  - get master client from cache
  - retrying call frontend service after
  - call frontend service failed
  - failed to call frontend service
  min_count: 3
  meaning: A BE cannot reach the master.
  advice: >-
    From that BE, try the host in the line at the master's `rpc_port` (9020). If the host is empty, no master has called
    it yet. If it is an address of a bridge or of loopback, the master lacks `priority_networks`. Its metadata hold the
    address that it has: save them, and follow Doris's steps for a change of an FE's address. If the call timed out, the
    master is slow: look at its fe.gc.log, and at `jstack` for threads that wait.
  source: https://github.com/apache/doris/issues/236
  examples:
  - 'get client from cache failed.host: 192.0.2.1, port: 9020'
- id: doris.retrying_report_exec_status
  contains: [Retrying ReportExecStatus, ouldn't get a client for]
  min_count: 3
  meaning: A BE cannot tell an FE how its part of a query or load went.
  advice: >-
    Check whether that FE has restarted (DORIS_RESTARTED) or paused (fe.gc.log). Otherwise, try its `rpc_port` (9020)
    from the BE, by the address in `SHOW FRONTENDS`. After an idle connection a single retry is normal.
- id: doris.data_size_exceeds_quota
  contains: [data size exceeds quota, replica number exceeds quota, of replica exceeds quota]
  meaning: A database is at its quota.
  advice: >-
    Drop what you no longer need, or raise it with `ALTER DATABASE name SET DATA QUOTA` or `SET REPLICA QUOTA`
    (DORIS_QUOTA).
  examples:
  - Database[shop] data size exceeds quota[1.000 TB]
- id: doris.offset_out_range
  contains: [Offset out of range, is greater than kafka latest offset]
  meaning: A routine load asks for an offset that Kafka does not have.
  advice: >-
    Kafka has deleted these records, or the topic was recreated. Compare the job's `Progress` with the topic's offsets,
    and set `kafka_partitions` and `kafka_offsets` with `ALTER ROUTINE LOAD`. What lies between is not loaded.
  source: https://github.com/apache/doris/issues/1757
  examples:
  - 'kafka consume failed: b2-8a, msg: Broker: Offset out of range'
- id: doris.kafka_offset_fallback
  contains: [Kafka offset fallback]
  meaning: A partition in Kafka ends at a lower offset than a routine load has seen there.
  advice: >-
    Check whether this persists and no rows arrive. If the job's topic was changed or recreated, the job may still go by
    the offsets of the old one, and wait for them. Compare its `Progress` with the topic's offsets. Note those that you
    want, stop the job, and create it again with these `kafka_offsets`: lower ones load rows twice, higher ones skip
    rows. {ALL_PARTITIONS}.
  source: https://github.com/apache/doris/pull/38474
  examples:
  - 'Kafka offset fallback. partition: 0, cache offset: 5 get latest offset: 1, task 1-a, job 16615'
- id: doris.missing_gssapi_module
  contains: [is missing a GSSAPI module, No worthy mechs found]
  meaning: A BE lacks the Kerberos plugin of SASL, so a routine load cannot log in to Kafka.
  advice: >-
    Check whether Kafka uses Kerberos. If not, set the job's `property.sasl.mechanism`: its default is GSSAPI.
    Otherwise, install `cyrus-sasl-gssapi` (Debian: `libsasl2-modules-gssapi-mit`) on every BE. Old builds of Doris
    cannot use it: upgrade.
- id: doris.kerberos_ticket_refresh_failed
  contains: [Kerberos ticket refresh failed, Failed to initialize SASL authentication]
  pattern: Kerberos ticket refresh failed|Failed to initialize SASL authentication[^\n]*GSSAPI Error
  meaning: A routine load gets no Kerberos ticket for Kafka.
  advice: >-
    Every BE needs `kinit`, /etc/krb5.conf and the keytab. Try `kinit -kt KEYTAB PRINCIPAL` there, as the BE's user.
    Then compare `property.sasl.kerberos.service.name` with the brokers' principal.
  examples:
  - 'I1117 05:05:55.118296 23348 data_consumer.h:94] kafka log-3-FAIL, event: [thrd:b:9092/bootstrap]: Kerberos ticket refresh failed: kinit -k doris: exited with code 127'
- id: doris.no_such_configuration_property
  contains: ['No such configuration property: "', for configuration property "]
  meaning: A `property.` setting of a routine load is wrong.
  advice: >-
    The error names it. Doris takes the names and values of librdkafka, not those of Kafka's Java client. `SHOW ROUTINE
    LOAD` has them under `CustomProperties`.
  examples:
  - 'I1117 05:05:55.118296 23348 data_consumer.h:94] kafka log-3-FAIL, event: [thrd:b:9092/bootstrap]: No such configuration property: "sasl.jaas"'
- id: doris.location_failed
  contains: [.location failed, SSL handshake failed]
  pattern: ssl\.\w+\.location failed|\[thrd:[^\n]*SSL handshake failed
  meaning: A routine load cannot set up TLS with Kafka.
  advice: >-
    `openssl s_client -connect BROKER:PORT` shows whether that port speaks TLS, and whether its certificate has expired
    or is for another name. The job needs the brokers' CA as PEM: add it by `CREATE FILE`, and set
    `property.ssl.ca.location` to `FILE:name`. A client's certificate and key are given in the same way.
  examples:
  - 'I1117 05:05:55.118296 23348 data_consumer.h:94] kafka log-3-FAIL, event: [thrd:b:9092/bootstrap]: SSL handshake failed: certificate verify failed'
- id: doris.incorrect_security_protocol_configuration
  contains:
  - incorrect security.protocol configuration
  - verify that security.protocol is correctly
  - mechanism handshake failed
  meaning: A routine load logs in to Kafka in another way than its port wants.
  advice: >-
    Compare the job's `property.security.protocol` and `property.sasl.mechanism` with a client that works on that port.
    A broker that is restarting can give a few such lines too.
  examples:
  - 'I1117 05:05:55.118296 23348 data_consumer.h:94] kafka log-3-FAIL, event: [thrd:b:9092/bootstrap]: Disconnected: verify that security.protocol is correctly configured'
- id: doris.decompression_codec
  contains: [Decompression (codec]
  meaning: A BE cannot unpack the records of a topic.
  advice: >-
    Codec 0x4 is zstd. "Not implemented" means that this build of Doris lacks the codec: upgrade it. Another
    `compression.type` helps only for new records.
  examples:
  - 'I1117 05:05:55.118296 23348 data_consumer.h:94] kafka log-3-FAIL, event: [thrd:b:9092/bootstrap]: Decompression (codec 0x4) of message at 12 of 100 bytes failed: Local: Not implemented'
- id: doris.topic_authorization_failed
  contains:
  - Topic authorization failed
  - Group authorization failed
  - Cluster authorization failed
  - SASL authentication error
  - 'Local: Authentication failure'
  - 'Local: SSL error'
  - Unknown topic or partition
  - No provider for SASL mechanism
  meaning: Kafka does not let a routine load in, or does not have its topic.
  advice: >-
    Compare `kafka_topic` and the job's `property.` settings with a client that works. Its user needs to read the topic
    and the group (`property.group.id`). A keytab must be on every BE.
  examples:
  - 'failed to get partition meta: Broker: Topic authorization failed'
- id: doris.message_size_too_large
  contains: [Message size too large, Invalid response size]
  meaning: A record in Kafka is larger than a routine load fetches.
  advice: >-
    Raise the job's `property.fetch.message.max.bytes` and `property.receive.message.max.bytes` with `ALTER ROUTINE
    LOAD`. If the line names a size of hundreds of MB, the port may speak TLS, or be no Kafka: see
    `property.security.protocol`.
  examples:
  - 'ErrorReason{code=errCode = 105, msg=''kafka consume failed: Broker: Message size too large''}'
- id: doris.local_bad_message_format
  contains: ['Local: Bad message format', Required feature not supported by broker, probably due to broker version]
  meaning: A routine load and Kafka do not agree on the protocol.
  advice: >-
    Check whether the brokers are older than 0.10. For those before 0.10 set `kafka_api_version_request=false` in
    be.conf, and the job's `property.broker.version.fallback` to their version. Otherwise, compare
    `property.security.protocol` with the port's.
  source: https://github.com/apache/doris/issues/7629
  examples:
  - 'I0105 10:53:46.8 2 c.h:86] ApiVersionRequest failed: Local: Bad message format'
# The same words come when a broker closes an idle connection.
- id: doris.failed_get_all_partitions_kafka_topic
  contains:
  - Failed to get all partitions of kafka topic
  - Broker transport failure
  - failed to get partition meta
  - failed to get latest offset
  - Connect to ipv
  - Connection setup timed out in state
  pattern: Failed to get all partitions of kafka topic|failed to get (?:partition meta|latest offset)|Broker transport failure(?![^\n]*ms in state UP)|Connect to ipv[46]#\S+ failed|Connection setup timed out in state
  meaning: A routine load does not reach Kafka.
  advice: >-
    Check whether the topic exists and the credentials are correct. Each BE must reach every broker by the name that the
    broker advertises. Check the spelling of `property.security.protocol` and the like in `SHOW ROUTINE LOAD`. Before
    2.1.9 and 3.0.5 such a job slows all other routine loads: keep it paused until it is fixed.
  source: https://github.com/apache/doris/issues/9066
  examples:
  - 'I0417 18:57:55.6674 12664 data_consumer.h:86] kafka error: Local: Broker transport failure, event: host1:9092/1: Connect to ipv4#192.0.2.1:9092 failed (after 1ms in state CONNECT)'
- id: doris.routine_load_begun_one_own
  contains: ['] has already been used']
  pattern: failed to allocate task[^\n]*\] has already been used
  meaning: A routine load has begun one of its own tasks twice.
  advice: >-
    It makes its labels itself, so this is a bug in Doris. Continue with `RESUME ROUTINE LOAD FOR name`. Old releases do
    that after a busy BE has refused the task: look for TOO_MANY_TASKS in the logs, and upgrade.
- id: doris.label_already_exists
  contains: ['] has already been used', LABEL_ALREADY_EXISTS, Label Already Exists]
  pattern: ^(?![^\n]*failed to allocate task)[^\n]*(?:\] has already been used|LABEL_ALREADY_EXISTS|Label Already Exists)
  meaning: A load has the label of an earlier one.
  advice: >-
    If it is the same load, sent again, see with `SHOW TRANSACTION WHERE label = 'name'` whether it is in. A Flink job
    must start from its last checkpoint, or with a new `sink.label-prefix`, which may load rows twice. If it has other
    rows, give it a label of its own. If a new prefix collides too, two writers of one job share it, as when several
    sources go to one table: give each its own sink and prefix.
  source: https://github.com/apache/doris/issues/17572
  examples:
  - errCode = 2, detailMessage = Label [user_1_23] has already been used, relate to txn [50985]
- id: doris.not_found
  contains: ['] not found']
  pattern: transaction \[\d+\] not found
  meaning: A load was to be committed after Doris had forgotten it.
  advice: >-
    Its job stalled for longer than the load's timeout or `streaming_label_keep_max_second`. Check whether its rows are
    in the table before you go on without it.
  source: https://github.com/apache/doris/issues/13341
  examples:
  - '    "msg": "errCode = 2, detailMessage = transaction [19650] not found"'
- id: doris.table_empty_partition
  contains: [table with empty partition]
  meaning: The table has no partition at all.
  advice: >-
    `SHOW PARTITIONS FROM name` confirms it. Add one with `ALTER TABLE name ADD PARTITION`. A CREATE TABLE AS SELECT
    must name its partitions too. If Doris should create them, `SHOW DYNAMIC PARTITION TABLES` shows why it has not.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = data cannot be inserted into table with empty partition. Use `SHOW PARTITIONS FROM orders` to see the currently partitions of this table.'
- id: doris.no_partition_tuple
  contains: [no partition for this tuple]
  meaning: A load has rows for which the table has no partition.
  advice: >-
    Compare the row's value with the bounds in `SHOW PARTITIONS`: on an INT, dynamic ones are yyyyMMdd, also by month.
    If the value in the row is correct, add its partition. `SHOW DYNAMIC PARTITION TABLES` shows why Doris has not made
    it, where it should. If the row is of the past, dynamic partitions reach back only with
    `dynamic_partition.create_history_partition`, and only to `dynamic_partition.start`. Doris drops older ones, also
    those added by hand: move that back first. If it is not made, though it is due, the scheduler can skip a table
    without an error: see its `LastSchedulerTime`, and the release notes of newer versions. Meanwhile add partitions by
    hand, with the table's `dynamic_partition.enable` off, and turn that on again.
  source: https://github.com/apache/doris/issues/66936
  examples:
  - 'Reason: no partition for this tuple. tuple='
- id: doris.src_line_unable_display
  contains: ['src line [Unable to display', 'Reason: Unable to display']
  meaning: A load reads its file as text, and that is not UTF-8.
  advice: >-
    If the file is compressed, as with Snappy, or is ORC or Parquet, name that in the load, or unpack it first.
    Otherwise, convert it to UTF-8. Do not raise `max_filter_ratio`: that drops its rows.
- id: doris.column_type_which_altered_unsupported
  contains: [the column type which was altered from was unsupported]
  meaning: A BE cannot convert a column to its new type.
  advice: >-
    The job cannot finish. Find it with `SHOW ALTER TABLE COLUMN`, and end it with `CANCEL ALTER TABLE COLUMN`: the
    table stays as it was. Then INSERT the rows into a new table, with a cast.
- id: doris.begin_send_build_delete_inverted_index
  contains: [begin to send build or delete inverted index file tasks]
  pattern: 'inverted index file tasks\. ?job: (\d+),(?=(?:(?:[^\n]*\n){1,20}?[^\n]*index file tasks\. ?job: \1,){2})'
  meaning: The FE begins the same index job again and again.
  advice: >-
    If `SHOW BUILD INDEX` keeps it in WAITING_TXN, it fails before its tasks are sent: look in fe.out and fe.warn.log of
    the master. `CANCEL BUILD INDEX ON table (id)` ends the job. {NEWER}.
- id: doris.call_frontend_service
  contains: [call frontend service]
  pattern: call frontend service.*(?:THRIFT_EAGAIN|timed out)
  min_count: 3
  meaning: The FE answers the calls of a BE too late.
  advice: >-
    It is overloaded, or is stalled, and each retry adds to that. Run fewer loads at once, in larger batches. fe.gc.log
    shows its pauses, and `jstack` of it a lock that many wait for. A higher `thrift_rpc_timeout_ms` in be.conf makes
    for fewer retries.
- id: doris.might_too_large_fetch
  contains: [might be too large to fetch]
  meaning: The BE's client of Kafka takes a record for too large.
  advice: >-
    If the topic has such large records, raise `property.fetch.max.bytes` and `property.receive.message.max.bytes` of
    the job. If not, it is a bug in librdkafka 1.8.2, which newer releases of Doris replace.
- id: doris.filtered_data_strict_mode
  contains: [has filtered data in strict mode]
  meaning: An INSERT has bad rows, and in strict mode it may have none.
  advice: >-
    Its `tracking_url`, or `URL` in `SHOW LOAD`, lists the rows with the reason: often a text that is too long, or a
    NULL. A VARCHAR counts bytes, and not letters. If there is no URL, a row may fit no partition: see `SHOW
    PARTITIONS`. Or `enable_unique_key_partial_update` is on, which refuses new keys: turn it off to write whole rows.
    `enable_insert_strict=false` drops bad rows without an error.
- id: doris.too_many_filtered_rows
  contains:
  - too many filtered rows
  - current error rows is
  - error rows is more than max
  - Encountered unqualified data
  - quality not good enough
  - ETL_QUALITY_UNSATISFIED
  - max_filter_ratio is more than
  meaning: A load has more bad rows than it may have.
  advice: >-
    `ErrorURL` in its answer, `URL` in `SHOW LOAD` or `ErrorLogUrls` in `SHOW ROUTINE LOAD` lists the rows with the
    reason. If there is no URL, a row may fit no partition: see `SHOW PARTITIONS`. A text may have more bytes than its
    VARCHAR, or hold the separator. If nearly all are bad, the load's format, compression or separator does not fit its
    files, or the keys of its JSON are not the columns' names: case can count, see `jsonpaths`. A higher
    `max_filter_ratio` drops these rows: raise it only for a few that may be lost.
  examples:
  - '[DATA_QUALITY_ERROR]too many filtered rows'
- id: doris.rejected_mysql_nio_pool
  contains: [rejected from mysql-nio-pool]
  meaning: The FE has no thread free for a login or a statement.
  advice: >-
    Such a client hangs. `jstack PID` shows what the threads of that pool do. If they only work, raise
    `max_mysql_service_task_threads_num` in fe.conf.
- id: doris.reach_limit_connections
  contains: [Reach limit of connections]
  meaning: The FE or the user has as many connections as it may.
  advice: >-
    `SHOW PROCESSLIST` on that FE shows who holds them. The limits are `qe_max_connection` in fe.conf and the user's
    property `max_user_connections` (100; `SET PROPERTY FOR 'user'`), which is mostly the first to be reached. If they
    are idle and their clients are gone, `KILL id`, and lower `wait_timeout` (8 hours). If the clients are alive, their
    pools together are too large: make them smaller, or raise the limit.
  examples:
  - 'ERROR 1203 (42000): Reach limit of connections. Total: 1024, User: 100'
- id: doris.wrong_precision
  contains: ['Wrong precision ']
  meaning: A DECIMAL of a statement has too many digits.
  advice: >-
    If it mixes a DECIMALV2 from before an upgrade with a DECIMALV3, `DESC table ALL` shows the types. CAST both to one
    DECIMAL that holds all their digits. Or try `SET enable_nereids_planner = true`.
- id: doris.maximum_children_expression_tree
  contains: [maximum children of an expression tree, maximum depth of an expression tree]
  meaning: An expression of a statement is too large.
  advice: >-
    Mostly it is a long IN list, or many ORs: put the values into a table, and join it. Or raise the FE's
    `expr_children_limit` or `expr_depth_limit`. Such statements take much of its heap.
- id: doris.current_running_txns_db
  contains: [current running txns on db]
  meaning: A database has as many open loads as it may.
  advice: >-
    `SHOW PROC '/transactions/DBID/running'` shows them. COMMITTED: they wait to become visible (DORIS_LOADS_STUCK).
    PRECOMMITTED: a Flink job has left them. PREPARE: too many small loads at once, so batch them. Only then raise
    `max_running_txn_num_per_db`. A database with a limit of its own needs `ALTER DATABASE name SET TRANSACTION QUOTA`
    instead. If the list is far shorter than the count, also while loads are refused, the master counts wrongly (issue
    3673): a higher limit only buys time, so use a newer release.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = current running txns on db 10002 is 1000, larger than limit 1000'
- id: doris.failed_add_meta
  contains: [failed add to meta]
  pattern: failed add to meta[^\n]*db\[-1\] does not exist
  meaning: A BE reports tablets that belong to no table, and is told to delete them.
  advice: >-
    That is normal after a drop. If the master was started from older metadata, however, real data is being deleted:
    stop that FE, and copy the BEs' `trash` now. If the number of tablets keeps growing, look for a job that drops or
    replaces tables often: they stay for `catalog_trash_expire_second` (`SHOW CATALOG RECYCLE BIN`). If that is empty,
    an old release may have lost count of them: restart the FEs one by one.
  source: https://github.com/apache/doris/issues/5626
  examples:
  - WARN failed add to meta. tablet[61], backend[28]. errCode = 2, detailMessage = db[-1] does not exist
- id: doris.exceed_checkpoint_memory_threshold
  contains: [exceed the checkpoint memory threshold, memory is not enough to do checkpoint]
  meaning: The master's heap is too full to write an image.
  advice: Raise `-Xmx` in fe.conf on all FEs. Until then the journal grows (DORIS_FE_IMAGE).
- id: doris.failed_write_meta_module
  contains: [failed to write meta module]
  meaning: A part of the metadata could not be written into an image.
  advice: >-
    The last `Caused by` below it shows why (DORIS_FE_IMAGE). If `meta_dir` and the heap have free space, it is a bug in
    Doris, as after an upgrade: see the release notes of newer versions. The journal grows until then. Copy `meta_dir`
    before any restart.
  source: https://github.com/apache/doris/issues/14977
  examples:
  - 'WARN (leaderCheckpointer|144) failed to write meta module: db'
- id: doris.checkpoint_version_should
  contains: ['checkpoint version should be 0,']
  meaning: The master tried to write an image with no finished journal.
  advice: >-
    That is a bug in this release, and the last image stays. With shared storage, the image's age starts such a try
    (`cloud_checkpoint_image_stale_threshold_seconds`): raise that, or upgrade.
- id: doris.image_file_not_found
  contains: [image file not found]
  pattern: failed to get remote file[^\n]*\n?[^\n]*image file not found
  meaning: An FE asked for a new image at an address that does not have it.
  advice: >-
    The FE fetches it from the address that the master's call came from. Its fe.log has that after `failed to get remote
    file`. If it is not the master's (`bdops doris status`), NAT or a proxy is between the FEs, as on Kubernetes: let
    them reach each other directly. Otherwise, look at `meta_dir/image` of the master. The journal grows until all FEs
    have an image (DORIS_FE_IMAGE).
- id: doris.generate_new_image_file
  contains:
  - Exception when generate new image file
  - Exception when generating new image file
  - when pushing image file
  - Save image failed
  pattern: Exception when (?:generat(?:e|ing) new|pushing) image file|Failed when pushing image file(?![^\n]*image file not found)|Save image failed(?![^\n]*(?:memory threshold|version should be 0,))
  meaning: The master could not write an image, or send it to another FE.
  advice: >-
    Look at the free space in `meta_dir`, and whether all FEs are up and have the same `http_port` (DORIS_FE_IMAGE). If
    the exception below it is from a replay, the FEs may not start again: copy `meta_dir`, and restart none. If it is a
    NullPointerException, that is a bug in this release: look for a fix in newer ones. {LARGE_IMAGE}.
  examples:
  - 'WARN Save image failed: odd'

# What is beneath a catalog, a broker load, an export or a backup.
external_systems:
- include: kerberos.keytab_login_failed
  advice: >-
    `klist -kt FILE` must list the very principal that the catalog or job names. Every FE and BE needs the keytab at the
    same path: try `kinit -kt` there as Doris's user. If that works, its Java may lack the keytab's cipher.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Unable to obtain password from user'
- id: doris.cannot_locate_default_realm
  contains: [Cannot locate default realm, Can't get Kerberos realm]
  meaning: The Java that reads for Doris finds no realm of Kerberos.
  advice: >-
    Every FE, BE and broker needs /etc/krb5.conf with a `default_realm`. If the file is elsewhere, add
    `-Djava.security.krb5.conf=PATH` to `JAVA_OPTS`, for a broker in start_broker.sh.
  examples:
  - type:ETL_RUN_FAIL; msg:Cannot locate default realm
- include: kerberos.clock_skew
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = javax.security.sasl.SaslException: GSS initiate failed [Caused by GSSException: No valid credentials provided (Mechanism level: Clock skew too great (37))]'
- include: kerberos.authentication_failed
  also_contains: [No valid credentials provided, Client cannot authenticate via]
  advice: >-
    Every FE and BE needs /etc/krb5.conf, and the keytab at the same path: try `kinit -kt` there as Doris's user. If it
    begins a day after a start, the ticket is not renewed. Java 17 refuses old ciphers without `allow_weak_crypto`. A
    Hive catalog needs `hive.metastore.kerberos.principal` too.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = GSS initiate failed'
- id: doris.invalid_key_illegal_size
  contains: ['InvalidKeyException: Illegal key size']
  meaning: Java may not use keys as long as those of Kerberos or an encryption zone.
  advice: Give FEs and BEs a Java of 8u162 or newer.
- id: doris.authorization_meta_store_filter_hook_get
  contains: [AuthorizationMetaStoreFilterHook.getFilteredObjects]
  pattern: AuthorizationMetaStoreFilterHook\.getFilteredObjects(?!\(\))
  meaning: The FE runs a filter that is meant for Hive's own servers.
  advice: >-
    It comes from hive-site.xml. In the catalog, set `metastore.filter.hook` to `DefaultMetaStoreFilterHookImpl` with
    its package.
- id: doris.zlib_decompressor_init_native_method
  contains: [ZlibDecompressor.init(Native Method)]
  meaning: The Java inside a BE has loaded a zlib that does not fit Doris's own.
  advice: Put the BE's `lib` first in `LD_LIBRARY_PATH` where it is started, and restart it.
- id: doris.server_asks_us_fall_back_simple
  contains: [Server asks us to fall back to SIMPLE auth]
  meaning: Doris or its broker uses Kerberos, and this HDFS has none.
  advice: >-
    A process can keep the login of an earlier job. Use a separate broker for each kind of HDFS. Or set
    `ipc.client.fallback-to-simple-auth-allowed` to true for it: it then trusts servers without Kerberos.
- id: doris.simple_authentication_not_enabled
  contains: [SIMPLE authentication is not enabled, No common protection layer]
  meaning: Doris does not know how HDFS is secured.
  advice: >-
    Put the cluster's core-site.xml and hdfs-site.xml into `conf` of every FE and BE, and restart them. Or set
    `hadoop.security.authentication` and `hadoop.rpc.protection` in the catalog.
# A paste may break the line before the user.
- include: hdfs_client.permission_denied
  contains: ['Permission denied: user=', ', access=']
  pattern: 'Permission denied: user=|^ *user=[^,\n]+, access='
  advice: >-
    The line names user and path. Set `hadoop.username` in the catalog, load, resource or repository, or give that user
    the right. {NOT_THE_PARENT}. If it is set, and the line names another user, some releases ignore it: look for a
    fixed one. HADOOP_USER_NAME in the environment of the FEs and BEs can help, and changes the user of other catalogs
    too.
- id: doris.missing_dfs_ha_namenodes
  contains: [Missing dfs.ha.namenodes., Missing dfs.namenode.rpc-address., Missing dfs.client.failover.proxy.provider.]
  meaning: The settings for a name service of HDFS are not complete.
  advice: >-
    Add the property that it names to the catalog, as in hdfs-site.xml. If there is a comma in that name, this release
    takes several name services for one: upgrade, or name just one in `dfs.nameservices`.
- id: doris.already_exists_dir_cannot_create_link
  contains: [already exists as dir; cannot create link here, already exists as link]
  meaning: Two mount points of a viewfs lie one within the other.
  advice: >-
    The line names the path. Look at `fs.viewfs.mounttable.*.link.*` in the catalog, and in core-site.xml of the FEs and
    BEs. Keep the outer link or the inner ones, and check that each table's path still leads to its files.
- id: doris.connect_failed_hdfs
  contains: ['connect failed. hdfs://']
  pattern: connect failed\. hdfs://[\w-]+(?:[/\s]|$)
  meaning: Doris cannot connect to HDFS at an address that has no port.
  advice: >-
    If it is a name service, the catalog or table needs its `dfs.nameservices`, `dfs.ha.`, `dfs.namenode.rpc-address.`
    and `dfs.client.failover.` settings, as in hdfs-site.xml. Otherwise, try the NameNode from each BE.
- id: doris.invalid_path_scheme_null
  contains: [invalid path. scheme is null]
  meaning: The broker got a path without a scheme.
  advice: >-
    Write the whole URI, as `hdfs://NAMENODE:8020/path`. If the statement has that, Doris has lost it on the way: look
    for a release with the fix (apache/doris#15057).
- id: doris.version_cross_src_latest
  contains: [version cross src latest]
  meaning: A replica has compacted past the version of its clone.
  advice: >-
    It compacted new writes while it was being repaired, so the copied files no longer fit. The FE tries again. If
    `bdops doris tablets` keeps showing it, pause the loads of that table until it is repaired.
- id: doris.not_supported_state_standby
  contains: [is not supported in state standby, create proxy provider]
  meaning: Doris does not reach the active NameNode.
  advice: >-
    Give it the name service with all `dfs.nameservices`, `dfs.ha.` and `dfs.client.failover.` settings, not one
    NameNode. A wrong `HADOOP_CONF_DIR` of an FE or BE hides them.
- include: hdfs_client.block_unreadable
  advice: >-
    `hdfs fsck PATH` shows whether the file is intact. If so, try the DataNodes from the BEs, and compare
    `dfs.data.transfer.protection` of the catalog with theirs. With two networks it may need
    `dfs.client.use.datanode.hostname`.
- id: doris.restore_finds_no_files_path
  contains: [get nothing from remote path]
  pattern: 'get nothing from remote path: (?!hdfs|viewfs)\w+://[^/\s]\S*//'
  meaning: A restore finds no files at a path that has a double slash.
  advice: >-
    An object store takes `//` for another name than `/`. Check whether the repository's location ends in a slash. List
    the path with another client, in both spellings. If the files are under the single slash, recreate the repository
    with the same name and no slash at the end. `DROP REPOSITORY` deletes no file.
- id: doris.restore_finds_no_files_tablet
  contains: [get nothing from remote path]
  meaning: A restore finds no files of a tablet where it looks in the repository.
  advice: >-
    List that path with another client, and look for the backup's `__ss_` directory in the whole bucket. If it is in two
    places, as with the bucket's name twice in one path, compare the endpoint, the location and `use_path_style` of the
    repository that wrote it with this one's, and copy the files to where the restore looks. If they are nowhere, keep
    the source table and take a new backup, or try an older one.
  examples:
  - 'get nothing from remote path: s3://host1/copies/__palo_repository_r/__ss_b1/__ss_content/__db_1'
# The checksum of no bytes.
- id: doris.restore_got_empty_file_backup
  contains: [invalid md5 of downloaded file]
  pattern: 'invalid md5 of downloaded file[^\n]*get: d41d8cd98f00b204e9800998ecf8427e'
  meaning: A restore got an empty file from its backup.
  advice: >-
    A backup can end well though an upload has left an empty file. {NEW_BACKUP}. Doris's manual names another cause: the
    RESTORE asks for another `replication_num` than the table had.
  examples:
  - '[19: invalid md5 of downloaded file: /d/snapshot/1/2/3/0_68.dat, expected: 4a4a4a4a4a4a4a4a4a4a4a4a4a4a4a4a, get: d41d8cd98f00b204e9800998ecf8427e]'
- id: doris.restore_got_file_not_what
  contains: [invalid md5 of downloaded file]
  pattern: 'invalid md5 of downloaded file(?![^\n]*get: d41d8cd98f00b204e9800998ecf8427e)'
  meaning: A restore got a file that is not what the backup wrote.
  advice: '{NEW_BACKUP}. If it is intact, look at `dmesg -T` on that BE, and restore again.'
  examples:
  - '[19: invalid md5 of downloaded file: /d/snapshot/1/2/3/0_68.dat, expected: 4a4a4a4a4a4a4a4a4a4a4a4a4a4a4a4a, get: 5b5b5b5b5b5b5b5b5b5b5b5b5b5b5b5b]'
- id: doris.curl_could_not_resolve_host
  contains: ['curl: (6) Could not resolve host']
  meaning: Curl cannot resolve a name, perhaps that of the BE that the FE has sent it to.
  advice: >-
    If that is another host than the one in your URL, the FE redirects a stream load to a BE, by its name in `SHOW
    BACKENDS`. Names within Kubernetes or Docker do not work outside. Send the load to an address of a BE that you reach
    (port 8040), or run the client inside. Otherwise, check your URL, and `bdops doris status`.
- id: doris.connector_cannot_resolve_name_fe
  contains: [UnknownHostException]
  pattern: org\.apache\.doris\.(?:flink|spark)\.(?![^\n]*detailMessage)[^\n]*UnknownHostException
  meaning: A connector cannot resolve the name of an FE or a BE.
  advice: >-
    Try `getent hosts NAME` where the job runs. The FE names BEs as `SHOW BACKENDS` does, and names within Kubernetes
    are not known outside. Give the job addresses that it reaches (`benodes`, with `auto-redirect` off).
  examples:
  - 'org.apache.doris.flink.exception.DorisRuntimeException: java.net.UnknownHostException: host1.example.com'
- id: doris.could_not_resolve_host
  contains: [UnknownHostException, Couldn't resolve host, Failed to resolve ', Could not resolve host for client socket]
  pattern: UnknownHostException|Couldn't resolve host|Failed to resolve '|\S:\d+ \(Could not resolve host for client socket
  meaning: A server of Doris, or a client, cannot resolve a name.
  advice: >-
    Try `getent hosts NAME` on every FE and BE. If it is an FE's or BE's own name, fix DNS or /etc/hosts. In Kubernetes,
    check that its pod runs, and that its headless service has `publishNotReadyAddresses`. If it is a name service of
    HDFS, the catalog, table or load needs its `dfs.nameservices` settings. If it is a bucket in front of an endpoint,
    set `use_path_style`. Check whether a client printed it with a BE's name. The FE sends loads on to the BEs: give the
    job addresses that it reaches (`benodes`, with `auto-redirect` off).
  examples:
  - Couldn't open transport for fe1:9020 (Could not resolve host for client socket.)
- id: doris.problem_ssl_ca_cert
  contains:
  - Problem with the SSL CA cert
  - error setting certificate verify locations
  - trustAnchors parameter must be non-empty
  - unable to find valid certification path
  meaning: A server of Doris does not trust a certificate, or finds no list of those to trust.
  advice: >-
    A BE reads /etc/ssl/certs/ca-certificates.crt: install the system's certificates, link them there, and restart it.
    FEs and JDBC drivers use the trust store of their Java: renew it, as by `update-ca-trust`, and restart. For SQL
    Server, `trustServerCertificate=true` in `jdbc_url` leaves the check out.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = S3 list path failed. java.security.InvalidAlgorithmParameterException: the trustAnchors parameter must be non-empty'
- id: doris.internal_temporary_file
  contains: [internal temporary file]
  meaning: A BE cannot write the local file in which it gathers an upload.
  advice: >-
    Old releases write a whole file to the BE's own disk before it goes to S3. See free space and privileges of /tmp and
    the BE's directory (`df -h`). Write smaller files (`max_file_size`), or upgrade.
  source: https://github.com/apache/doris/issues/9420
  examples:
  - 'Error 1105: errCode = 2, detailMessage = Could not append to the internal temporary file. at'
- include: object_store.access_denied
  also_contains:
  - SignatureDoesNotMatch
  - InvalidAccessKeyId
  - NoSuchBucket
  - RequestTimeTooSkewed
  - AuthorizationHeaderMalformed
  advice: >-
    Try the same keys, endpoint and region with another client, from an FE and from a BE. MinIO and its like need
    `use_path_style`. The clocks must agree within minutes.
- id: doris.invalid_method_name_get
  contains: ['Invalid method name: ''get_']
  meaning: The Hive metastore is of another version than the catalog expects.
  advice: Set `hive.version` in the catalog to that of the metastore.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Invalid method name: ''get_table_req'''
- id: doris.torage_schema_reading_not_supported
  contains: [torage schema reading not supported]
  meaning: The Hive metastore cannot tell the columns of a table.
  advice: >-
    In the metastore, set `metastore.storage.schema.reader.impl` to `SerDeStorageSchemaReader` with its package, give it
    the jar of the table's format, and restart it.
- id: doris.does_not_update_privilege
  contains: ['does not have [UPDATE] privilege']
  pattern: HiveAccessControlException[^\n]*does not have \[UPDATE\] privilege
  meaning: Ranger refuses the catalog's user a change of a Hive table.
  advice: >-
    The line names user and table. An INSERT also changes the table's statistics: give that user the privilege to alter
    it, beside the privilege to update it.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = HiveAccessControlException Permission denied: user [user1] does not have [UPDATE] privilege on [db/t]'
- include: hdfs_client.unknown_scheme
  advice: >-
    The line names the scheme. For an object store, give the catalog its endpoint and keys. Otherwise, put that file
    system's jar on the class path of every FE and BE (`custom_lib`), set `fs.SCHEME.impl` in the catalog, and restart
    them one by one.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = get file split failed for table: t, err: org.apache.hadoop.fs.UnsupportedFileSystemException: No FileSystem for scheme "jfs"'
- id: doris.disk_space_quota
  contains: [The DiskSpace quota of, The NameSpace quota]
  meaning: A directory of HDFS is at its quota.
  advice: >-
    `hdfs dfs -count -q -h PATH` shows it: each replica counts. Have it raised, or remove what you no longer need. Doris
    removes no old backups or exports automatically.
  examples:
  - '[12: The DiskSpace quota of /backup is exceeded: quota = 1 TB]'
- id: doris.lzo_codec_not_found
  contains: [lzo.LzoCodec not found]
  meaning: Doris lacks the codec for files in LZO.
  advice: Copy hadoop-lzo-*.jar from Hadoop into `custom_lib` of every FE (`lib` before 2.0.2), and restart them.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = java.lang.ClassNotFoundException: Class com.hadoop.compression.lzo.LzoCodec not found'
- id: doris.no_such_field_error_types
  contains: ['NoSuchFieldError: types']
  pattern: 'NoSuchFieldError: types\b'
  meaning: The FE fails to split files of ORC.
  advice: Set `hive.exec.orc.split.strategy` to `BI` in the catalog. The FE then does not open the files.
  examples:
  - 'Caused by: java.lang.NoSuchFieldError: types'
- id: doris.cannot_open_usr_share_zoneinfo
  contains: [Can't open /usr/share/zoneinfo]
  meaning: A BE has no file for the time zone in which it is to read ORC.
  advice: >-
    Set the session's `time_zone` to a name such as `Asia/Shanghai`, not to CST or an offset. If it stays, the file was
    written with that zone: link the missing name to an equal zone in /usr/share/zoneinfo of every BE.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Orc row reader nextBatch failed. reason = Can''t open /usr/share/zoneinfo/+08:00'
- id: doris.unknown_incorrect_time_zone
  contains: [Unknown or incorrect time zone]
  meaning: Doris does not take this name of a time zone.
  advice: >-
    Use a name such as `Asia/Shanghai`. If the statement names none, it is the default of the FE's host or session: set
    `time_zone`, and for dynamic partitions `dynamic_partition.time_zone`.
- id: doris.illegal_column
  contains: [Illegal column]
  pattern: Illegal column [^\n]{1,80}? of (?:\w+ )?argument of function
  meaning: The planner gave a function of the BE another type than it takes.
  advice: >-
    That is a bug in Doris: look for the function in the release notes of newer versions. Until then CAST that argument
    to the type that is wanted (UInt8 is BOOLEAN). In 2.0, also try `SET enable_nereids_planner=false`.
- id: doris.could_not_connect_meta_store
  contains: [Could not connect to meta store, Unable to instantiate org.apache.hadoop.hive.metastore]
  meaning: The FE does not reach the Hive metastore.
  advice: Try `hive.metastore.uris` of the catalog from every FE. If it answers, its own log shows why it refuses.
- id: doris.fail_parse_columns_path
  contains: [Fail to parse columnsFromPath]
  meaning: The path of a file does not end in the directories of its partition.
  advice: >-
    If there is a subdirectory, as `HIVE_UNION_SUBDIR_1`, old releases do not read that: upgrade, or read a copy of the
    table. Otherwise, compare the directories with the columns that it expects.
- id: doris.tablet_deleted_skip_load
  contains: ['tablet is to be deleted, skip load it']
  pattern: tablet is to be deleted, skip load it(?=[\s\S]{0,2000}?(?:res|status) ?[=:] ?-\d)
  meaning: A BE did not load a tablet that is marked as deleted.
  advice: >-
    If it was restored from `trash`, old releases keep that mark in its header: the disk is not at fault. Copy its
    directory before the trash is emptied, and upgrade.
- id: doris.master_cannot_read_own_last
  contains: [.loadImage(]
  pattern: \.loadImage\([^\n]*\n[^\n]*Checkpoint\.(?:run|doCheckpoint)
  meaning: The master cannot read its own last image, and writes no new one.
  advice: 'Restart no FE, and add none: each may fail on that image. {COPY_FIRST}. {NEWER}.'
- id: doris.mismatch_jdbc_driver
  contains:
  - compute driver checksum from url
  - mismatch for JDBC driver
  - No suitable driver
  - Failed to load driver class
  - failed to load driver class
  - Failed to load class of driverClassName
  meaning: Doris or a client cannot load the driver for JDBC.
  advice: >-
    For a JDBC catalog, every FE and BE must find the same jar at `driver_url`, or in `jdbc_drivers`. See
    `driver_class`, and its case. After a change of the jar, recreate the catalog. If Spark, Flink or another client
    wrote it without `errCode`, that program needs MySQL's driver on its own class path (`--jars`).
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = failed to load driver class com.mysql.jdbc.driver in either of hikariconfig class loader'
- id: doris.public_key_retrieval_not_allowed
  contains: [Public Key Retrieval is not allowed]
  meaning: MySQL's driver may not fetch the key for its login.
  advice: >-
    Turn TLS on in `jdbc_url`. Or add `allowPublicKeyRetrieval=true`, only in a network that you trust: a false server
    could then learn the password.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Can not connect to jdbc due to error: Public Key Retrieval is not allowed'
- id: doris.unsupported_type
  contains: [UNSUPPORTED_TYPE, type UNSUPPORTED is unsupported]
  meaning: A table of a catalog has a type that Doris cannot read.
  advice: '`DESC table` shows the column. Leave it out of the query, or cast it to text in a view at the source.'
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Unsupported type ''UNSUPPORTED_TYPE'' in ''`geom`''.'
- id: doris.connection_not_available_request_timed_out
  contains: ['Connection is not available, request timed out', GetConnectionTimeoutException]
  meaning: A JDBC catalog gets no connection to its database, or an application none from its pool.
  advice: >-
    Try `jdbc_url` with the catalog's login from every FE and BE. If that works, the pool is used up: raise
    `connection_pool_max_size`, or run fewer queries at once. If the login is only slow, raise
    `connection_pool_max_wait_time`. If it is an application's error, without `errCode`, it is that one's own pool: see
    `SHOW PROCESSLIST` and the user's `max_user_connections`.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = HikariPool-2 - Connection is not available, request timed out after 5000ms'
- id: doris.jdbc_catalog_lost_connection_my
  contains: [Communications link failure]
  pattern: '(?:detailMessage = [^\n]*Failed to initialize pool|CAUSED BY: CommunicationsException): Communications link failure'
  meaning: A JDBC catalog has lost its connection to MySQL, or got none.
  advice: >-
    Try `jdbc_url` from every FE and BE. If the error or be.out mentions SSL, set up TLS, or add `useSSL=false` to the
    URL, which sends the data in clear. If it comes only in large queries, check whether MySQL ran out of memory or
    restarted.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = PoolInitializationException: Failed to initialize pool: Communications link failure'
- id: doris.account_locked
  contains: [account is locked, Account is locked, Login is locked out]
  pattern: ORA-28000|(?:datasource failed|initialize pool|JDBC executor|CAUSED BY)[^\n]*(?:[Aa]ccount is locked|Login is locked out)
  meaning: The database behind a JDBC catalog has locked the catalog's user.
  advice: >-
    If its password was changed, Doris's pools may go on trying the old password. Put the new one into the catalog,
    restart FEs and BEs one by one, and then unlock the user.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Initialize datasource failed: ORA-28000: the account is locked'
- id: doris.database_behind_jdbc_catalog_refused
  contains: [can not connect to jdbc due to error]
  pattern: can not connect to jdbc due to error[^\n]*(?:error in your SQL syntax|-009(?:00|23)\b)
  meaning: The database behind a JDBC catalog has refused Doris's test query.
  advice: >-
    The login has worked. Check that `jdbc_url` begins with the right kind of database. For OceanBase in Oracle mode it
    is a bug (issue 48484): upgrade, or create the catalog with `"test_connection" = "false"`. A restart does not help.
- id: doris.cannot_null
  contains: [cannot be null, cannot be empty, is required, is not set, must be set]
  pattern: \bdoris(?:\.[a-z-]+)+'? (?:cannot be (?:null|empty)|is required|is not set|must be set)
  meaning: The connector of a Spark or Flink job lacks an option.
  advice: >-
    Give the job the option that the error names. The error is the job's own. Spark's mode Overwrite needs
    `doris.query.port`, which is the FE's `query_port` (9030): that mode empties the table first.
- id: doris.does_not_allow_insertion
  contains: [does not allow insertion]
  pattern: DorisRelation\S* does not allow insertion
  meaning: This release of the Spark connector can only read.
  advice: Use a newer connector. It writes from Doris 0.15 on.
- id: doris.only_support_single_table_filter_prune
  contains: [only support single table filter-prune-scan]
  meaning: A connector has asked the FE for more than columns and a filter of one table.
  advice: >-
    The error shows the statement. Keep a LIMIT, a join or an aggregate out of what the connector sends, and out of
    `doris.filter.query`. Or read by JDBC.
- id: doris.unknown_primitive_type
  contains: [Unknown primitive type(]
  meaning: This release cannot send the type of a column to a connector.
  advice: >-
    `DESC table` shows the types. Old releases cannot send newer ones, such as DATEV2, DATETIMEV2 and DECIMALV3. Leave
    that column out, read by JDBC, or upgrade Doris and the connector.
- id: doris.zero_date_value_prohibited
  contains: [Zero date value prohibited]
  meaning: A JDBC driver has met the date 0000-00-00.
  advice: Add `zeroDateTimeBehavior=convertToNull` to the catalog's `jdbc_url`. Such dates are then read as NULL.
  examples:
  - "ERROR 1105 (HY000): errCode = 2, detailMessage = (192.0.2.1)[INTERNAL_ERROR]UdfRuntimeException: get next block failed:\nCAUSED BY: SQLException: Zero date value prohibited"
- id: doris.add_orai18n_jar_classpath
  contains: [add orai18n.jar in your classpath]
  meaning: Oracle's driver lacks the character set of its database.
  advice: Put orai18n.jar into `custom_lib` of every FE and BE, and restart them one by one.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Non supported character set (add orai18n.jar in your classpath): ZHS16GBK'
- id: doris.notification_events_missing
  contains: [Notification events are missing]
  meaning: Hive's metastore has deleted events that a catalog has not read yet.
  advice: >-
    The catalog follows no more changes of Hive. `REFRESH CATALOG name` reads all again. If the error comes again,
    upgrade (pull request 20227), or refresh on a schedule. The metastore keeps events for
    `hive.metastore.event.db.listener.timetolive`: raise that above the FE's longest pause.
- id: doris.ons_configuration_failed
  contains: [ONS configuration failed]
  meaning: Oracle's driver fails to set up its notifications.
  advice: Add `-Doracle.jdbc.fanEnabled=false` to `JAVA_OPTS` in be.conf, and use a driver of 19.23 or newer.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = ONS configuration failed'
- id: doris.odbc_scan_node
  contains: [ODBC_SCAN_NODE]
  pattern: Unsupported exec type[^\n]{0,30}ODBC_SCAN_NODE
  meaning: This Doris no longer reads ODBC tables.
  advice: Doris has dropped them (pull request 20566). Create a `jdbc` catalog for that database, and query its tables.
- id: doris.failed_set_ciphers_use
  contains: [Failed to set ciphers to use]
  meaning: The ODBC driver of MySQL needs another OpenSSL than Doris has.
  advice: >-
    `ldd` on the driver shows which. Doris has OpenSSL 1.1 from 1.0 on: use a driver that is built for it, such as the
    generic Linux build of 8.0.28.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = driver connect Error: HY000 [MySQL][ODBC 8.0(w) Driver]SSL connection error: Failed to set ciphers to use (2026)'
- id: doris.file_not_found
  contains: [FileNotFoundException, File does not exist, NoSuchKey]
  pattern: 'File does not exist: (?:/|hdfs:)|NoSuchKey|FileNotFoundException[^\n]{0,60}(?:hdfs|s3a?|oss)://'
  meaning: A file that a catalog has listed is gone.
  advice: >-
    If the table was rewritten outside Doris, `REFRESH TABLE`, as the FE keeps lists of files. Otherwise, see the path.
- id: doris.broker_network_address
  contains: ['broker:TNetworkAddress']
  pattern: broker:TNetworkAddress.*(?:Broken pipe|No more data to read|Connection reset)
  meaning: A BE's connection to a broker was closed.
  advice: >-
    The BE keeps such connections, and they are dead after a restart of the broker or a long pause. Run it again; an
    export needs a new directory for that. If it stays, read apache_hdfs_broker.log at that time.
- id: doris.does_not_exist
  contains: [does not exist]
  pattern: File \w+://[^\s*]*\*\S* does not exist
  meaning: A `*` in a path was taken for part of a name.
  advice: >-
    If `hdfs dfs -ls` of it shows files, this release does not expand wildcards there. Name the files, load by a broker,
    or upgrade.
- id: doris.fe_call_broker_broke_off
  contains: [Broken pipe]
  pattern: (?:ETL_RUN_FAIL|[Bb]roker list path)[^\n]*TTransportException[^\n]*Broken pipe
  meaning: The FE's call to a broker broke off while a load listed its files.
  advice: >-
    If the path has very many files, raise `broker_timeout_ms` in fe.conf and restart the FE, or load fewer at once.
    Otherwise, read apache_hdfs_broker.log.
  examples:
  - 'type:ETL_RUN_FAIL; msg:TTransportException: java.net.SocketException: Broken pipe (Write failed)'
- id: doris.fd_not_owned_client
  contains: [the fd is not owned by client]
  meaning: A broker has forgotten a client whose file was open.
  advice: >-
    A busy broker misses the pings of its clients, and then closes their files. Run fewer loads and exports at once, or
    add brokers. Releases from before February 2023 do so even while data flow: upgrade the brokers.
  source: https://github.com/apache/doris/issues/16348
  examples:
  - 'org.apache.doris.broker.hdfs.BrokerException: the fd is not owned by client null'
- id: doris.current_outputstream_offset
  contains: [current outputstream offset is]
  meaning: A write through a broker came twice.
  advice: >-
    A busy broker answers late, and the BE sends the piece again. Export again, with fewer jobs at once. Brokers from
    August 2023 on pass over the second piece.
  source: https://github.com/apache/doris/issues/26087
  examples:
  - 'current outputstream offset is 423597 not equal to request 421590, cause by: null'
- id: doris.unknown_broker_name
  contains: [Unknown broker name]
  meaning: A statement names a broker that Doris does not have.
  advice: >-
    After `WITH BROKER`, write a name from `SHOW BROKER`. If there is none, start a broker and `ALTER SYSTEM ADD
    BROKER`, or write `WITH HDFS` or `WITH S3` in newer releases.
- id: doris.reconciler_error
  contains: [Reconciler error]
  pattern: 'Reconciler error[^\n]* is invalid: '
  meaning: Kubernetes refuses a change that the operator of Doris makes.
  advice: >-
    Edits of the DorisCluster may not reach its pods meanwhile. The line names the field. If you changed it, take that
    back. Otherwise, upgrade the operator: old ones drop the `clusterIP` of a Service. Delete no volume.
- id: doris.no_alive_broker
  contains: [No alive broker, failed to find alive broker, Create connection to broker]
  meaning: A load or backup finds no broker that answers.
  advice: >-
    `SHOW BROKER` shows their names and errors. Try their port (8000) from FEs and BEs. Newer releases need none for
    HDFS and S3.

loads:
- id: doris.read_file_path
  contains: [Read file exception. filePath=]
  meaning: The FE cannot read a file of its own host that it has to upload.
  advice: >-
    Look for that path on the master, as the FE's user. If it is the jar in `spark-dpp` and has another version in its
    name, copy it to the name in the error, on each FE. `spark_dpp_version` is the version that the FE asks for.
- id: doris.failed_submit_task_error_code_too
  contains: ['failed to submit task. error code: TOO_MANY_TASKS', too many tasks in thread pool. reject task]
  meaning: A BE has no thread free for a task of a routine load.
  advice: >-
    Keep `max_routine_load_task_num_per_be` (FE) below `routine_load_thread_pool_size` (be.conf): to raise the first
    alone makes it worse. Or lower `desired_concurrent_number` of the jobs. If it stays with few tasks (`SHOW ROUTINE
    LOAD TASK`), old ones keep the threads, or its queue is too short. Both are bugs in old releases: restart that BE
    once `bdops doris can-stop` allows it, and upgrade.
  examples:
  - 'failed to send task: errCode = 2, detailMessage = failed to submit task. error code: TOO_MANY_TASKS'
# A job that is paused or stopped leaves a few.
- id: doris.task_abandoned_scheduling
  contains: [task has been abandoned when scheduling task]
  min_count: 20
  meaning: The master gives up tasks of routine loads before they reach a BE.
  advice: >-
    They ran out of time in its queue, or their jobs were paused. If `BeId` is -1 in `SHOW ROUTINE LOAD TASK`, compare
    the tasks of all jobs with `max_routine_load_task_num_per_be`. With free space left it is a bug in the scheduler:
    upgrade.
  examples:
  - WARN 37 ROUTINE_LOAD_TASK=fa-b6, error_msg={task has been abandoned when scheduling task}
- id: doris.transaction_already_exist
  contains: ['-911', TRANSACTION_ALREADY_EXIST]
  pattern: '{CODE}911\b|TRANSACTION_ALREADY_EXIST'
  meaning: A load added its transaction to a tablet twice.
  advice: >-
    If it fails for the same table each time, a BE may keep the task of an old schema change or rollup: see `SHOW ALTER
    TABLE COLUMN` and `ROLLUP`. After an upgrade to 0.10, the table's property `send_clear_alter_tasks` clears these.
- id: doris.too_many_transactions
  contains: ['-233', too many transactions]
  pattern: '{CODE}233\b|too many transactions: '
  meaning: A BE has as many open loads as it may.
  advice: >-
    Each partition of each open load counts. Load fewer partitions at once, and check whether loads end
    (DORIS_LOADS_STUCK). The limit is `max_runnings_transactions_per_txn_map` in be.conf.
  examples:
  - tablet writer write failed, tablet_id=2, txn_id=3, err=-233
- id: doris.already_committed_visible_could_not_abort
  contains: ['already committed or visible, could not abort']
  meaning: A load could not be rolled back, as it is already stored.
  advice: >-
    Do not load it again, whatever its client was told. Keep its source until it is visible. The wait for its publishing
    may have timed out: see DORIS_LOADS_STUCK.
# The master logs the last words at each commit of a Flink job, behind the time that it took.
- id: doris.publish_timeout
  contains: [PUBLISH_TIMEOUT, Publish Timeout, data will be visible later]
  pattern: PUBLISH_TIMEOUT|Publish Timeout|(?<! ms\. )data will be visible later
  meaning: A load is committed, and not visible yet.
  advice: >-
    Do not load it again. `SHOW TRANSACTION WHERE id = N` shows when it is VISIBLE: keep its source until then. If it
    stays so, see DORIS_LOADS_STUCK: a BE is down or slow, or a replica lacks an earlier version. If the BEs are
    healthy, the master may be behind with many small loads: load less often.
  examples:
  - Transaction commit successfully, BUT data will be visible later
- id: doris.errors_publish_version_all_backends
  contains: [errors while publish version to all backends]
  meaning: The master fails while it makes loads visible.
  advice: >-
    If it comes again and again, loads stay COMMITTED (DORIS_LOADS_STUCK), and queries may fail with -230. Do not load
    them again. It is a bug in Doris, as in 2.1.3: upgrade to the last release of that line.
  source: https://github.com/apache/doris/issues/3980
  examples:
  - ERROR 27 errors while publish version to all backends
- id: doris.version_not_continuous
  contains: ['-3115', version not continuous]
  pattern: '{CODE}3115\b|version not continuous'
  min_count: 20
  meaning: A replica cannot make a load visible, as it lacks the one before.
  advice: For seconds that is normal. If one tablet stays, see DORIS_LOADS_STUCK. {REPLICAS}. {BAD_REPLICA}.
- id: doris.could_not_find_related_rowset_tablet
  contains: [could not find related rowset for tablet]
  min_count: 3
  meaning: A replica cannot make a load visible, as it does not have that load's rows.
  advice: >-
    Check whether that BE restarted during the load, or the tablet was just copied or moved. Doris repairs it from a
    replica that has them, and cannot where none has. If loads stay COMMITTED, see DORIS_LOADS_STUCK, and do not load
    them again. {REPLICAS}.
  examples:
  - "could not find related rowset for tablet 10023 txn id 44\ncould not find related rowset for tablet 10023 txn id 44\ncould not find related rowset for tablet 10023 txn id 44"
- id: doris.body_exceed_max_size
  contains: [body exceed max size, size of this batch exceed, streaming_load_max_mb, streaming_load_json_max_mb]
  pattern: body exceed max size|size of this batch exceed|exceed[^\n]{0,80}streaming_load_(?:json_)?max_mb
  meaning: A stream load is larger than a BE takes.
  advice: >-
    Split the file, or send JSON as one object a line (`read_json_by_line`). The limits are `streaming_load_max_mb` and
    `streaming_load_json_max_mb` in be.conf.
  source: https://github.com/apache/doris/issues/1793
  examples:
  - 'Message": "body exceed max size, max_body_bytes=10737418240'
- id: doris.bytes_per_broker_scanner
  contains: [bytes per broker scanner, bytes per file scanner]
  meaning: A broker load is larger than its BEs may scan.
  advice: Load it in parts, or raise `max_bytes_per_broker_scanner` in fe.conf.
  source: https://github.com/apache/doris/issues/1416
  examples:
  - 'ETL_SUBMIT_FAIL; msg:create job request fail. scan bytes per broker scanner limit: 3221225472.'
- id: doris.there_no_space_group_commit
  contains: [There is no space for group commit, wal disk space usage reach max limit]
  meaning: A BE has no free space for the log of a group commit.
  advice: >-
    Send large loads without `group_commit`. If they are small, the log is not worked off: look for failing loads in
    be.WARNING, and at the disk of `group_commit_wal_path`. Delete nothing there: it has rows that are not in yet.
  examples:
  - There is no space for group commit stream load async WAL.
- id: doris.can_not_get_block_queue_table
  contains: [can not get a block queue for table_id]
  meaning: A BE could not begin a group commit.
  advice: >-
    Its be.WARNING has the reason, at "create group commit load error". If the database has reached its transaction
    limit (`max_running_txn_num_per_db`), look there for "failed to replay wal": each try takes one.
  examples:
  - 'can not get a block queue for table_id: 2'
- id: doris.which_already_exists
  contains: ['] which already exists']
  pattern: \(thrift-server-pool[^\n]*add partition\[[^\n]*\] which already exists
  min_count: 10
  meaning: Several writers make the same partition at once, and each makes all its tablets.
  advice: >-
    That happens with AUTO PARTITION. Doris drops the spare tablets later, but thousands of them strain the BEs. Add the
    partition before a large load, or upgrade (pull request 54638).
- id: doris.partition_statement_needs_gone
  contains: ['Partition[']
  pattern: detailMessage = Partition\[\d+\] does not exist
  meaning: A partition that a statement needs is gone.
  advice: >-
    If it was replaced by an INSERT OVERWRITE or a TRUNCATE, run the statement again. If it was dropped, as by
    `dynamic_partition.start`, look at `SHOW CATALOG RECYCLE BIN` now: `RECOVER PARTITION` works for a day by default,
    and not after a DROP with FORCE. Correct `dynamic_partition.start` first, or it is dropped again.
- id: doris.max_auto_partition_num
  contains: [max_auto_partition_num]
  pattern: partition numbers[^\n]{0,60}max_auto_partition_num
  meaning: A load would make more partitions than a table may have.
  advice: >-
    Check whether the values of the partition column are correct, and its unit is not too fine. Only then raise
    `max_auto_partition_num` in fe.conf.
  examples:
  - partition numbers 2001 exceeded limit of variable max_auto_partition_num 2000
- id: doris.single_replica_load_disabled
  contains: [single replica load is disabled on BE]
  meaning: The FE asks for a load to one replica, and a BE does not take that.
  advice: Set `enable_single_replica_load` alike in fe.conf and in be.conf of all BEs.
- id: doris.transaction_exceeds_byte_limit
  contains: [Transaction exceeds byte limit]
  meaning: A load touches more tablets than the meta service takes in one commit.
  advice: Load fewer partitions at once, or give the table fewer buckets.
- id: doris.unmentioned_column
  contains: ['[E-7003]', the unmentioned column]
  meaning: A partial update has a key that the table lacks, and cannot make a row of it.
  advice: >-
    Load whole rows for new keys. Or give each column that the load leaves out a default, or let it be NULL. With
    `strict_mode` on, that is not enough.
- id: doris.current_committed_txns_table
  contains: [current committed txns on table]
  meaning: A table has as many loads that wait to become visible as it may.
  advice: Pause its loads, and find why the oldest is not visible (DORIS_LOADS_STUCK). A higher limit only puts it off.
- id: doris.unfinished_load_jobs_retry_later
  contains: ['unfinished load jobs, please retry later']
  meaning: As many broker loads wait as may.
  advice: >-
    `SHOW LOAD` in each database has those that are PENDING or LOADING (DORIS_JOBS). If they end, send fewer at once, or
    raise `desired_max_waiting_jobs`. Otherwise, cancel the ones that hang.
  examples:
  - There are more than 100 unfinished load jobs, please retry later.
- id: doris.routine_load_jobs_running_exceed_limit
  contains: [routine load jobs are running. exceed limit]
  meaning: The cluster has as many routine loads as it may.
  advice: Stop those that you no longer need, or raise `max_routine_load_job_num` in fe.conf.
- id: doris.there_custom_kafka_partition
  contains: [there is a custom kafka partition]
  meaning: A routine load names a partition that its topic lacks.
  advice: >-
    Compare `kafka_partitions` of the job with the topic. If the topic was recreated, its offsets do not fit either.
- id: doris.restore_process_can_not_load_into
  contains: [is in restore process. Can not load into it]
  meaning: A table takes no load while it is restored.
  advice: '`SHOW RESTORE` shows how far that is (DORIS_JOBS). Load again when it has ended.'
- id: doris.partial_update_cannot_commit
  contains: [partial update can't commit with]
  meaning: The columns of a table changed during a partial update.
  advice: Its rows are not in. Send it again when the `ALTER` has ended.
- id: doris.open_failed
  contains: [failed to open tablet writer, open failed]
  pattern: (?:failed to open tablet writer|NodeChannel[^\n]{0,200}open failed)[^\n]{0,200}(?:RPC call is time|\[E1008\])
  meaning: A BE did not open the tablets of a load in time.
  advice: >-
    That BE is most likely busy: run fewer loads at once, each into fewer partitions, and send this one again. Look at
    its CPU and disks, and whether it has restarted (DORIS_RESTARTED). The limit is `tablet_writer_open_rpc_timeout_sec`
    in be.conf.
  examples:
  - E20240506 15:19:57.553396 266457 failed to open tablet writer, error=RPC call is timeout, error_text=[E1008] Reached timeout=60000 ms
- id: doris.add_batch_unknown_id
  contains: [add batch with unknown id, 'msg:failed to send batch']
  meaning: The rows of a load did not get through to a BE.
  advice: >-
    The load may have been so slow that the BE gave it up. Run fewer or smaller loads at once, or raise
    `streaming_load_rpc_max_alive_time_sec` in be.conf and `query_timeout`. Otherwise, the BE has restarted
    (DORIS_RESTARTED), or its be.WARNING has an earlier error of that load.
  examples:
  - type:LOAD_RUN_FAIL; msg:failed to send batch
- id: doris.no_http_response
  contains: [NoHttpResponseException]
  meaning: An HTTP port closed a connection without an answer.
  advice: >-
    If it is a BE's (8040) under many loads at once, its threads may be taken: send fewer at once, or raise
    `webserver_num_workers` in be.conf, and `be_service_threads` if publishing times out too. Otherwise, check whether
    it has restarted (`bdops doris status -v`), or whether the client reuses connections that a proxy has closed. Repeat
    a load with the same label: it may be in.
- id: doris.filesystem_closed
  contains: [Filesystem closed]
  meaning: Its client of HDFS was closed while it was in use.
  advice: >-
    Jobs share that client, and another one, or a timer, has closed it. Run the job again. If it comes back, set
    `fs.hdfs.impl.disable.cache=true` in the catalog, or in the broker's hdfs-site.xml, or upgrade an old broker.
- id: doris.invalid_column_name
  contains: [Invalid Column Name, Invalid column selected]
  pattern: Invalid Column Name ?:|Invalid column selected
  meaning: A load names a column that its Parquet or ORC file lacks.
  advice: >-
    Compare the load's columns with the names in the file. Files from before an ADD COLUMNS lack the new ones: load them
    apart. Some releases of Hive write `_col0`, `_col1` and so on there: list these in the load, and map them with
    `SET`. If the names are right, leave out files without rows: those may have no columns at all.
  examples:
  - type:LOAD_RUN_FAIL; msg:Invalid Column Name:user_id
- id: doris.no_source_file_table
  contains: [No source file in this table]
  meaning: A load finds no file.
  advice: List the path with the load's own login. A directory needs `/*` at its end, and files of no size do not count.
- id: doris.parse_json_data_doc_failed
  contains: [Parse json data for JsonDoc failed, JSON data is array-object, JSON data is not an array-object]
  meaning: The JSON of a load is not what its options say.
  advice: >-
    An array needs `strip_outer_array`, one object a line needs `read_json_by_line`. If they fit, a record is no JSON,
    or cut off: the line quotes it.
- id: doris.actual_column_number
  contains: [actual column number]
  meaning: A row of a load has more or fewer columns than the load expects.
  advice: >-
    Compare the quoted row with `column_separator` (a tab by default), `line_delimiter` and `columns`. A value with a
    separator or a line break in it needs `enclose`, or JSON. If the load expects all columns of the table, though it
    names fewer, its headers did not arrive: `curl` needs a colon, as in `-H "columns: a,b"`. If it expects one column
    more than a UNIQUE table has, that is `__DORIS_DELETE_SIGN__`, which Flink's connector adds: send it, or set
    `sink.enable-delete=false` if the source deletes no rows. If the row has one more, because it includes that sign,
    add it to `columns`.
  examples:
  - 'Reason: actual column number in csv file is less than schema column number'
- id: doris.coordinator_could_not_finished_before_job
  contains: [coordinator could not finished before job timeout]
  meaning: The BEs did not finish a load within its timeout.
  advice: >-
    None of its rows are in. See `JobDetails` in `SHOW LOAD`. If `ScannedRows` is 0, more time does not help: the BEs in
    `Unfinished backends` have read nothing. See their be.WARNING, and whether they, or the broker, reach the store and
    all its DataNodes. Otherwise, raise the load's `timeout`, or load fewer files at once.
- id: doris.input_str
  contains: ['input str: [']
  pattern: 'input str: \[\[?\{"[^"]+" ?:[^}\n]*\] schema length'
  meaning: A load reads JSON as CSV.
  advice: >-
    The value is JSON that was cut at a separator. Give the load `"format" = "json"`, or the header `format: json`. Do
    not widen the column. If a column is meant to hold JSON, take a separator that the text lacks.
- id: doris.null_value_not_column
  contains: [null value for not null column, values is null while columns is not nullable]
  meaning: A row of a load has NULL for a column that is NOT NULL.
  advice: >-
    The line has the column. Its field is missing, or could not be converted to the column's type: see the order of
    `columns`, the keys of its JSON, and the form of dates. Fix the data, or give the load a value by `ifnull`. A
    routine load meets such old messages again at each resume: `max_error_number` and `max_filter_ratio` let it drop
    them, and their rows are then lost. Set both back afterwards.
- id: doris.length_input_too_long_than_schema
  contains:
  - length of input is too long than schema
  - value is incorrect while strict mode
  - decimal value is not valid for definition
  meaning: A value of a load does not fit its column.
  advice: >-
    The line has the value or its column. VARCHAR counts bytes, not letters. A value that cannot be converted becomes
    NULL: see the order of `columns`, and the form of dates. Fix the data, or widen the column. If the quoted value
    belongs to another column, strict mode checks the wrong one, as in 1.2: upgrade, or turn `strict_mode` off, which
    loads bad values as NULL.
  source: https://github.com/apache/doris/issues/17903
  examples:
  - 'Reason: column(v6) value is incorrect while strict mode is true, src value is af. src line [2023-03-02 test 3'
- id: doris.need_specify_sequence_column
  contains:
  - need to specify the sequence column
  - Column has no default value
  - must be explicitly mentioned in column permutation
  - should include all key columns
  meaning: A load leaves out a column that its table needs.
  advice: >-
    Compare the load's `columns` with `SHOW CREATE TABLE`, because the table may have changed. A NOT NULL column without
    a default needs a value. So does a sequence column: `function_column.sequence_col` names it in a stream load, `ORDER
    BY` in a routine load. A partial update needs all keys.
  examples:
  - 'Message": "[ANALYSIS_ERROR]TStatus: errCode = 2, detailMessage = Partial update should include all key columns, missing: dt'
- id: doris.too_long_than_vec_schema
  contains: [too long than vec schema, string_type_length_soft_limit_bytes]
  pattern: too long than vec schema|(?:exceed|larger|increase)[^\n]{0,120}string_type_length_soft_limit_bytes
  meaning: A text of a load is longer than a STRING may be.
  advice: >-
    The limit is 1 MB by default. Cut the value, or raise `string_type_length_soft_limit_bytes` in be.conf of all BEs.
    Long values cost memory in loads and compaction.
  examples:
  - 'Reason: column_name[body], the length of input string is too long than vec schema. first 32 bytes of input str: [abc] schema length: 2147483643; limit length: 1048576; actual length: 2211000; . src line [];'
- id: doris.support_csv_data_utf8_codec
  contains: [support csv data in utf8 codec, data is not encoded by UTF-8]
  meaning: The text of a load is not in UTF-8.
  advice: >-
    `file NAME` shows what it is. Convert it, as with `iconv -f GBK -t UTF-8`. If it is compressed, or Parquet or ORC,
    give the load its `compress_type` or `format`.
  examples:
  - 'Message": "[INTERNAL_ERROR]Only support csv data in utf8 codec'
- id: doris.all_fields_null
  contains: [All fields is null, There is no column matching jsonpaths, JSON Root not found]
  meaning: No field of a JSON record fits a column of the load.
  advice: >-
    Compare the record's keys with `columns` and `jsonpaths`: their case counts. Nested fields, as from Canal or
    Debezium, need `json_root` or their whole path.
  examples:
  - 'Reason: All fields is null, this is a invalid row.. src line [{"data":{"id":1}}];'
- id: doris.request_header_fields_too_large
  contains: [Request Header Fields Too Large, Header is too large, Request Header Or Cookie Too Large]
  meaning: The headers of a request are too long.
  advice: >-
    A stream load has its `columns` and `jsonpaths` there. Raise `jetty_server_max_http_header_size` in fe.conf and
    restart the FEs one at a time, or send the load straight to a BE. A proxy between has a limit of its own.
# curl prints MySQL's greeting, in which the name of the plugin follows random bytes.
- id: doris.received_http
  contains: [Received HTTP/0.9, mysql_native_password]
  pattern:
  - Received HTTP/0\.9
  - '[\w\x00]mysql_native_password'
  meaning: That port does not speak HTTP.
  advice: >-
    A stream load goes to an FE's `http_port` (8030) or a BE's `webserver_port` (8040). 9030 is for MySQL's clients.
- id: doris.http_code_404
  contains: [http code is 404]
  meaning: The server answers, and does not know this path.
  advice: >-
    If it is an FE's `http_port` (8030), without a proxy that changes paths, the connector does not fit this release.
    Before 0.15, `/rest/v1` needs `enable_http_server_v2 = true` in fe.conf.
- id: doris.request_entity_too_large
  contains: [Request Entity Too Large]
  meaning: A proxy in front of Doris refuses a load for its size.
  advice: >-
    Raise `client_max_body_size` of nginx (`proxy-body-size` of an ingress), or send smaller loads. If tiny loads fail
    too, it is not the size: send one by `curl` straight to a BE, with and without `Expect: 100-continue`.
  examples:
  - Stream load failed. <html><head><title>413 Request Entity Too Large</title></head><center>nginx</center>
- id: doris.unable_flush_data_doris_unknown_result
  contains: ['Unable to flush data to Doris: unknown result status']
  meaning: A stream load got an HTTP error in place of a result.
  advice: >-
    The line `Request failed with code` before it has the status. For 401 or 403, see the login. For 404, see port,
    database and table. For 502 or 504, see the proxy. For 500, read fe.log at that time: with `URLDecoder`, the FE took
    the rows for a form and failed at a `%` in them. Then let the writer send another Content-Type, or upgrade it. For
    307, or none of these: the FE redirects each load to a BE, and an old HTTP library does not follow with its login
    and rows. Use a current writer (httpclient 4.5.13), or send to a BE's port 8040.
- id: doris.form_http_message_converter
  contains: [at org.springframework.http.converter.FormHttpMessageConverter]
  meaning: The FE took the rows of a stream load for a form.
  advice: 'A `%` in the rows then fails the load. Let the client send `Content-Type: text/plain`.'
- id: doris.no_doris_fe_available
  contains: [No Doris FE is available, load_url cannot be empty, ConnectedFailedException]
  pattern: 'No Doris FE is available|load_url cannot be empty|ConnectedFailedException: Connect to http'
  meaning: A connector does not reach the HTTP port of an FE.
  advice: >-
    `fenodes` (`loadUrl` in DataX) takes the FE's `http_port` (8030), not 9030. Try that with `curl` from each worker.
    If it answers, see the login, and the names of database and table. Check whether the FE has `enable_https`. Old
    connectors speak only HTTP.
  examples:
  - 'java.io.IOException: load_url cannot be empty, or the host cannot connect.Please check your configuration.'
- id: doris.unrecognized_doris_type
  contains: [Unrecognized Doris type, but arrow type is]
  meaning: A connector does not know a type of the table.
  advice: >-
    Most often it is older than Doris: use the newest connector for your Flink or Spark. Otherwise, compare the job's
    columns, their order and types, with `DESC table`.
  examples:
  - 'org.apache.doris.spark.exception.DorisException: Unrecognized Doris type DATETIMEV2'
- id: doris.require_function_return_type_bitmap
  contains: [require the function return type is BITMAP, HLL column must use]
  meaning: A load gives plain values to a BITMAP or HLL column.
  advice: >-
    Convert them in `columns` or in the SELECT: `to_bitmap(id)` for whole numbers from 0, `hll_hash(id)` for HLL.
    `bitmap_hash` takes texts, and may count two as one.
  examples:
  - 'Message": "[ANALYSIS_ERROR]errCode = 2, detailMessage = bitmap column uv require the function return type is BITMAP'
- id: doris.unknown_reference_column
  contains: [unknown reference column]
  meaning: A load computes a column from one that it does not read.
  advice: >-
    List each field of the source in `columns`, before the expressions that use it: `ts, dt = to_date(ts)`. If a column
    of the table was dropped or renamed, change the load too.
  examples:
  - 'ErrorReason{code=errCode = 104, msg=''failed to create task: errCode = 2, detailMessage = unknown reference column, column=dt, reference=ts''}'
- id: doris.factory_identifier_doris
  contains: [factory for identifier 'doris', 'data source: doris']
  meaning: A Flink or Spark job lacks the connector for Doris.
  advice: >-
    Put the connector's jar for that version into Flink's `lib` or Spark's `jars` on all hosts, and start again. A jar
    that bundles it must merge `META-INF/services`.
  examples:
  - 'org.apache.flink.table.api.ValidationException: Could not find any factory for identifier ''doris'' that implements ''org.apache.flink.table.factories.DynamicTableFactory'' in the classpath.'
- id: doris.exist_label_abort_finished
  contains: [Exist label abort finished]
  meaning: A Flink job has aborted the loads that its last run left open.
  advice: >-
    It then fails once on purpose, and needs a restart strategy to continue. If it comes again and again, check that no
    other job has the same `sink.label-prefix`.
  examples:
  - 'org.apache.doris.flink.exception.LabelAlreadyExistsException: Exist label abort finished, retry'
- id: doris.merge_delete_only_supported
  contains: [MERGE or DELETE is only supported]
  meaning: A load is set to delete rows, and its table has no unique key.
  advice: >-
    If the source sends deletes or updates, load into a UNIQUE KEY table: any other would take each as one more row.
    Only if it sends none, take `merge_type` out of the load, or set `sink.enable-delete` to false in Flink.
  examples:
  - load by MERGE or DELETE is only supported in unique tables
- id: doris.all_partitions_no_load_data
  contains: [all partitions have no load data]
  pattern: '(?:msg:|detailMessage = |"Message": ?"|HY000\): |load error: )[^\n]{0,40}all partitions have no load data'
  meaning: A load had no rows.
  advice: >-
    Its source is empty, or `WHERE`, `PARTITION` or the columns leave no row. For a routine load with a quiet topic it
    is normal. If `NumberFilteredRows` is above 0, its rows were bad: see `ErrorURL`. So too for an INSERT with VALUES:
    see `URL` in `SHOW LOAD`, and compare the lengths in `DESC`. If `LoadBytes` is above 0, and `NumberTotalRows` 0, no
    line was found: compare `line_delimiter`, and try delimiters of one character.
- id: doris.no_valid_basic_authorization
  contains: [no valid Basic authorization]
  meaning: A stream load has lost its login on the way from the FE to a BE.
  advice: >-
    The FE sends the client on to a BE. `curl` needs `--location-trusted`, other clients must send the login again.
  examples:
  - 'Message": "no valid Basic authorization'
- id: doris.temporary_redirect
  contains: [Temporary Redirect, no 100-continue header, NonRepeatableRequestException]
  pattern: (?:rror|ailed|Exception)[^\n]{0,200}Temporary Redirect|no 100-continue header|NonRepeatableRequestException
  meaning: The client of a stream load does not follow the FE to a BE.
  advice: >-
    It must send `Expect: 100-continue` and follow 307, or go to the BEs itself (`benodes` of the connectors). If it
    comes only now and then, look for pauses in fe.gc.log.
- id: doris.login_information_expired
  contains: [login information has expired, Cookie is invalid]
  meaning: The FE does not know this login to its web pages.
  advice: >-
    Each FE keeps its own sessions, in its memory. If a proxy is in front of several, let it keep each client at one FE,
    as `ip_hash` does in nginx. Otherwise, log in again.
- id: doris.lock_timeout
  contains: [com.sleepycat.je.LockTimeoutException]
  meaning: The FE waited too long for a lock of its journal.
  advice: >-
    The entry was still being written: look for a slow disk under `meta_dir`, and for pauses in fe.gc.log. Then raise
    `bdbje_lock_timeout_second` in fe.conf. Delete nothing in `meta_dir`.
- id: doris.one_round_routine_load_scheduler
  contains: [one round of RoutineLoadScheduler]
  pattern: 'one round of RoutineLoadScheduler\s+\S*DdlException: [^\n]*(?P<cause>Could not transform RUNNING to NEED_SCHEDULE)'
  meaning: A routine load cannot take up new partitions of its topic.
  advice: >-
    This is a bug in Doris (apache/doris#52887): use a release with the fix. Until then, pause and resume the job, and
    check that its `Progress` in `SHOW ROUTINE LOAD` has every partition. Kafka keeps their records only for a time.
- id: doris.taking_routine_load_task_queue_interrupted
  contains: [Taking routine load task from queue has been interrupted]
  pattern: Taking routine load task from queue has been interrupted(?!\s+\S*InterruptedException)
  meaning: The master met an error while it prepared a task of a routine load, and may have dropped the task.
  advice: >-
    The job can stay RUNNING and read nothing (apache/doris#60143). If the stack has `initWhereExpr` or another planning
    step, the job's WHERE, PRECEDING FILTER or COLUMNS cause it: note its `Progress`, stop it, and recreate it from the
    next offsets with a simpler expression. Otherwise, pause and resume it.
- id: doris.could_not_transform
  contains: ['Could not transform ']
  pattern: Could not transform [A-Z_]+ to [A-Z_]+
  meaning: A routine load cannot change to that state.
  advice: >-
    `SHOW ALL ROUTINE LOAD` has its state: a PAUSE or RESUME may have come twice. If `replay` is in the stack, the
    master has left a change out of its journal, by a bug in Doris. Look at the job again after a change of master, and
    use a newer release.
  source: https://github.com/apache/doris/pull/40728
  examples:
  - "DdlException: Could not transform PAUSED to PAUSED\n\tat org.apache.doris.persist.EditLog.loadJournal(EditLog.java:717)"
- id: doris.sender_gone
  contains: [Broken pipe, sender is gone, caught when processing request]
  pattern: 'SocketException: Broken pipe \(Write failed|Connection aborted\.'', BrokenPipeError|sender is gone|SocketException\) caught when processing request[^\n]{0,200}(?:Broken pipe|Connection reset)'
  min_count: 3
  meaning: A stream load's connection broke while its rows were sent.
  advice: >-
    be.INFO has the BE's reason, by the load's label: too large, too slow for its `timeout`, or refused at its start. If
    it is too large, send smaller loads, or raise `streaming_load_max_mb` in be.conf. If be.INFO gives no reason, look
    at a proxy between them, and at the client's own limits. If it goes to an FE (port 8030), that answers with a
    redirect and may close: wait for `100-continue` before the rows, or send them to a BE. Flink sends all rows of a
    checkpoint as one load: `sink.enable.batch-mode` makes smaller ones, and may write rows twice after a failure.
  source: https://github.com/apache/doris/issues/63325
  examples:
  - 'requests.exceptions.ConnectionError: (''Connection aborted.'', BrokenPipeError(32, ''Broken pipe''))'
- id: doris.connect_doris_http
  contains: [Connect to doris http]
  pattern: Connect to doris https?://\S+/(?:backends|_schema|_query_plan)\S* failed
  meaning: A connector got no answer from the FE.
  advice: >-
    Try that URL by `curl -u USER` from the job's host. If there is no connection, `fenodes` needs the FE's `http_port`.
    If the status is 401, check the login and its privileges. If the status is 404, this release lacks the call: take
    the connector that is made for it.
- id: doris.unknown_source_slot_descriptor
  contains: [Unknown source slot descriptor]
  meaning: A BE does not understand the plan of a load.
  advice: >-
    Check whether the load has several `DATA INFILE` clauses for one table. Doris 1.2 can fail on that. Try one load for
    each, though they then commit one by one, or upgrade.
- id: doris.could_not_resolve_slot_descriptor
  contains: [couldn't resolve slot descriptor]
  meaning: The plan of a query names a column that it does not have.
  advice: >-
    That is a bug in the planner. It was seen in 1.2.2 with GROUPING SETS in a subquery. Let the outer query select all
    columns of its subquery, or use a newer release.
- id: doris.job_could_not_cancelled_finished
  contains: [Job could not be cancelled when job is finished]
  meaning: CANCEL LOAD found a load that has ended.
  advice: >-
    `SHOW LOAD WHERE LABEL = 'name'` lists all with that label. Check whether one is still running. Old releases stop at
    an earlier load of the same label: wait for its end or its timeout. Give each load its own label.
- id: doris.port_8040
  contains:
  - ':8040'
  - port 8040
  - Connect to Doris BE
  - Connect to doris
  - no available backend
  - Failed to connect to backend
  - port=8040
  pattern: 'Failed to connect to backend:? ?http|Connect to \S+:8040\b[^\n]{0,80}failed|Failed (?:to )?connect to \S+(?: port |:)8040|Connect to (?:Doris BE|doris)[^\n]{0,60}failed|no available backend\.|port=8040\): Max retries|(?:dial tcp|ECONNREFUSED|ETIMEDOUT|EHOSTUNREACH) \S+:8040\b'
  meaning: A client does not reach the BE that the FE has named.
  advice: >-
    Check whether that BE is down (DORIS_BE_DOWN). Otherwise, the client is outside its network: the FE names BEs by the
    addresses of `SHOW BACKENDS`. Open 8040 and 9060 to it, or give it addresses that it reaches (`benodes`). If the
    address is 127.0.0.1, only clients on that host can follow the FE. `priority_networks` in be.conf sets the address
    of a new BE.
  source: https://github.com/dataease/dataease/issues/1135
  examples:
  - 'curl: (28) Failed to connect to 192.0.2.1 port 8040 after 21032 ms: Timed out'
- id: doris.fail_abort_transaction
  contains: [Fail to abort transaction]
  meaning: A Flink job could not roll back one of its open loads.
  advice: >-
    Look for `abort transaction response` in the TaskManager's log: it has Doris's answer. `SHOW TRANSACTION WHERE id =
    N` shows whether that load is still open.
  examples:
  - 'DorisRuntimeException: Fail to abort transaction 26153 with url http://192.0.2.1:8040/api/t/_stream_load_2pc'
- id: doris.get_next_failed_out_sequence_response
  contains: ['get_next failed: out of sequence response']
  meaning: A connector got the answers of a BE out of order.
  advice: That is a bug in Thrift in older connectors. Use the newest connector for your Flink or Spark.
  examples:
  - 'TApplicationException: get_next failed: out of sequence response: expected 4 but got 3'
- id: doris.client_commits_load_aborted
  contains: [is already aborted]
  pattern: is already aborted[^\n]{0,40}User Abort
  meaning: A client commits a load that a client has aborted.
  advice: >-
    Its rows are not in, and no timeout of Doris is the cause. A Flink sink aborts the open loads with its
    `sink.label-prefix`, so check whether another job has the same prefix. Some connectors also abort their own when a
    job stops with a savepoint: use the newest. Flink does not send rows from before that savepoint again, so load the
    missing ones yourself.
- id: doris.timeout_txn_manager
  contains: [is already aborted, timeout by txn manager, coordinate BE is down, coordinate BE restart]
  meaning: Doris has given up a load before its client committed it.
  advice: >-
    Its rows are not in. `SHOW TRANSACTION WHERE id = N` has the reason. A timeout with a `PreCommitTime`: no commit
    came within `stream_load_default_precommit_timeout_second` of the FE (an hour), as when a Flink job stands or its
    checkpoints fail. Fix that, or raise it. Flink sends the rows after its last complete checkpoint again
    automatically: load only those that are still missing then. Any other timeout: raise the load's `timeout`, for Flink
    above the time between checkpoints. That of a routine load follows from its `max_batch_interval`. It also runs while
    a broker load waits for its turn: start fewer at once. A BE that went: read its be.out, and check that the client
    writes again. A Flink job in batch mode can stay RUNNING and write nothing, until it is restarted from its last
    checkpoint.
  source: https://github.com/apache/doris/issues/8362
  examples:
  - 'ErrorMsg: type:LOAD_RUN_FAIL; msg:timeout by txn manager'
- id: doris.get_table_list_write_lock_timeout
  contains:
  - get tableList write lock timeout
  - get table read lock timeout
  - get table cloud commit lock timeout
  - DELETE_BITMAP_LOCK_ERROR
  meaning: A load got no lock of its table in time.
  advice: >-
    Many loads commit to one table at once, or a statement holds it. Load less often, in larger batches. If it stays,
    `jstack` of the master shows who has the lock.
- id: doris.type_timeout
  contains: ['type:TIMEOUT', loading timeout to cancel]
  meaning: A load was cancelled as its time was up.
  advice: >-
    Check whether it ran or waited. `LoadStartTime` in `SHOW LOAD` shows. If it ran, split it or raise its `timeout`. If
    it waited, earlier loads have all threads: `async_loading_load_task_pool_size`.

statements:
- id: doris.mismatched_input
  contains: ['mismatched input ', no viable alternative at input, 'extraneous input ']
  meaning: It cannot parse a statement.
  advice: >-
    Look at the line and position that it names. Put a name that has a hyphen, or is a keyword, between backticks. If it
    blames the first word, two parsers may have tried, and the fault can be anywhere. Compare the statement with the
    manual of your version. If a tool wrote it, check whether that supports this version.
- id: doris.not_normal
  contains:
  - is not NORMAL
  - Do not allow doing ALTER ops
  - is doing schema change
  - is under schema change operation
  - cancel the operation on olap table
  pattern: state ?(?:\(\w+\) )?is not NORMAL|Do not allow doing ALTER ops|is doing schema change|is under schema change operation|cancel the operation on olap table
  meaning: A table is being changed or restored, and takes no other change until that ends.
  advice: >-
    `SHOW ALTER TABLE COLUMN`, `ROLLUP` or `SHOW RESTORE` shows the job (DORIS_JOBS). Wait for it, or cancel it. A
    cancelled restore may leave the table that it overwrites damaged. No `RECOVER` undoes a DROP with FORCE. WAITING_TXN
    waits for loads that began before it. If all its jobs are FINISHED or CANCELLED and the state persists for minutes,
    one has left the state behind. Only then: `ADMIN SET TABLE name STATUS PROPERTIES ("state" = "NORMAL")`, which old
    releases lack.
  source: https://github.com/apache/doris/issues/66177
  examples:
  - Table[t]'s state(WAITING_STABLE) is not NORMAL. Do not allow doing ALTER ops
- id: doris.not_under_schema_change
  contains: [is not under SCHEMA_CHANGE]
  meaning: A change of a table cannot be cancelled, as the table is not marked as being changed.
  advice: >-
    Most often it has ended: see `SHOW ALTER TABLE COLUMN`. If it is still open there, old releases cancel none that
    waits for its tablets: see `bdops doris tablets --problems`. Otherwise, a restart of the master may have set the
    table back to NORMAL, a bug in older releases. Save its fe.log. Upgrade, or copy the rows into a new table.
- id: doris.transactions_committed_state_waiting
  contains: [transactions in the COMMITTED state waiting to be completed]
  meaning: A table or partition cannot be dropped while loads of it wait to become visible.
  advice: >-
    Try again in a minute. If it stays, see DORIS_LOADS_STUCK. `FORCE` drops it anyway, and no `RECOVER` brings it back.
- id: doris.not_stable
  contains: [is not stable, table is unstable, to be stable]
  pattern: '[Tt]able[^\n]{0,80}(?:is not stable|is unstable|to be stable)'
  meaning: A change of a table waits, as tablets of it are being repaired or moved.
  advice: >-
    `bdops doris tablets --problems` shows the tablets that are being repaired. `ADMIN REPAIR TABLE name` puts those of
    one table first. If it is the balance that never rests, set `disable_balance` for so long. Colocated tables have a
    balance of their own, whose moves can hold up those of other tables: check whether a group in `SHOW PROC
    '/colocation_group'` is never stable. Check whether a tablet stays REDUNDANT. Old releases can fail to choose the
    replica to drop: upgrade.
  examples:
  - errCode = 2, detailMessage = table is unstable
- id: doris.replicas_failed_error
  contains: ['replicas failed. Error: Error replicas', Failed to create replicas for restore]
  meaning: BEs did not make the tablets for a restore or a change of a table in time.
  advice: >-
    The table is as it was. If it has many tablets, raise `max_create_table_timeout_second` and
    `tablet_create_timeout_second` on the master, and run it again. Otherwise, look for a tablet that the line names in
    be.INFO of its BE, which may be down or slow. If the master FE restarted meanwhile, just run it again.
  examples:
  - 'Create replicas failed. Error: Error replicas: 10001=501, 10001=502'
- id: doris.failed_obtain_schema_change_lock
  contains: [failed to obtain schema change lock]
  meaning: An earlier change of the table still runs on this BE.
  advice: >-
    A CANCEL ends the job in the FE, and a BE may go on with it and keep the tablet's lock. Wait until be.INFO has the
    end of that work for this `base_tablet`, then send the ALTER again.
- id: doris.failed_do_alter_task_res_216
  contains: [failed to do alter task. res=-216]
  meaning: A BE no longer has the tablet that an ALTER was to convert.
  advice: >-
    Balancing may have moved it meanwhile. `SHOW TABLET` with the `base_tablet_id` leads to its replicas. If they are
    intact, set `disable_balance` on the master, run the ALTER again, and set it back afterwards.
- id: doris.schema_change_task_failed
  contains:
  - schema change task failed
  - schema change tasks failed
  - rollup task failed
  - rollup tasks failed
  - Create replicas failed
  - failed to alter tablet
  meaning: A change of a table failed on the BEs.
  advice: >-
    The table is as it was. Look for the tablet's id in be.WARNING of the BE that the line names: usual are a value that
    does not fit the new type, memory, a full disk, or too many versions.
  examples:
  - 'Create replicas failed. Error: no room'
- id: doris.get_fs_failed
  contains: [get fs failed]
  meaning: A BE does not know the remote storage of rows that have cooled down.
  advice: >-
    Its disk is not at fault. The master sends it the resource of the table's storage policy, and a BE forgets that at a
    restart. If it lasts for minutes, check that `SHOW STORAGE POLICY` and `SHOW RESOURCES` still have both, and look
    for `PUSH_STORAGE_POLICY` in be.INFO (issue 67858). Drop no replica, and delete nothing in that storage.
- id: doris.failed_delete_replicas_job
  contains: [failed to delete replicas from job, failed to execute delete, delete job timeout]
  meaning: A delete was not done by enough replicas in time.
  advice: >-
    `SHOW DELETE` shows whether it came through after all. Check whether the table has many partitions. A DELETE goes to
    all that Doris cannot rule out: name them, as in `DELETE FROM t PARTITION p WHERE`. The line names BEs and tablets:
    look for one in be.WARNING there. Each delete makes a version, so many small ones end in DORIS_COMPACTION. If the
    same DELETE always fails, the BEs may refuse its condition, which older FEs report as a timeout (pull request
    37363). Check its values against their types, and by `DESC table ALL` that each rollup and materialized view has its
    columns.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = failed to delete replicas from job: 123, Unfinished replicas:10003=1'
- id: doris.operation_timed_out_after
  contains: [Operation timed out after]
  pattern: detailMessage = [^\n]{0,60}Operation timed out after \d+ milliseconds with \d+ (?:out of \d+ )?bytes received
  meaning: An answer over HTTP took a BE too long.
  advice: >-
    If the query reads Elasticsearch, raise `es_http_timeout_ms` in be.conf, which is 5000 by default, or select fewer
    columns. Otherwise, be.WARNING at that time names the address: look at that server.
- id: doris.column_contained_mv
  contains: [column contained by mv, drop the corresponding materialized]
  meaning: A synchronous materialized view stands in the way of a change of its table.
  advice: >-
    The message names the view. Save `SHOW CREATE MATERIALIZED VIEW name ON table`, and run `DROP MATERIALIZED VIEW name
    ON table`. The table keeps its rows, and queries that used the view get slower. Repeat the change, then make the
    view again so that it fits the table.
- id: doris.partition_name_length_over_limit
  contains: [Partition name's length is over limit]
  meaning: A value is too long for the name of an automatic partition.
  advice: >-
    AUTO PARTITION BY LIST makes a name from the values, and characters other than letters and digits take more free
    space. Partition by a shorter value, or add that partition by hand with a short name. Later releases shorten the
    name (pull request 56304).
- id: doris.refresh_catalog
  contains: [Please refresh this catalog]
  meaning: The FE's list of a catalog's names is out of date.
  advice: >-
    Run `REFRESH CATALOG`. If it stays, check whether the source still has the table, and whether the case of its name
    fits `lower_case_meta_names` and `meta_names_mapping` of the catalog.
- id: doris.unknown_database
  contains: [unknowndatabase, unknowntable, unknown database, unknown table]
  pattern: (?i)(?:cannot map to schema|stream load error|cannot deserialize)[^\n]*detailMessage ?= ?unknown ?(?:database|table)
  meaning: A connector names a database or a table that Doris does not have.
  advice: >-
    Compare `table.identifier` with `SHOW DATABASES` and `SHOW TABLES`, also its capitals and blanks. If it is missing,
    create it in Doris: Spark and the CREATE TABLE in Flink make none there.
- id: doris.no_catalog_found_name
  contains: [No catalog found with name]
  meaning: A name is taken for that of a catalog.
  advice: >-
    `SHOW CATALOGS` has the names. If it is a database of Doris itself, write `internal.DATABASE`, also in the URL of a
    tool.
- id: doris.unknown_table
  contains: [Unknown table, Unknown database, does not exist in database]
  pattern: detailMessage = (?:Unknown (?:table(?! propert)|database)|Table \S+ does not exist in database)
  min_count: 3
  meaning: A name in a statement is not known to the FE that was queried.
  advice: >-
    Names are case-sensitive unless `lower_case_table_names` is set. If it is of a catalog, write
    `catalog.database.table`, or `SWITCH` to it. If it is new there, `REFRESH CATALOG`. If another FE knows it, see
    DORIS_FE_LAG. If it was dropped, `RECOVER` brings it back while it is in the recycle bin.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Unknown table ''x'''
- id: doris.can_only_run_one_backup_restore
  contains: [Can only run one backup or restore job]
  meaning: A database has a backup or restore at work already.
  advice: >-
    `SHOW BACKUP` and `SHOW RESTORE` show it (DORIS_JOBS). Wait for it, or cancel it. A cancelled restore may leave the
    table that it overwrites damaged.
- id: doris.already_exist_repository
  contains: [''' already exist in repository']
  meaning: The repository has a backup of that name already.
  advice: >-
    No new backup was begun. Give each one a name of its own, as with the date. `SHOW SNAPSHOT ON repository` lists
    those that are there.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Snapshot with name ''daily'' already exist in repository'
- id: doris.do_not_support_backup_table
  contains: [Do not support backup table]
  pattern: Do not support backup table (?:\S+ )?with temp partitions
  meaning: Doris does not back up a table that has temporary partitions.
  advice: >-
    `SHOW TEMPORARY PARTITIONS FROM table` lists them. If an `INSERT OVERWRITE` is running, wait for it. Otherwise, ask
    who made them. In newer releases, `ignore_backup_tmp_partitions` of the FE allows a backup without their rows.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Do not support backup table orders with temp partitions'
- id: doris.num_involved_tablets
  contains: [the num involved tablets]
  meaning: A backup has more tablets than one job may have.
  advice: >-
    Back up fewer tables or partitions in each job. Raise `max_backup_tablets_per_job` only if the FEs' heap has free
    space.
  examples:
  - '[COMMON_ERROR, msg: the num involved tablets 400000 exceeds the limit 300000, which might cause the FE OOM, change config `max_backup_tablets_per_job` to change this limitation]'
- id: doris.failed_get_info_snapshot
  contains: [Failed to get info of snapshot, Missing backup_timestamp]
  meaning: A restore does not find its backup.
  advice: >-
    `SHOW SNAPSHOT ON repository` has the name and the `backup_timestamp` to give. If the list is empty, the repository
    needs the same name and location as in the cluster that wrote it.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Failed to get info of snapshot ''snap1'' because: Failed to list file. Maybe specified wrong backup timestamp'
- id: doris.not_found_msg
  contains: ['[NOT_FOUND, msg']
  pattern: '\[NOT_FOUND, msg: (?:table|partition) [^\n]*(?:not exist|dropped)'
  meaning: A table or partition of a backup or restore is not there.
  advice: >-
    If it was dropped, truncated or overwritten meanwhile, also as a dynamic partition, run the job again while nothing
    does that. Otherwise, see the names in its statement.
  examples:
  - '[NOT_FOUND, msg: partition p1 does not exist in table orders]'
- id: doris.already_exist_different_schema
  contains: [already exist but with different schema, already exists but with different schema]
  pattern: already exists? but with different schema(?!, will force replace)
  meaning: A restore does not fit the table that is there.
  advice: &already_exist_different_schema >-
    Restore it under another name (`AS`), and copy the missing rows. A swap by `ALTER TABLE ... REPLACE WITH TABLE`
    takes all later loads, and partitions that were not restored, out of use. {AFTER_A_SWAP}.
  examples:
  - Table t already exist but with different schema
- id: doris.backup_release_restore_cannot_read
  contains: [Could not set meta version, current meta version]
  pattern: 'msg: {OTHER_META}|{OTHER_META}(?={IN_RESTORE})'
  meaning: A backup is of a release that the restore cannot read.
  advice: >-
    The FE's own metadata are not at fault. If the job stays PENDING, `CANCEL RESTORE`: it has overwritten nothing. Try
    again with the property `meta_version`, set to the lowest version that the line allows. If that fails, restore it on
    the release that wrote it, upgrade that cluster, and take a new backup.
  source: https://github.com/apache/doris/pull/8816
  examples:
  - "java.lang.IllegalArgumentException: Could not set meta version to 93 since it is lower than minimum required version 100\n\tat org.apache.doris.backup.BackupMeta.fromFile(A.java:1)"
- id: doris.restoring_table_temp_partitions
  contains: [restoring table with temp partitions, Not support to restore to local table]
  meaning: Doris does not restore into a table that is colocated or has temporary partitions.
  advice: *already_exist_different_schema
  examples:
  - '[COMMON_ERROR, msg: Do not support restoring table with temp partitions]'
- id: doris.restore_job_label
  contains: ['restore job with label: ']
  pattern: 'restore job with label: \S+ +timeout'
  meaning: A restore was cancelled as its time was up.
  advice: >-
    `TaskErrMsg` in `SHOW RESTORE` shows whether tasks failed. If it was only slow, raise its `timeout`, or restore
    fewer partitions at once. A table that it was overwriting may be damaged until a restore ends well.
  examples:
  - '[TIMEOUT, msg: restore job with label: snap1  timeout.]'
- id: doris.cannot_assign_hash_distribution_different
  contains: [Cannot assign hash distribution with different distribution cols, distributed column not found]
  meaning: The bucket columns of a partition are not those of its table.
  advice: >-
    If a statement named other columns than `DISTRIBUTED BY` in `SHOW CREATE TABLE`, use those. Otherwise, one of them
    may have got a new comment, length or name: older releases then keep two forms of it, and make no new partition or
    refuse loads. Upgrade, or copy the rows into a new table and keep this one until you have compared them.
  examples:
  - 'WARN dynamic add partition failed: errCode = 2, detailMessage = Cannot assign hash distribution with different distribution cols.'
- id: doris.colocate_tables
  contains: [Colocate tables must have]
  meaning: A table does not fit its colocation group.
  advice: >-
    `SHOW PROC '/colocation_group'` has the group's buckets, replicas and types of columns. Give it the same. Dynamic
    partitions take theirs from `dynamic_partition.buckets` and `dynamic_partition.replication_allocation`.
  source: https://github.com/apache/doris/issues/14999
  examples:
  - 'dynamic add partition failed: errCode = 2, detailMessage = Colocate tables must have same bucket num: 21'
- id: doris.error_gen_add_partition_key_range
  contains: [Error in gen addPartitionKeyRange]
  pattern: Error in gen addPartitionKeyRange[^\n]*date literal \[[+-]?\d{5,}-
  meaning: Doris cannot work out the range of a new dynamic partition.
  advice: >-
    If `dynamic_partition.create_history_partition` is on, without `dynamic_partition.start`, turn it off, or set a
    start before the oldest rows: Doris drops all older partitions.
- id: doris.fail_create_hard_link
  contains: [fail to create hard link]
  pattern: fail to create hard link[^\n]*/_binlog/[^\n]*errno=17\b
  meaning: A BE finds that a link for the binlog is there already.
  advice: >-
    An earlier try to publish has made it. This is a bug in Doris, not in the disk: upgrade to a release with the fix
    45445. Delete no files of the tablet.
- id: doris.get_drop_partition_clause
  contains: [getDropPartitionClause]
  pattern: getDropPartitionClause[^\n]*date literal \[[+-]?\d{5,}-
  meaning: Doris cannot work out the day before which it drops dynamic partitions.
  advice: >-
    Old releases log this for a table without `dynamic_partition.start`. It drops nothing, and an upgrade ends it. Do
    not set `start` to silence it: Doris then drops all older partitions.
- id: doris.ynamic_add_partition_failed
  contains: [ynamic add partition failed, ynamic drop partition failed, Too many dynamic partitions]
  pattern: (?:ynamic (?:add|drop) partition failed|Too many dynamic partitions)(?!.*is intersected with range)
  meaning: Doris could not make or drop a partition of a table automatically.
  advice: >-
    `SHOW DYNAMIC PARTITION TABLES` has the reason. Usual: `dynamic_partition.replication_allocation` or
    `storage_medium` asks for BEs that are not there, a range overlaps, or more than `max_dynamic_partition_num` are
    due.
  examples:
  - 'WARN dynamic add partition failed: odd, db: shop, table: orders'
- id: doris.not_key_column_storage_model
  contains:
  - is not key column or storage model
  - delete predicate on value column
  - Where clause only supports compound predicate
  meaning: A DELETE has a condition that its table does not take.
  advice: >-
    In an AGGREGATE table, and in a UNIQUE one before 2.0, only keys can be in the condition. Select the keys of those
    rows, and delete by them. Conditions are plain comparisons joined by AND, and none on FLOAT or DOUBLE. First count
    the rows with the very same WHERE: rows of a DUPLICATE table share keys, and two lists with IN hit every pair of
    them.
  examples:
  - Where clause only supports compound predicate
- id: doris.exceed_maximal_row_size
  contains: [exceed the maximal row size]
  meaning: The columns of a table are too wide together.
  advice: >-
    Their declared lengths count. Declare shorter VARCHARs, or raise the FE's `max_layout_length_per_row`: wide rows
    cost memory in loads and compaction.
  source: https://github.com/apache/doris/issues/4789
  examples:
  - 'java.sql.SQLSyntaxErrorException: errCode = 2, detailMessage =  The size of a row (157200) exceed the maximal row size: 100000'
- id: doris.key_columns_should_ordered_prefix
  contains:
  - Key columns should be a ordered prefix
  - olumn should not be float
  - first column could not be float
  - should not be used in key column
  - can not used as a key
  - is not key column
  - partition column could not be aggregated
  - partition column must be KEY
  meaning: The keys of a table do not fit its columns.
  advice: >-
    Keys come first among the columns, in the order of the KEY clause. None may be FLOAT, DOUBLE, STRING or a nested
    type: take DECIMAL or VARCHAR. In a UNIQUE or AGGREGATE table the columns of partitions and buckets must be keys. A
    further key changes which rows count as the same.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Key columns should be a ordered prefix of the schema. KeyColumns[1] (starts from zero) is dt, but corresponding column is name in the previous columns declaration.'
- id: doris.only_unique_table_could_updated
  contains:
  - Only unique table could be updated
  - Only unique olap table could be updated
  - Only unique key merge on write support partial
  - artial update is only allowed
  - only supports unique key model
  meaning: The model of a table does not allow this change of rows.
  advice: >-
    `SHOW CREATE TABLE` has its model. UPDATE needs a UNIQUE KEY table, a partial update also
    `enable_unique_key_merge_on_write`. No ALTER changes these: make a new table, and copy the rows. Of rows with the
    same key it keeps one.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Only unique table could be updated.'
- id: doris.not_dynamic_partition_table
  contains: [is not a dynamic partition table]
  meaning: The table has no dynamic partitions yet, and this ALTER cannot turn them on.
  advice: >-
    If `SHOW CREATE TABLE` lacks a PARTITION BY RANGE, copy the rows into a new table that has one. Otherwise, give
    `time_unit`, `end`, `prefix` and `buckets` in one ALTER. With a `start`, Doris drops all older partitions.
- id: doris.unknown_properties
  contains: ['Unknown properties: ']
  meaning: A statement has properties that Doris has no use for.
  advice: >-
    The line names them. Check their spelling, and that this release and kind of table have them. Give
    `replication_allocation` or `replication_num`, not both: a tool may add one by itself.
- id: doris.unknown_table_property
  contains: ['Unknown table property: ']
  meaning: An ALTER sets a property that this release cannot change.
  advice: >-
    The line names it. Check its spelling. Some can be set only by CREATE TABLE, as `light_schema_change` in early
    releases: copy the rows into a new table that has it, or upgrade.
- id: doris.400_no_host
  contains: [400 No Host]
  meaning: An FE has refused a load's request for its Host header.
  advice: >-
    The request had no `Host`, or one that the FE's web server does not take, as a name with `_`. Give the client the
    FE's IP address, or a plain name. Behind a proxy, let that pass the header on.
- id: doris.partition_dynamic_table
  contains: [partition on a Dynamic Partition Table]
  meaning: A table with dynamic partitions takes none by hand.
  advice: >-
    Set its `dynamic_partition.enable` to false, change the partitions, and turn it on again. Doris then drops all that
    are older than `dynamic_partition.start`, also yours: move that back first.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Cannot add/drop partition on a Dynamic Partition Table, Use command `ALTER TABLE tbl_name SET ("dynamic_partition.enable" = "false")` firstly.'
- id: doris.read_only_variable
  contains: [is a read only variable, is not mutable, is not support to modify]
  meaning: A setting cannot be changed while Doris runs.
  advice: >-
    If it is a key of fe.conf or be.conf, set it there, and restart the servers one by one (`bdops doris can-stop`).
    `lower_case_table_names` is fixed at the cluster's first start: another value needs a new cluster.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Variable ''lower_case_table_names'' is a read only variable'
- id: doris.intersected_range
  contains: [is intersected with range, is conflict with current partitionKeys]
  meaning: A new partition overlaps one that is there.
  advice: >-
    Partitions must not overlap: `SHOW PARTITIONS FROM table` has their bounds. `LESS THAN` reaches back to the
    partition before. If `dynamic_partition.time_unit` was changed, add the missing range by hand, with
    `dynamic_partition.enable` off meanwhile. If a CREATE TABLE fails this way, its dynamic or history partitions may
    reach into one that it names.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Range [types: [DATEV2]; keys: [2023-01-01]; ..types: [DATEV2]; keys: [2023-02-01]; ) is intersected with range: [types: [DATEV2]; keys: [2023-01-15]; ..types: [DATEV2]; keys: [2023-01-16]; )'
- id: doris.num_element_information_corrupted
  contains: [num of element information corrupted]
  meaning: A BE cannot decode a page of a segment.
  advice: >-
    If it occurs right after a load and clears without help, set `enable_segcompaction=false` in be.conf, or upgrade
    (issue 15116). If it stays, on one BE, that replica may be damaged: look at its disk (`dmesg -T`).
- id: doris.can_not_change_default_value
  contains: [Can not change default value]
  meaning: A MODIFY COLUMN has another default than its column.
  advice: >-
    It must repeat the column's DEFAULT, also `DEFAULT ''`: copy that from `SHOW CREATE TABLE`. If a connector sent it,
    run the ALTER by hand, and upgrade the connector. Only a default that is really new needs a new column or table.
- id: doris.detail_message_unknown_engine_name
  contains: [detailMessage = Unknown engine name]
  meaning: A CREATE TABLE names an engine that this Doris does not take there.
  advice: >-
    If it is a statement of MySQL, leave its ENGINE out. Tables of Hive or Iceberg are reached through a catalog: see
    `SHOW CATALOGS`, and SWITCH to it. Only newer releases can create tables there.
- id: doris.column_pruning_size_error_keys_type
  contains: [column pruning size is error.KeysType=AGG_KEYS]
  meaning: An old Doris fails to add a key column to an aggregate table.
  advice: >-
    If `SHOW ALTER TABLE COLUMN` ended as CANCELLED, it is a fault in the schema change (pull request 4143), and not in
    a disk. Upgrade, or copy the rows into a new table that has the column. If it began with an upgrade instead, the new
    release may refuse old files: upgrade no other BE, and delete nothing.
- id: doris.can_not_change
  contains:
  - 'Can not change '
  - Cannot shorten string length
  - Shorten type length is prohibited
  - Can not modify partition column
  - Can not modify distribution column
  - Can not drop key column
  pattern: Can not change (?:[A-Z]\w+ to [A-Z]|aggregation|from nullable)|Cannot shorten string length|Shorten type length is prohibited|Can not (?:modify (?:partition|distribution)|drop key) column
  meaning: Doris cannot change a column in this way.
  advice: >-
    ALTER allows only some changes: mostly to a wider type, and none of a partition or distribution column. If the error
    names a column that you did not change, and a rollup as its `index`, that is a bug (issue 6790): drop the rollup,
    and add it again after the ALTER. Otherwise, make a new table, pause the loads, and copy the rows with `INSERT INTO
    ... SELECT`. Compare both, then swap them with `ALTER TABLE ... REPLACE WITH TABLE`. {AFTER_A_SWAP}.
  examples:
  - Can not modify distribution column[id]
- id: doris.does_not_exists
  contains: ['] does not exists']
  pattern: detailMessage = Column\[[^]]+\] does not exists
  meaning: An ALTER names a column that Doris does not find.
  advice: >-
    Compare the name with `DESC` of the table. If it follows AFTER and the same ALTER modifies it, older releases miss
    it (issue 33697): make each change in an ALTER of its own, and let it finish first.
- id: doris.should_set_global
  contains: [should be set with SET GLOBAL]
  meaning: A variable is set in the wrong scope.
  advice: >-
    Write SET GLOBAL. If you did, leave GLOBAL out: older releases say this of a session variable too (issue 27553). Or
    this FE is an older follower, which fails after the master has taken the value (pull request 18949). Run it on the
    master, and see `SHOW GLOBAL VARIABLES`.
- id: doris.corresponds_my_sql_server_version
  contains: [corresponds to your MySQL server version]
  pattern: '^ERROR 1064 \(42000\)[^:\n]*: You have an error in your SQL syntax'
  meaning: MySQL has answered, not Doris.
  advice: >-
    Connect to an FE's `query_port`: `mysql -h FE -P 9030`. With `-h localhost` the client ignores the port and takes a
    local MySQL, so write 127.0.0.1.
- id: doris.incorrect_column_name
  contains:
  - Incorrect column name
  - Incorrect table name
  - Incorrect database name
  - Label format error
  - Incorrect label name
  meaning: A name has letters that Doris does not take, or is too long.
  advice: >-
    Take letters, digits and `_`, with a letter first. Names in Chinese and other scripts need `SET GLOBAL
    enable_unicode_name_support = true`, from 2.0 on. A load's label may have 128 letters: see the connector's
    `sink.label-prefix`.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Incorrect column name ''姓名''. Column name regex is ''^[_a-zA-Z@0-9\s<>/][.a-zA-Z0-9_+-/><?@#$%^&*"\s,:]{0,255}$'''
- id: doris.missing_required_fields_request
  contains: [Missing required fields in request]
  meaning: A server refuses a call that lacks a field.
  advice: >-
    The caller and that server most likely run different releases or builds. Compare the versions in `bdops doris status
    -v`, and finish the upgrade: BEs first, then FEs.
- id: doris.ould_not_deserialize_thrift_msg
  contains: [ouldn't deserialize thrift msg]
  pattern: ouldn't deserialize thrift msg(?![^\n]*\n?[^\n]*MaxMessageSize)
  meaning: A BE cannot decode a message of an FE, or the metadata of a Parquet file.
  advice: >-
    If it fails for Doris's own tables, as after an upgrade, FEs and BEs most likely run different releases: see `bdops
    doris status -v`, and finish the upgrade. If it is only for Parquet files, open one with another reader. If that
    works, look for a fix in a newer release.
- id: doris.materialized_view_only_support_one_table
  contains: [materialized view only support one table]
  meaning: A synchronous materialized view takes only one table of Doris itself.
  advice: >-
    For a join, or a table of a catalog, make an asynchronous view. That needs Doris 2.1: `CREATE MATERIALIZED VIEW name
    BUILD IMMEDIATE REFRESH AUTO ON SCHEDULE ... AS SELECT ...`. Before 2.1, fill a table by INSERT.
- id: doris.unable_find_suitable_base_table_partitioning
  contains: [Unable to find a suitable base table for partitioning]
  meaning: A materialized view cannot follow the partitions of its tables.
  advice: >-
    Its `PARTITION BY` column must be the partition column of one table, as it is or in `date_trunc`. It must be in any
    GROUP BY, and not on the side of an outer join that may be NULL. Without `PARTITION BY`, each refresh is an intact
    one.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Unable to find a suitable base table for partitioning, the fail reason is can''t not find valid partition track column'
- id: doris.only_supports_modification_paused_jobs
  contains: [Only supports modification of PAUSED jobs, There is not operable routine load job]
  meaning: A routine load is not in the state that the statement needs.
  advice: >-
    `SHOW ALL ROUTINE LOAD` in its database has the state. To change a job, `PAUSE ROUTINE LOAD`, alter it, and resume
    it. One that is STOPPED or CANCELLED must be recreated, from the offsets after its `Progress`. {ALL_PARTITIONS}.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Only supports modification of PAUSED jobs'
- id: doris.column_reader_nullptr
  contains: [column reader is nullptr, different type between schema and column reader]
  meaning: A BE finds other columns in a file than its schema has.
  advice: >-
    If the table was just restored, altered or upgraded, a restore into shared storage can lose the column ids of a
    table without `light_schema_change`. Keep the backup and the source table, and copy the rows from there into a new
    table.
- id: doris.table_without_column_unique_id
  contains: [table without column unique id]
  meaning: A change of a column needs `light_schema_change`.
  advice: >-
    From 2.0 on, `ALTER TABLE name SET ("light_schema_change" = "true")` turns it on, permanently. Before that, make a
    new table with it, and copy the rows.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = not implemented for table without column unique id, which are created with property ''light_schema_change''.'
- id: doris.keyword_maybe
  contains: ['is keyword, maybe']
  meaning: A statement has a keyword where Doris expects none.
  advice: >-
    If the word is a name, put it in backquotes. Otherwise, look for a missing comma or bracket before it, and whether
    your release has that syntax.
- id: doris.onnection_failed
  contains: [onnection failed]
  pattern: '[Cc]onnection failed[^\n]{0,120}detailMessage = Syntax error'
  meaning: Doris cannot parse what a client sends as it connects.
  advice: >-
    The statement is the driver's, not yours. fe.audit.log has it. Go back to the last version of the client that
    worked, or take another driver.
- id: doris.should_contain_distribution_desc
  contains: [should contain distribution desc]
  meaning: A CREATE TABLE does not say how its rows are spread.
  advice: >-
    Add `DISTRIBUTED BY HASH(column) BUCKETS n` before its PROPERTIES. Tools for MySQL do not write that. Take a column
    with many values: of a table with a UNIQUE or AGGREGATE key, one of that key.
- id: doris.value_should_after_key
  contains: [value should be after key]
  meaning: A statement would put a key column behind a value column.
  advice: >-
    If it is a MODIFY COLUMN of a key column, write KEY after its type, or Doris takes it for a value. Otherwise, the
    key columns must come first, in the order of the key.
- id: doris.detail_message_syntax_error_line
  contains: [detailMessage = Syntax error in line, 'message: Syntax error in line']
  meaning: The old parser cannot parse a statement.
  advice: >-
    Look at the word after `Encountered`, and just before it. If the statement is from the manual, it may need a newer
    release than `bdops doris status` shows. If a tool wrote it, check whether that supports Doris.
- id: doris.support_non_constant_expr
  contains: [support non-constant expr, support computing expr]
  meaning: Doris takes only a constant in a SET.
  advice: >-
    If it comes while a tool connects, its driver sends that SET, often of `sql_mode`. fe.audit.log has the statement.
    Turn that off in the driver, or try a newer driver or Doris. In your own SET, write the value itself.
- id: doris.workload_group_shutdown
  contains: [the workload group is shutdown]
  meaning: A BE takes a workload group for dropped.
  advice: >-
    If `SHOW WORKLOAD GROUPS` still lists it, it is a bug in Doris, reported of 2.1.1: upgrade. If it was dropped, give
    its users another group.
- id: doris.colocate_table_checker_balancer_match_group
  contains: [ColocateTableCheckerAndBalancer.matchGroup, ' vs. ']
  pattern: 'IllegalStateException: \d+ vs\. \d+\s+(?:at [^\n]*\s+)?at \S*ColocateTableCheckerAndBalancer\.matchGroup'
  meaning: A partition does not fit its colocation group.
  advice: >-
    Compare `Buckets` and `ReplicationNum` in `SHOW PARTITIONS` with `SHOW PROC '/colocation_group'`. If it is a dynamic
    partition, see `dynamic_partition.buckets`. A restart does not help. An empty `colocate_with` takes the table out of
    its group, and its joins then shuffle.
- id: doris.unknown_system_variable
  contains: [Unknown system variable]
  meaning: A client sets or reads a variable that Doris lacks.
  advice: >-
    If you typed it, `SHOW VARIABLES` has those of this release, and keys of fe.conf take `ADMIN SET FRONTEND CONFIG`.
    Otherwise, the driver or tool sends it. If it is `have_query_cache` or another name that MySQL 8 has dropped, use a
    newer driver. Otherwise, use an older driver of MySQL, such as 5.1, or upgrade Doris.
  examples:
  - 'java.sql.SQLException: errCode = 2, detailMessage = Unknown system variable ''transaction_read_only'''
- id: doris.transaction_only
  contains: ['This is in a transaction, only']
  meaning: A session has a transaction open, which takes only writes.
  advice: >-
    End it with COMMIT, or with ROLLBACK, which drops its rows. A driver or framework may send BEGIN by itself: turn its
    transactions off for Doris.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = This is in a transaction, only insert, commit, rollback is acceptable.'
- id: doris.should_specify_aggregate_type
  contains: [should specify aggregate type]
  meaning: A column of an AGGREGATE table is neither a key nor aggregated.
  advice: Put it into the keys, or give it SUM, MIN, MAX or REPLACE. To keep each row as it is, take DUPLICATE KEY.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = AGG_KEYS table should specify aggregate type for non-key column[city]'
- id: doris.multi_partitions_too_much
  contains: [Multi partitions too much]
  meaning: A statement would make too many partitions at once.
  advice: >-
    Take a shorter range or a wider INTERVAL. `max_multi_partition_num` of the FE is the limit: each partition costs
    tablets and heap.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = The number of Multi partitions too much, should not exceed:4096'
- id: doris.no_matching_function_signature
  contains:
  - No matching function with signature
  - Can not found function
  - Can not find the compatibility function signature
  meaning: Doris has no such function for these arguments.
  advice: >-
    `SHOW FULL BUILTIN FUNCTIONS IN database LIKE 'name'` shows whether this release has it. See the number of
    arguments, and CAST them. A function of your own belongs to one database, unless it is GLOBAL.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = No matching function with signature: date_format(bigint(20), varchar(-1), int).'
- id: doris.not_produced_aggregation_output
  contains: [not produced by aggregation output, not in aggregate's output]
  meaning: A query selects a column that it neither groups nor aggregates.
  advice: Doris does not pick a row, as MySQL may. Add the column to GROUP BY, or wrap it in `max` or `any_value`.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = select list expression not produced by aggregation output (missing from GROUP BY clause?): `name`'
- id: doris.after_decommission_partition
  contains: ['After decommission, partition', available backends to meet replication num]
  meaning: Doris does not decommission a BE, as the others could not hold all replicas.
  advice: >-
    Each replica needs a host of its own with the table's tag. Add a BE first, or lower the table's replicas. If the
    table is of another logical cluster, old releases count those too, by mistake: upgrade.
  examples:
  - detailMessage = After decommission, partition p1 of table shop.orders 's replication
- id: doris.cause_insufficient_disk_space
  contains: [cause insufficient disk space]
  meaning: Doris does not decommission a BE, as the others have too little free space.
  advice: '`bdops doris status` shows the free space of each. Add a BE or disks first, or take fewer BEs out at once.'
- id: doris.ackend_does_not_exist
  contains: [ackend does not exist, rontend does not exist]
  pattern: (?:[Bb]ack|[Ff]ront)end does not exist ?\[[^]\n]+:\d+\]
  meaning: The cluster does not list a server by the address in the statement.
  advice: >-
    Take host and port from `SHOW BACKENDS` (`HeartbeatPort`) or `SHOW FRONTENDS` (`EditLogPort`). A BE whose
    decommission has ended is dropped automatically.
- id: doris.observer_does_not_exist
  contains: ['OBSERVER does not exist[', 'FOLLOWER does not exist[']
  meaning: An FE was to be dropped by the wrong role.
  advice: '`Role` in `SHOW FRONTENDS` shows whether it takes `DROP FOLLOWER` or `DROP OBSERVER`.'
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = OBSERVER does not exist[192.0.2.1:9010]'
- id: doris.unable_drop_alive_follower
  contains: [Unable to drop this alive follower]
  meaning: Doris does not drop a follower, as too few living ones would stay.
  advice: >-
    Start the followers that are down, or first drop those that are gone permanently. `bdops doris status` shows them.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Unable to drop this alive follower, because the quorum requirements are not met after this command execution.'
- id: doris.can_not_drop_current_master_node
  contains: [can not drop current master node]
  meaning: The master cannot be dropped.
  advice: Run `bdops doris can-stop`, stop it, and drop it at the new master. Then move its `meta_dir` away.
- id: doris.same_backend_already_exists
  contains: [Same backend already exists, frontend already exists]
  meaning: The server that is to be added is in the cluster already.
  advice: >-
    `bdops doris status -v` shows it, and why it may not be alive. Do not drop a BE to add it again: its replicas are
    forgotten.
- id: doris.highly_not_recommended_use_drop_backend
  contains: [highly NOT RECOMMENDED to use DROP BACKEND]
  meaning: Doris refuses to drop a BE, as its replicas would be lost.
  advice: >-
    Use `ALTER SYSTEM DECOMMISSION BACKEND`, which moves them first. `DROPP` is for a BE whose tablets all have other
    replicas.
- id: doris.sql_hits_block_rule
  contains:
  - sql hits sql block rule
  - sql match regex sql block
  - sql match hash sql block
  - query waiting queue is full
  - query queue timeout
  - query wait timeout
  - reach max_query_instances
  meaning: A statement is refused by a rule that an administrator has set.
  advice: >-
    `SHOW SQL_BLOCK_RULE` shows rules, `SHOW WORKLOAD GROUPS` the limits of queues and what runs in them. Slow queries
    that keep the places are in `SHOW PROCESSLIST`.
  examples:
  - 'sql hits sql block rule: big, reach tablet_num : 200'
- id: doris.value_already_present
  contains: ['value already present: ']
  pattern: 'value already present: -?\d{10,}'
  meaning: Two ids collide in the FE.
  advice: >-
    If it is a table of a Hive catalog, Doris makes a partition's id from its name, and two names gave the same id. That
    is a bug in Doris: upgrade to a release with pull request 54135. Until then, read the table with another engine.
- id: doris.should_use_nereids
  contains: [Should use Nereids to]
  meaning: The new planner failed, and the old planner's error hides why.
  advice: Run `SET enable_fallback_to_original_planner=false`, and the statement again. The error is then the real one.
- id: doris.invalid_export_path_use_valid
  contains: [Invalid export path. please use valid]
  meaning: The broker does not support this kind of path.
  advice: >-
    The error lists the kinds that work, for loads too. For S3 or a store like it, write `WITH S3` in place of `WITH
    BROKER`, and an `s3://` path.
- id: doris.nereids_cost_too_much_time
  contains:
  - Nereids cost too much time
  - Exceeded the maximum number of child expressions
  - Exceeded the maximum depth of an expression
  meaning: The planner gave up on a statement.
  advice: >-
    If it is huge, with many joins or a long list, make it smaller. If it is small, the FE stalled (fe.gc.log), or a
    catalog was slow to list its files. The limit of time is `nereids_timeout_second`. With a Hive catalog, check
    whether DNS is slow on the FE. If it occurs only after an idle period, set `hive.metastore.client.socket.lifetime`
    below a firewall's limit for idle connections.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Nereids cost too much time ( > 30s )'
- id: doris.command_may_succeed
  contains: [the command may be succeed]
  meaning: The master has done a statement, and the FE that was queried has not caught up with it in time.
  advice: >-
    See on the master whether it took effect before you send it again. Then find why this FE is behind: DORIS_FE_LAG,
    its fe.gc.log, and the disk of its `meta_dir`.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = Execute timeout, the command may be succeed, you''d better retry'
- id: doris.query_timeout
  contains: [Query timeout, query timeout, query is timeout, Execute timeout]
  pattern: '(?:detailMessage = |\]|: )(?:[Qq]uery (?:is )?timeout|Execute timeout(?!, the command))'
  meaning: A query ran for longer than it may.
  advice: >-
    If all queries are slow, see DORIS_COMPACTION, and the CPU and disks of the BEs. If it is this one, its profile
    (`enable_profile`) shows where the time goes. The limits are `query_timeout` and `insert_timeout`.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = query timeout'
- id: doris.arithmetic_overflow
  contains: [Arithmetic overflow]
  meaning: A number does not fit the type of its result.
  advice: >-
    The line has the value and the type. Cast to one with more digits before the point. `enable_decimal256` allows over
    38 in all.
- id: doris.mysql_packet_too_large
  contains: [Mysql packet too large, Packet for query is too large]
  meaning: A statement is larger than the FE takes.
  advice: >-
    Send fewer rows in one INSERT, or use a stream load. A client's own limit follows `max_allowed_packet`. If only a
    follower fails, compare that variable on the FEs, or connect to the master, so that nothing is forwarded.
- id: doris.compaction_puts_over_gb_text
  contains: [string column length is too large]
  pattern: compaction[^\n]{0,200}string column length is too large
  meaning: A compaction puts over 4 GB of text into one column, and fails each time.
  advice: >-
    No setting of a session helps. Lower `vertical_compaction_max_segment_size` in be.conf. The table's property
    `disable_auto_compaction` ends the retries, but versions then pile up until loads fail: pause these too.
  source: https://github.com/apache/doris/issues/66298
  examples:
  - 'W20260730 10:01:02.727793  8210 tablet.cpp:1850] failed to do cumulative compaction, tablet=11046 : [E-3113][E-3113] string column length is too large: total_length=4297700928'
- id: doris.3113
  contains: [string column length is too large, E-3113]
  meaning: A column of one block has more text than a BE can hold.
  advice: >-
    Lower `batch_size` for that session, or raise `parallel_pipeline_task_num`. Do not sort or join by very long texts.
    If `element_number` is in the millions, a join or a grouping holds too many rows: filter or aggregate before it.
- id: doris.max_message_size_reached
  contains: [MaxMessageSize reached, gRPC message exceeds maximum size, body_size=, Set max_body_size]
  pattern: MaxMessageSize reached|gRPC message exceeds maximum size|body_size=\d+[^\n]{0,60}is too large|Set max_body_size
  meaning: A message between servers is larger than they take.
  advice: >-
    If the line has `body_size`, raise `brpc_max_body_size` in be.conf, or let a load name fewer partitions. If
    `doris.flink` is or `doris.spark` in the stack, the limit is the connector's: raise `doris.thrift.max.message.size`,
    or lower `doris.batch.size`. If a query got this error, raise the variable `max_msg_size_of_result_receiver`, or
    lower `batch_size`. If it is a BE's report, it has too many tablets (DORIS_TABLET_COUNTS). Other limits are
    `thrift_max_message_size` and `grpc_max_message_size_bytes`.
- id: doris.fail_offer_request_work_pool
  contains:
  - fail to offer request to the work pool
  - Thread pool is at capacity
  - ailed to submit scanner
  - TOO_MANY_TASKS
  meaning: A BE has no thread free for more work.
  advice: >-
    Too much runs at once, or something hangs and keeps the threads. `SHOW PROCESSLIST` shows what runs, `top -H` and
    `iostat -x` on that BE whether it works. If it is idle, take a `pstack`, and restart it once `bdops doris can-stop`
    allows it. If it comes back under little load, it may be a bug, as in 2.1.5: use the last patch release of your
    version.
  source: https://github.com/apache/doris/issues/5499
  examples:
  - 'ROUTINE LOAD failed,error code: TOO_MANY_TASKS'
- id: doris.failed_send_brpc_batch
  contains: [failed to send brpc batch]
  pattern: tablet_(?:sink|writer)[^\n]{0,40}failed to send brpc batch[^\n]{0,100}\[E1008\]
  meaning: A BE did not take the rows of a load in time.
  advice: >-
    The BE at the line's end is most likely busy with writes: run fewer loads at once, and send this one again with the
    same label. Look at its disks, memory and compaction (`bdops doris check`), and at the load's `timeout`.
  source: https://github.com/apache/doris/issues/26587
  examples:
  - W1105 02:36:40.112347 5350 vtablet_sink.h:172] failed to send brpc batch, error=RPC call is timed out, error_text=[E1008]Reached timeout=20000ms @192.0.2.1:8060
- id: doris.unavailable_io
  contains: ['UNAVAILABLE: io exception']
  pattern: '^(?![^\n]*(?:meta.?service|rowset meta|:5000\b))[^\n]*?UNAVAILABLE: io exception'
  meaning: The connection to a BE broke, or could not be made.
  advice: >-
    If that BE is down or has just started (DORIS_BE_DOWN, DORIS_RESTARTED), its be.out names the query of a crash, and
    `dmesg -T` shows a kill for memory. Otherwise, try its `brpc_port` (8060) from the FE: heartbeats use another port,
    so it can be alive behind a firewall that closes this one.
# The meta service is called in the same way.
- id: doris.timeout_waiting_send_fragment
  contains:
  - timeout when waiting for send fragment
  - 'rpc, query timeout:'
  - '[E1008]'
  - DEADLINE_EXCEEDED
  - send fragment timeout
  - send fragments failed
  pattern: '^(?![^\n]*(?:meta.?service|rowset meta|:5000\b|UNAVAILABLE: io exception))[^\n]*?(?:timeout when waiting for send fragment|rpc, query timeout:|\[E1008\]|DEADLINE_EXCEEDED|send fragments? (?:timeout|failed))'
  meaning: A call to a BE was not answered in time.
  advice: >-
    If it is always one BE, check whether it has restarted (DORIS_RESTARTED), its CPU, memory and disks, and try its
    `brpc_port` (8060). If it happens with any BE, look for pauses in fe.gc.log, and for too many queries at once: their
    fragments then wait for a thread of each BE (`fragment_pool_thread_num_max` in old releases). Run fewer, or with
    less parallelism.
  examples:
  - timeout when waiting for send fragment rpc, query timeout:900
- id: doris.make_snapshot_failed
  contains: [make snapshot failed]
  pattern: make snapshot failed[^\n]{0,80}failed to get tablet
  meaning: A tablet went away while its snapshot was made.
  advice: >-
    If its table was truncated, overwritten or dropped meanwhile, or one of its partitions, run the backup again while
    no such statement runs. Otherwise, the tablet may have moved: just run it again.
- id: doris.failed_get_tablet
  contains: [failed to get tablet, TABLET_MISSING]
  pattern: failed to get tablet[:.] ?(?:tablet_id=)?\d|TABLET_MISSING
  min_count: 3
  meaning: A BE does not have the tablet that it is asked for.
  advice: >-
    It may have just been moved or dropped: try again. If it stays, check whether a disk of that BE is offline
    (DORIS_DISK), or this FE is behind (DORIS_FE_LAG). {REPLICAS}. If they are all healthy and only a query with joins
    sometimes fails, its plan may send the scan to a BE without a replica, as in 0.14 and 0.15: try `SET
    disable_colocate_plan = true`.
  examples:
  - 'errCode = 2, detailMessage = failed to get tablet: 22'
- id: doris.exec_version
  contains: [be_exec_version, Invalid method name]
  pattern: Received be_exec_version is not|Wrong be_exec_version|Invalid method name
  meaning: FEs and BEs are of releases that do not fit.
  advice: >-
    `bdops doris status` shows the releases. All BEs are upgraded first, then the FEs. A connector must fit the release
    too.
# Thrown by the FE that got the statement, with its own address (StmtExecutor, at `isProxy`).
- id: doris.forwarded_master_fe
  contains: [has been forwarded to master FE, Master FE is not ready]
  meaning: An FE has passed a statement on to one that is not the master, or not yet.
  advice: >-
    During an election or a start this is normal. Check whether `bdops doris status` shows another master than the error
    names. If the error stays, the FE that your client asked is mistaken: restart that one, after `bdops doris
    can-stop`. Otherwise, look for pauses in the fe.gc.log of the FE in the error, which may have stalled.
  source: https://github.com/apache/doris/issues/67297
  examples:
  - The statement has been forwarded to master FE(fe1) and failed to execute because Master FE is not ready
- id: doris.failed_get_master_client
  contains: [Failed to get master client, Node catalog is not ready, orward to master FE]
  pattern: Failed to get master client|Node catalog is not ready|orward to master FE[^\n]{0,80}failed
  meaning: The FE that was queried has no master, or is behind it.
  advice: >-
    `bdops doris status` shows whether there is a master. If so, try its `rpc_port` (9020) from that FE, and look for
    pauses in its fe.gc.log. During an election or a start this is normal.
- id: doris.failed_registered_fe
  contains: [BE failed registered to FE, Failed to register BE to FE]
  meaning: The start script of a container cannot add its BE to the cluster.
  advice: >-
    Check whether the FE answers (`bdops doris status`). Check whether root was given a password after the first start.
    The script may log in without one at each start. Give it the password, or skip that step if `SHOW BACKENDS` lists
    the BE. Do not empty the BE's data.
  examples:
  - '[Warn] [Entrypoint]: BE failed registered to FE!'
- id: doris.using_password
  contains: ['using password: NO']
  pattern: '^(?![^\n]*(?:connect to jdbc|JDBC executor|JdbcClient|Jdbc\w*Executor|datasource))[^\n]*?Access denied for [^\n]*using password: NO'
  meaning: A client logs in without a password, and Doris rejects the login.
  advice: >-
    If that user was recently given a password, give it to all that log in from the address in the line: also a health
    check, or the start script of a container. Otherwise, `SHOW ALL GRANTS` shows whether there is such a user for that
    host.
  examples:
  - 'ERROR 1045 (28000): Access denied for user ''default_cluster:root@192.0.2.1'' (using password: NO)'
- id: doris.jdbc_executor_sql_error
  contains: [JDBC executor sql has error]
  pattern: JDBC executor sql has error[^\n]{0,300}?(?:denied to user \S+ for routine|FUNCTION \S+ does not exist)
  meaning: Doris has passed a function on to the database behind a JDBC catalog, which lacks it or refuses it.
  advice: >-
    If it is one of Doris's own, such as `days_add`, no GRANT helps. Write the value as a constant, or turn the pushdown
    off: `enable_func_pushdown` in fe.conf, or in newer releases the variable `enable_ext_func_pred_pushdown`. Doris
    then reads more rows from that database.
- id: doris.need_least_one
  contains: [you need (at least one of), command denied to user, ' to database ']
  pattern: 'you need \(at least one of\)|command denied to user|detailMessage = Access denied for user \S+ to database '
  meaning: A user lacks a privilege.
  advice: >-
    The line names it. Compare that with `SHOW GRANTS FOR user`, with the catalog and the host. After `JDBC executor`,
    it is the user in the catalog's own database.
  examples:
  - 'ERROR 1044 (42000): errCode = 2, detailMessage = Access denied for user ''ana''@''%'' to database ''shop'''
- id: doris.doris_does_not_let_root
  contains: [Access denied for]
  pattern: '^(?![^\n]*(?:connect to jdbc|JDBC executor|JdbcClient|Jdbc\w*Executor|datasource))[^\n]*?Access denied for user ''(?:default_cluster:)?root[''@][^\n]*using password: YES'
  meaning: Doris rejects the login of root.
  advice: >-
    If the password was changed only in a client's or an installer's file, try the old one. In a new cluster root has no
    password. `SHOW ALL GRANTS` shows its hosts. If the password is lost, run `bdops doris can-stop`, restart an FE with
    `skip_localhost_auth_check = true` in fe.conf, log in from 127.0.0.1, and `SET PASSWORD`. Then set it to false and
    restart: until then anybody on that host gets in.
  examples:
  - 'ERROR 1045 (28000): Access denied for user ''root@127.0.0.1'' (using password: YES)'
- id: doris.default_cluster
  contains: ['default_cluster:default_cluster@']
  meaning: A load's login has lost the name of its user.
  advice: >-
    An old FE spoils the login in its redirect to a BE. The password need not be wrong. Send the load to a BE's
    `webserver_port` (8040), or upgrade.
# The database behind a JDBC catalog says the same.
- id: doris.doris_does_not_let_user
  contains: [Access denied for]
  pattern: ^(?![^\n]*(?:connect to jdbc|JDBC executor|JdbcClient|Jdbc\w*Executor|datasource))[^\n]*?Access denied for (?!default_cluster:default_cluster@)(?:user|\S+@)
  meaning: Doris rejects the login of a user.
  advice: >-
    A user is a name and a host: `SHOW ALL GRANTS` shows which there are, and the most exact host counts. Behind a proxy
    Doris sees the proxy's address. Too many wrong passwords may lock an account. Most often the password is wrong.
    `ALTER USER name ACCOUNT_UNLOCK` ends a lock.
  examples:
  - 'Access denied for user ''ana@192.0.2.1'' (using password: YES)'
- id: doris.plugin_mysql_native_password_cannot_loaded
  contains: [plugin 'mysql_native_password' cannot be loaded]
  meaning: A client of MySQL 9 lacks the way to log in that Doris asks for.
  advice: Use a client of MySQL 8 or MariaDB, or install that plugin of the client. Nothing is wrong with Doris.
- id: doris.plugin_mysql_clear_password_cannot_loaded
  contains: [plugin 'mysql_clear_password' cannot be loaded, mysql_clear_password must be enabled]
  meaning: Doris asks for the password in clear, as for LDAP, and the client does not allow that.
  advice: >-
    Start `mysql` with `--enable-cleartext-plugin`; other clients have an option like it. Without TLS the password then
    crosses the network in clear.
  examples:
  - 'ERROR 2059 (HY000): Authentication plugin ''mysql_clear_password'' cannot be loaded: plugin not enabled'
- id: doris.ssl_connection_error_protocol_version
  contains: ['SSL connection error: protocol version mismatch', 'SSL connection error:protocol version mismatch']
  meaning: A client and the FE do not agree on a version of TLS.
  advice: >-
    Use a newer client or driver. Or turn TLS off, in the client or with `enable_ssl` in fe.conf: the data then cross
    the network in clear.
  examples:
  - 'ERROR 2026 (HY000): SSL connection error: protocol version mismatch'
- id: doris.switch_ssl_mode
  contains: [switch to ssl mode]
  pattern: (\(\S+\|\d+\)) \S+ switch to ssl mode[^\n]*\n[^\n]*?\1 \S+ connect processor exception
  meaning: A client's login broke off as it switched to TLS.
  advice: >-
    If other clients get in, try another version of this one's driver, or a newer Doris. As a test, turn TLS off in that
    client (`useSSL=false` for JDBC): the data then cross the network in clear.
- id: doris.client_plugin_auth_required
  contains: [CLIENT_PLUGIN_AUTH is required]
  meaning: MySQL's driver needs a kind of login that this server does not offer.
  advice: >-
    Early releases of Doris lack it. Take Connector/J 5.1, or upgrade Doris. A proxy between them can cause it too.
- id: doris.unsupported_command_com_stmt_prepare
  contains: [Unsupported command(COM_STMT_PREPARE]
  meaning: A client prepares statements at the server, which this FE does not do.
  advice: >-
    Turn that off in the driver: `useServerPrepStmts=false` for JDBC, `interpolateParams=true` for Go. For Tableau,
    Doris's manual advises MySQL's driver 5.1.
  examples:
  - Unsupported command(COM_STMT_PREPARE)
- id: doris.utf8mb3_not_supported
  contains: ['''utf8mb3'' is not supported by']
  meaning: The MySQL driver of Power BI does not know a character set that Doris names.
  advice: Upgrade the driver to 8.0.32.
  examples:
  - Character set 'utf8mb3' is not supported by .Net Framework.
- id: doris.given_key_not_present_dictionary
  contains: [given key was not present in the dictionary]
  pattern: data from the provider[^\n]{0,20}given key was not present
  meaning: Power BI misses a collation that this release of Doris does not list.
  advice: If `SHOW COLLATION` lacks the id 33, upgrade Doris to 2.1.5 or newer.
  examples:
  - 'An error happened while reading data from the provider: ''The given key was not present in the dictionary.'''
- id: doris.reading_authorization_packet
  contains: [reading authorization packet]
  meaning: A client was greeted, and then got no answer to its login.
  advice: >-
    fe.log or fe.warn.log has the reason, at that time. Log in without a database: if that works, the name in the URL is
    at fault, such as a `catalog.database` that a tool has put there. Otherwise, try without TLS from the FE's own host,
    past any proxy, and check whether the FE has as many connections as it allows.
- id: doris.reading_initial_communication_packet
  contains: [reading initial communication packet]
  meaning: A client got no greeting from the port that it called.
  advice: >-
    If it is the FE's `query_port` (9030), and not 8030 or 9020, behind a proxy, try the FE itself. The FE opens that
    port only when it has a master: read fe.log. It may also run on another Java than it was built for.
- id: doris.err_lost_connection_my_sql
  contains: ['Err: Lost connection to MySQL', 'Err: MySQL server has gone']
  meaning: Doris has lost its own connection to another database.
  advice: >-
    If it fails after the same time on each try, raise `external_table_connect_timeout_sec` in be.conf. Otherwise, check
    that database's log and `net_write_timeout`.
- id: doris.file_not_found_tmp
  contains: ['FileNotFoundException: /tmp/.']
  pattern: 'FileNotFoundException: /tmp/\.\S+/\S+@'
  meaning: The broker cannot write the keytab that it was given.
  advice: >-
    It names the file after the principal, and fails on a `/` in that (issue 6405). Put the keytab on each broker's host
    and use `kerberos_keytab` in place of `kerberos_keytab_content`, or upgrade the broker.
- id: doris.lost_connection_my_sql_server
  contains:
  - Lost connection to MySQL server
  - MySQL server has gone away
  - Communications link failure
  - Can't connect to MySQL server
  - No operations allowed after
  - Lost connection to server at '
  - Lost connection to server during query
  - Server has gone away
  - Can't connect to server on
  meaning: A client has lost its connection to an FE, or got none.
  advice: >-
    If it fails at once, the FE opens `query_port` (9030) only when it has a master: read fe.log. If it fails after an
    idle period, `wait_timeout` or a proxy closed it. If it fails during a query, check whether the FE restarted
    (DORIS_RESTARTED), and `query_timeout`; a proxy must wait longer than that (`proxy_timeout` of nginx). In a JDBC
    catalog it is the other database. If the FE runs, and still no connection is made, see the firewall, and whether its
    container or service publishes that port.
  source: https://github.com/apache/doris/issues/10752
  examples:
  - 'java.sql.SQLException: No operations allowed after statement closed.'
- id: doris.fragment_mgr_cancel_worker_going
  contains: [FragmentMgr cancel worker going to cancel]
  meaning: A BE has cancelled a query or a load whose time was up.
  advice: >-
    Its client may be told only `cancelled`. For a query raise `query_timeout`. For a load raise its `timeout`, or load
    less at once. If a stream load ends at the same time regardless of its header, old releases pass over that: raise
    `stream_load_default_timeout_second` on the FEs.
  examples:
  - I1114 12:41:32.4 83 fragment_mgr.cpp:516] FragmentMgr cancel worker going to cancel fragment b2-78

maintenance:
- id: doris.report_queue_size_exceeds_limit
  contains: [the report queue size exceeds the limit]
  meaning: The master cannot keep up with the reports of the BEs.
  advice: >-
    Usual are too many tablets (DORIS_TABLET_COUNTS), pauses (fe.gc.log), or a lock that is held: `jstack` of the master
    shows where its report thread waits. A larger `report_queue_size` only takes more heap.
  examples:
  - 'WARN the report queue size exceeds the limit: 100. current: 101'
- id: doris.out_date_report_version
  contains: [out of date report version]
  min_count: 20
  meaning: The master throws reports of a BE away, as they are older than that BE's last task.
  advice: >-
    Now and then that is normal. If it is each report of one BE, the master does not learn of its lost or stale
    replicas. Usual are reports that wait too long (DORIS_BE_DOWN, DORIS_TABLET_COUNTS) and loads without a pause.
# Each load leaves one such line, days later.
- id: doris.expired_remove_transaction
  contains: ['is expired, remove it from transaction']
  min_count: 10000
  meaning: The master removes very many old transactions.
  advice: >-
    Spread over hours, that is normal. If they come all at once, the FE may stall until it is through: check whether the
    lines still come before you restart it. After an upgrade from 0.11, all old transactions expire at one time, when
    `label_keep_max_second` has passed.
- id: doris.failed_report
  contains: [failed to report, ail to report to master, finish report]
  pattern: failed to report (?:TABLET|DISK|TASK)|[Ff]ail to report to master|finish report \w+ failed
  min_count: 5
  meaning: A BE cannot report to the master.
  advice: Try the master's `rpc_port` (9020) from that BE. If it answers, its fe.log and fe.gc.log say why it is slow.
- id: doris.unable_find_dest_path
  contains: [unable to find dest path]
  min_count: 5
  meaning: The scheduler finds no place for a replica.
  advice: >-
    It needs a host without a replica of that tablet, with the table's tag and storage medium, and a disk with free
    space. `bdops doris status` shows the BEs. {REPLICAS}. With 3 replicas on 3 hosts, no host is left for a repair or a
    decommission. Start the BE that is down, or add one. `CANCEL DECOMMISSION BACKEND` keeps one that was to leave.
- id: doris.unable_find_source_replica
  contains: [unable to find source replica, unable to find copy source replica]
  min_count: 3
  meaning: The scheduler finds no intact replica to copy from.
  advice: Start any BE that is down (DORIS_BE_DOWN). {NONE_DOWN}.
- id: doris.failed_clone_tablet
  contains: [failed to clone tablet, clone failed, failed to make snapshot, failed to download snapshot]
  min_count: 3
  meaning: A replica could not be copied from one BE to another.
  advice: >-
    Doris tries again. If it is always one tablet, look for its id in be.WARNING of both BEs. Otherwise, try
    `webserver_port` (8040) and `be_port` (9060) between them, and see the free space on the target. A very large tablet
    may run out of time. Backups and restores use snapshots too: see DORIS_JOBS.
- id: doris.clone_replica_version_stale
  contains: [clone replica's version is stale]
  min_count: 3
  meaning: The copy of a replica lacks loads that were visible before it began.
  advice: >-
    Doris tries again. If it is always one tablet, its source may lack them too: compare `Version` and
    `LstFailedVersion` of its replicas, and read be.WARNING of source and target. Stop none of their BEs. Pause the
    table's loads, and `ADMIN REPAIR TABLE name` puts it first.
  examples:
  - 'the clone replica''s version is stale. 8, task visible version: 14'
- id: doris.because_timeout
  contains: ['. because: timeout']
  pattern: 'remove the tablet \d+\. because: timeout'
  min_count: 3
  meaning: The copy of a replica did not end in time.
  advice: >-
    Look for the tablet's id in be.INFO of the target. Check whether the copy begins. If not, try `be_port` (9060) and
    `webserver_port` (8040) of the source from there. If it is slow, see the tablet's size, `max_download_speed_kbps` in
    be.conf and `max_clone_task_timeout_sec` of the FE.
  examples:
  - "INFO (tablet scheduler|62) [TabletScheduler.removeTabletCtx():1425] remove the tablet 7. because: timeout\nINFO (tablet scheduler|62) [TabletScheduler.removeTabletCtx():1425] remove the tablet 7. because: timeout\nINFO (tablet scheduler|62) [TabletScheduler.removeTabletCtx():1425] remove the tablet 7. because: timeout"
- id: doris.tablet_already_specified
  contains: [tablet is already on specified]
  min_count: 3
  meaning: A BE was told to move a tablet to the disk or medium where it is already.
  advice: >-
    That does no harm, and frees no space. If it comes again and again, the master's picture of that BE is not right:
    check whether its reports arrive (DORIS_BE_DOWN), and compare the media in `SHOW PROC '/backends/ID'` with its
    `storage_root_path`. If both are right, look in the release notes of newer versions. For a disk that fills, see
    DORIS_DISK.
  examples:
  - 'WARN (pool-1|8) finish task reports bad. TFinishTaskRequest(backend:TBackend(host:192.0.2.1, be_port:9060, http_port:8040), task_type:STORAGE_MEDIUM_MIGRATE, error_msgs:[tablet is already on specified path: /ssd2])'
- id: doris.available_storage_medium_type_count_less
  contains: [available storage medium type count is less than 1]
  min_count: 3
  meaning: A tablet is to move to a storage medium that its BE does not have.
  advice: >-
    Compare `storage_medium` and the cooldown time of its partition (`SHOW PARTITIONS`) with `storage_root_path` in
    be.conf. A disk counts as HDD unless it is marked there, as by `medium:SSD`.
  examples:
  - WARN (pool-1|8) finish task reports bad. TFinishTaskRequest(backend:TBackend(host:192.0.2.1, be_port:9060, http_port:8040), task_type:STORAGE_MEDIUM_MIGRATE, error_msgs:[available storage medium type count is less than 1])
- id: doris.reach_capacity_limit_path
  contains: [reach the capacity limit of path]
  min_count: 3
  meaning: A tablet cannot move to another disk of its BE, as that is too full.
  advice: >-
    The line names the disk and the tablet's size. Free disk space there (DORIS_DISK), or add a disk of that medium.
  examples:
  - WARN (pool-1|8) finish task reports bad. TFinishTaskRequest(backend:TBackend(host:192.0.2.1, be_port:9060, http_port:8040), task_type:STORAGE_MEDIUM_MIGRATE, error_msgs:[reach the capacity limit of path /ssd1, tablet_size=9])
- id: doris.task_type_storage_medium_migrate
  contains: ['task_type:STORAGE_MEDIUM_MIGRATE', failed to migrate storage medium]
  pattern: reports bad[^\n]*task_type:STORAGE_MEDIUM_MIGRATE|failed to migrate storage medium
  min_count: 3
  meaning: A tablet could not be moved between the disks of a BE.
  advice: >-
    Doris tries again. If it is always one tablet, look for its id in be.WARNING of that BE. A move waits for the
    tablet's open loads: pause those of its table for a while. A very large tablet may run out of time.
- id: doris.watermark_txn
  contains: [watermark txn, There exists PRECOMMITTED transaction related to table]
  pattern: wait txn before (?:pre |post )?watermark txn|There exists PRECOMMITTED transaction related to table
  min_count: 100
  meaning: A replica cannot be dropped or moved while earlier loads are open.
  advice: >-
    For minutes that is normal. If a decommission is stalled, `SHOW PROC '/transactions/DBID/running'` has the oldest
    load: ask its owner to end it. PRECOMMITTED ones are mostly left by a Flink job.
- id: doris.row_num_does_not_match_between
  contains: [row_num does not match between cumulative input and output]
  meaning: A compaction came out with a wrong number of rows, and was given up.
  advice: >-
    The tablet keeps its rows, but its versions pile up (DORIS_COMPACTION). Old releases leave the files of each try
    behind, which fills the disk (DORIS_DISK): delete none by hand. If it fails on every replica, that is a bug in
    Doris: upgrade. If only one replica is affected, proceed as follows. {BAD_REPLICA}.
  source: https://github.com/apache/doris/issues/4963
  examples:
  - row_num does not match between cumulative input and output! input_row_num=4, output_row_num=0
- id: doris.fail_do
  contains: [fail to do, failed to do]
  pattern: fail(?:ed)? to do (?:base |cumulative |full )?compaction(?![^\n]*(?:-(?:808|2000|2008|2010|216)\b|NO_SUITABLE))
  min_count: 3
  meaning: A compaction fails again and again.
  advice: >-
    The line has the tablet and the reason. Its versions pile up until loads fail (DORIS_COMPACTION). A full disk, or
    too little memory, does not make a replica bad. If all replicas fail, mark none, pause the loads, and see the
    release notes of newer versions. If only one replica is affected, proceed as follows. {BAD_REPLICA}.
  source: https://github.com/apache/doris/issues/58523
  examples:
  - "W20251128 15:19:49.4 3 tablet.cpp:1858] failed to do cumulative compaction, tablet=7 : [INVALID_ARGUMENT]\nW20251128 15:19:49.4 3 tablet.cpp:1858] failed to do cumulative compaction, tablet=7 : [INVALID_ARGUMENT]\nW20251128 15:19:49.4 3 tablet.cpp:1858] failed to do cumulative compaction, tablet=7 : [INVALID_ARGUMENT]"
- id: doris.failed_do_single_replica_compaction
  contains: [failed to do single replica compaction]
  pattern: failed to do single replica compaction(?![^\n]*(?:no matched version|CANCELLED))
  min_count: 3
  meaning: A replica fails again and again to fetch what another has compacted.
  advice: >-
    Its versions pile up until loads fail (DORIS_COMPACTION). `SHOW TABLET id` names the table: turn its
    `enable_single_replica_compaction` off, and each replica compacts by itself.
  examples:
  - "W1130 12:14:24.8 39 tablet.cpp:1812] failed to do single replica compaction. res=[INTERNAL_ERROR]failed to get peer\nW1130 12:14:24.8 39 tablet.cpp:1812] failed to do single replica compaction. res=[INTERNAL_ERROR]failed to get peer\nW1130 12:14:24.8 39 tablet.cpp:1812] failed to do single replica compaction. res=[INTERNAL_ERROR]failed to get peer"
- id: doris.fails_again_replay_group
  contains: [failed to replay wal]
  min_count: 3
  meaning: A BE fails again and again to replay a group commit.
  advice: The line has the reason. The BE tries again automatically, also with all clients stopped. {WAL_STAYS}.
- id: doris.lock_held
  contains: [lock is held at, Failed to try, Deadlocks detected]
  pattern: lock is held at|Failed to try [^\n]{0,80}lock|Deadlocks detected
  min_count: 3
  meaning: The FE stalled, or a lock of it is held for long.
  advice: >-
    Take `jstack PID` twice, and look for the thread that holds it in both. fe.gc.log shows pauses. A deadlock ends only
    with a restart: run `bdops doris can-stop` first.
- id: doris.fe_passed_over_entry_journal
  contains: [INCONSISTENT META]
  min_count: 3
  meaning: The FE has passed over an entry of its journal, as what it changes is not there.
  advice: >-
    That may follow a drop, and the FE continues. If it answers otherwise than the master for that table, it needs new
    metadata. Run `bdops doris can-stop` first: the master may need its vote. {REJOIN_FE}.
  examples:
  - "2024-09-11 20:04:00,001 WARN (replayer|105) [INCONSISTENT META] replay failed\norg.apache.doris.common.MetaNotFoundException: unknown table\n\tat org.apache.doris.persist.EditLog.loadJournal(EditLog.java:717)"
- id: doris.begin_loading_tablet_meta
  contains: [begin loading tablet from meta]
  resolved_by: load tablet from meta finished
  meaning: The BE has begun to load its tablets, and the log does not show the end of that.
  advice: >-
    If its process is running, wait: it opens its ports only afterwards, and a restart begins again. With very many
    tablets that takes minutes, so give a liveness probe the time. If it is gone, read be.out and `dmesg -T`.
  examples:
  - I0107 20:26:00.8 35 data_dir.cpp:675] begin loading tablet from meta
- id: doris.load_tablet_meta_finished
  contains: [load tablet from meta finished]
  pattern: 'load tablet from meta finished, loaded tablet: \d{6}'
  meaning: A disk of the BE has 100,000 tablets or more, which makes its start slow.
  advice: >-
    The BE counts as dead until it has loaded all: allow for that in each restart. Give new partitions fewer buckets,
    drop old ones, or add disks and BEs.
  examples:
  - "I0107 20:26:00.8 35 data_dir.cpp:675] begin loading tablet from meta\nI0107 20:40:53.2 35 data_dir.cpp:714] load tablet from meta finished, loaded tablet: 225803, error tablet: 0"
- id: doris.unknown_node_id
  contains: ['unknown node id, id=']
  meaning: A load was to write to a replica on a BE that it was not told of.
  advice: >-
    The id is that of a BE: look for it in `SHOW BACKENDS`. If it is gone, it was decommissioned or dropped, and a
    tablet still lists a replica there. `bdops doris tablets --problems` shows whether Doris still clears those: load
    again afterwards. If it lasts, it is a bug in the FE, as in old releases. If the BE is listed, check whether it is
    alive.
  examples:
  - '{"Status": "Fail", "Message": "unknown node id, id=10009"}'

harmless:
- id: doris.status_success
  contains: ['"Status": "Success"', '"NumberFilteredRows": 0']
  pattern: '^ +"Status": "Success",(?:\n[^\n]*){1,5}?"NumberFilteredRows": 0'
  meaning: A stream load has succeeded.
  advice: >-
    Check whether its rows are missing. With `TwoPhaseCommit` true they show only after its client commits: see `SHOW
    TRANSACTION WHERE id = N`. `NumberUnselectedRows` were left out by its `where`. A value of the wrong type can become
    NULL, unless `strict_mode` is on. In a UNIQUE or AGGREGATE table, rows with the same key become one.
- id: doris.write_mysql_packet_failed
  contains: [Write mysql packet failed]
  meaning: The FE could not send a result, as the connection to its client is broken.
  advice: >-
    The client left, or read too slowly. Releases from before June 2024 keep that connection, and the client may hang
    when it closes it (pull 36559). Find it in `SHOW PROCESSLIST` of this FE, and end it with `KILL CONNECTION id`.
- id: doris.connect_processor
  contains: [connect processor exception because]
  pattern: connect processor exception because{THROWN}(?:Connection reset|Broken pipe)
  meaning: A client left before it had logged in.
  advice: >-
    At even intervals it is the health check of a load balancer. That does no harm unless sockets pile up. If a real
    client fails, look at its timeout and its settings of TLS.
  examples:
  - "WARN (mysql-nio-pool-3|301) [AcceptListener.lambda$handleEvent$1():111] connect processor exception because\njava.io.IOException: Connection reset by peer"
- id: doris.could_not_find_tablet_id
  contains: [could not find tablet id]
  pattern: could not find tablet id[^\n]*skip th
  meaning: A BE passes over old records of tablets that it no longer has.
  advice: >-
    No harm where those tablets were dropped or moved: very many only slow its start. `bdops doris tablets --problems`
    shows whether any is missed. A BE writes this at its start. If it was not restarted on purpose, read be.out and
    `dmesg -T`.
- id: doris.kill_wait_timeout_connection
  contains: [kill wait timeout connection]
  meaning: The FE has closed a connection that was idle.
  advice: >-
    No harm to Doris. If clients fail after a rest, let their pool renew its connections sooner than `wait_timeout`.
  examples:
  - '2025-01-01 10:00:00,000 WARN (main|1) [Env.run():100] kill wait timeout connection, remote: 192.0.2.1:53112, wait timeout: 28800'
- id: doris.close_previously_opened_bdb_database_ignore
  contains: [close previously opened bdb database. ignore it]
  meaning: The FE could not close a handle of its journal, and opens a new one.
  advice: That does no harm. If the FE fails, the cause is in another line.
  examples:
  - 2024-12-07 09:32:37,370 ERROR (main|1) get exception when try to close previously opened bdb database. ignore it
- id: doris.no_matched_version_fetch
  contains: [no matched version to fetch, 'need to fetch, no matched version']
  meaning: A replica found no compaction of another to fetch.
  advice: >-
    Its table has `enable_single_replica_compaction`, and the other replica has merged nothing new yet. That does no
    harm unless versions pile up (DORIS_COMPACTION). Then turn that property off.
- id: doris.memory_tracker_summary
  contains: ['Memory Tracker Summary:']
  meaning: A BE shows what has its memory.
  advice: >-
    It does so at intervals too. If `process memory used` is near its limit, the largest `Used` shows who has it. If
    `sum of all trackers` is far below what the process uses, no query, load or cache has the rest, which points to a
    leak. A restart frees it (run `bdops doris can-stop`). Take a heap profile first, and look for a newer release.
- id: doris.base_compaction_res_808
  contains: [base compaction. res=-808]
  meaning: A tablet had nothing to compact.
  advice: No versions were fit for a merge, and old releases log that as a warning. It does no harm.
  source: https://github.com/apache/doris/issues/4963
  examples:
  - failed to init base compaction. res=-808, table=7.1.4-3

# Where the threads of a BE wait, in the output of `pstack`.
thread_waits:
- id: doris.buffer_control_block_add_batch
  contains: ['BufferControlBlock::add_batch']
  meaning: Threads hold results that the FE does not fetch.
  advice: >-
    If they remain in a second dump and `SHOW PROCESSLIST` has no such queries, their queries are gone, and they wait
    for ever. Once they fill `fragment_pool_thread_num_max` (512), the BE runs no query, though it is alive. Run `bdops
    doris can-stop`, and restart it. This is a bug of old releases (issue 16203).
- id: doris.wait_start
  contains: [wait_for_start]
  meaning: Parts of queries wait for the FE's signal to start.
  advice: >-
    If they stay in a second dump, the signal will not come, as after a restart of that FE under load. Many of them
    leave the BE no thread for queries. Run `bdops doris can-stop`, and restart it. This is a bug of 1.1 (issue 12412).

generic:
- id: doris.block_cpp
  contains: [' column_', ' block.cpp:']
  pattern: '(?m)^F\d{4,8} [\d:.]+ +\d+ (?:column_(?:vector|string|nullable|decimal|array|const)|block)\.(?:cpp|h):\d+\] '
  meaning: The BE exited on a bug in its vectorized engine, in a query or a load.
  advice: >-
    Find the statement of that second in fe.audit.log, and have its owner hold it back: it can crash other BEs too. If
    it reads an external table, as by ODBC, in 1.1, try it after `SET enable_vectorized_engine = false`. Start the BE.
    {NEWER}.
- id: doris.stream_load_got_error_http
  contains: ['Unable to flush data to doris: unknown result status']
  meaning: A stream load got an error of HTTP, and no answer of Doris.
  advice: >-
    The line above has its code. For 500, read fe.log at that time: old FEs take a body without a `Content-Type` for a
    form, and fail on a `%` in it. For 401, check the user. Send the same with `curl -v`, also straight to a BE.
- id: doris.clone_two_dimensional_greedy_rebalance_algo
  contains: [clone.TwoDimensionalGreedyRebalanceAlgo, clone.PartitionRebalancer]
  pattern: '{OWN_FAULT}{THROWN_IN}clone\.(?:TwoDimensionalGreedy|PartitionRebalancer)'
  meaning: The master's balance by partitions ran into an internal error.
  advice: >-
    If it comes at each round, repairs may stall too: drop no BE meanwhile. `disable_balance` keeps the master out of
    that code, until `tablet_rebalancer_type` in fe.conf is `BeLoad` again, which takes a restart. {NEWER}.
  examples:
  - "java.lang.IllegalStateException: fromBe has no replica in the map, can't move\n\tat org.apache.doris.clone.TwoDimensionalGreedyRebalanceAlgo.moveOneReplica(Algo.java:322)"
# The exceptions are marks, so that their lines are kept for this message and the next two.
- id: doris.doris_clone
  contains:
  - org.apache.doris.clone.
  - NullPointerException
  - IllegalStateException
  - ConcurrentModificationException
  - IndexOutOfBoundsException
  pattern: '{OWN_FAULT}{THROWN_IN}clone\.'
  meaning: The master's scheduler of tablets ran into an internal error.
  advice: >-
    If it comes at each round, repairs, moves and decommissions may stall: drop no BE meanwhile. A restart of the master
    may end it: copy `meta_dir`, and run `bdops doris can-stop` first. {NEWER}.
  examples:
  - "2021-03-02 11:07:50,050 ERROR (worker|32) [Daemon.run():118] daemon thread got exception. name: worker\njava.lang.IllegalStateException: 10023\n\tat org.apache.doris.clone.TabletSchedCtx.run(Some.java:700)"
- id: doris.detail_message_cannot_invoke
  contains: [detailMessage = Cannot invoke "]
  meaning: The FE ran into an internal error on a statement.
  advice: Try the statement with its optional parts written out, such as the database. fe.log has the trace. {NEWER}.
- id: doris.doris_transaction
  contains: [org.apache.doris.transaction.]
  pattern: '{OWN_FAULT}{THROWN_IN}transaction\.'
  meaning: The master ran into an internal error with the transaction of a load.
  advice: >-
    `SHOW TRANSACTION WHERE label = 'name'` shows whether its rows are in: do not load them again before you know. If
    its table or partition was dropped or changed meanwhile, keep such changes and loads apart. {NEWER}.
  examples:
  - "java.lang.NullPointerException\n\tat org.apache.doris.transaction.TransactionState.replay(T.java:7)"
- id: doris.doris_alter
  contains: [org.apache.doris.alter., org.apache.doris.backup.]
  pattern: '{OWN_FAULT}{THROWN_IN}(?:alter|backup)\.'
  meaning: The master ran into an internal error in a change of a table, a backup or a restore.
  advice: >-
    If it comes at each round, that job never ends, and may hold up others (DORIS_JOBS): cancel it. A restore that is no
    longer PENDING may then leave the table that it overwrites damaged. {NEWER}.
  examples:
  - "2021-03-02 11:07:50,050 ERROR (worker|32) [Daemon.run():118] daemon thread got exception. name: worker\njava.lang.IllegalStateException: 10023\n\tat org.apache.doris.alter.RollupJobV2.run(Some.java:700)"
- id: doris.daemon_thread_got_name_dynamic_partition
  contains: ['daemon thread got exception. name: DynamicPartitionScheduler']
  meaning: A round of the master's dynamic partitions broke off.
  advice: >-
    Other tables may get no new partitions meanwhile. `SHOW DYNAMIC PARTITION TABLES` has the last run of each. If the
    error is about a date, look for a huge `dynamic_partition.start`. A nearer start drops older partitions: -2147483648
    keeps them all.
- id: doris.daemon_thread_got
  contains: [daemon thread got exception]
  pattern: daemon thread got exception[^\n]*\n{OWN_FAULT}(?!{THROWN_IN}(?:clone|transaction|alter|backup)\.)
  meaning: A round of the FE's background work broke off, by an internal error.
  advice: >-
    The stack names the work. Once does no harm. If it comes at each round, that work is not done: look for the table or
    job that the lines before name, and pause or cancel its work. {NEWER}.
  examples:
  - "2021-03-02 11:07:50,050 ERROR (worker|32) [Daemon.run():118] daemon thread got exception. name: worker\njava.lang.IllegalStateException: 10023"
# The others of these numbers say that a query does without the index.
- id: doris.lucene_error
  contains: [E-60, CLuceneError]
  pattern: E-60(?:0[0236]|1[0-2])\b|CLuceneError
  meaning: An inverted index cannot be read or written.
  advice: >-
    If the query works with `SET enable_inverted_index_query = false`, drop the index, and make and `BUILD` it again.
    Otherwise, look for the tablet in be.WARNING of that BE.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = [E-6002]odd'
- id: doris.meta_service_failed
  contains: [from meta service failed]
  meaning: The FE gets no answer from the meta service.
  advice: >-
    That is of a cluster with shared storage. Try `meta_service_endpoint` from the FE. If it answers, read its log, and
    `status` in `fdbcli`.
- id: doris.could_not_make_snapshot_tablet
  contains: [make_snapshot failed]
  meaning: A BE could not make the snapshot of a tablet.
  advice: >-
    Exports, backups and clones each begin with one. be.WARNING has the tablet and the reason. If it fails for every
    table, look at the free space on the disks, and for a fix in a newer release.
- id: doris.version_revert_occurred
  contains: [version revert occurred]
  meaning: A schema change met versions that its new tablet has already.
  advice: >-
    That can be harmless while loads run. If queries or compactions of that tablet have failed since, a compaction may
    have left versions that overlap, by a bug in Doris: compare its replicas, keep the source of its rows, and upgrade.
- id: doris.cannot_use_store_lists_tablets
  contains: ['-300']
  pattern: '{CODE}300[3-6]\b'
  meaning: A BE cannot use the store that lists its tablets.
  advice: >-
    Look at the free space and at `dmesg -T` for that disk. `meta/LOG` below its path has RocksDB's own error.
    `Corruption` means that the store is damaged, and a restart does not fix it. Copy `meta`. Replace that data
    directory only when `bdops doris tablets --problems` shows none unrecoverable while this BE is stopped.
- id: doris.tablet_writer_write_failed
  contains:
  - tablet writer write failed
  - failed to open tablet writer
  - add batch req success but status
  - close wait failed
  - NodeChannel
  pattern: tablet writer write failed|failed to open tablet writer|add batch req success but status|close wait failed|NodeChannel[^\n]{0,200}(?:fail|err)
  min_count: 2
  meaning: A BE could not write the rows of a load.
  advice: >-
    If the line names no BE, `SHOW TABLET id` leads to the tablet's BEs. The BE's be.WARNING has the first error, by the
    load's id or the tablet's: the others only follow from it. If it has no such line, check whether it restarted
    (DORIS_RESTARTED). If it says `err=false`, a bug has lost the code. In one report that was -238, too many segments:
    try smaller loads.
  examples:
  - tablet writer write failed, tablet_id=2, txn_id=3, err=-9
- id: doris.already_stopped_skip_waiting_close
  contains: ['already stopped, skip waiting for close', 'already stopped, can''t add']
  is_wrapper: true
  meaning: A load had been stopped already, by an error that this line does not report.
  advice: >-
    Look for its label in be.INFO of the BE that took it, and then for the load's id: the first error there is the
    cause, and may name another BE. If it failed only once, send it again, with the same label. Otherwise, see `bdops
    doris tablets --problems`.
  examples:
  - "    \"Status\": \"Fail\",\n    \"Message\": \"already stopped, can't add_row. cancelled/eos: : 1/0\","
# Without those of a healthy BE: nothing to compact, a lock that is taken, a key or task that is not or already there.
- id: doris.storage_error
  contains: ['[E-']
  pattern: \[E-(?!(?:216|808|2000|2008|2010|3002|3115|3120|3121|600[145789]|700[012]|908|911|228|229)\])\d{3,4}\]
  min_count: 2
  meaning: The storage of a BE has an error.
  advice: >-
    Look for the tablet's id in be.WARNING of the BE that the line names: the first error there is the cause.
    {REPLICAS}. If one replica alone fails, it is that BE or its disk. If all do, it is the statement, the data or the
    release.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = (be1)[CANCELLED][E-3110]odd'
# Without the same harmless ones, and a version that is there already.
- id: doris.error_code
  contains: [res=-, res = -, err=-, error_code=-]
  pattern: \b(?:res|err|error_code) ?= ?-(?!(?:204|216|808|2000|2008|2010|3002|3115|908|911|228|229)\b)\d{3,4}\b
  min_count: 3
  meaning: The storage of a BE has an error, which an old release shows only by its number.
  advice: >-
    `olap_define.h` of that release names the number. The first error of that thread or tablet in be.WARNING has the
    cause. If one replica alone fails, it is that BE or its disk. If all do, it may be a bug in Doris: save that log,
    and upgrade. {REPLICAS}.
  examples:
  - "W0301 10:00:00.1 7 olap_scanner.cpp:1] fail to init reader.[res=-109]\nW0301 10:00:00.1 7 olap_scanner.cpp:1] fail to init reader.[res=-109]\nW0301 10:00:00.1 7 olap_scanner.cpp:1] fail to init reader.[res=-109]"
- id: doris.finish_task_reports_bad
  contains: [finish task reports bad]
  min_count: 20
  is_wrapper: true
  meaning: A BE reports that a task of the master has failed.
  advice: >-
    The line has the BE, the kind of task and its `signature`: look for that number in be.WARNING there. Doris sends
    most tasks again, and `SHOW PROC '/tasks'` shows whether they pile up.
  examples:
  - WARN (pool-1|8) finish task reports bad. TFinishTaskRequest(backend:TBackend(host:192.0.2.1, be_port:9060, http_port:8040), task_type:CHECK_CONSISTENCY, odd)
- id: doris.no_class_def_found_error
  contains: [NoClassDefFoundError, ClassNotFoundException, NoSuchMethodError, NoSuchFieldError, java.lang.VerifyError]
  min_count: 2
  meaning: A jar of Doris, a driver or a format is missing, or of another version.
  advice: >-
    If the new `lib` was copied over the old one, replace it whole. A jar of your own belongs into `custom_lib` of every
    FE and BE. In a Flink or Spark job, take the connector that is built for its version.
- id: doris.null_pointer_msg
  contains: ['Unexpected exception: ', 'NullPointerException, msg: ']
  min_count: 2
  meaning: The FE ran into an internal error with a statement or a job.
  advice: >-
    The stack is in fe.warn.log, at that time: on the FE that was queried or, for a job, the master. Look for its first
    lines in the release notes of newer versions. Until then try a statement in another form, or do a job's work by
    hand. If the same statement works on another FE, only this one's memory is wrong: send clients to the others, run
    `bdops doris can-stop`, and restart it.
  examples:
  - 'ERROR 1105 (HY000): Unexpected exception: null'
- id: doris.internal_error
  contains:
  - )[INTERNAL_ERROR]
  - )[CANCELLED]
  - )[RUNTIME_ERROR]
  - )[NOT_IMPLEMENTED_ERROR]
  - )[INVALID_ARGUMENT]
  - )[IO_ERROR]
  pattern: detailMessage = [^\n]{0,80}\)\[(?:INTERNAL_ERROR|CANCELLED|RUNTIME_ERROR|NOT_IMPLEMENTED_ERROR|INVALID_ARGUMENT|IO_ERROR)\]
  min_count: 20
  is_wrapper: true
  meaning: A BE failed in its part of a statement or load.
  advice: >-
    Find the first error and its stack in that BE's be.WARNING, by the query's id. If it is always that BE, look at its
    host. If it is always this statement, at its data, and at the release notes of newer versions.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = (192.0.2.1)[INTERNAL_ERROR]odd'
- id: doris.forward_master
  contains: [ForwardToMasterException]
  meaning: An FE passed a statement to the master, and got no answer.
  advice: >-
    A write may have finished: look before you run it again. The master's fe.log shows how it ended. If it ran as long
    as `insert_timeout` or `query_timeout`, raise that. Otherwise, check whether the master was restarted or paused
    (`bdops doris status -v`), and try its `rpc_port` from this FE.
- id: doris.internal_error_processing_forward
  contains: [Internal error processing forward]
  meaning: The master failed at a statement that another FE passed to it.
  advice: >-
    The master's fe.log has the stack. If all FEs run one release (`bdops doris status -v`), it is most likely a bug in
    that release. Connect to the master itself until you have a fixed one. A write may have finished: look before you
    run it again.
- id: doris.operate_shadow_column
  contains: [operate on shadow column, a shadow column is encountered]
  meaning: A tablet has kept a column's working name from a schema change.
  advice: >-
    That is a bug in Doris, seen where loads ran during MODIFY COLUMN. `SHOW ALTER TABLE COLUMN` shows that job. Look
    for the fix in newer releases. Until then, pause the table's loads for such an ALTER.
- id: doris.row_data_cannot_cast
  contains: [RowData cannot be cast to]
  pattern: RowData cannot be cast to [^\n]*\n[ \t]+at org\.apache\.doris\.flink\.
  meaning: The Flink connector got rows of a kind that it does not know.
  advice: The connector is too old for this Flink. Take the one that is built for your release of Flink.
- id: doris.forbidden_user_system_serviceaccount
  contains: ['is forbidden: User "system:serviceaccount:']
  meaning: Kubernetes refuses the service account of an FE.
  advice: >-
    With `enable_deploy_manager = k8s`, the FE asks Kubernetes for its servers. Give that account a Role and a
    RoleBinding for the resource that the error names.
- id: doris.scale_decimal_must_between
  contains: [Scale of decimal must between 0 and 9]
  meaning: The old DECIMAL has at most 9 digits after the point.
  advice: Declare the column as DECIMALV3, which came with Doris 1.2, or as a text. A smaller scale loses digits.
- id: doris.schema_size_fetch_data_wrong
  contains: [schema size of fetch data is wrong]
  meaning: A connector got another number of columns than it asked for.
  advice: >-
    Compare `doris.read.field` with the table. If it is a UNIQUE table, old connectors fail on its hidden
    `__DORIS_DELETE_SIGN__`: use the newest one that fits your Doris. If the query filters by a column that it does not
    select, select that too, or use a newer connector.
- id: doris.response_cannot_map_schema
  contains: [response cannot map to schema]
  meaning: A connector does not understand the FE's answer.
  advice: >-
    `res:` has the answer. For a 401, check the user and the password. If it lists the columns, or its code is 0, the
    connector is too old for this answer: take one that fits your Doris. So too for a 401 with the right password
    (`enable_http_server_v2`).
- id: doris.command_not_found
  contains: [': command not found']
  pattern: '\.sh: line \d+: \S+: command not found'
  meaning: A script does not find a program that it calls.
  advice: >-
    The line names it. Install it, or put its directory into the PATH of the unit or container: they do not read your
    profile. If it is a script of Doris, in an image, use the newest tag of that release.
- id: doris.sh_no_such_file_directory
  contains: ['.sh: no such file or directory', bad interpreter]
  meaning: The start script cannot be run.
  advice: >-
    Check that the script is there. If it is, its first line names a shell that the host or image lacks, or ends with a
    carriage return: `head -1 SCRIPT | cat -A`.
- id: doris.entrypoint_node_failed_start
  contains: ['[Entrypoint]: BE node failed to start']
  meaning: The container's start script gave up waiting for its server.
  advice: >-
    Check whether the BE logged as usual until then. The script asks the FE for it as root, without a password. If
    root's password was set since, start the BE by `start_be.sh` in place of that script. Otherwise, check that the
    container reaches the FE's port 9030.
- id: doris.type_load_run_fail
  contains: ['type:LOAD_RUN_FAIL', 'type:ETL_RUN_FAIL', 'type:ETL_SUBMIT_FAIL']
  min_count: 20
  is_wrapper: true
  meaning: A load job was cancelled.
  advice: >-
    None of its rows are in. `SHOW LOAD` has its id and a `URL` for bad rows. Look for its label in the master's fe.log,
    which lists, plans and commits it. If the error names a BE, that one failed to read or write: see its be.WARNING.
  examples:
  - type:ETL_RUN_FAIL; msg:errCode = 2, detailMessage = odd
- id: doris.error_reason_code
  contains: ['ErrorReason{code=', '[COMMON_ERROR, msg']
  min_count: 20
  is_wrapper: true
  meaning: A routine load, a backup or a restore failed.
  advice: Look for the job's id in the master's fe.log. If the error names a BE, read its be.WARNING at that time.
  examples:
  - 'Status: [COMMON_ERROR, msg: failed to rename a to b, broker: b1]'
- id: doris.number_filtered_rows
  contains: [NumberFilteredRows"]
  pattern: 'NumberFilteredRows": ?[1-9]'
  meaning: A stream load had rows that do not fit its table.
  advice: >-
    Open the `ErrorURL` of its answer: it lists these rows with the reason. By default one such row fails the load, and
    the message may only say `cancelled`. If the load succeeded, these rows were dropped.
- id: doris.cancelled_closed
  contains: ['cancelled: closed']
  pattern: 'Message": ?"[^"\n]*cancelled: closed'
  meaning: A stream load ended early, and its answer does not say why.
  advice: >-
    A bad row can do that, even if the answer counts none: by default one fails the load. Load the first lines alone to
    get the real error, and compare their columns and separator with the table. Otherwise, look for its label in be.INFO
    of the BE that took it. Send it again only with the same label.
- id: doris.status_fail
  contains: ['Message":', '"Status": "Fail"']
  pattern: '"Status": ?"Fail",\s*(?P<cause>"Message")|^\s*"?Message": ?"(?:\[[A-Z_]+(?:-\d+)?\]|errCode)'
  min_count: 20
  is_wrapper: true
  meaning: A stream load failed.
  advice: >-
    After a timeout or a lost call to the FE its rows may be in: send it again only with the same label. `ErrorURL` in
    the answer, if it has one, lists bad rows. Otherwise, look for its label in be.INFO of the BE that took it, and in
    the master's fe.log.
  examples:
  - "    \"Status\": \"Fail\",\n    \"Message\": \"some new words\","
- id: doris.user_abort
  contains: [User Abort]
  meaning: A client has aborted the transaction of this load.
  advice: >-
    A Flink job aborts the open loads with its `sink.label-prefix` when it starts, and its own when it fails. Look for
    an earlier error of that job. Otherwise, check whether two sinks or jobs have the same prefix. Give each its own,
    when the job is stopped with a savepoint.
- id: doris.stream_load_error
  contains: [stream load error, DorisBatchLoadException, StreamLoadException]
  min_count: 20
  is_wrapper: true
  meaning: A connector was refused by Doris.
  advice: >-
    Doris's own answer is further up in the job's log, with `Message` and `ErrorURL`. Otherwise, look for the load's
    label in be.INFO of the BEs.
  examples:
  - 'DorisRuntimeException: stream load error: odd'
- id: doris.err_code
  contains:
  - '): errCode = '
  - '] errCode = '
  - ']: errCode = '
  - 'SQLException: errCode'
  - ') errCode = '
  - 'ErrorException: errCode'
  - '''errCode = '
  pattern: '(?:ERROR \d{4} \(\w{5}\):|\[\w{5}\](?:\[\d{4}\]|:)|SQL\w*Exception:(?: \(conn=\d+\))?|\(\d{4},) ''?errCode = \d+, detailMessage = '
  min_count: 20
  is_wrapper: true
  meaning: Doris refused a statement.
  advice: >-
    If it speaks of the statement's own words or types, compare these with the manual of your release. Otherwise,
    fe.warn.log of the FE that was queried has the stack, and fe.audit.log the query's id for the logs of the BEs.
  examples:
  - 'ERROR 1105 (HY000): errCode = 2, detailMessage = odd'

# The sections below attribute errors that no rule matches. See bdops/logs/subsystems.py.
subsystem_table:
  spelled: true
  own: org\.apache\.doris\.
  logger: \[([\w$]+\.[\w$<>]+)\(\):\d+\]|\b(\w+)\.(?:cpp|cc|h):\d+\]
  noise:
  - Type=\S+, Used=.*
  - ^\s*@ +0x.*|^.*?(?:\(\):|\.(?:cpp|cc|h):)\d+\]
  - ^\s*"(?!Message)\w+":.*|type:[A-Z_]+;
  names:
  - '''[\w.-]+''|`[\w.-]+`|\[[a-z][\w.-]*\]|(?<=://)\S+|(?<![:/\w])/[\w/.=*-]+'
  - (?i:(?:label|name|db|table|column)[=:] ?|(?:for|in) (?:db|database|table) |(?<=catalog) )[\w.-]+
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
  setting: \b(?i:config(?:uration)?|conf|variable|increase|set|adjust)\W{1,4}(?:Config\.|config::)?([a-z]+(?:_[a-z\d]+)+)\b
  settings:
    .: >-
      If that is a setting, `SHOW VARIABLES` has those of a session, `ADMIN SHOW FRONTEND CONFIG` those of fe.conf,
      /varz of a BE those of be.conf.

subsystems:
- id: doris.subsystem.server_settings
  pattern: config base|lower case table names|init config|priority cidrs|frontend options|backend options
  name: a server's settings
  advice: >-
    Look for the value that it quotes in fe.conf or be.conf, and in fe_custom.conf or be_custom.conf, which win. A
    comment behind a value counts as a part of it.
- id: doris.subsystem.start
  pattern: doris main|exec env init|open storage engine|init doris storage engine
  name: the start of a BE
  advice: >-
    The lines before it in be.INFO, and be.out, name the step. Check that its user owns each path of
    `storage_root_path`, its `ulimit -n`, and what changed in be.conf or `lib` since it last ran.
- id: doris.subsystem.image_fe_metadata
  pattern: checkpoint\.\w+|checkpoint exception|meta helper|meta cleaner|meta service\.(?:put|image|dump)
  name: the image of the FE's metadata
  advice: >-
    The master writes it, sends it to each FE's `http_port`, and removes old entries of the journal only when all have
    answered. See DORIS_FE_IMAGE, and start the FEs that are down. Drop only one that is gone permanently.
- id: doris.subsystem.fe_metadata_journal
  pattern: bdb\w*|edit log|journal|replay|cluster snapshot|meta reader
  name: the FE's metadata or journal
  advice: >-
    Check whether this FE serves, and responds as the master does (`bdops doris status`). `meta_dir/bdb/je.info.0` has
    the journal's own log. Copy `meta_dir` before you change anything, and restart no FE that still serves.
- id: doris.subsystem.database_behind_jdbc_catalog
  pattern: jdbc|odbc
  outside: true
  name: the database behind a JDBC catalog
  advice: >-
    The last words are mostly that database's own. `EXPLAIN` shows the query that Doris sends: run it there with the
    login of `SHOW CREATE CATALOG`, from the host of an FE and of a BE.
- id: doris.subsystem.catalog_elasticsearch
  pattern: es (?:server|rest|scan|table|node|http|scroll)|elasticsearch
  outside: true
  name: a catalog of Elasticsearch
  advice: >-
    Try its `hosts` with `curl` from FEs and BEs. With `nodes_discovery` Doris calls the addresses that the nodes
    publish: turn it off behind a proxy or in containers.
- id: doris.subsystem.function_own
  pattern: udf|udaf|udtf|in class|user function
  name: a function of your own
  advice: >-
    `SHOW FULL FUNCTIONS` has its class and file. Every FE and BE must get the same jar from there, with public methods
    that fit its types. What its code throws is in be.out or jni.log of the BE.
- id: doris.subsystem.routine_load_kafka
  pattern: kafka(?!.connect\b)|topic|rdkafka|data consumer
  outside: true
  name: a routine load's Kafka
  advice: Read the topic from a BE's host with the brokers and `property.` settings of `SHOW ROUTINE LOAD`.
- id: doris.subsystem.backup_restore_their_repository
  pattern: repository|backup|restore|snapshot loader|failed to (?:down|up)load\|signature|type of remote table
  name: a backup, a restore or their repository
  advice: >-
    `SHOW BACKUP` and `SHOW RESTORE` have `Status` and `TaskErrMsg`, `SHOW REPOSITORIES` the name, place and error of
    each. FEs and BEs all must reach that place. A repository has the same name in each cluster that uses it.
- id: doris.subsystem.file_cannot_decode
  pattern: parquet|orc(?! format)|avro|deletion vector|delete file|cur path|decompress\w*
  outside: true
  name: a file that a BE cannot decode
  advice: >-
    Open the file that it names with another reader. If that fails too, it is damaged or still being written. Otherwise,
    compare its types and compression with the table's (`REFRESH TABLE`), and check whether a newer release reads them.
- id: doris.subsystem.broker_process_reads_writes_remote
  pattern: broker (?:read|list|open|write|pwrite|close|check|delete|rename|reader|util|file)|broker[=:] ?\w+
  outside: true
  name: the broker, a process that reads and writes remote files for Doris
  advice: >-
    `SHOW BROKER` has its hosts: apache_hdfs_broker.log there has the real error. Try the path from there with the job's
    login.
- id: doris.subsystem.storage_tablets_cool_down
  pattern: cool ?down|storage policy|unused remote files
  name: storage that tablets cool down to
  advice: >-
    `SHOW STORAGE POLICY` leads to its resource in `SHOW RESOURCES`: try that bucket and its keys from a BE. One replica
    uploads, and the others follow it.
- id: doris.subsystem.object_store
  pattern: s3a?|oss|cosn?|obs|azure|abfss?|gcs|minio|aws|region|glob file
  outside: true
  name: an object store
  advice: >-
    Try the same path, keys, endpoint and region with another client, from an FE (it lists) and a BE (it reads). 403:
    privileges, keys or the clock; 404: the path; 301 and 400: region or `use_path_style`.
- id: doris.subsystem.table_iceberg_hudi_paimon_their
  pattern: iceberg|hudi|hoodie|paimon|max compute|lake soul
  outside: true
  name: a table of Iceberg, Hudi, Paimon or their like
  advice: >-
    If another engine can read it, `REFRESH TABLE`, and compare `SHOW CREATE CATALOG` and the table's format version
    with what your release supports. If a commit failed, see who else wrote to it then.
- id: doris.subsystem.hdfs
  pattern: hdfs|name node|remote exception
  outside: true
  name: HDFS
  advice: >-
    Try the path with `hdfs dfs -ls` as the user of the catalog or job, from an FE (it lists) and a BE (it reads).
    be.out has the Java error of a BE. `bdops hdfs check` shows how HDFS is.
- id: doris.subsystem.hive_catalog
  pattern: hms|hive|acid|metastore
  outside: true
  name: a Hive catalog
  advice: >-
    fe.warn.log has the deepest cause, the metastore's log what it refused. If Hive itself can read the table, `REFRESH
    TABLE`, and see the login and the files' format against `SHOW CREATE CATALOG`.
- id: doris.subsystem.plugin
  pattern: plugins?
  name: a plugin
  advice: >-
    Check that its directory is alike on all servers, has nothing else in it, and that the plugin is built for this
    release. `SHOW PLUGINS` lists those of the FE.
- id: doris.subsystem.meta_service_cluster_shared_storage
  pattern: meta service(?!\.(?:put|image|dump|role|check|info|version|journal|is))|cloud meta mgr|get rowset meta|vault|fdb|kv txn
  name: the meta service of a cluster with shared storage
  advice: >-
    Try `meta_service_endpoint` from that server, and read the service's log at that time. `status` in `fdbcli` shows
    the store beneath it, `SHOW STORAGE VAULTS` where the data go.
- id: doris.subsystem.compute_groups
  pattern: compute group|cloud cluster|(?:dst|src) cluster name
  name: compute groups
  advice: >-
    `SHOW COMPUTE GROUPS` lists them. The user needs one with BEs that are alive, and USAGE_PRIV on it: see
    `default_compute_group` in `SHOW PROPERTY`, or say `USE @group`.
- id: doris.subsystem.materialized_view
  pattern: mtmv|materialized view
  name: a materialized view
  advice: >-
    `SELECT * FROM tasks('type'='mv')` has each refresh with its error, `mv_infos('database'='name')` the view's state.
    Run its query by hand, and check whether columns or partitions of its tables were changed.
- id: doris.subsystem.export
  pattern: export|outfile
  name: an export
  advice: '`SHOW EXPORT` has its error and its path. The BEs write there, not the FE: try it from one of them.'
- id: doris.subsystem.dictionary
  pattern: dictionary
  name: a dictionary
  advice: >-
    `SHOW DICTIONARIES` has its state, its last error, and which BEs hold it. Run a query on its source, then `REFRESH
    DICTIONARY`.
- id: doris.subsystem.statistics
  pattern: statistics|analysis (?:job|task|manager)|analyze (?:job|task|table)|column_statistics
  name: statistics
  advice: >-
    Queries continue, maybe with worse plans. `SHOW ANALYZE` and `SHOW AUTO ANALYZE` have the error. Check that the
    tablets of `__internal_schema` are healthy.
- id: doris.subsystem.job_doris_runs_schedule
  pattern: job manager|streaming job|cdc|streaming \w+ \w+ task|insert task|timer job
  name: a job that Doris runs by a schedule
  advice: >-
    `SELECT * FROM jobs('type'='insert')` has its state, and `tasks('type'='insert')` the error of each run.
- id: doris.subsystem.query_spills_disk
  pattern: spill\w*
  name: a query that spills to disk
  advice: >-
    See the free space and the owner of `spill_storage_root_path` on that BE, and `spill_storage_limit` in its be.conf.
- id: doris.subsystem.cache_remote_files
  pattern: file cache(?! key)
  name: the cache of remote files
  advice: >-
    See the disk, the owner and the size of `file_cache_path` in be.conf. If the query works with `SET enable_file_cache
    = false`, the cache is the cause.
- id: doris.subsystem.workload_groups
  pattern: workload|cgroups?|wg_id
  name: workload groups
  advice: >-
    `SHOW WORKLOAD GROUPS` lists them, `SHOW PROPERTY` has a user's. For limits of CPU the BE's user must own
    `doris_cgroup_cpu_path`, which a reboot removes.
- id: doris.subsystem.login_right
  pattern: ldap|ranger|password|privileges?|grant|authenticat\w+|access denied|user \S+ does
  name: a login or a right
  advice: >-
    A user is a name and a host: `SHOW ALL GRANTS` shows which there are, and their privileges. With LDAP or Ranger,
    fe.log has their answer.
- id: doris.subsystem.tls
  pattern: ssl|tls|keystore
  name: TLS
  advice: If it works without TLS, see the certificates that fe.conf names, and which versions of TLS the client speaks.
- id: doris.subsystem.change_table
  pattern: schema change|rollup|alter (?:job|tablet)|index change|build (?:index|stmt)|index builder
  name: a change of a table
  advice: >-
    `SHOW ALTER TABLE COLUMN`, `SHOW ALTER TABLE ROLLUP` and `SHOW BUILD INDEX` have the job and its error. It needs
    healthy tablets: `bdops doris tablets --problems`.
- id: doris.subsystem.compaction
  pattern: compaction
  name: compaction
  advice: >-
    Doris tries again. It matters if one tablet fails each time, or DORIS_COMPACTION grows. If only one replica is
    affected, look at that BE's disk, and at the versions of the others. If all replicas fail alike, with
    INTERNAL_ERROR, that points to a bug: search Doris's issues for its words and the first function of the stack.
- id: doris.subsystem.repair_move_replica
  pattern: clone|tablet sched\w*|rebalancer|migrat\w+|download action|batch download
  name: the repair or move of a replica
  advice: >-
    Doris tries again. `bdops doris tablets --problems` shows whether tablets stay unhealthy, and what the scheduler
    says. Then read be.WARNING of source and target. If one tablet fails each time, more tries do not help: see what is
    special about its table, such as a storage policy, and look for a fix in newer releases. Keep its source BE up
    meanwhile.
- id: doris.subsystem.what_reports_replicas
  pattern: report handler
  name: what a BE reports of its replicas
  advice: >-
    The master holds that against its metadata, and repairs or drops what differs. `bdops doris tablets --problems`
    shows what stays. Check whether that BE lost a disk, or an FE started from old metadata.
- id: doris.subsystem.what_dropped
  pattern: recycle bin
  name: what was dropped
  advice: >-
    `SHOW CATALOG RECYCLE BIN` has what `RECOVER` can bring back, by these ids. Tables that are in use are not touched
    by it.
- id: doris.subsystem.bitmap_deleted_rows_unique_table
  pattern: delete bitmap
  name: the bitmap of deleted rows of a unique table
  advice: >-
    It is worked out at each commit, and takes long with many versions or loads at once. See DORIS_COMPACTION and
    DORIS_LOADS_STUCK, and load less often.
- id: doris.subsystem.group_commit
  pattern: group commit|wal
  name: a group commit
  advice: >-
    Its rows wait in `group_commit_wal_path` of that BE until they are in the table: delete nothing there. Look for the
    first failed load of that table in be.WARNING.
- id: doris.subsystem.stream_load_between_bes
  pattern: load stream|close_writer|add_segment|append_data|load channel|tablets channel
  name: the stream of a load between BEs
  advice: >-
    Mostly it follows another error, a timeout or a restart: look for the load's id in be.WARNING of all BEs, and take
    the earliest line.
- id: doris.subsystem.pool_threads_full
  pattern: rejected from|rejected execution
  name: a pool of threads that is full
  advice: >-
    The line names the pool. `jstack PID`, taken twice, shows what its threads wait for: often one server that does not
    answer.
- id: doris.subsystem.catalog
  pattern:
  - external (?:catalog|table|database)|refresh catalog|(?:for|in) catalog|file split|list partitions
  - partition values of path
  name: a catalog
  advice: >-
    `SHOW CREATE CATALOG` has its addresses and login: try them from the FE. `REFRESH CATALOG` drops what the FE
    remembers. fe.warn.log has the deepest cause.
- id: doris.subsystem.colocation_group
  pattern: colocat\w+
  name: a colocation group
  advice: >-
    `SHOW PROC '/colocation_group'` shows whether it is stable, and the BEs of each bucket. Until it is, joins shuffle
    their rows.
- id: doris.subsystem.profiles_queries_fe_keeps
  pattern: profile manager
  name: the profiles of queries that an FE keeps
  advice: Queries continue. See the free space and the owner of `spilled_profile_storage_path` of that FE.
- id: doris.subsystem.file_given_doris_create
  pattern: small file
  name: a file that was given to Doris with CREATE FILE
  advice: '`SHOW FILE` lists them. FEs and BEs keep copies in their `small_file_dir`: see its owner and its free space.'
- id: doris.subsystem.client_arrow_flight_sql
  pattern: arrowflight|arrow flight|flight sql
  name: a client of Arrow Flight SQL
  advice: >-
    If the statement works by MySQL's protocol, see `arrow_flight_sql_port` of FEs and BEs: the client fetches the rows
    from the BEs, and must reach them.
- id: doris.subsystem.tablet_files
  pattern: rowset (?:meta|reader|factory)|(?:alpha|beta) rowset|segment (?:group|iterator|reader)|zone map|page io
  name: a tablet's files on a BE
  advice: >-
    If it is one replica, look at that BE's disk, and at the others in `bdops doris tablets --problems`. If it began
    with an upgrade, the new release may refuse old files: upgrade no other BE, and delete nothing.
- id: doris.subsystem.call_between_servers
  pattern: brpc|rpc|thrift|socket|transport|e110
  name: a call between servers
  advice: >-
    If it is always one server, see its restarts, load and log, and try that port from the caller's host (`nc -vz HOST
    PORT`): heartbeats use another one. If it happens with any server, look at the network, at pauses in fe.gc.log, and
    whether all run one release (`bdops doris status -v`).
- id: doris.subsystem.plan_statement
  pattern: nereids\.(?:rules|jobs|memo|glue)|planner
  name: the plan of a statement
  advice: >-
    Find the statement in fe.audit.log at that time. If `EXPLAIN` fails too, leave parts out until it works, and look
    for that in the release notes of newer versions.
- id: doris.subsystem.cluster_shared_storage
  pattern: cloud|packed file
  name: a cluster with shared storage
  advice: >-
    The meta service does the work there. Read its log at that time, and try `meta_service_endpoint` from this server.
- id: doris.subsystem.load
  pattern: load job|load task|routine load|stream load|insert executor
  name: a load
  advice: >-
    `SHOW LOAD` or `SHOW ROUTINE LOAD` has its last error, `SHOW TRANSACTION WHERE label = 'name'` whether its rows are
    in. A stream load has its error in its answer. Check whether its table was changed or dropped meanwhile.

subsystem_leads:
- id: doris.lead.something_names_not_there_see
  tag: group_1
  pattern: (?i:(?:not|n't) (?:exist|found)|\bunknown (?:table|column|database|partition|catalog|function)|is dropped|no \w+ found)
  requires: 'detailMessage = |\bMessage": |\[(?:INVALID_ARGUMENT|ANALYSIS_ERROR)\]'
  unless: (?i:fail|\btimeout|timed out|(?<!sql)exception:|\[(?:INTERNAL|IO|RUNTIME)_ERROR\]|\[CORRUPTION\])
  advice: >-
    Something that it names is not there: see its spelling and case, the catalog and database of the session, and
    whether it was dropped or replaced meanwhile.
- id: doris.lead.words_say_what_doris_expects
  tag: group_1
  pattern: (?i:\b(?:should|must|only|can ?not (?:be|create|set|drop|modify|change)|can't be|has to|expected|not (?:be )?(?:support|allow)|unsupported|don't support|invalid|requires?\b|syntax error|mismatched input|duplicate|already exists?|is not mutable))
  requires: 'detailMessage = |\bMessage": |\[(?:INVALID_ARGUMENT|ANALYSIS_ERROR)\]'
  unless:
  - (?i:fail|\btimeout|timed out|(?<!sql)exception:|\[(?:INTERNAL|IO|RUNTIME)_ERROR\]|\[CORRUPTION\])
  - \(([\w.-]+)\)\[[A-Z_]+(?:-\d+)?\]
  advice: 'Its words say what Doris expects: change the statement, or the load''s options, to fit them.'
- id: doris.lead.could_not_parse_address_so
  tag: group_2
  pattern: (?i)\b(?:invalid|malformed|illegal) (?:\w+ )?ur[il]\b
  advice: >-
    It could not parse that address, so nothing was sent there. Give it a scheme, a host or bucket, and a path, as in
    s3://bucket/directory. Some releases refuse a bucket alone.
- id: doris.lead.status_means_port_answers_refuses
  tag: group_2
  pattern: HTTP/1\.[01] (4(?:00|05|11|13|14|17|31))\b
  advice: >-
    Status \1 means that the port answers, and refuses the form of the request: the words after it say why. Look at the
    headers that the client or a proxy sends, also after the redirect. Send the same with `curl -v` to compare.

subsystem_ids:
- id: doris.id.show_tablet_names_table_leads
  tag: group_1
  pattern: (?i)tablet(?:[ _]?id)?\W{1,3}(\d{2,})
  advice: '`SHOW TABLET \1` names its table, and leads to its replicas.'
- id: doris.id.show_backends_host_read_warning
  tag: group_2
  pattern: (?i)\b(?:backend|be)(?:[ _]?id)?\W{1,3}(\d{5,})
  advice: '`SHOW BACKENDS` has the host of BE \1: read its be.WARNING.'
- id: doris.id.show_transaction_where_id_database
  tag: group_3
  pattern: (?i)(?:txn|transaction)(?:[ _]?id)?[^\w-]{1,3}([1-9]\d*)
  advice: '`SHOW TRANSACTION WHERE id = \1` in its database shows whether the rows are in.'
- id: doris.id.show_partition_names_table_unless
  tag: group_4
  pattern: (?i)partition(?:[ _]?id)?\W{1,3}(\d{4,})
  advice: '`SHOW PARTITION \1` names its table, unless it was dropped or replaced.'
- id: doris.id.fe_audit_log_statement
  tag: group_5
  pattern: (?i)query(?:[ _]?id)?\W{1,3}([\da-f]{8,16}-[\da-f]{8,16})
  advice: fe.audit.log has the statement of \1.

subsystem_notes:
- id: doris.note.threw_warning_more_time
  pattern: \(([\w.-]+)\)\[[A-Z_]+(?:-\d+)?\]
  advice: 'The BE \1 threw it: its be.WARNING has more at that time.'
