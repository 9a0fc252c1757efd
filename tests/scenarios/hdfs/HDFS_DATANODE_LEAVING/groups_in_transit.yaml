description: Erasure-coded groups are being copied off a DataNode.
source: https://github.com/apache/hadoop/pull/4420
state: healthy
changes:
  open_blocks: $remove
  cluster: cold
  taken_at: '2022-06-08T12:00:00Z'
  nameservice: cold
  expected:
    0: {name: cold/hdfs/nn1/namenode, host: nn1, nn_id: nn1}
    1: {name: cold/hdfs/nn1/zkfc, host: nn1}
    2: {name: cold/hdfs/nn2/namenode, host: nn2, nn_id: nn2}
    3: {name: cold/hdfs/nn2/zkfc, host: nn2}
    4: {name: cold/hdfs/jn1/journalnode, host: jn1}
    5: {name: cold/hdfs/jn2/journalnode, host: jn2}
    6: {name: cold/hdfs/jn3/journalnode, host: jn3}
    7: {name: cold/hdfs/dn1/datanode, host: dn1}
    8: {name: cold/hdfs/dn2/datanode, host: dn2}
    9: {name: cold/hdfs/dn3/datanode, host: dn3}
    10: {name: cold/hdfs/dn4/datanode, host: dn4}
    11: {name: cold/hdfs/dn5/datanode, host: dn5}
    12: {name: cold/hdfs/dn6/datanode, host: dn6}
    13: {name: cold/hdfs/dn7/datanode, role: datanode, host: dn7, address: 10.0.3.7, port: 9866}
    14: {name: cold/hdfs/dn8/datanode, role: datanode, host: dn8, address: 10.0.3.8, port: 9866}
    15: {name: cold/hdfs/dn9/datanode, role: datanode, host: dn9, address: 10.0.3.9, port: 9866}
    16: {name: cold/hdfs/dn10/datanode, role: datanode, host: dn10, address: 10.0.3.10, port: 9866}
    17: {name: cold/hdfs/dn11/datanode, role: datanode, host: dn11, address: 10.0.3.11, port: 9866}
    18: {name: cold/hdfs/dn12/datanode, role: datanode, host: dn12, address: 10.0.3.12, port: 9866}
  namenodes:
    0: {started_at: $remove, instance: cold/hdfs/nn1/namenode, heap_used_bytes: 4294967296, heap_max_bytes: 17179869184,
      checkpoint_at: '2022-06-08T11:00:00Z', version: 3.3.4, live_datanodes: 12, reported_datanodes: 12}
    1: {started_at: $remove, instance: cold/hdfs/nn2/namenode, heap_used_bytes: 4294967296, heap_max_bytes: 17179869184,
      checkpoint_at: '2022-06-08T11:00:00Z', version: 3.3.4, live_datanodes: 12, reported_datanodes: 12}
  zkfcs:
  - {instance: cold/hdfs/nn1/zkfc}
  - {instance: cold/hdfs/nn2/zkfc}
  journalnodes:
    0: {instance: cold/hdfs/jn1/journalnode, promised_epoch: 7}
    1: {instance: cold/hdfs/jn2/journalnode, promised_epoch: 7}
    2: {instance: cold/hdfs/jn3/journalnode, promised_epoch: 7}
  datanodes:
    0:
      volumes: $remove
      hostname: dn1
      uuid: dn-1
      rack: /r2
      admin_state: decommissioning
      block_report_age_s: 7200.0
      capacity_bytes: 87960930222080
      remaining_bytes: 83562883710976
      leaving: {low_redundancy: 3481, only_copies: 0, open_files: 0}
      version: 3.3.4
    1: {volumes: $remove, hostname: dn2, uuid: dn-2, rack: /r3, block_report_age_s: 7200.0, capacity_bytes: 87960930222080,
      remaining_bytes: 83562883710976, version: 3.3.4}
    2: {volumes: $remove, hostname: dn3, uuid: dn-3, rack: /r1, block_report_age_s: 7200.0, capacity_bytes: 87960930222080,
      remaining_bytes: 83562883710976, version: 3.3.4}
    3: {volumes: $remove, hostname: dn4, uuid: dn-4, rack: /r2, block_report_age_s: 7200.0, capacity_bytes: 87960930222080,
      remaining_bytes: 83562883710976, version: 3.3.4}
    4: {volumes: $remove, hostname: dn5, uuid: dn-5, rack: /r3, block_report_age_s: 7200.0, capacity_bytes: 87960930222080,
      remaining_bytes: 83562883710976, version: 3.3.4}
    5: {volumes: $remove, hostname: dn6, uuid: dn-6, rack: /r1, block_report_age_s: 7200.0, capacity_bytes: 87960930222080,
      remaining_bytes: 83562883710976, version: 3.3.4}
    6: {hostname: dn7, address: 10.0.3.7, port: 9866, live: true, uuid: dn-7, rack: /r2, contact_age_s: 1.0, block_report_age_s: 7200.0,
      capacity_bytes: 87960930222080, used_bytes: 4398046511104, remaining_bytes: 83562883710976, blocks: 90000, version: 3.3.4}
    7: {hostname: dn8, address: 10.0.3.8, port: 9866, live: true, uuid: dn-8, rack: /r3, contact_age_s: 1.0, block_report_age_s: 7200.0,
      capacity_bytes: 87960930222080, used_bytes: 4398046511104, remaining_bytes: 83562883710976, blocks: 90000, version: 3.3.4}
    8: {hostname: dn9, address: 10.0.3.9, port: 9866, live: true, uuid: dn-9, rack: /r1, contact_age_s: 1.0, block_report_age_s: 7200.0,
      capacity_bytes: 87960930222080, used_bytes: 4398046511104, remaining_bytes: 83562883710976, blocks: 90000, version: 3.3.4}
    9: {hostname: dn10, address: 10.0.3.10, port: 9866, live: true, uuid: dn-10, rack: /r2, contact_age_s: 1.0, block_report_age_s: 7200.0,
      capacity_bytes: 87960930222080, used_bytes: 4398046511104, remaining_bytes: 83562883710976, blocks: 90000, version: 3.3.4}
    10: {hostname: dn11, address: 10.0.3.11, port: 9866, live: true, uuid: dn-11, rack: /r3, contact_age_s: 1.0, block_report_age_s: 7200.0,
      capacity_bytes: 87960930222080, used_bytes: 4398046511104, remaining_bytes: 83562883710976, blocks: 90000, version: 3.3.4}
    11: {hostname: dn12, address: 10.0.3.12, port: 9866, live: true, uuid: dn-12, rack: /r1, contact_age_s: 1.0, block_report_age_s: 7200.0,
      capacity_bytes: 87960930222080, used_bytes: 4398046511104, remaining_bytes: 83562883710976, blocks: 90000, version: 3.3.4}
  replicated_blocks: {total: $remove}
  ec_groups: {total: 20000}
  pending: {reconstruction: 3481, total_blocks: 120000}
  datanode_probes:
    0: {instance: cold/hdfs/dn1/datanode}
    1: {instance: cold/hdfs/dn2/datanode}
    2: {instance: cold/hdfs/dn3/datanode}
    3: {instance: cold/hdfs/dn4/datanode}
    4: {instance: cold/hdfs/dn5/datanode}
    5: {instance: cold/hdfs/dn6/datanode}
    6: {instance: cold/hdfs/dn7/datanode, uptime_s: 900000}
    7: {instance: cold/hdfs/dn8/datanode, uptime_s: 900000}
    8: {instance: cold/hdfs/dn9/datanode, uptime_s: 900000}
    9: {instance: cold/hdfs/dn10/datanode, uptime_s: 900000}
    10: {instance: cold/hdfs/dn11/datanode, uptime_s: 900000}
    11: {instance: cold/hdfs/dn12/datanode, uptime_s: 900000}
  survey:
    on_one_rack: $remove
    scanned_files: 40000
    lowest_parity: 3
    degraded:
    - file: /cold/part-0
      block: blk_-9223372036854775792
      length_bytes: 805306368
      wanted: 9
      live: 8
      leaving: 1
      striped: true
      needed: 6
      locations: ['10.0.3.1:9866', '10.0.3.2:9866', '10.0.3.3:9866', '10.0.3.4:9866', '10.0.3.5:9866', '10.0.3.6:9866',
        '10.0.3.7:9866', '10.0.3.8:9866', '10.0.3.9:9866']
      racks: 3
    degraded_complete: false
  backup_policy: {}
checks:
  HDFS_DATANODE_LEAVING:
    severity: warning
    objects: [cold/hdfs/dn1/datanode]
    causes: [hdfs.leaving.replicating]
gate:
  cold/hdfs/nn1/namenode: [ok]
  cold/hdfs/nn1/zkfc: [ok]
  cold/hdfs/nn2/namenode: [ok]
  cold/hdfs/nn2/zkfc: [ok]
  cold/hdfs/jn1/journalnode: [ok]
  cold/hdfs/jn2/journalnode: [ok]
  cold/hdfs/jn3/journalnode: [ok]
  cold/hdfs/dn1/datanode: [wait, HDFS_DRAIN]
  cold/hdfs/dn2/datanode: [refuse, HDFS_DRAIN]
  cold/hdfs/nn1/namenode cold/hdfs/nn1/zkfc: [ok]
  cold/hdfs/dn1/datanode cold/hdfs/dn2/datanode: [refuse, HDFS_DRAIN, HDFS_RACKS]
