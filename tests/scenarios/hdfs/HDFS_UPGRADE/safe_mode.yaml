description: Safe mode hides whether blocks are missing.
state: healthy
changes:
  expected:
    13: {name: batch/hdfs/dn-7/datanode, role: datanode, host: dn-7, address: 10.0.3.7, port: 9866}
    14: {name: batch/hdfs/dn-8/datanode, role: datanode, host: dn-8, address: 10.0.3.8, port: 9866}
  namenodes:
    0: {safe_mode: true, safe_mode_reason: x, live_datanodes: 8, reported_datanodes: 8, upgrade_finalized: false}
    1: {live_datanodes: 8, reported_datanodes: 8}
  datanodes:
    0: {volumes: $remove}
    1: {volumes: $remove}
    2: {volumes: $remove}
    3: {volumes: $remove}
    4: {volumes: $remove}
    5: {volumes: $remove}
    6: {hostname: dn-7, address: 10.0.3.7, port: 9866, live: true, uuid: u-7, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656,
      blocks: 90000}
    7: {hostname: dn-8, address: 10.0.3.8, port: 9866, live: true, uuid: u-8, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656,
      blocks: 90000}
  pending: {total_blocks: 240000}
  datanode_probes:
    6: {instance: batch/hdfs/dn-7/datanode, uptime_s: 900000}
    7: {instance: batch/hdfs/dn-8/datanode, uptime_s: 900000}
checks:
  HDFS_UPGRADE:
    severity: warning
    objects: [batch/hdfs/nn-0/namenode]
    causes: [hdfs.upgrade.safe_mode]
