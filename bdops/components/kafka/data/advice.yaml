# Advice of the Kafka checks, by cause ID. Rare causes are listed on each check's page in checks.md.

kafka.server.down:
  text: "Find out from the logs why {servers:list} stopped, and do not restart another broker until all are back."
  command: [bdops, logs, "{instance}"]
kafka.server.unreachable:
  text: "Check the host and network of {servers:list}, and do not restart another broker until all are back."
  command: [bdops, logs, "{instance}"]
kafka.server.starting:
  text: The broker is starting. Wait, and restart it only if its log has not grown for several minutes.
  command: [bdops, logs, "{instance}"]
  warning: A restart, also by a liveness probe, begins log recovery again.
kafka.server.hung:
  text: The process accepts connections but hangs. Check whether it is stopped, blocked on its disk, or in long GC pauses.
  command: [bdops, logs, "{instance}"]
  warning: Do not start a second process, and do not restart another broker.
kafka.server.certificate_expired:
  text: Renew the expired certificates and restart these servers one at a time. Clients and other brokers reject them too.

kafka.certificate.unseen:
  text: "The certificates of {listeners:list} are unknown, because bdops cannot complete a TLS handshake with them."

kafka.broker.catching_up:
  text: The broker is starting. Wait, and restart it only if its log has not grown for several minutes.
  warning: A restart, also by a liveness probe, begins log recovery again.
kafka.broker.other_cluster:
  text: Compare node.id, the cluster.id in meta.properties, and controller.quorum.voters or zookeeper.connect with the other brokers.
kafka.broker.id_mismatch:
  text: "Broker {new} has the address of broker {old}. If {new} is correct, set node_id in the inventory. Otherwise restore the old ID."
  command: [bdops, docs, KAFKA_BROKER_MISSING]
  warning: "Do not unregister broker {new} or delete its files. If it has new partitions, drain it before you change its ID."
kafka.broker.renumbered:
  text: "Broker {new} holds the data of broker {old}. Set its ID back to {old} in server.properties and every meta.properties, and restart it."
  warning: "Delete none of its files. If it has received new partitions, run `bdops kafka drain {new:quote}` first."
kafka.broker.replaced:
  text: "Broker {old:list} is gone and broker {new:list} is new. If they are the same server, start it with its old log.dirs and its old ID."
  warning: Replicas that the new ID has received go offline then. Move them away first.
kafka.broker.removed:
  text: "Broker {ids} is neither registered nor in the inventory. If it is permanently gone, move its replicas to other brokers."
  command: [bdops, kafka, drain, "{ids}"]
kafka.broker.stale_registration:
  text: "If broker {broker} will not return, unregister it."
  command: [bdops, kafka, decommission, "{broker}"]
kafka.broker.decommissioned:
  text: "Remove the decommissioned {instances:list} from the inventory."

kafka.last_replica.broker_down:
  text: "Read the log of broker {brokers:list}, then start it with its original disks, which hold the last in-sync replicas."
  command: [bdops, logs, "{instance}"]
  warning: If it starts with an empty disk, it can become leader, and all other replicas then discard their records.
  source: KAFKA-3410, KIP-966
kafka.last_replica.unlisted_broker_down:
  text: "Read the log of broker {brokers:list}, then start it with its original disks, which hold the last in-sync replicas."
  warning: If it starts with an empty disk, it can become leader, and all other replicas then discard their records.
  source: KAFKA-3410, KIP-966
kafka.last_replica.broker_removed:
  text: "Broker {ids} has the last in-sync replicas of offline partitions. Start it with its original disks, and drain it before you remove it."
  command: [bdops, kafka, drain, "{ids}"]
  warning: If it starts with an empty disk, it can become leader, and all other replicas then discard their records.
