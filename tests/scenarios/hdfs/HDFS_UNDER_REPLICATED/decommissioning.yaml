description: A decommission causes the under-replication.
source: https://github.com/mattshma/bigdata/issues/68
state: healthy
changes:
  expected:
    13: {name: batch/hdfs/dn-7/datanode, role: datanode, host: dn-7, address: 10.0.3.7, port: 9866}
    14: {name: batch/hdfs/dn-8/datanode, role: datanode, host: dn-8, address: 10.0.3.8, port: 9866}
    15: {name: batch/hdfs/dn-9/datanode, role: datanode, host: dn-9, address: 10.0.3.9, port: 9866}
    16: {name: batch/hdfs/dn-10/datanode, role: datanode, host: dn-10, address: 10.0.3.10, port: 9866}
    17: {name: batch/hdfs/dn-11/datanode, role: datanode, host: dn-11, address: 10.0.3.11, port: 9866}
    18: {name: batch/hdfs/dn-12/datanode, role: datanode, host: dn-12, address: 10.0.3.12, port: 9866}
    19: {name: batch/hdfs/dn-13/datanode, role: datanode, host: dn-13, address: 10.0.3.13, port: 9866}
    20: {name: batch/hdfs/dn-14/datanode, role: datanode, host: dn-14, address: 10.0.3.14, port: 9866}
    21: {name: batch/hdfs/dn-15/datanode, role: datanode, host: dn-15, address: 10.0.3.15, port: 9866}
    22: {name: batch/hdfs/dn-16/datanode, role: datanode, host: dn-16, address: 10.0.3.16, port: 9866}
    23: {name: batch/hdfs/dn-17/datanode, role: datanode, host: dn-17, address: 10.0.3.17, port: 9866}
    24: {name: batch/hdfs/dn-18/datanode, role: datanode, host: dn-18, address: 10.0.3.18, port: 9866}
    25: {name: batch/hdfs/dn-19/datanode, role: datanode, host: dn-19, address: 10.0.3.19, port: 9866}
    26: {name: batch/hdfs/dn-20/datanode, role: datanode, host: dn-20, address: 10.0.3.20, port: 9866}
  namenodes:
    0: {live_datanodes: 20, reported_datanodes: 20}
    1: {live_datanodes: 20, reported_datanodes: 20}
  datanodes:
    0: {volumes: $remove, rack: /r2}
    1: {volumes: $remove, rack: /r1}
    2: {volumes: $remove, rack: /r2}
    3: {volumes: $remove, rack: /r1}
    4: {volumes: $remove, rack: /r2}
    5: {volumes: $remove, rack: /r1}
    6: {hostname: dn-7, address: 10.0.3.7, port: 9866, live: true, uuid: u-7, rack: /r2, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
    7: {hostname: dn-8, address: 10.0.3.8, port: 9866, live: true, uuid: u-8, rack: /r1, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
    8: {hostname: dn-9, address: 10.0.3.9, port: 9866, live: true, uuid: u-9, rack: /r2, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
    9: {hostname: dn-10, address: 10.0.3.10, port: 9866, live: true, uuid: u-10, rack: /r1, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
    10: {hostname: dn-11, address: 10.0.3.11, port: 9866, live: true, uuid: u-11, rack: /r2, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
    11: {hostname: dn-12, address: 10.0.3.12, port: 9866, live: true, uuid: u-12, rack: /r1, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
    12: {hostname: dn-13, address: 10.0.3.13, port: 9866, live: true, uuid: u-13, rack: /r2, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
    13: {hostname: dn-14, address: 10.0.3.14, port: 9866, live: true, uuid: u-14, rack: /r1, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
    14: {hostname: dn-15, address: 10.0.3.15, port: 9866, live: true, uuid: u-15, rack: /r2, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
    15: {hostname: dn-16, address: 10.0.3.16, port: 9866, live: true, uuid: u-16, rack: /r1, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
    16: {hostname: dn-17, address: 10.0.3.17, port: 9866, live: true, uuid: u-17, rack: /r2, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
    17: {hostname: dn-18, address: 10.0.3.18, port: 9866, live: true, uuid: u-18, rack: /r1, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
    18: {hostname: dn-19, address: 10.0.3.19, port: 9866, live: true, uuid: u-19, rack: /r2, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
    19:
      hostname: dn-20
      address: 10.0.3.20
      port: 9866
      live: true
      uuid: u-20
      rack: /r1
      admin_state: decommissioning
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      leaving: {low_redundancy: 610000}
  replicated_blocks: {low_redundancy: 610000}
  pending: {reconstruction: 76, total_blocks: 600000}
  datanode_probes:
    6: {instance: batch/hdfs/dn-7/datanode, uptime_s: 900000}
    7: {instance: batch/hdfs/dn-8/datanode, uptime_s: 900000}
    8: {instance: batch/hdfs/dn-9/datanode, uptime_s: 900000}
    9: {instance: batch/hdfs/dn-10/datanode, uptime_s: 900000}
    10: {instance: batch/hdfs/dn-11/datanode, uptime_s: 900000}
    11: {instance: batch/hdfs/dn-12/datanode, uptime_s: 900000}
    12: {instance: batch/hdfs/dn-13/datanode, uptime_s: 900000}
    13: {instance: batch/hdfs/dn-14/datanode, uptime_s: 900000}
    14: {instance: batch/hdfs/dn-15/datanode, uptime_s: 900000}
    15: {instance: batch/hdfs/dn-16/datanode, uptime_s: 900000}
    16: {instance: batch/hdfs/dn-17/datanode, uptime_s: 900000}
    17: {instance: batch/hdfs/dn-18/datanode, uptime_s: 900000}
    18: {instance: batch/hdfs/dn-19/datanode, uptime_s: 900000}
    19: {instance: batch/hdfs/dn-20/datanode, uptime_s: 900000}
checks:
  HDFS_UNDER_REPLICATED:
    severity: warning
    objects: []
    causes: [hdfs.under_replicated.decommissioning]
