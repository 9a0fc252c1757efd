description: The only replica of a block is marked corrupt.
source: https://github.com/apache/hadoop/pull/5398
state: healthy
changes:
  expected: {12: $remove}
  namenodes:
    0: {live_datanodes: 5, reported_datanodes: 5}
    1: {live_datanodes: 5, reported_datanodes: 5}
  datanodes:
    5: $remove
    0: {volumes: $remove}
    1: {volumes: $remove}
    2: {volumes: $remove}
    3: {volumes: $remove}
    4: {volumes: $remove}
  replicated_blocks: {low_redundancy: 1, missing: 1, corrupt: 1}
  pending: {total_blocks: 150000}
  degraded_blocks:
    blocks:
    - file: /f
      block: b
      length_bytes: 1
      wanted: 1
      live: 0
      corrupt: true
      locations: ['10.0.3.2:9866']
      corrupt_on: ['10.0.3.2:9866']
    scanned_files: 900
  datanode_probes: {5: $remove}
  survey:
    degraded:
    - file: /f
      block: b
      length_bytes: 1
      wanted: 1
      live: 0
      corrupt: true
      locations: ['10.0.3.2:9866']
      corrupt_on: ['10.0.3.2:9866']
checks:
  HDFS_MISSING_BLOCKS:
    severity: critical
    objects: [/f]
    causes: [hdfs.missing.only_replica_corrupt]
