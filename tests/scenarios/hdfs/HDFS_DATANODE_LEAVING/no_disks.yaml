description: A decommissioning DataNode without disks never reports.
source: https://github.com/apache/hadoop/pull/2854
state: healthy_3
changes:
  open_blocks: $remove
  cluster: spark
  taken_at: '2021-04-05T12:00:00Z'
  nameservice: spark
  expected:
    0: {name: spark/hdfs/nn1/namenode, host: nn1, nn_id: nn1}
    1: {name: spark/hdfs/nn1/zkfc, host: nn1}
    2: {name: spark/hdfs/nn2/namenode, host: nn2, nn_id: nn2}
    3: {name: spark/hdfs/nn2/zkfc, host: nn2}
    4: {name: spark/hdfs/jn1/journalnode, host: jn1}
    5: {name: spark/hdfs/jn2/journalnode, host: jn2}
    6: {name: spark/hdfs/jn3/journalnode, host: jn3}
    7: {name: spark/hdfs/dn1/datanode, host: dn1}
    8: {name: spark/hdfs/dn2/datanode, host: dn2}
    9: {name: spark/hdfs/dn3/datanode, host: dn3}
    10: {name: spark/hdfs/dn4/datanode, host: dn4}
    11: {name: spark/hdfs/dn5/datanode, role: datanode, host: dn5, address: 10.0.3.5, port: 9866}
  namenodes:
    0: {started_at: $remove, instance: spark/hdfs/nn1/namenode, heap_used_bytes: 4294967296, heap_max_bytes: 17179869184,
      checkpoint_at: '2021-04-05T11:00:00Z', version: 3.3.0, live_datanodes: 5}
    1: {started_at: $remove, instance: spark/hdfs/nn2/namenode, heap_used_bytes: 4294967296, heap_max_bytes: 17179869184,
      checkpoint_at: '2021-04-05T11:00:00Z', version: 3.3.0, live_datanodes: 5}
  zkfcs:
  - {instance: spark/hdfs/nn1/zkfc}
  - {instance: spark/hdfs/nn2/zkfc}
  journalnodes:
    0: {instance: spark/hdfs/jn1/journalnode, promised_epoch: 7}
    1: {instance: spark/hdfs/jn2/journalnode, promised_epoch: 7}
    2: {instance: spark/hdfs/jn3/journalnode, promised_epoch: 7}
  datanodes:
    0: {hostname: dn1, uuid: dn-1, rack: /r2, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883,
      remaining_bytes: 5277655813325, version: 3.3.0}
    1: {hostname: dn2, uuid: dn-2, rack: /r1, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883,
      remaining_bytes: 5277655813325, version: 3.3.0}
    2: {hostname: dn3, uuid: dn-3, rack: /r2, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883,
      remaining_bytes: 5277655813325, version: 3.3.0}
    3: {hostname: dn4, uuid: dn-4, rack: /r1, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883,
      remaining_bytes: 5277655813325, version: 3.3.0}
    4:
      hostname: dn5
      address: 10.0.3.5
      port: 9866
      live: true
      uuid: dn-5
      rack: /r2
      admin_state: decommissioning
      contact_age_s: 1.0
      leaving: {low_redundancy: 0, only_copies: 0, open_files: 0}
      version: 3.3.0
  replicated_blocks: {total: $remove}
  datanode_probes:
    0: {instance: spark/hdfs/dn1/datanode}
    1: {instance: spark/hdfs/dn2/datanode}
    2: {instance: spark/hdfs/dn3/datanode}
    3: {instance: spark/hdfs/dn4/datanode}
    4: {instance: spark/hdfs/dn5/datanode, uptime_s: 900000}
  survey: {on_one_rack: $remove, scanned_files: 40000}
  backup_policy: {}
checks:
  HDFS_DATANODE_LEAVING:
    severity: warning
    objects: [spark/hdfs/dn5/datanode]
    causes: [hdfs.leaving.no_block_report]
gate:
  spark/hdfs/nn1/namenode: [wait, HDFS_STANDBY]
  spark/hdfs/nn1/zkfc: [wait, HDFS_STANDBY]
  spark/hdfs/nn2/namenode: [ok]
  spark/hdfs/nn2/zkfc: [ok]
  spark/hdfs/jn1/journalnode: [ok]
  spark/hdfs/jn2/journalnode: [ok]
  spark/hdfs/jn3/journalnode: [ok]
  spark/hdfs/dn1/datanode: [refuse, HDFS_DRAIN]
  spark/hdfs/dn2/datanode: [refuse, HDFS_DRAIN]
  spark/hdfs/nn1/namenode spark/hdfs/nn1/zkfc: [wait, HDFS_STANDBY]
  spark/hdfs/dn1/datanode spark/hdfs/dn2/datanode: [refuse, HDFS_DRAIN, HDFS_RACKS]
