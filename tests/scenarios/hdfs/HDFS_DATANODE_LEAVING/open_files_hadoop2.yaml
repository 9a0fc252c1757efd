description: Open files block a decommission on Hadoop 2.
source: https://github.com/apache/hadoop/pull/199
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
    0: {version: 2.7.4, live_datanodes: 12, reported_datanodes: 12, state_since: '2021-06-07T08:00:00Z'}
    1: {version: 2.7.4, live_datanodes: 12, reported_datanodes: 12, state_since: '2021-06-07T08:00:00Z'}
  datanodes:
    0:
      admin_state: decommissioning
      capacity_bytes: 107374182400
      used_bytes: 91268055040
      remaining_bytes: 16106127360
      leaving: {low_redundancy: 1, only_copies: 1, open_files: 1, for_s: 90000.0}
      volumes:
      - {uuid: 1-0, capacity_bytes: 107374182400, used_bytes: 91268055040, remaining_bytes: 16106127360, kind: DISK}
      version: 2.7.4
    1:
      capacity_bytes: 107374182400
      used_bytes: 91268055040
      remaining_bytes: 16106127360
      volumes:
      - {uuid: 2-0, capacity_bytes: 107374182400, used_bytes: 91268055040, remaining_bytes: 16106127360, kind: DISK}
      version: 2.7.4
    2:
      capacity_bytes: 107374182400
      used_bytes: 91268055040
      remaining_bytes: 16106127360
      volumes:
      - {uuid: 3-0, capacity_bytes: 107374182400, used_bytes: 91268055040, remaining_bytes: 16106127360, kind: DISK}
      version: 2.7.4
    3:
      capacity_bytes: 107374182400
      used_bytes: 91268055040
      remaining_bytes: 16106127360
      volumes:
      - {uuid: 4-0, capacity_bytes: 107374182400, used_bytes: 91268055040, remaining_bytes: 16106127360, kind: DISK}
      version: 2.7.4
    4:
      capacity_bytes: 107374182400
      used_bytes: 91268055040
      remaining_bytes: 16106127360
      volumes:
      - {uuid: 5-0, capacity_bytes: 107374182400, used_bytes: 91268055040, remaining_bytes: 16106127360, kind: DISK}
      version: 2.7.4
    5:
      capacity_bytes: 107374182400
      used_bytes: 91268055040
      remaining_bytes: 16106127360
      volumes:
      - {uuid: 6-0, capacity_bytes: 107374182400, used_bytes: 91268055040, remaining_bytes: 16106127360, kind: DISK}
      version: 2.7.4
    6:
      hostname: dn-7
      address: 10.0.3.7
      port: 9866
      live: true
      uuid: u-7
      rack: /default-rack
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 107374182400
      used_bytes: 42949672960
      remaining_bytes: 64424509440
      blocks: 90000
      volumes:
      - {uuid: 7-0, capacity_bytes: 107374182400, used_bytes: 42949672960, remaining_bytes: 64424509440, kind: DISK}
      version: 2.7.4
    7:
      hostname: dn-8
      address: 10.0.3.8
      port: 9866
      live: true
      uuid: u-8
      rack: /default-rack
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 107374182400
      used_bytes: 42949672960
      remaining_bytes: 64424509440
      blocks: 90000
      volumes:
      - {uuid: 8-0, capacity_bytes: 107374182400, used_bytes: 42949672960, remaining_bytes: 64424509440, kind: DISK}
      version: 2.7.4
    8:
      hostname: dn-9
      address: 10.0.3.9
      port: 9866
      live: true
      uuid: u-9
      rack: /default-rack
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 107374182400
      used_bytes: 42949672960
      remaining_bytes: 64424509440
      blocks: 90000
      volumes:
      - {uuid: 9-0, capacity_bytes: 107374182400, used_bytes: 42949672960, remaining_bytes: 64424509440, kind: DISK}
      version: 2.7.4
    9:
      hostname: dn-10
      address: 10.0.3.10
      port: 9866
      live: true
      uuid: u-10
      rack: /default-rack
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 107374182400
      used_bytes: 42949672960
      remaining_bytes: 64424509440
      blocks: 90000
      volumes:
      - {uuid: 10-0, capacity_bytes: 107374182400, used_bytes: 42949672960, remaining_bytes: 64424509440, kind: DISK}
      version: 2.7.4
    10:
      hostname: dn-11
      address: 10.0.3.11
      port: 9866
      live: true
      uuid: u-11
      rack: /default-rack
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 107374182400
      used_bytes: 42949672960
      remaining_bytes: 64424509440
      blocks: 90000
      volumes:
      - {uuid: 11-0, capacity_bytes: 107374182400, used_bytes: 42949672960, remaining_bytes: 64424509440, kind: DISK}
      version: 2.7.4
    11:
      hostname: dn-12
      address: 10.0.3.12
      port: 9866
      live: true
      uuid: u-12
      rack: /default-rack
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 107374182400
      used_bytes: 42949672960
      remaining_bytes: 64424509440
      blocks: 90000
      volumes:
      - {uuid: 12-0, capacity_bytes: 107374182400, used_bytes: 42949672960, remaining_bytes: 64424509440, kind: DISK}
      version: 2.7.4
  pending: {total_blocks: 360000}
  datanode_probes:
    6: {instance: batch/hdfs/dn-7/datanode, uptime_s: 900000}
    7: {instance: batch/hdfs/dn-8/datanode, uptime_s: 900000}
    8: {instance: batch/hdfs/dn-9/datanode, uptime_s: 900000}
    9: {instance: batch/hdfs/dn-10/datanode, uptime_s: 900000}
    10: {instance: batch/hdfs/dn-11/datanode, uptime_s: 900000}
    11: {instance: batch/hdfs/dn-12/datanode, uptime_s: 900000}
checks:
  HDFS_DATANODE_LEAVING:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode]
    causes: [hdfs.leaving.open_files_hadoop2]
