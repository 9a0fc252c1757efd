description: A small volume is full.
source: https://www.notion.so/HDFS-8fe790125aef4cde8d4db22596c42e1c
state: healthy_3
changes:
  namenodes:
    0: {version: 3.3.6}
    1: {version: 3.3.6}
  datanodes:
    0:
      capacity_bytes: 536870912000
      used_bytes: 124554051584
      remaining_bytes: 412316860416
      volumes:
      - {uuid: 1-0, capacity_bytes: 107374182400, used_bytes: 103079215104, remaining_bytes: 4294967296, kind: DISK}
      - {uuid: 1-1, capacity_bytes: 429496729600, used_bytes: 21474836480, remaining_bytes: 408021893120, kind: DISK}
      version: 3.3.6
    1:
      capacity_bytes: 536870912000
      used_bytes: 124554051584
      remaining_bytes: 412316860416
      volumes:
      - {uuid: 2-0, capacity_bytes: 107374182400, used_bytes: 103079215104, remaining_bytes: 4294967296, kind: DISK}
      - {uuid: 2-1, capacity_bytes: 429496729600, used_bytes: 21474836480, remaining_bytes: 408021893120, kind: DISK}
      version: 3.3.6
    2:
      capacity_bytes: 536870912000
      used_bytes: 124554051584
      remaining_bytes: 412316860416
      volumes:
      - {uuid: 3-0, capacity_bytes: 107374182400, used_bytes: 103079215104, remaining_bytes: 4294967296, kind: DISK}
      - {uuid: 3-1, capacity_bytes: 429496729600, used_bytes: 21474836480, remaining_bytes: 408021893120, kind: DISK}
      version: 3.3.6
    3:
      capacity_bytes: 536870912000
      used_bytes: 124554051584
      remaining_bytes: 412316860416
      volumes:
      - {uuid: 4-0, capacity_bytes: 107374182400, used_bytes: 103079215104, remaining_bytes: 4294967296, kind: DISK}
      - {uuid: 4-1, capacity_bytes: 429496729600, used_bytes: 21474836480, remaining_bytes: 408021893120, kind: DISK}
      version: 3.3.6
checks:
  HDFS_DATANODE_FULL:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode, batch/hdfs/dn-3/datanode, batch/hdfs/dn-4/datanode]
    causes: [hdfs.full.disk_balancer, hdfs.full.small_volumes]
