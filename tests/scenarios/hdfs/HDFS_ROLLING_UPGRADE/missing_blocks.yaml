description: Blocks are missing during a rolling upgrade, which must not be finalized.
state: healthy
changes:
  expected:
    13: {name: batch/hdfs/dn-7/datanode, role: datanode, host: dn-7, address: 10.0.3.7, port: 9866}
    14: {name: batch/hdfs/dn-8/datanode, role: datanode, host: dn-8, address: 10.0.3.8, port: 9866}
  namenodes:
    0: {live_datanodes: 8, reported_datanodes: 8}
    1: {live_datanodes: 8, reported_datanodes: 8}
  datanodes:
    0: {volumes: $remove, used_bytes: 9895604649984, remaining_bytes: 274877906944}
    1: {volumes: $remove, used_bytes: 9895604649984, remaining_bytes: 274877906944}
    2: {volumes: $remove, used_bytes: 9895604649984, remaining_bytes: 274877906944}
    3: {volumes: $remove, used_bytes: 9895604649984, remaining_bytes: 274877906944}
    4: {volumes: $remove, used_bytes: 9895604649984, remaining_bytes: 274877906944}
    5: {volumes: $remove, used_bytes: 9895604649984, remaining_bytes: 274877906944}
    6: {hostname: dn-7, address: 10.0.3.7, port: 9866, live: true, uuid: u-7, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 9895604649984, remaining_bytes: 274877906944,
      blocks: 90000}
    7: {hostname: dn-8, address: 10.0.3.8, port: 9866, live: true, uuid: u-8, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 1099511627776, remaining_bytes: 274877906944,
      blocks: 90000}
  replicated_blocks: {low_redundancy: 70000, missing: 1200}
  pending: {total_blocks: 240000}
  datanode_probes:
    6: {instance: batch/hdfs/dn-7/datanode, uptime_s: 900000}
    7: {instance: batch/hdfs/dn-8/datanode, uptime_s: 900000}
  rolling_upgrade: {under_way: true, rollback_image: true, started_at: '2021-05-19T09:00:00Z'}
checks:
  HDFS_ROLLING_UPGRADE:
    severity: warning
    objects: []
    causes: [hdfs.upgrade.missing_blocks]
  HDFS_CAPACITY:
    severity: critical
    objects: []
    causes: [hdfs.upgrade.missing_blocks, hdfs.capacity.rolling_upgrade]
  HDFS_SKEW:
    severity: warning
    objects: [batch/hdfs/dn-8/datanode]
    causes: [hdfs.balancer.upgrade]
