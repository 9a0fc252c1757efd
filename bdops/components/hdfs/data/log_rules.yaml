# The messages of HDFS's logs that bdops knows, a server's or a client's. `readings/log_texts.py` says how they are written.
#
# The texts are those of Hadoop 2.6 to 3.5 (`FSImage`, `FSEditLog`, `FSEditLogLoader`, `JournalSet`, `IPCLoggerChannel`,
# `Journal`, `TransferFsImage`, `DataStorage`, `DataNode`, `BPServiceActor`, `InstrumentedLock`, `BlockReportLeaseManager`,
# `BlockRecoveryWorker`, `ErasureCodingWorker`, `ZKFailoverController`, `hadoop-functions.sh`, `hadoop-daemon.sh`), of Java
# and ssh, and of what operators pasted in public.

fragments:
  FROM_ACTIVE: >-
    Is another NameNode active? Do not restart that one. Make a checkpoint there (`hdfs dfsadmin -safemode enter`,
    `-saveNamespace`, `-safemode leave`; nobody can write meanwhile), then run `hdfs namenode -bootstrapStandby` here,
    but not during a rolling upgrade
  STARTS_NOT: (?:Failed to start namenode|Exception in namenode join|Exception in secureMain|Failed to start journalnode|Failed to start JournalNode|Failed to start secondary namenode)
  # 30 s and more. The failover controller waits 45 s.
  LONG_MS: (?:[3-9]\d{4}|\d{6,}) ?ms
  LONG_LOCK: (?:(?:read|write) lock held for|-lock held at [^\n]* for) {LONG_MS}
  # Between them stands a cause. It counts within the same ten minutes alone: the lines of many days are read.
  AT: (?P<when>\d\d[ T]\d\d:\d)\d:\d\d
  THEN_REFUSED: (?:[^\n]*\n){1,40}?[^\n]*(?P=when)\d:\d\d(?:[^\n]*\n){0,4}?[^\n]*less than the last promised epoch
  WHICH_CALL: >-
    The stack below the line names the call. As a rule it deletes a snapshot or a huge directory: delete less at a time,
    at a quiet hour. Until then a higher `ha.health-monitor.rpc-timeout.ms` (45 s) makes the failover controllers wait
  COPY_FIRST: Copy the directories of all NameNodes and JournalNodes before you change anything

# Why a process ends, or does not start, the surest first.
fatal:
# `host:port: text` is how a NameNode lists why too few JournalNodes took its edits (QuorumException).
- id: hdfs.disks_journalnodes_full
  contains: [No space left on device]
  pattern: '\S:\d{4,5}: No space left on device'
  meaning: The disks of the JournalNodes are full.
  advice: >-
    Make room on the disks of the JournalNodes, and delete no `edits_*` there. Then start it: nothing is lost. Old edits
    go after a checkpoint, see HDFS_CHECKPOINT_AGE.
# A pause makes the lock of that moment look long, so it comes first.
- id: hdfs.stood_still_so_long_another
  contains: [Detected pause in JVM]
  pattern: '{AT}[^\n]*Detected pause in JVM[^\n]* {LONG_MS}{THEN_REFUSED}'
  meaning: It stood still so long that another NameNode took over.
  advice: >-
    Start it: it becomes the standby, and nothing is lost. The line below that one says whether garbage was collected:
    then it needs a larger heap (HDFS_NAMENODE_HEAP). Else its host stood still: swap, or a busy hypervisor.
- id: hdfs.one_call_held_lock_so
  contains: [lock held for, '-lock held at']
  pattern: ^(?=[^\n]*{LONG_LOCK})[^\n]*?{AT}{THEN_REFUSED}
  meaning: One call held its lock so long that another NameNode took over.
  advice: 'Start it: it becomes the standby, and nothing is lost. {WHICH_CALL}.'
- id: hdfs.less_than_last_promised_epoch
  contains: [less than the last promised epoch, '<= last promise']
  pattern: '\S:\d{4,5}: (?:IPC''s epoch \d+ is less than the last promised epoch|Proposed epoch \d+ <= last promise)'
  meaning: Another NameNode had taken over, so the JournalNodes refused its edits.
  advice: >-
    Start it: it becomes the standby, and nothing is lost. If it happens again and again: it stands still (garbage
    collection), one call keeps it busy (`lock held` in its log), or it loses ZooKeeper; see HDFS_NAMENODE_PAUSES and
    its failover controller's log.
- id: hdfs.invalid_log_manifest
  contains: [Invalid log manifest]
  meaning: A JournalNode has two unfinished files of edits, as one was left when it died.
  advice: >-
    Stop the JournalNode that the line names, move the older `edits_inprogress_*` away, and start it (HDFS-16645). Do
    that only while another one has a finished file (`edits_NUMBER-NUMBER`) from the same number on; keep what you move,
    and do one JournalNode after the other. Then start the NameNode.
- id: hdfs.already_finalized_segment
  contains: [Already have a finalized segment, seems to contain valid transactions]
  meaning: The JournalNodes have newer edits than its image and its own edits.
  advice: >-
    Is another NameNode active? `hdfs namenode -bootstrapStandby` here. Else copy the directories of all NameNodes and
    JournalNodes before you change anything, and see whether its directories are old ones, from a backup or another
    disk.
- id: hdfs.error_authenticating_endpoint
  contains: [Error while authenticating with endpoint]
  pattern: '\S:\d{4,5}: Error while authenticating with endpoint'
  meaning: The JournalNodes cannot copy edits from each other.
  advice: >-
    Its log says why the JournalNodes cannot copy from each other: a certificate that is not trusted, or a login that
    fails. Mend that there (ssl-client.xml, keytabs), then start it. Nothing is lost: empty none of them.
- id: hdfs.incompatible_cluster_id_journal
  contains: [Incompatible clusterID for journal, Incompatible namespaceID for journal]
  pattern: '\S:\d{4,5}: Incompatible (?:clusterID|namespaceID) for journal'
  meaning: The JournalNodes have the edits of another file system than its own.
  advice: >-
    Format nothing, and empty no JournalNode. Was this NameNode formatted, or is its disk not mounted? Give it its old
    directory back. Is another NameNode active? `hdfs namenode -bootstrapStandby` here.
- id: hdfs.could_not_format_one_more_journalnodes
  contains: [Could not format one or more JournalNodes]
  meaning: JournalNodes that have edits already were to be formatted.
  advice: >-
    Do they have the edits of a cluster that runs? Then leave them: a new one among them gets `current/VERSION` from
    another, see HDFS_JOURNAL_QUORUM. Is the cluster new, and has no file yet? Move their directories away, and try
    again.
- id: hdfs.unable_check_if_jns_ready_formatting
  contains: [Unable to check if JNs are ready for formatting]
  meaning: Not all JournalNodes answer, and the first format needs all of them.
  advice: >-
    Is the cluster new? Start the JournalNodes that the lines below name, then try again. Has it files already? Then
    format nothing: start the NameNode, or run `hdfs namenode -bootstrapStandby`.
- id: hdfs.configured_shared_edits_storage
  contains: [from the configured shared edits storage]
  meaning: The JournalNodes lack edits that a new standby needs.
  advice: >-
    Make a checkpoint on the active NameNode (`hdfs dfsadmin -safemode enter`, `-saveNamespace`, `-safemode leave`;
    nobody can write meanwhile), then run `hdfs namenode -bootstrapStandby` again.
# With three NameNodes it goes on from one `remote NN` to the next.
- id: hdfs.namespace_information_active_nn
  contains: [namespace information from active NN, namespace information from any remote NN]
  meaning: It reaches no NameNode to copy the image from.
  advice: >-
    Start the other NameNode first, and see from this host that its RPC port answers (`nc -vz HOST 8020`). Then run
    `hdfs namenode -bootstrapStandby` again.
- id: hdfs.layout_version_remote_node
  contains: [Layout version on remote node]
  meaning: The other NameNode has another version of Hadoop.
  advice: Install that version here, then run `hdfs namenode -bootstrapStandby` again.
- id: hdfs.unable_construct_journal
  contains: [Unable to construct journal]
  meaning: The name of a JournalNode does not resolve on its host.
  advice: >-
    Mend the names of `dfs.namenode.shared.edits.dir` in DNS or /etc/hosts, and start it. On Kubernetes the
    JournalNodes' headless Service needs `publishNotReadyAddresses: true`.
- id: hdfs.majority_journalnodes_did_not_answer
  contains: [failed for required journal]
  pattern: failed for required journal{THROWN}Timed out waiting
  meaning: A majority of the JournalNodes did not answer in time.
  advice: >-
    Start it: nothing is lost. Then look at the disks of the JournalNodes, the network, and its own garbage collection.
    To gain time, raise `dfs.qjournal.write-txns.timeout.ms` (20000) on the NameNodes.
- id: hdfs.could_not_write_majority_journalnodes
  contains: [failed for required journal]
  meaning: It could not write to a majority of the JournalNodes.
  advice: >-
    See HDFS_JOURNAL_QUORUM: start the JournalNodes first, then it. Nothing is lost. Empty and format none of them.
- id: hdfs.out_order_edit_log
  contains: [out-of-order edit in the edit log]
  meaning: Its edits are mixed with those of another time or another NameNode.
  advice: >-
    {FROM_ACTIVE}. Is none active? {COPY_FIRST}, then see which `edits_*` have the same numbers, and which directory
    came from elsewhere. No `-recover`: it leaves edits out.
- id: hdfs.gap_edit_log
  contains: [gap in the edit log, Gap in transactions]
  meaning: Edits are missing that its image needs.
  advice: >-
    {FROM_ACTIVE}. Is none active? {COPY_FIRST}, then look for the missing `edits_*` on each of them. No `-recover`: it
    goes on without them.
- id: hdfs.old_layout_version
  contains: [old layout version]
  pattern: image contains an old layout version
  meaning: Its software is newer than its image, and nobody told it to upgrade.
  advice: >-
    Is a rolling upgrade under way (`hdfs dfsadmin -rollingUpgrade query`)? Start it with `-rollingUpgrade started`. If
    not, start the old version again: nothing has changed yet. Then begin with `hdfs dfsadmin -rollingUpgrade prepare`.
- id: hdfs.previous_fs_state_should_not_exist
  contains: [previous fs state should not exist during upgrade]
  meaning: It was started with `-upgrade` again, and the last upgrade is not finalised.
  advice: >-
    Start it without `-upgrade`: take that out of its unit or container. See HDFS_UPGRADE before you finalise the last
    one.
