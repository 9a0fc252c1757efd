description: One volume is full on Hadoop 2.
state: healthy_3
changes:
  datanodes:
    0:
      volumes:
      - {uuid: full, capacity_bytes: 5497558138880, used_bytes: 2199023255552, remaining_bytes: 0, kind: DISK}
      - {uuid: other, capacity_bytes: 5497558138880, used_bytes: 2199023255552, remaining_bytes: 3298534883328, kind: DISK}
      version: 2.7.3
checks:
  HDFS_DATANODE_FULL:
    severity: critical
    objects: [batch/hdfs/dn-1/datanode]
    causes: [hdfs.full.no_disk_balancer]
