# Advice of the HDFS checks, safety checks and plans. Rare causes are on each check's page, in checks.md.

# Active NameNode
hdfs.active.journal_quorum_lost:
  text: "Start these JournalNodes first: {nodes:list}. No NameNode becomes active without a majority of them."
hdfs.active.loading:
  text: "Wait until {nodes:list} has loaded its image and edits. A restart would begin the load again."
hdfs.active.namenodes_down:
  text: No NameNode is running. Read the NameNode log before you start it. See HDFS_NAMENODE_DOWN.
hdfs.active.namenodes_exited:
  text: NameNodes exit when they cannot write to a majority of JournalNodes. Check the free disk space of the JournalNodes, then start the NameNodes.
hdfs.active.journals_differ:
  text: The JournalNodes end at different transactions. If the NameNodes exit again, see HDFS_JOURNAL_QUORUM.
hdfs.active.safe_mode:
  text: All running NameNodes are in safe mode. Resolve HDFS_SAFE_MODE first.
hdfs.active.manual_failover:
  text: The inventory has no failover controllers. If the cluster has none, make a NameNode active manually.
  command: [hdfs, haadmin, -transitionToActive, "{nn_id}"]
hdfs.active.zkfc_down:
  text: "Start these failover controllers: {nodes:list}. They need a healthy ZooKeeper."
  command: [bdops, zk, check]
hdfs.active.no_election:
  text: The failover controllers run but elect no NameNode. Check ZooKeeper and their logs for failed fencing, then restart them one at a time.
  command: [bdops, zk, check]
hdfs.active.split_brain:
  text: "Stop {stale}. It ends at transaction {stale_txid}, and {current} has written {current_txid}. Then find out why fencing failed."

# NameNode down
hdfs.namenode.starting:
  text: Wait until the NameNode has started. A restart would begin to load the image again.
hdfs.namenode.not_responding:
  text: The NameNode may be hung. Run `jstack PID` and read its garbage collection log before you start or kill anything.
hdfs.namenode.returns_error:
  text: The NameNode runs but returns an error. Read the error first. A restart does not fix a wrong user or a slow start.
hdfs.namenode.down_without_active:
  text: Read the last FATAL or ERROR lines of the NameNode log, then start the NameNode.
  command: [bdops, logs, "{instance}"]
  warning: Never format the NameNode, which creates an empty file system. `not formatted` means an unmounted disk or a moved directory.
hdfs.namenode.down_in_rolling_upgrade:
  text: A rolling upgrade is in progress. Read the NameNode log, then start the NameNode with `-rollingUpgrade started`.
  warning: Do not start it without that option or run `-bootstrapStandby` before the upgrade is finalized. You could lose the rollback.
  source: HDFS-17396
hdfs.namenode.standby_down:
  text: Read the NameNode log, then start the NameNode. If it exits with `gap in the edit log`, see `bdops docs HDFS_NAMENODE_DOWN`.
  command: [bdops, logs, "{instance}"]
  warning: Do not restart the active NameNode while the standby cannot read the edits. It may not start either.
hdfs.zkfc.down:
  text: Find out from its log why the failover controller stopped, then start it with `bdops hdfs start`.
  command: [bdops, logs, "{instance}"]

# Safe mode
hdfs.safe_mode.manual:
  text: Find out who turned safe mode on and why. Then leave it with `hdfs dfsadmin -safemode leave`.
hdfs.safe_mode.failed_name_dirs:
  text: "Restore {paths:list} first (see HDFS_NAME_DIR_FAILED). Then run `hdfs dfsadmin -safemode leave`."
hdfs.safe_mode.low_resources:
  text: Free space on the disk that the NameNode log names in `Space available on volume`. Then run `hdfs dfsadmin -safemode leave`.
hdfs.safe_mode.future_blocks:
  text: The DataNodes have newer blocks than the NameNode knows. Start the NameNode with its newest image and edits.
  warning: Do not force the NameNode out of safe mode. It would delete the newer blocks.
hdfs.safe_mode.foreign_datanodes:
  text: "The newer blocks may come from {nodes:list}, which the inventory lacks. Stop DataNodes of other clusters, or start the NameNode with its newest edits."
  warning: Do not force the NameNode out of safe mode. It would delete the newer blocks.
hdfs.safe_mode.ending:
  text: Wait. Safe mode ends automatically.
hdfs.safe_mode.unknown_reason:
  text: Read the NameNode log before you leave safe mode.
hdfs.safe_mode.check_datanodes:
  text: Check that all DataNodes are running.
  command: [bdops, hdfs, datanodes]
hdfs.safe_mode.datanodes_down:
  text: "Start these DataNodes: {nodes:list}. If they are gone permanently, remove them from the inventory and check again."
