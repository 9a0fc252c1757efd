description: The DataNodes run, but have not registered after a power cut.
state: healthy_3
changes:
  namenodes:
    0: {safe_mode: true, safe_mode_reason: The reported blocks 0 needs additional 89910 blocks to reach the threshold
        0.9990 of total blocks 90000., live_datanodes: 0, reported_datanodes: 0}
  datanodes: []
  pending: {total_blocks: 90000}
  datanode_probes:
    0: {uptime_s: 60}
    1: {uptime_s: 60}
    2: {uptime_s: 60}
    3: {uptime_s: 60}
checks:
  HDFS_SAFE_MODE:
    severity: critical
    objects: [batch/hdfs/nn-0/namenode]
    causes: [hdfs.safe_mode.datanodes_unregistered]
