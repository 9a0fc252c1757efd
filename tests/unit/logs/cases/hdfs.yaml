# Log excerpts, each with the IDs of the rules (or of the subsystem) that it must select.
# `source` says where a real excerpt was published. Host names, addresses, realms and users are replaced.
- rules: []
  log: 'WARN server.Journal: Cache capacity is set at 5368709120 bytes but maximum JVM memory is only 4294967296'
- rules: []
  log: 'INFO FSImage: Edits file http://jn1:8480/getJournal of size 9900000 edits # 90000 loaded in 99 seconds'
- rules: []
  log: 'WARN FsDatasetImpl: Lock held time above threshold: lock identifier: FsDatasetImpl lockHeldTimeMs=412'
- rules: []
  log: '2022-05-31 18:24:01,000 INFO ipc.Server: IPC Server handler 2 on 8485, call Call#1 Retry#0 QJournalProtocol.journal from 192.0.2.1:40000: java.io.IOException: IPC''s epoch 1 is less than the last promised epoch 2'
- rules: []
  log: |-
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
- rules: []
  log: User joe is not authorized for protocol interface org.apache.hadoop.hdfs.protocol.ClientDatanodeProtocol
- rules: [hdfs.activated_before_catching_up]
  source: https://github.com/apache/hadoop/pull/4744
  log: |-
    java.lang.IllegalStateException: Cannot start writing at txid 4 when there is a stream available for read
    java.lang.IllegalStateException: Cannot start writing at txid 4 when there is a stream available for read
    java.lang.IllegalStateException: Cannot start writing at txid 4 when there is a stream available for read
    java.lang.IllegalStateException: Cannot start writing at txid 4 when there is a stream available for read
    java.lang.IllegalStateException: Cannot start writing at txid 4 when there is a stream available for read
- rules: [hdfs.cannot_locate_registered_namenode, hdfs.standby_contacted]
  source: https://github.com/apache/hadoop/pull/5990
  log: |-
    router.NoNamenodesAvailableException: No namenodes available under nameservice ns60
    Caused by: ipc.StandbyException: Operation category READ is not supported in state standby.
- rules: [hdfs.cannot_lock_storage]
  log: |-
    INFO common.Storage: Lock on /mnt/pd1/name/in_use.lock acquired by nodename 4321@hadoop-m
    ERROR Storage: It appears that another node  99@hadoop-m has already locked the storage directory: /name
- rules: [hdfs.cannot_set_priority]
  log: 'ERROR: Cannot set priority of datanode process 32156'
- rules: [hdfs.datanode_commands_slow]
  source: https://github.com/apache/hadoop/pull/5330
  log: 'INFO datanode.DataNode: Took 412000 ms to process 3 commands from NN'
- rules: [hdfs.datanode_not_included, hdfs.unresolved_datanode_registration]
  log: |-
    2020-01-01 00:00:00,000 ERROR datanode.DataNode: Initialization failed for Block pool BP-1 service to nn/192.0.2.1:8020
    java.io.IOException: Failed on local exception
    Caused by: org.apache.hadoop.ipc.RemoteException(DisallowedDatanodeException): Datanode denied communication with namenode because the host is not in the include-list: DatanodeRegistration(192.0.2.2:9866)
- rules: [hdfs.directory_item_limit]
  log: |-
    The directory item limit of /tmp/staging is exceeded: limit=9
    The directory item limit of /tmp/staging is exceeded: limit=9
    The directory item limit of /tmp/staging is exceeded: limit=9
    The directory item limit of /tmp/staging is exceeded: limit=9
    The directory item limit of /tmp/staging is exceeded: limit=9
- rules: [hdfs.directory_item_limit]
  log: |-
    The directory item limit of /progress/temp is exceeded: limit=1048576 items=1048576
    The directory item limit of /progress/temp is exceeded: limit=1048576 items=1048576
    The directory item limit of /progress/temp is exceeded: limit=1048576 items=1048576
    The directory item limit of /progress/temp is exceeded: limit=1048576 items=1048576
    The directory item limit of /progress/temp is exceeded: limit=1048576 items=1048576
