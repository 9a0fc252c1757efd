# Log rules for HDFS servers and clients, Hadoop 2.6 to 3.5. The format is described in bdops/logs/loader.py.
#
# The texts come from `FSImage`, `FSEditLog`, `FSEditLogLoader`, `JournalSet`, `IPCLoggerChannel`, `Journal`,
# `TransferFsImage`, `DataStorage`, `DataNode`, `BPServiceActor`, `InstrumentedLock`, `BlockReportLeaseManager`,
# `BlockRecoveryWorker`, `ErasureCodingWorker`, `ZKFailoverController`, the start scripts, Java, ssh and public reports.

fragments:
  FROM_ACTIVE: >-
    If another NameNode is active, do not restart it. Create a checkpoint there (`hdfs dfsadmin -safemode enter`,
    `-saveNamespace`, `-safemode leave`; writes are blocked meanwhile). Then run `hdfs namenode -bootstrapStandby` here,
    but not during a rolling upgrade
  STARTS_NOT: (?:Failed to start namenode|Exception in namenode join|Exception in secureMain|Failed to start journalnode|Failed to start JournalNode|Failed to start secondary namenode)
  # 30 s or more. The failover controller waits 45 s.
  LONG_MS: (?:[3-9]\d{4}|\d{6,}) ?ms
  LONG_LOCK: (?:(?:read|write) lock held for|-lock held at [^\n]* for) {LONG_MS}
  # A cause goes between AT and THEN_REFUSED. It counts only within the same ten minutes, because a log spans days.
  AT: (?P<when>\d\d[ T]\d\d:\d)\d:\d\d
  THEN_REFUSED: (?:[^\n]*\n){1,40}?[^\n]*(?P=when)\d:\d\d(?:[^\n]*\n){0,4}?[^\n]*less than the last promised epoch
  WHICH_CALL: >-
    The stack below the line names the call, usually the deletion of a snapshot or a huge directory. Delete less at a
    time, at a quiet hour. Meanwhile, a higher `ha.health-monitor.rpc-timeout.ms` (45 s) prevents the failover
  COPY_FIRST: copy the directories of all NameNodes and JournalNodes before you change anything

# Why a process exits or does not start. The most specific rule is first.
fatal:
# A QuorumException lists the errors of the JournalNodes as `host:port: text`.
- id: hdfs.journalnode_disks_full
  contains: [No space left on device]
  pattern: '\S:\d{4,5}: No space left on device'
  meaning: The disks of the JournalNodes are full.
  advice: >-
    Free space on them without deleting any `edits_*`, then start the NameNode. No data is lost. Old edits are purged
    after a checkpoint (HDFS_CHECKPOINT_AGE).
  examples:
  - "2022-05-31 18:24:01,000 FATAL namenode.FSEditLog: Error: flush failed for required journal (Journal)\norg.apache.hadoop.hdfs.qjournal.client.QuorumException: Got too many exceptions to achieve quorum size 2/3.\n192.0.2.1:8485: No space left on device"
# A pause also makes the lock look long, so this rule comes first.
- id: hdfs.failover_after_pause
  contains: [Detected pause in JVM]
  pattern: '{AT}[^\n]*Detected pause in JVM[^\n]* {LONG_MS}{THEN_REFUSED}'
  meaning: The NameNode paused for so long that another one took over.
  advice: >-
    Start it as the standby. No data is lost. If the next line shows garbage collection, raise the heap
    (HDFS_NAMENODE_HEAP). Otherwise check for swapping or a busy hypervisor.
- id: hdfs.failover_after_long_lock
  contains: [lock held for, '-lock held at']
  pattern: ^(?=[^\n]*{LONG_LOCK})[^\n]*?{AT}{THEN_REFUSED}
  meaning: One call held the NameNode's lock for so long that another NameNode took over.
  advice: Start it as the standby. No data is lost. {WHICH_CALL}.
- id: hdfs.fenced_by_journalnodes
  contains: [less than the last promised epoch, '<= last promise']
  pattern: '\S:\d{4,5}: (?:IPC''s epoch \d+ is less than the last promised epoch|Proposed epoch \d+ <= last promise)'
  meaning: Another NameNode had taken over, so the JournalNodes rejected this one's edits.
  advice: >-
    Start it as the standby. No data is lost. If it recurs, check HDFS_NAMENODE_PAUSES, `lock held` in its log, and the
    failover controller's log for lost ZooKeeper sessions.
  examples:
  - "2022-05-31 18:24:01,000 FATAL namenode.FSEditLog: Error: flush failed for required journal (Journal)\norg.apache.hadoop.hdfs.qjournal.client.QuorumException: Got too many exceptions to achieve quorum size 2/3.\n192.0.2.1:8485: IPC's epoch 155 is less than the last promised epoch 156"
- id: hdfs.invalid_log_manifest
  contains: [Invalid log manifest]
  meaning: A JournalNode has two unfinished edit files, one left over from a crash.
  advice: >-
    Only if another JournalNode has a finished file (`edits_NUMBER-NUMBER`) that starts at the same number, stop the
    named JournalNode, move its older `edits_inprogress_*` away, and start it (HDFS-16645). Keep the moved file, and
    repair one JournalNode at a time. Then start the NameNode.
  source: https://github.com/mesosphere-backup/hdfs-deprecated/issues/108
  examples:
  - "FATAL namenode.FSEditLog: Error: recoverUnfinalizedSegments failed for required journal (JournalAndStream)\norg.apache.hadoop.hdfs.qjournal.client.QuorumException: Got too many exceptions to achieve quorum size 2/3.\n192.0.2.1:8485: Invalid log manifest (log [75-? (in-progress)] overlaps [78-? (in-progress)])"
- id: hdfs.already_finalized_segment
  contains: [Already have a finalized segment, seems to contain valid transactions]
  meaning: The JournalNodes have newer edits than the NameNode's image and local edits.
  advice: >-
    If another NameNode is active, run `hdfs namenode -bootstrapStandby` here. Otherwise {COPY_FIRST}, and check whether
    this NameNode's directories come from a backup or another disk.
  examples:
  - "FATAL namenode.FSEditLog: Error: recoverUnfinalizedSegments failed for required journal (JournalAndStream)\norg.apache.hadoop.hdfs.qjournal.client.QuorumException: Got too many exceptions to achieve quorum size 2/3.\n192.0.2.1:8485: The log file EditLogFile(9) seems to contain valid transactions"
- id: hdfs.journalnode_sync_auth_failed
  contains: [Error while authenticating with endpoint]
  pattern: '\S:\d{4,5}: Error while authenticating with endpoint'
  meaning: The JournalNodes cannot copy edits from each other.
  advice: >-
    The log shows an untrusted certificate or a failed login. Fix ssl-client.xml or the keytabs, and start the server.
    No data is lost, so do not empty any JournalNode.
  source: https://github.com/TOSIT-IO/tdp-collection/issues/509
  examples:
  - '2022-09-21 09:38:19,044 INFO org.apache.hadoop.hdfs.qjournal.client.QuorumJournalManager: Waited 37002 ms (timeout=120000 ms) for a response for acceptRecovery(startTxId: 971444 endTxId: 971451 isInProgress: true). Exceptions so far: [192.0.2.1:8485: Error while authenticating with endpoint: https://192.0.2.1:8481/getJournal?jid=cluster'
- id: hdfs.incompatible_cluster_id_journal
  contains: [Incompatible clusterID for journal, Incompatible namespaceID for journal]
  pattern: '\S:\d{4,5}: Incompatible (?:clusterID|namespaceID) for journal'
  meaning: The JournalNodes hold the edits of another file system.
  advice: >-
    Do not format anything or empty a JournalNode. If this NameNode was formatted or its disk is not mounted, restore
    its old directory. If another NameNode is active, run `hdfs namenode -bootstrapStandby` here.
  examples:
  - "FATAL namenode.FSEditLog: Error: recoverUnfinalizedSegments failed for required journal (JournalAndStream)\norg.apache.hadoop.hdfs.qjournal.client.QuorumException: Got too many exceptions to achieve quorum size 2/3.\n192.0.2.1:8485: Incompatible namespaceID for journal ns: NameNode has nsId 1 but storage has nsId 2"
- id: hdfs.journalnodes_already_formatted
  contains: [Could not format one or more JournalNodes]
  meaning: A format was attempted on JournalNodes that already have edits.
  advice: >-
    If the edits belong to a working cluster, leave them; a new JournalNode gets `current/VERSION` from another one
    (HDFS_JOURNAL_QUORUM). Only if the cluster is new and has no files, move their directories away and try again.
  examples:
  - 'org.apache.hadoop.hdfs.qjournal.client.QuorumException: Could not format one or more JournalNodes. 1 thrown:'
- id: hdfs.journalnodes_not_ready_to_format
  contains: [Unable to check if JNs are ready for formatting]
  meaning: The first format needs all JournalNodes, and some do not answer.
  advice: >-
    For a new cluster, start the JournalNodes named below and try again. If the cluster has files, do not format; start
    the NameNode or run `hdfs namenode -bootstrapStandby`.
  source: https://github.com/iflytek/datasophon/issues/559
  examples:
  - 'org.apache.hadoop.hdfs.qjournal.client.QuorumException: Unable to check if JNs are ready for formatting.'
- id: hdfs.bootstrap_edits_missing
  contains: [from the configured shared edits storage]
  meaning: The JournalNodes lack edits that a new standby needs.
  advice: >-
    Create a checkpoint on the active NameNode (`hdfs dfsadmin -safemode enter`, `-saveNamespace`, `-safemode leave`;
    writes are blocked meanwhile). Then run `hdfs namenode -bootstrapStandby` again.
  examples:
  - 'FATAL ha.BootstrapStandby: Unable to read transaction ids 1-9 from the configured shared edits storage q'
# With three NameNodes, it tries each `remote NN` in turn.
- id: hdfs.bootstrap_source_unreachable
  contains: [namespace information from active NN, namespace information from any remote NN]
  meaning: No NameNode can be reached to copy the image from.
  advice: >-
    Start the other NameNode, and test its RPC port from this host with `nc -vz HOST 8020`. Then run `hdfs namenode
    -bootstrapStandby` again.
  examples:
  - 'FATAL ha.BootstrapStandby: Unable to fetch namespace information from any remote NN.'
- id: hdfs.layout_version_remote_node
  contains: [Layout version on remote node]
  meaning: The other NameNode runs another Hadoop version.
  advice: Install that version here, and run `hdfs namenode -bootstrapStandby` again.
- id: hdfs.journalnode_unresolved
  contains: [Unable to construct journal]
  meaning: A JournalNode's name does not resolve.
  advice: >-
    Fix the names in `dfs.namenode.shared.edits.dir` in DNS or /etc/hosts, and start the NameNode. On Kubernetes, the
    JournalNodes' headless Service needs `publishNotReadyAddresses: true`.
  source: https://github.com/mantl/mantl/issues/1726
  examples:
  - "java.lang.IllegalArgumentException: Unable to construct journal, qjournal://host1:8485;j2:8485;j3:8485/hdfs\nCaused by: java.lang.NullPointerException"
- id: hdfs.journal_quorum_timeout
  contains: [failed for required journal]
  pattern: failed for required journal{THROWN}Timed out waiting
  meaning: A majority of the JournalNodes did not answer in time.
  advice: >-
    Start the NameNode. No data is lost. Then check the JournalNodes' disks, the network and the NameNode's garbage
    collection. As a stopgap, raise `dfs.qjournal.write-txns.timeout.ms` (20000).
  source: https://iopenv.com/3S4A8UYFU/
  examples:
  - "2023-05-27 22:50:21,844 FATAL namenode.FSEditLog (JournalSet.java:mapJournalsAndReportErrors(390)) - Error: flush failed for required journal (JournalAndStream(mgr=QJM to [192.0.2.1:8485, 192.0.2.2:8485, 192.0.2.3:8485], stream=QuorumOutputStream starting at\njava.io.IOException: Timed out waiting 20000ms for a quorum of nodes to respond."
- id: hdfs.journal_quorum_lost
  contains: [failed for required journal]
  meaning: The NameNode could not write to a majority of the JournalNodes.
  advice: >-
    Start the JournalNodes first (HDFS_JOURNAL_QUORUM), then the NameNode. No data is lost. Do not empty or format any
    of them.
  examples:
  - "2021-07-03 06:31:08,477 FATAL org.apache.hadoop.hdfs.server.namenode.FSEditLog: Error: recoverUnfinalizedSegments failed for required journal (JournalAndStream(mgr=QJM to [192.0.2.1:8485, 192.0.2.2:8485], stream=null))\norg.apache.hadoop.hdfs.qjournal.client.QuorumException: Got too many exceptions to achieve quorum size 2/3. 3 thrown:"
- id: hdfs.out_order_edit_log
  contains: [out-of-order edit in the edit log]
  meaning: The edit log is mixed with edits from another time or another NameNode.
  advice: >-
    {FROM_ACTIVE}. If none is active, {COPY_FIRST}. Then find the `edits_*` with overlapping numbers, and the directory
    that came from elsewhere. Do not use `-recover`, which drops edits.
  source: https://blog.cloudera.com/blog/2012/05/namenode-recovery-tools-for-the-hadoop-distributed-file-system/
  examples:
  - 'java.io.IOException: There appears to be an out-of-order edit in the edit log.  We expected txid 3, but got 2.'
