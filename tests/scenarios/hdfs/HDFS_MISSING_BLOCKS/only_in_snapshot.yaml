description: A missing block belongs only to a snapshot.
state: healthy_2
changes:
  datanodes:
    3: {live: false}
  replicated_blocks: {missing: 1}
  corrupt_files:
    paths: [/data/.snapshot/y2025/only]
  degraded_blocks:
    blocks:
    - {file: /data/.snapshot/y2025/only, block: blk_1_1, length_bytes: 1, wanted: 1, live: 0}
checks:
  HDFS_MISSING_BLOCKS:
    severity: critical
    objects: [/data/.snapshot/y2025/only]
    causes: [hdfs.missing_blocks]
