description: Dead DataNodes that were leaving do not block a restart.
source: https://issues.apache.org/jira/browse/HDFS-16303
state: healthy
changes:
  open_blocks: $remove
  cluster: emr
  taken_at: '2021-11-01T12:00:00Z'
  nameservice: emr
  expected:
    0: {name: emr/hdfs/nn1/namenode, host: nn1, nn_id: nn1}
    1: {name: emr/hdfs/nn1/zkfc, host: nn1}
    2: {name: emr/hdfs/nn2/namenode, host: nn2, nn_id: nn2}
    3: {name: emr/hdfs/nn2/zkfc, host: nn2}
    4: {name: emr/hdfs/jn1/journalnode, host: jn1}
    5: {name: emr/hdfs/jn2/journalnode, host: jn2}
    6: {name: emr/hdfs/jn3/journalnode, host: jn3}
    7: {name: emr/hdfs/dn1/datanode, host: dn1}
    8: {name: emr/hdfs/dn2/datanode, host: dn2}
    9: {name: emr/hdfs/dn3/datanode, host: dn3}
    10: {name: emr/hdfs/dn4/datanode, host: dn4}
    11: {name: emr/hdfs/dn5/datanode, host: dn5}
    12: {name: emr/hdfs/dn6/datanode, host: dn6}
    13: {name: emr/hdfs/dn7/datanode, role: datanode, host: dn7, address: 10.0.3.7, port: 9866}
    14: {name: emr/hdfs/dn8/datanode, role: datanode, host: dn8, address: 10.0.3.8, port: 9866}
    15: {name: emr/hdfs/dn9/datanode, role: datanode, host: dn9, address: 10.0.3.9, port: 9866}
  namenodes:
    0: {started_at: $remove, instance: emr/hdfs/nn1/namenode, heap_used_bytes: 4294967296, heap_max_bytes: 17179869184,
      checkpoint_at: '2021-11-01T11:00:00Z', version: 3.3.0, live_datanodes: 7, reported_datanodes: 7}
    1: {started_at: $remove, instance: emr/hdfs/nn2/namenode, heap_used_bytes: 4294967296, heap_max_bytes: 17179869184,
      checkpoint_at: '2021-11-01T11:00:00Z', version: 3.3.0, live_datanodes: 7, reported_datanodes: 7}
  zkfcs:
  - {instance: emr/hdfs/nn1/zkfc}
  - {instance: emr/hdfs/nn2/zkfc}
  journalnodes:
    0: {instance: emr/hdfs/jn1/journalnode, promised_epoch: 7}
    1: {instance: emr/hdfs/jn2/journalnode, promised_epoch: 7}
    2: {instance: emr/hdfs/jn3/journalnode, promised_epoch: 7}
  datanodes:
    0:
      volumes: $remove
      hostname: dn1
      uuid: dn-1
      rack: /r2
      admin_state: decommissioning
      block_report_age_s: 7200.0
      capacity_bytes: 8796093022208
      used_bytes: 3518437208883
      remaining_bytes: 5277655813325
      leaving: {low_redundancy: 0, only_copies: 0, open_files: 0}
      version: 3.3.0
    1:
      volumes: $remove
      hostname: dn2
      uuid: dn-2
      rack: /r1
      admin_state: decommissioning
      block_report_age_s: 7200.0
      capacity_bytes: 8796093022208
      used_bytes: 3518437208883
      remaining_bytes: 5277655813325
      leaving: {low_redundancy: 0, only_copies: 0, open_files: 0}
      version: 3.3.0
    2: {blocks: $remove, volumes: $remove, hostname: dn3, live: false, uuid: dn-3, rack: /r2, admin_state: decommissioning,
      contact_age_s: 90000.0, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883, remaining_bytes: 5277655813325,
      version: 3.3.0}
    3: {blocks: $remove, volumes: $remove, hostname: dn4, live: false, uuid: dn-4, rack: /r1, admin_state: decommissioning,
      contact_age_s: 90000.0, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883, remaining_bytes: 5277655813325,
      version: 3.3.0}
    4: {volumes: $remove, hostname: dn5, uuid: dn-5, rack: /r2, block_report_age_s: 7200.0, capacity_bytes: 8796093022208,
      used_bytes: 3518437208883, remaining_bytes: 5277655813325, version: 3.3.0}
    5: {volumes: $remove, hostname: dn6, uuid: dn-6, rack: /r1, block_report_age_s: 7200.0, capacity_bytes: 8796093022208,
      used_bytes: 3518437208883, remaining_bytes: 5277655813325, version: 3.3.0}
    6: {hostname: dn7, address: 10.0.3.7, port: 9866, live: true, uuid: dn-7, rack: /r2, contact_age_s: 1.0, block_report_age_s: 7200.0,
      capacity_bytes: 8796093022208, used_bytes: 3518437208883, remaining_bytes: 5277655813325, blocks: 90000, version: 3.3.0}
    7: {hostname: dn8, address: 10.0.3.8, port: 9866, live: true, uuid: dn-8, rack: /r1, contact_age_s: 1.0, block_report_age_s: 7200.0,
      capacity_bytes: 8796093022208, used_bytes: 3518437208883, remaining_bytes: 5277655813325, blocks: 90000, version: 3.3.0}
    8: {hostname: dn9, address: 10.0.3.9, port: 9866, live: true, uuid: dn-9, rack: /r2, contact_age_s: 1.0, block_report_age_s: 7200.0,
      capacity_bytes: 8796093022208, used_bytes: 3518437208883, remaining_bytes: 5277655813325, blocks: 90000, version: 3.3.0}
  replicated_blocks: {total: $remove}
  pending: {total_blocks: 120000}
  datanode_probes:
  - {instance: emr/hdfs/dn1/datanode, uptime_s: 900000}
  - {instance: emr/hdfs/dn2/datanode, uptime_s: 900000}
  - {instance: emr/hdfs/dn3/datanode, error: nothing listens on port 9867, error_kind: not_running}
  - {instance: emr/hdfs/dn4/datanode, error: nothing listens on port 9867, error_kind: not_running}
  - {instance: emr/hdfs/dn5/datanode, uptime_s: 900000}
  - {instance: emr/hdfs/dn6/datanode, uptime_s: 900000}
  - {instance: emr/hdfs/dn7/datanode, uptime_s: 900000}
  - {instance: emr/hdfs/dn8/datanode, uptime_s: 900000}
  - {instance: emr/hdfs/dn9/datanode, uptime_s: 900000}
  survey: {on_one_rack: $remove, scanned_files: 40000}
  backup_policy: {}