- id: hdfs.gap_edit_log
  contains: [gap in the edit log, Gap in transactions]
  meaning: Edits that the image needs are missing.
  advice: >-
    {FROM_ACTIVE}. If none is active, {COPY_FIRST}, and search each for the missing `edits_*`. Do not use `-recover`,
    which continues without them.
  source: https://github.com/paypal/NNAnalytics/issues/132
  examples:
  - 'java.io.IOException: There appears to be a gap in the edit log.  We expected txid 4977001276, but got txid 4988194353.'
- id: hdfs.old_layout_version
  contains: [old layout version]
  pattern: image contains an old layout version
  meaning: The software is newer than the image, and no upgrade was requested.
  advice: >-
    If `hdfs dfsadmin -rollingUpgrade query` shows an upgrade, start the NameNode with `-rollingUpgrade started`.
    Otherwise start the old version again, because nothing has changed yet, and begin with `hdfs dfsadmin
    -rollingUpgrade prepare`.
  source: https://github.com/stackabletech/hdfs-operator/issues/362
  examples:
  - "2023-06-15 06:21:23,060 ERROR namenode.NameNode (NameNode.java:main(1839)) - Failed to start namenode.\njava.io.IOException:\nFile system image contains an old layout version -65."
- id: hdfs.upgrade_not_finalized
  contains: [previous fs state should not exist during upgrade]
  meaning: The server was started with `-upgrade` again before the last upgrade was finalized.
  advice: Remove `-upgrade` from its unit or container, and start it. Read HDFS_UPGRADE before you finalize.
  examples:
  - "2024-01-01 00:00:00,000 ERROR namenode.NameNode: Failed to start namenode.\norg.apache.hadoop.hdfs.server.common.InconsistentFSStateException: Directory /nn is in an inconsistent state: previous fs state should not exist during upgrade. Finalize or rollback first."
- id: hdfs.reserved_path
  contains: [is a reserved path]
  meaning: Some files have names that the new version reserves.
  advice: >-
    Start the old version again; nothing has changed yet. Rename these files (`.snapshot`, `/.reserved`) before the
    upgrade, or use `-upgrade -renameReserved`.
  examples:
  - "2024-01-01 00:00:00,000 ERROR namenode.NameNode: Failed to start namenode.\njava.lang.IllegalArgumentException: /.reserved is a reserved path and .snapshot is a reserved path component in this version of HDFS. Please rollback and delete or rename"
- id: hdfs.unexpected_version
  contains: [Unexpected version, Unsupported layout version, is newer than the supported LV]
  pattern: 'Unexpected version of [^\n]*Reported: |Unsupported layout version|is newer than the supported LV'
  meaning: The data was written by a newer Hadoop version.
  advice: >-
    Start the newer version again. A rollback (`-rollingUpgrade rollback` or `-rollback`) loses everything written since
    the upgrade, so read the manual first. Do not edit a VERSION file.
- id: hdfs.name_dir_in_tmp
  contains: [storage directory does not exist or is not accessible]
  pattern: Directory /(?:tmp|run|var/run|dev/shm)/[^\n]*storage directory does not exist
  meaning: The image was in a directory that a reboot empties.
  advice: >-
    Do not format, because no file can be read without the image. If another NameNode is active, run `hdfs namenode
    -bootstrapStandby` here. `hdfs namenode -importCheckpoint` reads a SecondaryNameNode's checkpoint, but later changes
    are lost. Then move `dfs.namenode.name.dir` and `dfs.datanode.data.dir` to permanent disks, stopping one server at a
    time and copying its directories first.
  source: https://github.com/hortonworks/structor/issues/5
  examples:
  - 'server.common.InconsistentFSStateException: Directory /var/run/hadoop/nn is in an inconsistent state: storage directory does not exist or is not accessible.'
- id: hdfs.namenode_not_formatted
  contains: [NameNode is not formatted, storage directory does not exist or is not accessible]
  meaning: The name directory is empty or missing.
  advice: >-
    Do not format, unless the cluster never had a file. Check the mount, `dfs.namenode.name.dir` and its permissions. If
    the disk is lost and another NameNode is active, run `hdfs namenode -bootstrapStandby` here, but not during a
    rolling upgrade.
  source: https://github.com/apache-spark-on-k8s/kubernetes-HDFS/issues/49
  examples:
  - "18/06/06 20:18:44 ERROR namenode.NameNode: Failed to start namenode.\njava.io.IOException: NameNode is not formatted."
- id: hdfs.fsimage_unreadable
  contains: [Failed to load FSImage file, No valid image files found]
  meaning: None of the NameNode's images can be read.
  advice: >-
    {FROM_ACTIVE}. If none is active, {COPY_FIRST}. Look for an intact image in another name directory, on the other
    NameNode or in a backup (`bdops hdfs snapshot`). An older image needs all later edits, or newer files are lost and
    their blocks deleted. Only in a new cluster without files, start over with an empty directory.
- id: hdfs.journal_access_denied
  contains: [Only Namenode and another JournalNode may access]
  meaning: The JournalNodes refuse to send their edits to this server.
  advice: >-
    They identify servers by Kerberos principals that contain the host name. Fix forward and reverse DNS for the
    NameNodes and JournalNodes, and start the server. The edits are intact.
  source: https://github.com/stackabletech/hdfs-operator/issues/338
  examples:
  - "Only Namenode and another JournalNode may access this servlet\norg.apache.hadoop.hdfs.server.namenode.EditLogInputException: Error replaying edit log at offset 0.  Expected transaction ID was 1\nCaused by: RedundantEditLogInputStream$PrematureEOFException: got premature end-of-file at txid 0"
- id: hdfs.edits_truncated
  contains: [got premature end-of-file at txid]
  meaning: The NameNode did not receive all edits from the JournalNodes.
  advice: >-
    Look for `Got error reading edit log input stream` in the log. After a refusal, certificate error or network fault,
    fix that and start it again; nothing is damaged. Otherwise it needs a new image. {FROM_ACTIVE}.
- id: hdfs.read_invalid_opcode
  contains: [Read invalid opcode]
  meaning: The edits are from a newer Hadoop version, or are corrupt.
  advice: >-
    If the active NameNode is newer, install that version here, and start it (with `-rollingUpgrade started` during a
    rolling upgrade). Otherwise the edits are corrupt. {FROM_ACTIVE}. If none is active, {COPY_FIRST}; another directory
    or JournalNode may have them intact.
  source: https://besthub.dev/articles/rolling-upgrade-of-hdfs-from-2-7-to-3-2-experience-issues-and-solutions-5c8899b8025c
  examples:
  - "FATAL ha.EditLogTailer: Unknown error encountered while tailing edits. Shutting down standby NN.\njava.io.IOException: Read invalid opcode 51"
- id: hdfs.operation_delete_snapshot_op
  contains: [on operation DeleteSnapshotOp]
  pattern: on operation DeleteSnapshotOp{THROWN}SnapshotException
  meaning: The edit log deletes a snapshot that no longer exists.
  advice: >-
    If `dfs.namenode.snapshot.deletion.ordered` was disabled, enable it again and start the NameNode (HDFS-15590).
    Otherwise it needs a new image. {FROM_ACTIVE}.
  source: https://github.com/apache/hadoop/pull/2326
  examples:
  - "ERROR namenode.FSEditLogLoader: Encountered exception on operation DeleteSnapshotOp [snapshotRoot=/s]\norg.apache.hadoop.hdfs.protocol.SnapshotException: Cannot delete snapshot s2"
- id: hdfs.could_not_provision_trash_directory
  contains: [Could not provision Trash directory]
  pattern: Could not provision Trash directory[^\n]*Exiting
  meaning: The NameNode exited because it could not create a trash directory in a snapshottable directory.
  advice: Set `dfs.namenode.snapshot.trashroot.enabled=false`, and start it (HDFS-15961).
  source: https://github.com/apache/hadoop/pull/2881
  examples:
  - 'INFO util.ExitUtil: Exiting with status 1: Could not provision Trash directory for existing snapshottable directories. Exiting Namenode.'
- id: hdfs.out_of_memory_tailing_edits
  contains:
  - while tailing edits. Shutting down
  - Failed to apply edit log operation
  - Encountered exception on operation
  - Error replaying edit log
  pattern: (?:while tailing edits. Shutting down|Failed to apply edit log operation|Encountered exception on operation|Error replaying edit log){THROWN}OutOfMemoryError
  meaning: The server ran out of memory.
  advice: &out_of_memory_tailing_edits >-
    Raise -Xmx in HDFS_NAMENODE_OPTS, HDFS_DATANODE_OPTS or HDFS_JOURNALNODE_OPTS in hadoop-env.sh (HADOOP_... in Hadoop
    2), and start the server. NameNodes and DataNodes need about 1 GB per million blocks.
  examples:
  - "ERROR namenode.FSEditLogLoader: Encountered exception on operation AddOp [txid=5]\njava.lang.OutOfMemoryError: Java heap space"
- id: hdfs.max_op_size
  contains: [but maxOpSize =]
  meaning: An edit is larger than `dfs.namenode.max.op.size`.
  advice: >-
    Set `dfs.namenode.max.op.size` to at least the size in the message on all NameNodes and JournalNodes, and start the
    server. If the setting was never lowered and the size is absurd, the edit log is corrupt. {FROM_ACTIVE}.
  examples:
  - "org.apache.hadoop.hdfs.server.namenode.EditLogInputException: Error replaying edit log at offset 0.  Expected transaction ID was 1\nCaused by: java.io.IOException: Op 9 has size 70000, but maxOpSize = 65536"
- id: hdfs.edit_exceeds_local_limit
  contains:
  - while tailing edits. Shutting down
  - Failed to apply edit log operation
  - Encountered exception on operation
  - Error replaying edit log
  pattern: (?:while tailing edits. Shutting down|Failed to apply edit log operation|Encountered exception on operation|Error replaying edit log){THROWN}(?:Cannot add additional XAttr|snapshot limit is|snapshot quota is|exceeds maximum of|XAttr is too big)
  meaning: An edit exceeds a limit that is lower here than on the NameNode that wrote it.
  advice: >-
    The edits are intact. Use the active NameNode's value of `dfs.namenode.fs-limits.*`,
    `dfs.namenode.snapshot.max.limit` or `dfs.namenode.snapshot.filesystem.limit`, and start this one.
  examples:
  - "ERROR namenode.FSEditLogLoader: Encountered exception on operation SetXAttrOp [src=/data, txid=5643]\njava.io.IOException: Cannot add additional XAttr to inode, would exceed limit of 2"
- id: hdfs.edit_replay_failed
  contains:
  - while tailing edits. Shutting down
  - Failed to apply edit log operation
  - Encountered exception on operation
  - Error replaying edit log
  - saveLeases found path
  meaning: The NameNode cannot apply an edit, for the reason in the following exception.
  advice: >-
    If the exception names a limit or a setting, restore its former value first. {FROM_ACTIVE}. If none is active,
    {COPY_FIRST}, and search Hadoop's JIRA for the exception. `-recover` deletes edits, so run it only on a copy.
  source: https://www.mail-archive.com/hdfs-user@hadoop.apache.org/msg01581.html
  examples:
  - 'java.io.IOException: saveLeases found path /a but is not under construction.'
- id: hdfs.fsimage_written_corrupt
  contains: [is potentially corrupted]
  pattern: saved FsImage [^\n]* is potentially corrupted
  meaning: The NameNode exited because the image that it wrote is corrupt.
  advice: >-
    Do not restart another NameNode, whose last good image may be old. Keep every `fsimage_*`, and {COPY_FIRST}. Search
    Hadoop's JIRA for the preceding errors.
  examples:
  - 'FATAL namenode.FSImage: NameNode process will exit now... The saved FsImage IMAGE is potentially corrupted.'
- id: hdfs.activated_before_catching_up
  contains: [when there is a stream available for read]
  meaning: The NameNode was made active before it had read all edits.
  advice: >-
    Start it. It reads them first, and no data is lost. This can recur with `dfs.ha.tail-edits.in-progress`
    (HDFS-16689).
- id: hdfs.incompatible_cluster_ids
  contains: [Incompatible clusterIDs, Incompatible namespaceIDs, Cluster IDs not matched]
  meaning: The DataNode's blocks belong to another file system than the NameNode's.
  advice: >-
    Delete nothing on it, because these may be the only replicas. If a NameNode was formatted or lost its disk, stop it
    and restore its old directory. Empty the data directories only if the DataNode comes from another cluster whose data
    nobody needs.
  source: https://github.com/helm/charts/issues/19499
  examples:
  - 'java.io.IOException: Incompatible clusterIDs in /data/hdfs: namenode clusterID = CID-8821e188-fac6-4ab1-9c63; datanode clusterID = CID-52881c5a-06ab-407e-aabf'
