description: Some DataNodes were upgraded before the NameNodes.
source: https://besthub.dev/articles/hdfs-upgrade-from-2-6-0-cdh-to-3-1-2-with-datanode-federation-and-mixed-deployment-21cec0670207
state: healthy
changes:
  expected:
    13: {name: batch/hdfs/dn-7/datanode, role: datanode, host: dn-7, address: 10.0.3.7, port: 9866}
  namenodes:
    0: {version: 2.6.0-cdh5.7.0, live_datanodes: 7, reported_datanodes: 7}
    1: {version: 2.6.0-cdh5.7.0, live_datanodes: 7, reported_datanodes: 7}
  datanodes:
    0: {volumes: $remove, version: 2.6.0-cdh5.7.0}
    1: {volumes: $remove, version: 2.6.0-cdh5.7.0}
    2: {volumes: $remove, version: 2.6.0-cdh5.7.0}
    3: {volumes: $remove, version: 2.6.0-cdh5.7.0}
    4: {volumes: $remove, version: 2.6.0-cdh5.7.0}
    5: {volumes: $remove, version: 2.6.0-cdh5.7.0}
    6: {hostname: dn-7, address: 10.0.3.7, port: 9866, live: true, uuid: u-7, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656,
      blocks: 90000, version: 3.1.2}
  pending: {total_blocks: 210000}
  datanode_probes:
    6: {instance: batch/hdfs/dn-7/datanode, uptime_s: 900000}
checks:
  HDFS_VERSIONS:
    severity: warning
    objects: [batch/hdfs/dn-7/datanode]
    causes: [hdfs.versions.newer_layout]
