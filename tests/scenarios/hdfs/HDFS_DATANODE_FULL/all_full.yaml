description: All DataNodes are full.
source: https://github.com/microsoft/pai/issues/2039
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
    0: {volumes: $remove, used_bytes: 10555311626649, remaining_bytes: 439804651110}
    1: {volumes: $remove, used_bytes: 10555311626649, remaining_bytes: 439804651110}
    2: {volumes: $remove, used_bytes: 10555311626649, remaining_bytes: 439804651110}
    3: {volumes: $remove, used_bytes: 10555311626649, remaining_bytes: 439804651110}
    4: {volumes: $remove, used_bytes: 10555311626649, remaining_bytes: 439804651110}
    5: {volumes: $remove, used_bytes: 10555311626649, remaining_bytes: 439804651110}
    6: {hostname: dn-7, address: 10.0.3.7, port: 9866, live: true, uuid: u-7, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 10555311626649, remaining_bytes: 439804651110,
      blocks: 90000}
    7: {hostname: dn-8, address: 10.0.3.8, port: 9866, live: true, uuid: u-8, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 10555311626649, remaining_bytes: 439804651110,
      blocks: 90000}
    8: {hostname: dn-9, address: 10.0.3.9, port: 9866, live: true, uuid: u-9, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 10555311626649, remaining_bytes: 439804651110,
      blocks: 90000}
  pending: {total_blocks: 270000}
  datanode_probes:
    6: {instance: batch/hdfs/dn-7/datanode, uptime_s: 900000}
    7: {instance: batch/hdfs/dn-8/datanode, uptime_s: 900000}
    8: {instance: batch/hdfs/dn-9/datanode, uptime_s: 900000}
checks:
  HDFS_DATANODE_FULL:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode, batch/hdfs/dn-3/datanode, batch/hdfs/dn-4/datanode,
      batch/hdfs/dn-5/datanode, batch/hdfs/dn-6/datanode, batch/hdfs/dn-7/datanode, batch/hdfs/dn-8/datanode, batch/hdfs/dn-9/datanode]
    causes: [hdfs.full.all_datanodes]
  HDFS_CAPACITY:
    severity: critical
    objects: []
    causes: [hdfs.capacity]
