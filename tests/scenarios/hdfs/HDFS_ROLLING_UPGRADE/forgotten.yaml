description: A forgotten rolling upgrade keeps deleted blocks.
source: https://community.cloudera.com/t5/Community-Articles/HDFS-Space-Consumption-During-Rolling-Upgrade/ta-p/246488
state: healthy
changes:
  open_blocks: $remove
  cluster: hdp
  taken_at: '2017-03-28T09:00:00Z'
  nameservice: hdp
  expected:
    0: {name: hdp/hdfs/nn1/namenode, host: nn1, nn_id: nn1}
    1: {name: hdp/hdfs/nn1/zkfc, host: nn1}
    2: {name: hdp/hdfs/nn2/namenode, host: nn2, nn_id: nn2}
    3: {name: hdp/hdfs/nn2/zkfc, host: nn2}
    4: {name: hdp/hdfs/jn1/journalnode, host: jn1}
    5: {name: hdp/hdfs/jn2/journalnode, host: jn2}
    6: {name: hdp/hdfs/jn3/journalnode, host: jn3}
    7: {name: hdp/hdfs/dn1/datanode, host: dn1}
    8: {name: hdp/hdfs/dn2/datanode, host: dn2}
    9: {name: hdp/hdfs/dn3/datanode, host: dn3}
    10: {name: hdp/hdfs/dn4/datanode, host: dn4}
    11: {name: hdp/hdfs/dn5/datanode, host: dn5}
    12: {name: hdp/hdfs/dn6/datanode, host: dn6}
  namenodes:
    0: {started_at: $remove, instance: hdp/hdfs/nn1/namenode, heap_used_bytes: 4294967296, heap_max_bytes: 17179869184,
      checkpoint_at: '2017-03-28T08:00:00Z', version: 2.7.3}
    1: {started_at: $remove, instance: hdp/hdfs/nn2/namenode, heap_used_bytes: 4294967296, heap_max_bytes: 17179869184,
      checkpoint_at: '2017-03-28T08:00:00Z', version: 2.7.3}
  zkfcs:
  - {instance: hdp/hdfs/nn1/zkfc}
  - {instance: hdp/hdfs/nn2/zkfc}
  journalnodes:
    0: {instance: hdp/hdfs/jn1/journalnode, promised_epoch: 7}
    1: {instance: hdp/hdfs/jn2/journalnode, promised_epoch: 7}
    2: {instance: hdp/hdfs/jn3/journalnode, promised_epoch: 7}
  datanodes:
    0: {volumes: $remove, hostname: dn1, uuid: dn-1, rack: /r2, block_report_age_s: 7200.0, capacity_bytes: 21990232555520,
      used_bytes: 19351404648857, remaining_bytes: 2638827906663, version: 2.7.3}
    1: {volumes: $remove, hostname: dn2, uuid: dn-2, rack: /r1, block_report_age_s: 7200.0, capacity_bytes: 21990232555520,
      used_bytes: 19351404648857, remaining_bytes: 2638827906663, version: 2.7.3}
    2: {volumes: $remove, hostname: dn3, uuid: dn-3, rack: /r2, block_report_age_s: 7200.0, capacity_bytes: 21990232555520,
      used_bytes: 19351404648857, remaining_bytes: 2638827906663, version: 2.7.3}
    3: {volumes: $remove, hostname: dn4, uuid: dn-4, rack: /r1, block_report_age_s: 7200.0, capacity_bytes: 21990232555520,
      used_bytes: 19351404648857, remaining_bytes: 2638827906663, version: 2.7.3}
    4: {volumes: $remove, hostname: dn5, uuid: dn-5, rack: /r2, block_report_age_s: 7200.0, capacity_bytes: 21990232555520,
      used_bytes: 19351404648857, remaining_bytes: 2638827906663, version: 2.7.3}
    5: {volumes: $remove, hostname: dn6, uuid: dn-6, rack: /r1, block_report_age_s: 7200.0, capacity_bytes: 21990232555520,
      used_bytes: 19351404648857, remaining_bytes: 2638827906663, version: 2.7.3}
  replicated_blocks: {total: $remove, highest_priority: null, badly_distributed: null}
  ec_groups: {highest_priority: null, badly_distributed: null}
  pending: {total_blocks: 120000}
  datanode_probes:
    0: {instance: hdp/hdfs/dn1/datanode}
    1: {instance: hdp/hdfs/dn2/datanode}
    2: {instance: hdp/hdfs/dn3/datanode}
    3: {instance: hdp/hdfs/dn4/datanode}
    4: {instance: hdp/hdfs/dn5/datanode}
    5: {instance: hdp/hdfs/dn6/datanode}
  survey: {on_one_rack: $remove, scanned_files: 40000}
  rolling_upgrade: {under_way: true, rollback_image: true, started_at: '2017-03-01T09:00:00Z'}
  backup_policy: {}
checks:
  HDFS_ROLLING_UPGRADE:
    severity: warning
    objects: []
    causes: [hdfs.rolling_upgrade]
  HDFS_CAPACITY:
    severity: warning
    objects: []
    causes: [hdfs.capacity.rolling_upgrade]