- id: hdfs.reserved_path
  contains: [is a reserved path]
  meaning: Files have names that its new version keeps for itself.
  advice: >-
    Start the old version again: nothing has changed yet. Rename these files (`.snapshot`, `/.reserved`), then upgrade;
    or upgrade with `-upgrade -renameReserved`.
- id: hdfs.unexpected_version
  contains: [Unexpected version, Unsupported layout version, is newer than the supported LV]
  pattern: 'Unexpected version of [^\n]*Reported: |Unsupported layout version|is newer than the supported LV'
  meaning: Its data was written by a newer version of Hadoop.
  advice: >-
    Start the newer version again. The way back from an upgrade is `-rollingUpgrade rollback` or `-rollback`, and loses
    what was written since: docs first, and edit no VERSION file.
- id: hdfs.image_folder_reboot_empties
  contains: [storage directory does not exist or is not accessible]
  pattern: Directory /(?:tmp|run|var/run|dev/shm)/[^\n]*storage directory does not exist
  meaning: Its image was in a folder that a reboot empties.
  advice: >-
    Format nothing yet: without the image no file can be read. Is another NameNode active? `hdfs namenode
    -bootstrapStandby` here. Or has a SecondaryNameNode a checkpoint? `hdfs namenode -importCheckpoint` reads it: what
    was written since is lost. Then let `dfs.namenode.name.dir` and `dfs.datanode.data.dir` lead to disks that last:
    stop one server at a time, and copy its folders there first.
- id: hdfs.namenode_not_formatted
  contains: [NameNode is not formatted, storage directory does not exist or is not accessible]
  meaning: Its directory for the image is empty, or not there.
  advice: >-
    Format nothing. Is the disk mounted, does `dfs.namenode.name.dir` name the right folder, and may its user read it?
    Is the disk lost, and another NameNode active? `hdfs namenode -bootstrapStandby` here, but not during a rolling
    upgrade. Only a cluster that never had a file is formatted.
- id: hdfs.failed_load_fs_image_file
  contains: [Failed to load FSImage file, No valid image files found]
  meaning: None of its images can be read.
  advice: >-
    {FROM_ACTIVE}. Is none active? {COPY_FIRST}. Another directory of `dfs.namenode.name.dir`, the other NameNode, or a
    backup (`bdops hdfs snapshot`) may have a whole one. An older one needs all edits since: else newer files are lost,
    and their blocks deleted. Is the cluster new, and has no file yet? Then its first format was broken off: begin with
    an empty directory.
- id: hdfs.only_namenode_another_journalnode_may_access
  contains: [Only Namenode and another JournalNode may access]
  meaning: The JournalNodes refuse to give it their edits.
  advice: >-
    JournalNodes know servers by their Kerberos principals, with the host's name in them. Mend the names of the
    NameNodes and JournalNodes in DNS, forwards and backwards, and start it. The edits are whole.
- id: hdfs.got_premature_end_file_txid
  contains: [got premature end-of-file at txid]
  meaning: It did not get all edits from the JournalNodes.
  advice: >-
    Look in its log for `Got error reading edit log input stream`. A refusal, a certificate or a network fault is no
    damage: mend it, and start it again. If there is none of these: {FROM_ACTIVE}.
- id: hdfs.read_invalid_opcode
  contains: [Read invalid opcode]
  meaning: It cannot read edits of a newer version of Hadoop, or they are damaged.
  advice: >-
    Has the active NameNode a newer version? Install that here, and start it; with `-rollingUpgrade started`, while such
    an upgrade is under way. If both have the same: {FROM_ACTIVE}. Is none active? {COPY_FIRST}: another directory or
    JournalNode may have these edits whole.
- id: hdfs.operation_delete_snapshot_op
  contains: [on operation DeleteSnapshotOp]
  pattern: on operation DeleteSnapshotOp{THROWN}SnapshotException
  meaning: It reads of the deletion of a snapshot that is gone.
  advice: >-
    Was `dfs.namenode.snapshot.deletion.ordered` switched off? Switch it on again, and start it (HDFS-15590). If not:
    {FROM_ACTIVE}.
- id: hdfs.could_not_provision_trash_directory
  contains: [Could not provision Trash directory]
  pattern: Could not provision Trash directory[^\n]*Exiting
  meaning: It could not make a trash folder in a directory with snapshots, and ended for that.
  advice: Set `dfs.namenode.snapshot.trashroot.enabled=false`, and start it (HDFS-15961).
- id: hdfs.too_little_memory
  contains:
  - while tailing edits. Shutting down
  - Failed to apply edit log operation
  - Encountered exception on operation
  - Error replaying edit log
  pattern: (?:while tailing edits. Shutting down|Failed to apply edit log operation|Encountered exception on operation|Error replaying edit log){THROWN}OutOfMemoryError
  meaning: It has too little memory.
  advice: &too_little_memory >-
    Raise its heap, and start it: -Xmx in HDFS_NAMENODE_OPTS, HDFS_DATANODE_OPTS or HDFS_JOURNALNODE_OPTS of
    hadoop-env.sh (HADOOP_... in Hadoop 2). A NameNode, and a DataNode too, wants about 1 GB for each million of blocks.
- id: hdfs.max_op_size
  contains: [but maxOpSize =]
  meaning: An edit is larger than its `dfs.namenode.max.op.size`.
  advice: >-
    Set `dfs.namenode.max.op.size` to at least the size in the message, on all NameNodes and JournalNodes, and start it.
    If the setting was never lowered and the size is absurd, the edit log is damaged: {FROM_ACTIVE}.
- id: hdfs.edit_exceeds_limit_lower_here
  contains:
  - while tailing edits. Shutting down
  - Failed to apply edit log operation
  - Encountered exception on operation
  - Error replaying edit log
  pattern: (?:while tailing edits. Shutting down|Failed to apply edit log operation|Encountered exception on operation|Error replaying edit log){THROWN}(?:Cannot add additional XAttr|snapshot limit is|snapshot quota is|exceeds maximum of|XAttr is too big)
  meaning: An edit exceeds a limit that is lower here than where the edit was written.
  advice: >-
    The edits are intact. Give this NameNode the limit that the active one has or had, and start it:
    `dfs.namenode.fs-limits.*`, `dfs.namenode.snapshot.max.limit` or `dfs.namenode.snapshot.filesystem.limit`.
- id: hdfs.save_leases_found_path
  contains:
  - while tailing edits. Shutting down
  - Failed to apply edit log operation
  - Encountered exception on operation
  - Error replaying edit log
  - saveLeases found path
  meaning: It cannot apply an edit; the exception after that line has the reason.
  advice: >-
    If the exception names a limit or a setting, restore its former value first. Otherwise: {FROM_ACTIVE}. Is none
    active? {COPY_FIRST}, and search Hadoop's JIRA for the exception in its log. `-recover` deletes edits: on a copy
    alone.
- id: hdfs.potentially_corrupted
  contains: [is potentially corrupted]
  pattern: saved FsImage [^\n]* is potentially corrupted
  meaning: The image that it wrote is damaged, and it ended for that.
  advice: >-
    Restart no other NameNode: its last good image may be old. {COPY_FIRST}, and keep every `fsimage_*`. Search Hadoop's
    JIRA for the errors before this line.
- id: hdfs.there_stream_available_read
  contains: [when there is a stream available for read]
  meaning: It was to become active, and had not read all edits.
  advice: >-
    Start it: it reads them first, and nothing is lost. With `dfs.ha.tail-edits.in-progress` it may happen again
    (HDFS-16689).
- id: hdfs.incompatible_cluster_ids
  contains: [Incompatible clusterIDs, Incompatible namespaceIDs, Cluster IDs not matched]
  meaning: Its blocks belong to another file system than the NameNode's.
  advice: >-
    Delete nothing on it: these may be the only copies. Was a NameNode formatted, or has it lost its disk? Stop that
    NameNode, and give it its old directory back. Empty the data directories only if the DataNode comes from another
    cluster, whose data nobody needs.
- id: hdfs.other_storage_directory
  contains: [from other StorageDirectory]
  meaning: One of its disks belongs to another DataNode.
  advice: >-
    Put the disk back where it was, or take it out of `dfs.datanode.data.dir`, and start it. Delete nothing on it, and
    do not edit VERSION: two would have one identity.
- id: hdfs.too_low_communicate
  contains: [too low to communicate with this]
  meaning: It and the NameNode are too many versions apart.
  advice: >-
    `reported NameNode version is too low`: NameNodes are upgraded first. Start the DataNode's old version until they
    have the new one. `reported DataNode version is too low`: upgrade the DataNode.
- id: hdfs.too_many_failed_volumes
  contains: [Too many failed volumes, shutting down due to failed volumes]
  meaning: More of its disks failed than it may lose.
  advice: >-
    Replace the disk, or take it out of `dfs.datanode.data.dir`, and start it: the blocks of the other disks count
    again. `dfs.datanode.failed.volumes.tolerated` (0) lets it run on with fewer disks.
- id: hdfs.invalid_value_configured_dfs_datanode_failed
  contains: [Invalid value configured for dfs.datanode.failed.volumes, Invalid volume failure]
  meaning: '`dfs.datanode.failed.volumes.tolerated` does not fit the number of its disks.'
  advice: Set it to less than the number of folders in `dfs.datanode.data.dir`, and start it.
- id: hdfs.namenode_does_not_let_finds
  contains: [Initialization failed for]
  pattern: Initialization failed for{THROWN}hostname cannot be resolved
  meaning: The NameNode does not let it in, as it finds no name for its address.
  advice: >-
    Give its address a name on the hosts of the NameNodes (reverse DNS, /etc/hosts). On Kubernetes set
    `dfs.namenode.datanode.registration.ip-hostname-check=false` there, and restart them, the standby first.
- id: hdfs.namenode_does_not_let
  contains: [Initialization failed for]
  pattern: Initialization failed for{THROWN}denied communication
  meaning: The NameNode does not let it in.
  advice: >-
    Add it to the include file (`dfs.hosts`) of all NameNodes, then `hdfs dfsadmin -refreshNodes`, and start it. Was it
    taken out on purpose? Leave it.
- id: hdfs.not_protected
  contains: [It is not protected because, when trying to bind to]
  meaning: The folder of its socket for local reads is not there, or others may write to it.
  advice: >-
    The folder of `dfs.domain.socket.path`, and all above it, must belong to root or its own user, and be writable for
    nobody else. /run is empty after a reboot: let systemd-tmpfiles make the folder.
- id: hdfs.max_locked_memory_size
  contains: [max locked memory size]
  meaning: It may lock less memory than its cache wants.
  advice: Raise the limit (`LimitMEMLOCK=` of its unit), or lower `dfs.datanode.max.locked.memory`, and start it.
