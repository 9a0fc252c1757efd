description: Some snapshots could not be scanned.
state: healthy_2
changes:
  survey:
    lowest_copies: $remove
    scanned_files: 3
    complete: false
    unseen: ['snapshots of /data: no permission']
    on_one_rack: 0
    wanted: []
checks:
  HDFS_UNDER_REPLICATED:
    severity: ok
    objects: []
    causes: []
gate:
  prod/hdfs/node1/namenode: [ok]
  prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node1/journalnode: [ok]
  prod/hdfs/node1/datanode: [unknown, HDFS_SURVEY]
  prod/hdfs/node2/namenode: [ok]
  prod/hdfs/node2/zkfc: [ok]
  prod/hdfs/node2/journalnode: [ok]
  prod/hdfs/node2/datanode: [unknown, HDFS_SURVEY]
  prod/hdfs/node3/journalnode: [ok]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [unknown, HDFS_SURVEY]
