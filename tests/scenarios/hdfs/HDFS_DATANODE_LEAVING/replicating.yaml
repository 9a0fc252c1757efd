description: Three DataNodes are being decommissioned.
source: https://www.oddeye.co/blog/hdecommissionin/
state: healthy
changes:
  expected:
    13: {name: batch/hdfs/dn-7/datanode, role: datanode, host: dn-7, address: 10.0.3.7, port: 9866}
    14: {name: batch/hdfs/dn-8/datanode, role: datanode, host: dn-8, address: 10.0.3.8, port: 9866}
  namenodes:
    0: {version: 3.3.6, live_datanodes: 8, reported_datanodes: 8}
    1: {version: 3.3.6, live_datanodes: 8, reported_datanodes: 8}
  datanodes:
    0:
      capacity_bytes: 107374182400
      used_bytes: 32212254720
      remaining_bytes: 75161927680
      volumes:
      - {uuid: 1-0, capacity_bytes: 107374182400, used_bytes: 32212254720, remaining_bytes: 75161927680, kind: DISK}
      version: 3.3.6
    1:
      capacity_bytes: 107374182400
      used_bytes: 32212254720
      remaining_bytes: 75161927680
      volumes:
      - {uuid: 2-0, capacity_bytes: 107374182400, used_bytes: 32212254720, remaining_bytes: 75161927680, kind: DISK}
      version: 3.3.6
    2:
      capacity_bytes: 107374182400
      used_bytes: 32212254720
      remaining_bytes: 75161927680
      volumes:
      - {uuid: 3-0, capacity_bytes: 107374182400, used_bytes: 32212254720, remaining_bytes: 75161927680, kind: DISK}
      version: 3.3.6
    3:
      capacity_bytes: 107374182400
      used_bytes: 32212254720
      remaining_bytes: 75161927680
      volumes:
      - {uuid: 4-0, capacity_bytes: 107374182400, used_bytes: 32212254720, remaining_bytes: 75161927680, kind: DISK}
      version: 3.3.6
    4:
      capacity_bytes: 107374182400
      used_bytes: 32212254720
      remaining_bytes: 75161927680
      volumes:
      - {uuid: 5-0, capacity_bytes: 107374182400, used_bytes: 32212254720, remaining_bytes: 75161927680, kind: DISK}
      version: 3.3.6
    5:
      admin_state: decommissioning
      capacity_bytes: 107374182400
      used_bytes: 32212254720
      remaining_bytes: 75161927680
      leaving: {low_redundancy: 5000, for_s: 900.0}
      volumes:
      - {uuid: 6-0, capacity_bytes: 107374182400, used_bytes: 32212254720, remaining_bytes: 75161927680, kind: DISK}
      version: 3.3.6
    6:
      hostname: dn-7
      address: 10.0.3.7
      port: 9866
      live: true
      uuid: u-7
      rack: /default-rack
      admin_state: decommissioning
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 107374182400
      used_bytes: 32212254720
      remaining_bytes: 75161927680
      blocks: 90000
      leaving: {low_redundancy: 5000, for_s: 900.0}
      volumes:
      - {uuid: 7-0, capacity_bytes: 107374182400, used_bytes: 32212254720, remaining_bytes: 75161927680, kind: DISK}
      version: 3.3.6
    7:
      hostname: dn-8
      address: 10.0.3.8
      port: 9866
      live: true
      uuid: u-8
      rack: /default-rack
      admin_state: decommissioning
      contact_age_s: 1.0
      block_report_age_s: 3000.0
      capacity_bytes: 107374182400
      used_bytes: 32212254720
      remaining_bytes: 75161927680
      blocks: 90000
      leaving: {low_redundancy: 5000, for_s: 900.0}
      volumes:
      - {uuid: 8-0, capacity_bytes: 107374182400, used_bytes: 32212254720, remaining_bytes: 75161927680, kind: DISK}
      version: 3.3.6
  pending: {reconstruction: 40, total_blocks: 240000}
  datanode_probes:
    6: {instance: batch/hdfs/dn-7/datanode, uptime_s: 900000}
    7: {instance: batch/hdfs/dn-8/datanode, uptime_s: 900000}
  survey:
    wanted:
    - copies: 3
      blocks: 9
      files: [/usual]
checks:
  HDFS_DATANODE_LEAVING:
    severity: warning
    objects: [batch/hdfs/dn-6/datanode, batch/hdfs/dn-7/datanode, batch/hdfs/dn-8/datanode]
    causes: [hdfs.leaving.replicating]