kafka.last_replica.disk_failed:
  text: "Repair the failed disk of broker {brokers:list}, or copy its data to a new one. Then restart the broker."
  warning: "That disk holds the last in-sync replica of {partitions:list}. Starting with an empty disk loses those records."
  source: KAFKA-3410
kafka.last_replica.elect_stale:
  text: If those disks are permanently lost, elect an out-of-sync replica as a last resort.
  command: [bdops, kafka, leaders, elect-stale, "{partition}", --dry-run]
  warning: The records that this replica has not copied are lost.
kafka.last_replica.elect_empty:
  text: If those disks are permanently lost and no other replica exists, restart the partition empty as a last resort.
  command: [bdops, kafka, leaders, elect-empty, "{partition}", --dry-run]
  warning: All records of the partition are lost.

kafka.quorum.no_zookeeper_controller:
  text: Check ZooKeeper first. During a KRaft migration, start the KRaft controllers instead.
  command: [bdops, zk, check]
kafka.quorum.election_fails:
  text: Enough controllers are running. Search their logs for why the election fails, such as DNS, certificates or a full disk.
kafka.quorum.flapping:
  text: Search the controllers' logs for long GC pauses, a slow metadata disk, network errors or expired ZooKeeper sessions. Restart none meanwhile.
kafka.quorum.disk_replaced:
  text: "Move the vote of controller {controller} to its new metadata directory."
  command: [bdops, kafka, voters, replace, "{controller}"]
  source: KIP-853
kafka.quorum.voter_behind:
  text: "The quorum still has a majority. Bring controller {controllers:list} back, and restart no other controller until then."
kafka.quorum.not_a_voter:
  text: "Add controller {controller} as a voter. In a static quorum, add it to controller.quorum.voters on every server instead."
  command: [bdops, kafka, voters, add, "{controller}"]

kafka.upgrade.split_cluster:
  text: "If {servers:list} did not start just now, start it again with zookeeper.connect and without process.roles. Then repeat the migration."
  command: [bdops, docs, KAFKA_UPGRADE_UNFINISHED]
  warning: Restart no other broker. The KRaft controllers do not have ZooKeeper's metadata and know no topics.
  source: KIP-866
kafka.upgrade.migration_unfinished:
  text: When the active controller logs that the migration is complete, restart these brokers with process.roles=broker and without zookeeper.connect.
  warning: Keep ZooKeeper running until then.
kafka.upgrade.mixed_versions:
  text: Finish the upgrade with `bdops kafka upgrade`, which skips the servers that have the new version.
  command: [bdops, kafka, upgrade, status]
kafka.upgrade.server_down:
  text: "Restart no other server until {server} is back, because the next one may fail in the same way."
  command: [bdops, logs, "{instance}"]
kafka.upgrade.protocol_not_raised:
  text: "When the new version is stable, set inter.broker.protocol.version={version} on every broker and run a rolling restart."
  warning: You cannot downgrade afterwards.
kafka.upgrade.metadata_not_raised:
  text: When the new version is stable, finalize the upgrade.
  command: [bdops, kafka, upgrade, finalize]
  warning: You may be unable to downgrade afterwards.
kafka.upgrade.stale_registration:
  text: "Kafka cannot raise metadata.version while broker {broker} is registered with the old version. If it is permanently gone, unregister it."
  command: [bdops, kafka, decommission, "{broker}"]

kafka.partitions.no_controller:
  text: Restore the controller first. Until then the brokers report stale metadata.
  command: [bdops, kafka, check, KAFKA_QUORUM]
kafka.partitions.no_leader_to_follow:
  text: These partitions have no leader to copy from. Bring them online, and the replicas will catch up.
  command: [bdops, kafka, check, KAFKA_OFFLINE_PARTITIONS]
kafka.partitions.isolated_leader:
  text: "Check the log, disk and network of the leader, broker {broker}. Its followers are in sync with all other leaders."
  warning: Keep its data. It has the only in-sync replicas, and they are offline while it restarts.