- id: hdfs.disk_of_other_datanode
  contains: [from other StorageDirectory]
  meaning: One of the disks belongs to another DataNode.
  advice: >-
    Put the disk back, or remove it from `dfs.datanode.data.dir`, and start the DataNode. Do not delete anything on it
    or edit VERSION, which would give two DataNodes the same identity.
- id: hdfs.version_too_far_apart
  contains: [too low to communicate with this]
  meaning: The versions of the DataNode and the NameNode are too far apart.
  advice: >-
    For `reported NameNode version is too low`, run the DataNode's old version until the NameNodes are upgraded. For
    `reported DataNode version is too low`, upgrade the DataNode.
- id: hdfs.too_many_failed_volumes
  contains: [Too many failed volumes, shutting down due to failed volumes]
  meaning: More disks failed than the DataNode tolerates.
  advice: >-
    Replace the disk or remove it from `dfs.datanode.data.dir`, and start the DataNode.
    `dfs.datanode.failed.volumes.tolerated` (0) lets it run with fewer disks.
  source: https://github.com/MuhammadBilalYar/Hadoop-On-Window/issues/26
  examples:
  - '2020-08-20 17:13:14,547 INFO util.ExitUtil: Exiting with status 1: org.apache.hadoop.util.DiskChecker$DiskErrorException: Too many failed volumes - current valid volumes: 0, volumes configured: 2, volumes failed: 2'
- id: hdfs.invalid_failed_volumes_tolerated
  contains: [Invalid value configured for dfs.datanode.failed.volumes, Invalid volume failure]
  meaning: '`dfs.datanode.failed.volumes.tolerated` does not fit the number of disks.'
  advice: Set it to less than the number of directories in `dfs.datanode.data.dir`, and start the DataNode.
- id: hdfs.datanode_reverse_dns
  contains: [Initialization failed for]
  pattern: Initialization failed for{THROWN}hostname cannot be resolved
  meaning: The NameNode rejects the DataNode because its address has no name.
  advice: >-
    Add the name to reverse DNS or /etc/hosts on the NameNode hosts. On Kubernetes, set
    `dfs.namenode.datanode.registration.ip-hostname-check=false` on the NameNodes, and restart them, the standby first.
  source: https://github.com/gchq/gaffer-docker/pull/152
  examples:
  - '2021-02-22 18:41:43,833 ERROR datanode.DataNode: Initialization failed for Block pool BP-171649713-192.0.2.1 (Datanode Uuid f072aa67) service to host1/192.0.2.2:8021 Datanode denied communication with namenode because hostname cannot be resolved (ip=192.0.2.3, hostname=192.0.2.3): DatanodeRegistration(0.0.0.0)'
- id: hdfs.datanode_not_included
  contains: [Initialization failed for]
  pattern: Initialization failed for{THROWN}denied communication
  meaning: The NameNode does not admit the DataNode.
  advice: >-
    Unless it was removed on purpose, add it to the include file (`dfs.hosts`) on all NameNodes, run `hdfs dfsadmin
    -refreshNodes`, and start it.
- id: hdfs.domain_socket_unsafe
  contains: [It is not protected because, when trying to bind to]
  meaning: The directory of the short-circuit read socket is missing or writable by others.
  advice: >-
    The directory of `dfs.domain.socket.path` and all its parents must be owned by root or the DataNode's user, and
    writable by nobody else. /run is emptied at boot, so create the directory with systemd-tmpfiles.
  source: https://wiki.apache.org/hadoop/SocketPathSecurity
  examples:
  - 'java.io.IOException: The path component: ''/home/hadoop/apps/tmp'' in ''/home/hadoop/apps/tmp/dfs/hadoop-hdfs/dn.50010'' has permissions 0775 uid 500 and gid 500. It is not protected because it is group-writable and not owned by root.'
- id: hdfs.max_locked_memory_size
  contains: [max locked memory size]
  meaning: The DataNode may lock less memory than its cache needs.
  advice: Raise `LimitMEMLOCK=` in its unit, or lower `dfs.datanode.max.locked.memory`, and start it.
- id: hdfs.block_access_tokens
  contains: [but block access tokens, Inconsistent configuration of block access tokens]
  meaning: Kerberos is enabled, but block access tokens are not.
  advice: Set `dfs.block.access.token.enable=true` on all NameNodes and DataNodes, and start the server.
  examples:
  - "ERROR datanode.DataNode: Exception in secureMain\njava.lang.RuntimeException: Security is enabled but block access tokens (via dfs.block.access.token.enable) aren't enabled."
- id: hdfs.cannot_start_secure
  contains: [Cannot start secure]
  meaning: With Kerberos, a DataNode needs either privileged ports, or SASL and HTTPS.
  advice: >-
    Configure it like the other DataNodes. Either set `dfs.data.transfer.protection`, a port of 1024 or higher and
    `dfs.http.policy=HTTPS_ONLY`, or start it with jsvc on ports below 1024.
- id: hdfs.zookeeper_sasl_failed
  contains: [received SASL token, SASL authentication failed using login context, 'event state: AuthFailed']
  meaning: Kerberos authentication to ZooKeeper fails.
  advice: >-
    For `Server not found in Kerberos database`, use the full host names of ZooKeeper's principal in
    `ha.zookeeper.quorum`. If that principal does not start with `zookeeper/`, set
    `-Dzookeeper.sasl.client.username=NAME` in HDFS_ZKFC_OPTS. Otherwise test the JAAS keytab with `kinit -kt`.
  source: https://github.com/hortonworks/ansible-hortonworks/issues/136
  examples:
  - "ERROR ZooKeeperSaslClient: An error: (javax.security.sasl.SaslException: GSS initiate failed [Caused by GSSException: Server not found in Kerberos database]) occurred when evaluating Zookeeper Quorum Member's  received SASL token.\nFATAL ha.ZKFailoverController: Unable to connect to ZooKeeper quorum at zk1:2181"