hdfs.safe_mode.datanodes_unregistered:
  text: Wait until the running DataNodes have registered. If that takes ten minutes, see HDFS_DATANODE_MISSING and HDFS_DATANODE_DEAD.
  warning: Do not force the NameNode out of safe mode. Their blocks would be missing.
hdfs.safe_mode.block_reports_pending:
  text: "Wait for the block reports of {nodes:list}. If none arrives, it may exceed ipc.maximum.data.length; the DataNode log shows that."
hdfs.safe_mode.reporting:
  text: Wait. DataNodes are still reporting their blocks.
hdfs.safe_mode.partial_block_report:
  text: "Restart {nodes:list}. The NameNode may not have received the block reports of all volumes."
  warning: Delete nothing before that.
  source: HDFS-17093
hdfs.safe_mode.lost_blocks:
  text: Find the disks or DataNodes that held the missing blocks. Only if they are lost permanently, leave safe mode and restore or delete the files.
  command: [bdops, hdfs, blocks, --missing]
hdfs.safe_mode.too_few_datanodes:
  text: Add DataNodes, or lower dfs.namenode.safemode.min.datanodes.
hdfs.safe_mode.standby_catching_up:
  text: Wait. The standby has edits to apply, and still counts the blocks of deleted files.
hdfs.safe_mode.standby_without_active:
  text: One NameNode must become active. If dfs.ha.nn.not-become-active-in-safemode is set, run `hdfs dfsadmin -safemode leave` and set it to false.

# Standby NameNode
hdfs.standby.foreign_namespace:
  text: Stop this NameNode and copy its name directories. Then run `hdfs namenode -bootstrapStandby` on its host.
  warning: That erases the namespace of this NameNode. Do it only if the active NameNode has your files.
hdfs.standby.block_reports_missing:
  text: Unless the standby has just started, restart the DataNodes that `hdfs dfsadmin -fs hdfs://STANDBY:8020 -report` lacks. Read their logs first.
hdfs.standby.not_tailing:
  text: Search the standby's log for `EditLogTailer`, and fix its access to the JournalNodes. If it still reads no edits, restart the standby.
  warning: Do not restart or stop the active NameNode.
hdfs.standby.observer_lag:
  text: Set dfs.ha.tail-edits.in-progress=true on all NameNodes and JournalNodes. If it is set, see HDFS_RPC_QUEUE and HDFS_JOURNAL_LAG.

# Checkpoints
hdfs.checkpoint.failed_name_dirs:
  text: "Restore the name directories of {nodes:list} first. See HDFS_NAME_DIR_FAILED."
hdfs.checkpoint.secondary_namenode:
  text: Check that the SecondaryNameNode runs, and read its log. It makes the checkpoints of a single NameNode.
  warning: Do not restart the NameNode before there is a checkpoint. It would have to replay all edits.
hdfs.checkpoint.upload_fails:
  text: "The checkpoints of {nodes:list} do not reach the active NameNode. Search the standby's log for `TransferFsImage`."
hdfs.checkpoint.standby_in_safe_mode:
  text: "No checkpoints are made while {nodes:list} is in safe mode. See HDFS_SAFE_MODE."
hdfs.checkpoint.standby_fails:
  text: "Search the log of {nodes:list} for `StandbyCheckpointer`. The standby may lack disk space or heap."
  warning: Do not restart the active NameNode before there is a checkpoint. It would have to replay all edits.
hdfs.checkpoint.standby_down:
  text: Start the standby NameNode, which makes the checkpoints.
  warning: Do not restart the active NameNode before there is a checkpoint. It would have to replay all edits.
hdfs.checkpoint.image_too_old:
  text: Stop this NameNode, run `hdfs namenode -bootstrapStandby` on its host to fetch a new image, then start it.
  warning: A plain restart may fail. Do not bootstrap a NameNode during a rolling upgrade.
  source: HDFS-17821

# RPC queue
hdfs.rpc_queue.just_started:
  text: Wait. The NameNode has just started and is processing the block reports of all DataNodes.
hdfs.rpc_queue.heap_full:
  text: "The heap of {nodes:list} is nearly full, so garbage collection delays calls. Resolve HDFS_NAMENODE_HEAP first."
hdfs.rpc_queue.standby:
  text: Only a standby is slow, so clients are not affected. Check its log, garbage collection and disks before you fail over to it.
hdfs.rpc_queue.slow_journals:
  text: Every write waits for a majority of the JournalNodes, which are slow. Resolve HDFS_JOURNAL_LAG first.
