description: The smaller of two racks holds a replica of every block.
state: healthy
changes:
  datanodes:
    0: {volumes: $remove, rack: /r1, used_bytes: 3738339534438, remaining_bytes: 7256776743321}
    1: {volumes: $remove, rack: /r1, used_bytes: 3738339534438, remaining_bytes: 7256776743321}
    2: {volumes: $remove, rack: /r1, used_bytes: 3738339534438, remaining_bytes: 7256776743321}
    3: {volumes: $remove, rack: /r1, used_bytes: 3738339534438, remaining_bytes: 7256776743321}
    4: {volumes: $remove, rack: /r1, used_bytes: 3738339534438, remaining_bytes: 7256776743321}
    5: {volumes: $remove, rack: /r2, used_bytes: 10445360463872, remaining_bytes: 549755813888}
checks:
  HDFS_DATANODE_FULL:
    severity: warning
    objects: [batch/hdfs/dn-6/datanode]
    causes: [hdfs.balancer.two_racks]
  HDFS_SKEW:
    severity: warning
    objects: [batch/hdfs/dn-6/datanode]
    causes: [hdfs.balancer.two_racks]
