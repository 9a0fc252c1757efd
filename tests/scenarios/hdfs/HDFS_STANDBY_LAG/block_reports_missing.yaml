description: The standby does not know a DataNode.
source: https://issues.apache.org/jira/browse/HDFS-7009
state: healthy_3
changes:
  open_blocks: $remove
  cluster: prod
  taken_at: '2014-09-04T12:00:00Z'
  nameservice: prod
  expected:
    0: {name: prod/hdfs/nn1/namenode, host: nn1, nn_id: nn1}
    1: {name: prod/hdfs/nn1/zkfc, host: nn1}
    2: {name: prod/hdfs/nn2/namenode, host: nn2, nn_id: nn2}
    3: {name: prod/hdfs/nn2/zkfc, host: nn2}
    4: {name: prod/hdfs/jn1/journalnode, host: jn1}
    5: {name: prod/hdfs/jn2/journalnode, host: jn2}
    6: {name: prod/hdfs/jn3/journalnode, host: jn3}
    7: {name: prod/hdfs/dn1/datanode, host: dn1}
    8: {name: prod/hdfs/dn2/datanode, host: dn2}
    9: {name: prod/hdfs/dn3/datanode, host: dn3}
    10: {name: prod/hdfs/dn4/datanode, host: dn4}
    11: {name: prod/hdfs/dn5/datanode, role: datanode, host: dn5, address: 10.0.3.5, port: 9866}
  namenodes:
    0: {started_at: $remove, instance: prod/hdfs/nn1/namenode, heap_used_bytes: 4294967296, heap_max_bytes: 17179869184,
      checkpoint_at: '2014-09-04T11:00:00Z', version: 2.4.0, live_datanodes: 5, reported_datanodes: 5}
    1: {started_at: $remove, instance: prod/hdfs/nn2/namenode, heap_used_bytes: 4294967296, heap_max_bytes: 17179869184,
      checkpoint_at: '2014-09-04T11:00:00Z', version: 2.4.0}
  zkfcs:
  - {instance: prod/hdfs/nn1/zkfc}
  - {instance: prod/hdfs/nn2/zkfc}
  journalnodes:
    0: {instance: prod/hdfs/jn1/journalnode, promised_epoch: 7}
    1: {instance: prod/hdfs/jn2/journalnode, promised_epoch: 7}
    2: {instance: prod/hdfs/jn3/journalnode, promised_epoch: 7}
  datanodes:
    0: {hostname: dn1, uuid: dn-1, rack: /r2, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883,
      remaining_bytes: 5277655813325, version: 2.4.0}
    1: {hostname: dn2, uuid: dn-2, rack: /r1, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883,
      remaining_bytes: 5277655813325, version: 2.4.0}
    2: {hostname: dn3, uuid: dn-3, rack: /r2, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883,
      remaining_bytes: 5277655813325, version: 2.4.0}
    3: {hostname: dn4, uuid: dn-4, rack: /r1, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883,
      remaining_bytes: 5277655813325, version: 2.4.0}
    4: {hostname: dn5, address: 10.0.3.5, port: 9866, live: true, uuid: dn-5, rack: /r2, contact_age_s: 1.0, block_report_age_s: 7200.0,
      capacity_bytes: 8796093022208, used_bytes: 3518437208883, remaining_bytes: 5277655813325, blocks: 90000, version: 2.4.0}
  replicated_blocks: {total: $remove, highest_priority: null, badly_distributed: null}
  ec_groups: {highest_priority: null, badly_distributed: null}
  datanode_probes:
    0: {instance: prod/hdfs/dn1/datanode}
    1: {instance: prod/hdfs/dn2/datanode}
    2: {instance: prod/hdfs/dn3/datanode}
    3: {instance: prod/hdfs/dn4/datanode}
    4: {instance: prod/hdfs/dn5/datanode, uptime_s: 900000}
  survey: {on_one_rack: $remove, scanned_files: 40000}
  backup_policy: {}
checks:
  HDFS_STANDBY_LAG:
    severity: warning
    objects: [prod/hdfs/nn2/namenode]
    causes: [hdfs.standby.block_reports_missing]
gate:
  prod/hdfs/nn1/namenode: [wait, HDFS_STANDBY]
  prod/hdfs/nn1/zkfc: [wait, HDFS_STANDBY]
  prod/hdfs/nn2/namenode: [ok]
  prod/hdfs/nn2/zkfc: [ok]
  prod/hdfs/jn1/journalnode: [ok]
  prod/hdfs/jn2/journalnode: [ok]
  prod/hdfs/jn3/journalnode: [ok]
  prod/hdfs/dn1/datanode: [ok]
  prod/hdfs/dn2/datanode: [ok]
  prod/hdfs/nn1/namenode prod/hdfs/nn1/zkfc: [wait, HDFS_STANDBY]
  prod/hdfs/dn1/datanode prod/hdfs/dn2/datanode: [refuse, HDFS_RACKS]