- id: hdfs.block_access_tokens
  contains: [but block access tokens, Inconsistent configuration of block access tokens]
  meaning: Kerberos is on, and block access tokens are not.
  advice: Set `dfs.block.access.token.enable=true` on all NameNodes and DataNodes, and start it.
- id: hdfs.cannot_start_secure
  contains: [Cannot start secure]
  meaning: With Kerberos it wants privileged ports, or SASL and HTTPS.
  advice: >-
    Set `dfs.data.transfer.protection`, a port of 1024 or higher, and `dfs.http.policy=HTTPS_ONLY`; or start it by jsvc,
    with ports below 1024. Do as the other DataNodes do.
- id: hdfs.received_sasl_token
  contains: [received SASL token, SASL authentication failed using login context, 'event state: AuthFailed']
  meaning: Its Kerberos login at ZooKeeper fails.
  advice: >-
    `Server not found in Kerberos database`: `ha.zookeeper.quorum` needs the hosts' full names, as in ZooKeeper's
    principal. Does that not begin with `zookeeper/`? Set `-Dzookeeper.sasl.client.username=NAME` in HDFS_ZKFC_OPTS.
    Else try the keytab of its JAAS file with `kinit -kt`.
- id: hdfs.could_not_create_ha
  contains:
  - Couldn't create /hadoop-ha
  - Couldn't set ACLs on parent ZNode
  - Couldn't clear parent znode
  - Couldn't determine existence of znode
  - from Zookeeper. code:NOAUTH
  pattern:
  - (?:Couldn't (?:create /hadoop-ha|set ACLs on parent ZNode|clear parent znode|determine existence of znode))(?!{THROWN}(?:ConnectionLoss|SessionExpired))
  - from Zookeeper\. code:NOAUTH
  meaning: ZooKeeper does not let it use the znode of the election.
  advice: >-
    `NoAuth`: another login made that znode, as before Kerberos was switched on. `getAcl /hadoop-ha` in zkCli.sh shows
    whose it is. Make `ha.zookeeper.acl` and `ha.zookeeper.auth` alike on both hosts. If that does not help, have
    ZooKeeper's super user give it the right ACL (`setAcl -R`); delete nothing there.
- id: hdfs.parent_znode_does_not_exist
  contains: [Parent znode does not exist]
  meaning: ZooKeeper has no znode for the election of the NameNodes.
  advice: >-
    Is `ha.zookeeper.quorum` the right ensemble, and has that its data (`bdops zk status`)? Then stop all failover
    controllers, that of the active NameNode last. Run `hdfs zkfc -formatZK` on one host. Start that of the active
    NameNode first: another one would take over, and not fence it. It touches no file of HDFS.
- id: hdfs.unable_connect_zookeeper_quorum
  contains: [Unable to connect to ZooKeeper quorum, Not retrying further znode, ConnectionLoss for /hadoop-ha]
  meaning: The failover controller does not reach ZooKeeper.
  advice: '`bdops zk check` first. Once there is a quorum, start it.'
- id: hdfs.mismatched_address_stored_zk
  contains: [Mismatched address stored in ZK]
  meaning: ZooKeeper has the old address of a NameNode that was moved.
  advice: >-
    Stop all failover controllers, that of the active NameNode last. Run `hdfs zkfc -formatZK` on one host. Start that
    of the active NameNode first: another one would take over, and not fence it. It touches no file of HDFS.
- id: hdfs.automatic_failover_not_enabled
  contains:
  - Automatic failover is not enabled for
  - You must configure a fencing method
  - Missing required configuration 'ha.zookeeper
  meaning: The failover controller lacks a setting.
  advice: >-
    Set `ha.zookeeper.quorum`, `dfs.ha.automatic-failover.enabled=true` and `dfs.ha.fencing.methods` on its host as on
    the other NameNode's, and start it.
- id: hdfs.cannot_tell_which_namenode_name
  contains: [remains unresolved for ID, Could not determine own NN ID, Could not get the namenode ID of this node]
  pattern: remains unresolved for ID[^\n]*(?:\n[^\n]*){0,20}?Could not (?:determine own NN|get the namenode) ID
  meaning: It cannot tell which NameNode it is, as the name of one does not resolve on its host.
  advice: >-
    On its host `getent hosts NAME` must find the names of `dfs.namenode.rpc-address...`: mend DNS or /etc/hosts, and
    start it. On Kubernetes the headless Service needs `publishNotReadyAddresses: true`.
- id: hdfs.ha_not_enabled_namenode
  contains:
  - HA is not enabled for this namenode
  - Could not get the namenode ID of this node
  - Could not determine own NN ID
  - Could not determine namespace id
  - Expected at least 2 NameNodes in namespace
  - multiple addresses that match local node's address
  meaning: Its settings do not tell which NameNode is the one of its host.
  advice: >-
    `dfs.ha.namenodes.NAMESERVICE` needs both, and one `dfs.namenode.rpc-address...` the name of its host, not
    `localhost`. If the names are right, set `dfs.ha.namenode.id` on each host.
- id: hdfs.acquired_nodename
  contains: [acquired by nodename, has already locked the storage directory]
  pattern: acquired by nodename (?P<own>\d+@\S+)(?:[^\n]*\n)+?[^\n]*another node\s+(?P=own) has already locked
  meaning: 'It has locked this directory itself: two of its directories are one, or its first try failed.'
  advice: >-
    `readlink -f` on each folder of `dfs.namenode.name.dir` or `dfs.datanode.data.dir` shows links to one place: leave
    only one of them there. If there are none: the first `Initialization failed` or I/O error in its log names the
    reason, often a disk. Mend that, stop it wholly, and start it.
- id: hdfs.cannot_lock_storage
  contains: [Cannot lock storage, has already locked the storage directory]
  meaning: Another process uses its directory.
  advice: >-
    Another process uses its directory: `ps -ef | grep proc_` on its host. Stop an old one that never ended. Two servers
    must not have one directory or volume. Deleting `in_use.lock` does not help.
- include: os.disk_full
  advice: Give the disk room, then start it. Old server logs may go; delete no `fsimage_*`, `edits_*` or `blk_*`.
- include: jvm.thread_limit
  advice: >-
    Raise the limits of its user and unit (`ulimit -u`, `TasksMax=`), and the host's `kernel.pid_max`, then start it.
    More heap makes it worse.
- include: jvm.heap_unavailable
  contains: [Could not reserve enough space for]
  advice: See with `free -g` what else is there. Stop that, or lower -Xmx in hadoop-env.sh, and start it.
- id: hdfs.maximum_jvm_memory_only
  contains: [maximum JVM memory is only, OutOfMemoryError]
  pattern: Cache capacity is set at[^\n]*maximum JVM memory is only[^\n]*(?:\n[^\n]*)*?OutOfMemoryError
  meaning: Its cache of edits is too large for its heap.
  advice: >-
    Lower `dfs.journalnode.edit-cache-size.bytes` (1048576) on all JournalNodes, or raise their heap, and start it.
- include: jvm.out_of_memory
  contains: [OutOfMemoryError, insufficient memory for the Java Runtime]
  advice: *too_little_memory
- include: os.killed
# Java writes a name twice where it is that of its own host.
- id: hdfs.unknown_host
  contains: [UnknownHostException, Unresolved address]
  pattern: 'UnknownHostException: (\S+): \1(?:: |$)|(?:Problem binding to|to null:0) [^\n]*Unresolved address'
  meaning: Its own name does not resolve on its host.
  advice: >-
    Give what `hostname -f` prints an address, in DNS or /etc/hosts, and start it. On Kubernetes its StatefulSet needs a
    headless Service, with `publishNotReadyAddresses: true`.
- id: hdfs.name_settings_does_not_resolve
  contains:
  - Failed to start namenode
  - Exception in namenode join
  - Exception in secureMain
  - Failed to start journalnode
  - Failed to start JournalNode
  - Failed to start secondary namenode
  pattern: '{STARTS_NOT}{THROWN}(?P<said>UnknownHostException: [^\n]*)'
  meaning: A name in its settings does not resolve on its host.
  advice: >-
    The line has the name: mend DNS or /etc/hosts, or correct it in core-site.xml and hdfs-site.xml. Is it the name of a
    nameservice? Then hdfs-site.xml lacks its NameNodes.
- include: os.address_not_local
  advice: >-
    Set `dfs.namenode.rpc-bind-host` and `http-bind-host` to 0.0.0.0 behind NAT or on Kubernetes. Else correct the name
    in its settings, DNS or /etc/hosts.
- id: hdfs.permission_denied
  contains: ['Exception: Permission denied']
  pattern: '(?:Problem binding to|to null:0) [^\n]*Permission denied|(?:Socket|Bind)Exception: Permission denied'
  meaning: It may not listen at a port below 1024.
  advice: >-
    Only root may. Do as the other servers do: ports of 1024 and higher, or a start as root by jsvc
    (`HDFS_DATANODE_SECURE_USER`; Hadoop 2: `HADOOP_SECURE_DN_USER`).
- include: os.port_in_use
  also_contains: [Port in use]
  advice: >-
    `ss -ltnp` on its host shows by whom: often an old process of its own that never ended. Stop that one first. A port
    of 32768 or higher, as those of Hadoop 2, any client may take: put it into the host's
    `net.ipv4.ip_local_reserved_ports`.
- id: hdfs.keytab_does_not_exist
  contains:
  - Keytab does not exist
  - Keytab not defined in configuration
  - 'Exception: Could not read signature secret file'
  meaning: It lacks a file for the logins to its web pages.
  advice: >-
    A keytab: put that of `HTTP/HOST` where the line says, readable for its user
    (`dfs.web.authentication.kerberos.keytab`). The secret: the same file on all hosts, at
    `hadoop.http.authentication.signature.secret.file`.
- include: kerberos.keytab_login_failed
  also_contains: [Login failure, LoginException]
- id: hdfs.keystore_tampered
  contains: [Keystore was tampered with, keystore password was incorrect]
  meaning: The password of its keystore is wrong.
  advice: 'Compare `ssl-server.xml` with the keystore: `keytool -list -keystore FILE`.'
# Clients that may not do something are `Permission denied: user=`, and no trouble of the server's.
- id: hdfs.permission_denied_operation_not_permitted
  contains:
  - (Permission denied)
  - Operation not permitted
  - Directory is not writable
  - 'IOException: Cannot create directory'
  - 'IOException: Cannot remove current directory'
  meaning: It may not write to its folders.
  advice: >-
    Somebody started it as another user, often root; or the disk is read-only (`dmesg`). Give its data and log folders
    back to its user (`chown -R`), and start it as that user.
- include: jvm.wrong_java_version
  also_contains: [does not "opens, 'getSubject is ', Unrecognized VM option]
  advice: >-
    Start it with the Java that its release wants: 8 for Hadoop 2 to 3.2, 8 or 11 for 3.3 and 3.4, 17 for 3.5. Look at
    JAVA_HOME in hadoop-env.sh. `Unrecognized VM option`: take that one out of the ..._OPTS there.
- id: hdfs.jars_do_not_fit_together
  contains:
  - Failed to start namenode
  - Exception in namenode join
  - Exception in secureMain
  - Failed to start journalnode
  - Failed to start JournalNode
  - Failed to start secondary namenode
  pattern: '{STARTS_NOT}{THROWN}(?P<said>java\.lang\.(?:NoSuchMethod|NoClassDefFound|NoSuchField|AbstractMethod)Error)'
  meaning: It has jars that do not fit together.
  advice: >-
    Compare `hdfs classpath` and HADOOP_CLASSPATH with those of a server that runs: jars of another version are there,
    or some are missing, as after half an upgrade. Install the package again.
- id: hdfs.does_not_work_libraries_host
  contains:
  - Failed to start namenode
  - Exception in namenode join
  - Exception in secureMain
  - Failed to start journalnode
  - Failed to start JournalNode
  - Failed to start secondary namenode
  pattern: '{STARTS_NOT}{THROWN}(?P<said>java\.lang\.(?:InternalError|UnsatisfiedLinkError|SecurityException: Can not initialize crypto))'
  meaning: Its Java does not work with the libraries of its host.
  advice: >-
    Install the updates of Java and of the system's libraries (`nss` on Red Hat) together, as on a host where it runs,
    and start it. Its data are not touched.
- id: hdfs.file_settings_name_not_there
  contains:
  - Failed to start namenode
  - Exception in namenode join
  - Exception in secureMain
  - Failed to start journalnode
  - Failed to start JournalNode
  - Failed to start secondary namenode
  pattern: '{STARTS_NOT}{THROWN}(?P<said>java\.io\.FileNotFoundException: [^\n]*No such file or directory)'
  meaning: A file that its settings name is not there.
  advice: >-
    The line names it. Is it a keystore (ssl-server.xml), a keytab, or a list of hosts (`dfs.hosts`)? Copy it from a
    host where the server runs. Is it in a data directory? Then see first whether the disk is mounted.
- include: jvm.main_class_missing
  also_contains: [JAVA_HOME is not set]
  advice: Set JAVA_HOME in hadoop-env.sh, not in a shell's profile, and see that HADOOP_HOME is the installed version's.
- id: hdfs.valid_host_port_authority
  contains:
  - valid host:port authority
  - 'Incorrect configuration: namenode'
  - Invalid URI for NameNode address
  - missing NameNode address
  meaning: The NameNode's address is missing from its settings, or is wrong.
  advice: >-
    Compare `fs.defaultFS` and `dfs.namenode.rpc-address...` of its core-site.xml and hdfs-site.xml with a server's that
    runs. HADOOP_CONF_DIR may lead to an empty folder.
- id: hdfs.directories_failed_load
  contains: [directories have failed to load, directories are failed to load, dfs.datanode.data.dir are invalid]
  meaning: None of its data directories can be used.
  advice: Its log says why, for each data directory. Are the disks mounted? Delete nothing on them.
- id: hdfs.could_not_instantiate_key_provider_uri
  contains: [Could not instantiate KeyProvider for uri]
  meaning: Its settings name no key server that there is.
  advice: >-
    Correct `hadoop.security.key.provider.path` in its core-site.xml (`dfs.encryption.key.provider.uri` in Hadoop 2), as
    in `kms://https@HOST:9494/kms`. Are there no encryption zones? Then take the setting out. Else no file in them can
    be read without that server: never delete its keys.
- include: jvm.heap_too_small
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
  meaning: It does not start, for a reason that bdops does not know.
  advice: Read the exception in its log, and the last `Caused by` below it. Format nothing, and delete no data.
- id: hdfs.error_unable_create
  contains: ['ERROR: Unable to create', 'ERROR: Unable to write in']
  pattern: 'ERROR: Unable to (?:create|write in) \S+ Aborting'
  meaning: Its script may not write to the folder of logs or of process ids.
  advice: >-
    The line names the folder: give it to the server's user (`chown`), or set HADOOP_LOG_DIR and HADOOP_PID_DIR in
    hadoop-env.sh. Then start it.
- id: hdfs.running_process
  contains: [running as process]
  pattern: running as process \d+\.\s+Stop it first
  meaning: Its script believes that it runs already.
  advice: >-
    `ps -p NUMBER` with the number in the line. Is it the server? Then it runs: stop that first to start it anew. Is it
    another program? Delete the `.pid` file in HADOOP_PID_DIR, and start it.
- id: hdfs.sh_permission_denied
  contains: ['.sh: Permission denied', status=203/EXEC, status=126]
  meaning: Its start script may not be run.
  advice: >-
    `ls -l` on the script and `namei -l` on its path: the server's user must be able to read and run it. A disk that is
    mounted with `noexec` forbids it too. Was the package installed to its end?
- id: hdfs.start_script_may_not_write
  contains: [': Permission denied']
  pattern: '(?:line \d+: /\S+|(?:mkdir|touch|cp|mv|ln): cannot [^\n]+): Permission denied'
  meaning: Its start script may not write to a folder.
  advice: >-
    The line names it: give it to the server's user (`chown`). In a container that is the owner of the volume on the
    host (`fsGroup` on Kubernetes), and with SELinux its label (`:Z`).
- id: hdfs.defined_aborting_operation
  contains: [defined. Aborting operation, can only be executed by, Refusing to run as root]
  pattern: 'no [A-Z_]+_USER defined|ERROR: [^\n]* can only be executed by|Refusing to run as root'
  meaning: Somebody started it as the wrong user.
  advice: >-
    Start it as the user that owns its data directories (`ls -ld`), often hdfs. Or set HDFS_NAMENODE_USER,
    HDFS_DATANODE_USER and the others in hadoop-env.sh to that user; root would leave files that it cannot read.
- id: hdfs.run_secure_service
  contains: [to run a secure service, JSVC_HOME is not set]
  meaning: With Kerberos and ports below 1024 a DataNode starts as root, by jsvc.
  advice: >-
    Start it as root, with HDFS_DATANODE_SECURE_USER and JSVC_HOME in hadoop-env.sh. Or do without:
    `dfs.data.transfer.protection`, ports of 1024 and higher, `dfs.http.policy=HTTPS_ONLY`.
- id: hdfs.permission_denied_publickey
  contains: [Permission denied (publickey, Host key verification failed, 'ssh: Could not resolve hostname']
  meaning: '`start-dfs.sh` does not get to a host by ssh, so nothing was started there.'
  advice: >-
    `ssh HOST true`, as the user who runs the script, must need no password. Or start the server on its own host: `hdfs
    --daemon start datanode`.
- include: os.stopped
- id: hdfs.cannot_set_priority
  contains: [Cannot set priority of, repeated too quickly]
  meaning: It ended right after its start.
  advice: >-
    Its log says why, not this line: the newest `.log`, else `.out`, in HADOOP_LOG_DIR on its host. `bdops hdfs log
    FILE` explains it.

edits:
# Within one minute: a long transfer is usual, and a failover may have other causes.
- id: hdfs.fsimage_download_took
  contains: [fsimage download took, Transfer took, failed to write txns, SERVICE_NOT_RESPONDING]
  pattern: (?P<minute>\b\d\d:\d\d):\d\d\b[^\n]* took \d{3,}\.[^\n]*(?:\n[^\n]*){0,9}?\n[^\n]*\b(?P=minute):\d\d\b[^\n]*(?:failed to write txns|SERVICE_NOT_RESPONDING)
  meaning: The NameNode did not answer while it received a large image, and lost its place to another one.
  advice: >-
    Have images sent more slowly: `dfs.image.transfer.bandwidthPerSec=52428800` on all NameNodes, and
    `dfs.image.compress=true`. Give `dfs.namenode.name.dir` a disk of its own.
# `not the current writer epoch` is a JournalNode that was away when this NameNode took over.
- id: hdfs.another_namenode_taken_over_so
  contains: [failed to write txns]
  pattern: failed to write txns{THROWN}last promised epoch
  meaning: Another NameNode has taken over, so the JournalNodes refuse the edits of this one.
  advice: >-
    No fault of the JournalNodes. This one ends, and comes back as the standby once it is started. Why it lost its
    place, its failover controller's log says at that time; see HDFS_NAMENODE_PAUSES.
# Few edits in a small file, and ten seconds or more.
- id: hdfs.total_load_time
  contains: [loaded in, total load time]
  pattern:
  - 'size \d{1,6} edits # \d{1,3} loaded in \d{2,} seconds'
  - total size \d{1,6}(?:\.0)?, total edits \d{1,3}(?:\.0)?, total load time \d{5,}(?:\.0)? ms
  min_count: 3
  meaning: The NameNode waits long for each small piece of edits.
  advice: >-
    The JournalNodes look up the names of the NameNodes first: take name servers that do not answer out of
    /etc/resolv.conf on their hosts. Else a disk or the network there is slow.

# Why one that runs does not serve or join, or what it does without.
not_serving:
- id: hdfs.unable_fence_service_any_configured_method
  contains: [Unable to fence service by any configured method, Unable to fence old active]
  meaning: No NameNode becomes active, as the old one could not be fenced.
  advice: >-
    See that the old NameNode's process is gone, or stop it. Is its host dead? `sshfence` can never reach it: set
    `shell(/bin/true)` as the last line of `dfs.ha.fencing.methods`, and restart the controllers. That is safe with
    JournalNodes alone, which obey one writer; with shared edits on NFS it is not.
- id: hdfs.low_available_disk_space
  contains: [low on available disk space, Resources are low on NN, NameNode has no resources available]
  meaning: The NameNode went into safe mode, as a disk of its directories is nearly full.
  advice: >-
    Make room on the disks of `dfs.namenode.name.dir` and of the edits: old server logs may go, no `fsimage_*` and no
    `edits_*`. Then `hdfs dfsadmin -safemode leave`. Is there room? Then `dfs.namenode.resource.checked.volumes.minimum`
    is more than the disks that it has.
- id: hdfs.error_reported_storage_directory
  contains: [Error reported on storage directory]
  meaning: The NameNode gave up one of its directories for image and edits.
  advice: >-
    Repair the disk, then run `hdfs dfsadmin -restoreFailedStorage true` and `hdfs dfsadmin -rollEdits`. A new, empty
    disk needs more steps: see `bdops docs HDFS_NAME_DIR_FAILED`.
- id: hdfs.not_formatted
  contains: [not formatted, JournalNotFormattedException]
  pattern: Journal [^\n]*not formatted|JournalNotFormattedException
  meaning: 'A JournalNode has no edits: its directory is new, or its disk is not mounted.'
  advice: >-
    Is the disk mounted? If it is lost on one JournalNode alone, and all others run, copy `current/VERSION` there from
    another one, restart it, then `hdfs dfsadmin -rollEdits`. If not, see HDFS_JOURNAL_QUORUM first. Format no NameNode.
- id: hdfs.journal_out_sync
  contains: [failed to write txns, JournalOutOfSyncException]
  meaning: A JournalNode was left behind, and gets no edits until the edit log is rolled.
  advice: >-
    Look at its disk and its log. `hdfs dfsadmin -rollEdits` lets it take part again. Restart no other JournalNode
    before.
- id: hdfs.unexpected_block_pool
  contains: [Unexpected exception in block pool, encountered fatal exception and exit]
  meaning: A DataNode runs, and has given up its work for a NameNode.
  advice: >-
    Restart it: `bdops hdfs restart`. It does not begin again by itself. The exception below the line says why;
    `OutOfMemoryError`: raise its heap.
- id: hdfs.bp_offer_service
  contains: [Exception in BPOfferService for]
  min_count: 3
  meaning: A DataNode cannot tell a NameNode of its blocks.
  advice: >-
    Restart it: `bdops hdfs restart`. After a disk was taken out while it ran this is a known fault (HDFS-17488). Until
    then blocks may count as missing: delete nothing.
- id: hdfs.expected_serve_storage
  contains: [is expected to serve this storage]
  min_count: 5
  meaning: Two DataNodes have one identity, and take each other's place.
  advice: >-
    Was a host cloned with its data directories? Stop the clone, move its data directories away, and start it. Two
    DataNodes must not have one volume.
- id: hdfs.node_resolution_failed
  contains: [Node Resolution failed, Unresolved topology mapping]
  meaning: The NameNode's script or table of racks fails.
  advice: >-
    Run the script of `net.topology.script.file.name` on the NameNodes' hosts, as their user, with the address of a
    DataNode. See HDFS_DEFAULT_RACK.
- id: hdfs.inconsistent_checkpoint_fields
  contains: [Inconsistent checkpoint fields]
  meaning: The SecondaryNameNode has the checkpoint of another file system, and makes none of this one.
  advice: >-
    Was the NameNode formatted on purpose? If not, give that its right directory first. Then stop the SecondaryNameNode,
    move its own directory away (`dfs.namenode.checkpoint.dir`), and start it: it fetches the image anew. Delete that
    directory only when all files are there.
- id: hdfs.do_checkpoint
  contains: [Exception in doCheckpoint, Failed to save in any storage directories]
  pattern: (?:Exception in doCheckpoint|Failed to save in any storage directories){DEEPEST}
  min_count: 2
  meaning: A checkpoint failed.
  advice: >-
    The line says why. While a NameNode is down or in safe mode that is usual. If not, see HDFS_CHECKPOINT_AGE. Do the
    name directories of both have room for one more image? Do not restart the active NameNode before there is a
    checkpoint.
- id: hdfs.unresolved_datanode_registration
  contains: [Unresolved datanode registration, DisallowedDatanodeException]
  meaning: The NameNode refuses a DataNode.
  advice: >-
    `hostname cannot be resolved`: give its address a name on the NameNodes' hosts. `not in the include-list`: add it to
    the file of `dfs.hosts`, then `hdfs dfsadmin -refreshNodes`.
# Longer ones are the first letters of HTTP or TLS: a probe or a scan, which does no harm.
- id: hdfs.longer_than_maximum_configured_rpc_length
  contains: [is longer than maximum configured RPC length]
  pattern: length (?:\d{8}|[12]\d{8}) is longer than maximum configured RPC length
  meaning: The NameNode cuts off a DataNode whose block report is too long.
  advice: >-
    Raise `ipc.maximum.data.length` on the NameNodes, and restart them, the standby first; or lower
    `dfs.blockreport.split.threshold` on the DataNodes. Until then blocks may count as missing: delete nothing.
- id: hdfs.certificate_expired
  contains: [CertificateExpiredException, PKIX path building failed, certificate_expired]
  meaning: A certificate has expired, or is not trusted.
  advice: >-
    `openssl s_client -connect HOST:PORT </dev/null | openssl x509 -noout -dates` shows it. Renew it, or add its
    authority to the truststore of ssl-server.xml and ssl-client.xml.
- include: kerberos.clock_skew
- id: hdfs.server_not_found_kerberos_database
  contains: [Server not found in Kerberos database]
  min_count: 3
  meaning: Kerberos does not know a server by the name that it was asked for.
  advice: >-
    `getent hosts NAME` and the way back from its address must give the name in its principal, in full. Mend DNS or
    /etc/hosts of the host that asks; `kvno hdfs/NAME` tells whether it is right.
- include: kerberos.authentication_failed
  also_contains: [SIMPLE authentication is not enabled, Client cannot authenticate via]
  min_count: 3
  advice: >-
    `klist` as the user who asks. A server's own: try its keytab with `kinit -kt`, and compare
    `hadoop.security.authentication` of both sides.
# Users that ask for what only admins may are no trouble of a server's.
- id: hdfs.server_invalid_kerberos_principal
  contains: [Server has invalid Kerberos principal, is not authorized for protocol]
  pattern:
  - Server has invalid Kerberos principal
  - is not authorized for protocol [^\n]*\.(?:Datanode|QJournal|Namenode)Protocol
  meaning: A server has another Kerberos principal than its settings say.
  advice: >-
    Compare `dfs.namenode.kerberos.principal`, `dfs.datanode.kerberos.principal` and
    `dfs.journalnode.kerberos.principal` on both hosts, then DNS forwards and backwards: `_HOST` becomes the name that
    it gives.
- id: hdfs.sasl_data_transfer_protection_handshake
  contains: [SASL data transfer protection handshake]
  min_count: 3
  meaning: Clients or DataNodes reach a DataNode with other security settings than its own.
  advice: >-
    Compare `dfs.data.transfer.protection` and `dfs.encrypt.data.transfer` of both. Clients need the cluster's
    hdfs-site.xml.
- id: hdfs.since_required_block_key
  contains: [since the required block key]
  min_count: 20
  meaning: A DataNode lacks the keys for the tokens that clients bring.
  advice: >-
    Does it last longer than some minutes? Restart the DataNode: it fetches the keys anew. Then compare the clocks of
    the NameNodes and DataNodes.
- id: hdfs.session_expired_entering_neutral_mode
  contains: [Session expired. Entering neutral mode]
  min_count: 3
  meaning: The failover controller loses ZooKeeper, so the other NameNode may take over.
  advice: >-
    `bdops zk check`, and the garbage collection and swap of both hosts. Is ZooKeeper well? Raise
    `ha.zookeeper.session-timeout.ms` (10000; Hadoop 2: 5000) for both controllers.
- id: hdfs.service_health_check_failed
  contains: [Service health check failed, trying to monitor health of]
  min_count: 3
  meaning: The failover controller hears nothing good from its NameNode.
  advice: >-
    See HDFS_NAMENODE_DOWN and HDFS_NAMENODE_PAUSES. Does the NameNode only stand still for long? Raise
    `ha.health-monitor.rpc-timeout.ms` (45000) on both hosts.
- id: hdfs.invalid_host_name_local
  contains: ['Invalid host name: local host is']
  min_count: 3
  needs_peers_up: true
  meaning: The name of another server does not resolve on its host.
  advice: >-
    The line names it after `destination host is`. Mend DNS or /etc/hosts. On Kubernetes a pod that is not ready has no
    name: set `publishNotReadyAddresses: true` in its headless Service.
- id: hdfs.name_namenode_did_not_resolve
  contains: [remains unresolved for ID, Problem connecting to server]
  pattern: remains unresolved for ID[\s\S]*(?P<said>Problem connecting to server)
  needs_peers_up: true
  meaning: The name of a NameNode did not resolve when it started, and it has not reached one since.
  advice: >-
    Does `getent hosts NAME` on its host find the NameNode now? Then restart this one: some releases look the name up at
    their start alone. Else mend DNS or /etc/hosts first.
- id: hdfs.retrying_connect_server
  contains: [Problem connecting to server, Retrying connect to server]
  min_count: 10
  needs_peers_up: true
  meaning: It does not reach the NameNode, or another server.
  advice: >-
    Is that one up (`bdops hdfs status`)? Then from this host: `nc -vz HOST PORT`. A NameNode that listens on 127.0.0.1
    has its own name there in /etc/hosts. After a move to a new address restart this one.
- id: hdfs.state_store_unavailable
  contains: [StateStoreUnavailableException, namenode in the State Store, Cannot initialize State Store driver]
  min_count: 3
  meaning: A router does not reach its State Store.
  advice: >-
    `bdops zk check`, for it is in ZooKeeper as a rule; then `dfs.federation.router.store.driver...` of the routers.
    After three minutes without it a router refuses clients.
- id: hdfs.cannot_locate_registered_namenode
  contains:
  - Cannot locate a registered namenode for
  - No namenode available to invoke
  - No namenodes available under nameservice
  meaning: A router knows no NameNode that serves for a nameservice.
  advice: >-
    See HDFS_ACTIVE_NAMENODE of that nameservice. Was there a failover just now? Wait two minutes; a router that still
    says it then needs a restart (HDFS-17166). Else look at `dfs.federation.router.monitor.namenode`.
- id: hdfs.router_safe_mode
  contains: [Router is in safe mode]
  min_count: 3
  meaning: A router refuses clients, as it does not reach its State Store, or has just started.
  advice: 'Wait a minute after its start. If it stays: `bdops zk check`, for the State Store is in ZooKeeper as a rule.'

blocks:
- id: hdfs.held_time_above_threshold
  contains: [held time above threshold, Waited above threshold]
  pattern: FsDataset[^\n]*(?:lockHeldTimeMs|waitTimeMs)=\d{5,}
  min_count: 3
  meaning: A DataNode stands still for ten seconds and more, as all wait for one of its threads.
  advice: >-
    The stack below the line names who holds up the others; as a rule it is a slow disk (`iostat -x`). Does it not go
    on? `jstack PID` into a file, then `bdops hdfs restart`.
- id: hdfs.br_lease
  contains: [BR lease 0x]
  pattern: BR lease 0x[^\n]* is not valid for
  min_count: 3
  meaning: The NameNode refused lists of blocks that came too late, and DataNodes send the next one after hours.
  advice: >-
    Blocks may count as missing: delete nothing. `hdfs dfsadmin -triggerBlockReport HOST:PORT` for the DataNodes that
    `bdops hdfs datanodes` shows with too few blocks (port 9867; Hadoop 2: 50020). If it happens at each start: raise
    `dfs.namenode.full.block.report.lease.length.ms` (300000).
- id: hdfs.recover_block
  contains: [recover Block]
  pattern: 'recover Block: [^\n]* FAILED'
  min_count: 3
  meaning: DataNodes could not agree on the last block of a file, which stays open.
  advice: >-
    It is tried again. Bring back DataNodes that are dead or stale. `hdfs fsck -blockId blk_N` names the file. Has its
    writer gone? Then `hdfs debug recoverLease -path FILE -retries 5` closes it; a writer that is still there would
    fail.
- id: hdfs.rpc_nn_processing
  contains: [for RPC and NN processing]
  pattern: to generate and \d{5,} msecs? for RPC and NN processing
  min_count: 3
  meaning: The NameNode takes long for a DataNode's list of blocks.
  advice: 'After a start of the NameNode this is usual: wait. Else see HDFS_RPC_QUEUE and HDFS_NAMENODE_HEAP.'
- id: hdfs.failed_reconstruct_striped_block
  contains: [Failed to reconstruct striped block, No enough live striped blocks]
  min_count: 3
  meaning: A DataNode could not rebuild units of erasure-coded files.
  advice: >-
    It is tried again. See HDFS_EC_GROUPS: does the number not fall? Then too few units can be read: their DataNodes are
    dead, busy or slow.
- id: hdfs.pending_reconstruction_monitor_timed_out
  contains: [PendingReconstructionMonitor timed out]
  min_count: 10
  meaning: Copies that the NameNode ordered were not made in time, and it orders them anew.
  advice: >-
    The logs of the DataNodes say whether copying fails. Does one with erasure-coded files leave, and rest for minutes?
    Then lower `dfs.namenode.reconstruction.pending.timeout-sec` (300) until it is done (HDFS-16663). Are they busy all
    the time? Then leave that, and lower `dfs.namenode.replication.work.multiplier.per.iteration` if it was raised.
- id: hdfs.generation_stamp_not_matched_existing
  contains: ['GenerationStamp not matched, existing replica', already exists in state FINALIZED]
  min_count: 3
  meaning: A DataNode has a copy of a block that is in the way of a new one.
  advice: >-
    A few do no harm. Is it the same block again and again? Then that copy may be an old one that is not deleted, and a
    decommission waits for it (HDFS-16664): see HDFS_CORRUPT_REPLICAS. `hdfs fsck -blockId blk_N` names the file.

# What a server that serves suffers from.
running:
- include: os.conntrack_full
- include: jvm.full_gc
- id: hdfs.xceiver_count
  contains: [Xceiver count]
  meaning: A DataNode refuses readers and writers, as it has too many.
  advice: >-
    Raise `dfs.datanode.max.transfer.threads` (4096) on the DataNodes, then `bdops hdfs restart`. Often it is HBase, or
    a job with thousands of open files.
- include: os.system_file_limit
- include: os.too_many_open_files
  advice: Without systemd it is `nofile` in limits.conf; else {MORE_FILES}.
- id: hdfs.stood_still_ten_seconds_more
  contains: [Detected pause in JVM]
  pattern: WARN[^\n]*Detected pause in JVM
  meaning: It stood still for ten seconds and more.
  advice: >-
    Look at its garbage collection log, at swap, and whether a virtual machine was moved. A NameNode wants about 1 GB of
    heap for each million of files and blocks.
- id: hdfs.one_call_held_namenode_lock
  contains: [lock held for, '-lock held at']
  pattern: '{LONG_LOCK}'
  meaning: One call held the NameNode's lock for half a minute or more, which can cause a failover.
  advice: '{WHICH_CALL}.'
- id: hdfs.write_lock_held
  contains: [write lock held for, read lock held for, Longest write-lock held, Longest read-lock held]
  min_count: 5
  meaning: Single calls kept the NameNode busy for seconds, and all others waited.
  advice: >-
    The lines below it name the call: the deletion of a huge directory, a listing, a snapshot. See HDFS_RPC_QUEUE.
- id: hdfs.slow_name_lookup
  contains: [Slow name lookup for, 'Potential performance problem: getGroups']
  min_count: 10
  meaning: Names of hosts, or the groups of users, are looked up slowly, and calls wait for that.
  advice: >-
    Take name servers that do not answer out of /etc/resolv.conf. For groups: see that LDAP answers (`time id USER` on
    the NameNode's host), and let `sssd` keep what it said.
- id: hdfs.sync_transaction_range
  contains: [Sync of transaction range]
  min_count: 5
  meaning: The disk of a JournalNode is too slow for the edits.
  advice: >-
    Give `dfs.journalnode.edits.dir` a disk of its own: every edit is synced, and the NameNode ends when most
    JournalNodes take 20 s.
- id: hdfs.commands_nn
  contains: [commands from NN]
  pattern: Took \d{5,} ?ms to process \d+ commands from NN
  min_count: 3
  meaning: A DataNode is long busy with what the NameNode asks of it, and its heartbeats may come late.
  advice: >-
    As a rule it deletes many blocks: wait, and do not restart it. To ease it lower `dfs.block.invalidate.limit` on the
    NameNodes. If nothing was deleted, a disk is slow.
- id: hdfs.terminating_unexpected
  contains: [terminating on unexpected exception, terminating on exception]
  meaning: One of its threads has died, and the process goes on without it.
  advice: >-
    Restart this process. `DomainSocketWatcher` is for reads of local files: without it a client such as HBase may hang.
- id: hdfs.datanode_lifeline_protocol_send
  contains: [DatanodeLifelineProtocol.sendLifeline]
  pattern: DatanodeLifelineProtocol\.sendLifeline{THROWN}NullPointerException
  meaning: The NameNode's sums of room and load are wrong, as after a DataNode got a new disk (HDFS-16402).
  advice: 'Restart the NameNodes, the standby first: `bdops hdfs restart`. Until then writers may find no DataNode.'
- id: hdfs.lost_heartbeat
  contains: [lost heartbeat from]
  min_count: 5
  meaning: The NameNode has taken DataNodes for dead.
  advice: >-
    See HDFS_DATANODE_DEAD and HDFS_DATANODE_STALE. Do they run, and come back again and again? Then it is the network
    to them, or they stand still for long.
- id: hdfs.write_data_disk_cost
  contains: [write data to disk cost, Slow flushOrSync]
  min_count: 20
  meaning: A disk of a DataNode is slow.
  advice: The line names the volume. Look at `iostat -x` and `smartctl` there; a disk that dies gets slow first.
- id: hdfs.write_packet_mirror_took
  contains: [write packet to mirror took]
  min_count: 20
  meaning: The next DataNode, or the network to it, is slow.
  advice: 'Many DataNodes that complain of the same one name the culprit: see HDFS_DATANODE_SLOW.'
- id: hdfs.node_too_busy
  kind: harmless
  contains: [NODE_TOO_BUSY]
  min_count: 20
  meaning: The NameNode passes over DataNodes that are busier than the others.
  advice: >-
    No harm while others take the blocks. If writers fail: HDFS_DATANODE_BUSY says whether all with room are passed
    over, and what to set.
- id: hdfs.failed_place_enough_replicas
  contains: [Failed to place enough replicas]
  min_count: 20
  meaning: The NameNode does not find enough DataNodes for new copies.
  advice: >-
    See HDFS_CAPACITY, HDFS_DATANODE_FULL and HDFS_DATANODE_DEAD. With few racks or with storage policies (SSD, ARCHIVE)
    room may be missing there alone. Are all well, and have room? Then clients do not reach them (firewall, other
    security settings), and ask for others until none is left: a client's log says why.

# What clients write, and what a NameNode writes of them.
clients:
- id: hdfs.could_only_replicated_nodes
  contains: [could only be replicated to 0 nodes, could only be written to 0 of]
  meaning: A client found no DataNode that took its block.
  advice: >-
    `0 datanode(s) running`: start them. `are excluded`: the client does not reach them. From its host, `nc -vz DATANODE
    9866` (50010 in Hadoop 2); outside the cluster's network it needs `dfs.client.use.datanode.hostname=true`. Else they
    are full.
- include: hdfs_client.block_unreadable
- id: hdfs.no_more_good_datanodes_being_available
  contains: [no more good datanodes being available]
  meaning: A client lost a DataNode while it wrote, and there is no other one.
  advice: >-
    With three DataNodes or fewer set `dfs.client.block.write.replace-datanode-on-failure.policy=NEVER` for that client.
    With more, see why they refuse it: their logs at that time. With NEVER it writes on with as few as one copy, and
    loses data if that fails.
- id: hdfs.bad_aborting
  contains: [are bad. Aborting]
  meaning: A client lost every DataNode of its block while it wrote.
  advice: >-
    Their logs say why, at that time: restarted, `Xceiver count`, a full or slow disk. With one address in the line the
    file has one copy alone, and its writer ends with that DataNode.
- id: hdfs.ease_recovery_progress
  contains: [ease recovery is in progress, blocks are waiting to be minimally replicated]
  min_count: 100
  meaning: A file is still open, as its writer went away, and HDFS tries to close it.
  advice: >-
    Wait a minute, and try again. Does it go on for long? Then DataNodes with its last block are dead or stale
    (HDFS_DATANODE_DEAD): bring them back. Are all of them being decommissioned, before Hadoop 2.7.4 or 2.8.2? `bdops
    hdfs recommission` one for a while. Then `hdfs debug recoverLease -path FILE -retries 5`.
- id: hdfs.does_not_enough_number_replicas
  contains: [does not have enough number of replicas]
  meaning: A client could not close its file, as the NameNode had not heard of the last block in time.
  advice: >-
    See HDFS_RPC_QUEUE and HDFS_DATANODE_BUSY. Until that is better raise
    `dfs.client.block.write.locateFollowingBlock.retries` (5) for the client.
- include: hdfs_client.impersonation_denied
  also_contains: [Unauthorized connection for super-user]
  advice: >-
    Set `hadoop.proxyuser.NAME.hosts` and `hadoop.proxyuser.NAME.groups` in core-site.xml of all NameNodes, with the
    name that the line has, without host and realm. Then `hdfs dfsadmin -refreshSuperUserGroupsConfiguration`; no
    restart. Give that right only to a trusted service, which can then act as all these users. Name them and the hosts,
    not `*`.
- id: hdfs.name_space_quota
  contains: [NameSpace quota, NSQuotaExceededException]
  meaning: A directory has reached its quota of names.
  advice: >-
    Files and directories count, also in the trash; see HDFS_QUOTA. `bdops hdfs small-files DIRECTORY` shows where they
    are. Merge or delete some, or raise it: `hdfs dfsadmin -setQuota N DIRECTORY`.
- id: hdfs.space_quota
  contains: [Space quota of, SpaceQuotaExceededException]
  meaning: A directory has reached its quota.
  advice: >-
    `hdfs dfs -count -q -h DIRECTORY` shows it; see HDFS_QUOTA. Trash and snapshots count too. While it is written, even
    a small file needs room for a whole block with all copies: often 384 MB.
- id: hdfs.quota_storage_type
  contains: [Quota by storage type, QuotaByStorageTypeExceededException]
  meaning: A directory has reached its quota of one storage type.
  advice: >-
    `hdfs dfs -count -q -h -t SSD,DISK,ARCHIVE DIRECTORY` shows it; HDFS_QUOTA does not. Make room, or raise it: `hdfs
    dfsadmin -setSpaceQuota SIZE -storageType TYPE DIRECTORY`.
- id: hdfs.directory_item_limit
  contains: [directory item limit of, MaxDirectoryItemsExceededException]
  meaning: A directory has as many entries as the NameNode allows in one; that is no quota.
  advice: >-
    Delete or move old logs and scratch files in the directory that the line names, and have its writer clean up. The
    limit is `dfs.namenode.fs-limits.max-directory-items` of the NameNodes: 6400000 at most. Delete or move nothing of a
    table, of HBase or of Flink's checkpoints: they need their oldest files.
- id: hdfs.maximum_path_component_name_limit
  contains: [maximum path component name limit of, PathComponentTooLongException]
  meaning: The name of a file or directory is longer than the NameNode allows.
  advice: >-
    Have the writer use a shorter one; often it is the value of a table's partition. The limit is
    `dfs.namenode.fs-limits.max-component-length` of the NameNodes, in bytes.
- id: hdfs.file_reached_limit_maximum_number_blocks
  contains: [File has reached the limit on maximum number of blocks]
  meaning: A file has as many blocks as the NameNode allows.
  advice: >-
    Have the writer use a larger `dfs.blocksize`, or several files. The limit is
    `dfs.namenode.fs-limits.max-blocks-per-file` of the NameNodes.
- id: hdfs.name_node_safe_mode
  contains: [Name node is in safe mode]
  meaning: The NameNode is in safe mode, and takes no writes.
  advice: 'See HDFS_SAFE_MODE: it says what it waits for. Do not force it out while blocks are missing.'
- id: hdfs.client_takes_nameservice_host
  contains: [java.net.UnknownHostException]
  pattern: '(?:IllegalArgumentException: |^-\w+: )java\.net\.UnknownHostException'
  meaning: A client takes the nameservice for a host, or does not find the NameNode's host.
  advice: >-
    Is the name in the line a nameservice? Then it has not the cluster's hdfs-site.xml: give it that file
    (`HADOOP_CONF_DIR`). Is it a host? `getent hosts NAME` there; on Kubernetes it needs the namespace too.
- id: hdfs.threads_quota_exceeded
  kind: harmless
  contains: [threads quota is exceeded, threads quota exceeded]
  meaning: DataNodes move fewer blocks at a time than the balancer asks for.
  advice: >-
    No harm: it tries again. To go faster raise `dfs.datanode.balance.max.concurrent.moves` on the DataNodes (`hdfs
    dfsadmin -reconfig datanode HOST:PORT start`), and use `bdops hdfs rebalance --bandwidth auto`; or give the balancer
    the number that they have.
- id: hdfs.balancer_mover_asked_datanode_unit
  contains: [ReplicaNotFoundException]
  pattern: op(?:Replace|Copy)Block \S*blk_-\d[^\n]*ReplicaNotFoundException
  meaning: The balancer or the mover asked a DataNode for a unit of an erasure-coded group that is not there.
  advice: >-
    A few are files that were deleted. Many? It mixes units up while DataNodes are decommissioned or in maintenance: let
    that end, then run it again. The balancer does so before Hadoop 3.2.4 and 3.3.2 (HDFS-16333), the mover in later
    versions too (HDFS-17599).
- id: hdfs.no_striped_internal_block_source
  contains: [No striped internal block on source]
  min_count: 20
  meaning: The balancer skips erasure-coded blocks that are not on the storage type that it evens out.
  advice: >-
    No block is harmed, but it is slow and loads the NameNode. Before Hadoop 3.4 it is offered the blocks of all storage
    types of a DataNode (HDFS-17243): upgrade NameNodes and balancer. Until then lower `dfs.namenode.get-blocks.max-qps`
    on its host if the NameNode suffers.
- id: hdfs.dispatcher_thread_failed
  contains: [Dispatcher thread failed]
  pattern: Dispatcher thread failed{DEEPEST}
  meaning: A thread of the balancer or the mover failed, and it may hang or move nothing.
  advice: >-
    The line names the cause. End the balancer and start it anew: no block is lost. A NullPointerException, with
    erasure-coded files, is mended in Hadoop 3.2.4 and 3.3.2 (HDFS-16268): run the balancer of such a version.
- id: hdfs.no_mover_threads_available
  contains: [No mover threads available, is too small for moving blocks to]
  meaning: The balancer or the mover has too few threads, and is slow or hangs.
  advice: >-
    Raise `dfs.balancer.moverThreads` (the mover: `dfs.mover.moverThreads`), or ask for fewer moves at a time. Does its
    log stand still? Before Hadoop 2.7.4 and 2.8.2 it waits for ever (HDFS-11377): end it and start it anew, no block is
    lost.
- id: hdfs.because_pinned
  contains: [because it's pinned]
  meaning: Blocks are pinned to their DataNodes, and neither the balancer nor the mover may move them.
  advice: >-
    With `dfs.datanode.block-pinning.enabled` the blocks stay where their writer asked for them, as HBase does. If that
    is meant, leave those DataNodes out (`-exclude`). Else set it to false, and restart the DataNodes one by one.
- id: hdfs.block_move_timed_out
  contains: [Block move timed out, Block move cancelled, dfs.balancer.max-iteration-time is passed]
  min_count: 3
  meaning: Moves of the balancer or the mover take too long, and are given up.
  advice: >-
    All moves of a DataNode share its bandwidth: raise that (`hdfs dfsadmin -setBalancerBandwidth`), or lower
    `dfs.datanode.balance.max.concurrent.moves`. Is it always the same DataNode? Then look at its disks and its network.
- id: hdfs.balancer_mover_does_not_get
  contains: [Failed to move blk_]
  pattern: Failed to move blk_(?:[^\n]{0,2000}\n)?[^\n]{0,2000}(?:ConnectException|NoRouteToHost|SocketTimeout|ConnectTimeout|Connection refused|millis timeout)
  meaning: The balancer or the mover does not get through to a DataNode.
  advice: >-
    Its host must reach the data port of each DataNode, and these each other: try `nc -vz` with the addresses in the
    line. Do they answer? Then they are too busy: ask for fewer moves at a time, and see HDFS_DATANODE_STALE.
- id: hdfs.datanode_no_room_blocks_balancer
  contains: [Failed to move blk_]
  pattern: Failed to move blk_(?:[^\n]{0,2000}\n)?[^\n]{0,2000}(?:DiskOutOfSpace|Out of space|No space left|Insufficient space)
  meaning: A DataNode has no room for the blocks that the balancer or the mover sends.
  advice: >-
    It is the one after `to` in the line. Other programs may fill its disks, which the balancer does not count before
    Hadoop 3.4: see HDFS_NON_DFS_USE and HDFS_DATANODE_FULL. Until then leave it out (`-exclude`).
- id: hdfs.datanode_does_not_let_balancer
  contains: [Failed to move blk_]
  pattern: Failed to move blk_(?:[^\n]{0,2000}\n)?[^\n]{0,2000}(?:access token|ACCESS_TOKEN|InvalidEncryptionKey|InvalidBlockToken|Sasl|SASL)
  meaning: A DataNode does not let the balancer or the mover in.
  advice: >-
    Did it work for hours? Then its keys have run out: start it anew. From the start? Then its host needs the
    `dfs.data.transfer.protection` and `dfs.encrypt.data.transfer` of the DataNodes, and a right clock.
- id: hdfs.id_lock_file_should_support_hflush
  contains: [Id lock file should support hflush]
  meaning: The balancer or the mover cannot write its lock, as `/system` is erasure-coded.
  advice: '`hdfs ec -setPolicy -path /system -replicate`, delete `/system/*.id`, and start it again.'
- id: hdfs.balancer_without_block_placement_policy
  contains: [Balancer without BlockPlacementPolicyDefault]
  meaning: The balancer does not work with this way to place blocks.
  advice: >-
    `dfs.block.replicator.classname` names a class that it does not know how to follow. Use the tool that came with that
    class: with the default one it would move blocks against that rule.
- id: hdfs.cannot_identify_name_service
  contains: [cannot identify its name service, The namenode services specified in the configuration]
  meaning: The mover does not know of which nameservice a path is.
  advice: 'Give the whole path: `hdfs mover -p hdfs://NAMESERVICE/PATH`, with the name that `dfs.nameservices` has.'
- id: hdfs.failed_get_storage_policy_file
  contains:
  - Failed to get the storage policy of file
  - Ignore the directory and continue
  - Failed to get default policy for
  meaning: The mover passed over files or folders that it could not look at.
  advice: >-
    Were they deleted meanwhile? No harm. Else the error below the line says why: run it as the superuser of HDFS. `hdfs
    storagepolicies -getStoragePolicy -path PATH` shows the policy.
- id: hdfs.disk_balancer_not_enabled
  contains: [Disk Balancer is not enabled]
  meaning: The disk balancer of a DataNode is switched off.
  advice: Set `dfs.disk.balancer.enabled` to true on that DataNode, and `bdops hdfs restart` it.
- id: hdfs.executing_another_plan
  contains: [Executing another plan]
  meaning: The disk balancer of a DataNode is at work on another plan.
  advice: >-
    `hdfs diskbalancer -query HOST` shows how far it is. Let it finish, or end it with `-cancel`: what was moved stays.
- id: hdfs.plan_generated_more
  contains:
  - Plan was generated more than
  - Plan was generated for another node
  - Invalid or mis-matched hash
  - Invalid plan version
  - Disk Balancer - Unable to find
  meaning: A DataNode refuses a plan of the disk balancer that is too old, or not made for it as it is now.
  advice: >-
    Make a new one for that DataNode, and run it at once: a plan holds for a day, and for the volumes of that moment.
    `bdops hdfs disks HOST` does both.
- id: hdfs.exceeded_max_error_count
  contains: [Exceeded the max error count, Maximum error count exceeded]
  meaning: The disk balancer gave up a move, as too many blocks could not be copied.
  advice: >-
    The lines `Exception while trying to copy blocks` above it say why. Blocks that were deleted or written meanwhile do
    no harm: plan again, with a higher `-maxerror`. For I/O errors see `dmesg`, and HDFS_VOLUME_FAILED.
- id: hdfs.does_not_enough_space_accommodate_block
  contains: [does not have enough space to accommodate a block]
  meaning: The disk balancer stopped, as the volume that takes the blocks is full.
  advice: >-
    See with `df` what is free there, less `dfs.datanode.du.reserved`. Then plan again: `bdops hdfs disks HOST
    --dry-run`.
- id: hdfs.no_movable_source_blocks_found
  contains: [No movable source blocks found, 'No source blocks, exiting the copy', No block pools found on volume]
  meaning: The disk balancer finds no more blocks that it may move off a volume.
  advice: >-
    What is left is being written, larger than what is still to move, or no block at all: files of other programs, or
    `previous` of an upgrade. `bdops hdfs disks HOST --dry-run` shows what is HDFS's.
- id: hdfs.disk_balancing_not_needed_node
  contains: [DiskBalancing not needed for node]
  meaning: The disk balancer finds the volumes of that DataNode even enough.
  advice: >-
    It compares volumes of one storage type, in percent, within 10 points of their average: try a smaller
    `-thresholdPercentage`. `bdops hdfs disks HOST --dry-run` shows how full each one is.
- id: hdfs.unable_find_specified_node
  contains: [Unable to find the specified node]
  meaning: The disk balancer does not know a DataNode of that name.
  advice: Name it as `hdfs dfsadmin -report` does, by its `Hostname` or its address, without a port. It must be live.
- id: hdfs.namenode_passes_over_entry_hosts
  contains: [Ignoring in the]
  pattern: Failed to (?:resolve address|parse) `[^\n]*Ignoring in the \w+ list
  meaning: The NameNode passes over an entry of its hosts files, so that DataNode neither leaves nor is let in.
  advice: >-
    Mend the entry that the line names, or write the address: `getent hosts NAME` must know it on each NameNode's host.
    Then `hdfs dfsadmin -refreshNodes`. Take out the entries of hosts that are gone.
- id: hdfs.nodes_tracked_time
  contains: [nodes will be tracked at a time]
  meaning: More DataNodes leave than the NameNode works on at a time.
  advice: >-
    The others wait for their turn. Dead ones may keep their places: see HDFS_DATANODE_LEAVING. The limit is
    `dfs.namenode.decommission.max.concurrent.tracked.nodes`.
- id: hdfs.datanode_admin_monitor_caught
  contains: [DatanodeAdminMonitor caught exception]
  pattern: DatanodeAdminMonitor caught exception(?![^\n]*\n?[^\n]*invalid state)
  meaning: The NameNode failed while it looked at a DataNode that leaves.
  advice: >-
    No block is harmed, but that decommission may never end. `bdops hdfs recommission` it, and begin anew. If the error
    below the line comes again, fail over to the other NameNode.
- id: hdfs.open_file_true
  contains: ['Is Open File: true']
  meaning: A decommission waits for a file that is open for writing.
  advice: >-
    `hdfs dfsadmin -listOpenFiles -blockingDecommission` names it (Hadoop 2: `hdfs fsck / -openforwrite`). Let its
    writer close it, or `hdfs debug recoverLease -path FILE` where the writer is gone.
- id: hdfs.current_datanode_decommissioning_true
  contains: ['Is current datanode decommissioning: true']
  pattern: 'Is Open File: false[^\n]*Is current datanode decommissioning: true'
  min_count: 3
  meaning: A decommission waits for blocks that lack copies.
  advice: >-
    That is usual while it runs. Is it the same block for hours? Then `hdfs fsck -blockId blk_N` names its file: it may
    want more copies (`Expected Replicas`) than DataNodes stay, or have corrupt ones. See HDFS_DATANODE_LEAVING.
- id: hdfs.balancer_exiting_upgrade_not_finalized
  contains: [Balancer exiting as upgrade is not finalized]
  meaning: The balancer does not run during an upgrade.
  advice: >-
    Run it when the upgrade is over: see HDFS_UPGRADE and HDFS_ROLLING_UPGRADE. Do not finalise for its sake: after that
    there is no way back.
- id: hdfs.not_suitable_striped_ec_files
  contains: [is not suitable for Striped EC files]
  meaning: The mover left erasure-coded files where they are.
  advice: >-
    Only the policies HOT, COLD and ALL_SSD hold for them. Set one of these (`hdfs storagepolicies -setStoragePolicy`).
- id: hdfs.failed_move_some_block
  contains: [Failed to move some block, Some blocks can't be moved]
  meaning: The mover ended before all blocks were on the storage type of their policy.
  advice: >-
    The lines `Failed to move` above it say why. Are there none? Then too few DataNodes have room of that type: compare
    `hdfs storagepolicies -listPolicies` with `bdops hdfs disks --dry-run`. What was moved stays; run it again.
- id: hdfs.invalid_state_service
  contains: ['is in an invalid state! Invalid state: In Service']
  meaning: The NameNode still watches a DataNode for a decommission or maintenance that was ended.
  advice: >-
    The DataNode serves, and no block is harmed. Old versions say so again and again (HDFS-16676), until the NameNode is
    restarted. Was it to leave? `bdops hdfs datanodes` shows its state; `bdops hdfs decommission` begins anew.
- id: hdfs.no_block_moved
  contains: [No block has been moved for, No block can be moved]
  meaning: The balancer ended before the cluster was even.
  advice: >-
    The lines `Failed to move` above it say why. Are there none? Then what is left has no other place: racks, storage
    types, or blocks smaller than `dfs.balancer.getBlocks.min-block-size` (10 MB). `bdops hdfs rebalance` says what is
    in the way. See HDFS_SKEW.
- id: hdfs.own_lock
  contains: ['namenodes  = ', 'namenodes = ']
  pattern: namenodes +=[^\n]*://[^\n]*, \w+://[^\n]*\n(?:(?![^\n]*namenodes +=)[^\n]*\n)*?[^\n]*(?P<lock>nother (?:[Bb]alancer|Mover) is running)
  meaning: The balancer or the mover was given several NameNodes, and may have found its own lock.
  advice: >-
    Does its line `namenodes =` name one nameservice twice, as with and without a `/` at the end (HDFS-8897)? Then
    waiting does not help: write `fs.defaultFS` as `hdfs://NAMESERVICE` in all files on its host, and without HA with
    the host and port of `dfs.namenode.rpc-address`. Are they different ones? Then another run has a lock: see
    `/system/*.id` in each.
- id: hdfs.metrics_source_balancer
  contains: [Metrics source Balancer-, Metrics source Mover-]
  meaning: The balancer or the mover ended at the start of a further pass, as it registers its metrics twice.
  advice: >-
    A bug of the tool (HDFS-17648, HDFS-16867): no data is harmed, and what was moved stays. Start it again until it has
    nothing left to move, or run that of a newer Hadoop. The servers need no restart.
- id: hdfs.another_mover_running
  contains: [Another Mover is running]
  meaning: A mover runs already, or one died a moment ago.
  advice: >-
    `hdfs dfs -ls /system/mover.id` shows since when. Is there no process? Its lease ends by itself, within the hour.
    The storage policy satisfier takes the same lock: see `dfs.storage.policy.satisfier.mode`.
- id: hdfs.nother_balancer_running
  contains: [nother Balancer is running, nother balancer is running]
  meaning: A balancer runs already, or one died a moment ago.
  advice: >-
    `hdfs dfs -ls /system/balancer.id` shows since when. Is there no process? Its lease ends by itself, within the hour.
- id: hdfs.lease_expired
  contains: [LeaseExpiredException, No lease on]
  min_count: 3
  meaning: A client wrote to a file that somebody had deleted, or taken over.
  advice: Two jobs or attempts write to one path, or something cleans up too early. No fault of HDFS.
- include: hdfs_client.permission_denied
  advice: >-
    The line names user, path and owner. `hdfs dfs -ls -d PATH`; `HADOOP_USER_NAME` says who a client is without
    Kerberos. {NOT_THE_PARENT}.

# What people ask about most, and what is no trouble: told after all else.
harmless:
- id: hdfs.did_not_stop_gracefully_after
  contains: [did not stop gracefully after]
  meaning: The script killed it, as it took longer to stop than the script waits.
  advice: 'No data are lost. Set HADOOP_STOP_TIMEOUT (5) in hadoop-env.sh to 60 or more: a NameNode needs that time.'
- id: hdfs.received_signal
  contains: [RECEIVED SIGNAL 15]
  meaning: Somebody, or the service manager, stopped it.
  advice: No fault of its own. `journalctl` and `last` on its host say who. Start it if nobody knows why.
- id: hdfs.not_supported_state_standby
  contains: [is not supported in state standby]
  meaning: A client asked the standby first.
  advice: >-
    No harm: it goes on to the active one. If jobs fail with it, they have a NameNode's address in place of the
    nameservice, or no NameNode is active.
- id: hdfs.unable_trigger_roll_active_nn
  contains: [Unable to trigger a roll of the active NN]
  pattern: Unable to trigger a roll of the active NN(?![^\n]*\n[^\n]*UnknownHostException)
  meaning: The standby found no active NameNode to roll the edit log.
  advice: 'No harm while the other one restarts. If it goes on: see HDFS_ACTIVE_NAMENODE.'
- id: hdfs.premature_eof
  contains: [Premature EOF, Connection reset by peer, client has stopped reading]
  meaning: A client closed its connection in the middle.
  advice: 'No harm: a killed job, a health check, a read that had enough. All at once: see `Xceiver count`.'
- id: hdfs.client_asked_datanode_copy_moved
  contains: [ReplicaNotFoundException]
  meaning: A client asked a DataNode for a copy that has moved.
  advice: 'No harm: it asks another one. The balancer moved it, or the file was deleted.'
- id: hdfs.excess_types_chosen_block
  contains: [excess types chosen for block]
  meaning: The NameNode finds no surplus unit of an erasure-coded group to delete.
  advice: >-
    No harm while the balancer runs, or after a failover until all DataNodes have reported. Is it the same block for
    days? Then a surplus unit may stay and take room: `hdfs fsck -blockId BLOCK`.
- id: hdfs.unable_load_native_library
  contains: [Unable to load native-hadoop library]
  meaning: Hadoop runs without its native library.
  advice: 'No harm: only slower checksums and compression.'
