description: A DataNode holds the last replica of a block that is being written.
state: healthy_2
changes:
  survey:
    lowest_copies: $remove
    scanned_files: 1
    single:
    - address: 10.0.1.1:9866
      blocks: 1
      files: [/log]
    - address: 10.0.3.1:9866
      blocks: 2
      files: [/log]
      being_written: 1
    on_one_rack: 0
    wanted:
    - copies: 1
      blocks: 2
      files: [/log]
checks:
  HDFS_UNDER_REPLICATED:
    severity: ok
    objects: []
    causes: []
gate:
  prod/hdfs/node1/namenode: [ok]
  prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node1/journalnode: [ok]
  prod/hdfs/node1/datanode: [refuse, HDFS_SINGLE_COPY]
  prod/hdfs/node2/namenode: [ok]
  prod/hdfs/node2/zkfc: [ok]
  prod/hdfs/node2/journalnode: [ok]
  prod/hdfs/node2/datanode: [ok]
  prod/hdfs/node3/journalnode: [ok]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [ok]