hdfs.rpc_queue.slows_with_uptime:
  text: "A NameNode of Hadoop {version} may slow down with uptime. If TopUserOpCounts in its JMX shows no heavy user, run a rolling restart of the NameNodes."
  source: HDFS-13671, fixed in 3.2.3 and 3.3.2

# Upgrades
hdfs.upgrade.missing_blocks:
  text: "Resolve HDFS_MISSING_BLOCKS first. {blocks:count block} cannot be read."
  warning: Do not finalize the upgrade. The rollback data on the DataNodes may hold the last replicas.
hdfs.upgrade.blocks_unknown:
  text: It is unknown whether blocks are missing. Find that out first.
  command: [bdops, hdfs, status]
  warning: Do not finalize the upgrade yet. The rollback data may hold the last replicas.
hdfs.upgrade.safe_mode:
  text: Resolve HDFS_SAFE_MODE first. In safe mode it is unknown whether blocks are missing.
  warning: Do not finalize the upgrade yet. The rollback data may hold the last replicas.
hdfs.upgrade.mixed_versions:
  text: "Upgrade all servers to the newest version first. The active NameNode runs {active}, and others run {versions:list}."
  warning: Do not finalize the upgrade yet.
hdfs.upgrade.start_unknown:
  text: Query the start of the rolling upgrade.
  command: [hdfs, dfsadmin, -rollingUpgrade, query]
hdfs.versions.namenodes_behind:
  text: "Most servers run {version}. Upgrade the NameNodes too, beginning with `hdfs dfsadmin -rollingUpgrade prepare`."
  warning: Do not downgrade the other servers.
hdfs.versions.newer_layout:
  text: "Some servers run {versions:list}. Upgrade the NameNodes, or decommission these DataNodes and reinstall them with empty disks."
  warning: Do not install an older version over their data. It may not start with the newer storage layout.
hdfs.versions.left_behind:
  text: "Install {version}, the version of the active NameNode, on these servers. Then restart them with `bdops hdfs restart`."

# JournalNodes
hdfs.journal.down:
  text: Read the JournalNode log and start it. Then let it rejoin with `hdfs dfsadmin -rollEdits`.
  command: [bdops, logs, "{instance}"]
  warning: Do not restart another JournalNode before that.
hdfs.journal.all_empty:
  text: No JournalNode has edits. Check their mounts. If they are new, stop the NameNodes and run `hdfs namenode -initializeSharedEdits` on the last active one.
  warning: Do not format a NameNode.
hdfs.journal.start_others_first:
  text: "Start {nodes:list} first."
  warning: That JournalNode may have the last edits. Do not initialize the empty JournalNodes before it runs.
hdfs.journal.one_empty:
  text: "Copy `current/VERSION` from another JournalNode to the empty edits directory of {nodes:list}, restart it, then run `hdfs dfsadmin -rollEdits`."
hdfs.journal.majority_empty:
  text: "Check the mounts of {nodes:list}. If the edits are lost, stop all NameNodes and JournalNodes and copy the whole edits directory of {source} there."
  warning: Do not copy only `VERSION`. A majority without the last edits would discard them.
hdfs.journal.majority_empty_source_unknown:
  text: "Check the mounts of {nodes:list}. If the edits are lost, stop all NameNodes and JournalNodes and copy the edits directory with the newest edits there."
  warning: Do not copy only `VERSION`. A majority without the last edits would discard them.
hdfs.journal.disk_full:
  text: Free space on the disk of the edits directory. Old edits are purged after a checkpoint; see HDFS_CHECKPOINT_AGE.
  warning: Do not delete edits manually.
hdfs.journal.moved:
  text: "The NameNodes still write to {old:list}. Put {new:list} into dfs.namenode.shared.edits.dir and restart them, the standby first."
  warning: Keep the old JournalNode running until then, or start it.
hdfs.journal.out_of_sync:
  text: Roll the edit log so that the JournalNode rejoins. If it falls behind again, check its disk and its log.
  command: [hdfs, dfsadmin, -rollEdits]
hdfs.journal.diverged:
  text: The next active NameNode synchronizes the JournalNodes. If no NameNode starts, read the JournalNode logs.
  warning: Do not empty any JournalNode.
hdfs.journal.not_configured:
  text: Put all JournalNodes into dfs.namenode.shared.edits.dir and restart the NameNodes, the standby first. Or remove unused ones from the inventory.
hdfs.journal.not_in_inventory:
  text: Add the JournalNode to the inventory, with the address that the NameNodes use. If it was moved, see HDFS_JOURNAL_QUORUM first.

# Missing blocks
hdfs.blocks.safe_mode:
  text: The NameNode counts damaged blocks only after it has left safe mode. Resolve HDFS_SAFE_MODE first.