- rules: [hdfs.disk_of_other_datanode]
  source: https://github.com/mattshma/bigdata/issues/24
  log: |-
    2016-05-06 11:23:54,378 FATAL org.apache.hadoop.hdfs.server.datanode.DataNode: Initialization failed for Block pool <registering> (Datanode Uuid unassigned) service to host1/192.0.2.1:8022. Exiting.
    org.apache.hadoop.hdfs.server.common.InconsistentFSStateException: Directory /hadoop/dfs1/dn is in an inconsistent state: Root /hadoop/dfs1/dn: DatanodeUuid=c03adb14, does not match 840f4958 from other StorageDirectory.
- rules: [hdfs.duplicate_datanode_id]
  log: |-
    ERROR BLOCK* NameSystem.getDatanode: Data node D is attempting to report. Node E is expected to serve this storage.
    ERROR BLOCK* NameSystem.getDatanode: Data node D is attempting to report. Node E is expected to serve this storage.
    ERROR BLOCK* NameSystem.getDatanode: Data node D is attempting to report. Node E is expected to serve this storage.
    ERROR BLOCK* NameSystem.getDatanode: Data node D is attempting to report. Node E is expected to serve this storage.
    ERROR BLOCK* NameSystem.getDatanode: Data node D is attempting to report. Node E is expected to serve this storage.
    ERROR BLOCK* NameSystem.getDatanode: Data node D is attempting to report. Node E is expected to serve this storage.
- rules: [hdfs.edit_exceeds_local_limit]
  log: |-
    ERROR namenode.FSEditLogLoader: Encountered exception on operation CreateSnapshotOp [snapshotRoot=/data, txid=5643]
    org.apache.hadoop.hdfs.protocol.SnapshotException: Failed to add snapshot: there are already 5 snapshot(s) and the snapshot quota is 5
- rules: [hdfs.edit_replay_failed]
  source: https://github.com/apache/hadoop/pull/8120
  log: |-
    ERROR namenode.FSEditLogLoader: Encountered exception on operation CloseOp [length=0, txid=5643]
    java.io.IOException: Mismatched block IDs or generation stamps, attempting to replace block blk_-92_1205
- rules: [hdfs.failover_during_image_transfer, hdfs.edits_rejected_after_failover]
  source: https://community.cloudera.com/t5/Community-Articles/Namenode-HA-Namenode-enters-SERVICE-NOT-RESPONDING-state-and/ta-p/247154
  log: |-
    2017-09-04 05:02:01,017 INFO namenode.TransferFsImage: The fsimage download took 237.14s at 141130.21 KB/s.
    2017-09-04 05:02:26,018 WARN client.QuorumJournalManager: Remote journal 192.0.2.1:8485 failed to write txns 9-9.
    org.apache.hadoop.ipc.RemoteException(java.io.IOException): IPC's epoch 778 is less than the last promised epoch 9
- rules: [hdfs.fenced_by_journalnodes]
  log: |-
    FATAL namenode.FSEditLog: Error: recoverUnfinalizedSegments failed for required journal (JournalAndStream)
    org.apache.hadoop.hdfs.qjournal.client.QuorumException: Got too many exceptions to achieve quorum size 2/3.
    192.0.2.1:8485: Proposed epoch 8 <= last promise 9 ; journal id: ns
- rules: [hdfs.fsimage_unreadable]
  source: https://github.com/stackabletech/hdfs-operator/issues/750
  log: |-
    java.io.FileNotFoundException: No valid image files found
    java.io.FileNotFoundException: No valid image files found
    java.io.FileNotFoundException: No valid image files found
    java.io.FileNotFoundException: No valid image files found
    java.io.FileNotFoundException: No valid image files found
