description: Other programs fill one volume.
state: healthy_3
changes:
  expected: {10: $remove}
  namenodes:
    0: {version: 3.3.6, live_datanodes: 3, reported_datanodes: 3}
    1: {version: 3.3.6, live_datanodes: 3, reported_datanodes: 3}
  datanodes:
    3: $remove
    0:
      capacity_bytes: 214748364800
      used_bytes: 22548578304
      remaining_bytes: 192199786496
      volumes:
      - {uuid: 1-0, capacity_bytes: 107374182400, used_bytes: 1073741824, remaining_bytes: 1073741824, kind: DISK}
      - {uuid: 1-1, capacity_bytes: 107374182400, used_bytes: 21474836480, remaining_bytes: 85899345920, kind: DISK}
      version: 3.3.6
    1:
      capacity_bytes: 214748364800
      used_bytes: 42949672960
      remaining_bytes: 171798691840
      volumes:
      - {uuid: 2-0, capacity_bytes: 107374182400, used_bytes: 21474836480, remaining_bytes: 85899345920, kind: DISK}
      - {uuid: 2-1, capacity_bytes: 107374182400, used_bytes: 21474836480, remaining_bytes: 85899345920, kind: DISK}
      version: 3.3.6
    2:
      capacity_bytes: 214748364800
      used_bytes: 42949672960
      remaining_bytes: 171798691840
      volumes:
      - {uuid: 3-0, capacity_bytes: 107374182400, used_bytes: 21474836480, remaining_bytes: 85899345920, kind: DISK}
      - {uuid: 3-1, capacity_bytes: 107374182400, used_bytes: 21474836480, remaining_bytes: 85899345920, kind: DISK}
      version: 3.3.6
  pending: {total_blocks: 90000}
  datanode_probes: {3: $remove}
checks:
  HDFS_DATANODE_FULL:
    severity: critical
    objects: [batch/hdfs/dn-1/datanode]
    causes: [hdfs.full.volume_non_dfs]