hdfs.missing.block_reports_pending:
  text: "Wait for the block reports of {nodes:list}, or request them with `hdfs dfsadmin -triggerBlockReport HOST:IPC_PORT`."
  warning: Delete nothing. The blocks may still be there.
  source: HDFS-12914
hdfs.missing.partial_block_report:
  text: "Restart {nodes:list}. The NameNode knows too few blocks for the data there, and may lack the reports of some volumes."
  warning: Delete no files before that.
  source: HDFS-17093
hdfs.missing.only_replica_corrupt:
  text: The only replica is marked corrupt. Verify it on its DataNode with `hdfs debug verifyMeta -meta FILE.meta -block FILE`, and check that disk.
  warning: Delete the file only after you have made sure that it can be restored or recreated.
hdfs.missing.all_replicas_corrupt:
  text: All replicas are marked corrupt, which may be a NameNode error. Verify one with `hdfs debug verifyMeta`. If it is intact, fail over and check again.
  warning: Delete nothing. Disks rarely corrupt all replicas together.
  source: HDFS-16987
hdfs.missing.failed_volumes:
  text: "Try to make the failed volumes of {nodes:list} readable again (`dmesg`, `mount`). Then restart these DataNodes one at a time."
  warning: The last replicas may be on these disks. Do not replace them, and delete no files before that.
hdfs.missing.empty_datanodes:
  text: "There is almost no data on {nodes:list}. Unless it is new, look for an unmounted disk or a reinstall. Stop the DataNode, mount the disk, and start it."
  warning: Delete no files before that.
hdfs.missing.recent_failover:
  text: "Full block reports are outstanding since the failover {age:duration} ago. Request them one at a time with `hdfs dfsadmin -triggerBlockReport HOST:IPC_PORT`."
  warning: Delete nothing before that. The blocks may still be there.
hdfs.missing.no_datanode_down:
  text: No DataNode is down. Look for a data disk that is unmounted or missing from dfs.datanode.data.dir, then restart that DataNode.
  command: [bdops, hdfs, datanodes]
  warning: Delete no files before that.
hdfs.missing.single_replica:
  text: These files had one replica. If its disk is lost, restore or recreate them, and delete each by name with `hdfs fsck FILE -delete`.
hdfs.missing.in_maintenance:
  text: "End the maintenance of {nodes:list} with `bdops hdfs recommission`, and start the DataNodes that are down."
  warning: Delete no files, and nothing on their disks.

# Corrupt and under-replicated blocks
hdfs.corrupt.no_target:
  text: "Every DataNode already has a replica, so the corrupt one cannot be replaced. Add a DataNode, or rewrite these files: {files:list}."
  source: HDFS-17798
hdfs.under_replicated.too_few_datanodes:
  text: "Files need {wanted} replicas, but the cluster has {datanodes:count DataNode}. Add DataNodes, or lower their replication factor with `hdfs dfs -setrep`."
hdfs.under_replicated.misplaced:
  text: No data is lost. The NameNode moves replicas to other racks automatically. If the count does not fall, the other racks lack space or DataNodes.
hdfs.under_replicated.corrupt_replicas:
  text: Corrupt replicas do not count toward the replication factor. See HDFS_CORRUPT_REPLICAS.
hdfs.under_replicated.decommissioning:
  text: The data of the DataNodes that are leaving service is being re-replicated. Check that the count falls; see HDFS_DATANODE_LEAVING.
hdfs.under_replicated.partial_block_report:
  text: "The NameNode knows too few blocks for the data on {nodes:list}. Request a block report with `hdfs dfsadmin -triggerBlockReport HOST:IPC_PORT`."
hdfs.under_replicated.empty_datanodes:
  text: "No DataNode is down, but {nodes:list} may have come back without its data. HDFS re-replicates automatically. Check that the count falls."
  command: [bdops, hdfs, blocks, --under-replicated]
hdfs.under_replicated.no_datanode_down:
  text: No DataNode is down. One may have lost data, or a replication factor was raised. HDFS re-replicates automatically. Check that the count falls.
  command: [bdops, hdfs, blocks, --under-replicated]
hdfs.ec_groups.too_few_datanodes:
  text: "The policy needs {wanted} DataNodes, but the cluster has {datanodes}. Add DataNodes, or copy the files to a directory with a narrower policy."
hdfs.ec_groups.no_datanode_down:
  text: No DataNode is down, and HDFS reconstructs the units automatically. If the count does not fall, search the DataNode logs for `Failed to reconstruct`.
hdfs.pending.deletions:
  text: Wait, and check that the count falls. Space is freed only then. The rate is set by dfs.block.invalidate.limit.
  warning: Do not delete block files manually.

