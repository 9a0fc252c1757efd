description: The other nameservice could not be read.
state: healthy_2
changes:
  beside:
  - cluster: archive
    taken_at: '2026-11-23T12:00:00Z'
    nameservice: archive
    expected:
    - {name: archive/hdfs/node1/namenode, role: namenode, host: node1, address: 10.0.1.1, port: 8020, rack: r1, nn_id: nn1}
    - {name: archive/hdfs/node1/zkfc, role: zkfc, host: node1, address: 10.0.1.1, port: 8019, rack: r1}
    - {name: archive/hdfs/node1/journalnode, role: journalnode, host: node1, address: 10.0.1.1, port: 8485, rack: r1}
    - {name: archive/hdfs/node1/datanode, role: datanode, host: node1, address: 10.0.1.1, port: 9866, rack: r1}
    - {name: archive/hdfs/node2/namenode, role: namenode, host: node2, address: 10.0.2.1, port: 8020, rack: r1, nn_id: nn2}
    - {name: archive/hdfs/node2/zkfc, role: zkfc, host: node2, address: 10.0.2.1, port: 8019, rack: r1}
    - {name: archive/hdfs/node2/journalnode, role: journalnode, host: node2, address: 10.0.2.1, port: 8485, rack: r1}
    - {name: archive/hdfs/node2/datanode, role: datanode, host: node2, address: 10.0.2.1, port: 9866, rack: r1}
    - {name: archive/hdfs/node3/journalnode, role: journalnode, host: node3, address: 10.0.3.1, port: 8485, rack: r2}
    - {name: archive/hdfs/node3/datanode, role: datanode, host: node3, address: 10.0.3.1, port: 9866, rack: r2}
    - {name: archive/hdfs/node4/datanode, role: datanode, host: node4, address: 10.0.4.1, port: 9866, rack: r2}
checks: {HDFS_BLOCK_POOL_UNKNOWN: null}
gate:
  prod/hdfs/node1/namenode: [ok]
  prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node1/journalnode: [unknown, HDFS_UNREAD]
  prod/hdfs/node1/datanode: [unknown, HDFS_UNREAD]
  prod/hdfs/node2/namenode: [ok]
  prod/hdfs/node2/zkfc: [ok]
  prod/hdfs/node2/journalnode: [unknown, HDFS_UNREAD]
  prod/hdfs/node2/datanode: [unknown, HDFS_UNREAD]
  prod/hdfs/node3/journalnode: [unknown, HDFS_UNREAD]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [unknown, HDFS_UNREAD]
