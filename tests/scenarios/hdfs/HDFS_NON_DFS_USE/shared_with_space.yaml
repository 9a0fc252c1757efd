description: Other programs use a disk that still has space.
state: healthy_2
changes:
  datanodes:
    0: {capacity_bytes: 100, used_bytes: 4, remaining_bytes: 56}
checks:
  HDFS_NON_DFS_USE:
    severity: ok
    objects: []
    causes: []
