description: All DataNodes of one storage type are too busy for new blocks.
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
    27: {name: batch/hdfs/dn-21/datanode, role: datanode, host: dn-21, address: 10.0.3.21, port: 9866}
    28: {name: batch/hdfs/dn-22/datanode, role: datanode, host: dn-22, address: 10.0.3.22, port: 9866}
    29: {name: batch/hdfs/dn-23/datanode, role: datanode, host: dn-23, address: 10.0.3.23, port: 9866}
    30: {name: batch/hdfs/dn-24/datanode, role: datanode, host: dn-24, address: 10.0.3.24, port: 9866}
  namenodes:
    0: {version: 3.3.4, live_datanodes: 24, reported_datanodes: 24}
    1: {version: 3.3.4, live_datanodes: 24, reported_datanodes: 24}
  datanodes:
    0:
      rack: /r2
      volumes:
      - {uuid: DS-ARCHIVE-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665,
        kind: ARCHIVE}
      version: 3.3.4
      transfers: 900
    1:
      rack: /r1
      volumes:
      - {uuid: DS-ARCHIVE-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665,
        kind: ARCHIVE}
      version: 3.3.4
      transfers: 900
    2:
      rack: /r2
      volumes:
      - {uuid: DS-ARCHIVE-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665,
        kind: ARCHIVE}
      version: 3.3.4
      transfers: 900
    3:
      rack: /r1
      volumes:
      - {uuid: DS-ARCHIVE-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665,
        kind: ARCHIVE}
      version: 3.3.4
      transfers: 900
    4:
      rack: /r2
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    5:
      rack: /r1
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    6:
      hostname: dn-7
      address: 10.0.3.7
      port: 9866
      live: true
      uuid: u-7
      rack: /r2
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    7:
      hostname: dn-8
      address: 10.0.3.8
      port: 9866
      live: true
      uuid: u-8
      rack: /r1
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    8:
      hostname: dn-9
      address: 10.0.3.9
      port: 9866
      live: true
      uuid: u-9
      rack: /r2
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    9:
      hostname: dn-10
      address: 10.0.3.10
      port: 9866
      live: true
      uuid: u-10
      rack: /r1
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    10:
      hostname: dn-11
      address: 10.0.3.11
      port: 9866
      live: true
      uuid: u-11
      rack: /r2
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    11:
      hostname: dn-12
      address: 10.0.3.12
      port: 9866
      live: true
      uuid: u-12
      rack: /r1
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    12:
      hostname: dn-13
      address: 10.0.3.13
      port: 9866
      live: true
      uuid: u-13
      rack: /r2
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    13:
      hostname: dn-14
      address: 10.0.3.14
      port: 9866
      live: true
      uuid: u-14
      rack: /r1
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    14:
      hostname: dn-15
      address: 10.0.3.15
      port: 9866
      live: true
      uuid: u-15
      rack: /r2
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    15:
      hostname: dn-16
      address: 10.0.3.16
      port: 9866
      live: true
      uuid: u-16
      rack: /r1
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    16:
      hostname: dn-17
      address: 10.0.3.17
      port: 9866
      live: true
      uuid: u-17
      rack: /r2
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    17:
      hostname: dn-18
      address: 10.0.3.18
      port: 9866
      live: true
      uuid: u-18
      rack: /r1
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    18:
      hostname: dn-19
      address: 10.0.3.19
      port: 9866
      live: true
      uuid: u-19
      rack: /r2
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    19:
      hostname: dn-20
      address: 10.0.3.20
      port: 9866
      live: true
      uuid: u-20
      rack: /r1
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    20:
      hostname: dn-21
      address: 10.0.3.21
      port: 9866
      live: true
      uuid: u-21
      rack: /r2
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    21:
      hostname: dn-22
      address: 10.0.3.22
      port: 9866
      live: true
      uuid: u-22
      rack: /r1
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    22:
      hostname: dn-23
      address: 10.0.3.23
      port: 9866
      live: true
      uuid: u-23
      rack: /r2
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
    23:
      hostname: dn-24
      address: 10.0.3.24
      port: 9866
      live: true
      uuid: u-24
      rack: /r1
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 10995116277760
      used_bytes: 4398046511104
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-DISK-0.4, capacity_bytes: 1099511627776, used_bytes: 439804651110, remaining_bytes: 659706976665, kind: DISK}
      version: 3.3.4
      transfers: 60
  pending: {total_blocks: 720000}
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
    20: {instance: batch/hdfs/dn-21/datanode, uptime_s: 900000}
    21: {instance: batch/hdfs/dn-22/datanode, uptime_s: 900000}
    22: {instance: batch/hdfs/dn-23/datanode, uptime_s: 900000}
    23: {instance: batch/hdfs/dn-24/datanode, uptime_s: 900000}
checks:
  HDFS_DATANODE_BUSY:
    severity: warning
    objects: [storage type ARCHIVE]
    causes: [hdfs.busy.avoided]
