description: The NameNodes exited, and the JournalNodes end at different transactions.
source: https://github.com/TOSIT-IO/tdp-collection/issues/509
state: healthy_3
changes:
  journal_streams: $remove
  datanodes: $remove
  replicated_blocks: $remove
  ec_groups: $remove
  pending: $remove
  corrupt_files: $remove
  degraded_blocks: $remove
  open_blocks: $remove
  datanode_probes: $remove
  survey: $remove
  rolling_upgrade: $remove
  backups: $remove
  cluster: tdp
  taken_at: '2022-09-21T09:40:00Z'
  nameservice: tdp
  unread: {journal_streams: no NameNode is active, datanodes: no NameNode is active, replicated_blocks: no NameNode is
      active, ec_groups: no NameNode is active, pending: no NameNode is active, corrupt_files: no NameNode is active,
    degraded_blocks: no NameNode is active, open_blocks: no NameNode is active, rolling_upgrade: no NameNode is active,
    survey: no NameNode is active, backups: no NameNode is active}
  expected:
    10: $remove
    0: {name: tdp/hdfs/nn1/namenode, host: nn1, nn_id: nn1}
    1: {name: tdp/hdfs/nn1/zkfc, host: nn1}
    2: {name: tdp/hdfs/nn2/namenode, host: nn2, nn_id: nn2}
    3: {name: tdp/hdfs/nn2/zkfc, host: nn2}
    4: {name: tdp/hdfs/jn1/journalnode, host: jn1}
    5: {name: tdp/hdfs/jn2/journalnode, host: jn2}
    6: {name: tdp/hdfs/jn3/journalnode, host: jn3}
    7: {name: tdp/hdfs/dn1/datanode, host: dn1}
    8: {name: tdp/hdfs/dn2/datanode, host: dn2}
    9: {name: tdp/hdfs/dn3/datanode, host: dn3}
  namenodes:
  - {instance: tdp/hdfs/nn1/namenode, error: nothing listens on port 8020 of 10.0.1.1, error_kind: not_running}
  - {instance: tdp/hdfs/nn2/namenode, error: nothing listens on port 8020 of 10.0.1.2, error_kind: not_running}
  zkfcs:
  - {instance: tdp/hdfs/nn1/zkfc}
  - {instance: tdp/hdfs/nn2/zkfc}
  journalnodes:
  - {instance: tdp/hdfs/jn1/journalnode, promised_epoch: 7, last_txid: 971451, txns_written: 0}
  - {instance: tdp/hdfs/jn2/journalnode, promised_epoch: 7, last_txid: 971443, txns_written: 0}
  - {instance: tdp/hdfs/jn3/journalnode, promised_epoch: 7, last_txid: 971443, txns_written: 0}
  backup_policy: {}
checks:
  HDFS_JOURNAL_QUORUM:
    severity: warning
    objects: [tdp/hdfs/jn2/journalnode, tdp/hdfs/jn3/journalnode]
    causes: [hdfs.journal.diverged]
  HDFS_ACTIVE_NAMENODE:
    severity: critical
    objects: [tdp/hdfs/nn1/namenode, tdp/hdfs/nn2/namenode]
    causes: [hdfs.active.namenodes_exited, hdfs.active.journals_differ]
gate:
  tdp/hdfs/nn1/namenode: [ok]
  tdp/hdfs/nn1/zkfc: [refuse, HDFS_FAILOVER_PAIR]
  tdp/hdfs/nn2/namenode: [ok]
  tdp/hdfs/nn2/zkfc: [refuse, HDFS_FAILOVER_PAIR]
  tdp/hdfs/jn1/journalnode: [wait, HDFS_ACTIVE]
  tdp/hdfs/jn2/journalnode: [wait, HDFS_ACTIVE]
  tdp/hdfs/jn3/journalnode: [wait, HDFS_ACTIVE]
  tdp/hdfs/dn1/datanode: [wait, HDFS_ACTIVE]
  tdp/hdfs/dn2/datanode: [wait, HDFS_ACTIVE]
  tdp/hdfs/nn1/namenode tdp/hdfs/nn1/zkfc: [refuse, HDFS_FAILOVER_PAIR]
  tdp/hdfs/dn1/datanode tdp/hdfs/dn2/datanode: [wait, HDFS_ACTIVE]
