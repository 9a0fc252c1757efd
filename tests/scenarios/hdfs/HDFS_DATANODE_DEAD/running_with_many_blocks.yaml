description: A running DataNode with many blocks is marked dead.
source: https://besthub.dev/articles/why-did-multiple-hdfs-datanodes-crash-memory-gc-and-block-overload-explained-fbf65770efcd
state: healthy
changes:
  expected:
    13: {name: batch/hdfs/dn-7/datanode, role: datanode, host: dn-7, address: 10.0.3.7, port: 9866}
    14: {name: batch/hdfs/dn-8/datanode, role: datanode, host: dn-8, address: 10.0.3.8, port: 9866}
  namenodes:
    0: {live_datanodes: 8, reported_datanodes: 8}
    1: {live_datanodes: 8, reported_datanodes: 8}
  datanodes:
    0: {volumes: $remove, blocks: 900000}
    1: {volumes: $remove, blocks: 900000}
    2: {blocks: $remove, volumes: $remove, live: false, contact_age_s: 3000.0, probe: it runs (up for 10 h)}
    3: {volumes: $remove, blocks: 900000}
    4: {volumes: $remove, blocks: 900000}
    5: {volumes: $remove, blocks: 900000}
    6: {hostname: dn-7, address: 10.0.3.7, port: 9866, live: true, uuid: u-7, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656,
      blocks: 900000}
    7: {hostname: dn-8, address: 10.0.3.8, port: 9866, live: true, uuid: u-8, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656,
      blocks: 900000}
  pending: {total_blocks: 240000}
  datanode_probes:
    6: {instance: batch/hdfs/dn-7/datanode, uptime_s: 900000}
    7: {instance: batch/hdfs/dn-8/datanode, uptime_s: 900000}
checks:
  HDFS_DATANODE_DEAD:
    severity: critical
    objects: [batch/hdfs/dn-3/datanode]
    causes: [hdfs.datanode.running_but_dead, hdfs.datanode.many_blocks]