checks:
  HDFS_DATANODE_LEAVING:
    severity: warning
    objects: [emr/hdfs/dn1/datanode, emr/hdfs/dn2/datanode, emr/hdfs/dn3/datanode, emr/hdfs/dn4/datanode]
    causes: [hdfs.leaving.dead]
  HDFS_DATANODE_DEAD:
    severity: critical
    objects: [emr/hdfs/dn3/datanode, emr/hdfs/dn4/datanode]
    causes: [hdfs.datanode.dead]
gate:
  emr/hdfs/nn1/namenode: [ok]
  emr/hdfs/nn1/zkfc: [ok]
  emr/hdfs/nn2/namenode: [ok]
  emr/hdfs/nn2/zkfc: [ok]
  emr/hdfs/jn1/journalnode: [ok]
  emr/hdfs/jn2/journalnode: [ok]
  emr/hdfs/jn3/journalnode: [ok]
  emr/hdfs/dn1/datanode: [refuse, HDFS_DRAIN]
  emr/hdfs/dn2/datanode: [refuse, HDFS_DRAIN]
  emr/hdfs/nn1/namenode emr/hdfs/nn1/zkfc: [ok]
  emr/hdfs/dn1/datanode emr/hdfs/dn2/datanode: [refuse, HDFS_DRAIN, HDFS_RACKS]
