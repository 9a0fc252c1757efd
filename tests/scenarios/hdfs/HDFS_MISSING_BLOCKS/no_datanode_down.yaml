description: Blocks are missing although no DataNode is down.
source: https://github.com/sequenceiq/docker-ambari/issues/60
state: healthy_3
changes:
  expected: {8: $remove, 9: $remove, 10: $remove}
  namenodes:
    0: {live_datanodes: 1, reported_datanodes: 1}
    1: {live_datanodes: 1, reported_datanodes: 1}
  datanodes: {1: $remove, 2: $remove, 3: $remove}
  replicated_blocks: {low_redundancy: 1, missing: 1}
  pending: {total_blocks: 30000}
  degraded_blocks:
    blocks:
    - {file: /app-logs/x, block: blk_1_1, length_bytes: 7080, wanted: 3, live: 0}
    scanned_files: 900
  datanode_probes: {1: $remove, 2: $remove, 3: $remove}
  survey:
    degraded:
    - {file: /app-logs/x, block: blk_1_1, length_bytes: 7080, wanted: 3, live: 0}
checks:
  HDFS_MISSING_BLOCKS:
    severity: critical
    objects: [/app-logs/x]
    causes: [hdfs.missing.no_datanode_down]