# DataNodes
hdfs.datanode.dead:
  text: Find out from its log why the DataNode stopped, then start it with `bdops hdfs start`.
  command: [bdops, logs, "{instance}"]
hdfs.datanode.sigterm:
  text: "The log of {nodes:list} shows a stop by SIGTERM. Start the DataNode unless somebody is working on it. `journalctl` may show who stopped it."
hdfs.datanode.removed:
  text: The dead DataNodes are not in the inventory. If they are gone permanently, add them to dfs.hosts.exclude and run `hdfs dfsadmin -refreshNodes`.
  warning: First check that HDFS_MISSING_BLOCKS is OK. Decommission DataNodes before you remove them.
hdfs.datanode.running_but_dead:
  text: "Restart {nodes:list}. It runs, but its heartbeats do not arrive. If that does not help, check its log, disks and network."
hdfs.datanode.rack_down:
  text: "Check the switch and power of rack {rack}. All of its DataNodes are dead, and no others."
hdfs.datanode.exited:
  text: "Nothing listens on {nodes:list}. Read the end of the DataNode log, check `dmesg -T` for an out-of-memory kill, then start the DataNode."
hdfs.datanode.namenode_overloaded:
  text: Most DataNodes are late at once, so the NameNode or its network is slow. Do not restart DataNodes. See HDFS_RPC_QUEUE and HDFS_NAMENODE_PAUSES.
hdfs.datanode.rack_network:
  text: "Check the network of rack {rack}. {silent} of its {total} DataNodes are not responding, and no others."
hdfs.datanode.deleting:
  text: "{blocks:count block} await deletion, which can delay heartbeats. Wait, and do not restart the DataNodes. Lowering dfs.block.invalidate.limit helps."
  source: HDFS-16898, fixed in 3.4
hdfs.datanode.many_blocks:
  text: "Check the garbage collection log for pauses. With {blocks:count block}, a DataNode needs at least {heap_gb} GB of heap."

# DataNodes that the NameNode or the inventory lacks
hdfs.inventory.wrong_address:
  text: "The NameNode knows {nodes:list} under another address than the inventory. DataNodes that connect from one address, as through a proxy, replace each other."
hdfs.inventory.empty_namenode:
  text: The NameNode knows no DataNode and no block. If there were files, it started with an empty name directory. Stop it and restore the old directory.
  warning: Delete nothing on the DataNodes.
hdfs.inventory.just_started:
  text: Wait. A DataNode that has just started scans its disks before it registers.
hdfs.inventory.none_registered:
  text: No DataNode has registered. Read one DataNode log for a wrong NameNode address, a firewall or `Incompatible clusterIDs`. Fix that, then restart them.
  warning: The blocks are still on their disks. Format and delete nothing.
hdfs.inventory.not_responding:
  text: "Check the host of {nodes:list}. If the DataNode process exists, it is hung; see `jstack PID` and `dmesg`. Start it only if it does not exist."
hdfs.inventory.not_registered:
  text: "Read the log of {nodes:list}. The DataNode runs, but the NameNode rejects it (DNS, dfs.hosts) or is unreachable from it."
hdfs.inventory.wrong_port:
  text: "Set data_port of the datanode role to {ports:list} in the inventory, and check ipc_port and http_port. The DataNodes are running."
hdfs.inventory.same_host:
  text: These DataNodes are in the inventory with another port. See HDFS_DATANODE_MISSING.
hdfs.inventory.block_pools_unknown:
  text: The web ports of the DataNodes could not be queried. If they are closed on purpose and there is one nameservice, disable this check.
  command: [bdops, doctor, connect]

# Decommission and maintenance
hdfs.leaving.maintenance_ending:
  text: Start the DataNode, or extend its maintenance with `bdops hdfs maintenance DATANODE --for 2h`. Otherwise HDFS re-replicates all of its blocks.
hdfs.leaving.namenodes_disagree:
  text: Repeat `bdops hdfs decommission` or `maintenance` for the DataNode, or cancel with `bdops hdfs recommission`.
  warning: Do not switch the DataNode off.
hdfs.leaving.queue_blocked:
  text: "{total} DataNodes are leaving, and the {dead} dead ones may block the NameNode's {tracked} slots. Start them, or remove them from dfs.hosts.exclude."
  source: HDFS-16303
hdfs.leaving.safe_mode:
  text: The active NameNode replicates no blocks in safe mode. Resolve HDFS_SAFE_MODE first.
hdfs.leaving.cannot_close_files:
  text: This version cannot close a file whose last block is only on leaving DataNodes. Recommission them, close the files, then remove them one at a time.
  source: HDFS-11499