kafka.lagging.stale_throttle:
  text: A stale replication throttle slows these replicas. Remove it.
  command: [bdops, doctor, --fix]
kafka.lagging.reassignment_throttle:
  text: The running reassignment's throttle also slows these replicas, so a restart does not help. Raise the throttle.
  command: [bdops, docs, KAFKA_REASSIGNMENT_STUCK]
kafka.lagging.protocol_too_new:
  text: "If broker {brokers:list} does not catch up, set inter.broker.protocol.version={version} there and restart it. Raise that setting last."
  warning: Restart no other broker until it is in sync.
kafka.lagging.unthrottled_log_dir_move:
  text: "Moves between the log directories of broker {broker} may saturate its disks. Limit their rate, and restart no broker."
  command: [kafka-configs.sh, --bootstrap-server, "{server}", --alter, --entity-type, brokers, --entity-name, "{broker}",
    --add-config, replica.alter.log.dirs.io.max.bytes.per.second=50000000]
  source: KIP-113
kafka.lagging.unthrottled_reassignment:
  text: "The reassignment to broker {brokers:list} may saturate its disks or network. Set a throttle, and restart no broker."
  command: [bdops, docs, KAFKA_REASSIGNMENT_STUCK]
kafka.lagging.one_broker:
  text: "Broker {broker} is up. Wait if it has just started. If the count does not fall, search its log for failed partitions and disk errors."
  source: KIP-461
kafka.lagging.one_rack:
  text: "The lagging brokers are up and all in rack {rack}. Check the network to that rack, and restart none of them."
kafka.lagging.many_brokers:
  text: Many running brokers lag at once. Check their network, load, disks and certificates. Restart none until you know the cause.

kafka.min_isr.unknown:
  text: The input does not include min.insync.replicas. Query it from the cluster.
  command: [kafka-configs.sh, --bootstrap-server, "{server}", --describe, --all, --entity-type, topics, --entity-name, "{topic}"]
kafka.min_isr.raised_by_reassignment:
  text: The replicas that a reassignment adds count toward min.insync.replicas. Lower the topic's minimum until the reassignment ends.
kafka.min_isr.above_broker_count:
  text: "The cluster has only {brokers:count broker}. Add brokers, or lower min.insync.replicas for the topic and in server.properties."
  command: [kafka-configs.sh, --bootstrap-server, "{server}", --alter, --entity-type, topics, --entity-name, "{topic}",
    --add-config, "min.insync.replicas={minimum}"]
kafka.min_isr.above_factor:
  text: "Topic {topic} has fewer replicas than min.insync.replicas. Add replicas, or lower its minimum."
  command: [bdops, kafka, set-replication, "{factor}", --topic, "{topic}"]
kafka.min_isr.broker_out_of_sync:
  text: "Bring broker {brokers:list} back in sync. Do not restart another broker until then."

kafka.reassignment.unsafe_to_cancel:
  text: Start the broker that the reassignment is waiting for.
  warning: "Do not cancel the reassignment of {partitions:list}. Only the new replicas have all records."
kafka.reassignment.topic_deleted:
  text: The reassignment of a deleted topic ends when another controller takes over. Restart the active controller.
kafka.reassignment.target_removed:
  text: "Broker {brokers:list} is not in the inventory. If it is permanently gone, cancel with `kafka-reassign-partitions.sh --cancel`."
kafka.reassignment.target_disk_offline:
  text: "A log directory of broker {brokers:list} is offline. Repair it, or cancel the reassignment."
  command: [bdops, kafka, log-dirs, --offline]
kafka.reassignment.target_disk_full:
  text: "A disk of broker {brokers:list} is full. Free some space, or cancel the move."
  command: [bdops, kafka, log-dirs]
kafka.reassignment.throttled:
  text: "The throttle is {rates:list}. A reassignment never finishes below the partition's write rate, so raise it."
  command: [bdops, docs, KAFKA_REASSIGNMENT_STUCK]
