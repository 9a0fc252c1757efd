description: Both NameNodes are standby and in safe mode.
state: healthy_3
changes:
  journal_streams: $remove
  replicated_blocks: $remove
  ec_groups: $remove
  pending: $remove
  corrupt_files: $remove
  degraded_blocks: $remove
  open_blocks: $remove
  survey: $remove
  rolling_upgrade: $remove
  backups: $remove
  cluster: simple
  taken_at: '2022-11-01T12:00:00Z'
  nameservice: simple
  unread: {journal_streams: no NameNode is active, replicated_blocks: no NameNode is active, ec_groups: no NameNode is
      active, pending: no NameNode is active, corrupt_files: no NameNode is active, degraded_blocks: no NameNode is active,
    open_blocks: no NameNode is active, rolling_upgrade: no NameNode is active, survey: no NameNode is active, backups: no
      NameNode is active}
  expected:
    10: $remove
    0: {name: simple/hdfs/nn1/namenode, host: nn1, nn_id: nn1}
    1: {name: simple/hdfs/nn1/zkfc, host: nn1}
    2: {name: simple/hdfs/nn2/namenode, host: nn2, nn_id: nn2}
    3: {name: simple/hdfs/nn2/zkfc, host: nn2}
    4: {name: simple/hdfs/jn1/journalnode, host: jn1}
    5: {name: simple/hdfs/jn2/journalnode, host: jn2}
    6: {name: simple/hdfs/jn3/journalnode, host: jn3}
    7: {name: simple/hdfs/dn1/datanode, host: dn1}
    8: {name: simple/hdfs/dn2/datanode, host: dn2}
    9: {name: simple/hdfs/dn3/datanode, host: dn3}
  namenodes:
    0: {heap_used_bytes: $remove, started_at: $remove, instance: simple/hdfs/nn1/namenode, state: standby, ready: false,
      not_ready_reason: The NameNode is in safemode. The reported blocks 1180 needs additional 59 blocks to reach the
        threshold 0.9990 of total blocks 1240. The number of live datanodes 3 has reached the minimum number 0. Safe mode
        will be turned off automatically once the thresholds have been reached., safe_mode: true, safe_mode_reason: Safe
        mode is ON. The reported blocks 1180 needs additional 59 blocks to reach the threshold 0.9990 of total blocks
        1240. The number of live datanodes 3 has reached the minimum number 0. Safe mode will be turned off automatically
        once the thresholds have been reached., heap_max_bytes: 17179869184, checkpoint_at: '2022-11-01T11:00:00Z', version: 3.3.4,
      live_datanodes: 3, reported_datanodes: 3}
    1: {heap_used_bytes: $remove, started_at: $remove, instance: simple/hdfs/nn2/namenode, ready: false, not_ready_reason: The
        NameNode is in safemode. The reported blocks 1180 needs additional 59 blocks to reach the threshold 0.9990 of
        total blocks 1240. The number of live datanodes 3 has reached the minimum number 0. Safe mode will be turned off
        automatically once the thresholds have been reached., safe_mode: true, safe_mode_reason: Safe mode is ON. The
        reported blocks 1180 needs additional 59 blocks to reach the threshold 0.9990 of total blocks 1240. The number
        of live datanodes 3 has reached the minimum number 0. Safe mode will be turned off automatically once the thresholds
        have been reached., heap_max_bytes: 17179869184, checkpoint_at: '2022-11-01T11:00:00Z', version: 3.3.4, live_datanodes: 3,
      reported_datanodes: 3}
  zkfcs:
  - {instance: simple/hdfs/nn1/zkfc}
  - {instance: simple/hdfs/nn2/zkfc}
  journalnodes:
    0: {instance: simple/hdfs/jn1/journalnode, promised_epoch: 7}
    1: {instance: simple/hdfs/jn2/journalnode, promised_epoch: 7}
    2: {instance: simple/hdfs/jn3/journalnode, promised_epoch: 7}
  datanodes:
    3: $remove
    0: {hostname: dn1, uuid: dn-1, rack: /r1, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883,
      remaining_bytes: 5277655813325, version: 3.3.4}
    1: {hostname: dn2, uuid: dn-2, rack: /r1, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883,
      remaining_bytes: 5277655813325, version: 3.3.4}
    2: {hostname: dn3, uuid: dn-3, rack: /r1, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883,
      remaining_bytes: 5277655813325, version: 3.3.4}
  datanode_probes:
    3: $remove
    0: {instance: simple/hdfs/dn1/datanode}
    1: {instance: simple/hdfs/dn2/datanode}
    2: {instance: simple/hdfs/dn3/datanode}
  backup_policy: {}
checks:
  HDFS_ACTIVE_NAMENODE:
    severity: critical
    objects: [simple/hdfs/nn1/namenode, simple/hdfs/nn2/namenode]
    causes: [hdfs.active.safe_mode]
  HDFS_SAFE_MODE:
    severity: warning
    objects: [simple/hdfs/nn1/namenode, simple/hdfs/nn2/namenode]
    causes: [hdfs.safe_mode.standby_without_active]
  HDFS_BACKUP_AGE:
    severity: unknown
    objects: []
    causes: [hdfs.unknown.no_active_namenode]
