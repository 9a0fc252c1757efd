description: Leaving DataNodes do not explain missing blocks.
source: https://github.com/apache/hadoop/pull/6924
state: healthy
changes:
  expected:
    13: {name: batch/hdfs/dn-7/datanode, role: datanode, host: dn-7, address: 10.0.3.7, port: 9866}
    14: {name: batch/hdfs/dn-8/datanode, role: datanode, host: dn-8, address: 10.0.3.8, port: 9866}
  namenodes:
    0: {live_datanodes: 8, reported_datanodes: 8}
    1: {live_datanodes: 8, reported_datanodes: 8}
  datanodes:
    0: {volumes: $remove, admin_state: decommissioning}
    1: {volumes: $remove, admin_state: decommissioning}
    2: {volumes: $remove, admin_state: decommissioning}
    3: {volumes: $remove, admin_state: decommissioning}
    4: {volumes: $remove, admin_state: decommissioning}
    5: {volumes: $remove}
    6: {hostname: dn-7, address: 10.0.3.7, port: 9866, live: true, uuid: u-7, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656,
      blocks: 90000}
    7: {hostname: dn-8, address: 10.0.3.8, port: 9866, live: true, uuid: u-8, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656,
      blocks: 90000}
  replicated_blocks: {low_redundancy: 30000, missing: 40}
  pending: {total_blocks: 240000}
  datanode_probes:
    6: {instance: batch/hdfs/dn-7/datanode, uptime_s: 900000}
    7: {instance: batch/hdfs/dn-8/datanode, uptime_s: 900000}
checks:
  HDFS_MISSING_BLOCKS:
    severity: critical
    objects: []
    causes: [hdfs.missing.no_datanode_down]
