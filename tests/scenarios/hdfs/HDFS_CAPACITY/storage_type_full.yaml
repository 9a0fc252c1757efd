description: One storage type is full while others have space.
source: https://openillumi.com/en/en-hdfs-no-required-storage-type-error-solution
state: healthy
changes:
  datanodes:
    0:
      rack: /r2
      capacity_bytes: 500
      used_bytes: 200
      remaining_bytes: 300
      volumes:
        0: {uuid: DS-0, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, mount: /data0}
        1: {uuid: DS-1, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, mount: /data1}
        2: {uuid: DS-2, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, mount: /data2}
        3: {uuid: DS-3, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, kind: DISK, mount: /data3}
        4: {uuid: DS-4, capacity_bytes: 100, used_bytes: 100, remaining_bytes: 0, kind: SSD, mount: /data4}
    1:
      rack: /r1
      capacity_bytes: 500
      used_bytes: 200
      remaining_bytes: 300
      volumes:
        0: {uuid: DS-0, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, mount: /data0}
        1: {uuid: DS-1, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, mount: /data1}
        2: {uuid: DS-2, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, kind: DISK, mount: /data2}
        3: {uuid: DS-3, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, kind: DISK, mount: /data3}
        4: {uuid: DS-4, capacity_bytes: 100, used_bytes: 100, remaining_bytes: 0, kind: SSD, mount: /data4}
    2:
      rack: /r2
      capacity_bytes: 500
      used_bytes: 200
      remaining_bytes: 300
      volumes:
        0: {uuid: DS-0, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, mount: /data0}
        1: {uuid: DS-1, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, mount: /data1}
        2: {uuid: DS-2, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, kind: DISK, mount: /data2}
        3: {uuid: DS-3, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, kind: DISK, mount: /data3}
        4: {uuid: DS-4, capacity_bytes: 100, used_bytes: 100, remaining_bytes: 0, kind: SSD, mount: /data4}
    3:
      rack: /r1
      capacity_bytes: 500
      used_bytes: 200
      remaining_bytes: 300
      volumes:
        0: {uuid: DS-0, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, mount: /data0}
        1: {uuid: DS-1, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, mount: /data1}
        2: {uuid: DS-2, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, kind: DISK, mount: /data2}
        3: {uuid: DS-3, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, kind: DISK, mount: /data3}
        4: {uuid: DS-4, capacity_bytes: 100, used_bytes: 100, remaining_bytes: 0, kind: SSD, mount: /data4}
    4:
      rack: /r2
      capacity_bytes: 500
      used_bytes: 200
      remaining_bytes: 300
      volumes:
        0: {uuid: DS-0, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, mount: /data0}
        1: {uuid: DS-1, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, mount: /data1}
        2: {uuid: DS-2, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, kind: DISK, mount: /data2}
        3: {uuid: DS-3, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, kind: DISK, mount: /data3}
        4: {uuid: DS-4, capacity_bytes: 100, used_bytes: 100, remaining_bytes: 0, kind: SSD, mount: /data4}
    5:
      rack: /r1
      capacity_bytes: 500
      used_bytes: 200
      remaining_bytes: 300
      volumes:
        0: {uuid: DS-0, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, mount: /data0}
        1: {uuid: DS-1, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, mount: /data1}
        2: {uuid: DS-2, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, kind: DISK, mount: /data2}
        3: {uuid: DS-3, capacity_bytes: 100, used_bytes: 25, remaining_bytes: 75, kind: DISK, mount: /data3}
        4: {uuid: DS-4, capacity_bytes: 100, used_bytes: 100, remaining_bytes: 0, kind: SSD, mount: /data4}
checks:
  HDFS_CAPACITY:
    severity: warning
    objects: [storage type SSD]
    causes: [hdfs.capacity.storage_type_full]
  HDFS_DATANODE_FULL:
    severity: critical
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode, batch/hdfs/dn-3/datanode, batch/hdfs/dn-4/datanode,
      batch/hdfs/dn-5/datanode, batch/hdfs/dn-6/datanode]
    causes: [hdfs.full.only_volume_of_type]