hdfs.leaving.open_files:
  text: Close the open files that block the DataNode. If a writer is gone, run `hdfs debug recoverLease -path FILE`.
  command: [hdfs, dfsadmin, -listOpenFiles, -blockingDecommission]
hdfs.leaving.open_files_hadoop2:
  text: Close the open files that block the DataNode. If a writer is gone, run `hdfs debug recoverLease -path FILE`.
  command: [hdfs, fsck, /, -openforwrite]
hdfs.leaving.empty_rack:
  text: "No DataNode stays on {racks:list}, so blocks that span all racks have no target. Add a DataNode there, or recommission one until the others are done."
  source: HDFS-16456
hdfs.leaving.too_few_for_erasure_coding:
  text: "Erasure-coded files need {wanted} DataNodes, but {staying} would stay. Add a DataNode, recommission, or copy {files:list} to a narrower policy."
hdfs.leaving.too_few_datanodes:
  text: "Files need {wanted} replicas, but {staying} DataNodes would stay. Add a DataNode, recommission, or lower the replication factor with `hdfs dfs -setrep`."
  warning: Do not stop the DataNode yet.
hdfs.leaving.last_datanodes:
  text: "Files need {wanted} replicas, but {staying:count DataNode} would stay. Add a DataNode, or cancel with `bdops hdfs recommission`."
  warning: Do not stop the DataNode yet.
hdfs.leaving.corrupt_replicas:
  text: "Corrupt replicas of {files:list} occupy the only possible targets. See HDFS_CORRUPT_REPLICAS."
  warning: Do not stop the DataNode yet.
hdfs.leaving.too_many_in_maintenance:
  text: "{count} DataNodes are entering maintenance together, which leaves some blocks too few replicas. Recommission all but one, and continue one at a time."
hdfs.leaving.stale:
  text: "The heartbeats of {nodes:list} are late, so it receives no replication commands. See HDFS_DATANODE_STALE."
hdfs.leaving.no_block_report:
  text: "The NameNode waits for a block report of {nodes:list}. Request it with `hdfs dfsadmin -triggerBlockReport HOST:IPC_PORT`."
hdfs.leaving.excess_replicas:
  text: "Excess replicas stay on {nodes:list} until the first block report after the failover. Request it with `hdfs dfsadmin -triggerBlockReport HOST:IPC_PORT`."
hdfs.leaving.no_target:
  text: No replicas are being created. Search the active NameNode's log for `Failed to place enough replicas`, which names what is lacking.
hdfs.leaving.replicating:
  text: Wait while the blocks are re-replicated. To speed that up, raise dfs.namenode.replication.max-streams on the NameNodes.
  warning: Do not stop the DataNode before that ends.
hdfs.leaving.erasure_coded_bursts:
  text: If the DataNode sends erasure-coded units in bursts with long pauses, lower dfs.namenode.reconstruction.pending.timeout-sec from 300 to 60.
  source: HDFS-16613
hdfs.leaving.dead:
  text: "Start {nodes:list} if you can. A dead DataNode stays in decommissioning while any block is under-replicated."
  warning: Keep its disks. See HDFS_MISSING_BLOCKS and HDFS_UNDER_REPLICATED.
hdfs.leaving.monitor_stalled:
  text: "The NameNode should have finished with {nodes:list}. Search its log for `DatanodeAdminMonitor`, and fail over if that thread fails or is silent."
hdfs.leaving.decommissioned:
  text: To switch the DataNode off, run `bdops hdfs can-stop`, stop it, and remove it from the inventory. To keep it, run `bdops hdfs recommission`.
hdfs.leaving.in_maintenance:
  text: If nobody is working on the DataNode, end its maintenance with `bdops hdfs recommission`.

# Volumes
hdfs.volume.missing_blocks:
  text: Resolve HDFS_MISSING_BLOCKS and HDFS_EC_GROUPS first.
  warning: Keep the failed disk. It may hold the last replica of a block.
hdfs.volume.blocks_unknown:
  text: It is not yet known whether blocks are missing.
  warning: Keep the failed disk. It may hold the last replica of a block.
hdfs.volume.shared_disk:
  text: Decommission the DataNode, keep one directory per disk in dfs.datanode.data.dir, then recommission it. Fix one DataNode at a time.
  warning: Do not run the balancer before that. It would fill the DataNode.
hdfs.volume.not_mounted:
  text: Check with `df` whether a data disk is unmounted. If so, stop the DataNode, mount the disk, and start it. If the size is intended, mute this finding.
hdfs.volume.hadoop2:
  text: Replace the disk, then restart the DataNode with `bdops hdfs restart`. `bdops hdfs disks` needs Hadoop 3.

