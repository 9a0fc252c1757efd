description: A dead DataNode may hold the good replica.
state: healthy
changes:
  datanodes:
    0: {volumes: $remove}
    1: {volumes: $remove}
    2: {volumes: $remove}
    3: {volumes: $remove}
    4: {volumes: $remove, live: false}
    5: {volumes: $remove}
  replicated_blocks: {missing: 1, corrupt: 1}
  degraded_blocks:
    blocks:
    - file: /a
      block: b
      length_bytes: 9
      wanted: 3
      live: 0
      corrupt: true
      corrupt_on: ['10.0.3.1:9866', '10.0.3.2:9866', '10.0.3.3:9866']
    scanned_files: 1
checks:
  HDFS_MISSING_BLOCKS:
    severity: critical
    objects: [/a]
    causes: [hdfs.missing_blocks]
