description: A quota that is 73% used has no space for one block.
source: https://stackoverflow.com/questions/57818064
state: healthy_3
changes:
  quotas:
  - {path: /kj, names: 15, space_bytes: 780140544, space_quota_bytes: 1073741824, block_bytes: 402653184}
checks:
  HDFS_QUOTA:
    severity: warning
    objects: [/kj]
    causes: [hdfs.quota]