- id: hdfs.election_znode_denied
  contains:
  - Couldn't create /hadoop-ha
  - Couldn't set ACLs on parent ZNode
  - Couldn't clear parent znode
  - Couldn't determine existence of znode
  - from Zookeeper. code:NOAUTH
  pattern:
  - (?:Couldn't (?:create /hadoop-ha|set ACLs on parent ZNode|clear parent znode|determine existence of znode))(?!{THROWN}(?:ConnectionLoss|SessionExpired))
  - from Zookeeper\. code:NOAUTH
  meaning: ZooKeeper denies access to the election znode.
  advice: >-
    `NoAuth` means that another identity created it, for example before Kerberos was enabled. Check `getAcl /hadoop-ha`
    in zkCli.sh, and use the same `ha.zookeeper.acl` and `ha.zookeeper.auth` on both hosts. If needed, have ZooKeeper's
    super user run `setAcl -R`. Do not delete anything there.
  source: https://github.com/apache/ambari/pull/934
  examples:
  - 'java.io.IOException: Couldn''t create /hadoop-ha/ns1'
- id: hdfs.parent_znode_does_not_exist
  contains: [Parent znode does not exist]
  meaning: ZooKeeper has no znode for the NameNode election.
  advice: >-
    Check that `ha.zookeeper.quorum` is the right ensemble and has its data (`bdops zk status`). Stop all failover
    controllers, the active NameNode's last. Run `hdfs zkfc -formatZK` on one host, which does not touch HDFS files.
    Start the active NameNode's controller first, or another would take over without fencing it.
  examples:
  - '2022-01-10 10:00:00,000 ERROR ha.ZKFailoverController: Unable to start failover controller. Parent znode does not exist.'
- id: hdfs.unable_connect_zookeeper_quorum
  contains: [Unable to connect to ZooKeeper quorum, Not retrying further znode, ConnectionLoss for /hadoop-ha]
  meaning: The failover controller cannot reach ZooKeeper.
  advice: Run `bdops zk check`, and start the controller when there is a quorum.
  examples:
  - "java.io.IOException: Couldn't determine existence of znode '/hadoop-ha/ns1'\nCaused by: org.apache.zookeeper.KeeperException$ConnectionLossException: KeeperErrorCode = ConnectionLoss for /hadoop-ha/ns1"
- id: hdfs.mismatched_address_stored_zk
  contains: [Mismatched address stored in ZK]
  meaning: ZooKeeper has the old address of a NameNode that was moved.
  advice: >-
    Stop all failover controllers, the active NameNode's last. Run `hdfs zkfc -formatZK` on one host, which does not
    touch HDFS files. Start the active NameNode's controller first, or another would take over without fencing it.
  examples:
  - 'java.lang.RuntimeException: Mismatched address stored in ZK for NameNode at nn1/192.0.2.1:8020: Stored'
- id: hdfs.automatic_failover_not_enabled
  contains:
  - Automatic failover is not enabled for
  - You must configure a fencing method
  - Missing required configuration 'ha.zookeeper
  meaning: The failover controller lacks a setting.
  advice: >-
    Set `ha.zookeeper.quorum`, `dfs.ha.automatic-failover.enabled=true` and `dfs.ha.fencing.methods` as on the other
    NameNode's host, and start the controller.
- id: hdfs.namenode_id_unresolved
  contains: [remains unresolved for ID, Could not determine own NN ID, Could not get the namenode ID of this node]
  pattern: remains unresolved for ID[^\n]*(?:\n[^\n]*){0,20}?Could not (?:determine own NN|get the namenode) ID
  meaning: The server cannot determine its NameNode ID, because a NameNode's name does not resolve.
  advice: >-
    `getent hosts NAME` must find each name in `dfs.namenode.rpc-address...`. Fix DNS or /etc/hosts, and start the
    server. On Kubernetes, the headless Service needs `publishNotReadyAddresses: true`.
- id: hdfs.ha_not_enabled_namenode
  contains:
  - HA is not enabled for this namenode
  - Could not get the namenode ID of this node
  - Could not determine own NN ID
  - Could not determine namespace id
  - Expected at least 2 NameNodes in namespace
  - multiple addresses that match local node's address
  meaning: The settings do not identify this host's NameNode.
  advice: >-
    `dfs.ha.namenodes.NAMESERVICE` must list both NameNodes, and one `dfs.namenode.rpc-address...` must have this host's
    name, not `localhost`. If the names are right, set `dfs.ha.namenode.id` on each host.
  source: https://github.com/smizy/docker-apache-drill/issues/9
  examples:
  - "2024-01-01 00:00:00,000 ERROR namenode.NameNode: Failed to start namenode.\njava.io.IOException: HadoopIllegalArgumentException: HA is not enabled for this namenode."
- id: hdfs.storage_locked_by_self
  contains: [acquired by nodename, has already locked the storage directory]
  pattern: acquired by nodename (?P<own>\d+@\S+)(?:[^\n]*\n)+?[^\n]*another node\s+(?P=own) has already locked
  meaning: The process has already locked this directory, because it is listed twice or a first attempt failed.
  advice: >-
    Run `readlink -f` on each entry of `dfs.namenode.name.dir` or `dfs.datanode.data.dir`, and remove duplicates.
    Otherwise fix the first `Initialization failed` or I/O error in the log, stop the process completely, and start it.
  source: https://issues.apache.org/jira/browse/HDFS-9908
  examples:
  - "INFO common.Storage: Lock on /mnt/pd1/name/in_use.lock acquired by nodename 4321@hadoop-m\nERROR Storage: It appears that another node  4321@hadoop-m has already locked the storage directory: /name"
- id: hdfs.cannot_lock_storage
  contains: [Cannot lock storage, has already locked the storage directory]
  meaning: Another process uses the storage directory.
  advice: >-
    Find it with `ps -ef | grep proc_`, and stop an old process that never exited. Two servers must not share a
    directory or volume. Deleting `in_use.lock` does not help.
  source: https://github.com/helm/charts/issues/24525
  examples:
  - "2021-09-20 10:50:50,889 ERROR org.apache.hadoop.hdfs.server.common.Storage: It appears that another node 55@dn-0 has already locked the storage directory: /data/hdfs\njava.nio.channels.OverlappingFileLockException"
- include: os.disk_full
  advice: >-
    Free space on the disk, and start the server. Old server logs can be deleted, but not `fsimage_*`, `edits_*` or
    `blk_*`.
- include: jvm.thread_limit
  advice: '{INCLUDED} Also check `ulimit -u` and the host''s `kernel.pid_max`.'
- include: jvm.heap_unavailable
  contains: [Could not reserve enough space for]
  advice: Check `free -g`. Stop other processes, or lower -Xmx in hadoop-env.sh, and start the server.
  examples:
  - Could not reserve enough space for 67108864KB object heap
- id: hdfs.edit_cache_too_large
  contains: [maximum JVM memory is only, OutOfMemoryError]
  pattern: Cache capacity is set at[^\n]*maximum JVM memory is only[^\n]*(?:\n[^\n]*)*?OutOfMemoryError
  meaning: The JournalNode's edit cache is too large for its heap.
  advice: Lower `dfs.journalnode.edit-cache-size.bytes` (1048576) on all JournalNodes, or raise their heap.
  source: https://github.com/apache/hadoop/pull/4209
  examples:
  - "WARN server.Journal: Cache capacity is set at 5368709120 bytes but maximum JVM memory is only 4294967296 bytes.\njava.lang.OutOfMemoryError: Java heap space"
- include: jvm.out_of_memory
  contains: [OutOfMemoryError, insufficient memory for the Java Runtime]
  advice: *out_of_memory_tailing_edits
  source: https://knowledge.broadcom.com/external/article/294783/
  examples:
  - "2014-05-14 17:54:40,401 FATAL org.apache.hadoop.hdfs.server.namenode.NameNode: Exception in namenode join\njava.lang.OutOfMemoryError: GC overhead limit exceeded"
- include: os.killed
  source: https://github.com/bitnami/charts/issues/16027
  examples:
  - "Reason: OOMKilled\nExit Code: 137"
# Java prints the name twice if it is the local host's.
- id: hdfs.own_name_unresolved
  contains: [UnknownHostException, Unresolved address]
  pattern: 'UnknownHostException: (\S+): \1(?:: |$)|(?:Problem binding to|to null:0) [^\n]*Unresolved address'
  meaning: The host's own name does not resolve.
  advice: >-
    Add the output of `hostname -f` to DNS or /etc/hosts, and start the server. On Kubernetes, its StatefulSet needs a
    headless Service with `publishNotReadyAddresses: true`.
  source: https://github.com/Mirantis/k8s-apps/issues/7
  examples:
  - 'java.net.UnknownHostException: namenode-0: namenode-0: Name or service not known'
- id: hdfs.configured_name_unresolved
  contains:
  - Failed to start namenode
  - Exception in namenode join
  - Exception in secureMain
  - Failed to start journalnode
  - Failed to start JournalNode
  - Failed to start secondary namenode
  pattern: '{STARTS_NOT}{THROWN}(?P<cause>UnknownHostException: [^\n]*)'
  meaning: A host name in the settings does not resolve.
  advice: >-
    Fix the name from the line in DNS, /etc/hosts, core-site.xml or hdfs-site.xml. If it is a nameservice, hdfs-site.xml
    lacks its NameNodes.
  examples:
  - "ERROR namenode.NameNode: Failed to start namenode.\njava.lang.IllegalArgumentException: java.net.UnknownHostException: nn2"
- include: os.address_not_local
  advice: >-
    Behind NAT or on Kubernetes, set `dfs.namenode.rpc-bind-host` and `http-bind-host` to 0.0.0.0. Otherwise correct the
    name in the settings, DNS or /etc/hosts.
- id: hdfs.privileged_port_denied
  contains: ['Exception: Permission denied']
  pattern: '(?:Problem binding to|to null:0) [^\n]*Permission denied|(?:Socket|Bind)Exception: Permission denied'
  meaning: Only root may listen on a port below 1024.
  advice: >-
    Configure the server like the others. Use ports of 1024 and higher, or start it as root with jsvc
    (`HDFS_DATANODE_SECURE_USER`; in Hadoop 2, `HADOOP_SECURE_DN_USER`).
  examples:
  - 'java.net.SocketException: Call From dn1 to null:0 failed on socket exception: java.net.SocketException: Permission denied'
- include: os.port_in_use
  also_contains: [Port in use]
  advice: >-
    {INCLUDED} Any client can take a port of 32768 or higher, such as those of Hadoop 2, unless it is in
    `net.ipv4.ip_local_reserved_ports`.
  source: https://github.com/microsoft/pai/issues/1160
  examples:
  - "18/08/27 09:43:30 ERROR namenode.NameNode: Failed to start namenode.\njava.net.BindException: Port in use: 0.0.0.0:50070"
- id: hdfs.keytab_does_not_exist
  contains:
  - Keytab does not exist
  - Keytab not defined in configuration
  - 'Exception: Could not read signature secret file'
  meaning: A file for web authentication is missing.
  advice: >-
    Put the keytab of `HTTP/HOST` at `dfs.web.authentication.kerberos.keytab`, readable by the server's user. The file
    at `hadoop.http.authentication.signature.secret.file` must be the same on all hosts.
  source: https://github.com/TOSIT-IO/tdp-collection/issues/151
  examples:
  - "ERROR namenode.NameNode: Failed to start namenode.\njavax.servlet.ServletException: Keytab does not exist: /etc/security/keytabs/spnego.service.keytab"
- include: kerberos.keytab_login_failed
  also_contains: [Login failure, LoginException]
- id: hdfs.keystore_password_wrong
  contains: [Keystore was tampered with, keystore password was incorrect]
  meaning: The keystore password is wrong.
  advice: Test the password in `ssl-server.xml` with `keytool -list -keystore FILE`.
# `Permission denied: user=` is a client's error, and not the server's.
- id: hdfs.directories_not_writable
  contains:
  - (Permission denied)
  - Operation not permitted
  - Directory is not writable
  - 'IOException: Cannot create directory'
  - 'IOException: Cannot remove current directory'
  meaning: The server may not write to its directories.
  advice: >-
    It was probably started as root once, or the disk is read-only (`dmesg`). Run `chown -R` on its data and log
    directories, and start it as its own user.
  source: https://github.com/ruoyu-chen/hadoop-docker/issues/6
  examples:
  - "ERROR namenode.NameNode: Failed to start namenode.\njava.io.IOException: Cannot create directory /works/dfs/name/current"
- include: jvm.wrong_java_version
  also_contains: [does not "opens, 'getSubject is ', Unrecognized VM option]
  advice: >-
    Set JAVA_HOME in hadoop-env.sh to Java 8 for Hadoop 2 to 3.2, 8 or 11 for 3.3 and 3.4, and 17 for 3.5. For
    `Unrecognized VM option`, remove that option from the ..._OPTS there.
  examples:
  - "Unrecognized VM option 'UseConcMarkSweepGC'\nError: Could not create"
- id: hdfs.jar_mismatch
  contains:
  - Failed to start namenode
  - Exception in namenode join
  - Exception in secureMain
  - Failed to start journalnode
  - Failed to start JournalNode
  - Failed to start secondary namenode
  pattern: '{STARTS_NOT}{THROWN}(?P<cause>java\.lang\.(?:NoSuchMethod|NoClassDefFound|NoSuchField|AbstractMethod)Error)'
  meaning: Jars are missing or have mixed versions, as after a partial upgrade.
  advice: Compare `hdfs classpath` and HADOOP_CLASSPATH with a running server, and reinstall the package.
  examples:
  - "2024-01-01 00:00:00,000 ERROR namenode.NameNode: Failed to start namenode.\njava.lang.NoSuchMethodError: com.google.common.base.Preconditions.checkArgument(ZLjava/lang/String;)V"
- id: hdfs.java_library_mismatch
  contains:
  - Failed to start namenode
  - Exception in namenode join
  - Exception in secureMain
  - Failed to start journalnode
  - Failed to start JournalNode
  - Failed to start secondary namenode
  pattern: '{STARTS_NOT}{THROWN}(?P<cause>java\.lang\.(?:InternalError|UnsatisfiedLinkError|SecurityException: Can not initialize crypto))'
  meaning: Java does not work with the host's libraries.
  advice: >-
    Update Java and the system libraries (`nss` on Red Hat) together, as on a working host, and start the server. Its
    data is not affected.
  source: https://github.com/hortonworks/structor/issues/36
  examples:
  - "2024-01-01 00:00:00,000 ERROR namenode.NameNode: Failed to start namenode.\njava.lang.InternalError"
- id: hdfs.configured_file_missing
  contains:
  - Failed to start namenode
  - Exception in namenode join
  - Exception in secureMain
  - Failed to start journalnode
  - Failed to start JournalNode
  - Failed to start secondary namenode
  pattern: '{STARTS_NOT}{THROWN}(?P<cause>java\.io\.FileNotFoundException: [^\n]*No such file or directory)'
  meaning: A file that the settings name is missing.
  advice: >-
    Copy a keystore, keytab or hosts file from a host where the server runs. If the file is in a data directory, first
    check that the disk is mounted.
  source: https://github.com/iflytek/datasophon/issues/398
  examples:
  - "ERROR namenode.NameNode: Failed to start namenode.\njava.io.FileNotFoundException: /etc/security/keytab/keystore (No such file or directory)"
- include: jvm.main_class_missing
  also_contains: [JAVA_HOME is not set]
  advice: >-
    Set JAVA_HOME in hadoop-env.sh, not in a shell profile, and check that HADOOP_HOME points to the installed version.
- id: hdfs.namenode_address_invalid
  contains:
  - valid host:port authority
  - 'Incorrect configuration: namenode'
  - Invalid URI for NameNode address
  - missing NameNode address
  meaning: The NameNode address in the settings is missing or invalid.
  advice: >-
    Compare `fs.defaultFS` and `dfs.namenode.rpc-address...` with a running server. HADOOP_CONF_DIR may point to an
    empty directory.
- id: hdfs.directories_failed_load
  contains: [directories have failed to load, directories are failed to load, dfs.datanode.data.dir are invalid]
  meaning: None of the data directories can be used.
  advice: The log has the reason for each. Check that the disks are mounted, and do not delete anything on them.
- id: hdfs.key_provider_invalid
  contains: [Could not instantiate KeyProvider for uri]
  meaning: The configured key provider is invalid.
  advice: >-
    Correct `hadoop.security.key.provider.path` in core-site.xml (`dfs.encryption.key.provider.uri` in Hadoop 2), for
    example `kms://https@HOST:9494/kms`. Remove it only if there are no encryption zones. Their files cannot be read
    without that server, so never delete its keys.
  source: https://github.com/TOSIT-IO/tdp-collection/issues/371
  examples:
  - "ERROR org.apache.hadoop.hdfs.server.namenode.NameNode: Failed to start namenode.\njava.io.IOException: Could not instantiate KeyProvider for uri: NONE"
- include: jvm.heap_too_small
  examples:
  - Too small initial heap
- include: jvm.cgroups_unreadable
- id: hdfs.unexplained_exit
  contains:
  - Failed to start namenode
  - Exception in namenode join
  - Exception in secureMain
  - Failed to start journalnode
  - Failed to start JournalNode
  - Failed to start secondary namenode
  pattern: '{STARTS_NOT}{DEEPEST}'
  is_catch_all: true
  meaning: The server does not start, and no rule matches the cause.
  advice: Read the exception in its log, down to the last `Caused by`. Do not format anything or delete data.
  examples:
  - "2020-01-01 00:00:00,000 ERROR namenode.NameNode: Failed to start namenode.\njava.lang.IllegalStateException: something new"
- id: hdfs.log_or_pid_dir_not_writable
  contains: ['ERROR: Unable to create', 'ERROR: Unable to write in']
  pattern: 'ERROR: Unable to (?:create|write in) \S+ Aborting'
  meaning: The start script may not write to the log or PID directory.
  advice: >-
    Run `chown` on the named directory for the server's user, or set HADOOP_LOG_DIR and HADOOP_PID_DIR in hadoop-env.sh.
  source: https://github.com/iflytek/datasophon/issues/421
  examples:
  - 'ERROR: Unable to create /opt/datasophon/hadoop-3.3.3/pid. Aborting.'
- id: hdfs.pid_file_exists
  contains: [running as process]
  pattern: running as process \d+\.\s+Stop it first
  meaning: The start script finds the PID file of a running process.
  advice: >-
    Run `ps -p NUMBER`. If it is the server, stop it before you start it again. If it is another program, delete the
    `.pid` file in HADOOP_PID_DIR.
  examples:
  - datanode is running as process 4711.  Stop it first.
- id: hdfs.script_not_executable
  contains: ['.sh: Permission denied', status=203/EXEC, status=126]
  meaning: The start script is not executable.
  advice: >-
    Check with `ls -l` and `namei -l` that the server's user can read and run it, that the disk is not mounted `noexec`,
    and that the package is completely installed.
  source: https://github.com/hortonworks/structor/issues/17
  examples:
  - '/etc/init.d/hadoop-hdfs-namenode: line 91: /usr/lib/hadoop/sbin/hadoop-daemon.sh: Permission denied'
- id: hdfs.start_script_may_not_write
  contains: [': Permission denied']
  pattern: '(?:line \d+: /\S+|(?:mkdir|touch|cp|mv|ln): cannot [^\n]+): Permission denied'
  meaning: The start script may not write to a directory.
  advice: >-
    Run `chown` on the named directory for the server's user. In a container, check the volume's owner on the host
    (`fsGroup` on Kubernetes) and its SELinux label (`:Z`).
  source: https://github.com/geotrellis/geodocker-cluster/issues/57
  examples:
  - '/sbin/entrypoint.sh: line 6: /data/hdfs/name/x: Permission denied'
- id: hdfs.wrong_user
  contains: [defined. Aborting operation, can only be executed by, Refusing to run as root]
  pattern: 'no [A-Z_]+_USER defined|ERROR: [^\n]* can only be executed by|Refusing to run as root'
  meaning: The server was started as the wrong user.
  advice: >-
    Start it as the owner of its data directories (`ls -ld`), often hdfs, or set HDFS_NAMENODE_USER, HDFS_DATANODE_USER
    and the others in hadoop-env.sh to that user. Root would leave files that it cannot read.
  examples:
  - 'ERROR: but there is no HDFS_NAMENODE_USER defined. Aborting operation.'
- id: hdfs.run_secure_service
  contains: [to run a secure service, JSVC_HOME is not set]
  meaning: With Kerberos and ports below 1024, a DataNode must be started as root with jsvc.
  advice: >-
    Start it as root, with HDFS_DATANODE_SECURE_USER and JSVC_HOME in hadoop-env.sh. Alternatively use
    `dfs.data.transfer.protection`, ports of 1024 and higher, and `dfs.http.policy=HTTPS_ONLY`.
  examples:
  - 'ERROR: You must be a privileged user in order to run a secure service.'
- id: hdfs.permission_denied_publickey
  contains: [Permission denied (publickey, Host key verification failed, 'ssh: Could not resolve hostname']
  meaning: '`start-dfs.sh` cannot reach a host by ssh, so nothing was started there.'
  advice: >-
    `ssh HOST true` must work without a password for the script's user. Alternatively run `hdfs --daemon start datanode`
    on that host.
  examples:
  - 'node2: Permission denied (publickey,password).'
- include: os.stopped
- id: hdfs.cannot_set_priority
  contains: [Cannot set priority of, repeated too quickly]
  meaning: The server exited right after its start.
  advice: This line does not show why. Run `bdops hdfs log FILE` on the newest `.log` or `.out` in HADOOP_LOG_DIR.
  source: https://github.com/sleighzy/ansible-zookeeper/issues/23
  examples:
  - 'hadoop-hdfs-datanode.service: Start request repeated too quickly.'

edits:
# Both must occur within one minute, because long transfers are common and a failover may have other causes.
- id: hdfs.failover_during_image_transfer
  contains: [fsimage download took, Transfer took, failed to write txns, SERVICE_NOT_RESPONDING]
  pattern: (?P<minute>\b\d\d:\d\d):\d\d\b[^\n]* took \d{3,}\.[^\n]*(?:\n[^\n]*){0,9}?\n[^\n]*\b(?P=minute):\d\d\b[^\n]*(?:failed to write txns|SERVICE_NOT_RESPONDING)
  meaning: The NameNode did not answer while it received a large image, and another one took over.
  advice: >-
    Set `dfs.image.transfer.bandwidthPerSec=52428800` and `dfs.image.compress=true` on all NameNodes. Give
    `dfs.namenode.name.dir` its own disk.
# `not the current writer epoch` comes from a JournalNode that was down when this NameNode took over.
- id: hdfs.edits_rejected_after_failover
  contains: [failed to write txns]
  pattern: failed to write txns{THROWN}last promised epoch
  meaning: Another NameNode has taken over, so the JournalNodes reject this one's edits.
  advice: >-
    The JournalNodes are healthy. This NameNode exits, and becomes the standby when it is started. Its failover
    controller's log shows why it was replaced; see also HDFS_NAMENODE_PAUSES.
  examples:
  - "2017-09-04 01:00:01,017 INFO namenode.TransferFsImage: The fsimage download took 237.14s at 141130.21 KB/s.\n2017-09-04 05:02:26,018 WARN client.QuorumJournalManager: Remote journal 192.0.2.1:8485 failed to write txns 9-9.\norg.apache.hadoop.ipc.RemoteException(java.io.IOException): IPC's epoch 778 is less than the last promised epoch 9"
# A small file with few edits took ten seconds or more.
- id: hdfs.slow_edit_loading
  contains: [loaded in, total load time]
  pattern:
  - 'size \d{1,6} edits # \d{1,3} loaded in \d{2,} seconds'
  - total size \d{1,6}(?:\.0)?, total edits \d{1,3}(?:\.0)?, total load time \d{5,}(?:\.0)? ms
  min_count: 3
  meaning: The NameNode waits a long time for each small batch of edits.
  advice: >-
    The JournalNodes look up the NameNodes' names, so remove unresponsive name servers from /etc/resolv.conf on their
    hosts. Otherwise check their disks and network.
  source: https://github.com/apache/hadoop/pull/7655
  examples:
  - 'INFO namenode.FSImage: Edits file http://jn1:8480/getJournal of size 42 edits # 2 loaded in 10 seconds'

# Why a running server does not serve or join, or runs degraded.
not_serving:
- id: hdfs.fencing_failed
  contains: [Unable to fence service by any configured method, Unable to fence old active]
  meaning: No NameNode becomes active, because the previous one could not be fenced.
  advice: >-
    Make sure that the previous NameNode's process is gone. `sshfence` cannot reach a dead host, so add
    `shell(/bin/true)` as the last line of `dfs.ha.fencing.methods`, and restart the controllers. This is safe only with
    JournalNodes, which accept one writer, and not with shared edits on NFS.
- id: hdfs.low_available_disk_space
  contains: [low on available disk space, Resources are low on NN, NameNode has no resources available]
  meaning: The NameNode entered safe mode because a disk is nearly full.
  advice: >-
    Free space on the disks of `dfs.namenode.name.dir` and of the edits, without deleting `fsimage_*` or `edits_*`. Then
    run `hdfs dfsadmin -safemode leave`. If there is free space, `dfs.namenode.resource.checked.volumes.minimum` exceeds
    the number of disks.
- id: hdfs.name_dir_failed
  contains: [Error reported on storage directory]
  meaning: The NameNode stopped using one of its storage directories.
  advice: >-
    Repair the disk, then run `hdfs dfsadmin -restoreFailedStorage true` and `hdfs dfsadmin -rollEdits`. For a new,
    empty disk, see `bdops docs HDFS_NAME_DIR_FAILED`.
- id: hdfs.journalnode_not_formatted
  contains: [not formatted, JournalNotFormattedException]
  pattern: Journal [^\n]*not formatted|JournalNotFormattedException
  meaning: A JournalNode has no edits, because its directory is new or its disk is not mounted.
  advice: >-
    Check the mount. If only this JournalNode lost its disk and all others are running, copy `current/VERSION` from
    another one, restart it, and run `hdfs dfsadmin -rollEdits`. Otherwise read HDFS_JOURNAL_QUORUM first. Do not format
    a NameNode.
- id: hdfs.journal_out_sync
  contains: [failed to write txns, JournalOutOfSyncException]
  meaning: A JournalNode fell behind, and receives no edits until the edit log is rolled.
  advice: Check its disk and log, and run `hdfs dfsadmin -rollEdits`. Do not restart another JournalNode before that.
  source: https://issues.apache.org/jira/browse/HDFS-17563
  examples:
  - "WARN client.QuorumJournalManager: Remote journal 192.0.2.1:8485 failed to write txns 4-5.\norg.apache.hadoop.ipc.RemoteException(java.io.IOException): IPC's epoch 9 is not the current writer epoch  8"
- id: hdfs.unexpected_block_pool
  contains: [Unexpected exception in block pool, encountered fatal exception and exit]
  meaning: A running DataNode has stopped its service for one NameNode.
  advice: >-
    It does not recover by itself, so run `bdops hdfs restart`. The following exception has the reason. After an
    `OutOfMemoryError`, raise its heap.
  examples:
  - 'WARN datanode.DataNode: Unexpected exception in block pool Block pool BP-1 (Datanode Uuid 1)'
- id: hdfs.block_report_failed
  contains: [Exception in BPOfferService for]
  min_count: 3
  meaning: A DataNode cannot report its blocks to a NameNode.
  advice: >-
    Restart it with `bdops hdfs restart`. This is a known bug after a disk is removed from a running DataNode
    (HDFS-17488). Blocks may appear missing until then, so delete nothing.
  source: https://github.com/apache/hadoop/pull/6759
  examples:
  - "ERROR datanode.DataNode (BPServiceActor.java:run(922)) - Exception in BPOfferService for Block pool BP-18\njava.lang.NullPointerException"
- id: hdfs.duplicate_datanode_id
  contains: [is expected to serve this storage]
  min_count: 5
  meaning: Two DataNodes have the same identity, and keep replacing each other.
  advice: >-
    If a host was cloned with its data directories, stop the clone, move its data directories away, and start it. Two
    DataNodes must not share a volume.
- id: hdfs.rack_script_failed
  contains: [Node Resolution failed, Unresolved topology mapping]
  meaning: The NameNode's rack script or table fails.
  advice: >-
    Run the script in `net.topology.script.file.name` on the NameNode hosts, as the NameNode's user, with a DataNode's
    address. See HDFS_DEFAULT_RACK.
- id: hdfs.inconsistent_checkpoint_fields
  contains: [Inconsistent checkpoint fields]
  meaning: The SecondaryNameNode has a checkpoint of another file system, and creates none for this one.
  advice: >-
    If the NameNode was formatted by mistake, restore its directory first. Then stop the SecondaryNameNode, move
    `dfs.namenode.checkpoint.dir` away, and start it. Delete that directory only after you have confirmed that all files
    are present.
  source: https://www.systutorials.com/240546/force-metadata-checkpointing-hdfs/
  examples:
  - "ERROR SecondaryNameNode: Exception in doCheckpoint\njava.io.IOException: Inconsistent checkpoint fields."
- id: hdfs.checkpoint_failed
  contains: [Exception in doCheckpoint, Failed to save in any storage directories]
  pattern: (?:Exception in doCheckpoint|Failed to save in any storage directories){DEEPEST}
  min_count: 2
  meaning: A checkpoint failed.
  advice: >-
    This is normal while a NameNode is down or in safe mode. Otherwise see HDFS_CHECKPOINT_AGE, and check that both name
    directories have space for another image. Do not restart the active NameNode before there is a checkpoint.
  examples:
  - "ERROR ha.StandbyCheckpointer: Exception in doCheckpoint\njava.io.IOException: Exception during image upload"
- id: hdfs.unresolved_datanode_registration
  contains: [Unresolved datanode registration, DisallowedDatanodeException]
  meaning: The NameNode rejects a DataNode's registration.
  advice: >-
    For `hostname cannot be resolved`, add a name for its address on the NameNode hosts. For `not in the include-list`,
    add it to the `dfs.hosts` file, and run `hdfs dfsadmin -refreshNodes`.
# Larger lengths are the first bytes of HTTP or TLS, from a harmless probe.
- id: hdfs.block_report_too_large
  contains: [is longer than maximum configured RPC length]
  pattern: length (?:\d{8}|[12]\d{8}) is longer than maximum configured RPC length
  meaning: The NameNode disconnects a DataNode whose block report is too large.
  advice: >-
    Raise `ipc.maximum.data.length` and restart the NameNodes, the standby first, or lower
    `dfs.blockreport.split.threshold` on the DataNodes. Blocks may appear missing until then, so delete nothing.
- id: hdfs.certificate_expired
  contains: [CertificateExpiredException, PKIX path building failed, certificate_expired]
  meaning: A certificate has expired or is not trusted.
  advice: >-
    Inspect it with `openssl s_client -connect HOST:PORT </dev/null | openssl x509 -noout -dates`. Renew it, or add its
    CA to the truststores in ssl-server.xml and ssl-client.xml.
- include: kerberos.clock_skew
- id: hdfs.kerberos_server_unknown
  contains: [Server not found in Kerberos database]
  min_count: 3
  meaning: The KDC has no principal for the host name that was called.
  advice: >-
    On the calling host, forward and reverse lookups (`getent hosts NAME`) must return the full name in the principal.
    Test it with `kvno hdfs/NAME`.
- include: kerberos.authentication_failed
  also_contains: [SIMPLE authentication is not enabled, Client cannot authenticate via]
  min_count: 3
  advice: '{INCLUDED} Compare `hadoop.security.authentication` on both sides.'
# A user who requests an admin operation is not a server problem.
- id: hdfs.server_invalid_kerberos_principal
  contains: [Server has invalid Kerberos principal, is not authorized for protocol]
  pattern:
  - Server has invalid Kerberos principal
  - is not authorized for protocol [^\n]*\.(?:Datanode|QJournal|Namenode)Protocol
  meaning: A server's Kerberos principal differs from the configured one.
  advice: >-
    Compare `dfs.namenode.kerberos.principal`, `dfs.datanode.kerberos.principal` and
    `dfs.journalnode.kerberos.principal` on both hosts. Check forward and reverse DNS, which determines `_HOST`.
  examples:
  - 'java.lang.IllegalArgumentException: Server has invalid Kerberos principal: hdfs/a@EXAMPLE.COM, expecting: hdfs/b@EXAMPLE.COM'
- id: hdfs.sasl_data_transfer_protection_handshake
  contains: [SASL data transfer protection handshake]
  min_count: 3
  meaning: A peer connects to a DataNode with different security settings.
  advice: >-
    Compare `dfs.data.transfer.protection` and `dfs.encrypt.data.transfer` on both sides. Clients need the cluster's
    hdfs-site.xml.
- id: hdfs.block_key_missing
  contains: [since the required block key]
  min_count: 20
  meaning: A DataNode lacks the keys for its clients' block tokens.
  advice: >-
    If this lasts more than a few minutes, restart the DataNode, and compare the clocks of the NameNodes and DataNodes.
- id: hdfs.session_expired_entering_neutral_mode
  contains: [Session expired. Entering neutral mode]
  min_count: 3
  meaning: The failover controller lost its ZooKeeper session, so the other NameNode may take over.
  advice: >-
    Run `bdops zk check`, and check garbage collection and swap on both hosts. If ZooKeeper is healthy, raise
    `ha.zookeeper.session-timeout.ms` (10000; 5000 in Hadoop 2) for both controllers.
  source: https://community.cloudera.com/t5/Support-Questions/Namenode-HA-Switchover/td-p/321630
  examples:
  - 'INFO ha.ActiveStandbyElector: Session expired. Entering neutral mode and rejoining...'
- id: hdfs.service_health_check_failed
  contains: [Service health check failed, trying to monitor health of]
  min_count: 3
  meaning: The failover controller's health check of its NameNode fails.
  advice: >-
    See HDFS_NAMENODE_DOWN and HDFS_NAMENODE_PAUSES. For long pauses, raise `ha.health-monitor.rpc-timeout.ms` (45000)
    on both hosts.
- id: hdfs.peer_unresolved
  contains: ['Invalid host name: local host is']
  min_count: 3
  needs_peers_up: true
  meaning: Another server's name does not resolve.
  advice: >-
    The name follows `destination host is`. Fix DNS or /etc/hosts. On Kubernetes, set `publishNotReadyAddresses: true`
    in the headless Service.
  source: https://github.com/helm/charts/issues/6482
  examples:
  - "WARN ha.EditLogTailer: Unable to trigger a roll of the active NN\njava.net.UnknownHostException: Invalid host name: local host is: (unknown); destination host is: \"nn-1\":9000;"
- id: hdfs.namenode_unresolved_at_start
  contains: [remains unresolved for ID, Problem connecting to server]
  pattern: remains unresolved for ID[\s\S]*(?P<cause>Problem connecting to server)
  needs_peers_up: true
  meaning: A NameNode's name did not resolve at startup, and the server has not reached a NameNode since.
  advice: >-
    Make sure that `getent hosts NAME` finds it, then restart this server. Some releases resolve the name only at
    startup.
  examples:
  - "WARN hdfs.DFSUtilClient: Namenode for batch remains unresolved for ID nn0. Check your hdfs-site.xml file\nWARN datanode.DataNode: Problem connecting to server: nn-0.hdfs:8020\nWARN datanode.DataNode: Problem connecting to server: nn-0.hdfs:8020"
- id: hdfs.retrying_connect_server
  contains: [Problem connecting to server, Retrying connect to server]
  min_count: 10
  needs_peers_up: true
  meaning: The server cannot reach the NameNode or another server.
  advice: >-
    Run `bdops hdfs status`, and `nc -vz HOST PORT` from this host. If the NameNode listens on 127.0.0.1, correct its
    name in its /etc/hosts. After an address change, restart this server.
- id: hdfs.state_store_unavailable
  contains: [StateStoreUnavailableException, namenode in the State Store, Cannot initialize State Store driver]
  min_count: 3
  meaning: A router cannot reach its State Store.
  advice: >-
    The store is usually in ZooKeeper, so run `bdops zk check`, then check `dfs.federation.router.store.driver...`.
    After three minutes, the router rejects clients.
  source: https://github.com/apache/hadoop/pull/5470
  examples:
  - 'ERROR router.Heartbeat: Cannot register namenode in the State Store'
- id: hdfs.cannot_locate_registered_namenode
  contains:
  - Cannot locate a registered namenode for
  - No namenode available to invoke
  - No namenodes available under nameservice
  meaning: A router knows no serving NameNode for a nameservice.
  advice: >-
    See HDFS_ACTIVE_NAMENODE. If the message persists two minutes after a failover, restart the router (HDFS-17166).
    Otherwise check `dfs.federation.router.monitor.namenode`.
- id: hdfs.router_safe_mode
  contains: [Router is in safe mode]
  min_count: 3
  meaning: A router rejects clients because it has just started or cannot reach its State Store.
  advice: Wait a minute after its start. If it persists, run `bdops zk check`.

blocks:
- id: hdfs.datanode_lock_held
  contains: [held time above threshold, Waited above threshold]
  pattern: FsDataset[^\n]*(?:lockHeldTimeMs|waitTimeMs)=\d{5,}
  min_count: 3
  meaning: A DataNode stalled for ten seconds or more, because one thread held its lock.
  advice: >-
    The stack below the line names the holder. The cause is usually a slow disk (`iostat -x`). If the DataNode stays
    stalled, save `jstack PID` and run `bdops hdfs restart`.
  source: https://github.com/apache/hadoop/pull/6943
  examples:
  - 'WARN impl.FsDatasetImpl: Waited above threshold(300 ms) to acquire lock: lock identifier: FsDatasetRWLock waitTimeMs=84523 ms.'
- id: hdfs.block_report_lease_expired
  contains: [BR lease 0x]
  pattern: BR lease 0x[^\n]* is not valid for
  min_count: 3
  meaning: The NameNode rejected late block reports, and the next ones are hours away.
  advice: >-
    Blocks may appear missing, so delete nothing. Run `hdfs dfsadmin -triggerBlockReport HOST:PORT` (port 9867; 50020 in
    Hadoop 2) for DataNodes with too few blocks in `bdops hdfs datanodes`. If it happens at every start, raise
    `dfs.namenode.full.block.report.lease.length.ms` (300000).
  source: https://github.com/apache/hadoop/pull/5460
  examples:
  - 'WARN BlockReportLeaseManager: BR lease 0x1 is not valid for DN 12, because the lease has expired.'
- id: hdfs.block_recovery_failed
  contains: [recover Block]
  pattern: 'recover Block: [^\n]* FAILED'
  min_count: 3
  meaning: The DataNodes could not agree on the last block of a file, which stays open.
  advice: >-
    Recovery is retried. Bring back dead or stale DataNodes. `hdfs fsck -blockId blk_N` names the file. If its writer is
    gone, close it with `hdfs debug recoverLease -path FILE -retries 5`; a live writer would fail.
  source: https://github.com/apache/hadoop/pull/6635
  examples:
  - 'WARN datanode.BlockRecoveryWorker: recover Block: RecoveringBlock{BP-1:blk_1_2} FAILED: {}'
- id: hdfs.slow_block_report
  contains: [for RPC and NN processing]
  pattern: to generate and \d{5,} msecs? for RPC and NN processing
  min_count: 3
  meaning: The NameNode is slow to process a block report.
  advice: This is normal after a NameNode start. Otherwise see HDFS_RPC_QUEUE and HDFS_NAMENODE_HEAP.
  source: https://github.com/apache/hadoop/pull/6244
  examples:
  - 'INFO datanode.DataNode: Successfully sent block report 0x5. This took 1169 msecs to generate and 60317 msecs for RPC and NN processing.'
- id: hdfs.failed_reconstruct_striped_block
  contains: [Failed to reconstruct striped block, No enough live striped blocks]
  min_count: 3
  meaning: A DataNode could not reconstruct erasure-coded blocks.
  advice: >-
    It is retried. If the count in HDFS_EC_GROUPS does not fall, too many of the source DataNodes are dead, busy or
    slow.
  source: https://github.com/apache/hadoop/pull/4138
  examples:
  - "WARN datanode.DataNode: Failed to reconstruct striped block blk_-92\njava.lang.IllegalArgumentException: No enough live striped blocks."
- id: hdfs.pending_reconstruction_monitor_timed_out
  contains: [PendingReconstructionMonitor timed out]
  min_count: 10
  meaning: Scheduled replications timed out, and are scheduled again.
  advice: >-
    Check the DataNode logs for failed transfers. If a DataNode with erasure-coded blocks is decommissioning and idles
    for minutes, lower `dfs.namenode.reconstruction.pending.timeout-sec` (300) until it is done (HDFS-16663). If the
    DataNodes are always busy, lower `dfs.namenode.replication.work.multiplier.per.iteration` instead, if it was raised.
- id: hdfs.generation_stamp_not_matched_existing
  contains: ['GenerationStamp not matched, existing replica', already exists in state FINALIZED]
  min_count: 3
  meaning: An existing replica on a DataNode blocks a new one.
  advice: >-
    A few are harmless. If the same block recurs, an undeleted stale replica may hold up a decommission (HDFS-16664).
    See HDFS_CORRUPT_REPLICAS, and find the file with `hdfs fsck -blockId blk_N`.

# Problems of a server that serves requests.
running:
- include: os.conntrack_full
  examples:
  - '[Wed Feb 20 16:38:36 2019] nf_conntrack: table full, dropping packet'
- include: jvm.full_gc
  examples:
  - "[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms"
- id: hdfs.xceiver_count
  contains: [Xceiver count]
  meaning: A DataNode rejects readers and writers because it has too many.
  advice: >-
    Raise `dfs.datanode.max.transfer.threads` (4096), and run `bdops hdfs restart`. The cause is often HBase, or a job
    with thousands of open files.
- include: os.system_file_limit
  examples:
  - 'java.nio.file.FileSystemException: /data/0/_2vr.fdx: Too many open files in system'
- include: os.too_many_open_files
  advice: '{INCLUDED} Without systemd, set `nofile` in limits.conf.'
  examples:
  - 'java.io.IOException: Too many open files'
- id: hdfs.jvm_pause
  contains: [Detected pause in JVM]
  pattern: WARN[^\n]*Detected pause in JVM
  meaning: The server paused for ten seconds or more.
  advice: >-
    Check its GC log, swap, and whether a virtual machine was migrated. A NameNode needs about 1 GB of heap per million
    files and blocks.
- id: hdfs.namenode_lock_held
  contains: [lock held for, '-lock held at']
  pattern: '{LONG_LOCK}'
  meaning: One call held the NameNode's lock for half a minute or more, which can cause a failover.
  advice: '{WHICH_CALL}.'
  examples:
  - '2021-06-08 08:57:10,000 INFO namenode.FSNamesystem: FSNamesystem write lock held for 70112 ms via'
- id: hdfs.write_lock_held
  contains: [write lock held for, read lock held for, Longest write-lock held, Longest read-lock held]
  min_count: 5
  meaning: Single calls held the NameNode's lock for seconds, and all others waited.
  advice: The following lines name the call, such as a large deletion, listing or snapshot. See HDFS_RPC_QUEUE.
  source: https://www.gresearch.com/news/hdfs-namenode-performance-diagnostics/
  examples:
  - 'INFO namenode.FSNamesystem: FSNamesystem read lock held for 12344 ms via'
- id: hdfs.slow_name_lookup
  contains: [Slow name lookup for, 'Potential performance problem: getGroups']
  min_count: 10
  meaning: Host name or group lookups are slow, and calls wait for them.
  advice: >-
    Remove unresponsive name servers from /etc/resolv.conf. For groups, run `time id USER` on the NameNode's host, and
    let `sssd` cache LDAP answers.
  examples:
  - 'WARN security.Groups: Potential performance problem: getGroups(user=user1) took 23861 milliseconds.'
- id: hdfs.journalnode_sync_slow
  contains: [Sync of transaction range]
  min_count: 5
  meaning: A JournalNode's disk is too slow for the edits.
  advice: >-
    Give `dfs.journalnode.edits.dir` its own disk. Every edit is synced, and the NameNode exits if a majority of
    JournalNodes takes 20 s.
- id: hdfs.datanode_commands_slow
  contains: [commands from NN]
  pattern: Took \d{5,} ?ms to process \d+ commands from NN
  min_count: 3
  meaning: A DataNode is slow to process NameNode commands, so its heartbeats may be late.
  advice: >-
    It is usually deleting many blocks. Wait instead of restarting it, and consider a lower `dfs.block.invalidate.limit`
    on the NameNodes. If nothing was deleted, a disk is slow.
  source: https://github.com/apache/hadoop/pull/5330
  examples:
  - 'INFO datanode.DataNode: Took 412000ms to process 3 commands from NN'
- id: hdfs.thread_died
  contains: [terminating on unexpected exception, terminating on exception]
  meaning: A thread has died, and the process continues without it.
  advice: Restart the process. Without `DomainSocketWatcher`, short-circuit readers such as HBase may hang.
  source: https://blogsarchive.apache.org/hbase/entry/an-hbase-hdfs-short-circuit
  examples:
  - 'ERROR unix.DomainSocketWatcher: Thread[Thread-9,5,main] terminating on unexpected exception'
- id: hdfs.capacity_totals_wrong
  contains: [DatanodeLifelineProtocol.sendLifeline]
  pattern: DatanodeLifelineProtocol\.sendLifeline{THROWN}NullPointerException
  meaning: The NameNode's capacity and load totals are wrong, as after a disk was added to a DataNode (HDFS-16402).
  advice: Restart the NameNodes with `bdops hdfs restart`, the standby first. Until then, writers may find no DataNode.
  source: https://github.com/apache/hadoop/pull/3839
  examples:
  - "WARN ipc.Server: IPC Server handler 5 on 8021, call Call#2 DatanodeLifelineProtocol.sendLifeline from 192.0.2.1:3\njava.lang.NullPointerException"
- id: hdfs.lost_heartbeat
  contains: [lost heartbeat from]
  min_count: 5
  meaning: The NameNode has marked DataNodes as dead.
  advice: >-
    See HDFS_DATANODE_DEAD and HDFS_DATANODE_STALE. If they are running and keep coming back, check their network and
    pauses.
- id: hdfs.slow_disk
  contains: [write data to disk cost, Slow flushOrSync]
  min_count: 20
  meaning: A DataNode's disk is slow.
  advice: Run `iostat -x` and `smartctl` for the named volume. A failing disk often becomes slow first.
- id: hdfs.slow_mirror
  contains: [write packet to mirror took]
  min_count: 20
  meaning: The next DataNode in the pipeline, or the network to it, is slow.
  advice: Look for a DataNode that many others name. See HDFS_DATANODE_SLOW.
- id: hdfs.node_too_busy
  kind: harmless
  contains: [NODE_TOO_BUSY]
  min_count: 20
  meaning: The NameNode skips DataNodes that are busier than the others.
  advice: This is harmless while others accept the blocks. If writers fail, see HDFS_DATANODE_BUSY.
  examples:
  - 'INFO blockmanagement.BlockPlacementPolicy: Not enough replicas was chosen. Reason: {NODE_TOO_BUSY=4}'
- id: hdfs.failed_place_enough_replicas
  contains: [Failed to place enough replicas]
  min_count: 20
  meaning: The NameNode cannot find enough DataNodes for new replicas.
  advice: >-
    See HDFS_CAPACITY, HDFS_DATANODE_FULL and HDFS_DATANODE_DEAD. Space may be short in only one rack or storage type.
    If all DataNodes are healthy and have space, clients cannot reach them; a client's log shows why.
  examples:
  - 'WARN blockmanagement.BlockPlacementPolicy: Failed to place enough replicas, still in need of 3 to reach 3'

# Messages of clients and tools, and NameNode messages about them.
clients:
- id: hdfs.no_datanode_for_block
  contains: [could only be replicated to 0 nodes, could only be written to 0 of]
  meaning: No DataNode accepted a client's block.
  advice: >-
    For `0 datanode(s) running`, start them. For `are excluded`, run `nc -vz DATANODE 9866` (50010 in Hadoop 2) from the
    client; outside the cluster's network, it needs `dfs.client.use.datanode.hostname=true`. Otherwise the DataNodes are
    full.
- include: hdfs_client.block_unreadable
- id: hdfs.no_replacement_datanode
  contains: [no more good datanodes being available]
  meaning: A writer lost a DataNode, and no replacement is available.
  advice: >-
    With more than three DataNodes, read their logs at that time. With three or fewer, set
    `dfs.client.block.write.replace-datanode-on-failure.policy=NEVER` for the client. It then continues with as few as
    one replica, and loses data if that one fails.
- id: hdfs.all_datanodes_bad
  contains: [are bad. Aborting]
  meaning: A writer lost every DataNode of its block.
  advice: >-
    Their logs at that time show a restart, `Xceiver count`, or a full or slow disk. A single address in the line means
    that the file has only one replica.
  source: https://github.com/apache/hadoop/pull/4366
  examples:
  - 'java.io.IOException: All datanodes [DatanodeInfoWithStorage[192.0.2.1:9866,DS-1,DISK]] are bad. Aborting...'
- id: hdfs.lease_recovery_in_progress
  contains: [ease recovery is in progress, blocks are waiting to be minimally replicated]
  min_count: 100
  meaning: A file's writer went away, and HDFS is still trying to close the file.
  advice: >-
    Retry in a minute. If it persists, bring back the dead or stale DataNodes with its last block (HDFS_DATANODE_DEAD).
    Before Hadoop 2.7.4 or 2.8.2, if all of them are decommissioning, `bdops hdfs recommission` one temporarily. Then
    run `hdfs debug recoverLease -path FILE -retries 5`.
  source: https://github.com/nukemberg/logstash-hdfs/issues/2
  examples:
  - 'RecoveryInProgressException: Failed to close file /a. Lease recovery is in progress. Try again later.'
- id: hdfs.close_timed_out
  contains: [does not have enough number of replicas]
  meaning: A client could not close its file, because the last block was not reported in time.
  advice: >-
    See HDFS_RPC_QUEUE and HDFS_DATANODE_BUSY. Meanwhile, raise the client's
    `dfs.client.block.write.locateFollowingBlock.retries` (5).
- include: hdfs_client.impersonation_denied
  also_contains: [Unauthorized connection for super-user]
  advice: '{INCLUDED} Set it on all NameNodes, then run `hdfs dfsadmin -refreshSuperUserGroupsConfiguration`.'
  source: https://henning.kropponline.de/2014/11/21/install-httpfs-gateway-kerberized-cluster/
  examples:
  - 'RemoteException(AuthorizationException): User: user1/host1@EXAMPLE.COM is not allowed to impersonate user2'
- id: hdfs.name_space_quota
  contains: [NameSpace quota, NSQuotaExceededException]
  meaning: A directory has reached its name quota.
  advice: >-
    Files and directories count, including the trash (HDFS_QUOTA). Find them with `bdops hdfs small-files DIRECTORY`.
    Merge or delete some, or run `hdfs dfsadmin -setQuota N DIRECTORY`.
  source: https://dbmentors.blogspot.com/2017/06/managing-hdfs-quotas.html
  examples:
  - 'put: The NameSpace quota (directories and files) of directory /a is exceeded: quota=1 file count=3'
- id: hdfs.space_quota
  contains: [Space quota of, SpaceQuotaExceededException]
  meaning: A directory has reached its space quota.
  advice: >-
    Show it with `hdfs dfs -count -q -h DIRECTORY` (HDFS_QUOTA). Trash and snapshots count. Even a small file reserves a
    full block for each replica while it is written, often 384 MB in all.
  source: https://www.lixu.ca/2013/12/hadoop-how-to-set-hdfs-quota.html
  examples:
  - 'put: The DiskSpace quota of /user/user1 is exceeded: quota = 2097152 B but diskspace consumed = 384 MB'
- id: hdfs.quota_storage_type
  contains: [Quota by storage type, QuotaByStorageTypeExceededException]
  meaning: A directory has reached its quota for one storage type.
  advice: >-
    Show it with `hdfs dfs -count -q -h -t SSD,DISK,ARCHIVE DIRECTORY`; HDFS_QUOTA does not cover it. Free space, or run
    `hdfs dfsadmin -setSpaceQuota SIZE -storageType TYPE DIRECTORY`.
- id: hdfs.directory_item_limit
  contains: [directory item limit of, MaxDirectoryItemsExceededException]
  meaning: A directory has reached the NameNode's limit of entries.
  advice: >-
    Delete or move old logs and scratch files there, and make the writer clean up. Do not delete or move files of a
    table, of HBase or of Flink checkpoints, which need their oldest files. `dfs.namenode.fs-limits.max-directory-items`
    can be raised to 6400000.
- id: hdfs.maximum_path_component_name_limit
  contains: [maximum path component name limit of, PathComponentTooLongException]
  meaning: A file or directory name is longer than the NameNode allows.
  advice: >-
    Make the writer use a shorter name, which is often a partition value. The limit in bytes is
    `dfs.namenode.fs-limits.max-component-length`.
- id: hdfs.max_blocks_per_file
  contains: [File has reached the limit on maximum number of blocks]
  meaning: A file has reached the NameNode's limit of blocks.
  advice: >-
    Make the writer use a larger `dfs.blocksize` or several files. The limit is
    `dfs.namenode.fs-limits.max-blocks-per-file`.
- id: hdfs.safe_mode
  contains: [Name node is in safe mode]
  meaning: The NameNode is in safe mode, and rejects writes.
  advice: HDFS_SAFE_MODE shows what it is waiting for. Do not force it to leave while blocks are missing.
  examples:
  - 'mkdir: Cannot create directory /a. Name node is in safe mode.'
- id: hdfs.client_unknown_host
  contains: [java.net.UnknownHostException]
  pattern: '(?:IllegalArgumentException: |^-\w+: )java\.net\.UnknownHostException'
  meaning: A client treats the nameservice as a host name, or cannot resolve the NameNode.
  advice: >-
    For a nameservice, give the client the cluster's hdfs-site.xml (`HADOOP_CONF_DIR`). For a host, run `getent hosts
    NAME` there; on Kubernetes, include the namespace.
  source: https://github.com/Gradiant/bigdata-charts/issues/48
  examples:
  - '-ls: java.net.UnknownHostException: host1'
- id: hdfs.threads_quota_exceeded
  kind: harmless
  contains: [threads quota is exceeded, threads quota exceeded]
  meaning: The DataNodes allow fewer concurrent moves than the balancer requests.
  advice: >-
    This is harmless, because it retries. To go faster, raise `dfs.datanode.balance.max.concurrent.moves` on the
    DataNodes (`hdfs dfsadmin -reconfig datanode HOST:PORT start`), and use `bdops hdfs rebalance --bandwidth auto`.
  source: http://people.apache.org/~liuml07/2017/05/31/My-HDFS-balancer-is-slow/
  examples:
  - 'WARN balancer.Dispatcher: Failed to move blk_1: Not able to receive block 1 because threads quota is exceeded.'
- id: hdfs.mover_ec_replica_missing
  contains: [ReplicaNotFoundException]
  pattern: op(?:Replace|Copy)Block \S*blk_-\d[^\n]*ReplicaNotFoundException
  meaning: The balancer or mover requested an erasure-coded block that the DataNode does not have.
  advice: >-
    A few come from deleted files. Many are a bug during decommissioning or maintenance, so run it again afterwards. It
    affects the balancer before Hadoop 3.2.4 and 3.3.2 (HDFS-16333), and the mover in later versions too (HDFS-17599).
- id: hdfs.no_striped_internal_block_source
  contains: [No striped internal block on source]
  min_count: 20
  meaning: The balancer skips erasure-coded blocks that are on another storage type.
  advice: >-
    No block is harmed, but the balancer is slow and loads the NameNode. Upgrade the NameNodes and the balancer to
    Hadoop 3.4 (HDFS-17243). Until then, lower `dfs.namenode.get-blocks.max-qps` on its host if needed.
- id: hdfs.dispatcher_thread_failed
  contains: [Dispatcher thread failed]
  pattern: Dispatcher thread failed{DEEPEST}
  meaning: A balancer or mover thread failed, so it may hang or move nothing.
  advice: >-
    Restart the balancer. No block is lost. A NullPointerException with erasure-coded files is fixed in Hadoop 3.2.4 and
    3.3.2 (HDFS-16268).
- id: hdfs.no_mover_threads_available
  contains: [No mover threads available, is too small for moving blocks to]
  meaning: The balancer or mover has too few threads, and is slow or hangs.
  advice: >-
    Raise `dfs.balancer.moverThreads` or `dfs.mover.moverThreads`, or request fewer concurrent moves. Before Hadoop
    2.7.4 and 2.8.2, it can hang forever (HDFS-11377); restart it, which loses no block.
- id: hdfs.blocks_pinned
  contains: [because it's pinned]
  meaning: Pinned blocks cannot be moved by the balancer or mover.
  advice: >-
    `dfs.datanode.block-pinning.enabled` keeps blocks where their writer, such as HBase, placed them. If that is
    intended, `-exclude` those DataNodes. Otherwise set it to false, and restart the DataNodes one at a time.
- id: hdfs.block_move_timed_out
  contains: [Block move timed out, Block move cancelled, dfs.balancer.max-iteration-time is passed]
  min_count: 3
  meaning: Moves of the balancer or mover time out.
  advice: >-
    A DataNode's moves share its bandwidth. Raise it with `hdfs dfsadmin -setBalancerBandwidth`, or lower
    `dfs.datanode.balance.max.concurrent.moves`. If it is always the same DataNode, check its disks and network.
- id: hdfs.mover_datanode_unreachable
  contains: [Failed to move blk_]
  pattern: Failed to move blk_(?:[^\n]{0,2000}\n)?[^\n]{0,2000}(?:ConnectException|NoRouteToHost|SocketTimeout|ConnectTimeout|Connection refused|millis timeout)
  meaning: The balancer or mover cannot reach a DataNode.
  advice: >-
    Test the addresses in the line with `nc -vz`, from its host and between the DataNodes. If they answer, they are too
    busy; request fewer concurrent moves, and see HDFS_DATANODE_STALE.
- id: hdfs.mover_target_full
  contains: [Failed to move blk_]
  pattern: Failed to move blk_(?:[^\n]{0,2000}\n)?[^\n]{0,2000}(?:DiskOutOfSpace|Out of space|No space left|Insufficient space)
  meaning: A DataNode has no space for the blocks that the balancer or mover sends.
  advice: >-
    It follows `to` in the line. Before Hadoop 3.4, the balancer ignores space used by other programs (HDFS_NON_DFS_USE,
    HDFS_DATANODE_FULL). Meanwhile, `-exclude` that DataNode.
- id: hdfs.mover_rejected
  contains: [Failed to move blk_]
  pattern: Failed to move blk_(?:[^\n]{0,2000}\n)?[^\n]{0,2000}(?:access token|ACCESS_TOKEN|InvalidEncryptionKey|InvalidBlockToken|Sasl|SASL)
  meaning: A DataNode rejects the balancer or mover.
  advice: >-
    If it worked for hours, its keys have expired, so restart it. Otherwise its host needs the DataNodes'
    `dfs.data.transfer.protection` and `dfs.encrypt.data.transfer`, and a correct clock.
- id: hdfs.id_lock_file_should_support_hflush
  contains: [Id lock file should support hflush]
  meaning: The balancer or mover cannot write its lock file, because `/system` is erasure-coded.
  advice: Run `hdfs ec -setPolicy -path /system -replicate`, delete `/system/*.id`, and start it again.
- id: hdfs.balancer_without_block_placement_policy
  contains: [Balancer without BlockPlacementPolicyDefault]
  meaning: The balancer does not support the block placement policy.
  advice: >-
    Use the tool that came with the class in `dfs.block.replicator.classname`. With the default policy, the balancer
    would move blocks against that class's rules.
- id: hdfs.cannot_identify_name_service
  contains: [cannot identify its name service, The namenode services specified in the configuration]
  meaning: The mover cannot determine the nameservice of a path.
  advice: Give the full path, `hdfs mover -p hdfs://NAMESERVICE/PATH`, with a name from `dfs.nameservices`.
- id: hdfs.failed_get_storage_policy_file
  contains:
  - Failed to get the storage policy of file
  - Ignore the directory and continue
  - Failed to get default policy for
  meaning: The mover skipped paths that it could not read.
  advice: >-
    This is harmless if they were deleted meanwhile. Otherwise run it as the HDFS superuser. `hdfs storagepolicies
    -getStoragePolicy -path PATH` shows the policy.
- id: hdfs.disk_balancer_not_enabled
  contains: [Disk Balancer is not enabled]
  meaning: The disk balancer is disabled on a DataNode.
  advice: Set `dfs.disk.balancer.enabled` to true there, and run `bdops hdfs restart`.
- id: hdfs.executing_another_plan
  contains: [Executing another plan]
  meaning: The DataNode's disk balancer is executing another plan.
  advice: >-
    Check its progress with `hdfs diskbalancer -query HOST`. Let it finish, or stop it with `-cancel`, which keeps the
    completed moves.
- id: hdfs.disk_plan_outdated
  contains:
  - Plan was generated more than
  - Plan was generated for another node
  - Invalid or mis-matched hash
  - Invalid plan version
  - Disk Balancer - Unable to find
  meaning: A DataNode rejects a disk balancer plan that is outdated.
  advice: >-
    A plan is valid for one day and for the volumes of that moment. `bdops hdfs disks HOST` creates and runs a new one.
- id: hdfs.exceeded_max_error_count
  contains: [Exceeded the max error count, Maximum error count exceeded]
  meaning: The disk balancer gave up a move because too many blocks could not be copied.
  advice: >-
    The preceding `Exception while trying to copy blocks` lines show why. For blocks that were deleted or written
    meanwhile, plan again with a higher `-maxerror`. For I/O errors, see `dmesg` and HDFS_VOLUME_FAILED.
- id: hdfs.disk_balancer_target_full
  contains: [does not have enough space to accommodate a block]
  meaning: The disk balancer stopped because the target volume is full.
  advice: Check `df`, minus `dfs.datanode.du.reserved`. Then plan again with `bdops hdfs disks HOST --dry-run`.
- id: hdfs.no_movable_source_blocks_found
  contains: [No movable source blocks found, 'No source blocks, exiting the copy', No block pools found on volume]
  meaning: The disk balancer finds no more movable blocks on a volume.
  advice: >-
    The rest is being written, is larger than the remaining amount, or is not block data, such as other programs' files
    or an upgrade's `previous`. `bdops hdfs disks HOST --dry-run` shows how much belongs to HDFS.
- id: hdfs.disk_balancing_not_needed_node
  contains: [DiskBalancing not needed for node]
  meaning: The disk balancer considers the DataNode's volumes balanced.
  advice: >-
    It accepts volumes of one storage type within 10 percentage points of their average. Try a smaller
    `-thresholdPercentage`. `bdops hdfs disks HOST --dry-run` shows the usage of each.
- id: hdfs.unable_find_specified_node
  contains: [Unable to find the specified node]
  meaning: The disk balancer does not know a DataNode of that name.
  advice: Use the `Hostname` or address from `hdfs dfsadmin -report`, without a port. The DataNode must be live.
- id: hdfs.hosts_entry_ignored
  contains: [Ignoring in the]
  pattern: Failed to (?:resolve address|parse) `[^\n]*Ignoring in the \w+ list
  meaning: The NameNode ignores an entry in its hosts files, so that DataNode is neither excluded nor admitted.
  advice: >-
    Correct or remove the entry, or use the address. `getent hosts NAME` must find it on each NameNode host. Then run
    `hdfs dfsadmin -refreshNodes`.
- id: hdfs.decommission_queue_full
  contains: [nodes will be tracked at a time]
  meaning: More DataNodes are decommissioning than the NameNode tracks at a time.
  advice: >-
    The others wait, and dead DataNodes may occupy the slots (HDFS_DATANODE_LEAVING). The limit is
    `dfs.namenode.decommission.max.concurrent.tracked.nodes`.
- id: hdfs.decommission_monitor_failed
  contains: [DatanodeAdminMonitor caught exception]
  pattern: DatanodeAdminMonitor caught exception(?![^\n]*\n?[^\n]*invalid state)
  meaning: The NameNode's decommission monitor failed for a DataNode.
  advice: >-
    No block is harmed, but the decommission may never finish. Run `bdops hdfs recommission`, and start over. If the
    error recurs, fail over to the other NameNode.
- id: hdfs.decommission_waits_for_open_file
  contains: ['Is Open File: true']
  meaning: A decommission waits for a file that is open for writing.
  advice: >-
    Find the file with `hdfs dfsadmin -listOpenFiles -blockingDecommission` (in Hadoop 2, `hdfs fsck / -openforwrite`).
    Let its writer close it, or if the writer is gone, run `hdfs debug recoverLease -path FILE`.
- id: hdfs.decommission_waits_for_replicas
  contains: ['Is current datanode decommissioning: true']
  pattern: 'Is Open File: false[^\n]*Is current datanode decommissioning: true'
  min_count: 3
  meaning: A decommission waits for under-replicated blocks.
  advice: >-
    This is normal while it runs. If the same block appears for hours, find its file with `hdfs fsck -blockId blk_N`. It
    may have corrupt replicas, or more `Expected Replicas` than DataNodes remain. See HDFS_DATANODE_LEAVING.
- id: hdfs.balancer_exiting_upgrade_not_finalized
  contains: [Balancer exiting as upgrade is not finalized]
  meaning: The balancer does not run during an upgrade.
  advice: >-
    Run it after the upgrade (HDFS_UPGRADE, HDFS_ROLLING_UPGRADE). Do not finalize just to run the balancer, because
    that rules out a rollback.
- id: hdfs.not_suitable_striped_ec_files
  contains: [is not suitable for Striped EC files]
  meaning: The mover skipped erasure-coded files.
  advice: They support only the policies HOT, COLD and ALL_SSD. Set one with `hdfs storagepolicies -setStoragePolicy`.
- id: hdfs.failed_move_some_block
  contains: [Failed to move some block, Some blocks can't be moved]
  meaning: The mover exited before all blocks were on the storage type of their policy.
  advice: >-
    The preceding `Failed to move` lines show why. If there are none, too few DataNodes have space of that type; compare
    `hdfs storagepolicies -listPolicies` with `bdops hdfs disks --dry-run`. Completed moves are kept, so run it again.
- id: hdfs.stale_decommission_tracking
  contains: ['is in an invalid state! Invalid state: In Service']
  meaning: The NameNode still tracks a DataNode whose decommission or maintenance was ended.
  advice: >-
    No block is harmed. Old versions repeat this until the NameNode is restarted (HDFS-16676). `bdops hdfs datanodes`
    shows the state, and `bdops hdfs decommission` starts over.
- id: hdfs.no_block_moved
  contains: [No block has been moved for, No block can be moved]
  meaning: The balancer exited before the cluster was balanced.
  advice: >-
    The preceding `Failed to move` lines show why. If there are none, racks, storage types or
    `dfs.balancer.getBlocks.min-block-size` (10 MB) prevent the remaining moves. `bdops hdfs rebalance` names the
    obstacle; see also HDFS_SKEW.
  examples:
  - No block has been moved for 5 iterations. Exiting...
- id: hdfs.own_lock
  contains: ['namenodes  = ', 'namenodes = ']
  pattern: namenodes +=[^\n]*://[^\n]*, \w+://[^\n]*\n(?:(?![^\n]*namenodes +=)[^\n]*\n)*?[^\n]*(?P<lock>nother (?:[Bb]alancer|Mover) is running)
  meaning: The balancer or the mover was given several NameNodes, and may have found its own lock.
  advice: >-
    If the `namenodes =` line has one nameservice twice, with and without a trailing `/` (HDFS-8897), waiting does not
    help. Write `fs.defaultFS` as `hdfs://NAMESERVICE` in all files on that host, or without HA as in
    `dfs.namenode.rpc-address`. If they differ, another run holds `/system/*.id` in one of them.
- id: hdfs.metrics_source_balancer
  contains: [Metrics source Balancer-, Metrics source Mover-]
  meaning: The balancer or mover exited at the start of another pass, because it registers its metrics twice.
  advice: >-
    This bug in the tool (HDFS-17648, HDFS-16867) harms no data, and completed moves are kept. Run it again until it is
    done, or use the tool of a newer Hadoop. The servers need no restart.
- id: hdfs.another_mover_running
  contains: [Another Mover is running]
  meaning: A mover is already running, or one has just died.
  advice: >-
    `hdfs dfs -ls /system/mover.id` shows since when. Without a process, the lease expires within an hour. The storage
    policy satisfier (`dfs.storage.policy.satisfier.mode`) takes the same lock.
- id: hdfs.another_balancer_running
  contains: [nother Balancer is running, nother balancer is running]
  meaning: A balancer is already running, or one has just died.
  advice: '`hdfs dfs -ls /system/balancer.id` shows since when. Without a process, the lease expires within an hour.'
- id: hdfs.lease_expired
  contains: [LeaseExpiredException, No lease on]
  min_count: 3
  meaning: A client wrote to a file that had been deleted or taken over.
  advice: Two jobs or attempts write to the same path, or something cleans up too early. HDFS is not at fault.
- include: hdfs_client.permission_denied
  advice: '{INCLUDED} Without Kerberos, `HADOOP_USER_NAME` sets a client''s user.'
  examples:
  - 'put: Permission denied: user=user1, access=WRITE, inode=/a'

# Frequent messages that need no action. They are reported last.
harmless:
- id: hdfs.killed_by_stop_script
  contains: [did not stop gracefully after]
  meaning: The stop script killed the server, because it did not stop in time.
  advice: No data is lost. Set HADOOP_STOP_TIMEOUT (5) in hadoop-env.sh to 60 or more.
  examples:
  - 'WARNING: namenode did not stop gracefully after 5 seconds: Trying to kill with kill -9'
- id: hdfs.sigterm
  contains: [RECEIVED SIGNAL 15]
  meaning: A person or the service manager stopped the server.
  advice: '`journalctl` and `last` on the host show who. If nobody is working on it, start it.'
- id: hdfs.standby_contacted
  contains: [is not supported in state standby]
  meaning: A client contacted the standby NameNode first.
  advice: >-
    This is harmless, because it moves on to the active one. If jobs fail with it, they use a NameNode's address instead
    of the nameservice, or no NameNode is active.
- id: hdfs.unable_trigger_roll_active_nn
  contains: [Unable to trigger a roll of the active NN]
  pattern: Unable to trigger a roll of the active NN(?![^\n]*\n[^\n]*UnknownHostException)
  meaning: The standby found no active NameNode to roll the edit log.
  advice: This is harmless while the other NameNode restarts. If it persists, see HDFS_ACTIVE_NAMENODE.
  examples:
  - "WARN ha.EditLogTailer: Unable to trigger a roll of the active NN\njava.net.ConnectException: refused"
- id: hdfs.premature_eof
  contains: [Premature EOF, Connection reset by peer, client has stopped reading]
  meaning: A client closed its connection during a transfer.
  advice: >-
    This is harmless after a killed job, a health check or a partial read. If many occur at once, look for `Xceiver
    count`.
- id: hdfs.replica_moved
  contains: [ReplicaNotFoundException]
  meaning: A client requested a replica that has been moved or deleted.
  advice: This is harmless, because it tries another DataNode.
- id: hdfs.excess_types_chosen_block
  contains: [excess types chosen for block]
  meaning: The NameNode finds no excess erasure-coded block to delete.
  advice: >-
    This is harmless while the balancer runs, or after a failover until all DataNodes have reported. If the same block
    appears for days, check `hdfs fsck -blockId BLOCK` for wasted space.
- id: hdfs.unable_load_native_library
  contains: [Unable to load native-hadoop library]
  meaning: Hadoop runs without its native library.
  advice: This is harmless. Checksums and compression are slower.
