description: A volume has failed on Hadoop 2.
state: healthy_3
changes:
  namenodes:
    0: {version: 2.10.2}
    1: {version: 2.10.2}
  datanodes:
    0:
      capacity_bytes: 214748364800
      used_bytes: 85899345920
      remaining_bytes: 128849018880
      volumes:
      - {uuid: 1-0, capacity_bytes: 107374182400, used_bytes: 42949672960, remaining_bytes: 64424509440, kind: DISK}
      - {uuid: 1-1, capacity_bytes: 107374182400, used_bytes: 42949672960, remaining_bytes: 64424509440, kind: DISK}
      version: 2.10.2
    1:
      capacity_bytes: 214748364800
      used_bytes: 85899345920
      remaining_bytes: 128849018880
      volumes:
      - {uuid: 2-0, capacity_bytes: 107374182400, used_bytes: 42949672960, remaining_bytes: 64424509440, kind: DISK}
      - {uuid: 2-1, capacity_bytes: 107374182400, used_bytes: 42949672960, remaining_bytes: 64424509440, kind: DISK}
      version: 2.10.2
    2:
      capacity_bytes: 214748364800
      used_bytes: 85899345920
      remaining_bytes: 128849018880
      volumes:
      - {uuid: 3-0, capacity_bytes: 107374182400, used_bytes: 42949672960, remaining_bytes: 64424509440, kind: DISK}
      - {uuid: 3-1, capacity_bytes: 107374182400, used_bytes: 42949672960, remaining_bytes: 64424509440, kind: DISK}
      version: 2.10.2
    3:
      capacity_bytes: 214748364800
      used_bytes: 85899345920
      remaining_bytes: 128849018880
      volumes:
      - {uuid: 4-0, capacity_bytes: 107374182400, used_bytes: 42949672960, remaining_bytes: 64424509440, kind: DISK}
      - {uuid: 4-1, capacity_bytes: 107374182400, used_bytes: 42949672960, remaining_bytes: 64424509440, kind: DISK}
      failed_volumes: [/data/3]
      failed_volume_count: 1
      version: 2.10.2
checks:
  HDFS_VOLUME_FAILED:
    severity: warning
    objects: [batch/hdfs/dn-4/datanode]
    causes: [hdfs.volume.hadoop2]
