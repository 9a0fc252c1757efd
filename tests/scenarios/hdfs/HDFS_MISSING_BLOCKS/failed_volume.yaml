description: The last replicas may be on a failed volume.
source: https://github.com/apache/hadoop/pull/5564
state: healthy
changes:
  expected:
    13: {name: batch/hdfs/dn-7/datanode, role: datanode, host: dn-7, address: 10.0.3.7, port: 9866}
    14: {name: batch/hdfs/dn-8/datanode, role: datanode, host: dn-8, address: 10.0.3.8, port: 9866}
  namenodes:
    0: {live_datanodes: 8, reported_datanodes: 8}
    1: {live_datanodes: 8, reported_datanodes: 8}
  datanodes:
    0: {volumes: $remove, rack: /r2}
    1: {volumes: $remove, rack: /r1}
    2:
      volumes: $remove
      rack: /r2
      failed_volumes: [/ebs/3]
      failed_volume_count: 1
    3: {volumes: $remove, rack: /r1}
    4: {volumes: $remove, rack: /r2}
    5: {volumes: $remove, rack: /r1}
    6: {hostname: dn-7, address: 10.0.3.7, port: 9866, live: true, uuid: u-7, rack: /r2, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
    7: {hostname: dn-8, address: 10.0.3.8, port: 9866, live: true, uuid: u-8, rack: /r1, contact_age_s: 1.0, block_report_age_s: 3000.0,
      capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656, blocks: 90000}
  replicated_blocks: {missing: 400, missing_rf1: 400, total: 90000}
  pending: {total_blocks: 240000}
  corrupt_files:
    paths: [/a]
  datanode_probes:
    6: {instance: batch/hdfs/dn-7/datanode, uptime_s: 900000}
    7: {instance: batch/hdfs/dn-8/datanode, uptime_s: 900000}
checks:
  HDFS_MISSING_BLOCKS:
    severity: critical
    objects: [/a]
    causes: [hdfs.missing.failed_volumes]
  HDFS_VOLUME_FAILED:
    severity: warning
    objects: [batch/hdfs/dn-3/datanode]
    causes: [hdfs.volume.missing_blocks]
