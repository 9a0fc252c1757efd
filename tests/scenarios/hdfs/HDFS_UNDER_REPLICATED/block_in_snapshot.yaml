description: A file that is only in a snapshot protects its DataNode.
state: healthy_2
changes:
  survey:
    lowest_copies: $remove
    scanned_files: 0
    single:
    - address: 10.0.3.1:9866
      blocks: 1
      files: [/data/.snapshot/y2025/only]
    on_one_rack: 0
    wanted:
    - copies: 1
      blocks: 1
      files: [/data/.snapshot/y2025/only]
checks:
  HDFS_UNDER_REPLICATED:
    severity: ok
    objects: []
    causes: []
gate:
  prod/hdfs/node1/namenode: [ok]
  prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node1/journalnode: [ok]
  prod/hdfs/node1/datanode: [ok]
  prod/hdfs/node2/namenode: [ok]
  prod/hdfs/node2/zkfc: [ok]
  prod/hdfs/node2/journalnode: [ok]
  prod/hdfs/node2/datanode: [ok]
  prod/hdfs/node3/journalnode: [ok]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [ok]