# Transfer threads
hdfs.busy.negative_load:
  text: Start the DataNode that has shut down. The problem also ends when the NameNode marks it dead.
hdfs.busy.avoided:
  text: "Set dfs.namenode.redundancy.considerLoad.factor={factor} on the NameNodes and restart them, the standby first. If it is set, mute this finding."
hdfs.busy.avoided_hadoop2:
  text: Set dfs.namenode.replication.considerLoad=false on the NameNodes and restart them, the standby first. If it is set, mute this finding.
hdfs.busy.slows_with_uptime:
  text: "Run `jstack PID` on {nodes:list}, and restart the DataNode if its threads hang. Hadoop {version} may slow down with uptime."
  source: HDFS-15131, fixed in 3.2.3 and 3.3.2

# Racks
hdfs.racks.no_topology:
  text: Set net.topology.script.file.name on the NameNodes and restart them, the standby first. If HDFS should not know the racks, mute this check.
hdfs.racks.mismatch:
  text: Find out which rack the host is in. Fix the inventory, or fix the HDFS topology and restart the NameNodes, the standby first.
  warning: All replicas of a block may be in one physical rack.

# Capacity
hdfs.capacity.no_datanodes:
  text: Bring the DataNodes back. See HDFS_DATANODE_DEAD and HDFS_DATANODE_MISSING.
hdfs.capacity.no_volumes:
  text: Check that dfs.datanode.data.dir is on the data disks, and that dfs.datanode.du.reserved is smaller than they are.
hdfs.capacity.storage_type_full:
  text: Add volumes of this storage type, or change the storage policy of some directories and run `hdfs mover -p DIR`. The balancer does not help.
hdfs.capacity.rolling_upgrade:
  text: Deleting files frees no space during a rolling upgrade. See HDFS_ROLLING_UPGRADE before you finalize it.
  warning: You cannot roll back after you finalize the upgrade.
hdfs.capacity.unfinalized_upgrade:
  text: Deleting files frees little space until the upgrade is finalized. See HDFS_UPGRADE.
hdfs.capacity.pending_deletions:
  text: "Wait. {blocks:count block} of deleted files are still on the disks. See HDFS_PENDING."
hdfs.capacity.non_dfs:
  text: Most of the used space is not HDFS data, so deleting files in HDFS helps little. See HDFS_NON_DFS_USE.
hdfs.capacity.snapshots:
  text: "Delete data, empty the trash, or add DataNodes. Deleted files under {paths:list} use space until their last snapshot is deleted."
  command: [bdops, hdfs, snapshot, list]
hdfs.full.all_datanodes:
  text: No DataNode has space to take blocks. See HDFS_CAPACITY. If YARN or other programs share the disks, raise dfs.datanode.du.reserved.
hdfs.full.all_datanodes_non_dfs:
  text: No DataNode has space to take blocks, and other programs use much of it. See HDFS_NON_DFS_USE and HDFS_CAPACITY.
hdfs.full.non_dfs:
  text: Other programs fill this DataNode, so the balancer would not help. See HDFS_NON_DFS_USE.
hdfs.full.volume_non_dfs:
  text: Other programs fill this volume, and the disk balancer moves only HDFS blocks. Use `du` to see what is there besides `current`.
hdfs.full.disk_balancer:
  text: Move blocks between the volumes of the DataNode with `bdops hdfs disks HOST`. Before Hadoop 3.1, set dfs.disk.balancer.enabled first.
hdfs.full.no_disk_balancer:
  text: Hadoop 2 has no disk balancer. Set dfs.datanode.fsdataset.volume.choosing.policy to AvailableSpaceVolumeChoosingPolicy and restart the DataNode.
hdfs.full.small_volumes:
  text: Smaller volumes fill up again under round-robin writes. Set dfs.datanode.fsdataset.volume.choosing.policy to AvailableSpaceVolumeChoosingPolicy.
hdfs.full.only_volume_of_type:
  text: The DataNode has no other volume of this storage type. See HDFS_CAPACITY, then run `bdops hdfs rebalance`.
hdfs.full.uneven_volumes:
  text: "The volumes of {nodes:list} are unevenly used, as after a disk replacement. HDFS does not balance them automatically."

# Balancer
hdfs.balancer.run:
  text: Run the balancer.
  command: [bdops, hdfs, rebalance]
hdfs.balancer.upgrade:
  text: "Do not run the balancer until the upgrade is finalized. It would refuse to run, or fill the disks. See {code}."
hdfs.balancer.missing_blocks:
  text: Resolve HDFS_MISSING_BLOCKS before you run the balancer. DataNodes may have unmounted disks, and it would fill their system disks.
