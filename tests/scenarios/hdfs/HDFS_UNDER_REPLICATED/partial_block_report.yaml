description: The NameNode knows few blocks of one DataNode.
source: https://github.com/apache/hadoop/pull/5460
state: healthy
changes:
  expected:
    13: {name: batch/hdfs/dn-7/datanode, role: datanode, host: dn-7, address: 10.0.3.7, port: 9866}
    14: {name: batch/hdfs/dn-8/datanode, role: datanode, host: dn-8, address: 10.0.3.8, port: 9866}
    15: {name: batch/hdfs/dn-9/datanode, role: datanode, host: dn-9, address: 10.0.3.9, port: 9866}
  namenodes:
    0: {live_datanodes: 9, reported_datanodes: 9}
    1: {live_datanodes: 9, reported_datanodes: 9}
  datanodes:
    0: {volumes: $remove, rack: /r2}
    1: {volumes: $remove, rack: /r3}
    2: {volumes: $remove, rack: /r1}
    3: {blocks: $remove, volumes: $remove, rack: /r2}
    4: {volumes: $remove, rack: /r3}
    5: {volumes: $remove, rack: /r1}
    6: {hostname: dn-7, address: 10.0.3.7, port: 9866, live: true, uuid: u-7, rack: /r2, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
    7: {hostname: dn-8, address: 10.0.3.8, port: 9866, live: true, uuid: u-8, rack: /r3, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
    8: {hostname: dn-9, address: 10.0.3.9, port: 9866, live: true, uuid: u-9, rack: /r1, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
  replicated_blocks: {low_redundancy: 90000, total: 270000}
  pending: {total_blocks: 270000}
  datanode_probes:
    6: {instance: batch/hdfs/dn-7/datanode, uptime_s: 900000}
    7: {instance: batch/hdfs/dn-8/datanode, uptime_s: 900000}
    8: {instance: batch/hdfs/dn-9/datanode, uptime_s: 900000}
checks:
  HDFS_UNDER_REPLICATED:
    severity: warning
    objects: []
    causes: [hdfs.under_replicated.partial_block_report]