- rules: [hdfs.java_library_mismatch]
  source: https://github.com/GoogleCloudDataproc/bdutil/issues/112
  log: |-
    ERROR namenode.NameNode: Failed to start namenode.
    java.lang.ExceptionInInitializerError
    Caused by: java.lang.SecurityException: Can not initialize cryptographic mechanism
- rules: [hdfs.journalnode_unresolved]
  source: https://github.com/mantl/mantl/issues/1726
  log: |-
    16/07/17 10:17:11 FATAL namenode.NameNode: Failed to start namenode.
    java.lang.IllegalArgumentException: Unable to construct journal, qjournal://journalnode1.service.consul:8485/hdfs
- rules: [hdfs.keytab_does_not_exist]
  log: 'java.lang.RuntimeException: Could not read signature secret file: /etc/hadoop/secret'
- rules: [hdfs.max_blocks_per_file]
  log: |-
    java.io.IOException: File has reached the limit on maximum number of blocks (
    java.io.IOException: File has reached the limit on maximum number of blocks (
    java.io.IOException: File has reached the limit on maximum number of blocks (
    java.io.IOException: File has reached the limit on maximum number of blocks (
    java.io.IOException: File has reached the limit on maximum number of blocks (
- rules: [hdfs.maximum_path_component_name_limit]
  log: |-
    The maximum path component name limit of x in directory /a is exceeded: limit=255
    The maximum path component name limit of x in directory /a is exceeded: limit=255
    The maximum path component name limit of x in directory /a is exceeded: limit=255
    The maximum path component name limit of x in directory /a is exceeded: limit=255
    The maximum path component name limit of x in directory /a is exceeded: limit=255
- rules: [hdfs.name_dir_in_tmp]
  source: https://openillumi.com/en/en-fix-namenode-startup-datanode-running
  log: 'org.apache.hadoop.hdfs.server.common.InconsistentFSStateException: Directory /tmp/hadoop-a/dfs/name is in an inconsistent state: storage directory does not exist or is not accessible.'
- rules: [hdfs.name_space_quota]
  source: http://mfbz.cn/a/902465.html
  log: |-
    NSQuotaExceededException: The NameSpace quota (directories and files) of directory /x is exceeded
    NSQuotaExceededException: The NameSpace quota (directories and files) of directory /x is exceeded
    NSQuotaExceededException: The NameSpace quota (directories and files) of directory /x is exceeded
    NSQuotaExceededException: The NameSpace quota (directories and files) of directory /x is exceeded
    NSQuotaExceededException: The NameSpace quota (directories and files) of directory /x is exceeded
- rules: [hdfs.namenode_not_formatted]
  source: https://github.com/vdesabou/kafka-docker-playground/issues/124
  log: 'org.apache.hadoop.hdfs.server.common.InconsistentFSStateException: Directory /var/lib/hadoop-hdfs/cache/hdfs/dfs/name is in an inconsistent state: storage directory does not exist or is not accessible.'
- rules: [hdfs.own_name_unresolved]
  log: 'java.net.SocketException: Problem binding to [nn1:8020] java.net.SocketException: Unresolved address'
- rules: [hdfs.own_name_unresolved]
  source: https://github.com/apache-spark-on-k8s/kubernetes-HDFS/issues/97
  log: |-
    ERROR namenode.NameNode: Failed to start namenode.
    java.net.SocketException: Call From hdfs-k8s to null:0 failed on socket exception: java.net.SocketException: Unresolved address
- rules: [hdfs.quota_storage_type]
  log: |-
    Quota by storage type : SSD on path : /hot is exceeded. quota = 1 GB
    Quota by storage type : SSD on path : /hot is exceeded. quota = 1 GB
    Quota by storage type : SSD on path : /hot is exceeded. quota = 1 GB
    Quota by storage type : SSD on path : /hot is exceeded. quota = 1 GB
    Quota by storage type : SSD on path : /hot is exceeded. quota = 1 GB
- rules: [hdfs.retrying_connect_server]
  log: |-
    WARN datanode.DataNode: Problem connecting to server: nn-0.hdfs:8020
    WARN datanode.DataNode: Problem connecting to server: nn-0.hdfs:8020
    WARN datanode.DataNode: Problem connecting to server: nn-0.hdfs:8020
    WARN datanode.DataNode: Problem connecting to server: nn-0.hdfs:8020
    WARN datanode.DataNode: Problem connecting to server: nn-0.hdfs:8020
- rules: [hdfs.space_quota]
  source: https://dbmentors.blogspot.com/2017/06/managing-hdfs-quotas.html
  log: |-
    DSQuotaExceededException: The DiskSpace quota of /u is exceeded
    DSQuotaExceededException: The DiskSpace quota of /u is exceeded
    DSQuotaExceededException: The DiskSpace quota of /u is exceeded
    DSQuotaExceededException: The DiskSpace quota of /u is exceeded
    DSQuotaExceededException: The DiskSpace quota of /u is exceeded
- rules: [hdfs.unable_load_native_library]
  log: |-
    STARTUP_MSG: Starting NameNode
    2019-03-26 18:35:50,900 WARN util.NativeCodeLoader: Unable to load native-hadoop library for your platform... using
    2019-03-26 18:35:52,267 INFO namenode.FSNamesystem: FSNamesystem write lock held for 11259 ms via
    2019-03-26 18:36:06,000 INFO ipc.Client: Retrying connect to server: node03/192.0.2.1:8485. Already tried 0 time(s)
- rules: [hdfs.unexplained_exit]
  log: |-
    ERROR Failed to start namenode.
    java.io.IOException: java.lang.NullPointerException
    Caused by: java.lang.NullPointerException
- rules: [jvm.full_gc]
  log: |-
    2027-01-08T13:06:14.872+0000: [Full GC (Allocation Failure)  40960K->38146K(40960K), 9.0056877 secs]
    2027-01-08T13:06:14.872+0000: [Full GC (Allocation Failure)  40960K->38146K(40960K), 9.0056877 secs]
    2027-01-08T13:06:14.872+0000: [Full GC (Allocation Failure)  40960K->38146K(40960K), 9.0056877 secs]
- rules: [jvm.full_gc]
  log: |-
    [Full GC (Ergonomics) [PSYoungGen: 1526K->0K(11776K)] [ParOldGen: 18784K->19950K(27648K)]
    [Full GC (Ergonomics) [PSYoungGen: 1526K->0K(11776K)] [ParOldGen: 18784K->19950K(27648K)]
    [Full GC (Ergonomics) [PSYoungGen: 1526K->0K(11776K)] [ParOldGen: 18784K->19950K(27648K)]
- rules: [jvm.heap_too_small]
  log: Too small maximum heap
- rules: [jvm.wrong_java_version]
  log: |-
    2024-01-01 00:00:00,000 ERROR namenode.NameNode: Failed to start namenode.
    java.lang.UnsupportedOperationException: getSubject is not supported
- rules: [os.port_in_use]
  log: |-
    2014-05-14 17:54:40,401 FATAL org.apache.hadoop.hdfs.server.namenode.NameNode: Exception in namenode join
    java.lang.OutOfMemoryError: GC overhead limit exceeded
    STARTUP_MSG: Starting NameNode
    18/08/27 09:43:30 ERROR namenode.NameNode: Failed to start namenode.
    java.net.BindException: Port in use: 0.0.0.0:50070
- rules: [os.port_in_use]
  log: |-
    ERROR Failed to start namenode.
    java.io.IOException: Port in use: 0.0.0.0:9870
- rules: [os.stopped, hdfs.sigterm]
  log: |-
    STARTUP_MSG: Starting
    RECEIVED SIGNAL 15
    systemd[1]: x.service: Main process exited, code=exited, status=143/n/a
- rules: [os.too_many_open_files]
  log: 'java.nio.file.FileSystemException: /data/0/_2vr.fdx: Too many open files'