hdfs.balancer.non_dfs:
  text: "Resolve HDFS_NON_DFS_USE before you run the balancer. Other files leave it no space on {nodes:list}."
hdfs.balancer.shared_disk:
  text: "Resolve HDFS_VOLUME_FAILED first. The balancer would count on space that does not exist on {nodes:list}."
hdfs.balancer.no_targets:
  text: The balancer can move almost nothing, because the emptier DataNodes already hold nearly every block. Add a DataNode, or larger disks.
hdfs.balancer.two_racks:
  text: "The balancer helps little. Every block has a replica on both racks, and rack {rack} is too small. Add DataNodes there, or a third rack."
hdfs.balancer.small_datanodes:
  text: Smaller DataNodes fill up again. Run the balancer weekly, or set dfs.block.replicator.classname to AvailableSpaceBlockPlacementPolicy.
  command: [bdops, hdfs, rebalance]
hdfs.balancer.skips_after_failover:
  text: "The balancer skips {nodes:list} until the first block report after the failover. Request it with `hdfs dfsadmin -triggerBlockReport HOST:IPC_PORT`."
  source: HDFS-16423
hdfs.balancer.loops_after_failover:
  text: "The balancer frees nothing on {nodes:list} until the first block report after the failover. Run `hdfs dfsadmin -triggerBlockReport HOST:IPC_PORT`."
  source: HDFS-16423
hdfs.balancer.erasure_coding:
  text: "Before Hadoop {fixed_in}, moves of erasure-coded blocks fail while {nodes:list} is leaving service. Let that finish first."
  source: HDFS-16333
hdfs.balancer.pending_deletions:
  text: "{blocks:count block} await deletion, so moved blocks free no space for now. See HDFS_PENDING."
hdfs.balancer.stale_datanodes:
  text: "Moves to and from {nodes:list} may hang and delay every iteration. Resolve HDFS_DATANODE_STALE first."
hdfs.balancer.other_nameservices:
  text: The DataNodes serve several nameservices. The balancer moves only blocks of those in dfs.nameservices on its host.
hdfs.balancer.small_rack:
  text: "Erasure-coded files are spread equally over all racks, so the small rack {rack} fills first after every rebalance. Add DataNodes there."
hdfs.balancer.mover_threads:
  text: "Before Hadoop {fixed_in}, the balancer hangs after `No mover threads available`. Raise dfs.balancer.moverThreads on its host."
  source: HDFS-11377
hdfs.balancer.low_default_bandwidth:
  text: Before Hadoop 2.8, a DataNode moves only 1 MiB/s by default. Use --bandwidth.
hdfs.balancer.mixed_storage:
  text: Before Hadoop 3.4, the balancer is slow for the storage type that has fewer blocks.
  source: HDFS-17243
hdfs.balancer.old_mover:
  text: Before Hadoop 2.7.3, `hdfs mover` fills the first DataNodes of a storage type. Use the mover of a newer version.
  source: HDFS-10335
hdfs.balancer.no_progress:
  text: A block moves only to a DataNode without a replica of it. Add a DataNode, or raise --threshold. Also search the balancer log for `Failed to move`.

# Routers
hdfs.router.safe_mode:
  text: A router is in safe mode for about a minute after it starts. After that, it cannot reach its state store. Check ZooKeeper and the router log.
  command: [bdops, zk, check]
  warning: Do not force it out of safe mode. It would route clients with an outdated mount table.
hdfs.router.no_active_namenode:
  text: See HDFS_ACTIVE_NAMENODE of that nameservice. If a NameNode is active, check dfs.federation.router.monitor.namenode and the router logs.

# Results that are unknown because of another check
hdfs.unknown.no_active_namenode:
  text: This is unknown until a NameNode is active. Resolve HDFS_ACTIVE_NAMENODE first.
  command: [bdops, hdfs, status]
hdfs.unknown.see_check:
  text: "Resolve {code} first."

# Space for a decommission
hdfs.leaving.no_space:
  text: "{needed:size} must be copied, and the remaining DataNodes lack {lacking:size} to stay below 90% full. Add a DataNode, or delete data."
hdfs.leaving.no_space_of_type:
  text: "{needed:size} must be copied, and storage type {kinds:list} lacks {lacking:size}. Add such volumes, or change storage policies and run `hdfs mover`."
hdfs.leaving.no_space_on_other_racks:
  text: "{needed:size} must be copied, and {lacking:size} do not fit. Rack {rack} has space, but every block needs a replica on another rack. Add a DataNode there."
hdfs.leaving.no_space_on_other_datanodes:
  text: "{needed:size} must be copied, and {lacking:size} do not fit. {nodes:list} has space, but holds only one replica per block. Add a DataNode, or delete data."
