description: A DataNode is still down shortly before its maintenance ends.
state: healthy_2
changes:
  datanodes:
    0:
      live: false
      admin_state: in_maintenance
      maintenance_left_s: 600.0
      volumes:
        0: {remaining_bytes: 6000000000000}
        1: {remaining_bytes: 6000000000000}
    1:
      volumes:
        0: {remaining_bytes: 6000000000000}
        1: {remaining_bytes: 6000000000000}
    2:
      volumes:
        0: {remaining_bytes: 6000000000000}
        1: {remaining_bytes: 6000000000000}
    3:
      volumes:
        0: {remaining_bytes: 6000000000000}
        1: {remaining_bytes: 6000000000000}
  survey:
    wanted:
    - copies: 3
      blocks: 9
      files: [/usual]
checks:
  HDFS_DATANODE_LEAVING:
    severity: critical
    objects: [prod/hdfs/node1/datanode]
    causes: [hdfs.leaving.maintenance_ending]
