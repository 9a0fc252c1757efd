description: A corrupt replica can be replaced.
source: https://github.com/apache/hadoop/pull/7749
state: healthy_3
changes:
  replicated_blocks: {low_redundancy: 1, corrupt: 1}
  degraded_blocks:
    blocks:
    - file: /f
      block: b
      length_bytes: 1
      wanted: 3
      live: 2
      locations: ['10.0.3.1:9866', '10.0.3.2:9866']
      corrupt_on: ['10.0.3.3:9866']
    scanned_files: 900
  survey:
    degraded:
    - file: /f
      block: b
      length_bytes: 1
      wanted: 3
      live: 2
      locations: ['10.0.3.1:9866', '10.0.3.2:9866']
      corrupt_on: ['10.0.3.3:9866']
checks:
  HDFS_CORRUPT_REPLICAS:
    severity: warning
    objects: [/f]
    causes: [hdfs.corrupt_replicas]
  HDFS_UNDER_REPLICATED:
    severity: warning
    objects: [/f]
    causes: [hdfs.under_replicated.corrupt_replicas]
