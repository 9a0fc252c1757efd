description: More DataNodes are in maintenance than an erasure-coded group can spare.
source: https://github.com/apache/hadoop/pull/5050
state: healthy
changes:
  expected:
    13: {name: batch/hdfs/dn-7/datanode, role: datanode, host: dn-7, address: 10.0.3.7, port: 9866}
    14: {name: batch/hdfs/dn-8/datanode, role: datanode, host: dn-8, address: 10.0.3.8, port: 9866}
    15: {name: batch/hdfs/dn-9/datanode, role: datanode, host: dn-9, address: 10.0.3.9, port: 9866}
    16: {name: batch/hdfs/dn-10/datanode, role: datanode, host: dn-10, address: 10.0.3.10, port: 9866}
    17: {name: batch/hdfs/dn-11/datanode, role: datanode, host: dn-11, address: 10.0.3.11, port: 9866}
    18: {name: batch/hdfs/dn-12/datanode, role: datanode, host: dn-12, address: 10.0.3.12, port: 9866}
  namenodes:
    0: {live_datanodes: 12, reported_datanodes: 12}
    1: {live_datanodes: 12, reported_datanodes: 12}
  datanodes:
    0: {volumes: $remove, admin_state: in_maintenance}
    1: {volumes: $remove, admin_state: in_maintenance}
    2: {volumes: $remove, admin_state: in_maintenance}
    3: {volumes: $remove, admin_state: in_maintenance}
    4: {volumes: $remove}
    5: {volumes: $remove}
    6: {hostname: dn-7, address: 10.0.3.7, port: 9866, live: true, uuid: u-7, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656,
      blocks: 90000}
    7: {hostname: dn-8, address: 10.0.3.8, port: 9866, live: true, uuid: u-8, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656,
      blocks: 90000}
    8: {hostname: dn-9, address: 10.0.3.9, port: 9866, live: true, uuid: u-9, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656,
      blocks: 90000}
    9: {hostname: dn-10, address: 10.0.3.10, port: 9866, live: true, uuid: u-10, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656,
      blocks: 90000}
    10: {hostname: dn-11, address: 10.0.3.11, port: 9866, live: true, uuid: u-11, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656,
      blocks: 90000}
    11: {hostname: dn-12, address: 10.0.3.12, port: 9866, live: true, uuid: u-12, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656,
      blocks: 90000}
  ec_groups: {total: 4000}
  pending: {total_blocks: 360000}
  datanode_probes:
    6: {instance: batch/hdfs/dn-7/datanode, uptime_s: 900000}
    7: {instance: batch/hdfs/dn-8/datanode, uptime_s: 900000}
    8: {instance: batch/hdfs/dn-9/datanode, uptime_s: 900000}
    9: {instance: batch/hdfs/dn-10/datanode, uptime_s: 900000}
    10: {instance: batch/hdfs/dn-11/datanode, uptime_s: 900000}
    11: {instance: batch/hdfs/dn-12/datanode, uptime_s: 900000}
  survey: {lowest_parity: 3}
checks:
  HDFS_DATANODE_LEAVING:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode, batch/hdfs/dn-3/datanode, batch/hdfs/dn-4/datanode]
    causes: [hdfs.leaving.in_maintenance]
gate:
  batch/hdfs/nn-0/namenode: [ok]
  batch/hdfs/nn-0/zkfc: [ok]
  batch/hdfs/nn-1/namenode: [ok]
  batch/hdfs/nn-1/zkfc: [ok]
  batch/hdfs/jn-0/journalnode: [ok]
  batch/hdfs/jn-1/journalnode: [ok]
  batch/hdfs/jn-2/journalnode: [ok]
  batch/hdfs/dn-1/datanode: [ok]
  batch/hdfs/dn-2/datanode: [ok]
  batch/hdfs/nn-0/namenode batch/hdfs/nn-0/zkfc: [ok]
  batch/hdfs/dn-1/datanode batch/hdfs/dn-2/datanode: [ok]
