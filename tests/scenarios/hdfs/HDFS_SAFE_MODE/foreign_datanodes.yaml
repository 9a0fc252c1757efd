description: Newer blocks come from DataNodes of another cluster.
source: https://github.com/linkedin/dynamometer/issues/81
state: healthy_3
changes:
  namenodes:
    0: {safe_mode: true, safe_mode_reason: Safe mode is ON. The reported blocks 1526116 needs additional 395902425 blocks
        to reach the threshold 0.9990 of total blocks 397826363. Name node detected blocks with generation stamps in future.
        Exiting safe mode will cause loss of 7141 byte(s).}
  datanodes:
    0: {hostname: old-77, address: 10.9.9.9, uuid: u-x}
    1: {hostname: dn-1, address: 10.0.3.1, uuid: u-1}
    2: {hostname: dn-2, address: 10.0.3.2, uuid: u-2}
    3: {hostname: dn-3, address: 10.0.3.3, uuid: u-3}
    4: {hostname: dn-4, address: 10.0.3.4, port: 9866, live: true, uuid: u-4, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 10995116277760, used_bytes: 4398046511104, remaining_bytes: 6597069766656,
      blocks: 90000}
checks:
  HDFS_SAFE_MODE:
    severity: critical
    objects: [batch/hdfs/nn-0/namenode]
    causes: [hdfs.safe_mode.foreign_datanodes]