kafka.reassignment.never_started:
  text: The controller never started this reassignment. Restart the controller broker once `bdops kafka can-stop` allows it.
kafka.reassignment.fetcher_stopped:
  text: "Broker {brokers:list} stopped copying. Search its log for ReplicaFetcher errors. A restart resumes the copy; run `bdops kafka can-stop` first."
kafka.reassignment.log_dir_move_stalled:
  text: "Search the log of broker {brokers:list} for ReplicaAlterLogDirsThread, and check replica.alter.log.dirs.io.max.bytes.per.second."

kafka.disk.offline_probably_full:
  text: "Other log directories are {percent:.0f} % full, so this one may be full too. If `df` confirms it, enlarge the volume and restart the broker."
  warning: Do not delete segment files.
kafka.disk.size_unknown:
  text: Brokers before Kafka 3.3 do not report volume sizes. Give bdops SSH access to their hosts, or set ssh to none in the inventory.
kafka.disk.other_files:
  text: Most of the used space is not Kafka's. Find it on that host with `du -x`, or with `lsof +L1` if deleted files are still open.
  warning: "Delete nothing in {path}."
kafka.disk.internal_topic:
  text: "The largest topic is {topic}, which compaction should keep small. Check the log cleaner."
  command: [bdops, kafka, check, KAFKA_COMPACTION]
  warning: Do not shorten its retention or delete its files. Groups and producers would lose their state.
kafka.disk.log_dir_move_pending:
  text: "Kafka deletes nothing from {partitions:list} during a move to another log directory. Check whether that move is stuck."
  command: [bdops, kafka, check, KAFKA_REASSIGNMENT_STUCK]
  source: KAFKA-14824
kafka.disk.logs_not_cleaned:
  text: "This broker does not clean up {partitions:list}, so moving replicas only postpones the problem. Check retention and compaction."
  command: [bdops, kafka, check, KAFKA_RETENTION, KAFKA_COMPACTION]
kafka.disk.space_in_other_log_dirs:
  text: Other log directories of this broker have free space. Move replicas there.
  command: [bdops, kafka, disks]
kafka.disk.space_on_other_brokers:
  text: Other brokers have free space. Move replicas there.
  command: [bdops, kafka, rebalance]
kafka.disk.no_cleanup_policy:
  text: "Topic {topic} has an empty cleanup.policy and keeps all records. Set a policy to keep less."
  command: [kafka-configs.sh, --bootstrap-server, "{server}", --alter, --entity-type, topics, --entity-name, "{topic}",
    --add-config, cleanup.policy=delete]
  warning: Kafka deletes records even if they are unread. Run `bdops kafka groups --lagging` first.
kafka.disk.active_segments:
  text: "Each log of {topic} fits in its active segment of {segment:size}, which Kafka never cleans. Lower segment.bytes, or enlarge the volume."
  warning: Kafka deletes expired records even if they are unread. Run `bdops kafka groups --lagging` first.
kafka.disk.compacted_topic:
  text: "Topic {topic} is compacted, so a shorter retention frees nothing. Enlarge the volume, or use fewer keys."
kafka.disk.retention_bytes_exceed_disk:
  text: "The retention.bytes of {topic} applies per partition and allows {size:size} here, more than the disk holds. Lower it."
  warning: Kafka deletes records even if they are unread. Run `bdops kafka groups --lagging` first.
kafka.disk.retention_long:
  text: "Topic {topic} is the largest. Lower its retention.ms or retention.bytes to keep less."
  warning: Kafka deletes records even if they are unread. Run `bdops kafka groups --lagging` first.

kafka.retention.future_timestamp:
  text: A producer sends timestamps in the future. Fix it, or set message.timestamp.type=LogAppendTime. To free space now, set retention.bytes.
  warning: With retention.bytes, Kafka deletes the oldest records whatever their age.
kafka.retention.not_deleted:
  text: "If the retention was just shortened, wait ten minutes. Otherwise search the log of broker {broker} for kafka-log-retention errors."
  warning: Do not delete files by hand.
kafka.retention.remote_copy_behind:
  text: "Segments stay on disk until they are in remote storage. Search the log of broker {broker} for RemoteLogManager errors."
kafka.retention.one_replica_not_deleted:
  text: Search that broker's log for kafka-log-retention or RemoteLogManager errors. Restart it once `bdops kafka can-stop` allows it.
  source: KAFKA-15082

kafka.compaction.cleaner_disabled:
  text: "Set log.cleaner.enable=true on broker {brokers:list}, and restart one broker at a time."
kafka.compaction.wrong_policy:
  text: "Topic {topic} has cleanup.policy={policy}, which also deletes offsets by age. Set it to compact."
  command: [kafka-configs.sh, --bootstrap-server, "{server}", --alter, --entity-type, topics, --entity-name, "{topic}",
    --add-config, cleanup.policy=compact]
kafka.compaction.cleaner_stopped:
  text: "The log cleaner has stopped on broker {brokers:list}. Read log-cleaner.log there, and restart the broker once `bdops kafka can-stop` allows it."
  warning: Do not delete files by hand.

kafka.stray_logs.metadata_lost:
  text: Check whether ZooKeeper or the controllers started with an empty disk. Restore that disk or a backup before you stop or start any broker.
  warning: Delete nothing and create no topic. These logs may be the only copies of the data.
kafka.stray_logs.marked_for_deletion:
  text: Deletion waits for every broker that has a replica, so start those that are down. If all are up, restart the controller broker.
  warning: Do not delete znodes by hand.
kafka.stray_logs.deletion_blocked:
  text: "If {topics:list} was deleted, start broker {brokers:list}. With ZooKeeper, deletion waits for every broker that has a replica."
  warning: Do not delete znodes or logs by hand. The logs may be the only copies of the data.

kafka.balance.empty_broker:
  text: "Broker {brokers:list} has no replicas yet. Move some there."
  command: [bdops, kafka, rebalance]
kafka.balance.single_replicas:
  text: "Broker {broker} has the only replica of {partitions:count partition}, so no other broker can lead them. Spread them, or add replicas."
  command: [bdops, kafka, rebalance]
kafka.balance.too_few_replicas:
  text: "Broker {brokers:list} has too few replicas to lead its share. Move more there."
  command: [bdops, kafka, rebalance]
kafka.balance.preferred_leaders_skewed:
  text: The preferred leaders themselves are unbalanced, so an election changes nothing. Reorder the replicas, which copies no data.
  command: [bdops, kafka, leaders, balance]
kafka.balance.log_dirs_skewed:
  text: The brokers are balanced, but their log directories are not. Move replicas between the directories.
  command: [bdops, kafka, disks]
kafka.balance.log_dir_moves_running:
  text: Replicas are moving between log directories. Check again when the moves have finished.

kafka.replication.min_isr_equals_factor:
  text: "Topic {topic} has enough replicas, but every write needs all of them. Lower its min.insync.replicas."
  command: [kafka-configs.sh, --bootstrap-server, "{server}", --alter, --entity-type, topics, --entity-name, "{topic}",
    --add-config, "min.insync.replicas={minimum}"]
kafka.replication.single_broker:
  text: A single broker cannot hold a second replica. Add brokers, or mute this check.
kafka.replication.needs_more_brokers:
  text: "Topic {topic} already has a replica on every known broker. Raise its replication factor when there is another broker."
  command: [bdops, kafka, set-replication, "{factor}", --topic, "{topic}"]
kafka.replication.factor_low:
  text: "Raise the replication factor of {topics:list} to {factor}."
  command: [bdops, kafka, set-replication, "{factor}", "{options:*}"]
kafka.replication.factor_uneven:
  text: "Give all partitions of {topic} the same replication factor."
  command: [bdops, kafka, set-replication, "{factor}", --topic, "{topic}"]

kafka.internal_topic.too_few_brokers:
  text: "Add brokers, or set {settings:list} in server.properties on every broker and run a rolling restart."
  source: KIP-115
kafka.internal_topic.unwritable:
  text: "Set {setting} in server.properties on every broker, and restart them before the first client connects."
  command: [bdops, kafka, restart]
kafka.internal_topic.offset_retention_short:
  text: Set offsets.retention.minutes=10080 (one week) in server.properties on every broker, and restart them.
  command: [bdops, kafka, restart]
kafka.internal_topic.offset_retention_below_default:
  text: "The offsets of a stopped group expire after {retention:duration} (offsets.retention.minutes)."

kafka.group.commits_rejected:
  text: "Client {client} cannot commit until {partition} accepts writes. Bring back the missing replicas of that partition."
  command: [bdops, kafka, check, KAFKA_UNDER_MIN_ISR]
kafka.group.offsets_partition_offline:
  text: The groups in an offline __consumer_offsets partition cannot join or commit. Bring that partition online.
  command: [bdops, kafka, check, KAFKA_OFFLINE_PARTITIONS]
kafka.group.stopped:
  text: Start the application. If it is running, its consumers hang or exceeded max.poll.interval.ms, so read its log and restart it.
  warning: "Kafka deletes its offsets {retention:duration} after it stopped. It would then skip or reread records."
  source: KIP-211
kafka.group.topics_abandoned:
  text: "Groups have offsets for topics that they no longer consume: {topics:list}."
kafka.group.stalled:
  text: "Read the application's log. If the commits of {group} fail, read the log of its coordinator, broker {broker}."
kafka.group.shared_coordinator:
  text: "Broker {broker} coordinates all {groups} stalled groups. If its log shows failed commits, restart it once `bdops kafka can-stop` allows it."
kafka.group.rebalancing:
  text: "Group {group} keeps rebalancing. Check whether its members restart. Otherwise lower max.poll.records or raise max.poll.interval.ms."
kafka.group.poison_record:
  text: "Only {topic}-{number} is stalled. Check whether the application fails on the record at offset {offset}."
  command: [kafka-console-consumer.sh, --bootstrap-server, "{server}", --topic, "{topic}", --partition, "{number}",
    --offset, "{offset}", --max-messages, "1"]
kafka.group.offset_deleted:
  text: "The committed offset of {partition} is no longer in the log. Stop the application, reset the offset and start it again."
  command: [bdops, kafka, reset-offsets, "{arguments:*}"]
kafka.group.new_partitions:
  text: "Group {group} has not noticed new partitions of {topic}. Stop its consumers, set the offsets and start them again."
  command: [bdops, kafka, reset-offsets, "{arguments:*}"]
  warning: With auto.offset.reset=latest, a restart alone skips the existing records.
kafka.group.offset_beyond_end:
  text: The log lost records, the topic was recreated, or the offsets come from another cluster. Stop the group and reset its offsets.
  command: [bdops, kafka, reset-offsets, "{arguments:*}"]
  warning: Until then the group may skip new records. After the reset it may read records twice. Notify the application's owner.
kafka.group.records_deleted_unread:
  text: Notify the application's owner of the missed records, and raise the topic's retention. To read the rest, stop the group and reset its offsets.
  command: [bdops, kafka, reset-offsets, "{arguments:*}"]

kafka.transaction.hanging:
  text: No coordinator knows this transaction, so it will never end. Abort it.
  command: [bdops, kafka, transactions, abort, "{partition}", --dry-run]
  warning: Consumers with read_committed will never see the records that it wrote.
  source: KIP-664

kafka.input.partial:
  text: The input lists only some partitions. Run `kafka-topics.sh --describe` without filters.
